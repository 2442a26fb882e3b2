"""A conference hands the head's office on by rotation, without an election."""

from datetime import timedelta

import pytest

from handlers.documents.paper.letterhead import Letterhead
from handlers.documents.paper_content import render_docx
from handlers.dossier.cluster_report import build_cluster_report_paper
from models.dossier.queries.cluster_report import load_cluster_report
from models.elections.actions.succession import name_successor
from models.elections.refusals import ElectionFirst
from models.elections.tables import Handover
from models.people.refusals import NotForYou
from models.people.tables import OfficeTerm
from models.scoring.tables import PeriodCode
from models.voting.rules.motion import MotionKind
from models.year.queries.half_years import HalfYear
from tests.documents.dossier.cluster_report_helpers import read
from tests.documents.papers import VI
from tests.late_starter.late_starter_helpers import read_word
from tests.meetings.meetings import HEAD, STARTS, Gathering, living
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.conference.chairing import Hall
from tests.voting.conference.sitting_helpers import score_units
from tests.zalo.zalo_chat_helpers import join_without_page

ROTATION = "Luân phiên, không bầu"
NEXT = "Hải quan"


async def reach_election(stage):
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    return hall


async def rotate(hall, unit=NEXT):
    await hall.tap(ROTATION, unit)
    await hall.follow("Ghi nhận nhiệm kỳ")


def read_minutes(hall):
    *_, minutes = (x for x in hall.phone.files if "bien-ban" in x[0] and x[0].endswith(".docx"))
    return read_word(minutes[1])


def read_report(hall):
    report = hall.meeting.by(load_cluster_report, HalfYear(1, 2026, PeriodCode.YEAR_END))
    paper = build_cluster_report_paper(
        report, Letterhead("Cụm 10"), None, None, VI, mid_year=None, own=None
    )
    return "\n".join(read(render_docx(paper, VI))[0])


def list_next_holders(stage, office):
    return [x.unit_id for x in stage.rows(OfficeTerm, office=office) if x.from_on.year == 2027]


async def test_minutes_and_report_name_the_successor_and_claim_no_election(either_stage):
    hall = await reach_election(either_stage)
    await rotate(hall)
    assert "Cụm phó năm 2027" in hall.text
    assert ROTATION not in hall.phone.buttons

    await hall.tap("Bỏ qua bước", "Bỏ qua bước")
    await hall.follow("Bế mạc")

    minutes, report = read_minutes(hall), read_report(hall)
    assert "Hải quan Thanh Hóa đảm nhận nhiệm vụ Cụm trưởng năm 2027, không qua bầu cử." in minutes
    assert "Năm 2027, Cục Hải quan Thanh Hóa là Cụm trưởng." in report
    assert (minutes.lower().count("bầu"), report.lower().count("bầu")) == (1, 0)
    assert [row.incoming_id for row in either_stage.rows(Handover)] == [hall.meeting.unit(NEXT)]


async def test_minutes_give_the_day_of_a_successor_recorded_after_the_meeting(stage):
    hall = await reach_election(stage)
    stage.clock.advance(timedelta(days=4))
    await hall.show()
    await rotate(hall)

    await hall.tap("Bỏ qua bước", "Bỏ qua bước")
    await hall.follow("Bế mạc")

    assert "không qua bầu cử (ghi nhận ngày 19/12/2026)." in read_minutes(hall)


async def test_the_deputy_is_still_elected_and_the_closing_records_her_term(stage):
    hall = await reach_election(stage)
    await rotate(hall)
    await hall.open_free_election()
    (vote,) = hall.open_motions
    assert vote.kind is MotionKind.DEPUTY
    assert hall.meeting.unit(NEXT) not in [option["unit_id"] for option in vote.options]

    await hall.vote(*[vote.options[-1]["key"]] * 8)
    await hall.tap("Bỏ qua bước")
    await hall.follow("Bế mạc")

    assert list_next_holders(stage, "head") == [hall.meeting.unit(NEXT)]
    assert list_next_holders(stage, "deputy") == [vote.options[-1]["unit_id"]]
    assert "không biểu quyết" not in read_minutes(hall)
    assert f"là Cụm trưởng; {vote.options[-1]['label']} được bầu" in read_report(hall)


