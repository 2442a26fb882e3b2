"""“How do I …” is answered from the guides, with the button that leads on."""

import pytest

from handlers.home.guide_passages import load_passages
from handlers.intents.definitions import load_intents
from models.shared.messaging_tables import Card


def test_each_intent_names_exactly_one_passage():
    counts = {
        name: sum(intent.guide in passage.text for passage in load_passages())
        for name, intent in load_intents().items()
        if intent.guide
    }

    assert set(counts.values()) == {1}, counts


def test_no_passage_shows_markdown():
    assert not [x for x in load_passages() if any(sign in x.format() for sign in ("**", "`", "]("))]


@pytest.mark.by_page_too
async def test_a_how_to_question_gets_the_passage_and_arms_nothing(stage):
    await stage.head()
    stage.open_period()
    phone = await stage.joins("Cục Hải quan")
    await phone.send("chấm xong rồi thì nộp bảng thế nào")

    assert "Thấy mã tiếp nhận là đã nộp xong" in phone.card
    assert not stage.rows(Card, chat_id=phone.user_id)[0].asks

    await phone.tap("nộp")

    assert stage.rows(Card, chat_id=phone.user_id)[0].route.startswith("sheet.check")


async def test_the_guide_for_heads_is_quoted_to_the_head_only(stage):
    head, phone = await stage.head(), await stage.joins("Cục Hải quan")
    for asker in (head, phone):
        await asker.send("làm sao để thêm thư ký")

    assert "Thư ký là cán bộ của đơn vị đồng chí" in head.card
    assert "dành cho đơn vị chủ trì" in phone.card


async def test_a_button_from_an_earlier_guide_quotes_the_passage_of_its_intent(stage):
    name, intent = next(pair for pair in load_intents().items() if pair[1].guide)
    index = next(n for n, passage in enumerate(load_passages()) if intent.guide in passage.text)
    head = await stage.head()

    await head.tap_data(f"ask.guide:{index + 3}:{name}")

    assert stage.rows(Card, chat_id=head.user_id)[0].route == f"ask.guide:{index}:{name}"


@pytest.mark.parametrize("payload", ["ask.guide:9999", "ask.guide:-1", "ask.guide:0:nonsense"])
async def test_a_button_to_no_passage_is_refused(stage, payload):
    phone = await stage.joins("Cục Hải quan")
    await phone.tap_data("ask.guide:0")
    assert "Hướng dẫn dùng trang" in phone.card

    await phone.send("/start")
    await phone.tap_data(payload)

    assert "Hướng dẫn dùng trang" not in phone.card
