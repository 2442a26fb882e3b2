"""Quick votes: from a typed question to the record."""

import re
from datetime import datetime, timedelta
from random import Random

import pytest

from models.shared.dates import ZONE
from models.shared.refusals import NothingTyped, Refusal, TextTooLong
from models.voting.actions.quick_vote import add_quick_vote
from models.voting.refusals import OptionsNeeded, OptionTwice, SingleOption
from models.voting.rules.motion import USUAL_BALLOT, MotionKind, VotingForm, check_motion
from models.voting.rules.quick_vote import (
    amend_question,
    parse_question,
)
from models.voting.rules.typed_terms import read_typed_terms
from models.voting.tables import Motion, MotionState, ReviewSession
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.voting.room import Room, call_roll
from tests.voting.sessions import SessionDriver


def parse(text):
    return parse_question(text, VotingForm.OPEN, USUAL_BALLOT, at_meeting=False)


def test_further_lines_are_options_without_their_bullets():
    content = parse("\n Góp  bao nhiêu?\r\n\n- 1.000.000\n2) 2 triệu\n2.5 triệu")

    assert content.title == "Góp bao nhiêu?"
    assert [option.label for option in content.options] == ["1.000.000", "2 triệu", "2.5 triệu"]


@pytest.mark.parametrize(
    ("lines", "refusal"),
    [
        ([" "], NothingTyped),
        (["x" * 301], TextTooLong),
        (["Ở đâu?", "Huế"], SingleOption),
        (["Ở đâu?", "Huế", "- huế"], OptionTwice),
        ([f"Nơi {number}" for number in range(32)], OptionsNeeded),
    ],
)
def test_a_question_that_cannot_be_voted_on_is_refused(lines, refusal):
    with pytest.raises(refusal):
        parse("\n".join(lines))


def test_options_that_only_say_yes_and_no_make_a_vote_of_approval():
    rng, question = Random(41), "Mỗi đơn vị góp 2 triệu đồng?"  # noqa: S311 - seeded
    for _ in range(100):
        yes = rng.choice(["Đồng ý", "nhất trí", "TÁN THÀNH", "Có", "dong y."])
        no = rng.choice(["Không đồng ý", "không nhất trí", "Không", "khong tan thanh"])
        answers = [yes, no, *rng.choice([[], ["Không có ý kiến"], ["Phiếu trắng"]])]
        rng.shuffle(answers)
        bullet = rng.choice(["", "- ", "1. ", "☐ "])
        lines = rng.choice(["\n", " / "]).join(bullet + answer for answer in answers)

        assert parse(f"{question}\n{lines}") == parse(question), lines


@pytest.mark.parametrize(
    "options",
    [
        ["Đồng ý", "Không đồng ý", "Góp 1 triệu"],
        ["Đồng ý phương án 1", "Đồng ý phương án 2"],
        ["Sầm Sơn?", "Bỉm Sơn?"],
    ],
)
def test_other_options_stay_a_choice(options):
    content = parse("\n".join(["Chọn phương án", *options]))

    assert [option.label for option in content.options] == options


def test_a_question_reaches_to_its_question_mark_wherever_its_lines_break():
    rng = Random(41)  # noqa: S311 - seeded
    question = "Có đồng ý tổ chức hội nghị tổng kết tại Sầm Sơn, mỗi đơn vị góp 2 triệu không?"
    for _ in range(100):
        broken = "".join(word + rng.choice("     \n") for word in question.split())
        options = rng.choice(["", "\nTháng 12\nTháng 1"])

        assert parse(broken + options) == parse(question + options), broken


def test_any_text_is_refused_or_can_be_opened():
    rng, opened = Random(1), 0  # noqa: S311 - seeded
    pieces = ["\n", "\n", " ", "- ", "1. ", "Huế", "a", "<b>", "\u202e", "e\u0301", "?"]
    for _ in range(500):
        try:
            content = parse("".join(rng.choices(pieces, k=rng.randrange(14))))
        except Refusal:
            continue
        check_motion(content.kind, content.form, content.title, content.options, content.terms)
        opened += 1
    assert opened > 50


