"""The bot uses all of a message, or asks. The phrases are model-written."""

import json
from dataclasses import replace
from decimal import Decimal
from functools import partial
from random import Random

import pytest

from bot.turns.events import Event
from bot.turns.routing import handle_event
from handlers.intents.parsing.score_sentences import (
    list_other_names,
    read_ruling,
    read_score_clauses,
    split_off_units,
)
from models.criteria.actions import add_version, adopt_version
from models.criteria.queries import parse_stored_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.people.queries.members import MemberUnit
from models.scoring.rules.clauses import read_clauses
from models.scoring.rules.typed_points import JudgedItem
from models.scoring.tables import Entry
from models.shared.grammar.leftovers import arrange_leftovers, find_leftovers, list_second_thoughts
from models.shared.grammar.vocabulary import strip_courtesies
from models.shared.messaging_tables import Card, Letter
from models.shared.refusals import Refusal, WordsLeftOver
from models.voting.rules.motion import YES, VotingForm
from models.voting.rules.quick_vote import add_alternatives
from models.voting.rules.typed_choice import find_named_choice
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.intents.turns import with_turn
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

TABLE = """
TT | Nội dung tiêu chí | Điểm chuẩn | Cách chấm điểm
I | Chuyên môn | 60 |
1 | Thu ngân sách nhà nước | 30 |
2 | Cải cách hành chính | 20 |
3 | Tỷ lệ giải ngân | 10 | Đạt 100% kế hoạch được 10 điểm; cứ thiếu 1% trừ 0.2 điểm
II | Quản lý | 19 |
1 | Chế độ báo cáo | 9 | Mỗi báo cáo chậm trừ 0.5 điểm
2 | Phong trào văn nghệ | 10 |
"""
STRAYS = ("7", "13", "4,5", "+3", "-4", "Lê Lợi", "Thống kê", "ngày kia", "thứ bảy", "tuần sau")
AT_SHEET = ("I.1 được 28 điểm", "thu ngân sách 28, cải cách hành chính 18", "giải ngân đạt 93%")
OF_MEMBER = ("9h mai nhắc tôi in bảng", "xin gia hạn đến 25/11 vì đang thanh tra")
OF_HEAD = (
    "gia hạn cho Hải quan đến 25/11",
    "lùi hạn nộp của cả cụm đến 30/11",
    "mời họp 14h ngày 20/11 tại hội trường",
    "8h mai nhắc các đơn vị mang dấu",
    "biểu quyết trong 30 phút: sửa quy chế",
)
CUTS = ("I.1 cho 25 vì thiếu hồ sơ", "cải cách hành chính trừ 2 điểm vì trễ hạn")
CHANGES = ("Hải quan I.1 còn 22 điểm vì thiếu hồ sơ", "Hải quan I.2 -1 vì trễ hạn")


@pytest.fixture(scope="module")
def document():
    return write_document(*find_criteria_tables(make_rows(TABLE)))[0] | {"year": 2026}


@pytest.fixture
def period(stage, document):
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, document, now), now))
    return PeriodDriver(stage)


@pytest.mark.parametrize(
    "words",
    ["thêm 5", "- 2", "bên Lê Lợi", "không phải", "neu co cong van", "thứ sáu", "sang mai", "hoặc"],
)
def test_words_that_change_the_meaning_are_asked_about(words):
    assert find_leftovers(["giúp tôi nhé", words]) == [words]


@pytest.mark.parametrize(
    "words", ["Chào Bot", "năm 2026", "nếu được", "được không ạ", "thuong mai", "chưa nộp kịp"]
)
def test_other_words_are_passed_over_unless_the_reader_knows_them(words):
    assert (find_leftovers([words]), find_leftovers([], [words])) == ([], [words])


def read_change(document, text):
    """Read a change to an item that has 8 points."""
    table = parse_stored_table(json.dumps(document, default=str))
    (clause,) = read_score_clauses(text, table)
    return read_ruling(clause, JudgedItem(table.table, clause.item, Decimal(8)), None).value


@pytest.mark.parametrize(
    ("text", "points"),
    [
        ("I.3 chỉ đạt 95% vì chậm", "9"),
        ("I.3 +1 vì đã bổ sung", "9"),
        ("I.3 trừ 4 điểm vì chậm", "4"),
        ("I.3 -4 vì chậm", "4"),
        ("I.3 từ 8 xuống 6 vì chậm 2 tháng", "6"),
        ("I.3 tăng 1 điểm, lên 9, vì đã bổ sung", "9"),
        ("I.3 còn 6 điểm, chậm 2 dự án ở Lê Lợi", "6"),
    ],
)
def test_a_change_may_explain_and_repeat_itself(document, text, points):
    assert read_change(document, text) == points


