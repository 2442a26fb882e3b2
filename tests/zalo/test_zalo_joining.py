"""Joining through Zalo by an invitation, and adding Zalo to a seat that is held in a browser."""

import re
from random import Random
from types import SimpleNamespace

import pytest
from sqlalchemy import delete, update

from handlers.people.invitation_view import format_invitation
from handlers.toolkit.i18n import translator
from models.people import access
from models.people.actions.mandates import add_speaker, create_invitation
from models.people.actions.person_moves import name_successor
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS, extract_invitation_code
from models.people.queries.zalo_consent import get_chat_number
from models.people.tables import (
    Account,
    AddressKind,
    Cluster,
    ConsentRequest,
    Mandate,
    NotificationAddress,
    Person,
    Role,
)
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, ZaloGuest
from tests.notifications.mail_helpers import opens_a_period
from tests.page.visitor import Visitor, served
from tests.stage import CLUSTER
from tests.voting.room import SparseSitting
from tests.zalo.platforms import Chat
from tests.zalo.vote_helpers import call_vote, list_votes
from tests.zalo.zalo_chat_helpers import answered, join_without_page, notified, start

AGREE = "Đúng, tôi đồng ý"
WRONG_CODE = "K7M29-QXA4D"


def find_actor(stage, number):
    return stage.do(
        lambda session: access.find_actor(session, number, get_local_date(stage.clock()))
    )


def find_member(chat):
    return find_actor(chat.stage, get_chat_number(chat.zalo.kind, chat.address))


def invite(stage, inviter, mandate_id):
    return stage.do(
        lambda session: create_invitation(session, inviter, mandate_id, stage.clock(), stage.rng)
    )


async def sign_in_from_zalo(chat, url):
    browser = Visitor(chat.stage, url)
    await browser.enter(re.search(r"\b\w{4}-\w{4}\b", await chat.send("đăng nhập"))[0])
    return browser


def test_a_code_is_found_in_its_invitation_whatever_the_names():
    rng = Random(64)  # noqa: S311 - the same cases each time
    words = ["Thanh", "Trang", "KHANH", "Thắng", "–", "98765", "mã", "\n"]
    codes = ["-".join("".join(rng.choices(CODE_LETTERS, k=5)) for _ in "12") for _ in range(300)]
    texts = [" ".join([*rng.choices(words, k=8), code, "Dùng một lần."]) for code in codes]

    assert [extract_invitation_code(text) for text in texts] == codes


@pytest.mark.parametrize("kind", [AddressKind.ZALO_BOT, AddressKind.ZALO_OA])
async def test_an_invitation_and_one_letter_give_seat_reminders_and_page(either_stage, kind):
    stage, chat = either_stage, Chat(await start(either_stage, kind), "lan")
    question = await chat.send(f"Lời mời của Thanh Trang.\nMã: {stage.code_for('Kho bạc')}")

    assert "Kho bạc" in question
    assert "sẽ đi qua Zalo" in question
    assert chat.key(AGREE) == "A"
    assert not stage.rows(Account)
    assert not stage.rows(NotificationAddress)

    yes = chat.write("A")
    await chat.deliver(yes, yes)

    assert len(chat.received) == 2
    assert not stage.rows(ZaloGuest)

    await stage.later(hours=1)
    await opens_a_period(stage)
    await chat.send("A")
    await chat.send("95")

    assert list(answered(stage)) == ["I.1.1"]

    async with served(stage) as url:
        assert "Kho bạc" in (await sign_in_from_zalo(chat, url)).answer.text


async def test_a_forwarded_invitation_comes_empty_and_its_code_alone_lets_in(stage):
    chat, code = Chat(await start(stage), "lan"), stage.code_for("Kho bạc")
    invited = SimpleNamespace(name="Vũ Lan", role=Role.LEADER)
    invitation = format_invitation(
        invited, "Kho bạc", code, ["https://zalo.me/1"], stage.clock(), translator("vi")
    )

    assert f"\n<code>{code}</code>\n" in invitation
    assert (await chat.send(invitation.striptags())).startswith("Đồng chí chỉ gõ mã")
    assert AGREE in await chat.send(code)


@pytest.mark.parametrize("has_page", [False, True])
async def test_a_member_is_told_how_to_send_a_link(stage, has_page):
    if has_page:
        chat = await (await start(stage)).join("Kho bạc")
    else:
        (chat,) = await join_without_page(stage, "Kho bạc")

    assert "tắt ô xem trước" in await chat.send("Ảnh ở https://example.vn/anh")

    chat.platform.previews_links = False

    assert "tắt ô xem trước" not in await chat.send("Ảnh ở https://example.vn/anh")


