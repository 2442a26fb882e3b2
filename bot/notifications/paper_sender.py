"""Mails the papers that people have asked for. Any number of processes may do so."""

import asyncio
from functools import partial
from random import SystemRandom

from sqlmodel import Session

from bot.database import Database
from bot.files.store import Store
from bot.notifications.queue import GIVE_UP_AFTER, make_reader_turn
from bot.sending.channel import (
    ChannelError,
    ChatUnreachable,
    LoginRefused,
    NotConfigured,
    Notification,
    Notifier,
)
from bot.sending.paper_rendering import load_content
from bot.system.logs import LOG, log_error
from bot.timing.clock import Clock
from handlers.home.papers.mailing import load_paper
from handlers.home.papers.mailing_view import write_mail
from handlers.toolkit.i18n import choose_translator
from handlers.toolkit.screen import File
from handlers.toolkit.turn import Turn
from models.people.actions.channels.paper_mails import (
    MOST_ATTEMPTS,
    claim_paper_mail,
    finish_paper_mail,
)
from models.people.tables import PaperMail
from models.shared.channel_status import record_send_error, record_traffic
from models.shared.refusals import Refusal


class PaperSender:
    """Sends requested papers. A mail that is repeated after a crash has the same Message-ID."""

    def __init__(self, database: Database, notifier: Notifier, store: Store, clock: Clock) -> None:
        self._database = database
        self._notifier = notifier
        self._store = store
        self._clock = clock

    async def send_next(self) -> None:
        """Try one mail that is due, and give it up if another attempt would not help."""
        run = self._database.run
        mail = await run(partial(claim_paper_mail, now=self._clock()))
        if mail is None:
            return

        is_last = mail.attempts >= MOST_ATTEMPTS
        try:
            await self._notifier.notify(await self._build_mail(mail))
        except ChatUnreachable, Refusal:
            is_last = True
        except ChannelError as error:
            code = error.words if isinstance(error, NotConfigured) else error.code
            LOG.warning("paper mail: %s", code)
            if isinstance(error, LoginRefused):  # the pause alone would use up all attempts
                is_last = self._clock() - mail.asked_at >= GIVE_UP_AFTER
            await run(partial(record_send_error, channel="mail", code=code, now=self._clock()))
        except Exception as error:  # noqa: BLE001 - the person must hear of any failure in the end
            log_error("paper mail", error)
        else:
            await run(partial(self._record_delivery, mail_id=mail.id))
            return

        if is_last:
            await run(
                partial(finish_paper_mail, mail_id=mail.id, now=self._clock(), has_failed=True)
            )

    async def _build_mail(self, mail: PaperMail) -> Notification:
        subject, text, file = await self._database.run(partial(self._word_mail, mail=mail))
        content = await asyncio.to_thread(load_content, file, self._store)
        key = f"paper-{mail.id}-{mail.asked_at:%Y%m%d%H%M%S}"
        return Notification(
            mail.address, subject, text, key, self._clock(), pdfs=((file.name, content),)
        )

    def _word_mail(self, session: Session, mail: PaperMail) -> tuple[str, str, File]:
        """Return subject, text and file. Raises a Refusal if the asker may no longer read it."""
        blank = Turn(
            session=session,
            now=self._clock(),
            t=choose_translator(),
            rng=SystemRandom(),
            chat_id=0,
        )
        turn = make_reader_turn(blank, mail.person_id)
        paper = load_paper(turn, mail.paper, mail.subject_id)
        subject, text = write_mail(paper, turn.me.name, turn.t)
        return subject, text, paper.make_file()

    def _record_delivery(self, session: Session, mail_id: int) -> None:
        now = self._clock()
        finish_paper_mail(session, mail_id, now, has_failed=False)
        session.flush()  # the channel's shared row is locked last
        record_traffic(session, "mail", "sent_at", now)
