"""Load all the reminders that a person will get or has ordered, for the card of `/reminders`.

The head and the secretary see those of the whole cluster. Anybody else sees those that reach her.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum

from sqlmodel import Session

from models.autopilot.queries.reviews import Review
from models.people import access
from models.people.access import Actor, Right, Seat
from models.reminders.forecast import foresee_opening, list_running_reviews, load_forecast
from models.reminders.meeting_reminders import list_meeting_duties
from models.reminders.requested import (
    UNDATED,
    PendingReminder,
    are_postponed,
    find_waiting_snooze,
    list_pending_reminders,
    list_units_reminders,
    select_owed_things,
)
from models.reminders.rules.plan import Planned, ReminderSnapshot, plan_reminders
from models.reminders.rules.schedule import USUAL, ReminderSchedule
from models.reminders.rules.timing import Rhythm
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.year.rules.steps import DateSource


class SheetStatus(StrEnum):
    """Whether the units are asked for a review's sheets, and if not, why."""

    OPENED = "opened"
    WILL_OPEN = "will-open"
    LEFT_TO_HEAD = "left-to-head"
    """The calendar will not open the period, but the head can."""
    NO_CRITERIA = "no-criteria"
    NO_DATE = "no-date"
    NOT_ASKED = "not-asked"
    """The cluster does without self-scoring at this review."""


@dataclass(frozen=True, slots=True)
class ComingReminder:
    """A reminder that a schedule will send, unless the head has skipped it."""

    at: datetime
    is_skipped: bool
    day_off: date | None


@dataclass(frozen=True, slots=True)
class SheetOutlook:
    """What will happen about a review's sheets."""

    status: SheetStatus
    due_at: datetime
    reminders: tuple[ComingReminder, ...] = ()
    opens_at: datetime | None = None
    asks_head_at: datetime | None = None
    """When the head will first be asked for what is missing; None if that day has come."""
    is_awaited: bool = False
    """Whether a sheet that concerns the reader is still missing."""


@dataclass(frozen=True, slots=True)
class MeetingOutlook:
    """What will happen before a review's meeting."""

    at: datetime | None
    """None while it is postponed without a date."""
    is_expected: bool = False
    reminders: tuple[ComingReminder, ...] = ()


@dataclass(frozen=True, slots=True)
class ReviewOutlook:
    """The reminders of a mid-year or year-end review."""

    year: int
    code: PeriodCode
    sheets: SheetOutlook
    meeting: MeetingOutlook | None
    """None if it is over, or the review has none."""
    lacks_date: bool


@dataclass(frozen=True, slots=True)
class TaskOutlook:
    """The reminders of anything else that is due, such as a vote."""

    duty: Duty
    reminders: tuple[ComingReminder, ...]


@dataclass(frozen=True, slots=True)
class ReminderOverview:
    """All that one person will get in a cluster, and all that she has ordered."""

    seat: Seat
    is_of_cluster: bool
    """Whether it holds the reminders of all units, and not only the reader's."""
    may_run: bool
    reviews: tuple[ReviewOutlook, ...]
    tasks: tuple[TaskOutlook, ...]
    ordered: tuple[PendingReminder, ...]
    """The requested reminders that she may cancel."""
    ordered_by_others: tuple[PendingReminder, ...]
    """Those that an office holder has ordered for units, without their words."""
    in_vain: frozenset[int] = frozenset()
    """The letter ids of those for units that come when there is nothing to remind of."""
    is_calendar_stopped: bool = False
    officers_get_more: bool = False
    """Whether she leads a unit whose officers are also reminded on other days."""
    schedules: Mapping[DutyKind, ReminderSchedule] = field(default_factory=dict)
    """The cluster's schedules for sheets and meetings, which hold even while nothing is due."""


