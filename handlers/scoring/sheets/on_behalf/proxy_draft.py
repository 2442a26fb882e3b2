"""The unsaved draft of a sheet that is entered on a unit's behalf; the card stores it."""

import re
from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from hashlib import sha256
from unicodedata import normalize

from pydantic import BaseModel

from handlers.scoring.sheets.importing.filled_table_view import (
    describe_refused_cells,
    describe_unmatched,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from models.criteria.rules.answers import Answer
from models.criteria.rules.numbering import spell_as_code
from models.criteria.rules.readings import parse_points_or_result
from models.criteria.rules.table import CriteriaTable
from models.scoring.refusals import NotTypedPoints
from models.scoring.rules.filled_table import FilledTable
from models.scoring.rules.totals_only import WHOLE, list_scorable
from models.shared.points import ZERO
from models.shared.refusals import Refusal
from models.shared.text import fold_text

MAX_WARNING_LENGTH = 180
_PREFIX = re.compile(r"\b(?:phần|phan|mục) ", re.IGNORECASE)
_PAIR = re.compile(r"([^\s=:]{1,20}?)\.?(?: ?[=:] ?| (?=[0-9]))(.+)")
_BETWEEN_PAIRS = re.compile(
    r"\n|(?:; ?|, | )(?=[^\s=]{1,20} ?[=:])"
    # Without "=" only a code that begins with a letter can be told from one more figure.
    r"|[;,] ?(?=(?:[IVXivx]{1,5}|[A-ZĐ]{1,4})(?:[0-9.][\w.]{0,15})? [0-9])"
)
_TOTALS = re.compile(r"(?:tong(?: cong| diem)?[=: ]+)?([0-9][0-9.,/; ]*)(?:d|diem)?")


class ProxyDraft(BaseModel):
    """The points, notes and files of an entry that is not saved yet.

    `seen` is the number of the entry being corrected, `criteria` the hash of the table.
    """

    sheet_id: int
    seen: int
    criteria: str
    received_on: date
    answers: dict[str, Answer] = {}
    totals: dict[str, Decimal] = {}
    notes: dict[str, str] = {}
    files: dict[str, str] = {}
    warnings: dict[str, str] = {}
    """Why points were not accepted, by item code or by the label of an unmatched row."""
    heading: str = ""
    """That of the file's column from which the points were read."""
    unread_columns: list[str] = []
    """The headings of the file's filled columns from which nothing is taken."""
    lost_notes: list[str] = []
    """The file's items or rows whose explanation is not taken."""
    is_rounded: bool = False
    """The file has points with more than two decimals."""

    @property
    def checksum(self) -> str:
        """A digest for the save button, so that only what was read back is saved."""
        saved = self.model_dump_json(
            exclude={"heading", "unread_columns", "lost_notes", "is_rounded"}
        )
        return sha256(saved.encode()).hexdigest()[:12]

    @property
    def kept(self) -> dict[str, str]:
        """The draft as a card keeps it."""
        return {"proxy": self.model_dump_json(exclude_defaults=True)}

    def clear_points(self) -> None:
        """Forget all points; the files and the day stay."""
        self.answers = {}
        self.totals = {}
        self.notes = {}
        self.warnings = {}
        self.heading = ""
        self.unread_columns = []
        self.lost_notes = []
        self.is_rounded = False

    def put(self, table: CriteriaTable, code: str, answer: Answer) -> None:
        """Set an item's answer, or the total of a part or of the whole sheet."""
        self.warnings.pop(code, None)
        if code in table.by_code:
            self.answers[code] = answer
        else:
            self.totals[code] = answer.actual or ZERO

    def take_table(self, table: FilledTable, t: Translator) -> None:
        """Replace all points and notes by those of a filled table."""
        self.clear_points()
        self.answers = {**table.answers}
        self.totals = {**table.totals}
        self.notes = {**table.notes}
        self.heading = table.heading
        self.unread_columns = table.unread_columns
        self.lost_notes = [*table.lost_notes]
        self.is_rounded = table.is_rounded
        self._warn(table, t)

    def take_pairs(
        self,
        table: CriteriaTable,
        pairs: Sequence[tuple[str, str]],
        targets: Mapping[str, Decimal | None],
        t: Translator,
    ) -> None:
        """Add typed (code, points) pairs; each that cannot be read leaves a warning."""
        items = list_scorable(table)
        failed = FilledTable()
        totals = {fold_text(code): items[code] for code in (WHOLE, *table.caps)}
        for key, text in pairs:
            item = items.get(key) or totals.get(fold_text(spell_as_code(key)))
            if item is None:
                failed.unmatched.append((key, text))
                continue
            try:
                self.put(
                    table, item.code, parse_points_or_result(item, text, targets.get(item.code))
                )
            except Refusal as refusal:
                failed.refused.append((item.code, text, refusal))
        self._warn(failed, t)

    def _warn(self, filled_table: FilledTable, t: Translator) -> None:
        warnings = describe_refused_cells(filled_table, t) | dict(
            describe_unmatched(filled_table, t)
        )
        self.warnings |= {
            label: to_plain_text(reason, MAX_WARNING_LENGTH) for label, reason in warnings.items()
        }


def split_typed_points(table: CriteriaTable, text: str) -> list[tuple[str, str]]:
    """Split `95`, one total per section (`48 19 28`), or lines like `I=48` into (code, points).

    Raises NotTypedPoints.
    """
    example = table.sections[0] if len(table.parts) > 1 else table.items[0]
    if totals := _TOTALS.fullmatch(fold_text(text)):
        figures = [figure.rstrip(",") for figure in totals[1].replace(";", " ").split()]
        if len(figures) == 1:
            return [(WHOLE, figures[0])]
        if len(figures) in (len(table.sections), len(table.parts)):
            return [(part.code, figure) for part, figure in zip(table.parts, figures, strict=False)]
        raise NotTypedPoints(example.label)
    entries = _BETWEEN_PAIRS.split(_PREFIX.sub("", normalize("NFC", text)))
    pairs = [_PAIR.fullmatch(" ".join(entry.split())) for entry in entries if entry.strip()]
    if not all(pairs):
        raise NotTypedPoints(example.label)
    return [(pair[1], pair[2]) for pair in pairs if pair]
