"""A criteria table part by part: each item, its maximum and how it is scored."""

from collections.abc import Sequence
from dataclasses import replace

from handlers.criteria.scoring_words import describe_scoring
from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import join_with_dots
from handlers.toolkit.formatting import (
    cite_item,
    describe_highest_points,
    format_highest_points,
    format_with_code,
    name_with_number,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from models.criteria.queries import Outline
from models.criteria.rules.table import CriteriaTable, Item
from models.criteria.rules.terms import UNCAPPED
from models.criteria.tables import SetState
from models.shared.topic_names import make_cluster_topic

PER_PAGE = 6
ROOM = 2800
"""Characters of items on one page; their names are never cut."""


def render_part(
    state: Outline, table: CriteriaTable, place: int, page: int, t: Translator, *, runs: bool
) -> Screen:
    """Show one page of a part's items, with buttons to the other parts."""
    set_id = state.version.set_id
    part = table.parts[place]
    entries = [_list_item(item, part.code, t) for item in part.items]
    if runs:
        entries = [
            replace(
                entry,
                value="",  # beside the verb, it would squeeze the wording on a phone
                note=join_lines(entry.value, entry.note),
                to=pack("outline.item", set_id, table.codes.index(item.code) + 1),
                action=t("Correct"),
                short=t("Correct %(code)s", code=cite_item(item.label, t)),
            )
            for entry, item in zip(entries, part.items, strict=True)
        ]
    pages = _split_into_pages(entries)
    listed = select_page(pages, page, 1, "criteria.read", set_id, place)
    is_draft = state.version.state == SetState.DRAFT
    limit = (
        t("No limit")
        if part.highest == UNCAPPED
        else t("Up to %(points)s points", points=format_highest_points(part, t))
    )
    layout = Layout(
        format_with_code(part, t),
        context=join_with_dots(t("Criteria table %(year)s", year=state.year), limit),
        status=Status(t("Draft: not yet in force"), "waiting") if is_draft else None,
        entries=tuple(listed.rows[0]),
        footnote=t("If the whole table is wrong, send the right file here.") if runs else "",
        file_buttons="file" if runs else "",
        section=t("Criteria table"),
    )
    others = [
        button(
            t("Part %(code)s", code=other.label), "criteria.read", set_id, number, 0, role="choice"
        )
        for number, other in enumerate(table.parts)
        if number != place
    ]
    rows = (
        *listed.turning,
        *split_into_rows(others, 4),
        (make_secondary_button(t("📄 Version to print and sign"), "criteria.paper", set_id),),
        make_back_row(t, "criteria.preview", set_id) if runs else make_home_row(t),
    )
    takes = pack("criteria.take", state.cluster_id, state.year) if runs else ""
    return compose(
        layout, rows, route=listed.route, topic=make_cluster_topic(state.cluster_id), takes=takes
    )


def _split_into_pages(items: Sequence[Entry]) -> list[list[Entry]]:
    """Split the items into pages that fit a message and a phone's screen."""
    pages: list[list[Entry]] = [[]]
    for item in items:
        length = sum(len(entry.to_text()) for entry in (*pages[-1], item))
        if len(pages[-1]) == PER_PAGE or length > ROOM:
            pages.append([])
        pages[-1].append(item)
    return pages if pages[0] else pages[1:]


def _list_item(item: Item, code: str, t: Translator) -> Entry:
    highest = describe_highest_points(item, t)
    return Entry(
        name_with_number(item, t.pick(item.name_vi, item.name_en)),
        "" if item.highest == UNCAPPED else highest,
        note=describe_scoring(item, code, t),
    )


def render_adopted_letter(
    state: Outline, cluster: str, t: Translator, *, lacks_vote: bool, changes: str
) -> Screen:
    """Tell the members that a criteria table is in force; a vote tells them by its result."""
    layout = Layout(
        t(
            "The %(year)s criteria table has been issued (version %(number)s)",
            year=state.year,
            number=state.version.version,
        ),
        context=cluster,
        body=join_lines(
            lacks_vote and t("The units have not voted to adopt this version."),
            changes,
            t("It applies to all periods opened from now on."),
        ),
    )
    to_table = button(t("📑 Read the table"), "criteria.read", state.version.set_id, 0, 0)
    return compose(layout, ((to_table,),), letter=LetterParts(silent=True))
