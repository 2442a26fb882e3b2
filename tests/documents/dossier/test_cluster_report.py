"""The cluster's report on the year: written from what is known, and of nothing else."""

import re
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from types import SimpleNamespace

import pytest
from sqlalchemy import delete

from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.paper_content import render_docx
from handlers.dossier.cluster_report import build_cluster_report_paper
from handlers.dossier.cluster_report_scores import _compare_means, to_sentence_case
from models.dossier.queries.cluster_report import load_cluster_report
from models.movements import actions as movement
from models.movements.rules import MovementPlan
from models.people import access
from models.people.tables import EmulationYear, Office, OfficeTerm, Role
from models.pledges.actions import agreement, goal
from models.pledges.queries.goal import load_goals
from models.pledges.rules.agreement import read_contents
from models.pledges.tables import Agreement
from models.practices import actions as practice
from models.reports.actions import report
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.year.queries.half_years import HalfYear
from tests.documents.dossier.cluster_report_helpers import TOLD, read
from tests.documents.papers import VI
from tests.documents.years import Year
from tests.people.units_helpers import ADD, Units
from tests.reports.report_helpers import YEAR_END, cluster_in, opens
from tests.scoring.score_tables import score_table


def list_headings(lines):
    return [line for line in lines if re.match(r"[IV]+\. ", line)]


def write_report(stage, head, code, table=None, before=None, mid_year=None):
    def work(session):
        now, half = stage.clock(), HalfYear(1, 2026, code)
        me = access.find_actor(session, head.user_id, get_local_date(now))
        paper_head = load_letterhead(session, 1, get_local_date(now), "BC")
        return load_cluster_report(session, me, half, now), paper_head

    return render_docx(
        build_cluster_report_paper(*stage.do(work), table, before, VI, mid_year, own=None), VI
    )


def rank(table, *standings):
    """Return the table with these (rank, points) for its units, in the order of their ids."""
    units = sorted(table.rows, key=lambda row: row.unit_id)
    rows = [
        replace(row, rank=place, final=Decimal(points))
        for row, (place, points) in zip(units, standings, strict=True)
    ]
    return replace(table, rows=tuple(sorted(rows, key=lambda row: row.rank)))


def use_every_feature(year):
    """Record an agreement with targets, a movement, a practice, reports, and the next year."""
    stage, half, now = year.stage, HalfYear(1, 2026, PeriodCode.YEAR_END), year.stage.clock()
    contents = read_contents("Chấp hành tốt pháp luật\nTrồng cây xanh | cây | 500")
    for of_year in (2026, 2027):
        year.by(
            agreement.publish_agreement, 1, of_year, str(of_year), contents, now + timedelta(days=9)
        )
    key = year.by(load_goals, 1, 2026).common[1].key
    days = (now.date(), date(2026, 12, 20), date(2026, 11, 20), (date(2026, 12, 20),))
    launched = year.by(
        movement.launch_movement, 1, MovementPlan("x", "Chuyển đổi số", "Số hóa hồ sơ", "", *days)
    )
    for name, trees, percent in (("Kho bạc", "520", 80), ("Hải quan", "300", 60)):
        unit_id = year.unit(name)
        year.by(goal.report_progress, (1, 2026, unit_id), key, trees, who=name)
        year.by(movement.register_unit, launched, unit_id, "Tham gia", who=name)
        year.by(movement.report_progress, launched, unit_id, percent, "Đang làm", who=name)
        for part, text in (
            ("results", f"Hoàn thành {percent} nhiệm vụ, đề án……"),
            ("difficulties", "Thiếu biên chế"),
            ("proposals", f"Tổ chức tập huấn cho {name}"),
        ):
            year.by(report.set_report_part, half, unit_id, part, text, who=name)
        year.by(report.hand_in, half, unit_id, who=name)
    year.by(practice.share_practice, 1, TOLD)
    term = {"from_on": date(2027, 1, 1), "to_on": date(2027, 12, 31), "motion_id": 1}

    def work(session):
        session.get_one(EmulationYear, (1, 2026)).theme = "Đoàn kết, sáng tạo"
        session.execute(delete(OfficeTerm).where(OfficeTerm.from_on > date(2026, 12, 1)))
        session.add(OfficeTerm(cluster_id=1, unit_id=elected, office=Office.HEAD, **term))

    elected = year.unit("Kho bạc")
    stage.do(work)


