"""The table of all clusters, and the workbook of their results."""

import asyncio
from datetime import timedelta
from functools import partial

from sqlmodel import Session
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to, respond_with_file
from bot.backups.nightly import find_newest_backup
from bot.zalo.quota import Quota, count_sent
from handlers.documents.file_names import build_file_name
from handlers.home.silent_channel_view import (
    describe_limit,
    describe_silence,
    describe_unheard_channel,
    describe_usage,
)
from handlers.toolkit.formatting import office_name, period_name
from handlers.voting.papers.all_clusters_workbook import build_results_workbook
from models.admin.actions.sign_in import list_keys
from models.admin.queries.cluster_overview import list_years, load_desk
from models.admin.queries.results import list_results
from models.people.actions.channels.zalo_plan import list_reported_limits
from models.people.tables import AddressKind
from models.shared.channel_status import NEARLY_SPENT, list_silent_channels, load_proof
from models.shared.dates import get_local_date
from models.shared.hearing import list_unheard_channels
from models.shared.years import find_common_kind

LIMITS_SHOWN_FOR = timedelta(days=7)


def _choose_year(visit: Visit, session: Session) -> tuple[list[int], int]:
    years, usual = list_years(session, get_local_date(visit.now))
    wanted = visit.request.query_params.get("nam")
    return years, next((year for year in years if str(year) == wanted), usual)


def _list_limits(visit: Visit, session: Session) -> list[str]:
    """List the Zalo bot's recent limits; that of its messages for as long as it holds."""
    reported = list_reported_limits(session, since=visit.now - LIMITS_SHOWN_FOR)
    limits = [limit for limit in reported if limit != NEARLY_SPENT]
    config = visit.services.config
    quota = Quota(config.zalo_bot_monthly)
    if config.zalo_bot_token and quota.is_nearly_spent(session, AddressKind.ZALO_BOT, visit.now):
        limits.append(NEARLY_SPENT)
    return limits


def _describe_zalo_usage(visit: Visit, session: Session) -> str:
    """Say how many of the month's messages the Zalo bot has sent; nothing without such a bot."""
    config = visit.services.config
    if not config.zalo_bot_token:
        return ""
    sent = count_sent(session, AddressKind.ZALO_BOT, visit.now)
    return describe_usage(sent, config.zalo_bot_monthly, visit.t)


def _describe_outages(visit: Visit, session: Session) -> list[str]:
    unheard = list_unheard_channels(session, visit.services.config.list_channels())
    return [
        describe_unheard_channel(gap.channel, gap.since, load_proof(session, gap.channel), visit.t)
        for gap in unheard
    ]


async def show_desk(visit: Visit) -> Response:
    """Show the table of clusters; if there are none, redirect to creating the first."""
    years, year = await visit.run(partial(_choose_year, visit))
    rows = await visit.run(partial(load_desk, year=year, now=visit.now))
    if not rows:
        return redirect_to("/tao-cum")

    visit.t = visit.t.for_years(find_common_kind(row.year_kind for row in rows))
    config = visit.services.config
    keys = await visit.run(partial(list_keys, now=visit.now))
    silent = await visit.run(partial(list_silent_channels, channels=config.list_channels()))
    outages = await visit.run(partial(_describe_outages, visit))
    limits = await visit.run(partial(_list_limits, visit))
    zalo_usage = await visit.run(partial(_describe_zalo_usage, visit))
    backup = await asyncio.to_thread(find_newest_backup, config, visit.services.database, visit.now)
    return visit.render_page(
        "desk",
        outages=outages,
        silences=[describe_silence(channel, proof, visit.t) for channel, proof in silent.items()],
        limits=[describe_limit(limit, visit.t) for limit in limits],
        zalo_usage=zalo_usage,
        rows=[row for row in rows if not row.archived],
        archived=[row for row in rows if row.archived],
        years=years,
        year=year,
        office_name=office_name,
        period_name=period_name,
        backup=backup,
        has_spare_key=any(key.is_spare for key in keys),
        makes_backups=bool(config.backup_keep),
    )


async def export_results(visit: Visit) -> Response:
    """Download a workbook of a year's rankings and proposed honours."""
    _, year = await visit.run(partial(_choose_year, visit))
    results = await visit.run(partial(list_results, year=year, today=get_local_date(visit.now)))
    content = await asyncio.to_thread(build_results_workbook, results, year, visit.t)
    return respond_with_file(
        build_file_name("tong-hop-ket-qua-thi-dua", "", str(year), "xlsx"), content
    )
