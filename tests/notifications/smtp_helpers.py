"""An aiosmtpd server that answers as it is told."""

import asyncio
import contextlib

from aiosmtpd.smtp import SMTP, AuthResult

from bot.notifications.mail import Mail, MailServer
from bot.timing.clock import read_system_clock


class Handler:
    """Answers MAIL and RCPT as it is told, and keeps what it takes."""

    def __init__(self, rcpt="", mail=""):
        self.rcpt, self.mail, self.taken = rcpt, mail, []

    async def handle_MAIL(self, _server, _session, envelope, address, _options):  # noqa: N802
        envelope.mail_from = None if self.mail else address
        return self.mail or "250 OK"

    async def handle_RCPT(self, _server, _session, envelope, address, _options):  # noqa: N802
        envelope.rcpt_tos += [] if self.rcpt else [address]
        return self.rcpt or "250 OK"

    async def handle_DATA(self, _server, _session, envelope):  # noqa: N802
        self.taken.append(envelope.content)
        return "250 OK"


class Logins:
    """Counts the attempts to log in, and refuses them until it is told otherwise."""

    def __init__(self, *, hangs_up=False):
        self.attempts, self.is_accepted, self.hangs_up = 0, False, hangs_up
        self.options = {"user": "lan", "authenticator": self.check, "auth_require_tls": False}

    def check(self, server, *_login):
        self.attempts += 1
        if self.hangs_up:
            asyncio.get_running_loop().call_soon(server.transport.close)
        return AuthResult(success=self.is_accepted, handled=False)


@contextlib.asynccontextmanager
async def mailing(handler, security="none", user="", clock=read_system_clock, **options):
    loop = asyncio.get_running_loop()
    server = await loop.create_server(lambda: SMTP(handler, hostname="mx", **options), "127.0.0.1")
    async with server:
        port = server.sockets[0].getsockname()[1]
        mail = Mail(
            MailServer("127.0.0.1", port, "Thi đua <thidua@tinh.gov.vn>", user, "secret", security),
            clock,
        )
        mail.pause = 0.0
        yield mail
