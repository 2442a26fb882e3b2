"""A year-end in Zalo with the sample table loses nothing when the month's messages run out.

They run out during the self-scoring, with a vote open. `-s` prints how many the bot has sent.
"""

from collections import Counter
from decimal import Decimal

import pytest

from bot.zalo.quota import FREE_PLAN
from models.meetings.tables import Meeting
from models.scoring.tables import Entry, Submission
from models.voting.tables import Motion, MotionState, OpenVote
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.school_year_helpers import NO, YES, vote, vote_by_hands
from tests.journeys.year_helpers import (
    SAMPLE_TABLE,
    chair,
    join,
    let_days_pass,
    open_review_and_call_conference,
    set_up,
    take_task,
    wait_for_news,
)
from tests.meetings.signer_helpers import let_leaders_sign
from tests.zalo.platforms import TOKEN
from tests.zalo.quota_helpers import WARNING, read_count, set_count
from tests.zalo.reading_helpers import find_key

PLACES = [
    f"{first} {second}"
    for first in ("Tân", "Phú", "Vĩnh", "Xuân", "Quảng")
    for second in ("Lộc", "Thịnh", "Giang", "Khê", "Châu", "Lâm")
]
QUESTIONS = 34
"""So many answers fill in the sample table, with its bonuses and deductions."""


class WarnedUser(ZaloUser):
    """Goes on with her question if the warning about the quota has come below it."""

    @property
    def screen(self):
        return next(text for text in reversed(self.texts) if WARNING not in text)


def choose_answer(question, percent):
    if "bao nhiêu phần trăm" in question:
        return str(percent).replace(".", ",")
    if "kết quả là bao nhiêu" in question:
        return "100/100"
    return "3" if "có bao nhiêu" in question else "A"


async def submit_sheet(person, percent, wait_for_next_month):
    """Answer each question once. If no reply comes, go on when the bot can send again."""

    async def send(text):
        if not await person.send_once(text):
            await wait_for_next_month()
            await person.send("chấm")

    await send("chấm")
    await person.choose("Chấm từng mục")
    for _ in range(QUESTIONS):
        await send(choose_answer(person.screen, percent))
    assert "Nhắn NỘP" in person.screen
    await send("nộp")


async def open_quick_vote(stage, people):
    """Open a vote, and return the code of each person's choice: only the last one is against."""
    await people[0].send("lấy ý kiến việc góp quỹ cụm 2 triệu")
    await people[0].choose("Việc khác", "Mở biểu quyết")
    await wait_for_news(stage)
    return {
        person: find_key(person.screen, NO if person is people[-1] else YES) for person in people
    }


async def appraise(stage, people):
    head, deputy = people[:2]
    await take_task(stage, head, "Chốt tự chấm", "Chốt tự chấm")
    await take_task(stage, head, "Thẩm định điểm", "Duyệt lần lượt")
    await head.choose(*["Công nhận"] * (len(people) - 1))
    await take_task(stage, deputy, "Thẩm định điểm", "Duyệt lần lượt", "Công nhận")


async def hold_conference(stage, people):
    head = people[0]
    await chair(stage, head, "Có mặt đủ", "Trình bảng điểm", "Mở biểu quyết thông qua")
    await vote(stage, people, *[YES] * len(people))
    await wait_for_news(stage)
    await head.send("giơ tay")
    await vote_by_hands(stage, head)
    for _ in ("head", "deputy"):
        await head.choose("Xã ")  # the first nominee
        await vote_by_hands(stage, head)

    stage.do(let_leaders_sign)
    await chair(stage, head, "Bỏ qua bước", "Mời xác nhận")
    await wait_for_news(stage)
    witness = next(person for person in people[1:] if person.is_offered("Đúng"))
    await witness.choose("Đúng")
    await chair(stage, head, "Bế mạc và nhận")
    await wait_for_news(stage)


def check_sheets(stage, percents):
    """Each sheet has its unit's own percentage, and otherwise the same answers as all others."""
    submissions = stage.rows(Submission)
    others = Counter()
    for submission, percent in zip(submissions, percents, strict=True):
        answers = {row.code: row.answer for row in stage.rows(Entry, sheet_id=submission.sheet_id)}
        own = [answers.pop(code) for code in ("I.1.1", "I.1.3", "I.3.1", "I.3.3", "III.3.3")]
        assert {Decimal(answer["actual"]) for answer in own} == {percent}
        assert [answers[code] for code in ("III.1.2", "III.1.3", "III.1.4")] == [{"count": 3}] * 3
        others.update(map(str, answers.items()))
    assert set(others.values()) == {len(percents)}


def check_votes(stage, size):
    motions = stage.rows(Motion)
    marks = [
        Counter(row.marks[0] for row in stage.rows(OpenVote, motion_id=motion.id))
        for motion in motions
    ]
    assert marks[:2] == [{"yes": size - 1, "no": 1}, {"yes": size}]
    assert {count.total() for count in marks} == {size}
    assert {motion.state for motion in motions} == {MotionState.CLOSED}


@pytest.mark.before_release
@pytest.mark.parametrize(("size", "sent_before"), [(3, 2910), (30, 2300)])
async def test_no_answer_or_vote_is_lost(size, sent_before, empty_url, tmp_path, monkeypatch):
    units = [f"Xã {place}" for place in PLACES[:size]]
    percents = [100 - Decimal(place) / 2 for place in range(size)]
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        await stage.later(days=21)  # to the last day of November
        people = [WarnedUser(installation, f"Nguyễn {place}") for place in PLACES[:size]]
        invitations = await set_up(
            installation, "Bot Zalo", TOKEN, units, SAMPLE_TABLE, "18/12/2026"
        )
        set_count(stage, installation.zalo, sent_before)
        await join(people, invitations)
        await stage.later(hours=1)
        await open_review_and_call_conference(stage, people[0], people[1:])
        codes = await open_quick_vote(stage, people)
        for person in people[::2]:
            await person.send(codes[person])

        async def vote_and_wait_for_next_month():
            assert read_count(stage) == FREE_PLAN
            for person in people[1::2]:
                assert not await person.send_once(codes[person])
            await let_days_pass(stage, 1)

        for person, percent in zip(people, percents, strict=True):
            await submit_sheet(person, percent, vote_and_wait_for_next_month)
        await let_days_pass(stage, 1)
        await appraise(stage, people)
        await let_days_pass(stage, 16)
        await hold_conference(stage, people)

        sent = sum(len(person.texts) for person in people)
        print(f"the bot sent {sent} messages to {size} units")
        check_sheets(stage, percents)
        check_votes(stage, size)
        assert [meeting.closed_at is not None for meeting in stage.rows(Meeting)] == [True]
        assert sum(WARNING in text for text in people[0].texts) == 1
        assert sent == FREE_PLAN - sent_before + read_count(stage)
