"""A year's agreement: its text, and which units have signed it."""

from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.consultation.queries import load_published_articles
from models.consultation.rules.consultation import ConsultedKind
from models.people import access
from models.people.access import Actor, Right, get_chaired_meeting, holds_right, require_right
from models.people.queries.members import list_member_units, map_unit_names
from models.people.refusals import NotYourCluster
from models.people.tables import Cluster, Person
from models.pledges.queries.registration import map_joining_days
from models.pledges.rules.agreement import (
    AgreementItem,
    compute_signing_deadline,
    deserialize_contents,
    read_points,
)
from models.pledges.tables import Agreement, AgreementWord
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.tables import copy_fields, fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class UnitWord:
    """A unit's answer to the agreement; `signed` is None until it answers."""

    unit_id: int
    name: str
    short_name: str
    sign_by: datetime
    """The unit's deadline, which may be later for a new member."""
    signed: bool | None = None
    said: str = ""
    by: str = ""
    at: datetime | None = None
    sha256: str = ""
    file_name: str = ""


@dataclass(frozen=True, slots=True)
class AgreementState:
    """An agreement as everybody of its cluster sees it."""

    agreement_id: int
    cluster_id: int
    cluster_name: str
    year: int
    contents: tuple[AgreementItem, ...]
    text_hash: str
    sign_by: datetime
    at: datetime
    replaced: bool
    renewed: bool
    """Whether this text replaced an earlier one of the same year."""
    units: tuple[UnitWord, ...]
    left: tuple[UnitWord, ...]
    """The units that signed and have since left the cluster."""

    @property
    def signed(self) -> int:
        """The number of member units that have signed."""
        return sum(unit.signed is True for unit in self.units)

    @property
    def complete(self) -> bool:
        """Whether every member unit has signed."""
        return bool(self.units) and self.signed == len(self.units)

    def find_open_deadline(self, moment: datetime) -> datetime | None:
        """Return the deadline for signing, if it lay ahead then and a unit had yet to answer."""
        is_awaited = any(unit.at is None or unit.at > moment for unit in self.units)
        return self.sign_by if is_awaited and moment < self.sign_by else None

    def get_unit(self, unit_id: int) -> UnitWord:
        """Return that unit's answer; raise NotYourCluster if it is not a member."""
        for unit in self.units:
            if unit.unit_id == unit_id:
                return unit
        raise NotYourCluster


def load_agreement(session: Session, me: Actor, agreement_id: int, today: date) -> AgreementState:
    """Load an agreement; raise NotYourCluster unless the actor has a seat in its cluster."""
    return build_agreement_state(
        session, access.load_row(session, me, Agreement, agreement_id), today
    )


def build_agreement_state(session: Session, row: Agreement, today: date) -> AgreementState:
    """Build an agreement's state with today's members, or those at the end of a past year."""
    cluster = session.get_one(Cluster, row.cluster_id)
    words = {
        word.unit_id: (word, name)
        for word, name in session.exec(
            select(AgreementWord, Person.name)
            .join(Person, col(Person.id) == AgreementWord.person_id)
            .where(AgreementWord.agreement_id == row.id)
        )
    }
    members = list_asked_units(session, row, today)
    gone = [unit for unit, (word, _) in words.items() if word.signed and unit not in members]
    names = map_unit_names(session, [*members, *gone], today)
    signed_on = {unit: get_local_date(word.at) for unit, (word, _) in words.items() if word.signed}
    for then in {*signed_on.values()} - {today}:  # a signature keeps the name of its day
        names |= map_unit_names(
            session, [unit for unit, on in signed_on.items() if on == then], then
        )
    joined = map_joining_days(session, row.cluster_id)

    def build_unit_word(unit_id: int) -> UnitWord:
        unit = (
            unit_id,
            *names[unit_id],
            compute_signing_deadline(row.sign_by, row.at, joined[unit_id]),
        )
        if unit_id not in words:
            return UnitWord(*unit)
        word, by = words[unit_id]
        return UnitWord(
            *unit,
            signed=word.signed,
            said=word.said,
            by=by,
            at=word.at,
            sha256=word.sha256,
            file_name=word.file_name,
        )

    earlier = select_columns(Agreement.id).where(
        col(Agreement.cluster_id) == row.cluster_id,
        col(Agreement.year) == row.year,
        col(Agreement.id) < row.id,
    )
    return AgreementState(
        **copy_fields(AgreementState, row),
        agreement_id=row.id,
        cluster_name=cluster.name,
        contents=deserialize_contents(row.contents),
        replaced=row.replaced_at is not None,
        renewed=session.scalars(earlier.limit(1)).first() is not None,
        units=tuple(map(build_unit_word, members)),
        left=tuple(map(build_unit_word, gone)),
    )