async def test_at_a_meeting_it_joins_the_session_once_and_runs_for_minutes(stage):
    head, _ = await stage.head(), await stage.joins("Kho bạc")
    room = Room(stage, "Kho bạc")
    await head.tap_data(f"quick.new:{room.cluster_id}")
    await head.send("Nghỉ <15> phút?")
    press = head.data("công khai")
    await head.tap_data(press)
    await head.tap_data(press)

    [motion] = stage.rows(Motion)
    assert (motion.session_id, motion.kind) == (room.id, MotionKind.QUICK)
    assert motion.closes_at - motion.opened_at <= timedelta(minutes=11)
    assert "Nghỉ <15> phút?" in living(head)

    await head.tap("Ghi giơ tay")
    await head.tap("7 đơn vị còn lại: Đồng ý")
    await head.tap("Kiểm phiếu")
    assert room.motion(motion.id).result["elected"] == ["yes"]
    assert "ĐẠT" in checked(stage)
    assert "đồng ý với nội dung “Nghỉ <15> phút?”." in said_in(room, numbered(room))


async def test_outside_a_meeting_a_years_quick_votes_share_one_session(either_stage):
    stage = either_stage
    head, sitting = await stage.head(), SessionDriver(stage)
    for separator, form in ((" ", "bỏ phiếu kín"), ("\n", "công khai")):
        await head.send(f"/bieuquyet{separator}Họp ở đâu?\nHuế\nVinh")
        await head.tap(form)
        motion = max(motion.id for motion in stage.rows(Motion))
        sitting.cast_all(motion, *["o2"] * 5, *["o1"] * 3)
        sitting.close_early(motion)
        assert sitting.motion(motion).result["elected"] == ["o2"]

    assert {motion.form for motion in stage.rows(Motion)} == {VotingForm.SECRET, VotingForm.OPEN}
    assert len({motion.session_id for motion in stage.rows(Motion)}) == 1
    assert "ĐẠT" in checked(stage)


async def test_a_button_opens_only_the_question_that_it_was_shown_with(stage):
    head, _ = await stage.head(), SessionDriver(stage)
    await head.send("/bieuquyet Họp sáng?")
    earlier = head.data("công khai")
    await head.enter("Họp chiều?")
    await head.tap_data(earlier)
    assert not stage.rows(Motion)

    await head.tap("công khai")
    assert [motion.title for motion in stage.rows(Motion)] == ["Họp chiều?"]


async def test_in_an_empty_room_it_stays_a_draft_of_the_meetings_only_session(stage):
    head, meeting = await stage.head(), call_roll(stage)
    await stage.settle()
    for question in ("Họp sáng?", "Họp chiều?"):
        await head.send(f"/bieuquyet {question}")
        await head.tap("Việc khác")
        await head.tap("công khai")

    assert "không đủ phiếu" in head.card
    assert {motion.state for motion in stage.rows(Motion)} == {MotionState.DRAFT}
    assert [agenda.meeting_id for agenda in stage.rows(ReviewSession)] == [meeting.id]


async def test_its_quorum_is_chosen_beside_the_question_and_keeps_the_duration(stage):
    head, room = await stage.head(), Room(stage)
    await head.tap_data(f"quick.new:{room.cluster_id}")
    await head.send("Nghỉ giải lao?")
    for label in ("Đổi hạn", "5 phút", "Tỷ lệ", "Số cần tham gia: 2/3", "1/2", "công khai"):
        await head.tap(label)

    [motion] = stage.rows(Motion)
    assert motion.terms["quorum"] == [1, 2]
    assert motion.closes_at - motion.opened_at <= timedelta(minutes=6)


@pytest.mark.slow
async def test_one_that_was_held_back_by_a_warning_keeps_its_duration(stage):
    head, room = await stage.head(), Room(stage, "Kho bạc", "Hải quan", "Thống kê")
    await head.tap_data(f"quick.new:{room.cluster_id}")
    await head.send("Nghỉ giải lao?")
    for label in ("công khai", "Số cần tham gia", "1/2"):
        await head.tap(label)
    await head.tap_data(f"voting.open:{room.id}")

    assert "10 phút" in head.card


