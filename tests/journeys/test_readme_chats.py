"""From a token to a published ranking, by the files, commands and words of the two READMEs."""

import re
import shlex
from asyncio import to_thread
from datetime import timedelta
from pathlib import Path
from textwrap import dedent

from docx import Document

from bot.clock import system_clock
from bot.playground.server import serve
from bot.playground.telegram.state import World
from bot.playground.zalo.bot_platform import BOT_NAME
from models.shared.dates import to_local_time
from tests.architecture_helpers import ROOT
from tests.bench.programs import Program
from tests.bot.cli_helpers import place, run  # noqa: F401 - a fixture
from tests.bot.group_helpers import Group
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.zalo.platforms import TOKEN
from tests.zalo.zalo_bot_helpers import sees


class Readme:
    """Hands out only what its text has."""

    def __init__(self, name):
        self.text = (ROOT / name).read_text("utf-8")

    def read_block(self, language):
        return dedent(re.search(rf"   ```{language}\n(.*?) *```", self.text, re.DOTALL)[1])

    def quote(self, words):
        assert re.search(rf"[`*]{re.escape(words)}[`*]", " ".join(self.text.split()))
        return words

    def save_block(self, language, name):
        Path(self.quote(name)).write_text(self.read_block(language), "utf-8")

    def run_commands(self):
        """Run the three commands, and return what the last one prints."""
        lines = [shlex.split(line, comments=True) for line in self.read_block("sh").splitlines()]
        assert [words[0] for words in lines] == [".venv/bin/thidua"] * 3
        results = [run(*words[1:]) for words in lines]
        assert [result.output for result in results if result.exit_code] == []
        return results[-1].stdout


ENGLISH, VIETNAMESE = Readme("README.md"), Readme("README.vi.md")


def move_to_tomorrow_morning(stage):
    """Catch up with the commands, which have used the machine's clock."""
    morning = to_local_time(system_clock() + timedelta(days=1)).replace(hour=9)
    stage.clock.advance(morning - stage.clock())


async def set_up_beside_running_bot(folder):
    """Start the real program against an imitated Telegram, and return the printed invitations."""
    async with serve(World()) as telegram:
        settings = {"THIDUA_HOME": str(folder), "TELEGRAM_API_URL": telegram, "WEB_LISTEN": ""}
        program = Program(folder, "run", "-m", "bot", "run", **settings)
        try:
            ready = ENGLISH.quote("polling as")
            await sees(lambda: ready in (folder / "run.log").read_text("utf-8"))
            return ENGLISH.run_commands()
        finally:
            await to_thread(program.stop)


async def join_by_link(stage, code, name):
    phone = stage.stranger(name)
    phone.person.language_code = "en"
    await phone.send(f"/start {code}")
    await phone.tap("Yes")
    await phone.send(name)
    return phone


async def submit_in_telegram(phone, points):
    for text in (ENGLISH.quote("/score"), points):
        await phone.send(text)
    await phone.tap(ENGLISH.quote("Submit"))


