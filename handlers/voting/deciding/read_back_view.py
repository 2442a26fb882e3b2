"""The read-back of a review's decision, and the questions that complete it."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from markupsafe import Markup

from handlers.honours import honour_plan_view
from handlers.scoring.score_table.stage_changes import load_scores
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    ChatParts,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    shorten_names,
    split_into_rows,
)
from handlers.voting.chair_screen.voting_method import name_manner
from handlers.voting.deciding.planned_vote import PlannedVote
from handlers.voting.due_decisions.next_step import offer_publishing_instead
from handlers.voting.due_decisions.table_view import (
    explain_presenting,
    list_totals,
    offer_appraising_first,
)
from handlers.voting.due_decisions.words import Waiting
from handlers.voting.open_votes.opening import MEETING_MINUTES
from handlers.voting.opening_preview.opening_view import lay_out_shortage
from handlers.voting.opening_preview.opening_warnings import list_voter_warnings
from handlers.voting.opening_preview.ordered_terms import warn_of_unmet_terms
from handlers.voting.wording.majority_words import describe_passing
from handlers.voting.wording.motion_words import (
    describe_voting_duration,
    join_short_names,
    warn_of_printing,
)
from handlers.voting.wording.result_sentence import describe_sequel
from handlers.voting.wording.round_words import describe_last_round
from models.elections.queries.election import OFFICE_OF
from models.honours.queries.honour_plan import load_plan
from models.scoring.tables import Period
from models.voting.queries.deciding.due_decisions import Decision, ReviewState, list_vacant_offices
from models.voting.queries.deciding.score_table_votes import find_open_vote_on_scores
from models.voting.queries.outcome.results import load_result
from models.voting.queries.preparing.electorate import preview_electorate
from models.voting.queries.preparing.opening import MotionToOpen, Opening
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import Method, VotingForm
from models.voting.rules.voting_method import Manner, choose_form
from models.voting.tables import MotionState

_ROOM_FOR_TITLES = 1000
_WORKING_DAYS = (1, 2, 3)
"""The deadlines on offer for a remote vote."""


def render_waiting(
    review: ReviewState, name: str, waiting: Waiting, route: str, t: Translator
) -> Screen:
    """Say what a decision waits for, and lead there."""
    layout = Layout(
        name,
        body=join_lines(
            t("Not ready for a vote: %(reason)s.", reason=waiting.reason), waiting.advice
        ),
        section=t("Open a vote"),
    )
    rows = (
        (replace(waiting.remedy, style="primary"),),
        *split_into_rows(waiting.alternatives, 1),
        make_back_row(t, "decide.list", review.cluster.id),
    )
    return compose(layout, rows, route=route)


def render_read_back(plan: PlannedVote) -> Screen:
    """Say what would be voted on, how and until when, and what opening it does."""
    t = plan.turn.t
    if plan.decision is Decision.TABLE and plan.review.period:
        layout, changes = _lay_out_table(plan, plan.review.period)
    elif plan.decision is Decision.HONOURS:
        layout, changes = _lay_out_honours(plan)
    else:
        layout, changes = _lay_out_election(plan)

    layout = replace(
        layout,
        body=join_paragraphs(layout.body, _describe_terms(plan)),
        entries=(*layout.entries, *_list_warnings(plan)),
    )
    if plan.takes_deadline:
        changes.append(button(t("Change the closing time"), "decide.when", *plan.args))
    if len(plan.manners) > 1:
        changes.append(button(t("Change the method"), "decide.how", *plan.args))

    rows = make_rows(
        button(t("Open the vote"), "decide.open", *plan.args, plan.stamp, style="primary"),
        *split_into_rows(changes, 2),
        make_back_row(t, "decide.list", plan.review.cluster.id),
    )
    return _compose(plan, layout, rows, "decide.show")


def render_shortage(plan: PlannedVote, state: Opening, draft: MotionToOpen) -> Screen:
    """Say that too few units could vote on a plan, and offer what would help."""
    t = plan.turn.t
    remedies = []
    if state.meeting_id and state.present < len(state.units):
        remedies.append(button(t("📝 Roll call"), "rollcall.show", state.meeting_id))
    if state.may_invite and any(unit.must_join for unit in state.units):
        remedies.append(button(t("👥 Invite representatives"), "people.inviting", state.cluster_id))
    if len(plan.manners) > 1:
        remedies.append(button(t("Change the method"), "decide.how", *plan.args))

    rows = make_rows(
        *remedies,
        button(t("Open anyway"), "decide.open", *plan.args, plan.stamp, 1),
        make_back_row(t, "decide.show", *plan.args),
    )
    layout = replace(lay_out_shortage(state, [draft], t), entries=tuple(_list_warnings(plan)))
    return _compose(plan, layout, rows, "decide.show", chat=ChatParts(unasked=True))


def _compose(plan: PlannedVote, layout: Layout, rows: Rows, route: str, **fields: Any) -> Screen:
    layout = replace(layout, section=plan.turn.t("Open a vote"))
    return compose(layout, rows, route=pack(route, *plan.args), kept=plan.kept, **fields)


def _lay_out_table(plan: PlannedVote, period: Period) -> tuple[Layout, list[Button]]:
    turn = plan.turn
    t = turn.t
    table = load_scores(turn, period)
    effects = join_lines(
        bool(find_open_vote_on_scores(turn.session, period))
        and t("The table has changed, so the open vote on it will be cancelled."),
        explain_presenting(turn, period, table),
        not period.stage.is_fixed and t("Once approved, the scores are locked."),
    )
    appraise = offer_appraising_first(table, t)
    totals = list_totals(turn, period, table)
    layout = Layout(plan.titles[0], body=join_paragraphs(totals, effects))
    return layout, [appraise] if appraise else []


def _lay_out_honours(plan: PlannedVote) -> tuple[Layout, list[Button]]:
    t = plan.turn.t
    cluster_id, year, _ = plan.review.key
    titles = join_lines(*shorten_names(plan.titles, _ROOM_FOR_TITLES))
    layout = Layout(t("Proposals for honours in %(year)s", year=year), body=titles)
    honours = load_plan(
        plan.turn.session, cluster_id, year, asks_level=True, meeting=plan.review.meeting
    )
    if honours is None or plan.votes.again:
        return layout, []

    warnings = honour_plan_view.warn_of_quotas(honours, t, may_edit=False)
    change = button(
        t("Change the proposals"), "honours.units", cluster_id, year, honour_plan_view.BEFORE_VOTE
    )
    levels = honour_plan_view.list_level_links(honours, honour_plan_view.BEFORE_VOTE, t)
    return replace(layout, entries=warnings), [change, *levels]


def _lay_out_election(plan: PlannedVote) -> tuple[Layout, list[Button]]:
    t = plan.turn.t
    if any(motion.state is MotionState.CLOSED for motion in plan.votes.again):
        result = load_result(plan.turn.session, plan.turn.me, plan.votes.again[0].id)
        return Layout(plan.titles[0], body=describe_sequel(result, t)), []

    names = join_short_names([unit.short_name for unit in plan.nominees], t)
    body = join_lines(t("Nominated: %(names)s", names=names), _say_head_comes_first(plan))
    layout = Layout(plan.titles[0], body=body)
    change = button(t("Add or change nominees"), "decide.nominees", *plan.args)
    return layout, [change] if plan.takes_nominees else []


def _say_head_comes_first(plan: PlannedVote) -> Markup:
    """Say that this election is not the deputy's, while both offices are vacant."""
    t = plan.turn.t
    vacant = list_vacant_offices(plan.turn.session, plan.review)
    if len(vacant) <= 1 or plan.votes.planned[0].kind is not vacant[0]:
        return NO_WORDS

    head, deputy = (office_name(OFFICE_OF[kind], plan.review.cluster.kind, t) for kind in vacant)
    return t("The %(head)s is elected first, then the %(deputy)s.", head=head, deputy=deputy)


