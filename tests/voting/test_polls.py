"""A quick vote that takes several answers, from its question to the record."""

from dataclasses import replace
from random import Random

import pytest

from handlers.toolkit.i18n import translator
from handlers.voting.papers.resolution import describe_votes
from models.voting.actions.motion import change_motion
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.queries.outcome.results import load_group_result
from models.voting.refusals import PollRulesFixed
from models.voting.rules.motion import (
    USUAL_BALLOT,
    Absent,
    MotionKind,
    VotingForm,
    make_poll_terms,
)
from models.voting.rules.motion_edits import MotionPart
from models.voting.rules.quick_vote import convert_to_poll, parse_question, split_off_poll_request
from models.voting.tables import Motion, MotionState, OpenVote
from tests.bot.group_helpers import linked
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.record.record_helpers import checked
from tests.record.verify_helpers import fault, put, said, voted
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

QUESTION = "Dự được ngày nào?"
DAYS = ["Thứ Hai", "Thứ Ba", "Thứ Tư"]
TYPED = "\n".join([QUESTION, *DAYS])
OPEN = "Mở biểu quyết công khai"
NONE = "Không chọn mục nào"


def parse(text):
    return parse_question(text, VotingForm.OPEN, USUAL_BALLOT, at_meeting=False)


def add_poll(sitting, text=TYPED):
    poll = convert_to_poll(parse(text))
    return sitting.add(
        MotionKind.QUICK, poll.form, title=poll.title, options=poll.options, terms=poll.terms
    )


def list_marks(stage):
    return [sorted(vote.marks) for vote in stage.rows(OpenVote)]


def test_options_and_the_wish_for_several_are_read_wherever_they_stand():
    rng = Random(3)  # noqa: S311 - seeded
    for _ in range(200):
        wish = rng.choice(["", " (chọn nhiều)", " (duoc chon nhieu ngay)", " (Có thể chọn nhiều)"])
        mark, between = rng.choice([(": ", ", "), (": ", "; "), ("? ", " / "), ("?\n", "\n")])
        parts = ["Dự được ngày nào", mark + between.join(DAYS)]
        parts.insert(rng.choice([1, 2]), wish)
        text, is_poll = split_off_poll_request("".join(parts))
        content = parse(text)

        assert is_poll == bool(wish)
        assert content.title.rstrip("?") == "Dự được ngày nào"
        assert [option.label for option in content.options] == DAYS


@pytest.mark.parametrize(
    "text",
    [
        "Có nên chọn nhiều đơn vị không?",
        "Tặng giấy khen cho: An Bình, Phú Hòa",
        "Thông qua phương án: góp 2 triệu, nộp trước Tết",
        "Địa điểm: Sầm Sơn, Thanh Hóa được không?",
    ],
)
def test_a_proposal_stays_a_yes_or_no_question(text):
    assert split_off_poll_request(text) == (text, False)
    assert parse(text).options == ()


@pytest.mark.by_page_too
async def test_a_poll_is_opened_ticked_and_counted_though_few_answer(stage):
    head = await stage.head()
    voter = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    await head.send(f"/bieuquyet {TYPED}")
    await head.tap("Cho chọn nhiều")
    await head.tap(OPEN)
    [motion] = stage.rows(Motion)
    await voter.tap_data(f"ballot.show:{motion.id}")
    for label in (*DAYS, "Tiếp", "Xác nhận"):
        await voter.tap(label)

    assert list_marks(stage) == [["o1", "o2", "o3"]]

    await sitting.run_out(motion.id)
    await stage.later(seconds=5)
    await voter.tap_data(f"results.show:{motion.id}")

    assert "1/8 đơn vị đã trả lời" in voter.card
    assert "Đã có kết quả" in voter.card
    assert sitting.motion(motion.id).result["votes"] == {"o1": 1, "o2": 1, "o3": 1}


