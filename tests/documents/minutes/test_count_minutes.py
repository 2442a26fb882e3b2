"""The minutes of a count: numbered once, the same for ever, in the form of the decree."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest
from docx import Document
from docx.oxml.ns import qn
from pypdf import PdfReader

from models.meetings.actions import rollcall
from models.meetings.queries.rollcall import load_roll_call
from models.people.refusals import NotForYou, NotYourCluster
from models.record.tables import IssuedPaper, RecordEntry
from models.voting.actions import counting, tie_break_lots
from models.voting.actions.counting import close_early
from models.voting.queries.outcome.minutes import count_minutes, load_minutes
from models.voting.refusals import NotClosed, StillOpen
from models.voting.rules.motion import PLURALITY, MotionKind, TieStep, VotingForm
from models.voting.tables import MotionState, PaperCount
from tests.databases import OTHER_CLUSTER
from tests.documents.minutes.count_minutes_helpers import EN, VI, numbered, said_in, state_of
from tests.documents.minutes.minutes_helpers import split_annex, words
from tests.documents.papers import HOSTILE, text_of
from tests.documents.rendering_helpers import (
    render_count_minutes_docx,
    render_count_minutes_pdf,
    render_minutes_docx,
    render_minutes_pdf,
)
from tests.meetings.meetings import living
from tests.meetings.rollcall_helpers import EIGHT, CalledMeeting, at
from tests.scoring.one_moment_helpers import together
from tests.voting.outcome.lots_helpers import DEPUTY, SOURCE, confirm, tied, with_offices
from tests.voting.preparing.agenda_helpers import in_order, locked
from tests.voting.sessions import USUAL, SessionDriver

RULES = replace(USUAL, source="Quy chế hoạt động của Cụm, Điều 9")


async def voted(sitting, *choices, unit="Kho bạc", **given):
    """A proposal that was voted on."""
    subject = {"unit": sitting.unit(unit), "honour": "CTD_CP"}
    motion = sitting.add(MotionKind.HONOUR, subject=subject, terms=RULES,
                         title="Đề nghị tặng Cờ thi đua của Chính phủ", **given)  # fmt: skip
    sitting.open(motion)
    sitting.cast_all(motion, *(choices or ["yes"] * 7 + ["no"]))
    await sitting.run_out(motion)
    return motion


# -- what they say --------------------------------------------------------------------------------


async def test_a_late_count_does_not_lengthen_the_time_of_the_vote(stage):
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open(motion)
    sitting.cast_all(motion, *["yes"] * 8)
    stage.clock.advance(timedelta(hours=3))
    await sitting.count()

    assert "từ 08:30 đến 09:30 ngày 09/11/2026" in said_in(sitting, numbered(sitting))


async def test_the_minutes_say_all_that_a_count_has_to_say(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY, secretary="Thống kê")
    await voted(sitting)
    paper = numbered(sitting)
    text = said_in(sitting, paper)

    (row,) = stage.rows(IssuedPaper)
    (entry,) = stage.rows(RecordEntry, kind="paper")
    assert json.loads(entry.body)["facts"] == {
        "number": 1, "code": "BB", "subject": f"session:{sitting.id}:count-minutes",
    }  # fmt: skip
    assert row.chain_head == entry.hash
    for part in (
        "HỘI ĐỒNG THI ĐUA - KHEN THƯỞNG TỈNH THANH HÓA",
        "CỤM THI ĐUA SỐ 10",
        "Số: 01/BB-CTĐ10",
        "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM",
        "Độc lập - Tự do - Hạnh phúc",
        "Thanh Hóa, ngày 09 tháng 11 năm 2026",
        "BIÊN BẢN",
        "Kiểm phiếu: Phiên bình xét năm 2026",
        "1. Thời gian biểu quyết: từ 08:30 đến 09:30 ngày 09/11/2026.",
        "3. Cụm trưởng: đồng chí Phạm Thanh Sơn, Cục trưởng, Cục Thuế Thanh Hóa.",
        "4. Thư ký: đồng chí ",
        "Tất cả phiếu được mở một lần",
        "1. Đề nghị tặng Cờ thi đua của Chính phủ\nHình thức: bỏ phiếu kín.",
        (
            "Số liệu kiểm phiếu: Đơn vị có quyền biểu quyết: 8; phiếu phát ra: 8; "
            "phiếu thu về: 8; phiếu hợp lệ: 8; phiếu không hợp lệ: 0."
        ),
        "Số đơn vị tham gia: 8/8, tối thiểu 6.",
        (
            "Tỷ lệ quy định: ít nhất 6 phiếu, tức từ 70% trở lên trong tổng số 8 đơn vị có quyền "
            "biểu quyết (căn cứ: Quy chế hoạt động của Cụm, Điều 9)."
        ),
        (
            "Kết luận: Cụm thi đua số 10 đề nghị tặng Cờ thi đua của Chính phủ cho Kho "
            "bạc Nhà nước tỉnh."
        ),
        "CỤM TRƯỞNG",
        "THƯ KÝ",
        "Nơi nhận:",
        "- Lưu: VT, hồ sơ cuộc họp.",
    ):
        assert part in text
    mark = f"nhật ký năm 2026 đến mục số {entry.seq}; mã đối chiếu: {entry.hash[:16]}."
    body, annex = split_annex(render_count_minutes_docx(state_of(sitting, paper), VI))
    assert mark in annex
    assert not any(sign in body for sign in ("≥", ">", entry.hash[:16]))
    assert "được tặng" not in text
    assert "Người kiểm phiếu" not in text
    assert "MINUTES" in said_in(sitting, paper, EN)


async def test_the_table_and_the_page_keep_the_form(stage):
    sitting = SessionDriver(stage)
    await voted(sitting)
    document = Document(
        BytesIO(render_count_minutes_docx(state_of(sitting, numbered(sitting)), VI))
    )
    rows = [[cell.text for cell in row.cells] for row in document.tables[1].rows]
    section = document.sections[0]

    assert rows == [
        ["STT", "Nội dung lựa chọn", "Số phiếu", "Tỷ lệ"],
        ["1", "Đồng ý", "7", "87,5%"],
        ["2", "Không đồng ý", "1", "12,5%"],
        ["3", "Không có ý kiến", "0", "0%"],
    ]
    assert document.styles["Normal"].font.name == "Times New Roman"
    assert section.left_margin.cm == pytest.approx(3, abs=0.01)
    assert section.different_first_page_header_footer
    assert section.header._element.findall(f".//{qn('w:fldSimple')}")


async def test_signatures_side_by_side_stand_on_one_line(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY, secretary="Thống kê")
    await voted(sitting)
    document = Document(
        BytesIO(render_count_minutes_docx(state_of(sitting, numbered(sitting)), VI))
    )
    left, right = document.tables[-1].rows[0].cells

    assert left.paragraphs[len(right.paragraphs)].text == "Nơi nhận:"
    assert [cell.paragraphs[0].text for cell in (left, right)] == ["THƯ KÝ", "CỤM TRƯỞNG"]


async def test_the_pdf_says_the_same_and_is_the_same_each_time(stage):
    sitting = SessionDriver(stage)
    await voted(sitting)
    state = state_of(sitting, numbered(sitting))
    pdf = render_count_minutes_pdf(state, VI)
    stage.clock.advance(timedelta(days=3))
    again = state_of(sitting, state.paper.paper_id)

    for part in ("Số: 01/BB-CTĐ10", "Kết luận: Cụm thi đua số 10 đề nghị tặng",
                 "CỤM TRƯỞNG", state.checkpoint.hash[:16]):  # fmt: skip
        assert part in text_of(pdf)
    assert render_count_minutes_pdf(again, VI) == pdf


async def test_the_rounds_of_a_question_stand_together(stage):
    """Whatever was voted on in between."""
    sitting = SessionDriver(stage)
    await voted(sitting)
    state = state_of(sitting, numbered(sitting))
    (vote_result,) = state.results
    first = replace(vote_result, title="Bầu Cụm trưởng", next_round=9003)
    between = replace(vote_result, motion_id=9002, title="Nội dung khác")
    second = replace(first, motion_id=9003, round=2, next_round=0, form=VotingForm.OPEN)
    text = words(render_count_minutes_docx(replace(state, results=(first, between, second)), VI))
    order = [
        "1. Bầu Cụm trưởng",
        "Lần thứ 1\nHình thức: bỏ phiếu kín.",
        "Lần thứ 2\nHình thức: biểu quyết công khai.",
        "2. Nội dung khác",
    ]

    assert sorted(order, key=text.index) == order
    assert text.count("Bầu Cụm trưởng") == 1


async def test_few_valid_ballots_stay_untold_on_paper_too(stage):
    sitting = SessionDriver(stage)
    terms = replace(RULES, quorum=(1, 3))
    motion = sitting.add(title="Nội dung", terms=terms)
    sitting.open(motion)
    sitting.cast_all(motion, "yes", "yes", "no", "abstain")
    await sitting.run_out(motion)
    text = said_in(sitting, numbered(sitting))

    assert "Có dưới 05 phiếu hợp lệ" in text
    assert "Nội dung lựa chọn" not in text
    assert "phiếu thu về: 4." in text


@pytest.mark.parametrize("places", [(0, 0, 1, 1), (0, 0, 0, 1)])
async def test_withheld_figures_leave_open_whether_there_was_a_tie(stage, places):
    sitting = SessionDriver(stage)
    ties = (TieStep.SHARE,)
    terms = replace(RULES, quorum=(1, 3), preset=PLURALITY, thresholds=(), ties=ties)
    options = sitting.unit_options("Kho bạc", "Hải quan")
    motion = sitting.add(MotionKind.CHOICE, title="Chọn một", options=options, terms=terms)
    sitting.open(motion)
    keys = [option["key"] for option in sitting.motion(motion).options]
    sitting.cast_all(motion, *(keys[place] for place in places))
    await sitting.run_out(motion)
    text = said_in(sitting, numbered(sitting))

    assert "Khi bằng phiếu: 1) " in text
    assert "Trường hợp bằng phiếu" not in text


async def test_paper_ballots_name_their_tellers(stage):
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.PAPER, title="Bầu")
    sitting.open(motion)
    numbers = {"issued": 7, "collected": 7, "invalid": 1, "written": 0, "option:yes": 6,
               "option:no": 0, "option:abstain": 0}  # fmt: skip

    units = {name: sitting.unit(name) for name in ("Kho bạc", "Hải quan")}

    def count(session):
        for name, unit in units.items():
            person = sitting.actor(session, name).person_id
            session.add(PaperCount(motion_id=motion, person_id=person, numbers=numbers,
                                   unit_id=unit, at=stage.clock()))  # fmt: skip

    stage.do(count)
    stage.do(lambda s: close_early(s, stage.keys, sitting.actor(s, "Cục Thuế"), motion,
                                   stage.clock()))  # fmt: skip
    text = said_in(sitting, numbered(sitting))

    assert ". Người kiểm phiếu giấy: đồng chí " in text
    assert "phiếu phát ra: 7; phiếu thu về: 7; phiếu hợp lệ: 6; phiếu không hợp lệ: 1" in text
    assert text.count("NGƯỜI KIỂM PHIẾU") == 2
    assert "2. Cụm trưởng: đồng chí Phạm Thanh Sơn" in text
    assert "từ xa" not in text
    assert "tổ trưởng" not in text.lower()
    assert "hai người của hai đơn vị khác nhau" in text


async def test_nobody_signs_on_a_page_without_what_they_sign(stage):
    sitting = SessionDriver(stage)
    await voted(sitting)
    state = state_of(sitting, numbered(sitting))
    teller = replace(state.head, name="Trịnh Tiến Khánh")
    for times in range(1, 8):
        long = replace(state, results=state.results * times, tellers=(teller, teller))
        pages = [page.extract_text() for page in PdfReader(
            BytesIO(render_count_minutes_pdf(long, VI))).pages]  # fmt: skip

        (signed,) = (page for page in pages if "Biên bản được lập" in page)
        assert "Kết luận:" in signed, times
        assert signed.count("NGƯỜI KIỂM PHIẾU") == 2, times


async def test_hostile_names_and_many_votes_are_set(stage):
    sitting = SessionDriver(stage)
    motions = [sitting.add(title=f"{name} {name}", terms=RULES) for name in HOSTILE]
    sitting.open()
    await sitting.run_out(motions[0])
    state = state_of(sitting, numbered(sitting))
    state = replace(state, results=state.results * 6)

    assert "<A & B> <A & B>\n" in words(render_count_minutes_docx(state, VI))
    assert "42. " in text_of(render_count_minutes_pdf(state, VI))


# -- the number -----------------------------------------------------------------------------------


async def test_two_presses_give_one_number(stage):
    head = await stage.joins("Cục Thuế")
    sitting = SessionDriver(stage)
    await voted(sitting)
    await stage.later(seconds=5)
    await head.tap("Xem kết quả")
    await head.tap("Tất cả kết quả")
    await head.tap("Biên bản kiểm phiếu")
    data = head.data("Lập biên bản, cấp số")
    await head.tap("Lập biên bản, cấp số")
    await head.tap_data(data)

    assert [row.number for row in stage.rows(IssuedPaper)] == [1]
    assert "Số 01/BB-CTĐ10" in living(head)
    names = [name for name, _ in head.files]
    assert {
        "bien-ban-kiem-phieu_cum-thi-dua-so-10_2026-01.docx",
        "bien-ban-kiem-phieu_cum-thi-dua-so-10_2026-01.pdf",
    } <= set(names)
    await head.tap("Số 01 (Word)")
    assert head.files[-1][0] == "bien-ban-kiem-phieu_cum-thi-dua-so-10_2026-01.docx"
    await head.tap("PDF")
    assert head.files[-1][1].startswith(b"%PDF")


async def test_a_member_reads_the_minutes_but_numbers_none(stage):
    member = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    await voted(sitting)
    with pytest.raises(NotForYou):
        numbered(sitting, who="Kho bạc")
    numbered(sitting)
    await stage.later(seconds=5)
    await member.tap("Xem kết quả")
    await member.tap("Tất cả kết quả")
    await member.tap("Biên bản kiểm phiếu")
    await member.tap("PDF")

    assert member.files[-1][0] == "bien-ban-kiem-phieu_cum-thi-dua-so-10_2026-01.pdf"
    assert not any("Lập biên bản" in label for label in member.buttons)


async def test_the_series_goes_on_and_begins_anew_each_year(stage):
    first, second = SessionDriver(stage), SessionDriver(stage)
    for sitting, unit in ((first, "Kho bạc"), (second, "Hải quan")):
        await voted(sitting, unit=unit)
        numbered(sitting)
    numbered(first)
    january = datetime(2026, 12, 31, 17, tzinfo=UTC)

    def next_year(session):
        me = first.actor(session, "Cục Thuế")
        made = [
            counting.number_paper(session, me, first.cluster_id_in(session), 2026, code,
                                        f"thing:{code}", january)
            for code in ("BB", "BB", "TTr")
        ]  # fmt: skip
        return [(paper.year, paper.code, paper.number) for paper in made]

    assert stage.do(next_year) == [(2027, "BB", 1), (2027, "BB", 1), (2027, "TTr", 1)]
    rows = [(row.year, row.number) for row in stage.rows(IssuedPaper, code="BB")]
    assert rows == [(2026, 1), (2026, 2), (2027, 1)]


@pytest.mark.in_ci
async def test_minutes_are_not_numbered_until_the_votes_have_ended(stage):
    sitting = SessionDriver(stage)
    with pytest.raises(NotClosed):
        numbered(sitting)
    motion = sitting.add()
    with pytest.raises(NotClosed):
        numbered(sitting)
    sitting.open(motion)
    with pytest.raises(StillOpen):
        numbered(sitting)
    assert not stage.rows(IssuedPaper)
    await sitting.run_out(motion)
    assert sitting.motion(motion).state is MotionState.VOID
    assert "không đủ 2/3 số đơn vị tham gia" in said_in(sitting, numbered(sitting))


async def test_another_cluster_reads_no_minutes(stage):
    sitting = SessionDriver(stage)
    await voted(sitting)
    paper = numbered(sitting)
    other = SessionDriver(stage, cluster=OTHER_CLUSTER, head="Liên minh")

    for number in (paper, 10**8):
        with pytest.raises(NotYourCluster):
            stage.do(lambda s, number=number: count_minutes(
                s, other.actor(s, "Liên minh"), number))  # fmt: skip


async def test_later_results_get_minutes_of_their_own(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY)
    motion = await tied(sitting)
    first = numbered(sitting)
    before = render_count_minutes_pdf(state_of(sitting, first), VI)
    stage.clock.advance(timedelta(hours=1))
    assert numbered(sitting) == first
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")
    stage.clock.advance(timedelta(hours=1))
    confirm(sitting, motion)
    stage.clock.advance(timedelta(hours=1))
    second = numbered(sitting)

    assert second != first
    assert [row.number for row in stage.rows(IssuedPaper)] == [1, 2]
    assert render_count_minutes_pdf(state_of(sitting, first), VI) == before
    text = said_in(sitting, second)
    assert "Biên bản này bổ sung" in text
    assert f"Nguồn số: {SOURCE}; số rút được: 12345." in text
    _, annex = split_annex(render_count_minutes_docx(state_of(sitting, second), VI))
    assert "Bốc thăm “Chọn hai”: mã cam kết " in annex
    assert "cần bốc thăm" in said_in(sitting, first)


def test_two_sessions_numbered_at_one_moment_get_two_numbers(pg_flat):
    sittings = [SessionDriver(pg_flat), SessionDriver(pg_flat)]
    for sitting in sittings:
        motion = sitting.add()
        sitting.open(motion)
        sitting.cast_all(motion, *["yes"] * 8)
        sitting.close_early(motion)

    def work(sitting):
        return lambda session: counting.number_count_minutes(
            session, sitting.actor(session, "Cục Thuế"), sitting.id, pg_flat.clock()
        )

    together(pg_flat, *map(work, sittings))
    assert sorted(row.number for row in pg_flat.rows(IssuedPaper)) == [1, 2]


# -- the minutes of the meeting -------------------------------------------------------------------


def test_a_meetings_minutes_hold_what_it_resolved(flat):
    meeting = CalledMeeting(flat).opened()
    meeting.comes("Kho bạc", -5)
    flat.clock.advance(EIGHT - flat.clock())
    sitting = SessionDriver(flat, meeting_id=meeting.id)
    subject = {"unit": sitting.unit("Kho bạc"), "honour": "CTD_CP"}
    motion = sitting.add(MotionKind.HONOUR, subject=subject, title="Đề nghị tặng Cờ thi đua")
    sitting.open(motion)
    sitting.cast_all(motion, *["yes"] * 7, "no")
    sitting.close_early(motion)
    meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(210))

    def work(session):
        me = meeting.actor(session, "Cục Thuế")
        return load_minutes(session, load_roll_call(session, me, meeting.id, at(0).date()))

    state = flat.do(work)
    text, annex = split_annex(render_minutes_docx(state, VI))
    last = flat.rows(RecordEntry)[-1]
    for part in (
        "III. KẾT QUẢ BIỂU QUYẾT\nHình thức: bỏ phiếu kín.",
        (
            "1. Cụm thi đua số 10 đề nghị tặng Cờ thi đua của Chính phủ cho Kho bạc Nhà "
            "nước tỉnh, với 7/8 phiếu đồng ý, đạt 87,5%. Không đồng ý: 1 phiếu.\n"
        ),
    ):
        assert part in text
    assert f"đến mục số {last.seq}; mã đối chiếu: {last.hash[:16]}." in annex
    assert last.hash[:16] not in text
    pdf = text_of(render_minutes_pdf(state, VI, flat.clock()))
    assert "III. KẾT QUẢ BIỂU QUYẾT" in pdf
    assert pdf.count(last.hash[:16]) == 1


async def test_a_year_end_meetings_minutes_hold_the_agreed_points(stage):
    head = await stage.joins("Cục Thuế")
    meeting = CalledMeeting(stage).opened()
    data = f"rollcall.minutes:{meeting.id}"
    await head.tap_data(data)
    before = words(head.files[-2][1])
    locked(stage, answers=in_order(8))
    await head.tap_data(data)
    after = words(head.files[-2][1])

    assert "ĐIỂM THỐNG NHẤT" not in before
    assert "III. ĐIỂM THỐNG NHẤT\n" in after, "no honour has been voted on yet"
