"""Secret honours that are opened together: one ballot paper, one confirmation."""

import base64
import json
from datetime import timedelta

import pytest

from bot.sending.screen_json import decrypt_screen
from handlers.voting.ballot_screens import choice
from models.shared.messaging_tables import Card
from models.voting.actions import casting
from models.voting.actions.open_votes import void_vote
from models.voting.ballot_sealing import fingerprint_envelope
from models.voting.queries.running.ballot import MOST_JOINT_VOTES
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Envelope
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.voting.casting.ballot_choosing_helpers import seats, several
from tests.voting.casting.ballot_helpers import VOTER, opened, ready

ANSWERS = ("Đồng ý", "Không đồng ý", "Không có ý kiến", "Đồng ý")
MARKS = (["yes"], ["no"], ["abstain"], ["yes"])


def add_honour(sitting, name, form=VotingForm.SECRET, **about):
    kind = MotionKind.CHOICE if "options" in about else MotionKind.HONOUR
    subject = {"honour": name, "unit": sitting.unit("Kho bạc")}
    about = {"subject": subject, "title": f"Đề nghị tặng Bằng khen cho {name}", **about}
    return sitting.add(kind, form, **about)


@remembered_conversation
async def open_honours(stage, count=4):
    phone, sitting = await ready(stage)
    motions = [add_honour(sitting, f"đơn vị số {number}") for number in range(1, count + 1)]
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    return phone, sitting, motions


async def tap(phone, *labels):
    for label in labels:
        await phone.tap(label)


def read_cast(stage, sitting, motions):
    """Open the voter's envelope in each of these votes."""
    opened_envelopes = (
        stage.keys.unseal(sitting.motion(key).seal, [x.sealed for x in sitting.envelopes(key)])
        for key in motions
    )
    return tuple(json.loads(plain)["marks"] for (plain,) in opened_envelopes)


def get_card(stage, phone):
    return stage.rows(Card, chat_id=phone.user_id)[0]


@pytest.mark.by_page_too
async def test_four_honours_take_five_taps_and_are_counted_apart(stage):
    phone, sitting, motions = await open_honours(stage)
    for number, answer in enumerate(ANSWERS, 1):
        assert f"Nội dung {number}/4" in phone.card
        assert f"cho đơn vị số {number}" in phone.card
        await phone.tap(answer)
    assert "cho đơn vị số 2 · Không đồng ý" in phone.card
    assert stage.rows(Envelope) == []
    await phone.tap("Xác nhận")

    assert read_cast(stage, sitting, motions) == MARKS
    assert "Đã bỏ phiếu 4/4 nội dung" in phone.card
    codes = [fingerprint_envelope(envelope.sealed)[:10] for envelope in stage.rows(Envelope)]
    assert [code in phone.card for code in codes] == [True] * 4
    assert "ồng ý" not in phone.card
    for motion in motions:
        for _, unit in sitting.units():
            if VOTER not in unit:
                sitting.cast(motion, unit, "yes")
        sitting.close_early(motion)
    assert [sum(x.marks == ["yes"] for x in sitting.ballots(key)) for key in motions] == [
        8,
        7,
        7,
        8,
    ]
    assert "ĐẠT" in checked(stage)


async def test_one_choice_is_changed_before_the_confirmation_and_all_after_it(stage):
    phone, sitting, motions = await open_honours(stage)
    await tap(phone, *ANSWERS)
    outdated = phone.data("Xác nhận")
    await tap(phone, "Chọn lại 2", "Đồng ý")
    await phone.tap_data(outdated)
    assert ("thuộc màn hình khác" in phone.card, stage.rows(Envelope)) == (True, [])
    await phone.tap("Xác nhận")
    assert read_cast(stage, sitting, motions) == (["yes"], ["yes"], ["abstain"], ["yes"])

    await tap(phone, "Bỏ phiếu lại", *ANSWERS, "Xác nhận")
    assert read_cast(stage, sitting, motions) == MARKS


async def test_presses_that_come_twice_choose_and_cast_once(either_stage):
    phone, sitting, motions = await open_honours(either_stage)
    for label in ANSWERS:
        await phone.tap(label, settle=False)
        await phone.tap(label)
    confirm = phone.data("Xác nhận")
    await phone.tap_data(confirm)
    sealed = [envelope.sealed for envelope in either_stage.rows(Envelope)]
    await phone.tap_data(confirm)

    assert [envelope.sealed for envelope in either_stage.rows(Envelope)] == sealed
    assert read_cast(either_stage, sitting, motions) == MARKS
    assert "⚠️" not in phone.card


async def test_a_double_tap_does_not_answer_the_next_honour(stage):
    phone, _, _ = await open_honours(stage)
    stage.mind_reading()
    stage.clock.advance(timedelta(seconds=5))
    await tap(phone, "Đồng ý", "Đồng ý")
    assert "cho đơn vị số 2" in phone.card


