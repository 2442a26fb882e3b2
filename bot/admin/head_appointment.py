"""The administrator names a head for a cluster that has neither elected nor named one."""

from sqlmodel import Session
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from bot.admin.clusters import find_cluster
from models.admin.actions.clusters import lock_administration
from models.admin.refusals import HeadNotChosen
from models.elections.actions.succession import appoint_head


async def name_head(visit: Visit) -> Response:
    """Give the chosen unit the office, and return to the cluster's page."""
    try:
        unit_id = int(visit.get("unit"))
    except ValueError:
        raise HeadNotChosen from None

    def work(session: Session) -> str:
        cluster = find_cluster(visit, session)
        appoint_head(session, cluster.id, unit_id, lock_administration(session), visit.now)
        return cluster.code

    return redirect_to(f"/cum/{await visit.run(work)}")