def _describe_terms(plan: PlannedVote) -> Markup:
    t = plan.turn.t
    return join_lines(
        t("Voting method: %(form)s.", form=_name_method(plan, plan.manner)),
        _describe_deadline(plan),
        _describe_passing(plan),
        warn_of_unmet_terms(plan.unmet_terms, t),
    )


def _describe_passing(plan: PlannedVote) -> Markup:
    """Say what the votes take to pass; nothing if that is not the same for all of them."""
    t = plan.turn.t
    sentences = set()
    for rules in plan.votes.list_rules():
        method = rules.method
        if plan.takes_nominees:
            method = Method.CHOOSE if len(plan.nominees) > 1 else Method.APPROVE
        passing = describe_passing(method, rules.terms, len(plan.units), t)
        last_round = describe_last_round(method, rules.terms, rules.round, t)
        sentences.add(join_lines(passing, last_round))
    return sentences.pop() if len(sentences) == 1 else NO_WORDS


def _name_method(plan: PlannedVote, manner: Manner) -> Markup:
    """Name a manner of voting; that by phone always says whether it is secret."""
    form = choose_form(manner, plan.votes.planned[0].kind, plan.ballot)
    is_named = manner is Manner.PHONES and form is VotingForm.OPEN
    return name_manner(Manner.NAMED if is_named else manner, list(Manner), plan.turn.t)


