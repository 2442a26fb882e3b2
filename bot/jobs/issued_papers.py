"""The job that stores issued papers without waiting for somebody to download them."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.database import Database
from bot.files.store import Store
from bot.jobs.job_turn import make_job_turn
from bot.sending.paper_rendering import store_paper
from bot.system.logs import log_error
from bot.timing.clock import Clock
from handlers.dossier.dossier_files import store_missing_sent_edition
from handlers.pledges.agreement_files import store_signed_agreement_edition
from handlers.voting.papers.count_files import issue_count_minutes
from models.people.access import load_person_as_actor
from models.shared.dates import get_local_date
from models.shared.issued_papers import list_unrendered
from models.shared.refusals import Refusal
from models.voting.queries.outcome.unstored_papers import Unstored, list_expired, list_unstored

RETRY_AFTER = timedelta(minutes=10)
AT_ONCE = 5
"""Papers of one run, so that a backlog does not delay a shutdown."""
ISSUERS: dict[str, Callable[..., object]] = {
    "count": issue_count_minutes,
    "agreement": store_signed_agreement_edition,
    "dossier": store_missing_sent_edition,
}


class PaperKeeper:
    """Stores issued papers. Among several processes, the first edition or file to commit wins."""

    def __init__(self, database: Database, store: Store, clock: Clock) -> None:
        self._database = database
        self._store = store
        self._clock = clock
        self._looked_at = clock()
        self._backlog: list[Unstored] = []
        self._retry_at: dict[int, datetime] = {}

    async def load_backlog(self) -> None:
        """Find papers that an earlier version or an outage left without an edition."""
        self._backlog = await self._database.look(list_unstored)

    async def render_waiting(self) -> int:
        """Render files that have only their wording; return how many were tried."""
        now = self._clock()
        waiting = await self._database.look(list_unrendered)
        # A retry that is too far ahead was set before the clock stepped back.
        paused = {
            file_id for file_id, at in self._retry_at.items() if now < at <= now + RETRY_AFTER
        }
        due = [file_id for file_id in waiting if file_id not in paused][:AT_ONCE]
        for file_id in due:
            if not await _run_and_log_failure(store_paper(self._database, self._store, file_id)):
                self._retry_at[file_id] = now + RETRY_AFTER
        return len(due)

    async def issue_missing(self) -> None:
        """Store the backlog, to which each new day adds the agreements past their deadline."""
        now = self._clock()
        since = self._looked_at
        if get_local_date(since) != get_local_date(now):
            self._backlog += await self._database.look(
                partial(list_expired, since=since, until=now)
            )
            self._looked_at = now
        for paper in self._backlog[:AT_ONCE]:
            await _run_and_log_failure(
                self._database.run(partial(_issue_paper, paper=paper, now=now))
            )
            self._backlog.remove(paper)


def _issue_paper(session: Session, paper: Unstored, now: datetime) -> None:
    """Store a paper's edition as its issuer could see it on the day of issue."""
    issuer = load_person_as_actor(session, paper.by, get_local_date(paper.at))
    turn = make_job_turn(session, issuer, now)
    with suppress(Refusal):  # the issuer lost the seat that day: the first reader stores it
        ISSUERS[paper.kind](turn, *paper.key)


async def _run_and_log_failure(work: Awaitable[object]) -> bool:
    try:
        await work
    except Exception as error:  # noqa: BLE001 - one bad paper must not hold up the others
        log_error("paper", error)
        return False
    return True
