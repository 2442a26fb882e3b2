"""Break ties by lot (*bốc thăm*): a public source, entered by one and confirmed by another."""

import hashlib
import re
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.honours.actions.honours import record_vote
from models.people.access import Actor, Right, get_seat, list_own_unit_ids, load_actor
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_group_letter, enqueue_letters
from models.people.queries.consent import list_second_offices
from models.people.queries.members import list_member_units, list_reachable_people
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.record.actions import append_entry
from models.shared.dates import get_local_date
from models.shared.refusals import NothingTyped, StaleCard
from models.shared.text import clean_lines
from models.voting.actions.corrections.replacing import replace_earlier_vote
from models.voting.actions.open_votes import invalidate_motion_screens
from models.voting.queries.hall.provisional_results import require_final_vote
from models.voting.queries.mending.corrections import find_year
from models.voting.queries.motion import list_result_readers, load_motion
from models.voting.refusals import (
    LotCommitted,
    LotNotCommitted,
    LotNumberNeeded,
    LotSourceNeeded,
    NoLot,
    StillOpen,
)
from models.voting.rules.motion import TieStep, read_options
from models.voting.rules.paper_count_and_lots import draw_lot, hash_commitment, normalize_drawn_text
from models.voting.rules.tally import Count, read_count
from models.voting.tables import LotDraw, Motion, MotionState, get_ballot_id, is_set_aside

SOURCE_AT_LEAST = 10
SOURCE_AT_MOST = 300
DRAWN_AT_MOST = 100


def announce_lot(session: Session, me: Actor, motion_id: int, source: str, now: datetime) -> None:
    """Announce a lot: the tied candidates, and the public source that will give the number.

    Who: the cluster's head. When: the result calls for a lot. Does: commits to the list and the
    source by a hash in the record, and tells the group; neither can be changed afterwards. The same
    source again changes nothing. Refuses: NotForYou, NotYourCluster, StillOpen, NoLot,
    LotSourceNeeded, TextTooLong, LotCommitted, ResultProvisional.
    """
    motion, count = _load_waiting_lot(session, me, motion_id)
    clean_source = clean_lot_source(source)
    before = session.get(LotDraw, motion_id)
    if before is not None:
        if before.source != clean_source:
            raise LotCommitted
        return
    require_final_vote(session, motion)  # or a denial would bring a second draw
    keys = sorted(count.candidates)
    mark = hash_commitment(get_ballot_id(motion), keys, clean_source)
    session.add(
        LotDraw(
            motion_id=motion_id,
            source=clean_source,
            committed_at=now,
            commitment=mark,
            by=me.person_id,
        )
    )
    facts = {
        "ballot": get_ballot_id(motion),
        "source": clean_source,
        "keys": keys,
        "commitment": mark,
    }
    append_entry(
        session, motion.cluster_id, find_year(session, motion), "lot-committed", facts, now, me
    )
    enqueue_group_letter(
        session, now, "lot-announced", str(motion_id), motion.cluster_id, motion=motion_id
    )
    invalidate_motion_screens(session, [motion], by=me.chat)


def clean_lot_source(text: str) -> str:
    """Clean the typed source of a lot into one line without surplus spaces.

    Raises LotSourceNeeded if it is too short to name anything, and TextTooLong.
    """
    try:
        source = clean_lines(" ".join(text.split()), SOURCE_AT_MOST)
    except NothingTyped:
        raise LotSourceNeeded from None
    if len(source) < SOURCE_AT_LEAST:
        raise LotSourceNeeded
    return source


def parse_drawn_number(text: str) -> str:
    """Return a typed number with its punctuation as spaces, which do not affect the draw.

    Raises LotNumberNeeded for anything else: the name on a slip could pick another unit.
    """
    number = re.sub(r"[\s.,;–-]+", " ", text).strip()
    if not re.fullmatch("[0-9 ]+", number):
        raise LotNumberNeeded
    return number


def enter_drawn_number(
    session: Session, me: Actor, motion_id: int, text: str, now: datetime
) -> None:
    """Enter the number that the source gave; it counts once a second person confirms it.

    Who: the cluster's head. When: the lot is announced and not yet confirmed; until then the number
    can be retyped. Does: asks the deputy and the secretary to confirm. Refuses: NotForYou,
    NotYourCluster, StillOpen, NoLot, LotNotCommitted, NothingTyped, TextTooLong.
    """
    motion, _ = _load_waiting_lot(session, me, motion_id)
    lot = session.get(LotDraw, motion_id, populate_existing=True)
    if lot is None:
        raise LotNotCommitted
    drawn_number = clean_lines(" ".join(text.split()), DRAWN_AT_MOST)
    if lot.drawn == drawn_number and lot.by == me.person_id:
        return
    lot.drawn = drawn_number
    lot.drawn_at = now
    lot.by = me.person_id
    people = _list_confirmers(session, motion, me, now)
    mark = hash_drawn_text(drawn_number)
    key = f"{motion_id}:{mark}"
    enqueue_letters(session, now, "lot-confirm", key, people, motion=motion_id, mark=mark)
    invalidate_motion_screens(session, [motion], by=me.chat)


