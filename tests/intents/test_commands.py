"""A typed command ends in a filled-in confirmation, and only a press changes data."""

from datetime import date, timedelta

import pytest

from handlers.intents import request
from handlers.intents.classifier.network import Guess
from models.announcements.tables import Announcement, AnnouncementUnit
from models.meetings.tables import Invitee, Meeting, Reply
from models.people.tables import Person
from models.scoring.tables import Exchange, Period, Sheet, SheetState
from models.shared.dates import compute_day_end, convert_to_local
from models.shared.messaging_tables import Card
from models.voting.rules.motion import VotingForm
from tests.intents.commands_helpers import (
    CUSTOMS,
    TREASURY,
    confirm,
    list_extended,
    route_of,
    running,
)
from tests.meetings.meetings import Gathering
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import at_first_item


@pytest.mark.by_page_too
async def test_they_get_more_time_after_the_question_who_is_late(either_stage):
    stage = either_stage
    head, way = await running(stage)
    places = [
        place
        for place, sheet in enumerate(stage.rows(Sheet))
        if sheet.unit_id in (CUSTOMS, TREASURY)
    ]
    way.submit_all(but=places)
    await stage.settle()
    await head.send("ai chưa nộp")
    await head.send("cho hai bên đó đến 27/11, đang bận kiểm toán")

    for shown in (
        "Gia hạn cho 2 đơn vị?",
        "Hải quan",
        "thứ Sáu 27/11",
        "Lý do: đang bận kiểm toán",
    ):
        assert shown in head.card
    assert not list_extended(stage)

    await confirm(stage, head)

    assert list_extended(stage) == dict.fromkeys(
        (TREASURY, CUSTOMS), compute_day_end(date(2026, 11, 27))
    )
    assert stage.period().due_at == compute_day_end(date(2026, 11, 23))


@pytest.mark.by_page_too
async def test_missing_slots_are_asked_for_and_a_correction_changes_the_card(stage):
    head, _ = await running(stage)
    await head.send("gia hạn cho Sở Y tế")

    assert "Không tìm thấy đơn vị “Sở Y tế”" in head.card

    await head.send("hải quan")
    await head.send("18/11")

    assert "⚠️" in head.card
    assert route_of(stage, head) == "ask.command:extend:at"

    await head.send("25/11")
    outdated = stage.rows(Card, chat_id=head.user_id)[0].screen["rows"][0][0]["to"]
    await head.send("à thêm cả KBNN nữa")
    await head.send("đến 26/11 thôi")
    await head.tap_data(outdated)

    assert not list_extended(stage)

    await confirm(stage, head)

    assert list_extended(stage) == dict.fromkeys(
        (TREASURY, CUSTOMS), compute_day_end(date(2026, 11, 26))
    )


async def test_the_deadline_moves_for_all_only_when_that_is_said(stage):
    head, _ = await running(stage)
    await head.send("gia hạn đến 25/11")

    assert route_of(stage, head) == "ask.command:extend:units"

    await head.send("lùi hạn nộp của cả cụm thêm một tuần")
    await confirm(stage, head)

    assert stage.rows(Period)[0].due_at == compute_day_end(date(2026, 11, 30))
    assert not list_extended(stage)


async def test_a_day_after_instead_of_is_not_the_new_one(stage):
    head, _ = await running(stage)
    await head.send("cho Hải quan nộp đến 26/11 thay vì thứ Hai")
    await confirm(stage, head)

    assert list_extended(stage) == {CUSTOMS: compute_day_end(date(2026, 11, 26))}


async def test_two_commands_are_confirmed_one_after_the_other(stage):
    head, _ = await running(stage)
    await stage.joins("Cục Hải quan")
    await stage.joins("Thống kê")
    await head.send("gia hạn cho kho bạc tới 25/11 rồi nhắc hải quan nộp bài")
    await head.tap_data(head.data("Gia hạn"))

    assert set(list_extended(stage)) == {TREASURY}
    assert not any(sheet.reminded_at for sheet in stage.rows(Sheet))

    await confirm(stage, head)

    assert [sheet.unit_id for sheet in stage.rows(Sheet) if sheet.reminded_at] == [CUSTOMS]

    await head.send("nhắc hải quan")

    assert "hôm nay đã được nhắc" in head.card