@pytest.mark.parametrize("words", ["trừ 5%", "cộng 5%", "- 2 điểm", "còn 6 điểm ngày mai"])
def test_a_change_is_not_read_without_its_sign_or_its_day(document, words):
    with pytest.raises(WordsLeftOver) as refusal:
        read_change(document, f"I.3 {words} vì chậm")

    assert refusal.value.text.startswith(words)


def reply_to(stage, phone, text):
    """Return the reply's words, or else the refusal; nothing is stored."""
    (card,) = stage.rows(Card, chat_id=phone.user_id)
    event = Event("text", phone.user_id, private=True, user_id=phone.user_id, text=text)
    try:
        return with_turn(
            stage, phone, lambda turn: handle_event(replace(turn, kept={}), event, card).screen.text
        )
    except Refusal as refusal:
        return refusal


async def list_dropped_strays(stage, rng, phone, route, messages):
    """List the messages that are not understood, and those in which a stray changes nothing."""
    await phone.tap_data(route)
    reply, dropped = partial(reply_to, stage, phone), []
    for message in messages:
        if isinstance(plain := reply(message), Refusal):
            dropped.append(message)
        statement, because, reason = message.partition(" vì ")
        for stray in rng.sample(STRAYS, 4):
            form = rng.choice(("{} {}", "{}, {}", "{} {} nhé", "{1}, {0}"))
            text = form.format(statement, stray) + because + reason
            if reply(text) == plain:
                dropped.append(text)
    return dropped


@pytest.mark.parametrize("seed", range(2))
async def test_a_stray_figure_sign_name_or_day_is_used_or_asked_about(stage, period, seed):
    head, member = await stage.head(), await stage.joins("Hải quan")
    sheet_id = period.sheet_of("Hải quan")
    try_strays = partial(list_dropped_strays, stage, Random(seed))  # noqa: S311

    dropped = await try_strays(member, f"sheet.part:{sheet_id}:0", AT_SHEET)
    dropped += await try_strays(member, f"sheet.item:{sheet_id}:1", ["tự chấm 28 điểm thôi nhé"])
    dropped += await try_strays(member, "help.show", OF_MEMBER)
    dropped += await try_strays(head, "help.show", OF_HEAD)
    period.submit_all()
    period.close()
    dropped += await try_strays(head, f"appraisal.sheet:{sheet_id}", CUTS)
    period.appraise_all()
    period.open()
    dropped += await try_strays(head, f"ranking.show:{period.period_id}", CHANGES)

    assert dropped == []


async def test_all_met_with_an_exception_in_another_part_is_the_whole_sheet(stage, period):
    member = await stage.joins("Hải quan")
    await member.tap_data(f"sheet.part:{period.sheet_of('Hải quan')}:0")
    await member.send("đạt hết, riêng báo cáo chậm 2 lần")
    await member.tap("Đúng, lưu")

    assert sorted(entry.code for entry in stage.rows(Entry)) == ["I.1", "I.2", "II.1", "II.2"]


async def test_a_vote_is_not_previewed_in_another_manner_and_an_order_is_no_question(stage):
    head = await stage.head()
    await head.send("biểu quyết giơ tay: thông qua quy chế")

    assert "chưa rõ ý “giơ tay”" in head.card

    stage.open_period()
    await stage.settle()
    await head.send("biểu quyết công khai: thông qua quy chế")
    await head.tap("Việc khác")
    await head.send("cho mọi người bỏ phiếu đến 17h thứ sáu nhé")
    await head.send("gia hạn cho Hải quan đến 25/11")

    assert "Hạn 17:00 thứ Sáu 13/11" in head.card
    assert "Gia hạn" in head.buttons


