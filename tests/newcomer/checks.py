"""What must hold after a year of newcomers. Screens and papers are read as text, as people do."""

import re
from datetime import date
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

from docx import Document

from models.dossier.queries.dossier_facts import list_differences
from models.dossier.tables import Dossier
from models.honours.tables import HonourProposal, HonourState
from models.meetings.tables import Meeting, MeetingKind
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, Office, OfficeTerm
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import get_local_date
from tests.documents.papers import text_of
from tests.documents.plain_papers_helpers import find_software_words
from tests.newcomer.browser import read_text
from tests.newcomer.mind import read_as_meant
from tests.record.record_helpers import checked

SUBMISSION, REPORT, SCORES, MINUTES, COUNT_MINUTES, PROPOSALS = range(1, 7)
REVIEWS = {
    MeetingKind.MID_YEAR: "Sơ kết 6 tháng đầu năm {}",
    MeetingKind.YEAR_END: "Tổng kết năm {}",
}
OFFICES = {Office.HEAD: "Cụm trưởng", Office.DEPUTY: "Cụm phó"}
DOTS = re.compile(r"…{2,}|\.{6,}")


class Paper:
    """A Word or PDF file: all its words, and the rows of its tables by their headings."""

    def __init__(self, name, content):
        self.name, self.rows = name, []
        if name.endswith(".pdf"):
            self.text = text_of(content)
            self.is_dotted = bool(DOTS.search(self.text))
            return
        document = Document(BytesIO(content))
        paragraphs = document.element.xpath("//w:p")
        self.text = "\n".join("".join(paragraph.xpath(".//w:t/text()")) for paragraph in paragraphs)
        # Word draws a dotted line as a tab's leader, which is no text.
        leaders = document.element.xpath("//w:tab[@w:leader='dot']")
        self.is_dotted = bool(leaders or DOTS.search(self.text))
        for table in document.tables:
            heading, *rows = ([cell.text for cell in row.cells] for row in table.rows)
            self.rows += [dict(zip(heading, row, strict=True)) for row in rows]


async def check_year(cluster, year):
    """Check the results wherever they stand, and the reminders; return the dossier's papers."""
    papers = await check_results(cluster, year)
    check_reminders(cluster, year)
    return papers


async def check_results(cluster, year):
    """Check that the dossier is complete, and that it agrees with everybody's screens."""
    papers = read_dossier(cluster, year)
    check_ranking(cluster.plan, await read_ranking(cluster, year), papers)
    check_honours(cluster.plan, await read_honours(cluster, year), papers)
    for mistake in cluster.mistakes:
        if mistake.mishap.year == year:
            assert mistake.is_mended, mistake.mishap
            mistake.check(papers)
    assert not [row.skipped_steps for row in cluster.stage.rows(Meeting) if row.skipped_steps]
    return papers


def read_dossier(cluster, year):
    """Return the papers of the ZIP that a head fetched and sent last, by their numbers."""
    assert cluster.stage.rows(Dossier, year=year), f"the dossier of {year} was not sent"
    (sent,) = cluster.stage.rows(Dossier, year=year)
    assert cluster.stage.do(lambda session: list_differences(session, sent.cluster_id, year)) == []
    papers = read_archive(cluster.archives[year])
    assert sorted(papers) == list(range(7))
    assert [paper.name for paper in papers.values() if paper.is_dotted] == []
    assert [word for paper in papers.values() for word in find_software_words(paper.text)] == []
    return papers


def read_archive(content):
    """Return a dossier's papers by their numbers. Several minutes of a kind are read as one."""
    archive, papers = ZipFile(BytesIO(content)), {}
    for name in archive.namelist():
        number, paper = int(name[:2]), Paper(name, archive.read(name))
        if number in papers:
            assert number in (MINUTES, COUNT_MINUTES), archive.namelist()
            paper.text = f"{papers[number].text}\n{paper.text}"
            paper.is_dotted |= papers[number].is_dotted
        papers[number] = paper
    return papers


def read_number(text):
    return Decimal(text.replace(".", "").replace(",", "."))


def read_table(browser):
    """Return the rows of the table on a screen, by their headings."""
    heading, *rows = ([read_text(cell) for cell in row] for row in browser.card.xpath(".//tr"))
    return [dict(zip(heading, row, strict=True)) for row in rows]


def complete_name(plan, name):
    """Return the full name of the unit that a screen calls so."""
    return name if name in plan.units else next(x for x in plan.units if x.startswith(name))


async def read_ranking(cluster, year):
    """Return unit -> (rank, points), which the screens of all people must share."""
    (period,) = cluster.stage.rows(Period, year=year, code=PeriodCode.YEAR_END)
    rankings = []
    for user in cluster.users:
        await user.browser.open(f"/s/ranking.show:{period.id}")
        rankings.append(
            {
                complete_name(cluster.plan, row["Đơn vị"].removesuffix(" đơn vị mình")): (
                    int(row["Hạng"]),
                    read_number(row["Điểm"]),
                )
                for row in read_table(user.browser)
            }
        )
        rank, _ = rankings[-1].get(user.mind.unit, (None, None))
        await user.browser.open(f"/s/ranking.own:{period.id}")
        if rank is not None:
            assert re.search(rf"(Hạng|Đồng hạng) {rank}/", user.browser.text)
    assert all(ranking == rankings[0] for ranking in rankings)
    return rankings[0]


