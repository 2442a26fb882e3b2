"""Word what a version of the criteria changes, for the chair, ballots, letters and minutes."""

from collections.abc import Iterator

from markupsafe import Markup

from handlers.criteria.difference_words import (
    list_item_differences,
    list_setting_differences,
    word_change,
)
from handlers.criteria.table_rules_view import BRIEF_ROOM, NAMES, make_rule_entry
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, to_plain_text
from models.criteria.rules.setting_origins import BALLOT, GRADES, HONOURS
from models.voting.queries.preparing.criteria_changes import CriteriaChanges

_CHANGES_SHOWN = 5
_LINE_SHOWN = 200
_WORDED_SETTINGS = (GRADES, HONOURS, BALLOT)


def summarize_criteria_changes(
    changes: CriteriaChanges, t: Translator, most: int = _CHANGES_SHOWN
) -> Markup:
    """Name the version and its first changes, and count the others."""
    heading, *lines = list_criteria_changes(changes, t)
    more = len(lines) - most
    return join_lines(
        heading,
        *(f"• {to_plain_text(line, _LINE_SHOWN)}" for line in lines[:most]),
        more > 0 and t("Further changes: %(count)s.", count=more),
    )


def list_criteria_changes(changes: CriteriaChanges, t: Translator) -> list[Markup]:
    """Return a sentence that names the version and its base, and then one for each change."""
    new, old = changes.new, changes.old
    if new.set_id == old.set_id:
        return [
            t(
                "Version %(number)s, with %(points)s standard points.",
                number=new.version,
                points=t.points(new.total),
            )
        ]
    base = _name_base(changes, t)
    if changes.comparison.nothing:
        return [t("Version %(number)s keeps %(base)s unchanged.", number=new.version, base=base)]
    heading = t("Version %(number)s differs from %(base)s:", number=new.version, base=base)
    return [heading, *_list_settings(changes, t), *list_item_differences(changes.comparison, t)]


def introduce_changes_in_minutes(changes: CriteriaChanges, t: Translator) -> Markup:
    """Return the sentence before the changes, without the number of the voted version."""
    if changes.new.set_id == changes.old.set_id:
        return t(
            "The criteria have %(points)s standard points.", points=t.points(changes.new.total)
        )
    if changes.comparison.nothing:
        return t("The criteria keep %(base)s unchanged.", base=_name_base(changes, t))
    return t("The changes from %(base)s:", base=_name_base(changes, t))


def _name_base(changes: CriteriaChanges, t: Translator) -> Markup:
    if changes.old_year == changes.new.table.year:
        return t("version %(number)s", number=changes.old.version)
    return t("the table of %(year)s", year=changes.old_year)


def _list_settings(changes: CriteriaChanges, t: Translator) -> Iterator[Markup]:
    new = changes.new
    old = changes.old
    changed = changes.comparison.settings
    worded = set()
    for key in _WORDED_SETTINGS:
        before = make_rule_entry(old, key, t, BRIEF_ROOM)
        after = make_rule_entry(new, key, t, BRIEF_ROOM)
        if key in changed and before.note != after.note:
            worded.add(key)
            yield word_change(t(NAMES[key]), before.note, after.note, t)
    if old.total != new.total:
        yield t(
            "The standard total: from %(old)s to %(new)s points.",
            old=t.points(old.total),
            new=t.points(new.total),
        )
    yield from list_setting_differences(changed - worded, t)
