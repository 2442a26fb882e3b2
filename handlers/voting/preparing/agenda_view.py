"""The screens of scoring sessions: the list, the agenda, nominations and voters."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.honours.honour_words import format_honour_name
from handlers.meetings.meeting_view import make_session_button
from handlers.toolkit.formatting import address_as_comrade, role_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status, Tone, warn
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import back_button, list_ways_back, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from handlers.voting.wording.correction_words import name_standing_correction
from handlers.voting.wording.motion_words import (
    as_links,
    describe_draft_gaps,
    format_title,
    format_vote_number,
    format_warnings,
    name_motion_state,
    name_voting_form,
)
from models.elections.queries.election import OFFICE_OF
from models.honours.rules.honour_plan import LEVELS
from models.people.tables import Role
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.motion import VotingUnit
from models.voting.queries.preparing.agenda import (
    Agenda,
    ListedSession,
    MotionItem,
    PossibleVoter,
    Warnings,
)
from models.voting.rules.usual_motions import Nomination
from models.voting.tables import MotionState

SESSIONS_PER_PAGE = 4
PER_PAGE = 8
LABEL = 36
TITLE_SHOWN = 120


# -- the list ---------------------------------------------------------------------------------


def render_sessions(
    cluster_id: int,
    cluster_name: str,
    year: int,
    sessions: Sequence[ListedSession],
    page: int,
    t: Translator,
    *,
    prepares: bool,
    runs: bool,
) -> Screen:
    """List the cluster's sessions, with links to the honours, the record and the handover."""
    current_page = select_page(sessions, page, SESSIONS_PER_PAGE, "agenda.list", cluster_id)
    layout = Layout(
        t("Votes and results"),
        body="" if sessions else t("There are no voting sessions yet."),
        entries=tuple(_describe_session(review, t) for review in current_page.rows),
        section=cluster_name,
    )
    running = [
        (button(t("Go to the open vote"), "agenda.show", review.session_id, style="primary"),)
        for review in current_page.rows
        if review.voting
    ]
    links = as_links(
        button(t("Open a vote"), "decide.list", cluster_id) if runs else None,
        button(t("Prepare an agenda"), "agenda.new", cluster_id, 0) if prepares else None,
        button(t("🏅 Honours"), "honours.show", cluster_id, year),
        button(t("📖 Record"), "record.show", cluster_id, year),
        button(t("🤝 Handover"), "handover.show", cluster_id, year),
    )
    rows = (*running[:1], *current_page.turning, *links, make_home_row(t))
    return compose(layout, rows, route=current_page.route, topic=make_cluster_topic(cluster_id))


def _describe_session(review: ListedSession, t: Translator) -> Entry:
    if review.voting:
        status = Status(t("%(count)s being voted on", count=review.voting), "waiting")
    elif review.opened:
        status = Status(t("%(count)s voted on", count=review.opened), "good")
    else:
        status = Status(t("being prepared"))
    to = pack("agenda.show", review.session_id)
    return Entry(review.title, status=status, to=to, short=to_plain_text(review.title, LABEL))


def _list_ways_to_sessions(cluster_id: int, t: Translator) -> tuple[Button, ...]:
    return list_ways_back(button(t("◀️ All sessions"), "agenda.list", cluster_id), t)


def compose_agenda_screen(
    session_id: int, layout: Layout, rows: Rows, t: Translator, **fields: Any
) -> Screen:
    """Return a screen that leads back to a session's agenda."""
    exits = list_ways_back(make_session_button(session_id, t), t)
    return compose(layout, (*rows, exits), **fields)


# -- a new one --------------------------------------------------------------------------------


def ask_session_kind(
    cluster_id: int, meeting_id: int, about: str, draft_id: str, t: Translator
) -> Screen:
    """Ask whether a new session begins with the usual motions or with none."""
    args = (cluster_id, meeting_id)
    usual = button(t("📋 Usual session"), "agenda.make", *args, 1, draft_id, style="primary")
    empty = button(t("✍️ Motion by motion"), "agenda.make", *args, 0, draft_id)
    layout = Layout(
        t("New voting session"),
        context=about,
        body=t(
            "A usual session is built from the agreed score table: its approval, each proposed "
            "honour, any tie-breaks, and the election of next year's head and deputy."
        ),
        footnote=t("Nothing goes to the vote until you have checked and opened it."),
    )
    rows = ((usual,), (empty,), _list_ways_to_sessions(cluster_id, t))
    return compose(layout, rows, route=pack("agenda.new", *args))


# -- the agenda -------------------------------------------------------------------------------


