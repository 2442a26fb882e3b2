"""Helpers for the head's changes to a running period: locks, recipients, audit log, screens."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.actions.audit_log import log_action
from models.people.outbox import invalidate_screens, recheck_reminders
from models.people.queries.members import (
    list_office_people,
    list_review_people,
    list_review_speakers,
)
from models.scoring.access import OpenSheet
from models.scoring.queries.progress_board import list_sheets
from models.scoring.refusals import WrongStage
from models.scoring.tables import Period, Sheet
from models.shared.dates import get_local_date
from models.shared.topic_names import (
    make_board_topic,
    make_cluster_topic,
    make_group_topic,
    make_sheet_topic,
)


def require_running(period: Period) -> None:
    """Raise WrongStage unless the period's sheets can still change."""
    if not period.stage.is_running:
        raise WrongStage(period.stage)


def lock_sheets(session: Session, period: Period) -> list[Sheet]:
    """Lock and reread all sheets of a locked period, excused ones too.

    Answering an item locks only its sheet, so the period's lock does not exclude it.
    """
    query = select(Sheet).where(Sheet.period_id == period.id).order_by(col(Sheet.id))
    return list(session.exec(query.with_for_update().execution_options(populate_existing=True)))


def list_recipients(
    session: Session, me: Actor | None, period: Period, unit_ids: Iterable[int], now: datetime
) -> list[int]:
    """List the ids of the people who have joined for these units, without the actor."""
    units = set(unit_ids)
    everybody = list_review_speakers(session, period.cluster_id, get_local_date(now))
    people = {
        speaker.person_id for speaker in everybody if speaker.joined and speaker.unit_id in units
    }
    return sorted(people - {me.person_id} if me else people)


def list_sheet_people(session: Session, open_sheet: OpenSheet, now: datetime) -> list[int]:
    """List the ids of the people who have joined for the sheet's unit."""
    cluster_id = open_sheet.period.cluster_id
    unit_id = open_sheet.sheet.unit_id
    return list_review_people(session, cluster_id, get_local_date(now), unit_id=unit_id)


def log_change(
    session: Session,
    me: Actor | None,
    period: Period,
    verb: str,
    now: datetime,
    sheet: Sheet | None = None,
    unit_id: int | None = None,
    **facts: Any,
) -> None:
    """Add a line about the period, one of its sheets or one of its units to the audit log."""
    thing = f"sheet:{sheet.id}" if sheet else f"period:{period.id}"
    unit_id = sheet.unit_id if sheet else unit_id
    log_action(session, me, period.cluster_id, thing, verb, now, unit_id=unit_id, **facts)


def list_period_heads(session: Session, period: Period, now: datetime) -> list[int]:
    """List the ids of the head's people, and of whoever finishes or chairs that review for her."""
    return list_office_people(
        session,
        period.cluster_id,
        get_local_date(now),
        year=period.year,
        concerns=lambda meeting: meeting.reviews_period(period.year, period.code),
    )


def list_period_topics(period: Period) -> list[str]:
    """List the topics of the screens that show a whole period, without those of its sheets."""
    cluster_id = period.cluster_id
    return [
        make_board_topic(period.id),
        make_cluster_topic(cluster_id),
        make_group_topic(cluster_id),
    ]


def refresh_period(session: Session, me: Actor | None, period: Period, now: datetime) -> None:
    """Have every card about the period redrawn and its reminders planned again. Call it last."""
    invalidate_screens(
        session,
        *(make_sheet_topic(sheet.id) for sheet in list_sheets(session, period)),
        *list_period_topics(period),
        but=me.chat if me else None,
    )
    recheck_reminders(session, period.cluster_id, now)
