"""A write-up is applied by the actions of a live meeting, and comes out as the head told it."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot import verify
from models.elections.refusals import SameUnitTwice
from models.honours.actions.honour_plan import choose_honour
from models.meetings.actions.paper_conference import mark_conference_held
from models.meetings.actions.rollcall import resume_meeting
from models.meetings.queries.past_meeting import Occasion
from models.meetings.refusals import ReopeningTooLate
from models.meetings.tables import Meeting, MeetingKind, Presence
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.pledges.tables import AgreementWord
from models.schema import list_required_files
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.refusals import ReopeningWaits
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode, Reopening, ScoreChange
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInFuture, UnknownButton
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.write_up.honours import load_level_plan
from models.voting.actions.write_up.rehearsal import (
    list_suggested_honours,
    plan_honours,
    rehearse_table,
)
from models.voting.actions.write_up.sending import send_write_up
from models.voting.queries.write_up_plans import foresee_vote
from models.voting.refusals import (
    CountsDoNotAddUp,
    DayOfOtherYear,
    DeputyAgreedAlone,
    FiguresNeeded,
    HonoursNeedTable,
    MatterDecided,
    MembersChanged,
    OneNomineeAgreed,
    OutcomeChanged,
    TooFewToVote,
    VotedOtherwise,
    VotedSinceMeeting,
)
from models.voting.rules.motion import NO, YES, MotionKind, VotingForm
from models.voting.rules.write_up import (
    HallMatter,
    HallVote,
    PointChange,
    Sequel,
    StatedHonour,
    Way,
)
from models.voting.tables import HandCheck, Motion, MotionState, PaperCount, WriteUpState
from models.year.queries.half_years import HalfYear
from tests.home.walking import draw, list_buttons
from tests.meetings.meetings import STARTS
from tests.record.record_helpers import exported
from tests.voting.deciding.deciding_helpers import order_vote
from tests.voting.write_up.write_up_helpers import (
    CERTIFICATE_NAME,
    ENTERED,
    FLAG,
    FLAG_NAME,
    PAGE,
    PastConference,
)

TABLE, HONOURS, HEAD, DEPUTY = HallMatter


def list_obstacles(past, draft):
    return {matter: type(why) for matter, why in past.rehearse(draft).obstacles.items()}


def contest(past, first=4, second=3, **changes):
    """The third and the sixth unit stand for head, on slips."""
    slips = {HEAD: {f"u{past.units[2]}": first, f"u{past.units[5]}": second}}
    return past.draft(
        ways={HEAD: Way.SLIPS, DEPUTY: Way.UNANIMOUS},
        nominees={HEAD: (past.units[2], past.units[5]), DEPUTY: (past.units[3],)},
        slips=slips | changes.pop("slips", {}),
        **changes,
    )


def foresee(past, draft, vote):
    return past.stage.do(lambda session: foresee_vote(session, past.occasion, draft, vote))


@pytest.mark.in_ci
async def test_nothing_is_applied_before_the_confirmation_and_everything_with_it(either_stage):
    stage = either_stage
    past = PastConference(stage)

    past.send()

    assert (stage.rows(Motion), stage.rows(Presence), stage.rows(AgreementWord)) == ([], [], [])
    assert (past.table_stage, past.row.roll_opened_at) == (Stage.APPRAISAL, None)

    past.confirm()

    assert [motion.state for motion in past.motions] == [MotionState.CLOSED] * 7
    assert {(x.witness_unit_id, x.is_pending) for x in stage.rows(HandCheck)} == {(6, False)}
    assert (past.table_stage, past.row.closed_at) == (Stage.PUBLISHED, ENTERED)
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}
    assert {word.unit_id for word in stage.rows(AgreementWord)} == {*past.units[:7]}


def test_only_the_head_writes_up_and_only_a_past_day_of_that_year(flat):
    past = PastConference(flat)

    with pytest.raises(NotForYou):
        past.send(who=past.names[4])
    with pytest.raises(DateInFuture):
        past.send(past.draft(held_at=ENTERED + timedelta(days=1)))
    with pytest.raises(DayOfOtherYear):
        past.send(past.draft(held_at=STARTS.replace(month=1)))

    assert past.sent is None
    assert past.send(past.draft(held_at=STARTS.replace(month=11))).state is WriteUpState.WAITING


def test_a_draft_that_lacks_an_answer_is_not_sent(flat):
    past = PastConference(flat)
    stranger = 99
    gaps = (
        {"held_at": None},
        {"absent": None},
        {"honours": None},
        {"honours": (StatedHonour(stranger, FLAG_NAME),)},
        {"nominees": {}},
        {"nominees": {HEAD: (stranger,)}},
        {"contents": ""},
    )

    for gap in gaps:
        with pytest.raises(UnknownButton):
            past.send(past.draft(**gap))
    with pytest.raises(UnknownButton):
        foresee(past, past.draft(held_at=None), HallVote(TABLE))
    with pytest.raises(FiguresNeeded):
        past.send(past.draft(ways={HEAD: Way.HANDS}))

    assert past.sent is None


def test_only_what_was_read_back_is_sent_and_only_once(flat):
    past = PastConference(flat)
    draft = past.draft()
    stamp = past.rehearse(draft).outcome.stamp

    with pytest.raises(OutcomeChanged):
        past.act(send_write_up, past.occasion, replace(draft, absent=()), stamp)
    versions = [past.act(send_write_up, past.occasion, draft, stamp) for _ in range(2)]

    assert [sent.version_id for sent in versions] == [1, 1]


@pytest.mark.parametrize("called", [True, False])
def test_the_meeting_keeps_its_day_and_nothing_is_backdated(flat, called):
    past = PastConference(flat, called=called)
    invitations = len(flat.rows(Letter, kind="invitation"))

    past.record()

    (meeting,) = flat.rows(Meeting)
    assert (meeting.starts_at, meeting.roll_opened_at) == (STARTS, ENTERED)
    assert {(motion.opened_at, motion.closed_at) for motion in past.motions} == {(ENTERED, ENTERED)}
    assert len(flat.rows(Letter, kind="invitation")) == invitations
    content = exported(flat)
    verify.verify(content)
    assert content.count(b"written-up") == 1
    assert STARTS.isoformat().encode() in content


def test_a_meeting_that_decides_nothing_is_recorded_at_once(flat):
    past = PastConference(flat)
    past.occasion = Occasion(1, MeetingKind.THEMATIC, 2026, 0)

    sent = past.send(past.draft(ways={}, contents="", page=None))

    assert sent.state is WriteUpState.APPLIED
    assert flat.rows(Meeting, id=sent.occasion.meeting_id)[0].closed_at == ENTERED
    with pytest.raises(UnknownButton):
        past.act(lambda recorder: plan_honours(recorder, past.occasion, past.draft()))


def test_the_photo_of_a_waiting_write_up_is_kept_by_the_sweep(flat):
    past = PastConference(flat)

    past.send()

    assert flat.do(list_required_files) >= {PAGE.sha256}


# -- the table ------------------------------------------------------------------------------------


def test_agreeing_without_a_vote_publishes_proposes_and_names(flat):
    past = PastConference(flat)

    past.record(past.draft(Way.AGREED))

    assert (flat.rows(Motion), past.table_stage) == ([], Stage.PUBLISHED)
    assert past.proposals == sorted(past.draft().honours)
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}


def test_a_rejected_table_stays_open_and_gives_no_honours(flat):
    past = PastConference(flat)
    hands = {TABLE: dict.fromkeys(past.units[3:6], NO)}
    ways = {TABLE: Way.HANDS}

    with_honours = past.draft(ways=ways | {HONOURS: Way.UNANIMOUS}, hands=hands)
    assert list_obstacles(past, with_honours) == {HONOURS: HonoursNeedTable}
    past.record(past.draft(ways=ways, hands=hands))

    assert (past.table_stage, past.proposals) == (Stage.REVIEW, [])


def test_honours_have_a_plan_only_once_the_table_is_agreed(flat):
    past = PastConference(flat)

    with pytest.raises(HonoursNeedTable):
        past.act(load_level_plan, past.occasion, "province")

    past.record(past.draft(ways={TABLE: Way.UNANIMOUS}))
    assert past.act(load_level_plan, past.occasion, "province").year == 2026


async def vote_remotely(stage, answer, at):
    """Return the conference after all units have voted on its table by phone."""
    head = await stage.head()
    past = PastConference(stage, at=at)
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    [motion] = stage.rows(Motion)
    past.votes.cast_all(motion.id, *[answer] * 8)
    past.votes.close_early(motion.id, who=past.head)
    stage.clock.set(ENTERED)
    return past


@pytest.mark.in_ci
async def test_no_vote_does_not_lock_a_table_that_the_units_have_rejected(stage):
    past = await vote_remotely(stage, NO, at=STARTS - timedelta(days=2))

    assert list_obstacles(past, past.draft(ways={TABLE: Way.AGREED})) == {TABLE: VotedOtherwise}

    past.send(past.draft(ways={TABLE: Way.UNANIMOUS}))
    past.let_days_pass(10)
    assert past.table_stage is Stage.REVIEW
    past.confirm()
    assert past.table_stage is Stage.PUBLISHED


@pytest.mark.parametrize(("answer", "refusal"), [(YES, MatterDecided), (NO, VotedSinceMeeting)])
async def test_a_vote_since_the_meeting_stands(stage, answer, refusal):
    past = await vote_remotely(stage, answer, at=ENTERED - timedelta(days=1))

    assert list_obstacles(past, past.draft(ways={TABLE: Way.UNANIMOUS})) == {TABLE: refusal}


@pytest.mark.parametrize("is_locked", [False, True])
def test_her_own_points_are_changed_with_the_second_offices_word(flat, is_locked):
    past = PastConference(flat)
    if is_locked:
        past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
        past.by(lock_table, 1)
    change = PointChange(past.way.sheet_of("Cục Thuế"), "I.1.1", "100", "Cộng nhầm")

    past.record(past.draft(changes=(change,)))

    [made] = flat.rows(ScoreChange)
    assert (made.new_points, made.confirmed_by is not None) == (100, True)
    assert (len(flat.rows(Reopening)), past.table_stage) == (int(is_locked), Stage.PUBLISHED)
    verify.verify(exported(flat))


def test_a_waiting_request_to_change_points_holds_up_the_table(flat):
    past = PastConference(flat)
    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
    request = (past.way.sheet_of("Cục Thuế"), "I.1.1", "100", "Cộng nhầm")
    past.by(lambda session, me, now: ask_correction(session, me, *request, now, None))

    assert list_obstacles(past, past.draft(ways={TABLE: Way.AGREED})) == {TABLE: ReopeningWaits}


# -- honours --------------------------------------------------------------------------------------


@pytest.mark.parametrize("way", [Way.UNANIMOUS, Way.AGREED])
def test_exactly_the_stated_honours_are_proposed_whatever_their_names(flat, way):
    past = PastConference(flat)
    honours = (
        StatedHonour(past.units[6], FLAG_NAME),
        StatedHonour(past.units[6], "Cờ thi đua của Liên đoàn Lao động tỉnh"),
        StatedHonour(past.units[5], "Giấy khen của Giám đốc Sở"),
    )

    past.record(past.draft(way, honours=honours))

    assert past.proposals == sorted(honours)
    voted = [motion for motion in past.motions if motion.kind is MotionKind.HONOUR]
    assert len(voted) == (0 if way is Way.AGREED else 3)


def test_each_of_a_units_two_honours_has_its_own_figures(flat):
    past = PastConference(flat)
    flag, certificate = (StatedHonour(past.units[1], x) for x in (FLAG_NAME, CERTIFICATE_NAME))
    slips = {
        HallVote(HONOURS, flag).key: {YES: 3, NO: 4},
        HallVote(HONOURS, certificate).key: {YES: 6, NO: 1},
    }
    ways = {TABLE: Way.UNANIMOUS, HONOURS: Way.SLIPS}

    past.record(past.draft(ways=ways, honours=(flag, certificate), slips=slips))

    assert past.proposals == [certificate]


def test_the_ranking_suggests_honours_without_storing_anything(flat):
    past = PastConference(flat)
    cut = PointChange(past.way.sheet_of(past.names[1]), "I.1.1", "90", "Thiếu minh chứng")
    draft = past.draft(changes=(cut,))

    def suggest(recorder):
        with rehearse_table(recorder, past.occasion, draft):
            return list_suggested_honours(plan_honours(recorder, past.occasion, draft))

    first, *others = past.units[2:5]
    assert past.act(suggest) == ((first, FLAG_NAME), *((x, CERTIFICATE_NAME) for x in others))
    assert (past.table_stage, flat.rows(ScoreChange)) == (Stage.APPRAISAL, [])


def test_an_honour_that_she_had_planned_gives_way_to_her_list(flat):
    past = PastConference(flat)
    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
    past.by(lock_table, 1)
    past.by(choose_honour, 1, 2026, [past.units[6]], FLAG)

    past.record()

    assert past.proposals == sorted(past.draft().honours)


# -- offices --------------------------------------------------------------------------------------


@pytest.mark.in_ci
def test_four_of_seven_elect_only_if_the_hall_declared_it(flat):
    past = PastConference(flat)
    forecast = foresee(past, contest(past), HallVote(HEAD))
    assert (forecast.leader_id, forecast.needed, forecast.sequels) == (3, 5, tuple(Sequel))

    past.record(contest(past, sequels={HEAD: Sequel.DECLARED}))

    assert [(x.kind, x.form, x.round) for x in past.motions] == [
        (MotionKind.HEAD, VotingForm.PAPER, 1),
        (MotionKind.DEPUTY, VotingForm.OPEN, 1),
    ]
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}
    assert len(flat.rows(PaperCount)) == 2
    verify.verify(exported(flat))


def test_no_round_is_invented_when_nobody_is_elected(flat):
    past = PastConference(flat)

    past.record(contest(past, sequels={HEAD: Sequel.NOBODY}))

    assert [motion.round for motion in past.motions] == [1, 1]
    assert past.new_offices == {Office.DEPUTY: past.units[3]}


@pytest.mark.parametrize(("figures", "winner_id"), [((3, 4), 6), ((3, 3), None)])
def test_the_most_votes_win_a_second_round_and_a_tie_elects_nobody(flat, figures, winner_id):
    past = PastConference(flat)
    second = HallVote(HEAD, round=2)
    slips = {second.key: dict(zip(("u3", "u6"), figures, strict=True))}
    draft = contest(past, sequels={HEAD: Sequel.SECOND_ROUND}, slips=slips)
    assert foresee(past, draft, second).is_won is (winner_id is not None)

    past.record(draft)

    assert [motion.round for motion in past.motions] == [1, 2, 1]
    assert past.new_offices.get(Office.HEAD) == winner_id
    verify.verify(exported(flat))


def test_a_tie_cannot_be_declared_won(flat):
    past = PastConference(flat)

    past.record(contest(past, 3, 3, sequels={HEAD: Sequel.DECLARED}))

    assert Office.HEAD not in past.new_offices


def test_hands_among_candidates_are_stored_by_name(flat):
    past = PastConference(flat)
    hands = dict.fromkeys(past.units[:5], "u3") | {past.units[5]: "u6"}

    past.record(replace(contest(past), ways={HEAD: Way.HANDS}, hands={HEAD: hands}))

    marks = [vote.marks for vote in past.votes.open_votes(past.motions[0].id)]
    assert sorted(marks) == [[], *[["u3"]] * 5, ["u6"]]
    assert past.new_offices == {Office.HEAD: past.units[2]}


def test_a_head_by_rotation_can_have_an_elected_deputy(flat):
    past = PastConference(flat)

    past.record(past.draft(ways={HEAD: Way.AGREED, DEPUTY: Way.UNANIMOUS}))

    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}


def test_each_matter_says_why_it_cannot_be_decided(flat):
    past = PastConference(flat)
    rivals = {HEAD: past.units[1:3], DEPUTY: past.units[3:4]}
    both = {HEAD: past.units[2:3], DEPUTY: past.units[2:3]}
    slips = {TABLE: Way.SLIPS}
    cases = [
        (past.draft(ways={HEAD: Way.AGREED}, nominees=rivals), {HEAD: OneNomineeAgreed}),
        (past.draft(ways={HEAD: Way.UNANIMOUS, DEPUTY: Way.AGREED}), {DEPUTY: DeputyAgreedAlone}),
        (past.draft(nominees=both), {DEPUTY: SameUnitTwice}),
        (past.draft(ways=slips, slips={TABLE: {YES: 6, "u3": 1}}), {TABLE: CountsDoNotAddUp}),
        (past.draft(ways=slips, slips={TABLE: {YES: 5}}), {TABLE: TooFewToVote}),
        (past.draft(ways={HEAD: Way.UNANIMOUS}, absent=past.units[5:]), {HEAD: TooFewToVote}),
    ]

    assert [list_obstacles(past, draft) for draft, _ in cases] == [why for _, why in cases]
    with pytest.raises(SameUnitTwice):
        past.send(past.draft(nominees=both))


def test_votes_are_refused_once_the_members_have_changed(flat):
    past = PastConference(flat)
    past.leaves("Bảo hiểm", date(2026, 12, 16))

    assert list_obstacles(past, past.draft(ways={HEAD: Way.UNANIMOUS})) == {HEAD: MembersChanged}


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
