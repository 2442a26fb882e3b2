"""Once the units have been asked, only a passed vote or a second office settles a matter."""

import pytest

from handlers.toolkit.i18n import translator
from models.criteria.actions import add_version
from models.criteria.tables import CriteriaSet, SetState
from models.people.refusals import RequestOutdated
from models.people.tables import Cluster, ConsentRequest, Office, OfficeTerm
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.rules.motion import MotionKind
from tests.honours.honour_years import edit_honours, list_proposed, reach_honours
from tests.meetings.meetings import living
from tests.voting.conference.criteria_helpers import make_table
from tests.voting.corrections.repair_helpers import (
    DISTINCT,
    YES,
    close,
    confirm_from_home,
    join_deputy,
    pass_honours,
    propose_without_vote,
)
from tests.voting.corrections.table_votes_helpers import FIVE_AGAINST
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.sessions import SessionDriver
from tests.year.next_year_helpers import finish_year

OPEN = "Mở biểu quyết"
ADDED = "Đã bổ sung đề nghị khen thưởng năm 2026"


async def open_vote_on_honours(stage):
    stage.do(lambda session: edit_honours(session, lambda _honours: []))
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "honour_level", "province"))
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", OPEN)
    await review.let_clock_count()
    await order_vote(head, "Khen thưởng", OPEN)
    return head, review


@pytest.mark.in_ci
async def test_honours_of_a_void_vote_wait_for_a_second_office_and_all_are_told(either_stage):
    stage = either_stage
    deputy = await join_deputy(stage)
    member = await stage.joins("Bảo hiểm")
    head, review = await open_vote_on_honours(stage)
    await review.let_clock_count(*FIVE_AGAINST)

    await head.tap_data("honours.making:1:2026")
    assert "đã đưa ra biểu quyết, nhưng các đề nghị này chưa được thông qua" in head.card
    await head.tap("Xin xác nhận")
    assert list_proposed(stage) == []

    await confirm_from_home(deputy)
    assert [rank for rank, _ in list_proposed(stage)] == [1, 2, 3, 3]
    assert sum(ADDED in text for text in member.texts) == 1


async def test_a_vote_that_was_cancelled_before_any_ballot_has_asked_nobody(stage):
    member = await stage.joins("Bảo hiểm")
    head, review = await open_vote_on_honours(stage)
    review.by(cancel_votes, [motion.id for motion in review.running], "Mở nhầm")

    await head.tap_data("honours.making:1:2026")
    await head.tap("ghi vào hồ sơ")

    assert (len(list_proposed(stage)), stage.rows(ConsentRequest)) == (4, [])
    assert not any(ADDED in text for text in member.texts)


async def test_a_further_honour_after_the_closing_waits_for_a_second_office(stage):
    hall = await pass_honours(stage)
    await close(hall)
    flag = hall.votes.motion(2).subject["honour"]

    await propose_without_vote(hall.phone, hall.votes.unit("Hải quan"), flag)

    assert (len(list_proposed(stage)), len(stage.rows(ConsentRequest))) == (3, 1)


@pytest.mark.parametrize(("route", "proposed"), [("honours.made", 4), ("honours.pick", 3)])
async def test_a_stored_request_is_refused_with_a_sentence_if_its_route_has_gone(
    stage, route, proposed
):
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    flag = hall.votes.motion(2).subject["honour"]
    await propose_without_vote(hall.phone, hall.votes.unit("Hải quan"), flag)

    def store_under_route(session):
        request = session.get_one(ConsentRequest, 1)
        repeat = request.details["repeat"] | {"route": route}
        request.details = request.details | {"repeat": repeat}

    stage.do(store_under_route)
    await confirm_from_home(deputy)

    assert len(list_proposed(stage)) == proposed
    assert (RequestOutdated().describe(translator("vi")) in living(deputy)) is (proposed == 3)


def waive_lesser_votes(honours):
    flag, *lesser = ({**honour, "needs_grade": None} for honour in honours)
    return [flag, *({**honour, "needs_ballot": False} for honour in lesser)]


async def test_what_the_table_gives_by_rank_needs_no_second_office(stage):
    hall = await reach_honours(stage, waive_lesser_votes, DISTINCT)
    await hall.follow("Mở bình xét")
    await hall.vote(*YES)
    await hall.follow("Đề nghị")

    assert (len(list_proposed(stage)), stage.rows(ConsentRequest)) == (4, [])


async def test_the_head_cannot_break_a_tie_that_was_put_to_the_units(stage):
    def waive_all_votes(honours):
        return [{**honour, "needs_grade": None, "needs_ballot": False} for honour in honours]

    hall = await reach_honours(stage, waive_all_votes, (100, 100, 98, 97, 96, 95, 94, 93))
    await hall.follow("Mở bình xét")
    [choice] = hall.open_motions
    rejected, favoured = choice.options
    hall.votes.cast_all(choice.id, *[favoured["key"]] * 5)
    await hall.votes.run_out(choice.id)

    flag = choice.subject["honour"]
    await hall.show()
    await propose_without_vote(hall.phone, rejected["unit_id"], flag)

    assert (list_proposed(stage), len(stage.rows(ConsentRequest))) == ([], 1)


@pytest.mark.in_ci
@pytest.mark.parametrize("is_asked", [True, False])
async def test_naming_a_head_after_a_void_election_waits(stage, is_asked):
    head = await stage.head()
    finish_year(stage, elected=None)
    votes = SessionDriver(stage)
    election = votes.add(
        MotionKind.HEAD, options=votes.unit_options("Thuế"), subject={"year": 2027}
    )
    if is_asked:
        votes.open(election)
        votes.cast_all(election, *FIVE_AGAINST)
        await votes.run_out(election)

    await head.tap_data(f"handover.name:1:2026:{votes.unit('Kho bạc')}")

    terms = stage.rows(OfficeTerm, cluster_id=1, office=Office.HEAD)
    assert (len(terms), len(stage.rows(ConsentRequest))) == ((1, 1) if is_asked else (2, 0))


@pytest.mark.parametrize("is_asked", [True, False])
async def test_adopting_changed_criteria_after_a_void_vote_waits(stage, is_asked):
    head = await stage.head()
    votes = SessionDriver(stage)
    stage.do(lambda session: add_version(session, 1, make_table("Bảng mới"), stage.clock()))
    if is_asked:
        motion_id = votes.add(subject={"criteria": 2027})
        votes.open(motion_id)
        votes.cast_all(motion_id, *FIVE_AGAINST)
        await votes.run_out(motion_id)

    [draft] = stage.rows(CriteriaSet, year=2027)
    await head.tap_data(f"criteria.adopt:{draft.id}:{draft.stamp}")

    [table] = stage.rows(CriteriaSet, year=2027)
    assert (table.state is SetState.DRAFT) == is_asked
    assert len(stage.rows(ConsentRequest)) == is_asked
