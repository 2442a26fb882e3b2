"""What a version of a criteria table changes against an earlier table."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from sqlmodel import Session

from models.criteria.queries import Editable
from models.criteria.rules.comparison import Comparison, compare_tables
from models.criteria.rules.editing.lines import read_lines
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.rules.table import read_table
from models.criteria.rules.validation import correct_obsolete_settings
from models.criteria.tables import CriteriaSet, SetState

VOTED_SET, BASE_SET = "criteria_set", "criteria_base"
"""The keys of a motion's subject that name its version, and the one that it is compared with."""


@dataclass(frozen=True, slots=True)
class CriteriaChanges:
    """Two tables and their differences. A cluster's first table is its own base."""

    new: Editable
    old: Editable
    """Moved to the year of the new one, so that dates and titles make no difference."""
    old_year: int
    comparison: Comparison


def compare_versions(version: CriteriaSet, base: CriteriaSet) -> CriteriaChanges:
    """Compare a version with an earlier one, of its own year or another."""
    return _compare_contents(
        (version.id, version.version, version.content),
        (base.id, base.version, base.content),
        version.year,
        base.year,
    )


@lru_cache(maxsize=16)  # every voter's ballot asks for the same comparison
def _compare_contents(
    version: tuple[int, int, str], base: tuple[int, int, str], year: int, base_year: int
) -> CriteriaChanges:
    new, old = _read_version(*version, year), _read_version(*base, year)
    return CriteriaChanges(new, old, base_year, compare_tables(old.data, new.data))


def _read_version(set_id: int, version: int, content: str, year: int) -> Editable:
    data = move_to_year(correct_obsolete_settings(json.loads(content)), year)
    table = read_table(data)
    lines = read_lines(data)
    return Editable(
        set_id=set_id,
        stamp="",
        version=version,
        state=SetState.FROZEN,
        data=data,
        table=table,
        lines=lines,
        can_undo=False,
    )


def find_voted_changes(session: Session, subject: Mapping[str, Any]) -> CriteriaChanges | None:
    """Return what a motion with this subject changes; None unless it is bound to a version."""
    if VOTED_SET not in subject:
        return None
    version, base = (session.get_one(CriteriaSet, subject[key]) for key in (VOTED_SET, BASE_SET))
    return compare_versions(version, base)
