"""Sends notifications as plain-text e-mail, through the operator's own mail server."""

import asyncio
import re
import smtplib
import socket
import ssl
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from email.header import Header
from email.mime.application import MIMEApplication
from email.mime.base import MIMEBase
from email.mime.multipart import MIMEMultipart
from email.mime.text import MIMEText
from email.utils import format_datetime, formataddr
from typing import Literal

from bot.config import split_sender
from bot.sending.channel import (
    ChannelError,
    ChatUnreachable,
    LoginRefused,
    NotConfigured,
    Notification,
    RateLimited,
    convert_network_error,
)
from bot.system.logs import LOG
from bot.timing.clock import Clock, read_system_clock

TIMEOUT = 15.0
BUSY_SECONDS = 300.0
"""Seconds until a server that reports a temporary failure is tried again."""
LOGIN_PAUSE = timedelta(minutes=30)
"""Servers lock a mailbox after some ten failed logins in an hour. One attempt makes up to three."""
TLS_PORT = 465
LATER = range(400, 500)
LOGIN_NEEDED = 530
ACCEPTED = (250, 251)
PROBE = "thidua-doctor@example.com"
"""A recipient outside every real domain: naming it shows whether the server relays for us."""

_STATUS = re.compile(r"\s*#?([45]\.\d{1,3}\.\d{1,3})\b")
_UNKNOWN_STATUSES = ("5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1")
"""Enhanced status codes that say that a mailbox or its domain does not exist, or is closed."""
_UNKNOWN_WORDS = re.compile(r"user unknown|unknown user|no such (user|mailbox|recipient)")
_NO_ROUTE = re.compile(r"unrouteable address|domain not found|null ?mx")

OPERATORS: dict[type[smtplib.SMTPException], str] = {
    smtplib.SMTPAuthenticationError: "the server refuses the login of SMTP_USER",
    smtplib.SMTPConnectError: "the server refuses the connection",
    smtplib.SMTPHeloError: "the server refuses the greeting",
    smtplib.SMTPDataError: "the server refuses the message",
    smtplib.SMTPSenderRefused: "the server takes no mail from SMTP_SENDER",
}
"""What to tell the operator about the step that has failed."""
_NO_STARTTLS = "the server does not start encryption: SMTP_SECURITY"
_NO_LOGIN = "the server offers no login by password: SMTP_USER, SMTP_SECURITY"
_HANGS_UP_AT_LOGIN = "the server hangs up at the login: SMTP_USER, SMTP_PASSWORD"
_NEEDS_TLS = "port 465 expects TLS from the start: set SMTP_SECURITY=tls, or SMTP_PORT=587"
_WRONG_PASSWORD_STATUS = "5.7.8"  # noqa: S105 - a status code
"""Other refusals of a login may mean that the server takes no password at all."""


@dataclass(frozen=True, slots=True)
class MailServer:
    """The SMTP server's address and login, and the sender of the mail."""

    host: str
    port: int
    sender: str
    user: str = ""
    password: str = field(default="", repr=False)
    security: Literal["starttls", "tls", "none"] = "starttls"


def build_mail(server: MailServer, notification: Notification) -> MIMEBase:
    """Build a notification's mail. Names and titles that people typed cannot inject headers.

    `Header` folds the subject, because `EmailMessage` loses spaces where it breaks a Vietnamese
    one.
    """
    name, address = split_sender(server.sender)
    domain = address.rpartition("@")[2]
    message: MIMEBase = MIMEText(notification.text, "plain", "utf-8")
    files = [
        *(_build_calendar_part(render()) for render in notification.calendars),
        *(_build_pdf_part(file_name, content) for file_name, content in notification.pdfs),
    ]
    if files:
        message = MIMEMultipart(_subparts=[message, *files])
    subject = Header(" ".join(notification.subject.split()), "utf-8", header_name="Subject")
    message["Subject"] = subject.encode()
    message["From"] = formataddr((name, address))
    message["To"] = formataddr(("", notification.address))
    message["Date"] = format_datetime(notification.at)
    message["Message-ID"] = f"<{notification.key}@{domain}>"
    message["Auto-Submitted"] = "auto-generated"
    return message


