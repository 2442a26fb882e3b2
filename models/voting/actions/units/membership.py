"""The head adds, renames, merges and ends units, without disturbing any vote."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from itertools import product

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.meetings.queries.meeting import list_invited_ids
from models.meetings.tables import Invitee, Meeting
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.actions.consent import require_consent
from models.people.actions.mandates import log_seat_change
from models.people.actions.seat_notices import Cause, announce_start
from models.people.actions.units import revert_edits, write_change
from models.people.outbox import enqueue_daytime_letters, invalidate_screens, recheck_reminders
from models.people.queries.consent import list_past_holders
from models.people.queries.members import list_member_units, list_other_people, map_unit_codes
from models.people.queries.unit_changes import list_changes, list_terms
from models.people.refusals import ChangeBuiltOn
from models.people.rules.consent import ConsentKind, SeatChange
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import ConsentRequest, Mandate, Membership, Office, UnitChange
from models.pledges.actions.agreement import settle_agreement
from models.record.actions import append_entry
from models.record.tables import RecordEntry
from models.scoring.actions.membership import align_sheets
from models.scoring.actions.score_table.departures import set_unranked
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic, make_group_topic
from models.voting.queries.units.membership import check_change, is_built_on
from models.year.queries.working_years import find_working_year

_AS_HEAD = {"office": Office.HEAD.value}


def change_units(
    session: Session,
    me: Actor,
    cluster_id: int,
    request: UnitRequest,
    now: datetime,
    consent: ConsentRequest | None = None,
) -> UnitChange:
    """Add, rename, merge or end a unit from the request's day on.

    Who: the cluster's head. When: the day is after every vote and meeting of the units concerned.
    Does: changes memberships, names, offices and seats; brings sheets and coming meetings in line;
    logs it and tells everybody. The same request again changes nothing. Refuses: NotForYou,
    NotYourCluster, DayOutOfRange, UnitHasLeft, UnitNameTaken, UnitIsShared, HeadCannotLeave,
    ConsentNeeded.
    """
    access.require_right(me, cluster_id, Right.RUN)
    latest = lock_unit_changes(session, cluster_id)
    if latest and latest.request == request.serialize():
        return latest
    effects = check_change(session, me, cluster_id, request, now)
    if request.leaving:
        gains = request.other_id and access.list_own_unit_ids(me, cluster_id) & {*request.leaving}
        seats = SeatChange(
            kind=ConsentKind.UNITS,
            cluster_id=cluster_id,
            asked_by=me.person_id,
            units=list(request.unit_ids),
            mandate_id=None,
            person_id=me.person_id if gains else None,
            details=request.serialize(),
        )
        require_consent(session, seats, now, consent)
    last_seat = session.exec(select(func.max(Mandate.id))).one() or 0
    told = list_other_people(session, me, cluster_id, get_local_date(now))
    meetings = _list_general_meetings(session, cluster_id, now)
    passed_terms = _list_passing_head_terms(session, cluster_id, request)
    unit_id, edits = write_change(session, me, cluster_id, request, get_local_date(now))
    gained = select(Mandate).where(
        Mandate.person_id == me.person_id, Mandate.unit_id == unit_id, col(Mandate.id) > last_seat
    )
    for mandate in session.exec(gained).all():
        log_seat_change(session, me.person_id, mandate, audit_verbs.SEAT_MOVED, now)
        announce_start(session, mandate, Cause(now, me.person_id, consent))
    if request.founds_unit:
        _invite_to_meetings(session, meetings, [unit_id])
    if request.unranked:
        set_unranked(session, me, cluster_id, request.leaving, now, unranked=True)
    change = UnitChange(
        cluster_id=cluster_id,
        unit_id=unit_id,
        request=request.serialize(),
        names=list(effects.names),
        edits=edits,
        at=now,
    )
    session.add(change)
    session.flush()  # the letters need its id
    _announce_change(session, me, change, told, now)
    for first, last in passed_terms:
        days = {"from": first.isoformat(), "to": last.isoformat(), "ballot": ""}
        record_name_change(session, me, cluster_id, unit_id, "elected", _AS_HEAD | days, now)
    return change


def undo_change(session: Session, me: Actor, change_id: int, now: datetime) -> UnitChange:
    """Take back the latest change of the units.

    Who: the cluster's head. When: no vote or meeting was held under it, and a unit that it founded
    has not acted. Does: restores memberships, names, offices, seats and sheets; logs it and tells
    everybody. A second time changes nothing. Refuses: NotForYou, NotYourCluster, ChangeBuiltOn.
    """
    change = access.load_row(session, me, UnitChange, change_id, Right.RUN, lock=True)
    if change.undone_at is not None:
        return change
    cluster_id = change.cluster_id
    today = get_local_date(now)
    if lock_unit_changes(session, cluster_id) is not change or is_built_on(session, change):
        raise ChangeBuiltOn
    request = UnitRequest.deserialize(change.request)
    joined = {
        unit for unit, _, who in list_past_holders(session, cluster_id) if who != me.person_id
    }
    if request.founds_unit and change.unit_id in joined:
        raise ChangeBuiltOn  # their seats end only with consent
    told = list_other_people(session, me, cluster_id, today)
    meetings = _list_general_meetings(session, cluster_id, now)
    revert_edits(session, cluster_id, [change.unit_id, *request.unit_ids], change.edits, today)
    _invite_to_meetings(session, meetings, request.leaving)
    if request.unranked:
        set_unranked(session, me, cluster_id, request.leaving, now, unranked=False)
    change.undone_at = now
    _announce_change(
        session, me, change, [*told, *list_other_people(session, me, cluster_id, today)], now
    )
    if _list_passing_head_terms(session, cluster_id, request):
        record_name_change(session, me, cluster_id, change.unit_id, "term-withdrawn", _AS_HEAD, now)
    return change


def _list_passing_head_terms(
    session: Session, cluster_id: int, request: UnitRequest
) -> list[tuple[date, date]]:
    """List the days of the elected head's terms that a merger gives to another unit."""
    return [
        (max(term.from_on, request.day), term.to_on)
        for term in list_terms(session, cluster_id, request.day)
        if term.motion_id and term.office is Office.HEAD and term.unit_id in request.leaving
        if term.to_on >= request.day
    ]


