"""An aiosmtpd server that answers as it is told."""

import asyncio
import contextlib

from aiosmtpd.smtp import SMTP

from bot.notifications.mail import Mail, MailServer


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


@contextlib.asynccontextmanager
async def mailing(handler, security="none", user="", **options):
    loop = asyncio.get_running_loop()
    server = await loop.create_server(lambda: SMTP(handler, hostname="mx", **options), "127.0.0.1")
    async with server:
        port = server.sockets[0].getsockname()[1]
        mail = Mail(
            MailServer("127.0.0.1", port, "Thi đua <thidua@tinh.gov.vn>", user, "secret", security)
        )
        mail.pause = 0.0
        yield mail
