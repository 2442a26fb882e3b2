"""List the `raise` statements in `models/*/actions` that no test reaches.

As a pytest plugin (`-p tests.guards`, as in `make test-all`) it compiles those modules with a
marker before each `raise`, and each process saves its markers in `.guards`. Nothing is traced, so
the tests take no longer; what they run in a subprocess does not count. After all tiers:

    python -m tests.guards check     fails if a guard is unreached and not on the committed list
    python -m tests.guards update    takes the guards that are reached by now off that list
"""

import argparse
import ast
import builtins
import os
import re
import sys
import uuid
from collections import Counter
from fnmatch import fnmatch
from functools import partial
from pathlib import Path

ROOT = Path(__file__).parent.parent
RESULTS_VARIABLE = "THIDUA_TEST_GUARDS"
"""Names another folder for the markers. The release check keeps one for each commit."""
RESULTS = Path(os.environ.get(RESULTS_VARIABLE, ROOT / ".guards"))
ALLOWED = ROOT / "tests" / "unreached_guards.txt"
NEVER_ALLOWED = (
    "models.voting.*",
    "models.honours.*",
    "models.elections.*",
    "models.dossier.actions.dossier_facts",
    "models.dossier.actions.enclosures",
    "models.people.*",
    "models.admin.actions.invitations",
    "models.scoring.actions.sheets.approval",
    "models.scoring.actions.sheets.evidence",
    "models.scoring.actions.sheets.proxy",
    "models.scoring.actions.sheets.sheet*",
    "models.scoring.actions.sheets.submission",
)
"""Voting, seats and sheets: each of their guards has a test."""
_WATCHED = re.compile(r"models\.\w+\.actions(\.\w+)*")
_MARKER = "_reach_guard"

marked, reached = set(), set()


class GuardMarker(ast.NodeTransformer):
    """Names each `raise` as `module function exception ordinal`, and puts a marker before it."""

    def __init__(self, module):
        self.module, self.lines = module, {}
        self._scopes, self._seen = [], Counter()

    def visit_FunctionDef(self, node):
        self._scopes.append(node.name)
        self.generic_visit(node)
        self._scopes.pop()
        return node

    def visit_ClassDef(self, node):
        return self.visit_FunctionDef(node)

    def visit_Raise(self, node):
        raised = node.exc.func if isinstance(node.exc, ast.Call) else node.exc
        exception = ast.unparse(raised) if raised else "(again)"
        name = f"{self.module} {'.'.join(self._scopes)} {exception}"
        self._seen[name] += 1
        guard = f"{name} {self._seen[name]}"
        self.lines[guard] = node.lineno
        marker = ast.Expr(ast.Call(ast.Name(_MARKER, ast.Load()), [ast.Constant(guard)], []))
        return [ast.fix_missing_locations(ast.copy_location(marker, node)), node]


def note_reached(guard):
    reached.add(guard)


def compile_with_markers(path, module):
    """Compile from the source each time, so that no marker gets into cached bytecode."""
    marked.add(module)
    return compile(GuardMarker(module).visit(ast.parse(Path(path).read_bytes())), path, "exec")


class MarkingFinder:
    """Leaves a module its usual loader, but replaces its code."""

    @classmethod
    def find_spec(cls, name, path=None, _target=None):
        if not _WATCHED.fullmatch(name):
            return None
        specs = (finder.find_spec(name, path) for finder in sys.meta_path if finder is not cls)
        spec = next(filter(None, specs), None)
        if spec is not None and spec.origin is not None:
            setattr(builtins, _MARKER, note_reached)
            spec.loader.get_code = partial(compile_with_markers, spec.origin)
        return spec


def pytest_load_initial_conftests():
    """Begin before `conftest.py` imports the application."""
    sys.meta_path.insert(0, MarkingFinder)


def pytest_sessionstart():
    unmarked = [name for name in sys.modules if _WATCHED.fullmatch(name) and name not in marked]
    assert not unmarked, "imported before this plugin; name it with -p on the command line"


def pytest_sessionfinish():
    RESULTS.mkdir(exist_ok=True)
    (RESULTS / uuid.uuid4().hex).write_text("\n".join(sorted(reached)))


def find_guards(root=ROOT):
    """Map each guard in the source to its file and line."""
    guards = {}
    for path in sorted((root / "models").rglob("*.py")):
        relative = path.relative_to(root)
        module = ".".join(relative.with_suffix("").parts).removesuffix(".__init__")
        if _WATCHED.fullmatch(module):
            marker = GuardMarker(module)
            marker.visit(ast.parse(path.read_bytes()))
            guards |= {guard: f"{relative}:{line}" for guard, line in marker.lines.items()}
    return guards


def drop_ordinal(guard):
    """Return a guard's line in the list, which moving or adding other code does not change."""
    return guard.rpartition(" ")[0]


def may_be_listed(guard):
    return not any(fnmatch(guard.split()[0], pattern) for pattern in NEVER_ALLOWED)


def find_new_gaps(unreached, allowed):
    """Return the unreached guards that the list does not excuse."""
    excess = Counter(map(drop_ordinal, unreached)) - Counter(filter(may_be_listed, allowed))
    return [guard for guard in unreached if drop_ordinal(guard) in excess]


def main():
    parser = argparse.ArgumentParser(description="List the guards that no test reaches.")
    parser.add_argument("command", choices=["check", "update"])
    parser.add_argument("--grow", action="store_true", help="also add guards, after moving code")
    options = parser.parse_args()
    if not RESULTS.is_dir():
        sys.exit("Run the tests first: make test-all")
    guards = find_guards()
    hits = {line for path in RESULTS.iterdir() for line in path.read_text().splitlines()}
    unreached = [guard for guard in guards if guard not in hits]
    allowed = ALLOWED.read_text().splitlines()
    if options.command == "update":
        names = Counter(filter(may_be_listed, map(drop_ordinal, unreached)))
        allowed = sorted((names if options.grow else names & Counter(allowed)).elements())
        ALLOWED.write_text("".join(f"{name}\n" for name in allowed))
    gaps = find_new_gaps(unreached, allowed)
    report = [f"{len(unreached)} of {len(guards)} guards were not reached:"]
    report += [
        f"{'NEEDS A TEST' if guard in gaps else 'listed':12} {guards[guard]} {guard.split()[2]}"
        for guard in unreached
    ]
    if Counter(allowed) - Counter(map(drop_ordinal, unreached)):
        report.append("The list can shrink: python -m tests.guards update")
    sys.stdout.write("\n".join(report) + "\n")
    sys.exit(bool(gaps))


if __name__ == "__main__":
    main()
