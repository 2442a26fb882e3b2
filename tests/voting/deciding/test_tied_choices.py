"""A tied election or honour ends in its second round, and the record says how."""

import pytest

from handlers.toolkit.i18n import translator
from handlers.voting.papers.resolution import describe_votes
from handlers.voting.wording.result_sentence import state_result
from models.elections.actions.election import record_elected_term
from models.elections.rules.terms_of_office import compute_usual_term
from models.people.tables import ConsentRequest
from models.shared.dates import get_local_date
from models.shared.years import YearKind
from models.voting.queries.outcome.results import load_group_result
from models.voting.tables import Motion
from tests.honours.honour_years import edit_honours, list_proposed, reach_honours
from tests.record.record_helpers import checked
from tests.voting.corrections.repair_helpers import (
    begin_election,
    close,
    join_deputy,
    list_elected_heads,
)
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote

VI = translator("vi")
OPEN = "Mở biểu quyết"
SPLIT = [0] * 4 + [1] * 4


async def split_votes(review, *places):
    [motion] = review.running
    keys = [option["key"] for option in motion.options]
    await review.let_clock_count(*(None if place is None else keys[place] for place in places))


async def tie_election(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", OPEN)
    await review.let_clock_count()
    await order_vote(head, "Bầu", "Kho bạc", "Thêm, đổi", "Hải quan", OPEN)
    await split_votes(review, *SPLIT)
    await order_vote(head, "Bầu")
    return head, review


async def reach_tied_flag(stage):
    """Return the hall after two units that share the first rank have got four votes each."""
    hall = await reach_honours(stage, percents=(100, 100, 98, 97, 96, 95, 94, 93))
    await hall.follow("Mở bình xét")
    for motion in hall.open_motions:
        keys = [option["key"] for option in motion.options] or ["yes", "yes"]
        hall.votes.cast_all(motion.id, *(keys[place] for place in SPLIT))
    await stage.later(seconds=1)
    await hall.follow("Kiểm phiếu")
    return hall


@pytest.mark.in_ci
async def test_equal_votes_in_the_second_round_go_to_the_better_score(stage):
    stage.do(lambda session: edit_honours(session, lambda honours: honours))
    voter = await stage.joins("Thống kê")
    head, review = await tie_election(stage)
    assert "Vòng cuối: bên nhiều phiếu hơn được chọn." in head.card

    await head.tap(OPEN)
    [second] = review.running
    await voter.tap_data(f"ballot.show:{second.id}")
    assert "Khi bằng phiếu: 1) Xét theo bảng điểm đã thống nhất; 2) Bốc thăm" in voter.card
    await split_votes(review, *SPLIT)

    result = review.motion(second.id).result
    assert (result["elected"], result["decided_by"]) == ([f"u{review.unit('Kho bạc')}"], "criteria")
    assert stage.rows(ConsentRequest) == []
    assert checked(stage).startswith("ĐẠT")


async def test_the_result_and_the_minutes_say_what_broke_the_tie(stage):
    stage.do(lambda session: edit_honours(session, lambda honours: honours))
    voter = await stage.joins("Thống kê")
    head, review = await tie_election(stage)
    await head.tap(OPEN)
    [second] = review.running
    await split_votes(review, *SPLIT)
    await voter.tap_data(f"results.show:{second.id}")

    first = stage.do(lambda session: load_group_result(session, second.id - 1))
    last = stage.do(lambda session: load_group_result(session, second.id))

    tie_break = "Do bằng phiếu, kết quả được xét theo bảng điểm đã thống nhất"
    assert tie_break in voter.card.partition("Chi tiết")[0]
    assert "do bằng phiếu, xét theo bảng điểm" in state_result(last, VI)
    assert tie_break in describe_votes(last, (), VI)
    assert tie_break not in describe_votes(first, (), VI)
    assert "4/8 votes (50%)" in describe_votes(last, (), translator("en"))


@pytest.mark.in_ci
async def test_under_the_clusters_majority_it_ends_without_a_winner(stage):
    head, review = await tie_election(stage)
    assert "Vòng cuối: nếu không đạt tỷ lệ thì không chọn được ai." in head.card
    await head.tap(OPEN)
    await split_votes(review, 0, 0, 0, 0, 0, 1, 1, 1)

    await order_vote(head, "Bầu")
    assert "Giới thiệu đơn vị nào" in head.card
    for route in ("decide.publishing:1", "agreeing.next:1"):
        await head.tap_data(route)
        assert "chưa có kết quả: Bầu Cụm trưởng năm 2027" in head.card
    assert [motion.round for motion in stage.rows(Motion)] == [1, 1, 2]
    assert checked(stage).startswith("ĐẠT")


async def test_the_most_votes_win_the_flag_and_the_other_unit_is_next(stage):
    hall = await reach_tied_flag(stage)
    await hall.follow("Mở vòng")
    await hall.vote(0, 0, 0, 0, 1, 1, 1, ())

    assert [honour for rank, honour in list_proposed(stage) if rank == 1] == [
        "Cờ thi đua của UBND tỉnh"
    ]
    await hall.follow("Mở bình xét")


async def test_closing_names_a_flag_that_nobody_has_won(stage):
    hall = await reach_tied_flag(stage)
    await hall.follow("Mở vòng")
    await hall.vote(*[()] * 8)

    await hall.phone.tap_data(f"chair.show:{hall.meeting.id}:close")
    assert "chưa có kết quả: Cờ thi đua của UBND tỉnh" in hall.text


async def test_an_elected_head_keeps_the_term_until_a_new_election_has_its_winner(stage):
    await join_deputy(stage)
    hall = await begin_election(stage)
    winner = hall.votes.unit("Kho bạc")
    await hall.open_free_election()
    await hall.vote(*[f"u{winner}"] * 8)
    hall.meeting.by(
        record_elected_term,
        1,
        compute_usual_term(2026, get_local_date(stage.clock()), year_kind=YearKind.CALENDAR),
    )
    await hall.phone.tap_data(f"revote.preview:1:gone:{winner}")
    await hall.tap("Mở bầu lại")
    await hall.vote(*SPLIT)
    assert list_elected_heads(stage) == [winner]

    await hall.follow("Mở vòng")
    successor = hall.open_motions[0].options[0]["unit_id"]
    await hall.vote(*[0] * 6, 1, 1)

    assert list_elected_heads(stage) == [successor]


async def test_honours_that_a_meeting_has_skipped_go_on_after_their_tie_is_broken(stage):
    hall = await reach_honours(stage, percents=(100, 100, 98, 97, 96, 95, 94, 93))
    await close(hall)
    await stage.later(days=3)
    await order_vote(hall.phone, "Khen thưởng", OPEN)
    for motion in hall.open_motions:
        keys = [option["key"] for option in motion.options] or ["yes"]
        hall.votes.cast_all(motion.id, *[keys[0]] * 8)
    await stage.later(days=7)
    before = list_proposed(stage)

    await order_vote(hall.phone, "Khen thưởng", OPEN)
    [motion] = hall.open_motions
    hall.votes.cast_all(motion.id, *["yes"] * 8)
    await stage.later(days=7)

    assert [rank for rank, _ in before] == [1, 3]
    assert [rank for rank, _ in list_proposed(stage)] == [1, 1, 3]
