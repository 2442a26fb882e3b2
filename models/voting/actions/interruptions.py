"""A vote's deadline passes only once the channels of its missing units have been heard after it.

The first gap that hits the deadline extends the vote. After a second one, or while a channel stays
dead, the vote is *held*: it still takes ballots, and the head chooses between counting and
extending. If she does neither, it is counted at the end of the next working day. A vote is
also held for a unit whose ballot Zalo has refused to send.

A secret vote takes no ballots while its key is out of reach. It waits for as long as that lasts,
and that time is then a gap for all its voters.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from enum import Enum, auto

from sqlmodel import Session, col, select

from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, enqueue_letters
from models.people.queries.delivery_settings import find_quiet_hours_ends
from models.shared import audit_verbs
from models.shared.audit import write_audit_entry
from models.shared.dates import compute_working_day_end, get_local_date
from models.shared.hearing import PROGRAM, Gap
from models.voting.actions.counting import close_due
from models.voting.actions.open_votes import (
    MADE_UP,
    invalidate_motion_screens,
    record_extension,
    record_unheard_units,
    tell_of_extension,
)
from models.voting.ballot_sealing import Keys, KeyState
from models.voting.queries.motion import list_units_in_room, load_motion
from models.voting.queries.running.ballot_letters import find_units_without_ballot
from models.voting.queries.running.interruptions import (
    ENDS_BY_CLOCK,
    NEEDS_KEY,
    find_automatic_extension,
    find_dependent_units,
    list_interrupted_together,
    list_missing_units,
    list_vote_heads,
    list_voters,
)
from models.voting.tables import Motion

DEAD_AFTER = timedelta(minutes=2)
"""How long a count waits before the head is asked. A poll that hangs takes one minute to fail."""
_SECOND = timedelta(seconds=1)


class Deadline(Enum):
    """What has become of a vote's closing time."""

    PENDING = auto()
    HELD = auto()
    PASSED = auto()


# -- when a gap ends ------------------------------------------------------------------------------


def make_up_for_gap_in_votes(session: Session, gap: Gap) -> None:
    """Extend the votes whose end a gap has hit, or note whom it has shut out.

    Who: the scheduler, before anything that waited is read. Repeating it changes nothing.
    """
    is_hit = col(Motion.closes_at).between(gap.since, gap.reach)
    hit = select(Motion).where(ENDS_BY_CLOCK, is_hit).order_by(col(Motion.id))
    for motion in session.exec(hit.with_for_update()).all():
        _make_up_for_gap(session, motion, gap)


def _make_up_for_gap(session: Session, motion: Motion, gap: Gap) -> None:
    opened_at, closes_at = _get_times(motion)
    extended_at = find_automatic_extension(session, motion)
    # One outage ends once for each channel, and must not count as several.
    gap = replace(gap, since=max(gap.since, extended_at or opened_at))
    if closes_at > gap.reach:
        return

    missing = list_missing_units(session, motion, gap.until)
    shut_out = find_dependent_units(session, motion, missing, [gap.channel], gap.until)
    if not shut_out:
        return
    if extended_at:
        _wait_for_units(session, motion, shut_out, gap.until)
        return

    people = sorted({*list_voters(missing), *list_vote_heads(session, motion, gap.until)})
    _extend_for_gap(session, motion, gap, people)


def _extend_for_gap(session: Session, motion: Motion, gap: Gap, people: Sequence[int]) -> None:
    now = gap.until
    _, missed = _get_times(motion)
    closes_at = choose_new_end(session, [motion], now)
    enqueue = enqueue_letters if _is_in_session(session, motion, now) else enqueue_daytime_letters

    # Verifiers allow no extension after the end, so it takes effect when the gap began.
    began = min(gap.since, missed - _SECOND)
    record_extension(session, None, motion, closes_at, began, is_backdated=True)
    write_audit_entry(
        session,
        began,
        audit_verbs.ABSENCE,
        f"motion:{motion.id}",
        cluster_id=motion.cluster_id,
        new=now.isoformat(),
    )

    enqueue(
        session,
        now,
        "absence",
        f"{motion.session_id}:{closes_at}",
        people,
        motion=motion.id,
        since=gap.since.isoformat(),
        until=now.isoformat(),
    )
    tell_of_extension(session, None, motion, closes_at, now)