async def test_a_voice_message_is_asked_for_in_writing(stage):
    (chat,) = await join_without_page(stage, "Kho bạc")

    reply = await chat.deliver(chat.write() | {"event_name": "message.voice.received"})

    assert reply == "Bot không nghe được tin nhắn thoại. Đồng chí gõ chữ giúp nhé."


async def test_a_sticker_is_answered_but_a_reaction_is_not(stage):
    (chat,) = await join_without_page(stage, "Kho bạc")
    before = len(chat.received)

    await chat.deliver(chat.write() | {"event_name": "message.reaction.received"})
    assert len(chat.received) == before

    reply = await chat.deliver(chat.write() | {"event_name": "message.sticker.received"})
    assert reply.startswith("Bot không đọc được sticker.")


async def test_joining_takes_a_code_a_plain_yes_and_a_name(stage):
    chat, code = Chat(await start(stage), "lan"), stage.code_for("Kho bạc")
    seat = stage.do(lambda session: stage._mandate(session, "Kho bạc", Role.LEADER, CLUSTER))

    def forget_name(session):
        session.get(Person, session.get(Mandate, seat).person_id).name = "Đại diện Kho bạc Nhà nước"

    stage.do(forget_name)
    for text in (code, "đúng", "Vũ Thị Lan"):
        await chat.send(text)

    assert find_member(chat).name == "Vũ Thị Lan"
    assert chat.received[1].split("\n\n") == [
        "✅ Đã xác nhận người đại diện.",
        "Mời nhập họ và tên của đồng chí.",
        "Họ tên được dùng trong danh sách và biên bản của cụm, khối.",
    ]


async def test_a_slip_or_a_no_does_not_cost_the_invitation(stage):
    chat, code = Chat(await start(stage), "lan"), stage.code_for("Kho bạc")

    assert "nhắn riêng mã" in await chat.send("xin chào")
    assert not stage.rows(Card)

    await chat.send(code.lower())

    assert "vẫn dùng được" in await chat.choose("Không phải tôi")

    await chat.send("A")

    assert find_member(chat) is None

    await chat.send(code)
    slips = [await chat.send(text) for text in ("D", "là sao?", "menu", "đăng nhập", "/help", "")]

    assert [reply for reply in slips if AGREE not in reply] == []

    await chat.send("đúng rồi ạ")

    assert find_member(chat).seat.role == Role.LEADER
    assert "Mở trên thiết bị khác" in await Chat(chat.zalo, "other").send(code)


@pytest.mark.parametrize(("kind", "replies"), [(AddressKind.ZALO_BOT, 6), (AddressKind.ZALO_OA, 0)])
async def test_five_wrong_codes_stop_the_right_one_for_an_hour(stage, kind, replies):
    chat, code = Chat(await start(stage, kind), "lan"), stage.code_for("Kho bạc")
    for text in (*[WRONG_CODE] * 4, "K7M2-9QXA", code, code):
        await chat.send(text)

    assert len(chat.received) == replies
    assert not stage.rows(ZaloGuest)

    await stage.later(hours=1)

    assert AGREE in await chat.send(code)


async def test_the_address_of_somebody_who_never_agrees_is_deleted(stage):
    await Chat(await start(stage), "lan").send(stage.code_for("Kho bạc"))
    guests = []
    for days in (7, 2):
        await stage.later(days=days)
        await stage.app.upkeep.delete_old_rows()
        guests.append(len(stage.rows(ZaloGuest)))

    assert guests == [1, 0]


@pytest.mark.parametrize("is_successor", [False, True])
async def test_a_held_seat_is_taken_by_consent_and_never_by_its_pin(stage, is_successor):
    zalo, now = await start(stage), stage.clock()
    head = find_actor(stage, (await stage.head()).user_id)
    holder = await zalo.accept_invitation(stage.code_for("Kho bạc"), "old")
    async with served(stage) as url:
        await (await sign_in_from_zalo(holder, url)).wire.post("/pin", data={"pin": "481596"})
    seat = find_member(holder).seat.mandate_id
    if is_successor:
        seat = stage.do(
            lambda session: name_successor(session, head, seat, "Vũ Lan", now, get_local_date(now))
        )
    newcomer = await zalo.accept_invitation(invite(stage, head, seat), "new")

    assert ("máy khác" in newcomer.received[0]) is not is_successor
    assert await newcomer.send("481596") == newcomer.received[1]
    assert find_member(newcomer) is None

    await stage.later(minutes=11)
    await notified(stage)

    assert holder.key("Tôi xác nhận") != "A"

    await holder.choose("Tôi xác nhận")
    await stage.later(minutes=1)

    assert find_member(newcomer).seat.mandate_id == seat
    assert len(newcomer.received) == 4
    assert "PIN" not in newcomer.transcript()
    assert "Kho bạc" not in await holder.send("menu")


