"""Read `matrix.txt`, and list the routes that need a row in it."""

import dis
import inspect
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from types import CodeType

from handlers.routing_tables import on
from handlers.toolkit.screen import File
from tests.authorization.cast import ACCOUNTS

WRITING = ("ACTS", "IDEMPOTENT_ACTS", "ANSWERS", "FORMS", "FILES", "COMMANDS")


@dataclass(frozen=True)
class Rule:
    scenario: str
    allowed: frozenset[str]
    effects: frozenset[str]


def _read_rules():
    groups, rules, scenario = {role: {role} for role in ACCOUNTS}, {}, ""

    def expand(names):
        roles = set()
        for name in names.split():
            roles = roles - groups[name[1:]] if name.startswith("-") else roles | groups[name]
        return frozenset(roles)

    for raw in Path(__file__).with_suffix(".txt").read_text(encoding="utf-8").splitlines():
        line = raw.partition("#")[0].strip()
        if line.startswith("["):
            scenario = line.strip("[]")
        elif "=" in line:
            name, members = line.split("=")
            groups[name.strip()] = expand(members)
        elif line:
            who, effects, routes = line.split("|")
            if who:  # otherwise the row above goes on
                rule = Rule(scenario, expand(who), frozenset(effects.split()))
            for route in routes.split():
                assert route not in rules, f"{route} has two rows"
                rules[route] = rule
    return rules


RULES = _read_rules()
"""`route` or `route/case` -> its rule."""


def list_tables(row):
    """Name the handler tables in which a row must be tried; one route may be in several."""
    route = row.partition("/")[0]
    return [table for table in WRITING if route in getattr(on, table)] or ["ROUTES"]


def list_guarded_routes():
    writing = {route for table in WRITING for route in getattr(on, table)}
    return writing | list_downloads()


def list_downloads():
    return {route for route, handler in on.ROUTES.items() if _makes_file(handler)}


def _makes_file(handler):
    seen, waiting = set(), [handler]
    while waiting and File not in seen:
        if (function := waiting.pop()) not in seen:
            seen.add(function)
            waiting += _list_callees(function)
    return File in seen


@cache
def _list_callees(function):
    """List the callables that a function of `handlers` names, directly or through a module."""
    function = inspect.unwrap(function.func if isinstance(function, partial) else function)
    if not inspect.isfunction(function) or not function.__module__.startswith("handlers"):
        return []
    references = _resolve_globals(function.__code__, function.__globals__)
    return [
        reference for reference in references if reference is File or inspect.isfunction(reference)
    ]


def _resolve_globals(code, scope):
    value = None
    for instruction in dis.get_instructions(code):
        name = instruction.argval
        if isinstance(name, CodeType):
            yield from _resolve_globals(name, scope)
        elif instruction.opname == "LOAD_GLOBAL":
            yield (value := scope.get(name))
        elif instruction.opname in ("LOAD_ATTR", "LOAD_METHOD") and inspect.ismodule(value):
            yield (value := getattr(value, name, None))
