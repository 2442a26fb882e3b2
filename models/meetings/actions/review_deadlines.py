"""The head plans a review by two dates, the sheets' deadline and the conference's day."""

from datetime import datetime
from functools import partial
from typing import NamedTuple

from sqlmodel import Session

from models.criteria.rules.points import (
    carry_late_days_over,
    compute_end_of_grace,
    plan_late_sheets,
)
from models.meetings.actions import meeting
from models.meetings.queries.begun_meeting import can_undo_start
from models.meetings.queries.meeting import (
    has_begun,
    lock_meeting_for_changes,
    lock_movable_meeting,
)
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.rules import MeetingField, Value, is_soon
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import enqueue_daytime_letters, enqueue_letters, recheck_reminders
from models.people.queries.members import list_member_units, list_other_people
from models.scoring.access import load_period, lock_period_with_right
from models.scoring.actions.period import move_deadline
from models.scoring.actions.time_limits import set_timer
from models.scoring.queries.period import find_period
from models.scoring.queries.sheet_deadlines import compute_late_limit
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import WrongStage
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import (
    compute_day_end,
    compute_working_day_end,
    count_days_between,
    get_local_date,
)
from models.shared.refusals import DateInPast, UnknownButton
from models.year.actions.beginning import begin_with_review
from models.year.actions.calendar import (
    invalidate_year_screens,
    lock_year,
    log_year_change,
    start_calendar,
)
from models.year.actions.conference_kind import drop_conference_dates, find_replaced_conference
from models.year.actions.conference_news import tell_groups_of_change
from models.year.actions.review_stages import keep_stages_derived
from models.year.queries.beginning import load_beginning
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import YearCalendar
from models.year.queries.conferences import ConferenceStatus
from models.year.queries.review_deadlines import FIRST_OPEN, REVIEW_OF
from models.year.refusals import (
    ConferenceTooFar,
    ConferenceTooSoon,
    DateOutsideYear,
    DueAfterMeeting,
    ScheduleOutdated,
    StepIsDone,
)
from models.year.rules.review_deadlines import (
    Deadlines,
    Milestone,
    ScheduleProposal,
    fit_late_sheets,
    propose_deadlines,
    share_later_stages,
)
from models.year.rules.steps import (
    DAYS_FOR_DOSSIER,
    DateSource,
    StepMove,
    YearStep,
    compute_allowed_days,
)
from models.year.tables import CalendarStep


class _Plan(NamedTuple):
    """The part of a `ScheduleProposal` that concerns its deadlines."""

    deadlines: Deadlines
    cuts_late_days: bool = False
    recounted_due_at: datetime | None = None


class _Due(NamedTuple):
    """The sheets' deadline that the head has just typed, and the one that binds until then."""

    typed: datetime | None
    known: datetime | None