def render_office_agenda(
    agenda: Agenda,
    warned: Warnings,
    page: int,
    t: Translator,
    *,
    runs: bool,
    votes: bool,
    can_fill: bool,
) -> Screen:
    """Render the agenda for those who prepare it. `can_fill`: usual motions can be added."""
    session_id = agenda.session_id
    current_page = select_page(agenda.motions, page, PER_PAGE, "agenda.show", session_id)
    motions = (
        replace(_describe_motion(motion, t), to=_find_route(motion)) for motion in current_page.rows
    )
    empty_note = (
        ""
        if agenda.motions
        else t("The agenda is empty. Add the usual motions, or one of your own.")
    )
    layout = replace(
        _describe_agenda(agenda, t),
        body=empty_note,
        entries=(
            *motions,
            *_warn_of_missing_voters(agenda, warned, t),
            *_warn_of_rules(agenda, warned, t),
        ),
        footnote="" if runs else t("The cluster's head opens the votes."),
    )
    rows = (
        *_list_main_rows(agenda, t, runs=runs, votes=votes),
        *current_page.turning,
        *as_links(
            button(t("➕ Add a motion"), "agenda.kinds", session_id),
            button(t("👤 Who votes"), "agenda.voters", session_id, 0),
            *_list_secondary_buttons(agenda, t, runs=runs, can_fill=can_fill),
        ),
        _list_ways_to_sessions(agenda.cluster_id, t),
    )
    return compose(layout, rows, route=current_page.route)


def _warn_of_missing_voters(agenda: Agenda, warned: Warnings, t: Translator) -> list[Entry]:
    if not (agenda.drafts and warned.silent):
        return []
    label = t("No voter for: %(units)s.", units=t.joined(warned.silent))
    warning = warn(label, t("View"), pack("agenda.voters", agenda.session_id, 0))
    return [replace(warning, short=t("Who votes"))]


def _warn_of_rules(agenda: Agenda, warned: Warnings, t: Translator) -> list[Entry]:
    """Return the other warnings; one about a motion's rule leads to that rule."""
    if not agenda.drafts:
        return []
    motion_ids = {motion.place: motion.motion_id for motion in agenda.motions}
    repairs = [(Warnings(out_of_force=(rule,)), rule[0], "share") for rule in warned.out_of_force]
    if warned.no_roll:
        repairs.append((Warnings(no_roll=warned.no_roll), warned.no_roll[0], "quorum"))
    rows = [
        replace(row, short=t("Correct motion %(place)s", place=place))
        for warning, place, part in repairs
        for row in list_warnings(
            [format_warnings(warning, t)],
            t("Correct"),
            pack("agenda.part", motion_ids[place], part),
        )
    ]
    general = (Warnings(few=warned.few), Warnings(both_offices=warned.both_offices))
    return [*rows, *list_warnings(format_warnings(warning, t) for warning in general)]


def _describe_agenda(agenda: Agenda, t: Translator) -> Layout:
    when = (
        t("At the meeting at %(when)s", when=t.moment(agenda.meeting_at))
        if agenda.meeting_at
        else ""
    )
    return Layout(agenda.title, context=when, section=agenda.cluster_name)


def _describe_motion(motion: MotionItem, t: Translator) -> Entry:
    title = format_title(motion.title, motion.round, t, TITLE_SHOWN) or t("(no title yet)")
    tones: dict[MotionState, Tone] = {MotionState.OPEN: "waiting", MotionState.CLOSED: "good"}
    closes_at = motion.closes_at if motion.state is MotionState.OPEN else None
    notes = (
        name_voting_form(motion.form, t),
        name_standing_correction(motion, t),
        t("until %(when)s", when=t.moment(closes_at)) if closes_at else "",
        describe_draft_gaps(motion, t),
    )
    tone = "neutral" if motion.standing_correction else tones.get(motion.state, "neutral")
    return Entry(
        Markup("{}. {}").format(format_vote_number(motion), title),
        status=Status(name_motion_state(motion, t), tone),
        note=Markup(" · ").join(filter(None, notes)),
    )


def _find_route(motion: MotionItem) -> str:
    """Return the route to a motion's draft, its running vote or its result."""
    routes = {MotionState.DRAFT: "agenda.motion", MotionState.OPEN: "voting.show"}
    return pack(routes.get(motion.state, "results.show"), motion.motion_id)


def _list_main_rows(agenda: Agenda, t: Translator, *, runs: bool, votes: bool) -> Rows:
    session_id = agenda.session_id
    steps = []
    if not agenda.motions:
        steps.append(button(t("📋 Add the usual motions"), "agenda.fill", session_id))
    elif agenda.is_open and votes:
        steps.append(button(t("🗳 Vote"), "ballot.list", session_id))
    if agenda.drafts and runs:
        steps.append(button(t("▶️ Check and open the vote"), "voting.open", session_id))
    return make_rows(*(replace(step, style="primary") for step in steps[:1]), *steps[1:])


