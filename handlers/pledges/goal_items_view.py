"""Screens on which the head links items of the criteria table to targets or good practices."""

from collections.abc import Mapping, Sequence

from markupsafe import Markup

from handlers.toolkit.formatting import cite_item, format_with_code
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, to_plain_text
from models.criteria.rules.table import Item
from models.pledges.queries.goal import Goal, GoalsState
from models.pledges.queries.goal_items import BoundItem
from models.pledges.rules.goal_items import COMMENDED, CONTENTS, PRACTICES

ITEMS_PER_PAGE = 6
TARGETS_PER_PAGE = 4
NAME_LENGTH = 80
LABEL_LENGTH = 30
SUGGESTIONS_SHOWN = 2
"""Links suggested at a time: a head who does not want the first one still sees another."""
BUILT_IN_SOURCES = {
    CONTENTS: N_("Contents of the agreement carried out (%%)"),
    PRACTICES: N_("Good practices of the unit"),
    COMMENDED: N_("Good practices that are commended"),
}


def name_goal(key: str, goals: Mapping[str, Goal], t: Translator) -> str:
    """Return the name of the target with this key, or say that it no longer exists."""
    if key in BUILT_IN_SOURCES:
        return to_plain_text(t(BUILT_IN_SOURCES[key]))
    return goals[key].content.text if key in goals else to_plain_text(t("(no target any more)"))


def render_item_goal_links(
    state: GoalsState,
    bound: Sequence[BoundItem],
    goals: Mapping[str, Goal],
    page: int,
    t: Translator,
) -> Screen:
    """List the items that ask for a result, and suggest targets with similar names."""
    args = (state.cluster_id, state.year)
    pager = select_page(bound, page, ITEMS_PER_PAGE, "goal.items", *args)
    explanation = (
        t(
            "An item can take over a target's result, or the number of good practices. The unit "
            "is offered it there, and decides itself."
        )
        if bound
        else t("The criteria table of the year has no item that asks for any of them.")
    )
    layout = Layout(
        t("Results taken over into the sheet"),
        context=state.cluster_name,
        body=explanation,
        entries=tuple(
            _make_item_entry(binding, goals, pack("goal.item", *args, binding.item.code), t)
            for binding in pager.rows
        ),
        footnote=_explain_share(t) if any(binding.item.is_given for binding in bound) else "",
    )
    unlinked = [binding for binding in bound if not binding.key and binding.alike]
    suggestions = []
    for likely in unlinked[:SUGGESTIONS_SHOWN]:
        code = likely.item.code
        key = likely.alike[0]
        label = t(
            "Link %(code)s to: %(name)s",
            code=cite_item(likely.item.label, t),
            name=to_plain_text(name_goal(key, goals, t), LABEL_LENGTH),
        )
        suggestions.append(button(label, "goal.bind", *args, code, key, style="primary"))
    back = back_button(t, "goal.board", *args)
    return compose(layout, make_rows(*pager.turning, *suggestions, back), route=pager.route)


def _make_item_entry(
    binding: BoundItem, goals: Mapping[str, Goal], to: str, t: Translator
) -> Entry:
    item = binding.item
    note = t("Not linked")
    if binding.key:
        note = t(
            "Bound to: %(name)s", name=to_plain_text(name_goal(binding.key, goals, t), NAME_LENGTH)
        )
    name = f"{item.label}. {to_plain_text(t.pick(item.name_vi, item.name_en), NAME_LENGTH)}"
    return Entry(name, note=note, to=to, short=to_plain_text(name, LABEL_LENGTH))


def _explain_share(t: Translator) -> Markup:
    return t("Where points are given freely, 80%% of the target suggests 80%% of the points.")


def describe_saved_link(item: Item, key: str, goals: Mapping[str, Goal], t: Translator) -> Markup:
    """Say what the item is linked to now, since it may be on another page of the list."""
    code = cite_item(item.label, t)
    if not key:
        return t("✅ Saved: %(code)s takes nothing over.", code=code)
    return t("✅ Saved: %(code)s is linked to %(name)s", code=code, name=name_goal(key, goals, t))


def ask_goal_for_criteria_item(
    state: GoalsState, linkable_item: BoundItem, goals: Mapping[str, Goal], page: int, t: Translator
) -> Screen:
    """Ask which target an item is linked to; those with a similar name come first."""
    args = (state.cluster_id, state.year, linkable_item.item.code)
    pager = select_page(linkable_item.fits, page, TARGETS_PER_PAGE, "goal.item", *args)
    prompt = (
        t("What does this item ask for?")
        if linkable_item.fits
        else t("There are no targets with a number to reach yet.")
    )
    layout = Layout(
        format_with_code(linkable_item.item, t),
        context=linkable_item.key
        and t("Bound to: %(name)s", name=name_goal(linkable_item.key, goals, t)),
        body=prompt,
        entries=tuple(
            Entry(
                name_goal(key, goals, t),
                to=pack("goal.bind", *args, key),
                selected=key == linkable_item.key,
            )
            for key in pager.rows
        ),
        footnote=_explain_share(t) if linkable_item.item.is_given else "",
    )
    rows = make_rows(
        *pager.turning,
        bool(linkable_item.key) and button(t("To none"), "goal.bind", *args, "none", role="link"),
        back_button(t, "goal.items", *args[:2]),
    )
    return compose(layout, rows, route=pager.route)
