"""The handover of a year: its list, who has confirmed it, and what the reader may do."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.elections.rules.handover import HandoverLine, merge_lines
from models.elections.tables import Handover, HandoverItem
from models.people import access
from models.people.access import Actor, list_own_unit_ids, speaks_for
from models.people.queries.logins import Unrepresented, list_unrepresented_units
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, ClusterKind
from models.scoring.tables import Sheet, SheetState
from models.shared.dates import compute_day_end, get_local_date
from models.shared.tables import copy_fields
from models.voting.queries.preparing.agenda import is_year_end_in_session
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.half_years import find_dossier_sent_day
from models.year.queries.progress import Succession, find_succession
from models.year.queries.working_years import is_year_over


@dataclass(frozen=True, slots=True)
class HandoverState:
    """A handover as a member of the cluster sees it.

    `gives` and `takes` say whether the reader acts for the outgoing or the incoming unit. A
    confirmation carries `version`, so that it applies to the list that was shown.
    """

    handover_id: int
    cluster_id: int
    cluster_name: str
    kind: ClusterKind
    year: int
    outgoing: str
    incoming: str
    incoming_id: int
    version: int
    lines: tuple[HandoverLine, ...]
    outgoing_at: datetime | None
    incoming_at: datetime | None
    gives: bool
    takes: bool
    stands_in: bool
    """Nobody of the other unit has joined, so the reader enters what both signed on paper."""
    invites: bool
    """The reader hands over to a unit that has neither joined nor been invited."""
    given_on_paper: bool
    taken_on_paper: bool
    is_dossier_sent: bool

    @property
    def done(self) -> bool:
        """Whether both heads have confirmed."""
        return self.outgoing_at is not None and self.incoming_at is not None

    @property
    def is_my_turn(self) -> bool:
        """Whether the handover waits for something that the reader can do."""
        if self.outgoing_at is None:
            return self.gives
        return not self.done and (self.takes or self.invites)


def find_handover(session: Session, cluster_id: int, year: int) -> Handover | None:
    """Find the handover after that year; None until another unit is to become head."""
    query = select(Handover).where(Handover.cluster_id == cluster_id, Handover.year == year)
    return session.exec(query).first()


def load_handover(session: Session, me: Actor, handover_id: int, *, lock: bool = False) -> Handover:
    """Load a handover of one of the actor's clusters, optionally with a lock."""
    return access.load_row(session, me, Handover, handover_id, lock=lock)


def list_handover_lines(session: Session, row: Handover) -> tuple[HandoverLine, ...]:
    """List what the outgoing unit has confirmed, or would confirm now."""
    items = session.exec(select(HandoverItem).filter_by(handover_id=row.id))
    stored = [HandoverLine(item.code, item.title, item.given, item.note) for item in items]
    return merge_lines(stored, _list_held(session, row) if row.outgoing_at is None else ())


def _list_held(session: Session, row: Handover) -> list[str]:
    """List the codes of the year's papers that the program holds."""
    year = load_records(session, [row.cluster_id], [row.year], get_local_date(row.made_at))
    submitted = select(Sheet.id).where(
        col(Sheet.period_id).in_([period.id for period in year.periods]),
        Sheet.state == SheetState.SUBMITTED,
    )
    records = {
        "criteria": year.criteria,
        "agreement_text": year.agreements,
        "self_scores": session.exec(submitted.limit(1)).all(),
        "summary": [period for period in year.periods if period.stage.is_fixed],
        "meetings": [meeting for meeting in year.meetings if meeting.closed_at],
        "sent_dossier": year.dossiers,
        "contacts": year.members,
    }
    return [code for code, rows in records.items() if rows]


def find_absent_side(
    session: Session, me: Actor, row: Handover, now: datetime
) -> Unrepresented | None:
    """Return the other unit of an unfinished handover, if only the actor's has joined."""
    sides = {row.outgoing_id, row.incoming_id}
    mine = sides.intersection(list_own_unit_ids(me, row.cluster_id))
    if len(mine) != 1 or row.incoming_at is not None:
        return None
    units = list_unrepresented_units(session, row.cluster_id, now, get_local_date(now))
    absent = {unit.unit.unit_id: unit for unit in units}
    return None if mine & absent.keys() else absent.get((sides - mine).pop())


def build_handover_state(session: Session, me: Actor, row: Handover, today: date) -> HandoverState:
    """Build a handover's state as the actor sees it."""
    cluster = session.get_one(Cluster, row.cluster_id)
    names = map_unit_names(session, [row.outgoing_id, row.incoming_id], today)
    absent = find_absent_side(session, me, row, compute_day_end(today))
    gives = speaks_for(me, row.cluster_id, row.outgoing_id)
    return HandoverState(
        **copy_fields(HandoverState, row),
        handover_id=row.id,
        cluster_name=cluster.name,
        kind=cluster.kind,
        outgoing=names[row.outgoing_id][0],
        incoming=names[row.incoming_id][0],
        lines=list_handover_lines(session, row),
        gives=gives or absent is not None,
        takes=speaks_for(me, row.cluster_id, row.incoming_id),
        stands_in=absent is not None,
        invites=gives and absent is not None and not absent.invited,
        given_on_paper=row.outgoing_at is not None and row.outgoing_by is None,
        taken_on_paper=row.incoming_at is not None and row.incoming_by is None,
        is_dossier_sent=find_dossier_sent_day(session, row.cluster_id, row.year) is not None,
    )


@dataclass(frozen=True, slots=True)
class Outlook:
    """How the office passes on after a year that has no handover list yet."""

    succession: Succession | None
    is_over: bool
    """The closing conference has been held, so no election is to come."""
    units: Mapping[int, str]
    is_in_session: bool = False
    """A meeting that would elect the next head is being held."""

    @property
    def incoming_name(self) -> str:
        """The next head's short name; empty while there is none."""
        return self.units.get((self.succession and self.succession.incoming_id) or 0, "")

    @property
    def needs_successor(self) -> bool:
        """Whether the year has ended without anybody being named for the next."""
        return self.is_over and self.succession is not None and not self.succession.incoming_id

    @property
    def takes_successor(self) -> bool:
        """Whether the next head can be named now: at the year's last meetings, or after them."""
        is_vacant = self.succession is not None and not self.succession.incoming_id
        return is_vacant and (self.is_over or self.is_in_session)


def build_outlook(records: YearRecords, cluster_id: int, year: int, now: datetime) -> Outlook:
    """Derive a year's outlook from the records of that year and the next."""
    own = records.narrow(cluster_id, year)
    units = {row.unit_id: row.short_name for row in own.members}
    return Outlook(find_succession(own, year), is_year_over(records, cluster_id, year, now), units)


def load_outlook(session: Session, cluster_id: int, year: int, now: datetime) -> Outlook:
    """Load how the office passes on after that year."""
    records = load_records(session, [cluster_id], [year - 1, year, year + 1], get_local_date(now))
    is_in_session = is_year_end_in_session(session, cluster_id, year, now)
    return replace(build_outlook(records, cluster_id, year, now), is_in_session=is_in_session)
