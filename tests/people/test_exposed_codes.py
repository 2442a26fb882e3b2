"""A code that appears in a group opens nothing any more; the group and the head are told."""

from random import Random

import pytest

from models.people.actions.signing_in.devices import create_sign_in_code
from models.people.actions.signing_in.invitation_codes import (
    CODE_LETTERS,
    hash_code,
    hash_possible_codes,
)
from models.people.tables import Invitation, NotificationAddress
from models.shared.messaging_tables import ZaloGroup
from tests.bot import group_helpers as telegram
from tests.page.visitor import Visitor, served
from tests.zalo.platforms import Chat, Group, fetch_group_code
from tests.zalo.zalo_chat_helpers import start

pytestmark = pytest.mark.telegram
SAID, TOLD, OVER = "không dùng được nữa", "bị gửi vào nhóm", "đã được sử dụng hoặc hết hạn"


class Groups:
    """A linked group on either platform, in which somebody writes to the bot."""

    async def link(self, stage, platform):
        self.zalo, self.platform = await start(stage), platform
        if platform == "telegram":
            self.head, self.group = await telegram.linked(stage)
        else:
            self.head, self.group = await stage.head(), Group(self.zalo)
            await self.group.link(self.head)
        return self

    async def write(self, text):
        """Return what the bot answers in the group."""
        if self.platform == "zalo":
            return await self.group.ask(text)
        before = len(self.group.posts)
        await self.group.says(self.head, text)
        return "\n".join(post.data["text"] for post in self.group.posts[before:])

    @property
    def letters(self):
        return [text for text in self.head.texts if TOLD in text]


@pytest.fixture(params=["zalo", "telegram"])
async def groups(stage, request):
    return await Groups().link(stage, request.param)


async def test_an_invitation_in_a_group_seats_no_reader_and_the_head_sends_another(stage, groups):
    code, private = stage.code_for("Kho bạc"), stage.code_for("Hải quan")
    answer = await groups.write(f"mã tham gia của tôi {code}")
    reader, invited = stage.stranger(), stage.stranger()
    await reader.send(code)
    await invited.send(private)

    assert SAID in answer
    assert code not in answer
    assert OVER in reader.card
    assert "Hải quan" in invited.card
    (letter,) = groups.letters
    assert "Kho bạc" in letter
    assert SAID not in await groups.write(code)
    assert len(groups.letters) == 1

    await groups.head.tap("Gửi mã mới")

    assert "Phạm Anh Toàn" in groups.head.card


async def test_a_device_code_in_a_group_signs_nobody_in(stage, groups):
    member = await stage.joins("Kho bạc")
    code = stage.do(lambda s: create_sign_in_code(s, member.user_id, stage.clock(), stage.rng))

    assert SAID in await groups.write(code.lower())
    async with served(stage) as url:
        assert (await Visitor(stage, url).enter(code)).status_code == 422
    assert "Kho bạc" in groups.letters[0]


async def test_a_code_for_connecting_zalo_in_a_group_connects_nobody(stage, groups):
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Kho bạc")
        await visitor.look("/s/bells.show")
        await visitor.tap("Qua Zalo")
        await visitor.tap("Chỉ nhận tin báo")
        code = visitor.secret[:9]

    assert SAID in await groups.write(code)

    await Chat(groups.zalo, "a reader").send(code)

    assert stage.rows(NotificationAddress)[0].address == ""
    assert "Kho bạc" in groups.letters[0]


async def test_the_zalo_groups_code_in_telegram_links_no_readers_group(stage):
    groups = await Groups().link(stage, "telegram")
    code = await fetch_group_code(groups.head)

    assert SAID in await groups.write(f"/start {code}")

    await Group(groups.zalo, "a reader's").ask(code)

    assert stage.rows(ZaloGroup)[0].address is None
    assert "nối nhóm Zalo" in groups.letters[0]


async def test_a_pasted_list_is_spent_whole_in_any_group_and_told_once(either_stage):
    stage = either_stage
    zalo, head = await start(stage), await stage.head()
    codes = [stage.code_for("Kho bạc") for _ in range(6)] + [stage.code_for("Hải quan")]
    unlinked = Group(zalo)
    await unlinked.ask("hạn nộp khi nào")  # the minute's one reply to such a group
    event = unlinked.write("\n".join(f"https://thidua.example.vn/vao#{code}" for code in codes))

    assert (await unlinked.deliver(event, event)).count(SAID) == 1
    assert [row.id for row in stage.rows(Invitation) if not (row.used_at or row.revoked_at)] == []
    (letter,) = (text for text in head.texts if TOLD in text)
    assert (letter.count("Kho bạc"), letter.count("Hải quan")) == (1, 1)


@pytest.mark.parametrize("place", ["caption", "link", "anonymous"])
async def test_telegram_hides_no_code_in_a_caption_a_link_or_an_anonymous_message(stage, place):
    head, group = await telegram.linked(stage)
    code = stage.code_for("Kho bạc")
    link = {"type": "text_link", "offset": 0, "length": 3, "url": f"https://t.me/b?start={code}"}
    content = {
        "caption": {"video": {}, "caption": code},
        "link": {"text": "vào", "entities": [link]},
        "anonymous": {"text": code, "sender_chat": {"id": group.chat.id}},
    }[place]
    chat = {"id": group.chat.id, "type": "group"}
    message = {"message_id": 900, "date": 0, "chat": chat, "from": head.person.to_user(), **content}
    await stage.app.accept([{"update_id": 1, "message": message}])
    await stage.settle()

    assert SAID in group.posts[-1].data["text"]
    assert stage.rows(Invitation, code_hash=hash_code(code))[0].revoked_at == stage.clock()


async def test_talk_and_wrong_codes_in_a_group_change_nothing(stage, groups):
    code = stage.code_for("Kho bạc")

    assert SAID not in await groups.write(f"ABCDE-FGHJK 2345-6789 {code[:-1]}")
    assert stage.rows(Invitation, code_hash=hash_code(code))[0].revoked_at is None
    assert groups.letters == []


def test_a_code_is_found_however_it_is_spelt_and_whatever_stands_around_it():
    rng = Random(1)  # noqa: S311 - the same cases each time
    for _ in range(300):
        length = rng.choice((8, 10))
        code = "".join(rng.choices(CODE_LETTERS, k=length))
        spelt = "".join(
            rng.choice((letter, letter.lower())) + rng.choice(("", "", "-", " ", "–", ".\n"))
            for letter in code
        )
        before, after = ("".join(rng.choices("mã #%23=AB-🔔", k=4)) for _ in range(2))

        assert hash_code(code) in hash_possible_codes(before + spelt + after, length)
    assert hash_possible_codes("Hạn nộp bảng tự chấm điểm là khi nào?", 8) == set()
