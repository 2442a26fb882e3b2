"""A reading that fits neither the words nor the situation is not served as if it were certain."""

import pytest

from models.criteria.rules.item_names import find_item_names
from models.criteria.rules.table import read_table
from tests.criteria.rules.criteria_tables import document_of
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.intents.commands_helpers import route_of, running

CRITERIA = """
No | Criterion | Points
1 | Rural roads | 20
2 | Waste collection | 20
3 | Water and sanitation | 20
4 | Parent teacher association meetings | 20
5 | Bảo đảm VSATTP | 20
"""


@pytest.fixture(scope="module")
def items():
    return read_table(Owner(CRITERIA).data).items


@pytest.mark.parametrize(
    ("text", "codes"),
    [
        ("it was 2", []),
        ("we meet 2", []),
        ("waste 2", ["I.2"]),
        ("road 2", ["I.1"]),
        ("pta 2", ["I.4"]),
        ("attp 2", ["I.5"]),
    ],
)
def test_an_ordinary_english_word_abbreviates_no_item(items, text, codes):
    assert [item.code for name in find_item_names(text, items) for item in name.items] == codes


@pytest.mark.parametrize(
    ("name", "text", "is_named"),
    [
        ("Environmental protection", "environment 6", True),
        ("Administrative reform", "admin 8", True),
        ("Reporting on time", "report 7", True),
        ("CÔNG TÁC VSATTP", "attp 8 điểm", True),
        ("VSATTP", "attp 8", True),
        ("BẢO ĐẢM ANTT, TTATGT", "atgt 9", True),
        ("New members", "new 2", True),
        ("Newsletter", "new 2", False),
        ("Marketing plan", "full mark", False),
        ("ANNUAL REPORTS", "port 2", False),
    ],
)
def test_a_shortened_word_names_its_item_unless_it_is_everyday_english(name, text, is_named):
    document = document_of(("I.1", "points", 100, {"name_vi": name}))

    assert bool(find_item_names(text, read_table(document).items)) == is_named


async def test_a_screen_that_cannot_use_the_named_day_is_only_offered(stage):
    head, _ = await running(stage)

    await head.send("em đi công tác đến 15/11, sau đó hãy nhắc em")

    assert route_of(stage, head) == "ask.offer"


async def test_remaining_sheets_are_those_to_appraise_unless_she_speaks_of_reminding(stage):
    head, way = await running(stage)
    way.submit_all()
    way.close()

    await head.send("accept all the remaining sheets")
    assert route_of(stage, head).startswith("appraisal.")

    await head.send("remind all the remaining units")
    assert "không có đơn vị nào" in head.card
