"""The editor of one score in the open table: ask for it, show what follows, and make the change."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any

from handlers.documents.stored_editions import in_cluster_language
from handlers.people.consent_summary import name_actor
from handlers.scoring.rulings.typed_points import (
    ANSWER_FIELD,
    check_reason,
    load_confirmed_ruling,
    load_ruling,
    read_own_part,
)
from handlers.scoring.rulings.typed_points_view import say_unchanged
from handlers.scoring.score_table import correcting_view as view
from handlers.scoring.score_table.ranking import get_numbered_item, leads_period, show_table
from handlers.scoring.score_table.stage_changes import load_period_state, load_unit_scores
from handlers.scoring.wording.item_points import format_item_points
from handlers.scoring.wording.item_view import format_answer
from handlers.toolkit import on
from handlers.toolkit.screen import Screen, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.honours.queries.proposed import load_voted_honours
from models.people.access import Actor, load_actor
from models.people.queries.consent import is_first_of_two
from models.people.queries.seats import name_person
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.score_table import review
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.queries.earlier_points import list_earlier_points
from models.scoring.queries.progress_board import find_item_label, find_period_item
from models.scoring.queries.score_table.changes import list_favoured_units
from models.scoring.queries.score_table.ranking import Objection, find_objection
from models.scoring.queries.score_table.reopening import (
    find_consent_request,
    find_waiting_reopening,
    has_confirmed,
    list_awaited_confirmers,
    list_joined_confirmers,
    may_confirm,
    may_correct_alone,
    needs_two_confirmations,
)
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.refusals import PointsNeeded, ReopeningWaits, WrongStage
from models.scoring.rules.appraiser_replies import names_points
from models.scoring.rules.stages import Stage, TableApproval, read_verdict
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points
from models.scoring.tables import Period, PeriodCode, Reopening
from models.scoring.visibility import build_reader
from models.shared.grammar.confirmations import is_confirmation
from models.shared.refusals import Refusal
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.queries.conferences.scoring_session import (
    find_scoring_meeting,
)
from models.voting.queries.deciding.score_table_votes import (
    find_approval,
    find_open_table_vote,
    find_open_vote_on_scores,
)
from models.voting.queries.outcome.standing_changes import find_retractable_change
from models.voting.rules.closing_time import choose_closing_time
from models.year.queries.half_years import find_dossier_sent_day


def load_editable_item(
    turn: Turn, sheet_id: int, number: int
) -> tuple[OpenSheet, TableRow, JudgedItem]:
    """Return a sheet, its row and an item: to the head, or under review to its appraiser."""
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    period = opened.period
    if period.stage.is_fixed:
        access.load_period_to_finish(turn.session, turn.me, period.id)
    elif not leads_period(turn, period):
        access.load_appraised_sheet(turn.session, turn.me, sheet_id, turn.today)
    if not period.stage.is_open:
        raise WrongStage(period.stage)
    state, row = load_unit_scores(turn, opened)
    item = get_numbered_item(state, row, number)
    return opened, row, describe_table_item(turn, state, row, item)


def describe_table_item(turn: Turn, state: ScoreTable, row: TableRow, item: Item) -> JudgedItem:
    """Return a unit's item with the points that count, and those that it had before."""
    scores = row.items[item.code]
    layers = scores.layers
    earlier: tuple[Decimal, ...] = (layers[Layer.STANDING],) if Layer.STANDING in layers else ()
    if Layer.AGREED in layers:
        earlier += list_earlier_points(turn.session, row.sheet_id, item.code, Layer.AGREED)
    return JudgedItem(state.get_table(row), item, scores.final, layers.get(Layer.SELF), earlier)


