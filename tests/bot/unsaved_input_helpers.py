"""One person in Zalo or in Telegram, and the ways to each screen that holds unsaved input."""

from dataclasses import replace
from decimal import Decimal

from bot.zalo.stored_prompt import Prompt
from handlers.route import get_route_name
from models.people.tables import identify_channel
from models.scoring.actions.explanations import explain_item
from models.scoring.tables import Exchange
from models.shared.messaging_tables import Card
from models.voting.actions.conferences.scoring_session import propose_change
from tests.criteria.own_tables import HEADINGS
from tests.documents.sample_files import picture
from tests.scoring.appraising.appraisal_helpers import DECLARED, PLACE, UNIT
from tests.scoring.appraising.explaining_helpers import CHANGES
from tests.scoring.cross_scoring.rounds import Round
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.sheets.filled_tables import excel_file, fill, open_own_table
from tests.scoring.sheets.parts_helpers import adopt_free_table, read_answers
from tests.scoring.sheets.sheet_helpers import by_parts
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page

HEAD = "Cục Thuế"
RULING = "90 vì chưa đủ minh chứng"


class InTelegram:
    def __init__(self, phone):
        self.phone, self.stage = phone, phone.stage
        self.send, self.open, self.choose = phone.send, phone.tap_data, phone.tap
        self.send_photo = phone.send_photo

    @property
    def text(self):
        return self.phone.card

    @property
    def card(self):
        return self.stage.rows(Card, chat_id=self.phone.user_id)[0]

    async def agree_in_vote(self):
        await self.choose("Đồng ý")


class InZalo:
    def __init__(self, chat):
        self.chat, self.stage = chat, chat.stage
        self.send, self.choose = chat.send, chat.choose

    @property
    def text(self):
        return self.chat.last

    @property
    def card(self):
        cards = self.stage.rows(Card)
        return next(card for card in cards if identify_channel(card.chat_id) == "zalo")

    async def send_photo(self, content, caption=""):
        await self.chat.send(caption, content)

    async def open(self, route):
        """Follow a letter that leads to this route, in place of the menus on the way to it."""
        await self.send("menu")
        chat_id = self.card.chat_id

        def offer(session):
            card = session.get_one(Card, chat_id)
            prompt = replace(Prompt.from_stored(card.screen), options={"Y": [route, ""]})
            card.screen = prompt.store_in(card.screen)

        self.stage.do(offer)
        await self.send("Y")

    async def agree_in_vote(self):
        await self.choose("Đồng ý")


async def join(stage, channel, unit=UNIT):
    if channel == "telegram":
        return InTelegram(await stage.joins(unit))
    return InZalo(*await join_without_page(stage, unit))


def name_screen(person):
    return get_route_name(person.card.route)


async def _read_news(person):
    await person.stage.later(minutes=5)
    await person.stage.later(seconds=30)


def read_points(stage):
    return {code: Decimal(answer["actual"]) for code, answer in read_answers(stage).items()}


async def at_first_part(stage, channel, sizes=(4, 3)):
    adopt_free_table(stage, sizes)
    person = await join(stage, channel)
    by_parts(stage)
    sheet_id = PeriodDriver(stage).sheet_of(UNIT)
    await _read_news(person)
    person.first_part = f"sheet.part:{sheet_id}:0:0"
    await person.open(person.first_part)
    return person


def type_at_item(number, *texts):
    async def reach(stage, channel):
        person = await join(stage, channel)
        sheet_id = PeriodDriver(stage).sheet_of(UNIT)
        await _read_news(person)
        await person.open(f"sheet.item:{sheet_id}:{number}")
        for text in texts:
            await person.send(text)
        return person

    return reach


async def send_loose_photo(stage, channel):
    person = await type_at_item(1, "menu")(stage, channel)
    await person.send_photo(picture())
    return person


async def look_for_other_item(stage, channel):
    person = await send_loose_photo(stage, channel)
    await person.choose("Mục khác")
    return person


