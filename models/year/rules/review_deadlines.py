"""The deadlines of a review, derived from two dates: the sheets' deadline and the conference."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, time, timedelta
from enum import StrEnum
from hashlib import sha256
from itertools import accumulate

from markupsafe import Markup

from models.criteria.rules.points import USUAL_LATE_DAYS, compute_end_of_grace, plan_late_sheets
from models.shared.dates import (
    compute_day_end,
    compute_working_day_end,
    count_days_between,
    get_local_date,
    is_working,
)
from models.shared.language import Language
from models.year.rules.steps import StepMove, YearStep, make_moment_at_hour


class Milestone(StrEnum):
    """The stages that lead to a conference, in order. Each has a deadline."""

    SCORING = "scoring"
    LATE = "late"
    APPRAISAL = "appraisal"
    EXPLANATIONS = "explanations"
    TABLE = "table"
    OBJECTIONS = "objections"

    @property
    def onwards(self) -> tuple[Milestone, ...]:
        """This milestone and all later ones."""
        every = tuple(Milestone)
        return every[every.index(self) :]

    def describe(self, t: Language) -> Markup:
        """Return the milestone's translated name."""
        return {
            Milestone.SCORING: t("Self-scoring"),
            Milestone.LATE: t("Late sheets accepted"),
            Milestone.APPRAISAL: t("Appraisal"),
            Milestone.EXPLANATIONS: t("Units' explanations"),
            Milestone.TABLE: t("Score table opens"),
            Milestone.OBJECTIONS: t("Objections to the score table"),
        }[self]


Deadlines = Mapping[Milestone, datetime]

USUAL_DAYS: Mapping[Milestone, int] = {
    Milestone.SCORING: 10,
    Milestone.LATE: USUAL_LATE_DAYS,
    Milestone.APPRAISAL: 5,
    Milestone.EXPLANATIONS: 3,
    Milestone.TABLE: 1,
    Milestone.OBJECTIONS: 3,
}
"""Working days for each stage. Where there are fewer, they are shared in these proportions."""
SHORTEST_STAGE = timedelta(hours=1)
_EVENING = (17,)
_HALF_DAYS = (11, 17)
_OFFICE_HOURS = (9, 10, 11, 14, 15, 16, 17)


def propose_deadlines(
    conference_at: datetime, now: datetime, first: Milestone = Milestone.SCORING
) -> dict[Milestone, datetime]:
    """Share the time before a conference among the stages from `first` on.

    Stages last whole working days if there is at least half the usual time. Otherwise there are no
    late days, and stages last half days, then office hours, and as a last resort run on days off.
    The result is empty if not even an hour is left for each stage.
    """
    # The last working day stays free for answering objections and printing.
    days = _list_slots(now, conference_at, _EVENING)[:-1]
    if 2 * len(days) >= sum(USUAL_DAYS[milestone] for milestone in first.onwards):
        shares = _share_slots(days, first.onwards)
        if Milestone.LATE in shares:
            shares[Milestone.LATE] = compute_day_end(get_local_date(shares[Milestone.LATE]))
        return shares
    stages = [milestone for milestone in first.onwards if milestone is not Milestone.LATE]
    for slots, needed in (
        (_list_slots(now, conference_at, _HALF_DAYS), 2 * len(stages)),
        (_list_slots(now, conference_at, _OFFICE_HOURS), len(stages)),
        (_list_slots(now, conference_at, _OFFICE_HOURS, days_off=True), len(stages)),
    ):
        if len(slots) >= needed:
            return _share_slots(slots, stages)
    return {}


def fit_late_sheets(
    due_at: datetime, wanted: datetime, meeting_at: datetime, now: datetime
) -> datetime:
    """Return until when late sheets can be taken, at most until `wanted`; `due_at` if not at all.

    The usual late days come before the later stages, which need an hour each. Further ones do not.
    """
    since = max(due_at, now)
    share = propose_deadlines(meeting_at, since, Milestone.LATE).get(Milestone.LATE, since)
    until = min(wanted, max(share, plan_late_sheets(since)))
    while until > since and not propose_deadlines(meeting_at, until, Milestone.APPRAISAL):
        day = get_local_date(until) - timedelta(days=1)
        until = compute_day_end(day) if day > get_local_date(due_at) else due_at
    return until


