"""What the head does with the year's calendar.

A step is done when its task is done, and the head can tick it off only if the program has no task
for it.
"""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from sqlmodel import Session, delete

from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_joined_people, list_office_people
from models.people.tables import EmulationYear
from models.scoring.actions import cross_round
from models.scoring.actions import period as period_act
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast
from models.shared.tables import insert_new
from models.shared.text import clean_lines
from models.shared.topic_names import make_cluster_topic
from models.year.actions.conference_kind import drop_conference_dates, find_replaced_conference
from models.year.actions.conference_news import announce_cancellation, tell_groups_of_change
from models.year.actions.review_stages import keep_stages_derived
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import LinkKind, YearCalendar
from models.year.queries.conferences import CONFERENCE_OF
from models.year.refusals import (
    DateOutsideYear,
    StepHasMeeting,
    StepIsDerived,
    StepIsDone,
    StepMovedMeanwhile,
    StepsOutOfOrder,
)
from models.year.rules.steps import (
    USUAL,
    DateSource,
    MoveMode,
    StepMove,
    Who,
    YearStep,
    apply_moves,
    compute_allowed_days,
    compute_usual_moment,
    find_disorder,
    find_unordered,
    list_move_changes,
    place_dossier,
)
from models.year.tables import CalendarStep, StepDone

THEME_AT_MOST = 500


def lock_year(session: Session, cluster_id: int, year: int) -> EmulationYear:
    """Lock and return the year's row, creating it if needed.

    The head's actions call this before they change a calendar, so that changes run one at a time.
    """
    insert_new(
        session, EmulationYear, cluster_id=cluster_id, year=year, theme=None, planned_at=None
    )
    return session.get_one(
        EmulationYear, (cluster_id, year), with_for_update=True, populate_existing=True
    )


def log_year_change(
    session: Session, me: Actor, key: tuple[int, int], verb: str, now: datetime, **facts: object
) -> None:
    """Add a line to the audit log about the year that `key` names as (cluster id, year)."""
    thing = f"year:{key[0]}:{key[1]}"
    write_audit_entry(session, now, verb, thing, person_id=me.person_id, cluster_id=key[0], **facts)


def invalidate_year_screens(session: Session, me: Actor, cluster_id: int) -> None:
    """Invalidate the screens about the cluster after a change to its year."""
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)


def start_calendar(session: Session, cluster_id: int, year: int, now: datetime) -> None:
    """Store the dates that a year shows, so that its steps are owed from now on.

    The first chosen date does this, and so does the clock for a year that inherits dates. A second
    time changes nothing.
    """
    session.flush()  # the calendar is read with the dates that were just set
    row = lock_year(session, cluster_id, year)
    if row.planned_at is not None:
        return

    calendar = load_year_calendar(session, cluster_id, year, now)
    for state in (*calendar.steps, *calendar.hidden):
        # A linked step falls back on this date if its period or meeting is cancelled.
        at = state.at if state.is_suggested else state.usual_at
        is_inherited = state.source is DateSource.LAST_YEAR
        if is_inherited or at != compute_usual_moment(state.step, year, calendar.year_kind):
            insert_new(
                session,
                CalendarStep,
                cluster_id=cluster_id,
                year=year,
                code=state.step.value,
                at=at,
                set_at=now,
                is_chosen=False,
                source=DateSource.LAST_YEAR if is_inherited else DateSource.USUAL,
            )
    row.planned_at = now
    row.is_tentative = True
    session.flush()  # the caller may read the calendar again


def set_date(
    session: Session, me: Actor, key: tuple[int, int], step: YearStep, at: datetime, now: datetime
) -> None:
    """Insert or update a step's date.

    The caller has checked the head's right and the order of the dates, and has locked the year.
    """
    row = session.get(CalendarStep, (*key, step.value))
    if row is None:
        cluster_id, year = key
        row = CalendarStep(
            cluster_id=cluster_id, year=year, code=step.value, at=at, by=me.person_id, set_at=now
        )
        session.add(row)
    row.at = at
    row.by = me.person_id
    row.set_at = now
    row.source = DateSource.CALENDAR
    row.cancelled_at = None


# -- the theme -------------------------------------------------------------------------------------


