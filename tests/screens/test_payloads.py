"""Every button carries as many arguments as its handler takes, and no handler reads by position."""

import ast
import re
from collections import defaultdict
from inspect import signature

import pytest

from handlers.routing_tables import on
from tests.architecture_helpers import ROOT, sources

BUTTON_TABLES = ("ROUTES", "ACTS", "IDEMPOTENT_ACTS")
TABLE_OF_FIELD = {"asks": "ANSWERS", "fills": "FORMS", "takes": "FILES"}
ROUTE_POSITION = {"button": 1, "pack": 0}
MAY_READ_BY_POSITION = {
    "handlers/people/second_office.py",
    "handlers/toolkit/arguments.py",
}
"""They store a payload whole, and read it for all handlers."""


def count_values(nodes, assigned):
    """Return the possible numbers of values in a list of arguments; empty if one is unknown."""
    counts = {0}
    for node in nodes:
        more = measure(node.value, assigned) if isinstance(node, ast.Starred) else {1}
        counts = {count + extra for count in counts for extra in more}
    return counts


def measure(node, assigned):
    """Return the possible lengths of a tuple that is written out, or assigned once to a local."""
    match node:
        case ast.Tuple(elts) | ast.List(elts):
            return count_values(elts, assigned)
        case ast.IfExp(body=body, orelse=orelse):
            return measure(body, assigned) | measure(orelse, assigned)
        case ast.Name(name) if len(assigned[name]) == 1:
            return measure(assigned[name][0], assigned)
    return set()


def map_assignments(function):
    """Map each local to the expressions that it is given; None stands for an unknown one."""
    values, assigned = {}, defaultdict(list)
    for node in ast.walk(function):
        match node:
            case ast.Assign([ast.Tuple(names)], ast.Tuple(given)) if len(names) == len(given):
                values |= dict(zip(names, given, strict=True))
            case ast.Assign([name], value):
                values[name] = value
            case ast.Name(name, ast.Store()) | ast.arg(name):
                assigned[name].append(values.get(node))
    return assigned


def list_payloads(tree):
    """Yield (line, route, the tables that may serve it, number of arguments)."""
    for function in (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)):
        assigned, fields = map_assignments(function), {}
        for node in ast.walk(function):
            if isinstance(node, ast.keyword) and node.arg in TABLE_OF_FIELD:
                fields[node.value] = TABLE_OF_FIELD[node.arg]
            position = ROUTE_POSITION.get(getattr(getattr(node, "func", None), "id", ""))
            if position is None or not isinstance(route := node.args[position], ast.Constant):
                continue
            names = BUTTON_TABLES if position else (*BUTTON_TABLES, *TABLE_OF_FIELD.values())
            for count in count_values(node.args[position + 1 :], assigned):
                yield node.lineno, route.value, [fields[node]] if node in fields else names, count


def accepts(handler, count):
    try:
        signature(handler).bind("turn", *range(count))
    except TypeError:
        return False
    return True


def list_mismatches(tree):
    for line, route, names, count in list_payloads(tree):
        handlers = [table[route] for name in names if route in (table := getattr(on, name))]
        if handlers and not any(accepts(handler, count) for handler in handlers):
            yield f"{line}: {route} with {count} arguments"


def test_buttons_match_the_signatures_of_their_handlers():
    mismatches = [
        f"{path.relative_to(ROOT)}:{mismatch}"
        for path, tree in sources("handlers", "bot")
        for mismatch in list_mismatches(tree)
    ]

    assert mismatches == []


@pytest.mark.parametrize(
    ("statements", "is_wrong"),
    [
        ('button("", "practice.commend", 7, 1)', False),
        ('button("", "practice.commend", 7)', True),
        ('args = 7, 1; button("", "practice.commend", *args)', False),
        ('args = (7, 1) if x else (7,); button("", "practice.commend", *args)', True),
        ('Screen(asks=pack("practice.said"))', True),
    ],
)
def test_a_payload_of_the_wrong_length_is_noticed(statements, is_wrong):
    assert any(list_mismatches(ast.parse(f"def view(): {statements}"))) == is_wrong


def test_no_handler_reads_its_payload_by_position():
    by_position = re.compile(r"turn\.(number|word|moment|page_at|answer|args)\b")
    readers = {
        path.relative_to(ROOT).as_posix()
        for path in (ROOT / "handlers").rglob("*.py")
        if by_position.search(path.read_text("utf-8"))
    }

    assert readers <= MAY_READ_BY_POSITION
