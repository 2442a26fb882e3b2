"""The head mends the hall's mistakes from the screen that shows them, and the papers stay true."""

from datetime import date, timedelta

import pytest

from models.elections.tables import Handover
from models.honours.tables import HonourProposal
from models.meetings.actions.rollcall import mark_unit_present, resume_meeting
from models.meetings.tables import Meeting
from models.people.tables import ConsentRequest, OfficeTerm
from models.scoring.actions.score_table.correcting import ask_correction
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.actions.open_votes import void_vote
from models.voting.actions.units.unit_spelling import respell_unit
from models.voting.tables import Motion, MotionState, ReviewSession
from tests.documents.minutes.minutes_helpers import words
from tests.honours.honour_years import reach_honours
from tests.late_starter.late_starter_helpers import read_word
from tests.people.consents import actor, sees
from tests.people.repairs_helpers import Typed, count_taps
from tests.record.record_helpers import checked
from tests.voting.conference.chairing import BACK, Hall
from tests.voting.corrections.repair_helpers import (
    DISTINCT,
    NO,
    YES,
    begin_election,
    close,
    confirm_from_home,
    correct_points,
    elect,
    join_deputy,
    list_elected_heads,
    list_proposed_ranks,
    outrank_third_honour,
    pass_honours,
    read_papers,
    repair,
)


async def test_a_conference_is_postponed_after_its_invitations_by_a_sentence_and_a_tap(stage):
    member = await stage.joins("Hải quan")
    hall = Hall(stage, await stage.head())
    await hall.phone.send("/start")

    await hall.phone.send("hoãn hội nghị sang 8 giờ ngày 28/12")
    assert await repair(hall, hall.action) == 1

    assert get_local_date(stage.rows(Meeting)[0].starts_at) == date(2026, 12, 28)
    await stage.later(days=1)
    assert sees(member, "28/12")


async def test_a_vote_opened_by_mistake_is_cancelled_and_the_step_asks_afresh(stage):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")
    routes = [x["to"].partition(":")[0] for row in hall.card.screen["rows"] for x in row]
    assert routes.index("voting.voiding") < routes.index("voting.show")

    assert await repair(hall, "Hủy biểu quyết", "Mở nhầm", "Hủy biểu quyết") == 3

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID]
    assert "Giới thiệu đơn vị nào" in hall.text
    await elect(hall, "Hải quan")
    for paper in await close(hall):
        assert "Lý do: Mở nhầm biểu quyết" in paper


@pytest.mark.by_page_too
async def test_votes_that_were_opened_together_by_mistake_are_cancelled_together(stage):
    hall = await reach_honours(stage, percents=DISTINCT)
    await hall.follow("Mở bình xét")

    assert await repair(hall, "Hủy biểu quyết", "Mở nhầm", "Hủy cả 3") == 3

    assert not hall.open_motions
    assert "Mở bình xét 3" in hall.action
    assert "không có giá trị" in hall.text
    assert "0/3" not in hall.text
    # One message tells of all three.
    assert [x for x in stage.rows(Letter, kind="ballot-results") if "motion" in x.params] == []


async def test_a_vote_that_may_be_decided_is_cancelled_only_with_the_deputy(stage):
    deputy = await join_deputy(stage)
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")
    hall.votes.cast_all(hall.open_motions[0].id, *NO[:4])
    await stage.later(seconds=2)

    assert await repair(hall, "Hủy biểu quyết", "Mở nhầm", "Hủy và xin xác nhận") == 3
    assert len(hall.open_motions) == 1
    await confirm_from_home(deputy)

    assert not hall.open_motions
    for paper in await close(hall):
        assert "Cục Quản lý thị trường Thanh Hóa đã xác nhận việc hủy biểu quyết." in paper
    assert "đã bị hủy trước khi kiểm phiếu, có xác nhận của" in str(checked(stage))