def load_reminder_overview(
    session: Session, me: Actor, cluster_id: int, now: datetime
) -> ReminderOverview:
    """Load what the actor will be reminded of if nobody acts. Raises NotYourCluster."""
    seats = [seat for seat in me.everywhere if seat.cluster_id == cluster_id]
    seat = seats[0] if seats else access.get_seat(me, cluster_id)
    is_member = seat in me.seats  # an outside body or a former member has no part in the year
    is_of_cluster = access.holds_right(me, cluster_id, Right.REMIND)
    units = {seat.unit_id for seat in seats if seat.unit_id is not None}

    forecast = load_forecast(session, cluster_id, now)
    duties = tuple(duty for duty in forecast.duties if is_of_cluster or duty.unit_id in units)
    visible = replace(forecast, duties=duties)
    of_units = plan_reminders(visible, now)
    planned = of_units if is_of_cluster else _select_received(session, me, visible, of_units, now)

    running = list_running_reviews(session, cluster_id, now) if is_member else []
    reviews = [review for review in running if _is_shown(review, planned)]
    others = (x for x in planned if not any(_belongs_to(x.duties[0], review) for review in reviews))

    ordered = list_pending_reminders(session, me.person_id, now)
    own_letters = {reminder.letter_id for reminder in ordered}
    for_units = list_units_reminders(session, cluster_id, now)
    ordered_by_others = (
        replace(reminder, text="")
        for reminder in for_units
        if reminder.letter_id not in own_letters
        if is_of_cluster
        or (is_member and units and _will_reach(session, reminder, forecast, units))
    )
    return ReminderOverview(
        seat=seat,
        is_of_cluster=is_of_cluster,
        may_run=access.holds_right(me, cluster_id, Right.RUN),
        reviews=tuple(_describe_review(x, visible, planned, is_of_cluster) for x in reviews),
        tasks=_group_by_task(others),
        ordered=tuple(ordered),
        ordered_by_others=tuple(ordered_by_others),
        in_vain=frozenset(x.letter_id for x in for_units if not _will_reach(session, x, forecast)),
        is_calendar_stopped=any(not review.calendar.reminds_of_reviews for review in running),
        officers_get_more=not is_of_cluster and _skips_leader(me, forecast, of_units),
        schedules={
            kind: forecast.schedules.get(kind, USUAL[kind])
            for kind in (DutyKind.SHEET, DutyKind.MEETING)
        },
    )


def _select_received(
    session: Session,
    me: Actor,
    forecast: ReminderSnapshot,
    planned: Sequence[Planned],
    now: datetime,
) -> tuple[Planned, ...]:
    """Keep the reminders that reach the actor, each at the time that her quiet hours allow."""
    reader = next((x for x in forecast.people if x.person_id == me.person_id), None)
    if reader is None:
        return ()

    received = [reminder for reminder in planned if me.person_id in reminder.own]
    if snooze := find_waiting_snooze(session, me.person_id, now):
        received = [
            reminder
            for reminder in received
            if reminder.at >= snooze.not_before
            or not are_postponed(session, me.person_id, reminder.duties, reminder.at)
        ]
    delayed = (
        replace(reminder, slot=replace(reminder.slot, at=reader.skip_quiet_hours(reminder.at)))
        for reminder in received
    )
    # Her quiet hours may outlast the task, such as a meeting early in the morning.
    return tuple(x for x in delayed if x.duties[0].until is None or x.at < x.duties[0].until)


def _skips_leader(me: Actor, forecast: ReminderSnapshot, planned: Sequence[Planned]) -> bool:
    """Say whether the actor leads a unit, and some of its reminders go only to its officers."""
    is_leader = any(x.is_leader for x in forecast.people if x.person_id == me.person_id)
    shared = (x for x in planned if x.own and x.duties[0].person_id is None)
    return is_leader and any(me.person_id not in reminder.own for reminder in shared)


def _will_reach(
    session: Session,
    reminder: PendingReminder,
    forecast: ReminderSnapshot,
    units: Collection[int] = (),
) -> bool:
    """Say whether a reminder for units may come to one of these, or to any, if nobody acts."""
    addressees = reminder.addressees
    if addressees is None:
        return False
    wanted = set(units or addressees.units)
    if addressees.units:
        wanted &= set(addressees.units)
        if not wanted:
            return False
    if addressees.meeting and reminder.at != UNDATED:
        return bool(
            list_meeting_duties(session, addressees.cluster, addressees.meeting, reminder.at)
        )
    is_conditional = addressees.things or addressees.matter
    if not is_conditional or isinstance(reminder.timing, Rhythm) or reminder.at == UNDATED:
        return True

    at = reminder.at
    open_then = [x for x in forecast.duties if (x.since or at) <= at <= (x.until or at)]
    things: Sequence[str] = addressees.things
    if addressees.matter:
        things = select_owed_things(open_then, addressees.matter, at)
    owing = {duty.unit_id for duty in open_then if duty.is_among(things)}
    return bool(owing & wanted if wanted else owing)


