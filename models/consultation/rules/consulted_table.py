"""Link the articles of a consultation to the rows of a draft criteria table."""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

from models.consultation.rules.consultation import Article
from models.criteria.rules.editing.lines import EditorLine, read_lines

CRITERION = "Tiêu chí"
"""An article about a row is labelled with this word and the row's number."""


@dataclass(frozen=True, slots=True)
class ConsultedRow:
    """A scored row of a criteria table; `index` is its place in the outline editor."""

    index: int
    code: str
    number: str
    """What people read for its code."""
    wording: str
    english_wording: str
    row_hash: str
    """Changes with the row's wording, points or rule."""

    @property
    def label(self) -> str:
        """The label of the article that shows this row."""
        return f"{CRITERION} {self.number}"

    def is_named_by(self, article: Article) -> bool:
        """Say whether an article's label has this row's number or code."""
        return article.label in (self.label, f"{CRITERION} {self.code}")


def list_rows(table: Mapping[str, Any]) -> tuple[ConsultedRow, ...]:
    """Return the scored rows of a table's document, in order."""
    return tuple(
        ConsultedRow(
            index, line.code, line.label, line.name, line.node.get("name_en") or "", _hash_row(line)
        )
        for index, line in enumerate(read_lines(table))
        if line.area and not line.is_heading
    )


def _hash_row(line: EditorLine) -> str:
    content = {key: value for key, value in line.node.items() if key != "code"}
    return sha256(json.dumps(content, sort_keys=True, default=str).encode()).hexdigest()[:8]


def match_rows(
    articles: Iterable[Article], rows: Sequence[ConsultedRow]
) -> dict[int, ConsultedRow]:
    """Return each article's row by the article's key; `articles` come newest first.

    Codes shift when rows are moved, so the wording counts before the code. An article whose row
    has left the table is missing from the result.
    """
    candidates = [article for article in articles if article.label.startswith(CRITERION)]
    tests: tuple[Callable[[Article, ConsultedRow], bool], ...] = (
        lambda article, row: _has_wording(article, row) and row.is_named_by(article),
        _has_wording,
        lambda article, row: row.is_named_by(article),
    )
    matches: dict[int, ConsultedRow] = {}
    free_rows = list(rows)
    for is_match in tests:
        for article in candidates:
            if article.key in matches:
                continue
            if row := next((row for row in free_rows if is_match(article, row)), None):
                matches[article.key] = row
                free_rows.remove(row)
    return matches


def _has_wording(article: Article, row: ConsultedRow) -> bool:
    return article.text.partition("\n")[0] in (row.wording, row.english_wording)


def extract_wording(article: Article, proposal: str) -> str:
    """Return a proposal as a row's wording, without the label or rule that was copied with it."""
    rule_lines = set(article.text.splitlines()[1:])
    own_lines = [line for line in proposal.splitlines() if line.strip() not in rule_lines]
    wording = " ".join(" ".join(own_lines or [proposal]).split())
    for label in (article.label, article.label.removeprefix(f"{CRITERION} ")):
        for separator in (". ", ": "):
            wording = wording.removeprefix(label + separator)
    return wording
