"""The job that reports complete votes, counts those that are due, and destroys their keys."""

from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session, col, select

from bot.database import TRANSIENT, Database
from bot.jobs.presence import Presence
from bot.key_places.ballot_key_store import KeyStore
from bot.system.logs import log_error
from bot.timing.clock import Clock
from models.reminders.actions.absence import follow_key_changes
from models.voting.actions.counting import close_due
from models.voting.actions.interruptions import DEAD_AFTER, Deadline, settle_deadline
from models.voting.actions.open_votes import LONGEST, announce_full_turnout
from models.voting.actions.witnessing import invalidate_overdue_witness_screens
from models.voting.ballot_sealing import StoreAway
from models.voting.queries.running.full_turnout import FullTurnout, find_full_turnouts
from models.voting.queries.running.interruptions import find_next_deadline, list_key_changes
from models.voting.queries.running.open_votes import list_due_motions
from models.voting.tables import Motion, MotionState

PARTIAL_KEY_GRACE = timedelta(hours=1)
"""An incomplete key file that is younger than this may still be being written."""
UNKNOWN_KEY_GRACE = LONGEST + timedelta(days=1)
"""A key without a vote may belong to another database, for as long as a vote can stay open."""
RETRY_AFTER = timedelta(seconds=30)
"""Until a vote that is held, or whose count has failed, is tried again."""


class VoteCounter:
    """Counts due votes. Safe in any number of processes: a vote is locked while it is counted."""

    def __init__(
        self, database: Database, keys: KeyStore, clock: Clock, presence: Presence | None
    ) -> None:
        self._database = database
        self._keys = keys
        self._clock = clock
        self._presence = presence or Presence(database, clock, clock)
        self._retry_at: dict[int, datetime] = {}
        self._since = clock()
        self._announced: set[FullTurnout] = set()

    async def count_due_votes(self) -> int:
        """Count each due vote in its own transaction, destroy unused keys; return how many."""
        now = self._clock()
        self._since = min(self._since, now)  # the clock may step back
        await self._watch_keys(now)
        motion_ids, self._announced = await self._database.run(partial(self._check_votes, now=now))
        counted = 0
        for motion_id in motion_ids:
            if not now < self._retry_at.get(motion_id, now) <= now + RETRY_AFTER:
                counted += await self._count_vote(motion_id, now)
        await self._database.run_in_thread(self._destroy_unused_keys)
        return counted

    async def _watch_keys(self, now: datetime) -> None:
        """Note which keys have gone out of reach, and make up for those that are back."""
        changed = await self._database.look(partial(list_key_changes, keys=self._keys))
        if not changed:
            return
        work = partial(follow_key_changes, keys=self._keys, motion_ids=changed, now=now)
        try:
            await self._database.run(work)
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - the other votes must still be counted
            log_error("keys", error)

    def _check_votes(self, session: Session, now: datetime) -> tuple[list[int], set[FullTurnout]]:
        """Announce newly complete votes; return the due ones, and all that are complete."""
        self._presence.next_deadline = find_next_deadline(session, after=now - DEAD_AFTER)
        invalidate_overdue_witness_screens(session, now)
        complete = find_full_turnouts(session, now)
        for turnout in sorted(complete - self._announced):
            announce_full_turnout(session, turnout, now)
        return list_due_motions(session, now, self._since), complete

    async def _count_vote(self, motion_id: int, now: datetime) -> bool:
        """Count one vote; after a failure it is retried later, and delays no other."""
        work = partial(self._count_if_heard, motion_id=motion_id, now=now)
        try:
            deadline = await self._database.run(work)
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad vote must not hold up the others
            log_error("count", error)
            self._retry_at[motion_id] = now + RETRY_AFTER
            return False

        if deadline is Deadline.HELD:
            self._retry_at[motion_id] = now + RETRY_AFTER
        else:
            self._retry_at.pop(motion_id, None)
        return deadline is Deadline.PASSED

    def _count_if_heard(self, session: Session, motion_id: int, now: datetime) -> Deadline:
        heard_until = self._presence.load_heard_until(session)
        deadline = settle_deadline(session, motion_id, heard_until, self._presence.back_at, now)
        if deadline is Deadline.PASSED:
            close_due(session, self._keys, motion_id, now)
        return deadline

    def _destroy_unused_keys(self) -> None:
        """Destroy the keys of votes that have ended, and of openings that were rolled back."""
        self._keys.sweep(PARTIAL_KEY_GRACE)
        here = self._keys.list_seals()
        if not here:
            return
        known = self._database.read(partial(_load_states_by_seal, seals=here))
        lost = set(self._keys.list_seals(UNKNOWN_KEY_GRACE)) - known.keys()
        ended = {seal for seal, state in known.items() if state is not MotionState.OPEN}
        for seal in sorted(ended | lost):
            try:
                self._keys.destroy(seal)
            except StoreAway as error:  # the other keys must still be destroyed
                log_error("keys", error)


def _load_states_by_seal(session: Session, seals: list[str]) -> dict[str, MotionState]:
    rows = session.exec(select(Motion.seal, Motion.state).where(col(Motion.seal).in_(seals))).all()
    return {row[0]: MotionState(row[1]) for row in rows}
