"""The same intended answers give the same points, however they are entered."""

from datetime import timedelta
from decimal import Decimal
from random import Random

import pytest

from bot.files.import_export import import_criteria
from models.scoring.access import load_own_sheet
from models.scoring.queries.sheets.sheet import load_sheet_details
from models.scoring.tables import Entry, Sheet
from models.shared.dates import get_local_date
from tests.authorization.cast import make_criteria
from tests.criteria.rules.criteria_tables import make_rows_of_every_kind
from tests.databases import CLUSTER
from tests.documents.office_files import make_xlsx
from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import Visitor, served
from tests.scoring.sheets.test_workbook_talk import at_desk
from tests.scoring.way import PeriodDriver

ROWS = make_rows_of_every_kind()[:-1]  # a compared item has no points of its own
UNIT = "Hải quan"
AS_POINTS, AS_RESULTS = "Là điểm", "Là kết quả"


@pytest.fixture
def way(stage):
    part = {"code": "I", "name_vi": "Nhiệm vụ", "kind": "group", "max": 50, "children": ROWS}
    table = make_criteria(sections=[part], scale={"base_max": 50})
    stage.do(lambda s: import_criteria(s, CLUSTER, table, stage.clock(), adopted=True))
    return PeriodDriver(stage)


def make_up_answers(rng):
    """Return the items' results in words, and the points that these give, by code."""
    free, count, share, faults = (
        rng.randint(0, 10),
        rng.randint(0, 6),
        rng.randint(50, 100),
        rng.randint(0, 3),
    )
    answers = [
        rng.choice([("Giải nhất", 3), ("Hoàn thành tốt", 1), ("Không có", 0)]),
        (str(free), free),
        (f"{count} sáng kiến", min(2 * count, 10)),
        (f"{share}%", Decimal(share) / 10),
        rng.choice([("Đạt", 5), ("Không đạt", 0)]),
        (f"{faults} lần", 6 - 2 * faults),
        ("4 điểm", 4),
    ]
    codes = [row["code"] for row in ROWS]
    return [dict(zip(codes, column, strict=True)) for column in zip(*answers, strict=True)]


def read_points(way):
    sheet_id, now = way.sheet_of(UNIT), way.stage.clock()

    def read(session):
        me = way.actors(session)[session.get_one(Sheet, sheet_id).unit_id]
        view = load_sheet_details(
            session, load_own_sheet(session, me, sheet_id, get_local_date(now)), now
        )
        return {code: state.points for code, state in view.items.items()}

    return way.stage.do(read)


def write_lines(texts):
    return "\n".join(f"{code}={text}" for code, text in texts.items())


async def open_sheet(way):
    phone = await way.stage.joins(UNIT)
    await phone.tap_data(f"sheet.show:{way.sheet_of(UNIT)}")
    return phone


async def type_at_items(way, texts):
    phone = await open_sheet(way)
    for number, text in enumerate(texts.values(), 1):
        await phone.tap_data(f"sheet.item:{way.sheet_of(UNIT)}:{number}")
        await phone.send(f"{text} điểm" if text[-1].isdigit() else text)


async def type_lines(way, texts):
    phone = await open_sheet(way)
    await phone.send(write_lines(texts))
    if AS_POINTS in phone.buttons:
        await phone.tap(AS_POINTS)


async def paste(way, texts):
    async with served(way.stage) as url:
        visitor = await Visitor(way.stage, url).joins(UNIT)
        grid = await Worksheet(visitor, f"grid.sheet:{way.sheet_of(UNIT)}").load()
        assert await grid.paste("1", "\n".join(texts.values())) == ""
        await grid.save_preview()


async def upload(way, texts):
    phone = await open_sheet(way)
    rows = [(row["code"], row["name_vi"], row["max"], texts[row["code"]]) for row in ROWS]
    await phone.send_file(
        "diem.xlsx", make_xlsx([("TT", "Nội dung", "Điểm chuẩn", "Tự chấm"), *rows])
    )
    await phone.tap(phone.buttons[0])


