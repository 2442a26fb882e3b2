"""The chair orders and skips the steps of a meeting, drafts their votes, and closes it."""

from contextlib import suppress
from datetime import datetime

from sqlmodel import Session

from models.elections.actions.election import record_elected_term
from models.elections.queries.election import OFFICE_OF, find_elected_unit, list_conflicting_terms
from models.elections.queries.succession import find_revocable_naming
from models.elections.refusals import TermDays, WinnerLeft
from models.elections.rules.terms_of_office import compute_usual_term
from models.meetings.actions.meeting import invalidate_meeting_screens, log_meeting_change
from models.meetings.actions.rollcall import end_meeting, find_check_in_window, lock_ongoing_meeting
from models.people.access import Actor, Right, get_chaired_year, holds_right, require_right
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Office
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.voting.actions.agenda import Wording, build_motion_row, lock_agenda
from models.voting.actions.conferences.signer import name_usual_chair
from models.voting.actions.motion import choose_unit, note_motion
from models.voting.actions.open_votes import draft_next_round
from models.voting.actions.opening import repeat_motion
from models.voting.actions.score_table_votes import publish_table
from models.voting.queries.conferences.conference import Conference, Step
from models.voting.queries.conferences.conference_plan import NextVotes
from models.voting.queries.deciding.due_decisions import (
    Decision,
    is_decision_due,
    map_won_elections,
)
from models.voting.queries.deciding.score_table_votes import find_approval, find_unsettled_vote
from models.voting.queries.hall.provisional_results import require_final_year
from models.voting.queries.motion import (
    find_last_agenda_position,
    list_unit_ids_on_ballot,
    may_in_vote,
)
from models.voting.refusals import StillOpen
from models.voting.rules.conference import SPOKEN_STEPS, StepKind, StepProgress
from models.voting.tables import Motion, MotionState


def skip_step(
    session: Session, me: Actor, conference: Conference, step: Step, now: datetime
) -> None:
    """Skip an unfinished step of a meeting. What was done in it stays.

    Who: the head. Refuses: StillOpen while it has an open vote, UnknownButton for roll call and
    closing, and what `lock_ongoing_meeting` refuses.
    """
    meeting = lock_ongoing_meeting(session, me, conference.meeting_id, Right.RUN)
    if not step.kind.is_movable:
        raise UnknownButton
    if step.open_motions:
        raise StillOpen
    if step.state is StepProgress.PENDING:
        meeting.skipped_steps = [*meeting.skipped_steps, step.kind.value]
        log_meeting_change(session, me, meeting, "step-skipped", now, new=step.kind.value)
        invalidate_meeting_screens(session, me, meeting)


def finish_spoken_step(
    session: Session, me: Actor, meeting_id: int, kind: StepKind, now: datetime
) -> None:
    """Note that a step without a vote is over. Repeating it changes nothing.

    Who: the head. Refuses: UnknownButton for any other step, RollNotOpened, and what
    `lock_ongoing_meeting` refuses.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.RUN)
    if kind not in SPOKEN_STEPS:
        raise UnknownButton
    find_check_in_window(meeting)
    if kind not in meeting.held_steps:
        meeting.held_steps = {**meeting.held_steps, kind.value: now.isoformat()}
        log_meeting_change(session, me, meeting, "step-held", now, new=kind.value)
        invalidate_meeting_screens(session, me, meeting)


def take_step_next(
    session: Session, me: Actor, conference: Conference, step: Step, now: datetime
) -> None:
    """Put a later or skipped step before all that are pending.

    Who: the head. Refuses: UnknownButton for roll call and closing, and what `lock_ongoing_meeting`
    refuses.
    """
    meeting = lock_ongoing_meeting(session, me, conference.meeting_id, Right.RUN)
    if not step.kind.is_movable:
        raise UnknownButton
    others = [other_step for other_step in conference.steps if other_step.kind is not step.kind]
    behind = [other_step for other_step in others if other_step.state is not StepProgress.PENDING]
    ahead = [other_step for other_step in others if other_step.state is StepProgress.PENDING]
    meeting.step_order = [ordered_step.kind.value for ordered_step in (*behind, step, *ahead)]
    meeting.skipped_steps = [kind for kind in meeting.skipped_steps if kind != step.kind]
    log_meeting_change(session, me, meeting, "step-moved", now, new=step.kind.value)
    invalidate_meeting_screens(session, me, meeting)


def waive_approval(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Note that the meeting takes the score table without a vote on it.

    Who: the head. Refuses: what `lock_ongoing_meeting` refuses.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.MANAGE)
    if StepKind.APPROVAL not in meeting.skipped_steps:
        meeting.skipped_steps = [*meeting.skipped_steps, StepKind.APPROVAL.value]
        log_meeting_change(session, me, meeting, "step-skipped", now, new=StepKind.APPROVAL.value)
        invalidate_meeting_screens(session, me, meeting)


def draft_votes(
    session: Session, me: Actor, session_id: int, votes: NextVotes, words: Wording, now: datetime
) -> list[Motion]:
    """Put a step's next votes on the agenda as far as they are not on it; return the drafts.

    Who: the head or the secretary; the head alone repeats a vote. Refuses: NotForYou,
    NotYourCluster, SessionDropped.
    """
    agenda = lock_agenda(session, me, session_id)
    drafts = {draft.id: draft for draft in votes.drafts}
    for ended in votes.again:
        if ended.state is MotionState.VOID:
            motion_id = repeat_motion(session, me, ended.id, now)
        else:
            motion_id = draft_next_round(session, me, ended.id)
        drafts[motion_id] = session.get_one(Motion, motion_id)
    for place, draft in enumerate(votes.new, find_last_agenda_position(session, session_id) + 1):
        motion = build_motion_row(me, agenda, draft, place, words(draft))
        session.add(motion)
        session.flush()  # the audit log needs its id
        note_motion(session, me, motion, "motion-added", now, new=motion.kind.value)
        drafts[motion.id] = motion
    for motion in drafts.values():
        for unit_id in list_unit_ids_on_ballot(motion) & votes.elected if motion.round == 1 else ():
            choose_unit(session, me, motion.id, motion.version, unit_id, now, wanted=False)
    return list(drafts.values())


def record_terms(session: Session, me: Actor, conference: Conference, now: datetime) -> None:
    """Do `record_won_terms` for a meeting's year."""
    record_won_terms(session, me, conference.cluster.id, conference.meeting.year, now)


