"""The head switches a feature on or off, and with it its duties and reminders."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, Right, require_right
from models.people.actions.features import set_features
from models.people.rules.features import Feature
from models.reminders.actions.schedules import note_change
from models.reminders.duties.active_subjects import Survey
from models.reminders.refusals import ConsultationRunning, CrossScoringRunning


def switch_feature(
    session: Session, me: Actor, cluster_id: int, feature: Feature, now: datetime, *, on: bool
) -> None:
    """Show or hide a feature. Nothing is deleted, and the same request again changes nothing.

    Who: the cluster's head. Refuses: NotForYou, NotYourCluster, and as `check_can_hide`.
    """
    require_right(me, cluster_id, Right.RUN)
    if not set_features(session, cluster_id, feature, on=on):
        return
    if not on:
        check_can_hide(session, cluster_id, feature, now)
    note_change(session, me, cluster_id, "switched", now, new={feature.value: on})


def check_can_hide(session: Session, cluster_id: int, feature: Feature, now: datetime) -> None:
    """Refuse to hide running work that the score table or the agreement may be waiting for."""
    running = Survey(session, [cluster_id], now).has
    if feature is Feature.CROSS and running.cross_round:
        raise CrossScoringRunning
    if feature is Feature.CONSULTATION and running.consultation:
        raise ConsultationRunning
