"""The list of all clusters."""

from sqlmodel import select
from starlette.responses import Response

from bot.admin.visit import Visit, redirect
from bot.backups.schedule import find_newest_backup
from models.people.tables import Cluster
from models.shared.text import sort_key


async def show_desk(visit: Visit) -> Response:
    """List the clusters; while there is none, lead to making the first."""
    clusters = await visit.run(lambda session: session.exec(select(Cluster)).all())
    if not clusters:
        return redirect("/tao-cum")
    config = visit.services.config
    return visit.page(
        "desk",
        clusters=sorted(clusters, key=lambda each: sort_key(each.name)),
        backup=find_newest_backup(config, visit.now),
        makes_backups=bool(config.backup_keep),
    )