async def test_a_failure_amid_casting_stores_nothing_and_keeps_the_choices(stage, monkeypatch):
    phone, sitting, motions = await open_honours(stage)
    await tap(phone, *ANSWERS[:2])
    await stage.restart()
    await tap(phone, *ANSWERS[2:])
    confirm, cast_vote = phone.data("Xác nhận"), casting.cast_vote

    def refuse_the_last(session, me, motion_id, *args, **how):
        if motion_id == motions[-1]:
            raise casting.MarksInvalid
        return cast_vote(session, me, motion_id, *args, **how)

    with monkeypatch.context() as patch:
        patch.setattr(casting, "cast_vote", refuse_the_last)
        await phone.tap_data(confirm)
    assert stage.rows(Envelope) == []
    await stage.restart()
    await phone.tap_data(confirm)
    assert read_cast(stage, sitting, motions) == MARKS


async def test_what_is_stored_is_the_same_for_any_choices(stage):
    phone, _, _ = await open_honours(stage)
    stored = []
    for answer in ANSWERS[:3]:
        seen = []
        for _ in range(4):
            await phone.tap(answer)
            card = get_card(stage, phone)
            public = {**card.screen, "veiled": len(card.screen["veiled"])}
            seen.append((card.route, [*card.kept], len(card.kept["veiled"]), public))
        stored.append(seen)
        await tap(phone, "Xác nhận", "Bỏ phiếu lại")
    assert stored[0] == stored[1] == stored[2]
    assert "ồng ý" not in str(stored)


async def test_no_other_key_reads_the_choices_once_one_vote_has_ended(stage):
    phone, sitting, (first, *others) = await open_honours(stage)
    await tap(phone, *ANSWERS)
    card, confirm = get_card(stage, phone), phone.data("Xác nhận")
    assert "Không đồng ý" in decrypt_screen(card.screen, stage.keys)["text"]
    sitting.by(void_vote, first, "Nhầm đơn vị")
    stage.keys.destroy(sitting.motion(first).seal)

    assert decrypt_screen(card.screen, stage.keys) == card.screen
    seals = [sitting.motion(key).seal for key in others]
    for seal in (*seals, "+".join(seals)):
        with pytest.raises(ValueError, match="not encrypted"):
            stage.keys.decrypt_choice(seal, base64.b64decode(card.kept["veiled"]))
    await phone.tap_data(confirm)
    assert stage.rows(Envelope) == []
    await tap(phone, *["Không đồng ý"] * 3, "Xác nhận")
    assert read_cast(stage, sitting, others) == (["no"],) * 3


async def test_a_tie_shares_the_paper_but_other_motions_do_not(stage):
    phone, sitting = await ready(stage)
    tie = {"options": several(3), "terms": seats(2), "subject": {"honour": "bk"}}
    motions = [add_honour(sitting, "hai đơn vị", **tie), add_honour(sitting, "Kho bạc")]
    add_honour(sitting, "Thống kê", VotingForm.OPEN)
    sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap_data(f"ballot.show:{motions[0]}")
    await tap(phone, "Đơn vị A", "Đơn vị C", "Tiếp tục", "Không đồng ý", "Xác nhận")

    assert read_cast(stage, sitting, motions) == (["k0", "k2"], ["no"])
    assert "Nội dung tiếp theo (3/4)" in phone.buttons[0]


async def test_what_one_message_cannot_read_back_goes_on_a_further_paper(stage):
    phone, _, _ = await open_honours(stage, MOST_JOINT_VOTES + 1)
    await tap(phone, "🗳 Bỏ phiếu", *["Đồng ý"] * MOST_JOINT_VOTES, "Xác nhận")
    assert len(stage.rows(Envelope)) == MOST_JOINT_VOTES
    await tap(phone, "Nội dung tiếp theo", "Đồng ý", "Xác nhận")
    assert len(stage.rows(Envelope)) == MOST_JOINT_VOTES + 1


async def test_a_confirmation_held_from_0_6_0_casts_its_one_honour(stage, monkeypatch):
    phone, sitting, motions = await open_honours(stage)
    with monkeypatch.context() as earlier:
        earlier.setattr(choice, "list_joint_votes", lambda _votes, state, line: [(state, line)])
        await phone.tap("Không đồng ý")
    seal = sitting.motion(motions[0]).seal

    def store_as_in_0_6_0(session):
        card = session.get_one(Card, phone.user_id)
        plain = json.loads(stage.keys.decrypt_choice(seal, base64.b64decode(card.kept["veiled"])))
        del plain["chosen"]
        encrypted = stage.keys.encrypt_choice(seal, json.dumps(plain).encode())
        card.kept = {"veiled": base64.b64encode(encrypted).decode()}

    stage.do(store_as_in_0_6_0)
    await stage.restart()
    await phone.tap("Xác nhận")

    assert read_cast(stage, sitting, motions[:1]) == (["no"],)
    assert len(stage.rows(Envelope)) == 1
