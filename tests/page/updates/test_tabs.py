"""Each tab has its own position; every request may come twice, and to any process."""

import asyncio
import re
from contextlib import AsyncExitStack
from copy import copy
from datetime import timedelta

import pytest

from handlers.routing_tables import on
from models.admin.actions.broadcasts import send_notice
from models.announcements.tables import Announcement
from models.people.tables import Account, Person
from models.schema import METADATA
from models.scoring.tables import Evidence
from models.shared.audit import Audit
from models.shared.messaging_tables import Inbox
from tests.documents import sample_files as sample
from tests.page.tab import Tab
from tests.page.visitor import Visitor, served


@pytest.fixture
async def head(stage):
    async with served(stage) as url:
        yield await join_as_head(stage, url)


async def join_as_head(stage, url):
    visitor = await Visitor(stage, url).joins("Cục Thuế")
    stage.open_period()
    await stage.later(seconds=1)
    return visitor


def list_answers(stage):
    return [
        x.new["answer"]["actual"].removesuffix(".0") for x in stage.rows(Audit, verb="answered")
    ]


def dump(stage):
    tables = METADATA.tables.values()
    return stage.do(lambda s: str([[*map(tuple, s.execute(table.select()))] for table in tables]))


async def test_an_answer_goes_to_the_question_of_its_own_tab(stage, head):
    first, second = await Tab(head).open("sheet.item:1:1"), await Tab(head).open("announce.new:1")
    await second.say("Mời họp sáng thứ Hai")
    await first.say("92")
    await second.open(second.route)

    assert (first.outcome, list_answers(stage)) == ("saved", ["92"])
    assert first.texts("mine")[-1] == "92"
    assert "Mời họp sáng thứ Hai" in second.card

    await second.tap("Gửi")
    assert len(stage.rows(Announcement)) == 1


async def test_an_answer_to_a_question_answered_meanwhile_comes_back(stage, head):
    first, second = [await Tab(head).open("sheet.item:1:1") for _ in range(2)]
    await second.say("80")
    await first.say("92")
    assert (first.outcome, first.field, list_answers(stage)) == ("refused", "92", ["80"])

    await first.say("92")
    await first.tap("Đúng, lưu")
    assert list_answers(stage) == ["80", "92"]


async def test_a_second_tap_on_another_choice_is_refused(stage, head):
    tab = await Tab(head).open("sheet.item:1:1")
    unchanged = copy(tab)
    await tab.tap("100")
    await unchanged.tap("90")

    assert (unchanged.outcome, list_answers(stage)) == ("refused", ["100"])


async def test_a_confirmation_does_not_send_what_another_tab_has_changed(stage, head):
    first = await Tab(head).open("announce.new:1")
    await first.say("Họp thứ Hai")
    second = await Tab(head).open(first.route)
    await second.say("Họp thứ Ba")
    await first.tap("Gửi")

    assert not stage.rows(Announcement)
    assert "Họp thứ Ba" in first.card


@pytest.mark.parametrize(
    "forged", [{"state": "0" * 16}, {"asks": "sheet.typed:2:1:0"}, {"seen": "\0x"}]
)
async def test_hidden_fields_that_no_screen_had_save_nothing(stage, head, forged):
    tab = await Tab(head).open("sheet.item:1:1")
    await tab.say("92", **forged)

    assert (tab.outcome, tab.field, list_answers(stage)) == ("refused", "92", [])


async def test_a_form_sent_again_after_others_is_done_once(stage, head):
    tab = await Tab(head).open("sheet.item:1:1")
    route = (await tab.say("92")).route
    await head.say("/start")
    await tab.resend()

    assert (tab.outcome, tab.route, list_answers(stage)) == ("saved", route, ["92"])


async def test_a_form_queued_by_somebody_else_is_not_taken(stage, head):
    tab = await Tab(head).open("sheet.item:1:1")
    await tab.say("92", person="another")

    assert (tab.answer.status_code, list_answers(stage)) == (401, [])


async def test_no_address_changes_anything_or_breaks(stage, head, monkeypatch):
    def write_and_show(turn):
        turn.session.get(Person, turn.me.person_id).name = "Changed"
        return on.ROUTES["home.show"](turn)

    monkeypatch.setitem(on.ROUTES, "test.write", write_and_show)
    before, tab = dump(stage), Tab(head)
    statuses = {name: (await tab.open(f"{name}:1:1")).answer.status_code for name in on.ROUTES}

    assert {name for name, status in statuses.items() if status not in (200, 403, 404)} == set()
    assert statuses["test.write"] == 200
    assert (await tab.open("sheet.set:1:1:100:0")).answer.status_code == 404
    assert dump(stage) == before


