"""Polite particles leave a lone letter, number or verb, and nothing else."""

from itertools import product

import pytest

from bot.turns.events import Event
from bot.turns.polite_replies import drop_particles, read_lone_reply
from handlers import routing_tables  # noqa: F401 - declares the fields' kinds
from models.shared.messaging_tables import Card


def test_any_particles_leave_the_reply():
    replies = ("B", "2", "17", "nộp", "MỞ", "duyệt 3", "đạt hết")
    for reply, lead, end in product(
        replies, ("", "Dạ ", "vâng, "), ("ạ", "nha", "nghen!", "em nhá")
    ):
        assert read_lone_reply(f"{lead}{reply} {end}") == reply


@pytest.mark.parametrize(
    "text",
    ["Nha Trang", "vâng ạ", "dạ", "2 nhà", "2 ảnh nhé", "nộp chưa ạ", "2 ạ?", "B", "2,5 nha"],
)
def test_other_texts_are_no_lone_reply(text):
    assert read_lone_reply(text) == ""


@pytest.mark.parametrize("text", ["nhắc tôi", "Nhac toi nha", "dạ nhắc em nhé"])
def test_a_pronoun_after_remind_is_no_particle(text):
    assert read_lone_reply(text) == ""
    assert read_lone_reply("em nhắc nhé") == "nhắc"


@pytest.mark.parametrize(
    ("asks", "text", "read"),
    [
        ("", "A Nha", "A"),
        ("sheet.typed:1", "2 ạ", "2"),
        ("settings.named", "A Nha", "A Nha"),
        ("settings.named", "A nha", "A"),
        ("sheet.noted:1:1", "2 em", "2 em"),
        ("sheet.noted:1:1", "nộp nhé", "nộp nhé"),
    ],
)
def test_names_and_free_text_stay_whole_unless_they_choose_an_option(asks, text, read):
    card = Card(chat_id=1, asks=asks, screen={"zalo": {"options": {"A": ["home.show", "Thôi"]}}})

    assert drop_particles(Event("text", 1, private=True, text=text), card).text == read
