"""Ballots and minutes name only what a new version of the criteria changes."""

import json

import pytest

from handlers.criteria.version_words import list_criteria_changes
from handlers.toolkit.i18n import translator
from models.criteria.tables import CriteriaSet
from models.voting.queries.preparing.criteria_changes import compare_versions
from tests.criteria.imported import imported


def store(document):
    year = document["year"]
    return CriteriaSet(id=year, version=1, year=year, content=json.dumps(document, default=float))


def list_changes(**changed):
    """Compare an imported table with the one that is imported a year later."""
    next_year = {"id": "tieu-chi-2027", "year": 2027, "title_vi": "Bảng điểm năm 2027"}
    old = imported(id="tieu-chi-2026")
    changes = compare_versions(store(old | next_year | changed), store(old))
    return list_criteria_changes(changes, translator("en"))


def test_the_same_table_for_the_next_year_has_no_change():
    assert list_changes() == ["Version 1 keeps the table of 2026 unchanged."]


@pytest.mark.parametrize(
    ("changed", "sentence"),
    [
        ({"title_vi": "Tiêu chí thi đua năm 2027"}, "Title of the table: changed."),
        (
            {"evidence_types": {"BC": {"vi": "Báo cáo"}}},
            "Other details of the table are different.",
        ),
    ],
)
def test_a_changed_setting_names_no_other(changed, sentence):
    assert list_changes(**changed)[1:] == [sentence]
