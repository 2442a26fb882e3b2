"""The worksheets over real HTTP: what is saved, what is refused, and what comes twice."""

from decimal import Decimal
from io import BytesIO

import pytest
from lxml import html
from PIL import Image

from handlers.scoring.grids.own_sheet import OwnGrid
from models.criteria.rules.answers import NOTE_LIMIT
from models.criteria.tables import CriteriaSet
from models.people.tables import Role
from models.scoring.tables import Appraisal, Evidence, Sheet
from models.shared.audit import Audit
from tests.documents.sample_files import EXE, pdf, picture
from tests.meetings.meetings import HEAD
from tests.page.browsing import UNIT
from tests.page.scoring.grid_helpers import COUNTED, FIRST, TIERED, Office
from tests.page.scoring.worksheet import Worksheet
from tests.page.tab import IN_PLACE
from tests.page.visitor import served
from tests.statements import record_statements

READS = (
    "cluster_id JOIN criteriaset ON criteriaset.id",
    "FROM entry JOIN person",
    "INSERT INTO mark",
)
"""In the SQL that opens a sheet, reads all its answers, and has its screens redrawn."""


@pytest.fixture
async def office(stage):
    async with served(stage) as url:
        yield Office(stage, url)


async def test_a_cell_is_saved_once_and_its_reply_is_small(either_stage):
    async with served(either_stage) as url:
        office = Office(either_stage, url)
        grid = await office.open()
        for _ in range(2):
            assert await grid.save(FIRST, result="92.50", note="Theo  báo cáo\r\nquý IV") is None

        assert len(grid.answer.content) < 4000  # its row, and the one with the part's buttons
        assert grid.answer.json()["subtotals"][grid.key("I")] == "92,5"
        assert office.read_entries()[FIRST].version == 2  # the answer and the note
        await grid.load()
        assert (grid.value(FIRST), grid.total) == ("92,5", "92,5")


async def test_counts_choices_and_emptied_cells_change_the_total(office):
    grid = await office.open()
    assert "kết quả" in (await grid.save(COUNTED, count0="2"))["why"]
    await grid.post(grid.edit(COUNTED, result="100", count0="2") | grid.edit(TIERED, result="1"))
    assert (await grid.load()).total == "127"

    await grid.save(COUNTED, count0="")
    assert (await grid.load()).total == "130"
    await grid.save(TIERED, result="")
    assert (await grid.load()).total == "70"


async def test_a_refused_cell_leaves_the_rest_of_a_column_saved(office):
    grid = await office.open()
    answer = await grid.post(grid.edit(FIRST, result="nhiều") | grid.edit(COUNTED, result="90"))

    assert (answer.status_code, list(answer.json()["faults"])) == (422, [grid.key(FIRST)])
    assert list(office.read_entries()) == [COUNTED]


@pytest.mark.parametrize(("kind", "cell"), [("sheet", "result"), ("appraisal", "points")])
async def test_a_sheet_is_opened_once_for_a_cell_and_added_up_once_for_a_column(office, kind, cell):
    if kind == "appraisal":
        office.way.submit_all()
        office.way.close()
    grid = await office.open(kind, UNIT if kind == "sheet" else HEAD)

    async def count_reads(value, *codes):
        await grid.load()
        typed = {cell: value, "note": "Theo báo cáo quý IV"}
        fields = {name: x for code in codes for name, x in grid.edit(code, **typed).items()}
        fields |= {f"sure.{grid.key(code)}": "1" for code in codes}
        with record_statements(office.stage.database.engine) as statements:
            assert (await grid.post(fields)).json()["faults"] == {}
        return [sum(part in sql for sql in statements) for part in READS]

    assert await count_reads("10", FIRST) == [1, 2, 1]
    # One more opening compares the number of edits with that of the rows.
    assert await count_reads("20", FIRST, COUNTED) == [2, 3, 1]


async def test_a_long_column_is_saved_in_parts_around_its_faults(either_stage, monkeypatch):
    monkeypatch.setattr(OwnGrid, "rows_at_once", 2)
    async with served(either_stage) as url:
        office = Office(either_stage, url)
        mine, theirs = await office.open(), await office.open(role=Role.OFFICER)
        await theirs.save(COUNTED, result="80")
        too_long = mine.edit(FIRST, result="90", note="x" * (NOTE_LIMIT + 1))
        rest = mine.edit("I.1.2", result="91/100") | mine.edit(COUNTED, result="92")
        patch = (await mine.post(too_long | rest | mine.edit(TIERED, result="1"))).json()

        kinds = {key: fault["kind"] for key, fault in patch["faults"].items()}
        assert kinds == {mine.key(FIRST): "refused", mine.key(COUNTED): "conflict"}
        await mine.load()
        codes = (FIRST, "I.1.2", COUNTED, TIERED)
        assert [mine.value(code) for code in codes] == ["", "91", "80", "1"]
        assert {entry.version for entry in office.read_entries().values()} == {1}
        (sheet,) = either_stage.rows(Sheet, id=office.sheet_id)
        assert (sheet.answered, sheet.points) == (3, Decimal(mine.total.replace(",", ".")))


