"""What the home screen knows of its reader and their cluster. Each fact is read at most once."""

from datetime import timedelta
from decimal import Decimal
from functools import cached_property

from handlers.reminders.duty_view import Names
from handlers.toolkit.turn import Turn
from models.meetings.tables import MeetingKind
from models.people.access import Right, has_right
from models.people.queries.members import map_unit_names
from models.pledges.actions.agreement import SIGNERS
from models.reminders.duties.ended_reviews import find_review_end
from models.reminders.queries import (
    collect_duties,
    prepare_duty_survey,
    select_own_duties,
    sort_duties_by_priority,
)
from models.scoring.access import list_entries, load_own_sheet
from models.scoring.queries.appraisal_overview import AppraisalSummary, summarize_appraisal
from models.scoring.queries.derived_periods import load_agreed_totals
from models.scoring.queries.latest_period import load_glance
from models.scoring.queries.period import find_period
from models.scoring.rules.proxy import Proxy
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import REVIEWS, Period, PeriodCode, SheetState
from models.shared.duties import Duty, DutyKind
from models.voting.queries.deciding.score_table_votes import find_approval
from models.voting.queries.write_up import SentWriteUp, list_unapplied_write_ups
from models.year.queries.calendar import build_calendar
from models.year.queries.calendar_rows import YearRecords
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.queries.current_review import pick_closing_year, pick_current_review
from models.year.queries.half_years import HalfYear
from models.year.rules.steps import USUAL, Who, YearStep

SOON = timedelta(days=14)
"""What is due later gives way to everything else that can be done."""
_LED_TO = (YearStep.PLAN, YearStep.DOSSIER, YearStep.HANDOVER)


