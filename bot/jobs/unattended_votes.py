"""The job that lets a decision take effect although the head does nothing."""

from collections.abc import Callable
from datetime import datetime
from functools import partial

from sqlmodel import Session

from bot.database import TRANSIENT, Database
from bot.jobs.job_turn import make_job_turn
from bot.system.logs import log_error
from bot.timing.clock import Clock
from handlers.voting.wording.write_up_recorder import make_recorder
from models.elections.actions.election import record_due_term
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.voting.actions.counting import close_agreed_count
from models.voting.actions.witnessing import settle_unattended_results
from models.voting.actions.write_up.answering import settle_write_up
from models.voting.queries.conferences.conference import list_due_elections
from models.voting.queries.running.unattended import (
    list_unattended_counts,
    list_unattended_sessions,
)
from models.voting.queries.write_up import get_occasion, list_due_versions, load_sender
from models.voting.tables import WriteUpVersion


async def settle_unattended_votes(database: Database, clock: Clock) -> None:
    """Close agreed paper counts, ask for witnesses, settle write-ups, and record due terms.

    Each has a transaction of its own. Safe in any number of processes.
    """
    now = clock()
    for motion_id in await database.look(partial(list_unattended_counts, now=now)):
        await _try(database, partial(close_agreed_count, motion_id=motion_id, now=now))
    for session_id in await database.look(partial(list_unattended_sessions, now=now)):
        await _try(database, partial(settle_unattended_results, session_id=session_id, now=now))
    for version_id in await database.look(partial(list_due_versions, now=now)):
        await _try(database, partial(_settle_version, version_id=version_id, now=now))
    for motion_id in await database.look(partial(list_due_elections, today=get_local_date(now))):
        await _try(database, partial(record_due_term, motion_id=motion_id, now=now))


def _settle_version(session: Session, version_id: int, now: datetime) -> None:
    version = session.get_one(WriteUpVersion, version_id)
    turn = make_job_turn(session, load_sender(session, version), now)
    settle_write_up(make_recorder(turn, get_occasion(version)), version_id)


async def _try(database: Database, work: Callable[[Session], object]) -> None:
    try:
        await database.run(work)
    except Refusal:  # the tellers differ, or the result is provisional or has just been replaced
        return
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - one bad vote must not hold up the others
        log_error("terms", error)
