"""Pass on the head's office without an election in the bot."""

from collections.abc import Callable, Mapping
from datetime import date, datetime
from random import Random

from sqlmodel import Session

from models.elections.actions.handover import begin_handover, drop_handover
from models.elections.queries.election import (
    find_office_holder,
    find_secretary_for_head,
    find_staying_deputy,
    get_day_before,
    list_conflicting_terms,
)
from models.elections.queries.handover import (
    find_absent_side,
    find_handover,
    load_handover,
    load_outlook,
)
from models.elections.queries.succession import (
    DEPUTY_NAMED,
    NAMED,
    WITHDRAWN,
    Naming,
    find_revocable_naming,
    list_election_states,
)
from models.elections.queries.vacancy import needs_appointed_head
from models.elections.refusals import (
    ElectionFirst,
    ElectionOpen,
    NamingStands,
    OfficeNotVacant,
    SameUnitTwice,
    TermTaken,
    WinnerLeft,
)
from models.elections.rules.terms_of_office import check_term, compute_usual_term
from models.people import access
from models.people.access import Actor, Right, speaks_for
from models.people.actions.audit_log import log_action
from models.people.actions.mandates import create_invitation, create_seat
from models.people.actions.units import build_term, end_term
from models.people.outbox import enqueue_daytime_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import (
    list_joined_people,
    list_member_units,
    list_other_people,
    map_unit_codes,
)
from models.people.queries.year_kind import load_year_kind
from models.people.refusals import NotForYou
from models.people.tables import Cluster, Office, OfficeTerm, Role
from models.record.actions import append_entry
from models.record.tables import RecordEntry
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.refusals import StaleCard
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.conferences.conference import find_unrecorded_election
from models.voting.queries.hall.provisional_results import require_final_year
from models.voting.tables import MotionState


def name_successor(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    unit_id: int,
    deputy_id: int | None,
    now: datetime,
    *,
    former_days: Mapping[tuple[Office, int], tuple[date, date]] | None = None,
) -> None:
    """Record which unit heads the year after `year`, as agreed or assigned outside the product.

    Who: the cluster's head. When: during the year's preparatory meeting or conference, or after the
    conference; nobody is elected, and no election is open. Does: the unit gets the usual term,
    and so does a deputy that is named with it; the other offices go on. The record and a letter to
    everybody say that there was no vote. A second time changes nothing. Refuses: NotForYou,
    NotYourCluster, ElectionFirst, ElectionOpen, WinnerLeft, SameUnitTwice, TermTaken, TermDays,
    ResultProvisional.

    The record states the `former_days` of a term that the caller goes on to restore.
    """
    access.require_right(me, cluster_id, Right.RUN)
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    outlook = load_outlook(session, cluster_id, year, now)
    today = get_local_date(now)
    succession = outlook.succession
    if succession and succession.incoming_id == unit_id:
        return
    is_elected = find_unrecorded_election(session, cluster_id, year) is not None
    if succession is None or not outlook.takes_successor or is_elected:
        raise ElectionFirst
    elections = list_election_states(session, cluster_id, year)
    if MotionState.OPEN in elections:
        raise ElectionOpen
    # A meeting has its hands confirmed at its end, and only an election's bear on the office.
    if outlook.is_over or elections:
        require_final_year(session, cluster_id, year)
    if not {unit_id, deputy_id or unit_id} <= outlook.units.keys():
        raise WinnerLeft
    if deputy_id == unit_id:
        raise SameUnitTwice
    days = compute_usual_term(year, today, load_year_kind(session, cluster_id))
    check_term(*days, today)
    added, former_ends = _add_terms(session, cluster_id, unit_id, deputy_id, days, today)
    begin_handover(session, me, (cluster_id, year), succession.outgoing_id, unit_id, now)
    log_action(
        session,
        me,
        cluster_id,
        f"year:{cluster_id}:{year + 1}",
        NAMED,
        now,
        unit_id=unit_id,
        old=former_ends,
        new=added,
    )
    former = former_days or {}
    stated = former.get((Office.HEAD, unit_id), days)
    facts = _describe_naming(session, Office.HEAD, unit_id, stated)
    entry = append_entry(session, cluster_id, year, "elected", facts, now, me)
    if deputy_id:
        thing = f"year:{cluster_id}:{year + 1}"
        log_action(session, me, cluster_id, thing, DEPUTY_NAMED, now, unit_id=deputy_id)
        stated = former.get((Office.DEPUTY, deputy_id), days)
        facts = _describe_naming(session, Office.DEPUTY, deputy_id, stated)
        append_entry(session, cluster_id, year, "elected", facts, now, me)
    people = list_other_people(session, me, cluster_id, today)
    key = f"{cluster_id}:{year}:{entry.seq}"
    enqueue_daytime_letters(
        session,
        now,
        "head-named",
        key,
        people,
        cluster=cluster_id,
        year=year,
        unit=unit_id,
        after_vote=bool(elections),
    )
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    recheck_reminders(session, cluster_id, now)