async def test_a_member_asks_for_time_but_gives_none(stage):
    await running(stage)
    phone = await stage.joins("Cục Hải quan")
    await phone.send("gia hạn cho Kho bạc đến 25/11")

    assert "dành cho đơn vị chủ trì" in phone.card

    await phone.send("Bên em đang quyết toán nên xin nộp muộn 2 ngày ạ")
    await confirm(stage, phone)

    reason = stage.rows(Sheet, unit_id=CUSTOMS)[0].time_asked_why
    assert reason == "đang quyết toán (xin đến 23:59 thứ Tư 25/11)"
    assert not list_extended(stage)


async def test_a_sheet_is_returned_with_its_reason_if_it_was_handed_in(stage):
    head, way = await running(stage)
    command = "trả lại bài của Hải quan vì số liệu lệch với Kho bạc"
    await head.send(command)

    assert "Hải quan chưa nộp" in head.card

    way.submit_all()
    await stage.settle()
    await head.send(command)
    await confirm(stage, head)

    returned = stage.rows(Sheet, state=SheetState.RETURNED)
    assert [(sheet.unit_id, sheet.returned_why) for sheet in returned] == [
        (CUSTOMS, "số liệu lệch với Kho bạc")
    ]


async def test_an_objection_is_sent_with_its_item_while_the_table_is_open(stage):
    _, way = await running(stage)
    phone, command = (
        await stage.joins("Cục Hải quan"),
        "khiếu nại mục I.1.2, đã có báo cáo (đạt 96%)",
    )
    await phone.send(command)

    assert "không phải thời gian nêu ý kiến" in phone.card

    for step in (way.submit_all, way.close, way.appraise_all, way.open):
        step()
    await stage.settle()
    await phone.send(command)
    await confirm(stage, phone)

    assert [(row.code, row.said) for row in stage.rows(Exchange)] == [
        ("I.1.2", "đã có báo cáo (đạt 96%)")
    ]


async def test_a_dictated_announcement_is_sent_once_as_typed(stage):
    head = await stage.head()
    await head.send("thông báo cho Hải quan và Kho bạc: nhắc anh em mang <b>thẻ</b>, họp 8h mai")
    await confirm(stage, head)

    assert [row.said for row in stage.rows(Announcement)] == [
        "Nhắc anh em mang <b>thẻ</b>, họp 8h mai"
    ]
    assert {row.unit_id for row in stage.rows(AnnouncementUnit)} == {CUSTOMS, TREASURY}


async def test_a_meeting_is_called_and_moved(stage):
    head = await stage.head()
    await head.send(
        "mời họp tổng kết thứ sáu tuần sau từ 2 giờ chiều đến 16h30 tại hội trường Cục Thuế"
    )

    assert not stage.rows(Meeting)

    await confirm(stage, head)
    (called,) = stage.rows(Meeting)

    assert f"{convert_to_local(called.starts_at):%H:%M %d/%m}" == "14:00 20/11"
    assert called.ends_at - called.starts_at == timedelta(hours=2.5)
    assert (called.place, called.kind, bool(called.called_at)) == (
        "Hội trường Cục Thuế",
        "year_end",
        True,
    )
    assert len(stage.rows(Invitee)) == 8

    await head.send("dời cuộc họp sang 23/11")
    await confirm(stage, head)

    assert stage.rows(Meeting)[0].starts_at == called.starts_at + timedelta(days=3)


async def test_an_invitation_is_answered_in_a_sentence(stage):
    head, phone = await stage.head(), await stage.joins("Cục Hải quan")
    Gathering(stage)
    await stage.settle()
    await head.send("nhắc các đơn vị xác nhận dự họp")
    await confirm(stage, head)
    for typed, expected in [
        (
            "cử anh Lê Văn An, phó cục trưởng đi họp thay",
            (Reply.SUBSTITUTE, "Lê Văn An", "Phó cục trưởng", ""),
        ),
        ("chị đi công tác nên không dự họp được", (Reply.EXCUSED, "", "", "đi công tác")),
        ("tôi sẽ dự họp", (Reply.COMES, "", "", "")),
    ]:
        await phone.send(typed)
        await confirm(stage, phone)
        (row,) = stage.rows(Invitee, unit_id=CUSTOMS)

        assert (row.reply, row.delegate, row.delegate_title, row.why) == expected


async def test_a_quick_vote_keeps_its_question_options_and_time(stage):
    head = await stage.head()
    await head.send("biểu quyết nhanh trong 1 tiếng: họp ở Sầm Sơn hay Bỉm Sơn")

    assert route_of(stage, head) == "quick.new:1:60"
    assert "2. Bỉm Sơn" in head.card


