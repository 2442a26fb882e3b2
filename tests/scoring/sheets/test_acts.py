"""How many acts a sheet costs from the reminder to the receipt, on each channel.

An act is a press or a sent message; filling in a card's fields and sending them is one.
"""

import re
from decimal import Decimal

import pytest

from models.scoring.tables import Entry, Submission
from tests.page.tour import PRIMARY, open_tour
from tests.scoring.sheets.parts_helpers import UNIT, adopt_free_table
from tests.scoring.sheets.sheet_helpers import by_parts
from tests.stage import EVERYBODY
from tests.zalo.zalo_chat_helpers import start

FIGURES = {
    "I.1.1": "100",
    "I.1.2": "104/100",
    "I.1.3": "100",
    "I.1.4": "56/50",
    "I.2.2": "12/12",
    "I.3.1": "100",
    "I.3.3": "95",
    "II.3.2": "30/30",
    "III.1.2": "5",
    "III.1.3": "2",
    "III.1.4": "3",
    "III.2.3": "12",
    "III.3.3": "100",
}
"""The sample table's items that need a figure. No target is known: four are asked for."""
SIZES = (14, 12, 11, 9, 8, 7, 5, 4)
SHORT = {"P1.3": "8", "P1.9": "9", "P2.1": "7", "P4.4": "6", "P6.2": "9", "P8.4": "8"}
"""Six of the seventy freely scored rows fall short."""


def name_row(code):
    row = code.partition(".")[2]
    return f"{row}. Nội dung thi đua {row}"


class Representative:
    """Knows her unit's answers, and takes the shortest way that each screen offers."""

    def __init__(self, stage, table):
        self.stage, self.acts = stage, 0
        self.figures, self.short = (FIGURES, {}) if table == "sample" else (SHORT, dict(SHORT))

    async def hand_in(self):
        await self.open_reminder()
        self.acts = 1
        while not self.stage.rows(Submission):
            await self.take_step(await self.read())
            self.acts += 1
            assert self.acts < 50, await self.read()

    async def take_step(self, screen):
        item = re.search(r"(\S+) · tối đa \d+ điểm", re.sub(r"Phần \d+/.*", "", screen))
        part = re.search(r"Phần (\d+)/", screen)
        if part and (code := next((c for c in self.short if c.startswith(f"P{part[1]}.")), None)):
            del self.short[code]
            await self.open_row(code)
        elif part:
            await self.confirm("đạt hết")
        elif "Xảy ra mấy lần?" in screen:
            await self.send("0")
        elif item:
            result, _, target = self.figures[item[1]].partition("/")
            await self.answer(result, target, is_target="Chỉ tiêu được giao là" in screen)
        else:
            await self.confirm("không có" if "khoản nào" in screen else "đồng ý")

    async def answer(self, result, target, *, is_target):
        await self.send(target if is_target else result)


class InTelegram(Representative):
    async def open_reminder(self):
        self.phone = await self.stage.joins(UNIT)
        await remind(self.stage)
        await self.phone.tap(self.phone.buttons[0])

    async def read(self):
        return self.phone.card

    async def send(self, text):
        await self.phone.send(text)

    async def open_row(self, code):
        await self.phone.tap(name_row(code))

    async def confirm(self, _):
        rows = self.phone.at(self.phone.card_id).data["reply_markup"]["inline_keyboard"]
        (main,) = (one for row in rows for one in row if one.get("style") == "primary")
        await self.phone.tap(main["text"])


class InZalo(Representative):
    async def open_reminder(self):
        self.chat = await (await start(self.stage)).join(UNIT)
        await remind(self.stage)
        await self.chat.send("a")

    async def read(self):
        """Remember the list's heading, which is not sent again below a saved item."""
        text = self.chat.last
        if heading := re.search(r"^Phần P?(\w+)\. ", text, re.MULTILINE):
            self.part = heading[1] if heading[1].isdecimal() else "1"
        if item := re.search(r"^(\S+\d) .*\(tối đa (\d+) điểm\)", text, re.MULTILINE):
            return f"{item[1]} · tối đa {item[2]} điểm\n{text}"
        return f"Phần {self.part}/\n{text}" if "ĐẠT HẾT" in text else text

    async def send(self, text):
        await self.chat.send(text)

    async def confirm(self, text):
        verb = re.search(r"NỘP|ĐẠT HẾT \d+", self.chat.last)
        await self.send(verb[0] if verb else text)

    async def open_row(self, code):
        await self.send(code.partition(".")[2])


class OnPage(Representative):
    def __init__(self, tour, table):
        super().__init__(tour.stage, table)
        self.tour, self.page = tour, tour.page

    async def open_reminder(self):
        await self.stage.joins(UNIT)
        await remind(self.stage)
        await self.tour.open("home.show", UNIT)
        await self.tour.press("article:last-of-type [value^='sheet.']")

    async def read(self):
        return await self.page.inner_text("#card .current")

    async def send(self, text):
        await self.tour.answer(text)

    async def open_row(self, code):
        await self.tour.press(f"#card button.item:has-text('{name_row(code)}')")

    async def confirm(self, _):
        await self.tour.press(PRIMARY)

    async def answer(self, result, target, *, is_target):
        assert not is_target
        if not target:
            await self.send(result)
            return
        await self.page.get_by_label("Kết quả", exact=True).fill(result)
        await self.page.get_by_label("Chỉ tiêu", exact=True).fill(target)
        await self.tour.press(PRIMARY)


async def remind(stage):
    stage.open_period()
    await stage.settle()
    await stage.later(days=11)
    await stage.later(minutes=10)


def prepare(stage, table):
    by_parts(stage)
    if table == "free":
        adopt_free_table(stage, SIZES)


def check_sheet(stage, table):
    """Without the two items that wait for the other units, the sample sheet has full marks."""
    (submitted,) = stage.rows(Submission)
    expected = {"sample": (32, Decimal(910)), "free": (70, Decimal(687))}[table]
    assert (len(stage.rows(Entry)), submitted.points) == expected


@pytest.mark.parametrize(
    ("channel", "table", "acts"),
    [
        (InTelegram, "sample", 24),
        (InTelegram, "free", 23),
        (InZalo, "sample", 24),
        (InZalo, "free", 24),  # the 9 points of item 9 could be a doubled message
    ],
)
async def test_acts_in_a_chat(stage, channel, table, acts):
    prepare(stage, table)
    representative = channel(stage, table)
    await representative.hand_in()

    check_sheet(stage, table)
    assert representative.acts == acts


@pytest.mark.parametrize("by_page", [EVERYBODY])
@pytest.mark.parametrize(("table", "acts"), [("sample", 20), ("free", 23)])
async def test_acts_in_a_phones_browser(stage, table, acts):
    prepare(stage, table)
    async with open_tour(stage) as tour:
        representative = OnPage(tour, table)
        await representative.hand_in()

    check_sheet(stage, table)
    assert representative.acts == acts