def set_theme(
    session: Session, me: Actor, cluster_id: int, year: int, typed: str, now: datetime
) -> None:
    """Give the year its theme.

    Who: the cluster's head. Does: everybody sees it on the calendar.
    Refuses: NotForYou, NotYourCluster, NothingTyped, TextTooLong.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    theme = clean_lines(" ".join(typed.split()), THEME_AT_MOST)
    row = lock_year(session, cluster_id, year)
    if row.theme == theme:
        return
    log_year_change(session, me, (cluster_id, year), "theme", now, old=row.theme, new=theme)
    row.theme = theme
    invalidate_year_screens(session, me, cluster_id)


# -- marking steps as done -------------------------------------------------------------------------


def set_done(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    step: YearStep,
    *,
    done: bool,
    now: datetime,
) -> None:
    """Mark a step of the head as done or not done.

    Who: the cluster's head. Does: stores the mark, which stops or resumes the reminders. Repeating
    it changes nothing. Refuses: NotForYou, NotYourCluster.
    """
    unit_id = access.require_right(me, cluster_id, Right.MANAGE, year).unit_id or 0
    if not store_step_mark(session, me, (cluster_id, year, step, unit_id), done=done, now=now):
        return
    verb = "step-done" if done else "step-undone"
    log_year_change(session, me, (cluster_id, year), verb, now, unit_id=unit_id, part=step.value)
    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


def store_step_mark(
    session: Session, me: Actor, key: tuple[int, int, YearStep, int], *, done: bool, now: datetime
) -> bool:
    """Insert or delete the mark that a step is done, and return whether anything changed.

    `key` is (cluster id, year, step, unit id). The caller has checked the actor's right.
    """
    cluster_id, year, step, unit_id = key
    where = {"cluster_id": cluster_id, "year": year, "code": step.value, "unit_id": unit_id}
    if done:
        return insert_new(session, StepDone, **where, by=me.person_id, at=now)
    if USUAL[step].who is Who.HEAD:
        del where["unit_id"]  # an earlier head's unit may have marked it
    return session.connection().execute(delete(StepDone).filter_by(**where)).rowcount > 0


# -- moving steps ----------------------------------------------------------------------------------


_CONCERN_ALL = {*CONFERENCE_OF, *(step for step in YearStep if USUAL[step].who is Who.UNITS)}
"""The meetings, which all units attend, and the units' own steps."""


def list_step_changes(
    calendar: YearCalendar, step: YearStep, at: datetime, now: datetime, *, along: bool
) -> tuple[StepMove, ...]:
    """Return the changes that moving a step causes, with its followers if `along`.

    Only the step's own date is checked, not the order: see `require_order`. Raises StepIsDone,
    StepIsDerived, StepHasMeeting, DateInPast, DateOutsideYear.
    """
    state = calendar.get_state(step)
    if not state.done and state.link is not None and state.link.kind is LinkKind.MEETING:
        raise StepHasMeeting(state.at)
    if not state.movable:
        raise StepIsDone
    if not calendar.can_move(state):
        raise StepIsDerived
    if at <= now:
        raise DateInPast(at)
    _require_within(calendar, step, at)
    if state.is_called_off and at == state.at:
        return (StepMove(step, at, at),)
    changes = list_move_changes(
        calendar.plan, step, at, calendar.fixed, along=along, year_kind=calendar.year_kind
    )
    return _take_dossier_along(calendar, changes) if along else changes


def _take_dossier_along(
    calendar: YearCalendar, changes: tuple[StepMove, ...]
) -> tuple[StepMove, ...]:
    """Keep a dossier that follows the conference behind it when the conference is put off."""
    dossier = calendar.get_state(YearStep.DOSSIER)
    plan = apply_moves(calendar.plan, changes)
    is_overtaken = find_unordered(calendar.plan) and not find_unordered(plan)
    if not is_overtaken or dossier.done or any(change.step is dossier.step for change in changes):
        return changes
    at = place_dossier(plan, calendar.year, has_preparatory=False, year_kind=calendar.year_kind)
    return (*changes, StepMove(dossier.step, dossier.at, at))


def require_order(calendar: YearCalendar, changes: Sequence[StepMove]) -> None:
    """Refuse changes that put two steps out of order, or one outside its year.

    Raises StepsOutOfOrder, DateOutsideYear.
    """
    plan = apply_moves(calendar.plan, changes)
    wrong = find_disorder(plan, [change.step for change in changes], calendar.unordered)
    if wrong is not None:
        fixed = wrong[0] if wrong[1] in {change.step for change in changes} else wrong[1]
        raise StepsOutOfOrder(*wrong, plan[fixed])
    for change in changes:
        _require_within(calendar, change.step, change.new)


def _require_within(calendar: YearCalendar, step: YearStep, at: datetime) -> None:
    first, last = compute_allowed_days(calendar.year, step, calendar.year_kind)
    if not first <= get_local_date(at) <= last:
        raise DateOutsideYear(calendar.year, first, last)


def list_move_modes(
    calendar: YearCalendar, step: YearStep, at: datetime, now: datetime
) -> dict[MoveMode, tuple[StepMove, ...]]:
    """Return the valid ways to move a step, with its followers or alone, and their changes.

    A way that would leave the year out of order is omitted. If both would, or both are equal, only
    `ALONE` is returned. Raises what `list_step_changes` raises.
    """
    alone = list_step_changes(calendar, step, at, now, along=False)
    along = list_step_changes(calendar, step, at, now, along=True)
    changes_by_way = {}
    for way, changes in ((MoveMode.ALONG, along), (MoveMode.ALONE, alone)):
        with suppress(StepsOutOfOrder, DateOutsideYear):
            require_order(calendar, changes)
            changes_by_way[way] = changes
    return changes_by_way if changes_by_way and along != alone else {MoveMode.ALONE: alone}


