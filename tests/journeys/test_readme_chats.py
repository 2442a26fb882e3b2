"""From a token to a published ranking, by the words of the two READMEs and the real program."""

import pytest

from tests.journeys.readme_helpers import MORNING, TelegramStory, ZaloStory
from tests.journeys.real_bot_helpers import run_real_bot

RANKINGS = {
    TelegramStory: [
        "Port Authority: 90",
        "City Library: 85",
        "Water Board: 80",
        "Fire Service: 75",
    ],
    ZaloStory: ["Sở Tư pháp: 90", "Sở Nội vụ: 85", "Sở Tài chính: 80", "Sở Y tế: 75"],
}


@pytest.mark.parametrize("story_class", RANKINGS, ids=["telegram", "zalo"])
async def test_the_steps_end_with_a_published_ranking(story_class, tmp_path):
    story_class.readme.quote("make run")
    async with run_real_bot(tmp_path, MORNING, story_class.settings) as bot:
        story = story_class(bot)
        codes = await story.start_cluster()
        assert story.heads_messages == 14

        await story.join(codes)
        await story.open_and_remind()
        await story.submit_first_sheet()
        await story.open_vote()
        await story.vote_and_count()

        ranking = RANKINGS[story_class]
        await story.act(story.members[0], story.results)
        assert f"1 · {ranking[0]}" in story.members[0].screen
        assert f"1. {ranking[0]}" not in story.read_group()

        await story.act(story.head, *story.publishing)
        lines = "\n".join(f"{rank}. {line}" for rank, line in enumerate(ranking, 1))
        await bot.wait_for_news(lambda: lines in story.read_group())
        assert "Traceback" not in bot.server.printed
