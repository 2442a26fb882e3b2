"""The chair's work in Zalo: a quick vote, the score table, and hands by the units' numbers."""

from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.rules.motion import MotionKind, Option, VotingForm
from models.voting.tables import Motion, MotionState
from tests.scoring.way import PeriodDriver
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def test_a_quick_vote_goes_from_its_question_to_the_count_by_two_verbs(stage):
    (head,), sitting = await join_without_page(stage, "Cục Thuế"), SessionDriver(stage)

    assert await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu, hạn 17h thứ sáu") == (
        "Góp quỹ cụm 2 triệu\n\n"
        "Đồng ý · Không đồng ý · Không có ý kiến\n"
        "Hạn 17:00 thứ Sáu 13/11. "
        "Thông qua khi có ít nhất 6/8 đơn vị bỏ phiếu và 5 đơn vị đồng ý.\n\n"
        "A. Sửa câu hỏi\nB. Đổi hạn\nC. Thêm\n\n"
        "Nhắn MỞ để mở biểu quyết công khai."
    )

    await head.send("mở")
    [motion] = stage.rows(Motion)
    sitting.cast_all(motion.id, *["yes"] * 8)
    await notified(stage)

    assert head.last.endswith(
        "Cả 8 đơn vị đã bỏ phiếu: Góp quỹ cụm 2 triệu\n\nNhắn CHỐT để kiểm phiếu."
    )

    await head.send("chốt")

    assert sitting.motion(motion.id).state is MotionState.CLOSED


async def test_the_score_table_has_few_options_and_its_result_is_told_once(stage):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    Room(stage, "Thống kê")
    await notified(stage)
    await chair.send("menu")
    await chair.choose("Điều hành")
    table = await chair.choose("Trình bảng điểm")

    assert table.startswith("✅ Đã trình bảng điểm.\n\nBảng điểm (bước 2/6)\n\n1. ")
    assert "\n2. " in table
    assert table.count("· hạng 1") == 8
    assert "\n9. ⚠️ Đơn vị vắng" in table
    assert "Muốn sửa điểm, nhắn như: " in table
    assert table.endswith("\n\nA. Thêm\n\nNhắn MỞ để mở biểu quyết thông qua bảng điểm.")
    assert "Màn chiếu" not in table
    assert "Hình thức" not in await chair.choose("Điện thoại")
    assert "Hình thức: Giơ tay." in await chair.send("giơ tay")
    assert (await chair.send("mở")).startswith("✅ Đã mở biểu quyết.")

    await chair.choose("giơ tay đồng ý")
    await notified(stage)

    assert sum("để kiểm phiếu" in text for text in chair.received) == 1

    await chair.choose("Kiểm phiếu")
    await notified(stage)
    await chair.send("tiếp tục")

    assert sum("7/8" in text and "đạt" in text for text in chair.received) == 1


async def ask_for_candidates(stage):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    room = Room(stage)
    options = (Option("o1", "Huế"), Option("o2", "Vinh"))
    motion = room.add(MotionKind.CHOICE, VotingForm.OPEN, options=options)
    room.open()
    await notified(stage)
    await chair.send("menu")
    await chair.choose("Điều hành")
    await chair.choose("Ghi giơ tay")
    return chair, room, motion


async def test_hands_are_asked_once_for_each_candidate_and_read_back(stage):
    chair, room, motion = await ask_for_candidates(stage)

    assert "Đơn vị nào giơ tay “Huế”?\n1. " in chair.last
    assert chair.last.count("Kho bạc") == 1

    await chair.send("1 3 4")
    await chair.send("ok")

    assert room.list_marks(motion) == {}
    assert "Đơn vị nào giơ tay “Vinh”?" in await chair.send("ghi 1")

    await chair.send("tất cả")

    assert "để kiểm phiếu." in await chair.send("ghi 2")
    assert [marks for _, marks in sorted(room.list_marks(motion).items())] == [
        ["o1"] if number in (1, 3, 4) else ["o2"] for number in range(1, 9)
    ]


async def test_a_late_or_doubled_message_enters_no_hand_for_the_next_candidate(stage):
    chair, room, motion = await ask_for_candidates(stage)
    await chair.send("1 3")
    await chair.send("1 3")
    late = [chair.write(text) for text in ("ghi 1", "1 3", "ghi 1")]
    await stage.later(seconds=1)
    await chair.deliver(*late)
    for text in ("ghi 1", "1 3"):
        await chair.send(text)

    assert "(trước đó: Huế)" in chair.last
    assert [*room.list_marks(motion).values()] == [["o1"], ["o1"]]


async def reach_nomination(stage):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    room = Room(stage)
    await notified(stage)
    await chair.send("menu")
    assert "Giới thiệu đơn vị nào" in await chair.choose("Điều hành")
    return chair, room


async def test_a_units_name_nominates_it_also_when_sent_twice(stage):
    chair, room = await reach_nomination(stage)
    for other in ("Hải quan?", "điểm của Hải quan", "đơn vị 2", "không Hải quan"):
        await chair.send(other)
        await chair.send("menu")
        await chair.choose("Điều hành")
    assert stage.rows(Motion) == []

    await chair.send("bên Hải quan")
    await chair.send("bên Hải quan")

    [motion] = stage.rows(Motion)
    assert list(list_unit_ids_on_ballot(motion)) == [room.unit("Hải quan")]


async def test_the_label_of_a_folded_act_brings_its_read_back(stage):
    chair, _ = await reach_nomination(stage)

    assert "A. Thêm" in await chair.send("bỏ qua")
    assert (await chair.send("bỏ qua bước này")).endswith("Nhắn CHỐT để xác nhận.")
    assert (await chair.send("chốt")).startswith("Đã bỏ qua bước")
