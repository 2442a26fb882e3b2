"""Hold a counted vote again: say what was wrong, see what follows, and open the new vote."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from handlers.honours.honour_plan_view import abbreviate_code
from handlers.honours.honour_words import format_honour_name
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.i18n import Translator, load_cluster_translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Rows, Screen, button, compose, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, describe_text
from handlers.voting.chair_screen.chair_view import load_meeting_step
from handlers.voting.chair_screen.roll_first import ask_roll
from handlers.voting.chair_screen.vote_panels import list_repeatable_votes
from handlers.voting.corrections import revote_plan as plans
from handlers.voting.corrections.revote_plan import ALL_UNITS, SAME_UNIT, EarlierVote, Mistake
from handlers.voting.next_screen import follow_opened_vote
from handlers.voting.open_votes.opening import (
    open_or_warn,
    preview_drafts,
)
from handlers.voting.open_votes.paper_ballots import send_ballots
from handlers.voting.opening_preview.decided_matter_view import render_reason_question
from handlers.voting.opening_preview.ordered_terms import amend_ordered_terms, get_ordered_terms
from handlers.voting.result_screens.revote_buttons import name_revote, offer_reopening
from handlers.voting.wording.correction_words import describe_corrections, state_reason
from handlers.voting.wording.motion_words import as_links, shorten_title
from handlers.voting.wording.results_words import abbreviate_outcome, describe_outcome
from models.honours.queries.honour_plan import PlanRow
from models.meetings.queries.meeting import load_meeting
from models.meetings.tables import Meeting
from models.people.access import Right
from models.shared.refusals import UnknownButton
from models.shared.text import require_reason
from models.voting.actions.corrections.revoting import (
    declare_revote,
    draft_revote,
    find_revote_meeting,
)
from models.voting.actions.open_votes import WHY_AT_MOST
from models.voting.queries.deciding.due_decisions import find_roll_before_vote
from models.voting.queries.mending.corrections import can_vote_again, list_revotes
from models.voting.queries.motion import load_motion
from models.voting.queries.outcome.results import load_motion_results, load_result
from models.voting.queries.write_up import find_correctable_source
from models.voting.refusals import NotRepeatable, StillOpen
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import VotingForm
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion, MotionState, ReviewSession

_PER_PAGE = 12
_TITLE_SHOWN = 120


def _load_vote(turn: Turn, motion_id: int) -> EarlierVote:
    motion = load_motion(turn.session, turn.me, motion_id, Right.RUN)
    if not can_vote_again(turn.session, motion):
        raise NotRepeatable
    if any(revote.state is MotionState.OPEN for revote in list_revotes(turn.session, motion)):
        raise StillOpen
    return EarlierVote(turn, motion, load_motion_results(turn.session, [motion])[0])


def _read_mistake(name: str) -> Mistake:
    try:
        return Mistake(name)
    except ValueError:
        raise UnknownButton from None


@on.show("revote.list")
def ask_vote(turn: Turn, meeting_id: int, kind: str, page: PageNumber = 0) -> Screen:
    """Ask which of a step's votes is to be held again."""
    context = load_meeting_step(turn, meeting_id, kind)
    t = turn.t
    load_meeting(turn.session, turn.me, meeting_id, Right.RUN)
    motions = [x for x in list_repeatable_votes(context.step) if can_vote_again(turn.session, x)]
    if not motions:
        raise NotRepeatable
    if len(motions) == 1:
        return ask_mistake(turn, motions[0].id)
    current_page = select_page(motions, page, _PER_PAGE, "revote.list", meeting_id, kind)
    entries = tuple(
        Entry(
            shorten_title(result.title, _TITLE_SHOWN),
            note=to_plain_text(abbreviate_outcome(result, t), _TITLE_SHOWN),
            to=pack("revote.ask", result.motion_id),
            short=result.unit.short_name if result.unit else "",
        )
        for result in load_motion_results(turn.session, current_page.rows)
    )
    section = name_revote(motions[0].kind, t)
    layout = Layout(t("Which vote is to be held again?"), entries=entries, section=section)
    rows = (*current_page.turning, make_back_row(t, "chair.show", meeting_id, label=t("◀️ Back")))
    return compose(layout, rows, route=current_page.route)


