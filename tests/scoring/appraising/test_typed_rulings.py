"""Sentences in the appraisal and its disputes are proposals, which only a press makes count."""

import re

import pytest

from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.tables import CrossScore, Exchange, Sheet
from models.shared.points import parse_points
from tests.scoring.appraising.appraisal_helpers import PLACE, UNIT, closed, rows, to_item, to_sheet

SAVE = "✅ Lưu mục"
CUT = {PLACE: {"I.1.1": ("20", "Chưa đủ minh chứng"), "I.2.2": ("10", "Thiếu quyết định")}}


def list_points(stage, way):
    return {code: (row.points, row.reason) for code, row in rows(stage, way).items()}


async def test_a_remark_at_the_reason_saves_nothing(stage):
    head, way = await closed(stage)
    await to_item(head)

    await head.send("20")
    for remark in ("để tôi hỏi lại anh Tuấn đã", "chờ chút"):
        await head.send(remark)
        assert "Sẽ công nhận: 20\n" in head.card
        assert not any(SAVE in label for label in head.buttons)
    await head.send("thôi, giữ nguyên như cũ")

    assert "Sẽ công nhận" not in head.card
    assert not rows(stage, way)


@pytest.mark.by_page_too
async def test_a_second_thought_corrects_the_item_just_saved_and_never_the_next(stage):
    head, way = await closed(stage)
    await to_item(head)
    await head.send("21 vì thiếu minh chứng")
    assert head.buttons[0] == f"{SAVE} I.1.1: 21"
    assert not rows(stage, way)
    await head.tap(SAVE)

    await head.send("à nhầm, 22")
    assert head.buttons[0] == f"{SAVE} I.1.1: 22"
    assert "22 · thiếu minh chứng" in head.card
    await head.send("sửa mục vừa rồi thành 22 vì thiếu một biên bản")
    assert list_points(stage, way) == {"I.1.1": (21, "thiếu minh chứng")}
    await head.tap(SAVE)
    await head.send("sửa mục vừa rồi thành 23")
    await head.tap(SAVE)

    assert list_points(stage, way) == {"I.1.1": (23, "thiếu một biên bản")}


@pytest.mark.in_ci
async def test_a_sheet_is_appraised_in_sentences(stage):
    head, way = await closed(stage)
    await head.send("thẩm định Cục Hải quan")
    assert "Không áp dụng" not in head.card

    await head.send("I.1.3 trừ 2 điểm vì báo cáo chậm")
    await head.tap(SAVE)
    await head.send("I.2.1 cho 25 điểm, thiếu minh chứng")
    await head.send("không, 18 thôi, vì thiếu hai minh chứng")
    await head.tap(SAVE)
    await head.send("mục I.2.2")
    await head.send("trừ 5 điểm vì số liệu chưa khớp")
    await head.tap(SAVE)
    table = stage.do(lambda session: load_period_criteria(session, stage.period())).table
    assert list_points(stage, way) == {
        "I.2.2": (table.get_item("I.2.2").max - 5, "số liệu chưa khớp"),
        "I.1.3": (table.get_item("I.1.3").max - 2, "báo cáo chậm"),
        "I.2.1": (18, "thiếu hai minh chứng"),
    }

    await head.send("còn bao nhiêu mục nữa")
    assert "Hải quan: còn 29/32 mục chưa thẩm định" in head.card
    await head.send("gửi kết quả cho đơn vị đi")
    assert "Công nhận, sang bảng tiếp" in head.card.splitlines()[0]
    await head.send("các mục còn lại đồng ý hết")
    assert len(rows(stage, way)) == 3
    assert stage.rows(Sheet, id=way.sheet_of(UNIT))[0].appraised_at is None
    await head.tap(head.buttons[0])
    assert stage.rows(Sheet, id=way.sheet_of(UNIT))[0].appraised_at is not None


async def test_a_button_saves_only_the_proposal_that_it_stood_under(stage):
    head, way = await closed(stage)
    await to_sheet(head)
    await head.send("I.1.1 20 vì thiếu minh chứng")
    outdated = head.data(SAVE)
    await head.send("I.1.1 18 điểm")

    await head.tap_data(outdated)
    assert not rows(stage, way)
    await head.send("I.2.2 trừ 1 điểm vì nộp chậm")
    assert "95 → 18 · thiếu minh chứng" in head.card
    await head.send("I.9.9 trừ 1 điểm vì nộp chậm")
    assert "I.9.9" in head.card
    await head.tap("Đúng, lưu")
    assert sorted(rows(stage, way)) == ["I.1.1", "I.2.2"]


async def test_points_dictated_at_home_are_proposed_for_the_named_unit(stage):
    head, way = await closed(stage)

    await head.send("thẩm định Hải quan mục I.1.1: 20 điểm vì thiếu minh chứng")
    assert not rows(stage, way)
    await head.tap(SAVE)

    assert list_points(stage, way) == {"I.1.1": (20, "thiếu minh chứng")}


async def test_the_last_item_is_corrected_from_the_overview(stage):
    head, way = await closed(stage)
    way.appraise_all(tell_but=(PLACE,))
    await stage.later(minutes=1)
    await head.send("/start")
    await head.send("thẩm định Hải quan mục I.1.1: trừ 2 điểm vì báo cáo chậm")
    await head.tap(SAVE)

    await head.send("à nhầm, trừ 3")
    await head.tap(SAVE)

    assert list_points(stage, way)["I.1.1"] == (92, "báo cáo chậm")


