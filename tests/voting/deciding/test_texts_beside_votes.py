"""What the units read and type while the scores are voted on, and afterwards."""

from handlers.intents.disambiguation import STATES_CHOICE
from handlers.toolkit.grammar.sentence import Sentence
from models.people.tables import AddressKind
from models.scoring.rules.stages import Stage
from models.scoring.tables import Exchange
from models.shared.messaging_tables import Card
from tests.voting.deciding.deciding_helpers import WHY, RemoteReview, open_table_vote
from tests.zalo.platforms import Zalo

UNTIL_COUNT = "Nhận ý kiến đến khi kiểm phiếu."
OBJECT = "Nêu ý kiến về điểm"


async def test_objections_are_said_to_end_with_the_count(either_stage):
    member = await either_stage.joins("Hải quan")
    await open_table_vote(either_stage)
    assert any(UNTIL_COUNT in text for text in member.texts)

    for route in ("ranking.show:1:0", "ranking.own:1", "ranking.unit:2:0", "ask.answer:objecting"):
        await member.tap_data(route)
        assert UNTIL_COUNT in member.card, route


async def test_the_tables_letter_says_that_a_vote_can_end_objections_sooner(stage):
    member = await stage.joins("Hải quan")
    review = RemoteReview(stage)
    review.way.close()
    review.way.open(days=3)
    await stage.later(minutes=2)
    assert any("trừ khi bảng điểm được biểu quyết thông qua" in text for text in member.texts)


async def test_a_unit_objects_from_its_ballot_and_the_count_leaves_the_table_open(stage):
    member = await stage.joins("Hải quan")
    review = await open_table_vote(stage)
    await member.tap_data("ballot.show:1")
    await member.send("I want to object to our score")
    await member.tap(OBJECT)
    await member.tap("I.1.1")
    await member.tap("Nêu ý kiến")
    await member.send(WHY)
    await member.tap("Gửi")
    await review.let_clock_count()

    assert [objection.code for objection in stage.rows(Exchange)] == ["I.1.1"]
    assert stage.period().stage is Stage.REVIEW


async def test_a_ballot_in_zalo_leads_to_an_objection_and_keeps_its_codes(stage):
    zalo = Zalo(stage, AddressKind.ZALO_BOT)
    await zalo.restart()
    chat = await zalo.join("Hải quan")
    await open_table_vote(stage)
    await chat.send("tôi muốn khiếu nại điểm")

    assert "I.1.1" in await chat.choose(OBJECT)
    assert "đã ghi phiếu" in await chat.send("P2")


async def test_a_question_below_an_ended_vote_is_not_taken_for_a_late_choice(stage):
    member = await stage.joins("Hải quan")
    review = await open_table_vote(stage)
    await review.let_clock_count()
    await member.tap_data("ballot.show:1")
    await member.send("đồng ý")
    assert "không thêm hay đổi phiếu nào" in member.card

    await member.send("are the scores final?")
    assert "không thêm hay đổi phiếu nào" not in member.card
    assert "Bảng tổng hợp điểm" in member.card


async def test_a_new_question_is_kept_during_a_vote_but_no_choice_is(stage):
    await open_table_vote(stage)
    head = await stage.head()
    await head.tap_data("help.show")
    await head.send("Can I tell everyone that my own vote goes to the Town Hall?")
    assert not any("Town Hall" in str(card.kept) for card in stage.rows(Card))

    await head.tap_data("help.show")
    await head.send("Tell everyone that I voted for the Town Hall")
    assert not any("Town Hall" in str(card.kept) for card in stage.rows(Card))

    await head.tap_data("help.show")
    await head.send("Ask everyone where we should meet: Kho bạc, Hải quan or the Town Hall?")
    await head.tap("Việc khác")
    assert "should meet" in head.card
    assert "Town Hall" in head.card


def test_a_choice_can_be_stated_in_english():
    choices = ["I voted for the Town Hall", "our vote goes to Riverside", "I choose the library"]
    others = ["can I change my vote?", "how do I vote", "open a vote for the flag"]

    assert [text for text in choices + others if Sentence.read(text).find(STATES_CHOICE)] == choices