@on.show("revote.ask")
def ask_mistake(turn: Turn, motion_id: int) -> Screen:
    """Ask what was wrong with a vote."""
    vote = _load_vote(turn, motion_id)
    t = turn.t
    plan = plans.load_honour_plan(vote)
    choices = list[Button]()
    if sent := find_correctable_source(turn.session, vote.motion):
        choices.append(button(t("Correct the write-up"), "writeup.show", *sent.occasion))
    has_other_units = bool(plan and plans.list_other_units(vote, plan))
    if plans.has_rank_changed(vote) and (has_other_units or plans.can_keep_unit(vote)):
        choices.append(
            button(t("The points were corrected"), "revote.choose", motion_id, Mistake.SCORE)
        )
    if vote.is_election or has_other_units:
        choices.append(button(t("Wrong unit"), "revote.choose", motion_id, Mistake.UNIT))
    if vote.is_election and len(vote.result.options) > 1:
        choices.append(
            button(t("A nominee has withdrawn"), "revote.choose", motion_id, Mistake.WITHDRAWN)
        )
    if plan and plans.list_other_honours(vote, plan):
        choices.append(button(t("Wrong honour"), "revote.choose", motion_id, Mistake.HONOUR))
    choices.append(button(t("Votes cast or entered wrongly"), "revote.preview", motion_id))
    layout = Layout(
        vote.result.title,
        body=describe_outcome(vote.result, t),
        question=t("What was wrong?"),
        footnote=t("Or type another reason."),
        placeholder=t("Type the reason"),
        section=name_revote(vote.motion.kind, t),
    )
    rows = (*((choice,) for choice in choices), make_back_row(t, "results.show", motion_id))
    route = pack("revote.ask", motion_id)
    asks = pack("revote.why", motion_id)
    return compose(layout, rows, route=route, asks=asks)


@on.show("revote.choose")
def ask_replacement(turn: Turn, motion_id: int, name: str, page: PageNumber = 0) -> Screen:
    """Ask for the right unit, or the right honour."""
    vote = _load_vote(turn, motion_id)
    mistake = _read_mistake(name)
    t = turn.t
    choices = _list_replacements(vote, mistake)
    current_page = select_page(choices, page, _PER_PAGE, "revote.choose", motion_id, name)
    title = t("Which honour is right?")
    context = vote.winners
    if mistake is Mistake.SCORE:
        title = t("Which unit is to be proposed now?")
        context = vote.result.title
    elif mistake is Mistake.WITHDRAWN:
        title = t("Which unit has withdrawn?")
        context = vote.result.title
    elif mistake.changes_unit:
        title = t("Which unit is the right one?")
        context = t("In place of: %(earlier)s", earlier=vote.winners)
    layout = Layout(
        title,
        context=context,
        entries=tuple(
            replace(entry, to=pack("revote.preview", motion_id, name, choice))
            for choice, entry in current_page.rows
        ),
        section=name_revote(vote.motion.kind, t),
    )
    everybody = button(t("All units stand"), "revote.preview", motion_id, name, ALL_UNITS)
    rows = (
        *current_page.turning,
        *as_links(everybody if vote.is_election and mistake.changes_unit else None),
        make_back_row(t, "revote.ask", motion_id),
    )
    return compose(layout, rows, route=current_page.route, is_dialog=True)


def _list_replacements(vote: EarlierVote, mistake: Mistake) -> Sequence[tuple[str, Entry]]:
    """Pair each unit or honour that can be chosen with what stands for it in a button."""
    t = vote.turn.t
    if mistake is Mistake.WITHDRAWN:
        return [(str(option.unit_id), Entry(option.label)) for option in vote.result.options]
    if vote.is_election:
        members = (member for member in plans.list_nominees(vote) if member.name != vote.winners)
        return [(str(member.unit_id), Entry(member.name)) for member in members]
    plan = plans.load_honour_plan(vote)
    if plan is None:
        raise UnknownButton
    if mistake is Mistake.HONOUR:
        honours = plans.list_other_honours(vote, plan)
        return [(abbreviate_code(x.code), Entry(format_honour_name(x, t))) for x in honours]
    choices = [
        (str(row.unit_id), _list_unit(row.short_name, row, t))
        for row in plans.list_other_units(vote, plan)
    ]
    proposed = plan.find_row(vote.motion.subject["unit"])
    if proposed and mistake is Mistake.SCORE and plans.can_keep_unit(vote):
        label = t("Still propose %(unit)s", unit=proposed.short_name)
        choices.insert(0, (SAME_UNIT, _list_unit(label, proposed, t)))
    return choices


