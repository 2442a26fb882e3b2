"""Word how two criteria tables differ, for a draft, a ballot and the papers."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from markupsafe import Markup

from handlers.criteria.scoring_words import describe_scoring
from handlers.criteria.table_rules_view import NAMES, TITLE
from handlers.toolkit.formatting import format_standard_points, format_with_code
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from models.criteria.rules.comparison import Comparison
from models.criteria.rules.table import Item

_NAME_SHOWN = 60
_SETTING_NAMES = {**NAMES, "title_vi": NAMES[TITLE]}


def list_setting_differences(keys: Collection[str], t: Translator) -> Iterator[Markup]:
    """Name each changed setting, given its key in the document; minor ones share a sentence."""
    for key, name in _SETTING_NAMES.items():
        if key in keys:
            yield t("%(setting)s: changed.", setting=t(name))
    if any(key not in _SETTING_NAMES for key in keys):
        yield t("Other details of the table are different.")


def list_item_differences(comparison: Comparison, t: Translator) -> Iterator[Markup]:
    """Yield a sentence for each change of an item, and for each one that is added or dropped."""
    for old, new in comparison.changed:
        yield from list(_compare_items(old, new, t)) or [
            t("%(name)s: its evidence or other details change.", name=_name_item(new, t))
        ]
    for item in comparison.added:
        points = format_standard_points(item, t)
        name = format_with_code(item, t)
        yield t("New item %(name)s (%(points)s points).", name=name, points=points)
    for item in comparison.removed:
        yield t("Item %(name)s is dropped.", name=format_with_code(item, t))
    # New sums of the parts follow from their items, and need no sentence.
    if comparison.regrouped and not (comparison.added or comparison.removed or comparison.revalued):
        yield t("Groups, or the places of items in them, are different.")


def _compare_items(old: Item, new: Item, t: Translator) -> Iterator[Markup]:
    name = _name_item(new, t)
    if old.name_vi != new.name_vi:
        yield word_change(t("Item %(code)s", code=new.label), old.name_vi, new.name_vi, t)
    if old.max != new.max:
        before, after = (format_standard_points(item, t) for item in (old, new))
        yield t("%(name)s: from %(old)s to %(new)s points.", name=name, old=before, new=after)
    old_rule, new_rule = (
        describe_scoring(item, "", t) for item in (replace(old, max=new.max), new)
    )
    if old_rule != new_rule:
        yield t("%(name)s is now scored so: %(rule)s", name=name, rule=new_rule.striptags())


def _name_item(item: Item, t: Translator) -> str:
    return to_plain_text(format_with_code(item, t), _NAME_SHOWN)


def word_change(name: str, old: str, new: str, t: Translator) -> Markup:
    """Say that something has new words in place of the old ones."""
    old, new = old or t("none"), new or t("none")
    return t("%(name)s: “%(new)s” instead of “%(old)s”.", name=name, old=old, new=new)
