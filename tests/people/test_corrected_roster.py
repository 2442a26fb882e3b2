"""A short roster that is imported again, with a unit respelt or left out."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

from datetime import UTC, date, datetime

import pytest
import yaml

from models.admin.rules.roster_defaults import RosterDefaults, complete_roster
from models.people.queries.roster import list_unjoined_codes
from models.people.rules.unit_spelling import is_corrected_spelling
from tests.bot.cli_helpers import place, run  # noqa: F401 - a fixture
from tests.databases import CLUSTER

ROSTER = "cluster: Cụm 1\nhead: Sở Y tế\nnext: review\nunits:\n  - Sở Y tế\n  - Sở Tư pháp\n"


@pytest.fixture
def import_with(place, monkeypatch):
    now = datetime(2027, 1, 4, tzinfo=UTC)
    monkeypatch.setattr("bot.commands.import_export.read_time", lambda: now)

    def import_roster(*units):
        text = ROSTER + "".join(f"  - {unit}\n" for unit in units)
        (place / "roster.yaml").write_text(text, "utf-8")
        return run("cluster", "import", "roster.yaml")

    return import_roster


def export_roster():
    return yaml.safe_load(run("cluster", "export", "cum-1").stdout)


@pytest.mark.parametrize(
    ("old", "new", "is_same"),
    [
        ("Sở Nội vu", "Sở Nội vụ", True),
        ("So Noi vu", "Sở Nội vụ", True),
        ("Sở Nộ vụ", "Sở Nội vụ", True),
        ("Sở Lội vụ", "Sở Nội vụ", True),
        ("Sở Nội vụj", "Sở Nội vụ", True),
        ("Sở Ngoại vụ", "Sở Nội vụ", False),
        ("Phường 1", "Phường 2", False),
        ("Phường 1", "Phường 11", False),
        ("Thuế khu vực II", "Thuế khu vực III", False),
        ("THPT Yên Mô A", "THPT Yên Mô B", False),
    ],
)
def test_marks_or_one_letter_are_a_spelling_but_a_number_is_not(old, new, is_same):
    assert is_corrected_spelling(old, new) is is_same


@pytest.mark.parametrize("misspelt", ["Sở Nội vu", "Sở Lội vụ"])
def test_a_corrected_name_keeps_the_unit_and_its_seat(import_with, misspelt):
    import_with(misspelt)
    before = export_roster()

    assert import_with("Sở Nội vụ").stdout.endswith("cum-1: 3 units\n")
    assert str(export_roster()) == str(before).replace(misspelt, "Sở Nội vụ")
    assert import_with("Sở Nội vụ").stdout == "cum-1: 3 units\n"


@pytest.mark.parametrize(
    ("names", "unjoined", "is_corrected"),
    [
        (["Xã Tân An"], ["x"], True),
        (["Xã Tân An"], [], False),
        (["Xã Tân An", "Xã Tân Ân"], ["x"], False),
    ],
)
def test_a_joined_or_ambiguous_unit_is_not_renamed(names, unjoined, is_corrected):
    unit = {"code": "x", "name": "Xã Tan An", "short_name": "Tan An", "from": date(2026, 1, 1)}
    defaults = RosterDefaults(
        year=2026,
        language="vi",
        council="",
        stored={"units": [unit]},
        unjoined_codes=unjoined,
        today=None,
    )

    roster = complete_roster({"cluster": "Cụm 1", "units": names}, defaults)

    assert ("x" in [unit["code"] for unit in roster["units"]]) is is_corrected


async def test_a_unit_is_unjoined_until_one_of_its_people_joins(either_stage):
    before = either_stage.do(lambda session: list_unjoined_codes(session, CLUSTER))
    await either_stage.head()
    after = either_stage.do(lambda session: list_unjoined_codes(session, CLUSTER))

    assert before - after == {"thanh-hoa-cuc-thue"}


def test_a_unit_left_out_is_counted_until_the_advised_line_removes_it(import_with):
    import_with("Sở Văn hóa, Thể thao")
    result = import_with()
    assert result.stdout.endswith("cum-1: 3 units\n")

    advised = result.stderr.partition(": - ")[2].splitlines()[0]

    assert import_with(advised).stdout.endswith("cum-1: 2 units\n")
    assert import_with().stdout == "cum-1: 2 units\n"


def test_too_many_units_are_refused_by_naming_the_limit_alone(import_with):
    wards = [f"Phường {number}" for number in range(59)]
    lines = import_with(*wards).output.splitlines()
    (fault,) = (line for line in lines if line.startswith("roster.yaml"))

    assert "60" in fault
    assert import_with(*wards[1:]).stdout == "cum-1: 60 units\n"


def test_the_last_line_counts_the_members_of_a_past_year_on_its_last_day(import_with, place):
    import_with("Sở Nội vụ")
    roster = export_roster()
    for entry in (*roster["units"], *roster["people"]):
        entry["to"] = date(2026, 12, 31)
    (place / "ended.yaml").write_text(yaml.safe_dump(roster), "utf-8")

    assert run("cluster", "import", "ended.yaml", "--yes").stdout.endswith("cum-1: 3 units\n")