def weigh_change(
    turn: Turn, opened: OpenSheet, code: str, ruling: Ruling, asker: Actor
) -> view.ChangeEffect:
    """Work out what a change would do and who must approve it, without saving it."""
    session = turn.session
    period = opened.period
    reader = build_reader(session, turn.me, period, turn.today)
    tables = review.preview_change(session, reader, opened, code, ruling.value, turn.now)
    is_year_end = period.code is PeriodCode.YEAR_END
    is_head = leads_period(turn, period)
    last = find_retractable_change(session, period, opened.sheet.id, code, turn.today)
    meeting = find_scoring_meeting(session, period, turn.now) if is_head else None
    running = find_open_vote_on_scores(session, period) if is_head else None
    approval = find_approval(session, period)
    item = review.get_table_item(session, opened, code)
    unit_id = opened.sheet.unit_id
    gaining = list_favoured_units(*tables)
    return view.ChangeEffect(
        *tables,
        opened.sheet.id,
        item,
        ruling.reason,
        confirmers=list_joined_confirmers(session, period, asker, unit_id, turn.today, gaining),
        needs_seconding=needs_two_confirmations(
            session, period, asker, unit_id, turn.today, gaining
        ),
        needs_vote=approval is not TableApproval.NONE,
        has_honours=is_year_end
        and any(load_voted_honours(session, period.cluster_id, period.year).proposed.values()),
        is_sent=is_year_end
        and find_dossier_sent_day(session, period.cluster_id, period.year) is not None,
        is_alone=may_correct_alone(session, asker, period.cluster_id, period.year),
        needs_approval=(is_head and approval is TableApproval.APPROVED)
        or review.needs_approval(session, asker, opened, code, tables),
        is_head=is_head,
        is_chairing=meeting is not None,
        earlier_points=last.old_points if last else None,
        running_vote=running.kind if running else None,
        outdates_vote=find_open_table_vote(session, period) is not None,
        result=_format_result(turn, opened, item, ruling.value),
    )


def _format_result(turn: Turn, opened: OpenSheet, item: Item, typed: str) -> str:
    """Format a typed result with its unit; empty for an item that takes points."""
    if not isinstance(item.rule, Compared):
        return ""
    result = review.read_change(turn.session, opened, item, typed).result
    return to_plain_text(format_answer(item, result, turn.t)) if result else ""


def read_proposal(objection: Objection) -> Ruling:
    """Return the points that an objection proposes, if any, and its reason."""
    return Ruling(objection.typed, read_verdict(objection.said).reason or objection.said)


def weigh_proposal(turn: Turn, objection: Objection) -> view.ChangeEffect | None:
    """Work out what a waiting objection's points would do; None without possible new points."""
    if objection.typed and objection.waits:
        with suppress(Refusal):  # its sheet or its item may have been changed since
            opened = access.load_any_sheet(turn.session, turn.me, objection.sheet_id, turn.today)
            review.check_proposed_points(turn.session, opened, objection.code, objection.typed)
            return weigh_change(turn, opened, objection.code, read_proposal(objection), turn.me)
    return None


def load_pressed_ruling(
    turn: Turn, exchange_id: int, stamp: str, *, is_as_proposed: bool
) -> Ruling:
    """Return the points and reason of a pressed button: an objection's own, or the typed ones.

    Raises StaleCard if the typed ones are no longer those of the button's `stamp`.
    """
    if stamp:
        return load_confirmed_ruling(turn, stamp)
    objection = find_objection(turn.session, exchange_id, turn.today) if is_as_proposed else None
    return read_proposal(objection) if objection else load_ruling(turn)


def _show_waiting_request(turn: Turn, period: Period) -> Screen | None:
    request = find_waiting_reopening(turn.session, period.id)
    if request is None:
        return None
    if not request.sheet_id:
        raise ReopeningWaits
    notice = turn.t("Only one correction can be made at a time, and this one is still waiting.")
    return show_request(turn, period, request).with_notice(notice)


@on.show("agreeing.correct")
def ask_right_points(turn: Turn, sheet_id: int, number: int, for_vote: bool = False) -> Screen:
    """Ask for an item's points and the reason; in a locked table, show a request that waits.

    `for_vote`: the head has asked for a vote on the change, so only that is offered.
    """
    opened, row, judged = load_editable_item(turn, sheet_id, number)
    waiting = _show_waiting_request(turn, opened.period) if opened.period.stage.is_fixed else None
    last = find_retractable_change(
        turn.session, opened.period, sheet_id, judged.item.code, turn.today
    )
    retract = (view.offer_retraction(last, number, turn.t),) if last and not for_vote else ()
    return waiting or view.ask_right_points(
        row, judged.item, number, Ruling(), turn.t, retract, for_vote=for_vote
    )


