"""Plays the READMEs' steps, and photographs the three main jobs in the imitated chats."""

import tempfile
from functools import partial
from pathlib import Path

from bot.playground.page_api.other_channels import Window
from tests.browser import open_browser
from tests.journeys.readme_helpers import MORNING, TelegramStory, ZaloStory
from tests.journeys.real_bot_helpers import run_real_bot

STORIES = {"chat": TelegramStory, "chat-vi": ZaloStory}
VIEWPORT = {"width": 1200, "height": 920}


async def photograph_jobs(story_class):
    """Return the screenshots of a reminder, a submitted sheet and a ballot."""
    with tempfile.TemporaryDirectory() as folder:
        async with (
            run_real_bot(Path(folder), MORNING, story_class.settings) as bot,
            open_browser() as browser,
        ):
            story = story_class(bot)
            photograph = partial(photograph_chat, browser, story)
            await story.join(await story.start_cluster())
            await story.open_and_remind()
            reminder = await photograph(story.members[2])
            await story.submit_first_sheet()
            sheet = await photograph(story.members[0])
            await story.open_vote()
            return reminder, sheet, await photograph(story.members[1])


async def photograph_chat(browser, story, person):
    bot = story.bot
    is_zalo = isinstance(story, ZaloStory)
    number = open_zalo_window(bot, person) if is_zalo else person.phone.user_id
    page = await browser.new_page(viewport=VIEWPORT)
    await page.goto(f"{bot.url}/?lang={'vi' if is_zalo else 'en'}#people={number}")
    if is_zalo:
        await page.get_by_test_id("arrivals-tab").click()
    await page.wait_for_timeout(4000)  # until the chat is drawn, and the toasts have gone
    if is_zalo:
        await page.get_by_test_id("arrivals").evaluate("x => { x.scrollTop = x.scrollHeight; }")
    shot = await page.get_by_test_id("column").screenshot(animations="disabled")
    await page.close()
    return shot


def open_zalo_window(bot, person):
    """Let the playground's page show somebody's Zalo chat, and return its number there."""
    number = len(bot.world.windows) + 1
    bot.world.windows[number] = Window(
        id=number,
        first_name=person.name,
        note="",
        way="Zalo",
        port=int(bot.server.url.rpartition(":")[2]),
        arrived=partial(bot.zalo.arrivals.list_messages, person.name),
        write=partial(bot.zalo.write, person.name),
    )
    return number
