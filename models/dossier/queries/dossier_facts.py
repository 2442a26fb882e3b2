"""The facts that a sent dossier states, and which of them are no longer true.

The comparison is plain SQL, so that home can ask for it within a statement that it runs anyway.
"""

from dataclasses import dataclass
from typing import Any

from sqlalchemy import Row, Select, String, and_, case, cast, literal, null, union_all
from sqlalchemy.orm import aliased
from sqlmodel import Session, col

from models.dossier.rules.dossier import FactKind
from models.dossier.tables import Dossier, DossierFact
from models.honours.tables import HonourProposal, HonourState
from models.people.tables import Mandate, Membership, OfficeTerm, Person, UnitName
from models.scoring.rules.stages import Stage
from models.scoring.tables import NOT_CANCELLED, Period, PeriodCode
from models.shared.tables import CLUSTERS, YEARS, fetch_prepared, select_columns
from models.voting.tables import Motion, ReviewSession

NAME_SEPARATOR = " | "


@dataclass(frozen=True, slots=True)
class FactDifference:
    """A fact as it was sent and as it is now; None where it did or does not exist."""

    kind: FactKind
    sent: str | None
    now: str | None
    ref: int = 0
    """The id of the period, proposal, term, unit or person."""


def _select_facts(kind: FactKind, ref: Any, value: Any) -> Select[Any]:
    return (
        select_columns(
            Dossier.cluster_id,
            Dossier.year,
            literal(kind.value).label("kind"),
            ref.label("ref"),
            cast(value, String).label("value"),
        )
        .select_from(Dossier)
        .where(col(Dossier.cluster_id).in_(CLUSTERS), col(Dossier.year).in_(YEARS))
    )


def _is_of_dossier(table: Any) -> Any:
    return and_(table.cluster_id == Dossier.cluster_id, table.year == Dossier.year)


# Papers keep the names of the day of sending, so a later renaming changes nothing.
_UNIT_NAME = (
    select_columns(col(UnitName.name) + NAME_SEPARATOR + col(UnitName.short_name))
    .where(col(UnitName.unit_id) == Membership.unit_id, col(UnitName.from_on) <= Dossier.sent_on)
    .order_by(col(UnitName.from_on).desc())
    .limit(1)
    .correlate(Membership, Dossier)
    .scalar_subquery()
)
_AGREED_VERSION = case(
    (col(Period.stage).in_((Stage.LOCKED, Stage.PUBLISHED)), col(Period.version)), else_=0
)
_DECISIONS = (
    _select_facts(FactKind.TABLE, Period.id, _AGREED_VERSION)
    .join(Period, _is_of_dossier(Period))
    .where(col(Period.code) == PeriodCode.YEAR_END, NOT_CANCELLED),
    _select_facts(FactKind.HONOUR, HonourProposal.id, HonourProposal.code)
    .join(HonourProposal, _is_of_dossier(HonourProposal))
    .where(col(HonourProposal.state) != HonourState.WITHDRAWN),
    _select_facts(FactKind.OFFICE, OfficeTerm.id, OfficeTerm.unit_id)
    .join(ReviewSession, _is_of_dossier(ReviewSession))
    .join(Motion, col(Motion.session_id) == ReviewSession.id)
    .join(OfficeTerm, col(OfficeTerm.motion_id) == Motion.id),
)
_FACTS = union_all(
    *_DECISIONS,
    _select_facts(FactKind.UNIT, Membership.unit_id, _UNIT_NAME)
    .join(Membership, col(Membership.cluster_id) == Dossier.cluster_id)
    .where(col(Membership.from_on) <= Dossier.sent_on)
    .distinct(),
    _select_facts(FactKind.PERSON, Person.id, Person.name)
    .join(Mandate, col(Mandate.cluster_id) == Dossier.cluster_id)
    .join(Person, col(Person.id) == Mandate.person_id)
    .distinct(),
)
_NOW = _FACTS.subquery("facts")
_DECIDED = union_all(*_DECISIONS).subquery("decided")


def _is_same_fact(facts: Any) -> Any:
    keys = ("cluster_id", "year", "kind", "ref")
    return and_(*(facts.c[key] == getattr(DossierFact, key) for key in keys))


_ANY_FACT = aliased(DossierFact)
_IS_REMEMBERED = (
    select_columns(_ANY_FACT.ref)
    .where(col(_ANY_FACT.cluster_id) == _DECIDED.c.cluster_id)
    .where(col(_ANY_FACT.year) == _DECIDED.c.year)
    .exists()
)
DIFFERENCES = union_all(
    select_columns(
        DossierFact.year,
        cast(DossierFact.kind, String).label("kind"),
        col(DossierFact.value).label("sent"),
        _NOW.c.value.label("now"),
        DossierFact.ref,
    )
    .join(Dossier, _is_of_dossier(DossierFact))
    .outerjoin(_NOW, _is_same_fact(_NOW))
    .where(
        col(DossierFact.cluster_id).in_(CLUSTERS),
        col(DossierFact.year).in_(YEARS),
        _NOW.c.value.is_distinct_from(DossierFact.value),
    ),
    select_columns(
        _DECIDED.c.year, _DECIDED.c.kind, cast(null(), String), _DECIDED.c.value, _DECIDED.c.ref
    )
    .outerjoin(DossierFact, _is_same_fact(_DECIDED))
    .where(col(DossierFact.ref).is_(None), _IS_REMEMBERED),
).subquery("differences")
"""What differs in the sent dossiers of the bound clusters and years."""
_ALL_DIFFERENCES = select_columns(DIFFERENCES).order_by(
    DIFFERENCES.c.kind, DIFFERENCES.c.sent, DIFFERENCES.c.ref
)


def list_facts(session: Session, cluster_id: int, year: int) -> list[Row[Any]]:
    """List today's facts of a sent dossier, with the columns of `DossierFact`."""
    return list(fetch_prepared(session, _FACTS, clusters=[cluster_id], years=[year]))


def list_differences(session: Session, cluster_id: int, year: int) -> list[FactDifference]:
    """List where the dossier as it was last sent differs from today's facts."""
    rows = fetch_prepared(session, _ALL_DIFFERENCES, clusters=[cluster_id], years=[year])
    differences = (FactDifference(FactKind(row.kind), row.sent, row.now, row.ref) for row in rows)
    # A person or unit that is gone leaves the spelling as it was.
    return [
        difference for difference in differences if difference.now or not difference.kind.is_name
    ]