async def test_an_invitation_can_be_confirmed_after_its_card_was_redrawn(stage, head):
    guest = Visitor(stage, head.url)
    await guest.enter(stage.code_for("Kho bạc"))
    await stage.later(days=1)
    await guest.tap("Đúng")

    assert len(stage.rows(Account)) == 2


async def test_a_link_gives_no_rights(stage, head):
    member = await Visitor(stage, head.url).joins("Kho bạc")
    tabs = [await Tab(x).open("sheet.item:1:1") for x in (head, member, Visitor(stage, head.url))]

    assert [tab.answer.status_code for tab in tabs] == [200, 403, 401]


async def test_files_and_their_text_go_to_one_item_and_a_bad_file_is_named(stage, head):
    tab = await Tab(head).open("sheet.item:1:1")
    files = [("a.pdf", sample.pdf()), ("b.exe", b"MZ\0\0"), ("c.pdf", sample.pdf(2))]
    await tab.say("92", files)
    await tab.resend()
    kept = [(evidence.code, evidence.name) for evidence in stage.rows(Evidence)]

    assert kept == [("I.1.1", "a.pdf"), ("I.1.1", "c.pdf")]
    assert list_answers(stage) == ["92"]
    assert tab.outcome == "refused"
    assert "b.exe" in tab.texts("toast")[0]


async def test_where_one_file_is_taken_several_are_refused_with_their_text(head):
    tab = await Tab(head).open("announce.new:1")
    await tab.say("Mời họp", [("a.pdf", sample.pdf()), ("b.pdf", sample.pdf(2))])

    assert (tab.outcome, tab.field) == ("refused", "Mời họp")
    assert "chỉ nhận một tệp" in tab.answer.text


async def test_text_that_a_file_has_no_use_for_stays_in_the_field(head):
    tab = await Tab(head).open("sheetfiles.show:1")
    await tab.say("Bản đã ký", [("a.pdf", sample.pdf())])

    assert (tab.outcome, tab.field) == ("saved", "Bản đã ký")


async def test_the_chat_keeps_fields_and_what_was_taken_back(head):
    tab = await Tab(head).open("sheet.part:1:0")
    await tab.tap("mục còn lại")
    await tab.tap("Hoàn tác")
    await tab.open("sheet.item:1:2")
    result, target = tab.tree.xpath("//*[@id='card']//input[@id]/@name")
    await tab.say(**{result: "105", target: "100"})
    await tab.open("evidence.show:1:2:0:3")
    await tab.say(files=[("a.pdf", sample.pdf())])
    await tab.tap("Chuyển tệp sang")
    await tab.open("home.show")

    assert tab.texts("mine") == ["Kết quả: 105 · Chỉ tiêu: 100", "📎 a.pdf"]
    assert "7 mục trở lại chưa chấm" in tab.tree.get_element_by_id("earlier").text_content()


async def test_the_chat_keeps_todays_exchanges(head):
    tab = await Tab(head).open("sheet.item:1:1")
    await tab.say("92")
    await tab.press("home.show")
    await tab.say("481902")  # may be a PIN
    assert tab.tree.xpath("//*[@id='earlier']/p[contains(@class, 'mine')]/text()") == ["92"]

    questions = [f"hạn nộp khi nào{'?' * count}" for count in range(5)]
    for question in questions:
        await tab.say(question)
    assert tab.texts("mine") == ["92", *questions]

    head.stage.clock.advance(timedelta(hours=20))
    await tab.say("hạn nộp")
    assert tab.texts("mine") == ["hạn nộp"]


async def test_no_bubble_repeats_the_title_of_a_screen(head):
    tab = await Tab(head).open("home.show")
    await tab.say("cài đặt")
    await tab.say("hạn nộp")

    assert tab.tree.xpath("//*[@class='thread']/p/text()")[-2:] == ["cài đặt", "hạn nộp"]


async def test_the_chat_keeps_a_bounded_number_of_exchanges(head, monkeypatch):
    monkeypatch.setattr("bot.page.chat_history.EXCHANGES_SHOWN", 2)
    tab = await Tab(head).open("home.show")
    questions = [f"hạn nộp khi nào{'?' * count}" for count in range(5)]
    for question in questions:
        await tab.say(question)

    assert tab.texts("mine") == questions[-3:]


