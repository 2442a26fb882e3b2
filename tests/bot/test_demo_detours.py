"""Whatever a visitor does on the side, *Do it for me* finishes the tour from there."""

from contextlib import asynccontextmanager
from dataclasses import dataclass
from random import Random

import pytest
from sqlmodel import select

from bot.demo.tour.audience import HurriedAudience
from bot.demo.tour.autoplay import Helper
from bot.demo.tour.installation import Installation, run_tour_installation
from bot.demo.tour.people import choose_route
from bot.demo.tour.progress import TourStep
from handlers.toolkit.route import pack
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet
from models.shared.messaging_tables import Letter, LetterState
from models.voting.rules.motion import MotionKind
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState
from tests.stage import run_jobs

STEPS = list(TourStep)
PRESSES_IN_A_ROW = 3


@dataclass
class Visitor:
    installation: Installation
    helper: Helper

    async def rows(self, table):
        def load(session):
            rows = session.exec(select(table)).all()
            session.expunge_all()
            return rows

        return await self.installation.app.database.run(load)

    async def press(self, *names):
        """Press a button of each of these routes in turn, on the head's page."""
        head = self.helper.head
        for name in names:
            route = choose_route(head.routes, [name])
            assert route, (name, head.routes)
            await head.press_route(route)

    async def open_chair_screen(self, *step):
        meeting_id = (await self.helper.read_progress()).meeting_id
        await self.helper.head.open(pack("chair.show", meeting_id, *step))

    async def finish(self):
        """Have the rest done, and return the counted votes on the scores."""
        await self.helper.play(TourStep.MINUTES)
        progress = await self.helper.read_progress()
        assert progress.done == set(TourStep)
        now = self.installation.clock()
        assert self.installation.pages.channel.out.get(progress.minutes, now).startswith(b"%PDF")
        return [
            read_count(motion.result)
            for motion in await self.rows(Motion)
            if motion.kind is MotionKind.SCORE_TABLE and motion.state is MotionState.CLOSED
        ]


@asynccontextmanager
async def visit(language="en"):
    async with run_tour_installation(language) as installation:
        helper = Helper(installation, language, HurriedAudience(installation))
        visitor = Visitor(installation, helper)
        await reload_page(visitor, None)
        yield visitor


async def greet_everywhere(visitor, _rng):
    for person in (visitor.helper.head, visitor.helper.zalo, visitor.helper.telegram):
        await person.type("hello")


async def press_on_page(visitor, rng):
    head = visitor.helper.head
    for _ in range(PRESSES_IN_A_ROW):
        await head.press_route(rng.choice(head.routes))


async def reply_in_zalo(visitor, rng):
    zalo = visitor.helper.zalo
    for _ in range(PRESSES_IN_A_ROW):
        keys = [*(await zalo.read_last_message()).options, "menu", "submit", "P2"]
        await zalo.type(rng.choice(keys).replace("_", " "))


async def press_in_telegram(visitor, rng):
    telegram = visitor.helper.telegram
    await telegram.type("/start")
    for _ in range(PRESSES_IN_A_ROW):
        await telegram.press_route(rng.choice([route for route in telegram.routes if route]))


async def reload_page(visitor, _rng):
    helper = visitor.helper
    await helper.head.open(helper.choose_head_route(await helper.read_progress()))


async def repeat_a_step(visitor, rng):
    current = (await visitor.helper.read_progress()).current
    await visitor.helper.play(rng.choice(STEPS[: STEPS.index(current)] or STEPS[:1]))


DETOURS = (
    greet_everywhere,
    press_on_page,
    reply_in_zalo,
    press_in_telegram,
    reload_page,
    repeat_a_step,
)


@pytest.mark.parametrize("seed", range(6))
async def test_the_tour_ends_after_random_detours_at_every_step(seed):
    rng = Random(seed)  # noqa: S311 - the same detours each time
    async with visit(("en", "vi")[seed % 2]) as visitor:
        for step in TourStep:
            for detour in rng.sample(DETOURS, 2):
                if (await visitor.helper.read_progress()).current:
                    await detour(visitor, rng)
            await visitor.helper.play(step)

        assert len(await visitor.finish()) == 1


