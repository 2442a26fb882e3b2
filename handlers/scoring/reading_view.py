"""A criteria table part by part: what is asked, at most how many points, how they come about."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.scoring.sheets.item_view import terms
from handlers.screen import Screen, blocks, button, lines, split_into_rows
from handlers.words import bold, home_button, most, small, with_code
from models.criteria.queries import Outline
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import CriteriaTable, Item
from models.criteria.rules.terms import UNCAPPED
from models.criteria.tables import SetState
from models.scoring.queries.sheet import ItemState

PER_PAGE = 6
ROOM = 2800
"""Characters of items on a page, whose names are shown whole."""


def part(
    state: Outline, table: CriteriaTable, place: int, page: int, t: Translator, *, runs: bool
) -> Screen:
    """A part, and the ways to the others."""
    set_id, here = state.version.set_id, table.parts[place]
    pages = _pages([_item(item, here.code, t) for item in here.items])
    shown = paged(pages, page, 1, "criteria.read", set_id, place)
    text = blocks(
        lines(
            bold(t("📑 Criteria table %(year)s", year=state.year)),
            state.version.state == SetState.DRAFT and t("⚠️ A draft: it is not in force."),
            bold(with_code(here, t)),
            small(
                t("No limit")
                if here.highest == UNCAPPED
                else t("At most %(points)s points", points=most(here, t))
            ),
        ),
        *shown.rows[0],
    )
    others = [
        button(t("Part %(code)s", code=each.code), "criteria.read", set_id, number, 0)
        for number, each in enumerate(table.parts)
        if number != place
    ]
    back = button(t("◀️ Back"), "criteria.preview", set_id)
    return Screen(
        text,
        (
            *shown.turning,
            *split_into_rows(others, 4),
            (button(t("📄 To print and sign"), "criteria.paper", set_id),),
            (*((back,) if runs else ()), home_button(t)),
        ),
        route=shown.route,
        topic=f"cluster:{state.cluster_id}",
    )


def _pages(items: Sequence[Markup]) -> list[list[Markup]]:
    """As many items on a page as a message holds, and a phone shows."""
    pages: list[list[Markup]] = [[]]
    for item in items:
        if len(pages[-1]) == PER_PAGE or sum(map(len, (*pages[-1], item))) > ROOM:
            pages.append([])
        pages[-1].append(item)
    return pages if pages[0] else pages[1:]


def _item(item: Item, code: str, t: Translator) -> Markup:
    name = t.pick(item.name_vi, item.name_en)
    return lines(
        Markup("<b>{}</b> {}").format(item.code, name)
        if item.highest == UNCAPPED
        else t(
            "<b>%(code)s</b> %(name)s: at most %(max)s points",
            code=item.code,
            name=name,
            max=most(item, t),
        ),
        small(how(item, code, t)),
    )


def how(item: Item, code: str, t: Translator) -> Markup:
    """How an item is scored, for a unit that nothing special is assigned to."""
    if item.tiers:
        return Markup("; ").join(
            t(
                "%(level)s: %(points)s points",
                level=t.pick(each.vi, each.en),
                points=t.points(each.points),
            )
            for each in item.tiers
        )
    if item.kind is RuleKind.BINARY:
        return t("Met: %(points)s points; not met: 0 points.", points=t.points(item.max))
    return terms(ItemState(item, 0, code, None, False, None, "", 0, "", None, None, False), t)


def adopted(state: Outline, cluster: str, t: Translator) -> Screen:
    """The letter to the members."""
    text = t(
        "%(cluster)s has adopted the criteria table of %(year)s (version %(number)s). Periods "
        "opened from now on are scored by it.",
        cluster=cluster,
        year=state.year,
        number=state.version.version,
    )
    look = button(t("📑 Read the table"), "criteria.read", state.version.set_id, 0, 0)
    return Screen(text, ((look,),), silent=True)
