"""After a correction that was not understood, no habit confirms the old proposal."""

import re

import pytest

from models.people.outbox import invalidate_screens
from models.scoring.tables import Entry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.topic_names import make_person_topic
from tests.intents.commands_helpers import has_main_button, running
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import answered, at_first_item, join_without_page

CORRECTION = "à không, để qua đợt kiểm toán"


async def test_no_redraw_brings_the_main_button_back(stage):
    head, _ = await running(stage)
    for text in ("lùi hạn nộp đến 28/11", CORRECTION, "ai chưa nộp?"):
        await head.send(text)

    assert not has_main_button(head)

    [card] = stage.rows(Card, chat_id=head.user_id)
    stage.do(lambda session: invalidate_screens(session, make_person_topic(card.person_id)))
    await stage.later(minutes=1)

    assert not has_main_button(head)

    await head.send("đến 27/11")

    assert has_main_button(head)


@pytest.mark.parametrize("by_zalo", [False, True])
@pytest.mark.parametrize("aside", [[], ["hạn nộp khi nào?"]])
async def test_yes_saves_an_answer_only_after_a_new_read_back(stage, by_zalo, aside):
    PeriodDriver(stage)
    if by_zalo:
        [phone] = await join_without_page(stage, "Kho bạc")
    else:
        phone = await stage.joins("Kho bạc")
    for text in ("/tucham", "I.1.1 đạt 93%, I.1.3 đạt 90%", CORRECTION, *aside, "vâng"):
        await phone.send(text)

    assert stage.rows(Entry) == []

    await phone.send("vâng")

    assert [float(entry.answer["actual"]) for entry in stage.rows(Entry)] == [93, 90]


@pytest.mark.parametrize(
    "correction", [CORRECTION, "sai rồi", "à không, riêng Kho bạc đến 29/11 thôi"]
)
async def test_in_zalo_the_verb_acts_only_after_a_new_read_back(stage, correction):
    PeriodDriver(stage)
    [head] = await join_without_page(stage, "Cục Thuế")
    await head.send("lùi hạn nộp đến 28/11")
    [verb] = re.findall("Nhắn (.+) để đổi hạn", head.last)
    await head.send(correction)
    await head.send(verb)

    assert "vẫn là nội dung cũ" in head.last
    assert "28/11" in head.last
    assert get_local_date(stage.period().due_at).day == 23

    await head.send(verb)

    assert get_local_date(stage.period().due_at).day == 28


async def test_zalo_shows_the_old_answer_below_the_request_to_confirm_it_again(stage):
    chat = await at_first_item(stage)
    for text in ("I.1.1 đạt 93%, I.1.3 đạt 90%", CORRECTION, "ok"):
        await chat.send(text)

    assert "93%" in chat.last.partition("vẫn là nội dung cũ")[2]
    assert not answered(stage)


async def test_an_answer_that_arrives_twice_corrects_nothing(stage):
    chat = await at_first_item(stage)
    await chat.send("menu")
    stage.mind_reading()
    await stage.later(seconds=5)
    await chat.send("mục I.1.1 khoảng 85 phần trăm")
    await chat.send("mục I.1.1 khoảng 85 phần trăm")

    assert "đến hai lần" in chat.last

    await stage.later(minutes=1)
    await chat.send("ok")

    assert [*answered(stage)] == ["I.1.1"]
