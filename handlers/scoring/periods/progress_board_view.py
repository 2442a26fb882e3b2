"""The progress board, a unit and its sheet on it, and the letters that the board sends."""

from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.people.representatives_view import offer_unit_correction
from handlers.scoring.buttons import lead_with_primary, make_secondary_button, set_button_role
from handlers.scoring.layouts import SHEET_PAGE, lay_out_sheet_news, name_item
from handlers.scoring.sheets.submitting.submission_view import (
    describe_lateness,
    describe_receipt,
    make_total_figure,
)
from handlers.scoring.wording.approval_words import make_stage_status
from handlers.scoring.wording.item_points import format_out_of
from handlers.scoring.wording.item_view import format_answer, format_stated_answer
from handlers.scoring.wording.proxy_words import format_who_entered_sheet, offer_files
from handlers.toolkit.formatting import format_deadline, period_of, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status, Tone
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from models.people.queries.members import Speaker
from models.scoring.queries.progress_board import Board, BoardStatus, UnitRow
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, SheetStatus
from models.scoring.rules.periods import is_time_to_remind
from models.scoring.rules.stages import Stage
from models.scoring.tables import SheetState
from models.shared.topic_names import make_board_topic, make_sheet_topic

MARKS = {
    BoardStatus.SUBMITTED: "✅",
    BoardStatus.RETURNED: "⚠️",
    BoardStatus.UNDER_WAY: "📝",
    BoardStatus.NOT_STARTED: "⬜",
    BoardStatus.NEVER_JOINED: "🚫",
}
PER_PAGE = 12


def render_board(
    state: Board,
    page: int,
    now: datetime,
    t: Translator,
    own_unit_id: int | None,
    links: Rows,
) -> Screen:
    """Show who has submitted, is under way, has not begun or has never joined; `links` go last."""
    period = state.period
    listed = select_page(state.rows, page, PER_PAGE, "board.show", period.period_id)
    entries = (_list_unit(row, t, is_own=row.unit_id == own_unit_id) for row in listed.rows)
    layout = replace(_lay_out_board(state, now, t), context="", entries=tuple(entries))
    actions = lead_with_primary(
        (
            *_list_period_actions(state, now, t),
            *_list_adjustments(state, t),
            *_offer_sheets(state, t),
            *links,
        )
    )
    rows = (*listed.turning, *actions, make_home_row(t))
    return compose(layout, rows, route=listed.route, topic=make_board_topic(period.period_id))


def tabulate_board(state: Board, t: Translator, own_unit_id: int | None = None) -> WideTable:
    """Return all units as one table, for the page."""
    rows = []
    for row in state.rows:
        progress = to_plain_text(format_unit_progress(replace(row, points=None), t), 200)
        points = "" if row.points is None else t.points(row.points)
        to = "" if row.points is None else pack("board.unit", row.sheet_id)
        cells = (row.name, f"{MARKS[row.standing]} {progress}", points)
        rows.append(WideRow(cells, to, mine=row.unit_id == own_unit_id))
    columns = (t("Unit"), t("State"), t("Self-scored points"))
    return WideTable(tuple(map(to_plain_text, columns)), tuple(rows))


def format_progress(state: Board, now: datetime, t: Translator) -> Markup:
    """Sum up a period's progress as text, without the list of units."""
    return _lay_out_board(state, now, t).to_text()


def _lay_out_board(state: Board, now: datetime, t: Translator) -> Layout:
    period = state.period
    unit_count = len(state.rows)
    deadline = format_deadline(period.due_at, now, t)
    if now > period.due_at and not state.awaited:  # no sheet can come, so none is overdue
        deadline = t("Due: %(when)s", when=t.moment(period.due_at))
    stage = make_stage_status(period.stage, t, awaits_new_vote=state.awaits_new_vote)
    body = join_lines(
        period.stage is Stage.SCORING and deadline,
        period.stage is Stage.SCORING
        and period.due_at < now <= period.closes_at
        and t("Sheets will not be accepted after %(when)s.", when=t.moment(period.closes_at)),
        period.over and not state.awaited and t("Submissions have closed."),
        period.stage is not Stage.SCORING
        and t("Step: %(stage)s%(version)s", stage=stage.label, version=""),
    )
    return Layout(
        period_of(period, t),
        context=period.cluster_name,
        figure=Figure(str(state.submitted), t("/%(all)s units have submitted", all=unit_count)),
        progress=ProgressBar(state.submitted, unit_count),
        body=body,
        section=t("Units' progress"),
    )