@pytest.mark.parametrize(
    ("question", "options"),
    [
        ("Sầm Sơn, Cửa Lò hay Hạ Long?", ["Sầm Sơn", "Cửa Lò", "Hạ Long"]),
        ("Năm nay đi Sầm Sơn hay Cửa Lò", ["Sầm Sơn", "Cửa Lò"]),
        ("Họp ở hội trường tỉnh hay trực tuyến?", ["Hội trường tỉnh", "Trực tuyến"]),
        ("Góp 1 triệu hay 2 triệu?", ["1 triệu", "2 triệu"]),
        ("Có đi Sầm Sơn hay không?", []),
        ("Nhân rộng cách làm hay của Kho bạc", []),
    ],
)
def test_the_alternatives_in_a_question_become_its_options(question, options):
    assert add_alternatives(question).splitlines() == [question, *options]


async def test_a_reminder_waits_only_until_the_secret_ballot_has_ended(stage):
    member, sitting = await stage.joins("Kho bạc"), SessionDriver(stage)
    motion_id = sitting.add(form=VotingForm.SECRET, title="Thông qua quy chế")
    sitting.open(motion_id)
    await member.tap_data(f"ballot.show:{motion_id}")
    await member.send("3h chiều thứ sáu nhắc tôi xin chữ ký")

    assert "Bot chưa hẹn" in member.card

    sitting.cast(motion_id, "Kho bạc", YES)
    await member.tap_data(f"ballot.show:{motion_id}")
    await member.send("3h chiều thứ sáu nhắc tôi xin chữ ký")

    assert "Bot chưa hẹn" in member.card
    assert not stage.rows(Letter, kind="own-reminder")

    await sitting.run_out(motion_id)
    await stage.later(minutes=5)
    await member.send("3h chiều thứ sáu nhắc tôi xin chữ ký")

    assert "Sẽ nhắc đồng chí lúc 15:00 thứ Sáu 13/11" in member.card


def test_a_courtesy_is_not_taken_from_a_choice_that_ends_like_one():
    assert strip_courtesies("Dạ, tôi đồng ý em ạ.") == "đồng ý"
    assert find_named_choice("trẻ em ạ", {"a": "Trẻ em", "b": "Người già"}) == "a"
    assert find_named_choice("anh em ạ", {"a": "Anh", "b": "Anh em"}) is None


@pytest.mark.parametrize(
    ("text", "thoughts"),
    [
        ("họp 14h à nhầm 15h", ["à nhầm 15h"]),
        ("den 24/11, a thoi 25/11", ["a thoi 25/11"]),
        ("à nhầm, 15h", []),
        ("phòng A không nộp", []),
        ("da khong nop", []),
    ],
)
def test_a_second_thought_follows_what_it_takes_back(text, thoughts):
    assert list_second_thoughts(text) == thoughts


def test_a_second_thought_may_give_other_points(document):
    assert read_change(document, "I.3 còn 6 vì chậm, à nhầm 7") == "7"


@pytest.mark.parametrize(
    ("words", "thought"),
    [("cho 5 vì chậm", "à không, bên kia cơ"), ("cho 5", "à không, cho 6 vì chậm")],
)
def test_a_second_thought_is_neither_a_reason_nor_a_denial(document, words, thought):
    with pytest.raises(WordsLeftOver) as refusal:
        read_change(document, f"I.3 {words}, {thought}")

    assert refusal.value.text == thought


UNITS = [
    MemberUnit(n, name, name, frozenset()) for n, name in enumerate(("Bảo hiểm xã hội", "Y tế"), 1)
]


def cut_change(document, text):
    table = parse_stored_table(json.dumps(document, default=str))
    return read_score_clauses(split_off_units(text, UNITS)[1], table)[0]


@pytest.mark.parametrize(
    ("rest", "names"), [("à không, Y tế 4 điểm", ["Y tế"]), ("kém hơn cả Y tế", [])]
)
def test_a_unit_in_a_second_thought_is_no_remark(document, rest, names):
    clause = cut_change(document, f"Bảo hiểm xã hội I.2 5 điểm, {rest}")

    assert list_other_names(clause, UNITS, has_unit=True) == names


async def test_a_word_of_a_name_is_no_other_request(stage, period):
    head = await stage.head()
    period.submit_all()
    period.close()
    period.appraise_all()
    period.open()
    await head.tap_data(f"ranking.show:{period.period_id}")
    for text, is_change in (
        ("bao hiem xa hoi tru 1 diem muc I.2 vi tre han", True),
        ("theo hoi nghi, hai quan I.2 con 19 vi phai nhac nho", True),
        ("nhan hai quan sua muc I.2 con 19 vi tre han", False),
    ):
        assert ("20 → 19" in str(reply_to(stage, head, text))) == is_change, text


