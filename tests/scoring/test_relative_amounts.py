"""On a changed item, each screen asks what a relative amount means, and keeps the reason."""

import pytest

from models.scoring.actions import appraisal, explanations
from models.scoring.actions.score_table import review
from models.scoring.tables import Agreed, CrossScore, Exchange
from tests.scoring.appraising.appraisal_helpers import DECLARED, PLACE, UNIT, closed, rows, to_item
from tests.scoring.appraising.explaining_helpers import CHANGES, explains, told
from tests.scoring.cross_scoring.rounds import Round
from tests.scoring.period_changes.steps import WHY, as_head, as_unit
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

ASKED = "bao nhiêu điểm"
SAVE = "✅ Lưu mục"
SEND = "Gửi trả lời"


async def at_explanation(stage):
    """The head before the explanation of a cut from 95 to 90."""
    head, unit, way = await told(stage)
    await explains(unit)
    await head.tap_data("appraisal.exchange:1")
    return head, way


async def at_open_table(stage):
    """The head's and the unit's phone; the open table has the unit's cut from 95 to 90."""
    head, member = await stage.head(), await stage.joins(UNIT)
    return head, member, await under_review(stage, DECLARED, CHANGES)


def list_agreed(stage):
    return [(row.points, row.reason) for row in stage.rows(Agreed)]


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    ("text", "offer", "points", "is_accepted"),
    [
        ("vẫn trừ 5 điểm", "90 điểm (95 − 5)", 90, False),
        ("chỉ trừ 2", "93 điểm (95 − 2)", 93, True),
    ],
)
async def test_an_answer_that_restates_the_cut_asks(stage, text, offer, points, is_accepted):
    head, way = await at_explanation(stage)
    await head.send(f"{text} vì đã đối chiếu sổ")
    assert ASKED in head.card
    assert "Chấp nhận" not in head.card

    await head.tap(offer)
    await head.tap(SEND)

    [exchange] = stage.rows(Exchange)
    assert (exchange.accepted, exchange.answer) == (is_accepted, "đã đối chiếu sổ")
    assert rows(stage, way)["I.1.1"].points == points


@pytest.mark.parametrize(("offer", "points"), [("95 điểm", 95), ("Giữ nguyên điểm", 90)])
async def test_an_answer_without_a_verdict_asks(stage, offer, points):
    head, way = await at_explanation(stage)
    await head.send("Giải trình hợp lý")
    assert ASKED in head.card

    await head.tap(offer)
    await head.tap(SEND)

    assert stage.rows(Exchange)[0].answer == "Giải trình hợp lý"
    assert rows(stage, way)["I.1.1"].points == points


async def test_a_reason_declines_once_she_has_chosen_to_keep_the_points(stage):
    head, _ = await at_explanation(stage)
    await head.send("vẫn trừ 5 điểm")
    await head.tap("90 điểm")
    await head.send("quyết định ký sau hạn")
    await head.tap(SEND)

    [exchange] = stage.rows(Exchange)
    assert (exchange.accepted, exchange.answer) == (False, "quyết định ký sau hạn")


async def test_a_letter_chooses_the_points_in_zalo(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    way = PeriodDriver(stage)
    way.submit_all(DECLARED)
    way.close()
    way.appraise_all(CHANGES)
    as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "I.1.1", WHY)
    await notified(stage)
    await head.send("xem giải trình của Hải quan")
    await head.send("chỉ trừ 2 điểm vì đã bổ sung sổ")
    assert "A. 93 điểm (95 − 2)\nB. 88 điểm (90 − 2)" in head.last

    await head.send("A")
    await head.send("GỬI")

    assert stage.rows(Exchange)[0].answer == "đã bổ sung sổ"
    assert rows(stage, way)["I.1.1"].points == 93


@pytest.mark.parametrize("is_typed", [False, True])
async def test_a_second_change_asks(stage, is_typed):
    head, way = await closed(stage)
    way.appraise_all(CHANGES)
    await head.send("/start")
    await head.send("Hải quan mục I.1.1 trừ 1 điểm vì nộp chậm")
    assert head.buttons[:2] == ["94 điểm (95 − 1)", "89 điểm (90 − 1)"]

    await (head.send("89") if is_typed else head.tap("89 điểm"))
    await head.tap(SAVE)

    row = rows(stage, way)["I.1.1"]
    assert (row.points, row.reason) == (89, "nộp chậm")


async def test_an_addition_asks_after_points_were_given_back(stage):
    head, way = await closed(stage)
    way.appraise_all(CHANGES)
    as_head(way, appraisal.change_item, way.sheet_of(UNIT), "I.1.1", "93", WHY, None)
    await stage.later(hours=1)
    await to_item(head)
    await head.send("chỉ cộng 1 điểm")

    assert head.buttons[:2] == ["91 điểm (90 + 1)", "94 điểm (93 + 1)"]


@pytest.mark.parametrize(
    ("text", "first"),
    [
        ("à nhầm, trừ 3", f"{SAVE} I.1.1: 92"),
        ("à nhầm, trừ thêm 1", f"{SAVE} I.1.1: 90"),
        ("mục vừa rồi trừ 1 điểm", "94 điểm (95 − 1)"),
    ],
)
async def test_only_a_retraction_takes_the_place_of_the_cut_just_saved(stage, text, first):
    head, _ = await closed(stage)
    await to_item(head)
    await head.send("trừ 4 điểm vì thiếu minh chứng")
    await head.tap(SAVE)
    await head.send(text)

    assert head.buttons[0] == first
    assert "thiếu minh chứng" in head.card