async def test_a_button_opens_only_what_was_read_back_and_no_secret_poll(stage):
    head = await stage.head()
    SessionDriver(stage)
    await head.send(f"/bieuquyet {TYPED}")
    for_one = head.data(OPEN)
    await head.send("chọn nhiều")
    await head.tap_data(for_one)
    await head.tap_data(head.data(OPEN).removesuffix("0") + "1")

    assert stage.rows(Motion) == []

    await head.tap("Chỉ cho chọn một")
    await head.tap(OPEN)
    [motion] = stage.rows(Motion)

    assert motion.terms["seats"] == 1
    assert "poll" not in motion.terms


async def test_in_zalo_codes_answer_it_and_every_option_is_counted(stage):
    head, voter = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    sitting = SessionDriver(stage)
    await head.send("lấy ý kiến dự được những ngày nào: thứ Hai, thứ Ba, thứ Tư, hạn 17h thứ sáu")
    await head.send("mở")
    await notified(stage)
    [motion] = stage.rows(Motion)

    assert f"P3. Thứ Tư\nP4. {NONE}" in voter.last

    for text, marks in (
        ("P2", ["o2"]),
        ("P3", ["o2", "o3"]),
        ("P3", ["o2", "o3"]),
        ("P1 P4", ["o2", "o3"]),
        ("thêm P1 nữa", ["o1", "o2", "o3"]),
        ("tôi chỉ chọn P2", ["o2"]),
        ("thứ Tư nữa ạ", ["o2", "o3"]),
        ("đổi sang P1, P3 ạ", ["o1", "o3"]),
    ):
        await voter.send(text)

        assert list_marks(stage) == [marks]

    await head.send("P1")
    sitting.cast(motion.id, "Hải quan")
    await sitting.run_out(motion.id)
    await notified(stage)

    assert "3/8 đơn vị đã trả lời" in voter.last
    assert (
        f"1. Thứ Hai: 2 đơn vị\n2. Thứ Ba: 0 đơn vị\n3. Thứ Tư: 1 đơn vị\n{NONE}: 1 đơn vị"
    ) in voter.last


