"""The administrator names a head for a cluster that has neither elected nor named one."""

from sqlmodel import Session
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from bot.admin.clusters import find_cluster
from handlers.toolkit.formatting import office_name
from models.admin.actions.clusters import lock_administration
from models.admin.refusals import HeadNotChosen
from models.elections.actions.succession import appoint_head
from models.people.queries.members import MemberUnit, list_member_units
from models.people.tables import Cluster, Office
from models.shared.dates import get_local_date


async def name_head(visit: Visit) -> Response:
    """Ask whether the chosen unit is to have the office; after a yes, give it."""
    try:
        unit_id = int(visit.get("unit"))
    except ValueError:
        raise HeadNotChosen from None
    if visit.get("do") != "appoint":
        return await _confirm_appointment(visit, unit_id)

    def work(session: Session) -> str:
        cluster = find_cluster(visit, session)
        appoint_head(session, cluster.id, unit_id, lock_administration(session), visit.now)
        return cluster.code

    return redirect_to(f"/cum/{await visit.run(work)}")


async def _confirm_appointment(visit: Visit, unit_id: int) -> Response:
    def load(session: Session) -> tuple[Cluster, tuple[MemberUnit, ...]]:
        cluster = find_cluster(visit, session)
        return cluster, list_member_units(session, cluster.id, get_local_date(visit.now))

    cluster, units = await visit.run(load)
    chosen = next((unit for unit in units if unit.unit_id == unit_id), None)
    if chosen is None:
        raise HeadNotChosen
    return visit.render_page(
        "head_appointment",
        cluster=cluster,
        unit=chosen,
        acting=next((unit for unit in units if Office.HEAD in unit.offices), None),
        head=office_name(Office.HEAD, cluster.kind, visit.t),
    )
