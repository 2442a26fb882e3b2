"""Liveness, readiness and metrics endpoints, served at an address of their own.

The metrics are those of `thidua status`, in Prometheus's text format, without anybody's name.
"""

import asyncio
from collections.abc import Iterator
from datetime import datetime
from functools import partial

from sqlalchemy.exc import DBAPIError
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route
from starlette.types import ASGIApp

from bot.backups.nightly import find_newest_backup
from bot.config import Config
from bot.network.web_server import list_health_routes
from bot.storage.disk_space import Room, measure_database_and_disk
from bot.wiring.app import App
from models.installation_status import Overview, load_overview
from models.shared.channel_status import list_silent_channels
from models.shared.hearing import list_unheard_channels

FORMAT = "text/plain; version=0.0.4; charset=utf-8"


def monitor_app(app: App, config: Config) -> ASGIApp:
    """Create the application that answers `/live`, `/ready` and `/metrics`."""

    async def metrics(_request: Request) -> Response:
        now = app.clock()
        try:
            state = await app.database.look(partial(load_overview, now=now))
            channels = config.list_channels()
            silent = await app.database.look(partial(list_silent_channels, channels=channels))
            unheard = await app.database.look(partial(list_unheard_channels, channels=channels))
            backup = await asyncio.to_thread(find_newest_backup, config, app.database, now)
        except DBAPIError:
            return PlainTextResponse("the database does not answer", 503)
        lines = list(_write_gauges(state, measure_database_and_disk(config), now.timestamp()))
        lines += _write_gauge_header(
            "jobs_stalled", "Background jobs of this process that have stalled"
        )
        lines.append(f"thidua_jobs_stalled {len(app.jobs.list_stalled_jobs())}")
        lines += _write_gauge_header(
            "channels_silent", "Channels that send, and from which nothing comes back"
        )
        lines.append(f"thidua_channels_silent {len(silent)}")
        lines += _write_gauge_header(
            "channels_unheard", "Channels through which people cannot reach the bot"
        )
        lines.append(f"thidua_channels_unheard {len(unheard)}")
        if backup or config.backup_keep:
            age = f"{(now - backup.made_at).total_seconds():.0f}" if backup else "+Inf"
            lines += _write_gauge_header(
                "backup_age_seconds", "Age of the newest nightly backup; +Inf if none"
            )
            lines.append(f"thidua_backup_age_seconds {age}")
        return Response("\n".join(lines) + "\n", media_type=FORMAT)

    return Starlette(routes=[*list_health_routes(app.is_ready), Route("/metrics", metrics)])


def _write_gauges(state: Overview, disk: Room, now: float) -> Iterator[str]:
    """Yield the lines of a Prometheus gauge for each figure of the overview and the disk."""
    for name, description, field in (
        ("units", "Member units", "units"),
        ("units_joined", "Units of which somebody has joined", "units_joined"),
        ("people", "People who represent units, and observers", "people"),
        ("people_joined", "Of these, who has joined", "joined"),
        ("people_invited", "Who holds an unused code", "invited"),
    ):
        yield from _write_gauge_header(name, description)
        for cluster in state.clusters:
            yield f'thidua_{name}{{cluster="{cluster.code}"}} {getattr(cluster, field)}'

    failing = sum(fault.addresses for fault in state.delivery_faults)

    def age(since: datetime | None) -> float:
        return max(now - since.timestamp(), 0.0) if since else 0.0

    for name, description, value in (
        ("updates_waiting", "Presses and texts not served yet", state.updates_waiting),
        ("updates_oldest_seconds", "How long the oldest waits", age(state.updates_since)),
        ("letters_waiting", "Messages due and not sent yet", state.letters_waiting),
        ("letters_oldest_seconds", "How long the oldest waits", age(state.letters_since)),
        ("cards_waiting", "Screens not brought up to date yet", state.cards_waiting),
        ("rings_waiting", "Short texts due and not sent yet", state.rings_waiting),
        ("letters_failed", "Messages given up in the last 7 days", state.letters_failed),
        ("errors", "Bugs that people met in the last 7 days", len(state.errors)),
        ("accounts_unreachable", "Accounts that take no messages", state.unreachable),
        ("addresses_failing", "Addresses at which the last delivery failed", failing),
        ("disk_free_bytes", "Free where the data lies", disk.free),
        ("database_bytes", "Size of the SQLite database", disk.database),
    ):
        if value is not None:
            yield from _write_gauge_header(name, description)
            yield f"thidua_{name} {value}"


def _write_gauge_header(name: str, description: str) -> Iterator[str]:
    yield f"# HELP thidua_{name} {description}"
    yield f"# TYPE thidua_{name} gauge"