def record_won_terms(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> None:
    """Give the year's elected units their usual terms, and end the present ones the day before.

    Who: the head. A term that is recorded stays. One that the usual days do not fit is left for the
    head to record with other days. Refuses: NotForYou, NotYourCluster, ResultProvisional.
    """
    require_right(me.grant_chair_rights(), cluster_id, Right.RUN, get_chaired_year(me, cluster_id))
    days = compute_usual_term(year, get_local_date(now), load_year_kind(session, cluster_id))
    naming = find_revocable_naming(session, cluster_id, year, get_local_date(now))
    # Naming the head has renewed the deputy's term only until somebody is elected.
    renewed = [term for term in naming.terms if term.office is Office.DEPUTY] if naming else []
    for kind, motion in map_won_elections(session, cluster_id, year).items():
        rivals = list_conflicting_terms(
            session, cluster_id, OFFICE_OF[kind], find_elected_unit(motion), days
        )
        is_hers = may_in_vote(session, me, motion, Right.RUN)
        if is_hers and all(term.from_on < days[0] or term in renewed for term in rivals):
            with suppress(TermDays, WinnerLeft):  # both are raised before anything is written
                record_elected_term(session, me, motion.id, days, now, shorten=True)


def close_meeting(session: Session, me: Actor, conference: Conference, now: datetime) -> None:
    """End a meeting, publish the table that it has settled, and record whom it has elected.

    Who: the head. Refuses: ResultProvisional, and what `end_meeting` refuses.
    """
    name_usual_chair(session, me, conference.meeting, now)
    end_meeting(session, me, conference.meeting_id, now)
    require_final_year(session, conference.meeting.cluster_id, conference.meeting.year)
    if period := _find_table_to_publish(session, me, conference):
        publish_table(session, me, period.id, now, at_meeting=True)
    has_election = any(
        motion.kind in OFFICE_OF and motion.closed_at for motion in conference.motions
    )
    cluster_id = conference.meeting.cluster_id
    may_record = holds_right(
        me.grant_chair_rights(), cluster_id, Right.RUN, get_chaired_year(me, cluster_id)
    )
    if may_record and (has_election or conference.find_step(StepKind.ELECTION)):
        record_terms(session, me, conference, now)


def _find_table_to_publish(session: Session, me: Actor, conference: Conference) -> Period | None:
    """Find the locked table that a vote has passed, or that the head's meeting took without one."""
    period = conference.period
    if period is None or period.stage is not Stage.LOCKED:
        return None
    approval = find_approval(session, period)
    if approval is TableApproval.APPROVED:
        return period

    if approval.needs_vote or find_unsettled_vote(session, period):
        return None
    is_head = holds_right(me, period.cluster_id, Right.MANAGE, period.year)
    is_settled = not is_decision_due(session, conference.review, Decision.TABLE)
    return period if is_head and is_settled else None
