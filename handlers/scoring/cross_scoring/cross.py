"""A unit cross-scores another: item by item, submitting and withdrawing."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.scoring.cross_scoring import cross_letters_view as letters
from handlers.scoring.cross_scoring import cross_view as view
from handlers.scoring.period_state import read_period_state
from handlers.scoring.rulings.proposed_rulings import (
    ScoredSheet,
    describe_rulings,
    join_rulings,
    load_confirmed_rulings,
    load_rulings,
    propose_rulings,
)
from handlers.scoring.rulings.typed_points import (
    SCORING_FIELD,
    Subject,
    check_reason,
    list_subjects,
    load_ruling,
    rewind_if_retracted,
)
from handlers.scoring.rulings.typed_points_view import (
    point_to_main_button,
    say_items_wait,
    say_saved,
    say_unchanged,
)
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, Work
from models.people.queries.members import map_unit_names
from models.scoring import access
from models.scoring.access import require_own_cross_task
from models.scoring.actions import cross_scores as act
from models.scoring.queries.cross_round import find_round
from models.scoring.queries.cross_scores import (
    CrossItem,
    TaskDetails,
    list_own_tasks,
    load_task_details,
)
from models.scoring.queries.earlier_points import list_earlier_cross_scores
from models.scoring.rules.appraiser_replies import Order, is_only_agreement, parse_appraisal_command
from models.scoring.rules.clauses import drop_agreement_with_rest
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points, find_just_saved
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.shared.text import clean_lines


def _load_task(turn: Turn, task_id: int) -> TaskDetails:
    """Return a task, only to the unit that is to score it."""
    opened = require_own_cross_task(turn.session, turn.me, task_id, turn.today)
    return load_task_details(turn.session, opened, turn.now, turn.today)


@on.show("cross.mine")
def list_cross_scoring_tasks(turn: Turn, period_id: int) -> Screen:
    """List the sheets that the reader's unit is assigned to cross-score."""
    period = access.load_period(turn.session, turn.me, period_id)
    tasks = list_own_tasks(turn.session, turn.me, period, turn.now, turn.today)
    return view.render_cross_scoring_tasks(period.id, tasks, turn.t)


@on.show("cross.task")
def show_cross_scoring_task(
    turn: Turn, task_id: int, part: int | None = None, page: PageNumber = 0
) -> Screen:
    """Show a task's overview, or one part of the table counted from 0."""
    task = _load_task(turn, task_id)
    if part is None or not task.readable:
        return view.render_cross_scoring_task(task, turn.t)
    parts = task.loaded.table.parts
    if not 0 <= part < len(parts) or not task.list_in_part(parts[part].code):
        raise UnknownButton
    return view.render_cross_scoring_part(task, part, page, turn.t)


@on.show("cross.item")
def show_item(turn: Turn, task_id: int, number: int) -> Screen:
    """Show an item to its rater; the overview while the unit is correcting its sheet."""
    task = _load_task(turn, task_id)
    if not task.readable:
        return view.render_cross_scoring_task(task, turn.t)
    return view.render_item(task, task.get_by_number(number), turn.t)


@on.act("cross.agree")
def agree_with_item(turn: Turn, task_id: int, key: str, version: int) -> Screen:
    """Give the item with this number or code its declared points, and go on to the next."""
    code = act.accept_declared_points(turn.session, turn.me, task_id, key, version, turn.now)
    return _show_next_item(turn, task_id, code)


@on.text("cross.typed", "cross.because", kind=SCORING_FIELD)
def read_typed_points(
    turn: Turn, task_id: int, number: int | None = None, version: int | None = None, listed: int = 0
) -> Screen:
    """Propose the points of a sentence, or of lines such as `3=80 vì …` for any items.

    The sentence is about the item that it names or corrects, or else about the one on screen.
    """
    task = _load_task(turn, task_id)
    if not task.editable:
        return view.render_cross_scoring_task(task, turn.t)
    if not load_ruling(turn).may_change and (order := parse_appraisal_command(turn.text)):
        return _lead_to_confirmation(turn, task, order)
    pending = load_rulings(turn, number, version)
    text = drop_agreement_with_rest(turn.text)
    pending = replace(pending, accepts_rest=pending.accepts_rest or text != turn.text)
    sheet = _describe_sheet(turn, task)
    just_saved = _find_just_saved(turn, task, number)
    subjects = list_subjects(
        replace(turn, text=text), task.loaded, number, just_saved, sheet.judge, listed
    )
    if screen := join_rulings(turn, sheet, pending, subjects):
        return screen
    subject = subjects[-1]
    if subject.number != number or version is None:
        turn = replace(turn, kept={})
        version = task.get_by_key(str(subject.number)).version
    return _propose_points(turn, task, subject, version)