def hash_drawn_text(text: str) -> str:
    """Hash a drawn text to eight digits, so that a button confirms exactly what was shown."""
    return hashlib.sha256(normalize_drawn_text(text).encode()).hexdigest()[:8]


def confirm_lot(session: Session, me: Actor, motion_id: int, mark: str, now: datetime) -> None:
    """Confirm the drawn number, and break the tie by it.

    Who: somebody of a second office, but not the person who typed it. When: the number is typed and
    matches `mark`. Does: orders the tied candidates by the lot, completes the result, writes the
    record and tells everybody. A second time changes nothing. Refuses: NotForYou, NotYourCluster,
    StillOpen, NoLot, LotNotCommitted, StaleCard.
    """
    motion = load_motion(session, me, motion_id, lock=True)
    lot = session.get(LotDraw, motion_id, populate_existing=True)
    if lot is not None and lot.confirmed_by is not None:
        return
    count = require_count_needing_lot(motion)
    if lot is None or not lot.drawn:
        raise LotNotCommitted
    winners = list_lot_winners(session, motion)
    if not may_confirm(session, me, motion.cluster_id, lot.by, now, winners):
        raise NotForYou
    if hash_drawn_text(lot.drawn) != mark:
        raise StaleCard
    lot.confirmed_by = me.person_id
    lot.drawn_at = now
    order = draw_lot(count.candidates, lot.commitment, lot.drawn)
    motion.result = apply_lot(count, order).serialize()
    facts = {"ballot": get_ballot_id(motion), "drawn": lot.drawn, "order": list(order)}
    append_entry(
        session, motion.cluster_id, find_year(session, motion), "lot-drawn", facts, now, me
    )
    replace_earlier_vote(session, motion, now, me)
    record_vote(session, motion, now, me)
    new = {"drawn": lot.drawn, "typed_by": lot.by}
    log_action(session, me, motion.cluster_id, f"motion:{motion_id}", "lot-drawn", now, new=new)
    readers = list_result_readers(session, motion, now)
    enqueue_letters(session, now, "lot-drawn", str(motion_id), readers, motion=motion_id)
    enqueue_group_letter(
        session, now, "lot-result", str(motion_id), motion.cluster_id, motion=motion_id
    )
    invalidate_motion_screens(session, [motion], by=me.chat)


def apply_lot(count: Count, order: tuple[str, ...]) -> Count:
    """Give the seats left to the first keys in a lot's order; `candidates` stays as it is."""
    return replace(
        count,
        elected=count.elected + order[: count.seats_left],
        tied=(),
        seats_left=0,
        decided_by=TieStep.LOT.value,
        further="",
    )


def require_count_needing_lot(motion: Motion) -> Count:
    """Return the count of a motion whose result calls for a lot. Raises StillOpen, NoLot."""
    if motion.state in (MotionState.OPEN, MotionState.DRAFT):
        raise StillOpen
    if motion.state is not MotionState.CLOSED or is_set_aside(motion):
        raise NoLot
    count = read_count(motion.result)
    if count.further != TieStep.LOT.value:
        raise NoLot
    return count


def may_confirm(
    session: Session,
    me: Actor,
    cluster_id: int,
    typed_by: int,
    now: datetime,
    winners: Collection[int],
) -> bool:
    """Return whether the actor may confirm a lot that `typed_by` entered, by today's offices.

    Its `winners` may only if no other can be asked. Raises NotYourCluster.
    """
    get_seat(me, cluster_id)
    if me.person_id == typed_by:
        return False
    units = _list_confirming_units(session, cluster_id, typed_by, now, winners)
    return bool(units & list_own_unit_ids(me, cluster_id))


def list_lot_winners(session: Session, motion: Motion) -> list[int]:
    """List the units that the typed number would let win, while it awaits its confirmation."""
    lot = session.get(LotDraw, motion.id)
    if lot is None or not lot.drawn:
        return []
    count = read_count(motion.result)
    keys = draw_lot(count.candidates, lot.commitment, lot.drawn)[: count.seats_left]
    options = read_options(motion.options)
    return [option.unit_id for option in options if option.unit_id and option.key in keys]


def _list_confirming_units(
    session: Session, cluster_id: int, typed_by: int, now: datetime, winners: Collection[int]
) -> frozenset[int]:
    today = get_local_date(now)
    members = list_member_units(session, cluster_id, today)
    heads = {unit.unit_id for unit in members if Office.HEAD in unit.offices}
    heads |= list_own_unit_ids(load_actor(session, typed_by, today), cluster_id)  # if outgoing
    return frozenset(
        unit.unit_id
        for unit in list_second_offices(session, cluster_id, heads, today, gaining=winners)
    )


def _list_confirmers(session: Session, motion: Motion, me: Actor, now: datetime) -> list[int]:
    winners = list_lot_winners(session, motion)
    units = _list_confirming_units(session, motion.cluster_id, me.person_id, now, winners)
    people = list_reachable_people(
        session, motion.cluster_id, units, get_local_date(now), me.person_id
    )
    return sorted(people)


def _load_waiting_lot(session: Session, me: Actor, motion_id: int) -> tuple[Motion, Count]:
    motion = load_motion(session, me, motion_id, Right.RUN, lock=True)
    return motion, require_count_needing_lot(motion)