def _describe_deadline(plan: PlannedVote) -> Markup:
    t = plan.turn.t
    if not plan.takes_deadline:
        return NO_WORDS
    if plan.minutes or plan.until is None:
        minutes = plan.minutes or MEETING_MINUTES
        return t("Open for %(span)s.", span=describe_voting_duration(minutes, t))
    return t("Open until %(time)s %(day)s.", time=t.time(plan.until), day=t.day(plan.until))


def _list_warnings(plan: PlannedVote) -> list[Entry]:
    """Warn of the units that could not vote, and of ballots that have to be printed."""
    turn = plan.turn
    t = turn.t
    meeting = plan.review.meeting
    electorate = preview_electorate(
        turn.session, turn.me, plan.review.cluster.id, meeting, turn.now
    )
    ballots = plan.votes.list_ballots(plan.chosen_manner, plan.ballot)
    warnings = list_voter_warnings(electorate, ballots, t)
    if plan.manner is Manner.PAPER and turn.by_zalo:
        warnings.append(Entry(warn_of_printing([VotingForm.PAPER], t)))
    return warnings


def ask_nominees(plan: PlannedVote) -> Screen:
    """List the units that can stand. Choosing one nominates it, or takes it off the ballot."""
    t = plan.turn.t
    nominees = plan.nominees
    entries = tuple(
        Entry(
            unit.short_name,
            to=pack("decide.nominate", *plan.args, unit.unit_id, int(unit not in nominees)),
            selected=unit in nominees if nominees else None,
        )
        for unit in plan.eligible
    )
    office = office_name(OFFICE_OF[plan.votes.planned[0].kind], plan.review.cluster.kind, t)
    title = t(
        "Which unit is standing for %(office)s in %(year)s?",
        office=office,
        year=plan.review.year + 1,
    )
    if nominees:
        back = make_back_row(t, "decide.show", *plan.args)
    else:
        back = make_back_row(t, "decide.list", plan.review.cluster.id)
    layout = Layout(title, body=_say_head_comes_first(plan), entries=entries)
    rows = make_rows(offer_publishing_instead(plan.turn, plan.review), back)
    return _compose(plan, layout, rows, "decide.nominees")


def ask_method(plan: PlannedVote) -> Screen:
    """Offer the manners of voting; each leads back to the read-back."""
    t = plan.turn.t
    entries = tuple(
        Entry(
            _name_method(plan, manner),
            to=pack("decide.manner", *plan.args, manner),
            selected=manner is plan.manner,
        )
        for manner in plan.manners
    )
    layout = Layout(t("How do the units vote?"), entries=entries)
    if Manner.PHONES not in plan.manners:
        note = t("A secret ballot by phone is not available: some units only have Zalo.")
        layout = replace(layout, footnote=note)
    return _compose(plan, layout, (make_back_row(t, "decide.show", *plan.args),), "decide.how")


def ask_deadline(plan: PlannedVote) -> Screen:
    """Offer some deadlines, and take a typed one."""
    t = plan.turn.t
    now = plan.turn.now
    offers = [now.replace(second=0, microsecond=0) + timedelta(hours=1)]
    if plan.conference is None:
        offers += [choose_closing_time(now, days) for days in _WORKING_DAYS]
    rows = make_rows(
        *(button(t.moment(until), "decide.until", *plan.args, until) for until in offers),
        make_back_row(t, "decide.show", *plan.args),
    )
    layout = Layout(
        t("When should voting close?"),
        footnote=t("You can also type a closing time: 17:00, or 17:00 28/11."),
    )
    asks = pack("decide.typed", *plan.args)
    return _compose(plan, layout, rows, "decide.when", asks=asks, page=PageParts(expects="moment"))
