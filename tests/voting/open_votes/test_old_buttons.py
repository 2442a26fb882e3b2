"""No button offers a count that is over, and no two votes have the same button."""

from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion
from tests.voting.sessions import SessionDriver


def list_routes(phone):
    keyboards = (post.data.get("reply_markup", {}) for post in phone.posts)
    rows = (row for keyboard in keyboards for row in keyboard.get("inline_keyboard", []))
    return [button.get("callback_data") for row in rows for button in row]


async def test_the_offer_of_the_count_loses_its_button_when_the_vote_ends(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    await head.send("/bieuquyet Góp quỹ?")
    await head.tap("công khai")
    [motion] = stage.rows(Motion)
    sitting.cast_all(motion.id, *["yes"] * 8)
    await stage.later(seconds=2)
    count = f"voting.count:{motion.id}"

    assert count in list_routes(head)

    await head.tap_data(count)
    await stage.later(seconds=5)

    assert count not in list_routes(head)


async def test_home_names_the_second_of_two_open_votes(stage):
    voter = await stage.joins("Cục Hải quan")
    sitting = SessionDriver(stage)
    for title in ("Góp quỹ", "Tổ chức hội thao"):
        sitting.open(sitting.add(form=VotingForm.OPEN, title=title))
    await stage.settle()
    await voter.send("/start")

    assert voter.buttons[:2] == ["Bỏ phiếu", "Biểu quyết: Tổ chức hội thao"]
