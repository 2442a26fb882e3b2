"""Load a sheet's evidence, count it, and find where else it is used."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import takewhile
from typing import Any

from sqlalchemy import Row, Select, bindparam, func, or_
from sqlmodel import Session, col

from models.criteria.queries import LoadedCriteria, get_cached_table
from models.criteria.rules.table import CriteriaTable
from models.people.access import Actor
from models.people.queries.members import map_unit_names
from models.people.tables import Person
from models.scoring.access import OpenSheet
from models.scoring.rules.evidence import PIECES_AT_MOST
from models.scoring.rules.stages import Relation
from models.scoring.tables import NOT_CANCELLED, Evidence, EvidenceKind, Period, PeriodCode, Sheet
from models.scoring.visibility import Reader, build_reader
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.tables import fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class Piece:
    """A file or link given as evidence. A link's `sha256` identifies its page, not a file."""

    evidence_id: int
    sheet_id: int
    code: str
    kind: EvidenceKind
    sha256: str
    name: str
    size: int
    url: str
    number: str
    on: date | None
    issuer: str
    later: bool
    by: str
    at: datetime
    caption: str | None = None

    @property
    def is_file(self) -> bool:
        """Whether it is a stored file and not a link."""
        return self.kind is not EvidenceKind.LINK


@dataclass(frozen=True, slots=True)
class Use:
    """Another use of the same file, page or decision as the evidence `evidence_id`.

    `unit` is empty for the same unit, and `period` None for the same period. `by_number`: the match
    is by the decision's number, not by the file.
    """

    code: str
    label: str
    by_number: bool
    period: PeriodCode | None = None
    year: int = 0
    unit: str = ""


Uses = Mapping[int, tuple[Use, ...]]
"""Evidence id -> where else it is used."""


@dataclass(frozen=True, slots=True)
class EvidenceCounts:
    """Counts of an item's evidence.

    `handed_in` leaves out what was added after submission; `named` counts the evidence with a
    decision's number.
    """

    pieces: int
    handed_in: int
    named: int


NO_PROOF = EvidenceCounts(0, 0, 0)

_COUNTS = (
    select_columns(
        Evidence.code,
        func.count().label("pieces"),
        func.count().filter(~col(Evidence.later)).label("handed_in"),
        func.count().filter(col(Evidence.issuer) != "").label("named"),
    )
    .where(
        col(Evidence.sheet_id) == bindparam("sheet_id"),
        col(Evidence.removed_at).is_(None),
    )
    .group_by(col(Evidence.code))
)


def count_evidence(session: Session, sheet_id: int) -> dict[str, EvidenceCounts]:
    """Count a sheet's evidence by item code; items without any are left out."""
    rows = fetch_prepared(session, _COUNTS, sheet_id=sheet_id)
    return {row.code: EvidenceCounts(row.pieces, row.handed_in, row.named) for row in rows}


def find_items_lacking_evidence(
    loaded: LoadedCriteria, proofs: Mapping[str, EvidenceCounts]
) -> frozenset[str]:
    """Return the items that require evidence and have none that was submitted with the sheet."""
    return frozenset(
        code for code in loaded.evidence_required if not proofs.get(code, NO_PROOF).handed_in
    )


def map_proven_items(session: Session, period_id: int) -> dict[int, frozenset[str]]:
    """Map each sheet id of a period to the items that have evidence submitted with the sheet."""
    query = (
        select_columns(Evidence.sheet_id, Evidence.code)
        .join(Sheet, col(Sheet.id) == Evidence.sheet_id)
        .where(
            col(Sheet.period_id) == period_id,
            col(Evidence.removed_at).is_(None),
            ~col(Evidence.later),
        )
        .distinct()
    )
    codes_by_sheet: dict[int, frozenset[str]] = {}
    for sheet_id, code in session.execute(query).all():
        codes_by_sheet[sheet_id] = codes_by_sheet.get(sheet_id, frozenset()) | {code}
    return codes_by_sheet


# -- files and links -------------------------------------------------------------------------------

_PIECES = (
    select_columns(
        Evidence.id,
        Evidence.sheet_id,
        Evidence.code,
        Evidence.kind,
        Evidence.sha256,
        Evidence.name,
        Evidence.size,
        Evidence.url,
        Evidence.doc_number,
        Evidence.doc_on,
        Evidence.issuer,
        Evidence.later,
        col(Person.name).label("by"),
        Evidence.at,
        Evidence.caption,
    )
    .join(Person, col(Person.id) == Evidence.by)
    .where(col(Evidence.removed_at).is_(None))
    .order_by(col(Evidence.id))
)


