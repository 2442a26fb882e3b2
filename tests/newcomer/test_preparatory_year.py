"""Provinces meet at mid-year, decide in January, and hold their conference some days later."""

import re
from dataclasses import replace
from datetime import date
from io import BytesIO
from zipfile import ZipFile

from handlers.toolkit.i18n import translator
from handlers.voting.conference.hall_slides import render_hall_slide
from models.criteria.queries import get_cached_table, load_current_criteria
from models.elections.tables import Handover
from models.meetings.tables import Meeting, MeetingKind
from models.people.tables import EmulationYear
from models.voting.queries.conferences.conference import load_conference
from tests.newcomer.checks import REPORT, Paper, check_offices, check_record, check_year
from tests.newcomer.cluster import open_cluster
from tests.newcomer.mind import ACHIEVEMENTS
from tests.newcomer.mishaps import Moment
from tests.newcomer.plan import Plan

PLAN = Plan(
    ("Quảng Ninh", "Hải Dương", "Bắc Ninh", "Vĩnh Phúc", "Hưng Yên"),
    joined=2,
    start=date(2026, 5, 25),
    lost_points=(0, 2, 4, 6, 8),
    name="Cụm thi đua đồng bằng sông Hồng",
    preparatory="17/01/2027 9:00",
    conference="21/01/2027",
)
LOST_AFTER_SESSION = (0, 1, 5, 7, 8)
OPINION = "Hải Dương đề nghị tổ chức học tập kinh nghiệm trong quý III."


async def note_opinion(head):
    await head.tap("Ghi ý kiến")
    await head.send(OPINION)


async def change_three_scores(head):
    for unit, change in (("Bắc Ninh", "95 vì giải ngân chậm"), ("Vĩnh Phúc", "93 vì cộng nhầm")):
        await head.tap(unit, "Điểm cả bảng")
        await head.send(change)
        await head.tap("Sửa ngay")
    await head.send("Hải Dương mục II.1 thành 14 vì đã có minh chứng")
    await head.tap("Đưa ra biểu quyết")


async def revise_criteria(head):
    await head.tap("Sửa bảng tiêu chí")
    for code, points, onward in (("I.1", "80", "Các dòng"), ("II.1", "20", "Sửa xong")):
        await head.send(code)
        await head.tap("Sửa điểm")
        await head.send(points)
        await head.tap(onward)


def read_hall_slide(stage):
    def render(session):
        meeting = session.get_one(Meeting, meeting_id)
        conference = load_conference(session, meeting, stage.clock())
        return render_hall_slide(session, conference, stage.clock(), translator("vi"))

    meeting_id = stage.rows(Meeting, kind=MeetingKind.YEAR_END)[0].id
    return stage.do(render).layout.to_text()


def assert_says(paper, *passages):
    text = " ".join(paper.text.split())
    assert [passage for passage in passages if passage not in text] == [], text
    assert not paper.is_dotted


async def test_a_year_with_three_meetings_leaves_papers_that_tell_it(empty_url, tmp_path):
    mid_year, slides = {}, []

    async def keep_hall_slide(head):
        slides.append(read_hall_slide(cluster.stage))
        await head.tap("Đã công bố kết quả")

    async def keep_mid_year_papers(head):
        for link in head.browser.files:
            if (name := link.get("href").rpartition("/")[2]).endswith(".docx"):
                content = await head.browser.download(link)
                mid_year[name.partition("_")[0]] = Paper(name, content)

    async with open_cluster(PLAN, empty_url, tmp_path) as cluster:
        cluster.wishes = [
            ("Kết thúc thảo luận", note_opinion),
            ("lưu về máy.*Báo cáo sơ kết chung", keep_mid_year_papers),
            (Moment.TABLE.value, change_three_scores),
            ("Sửa bảng tiêu chí", revise_criteria),
            ("Đã công bố kết quả", keep_hall_slide),
        ]
        await cluster.live_until(date(2027, 2, 1))

        assert cluster.wishes == []
        cluster.plan = replace(PLAN, lost_points=LOST_AFTER_SESSION)
        papers = await check_year(cluster, 2026)
        await check_offices(cluster, 2026, papers)
        check_record(cluster, 2026)
        check_new_year(cluster.stage)

    for announced in ("1. Quảng Ninh: 100", "Cờ thi đua", "Hải Dương trúng cử"):
        assert announced in slides[0]
    assert_says(mid_year["bao-cao-so-ket"], ACHIEVEMENTS, "tự chấm, không qua thẩm định")
    assert_says(mid_year["bien-ban"], "2. Trình bày báo cáo.", OPINION, "ĐIỂM TỰ CHẤM")
    assert "biểu quyết" not in mid_year["bien-ban"].text.lower()
    assert_says(papers[REPORT], ACHIEVEMENTS, "23/07/2026", "17/01/2027", "21/01/2027")
    assert_says(papers[REPORT], "thông qua bảng tiêu chí năm 2027", "từ 85 thành 80")
    check_january_minutes(ZipFile(BytesIO(cluster.archives[2026])))


def check_january_minutes(dossier):
    names = [name for name in dossier.namelist() if name.startswith("04_")]
    preparatory, conference = (Paper(name, dossier.read(name)) for name in names)
    elected, criteria = "Các đơn vị bầu Hải Dương làm Cụm trưởng năm 2027", "từ 85 thành 80"
    in_both = ("Chủ trì: đồng chí Nguyễn Văn An", elected, criteria, "từ 15 thành 20")
    changes = ("96 95 giải ngân chậm", "94 93 cộng nhầm", "13 14 đã có minh")
    assert_says(preparatory, *in_both, *changes, "trước khi thống nhất: Đơn vị Tự chấm")
    number = re.search(r"Số: (\S+)", preparatory.text)[1]
    cited = f"họp trù bị ngày 17/01/2027 (Biên bản số {number})"
    assert_says(conference, *in_both, cited, "2. Trình bày báo cáo.", "5/5 đơn vị đã ký giao ước")
    assert_says(conference, *changes, "Hội nghị ghi nhận kết quả họp trù bị")


def check_new_year(stage):
    def read_table(session):
        adopted = load_current_criteria(session, 1, 2027)
        return get_cached_table(session, adopted.id, adopted.content_hash).table

    assert [item.max for item in stage.do(read_table).items] == [80, 20]
    assert stage.rows(Handover)[0].incoming_at
    assert stage.rows(EmulationYear, year=2027)[0].planned_at