@pytest.mark.parametrize(
    ("said", "minutes", "remark"),
    [
        ("trong 2 ngày", 2 * 24 * 60, ""),
        ("trong 20 ngày", 0, "Hạn 23:59 Chủ nhật 29/11"),
        ("đến 17h chiều mai", 0, "Hạn 17:00 thứ Ba 10/11"),
    ],
)
async def test_a_quick_vote_uses_the_time_that_was_said(stage, said, minutes, remark):
    head = await stage.head()
    await head.send(f"mở biểu quyết {said}: có tổ chức giao lưu thể thao không?")

    assert route_of(stage, head) == f"quick.new:1:{minutes}"
    assert "Có tổ chức giao lưu thể thao không" in head.card
    assert remark in head.card


async def test_quiet_hours_are_set_for_a_night_only(stage):
    phone = await stage.joins("Cục Hải quan")
    await phone.send("đừng nhắn từ 11h trưa đến 13h")

    assert "chỉ đặt được qua đêm" in phone.card

    await phone.send("7 giờ tối đến 6 giờ sáng")
    await confirm(stage, phone)

    assert (19, 6) in {(person.quiet_from, person.quiet_to) for person in stage.rows(Person)}


async def test_a_command_is_confirmed_by_a_letter_in_zalo(stage):
    chat = await at_first_item(stage)
    await chat.send("xin gia han den 25/11 vi dang thanh tra")
    await chat.choose("Gửi đề nghị")

    assert any("dang thanh tra" in sheet.time_asked_why for sheet in stage.rows(Sheet))


async def test_a_question_about_a_command_asks_for_none_of_its_slots(stage):
    await running(stage)
    phone = await stage.joins("Cục Hải quan")
    await phone.send("có được xin gia hạn không?")

    assert not stage.rows(Card, chat_id=phone.user_id)[0].asks

    await phone.tap("Xin gia hạn")

    assert route_of(stage, phone) == "ask.command:asktime:text"


async def test_a_day_typed_in_place_of_the_reason_corrects_the_day(stage):
    await running(stage)
    phone = await stage.joins("Cục Hải quan")
    for typed in ("xin gia hạn đến 25/11", "hay cho tới 27 đi", "sếp đi công tác 3 ngày"):
        await phone.send(typed)
    await confirm(stage, phone)

    reason = stage.rows(Sheet, unit_id=CUSTOMS)[0].time_asked_why
    assert reason == "sếp đi công tác 3 ngày (xin đến 23:59 thứ Sáu 27/11)"


async def test_the_second_command_comes_at_once_if_the_first_has_nothing_to_do(stage):
    head, way = await running(stage)
    way.submit_all()
    await stage.settle()
    await head.send("nhắc Kho bạc nộp bài, rồi trả lại bảng của Hải quan vì thiếu minh chứng")

    assert "Kho bạc Nhà nước đã nộp" in head.card
    assert route_of(stage, head) == "ask.command:return"


async def test_those_who_have_not_voted_are_reminded_in_a_sentence(stage):
    head, phone = await stage.head(), await stage.joins("Cục Hải quan")
    await head.send("nhắc các đơn vị chưa bỏ phiếu")

    assert "không có lượt bỏ phiếu nào" in head.card

    sitting = SessionDriver(stage)
    sitting.open(sitting.add(form=VotingForm.OPEN, title="Thông qua quy chế"))
    await stage.later(minutes=10)
    told = len(phone.posts)
    await head.send("ai chưa bỏ phiếu")
    await head.send("nhắc họ đi")

    assert len(phone.posts) == told

    await confirm(stage, head)
    await stage.settle()

    assert "chờ phiếu của đơn vị mình" in phone.texts[-1]
    assert len(phone.posts) > told


async def test_an_unsure_command_is_offered_and_keeps_its_slots(stage, monkeypatch):
    head, _ = await running(stage)
    guesses = [Guess("points", 0.45), Guess("more_time", 0.45), Guess("answer", 0.1)]
    monkeypatch.setattr(request, "classify", lambda *_: guesses)
    await head.send("Hải quan thì cứ 25/11")

    assert route_of(stage, head) == "ask.offer"

    await head.tap("Gia hạn")
    await confirm(stage, head)

    assert list_extended(stage) == {CUSTOMS: compute_day_end(date(2026, 11, 25))}


@pytest.mark.parametrize("typed", ["đừng tạo bình chọn", "không cần nhắc xác nhận giấy mời"])
async def test_a_negated_command_is_not_filled_in(stage, typed):
    head, _ = await running(stage)
    await head.send(typed)

    assert "chưa làm gì" in head.card
