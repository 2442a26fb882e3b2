"""Fill in a sheet a part at a time: confirm items together, and say that nothing is left.

Each claim has a digest of its table, its answer and the item's version, and only the claims whose
digests the press names are stored. A chat's button has room for only one digest of them all. After
a colleague's change it therefore saves nothing, and shows the list again. Anybody of the unit can
undo a confirmation; items that have been answered since then keep their answers.
"""

from collections.abc import Collection
from datetime import datetime

from sqlmodel import Session, select

from models.criteria.rules.answers import serialize_answer
from models.people.access import Actor, Right, load_cluster
from models.people.outbox import invalidate_screens
from models.people.tables import Person
from models.scoring import access
from models.scoring.actions.sheets.sheet import (
    finish_entering,
    lock_sheet_for_editing,
    write_entry,
)
from models.scoring.queries.sheets.claims import Claim, identify_batch, list_claims
from models.scoring.queries.sheets.sheet import load_sheet_details
from models.scoring.refusals import ItemByItemRequired, NothingToUndo
from models.scoring.tables import Entry
from models.shared import audit_verbs
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic


def confirm_together(
    session: Session, me: Actor, sheet_id: int, stamps: Collection[int], now: datetime
) -> list[Claim]:
    """Store the claims that the actor has seen, and return those that were stored.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Does: answers each item
    whose claim still has one of `stamps`, as one batch. An item that anybody has changed since is
    left alone, so repeating it changes nothing. Refuses: NotYourUnit, SheetHandedIn, PeriodOver,
    ItemByItemRequired.
    """
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    if desk.found.item_by_item:
        raise ItemByItemRequired
    view = load_sheet_details(session, desk.found, now, me.person_id)
    claims = [claim for claim in list_claims(view, view.items.values()) if claim.stamp in stamps]
    batch = identify_batch(claims)
    for claim in claims:
        state = view.items[claim.code]
        entry = session.get(Entry, (sheet_id, claim.code)) if state.version else None
        write_entry(
            desk,
            claim.code,
            entry,
            serialize_answer(claim.answer),
            state.note,
            audit_verbs.ANSWERED,
            batch,
        )
    if claims:
        finish_entering(desk)
    return claims


def undo_batch(session: Session, me: Actor, sheet_id: int, batch: int, now: datetime) -> list[str]:
    """Take back the answers that were confirmed together, and return their items' codes.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Does: empties the items
    that nobody has answered otherwise since; notes and evidence stay. Refuses: NotYourUnit,
    SheetHandedIn, PeriodOver, ItemOver, NothingToUndo.
    """
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    entries = session.exec(select(Entry).filter_by(sheet_id=sheet_id, batch=batch)).all()
    if not entries:
        raise NothingToUndo
    for entry in entries:
        write_entry(desk, entry.code, entry, None, entry.note, audit_verbs.UNDONE)
    finish_entering(desk)
    return [entry.code for entry in entries]


def postpone_item(session: Session, me: Actor, sheet_id: int, code: str, now: datetime) -> None:
    """Leave an item out when its part is confirmed, so that it is asked by itself.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Repeating it changes
    nothing. Refuses: NotYourUnit, SheetHandedIn, PeriodOver.
    """
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    postponed = desk.sheet.postponed or []
    if code in desk.loaded.items and code not in postponed:
        desk.sheet.postponed = [*postponed, code]
        desk.announce("item-postponed")


def declare_extras(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Record that the unit has no bonuses or penalties beyond those in its sheet.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Does: changes no points,
    only that the question is not asked again. Refuses: NotYourUnit, SheetHandedIn, PeriodOver.
    """
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    if not desk.sheet.extras_declared:
        desk.sheet.extras_declared = True
        desk.announce("extras-declared")


def set_item_by_item_preference(
    session: Session, me: Actor, sheet_id: int, now: datetime, *, item_by_item: bool
) -> None:
    """Remember whether the actor wants to be asked item by item, in this sheet and in later ones.

    Who: anybody who speaks for the sheet's unit. Refuses: NotYourUnit.
    """
    access.load_own_sheet(session, me, sheet_id, get_local_date(now))
    session.get_one(Person, me.person_id).item_by_item = item_by_item


def require_item_by_item(
    session: Session, me: Actor, cluster_id: int, now: datetime, *, required: bool
) -> None:
    """Set whether the cluster's units must answer each item by itself.

    Who: the cluster's head. Does: takes effect at once; answers that were confirmed together stay.
    Repeating it changes nothing. Refuses: NotForYou, NotYourCluster.
    """
    cluster = load_cluster(session, me, cluster_id, Right.RUN)
    if cluster.item_by_item != required:
        cluster.item_by_item = required
        verb = "item-by-item" if required else "parts-allowed"
        topic = make_cluster_topic(cluster_id)
        write_audit_entry(session, now, verb, topic, cluster_id=cluster_id, person_id=me.person_id)
        invalidate_screens(session, topic, but=me.chat)