async def test_an_implausible_value_is_read_back_and_saved_only_when_confirmed(office):
    grid = await office.open()

    assert await grid.save(FIRST, result="950") == {
        "why": "950% → 100 điểm hay 95% → 95 điểm?",
        "kind": "doubt",
        "correction": {"cell": "result", "value": "95", "label": "Lưu 95%"},
    }
    assert office.read_entries() == {}
    assert await grid.save(FIRST, result="950", sure=True) is None
    assert (await grid.load()).value(FIRST) == "950"


async def test_a_text_that_is_no_level_is_refused_with_what_works_in_a_list(office):
    grid = await office.open()

    assert "chọn trong danh sách" in (await grid.save("I.3.2", result="hài lòng"))["why"]
    assert await grid.save("I.3.2", result="3") is None
    grid = await office.open()
    assert await grid.save("I.3.2", result="92%") is None  # it lies in the second level's band
    assert office.read_entries()["I.3.2"].answer == {"tier": 2}


async def test_a_colleagues_value_is_not_overwritten_unseen(either_stage):
    async with served(either_stage) as url:
        office = Office(either_stage, url)
        mine, theirs = await office.open(), await office.open(role=Role.OFFICER)
        seen = {"seen": mine.tree.get_element_by_id("grid").get("data-revision")}
        assert (await mine.wire.get(f"{mine.url}/moi", params=seen)).status_code == 204
        await theirs.save(FIRST, result="80")

        stamps = (await mine.wire.get(f"{mine.url}/moi", params=seen)).json()["stamps"]
        shown = {row.get("data-key"): row.get("data-stamp") for row in mine.tree.iter("tbody")}
        assert [key for key in stamps if stamps[key] != shown[key]] == [mine.key(FIRST)]
        fault = await mine.save(FIRST, result="90")
        assert (fault["kind"], "“80”" in fault["why"]) == ("conflict", True)
        assert await mine.save(FIRST, note="Đã đối chiếu") is None
        assert (await mine.load()).value(FIRST) == "80"
        assert await mine.save(FIRST, result="90") is None


async def test_without_scripts_every_button_saves_and_refused_text_comes_back(office):
    grid = await office.open()
    note = "</textarea><b>1 & 2"
    await grid.submit(grid.edit(FIRST, result="950") | grid.edit(COUNTED, note=note) | {"next": 1})

    assert (grid.answer.status_code, grid.value(FIRST)) == (422, "950")
    assert "950% → 100 điểm hay 95% → 95 điểm?" in grid.row(FIRST).text_content()
    assert grid.value(COUNTED, "note") == office.read_entries()[COUNTED].note == note

    await grid.submit(grid.edit(FIRST, result="95") | {"next": 1})
    assert grid.answer.url.path == f"/s/sheet.check:{office.sheet_id}"
    assert sorted(office.read_entries()) == [FIRST, COUNTED]


async def test_a_file_is_attached_once_and_previewed_here_and_in_the_chat(office):
    grid = await office.open()
    for name, content in [("Quyết định.pdf", pdf(2)), *[("ảnh.jpg", picture(size=(900, 600)))] * 2]:
        assert (await grid.attach(FIRST, name, content)).status_code == 200
    assert (await grid.attach(FIRST, "ảnh.jpg", EXE)).status_code == 403
    assert len(office.stage.rows(Evidence)) == 2

    pages = await grid.list_pictures(FIRST)
    chat = html.fromstring((await grid.wire.get(f"/s/evidence.show:{office.sheet_id}:1")).text)
    thumbnails = chat.xpath("//ul[@class='attachments']//img/@src")
    images = [Image.open(BytesIO((await grid.wire.get(x)).content)) for x in pages + thumbnails]
    assert sorted(max(image.size) for image in images) == [320, 320, 900, 1800, 1800]
    for query in ("?trang=3", "?trang=0", "x"):
        assert (await grid.wire.get(pages[0].partition("?")[0] + query)).status_code == 404


