"""A write-up runs the actions of a live meeting, with their witnesses and tellers."""

from collections import defaultdict
from datetime import date, timedelta

import pytest

from bot import verify
from models.elections.refusals import SameUnitTwice
from models.honours.tables import HonourProposal
from models.meetings.actions.paper_conference import mark_conference_held
from models.meetings.actions.rollcall import resume_meeting
from models.meetings.refusals import ReopeningTooLate
from models.meetings.tables import Meeting, Presence
from models.people.tables import Office, OfficeTerm
from models.pledges.tables import AgreementWord
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInFuture, Refusal, UnknownButton
from models.voting.actions.witnessing import deny_hands
from models.voting.actions.write_up.closing import settle_write_up
from models.voting.actions.write_up.recording import plan_honours
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.witnessing import hash_hand_lists
from models.voting.refusals import (
    CountsDoNotAddUp,
    DeputyAgreedAlone,
    FiguresNeeded,
    HandsChanged,
    HonoursTied,
    MembersChanged,
    NoAgreedTable,
    OneNomineeAgreed,
)
from models.voting.rules.motion import NO, YES, MotionKind
from models.voting.rules.write_up import HallMatter, PointChange, Way
from models.voting.tables import Motion, MotionState
from models.year.queries.half_years import HalfYear
from tests.home.walking import draw, list_buttons
from tests.meetings.meetings import STARTS
from tests.record.record_helpers import exported
from tests.voting.write_up import write_up_helpers
from tests.voting.write_up.write_up_helpers import ENTERED, PastConference

TABLE, HONOURS, HEAD, DEPUTY = HallMatter


def map_new_offices(stage):
    terms = stage.rows(OfficeTerm, cluster_id=1, from_on=date(2027, 1, 1))
    return {term.office: term.unit_id for term in terms}


def get_stage(stage):
    return stage.rows(Period)[0].stage


@pytest.mark.in_ci
def test_hands_lock_the_table_at_once_and_count_when_another_unit_confirms(flat):
    past = PastConference(flat)

    past.record()

    assert [motion.state for motion in past.motions] == [MotionState.CLOSED] * 7
    assert (get_stage(flat), past.row.closed_at, map_new_offices(flat)) == (Stage.LOCKED, None, {})

    past.confirm()

    assert (get_stage(flat), past.row.closed_at) == (Stage.PUBLISHED, ENTERED)
    assert map_new_offices(flat) == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}
    assert {word.unit_id for word in flat.rows(AgreementWord)} == {*past.units[:7]}


@pytest.mark.parametrize("place", [0, 7], ids=["the head", "the absent unit"])
def test_only_another_unit_that_attended_is_a_witness(flat, place):
    past = PastConference(flat)
    past.record()

    with pytest.raises(HandsChanged):
        past.confirm(place)

    assert past.row.closed_at is None


def test_only_the_head_writes_up_and_only_what_is_past(flat):
    past = PastConference(flat)

    with pytest.raises(Refusal):
        past.record(who=past.names[4])
    with pytest.raises(DateInFuture):
        past.record(past.draft(held_at=ENTERED + timedelta(days=1)))
    with pytest.raises(UnknownButton):
        past.record(past.draft(held_at=None))

    assert flat.rows(Presence) == []


@pytest.mark.in_ci
async def test_the_same_draft_is_recorded_once(either_stage):
    past = PastConference(either_stage)
    draft = past.draft()

    assert [past.record(draft), past.record(draft)] == [past.id, past.id]
    assert len(either_stage.rows(Motion)) == 7


def test_without_a_witness_the_meeting_closes_after_three_working_days(flat):
    past = PastConference(flat)
    past.record()

    closed = []
    for days in (4, 6):
        flat.clock.set(ENTERED + timedelta(days=days))
        flat.do(lambda session: settle_write_up(session, past.id, flat.clock()))
        closed.append(past.row.closed_at is not None)

    assert closed == [False, True]


@pytest.mark.parametrize("called", [True, False])
def test_the_meeting_keeps_its_day_and_nothing_is_backdated(flat, called):
    past = PastConference(flat, called=called)
    invitations = len(flat.rows(Letter, kind="invitation"))

    past.record()
    past.confirm()

    (meeting,) = flat.rows(Meeting)
    assert (meeting.starts_at, meeting.roll_opened_at) == (STARTS, ENTERED)
    assert {(motion.opened_at, motion.closed_at) for motion in past.motions} == {(ENTERED, ENTERED)}
    assert len(flat.rows(Letter, kind="invitation")) == invitations
    content = exported(flat)
    verify.verify(content)
    assert content.count(b"written-up") == 1
    assert STARTS.isoformat().encode() in content


def test_each_unit_gets_one_letter_and_the_elected_a_second(flat):
    past = PastConference(flat)
    before = len(flat.rows(Letter))

    past.record()
    past.confirm()

    kinds = defaultdict(list)
    for letter in flat.rows(Letter)[before:]:
        kinds[letter.person_id].append(letter.kind)
    leaders = [flat.do(lambda s, x=name: past.actor(s, x).person_id) for name in past.names]
    once, elected = ["written-up"], ["written-up", "elected"]
    expected = [["write-up-closed"], once, elected, elected, once, once, once, once]
    assert [kinds[person_id] for person_id in leaders] == expected


def test_agreeing_without_a_vote_closes_the_meeting_at_once(flat):
    past = PastConference(flat)

    past.record(past.draft(Way.AGREED))

    assert (flat.rows(Motion), past.row.closed_at) == ([], ENTERED)
    assert get_stage(flat) is Stage.PUBLISHED
    assert len(flat.rows(HonourProposal)) == 4
    assert map_new_offices(flat) == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}


