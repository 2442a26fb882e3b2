"""Correct one score of an agreed table: the head asks, and a second office's yes applies it."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, load_actor
from models.people.outbox import enqueue_letters
from models.people.queries.members import list_other_people, map_unit_codes
from models.scoring import access
from models.scoring.actions import stage_changes
from models.scoring.actions.score_table.review import change_points, get_table_item, read_change
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.queries.score_table.reopening import waiting_reopening
from models.scoring.refusals import NoReopening, PointsUnchanged
from models.scoring.tables import Reopening
from models.shared.dates import local_date
from models.shared.text import checked_reason, one_line

TYPED_AT_MOST = 200


def ask_correction(
    session: Session, me: Actor, sheet_id: int, code: str, typed: str, why: str, now: datetime
) -> None:
    """Ask a second office to confirm other points, or another result, for an item.

    Who: the head, also an outgoing one. When: the table is locked or published. Does: changes
    nothing yet; everybody is told of the request. Refuses: NotForYou, NotYourCluster, WrongStage,
    ReopeningWaits, ReasonNeeded, TextTooLong, PointsUnchanged, and what `read_change` refuses.
    """
    opened = access.any_sheet(session, me, sheet_id, local_date(now))
    period = access.period_to_finish(session, me, opened.period.id, lock=True)
    typed = one_line(typed, TYPED_AT_MOST)
    if read_change(session, opened, get_table_item(session, opened, code), typed).changes_nothing:
        raise PointsUnchanged
    request = Reopening(
        period_id=period.id,
        why=checked_reason(why),
        by=me.person_id,
        at=now,
        sheet_id=sheet_id,
        code=code,
        typed=typed,
    )
    stage_changes.file_request(session, me, period, request)


def apply_correction(
    session: Session, me: Actor, period_id: int, request_id: int, now: datetime
) -> None:
    """Make the requested correction as the second office, and lock the table again.

    Who: as for `stage.confirm_reopening`; the head herself if no other unit has ever joined.
    When: that request waits. Does: records the reopening with its reason and the change, then the
    next version as agreed; tells everybody. A vote on the earlier version does not approve this
    one. Refuses: NotForYou, NotYourCluster, NoReopening, OtherOfficeNeeded.
    """
    period, today = (
        stage_changes.lock_period_to_answer(session, me, period_id, now),
        local_date(now),
    )
    request = waiting_reopening(session, period_id)
    if request is None or request.id != request_id or request.sheet_id is None:
        raise NoReopening
    stage_changes.record_second_office(session, me, period, request, now)
    opened = access.any_sheet(session, me, request.sheet_id, today)
    version, asker = period.version, load_actor(session, request.by, today)
    moved = change_points(
        session, asker, opened, request.code, request.typed, request.why, None, now
    )
    if period.version == version:  # the same result with the same reason
        begin_version(session, period, now)
    request.old_points, request.new_points = moved or (None, None)
    unit_id = opened.sheet.unit_id
    change = {
        "unit": map_unit_codes(session, [unit_id])[unit_id],
        "item": request.code,
        "from": None if request.old_points is None else str(request.old_points),
        "to": None if request.new_points is None else str(request.new_points),
    }
    facts = {"why": request.why, "change": change}
    stage_changes.record_step(
        session, me, period, "table-reopened", now, version=version, more=facts
    )
    stage_changes.lock_corrected(session, me, period, request.why, now)
    people = list_other_people(session, me, period.cluster_id, today)
    enqueue_letters(session, now, "table-corrected", str(request.id), people, request=request.id)
