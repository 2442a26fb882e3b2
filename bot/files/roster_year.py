"""The year of a roster whose cluster is stored already, and the correction of its beginning."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from sqlmodel import Session, select

from models.admin.rules.roster_defaults import RosterDefaults
from models.people.rules.beginning import Beginning, FirstStep, list_beginnings
from models.people.rules.roster import read_first_step
from models.people.tables import Cluster
from models.shared.dates import get_local_date
from models.shared.years import YearKind
from models.year.actions.beginning import correct_beginning
from models.year.queries.beginning import can_correct_beginning, load_beginning
from models.year.queries.current_review import find_current_review

ClusterEntry = Mapping[str, Any]
"""The part `cluster` of a valid roster."""


def find_beginning(session: Session, code: str) -> Beginning | None:
    """Return what the cluster with this code began with; None if there is no such cluster."""
    cluster_id = _find_cluster_id(session, code)
    return load_beginning(session, cluster_id) if cluster_id else None


def fit_defaults(session: Session, entry: ClusterEntry, defaults: RosterDefaults) -> RosterDefaults:
    """Give a roster that names no year that of its cluster, unless it corrects the beginning."""
    cluster_id = _find_cluster_id(session, entry["code"])
    today = defaults.today
    if cluster_id is None or today is None or _is_correction(session, cluster_id, entry, today):
        return defaults
    return replace(defaults, year=find_present_year(session, cluster_id, today), today=None)


def find_present_year(session: Session, cluster_id: int, today: date) -> int:
    """Return today's year in a cluster, or the one that it was set up to prepare or to close."""
    first = load_beginning(session, cluster_id)
    current = find_current_review(session, cluster_id, today)
    if first.step is FirstStep.REVIEW and current.year == first.year:
        return first.year
    return max(first.year, first.year_kind.get_year(today))


def apply_beginning(session: Session, entry: ClusterEntry, now: datetime) -> None:
    """Let a stored cluster begin as its roster says. Raises what `correct_beginning` raises."""
    cluster_id = _find_cluster_id(session, entry["code"])
    today = get_local_date(now)
    if cluster_id is None or not _is_correction(session, cluster_id, entry, today):
        return

    stored_kind = load_beginning(session, cluster_id).year_kind
    kind = YearKind(entry.get("year_kind") or stored_kind)
    named = Beginning(kind, entry["year"], read_first_step(entry) or FirstStep.START)
    if kind is not stored_kind or named in list_beginnings(today):
        correct_beginning(session, None, cluster_id, named, now)


def _is_correction(session: Session, cluster_id: int, entry: ClusterEntry, today: date) -> bool:
    """Say whether a roster names another kind of year, or in good time another first step."""
    stored = load_beginning(session, cluster_id)
    if entry.get("year_kind") not in (None, stored.year_kind):
        return True
    is_other_step = entry.get("next") not in (None, stored.step)
    return is_other_step and can_correct_beginning(session, cluster_id, today)


def _find_cluster_id(session: Session, code: str) -> int | None:
    return session.exec(select(Cluster.id).filter_by(code=code)).first()
