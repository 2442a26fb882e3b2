"""Sends screens and files through the Bot API, and translates its errors into ChannelErrors."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import Any, Literal

from markupsafe import Markup
from telegram import (
    Bot,
    File,
    InputMediaPhoto,
)
from telegram.constants import ChatAction, ParseMode
from telegram.error import (
    BadRequest,
    ChatMigrated,
    Forbidden,
    InvalidToken,
    NetworkError,
    RetryAfter,
    TelegramError,
)

from bot.notifications.channel_traffic import CallLog
from bot.sending.channel import (
    LARGEST_FILE,
    ChannelError,
    ChannelUnavailable,
    ChatMoved,
    ChatUnreachable,
    MessageNotFound,
    MessageRejected,
    NotConfigured,
    PermissionDenied,
    Photo,
    RateLimited,
    convert_network_error,
)
from bot.system.logs import LOG
from bot.telegram.request import AiohttpRequest, AnswerTooLargeError
from models.shared.refusals import FileTooLarge
from models.shared.stored_screen import StoredScreen

CONNECTIONS = 128
NO_FILES = (
    "The server at TELEGRAM_API_URL gives no files: start it on this machine with --local, and let "
    "this user read its folder"
)
SEND_SECONDS = 60.0
"""How long to wait for the answer to an upload; the caller limits the total time."""
_BUTTON_FIELDS = {"to": "callback_data", "url": "url", "style": "style"}
"""The Bot API's names for the optional fields of a stored button."""


def make_bot(token: str, api_url: str, calls: CallLog | None = None) -> Bot:
    """Create a bot with one connection pool for sending, and one connection for `getUpdates`."""
    return Bot(
        token,
        base_url=f"{api_url}/bot",
        base_file_url=f"{api_url}/file/bot",
        request=AiohttpRequest(api_url, CONNECTIONS, calls=calls),
        get_updates_request=AiohttpRequest(api_url, 1, calls=calls),
    )


def _build_options(shown: StoredScreen) -> dict[str, Any]:
    """Return the parameters for a screen's buttons, and against a preview of its links.

    They are plain JSON: the library's objects for them take a twentieth of a vote's time.
    """
    rows = [[_build_button(button) for button in row] for row in shown["rows"]]
    return {
        "reply_markup": {"inline_keyboard": rows} if rows else None,
        "link_preview_options": {"is_disabled": True},
    }


def _build_button(button: Mapping[str, Any]) -> dict[str, Any]:
    given = (name for name in _BUTTON_FIELDS if button.get(name) is not None)
    return {"text": button.get("label", "")} | {_BUTTON_FIELDS[x]: button[x] for x in given}


@contextmanager
def translate_errors() -> Iterator[None]:
    """Raise the library's errors as those of `bot.sending.channel`; "not modified" is success.

    Telegram tells some of them apart only by their English text.
    """
    try:
        yield
    except RetryAfter as error:
        raise RateLimited(read_retry_after(error)) from error
    except ChatMigrated as error:
        raise ChatMoved(error.new_chat_id) from error
    except Forbidden as error:
        raise ChatUnreachable from error
    except BadRequest as error:
        message = error.message.lower()
        if "not modified" in message:
            return
        raise _classify_bad_request(message) from error
    except NetworkError as error:
        raise convert_network_error(error) from error
    except TelegramError as error:
        raise ChannelError(type(error).__name__) from error


MEANINGS: tuple[tuple[type[ChannelError], tuple[str, ...]], ...] = (
    (
        ChatUnreachable,
        ("chat not found", "user_is_blocked", "input_user_deactivated", "peer_id_invalid"),
    ),
    (
        MessageNotFound,
        ("message to edit not found", "message can't be edited", "message_id_invalid"),
    ),
    (PermissionDenied, ("not enough rights", "chat_write_forbidden", "chat_admin_required")),
    (PermissionDenied, ("topic_closed", "have no rights to send", "need administrator rights")),
)
"""The phrases by which a BadRequest is classified.

For an album, Telegram quotes its internal error code instead: “failed to send message #1 with the
error message "USER_IS_BLOCKED"”.
"""


def _classify_bad_request(message: str) -> ChannelError:
    for kind, words in MEANINGS:
        if any(phrase in message for phrase in words):
            return kind()
    return MessageRejected()


def read_retry_after(error: RetryAfter) -> float:
    """Return the seconds that Telegram wants us to wait."""
    wait = error.retry_after
    return wait.total_seconds() if isinstance(wait, timedelta) else float(wait)


async def _fetch_content(file: File) -> bytes:
    """Download a file from Telegram, or read it from the disk of a `--local` Bot API server.

    Raises NotConfigured if such a server offers the file in neither way.
    """
    try:
        return bytes(await file.download_as_bytearray())
    except (InvalidToken, OSError) as error:  # the library raises InvalidToken for every 404
        LOG.error(NO_FILES)
        raise NotConfigured(NO_FILES) from error


