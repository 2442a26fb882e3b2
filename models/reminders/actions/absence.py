"""Make up for an absence: a time in which no process could receive or store anything."""

from collections.abc import Iterable
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.outbox import enqueue_daytime_letters
from models.people.queries.members import office_people
from models.reminders.requested import UNITS_REMINDER, is_promised_now, read_timing
from models.scoring.queries.sheet_deadlines import sheet_closes_at, sheet_due
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import local_date
from models.shared.messaging_tables import IS_WAITING, Letter
from models.voting.actions.open_votes import extend_interrupted_votes


def make_up_for_absence(session: Session, since: datetime, now: datetime) -> None:
    """Extend votes, and put sheets' deadlines and late announcements to the head.

    Who: the scheduler, before anything is received, counted or sent. Repeating it changes nothing.
    """
    _return_late_announcements(session, since, now)
    extend_interrupted_votes(session, since, now)
    unsubmitted = select(Sheet, Period).join(Period, col(Period.id) == Sheet.period_id)
    for sheet, period in session.exec(
        unsubmitted.where(Period.stage == Stage.SCORING, Sheet.state != SheetState.SUBMITTED)
    ).all():
        ends = (sheet_due(sheet, period), sheet_closes_at(sheet, period))
        if missed := next((end.isoformat() for end in ends if since < end <= now), ""):
            heads = office_people(session, period.cluster_id, local_date(now), year=period.year)
            key = f"period:{period.id}:{missed}"
            tell_of_absence(session, since, now, key, heads, period=period.id, due=missed)


def tell_of_absence(
    session: Session,
    since: datetime,
    now: datetime,
    key: str,
    people: Iterable[int],
    **what: object,
) -> None:
    """Queue one letter for each person and `key`, about the absence and `what` it has hit."""
    times = {"since": since.isoformat(), "until": now.isoformat()}
    enqueue_daytime_letters(session, now, "absence", key, people, **times, **what)


def _return_late_announcements(session: Session, since: datetime, now: datetime) -> None:
    """Keep back words whose “mai” or “chiều nay” may have become wrong; their receipt says so."""
    due = select(Letter).where(IS_WAITING, col(Letter.not_before).between(since, now))
    for letter in session.exec(due.filter_by(kind=UNITS_REMINDER).with_for_update()).all():
        if read_timing(letter):  # its words were not written for one particular day
            continue
        is_same_day = local_date(letter.not_before) == local_date(now)
        if letter.params["text"] and not (is_same_day and is_promised_now(letter, now)):
            letter.params = {"reminded": None, "is_late": True, **letter.params}
