"""Scripts that operators wrote for a released version keep running."""

import subprocess
import sys
from dataclasses import replace
from importlib import import_module
from importlib.util import find_spec
from inspect import Parameter, get_annotations, getsource, signature, unwrap
from pathlib import Path
from pkgutil import resolve_name
from types import SimpleNamespace

import pytest
from markupsafe import Markup

from bot.config import Config
from bot.zalo.channel import Messenger
from handlers.screen import Screen
from handlers.turn import Turn
from models import released
from models.meetings.queries.rollcall import Stay
from models.people.access import draft_key
from models.shared import topic_names

ROOT = Path(__file__).parent.parent
NAMES = released.NAMES.read_text("utf-8").splitlines()

SCRIPT = """
import models.post
from models import access, people
from models.actions import sheet as act
from models.cluster import Cluster
from models.criteria import CriteriaSet
from models.people import Person
from models.queries.people import member_units, speakers
from models.rules.calendar import local_date
from models.cluster import *
from models.errors import *
from models.voting import *
import models.people.tables, models.scoring.actions.sheets.sheet

assert models.post.Letter.__tablename__ == "letter"
assert Person is people.Person is models.people.tables.Person
assert act.answer is models.scoring.actions.sheets.sheet.answer
assert access.Actor and access.own_sheet
assert Unit is models.people.tables.Unit and Motion and Refusal
assert "Mandate" not in globals()  # beside Unit today, but never in models.cluster
assert NotOverYet(due_at=5).due_at == 5
print("same")
"""


