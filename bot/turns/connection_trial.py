"""Runs the operator's connection trial on a channel, ahead of the inbox."""

from abc import ABC, abstractmethod
from asyncio import sleep
from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.database import Database
from bot.files.worker_pool import WorkerError
from bot.sending.channel import ChannelError, RateLimited
from bot.sending.paced_queue import LONGEST_WAIT
from bot.system.logs import log_error
from bot.timing.clock import Clock
from bot.turns.uploads import check_chat_photo
from handlers.home.connection_trial_view import ask_trial_step, write_long_text
from handlers.home.zalo_view import say_connection_works
from handlers.toolkit.i18n import choose_translator
from models.shared.channel_status import record_traffic
from models.shared.connection_trial import (
    PASSED,
    TrialMessage,
    TrialMove,
    TrialStep,
    advance_trial,
    load_trial,
    read_trial_code,
    record_trial_result,
)
from models.shared.refusals import Refusal

COMMON_STEPS = (
    TrialStep.LONG_TEXT,
    TrialStep.BURST,
    TrialStep.PHOTO,
    TrialStep.ALBUM,
    TrialStep.PASTE,
)
LOOK_EVERY = timedelta(seconds=5)
"""While there is no trial, messages cost a query only this often."""


class TrialRunner(ABC):
    """The part of the trial that all channels share. Its state is in the database."""

    def __init__(self, channel: str, database: Database, clock: Clock) -> None:
        self._database = database
        self._channel = channel
        self._clock = clock
        self._idle_at: datetime | None = None

    @abstractmethod
    def _list_steps(self, session: Session) -> Sequence[TrialStep]:
        """Return the steps that the channel can try now."""

    @abstractmethod
    async def _send(self, chat: str, text: str, bold_end: str = "", button: str = "") -> None:
        """Send a plain text, which may have a bold end or a button with this label."""

    @abstractmethod
    async def _download(self, message: TrialMessage) -> bytes:
        """Download a message's photo."""

    @abstractmethod
    def _get_mention(self) -> str:
        """Return how one addresses the bot in a group."""

    async def take(self, message: TrialMessage) -> bool:
        """Answer a message if it belongs to the trial, and say whether it does."""
        now = self._clock()
        is_idle = self._idle_at is not None and abs(now - self._idle_at) < LOOK_EVERY
        if is_idle and not read_trial_code(message.text):
            return False
        trial = await self._database.run(partial(load_trial, channel=self._channel))
        self._idle_at = None if trial and trial.is_current(now) else now
        if self._idle_at is not None:
            return False
        move = await self._database.run(partial(self._advance, message, now))
        if move is not None and (move.is_misfit or move.trial.step is not move.before):
            await self._answer(message, move)
        return move is not None

    def _advance(self, message: TrialMessage, now: datetime, session: Session) -> TrialMove | None:
        move = advance_trial(session, self._channel, message, self._list_steps(session), now)
        if move is not None:
            record_traffic(session, self._channel, "heard_at", now)
        return move

    async def _answer(self, message: TrialMessage, move: TrialMove) -> None:
        t = choose_translator()
        if move.before is TrialStep.CODE:
            await self._try_sending(message.writer, *write_long_text(t))
        elif move.before is TrialStep.PHOTO and message.photo:
            await self._record(TrialStep.PHOTO, await self._try_download(message))
        elif message.group and not await self._try_sending(message.group, say_connection_works(t)):
            await self._record(TrialStep.GROUP, "heard, but the reply failed")
        button = t("Try this button").unescape() if move.trial.step is TrialStep.BUTTON else ""
        question = ask_trial_step(move, self._get_mention(), t)
        await self._try_sending(message.writer, question, button=button)

    async def _try_sending(
        self, chat: str, text: str, bold_end: str = "", button: str = ""
    ) -> bool:
        send = partial(self._send, chat, text, bold_end, button)
        try:
            try:
                await send()
            except RateLimited as pause:  # the text is stored nowhere, so no job would retry it
                await sleep(min(pause.seconds, LONGEST_WAIT))
                await send()
        except ChannelError as error:  # the channel's client has counted it for the report
            log_error(self._channel, error)
            return False
        return True

    async def _try_download(self, message: TrialMessage) -> str:
        try:
            await check_chat_photo(partial(self._download, message))
        except (Refusal, WorkerError) as error:
            return f"refused ({type(error).__name__})"
        return PASSED

    async def _record(self, name: str, result: str) -> None:
        await self._database.run(
            partial(record_trial_result, channel=self._channel, name=name, result=result)
        )
