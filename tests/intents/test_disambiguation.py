"""The writer's situation decides between readings, and no half of a message is dropped."""

import pytest

from handlers.intents.classifier.network import Guess
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.parsing.splitting import read_message
from models.voting.rules.motion import VotingForm
from tests.intents.commands_helpers import route_of
from tests.intents.turns import with_turn
from tests.meetings.meetings import Gathering
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver


def read(stage, phone, text):
    return with_turn(stage, phone, lambda turn: read_message(turn, text, LastQuestion()))


def list_routes(stage, phone, text):
    return [request.offers[0].to.split(":")[0] for request in read(stage, phone, text)]


async def test_closing_self_scoring_is_the_heads_step_and_a_members_own_sheet(stage):
    head, member = await stage.head(), await stage.joins("Cục Hải quan")
    stage.open_period()

    assert list_routes(stage, head, "chốt tự chấm điểm luôn đi") == ["agreeing.close"]
    assert list_routes(stage, member, "chốt tự chấm điểm luôn đi") == ["sheet.show"]
    assert list_routes(stage, head, "tự chấm điểm luôn đi") == ["sheet.show"]


async def test_looking_at_a_submitted_sheet_does_not_propose_withdrawing_it(stage):
    member = await stage.joins("Cục Hải quan")
    PeriodDriver(stage).submit_all()

    assert list_routes(stage, member, "xem lại bảng đã nộp") == ["sheet.show"]
    assert list_routes(stage, member, "rút lại bảng đã nộp để xem") == ["sheet.recall"]


async def test_a_clear_order_is_served_below_a_cast_vote(stage):
    head = await stage.head()
    Gathering(stage)
    stage.open_period()
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    sitting.cast(motion, "Cục Thuế", "yes")
    for text, is_order in (
        ("dời cuộc họp sang 8h ngày 16/12", True),
        ("gia hạn cho Hải quan đến 25/12", True),
        ("tôi bầu cho Hải quan", False),
    ):
        await head.tap_data(f"ballot.show:{motion}")
        await head.send(text)

        assert route_of(stage, head).startswith("ask.command") is is_order, text
        assert ("chưa làm đổi phiếu" in head.card) is not is_order, text


async def test_closing_and_announcing_are_about_the_open_vote(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    for step in (way.submit_all, way.close, way.appraise_all, way.open):
        step()
    assert list_routes(stage, head, "công bố kết quả") == ["agreeing.next"]
    sitting = SessionDriver(stage)
    sitting.open(sitting.add())

    for order in ("chốt phiếu, công bố kết quả đi", "đóng bỏ phiếu và công bố kết quả"):
        assert list_routes(stage, head, order) == ["voting.show"], order
    assert list_routes(stage, head, "công bố bảng xếp hạng") == ["agreeing.next"]


async def test_both_halves_of_a_double_question_are_answered_or_asked_about(stage):
    member = await stage.joins("Cục Hải quan")
    stage.open_period()
    await stage.later(seconds=5)

    for text, intents in {
        "mục I.1.1 tối đa mấy điểm và cần minh chứng gì": ["rule_item", "rule_evidence"],
        "hạn nộp là hôm nào? nộp muộn có sao không?": ["deadline", "lateness"],
        "ai chưa nộp và khi nào hết hạn": ["late", "deadline"],
        "bên tôi được mấy điểm, xếp thứ mấy": ["points"],
    }.items():
        assert [request.intents[0] for request in read(stage, member, text)] == intents, text
    await member.send("bao giờ có kết quả và ai là người thẩm định")
    assert member.buttons[:2] == ["Bảng tổng hợp điểm", "Liên hệ"]
    await member.send("bao giờ có kết quả xếp hạng và ai là người thẩm định")
    assert "Thứ hạng sẽ có khi" in member.card
    assert "cần việc nào" in member.card


@pytest.mark.parametrize(("probability", "is_served"), [(0.81, True), (0.79, False)])
async def test_a_reading_below_the_threshold_is_only_offered(
    stage, monkeypatch, probability, is_served
):
    member = await stage.joins("Cục Hải quan")
    stage.open_period()
    guesses = [Guess("deadline", probability), Guess("tasks", 1 - probability), Guess("answer", 0)]
    monkeypatch.setattr("handlers.intents.request.classify", lambda *_: guesses)

    [request] = read(stage, member, "còn kịp chứ")

    assert request.is_sure is is_served
    assert request.intents == (("deadline",) if is_served else ("deadline", "tasks"))


async def test_an_offered_command_is_read_back_with_the_words_that_it_cannot_use(
    stage, monkeypatch
):
    head = await stage.head()
    await stage.joins("Cục Hải quan")
    stage.open_period()
    await stage.settle()
    guesses = [Guess("remind", 0.6), Guess("late", 0.4), Guess("answer", 0)]
    monkeypatch.setattr("handlers.intents.request.classify", lambda *_: guesses)
    await head.send("hối Hải quan 3 lần")
    await head.tap("Gửi lời nhắc")

    assert "3 lần”" in head.card
    assert head.data("Gửi lời nhắc").startswith("ask.run")
