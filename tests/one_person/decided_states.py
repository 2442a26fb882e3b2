"""Clusters whose units have decided something that the head, or a deputy in the chair, dislikes."""

from datetime import date, timedelta
from typing import NamedTuple

from bot.jobs.unattended_votes import settle_unattended_votes
from models.criteria.actions import add_version, adopt_draft, copy_last_adopted_table
from models.meetings.actions.start_now import (
    mark_all_units_present,
    mark_units_present,
    start_meeting,
)
from models.meetings.rules import MeetingField
from models.people.tables import Cluster
from models.scoring.actions.period import return_sheet
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.shared.dates import get_local_date
from models.voting.actions.conferences.acting_chair import take_chair
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from tests.honours.honour_years import edit_honours, reach_honours
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.scoring.way import PeriodDriver
from tests.voting.conference.criteria_helpers import decide_criteria, edit_newest, make_table
from tests.voting.conference.sitting_helpers import score_units
from tests.voting.corrections.repair_helpers import (
    DISTINCT,
    NO,
    YES,
    begin_election,
    close,
    elect,
    elect_on_paper,
    join_deputy,
)
from tests.voting.corrections.table_votes_helpers import FIVE_AGAINST, Review
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver
from tests.voting.witnesses import witness_hands
from tests.voting.write_up.write_up_helpers import PastConference

PAPER_SHEET = 8
CHAIRING = ("voting.conference", "voting.chair_screen")
RUNNING_VOTES = ("voting.open_votes", "voting.voters")


async def elect_another_unit_in_secret(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)


async def defeat_her_and_begin_the_new_term(stage):
    await elect_another_unit_in_secret(stage)
    stage.clock.advance(date(2027, 1, 4) - get_local_date(stage.clock()))


async def elect_another_unit_by_hands(stage):
    hall, motion_id = await _open_show_of_hands(stage, "Kho bạc")
    hall.votes.by(enter_remaining_hands, motion_id, ["yes"])
    hall.votes.count_or_ask(motion_id)
    assert await witness_hands(stage) == [motion_id]
    await close(hall)


async def raise_five_hands_against_her(stage):
    hall, motion_id = await _open_show_of_hands(stage, "Thuế")
    for unit_id, _ in hall.votes.units()[-5:]:
        hall.votes.by(enter_hand, motion_id, unit_id, ["no"])


async def _open_show_of_hands(stage, candidate):
    hall = await begin_election(stage)
    await hall.tap(candidate, "Giơ tay")
    await hall.tap(hall.action)
    (motion,) = hall.open_motions
    return hall, motion.id


async def lock_table_and_refuse_her_honour(stage):
    hall = await reach_honours(stage, percents=DISTINCT)
    await hall.follow("Mở bình xét")
    for motion, choices in zip(hall.open_motions, (NO, YES, YES), strict=True):
        hall.votes.cast_all(motion.id, *choices)
        hall.votes.close_early(motion.id)


async def approve_table_that_is_still_open(stage):
    review = Review(stage)
    review.decide(review.open_vote())


async def adopt_criteria_and_submit_sheets(stage):
    votes = SessionDriver(stage)
    PeriodDriver(stage).submit_all(but=range(5))
    draft = votes.by(copy_last_adopted_table, votes.cluster_id, 2027)
    motion_id = votes.add(subject={"criteria": 2027})
    votes.open(motion_id)
    votes.cast_all(motion_id, *YES)
    votes.close_early(motion_id)
    votes.by(adopt_draft, draft.id)


async def change_paper_sheet_and_reject_revised_criteria(stage):
    review = Review(stage)
    assert review.way.sheet_id == PAPER_SHEET
    review.enter_sheet()
    review.vote_on_paper_total("1000")
    decide_criteria(review, YES)
    edit_newest(review)
    decide_criteria(review, NO, is_revote=True)


async def reject_table(stage):
    review = Review(stage)
    review.decide(review.open_vote(), "no")


async def reject_criteria(stage):
    votes = SessionDriver(stage)
    stage.do(lambda session: add_version(session, 1, make_table("Bảng mới"), stage.clock()))
    decide_criteria(votes, NO)