def propose_schedule(
    session: Session,
    me: Actor,
    cluster_id: int,
    code: PeriodCode,
    conference_at: datetime,
    now: datetime,
    *,
    year: int | None = None,
    instead_of: YearStep | None = None,
    due_at: datetime | None = None,
) -> ScheduleProposal:
    """Work out the deadlines that are still open before the conference of a year's review.

    Who: the cluster's head. When: the conference lies ahead. Does: changes nothing.
    `instead_of` is the kind that the conference has had so far, and `due_at` a deadline that she
    has just typed. Refuses: NotForYou, NotYourCluster, DateInPast, DateOutsideYear,
    ConferenceTooFar, ConferenceTooSoon, DueAfterMeeting, MeetingStarted, StepIsDone,
    ReviewUnderWay, WrongStage.
    """
    review = REVIEW_OF[code]
    access.get_seat(me, cluster_id)
    year = year or choose_meeting_year(session, cluster_id, review.kind, conference_at)
    access.require_right(me, cluster_id, Right.MANAGE, year)
    _check_day(session, cluster_id, year, conference_at, now)

    calendar = load_year_calendar(session, cluster_id, year, now)
    link = calendar.get_state(review.conference).link
    move = {MeetingField.STARTS: conference_at}
    called = lock_meeting_for_changes(session, me, link.ref, move, now) if link else None
    is_movable = called is not None and can_undo_start(session, called)
    if calendar.get_state(review.conference).done and not is_movable:
        raise StepIsDone
    replaced = find_replaced_conference(calendar, review.conference, conference_at, now, instead_of)

    period = find_period(session, cluster_id, year, code)
    is_told = bool(period or list_other_people(session, me, cluster_id, get_local_date(now)))
    due = _Due(due_at, _find_known_deadline(calendar, code, is_told=is_told))
    plan = _Plan({})
    if period or due_at or calendar.is_scored(code):
        plan = _propose_remaining(calendar, code, period, conference_at, due, now)
    day = get_local_date(conference_at)
    me_then = access.load_person_as_actor(session, me.person_id, day)
    staying = {unit.unit_id for unit in list_member_units(session, cluster_id, day)}
    moved = called if called and called.starts_at != conference_at else None
    return ScheduleProposal(
        year,
        conference_at,
        plan.deadlines,
        _list_moved_deadlines(calendar, code, due.known, plan.deadlines),
        plan.cuts_late_days,
        plan.recounted_due_at,
        moves_meeting=moved is not None,
        moves_period=period is not None and _changes_limits(period, plan.deadlines),
        keeps_office=me_then is not None
        and access.holds_right(me_then, cluster_id, Right.MANAGE, year),
        leaving=tuple(name for unit, name in calendar.units.items() if unit not in staying),
        replaces=replaced,
        drops_roll=moved is not None and has_begun(moved, now),
    )


def _check_day(session: Session, cluster_id: int, year: int, at: datetime, now: datetime) -> None:
    if at <= now:
        raise DateInPast(at)
    beginning = load_beginning(session, cluster_id)
    if year > max(beginning.year, beginning.year_kind.get_year(get_local_date(now))):
        raise ConferenceTooFar(at, year)
    if year < beginning.year - 1:
        raise UnknownButton

    first, last = compute_allowed_days(year, YearStep.YEAR_REVIEW, beginning.year_kind)
    if not first <= get_local_date(at) <= last:
        raise DateOutsideYear(year, first, last)


def _find_scoring_session(
    calendar: YearCalendar, code: PeriodCode, conference_at: datetime, now: datetime
) -> datetime:
    """Return when the scores are agreed: at a preparatory meeting if one is dated in time."""
    state = calendar.get_state(YearStep.PREPARATORY)
    is_dated = code is PeriodCode.YEAR_END and (state.is_chosen or state.link is not None)
    is_in_time = state.starts_at < conference_at and propose_deadlines(state.starts_at, now)
    return state.starts_at if is_dated and is_in_time else conference_at


def _propose_remaining(
    calendar: YearCalendar,
    code: PeriodCode,
    period: Period | None,
    conference_at: datetime,
    due: _Due,
    now: datetime,
) -> _Plan:
    """Derive the deadlines of the stages that a review still has before it."""
    stage = period.stage if period else Stage.SCORING
    if due.typed and stage is not Stage.SCORING:
        raise WrongStage(stage)
    if stage not in FIRST_OPEN:
        return _Plan({})

    meeting_at = _find_scoring_session(calendar, code, conference_at, now)
    shared = propose_deadlines(meeting_at, now, FIRST_OPEN[stage])
    if not shared:
        raise ConferenceTooSoon(meeting_at)
    if stage is not Stage.SCORING:
        return _Plan(shared)
    if due.typed and due.typed <= now:
        raise DateInPast(due.typed)
    if due.typed and due.typed >= meeting_at:
        raise DueAfterMeeting(meeting_at)
    return _plan_sheets(calendar, code, period, meeting_at, due, now)


