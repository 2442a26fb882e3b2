"""A clerk pastes her filled table into a chat, checks its preview and submits it."""

from decimal import Decimal

import pytest

from handlers.home.zalo_wording import load_zalo_translator
from handlers.scoring.sheets.importing.pasting import paste
from models.people.tables import Role
from models.scoring.refusals import SheetHandedIn
from models.scoring.tables import Submission
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.sheets.pasting_helpers import (
    SEPARATORS,
    cut_every,
    make_filled_table,
    write_text,
)
from tests.scoring.sheets.sheet_helpers import by_parts
from tests.zalo.zalo_chat_helpers import answered, join_without_page, notified

UNIT = "Kho bạc"
DOCUMENT, _, ROWS, POINTS = make_filled_table(36)


def load_points(stage):
    return {code: Decimal(answer["actual"]) for code, answer in answered(stage).items()}


async def call_in_zalo(stage, document=DOCUMENT):
    """Return a chat whose last message asks for the sheet."""
    (chat,) = await join_without_page(stage, UNIT)
    open_own_table(stage, document)
    await notified(stage)
    return chat


async def open_screen(stage, route="sheet.show:{}"):
    period = open_own_table(stage, DOCUMENT)
    unit = await stage.joins(UNIT)
    await unit.tap_data(route.format(period.sheet_of(UNIT)))
    return unit


@pytest.mark.parametrize("goes_by_parts", [True, False])
async def test_36_items_are_submitted_in_four_messages(stage, goes_by_parts):
    chat = await call_in_zalo(stage)
    if goes_by_parts:
        by_parts(stage)

    assert "dán vào đây" in await chat.send("chấm")
    preview = await chat.send(write_text(ROWS))
    assert "Đã đọc 36/36 mục" in preview
    assert "khớp với tổng" in preview
    assert answered(stage) == {}

    receipt = await chat.send("lưu")
    await chat.send("nộp")

    assert [word for word in ("excel", "tệp", "cột") if word in (preview + receipt).lower()] == []
    assert load_points(stage) == POINTS
    assert len(stage.rows(Submission)) == 1


@pytest.mark.parametrize("way", SEPARATORS)
async def test_120_items_take_two_messages_beyond_pieces_that_await_no_reply(stage, way):
    document, _, rows, points = make_filled_table(120)
    chat = await call_in_zalo(stage, document)

    pieces = [chat.write(piece) for piece in cut_every(write_text(rows, way), 2000)]
    assert "Đã đọc 120/120 mục" in await chat.deliver(*pieces)
    await chat.send("lưu")
    await chat.send("nộp")

    assert load_points(stage) == points
    assert len(stage.rows(Submission)) == 1


@pytest.mark.in_ci
async def test_a_last_digit_joins_its_figure_and_answers_no_item(stage):
    chat = await call_in_zalo(stage)
    await chat.send("chấm")
    start = write_text([*ROWS[:3], (*ROWS[3][:3], "1,")])

    preview = await chat.deliver(chat.write(start), chat.write("5"), chat.write("5"))

    assert "chỗ ngắt tin nhắn: I.2 (1,5/" in preview
    assert "Còn thiếu từ I.3 đến IV.9" in preview
    assert answered(stage) == {}


async def test_a_piece_joins_the_preview_that_she_has_left(stage):
    chat = await call_in_zalo(stage)
    await chat.send(write_text(ROWS[:20]))
    await chat.send("I.1=0,5")
    await chat.send("menu")

    await chat.send(write_text(ROWS[20:]))
    await chat.send("lưu")

    assert load_points(stage) == POINTS | {"I.1": Decimal("0.5")}


async def test_a_column_is_taken_only_if_it_fits(stage):
    chat = await call_in_zalo(stage)
    await chat.send("chấm")
    scores = [row[3] for row in ROWS if row[0].isdecimal()]

    assert "có 36 mục, nhưng cột vừa dán có 34 số" in await chat.send("\n".join(scores[2:]))
    assert answered(stage) == {}

    await chat.send("\n".join(scores))
    await chat.send("lưu")
    assert load_points(stage) == POINTS


@pytest.mark.by_page_too
@pytest.mark.parametrize("route", ["home.show", "sheet.show:{}", "sheet.item:{}:1"])
async def test_pieces_are_previewed_from_any_screen(stage, route):
    unit = await open_screen(stage, route)

    for piece in cut_every(write_text(ROWS), 700):
        await unit.send(piece)
    assert answered(stage) == {}

    await unit.tap("Lưu 36 mục")
    assert load_points(stage) == POINTS


async def test_a_question_for_text_keeps_its_answer(stage):
    unit = await open_screen(stage, "sheet.note:{}:1")

    await unit.send(write_text(ROWS[:4]))

    assert "Đã đọc" not in unit.card
    assert ROWS[3][1] in unit.card


async def test_a_colleagues_change_is_not_overwritten_unseen(stage):
    chat = await call_in_zalo(stage)
    colleague = await stage.joins(UNIT, Role.OFFICER)
    await chat.send(write_text(ROWS))
    await colleague.send("/cham I.1=1")

    assert "dán lại" in await chat.send("lưu")
    assert load_points(stage) == {"I.1": 1}


async def test_a_submitted_sheet_takes_no_paste(stage):
    chat = await call_in_zalo(stage)
    for text in (write_text(ROWS), "lưu", "nộp"):
        await chat.send(text)

    assert SheetHandedIn().describe(load_zalo_translator("vi")) in await chat.send("1\n" * 36)
    assert load_points(stage) == POINTS


async def test_a_piece_beyond_the_limit_leaves_the_others_to_be_saved(stage, monkeypatch):
    monkeypatch.setattr(paste, "MOST_PIECES", 1)
    unit = await open_screen(stage)
    await unit.send(write_text(ROWS[:11]))

    await unit.send(write_text(ROWS[11:]))
    assert "tối đa 1 tin nhắn" in unit.card

    await unit.tap("Lưu 9 mục")
    assert len(answered(stage)) == 9
