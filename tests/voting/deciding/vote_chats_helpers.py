"""The chats of a head, a member and their group, while the scores are voted on remotely."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from models.record.tables import RecordEntry
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import convert_to_local
from models.voting.rules.closing_time import choose_closing_time
from tests.bot.group_helpers import Group as TelegramGroup
from tests.voting.deciding.deciding_helpers import RemoteReview
from tests.zalo.platforms import Group as ZaloGroup
from tests.zalo.zalo_chat_helpers import join_without_page

HEAD, MEMBER = "Cục Thuế", "Kho bạc"
OTHERS = ("Thống kê", "Ngân hàng", "Hải quan", "Quản lý thị trường", "Dự trữ", "Bảo hiểm")


@dataclass
class Reader:
    """The messages that a chat has got since a moment, as they read now."""

    list_texts: Callable[[], list[str]]
    start: int = 0

    def forget(self):
        self.start = len(self.list_texts())

    @property
    def texts(self):
        return self.list_texts()[self.start :]


class VoteChats:
    """All sheets are in. The six other units work in Telegram."""

    def __init__(self, stage):
        self.stage = stage

    async def begin(self, *, has_group=True):
        await self.join(has_group=has_group)
        for unit in OTHERS:
            await self.stage.joins(unit)
        self.review = RemoteReview(self.stage, PeriodCode.MID_YEAR)
        await self.wait(minutes=5)
        for reader in (self.head_reads, self.member_reads, self.group_reads):
            reader.forget()
        return self

    async def wait(self, **time):
        """Let time pass, and then whatever has become due reach every chat."""
        await self.stage.settle()
        for step in (time, {"seconds": 6}, {"seconds": 25}):
            await self.stage.later(**step)

    async def open_vote(self):
        await self.head.send("/bieuquyet")
        for label in ("Thông qua", "Mở biểu quyết"):
            await self.choose(self.head, label)
        [self.motion] = self.review.running
        await self.wait(minutes=20)

    async def open_table(self):
        """Show the table without a vote, and take objections until tomorrow."""
        self.period_id = self.stage.rows(Period)[-1].id
        self.review.by(
            close_and_open_table, self.period_id, choose_closing_time(self.stage.clock())
        )
        await self.wait(minutes=20)

    async def open_other_vote(self, form):
        now = self.stage.clock()
        self.review.add(form=form, title="Góp quỹ")
        self.review.open(minutes=(choose_closing_time(now) - now).total_seconds() / 60)
        [self.motion] = self.review.running
        await self.wait(minutes=1)

    async def cancel(self, reason):
        await self.head.send("hủy biểu quyết")
        await self.stage.later(seconds=5)
        await self.head.send(reason)
        await self.choose(self.head, "Hủy biểu quyết")
        await self.wait(minutes=1)

    def let_others_vote(self):
        for _, name in self.review.units():
            if HEAD not in name and MEMBER not in name:
                self.review.cast(self.motion.id, name, "yes")

    async def let_all_vote(self):
        await self.choose(self.member, "Đồng ý")
        await self.choose(self.head, "Đồng ý")
        self.let_others_vote()
        await self.wait(minutes=1)

    async def count(self):
        await self.choose(self.head, "Kiểm phiếu")
        await self.wait(minutes=1)

    async def publish(self):
        await self.choose(self.head, "Công bố")
        await self.choose(self.head, "Công bố")
        await self.wait(minutes=1)

    async def wait_for_reminder(self):
        """Let the vote's last morning come."""
        for reader in (self.head_reads, self.member_reads, self.group_reads):
            reader.forget()
        morning = convert_to_local(self.motion.closes_at).replace(hour=9)
        await self.wait(seconds=(morning - self.stage.clock()).total_seconds())

    async def wait_for_deadline(self):
        await self.wait(seconds=(self.motion.closes_at - self.stage.clock()).total_seconds())
        await self.wait(minutes=1)

    def read_code(self, kind, digits=16):
        """Return the checkpoint of the record's last entry of a kind."""
        entry = self.stage.rows(RecordEntry, kind=kind)[-1]
        return f"{entry.seq}:{entry.hash[:digits]}"


class InTelegram(VoteChats):
    async def join(self, *, has_group):
        self.head, self.member = await self.stage.head(), await self.stage.joins(MEMBER)
        self.head_reads = Reader(lambda: self.head.texts)
        self.member_reads = Reader(lambda: self.member.texts)
        self.group_reads = Reader(list)
        if has_group:
            self.group = TelegramGroup(self.stage, self.head, self.member, bot_admin=False)
            await self.stage.settle()
            await self.group.press(self.head)
            self.group_reads = Reader(lambda: [post.data["text"] for post in self.group.posts])

    async def choose(self, phone, label):
        await self.stage.later(seconds=5)
        await phone.tap(label)


class InZalo(VoteChats):
    async def join(self, *, has_group):
        self.head, self.member = await join_without_page(self.stage, HEAD, MEMBER)
        self.head_reads = Reader(lambda: self.head.received)
        self.member_reads = Reader(lambda: self.member.received)
        self.group_reads = Reader(list)
        if has_group:
            self.group = ZaloGroup(self.head.zalo)
            await self.head.send("nhóm Zalo")
            await self.head.choose("Nối nhóm Zalo")
            codes = re.findall(r"\b\w{4}-\w{4}\b", "\n".join(self.head.received))
            await self.group.ask(codes[-1])
            self.group_reads = Reader(lambda: self.group.posts)

    async def choose(self, chat, label):
        await self.stage.later(seconds=5)
        await chat.choose(label)