def test_options_may_follow_the_question_on_its_line():
    rng = Random(65)  # noqa: S311 - seeded
    for _ in range(50):
        options = rng.sample(["Huế", "18/12", "2,5 triệu", "Sầm Sơn"], rng.randint(2, 4))
        line = rng.choice([" / ", "; ", "|", ", ", " hay "]).join(options)
        line = rng.choice([line, " ".join(map("{}. {}".format, "ABCD", options, strict=False))])

        assert parse(f"Chọn gì? {line}") == parse("\n".join(["Chọn gì?", *options])), line
    assert parse("Họp 18/12? Hạn 10/12, gấp").options == ()


async def test_a_sentence_keeps_its_options(stage):
    head, previews = await stage.head(), []
    for text in (
        "/bieuquyet Họp ở đâu?\nHuế\nVinh",
        "mở biểu quyết: Họp ở đâu?\nHuế\nVinh",
        "tạo bình chọn:\nHọp ở đâu?\n- Huế\n- Vinh",
        "mở biểu quyết Họp ở đâu? Huế / Vinh",
    ):
        await head.send("/start")
        await head.send(text)
        previews.append(head.card)

    assert previews[0].startswith("Họp ở đâu?\n\n1. Huế\n2. Vinh")
    assert previews[1:] == previews[:1] * 3


@pytest.mark.parametrize("text", ["/poll Họp sáng?", "mở biểu quyết: Họp sáng?", "/vote"])
async def test_a_member_is_told_who_opens_votes(stage, text):
    member = await stage.joins("Kho bạc")
    await member.send(text)

    assert "Cục Thuế" in member.card.partition("\n\n")[0]


async def test_who_asks_for_a_secret_ballot_gets_it_as_the_main_button(stage):
    head = await stage.head()
    await head.send("bỏ phiếu kín: Họp ở đâu?\nHuế\nVinh")

    assert head.card.startswith("Họp ở đâu?\n\n1. Huế\n2. Vinh")
    assert "ít nhất 6/8 đơn vị" in head.card
    assert "2/3" not in head.card, "the quorum is stated once"
    assert head.buttons[:-1] == [
        "Mở bỏ phiếu kín",
        "Sửa câu hỏi",
        "Đổi hạn",
        "Cho chọn nhiều",
        "Mở biểu quyết công khai",
        "Tỷ lệ thông qua, tham gia",
    ]


@pytest.mark.slow
async def test_one_is_counted_and_has_its_minutes_while_another_is_open(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    for question in ("Họp sáng?", "Họp chiều?"):
        await head.send(f"/bieuquyet {question}")
        await head.tap("công khai")
    sitting.cast_all(stage.rows(Motion)[1].id, *["yes"] * 8)
    await stage.later(seconds=2)
    await head.send("kiểm phiếu")
    await head.tap("Kiểm phiếu", message_id=head.card_id)
    await head.tap("Biên bản kiểm phiếu")

    assert head.files[0][0].endswith(".docx")
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.OPEN, MotionState.CLOSED]
    assert "ĐẠT" in checked(stage)


def test_a_corrected_figure_changes_only_that_figure():
    rng, question = Random(65), "Góp {} triệu trước ngày {}?"  # noqa: S311 - seeded
    earlier = question.format(2, "18/12")
    for _ in range(50):
        amount, day = rng.choice(["3", "1,5", "10"]), f"{rng.randint(1, 28)}/11"
        remark = rng.choice(["à nhầm, {} chứ", "Nhầm: {}", "a nham {} nhe"])

        assert amend_question(earlier, remark.format(f"{amount} triệu")) == question.format(
            amount, "18/12"
        )
        assert amend_question(earlier, remark.format(f"ngày {day}")) == question.format(2, day)
    assert amend_question(earlier, "à nhầm, 3 chứ") is None
    assert amend_question(earlier, "Góp 3 triệu?") == "Góp 3 triệu?"


