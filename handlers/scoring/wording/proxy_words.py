"""How screens and papers say that a sheet was entered on its unit's behalf."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, Rows, button, join_lines
from models.criteria.rules.table import CriteriaTable
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.rules.proxy import Proxy
from models.scoring.rules.totals_only import list_partial_totals


def format_who_entered_sheet(proxy: Proxy | None, t: Translator) -> Markup:
    """Say who entered the sheet, for a line of a list; empty if the unit did."""
    return t("entered on its behalf by %(name)s", name=proxy.by) if proxy else NO_WORDS


def describe_proxy(
    proxy: Proxy,
    t: Translator,
    *,
    totals_only: bool = False,
    table: CriteriaTable | None = None,
    has_voted_for: bool = False,
) -> Markup:
    """Say who entered the sheet, when it was received, and whether the unit has confirmed it.

    `table` is the sheet's own, which tells which of its parts are totals. A unit that
    `has_voted_for` the score table has accepted its points, and is not called unconfirmed.
    """
    confirmation = (
        t("confirmed for the unit by %(name)s", name=proxy.confirmed_by)
        if proxy.confirmed_by
        else t("not confirmed by the unit")
    )
    text = t(
        "Entered on the unit's behalf by %(name)s, received on %(day)s; %(state)s.",
        name=proxy.by,
        day=t.date(proxy.received_on),
        state=confirmation,
    )
    if has_voted_for and not proxy.confirmed_by:
        text = t(
            "Entered on the unit's behalf by %(name)s, received on %(day)s.",
            name=proxy.by,
            day=t.date(proxy.received_on),
        )
    if not totals_only:
        return text
    if table and (parts := list_partial_totals(table)):
        codes = t.joined([part.label for part in parts])
        return text + " " + t("For part %(parts)s only the total was entered.", parts=codes)
    return text + " " + t("Totals were entered in place of items.")


def describe_entry_on_behalf(view: SheetDetails, t: Translator) -> Markup:
    """Say that the sheet was entered on its unit's behalf, and how its evidence is checked."""
    if view.status.proxy is None:
        return NO_WORDS
    return join_lines(
        "✍️ "
        + describe_proxy(
            view.status.proxy, t, totals_only=view.totals_only, table=view.loaded.table
        ),
        any(state.item.evidence_required and state.points for state in view.items.values())
        and t("Points count without uploaded evidence; it is checked in the unit's papers."),
    )


def offer_files(view: SheetDetails, t: Translator) -> Rows:
    """Offer a reader of the sheet its original or signed copy, if one is attached."""
    if not view.files:
        return ()
    return ((button(t("📎 Original, signed copy"), "sheetfiles.show", view.status.sheet_id),),)