async def test_home_and_the_menu_offer_the_same_sections(head):
    tab = await Tab(head).open("home.show")
    home = tab.tree.xpath("//*[@id='card']/div[@class='list']/button/span[1]/text()")
    for menu in tab.tree.xpath("//nav"):
        assert menu.xpath("a/text()") == ["Trang chính", *home[-4:]]
    assert home[-4:] == ["Chấm điểm", "Hội nghị, bình xét", "Kết quả", "Thêm"]


async def test_the_entry_page_is_vietnamese_unless_english_is_chosen(head):
    english = {"Accept-Language": "en-US,en;q=0.9"}

    assert '<html lang="vi">' in (await head.wire.get("/vao", headers=english)).text
    assert '<html lang="en">' in (await head.wire.get("/vao?lang=en")).text


async def send_news(stage):
    stage.do(lambda session: send_notice(session, 1, "Lưu ý hạn nộp", "news", stage.clock()))
    await stage.later(seconds=1)


async def test_a_letter_that_its_readers_own_act_has_caused_is_folded_and_not_new(stage, head):
    other = await Visitor(stage, head.url).joins("Thống kê")
    tab = await Tab(head).open("home.show")
    await tab.say("/remind")
    await tab.tap("Gửi lời nhắc")
    await stage.later(seconds=10)

    reminder = "//article[contains(., 'chưa nộp')]"
    own, others = [(await Tab(reader).open("home.show")).tree for reader in (head, other)]
    assert [letter.getparent().get("id") for letter in own.xpath(reminder)] == ["earlier"]
    assert own.xpath("//*[@data-new] | //a[@class='unread']") == []
    assert len(others.xpath(f"{reminder}[@data-new]")) == 1


async def test_a_letter_is_new_until_its_readers_browser_has_shown_it(stage, head):
    await send_news(stage)
    tab = await Tab(head).open("home.show")
    letters = tab.tree.xpath("//article[@data-new]/@id")
    report = {"letter": [*(name.removeprefix("letter-") for name in letters), "x", "9" * 30]}
    other = await Visitor(stage, head.url).joins("Thống kê")
    assert (await other.wire.post("/da-xem", data=report)).status_code == 204

    await tab.press("sheet.show:1")
    assert (
        set(tab.tree.xpath("//*[@id='card']/following::article[@data-new]/@id"))
        >= set(letters)
        != set()
    )

    await head.wire.post("/da-xem", data=report)
    await tab.press("home.show")
    assert tab.tree.xpath("//*[@id='earlier']/article/@id")[-1:] == letters


async def test_a_page_beside_the_chat_counts_only_others_letters(either_stage):
    async with served(either_stage) as url:
        head = await join_as_head(either_stage, url)  # her own opening has sent her a letter
        await send_news(either_stage)

        assert 'data-count="1"' in (await head.wire.get("/may")).text


async def test_without_a_script_a_letter_is_new_until_she_does_something(stage, head):
    await send_news(stage)
    assert (await Tab(head).open("home.show")).texts("unread")

    await head.say("/start")
    assert not (await Tab(head).open("home.show")).texts("unread")


async def test_two_processes_serve_one_browser_in_turn(postgresql_stage):
    stage, twin = postgresql_stage, copy(postgresql_stage)
    twin.app = twin.new_app()
    await twin.begin()
    async with AsyncExitStack() as stack:
        stack.push_async_callback(twin.app.stop)
        urls = [
            await stack.enter_async_context(served(process_stage))
            for process_stage in (stage, twin)
        ]
        head = await join_as_head(stage, urls[0])

        async def alternate(request):
            urls.reverse()
            request.url = request.url.copy_with(port=int(urls[0].rpartition(":")[2]))
            request.headers["Host"] = head.url.removeprefix("http://")

        head.wire.event_hooks["request"] = [alternate]
        await head.look("/s/sheet.item:1:1")
        await head.say("9x2")
        assert head.field == "9x2"

        await head.look("/s/criteria.show:1")
        await head.tap("Excel")
        assert (await head.wire.get(head.files[0])).content.startswith(b"PK")

        tab = await Tab(head).open("ways.show")
        await tab.press("ways.code")
        secret = re.search(r"[A-Z0-9]{4,}-[A-Z0-9-]{4,}", (await tab.resend()).texts("secret")[0])[
            0
        ]
        assert secret not in dump(stage)

        sheet, item = await Tab(head).open("sheet.show:1"), await Tab(head).open("sheet.item:1:1")
        before = sheet.card
        await asyncio.gather(sheet.wait_for_news(), item.say("92"))
        assert sheet.card != before
    assert not [row for row in stage.rows(Inbox) if row.error]
