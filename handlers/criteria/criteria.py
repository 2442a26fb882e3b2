"""The criteria table in the hands of the cluster's head: seen, fetched, sent back, adopted.

A table that was sent without a fault is kept as a draft version at once, so the preview survives a
restart and shows exactly what will be adopted; a draft changes nothing until it is.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from handlers.criteria import criteria_view as view
from handlers.documents.file_names import file_name
from handlers.documents.listbook.criteria_workbook import criteria_workbook, read_criteria_workbook
from handlers.screen import File, Screen
from handlers.turn import Turn
from models.criteria import actions as act
from models.criteria.queries import (
    content_of,
    find_current,
    find_transcription,
    newest_before,
    outline,
    versions,
)
from models.criteria.refusals import NoCriteria
from models.criteria.rules.changes import compare
from models.criteria.rules.check import check_table
from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Right
from models.people.queries.members import others
from models.people.refusals import NotYourCluster
from models.scoring.queries.period import open_by
from models.shared.documents import Fault, fault
from models.shared.refusals import FileNotExpected

LATEST_MONTH = 3
"""Until March the year before may still be scored."""


def _place(turn: Turn) -> tuple[int, int]:
    """Cluster and year from the arguments, mine to run; this year if none is named."""
    cluster_id = turn.number(0)
    access.require(turn.me, cluster_id, Right.RUN)
    known = years(turn)
    year = turn.number(1) if len(turn.args) > 1 else turn.today.year
    return cluster_id, min(max(year, known.start), known.stop - 1)


def years(turn: Turn) -> range:
    """The years whose table may be changed: this one and the next, at first the last one, too."""
    first = turn.today.year - (turn.today.month <= LATEST_MONTH)
    return range(first, turn.today.year + 2)


def show(turn: Turn) -> Screen:
    """The year's table: what it holds, its versions, what waits to be adopted."""
    return _show(turn, *_place(turn))


def _show(turn: Turn, cluster_id: int, year: int) -> Screen:
    session = turn.session
    current = find_current(session, cluster_id, year)
    before = None if current else newest_before(session, cluster_id, year)
    waiting = find_transcription(session, cluster_id)
    state = view.Shown(
        cluster_id,
        year,
        tuple(years(turn)),
        outline(session, current) if current else None,
        versions(session, cluster_id, year),
        before.year if before else None,
        waiting.id if waiting else None,
    )
    return view.shown(state, turn.t)


def file(turn: Turn) -> Screen:
    """The table as a workbook, to be edited and sent back; without one, the last one there was."""
    cluster_id, year = _place(turn)
    source = find_current(turn.session, cluster_id, year)
    source = source or newest_before(turn.session, cluster_id, year)
    if source is None:
        raise NoCriteria(year)
    data = {**content_of(source), "year": year}
    whose = access.seat_in(turn.me, cluster_id).cluster_name
    name = file_name("bang-tieu-chi", whose, str(year), "xlsx")
    sent = File(name, partial(criteria_workbook, data))
    return _show(turn, cluster_id, year).sending(sent)


def drafted(turn: Turn) -> Screen:
    """A draft as a workbook, to be corrected and sent back."""
    row = _draft(turn)
    data = content_of(row)
    whose = access.seat_in(turn.me, row.cluster_id).cluster_name
    name = file_name("bang-tieu-chi-du-thao", whose, str(row.year), "xlsx")
    return preview(turn).sending(File(name, partial(criteria_workbook, data)))


def take(turn: Turn) -> Screen:
    """Our workbook that was sent: its faults, or what it would change."""
    cluster_id = turn.number(0)
    access.require(turn.me, cluster_id, Right.RUN)
    if turn.upload is None:
        raise FileNotExpected
    document = read_criteria_workbook(turn.upload.content)
    found = document.every_fault(partial(_check, years=years(turn)))
    if found:
        told = [(document.line(each.path), each) for each in found]
        return view.faulty(cluster_id, turn.upload.name, told, turn.t)
    year = int(document.data["year"])
    current = find_current(turn.session, cluster_id, year)
    if current and compare(content_of(current), document.data).nothing:
        return _show(turn, cluster_id, year).noticing(view.nothing_new(current.version, turn.t))
    row = act.draft(turn.session, turn.me, cluster_id, document.data, turn.now)
    return previewed(turn, row)


def _check(data: Any, years: range) -> list[Fault]:
    """Every fault of a table that is sent in chat; there its year must be near."""
    found = check_table(data)
    year = data.get("year") if isinstance(data, Mapping) else None
    if (
        isinstance(year, int)
        and year not in years
        and not any(each.path == _YEAR for each in found)
    ):
        low, high = years.start, years.stop - 1
        found.append(fault(_YEAR, "out_of_range", value=year, low=low, high=high))
    return found


_YEAR = ("year",)


def faults(turn: Turn) -> Screen:
    """The faults of the file that was sent last; a second argument turns the pages."""
    cluster_id = turn.number(0)
    access.require(turn.me, cluster_id, Right.RUN)
    told = view.faulty_again(cluster_id, turn.kept, turn.page_at(1), turn.t)
    return told or _show(turn, cluster_id, turn.today.year)


def adopting(turn: Turn) -> Screen:
    """Before a draft is adopted."""
    row = _draft(turn)
    if row.state != SetState.DRAFT:
        return _show(turn, row.cluster_id, row.year)
    people = others(turn.session, turn.me, row.cluster_id, turn.today)
    return view.adopting(outline(turn.session, row), len(people), turn.t)


def _draft(turn: Turn) -> CriteriaSet:
    row = turn.session.get(CriteriaSet, turn.number(0))
    if row is None:
        raise NotYourCluster
    access.require(turn.me, row.cluster_id, Right.RUN)
    return row


def preview(turn: Turn) -> Screen:
    """A draft, and what it changes."""
    row = _draft(turn)
    if row.state != SetState.DRAFT:
        return _show(turn, row.cluster_id, row.year)
    return previewed(turn, row)


def previewed(turn: Turn, row: CriteriaSet) -> Screen:
    """A draft's card."""
    current = find_current(turn.session, row.cluster_id, row.year)
    before = None if current else newest_before(turn.session, row.cluster_id, row.year)
    old = current or before
    state = view.SentTable(
        outline(turn.session, row),
        current.version if current else None,
        compare(content_of(old), content_of(row)) if old else None,
        open_by(turn.session, row.cluster_id, row.year),
        before.year if before else None,
    )
    return view.draft(state, turn.t)


def adopt(turn: Turn) -> Screen:
    """Adopt the draft on screen."""
    row = act.adopt_draft(turn.session, turn.me, turn.number(0), turn.now)
    done = view.adopted(row.version, row.year, turn.t)
    return _show(turn, row.cluster_id, row.year).noticing(done)


ROUTES = {
    "criteria.show": show,
    "criteria.file": file,
    "criteria.faults": faults,
    "criteria.preview": preview,
    "criteria.drafted": drafted,
    "criteria.adopting": adopting,
}
ACTS = {"criteria.adopt": adopt}