@pytest.mark.parametrize(
    ("answer", "keeps_question"),
    [
        ("Hạ Long\nSầm Sơn\nCửa Lò", True),
        ("1. hạ long\n2. Sầm Sơn", True),
        ("Năm nay đi tham quan\nHạ Long\nSầm Sơn", False),
        ("Đi tham quan ở đâu\nHạ Long\nSầm Sơn", False),
        ("Tham quan\nHạ Long\nSầm Sơn", False),
        ("Hạ Long", False),
    ],
)
def test_options_that_come_without_their_question_stay_below_it(answer, keeps_question):
    earlier = "Năm nay đi tham quan ở đâu, Hạ Long, Sầm Sơn hoặc Cửa Lò"

    assert amend_question(earlier, answer) == (f"{earlier}\n{answer}" if keeps_question else answer)


async def test_a_correction_never_becomes_the_question(stage):
    head = await stage.head()
    await head.send("/bieuquyet Góp 2 triệu?")
    for remark in ("à nhầm, 3 triệu chứ", "à nhầm, quỹ khác chứ"):
        await head.send(remark)

    assert "cả câu hỏi" in head.card
    assert "Góp 3 triệu?" in head.card


FRIDAY = datetime(2026, 11, 13, 17, tzinfo=ZONE)


@pytest.mark.parametrize(
    "texts",
    [
        ["lấy ý kiến việc góp quỹ cụm 2 triệu, hạn 17h thứ sáu"],
        pytest.param(["/bieuquyet Góp quỹ cụm 2 triệu, hạn 17h thứ sáu"], marks=pytest.mark.slow),
        pytest.param(
            ["lấy ý kiến các trường về việc góp quỹ cụm 2 triệu", "hạn đến 17h thứ sáu", "ok"],
            marks=pytest.mark.slow,
        ),
        ["/bieuquyet Góp quỹ cụm 2 triệu", "2 ngày", "sáng mai", "đổi hạn sang chiều thứ sáu nhé"],
    ],
)
async def test_a_time_sets_the_deadline_and_is_no_part_of_the_question(stage, texts):
    head, _ = await stage.head(), SessionDriver(stage)
    for text in texts:
        await head.send(text)

    assert (
        "Hạn 17:00 thứ Sáu 13/11. "
        "Thông qua khi có ít nhất 6/8 đơn vị bỏ phiếu và 5 đơn vị đồng ý." in head.card
    )

    await stage.later(minutes=7)
    await head.tap("công khai")

    assert [(x.title, x.closes_at) for x in stage.rows(Motion)] == [("Góp quỹ cụm 2 triệu", FRIDAY)]


@pytest.mark.parametrize(
    "question",
    ["Lùi hạn đến 30/11", "Góp 2 triệu, hạn nộp 30/11", "Góp quỹ, hạn 30/11?", "Vay, hạn mức 2 tỷ"],
)
def test_a_deadline_that_is_voted_on_stays_in_the_question(question):
    assert read_typed_terms(question, FRIDAY) == (question, False, "", False, None)


@pytest.mark.parametrize(
    "request_words", ["/bieuquyet", pytest.param("biểu quyết", marks=pytest.mark.slow)]
)
@pytest.mark.parametrize(
    ("words", "minutes"),
    [("10 phút", 10), pytest.param("2 tiếng", 120, marks=pytest.mark.slow), ("1 phút", 5)],
)
async def test_a_duration_is_no_part_of_the_question(stage, request_words, words, minutes):
    head, _ = await stage.head(), SessionDriver(stage)
    await head.send(f"{request_words} Góp quỹ 2 triệu, hạn {words}")
    await head.tap("công khai")
    (motion,) = stage.rows(Motion)

    assert motion.title == "Góp quỹ 2 triệu"
    assert (motion.closes_at - motion.opened_at).seconds // 60 == minutes


