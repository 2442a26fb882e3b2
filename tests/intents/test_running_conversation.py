"""In a running conversation a draft stays, and is about the unit that its writer named."""

from datetime import timedelta

import pytest
from markupsafe import Markup
from sqlmodel import select

from handlers.intents.reply_view import add_reply
from handlers.toolkit.screen import Screen, button
from models.announcements.tables import Announcement
from models.meetings.tables import Meeting
from models.people.tables import UnitName
from models.scoring.tables import Appraisal, Exchange, PeriodCode, Sheet
from tests.intents.commands_helpers import CUSTOMS, TREASURY, confirm, read_draft, route_of, running
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.appraising.appraisal_helpers import closed, to_item
from tests.scoring.attachments.evidence_helpers import proven
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.sheets.sheet_helpers import at_item
from tests.voting.sessions import SessionDriver

SCHOOLS = {
    CUSTOMS: "Trường THCS Tân Phú",
    TREASURY: "Trường THCS Quang Trung",
    4: "Trường THCS Lê Lợi",
    6: "Trường THCS Hòa Bình",
    7: "Trường Tiểu học Hòa Bình",
    8: "Bệnh viện Y học cổ truyền",
}


def name_schools(stage):
    def rename(session):
        for row in session.exec(select(UnitName)):
            if row.unit_id in SCHOOLS:
                row.name = row.short_name = SCHOOLS[row.unit_id]

    stage.do(rename)


async def test_only_the_school_that_was_meant_is_reminded(stage):
    for unit in ("Hải quan", "Kho bạc"):
        await stage.joins(unit)
    head, _ = await running(stage)
    name_schools(stage)
    for texts in (
        ["nhắc giúp chị bên Tân Phú thôi, Quang Trung chị gọi rồi"],
        ["Quang Trung chị gọi rồi, nhắc Tân Phú nộp bảng"],
        ["nhắc các đơn vị chưa nộp", "không, chỉ Tân Phú thôi"],
        ["nhắc Tân Phước nộp bảng", "nhắc tan phu"],
    ):
        await head.send("/start")
        for text in texts:
            await head.send(text)

        assert read_draft(stage, head)["units"] == [CUSTOMS], texts


async def test_a_name_of_two_schools_is_asked_about(stage):
    await stage.joins("Hải quan")
    head, _ = await running(stage)
    name_schools(stage)
    await head.send("nhắc Hòa Bình nộp bảng")

    assert "Trường THCS Hòa Bình, Trường Tiểu học Hòa Bình. Đồng chí nói đơn vị nào?" in head.card
    assert route_of(stage, head) == "ask.command:remind:units"


async def test_a_school_gets_more_time_and_its_deadline_is_told(stage):
    head, _ = await running(stage)
    name_schools(stage)
    await head.send("bên Quang Trung xin thêm 3 ngày vì đang thi học kỳ, gia hạn riêng cho họ nhé")
    await confirm(stage, head)
    await head.send("giờ hạn của Quang Trung là ngày mấy")

    assert "Trường THCS Quang Trung" in head.card
    assert "26/11" in head.card


@pytest.mark.parametrize(
    "text",
    [
        "tôi có ý kiến: Tân Phú mục I.1.1 chấm Tốt là chưa đúng, thư viện bên đó chưa đạt chuẩn",
        "Tôi có ý kiến: Tân Phú mục I.1.1 chỉ 87% mà vẫn được 10 điểm là không đúng",
    ],
)
async def test_an_objection_is_about_the_unit_that_it_names(stage, text):
    member = await stage.joins("Kho bạc")
    await under_review(stage)
    name_schools(stage)
    await member.send(text)

    assert "Về điểm của Trường THCS Tân Phú" in member.card
    assert read_draft(stage, member)["text"] == text.partition(": ")[2]

    await member.send("không phải Tân Phú, của trường tôi")

    assert "Về điểm của đơn vị mình, Trường THCS Quang Trung" in member.card

    for correction, unit in (
        ("không phải điểm của bên cô, của Y học cổ truyền cơ", 8),
        ("không phải trường tôi, là điểm của Trường THCS Tân Phú", CUSTOMS),
    ):
        await member.send(correction)

        assert read_draft(stage, member)["units"] == [unit]

    await confirm(stage, member)

    (objection,) = stage.rows(Exchange)
    assert stage.rows(Sheet, id=objection.sheet_id)[0].unit_id == CUSTOMS


async def test_an_objection_to_another_item_takes_over_no_unit(stage):
    member = await stage.joins("Kho bạc")
    await under_review(stage)
    await member.send("khiếu nại mục I.1.1 của Hải quan vì khảo sát chỉ đạt 87%")
    await member.send("khiếu nại mục I.1.2 vì đã nộp đủ minh chứng")

    assert read_draft(stage, member)["units"] == [TREASURY]


async def test_a_unit_that_is_only_compared_with_is_not_objected_to(stage):
    member = await stage.joins("Kho bạc")
    await under_review(stage)
    await member.send("khiếu nại mục I.1.1 vì bên tôi làm tốt hơn Hải quan mà điểm thấp hơn")

    assert read_draft(stage, member)["units"] == [TREASURY]
    assert "Nếu là điểm của Cục Hải quan" in member.card


