"""A sentence names an item, points or a difference, and a reason; a further one corrects them."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal
from random import Random

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.rules.table import read_table
from models.scoring.refusals import DeductionNeeded
from models.scoring.rules.appraiser_replies import Order, parse_appraisal_command, split_off_address
from models.scoring.rules.typed_points import (
    JudgedItem,
    Ruling,
    amend_answer,
    amend_points,
    find_just_saved,
)
from models.shared.text import fold_text

PROPOSED = Ruling("19", "thiếu một biên bản")
UNDECIDED = Ruling(lacks_points=True)
USUAL = "Chấp nhận giải trình"


@pytest.fixture(scope="module")
def judged():
    path = SAMPLES / "criteria" / "cum-cac-tinh.yaml"
    table = read_table(read_criteria(path, translator("vi")))
    return JudgedItem(table, table.items[0], Decimal(25))


def read(text, judged, before=None):
    address = split_off_address(text)
    return address.code, amend_points(before or Ruling(), address.rest, judged)


@pytest.mark.parametrize(
    ("text", "code", "value", "reason"),
    [
        ("I.1.3 trừ 2 điểm vì báo cáo chậm", "I.1.3", "23", "báo cáo chậm"),
        ("I.2.1 cho 25 điểm, thiếu minh chứng", "I.2.1", "25", "thiếu minh chứng"),
        ("trừ 5 điểm vì nộp chậm 2 ngày", "", "20", "nộp chậm 2 ngày"),
        ("trừ 2 điểm ở mục I.1.3 vì báo cáo chậm", "I.1.3", "23", "báo cáo chậm"),
        ("báo cáo chậm nên trừ nửa điểm", "", "24,5", "báo cáo chậm"),
        ("cộng thêm hai điểm rưỡi", "", "27,5", ""),
        ("trừ 2 điểm, còn 23 điểm", "", "23", ""),
        ("giảm xuống 20 điểm", "", "20", ""),
        ("mục 3: 20 vì trùng với mục I.2.1", "3", "20", "trùng với mục I.2.1"),
        ("20 vì mỗi lần chậm trừ 5 điểm", "", "20", "mỗi lần chậm trừ 5 điểm"),
        ("20 vì tính nhầm", "", "20", "tính nhầm"),
    ],
)
def test_one_sentence_gives_the_item_the_points_and_the_reason(judged, text, code, value, reason):
    assert read(text, judged) == (code, Ruling(value, reason))


def test_any_wording_of_points_or_a_difference_gives_the_same_ruling(judged):
    rng = Random(51)  # noqa: S311 - seeded
    reasons = ("báo cáo chậm 3 ngày", "thiếu 2 biên bản", "trùng với mục II.1", "chưa có số liệu")
    for _ in range(300):
        cut = Decimal(rng.randrange(1, 50)) / 2
        less, left = (f"{points.normalize():f}".replace(".", ",") for points in (cut, 25 - cut))
        absolute = (left, f"{left} điểm", f"cho {left} điểm", f"sửa thành {left}", f"còn {left}đ")
        relative = (f"trừ {less}", f"trừ {less} điểm", f"bớt {less}đ", f"giảm đi {less} điểm")
        named = rng.choice(("", "I.1.3 ", "mục I.1.3: ", "tiêu chí I.1.3, "))
        joint, reason = rng.choice((" vì ", ", vì ", " do ", ", ")), rng.choice(reasons)
        spell = rng.choice((str, fold_text))
        text = spell(f"{named}{rng.choice((*absolute, *relative))}{joint}{reason}")

        code, ruling = read(text, judged)

        assert (code.upper(), ruling) == ("I.1.3" * bool(named), Ruling(left, spell(reason))), text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("không, 18 thôi, vì thiếu hai biên bản", Ruling("18", "thiếu hai biên bản")),
        ("à nhầm, 17", Ruling("17", PROPOSED.reason)),
        ("trừ thêm 1 điểm", Ruling("18", PROPOSED.reason)),
        ("thôi trừ 1 điểm thôi", Ruling("24", PROPOSED.reason)),
        ("không công nhận văn bản số 5", Ruling("19", "không công nhận văn bản số 5")),
        ("quy chế trừ 2 điểm mỗi lần chậm", Ruling("19", "quy chế trừ 2 điểm mỗi lần chậm")),
        ("30/11, sau hạn mới nộp", Ruling("19", "30/11, sau hạn mới nộp")),
        ("nhầm số liệu năm trước", Ruling("19", "nhầm số liệu năm trước")),
        ("ok", PROPOSED),
        ("thôi, giữ nguyên như cũ", None),
        ("cứ để như cũ đi", None),
        ("giữ nguyên vì đơn vị đã bổ sung", None),
    ],
)
def test_a_further_sentence_corrects_or_withdraws_the_ruling(judged, text, expected):
    assert read(text, judged, PROPOSED) == ("", expected)


@pytest.mark.parametrize(
    ("before", "text", "expected"),
    [
        (Ruling(), "cộng 2 điểm vì đã bổ sung", Ruling("27", "đã bổ sung")),
        (Ruling(), "chấp nhận, cộng 2 điểm", Ruling("27", USUAL)),
        (Ruling(), "chấp nhận", Ruling("", USUAL, lacks_points=True)),
        (Ruling(), "back to 28", Ruling("28")),
        (Ruling(), "put it back to 28 because it was signed", Ruling("28", "it was signed")),
        (Ruling(), "it cannot go back to 28", Ruling("", "it cannot go back to 28")),
        (Ruling(), "it dates back to 2019", Ruling("", "it dates back to 2019")),
        (PROPOSED, "yes, send it", PROPOSED),
        (Ruling(), "văn bản ký sau hạn", Ruling("", "văn bản ký sau hạn")),
        (UNDECIDED, "văn bản ký sau hạn", Ruling("", "văn bản ký sau hạn", lacks_points=True)),
        (UNDECIDED, "Giải trình hợp lý", Ruling("", "Giải trình hợp lý", lacks_points=True)),
        (UNDECIDED, "ok", UNDECIDED),
        (UNDECIDED, "không chấp nhận vì muộn", Ruling("", "không chấp nhận vì muộn")),
        (UNDECIDED, "tổng cộng 28 điểm", Ruling("28")),
        (Ruling("", "ký sau hạn", lacks_points=True), "giữ nguyên", Ruling("", "ký sau hạn")),
        (Ruling("", "ký đúng hạn", lacks_points=True), "28", Ruling("28", "ký đúng hạn")),
        (Ruling("", "chấp nhận vì đã ký", lacks_points=True), "giữ nguyên", Ruling()),
        (PROPOSED, "giữ nguyên vì ký sau hạn", Ruling("", "giữ nguyên vì ký sau hạn")),
        (PROPOSED, "thôi, giữ nguyên như cũ", Ruling()),
    ],
)
def test_only_points_or_a_clear_no_decide_a_request(judged, before, text, expected):
    assert amend_answer(before, text, judged, USUAL) == expected


def test_a_first_cut_is_all_that_a_deduction_takes_off(judged):
    item = judged.table.deductions.items[0]
    unused = JudgedItem(judged.table, item, Decimal(0), Decimal(0))
    lifted = JudgedItem(judged.table, item, Decimal(0), Decimal(3))

    assert amend_points(Ruling(), "trừ 2 vì nộp chậm", unused) == Ruling("2", "nộp chậm")
    for before, text, deduction in (
        (Ruling(), "cộng 2 điểm", unused),
        (Ruling("1"), "trừ 2 điểm", unused),
        (Ruling(), "trừ 2 điểm", lifted),
    ):
        with pytest.raises(DeductionNeeded):
            amend_points(before, text, deduction)


def test_a_difference_is_not_guessed_for_a_deduction(judged):
    deduction = JudgedItem(judged.table, judged.table.deductions.items[0], Decimal(5))

    with pytest.raises(DeductionNeeded):
        amend_points(Ruling(), "trừ 2 điểm vì nộp chậm", deduction)
    assert amend_points(Ruling(), "2 vì nộp chậm", deduction) == Ruling("2", "nộp chậm")


@pytest.mark.parametrize(
    ("text", "order"),
    [
        ("các mục còn lại đồng ý hết", Order.AGREE_WITH_REST),
        ("con lai giu nguyen nhu tu cham", Order.AGREE_WITH_REST),
        ("gửi kết quả cho đơn vị đi", Order.SEND),
        ("không đồng ý các mục còn lại", None),
        ("đừng gửi kết quả", None),
        ("20 vì gửi kết quả chậm", None),
    ],
)
def test_an_order_for_the_whole_sheet_says_nothing_else(text, order):
    assert parse_appraisal_command(text) is order


def test_only_one_item_saved_a_moment_ago_can_be_corrected_without_its_code():
    now = datetime(2026, 11, 9, tzinfo=UTC)
    earlier = now - timedelta(minutes=1)

    assert find_just_saved({1: now, 2: earlier}, 3, now) == 1
    assert find_just_saved({1: now, 2: now}, 3, now) == 2
    assert find_just_saved({1: now, 2: now}, None, now) is None
    assert find_just_saved({1: now}, 2, now + timedelta(hours=1)) is None


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("OK, let's make it 17 since one report was only a day late", "17"),
        ("having read it again I could live with 17 since one was on time", ""),
        ("fine, they deserve 20", ""),
        ("xem lại hồ sơ thì tôi thấy 17 là hợp lý", ""),
        ("we found that 17 reports were late", ""),
        ("báo cáo nộp vào ngày 17", ""),
    ],
)
def test_a_reply_without_a_clear_no_is_no_refusal(judged, text, value):
    lowered = JudgedItem(judged.table, judged.item, Decimal(15), declared=Decimal(20))
    ruling = amend_answer(UNDECIDED, text, lowered, USUAL)

    assert (ruling.value, ruling.lacks_points) == (value, not value)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("đơn vị đã bổ sung, để như cũ", None),
        ("hồ sơ lưu giữ chưa đủ", Ruling("19", "hồ sơ lưu giữ chưa đủ")),
    ],
)
def test_a_closing_wish_to_keep_the_points_withdraws_the_ruling(judged, text, expected):
    assert amend_points(PROPOSED, text, judged) == expected


@pytest.mark.slow
def test_points_after_a_long_remark_keep_it_as_their_reason(judged):
    ruling = amend_points(Ruling(), "hồ sơ thiếu biên bản họp cho 18", judged)

    assert ruling == Ruling("18", "hồ sơ thiếu biên bản họp")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "value"), [("không giữ nguyên được", "19"), ("giữ nguyên mức trừ", "")]
)
def test_a_denied_wish_to_keep_the_points_does_not_decline_a_request(judged, text, value):
    assert amend_answer(PROPOSED, text, judged, USUAL).value == value


@pytest.mark.slow
@pytest.mark.parametrize(("present", "declared", "value"), [(0, 20, "8"), (5, 8, "8"), (5, 20, "")])
def test_returned_points_are_the_total_if_they_cannot_mean_more(judged, present, declared, value):
    lowered = JudgedItem(judged.table, judged.item, Decimal(present), Decimal(declared))

    assert amend_answer(Ruling(), "trả lại 8 điểm cho họ", lowered, USUAL).value == value


@pytest.mark.slow
@pytest.mark.parametrize(("value", "reason"), [("0", "không tính"), ("5", "")])
def test_a_reason_that_tells_the_points_is_dropped_when_they_change(judged, value, reason):
    assert amend_points(Ruling("0", "không tính"), value, judged) == Ruling(value, reason)


@pytest.mark.slow
def test_agreeing_with_a_ruling_keeps_its_points_and_reason(judged):
    assert amend_points(PROPOSED, "nhất trí", judged) == PROPOSED
