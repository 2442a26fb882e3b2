"""Casting a vote on the phone: chosen, read back, sealed, and nothing of it to be found."""

import json
from datetime import timedelta

import pytest

from handlers.toolkit.i18n import translator
from models.people.tables import Role
from models.shared.audit import Audit
from models.shared.messaging_tables import Card, Inbox, Letter, Mark
from models.voting import ballot_sealing
from models.voting.actions import casting
from models.voting.actions import open_votes as run
from models.voting.rules.motion import (
    PRESETS,
    Absent,
    BallotReceipt,
    MotionKind,
    MotionTerms,
    Option,
    OwnUnitRule,
    VotingForm,
)
from models.voting.tables import Motion, OpenVote, Substitute
from tests.databases import OTHER_CLUSTER
from tests.meetings.meetings import OTHER_HEAD, Gathering, living
from tests.voting.casting.ballot_helpers import VOTER, opened, ready

OTHERS = ("Cục Thuế", "Kho bạc", "Quản lý thị trường", "Thống kê", "Ngân hàng", "Dự trữ")
SEVENTY = (PRESETS["70"].threshold,)


def stored(stage):
    """All rows that a press may have written to, as one text."""
    tables = (Card, Inbox, Letter, Mark, Audit)
    return json.dumps(
        [repr(vars(row)) for table in tables for row in stage.rows(table)], ensure_ascii=False
    )


# -- the way of a secret ballot -------------------------------------------------------------------


async def test_a_secret_ballot_takes_two_taps_and_can_be_cast_again(stage):
    phone, sitting = await ready(stage, read=False)
    motion = sitting.add(title="Đề nghị tặng Cờ thi đua cho Kho bạc")
    await opened(stage, phone, sitting)

    assert "Mời biểu quyết" in phone.text
    await phone.tap("🗳 Bỏ phiếu")
    assert "không cho ai khác xem lựa chọn này" in phone.card
    assert phone.buttons[:3] == ["Đồng ý", "Không đồng ý", "Không có ý kiến"]
    assert "Bỏ phiếu kín" in phone.card
    await phone.tap("Không đồng ý")
    assert "Phiếu chưa được gửi" in phone.card
    assert phone.buttons[:4] == [
        "Đồng ý",
        "☑️ Không đồng ý",
        "Không có ý kiến",
        "Xác nhận: Không đồng ý",
    ]
    assert not sitting.envelopes(motion)
    await phone.tap("Xác nhận")

    first = sitting.envelopes(motion)[0].sealed
    receipt = phone.card
    assert "Đã ghi nhận phiếu của Cục Hải quan Thanh Hóa" in receipt
    assert receipt.count("Đã ghi nhận") == 1
    assert "ồng ý" not in receipt
    code = ballot_sealing.fingerprint_envelope(first)[:10]
    assert code in receipt

    await phone.tap("Bỏ phiếu lại")
    await phone.tap("Không có ý kiến")
    await phone.tap("Xác nhận")

    (envelope,) = sitting.envelopes(motion)
    assert envelope.sealed != first
    assert (
        phone.card.replace(ballot_sealing.fingerprint_envelope(envelope.sealed)[:10], code)
        == receipt
    )
    for name in OTHERS[:5]:
        sitting.cast(motion, name, "yes")
    await stage.later(hours=2)
    await stage.later(seconds=2)

    assert "Đã kiểm phiếu" in living(phone)
    assert phone.buttons[0] == "📊 Xem kết quả"
    assert code not in living(phone)
    assert ballot_sealing.fingerprint_envelope(envelope.sealed)[:10] in living(phone)


async def test_six_motions_are_voted_on_one_after_the_other(stage):
    phone, sitting = await ready(stage)
    for _ in range(6):
        sitting.add()
    await opened(stage, phone, sitting)

    await phone.tap("🗳 Bỏ phiếu")
    assert "Đã bỏ phiếu 0/6 nội dung" in phone.card
    assert phone.buttons[:2] == ["🗳 Bỏ phiếu", "1. Nội dung 1 · ⏳ chưa bỏ phiếu"]
    assert "Nội dung 1" not in phone.card
    await phone.tap("2. Nội dung 2")
    for number in range(1, 7):
        await phone.tap("Đồng ý")
        await phone.tap("Xác nhận")
        assert f"Đã bỏ phiếu {number}/6 nội dung" in phone.card
        if number < 6:
            await phone.tap(f"Nội dung tiếp theo ({number + 1}/6)")

    assert not any("tiếp theo" in label for label in phone.buttons)
    await phone.tap("Các nội dung")
    assert "".join(phone.buttons).count("đã ghi nhận") == 6


