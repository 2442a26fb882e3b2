"""In a vote by phone, no screen of the chair offers to vote for the silent units."""

import pytest

from models.voting.actions.conferences.voting_method import remember_manner
from models.voting.rules.voting_method import Manner
from tests.meetings.meetings import living
from tests.voting.casting.hands_helpers import open_named

pytestmark = pytest.mark.by_page_too


@pytest.mark.parametrize("by_hands", [False, True])
async def test_agreement_for_the_rest_is_offered_only_in_a_show_of_hands(stage, by_hands):
    head, _, room, motion = await open_named(stage, by_hands=by_hands)
    room.cast(motion, "Cục Thuế", "yes")
    room.by(remember_manner, room.cluster_id, Manner.HANDS)  # for the next vote

    for route in (f"chair.show:{room.meeting.id}", f"voting.show:{motion}"):
        await head.tap_data(route)

        assert any("giơ tay đồng ý" in label for label in head.buttons) is by_hands
        assert ("Nhắc đơn vị chưa bỏ phiếu" in head.buttons[0]) is not by_hands


async def test_in_a_show_of_hands_the_count_asks_for_the_exceptions(stage):
    head, _, room, motion = await open_named(stage, by_hands=True)
    await head.send("kiểm phiếu")

    assert "chưa ghi xong giơ tay" in living(head)

    await head.send("Hải quan không đồng ý")

    assert room.list_marks(motion) == {}

    await head.tap("Ghi như trên")
    marks = room.list_marks(motion)

    assert marks.pop(room.unit("Hải quan")) == ["no"]
    assert list(marks.values()) == [["yes"]] * 7


@pytest.mark.parametrize(
    ("by_hands", "against", "is_read_back"),
    [(True, "4", True), (False, "4", False), (True, "x", False)],
)
async def test_only_a_show_of_hands_has_a_read_back(stage, by_hands, against, is_read_back):
    head, _, _, motion = await open_named(stage, by_hands=by_hands)
    await head.tap_data(f"hands.divided:{motion}:2:{against}")

    assert ("Ghi như trên" in head.buttons) is is_read_back
