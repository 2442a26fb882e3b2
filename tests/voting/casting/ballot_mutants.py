"""Votes that are counted wrong on purpose: the state machine must notice each of them.

`python -m tests.voting.casting.ballot_mutants [--seeds 20]`: every mutant with that many seeds.
"""

import argparse
import sys
import tempfile
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from random import Random
from unittest.mock import patch

from bot.key_places.ballot_key_store import KeyStore
from models.record import actions as record
from models.record.rules import FIRST, hash_entry
from models.shared.tables import insert_new
from models.voting import ballot_sealing
from models.voting.actions import casting, counting
from models.voting.actions import open_votes as ballot
from models.voting.actions.interruptions import Deadline
from models.voting.queries import motion as votable
from models.voting.queries.running import open_votes as due_votes
from models.voting.refusals import NoSooner, OtherVotes, OwnUnitExcluded
from models.voting.rules import tally
from models.voting.rules.motion import Op, OwnUnitRule, Threshold
from models.voting.tables import MotionState
from tests.databases import SqliteTemplate
from tests.secrecy.machine import SHARES, UNITS, WRONG, VoteMachine, prepare

EXAMPLES = 60
STEPS = 8
EARLY = timedelta(minutes=30)


def _tally(change):
    """Counting that is given something else, or tells something else."""
    right = tally.count_ballots

    def wrong(method, options, terms, ballots, entitled, present):
        given = change(list(ballots), entitled)
        return right(method, options, terms, given, entitled, present)

    return patch.object(counting, "count_ballots", wrong)


def _blind_to(refusal):
    """An action that does not know one refusal: what it guards goes through."""
    right = votable._check_elector

    def wrong(*args):
        with suppress(refusal):
            right(*args)

    return patch.object(votable, "_check_elector", wrong)


def first_vote_wins():
    return patch.object(casting, "put_row", insert_new)


def one_ballot_counts_twice():
    return _tally(lambda ballots, _: ballots + ballots[:1])


def own_unit_votes():
    return _blind_to(OwnUnitExcluded)


def second_officer_votes():
    return _blind_to(OtherVotes)


def at_least_for_more_than():
    right_needed, right_reached = Threshold.count_needed, Threshold.is_reached

    def lax(threshold):
        return replace(threshold, op=Op.AT_LEAST)

    stack = ExitStack()
    stack.enter_context(
        patch.object(Threshold, "count_needed", lambda self, size: right_needed(lax(self), size))
    )
    stack.enter_context(
        patch.object(
            Threshold, "is_reached", lambda self, votes, size: right_reached(lax(self), votes, size)
        )
    )
    return stack


def a_tie_goes_to_the_first():
    right = tally.count_ballots

    def wrong(*args):
        count = right(*args)
        if count.tied and not count.elected:
            return replace(count, elected=count.tied[:1], tied=(), further="")
        return count

    return patch.object(counting, "count_ballots", wrong)


def late_votes_are_taken():
    right = votable.check_open

    def wrong(motion, now):
        if motion.state is MotionState.OPEN:
            now = min(now, motion.closes_at - timedelta(seconds=1))
        right(motion, now)

    return patch.object(votable, "check_open", wrong)


def the_key_is_kept():
    return patch.object(KeyStore, "destroy", lambda *_: None)


def abstentions_are_yes():
    return _tally(
        lambda ballots, _: [("yes",) if marks == ("abstain",) else marks for marks in ballots]
    )


def who_is_missing_said_no():
    return _tally(lambda ballots, entitled: ballots + [("no",)] * (entitled - len(ballots)))


def a_missing_vote_is_an_invalid_one():
    return _tally(
        lambda ballots, entitled: ballots + [counting.INVALID] * (entitled - len(ballots))
    )


def the_chain_begins_anew():
    return patch.object(record, "hash_entry", lambda _, body: hash_entry(FIRST, body))


def an_extension_is_not_recorded():
    right = record.append_entry

    def wrong(session, cluster_id, year, kind, *args, **more):
        if kind != "extended":
            return right(session, cluster_id, year, kind, *args, **more)
        return None

    return patch.object(ballot, "append_entry", wrong)


def envelopes_of_a_void_vote_are_kept():
    class Nothing:
        def where(self, *_):
            from sqlalchemy import text

            return text("SELECT 1")

    return patch.object(ballot, "delete", lambda _: Nothing())


def the_head_closes_too_soon():
    return patch.object(counting, "_count_missing", lambda *_: 0)


def the_list_tells_another_envelope():
    return patch.object(
        counting,
        "fingerprint_envelope",
        lambda sealed: ballot_sealing.fingerprint_envelope(sealed[:-1]),
    )


