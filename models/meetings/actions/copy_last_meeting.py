"""Prepare a meeting like the last one of its kind: same place, hours, programme and guests."""

import re
from datetime import datetime

from sqlmodel import Session

from models.meetings.actions import meeting as act
from models.meetings.queries.meeting import list_invited_ids, load_meeting
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.tables import Meeting
from models.people.access import Actor, Right
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date

_YEAR = re.compile(r"(?<![\d/])(20[0-9]{2})(?![\d/])")

COPIED_FIELDS = frozenset({"place", "map_url", "quorum"})
"""What a repeated meeting takes over as it is. A test names every other field of `Meeting`."""


def prepare_like(
    session: Session, me: Actor, last_id: int, starts_at: datetime, now: datetime
) -> int:
    """Prepare a meeting like an earlier one, and return its id.

    Who: the cluster's head. When: its start lies ahead. Does: as `create_draft`, but copies the
    earlier one's place, map, length, programme and quorum, advances the years in its texts, and
    omits the units that it omitted. Papers are not copied. Repeating it returns the same draft and
    keeps later edits. Refuses: as `create_draft`.
    """
    last = load_meeting(session, me, last_id, Right.RUN)
    years = choose_meeting_year(session, last.cluster_id, last.kind, starts_at) - last.year
    title = advance_years_in_text(last.title, years)
    meeting_id = act.create_draft(session, me, last.cluster_id, last.kind, title, starts_at, now)
    draft = session.get_one(Meeting, meeting_id)
    if draft.made_at != now:
        return meeting_id
    draft.sqlmodel_update({name: getattr(last, name) for name in COPIED_FIELDS})
    draft.programme = advance_years_in_text(last.programme, years)
    if last.ends_at is not None:
        draft.ends_at = starts_at + (last.ends_at - last.starts_at)
    then = list_member_units(
        session, last.cluster_id, get_local_date(last.called_at or last.made_at)
    )
    left_out = {unit.unit_id for unit in then} - set(list_invited_ids(session, last))
    if left_out:
        units = [unit_id for unit_id in list_invited_ids(session, draft) if unit_id not in left_out]
        act.set_invited_units(session, me, meeting_id, units, now)
    return meeting_id


def advance_years_in_text(words: str, years: int) -> str:
    """Advance the years in a text: “năm 2026” becomes “năm 2027” a year later.

    Dates (“15/12/2026”) and document numbers (“152/2025/NĐ-CP”) stay as they are.
    """
    return _YEAR.sub(lambda match: str(int(match[1]) + years), words)