def _list_unit(label: str, row: PlanRow, t: Translator) -> Entry:
    return Entry(label, note=t("rank %(rank)s", rank=row.rank or "–"))


def _read_reason(vote: EarlierVote, mistake: Mistake) -> str:
    """Return the reason that the head typed for this vote, or else the usual one."""
    turn = vote.turn
    typed = turn.get_kept_text("why") if turn.kept.get("revote") == vote.motion.id else ""
    return typed or plans.state_usual_reason(mistake, load_cluster_translator(vote.cluster))


def _describe_reason(turn: Turn, motion_id: int, name: str = "count") -> UnsavedInput | None:
    """Describe the reason on screen, unless it is the usual one, which nobody has typed."""
    t = load_cluster_translator(_load_vote(turn, motion_id).cluster)
    reason = turn.get_kept_text("why")
    if reason == plans.state_usual_reason(_read_mistake(name), t):
        return None
    return describe_text(reason, turn.t)


@on.show("revote.preview", holds=_describe_reason)
def preview_revote(turn: Turn, motion_id: int, name: str = "count", choice: str = "") -> Screen:
    """Show the new vote and what would follow from it."""
    vote = _load_vote(turn, motion_id)
    mistake = _read_mistake(name)
    return _render_preview(vote, mistake, choice, _read_reason(vote, mistake))


@on.show("revote.remote")
def preview_remote_revote(turn: Turn, motion_id: int, name: str, choice: str = "") -> Screen:
    """Show the new vote as a remote one, on the day of its review's meeting."""
    return preview_revote(amend_ordered_terms(turn, is_remote=True), motion_id, name, choice)


@on.text("revote.why", kind=ForOthers(draft="why"))
def take_typed_reason(turn: Turn, motion_id: int, name: str = "count", choice: str = "") -> Screen:
    """Show the new vote with the typed reason."""
    vote = _load_vote(turn, motion_id)
    reason = require_reason(" ".join(turn.text.split()), WHY_AT_MOST)
    return _render_preview(vote, _read_mistake(name), choice, reason)


def _find_awaited_roll(vote: EarlierVote) -> Meeting | None:
    """Find the meeting whose roll comes before the new vote, unless that vote is to be remote."""
    turn = vote.turn
    if get_ordered_terms(turn).is_remote:
        return None
    return find_roll_before_vote(turn.session, vote.motion, turn.now)


def _render_preview(vote: EarlierVote, mistake: Mistake, choice: str, reason: str) -> Screen:
    t = vote.turn.t
    motion_id = vote.motion.id
    question = plans.plan_question(vote, mistake, choice)
    args = (motion_id, mistake, choice) if choice else (motion_id, mistake)
    route = pack("revote.preview", *args)
    kept = {"revote": motion_id, "why": reason, **get_ordered_terms(vote.turn).kept}
    if meeting := _find_awaited_roll(vote):
        roll = ask_roll(vote.turn, meeting.id, route, pack("revote.remote", *args))
        return replace(roll, kept={**roll.kept, **kept})

    names = to_plain_text(t.joined([option.label for option in question.options]), _TITLE_SHOWN)
    correction = Correction(
        section=name_revote(vote.motion.kind, t),
        change=question.title,
        reason=reason,
        consequences=[*plans.list_consequences(vote, mistake, choice)],
        stays=join_lines(
            t("The earlier result stands until the new vote is counted."),
            t("To change the reason, type it again."),
        ),
        context=names and t("On the ballot: %(names)s", names=names),
    )
    label = t("Open the new election") if vote.is_election else t("Open the new vote")
    return preview_correction(
        correction,
        button(label, "revote.open", *args),
        pack("results.show", motion_id),
        t,
        other_rows=(*_offer_other_end(vote, mistake, choice), *_offer_hall(vote)),
        route=route,
        asks=pack("revote.why", *args),
        kept=kept,
    )


