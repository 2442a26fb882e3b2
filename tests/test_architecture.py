"""The house style as assertions."""

import ast
import re
from dataclasses import fields, is_dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from graphlib import TopologicalSorter
from pathlib import Path
from typing import Any, get_type_hints

import grimp
import pytest
from sqlalchemy import DateTime, Float, Numeric

from bot.config import Config
from bot.page.worksheets.grid_transactions import GRIDS
from handlers.routing_tables import on
from handlers.toolkit.i18n import LOCALES, translator
from handlers.toolkit.route import LIMIT, decode_moment, encode_moment, pack, unpack
from models.people.outbox import GROUP_NEWS
from models.people.rules.consent import ConsentKind, SeatChange
from models.record.queries import MEETING_CHECKPOINT
from models.schema import METADATA
from models.scoring.rules.stages import Stage
from models.shared.dates import compute_day_end
from models.shared.refusals import Refusal, UnknownButton
from models.voting.actions.write_up import letters as write_up_letters
from tests.architecture_helpers import ROOT, sources

NOON = datetime(2026, 11, 9, 5, tzinfo=UTC)
EXAMPLES = {
    list[dict[str, Any]]: [],
    datetime: NOON,
    date: NOON.date(),
    Decimal: Decimal("92.5"),
    Stage: Stage.SCORING,
    SeatChange: SeatChange(ConsentKind.END, 1, 1, [1]),
    int: 2,
    str: "x",
    bool: True,
    tuple[str, ...]: ("number", "date"),
    Path: Path("data/thidua.db"),
}
CODES = {"earlier": "plan", "later": "signing", "what": "issued"}
"""Fields of refusals that hold one of few words."""


def all_refusals(base=Refusal):
    for subclass in base.__subclasses__():
        yield subclass
        yield from all_refusals(subclass)


def test_no_module_comes_back_to_itself_through_its_imports():
    graph = grimp.build_graph("bot", "handlers", "models", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    order = TopologicalSorter(imports).static_order()  # CycleError names the circle

    assert set(order) == graph.modules


def example_of(refusal):
    """One of them, with something in each of its fields."""
    if not is_dataclass(refusal):
        return refusal()
    kinds = get_type_hints(refusal)
    return refusal(
        *(CODES.get(field.name, EXAMPLES[kinds[field.name]]) for field in fields(refusal))
    )


@pytest.mark.parametrize("locale", LOCALES)
def test_every_refusal_can_be_said(locale):
    t = translator(locale)
    sentences = {refusal: example_of(refusal).describe(t) for refusal in all_refusals()}

    assert len(sentences) > 200
    assert [refusal.__name__ for refusal, words in sentences.items() if not words.strip()] == []


def test_every_refusal_stands_with_the_others_of_its_subject():
    assert {refusal.__module__.rpartition(".")[2] for refusal in all_refusals()} == {"refusals"}


def test_a_view_changes_nothing():
    acting = [
        f"{path}: {node.module}"
        for path, tree in sources("handlers")
        if path.stem.endswith(("_view", "words"))
        for node in ast.walk(tree)
        if isinstance(node, ast.ImportFrom)
        and (
            node.module.startswith(("sqlmodel", "sqlalchemy"))
            or (node.module.startswith("models.") and "actions" in node.module.split("."))
            or (node.module.startswith("models.") and "actions" in {n.name for n in node.names})
        )
    ]

    assert not acting


def test_a_migration_imports_nothing_of_todays_program():
    migrations = list((ROOT / "models/migrations/versions").glob("0*.py"))
    ours = re.compile(r"^\s*(?:from|import) (?:bot|handlers|models)\b", re.MULTILINE)

    assert migrations
    assert [path.name for path in migrations if ours.search(path.read_text("utf-8"))] == []


def test_handlers_and_models_have_no_async_code():
    waiting = [
        str(path)
        for path, tree in sources("handlers", "models")
        for node in ast.walk(tree)
        if isinstance(node, ast.AsyncFunctionDef | ast.Await)
    ]

    assert not waiting


def test_nobody_commits_below_bot():
    calls = [
        (path.name, node.func.attr)
        for path, tree in sources("handlers", "models")
        for node in ast.walk(tree)
        if isinstance(node, ast.Call)
        and isinstance(node.func, ast.Attribute)
        and node.func.attr in {"commit", "rollback", "begin", "begin_nested"}
        and "migrations" not in path.parts
    ]

    # A savepoint lies inside the turn's transaction, and ends nothing of it.
    assert sorted(calls) == [("savepoint.py", "begin_nested"), ("savepoint.py", "rollback")]


def test_no_assertion_passes_by_either_of_two_conditions():
    """Assert the one right value, or put an implication's condition into an `if`."""
    loose = [
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in (ROOT / "tests").rglob("*.py")
        if " or " in (source := path.read_text("utf-8"))
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Assert) and isinstance(getattr(node.test, "op", None), ast.Or)
    ]

    assert loose == []


def test_every_form_is_read_within_limits():
    readers = {
        path.name
        for path, tree in sources("bot/page", "bot/admin")
        for node in ast.walk(tree)
        if isinstance(node, ast.Call) and getattr(node.func, "attr", "") in {"form", "body", "json"}
    }

    assert readers == {"forms.py"}


def test_every_flush_says_what_needs_it():
    bare = [
        f"{path.name}:{number}"
        for path, _ in sources("handlers", "models")
        for number, line in enumerate(path.read_text("utf-8").splitlines(), start=1)
        if ".flush()" in line and "#" not in line and path.parent.name != "shared"
    ]

    assert not bare


