"""Register a unit for the year: typed and confirmed by its leader, or handed in on paper."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right, holds_right, list_own_unit_ids, make_draft_key
from models.people.outbox import enqueue_daytime_letters
from models.people.queries.members import list_representatives
from models.pledges.queries.registration import (
    CONFIRM,
    UnitRegistration,
    find_registration_by_draft_key,
    load_registrations,
)
from models.pledges.refusals import LeaderConfirms, RegistrationChanged
from models.pledges.rules.agreement import AgreementItem, serialize_contents
from models.pledges.rules.registration import WHY_AT_MOST
from models.pledges.tables import Registration
from models.scoring.rules.evidence import clean_file_name
from models.shared.dates import get_local_date
from models.shared.refusals import NothingTyped
from models.shared.tables import insert_new
from models.shared.text import require_reason
from models.year.actions.calendar import store_step_mark
from models.year.actions.change_log import log_duty_change
from models.year.refusals import NotAMember
from models.year.rules.steps import YearStep


def may_confirm(me: Actor, cluster_id: int, unit_id: int) -> bool:
    """Return whether the actor is the unit's leader or substitute."""
    return any(
        (seat.cluster_id, seat.unit_id) == (cluster_id, unit_id) and seat.role in CONFIRM
        for seat in me.seats
    )


def may_type(me: Actor, cluster_id: int, unit: UnitRegistration) -> bool:
    """Return whether the actor speaks for the unit, or is the head copying its signed page."""
    return unit.unit_id in list_own_unit_ids(me, cluster_id) or _is_copying_from_paper(
        me, cluster_id, unit
    )


def _is_copying_from_paper(me: Actor, cluster_id: int, unit: UnitRegistration) -> bool:
    """Return whether the actor is the head, copying another unit's registration from paper."""
    on_paper = unit.last is not None and unit.last.sha256
    mine = unit.unit_id in list_own_unit_ids(me, cluster_id)
    return bool(on_paper) and not mine and holds_right(me, cluster_id, Right.RUN)


def counts_at_once(me: Actor, cluster_id: int, unit: UnitRegistration) -> bool:
    """Return whether a registration that the actor types for the unit needs no confirmation."""
    return may_confirm(me, cluster_id, unit.unit_id) or _is_copying_from_paper(me, cluster_id, unit)


def record_paper_registration(
    session: Session,
    me: Actor,
    place: tuple[int, int, int],
    sha256: str,
    file_name: str,
    now: datetime,
) -> None:
    """Record that a unit has registered on paper; `place` is (cluster id, year, unit id).

    Who: the cluster's head. When: the unit has no confirmed registration made in the bot. Does: it
    counts as registered, with the text that awaited its leader, if any; the head may then type what
    the page says. Repeating the same page changes nothing. Refuses: NotForYou, NotYourCluster,
    RegistrationChanged.
    """
    cluster_id, year, unit_id = place
    access.require_right(me, cluster_id, Right.RUN)
    unit = load_registrations(session, me, cluster_id, year, now).get_unit(unit_id)
    if unit.confirmed is not None and not unit.confirmed.sha256:
        raise RegistrationChanged
    if unit.last is not None and unit.last.sha256 == sha256:
        return
    titles_and_targets = unit.last.said if unit.last else ((), ())
    key = f"{unit_id}:{year}:{sha256[:32]}"
    page = {"sha256": sha256, "file_name": clean_file_name(file_name)}
    _confirm_version(
        session,
        me,
        _insert_version(session, me, place, key, titles_and_targets, "", page, now),
        now,
    )


def _insert_version(
    session: Session,
    me: Actor,
    place: tuple[int, int, int],
    key: str,
    titles_and_targets: tuple[Sequence[str], Sequence[AgreementItem]],
    why: str,
    page: Mapping[str, str],
    now: datetime,
) -> Registration:
    """Insert a version of the registration and return its row; the existing one for a known key."""
    cluster_id, year, unit_id = place
    insert_new(
        session,
        Registration,
        cluster_id=cluster_id,
        year=year,
        unit_id=unit_id,
        draft=key,
        titles=list(titles_and_targets[0]),
        targets=serialize_contents(titles_and_targets[1]),
        why=why,
        by=me.person_id,
        at=now,
        confirmed_by=None,
        confirmed_at=None,
        **page,
    )
    return session.get_one(Registration, find_registration_by_draft_key(session, key))


