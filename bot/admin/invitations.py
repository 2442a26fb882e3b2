"""Make a cluster's invitations, show them once as texts, and print them as slips or a list."""

import asyncio
from functools import partial
from random import SystemRandom

from sqlmodel import Session
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to, respond_with_file
from bot.admin.clusters import find_cluster
from handlers.documents.file_names import build_file_name
from handlers.people.invitation_files import (
    WaysIn,
    build_invitations_workbook,
    format_plain_invitation,
    get_zalo_link,
)
from handlers.people.invitation_slips import build_invitation_slips
from handlers.people.representatives_view import name_unnamed_leader
from models.admin.actions.invitations import ask_head_to_invite, describe_codes, invite_members
from models.people.actions.bulk_invitations import InvitedPerson


def _find_ways_in(visit: Visit) -> WaysIn:
    zalo = get_zalo_link(visit.services.notifier_contacts)
    return WaysIn(visit.load_config().link_url, visit.services.bot_name(), zalo)


async def create_invitations(visit: Visit) -> Response:
    """Create invitation codes. A repeated form adds more; using one ends the person's others."""

    def work(session: Session) -> list[InvitedPerson]:
        cluster = find_cluster(visit, session)
        heads = visit.get("whom") == "heads"
        unnamed = partial(name_unnamed_leader, locale=cluster.locale)
        return invite_members(session, cluster, unnamed, visit.now, SystemRandom(), heads=heads)

    made = await visit.run(work)
    ways = _find_ways_in(visit)
    texts = [
        (person, format_plain_invitation(person, ways), ways.make_links(person.code, person.locale))
        for person in made
    ]
    config = visit.load_config()
    lacks_zalo = config.has_zalo and not ways.zalo
    lacks_telegram = bool(config.telegram_token) and not ways.bot_name
    return visit.render_page(
        "invitations",
        made=made,
        texts=texts,
        is_local=not config.has_way_in,
        lacks_bot_link=lacks_zalo or lacks_telegram,
    )


async def ask_head(visit: Visit) -> Response:
    """Ask the head to invite the missing units."""

    def work(session: Session) -> str:
        cluster = find_cluster(visit, session)
        ask_head_to_invite(session, cluster.id, visit.now)
        return cluster.code

    return redirect_to(f"/cum/{await visit.run(work)}?asked")


async def print_codes(visit: Visit) -> Response:
    """Put the codes that are on the screen into a file."""
    codes = visit.get("codes").split()
    ways = _find_ways_in(visit)
    made = await visit.run(
        lambda session: describe_codes(session, find_cluster(visit, session), codes, visit.now)
    )
    suffix = "xlsx" if visit.get("as") == "xlsx" else "pdf"
    if suffix == "xlsx":
        content = await asyncio.to_thread(build_invitations_workbook, made, ways)
    else:
        content = await asyncio.to_thread(build_invitation_slips, made, ways, visit.now)
    return respond_with_file(build_file_name("giay-moi", made[0].cluster_name, "", suffix), content)
