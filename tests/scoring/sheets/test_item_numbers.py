"""Items carry the numbers of the cluster's own table, and a number means its printed line."""

import json
from datetime import timedelta

import pytest

from models.criteria.queries import parse_stored_table
from models.criteria.rules.numbering import assign_unique_codes
from models.scoring.rules.clauses import read_clauses
from models.scoring.tables import Evidence
from tests.authorization.cast import make_criteria
from tests.documents.sample_files import picture
from tests.scoring.sheets.list_helpers import TWO_PARTS, at_list, at_list_in_zalo, read_points
from tests.scoring.sheets.parts_helpers import adopt_free_table, at_first_part, read_answers
from tests.scoring.sheets.sheet_helpers import sheet_of
from tests.scoring.way import PeriodDriver


def make_row(number, *children):
    row = {"code": number, "name_vi": "Nội dung", "kind": "points", "max": 10}
    rows = [child if isinstance(child, dict) else make_row(child) for child in children]
    return row | {"kind": "group", "children": rows} if rows else row


@pytest.fixture(scope="module")
def table():
    """Parts that are plain, nested, lettered and with a repeated number; bonuses, penalties."""
    sections = [
        make_row("I", "1", "2", "3"),
        make_row("II", "1", "2", "3", "4", "5"),
        make_row("III", make_row("1", "1", "2"), make_row("2", "a)", "đ)"), make_row("3", "7")),
        make_row("IV", "a", "b"),
        make_row("V", "1", "1)"),
    ]
    extras = {
        key: make_row(code) | {"items": [make_row("1") | {"kind": kind}]}
        for key, code, kind in (("bonus", "B", "bonus"), ("deductions", "T", "deduction"))
    }
    document = assign_unique_codes(make_criteria(sections=sections, **extras))
    return parse_stored_table(json.dumps(document, default=str))


def test_a_row_has_its_number_within_the_part_or_else_its_code(table):
    assert " ".join(map(table.write_row_number, table.items)) == (
        "1 2 3 1 2 3 4 5 1.1 1.2 2.a 2.đ 3.7 IV.a IV.b 1 1-2 B.1 T.1"
    )


def test_the_number_that_a_row_shows_means_that_row(table):
    meant = [table.list_meant(table.write_row_number(x), n) for x, n in table.number_of.items()]

    assert meant == [(item,) for item in table.items.values()]


@pytest.mark.parametrize(
    ("in_view", "key", "meant"),
    [
        ("", "2", "I.2 II.2"),
        ("", "5", "II.5"),
        ("", "8", ""),
        ("I.1", "2", "I.2"),
        ("I.1", "4", ""),
        ("II.1", "2", "II.2"),
        ("II.1", "8", ""),
        ("II.1", "i.2", "I.2"),
        ("II.1", "ii2", "II.2"),
        ("II.1", "1.2", "III.1.2"),
        ("III.1.1", "1.2", "III.1.2"),
        ("III.1.1", "1,2", ""),
        ("III.1.1", "1", "III.1.1 III.1.2"),
        ("III.1.1", "3", "III.3.7"),
        ("III.1.1", "7", ""),
        ("III.1.1", "2a)", "III.2.a"),
        ("III.1.1", "2.đ", "III.2.dd"),
        ("IV.a", "b", "IV.b"),
        ("B.1", "1", "B.1 T.1"),
        ("B.1", "t1", "T.1"),
        ("B.1", "", ""),
    ],
)
def test_a_key_is_read_within_the_part_in_view(table, in_view, key, meant):
    items = table.list_meant(key, table.number_of.get(in_view, 0))

    assert " ".join(item.code for item in items) == meant


@pytest.mark.parametrize("beside", [0, 1])
@pytest.mark.parametrize(("key", "meant"), [("6", ["T.6"]), ("1", ["I.1"]), ("7", [])])
def test_a_number_that_only_a_deduction_has_means_that_deduction(beside, key, meant):
    rows = [make_row(number) | {"kind": "deduction"} for number in "126"]
    sections = [make_row("I", "1", make_row("2", "1", "2"))]
    document = make_criteria(sections=sections, deductions=make_row("T") | {"items": rows})
    table = parse_stored_table(json.dumps(assign_unique_codes(document), default=str))

    assert [item.code for item in table.list_meant(key, beside)] == meant
    assert "T.2" not in [item.code for item in table.list_meant("2", beside)]


@pytest.mark.parametrize("text", ["mục 4 được 3, mục 2 được 7", "4 được 3, 2 được 7"])
def test_a_sentence_has_the_numbers_of_the_part_in_view(table, text):
    clauses = read_clauses(text, table, beside=table.number_of["II.1"])

    assert [clause.item.code for clause in clauses] == ["II.4", "II.2"]


async def at_second_part(stage):
    adopt_free_table(stage, [5, 4])
    phone = await at_first_part(stage)
    await phone.send("đạt hết")
    return phone


def read_shortfalls(stage):
    points = {code: float(answer["actual"]) for code, answer in read_answers(stage).items()}
    return {code: value for code, value in points.items() if value != 10}


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "texts",
    [
        ("4", "3"),
        ("mục 4", "3"),
        ("sửa mục 4", "3"),
        ("mục 4 được 3", "đúng"),
        ("4=3",),
        ("2", "4=3"),
    ],
)
async def test_her_papers_number_changes_the_item_of_that_part(stage, texts):
    phone = await at_second_part(stage)

    assert "4. Nội dung thi đua 4" in "\n".join([phone.card, *phone.buttons])

    for text in texts:
        await phone.send(text)

    assert read_shortfalls(stage) == {"P2.4": 3}


