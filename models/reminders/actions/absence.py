"""Make up for a time in which people could not reach the bot, or whose entries are lost."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from sqlalchemy import func, update
from sqlmodel import Session, col, select

from models.people.outbox import enqueue_daytime_letters, enqueue_group_news, enqueue_letters
from models.people.queries.chat_channels import list_chat_accounts
from models.people.queries.members import list_reachable_people
from models.people.queries.zalo_consent import ZALO_KINDS
from models.people.tables import Account, Cluster
from models.reminders.requested import UNITS_REMINDER, is_promised_now, read_timing
from models.scoring.actions.period_helpers import list_period_heads
from models.scoring.queries.sheet_deadlines import compute_sheet_closing, get_sheet_deadline
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.hearing import PROGRAM, Gap, find_last_heartbeat, forget_hearings
from models.shared.messaging_tables import IS_WAITING, Card, Letter, LetterState
from models.shared.restores import Restore
from models.voting.actions.interruptions import make_up_for_gap_in_votes, record_key_change
from models.voting.actions.open_votes import SOON
from models.voting.ballot_sealing import Keys
from models.voting.queries.running.ballot_letters import map_ballot_letters
from models.voting.queries.running.interruptions import (
    ENDS_BY_CLOCK,
    list_missing_units,
    list_voters,
)
from models.voting.tables import Motion

OUTAGE = timedelta(seconds=150)
"""After this long Telegram has discarded waiting presses, and people are warned of losses."""
AFTER_OUTAGE = timedelta(days=3)
"""A question counts as open only if it was put within this time before an outage."""


def make_up_for_gap(session: Session, gap: Gap) -> None:
    """Extend votes, put sheets' deadlines and late announcements to the head, and warn of losses.

    Who: the scheduler, before anything that waited is read. Repeating it changes nothing.
    """
    if gap.channel == PROGRAM:
        _return_late_announcements(session, gap.since, gap.until)
    make_up_for_gap_in_votes(session, gap)
    if gap.channel == PROGRAM or gap.is_outage:
        _report_missed_sheet_deadlines(session, gap)

    voters = _send_ballots_again(session, gap, _list_losing_channels(gap), _is_sent_lately)
    if gap.length > OUTAGE:
        _warn_of_lost_input(session, gap, but=voters)


def make_up_for_crash(session: Session, gap: Gap) -> None:
    """Send the missing voters of a polled channel their ballots again, however short the gap was.

    The gap begins at the dead process's last heartbeat. Who: the scheduler, once for each crash.
    """
    if not _is_long_after_heartbeat(gap.until, gap):  # a longer gap is found by the channel's time
        make_up_for_gap_in_votes(session, gap)
    _send_ballots_again(session, gap, [gap.channel], _is_long_after_heartbeat)


def follow_key_changes(
    session: Session, keys: Keys, motion_ids: Sequence[int], now: datetime
) -> None:
    """Let votes wait whose keys are away, and call the voters of those whose keys are back.

    Who: the scheduler, before it counts. Repeating it changes nothing.
    """
    for motion_id in motion_ids:
        if gap := record_key_change(session, keys, motion_id, now):
            motion = session.get_one(Motion, motion_id)
            _call_missing_voters(session, motion, gap, _list_losing_channels(gap), _is_sent_lately)


def record_restore(session: Session, now: datetime) -> Restore:
    """Store from when on entries are lost. Who: the operator, while restoring a backup."""
    last_entry = session.exec(select(func.max(Audit.at))).one()
    lost_from = max(filter(None, (find_last_heartbeat(session), last_entry)), default=now)
    # The time since the backup is no gap: the original installation may have served in it.
    forget_hearings(session)
    return session.merge(Restore(at=now, lost_from=lost_from))


def announce_restore(session: Session, restore: Restore) -> None:
    """Tell all people and groups from when on entries are lost. Who: the operator."""
    key = restore.at.isoformat()
    since = restore.lost_from.isoformat()

    reachable = select(Account.person_id).where(col(Account.unreachable_at).is_(None))
    people = set(session.exec(reachable))
    enqueue_daytime_letters(session, restore.at, "backup-restored", key, people, since=since)
    for cluster_id in session.exec(select(Cluster.id)).all():
        enqueue_group_news(session, restore.at, "backup-restored", key, cluster_id, since=since)


def release_restore_notice(session: Session, person_id: int, now: datetime) -> None:
    """Send a restore's notice now to somebody who is at work during her quiet hours."""
    held = update(Letter).where(IS_WAITING, col(Letter.not_before) > now)
    hers = held.filter_by(kind="backup-restored", person_id=person_id)
    session.execute(hers.values(not_before=now))


def _report_missed_sheet_deadlines(session: Session, gap: Gap) -> None:
    unsubmitted = (
        select(Sheet, Period)
        .join(Period, col(Period.id) == Sheet.period_id)
        .where(Period.stage == Stage.SCORING, Sheet.state != SheetState.SUBMITTED)
    )
    for sheet, period in session.exec(unsubmitted).all():
        ends = (get_sheet_deadline(sheet, period), compute_sheet_closing(sheet, period))
        missed = next((end.isoformat() for end in ends if gap.since < end <= gap.until), "")
        if missed and _has_shut_out(session, gap, period.cluster_id, sheet.unit_id):
            heads = list_period_heads(session, period, gap.until)
            key = f"period:{period.id}:{missed}"
            tell_of_absence(session, gap.since, gap.until, key, heads, period=period.id, due=missed)


