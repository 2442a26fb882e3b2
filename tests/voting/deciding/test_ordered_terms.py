"""An order's secrecy, deadline and units reach the decision that is picked. Model-written."""

from dataclasses import replace
from datetime import datetime, timedelta

from handlers.intents.commands.vote_terms import read_ordered_terms
from handlers.intents.facts import Facts
from handlers.toolkit.route import decode_moment
from models.shared.dates import ZONE
from models.voting.queries.motion import list_unit_ids_on_ballot
from tests.intents.turns import with_turn
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote

OPEN = "Mở biểu quyết"
FRIDAY = datetime(2026, 11, 13, 17, tzinfo=ZONE)


async def type_order(head, text, *labels):
    await order_vote(head)
    await head.send(text)
    for label in labels:
        await head.tap(label)


async def test_terms_are_read_anywhere_in_an_order(stage):
    head = await stage.head()
    orders = {
        "bau cum truong, phieu kin nhe": (True, 0, None),
        "Elect the head. Secret ballot, deadline 17:00 13/11": (True, 0, FRIDAY),
        "bầu cụm trưởng, không cần bỏ phiếu kín": (False, 0, None),
        "bình xét trong 15 phút, đừng hiện tên": (True, 15, None),
        "cho ý kiến trước 17h ngày 13/11 để tôi báo cáo": (False, 0, FRIDAY),
        "bình xét cờ, chiều thứ sáu chốt": (False, 0, FRIDAY),
        "thông qua bảng điểm cho hội nghị 13/11": (False, 0, None),
        "thông qua bảng điểm, hạn 1/11": (False, 0, None),
        "thông qua bảng điểm trong 999999999999 phút": (False, 0, None),
    }

    def read_order(turn, text):
        terms = read_ordered_terms(Facts(replace(turn, text=text)))
        return bool(terms.secrecy), terms.minutes, decode_moment(terms.until)

    assert with_turn(stage, head, lambda turn: {x: read_order(turn, x) for x in orders}) == orders


async def test_an_election_opens_with_the_ordered_units_and_deadline(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    order = "/vote Bầu kín Kho bạc hoặc Hải quan thay Cục Thuế, hạn 17h thứ sáu"
    await type_order(head, order, "Bầu Cụm", OPEN)

    [motion] = review.running
    assert (motion.form, motion.closes_at) == ("secret", FRIDAY)
    assert list_unit_ids_on_ballot(motion) == {review.unit("Kho bạc"), review.unit("Hải quan")}


async def test_a_nominee_for_deputy_stands_only_for_that_office(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await type_order(head, "bầu Kho bạc làm cụm phó", "Bầu Cụm")
    assert "Bầu Cụm trưởng trước, xong mới bầu Cụm phó." in head.card
    assert OPEN not in head.buttons

    await head.tap("Hải quan")
    await head.tap(OPEN)
    await review.let_clock_count()
    await type_order(head, "bầu Kho bạc làm cụm phó", "Bầu Cụm phó", OPEN)
    [motion] = review.running
    assert list_unit_ids_on_ballot(motion) == {review.unit("Kho bạc")}


async def test_a_secret_vote_on_the_table_is_on_paper(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await type_order(head, "mở bỏ phiếu kín", "Thông qua", OPEN)

    assert [motion.form for motion in review.running] == ["paper"]


async def test_ordered_minutes_outlive_a_change_of_honours_and_run_from_the_opening(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", OPEN)
    await review.let_clock_count()
    change = ("Khen thưởng", "Sửa danh sách", "Kho bạc", "Cờ thi đua")
    await type_order(head, "/vote tặng cờ trong 15 phút", *change)
    await stage.later(minutes=3)
    await head.tap(OPEN)

    assert {vote.closes_at - vote.opened_at for vote in review.running} == {timedelta(minutes=15)}


async def test_a_term_that_cannot_apply_is_named(stage):
    head = await stage.head()
    RemoteReview(stage)
    await type_order(head, "/vote bảng điểm, hạn 1/11", "Thông qua")
    assert "Đồng chí có ghi “hạn 1/11”" in head.card

    await type_order(head, "/vote trừ điểm Kho bạc, phiếu kín", "một đơn vị")
    assert "Đồng chí có ghi “phiếu kín”" in head.card
