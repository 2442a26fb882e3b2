"""The election step: who stands for head, then for deputy, and who was elected."""

from dataclasses import replace

from markupsafe import Markup

from handlers.elections.record_term_button import offer_withdrawal
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.screen import Button, Rows, button, join_lines, split_into_rows
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.chair_screen.vote_panels import offer_rules, render_next_votes_panel
from handlers.voting.chair_screen.voting_method import offer_voting_methods
from handlers.voting.wording.motion_words import make_choice_button
from models.elections.queries.election import OFFICE_OF, Election, load_election
from models.elections.queries.handover import load_outlook
from models.elections.queries.succession import find_named_term
from models.people.access import Right, holds_right
from models.people.queries.members import MemberUnit, list_member_units, map_unit_names
from models.people.tables import Office
from models.voting.queries.conferences.conference import find_won_elections
from models.voting.rules.motion import MotionKind

EVERYBODY = 0
"""In place of a unit's id: all units stand, except the present head."""
_NOMINEES_AS_BUTTONS = 4


def render_election_panel(context: StepContext) -> Panel:
    """Ask who stands for the next office and open its vote; afterwards name the elected."""
    return _add_named_head(context, _render_election(context))


def _add_named_head(context: StepContext, panel: Panel) -> Panel:
    """Name the head who was recorded without a vote, with the way to correct that."""
    turn = context.turn
    t = turn.t
    cluster = context.conference.cluster
    year = context.conference.meeting.year
    term = find_named_term(turn.session, cluster.id, year)
    if term is None:
        return panel
    _, name = map_unit_names(turn.session, [term.unit_id], turn.today)[term.unit_id]
    label = Markup("{}: {}").format(office_name(Office.HEAD, cluster.kind, t), name)
    entries = (Entry(label, note=t("without an election")), *panel.layout.entries)
    links = panel.links
    if not context.next_votes.nominee_ids:  # beside nominees, “the wrong unit” would mean them
        links = (*links, offer_withdrawal(turn, cluster.id, year))
    return replace(panel, layout=replace(panel.layout, entries=entries), links=links)


def _offer_naming(context: StepContext, kind: MotionKind) -> Button | None:
    """Return the head's way to record a successor who follows by rotation or assignment."""
    turn = context.turn
    key = (context.conference.cluster.id, context.conference.meeting.year)
    if kind is not MotionKind.HEAD or not holds_right(turn.me, key[0], Right.RUN):
        return None
    if not load_outlook(turn.session, *key, turn.now).takes_successor:
        return None
    return button(turn.t("By rotation, no election"), "handover.show", *key)


def _render_election(context: StepContext) -> Panel:
    t = context.turn.t
    if kind := find_office_to_nominate(context):
        return _render_nomination(context, kind)
    if votes := render_next_votes_panel(context):
        return votes
    elected = list_elected(context)
    layout = Layout(context.title, entries=tuple(describe_term(winner, t) for winner in elected))
    return Panel(layout, None, offer_term_of_office_buttons(elected, t))


def find_office_to_nominate(context: StepContext) -> MotionKind | None:
    """Return the office whose nominees the reader can choose now; a further round's are fixed."""
    if not context.may(Right.RUN) or context.step is not context.conference.current:
        return None
    return None if context.step.open_motions else context.next_votes.office_to_nominate


def list_eligible(context: StepContext) -> list[MemberUnit]:
    """List the units that can stand in the step's next election."""
    turn = context.turn
    units = list_member_units(turn.session, context.conference.cluster.id, turn.today)
    return context.next_votes.list_eligible(units)


def _render_nomination(context: StepContext, kind: MotionKind) -> Panel:
    t = context.turn.t
    meeting = context.conference.meeting
    nominees = context.next_votes.nominee_ids
    office = office_name(OFFICE_OF[kind], context.conference.cluster.kind, t)
    params = {"office": office, "year": meeting.year + 1}
    if not nominees:
        question = t("Which unit is standing for %(office)s in %(year)s?", **params)
        everybody = button(t("All units stand"), "chair.nominate", meeting.id, kind, EVERYBODY, 1)
        rows = _list_units(context, kind, nominees)
        ways = (everybody, _offer_naming(context, kind))
        return Panel(Layout(context.title, question=question), None, ways, nominees=rows)
    links = [offer_rules(context)]
    layout = Layout(context.title, question=t("Standing for %(office)s in %(year)s:", **params))
    rows = _list_units(context, kind, nominees)
    if not context.lists_all_units:
        links.insert(0, button(t("Add or change nominees"), "chair.nominees", meeting.id))
        if len(nominees) > _NOMINEES_AS_BUTTONS:
            rows = ()
            count = t(
                "%(count)s units are standing for %(office)s in %(year)s.",
                count=len(nominees),
                **params,
            )
            layout = Layout(context.title, body=count)
    quorum = context.conference.quorum
    ballot = context.conference.ballot
    footnote = join_lines(
        ballot.is_form_binding
        and ballot.secret
        and t("The criteria table requires a secret ballot."),
        quorum.present < quorum.units and t("Only the units present can vote."),
    )
    layout = replace(layout, footnote=footnote)
    opening = context.offer_act(
        t("Open the election of the %(office)s", office=office), "chair.open"
    )
    return Panel(layout, opening, tuple(links), offer_voting_methods(context), nominees=rows)


def _list_units(context: StepContext, kind: MotionKind, nominees: set[int]) -> Rows:
    """Return a button for each unit; once somebody stands, only for those, unless all are asked."""
    choices = []
    for member in list_eligible(context):
        stands = member.unit_id in nominees
        if stands or not nominees or context.lists_all_units:
            stays = int(context.lists_all_units)
            choices.append(
                make_choice_button(
                    member.short_name,
                    "chair.nominate",
                    context.conference.meeting_id,
                    kind,
                    member.unit_id,
                    int(not stands),
                    stays,
                    selected=stands,
                )
            )
    return split_into_rows(choices, 2)


def list_elected(context: StepContext) -> list[Election]:
    """List who has been elected for next year, the head first."""
    turn = context.turn
    won = find_won_elections(turn.session, context.conference.meeting)
    return [load_election(turn.session, turn.me, motion.id, turn.now) for motion in won.values()]


def describe_term(elected: Election, t: Translator) -> Entry:
    """Return an elected unit with its office and its term, recorded or usual."""
    term = elected.recorded or elected
    office = office_name(elected.office, elected.kind, t)
    label = Markup("{}: {}").format(office, elected.unit_name)
    return Entry(label, note=f"{t.date(term.from_on)} – {t.date(term.to_on)}")


def offer_term_of_office_buttons(elected: list[Election], t: Translator) -> tuple[Button, ...]:
    """Return buttons to the terms of the elected, where other days can be chosen."""
    return tuple(
        button(
            t("Term of the %(office)s", office=office_name(winner.office, winner.kind, t)),
            "election.show",
            winner.motion_id,
        )
        for winner in elected
    )