def send_tables(unit, *headings):
    async def reach(stage, channel):
        person = await join(stage, channel, unit)
        open_own_table(stage)
        await _read_news(person)
        for number, heading in enumerate(headings):
            table = excel_file(fill(), [(heading,), *HEADINGS])
            await person.phone.send_file(f"bang-{number}.xlsx", table)
        return person

    return reach


async def choose_sent_table(stage, channel):
    person = await send_tables(HEAD, UNIT, "Kho bạc")(stage, channel)
    await person.choose("bang-1.xlsx")
    return person


async def _hand_in(stage):
    way = PeriodDriver(stage)
    way.submit_all(DECLARED)
    return way, f"board.return:{way.sheet_of(UNIT)}"


async def _begin_appraisal(stage):
    way, _ = await _hand_in(stage)
    way.close()
    return way, f"appraisal.item:{way.sheet_of(UNIT)}:1"


async def _lower_points(stage):
    way, _ = await _begin_appraisal(stage)
    way.appraise_all(CHANGES)
    return way, f"explaining.item:{way.sheet_of(UNIT)}:1"


def _ask_as_unit(way, action, *args):
    def ask(session):
        sheet = way.sheets(session)[PLACE]
        action(session, way.actors(session)[sheet.unit_id], sheet.id, *args, way.stage.clock())

    way.stage.do(ask)
    return way.stage.rows(Exchange)[0].id


async def _explain(stage):
    way, _ = await _lower_points(stage)
    exchange_id = _ask_as_unit(way, explain_item, "I.1.1", "Đã bổ sung quyết định")
    return way, f"appraisal.keep:{exchange_id}"


async def _open_round(stage):
    crossing = Round(stage)
    return crossing.way, f"cross.item:{crossing.task(PLACE, PLACE + 1).id}:6"


def _open_table(route):
    async def prepare(stage):
        way = await under_review(stage)
        return way, f"{route}:{way.sheet_of(UNIT)}:1"

    return prepare


async def _object(stage):
    way = await under_review(stage)
    exchange_id = _ask_as_unit(way, propose_change, "I.1.1", "", "Số liệu chưa đúng")
    return way, f"objections.objection:{exchange_id}"


def type_after(prepare, unit, text):
    async def reach(stage, channel):
        person = await join(stage, channel, unit)
        _, route = await prepare(stage)
        await _read_news(person)
        await person.open(route)
        await person.send(text)
        return person

    return reach


WAYS = {
    "sheet.propose": type_at_item(1, "95", "sửa mục I.1.1 thành 90%"),
    "sheet.doubt": type_at_item(1, "0,95"),
    "sheet.target": type_at_item(4, "56,5 tỷ đồng"),
    "sheet.which": type_at_item(7, "3"),
    "sheet.again": type_at_item(1, "I.1.1 90%, I.1.3 80%"),
    "sheet.numbers": type_at_item(1, "I.1.1=60\nI.1.3=50"),
    "filing.where": send_loose_photo,
    "filing.parts": look_for_other_item,
    "workbook.preview": send_tables(UNIT, UNIT),
    "batch.show": send_tables(HEAD, UNIT, "Kho bạc"),
    "batch.whose": choose_sent_table,
    "board.reasoned": type_after(_hand_in, HEAD, "Bổ sung minh chứng cho phần I"),
    "appraisal.why": type_after(_begin_appraisal, HEAD, RULING),
    "explaining.sure": type_after(_lower_points, UNIT, "Đã gửi bổ sung quyết định số 15"),
    "appraisal.granting": type_after(_explain, HEAD, "giữ nguyên vì quyết định của năm trước"),
    "cross.why": type_after(_open_round, UNIT, "5 vì chưa đủ minh chứng"),
    "objections.resaid": type_after(
        _open_table("objections.object"), "Kho bạc", "Số liệu chưa đúng"
    ),
    "objections.answered": type_after(_object, HEAD, "giữ nguyên vì số liệu đã đối chiếu"),
    "agreeing.correcting": type_after(_open_table("agreeing.correct"), HEAD, RULING),
}
"""How somebody comes to each route that holds input."""
NEED_FILES = ("workbook.preview", "batch.show", "batch.whose")
"""Zalo carries only photos."""
