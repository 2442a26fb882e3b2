"""Over played years, every total, rank and honour is the same on every screen and paper."""

import json
import re
from decimal import Decimal
from io import BytesIO
from random import Random

import pytest
from openpyxl import load_workbook

from models.honours.actions import honours
from models.honours.tables import HonourProposal
from models.people.tables import UnitName
from models.scoring.tables import Period, PeriodCode, Sheet, TableVersion
from tests.documents.dossier.cluster_report_helpers import read
from tests.documents.papers import VI
from tests.documents.years import Year, by_number, read_text
from tests.honours.honours_helpers import FLAG, MERIT, PROVINCE

CALLED = {
    FLAG: "Cờ thi đua của Chính phủ",
    PROVINCE: "Cờ thi đua của UBND tỉnh",
    MERIT: "Bằng khen của Chủ tịch UBND tỉnh",
}
FATES = ("never voted", "voted down", "withdrawn", "proposed", "proposed")


def play_honours(year, names, rng):
    """Give each place a random unit and fate; return the (unit, honour) pairs that stand."""
    units = [*rng.choices(names, k=2), *rng.sample(names, 2)]
    fates = rng.sample(["proposed", *rng.choices(FATES, k=3)], 4)
    stand = set()
    for unit, code, fate in zip(units, (FLAG, PROVINCE, MERIT, MERIT), fates, strict=True):
        if fate != "never voted":
            year.voted(unit, code, 2 if fate == "voted down" else 8)
        if fate == "withdrawn":
            year.by(
                honours.withdraw_proposal, year.stage.rows(HonourProposal)[-1].id, "đơn vị xin rút"
            )
        if fate == "proposed":
            stand.add((unit, code))
    return stand


def find_honours(lines, names):
    """Return the (unit, honour) pairs that share a line."""
    return {
        (name, code)
        for line in map(str, lines)
        for name in names
        for code, called in CALLED.items()
        if name in line and called in line
    }


def find_table(content, column):
    return next(rows[1:] for rows in read(content)[1] if column in rows[0])


@pytest.mark.parametrize("seed", range(8))
async def test_totals_ranks_and_honours_agree_everywhere(stage, seed):
    phones = {name: await stage.joins(name) for name in ("Kho bạc", "Hải quan", "Thống kê")}
    year = await Year.play(stage, seed)
    units = json.loads(stage.rows(TableVersion)[-1].content)["units"]
    names = [unit["name"] for unit in units]
    proposed = play_honours(year, names[:4], Random(seed))  # noqa: S311 - seeded
    if seed % 2:
        await year.send()
    # Equal units stand in the order of their honours.
    places = {
        unit: place
        for place, code in [*enumerate(CALLED)][::-1]
        for unit, x in proposed
        if x == code
    }
    units.sort(key=lambda unit: (unit["rank"], places.get(unit["name"], len(CALLED))))

    await check_papers(year, units, proposed)
    await check_screens(year, units, proposed)
    for name, phone in phones.items():
        await phone.send("/start")
        final = next(Decimal(unit["final"]) for unit in units if name in unit["name"])
        assert f"Điểm cuối cùng: {VI.points(final)}\n" in phone.card


async def check_papers(year, units, proposed):
    names = [unit["name"] for unit in units]
    standings = [[str(x["rank"]), x["name"], VI.points(Decimal(x["final"]))] for x in units]
    files = by_number(await year.download())
    assert find_honours(read(files[1])[0], names) == proposed
    for report in (files[2], await year.download(f"report.draft:{year.key}:TK")):
        assert [row[:3] for row in find_table(report, "Hạng")] == standings
        assert find_honours(read(report)[0], names) == proposed
    for table in map(read_text, (files[3], await year.download(f"ranking.pdf:{year.period_id}"))):
        for unit in units:
            rank, name, final = unit["rank"], unit["name"], VI.points(Decimal(unit["final"]))
            assert re.search(rf" {rank} (đồng hạng )?{re.escape(name)} [\d.,−+ ]*{final} HT", table)
        listed = table.partition("Đề nghị khen thưởng")[2].partition("Ghi chú")[0]
        assert find_honours(re.split(r" \d ", listed), names) == proposed
    await year.download(f"rollcall.minutes:{year.meeting_id}")
    for minutes in (files[4], year.phone.files[-2][1]):
        assert [row[:3] for row in find_table(minutes, "Hạng")] == standings
        assert find_honours(find_table(minutes, "Hạng"), names) == proposed
    listed = find_table(files[6], "Hạng")
    assert all([row[3], row[1], row[4]] in standings for row in listed)
    assert find_honours(listed, names) == proposed
    book = BytesIO(await year.download(f"ranking.excel:{year.period_id}"))
    rows = [x for x in load_workbook(book, data_only=True).worksheets[0].values if x[1] in names]
    assert [[str(x[0]), x[1], VI.points(Decimal(str(x[-4])))] for x in rows] == standings
    assert find_honours(rows, names) == proposed


async def check_screens(year, units, proposed):
    head = year.phone
    await year.act(f"ranking.show:{year.period_id}")
    rows = re.split(r"\n(?=\d\. )", head.card.replace("👉 ", ""))[1:]
    for unit, row in zip(units, rows, strict=True):
        name, rank, final = unit["name"], unit["rank"], VI.points(Decimal(unit["final"]))
        own = {pair for pair in proposed if pair[0] == name}
        short = year.stage.rows(UnitName, name=name)[0].short_name
        assert row.startswith(f"{rank}. {short}: {final} ")
        assert find_honours([name + row], [name]) == own
        await head.tap_data(f"ranking.unit:{year.stage.rows(Sheet, unit_id=unit['unit'])[0].id}:0")
        assert f"hạng {rank}/" in head.card.lower()
        assert f"{final} điểm" in head.card
        await head.tap_data(f"honours.unit:{unit['unit']}")
        assert find_honours([head.card], [name]) == own


async def test_a_period_without_ranking_has_no_rank_or_grade_on_any_paper(stage):
    year = await Year.play(stage)
    stage.do(lambda s: setattr(s.get(Period, year.period_id), "code", PeriodCode.MID_YEAR))
    best = json.loads(stage.rows(TableVersion)[-1].content)["units"][0]

    for payload in (f"report.draft:{year.key}:SK6", f"ranking.pdf:{year.period_id}"):
        text = read_text(await year.download(payload)).partition("Phụ lục I")[0]
        assert VI.points(Decimal(best["final"])) in text
        assert not re.search("Hạng|đồng hạng|Xếp loại|HTXSNV|Hoàn thành xuất sắc", text)


async def test_an_agreed_table_keeps_the_names_and_the_date_of_its_day(stage):
    year = await Year.play(stage)
    year.rename()
    text = read_text(await year.download(f"ranking.pdf:{year.period_id}"))

    assert "ngày 11 tháng 11 năm 2026" in text
    assert "Kho bạc Nhà nước tỉnh" in text
    assert "khu vực XI" not in text + year.phone.card