async def elect_a_unit_that_never_joined(stage):
    """The tellers agree on a paper count, and the clock closes it."""
    await join_deputy(stage)
    elect_on_paper(SparseSitting(stage), "Kho bạc")
    stage.clock.advance(timedelta(days=1))
    await settle_unattended_votes(stage.app.database, stage.clock)


async def reject_table_without_a_meeting(stage):
    await _decide_from_afar(RemoteReview(stage), NO, "Thông qua")


async def vote_against_table_that_is_not_counted_yet(stage):
    """Five of eight have said no, one short of the quorum, and objections have ended."""
    review = RemoteReview(stage)
    await order_vote(await stage.head(), "Thông qua", "Mở biểu quyết")
    review.cast_all(review.running[0].id, *FIVE_AGAINST)
    review.by(end_timer, review.way.period_id, Timer.OBJECTIONS)


async def vote_against_table_without_a_quorum(stage):
    await _decide_from_afar(RemoteReview(stage), FIVE_AGAINST, "Thông qua")


async def submit_sheet_that_she_returns(stage):
    review = RemoteReview(stage)
    due_at = stage.clock() + timedelta(days=3)
    review.by(return_sheet, review.way.sheet_of("Kho bạc"), "Thiếu minh chứng", due_at)


async def refuse_honours_and_elect_another_unit_without_a_meeting(stage):
    review = RemoteReview(stage)
    await _decide_from_afar(review, YES, "Thông qua")
    await _decide_from_afar(review, NO, "Khen thưởng")
    await _decide_from_afar(review, YES, "Bầu", "Kho bạc")


async def vote_against_honours_and_her_without_a_quorum(stage):
    stage.do(lambda session: edit_honours(session, lambda _honours: []))
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "honour_level", "province"))
    review = RemoteReview(stage)
    await _decide_from_afar(review, YES, "Thông qua")
    await _decide_from_afar(review, FIVE_AGAINST, "Khen thưởng")
    await _decide_from_afar(review, FIVE_AGAINST, "Bầu", "Thuế")


async def begin_empty_meeting_during_election_from_afar(stage):
    """Her unit leads, and two units have until tomorrow."""
    review = RemoteReview(stage)
    meeting = Gathering(stage)
    await _decide_from_afar(review, YES, "Thông qua")
    await order_vote(await stage.head(), "Bầu", "Thuế", "Mở biểu quyết")
    review.cast_all(review.running[0].id, *["yes"] * 5, "no")
    meeting.by(start_meeting, meeting.id)
    meeting.by(mark_units_present, meeting.id, {meeting.unit("Cục Thuế")})


async def decide_from_afar_before_a_meeting_that_has_passed(stage):
    await refuse_honours_and_elect_another_unit_without_a_meeting(stage)
    Gathering(stage).change({MeetingField.PLACE: "Hội trường tầng 2"})
    stage.clock.set(STARTS + timedelta(days=3))


async def write_up_another_head(stage):
    """A unit has confirmed her write-up of the hands."""
    conference = PastConference(stage)
    conference.record()


async def let_deputy_take_chair(stage):
    deputy = await stage.joins(DEPUTY)
    score_units(stage).open()
    _seat_deputy(stage)
    return deputy


async def approve_table_and_let_deputy_take_chair(stage):
    stage.do(lambda session: edit_honours(session, lambda _honours: []))
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "honour_level", "province"))
    deputy = await stage.joins(DEPUTY)
    await _decide_from_afar(RemoteReview(stage), YES, "Thông qua")
    _seat_deputy(stage)
    return deputy


def _seat_deputy(stage):
    meeting = Gathering(stage)
    SessionDriver(stage, meeting_id=meeting.id).everybody_joins()
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)
    meeting.by(mark_all_units_present, meeting.id, who=DEPUTY)


async def _decide_from_afar(review, marks, *labels):
    await order_vote(await review.stage.head(), *labels, "Mở biểu quyết")
    await review.let_clock_count(*marks)


class Sweep(NamedTuple):
    """A screen that shows a decision, its subject's packages, and writes that must get tried."""

    entrance: str
    packages: tuple[str, ...]
    routes: set[str]


