"""A unit's leader approves its sheet before it is handed in, where the cluster wants that."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, Right, load_cluster
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import Speaker, list_review_speakers
from models.people.refusals import NotForYou
from models.people.tables import Cluster, Role
from models.scoring.access import OpenSheet
from models.scoring.actions.sheets.sheet import lock_sheet_for_editing, update_sheet_totals
from models.scoring.refusals import LeaderApproves, NotAwaitingApproval, SheetEmpty
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.text import require_reason
from models.shared.topic_names import make_cluster_topic


def set_approval_required(
    session: Session, me: Actor, cluster_id: int, now: datetime, *, wanted: bool
) -> None:
    """Set whether units' leaders must approve their sheets before submission.

    Who: the cluster's head. Does: takes effect at once; repeating it changes nothing. Refuses:
    NotForYou, NotYourCluster.
    """
    cluster = load_cluster(session, me, cluster_id, Right.RUN)
    if cluster.leaders_approve != wanted:
        cluster.leaders_approve = wanted
        verb = "leaders-approve" if wanted else "leaders-need-not-approve"
        write_audit_entry(session, now, verb, f"cluster:{cluster_id}", cluster_id=cluster_id,
             person_id=me.person_id)  # fmt: skip
        invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)


def find_approver(
    session: Session, me: Actor, open_sheet: OpenSheet, now: datetime
) -> Speaker | None:
    """Return the leader who must approve the sheet, or None if the actor may submit it.

    A leader needs no approval. Nor does a unit whose leaders cannot be reached, so that it does not
    miss a deadline.
    """
    cluster_id = open_sheet.period.cluster_id
    unit_id = open_sheet.sheet.unit_id
    if not session.get_one(Cluster, cluster_id).leaders_approve:
        return None
    people = list_review_speakers(session, cluster_id, get_local_date(now), unit_id=unit_id)
    leaders = [speaker for speaker in people if speaker.role == Role.LEADER and speaker.reachable]
    if not leaders or me.person_id in {leader.person_id for leader in leaders}:
        return None
    return leaders[0]


def require_approval(session: Session, me: Actor, open_sheet: OpenSheet, now: datetime) -> None:
    """Raise LeaderApproves if the sheet needs its leader's approval before the actor submits it."""
    leader = find_approver(session, me, open_sheet, now)
    if leader is not None:
        raise LeaderApproves(leader.name)


def request_leader_approval(session: Session, me: Actor, sheet_id: int, now: datetime) -> str:
    """Ask the unit's leader to approve the sheet; return the leader's name, empty if not needed.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Does: sends the leader one
    message, and no other until the sheet has changed. Refuses: NotYourUnit, SheetHandedIn,
    PeriodOver, SheetEmpty.
    """
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    leader = find_approver(session, me, desk.found, now)
    if leader is None:
        return ""
    if update_sheet_totals(desk).answered == 0:
        raise SheetEmpty
    if desk.sheet.handed_up_at is None:
        desk.sheet.handed_up_at = now
        desk.sheet.handed_back_why = ""
        key = f"{sheet_id}:{now.isoformat()}"
        enqueue_letters(
            session, now, "approval", key, [leader.person_id], sheet=sheet_id, at=now.isoformat()
        )
        desk.announce("handed-up")
    return leader.name


def return_sheet_to_officers(
    session: Session, me: Actor, sheet_id: int, why: str, now: datetime
) -> None:
    """Give a sheet back to the unit's officers with a reason, instead of approving it.

    Who: a leader of the unit. When: the sheet waits for approval. Does: stores the reason, which
    the sheet shows; tells the others of the unit. Refuses: NotYourUnit, SheetHandedIn, PeriodOver,
    NotForYou, NotAwaitingApproval, ReasonNeeded, TextTooLong.
    """
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    people = list_review_speakers(
        session, desk.period.cluster_id, get_local_date(now), unit_id=desk.sheet.unit_id
    )
    if me.person_id not in {person.person_id for person in people if person.role == Role.LEADER}:
        raise NotForYou
    if desk.sheet.handed_up_at is None:
        raise NotAwaitingApproval
    reason = require_reason(why)
    desk.sheet.handed_up_at = None
    desk.sheet.handed_back_why = reason
    others = {speaker.person_id for speaker in people if speaker.reachable} - {me.person_id}
    enqueue_letters(
        session, now, "handed-back", f"{sheet_id}:{now.isoformat()}", sorted(others), sheet=sheet_id
    )
    desk.announce("handed-back", why=reason)