@pytest.mark.by_page_too
async def test_the_check_before_opening_outlasts_questions_and_remarks(stage):
    head = await stage.head()
    await head.tap_data(f"period.due:1:2026:{PeriodCode.YEAR_END.value}")
    await head.send("8/12 17h")
    check = route_of(stage, head)

    assert check.startswith("period.preview")

    for text in (
        "khoan, nếu trường nào nộp trễ thì sao?",
        "thôi cho nộp muộn 2 ngày đi",
        "ơ sao lại 7/12, chị bảo 17h ngày 8/12 mà",
    ):
        await head.send(text)

        assert route_of(stage, head) == check, text

    await head.send("nộp trễ thì sao")

    assert "ở dòng về bảng nộp muộn" in head.card


async def test_a_further_place_is_added_to_the_new_time(stage):
    head = await stage.head()
    Gathering(stage)
    await stage.settle()
    await head.send("dời cuộc họp sang 8h30 ngày 16/12")
    await head.send("mà họp ở thư viện nhé, phòng hội đồng đang sửa")

    assert "08:30 thứ Tư 16/12" in head.card
    assert read_draft(stage, head)["place"] == "Thư viện"


async def test_sang_is_the_morning_only_where_it_cannot_mean_to(stage):
    head, _ = await running(stage)
    meeting = Gathering(stage)
    afternoon = {"starts_at": STARTS + timedelta(hours=6)}
    stage.do(lambda session: session.get_one(Meeting, meeting.id).sqlmodel_update(afternoon))
    await stage.settle()

    for text, hour in {
        "gia hạn sang 16/12": "23:59",
        "lui han nop sang 16/12": "23:59",
        "gia han den het sang 16/12": "11:30",
        "gia hạn sang sáng 16/12": "11:30",
        "doi hop sang 16/12": "14:00",
        "doi cuoc hop sang 2h ngay 16/12": "14:00",
        "doi hop sang sang 16/12": "08:00",
        "dời họp sang sáng 16/12": "08:00",
        "dời cuộc họp sang trưa 16/12": "11:30",
    }.items():
        await head.send("/start")
        await head.send(text)
        assert f"{hour} thứ Tư 16/12" in head.card, text


async def test_an_announcement_is_corrected_rewritten_and_dropped(stage):
    head, _ = await running(stage)
    await head.send("Nhắn cho các đơn vị là cố gắng nộp trước ngày 5/1 để tôi còn kịp thẩm định")
    await head.send("à mà ngày 4/1 chứ không phải 5/1")
    corrected = "Cố gắng nộp trước ngày 4/1 để tôi còn kịp thẩm định"
    rewritten = "Đề nghị các đơn vị nộp bảng tự chấm trước ngày 4/1, kèm đủ minh chứng."
    for text in (rewritten, "cái này có làm đổi hạn nộp chính thức không nhỉ", "khoan đã"):
        await head.send(text)

        assert read_draft(stage, head)["text"] == corrected, text

    await head.tap_data("ask.edit")
    await head.send(rewritten)

    assert route_of(stage, head) == "ask.command:announce"
    assert read_draft(stage, head)["text"] == rewritten

    await head.send("thôi không gửi nữa, để tôi gọi điện")

    assert route_of(stage, head) == "ask.offer"
    assert "đã bỏ bản nháp" in head.card
    assert not stage.rows(Announcement)


async def test_a_meeting_keeps_its_name_and_its_host_is_not_its_only_guest(stage):
    head = await stage.head()
    name_schools(stage)
    await head.send(
        "mời các trường họp giao ban 2h chiều thứ 5 tuần sau tại phòng hội đồng trường Lê Lợi"
    )
    draft = read_draft(stage, head)

    assert (draft["name"], draft["units"]) == ("Họp giao ban", [])
    assert draft["place"] == "Phòng hội đồng trường Lê Lợi"

    await head.send("họp rút kinh nghiệm chứ không phải họp giao ban")

    assert read_draft(stage, head)["name"] == "Họp rút kinh nghiệm"

    await head.tap_data("ask.edit")
    await head.tap("Sửa tên cuộc họp")
    await head.send("Họp giao ban cụm")
    await confirm(stage, head)

    assert [meeting.title for meeting in stage.rows(Meeting)] == ["Họp giao ban cụm"]


async def test_agreeing_with_the_rest_leads_to_its_confirmation(stage):
    head, way = await closed(stage)
    await to_item(head)
    await head.send("các mục còn lại chị đồng ý hết")

    assert route_of(stage, head) == f"appraisal.whole:{way.sheet_of('Hải quan')}"

    name_schools(stage)
    await head.send("/start")
    await head.send("xem Y học cổ truyền trước")

    assert route_of(stage, head) == f"appraisal.sheet:{way.sheet_of('Y học')}"

    await head.send("/start")
    await head.send("Y học cổ truyền thì tôi nhất trí hết, không sửa gì")

    assert route_of(stage, head) == f"appraisal.whole:{way.sheet_of('Y học')}"

    await head.send("/start")
    await head.send("Y học cổ truyền thì tôi nhất trí hết, trừ mục I.1.1")

    assert not route_of(stage, head).startswith("appraisal.whole")
    assert not stage.rows(Appraisal)