@pytest.mark.parametrize("question", ["Phát biểu 10 phút", "Họp, hạn 2 giờ", "Nói, hạn 5 phút?"])
def test_a_duration_that_is_no_deadline_stays_in_the_question(question):
    assert not isinstance(read_typed_terms(question, FRIDAY).deadline, int)


@pytest.mark.slow
async def test_a_choice_says_that_the_most_votes_win(stage):
    head = await stage.head()
    await head.send("biểu quyết họp ở Huế hay Vinh, hạn 17h thứ sáu")

    assert head.card.startswith(
        "Họp ở Huế hay Vinh\n\n1. Huế\n2. Vinh\n"
        "Hạn 17:00 thứ Sáu 13/11. Chỉ chọn 1 phương án; phương án nhiều phiếu nhất được chọn."
    )


async def test_a_deadline_that_has_passed_is_neither_taken_nor_opened(stage):
    head, _ = await stage.head(), SessionDriver(stage)
    await head.send("/bieuquyet Góp quỹ? Hạn 17h hôm nay")
    await head.send("1h sáng hôm nay")

    assert "đã qua" in head.card
    assert "Hạn 17:00 thứ Hai 09/11" in head.card

    await stage.later(hours=12)
    await head.tap("công khai")

    assert "đã qua" in head.card
    assert not stage.rows(Motion)


@pytest.mark.slow
async def test_the_question_is_typed_anew_and_keeps_its_deadline(stage):
    head = await stage.head()
    await head.send("/bieuquyet Góp quỹ?")
    for label, text in (("Đổi hạn", "17h thứ sáu"), ("Sửa câu hỏi", "Góp 3 triệu?")):
        await head.tap(label)
        await head.send(text)

    assert head.card.startswith("Góp 3 triệu?\n\nĐồng ý")
    assert "Hạn 17:00 thứ Sáu 13/11" in head.card


@pytest.mark.slow
async def test_a_plain_yes_never_replaces_the_question(stage):
    head = await stage.head()
    await head.send("/bieuquyet Góp quỹ?")
    for yes in ("ok", "đúng rồi", "nhất trí ạ", "vâng"):
        await head.send("các trường nhớ nộp sớm")
        await head.send(yes)

        assert "Câu hỏi vẫn như cũ" in head.card, yes
        assert "\n\nGóp quỹ?\n\n" in head.card, yes


@pytest.mark.parametrize("text", ["thôi bỏ đi", "thoi bo di", "thôi không hỏi nữa", "hủy"])
async def test_giving_up_drops_the_draft(stage, text):
    head = await stage.head()
    await head.send("/bieuquyet Góp quỹ?")
    await head.send(text)

    assert "đã bỏ bản nháp" in head.card

    await head.tap_data("quick.new:1")

    assert head.card.startswith("Cần biểu quyết việc gì?")


@pytest.mark.slow
def test_the_same_request_adds_one_quick_vote(flat):
    sitting = SessionDriver(flat)
    request = (sitting.cluster_id, parse("Góp 2 triệu?"), "Biểu quyết nhanh")

    def add(session, me, key, now):
        return add_quick_vote(session, me, *request, key, now, minutes=0, closes_at=None).id

    first, repeated, second = (sitting.by(add, key) for key in ("first", "first", "second"))

    assert repeated == first
    assert [motion.id for motion in flat.rows(Motion)] == [first, second]


@pytest.mark.slow
def test_a_correction_that_is_a_question_replaces_the_earlier_one():
    assert amend_question("Góp 2 triệu?", "à nhầm, Họp ở Huế?") == "Họp ở Huế?"


@pytest.mark.slow
def test_a_closing_courtesy_is_no_option():
    content = parse("Họp ở đâu?\nHuế\nVinh\nTrân trọng!")

    assert [option.label for option in content.options] == ["Huế", "Vinh"]


OTHERS = ("Kho bạc", "Hải quan", "Thống kê", "Ngân hàng", "thị trường", "Dự trữ", "Bảo hiểm")