def choose_new_end(session: Session, motions: Sequence[Motion], now: datetime) -> datetime:
    """Return the closing time for interrupted votes: their own length again, within `MADE_UP`.

    Unless their meeting goes on, it counts from the end of the missing voters' quiet hours.
    """
    least, most = MADE_UP
    opened_at, closes_at = _get_times(motions[0])
    length = min(max(closes_at - opened_at, least), most)

    start = now
    if not _is_in_session(session, motions[0], now):
        missing = [unit for motion in motions for unit in list_missing_units(session, motion, now)]
        start = max(find_quiet_hours_ends(session, list_voters(missing), now).values(), default=now)
    return (start + length).replace(second=0, microsecond=0) + timedelta(minutes=1)


def _is_in_session(session: Session, motion: Motion, now: datetime) -> bool:
    """Say whether units still sit in the meeting. Hours after the vote, its roll call is stale."""
    _, closes_at = _get_times(motion)
    is_recent = now - closes_at < max(MADE_UP)
    return is_recent and bool(list_units_in_room(session, motion.session_id, now))


def _get_times(motion: Motion) -> tuple[datetime, datetime]:
    if motion.opened_at is None or motion.closes_at is None:
        raise ValueError("the motion was never opened")
    return motion.opened_at, motion.closes_at


# -- when the time is over ------------------------------------------------------------------------


def settle_deadline(
    session: Session,
    motion_id: int,
    heard_until: Mapping[str, datetime],
    listening_since: datetime,
    now: datetime,
) -> Deadline:
    """Say whether a vote may be counted; hold it, and ask the head, if a unit was shut out.

    Who: the scheduler, in any process. A channel that is not in `heard_until` holds up nothing.
    `listening_since` is when the program came back, since no channel could be heard before.
    """
    motion = _lock_running_vote(session, motion_id)
    if motion is None or motion.closes_at is None or now < motion.closes_at:
        return Deadline.PENDING
    silent = [channel for channel, until in heard_until.items() if until < motion.closes_at]
    unheard = find_units_without_ballot(session, motion, now).union(motion.unheard_units)
    if not (silent or unheard):
        return Deadline.PASSED

    missing = list_missing_units(session, motion, now)
    shut_out = find_dependent_units(session, motion, missing, silent, now)
    if shut_out and now < max(motion.closes_at, listening_since) + DEAD_AFTER:
        return Deadline.PENDING
    shut_out.update(unit.unit_id for unit in missing if unit.unit_id in unheard)
    if not shut_out:
        return Deadline.PASSED

    _wait_for_units(session, motion, shut_out, now)
    return Deadline.PASSED if motion.held_until and motion.held_until <= now else Deadline.HELD


def _lock_running_vote(session: Session, motion_id: int) -> Motion | None:
    running = select(Motion).where(Motion.id == motion_id, ENDS_BY_CLOCK).with_for_update()
    return session.exec(running.execution_options(populate_existing=True)).first()


def _wait_for_units(session: Session, motion: Motion, units: set[int], now: datetime) -> None:
    """Note units that could not be heard; once the time is over, hold the vote for them."""
    motion.unheard_units = sorted(units.union(motion.unheard_units))
    _, closes_at = _get_times(motion)
    if motion.held_until or now < closes_at:
        return

    motion.held_until = compute_working_day_end(now, 1)
    record_unheard_units(session, motion, "held", now)

    invalidate_motion_screens(session, [motion], by=None)
    _tell_heads(session, motion, f"{motion.closes_at}:{motion.held_until:%F}", now)