def _plan_sheets(
    calendar: YearCalendar,
    code: PeriodCode,
    period: Period | None,
    meeting_at: datetime,
    due: _Due,
    now: datetime,
) -> _Plan:
    """Choose the sheets' deadline and their late days, and derive the later stages from these.

    A known deadline stays if it precedes the meeting. An open period keeps even one that has
    passed, since units may have lost points by it.
    """
    told = calendar.reviews[code]
    known = due.known
    kept = known if known and known < meeting_at and (period or known > now) else None
    shared = propose_deadlines(meeting_at, now)
    due_at = due.typed or kept or shared[Milestone.SCORING]

    told_until = told.deadlines.get(Milestone.LATE)
    told_days = max(0, count_days_between(known, told_until)) if known and told_until else 0
    told_meeting_at = told.find_next_meeting(now)
    if told_until and due_at == known and (period or meeting_at == told_meeting_at):
        wanted = max(told_until, due_at)
    elif period:
        late_days = carry_late_days_over(told_days, period.due_at, due_at)
        wanted = compute_end_of_grace(due_at, late_days)
    elif due.typed or kept or told_days:
        wanted = plan_late_sheets(due_at)
    else:
        wanted = shared.get(Milestone.LATE, due_at)
    until = fit_late_sheets(due_at, wanted, meeting_at, now)
    if until <= now < wanted:  # late days that are running do not end in the past
        until = min(wanted, shared[Milestone.SCORING])
    if told_meeting_at and wanted == told_until and wanted < told_meeting_at < meeting_at:
        until = wanted  # putting a meeting off takes no announced day away

    is_other_day = get_local_date(due_at) != get_local_date(shared[Milestone.SCORING])
    may_recount = due_at == kept and not due.typed and now < due_at and is_other_day
    sheets_dates = {Milestone.SCORING: due_at, Milestone.LATE: until}
    return _Plan(
        sheets_dates | share_later_stages(meeting_at, max(until, now)),
        cuts_late_days=until < wanted,
        recounted_due_at=shared[Milestone.SCORING] if may_recount else None,
    )


def _find_known_deadline(
    calendar: YearCalendar, code: PeriodCode, *, is_told: bool
) -> datetime | None:
    """Return the sheets' deadline if the units were told of it, or the head has typed it."""
    sheets = calendar.get_state(REVIEW_OF[code].steps[Milestone.SCORING])
    typed = sheets.at if sheets.is_chosen else None
    return calendar.reviews[code].deadlines.get(Milestone.SCORING, typed) if is_told else typed


def _list_moved_deadlines(
    calendar: YearCalendar, code: PeriodCode, known: datetime | None, deadlines: Deadlines
) -> tuple[StepMove, ...]:
    """List the told or typed deadlines that adopting would move, so that she confirms that."""
    moves = []
    if known and Milestone.SCORING in deadlines:
        sheets = REVIEW_OF[code].steps[Milestone.SCORING]
        moves.append(StepMove(sheets, known, deadlines[Milestone.SCORING]))

    if code is PeriodCode.YEAR_END and Milestone.APPRAISAL in deadlines:
        moves += (
            StepMove(state.step, state.at, deadlines[Milestone.APPRAISAL])
            for state in map(calendar.get_state, (YearStep.CROSS, YearStep.APPRAISAL))
            if state.is_chosen and not state.done and state.link is None
        )
    return tuple(move for move in moves if move.old != move.new)


def _changes_limits(period: Period, deadlines: Deadlines) -> bool:
    """Say whether deadlines would change a limit that is running in a period."""
    if period.stage is not Stage.SCORING:
        return bool(deadlines)
    until = compute_late_limit(period.due_at, period.grace_days, period.late_until)
    return (period.due_at, until) != (deadlines[Milestone.SCORING], deadlines[Milestone.LATE])


