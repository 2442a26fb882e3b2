"""Four people who do what a README says, from its token to the published ranking."""

import re
from datetime import datetime
from textwrap import dedent

from bot.playground.zalo.bot_platform import BOT_NAME
from models.shared.dates import ZONE
from tests.architecture_helpers import ROOT
from tests.bot.group_helpers import Group
from tests.journeys.people_helpers import READING, TelegramUser, ZaloUser
from tests.zalo.platforms import TOKEN

MORNING = datetime(2027, 11, 16, 9, tzinfo=ZONE)
CHECKPOINT = re.compile(r"\d+:[0-9a-f]{16}")


class Readme:
    """Hands out only what its text has."""

    def __init__(self, name):
        self.text = (ROOT / name).read_text("utf-8")

    def read_block(self, language):
        return dedent(re.search(rf"   ```{language}\n(.*?)\n *```", self.text, re.DOTALL)[1])

    def quote(self, words):
        assert re.search(rf"[`*]{re.escape(words)}[`*]", " ".join(self.text.split())), words
        return words


class ReadmeStory:
    """The steps. A subclass has its README's words; a step in brackets is chosen, not sent."""

    def __init__(self, bot):
        self.bot = bot
        self.people = [self.user_class(bot, name) for name in self.names]
        self.head, *self.members = self.people
        self.heads_messages = 0
        self.head.before_message = self._count_message

    async def _count_message(self, _message):
        self.heads_messages += 1

    async def act(self, person, *steps):
        for step in steps:
            await (person.choose(step[1:-1]) if step.startswith("[") else person.send(step))

    async def wait_until_members_read(self, words):
        await self.bot.wait_for_news(lambda: all(words in "".join(x.texts) for x in self.members))

    async def start_cluster(self):
        """Use what the program has printed, and return the codes of the three invitations."""
        bot = self.bot
        await bot.wait_for(lambda: "/vao#" in bot.server.printed)
        [code] = re.findall(self.printed_code, bot.server.printed.partition("/vao#")[0])
        await self.act(self.head, self.present(code), *self.answers, *self.setting_up)

        def find_codes():
            codes = re.findall(self.printed_code, "\n".join(self.head.texts))
            return len(codes) == len(self.members) and codes

        return await bot.wait_for(find_codes)

    async def join(self, codes):
        for person, code in zip(self.members, codes, strict=True):
            await self.act(person, self.present(code), self.joining, person.name)
        await self.link_group()

    async def open_and_remind(self):
        await self.act(self.head, *self.opening)
        await self.wait_until_members_read(self.opened)
        await self.act(self.head, self.status)
        assert "0/4" in self.head.screen
        await self.act(self.head, *self.reminding)
        await self.wait_until_members_read(self.reminded)

    async def submit(self, person, points):
        await self.act(person, self.scoring, points, self.submitting)

    async def submit_first_sheet(self):
        await self.submit(self.members[0], self.readme.quote("1=55 2=35"))

    async def open_vote(self):
        """Submit the other sheets, and put the scores to the vote."""
        others = (*self.members[1:], self.head)
        for person, points in zip(others, ("1=52 2=33", "1=45 2=30", "1=50 2=30"), strict=True):
            await self.submit(person, points)
        await self.act(self.head, *self.calling)
        await self.wait_until_members_read(self.ballot)

    async def vote_and_count(self):
        for person in (*self.members, self.head):
            await self.act(person, self.agreeing)
        await self.bot.wait_for_news(lambda: self.head.is_offered(self.counting))
        await self.head.choose(self.counting)
        # The result's letter offers publishing too, and must not arrive below its read-back.
        await self.bot.wait_for_news(self._has_everybody_the_result)

    def _has_everybody_the_result(self):
        return all(CHECKPOINT.search("\n".join(person.texts)) for person in self.people)


