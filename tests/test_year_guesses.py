"""No module guesses an emulation year from a date: see docs/design/year.md."""

import ast
import re

import pytest

from tests.architecture_helpers import ROOT, sources

MAY_READ_DATES = {
    "models/shared/years.py",
    "models/people/rules/year_head.py",
    # They read or write dates as people do.
    "handlers/documents/list_workbook/layout.py",
    "handlers/documents/readers/excel.py",
    "handlers/toolkit/i18n.py",
    "handlers/intents/readers/reminders/schedule_days.py:_count_days_before",
    "handlers/reminders/overview_view.py:_Wording",
    "models/scoring/actions/sheets/proxy.py:preview_sheet",
    "models/scoring/rules/evidence.py",
    "models/shared/dates.py",
    # They count the calendar's own months and quarters.
    "handlers/toolkit/grammar/rhythms.py",
    "handlers/movements/movement_form.py",
    "handlers/reminders/timing_view.py",
    "models/movements/rules.py",
    "models/reminders/rules/timing.py",
    # Papers are numbered by calendar year, in schools too.
    "handlers/voting/papers/count_files.py",
    "models/dossier/actions/paper_details.py",
    "models/dossier/queries/paper_details.py",
    "models/voting/actions/counting.py:number_paper",
    # They move a date by whole years, or choose which rows to load.
    "models/criteria/rules/editing/settings.py:move_to_year",
    "models/year/queries/current_review.py:list_nearby_years",
    "models/year/rules/expected_dates.py:add_a_year",
    "models/year/rules/steps.py:parse_in_year",
    # They work on a file, without a cluster.
    "bot/commands/import_export.py:write_criteria_template",
    "bot/files/criteria_conversion.py:convert_own_table",
}
"""Modules and functions that take a date apart for another purpose than finding its year."""

_A_DATE = re.compile(
    r"(\b|_)(today|now|day|date|moment|on|at|starts)$|^(get_local_date|convert_to_local)\("
)


def is_guess(node):
    """Say whether code reads a date's month or year, or builds a fixed day of a variable year."""
    match node:
        case ast.Attribute(attr="month"):
            return True
        case ast.Attribute(attr="year", value=value):
            return bool(_A_DATE.search(ast.unparse(value)))
        case ast.Call(func=ast.Name(id="date" | "datetime"), args=[year, ast.Constant(), *_]):
            return not isinstance(year, ast.Constant)
    return False


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        ("turn.today.year", True),
        ("get_local_date(now).year", True),
        ("convert_to_local(now).year", True),
        ("term.to_on.year", True),
        ("day.month", True),
        ("date(year + 1, 3, 31)", True),
        ("review_session.year", False),
        ("date(2026, 1, 1)", False),
    ],
)
def test_a_guess_is_recognised(code, expected):
    assert is_guess(ast.parse(code, mode="eval").body) is expected


def test_only_the_listed_code_takes_a_date_apart():
    found = set()
    for path, tree in sources("bot", "handlers", "models"):
        module = path.relative_to(ROOT)
        if "demo" in module.parts:
            continue
        name = module.as_posix()
        for part in tree.body:
            if any(map(is_guess, ast.walk(part))):
                found.add(name if name in MAY_READ_DATES else f"{name}:{getattr(part, 'name', '')}")

    assert sorted(found - MAY_READ_DATES) == [], "ask the cluster's YearKind or its current review"
    assert sorted(MAY_READ_DATES - found) == [], "these need no exception any more"