def share_later_stages(meeting_at: datetime, since: datetime) -> dict[Milestone, datetime]:
    """Share the time after the last sheet among the later stages; without any, all end together."""
    first = Milestone.APPRAISAL
    return propose_deadlines(meeting_at, since, first) or dict.fromkeys(first.onwards, meeting_at)


def _list_slots(
    start: datetime, end: datetime, hours: Sequence[int], *, days_off: bool = False
) -> list[datetime]:
    """List the moments between `start` and `end` at which a deadline may fall."""
    days = (
        get_local_date(start) + timedelta(days=n) for n in range(count_days_between(start, end) + 1)
    )
    slots = (
        make_moment_at_hour(d, time(hour))
        for d in days
        if days_off or is_working(d)
        for hour in hours
    )
    return [at for at in slots if start + SHORTEST_STAGE <= at <= end - SHORTEST_STAGE]


def _share_slots(
    slots: Sequence[datetime], stages: Sequence[Milestone]
) -> dict[Milestone, datetime]:
    """Give every stage one slot and the rest in proportion; the first gets any surplus."""
    shares = dict.fromkeys(stages, 1)
    per_day = len({at.hour for at in slots})
    usual = per_day * sum(USUAL_DAYS[stage] for stage in stages)
    for _ in range(min(len(slots), usual) - len(stages)):
        shares[min(stages, key=lambda stage: (shares[stage] + 1) / USUAL_DAYS[stage])] += 1
    shares[stages[0]] += len(slots) - sum(shares.values())
    ends = accumulate(shares.values())
    return {stage: slots[end - 1] for stage, end in zip(stages, ends, strict=True)}


