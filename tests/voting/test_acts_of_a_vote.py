"""The acts of ten units, from the question to everybody knowing the figures. `-s` prints them."""

import pytest

from bot.files.import_export import import_cluster
from models.shared.messaging_tables import Inbox
from tests.bench.clusters import roster
from tests.voting.assembly import CODE, NAMES
from tests.zalo.zalo_chat_helpers import notified, start

UNITS = NAMES[:10]
QUESTION = "Họp tổng kết ngày 18/12?"
CHOICES = [*["Đồng ý"] * 9, "Không đồng ý"]
RESULT = "Thông qua: 9/10 đồng ý, 1 không đồng ý."


def found_cluster(stage):
    document = roster(77, stage.clock().year)
    unit, person = document["units"][0], document["people"][0]
    names = {f"c77-u{number}": name for number, name in enumerate(UNITS)}
    document["units"] = [
        unit | {"code": code, "name": name, "short_name": name} for code, name in names.items()
    ]
    document["people"] = [person | {"name": f"Lê Văn {code}", "unit": code} for code in names]
    stage.do(lambda session: import_cluster(session, document, stage.clock()))


@pytest.mark.by_page_too
async def test_a_vote_takes_thirteen_acts(stage, by_page):
    found_cluster(stage)
    phones = [await stage.joins(unit, cluster=CODE) for unit in UNITS]
    head, before = phones[0], len(stage.rows(Inbox))

    await head.send(f"mở biểu quyết: {QUESTION}")
    await head.tap("công khai")
    for phone, choice in zip(phones, CHOICES, strict=True):
        assert QUESTION in phone.card
        print(phone.card, phone.buttons, sep="\n")
        await phone.tap(choice)
    await stage.later(seconds=2)

    assert head.card == f"Cả 10 đơn vị đã bỏ phiếu: {QUESTION}"
    assert "10/10" in head.texts[-2]

    await head.tap("Kiểm phiếu")
    await stage.later(seconds=2)
    print(*head.texts, *phones[-1].texts, sep="\n---\n")

    assert len(stage.rows(Inbox)) - before == 13
    # Each reads it once in a chat. A page shows it on its screen, and keeps the letter as well.
    times = [2 if by_page else 1] * 10
    assert [sum(RESULT in text for text in phone.texts) for phone in phones] == times
    assert "nội dung" not in "".join(text for text in phones[-1].texts if QUESTION in text)

    await head.tap("Biên bản kiểm phiếu")

    assert head.files[0][0].endswith(".docx")


@pytest.mark.parametrize("order", [1, -1], ids=["head-first", "head-last"])
async def test_a_vote_in_zalo_takes_thirteen_messages(stage, order):
    found_cluster(stage)
    zalo = await start(stage)
    chats = [
        await zalo.accept_invitation(stage.code_for(unit, cluster=CODE), unit) for unit in UNITS
    ]
    await notified(stage)
    head, before = chats[0], len(stage.rows(Inbox))

    await head.send(f"/bieuquyet {QUESTION}")
    await head.send("mở")
    await notified(stage)
    for chat, choice in [*zip(chats, CHOICES, strict=True)][::order]:
        assert QUESTION in chat.last
        await chat.send(choice.lower())
    await notified(stage)

    assert "Cả 10 đơn vị đã bỏ phiếu: " in head.last

    await head.send("chốt")
    await notified(stage)
    print(head.transcript(4), chats[-1].transcript(4), sep="\n---\n")

    assert len(stage.rows(Inbox)) - before == 13
    assert [RESULT in chat.last for chat in chats] == [True] * 10