def _offer_other_end(vote: EarlierVote, mistake: Mistake, choice: str) -> Rows:
    turn = vote.turn
    if find_revote_meeting(turn.session, vote.motion, turn.now):
        return ()
    args = (vote.motion.id, mistake, choice) if choice else (vote.motion.id, mistake)
    return as_links(button(turn.t("Choose another closing time"), "revote.timing", *args))


def _offer_hall(vote: EarlierVote) -> Rows:
    """Offer to reopen the vote's meeting, where the units could vote at once."""
    session = vote.turn.session
    meeting_id = session.get_one(ReviewSession, vote.motion.session_id).meeting_id
    if meeting_id is None:
        return ()
    return as_links(offer_reopening(vote.turn, session.get_one(Meeting, meeting_id)))


def _draft_new_vote(vote: EarlierVote, mistake: Mistake, choice: str) -> Motion:
    turn = vote.turn
    question = plans.plan_question(vote, mistake, choice)
    reason = _read_reason(vote, mistake)
    t = load_cluster_translator(vote.cluster)
    title = t("New vote of %(day)s", day=t.date(turn.today))
    return draft_revote(
        turn.session, turn.me, vote.motion.id, question, reason, title.unescape(), turn.now
    )


@on.act("revote.timing")
def ask_closing_time(turn: Turn, motion_id: int, name: str, choice: str = "") -> Screen:
    """Draft the new vote that is on screen, and offer the closing times of any other vote."""
    vote = _load_vote(turn, motion_id)
    if _find_awaited_roll(vote):
        return preview_revote(turn, motion_id, name, choice)

    revote = _draft_new_vote(vote, _read_mistake(name), choice)
    return preview_drafts(turn, revote.session_id, only=revote.id)


@on.act("revote.open")
def open_revote(turn: Turn, motion_id: int, name: str, choice: str = "") -> Screen:
    """Open the new vote that is on screen, or show what stands in its way."""
    vote = _load_vote(turn, motion_id)
    if _find_awaited_roll(vote):
        return preview_revote(turn, motion_id, name, choice)

    revote = _draft_new_vote(vote, _read_mistake(name), choice)
    is_in_hall = find_revote_meeting(turn.session, vote.motion, turn.now) is not None
    until = None if is_in_hall else choose_closing_time(turn.now)
    manner = vote.cluster.voting_manner
    by_hands = is_in_hall and (manner == Manner.HANDS if manner else vote.motion.is_by_hands)
    if warning := open_or_warn(
        turn, revote.session_id, [revote.id], by_hands=by_hands, until=until
    ):
        return warning
    if revote.form is VotingForm.PAPER:
        return send_ballots(turn, revote.session_id)
    return follow_opened_vote(turn, revote)


@on.show("revote.reason")
def ask_draft_reason(turn: Turn, motion_id: int) -> Screen:
    """Ask why a draft puts a decided matter to the vote again."""
    return render_reason_question(turn, motion_id)


@on.text("revote.reason")
def take_draft_reason(turn: Turn, motion_id: int) -> Screen:
    """Make the draft a new vote with the typed reason, and show what would be opened."""
    declare_revote(turn.session, turn.me, motion_id, turn.text, turn.now)
    draft = load_motion(turn.session, turn.me, motion_id)
    preview = preview_drafts(turn, draft.session_id, only=motion_id)
    return preview.with_notice(state_reason(draft.replaces_why, turn.t))


@on.letter("election-replaced", daytime=True)
def write_replaced_election_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell the unit that was elected first that a new election has replaced that result."""
    result = load_result(turn.session, turn.me, params["motion"])
    t = turn.t
    body = describe_corrections(result, t)[-1]
    layout = Layout(
        t("A new election has replaced that of your unit"),
        context=f"{result.title} · {result.cluster_name}",
        body=body,
    )
    return compose(layout, ((button(t("📊 See the results"), "results.show", result.motion_id),),))