@dataclass(frozen=True, slots=True)
class Schedule:
    """A review's conference, if its day is known, and the deadlines adopted for it, if any."""

    conference_at: datetime | None = None
    deadlines: Deadlines = field(default_factory=dict)
    adopted_at: datetime | None = None
    preparatory_at: datetime | None = None
    """The start of a preparatory meeting that the head has dated or called."""
    appraisal_at: datetime | None = None
    """The calendar's day for the appraisal, which counts even if no deadlines were adopted."""
    rescheduled_at: datetime | None = None
    """When the head last put off the conference, in the calendar or by its invitation."""

    def has_lapsed(self, due_at: datetime) -> bool:
        """Say whether a deadline had already passed when the conference was put off."""
        return self.rescheduled_at is not None and due_at < self.rescheduled_at

    def find_next_meeting(self, since: datetime) -> datetime | None:
        """Return the start of the first coming meeting, at which the scores are to be agreed."""
        starts = (at for at in (self.preparatory_at, self.conference_at) if at and at > since)
        return min(starts, default=None)

    def awaits_preparatory(self, now: datetime) -> bool:
        """Tell whether the day of a preparatory meeting, which agrees the scores, is not over."""
        at = self.preparatory_at
        return at is not None and get_local_date(now) <= get_local_date(at)

    def get_planned(self, milestone: Milestone, now: datetime) -> datetime | None:
        """Return the adopted deadline, if it lies between `now` and the conference, if any."""
        at = self.deadlines.get(milestone)
        if at is None or (self.conference_at and at >= self.conference_at):
            return None
        return at if now < at else None

    def fit_deadline(self, milestone: Milestone, usual: datetime, since: datetime) -> datetime:
        """Choose the deadline of a stage that begins at `since`.

        It is the adopted deadline if that can still be met, because the units were told of it. A
        review that has fallen behind, or whose `usual` deadline is too late, shares out the time
        until its next meeting. Objections get a full working day, if the meeting leaves one.
        """
        meeting_at = self.find_next_meeting(since)
        planned = self.deadlines.get(milestone)
        if planned and planned > since + SHORTEST_STAGE:
            at = planned
        elif meeting_at is None or (not self.deadlines and usual < meeting_at):
            at = usual
        else:
            shared = propose_deadlines(meeting_at, since, milestone)
            at = min(usual, shared.get(milestone, meeting_at))
        if milestone is not Milestone.OBJECTIONS or meeting_at is None:
            return at
        full_day = compute_working_day_end(since, 1)
        is_short = (
            at < make_moment_at_hour(get_local_date(full_day), time(_EVENING[0]))
            and full_day < meeting_at
        )
        return full_day if is_short else at

    def propose_deadline(self, milestone: Milestone, usual: datetime, now: datetime) -> datetime:
        """Choose a deadline to offer the head: even a published one ends by the next meeting."""
        at = self.fit_deadline(milestone, usual, now)
        return min(at, self.find_next_meeting(now) or at)

    def fit_grace_days(self, due_at: datetime, usual: int) -> int:
        """Count the late days after a deadline: those that were announced, or as many as fit."""
        if self.deadlines.get(Milestone.SCORING) == due_at:
            return max(0, count_days_between(due_at, self.deadlines.get(Milestone.LATE, due_at)))
        meeting_at = self.find_next_meeting(due_at)
        if meeting_at is None:
            return usual
        wanted = plan_late_sheets(due_at) if self.deadlines else compute_end_of_grace(due_at, usual)
        return count_days_between(due_at, fit_late_sheets(due_at, wanted, meeting_at, due_at))

    def derive_stages(self, meeting_at: datetime, now: datetime) -> Deadlines:
        """Derive the stages after the sheets for a meeting; none once self-scoring has closed."""
        last_sheet_at = self.deadlines.get(Milestone.LATE)
        if self.adopted_at is None or last_sheet_at is None:
            return {}
        return share_later_stages(meeting_at, max(last_sheet_at, now))

    def follow_meeting(self, meeting_at: datetime, now: datetime) -> Schedule:
        """Return the deadlines as they will stand if the next meeting moves to that moment."""
        if meeting_at == self.find_next_meeting(now):
            return self
        return replace(self, deadlines={**self.deadlines, **self.derive_stages(meeting_at, now)})

    def list_overruns(self, conference_at: datetime) -> list[Milestone]:
        """List the stages that end after a conference that begins at that moment."""
        return [
            milestone
            for milestone in Milestone
            if self.deadlines.get(milestone, conference_at) > conference_at
        ]


@dataclass(frozen=True, slots=True)
class ScheduleProposal:
    """Deadlines for the head to adopt, and what else adopting them changes."""

    year: int
    conference_at: datetime
    deadlines: Deadlines
    moved: tuple[StepMove, ...]
    """The deadlines that would move although the head has typed them, or the units were told."""
    cuts_late_days: bool
    """Fewer days for late sheets fit than were announced, or than are usual."""
    recounted_due_at: datetime | None
    """The deadline that the conference alone would give, if another one is kept instead."""
    moves_meeting: bool
    moves_period: bool
    keeps_office: bool
    """Whoever adopts it still heads the cluster on the day of the conference."""
    leaving: tuple[str, ...]
    """The units that are no members any more by then."""
    replaces: YearStep | None
    """The conference of another kind whose day and deadlines are removed."""
    drops_roll: bool
    """The meeting that moves has begun, and loses its attendance list."""

    @property
    def fingerprint(self) -> str:
        """A short hash of the dates, so that a button adopts only what was shown."""
        dates = [at.timestamp() for at in (self.conference_at, *self.deadlines.values())]
        return sha256(repr(dates).encode()).hexdigest()[:8]

    @property
    def leaves_no_time(self) -> bool:
        """Whether the sheets are due so late that all stages after them end together."""
        appraisal_at = self.deadlines.get(Milestone.APPRAISAL)
        return appraisal_at is not None and appraisal_at == self.deadlines[Milestone.OBJECTIONS]

    @property
    def uses_days_off(self) -> bool:
        """Whether a stage after the sheets ends on a weekend or a holiday."""
        later = Milestone.APPRAISAL.onwards
        proposed = (at for milestone, at in self.deadlines.items() if milestone in later)
        return not all(is_working(get_local_date(at)) for at in proposed)