async def test_appraising_too_early_offers_to_close_self_scoring(stage):
    head, way = await running(stage)
    name_schools(stage)
    await head.send("thẩm định bảng của Quang Trung")

    assert "chốt tự chấm điểm xong thì mới thẩm định được" in head.card
    assert head.data("Chốt tự chấm điểm") == f"agreeing.close:{way.period_id}"

    sitting = SessionDriver(stage)
    sitting.open(sitting.add())
    await stage.settle()
    await head.send("đủ 3 trường rồi, bắt đầu thẩm định thôi")

    assert not any("Theo dõi bỏ phiếu" in label for label in head.buttons)


async def test_a_command_that_is_not_available_says_why(stage):
    head, _ = await closed(stage)
    await head.send("lùi hạn nộp cho tất cả các đơn vị đến 30/11")

    assert "Đã chốt tự chấm, các bảng đang được thẩm định." in head.card


async def test_asking_about_changes_after_handing_in_gets_an_answer(stage):
    phone = await at_item(stage, 1)
    await phone.send("nộp rồi có sửa lại được nữa không")

    assert "Nộp rồi vẫn rút lại để sửa được" in phone.card
    assert "Rút lại bảng để sửa" not in phone.buttons


async def test_a_remark_after_an_upload_is_not_taken_for_a_document(stage):
    phone = await proven(stage)
    await phone.send("còn một biên bản nữa mai cô gửi sau được không")

    assert "gửi thêm minh chứng lúc nào cũng được" in phone.card


async def test_no_two_buttons_of_an_offer_read_alike(stage):
    phone = await at_item(stage, 1)
    for text in ("trừ thế có nặng quá không nhỉ", "thế nào thì được coi là hoàn thành?"):
        await phone.send(text)

        assert len(set(phone.buttons)) == len(phone.buttons), text


def test_a_button_that_a_reply_names_is_added_though_another_leads_there():
    screen = Screen(Markup("III.10"), ((button("Mục sau", "sheet.check", 1),),))
    ways = [button("Kiểm tra và nộp", "sheet.check", 1), button("Mục sau", "sheet.check", 1)]

    rows = add_reply(screen, Markup("Bấm “Kiểm tra và nộp”."), ways).rows

    assert [link.label for row in rows for link in row] == ["Kiểm tra và nộp", "Mục sau"]


async def test_a_reminder_that_is_put_off_trails_no_later_answer(stage):
    await stage.joins("Hải quan")
    head, _ = await running(stage)
    await head.send("nhắc các đơn vị chưa nộp")
    await head.send("thôi để mai")

    assert "đã bỏ bản nháp" in head.card


async def test_a_trial_result_is_proposed_on_request(stage):
    phone = await at_item(stage, 2)
    await phone.send("nếu mục I.1.1 đạt 90% thì được mấy điểm")
    await phone.send("the ghi vay di")

    assert "Đúng, lưu: 90%" in phone.buttons


async def test_a_request_after_a_reminder_does_not_repeat_it(stage):
    await stage.joins("Hải quan")
    head, _ = await running(stage)
    await head.send("nhắc Hải quan nộp bảng")
    await confirm(stage, head)
    await head.send("cho tôi xem bảng của bên Kho bạc")
    assert route_of(stage, head).startswith(f"ask.answer:status:{TREASURY}")

    await head.send("à quên, để tôi chấm cho công ty tôi đã")
    assert route_of(stage, head).startswith("sheet.")


async def test_the_writers_own_office_is_no_unknown_unit(stage):
    phone = await at_item(stage, 1)
    await phone.send("vậy giờ sở cô còn bao nhiêu điểm")

    assert "Không tìm thấy đơn vị" not in phone.card
    assert "Điểm và thứ hạng của đơn vị" in phone.buttons

    await phone.send("vậy giờ sở cô được tổng bao nhiêu điểm")

    assert "Không tìm thấy đơn vị" not in phone.card
    assert "Đơn vị tự chấm" in phone.card


async def test_an_order_that_cannot_be_served_keeps_the_question_or_answers_it(stage):
    head = await stage.head()
    question = f"period.due:1:2026:{PeriodCode.YEAR_END.value}"
    await head.tap_data(question)

    await head.send("gia hạn cho Hải quan đến 20/11")
    assert route_of(stage, head) == question

    await head.send("dời cuộc họp sang 20/11")  # served by the calendar, and no deadline
    assert route_of(stage, head).startswith("schedule.propose")

    for text in ("make the deadline 20 November 5pm", "đổi hạn nộp sang 17h ngày 20/11"):
        await head.tap_data(question)
        await head.send(text)
        assert route_of(stage, head).startswith("period.preview"), text
        assert "17:00" in head.card
        assert "20/11" in head.card