def move_step(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    step: YearStep,
    at: datetime,
    shown: Sequence[StepMove],
    now: datetime,
) -> tuple[StepMove, ...]:
    """Move a step exactly as was `shown`, and return the changes.

    Who: the cluster's head. When: the step is not done, the new date lies ahead, and `shown` is
    still what would change. Does: moves the step and the followers shown, and with them the
    deadline of an open period or round; tells those concerned.
    Repeating it changes nothing. Refuses: NotForYou, NotYourCluster, StepIsDone, StepHasMeeting,
    StepIsDerived, DateInPast, DateOutsideYear, StepsOutOfOrder, StepMovedMeanwhile, ReviewUnderWay.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    lock_year(session, cluster_id, year)
    calendar = load_year_calendar(session, cluster_id, year, now)
    has_dates = all(calendar.plan[change.step] == change.new for change in shown)
    if shown and has_dates and not calendar.get_state(step).is_called_off:
        return ()
    changes = list_step_changes(calendar, step, at, now, along=len(shown) > 1)
    if not changes:
        return ()
    if tuple(shown) != changes:
        raise StepMovedMeanwhile
    if len(changes) > 1:  # one step may be out of order: the head was warned
        require_order(calendar, changes)

    if replaced := find_replaced_conference(calendar, step, at, now):
        drop_conference_dates(session, calendar, replaced)
    with keep_stages_derived(session, cluster_id, year, now):
        for change in changes:
            _write_step(session, me, calendar, change, now)
        session.flush()  # a step that had its usual date has only just got a row
        if stored := session.get(CalendarStep, (cluster_id, year, step.value)):
            stored.is_chosen = True
    start_calendar(session, cluster_id, year, now)
    _tell_of_moved_steps(session, me, calendar, step, changes, now)
    for change in changes:
        if change.step in CONFERENCE_OF:
            tell_groups_of_change(session, calendar, change.step, now)
    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)
    return changes


def drop_preparatory_date(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> None:
    """Take back the date that the head has given the preparatory meeting.

    Who: the cluster's head. When: the meeting is not called and the year can do without it; else
    nothing changes. Does: ends its reminders, and tells everybody. Refuses: NotForYou,
    NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    lock_year(session, cluster_id, year)
    calendar = load_year_calendar(session, cluster_id, year, now)
    if not calendar.can_drop_preparatory:
        return
    row = session.get_one(CalendarStep, (cluster_id, year, YearStep.PREPARATORY.value))
    log_year_change(
        session, me, (cluster_id, year), "undated-step", now, part=row.code, old=row.at.isoformat()
    )
    with keep_stages_derived(session, cluster_id, year, now):
        session.delete(row)
    announce_cancellation(session, me, calendar, YearStep.PREPARATORY, now)
    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


def _write_step(
    session: Session, me: Actor, calendar: YearCalendar, change: StepMove, now: datetime
) -> None:
    key = (calendar.cluster_id, calendar.year)
    link = calendar.get_state(change.step).link
    if link is not None and link.kind is LinkKind.PERIOD:
        period_act.move_deadline(session, me, link.ref, change.new, now)
    elif link is not None:
        cross_round.move_round(session, me, link.ref, change.new, now)
    else:
        set_date(session, me, key, change.step, change.new, now)
        if calendar.get_state(change.step).is_postponed_by(change.new, now):
            session.flush()  # its row may be new
            session.get_one(CalendarStep, (*key, change.step.value)).postponed_at = now
    log_year_change(
        session,
        me,
        key,
        "moved-step",
        now,
        part=change.step.value,
        old=change.old.isoformat(),
        new=change.new.isoformat(),
    )


def _tell_of_moved_steps(
    session: Session,
    me: Actor,
    calendar: YearCalendar,
    step: YearStep,
    changes: Sequence[StepMove],
    now: datetime,
) -> None:
    """Queue one letter to each person whose steps have moved, except the actor.

    The key includes the step, because presses that were fetched together have the same `now`.
    """
    told = [change for change in changes if calendar.get_state(change.step).link is None]
    common = [change for change in told if change.step in _CONCERN_ALL]
    today = get_local_date(now)
    heads = list_office_people(session, calendar.cluster_id, today)
    everybody = list_joined_people(session, calendar.cluster_id, today)
    for people, theirs in (
        (heads, told),
        ([person_id for person_id in everybody if person_id not in heads], common),
    ):
        if theirs:
            enqueue_letters(
                session,
                now,
                "plan-moved",
                f"{calendar.cluster_id}:{calendar.year}:{step.value}:{now.isoformat()}",
                [person_id for person_id in people if person_id != me.person_id],
                cluster=calendar.cluster_id,
                year=calendar.year,
                steps=[[change.step.value, change.new.isoformat()] for change in theirs],
            )
