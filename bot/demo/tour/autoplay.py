"""Plays a step of the tour, or leads to its screens, from wherever the visitor has left off."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from functools import partial

from bot.demo.personas import Persona
from bot.demo.tour.installation import Installation
from bot.demo.tour.people import NoWayOnError, PageUser, TelegramUser, ZaloUser, choose_route
from bot.demo.tour.progress import Progress, TourStep, read_progress
from handlers.reply_words import Word
from handlers.route import pack

QUESTION = {
    "vi": "Tổ chức hội nghị tổng kết vào ngày 18/12?",
    "en": "Hold the year-end conference on 18 December?",
}
ON_SHEET = ("sheet.submit", "sheet.rest")
ON_BALLOT = ("ballot.cast", "ballot.tap", "ballot.pick")
TO_HAND_IN = (*ON_SHEET, "sheet.next", "sheet.check", "sheet.part", "sheet.show")
TO_VOTE = (*ON_BALLOT, "ballot.read", "ballot.vote", "ballot.show", "ballot.list")
"""The routes of the buttons that lead there, the last step first."""
MOST_MOVES = 12


async def _repeat_until(
    move: Callable[[], Awaitable[None]], has_arrived: Callable[[], Awaitable[bool]]
) -> None:
    for _ in range(MOST_MOVES):
        if await has_arrived():
            return
        await move()
    raise NoWayOnError


def _pack_ballot(progress: Progress, voter: Persona) -> str:
    """Return the route of a voter's ballot that keeps a choice which is not confirmed yet."""
    return pack("ballot.sure", progress.motion_id, voter.unit_id)


class Helper:
    """Plays the steps. Each raises NoWayOnError if the visitor has made it impossible."""

    def __init__(self, installation: Installation, language: str) -> None:
        self._installation = installation
        self._language = language
        self._cluster = installation.cluster
        self.head = PageUser(installation, installation.head)
        self._zalo = ZaloUser(installation, language)
        self._telegram = TelegramUser(installation)
        self.acting = ""
        """Whose screen is being used: `head`, `zalo` or `telegram`."""

    async def read_progress(self) -> Progress:
        """Return how far the tour is."""
        database = self._installation.app.database
        return await database.run(partial(read_progress, cluster=self._cluster))

    def get_head_route(self, step: TourStep) -> str:
        """Return the head's screen that belongs to a step."""
        if step in (TourStep.REMIND, TourStep.HAND_IN, TourStep.CALL):
            return pack("board.show", self._cluster.period_id)
        return pack("chair.show", self._cluster.meeting_id)

    async def choose_sentence(self, step: TourStep) -> str:
        """Name the guide's sentence for a step. In Zalo it depends on the last message."""
        if step is not TourStep.HAND_IN:
            return step
        prompt = await self._zalo.glance()
        if choose_route((route for route, _ in prompt.options.values()), ON_SHEET):
            return "on-sheet"
        is_ready = not prompt.text or Word.SCORE in prompt.options
        return step if is_ready else "strayed"

    async def lead_to(self, step: TourStep) -> None:
        """Bring the people of a step to its screens, and leave the step itself to the visitor."""
        progress = await self.read_progress()
        cluster = self._cluster
        if step in progress.done:
            return
        is_voting = step is TourStep.VOTE and bool(progress.motion_id)
        if is_voting and cluster.head.unit_id not in progress.voted:
            await self.head.open(_pack_ballot(progress, cluster.head))
        else:
            await self.head.open(self.get_head_route(step))
        if step is TourStep.HAND_IN:
            await self._lead_in_zalo(ON_SHEET, TO_HAND_IN)
        if is_voting and cluster.in_zalo.unit_id not in progress.voted and not progress.is_secret:
            await self._lead_in_zalo(ON_BALLOT, TO_VOTE)
        if is_voting and cluster.in_telegram.unit_id not in progress.voted:
            move = partial(self._telegram.press_or_start, *TO_VOTE[len(ON_BALLOT) :])
            await _repeat_until(move, partial(self._telegram.is_offered, *ON_BALLOT))

    async def _lead_in_zalo(self, goal: Sequence[str], way: Sequence[str]) -> None:
        move = partial(self._zalo.choose_or_ask_for_menu, *way[len(goal) :])
        await _repeat_until(move, partial(self._zalo.is_offered, *goal))

    async def play(self, step: TourStep) -> None:
        """Play a step, unless it is done."""
        plays = {
            TourStep.REMIND: self._remind,
            TourStep.HAND_IN: self._hand_in,
            TourStep.CALL: self._call_vote,
            TourStep.VOTE: self._vote,
            TourStep.COUNT: self._count,
            TourStep.MINUTES: self._close_meeting,
        }
        if step not in (await self.read_progress()).done:
            self.acting = "zalo" if step is TourStep.HAND_IN else "head"
            await plays[step]()

    async def _repeat(
        self, move: Callable[[], Awaitable[None]], is_done: Callable[[Progress], bool]
    ) -> None:
        async def has_arrived() -> bool:
            return is_done(await self.read_progress())

        await _repeat_until(move, has_arrived)

    async def _remind(self) -> None:
        await self.head.open(self.get_head_route(TourStep.REMIND))
        await self.head.press("board.remind")

    async def _hand_in(self) -> None:
        move = partial(self._zalo.choose_or_ask_for_menu, *TO_HAND_IN)
        await self._repeat(move, lambda progress: TourStep.HAND_IN in progress.done)

    async def _call_vote(self) -> None:
        await self.head.open(pack("quick.new", self._cluster.head.seat.cluster.id))
        await self.head.type(QUESTION[self._language])
        await self.head.press("quick.open")

    async def _vote(self) -> None:
        progress = await self.read_progress()
        cluster = self._cluster
        if not progress.motion_id:
            raise NoWayOnError
        self.acting = "zalo"
        page = PageUser(self._installation, self._installation.zalo)
        await page.open(_pack_ballot(progress, cluster.in_zalo))
        # Zalo takes no secret ballot, and knows nothing of a choice that was ticked on the page.
        if progress.is_secret or choose_route(page.routes, ["ballot.cast"]):
            await self._cast(cluster.in_zalo, partial(page.press, *TO_VOTE))
        else:
            await self._cast(cluster.in_zalo, partial(self._zalo.choose_or_ask_for_menu, *TO_VOTE))
        self.acting = "telegram"
        await self._cast(cluster.in_telegram, partial(self._telegram.press_or_start, *TO_VOTE))
        self.acting = "head"
        if cluster.head.unit_id not in (await self.read_progress()).voted:
            await self.head.open(_pack_ballot(progress, cluster.head))
            await self._cast(cluster.head, partial(self.head.press, *TO_VOTE))
        await self.head.open(self.get_head_route(TourStep.VOTE))
        await self._repeat(partial(asyncio.sleep, 0.5), lambda now: TourStep.VOTE in now.done)

    async def _cast(self, voter: Persona, move: Callable[[], Awaitable[None]]) -> None:
        await self._repeat(move, lambda now: not now.motion_id or voter.unit_id in now.voted)

    async def _count(self) -> None:
        await self.head.open(self.get_head_route(TourStep.COUNT))
        await self.head.press("chair.count")

    async def _close_meeting(self) -> None:
        await self.head.open(pack("chair.show", self._cluster.meeting_id, "close"))
        await self.head.press("chair.close", "chair.papers")
        await self._repeat(partial(asyncio.sleep, 1), lambda now: TourStep.MINUTES in now.done)