@pytest.mark.telegram
@pytest.mark.parametrize("question", ["Họp ngày 10/12?", "Họp ở đâu?\nHà Nội\nHuế"])
async def test_the_heads_open_vote_fits_six_lines_with_rare_acts_behind_more(stage, question):
    head = await stage.head()
    for unit in OTHERS:
        await stage.joins(unit)
    await head.send(f"/bieuquyet {question}")
    await head.tap("Mở biểu quyết công khai")

    lines = [line for line in head.card.splitlines() if line]
    assert len(lines) == 6
    assert re.fullmatch(r"0/8 đơn vị đã bỏ phiếu, cần \d", lines[3])
    assert "hạn 16:00" in lines[2]
    assert "Hủy biểu quyết" not in head.buttons

    await head.tap("Thêm")

    assert "không ai xem được lựa chọn" in head.card
    assert {"⏰ Gia hạn", "Hủy biểu quyết"} <= set(head.buttons)


async def test_a_sentence_about_the_end_sets_it_and_is_no_option(stage):
    head = await stage.head()
    await head.send("/bieuquyet Đi đâu?\nHuế\nVinh")
    ends = {
        "close it on friday at noon": "Hạn 12:00 thứ Sáu 13/11",
        "voting should end tomorrow at 5pm please": "Hạn 17:00 thứ Ba 10/11",
        "trưa thứ sáu thì khóa lại": "Hạn 12:00 thứ Sáu 13/11",
        "let it run for 3 days": "Hạn: 3 ngày",
        "dừng nhận phiếu lúc 17h ngày mai cho kịp họp": "Hạn 17:00 thứ Ba 10/11",
        "people can vote until thursday": "Hạn 23:59 thứ Năm 12/11",
        "give them until friday": "Hạn 23:59 thứ Sáu 13/11",
        "everyone has 2 days to answer": "Hạn: 2 ngày",
        "we need the result by wednesday": "Hạn 23:59 thứ Tư 11/11",
        "close it friday not thursday": "Biểu quyết mở đến khi nào?",
        "don't close it on friday": "Biểu quyết mở đến khi nào?",
        "đừng đóng trước thứ sáu": "Biểu quyết mở đến khi nào?",
        "close it when everybody has voted": "Biểu quyết mở đến khi nào?",
        "khi nào đủ phiếu thì đóng": "Biểu quyết mở đến khi nào?",
        "close it on fridya at noon": "Biểu quyết mở đến khi nào?",
        "không phải thứ sáu, thứ năm mới đóng": "Biểu quyết mở đến khi nào?",
        "close it yesterday": "Biểu quyết mở đến khi nào?",
        "đóng lúc 25h": "Biểu quyết mở đến khi nào?",
        "thứ năm mới đóng": "Hạn 23:59 thứ Năm 12/11",
        "close the poll on friday if 3 units agree": "“if 3 units agree”",
    }
    for text, shown in ends.items():
        await head.send(text)

        assert shown in head.card, text
        assert re.findall(r"^[0-9]\. (.*)", head.card, re.MULTILINE) == ["Huế", "Vinh"], text


async def test_an_option_may_close_something_else(stage):
    head = await stage.head()
    await head.send("/bieuquyet Làm gì với nhà ăn?\nSửa lại\nCho thuê")
    for number, option in enumerate(("Close it", "Đóng cửa", "Dừng 2 tuần để sửa"), 3):
        await head.send(option)

        assert f"{number}. {option}" in head.card


@pytest.mark.parametrize(
    ("question", "option"),
    [
        ("When should the fair end?\nEnd at 4pm\nEnd at 5pm", "End at 6pm"),
        ("Hội thao kết thúc lúc nào?\n16h\n17h", "Kết thúc lúc 18h"),
    ],
)
async def test_a_question_about_an_end_takes_further_times_as_options(stage, question, option):
    head = await stage.head()
    await head.send(f"/bieuquyet {question}")
    await head.send(option)
    await head.send("end the vote on friday at noon")

    assert f"3. {option}\nHạn 12:00 thứ Sáu 13/11" in head.card
