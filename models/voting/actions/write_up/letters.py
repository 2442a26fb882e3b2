"""The few messages of a write-up, which stand for all those of the live actions."""

from datetime import datetime
from typing import Any

from sqlmodel import Session, col, select

from models.elections.queries.election import find_term_of_vote
from models.people.access import Actor
from models.people.actions.audit_log import log_action
from models.people.outbox import (
    enqueue_daytime_letters,
    enqueue_group_letter,
    invalidate_screens,
    mark_letters_outdated,
    outdate_letters,
    recheck_reminders,
)
from models.people.queries.members import list_other_people, list_reachable_people
from models.record.queries import find_chain_head
from models.shared.dates import get_local_date
from models.shared.messaging_tables import IS_WAITING, Letter
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.deciding.due_decisions import map_won_elections
from models.voting.queries.write_up import (
    OUTCOME_JSON,
    get_occasion,
    list_answers,
    list_versions,
    list_waiting_corrections,
    read_version,
)
from models.voting.rules.write_up import ELECTIONS
from models.voting.rules.write_up_outcome import list_losses
from models.voting.tables import WriteUpState, WriteUpVersion

SENT = "write-up-sent"
"""The kind of the letter in which a unit reads a version."""
NEWS = "write-up-news"
"""The kind of the letter that says what has become of one."""


def note_change(
    session: Session, me: Actor | None, version: WriteUpVersion, verb: str, now: datetime
) -> None:
    """Log a change to a version, and have its screens and letters rewritten."""
    cluster_id = version.cluster_id
    log_action(session, me, cluster_id, f"write-up:{version.id}", verb, now)
    mark_letters_outdated(session, col(Letter.key).startswith(f"{SENT}:{version.id}:"))
    outdate_letters(session, NEWS, version.id)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat if me else None)
    recheck_reminders(session, cluster_id, now)


def notify_units(session: Session, me: Actor, version: WriteUpVersion, now: datetime) -> None:
    """Queue everybody else's one message.

    Who has had the version in force, or else the last one, gets only the changes since.
    """
    people = list_other_people(session, me, version.cluster_id, get_local_date(now))
    params = _make_params(session, version)
    key = str(version.id)
    earlier = [x for x in list_versions(session, get_occasion(version)) if x.id < version.id]
    if earlier:
        since = ([x for x in earlier if x.applied_at] or earlier)[-1].id
        readers = _list_readers(session, since)
        informed = [person_id for person_id in people if person_id in readers]
        enqueue_daytime_letters(session, now, SENT, key, informed, since=since, **params)
    enqueue_daytime_letters(session, now, SENT, key, people, **params)  # unless queued just now


def _list_readers(session: Session, version_id: int) -> set[int]:
    has_key = col(Letter.key).startswith(f"{SENT}:{version_id}:")
    readers = session.exec(select(Letter.person_id).where(has_key, ~IS_WAITING))
    return {person_id for person_id in readers if person_id is not None}


def announce_lapsing(session: Session, me: Actor, key: tuple[int, int], now: datetime) -> None:
    """Tell those who were asked about a correction, and its sender, that it is not recorded.

    Call it just before the (cluster id, year) is settled.
    """
    for sent in list_waiting_corrections(session, *key):
        version = session.get_one(WriteUpVersion, sent.version_id)
        note_change(session, me, version, "write-up-lapsed", now)
        unit_ids = frozenset({*sent.list_asked_units(now), *sent.confirmed})
        asked = list_reachable_people(session, key[0], unit_ids, get_local_date(now), but=sent.by)
        people = {sent.by, *_list_readers(session, version.id).intersection(asked)}
        params = {"version": version.id, "state": version.state.value}
        enqueue_daytime_letters(session, now, NEWS, f"{version.id}:lapsed", people, **params)


def remind_units(session: Session, version: WriteUpVersion, now: datetime) -> None:
    """Ask the units again whose word a version waits for."""
    today = get_local_date(now)
    unit_ids = frozenset(read_version(session, version).list_awaited_units(now))
    people = list_reachable_people(session, version.cluster_id, unit_ids, today, but=version.by)
    key = f"{version.id}:{today}"
    enqueue_daytime_letters(session, now, SENT, key, people, version=version.id, is_reminder=True)


def notify_sender(session: Session, version: WriteUpVersion, event: str, now: datetime) -> None:
    """Tell who has sent a version how it stands, once for each event."""
    key = f"{version.id}:{event}"
    params = {"version": version.id, "state": version.state.value}
    enqueue_daytime_letters(session, now, NEWS, key, [version.by], **params)


def announce_applied(
    session: Session,
    version: WriteUpVersion,
    replaced: WriteUpVersion | None,
    told: int,
    now: datetime,
) -> None:
    """Tell the group, the sender, the confirmers, the elected, and who loses by a correction."""
    params = _make_params(session, version)
    today = get_local_date(now)
    key = f"{version.meeting_id}:{version.id}"
    since = {"since": replaced.id} if replaced else {}
    enqueue_group_letter(
        session, now, "meeting-summary", key, version.cluster_id, **params, **since
    )
    confirmers = {answer.person_id for answer in list_answers(session, [version]) if not answer.why}
    people = {version.by, *confirmers}
    outcome = OUTCOME_JSON.validate_python(version.outcome)
    offices = outcome.offices
    if replaced:
        before = OUTCOME_JSON.validate_python(replaced.outcome)
        offices -= before.offices
        losers = frozenset(loss.unit_id for loss in list_losses(before, outcome))
        people.update(list_reachable_people(session, version.cluster_id, losers, today))
    enqueue_daytime_letters(
        session,
        now,
        NEWS,
        f"{version.id}:applied",
        people - {told},
        state=version.state.value,
        **params,
    )

    won = map_won_elections(session, version.cluster_id, version.year)
    for matter, unit_id in sorted(offices):
        motion = won.get(ELECTIONS[matter])
        if motion and find_term_of_vote(session, motion.id):
            winners = list_reachable_people(
                session, version.cluster_id, frozenset({unit_id}), today, version.by
            )
            enqueue_daytime_letters(
                session, now, "elected", str(motion.id), winners, motion=motion.id
            )


def _make_params(session: Session, version: WriteUpVersion) -> dict[str, Any]:
    """Return the parameters of a message about a version; an applied one has a checkpoint."""
    params = {"version": version.id, "cluster": version.cluster_id}
    head = find_chain_head(session, version.cluster_id, version.year)
    if head is None or version.state is not WriteUpState.APPLIED:
        return params
    return {**params, "meeting": version.meeting_id, **head.make_params()}