@on.show("agreeing.retract")
def preview_retraction(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the change that gives an item the points that it had before its last change."""
    opened, _, judged = load_editable_item(turn, sheet_id, number)
    last = find_retractable_change(
        turn.session, opened.period, sheet_id, judged.item.code, turn.today
    )
    if last is None:
        notice = turn.t("This item has no change to undo.")
        return ask_right_points(turn, sheet_id, number).with_notice(notice)
    reason = in_cluster_language(turn, opened.period.cluster_id).t("Undoing a mistake")
    ruling = Ruling(view.format_points(last.old_points, turn.t), reason.unescape())
    return preview_ruling(turn, sheet_id, number, ruling)


@on.text("agreeing.corrected", kind=ANSWER_FIELD)
def read_right_points(turn: Turn, sheet_id: int, number: int, for_vote: bool = False) -> Screen:
    """Read the typed points, the reason or both into the unsaved change."""
    _, _, judged = load_editable_item(turn, sheet_id, number)
    earlier = load_ruling(turn)
    text = read_own_part(turn, judged)
    if earlier.value and earlier.reason and is_confirmation(text):
        notice = turn.t("Nothing has been saved yet. If this is right, press the button.")
        return preview_request(turn, sheet_id, number, for_vote).with_notice(notice)
    if not (earlier.may_change or judged.is_computed or names_points(text)):
        raise PointsNeeded
    ruling = amend_points(earlier, text, judged)
    if ruling is None:
        return ask_right_points(turn, sheet_id, number, for_vote).with_notice(say_unchanged(turn.t))
    return preview_ruling(turn, sheet_id, number, ruling, for_vote=for_vote)


@on.show("agreeing.correcting", holds=describe_kept_text("typed", "why"))
def preview_request(turn: Turn, sheet_id: int, number: int, for_vote: bool = False) -> Screen:
    """Show the unsaved change again."""
    return preview_ruling(turn, sheet_id, number, load_ruling(turn), for_vote=for_vote)


def preview_ruling(
    turn: Turn, sheet_id: int, number: int, ruling: Ruling, *, for_vote: bool = False
) -> Screen:
    """Show an unsaved change with its consequences, or ask for what it lacks."""
    opened, row, judged = load_editable_item(turn, sheet_id, number)
    item = judged.item
    ruling = check_reason(ruling)
    if ruling.value:
        review.check_proposed_points(turn.session, opened, item.code, ruling.value)
    if not (ruling.value and ruling.reason):
        return view.ask_right_points(row, item, number, ruling, turn.t, for_vote=for_vote)
    change = weigh_change(turn, opened, item.code, ruling, turn.me)
    if for_vote:
        until = None if change.is_chairing else choose_closing_time(turn.now)
        return view.preview_motion(change, ruling, until, turn.t)
    return view.preview_request(change, ruling, turn.t)


@on.act("objections.record", returns_to="chair")
def record_change(
    turn: Turn,
    sheet_id: int,
    number: int,
    exchange_id: int = 0,
    is_as_proposed: bool = False,
    stamp: str = "",
) -> Screen:
    """Make the change on screen, which needs nobody's approval."""
    opened, _, judged = load_editable_item(turn, sheet_id, number)
    ruling = load_pressed_ruling(turn, exchange_id, stamp, is_as_proposed=is_as_proposed)
    session = turn.session
    code = judged.item.code
    t = turn.t
    if exchange_id:
        review.require_waiting_objection(session, exchange_id, sheet_id, code)
        review.check_proposed_points(session, opened, code, ruling.value)  # it promised a change
        review.answer_objection(
            session, turn.me, exchange_id, ruling.value, ruling.reason, turn.now
        )
    else:
        review.record_agreed_points(
            session, turn.me, sheet_id, code, ruling.value, ruling.reason, turn.now
        )
    state, row = load_unit_scores(turn, opened)
    points = format_item_points(state.get_table(row).get_item(code), row.items[code].final, t)
    notice = t("✅ Recorded: %(points)s points.", points=points)
    return show_table(turn, opened.period.id).with_notice(notice)


@on.act("agreeing.request", returns_to="chair")
def send_correction_request(
    turn: Turn,
    sheet_id: int,
    number: int,
    exchange_id: int = 0,
    is_as_proposed: bool = False,
    stamp: str = "",
) -> Screen:
    """Ask a second office to confirm the change on screen; with nobody to ask, make it."""
    opened, _, judged = load_editable_item(turn, sheet_id, number)
    if waiting := _show_waiting_request(turn, opened.period):
        return waiting
    ruling = load_pressed_ruling(turn, exchange_id, stamp, is_as_proposed=is_as_proposed)
    ask_correction(
        turn.session,
        turn.me,
        sheet_id,
        judged.item.code,
        ruling.value,
        ruling.reason,
        turn.now,
        exchange_id or None,
    )
    period = opened.period
    t = turn.t
    request = find_waiting_reopening(turn.session, period.id)
    if request and may_confirm(turn.session, turn.me, period, request, turn.today):
        return confirm_requested_correction(turn, period.id, request.id)
    return show_table(turn, period.id).with_notice(t("📨 The request has been sent."))


def preview_correction_effect(turn: Turn, request: Reopening) -> view.ChangeEffect:
    """Work out what a waiting request for a correction would do."""
    opened = access.load_any_sheet(turn.session, turn.me, request.sheet_id or 0, turn.today)
    asker = load_actor(turn.session, request.by, turn.today)
    change = weigh_change(turn, opened, request.code, Ruling(request.typed, request.why), asker)
    consent = find_consent_request(turn.session, opened.period, request)
    return replace(
        change,
        confirmers=list_awaited_confirmers(turn.session, opened.period, request, turn.today),
        needs_seconding=is_first_of_two(turn.session, consent, turn.today),
    )


def show_request(turn: Turn, period: Period, request: Reopening) -> Screen:
    """Show a waiting correction: to a second office for its decision, else as waiting."""
    change = preview_correction_effect(turn, request)
    if may_confirm(turn.session, turn.me, period, request, turn.today):
        return view.ask_second_office(change, request.id, turn.t)
    may_drop = any(
        seat.list_offices(period.year)
        for seat in turn.me.seats
        if seat.cluster_id == period.cluster_id
    )
    return view.render_waiting(change, turn.t, may_drop=may_drop)


@on.act("agreeing.confirm", coded=True)
def confirm_requested_correction(turn: Turn, period_id: int, request_id: int) -> Screen:
    """Confirm the correction as the second office; a second press gets the same receipt."""
    period = access.load_period(turn.session, turn.me, period_id)
    if not has_confirmed(turn.session, turn.me, period, request_id, turn.today):
        confirm_correction(turn.session, turn.me, period_id, request_id, turn.now)
    notice = turn.t("✅ The points have been corrected, and all units are being notified.")
    request = turn.session.get_one(Reopening, request_id)
    if request.confirmed_at is None:
        notice = turn.t("✅ Noted. Another unit has been asked to confirm it.")
    elif request.is_before_lock or request.by == turn.me.person_id:
        notice = turn.t("✅ The points have been corrected.")
    return show_table(turn, period_id).with_notice(notice)


@on.letter("table-corrected")
def write_correction_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member which points were corrected, why, and who confirmed it."""
    request = turn.session.get_one(Reopening, int(params["request"]))
    opened = access.load_any_sheet(turn.session, turn.me, request.sheet_id or 0, turn.today)
    if opened.period.stage is Stage.REVIEW:  # reopened since, which has its own letter
        return None
    is_confirmed = request.confirmed_by or params.get("by_operator")
    return view.render_corrected_letter(
        load_period_state(turn, opened.period),
        opened.unit_name,
        request,
        find_item_label(turn.session, request.period_id, request.code),
        find_period_item(turn.session, request.period_id, request.code),
        name_actor(name_person(turn.session, request.confirmed_by), turn.t) if is_confirmed else "",
        turn.t,
        is_own=access.is_own_sheet(turn.me, opened),
    )
