"""Asking to open a review offers to open it, or says that it is open."""

import pytest

from models.scoring.rules.stages import Stage
from tests.scoring.short_table_helpers import start_appraisal

REQUESTS = (
    "start the year-end review",
    "open year-end self-scoring",
    "Let's begin the year end review 2026",
    "I'd like to start the end-of-year review",
    "bắt đầu đợt tổng kết",
    "/open year-end",
    "/modot tổng kết",
)
IS_OPEN = "Đợt tự chấm Tổng kết năm 2026 đang mở rồi.\nHạn: 23:59 ngày 23/11/2026"


async def ask(phone, text):
    await phone.send("/start")
    await phone.send(text)
    return phone.card


@pytest.mark.parametrize("text", REQUESTS)
async def test_the_head_is_asked_for_the_deadline_or_told_that_it_is_open(stage, text):
    head = await stage.head()
    assert (await ask(head, text)).startswith("Tổng kết năm 2026\n\nChọn một ngày")

    stage.open_period()
    assert await ask(head, text) == IS_OPEN
    assert stage.period().stage is Stage.SCORING


async def test_a_request_carries_its_deadline(stage):
    head = await stage.head()

    assert "08:50 ngày 09/11" in await ask(head, "open the year-end review, due in 20 minutes")
    assert "23:59 ngày 13/11" in await ask(head, "open the mid-year review by Friday")


async def test_only_a_word_for_ending_offers_to_end_a_review(stage):
    stage.open_period()
    head = await stage.head()

    assert (await ask(head, "fill in the year-end assessment")).startswith("Bảng tự chấm điểm")
    assert (await ask(head, "submit the year-end sheet")).startswith("Kiểm tra trước khi nộp")
    assert (await ask(head, "open the mid-year review")).startswith("Sơ kết 6 tháng")
    assert await ask(head, "begin the review") == IS_OPEN
    assert (await ask(head, "end year-end self-scoring")).startswith("Kết thúc nhận bảng")


async def test_the_commands_follow_the_period_and_the_office(stage):
    head, member = await stage.head(), await stage.joins("Cục Hải quan")
    assert "Tự chấm điểm cho đợt nào?" in await ask(head, "/open")
    assert "Cần biểu quyết việc gì?" in await ask(head, "/open a vote")
    assert "Khi mở đợt, bot sẽ báo" in await ask(member, "/modot")
    assert "Khi mở đợt, bot sẽ báo" in await ask(member, "/status")

    stage.open_period()
    assert await ask(head, "/open") == await ask(member, "/open") == IS_OPEN
    assert set(head.buttons) - set(member.buttons) == {"Mở đợt khác"}
    assert "0/8 đơn vị đã nộp" in await ask(member, "/tiendo")
    assert (await ask(member, "start year-end self-scoring")).startswith("Bảng tự chấm điểm")


async def test_only_a_member_is_told_that_chairing_is_for_the_head(stage):
    head, member = await stage.head(), await stage.joins("Cục Hải quan")
    for phone in (head, member):
        await phone.send("start the year-end meeting")

    assert "Điều hành cuộc họp" in head.text
    assert "đơn vị chủ trì" not in head.text
    assert "đơn vị chủ trì" in member.text


async def test_a_member_is_told_whose_work_the_appraisal_is(stage):
    await stage.head()
    member = await stage.joins("Cục Hải quan")
    start_appraisal(stage)
    await member.send("/start")

    await member.send("thẩm định điểm")

    assert "đơn vị chủ trì" in member.text
