"""A no is heard: its receipt leads to an objection or to the head, but never on a secret ballot."""

from random import Random

import pytest

from models.people.tables import Inquiry
from models.scoring.tables import Exchange
from models.shared.messaging_tables import Card
from models.voting.rules.coded_choice import is_only_codes, split_off_reason
from models.voting.rules.motion import VotingForm
from tests.voting.casting.ballot_helpers import VOTER, opened, ready
from tests.voting.deciding.deciding_helpers import open_table_vote
from tests.zalo.vote_helpers import PLAN, REPORT, call_vote, list_votes, seat_voter
from tests.zalo.zalo_chat_helpers import start

LABELS = {"yes": "Đồng ý", "no": "Không đồng ý", "abstain": "Không có ý kiến"}
NO_FUNDS = "đơn vị chưa có kinh phí"
WRONG_CUT = "mục I.1.1 của chúng tôi bị trừ sai"
UNSENT = "Lý do chưa được gửi đi."
TO_HEAD = "Nêu lý do"
OBJECT = "Đề nghị xem lại điểm"
MESSAGE = f"Chúng tôi chọn “Không đồng ý” khi biểu quyết “{PLAN}”. Lý do: {NO_FUNDS}"


def list_messages(stage):
    return [inquiry.text for inquiry in stage.rows(Inquiry)]


def list_objections(stage):
    return [(objection.code, objection.said) for objection in stage.rows(Exchange)]


async def call_voter(stage, form=VotingForm.OPEN):
    await stage.head()
    phone, sitting = await ready(stage)
    motion = sitting.add(form=form, title=PLAN)
    await opened(stage, phone, sitting)
    await phone.tap_data(f"ballot.show:{motion}")
    return phone


def test_a_reason_is_kept_as_it_was_typed():
    rng = Random(76)  # noqa: S311 - seeded
    for _ in range(100):
        statement = rng.choice(
            ["P2", "Không đồng ý", "Xã Ba Vì chọn P2", "don vi toi chon P2", "I disagree"]
        )
        joint = rng.choice([" vì ", ", bởi vì ", ". Lý do: ", "\nVì ", " because "])
        reason = rng.choice([NO_FUNDS, WRONG_CUT, "UBND <b>chưa</b> duyệt, vì hết năm"])

        assert split_off_reason(statement + joint + reason, ["Xã Ba Vì"]) == (statement, reason)
        assert split_off_reason(statement, ["Xã Ba Vì"]) == (statement, "")


@pytest.mark.parametrize(
    ("text", "choice", "is_cast"),
    [
        (f"P2 vì {WRONG_CUT}", "no", True),
        (f"P1 vì {WRONG_CUT}", "yes", False),
        ("P2 vì thiếu tiền, trừ khi giảm mức góp", "no", False),
        ("P2 because we cannot pay", "no", True),
        ("P1 because we cannot pay", "yes", False),
        ("P2 because I am not sure", "no", False),
    ],
)
def test_a_complaint_leaves_no_doubt_about_a_no(text, choice, is_cast):
    assert is_only_codes(text, [(0, 2)], LABELS, [choice], unit_names=()) is is_cast


async def test_a_reason_in_zalo_reaches_the_head_only_when_she_sends_it(stage):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)

    assert UNSENT in await voter.send(f"Không đồng ý vì {NO_FUNDS}")
    assert MESSAGE in await voter.send(voter.key(TO_HEAD))
    assert (list_votes(stage), list_messages(stage)) == ({motion: ["no"]}, [])

    await voter.send("GỬI")
    await voter.send("GỬI")
    await stage.later(seconds=2)
    assert list_messages(stage) == [MESSAGE]
    assert MESSAGE in (await stage.head()).text


async def test_a_reason_may_follow_the_no_in_a_message_of_its_own(stage):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting)
    await voter.send("P1")
    assert TO_HEAD not in await voter.send(NO_FUNDS)

    await voter.send("P2")
    assert TO_HEAD in await voter.send(NO_FUNDS)
    assert MESSAGE in await voter.send(voter.key(TO_HEAD))
    assert list_messages(stage) == []