def _list_unit(row: UnitRow, t: Translator, *, is_own: bool) -> Entry:
    state, *remarks = _describe_standing(row, t)
    tone: Tone = "bad" if row.over or row.late_days else "waiting"
    return Entry(
        row.short_name,
        status=Status(state, "good" if row.standing == BoardStatus.SUBMITTED else tone),
        note=Markup(", ").join(remarks),
        to="" if row.points is None else pack("board.unit", row.sheet_id),
        mine=is_own,
    )


def format_unit_progress(row: UnitRow, t: Translator) -> Markup:
    """Say in a few words how far a unit is."""
    return Markup(", ").join(_describe_standing(row, t))


def _describe_standing(row: UnitRow, t: Translator) -> list[Markup]:
    """Return a unit's state, followed by the remarks on it."""
    if row.standing == BoardStatus.SUBMITTED:
        phrases = [t("submitted")]
        if row.points is not None:
            phrases.append(t("%(points)s points", points=t.points(row.points)))
    elif row.over:
        phrases = [t("not submitted"), t("submissions closed")]
    elif row.standing in (BoardStatus.RETURNED, BoardStatus.UNDER_WAY):
        state = t("returned") if row.standing == BoardStatus.RETURNED else t("not submitted")
        phrases = [state, t("%(done)s/%(all)s items", done=row.answered, all=row.countable)]
    elif row.standing == BoardStatus.NEVER_JOINED:
        phrases = [t("not submitted"), t("nobody has joined")]
    else:
        phrases = [t("not started")]
    is_late = row.late_days and (row.standing == BoardStatus.SUBMITTED or not row.over)
    remarks = (
        is_late and t.n("late by %(count)s day", "late by %(count)s days", row.late_days),
        format_who_entered_sheet(row.proxy, t),
        not row.over
        and row.own_due_at
        and t("own deadline %(when)s", when=t.moment(row.own_due_at)),
        row.asks_time and t("⏳ asking for more time"),
        row.is_unreached and t("gets no reminders"),
    )
    return [*phrases, *(remark for remark in remarks if remark and isinstance(remark, Markup))]


def _list_period_actions(state: Board, now: datetime, t: Translator) -> Rows:
    period = state.period
    buttons = []
    reached = [row for row in state.owing if row not in state.unheard]
    if state.may_invite and state.unheard and not period.over:
        label = t.n(
            "🎟 Invite %(count)s unit without a representative",
            "🎟 Invite %(count)s units without a representative",
            len(state.unheard),
        )
        style = "primary" if state.has_uninvited and not reached else ""
        buttons.append(button(label, "people.inviting", period.cluster_id, style=style))
    if state.may_remind and state.to_remind:
        label = t.n("🔔 Remind %(count)s unit", "🔔 Remind %(count)s units", len(state.to_remind))
        style = "primary" if is_time_to_remind(period.opened_at, period.due_at, now) else ""
        buttons.append(button(label, "board.remind", period.period_id, 0, style=style))
    style = "" if state.awaited else "primary"
    if any(row.may_enter for row in state.owing):
        buttons.append(
            button(t("✍️ Enter for a unit"), "proxy.units", period.period_id, style=style)
        )
    if state.may_run and period.stage is Stage.SCORING:
        label = t("➡️ Close self-scoring")
        buttons.append(button(label, "agreeing.close", period.period_id, style=style))
    if state.may_appraise:
        buttons.append(button(t("⚖️ Appraisal"), "appraisal.show", period.period_id))
    if period.stage is not Stage.SCORING and (state.may_read or period.stage.is_open):
        buttons.append(button(t("🏆 Score table"), "ranking.show", period.period_id, 0))
    return split_into_rows(buttons, 1)


