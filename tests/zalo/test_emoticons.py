"""Zalo's emoticon codes count as the emoji that their writer sees."""

import pytest

from bot.zalo.emoticons import decode_emoticons
from models.people.tables import AddressKind
from tests.zalo.vote_helpers import call_vote, list_votes, seat_voter


@pytest.mark.parametrize(
    ("sent", "read"),
    [
        ("/-strong", "👍"),
        ("/-strong/-strong /-Heart", "👍👍 ❤️"),
        ("Cảm ơn cụm/-rose", "Cảm ơn cụm🌹"),
        ("vâng :D _()_", "vâng 😃 🙏"),
    ],
)
def test_a_code_becomes_its_emoji(sent, read):
    assert decode_emoticons(sent) == read


@pytest.mark.parametrize(
    "text",
    ["/vote", "I.5 :3", "lý do:ốm", "mục:d", "+/-võ", "https://example.org/d/-ok/:p", "P1 :)"],
)
def test_other_text_stays(text):
    assert decode_emoticons(text) == text


@pytest.mark.parametrize("kind", [AddressKind.ZALO_BOT, AddressKind.ZALO_OA])
async def test_a_friendly_sign_beside_a_code_casts_and_a_thumb_down_does_not(stage, kind):
    voter, sitting = await seat_voter(stage, kind)
    motion = await call_vote(sitting)

    await voter.send("P1 /-weak")
    assert list_votes(stage) == {}

    await voter.send("/-strong P1 /-ok :handclap :d")
    assert list_votes(stage) == {motion: ["yes"]}