# -- reviews ---------------------------------------------------------------------------------------


def _is_shown(review: Review, planned: Sequence[Planned]) -> bool:
    if review.is_ahead or review.calendar.awaits_date(review.code, review.now):
        return True
    return any(_belongs_to(reminder.duties[0], review) for reminder in planned)


def _belongs_to(duty: Duty, review: Review) -> bool:
    return _is_sheet_of(duty, review) or _is_meeting_of(duty, review)


def _is_sheet_of(duty: Duty, review: Review) -> bool:
    if duty.kind is not DutyKind.SHEET or duty.is_for_early_items or duty.is_optional:
        return False
    return (duty.about["year"], duty.about["code"]) == (review.calendar.year, review.code)


def _is_meeting_of(duty: Duty, review: Review) -> bool:
    """Say whether a duty is to attend a review's meeting."""
    conference = review.conference
    if duty.is_expected:
        named = duty.about["year"], duty.about["conference"]
        return named == (review.calendar.year, conference.step)
    is_of_meeting = duty.kind is DutyKind.MEETING
    return is_of_meeting and conference.link is not None and duty.ref == str(conference.link.ref)


def _describe_review(
    review: Review, forecast: ReminderSnapshot, planned: Sequence[Planned], is_of_cluster: bool
) -> ReviewOutlook:
    owed = [duty for duty in forecast.duties if _is_sheet_of(duty, review)]
    opening = foresee_opening(review)
    status = SheetStatus.WILL_OPEN if opening else _find_sheet_status(review)
    has_own_deadline = bool(owed) and not is_of_cluster
    sheets = SheetOutlook(
        status=status,
        due_at=owed[0].due_at if has_own_deadline else review.sheets.at,
        reminders=_list_by_day(x for x in planned if _is_sheet_of(x.duties[0], review)),
        opens_at=opening.opens_at if opening else None,
        asks_head_at=None if review.is_near else review.near_at,
        is_awaited=bool(owed),
    )

    meeting = _describe_meeting(review, planned)
    needs_deadline = review.awaits_opening and review.sheets.source is DateSource.USUAL
    is_postponed = meeting is not None and meeting.at is None
    lacks_date = needs_deadline or is_postponed
    return ReviewOutlook(review.calendar.year, review.code, sheets, meeting, lacks_date)


def _find_sheet_status(review: Review) -> SheetStatus:
    """Return the status of the sheets of a review that the calendar is not going to open."""
    if review.sheets.link:
        return SheetStatus.OPENED
    if not review.awaits_opening:
        return SheetStatus.NOT_ASKED
    if review.table is None:
        return SheetStatus.NO_CRITERIA
    if review.sheets.source is DateSource.USUAL:
        return SheetStatus.NO_DATE
    return SheetStatus.LEFT_TO_HEAD


def _describe_meeting(review: Review, planned: Sequence[Planned]) -> MeetingOutlook | None:
    conference = review.conference
    if review.calendar.awaits_date(review.code, review.now):
        return MeetingOutlook(None)
    if not review.calendar.is_ahead(conference.step, review.now):
        return None
    reminders = _list_by_day(x for x in planned if _is_meeting_of(x.duties[0], review))
    return MeetingOutlook(conference.starts_at, conference.is_suggested, reminders)


# -- days ------------------------------------------------------------------------------------------


def _group_by_task(planned: Iterable[Planned]) -> tuple[TaskOutlook, ...]:
    """Group reminders by what they are about, in the order of each task's first one."""
    groups: Mapping[str, list[Planned]] = defaultdict(list)
    for reminder in planned:
        groups[reminder.thing].append(reminder)
    return tuple(TaskOutlook(group[0].duties[0], _list_by_day(group)) for group in groups.values())


def _list_by_day(planned: Iterable[Planned]) -> tuple[ComingReminder, ...]:
    """Keep each day's first reminder: people in another time zone get theirs at another hour."""
    by_day: dict[date, ComingReminder] = {}
    for reminder in sorted(planned, key=lambda reminder: (reminder.held, reminder.at)):
        coming = ComingReminder(reminder.at, reminder.held, reminder.slot.day_off)
        by_day.setdefault(get_local_date(reminder.at), coming)
    return tuple(by_day[day] for day in sorted(by_day))