async def test_a_successor_named_after_the_closing_leads_to_the_handover(stage):
    hall = await reach_election(stage)
    await hall.tap("Bỏ qua bước", "Bỏ qua bước")
    await hall.follow("Bế mạc")

    await hall.phone.tap_data("handover.show:1:2026")
    await hall.tap(NEXT, "Ghi nhận nhiệm kỳ")

    assert list_next_holders(stage, "head") == [hall.meeting.unit(NEXT)]
    assert hall.card.route == "handover.show:1:2026"


async def test_a_wrong_unit_is_withdrawn_at_the_same_step(stage):
    hall = await reach_election(stage)
    await rotate(hall)

    await hall.tap("Chọn nhầm đơn vị", "Hủy và chọn lại")
    assert list_next_holders(stage, "head") == []
    await hall.tap("Kho bạc")
    await hall.follow("Ghi nhận nhiệm kỳ")

    assert list_next_holders(stage, "head") == [hall.meeting.unit("Kho bạc")]


async def test_the_head_is_not_withdrawn_beside_the_nominees_for_deputy(stage):
    hall = await reach_election(stage)
    await rotate(hall)
    assert "handover.unnaming" in str(hall.card.screen)

    await hall.tap("Kho bạc")

    assert "Mở bầu Cụm phó" in hall.action
    assert "handover.unnaming" not in str(hall.card.screen)


async def test_the_head_names_her_successor_in_zalo(stage):
    (chat,) = await join_without_page(stage, HEAD)
    meeting = Gathering(stage)
    stage.clock.advance(STARTS - stage.clock())
    await stage.later(minutes=10)
    for words in ("MENU", "bắt đầu họp", "CÓ ĐỦ"):
        await chat.send(words)

    for label in ("Thêm", ROTATION, NEXT, "nhiệm kỳ"):
        await chat.choose(label)

    assert "Cụm phó năm 2027" in chat.last
    assert list_next_holders(stage, "head") == [meeting.unit(NEXT)]


async def test_hands_on_the_scores_that_await_their_witness_do_not_hold_it_up(stage):
    score_units(stage)
    hall = await reach_election(stage)
    await hall.follow("Trình bảng điểm")
    await hall.tap("Giơ tay")
    await hall.follow("Mở biểu quyết thông qua", "giơ tay đồng ý", "Kiểm phiếu")
    await hall.tap("Bỏ qua bước")

    await rotate(hall)

    assert list_next_holders(stage, "head") == [hall.meeting.unit(NEXT)]


async def test_neither_the_head_before_the_meeting_nor_a_chairing_deputy_names_one(stage):
    hall = Hall(stage, await stage.joins(DEPUTY))
    with pytest.raises(ElectionFirst):
        hall.meeting.by(name_successor, 1, 2026, hall.meeting.unit(NEXT), None)

    await hall.arrive()
    await hall.follow("chủ trì thay", "Có mặt đủ")

    assert "Cụm trưởng năm 2027" in hall.text
    assert ROTATION not in hall.phone.buttons
    with pytest.raises(NotForYou):
        hall.meeting.by(name_successor, 1, 2026, hall.meeting.unit(DEPUTY), None, who=DEPUTY)


@pytest.mark.parametrize(("head", "stays"), [(NEXT, True), (DEPUTY, False)])
async def test_the_read_back_names_a_deputy_only_if_one_stays(either_stage, head, stays):
    hall = await reach_election(either_stage)

    await hall.tap(ROTATION, head)
    read_back = living(hall.phone)
    await hall.follow("Ghi nhận nhiệm kỳ")

    assert (f"{DEPUTY} tiếp tục làm đơn vị phó" in read_back) is stays
    assert bool(list_next_holders(either_stage, "deputy")) is stays