def lock_unit_changes(session: Session, cluster_id: int) -> UnitChange | None:
    """Wait for any other change of the cluster's units to finish; return the latest one."""
    # Not the cluster's row: periods are locked after this, and they lock that row last.
    members = select(Membership).where(Membership.cluster_id == cluster_id)
    session.exec(members.order_by(col(Membership.id)).with_for_update()).all()
    return next(iter(list_changes(session, cluster_id)), None)


def _list_general_meetings(session: Session, cluster_id: int, now: datetime) -> list[int]:
    """List the meetings of today or later to which every present member is invited."""
    today = get_local_date(now)
    members = {unit.unit_id for unit in list_member_units(session, cluster_id, today)}
    query = select(Meeting).where(
        Meeting.cluster_id == cluster_id,
        col(Meeting.closed_at).is_(None),
        col(Meeting.cancelled_at).is_(None),
    )
    return [
        meeting.id
        for meeting in session.exec(query).all()
        if get_local_date(meeting.starts_at) >= today
        and members <= {*list_invited_ids(session, meeting)}
    ]


def _invite_to_meetings(session: Session, meetings: Sequence[int], units: Sequence[int]) -> None:
    """Put units on the lists of meetings: one that is not invited cannot attend, nor vote there."""
    for meeting_id, unit_id in product(meetings, units):
        if session.get(Invitee, (meeting_id, unit_id)) is None:
            session.add(Invitee(meeting_id=meeting_id, unit_id=unit_id))


def record_name_change(
    session: Session,
    me: Actor,
    cluster_id: int,
    unit_id: int,
    kind: str,
    names: Mapping[str, object],
    now: datetime,
) -> RecordEntry:
    """Write a unit's new name or office into the record. The caller has checked the right."""
    year = find_working_year(session, cluster_id, get_local_date(now))
    facts = {"unit": map_unit_codes(session, [unit_id])[unit_id], **names}
    return append_entry(session, cluster_id, year, kind, facts, now, me)


def _announce_change(
    session: Session, me: Actor, change: UnitChange, people: Sequence[int], now: datetime
) -> None:
    cluster_id = change.cluster_id
    undone = change.undone_at is not None
    verb = "unit-change-undone" if undone else "unit-changed"
    log_action(
        session,
        me,
        cluster_id,
        f"unit:{change.unit_id}",
        verb,
        now,
        unit_id=change.unit_id,
        old=change.names,
        new=change.request,
    )
    key = f"{change.id}:{undone:d}"
    enqueue_daytime_letters(
        session, now, "units-changed", key, set(people), change=change.id, undone=undone
    )
    settle_agreement(session, me, cluster_id, now)
    align_sheets(session, cluster_id, now)
    request = UnitRequest.deserialize(change.request)
    if request.kind is ChangeKind.RENAME:
        old, new = (request.name, change.names[0]) if undone else (change.names[0], request.name)
        facts = {"old": {"name": old}, "new": {"name": new}, "from": request.day.isoformat()}
        record_name_change(session, me, cluster_id, change.unit_id, "unit-renamed", facts, now)
    invalidate_screens(
        session, make_cluster_topic(cluster_id), make_group_topic(cluster_id), but=me.chat
    )
    recheck_reminders(session, cluster_id, now)
