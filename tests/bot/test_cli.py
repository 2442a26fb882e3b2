"""The command line: what an operator types, and what it says when something is wrong."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import json
import os
import re
import socket
import sqlite3
import subprocess
import sys
import threading
from contextlib import closing
from datetime import date
from pathlib import Path

import pytest
import yaml
from openpyxl import load_workbook
from sqlalchemy import text, update
from sqlmodel import select

from bot.commands.doctor import run_checks
from bot.commands.help_sections import SECTIONS
from bot.commands.startup_checks import lock_sqlite_file
from bot.config import Config, load_config
from bot.database import Database
from bot.files.import_export import SAMPLES
from bot.files.store import Store
from bot.network.web_server import bind_socket
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.telegram.bot_name import note_bot_name
from bot.timing.clock import MovableClock, read_system_clock
from models.criteria.rules.comparison import normalize_value
from models.criteria.tables import CriteriaSet
from models.people.tables import Invitation, Mandate
from models.shared.dates import get_local_date
from tests.bench.programs import free_port
from tests.bot.cli_helpers import ROSTER, TABLE, called_from, filled, place, run  # noqa: F401 - fixtures
from tests.criteria.own_tables import ROWS, word_file
from tests.databases import CLUSTER
from tests.documents.papers import text_of

ROOT = Path(__file__).parents[2]
COMMANDS = (
    (), ("demo",), ("run",), ("playground",), ("migrate",), ("doctor",), ("invite",), ("cluster",),
    ("cluster", "import"), ("cluster", "export"), ("cluster", "template"), ("criteria",),
    ("criteria", "check"), ("criteria", "template"), ("criteria", "import"), ("criteria", "adopt"),
    ("criteria", "export"), ("criteria", "copy"), ("record",), ("record", "export"),
    ("record", "verify"), ("person",), ("status",), ("relocate",), ("show",),
)  # fmt: skip


def rows(place, query):
    database = Database(f"sqlite:///{place / 'data' / 'thidua.db'}")
    try:
        return database.do(lambda session: list(session.exec(query).all()))
    finally:
        database.close()


def edited(place, source, *changes):
    """A copy of a sample with some of its words replaced."""
    text = source.read_text("utf-8")
    for old, new in changes:
        assert old in text
        text = text.replace(old, new, 1)
    path = place / source.name
    path.write_text(text, "utf-8")
    return path


@pytest.mark.parametrize("words", COMMANDS, ids=" ".join)
def test_every_command_explains_itself(words):
    result = run(*words, "--help")

    assert result.exit_code == 0
    assert "Usage" in result.output
    assert re.search(r"--help +-h +Show this message", result.output)  # a flag shows no type
    assert run(*words, "-h").output == result.output


def test_the_help_puts_every_command_under_a_heading():
    headings = re.findall(r"╭─ (.+?) ─", run("--help").output)

    assert headings[1:] == [section.help for section in SECTIONS]


def test_the_progress_bar_stops_after_a_faulty_file(place):
    """A bar left behind once stopped the whole process, when it was cleared away."""
    (place / "bad.yaml").write_text("units: 3", "utf-8")
    result = run("cluster", "import", "bad.yaml")

    assert result.exit_code == 1
    drawing = [one for one in threading.enumerate() if type(one).__module__.startswith("rich.")]
    for one in drawing:  # told to end, it may need a moment
        one.join(10)
    assert not any(one.is_alive() for one in drawing)


def test_a_cluster_is_imported_and_again_without_a_change(place):
    first, second = run("cluster", "import", ROSTER), run("cluster", "import", ROSTER)

    assert first.exit_code == second.exit_code == 0
    assert "cum-10-thanh-hoa: 8 units" in first.stdout


def test_a_person_who_is_taken_out_of_the_file_loses_the_seat_and_is_named_first(filled):
    """The head's leader leaves: without this they would go on as head."""
    data = yaml.safe_load(run("cluster", "export", CLUSTER, "--year", "2026").stdout)
    gone = data["people"].pop(0)
    path = filled / "less.yaml"
    path.write_text(yaml.safe_dump(data, allow_unicode=True), "utf-8")

    def speaks():
        (row,) = rows(filled, select(Mandate).where(Mandate.named == gone["name"]))
        return row.to_on is None

    looked = run("cluster", "import", path, "--check").stdout
    assert f"ends: {gone['name']} ({gone['unit']}, {gone['role']})" in looked
    assert speaks()

    assert f"ends: {gone['name']}" in run("cluster", "import", path).stdout
    assert not speaks()
    assert run("cluster", "import", path).stdout == f"{CLUSTER}: 8 units\n"
    assert f"comes back: {gone['name']}" in run("cluster", "import", ROSTER).stdout
    assert speaks()


