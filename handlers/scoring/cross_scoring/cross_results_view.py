"""The peers' cross-scores as an appraiser sees them: by part, and one item with all comments."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button, set_button_role
from handlers.scoring.layouts import join_with_dots, name_item
from handlers.scoring.wording.item_points import format_item_points
from handlers.toolkit.formatting import (
    format_standard_points,
    format_with_code,
    period_name,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import find_page_number, page_menu, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from models.criteria.rules.table import Group
from models.scoring.queries.cross_round import ItemResult, PeerScore, SheetResults
from models.scoring.rules.stages import Stage

SAID = 80
"""Characters of a name or a comment in a list."""
SHOWN = 12
"""Items on one page; few, since each may list outlying scores with their comments."""


def render_sheets(
    period_id: int, rows: Sequence[tuple[int, str]], t: Translator, page: int = 0
) -> Screen:
    """List the sheets whose cross-scores the reader may see."""
    listed = page_menu(rows, page, "cross.sheets", period_id)
    layout = Layout(
        t("Results of cross-scoring"),
        entries=tuple(
            Entry(name, to=pack("cross.results", sheet_id, 0)) for sheet_id, name in listed.rows
        ),
        footnote=t("A unit's own results are shown when the score table is opened."),
    )
    return compose(layout, (*listed.turning, make_home_row(t)), route=listed.route)


def render_part_cross_scores(
    results: SheetResults, parts: Sequence[Group], place: int, page: int, t: Translator
) -> Screen:
    """Show one page of a part's items with their cross-scores and the outlying ones."""
    part = parts[place]
    items = select_page(
        results.list_in_part(part.code), page, SHOWN, "cross.results", results.sheet_id, place
    )
    layout = Layout(
        format_with_code(part, t),
        context=join_with_dots(period_name(results.code, results.year, t), results.unit_name),
        entries=tuple(_list_item(results, item, t) for item in items.rows),
        footnote=t("Missing scores are left out; they never count as 0 points."),
        section=t("Results of cross-scoring"),
    )
    appraise = make_secondary_button(t("⚖️ Appraisal"), "appraisal.sheet", results.sheet_id)
    rows = (
        *items.turning,
        *set_button_role("choice", _offer_other_parts(results, parts, place, t)),
        *([(appraise,)] if results.stage is Stage.APPRAISAL else []),
        make_back_row(t, "cross.sheets", results.period_id, label=t("◀️ All units")),
    )
    return compose(layout, rows, route=items.route)


def _list_item(results: SheetResults, item: ItemResult, t: Translator) -> Entry:
    outliers = (_format_outlier(score, t) for score in item.remarkable if score.outlying)
    return Entry(
        name_item(item.item, t, SAID),
        note=join_lines(summarize_scores(item, t), *outliers),
        to=pack("cross.result", results.sheet_id, item.number),
        short=f"{'💬 ' if item.remarkable else ''}{item.item.label}",
    )


def _offer_other_parts(
    results: SheetResults, parts: Sequence[Group], current: int, t: Translator
) -> tuple[tuple[Button, ...], ...]:
    others = [
        button(t("Part %(code)s", code=part.label), "cross.results", results.sheet_id, number)
        for number, part in enumerate(parts)
        if number != current
    ]
    return split_into_rows(others, 3)


def summarize_scores(item: ItemResult, t: Translator) -> Markup:
    """Format an item's declared points, its combined cross-scores and their disagreement."""
    declared = format_item_points(item.item, item.declared, t)
    highest = format_standard_points(item.item, t)
    received = f"{len(item.scores)}/{item.expected}"
    if item.aggregate is None:
        return t(
            "declared %(declared)s/%(max)s · too few scores (%(received)s)",
            declared=declared,
            max=highest,
            received=received,
        )
    return t(
        "declared %(declared)s/%(max)s · cross <b>%(points)s</b> (%(received)s) · disagreement "
        "%(spread)s",
        declared=declared,
        max=highest,
        points=format_item_points(item.item, item.aggregate.points, t),
        received=received,
        spread=t.points(item.disagreement) if item.disagreement is not None else "–",
    )


def _format_outlier(score: PeerScore, t: Translator) -> Markup:
    comment = to_plain_text(score.comment, SAID)
    return t(
        "Far from the others: %(rater)s, %(points)s points%(comment)s",
        rater=score.rater,
        points=t.points(score.points),
        comment=f" – {comment}" if comment else "",
    )


def render_peer_scores(results: SheetResults, result: ItemResult, t: Translator) -> Screen:
    """Show every peer's points and comment for one item."""
    layout = Layout(
        format_with_code(result.item, t),
        context=results.unit_name,
        body=join_lines(
            summarize_scores(result, t), not result.scores and t("No score has been received.")
        ),
        entries=tuple(_list_score(score, result, t) for score in result.scores),
        section=t("Results of cross-scoring"),
    )
    parts = [part for part in results.loaded.table.parts if results.list_in_part(part.code)]
    position = [part.code for part in parts].index(result.part)
    page = find_page_number(result, results.list_in_part(result.part), SHOWN)
    args = (results.sheet_id, result.number)
    appraise = button(t("⚖️ Go to the item"), "appraisal.item", *args)
    rows = (
        *([(appraise,)] if results.stage is Stage.APPRAISAL else []),
        make_back_row(t, "cross.results", results.sheet_id, position, page),
    )
    return compose(layout, rows, route=pack("cross.result", *args))


def _list_score(score: PeerScore, result: ItemResult, t: Translator) -> Entry:
    limit = max(SAID, 2500 // max(len(result.scores), 1))
    return Entry(
        score.rater,
        format_item_points(result.item, score.points, t),
        status=Status(t("far from the others"), "bad") if score.outlying else None,
        note=join_lines(
            score.trimmed and t("(left out as an extreme)"), to_plain_text(score.comment, limit)
        ),
    )
