"""Name the items whose targets, outside bodies or links have no place in a new table."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.toolkit.formatting import name_with_number
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from models.criteria.rules.assignments import Unmatched
from models.criteria.rules.table import Item

ITEMS_NAMED = 3
NAME_SHOWN = 80
LIST_SHOWN = 300


def warn_of_unmatched(unmatched: Unmatched, t: Translator) -> list[Markup]:
    """Return a warning for each kind of assignment that would be dropped."""
    warnings = []
    if items := _name_items(unmatched.targets, t):
        warnings.append(
            t("⚠️ These items have no match, so their targets are dropped: %(items)s.", items=items)
        )
    if items := _name_items(unmatched.charges, t):
        warnings.append(
            t(
                "⚠️ These items have no match, so their outside bodies no longer score them: "
                "%(items)s.",
                items=items,
            )
        )
    if items := _name_items(unmatched.links, t):
        warnings.append(
            t(
                "⚠️ These items have no match, so they are no longer filled in from reported "
                "results: %(items)s.",
                items=items,
            )
        )
    return warnings


def _name_items(items: Sequence[Item], t: Translator) -> str:
    """Name a few items; of many, give only the codes."""
    names = [item.label for item in items]
    if len(items) <= ITEMS_NAMED:
        names = [
            to_plain_text(name_with_number(item, t.pick(item.name_vi, item.name_en)), NAME_SHOWN)
            for item in items
        ]
    return to_plain_text("; ".join(names), LIST_SHOWN)