class Situation:
    """The facts behind one drawing of the home screen."""

    def __init__(self, turn: Turn) -> None:
        session = turn.session
        seat = turn.seat
        self.turn = turn
        self.t = turn.t
        self.now = turn.now
        self.seat = seat
        self.cluster_id = seat.cluster_id
        self.is_head = has_right(seat, Right.RUN)
        self.survey = prepare_duty_survey(session, turn.me, turn.now)
        has_unit = any(held.unit_id for held in turn.me.everywhere)
        self.all_duties = collect_duties(self.survey) if has_unit else []
        """Those of all units in the reader's clusters."""
        self.open_duties = sort_duties_by_priority(
            select_own_duties(self.all_duties, turn.me, turn.now), turn.now
        )
        self.duties = tuple(duty for duty in self.open_duties if self._is_task(duty))
        self.glance = load_glance(session, seat.cluster_id, seat.unit_id, turn.now)
        self.period = self.glance.period if self.glance else None
        self.sheet = self.glance.sheet if self.glance else None

    def leads(self, year: int) -> bool:
        """Say whether the reader runs that year, as the head in office or as its outgoing one."""
        return has_right(self.seat, Right.MANAGE, year)

    @property
    def chairs(self) -> bool:
        """Whether the reader is the head in office, or still finishes her year."""
        return has_right(self.seat, Right.MANAGE, self.seat.finishes)

    @property
    def this_year(self) -> int:
        """The year to which today belongs."""
        return self.seat.year_kind.get_year(self.turn.today)

    @cached_property
    def review(self) -> HalfYear:
        """The review that is under way or next."""
        return pick_current_review(self.survey.records, self.cluster_id, self.turn.today)

    @cached_property
    def closing_year(self) -> int:
        """The year whose closing conference and dossier are at hand."""
        return pick_closing_year(self.survey.records, self.cluster_id, self.turn.today)

    @cached_property
    def write_ups(self) -> list[SentWriteUp]:
        """The write-ups of the years that the reader leads, while they are not applied."""
        if not (self.chairs and self.survey.has.write_up):
            return []
        waiting = list_unapplied_write_ups(self.turn.session, self.cluster_id)
        return [sent for sent in waiting if self.leads(sent.occasion.year)]

    def has_write_up(self, kind: MeetingKind, year: int) -> bool:
        """Say whether the reader's write-up of a meeting waits to be applied."""
        return any(
            (sent.occasion.kind, sent.occasion.year) == (kind, year) for sent in self.write_ups
        )

    def _is_task(self, duty: Duty) -> bool:
        """Leave out the head's steps that other tasks lead to in their time, and lapsed ones."""
        if duty.is_left_over:
            return False
        is_lapsed = duty.quiet_after is not None and self.now > duty.quiet_after
        if duty.is_report:  # once its review has ended, only the to-do list keeps it
            return not is_lapsed
        if not duty.is_step_of_head or duty.cluster_id != self.cluster_id:
            return True
        return duty.about["code"] not in _LED_TO and not is_lapsed

    @cached_property
    def is_period_left_over(self) -> bool:
        """Whether the latest period was never agreed, and its review has ended."""
        period = self.period
        if period is None or period.code not in REVIEWS or period.stage.is_fixed:
            return False
        return find_review_end(self.survey, self.cluster_id, period.year, period.code) is not None

    @property
    def is_period_outdated(self) -> bool:
        """Whether the latest period is of a review or year that the reader has left behind."""
        if self.period is None:
            return False
        if self.is_period_left_over:
            return True
        if self.period.year < self.this_year and self.is_head:
            return self.period.year < self.calendar.year or self.period.stage.is_fixed
        is_past = self.period.stage.is_fixed and self.period.year < self.this_year
        return is_past and self.survey.has.calendar and self.period.year < self.calendar.year

    @cached_property
    def _unit_names(self) -> dict[int, tuple[str, str]]:
        named = (self.seat.unit_id, *(duty.subject_unit_id for duty in self.open_duties))
        ids: set[int] = set(filter(None, named))
        members = {row.unit_id: (row.name, row.short_name) for row in self.survey.records.members}
        names = {unit_id: members[unit_id] for unit_id in ids & members.keys()}
        if others := sorted(ids - members.keys()):
            names |= map_unit_names(self.turn.session, others, self.turn.today)
        return names

    @property
    def unit_name(self) -> str:
        """The reader's unit; empty for an observer."""
        return self._unit_names[self.seat.unit_id][0] if self.seat.unit_id else ""

    @cached_property
    def names(self) -> Names:
        """The units that duties speak of, and the reader's other clusters."""
        others = [seat for seat in self.turn.me.seats if seat.cluster_id != self.cluster_id]
        return Names(
            {unit_id: short for unit_id, (_, short) in self._unit_names.items()},
            {seat.cluster_id: seat.cluster_name for seat in others},
            {seat.cluster_id: seat.cluster_short for seat in others},
            (*self.turn.me.seats, *self.turn.me.former),
        )

    @cached_property
    def calendar(self) -> YearCalendar:
        """The year that the cluster works on."""
        return self.get_calendar(self.review.year)

    def get_calendar(self, year: int) -> YearCalendar:
        """Return the cluster's calendar of last year, this year or the next."""
        in_force = self.survey.calendars.get((self.cluster_id, year))
        return in_force or build_calendar(self.survey.records, self.cluster_id, year, self.now)

    @cached_property
    def proxy(self) -> Proxy | None:
        """Who entered the unit's sheet on its behalf."""
        sheet = self.sheet
        if not (
            self.glance and self.glance.by_proxy and sheet and sheet.state == SheetState.SUBMITTED
        ):
            return None
        entry = list_entries(self.turn.session, sheet.period_id).get(sheet.id)
        return entry.proxy if entry else None

    @cached_property
    def appraisal(self) -> AppraisalSummary | None:
        """What the unit has been told or asked about its sheet while sheets are appraised."""
        turn = self.turn
        sheet = self.sheet
        if not (sheet and self.period and self.period.stage is Stage.APPRAISAL):
            return None
        if sheet.appraised_at is None and not self.survey.has.exchange:
            return None
        opened = load_own_sheet(turn.session, turn.me, sheet.id, turn.today)
        return summarize_appraisal(turn.session, turn.me, opened, self.now)

    @cached_property
    def table_approval(self) -> TableApproval | None:
        """What the units have said about the latest period's table; None until it is locked."""
        if self.period is None or not self.period.stage.is_fixed:
            return None
        return find_approval(self.turn.session, self.period)

    @property
    def awaits_new_vote(self) -> bool:
        """Whether the latest period's table is locked, but the units have yet to approve it."""
        return self.table_approval is not None and self.table_approval.needs_vote

    @cached_property
    def final(self) -> Decimal | None:
        """The unit's agreed total. A provisional one would take computing the whole table."""
        if not (self.sheet and self.period and self.period.stage.is_fixed) or self.awaits_new_vote:
            return None
        return load_agreed_totals(self.turn.session, self.sheet.period_id).get(self.sheet.unit_id)

    def get_records(self, year: int) -> YearRecords:
        """Return the cluster's records of last year, this year or the next."""
        return self.survey.records.narrow(self.cluster_id, year)

    def find_period(self, year: int, code: PeriodCode) -> Period | None:
        """Return one of the cluster's periods; usually it is the latest, which is at hand."""
        if self.period is None or (self.period.year, self.period.code) == (year, code):
            return self.period
        return find_period(self.turn.session, self.cluster_id, year, code)

    def find_coming_step(self) -> StepState | None:
        """Return the next step of the calendars in force that the unit has not done."""
        if not self.survey.has.calendar:
            return None
        ahead = (
            step
            for calendar in self.survey.calendars.values()
            if calendar.cluster_id == self.cluster_id
            for step in calendar.steps
            if calendar.is_coming(step, self.now) and self.seat.unit_id not in step.done_by
        )
        return min(ahead, key=lambda step: step.at, default=None)

    def is_soon(self, duty: Duty) -> bool:
        """Say whether a duty is nearly due, or others wait for it whenever it is due."""
        if duty.is_agreement and self.seat.role in SIGNERS:
            return True
        scoring = (DutyKind.SHEET, DutyKind.APPRAISAL, DutyKind.ANSWER, DutyKind.CROSS)
        return duty.kind in scoring or duty.due_at <= self.now + SOON

    def is_for_cluster(self, duty: Duty) -> bool:
        """Say whether the reader owes this as the cluster's head and not as one of its units."""
        if not (self.is_head or self.seat.finishes) or duty.is_agreement:
            return False
        if duty.kind is DutyKind.ANSWER:
            return bool(duty.about["what"] != "question")
        if duty.kind is DutyKind.DOCUMENT:
            return bool(duty.to_begin) or USUAL[YearStep(duty.about["code"])].who is Who.HEAD
        return duty.kind is DutyKind.APPRAISAL
