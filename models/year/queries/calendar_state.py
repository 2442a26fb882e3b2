"""A year's calendar and its steps, as screens and duties read them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from types import MappingProxyType

from models.meetings.tables import MeetingKind
from models.people.rules.features import Feature
from models.people.tables import ClusterKind, OpeningMode, ScoringScope
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.years import YearKind
from models.year.queries.conferences import CONFERENCE_OF, ConferenceStatus
from models.year.queries.current_review import WAITS_FOR_HEAD
from models.year.queries.review_deadlines import (
    REVIEW_OF,
)
from models.year.queries.scored_periods import is_in_scope
from models.year.rules.review_deadlines import Schedule
from models.year.rules.steps import (
    FOLLOWERS,
    USUAL,
    DateSource,
    StepMove,
    UsualStep,
    Who,
    YearStep,
    apply_moves,
    compute_meeting_start,
    find_disorder,
    find_unordered,
    is_usual,
)

MEETING_OF: Mapping[YearStep, MeetingKind] = MappingProxyType(
    {step: kind for step, kind in CONFERENCE_OF.items() if step is not YearStep.SIGNING}
)
"""The steps that are nothing but a meeting. The launch shares its step with the agreement."""
PERIOD_OF: Mapping[YearStep, PeriodCode] = MappingProxyType(
    {YearStep.MID_REPORT: PeriodCode.MID_YEAR, YearStep.YEAR_REPORT: PeriodCode.YEAR_END}
)
STEP_OF: Mapping[PeriodCode, YearStep] = MappingProxyType(
    {code: step for step, code in PERIOD_OF.items()}
)
AFTER_CONFERENCE = (YearStep.DOSSIER, YearStep.HANDOVER)
"""The steps that are counted from the closing conference, unless the head types their dates."""
_SHEETS_OF = {review.conference: STEP_OF[code] for code, review in REVIEW_OF.items()}
_ENDS_WITH = {
    step: code
    for code, review in REVIEW_OF.items()
    for step in (review.conference, *review.steps.values())
}


class LinkKind(StrEnum):
    """The kinds of object that can determine a step's date."""

    PERIOD = "period"
    ROUND = "round"
    MEETING = "meeting"


@dataclass(frozen=True, slots=True)
class Link:
    """The period, round or meeting that sets a step's date. `ref` is a period or meeting id."""

    kind: LinkKind
    ref: int
    movable: bool
    """Whether moving the step moves this date; a meeting is rescheduled on its own screen."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StepState:
    """A step of a cluster's year."""

    step: YearStep
    at: datetime
    usual_at: datetime
    done: bool
    done_by: frozenset[int] = frozenset()
    """The current members that have done their part of the step."""
    link: Link | None = None
    is_skipped: bool
    """Whether it counts as done only because the year has gone on without it."""
    is_suggested: bool
    """Whether its date is only expected, as nobody chose it for this year. It is never overdue."""
    is_chosen: bool
    """Whether the head has typed its date."""
    is_sent: bool = False
    """Whether its date is that of an agreement which the units were sent."""
    source: DateSource
    is_void: bool = False
    """Whether it is a meeting whose day does not count, as it was called off or has lapsed."""
    is_waived: bool = False
    """Whether it is a conference without a day, of a review decided without a meeting."""
    is_on_paper: bool = False
    """Whether it is a conference that is held by the head's word, which she can take back."""
    has_all_sheets: bool
    """Whether it is a self-scoring in which every unit has submitted, even if it is still open."""
    is_called_off: bool = False
    """Whether it is a conference that was cancelled; `at` is then the day that it had."""
    undated_at: datetime | None = None
    """When a review's conference was called off; None once the cluster has gone on without it."""

    @property
    def starts_at(self) -> datetime:
        """When a meeting on this date begins: at the usual hour, unless one was given."""
        return compute_meeting_start(self.at)

    @property
    def is_settled(self) -> bool:
        """Whether it was done, or the cluster has done without it."""
        return self.done or self.is_waived

    @property
    def usual(self) -> UsualStep:
        """The step's defaults, which are the same in every year."""
        return USUAL[self.step]

    @property
    def asked(self) -> bool:
        """Whether the calendar itself sends reminders for the step."""
        return self.usual.asked

    @property
    def by_units(self) -> bool:
        """Whether each unit does the step, rather than the head."""
        return self.usual.who is Who.UNITS

    def is_past(self, now: datetime) -> bool:
        """Say whether the step's day has gone by."""
        return get_local_date(self.at) < get_local_date(now)

    def is_postponed_by(self, at: datetime, now: datetime) -> bool:
        """Say whether a new date puts it off. Replacing a default that lies ahead does not."""
        has_day = self.source is not DateSource.USUAL or self.is_past(now)
        return has_day and get_local_date(at) > get_local_date(self.at)

    def is_held(self, now: datetime) -> bool:
        """Return whether the step is a meeting that has begun today and is not over."""
        is_meeting = self.link is not None and self.link.kind is LinkKind.MEETING
        return is_meeting and self.at <= now and not (self.done or self.is_past(now))

    @property
    def movable(self) -> bool:
        """Whether the step's date can be changed in the calendar."""
        return not (self.done or self.is_sent) and (self.link is None or self.link.movable)