async def read_honours(cluster, year):
    """Return unit -> honour as it was voted, which the screens of all people must show."""
    rows = cluster.stage.rows(HonourProposal, year=year)
    proposals = [row for row in rows if row.state is not HonourState.WITHDRAWN]
    assert proposals
    assert all(row.motion_id for row in proposals)
    full = cluster.stage.do(
        lambda session: map_unit_names(session, [row.unit_id for row in proposals], cluster.today)
    )
    honours = {full[row.unit_id][0]: row.vi for row in proposals}
    for user in cluster.users:
        await user.browser.open(f"/s/honours.show:{proposals[0].cluster_id}:{year}")
        lines = [read_text(line) for line in user.browser.card.xpath(".//li")]
        for row in rows:
            lines = [line.replace(f"{row.vi} (đã rút)", "") for line in lines]
        shown = [line for line in lines if any(name in line for name in honours.values())]
        assert len(shown) == len(proposals), lines
        for row in proposals:
            assert any(
                row.vi in line and any(x in line for x in full[row.unit_id]) for line in shown
            )
    return honours


def read_corrected_totals(minutes):
    """Return the ranking in the last note of minutes whose table is the one that was voted on."""
    note = minutes.text.partition("Tổng điểm sau khi điều chỉnh: ")[2].partition("\n")[0]
    totals = re.findall(r"(?:^|; )([^:]+): ([\d.,]+) \(hạng (\d+)\)", note)
    return {unit: (int(rank), read_number(points)) for unit, points, rank in totals}


def check_ranking(plan, ranking, papers):
    assert set(ranking) == set(plan.units)
    for rank, points in ranking.values():
        assert rank == 1 + sum(other > points for _, other in ranking.values())
    if plan.has_own_table:
        assert [ranking[unit][1] for unit in plan.units] == [100 - x for x in plan.lost_points]
    for number in (REPORT, MINUTES, PROPOSALS):
        printed = {
            row["Đơn vị"]: (int(row["Hạng"].split()[0]), read_number(row["Điểm cuối cùng"]))
            for row in papers[number].rows
            if "Điểm cuối cùng" in row
        }
        assert printed, papers[number].name
        if number == MINUTES:
            printed = read_corrected_totals(papers[number]) or printed
        assert printed.items() <= ranking.items()
        if number != PROPOSALS:
            assert printed == ranking
    for unit, (rank, points) in ranking.items():
        row = re.search(
            rf"{rank} (?:đồng hạng )?{unit}((?: [\d.,–−+]+)+) (.*)", papers[SCORES].text
        )
        assert row, (unit, papers[SCORES].text)
        cells = row[1].split()
        if row[2].startswith(("đồng hạng", *ranking)):
            cells.pop()  # the next row's rank
        assert read_number(cells[-1]) == points


def check_honours(plan, honours, papers):
    assert {
        row["Đơn vị"]: row["Hình thức đề nghị"]
        for row in papers[PROPOSALS].rows
        if "Hình thức đề nghị" in row
    } == honours
    for unit in plan.units:
        for number in (SUBMISSION, REPORT):
            lines = re.findall(
                rf"^- ([^:\n]+): .*{unit} \((?:\d+/\d+ (?:phiếu|đơn vị đồng ý)|biểu quyết đạt)",
                papers[number].text,
                re.MULTILINE,
            )
            assert lines == ([honours[unit]] if unit in honours else []), papers[number].text
    for unit, honour in honours.items():
        assert f"{honour} cho {unit}" in papers[MINUTES].text
        assert f"{honour} cho {unit}" in papers[COUNT_MINUTES].text
        assert f"{unit} Đề nghị tặng {honour}" in papers[SCORES].text


async def check_offices(cluster, year, papers):
    """The units that the hall wanted for the next year are named as elected, and no others."""
    wanted = dict(zip(OFFICES, cluster.users[0].mind.list_candidates(), strict=False))
    for office, title in OFFICES.items():
        unit = wanted[office]
        (term,) = cluster.stage.rows(OfficeTerm, office=office, to_on=date(year + 1, 12, 31))
        assert f"{unit} được bầu làm {title}" in papers[REPORT].text
        for number in (MINUTES, COUNT_MINUTES):
            elected = re.findall(f"bầu (.+?) làm {title} năm {year + 1}", papers[number].text)
            assert elected[-1] == unit, papers[number].text
        for user in cluster.users:
            await user.browser.open(f"/s/results.show:{term.motion_id}")
            assert f"bầu {unit} làm {title}" in user.browser.text


async def check_homes(cluster):
    """Everybody's home has their name, their unit and its office."""
    for user in cluster.users:
        await user.go_home()
        mind = user.mind
        titles = dict(zip(mind.list_candidates()[:2], OFFICES.values(), strict=True))
        shown = re.search(r"đ/c (.+?) · Thủ trưởng đơn vị(?: · (Cụm \w+))?", user.browser.text)
        assert shown.groups() == (mind.name, titles.get(mind.unit))
        assert read_as_meant(user.browser.text) == user.browser.text


def check_record(cluster, year):
    """The year's record passes the verifier."""
    (row,) = cluster.stage.rows(Cluster)
    assert checked(cluster.stage, year=year, code=row.code).startswith("ĐẠT")


def check_reminders(cluster, year):
    """Each review that lay ahead was held, and everybody was written to about it beforehand."""
    for kind, name in REVIEWS.items():
        meetings = [
            row for row in cluster.stage.rows(Meeting, year=year, kind=kind) if row.closed_at
        ]
        # A cluster that starts too late to score its half-year may still meet.
        is_missed = kind is MeetingKind.MID_YEAR and cluster.plan.start >= date(year, 6, 1)
        if is_missed and not meetings:
            continue
        assert len(meetings) == 1, f"{name.format(year)} was not held"
        day = get_local_date(meetings[0].starts_at)
        for user in cluster.users:
            earlier = [text for text, read_on in user.messages.items() if read_on < day]
            if not is_missed:
                assert any(name.format(year) in text for text in earlier), str(user)
            assert any(meetings[0].title in text for text in earlier), (str(user), name, year)