def _list_secondary_buttons(
    agenda: Agenda, t: Translator, *, runs: bool, can_fill: bool
) -> list[Button]:
    session_id = agenda.session_id
    has_elections = any(draft.kind in OFFICE_OF and draft.round == 1 for draft in agenda.drafts)
    row = [] if agenda.is_open else [button(t("✏️ Rename the session"), "agenda.name", session_id)]
    if has_elections:
        row.insert(0, button(t("🧭 Candidates"), "agenda.ways", session_id))
    if agenda.openings:
        row.append(button(t("📊 Results"), "results.list", session_id))
    elif runs:
        row.append(button(t("🗑 Cancel the session"), "agenda.drop", session_id))
    if agenda.motions and can_fill:
        row.append(button(t("📋 Add the usual motions"), "agenda.fill", session_id))
    return row


def render_member_agenda(
    agenda: Agenda, own: Sequence[int], page: int, t: Translator, *, votes: bool = True
) -> Screen:
    """Render the agenda for a member: the opened motions, and who votes for their units.

    `own` holds the units that the reader leads. `votes` is false for an observer, who gets no
    button to vote.
    """
    session_id = agenda.session_id
    current_page = select_page(agenda.motions, page, PER_PAGE, "agenda.show", session_id)
    rows: list[tuple[Button, ...]] = []
    if agenda.is_open and votes:
        rows.append((button(t("🗳 Vote"), "ballot.list", session_id, style="primary"),))
    if agenda.openings:
        rows.append((button(t("📊 Results"), "results.list", session_id, style="primary"),))
    voters = (
        Entry(
            t("Who votes for %(unit)s", unit=unit.short_name),
            note=_name_voter(unit, t),
            to=pack("agenda.voter", session_id, unit.unit_id),
        )
        for unit in agenda.units
        if unit.unit_id in own
    )
    layout = replace(
        _describe_agenda(agenda, t),
        body="" if agenda.motions else t("Nothing has been put to the vote yet."),
        entries=(*(_describe_motion(motion, t) for motion in current_page.rows), *voters),
    )
    rows += [*current_page.turning, _list_ways_to_sessions(agenda.cluster_id, t)]
    return compose(layout, tuple(rows), route=current_page.route)


# -- nominations, the title, giving up -------------------------------------------------------------


CANDIDATES_SHOWN = 8


def ask_nomination_method(agenda: Agenda, t: Translator) -> Screen:
    """Ask how the candidates for head and deputy are nominated."""
    session_id = agenda.session_id
    ways = {
        Nomination.FREE: (t("Any unit except the current head"), Markup()),
        Nomination.ROTATION: (
            t("Rotation"),
            t("The unit that has waited longest to be head, and the next as deputy"),
        ),
        Nomination.DEPUTY: (t("The deputy moves up"), t("For deputy, the next by rotation")),
        Nomination.LEADER: (
            t("The top-ranked unit"),
            t("The runner-up as deputy; tied units stand together"),
        ),
    }
    layout = Layout(
        t("Who stands for head and deputy?"),
        entries=tuple(
            Entry(name, note=note, to=pack("agenda.way", session_id, way.value))
            for way, (name, note) in ways.items()
        ),
        footnote=join_lines(
            *(_list_candidates(draft, t) for draft in agenda.drafts if draft.kind in OFFICE_OF),
            t("With only one candidate, the vote is yes or no."),
        ),
    )
    return compose_agenda_screen(session_id, layout, (), t, route=pack("agenda.ways", session_id))


def _list_candidates(election: MotionItem, t: Translator) -> Markup:
    hidden = len(election.options) - CANDIDATES_SHOWN
    overflow = [t("… and %(count)s more units", count=hidden)] if hidden > 0 else []
    names = t.joined([*(option.label for option in election.options[:CANDIDATES_SHOWN]), *overflow])
    return t("Now: %(title)s: %(names)s", title=election.title, names=names or t("(none yet)"))


def ask_session_title(agenda: Agenda, t: Translator) -> Screen:
    """Ask for the session's new title."""
    session_id = agenda.session_id
    layout = Layout(
        agenda.title,
        question=t("Please type the new title of the session."),
        placeholder=t("New title"),
    )
    route = pack("agenda.name", session_id)
    asks = pack("agenda.named", session_id)
    return compose_agenda_screen(session_id, layout, (), t, route=route, asks=asks)


def confirm_cancelling_session(agenda: Agenda, t: Translator) -> Screen:
    """Ask before a session is given up."""
    session_id = agenda.session_id
    layout = Layout(
        t("Cancel the session “%(title)s”?", title=agenda.title),
        body=t.n(
            "Its %(count)s motion will be deleted too. It has not been opened.",
            "Its %(count)s motions will be deleted too. None has been opened.",
            len(agenda.motions),
        ),
    )
    yes = button(t("🗑 Cancel the session"), "agenda.dropped", session_id, style="danger")
    return compose_agenda_screen(
        session_id, layout, ((yes,),), t, route=pack("agenda.drop", session_id)
    )


