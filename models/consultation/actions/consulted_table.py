"""Create and reword the draft criteria table that a consultation is about."""

from datetime import datetime

from sqlmodel import Session

from models.consultation.actions.consultation import log_consultation_change
from models.consultation.queries import build_consultation_state
from models.consultation.refusals import RowGone
from models.consultation.tables import Consultation
from models.criteria.actions import copy_last_adopted_table, save_edit
from models.criteria.queries import (
    find_newest_version,
    find_previous_adopted_table,
    read_table_document,
    require_version,
)
from models.criteria.refusals import TableChanged
from models.criteria.rules.editing.rows import RowEdit, edit_row
from models.people import access
from models.people.access import Actor, Right
from models.shared.dates import get_local_date


def ensure_table(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> None:
    """Copy the last adopted table as the year's draft, unless the year has a table of its own.

    Who: the cluster's head. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.RUN)
    place = session, cluster_id, year
    if find_newest_version(*place) is None and find_previous_adopted_table(*place) is not None:
        copy_last_adopted_table(session, me, cluster_id, year, now)


def reword_row(
    session: Session,
    me: Actor,
    consultation_id: int,
    key: int,
    stamp: str,
    wording: str,
    now: datetime,
) -> None:
    """Replace the wording of the row that the article `key` shows; its points and rule stay.

    Who: the cluster's head. When: the table is as it was shown with `stamp`. Does: edits the
    year's draft; an adopted table stays as it is, and a new draft begins. The wording that the row
    has already changes nothing. Refuses: NotForYou, NotYourCluster, RowGone, TableChanged,
    NothingTyped, TextTooLong.
    """
    consultation = access.load_row(session, me, Consultation, consultation_id, Right.RUN, lock=True)
    state = build_consultation_state(session, consultation, get_local_date(now))
    row = state.find_row(key)
    if state.table is None or row is None:
        raise RowGone
    if row.wording == wording:
        return
    version = require_version(session, me, state.table.set_id, lock=True)
    if not stamp == state.table.stamp == version.stamp:
        raise TableChanged
    edited, _ = edit_row(read_table_document(version), row.index, RowEdit.WORDING, wording)
    save_edit(session, me, version.id, stamp, edited, now)
    log_consultation_change(
        session, me, consultation, "row reworded", now, old=row.wording, new=wording
    )