def adopt_schedule(
    session: Session,
    me: Actor,
    cluster_id: int,
    code: PeriodCode,
    conference_at: datetime,
    shown: str,
    now: datetime,
    *,
    year: int | None,
    instead_of: YearStep | None = None,
    due_at: datetime | None = None,
    venue: str | None = None,
) -> None:
    """Adopt the proposed deadlines whose fingerprint was `shown`.

    Who: the cluster's head. When: it is still what `propose_schedule` gives. Does: writes the dates
    into the year's calendar; moves a called conference, also to a new `venue`, and the limits of
    a running period; tells everybody. A second time changes nothing. Refuses: ScheduleOutdated,
    and what `propose_schedule` refuses.
    """
    review = REVIEW_OF[code]
    propose = partial(propose_schedule, session, me, cluster_id, code, conference_at, now)
    year = propose(year=year).year
    begin_with_review(session, me, cluster_id, year, now)

    lock_year(session, cluster_id, year)
    if period := find_period(session, cluster_id, year, code):
        period = lock_period_with_right(session, me, period.id, Right.MANAGE)
    proposal = propose(year=year, instead_of=instead_of, due_at=due_at)  # now locked
    if proposal.fingerprint != shown:
        raise ScheduleOutdated

    calendar = load_year_calendar(session, cluster_id, year, now)
    if proposal.replaces:
        drop_conference_dates(session, calendar, proposal.replaces)
        calendar = load_year_calendar(session, cluster_id, year, now)
    if code is PeriodCode.MID_YEAR:  # the closing review does not come next after all
        lock_year(session, cluster_id, year).closing_chosen_on = None
    if period and proposal.moves_period:
        _move_limits(session, me, period, proposal.deadlines, now)
    has_notice = False
    if link := calendar.get_state(review.conference).link:
        has_notice = move_called_meeting(session, me, link.ref, conference_at, venue, now)
    is_new = _store_dates(session, me, calendar, _list_dates(calendar, code, proposal), now)
    if due_at:
        sheets = review.steps[Milestone.SCORING]
        session.get_one(CalendarStep, (cluster_id, year, sheets.value)).is_chosen = True
    if not (is_new or proposal.replaces):
        return
    if not proposal.deadlines:
        session.get_one(CalendarStep, (cluster_id, year, review.conference.value)).is_chosen = True
    start_calendar(session, cluster_id, year, now)

    _tell_members(session, me, calendar, code, proposal, now, has_notice=has_notice)
    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


def move_called_meeting(
    session: Session,
    me: Actor,
    meeting_id: int,
    starts_at: datetime,
    venue: str | None,
    now: datetime,
) -> bool:
    """Give a meeting a start and, unless it is None, a venue; return whether either is new.

    The invited units get one notice of both.
    """
    changes: dict[MeetingField, Value] = {MeetingField.STARTS: starts_at}
    if venue is not None:
        changes[MeetingField.PLACE] = venue
    version = lock_movable_meeting(session, me, meeting_id, now).version
    return meeting.change_meeting(session, me, meeting_id, changes, version, now)


def move_review_deadline(
    session: Session, me: Actor, period_id: int, due_at: datetime, now: datetime
) -> None:
    """Do what `move_deadline` does, and derive the later stages of a planned review again."""
    period = load_period(session, me, period_id, Right.MANAGE)
    lock_year(session, period.cluster_id, period.year)  # before the period, as when adopting
    with keep_stages_derived(session, period.cluster_id, period.year, now):
        move_deadline(session, me, period_id, due_at, now)


def _tell_members(
    session: Session,
    me: Actor,
    before: YearCalendar,
    code: PeriodCode,
    proposal: ScheduleProposal,
    now: datetime,
    *,
    has_notice: bool,
) -> None:
    """Queue the letter of the new dates. If the meeting `has_notice` of a change, that has them."""
    cluster_id = before.cluster_id
    year = proposal.year
    conference_at = proposal.conference_at
    people = list_other_people(session, me, cluster_id, get_local_date(now))
    key = f"{cluster_id}:{proposal.fingerprint}:{now.isoformat()}"
    facts = {"cluster": cluster_id, "year": year, "code": code.value, "at": now.isoformat()}

    step = REVIEW_OF[code].conference
    old = before.get_state(step)
    was_known = before.is_dated(old) or before.find_status(step, now) is ConferenceStatus.PAST
    facts["moved"] = was_known and old.starts_at != conference_at
    facts["has_notice"] = has_notice
    if old.starts_at != conference_at or old.is_called_off:
        tell_groups_of_change(session, before, step, now)

    if not proposal.deadlines:
        steps = [[step.value, conference_at.isoformat()]]
        enqueue_daytime_letters(session, now, "plan-moved", key, people, **facts, steps=steps)
    elif is_soon([conference_at], now):
        enqueue_letters(session, now, "schedule", key, people, **facts)
    else:
        enqueue_daytime_letters(session, now, "schedule", key, people, **facts)