@pytest.mark.telegram  # signing in on the page changes the seeded draw of pairs
async def test_a_peer_scores_in_the_same_sentences(stage):
    peer = await stage.joins(UNIT)
    _, way = await closed(stage, {})
    stage.do(lambda session: way._open_round(session, 1))
    await stage.later(seconds=5)
    await peer.send("/start")
    await peer.tap("Chấm Kho bạc")

    await peer.send("I.2.2 trừ 20 điểm")
    await peer.send("chờ chút")
    await peer.send("thiếu số liệu quý IV")
    assert not stage.rows(CrossScore)
    await peer.tap(SAVE)
    await peer.send("à nhầm, 25")
    await peer.tap(SAVE)
    await peer.send("các mục còn lại đồng ý hết")

    saved = [(row.code, row.points, row.comment) for row in stage.rows(CrossScore)]
    assert saved == [("I.2.2", 25, "thiếu số liệu quý IV")]
    assert peer.data(peer.buttons[0]).startswith("cross.rest")


async def explained(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage)
    way.appraise_all(CUT)
    await unit.send("/start")
    await unit.send("giải trình mục I.2.2: đơn vị đã bổ sung quyết định số 15")
    assert not stage.rows(Exchange)
    await unit.tap("Gửi giải trình")
    await head.send("/start")
    return head, unit, way


async def test_the_answer_to_an_explanation_is_read_back_before_it_is_sent(stage):
    head, _, way = await explained(stage)
    assert stage.rows(Exchange)[0].said == "đơn vị đã bổ sung quyết định số 15"
    await head.send("xem giải trình của Hải quan")

    await head.tap("Giữ nguyên")
    await head.send("chờ tôi gọi điện hỏi đã")
    assert not any("Gửi trả lời" in label for label in head.buttons)
    await head.send("15")
    await head.send("khoan, để tôi xem lại báo cáo đã")
    assert not any("Gửi trả lời" in label for label in head.buttons)
    await head.send("họ tự chấm bao nhiêu")
    assert "995" in head.card
    await head.send("cộng 2 điểm vì đã có quyết định")
    assert "Chấp nhận một phần giải trình: 12 · đã có quyết định" in head.card
    assert stage.rows(Exchange)[0].accepted is None
    await head.tap("Gửi trả lời")

    assert stage.rows(Exchange)[0].accepted is True
    assert list_points(stage, way)["I.2.2"] == (12, "Thiếu quyết định → đã có quyết định")


async def test_a_question_is_read_by_the_askers_office_and_pending_work(stage):
    head, unit, _ = await explained(stage)

    for question in ("có ai giải trình chưa", "có đơn vị nào thắc mắc gì không"):
        await head.send(question)
        assert any("I.2.2" in label for label in head.buttons), question
        await head.send("/start")
    await unit.send("/start")
    await unit.send("tổng điểm sau thẩm định của tôi là bao nhiêu")

    after, declared = re.search(r"Sau thẩm định: (\S+) điểm \(tự chấm (\S+)\)", unit.card).groups()
    assert parse_points(declared) - parse_points(after) == (95 - 20) + (40 - 10)
    await unit.send("hạn giải trình đến bao giờ")
    assert "Hạn giải trình là 23:59 ngày 12/11/2026" in unit.card


async def test_an_objection_is_made_and_answered_in_sentences(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage)
    way.appraise_all(CUT)
    way.open()
    await unit.send("/start")

    await unit.send("sao đơn vị tôi bị trừ điểm thi đua khen thưởng năm nay")
    assert "I.1.1" in unit.card
    assert "I.2.2" in unit.card
    await unit.send("tôi không đồng ý điểm")
    await unit.send("I.1.1")
    await unit.send("đơn vị đã nộp đủ minh chứng")
    await unit.tap("Gửi ý kiến")
    await unit.send("tôi muốn rút lại ý kiến")
    assert "Ý kiến về mục I.1.1 đang chờ trả lời" in unit.card

    await head.send("/start")
    await head.send("có đơn vị nào thắc mắc gì không")
    assert "đơn vị đã nộp đủ minh chứng" in head.card
    await head.send("xem ý kiến của Hải quan")
    await head.send("thôi cho 19 điểm")
    await head.send("không, 18 thôi, vì còn thiếu một biên bản")
    assert stage.rows(Exchange)[0].accepted is None
    assert ": 18 · còn thiếu một biên bản" in head.card
    await head.send("cộng 2 điểm")
    assert ": 22 · còn thiếu một biên bản" in head.card
    await head.tap("Gửi trả lời")
    assert stage.rows(Exchange)[0].answer == "còn thiếu một biên bản"


async def test_an_order_to_save_is_obeyed_only_until_the_unit_is_told(stage):
    head, way = await closed(stage)
    await to_item(head)
    await head.send("21 vì thiếu minh chứng")
    await head.send("thôi cứ thế, lưu đi")

    assert rows(stage, way)["I.1.1"].reason == "thiếu minh chứng"

    way.appraise_all()
    await head.send("I.1.1 cho 20 vì thiếu biên bản")
    await head.send("ừ đúng rồi")

    assert f"bấm “{SAVE} I.1.1: 20”" in head.card
    assert rows(stage, way)["I.1.1"].points == 21


async def test_a_sent_question_leads_back_to_its_item(stage):
    head, _ = await closed(stage)
    await to_item(head)
    await head.tap("Hỏi đơn vị")
    await head.enter("Số liệu lấy từ báo cáo nào?")

    assert "Số liệu lấy từ báo cáo nào?" in head.card
    assert head.buttons[0].startswith("✅ Đồng ý")
