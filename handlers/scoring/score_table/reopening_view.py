"""The screens and letters about reopening an agreed score table."""

from datetime import datetime

from markupsafe import Markup

from handlers.scoring.layouts import lay_out_news, lay_out_period
from handlers.scoring.schedule import format_deadline_day
from handlers.scoring.score_table.stage_changes_view import render_letter_with_table_link
from handlers.toolkit.formatting import address_as_comrade, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Status
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines, join_paragraphs
from models.scoring.queries.period import PeriodState


def ask_reopening_reason(period: PeriodState, t: Translator) -> Screen:
    """Ask the head why the table is to be reopened."""
    layout = lay_out_period(
        t("Ask to reopen the table"),
        period,
        t,
        body=t("Another office holder must confirm this, and all units will be notified."),
        question=t("Why does it need to be reopened?"),
        placeholder=t("Reason"),
    )
    return compose(
        layout,
        (make_back_row(t, "ranking.show", period.period_id, 0),),
        route=pack("agreeing.reopen", period.period_id),
        asks=pack("agreeing.reason", period.period_id),
    )


def confirm_reopening(period: PeriodState, why: str, t: Translator) -> Screen:
    """Read the reason back before the request is sent."""
    layout = lay_out_period(
        t("Ask to reopen the table"),
        period,
        t,
        body=quote(why),
        footnote=t("The second confirmation comes from the deputy or the secretary."),
    )
    rows = (
        (button(t("🔓 Ask to reopen"), "agreeing.ask", period.period_id, style="danger"),),
        make_back_row(t, "ranking.show", period.period_id, 0),
    )
    route = pack("agreeing.reasoned", period.period_id)
    return compose(layout, rows, route=route, kept={"why": why})


def ask_second_office(
    period: PeriodState, why: str, dates: list[datetime], t: Translator
) -> Screen:
    """Ask a second office to confirm or decline the request to reopen the table."""
    period_id = period.period_id
    confirmations = []
    for due_at in dates:
        label = t("🔓 Confirm, objections until %(day)s", day=format_deadline_day(due_at, t))
        confirmations.append((button(label, "agreeing.reopened", period_id, due_at),))
    layout = lay_out_period(
        _name_request(t),
        period,
        t,
        body=quote(why),
        footnote=t("Once confirmed, the table goes back under review, and all units are notified."),
    )
    decline = button(t("✖️ Leave it as agreed"), "agreeing.declining", period_id)
    rows = (*confirmations, (decline,), make_back_row(t, "ranking.show", period_id, 0))
    return compose(layout, rows, route=pack("agreeing.second", period_id))


def render_waiting(period: PeriodState, why: str, t: Translator) -> Screen:
    """Show a request to somebody who cannot confirm it."""
    status = Status(t("Waiting for confirmation"), "waiting")
    layout = lay_out_period(_name_request(t), period, t, status=status, body=quote(why))
    drop = button(t("✖️ Leave it as agreed"), "agreeing.dropped", period.period_id, role="link")
    rows = ((drop,), make_back_row(t, "ranking.show", period.period_id, 0))
    return compose(layout, rows, route=pack("agreeing.second", period.period_id))


def confirm_declining(period: PeriodState, why: str, t: Translator) -> Screen:
    """Ask a second office whether it really refuses the request."""
    layout = lay_out_period(
        t("Refuse this request?"),
        period,
        t,
        body=quote(why),
        footnote=t("The points will not change, and the person who asked will be notified."),
    )
    period_id = period.period_id
    decline = button(t("Refuse the request"), "agreeing.dropped", period_id, style="primary")
    back = back_button(t, "agreeing.second", period_id)
    route = pack("agreeing.declining", period_id)
    return compose(layout, ((decline,), (back,)), route=route)


def _name_request(t: Translator) -> Markup:
    return t("The head asks to reopen the agreed score table")


def render_reopened_letter(period: PeriodState, t: Translator) -> Screen:
    """Announce that the agreed table is under review again."""
    until = period.review_due_at
    body = join_lines(
        t("The head requested this, and another office holder confirmed it."),
        until and t("Objections close at %(when)s.", when=t.moment(until)),
    )
    return render_letter_with_table_link(t("The score table has been reopened"), period, t, body)


def render_request_letter(period: PeriodState, why: str, t: Translator, *, decides: bool) -> Screen:
    """Announce a request to reopen the table; a reader who `decides` gets a button for that."""
    if not decides:
        return render_letter_with_table_link(_name_request(t), period, t, quote(why))
    decide = button(t("🔓 Decide"), "agreeing.second", period.period_id, style="primary")
    return compose(lay_out_news(_name_request(t), period, t, body=quote(why)), ((decide,),))


def render_declined_letter(
    period: PeriodState,
    why: str,
    by: str,
    t: Translator,
    *,
    is_change: bool,
    is_withdrawn: bool,
) -> Screen:
    """Tell the head that a request to reopen was declined, or withdrawn by the person who asked."""
    who = address_as_comrade(by, t)
    if is_withdrawn:
        outcome = t("The request was withdrawn by %(who)s. Its reason was:", who=who)
    else:
        outcome = t("Declined by %(who)s. The request's reason was:", who=who)
    body = join_paragraphs(outcome, quote(why), t("The points stay as they are."))
    title = (
        t("The score change was not confirmed")
        if is_change
        else t("The score table was not reopened")
    )
    return render_letter_with_table_link(title, period, t, body)
