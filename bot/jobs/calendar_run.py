"""The job that lets each cluster's calendar act, once on every working day."""

from datetime import date, timedelta
from functools import partial

from bot.database import TRANSIENT, Database
from bot.system.logs import log_error
from bot.timing.clock import Clock
from models.autopilot.actions.daily_run import run_calendar
from models.autopilot.queries.clusters import map_first_joinings
from models.autopilot.rules import is_active_time
from models.shared.dates import get_local_date

SETTLING_IN = timedelta(hours=2)
"""A new cluster is left alone for so long, while its people join and the head sets it up."""


class CalendarJob:
    """Runs each cluster in a transaction of its own. Safe in several processes."""

    def __init__(self, database: Database, clock: Clock) -> None:
        self._database = database
        self._clock = clock
        self._ran_on: dict[int, date] = {}

    async def run_calendars(self) -> None:
        """Run the calendars that this process has not run today."""
        now = self._clock()
        if not is_active_time(now):
            return

        today = get_local_date(now)
        for cluster_id, joined_at in (await self._database.look(map_first_joinings)).items():
            is_new = joined_at is not None and now < joined_at + SETTLING_IN
            if is_new or self._ran_on.get(cluster_id) == today:
                continue
            try:
                await self._database.run(
                    partial(run_calendar, cluster_id=cluster_id, now=self._clock())
                )
            except TRANSIENT:
                raise
            except Exception as error:  # noqa: BLE001 - one bad cluster must not hold up the others
                log_error("calendar", error)
            else:
                self._ran_on[cluster_id] = today
