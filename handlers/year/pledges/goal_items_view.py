"""What items of the criteria table take over, as the head binds them: targets, practices."""

from collections.abc import Mapping, Sequence

from markupsafe import Markup

from handlers.i18n import N_, Translator
from handlers.paging import paged
from handlers.screen import Button, Screen, blocks, button, lines, split_into_rows, to_plain_text
from handlers.words import bold, with_code
from models.year.queries.goal import Goal, GoalsState
from models.year.queries.goal_items import Bound
from models.year.rules.goal_items import COMMENDED, CONTENTS, PRACTICES

SHOWN = 6
OFFERED = 4
NAME = 80
LABEL = 30
LIKELY = 2
"""Items that are one press away at a time: who does not want the first one sees another."""
NAMED = {
    CONTENTS: N_("Contents of the agreement carried out (%%)"),
    PRACTICES: N_("Good practices of the unit"),
    COMMENDED: N_("Good practices that are commended"),
}


def goal_name(key: str, goals: Mapping[str, Goal], t: Translator) -> str:
    """A target by its key; a gone one has no name any more."""
    if key in NAMED:
        return to_plain_text(t(NAMED[key]))
    return goals[key].content.text if key in goals else to_plain_text(t("(no target any more)"))


def items(
    found: GoalsState,
    bound: Sequence[Bound],
    goals: Mapping[str, Goal],
    page: int,
    t: Translator,
) -> Screen:
    """All items that ask for a result; one that has a target of its name is one press away."""
    args = (found.cluster_id, found.year)
    here = paged(bound, page, SHOWN, "goal.items", *args)
    text = blocks(
        lines(
            bold(t("🔗 Results taken over into the sheet")), Markup("{}").format(found.cluster_name)
        ),
        t(
            "An item can take over a target's result, or the number of good practices. The unit is "
            "offered it there, and decides itself."
        ),
        lines(*(_line(each, goals, t) for each in here.rows))
        if bound
        else t("The criteria table of the year has no item that asks for any of them."),
        any(each.item.is_given for each in bound) and _explain_share(t),
    )
    rows: list[tuple[Button, ...]] = []
    for likely in [each for each in bound if not each.key and each.alike][:LIKELY]:
        name = to_plain_text(goal_name(likely.alike[0], goals, t), LABEL)
        words = t("🔗 %(code)s ← %(name)s", code=likely.item.code, name=name)
        to = (*args, likely.item.code, likely.alike[0])
        rows.append((button(words, "goal.bind", *to, style="primary"),))
    looks = [button(each.item.code, "goal.item", *args, each.item.code) for each in here.rows]
    back = (button(t("◀️ All units"), "goal.board", *args),)
    return Screen(text, (*rows, *split_into_rows(looks, 3), *here.turning, back), route=here.route)


def _explain_share(t: Translator) -> Markup:
    return t("Where points are given freely, 80%% of the target suggests 80%% of the points.")


def saved(code: str, key: str, goals: Mapping[str, Goal], t: Translator) -> Markup:
    """What an item takes over now: it may stand on another page of the list."""
    if not key:
        return t("✅ Saved: %(code)s takes nothing over.", code=code)
    return t("✅ Saved: %(code)s ← %(name)s", code=code, name=goal_name(key, goals, t))


def _line(each: Bound, goals: Mapping[str, Goal], t: Translator) -> Markup:
    name = to_plain_text(t.pick(each.item.name_vi, each.item.name_en), NAME)
    if not each.key:
        return Markup("⬜ {}. {}").format(each.item.code, name)
    target = to_plain_text(goal_name(each.key, goals, t), NAME)
    return Markup("🎯 {}. {} ← <b>{}</b>").format(each.item.code, name, target)


def item(
    found: GoalsState, each: Bound, goals: Mapping[str, Goal], page: int, t: Translator
) -> Screen:
    """To which target an item is bound; those with a like name come first."""
    args = (found.cluster_id, found.year, each.item.code)
    here = paged(each.fits, page, OFFERED, "goal.item", *args)
    text = blocks(
        bold(with_code(each.item, t)),
        each.key and t("Bound to: %(name)s", name=goal_name(each.key, goals, t)),
        each.item.is_given and _explain_share(t),
        bold(t("What does this item ask for?"))
        if each.fits
        else t("There are no targets with a number to reach yet."),
    )
    offers = [
        (
            button(
                f"{'✅' if key == each.key else '🎯'} {goal_name(key, goals, t)}",
                "goal.bind",
                *args,
                key,
            ),
        )
        for key in here.rows
    ]
    last = [button(t("◀️ Back"), "goal.items", *args[:2])]
    if each.key:
        last.insert(0, button(t("✖️ To none"), "goal.bind", *args, "none"))
    return Screen(text, (*offers, *here.turning, tuple(last)), route=here.route)