async def test_a_request_to_cancel_lapses_with_the_count(stage):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")
    hall.votes.cast_all(hall.open_motions[0].id, *YES)
    await hall.tap("Hủy biểu quyết", "Mở nhầm", "Hủy và xin xác nhận", "Về điều hành")

    await hall.follow("Kiểm phiếu")

    assert [request.state for request in stage.rows(ConsentRequest)] == ["withdrawn"]


async def test_an_honour_for_the_wrong_unit_is_replaced_by_a_new_vote(stage):
    loser = await stage.joins("Kho bạc")
    hall = await pass_honours(stage)

    taps = ("Biểu quyết lại", "Kho bạc", "Nhầm đơn vị", "Ngân hàng", "Mở biểu quyết lại")
    assert await repair(hall, *taps) == 5
    assert "(thay cho Kho bạc Nhà nước tỉnh)" in hall.open_motions[0].title
    assert list_proposed_ranks(stage) == [1, 2, 3]
    await hall.vote(*YES)

    assert list_proposed_ranks(stage) == [1, 2, 4]
    assert "Bầu Cụm trưởng, Cụm phó (bước 4/" in hall.text
    for paper in await close(hall):
        _, _, below = paper.partition("cho Kho bạc Nhà nước tỉnh")
        assert "Kết quả này không còn hiệu lực" in below
        assert "Lý do: Đưa nhầm đơn vị ra biểu quyết." in below
    assert sees(loser, "Đưa nhầm đơn vị ra biểu quyết")
    assert "đã được thay bằng kết quả biểu quyết lại" in str(checked(stage))


async def replace_third_honour(stage):
    """Return the hall after Ngân hàng has got the honour that was passed for Kho bạc."""
    hall = await pass_honours(stage)
    await hall.tap("Biểu quyết lại", "Kho bạc", "Nhầm đơn vị", "Ngân hàng", "Mở biểu quyết lại")
    await hall.vote(*YES)
    return hall


@pytest.mark.in_ci
async def test_a_spelling_is_corrected_in_the_vote_that_replaced_the_unit(stage):
    hall = await replace_third_honour(stage)
    await close(hall)
    head, unit_id = actor(hall.phone), hall.votes.unit("Kho bạc")

    stage.do(lambda s: respell_unit(s, head, 1, unit_id, "Kho bạc Nhà Nước tỉnh", stage.clock()))

    for paper in await read_papers(hall):
        assert "Kho bạc Nhà nước tỉnh" not in paper
    assert "(thay cho Kho bạc Nhà Nước tỉnh)" in stage.rows(Motion)[-1].title
    assert "ĐẠT" in str(checked(stage))


async def test_the_list_of_votes_marks_the_one_that_was_replaced(stage):
    hall = await replace_third_honour(stage)

    await hall.phone.tap_data(f"agenda.show:{stage.rows(Motion)[-1].session_id}")

    shown = "\n".join((hall.text, *hall.phone.buttons))
    (marked,) = (line for line in shown.splitlines() if "hết hiệu lực" in line.lower())
    assert "cho Kho bạc" in marked
    assert shown.count("đã thay bằng kết quả mới") == 1


async def test_home_table_and_dossier_warn_of_an_honour_that_a_corrected_score_has_outranked(
    either_stage,
):
    stage = either_stage
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    (proposal,) = stage.rows(HonourProposal, unit_id=hall.votes.unit("Kho bạc"))
    assert await list_warning_screens(hall) == []

    correct_points(hall, deputy)
    await hall.phone.tap_data(f"honours.proposal:{proposal.id}")
    assert "Hạng 4" in hall.text
    await hall.show()
    await hall.follow("hông qua")
    await hall.vote(*YES)

    assert await list_warning_screens(hall) == ["home.show", "ranking.show", "dossier.show"]
    assert "Kho bạc Nhà nước được đề nghị khen khi xếp hạng 3" in hall.text
    assert "Biểu quyết lại" not in hall.action
    await hall.tap("Biểu quyết lại", "Điểm đã được sửa", "Ngân hàng", "Mở biểu quyết lại")
    assert hall.open_motions[0].replaces_why == "Điểm đã được sửa sau khi biểu quyết"
    await hall.vote(*YES)
    assert await list_warning_screens(hall) == []