def list_asked_units(session: Session, row: Agreement, today: date) -> list[int]:
    """List the ids of the units that must all sign before an agreement is complete."""
    cluster = session.get_one(Cluster, row.cluster_id)
    day = min(today, cluster.year_kind.get_last_day(row.year))
    return [unit.unit_id for unit in list_member_units(session, row.cluster_id, day)]


_PRESENT = (
    select_columns(Agreement.id)
    .where(
        col(Agreement.cluster_id) == bindparam("cluster"),
        col(Agreement.year) == bindparam("year"),
        col(Agreement.replaced_at).is_(None),
    )
    .order_by(col(Agreement.id).desc())
    .limit(1)
)
_CONTENTS = _PRESENT.add_columns(col(Agreement.contents))


def may_lead_signing(me: Actor, cluster_id: int, year: int) -> bool:
    """Say whether the actor may put up a year's agreement, and record signatures on paper."""
    return holds_right(
        me.grant_chair_rights(), cluster_id, Right.RUN, get_signing_year(me, cluster_id, year)
    )


def require_signing_leader(me: Actor, cluster_id: int, year: int) -> None:
    """Admit whoever `may_lead_signing`. Raises NotYourCluster, NotForYou."""
    require_right(
        me.grant_chair_rights(), cluster_id, Right.RUN, get_signing_year(me, cluster_id, year)
    )


def get_signing_year(me: Actor, cluster_id: int, year: int) -> int:
    """Return the year by which the actor's rights over a year's agreement are judged.

    It is signed at the conference of the year before, which an outgoing head or the deputy may
    chair, or else at a meeting of its own year that reviews nothing.
    """
    chaired = get_chaired_meeting(me, cluster_id)
    is_signing = chaired is not None and chaired.year == year and not chaired.period_code
    return year if is_signing else year - 1


def find_current_agreement_id(session: Session, cluster_id: int, year: int) -> int | None:
    """Return the id of the year's current agreement; None if none was put up."""
    rows = fetch_prepared(session, _PRESENT, cluster=cluster_id, year=year)
    return rows[0].id if rows else None


def load_first_draft(session: Session, cluster_id: int, year: int) -> tuple[AgreementItem, ...]:
    """Return the contents that a new text of the agreement starts from.

    These are the year's current text, else the draft on which the units commented, else last year's
    text.
    """
    query = select_columns(Agreement.year, Agreement.contents).where(
        col(Agreement.cluster_id) == cluster_id,
        col(Agreement.year).in_((year, year - 1)),
        col(Agreement.replaced_at).is_(None),
    )
    rows = session.execute(query.order_by(col(Agreement.id)))
    contents_by_year = {row.year: row.contents for row in rows}
    if year in contents_by_year:
        return deserialize_contents(contents_by_year[year])
    return _load_consulted_contents(session, cluster_id, year) or deserialize_contents(
        contents_by_year.get(year - 1, ())
    )


def _load_consulted_contents(
    session: Session, cluster_id: int, year: int
) -> tuple[AgreementItem, ...]:
    """Return the consulted draft's articles as contents; empty if they exceed the limits."""
    articles = load_published_articles(session, cluster_id, year, ConsultedKind.AGREEMENT)
    rows = [" ".join(article.text.split()) for article in articles if article.label]
    try:
        return read_points("\n".join(rows)) if rows else ()
    except Refusal:
        return ()


def find_agreement_by_key(session: Session, key: str) -> int | None:
    """Return the id of the agreement with this draft key; None if it was not put up."""
    return session.scalars(select_columns(Agreement.id).where(col(Agreement.draft) == key)).first()


def load_current_contents(
    session: Session, cluster_id: int, year: int
) -> tuple[AgreementItem, ...]:
    """Return the contents of the year's current agreement, signed or not; empty without one."""
    rows = fetch_prepared(session, _CONTENTS, cluster=cluster_id, year=year)
    return deserialize_contents(rows[0].contents) if rows and rows[0].contents else ()
