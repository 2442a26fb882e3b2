"""The connection trial in Telegram. Importing it loads no library."""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from markupsafe import Markup, escape
from sqlmodel import Session

from bot.database import TRANSIENT
from bot.sending.channel import ChannelError
from bot.telegram.error_reports import describe_update
from bot.turns.connection_trial import COMMON_STEPS, TrialRunner
from bot.turns.events import Event, get_lane_id, list_content_fields, parse_event
from bot.wiring.app import App
from handlers.toolkit.formatting import say_not_saved_yet
from handlers.toolkit.i18n import choose_translator
from models.shared.connection_trial import BUTTON, TrialMessage, TrialStep

STEPS = (*COMMON_STEPS, TrialStep.BUTTON, TrialStep.GROUP)
SLOW_STORING = 8.0
"""Seconds. A locked database fails later than Telegram takes an answer to a press."""


class TelegramTrial(TrialRunner):
    """Stands between Telegram's receiver and the app."""

    def __init__(self, app: App) -> None:
        super().__init__("telegram", app.database, app.clock)
        self._app = app

    async def accept(self, raws: list[Mapping[str, Any]]) -> None:
        """Answer the trial's updates, and store all others in the inbox."""
        for raw in raws:
            if _is_unknown(raw):
                self._app.traffic.calls["telegram"].note_unknown_update(
                    "telegram", describe_update(raw)
                )

        warning = asyncio.create_task(self._warn_of_presses(raws, after=SLOW_STORING))
        try:
            await self._app.accept([raw for raw in raws if not await self._take_update(raw)])
        except TRANSIENT:
            await self._warn_of_presses(raws)
            raise
        finally:
            warning.cancel()

    async def _warn_of_presses(self, raws: list[Mapping[str, Any]], after: float = 0) -> None:
        await asyncio.sleep(after)
        await asyncio.gather(*map(self._say_not_saved, raws), return_exceptions=True)

    async def _say_not_saved(self, raw: Mapping[str, Any]) -> None:
        """Answer a press without the database. Telegram shows only the first answer."""
        if (event := parse_event(raw)) and event.callback_id:
            text = say_not_saved_yet(choose_translator())
            await self._app.ways.answer_callback(event.chat_id, event.callback_id, text, loud=True)

    async def _take_update(self, raw: Mapping[str, Any]) -> bool:
        event = _try_parsing(raw)
        if event is None or event.kind not in ("tap", "command", "text", "file"):
            return False
        message = TrialMessage(
            writer=str(event.user_id),
            number=str(raw["update_id"]),
            text=f"/{event.command} {event.text}" if event.command else event.text,
            photo=event.file.id if event.file else "",
            group="" if event.private else str(event.chat_id),
            event_name=" ".join(list_content_fields(raw)),
        )
        is_taken = await self.take(message)
        if is_taken and event.callback_id:
            with suppress(ChannelError):  # the next question says everything
                await self._app.ways.answer_callback(
                    event.chat_id, event.callback_id, "", loud=False
                )
        return is_taken

    def _list_steps(self, session: Session) -> Sequence[TrialStep]:
        del session
        return STEPS

    async def _send(self, chat: str, text: str, bold_end: str = "", button: str = "") -> None:
        html = Markup("{}<b>{}</b>").format(text, bold_end) if bold_end else escape(text)
        await self._app.ways.send(
            int(chat),
            {"text": str(html), "rows": [[{"label": button, "to": BUTTON}]] if button else []},
        )

    async def _download(self, message: TrialMessage) -> bytes:
        return await self._app.ways.download_file(int(message.writer), message.photo)

    def _get_mention(self) -> str:
        return f"/thu@{self._app.ways.username}"


def _is_unknown(raw: Mapping[str, Any]) -> bool:
    """Say whether an update, or the private message in it, is of a kind that the bot lacks."""
    if not get_lane_id(raw):
        return True
    event = _try_parsing(raw)
    return event is not None and event.is_unreadable


def _try_parsing(raw: Mapping[str, Any]) -> Event | None:
    try:
        return parse_event(raw)
    except Exception:  # noqa: BLE001 - its turn reports that; here it would block all updates
        return None
