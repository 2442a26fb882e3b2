"""The tour in a terminal: plays every step, and prints the chats and the result."""

import asyncio
from collections.abc import Callable

from bot.demo.tour.autoplay import STEP_SECONDS, Helper
from bot.demo.tour.installation import Installation, run_tour_installation
from bot.demo.tour.people import NoWayOnError
from bot.demo.tour.progress import TourStep
from bot.demo.tour.transcript import Transcript
from bot.playground.errors import PlaygroundError
from bot.system.refusals import TourUnfinished
from handlers.toolkit.i18n import Translator, translator
from handlers.toolkit.route import pack


async def play_text_tour(language: str, write: Callable[[str], None], stop: asyncio.Event) -> None:
    """Play the tour in a new installation; `write` prints a line.

    Raises TourUnfinished if a step fails, or if `stop` is set before the last.
    """
    t = translator(language)
    write(t("The real bot, with made-up data: a cluster of six units reviews its year."))
    write(t("│ marks what the bot says, and → what a person sends or presses."))
    async with run_tour_installation(language) as installation:
        try:
            await _play_steps(installation, Transcript(installation, write), stop)
        except (NoWayOnError, PlaygroundError, TimeoutError) as error:
            raise TourUnfinished from error


async def _play_steps(
    installation: Installation, transcript: Transcript, stop: asyncio.Event
) -> None:
    t = translator(installation.language)
    helper = Helper(installation, installation.language, transcript)
    introductions = _introduce_steps(t)
    for step in TourStep:
        if stop.is_set():
            raise TourUnfinished
        transcript.narrate(*introductions[step])
        async with asyncio.timeout(STEP_SECONDS):
            await helper.play(step)

    await transcript.wait(0)
    transcript.narrate(_make_heading(t("The result")))
    await helper.head.open(pack("ranking.show", installation.cluster.period_id))
    transcript.narrate(
        t("That is the whole tour. You can also play it yourself, in a browser."),
        t("To set up your own cluster, run: make run LANGUAGE=en"),
    )


def _introduce_steps(t: Translator) -> dict[TourStep, tuple[str, ...]]:
    """Return the lines that are printed before each step."""
    return {
        TourStep.REMIND: (
            _make_heading(t("1. The bot reminds")),
            t("Two score sheets are missing. The clock moves on to the next scheduled reminder."),
        ),
        TourStep.HAND_IN: (
            _make_heading(t("2. A unit submits its scores")),
            t("Customs works in Zalo, Vietnam’s main chat app, which has no buttons."),
        ),
        TourStep.MEET: (
            _make_heading(t("3. The cluster votes on the scores")),
            t("The Treasury submits too, the sheets are appraised, and the meeting day comes."),
        ),
        TourStep.CALL: (t("The head calls the vote."),),
        TourStep.VOTE: (t("Three units vote off screen. Here are the other three."),),
        TourStep.COUNT: (
            t("Everyone has voted, so the head need not wait for the deadline."),
            t("This tour skips the meeting’s steps 3 to 5: honours, elections and the agreement."),
        ),
        TourStep.MINUTES: (
            _make_heading(t("4. The bot writes the minutes")),
            t("The head closes the meeting, which publishes the scores."),
            t("Members get a checkpoint: a code that shows later whether a result was altered."),
        ),
    }


def _make_heading(title: str) -> str:
    return f"══ {title} ══"
