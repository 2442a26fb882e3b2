"""What a new vote does to the result, the proposal and the term of the vote that it replaces."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import update

from models.elections.tables import Handover
from models.honours.tables import HonourProposal, HonourState
from models.people.tables import Office, OfficeTerm
from models.shared.dates import get_local_date
from models.voting.actions.corrections.replacing import could_overrule
from models.voting.actions.corrections.revoting import NewQuestion, draft_revote
from models.voting.actions.motion import delete_motion
from models.voting.actions.open_votes import void_vote
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.rules.motion import (
    Absent,
    Base,
    MotionKind,
    MotionTerms,
    Op,
    Threshold,
    VotingForm,
    read_terms,
)
from models.voting.tables import Motion, ReviewSession, is_set_aside
from tests.elections.election_helpers import USUAL, Elections
from tests.honours.honours_helpers import FLAG, TWO, Honours
from tests.voting.conference.provisional_helpers import count_by_hands
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

pytestmark = pytest.mark.in_ci

YES = ["yes"] * 8


def decide(sitting, motion, marks=YES, *, is_below_rule=False):
    if is_below_rule:
        sitting.open_below_rule(motion)
    else:
        sitting.open(motion)
    sitting.cast_all(motion, *marks)
    sitting.close_early(motion)


def draft_again(sitting, earlier, *units):
    """Draft the vote that replaces an earlier one, and move the driver to its session."""
    options = tuple(sitting.unit_options(*units))
    question = NewQuestion("Biểu quyết lại", sitting.motion(earlier).subject, options)
    args = (earlier, question, "Ghi nhầm phiếu", "Phiên biểu quyết lại")
    revote = sitting.by(lambda *given: draft_revote(*given).id, *args)
    sitting.id = sitting.motion(revote).session_id
    return revote


def list_elected_terms(stage, office):
    terms = stage.rows(OfficeTerm, office=office)
    return [(term.unit_id, term.from_on, term.to_on) for term in terms if term.motion_id]


def test_a_replaced_show_of_hands_no_longer_waits_for_its_witness(flat):
    room = Room(flat)
    SessionDriver.everybody_joins(room)
    first = count_by_hands(room)
    assert flat.do(lambda session: is_provisional(session, first)) is True

    decide(room, draft_again(room, first))

    assert is_set_aside(room.motion(first))
    assert flat.do(lambda session: is_provisional(session, first)) is False


def test_a_plain_question_could_overrule_only_a_vote_that_it_names(flat):
    sitting = SessionDriver(flat)
    first = sitting.add()
    decide(sitting, first)

    def overrules(motion):
        return flat.do(lambda s: could_overrule(s, s.get_one(Motion, motion)))

    assert overrules(sitting.add()) is False
    assert overrules(draft_again(sitting, first)) is True


def test_a_new_attempt_reuses_the_session_of_the_last_unless_that_was_dropped(flat):
    sitting = SessionDriver(flat)
    first = sitting.add()
    decide(sitting, first)
    cancelled = draft_again(sitting, first)
    sitting.open(cancelled)
    sitting.by(void_vote, cancelled, "Mở nhầm")
    session_id = sitting.id
    draft = sitting.motion(draft_again(sitting, first))
    assert draft.session_id == session_id
    sitting.by(delete_motion, session_id, draft.id, draft.version)
    dropping = update(ReviewSession).filter_by(id=session_id).values(dropped_at=flat.clock())
    flat.do(lambda session: session.execute(dropping))
    flat.clock.advance(timedelta(minutes=1))

    assert sitting.motion(draft_again(sitting, first)).session_id == session_id + 1


def test_an_honour_that_passes_again_rests_on_the_new_vote(flat):
    year = Honours(flat, TWO)
    year.voted("Cục Thuế", FLAG)

    second = year.voted("Cục Thuế", FLAG, again=True)

    (proposal,) = flat.rows(HonourProposal)
    assert (proposal.state, proposal.motion_id) == (HonourState.PROPOSED, second)


def test_an_honour_stands_while_its_unit_waits_for_a_run_off(flat):
    year = Honours(flat, TWO)
    units = ("Cục Thuế", "Kho bạc")
    options = year.unit_options(*units)
    keys = [option.key for option in options]
    about = {"honour": FLAG, "period": year.period_id}
    half = MotionTerms((Threshold(Op.AT_LEAST, 1, 2, Base.CAST),))
    first = year.add(MotionKind.CHOICE, VotingForm.OPEN, options=options, subject=about, terms=half)
    decide(year, first, keys[:1] * 8, is_below_rule=True)

    decide(year, draft_again(year, first, *units), keys * 4, is_below_rule=True)

    assert is_set_aside(year.motion(first))
    assert year.proposal("Cục Thuế").state is HonourState.PROPOSED


def test_a_weaker_vote_that_was_open_at_an_upgrade_replaces_nothing(flat):
    year = Honours(flat, TWO)
    first = year.voted("Cục Thuế", FLAG)
    second = year.votes("Cục Thuế", FLAG, 1, again=True)

    def store_as_before_upgrade(session):
        session.get_one(Motion, first).form = VotingForm.SECRET
        session.get_one(Motion, second).sqlmodel_update({"replaces_id": None, "replaces_why": ""})

    flat.do(store_as_before_upgrade)
    year.close_early(second)

    assert not is_set_aside(year.motion(first))
    assert year.proposal("Cục Thuế").state is HonourState.PROPOSED


def test_a_new_vote_that_must_be_secret_takes_no_written_opinions(flat):
    year = Honours(flat, TWO)
    first = year.motion(year.voted("Cục Thuế", FLAG, form=VotingForm.SECRET))
    terms = replace(read_terms(first.terms), absent=Absent.WRITTEN)
    second = year.add(MotionKind.HONOUR, VotingForm.OPEN, subject=first.subject, terms=terms)

    year.declare_revote(second)

    draft = year.motion(second)
    assert (draft.form, read_terms(draft.terms).absent) == (VotingForm.SECRET, Absent.NONE)


def test_a_head_who_has_taken_over_stays_until_the_day_after_the_new_election(flat):
    sitting = Elections(flat)
    first = sitting.elected(MotionKind.HEAD, "Kho bạc")
    sitting.records(first)
    flat.clock.advance(date(2027, 1, 4) - get_local_date(flat.clock()))
    taken_over = update(Handover).values(outgoing_at=flat.clock(), incoming_at=flat.clock())
    flat.do(lambda session: session.execute(taken_over))
    sitting.head = "Kho bạc"

    decide(sitting, draft_again(sitting, first, "Hải quan"))

    assert list_elected_terms(flat, Office.HEAD) == [
        (sitting.unit("Kho bạc"), USUAL[0], date(2027, 1, 4)),
        (sitting.unit("Hải quan"), date(2027, 1, 5), USUAL[1]),
    ]
    (handover,) = flat.rows(Handover, year=2026)
    assert (handover.incoming_id, handover.incoming_at) == (sitting.unit("Kho bạc"), flat.clock())


def test_a_new_election_of_the_deputy_takes_nothing_from_the_elected_head(flat):
    sitting = Elections(flat)
    sitting.records(sitting.elected(MotionKind.HEAD, "Kho bạc"))
    first = sitting.elected(MotionKind.DEPUTY, "Hải quan")
    sitting.records(first)

    decide(sitting, draft_again(sitting, first, "Kho bạc"))

    head_id = sitting.unit("Kho bạc")
    assert list_elected_terms(flat, Office.HEAD) == [(head_id, *USUAL)]
    assert list_elected_terms(flat, Office.DEPUTY) == []
    assert [handover.incoming_id for handover in flat.rows(Handover)] == [head_id]
