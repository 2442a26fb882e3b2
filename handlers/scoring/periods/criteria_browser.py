"""Reading a criteria table: every member once it is adopted or put to the vote."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from handlers.criteria.criteria import (
    find_default_year,
    lacks_vote,
    list_editable_years,
    show_criteria_table,
)
from handlers.criteria.version_words import summarize_criteria_changes
from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.stored_editions import in_cluster_language
from handlers.scoring.papers.criteria_paper import build_criteria_pdf
from handlers.scoring.periods import criteria_browser_view as view
from handlers.toolkit import on
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.criteria.queries import (
    find_current,
    find_previous_adopted_table,
    find_replaced_table,
    get_cached_table,
    read_table_document,
    summarize_version,
)
from models.criteria.refusals import NoCriteria
from models.criteria.rules.comparison import Comparison, compare_tables
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Right, holds_right
from models.people.refusals import NotYourCluster
from models.people.tables import Cluster
from models.scoring.tables import Period
from models.shared.refusals import UnknownButton
from models.voting.queries.deciding.voted_criteria import find_adopting_vote
from models.voting.queries.preparing.criteria_changes import compare_versions


def _load_version(turn: Turn, set_id: int) -> CriteriaSet:
    """Return a version of the criteria to a member of its cluster; a draft only to the head."""
    version = turn.session.get(CriteriaSet, set_id)
    if version is None:
        raise NotYourCluster
    if version.state == SetState.DRAFT and not version.put_to_vote_at:
        access.require_right(turn.me, version.cluster_id, Right.RUN)
    elif set_id not in _list_kept_versions(turn, version.cluster_id):
        access.get_seat(turn.me, version.cluster_id)
    return version


def _list_kept_versions(turn: Turn, cluster_id: int) -> list[int]:
    """List the ids of the criteria by which the reader's unit is still scored after leaving."""
    return [
        turn.session.get_one(Period, place.period_id).criteria_set_id
        for seat in turn.me.former
        if seat.cluster_id == cluster_id
        for place in seat.places
    ]


@on.show("criteria.table")
def show_current_criteria(turn: Turn, cluster_id: int, named_year: int | None = None) -> Screen:
    """Show a year's criteria; by default those under review, else this year's or the latest."""
    kept = _list_kept_versions(turn, cluster_id)
    if kept and not access.list_own_unit_ids(turn.me, cluster_id):
        return show_criteria_part(turn, kept[-1], 0, 0)
    access.get_seat(turn.me, cluster_id)
    if named_year:
        return _show_named_year(turn, cluster_id, named_year)
    year = turn.get_current_year(cluster_id)
    version = (
        find_current(turn.session, cluster_id, find_default_year(turn, cluster_id))
        or find_current(turn.session, cluster_id, year)
        or find_previous_adopted_table(turn.session, cluster_id, year)
    )
    if version is None:
        raise NoCriteria(year)
    return _render_part(turn, version, 0, 0)


def _show_named_year(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Show the year's adopted table; without one, the head gets the screen that makes it."""
    if version := find_current(turn.session, cluster_id, year):
        return _render_part(turn, version, 0, 0)
    if holds_right(turn.me, cluster_id, Right.RUN) and year in list_editable_years(
        turn, cluster_id
    ):
        return show_criteria_table(turn, cluster_id, year)
    raise NoCriteria(year)


@on.show("criteria.read")
def show_criteria_part(turn: Turn, set_id: int, part: int, page: int) -> Screen:
    """Show one page of a part, counted from 0, of a version of the criteria."""
    return _render_part(turn, _load_version(turn, set_id), part, page)


def _render_part(turn: Turn, version: CriteriaSet, part: int, page: int) -> Screen:
    table = get_cached_table(turn.session, version.id, version.content_hash).table
    if not 0 <= part < len(table.parts):
        raise UnknownButton
    is_head = holds_right(turn.me, version.cluster_id, Right.RUN)
    return view.render_part(
        summarize_version(turn.session, version), table, part, page, turn.t, runs=is_head
    )


@on.show("criteria.paper", needs="file")
def export_criteria(turn: Turn, set_id: int) -> Screen:
    """Send the criteria as a PDF to be signed, with the changes since the previous year's."""
    version = _load_version(turn, set_id)
    table = get_cached_table(turn.session, version.id, version.content_hash).table
    head = load_letterhead(turn.session, version.cluster_id, turn.today, year=version.year)
    changes = _compare_with_previous(turn, version)
    vote = find_adopting_vote(turn.session, version)
    make = partial(
        build_criteria_pdf,
        table,
        head,
        changes,
        in_cluster_language(turn, version.cluster_id).t,
        turn.now,
        lacks_vote=lacks_vote(turn, version),
        passed_at=vote.closed_at if vote else None,
    )
    cluster_name = turn.session.get_one(Cluster, version.cluster_id).name
    name = build_file_name("bang-tieu-chi", cluster_name, str(version.year), "pdf")
    return _render_part(turn, version, 0, 0).with_files(File(name, make))


def _compare_with_previous(turn: Turn, version: CriteriaSet) -> tuple[int, Comparison] | None:
    """Return the latest earlier year that has criteria, and the differences from them."""
    before = find_previous_adopted_table(turn.session, version.cluster_id, version.year)
    if before is None:
        return None
    old = move_to_year(read_table_document(before), version.year)
    return before.year, compare_tables(old, read_table_document(version))


@on.letter("criteria-adopted")
def write_adopted_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce the adopted criteria, unless another version has been adopted since."""
    version = _load_version(turn, params["set"])
    current = find_current(turn.session, version.cluster_id, version.year)
    if current is None or current.id != version.id:
        return None
    cluster_name = access.get_seat(turn.me, version.cluster_id).cluster_name
    return view.render_adopted_letter(
        summarize_version(turn.session, version),
        cluster_name,
        turn.t,
        lacks_vote=lacks_vote(turn, version),
        changes=_describe_changes(turn, version),
    )


def _describe_changes(turn: Turn, version: CriteriaSet) -> str:
    """Say how a version differs from the one in force before it; nothing for a first table."""
    base = find_replaced_table(turn.session, version)
    return summarize_criteria_changes(compare_versions(version, base), turn.t) if base else ""