@pytest.mark.parametrize(
    ("text", "codes"),
    [("mục 2 cho 8", ["I.2", "II.2"]), ("mục 3 cho 8", ["I.3"]), ("mục 4 cho 8", [])],
)
def test_a_number_is_that_of_any_part_while_none_is_in_view(document, text, codes):
    (clause,) = read_clauses(text, parse_stored_table(json.dumps(document, default=str)))

    assert [item.code for item in clause.items] == codes


async def test_the_overview_has_no_part_in_view(stage, period):
    member = await stage.joins("Hải quan")
    await member.tap_data(f"sheet.show:{period.sheet_of('Hải quan')}")
    for text, expected in (
        ("mục 2 cho 8 điểm", "cần việc nào"),
        ("I.2=8, còn lại đạt hết", "Cải cách hành chính: <b>8/20"),
        ("tất cả tối đa, riêng I.1 thì 28", "3 mục khác: đủ điểm"),
    ):
        assert expected in reply_to(stage, member, text), text


async def test_no_figure_before_a_name_is_dropped_or_guessed_at(stage, period):
    member = await stage.joins("Hải quan")
    await member.tap_data(f"sheet.show:{period.sheet_of('Hải quan')}")
    reply = partial(reply_to, stage, member)

    assert reply("28 for I.1, 17 for trainig").text == "17 for trainig"
    assert reply("We didn't get 28 for I.1").text == "We didn't get 28"
    assert reply("I.1 trừ 2, 3 cho cải cách hành chính").startswith("Bot chưa lưu gì.")
    assert "Cải cách hành chính: <b>3/20" in reply("I.1 được 28, 3 cho cải cách hành chính")


async def test_neither_this_year_nor_too_many_points_are_called_unused(stage, period):
    member = await stage.joins("Hải quan")
    await member.tap_data(f"sheet.show:{period.sheet_of('Hải quan')}")

    assert reply_to(stage, member, "xem bảng tiêu chí năm nay").startswith("<b>I. Chuyên môn")

    await member.send("II.2 12 điểm")

    assert "vượt mức tối đa cho phép (10)" in member.card


def test_leftovers_are_quoted_in_their_order_and_adjacent_ones_as_one():
    leftovers = ["Kho bạc", "9", "19/11", "nếu đến", "đến"]

    arranged = arrange_leftovers("nếu đến 19/11 thì cho KB 9 điểm", leftovers)

    assert arranged == ["nếu đến 19/11", "9", "Kho bạc"]


async def test_a_command_waits_for_a_second_request_but_not_for_a_condition(stage, period):
    head = await stage.head()
    await head.tap_data("help.show")
    for text, leftover in (
        ("Nếu đến 19/11 mà Kho bạc chưa nộp thì nhắc chị gọi điện cho họ", "Nếu đến 19/11"),
        ("gia han den 24/11 a thoi 25/11 cho du ngay", "a thoi 25/11 cho du ngay"),
        ("mời họp 14h 20/11 à nhầm 15h", "à nhầm 15h"),
    ):
        refusal = reply_to(stage, head, text)

        assert (type(refusal), leftover in refusal.text) == (WordsLeftOver, True), text
    for rest in ("rồi nhắc Kho bạc", "rồi báo cho các đơn vị luôn"):
        reply = reply_to(stage, head, f"gia hạn cho Hải quan đến 25/11 {rest}")

        assert f"Việc tiếp theo: “{rest}”" in reply


async def test_the_reason_for_a_return_begins_where_the_order_ends(stage, period):
    head = await stage.head()
    period.submit_all()
    await head.tap_data("help.show")
    for lead in ("", "để ", "vì cần "):
        reply = reply_to(stage, head, f"Trả phiếu cho Hải quan {lead}bổ sung minh chứng phần II")

        assert f"Lý do: {lead.partition(' ')[2]}bổ sung minh chứng phần II\n" in reply


