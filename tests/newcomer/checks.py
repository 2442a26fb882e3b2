"""What must hold after a year of newcomers. Screens and papers are read as text, as people do."""

import re
from datetime import date
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

from docx import Document

from models.people.queries.members import unit_names
from models.scoring.tables import Period, PeriodCode
from models.shared.days import local_date
from models.voting.tables import HonourProposal
from models.year.tables import Dossier, Meeting, MeetingKind
from tests.documents.plain_papers_helpers import find_software_words
from tests.newcomer.browser import read_text
from tests.papers import text_of

SUBMISSION, REPORT, SCORES, MINUTES, COUNT_MINUTES, PROPOSALS = range(1, 7)
REVIEWS = {
    MeetingKind.MID_YEAR: "Sơ kết 6 tháng đầu năm {}",
    MeetingKind.YEAR_END: "Tổng kết năm {}",
}
DOTS = re.compile(r"…{2,}|\.{6,}")


class Paper:
    """A Word or PDF file: all its words, and the rows of its tables by their headings."""

    def __init__(self, name, content):
        self.name, self.rows = name, []
        if name.endswith(".pdf"):
            self.text = text_of(content)
            return
        document = Document(BytesIO(content))
        paragraphs = document.element.xpath("//w:p")
        self.text = "\n".join("".join(each.xpath(".//w:t/text()")) for each in paragraphs)
        for table in document.tables:
            heading, *rows = ([cell.text for cell in row.cells] for row in table.rows)
            self.rows += [dict(zip(heading, row, strict=True)) for row in rows]


async def check_year(cluster, year):
    """Check the results wherever they stand, and the reminders."""
    await check_results(cluster, year)
    check_reminders(cluster, year)


async def check_results(cluster, year):
    """Check that the dossier is complete, and that it agrees with everybody's screens."""
    papers = read_dossier(cluster, year)
    check_ranking(cluster.plan, await read_ranking(cluster, year), papers)
    check_honours(cluster.plan, await read_honours(cluster, year), papers)
    assert not [row.skipped_steps for row in cluster.stage.rows(Meeting) if row.skipped_steps]


def read_dossier(cluster, year):
    """Return the papers of the ZIP that the year's head fetched and sent, by their numbers."""
    assert cluster.stage.rows(Dossier, year=year), f"the dossier of {year} was not sent"
    archives = {name: content for user in cluster.users for name, content in user.archives.items()}
    (archive,) = (ZipFile(BytesIO(archives[name])) for name in archives if str(year) in name)
    papers = {int(name[:2]): Paper(name, archive.read(name)) for name in archive.namelist()}
    assert sorted(int(name[:2]) for name in archive.namelist()) == list(range(7))
    assert [paper.name for paper in papers.values() if DOTS.search(paper.text)] == []
    assert [word for paper in papers.values() for word in find_software_words(paper.text)] == []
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
    proposals = cluster.stage.rows(HonourProposal, year=year)
    assert proposals
    assert all(row.motion_id for row in proposals)
    full = cluster.stage.do(
        lambda session: unit_names(session, [row.unit_id for row in proposals], cluster.today)
    )
    honours = {full[row.unit_id][0]: row.vi for row in proposals}
    for user in cluster.users:
        await user.browser.open(f"/s/honours.show:{proposals[0].cluster_id}:{year}")
        lines = [read_text(line) for line in user.browser.card.xpath(".//li")]
        shown = [line for line in lines if any(name in line for name in honours.values())]
        assert len(shown) == len(proposals), lines
        for row in proposals:
            assert any(
                row.vi in line and any(x in line for x in full[row.unit_id]) for line in shown
            )
    return honours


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
        assert printed.items() <= ranking.items()
        if number != PROPOSALS:
            assert printed == ranking
    for unit, (rank, points) in ranking.items():
        row = re.search(
            rf"{rank} (?:đồng hạng )?{unit}((?: [\d.,–−+]+,\d\d| –)+)", papers[SCORES].text
        )
        assert row, (unit, papers[SCORES].text)
        assert read_number(row[1].split()[-1]) == points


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
        day = local_date(meetings[0].starts_at)
        for user in cluster.users:
            earlier = [text for text, read_on in user.messages.items() if read_on < day]
            if not is_missed:
                assert any(name.format(year) in text for text in earlier), str(user)
            assert any(meetings[0].title in text for text in earlier), (str(user), name, year)