def list_evidence_pieces(
    session: Session, sheet_id: int, code: str | None = None
) -> tuple[Piece, ...]:
    """Return the evidence of an item, or of the whole sheet, oldest first."""
    query = _PIECES.where(col(Evidence.sheet_id) == sheet_id)
    return _read_pieces(session, query if code is None else query.where(col(Evidence.code) == code))


JUST_SENT = timedelta(minutes=10)
"""How long files count as just sent, unless their sender goes on with the sheet."""


def list_just_sent(session: Session, person_id: int, sheet_id: int, now: datetime) -> list[Piece]:
    """List the evidence that a person has added to one item as their last work on the sheet."""
    changes = session.execute(
        select_columns(Audit.verb, Audit.part, Audit.new)
        .where(
            col(Audit.thing) == f"sheet:{sheet_id}",
            col(Audit.person_id) == person_id,
            col(Audit.at) > now - JUST_SENT,
            col(Audit.verb).not_in(
                (audit_verbs.EVIDENCE_DESCRIBED, audit_verbs.EVIDENCE_REMOVED)
            ),  # moving logs these as well
        )
        .order_by(col(Audit.id).desc())
        .limit(PIECES_AT_MOST)
    ).all()
    code = changes[0].part if changes else ""
    run = takewhile(
        lambda row: (
            row.part == code
            and row.verb in (audit_verbs.EVIDENCE_ATTACHED, audit_verbs.EVIDENCE_LINKED)
        ),
        changes,
    )
    ids = {row.new["evidence"] for row in run}
    pieces = list_evidence_pieces(session, sheet_id, code) if ids else ()
    return [piece for piece in pieces if piece.evidence_id in ids]


def find_recent_albums(
    session: Session, person_id: int, sheet_id: int, now: datetime
) -> dict[int, str]:
    """Map the ids of the evidence that a person has just sent in albums to their album's id."""
    query = select_columns(Audit.new).where(
        col(Audit.thing) == f"sheet:{sheet_id}",
        col(Audit.person_id) == person_id,
        col(Audit.at) > now - JUST_SENT,
        col(Audit.verb).in_((audit_verbs.EVIDENCE_ATTACHED, audit_verbs.EVIDENCE_LINKED)),
    )
    return {new["evidence"]: new["album"] for new in session.scalars(query) if "album" in new}


def find_evidence_piece(session: Session, evidence_id: int) -> Piece | None:
    """Return one piece of evidence, or None if it is unknown or removed."""
    return next(iter(_read_pieces(session, _PIECES.where(col(Evidence.id) == evidence_id))), None)


def _read_pieces(session: Session, query: Select[Any]) -> tuple[Piece, ...]:
    return tuple(Piece(*row) for row in session.execute(query).all())


# -- used elsewhere ---------------------------------------------------------------------------

_USED = (
    select_columns(
        Evidence.id,
        Evidence.sheet_id,
        Evidence.code,
        Evidence.sha256,
        Evidence.doc_key,
        col(Period.code).label("period"),
        Period.year,
    )
    .join(Sheet, col(Sheet.id) == Evidence.sheet_id)
    .join(Period, col(Period.id) == Sheet.period_id)
    .where(
        col(Period.cluster_id) == bindparam("cluster_id"),
        col(Period.year) == bindparam("year"),
        NOT_CANCELLED,
        col(Evidence.removed_at).is_(None),
    )
    .order_by(col(Evidence.id))
)
_USED_BY_UNIT = _USED.where(col(Sheet.unit_id) == bindparam("unit_id"))
_USED_BY_OTHERS = _USED.add_columns(Sheet, Period).where(
    col(Sheet.unit_id) != bindparam("unit_id"),
    or_(
        col(Evidence.sha256).in_(bindparam("files", expanding=True)),
        col(Evidence.doc_key).in_(bindparam("decisions", expanding=True)),
    ),
)


def _build_parameters(open_sheet: OpenSheet) -> dict[str, Any]:
    return {
        "cluster_id": open_sheet.period.cluster_id,
        "year": open_sheet.period.year,
        "unit_id": open_sheet.sheet.unit_id,
    }