def _has_shut_out(session: Session, gap: Gap, cluster_id: int, unit_id: int) -> bool:
    if gap.channel == PROGRAM:
        return True
    people = list_reachable_people(
        session, cluster_id, frozenset({unit_id}), get_local_date(gap.until)
    )
    return bool(list_chat_accounts(session, people, [gap.channel]))


def _list_losing_channels(gap: Gap) -> list[str]:
    """List the chat channels that may have lost what people sent during a gap."""
    channels = [kind.value for kind in ZALO_KINDS] if gap.is_outage else []
    if gap.length > OUTAGE:
        channels.append("telegram")
    return [channel for channel in channels if gap.channel in (PROGRAM, channel)]


def _is_sent_lately(moment: datetime, gap: Gap) -> bool:
    """Say whether a ballot of that moment is too new for the gap to have lost its answer."""
    return not _list_losing_channels(replace(gap, since=moment))


def _is_long_after_heartbeat(moment: datetime, gap: Gap) -> bool:
    """Say whether the process whose last heartbeat begins the gap was surely dead by a moment."""
    return Gap(PROGRAM, gap.since, moment).is_outage


def _send_ballots_again(
    session: Session, gap: Gap, channels: Sequence[str], is_fresh: Callable[[datetime, Gap], bool]
) -> set[int]:
    """See that each missing voter in these channels has her ballot; return their ids.

    She gets none if one is on its way, or its time `is_fresh`: an extension sends one too, and an
    outage ends once for the program and once for each channel.
    """
    voters = set[int]()
    if not channels:
        return voters

    for motion in session.exec(select(Motion).where(ENDS_BY_CLOCK).order_by(col(Motion.id))).all():
        voters |= _call_missing_voters(session, motion, gap, channels, is_fresh)
    return voters


def _call_missing_voters(
    session: Session,
    motion: Motion,
    gap: Gap,
    channels: Sequence[str],
    is_fresh: Callable[[datetime, Gap], bool],
) -> set[int]:
    missing = list_voters(list_missing_units(session, motion, gap.until))
    accounts = list_chat_accounts(session, missing, channels)
    people = {account.person_id for account in accounts}
    called = {
        person_id
        for person_id, letters in map_ballot_letters(session, motion, sorted(people)).items()
        for letter in letters
        if letter.state == LetterState.WAITING or is_fresh(letter.made_at, gap)
    }
    _send_ballot_again(session, motion, gap, sorted(people - called))
    return people


def _send_ballot_again(session: Session, motion: Motion, gap: Gap, people: Sequence[int]) -> None:
    ends_at = motion.held_until or motion.closes_at
    is_urgent = ends_at is not None and ends_at <= gap.until + SOON
    enqueue = enqueue_letters if is_urgent else enqueue_daytime_letters
    enqueue(
        session,
        gap.until,
        "ballot-again",
        f"{motion.session_id}:{motion.opening}:{gap.since:%Y%m%dT%H%M%S}",
        people,
        agenda=motion.session_id,
        opening=motion.opening,
        since=gap.since.isoformat(),
        until=gap.until.isoformat(),
    )


def _warn_of_lost_input(session: Session, gap: Gap, but: set[int]) -> None:
    """Warn those who had a question open, except `but`, once until they write again."""
    recent = select(Card).where(col(Card.drawn_at) > gap.since - AFTER_OUTAGE)
    asking = {card.chat_id: card for card in session.exec(recent) if _awaits_reply(card)}
    people = {card.person_id for card in asking.values() if card.person_id} - but

    for account in list_chat_accounts(session, people, _list_losing_channels(gap)):
        if card := asking.get(account.user_id):
            key = f"lost:{card.used_at}"
            tell_of_absence(
                session, gap.since, gap.until, key, [account.person_id], awaits_reply=True
            )


def _awaits_reply(card: Card) -> bool:
    """Say whether a card asks for text, or holds typed input that is yet to be completed."""
    buttons = (button for row in card.screen.get("rows", ()) for button in row)
    has_answers = any(button.get("role", "") in ("", "choice") for button in buttons)
    return bool(card.asks or (card.kept and has_answers))


def tell_of_absence(
    session: Session,
    since: datetime,
    now: datetime,
    key: str,
    people: Iterable[int],
    **what: object,
) -> None:
    """Queue one letter for each person and `key`, about the absence and `what` it has hit."""
    enqueue_daytime_letters(
        session, now, "absence", key, people, since=since.isoformat(), until=now.isoformat(), **what
    )


def _return_late_announcements(session: Session, since: datetime, now: datetime) -> None:
    """Keep back words whose “mai” or “chiều nay” may have become wrong; their receipt says so."""
    due = select(Letter).where(IS_WAITING, col(Letter.not_before).between(since, now))
    for letter in session.exec(due.filter_by(kind=UNITS_REMINDER).with_for_update()).all():
        if read_timing(letter):  # its words were not written for one particular day
            continue
        is_same_day = get_local_date(letter.not_before) == get_local_date(now)
        if letter.params["text"] and not (is_same_day and is_promised_now(letter, now)):
            letter.params = {"reminded": None, "is_late": True, **letter.params}
