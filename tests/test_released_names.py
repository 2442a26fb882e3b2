"""Scripts that operators wrote on the released `models` keep running."""

import subprocess
import sys
from importlib import import_module
from importlib.util import find_spec
from inspect import Parameter, signature, unwrap
from pathlib import Path
from symtable import symtable

import pytest

from bot.config import Config
from models import released
from models.year.queries.rollcall import Stay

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
import models.people.tables, models.scoring.actions.sheet

assert models.post.Letter.__tablename__ == "letter"
assert Person is people.Person is models.people.tables.Person
assert act.answer is models.scoring.actions.sheet.answer
assert access.Actor and access.own_sheet
assert Unit is models.people.tables.Unit and Motion and Refusal
assert "Mandate" not in globals()  # beside Unit today, but never in models.cluster
assert NotOverYet(due_at=5).due_at == 5
print("same")
"""


def test_a_script_imports_the_released_names_before_any_other():
    result = subprocess.run(
        [sys.executable, "-c", SCRIPT], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.stdout == "same\n", result.stderr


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


def test_moved_papers_import_before_any_other():
    script = """
from handlers.documents.sheetbook import file
from handlers.documents.paper.pictures import score_table_picture
from handlers.criteria.sheetbook import file as moved
from handlers.scoring.papers import score_picture

assert score_table_picture is score_picture.score_table_picture and file.Cell is moved.Cell
print("same")
"""
    result = subprocess.run(
        [sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert result.stdout == "same\n", result.stderr


def test_every_moved_module_leads_to_modules_that_exist():
    places = {place for each in released.PLACES.values() for place in each}

    assert [place for place in sorted(places) if not find_spec(place).has_location] == []


@pytest.mark.parametrize(("module", "pairs"), released.RENAMED_IN_PLACE.items())
def test_no_old_name_replaces_one_that_its_module_uses_today(module, pairs):
    source = Path(import_module(module).__file__).read_text("utf-8")
    used = symtable(source, module, "exec").get_identifiers()

    assert not {pair.partition("=")[0] for pair in pairs.split()} & set(used)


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
    old, new = (import_module(f"models.people.actions.{each}") for each in ("joining", part))

    assert getattr(old, name) is getattr(new, name)


def test_every_released_name_is_there_and_takes_what_it_took():
    wrong = []
    for line in NAMES:
        path, _, parameters = line.rstrip(")").partition("(")
        module, _, name = path.rpartition(".")
        found = getattr(import_module(module), name, None)
        if found is None:
            wrong.append(f"{path} is gone")
        elif "(" in line and not _takes(found, [each for each in parameters.split(", ") if each]):
            wrong.append(f"{path} no longer takes ({parameters}): {signature(unwrap(found))}")

    assert not wrong


def _takes(function, wanted):
    """The released parameters, in their order; what has come since must be optional."""
    today = signature(unwrap(function)).parameters.values()
    by_place = [each.name for each in today if each.kind is not Parameter.KEYWORD_ONLY]
    named = {each.name for each in today}
    places = [each for each in wanted if not each.startswith("*")]
    known = {each.removeprefix("*") for each in wanted}
    return (
        by_place[: len(places)] == places
        and known <= named
        and all(each.default is not Parameter.empty for each in today if each.name not in known)
    )


@pytest.mark.parametrize(("path", "inserted"), released.INSERTED_FIELDS.items())
def test_a_constructor_takes_the_arguments_of_either_release(path, inserted):
    module, _, name = path.rpartition(".")
    old = getattr(import_module(module), name)
    current = getattr(import_module(released.PLACES[module][0]), name)
    names = list(signature(current).parameters)
    first = {each: each for each in names if each not in inserted}

    assert old(*first) == old(**first) == current(**first, **inserted)
    assert old(*names) == current(*names)
    assert isinstance(current(*names), old)
    with pytest.raises(TypeError):
        old(1)


def test_a_stay_has_the_title_of_its_one_person():
    assert Stay(1, "Lan", ("Lan, Giám đốc",), True, None).title == "Giám đốc"
    assert Stay(1, "Lan", ("Lan",), True, None).title == ""
    assert Stay(1, "Lan; Hà", ("Lan, Giám đốc", "Hà"), True, None).title == ""


def test_config_reads_the_env_file_of_the_working_folder(tmp_path, monkeypatch):
    (tmp_path / ".env").write_text("DATABASE_URL=sqlite:///mine.db\nLOG_LEVEL=\n")
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("DATABASE_URL", raising=False)

    assert Config().database_url == "sqlite:///mine.db"