@pytest.mark.parametrize("language", ["en", "vi"])
async def test_a_greeting_in_every_chat_at_every_step_changes_nothing(language):
    async with visit(language) as visitor:
        for step in TourStep:
            await greet_everywhere(visitor, None)
            await visitor.helper.lead_to(step)
            await greet_everywhere(visitor, None)
            await visitor.helper.play(step)

        [count] = await visitor.finish()
        assert count.passed
        points = [sheet.points for sheet in await visitor.rows(Sheet)]
        assert points == [94, 100, 91, 97, 88, 85]
        [period] = await visitor.rows(Period)
        assert period.stage is Stage.PUBLISHED


async def test_the_schedule_reminds_the_two_late_units_once_and_nobody_else():
    async with visit() as visitor:
        cluster = visitor.installation.cluster
        assert await visitor.rows(Letter) == []

        await visitor.helper.play(TourStep.REMIND)
        await visitor.helper.play(TourStep.REMIND)

        sent = [x for x in await visitor.rows(Letter) if x.state is LetterState.SENT]
        late = [x.seat.speaker.person_id for x in (cluster.in_zalo, cluster.in_telegram)]
        assert sorted((x.kind, x.person_id) for x in sent) == [("remind", x) for x in late]
        assert {x.params["slot"] for x in sent} == {"2026-11-10T02:00:00+00:00"}
        assert [sheet.reminded_at for sheet in await visitor.rows(Sheet)] == [None] * 6


async def submit_early(visitor):
    for text in ("score", "all met"):
        await visitor.helper.zalo.type(text)
    await visitor.helper.zalo.choose_or_send("submit", "sheet.submit")
    assert (await visitor.helper.read_progress()).done == {TourStep.HAND_IN}


async def cancel_review(visitor):
    await visitor.helper.head.open(pack("period.cancel", visitor.installation.cluster.period_id))
    await visitor.press("period.cancelled")


async def begin_meeting_early(visitor):
    cluster_id = visitor.installation.cluster.head.seat.cluster.id
    await visitor.helper.head.open(pack("chair.new", cluster_id, "year_end"))
    await visitor.press("chair.begin")


async def call_quick_vote(visitor):
    cluster_id = visitor.installation.cluster.head.seat.cluster.id
    await visitor.helper.head.open(pack("quick.new", cluster_id))
    await visitor.helper.head.type("Meet again in March?")
    await visitor.press("quick.open")


async def cancel_vote(visitor):
    await visitor.open_chair_screen()
    await visitor.press("voting.voiding")
    await visitor.helper.head.type("Opened by mistake")
    if choose_route(visitor.helper.head.routes, ["voting.void"]):
        await visitor.press("voting.void")
    assert (await visitor.helper.read_progress()).current is TourStep.CALL


async def lock_without_vote(visitor):
    await visitor.open_chair_screen()
    await visitor.press("chair.lock")


async def skip_scores(visitor):
    await visitor.open_chair_screen()
    await visitor.press("chair.skip")


async def close_meeting_early(visitor):
    await visitor.open_chair_screen("close")
    await visitor.press("chair.close")


async def choose_manner(visitor, manner):
    await visitor.open_chair_screen()
    head = visitor.helper.head
    await head.press_route(next(route for route in head.routes if route.endswith(f":{manner}")))
    await visitor.press("chair.open")


async def vote_on_paper(visitor):
    await choose_manner(visitor, "paper")


async def vote_by_hands(visitor):
    await choose_manner(visitor, "hands")
    await visitor.press("hands.all")


async def let_vote_run_out(visitor):
    await HurriedAudience(visitor.installation).wait(2 * 3600)
    await run_jobs(visitor.installation.app)
    assert (await visitor.helper.read_progress()).motion_id == 0


@pytest.mark.parametrize(
    ("last_step", "detour"),
    [
        (None, submit_early),
        (None, begin_meeting_early),
        (None, call_quick_vote),
        (TourStep.REMIND, cancel_review),
        (TourStep.MEET, lock_without_vote),
        (TourStep.MEET, skip_scores),
        (TourStep.MEET, close_meeting_early),
        (TourStep.MEET, vote_on_paper),
        (TourStep.MEET, vote_by_hands),
        (TourStep.CALL, cancel_vote),
        (TourStep.CALL, call_quick_vote),
        (TourStep.CALL, let_vote_run_out),
    ],
)
async def test_the_scores_are_still_approved_after_a_longer_detour(last_step, detour):
    async with visit() as visitor:
        if last_step:
            await visitor.helper.play(last_step)
        await detour(visitor)

        [count] = await visitor.finish()
        assert count.passed