async def wait_for_consent(stage, days):
    """Return a leader, and the chat of her successor, who has waited for her for so many days."""
    zalo = await start(stage)
    head = find_actor(stage, (await stage.head()).user_id)
    holder = await stage.joins("Kho bạc")
    held = find_actor(stage, holder.user_id).seat.mandate_id
    now = stage.clock()
    seat = stage.do(lambda s: name_successor(s, head, held, "Vũ Lan", now, get_local_date(now)))
    newcomer = await zalo.accept_invitation(invite(stage, head, seat), "new")
    await stage.later(days=days)
    await stage.app.upkeep.delete_old_rows()
    return holder, newcomer


async def test_a_newcomer_who_is_confirmed_late_gets_her_ballot(either_stage):
    stage = either_stage
    holder, newcomer = await wait_for_consent(stage, days=9)
    await holder.tap_data(f"consent.give:{stage.rows(ConsentRequest)[0].id}")
    motion = await call_vote(SparseSitting(stage))
    await newcomer.choose("Không đồng ý")

    assert list_votes(stage) == {motion: ["no"]}


async def test_a_newcomers_address_is_deleted_after_her_request_has_lapsed(stage):
    await wait_for_consent(stage, days=14)

    assert stage.rows(ZaloGuest) == []


async def test_a_new_invitation_restores_a_members_lost_address(stage):
    zalo = await start(stage)
    await stage.head()
    chat = await zalo.accept_invitation(stage.code_for("Kho bạc"), "lan")
    stage.do(lambda session: session.execute(delete(NotificationAddress)))
    await chat.send(stage.code_for("Kho bạc"))
    await chat.choose("Tôi là Phạm Anh Toàn")
    motion = await call_vote(SparseSitting(stage))
    await chat.choose("Không đồng ý")

    assert list_votes(stage) == {motion: ["no"]}
    assert stage.rows(ZaloGuest) == []


async def test_a_leaders_substitute_joins_at_once(stage):
    zalo, now = await start(stage), stage.clock()
    head = find_member(await zalo.accept_invitation(stage.code_for("Cục Thuế"), "head"))
    named = head.seat.cluster_id, head.seat.unit_id, "Vũ Lan", Role.SUBSTITUTE
    seat = stage.do(lambda session: add_speaker(session, head, *named, now, get_local_date(now)))
    substitute = await zalo.accept_invitation(invite(stage, head, seat), "lan")

    assert find_member(substitute).seat.role == Role.SUBSTITUTE
    assert not stage.rows(ConsentRequest)


async def test_the_page_adds_zalo_in_one_step_but_a_new_browser_needs_the_pin(stage):
    chat = Chat(await start(stage), "head")
    async with served(stage) as url:
        browser = await Visitor(stage, url).joins("Cục Thuế")
        await browser.wire.post("/pin", data={"pin": "481596"})
        await browser.look("/s/bells.show")
        await browser.tap("Qua Zalo")

        assert "sẽ đi qua Zalo" in await chat.send(browser.secret[:9])

        await chat.choose(AGREE)
        await stage.later(minutes=1)
        await browser.look()

        assert len(chat.received) == 2
        assert "Một tài khoản Zalo vừa được kết nối" in browser.answer.text
        assert [row.person_id for row in stage.rows(Account)] == [find_member(chat).person_id] * 2

        new = await sign_in_from_zalo(chat, url)
        refused = await new.wire.post("/bam", data={"to": "bells.zalo:zalo-bot"})

        assert 'name="pin"' in refused.text


async def test_a_leader_hands_on_her_seat_in_zalo(stage):
    zalo = await start(stage)
    leader = await zalo.accept_invitation(stage.code_for("Kho bạc"), "old")
    unit_id = find_member(leader).seat.unit_id
    await leader.send("tôi chuyển công tác")
    await leader.choose("Tôi chuyển công tác")
    await leader.send("Vũ Thị Lan")
    earlier = len(leader.received)
    await leader.choose("Thay người")
    code = extract_invitation_code(" ".join(leader.received[earlier:]))
    successor = await zalo.accept_invitation(code, "new")

    assert find_member(successor).seat.unit_id == unit_id
    assert find_member(leader).seat is None


async def test_an_invitation_is_read_back_wholly_in_its_clusters_language(stage):
    stage.do(lambda session: session.execute(update(Cluster).values(locale="en")))
    chat = Chat(await start(stage), "lan")

    question = await chat.send(stage.code_for("Kho bạc"))

    assert question.startswith("Is this you:")
    assert question.endswith("Send a letter to choose, or MENU.")
