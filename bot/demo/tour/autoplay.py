"""Plays a step of the tour, or leads to its screens, from wherever the visitor has left off.

It is the one script of *Do it for me* and of the tour in a terminal. It finds buttons by their
routes, so it works in either language.
"""

from collections.abc import Awaitable, Callable, Sequence
from functools import partial

from bot.demo.personas import Persona
from bot.demo.tour.audience import Audience
from bot.demo.tour.background import cast_next_vote, notify_at_once
from bot.demo.tour.installation import Installation
from bot.demo.tour.offstage import Offstage
from bot.demo.tour.people import (
    NoWayOnError,
    PageUser,
    TelegramUser,
    ZaloUser,
    choose_route,
)
from bot.demo.tour.progress import Progress, TourStep, read_progress
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from models.shared.refusals import Refusal
from models.voting.rules.conference import StepKind

# The routes of the buttons that lead to a goal, the last step first.
ON_BALLOT = ("ballot.cast", "ballot.tap", "ballot.pick")
TO_BALLOT = ("ballot.vote", "ballot.show", "ballot.list")
TO_VOTE = (*ON_BALLOT, *TO_BALLOT)
TO_FILL_IN = ("sheet.rest", "sheet.set")
TO_SUBMIT = ("sheet.submit",)
TO_CALL = ("voting.opened", "chair.open", "chair.take")
TO_COUNT = ("chair.count", "chair.restart")
TO_CLOSE = ("chair.name", "chair.close", "chair.papers")
MOST_MOVES = 12
STEP_SECONDS = 90
"""A step that takes longer is given up."""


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

    def __init__(
        self, installation: Installation, language: str, audience: Audience | None = None
    ) -> None:
        self._installation = installation
        self._audience = audience or Audience()
        self._cluster = installation.cluster
        self.head = PageUser(installation, installation.head, self._audience)
        self.zalo = ZaloUser(installation, language, self._audience)
        self.telegram = TelegramUser(installation, self._audience)
        self.acting = ""
        """Whose screen is being used: `head`, `zalo` or `telegram`."""

    async def read_progress(self) -> Progress:
        """Return how far the tour is."""
        app = self._installation.app
        read = partial(read_progress, cluster=self._cluster, now=app.clock())
        return await app.database.run(read)

    def choose_head_route(self, progress: Progress) -> str:
        """Return the head's screen that belongs to the current step."""
        if progress.current in (TourStep.REMIND, TourStep.HAND_IN, TourStep.MEET):
            return pack("board.show", self._cluster.period_id)
        if progress.current is TourStep.CALL:
            return pack("chair.show", progress.meeting_id, StepKind.TABLE)
        if progress.current is TourStep.MINUTES:
            return pack("chair.show", progress.meeting_id, StepKind.CLOSE)
        return pack("chair.show", progress.meeting_id)

    async def choose_sentence(self, step: TourStep) -> str:
        """Name the guide's sentence for a step. In Zalo it depends on the last message."""
        if step is not TourStep.HAND_IN:
            return step
        prompt = await self.zalo.read_last_message()
        routes = (option.route for option in prompt.options.values())
        return "on-sheet" if choose_route(routes, ("sheet.rest", *TO_SUBMIT)) else step

    # -- leading to a step's screens --------------------------------------------------------------

    async def lead_to(self, step: TourStep) -> None:
        """Bring up the screens of the current step, and leave the step itself to the visitor."""
        progress = await self.read_progress()
        if step is not progress.current:
            return
        if step is TourStep.VOTE:
            await self._lead_to_ballots(progress)
            return

        await self.head.open(self.choose_head_route(progress))
        if step is TourStep.HAND_IN:
            is_on_sheet = partial(self.zalo.is_offered, *TO_FILL_IN, *TO_SUBMIT)
            await _repeat_until(self._move_towards_submitting, is_on_sheet)

    async def _lead_to_ballots(self, progress: Progress) -> None:
        cluster = self._cluster
        if cluster.head.unit_id in progress.voted:
            await self.head.open(self.choose_head_route(progress))
        else:
            await self.head.open(_pack_ballot(progress, cluster.head))
        if cluster.in_zalo.unit_id not in progress.voted and not progress.is_secret:
            move = partial(self.zalo.choose_or_ask_for_menu, *TO_BALLOT)
            await _repeat_until(move, partial(self.zalo.is_offered, *ON_BALLOT))
        if cluster.in_telegram.unit_id not in progress.voted:
            move = partial(self.telegram.press_or_start, *TO_BALLOT)
            await _repeat_until(move, partial(self.telegram.is_offered, *ON_BALLOT))

    # -- playing a step ---------------------------------------------------------------------------

    async def play(self, step: TourStep) -> None:
        """Play a step, and first any earlier one that is not done."""
        plays = {
            TourStep.REMIND: self._skip_to_reminder,
            TourStep.HAND_IN: self._hand_in,
            TourStep.MEET: self._skip_to_meeting,
            TourStep.CALL: self._call_vote,
            TourStep.VOTE: self._vote,
            TourStep.COUNT: self._count,
            TourStep.MINUTES: self._close_meeting,
        }

        async def play_current() -> None:
            if current := (await self.read_progress()).current:
                self.acting = "zalo" if current in (TourStep.REMIND, TourStep.HAND_IN) else "head"
                await self._work_offstage(Offstage.restore_review)
                await plays[current]()

        steps = list(TourStep)
        wanted = set(steps[: steps.index(step) + 1])
        await self._repeat(play_current, lambda progress: wanted <= progress.done)

    async def _repeat(
        self, move: Callable[[], Awaitable[None]], is_done: Callable[[Progress], bool]
    ) -> None:
        async def has_arrived() -> bool:
            return is_done(await self.read_progress())

        await _repeat_until(move, has_arrived)

    async def _work_offstage(self, work: Callable[[Offstage], None]) -> None:
        installation = self._installation
        await installation.app.settle()  # it may move the clock, under which nothing should be sent
        try:
            await installation.app.database.run(lambda x: work(Offstage(x, installation)))
        except Refusal as refusal:
            raise NoWayOnError from refusal

    async def _show_new_day(self) -> None:
        """Let the jobs do what has fallen due, and bring the head to her screen."""
        app = self._installation.app
        app.upkeep.force_daily_redraw()
        await app.settle()
        await notify_at_once(app)
        await self._audience.wait(0)
        await self.head.open(self.choose_head_route(await self.read_progress()))

    async def _skip_to_reminder(self) -> None:
        self._installation.clock.set(self._cluster.reminder_at)
        await self._show_new_day()

    async def _hand_in(self) -> None:
        await self._repeat(self._move_towards_submitting, lambda now: TourStep.HAND_IN in now.done)

    async def _move_towards_submitting(self) -> None:
        if (await self.read_progress()).is_filled_in:
            await self.zalo.choose_or_send(Word.SUBMIT, *TO_SUBMIT)
        else:
            await self.zalo.choose_or_send(Word.SCORE, *TO_FILL_IN)

    async def _skip_to_meeting(self) -> None:
        await self._work_offstage(Offstage.skip_to_meeting)
        await self._show_new_day()

    async def _call_vote(self) -> None:
        await self._work_offstage(Offstage.prepare_vote)
        await self._press_as_head(TourStep.CALL, TO_CALL)

    async def _press_as_head(self, step: TourStep, way: Sequence[str]) -> None:
        """Open the head's screen afresh, and follow a way until the tour has left the step."""
        route = self.choose_head_route(await self.read_progress())
        await self.head.open(route)
        # A text that the visitor has typed there waits for a yes or no, and covers the screen.
        move = partial(self.head.press_or_open, route, *way, "ask.drop")
        await self._repeat(move, lambda now: now.current is not step)

    async def _vote(self) -> None:
        await self._work_offstage(Offstage.prepare_vote)
        progress = await self.read_progress()
        cluster = self._cluster
        app = self._installation.app
        for _ in cluster.others:
            await app.database.run(partial(cast_next_vote, cluster=cluster, now=app.clock()))

        self.acting = "zalo"
        await self._vote_in_zalo(progress)
        self.acting = "telegram"
        await self._cast(cluster.in_telegram, partial(self.telegram.press_or_start, *TO_VOTE))
        self.acting = "head"
        await self._vote_on_page(self.head, cluster.head)

    async def _vote_in_zalo(self, progress: Progress) -> None:
        voter = self._cluster.in_zalo
        if progress.is_secret:  # Zalo takes no secret ballot
            page = PageUser(self._installation, self._installation.zalo, self._audience)
            await self._vote_on_page(page, voter)
        else:
            await self._cast(voter, partial(self.zalo.choose_or_ask_for_menu, *TO_VOTE))

    async def _vote_on_page(self, page: PageUser, voter: Persona) -> None:
        progress = await self.read_progress()
        if progress.motion_id and voter.unit_id not in progress.voted:
            ballot = _pack_ballot(progress, voter)
            await page.open(ballot)
            await self._cast(voter, partial(page.press_or_open, ballot, *TO_VOTE))

    async def _cast(self, voter: Persona, move: Callable[[], Awaitable[None]]) -> None:
        await self._repeat(move, lambda now: not now.motion_id or voter.unit_id in now.voted)

    async def _count(self) -> None:
        await self._work_offstage(Offstage.prepare_vote)
        await self._press_as_head(TourStep.COUNT, TO_COUNT)

    async def _close_meeting(self) -> None:
        await self._work_offstage(Offstage.prepare_closing)
        await self._press_as_head(TourStep.MINUTES, TO_CLOSE)