def appoint_head(session: Session, cluster_id: int, unit_id: int, by: int, now: datetime) -> None:
    """Make a unit the head from today until the end of the year.

    Who: the administrator, whose person id is `by`. When: no head has a term, is being elected or
    is still closing her year. Does: the other offices go on; the record and a letter to everybody
    say that there was no vote. A second time changes nothing. Refuses: OfficeNotVacant, WinnerLeft,
    SameUnitTwice.
    """
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    today = get_local_date(now)
    if not needs_appointed_head(session, cluster_id, today):
        head = find_office_holder(session, cluster_id, Office.HEAD, today)
        if head is not None and head.unit_id == unit_id:
            return
        raise OfficeNotVacant
    if all(unit.unit_id != unit_id for unit in list_member_units(session, cluster_id, today)):
        raise WinnerLeft

    year_kind = load_year_kind(session, cluster_id)
    year = year_kind.get_year(today)
    days = (today, year_kind.get_last_day(year))
    _add_terms(session, cluster_id, unit_id, None, days, today)
    write_audit_entry(
        session,
        now,
        "appointed-head",
        f"cluster:{cluster_id}",
        person_id=by,
        cluster_id=cluster_id,
        unit_id=unit_id,
    )
    facts = _describe_naming(session, Office.HEAD, unit_id, days)
    entry = append_entry(session, cluster_id, year, "elected", facts, now)

    people = list_joined_people(session, cluster_id, today)
    key = f"{cluster_id}:{year}:{entry.seq}"
    enqueue_daytime_letters(
        session,
        now,
        "head-appointed",
        key,
        people,
        cluster=cluster_id,
        year=year,
        unit=unit_id,
    )
    invalidate_screens(session, make_cluster_topic(cluster_id))
    recheck_reminders(session, cluster_id, now)


def _describe_naming(
    session: Session, office: Office, unit_id: int, days: tuple[date, date]
) -> dict[str, str]:
    """Return the record's facts about a term that no ballot gave."""
    return {
        "office": office.value,
        "unit": map_unit_codes(session, [unit_id])[unit_id],
        "from": days[0].isoformat(),
        "to": days[1].isoformat(),
        "ballot": "",
    }