def test_a_unit_of_another_cluster_is_never_renamed_unasked(filled):
    def clash(name):
        data = yaml.safe_load((SAMPLES / "clusters" / "cum-11.yaml").read_text("utf-8"))
        old, data["units"][0]["code"] = data["units"][0]["code"], "thanh-hoa-cuc-thue"
        data["units"][0]["name"] = name
        text = yaml.safe_dump(data, allow_unicode=True).replace(old, "thanh-hoa-cuc-thue")
        (filled / "clash.yaml").write_text(text, "utf-8")
        return "clash.yaml"

    refused = run("cluster", "import", clash("Chi cục Thuế"))

    assert refused.exit_code == 1
    assert "thanh-hoa-cuc-thue: give the unit another code" in refused.stderr
    assert "Chi cục Thuế" not in run("cluster", "export", CLUSTER).stdout

    taken = run("cluster", "import", "clash.yaml", "--same-units")
    assert taken.exit_code == 0
    assert "not in the file, stays a member" not in taken.stdout
    assert "Chi cục Thuế" in run("cluster", "export", CLUSTER).stdout
    assert run("cluster", "import", clash("Chi cục Thuế")).exit_code == 0, "known by now"

    back = run("cluster", "import", SAMPLES / "clusters" / "cum-11.yaml", "--check").stdout
    assert "not in the file, stays a member: thanh-hoa-cuc-thue" in back


def test_a_corrected_name_keeps_its_seat(filled):
    data = yaml.safe_load(run("cluster", "export", CLUSTER, "--year", "2026").stdout)
    old = data["people"][0]["name"]
    data["people"][0]["name"] = f"{old}g"
    (filled / "new.yaml").write_text(yaml.safe_dump(data, allow_unicode=True), "utf-8")

    assert f"takes over from {old}" in run("cluster", "import", "new.yaml", "--check").stdout

    done = run("cluster", "import", "new.yaml", "--same-people").stdout

    assert f"corrected: {old} → {old}g" in done
    assert "ends:" not in done
    assert len(rows(filled, select(Mandate).where(Mandate.named == f"{old}g"))) == 1
    assert not rows(filled, select(Mandate).where(Mandate.named == old))


def test_a_folder_of_yml_is_imported_and_an_empty_one_is_said(place):
    (place / "full").mkdir()
    (place / "empty").mkdir()
    (place / "full" / "danh-sach.yml").write_bytes(ROSTER.read_bytes())

    assert "8 units" in run("cluster", "import", "full").stdout
    empty = run("cluster", "import", "empty")
    assert (empty.exit_code, "no file to import in empty" in empty.stderr) == (1, True)


def test_all_samples_of_a_folder_are_imported(place):
    result = run("cluster", "import", SAMPLES / "clusters")

    assert result.exit_code == 0
    assert len(result.stdout.splitlines()) == 5


def test_every_fault_of_a_cluster_is_said_with_file_and_line(place):
    path = edited(
        place, ROSTER,
        ("kind: cum ", "kind: nhóm "),
        ("Cục Thuế\n    from: 2020-01", "Cục Thuế\n    from: 2020-13"),
        ("office: deputy", "office: boss"),
    )  # fmt: skip
    result = run("cluster", "import", path)
    line_numbers = re.findall(rf"^{re.escape(str(path))}:(\d+): .+$", result.stderr, re.MULTILINE)
    lines = path.read_text("utf-8").splitlines()

    assert result.exit_code == 1
    assert len(line_numbers) == 3
    for number, fault in zip(line_numbers, ("kind: nhóm", "2020-13", "office: boss"), strict=True):
        assert fault in lines[int(number) - 1]
    assert "3 faults; nothing was imported" in result.stderr
    assert not (place / "data").exists()


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("cluster", "import", "nothing.yaml"), "nothing.yaml"),
        (("cluster", "export", "none"), "no cluster 'none'; there are: none yet"),
        (("criteria", "export", "--cluster", "none"), "no cluster 'none'"),
        (("criteria", "import", TABLE, "--cluster", "none"), "no cluster 'none'"),
        (("invite", "none"), "no cluster 'none'"),
        (("criteria", "check", "[/red].yaml"), "[/red].yaml"),
    ],
)
def test_a_missing_file_or_cluster_is_reported_without_a_traceback(
    words, said, empty_url, monkeypatch
):
    monkeypatch.setenv("DATABASE_URL", empty_url)
    result = run(*words)

    assert result.exit_code == 1
    assert said in result.stderr
    assert "Traceback" not in result.output