async def test_the_head_gets_a_report_that_invents_nothing(stage):
    officer, head = await stage.joins("Kho bạc", Role.OFFICER), await stage.head()
    await opens(officer, stage)
    await officer.enter("Thu ngân sách đạt 105% dự toán.")
    await officer.tap("Nộp báo cáo")
    await opens(head, stage)
    await head.tap("Dự thảo báo cáo")
    name, content = head.files[-1]
    lines, _ = read(content)

    assert name == "bao-cao-tong-ket_cum-thi-dua-so-10_2026.docx"
    assert "- Kho bạc Nhà nước tỉnh: Thu ngân sách đạt 105% dự toán." in lines
    assert list_headings(lines)[:2] == ["I. TÌNH HÌNH CHUNG", "II. KẾT QUẢ ĐẠT ĐƯỢC"]
    assert not re.search("……|chấm điểm|Khó khăn|KIẾN NGHỊ|Hải quan Thanh Hóa:", "".join(lines))
    assert "Còn chỗ trống" in head.card, "without a period, no points are awaited"

    await officer.tap_data(f"report.draft:{cluster_in(stage)}:{YEAR_END}")
    assert not officer.files


async def test_the_ranking_is_told_with_its_ties_and_changes(stage):
    head, table = await stage.head(), score_table(3)
    first, second, third = (row.name for row in sorted(table.rows, key=lambda row: row.unit_id))
    now = rank(table, (1, "990"), (2, "980.5"), (2, "980.5"))
    before = rank(table, (3, "900"), (2, "950"), (1, "960"))
    before = replace(before, rows=before.rows[1:])
    lines, tables = read(write_report(stage, head, PeriodCode.YEAR_END, now, before, now))
    [scores] = [table for table in tables if table[0][0] == "Hạng"]

    assert scores[0][2:5] == ["Điểm cuối cùng", "Hạng sơ kết", "Hạng năm 2025"]
    assert [row[3:5] for row in scores[1:]] == [["1", "3"], ["2", "2"], ["2", "–"]]
    for sentence in (
        "Có 3 đơn vị được chấm điểm, đạt từ 980,5 đến 990 điểm, bình quân 983,67 điểm.",
        (
            f"Xếp thứ nhất là {first} (990 điểm). "
            f"Xếp thứ nhì là {second} (980,5 điểm); {third} (980,5 điểm)."
        ),
        "So với kỳ sơ kết 6 tháng đầu năm, thứ hạng của các đơn vị không thay đổi.",
        (
            "So với năm 2025, có 1 đơn vị tăng hạng, 1 đơn vị giữ nguyên thứ hạng. "
            f"Tăng nhiều nhất là {first} (tăng 2 bậc)."
        ),
        "Điểm bình quân không đổi so với kỳ sơ kết 6 tháng đầu năm.",
        "Điểm bình quân của 2 đơn vị có điểm ở cả hai kỳ tăng 60,25 điểm so với năm 2025.",
    ):
        assert sentence in lines
    assert "tự chấm" not in "".join(lines)

    mid_year = replace(now, period=replace(now.period, is_unreviewed=True))
    lines, _ = read(write_report(stage, head, PeriodCode.YEAR_END, now, None, mid_year))
    assert "6 tháng đầu năm là kết quả các đơn vị tự chấm, chưa qua thẩm định." in "".join(lines)


async def test_a_part_is_told_from_the_units_that_have_points_for_it(stage):
    head, table = await stage.head(), score_table(3)
    part = table.table.sections[0]
    known = ({part.code: part.max}, {part.code: part.max - 1}, {})
    rows = tuple(replace(row, by_part=x) for row, x in zip(table.rows, known, strict=True))
    lines, _ = read(write_report(stage, head, PeriodCode.YEAR_END, replace(table, rows=rows)))

    mean, most = VI.points(part.max - Decimal("0.5")), VI.points(part.max)
    by_part = lines[next(n for n, line in enumerate(lines) if "theo từng nội dung" in line) :]
    assert [line for line in by_part if line.startswith("- ")] == [
        (f"- {part.name_vi}: Điểm bình quân đạt {mean}/{most}; có 1/2 đơn vị đạt điểm tối đa.")
    ]
    assert " ".join(lines).count("có 2 đơn vị có điểm theo từng nội dung") == 1