def _move_limits(
    session: Session, me: Actor, period: Period, deadlines: Deadlines, now: datetime
) -> None:
    """Bring the limits that are running in a period in line with the deadlines."""
    period_id = period.id
    if period.stage is Stage.SCORING:
        due_at = deadlines[Milestone.SCORING]
        if due_at > now:
            move_deadline(session, me, period_id, due_at, now)
        timer = Timer.SHEETS
        until = deadlines[Milestone.LATE]
        if until == compute_late_limit(period.due_at, period.grace_days, period.late_until):
            return  # a unit's extension need not be cut
    elif period.stage is Stage.APPRAISAL:
        timer = Timer.EXPLANATIONS
        until = deadlines[Milestone.EXPLANATIONS]
    else:
        timer = Timer.OBJECTIONS
        until = deadlines[Milestone.OBJECTIONS]
    if until > now:
        set_timer(session, me, period_id, timer, until, now)


def _list_dates(
    calendar: YearCalendar, code: PeriodCode, proposal: ScheduleProposal
) -> dict[str, datetime]:
    """List the dates to store by their codes, with the steps that must move to stay in order."""
    review = REVIEW_OF[code]
    deadlines = proposal.deadlines
    steps = {review.conference: proposal.conference_at}
    if code is PeriodCode.YEAR_END:
        steps |= _list_steps_around(calendar, proposal.conference_at, deadlines)
    dates = {step.value: at for step, at in steps.items() if step not in calendar.done}
    return dates | {review.get_code(milestone): at for milestone, at in deadlines.items()}


def _list_steps_around(
    calendar: YearCalendar, conference_at: datetime, deadlines: Deadlines
) -> dict[YearStep, datetime]:
    """Date the steps that are counted from the closing conference."""
    plan = calendar.plan
    steps = {}
    if deadlines:
        steps[YearStep.GUIDANCE] = min(plan[YearStep.GUIDANCE], *deadlines.values())
        steps[YearStep.CROSS] = deadlines.get(Milestone.APPRAISAL, plan[YearStep.CROSS])
        steps[YearStep.PREPARATORY] = deadlines[Milestone.OBJECTIONS]
    if deadlines or calendar.has_dossier_after_conference:
        _, last_day = compute_allowed_days(calendar.year, YearStep.DOSSIER, calendar.year_kind)
        dossier = min(
            compute_working_day_end(conference_at, DAYS_FOR_DOSSIER), compute_day_end(last_day)
        )
        steps[YearStep.DOSSIER] = dossier
        steps[YearStep.HANDOVER] = max(plan[YearStep.HANDOVER], dossier)

    # A date that the head has typed stays, as long as it is on its side of the conference.
    for step, is_before in ((YearStep.PREPARATORY, True), (YearStep.DOSSIER, False)):
        state = calendar.get_state(step)
        if state.is_chosen and (state.starts_at <= conference_at) == is_before:
            steps.pop(step, None)
    return steps


def _store_dates(
    session: Session, me: Actor, calendar: YearCalendar, dates: dict[str, datetime], now: datetime
) -> bool:
    """Write and log the dates; return False if the calendar has them all already."""
    cluster_id = calendar.cluster_id
    year = calendar.year
    rows = [session.get(CalendarStep, (cluster_id, year, code)) for code in dates]
    before = {row.code: row.at for row in rows if row and row.source is DateSource.CALENDAR}
    is_revived = any(state.is_called_off and state.step in dates for state in calendar.steps)
    if before == dates and not is_revived:
        return False

    postponed = {row.code: row.postponed_at for row in rows if row}
    for code, at in dates.items():
        row = CalendarStep(
            cluster_id=cluster_id, year=year, code=code, at=at, by=me.person_id, set_at=now
        )
        row.is_chosen = any(x.is_chosen and (x.step, x.at) == (code, at) for x in calendar.steps)
        is_postponed = any(x.step == code and x.is_postponed_by(at, now) for x in calendar.steps)
        row.postponed_at = now if is_postponed else postponed.get(code)
        session.merge(row)
    log_year_change(
        session,
        me,
        (cluster_id, year),
        "scheduled",
        now,
        old={code: at.isoformat() for code, at in before.items()},
        new={code: at.isoformat() for code, at in dates.items()},
    )
    return True