def _offer_sheets(state: Board, t: Translator) -> Rows:
    if not (state.may_run and state.submitted):
        return ()
    return (
        (button(t("Download all sheets"), "board.bundle", state.period.period_id, role="link"),),
    )


def _list_adjustments(state: Board, t: Translator) -> Rows:
    period = state.period
    if not state.may_run or state.is_chair_only or period.stage.is_fixed:
        return ()
    move = button(t("🗓 Move the deadline"), "period.move", period.period_id)
    adjust = button(t("⚙️ Adjust the period"), "period.manage", period.period_id)
    return ((move, adjust) if period.stage is Stage.SCORING else (adjust,),)


def render_unit(
    state: Board,
    row: UnitRow,
    people: tuple[Speaker, ...],
    t: Translator,
    *,
    undoable: bool = False,
    warnings: tuple[Entry, ...],
) -> Screen:
    """Show one unit's progress, its representatives and what can be done for it.

    `undoable`: its sheet was returned, and that can be taken back. `warnings`: what its
    submitted sheet lacks.
    """
    layout = Layout(
        row.name,
        context=period_of(state.period, t),
        body=join_lines(
            format_unit_progress(row, t),
            not people and t("This unit has no representative yet."),
            row.reminded_today and t("Already reminded today."),
        ),
        entries=(
            *warnings,
            *(Entry(speaker.name, status=_describe_speaker(speaker, t)) for speaker in people),
        ),
        section=t("Units' progress"),
    )
    back = make_back_row(t, "board.show", state.period.period_id)
    return compose(
        layout,
        (*lead_with_primary(_list_unit_actions(state, row, t, undoable=undoable)), back),
        route=pack("board.unit", row.sheet_id),
        asks=pack("proxy.typed", row.sheet_id) if row.may_enter else "",
        takes=pack("proxy.take", row.sheet_id) if row.may_enter else "",
        topic=make_board_topic(state.period.period_id),
    )


def _describe_speaker(speaker: Speaker, t: Translator) -> Status:
    if not speaker.joined:
        return Status(t("has not joined"), "waiting")
    if not speaker.reachable:
        return Status(t("has blocked the bot"), "bad")
    if not speaker.has_notifications:
        return Status(t("gets no reminders"), "waiting")
    return Status(t("has joined"), "good")


def _list_unit_actions(state: Board, row: UnitRow, t: Translator, *, undoable: bool) -> Rows:
    period = state.period
    sheet_id = row.sheet_id
    buttons = []
    if row.points is not None and (row.answered or row.standing == BoardStatus.SUBMITTED):
        buttons.append(button(t("📋 Read the sheet"), "board.sheet", sheet_id, 0, style="primary"))
    owes = row.standing != BoardStatus.SUBMITTED and not row.over
    if row.standing == BoardStatus.NEVER_JOINED:
        if state.may_invite:
            label = t("🎟 Invite a representative")
            buttons.append(
                button(label, "people.unit", period.cluster_id, row.unit_id, style="primary")
            )
    elif state.may_remind and owes and not row.reminded_today:
        buttons.append(button(t("🔔 Remind this unit"), "board.remind", period.period_id, sheet_id))
    if row.may_enter:
        label = t("✍️ Correct the entry") if row.proxy else t("✍️ Enter for a unit")
        buttons.append(button(label, "proxy.show", sheet_id))
    if state.may_run and period.stage.is_running and not period.of_periods:
        buttons += _list_decisions(row, t, undoable=undoable)
    if state.may_invite:
        buttons.append(offer_unit_correction(period.cluster_id, row.unit_id, t))
    return split_into_rows(buttons, 1)


def _list_decisions(row: UnitRow, t: Translator, *, undoable: bool) -> list[Button]:
    """Offer what the head can decide about one sheet of a running period."""
    if row.proxy:
        return []
    if row.standing == BoardStatus.SUBMITTED:
        return [button(t("↩️ Return for correction"), "board.return", row.sheet_id)]
    label = t("⏳ Answer the request") if row.asks_time else t("⏳ Give more time")
    undo = button(t("↪️ Undo the return"), "board.unreturn", row.sheet_id)
    return [button(label, "extension.date", row.sheet_id), *([undo] if undoable else [])]