@pytest.mark.in_ci
@pytest.mark.parametrize("text", ["5", "9", "5=3", "9=3", "1=3 9=3"])
async def test_a_number_that_the_list_does_not_show_is_refused(stage, text):
    phone = await at_second_part(stage)
    await phone.send(text)

    assert ("Không có nội dung “" if "=" in text else "ghi rõ từng mục") in phone.card
    assert read_shortfalls(stage) == {}


async def test_a_number_that_two_parts_have_is_asked_about_where_no_part_is_in_view(stage):
    phone = await at_second_part(stage)
    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")
    await phone.send("4=3")

    assert "“4” có ở nhiều mục: P1.4, P2.4" in phone.card
    assert read_shortfalls(stage) == {}


@pytest.mark.in_ci
async def test_each_part_takes_the_lines_that_its_list_teaches_in_zalo(stage, tmp_path):
    chat = await at_list_in_zalo(stage, tmp_path, TWO_PARTS)
    late = chat.write("2=1")
    await chat.send("1=15 2=14 3=13 4=12 5=11")
    await stage.later(seconds=30)
    await chat.deliver(late)
    assert "II.2" not in read_points(stage), "it was written while part I was on screen"

    await chat.send("1: 19, 2: 4")

    assert [*read_points(stage).values()] == [15, 14, 13, 12, 11, 19, 4]


ONE_ITEM_FIRST = "I,Nhiệm vụ,5\n1,Kế hoạch,5\nII,Thi đua,95\n" + "".join(
    f"{number},Phong trào {number},19\n" for number in range(1, 6)
)


@pytest.mark.in_ci
@pytest.mark.by_page_too
@pytest.mark.parametrize(("texts", "points"), [(["4"], 4), (["4,5"], 4.5), (["1", "đúng"], 1)])
async def test_a_figure_answers_the_only_item_of_a_list(stage, tmp_path, texts, points):
    phone = await at_list(stage, tmp_path, ONE_ITEM_FIRST)
    for text in texts:
        assert read_points(stage) == {}
        await phone.send(text)

    assert read_points(stage) == {"I.1": points}


@pytest.mark.parametrize("texts", [["4"], ["1", "4"]])
async def test_zalo_opens_the_only_item_for_the_number_that_it_has_asked_for(
    stage, tmp_path, texts
):
    chat = await at_list_in_zalo(stage, tmp_path, ONE_ITEM_FIRST)
    for text in texts:
        await chat.send(text)

    assert read_points(stage) == {"I.1": 4}


async def test_the_head_enters_a_units_points_by_the_printed_numbers(stage, tmp_path):
    sheet_id = sheet_of(await at_list(stage, tmp_path))
    head = await stage.head()
    await head.tap_data(f"proxy.show:{sheet_id}")
    await head.send("1=46 2=30 I.3=18")

    assert any("Lưu" in label and "94" in label for label in head.buttons)


async def test_a_nested_number_works_in_a_line(stage):
    phone = await at_first_part(stage)
    await phone.send("2.1=mức 2")

    assert read_answers(stage) == {"I.2.1": {"tier": 2}}


async def test_a_photo_goes_to_no_item_by_a_number_that_two_parts_have(stage):
    phone = await at_second_part(stage)
    await phone.tap_data(f"sheet.check:{sheet_of(phone)}")
    await phone.send_file("anh.png", picture())
    await phone.send("4")

    assert "P1.4, P2.4" in phone.card

    await phone.send("P2.4")

    assert [piece.code for piece in stage.rows(Evidence)] == ["P2.4"]


async def test_a_photo_at_a_list_takes_that_lists_number(stage):
    phone = await at_second_part(stage)
    await phone.send_file("anh.png", picture())
    await phone.send("4")

    assert [piece.code for piece in stage.rows(Evidence)] == ["P2.4"]


async def at_appraised_part(stage, sizes=(5, 4)):
    adopt_free_table(stage, sizes)
    way = PeriodDriver(stage)
    phone, head = await at_first_part(stage), await stage.head()
    sheet_id = sheet_of(phone)
    for text in ("đạt hết", "đạt hết", "không có"):
        await phone.send(text)
    await phone.tap("Nộp, tổng")
    stage.clock.advance(timedelta(days=30))
    way.close()
    await head.tap_data(f"appraisal.sheet:{sheet_id}:1")
    return head


@pytest.mark.parametrize(
    "texts",
    [
        ("4", "3 vì thiếu hồ sơ"),
        ("4 cho 3 vì thiếu hồ sơ",),
        ("mục 4 cho 3 vì thiếu hồ sơ",),
        ("2", "mục 4 cho 3 vì thiếu hồ sơ"),
        ("4=3 vì thiếu hồ sơ",),
        ("2", "4=3 vì thiếu hồ sơ"),
    ],
)
async def test_the_appraiser_has_the_same_numbers(stage, texts):
    head = await at_appraised_part(stage)
    for text in texts:
        await head.send(text)

    assert "✅ Lưu mục P2.4: 3" in head.buttons


async def test_the_appraisers_figure_is_for_the_only_item_of_a_list(stage):
    head = await at_appraised_part(stage, (5, 1))
    await head.send("4 vì thiếu hồ sơ")

    assert "✅ Lưu mục P2.1: 4" in head.buttons


@pytest.mark.in_ci
def test_a_code_that_begins_with_another_names_only_its_own_item(table):
    clauses = read_clauses("V.1-2 được 7, V.1 được 3", table)

    assert [(clause.item.code, clause.value) for clause in clauses] == [
        ("V.1-2", "được 7"),
        ("V.1", "được 3"),
    ]
