"""End a mid-year period with the units' own points, on which no honour rests."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.scoring import access
from models.scoring.actions import stage_changes
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.queries.score_table.self_scores import can_skip_appraisal
from models.scoring.refusals import AppraisalNeeded
from models.scoring.rules.stages import Stage


def publish_self_scores(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """Close self-scoring and publish its points, without appraisal, objections or a vote.

    Who: the cluster's head. Repeating it changes nothing. Refuses: AppraisalNeeded, PointsMissing,
    NotForYou, NotYourCluster, ChairNeedsVote.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    if period.is_unreviewed:
        return
    if not can_skip_appraisal(session, period, now):
        raise AppraisalNeeded
    access.require_head_or_vote(me, period)
    if period.stage is Stage.SCORING:
        stage_changes.close_scoring(session, me, period_id, now)
    stage_changes.settle_sheets(session, me, period, now)
    begin_version(session, period, now)
    stage_changes.lock_present_points(session, me, period, now)
    stage_changes.mark_published(session, me, period, now)