class Telegram:
    """The `Channel` over python-telegram-bot."""

    def __init__(self, bot: Bot) -> None:
        self.bot = bot

    @property
    def username(self) -> str:
        """The bot's name; empty until Telegram has told it."""
        try:
            return self.bot.username
        except RuntimeError:
            return ""

    @property
    def account(self) -> int:
        """The bot's id; 0 until Telegram has told it."""
        return self.bot.id if self.username else 0

    async def send(
        self, chat: int, shown: StoredScreen, *, silent: bool = False, letter: int = 0
    ) -> int:
        """Send a screen as a new message, and return its id."""
        del letter  # it is a message like any other
        if topic := shown.get("thread"):
            with suppress(MessageRejected, PermissionDenied):  # the topic may be deleted or closed
                return await self._send_message(chat, shown, topic, silent=silent)
        return await self._send_message(chat, shown, None, silent=silent)

    async def _send_message(
        self, chat: int, shown: StoredScreen, topic: int | None, *, silent: bool
    ) -> int:
        with translate_errors():
            message = await self.bot.send_message(
                chat,
                shown["text"],
                parse_mode=ParseMode.HTML,
                disable_notification=silent,
                message_thread_id=topic,
                api_kwargs=_build_options(shown),
            )
        return message.message_id

    async def edit(self, chat: int, message: int, shown: StoredScreen) -> None:
        """Replace a message's text and buttons."""
        with translate_errors():
            await self.bot.edit_message_text(
                shown["text"],
                chat,
                message,
                parse_mode=ParseMode.HTML,
                api_kwargs=_build_options(shown),
            )

    async def remove_buttons(self, chat: int, message: int) -> None:
        """Remove the buttons from a message that is no longer the card."""
        with translate_errors():
            await self.bot.edit_message_reply_markup(chat, message)

    async def pin(self, chat: int, message: int) -> None:
        """Pin a message in a group, without notifying its members."""
        with translate_errors():
            await self.bot.pin_chat_message(chat, message, disable_notification=True)

    async def delete_message(self, chat: int, message: int) -> None:
        """Delete a message from the chat."""
        with translate_errors():
            await self.bot.delete_message(chat, message)

    async def send_secret(self, chat: int, words: Markup) -> None:
        """Send a text that must not be stored."""
        await self.send(chat, {"text": str(words), "rows": []})

    async def answer_callback(self, chat: int, press: str, words: str, *, loud: bool) -> None:
        """Acknowledge a button press with a toast, or with an alert if `loud`."""
        del chat  # the press's id is enough
        with translate_errors():
            await self.bot.answer_callback_query(press, words or None, show_alert=loud)

    async def show_upload_status(self, chat: int, kind: Literal["photo", "document"]) -> None:
        """Show “Sending a file …” at the top of the chat."""
        photo = kind == "photo"
        with translate_errors():
            await self.bot.send_chat_action(
                chat, ChatAction.UPLOAD_PHOTO if photo else ChatAction.UPLOAD_DOCUMENT
            )

    async def send_document(self, chat: int, name: str, content: bytes, caption: Markup) -> None:
        """Send a file."""
        with translate_errors():
            await self.bot.send_document(
                chat,
                content,
                caption=str(caption) or None,
                parse_mode=ParseMode.HTML,
                filename=name,
                disable_content_type_detection=True,
                read_timeout=SEND_SECONDS,
            )

    async def send_photos(self, chat: int, photos: Sequence[Photo]) -> None:
        """Send one picture, or an album of up to ten."""
        with translate_errors():
            if len(photos) == 1:
                await self._send_as_photo(chat, photos[0])
                return
            album = [
                InputMediaPhoto(content, str(caption) or None, ParseMode.HTML, filename=name)
                for name, content, caption in photos
            ]
            await self.bot.send_media_group(chat, album, read_timeout=SEND_SECONDS)

    async def _send_as_photo(self, chat: int, photo: Photo) -> None:
        name, content, caption = photo
        await self.bot.send_photo(
            chat,
            content,
            caption=str(caption) or None,
            parse_mode=ParseMode.HTML,
            filename=name,
            read_timeout=SEND_SECONDS,
        )

    async def download_file(self, chat: int, file: str) -> bytes:
        """Return the content of a file that was sent to the bot. Raises FileTooLarge."""
        del chat  # a file's id is enough
        try:
            with translate_errors():
                telegram_file = await self.bot.get_file(file)
                if (telegram_file.file_size or 0) > LARGEST_FILE:
                    raise FileTooLarge(LARGEST_FILE >> 20)
                content = await _fetch_content(telegram_file)
        except ChannelError as error:
            cause = error.__cause__
            endless = isinstance(cause and cause.__cause__, AnswerTooLargeError)
            if endless or "too big" in str(cause).lower():
                raise FileTooLarge(LARGEST_FILE >> 20) from None
            if "temporarily unavailable" in str(cause).lower():  # although its status is 400
                raise ChannelUnavailable(code="file temporarily unavailable") from cause
            raise
        if len(content) > LARGEST_FILE:
            raise FileTooLarge(LARGEST_FILE >> 20)
        return content

    async def stop(self) -> None:
        """Close the connections."""
        await self.bot.shutdown()