async def test_a_reminder_does_not_bury_a_score_or_an_order(stage, period):
    head = await stage.head()
    await head.tap_data("help.show")
    for text, leftover in (
        ("I.2 18 điểm, với lại 8h mai nhắc chị chấm tiếp", "I.2 18 điểm"),
        ("8h mai nhắc chị in bảng, với lại giải ngân 93%", "giải ngân 93%"),
        ("gia hạn cho Hải quan đi, 8h mai nhắc tôi gọi họ", "gia hạn cho Hải quan"),
    ):
        await head.send(text)

        assert f"chưa rõ ý “{leftover}" in head.card
    assert not stage.rows(Letter, kind="own-reminder")

    await head.send("8h mai nhắc tôi sửa I.2 thành 18 điểm")
    await head.send("mục I.2 còn thiếu minh chứng, 9h mai nhắc tôi xin")

    assert len(stage.rows(Letter, kind="own-reminder")) == 2


async def test_a_day_that_may_be_the_questions_is_not_taken_for_the_deadline(stage, period):
    head = await stage.head()
    await head.send("/bieuquyet Giao lưu ngày 12/12?")
    await head.tap("Việc khác")
    await head.send("đổi thành ngày 13/12")

    assert "Hạn 16:00 thứ Ba 10/11" in head.card
    assert "hạn biểu quyết hay" in head.card

    await head.send("cho hạn trả lời đến 16h thứ 5 tuần này")

    assert "Hạn 16:00 thứ Năm 12/11" in head.card

    await head.tap("Đổi hạn")
    await head.send("17h thứ sáu")

    assert "Hạn 17:00 thứ Sáu 13/11" in head.card

    await head.tap("Sửa câu hỏi")
    await head.send("ngày 14/12")

    assert "Hạn 17:00 thứ Sáu 13/11" in head.card


async def test_a_lunar_date_is_asked_about_wherever_a_time_is_read(stage, period):
    head = await stage.head()
    await head.tap_data("help.show")
    for text in (
        "gia hạn cho Hải quan đến ngày 23 tháng chạp",
        "lùi hạn nộp từ 20/11 sang 23 tháng chạp",
        "mời họp 14h ngày 20 tháng giêng âm lịch tại hội trường",
    ):
        assert "Ngày nào?" in reply_to(stage, head, text), text
    for text, leftover in (
        ("9h nhắc tôi cúng ngày 23 tháng chạp", "ngày 23 tháng chạp"),
        ("nhắc tôi 15/12 đi họp họ (âm lịch)", "âm lịch"),
    ):
        assert reply_to(stage, head, text).text == leftover


async def test_a_relative_change_counts_from_the_saved_points_on_every_screen(stage, period):
    member, sheet_id = await stage.joins("Hải quan"), period.sheet_of("Hải quan")
    await member.tap_data(f"sheet.show:{sheet_id}")
    await member.send("I.2=18,5\nI.3=90%")
    changes = {
        "cải cách hành chính bớt 1 điểm": "17,5",
        "cải cách hành chính giảm 1 điểm": "17,5",
        "à cải cách hành chính bớt đi nửa điểm": "18",
        "giải ngân bớt 1 điểm": "7",
    }
    at_item = {"bớt 1 điểm": "17,5", "thêm 1 điểm": "19,5", "2=trừ 1 điểm": "17,5"}
    for route, further in (
        ("home.show", {}),
        (f"sheet.show:{sheet_id}", {}),
        (f"sheet.item:{sheet_id}:2", at_item),
    ):
        await member.tap_data(route)
        for text, points in (changes | further).items():
            assert f"thành <b>{points} điểm" in str(reply_to(stage, member, text)), (route, text)
    await member.tap_data(f"sheet.item:{sheet_id}:1")

    assert "Ghi <b>29 điểm" in reply_to(stage, member, "trừ 1 điểm")

    await member.send("27")

    assert "thành <b>26,5 điểm" in reply_to(stage, member, "à nhầm, bớt nửa điểm")


@pytest.mark.parametrize("word", ["không", "có"])
async def test_yes_or_no_to_the_offer_of_a_note_is_no_result(stage, period, word):
    member = await stage.joins("Hải quan")
    await member.tap_data(f"sheet.item:{period.sheet_of('Hải quan')}:2")
    await member.send("cái này khó nói lắm em")

    assert "Dùng làm ghi chú" in member.buttons

    await member.send(word)

    assert "chưa làm gì" in member.card

    await member.send("không")

    assert "Không đọc được số “không”" in member.card


async def test_a_quick_vote_on_the_score_table_points_to_the_real_one(stage, period):
    head = await stage.head()
    await head.send("mở biểu quyết thông qua bảng điểm thi đua")

    assert head.data("Thông qua bảng điểm thi đua năm") == "decide.show:1:2026:TK:table"
