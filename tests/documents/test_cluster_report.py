"""The cluster's report on the year: drafted from what is known, dots for the rest."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from io import BytesIO

from docx import Document

from handlers.documents.paper.letterhead import letterhead_of
from handlers.voting.papers.cluster_report import cluster_report_docx
from models.people import access
from models.people.tables import EmulationYear, Role
from models.scoring.tables import PeriodCode
from models.shared.days import local_date
from models.voting.queries.cluster_report import cluster_report
from models.year.actions import agreement, practice
from models.year.queries.report import Half
from models.year.rules.agreement import read_contents
from tests.papers import VI
from tests.scoring.score_tables import score_table
from tests.year.test_report import YEAR_END, cluster_in, opens

TOLD = practice.ToTell("x", "Thuế điện tử", "Nộp qua mạng.", "Giảm 30% thời gian.")


def read(content):
    """Paragraphs, and the tables' rows as lists."""
    found = Document(BytesIO(content))
    tables = [[[cell.text for cell in row.cells] for row in each.rows] for each in found.tables]
    return [each.text for each in found.paragraphs], tables


async def test_the_head_gets_a_draft_that_invents_nothing(stage):
    officer, head = await stage.joins("Kho bạc", Role.OFFICER), await stage.head()
    await opens(officer, stage)
    await officer.send("Thu ngân sách đạt 105% dự toán.")
    await officer.tap("Nộp báo cáo")
    await opens(head, stage)
    await head.tap("Dự thảo báo cáo")
    name, content = head.files[-1]
    lines, _ = read(content)

    assert name == "bao-cao-tong-ket_cum-thi-dua-so-10_2026.docx"
    assert "Kho bạc Nhà nước tỉnh: Thu ngân sách đạt 105% dự toán." in lines
    assert "Cục Hải quan Thanh Hóa: …… …… …… ……" in lines
    after = lines[lines.index("IV. CHẤM ĐIỂM, BÌNH XÉT, KHEN THƯỞNG") + 1 :]
    assert after[:3] == ["\t"] * 3, "dotted lines"

    await officer.tap_data(f"report.draft:{cluster_in(stage)}:{YEAR_END}")
    assert not officer.files


async def test_points_of_two_years_good_practices_and_the_next_tasks_stand_in_it(stage):
    head = await stage.head()
    half = Half(cluster_in(stage), 2026, PeriodCode.YEAR_END)

    def work(session):
        now = stage.clock()
        me = access.actor(session, head.user_id, local_date(now))
        practice.tell(session, me, half.cluster_id, TOLD, now)
        year = session.get_one(EmulationYear, (half.cluster_id, half.year))
        year.theme = "Đoàn kết, sáng tạo"
        next_one = (half.cluster_id, half.year + 1, "x", read_contents("Trồng cây | cây | 500"))
        agreement.put_up(session, me, *next_one, now + timedelta(days=9), now)
        paper_head = letterhead_of(session, half.cluster_id, local_date(now), "BC")
        return cluster_report(session, me, half, now), paper_head

    now = score_table(2)
    first = replace(now.rows[0], final=Decimal(900))
    before = replace(now, rows=(replace(first, final=Decimal("890.5")),))
    now = replace(now, rows=(first, now.rows[1]))
    lines, tables = read(cluster_report_docx(*stage.do(work), now, before, VI))
    [scores] = [each for each in tables if each[0][0] == "Hạng"]

    assert scores[0][2:5] == ["Năm 2025", "Năm 2026", "Tăng, giảm"]
    assert scores[1][2:5] == ["890,50", "900,00", "+9,50"]
    assert scores[2][2] == "–"
    assert "Thuế điện tử (Cục Thuế): Giảm 30% thời gian." in lines
    assert "Chủ đề thi đua của năm: “Đoàn kết, sáng tạo”." in lines
    tasks = lines.index("VII. PHƯƠNG HƯỚNG, NHIỆM VỤ THỜI GIAN TỚI") + 1
    assert lines[tasks : tasks + 2] == [
        "Nội dung giao ước thi đua năm 2027:",
        "1. Trồng cây: 500 cây",
    ]
