"""Good practices: shared by units, followed by others, commended by the head."""

from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right, find_own_unit, list_own_unit_ids, make_draft_key
from models.people.outbox import outdate_letters
from models.people.queries.year_kind import load_year_kind
from models.practices.queries import find_practice_by_key
from models.practices.refusals import OwnPractice, PracticeWithdrawn, UnitsShare
from models.practices.tables import Practice, PracticeFollower
from models.scoring.queries.period import find_period
from models.scoring.rules.evidence import clean_file_name
from models.scoring.rules.stages import Stage
from models.shared.dates import get_local_date
from models.shared.tables import insert_new
from models.shared.text import clean_line, clean_lines
from models.year.actions.change_log import log_change, tell_others
from models.year.queries.current_review import find_current_review

NAME_AT_MOST = 150
SAID_AT_MOST = 1500
RESULTS_AT_MOST = 500


@dataclass(frozen=True, slots=True)
class NewPractice:
    """A practice to share. `stamp` tells a person's drafts apart; the file is optional."""

    stamp: str
    name: str
    said: str
    results: str
    sha256: str = ""
    file_name: str = ""
    file_kind: str = ""
    file_size: int = 0


def find_practice_year(session: Session, cluster_id: int, today: date) -> int:
    """Return the year for which a practice shared today counts.

    That is last year only while the units are still scoring themselves for it.
    """
    period = find_period(session, *find_current_review(session, cluster_id, today))
    if period and period.stage is Stage.SCORING:
        return period.year
    return load_year_kind(session, cluster_id).get_year(today)


def share_practice(
    session: Session, me: Actor, cluster_id: int, draft: NewPractice, now: datetime
) -> int:
    """Share a good practice with the cluster, and return its id.

    Who: anybody of a member unit. Does: adds it to the list of the year that it counts for.
    Repeating the same draft changes nothing. Refuses: NotYourCluster, UnitsShare, NothingTyped,
    TextTooLong, HiddenCharacters.
    """
    access.get_seat(me, cluster_id)
    unit_id = find_own_unit(me, cluster_id)
    key = make_draft_key(me, draft.stamp)
    if unit_id is None:
        raise UnitsShare
    new = insert_new(
        session,
        Practice,
        cluster_id=cluster_id,
        year=find_practice_year(session, cluster_id, get_local_date(now)),
        draft=key,
        unit_id=unit_id,
        name=clean_line(draft.name, NAME_AT_MOST),
        said=clean_lines(draft.said, SAID_AT_MOST),
        results=clean_lines(draft.results, RESULTS_AT_MOST),
        sha256=draft.sha256,
        file_name=clean_file_name(draft.file_name) if draft.sha256 else "",
        file_kind=draft.file_kind,
        file_size=draft.file_size,
        by=me.person_id,
        at=now,
        commended_at=None,
        withdrawn_at=None,
    )
    practice_id = find_practice_by_key(session, key) or 0
    if new:
        thing = f"practice:{practice_id}"
        log_change(session, me, cluster_id, thing, "practice told", now, new=draft.name)
    return practice_id


def _log_practice_change(
    session: Session, me: Actor, row: Practice, verb: str, now: datetime, **facts: object
) -> None:
    log_change(session, me, row.cluster_id, f"practice:{row.id}", verb, now, **facts)


def _lock_unwithdrawn_practice(
    session: Session, me: Actor, practice_id: int, right: Right | None = None
) -> Practice:
    row = access.load_row(session, me, Practice, practice_id, right, lock=True)
    if row.withdrawn_at is not None:
        raise PracticeWithdrawn
    return row


def withdraw_practice(session: Session, me: Actor, practice_id: int, now: datetime) -> int:
    """Withdraw a good practice, and return its cluster's id.

    Who: anybody of its unit. Does: removes it from all lists and papers, and edits the sent
    messages to say so. Repeating it changes nothing. Refuses: NotYourCluster, UnitsShare.
    """
    row = access.load_row(session, me, Practice, practice_id, lock=True)
    if row.unit_id not in list_own_unit_ids(me, row.cluster_id):
        raise UnitsShare
    if row.withdrawn_at is None:
        row.withdrawn_at = now
        outdate_letters(session, "practice", practice_id)
        _log_practice_change(session, me, row, "practice withdrawn", now, old=row.name)
    return row.cluster_id


def follow_practice(
    session: Session, me: Actor, practice_id: int, now: datetime, *, wanted: bool
) -> None:
    """Follow another unit's practice (*học tập*), or stop following it.

    Who: anybody of another member unit. When: it is not withdrawn. Repeating it changes nothing.
    Refuses: NotYourCluster, UnitsShare, OwnPractice, PracticeWithdrawn.
    """
    row = _lock_unwithdrawn_practice(session, me, practice_id)
    unit_id = _require_other_unit(me, row)
    before = session.get(PracticeFollower, (practice_id, unit_id))
    if (before is not None) is wanted:
        return
    if before is None:
        insert_new(
            session,
            PracticeFollower,
            said="",
            at=now,
            practice_id=practice_id,
            unit_id=unit_id,
            by=me.person_id,
        )
    else:
        session.delete(before)
    verb = "practice followed" if wanted else "practice no longer followed"
    _log_practice_change(session, me, row, verb, now, unit_id=unit_id)


def _require_other_unit(me: Actor, row: Practice) -> int:
    unit_id = find_own_unit(me, row.cluster_id)
    if unit_id is None:
        raise UnitsShare
    if unit_id == row.unit_id:
        raise OwnPractice
    return unit_id


def report_results(session: Session, me: Actor, practice_id: int, text: str, now: datetime) -> None:
    """Record a unit's results with another's practice, which also makes it a follower.

    Who: anybody of another member unit. When: it is not withdrawn. Does: replaces the unit's
    earlier report. Refuses: as `follow_practice`, and NothingTyped, TextTooLong.
    """
    words = clean_lines(text, RESULTS_AT_MOST)
    follow_practice(session, me, practice_id, now, wanted=True)
    row = _lock_unwithdrawn_practice(session, me, practice_id)
    unit_id = _require_other_unit(me, row)
    follower = session.get_one(PracticeFollower, (practice_id, unit_id), populate_existing=True)
    if follower.said != words:
        old = follower.said
        follower.said = words
        _log_practice_change(
            session, me, row, "practice reported on", now, unit_id=unit_id, old=old, new=words
        )


def commend_practice(
    session: Session, me: Actor, practice_id: int, now: datetime, *, wanted: bool
) -> None:
    """Commend a good practice to all units, or take the commendation back.

    Who: the cluster's head. When: it is not withdrawn. Does: queues a letter to everybody else,
    once, and the conference's paper names it. Taking it back edits the sent letters. Repeating it
    changes nothing. Refuses: NotForYou, NotYourCluster, PracticeWithdrawn.
    """
    row = _lock_unwithdrawn_practice(session, me, practice_id, Right.RUN)
    if (row.commended_at is not None) is wanted:
        return
    row.commended_at = now if wanted else None
    if wanted:
        tell_others(session, me, row.cluster_id, "practice", practice_id, now, practice=practice_id)
    outdate_letters(session, "practice", practice_id)
    verb = "practice commended" if wanted else "practice no longer commended"
    _log_practice_change(session, me, row, verb, now)
