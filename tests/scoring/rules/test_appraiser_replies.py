"""Points, reason and stance in an appraiser's sentence."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.scoring.rules.appraiser_replies import Stance, parse_points_and_reason


@pytest.mark.parametrize(
    ("text", "value", "reason"),
    [
        ("chấp nhận, cho 18 điểm vì phiếu thu còn trong hạn", "18", "phiếu thu còn trong hạn"),
        ("chap nhan cho 18 diem vi don vi nop du", "18", "don vi nop du"),
        ("tiếp thu, nâng lên mười tám điểm", "18", ""),
        ("nâng từ 15 lên 18 vì 2 phiếu còn hạn", "18", "2 phiếu còn hạn"),
        ("nâng từ 15 điểm lên 18 điểm", "18", ""),
        ("vì nộp ngày 30/11 nên sửa thành 17,5 điểm", "17,5", "nộp ngày 30/11"),
        ("thiếu 2 phiếu, còn mười bảy điểm rưỡi", "17,5", "thiếu 2 phiếu"),
        ("đồng ý với Sở Tư pháp cho 18đ nhé", "18", "đồng ý với Sở Tư pháp"),
        ("phiếu còn hạn, 18 điểm", "18", "phiếu còn hạn"),
        ("cho không điểm do thiếu minh chứng", "0", "thiếu minh chứng"),
        ("tám vì thiếu minh chứng", "8", "thiếu minh chứng"),
        ("8 vì thiếu minh chứng", "8", "thiếu minh chứng"),
        ("à 17 thôi", "17", ""),
        ("à không, 17 điểm", "17", ""),
    ],
)
def test_points_are_found_anywhere(text, value, reason):
    reply = parse_points_and_reason(text)

    assert (reply.value, reply.reason) == (value, reason)


@pytest.mark.parametrize(
    "text",
    [
        *("2 phiếu thu này quá hạn", "2 điểm thưởng đã tính hai lần", "còn 2 phiếu chưa nộp"),
        *("không chấp nhận vì nộp sau 30 ngày", "nộp ngày 30/11, hạn là 15/11", "thiếu số 3, 4, 5"),
        *("không thể cho 18 điểm vì quá hạn", "giữ nguyên 15 điểm", "chưa đồng ý", "hết năm"),
        *("tiếp thu nhưng giữ nguyên điểm", "giữ nguyên vì tiêu chí chỉ cho 5 điểm mỗi văn bản"),
    ],
)
def test_numbers_of_a_reason_stay_in_it(text):
    reply = parse_points_and_reason(text)

    assert (reply.value, reply.reason) == ("", text)
    assert reply.stance in (Stance.NONE, Stance.DECLINES)


@pytest.mark.parametrize(
    "text",
    [
        *("chấp nhận", "đồng ý với Sở Tư pháp", "tiếp thu vì 2 phiếu không quá hạn"),
        *("cộng thêm 2 điểm", "tăng 2 điểm", "cho 18 điểm, cho 17 điểm", "cho điểm tối đa"),
        *("phiếu không quá hạn nên chấp nhận", "chấp nhận cộng 2 điểm", "đề nghị cho 18 điểm"),
    ],
)
def test_a_change_without_its_points_is_no_refusal(text):
    reply = parse_points_and_reason(text)

    assert not reply.value
    assert reply.stance in (Stance.ACCEPTS, Stance.UNCLEAR)


def test_points_are_not_taken_for_a_computed_items_result():
    assert not parse_points_and_reason("chấp nhận, cho 18 điểm", computed=True).value
    assert parse_points_and_reason("chấp nhận, sửa thành 108,5%", computed=True).value == "108,5%"


@given(st.lists(st.sampled_from(["cho", "điểm", "1.250", "rưỡi", "phẩy", "không", "hai", ","])))
def test_any_words_are_read(words):
    parse_points_and_reason(" ".join(words))


@pytest.mark.parametrize(("text", "value"), [("thôi để sau", ""), ("thôi để sáu", "6")])
def test_later_is_not_six(text, value):
    assert parse_points_and_reason(text).value == value