class TelegramStory(ReadmeStory):
    readme = Readme("README.md")
    quote = readme.quote
    settings = readme.read_block("ini")
    user_class = TelegramUser
    names = ("Ann Lee", "Bob Ray", "Cara Diaz", "Dan Cole")
    printed_code = r"https://t\.me/thidua_playground_bot\?start=(\w+)"
    answers = (
        "River Cluster",
        "Water Board\nPort Authority\nCity Library\nFire Service",
        "[Water Board]",
        "[Port Authority]",
        "[2027: year-end review]",
        names[0],
        f"[{quote('Create the cluster')}]",
    )
    setting_up = (
        f"[{quote('Criteria table')}]",
        readme.read_block("text"),
        "[Yes]",
        "[adopt]",
        f"[{quote('Invite representatives')}]",
        "[Create 3 codes]",
    )
    joining = "[Yes]"
    opening = (quote("/open"), "[Year-end review]", "[30 Nov]", f"[{quote('Open the period')}]")
    opened = "30 Nov"
    status = quote("/status")
    reminding = (quote("/remind"), f"[{quote('Send the reminder')}]")
    reminded = "Reminder"
    scoring = quote("/score")
    submitting = f"[{quote('Submit')}]"
    calling = (quote("/vote"), "[Approval of]", f"[{quote('Open the vote')}]")
    ballot = "Approval of"
    agreeing = f"[{quote('Agree')}]"
    counting = quote("Count the votes now")
    results = quote("/results")
    publishing = (quote("publish"), f"[{quote('Publish')}]")

    def present(self, code):
        """Return what Telegram sends when a link is opened."""
        return f"/start {code}"

    async def link_group(self):
        self.group = Group(self.bot, *(person.phone for person in self.people), bot_admin=False)
        self.group.chat.title = "Group"
        await self.bot.settle()
        self.bot.clock.advance(READING)
        await self.group.press(
            self.head.phone, f"🔗 {self.quote('Link this group to the cluster')}"
        )

    def read_group(self):
        return "\n".join(post.data["text"] for post in self.group.posts)


class ZaloStory(ReadmeStory):
    readme = Readme("README.vi.md")
    quote = readme.quote
    settings = readme.read_block("ini").replace("mã-bot", TOKEN)
    user_class = ZaloUser
    names = ("Lê Thu Hoa", "Vũ Đức Nam", "Trần Thị Bình", "Phạm Văn Cường")
    printed_code = r"\b[0-9A-Z]{5}-[0-9A-Z]{5}\b"
    answers = (
        "Cụm 1",
        "Sở Tài chính\nSở Tư pháp\nSở Nội vụ\nSở Y tế",
        "[Sở Tài chính]",
        "[Sở Tư pháp]",
        "[Tổng kết năm 2027]",
        names[0],
        quote("CHỐT"),
    )
    setting_up = (
        f"[{quote('Bảng tiêu chí')}]",
        readme.read_block("text"),
        "[tiếp tục]",
        "[thông qua]",
        f"[{quote('Mời đại diện')}]",
        "[Tạo 3 mã]",
    )
    joining = "A"
    opening = (quote("/modot"), "[Tổng kết]", "[30/11]", quote("MỞ"))
    opened = "CHẤM"
    status = quote("/tiendo")
    reminding = (quote("/nhacviec"), "[Gửi lời nhắc]")
    reminded = "Kính nhắc"
    scoring = quote("/tucham")
    submitting = quote("NỘP")
    calling = (quote("/bieuquyet"), f"[{quote('Thông qua bảng điểm')}]", "[Mở biểu quyết]")
    ballot = agreeing = quote("P1")
    counting = quote("Kiểm phiếu")
    results = quote("/ketqua")
    publishing = (quote("công bố kết quả"), "[Công bố]")

    def present(self, code):
        return code

    async def link_group(self):
        zalo = self.bot.zalo
        await self.head.send(self.quote("MENU"))
        await self.head.choose(self.quote("Nối nhóm của cụm"), "Nối nhóm Zalo")
        codes = await self.bot.wait_for(lambda: re.findall(r"^\w{4}-\w{4}$", self.head.screen))
        zalo.groups.add("group")
        zalo.write_in_group("group", self.head.name, f"@{BOT_NAME} {codes[0]}")
        await self.bot.wait_for_zalo_reply("group")

    def read_group(self):
        return "\n".join(post.text for post in self.bot.zalo.arrivals.list_messages("group"))
