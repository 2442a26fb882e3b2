"""How a sheet and its appraisal read in Zalo."""

from datetime import timedelta

import pytest

from models.scoring.tables import Evidence, Submission
from tests.documents.sample_files import picture
from tests.scoring.sheets.parts_helpers import adopt_free_table, read_answers
from tests.scoring.sheets.sheet_helpers import by_parts
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

GO_ON = "Còn mục nào chưa đủ thì nhắn số mục; nếu không, nhắn ĐẠT HẾT"


async def open_first_list(stage, chat):
    by_parts(stage)
    await chat.send("menu")
    return await chat.choose("tự chấm điểm")


async def at_first_list(stage):
    (chat,) = await join_without_page(stage, "Kho bạc")
    stage.open_period()
    await notified(stage)
    await open_first_list(stage, chat)
    return chat


async def test_a_list_is_sent_once_and_an_item_takes_a_line(stage):
    adopt_free_table(stage, [2, 4])
    chat = await at_first_list(stage)

    assert "\n4. Nội dung thi đua 4: 10\n" in await chat.send("ĐẠT HẾT")
    assert chat.last.endswith("nhắn số của mục đó.\n\nA. Thêm")
    assert (await chat.send("4")).splitlines()[0] == (
        "P2.4 Nội dung thi đua 4 (tối đa 10 điểm): được bao nhiêu điểm?"
    )
    assert await chat.send("3") == f"✓ P2.4: 3/10 điểm. {GO_ON} 2."
    assert await chat.send("P2.1=9") == f"✓ P2.1: 9/10 điểm. {GO_ON} 2."
    assert "ví dụ B.1" in await chat.send("dat het")

    check = await chat.send("không có")

    assert "Chưa đủ điểm · P2.4 (3/10), P2.1 (9/10)" in check
    assert not stage.rows(Submission)

    receipt = await chat.send("nộp")

    assert receipt.startswith("✅ Đã nộp")
    assert stage.rows(Submission)[0].receipt in receipt
    assert max(len(check), len(receipt)) < 350


async def test_a_level_that_is_chosen_by_letter_takes_a_line_too(stage):
    chat = await at_first_list(stage)
    await chat.send("2.1")

    assert (await chat.choose("Hoàn thành tốt")).endswith(f"50/60 điểm. {GO_ON}.")

    await chat.send("đạt hết")

    assert read_answers(stage)["I.2.1"] == {"tier": 2}
    assert len(read_answers(stage)) == 7


@pytest.mark.parametrize("text", ["A", "B", "ok"])
async def test_a_stray_reply_to_a_saved_item_changes_nothing(stage, text):
    chat = await at_first_list(stage)
    await chat.send("2.1")
    await chat.choose("Hoàn thành tốt")
    await chat.send(text)

    assert read_answers(stage) == {"I.2.1": {"tier": 2}}


async def test_a_list_that_was_not_read_is_sent_before_the_rest_is_claimed(stage):
    adopt_free_table(stage, [2, 4])
    chat = await at_first_list(stage)

    assert "\n4. Nội dung thi đua 4: 10" in await chat.send("P2.1=9")


async def test_a_photo_after_a_saved_item_becomes_its_evidence(stage):
    adopt_free_table(stage, [2, 4])
    chat = await at_first_list(stage)
    for text in ("đạt hết", "4", "3"):
        await chat.send(text)
    await chat.send("", picture())
    await chat.send("4")

    assert [piece.code for piece in stage.rows(Evidence)] == ["P2.4"]


async def test_an_appraisal_is_read_back_with_its_change_before_it_is_sent(stage):
    adopt_free_table(stage, [2, 4])
    head, unit = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    way = PeriodDriver(stage)
    await notified(stage)
    await open_first_list(stage, unit)
    for text in ("đạt hết", "đạt hết 2", "không có", "nộp"):
        await unit.send(text)
    stage.clock.advance(timedelta(days=30))
    way.close()
    await notified(stage)
    await head.send("thẩm định")

    assert "Muốn sửa điểm, nhắn như: P1.1=9 vì" in await head.choose("Kho bạc")

    await head.send("P2.4=7 vì thiếu hồ sơ")
    saved = await head.send("lưu")

    assert saved.startswith("✅ Đã lưu P2.4: 10 → 7")
    assert "thiếu hồ sơ" in saved
    assert saved.endswith("Nhắn DUYỆT 1 để công nhận bảng này.")
    assert (await head.send("duyệt 1")).startswith("✅ Đã công nhận và đang gửi kết quả")

    await notified(stage)

    assert "10 → 7 · thiếu hồ sơ" in unit.last

    await unit.choose("Xem kết quả")

    assert "giải trình" in await unit.choose("P2.4")


async def test_a_photos_caption_names_an_item_by_its_number_in_the_list(stage):
    adopt_free_table(stage, [4, 4])
    chat = await at_first_list(stage)
    await chat.send("ĐẠT HẾT")
    await chat.send("mục 4", picture())

    assert [evidence.code for evidence in stage.rows(Evidence)] == ["P2.4"]


@pytest.mark.parametrize(("size", "yes"), [(12, "yes"), (130, "đúng")])
async def test_the_rest_of_a_long_table_is_read_back_as_a_count(stage, size, yes):
    adopt_free_table(stage, [size] * 3)
    chat = await at_first_list(stage)
    shortfalls = [f"P{part}.{row} được 7" for part in (1, 2, 3) for row in (2, 5, 11)]

    proposal = await chat.send(", ".join([*shortfalls, "còn lại đạt hết"]))
    assert proposal.count("7/10") == 9
    assert f"{3 * size - 9} mục khác: đủ điểm" in proposal
    assert "10/10" not in proposal
    assert read_answers(stage) == {}

    await chat.send(yes)
    points = [float(answer["actual"]) for answer in read_answers(stage).values()]
    assert sum(points) == 30 * size - 27


async def test_all_met_in_other_words_is_not_called_the_same_message(stage):
    adopt_free_table(stage, [2, 4])
    chat = await at_first_list(stage)
    await chat.send("các phần còn lại đạt hết")
    reply = await chat.send("đạt hết")

    assert "; lần này không làm gì thêm." in reply
    assert "ĐẠT HẾT 2" in reply
    assert len(read_answers(stage)) == 2