def _build_calendar_part(content: bytes) -> MIMEText:
    part = MIMEText(content.decode(), "calendar", "utf-8")
    part.set_param("method", "CANCEL" if b"\nMETHOD:CANCEL" in content else "PUBLISH")
    part.add_header("Content-Disposition", "attachment", filename="lich-hop.ics")
    return part


def _build_pdf_part(name: str, content: bytes) -> MIMEApplication:
    part = MIMEApplication(content, "pdf")
    part.add_header("Content-Disposition", "attachment", filename=name)
    return part


class Mail:
    """The e-mail notifier. It connects for each message, since there are few.

    A refused login pauses it. Changed settings get a new notifier, which ends the pause.
    """

    pause = 0.5
    contact = ""

    def __init__(self, server: MailServer, clock: Clock = read_system_clock) -> None:
        self._server = server
        self._clock = clock
        self._refused_at: datetime | None = None
        self._refusal = ""

    async def notify(self, notification: Notification) -> None:
        """Send a notification to the mail server. During a pause, raise LoginRefused again."""
        if self._refused_at and abs(self._clock() - self._refused_at) < LOGIN_PAUSE:
            raise LoginRefused(self._refusal)

        message = await asyncio.to_thread(build_mail, self._server, notification)
        try:
            await asyncio.to_thread(self._run_on_server, lambda wire: wire.send_message(message))
        except LoginRefused as error:
            self._refused_at = self._clock()
            self._refusal = error.words
            LOG.error("mail pauses for %d minutes: %s", LOGIN_PAUSE.seconds // 60, error.words)
            raise

    async def check_connection(self) -> str:
        """Go through a delivery up to the recipient, and leave before anything is sent."""
        await asyncio.to_thread(self._run_on_server, self._probe)
        return f"{self._server.host} takes mail from {self._server.sender}"

    def _probe(self, wire: smtplib.SMTP) -> None:
        sender = split_sender(self._server.sender)[1]
        wire.ehlo_or_helo_if_needed()
        code, words = wire.mail(sender)
        if code not in ACCEPTED:
            raise smtplib.SMTPSenderRefused(code, words, sender)
        code, words = wire.rcpt(PROBE)
        # A server that finds the address undeliverable would have relayed to a real one.
        undeliverable = _is_unknown_recipient(code, words) or _NO_ROUTE.search(_read(words))
        if code not in ACCEPTED and not undeliverable:
            raise NotConfigured(_describe_refusal(code, words))
        wire.rset()

    async def stop(self) -> None:
        """Do nothing: no connection stays open."""

    def _run_on_server[T](self, work: Callable[[smtplib.SMTP], T]) -> T:
        try:
            wire = self._connect()
            try:
                return work(wire)
            finally:
                with suppress(smtplib.SMTPException, OSError):  # the mail is accepted already
                    wire.quit()
        except smtplib.SMTPException as error:
            raise _convert_error(error) from None
        except OSError as error:
            failure = convert_network_error(error)
            is_mismatch = isinstance(error, ssl.SSLError) and not isinstance(
                error, ssl.SSLEOFError | ssl.SSLCertVerificationError
            )
            if is_mismatch:
                words = f"no safe connection: SMTP_SECURITY, SMTP_PORT ({failure.code})"
                raise NotConfigured(words) from None
            raise failure from None

    def _connect(self) -> smtplib.SMTP:
        from bot.network.outbound_proxy import make_ssl_context

        wire = self._open_connection()
        try:
            if self._server.security == "starttls":
                with _report_failure_as(_NO_STARTTLS):
                    wire.starttls(context=make_ssl_context())
            if self._server.user:
                with _report_failure_as(_NO_LOGIN):
                    self._log_in(wire)
        except BaseException:
            wire.close()
            raise
        return wire

    def _open_connection(self) -> smtplib.SMTP:
        from bot.network.outbound_proxy import make_ssl_context

        server = self._server
        # Without a dotted name smtplib greets as [127.0.0.1], at which Google's relay hangs up.
        own_name = socket.getfqdn()
        if "." not in own_name or own_name.startswith("localhost") or not own_name.isascii():
            own_name = split_sender(server.sender)[1].rpartition("@")[2]
        if server.security == "tls":
            return smtplib.SMTP_SSL(
                server.host, server.port, own_name, timeout=TIMEOUT, context=make_ssl_context()
            )
        try:
            return smtplib.SMTP(server.host, server.port, own_name, timeout=TIMEOUT)
        except smtplib.SMTPServerDisconnected:
            if server.port == TLS_PORT:  # it waits for a handshake, while we wait for its greeting
                raise NotConfigured(_NEEDS_TLS) from None
            raise

    def _log_in(self, wire: smtplib.SMTP) -> None:
        wire.ehlo_or_helo_if_needed()
        try:
            wire.login(self._server.user, self._server.password)
        except smtplib.SMTPServerDisconnected as error:
            if isinstance(error.__context__, TimeoutError):
                raise
            # Some servers hang up after a refusal, which smtplib hides by trying another mechanism.
            raise LoginRefused(_HANGS_UP_AT_LOGIN) from None


@contextmanager
def _report_failure_as(words: str) -> Iterator[None]:
    """Name a step for whose failure smtplib has no class of its own."""
    try:
        yield
    except smtplib.SMTPException as error:
        raise _convert_error(error, words) from None


def _convert_error(
    error: smtplib.SMTPException, fallback: str = "the server cannot take the message"
) -> ChannelError:
    """Convert an SMTP error to a ChannelError, without its text, which may hold the address."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        return _convert_recipient_refusal(*next(iter(error.recipients.values())))
    if isinstance(error, smtplib.SMTPServerDisconnected):
        return convert_network_error(error)

    step = OPERATORS.get(type(error), fallback)
    if not isinstance(error, smtplib.SMTPResponseException):
        return NotConfigured(step)

    if error.smtp_code == LOGIN_NEEDED:
        step = "the server wants a login or encryption first: SMTP_USER, SMTP_SECURITY"
    elif _find_status(error.smtp_error) == _WRONG_PASSWORD_STATUS:
        step = "the server does not know SMTP_USER with SMTP_PASSWORD"
    message = f"{step} ({_name_codes(error.smtp_code, error.smtp_error)})"
    if error.smtp_code in LATER:
        return RateLimited(BUSY_SECONDS, message)
    if isinstance(error, smtplib.SMTPAuthenticationError):
        return LoginRefused(message)
    return NotConfigured(message)


def _convert_recipient_refusal(code: int, words: bytes) -> ChannelError:
    """Convert the refusal of a recipient to a ChannelError.

    Servers report their own faults at RCPT too, so only an unknown recipient is unreachable.
    """
    if code in LATER:
        return RateLimited(BUSY_SECONDS, f"recipient: {_name_codes(code, words)}")
    if _is_unknown_recipient(code, words):
        return ChatUnreachable()
    return NotConfigured(_describe_refusal(code, words))


def _read(words: bytes | str) -> str:
    """Return a reply in lower case, without the addresses that it quotes."""
    text = words.decode(errors="replace") if isinstance(words, bytes) else words
    return " ".join(word for word in text.lower().split() if "@" not in word)


def _find_status(words: bytes | str) -> str:
    match = _STATUS.match(_read(words))
    return match[1] if match else ""


def _name_codes(code: int, words: bytes | str) -> str:
    return f"{code} {_find_status(words)}".strip()


def _is_unknown_recipient(code: int, words: bytes) -> bool:
    reply = _read(words)
    status = _find_status(words)
    if code in LATER or "sender" in reply:
        return False
    if status in ("", "5.0.0"):
        return _UNKNOWN_WORDS.search(reply) is not None
    return status in _UNKNOWN_STATUSES


def _describe_refusal(code: int, words: bytes) -> str:
    codes = _name_codes(code, words)
    if _find_status(words) == "5.2.2":
        return f"the recipient's mailbox is full ({codes})"
    return f"the server takes no mail for others: SMTP_USER, SMTP_SENDER, relaying ({codes})"