async def test_the_english_steps_end_with_a_ranking_in_telegram(tmp_path, monkeypatch):
    quote = ENGLISH.quote
    monkeypatch.setattr("handlers.i18n._default_locale", "en")
    for language, name in {"ini": ".env", "yaml": "roster.yaml", "csv": "criteria.csv"}.items():
        ENGLISH.save_block(language, name)
    printed = await set_up_beside_running_bot(tmp_path)
    codes = dict(re.findall(r"(\w+ \w+)  https://t.me/thidua_playground_bot\?start=(\w+)", printed))

    monkeypatch.setenv("READING_SECONDS", "0")  # the clock stands still between two presses
    monkeypatch.setenv(*ENGLISH.read_block("ini").split()[0].split("="))
    async with install(f"sqlite:///{tmp_path}/data/thidua.db", tmp_path, monkeypatch) as office:
        stage = office.stage
        move_to_tomorrow_morning(stage)
        head = await join_by_link(stage, codes["Water Board"], "Ann Lee")
        member = await join_by_link(stage, codes["Port Authority"], "Bob Ray")
        group = Group(stage, head, member, bot_admin=False)
        await stage.settle()
        await group.press(head, f"🔗 {quote('Link this group to the cluster')}")

        await head.send(quote("/open"))
        await head.tap("Year-end review")
        await head.tap(head.buttons[0])
        await head.tap(quote("Open the period"))
        await head.send(quote("/status"))
        assert "0/2 units have submitted" in head.card
        await head.send(quote("/remind"))
        await head.tap(quote("Send the reminder"))
        assert "Reminder" in member.text

        await submit_in_telegram(member, quote("1=55 2=35"))
        await submit_in_telegram(head, "1=50 2=30")
        await head.tap(quote("Vote on the scores"))
        await head.tap(quote("Open the vote"))
        await group.press(member, quote("Agree"))
        await head.tap("Agree")
        await stage.later(seconds=30)
        await head.tap(quote("Count the votes now"))
        await member.send(quote("/results"))
        assert "👉 Rank 1 · Port Authority: 90\nRank 2 · Water Board: 80" in member.card

        await head.send(quote("publish"))
        await head.tap(quote("Publish"))
        assert "1. Port Authority: 90\n2. Water Board: 80" in group.last
        assert "Your unit has 90 points, and ranks No. 1." in member.text


def save_word_table(name):
    rows = [("TT", "Nội dung", "Điểm chuẩn"), ("1", "Kế hoạch", "60"), ("2", "Báo cáo", "40")]
    document = Document()
    table = document.add_table(0, 3)
    for row in rows:
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = text
    document.save(name)


async def link_zalo_group(office, head):
    await head.send(VIETNAMESE.quote("nhóm Zalo"))
    await head.choose("Nối nhóm Zalo")
    code = re.findall(r"\b\w{4}-\w{4}\b", "\n".join(head.texts))[-1]
    office.zalo.groups.add("group")
    await sees(lambda: office.zalo.open_polls)
    office.zalo.write_in_group("group", head.name, f"@{BOT_NAME} {code}")
    await sees(office.door.received.qsize)
    office.door.received.get_nowait()


async def test_the_vietnamese_steps_end_with_a_ranking_in_zalo(empty_url, tmp_path, monkeypatch):
    quote = VIETNAMESE.quote
    monkeypatch.setenv("DATABASE_URL", empty_url)
    monkeypatch.setenv(quote("ZALO_BOT_TOKEN=mã-bot").partition("=")[0], TOKEN)
    VIETNAMESE.save_block("yaml", "cum.yaml")
    save_word_table("tieu-chi.docx")

    async with install(empty_url, tmp_path, monkeypatch) as office:
        await to_thread(VIETNAMESE.run_commands)
        move_to_tomorrow_morning(office.stage)
        invitations = (tmp_path / "loi-moi.txt").read_text("utf-8")
        codes = dict.fromkeys(re.findall(r"\b[0-9A-Z]{5}-[0-9A-Z]{5}\b", invitations))
        head, member = people = ZaloUser(office, "Lê Thu Hoa"), ZaloUser(office, "Vũ Đức Nam")
        for person, code in zip(people, codes, strict=True):
            for text in (code, "A", person.name):
                await person.send(text)
        await link_zalo_group(office, head)

        await head.send(quote("/modot"))
        await head.choose("Tổng kết")
        for text in ("7 ngày nữa", "MỞ"):
            await head.send(text)
        for person, points in ((head, "1=50 2=30"), (member, quote("1=55 2=35"))):
            for text in (quote("/tucham"), points, quote("NỘP")):
                await person.send(text)

        await head.send(quote("/bieuquyet"))
        await head.choose("Thông qua bảng điểm", "Mở biểu quyết")
        await office.stage.later(minutes=1)
        for person in people:
            await person.send("P1")
        await office.stage.later(minutes=1)
        await head.choose("Kiểm phiếu")
        await head.send(quote("công bố kết quả"))
        await head.choose("Công bố")
        await office.stage.later(minutes=1)
        posts = "\n".join(post.text for post in office.zalo.arrivals.of("group"))
        assert "1. Sở Tư pháp: 90\n2. Sở Tài chính: 80" in posts