def test_export_and_import_round_trip(filled):
    before = yaml.safe_load(run("cluster", "export", CLUSTER, "--year", "2026").stdout)
    path = filled / "again.yaml"
    body = {"code": "so-y-te", "name": "Sở Y tế", "short_name": "Sở Y tế", "scores": ["II.3"]}
    guest = {"name": "Vũ Thị D", "unit": "so-y-te", "role": "appraiser", "from": date(2026, 3, 1)}
    more = before | {"outside": [body], "people": [*before["people"], guest]}
    path.write_text(yaml.safe_dump(more, allow_unicode=True), "utf-8")

    assert run("cluster", "import", path).exit_code == 0

    exported = run("cluster", "export", CLUSTER, "--year", "2026").stdout
    path.write_text(exported, "utf-8")
    again = run("cluster", "import", path)

    assert again.exit_code == 0, again.output
    assert run("cluster", "export", CLUSTER, "--year", "2026").stdout == exported
    assert yaml.safe_load(exported) == more
    assert "Vũ Thị D  Sở Y tế" in run("invite", CLUSTER, "--unit", "y tế").stdout


def test_a_table_is_checked_and_its_faults_are_said_with_their_lines(place):
    assert "no fault" in run("criteria", "check", TABLE).stdout

    path = edited(place, TABLE, ("base_max: 1000", "base_max: 900"), ("cap: 12", "cap: 1"))
    result = run("criteria", "check", path)

    assert result.exit_code == 1
    assert all(re.search(r"yaml:\d+: ", line) for line in result.stderr.splitlines()[:-1])
    assert "faults; nothing was imported" in result.stderr


def test_a_table_is_drafted_adopted_exported_and_copied_into_the_next_year(place):
    run("cluster", "import", ROSTER)
    cluster = ("--cluster", CLUSTER)

    assert "version 1, draft" in run("criteria", "import", TABLE, *cluster).stdout
    assert "no adopted criteria table for 2026" in run(
        "criteria", "export", *cluster, "--year", "2026"
    ).stderr  # fmt: skip
    assert "version 1, adopted" in run("criteria", "adopt", *cluster, "--year", "2026").stdout

    exported = run("criteria", "export", *cluster, "--year", "2026").stdout
    path = place / "again.yaml"
    path.write_text(exported, "utf-8")

    assert run("criteria", "check", path).exit_code == 0
    assert "version 1, adopted" in run("criteria", "import", path, *cluster, "--adopt").stdout
    assert "2027: version 1, draft" in run("criteria", "copy", *cluster, "2026", "2027").stdout
    assert "version 1, adopted" in run("criteria", "adopt", *cluster, "--year", "2027").stdout
    assert run("criteria", "copy", *cluster, "2020", "2021").exit_code == 1


@pytest.mark.parametrize("at_once", [True, False])
def test_adopting_a_table_names_the_items_that_lose_their_targets(filled, place, at_once):
    target = "targets: [{unit: thanh-hoa-cuc-thue, criterion: I.1.3, value: 90}]\n"
    (place / "roster.yaml").write_text(ROSTER.read_text("utf-8") + target, "utf-8")
    assert run("cluster", "import", "roster.yaml").exit_code == 0

    def adopt_without(words):
        (place / "new.yaml").write_text(TABLE.read_text("utf-8").replace(words, "Khác"), "utf-8")
        importing = ("criteria", "import", "new.yaml", "--cluster", CLUSTER)
        if at_once:
            return run(*importing, "--adopt").stdout
        run(*importing)
        return run("criteria", "adopt", "--cluster", CLUSTER, "--year", 2026).stdout

    assert adopt_without("Đợt thi đua chuyên đề").splitlines() == [
        f"{CLUSTER} 2026: version 2, adopted"
    ]
    warning, outcome = adopt_without("Nhiệm vụ theo văn bản giao").splitlines()
    assert "bỏ chỉ tiêu đã giao: I.1.3 Nhiệm vụ theo văn bản giao" in warning
    assert outcome == f"{CLUSTER} 2026: version 3, adopted"


