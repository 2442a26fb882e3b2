"""A photo that may be meant for two items is moved or removed in one step, on every channel."""

import pytest

from models.people.tables import Role
from models.scoring.tables import Evidence
from tests.documents.sample_files import pdf, picture
from tests.scoring.attachments.evidence_helpers import B4, at_evidence
from tests.scoring.sheets.parts_helpers import adopt_free_table, at_first_part
from tests.scoring.sheets.sheet_helpers import at_item, by_parts, go_to, sheet_of
from tests.zalo.zalo_chat_helpers import answered, at_first_item

GRADE = 5
"""I.2.1, which is answered by a choice."""
PAGES = [picture(size=(40, 40 + page)) for page in range(3)]


def list_codes(stage):
    return sorted(row.code for row in stage.rows(Evidence, removed_at=None))


async def send_pages_after_an_answer(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    for page in PAGES[:2]:
        await phone.send_photo(page, album="pages")
    return phone


@pytest.mark.by_page_too
async def test_all_pages_move_to_the_item_that_was_asked_and_back(stage):
    phone = await send_pages_after_an_answer(stage)

    assert "Đã nhận minh chứng cho I.1.1" in phone.card

    await phone.tap("Chuyển ảnh sang I.1.2")

    assert list_codes(stage) == ["I.1.2"] * 2

    await phone.tap("Chuyển ảnh sang I.1.1")

    assert list_codes(stage) == ["I.1.1"] * 2


@pytest.mark.by_page_too
async def test_a_later_page_follows_those_that_were_moved_and_moves_back_alone(stage):
    phone = await send_pages_after_an_answer(stage)
    await phone.tap("Chuyển ảnh sang I.1.2")
    await stage.later(seconds=10)
    await phone.send_photo(PAGES[2])

    assert list_codes(stage) == ["I.1.2"] * 3

    await phone.tap("Chuyển ảnh sang I.1.1")

    assert list_codes(stage) == ["I.1.1", "I.1.2", "I.1.2"]


async def test_only_what_was_just_sent_is_removed(either_stage):
    phone = await at_evidence(either_stage, 1)
    await phone.send_photo(PAGES[0])
    await phone.tap("Xong, chấm mục này")
    await phone.tap("95%")
    await phone.send_photo(PAGES[1], album="pages")
    colleague = await at_evidence(either_stage, 1, role=Role.OFFICER)
    await colleague.send("https://bao.vn/tin")
    await phone.send_photo(PAGES[2], album="pages")
    await phone.tap("Xóa 2 tệp vừa gửi")
    first, _, link, _ = either_stage.rows(Evidence)

    assert {row.id for row in either_stage.rows(Evidence, removed_at=None)} == {first.id, link.id}
    assert not any("vừa gửi" in label for label in phone.buttons)


@pytest.mark.in_ci
async def test_pages_move_together_to_an_item_that_is_typed(stage):
    phone = await at_evidence(stage, 1)
    for page in PAGES[:2]:
        await phone.send_photo(page, album="pages")
    await phone.tap("Chuyển ảnh sang mục khác")
    await phone.send("B.4")

    assert list_codes(stage) == ["B.4"] * 2


async def test_older_evidence_is_not_removed_by_one_press(stage):
    phone = await send_pages_after_an_answer(stage)
    route = phone.data("Xóa 2 tệp vừa gửi")
    await stage.later(minutes=11)
    await at_evidence(stage, 1)

    assert route not in map(phone.data, phone.buttons)


@pytest.mark.by_page_too
async def test_a_parts_list_asks_among_its_own_items(stage):
    phone = await at_first_part(stage)
    await phone.tap("Phần II")
    for page in PAGES[:2]:
        await phone.send_photo(page)
    offered = [label for label in phone.buttons if phone.data(label).startswith("filing.put")]

    assert {label.split(".")[0] for label in offered} == {"II"}
    assert list_codes(stage) == []

    await phone.tap("II.1.1")

    assert list_codes(stage) == ["II.1.1"] * 2


async def test_a_list_that_follows_an_answer_gives_the_photo_to_that_item(stage):
    phone = await at_first_part(stage)
    await go_to(phone, GRADE)
    await phone.tap(phone.buttons[0])
    await phone.send_photo(PAGES[0])

    assert list_codes(stage) == ["I.2.1"]


async def test_a_list_that_follows_an_answer_asks_what_a_document_is(stage):
    phone = await at_first_part(stage)
    await go_to(phone, GRADE)
    await phone.tap(phone.buttons[0])
    await phone.send_file("bang-da-ky.pdf", pdf())

    assert phone.buttons[0].startswith("I.2.1")
    assert list_codes(stage) == []


async def test_an_answer_that_counts_nothing_without_evidence_takes_the_photo_unasked(stage):
    phone = await at_first_part(stage)
    await go_to(phone, B4)
    await phone.send("2")
    await phone.send_photo(PAGES[0])

    assert list_codes(stage) == ["B.4"]


@pytest.mark.parametrize(
    ("is_settled", "title"), [(True, "Kiểm tra trước khi nộp"), (False, "khoản nào")]
)
async def test_after_a_bonus_is_proven_its_list_returns_only_while_open(stage, is_settled, title):
    adopt_free_table(stage, [2])
    phone = await at_first_part(stage)
    await phone.send("đạt hết")
    await phone.send("B.1=5")
    if is_settled:
        await phone.tap("Hết rồi")
    await phone.tap_data(f"evidence.show:{sheet_of(phone)}:3")
    await phone.send_photo(PAGES[0])
    await phone.tap("Xong")

    assert title in phone.card


async def test_in_zalo_a_photo_at_a_parts_list_is_filed_by_the_rows_number(stage):
    chat = await at_first_item(stage)
    by_parts(stage)
    await chat.send("quay lại")

    assert "minh chứng cho nội dung nào" in await chat.send("", PAGES[0])

    await chat.send("2.1")

    assert list_codes(stage) == ["I.2.1"]


async def test_in_zalo_a_letter_moves_an_album_and_a_word_removes_it(stage):
    chat = await at_first_item(stage)
    await chat.send("95")
    reply = await chat.deliver(*(chat.write("", page) for page in PAGES[:2]))

    assert "Đã nhận minh chứng cho I.1.1" in reply
    assert "KB" not in reply
    assert "chưa rõ đó là mục nào" not in reply

    await chat.choose("Chuyển ảnh sang I.1.2")

    assert list_codes(stage) == ["I.1.2"] * 2

    await chat.send("hoàn tác")

    assert list_codes(stage) == ["I.1.2"] * 2, "after a move, this word must not remove them"

    await chat.send("Xóa ảnh")

    assert list_codes(stage) == []

    await chat.send("", PAGES[2])
    await chat.send("hoàn tác")

    assert list_codes(stage) == []
    assert list(answered(stage)) == ["I.1.1"]


async def test_in_zalo_an_earlier_photo_is_shown_before_it_is_removed(stage):
    chat = await at_first_item(stage)
    await chat.send("95", PAGES[0])

    assert "Xóa tài liệu này?" in await chat.send("xóa ảnh")
    assert list_codes(stage) == ["I.1.1"]

    await chat.choose("Xóa")

    assert list_codes(stage) == []
