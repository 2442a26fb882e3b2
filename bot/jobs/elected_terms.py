"""The job that records the terms of elections which the head has left unrecorded."""

from functools import partial

from bot.clock import Clock
from bot.database import TRANSIENT, Database
from bot.logs import log_error
from models.elections.actions.election import record_due_term
from models.shared.dates import local_date
from models.shared.refusals import Refusal
from models.voting.queries.conferences.conference import list_due_elections


async def record_due_terms(database: Database, clock: Clock) -> None:
    """Record each due term in its own transaction. Safe in any number of processes."""
    now = clock()
    for motion_id in await database.run(partial(list_due_elections, today=local_date(now))):
        try:
            await database.run(partial(record_due_term, motion_id=motion_id, now=now))
        except Refusal:  # the result waits for its witness, or has just been replaced
            continue
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad election must not hold up the others
            log_error("terms", error)