async def test_an_order_keeps_its_question_its_options_and_its_terms(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    for order, title, terms in (
        ("lấy ý kiến nơi họp: Huế, Vinh, hạn 17h thứ sáu", "Nơi họp", "13/11. Chỉ chọn 1"),
        ("tạo bình chọn địa điểm: Huế, Vinh, được chọn nhiều", "Địa điểm", "được chọn nhiều"),
        ("mở biểu quyết chọn nhiều: Đi đâu?\nHuế\nVinh", "Đi đâu?", "được chọn nhiều"),
        ("bỏ phiếu kín đi những nơi nào? Huế / Vinh", "Đi những nơi nào?", "mở bỏ phiếu kín"),
    ):
        await head.send("menu")
        reply = await head.send(order)

        assert reply.startswith(f"{title}\n\n1. Huế\n2. Vinh\nHạn"), reply
        assert terms in reply
    assert "không phải phiếu kín" in await head.choose("Cho chọn nhiều")


async def test_in_a_group_each_press_adds_and_a_doubled_one_changes_nothing(either_stage):
    stage = either_stage
    head, group = await linked(stage)
    sitting = SessionDriver(stage)
    motion = add_poll(sitting)
    sitting.open()
    await stage.later(seconds=5)
    for label, marks in (
        ("2. Thứ Ba", ["o2"]),
        (NONE, []),
        ("3. Thứ Tư", ["o3"]),
        ("1. Thứ Hai", ["o1", "o3"]),
        ("1. Thứ Hai", ["o1", "o3"]),
    ):
        await group.press(head, label)

        assert list_marks(stage) == [marks]
    assert "mục 1, 3." in head.toast

    await sitting.run_out(motion)
    await stage.later(seconds=5)

    assert "1. Thứ Hai: 1 đơn vị\n2. Thứ Ba: 0 đơn vị\n3. Thứ Tư: 1 đơn vị" in group.last


async def test_thirty_long_options_keep_their_counts_though_nobody_answers(stage):
    _, group = await linked(stage)
    sitting = SessionDriver(stage)
    motion = add_poll(sitting, "\n".join([QUESTION, *(f"{'A & B ' * 30}{n}" for n in range(30))]))
    sitting.open()
    await sitting.run_out(motion)
    await stage.later(seconds=5)

    assert group.last.count(": 0 đơn vị") == 30
    assert "ĐẠT" in checked(stage)


async def test_the_minutes_give_every_count_and_no_decision(stage):
    await stage.head()
    sitting = SessionDriver(stage)
    motion = add_poll(sitting)
    sitting.open()
    sitting.cast(motion, "Kho bạc", "o1", "o3")
    sitting.cast(motion, "Hải quan", "o3")
    await sitting.run_out(motion)
    result = stage.do(lambda session: load_group_result(session, motion))
    count_minutes = said_in(sitting, numbered(sitting))

    assert describe_votes(result, (), translator("vi")) == (
        "2/8 đơn vị đã trả lời. Mỗi đơn vị được chọn nhiều phương án; kết quả là số đơn vị chọn "
        "từng phương án. Thứ Tư: 2/2 đơn vị, đạt 100%; Thứ Hai: 1/2 đơn vị, đạt 50%; "
        "Thứ Ba: 0/2 đơn vị, đạt 0%."
    )
    assert "Thứ Tư\n2\n100%\n2\nThứ Hai\n1\n50%\n3\nThứ Ba\n0\n0%" in count_minutes
    assert "Kết luận: 2/8 đơn vị đã trả lời." in count_minutes
    assert "ĐẠT" in checked(stage)


async def test_at_a_meeting_raised_hands_answer_it(stage):
    head = await stage.head()
    room = Room(stage)
    await head.send(f"/bieuquyet {TYPED}\n(chọn nhiều)")
    await head.tap("Việc khác")
    await head.tap(OPEN)
    [motion] = stage.rows(Motion)
    room.by(enter_remaining_hands, motion.id, ["o1", "o3"])
    room.close_early(motion.id)
    await stage.later(seconds=5)
    await head.tap_data(f"chair.show:{room.meeting.id}")

    assert "8/8 đơn vị đã trả lời; Thứ Hai: 8; Thứ Tư: 8; Thứ Ba: 0" in "".join(head.texts)
    assert "ĐẠT" in checked(stage)


@pytest.mark.in_ci
async def test_a_draft_takes_another_title_but_no_majority_or_secrecy(stage):
    await stage.head()
    sitting = SessionDriver(stage)
    motion = add_poll(sitting)
    version = sitting.motion(motion).version
    for part, value in ((MotionPart.SHARE, "2/3"), (MotionPart.FORM, "secret")):
        with pytest.raises(PollRulesFixed):
            sitting.by(change_motion, motion, version, part, value)
    sitting.by(change_motion, motion, version, MotionPart.TITLE, "Rảnh hôm nào?")
    sitting.open()

    assert sitting.motion(motion).title == "Rảnh hôm nào?"
    assert sitting.motion(motion).state is MotionState.OPEN


def test_the_verifier_recounts_a_poll_and_lets_it_decide_nothing():
    terms = make_poll_terms(3, Absent.CAST)
    ballots = [["A", "B", "C"], ["A"], []]
    poll = {
        "form": "open",
        "method": "choose",
        "kind": "quick",
        "terms": terms.serialize(),
        "ballots": ballots,
    }

    assert "ĐẠT" in said(voted(**poll).written())
    assert "được thông qua" in fault(voted(put("result", "elected", value=["A"]), **poll))
    assert "số phiếu" in fault(voted(put("result", "votes", "B", value=2), **poll))
    for change in ({"kind": "choice"}, {"terms": replace(terms, min_yes=1).serialize()}):
        assert "chọn nhiều không đúng mẫu" in fault(voted(**poll | change))