async def test_a_list_asks_for_each_changed_item(stage):
    head, way = await closed(stage)
    way.appraise_all(CHANGES)
    declared = rows(stage, way)["I.2.2"].points
    await head.send("/start")
    await head.send("Hải quan I.1.1 trừ 1, I.1.3 trừ 2, I.2.2 trừ 3 vì nộp chậm")
    await head.tap("89 điểm")
    await head.tap("58 điểm")
    await head.tap("lưu")

    saved = [rows(stage, way)[code] for code in ("I.1.1", "I.1.3", "I.2.2")]
    assert [row.points for row in saved] == [89, 58, declared - 3]
    assert {row.reason for row in saved} == {"nộp chậm"}


async def test_a_cross_score_asks(either_stage):
    stage = either_stage
    peer = await stage.joins("Ngân hàng")
    crossing = Round(stage, answers=DECLARED)
    task = crossing.task(PLACE - 1, PLACE)
    for text, offer in (("trừ 5", ""), ("chỉ trừ 2", "− 2)"), ("chỉ cộng 1", "+ 1)")):
        await peer.tap_data(f"cross.task:{task.id}")
        await peer.send(f"I.2.2 {text} vì thiếu số liệu")
        if offer:
            await peer.tap(next(label for label in peer.buttons if offer in label))
        await peer.tap(SAVE)

    assert [(row.points, row.comment) for row in stage.rows(CrossScore)] == [(36, "thiếu số liệu")]


@pytest.mark.parametrize("is_at_editor", [False, True])
async def test_a_change_of_the_open_table_asks(stage, is_at_editor):
    head, _, way = await at_open_table(stage)
    await head.send("/start")
    if is_at_editor:
        await head.tap_data(f"agreeing.correct:{way.sheet_of(UNIT)}:1")
    await head.send("Hải quan mục I.1.1 " * (not is_at_editor) + "trừ 2 điểm vì đã bổ sung sổ")
    assert "đã bổ sung sổ" in head.card

    await head.tap("93 điểm (95 − 2)")
    await head.tap(head.buttons[0])

    assert list_agreed(stage) == [(93, "đã bổ sung sổ")]


async def test_an_ordered_vote_on_a_changed_item_asks(stage):
    head, _, _ = await at_open_table(stage)
    await head.send("/start")
    await head.send("cho biểu quyết trừ 2 điểm mục I.1.1 của Hải quan vì nộp chậm")
    await head.tap("Điểm của một đơn vị")
    await head.tap("88 điểm (90 − 2)")

    assert "90 → 88" in head.card
    assert "nộp chậm" in head.card
    assert head.buttons[0].endswith("Mở biểu quyết")


@pytest.mark.parametrize(
    ("reply", "typed"), [("94 điểm (95 − 1)", "94"), ("93", "93"), ("không đề xuất điểm", "")]
)
async def test_a_units_own_objection_asks(stage, reply, typed):
    _, member, way = await at_open_table(stage)
    said = "đề nghị chỉ trừ 1 điểm vì đã có sổ"
    await member.tap_data(f"objections.object:{way.sheet_of(UNIT)}:1")
    await member.send(said)
    assert ASKED in member.card

    await (member.send(reply) if reply.isdigit() else member.tap(reply))
    if typed:
        await member.tap("Gửi ý kiến")

    assert [(row.said, row.typed) for row in stage.rows(Exchange)] == [(said, typed)]


async def test_an_objection_that_is_typed_anywhere_asks(stage):
    _, member, _ = await at_open_table(stage)
    await member.send("/start")
    await member.send("đề nghị trừ 1 điểm mục I.1.1 vì đã có sổ")

    assert member.buttons[:2] == ["94 điểm (95 − 1)", "89 điểm (90 − 1)"]


@pytest.mark.parametrize(
    ("text", "offer", "agreed"),
    [
        ("chỉ trừ 2 điểm vì đã có sổ", "93 điểm (95 − 2)", [(93, "đã có sổ")]),
        ("đã có sổ", "94 điểm", [(94, "đã có sổ")]),
        ("đã có sổ", "Giữ nguyên điểm", []),
    ],
)
async def test_the_answer_to_an_objection_asks(stage, text, offer, agreed):
    head, _, way = await at_open_table(stage)
    sheet_id = way.sheet_of(UNIT)
    as_unit(way, lambda s, me, now: review.object_to(s, me, sheet_id, "I.1.1", WHY, now, "94"))
    await head.tap_data("objections.objection:1")
    await head.send(text)
    await head.tap(offer)
    await head.tap(SEND)

    assert list_agreed(stage) == agreed
    assert stage.rows(Exchange)[0].answer == "đã có sổ"


async def test_points_cannot_be_chosen_where_none_are_asked_for(stage):
    head, way = await closed(stage)
    await to_item(head)
    await head.tap_data("points.choose:20")

    assert "Sẽ công nhận" not in head.card
    assert not rows(stage, way)