@pytest.mark.parametrize(
    ("name", "written"),
    [
        ("THỰC HIỆN NHIỆM VỤ DO UBND TỈNH GIAO", "Thực hiện nhiệm vụ do UBND tỉnh giao"),
        ("Tiêu chuẩn 2: XÂY DỰNG ĐẢNG, ĐOÀN THỂ", "Tiêu chuẩn 2: Xây dựng Đảng, đoàn thể"),
        ("NHÓM II. CÔNG TÁC CCHC", "Nhóm II. Công tác CCHC"),
        ("Công tác của Sở Nội vụ (CCHC)", "Công tác của Sở Nội vụ (CCHC)"),
        ("POLITICAL TASKS", "Political tasks"),
    ],
)
def test_a_part_named_in_capitals_is_written_as_a_sentence(name, written):
    assert to_sentence_case(name) == written


async def test_with_every_feature_the_report_tells_each_of_them(stage):
    year = await (await Year.play(stage)).decide()
    use_every_feature(year)
    lines, tables = read(await year.download(f"report.draft:{year.key}:TK"))
    text = " ".join(lines)

    assert [heading.partition(".")[0] for heading in list_headings(lines)] == [
        *("I", "II", "III", "IV", "V")
    ]
    assert [["1", "Trồng cây xanh", "500 cây", "1/2"]] in [table[1:] for table in tables]
    for words in (
        "Chủ đề thi đua của năm là “Đoàn kết, sáng tạo”.",
        "có 8/8 đơn vị tham dự",
        "Có 2/8 đơn vị đăng ký tham gia.",
        "Kho bạc Nhà nước tỉnh 80%",
        "“Thuế điện tử”. Kết quả: Giảm 30% thời gian.",
        "- Kho bạc Nhà nước tỉnh; Cục Hải quan Thanh Hóa: Thiếu biên chế.",
        "xem xét, khen thưởng: - Cờ thi đua",
        "Năm 2027, Kho bạc Nhà nước tỉnh được bầu làm Cụm trưởng.",
        "- Chấp hành tốt pháp luật. - Trồng cây xanh: 500 cây.",
    ):
        assert words in text
    assert "……" not in text, "a unit's own ellipsis is no gap"
    assert "đã ký kết" not in text, "nobody has signed"

    mid_year = " ".join(read(write_report(stage, year.phone, PeriodCode.MID_YEAR))[0])
    assert "Trong 6 tháng cuối năm 2026" in mid_year
    assert not re.search("Chuyển đổi số|Thuế điện tử|tham dự|2027|Cờ thi đua", mid_year)


def test_the_change_of_the_average_is_rounded_once():
    def scored(*totals):
        rows = [SimpleNamespace(unit_id=n, final=Decimal(total)) for n, total in enumerate(totals)]
        return SimpleNamespace(rows=rows, table=SimpleNamespace(sections=()))

    # 93,33 - 90,67 would make it 2,66.
    assert "2,67" in _compare_means(scored(94, 93, 93), scored(90, 91, 91), "năm 2025", VI)


@pytest.mark.parametrize(
    ("code", "year", "joins_on"),
    [(PeriodCode.MID_YEAR, 2026, date(2026, 12, 1)), (PeriodCode.YEAR_END, 2027, date(2027, 1, 1))],
)
async def test_signatures_are_counted_of_the_agreements_own_units(stage, code, year, joins_on):
    head = await stage.head()
    units = Units(stage)
    now = stage.clock()
    contents = read_contents("Chấp hành tốt pháp luật")
    due = now + timedelta(days=9)
    stage.do(
        lambda s: agreement.publish_agreement(s, units.head(s), 1, year, "x", contents, due, now)
    )
    [row] = stage.rows(Agreement)
    signature = (row.id, units.find("Cục Thuế"), row.text_hash, now)
    stage.do(lambda s: agreement.sign_or_decline(s, units.head(s), *signature, signed=True))
    days = (joins_on - units.today).days
    units.change(ADD, name="Sở Mới", days=days)
    stage.clock.advance(timedelta(days=days))

    lines, _ = read(write_report(stage, head, code))

    assert "Có 1/9 đơn vị" in " ".join(lines)
    assert "8 đơn vị thành viên" in " ".join(lines)
