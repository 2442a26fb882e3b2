"""Remember whether a cluster votes by hands, phones or paper, and apply that to drafts."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, Right, require_right
from models.people.actions.audit_log import log_action
from models.people.outbox import invalidate_screens
from models.people.tables import Cluster
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.agenda import lock_agenda
from models.voting.actions.motion import change_motion, lock_editable_draft
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.refusals import MannerNotAllowed
from models.voting.rules.motion import Absent, VotingForm, read_terms
from models.voting.rules.motion_edits import MotionPart
from models.voting.rules.voting_method import Manner, choose_form, list_manners


def remember_manner(
    session: Session,
    me: Actor,
    cluster_id: int,
    manner: Manner,
    now: datetime,
    year: int | None = None,
) -> None:
    """Keep a manner of voting for the following steps and the cluster's next meetings.

    Who: the head. The same manner again changes nothing. Refuses: NotForYou, NotYourCluster.
    """
    require_right(me.grant_chair_rights(), cluster_id, Right.RUN, year)
    cluster = session.get_one(Cluster, cluster_id)
    if cluster.voting_manner == manner:
        return
    cluster.voting_manner = manner.value
    thing = f"cluster:{cluster_id}"
    log_action(session, me, cluster_id, thing, "manner-chosen", now, new=manner.value)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)


def apply_manner(
    session: Session, me: Actor, motion_ids: Sequence[int], manner: Manner, now: datetime
) -> None:
    """Give drafts the form that they have in a manner of voting.

    Who: the head. Refuses: NotForYou, NotYourCluster, SessionDropped, NotADraft, MannerNotAllowed.
    """
    for motion_id in motion_ids:
        motion = lock_editable_draft(session, me, motion_id)
        year = lock_agenda(session, me, motion.session_id, Right.RUN).year
        ballot = load_voting_rules(session, motion.cluster_id, year)
        if manner not in list_manners(motion.kind, ballot):
            raise MannerNotAllowed
        form = choose_form(manner, motion.kind, ballot)
        absent = read_terms(motion.terms).absent
        if form is motion.form or read_terms(motion.terms).is_poll:
            continue
        change_motion(session, me, motion_id, motion.version, MotionPart.FORM, form, now)
        # A written opinion is not secret.
        if form is not VotingForm.OPEN and absent is Absent.WRITTEN:
            change_motion(
                session, me, motion_id, motion.version, MotionPart.ABSENT, Absent.NONE, now
            )
