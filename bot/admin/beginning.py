"""Correct what a cluster was set up to begin with."""

from sqlmodel import Session
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from bot.admin.clusters import find_cluster
from models.admin.actions.clusters import make_stand_in_head
from models.admin.queries.clusters import has_head_joined
from models.admin.refusals import AdministratorsOnly
from models.admin.tables import AdminRole
from models.people.rules.beginning import Beginning, list_beginnings, read_beginning
from models.people.tables import Cluster
from models.shared.dates import get_local_date
from models.year.actions.beginning import correct_beginning
from models.year.queries.beginning import load_beginning


async def show_choices(visit: Visit) -> Response:
    """Ask again what comes next."""
    today = get_local_date(visit.now)

    def load(session: Session) -> tuple[Cluster, Beginning]:
        cluster = find_cluster(visit, session)
        return cluster, load_beginning(session, cluster.id).narrow_to_day(today)

    cluster, chosen = await visit.run(load)
    choices = list_beginnings(today)
    return visit.render_page("beginning", cluster=cluster, choices=choices, chosen=chosen.key)


async def take_choice(visit: Visit) -> Response:
    """Correct the choice. Once the head has joined, the standing body's desk may not."""
    today = get_local_date(visit.now)
    chosen = read_beginning(visit.get("next"), today)

    def correct(session: Session) -> str:
        cluster = find_cluster(visit, session)
        if visit.role is not AdminRole.ADMIN and has_head_joined(session, cluster.id, today):
            raise AdministratorsOnly
        head = make_stand_in_head(session, cluster.id)
        correct_beginning(session, head, cluster.id, chosen, visit.now)
        return cluster.code

    return redirect_to(f"/cum/{await visit.run(correct)}")
