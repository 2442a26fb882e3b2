"""Retire what a newer sheet supersedes: outdated appraisals, or an entry on the unit's behalf."""

import json
from collections.abc import Collection, Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any

from sqlmodel import Session, col, select

from models.criteria.rules.kinds.rule import Working
from models.people.access import Actor
from models.scoring.access import OpenSheet, forget_sheets
from models.scoring.actions.score_table.review import find_item_points, note_item
from models.scoring.queries.returned_sheets import list_outdated_appraisals
from models.scoring.refusals import ExplanationsWaiting, ObjectionsWaiting
from models.scoring.tables import (
    Agreed,
    Appraisal,
    Exchange,
    ExchangeKind,
    ProxySheet,
    ScoreChange,
    Sheet,
    Submission,
)
from models.shared import audit_verbs

Entries = Mapping[str, Mapping[str, Any]]
"""Item code -> answer and points, as a Submission keeps them."""
ItemPoints = Mapping[str, Decimal | None]


def drop_outdated_appraisals(
    session: Session, sheet: Sheet, workings: Mapping[str, Working]
) -> None:
    """Let the items that a unit has changed in its locked, returned sheet wait for appraisal again.

    The result then has to be sent anew. The audit log keeps the dropped points and reasons.
    """
    for appraisal in list_outdated_appraisals(session, sheet, workings):
        session.delete(appraisal)
        sheet.appraised_at = None


def retire_entry(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    following: Entries,
    codes: Collection[str],
    now: datetime,
) -> None:
    """End the entry made on a unit's behalf, in favour of `following`, whose table has `codes`.

    Who: an action that holds the period alone and has locked the sheet. Does: withdraws the
    receipt, and drops appraised and agreed points of the items that change, since they would
    outweigh the new ones. The log keeps them. Refuses: ObjectionsWaiting, ExplanationsWaiting.
    """
    sheet = open_sheet.sheet
    row = session.get_one(ProxySheet, sheet.id)
    receipt = session.exec(
        select(Submission).where(Submission.sheet_id == sheet.id, Submission.number == row.number)
    ).one()
    before = json.loads(receipt.entries)
    judged: list[Appraisal | Agreed] = [
        *session.exec(select(Appraisal).where(Appraisal.sheet_id == sheet.id)),
        *session.exec(select(Agreed).where(Agreed.sheet_id == sheet.id)),
    ]
    outdated = [
        judgement for judgement in judged if _differs_in_item(before, following, judgement.code)
    ]
    for judgement in outdated:
        session.delete(judgement)
    _drop_exchanges(session, sheet.id, codes)
    if outdated:
        sheet.appraised_at = sheet.explain_until = None
    old = {"receipt": receipt.receipt, "judged": sorted({judgement.code for judgement in outdated})}
    note_item(session, me, open_sheet, audit_verbs.PROXY_RETIRED, "", now, old=old)
    receipt.withdrawn_at = now
    session.delete(row)
    session.flush()  # a correction adds a row with the same key
    forget_sheets(session)


def read_changed_items(session: Session, open_sheet: OpenSheet) -> ItemPoints:
    """Return the present points of the sheet's items that were changed in the open table."""
    changed = select(ScoreChange.code).filter_by(sheet_id=open_sheet.sheet.id)
    codes = session.exec(changed.where(col(ScoreChange.version).is_not(None))).all()
    return {code: find_item_points(session, open_sheet, code) for code in sorted({*codes})}


def note_overwritten_changes(
    session: Session, open_sheet: OpenSheet, before: ItemPoints, now: datetime
) -> None:
    """List as changes what a new or removed entry has made of `read_changed_items`.

    Otherwise the ballot and the minutes would end on points that the table no longer has.
    """
    for code, old in before.items():
        if (new := find_item_points(session, open_sheet, code)) != old:
            session.add(
                ScoreChange(
                    period_id=open_sheet.period.id,
                    sheet_id=open_sheet.sheet.id,
                    code=code,
                    old_points=old,
                    new_points=new,
                    why="",
                    at=now,
                    version=open_sheet.period.version,
                )
            )


def _differs_in_item(before: Entries, after: Entries, code: str) -> bool:
    old, new = before.get(code, {}), after.get(code, {})
    return any(old.get(key) != new.get(key) for key in ("answer", "points"))


def _drop_exchanges(session: Session, sheet_id: int, codes: Collection[str]) -> None:
    """Delete what was said about items that the sheet no longer has, once it is answered."""
    rows = session.exec(select(Exchange).where(Exchange.sheet_id == sheet_id))
    gone = [exchange for exchange in rows if exchange.code not in codes]
    waiting = [exchange.kind for exchange in gone if exchange.answered_at is None]
    if count := waiting.count(ExchangeKind.OBJECTION):
        raise ObjectionsWaiting(count)
    if count := waiting.count(ExchangeKind.EXPLANATION):
        raise ExplanationsWaiting(count)
    for exchange in gone:
        session.delete(exchange)
