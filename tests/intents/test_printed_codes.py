"""Every code and example that a screen prints can be sent back."""

import json
import re
from random import Random

import pytest

from models.criteria.queries import parse_stored_table
from models.criteria.rules.answers import deserialize_answer
from models.criteria.rules.numbering import assign_unique_codes
from models.scoring.rules.clauses import read_clauses
from models.scoring.tables import Entry, ProxySheet
from tests.scoring.sheets.filled_tables import open_own_table, own_document
from tests.voting.conference.chairing import Hall

NUMBERINGS = {
    "letters": ("I.1.a", "I.1.b", "II.a", "II.2b"),
    "repeated": ("1", "2", "1", "2"),
    "running": ("1", "2", "3", "4"),
    "own": ("TC1", "A.I.1", "B-2", "3a"),
}


def make_document(numbering):
    """Two parts with two items of 25 points each."""
    names = ("Giải ngân", "Lưu trữ", "Văn nghệ", "Thể thao")
    items = [
        {"code": code, "name_vi": name, "max": 25, "kind": "points"}
        for code, name in zip(NUMBERINGS[numbering], names, strict=True)
    ]
    sections = [
        {"code": "I", "name_vi": "Chuyên môn", "max": 50, "kind": "group", "children": items[:2]},
        {"code": "II", "name_vi": "Phong trào", "max": 50, "kind": "group", "children": items[2:]},
    ]
    return assign_unique_codes(own_document() | {"sections": sections})


def load_table(numbering):
    return parse_stored_table(json.dumps(make_document(numbering)))


def map_answers(stage):
    return {entry.code: deserialize_answer(entry.answer).actual for entry in stage.rows(Entry)}


@pytest.mark.in_ci
@pytest.mark.parametrize("numbering", ["letters", "repeated", "own"])
def test_codes_are_found_in_any_order_and_spelling(numbering):
    table = load_table(numbering)
    rng = Random(1)  # noqa: S311 - seeded
    for _ in range(50):
        codes = rng.sample([*table.items], rng.randint(1, 4))
        form = rng.choice(["{} 8", "mục {} 8 điểm", "{}: 8", "{} được 7,5"])
        text = rng.choice([str, str.lower])(", ".join(map(form.format, codes)))

        assert [clause.item.code for clause in read_clauses(text, table)] == codes, text


@pytest.mark.parametrize(
    ("text", "saved"),
    [
        ("1.b 8 điểm", {"I.1.b": 8}),
        ("I.1.a 9, I.1.b 8, II.a 20", {"I.1.a": 9, "I.1.b": 8, "II.a": 20}),
        ("I.1.b được 7, còn lại đạt hết", {"I.1.a": 25, "I.1.b": 7}),
    ],
)
async def test_lettered_items_are_answered_in_a_sentence(stage, text, saved):
    sheet_id = open_own_table(stage, make_document("letters")).sheet_of("Hải quan")
    unit = await stage.joins("Hải quan")
    await unit.tap_data(f"sheet.next:{sheet_id}")
    await unit.send(text)
    await unit.send("đúng")

    assert map_answers(stage) == saved, unit.card


@pytest.mark.parametrize(
    ("numbering", "entered"),
    [("letters", "Từng mục"), ("repeated", "Từng phần"), ("running", "Từng mục"), ("own", "")],
)
async def test_printed_codes_and_examples_are_understood(stage, numbering, entered):
    """The last unit's sheet is `entered` by that example, or else as a bare total."""
    period = open_own_table(stage, make_document(numbering))
    codes = [*load_table(numbering).items]
    label = "mục " if numbering == "running" else ""  # a bare number would be a figure
    unit = await stage.joins("Hải quan")
    for code in codes:
        await unit.tap_data(f"sheet.next:{period.sheet_of('Hải quan')}")
        await unit.send(f"{label}{code} được 8 điểm")
        await unit.send("đúng")

    assert map_answers(stage) == dict.fromkeys(codes, 8)

    period.submit_all(but=(7,))
    last_sheet = stage.do(lambda session: period.sheets(session)[7].id)
    head = await stage.head()
    await head.tap_data(f"proxy.show:{last_sheet}")
    await head.send(re.search(f"{entered}.*?: (.+)", head.card)[1] if entered else "60")
    await head.send(re.search("ví dụ (.+)", head.card)[1])
    await head.tap("Lưu")
    period.close()
    hall = Hall(stage, head)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm")
    example = re.search(r"nhắn như: (.+ mục (\S+) còn (\d+) điểm vì) …", hall.text)
    changes = [f"{example[1]} cộng nhầm"]
    changes += [f"Hải quan {label}{code} còn 20 vì trễ hạn" for code in codes]
    read_backs = []
    for change in changes:
        await head.send(change)
        read_backs.append(head.card)

    assert example[2] in stage.rows(ProxySheet)[0].answers
    assert f"{int(example[3]) + 1} → {example[3]}" in read_backs[0]
    for code, read_back in zip(codes, read_backs[1:], strict=True):
        assert load_table(numbering).items[code].name_vi in read_back
        assert "25 → 20" in read_back


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "codes"), [("TC1 8, 3a 7", ["TC1", "3a"]), ("TC1 8, 3a/2026 đã ký", ["TC1"])]
)
def test_a_code_within_a_documents_number_names_no_item(text, codes):
    assert [clause.item.code for clause in read_clauses(text, load_table("own"))] == codes