def render_sheet(
    view: SheetDetails,
    page: int,
    t: Translator,
    *,
    proven: bool = False,
    warnings: tuple[Entry, ...],
) -> Screen:
    """Show one page of a unit's sheet with its answers, points and notes.

    `proven`: the reader may also open the evidence. `warnings`: what the submitted sheet lacks.
    """
    status = view.status
    items = list(view.items.values())
    is_submitted = status.state == SheetState.SUBMITTED
    listed = select_page(items, page, SHEET_PAGE, "board.sheet", status.sheet_id)
    layout = Layout(
        status.unit_name,
        context=period_of(status.period, t),
        figure=make_total_figure(view, t),
        status=None if is_submitted else Status(t("Not submitted"), "waiting"),
        body=describe_receipt(view, t) if is_submitted else describe_lateness(status, t),
        entries=(*warnings, *(_list_item(view, state, t, proven=proven) for state in listed.rows)),
        section=t("Units' progress"),
    )
    rows = (
        *listed.turning,
        *set_button_role("link", offer_files(view, t) if proven else ()),
        (make_secondary_button("📄 PDF", "sheet.paper", status.sheet_id),),
        make_back_row(t, "board.unit", status.sheet_id),
    )
    return compose(layout, rows, route=listed.route, topic=make_sheet_topic(status.sheet_id))


def _list_item(view: SheetDetails, state: ItemState, t: Translator, *, proven: bool) -> Entry:
    """Return an item's row, which opens its evidence if there is some that the reader may see."""
    item = state.item
    pieces = state.proof.pieces if proven else 0
    entry = Entry(
        name_item(item, t, 60),
        to=pack("evidence.of", view.status.sheet_id, state.number) if pieces else "",
        action=t("Evidence (%(count)s)", count=pieces),
        short=f"📎 {item.label} ({pieces})",
    )
    if state.answer is None:
        return replace(entry, status=Status(format_stated_answer(state, t)))
    note = join_lines(
        format_answer(item, state.answer, t),
        state.note and t("Note: %(note)s", note=to_plain_text(state.note, 120)),
    )
    if state.unproven:
        return replace(entry, note=note, status=Status(t("no evidence, 0 points"), "bad"))
    if item.code in view.totals.pending or state.points is None:
        return replace(entry, note=note, status=Status(t("calculated later"), "waiting"))
    return replace(entry, note=note, value=format_out_of(item, state.points, t))


def render_reminder(status: SheetStatus, key: str, now: datetime, t: Translator) -> Screen:
    """Remind a unit of its unsubmitted sheet; `key` identifies that duty."""
    layout = lay_out_sheet_news(
        t("Reminder: your self-assessment has not been submitted"),
        status,
        t,
        due=format_deadline(status.due_at, now, t),
        progress=ProgressBar(status.answered, status.countable),
        body=t(
            "Your unit has completed %(done)s of %(all)s items.",
            done=status.answered,
            all=status.countable,
        ),
    )
    label = t("📋 Continue self-scoring") if status.answered else t("📋 Start self-scoring")
    to_sheet = button(label, "sheet.next", status.sheet_id, style="primary")
    subject = t("Self-assessment, %(period)s", period=period_of(status.period, t))
    return compose(
        layout, ((to_sheet,),), letter=LetterParts(tells=((key, str(subject.striptags())),))
    )


def render_returned_letter(status: SheetStatus, now: datetime, t: Translator) -> Screen:
    """Tell a unit that the head has returned its sheet, and why."""
    layout = lay_out_sheet_news(
        t("Please correct and complete your self-assessment"),
        status,
        t,
        due=format_deadline(status.due_at, now, t),
        body=quote(status.returned_why),
    )
    to_sheet = button(t("📋 Open the sheet"), "sheet.show", status.sheet_id, style="primary")
    return compose(layout, ((to_sheet,),))