@dataclass(frozen=True, slots=True)
class YearCalendar:
    """A cluster's year, its steps in the order of their dates."""

    cluster_id: int
    cluster_name: str
    kind: ClusterKind
    year: int
    theme: str
    planned_at: datetime | None
    steps: tuple[StepState, ...]
    units: Mapping[int, str]
    """Unit id -> short name, in the roster's order."""
    heads: frozenset[int]
    """The units that are the cluster's head today."""
    scheduled: frozenset[YearStep]
    """The conferences from which deadlines were counted backwards."""
    features: frozenset[Feature]
    hidden: tuple[StepState, ...]
    """The steps of what the cluster does without, and of meetings that it never held."""
    reviews: Mapping[PeriodCode, Schedule]
    """Each review's meetings, and the dates that bind in its unfinished stages."""
    scoring_scope: ScoringScope
    opening_mode: OpeningMode
    reminds_of_reviews: bool
    year_kind: YearKind
    launch: StepState | None
    """The launch as a conference, if the cluster has given it a day."""

    def has_begun(self, now: datetime) -> bool:
        """Say whether the year's first day has come."""
        return self.year_kind.get_first_day(self.year) <= get_local_date(now)

    @property
    def conferences(self) -> list[StepState]:
        """The steps at which the units meet, with the launch if it has a day."""
        reviews = [state for state in self.steps if state.step in MEETING_OF]
        return [self.launch, *reviews] if self.launch else reviews

    def get_conference(self, step: YearStep) -> StepState:
        """Return the state of a step as a meeting. Only the launch's differs from its step's."""
        return self.launch if self.launch and step is YearStep.SIGNING else self.get_state(step)

    def find_status(self, step: YearStep, now: datetime) -> ConferenceStatus:
        """Say whether a conference is ahead, past without word, held, or not needed."""
        if step is YearStep.SIGNING and self.launch is None:
            return ConferenceStatus.NOT_NEEDED

        state = self.get_conference(step)
        if state.done:
            return ConferenceStatus.HELD
        if state.is_waived or not self.is_planned(step):
            return ConferenceStatus.NOT_NEEDED
        return ConferenceStatus.PAST if state.is_past(now) else ConferenceStatus.AHEAD

    def can_call_off(self, step: YearStep) -> bool:
        """Say whether a review's conference or the launch has only a date, and is not held."""
        if step not in CONFERENCE_OF or step is YearStep.PREPARATORY:
            return False
        state = self.get_conference(step)
        return state.link is None and not state.is_settled and self.is_planned(step)

    def is_planned(self, step: YearStep) -> bool:
        """Say whether the cluster has such a meeting, and nothing has overtaken its date."""
        if step is YearStep.SIGNING:
            return self.launch is not None and not self.launch.is_void

        state = self.get_state(step)
        if state.link is not None:
            return True
        if state.is_void or state in self.hidden:
            return False
        if step is YearStep.PREPARATORY:
            is_own = state.source is not DateSource.USUAL
            return state.is_chosen or (is_own and self.has_preparatory)

        sheets = self.get_state(_SHEETS_OF[step])
        is_overtaken = get_local_date(sheets.at) > get_local_date(state.at)
        return not (state.is_suggested and is_overtaken)

    def is_ahead(self, step: YearStep, now: datetime) -> bool:
        """Say whether a meeting is still to come, whether or not it was called in the bot."""
        closing = self.get_state(YearStep.YEAR_REVIEW)
        if self.get_conference(step).starts_at <= now or (closing.link and closing.at <= now):
            return False
        return self.find_status(step, now) is ConferenceStatus.AHEAD

    def has_ended(self, code: PeriodCode, now: datetime) -> bool:
        """Say whether a review's conference was held, or its day has gone by without it."""
        state = self.get_state(REVIEW_OF[code].conference)
        if state.is_called_off:
            return state.is_past(now) and self.get_state(STEP_OF[code]).is_past(now)

        status = self.find_status(state.step, now)
        if status is ConferenceStatus.NOT_NEEDED:
            return state.is_waived and state.is_past(now) and self.is_planned(state.step)
        return status is not ConferenceStatus.AHEAD

    def is_behind(self, code: PeriodCode, now: datetime) -> bool:
        """Say whether a review needs no conference any more. A default day's passing is no sign."""
        state = self.get_state(REVIEW_OF[code].conference)
        has_own_day = state.source is not DateSource.USUAL
        return state.is_settled or (has_own_day and self.has_ended(code, now))

    def awaits_date(self, code: PeriodCode, now: datetime) -> bool:
        """Say whether a review's conference has lately lost its day, and may get a new one."""
        state = self.get_state(REVIEW_OF[code].conference)
        if state.undated_at is None or not self.reminds_of_reviews:
            return False
        return now <= max(state.at, state.undated_at) + WAITS_FOR_HEAD

    @property
    def has_dossier_after_conference(self) -> bool:
        """Whether the dossier has a binding date that was set to follow the closing conference."""
        dossier = self.get_state(YearStep.DOSSIER)
        is_later = dossier.at > self.get_state(YearStep.YEAR_REVIEW).at
        return YearStep.YEAR_REVIEW in self.scheduled or (is_later and not dossier.is_suggested)

    def waits_for_conference(self, state: StepState) -> bool:
        """Say whether a step cannot be done before the closing conference has a day again."""
        conference = self.get_state(YearStep.YEAR_REVIEW)
        is_counted = state.step in AFTER_CONFERENCE and state.is_suggested
        return is_counted and conference.is_called_off and not conference.is_waived

    def is_launch_day(self, state: StepState) -> bool:
        """Say whether a step's date is only the day of the launch, and no agreement's deadline."""
        return state.step is YearStep.SIGNING and self.launch is not None and not state.is_sent

    def is_scored(self, code: PeriodCode) -> bool:
        """Say whether the cluster has not chosen to do without scoring in that period."""
        return is_in_scope(self.scoring_scope, code)

    def is_optional(self, state: StepState) -> bool:
        """Return whether the year goes on without this step unless the head dates or begins it."""
        if state.is_called_off:
            return True
        if state.link or state.is_chosen:
            return False
        if state.step is YearStep.GUIDANCE or state.is_waived:
            return True
        left_out = state.step in (YearStep.CROSS, YearStep.PREPARATORY)
        return left_out and (self._follows_conference(state) or bool(find_unordered(self.plan)))

    def _follows_conference(self, state: StepState) -> bool:
        return YearStep.YEAR_REVIEW in self.scheduled or state.source is DateSource.DERIVED

    def can_move(self, state: StepState) -> bool:
        """Say whether the head can move a step. A planned review derives its appraisal's date."""
        is_derived = state.step is YearStep.APPRAISAL and YearStep.YEAR_REVIEW in self.scheduled
        return state.movable and not is_derived

    def is_undated(self, state: StepState) -> bool:
        """Return whether a meeting is called off, or is a preparatory one that nobody dated."""
        is_left_out = state.step is YearStep.PREPARATORY and self.is_optional(state)
        return state.is_called_off or (is_left_out and self._follows_conference(state))

    @property
    def can_drop_preparatory(self) -> bool:
        """Whether a preparatory meeting is dated but not called, and the year can do without it."""
        state = self.get_state(YearStep.PREPARATORY)
        is_spare = self.planned_at is None or self.is_optional(replace(state, is_chosen=False))
        return state.is_chosen and state.link is None and is_spare

    def is_dated(self, state: StepState) -> bool:
        """Return whether the head has given a meeting its day, or has called it."""
        if state.is_called_off:
            return False
        return state.is_chosen or state.link is not None or state.step in self.scheduled

    def find_review_start(self, code: PeriodCode, now: datetime) -> datetime | None:
        """Return when a review's conference begins, if the head has dated it and it lies ahead."""
        state = self.get_state(REVIEW_OF[code].conference)
        return state.starts_at if self.is_dated(state) and state.starts_at > now else None

    def find_dated_start(self, kind: MeetingKind, now: datetime) -> datetime | None:
        """Return the start of a coming meeting that the head has dated but not called yet."""
        for state in self.conferences:
            if CONFERENCE_OF[state.step] is kind and self.is_dated(state) and not state.link:
                return state.starts_at if state.starts_at > now else None
        return None

    @property
    def has_preparatory(self) -> bool:
        """Whether the head has called a preparatory meeting, or has dated one that is needed."""
        state = self.get_state(YearStep.PREPARATORY)
        is_dated = not is_usual(state.step, self.year, state.at, self.year_kind)
        return state.link is not None or (is_dated and not self.is_optional(state))

    @property
    def is_dossier_early(self) -> bool:
        """Whether the dossier is due before the only meeting that can decide what it holds."""
        dossier = self.get_state(YearStep.DOSSIER)
        review = self.get_state(YearStep.YEAR_REVIEW)
        is_before = (
            get_local_date(dossier.at) < get_local_date(review.at) and not review.is_called_off
        )
        return is_before and not (dossier.done or review.done or self.has_preparatory)

    @property
    def unordered(self) -> frozenset[YearStep]:
        """The steps exempt from order checks. In a schedule the dossier follows the conference."""
        free = self.done.union(find_unordered(self.plan), (state.step for state in self.hidden))
        if YearStep.YEAR_REVIEW not in self.scheduled:
            is_left_out = self.is_optional(self.get_state(YearStep.PREPARATORY))
            return free | {YearStep.PREPARATORY} if is_left_out else free
        optional = (state.step for state in self.steps if self.is_optional(state))
        return free | {YearStep.DOSSIER, *optional}

    def find_misplaced(
        self, now: datetime, changes: Sequence[StepMove] = ()
    ) -> tuple[YearStep, YearStep] | None:
        """Find two coming steps whose dates are out of order, and return them in their proper one.

        With `changes`, only a pair that these would cause.
        """
        if not changes and self.is_dossier_early and self.get_state(YearStep.DOSSIER).at > now:
            return YearStep.YEAR_REVIEW, YearStep.DOSSIER
        plan = apply_moves(self.plan, changes)
        moved = {change.step for change in changes}
        ahead = (x for x in self.steps if x.at > now or x.is_held(now))
        coming = {x.step for x in ahead if not (x.done or self.is_optional(x))}
        if moved & _SHEETS_OF.keys():  # expected dates will follow the conference
            coming -= {x.step for x in self.steps if x.is_suggested and x.step not in _SHEETS_OF}
        if moved and self.planned_at is None:  # choosing the year's first date is its planning
            coming.discard(YearStep.PLAN)
        ignored = {*YearStep} - coming - moved | find_unordered(plan)
        return find_disorder(plan, moved or coming, ignored)

    def has_lapsed(self, state: StepState, now: datetime) -> bool:
        """Return whether a step that is not done has lapsed, so that nobody is asked for it.

        Its date came before the calendar was in force, or the date is past and the step is optional
        or the launch, or its review has ended or was put off, or a following step took place
        without it.
        """
        if state.done:
            return False
        review_code = _ENDS_WITH.get(state.step)
        has_ended = review_code is not None and self.has_ended(review_code, now)
        if has_ended or self.is_optional(state) or self.is_launch_day(state):
            return state.at <= now
        if review_code and not state.by_units and self.reviews[review_code].has_lapsed(state.at):
            return True
        followed = not state.asked and any(
            after in self.done for after in FOLLOWERS.get(state.step, ())
        )
        if state.step is YearStep.PREPARATORY:  # the dossier may still be on its way then
            review = self.get_state(YearStep.YEAR_REVIEW)
            followed = followed or (review.link is not None and review.at <= now)
        return state.at <= (self.planned_at or now) or (followed and state.at <= now)

    def waits_for_sheets(self, state: StepState) -> bool:
        """Say whether the sheets are due so late that their appraisal cannot begin by its date.

        It is then neither next nor overdue, and gets a new date when the scoring is closed.
        """
        if state.step is not YearStep.APPRAISAL:
            return False
        sheets = self.get_state(YearStep.YEAR_REPORT)
        return not sheets.done and state.at <= sheets.at

    def is_coming(self, state: StepState, now: datetime) -> bool:
        """Say whether a step is required and can be done by a date that is still ahead."""
        if state.done or state.at <= now:
            return False
        is_waiting = self.waits_for_sheets(state) or self.waits_for_conference(state)
        return not (self.is_optional(state) or is_waiting)

    def find_current_step(self, now: datetime) -> StepState | None:
        """Return the current step: the first one that is under way or still ahead."""
        waiting = (
            state
            for state in self.steps
            if not (state.is_settled or self.has_lapsed(state, now) or self.waits_for_sheets(state))
        )
        return next((state for state in waiting if state.link or state.at >= now), None)

    def list_overdue(self, now: datetime) -> tuple[StepState, ...]:
        """Return the steps whose chosen date has passed and which nobody has done or begun.

        Cross-scoring is the head's choice: where no round was opened, nothing is missing.
        """
        return tuple(
            state
            for state in self.steps
            if state.at < now
            and state.step is not YearStep.CROSS
            and not self.waits_for_sheets(state)
            and not (state.done or state.link or state.is_suggested or self.has_lapsed(state, now))
        )

    def get_position(self, state: StepState) -> int:
        """Return the step's position in the year, counted from 1."""
        return self.steps.index(state) + 1

    def get_state(self, step: YearStep) -> StepState:
        """Return the state of a step, even of a hidden one."""
        return next(state for state in (*self.steps, *self.hidden) if state.step is step)

    @property
    def plan(self) -> dict[YearStep, datetime]:
        """Each step's date."""
        return {state.step: state.at for state in (*self.steps, *self.hidden)}

    @property
    def done(self) -> frozenset[YearStep]:
        """The steps that are done."""
        return frozenset(state.step for state in self.steps if state.done)

    @property
    def fixed(self) -> frozenset[YearStep]:
        """The steps that never move along with another step."""
        return frozenset(state.step for state in self.steps if not state.movable).union(
            self.scheduled, self.unordered
        )
