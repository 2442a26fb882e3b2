"""What the head and the units do with the year's calendar."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session, col, delete

from models.people import access
from models.people.access import Actor, Right, Seat
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import joined_people, office_people, others
from models.people.refusals import NotForYou
from models.people.tables import EmulationYear
from models.scoring.actions import crossing
from models.scoring.actions import period as period_act
from models.shared.audit import note
from models.shared.days import local_date
from models.shared.refusals import DateInPast, Refusal, UnknownButton
from models.shared.tables import insert_new
from models.shared.text import many_lines
from models.year.queries.calendar import LinkKind, YearCalendar, copy_dates, year_calendar
from models.year.refusals import (
    CalendarInForce,
    CalendarNotMade,
    DateOutsideYear,
    NothingToCopy,
    StepHasMeeting,
    StepIsDone,
    StepMovedMeanwhile,
    StepsOutOfOrder,
)
from models.year.rules.steps import (
    USUAL,
    Change,
    Copied,
    Way,
    Who,
    YearStep,
    disorder,
    find_unordered,
    first_and_last_day,
    moved_plan,
    moving,
    place_dossier,
    usual_moment,
)
from models.year.tables import CalendarStep, StepDone

# -- calendar -------------------------------------------------------------------------------------
# What the cluster's head does with the year's calendar, and units saying what they have done.


THEME_AT_MOST = 500


def held(session: Session, cluster_id: int, year: int) -> EmulationYear:
    """The year's row, made if there is none, and locked: one change of a calendar at a time.

    Who: an action of the head. When: it is about to change the year. Does: locks.
    """
    insert_new(
        session, EmulationYear, cluster_id=cluster_id, year=year, theme=None, planned_at=None
    )
    return session.get_one(
        EmulationYear, (cluster_id, year), with_for_update=True, populate_existing=True
    )


def changed(session: Session, me: Actor, cluster_id: int) -> None:
    """Have the cards about the year drawn again.

    When: something has changed. Does: marks them.
    """
    invalidate_screens(session, f"cluster:{cluster_id}", but=me.chat)


def put_in_force(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> None:
    """Put the year's calendar in force.

    Who: the cluster's head. When: it is not in force yet; again, it changes nothing. Does: from now
    on everybody sees it, is told once, and is reminded of what lies ahead. Refuses: NotForYou,
    NotYourCluster.
    """
    access.require(me, cluster_id, Right.RUN)
    row = held(session, cluster_id, year)
    if row.planned_at is not None:
        return
    store_working_days(session, me, cluster_id, year, now)
    row.planned_at = now
    thing = f"year:{cluster_id}:{year}"
    note(session, now, "planned", thing, person_id=me.person_id, cluster_id=cluster_id)
    told = others(session, me, cluster_id, local_date(now))
    enqueue_letters(
        session, now, "plan-made", f"{cluster_id}:{year}", told, cluster=cluster_id, year=year
    )
    changed(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


def set_date(
    session: Session, me: Actor, key: tuple[int, int], step: YearStep, at: datetime, now: datetime
) -> None:
    """Write a step's date.

    Who: an action of the head. When: the year is held and the date is in order. Does: one row for
    each step.
    """
    row = session.get(CalendarStep, (*key, step.value))
    if row is None:
        cluster_id, year = key
        row = CalendarStep(
            cluster_id=cluster_id, year=year, code=step.value, at=at, by=me.person_id, set_at=now
        )
        session.add(row)
    row.at, row.by, row.set_at = at, me.person_id, now


def store_working_days(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> None:
    """Store the dates that the draft has shown where they differ from the fixed usual ones.

    Who: an action of the head. When: the year is held and about to come into force.
    """
    session.flush()  # the draft is read with the dates that were just set
    draft = year_calendar(session, cluster_id, year, now)
    for step in YearStep:
        at = draft.state(step).usual_at
        chosen = session.get(CalendarStep, (cluster_id, year, step.value))
        if chosen is None and at != usual_moment(step, year):
            set_date(session, me, (cluster_id, year), step, at, now)


# -- the year before, and the theme --------------------------------------------------------------


def copies(session: Session, cluster_id: int, year: int, now: datetime) -> tuple[Copied, ...]:
    """Last year's dates as this year's: those that were not the usual ones and can be taken over.

    When: this year's calendar is not in force. Does: looks. Refuses: CalendarInForce,
    NothingToCopy.
    """
    calendar = year_calendar(session, cluster_id, year, now)
    if calendar.planned_at is not None:
        raise CalendarInForce(year)
    last = year_calendar(session, cluster_id, year - 1, now)
    found = copy_dates(last, calendar)
    if not found:
        raise NothingToCopy
    return found


def copy_year(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> tuple[Copied, ...]:
    """Take last year's dates over; returns them.

    Who: the cluster's head. When: this year's calendar is not in force. Does: sets the dates that
    were not the usual ones; twice is as once. Refuses: NotForYou, NotYourCluster, CalendarInForce,
    NothingToCopy.
    """
    access.require(me, cluster_id, Right.RUN)
    held(session, cluster_id, year)
    found = copies(session, cluster_id, year, now)
    for each in found:
        set_date(session, me, (cluster_id, year), each.step, each.at, now)
    note(
        session,
        now,
        "copied-year",
        f"year:{cluster_id}:{year}",
        person_id=me.person_id,
        cluster_id=cluster_id,
        new={each.step.value: each.at.isoformat() for each in found},
    )
    changed(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)  # an appraisal is due by its step, in force or not
    return found


def set_theme(
    session: Session, me: Actor, cluster_id: int, year: int, typed: str, now: datetime
) -> None:
    """Give the year its theme.

    Who: the cluster's head. Does: everybody sees it on the calendar.
    Refuses: NotForYou, NotYourCluster, NothingTyped, TextTooLong.
    """
    access.require(me, cluster_id, Right.RUN)
    theme = many_lines(" ".join(typed.split()), THEME_AT_MOST)
    row = held(session, cluster_id, year)
    if row.theme == theme:
        return
    note(
        session,
        now,
        "theme",
        f"year:{cluster_id}:{year}",
        person_id=me.person_id,
        cluster_id=cluster_id,
        old=row.theme,
        new=theme,
    )
    row.theme = theme
    changed(session, me, cluster_id)


# -- done ----------------------------------------------------------------------------------------


def seat_for(me: Actor, cluster_id: int, step: YearStep, unit_id: int | None = None) -> Seat:
    """The seat by which I say that a step is done: the head's, or my unit's own (that one's).

    When: the step is one that is asked for. Does: looks. Refuses: NotForYou, NotYourCluster,
    UnknownButton.
    """
    if not USUAL[step].asked:
        raise UnknownButton
    if USUAL[step].who is Who.HEAD:
        return access.require(me, cluster_id, Right.RUN)
    access.seat_in(me, cluster_id)
    for seat in (me.seat, *me.seats):
        if seat is None or seat.cluster_id != cluster_id or seat.unit_id is None:
            continue
        if unit_id in (None, seat.unit_id):
            return seat
    raise NotForYou


def set_done(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    step: YearStep,
    unit_id: int | None = None,
    *,
    done: bool,
    now: datetime,
) -> None:
    """Say that my unit (that one, of several) has done its part of a step, or take that back.

    Who: the head's people for the head's steps, each unit's for the units'. When: the calendar is
    in force; what is so already changes nothing. Does: notes it, so that nobody is reminded of it
    any more (or is again). Refuses: NotForYou, NotYourCluster, CalendarNotMade, UnknownButton.
    """
    unit_id = seat_for(me, cluster_id, step, unit_id).unit_id or 0
    row = session.get(EmulationYear, (cluster_id, year))
    if row is None or row.planned_at is None:
        raise CalendarNotMade(year)
    if not _ticked(session, me, (cluster_id, year, step, unit_id), done=done, now=now):
        return
    note(
        session,
        now,
        "step-done" if done else "step-undone",
        f"year:{cluster_id}:{year}",
        person_id=me.person_id,
        unit_id=unit_id,
        cluster_id=cluster_id,
        part=step.value,
    )
    changed(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


def _ticked(
    session: Session, me: Actor, key: tuple[int, int, YearStep, int], *, done: bool, now: datetime
) -> bool:
    """Whether that changed anything."""
    cluster_id, year, step, unit_id = key
    where: dict[str, object] = {"cluster_id": cluster_id, "year": year}
    where |= {"code": step.value, "unit_id": unit_id}
    if done:
        return insert_new(session, StepDone, **where, by=me.person_id, at=now)
    if USUAL[step].who is Who.HEAD:
        del where["unit_id"]  # it may have been said by the unit that was the head before
    query = delete(StepDone).where(
        *(col(getattr(StepDone, name)) == value for name, value in where.items())
    )
    return session.connection().execute(query).rowcount > 0


# -- year moves -----------------------------------------------------------------------------------
# The head moves a step of the year, and what moves along with it.


_CONCERN_ALL = (YearStep.MID_REVIEW, YearStep.PREPARATORY, YearStep.YEAR_REVIEW)
"""Steps of the head to which everybody goes."""


def changes_of(
    calendar: YearCalendar, step: YearStep, at: datetime, now: datetime, *, along: bool
) -> tuple[Change, ...]:
    """What changes when a step moves: itself, and what moves along with it.

    When: the date lies ahead and in the year's days. Does: looks, and judges the order only of what
    can be judged alone: see `move_step`. Refuses: StepIsDone, StepHasMeeting, DateInPast,
    DateOutsideYear.
    """
    state = calendar.state(step)
    if not state.done and state.link is not None and state.link.kind is LinkKind.MEETING:
        raise StepHasMeeting(state.at)
    if not state.movable:
        raise StepIsDone
    if at <= now:
        raise DateInPast(at)
    _require_within(calendar, step, at)
    changes = moving(calendar.plan, step, at, calendar.fixed, along=along)
    return _take_dossier_along(calendar, changes) if along else changes


def _take_dossier_along(calendar: YearCalendar, changes: tuple[Change, ...]) -> tuple[Change, ...]:
    """Keep a dossier that follows the conference behind it when the conference is put off."""
    dossier, plan = calendar.state(YearStep.DOSSIER), moved_plan(calendar.plan, changes)
    is_overtaken = find_unordered(calendar.plan) and not find_unordered(plan)
    if not is_overtaken or dossier.done or any(each.step is dossier.step for each in changes):
        return changes
    at = place_dossier(plan, calendar.year, has_preparatory=False)
    return (*changes, Change(dossier.step, dossier.at, at))


def require_order(calendar: YearCalendar, changes: Sequence[Change]) -> None:
    """Refuse changes after which two steps stand the wrong way round, or one leaves its year.

    When: dates are to change. Does: looks. Refuses: StepsOutOfOrder, DateOutsideYear.
    """
    plan = moved_plan(calendar.plan, changes)
    wrong = disorder(plan, [change.step for change in changes], calendar.unordered)
    if wrong is not None:
        fixed = wrong[0] if wrong[1] in {change.step for change in changes} else wrong[1]
        raise StepsOutOfOrder(*wrong, plan[fixed])
    for change in changes:
        _require_within(calendar, change.step, change.new)


def _require_within(calendar: YearCalendar, step: YearStep, at: datetime) -> None:
    first, last = first_and_last_day(calendar.year, step)
    if not first <= local_date(at) <= last:
        raise DateOutsideYear(calendar.year, first, last)


def ways(
    calendar: YearCalendar, step: YearStep, at: datetime, now: datetime
) -> dict[Way, tuple[Change, ...]]:
    """How a step can be moved: with what has to move along, and alone.

    When: the date can be the step's. Does: looks; a way that would leave the year out of order is
    left out, and of two that are the same, the first. Refuses: what `changes_of` does; what
    `require_order` does if no way is left.
    """
    found: dict[Way, tuple[Change, ...]] = {}
    refused: list[Refusal] = []
    for way in Way:
        changes = changes_of(calendar, step, at, now, along=way is Way.ALONG)
        try:
            require_order(calendar, changes)
        except (StepsOutOfOrder, DateOutsideYear) as no:
            refused.append(no)
        else:
            found[way] = changes
    if not found:
        raise refused[-1]
    if found.get(Way.ALONG) == found.get(Way.ALONE):
        del found[Way.ALONG]
    return found


def move_step(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    step: YearStep,
    at: datetime,
    shown: Sequence[Change],
    now: datetime,
) -> tuple[Change, ...]:
    """Give a step another date, exactly as was `shown`; returns what has changed.

    Who: the cluster's head. When: the step is not done and its date lies ahead; what was shown is
    still what it would change. Does: moves it and what was shown to move along, the deadline of an
    open period or round with it; tells those whose step it is if the calendar is in force. The same
    again changes nothing. Refuses: NotForYou, NotYourCluster, StepIsDone, StepHasMeeting,
    DateInPast, DateOutsideYear, StepsOutOfOrder, StepMovedMeanwhile.
    """
    access.require(me, cluster_id, Right.RUN)
    row = held(session, cluster_id, year)
    calendar = year_calendar(session, cluster_id, year, now)
    if shown and all(calendar.plan[change.step] == change.new for change in shown):
        return ()
    changes = changes_of(calendar, step, at, now, along=len(shown) > 1)
    if not changes:
        return ()
    if tuple(shown) != changes:
        raise StepMovedMeanwhile
    require_order(calendar, changes)
    for change in changes:
        _write(session, me, calendar, change, now)
    if row.planned_at is not None:
        _tell(session, me, calendar, step, changes, now)
    changed(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)
    return changes


def _write(
    session: Session, me: Actor, calendar: YearCalendar, change: Change, now: datetime
) -> None:
    link = calendar.state(change.step).link
    if link is not None and link.kind is LinkKind.PERIOD:
        period_act.move_deadline(session, me, link.ref, change.new, now)
    elif link is not None:
        crossing.move_round(session, me, link.ref, change.new, now)
    else:
        set_date(session, me, (calendar.cluster_id, calendar.year), change.step, change.new, now)
    note(
        session,
        now,
        "moved-step",
        f"year:{calendar.cluster_id}:{calendar.year}",
        person_id=me.person_id,
        cluster_id=calendar.cluster_id,
        part=change.step.value,
        old=change.old.isoformat(),
        new=change.new.isoformat(),
    )


def _tell(
    session: Session,
    me: Actor,
    calendar: YearCalendar,
    step: YearStep,
    changes: Sequence[Change],
    now: datetime,
) -> None:
    """One letter to each whose steps have moved, but to the head who moved them.

    Its key names the step: presses that were fetched together have the same `now`.
    """
    told = [change for change in changes if calendar.state(change.step).link is None]
    common = [change for change in told if _concerns_all(change.step)]
    today = local_date(now)
    heads = office_people(session, calendar.cluster_id, today)
    everybody = joined_people(session, calendar.cluster_id, today)
    for people, theirs in (
        (heads, told),
        ([each for each in everybody if each not in heads], common),
    ):
        if theirs:
            enqueue_letters(
                session,
                now,
                "plan-moved",
                f"{calendar.cluster_id}:{calendar.year}:{step.value}:{now.isoformat()}",
                [each for each in people if each != me.person_id],
                cluster=calendar.cluster_id,
                year=calendar.year,
                steps=[[change.step.value, change.new.isoformat()] for change in theirs],
            )


def _concerns_all(step: YearStep) -> bool:
    return USUAL[step].who is Who.UNITS or step in _CONCERN_ALL
