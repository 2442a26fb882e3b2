"""What is typed on a confirmation, a proposal or a draft, instead of a press."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from models.announcements.tables import Announcement
from models.criteria.rules.kinds import RuleKind
from models.meetings.tables import Invitee
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.tables import Entry, Sheet, SheetState
from models.shared.dates import compute_day_end
from models.voting.tables import Motion
from tests.intents.commands_helpers import (
    CUSTOMS,
    TREASURY,
    confirm,
    list_extended,
    route_of,
    running,
)
from tests.meetings.meetings import Gathering
from tests.scoring.sheets.sheet_helpers import at_item, go_to


def list_saved(stage):
    return {row.code: Decimal(row.answer["actual"]) for row in stage.rows(Entry)}


@pytest.mark.by_page_too
@pytest.mark.parametrize("word", ["đồng ý", "vâng gửi đi", "dạ đúng rồi ạ"])
async def test_a_command_is_carried_out_by_a_press_and_by_no_word(stage, word):
    head, _ = await running(stage)
    for typed in ("gia hạn cho Hải quan đến 25/11", "ừ"):
        await head.send(typed)

    assert "Bot chưa làm gì" in head.card

    for typed in ("đồng ý không?", "cái này thế nào ấy nhỉ", "khi nào họp"):
        await head.send(typed)

        assert route_of(stage, head) == "ask.command:extend", typed

    await head.send(word)

    assert "đồng chí bấm “Gia hạn" in head.card
    assert not list_extended(stage)

    await confirm(stage, head)

    assert list_extended(stage) == {CUSTOMS: compute_day_end(date(2026, 11, 25))}


async def test_no_word_hands_in_a_sheet(stage):
    phone = await at_item(stage, 1)
    for typed in ("95", "/start", "nộp bài", "đồng ý", "gửi đi"):
        await phone.send(typed)

    assert route_of(stage, phone).startswith("sheet.check")
    assert SheetState.SUBMITTED not in {sheet.state for sheet in stage.rows(Sheet)}


async def test_only_an_order_to_send_points_to_submitting_an_incomplete_sheet(stage):
    phone = await at_item(stage, 1)
    await phone.send("95")
    [entry] = stage.rows(Entry)
    for typed, is_order in (("gửi đi", True), ("cứ nộp đi", True), ("ok", False)):
        await phone.tap_data(f"sheet.check:{entry.sheet_id}")
        await phone.send(typed)

        assert ("Vẫn nộp”" in phone.card) == is_order, typed
    assert SheetState.SUBMITTED not in {sheet.state for sheet in stage.rows(Sheet)}


async def test_an_order_to_send_leads_from_a_parts_list_to_the_check(stage):
    phone = await at_item(stage, 1)
    await phone.send("95")
    [entry] = stage.rows(Entry)
    for typed in ("nộp đi", "gửi đi", "ok gửi luôn nhé"):
        await phone.tap_data(f"sheet.part:{entry.sheet_id}:0")
        await phone.send(typed)

        assert route_of(stage, phone) == f"sheet.check:{entry.sheet_id}", typed
    assert list_saved(stage) == {"I.1.1": 95}


@pytest.mark.by_page_too
async def test_a_proposed_answer_is_taken_by_yes_and_dropped_by_no(stage):
    phone = await at_item(stage, 1)
    for typed in ("khoảng 75", "thôi được rồi", "khoảng 80", "không phải", "vâng"):
        await phone.send(typed)

    assert not list_saved(stage)

    for typed in ("khoảng 85", "đúng rồi"):
        await phone.send(typed)

    assert list_saved(stage) == {"I.1.1": 85}


@pytest.mark.parametrize("correction", ["nhầm, 93 mới đúng", "sửa mục I.1.1 thành 93%"])
async def test_the_last_answer_is_corrected_from_the_next_item(stage, correction):
    phone = await at_item(stage, 1)
    for typed in ("95", correction):
        await phone.send(typed)

    assert "Đổi 95% đã lưu thành 93%?" in phone.card
    assert list_saved(stage) == {"I.1.1": 95}

    await phone.tap("Đúng, lưu")

    assert list_saved(stage) == {"I.1.1": 93}


async def test_an_answer_with_its_code_is_proposed_from_anywhere(stage):
    phone = await at_item(stage, 1)
    for typed in ("/start", "mục I.1.1 bên tôi đạt 90%"):
        await phone.send(typed)

    assert not list_saved(stage)

    await phone.send("đúng")

    assert list_saved(stage) == {"I.1.1": 90}


async def test_a_bare_no_after_a_side_question_is_read_back(stage):
    phone = await at_item(stage, 1)
    period = stage.period()
    table = stage.do(lambda session: load_period_criteria(session, period))
    code = next(code for code, item in table.items.items() if item.kind is RuleKind.BINARY)
    await go_to(phone, table.number_of[code])
    for typed in ("nộp trễ có bị trừ điểm không", "không"):
        await phone.send(typed)

    assert not stage.rows(Entry)

    await phone.send("đúng rồi")

    assert [row.answer for row in stage.rows(Entry)] == [{"met": False}]


async def test_a_quick_votes_question_is_not_replaced_by_a_remark_or_a_duration(stage):
    head = await stage.head()
    await head.send("biểu quyết nhanh: đi giao lưu ở Sầm Sơn hay Cửa Lò")
    for typed in ("thôi để sau", "ừ mở đi", "cho tôi xin biên bản cuộc họp", "3 ngày"):
        await head.send(typed)

        assert "2. Cửa Lò" in head.card, typed
    assert route_of(stage, head) == f"quick.new:1:{3 * 24 * 60}"
    assert not stage.rows(Motion)

    await head.enter("Có tổ chức giải bóng bàn không?")

    assert "Cửa Lò" not in head.card


async def test_giving_up_is_not_taken_for_the_announcement(stage):
    head = await stage.head()
    for typed in ("gửi thông báo", "thôi không gửi nữa"):
        await head.send(typed)

    assert head.card.endswith("Chưa có thông báo.")
    assert not stage.rows(Announcement)


async def test_a_substitutes_name_is_corrected_on_the_card(stage):
    await stage.head()
    phone = await stage.joins("Cục Hải quan")
    Gathering(stage)
    await stage.settle()
    await phone.send("cử anh Lê Văn Hùng, phó cục trưởng đi họp thay")
    await phone.send("nhầm, anh Lê Văn Dũng chứ không phải Hùng")
    await confirm(stage, phone)
    (row,) = stage.rows(Invitee, unit_id=CUSTOMS)

    assert (row.delegate, row.delegate_title) == ("Lê Văn Dũng", "Phó cục trưởng")


@pytest.mark.parametrize(
    ("typed", "units", "day"),
    [
        ("ấy gõ nhầm, 27 cơ", [CUSTOMS], 27),
        ("à Kho bạc nữa, không họ lại tị", [TREASURY, CUSTOMS], 25),
        ("Kho bạc nộp chưa nhỉ", [CUSTOMS], 25),
    ],
)
async def test_a_correction_may_have_loose_words_but_a_question_corrects_nothing(
    stage, typed, units, day
):
    head, _ = await running(stage)
    await head.send("gia hạn cho Hải quan đến 25/11")
    await head.send(typed)
    await confirm(stage, head)

    assert list_extended(stage) == dict.fromkeys(units, compute_day_end(date(2026, 11, day)))


async def test_a_substitute_named_in_place_of_the_reason_replaces_the_excuse(stage):
    await stage.head()
    phone = await stage.joins("Cục Hải quan")
    Gathering(stage)
    await stage.settle()
    for typed in ("tôi xin vắng họp", "à để chị Lê Thị Nga đi vậy"):
        await phone.send(typed)
    await confirm(stage, phone)

    assert stage.rows(Invitee, unit_id=CUSTOMS)[0].delegate == "Lê Thị Nga"


async def test_another_command_on_a_card_is_no_correction(stage):
    head, _ = await running(stage)
    await head.send("gia hạn cho dự trữ đến 25/11")
    await head.send("gia hạn cho hải quan đến 26/11 và nhắc dự trữ luôn")
    await head.tap_data(head.data("Gia hạn"))

    assert list_extended(stage) == {CUSTOMS: compute_day_end(date(2026, 11, 26))}


@pytest.mark.parametrize(("ending", "day"), [("", 30), (", bổ sung trước ngày 2/12", 32)])
async def test_returning_a_sheet_keeps_its_extension_or_the_day_in_its_reason(stage, ending, day):
    head, way = await running(stage)
    await head.send("gia hạn cho Hải quan đến 30/11")
    await confirm(stage, head)
    await head.send("đơn vị nào đang được gia hạn")

    assert "30/11" in head.card

    way.submit_all()
    await stage.settle()
    await head.send(f"trả lại bảng của Hải quan vì thiếu minh chứng{ending}")
    await confirm(stage, head)

    assert list_extended(stage) == {
        CUSTOMS: compute_day_end(date(2026, 10, 31) + timedelta(days=day))
    }


async def test_a_place_and_a_new_hour_go_to_the_meeting_that_is_being_called(stage):
    head = await stage.head()
    Gathering(stage)
    await stage.settle()
    for typed in (
        "mời họp 8h ngày 25/11",
        "địa điểm là hội trường Kho bạc nhé",
        "8h sớm quá nhỉ, cho thành 9h",
    ):
        await head.send(typed)

    assert route_of(stage, head) == "ask.command:call"
    assert "09:00 thứ Tư 25/11" in head.card
    assert "Địa điểm: hội trường Kho bạc." in head.card
