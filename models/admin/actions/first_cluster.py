"""Create the first cluster for the holder of a start code."""

from datetime import datetime
from random import Random

from sqlmodel import Session, select

from models.admin.actions.clusters import NewCluster, create_cluster, lock_administration
from models.admin.refusals import ClusterExists
from models.people.actions.bulk_invitations import Whom, invite_people
from models.people.actions.joining import accept_invitation, load_invitation_for_code
from models.people.actions.signing_in.start_codes import end_start_codes
from models.people.queries.members import has_any_cluster
from models.people.tables import Cluster
from models.shared.dates import get_local_date


def start_first_cluster(
    session: Session, user_id: int, new: NewCluster, now: datetime, rng: Random
) -> None:
    """Create the cluster, and seat the account as its head. It becomes no administrator.

    Raises ClusterExists, and what `create_cluster` raises.
    """
    lock_administration(session)
    # A roster's import does not take that lock, but it ends the codes too.
    if user_id not in end_start_codes(session) or has_any_cluster(session):
        raise ClusterExists

    code = create_cluster(session, new, now)
    cluster = session.exec(select(Cluster).filter_by(code=code)).one()
    [head] = invite_people(session, cluster, Whom(heads=True), now, rng)
    invitation = load_invitation_for_code(session, user_id, head.code, now, get_local_date(now))
    accept_invitation(session, user_id, invitation.invitation_id, now)