def _tell_heads(
    session: Session, motion: Motion, event: str, now: datetime, **params: object
) -> None:
    """Queue one letter about an `event` for all votes of this one's opening."""
    enqueue = enqueue_letters if _is_in_session(session, motion, now) else enqueue_daytime_letters
    key = f"{motion.session_id}:{motion.opening}:{event}"
    heads = list_vote_heads(session, motion, now)
    enqueue(session, now, "vote-interrupted", key, heads, motion=motion.id, **params)


# -- when a key goes or returns -------------------------------------------------------------------


def record_key_change(session: Session, keys: Keys, motion_id: int, now: datetime) -> Gap | None:
    """Let a vote wait for a key that is away, or go on; return the gap that a key's return ends.

    Who: the scheduler, in any process. Repeating it changes nothing.
    """
    running = select(Motion).where(Motion.id == motion_id, NEEDS_KEY).with_for_update()
    motion = session.exec(running.execution_options(populate_existing=True)).first()
    if motion is None:
        return None

    state = keys.find_state(motion.seal)
    since = motion.key_away_since
    if since is None:
        if state is KeyState.AWAY:
            _wait_for_key(session, motion, now)
        return None
    if state is KeyState.AWAY:
        return None

    motion.key_away_since = None
    invalidate_motion_screens(session, [motion], by=None)
    if state is KeyState.LOST:  # more time would help nobody
        return None
    gap = Gap(PROGRAM, since, now)
    _make_up_for_missing_key(session, motion, gap)
    return gap


def _wait_for_key(session: Session, motion: Motion, now: datetime) -> None:
    _, closes_at = _get_times(motion)
    # A key that is missed only at the count may have gone before the end.
    motion.key_away_since = min(now, motion.held_until or closes_at)
    invalidate_motion_screens(session, [motion], by=None)
    # By the day, so that a disk which comes and goes does not flood the head.
    _tell_heads(session, motion, f"key:{get_local_date(now)}", now, is_about_key=True)


def _make_up_for_missing_key(session: Session, motion: Motion, gap: Gap) -> None:
    if motion.held_until is None:
        _make_up_for_gap(session, motion, gap)
    elif motion.held_until <= gap.reach:  # the time for which it was held begins anew
        motion.held_until = None
        missing = list_missing_units(session, motion, gap.until)
        if missing:
            _wait_for_units(session, motion, {unit.unit_id for unit in missing}, gap.until)


# -- the head's choice ----------------------------------------------------------------------------


def extend_held_votes(session: Session, me: Actor, motion_id: int, now: datetime) -> None:
    """Give more time to the held votes of this one's opening, and call the missing units.

    Who: the cluster's head. A second time changes nothing. Refuses: NotForYou, NotYourCluster.
    """
    motions = _lock_held_votes(session, me, motion_id)
    if not motions:
        return

    closes_at = choose_new_end(session, motions, now)
    for motion in motions:
        _, missed = _get_times(motion)
        # Verifiers allow no extension after the end; the audit log has the time of her decision.
        record_extension(session, me, motion, closes_at, missed - _SECOND, is_backdated=True)
        log_action(session, me, motion.cluster_id, f"motion:{motion.id}", "held-vote-extended", now)
        tell_of_extension(session, me, motion, closes_at, now)


def count_held_votes(
    session: Session, keys: Keys, me: Actor, motion_id: int, now: datetime
) -> None:
    """Count the held votes of this one's opening, without the units that were shut out.

    Who: the cluster's head. A second time changes nothing. Refuses: NotForYou, NotYourCluster,
    KeysUnavailable.
    """
    for motion in _lock_held_votes(session, me, motion_id):
        log_action(session, me, motion.cluster_id, f"motion:{motion.id}", "held-vote-counted", now)
        close_due(session, keys, motion.id, now, me)


def _lock_held_votes(session: Session, me: Actor, motion_id: int) -> list[Motion]:
    together = list_interrupted_together(session, load_motion(session, me, motion_id, Right.RUN))
    motion_ids = sorted(motion.id for motion in together)
    locked = [_lock_running_vote(session, other_id) for other_id in motion_ids]
    return [motion for motion in locked if motion and motion.held_until]