async def list_warning_screens(hall):
    """Name the screens that warn that Kho bạc was overtaken; the dossier stays open."""
    screens = []
    for route in ("home.show", f"ranking.show:{hall.period_id}", "dossier.show:1:2026"):
        await hall.phone.tap_data(route, hall.card.message_id)
        if "nay xuống hạng 4, sau Ngân hàng" in hall.text:
            screens.append(route.partition(":")[0])
    return screens


async def test_an_outranked_unit_keeps_its_honour_by_a_new_vote(stage):
    hall = await outrank_third_honour(stage)
    await hall.phone.send("/start")

    taps = ("Biểu quyết lại", "Điểm đã được sửa", "Vẫn đề nghị Kho bạc", "Mở biểu quyết lại")
    assert await repair(hall, *taps) == 4
    await hall.show()
    await hall.vote(*YES)

    (proposal,) = stage.rows(HonourProposal, unit_id=hall.votes.unit("Kho bạc"))
    assert (proposal.state, proposal.rank) == ("proposed", 4)
    assert await list_warning_screens(hall) == []


async def test_a_replacement_that_fails_leaves_the_honour_standing(stage):
    hall = await pass_honours(stage)
    await hall.tap("Biểu quyết lại", "Kho bạc", "Nhầm đơn vị", "Ngân hàng", "Mở biểu quyết lại")

    await hall.vote(*NO)

    assert list_proposed_ranks(stage) == [1, 2, 3]
    assert not any(motion.corrections for motion in stage.rows(Motion))


async def test_the_wrong_honour_for_the_right_unit_is_replaced_from_its_proposal(stage):
    hall = await pass_honours(stage)
    first, _, third = sorted(stage.rows(HonourProposal), key=lambda row: row.rank)
    await hall.phone.tap_data(f"honours.proposal:{third.id}")

    taps = ("Biểu quyết lại", "Nhầm hình thức", first.vi[-9:], "Mở biểu quyết lại")
    assert await repair(hall, *taps) == 4
    await hall.vote(*YES)

    states = {row.vi: row.state for row in stage.rows(HonourProposal, unit_id=third.unit_id)}
    assert states == {third.vi: "withdrawn", first.vi: "proposed"}


async def test_after_the_meeting_the_units_vote_again_on_their_phones(stage):
    hall = await pass_honours(stage)
    third = next(row for row in stage.rows(HonourProposal) if row.rank == 3)
    await close(hall)
    await stage.later(days=1)
    await hall.phone.tap_data(f"results.show:{third.motion_id}")

    await hall.tap("Biểu quyết lại")
    await hall.phone.send("Hai đơn vị bấm nhầm <b>phiếu</b>")
    await hall.tap("Mở biểu quyết lại")
    (revote,) = hall.open_motions
    hall.votes.cast_all(revote.id, *NO)
    await stage.later(days=5, hours=8)  # three working days and a weekend

    assert list_proposed_ranks(stage) == [1, 2]
    assert stage.rows(ReviewSession)[-1].title == "Biểu quyết lại ngày 16/12/2026"
    for paper in await read_papers(hall):
        assert "Lý do: Hai đơn vị bấm nhầm <b>phiếu</b>." in paper
    await hall.phone.tap_data(f"results.show:{third.motion_id}")
    assert "Không còn hiệu lực" in hall.text
    assert "Biểu quyết lại" not in hall.phone.buttons


async def test_a_passed_honour_is_withdrawn_only_with_the_deputy_and_every_paper_says_why(stage):
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    third = next(row for row in stage.rows(HonourProposal) if row.rank == 3)
    await close(hall)
    await hall.phone.tap_data(f"honours.proposal:{third.id}")

    await hall.tap("Rút đề nghị")
    await hall.phone.send("Đơn vị có cán bộ bị kỷ luật")
    await hall.tap("Rút và xin xác nhận")
    assert list_proposed_ranks(stage) == [1, 2, 3]
    await confirm_from_home(deputy)

    assert list_proposed_ranks(stage) == [1, 2]
    for paper in await read_papers(hall):
        assert (
            "đã rút đề nghị đối với Kho bạc Nhà nước tỉnh. Lý do: Đơn vị có cán bộ bị kỷ luật. "
            "Cục Quản lý thị trường Thanh Hóa đã xác nhận việc rút đề nghị."
        ) in paper
    await hall.phone.tap_data("dossier.draft:1:2026:proposals")
    listed = [read_word(data) for name, data in hall.phone.files if name.endswith(".docx")][-1]
    assert "đã rút đề nghị. Lý do: Đơn vị có cán bộ bị kỷ luật." in listed


