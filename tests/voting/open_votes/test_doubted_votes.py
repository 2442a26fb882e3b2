"""Before the count, the head sees whose last message left doubt about their vote."""

from models.voting.tables import Motion, MotionState, OpenVote
from tests.voting.casting.hands_helpers import open_named
from tests.voting.sessions import SessionDriver

DOUBT = "Kho bạc Nhà nước có nhắn thêm sau khi bỏ phiếu"


def doubt(stage, sitting, motion):
    key = (motion, sitting.unit("Kho bạc"))

    def flag(session):
        session.get_one(OpenVote, key).is_doubted = True

    stage.do(flag)


async def test_the_letter_the_progress_and_the_confirmation_name_the_unit(either_stage):
    stage = either_stage
    head, sitting = await stage.head(), SessionDriver(stage)
    await head.send("/bieuquyet Góp quỹ?")
    await head.tap("công khai")
    [motion] = stage.rows(Motion)
    sitting.cast_all(motion.id, *["no"] * 8)
    doubt(stage, sitting, motion.id)
    await stage.later(seconds=2)

    [letter] = [text for text in head.texts if text.startswith("Cả 8 đơn vị đã bỏ phiếu")]
    assert DOUBT in letter
    assert "đồng ý" not in letter

    for route in (f"voting.show:{motion.id}", f"voting.count:{motion.id}"):
        await head.tap_data(route)

        assert DOUBT in head.card, route
    assert sitting.motion(motion.id).state is MotionState.OPEN

    await head.tap("Kết thúc và kiểm phiếu")

    assert sitting.motion(motion.id).result["votes"]["no"] == 8


async def test_the_chair_sees_a_doubt_that_is_newer_than_her_screen(stage):
    head, _, room, motion = await open_named(stage, by_hands=True)
    room.cast(motion, "Kho bạc", "no")
    await head.tap_data(f"chair.show:{room.meeting.id}")
    await head.tap("giơ tay đồng ý")

    assert "nhắn thêm" not in head.card

    doubt(stage, room, motion)
    await head.tap("Kiểm phiếu")

    assert DOUBT in head.card
    assert room.motion(motion).state is MotionState.OPEN

    await head.tap_data(f"chair.show:{room.meeting.id}")

    assert DOUBT in head.card

    for label in ("Kiểm phiếu", "Kết thúc"):
        await head.tap(label)

    assert room.motion(motion).state is MotionState.CLOSED


async def test_an_early_request_for_the_count_names_the_doubt_and_the_missing(stage):
    head, _, room, motion = await open_named(stage)
    room.cast(motion, "Kho bạc", "no")
    doubt(stage, room, motion)
    await head.send("kiểm phiếu đi")

    assert "Chưa kiểm phiếu được" in head.card
    assert "nhắn thêm" in head.card
    assert head.buttons[0] == "Bỏ phiếu của đơn vị mình"
