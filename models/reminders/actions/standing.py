"""Keep standing reminders on time: a series, or one that is counted from a review.

A series is one letter that waits for good. Whenever it is due, a copy is sent and the letter moves
on to its next time, so the button on its first receipt can always stop it.
"""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.people import access
from models.people.queries.members import list_office_people
from models.reminders.actions.requested import carry_out_units_reminder
from models.reminders.meeting_reminders import list_meeting_duties
from models.reminders.requested import (
    REQUESTED_KINDS,
    UNDATED,
    UNITS_REMINDER,
    get_needed_right,
    list_owed_things,
    read_addressees,
    read_timing,
)
from models.reminders.rules.timing import ReviewOffset, Rhythm
from models.shared.dates import (
    ZONE,
    compute_day_end,
    find_working_day_from,
    get_local_date,
    is_working,
)
from models.shared.messaging_tables import IS_WAITING, Letter, LetterState
from models.year.queries.named_reviews import load_review_date

_OF_SERIES = ("timing", "written")
"""The parameters of a series that its copies do not get."""
_COUNTED_FROM_REVIEWS = (
    select(Letter)
    .where(IS_WAITING, col(Letter.not_before) > bindparam("now"))
    .where(col(Letter.kind).in_(REQUESTED_KINDS), Letter.attempts == 0)
    .where(col(Letter.params)["timing", "cluster"].as_integer().in_(bindparam("clusters")))
    .with_for_update(skip_locked=True)
)


def follow_reviews(session: Session, cluster_ids: Sequence[int], now: datetime) -> None:
    """Move the waiting reminders that are counted from these clusters' reviews along with them.

    One whose new time has passed is due at once, and one whose conference has no day waits for it.
    Repeating it changes nothing.
    """
    letters = session.exec(_COUNTED_FROM_REVIEWS, params={"now": now, "clusters": cluster_ids})
    for letter in letters.all():
        if isinstance(offset := read_timing(letter), ReviewOffset):
            _follow_review(session, letter, offset, now)


def _follow_review(session: Session, letter: Letter, offset: ReviewOffset, now: datetime) -> None:
    review = load_review_date(session, offset.cluster, offset.year, offset.step, now)
    at = UNDATED if review.is_called_off else offset.count_from(review.at)
    if at != datetime.fromisoformat(letter.params["promised"]):
        _reschedule_letter(letter, at, now)


def carry_out_reminder(session: Session, letter: Letter, now: datetime) -> Letter | None:
    """Do what a due requested reminder asks, and return the letter to send to its owner, if any."""
    timing = read_timing(letter)
    if isinstance(timing, ReviewOffset) and "reminded" not in letter.params:
        _follow_review(session, letter, timing, now)  # the review may only just have changed
        if letter.not_before > now:
            return None

    due: Letter | None = letter
    if isinstance(timing, Rhythm):
        due = _advance_series(session, letter, timing, now)
    elif timing and letter.kind == UNITS_REMINDER and "reminded" not in letter.params:
        _pass_on(letter, _find_owner(session, letter, now))
        if _is_overtaken(session, timing, now):
            letter.params = {**letter.params, "reminded": None, "is_overtaken": True}

    if due and due.kind == UNITS_REMINDER:
        carry_out_units_reminder(session, due, now)
    return due


def _is_overtaken(session: Session, offset: ReviewOffset, now: datetime) -> bool:
    """Say whether a review has come before the reminder that was to precede it."""
    review = load_review_date(session, offset.cluster, offset.year, offset.step, now)
    return offset.count_from(review.at) < review.at <= now


def _advance_series(
    session: Session, series: Letter, rhythm: Rhythm, now: datetime
) -> Letter | None:
    """Move a due series on, and return its one copy for all the times that have passed."""
    today = get_local_date(now)
    is_for_units = series.kind == UNITS_REMINDER
    if is_for_units and not is_working(today):  # it is late, or a holiday was decreed meanwhile
        _reschedule_letter(
            series, datetime.combine(find_working_day_from(today), rhythm.hour, ZONE), now
        )
        return None

    params = {key: value for key, value in series.params.items() if key not in _OF_SERIES}
    next_at = rhythm.find_next(compute_day_end(today), on_working_days=is_for_units)
    _reschedule_letter(series, next_at, now)
    owner = _find_owner(session, series, now)
    if owner is None or (is_for_units and _is_nothing_owed(session, series, now)):
        return None

    copy = Letter(
        key=f"{series.kind}:series:{series.id}:{today}",
        kind=series.kind,
        person_id=series.person_id,
        params=params | {"next": next_at.isoformat()},
        made_at=now,
        not_before=now,
        state=LetterState.WAITING,
    )
    _pass_on(copy, owner)
    series.person_id = owner
    session.add(copy)
    session.flush()  # the announcement is stamped with the copy's id
    return copy


def _reschedule_letter(letter: Letter, at: datetime, now: datetime) -> None:
    letter.not_before = max(at, now)
    letter.params = {**letter.params, "promised": at.isoformat()}


def _find_owner(session: Session, letter: Letter, now: datetime) -> int | None:
    """Return the person who answers for a reminder today; None while nobody can.

    That is who asked for it. One for units falls to the head once the asker has lost the right.
    """
    today = get_local_date(now)
    asker = access.load_actor(session, letter.person_id or 0, today)
    if letter.kind != UNITS_REMINDER:
        return asker.person_id if asker.everywhere else None

    cluster_id = letter.params["cluster"]
    right = get_needed_right(letter.params["text"])
    if access.holds_right(asker, cluster_id, right):
        return asker.person_id
    for person_id in list_office_people(session, cluster_id, today):
        if access.holds_right(access.load_actor(session, person_id, today), cluster_id, right):
            return person_id
    return None


def _pass_on(letter: Letter, owner: int | None) -> None:
    if owner not in (None, letter.person_id):
        letter.person_id = owner
        letter.params = {**letter.params, "is_inherited": True}


def _is_nothing_owed(session: Session, series: Letter, now: datetime) -> bool:
    """Say whether a series is for units that are behind and none is, or for a past meeting."""
    addressees = read_addressees(series)
    if addressees.meeting:
        return not list_meeting_duties(session, addressees.cluster, addressees.meeting, now)
    if addressees.matter is None:
        return False
    return not list_owed_things(session, addressees.cluster, addressees.matter, now)