@pytest.mark.slow
def test_a_script_imports_the_released_names_before_any_other():
    result = subprocess.run(
        [sys.executable, "-c", SCRIPT], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.stdout == "same\n", result.stderr


@pytest.mark.slow
def test_renamed_modules_of_the_core_import_before_any_other():
    script = """
from bot.together import Together
from bot.channel import Away, ChannelUnavailable
from bot.sending import rings
from bot.group_commit import GroupCommitter
from handlers.screen import Screen
from models.people.outbox import *

assert Together is GroupCommitter and Away is ChannelUnavailable and owe is enqueue_letters
assert rings.sounded.__name__ == "record_delivery" and Screen.noticing is Screen.with_notice
print("same")
"""
    result = subprocess.run(
        [sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.stdout == "same\n", result.stderr


@pytest.mark.slow
def test_moved_papers_import_before_any_other():
    script = """
from handlers.documents.sheetbook import file
from handlers.documents.paper.pictures import score_table_picture
from handlers.criteria.sheetbook import file as moved
from handlers.scoring.papers import score_picture

assert score_table_picture is score_picture.render_score_picture and file.Cell is moved.Cell
print("same")
"""
    result = subprocess.run(
        [sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.stdout == "same\n", result.stderr


@pytest.mark.slow
def test_the_program_starts_without_reading_the_aliases():
    script = """
import bot.app, bot.serve, handlers.routing_tables
from models import released

print(released.read_aliases.cache_info().misses)
"""
    result = subprocess.run(
        [sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.stdout == "0\n", result.stderr


@pytest.mark.parametrize("table", [released.ALIASES, released.MEMBERS], ids=lambda path: path.stem)
def test_a_table_is_sorted_and_names_nothing_twice(table):
    rows = table.read_text("utf-8").splitlines()

    assert rows == sorted(rows)
    assert len(rows) == len({row.partition(" -> ")[0] for row in rows})


def test_every_moved_module_leads_to_modules_that_exist():
    moved = {old: places for old, places in released.read_aliases().items() if ":" not in old}
    places = {place for successors in moved.values() for place in successors}

    assert [place for place in sorted(places) if not find_spec(place).has_location] == []
    assert not any(hasattr(import_module(old), "never_there") for old in moved)


def test_every_old_name_leads_somewhere_and_is_not_hidden_by_a_name_of_today():
    rows = [old.split(":") for old in released.read_aliases() if ":" in old]

    assert [row for row in rows if row[1] in vars(import_module(row[0]))] == []
    assert [row for row in rows if not hasattr(import_module(row[0]), row[1])] == []


def test_every_old_member_leads_to_one_that_exists():
    missing = []
    for module, rows in released.read_members().items():
        assert find_spec(module).has_location, f"{module} has moved, and its rows must follow"
        for path, (today, *_) in rows.items():
            class_name, _, old = path.rpartition(".")
            owner = resolve_name(f"{module}:{class_name}")
            if hasattr(owner, old) or today in get_annotations(owner):
                continue
            if f"self.{today}" not in getsource(owner.__init__):
                missing.append(f"{module}:{path}")

    assert missing == []


def test_every_old_keyword_stands_for_a_parameter_of_today():
    rows = released.read_aliases() | {
        f"{module}:{path}": successor
        for module, members in released.read_members().items()
        for path, successor in members.items()
    }
    renamed = [(old, *pair.split("=")) for old, row in rows.items() for pair in row if "=" in pair]

    assert renamed
    for old, before, now in renamed:
        assert {before, now} & set(signature(resolve_name(old)).parameters) == {now}, old


def test_a_renamed_field_is_given_read_and_replaced_by_its_old_name():
    first, second = ("a", Screen(Markup("first"))), ("b", Screen(Markup("second")))
    screen = Screen(Markup("open"), secretly=first)

    assert screen == Screen(Markup("open"), secret_version=first)
    assert screen.secretly is first
    assert replace(screen, secretly=second).secret_version is second
    with pytest.raises(TypeError):
        Screen(Markup("open"), never_there=first)


def test_a_renamed_method_takes_its_old_keyword_and_follows_an_override():
    class Recorder(import_module("bot.bells.mail").Mail):
        def notify(self, notification):
            return notification

    mail = Recorder(None)
    mail.place = "office@example.vn"

    assert mail.ring("text") == mail.ring(sound="text") == Recorder.ring(mail, "text") == "text"
    assert mail.contact == mail.place == "office@example.vn"


def test_a_messenger_is_recognised_without_any_old_name():
    members = ["pause", "contact", "notify", "check_connection", "stop", "write", "fetch"]

    assert isinstance(SimpleNamespace(**dict.fromkeys(members, print)), Messenger)


def test_a_renamed_function_takes_the_keyword_of_either_release():
    formatted = import_module("bot.page.rendering.chat_html").formatted

    assert formatted(text="<b>a</b><hr>") == formatted(html="<b>a</b><hr>") == "<b>a</b>&lt;hr&gt;"


@pytest.mark.parametrize(
    ("table", "key", "key_of_another_feature"),
    [
        ("handlers.practices.practice:NODS", "practice.follow", "ways.end"),
        ("handlers.practices.practice:PATIENT", "practice", "remind"),
        ("handlers.home.account.logins:PARTING", "seat-taken", "practice"),
    ],
)
def test_a_feature_has_its_part_of_a_renamed_table(table, key, key_of_another_feature):
    assert resolve_name(table)[key]
    assert key_of_another_feature not in resolve_name(table)


@pytest.mark.parametrize(("old", "today"), [("ROUTES", "ROUTES"), ("NODS", "IDEMPOTENT_ACTS")])
def test_the_old_module_of_routing_tables_offers_them_whole(old, today):
    assert resolve_name(f"handlers.tables:{old}") is resolve_name(f"handlers.on:{today}")


def test_an_old_handler_reads_its_arguments_from_the_turn(monkeypatch):
    practice = import_module("handlers.practices.practice")

    def report_id(_turn, practice_id):
        raise LookupError(practice_id)

    monkeypatch.setattr(practice, "_load_practice", report_id)
    turn = Turn(None, None, None, None, "", 0, args=("7",))

    for handler in (practice.show, practice.show_practice):
        with pytest.raises(LookupError, match="7"):
            handler(turn)
    with pytest.raises(LookupError, match="8"):
        practice.show_practice(turn, 8)
    assert practice.ROUTES["practice.show"] is practice.show


@pytest.mark.parametrize(
    ("part", "name"),
    [
        ("codes", "MAX_TRIES"),
        ("mandates", "invite"),
        ("preferences", "choose_zone"),
        ("reachability", "lost"),
    ],
)
def test_a_module_that_was_split_still_offers_its_names(part, name):
    old, new = (
        import_module(f"models.people.actions.{module_name}") for module_name in ("joining", part)
    )

    assert getattr(old, name) is getattr(new, name)


def test_every_released_name_is_there_and_takes_what_it_took():
    wrong = []
    for line in NAMES:
        path, _, parameters = line.rstrip(")").partition("(")
        module, _, name = path.rpartition(".")
        attribute = getattr(import_module(module), name, None)
        if attribute is None:
            wrong.append(f"{path} is gone")
        elif "(" in line and not _takes(
            attribute, _translate_keywords(name, attribute, parameters)
        ):
            wrong.append(f"{path} no longer takes ({parameters}): {signature(unwrap(attribute))}")

    assert not wrong


def _translate_keywords(old_name, function, parameters):
    """List the released parameters by today's names, as far as a row keeps the old keyword."""
    rows = released.read_members().get(function.__module__, {})
    _, *pairs = rows.get(function.__name__, [""])
    for alias, (today, *keywords) in released.read_aliases().items():
        if alias.endswith(f":{old_name}") and today.rpartition(":")[2] == function.__name__:
            pairs += keywords
    renamed = dict(pair.split("=") for pair in pairs)
    return [renamed.get(name, name) for name in parameters.split(", ") if name]


def _takes(function, wanted):
    """The released parameters, in their order; what has come since must be optional."""
    today = signature(unwrap(function)).parameters.values()
    by_place = [
        parameter.name for parameter in today if parameter.kind is not Parameter.KEYWORD_ONLY
    ]
    named = {parameter.name for parameter in today}
    places = [name for name in wanted if not name.startswith("*")]
    known = {name.removeprefix("*") for name in wanted}
    return (
        by_place[: len(places)] == places
        and known <= named
        and all(
            parameter.default is not Parameter.empty
            for parameter in today
            if parameter.name not in known
        )
    )


@pytest.mark.parametrize(("path", "inserted"), released.INSERTED_FIELDS.items())
def test_a_constructor_takes_the_arguments_of_either_release(path, inserted):
    module, _, name = path.rpartition(".")
    old = getattr(import_module(module), name)
    current = getattr(import_module(released.read_aliases()[module][0]), name)
    names = list(signature(current).parameters)
    first = {parameter: parameter for parameter in names if parameter not in inserted}

    assert old(*first) == old(**first) == current(**first, **inserted)
    assert old(*names) == current(*names)
    assert isinstance(current(*names), old)
    with pytest.raises(TypeError):
        old(1)


def test_a_function_that_kept_its_name_takes_a_renamed_keyword():
    me = SimpleNamespace(person_id=7)

    assert draft_key(me, stamp="a1") == draft_key(me, idempotency_key="a1") == "7:a1"


def test_a_stay_has_the_title_of_its_one_person():
    assert Stay(1, "Lan", ("Lan, Giám đốc",), True, None).title == "Giám đốc"
    assert Stay(1, "Lan", ("Lan",), True, None).title == ""
    assert Stay(1, "Lan; Hà", ("Lan, Giám đốc", "Hà"), True, None).title == ""


def test_config_reads_the_env_file_of_the_working_folder(tmp_path, monkeypatch):
    (tmp_path / ".env").write_text("DATABASE_URL=sqlite:///mine.db\nLOG_LEVEL=\n")
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("DATABASE_URL", raising=False)

    assert Config().database_url == "sqlite:///mine.db"


def test_a_released_topic_of_a_cluster_leads_to_the_clusters_own():
    assert topic_names.people_topic(7) == topic_names.dossier_topic(7, 2026) == "cluster:7"
    assert topic_names.agenda_topic(session_id=3) == "session:3"