def _describe_judged_item(turn: Turn, task: TaskDetails, item: CrossItem) -> JudgedItem:
    points = item.given.points if item.given and item.done else item.declared
    is_rescored = item.done and item.version > 1
    code = item.state.item.code
    earlier = list_earlier_cross_scores(turn.session, task.task_id, code) if is_rescored else ()
    return JudgedItem(task.loaded.table, item.state.item, points, item.declared, earlier)


def _describe_sheet(turn: Turn, task: TaskDetails) -> ScoredSheet:
    def needs_comment(number: int, typed: str) -> bool:
        item = task.get_by_number(number)
        return item.needs_comment(act.parse_cross_points(item, typed))

    return ScoredSheet(
        routes="cross",
        key=task.task_id,
        unit_name=task.unit_name,
        judge=lambda n: _describe_judged_item(turn, task, task.get_by_key(str(n))),
        get_version=lambda n: task.get_by_number(n).version,
        needs_reason=needs_comment,
    )


def _lead_to_confirmation(turn: Turn, task: TaskDetails, order: Order) -> Screen:
    if not task.missing:
        return point_to_main_button(view.render_cross_scoring_task(task, turn.t), turn.t)
    screen = view.confirm_accept_remaining_items(task, turn.t)
    return screen.with_notice(say_items_wait(turn.t)) if order is Order.SEND else screen


def _find_just_saved(turn: Turn, task: TaskDetails, shown: int | None) -> int | None:
    if shown and task.get_by_number(shown).done:
        return None  # she has opened it again, so a correction is about this one
    saved_at = {
        item.state.number: item.given.at
        for item in task.items.values()
        if item.given and item.given.by == turn.me.name
    }
    return find_just_saved(saved_at, shown, turn.now)


def _propose_points(turn: Turn, task: TaskDetails, subject: Subject, version: int) -> Screen:
    item = task.get_by_number(subject.number)
    ruling = load_ruling(turn)
    if not subject.text or (not ruling.may_change and is_only_agreement(subject.text)):
        screen = view.render_item(task, item, turn.t)
        return point_to_main_button(screen, turn.t) if subject.text else screen
    judged = _describe_judged_item(turn, task, item)
    if item.given and subject.corrects_saved:
        judged = rewind_if_retracted(turn, judged)
        ruling = replace(ruling, reason=ruling.reason or item.given.comment)
    amended = amend_points(ruling, subject.text, judged)
    if amended is None:
        return view.render_item(task, item, turn.t).with_notice(say_unchanged(turn.t))
    return _render_proposal(turn, task, item, amended, version)


def _render_proposal(
    turn: Turn, task: TaskDetails, item: CrossItem, ruling: Ruling, version: int
) -> Screen:
    is_far = not ruling.lacks_points and item.needs_comment(
        act.parse_cross_points(item, ruling.value)
    )
    ruling = (
        check_reason(ruling)
        if is_far
        else replace(ruling, reason=ruling.reason and clean_lines(ruling.reason))
    )
    return view.propose_points(task, item, ruling, version, turn.t, needs_comment=is_far)


def _describe_points(
    turn: Turn, task_id: int, number: int, version: int | None = None
) -> UnsavedInput | None:
    task = _load_task(turn, task_id)
    if not task.editable:
        return None
    return describe_rulings(turn, _describe_sheet(turn, task), number, version, Work.CROSS_SCORES)


@on.show("cross.why", holds=_describe_points)
def show_proposed_points(
    turn: Turn, task_id: int, number: int, version: int | None = None
) -> Screen:
    """Show the proposed points again; the item if none were typed."""
    task = _load_task(turn, task_id)
    ruling = load_ruling(turn)
    if not task.editable or not ruling.may_change or version is None:
        return show_item(turn, task_id, number)
    if not (rulings := load_rulings(turn, number, version)).is_single:
        return propose_rulings(_describe_sheet(turn, task), rulings, turn.t)
    return _render_proposal(turn, task, task.get_by_number(number), ruling, version)


@on.act("cross.save")
def save_proposed_points(
    turn: Turn, task_id: int, number: int, version: int, checksum: str
) -> Screen:
    """Save the points and the comment on screen, and go on to the next item."""
    _load_task(turn, task_id).get_by_number(number)
    rulings = load_confirmed_rulings(turn, number, version, checksum)
    codes = [
        act.give_points(
            turn.session, turn.me, task_id, str(key), ruling.value, ruling.reason, seen, turn.now
        )
        for key, (ruling, seen) in sorted(rulings.rows.items())
    ]
    if rulings.accepts_rest:
        agree_with_rest(turn, task_id, len(_load_task(turn, task_id).missing))
    return _show_next_item(turn, task_id, *codes)