def test_a_table_goes_out_as_a_workbook_and_comes_back_the_same(filled):
    cluster = ("--cluster", CLUSTER)
    made = run("criteria", "export", *cluster, "--year", "2026", "-o", "out.xlsx")

    assert made.exit_code == 0, made.output
    assert "no fault" in run("criteria", "check", "out.xlsx").stdout
    assert "version 2, draft" in run("criteria", "import", "out.xlsx", *cluster).stdout
    first, second = (json.loads(row.content) for row in rows(filled, select(CriteriaSet)))
    del first["worked_examples"]
    assert normalize_value(first) == normalize_value(second)


def test_the_clusters_own_word_table_is_imported_once_nothing_is_open(place):
    run("cluster", "import", ROSTER)
    doubtful = [(*row[:2], "9") if row[1].startswith("Nộp báo cáo") else row for row in ROWS]
    (place / "hai.docx").write_bytes(word_file(doubtful))
    (place / "mot.docx").write_bytes(word_file())
    asked = run("criteria", "import", "hai.docx", "--cluster", CLUSTER)

    assert asked.exit_code == 1
    assert "ghi 30 điểm, nhưng các dòng bên trong cộng lại là 29 điểm" in asked.stderr
    assert "no fault" in run("criteria", "check", "mot.docx").stdout
    assert "version 1, draft" in run("criteria", "import", "mot.docx", "--cluster", CLUSTER).stdout


def test_a_cluster_goes_out_as_a_workbook_and_comes_back_the_same(filled):
    exported = run("cluster", "export", CLUSTER, "--year", "2026").stdout
    made = run("cluster", "export", CLUSTER, "--year", "2026", "--format", "xlsx", "-o", "c.xlsx")
    again = run("cluster", "import", "c.xlsx")

    assert (made.exit_code, again.exit_code) == (0, 0), made.output + again.output
    assert run("cluster", "export", CLUSTER, "--year", "2026").stdout == exported


@pytest.mark.parametrize("suffix", ["xlsx", "yaml"])
def test_a_template_is_a_document_without_a_fault_and_never_written_over(place, suffix):
    made = run("criteria", "template", f"table.{suffix}"), run("cluster", "template", f"c.{suffix}")

    assert all(invocation.exit_code == 0 for invocation in made)
    assert "no fault" in run("criteria", "check", f"table.{suffix}").stdout
    assert "8 units" in run("cluster", "import", f"c.{suffix}").stdout

    again = run("criteria", "template", f"table.{suffix}")

    assert again.exit_code == 1
    assert "exists" in again.stderr


def test_a_workbook_is_never_printed(filled):
    result = run("criteria", "export", "--cluster", CLUSTER, "--year", "2026", "--format", "xlsx")

    assert result.exit_code == 1
    assert "--output" in result.stderr


def test_every_fault_of_a_workbook_is_said_with_file_and_cell(place):
    (place / "bad.xlsx").write_bytes(b"no workbook")
    run("criteria", "template", "table.xlsx")
    book = load_workbook("table.xlsx")
    book["Tiêu chí"]["E5"], book["Xếp loại"]["D4"] = "=1+1", "nhiều"
    book.save("table.xlsx")
    faulty, bad = run("criteria", "check", "table.xlsx"), run("cluster", "import", "bad.xlsx")

    assert faulty.exit_code == bad.exit_code == 1
    assert re.findall(r"^table\.xlsx: (\S[^:]+!\w+)", faulty.stderr, re.MULTILINE) == [
        "Tiêu chí!E5",
        "Xếp loại!D4",
    ]
    assert re.search(r"^bad\.xlsx: [^:]+\.$", bad.stderr, re.MULTILINE)


def test_a_folder_gives_its_workbooks_but_not_the_locks_beside_them(place):
    folder = place / "files"
    folder.mkdir()
    run("cluster", "template", folder / "c.xlsx")
    (folder / "~$c.xlsx").write_bytes(b"lock")

    assert run("cluster", "import", folder).stdout.splitlines()[-1] == "cum-10-thanh-hoa: 8 units"


def count_seated(place):
    """The sample's substitute serves two months only, and the commands live on today's date."""
    today = get_local_date(read_system_clock())
    seats = rows(place, select(Mandate))
    return sum(seat.from_on <= today <= (seat.to_on or today) for seat in seats)