def time_may_be_taken_back():
    right = ballot.extend_vote

    def wrong(session, me, motion_id, closes_at, now):
        try:
            right(session, me, motion_id, closes_at, now)
        except NoSooner:
            votable.lock_open_motion(session, me, motion_id, now).closes_at = closes_at

    from tests.secrecy import machine as secrecy_machine

    return patch.object(secrecy_machine, "extend_vote", wrong)


def counted_half_an_hour_early():
    right = votable.list_overdue_motions

    def wrong(session, now):
        return right(session, now + EARLY)

    right_close = counting.close_due

    def early(session, keys, motion_id, now):
        return right_close(session, keys, motion_id, now + EARLY)

    from bot.jobs import vote_counting as timing_counting

    stack = ExitStack()
    stack.enter_context(patch.object(due_votes, "list_overdue_motions", wrong))
    stack.enter_context(patch.object(timing_counting, "close_due", early))
    stack.enter_context(
        patch.object(timing_counting, "settle_deadline", lambda *_: Deadline.PASSED)
    )
    return stack


MUTANTS = (
    first_vote_wins,
    one_ballot_counts_twice,
    own_unit_votes,
    second_officer_votes,
    at_least_for_more_than,
    a_tie_goes_to_the_first,
    late_votes_are_taken,
    the_key_is_kept,
    abstentions_are_yes,
    who_is_missing_said_no,
    a_missing_vote_is_an_invalid_one,
    the_chain_begins_anew,
    an_extension_is_not_recorded,
    envelopes_of_a_void_vote_are_kept,
    the_head_closes_too_soon,
    the_list_tells_another_envelope,
    time_may_be_taken_back,
    counted_half_an_hour_early,
)


def play(number):
    """One course of a vote, by chance alone; raises what the model does not agree with."""
    rng = Random(number)  # noqa: S311 - the same course each time

    def mark():
        return rng.choice((0, 0, 1, 2))

    vote = VoteMachine()
    vote.begin(
        choice=rng.random() < 0.4,
        share=rng.choice(SHARES),
        own=rng.choice((OwnUnitRule.ALLOWED, OwnUnitRule.EXCLUDED)),
        marks=[mark() for _ in range(rng.randint(1, UNITS))],
    )
    acts = {
        "cast": lambda: vote.cast(unit=rng.randrange(UNITS), mark=mark()),
        "round": lambda: vote.cast_round(marks=[mark() for _ in range(UNITS)]),
        "wrong": lambda: vote.wrong_press(
            unit=rng.randrange(UNITS), of=rng.randrange(UNITS), kind=rng.choice(WRONG)
        ),
        "time": lambda: vote.time_passes(minutes=rng.choice((1, 10, 35))),
        "over": lambda: vote.time_is_over(counted=mark() > 0, late=rng.randrange(UNITS)),
        "restart": vote.restart,
        "tick": vote.tick,
        "early": vote.close_early,
        "more": lambda: vote.more_time(minutes=rng.choice((-10, 10))),
        "void": lambda: vote.declared_void(sure=mark() == 1),
    }
    try:
        for name in rng.choices(list(acts), (4, 1, 3, 3, 1, 1, 4, 3, 2, 1), k=STEPS):
            if name == "over" and vote.model.state != "open":
                continue
            acts[name]()
            vote.as_the_model_says()
        vote.the_chain_is_whole()
    finally:
        vote.teardown()


def caught(mutant, number, examples=EXAMPLES):
    """After how many courses the machine notices this mutant; 0 if it does not."""
    with mutant():
        for course in range(examples):
            try:
                play(number * 1000 + course)
            except Exception:  # noqa: BLE001 - a mutant may break anything
                return course + 1
    return 0


@contextmanager
def ground():
    """A template for the machines, outside any test."""
    with tempfile.TemporaryDirectory(prefix="thidua-machine-") as folder:
        VoteMachine.folder = Path(folder)
        VoteMachine.source = prepare(SqliteTemplate(Path(folder)), Path(folder))
        yield


def main():
    """Every mutant with many seeds; ends with 1 if one of them slipped through."""
    options = argparse.ArgumentParser(
        prog="python -m tests.voting.casting.ballot_mutants", description=__doc__
    )
    options.add_argument("--seeds", type=int, default=20)
    chosen = options.parse_args()
    slipped = 0
    with ground():
        for mutant in MUTANTS:
            catches = sum(bool(caught(mutant, number)) for number in range(chosen.seeds))
            slipped += chosen.seeds - catches
            print(f"{mutant.__name__}: {catches} of {chosen.seeds}", flush=True)
    sys.exit(bool(slipped))


if __name__ == "__main__":
    main()
