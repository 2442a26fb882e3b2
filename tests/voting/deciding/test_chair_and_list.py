"""The chair's screen and the list of decisions agree on obstacles and nominees."""

from models.meetings.actions.start_now import mark_all_units_present
from models.scoring.rules.stages import Stage
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.room import call_roll


async def begin_meeting(head):
    meeting = call_roll(head.stage)
    meeting.by(mark_all_units_present, meeting.id)
    await order_vote(head)
    await head.tap_data(f"chair.show:{meeting.id}")


async def test_both_wait_for_a_sheet_that_is_still_in_time(stage):
    head = await stage.head()
    review = RemoteReview(stage, but=(7,))
    await order_vote(head, "Thông qua")
    [reason] = [line for line in head.card.splitlines() if "Bảo hiểm" in line]
    await begin_meeting(head)
    assert reason in head.card
    assert "Chốt tự chấm" not in head.buttons

    review.way.submit_all(but=tuple(range(7)))
    await head.tap_data("chair.show:1")
    for label in ("Chốt tự chấm", "Chốt tự chấm", "Trình bảng điểm"):
        await head.tap(label)
    assert stage.period().stage is Stage.REVIEW


async def test_the_chairs_screen_follows_a_vote_that_was_opened_from_afar(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    await begin_meeting(head)

    await head.tap("Đồng ý")

    assert len(review.open_votes(review.running[0].id)) == 1


async def test_both_list_the_same_units_for_an_election(stage):
    head = await stage.head()
    await begin_meeting(head)
    units = head.buttons[:8]
    await order_vote(head, "Bầu")

    assert head.buttons[:8] == units
    assert units[-1] == "Cục Thuế"
