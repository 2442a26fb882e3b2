"""Record an election as a term of office, which takes effect on its first day."""

from collections.abc import Sequence
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.elections.actions.handover import begin_handover
from models.elections.actions.succession import remove_terms_blocking_election
from models.elections.queries.election import (
    OFFICE_OF,
    find_elected_unit,
    find_office_holder,
    find_secretary_for_head,
    find_term_of_vote,
    get_day_before,
    list_conflicting_terms,
)
from models.elections.refusals import SameUnitTwice, TermTaken, WinnerLeft
from models.elections.rules.terms_of_office import check_term, compute_usual_term
from models.people.access import Actor, Right, load_actor
from models.people.actions.audit_log import log_action
from models.people.actions.units import build_term
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import (
    list_joined_people,
    list_member_units,
    list_other_people,
    map_unit_codes,
)
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Cluster, Office, OfficeTerm
from models.record.actions import append_entry
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic, make_group_topic
from models.voting.actions.vote_messages import make_term_params
from models.voting.queries.hall.provisional_results import require_final_vote
from models.voting.queries.motion import load_motion
from models.voting.tables import Motion, ReviewSession, get_ballot_id

Days = tuple[date, date]


def record_elected_term(
    session: Session,
    me: Actor,
    motion_id: int,
    days: Days,
    now: datetime,
    *,
    shorten: bool = False,
    has_begun: bool = False,
) -> bool:
    """Record the term of the unit that a vote has elected; return whether it is new.

    Who: the cluster's head. When: the vote is counted and has elected one unit. Does: the unit
    holds the office automatically from the first day on; a head's term also brings a secretary's
    term. `shorten` ends running terms on the day before. A change of head starts a handover.
    Everybody is told. A second time changes nothing. Refuses: NotForYou, NotYourCluster,
    NotOpenYet, StillOpen, VoteVoid, NotClosed, TermDays, WinnerLeft, TermTaken, SameUnitTwice,
    ResultProvisional.
    """
    motion = load_motion(session, me, motion_id, Right.RUN, lock=True)
    unit_id = find_elected_unit(motion)
    office = OFFICE_OF[motion.kind]
    # One at a time for a cluster: two recordings must not both find the days free.
    session.get_one(Cluster, motion.cluster_id, with_for_update={"key_share": True})
    if find_term_of_vote(session, motion_id) is not None:
        return False
    require_final_vote(session, motion)
    if not has_begun:  # a corrected write-up gives the same term again
        check_term(*days, get_local_date(now))
    if not _is_member(session, motion.cluster_id, unit_id, days[0]):
        raise WinnerLeft
    year = session.get_one(ReviewSession, motion.session_id).year
    remove_terms_blocking_election(session, me, motion.cluster_id, year, office, now)
    _give_term(session, me, motion, days, now, shorten=shorten)
    return True


def record_due_term(session: Session, motion_id: int, now: datetime) -> bool:
    """Give the usual term to an election that the head has left unrecorded; return whether it did.

    Who: the scheduler, in any process. Nothing happens if the winner has left, or if a term that
    begins after the election is in the way. Refuses: ResultProvisional, TermDays, and what
    `find_elected_unit` refuses.
    """
    motion = session.get_one(Motion, motion_id, with_for_update=True, populate_existing=True)
    unit_id = find_elected_unit(motion)
    office = OFFICE_OF[motion.kind]
    session.get_one(Cluster, motion.cluster_id, with_for_update={"key_share": True})
    require_final_vote(session, motion)
    year = session.get_one(ReviewSession, motion.session_id).year
    days = compute_usual_term(year, get_local_date(now), load_year_kind(session, motion.cluster_id))
    check_term(*days, get_local_date(now))
    rivals = list_conflicting_terms(session, motion.cluster_id, office, unit_id, days)
    if (
        find_term_of_vote(session, motion_id) is not None
        or any(term.from_on > get_local_date(motion.closed_at or now) for term in rivals)
        or not _is_member(session, motion.cluster_id, unit_id, days[0])
    ):
        return False
    _give_term(session, None, motion, days, now, shorten=True)
    return True


