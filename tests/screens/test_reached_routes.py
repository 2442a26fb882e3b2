"""Something in the program leads to every registered route and letter. Vulture cannot see these."""

import ast
import re

from handlers.routing_tables import on
from tests.architecture_helpers import ROOT, sources

TABLES = (
    "ROUTES",
    "ACTS",
    "IDEMPOTENT_ACTS",
    "ANSWERS",
    "FORMS",
    "FILES",
    "LETTERS",
    "GROUP_LETTERS",
)
COMPUTED = {
    f"{way}.{step}" for way in ("proxy", "workbook") for step in ("column", "correct", "grid")
}
"""`handlers/scoring/sheets/importing/filled_grid.py` puts these names together."""
STORED = {"writeup.confirm", "writeup.filled", "writeup.news", "write-up-closed", "write-up-waits"}
"""Only the cards and waiting letters of 0.10.0 hold these, by which its write-ups are finished."""


def is_registration(node):
    match node:
        case ast.Call(ast.Attribute(ast.Name("on")) | ast.Name("_on_step")):
            return True
    return False


def walk_outside_registrations(node):
    yield node
    for child in ast.iter_child_nodes(node):
        if not is_registration(child):
            yield from walk_outside_registrations(child)


def list_written_names(trees):
    """Return the names that the code writes. A constant counts only where it is used."""
    texts, used, constants = set(), set(), []
    for statement in (statement for tree in trees for statement in tree.body):
        match statement:
            case ast.Assign([ast.Name(name)], ast.Constant(str(text))):
                constants.append((name, text))
                continue
        for node in walk_outside_registrations(statement):
            match node:
                case ast.Constant(str(text)):
                    texts.add(text)
                case ast.Name(name) | ast.Attribute(attr=name):
                    used.add(name)
    texts.update(text for name, text in constants if name in used)
    return {text.partition(":")[0] for text in texts}


def list_names_in_data():
    """Return the dotted words of the tables of typed requests, and of the page's files."""
    paths = [*(ROOT / "handlers").rglob("*.toml"), *(ROOT / "bot/page").rglob("*.html")]
    return {word for path in paths for word in re.findall(r"\w+\.\w+", path.read_text("utf-8"))}


def test_every_route_and_letter_is_written_outside_its_decorator_and_the_demo():
    trees = [
        tree
        for path, tree in sources("bot", "handlers", "models")
        if not path.is_relative_to(ROOT / "bot/demo")
    ]
    registered = {name for table in TABLES for name in getattr(on, table)}

    assert registered - list_written_names(trees) - list_names_in_data() == COMPUTED | STORED


def test_a_name_that_only_its_decorator_holds_is_not_written():
    source = """
DEAD = "a.constant"
LIVING = "b.constant"

@on.show("a.show", "b.show", DEAD, LIVING)
def show(turn):
    return [button("", "b.show"), button("", LIVING), f"b.act:{turn}"]
"""

    assert list_written_names([ast.parse(source)]) == {"", "b.show", "b.constant", "b.act"}