def register_unit(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    unit_id: int,
    idempotency_key: str,
    titles: Sequence[str],
    targets: Sequence[AgreementItem],
    now: datetime,
    why: str = "",
    expected_version: int | None = None,
) -> int:
    """Register a unit for the year, or change its registration, and return the version's id.

    Who: anybody who speaks for the unit; the head, to copy a paper registration. When: at any time;
    changing a confirmed one after the deadline needs a reason. Does: stores the text. It counts at
    once if the unit's leader or the copying head typed it; otherwise the leader is asked to confirm
    it. Repeating the same draft or text changes nothing. `expected_version` is the id of the
    version that was on screen, 0 for none. Refuses: NotYourCluster, NotAMember, NothingTyped,
    RegistrationChanged, ReasonNeeded, TextTooLong.
    """
    unit = load_registrations(session, me, cluster_id, year, now).get_unit(unit_id)
    if not may_type(me, cluster_id, unit):
        raise NotAMember
    key = make_draft_key(me, idempotency_key)
    if (before := find_registration_by_draft_key(session, key)) is not None:
        return before
    if not (titles or targets):
        raise NothingTyped
    titles_and_targets = (tuple(titles), tuple(targets))
    if unit.last and unit.last.said == titles_and_targets:
        if unit.waiting and may_confirm(me, cluster_id, unit_id):
            confirm_registration(session, me, unit.waiting.registration_id, now)
        return unit.last.registration_id
    if expected_version not in (None, unit.last.registration_id if unit.last else 0):
        raise RegistrationChanged
    why = require_reason(why, WHY_AT_MOST) if needs_reason(me, cluster_id, unit, now) else ""
    page = {"sha256": "", "file_name": ""}
    if unit.last is not None and _is_copying_from_paper(me, cluster_id, unit):
        page = {"sha256": unit.last.sha256, "file_name": unit.last.file_name}
    row = _insert_version(
        session, me, (cluster_id, year, unit_id), key, titles_and_targets, why, page, now
    )
    if counts_at_once(me, cluster_id, unit):
        _confirm_version(session, me, row, now)
    else:
        _ask_leader(session, cluster_id, unit, row.id, now)
        _log_registration_change(session, me, row, "typed", now)
    return row.id


def needs_reason(me: Actor, cluster_id: int, unit: UnitRegistration, now: datetime) -> bool:
    """Return whether the actor must give a reason for changing the unit's registration.

    That is so for a confirmed one after the deadline, unless the head is copying the signed page.
    """
    late = unit.confirmed is not None and now > unit.due_at and not unit.is_suggested
    return late and not _is_copying_from_paper(me, cluster_id, unit)


def _ask_leader(
    session: Session, cluster_id: int, unit: UnitRegistration, registration_id: int, now: datetime
) -> None:
    leaders = [
        speaker.person_id
        for speaker in list_representatives(
            session, cluster_id, get_local_date(now), unit_id=unit.unit_id
        )
        if speaker.joined and speaker.role in CONFIRM
    ]
    key = str(registration_id)
    enqueue_daytime_letters(
        session, now, "registration", key, leaders, registration=registration_id
    )


def confirm_registration(session: Session, me: Actor, registration_id: int, now: datetime) -> None:
    """Confirm the version of a unit's registration that its leader has read.

    Who: the unit's leader or substitute. When: no newer version exists. Does: it counts from now
    on, and the unit's part of the calendar's step is done. Repeating it changes nothing. Refuses:
    NotYourCluster, LeaderConfirms, RegistrationChanged.
    """
    row = access.load_row(session, me, Registration, registration_id, lock=True)
    if not may_confirm(me, row.cluster_id, row.unit_id):
        raise LeaderConfirms
    if row.confirmed_at is not None:
        return
    newer = select(Registration.id).where(
        Registration.cluster_id == row.cluster_id,
        Registration.year == row.year,
        Registration.unit_id == row.unit_id,
        col(Registration.id) > registration_id,
    )
    if session.exec(newer).first() is not None:
        raise RegistrationChanged
    _confirm_version(session, me, row, now)


def _confirm_version(session: Session, me: Actor, row: Registration, now: datetime) -> None:
    """Mark the version as confirmed, and the unit's registration step as done."""
    if row.confirmed_at is not None:
        return
    row.confirmed_by = me.person_id
    row.confirmed_at = now
    step = (row.cluster_id, row.year, YearStep.REGISTRATION, row.unit_id)
    store_step_mark(session, me, step, done=True, now=now)
    _log_registration_change(session, me, row, "registered", now)


def _log_registration_change(
    session: Session, me: Actor, row: Registration, verb: str, now: datetime
) -> None:
    counts = {"titles": len(row.titles), "targets": len(row.targets)}
    log_duty_change(
        session,
        me,
        row.cluster_id,
        f"registration:{row.id}",
        verb,
        now,
        unit_id=row.unit_id,
        new=counts,
        why=row.why,
    )
