"""A local mail server that keeps every message and can be told to refuse recipients.

It implements just enough SMTP (RFC 5321) to accept a text message, without encryption.
"""

import asyncio
import base64
import binascii
import contextlib
import re
from collections.abc import AsyncIterator
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from typing import Any

from bot.playground.mail_and_zalo_log import Arrivals, ArrivedMessage, Clock

_PATH = re.compile(rb"(?:FROM|TO):\s*<([^>]*)>", re.IGNORECASE)
LARGEST = 2**20
FIXED = {
    b"EHLO": "250-localhost\r\n250-8BITMIME\r\n250 AUTH PLAIN",
    b"MAIL": "250 2.1.0 ok",
    b"RSET": "250 2.0.0 ok",
    b"NOOP": "250 2.0.0 ok",
    b"QUIT": "221 2.0.0 bye",
}


class _CutError(Exception):
    """The connection is to be dropped: an injected fault."""


class LocalMailServer:
    """Accepts mail for any recipient. If `user` is set, clients must log in."""

    def __init__(self, clock: Clock, user: str = "", password: str = "") -> None:
        self._clock = clock
        self._user = user
        self._password = password
        self.arrivals = Arrivals()
        self.came = asyncio.Event()
        self.refusals: dict[str, str] = {}
        """The SMTP reply for each refused address: `a@b.vn` -> `550 5.1.1 no such mailbox`."""
        self.cuts = 0
        """How many more messages are kept but not acknowledged, as the connection is dropped."""
        self._talks = set[asyncio.Task[Any]]()

    @contextlib.asynccontextmanager
    async def listen(self, port: int = 0) -> AsyncIterator[int]:
        """Serve on loopback for the length of a block, yielding the port."""
        server = await asyncio.start_server(self._talk, "127.0.0.1", port, limit=LARGEST)
        try:
            yield server.sockets[0].getsockname()[1]
        finally:
            server.close()
            for talk in self._talks:
                talk.cancel()
            await asyncio.gather(*self._talks, return_exceptions=True)

    async def _talk(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        talk = asyncio.current_task()
        if talk is not None:
            self._talks.add(talk)
            talk.add_done_callback(self._talks.discard)
        try:
            await _Talk(self, reader, writer).hold()
        except _CutError, ConnectionError, asyncio.IncompleteReadError, asyncio.CancelledError:
            pass
        finally:
            writer.close()
            with contextlib.suppress(ConnectionError, asyncio.CancelledError):
                await writer.wait_closed()

    def knows(self, user: str, password: str) -> bool:
        """Tell whether the credentials are correct."""
        return (user, password) == (self._user, self._password)

    @property
    def asks_who(self) -> bool:
        """Whether clients must log in."""
        return bool(self._user)

    def keep(self, recipients: list[str], content: bytes) -> None:
        """Deliver a message to the recipients. Raises _CutError if a cut is pending."""
        message = message_from_bytes(content, EmailMessage, policy=default)
        text = (message.get_body(("plain",)) or message).get_content().replace("\r\n", "\n").strip()
        subject = str(message["Subject"])
        key = str(message["Message-ID"])
        self.arrivals += [
            ArrivedMessage(
                way="mail",
                address=recipient,
                text=text,
                at=self._clock(),
                subject=subject,
                key=key,
                has_file=message.is_multipart(),
            )
            for recipient in recipients
        ]
        self.came.set()
        if self.cuts:
            self.cuts -= 1
            raise _CutError


class _Talk:
    """One SMTP session."""

    def __init__(
        self, server: LocalMailServer, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        self._server = server
        self._reader = reader
        self._writer = writer
        self._known = not server.asks_who
        self._recipients: list[str] = []

    async def hold(self) -> None:
        """Answer commands until the client quits or disconnects."""
        await self._say("220 localhost playground")
        while line := await self._reader.readline():
            word, _, rest = line.strip().partition(b" ")
            answer = await self._answer(word.upper(), rest)
            await self._say(answer)
            if answer.startswith("221"):
                return

    async def _say(self, words: str) -> None:
        self._writer.write(words.encode() + b"\r\n")
        await self._writer.drain()

    async def _answer(self, word: bytes, rest: bytes) -> str:
        if word in (b"EHLO", b"HELO") and rest.startswith(b"[127."):
            return "421 4.7.0 try again later"  # as Google's relay does
        if word == b"MAIL" and not self._known:
            return "530 5.7.0 authentication required"
        if word == b"DATA" and self._recipients:
            return await self._take_data()
        if word in (b"MAIL", b"RSET"):
            self._recipients = []
        if word == b"AUTH":
            return self._log_in(rest)
        return (
            self._take_recipient(rest) if word == b"RCPT" else FIXED.get(word, "503 5.5.1 not now")
        )

    def _log_in(self, rest: bytes) -> str:
        kind, _, proof = rest.partition(b" ")
        try:
            _, user, password = base64.b64decode(proof, validate=True).decode().split("\0")
        except binascii.Error, ValueError:
            return "501 5.5.2 malformed"
        self._known = kind.upper() == b"PLAIN" and self._server.knows(user, password)
        return "235 2.7.0 welcome" if self._known else "535 5.7.8 who are you?"

    def _take_recipient(self, rest: bytes) -> str:
        match = _PATH.match(rest)
        address = match[1].decode() if match else ""
        if answer := self._server.refusals.get(address):
            return answer
        self._recipients.append(address)
        return "250 2.1.5 ok"

    async def _take_data(self) -> str:
        await self._say("354 go on")
        lines = []
        while (line := await self._reader.readuntil(b"\r\n")) != b".\r\n":
            lines.append(line.removeprefix(b".") if line.startswith(b"..") else line)
        self._server.keep(self._recipients, b"".join(lines))
        return "250 2.0.0 kept"