def _is_member(session: Session, cluster_id: int, unit_id: int, day: date) -> bool:
    return any(member.unit_id == unit_id for member in list_member_units(session, cluster_id, day))


def _give_term(
    session: Session, me: Actor | None, motion: Motion, days: Days, now: datetime, *, shorten: bool
) -> None:
    """Add the winner's term and its secretary's, begin the handover, and tell everybody."""
    unit_id = find_elected_unit(motion)
    office = OFFICE_OF[motion.kind]
    today = get_local_date(now)
    year = session.get_one(ReviewSession, motion.session_id).year
    secretary = (
        find_secretary_for_head(session, motion.cluster_id, unit_id, today)
        if office is Office.HEAD
        else None
    )
    before = find_office_holder(session, motion.cluster_id, office, today)
    outgoing = before.unit_id if before is not None else None
    rows = list_conflicting_terms(session, motion.cluster_id, office, unit_id, days)
    _make_room(rows, office, days, shorten=shorten)
    _add_term(session, motion, unit_id, office, days)
    if secretary is not None:
        _take_along(session, motion, secretary, days, shorten=shorten)
    if office is Office.HEAD and outgoing is not None:
        chair = me or load_actor(session, motion.made_by, today)
        begin_handover(session, chair, (motion.cluster_id, year), outgoing, unit_id, now)
    _announce_election(session, me, motion, unit_id, days, now)


def _make_room(rows: Sequence[OfficeTerm], office: Office, days: Days, *, shorten: bool) -> None:
    """With `shorten`, end earlier terms the day before the new one; refuse any other overlap."""
    for row in rows:
        if shorten and row.from_on < days[0]:
            row.to_on = get_day_before(days[0])
        elif row.office != office:
            raise SameUnitTwice
        else:
            raise TermTaken


def _add_term(session: Session, motion: Motion, unit_id: int, office: Office, days: Days) -> None:
    term = build_term(motion.cluster_id, unit_id, office, days)
    term.motion_id = motion.id
    session.add(term)


def _take_along(
    session: Session, motion: Motion, unit_id: int, days: Days, *, shorten: bool
) -> None:
    """Add a secretary's term beside the new head's, unless one exists for these days."""
    query = select(OfficeTerm).where(
        OfficeTerm.cluster_id == motion.cluster_id,
        OfficeTerm.office == Office.SECRETARY,
        col(OfficeTerm.from_on) <= days[1],
        col(OfficeTerm.to_on) >= days[0],
    )
    for row in session.exec(query).all():
        if not shorten or row.from_on >= days[0]:
            return
        row.to_on = get_day_before(days[0])
    _add_term(session, motion, unit_id, Office.SECRETARY, days)


def _announce_election(
    session: Session, me: Actor | None, motion: Motion, unit_id: int, days: Days, now: datetime
) -> None:
    """Record and log the election, tell the members, and invalidate the screens."""
    cluster_id = motion.cluster_id
    office = OFFICE_OF[motion.kind]
    facts = {
        "office": office.value,
        "unit": map_unit_codes(session, [unit_id])[unit_id],
        "from": days[0].isoformat(),
        "to": days[1].isoformat(),
        "ballot": get_ballot_id(motion),
    }
    year = session.get_one(ReviewSession, motion.session_id).year
    append_entry(session, cluster_id, year, "elected", facts, now, me)
    thing = f"motion:{motion.id}"
    log_action(session, me, cluster_id, thing, "elected", now, unit_id=unit_id, new=facts)
    today = get_local_date(now)
    people = (
        list_other_people(session, me, cluster_id, today)
        if me
        else list_joined_people(session, cluster_id, today)
    )
    thread = make_term_params(session, motion, now)
    enqueue_letters(session, now, "elected", str(motion.id), people, motion=motion.id, **thread)
    invalidate_screens(
        session,
        make_cluster_topic(cluster_id),
        make_group_topic(cluster_id),
        but=me.chat if me else None,
    )
    recheck_reminders(session, cluster_id, now)
