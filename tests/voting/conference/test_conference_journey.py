"""What a conference of eight units costs each person. `-s` prints what each of them reads.

Three leaders use Zalo alone. Kho bạc names its substitute, Hải quan's comes unannounced, and the
leader of Bảo hiểm stays away.
"""

from collections import Counter

from models.people.tables import OfficeTerm, Role
from models.voting.tables import HandCheck, Motion, OpenVote
from tests.page.phone import PagePhone
from tests.record.record_helpers import checked
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import BACK, Hall
from tests.zalo.zalo_chat_helpers import start

BY_ZALO = ("Thống kê", "Ngân hàng", "Dự trữ")
BY_HANDS = ("giơ tay đồng ý", "Kiểm phiếu")


class Chair(Hall):
    """Counts the chair's taps, and how often she waits for other people's phones."""

    def __init__(self, stage, phone):
        super().__init__(stage, phone, everybody_joins=False)
        self.taps, self.waits, self.screens = 0, Counter(), []

    async def tap(self, *labels):
        for label in labels:
            self.screens.append(f"{self.text}\n> {label}")
            self.taps += 1
            await super().tap(label)

    async def wait_for(self, what):
        self.waits[what] += 1
        await deliver(self.stage)

    async def decide_by_hands(self, opening):
        await self.follow(opening, *BY_HANDS)
        await deliver(self.stage)


async def deliver(stage):
    """Let waiting letters arrive, and their notifications reach Zalo."""
    await stage.settle()
    await stage.later(seconds=6)
    await stage.later(seconds=25)


async def seat_people(stage):
    zalo = await start(stage)
    chats = {unit: await zalo.join(unit) for unit in BY_ZALO}
    phones = {
        "deputy": await stage.joins("Quản lý thị trường"),
        "named substitute": await stage.joins("Kho bạc", Role.OFFICER),
        "his leader": await stage.joins("Kho bạc"),
        "unannounced substitute": await stage.joins("Hải quan", Role.OFFICER),
        "her leader": await stage.joins("Hải quan"),
        "absent leader": await stage.joins("Bảo hiểm"),
    }
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    return chats, phones


async def call_roll(chair, chats, in_room):
    await chair.arrive()
    await deliver(chair.stage)
    await chair.tap("Điểm danh từng đơn vị", BACK)
    await chair.wait_for("roll call")
    for chat in chats:
        await chat.choose("Có mặt")
    for phone in in_room:
        await phone.tap("Có mặt")
    await chair.stage.later(seconds=2)


async def vote_on_phones(chair, chats, in_room):
    await chair.tap("Biểu quyết nhanh")
    await chair.phone.send("Họp sơ kết tại Sầm Sơn?")
    await chair.tap("công khai")
    await chair.wait_for("ballots")
    for chat in chats:
        await chat.choose("Đồng ý")
    for phone in in_room:
        await phone.tap("Đồng ý")
    await chair.stage.later(seconds=2)
    await chair.tap("Đồng ý")
    await chair.follow("Kiểm phiếu")
    await deliver(chair.stage)


def count_new_cards(phone):
    """In a chat the roll call and the ballot each open a card; a page redraws its only one."""
    return 0 if isinstance(phone, PagePhone) else 2


async def test_a_conference_with_substitutes_and_zalo(stage):
    chats, phones = await seat_people(stage)
    chair = Chair(stage, await stage.head())
    await deliver(stage)
    await phones["his leader"].tap("Cử người thay")
    await phones["his leader"].tap("Đặng Xuân Phong")
    await phones["his leader"].tap("Gửi")
    await deliver(stage)
    in_room = [phones[x] for x in ("deputy", "named substitute", "unannounced substitute")]
    before = {name: len(chat.messages) for name, chat in chats.items()}
    before |= {name: len(phone.posts) for name, phone in phones.items()}

    await call_roll(chair, chats.values(), in_room)
    await chair.follow("Trình bảng điểm")
    assert "Đơn vị vắng: Bảo hiểm xã hội." in chair.text
    await chair.tap("Giao quyền: ", "Giao quyền cho Nguyễn Hồng Oanh", "Giơ tay")
    await chair.decide_by_hands("Mở biểu quyết thông qua")
    await chair.tap("Bỏ qua bước")
    for unit in ("Cục Thống kê", "Kho bạc"):
        await chair.tap(unit)
        await chair.decide_by_hands("Mở bầu")
    await vote_on_phones(chair, chats.values(), in_room)
    await chair.tap("Bỏ qua bước")
    await chair.follow("Mời xác nhận")
    await chair.wait_for("witness")
    assert "làm trên trang" not in await chats["Ngân hàng"].choose("Đúng")
    await stage.later(seconds=2)
    await chair.follow("Bế mạc")
    await deliver(stage)
    print_transcripts(chair, chats, phones, before)

    received = {x: sum(not m.mine for m in chat.messages[before[x] :]) for x, chat in chats.items()}
    received |= {name: len(phone.posts[before[name] :]) for name, phone in phones.items()}
    assert received == {
        "Thống kê": 9,
        "Ngân hàng": 11,
        "Dự trữ": 10,
        "deputy": 10 + count_new_cards(phones["deputy"]),
        "named substitute": 9 + count_new_cards(phones["named substitute"]),
        "his leader": 7,
        "unannounced substitute": 10 + count_new_cards(phones["unannounced substitute"]),
        "her leader": 9,
        "absent leader": 8,
    }
    assert chair.taps == 25
    assert chair.waits == {"roll call": 1, "ballots": 1, "witness": 1}
    assert len(stage.rows(OpenVote, motion_id=stage.rows(Motion)[-1].id)) == 7
    assert not stage.rows(HandCheck, is_pending=True)
    assert len([term for term in stage.rows(OfficeTerm) if term.motion_id]) >= 2
    assert "CHÚ Ý" not in checked(stage)


def print_transcripts(chair, chats, phones, before):
    parts = {"the chair": chair.screens}
    parts |= {f"{x}, by Zalo": [chat.transcript(before[x])] for x, chat in chats.items()}
    parts |= {name: phone.texts for name, phone in phones.items()}
    for name, texts in parts.items():
        print(f"\n======== {name}\n", *texts, sep="\n--\n")