def test_a_head_by_rotation_is_named_although_other_hands_wait(flat):
    past = PastConference(flat)
    ways = {TABLE: Way.UNANIMOUS, HONOURS: Way.UNANIMOUS, HEAD: Way.AGREED, DEPUTY: Way.AGREED}

    past.record(past.draft(ways=ways))

    assert past.row.closed_at is None
    assert map_new_offices(flat) == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}


def test_an_office_without_a_vote_has_one_nominee_and_a_deputy_follows_her_head(flat):
    past = PastConference(flat)
    rivals = {HEAD: past.units[1:3], DEPUTY: past.units[3:4]}

    with pytest.raises(OneNomineeAgreed):
        past.record(past.draft(Way.AGREED, nominees=rivals))
    with pytest.raises(DeputyAgreedAlone):
        past.record(past.draft(ways={HEAD: Way.UNANIMOUS, DEPUTY: Way.AGREED}))


@pytest.mark.parametrize("way", [Way.AGREED, Way.UNANIMOUS])
def test_one_unit_does_not_get_both_offices(flat, way):
    past = PastConference(flat)
    both = {HEAD: past.units[2:3], DEPUTY: past.units[2:3]}

    with pytest.raises(SameUnitTwice):
        past.record(past.draft(way, nominees=both))

    assert flat.rows(Presence) == []


def test_honours_are_not_recorded_while_equal_units_compete_for_them(flat, monkeypatch):
    monkeypatch.setattr(write_up_helpers, "PERCENTS", (100,) * 8)
    past = PastConference(flat)

    with pytest.raises(HonoursTied):
        past.record(past.draft(honours={}))

    assert flat.rows(HonourProposal) == []


def test_no_honours_are_planned_before_the_table_is_locked(flat):
    past = PastConference(flat)

    def plan(session):
        review = load_conference(session, session.get_one(Meeting, past.id), ENTERED).review
        return plan_honours(past.make_recorder(session), review, past.draft(level="", honours={}))

    with pytest.raises(NoAgreedTable):
        flat.do(plan)

    past.record()
    assert flat.do(plan).year == 2026


def test_slips_for_an_answer_that_the_vote_lacks_are_refused(flat):
    past = PastConference(flat)

    with pytest.raises(CountsDoNotAddUp):
        past.record(past.draft(ways={TABLE: Way.SLIPS}, slips={TABLE: {YES: 6, "unit:3": 1}}))

    assert flat.rows(Motion) == []


@pytest.mark.in_ci
def test_the_count_says_what_passed(flat):
    past = PastConference(flat)
    against = dict.fromkeys(past.units[3:6], NO)

    with pytest.raises(FiguresNeeded):
        past.record(past.draft(ways={HEAD: Way.HANDS}))
    past.record(past.draft(ways={HEAD: Way.HANDS}, hands={HEAD: against}))
    past.confirm()

    (election,) = past.motions
    marks = sorted(vote.marks for vote in past.votes.open_votes(election.id))
    assert (marks, map_new_offices(flat)) == ([[NO]] * 3 + [[YES]] * 4, {})


@pytest.mark.in_ci
def test_slips_wait_for_a_second_unit_however_long(flat):
    past = PastConference(flat)
    past.record(past.draft(ways={TABLE: Way.SLIPS}, slips={TABLE: {YES: 6, NO: 1}}))
    flat.do(lambda session: settle_write_up(session, past.id, flat.clock()))
    assert [motion.state for motion in past.motions] == [MotionState.OPEN]

    past.confirm()

    assert [motion.state for motion in past.motions] == [MotionState.CLOSED]
    assert get_stage(flat).is_fixed


def test_a_denial_voids_the_vote_and_its_dependents_which_are_entered_again(flat):
    past = PastConference(flat)
    past.record()
    args = (past.session_id, hash_hand_lists(past.load_confirmation(5).lists), past.motions[0].id)

    past.by(deny_hands, *args, who=past.names[5])

    standing = [motion.kind for motion in past.motions if motion.state is not MotionState.VOID]
    assert (standing, get_stage(flat)) == ([MotionKind.HEAD, MotionKind.DEPUTY], Stage.LOCKED)

    past.record(past.draft(absent=None))
    assert len(flat.rows(Motion, state=MotionState.OPEN)) == 5

    past.confirm()
    assert (past.row.closed_at, len(flat.rows(HonourProposal))) == (ENTERED, 4)


def test_points_that_favour_her_unit_wait_for_a_second_office(flat):
    past = PastConference(flat)
    change = PointChange(past.way.sheet_of("Cục Thuế"), "I.1.1", "100", "Cộng nhầm")

    past.record(past.draft(Way.AGREED, changes=(change,)))

    assert (past.row.closed_at, get_stage(flat)) == (None, Stage.REVIEW)
    assert flat.rows(HonourProposal) == []


def test_votes_are_refused_once_the_members_have_changed(flat):
    past = PastConference(flat)
    past.leaves("Bảo hiểm", date(2026, 12, 16))

    with pytest.raises(MembersChanged):
        past.record()

    assert flat.rows(Presence) == []


async def test_a_written_up_meeting_is_neither_reopened_nor_taken_back(stage):
    head = await stage.head()
    past = PastConference(stage)
    past.record(past.draft(Way.AGREED))

    screens = ("chair.show:1", "rollcall.show:1", "calendar.step:1:2026:year_review")
    routes = [x.to for route in screens for x in list_buttons(draw(stage, head, route))]
    assert not [route for route in routes if route.startswith(("chair.reopen", "autopilot.held"))]

    with pytest.raises(ReopeningTooLate):
        past.by(resume_meeting, past.id)
    review = HalfYear(1, 2026, PeriodCode.YEAR_END)
    past.by(lambda session, me, now: mark_conference_held(session, me, review, now, is_held=False))
    assert past.row.is_held_on_paper
