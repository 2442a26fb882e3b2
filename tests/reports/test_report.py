"""Units' reports on the year: in words or as a file, owed by the calendar, read by the head."""

from datetime import timedelta

import pytest

from models.honours.actions import honours
from models.people import access
from models.people.tables import Role
from models.reports.actions.report import hand_in, set_report_part
from models.reports.refusals import ReportEmpty
from models.reports.tables import UnitReport
from models.scoring.tables import PeriodCode
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.year.queries.half_years import HalfYear
from tests.databases import OTHER_CLUSTER
from tests.documents.sample_files import EXE, docx
from tests.reports.report_helpers import YEAR_END, cluster_in, opens
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import store_issued_calendar


def does(stage, head, act, *args):
    """The head does something behind the screens."""
    key = (cluster_in(stage), 2026)

    def work(session):
        now = stage.clock()
        me = access.find_actor(session, head.user_id, get_local_date(now))
        return act(session, me, *key, *args, now)

    return stage.do(work)


async def test_a_unit_that_owes_its_report_writes_it_and_the_head_reads_it(either_stage):
    stage = either_stage
    officer, head = await stage.joins("Kho bạc", Role.OFFICER), await stage.head()
    does(stage, head, store_issued_calendar)
    await stage.later(seconds=1)
    await officer.send("/start")
    await officer.tap("Báo cáo tổng kết năm 2026")

    assert "Chưa nộp" in officer.card
    assert "Hạn: 23:59 ngày 13/11/2026" in officer.card

    await officer.enter("Thu ngân sách đạt 105% dự toán.\nGiải ngân đạt 98%.")
    await officer.tap("Điểm nổi bật")
    await officer.enter("Mô hình “Kho bạc số”")
    await officer.tap("Nộp báo cáo")
    await officer.send("/start")

    assert not any("Báo cáo" in label for label in officer.buttons)

    await opens(head, stage)
    assert "1/8 đơn vị đã nộp" in head.card
    assert "Cục Hải quan · ⏳ Chưa nộp" in head.buttons

    await head.tap("Kho bạc")
    await head.tap("Kết quả")
    assert "Giải ngân đạt 98%." in head.card

    await head.tap("Quay lại báo cáo")
    await head.tap("Word")
    assert head.files[-1][0] == "bao-cao_kho-bac-nha-nuoc-tinh_2026.docx"

    await opens(head, stage)
    await head.tap("Nhắc 7 đơn vị")
    assert "Báo cáo tổng kết năm 2026" in head.text, "the head's own unit is one of them"


async def test_a_finished_file_is_the_report_and_what_cannot_be_read_is_none(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    await opens(officer, stage)
    await officer.send_file("bao-cao.exe", EXE)

    assert "Chưa nộp" in officer.card

    content = docx()
    await officer.send_file("Báo cáo tổng kết.docx", content)
    assert "✅ Đã nộp báo cáo: Báo cáo tổng kết.docx" in officer.card

    await officer.tap("Mở tệp")
    assert officer.files[-1] == ("Báo cáo tổng kết.docx", content)

    await officer.tap("Bỏ tệp")
    assert "Chưa nộp" in officer.card
    assert [row.verb for row in stage.rows(Audit)][-2:] == ["handed in", "file removed"]


@pytest.mark.telegram  # a page keeps what was typed in its field
async def test_the_report_can_be_changed_until_the_dossier_has_been_sent(stage):
    officer, head = await stage.joins("Kho bạc", Role.OFFICER), await stage.head()
    await opens(officer, stage)
    await officer.enter("Thu ngân sách đạt 105% dự toán.")
    await officer.tap("Nộp báo cáo")
    await officer.tap("Kết quả")
    await officer.enter("Thu ngân sách đạt 107% dự toán.")
    await officer.tap("Khó khăn")
    stage.clock.advance(timedelta(days=30))
    assert does(stage, head, honours.forward_proposals, get_local_date(stage.clock())) == 0
    await officer.send("Thiếu biên chế.")

    assert "Hồ sơ của năm đã gửi ngày 09/12/2026" in officer.card
    assert "Thiếu biên chế." in [post.data.get("text") for post in officer.posts]  # nothing is lost
    [row] = stage.rows(UnitReport)
    assert (row.results, row.difficulties) == ("Thu ngân sách đạt 107% dự toán.", "")
    assert "Ngày gửi hồ sơ: 09/12/2026" in officer.card, "it says why nothing is asked"


@pytest.mark.telegram  # a page takes it in one field
async def test_a_long_text_that_comes_in_several_messages_is_one_part(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    pasted = [f"{n}. {'Kết quả thu ngân sách. ' * 150}".strip() for n in (1, 2, 3)]
    await opens(officer, stage)
    for part in pasted:
        await officer.enter(part)

    assert stage.rows(UnitReport)[0].results == "\n".join(pasted)

    await officer.tap("Kết quả")
    seen = officer.card
    while "▶️" in officer.buttons:
        await officer.tap("▶️")
        seen += officer.card
    assert seen.count("sách.") == 3 * 150


async def test_only_the_offices_read_what_other_units_report(stage):
    writer, other = await stage.joins("Kho bạc"), await stage.joins("Cục Hải quan")
    stranger = await stage.joins("Kho bạc", cluster=OTHER_CLUSTER)
    await opens(writer, stage)
    await writer.enter("Nợ đọng giảm 12% so với năm trước.")
    unit = stage.rows(UnitReport)[0].unit_id
    for phone in (other, stranger):
        await phone.tap_data(f"report.show:{cluster_in(stage)}:{YEAR_END}:{unit}")
        await phone.tap_data(f"report.part:{cluster_in(stage)}:{YEAR_END}:{unit}:results")

        assert "Nợ đọng" not in phone.text


async def test_on_a_page_all_parts_are_one_form_that_keeps_what_is_refused(stage):
    stage.by_page = "Kho bạc"
    officer, head = await stage.joins("Kho bạc", Role.OFFICER), await stage.head()
    await opens(officer, stage)
    await officer.tap("Kết quả")
    await officer.send("Đạt 105%")

    assert "Đạt 105%" in officer.tree.text_content()

    await officer.tap("Kết quả")
    does(stage, head, honours.forward_proposals, get_local_date(stage.clock()))
    await officer.send("Đạt 107%")

    assert "Hồ sơ của năm đã gửi" in officer.card
    assert "Đạt 107%" in officer.tree.text_content()


def test_a_report_is_handed_in_only_with_its_results(flat):
    head = SessionDriver(flat)
    report = (HalfYear(head.cluster_id, 2026, PeriodCode.YEAR_END), head.units()[0][0])
    with pytest.raises(ReportEmpty):
        head.by(hand_in, *report)

    head.by(set_report_part, *report, "results", "Hoàn thành kế hoạch năm")
    head.by(hand_in, *report)

    assert [row.handed_in_at for row in flat.rows(UnitReport)] == [flat.clock()]
