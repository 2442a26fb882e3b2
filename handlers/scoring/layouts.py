"""The headings and rows that the screens and letters about scores share."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from markupsafe import Markup, escape

from handlers.toolkit.formatting import address_as_comrade, name_with_number, period_of
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, warn
from handlers.toolkit.screen import Screen, to_plain_text
from models.criteria.queries import LoadedCriteria
from models.criteria.rules.table import Item
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheets.sheet import SheetStatus

SHEET_PAGE = 12
"""The items on one page of a sheet that is read from the progress board."""


def join_with_dots(*parts: object) -> Markup:
    """Join the non-empty strings on one line; False and None are skipped."""
    return Markup(" · ").join(part for part in parts if isinstance(part, str) and part)


def name_item(item: Item, t: Translator, limit: int = 80) -> str:
    """Return an item's code and name, cut to fit a row of a list."""
    return to_plain_text(name_with_number(item, t.pick(item.name_vi, item.name_en)), limit)


def name_row(table: LoadedCriteria, item: Item, t: Translator) -> str:
    """Return an item's number and name as they stand in the list of its part."""
    name = t.pick(item.name_vi, item.name_en)
    return to_plain_text(f"{table.write_row_number(item.code)}. {name}", 80)


def name_author(name: str, at: datetime, t: Translator) -> Markup:
    """Say who did something, and when."""
    return t("%(who)s, %(when)s", who=address_as_comrade(name, t), when=t.moment(at))


def lay_out_period(title: str, period: PeriodState, t: Translator, **parts: Any) -> Layout:
    """Return the layout of a screen about a period; `parts` are other fields of `Layout`."""
    return Layout(title, context=period_of(period, t), **parts)


def lay_out_news(title: str, period: PeriodState, t: Translator, **parts: Any) -> Layout:
    """Return the layout of a letter about a period. It names the cluster: one may be in several."""
    return Layout(title, context=join_with_dots(period_of(period, t), period.cluster_name), **parts)


def lay_out_sheet_news(title: str, status: SheetStatus, t: Translator, **parts: Any) -> Layout:
    """Return the layout of a screen or letter about one unit's sheet."""
    context = join_with_dots(period_of(status.period, t), status.unit_name)
    return Layout(title, context=context, **parts)


def list_warnings(*sentences: object, action: str = "", to: str = "") -> tuple[Entry, ...]:
    """Return a warning row for each sentence that is given. The row draws the sign itself."""
    return tuple(
        replace(warn(escape(sentence).removeprefix("⚠️ "), action, to), short=action)
        for sentence in sentences
        if isinstance(sentence, str) and sentence
    )


def keep_to_notice(screen: Screen) -> Screen:
    """Have Zalo send only what has just happened and the way on, of a screen that was read."""
    if not (screen.notice and screen.layout):
        return screen
    buttons = [button for row in screen.rows for button in row]
    minor = [replace(b, role="link") if b.role == "notice" else b for b in buttons]
    if any(button.to.startswith("sheet.rest") for button in buttons):  # its word is in the question
        notice = Markup(" ").join((screen.notice + ".", screen.layout.question))
        return replace(screen, rows=(tuple(minor),), notice=notice).with_chat(is_redrawn=True)
    row = tuple(replace(b, role="notice") if b.style == "primary" else b for b in minor)
    return replace(screen, rows=(row,)).with_chat(is_redrawn=True)


def add_entries(screen: Screen, entries: tuple[Entry, ...]) -> Screen:
    """Return a structured screen with these rows, which lead nowhere, above its own."""
    if screen.layout is None or not entries:
        return screen
    layout = replace(screen.layout, entries=(*entries, *screen.layout.entries))
    return replace(screen, layout=layout, text=layout.to_text())
