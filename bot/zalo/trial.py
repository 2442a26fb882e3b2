"""The connection trial in Zalo, which also finds out whether Zalo keeps messages between polls."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from sqlmodel import Session, select

from bot.sending.paced_queue import Urgency
from bot.sending.styled_text import count_utf16_units
from bot.turns.connection_trial import COMMON_STEPS, TrialRunner
from bot.zalo.incoming import Doorway
from bot.zalo.incoming_messages import ZaloMessage
from bot.zalo.messenger import Messenger
from bot.zalo.sender import ZaloSender
from models.people.tables import AddressKind
from models.shared.channel_status import Receiving, load_proof
from models.shared.connection_trial import (
    DIGITS,
    OVERLAP,
    PollOverlap,
    TrialMessage,
    TrialMove,
    TrialStep,
)
from models.voting.tables import Motion, MotionState

PAUSE_OFFERED_FOR = timedelta(minutes=1)
"""After that it is offered anew, unless a vote has opened meanwhile."""


class ZaloTrial(TrialRunner):
    """The trial of a bot or an Official Account. Only a bot that polls has `get_overlap`."""

    def __init__(
        self,
        kind: AddressKind,
        messenger: Messenger,
        door: Doorway,
        get_overlap: Callable[[], PollOverlap] | None = None,
    ) -> None:
        super().__init__(kind.value, door.database, door.clock)
        self._messenger = messenger
        self._door = door
        self._sender = ZaloSender(kind, messenger, door.database, door.clock, door.quota)
        self._may_pause_until = dict[str, datetime]()
        self._get_overlap = get_overlap
        self._claimed_at = door.clock()
        self._paused_by: ZaloMessage | None = None

    def claim_pause(self, message: ZaloMessage) -> bool:
        """Say whether polling must pause after this message, without waiting for the database.

        Cancelling an open poll instead would prove nothing: Zalo might still answer it.
        """
        if message.group or message.text != DIGITS[0]:
            return False
        until = self._may_pause_until.pop(message.address, None)
        if until is None or until <= self._clock():
            return False
        self._claimed_at = self._clock()
        return True

    def begin_pause(self, request: ZaloMessage) -> ZaloMessage:
        """Return the message that has claimed a pause, dated now that the last poll has ended."""
        waited = (self._clock() - self._claimed_at) // timedelta(milliseconds=1)
        self._paused_by = replace(request, sent_at=request.sent_at + waited)
        return self._paused_by

    async def pass_on(self, message: ZaloMessage) -> str:
        """Give a message to the doorway unless it is the trial's; return the direct reply."""
        is_taken = await self.take(
            TrialMessage(
                writer=message.address,
                number=message.number,
                text=message.text,
                photo=message.photo,
                group=message.group,
                sent_at=message.sent_at,
                has_paused_polling=message is self._paused_by,
                event_name=message.event_name,
            )
        )
        return "" if is_taken else await self._door.receive(message)

    async def send_reply(self, message: ZaloMessage, reply: str) -> None:
        """Send a direct reply. Its failure is only logged, since the message has been taken."""
        await self._try_sending(message.group or message.address, reply)

    async def _answer(self, message: TrialMessage, move: TrialMove) -> None:
        is_due = move.trial.step is TrialStep.BEFORE_PAUSE
        until = min(move.trial.ends_at, self._clock() + PAUSE_OFFERED_FOR)
        self._may_pause_until = {message.writer: until} if is_due else {}
        if move.before is TrialStep.BURST and self._get_overlap:
            await self._record(OVERLAP, self._get_overlap())
        await super()._answer(message, move)

    def _list_steps(self, session: Session) -> Sequence[TrialStep]:
        steps = [*COMMON_STEPS, TrialStep.LINK]
        if getattr(self._messenger, "group_invitation", ""):
            steps.append(TrialStep.GROUP)
        is_polled = load_proof(session, self._channel).receiving == Receiving.POLLING
        open_vote = select(Motion.id).where(Motion.state == MotionState.OPEN).limit(1)
        if is_polled and session.exec(open_vote).first() is None:  # a pause could lose a ballot
            steps.append(TrialStep.BEFORE_PAUSE)
        return steps

    async def _send(self, chat: str, text: str, bold_end: str = "", button: str = "") -> None:
        del button  # Zalo has none
        bold = ((count_utf16_units(text), count_utf16_units(bold_end)),) if bold_end else ()
        await self._sender.reply(chat, text + bold_end, bold, Urgency.REPLY)

    async def _download(self, message: TrialMessage) -> bytes:
        return await self._messenger.fetch(message.photo)

    def _get_mention(self) -> str:
        return f"@{getattr(self._messenger, 'name', '') or 'bot'}"
