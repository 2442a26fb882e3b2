"""Cast votes (*bỏ phiếu, biểu quyết*) on a motion, which is a question that is put to the vote.

Marks are the options that a voter has chosen. A named vote stores them openly. Of a secret ballot,
only the envelope is stored: the encrypted marks.
"""

from collections.abc import Sequence
from datetime import datetime
from random import Random
from typing import Any

from sqlalchemy import Row
from sqlmodel import Session

from models.people.access import Actor
from models.people.outbox import invalidate_screens, recheck_reminders
from models.shared.duties import make_duties_topic
from models.shared.tables import put_row, put_row_if_new
from models.shared.text import clean_lines
from models.shared.topic_names import make_group_topic, make_person_topic, make_turnout_topic
from models.voting.ballot_sealing import fingerprint_envelope, seal_envelope
from models.voting.queries.motion import EDITION, check_casting, has_read
from models.voting.refusals import MarksInvalid, ReadFirst
from models.voting.rules.motion import (
    Method,
    MotionTerms,
    VotingForm,
    choose_method,
    is_valid,
    list_choices,
    read_options,
)
from models.voting.tables import Acknowledgement, Envelope, OpenVote


def cast_vote(
    session: Session,
    me: Actor,
    motion_id: int,
    unit_id: int,
    marks: Sequence[str],
    now: datetime,
    rng: Random,
    *,
    informed: bool = False,
) -> str:
    """Cast a unit's vote, replacing any earlier one.

    Who: the unit's voter for this motion. When: from the opening until the closing time, even
    if the count comes later. Does: stores a secret ballot without a timestamp, in an envelope that
    nobody can open before the count, and returns its fingerprint; stores the marks of a named vote
    and returns "". `informed` means that the ballot itself explained secrecy, which counts as
    having read about it. Refuses: NotYourCluster, NotAnElector, OtherVotes, OwnUnitExcluded,
    NotPresent, WrittenOnly, NewHere, NotOpenYet, VoteClosed, VoteVoid, VoteRestored, PaperOnly,
    ReadFirst, MarksInvalid.
    """
    motion, terms = check_casting(session, me, motion_id, unit_id, now)
    _check_marks(motion, terms, marks)
    is_secret = motion.form is VotingForm.SECRET
    if is_secret and not informed and not has_read(session, me):
        raise ReadFirst

    if is_secret:
        if informed:
            acknowledge_secrecy(session, me, now)
        sealed = seal_envelope(motion.public_key, marks, rng)
        put_row(session, Envelope, motion_id=motion_id, unit_id=unit_id, sealed=sealed)
        fingerprint = fingerprint_envelope(sealed)
    else:
        _store_named_vote(session, me, motion_id, unit_id, marks, "", now)
        fingerprint = ""

    _announce_turnout(session, me, motion, now)
    return fingerprint


def store_named_answer(
    session: Session, me: Actor, motion_id: int, unit_id: int, text: str, now: datetime
) -> None:
    """Store a unit's named answer to an open question, replacing any earlier one.

    Who and when: as `cast_vote`. Refuses: as `cast_vote`, and NothingTyped, TextTooLong.
    """
    motion, _ = check_casting(session, me, motion_id, unit_id, now)
    if choose_method(motion.kind, read_options(motion.options)) is not Method.COMMENT:
        raise MarksInvalid

    _store_named_vote(session, me, motion_id, unit_id, (), clean_lines(text), now)

    _announce_turnout(session, me, motion, now)


def flag_doubted_vote(
    session: Session, me: Actor, motion_id: int, unit_id: int, now: datetime
) -> None:
    """Let the head see that a voter may have meant to change her named vote, which stands.

    Who and when: as `cast_vote`, and casting again clears the flag. Refuses: as `cast_vote`.
    """
    motion, _ = check_casting(session, me, motion_id, unit_id, now)

    if vote := session.get(OpenVote, (motion_id, unit_id)):
        vote.is_doubted = True
        _announce_turnout(session, me, motion, now)


def acknowledge_secrecy(session: Session, me: Actor, now: datetime) -> None:
    """Note that the actor has read what a secret ballot does and does not hide.

    Who: anybody. A second time changes nothing.
    """
    put_row_if_new(session, Acknowledgement, person_id=me.person_id, edition=EDITION, at=now)


def _check_marks(motion: Row[Any], terms: MotionTerms, marks: Sequence[str]) -> None:
    options = read_options(motion.options)
    method = choose_method(motion.kind, options)
    keys = list_choices(method, options)
    if method is Method.COMMENT or not is_valid(method, keys, terms.seats, marks):
        raise MarksInvalid


# -- what is kept ---------------------------------------------------------------------------------


def _store_named_vote(
    session: Session,
    me: Actor,
    motion_id: int,
    unit_id: int,
    marks: Sequence[str],
    text: str,
    now: datetime,
) -> None:
    put_row(
        session,
        OpenVote,
        motion_id=motion_id,
        unit_id=unit_id,
        marks=list(marks),
        said=text,
        person_id=me.person_id,
        at=now,
        written="",
        written_name="",
        written_by="",
        hand=None,
        is_doubted=False,
    )


def _announce_turnout(session: Session, me: Actor, motion: Row[Any], now: datetime) -> None:
    """Invalidate the turnout counters and the voter's other screens after a vote.

    Other voters' screens show nothing of it and stay as they are. A whole hall votes at once, so
    rescheduling the cluster's reminders is left to the redraw job, unless the vote may give its
    unit a later deadline with reminders of its own.
    """
    invalidate_screens(
        session,
        make_turnout_topic(motion.id),
        make_group_topic(motion.cluster_id),
        make_person_topic(me.person_id),
        make_duties_topic(motion.cluster_id),
        but=me.chat,
    )
    if motion.is_outlasted:
        recheck_reminders(session, motion.cluster_id, now)