async def test_a_named_vote_shows_the_present_choice(stage):
    phone, sitting = await ready(stage, read=False)
    motion = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN)
    await opened(stage, phone, sitting)

    assert "Biểu quyết công khai: lựa chọn được ghi cùng tên đơn vị" in phone.card
    await phone.tap("Đồng ý")
    assert "Đã ghi nhận biểu quyết của Cục Hải quan" in phone.card
    assert "Lựa chọn hiện tại:\nĐồng ý" in phone.card
    await phone.tap("Bỏ phiếu lại")
    await phone.tap("Không đồng ý")

    assert "Lựa chọn hiện tại:\nKhông đồng ý" in phone.card
    assert [vote.marks for vote in sitting.open_votes(motion)] == [["no"]]
    assert not any("Phiếu kín" in label for label in phone.buttons)


@pytest.mark.telegram  # the page also keeps which browser holds the ballot
async def test_no_choice_is_stored_readably_before_the_count(either_stage):
    """The canary: on every screen of the way, after every press."""
    phone, sitting = await ready(either_stage)
    options = [Option("canary-a", "Hoàng yến A"), Option("canary-b", "Hoàng yến B")]
    sitting.add(MotionKind.HEAD, options=options)
    sitting.add()
    await opened(either_stage, phone, sitting)

    for label in ("🗳 Bỏ phiếu", "1. Nội dung 1", "Hoàng yến B", "Xác nhận", "tiếp theo",
                  "Không đồng ý"):  # fmt: skip
        data = phone.data(label)
        await phone.tap(label)
        stored_text = stored(either_stage)
        assert "canary" not in stored_text
        assert "oàng yến" not in stored_text
        assert "ồng ý" not in stored_text
        assert "'no'" not in stored_text
        assert "Không" not in phone.toast
        if "ballot.pick" in data or "ballot.cast" in data:
            assert "canary" not in data
            row = either_stage.rows(Card, chat_id=phone.user_id)[0]
            assert data not in json.dumps([row.screen, row.kept, row.route, row.asks])
    card = either_stage.rows(Card, chat_id=phone.user_id)[0]
    assert set(card.kept) == {"veiled"}
    assert "Đang chọn" in card.screen["text"]
    assert not [row for row in either_stage.rows(Audit) if "cast" in row.verb]


async def test_the_stored_length_is_the_same_for_every_choice(stage):
    phone, sitting = await ready(stage)
    options = [Option("a", "A"), Option("b", "Một đơn vị có tên gọi rất dài " * 8)]
    sitting.add(MotionKind.HEAD, options=options)
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    lengths = set()
    for label in ("1. A", "2. Một", "Phiếu trắng"):
        await phone.tap(label)
        row = stage.rows(Card, chat_id=phone.user_id)[0]
        lengths.add((len(row.kept["veiled"]), len(json.dumps(row.screen))))
        await phone.tap("Chọn lại")

    assert len(lengths) == 1


# -- presses that come twice, late, or from a forger ----------------------------------------------


