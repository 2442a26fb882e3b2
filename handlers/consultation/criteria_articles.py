"""The articles of a consultation on the criteria are a view of the year's draft table."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import count

from handlers.consultation.first_draft import list_criteria_articles
from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit.turn import Turn
from models.consultation.queries import ConsultationState, ConsultedTable
from models.consultation.rules.consultation import WHOLE, Article
from models.criteria.queries import read_table_document, require_version
from models.criteria.rules.table import read_table


def convert_criteria_to_articles(
    turn: Turn, state: ConsultationState, table: ConsultedTable
) -> tuple[Article, ...]:
    """Return the table's rows as articles, with the keys under which comments name them."""
    criteria = read_table(read_table_document(require_version(turn.session, turn.me, table.set_id)))
    articles = list_criteria_articles(criteria, in_cluster_language(turn, state.cluster_id).t)
    hashes = {row.label: row.row_hash for row in table.rows}
    keys = {row.label: key for key, row in table.matches.items()}
    last_key = max((article.key for article in state.known_articles), default=WHOLE)
    new_keys = count(last_key + 1)
    return tuple(
        replace(article, key=_take_key(article, keys, new_keys), row_hash=hashes[article.label])
        for article in articles
    )


def _take_key(article: Article, keys: Mapping[str, int], new_keys: Iterator[int]) -> int:
    return keys[article.label] if article.label in keys else next(new_keys)


def find_table_changes(turn: Turn, state: ConsultationState) -> tuple[Article, ...]:
    """Return the table's articles if they differ from those that the units have; else none."""
    if state.followed_table is None:
        return ()
    articles = convert_criteria_to_articles(turn, state, state.followed_table)
    return () if articles == state.draft.articles else articles