def test_invitations_are_printed_once_and_kept_as_hashes(filled):
    result = run("invite", CLUSTER)
    codes = re.findall(r"^([A-Z0-9]{5}-[A-Z0-9]{5})  (.+)  ", result.stdout, re.MULTILINE)

    assert len(codes) == count_seated(filled) >= 17
    assert "Phạm Thanh Sơn" in result.stdout
    kept = str([vars(row) for row in rows(filled, select(Invitation))])
    assert not any(code.replace("-", "") in kept for code, _ in codes)


def test_links_are_printed_only_with_the_name_of_the_tokens_own_bot(filled, monkeypatch):
    monkeypatch.setattr("bot.telegram.channel.make_bot", lambda *_: pytest.fail("no network"))
    monkeypatch.setenv("TELEGRAM_TOKEN", "123:first")
    note_bot_name(Config(_env_file=None).resolve_paths(filled), "river_bot")
    code, *_, link = run("invite", CLUSTER).stdout.splitlines()[0].split("  ")
    assert link == f"https://t.me/river_bot?start={code.replace('-', '')}"

    monkeypatch.setenv("TELEGRAM_TOKEN", "456:second")
    result = run("invite", CLUSTER)
    assert "t.me" not in result.stdout
    assert "People send these codes to the bot." in result.stderr


def test_only_one_unit_is_invited_and_an_unknown_one_is_told(filled):
    assert len(run("invite", CLUSTER, "--unit", "kho bạc").stdout.splitlines()) == 2

    result = run("invite", CLUSTER, "--unit", "không có")

    assert result.stdout == ""
    assert "Nobody is left to invite" in result.stderr


def test_a_unit_without_a_seat_gets_one_when_it_is_invited(filled):
    with closing(Database(load_config().database_url)) as database:
        ended = update(Mandate).values(from_on=date(2020, 1, 1), to_on=date(2020, 1, 1))
        database.do(lambda session: session.execute(ended))
        seats = database.do(lambda session: len(session.exec(select(Mandate)).all()))
        for _ in range(2):
            (line,) = run("invite", CLUSTER, "--heads", "--all").stdout.splitlines()

            assert "Đại diện Cục Thuế" in line

        assert database.do(lambda session: len(session.exec(select(Mandate)).all())) == seats + 1


def test_all_clusters_are_invited_into_files_that_have_the_same_codes(filled, monkeypatch):
    monkeypatch.setenv("PUBLIC_URL", "https://thidua.example.vn")
    assert run("cluster", "import", SAMPLES / "clusters").exit_code == 0
    made = run("invite", "-o", "all.xlsx", "-o", "slips.pdf", "-o", "to/{cluster}.txt", "--heads")
    (sheet,) = load_workbook(filled / "all.xlsx").worksheets
    codes = [row[4] for row in sheet.iter_rows(min_row=4, values_only=True) if row[4]]
    texts = "".join(path.read_text("utf-8") for path in (filled / "to").iterdir())
    slips = text_of((filled / "slips.pdf").read_bytes())

    assert (made.exit_code, len(codes), len(list((filled / "to").iterdir()))) == (0, 10, 5)
    assert all(f"https://thidua.example.vn/vao#{code}" in texts for code in codes)
    assert all(code in slips for code in codes)
    assert "until the end of" in made.stderr
    assert (filled / "slips.pdf").stat().st_mode & 0o77 == 0, "for the owner's eyes only"


def test_inviting_again_ends_no_code_unless_asked_to(filled):
    def good():
        return sum(row.revoked_at is None for row in rows(filled, select(Invitation)))

    first = len(run("invite", CLUSTER).stdout.splitlines())
    assert run("invite", CLUSTER, "--new").stdout == ""
    assert good() == first

    run("invite", CLUSTER)
    assert good() == 2 * first

    run("invite", CLUSTER, "--end-earlier")
    assert good() == first