async def test_another_unit_gets_neither_the_sheet_nor_its_evidence(office):
    grid = await office.open()
    await grid.attach(FIRST, "ảnh.jpg", picture())
    (preview,) = await grid.list_pictures(FIRST)
    grid.wire = (await office.join("Kho bạc")).wire

    for path in ("", "/moi", "/dong", f"/muc/{grid.key(FIRST)}"):
        for kind in ("sheet", "proxy", "appraisal"):
            answer = await grid.wire.get(f"/bang/grid.{kind}:{office.sheet_id}{path}")
            assert answer.status_code == 403
    assert (await grid.post(grid.edit(FIRST, result="1"))).status_code == 403
    assert (await grid.attach(FIRST, "b.pdf", pdf())).status_code == 403
    assert (await grid.wire.get(preview)).status_code == 404
    grid.wire.cookies.clear()
    assert (await grid.wire.get(preview, headers=IN_PLACE)).status_code == 401
    assert (office.read_entries(), len(office.stage.rows(Evidence))) == ({}, 1)


async def test_unknown_addresses_and_another_persons_queue_are_refused(office):
    grid = await office.open()
    for route in ("grid.sheet", "grid.sheet:x", "grid.sheet:999", "sheet.show:1", "x"):
        assert (await grid.wire.get(f"/bang/{route}")).status_code in (403, 404)

    assert (await grid.post({"v.gone.result": "1"})).status_code == 422
    assert (await grid.post(grid.edit(FIRST, result="1") | {"person": "other"})).status_code == 401
    assert office.read_entries() == {}


async def test_a_handed_in_sheet_is_read_only_and_returns_what_was_typed(office):
    grid = await office.open()
    office.way.submit_all()
    changes = len(office.stage.rows(Audit))

    assert (await grid.save(FIRST, result="80"))["kind"] == "refused"
    assert (await grid.attach(FIRST, "ảnh.jpg", picture())).status_code == 403
    await grid.submit(grid.edit(FIRST, note="Số liệu bổ sung"))
    assert "Số liệu bổ sung" in grid.tree.get_element_by_id("stranded").text_content()
    assert [*grid.fields] == ["drawn"]
    assert len(office.stage.rows(Audit)) == changes


async def test_points_entered_for_a_unit_stay_a_draft_until_saved_in_the_chat(office):
    head = await office.join(HEAD)
    grid = await Worksheet(head, f"grid.proxy:{office.sheet_id}").load()
    for code, points in (("I", "580"), ("II", "190"), ("II", "190")):
        assert await grid.save(code, points=points) is None
    assert (await grid.save("III", points="9999"))["kind"] == "refused"
    assert office.stage.rows(Sheet, id=office.sheet_id)[0].state != "submitted"

    await head.look(f"/s/proxy.show:{office.sheet_id}")
    await head.tap("770")
    (sheet,) = office.stage.rows(Sheet, id=office.sheet_id)
    assert (sheet.state, sheet.points) == ("submitted", 770)


async def test_editing_an_adopted_outline_twice_makes_one_draft(office):
    before = len(office.stage.rows(CriteriaSet))
    grid = await Worksheet(await office.join(HEAD), "grid.outline:1").load()
    for _ in range(2):
        assert await grid.save(FIRST, name="Thu ngân sách", points="90") is None

    assert len(office.stage.rows(CriteriaSet)) == before + 1
    assert (await grid.load()).value(FIRST, "points") == "100"
    assert await grid.save(FIRST, name="Thu ngân sách", points="90") is None
    grid.url = grid.answer.json()["url"]
    assert (await grid.load()).value(FIRST, "name") == "Thu ngân sách"


async def test_an_appraiser_changes_points_once_and_only_with_a_reason(office):
    office.way.submit_all()
    office.way.close()
    grid = await office.open("appraisal", HEAD)
    seen = {"seen": grid.tree.get_element_by_id("grid").get("data-revision")}

    assert "lý do" in (await grid.save(FIRST, points="90"))["why"]
    for _ in range(2):
        assert await grid.save(FIRST, points="90", note="Thiếu số liệu quý IV") is None
    (row,) = office.stage.rows(Appraisal)
    assert (row.points, row.version) == (Decimal(90), 1)
    assert (await grid.wire.get(f"{grid.url}/moi", params=seen)).status_code == 200
    assert (await grid.load()).total == "990"


async def test_points_and_their_reason_can_be_typed_into_one_cell(office):
    office.way.submit_all()
    office.way.close()
    grid = await office.open("appraisal", HEAD)

    assert (await grid.save(FIRST, points="tám vì thiếu minh chứng"))["kind"] == "refused"
    for points, reason in (("8", "thiếu minh chứng"), ("9", "đã bổ sung một phần")):
        assert await grid.save(FIRST, points=f"{points} vì {reason}") is None
        await grid.load()
        assert (grid.value(FIRST, "points"), grid.value(FIRST, "note")) == (points, reason)