def _show_next_item(turn: Turn, task_id: int, *saved_codes: str) -> Screen:
    """Say what was saved; show the next unscored item, or after a list the overview."""
    t = turn.t
    task = _load_task(turn, task_id)
    saved = (task.items[code] for code in saved_codes)
    notice = say_saved({item.label: view.format_points(item, t) for item in saved}, t)
    item = None if len(saved_codes) > 1 else task.find_next_item(saved_codes[0])
    screen = (
        view.render_cross_scoring_task(task, t) if item is None else view.render_item(task, item, t)
    )
    return screen.with_notice(notice).with_chat(unasked=True)


@on.show("cross.sure")
def confirm_accept_remaining_items(turn: Turn, task_id: int) -> Screen:
    """Ask before the declared points are given to all unscored items."""
    task = _load_task(turn, task_id)
    if not task.editable or not task.missing:
        return view.render_cross_scoring_task(task, turn.t)
    return view.confirm_accept_remaining_items(task, turn.t)


@on.act("cross.rest", concludes=Work.CROSS_SCORES)
def agree_with_rest(turn: Turn, task_id: int, item_count: int) -> Screen:
    """Give the unscored items their declared points; ask again if their number has changed."""
    if len(_load_task(turn, task_id).missing) != item_count:
        notice = turn.t("⚠️ The number of items has changed meanwhile. Please check again.")
        return confirm_accept_remaining_items(turn, task_id).with_notice(notice)
    saved = act.agree_rest(turn.session, turn.me, task_id, turn.now)
    notice = turn.t.n("✅ Saved: %(count)s item.", "✅ Saved: %(count)s items.", saved)
    return show_cross_scoring_task(turn, task_id).with_notice(notice)


@on.act("cross.submit", concludes=Work.CROSS_SCORES)
def submit_scores(turn: Turn, task_id: int, seal: int) -> Screen:
    """Submit the scores that were on screen; if `seal` shows a change since, show them again."""
    task = _load_task(turn, task_id)
    if task.submitted_at is None and task.seal != seal:
        notice = turn.t("⚠️ A score has changed meanwhile. Please check again before submitting.")
        return view.render_cross_scoring_task(task, turn.t).with_notice(notice)
    act.submit_cross_scores(turn.session, turn.me, task_id, turn.now)
    return show_cross_scoring_task(turn, task_id).with_notice(
        turn.t("📤 The cross-scores are submitted.")
    )


@on.act("cross.withdraw")
def withdraw_scores(turn: Turn, task_id: int) -> Screen:
    """Withdraw the submitted scores, so that they can be changed."""
    act.withdraw_cross_scores(turn.session, turn.me, task_id, turn.now)
    notice = turn.t("↩️ The cross-scores have been withdrawn and can be changed.")
    return show_cross_scoring_task(turn, task_id).with_notice(notice)


def _load_pending_tasks(turn: Turn, period_id: int) -> tuple[Period, tuple[TaskDetails, ...]]:
    """Return the period, and the unit's tasks in it that are open and not submitted."""
    period = access.load_period(turn.session, turn.me, period_id)
    tasks = list_own_tasks(turn.session, turn.me, period, turn.now, turn.today)
    return period, tuple(task for task in tasks if task.is_open and task.submitted_at is None)


@on.letter("cross-opened", calls=True)
def write_opened_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit whom it is to score and until when, while any of that is pending."""
    _, tasks = _load_pending_tasks(turn, params["period"])
    return letters.render_opened_letter(tasks, turn.t) if tasks else None


@on.letter("cross-reminder", daytime=True, calls=True)
def write_reminder_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Remind a unit of its pending tasks, if it still has any."""
    _, tasks = _load_pending_tasks(turn, params["period"])
    return letters.render_reminder(tasks, turn.now, turn.t) if tasks else None


@on.letter("cross-moved", calls=True)
def write_moved_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit with pending tasks the new deadline, unless it has been moved again."""
    period, tasks = _load_pending_tasks(turn, params["period"])
    cross_round = find_round(turn.session, period)
    if cross_round is None or cross_round.due_at.isoformat() != params["due"] or not tasks:
        return None
    return letters.render_moved_letter(tasks, turn.t)


@on.letter("cross-closed")
def write_closed_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce that the round is closed."""
    period = access.load_period(turn.session, turn.me, params["period"])
    return letters.render_closed_letter(read_period_state(turn, period), turn.t)


@on.letter("cross-ended")
def write_ended_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit that a conflict of interest has ended one of its tasks."""
    period = access.load_period(turn.session, turn.me, params["period"])
    name, _ = map_unit_names(turn.session, [params["unit"]], get_local_date(turn.now))[
        params["unit"]
    ]
    return letters.render_ended_letter(read_period_state(turn, period), name, turn.t)