def test_a_person_is_told_of_handed_out_and_forgotten(filled):
    told = run("person", "phạm thanh sơn").stdout

    assert told.startswith("Phạm Thanh Sơn  #")
    assert "Cục Thuế Thanh Hóa" in told
    assert "has not joined" in told

    number = re.search(r"#\d+", told)[0]
    assert run("person", number, "--data", "mine.xlsx").exit_code == 0
    cells = [cell for sheet in load_workbook(filled / "mine.xlsx") for row in
             sheet.iter_rows(values_only=True) for cell in row]  # fmt: skip
    assert "Phạm Thanh Sơn" in cells

    busy = run("person", number, "--forget", "--yes")
    assert (busy.exit_code, "still represents a unit" in busy.stderr) == (1, True)

    data = yaml.safe_load(run("cluster", "export", CLUSTER, "--year", "2026").stdout)
    data["people"] = [person for person in data["people"] if person["name"] != "Phạm Thanh Sơn"]
    (filled / "less.yaml").write_text(yaml.safe_dump(data, allow_unicode=True), "utf-8")
    run("cluster", "import", "less.yaml")
    asked = run("person", number, "--forget")

    assert "Nothing was deleted" in asked.stdout
    assert "sent dossiers, keep the names in them" in asked.stdout
    assert "What was done for units stays" in run("person", number, "--forget", "--yes").stdout
    assert run("person", "Phạm Thanh Sơn").exit_code == 1
    assert "Phạm Thanh Sơn" not in run("cluster", "export", CLUSTER, "--year", "2026").stdout


def test_the_status_counts_who_has_joined_and_what_waits(filled):
    output = run("status").stdout

    people = count_seated(filled)
    assert f"{CLUSTER}: 0/8 units have somebody; 0/{people} people have joined" in output
    assert "Waiting: 0 presses" in output


@pytest.mark.parametrize("name", ["there.xlsx", "list.doc"])
def test_no_code_is_made_for_a_file_that_cannot_be(filled, name):
    (filled / "there.xlsx").write_text("mine")
    result = run("invite", CLUSTER, "-o", "new.xlsx", "-o", name)

    assert (result.exit_code, name in result.stderr) == (1, True)
    assert not rows(filled, select(Invitation))
    assert not (filled / "new.xlsx").exists()


def test_running_without_a_token_or_a_page_says_what_to_do(monkeypatch):
    monkeypatch.setenv("WEB_LISTEN", "")
    result = run("run")

    assert result.exit_code == 2
    output = " ".join(result.stderr.split())  # a terminal breaks lines where it likes
    assert "@BotFather" in output
    assert "thidua demo" in output


def test_every_fault_of_the_configuration_is_named_at_once(monkeypatch):
    for name in ("DATABASE_URL", "LANGUAGE", "LOG_LEVEL", "WEBHOOK_LISTEN", "TELEGRAM_API_URL"):
        monkeypatch.setenv(name, "nonsense")
    result = run("migrate")

    assert result.exit_code == 2
    for name in ("DATABASE_URL", "LANGUAGE", "LOG_LEVEL", "WEBHOOK_LISTEN", "TELEGRAM_API_URL"):
        assert name in result.stderr


def test_a_database_that_cannot_be_used_is_said_in_a_line(monkeypatch, place):
    (place / "file").write_text("not a database, but long enough to be taken for one" * 50)
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{place / 'file'}")
    result = run("migrate")

    assert result.exit_code == 1
    assert "DatabaseError" in result.stderr
    assert "Traceback" not in result.output


def test_the_doctor_says_what_is_wrong_and_how_to_mend_it(place, monkeypatch):
    monkeypatch.setenv("WEB_LISTEN", "")
    result = run("doctor")

    assert result.exit_code == 1
    assert "✗ token: TELEGRAM_TOKEN is not set" in result.stdout
    assert "→ get one from @BotFather" in result.stdout
    assert "✗ database" in result.stdout
    assert "thidua migrate" in result.stdout

    run("migrate")
    monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
    monkeypatch.setenv("TELEGRAM_API_URL", "http://127.0.0.1:9")
    result = run("doctor")

    assert "✓ database: newest schema" in result.stdout
    assert "✗ token: the connection failed (connection: ECONNREFUSED)" in result.stdout
    assert DEFAULT_TOKEN not in result.output

    monkeypatch.setenv("DATABASE_URL", "mysql://x")

    assert "✗ configuration: DATABASE_URL" in run("doctor").stdout


def test_the_doctor_wants_an_address_where_people_come_only_by_the_page(monkeypatch):
    run("migrate")
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")  # not running, so not tried
    alone = run("doctor")
    monkeypatch.setenv("PUBLIC_URL", "https://thidua.example.vn")
    reached = run("doctor")

    assert alone.exit_code == 1
    assert "PUBLIC_URL" in alone.stdout
    assert reached.exit_code == 0
    assert "✓ token: none: people use the web app" in reached.stdout


