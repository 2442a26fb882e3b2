"""A unit's report on the year: written part by part or sent as a file, and handed in."""

from datetime import datetime
from typing import Any

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, list_own_unit_ids
from models.people.outbox import invalidate_screens, recheck_reminders
from models.reports.refusals import DossierSent, ReportEmpty
from models.reports.rules import PART_AT_MOST, PARTS
from models.reports.tables import UnitReport
from models.scoring.queries.period import find_period
from models.scoring.queries.progress_board import find_sheet_id
from models.shared.refusals import UnknownButton
from models.shared.tables import insert_new
from models.shared.text import clean_lines
from models.shared.topic_names import make_sheet_topic
from models.year.actions.change_log import log_change
from models.year.queries.half_years import HalfYear, find_dossier_sent_day
from models.year.refusals import NotAMember


def set_report_part(
    session: Session, me: Actor, half: HalfYear, unit_id: int, part: str, text: str, now: datetime
) -> None:
    """Set one part of the unit's report; an empty text clears it.

    Who: the unit's people. When: the year's dossier has not been sent. Does: saves it at once, even
    if the report has been handed in. Repeating it changes nothing. Refuses: NotYourCluster,
    NotAMember, DossierSent, UnknownButton, TextTooLong, NothingTyped; ReportEmpty if a report that
    was handed in would become empty.
    """
    if part not in PARTS:
        raise UnknownButton
    row = _lock_report(session, me, half, unit_id, now)
    words = clean_lines(text, PART_AT_MOST) if text else ""
    _log_report_change(session, me, row, now, **{part: words})


def append_to_part(
    session: Session, me: Actor, half: HalfYear, unit_id: int, part: str, text: str, now: datetime
) -> None:
    """Append text to a part of the report, as a long pasted text arrives in several messages.

    Rights and refusals are those of `set_report_part`.
    """
    row = _lock_report(session, me, half, unit_id, now)
    if part not in PARTS:
        raise UnknownButton
    before = getattr(row, part)
    set_report_part(session, me, half, unit_id, part, f"{before}\n{text}".lstrip("\n"), now)


def attach_report_file(
    session: Session,
    me: Actor,
    half: HalfYear,
    unit_id: int,
    sha256: str,
    file_name: str,
    now: datetime,
) -> None:
    """Hand in the report as a file, replacing an earlier file.

    Rights and refusals are those of `set_report_part`.
    """
    row = _lock_report(session, me, half, unit_id, now)
    _log_report_change(
        session,
        me,
        row,
        now,
        sha256=sha256,
        file_name=file_name,
        handed_in_at=row.handed_in_at or now,
    )


def remove_report_file(
    session: Session, me: Actor, half: HalfYear, unit_id: int, now: datetime
) -> None:
    """Remove the report's file; the report stays handed in only if its results are typed.

    Rights and refusals are those of `set_report_part`.
    """
    row = _lock_report(session, me, half, unit_id, now)
    left = row.handed_in_at if row.results else None
    _log_report_change(session, me, row, now, sha256="", file_name="", handed_in_at=left)


def hand_in(session: Session, me: Actor, half: HalfYear, unit_id: int, now: datetime) -> None:
    """Hand in the typed report, which ends its reminders; it can still be changed.

    Repeating it changes nothing. Rights and refusals are those of `set_report_part`, including
    ReportEmpty.
    """
    row = _lock_report(session, me, half, unit_id, now)
    _log_report_change(session, me, row, now, handed_in_at=row.handed_in_at or now)


def _lock_report(
    session: Session, me: Actor, half: HalfYear, unit_id: int, now: datetime
) -> UnitReport:
    """Check the actor's right, then lock and return the unit's report, creating it if needed."""
    access.get_seat(me, half.cluster_id)
    if unit_id not in list_own_unit_ids(me, half.cluster_id):
        raise NotAMember
    if sent_on := find_dossier_sent_day(session, half.cluster_id, half.year):
        raise DossierSent(sent_on)
    key: dict[str, Any] = {**half._asdict(), "unit_id": unit_id}
    empty = dict.fromkeys((*PARTS, "sha256", "file_name"), "")
    insert_new(session, UnitReport, **key, **empty, handed_in_at=None, by=me.person_id, at=now)
    return session.get_one(
        UnitReport, tuple(key.values()), with_for_update=True, populate_existing=True
    )


def _log_report_change(
    session: Session, me: Actor, row: UnitReport, now: datetime, **values: object
) -> None:
    old = {name: getattr(row, name) for name in values}
    if old == values:
        return
    after = {name: getattr(row, name) for name in ("results", "sha256", "handed_in_at")} | values
    if after["handed_in_at"] and not (after["results"] or after["sha256"]):
        raise ReportEmpty
    row.sqlmodel_update(values)
    row.by = me.person_id
    row.at = now
    session.add(row)
    thing = f"reports:{row.cluster_id}:{row.year}:{row.code.value}"
    facts: dict[str, object] = {"unit_id": row.unit_id}
    if "handed_in_at" in values:
        verb = "file removed" if values.get("sha256") == "" else "handed in"
    else:
        [part] = values
        verb = "written"
        facts |= {"part": part, "old": old[part], "new": values[part]}
    log_change(session, me, row.cluster_id, thing, verb, now, **facts)
    period = find_period(session, row.cluster_id, row.year, row.code)
    if period and (sheet_id := find_sheet_id(session, period.id, row.unit_id)):
        invalidate_screens(session, make_sheet_topic(sheet_id), but=me.chat)  # they list the report
    recheck_reminders(session, row.cluster_id, now)
