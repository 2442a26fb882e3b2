"""The meeting that goes through a score table: who takes part, and what it has changed."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.rules import compute_roll_call_end
from models.meetings.tables import REVIEWED, Meeting
from models.people.access import Actor, list_own_unit_ids
from models.scoring.queries.score_table.changes import ListedChange, list_changes
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.deciding.score_table_votes import (
    find_open_table_vote,
    find_open_vote_on_scores,
)
from models.voting.queries.motion import list_roll
from models.voting.queries.outcome.standing_changes import drop_slips
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.queries.write_up import CORRECTED, WRITTEN_UP, list_entry_times
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import Absent, VotingForm
from models.voting.tables import Motion


def find_scoring_meeting(session: Session, period: Period, now: datetime) -> Meeting | None:
    """Find the running meeting that reviews a period's open table."""
    meeting = find_running_meeting(session, period.cluster_id, now)
    if meeting is None or not period.stage.is_open:
        return None
    is_same = (meeting.year, REVIEWED.get(meeting.kind)) == (period.year, period.code)
    return meeting if is_same else None


def is_in_scoring_session(session: Session, me: Actor, period: Period, now: datetime) -> bool:
    """Tell whether the actor's unit is agreeing these scores now: at a meeting, or by a vote."""
    own = list_own_unit_ids(me.add_period_seats(period.id), period.cluster_id)
    if period.stage is not Stage.REVIEW or not own:
        return False

    meeting = find_scoring_meeting(session, period, now)
    if meeting is None:
        return find_open_vote_on_scores(session, period) is not None
    conference = load_conference(session, meeting, now)
    is_present = any(unit.here and unit.unit_id in own for unit in conference.units)
    return is_present and conference.current.kind is StepKind.TABLE


def may_object(session: Session, me: Actor, period: Period, now: datetime) -> bool:
    """Tell whether the actor's unit can object now: in time, or in the session."""
    own = list_own_unit_ids(me.add_period_seats(period.id), period.cluster_id)
    if period.stage is not Stage.REVIEW or not own:
        return False
    is_in_time = period.review_due_at is None or now <= period.review_due_at
    return is_in_time or is_in_scoring_session(session, me, period, now)


def has_ballot_on_table(session: Session, me: Actor, period: Period) -> bool:
    """Tell whether the actor was called to a vote on the table that is open, and not on paper."""
    motion_id = find_open_table_vote(session, period)
    if motion_id is None:
        return False
    motion = session.get_one(Motion, motion_id)
    if motion.form is VotingForm.PAPER:
        return False
    own = [x for x in list_roll(session, motion_id) if x.person_id == me.person_id]
    return any(elector.present or motion.terms["absent"] == Absent.CAST for elector in own)


def takes_objections_until_count(session: Session, period: Period, now: datetime) -> bool:
    """Tell whether the count of an open vote on the table ends the objections, not their date."""
    if period.stage is not Stage.REVIEW or find_open_table_vote(session, period) is None:
        return False

    # A meeting gives no more time to the units that are absent.
    is_in_time = period.review_due_at is None or now <= period.review_due_at
    return is_in_time or find_scoring_meeting(session, period, now) is None


def list_meeting_changes(session: Session, meeting: Meeting) -> tuple[ListedChange, ...]:
    """List the changes of scores that a meeting or its write-up has made, without slips."""
    period = find_reviewed_period(session, meeting)
    since = meeting.roll_opened_at
    if period is None or since is None or period.version <= 1:
        return ()
    spans = [(since, compute_meeting_end(meeting))]
    if entered := list_entry_times(session, meeting, [WRITTEN_UP]):
        spans.append((entered[0], entered[-1]))
        spans += [(at, at) for at in list_entry_times(session, meeting, [CORRECTED])]
    changes = (
        change
        for change in list_changes(session, period.id, get_local_date(since))
        if any(start <= change.at <= end for start, end in spans)
    )
    return drop_slips(session, meeting.cluster_id, changes)


def compute_meeting_end(meeting: Meeting) -> datetime:
    """Return when a meeting was closed; at the latest, the end of its last day."""
    last = compute_roll_call_end(meeting.starts_at, meeting.ends_at)
    return min(meeting.closed_at or last, last)