async def test_the_doctor_finds_nothing_wrong_with_a_good_installation(place, monkeypatch):
    run("migrate")
    async with serve(World(MovableClock())) as url:
        monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
        monkeypatch.setenv("TELEGRAM_API_URL", url)
        findings = await run_checks()

    assert [finding.what for finding in findings] == [
        "configuration",
        "disk",
        "database",
        "files",
        "keys",
        "page",
        "token",
        "clock",
        "Telegram, out and back",
    ]
    assert all(finding.good for finding in findings), findings


async def test_a_token_that_telegram_does_not_know_is_said_and_never_printed(place, monkeypatch):
    run("migrate")
    async with serve(World(MovableClock(), tokens=["1:another-token-of-somebody"])) as url:
        monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
        monkeypatch.setenv("TELEGRAM_API_URL", url)
        findings = await run_checks()

    (token,) = (finding for finding in findings if finding.what == "token")
    assert "Telegram does not recognise this token" in token.said
    assert DEFAULT_TOKEN not in str(findings)


def test_a_port_that_is_taken_is_said_in_a_line():
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        result = run("playground", "--port", taken.getsockname()[1])

    assert result.exit_code == 1
    assert "in use" in result.stderr
    assert "Traceback" not in result.output


def test_the_doctor_finds_that_files_cannot_be_kept(place, monkeypatch):
    (place / "file").write_text("in the way")
    monkeypatch.setenv("FILES_DIR", str(place / "file" / "below"))

    assert "✗ files" in run("doctor").stdout

    monkeypatch.setenv("FILES_DIR", str(place / "new" / "below"))

    assert "✓ files" in run("doctor").stdout


@pytest.mark.parametrize("where", ["data", "data/keys", "data/files/keys"])
def test_the_doctor_wants_the_keys_of_ballots_apart_from_what_is_backed_up(
    place, monkeypatch, where
):
    assert "✓ keys" in run("doctor").stdout

    monkeypatch.setenv("KEYS_DIR", str(place / where))

    assert "✗ keys" in run("doctor").stdout
    assert "a folder of its own that no backup copies" in run("doctor").stdout


def test_the_doctor_finds_that_keys_cannot_be_kept(place, monkeypatch):
    (place / "file").write_text("in the way")
    monkeypatch.setenv("KEYS_DIR", str(place / "file" / "below"))

    assert "✗ keys" in run("doctor").stdout


def test_files_that_belong_to_nothing_are_swept_after_some_days(place, monkeypatch):
    monkeypatch.setenv("FILES_DIR", str(place / "files"))
    store = Store(place / "files")
    new, old = store.put(b"new"), store.put(b"old")
    os.utime(store.root / old[:2] / old, (0, 0))
    assert run("files", "sweep").exit_code == 1, "without a database nothing is known of files"
    run("migrate")

    assert "1 files deleted" in run("files", "sweep").stdout
    assert store.get(new) == b"new"
    assert "0 files deleted" in run("files", "sweep", "--days", "1").stdout
    assert run("files", "sweep", "--days", "0").exit_code == 2


def test_env_and_data_belong_to_one_folder_wherever_the_command_is_called(place, monkeypatch):
    elsewhere = called_from(place, monkeypatch)
    (place / ".env").write_text("LOG_LEVEL=WARNING\nFILES_DIR=kept\n")

    assert run("--home", place, "cluster", "import", ROSTER).exit_code == 0
    assert (place / "data" / "thidua.db").exists()
    assert load_config().files_dir == place / "kept"
    monkeypatch.delenv("THIDUA_HOME")
    monkeypatch.setattr(
        "bot.settings.installation_folder._list_default_folders", lambda: [place]
    )  # its .venv lies there
    assert "Phạm Thanh Sơn" in run("invite", CLUSTER).stdout
    monkeypatch.chdir(place)  # as the released version wanted it
    monkeypatch.setattr("bot.settings.installation_folder._list_default_folders", list)
    assert "Phạm Thanh Sơn" in run("invite", CLUSTER, "--all").stdout
    assert list(elsewhere.iterdir()) == []


