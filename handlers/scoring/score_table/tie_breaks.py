"""Show in the score table how the honours fell among units with equal points."""

from dataclasses import replace
from itertools import groupby

from sqlmodel import Session

from handlers.scoring.papers.score_table_words import sort_by_honour
from models.honours.queries.proposed import find_run_off_winners
from models.scoring.queries.score_table.scores import ScoreTable


def apply_run_offs(session: Session, table: ScoreTable) -> ScoreTable:
    """Put equals in the order of their honours, and note which of these a run-off decided.

    The units keep their shared rank: the vote was on an honour, and the agreed table has the ranks.
    """
    if not any(row.tied and row.honour for row in table.rows):
        return table
    rows = [
        row
        for _, equals in groupby(table.rows, key=lambda row: row.rank or -row.unit_id)
        for row in sort_by_honour(table, list(equals))
    ]
    winners = find_run_off_winners(session, table.period.cluster_id, table.period.year)
    return replace(table, rows=tuple(rows), run_offs=winners)
