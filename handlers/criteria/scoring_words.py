"""Say how an item is scored, for its card, the table and the papers."""

from markupsafe import Markup

from handlers.criteria.kinds import get_kind_view
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import ItemState


def describe_scoring(item: Item, code: str, t: Translator) -> Markup:
    """Say how an item is scored for a unit that has no target of its own."""
    if item.tiers:
        return Markup("; ").join(
            t(
                "%(name)s: %(points)s points",
                name=t.pick(tier.vi, tier.en),
                points=t.points(tier.points),
            )
            for tier in item.tiers
        )
    if item.kind is RuleKind.BINARY:
        return t("Met: %(points)s points; not met: 0 points.", points=t.points(item.max))
    return explain_scoring(ItemState.make_unanswered(item, part=code), t)


def explain_scoring(state: ItemState, t: Translator) -> Markup:
    """Describe how the item is scored, and what its violations cost."""
    count = len(state.item.violations)
    basis = get_kind_view(state.item).explain_points(state, t)
    return join_lines(basis, *(describe_violation(state.item, index, t) for index in range(count)))


def describe_violation(item: Item, index: int, t: Translator) -> Markup:
    """Describe what one of the item's violations costs each time, and at most."""
    violation = item.violations[index]
    line = t(
        "%(what)s: −%(points)s points",
        what=t.pick(violation.vi, violation.en),
        points=t.points(violation.points),
    )
    if violation.every > 1:
        line += t(" for each full %(every)s times", every=violation.every)
    if violation.cap is not None:
        line += t(" (at most −%(cap)s)", cap=t.points(violation.cap))
    if violation.auto_from:
        line += t(" – counted by the system")
    return line