def test_no_new_database_is_begun_by_accident(place, monkeypatch):
    elsewhere = called_from(place, monkeypatch)
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")
    (elsewhere / "notes.txt").touch()
    for words in (("migrate",), ("run",), ("cluster", "import", ROSTER), ("invite", CLUSTER)):
        result = run(*words)
        assert (result.exit_code, "thidua --home FOLDER" in result.stderr) == (1, True), words

    assert list(elsewhere.iterdir()) == [elsewhere / "notes.txt"]


async def serve_and_stop(config, serve, stop):
    stop.set()
    await serve(config, stop, bind_socket)


def test_run_begins_an_installation_in_an_empty_folder(place, monkeypatch):
    elsewhere = called_from(place, monkeypatch)
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")
    monkeypatch.setenv("MONITOR_LISTEN", "")
    monkeypatch.setattr("bot.serving.serve.serve_with_stored_settings", serve_and_stop)

    result = run("run")

    assert (result.exit_code, "/quan-tri/vao#" in result.output) == (0, True), result.output
    assert (elsewhere / "data" / "thidua.db").exists()


def test_the_help_is_in_vietnamese_where_the_language_is(monkeypatch):
    monkeypatch.setenv("LANGUAGE", "vi_VN:vi")

    assert "Kiểm tra" in run("doctor", "--help").stdout
    assert "Cụm, khối và thành viên" in run("--help").stdout


def test_the_help_needs_nothing_of_the_product():
    """Each of these takes longer to load than the help to be read."""
    heavy = {"sqlalchemy", "pydantic", "telegram", "uvicorn", "models.schema", "babel"}
    look = (
        "import sys; from bot.commands.cli import app; from typer.main import get_command; "
        "get_command(app); print(*sys.modules)"
    )
    loaded = subprocess.run(
        [sys.executable, "-c", look], cwd=ROOT, capture_output=True, text=True, check=True
    )

    assert not heavy & set(loaded.stdout.split())


def test_an_administrators_link_is_made_without_the_pages():
    look = "import sys, bot.admin.links; print(*sys.modules)"
    loaded = subprocess.run(
        [sys.executable, "-c", look], cwd=ROOT, capture_output=True, text=True, check=True
    )

    modules = set(loaded.stdout.split())
    assert "bot.admin.links" in modules
    assert not modules & {"starlette", "handlers.routing_tables"}


def test_the_server_loads_the_libraries_for_push_only_when_they_are_needed():
    look = "import sys, bot.serving.serve; print(*sys.modules)"
    loaded = subprocess.run(
        [sys.executable, "-c", look], cwd=ROOT, capture_output=True, text=True, check=True
    )

    modules = set(loaded.stdout.split())
    assert "bot.page.push" in modules
    assert not modules & {"cryptography", "webpush"}


def test_a_second_program_does_not_serve_the_same_file(place, monkeypatch):
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")
    run("migrate")
    with lock_sqlite_file(place / "data" / "thidua.db"):
        result = run("run")

    assert result.exit_code == 1
    assert "serving" in result.stderr


def test_a_database_that_is_locked_is_said_before_anything_is_done(place, monkeypatch):
    run("migrate")
    rows(place, text("UPDATE alembic_version SET version_num = '0024' RETURNING version_num"))
    monkeypatch.setattr("bot.database.BUSY_MILLISECONDS", 0)
    with closing(sqlite3.connect(place / "data" / "thidua.db", isolation_level=None)) as other:
        other.execute("BEGIN IMMEDIATE")
        result = run("migrate")

    assert result.exit_code == 1
    assert "locked" in result.stderr


def test_an_old_sqlite_is_said(monkeypatch):
    monkeypatch.setattr("sqlite3.sqlite_version_info", (3, 34, 1))
    monkeypatch.setattr("sqlite3.sqlite_version", "3.34.1")

    assert "SQLite 3.34.1; at least 3.35" in run("migrate").stderr


def test_an_old_python_is_said_before_anything_is_loaded():
    old = "import sys, runpy; sys.version_info = (3, 13, 4); runpy.run_module('bot')"
    result = subprocess.run(
        [sys.executable, "-c", old], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.returncode == 1
    assert "needs Python 3.14 or newer" in result.stderr
    assert "Traceback" not in result.stderr


def test_consent_says_when_there_is_nothing_to_confirm(filled):
    listed, unknown = run("consent"), run("consent", 7)

    assert (listed.exit_code, unknown.exit_code) == (0, 1)
    assert "No request waits" in listed.output
    assert "has expired" in unknown.output
