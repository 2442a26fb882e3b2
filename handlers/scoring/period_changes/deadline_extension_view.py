"""The screens and letters about more time for one unit."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import lay_out_period, lay_out_sheet_news, list_warnings
from handlers.toolkit.formatting import format_deadline, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from models.scoring.queries.sheets.sheet import SheetStatus
from models.shared.topic_names import make_sheet_topic


def make_reason_draft_key(sheet_id: int) -> str:
    """Return the key of a sheet's typed reason, so that no other sheet picks it up."""
    return f"extension:{sheet_id}"


def _offer_sheet(status: SheetStatus, t: Translator) -> tuple[Button, ...]:
    return (button(t("📋 Open the sheet"), "sheet.show", status.sheet_id, style="primary"),)


def ask_extension_reason(status: SheetStatus, why: str, now: datetime, t: Translator) -> Screen:
    """Ask for the unit's reason; once there is one, a button sends it."""
    sheet_id = status.sheet_id
    layout = lay_out_sheet_news(
        t("Ask for more time"),
        status,
        t,
        due=format_deadline(status.due_at, now, t),
        body=why and quote(why),
        question="" if why else t("Type why the unit needs more time, and until when."),
        placeholder=t("Reason"),
    )
    send = (
        button(t("📨 Send the request to the head"), "extension.send", sheet_id, style="primary"),
    )
    back = make_back_row(t, "sheet.show", sheet_id)
    route = pack("extension.ask", sheet_id)
    draft = {make_reason_draft_key(sheet_id): why}
    return compose(layout, (send, back) if why else (back,), route=route, asks=route, kept=draft)


def render_pending_extension_request(
    status: SheetStatus, why: str, now: datetime, t: Translator
) -> Screen:
    """Show a request that the head has not answered; a redraw shows the sheet instead."""
    layout = lay_out_sheet_news(
        t("The request is with the head"),
        status,
        t,
        due=format_deadline(status.due_at, now, t),
        body=quote(why),
        footnote=t("Until it is granted, the present deadline holds."),
        kind="success",
    )
    route = pack("sheet.show", status.sheet_id)
    topic = make_sheet_topic(status.sheet_id)
    return compose(layout, (_offer_sheet(status, t), make_home_row(t)), route=route, topic=topic)


def ask_date(
    status: SheetStatus, asked_why: str, offers: Sequence[datetime], now: datetime, t: Translator
) -> Screen:
    """Ask the head for a unit's new deadline."""
    sheet_id = status.sheet_id
    layout = lay_out_sheet_news(
        t("Give more time"),
        status,
        t,
        due=format_deadline(status.due_at, now, t),
        body=asked_why and join_lines(t("The unit asks for more time:"), quote(asked_why)),
        question=t("Until when? Choose a time or type one, for example 07/01 14:30."),
        placeholder="07/01 14:30",
    )
    buttons = [button(t.moment(at), "extension.confirm", sheet_id, at) for at in offers]
    if asked_why:
        buttons.append(
            make_secondary_button(t("✖️ Give no more time"), "extension.decline", sheet_id)
        )
    back = make_back_row(t, "board.unit", sheet_id)
    route = pack("extension.date", sheet_id)
    # No `expects`: the page's picker would insist on an hour.
    return compose(layout, (*split_into_rows(buttons, 1), back), route=route, asks=route)


def confirm_deadline_extension(
    status: SheetStatus, due_at: datetime, why: str, warning: Markup, t: Translator
) -> Screen:
    """Read the new deadline back; a button grants it once there is a reason."""
    sheet_id = status.sheet_id
    layout = lay_out_sheet_news(
        t("Give more time"),
        status,
        t,
        entries=(
            Entry(t("New submission deadline"), t.moment(due_at)),
            *([Entry(t("Reason"), note=why)] if why else []),
            *list_warnings(warning, action=t("Another date"), to=pack("extension.date", sheet_id)),
        ),
        question="" if why else t("Type the reason for giving more time."),
        footnote=t("To give another reason, type it.") if why else "",
        placeholder=t("Reason"),
    )
    grant = (button(t("✅ Give more time"), "extension.grant", sheet_id, due_at, style="primary"),)
    back = make_back_row(t, "extension.date", sheet_id)
    route = pack("extension.confirm", sheet_id, due_at)
    draft = {make_reason_draft_key(sheet_id): why}
    return compose(layout, (grant, back) if why else (back,), route=route, asks=route, kept=draft)


def render_extension_request_letter(status: SheetStatus, why: str, t: Translator) -> Screen:
    """Bring a unit's request for more time to the head."""
    title = t("%(unit)s asks for more time for its sheet", unit=status.unit_name)
    answer = button(t("⏳ Answer the request"), "extension.date", status.sheet_id, style="primary")
    due = t("Due: %(when)s", when=t.moment(status.due_at))
    layout = lay_out_period(title, status.period, t, due=due, body=quote(why))
    return compose(layout, ((answer,),))


def render_extension_decision_letter(
    status: SheetStatus, granted_why: str, now: datetime, t: Translator
) -> Screen:
    """Tell the unit the head's answer; an empty `granted_why` means a refusal."""
    title = (
        t("The head has given more time for the sheet")
        if granted_why
        else t("The head has not given more time for the sheet")
    )
    due = format_deadline(status.due_at, now, t)
    body = granted_why and quote(granted_why)
    layout = lay_out_sheet_news(title, status, t, due=due, body=body)
    return compose(layout, (_offer_sheet(status, t),))
