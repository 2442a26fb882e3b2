"""The lines of the list of decisions for the criteria, and for a meeting's other motions.

Each leads to the screen that puts its matter to the vote.
"""

from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.turn import Turn
from handlers.voting.wording.step_words import name_step
from models.criteria.queries import find_current, find_newest_version
from models.meetings.queries.meeting import may_in_meeting
from models.people.access import Right, holds_right
from models.scoring.tables import PeriodCode
from models.voting.queries.conferences.conference import Conference, Step, load_conference
from models.voting.queries.deciding.due_decisions import ReviewState, find_meeting_without_roll
from models.voting.queries.motion import has_roll
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.rules.conference import StepKind, StepProgress
from models.voting.rules.motion import MotionKind


def list_programme_entries(turn: Turn, cluster_id: int, review: ReviewState | None) -> list[Entry]:
    """List what the reader can put to the vote besides scores, honours and offices."""
    meeting = find_running_meeting(turn.session, cluster_id, turn.now)
    if meeting is None and review:
        meeting = find_meeting_without_roll(turn.session, review, turn.now)
    if meeting is None:
        return _list_drafted_criteria(turn, review)

    conference = load_conference(turn.session, meeting, turn.now)
    entries = [
        Entry(
            name_step(conference, step.kind, turn.t),
            to=pack("chair.show", meeting.id, step.kind if has_roll(meeting) else StepKind.ROLL),
        )
        for step in conference.steps
        if _has_own_vote(turn, conference, step)
    ]
    if conference.find_step(StepKind.CRITERIA):
        return entries
    return [*_list_drafted_criteria(turn, review), *entries]


def _has_own_vote(turn: Turn, conference: Conference, step: Step) -> bool:
    """Say whether a step has criteria or a prepared motion that the reader may put to the vote."""
    cluster_id = conference.cluster.id
    if step.kind is StepKind.CRITERIA:
        return step.state is not StepProgress.DONE and holds_right(turn.me, cluster_id, Right.RUN)
    if step.kind is not StepKind.OTHER:
        return False

    waiting = (*step.drafts, *step.undecided)
    is_prepared = any(motion.kind is not MotionKind.QUICK for motion in waiting)
    return is_prepared and may_in_meeting(turn.me, conference.meeting, Right.RUN)


def _list_drafted_criteria(turn: Turn, review: ReviewState | None) -> list[Entry]:
    """Offer the draft for the year after a year-end review, until that year has a table."""
    if review is None or review.code is not PeriodCode.YEAR_END:
        return []

    cluster_id = review.cluster.id
    year = review.year + 1
    if not holds_right(turn.me, cluster_id, Right.RUN) or find_current(
        turn.session, cluster_id, year
    ):
        return []
    draft = find_newest_version(turn.session, cluster_id, year)
    name = turn.t("Criteria table %(year)s", year=year)
    return [Entry(name, to=pack("criteria.preview", draft.id))] if draft else []
