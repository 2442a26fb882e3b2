"""Items carry the numbers of the cluster's own table, and running numbers keep their meaning."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import update

from models.criteria.queries import parse_stored_table
from models.criteria.rules.numbering import assign_unique_codes
from models.scoring.rules.clauses import read_clauses
from models.scoring.tables import Evidence
from models.shared.messaging_tables import Card
from tests.authorization.cast import make_criteria
from tests.documents.sample_files import picture
from tests.scoring.sheets.parts_helpers import adopt_free_table, at_first_part, read_answers
from tests.scoring.sheets.sheet_helpers import by_parts, sheet_of
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import reminded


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
        "1 2 3 1 2 3 4 5 1.1 1.2 2.a 2.dd 3.7 IV.a IV.b 1 1-2 B.1 T.1"
    )


def test_the_number_that_a_row_shows_means_that_row(table):
    meant = [table.list_meant(table.write_row_number(x), n) for x, n in table.number_of.items()]

    assert meant == [(item,) for item in table.items.values()]


@pytest.mark.parametrize(
    ("in_view", "key", "alone", "before_equals_sign"),
    [
        ("", "2", "I.2", "I.2"),
        ("I.1", "2", "I.2", "I.2"),
        ("II.1", "2", "II.2", "II.2 I.2"),
        ("II.1", "4", "II.4", "II.4 II.1"),
        ("II.1", "8", "II.5", "II.5"),
        ("II.1", "i.2", "I.2", "I.2"),
        ("II.1", "ii2", "II.2", "II.2"),
        ("II.1", "99", "", ""),
        ("III.1.1", "1.2", "III.1.2", "III.1.2"),
        ("III.1.1", "1,2", "", ""),
        ("III.1.1", "1", "III.1.1 III.1.2", "I.1"),
        ("III.1.1", "3", "III.3.7", "I.3"),
        ("III.1.1", "7", "III.3.7", "II.4"),
        ("III.1.1", "2a)", "III.2.a", "III.2.a"),
        ("III.1.1", "2.đ", "III.2.dd", "III.2.dd"),
        ("IV.a", "b", "IV.b", "IV.b"),
        ("B.1", "1", "B.1 T.1", "B.1 T.1 I.1"),
        ("B.1", "t1", "T.1", "T.1"),
        ("B.1", "", "", ""),
    ],
)
def test_a_key_is_read_within_the_part_in_view(table, in_view, key, alone, before_equals_sign):
    beside = table.number_of.get(in_view, 0)
    readings = (table.list_meant(key, beside, may_be_running=x) for x in (False, True))

    assert [" ".join(x.code for x in items) for items in readings] == [alone, before_equals_sign]


@pytest.mark.parametrize("text", ["mục 4 được 3, mục 2 được 7", "4 được 3, 2 được 7"])
def test_a_sentence_has_the_numbers_of_the_part_in_view(table, text):
    clauses = read_clauses(text, table, beside=table.number_of["II.1"])

    assert [clause.item.code for clause in clauses] == ["II.4", "II.2"]


async def at_second_part(stage):
    adopt_free_table(stage, [5, 4])
    phone = await at_first_part(stage)
    await phone.send("đạt hết")
    return phone


async def at_second_part_in_zalo(stage, sizes=(5, 4)):
    adopt_free_table(stage, sizes)
    by_parts(stage)
    chat = await reminded(stage)
    await chat.send("a")
    await chat.send("đạt hết")
    return chat


def read_shortfalls(stage):
    points = {code: float(answer["actual"]) for code, answer in read_answers(stage).items()}
    return {code: value for code, value in points.items() if value != 10}


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "texts",
    [("4", "3"), ("mục 4", "3"), ("sửa mục 4", "3"), ("mục 4 được 3", "đúng"), ("9=3",)],
)
async def test_her_papers_number_changes_the_item_of_that_part(stage, texts):
    phone = await at_second_part(stage)

    assert "4. Nội dung thi đua 4" in "\n".join([phone.card, *phone.buttons])

    for text in texts:
        await phone.send(text)

    assert read_shortfalls(stage) == {"P2.4": 3}


@pytest.mark.parametrize("opened", [(), ("2",)])
async def test_a_line_that_fits_two_items_is_asked_about(stage, opened):
    phone = await at_second_part(stage)
    for text in (*opened, "4=3"):
        await phone.send(text)

    assert "“4” có ở nhiều mục: P2.4, P1.4" in phone.card
    assert read_shortfalls(stage) == {}


async def test_a_nested_number_works_in_a_line(stage):
    phone = await at_first_part(stage)
    await phone.send("2.1=mức 2")

    assert read_answers(stage) == {"I.2.1": {"tier": 2}}


async def test_a_number_that_is_not_in_the_list_replaces_no_answer_unasked(stage):
    phone = await at_second_part(stage)
    await phone.send("5")
    await phone.send("3")

    assert "P1.5" in phone.card
    assert read_shortfalls(stage) == {}


async def test_a_photo_goes_to_no_item_by_a_number_that_two_parts_have(stage):
    phone = await at_second_part(stage)
    await phone.tap_data(f"sheet.check:{sheet_of(phone)}")
    await phone.send_file("anh.png", picture())
    await phone.send("4")

    assert "P1.4, P2.4" in phone.card

    await phone.send("P2.4")

    assert [piece.code for piece in stage.rows(Evidence)] == ["P2.4"]


async def test_a_list_of_the_last_release_keeps_its_running_numbers(stage):
    chat = await at_second_part_in_zalo(stage, (2, 4))
    (card,) = (card for card in stage.rows(Card) if card.route.startswith("sheet.part"))
    held = ":".join(card.asks.split(":")[:4])
    stage.do(lambda s: s.execute(update(Card).where(Card.asks == card.asks).values(asks=held)))
    await chat.send("4")

    assert "\n1. Nội dung thi đua 1" in await chat.send("3")  # the new numbers are shown first
    assert read_shortfalls(stage) == {"P2.2": 3}


async def test_a_photo_at_a_list_takes_that_lists_number(stage):
    phone = await at_second_part(stage)
    await phone.send_file("anh.png", picture())
    await phone.send("4")

    assert [piece.code for piece in stage.rows(Evidence)] == ["P2.4"]


async def at_appraised_part(stage):
    adopt_free_table(stage, [5, 4])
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
        ("9=3 vì thiếu hồ sơ",),
    ],
)
async def test_the_appraiser_has_the_same_numbers(stage, texts):
    head = await at_appraised_part(stage)
    for text in texts:
        await head.send(text)

    assert "✅ Lưu mục P2.4: 3" in head.buttons


async def test_the_appraiser_is_asked_about_a_line_that_fits_two_items(stage):
    head = await at_appraised_part(stage)
    await head.send("4=3 vì thiếu hồ sơ")

    assert "“4” có ở nhiều mục: P2.4, P1.4" in head.card


@pytest.mark.in_ci
def test_a_code_that_begins_with_another_names_only_its_own_item(table):
    clauses = read_clauses("V.1-2 được 7, V.1 được 3", table)

    assert [(clause.item.code, clause.value) for clause in clauses] == [
        ("V.1-2", "được 7"),
        ("V.1", "được 3"),
    ]