DECIDED_STATES = {
    elect_another_unit_in_secret: [
        Sweep(
            "results.show:1",
            ("voting.corrections", "voting.casting"),
            {"revote.open", "ballot.cast"},
        ),
    ],
    defeat_her_and_begin_the_new_term: [
        Sweep("agenda.list:1", ("voting.preparing.agenda", *RUNNING_VOTES), {"agenda.make"}),
    ],
    elect_another_unit_by_hands: [
        Sweep("chair.show:1", (*CHAIRING, "voting.corrections"), {"chair.reopen"}),
    ],
    raise_five_hands_against_her: [
        Sweep("voting.show:1", (*RUNNING_VOTES, "voting.casting"), {"voting.void", "hands.set"}),
    ],
    lock_table_and_refuse_her_honour: [
        Sweep(
            "ranking.show:1",
            ("scoring.score_table", "voting.conference.score_votes"),
            {"agreeing.request", "scores.vote"},
        ),
        Sweep("honours.show:1:2026", ("honours",), {"honours.withdraw"}),
    ],
    adopt_criteria_and_submit_sheets: [
        Sweep("period.manage:1", ("scoring.period_changes",), {"period.cancelled"}),
        Sweep("decide.list:1", ("voting.deciding",), {"decide.present", "decide.open"}),
    ],
    reject_table: [
        Sweep("ranking.show:1", ("scoring.score_table",), {"agreeing.agreed"}),
        Sweep("decide.list:1", ("voting.deciding", "voting.corrections"), {"decide.open"}),
    ],
    reject_criteria: [Sweep("criteria.show:1:2027", ("criteria",), {"criteria.adopt"})],
    elect_a_unit_that_never_joined: [
        Sweep("people.unit:1:3", ("people.units",), {"units.change"}),
    ],
    approve_table_that_is_still_open: [
        Sweep("ranking.show:1", ("scoring.score_table",), {"agreeing.agreed"}),
    ],
    change_paper_sheet_and_reject_revised_criteria: [
        Sweep(f"proxy.show:{PAPER_SHEET}", ("scoring.sheets.on_behalf",), {"proxy.remove"}),
        Sweep("criteria.show:1:2027", ("criteria",), {"criteria.adopt"}),
    ],
    reject_table_without_a_meeting: [
        Sweep(
            "decide.show:1:2026:TK:table",
            ("voting.deciding", "voting.corrections"),
            {"decide.open", "revote.reason"},
        ),
        Sweep("ranking.show:1", ("scoring.score_table",), {"agreeing.agreed"}),
    ],
    vote_against_table_that_is_not_counted_yet: [
        Sweep("agreeing.agreed:1", (), set()),  # a button from before the vote
        Sweep("voting.show:1", RUNNING_VOTES, {"voting.void"}),
    ],
    vote_against_table_without_a_quorum: [
        Sweep("agreeing.next:1", ("scoring.score_table",), {"agreeing.agreed"}),
    ],
    vote_against_honours_and_her_without_a_quorum: [
        Sweep("honours.show:1:2026", ("honours",), {"honours.made"}),
    ],
    submit_sheet_that_she_returns: [
        Sweep("timer.end:1:sheets", ("scoring.score_table.stage_changes",), {"agreeing.opened"}),
    ],
    refuse_honours_and_elect_another_unit_without_a_meeting: [
        Sweep("decide.list:1", ("voting.deciding", "honours"), {"decide.open"}),
        Sweep("decide.publishing:1", ("voting.deciding",), {"decide.publish"}),
    ],
    begin_empty_meeting_during_election_from_afar: [
        Sweep("voting.show:2", RUNNING_VOTES, {"voting.void"}),
    ],
    decide_from_afar_before_a_meeting_that_has_passed: [
        Sweep("writeup.show:1:year_end:2026:1", ("write_up",), {"writeup.record"}),
    ],
    write_up_another_head: [Sweep("writeup.show:1:preparatory:2026:0", ("write_up",), set())],
    let_deputy_take_chair: [
        Sweep("chair.show:1", CHAIRING, {"chair.open", "chair.skip"}),
        Sweep("ranking.show:1", ("scoring.score_table",), set()),
    ],
    approve_table_and_let_deputy_take_chair: [
        Sweep("honours.show:1:2026", ("honours",), {"honours.plan"}),
    ],
}
"""A state returns the phone of whoever then acts alone, unless that is the head."""
