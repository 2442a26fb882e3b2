"""One plain review as the head, two members and the group read it, against approved transcripts.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from bot.playground.telegram.state import DEFAULT_TOKEN
from tests.journeys.installation_helpers import install
from tests.journeys.plain_review_helpers import TelegramReview, ZaloReview
from tests.zalo.platforms import TOKEN

CHATS = {
    "telegram": (TelegramReview, "TELEGRAM_TOKEN", DEFAULT_TOKEN),
    "zalo": (ZaloReview, "ZALO_BOT_TOKEN", TOKEN),
}


@asynccontextmanager
async def prepare_review(chat, url, folder, monkeypatch):
    """Run the program with the token of this chat alone, and yield the review to be played."""
    review_class, setting, token = CHATS[chat]
    monkeypatch.setenv(setting, token)
    monkeypatch.setattr("handlers.toolkit.i18n._default_locale", review_class.language)
    async with install(url, folder, monkeypatch) as installation:
        yield review_class(installation, monkeypatch)


@pytest.mark.parametrize("chat", CHATS)
async def test_a_plain_review_reads_as_approved(chat, empty_url, tmp_path, monkeypatch):
    approved = Path(__file__).with_name(f"{chat}_plain_review.txt")
    async with prepare_review(chat, empty_url, tmp_path, monkeypatch) as review:
        await review.play()
        await review.date_year_end()
        await review.move_reminders()
        await review.answer_year_end_reminder()
        await review.wait_through_year_end()
    transcript = review.write_transcript()
    if os.environ.get("APPROVE"):
        approved.write_text(transcript, "utf-8")

    assert transcript == approved.read_text("utf-8")


@pytest.mark.parametrize("chat", ["telegram", "zalo"])
async def test_a_vote_without_a_reminder_is_three_messages(chat, empty_url, tmp_path, monkeypatch):
    async with prepare_review(chat, empty_url, tmp_path, monkeypatch) as review:
        await review.play(is_reminder_needed=False)

    chats = review.address(review.prompt_member), review.group_address
    counts = [len(review.transcript.list_unasked(x, review.vote_opened_at)) for x in chats]
    assert counts == [3, 3]