async def test_two_quick_presses_do_everything_once(either_stage):
    phone, sitting = await ready(either_stage)
    motion = sitting.add()
    await opened(either_stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")

    await phone.tap("Không đồng ý", settle=False)
    await phone.tap("Không đồng ý")
    await phone.tap("Xác nhận", settle=False)
    await phone.tap("Xác nhận")

    assert "Đã ghi nhận phiếu" in phone.card
    assert "⚠️" not in phone.card
    assert len(sitting.envelopes(motion)) == 1


async def test_a_second_tap_does_not_confirm_the_choice_just_made(stage):
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    stage.mind_reading()
    await phone.tap("Không đồng ý")
    stage.clock.advance(timedelta(milliseconds=400))
    await phone.tap("Xác nhận")

    assert "chưa được gửi" in phone.card
    assert "vừa hiện ra" in phone.toast
    assert not sitting.envelopes(motion)

    stage.clock.advance(timedelta(milliseconds=200))
    await phone.tap("Xác nhận")

    assert len(sitting.envelopes(motion)) == 1


async def test_the_bot_dies_between_choosing_and_confirming(stage):
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không có ý kiến")

    await stage.restart()
    assert "Xác nhận: Không có ý kiến" in phone.buttons
    await phone.tap("Xác nhận")

    assert "Đã ghi nhận phiếu" in phone.card
    assert len(sitting.envelopes(motion)) == 1


@pytest.mark.telegram  # the Bot API fails
async def test_a_card_that_could_not_be_shown_is_shown_after_a_restart(stage):
    """What waits in the database shows the choice only once the key has brought it to light."""
    phone, sitting = await ready(stage)
    sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không có ý kiến")
    await stage.restart()
    await phone.send("gì đó")

    assert phone.card.startswith("⚠️")
    assert "Xác nhận: Không có ý kiến" in phone.buttons


async def test_forged_words_are_refused(stage):
    phone, sitting = await ready(stage)
    other = await stage.joins("Kho bạc")
    sitting.by(casting.acknowledge_secrecy, who="Kho bạc")
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await other.tap("🗳 Bỏ phiếu")
    unit = sitting.unit(VOTER)
    mine, theirs = phone.data("Đồng ý"), other.data("Đồng ý")
    word = mine.rpartition(":")[2]
    flipped = word[:-1] + ("A" if word[-1] != "A" else "B")

    for forged in (
        f"ballot.pick:{motion}:{unit}:{flipped}",
        f"ballot.pick:{motion}:{unit}:yes",
        f"ballot.pick:{motion}:{unit}:ü",
        f"ballot.pick:{motion}:{unit}:{theirs.rpartition(':')[2]}",
        f"ballot.cast:{motion}:{unit}:{word}",
        f"ballot.cast:{motion}:{unit}:{flipped}",
    ):
        await phone.tap_data(forged)
        assert "thuộc màn hình khác" in phone.card, forged
    await phone.tap_data(theirs)
    assert phone.card.startswith("⚠️")
    for broken in (f"ballot.pick:{motion}:{unit}", f"ballot.toggle:{motion}:{unit}:{word}",
                   f"ballot.rank:{motion}:{unit}:{word}", "ballot.pick:x:y:z"):  # fmt: skip
        await phone.tap_data(broken)
        assert "⚠️" in phone.card

    assert not sitting.envelopes(motion)


async def test_a_confirmation_casts_only_what_was_read_back(stage):
    """The first reading-back's button does not cast what was chosen after it."""
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không đồng ý")
    confirm = phone.data("Xác nhận")
    await phone.tap_data(f"ballot.vote:{motion}:{sitting.unit(VOTER)}")
    await phone.tap_data(confirm)
    assert "thuộc màn hình khác" in phone.card
    await phone.tap("Đồng ý")
    await phone.tap_data(confirm)

    assert "thuộc màn hình khác" in phone.card
    assert not sitting.envelopes(motion)


async def test_another_ballots_words_and_choice_are_of_no_use(stage):
    phone, sitting = await ready(stage)
    first, second = sitting.add(), sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("1. Nội dung 1")
    await phone.tap("Không đồng ý")
    confirm = phone.data("Xác nhận")
    unit = sitting.unit(VOTER)
    await phone.tap_data(f"ballot.sure:{second}:{unit}")
    assert phone.card.startswith("Nội dung 2")
    assert "Đồng ý" in phone.buttons
    await phone.tap_data(confirm.replace(f":{first}:", f":{second}:"))

    assert "thuộc màn hình khác" in phone.card
    assert not sitting.envelopes(second)


async def test_a_vote_that_ends_between_choice_and_confirmation(stage):
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không đồng ý")
    stage.clock.advance(timedelta(hours=1))
    await phone.tap("Xác nhận")

    assert phone.card.startswith("⚠️")
    assert "Đã hết thời gian nhận phiếu" in phone.card
    assert "Không đồng ý" not in f"{phone.card}{phone.buttons}"
    assert not sitting.envelopes(motion)


# -- what happens to an open card -----------------------------------------------------------------


async def test_a_card_follows_more_time_and_the_end(either_stage):
    phone, sitting = await ready(either_stage)
    motion = sitting.add()
    await opened(either_stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không đồng ý")
    later = sitting.motion(motion).closes_at + timedelta(hours=2)
    sitting.by(run.extend_vote, motion, later)
    await either_stage.later(seconds=2)
    t = translator("vi")
    assert f"Nhận phiếu đến {t.moment(later)}" in living(phone)
    assert phone.data("Xác nhận: Không đồng ý")

    sitting.by(run.void_vote, motion, "Nhầm danh sách đơn vị")
    await either_stage.later(seconds=2)

    assert "không có kết quả" in living(phone)
    assert "Không đồng ý" not in str([post.data for post in phone.posts])


async def test_a_ballot_without_receipt_shows_no_code(stage):
    phone, sitting = await ready(stage)
    sitting.add(terms=MotionTerms(SEVENTY, receipt=BallotReceipt.NOTHING))
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không đồng ý")
    await phone.tap("Xác nhận")

    assert "Mã đối chiếu" not in phone.card


@pytest.mark.slow
async def test_the_explanation_can_always_be_read_again(stage):
    phone, sitting = await ready(stage)
    sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Phiếu kín nghĩa là gì")
    assert "Những giới hạn cần biết" in phone.card
    assert "nếu chạy trên máy văn phòng, người đó thường là chủ trì" in phone.card
    await phone.tap("Trở lại phiếu")

    assert phone.buttons[0] == "Đồng ý"


# -- who votes ------------------------------------------------------------------------------------


async def test_the_units_second_person_is_told_who_votes(stage):
    officer = await stage.joins(VOTER, Role.OFFICER)
    _, sitting = await ready(stage)
    motion = sitting.add()
    sitting.open()
    unit = sitting.unit(VOTER)
    await officer.tap_data(f"ballot.show:{motion}")

    assert "Người bỏ phiếu của đơn vị là đồng chí Trịnh Tiến Khánh" in officer.card
    assert not any("ồng ý" in label for label in officer.buttons)
    await officer.tap_data(f"ballot.list:{sitting.id}")
    assert "đồng chí không có phiếu" in officer.buttons[0]
    for name in ("show", "vote", "sure"):
        await officer.tap_data(f"ballot.{name}:{motion}:{unit}")
        assert "Người bỏ phiếu của đơn vị" in officer.card
    await officer.tap_data(f"ballot.pick:{motion}:{unit}:AAAAAAAAAAAAAAAA")

    assert "Người bỏ phiếu của đơn vị" in officer.card
    assert not sitting.envelopes(motion)


async def test_a_person_who_votes_for_two_units_votes_for_each(stage):
    phone, sitting = await ready(stage)
    unit = sitting.unit("Dự trữ")
    Gathering(stage).also_speaks(VOTER, "Dự trữ")

    def register(session):
        me = sitting.actor(session, VOTER).person_id
        facts = {"person_id": me, "by": me, "at": stage.clock()}
        session.add(Substitute(session_id=sitting.id, unit_id=unit, **facts))

    stage.do(register)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")

    assert phone.buttons[:2] == ["🗳 Bỏ phiếu", "Cục Hải quan Thanh Hóa"]
    assert phone.card.count("chưa bỏ phiếu") == 2
    await phone.tap("Cục Dự trữ")
    assert "Phiếu của Cục Dự trữ" in phone.card
    await phone.tap("Đồng ý")
    await phone.tap("Xác nhận")
    assert "Đã bỏ phiếu 1/2 nội dung" in phone.card
    await phone.tap("Nội dung tiếp theo (2/2)")
    assert "Phiếu của Cục Hải quan" in phone.card
    await phone.tap("Không đồng ý")
    await phone.tap("Xác nhận")

    assert {envelope.unit_id for envelope in sitting.envelopes(motion)} == {
        unit,
        sitting.unit(VOTER),
    }


async def test_a_unit_that_its_motion_leaves_out(stage):
    phone, sitting = await ready(stage)
    terms = MotionTerms(SEVENTY, own_unit=OwnUnitRule.EXCLUDED)
    subject = {"unit": sitting.unit(VOTER), "honour": "CTD_CP"}
    motion = sitting.add(MotionKind.HONOUR, terms=terms, subject=subject)
    sitting.open()
    await phone.tap_data(f"ballot.show:{motion}")

    assert "chính đơn vị" in phone.card
    await phone.tap_data(f"ballot.vote:{motion}:{sitting.unit(VOTER)}")
    assert "chính đơn vị" in phone.card


async def test_drafts_and_other_clusters_motions_stay_closed(stage):
    outsider = await stage.joins(OTHER_HEAD, cluster=OTHER_CLUSTER)
    phone, sitting = await ready(stage)
    motion = sitting.add()
    for name in ("show", "vote"):
        await phone.tap_data(f"ballot.{name}:{motion}:{sitting.unit(VOTER)}")
        assert "chưa được mở" in phone.card
    await phone.tap_data("ballot.show:99999")
    assert "⚠️" in phone.card
    await phone.tap_data(f"ballot.list:{sitting.id}")
    assert "Chưa có nội dung nào" in phone.card
    sitting.open()
    for payload in (f"ballot.show:{motion}", f"ballot.list:{sitting.id}"):
        await outsider.tap_data(payload)
        assert "⚠️" in outsider.card
        assert "Nội dung 1" not in outsider.card


async def test_paper_ballots_are_not_cast_in_the_chat(stage):
    await stage.joins("Cục Thuế")  # or else the voter would be told that the head is gone
    phone, sitting = await ready(stage)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    await phone.tap_data(f"ballot.show:{motion}")
    assert "phiếu giấy" in phone.card
    await phone.tap_data(f"ballot.show:{motion}:{sitting.unit(VOTER)}")
    assert "phiếu giấy" in phone.card
    await phone.tap_data(f"ballot.list:{sitting.id}")

    assert "bỏ phiếu giấy" in phone.buttons[0]
    assert "Hiện không có nội dung" in phone.card


async def test_the_key_store_is_away(stage):
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    away = stage.keys.root.with_name("away")
    stage.keys.root.rename(away)
    await phone.tap("🗳 Bỏ phiếu")
    assert "nơi giữ khóa" in phone.card
    away.rename(stage.keys.root)
    await phone.tap_data(f"ballot.show:{motion}")
    await phone.tap("Đồng ý")
    stage.keys.root.rename(away)
    await phone.tap("Xác nhận")
    assert "nơi giữ khóa" in phone.card
    assert not sitting.envelopes(motion)
    away.rename(stage.keys.root)


@pytest.mark.parametrize(
    ("absent", "said"),
    [(Absent.NONE, "chưa được ghi nhận có mặt"), (Absent.WRITTEN, "bằng văn bản")],
)
async def test_units_that_are_not_there_are_told_what_to_do(stage, absent, said):
    phone, sitting = await ready(stage)
    motion = sitting.add()
    sitting.open()
    change_terms(stage, motion, absent=absent.value)
    await phone.tap_data(f"ballot.show:{motion}")
    assert said in phone.card
    await phone.tap_data(f"ballot.list:{sitting.id}")

    assert "đồng chí không có phiếu" in phone.buttons[0]


def change_terms(stage, motion_id, **changes):
    def work(session):
        motion = session.get_one(Motion, motion_id)
        motion.terms = {**motion.terms, **changes}

    stage.do(work)


@pytest.mark.slow
async def test_a_long_agenda_is_paged_and_what_has_ended_stands_last(stage):
    phone, sitting = await ready(stage)
    first, *_ = [sitting.add(title=f"Đề nghị tặng Bằng khen cho đơn vị số {n}") for n in range(9)]
    await opened(stage, phone, sitting)
    sitting.by(run.void_vote, first, "Nhầm danh sách")
    await phone.tap("🗳 Bỏ phiếu")
    assert "số 1 · ⏳ chưa bỏ phiếu" in living(phone)
    assert "đã kết thúc" not in living(phone)
    assert all(len(label) <= 30 for label in phone.buttons)
    await phone.tap("▶️")
    assert "số 0 · đã kết thúc" in living(phone)
    assert phone.data("📊 Kết quả") == f"results.list:{sitting.id}"
    await phone.tap("◀️")
    await phone.tap("9. ")
    assert "đơn vị số 8" in living(phone)


@pytest.mark.parametrize("voted", [True, False])
@pytest.mark.slow
async def test_of_a_void_vote_nobody_is_told_that_they_did_not_vote(stage, voted):
    """What was cast is destroyed unread, so nothing is known of it any more."""
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    if voted:
        sitting.cast(motion, VOTER, "yes")
    sitting.by(run.void_vote, motion, "Nhầm danh sách")
    await phone.tap_data(f"ballot.show:{motion}")

    assert "không có kết quả" in living(phone)
    assert "không bỏ phiếu" not in living(phone)
    assert phone.data("Xem kết quả") == f"results.show:{motion}"


async def test_the_written_opinion_that_the_office_entered_is_shown(stage):
    phone, sitting = await ready(stage)
    motion = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN)
    await opened(stage, phone, sitting)

    def enter(session):
        me = sitting.actor(session, "Cục Thuế").person_id
        facts = {"person_id": me, "at": stage.clock(), "written": "0" * 64}
        unit_id = next(unit for unit, name in units if VOTER in name)
        session.add(OpenVote(motion_id=motion, unit_id=unit_id, marks=["no"], **facts))

    units = sitting.units()
    stage.do(enter)
    await phone.tap_data(f"ballot.show:{motion}")

    entered = "Người chủ trì hoặc thư ký đã nhập ý kiến bằng văn bản của Cục Hải quan"
    assert entered in phone.card
    assert any("Bỏ phiếu lại" in label for label in phone.buttons)

    stage.clock.advance(sitting.motion(motion).closes_at - stage.clock())
    await phone.tap_data(f"ballot.show:{motion}")

    assert "Không đồng ý" in phone.card.split(entered)[1]
    assert not any("Bỏ phiếu lại" in label for label in phone.buttons)


@pytest.mark.slow
async def test_a_further_round_says_so(stage):
    phone, sitting = await ready(stage)
    options = sitting.unit_options("Kho bạc", "Dự trữ")
    motion = sitting.add(MotionKind.HEAD, options=options)
    stage.do(lambda session: setattr(session.get_one(Motion, motion), "round", 2))
    await opened(stage, phone, sitting)
    await phone.tap("🗳 Bỏ phiếu")

    assert "(vòng 2)" in phone.card


@pytest.mark.slow
async def test_ended_motions_are_folded_while_others_are_open(stage):
    phone, sitting = await ready(stage)
    first, _ = sitting.add(), sitting.add()
    sitting.open()
    sitting.by(run.void_vote, first, "Nhầm danh sách")
    await phone.tap_data(f"ballot.list:{sitting.id}")

    screen = stage.rows(Card, chat_id=phone.user_id)[0].screen
    shown, folded = screen["text"].split("<blockquote expandable>")
    labels = [button["label"] for row in screen["rows"] for button in row]
    assert "2. Nội dung 2 · ⏳ chưa bỏ phiếu" in labels
    assert ("Nội dung 1" in shown, "1. Nội dung 1 · đã kết thúc" in folded) == (False, True)


async def test_a_list_of_one_is_skipped_except_on_the_way_back(stage):
    phone, sitting = await ready(stage)
    motion_id = sitting.add(form=VotingForm.OPEN)
    sitting.open()

    await phone.tap_data(f"ballot.list:{sitting.id}")
    assert stage.rows(Card, chat_id=phone.user_id)[0].route.startswith(f"ballot.vote:{motion_id}")

    await phone.tap("◀️")
    assert stage.rows(Card, chat_id=phone.user_id)[0].route == f"ballot.list:{sitting.id}:0"
