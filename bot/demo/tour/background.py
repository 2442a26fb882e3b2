"""What happens in the tour without the visitor: the other units vote, and Zalo is told at once."""

import asyncio
from contextlib import suppress
from datetime import datetime
from functools import partial
from random import SystemRandom

from sqlalchemy import update
from sqlmodel import Session, col, select

from bot.app import App
from bot.demo.personas import load_persona_actor
from bot.demo.tour.cluster import TourCluster
from bot.demo.tour.installation import Installation
from bot.demo.tour.progress import list_voted_units
from models.reminders.actions.notifications import GATHERED
from models.shared.messaging_tables import PendingNotification
from models.shared.refusals import Refusal
from models.voting.actions import casting
from models.voting.rules.motion import YES, read_options
from models.voting.tables import Motion, MotionState

PAUSE_SECONDS = 0.6


async def play_background(installation: Installation) -> None:
    """Run until cancelled."""
    app = installation.app
    while True:
        await asyncio.sleep(PAUSE_SECONDS)
        await notify_at_once(app)
        with suppress(Refusal):  # the visitor may have called a vote that they cannot take part in
            await app.database.run(
                partial(_cast_next_vote, cluster=installation.cluster, now=app.clock())
            )


async def notify_at_once(app: App) -> None:
    """Send the notifications that would wait twenty seconds for further news."""
    await app.posted.flush()
    if await app.database.run(partial(_make_notifications_due, now=app.clock())):
        await app.notification_sender.send_due()


def _make_notifications_due(session: Session, now: datetime) -> bool:
    is_gathering = (col(PendingNotification.due_at) <= now + GATHERED) & (
        col(PendingNotification.attempts) == 0
    )
    hasten = update(PendingNotification).where(is_gathering).values(due_at=now)
    return session.connection().execute(hasten).rowcount > 0


def _cast_next_vote(session: Session, cluster: TourCluster, now: datetime) -> None:
    """Have one of the units that are not shown agree, or choose the first option."""
    for motion in session.exec(select(Motion).where(Motion.state == MotionState.OPEN)).all():
        voted = list_voted_units(session, motion.id)
        if voter := next((x for x in cluster.others if x.unit_id not in voted), None):
            marks = [option.key for option in read_options(motion.options)[:1]] or [YES]
            me = load_persona_actor(session, voter, now)
            rng = SystemRandom()
            casting.cast_vote(session, me, motion.id, voter.unit_id, marks, now, rng, informed=True)
            return
