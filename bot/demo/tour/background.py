"""What happens in the tour without the visitor: the other units vote, and Zalo is told at once."""

import asyncio
from contextlib import suppress
from datetime import datetime
from functools import partial

from sqlalchemy import update
from sqlmodel import Session, col

from bot.demo.tour.cluster import TourCluster
from bot.demo.tour.installation import Installation
from bot.demo.tour.offstage import cast_agreement, list_open_votes
from bot.demo.tour.progress import list_voted_units
from bot.wiring.app import App
from models.reminders.actions.notifications import GATHERED
from models.shared.messaging_tables import PendingNotification
from models.shared.refusals import Refusal

PAUSE_SECONDS = 0.6


async def play_background(installation: Installation) -> None:
    """Run until cancelled."""
    app = installation.app
    while True:
        await asyncio.sleep(PAUSE_SECONDS)
        await notify_at_once(app)
        cast = partial(cast_next_vote, cluster=installation.cluster, now=app.clock())
        await app.database.run(cast)


async def notify_at_once(app: App) -> None:
    """Send the notifications that would wait twenty seconds for further news."""
    await app.posted.flush()
    if await app.database.run(partial(_make_notifications_due, now=app.clock())):
        await app.notification_sender.send_due()
    await app.notification_sender.wait_until_idle()  # the periodic job may have been quicker


def _make_notifications_due(session: Session, now: datetime) -> bool:
    is_gathering = (col(PendingNotification.due_at) <= now + GATHERED) & (
        col(PendingNotification.attempts) == 0
    )
    hasten = update(PendingNotification).where(is_gathering).values(due_at=now)
    return session.connection().execute(hasten).rowcount > 0


def cast_next_vote(session: Session, cluster: TourCluster, now: datetime) -> None:
    """Have one of the units that are not shown cast an open vote."""
    for motion in list_open_votes(session):
        voted = list_voted_units(session, motion.id)
        if voter := next((x for x in cluster.others if x.unit_id not in voted), None):
            with suppress(Refusal), session.begin_nested():  # it may be held on paper
                cast_agreement(session, voter, motion, now)
                return