# -- who votes for each unit -----------------------------------------------------------------------


VOTERS_PER_PAGE = 6


def render_voters(agenda: Agenda, page: int, t: Translator, *, chooses: bool) -> Screen:
    """List who votes for each unit; with `chooses`, each row leads to changing that."""
    session_id = agenda.session_id
    current_page = select_page(agenda.units, page, VOTERS_PER_PAGE, "agenda.voters", session_id)
    entries = tuple(
        Entry(
            unit.short_name,
            note=_name_voter(unit, t),
            to=pack("agenda.voter", session_id, unit.unit_id) if chooses else "",
        )
        for unit in current_page.rows
    )
    layout = Layout(
        t("Who votes for each unit"), entries=entries, footnote=_explain_voter_rule(agenda, t)
    )
    return compose_agenda_screen(
        session_id, layout, current_page.turning, t, route=current_page.route
    )


def _name_voter(unit: VotingUnit, t: Translator) -> Markup:
    if unit.needs_proxy:
        return t("⚠️ its leader votes for another unit; a proxy has to be registered")
    if unit.person_id is None:
        return t("⚠️ nobody has joined")
    if unit.substitute:
        return t("%(name)s (substitute)", name=unit.person_name)
    return Markup("{}").format(unit.person_name)


def _explain_voter_rule(agenda: Agenda, t: Translator) -> Markup:
    if agenda.is_open:
        return t("A vote is open, so voters cannot be changed until it ends.")
    return t(
        "The leader votes, unless someone else from the unit is registered before the vote opens."
    )


def ask_voter(
    agenda: Agenda, unit: VotingUnit, people: Sequence[PossibleVoter], t: Translator
) -> Screen:
    """Ask which of a unit's people casts its vote; nobody is offered while a vote is open."""
    session_id = agenda.session_id
    empty_note = (
        "" if people else t("Nobody from this unit has joined yet; please send invitations first.")
    )
    layout = Layout(
        t("Who votes on behalf of %(unit)s?", unit=unit.name),
        context=t("Now: %(who)s", who=_name_voter(unit, t)),
        body=empty_note,
        entries=tuple(
            Entry(
                _name_person(person, t),
                to=pack("agenda.stand", session_id, unit.unit_id, person.person_id),
                selected=person.person_id == unit.person_id,
            )
            for person in people
            if not agenda.is_open
        ),
        footnote=_explain_voter_rule(agenda, t) if people else "",
    )
    return compose_agenda_screen(
        session_id, layout, (), t, route=pack("agenda.voter", session_id, unit.unit_id)
    )


def _name_person(person: PossibleVoter, t: Translator) -> Markup:
    role = t("leader") if person.role is Role.LEADER else role_name(person.role, t)
    return Markup("{} ({})").format(person.name, role)


def render_voter_change(agenda: Agenda, unit: VotingUnit, t: Translator, *, votes: bool) -> Screen:
    """Tell a person that they vote in the place of a unit's leader, or no longer do."""
    if votes:
        title = t("You will vote on behalf of %(unit)s in place of its leader", unit=unit.name)
        body = t("When a vote opens, your ballot will arrive here.")
    else:
        title = t("You no longer vote on behalf of %(unit)s", unit=unit.name)
        body = t("Now: %(who)s", who=_name_voter(unit, t))
    see_session = button(t("🗳 See the session"), "agenda.show", agenda.session_id)
    return compose(Layout(title, context=agenda.title, body=body), ((see_session,),))


def render_voter_notice(agenda: Agenda, unit: VotingUnit, by: str, t: Translator) -> Screen:
    """Tell a unit's people of a proxy that was registered or withdrawn."""
    layout = Layout(
        t("Voter for %(unit)s: %(who)s", unit=unit.name, who=_name_voter(unit, t)),
        context=agenda.title,
        body=t("Arranged by %(who)s.", who=address_as_comrade(by, t)),
    )
    return compose(
        layout,
        ((button(t("🗳 See the session"), "agenda.show", agenda.session_id),),),
        letter=LetterParts(matter=t("Your unit's voter has changed: please check")),
    )


def ask_honour_level(session_id: int, t: Translator) -> Screen:
    """Offer each authority by the name of its flag, before the usual motions are added."""
    levels = [
        (button(format_honour_name(flag, t), "agenda.level", session_id, level, role="option"),)
        for level, (flag, _) in LEVELS.items()
    ]
    skip = button(t("Leave the honours for later"), "agenda.fill", session_id, 1)
    rows = (*levels, (skip,), (back_button(t, "agenda.show", session_id),))
    layout = Layout(t("Choose the level of honours"))
    return compose(layout, rows, route=pack("agenda.levels", session_id))
