"""On the command line, a stranger's short roster and plain table are enough."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import socket
from datetime import UTC, date, datetime
from random import Random

import pytest
import yaml

from bot.commands.listening_address import note_listening_address
from bot.config import load_config
from handlers.people.roster_workbook import build_roster_workbook, read_roster_workbook
from models.admin.rules.roster_defaults import RosterDefaults, complete_roster
from models.people.rules.roster_check import check_roster
from tests.bot.cli_helpers import place, run  # noqa: F401 - a fixture

SHORT_ROSTER = """
cluster: River Cluster 7
units:
  - Water Board
  - name: Port Authority
  - Fisheries Office
head: water board
"""
CODE = "river-cluster-7"
TABLE = "No.,Criterion,Points\n1,Annual plan,60\n2,Reports on time,25\n3,Initiatives,15\n"


@pytest.fixture(autouse=True)
def today(place, monkeypatch):
    monkeypatch.setenv("LANGUAGE", "en")
    set_year(monkeypatch, 2026)


def set_year(monkeypatch, year, month=11):
    now = datetime(year, month, 9, tzinfo=UTC)
    monkeypatch.setattr("bot.commands.import_export.read_time", lambda: now)


def import_roster(place, text):
    (place / "roster.yaml").write_text(text, "utf-8")
    return run("cluster", "import", "roster.yaml")


def export_roster(code=CODE):
    return yaml.safe_load(run("cluster", "export", code).output)


def test_a_name_the_units_and_the_head_make_a_cluster(place):
    assert import_roster(place, SHORT_ROSTER).stdout == f"{CODE}: 3 units\n"

    roster = export_roster()
    assert roster["cluster"]["council"] == "Emulation and Commendation Council"
    assert (roster["cluster"]["number"], roster["cluster"]["year"]) == (7, 2026)
    assert roster["cluster"]["settings"]["language"] == "en"
    assert roster["offices"] == [
        {
            "unit": f"{CODE}-water-board",
            "office": "head",
            "from": date(2026, 1, 1),
            "to": date(2026, 12, 31),
        }
    ]
    assert [(person["name"], person["role"]) for person in roster["people"]] == [
        ("Representative of Water Board", "leader"),
        ("Representative of Port Authority", "leader"),
        ("Representative of Fisheries Office", "leader"),
    ]


@pytest.mark.parametrize(
    ("old", "new", "cause"),
    [
        ("head: water board", "", "No unit is head"),
        ("head: water board", "head: Harbour", "Harbour"),
        ("Fisheries Office", "Water Board", "Water Board"),
        ("cluster: River Cluster 7", "", "name"),
        ("units:", "next: soon\nunits:", "soon"),
        ("units:", "year_kind: [lunar]\nunits:", "year_kind"),
    ],
)
def test_a_short_roster_with_a_fault_is_refused_with_its_cause(place, old, new, cause):
    result = import_roster(place, SHORT_ROSTER.replace(old, new))

    assert result.exit_code == 1
    assert cause in result.output
    assert not (place / "data" / "thidua.db").exists()


def test_no_default_replaces_what_the_cluster_has_set(place, monkeypatch):
    detailed = SHORT_ROSTER.replace("River Cluster 7", "{name: River Cluster 7, council: Delta}")
    detailed = detailed.replace("name: Port Authority", "{name: Port Authority, short_name: Port}")
    detailed += "deputy: Port\npeople: [{name: Ann Lee, unit: Port}, {name: Guest}]"
    assert import_roster(place, detailed).exit_code == 0
    before = export_roster()

    assert import_roster(place, SHORT_ROSTER).exit_code == 0
    after = export_roster()
    assert sorted(after.pop("offices"), key=str) == sorted(before.pop("offices"), key=str)
    assert after == before

    set_year(monkeypatch, 2027)
    grown = SHORT_ROSTER.replace("head: water board", "  - Lock Keepers\nhead: Port Authority")
    assert import_roster(place, grown).exit_code == 0
    after = export_roster()
    assert after["units"][:3] == before["units"]
    assert after["people"][:-1] == before["people"]
    assert after["people"][-1]["name"] == "Representative of Lock Keepers"
    assert [(term["unit"], term["from"].year) for term in after["offices"]][-1] == (
        f"{CODE}-port",
        2027,
    )


def test_another_name_that_gives_the_same_code_renames_no_cluster(place):
    import_roster(place, SHORT_ROSTER)

    result = import_roster(place, SHORT_ROSTER.replace("River Cluster", "Ríver Clúster"))

    assert result.exit_code == 1
    assert "code" in result.output
    assert export_roster()["cluster"]["name"] == "River Cluster 7"


def test_completing_and_checking_take_any_values():
    rng = Random(3)  # noqa: S311 - the same values each time
    defaults = RosterDefaults(year=2026, language="en", council="Council", today=None)
    keys = ["name", "code", "unit", "office", "year", "from", "settings", "short_name"]

    def draw(depth):
        values = [None, "", "A", "B", "head", 7, True, 1.5, date(2026, 3, 1)]
        if depth:
            values += [[draw(depth - 1) for _ in range(3)]] * 4
            values += [{key: draw(depth - 1) for key in rng.sample(keys, 3)}] * 4
        return rng.choice(values)

    for _ in range(300):
        data = {part: draw(2) for part in ("cluster", "units", "head", "offices", "people")}
        assert check_roster(complete_roster(data, defaults)) != []


@pytest.mark.parametrize("title", ["", "Criteria for 2019\n"])
def test_a_script_imports_a_table_for_the_clusters_year(place, title):
    import_roster(place, SHORT_ROSTER)
    (place / "table.csv").write_text(title + TABLE)

    assert run("criteria", "check", "table.csv").exit_code == 0
    result = run("criteria", "import", "table.csv", "--cluster", CODE, "--adopt")

    assert result.output.endswith(f"{CODE} 2026: version 1, adopted\n")


@pytest.mark.parametrize("suffix", ["yaml", "xlsx"])
def test_the_english_templates_import_as_they_are(place, suffix):
    run("cluster", "template", f"cluster.{suffix}")
    run("criteria", "template", f"criteria.{suffix}")

    assert run("cluster", "import", f"cluster.{suffix}").stdout == "river-cluster: 3 units\n"
    result = run(
        "criteria", "import", f"criteria.{suffix}", "--cluster", "river-cluster", "--adopt"
    )

    assert result.output.endswith("river-cluster 2026: version 1, adopted\n")
    table = yaml.safe_load(run("criteria", "export", "--cluster", "river-cluster").output)
    assert [part["max"] for part in table["sections"]] == [70, 30]
    assert export_roster("river-cluster")["offices"][0]["unit"] == "river-cluster-water-board"


def test_links_name_the_port_of_the_running_program(place):
    import_roster(place, SHORT_ROSTER)
    listener = socket.create_server(("127.0.0.1", 0))
    address = f"127.0.0.1:{listener.getsockname()[1]}"

    with note_listening_address(load_config().model_copy(update={"web_listen": address})):
        with listener:
            assert run("admin").output.startswith(f"http://{address}/")

        # As after a kill: the note is left, and nothing listens.
        assert run("admin").output.startswith("http://127.0.0.1:8080/")


def list_terms(roster):
    return [(term["office"], str(term["from"]), str(term["to"])) for term in roster["offices"]]


@pytest.mark.parametrize(
    ("month", "fields", "said", "term"),
    [
        (1, "", "Year 2027: launch", ("2027-01-01", "2027-12-31")),
        (1, "next: review", "Year 2026: year-end review", ("2026-01-01", "2026-12-31")),
        (1, "year_kind: school", "School year 2026–2027: launch", ("2026-08-01", "2027-07-31")),
        (11, "next: start", "Year 2028: launch", ("2027-11-09", "2028-12-31")),
    ],
)
def test_a_roster_chooses_what_comes_next(place, monkeypatch, month, fields, said, term):
    set_year(monkeypatch, 2027, month)

    assert said in import_roster(place, SHORT_ROSTER + fields).stderr
    roster = export_roster()
    assert list_terms(roster) == [("head", *term)]
    assert {str(person["from"]) for person in roster["people"]} == {term[0]}

    for again in (SHORT_ROSTER + fields, SHORT_ROSTER, yaml.safe_dump(roster)):
        assert import_roster(place, again).exit_code == 0
        assert export_roster() == roster


def test_a_second_import_corrects_the_year_and_the_workbook_keeps_it(place, monkeypatch):
    set_year(monkeypatch, 2027, 1)
    import_roster(place, SHORT_ROSTER + "deputy: Port Authority")

    result = import_roster(place, SHORT_ROSTER + "year_kind: school\nnext: review")

    assert "School year 2026–2027: year-end review" in result.stderr
    roster = export_roster()
    assert len(roster["units"]) == len(roster["people"]) == 3
    assert list_terms(roster) == [(x, "2026-08-01", "2027-07-31") for x in ("head", "deputy")]
    cluster = read_roster_workbook(build_roster_workbook(roster)).data["cluster"]
    assert (cluster["year"], cluster["year_kind"], cluster["next"]) == (2026, "school", "review")