async def fill_workbook(way, texts):
    """Type the level's cell of the program's workbook; its other cells ask only for results."""
    level, *others = texts
    await type_lines(way, {code: texts[code] for code in others})
    phone = await open_sheet(way)
    at = await at_desk(way.stage, phone)
    at.write(level, texts[level])
    await phone.send_file("bang.xlsx", at.save())
    await phone.tap("Ghi nhận")


async def enter_for_unit(way, texts):
    head = await way.stage.head()
    await head.tap_data(f"proxy.show:{way.sheet_of(UNIT)}")
    await head.send(write_lines(texts))
    await head.tap("Lưu ")


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(
    "enter", [type_at_items, type_lines, paste, upload, fill_workbook, enter_for_unit]
)
async def test_every_way_gives_the_points_that_were_meant(way, enter, seed):
    rng = Random(seed)  # noqa: S311 - test data
    results, points = make_up_answers(rng)
    texts = {code: str(value).replace(".", ",") for code, value in points.items()}
    if enter is not upload:  # its column is headed as points
        texts |= {code: results[code] for code in rng.sample(list(results), 3 * seed)}

    await enter(way, texts)

    assert read_points(way) == points


@pytest.mark.parametrize(
    ("choice", "receipt"),
    [(AS_POINTS, "✓ 3: 6/10 điểm"), (AS_RESULTS, "✓ 3: 6 sáng kiến → 10/10 điểm")],
)
async def test_ambiguous_lines_are_asked_about_once(way, choice, receipt):
    phone = await open_sheet(way)
    await phone.send("I.1=3\nI.2=10\nI.3=6")

    assert "6 sáng kiến → 10 điểm" in phone.card
    assert not way.stage.rows(Entry)

    await phone.tap(choice)

    assert "✓ 1: Giải nhất → 3/3 điểm" in phone.card
    assert receipt in phone.card


async def test_an_item_asks_about_a_number_that_looks_like_its_points_and_gives_them_once(way):
    phone, item = await open_sheet(way), f"sheet.item:{way.sheet_of(UNIT)}:4"
    await phone.tap_data(item)
    await phone.send("8,5")

    assert phone.buttons[:2] == ["8,5% → 0,85 điểm", "8,5 điểm"]

    await phone.tap("8,5 điểm")
    await phone.tap_data(item)

    assert phone.card.count("8,5 điểm") == 1

    await phone.send("I.6=1 lần")

    assert "✓ 6: Vắng họp × 1 → 4/6 điểm\n" in phone.card


async def test_a_cell_offers_its_number_as_points_and_a_count_replaces_them(way):
    async with served(way.stage) as url:
        visitor = await Visitor(way.stage, url).joins(UNIT)
        grid = await Worksheet(visitor, f"grid.sheet:{way.sheet_of(UNIT)}").load()
        offer = (await grid.save("4", result="8,5"))["correction"]
        await grid.save("4", result=offer["value"])
        await grid.save("7", count0="5 điểm")
        await grid.load()

        assert (offer["label"], grid.total) == ("Lưu 8,5 điểm", "13,5")
        assert await grid.save("7", count1="1") is None
        assert read_points(way)["I.7"] == 4


async def test_the_head_sees_stated_points_and_reaches_their_rule(way):
    phone, head, sheet_id = await open_sheet(way), await way.stage.head(), way.sheet_of(UNIT)
    await phone.send("I.3=2 sáng kiến\nI.4=8,5 điểm")
    await phone.tap_data(f"sheet.item:{sheet_id}:4")

    assert "Sửa cách chấm" not in phone.buttons

    await phone.tap_data(f"sheet.check:{sheet_id}")
    await phone.tap("Vẫn nộp")
    way.stage.clock.advance(timedelta(days=30))
    way.close()
    for number, is_stated in ((3, False), (4, True)):
        await head.tap_data(f"appraisal.item:{sheet_id}:{number}")

        assert ("Điểm đơn vị tự ghi" in head.card) is is_stated
        assert ("Sửa cách chấm" in head.buttons) is is_stated

    await head.tap("Sửa cách chấm")

    assert "Giải ngân" in head.card
    assert "Sửa điểm" in head.buttons
