"""Votes of a review without a meeting, in Zalo, when messages and news follow each other fast."""

from datetime import timedelta

import pytest

from models.voting.tables import Motion, MotionState
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.school_year_helpers import SCHOOLS, YES, invite_schools
from tests.journeys.vote_command_helpers import SIZE, VOTE, cast_votes, submit_sheets
from tests.journeys.year_helpers import wait_for_news

COUNT = "Nhắn CHỐT để kiểm phiếu."
FLAG = "Đề nghị tặng Cờ thi đua của UBND tỉnh cho Trường THPT Lê Lợi"
ELECTION = "Bầu Cụm trưởng năm 2027"


@pytest.fixture
async def review(empty_url, tmp_path, monkeypatch):
    """The stage and the people, whose head has just opened the vote on the scores."""
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        people, invitations = await invite_schools(installation, ZaloUser, size=SIZE)
        await submit_sheets(installation.stage, people, invitations, has_meeting=False)
        await people[0].send(VOTE)
        await people[0].choose("Thông qua", "Mở biểu quyết")
        yield installation.stage, people


def count_open_votes(stage):
    return len(stage.rows(Motion, state=MotionState.OPEN))


async def finish_honours_and_open_election(stage, people):
    head = people[0]
    await cast_votes(stage, people, *[YES] * SIZE)
    await head.choose("Kiểm phiếu", "khen thưởng", "UBND tỉnh", "Mở biểu quyết")
    await cast_votes(stage, people, *[YES] * SIZE, motions=3)
    await head.send(VOTE)
    await head.choose("Bầu Cụm", SCHOOLS[1], "Mở biểu quyết")
    await wait_for_news(stage)


async def test_words_cast_a_vote_once_its_ballot_can_have_been_read(review):
    stage, people = review
    hasty = people[-1]
    for _ in range(60):
        if hasty.is_offered(YES):
            break
        await stage.later(seconds=1)
    stage.clock.advance(timedelta(seconds=2))
    await hasty.deliver_text("đồng ý")

    assert hasty.screen.startswith("Chưa tính là phiếu.")

    for person, words in zip(people, ["nhất trí", "đồng ý"] * 2, strict=True):
        await person.send(words)

    assert [person.screen.partition(":")[0] for person in people] == ["✅ Đồng ý"] * SIZE


async def test_the_news_of_full_turnout_leave_the_counts_read_back_alone(review):
    stage, people = review
    head = people[0]
    await wait_for_news(stage)
    for person in people:
        await person.choose(YES)
    await head.send("kiểm phiếu")
    read_back = head.screen
    await wait_for_news(stage)

    assert read_back.endswith(COUNT)
    assert head.screen == read_back

    await head.send("chốt")

    assert "Thông qua: 4/4 đồng ý." in head.screen


async def test_the_verb_of_news_still_leads_to_the_count_after_an_earlier_menu(review):
    stage, people = review
    head = people[0]
    await wait_for_news(stage)
    await head.choose(YES)
    await head.send("lịch năm")
    for person in people[1:]:
        await person.choose(YES)
    await wait_for_news(stage)

    assert head.screen.endswith(COUNT)

    await head.send("b")

    assert "CHỐT" not in head.screen

    await head.send("chốt")

    assert head.screen.endswith(COUNT)
    assert count_open_votes(stage) == 1

    await head.send("chốt")

    assert count_open_votes(stage) == 0


async def test_finished_votes_are_named_counted_together_and_told_apart(review):
    stage, people = review
    head, member, *_ = people
    await finish_honours_and_open_election(stage, people)
    [notice] = [text for text in head.texts if text.startswith("Các nội dung đã đủ phiếu")]

    assert f"{FLAG}: 4/4" in notice

    await head.send("kiểm phiếu")

    assert head.screen.endswith("Nhắn CHỐT để kết thúc và kiểm 3 nội dung.")

    for person in people:
        await person.send("V1")
    await head.send("kiểm phiếu")
    await wait_for_news(stage)
    await head.send("chốt")

    assert count_open_votes(stage) == 0
    assert FLAG in head.screen
    assert ELECTION in head.screen

    await wait_for_news(stage)

    assert f"\n\nThông qua: 4/4 đồng ý.\n{FLAG}\n\n" in member.screen
    assert ELECTION in member.screen


async def test_the_receipt_of_one_count_offers_the_others(review):
    stage, people = review
    head = people[0]
    await finish_honours_and_open_election(stage, people)
    for person in people:
        await person.choose(YES)
    await wait_for_news(stage)
    await head.go_home()
    await head.choose("Kiểm phiếu")

    assert FLAG in head.screen
    assert count_open_votes(stage) == 3

    await head.choose("Kiểm phiếu 3 nội dung đã đủ phiếu", "Kết thúc và")

    assert count_open_votes(stage) == 0
