"""Find out with one statement which subjects have anything going on, so the rest are not read."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from typing import Any

from sqlalchemy import Boolean, Row, Select, bindparam
from sqlmodel import Session, col

from models.announcements.tables import Announcement
from models.consultation.tables import Consultation, ConsultedDraft
from models.dossier.queries.dossier_facts import DIFFERENCES
from models.elections.tables import Handover
from models.honours.tables import HonourProposal
from models.meetings.tables import Meeting
from models.movements.rules import STILL_TAKEN
from models.movements.tables import Movement
from models.people.access import Actor, map_outgoing_heads
from models.people.queries.questions_to_head import AWAITS_REPLY
from models.people.rules.consent import ConsentState
from models.people.rules.features import Feature, read_features
from models.people.tables import (
    Charge,
    Cluster,
    ConsentRequest,
    EmulationYear,
    Inquiry,
    Membership,
    Office,
    is_valid_on,
)
from models.pledges.tables import Agreement, AgreementWord
from models.scoring.queries.score_table.reopening import IS_IN_CORRECTION
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    NOT_CANCELLED,
    Appointment,
    CrossRound,
    Exchange,
    Period,
    Sheet,
    SheetState,
    TableVersion,
)
from models.shared.dates import get_local_date
from models.shared.tables import CLUSTERS, TODAY, YEARS, fetch_prepared, select_columns
from models.voting.queries.write_up import UNAPPLIED
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import HandCheck, Motion, MotionState, WriteUpVersion
from models.year.queries.calendar import build_calendar
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.calendar_state import YearCalendar
from models.year.queries.current_review import list_nearby_years
from models.year.queries.review_deadlines import Schedules, build_schedules


def _select_cluster_ids(table: Any, *conditions: Any) -> Select[Any]:
    return select_columns(table.cluster_id).where(table.cluster_id.in_(CLUSTERS), *conditions)


def _select_in_periods(table: Any, *conditions: Any) -> Select[Any]:
    return _select_cluster_ids(Period, *conditions).join(table, table.period_id == Period.id)


_APPRAISED = col(Period.stage) == Stage.APPRAISAL
_ANSWERED = select_columns(AgreementWord.unit_id).where(
    col(AgreementWord.agreement_id) == Agreement.id,
    col(AgreementWord.unit_id) == Membership.unit_id,
)
# A probe may find more than the query that it guards, never less.
_PROBES = {
    "open_sheet": _select_in_periods(
        Sheet,
        col(Period.stage).in_((Stage.SCORING, Stage.APPRAISAL)),
        col(Sheet.state) != SheetState.SUBMITTED,
    ),
    "appraisal": _select_cluster_ids(Period, _APPRAISED),
    "appointment": _select_in_periods(Appointment, _APPRAISED),
    "charge": _select_cluster_ids(Charge),
    "exchange": _select_in_periods(Exchange, col(Exchange.answered_at).is_(None)),
    "cross_round": _select_in_periods(
        CrossRound, col(CrossRound.closed_at).is_(None), NOT_CANCELLED
    ),
    "calendar": _select_cluster_ids(
        EmulationYear,
        col(EmulationYear.year).in_(YEARS),
        col(EmulationYear.planned_at).is_not(None),
    ),
    "handover": _select_cluster_ids(Handover, col(Handover.year).in_(YEARS)),
    "meeting": _select_cluster_ids(
        Meeting, col(Meeting.closed_at).is_(None), col(Meeting.starts_at) > bindparam("now")
    ),
    "movement": _select_cluster_ids(
        Movement,
        col(Movement.ended_at).is_(None),
        col(Movement.ends_on) >= bindparam("ended_since"),
        col(Cluster.features).contains(Feature.MOVEMENTS.value),
    ).join(Cluster, col(Cluster.id) == Movement.cluster_id),
    "unsigned_agreement": _select_cluster_ids(
        Agreement,
        col(Agreement.replaced_at).is_(None),
        is_valid_on(Membership, TODAY),
        ~_ANSWERED.exists(),
    ).join(Membership, col(Membership.cluster_id) == Agreement.cluster_id),
    "consultation": _select_cluster_ids(
        Consultation, col(Consultation.ended_at).is_(None), col(ConsultedDraft.at).is_not(None)
    ).join(ConsultedDraft, col(ConsultedDraft.consultation_id) == Consultation.id),
    "open_vote": _select_cluster_ids(Motion, col(Motion.state) == MotionState.OPEN),
    "paper_vote": _select_cluster_ids(
        Motion, col(Motion.state) == MotionState.OPEN, col(Motion.form) == VotingForm.PAPER
    ),
    "closed_vote": _select_cluster_ids(Motion, col(Motion.state) == MotionState.CLOSED),
    "closed_quick_vote": _select_cluster_ids(
        Motion, col(Motion.state) == MotionState.CLOSED, col(Motion.kind) == MotionKind.QUICK
    ),
    "provisional": _select_cluster_ids(Motion, col(HandCheck.is_pending)).join(
        HandCheck, col(HandCheck.motion_id) == Motion.id
    ),
    "write_up": _select_cluster_ids(
        WriteUpVersion,
        col(WriteUpVersion.state).in_(UNAPPLIED),
        col(WriteUpVersion.year).in_(YEARS),
    ),
    "revote": _select_cluster_ids(
        Motion, col(Motion.replaces_id).is_not(None) | (col(Motion.state) == MotionState.VOID)
    ),
    "inquiry": _select_cluster_ids(Inquiry, AWAITS_REPLY),
    "announcement": _select_cluster_ids(Announcement),
    "seat_request": _select_cluster_ids(
        ConsentRequest, col(ConsentRequest.state) == ConsentState.WAITING
    ),
    "correction": _select_cluster_ids(Period, col(Period.year).in_(YEARS), IS_IN_CORRECTION),
    "corrected_honour": _select_in_periods(
        TableVersion,
        col(Period.year).in_(YEARS),
        col(TableVersion.version) > 1,
        col(TableVersion.at) >= HonourProposal.at,
    ).join(
        HonourProposal,  # by the cluster too, which has an index
        (col(HonourProposal.cluster_id) == Period.cluster_id)
        & (col(HonourProposal.period_id) == Period.id),
    ),
    "outdated_dossier": select_columns(DIFFERENCES.c.year).where(
        bindparam("is_head", type_=Boolean)
    ),
}
_PROBE = select_columns(*(query.exists().label(name) for name, query in _PROBES.items()))


@dataclass(frozen=True)
class Survey:
    """Cached reads that the sources of duties share. Make a new one after any change."""

    session: Session
    cluster_ids: Sequence[int]
    now: datetime
    reader: Actor | None = None
    """With a reader, duties that cannot be theirs may be left out."""

    @property
    def years(self) -> list[int]:
        """The years that can have duties, in a cluster with either kind of year."""
        return list_nearby_years(get_local_date(self.now))

    @cached_property
    def has(self) -> Row[Any]:
        """For each name in `_PROBES`, whether any of the clusters has such a thing."""
        today = get_local_date(self.now)
        seats = self.reader.seats if self.reader else ()
        return fetch_prepared(
            self.session,
            _PROBE,
            clusters=self.cluster_ids,
            years=self.years,
            today=today,
            now=self.now,
            ended_since=today - STILL_TAKEN,
            is_head=any(Office.HEAD in seat.offices or seat.finishes for seat in seats),
        )[0]

    @cached_property
    def records(self) -> YearRecords:
        """The rows behind the clusters' calendars."""
        return load_records(self.session, self.cluster_ids, self.years, get_local_date(self.now))

    @cached_property
    def schedules(self) -> Schedules:
        """The reviews' meetings and published deadlines."""
        return build_schedules(self.records.dates, self.records.meetings, self.records.planned)

    @cached_property
    def records_by_cluster(self) -> dict[int, YearRecords]:
        """Each cluster's part of `records`."""
        return self.records.split_by_cluster()

    @cached_property
    def calendars(self) -> dict[tuple[int, int], YearCalendar]:
        """The calendars with dates, by cluster and year. Duties take their dates from these."""
        clusters = self.records_by_cluster
        today = get_local_date(self.now)
        keys = (
            (row.cluster_id, row.year)
            for row in self.records.planned
            if row.year >= row.year_kind.get_year(today) - 1
        )
        return {key: build_calendar(clusters[key[0]], *key, self.now) for key in keys}

    def find_users(self, feature: Feature) -> set[int]:
        """Return the clusters that have switched the feature on."""
        clusters = self.records.clusters
        return {row.cluster_id for row in clusters if feature in read_features(row.features)}

    def find_holders(self, office: Office) -> dict[int, list[tuple[int, date]]]:
        """Map each cluster to the units that hold the office, and since when."""
        holders: dict[int, list[tuple[int, date]]] = {}
        for row in self.records.offices:
            if row.office is office:
                holders.setdefault(row.cluster_id, []).append((row.unit_id, row.from_on))
        return holders

    @cached_property
    def outgoing_heads(self) -> dict[tuple[int, int], int]:
        """For a cluster and year, the unit that still leads it after its term."""
        today = get_local_date(self.now)
        if all(term.to_on >= today for term in self.records.heads):
            return {}
        return map_outgoing_heads(self.session, self.cluster_ids, today)

    @cached_property
    def _present_heads(self) -> dict[int, list[tuple[int, date]]]:
        return self.find_holders(Office.HEAD)

    def list_heads(self, cluster_id: int, year: int) -> list[tuple[int, date]]:
        """List the units that owe the head's duties of a year, and since when."""
        if outgoing := self.outgoing_heads.get((cluster_id, year)):
            terms = self.records.narrow(cluster_id, year).heads
            return [(outgoing, min(term.from_on for term in terms if term.unit_id == outgoing))]
        return self._present_heads.get(cluster_id, [])

    def concerns(self, *offices: Office) -> bool:
        """Return whether the reader holds one of these offices; True if there is no reader."""
        return self.reader is None or any(
            seat.list_offices(seat.finishes).intersection(offices) for seat in self.reader.seats
        )
