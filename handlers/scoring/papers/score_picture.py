"""The score table as pictures for the chat, ten units on each.

Telegram scales a photo to 1280 pixels on its longer side, so a taller picture would only be
shrunk: the rows of a large cluster go on the next one, shared out evenly.
"""

from datetime import datetime

from handlers.documents.paper.typesetting import Data, typeset_png
from handlers.scoring.papers import score_table_words
from handlers.scoring.wording.proxy_words import format_who_entered_sheet
from handlers.toolkit.i18n import Translator
from models.criteria.rules.settings import Layer
from models.scoring.queries.score_table.scores import ScoreTable, TableRow

MAX_ROWS = 10
AIRY, TIGHT = 10, 7
"""Points above and below a row: in a small cluster, in one that fills the picture."""
ROWS_AIRY = 8


def count_score_pictures(table: ScoreTable) -> int:
    """Return how many pictures the table needs; at least one."""
    return max(1, -(-len(table.rows) // MAX_ROWS))


def render_score_picture(table: ScoreTable, t: Translator, now: datetime, leaf: int = 0) -> bytes:
    """Draw picture number `leaf` of the table, counted from 0, as a PNG 1080 pixels wide.

    Raises IndexError if there is no such picture.
    """
    return typeset_png("score_picture.typ", build_score_picture_data(table, t, now, leaf))


def build_score_picture_data(
    table: ScoreTable, t: Translator, now: datetime, leaf: int = 0
) -> Data:
    """Return the contents of one picture of the table as text, for its template."""
    layers = score_table_words.list_visible_layers(table)
    count = count_score_pictures(table)
    rows = _select_rows(table.rows, leaf, count)
    return {
        "lang": t.locale,
        "title": t("SCORE TABLE"),
        "subtitle": f"{table.period.cluster_name} · {score_table_words.name_period(table, t)}",
        "state": score_table_words.describe_status(table, t),
        "fixed": table.is_agreed,
        "rank_head": t("Rank"),
        "final_head": t("Result"),
        "columns": [score_table_words.label_table_layer(table, layer, t) for layer in layers],
        "rows": [_build_row(table, row, t) for row in rows],
        "air": AIRY if len(rows) <= ROWS_AIRY else TIGHT,
        "signs": _build_legend(layers, t),
        "remarks": score_table_words.list_remarks(table, t, proxies=False)
        if leaf == count - 1
        else [],
        "edition": score_table_words.describe_edition(table, now, t),
        "leaf": f"{leaf + 1}/{count}" if count > 1 else "",
    }


def _select_rows(rows: tuple[TableRow, ...], leaf: int, count: int) -> tuple[TableRow, ...]:
    if not 0 <= leaf < count:
        raise IndexError(leaf)
    size, longer = divmod(len(rows), count)
    start = leaf * size + min(leaf, longer)
    return rows[start : start + size + (leaf < longer)]


def _build_row(table: ScoreTable, row: TableRow, t: Translator) -> Data:
    summary = score_table_words.make_summary_row(table, row, row.listed_name, t)
    return {**summary, "proposed": bool(row.honour), "notes": _list_notes(table, row, t)}


def _list_notes(table: ScoreTable, row: TableRow, t: Translator) -> list[Data]:
    notes: list[Data] = []
    if row.honour:
        notes.append({"kind": "proposal", "words": score_table_words.join_proposals(table, row, t)})
    if row.decided_by:
        tiebreak = score_table_words.describe_tiebreak(row.decided_by, t)
        notes.append({"kind": "aside", "words": t("told from equals by: %(by)s", by=tiebreak)})
    notes += [
        {"kind": "ground", "words": t("Not considered · %(why)s", why=reason)}
        for reason in score_table_words.list_exclusion_grounds(table, row, t)
    ]
    if row.proxy:
        notes.append({"kind": "aside", "words": format_who_entered_sheet(row.proxy, t)})
    if not row.submitted:
        notes.append({"kind": "ground", "words": t("has not submitted its sheet")})
    return notes


def _build_legend(layers: tuple[Layer, ...], t: Translator) -> list[Data]:
    if Layer.SELF not in layers or len(layers) == 1:
        return []
    return [
        {"mark": "+", "sign": 1, "words": t("above the step before")},
        {"mark": score_table_words.MINUS, "sign": -1, "words": t("below the step before")},
    ]