def withdraw_naming(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> None:
    """Take back the naming of the next head, with its handover list.

    Who: the cluster's head. When: the term has not begun and the handover is not complete. Does:
    restores the terms, writes the record and tells everybody. Refuses: NotForYou, NotYourCluster,
    NamingStands.
    """
    access.require_right(me, cluster_id, Right.RUN)
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    if handover := find_handover(session, cluster_id, year):
        load_handover(session, me, handover.id, lock=True)  # the other unit may be confirming
    today = get_local_date(now)
    naming = find_revocable_naming(session, cluster_id, year, today)
    if naming is None:
        raise NamingStands
    drop_handover(session, me, cluster_id, year)
    entry = undo_naming(session, me, cluster_id, year, naming, now)
    people = list_other_people(session, me, cluster_id, today)
    key = f"{cluster_id}:{year}:{entry.seq}"
    enqueue_daytime_letters(
        session,
        now,
        "head-unnamed",
        key,
        people,
        cluster=cluster_id,
        year=year,
        unit=naming.unit_id,
    )
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    recheck_reminders(session, cluster_id, now)


def undo_naming(
    session: Session, me: Actor, cluster_id: int, year: int, naming: Naming, now: datetime
) -> RecordEntry:
    """Restore the terms from before a naming, and record that. The caller checks the right."""
    for term in naming.terms:
        session.delete(term)
    for term_id, last in naming.former_ends.items():
        if shortened := session.get(OfficeTerm, term_id):
            shortened.to_on = last
    thing = f"year:{cluster_id}:{year + 1}"
    log_action(session, me, cluster_id, thing, WITHDRAWN, now, unit_id=naming.unit_id)
    return record_withdrawn_term(session, me, (cluster_id, year), Office.HEAD, naming.unit_id, now)


def record_withdrawn_term(
    session: Session, me: Actor, key: tuple[int, int], office: Office, unit_id: int, now: datetime
) -> RecordEntry:
    """Write into the record of a (cluster id, year) that a unit's term was taken back."""
    facts = {"office": office.value, "unit": map_unit_codes(session, [unit_id])[unit_id]}
    return append_entry(session, *key, "term-withdrawn", facts, now, me)


def remove_terms_blocking_election(
    session: Session, me: Actor, cluster_id: int, year: int, office: Office, now: datetime
) -> None:
    """Remove the terms that naming a successor added, where they block an elected unit.

    The caller checks the right and locks the cluster.
    """
    naming = find_revocable_naming(session, cluster_id, year, get_local_date(now))
    if naming and office is Office.HEAD:
        withdraw_naming(session, me, cluster_id, year, now)
    elif naming:
        for term in (term for term in naming.terms if term.office is office):
            session.delete(term)


def _add_terms(
    session: Session,
    cluster_id: int,
    unit_id: int,
    deputy_id: int | None,
    days: tuple[date, date],
    today: date,
) -> tuple[list[int], dict[str, str]]:
    """Add the named units' terms, and renew the other offices, which a new head's term would end.

    Returns the ids of the new terms, and the former last days of those that it shortened.
    """
    added = []
    former_ends = {}
    renewed = {
        Office.DEPUTY: deputy_id or find_staying_deputy(session, cluster_id, unit_id, days, today),
        Office.SECRETARY: find_secretary_for_head(session, cluster_id, unit_id, today),
    }
    rivals = list_conflicting_terms(session, cluster_id, Office.HEAD, unit_id, days)
    if deputy_id:
        terms = list_conflicting_terms(session, cluster_id, Office.DEPUTY, deputy_id, days)
        rivals += [term for term in terms if term not in rivals]
    for term in rivals:
        if term.from_on >= days[0]:
            raise SameUnitTwice if term.unit_id in (unit_id, deputy_id) else TermTaken
        former_ends[str(term.id)] = term.to_on.isoformat()
        end_term(session, term, get_day_before(days[0]))
    for office, holder_id in {Office.HEAD: unit_id, **renewed}.items():
        terms = list_conflicting_terms(session, cluster_id, office, 0, days)
        if holder_id is not None and not terms:
            added.append(build_term(cluster_id, holder_id, office, days))
    session.add_all(added)
    session.flush()  # their ids
    return [term.id for term in added], former_ends


def begin_list(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> None:
    """Make the handover list for a successor whom the roster has named.

    Who: anybody who speaks for one of the two units. A second time changes nothing. Refuses:
    NotForYou, NotYourCluster, ElectionFirst.
    """
    access.get_seat(me, cluster_id)
    succession = load_outlook(session, cluster_id, year, now).succession
    if succession is None or succession.incoming_id is None or succession.stays:
        raise ElectionFirst
    sides = succession.outgoing_id, succession.incoming_id
    if not any(speaks_for(me, cluster_id, unit_id) for unit_id in sides):
        raise NotForYou
    begin_handover(session, me, (cluster_id, year), *sides, now)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    recheck_reminders(session, cluster_id, now)


def invite_successor(
    session: Session,
    me: Actor,
    handover_id: int,
    name_for: Callable[[str], str],
    now: datetime,
    rng: Random,
) -> tuple[int, str]:
    """Invite the incoming unit, of which nobody has joined; return the mandate and its code.

    Who: the outgoing head, also after her term: nobody else in the cluster could invite then. Does:
    where the unit has no person, names one by `name_for` its short name. Refuses: NotForYou,
    NotYourCluster; StaleCard once somebody has joined.
    """
    row = load_handover(session, me, handover_id, lock=True)
    access.require_right(me, row.cluster_id, Right.INVITE, row.year)
    if not speaks_for(me, row.cluster_id, row.outgoing_id):
        raise NotForYou
    absent = find_absent_side(session, me, row, now)
    if absent is None:
        raise StaleCard
    if absent.speaker is not None:
        mandate_id = absent.speaker.mandate_id
    else:
        cluster = session.get_one(Cluster, row.cluster_id)
        mandate_id = create_seat(
            session,
            me,
            cluster,
            row.incoming_id,
            name_for(absent.unit.short_name),
            Role.LEADER,
            now,
            get_local_date(now),
        )
    invalidate_screens(session, make_cluster_topic(row.cluster_id), but=me.chat)
    return mandate_id, create_invitation(session, None, mandate_id, now, rng, made_by=me.person_id)
