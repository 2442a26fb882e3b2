"""Each compiled pattern of `sentence_answers` has an example beside it, and takes that example.

An example is given to the real readers as it is typed, so its pattern sees what they make of it.
"""

import ast
import re
from dataclasses import replace
from importlib import import_module
from itertools import pairwise
from pathlib import Path
from pkgutil import iter_modules
from typing import NamedTuple

import pytest

from models.criteria.rules import sentence_answers
from models.criteria.rules.sentence_answers import answers
from models.criteria.rules.sentence_answers.idioms import standardize_name
from models.criteria.rules.sentence_answers.sentences import list_names
from models.criteria.rules.table import read_table
from models.shared.text import fold_text
from tests.criteria.rules.criteria_tables import make_rows_of_every_kind, small_document

EXAMPLE = re.compile(r"Example: “(?P<sentence>[^”]+)” \(.+\)\.$", re.MULTILINE)
MODULES = [
    import_module(f"{sentence_answers.__name__}.{module.name}")
    for module in iter_modules(sentence_answers.__path__)
]


class Described(NamedTuple):
    """A pattern, the docstring or comment beside it, and where they stand."""

    place: str
    pattern: re.Pattern
    description: str


class Spy:
    """Stands in for a pattern, and keeps the texts in which it has found something."""

    def __init__(self, pattern):
        self.pattern = pattern
        self.taken = set()

    def __getattr__(self, method):
        def call(*arguments):
            text = arguments[-1]
            test = method if method in ("match", "fullmatch") else "search"
            if getattr(self.pattern, test)(text):
                self.taken.add(text)
            return getattr(self.pattern, method)(*arguments)

        return call


def make_items():
    """Return an item of every kind, and those variants that have patterns of their own."""
    part = {"code": "I", "name_vi": "Nhiệm vụ", "max": 60, "children": make_rows_of_every_kind()}
    items = read_table(small_document(sections=[part])).sections[0].items
    levels = items[0]

    def rename_levels(*names):
        tiers = zip(levels.tiers, names, strict=True)
        return replace(levels, tiers=tuple(replace(tier, vi=name) for tier, name in tiers))

    return [
        *items,
        replace(levels, na_allowed=True),
        rename_levels("Từ 90% trở lên", "Từ 80% đến dưới 90%", "Dưới 80%"),
        rename_levels("Trong nhóm 10", "Từ thứ 11 đến 20", "Sau thứ 20"),
        rename_levels("Mức 3", "Mức 2", "Mức 1"),
    ]


def read_source(module):
    return Path(module.__file__).read_text("utf-8")


def is_call(node, function):
    return isinstance(node, ast.Call) and ast.unparse(node.func) == function


def find_patterns(module):
    """Yield the named patterns of a module, and the rows of its tables of rewrites."""
    source = read_source(module)
    lines = source.splitlines()
    file = Path(module.__file__).name
    for statement, following in pairwise([*ast.parse(source).body, None]):
        match statement:
            case ast.Assign([ast.Name(name)], call) if is_call(call, "compile_rewrites"):
                rows = zip(call.args[0].elts, getattr(module, name), strict=True)
                for row, (pattern, _) in rows:
                    yield Described(f"{file}:{row.lineno}", pattern, lines[row.lineno - 2])
            case ast.Assign([ast.Name(name)], call) if is_call(call, "re.compile"):
                docstring = following.value.value if isinstance(following, ast.Expr) else ""
                yield Described(f"{file}:{name}", getattr(module, name), docstring)


ITEMS = make_items()
PATTERNS = [described for module in MODULES for described in find_patterns(module)]


def install_spy(monkeypatch, pattern):
    """Put a spy in the place of a pattern, in each module and table that holds it."""
    spy = Spy(pattern)
    for module in MODULES:
        for name, value in list(vars(module).items()):
            if value is pattern:
                monkeypatch.setattr(module, name, spy)
            elif is_table(value):
                rows = tuple((spy if old is pattern else old, new) for old, new in value)
                monkeypatch.setattr(module, name, rows)
    return spy


def is_table(value):
    return isinstance(value, tuple) and all(isinstance(row, tuple) for row in value)


def is_taken(monkeypatch, pattern, sentence):
    """Say whether a pattern finds something while the sentence is read for one of the items."""
    for item in ITEMS:
        # The readers also apply patterns to the item's names, which proves nothing.
        spellings = (str.lower, fold_text, standardize_name)
        names = {spell(name) for name in list_names(item) if name for spell in spellings}
        with monkeypatch.context() as patch:
            spy = install_spy(patch, pattern)
            answers.read_worded_answer(item, sentence)
            answers.read_worded_answer(item, sentence, is_supposed=True)
            answers.list_figures(item, sentence)
            answers.is_bare_answer(item, sentence)
        if spy.taken - names:
            return True
    return False


@pytest.mark.parametrize("described", PATTERNS, ids=lambda described: described.place)
def test_a_pattern_takes_its_example(monkeypatch, described):
    example = EXAMPLE.search(described.description)

    assert example, "Write beside the pattern: Example: “a sentence” (its English)."
    assert is_taken(monkeypatch, described.pattern, example["sentence"])


def test_a_wrong_example_is_noticed(monkeypatch):
    assert is_taken(monkeypatch, answers._HEDGE, "khoảng 95%")
    assert not is_taken(monkeypatch, answers._HEDGE, "đạt 95%")


def test_no_pattern_is_compiled_where_its_example_is_not_looked_for():
    nodes = [node for module in MODULES for node in ast.walk(ast.parse(read_source(module)))]
    compiled = sum(is_call(node, "re.compile") for node in nodes)
    rows = sum(len(node.args[0].elts) for node in nodes if is_call(node, "compile_rewrites"))

    assert len(PATTERNS) == compiled - 1 + rows  # one `re.compile` is that of `compile_rewrites`