def test_no_invalidated_topic_is_spelled_by_hand():
    calls, spelled = 0, []
    for path, tree in sources("bot", "handlers", "models"):
        for function in (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)):
            for call in (node for node in ast.walk(function) if isinstance(node, ast.Call)):
                if ast.unparse(call.func) == "invalidate_screens":
                    calls += 1
                    if any(holds_formatted_text(topic, function) for topic in call.args[1:]):
                        spelled.append(f"{path}:{call.lineno}")

    assert calls > 50
    assert spelled == []


def holds_formatted_text(expression, function):
    """Say whether an expression, or what the function assigns to its names, has an f-string."""
    names = {node.id for node in ast.walk(expression) if isinstance(node, ast.Name)}
    assigned = [
        node.value
        for node in ast.walk(function)
        if isinstance(node, ast.Assign | ast.AugAssign)
        and ast.unparse(getattr(node, "target", None) or node.targets[0]) in names
    ]
    parts = (part for value in (expression, *assigned) for part in ast.walk(value))
    return any(isinstance(part, ast.JoinedStr) for part in parts)


def test_every_route_in_a_button_exists():
    named, workbooks = set(), {"criteria_layout", "criteria_workbook", "roster_workbook"}
    for path, tree in sources("handlers"):
        if "documents" in path.parts or path.stem in workbooks:
            continue  # their dotted words are parts of a file format, or keys of a table
        for node in ast.walk(tree):
            word = node.value if isinstance(node, ast.Constant) else None
            if isinstance(word, str) and re.fullmatch(r"[a-z]+\.(?!po$|toml$|typ$)[a-z]+", word):
                named.add(word)
    shown = {*on.ROUTES, *on.ACTS, *on.IDEMPOTENT_ACTS}
    known = shown | {*on.ANSWERS, *on.FORMS, *on.FILES, *GRIDS}

    assert named <= known


def test_no_route_both_shows_and_acts():
    assert not set(on.ROUTES) & set(on.ACTS)
    assert not {*on.ROUTES, *on.ACTS} & set(on.IDEMPOTENT_ACTS)


def test_every_letter_that_is_owed_can_be_worded():
    kind_stands = {
        "enqueue": 2,
        "enqueue_letters": 2,
        "enqueue_daytime_letters": 2,
        "enqueue_letter_at": 3,
        "_letter": 0,
        "_enqueue_promised": 2,
        "tell_others": 3,
    }
    owed = {
        node.args[place].value
        for _path, tree in sources("models")
        for node in ast.walk(tree)
        if isinstance(node, ast.Call)
        and (place := kind_stands.get(getattr(node.func, "id", ""))) is not None
        and isinstance(node.args[place], ast.Constant)
    }
    named = {MEETING_CHECKPOINT, write_up_letters.SENT, write_up_letters.NEWS}
    left_by_last_release = {"written-up", "write-up-closed", "write-up-waits"}

    assert owed | named | left_by_last_release == set(on.LETTERS)
    assert {*on.LETTER_TRAITS, *on.FOLLOW_UPS} <= set(on.LETTERS)


def test_every_notice_that_a_group_is_owed_can_be_worded():
    owed = {
        node.args[2].value
        for _path, tree in sources("models")
        for node in ast.walk(tree)
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "enqueue_group_letter"
    }

    assert {*owed, GROUP_NEWS, MEETING_CHECKPOINT} == set(on.GROUP_LETTERS)
    assert not owed & set(on.LETTERS)


def test_the_longest_payload_fits_a_button():
    payload = pack("period.preview", 99_999_999, 2026, "SK6", "20261115T1659Z", 15)

    assert len(payload.encode()) <= LIMIT
    assert unpack(payload) == (
        "period.preview",
        ("99999999", "2026", "SK6", "20261115T1659Z", "15"),
    )


def test_a_button_holds_a_moment_to_the_minute_and_the_very_end_of_a_day():
    late, noon = compute_day_end(date(2026, 11, 15)), datetime(2026, 11, 15, 5, tzinfo=UTC)

    assert pack("period.moved", 7, late) == "period.moved:7:20261115T1659Z"
    assert [decode_moment(encode_moment(moment)) for moment in (late, noon)] == [late, noon]
    assert decode_moment("2026-11-15") is None


@pytest.mark.parametrize("payload", ["", "x", "no dot:1", "a.b" + "c" * 80])
def test_a_payload_that_cannot_be_ours_is_refused(payload):
    with pytest.raises(UnknownButton):
        unpack(payload)


def test_no_column_keeps_points_as_floating_point_or_times_without_zone():
    bad = [
        str(column)
        for table in METADATA.tables.values()
        for column in table.columns
        if isinstance(column.type, Float | Numeric) or type(column.type) is DateTime
    ]

    assert not bad


def test_the_example_names_every_variable_with_its_default():
    text = (ROOT / ".env.example").read_text("utf-8")
    listed = dict(re.findall(r"^([A-Z_]+)=(.*)$", text, re.MULTILINE))
    declared = {
        name.upper(): "" if field.default is None else str(field.default)
        for name, field in Config.model_fields.items()
    }

    assert listed == declared
    assert all(field.description in text for field in Config.model_fields.values()), text


def test_locks_pin_by_hash_and_name_no_index():
    for lock in (ROOT / "requirements.lock", ROOT / "tests" / "requirements.lock"):
        text = lock.read_text("utf-8")
        pinned = [line for line in text.splitlines() if re.match(r"^[a-z0-9]", line)]

        assert all("==" in line for line in pinned)
        assert text.count("--hash=sha256:") >= len(pinned)
        assert "index-url" not in text
        assert "://" not in text
