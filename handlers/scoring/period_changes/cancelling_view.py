"""The menu of a period's corrections, and the screens and letters about cancelling."""

from handlers.scoring.buttons import make_secondary_button, set_button_role
from handlers.scoring.layouts import lay_out_news, lay_out_period, lay_out_sheet_news, list_warnings
from handlers.scoring.score_table.time_limits_view import NAMES_AT_MOST, offer_timer
from handlers.toolkit.i18n import Translator
from handlers.toolkit.navigation import home_button, make_back_row, make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    LetterParts,
    Screen,
    button,
    compose,
    split_into_rows,
    to_plain_text,
)
from models.scoring.queries.period import PeriodState
from models.scoring.queries.progress_board import Board, BoardStatus
from models.scoring.queries.sheets.sheet import SheetStatus
from models.scoring.queries.time_limits import STAGES_OF
from models.shared.topic_names import make_board_topic


def list_period_options(period: PeriodState, t: Translator) -> Screen:
    """List the period's seldom needed changes, which are kept off the board."""
    period_id = period.period_id
    stage = period.stage
    buttons = []
    if not (period.of_periods and stage.is_running):
        buttons += [
            offer_timer(period_id, timer, t)
            for timer, stages in STAGES_OF.items()
            if stage is stages[0]
        ]
    if stage.is_running and not period.of_periods:
        buttons.append(button(t("📑 Swap the criteria table"), "swap.show", period_id))
    if stage.is_running:
        buttons.append(button(t("🗑 Cancel this period"), "period.cancel", period_id))
    hint = t("To give one unit more time, press its name on the board.") if stage.is_running else ""
    back = make_back_row(t, "board.show", period_id)
    rows = (*set_button_role("menu", split_into_rows(buttons, 1)), back)
    layout = lay_out_period(t("Adjust the period"), period, t, body=hint)
    return compose(layout, rows, route=pack("period.manage", period_id))


def confirm_cancelling(state: Board, t: Translator) -> Screen:
    """Ask before the period is cancelled, naming the units whose work is set aside."""
    period_id = state.period.period_id
    submitted = [row.short_name for row in state.rows if row.standing == BoardStatus.SUBMITTED]
    begun = [
        f"{row.short_name} ({row.answered}/{row.countable})" for row in state.owing if row.answered
    ]
    work = list_warnings(
        submitted
        and t(
            "Already submitted: %(units)s.", units=to_plain_text(t.joined(submitted), NAMES_AT_MOST)
        ),
        begun
        and t("Already scoring: %(units)s.", units=to_plain_text(t.joined(begun), NAMES_AT_MOST)),
    )
    footnote = (
        t("If only the criteria table is wrong, swap it: matching answers are kept.")
        if work
        else t("No unit has scored anything yet.")
    )
    layout = lay_out_period(
        t("Cancel this period?"),
        state.period,
        t,
        body=t(
            "Reminders stop and the units are told. The period can be restored until another is "
            "opened, which begins with empty sheets."
        ),
        entries=work,
        footnote=footnote,
    )
    rows = (
        (button(t("◀️ Keep the period"), "period.manage", period_id),),
        (button(t("🗑 Yes, cancel the period"), "period.cancelled", period_id, style="danger"),),
        make_back_row(t, "board.show", period_id, label=t("◀️ Back")),
    )
    route = pack("period.cancel", period_id)
    return compose(layout, rows, route=route, topic=make_board_topic(period_id))


def render_cancelled_period(period: PeriodState, t: Translator) -> Screen:
    """Confirm the cancellation, and offer to open another period or restore this one."""
    layout = lay_out_period(
        t("The period is cancelled"),
        period,
        t,
        body=t("The units are being notified."),
        kind="success",
    )
    anew = button(
        t("🗓 Open a self-scoring period"), "period.new", period.cluster_id, style="primary"
    )
    restore = make_secondary_button(
        t("↩️ Restore the cancelled period"), "period.restore", period.period_id
    )
    return compose(layout, ((anew,), (restore,), make_home_row(t)), route=anew.to)


def render_cancelled_letter(period: PeriodState, t: Translator) -> Screen:
    """Announce a cancellation; the time of opening tells the period from a successor."""
    body = t(
        "No sheet is needed for the period that was opened at %(when)s.",
        when=t.moment(period.opened_at) if period.opened_at else "",
    )
    layout = lay_out_news(t("The period is cancelled"), period, t, body=body)
    return compose(layout, ((home_button(t),),))


def render_restored_letter(period: PeriodState, t: Translator) -> Screen:
    """Announce that a cancelled period is restored."""
    body = t("Its deadlines and all that was entered are kept.")
    layout = lay_out_news(t("The period is restored"), period, t, body=body)
    return compose(
        layout, ((home_button(t),),), letter=LetterParts(duty=f"sheet:{period.period_id}")
    )


def render_return_undone_letter(status: SheetStatus, t: Translator, *, is_lapsed: bool) -> Screen:
    """Tell a unit that the return of its sheet was taken back, or that its time has run out."""
    if is_lapsed:
        title = t("Your sheet counts as you last submitted it")
        body = t(
            "The time for correcting it is over. Changes that were not submitted do not count."
        )
    else:
        title = t("The head has taken back the return of the sheet")
        body = t("It stays submitted; nothing has to be done.")
    layout = lay_out_sheet_news(title, status, t, body=body)
    return compose(layout, ((button(t("📋 Open the sheet"), "sheet.show", status.sheet_id),),))