async def test_the_wrong_unit_is_elected_again_on_the_step(stage):
    loser = await stage.joins("Kho bạc")
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")

    assert await repair(hall, "Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại") == 4
    await hall.vote(*YES)

    papers = await close(hall)
    assert list_elected_heads(stage) == [hall.votes.unit("Hải quan")]
    for paper in papers:
        assert "Đơn vị trúng cử là Cục Hải quan Thanh Hóa." in paper
    assert sees(loser, "Kết quả này không còn hiệu lực")


async def test_a_tie_in_a_new_election_is_run_off_before_the_first_result_is_replaced(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await elect(hall, "Thống kê")

    assert await repair(hall, "Bầu lại", "Cụm trưởng", "Nhầm đơn vị", "tự do", "Mở bầu lại") == 5
    assert hall.votes.unit("Thống kê") not in [x["unit_id"] for x in hall.open_motions[0].options]
    await hall.vote(*[1, 2] * 4)
    assert not stage.rows(Motion)[0].corrections
    await hall.follow("Mở vòng tiếp theo")
    winner = hall.open_motions[0].options[0]["unit_id"]
    await hall.vote(*[0] * 8)

    await close(hall)
    assert list_elected_heads(stage) == [winner]


@pytest.mark.in_ci
async def test_a_new_election_after_the_meeting_moves_the_term_and_the_handover(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    await hall.phone.tap_data("election.show:1")

    assert await repair(hall, "Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại") == 4
    hall.votes.cast_all(hall.open_motions[0].id, *YES)
    await stage.later(days=3, hours=8)

    winner = hall.votes.unit("Hải quan")
    assert list_elected_heads(stage) == [winner]
    assert [row.incoming_id for row in stage.rows(Handover)] == [winner]
    minutes, _ = await read_papers(hall)
    meeting, note = minutes.split("GHI CHÚ SAU CUỘC HỌP")
    assert "Hội nghị bầu Kho bạc" in meeting
    assert "Các đơn vị bầu Cục Hải quan Thanh Hóa làm Cụm trưởng" in note
    assert "ĐẠT" in str(checked(stage))


async def test_a_new_election_warns_of_the_handover_only_once_that_has_begun(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    await hall.phone.tap_data("revote.preview:1")
    assert "bàn giao lại" not in hall.text

    stage.do(lambda s: setattr(s.get_one(Handover, 1), "outgoing_at", stage.clock()))
    await hall.phone.tap_data("revote.preview:1")

    assert "bàn giao lại" in hall.text


async def test_the_closing_names_both_offices_after_one_was_elected_again(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await elect(hall, "Thống kê")
    await hall.tap("Bầu lại", "Cụm trưởng", "Nhầm đơn vị", "Hải quan", "Mở bầu lại")
    await hall.vote(*YES)

    await hall.tap("Bỏ qua bước")

    assert "Cụm trưởng: Cục Hải quan" in hall.text
    assert "Cụm phó: Cục Thống kê" in hall.text


async def test_a_head_in_office_by_mistake_hands_over_on_the_day_after_the_new_election(stage):
    successor = await stage.joins("Kho bạc")
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    await stage.later(days=(date(2027, 1, 4) - get_local_date(stage.clock())).days)
    hall.phone = successor
    await successor.tap_data("results.show:1")

    await hall.tap("Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại")
    hall.votes.cast_all(hall.open_motions[0].id, *YES)
    await stage.later(days=3, hours=8)

    first, second = (term for term in stage.rows(OfficeTerm, office="head") if term.motion_id)
    assert (first.to_on, second.from_on) == (date(2027, 1, 7), date(2027, 1, 8))
    assert second.unit_id == hall.votes.unit("Hải quan")


async def test_a_new_vote_in_which_too_few_take_part_changes_nothing_and_is_no_task(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    await hall.phone.tap_data("results.show:1")
    await hall.tap("Bầu lại", "ghi nhầm phiếu", "Mở bầu lại")
    hall.votes.cast_all(hall.open_motions[0].id, "no")
    await stage.later(days=3, hours=8)

    assert list_elected_heads(stage) == [hall.votes.unit("Kho bạc")]
    await hall.phone.send("/start")
    usual_action = hall.action
    assert "biểu quyết lại" not in usual_action
    await hall.phone.tap_data(f"rollcall.minutes:{hall.meeting.id}")
    minutes = words(hall.phone.files[-2][1])
    await hall.phone.tap_data(f"results.show:{stage.rows(Motion, replaces_id=1)[0].id}")
    for text in (hall.text, minutes):
        assert "Kết quả biểu quyết lần trước vẫn có hiệu lực." in text
        assert "Chủ trì nêu lý do: “Có phiếu bỏ nhầm" in text
    await hall.tap("bỏ phiếu lại")
    await hall.phone.send("/start")
    assert hall.action == usual_action


@pytest.mark.parametrize("delay", [0, 10])
async def test_nobody_is_absent_while_the_meeting_is_closed(stage, delay):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    stage.clock.advance(timedelta(minutes=30))
    hall.votes.by(resume_meeting, hall.meeting.id)
    stage.clock.advance(timedelta(minutes=delay))
    hall.votes.by(mark_unit_present, hall.meeting.id, hall.votes.unit("Kho bạc"), 1)
    await hall.phone.tap_data(f"rollcall.minutes:{hall.meeting.id}")

    minutes = words(hall.phone.files[-2][1])
    assert "vắng từ" not in minutes
    assert ("điểm danh lại lúc" in minutes) is bool(delay)


async def test_a_reminder_of_a_new_vote_is_no_main_button_while_it_would_be_refused(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    await hall.phone.tap_data("results.show:1")
    await hall.tap("Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại")
    turnout = hall.card.route
    await hall.tap("Bỏ phiếu", "Đồng ý", "Xác nhận")
    await hall.phone.tap_data(turnout)

    await hall.follow("Nhắc đơn vị")

    assert [x for row in hall.card.screen["rows"] for x in row if x.get("style") == "primary"] == []


async def test_the_hall_is_not_led_to_the_honours_while_a_score_is_being_corrected(stage):
    hall = await reach_honours(stage, percents=DISTINCT)
    head = actor(hall.phone)
    stage.do(
        lambda s: ask_correction(
            s, head, 3, "I.1.1", "50", "cộng nhầm", stage.clock(), exchange_id=None
        )
    )
    await hall.show()

    assert "Đề nghị sửa bảng điểm đang chờ xác nhận" in hall.text
    assert "Mở bình xét" in str(hall.card.screen["rows"])
    await hall.follow("Xem đề nghị")
    await hall.tap("Rút yêu cầu")
    await hall.show()
    assert "Mở bình xét" in hall.action


async def test_a_corrected_name_is_also_corrected_among_those_who_attended(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    wrong = actor(hall.phone).name
    await close(hall)
    await hall.phone.tap_data("people.show:1")

    steps = ("Cục Thuế", wrong, "Sửa họ tên", Typed("Lê Thị Đúng"), "Đúng, sửa họ tên")
    await count_taps(hall.phone, *steps)

    for paper in await read_papers(hall):
        assert (wrong in paper, "Lê Thị Đúng" in paper) == (False, True)


async def test_a_conference_is_reopened_on_its_day_and_the_minutes_say_so(stage):
    hall = await begin_election(stage)
    await hall.tap("Cả chương trình", "Bế mạc")
    assert any("Chưa xong: Bầu Cụm trưởng" in label for label in hall.phone.buttons)
    assert hall.action == "Họp tiếp"
    await hall.tap("Bế mạc dù còn 2 việc chưa xong")

    assert await repair(hall, "Mở lại cuộc họp", "Mở lại cuộc họp") == 2
    # The page puts the question into its text field.
    roll_call = "Điểm danh (bước 1/4)" if stage.by_page else "Đơn vị nào vắng?"
    assert roll_call in hall.text
    await hall.follow("Có mặt đủ 8")

    await elect(hall, "Kho bạc")
    minutes, _ = await close(hall)
    assert "chủ trì mở lại hội nghị để họp tiếp" in minutes
    assert list_elected_heads(stage) == [hall.votes.unit("Kho bạc")]
    stage.clock.advance(timedelta(days=1))
    await hall.show()
    assert "Mở lại cuộc họp" not in hall.phone.buttons


async def test_a_skipped_election_of_the_deputy_is_named_alone_and_stays_skipped(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")

    await hall.tap("Bỏ qua bước")
    assert "Đã bỏ qua bước: Bầu Cụm phó." in hall.text
    await hall.tap("Cả chương trình")
    assert "Xong một phần" in str(hall.card.screen)
    await hall.tap("Bế mạc", "Bế mạc dù còn")

    assert "Đã bỏ qua: Bầu Cụm phó\nChưa xong: Ký giao ước năm 2027" in hall.text
    await hall.tap("Mở lại cuộc họp")
    assert "Đã bỏ qua: Bầu Cụm phó\nChưa xong: Ký giao ước năm 2027" in hall.text


async def test_no_screen_leads_back_to_chairing_a_closed_conference(stage):
    hall = await begin_election(stage)
    await close(hall)

    for label in ("hồ sơ", "Cả chương trình"):
        await hall.show()
        await hall.tap(label)
        assert [offered for offered in hall.phone.buttons if BACK in offered] == []


async def test_a_reopened_conference_is_closed_on_a_later_day(stage):
    hall = await begin_election(stage)
    await close(hall)
    await hall.phone.send("mở lại hội nghị")
    assert hall.card.route.startswith("chair.reopening")
    await hall.tap("Mở lại cuộc họp")
    stage.clock.advance(timedelta(days=20))

    await hall.phone.send("/start")
    await hall.tap("Bế mạc cuộc họp")
    assert any("Bế mạc dù còn" in label for label in hall.phone.buttons)
    await hall.phone.send("/start")
    await hall.phone.send("điều hành hội nghị")
    await hall.tap("Cả chương trình", "Bế mạc", "Bế mạc dù còn")

    assert "Đã bế mạc" in hall.text


async def test_the_name_of_the_way_back_is_not_taken_for_a_question(stage):
    hall = await begin_election(stage)
    await hall.tap("Biểu quyết nhanh")
    await hall.phone.send("điều hành cuộc họp")

    assert hall.card.route.startswith("chair.show")


async def test_the_score_table_names_a_request_only_while_it_waits(stage):
    hall = await reach_honours(stage, percents=DISTINCT)
    deputy, head = await join_deputy(stage), actor(hall.phone)
    stage.do(
        lambda s: ask_correction(
            s, head, 3, "I.1.1", "50", "cộng nhầm", stage.clock(), exchange_id=None
        )
    )
    await hall.phone.tap_data("ranking.show:1:0")
    assert "Đề nghị sửa bảng điểm đang chờ" in hall.text

    await deputy.tap_data("agreeing.second:1")
    await deputy.tap("Xác nhận")
    await hall.phone.tap_data("ranking.show:1:0")
    assert "Đề nghị sửa bảng điểm đang chờ" not in hall.text


async def test_the_programme_tells_a_cancelled_vote_from_an_ended_one(stage):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")
    hall.votes.by(void_vote, hall.open_motions[0].id, "Mở nhầm")
    await hall.show()
    await hall.tap("Cả chương trình")

    assert "Không có giá trị" in str(hall.card.screen)
    assert "Đã kết thúc" not in str(hall.card.screen)