def _build_use(
    here: Row[Any], there: Row[Any], table: CriteriaTable, *, same_period: bool, unit: str = ""
) -> Use:
    period = None if same_period else there.period
    is_same_file = here.sha256 and here.sha256 == there.sha256
    return Use(
        code=there.code,
        label=table.get_label(there.code),
        by_number=not is_same_file,
        period=period,
        year=there.year,
        unit=unit,
    )


def find_reused_evidence(session: Session, open_sheet: OpenSheet) -> dict[int, tuple[Use, ...]]:
    """Find the sheet's evidence that its unit also uses for another item in the same year.

    The same item in another period of the year is not a second use. Source: the law's principle
    *không khen thưởng nhiều lần cho một thành tích* (one achievement is rewarded once).
    """
    rows = fetch_prepared(session, _USED_BY_UNIT, **_build_parameters(open_sheet))
    table = get_cached_table(
        session, open_sheet.period.criteria_set_id, open_sheet.content_hash
    ).table
    uses: dict[int, tuple[Use, ...]] = {}
    for here, there in _pair_rows(
        [row for row in rows if row.sheet_id == open_sheet.sheet.id], rows
    ):
        if here.code != there.code:
            use = _build_use(here, there, table, same_period=there.sheet_id == here.sheet_id)
            uses[here.id] = (*uses.get(here.id, ()), use)
    return uses


def find_cross_duplicates(
    session: Session, me: Actor, open_sheet: OpenSheet, today: date
) -> dict[int, tuple[Use, ...]]:
    """Find the sheet's evidence that other units also use, as far as the actor may see both.

    A unit is not told of others before the table is open, whatever office it holds.
    """
    rows = fetch_prepared(session, _USED_BY_UNIT, **_build_parameters(open_sheet))
    mine = [row for row in rows if row.sheet_id == open_sheet.sheet.id]
    if not mine or _is_for_others(build_reader(session, me, open_sheet.period, today), open_sheet):
        return {}
    others = session.execute(
        _USED_BY_OTHERS,
        {
            **_build_parameters(open_sheet),
            "files": [row.sha256 for row in mine if row.sha256],
            "decisions": [row.doc_key for row in mine if row.doc_key],
        },
    ).all()
    seen = _keep_visible_rows(session, me, others, today)
    names = map_unit_names(session, [row.Sheet.unit_id for row in seen], today)
    table = get_cached_table(
        session, open_sheet.period.criteria_set_id, open_sheet.content_hash
    ).table
    uses: dict[int, tuple[Use, ...]] = {}
    for here, there in _pair_rows(mine, seen):
        same = there.Period.id == open_sheet.period.id
        use = _build_use(here, there, table, same_period=same, unit=names[there.Sheet.unit_id][1])
        uses[here.id] = (*uses.get(here.id, ()), use)
    return uses


def _pair_rows(
    here: Sequence[Row[Any]], there: Sequence[Row[Any]]
) -> Iterator[tuple[Row[Any], Row[Any]]]:
    """Pair each row of `here` with each other row of `there` that has its file or decision."""
    by_key: dict[str, list[Row[Any]]] = {}
    for row in there:
        for key in {row.sha256, row.doc_key} - {""}:
            by_key.setdefault(key, []).append(row)
    for row in here:
        same = {
            other_row.id: other_row
            for key in {row.sha256, row.doc_key} - {""}
            for other_row in by_key.get(key, ())
            if other_row.id != row.id
        }
        yield from ((row, same[key]) for key in sorted(same))


def _keep_visible_rows(
    session: Session, me: Actor, rows: Sequence[Row[Any]], today: date
) -> list[Row[Any]]:
    """Keep the rows from sheets whose evidence the actor may see."""
    periods = {row.Period.id: row.Period for row in rows}
    readers = {
        period_id: build_reader(session, me, period, today) for period_id, period in periods.items()
    }
    return [row for row in rows if readers[row.Period.id].sees_evidence(row.Sheet)]


def _is_for_others(reader: Reader, open_sheet: OpenSheet) -> bool:
    """Return whether other units' use of this sheet's evidence is hidden from the reader."""
    own = Relation.OWN in reader.list_relations(open_sheet.sheet)
    hidden = own and not open_sheet.period.stage.is_open
    return hidden or not reader.sees_evidence(open_sheet.sheet)
