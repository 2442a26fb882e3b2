"""The head and a member do their work in Zalo, where neither can open the page."""

import re
from datetime import date, timedelta

from models.meetings.actions import rollcall
from models.people.tables import Office, OfficeTerm
from models.pledges.tables import AgreementWord
from models.voting.rules.motion import VotingForm
from tests.documents.sample_files import picture
from tests.meetings.meetings import Gathering
from tests.meetings.rollcall_helpers import EIGHT, CalledMeeting
from tests.scoring.way import PeriodDriver
from tests.voting.preparing.agenda_helpers import in_order
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver
from tests.zalo.reading_helpers import find_verb
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def choose_in_turn(chat, *labels):
    for label in labels:
        await chat.choose(label)
    return chat.last


async def announce_result(sitting):
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open(minutes=5)
    sitting.cast_all(motion, *["yes"] * 8)
    await sitting.run_out(motion)
    await notified(sitting.stage)


async def start_sitting(stage):
    """Return a session whose head has already been told which members cannot be reached."""
    sitting = SessionDriver(stage)
    await announce_result(sitting)
    await stage.later(minutes=15)
    return sitting


async def test_a_result_leaves_the_letters_of_an_open_menu_valid(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    sitting = await start_sitting(stage)
    await head.send("giao ước")
    key = head.key("Soạn giao ước")
    await announce_result(sitting)

    assert "Thông qua: " in head.last
    assert "giao ước" in (await head.send(key)).lower()


async def test_words_that_do_nothing_are_told_the_way(stage):
    head, _ = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    await head.send("/bieuquyet Họp ngày 10/12?")

    assert "Nhắn MỞ để mở biểu quyết" in await head.send("được rồi, mở đi")


async def test_a_quick_vote_on_the_score_table_offers_the_real_one_first(stage):
    head, _ = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    PeriodDriver(stage).submit_all(in_order(8))
    await notified(stage)
    reply = await head.send("mở biểu quyết thông qua bảng điểm thi đua")

    assert "Biểu quyết việc gì?" in reply
    assert "1. Thông qua bảng điểm" in reply
    assert "không làm đổi điểm" in await head.choose("Việc khác")


async def test_verbs_set_the_dates_and_open_the_review(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    await head.choose("Chọn ngày hội nghị")
    await head.send("26/11/2026")

    assert "14:00 thứ Sáu 27/11" in await head.send("à nhầm, ngày 27/11 lúc 2 giờ chiều")
    assert "Muốn xem lại, nhắn CHỐT" in await head.send("được rồi")
    assert "14:00 thứ Sáu 27/11" in await head.send("chốt")
    assert "Đã đặt các thời hạn" in await head.send("chốt")

    await head.send("mở đợt tự chấm")
    await choose_in_turn(head, "Tổng kết", "16/11")

    assert "Nhắn MỞ" in await head.send("đồng ý")
    assert "Đang báo cho các đơn vị" in await head.send("Ừ, mở đi")


async def test_dictated_cuts_are_saved_together(stage):
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    (head,) = await join_without_page(stage, "Cục Thuế")
    await head.send("Kho bạc mục I.1.1 cho 90 vì thiếu minh chứng")
    await head.send("I.2.2 trừ 1 vì nộp chậm")

    receipt = await head.send("đồng ý")

    assert "Đã lưu I.1.1: 100 → 90" in receipt
    assert "Đã lưu I.2.2: 40 → 39" in receipt


async def test_a_cut_is_explained_and_objected_to(stage):
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    head, member, deputy = await join_without_page(stage, "Cục Thuế", "Kho bạc", "thị trường")

    assert "0/8 đơn vị đã có kết quả" in await deputy.send("thẩm định")

    await head.send("thẩm định")
    await head.choose("Kho bạc")
    await head.send("I.1.1=90 vì thiếu minh chứng")
    await choose_in_turn(head, "Lưu mục I.1.1")
    await head.send("còn lại đồng ý hết")
    await choose_in_turn(head, "Công nhận")
    await notified(stage)

    assert "100 → 90 · thiếu minh chứng" in member.last

    await choose_in_turn(member, "Xem kết quả", "I.1.1")
    await member.send("Đơn vị đã bổ sung công văn số 12")
    await member.choose("Gửi giải trình")
    await head.send("menu")
    await head.choose("Trả lời giải trình")
    await head.send("95 vì đã bổ sung công văn")
    await head.choose("Gửi trả lời")
    await stage.later(days=4)
    period.open()
    await notified(stage)

    assert "Hạng 8/8" in await member.choose("Xem kết quả")

    await member.choose("I.1.1")
    await member.send("Đề nghị tính đủ điểm theo công văn số 12")
    await member.choose("Gửi ý kiến")
    await notified(stage)

    assert "Đề nghị tính đủ điểm" in await head.send("A")
    assert not re.search("http|trên trang|[Bb]ấm", head.transcript() + member.transcript())


async def test_the_agreement_is_signed_by_a_letter_or_on_a_photo(stage):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    stage.open_period()
    sitting = await start_sitting(stage)
    await head.send("giao ước")
    await head.choose("Soạn giao ước")
    await head.send("1. Hoàn thành nhiệm vụ được giao")
    await choose_in_turn(head, "Tiếp tục", "Gửi các đơn vị ký")
    await member.send("giao ước")

    assert "1/8 đơn vị đã ký" in await choose_in_turn(member, "Ký giao ước", "ký")
    assert "PDF" not in member.last
    assert "Tại máy tính chạy chương trình: Tải bản PDF" in head.last

    await choose_in_turn(head, "Đơn vị đã ký", "Hải quan")
    await announce_result(sitting)

    assert "Thông qua: " in head.last

    await head.send("bản ký", picture())

    assert [bool(word.sha256) for word in stage.rows(AgreementWord)] == [False, True]


async def test_the_chair_gives_a_code_cancels_a_vote_and_closes(stage):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(minutes=5))
    await chair.send("menu")
    await choose_in_turn(chair, "Điều hành", "Điểm danh từng", "dự thay", "Bảo hiểm")
    code = re.search(r"\w{5}-\w{5}", await chair.send("Lê Văn Tám"))[0]
    substitute = await chair.zalo.accept_invitation(code, "tám")

    assert "Lê Văn Tám" in substitute.transcript()

    await chair.send("A")

    await chair.choose("Có mặt đủ")

    assert "Bầu Cụm trưởng, Cụm phó (bước 2/" in await chair.send("tiếp tục")

    await chair.send("/bieuquyet Họp ngày 10/12?")
    await chair.choose("Việc khác")
    await choose_in_turn(chair, "công khai", "Hủy biểu quyết", "Mở nhầm", "Hủy biểu quyết")
    await choose_in_turn(chair, "Cả chương trình", "Bế mạc", "Bế mạc dù")

    assert meeting.row.closed_at is not None
    assert "mở trang tại máy tính chạy chương trình" in chair.last
    assert ". Tải biên bản" not in chair.last

    await stage.later(minutes=10)

    assert "Kết luận: " in await chair.send("cho tôi xin biên bản")
    assert "Tải biên bản\nĐồng chí mở trang tại máy tính chạy chương trình" in chair.last


async def test_naming_a_substitute_leads_to_her_code(stage):
    Gathering(stage)
    (leader,) = await join_without_page(stage, "Kho bạc")
    await leader.send("hôm đó tôi bận, cử chị Đỗ Thị Mai phó giám đốc đi thay")
    await leader.send(find_verb(leader.last))

    assert re.search(r"\w{5}-\w{5}", await leader.choose("Lấy mã"))


async def test_the_next_head_is_named_beside_the_present_one(either_stage):
    (member,) = await join_without_page(either_stage, "Kho bạc")
    term = OfficeTerm(
        cluster_id=1,
        unit_id=SparseSitting(either_stage).unit("Hải quan"),
        office=Office.HEAD,
        from_on=date(2027, 1, 1),
        to_on=date(2027, 12, 31),
    )
    either_stage.do(lambda session: session.add(term))
    answer = await member.send("ai làm trưởng khối năm sau")

    assert "Cụm trưởng: Cục Thuế" in answer
    assert "Cụm trưởng từ 01/01/2027: Cục Hải quan" in answer


async def test_a_yes_saves_her_own_text_that_was_read_back(stage):
    (member,) = await join_without_page(stage, "Kho bạc")
    await member.send("tôi muốn sửa tên")

    assert (await member.send("Lê Thị Mai")).endswith("Nhắn LƯU để lưu lại.")
    assert "Đã lưu họ tên" in await member.send("vâng")


async def test_asking_for_a_closed_meetings_minutes_is_told_where_files_are(stage):
    (member,) = await join_without_page(stage, "Kho bạc")
    meeting = CalledMeeting(stage)
    stage.clock.advance(EIGHT - stage.clock())
    meeting.opened().doing(rollcall.end_meeting, "Cục Thuế")

    assert "Cần bản in, đồng chí nhờ Cục Thuế" in await member.send("cho tôi xin biên bản")
