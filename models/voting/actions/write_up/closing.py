"""Have a write-up confirmed by the units, and close its meeting once nothing waits."""

from contextlib import suppress
from datetime import datetime

from sqlmodel import Session

from models.meetings.queries.meeting import load_meeting
from models.meetings.tables import Meeting, is_written_up
from models.people.access import Actor, Right, holds_right, load_actor
from models.people.outbox import (
    silence_letters,
)
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.savepoint import open_savepoint
from models.voting.actions.conferences.conference import close_meeting
from models.voting.actions.counting import close_early
from models.voting.actions.tellers import put_count
from models.voting.actions.witnessing import confirm_hands, settle_unattended_results
from models.voting.actions.write_up.changed_votes import pop_changed_clusters
from models.voting.actions.write_up.letters import announce_closing, notify_head, outdate_notices
from models.voting.ballot_sealing import Keys, NoKeys
from models.voting.queries.conferences.conference import (
    Conference,
    find_awaited_vote,
    load_conference,
)
from models.voting.queries.provisional_results import list_provisional
from models.voting.queries.witnessing import hash_hand_lists
from models.voting.queries.write_up import (
    find_last_entry,
    list_meeting_hands,
    list_unclosed_write_ups,
    load_confirmation,
    map_waiting_slips,
)
from models.voting.refusals import CountsDiffer, HandsChanged, SecondTellerNeeded
from models.voting.rules.conference import StepKind, StepProgress

DECIDING_STEPS = (StepKind.TABLE, StepKind.HONOURS, StepKind.ELECTION)


def confirm_write_up(
    session: Session, keys: Keys, me: Actor, meeting_id: int, stamp: str, now: datetime
) -> None:
    """Witness a write-up's hands and confirm its slips, as far as the actor may.

    Who: the voter of a unit that was present. Does: counts what is then complete, and closes the
    meeting if nothing else waits. Refuses: NotYourCluster; HandsChanged unless `stamp` names what
    she can confirm now.
    """
    meeting = load_meeting(session, me, meeting_id, lock=True)
    confirmation = load_confirmation(session, me, meeting, now)
    if not (is_written_up(meeting) and confirmation.is_due and confirmation.stamp == stamp):
        raise HandsChanged

    with silence_letters(session):
        for motion_id, figures in confirmation.slips.items():
            put_count(session, me, motion_id, figures, now)
        if lists := confirmation.lists:
            confirm_hands(session, keys, me, lists[0].session_id, hash_hand_lists(lists), now)
    outdate_notices(session, meeting)
    _continue_for_head(session, meeting, now)


def continue_write_ups(session: Session, now: datetime) -> None:
    """Go on with the write-ups of the clusters whose votes this transaction has changed.

    Who: every turn after its handler, and the scheduler after a count. A write-up that cannot go
    on stays as it is, and undoes nothing else.
    """
    for cluster_id in sorted(pop_changed_clusters(session)):
        for meeting_id in list_unclosed_write_ups(session, cluster_id):
            meeting = session.get_one(Meeting, meeting_id, with_for_update=True)
            outdate_notices(session, meeting)
            with suppress(Refusal), open_savepoint(session):
                _continue_for_head(session, meeting, now)


def settle_write_up(session: Session, meeting_id: int, now: datetime) -> None:
    """Go on without a witness after three working days, and close what no longer waits.

    Who: the scheduler, in any process.
    """
    meeting = session.get_one(Meeting, meeting_id, with_for_update=True, populate_existing=True)
    if meeting.closed_at is not None:
        return
    counted = (x for x in list_meeting_hands(session, meeting_id, now) if x.is_counted)
    with silence_letters(session):
        for session_id in sorted({hand_list.session_id for hand_list in counted}):
            settle_unattended_results(session, session_id, now)
    _continue_for_head(session, meeting, now)


def _continue_for_head(session: Session, meeting: Meeting, now: datetime) -> None:
    """Count and close in the name of who wrote the meeting up, or tell her what is left to do."""
    entry = find_last_entry(session, meeting.id)
    if entry is None or entry.person_id is None:
        return
    head = load_actor(session, entry.person_id, get_local_date(now))
    if not holds_right(head, meeting.cluster_id, Right.RUN, meeting.year):
        return

    with silence_letters(session):
        count_agreed_slips(session, head, meeting, now)
    close_if_settled(session, head, meeting, now)
    conference = load_conference(session, meeting, now)
    if meeting.closed_at or not awaits_units(session, conference, now):
        notify_head(session, meeting, now)


def count_agreed_slips(session: Session, me: Actor, meeting: Meeting, now: datetime) -> None:
    """Count a meeting's votes on slips whose tellers agree. Who: the head."""
    for motion_id in map_waiting_slips(session, meeting.id):
        with suppress(SecondTellerNeeded, CountsDiffer):  # both come before any result is written
            close_early(session, NoKeys(), me, motion_id, now)


def holds_up_matters(session: Session, conference: Conference) -> bool:
    """Say whether an open vote, or a change that awaits a second office, keeps matters waiting."""
    period = conference.period
    is_changing = period is not None and find_waiting_reopening(session, period.id) is not None
    return is_changing or find_awaited_vote(session, conference) is not None


def awaits_units(session: Session, conference: Conference, now: datetime) -> bool:
    """Say whether the next step is a witness's, a teller's or a second office's."""
    lists = list_meeting_hands(session, conference.meeting_id, now)
    if any(hand_list.asked_at is None for hand_list in lists):  # a unit has objected
        return False
    return not awaits_entry(session, conference)


def awaits_entry(session: Session, conference: Conference) -> bool:
    """Say whether the head can go on with a write-up: to enter matters, or only to close it."""
    if holds_up_matters(session, conference):
        return False
    meeting = conference.meeting
    has_matters = bool(_list_steps_to_enter(conference))
    return has_matters or not list_provisional(session, meeting.cluster_id, meeting.year)


def _list_steps_to_enter(conference: Conference) -> list[StepKind]:
    """List the matters that the head has yet to enter, or to enter again."""
    pending = (step for step in conference.steps if step.state is StepProgress.PENDING)
    return [step.kind for step in pending if step.kind in DECIDING_STEPS]


def close_if_settled(session: Session, me: Actor, meeting: Meeting, now: datetime) -> None:
    """Close a written-up meeting unless something waits; tell the group and the elected units.

    Who: the head. Refuses: what `close_meeting` refuses.
    """
    conference = load_conference(session, meeting, now)
    if meeting.closed_at or _list_steps_to_enter(conference):
        return
    if holds_up_matters(session, conference):
        return
    if list_provisional(session, meeting.cluster_id, meeting.year):
        return

    with silence_letters(session):
        close_meeting(session, me, conference, now)
    announce_closing(session, me, conference, now)