async def test_a_reason_is_offered_below_the_next_ballot_too(stage):
    voter, sitting = await seat_voter(stage)
    sitting.add(form=VotingForm.OPEN, title=PLAN)
    await call_vote(sitting, REPORT)

    assert REPORT in await voter.send(f"P2 vì {NO_FUNDS}")
    assert MESSAGE in await voter.send(voter.key(TO_HEAD))
    assert TO_HEAD not in await voter.send("Q1")


async def test_a_no_to_the_table_becomes_an_objection_in_two_more_messages(stage):
    voter = await (await start(stage)).join(VOTER)
    await open_table_vote(stage)

    assert f"A. {OBJECT}, với lý do này" in await voter.send(f"P2 vì {WRONG_CUT}")
    await voter.send("A")
    assert list_objections(stage) == []
    await voter.send("GỬI")
    assert list_objections(stage) == [("I.1.1", WRONG_CUT)]


@pytest.mark.by_page_too
@pytest.mark.parametrize("statement", ["Không đồng ý vì", "I disagree because"])
async def test_a_typed_reason_outlasts_the_read_back_of_its_vote(stage, statement):
    phone = await call_voter(stage)
    await phone.send(f"{statement} {NO_FUNDS}")
    assert list_votes(stage) == {}

    await phone.tap("Xác nhận")
    assert UNSENT in phone.card
    await phone.tap(TO_HEAD)
    await phone.tap("Gửi lý do")
    assert list_messages(stage) == [MESSAGE]
    assert UNSENT not in phone.card


@pytest.mark.by_page_too
async def test_a_tapped_no_is_asked_for_its_reason_or_objection(stage):
    phone = await stage.joins(VOTER)
    review = await open_table_vote(stage)
    await phone.tap_data("ballot.show:1")
    await phone.tap("Không đồng ý")
    objecting = phone.data(OBJECT)
    await phone.tap(OBJECT)
    await phone.send("I.1.1")
    await phone.send(WRONG_CUT)
    await phone.tap("Gửi")
    assert list_objections(stage) == [("I.1.1", WRONG_CUT)]

    await review.let_clock_count(*["no"] * 8)
    await stage.later(days=30)
    await phone.tap_data(objecting)
    assert "không còn nhận" in phone.card
    await phone.send(NO_FUNDS)
    await phone.tap("Gửi lý do")
    assert [NO_FUNDS in text for text in list_messages(stage)] == [True]


@pytest.mark.by_page_too
async def test_a_secret_ballots_receipt_is_the_same_for_yes_and_no(stage):
    phone = await call_voter(stage, VotingForm.SECRET)
    offers = []
    for choice in ("Đồng ý", "Không đồng ý"):
        await phone.tap(choice)
        await phone.tap("Xác nhận")
        offers.append(phone.buttons)
        again = phone.data("Bỏ phiếu lại")
        await phone.tap_data(again)
    assert offers[0] == offers[1]

    await phone.send(f"Không đồng ý vì {NO_FUNDS}")
    await phone.tap_data(again.replace("ballot.vote", "ask.reason"))
    assert TO_HEAD not in phone.card
    assert not any(NO_FUNDS in str(card.kept) for card in stage.rows(Card))


async def test_no_reason_is_stored_while_a_secret_ballot_is_open(stage):
    voter, sitting = await seat_voter(stage)
    named = sitting.add(form=VotingForm.OPEN, title=PLAN)
    await call_vote(sitting, REPORT, VotingForm.SECRET)

    assert UNSENT in await voter.send(f"P2 vì {NO_FUNDS}")
    assert list_votes(stage) == {named: ["no"]}
    assert not any(NO_FUNDS in str((card.kept, card.screen)) for card in stage.rows(Card))


async def test_a_stray_verb_does_not_seem_to_have_sent_an_objection(stage):
    voter = await (await start(stage)).join(VOTER)
    await open_table_vote(stage)
    await voter.send("P2")
    await voter.send("A")

    assert (await voter.send("SEND")).startswith("Bot chưa làm gì.")
    assert list_objections(stage) == []
    assert "Bot chưa làm gì." not in await voter.send("xem bảng đã nộp")
