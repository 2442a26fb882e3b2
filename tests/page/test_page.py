"""People who have a browser and no Telegram: the same words, the same buttons, nothing lost."""

import re
from datetime import timedelta

import pytest
from sqlmodel import select

from models.people.tables import PAGE_NUMBERS, Account, Device, Invitation, Role
from models.shared.audit import Audit
from models.shared.messaging_tables import Inbox
from tests.databases import CLUSTER
from tests.documents import sample_files as sample
from tests.page.reading import assert_shows
from tests.page.visitor import Visitor, plain_client, served
from tests.stage import Stage


@pytest.fixture
async def url(stage):
    async with served(stage) as server_url:
        yield server_url


@pytest.fixture
def visitor(stage, url):
    return Visitor(stage, url)


@pytest.fixture
async def telegram(sqlite_template, tmp_path_factory):
    """A second installation, whose people have Telegram."""
    telegram_stage = Stage(sqlite_template.copy(tmp_path_factory.mktemp("telegram")))
    await telegram_stage.begin()
    yield telegram_stage
    await telegram_stage.end()


# -- the talk -------------------------------------------------------------------------------------


async def test_a_talk_has_the_same_words_and_buttons_as_in_telegram(stage, visitor, telegram):
    """Join, read the home card, fill in the sheet, ask for help: screen by screen."""
    phone = telegram.stranger()
    code, same = stage.code_for("Cục Thuế"), telegram.code_for("Cục Thuế")
    await visitor.enter(code)
    await phone.send(same)
    compared = 0

    async def alike():
        nonlocal compared
        # Only a chat names the item just answered; the page has its hint in the composer.
        labels = {label: label.removesuffix(" I.1.1") for label in phone.buttons}
        rows = [
            [{"label": label, "to": phone.data(chat_label)} for chat_label, label in labels.items()]
        ]
        text = phone.card.removesuffix(visitor.tree.xpath("string(//*[@id='text']/@placeholder)"))
        card = visitor.tree.get_element_by_id("card")
        if card.xpath(".//input[starts-with(@name, 'line.')]"):  # fields need no hint
            text = text.rpartition("\n")[0]
        assert_shows(card, {"text": text, "rows": rows}, "press")
        compared += 1

    async def both(label):
        await visitor.tap(label)
        await phone.tap(label)
        await alike()

    async def both_say(text):
        await visitor.say(text)
        await phone.send(text)
        await alike()

    await alike()
    await both("Đúng")
    stage.open_period()
    telegram.open_period()
    for channel_stage in (stage, telegram):
        await channel_stage.settle()
    await visitor.look()
    await both_say("/start")
    await both("tự chấm điểm")
    await both_say("92,5")
    await both_say("9x2")
    assert visitor.field == "9x2"
    await both_say("8")
    await both_say("/start")

    assert visitor.letters
    assert compared == 8
    answered = [entry.new for entry in stage.rows(Audit) if entry.verb == "answered"]
    assert answered == [entry.new for entry in telegram.rows(Audit) if entry.verb == "answered"]
    assert answered


async def test_a_letter_stands_above_the_card_once(stage, visitor):
    await visitor.joins("Kho bạc")
    stage.open_period()
    await stage.settle()
    await stage.settle()
    await visitor.look()

    assert len([letter for letter in visitor.letters if "tự chấm điểm" in letter]) == 1


async def test_a_double_press_and_a_form_sent_again_are_one(stage, visitor):
    await visitor.joins("Kho bạc")
    await visitor.look()
    label = visitor.buttons[0]
    await visitor.tap(label)
    before = len(stage.rows(Inbox))
    for _ in range(2):
        await visitor.wire.post("/bam", data=visitor.sent)

    assert len(stage.rows(Inbox)) == before


async def test_a_press_on_a_page_that_shows_something_old_changes_nothing(stage, url, visitor):
    """Two devices of one person: the second one has not been looked at since."""
    await visitor.joins("Kho bạc")
    await visitor.look("/may")
    answer = await visitor.wire.post("/may", data={"do": "code"})
    code = re.search(r'class="code" role="status">([^<]+)', answer.text)[1]
    pc = Visitor(stage, url)
    await pc.enter(code)
    await visitor.look()

    assert pc.card == visitor.card

    again = Visitor(stage, url)
    await again.enter(code)
    assert again.answer.status_code == 422  # it worked once

    stage.open_period()
    await stage.settle()
    for browser in (visitor, pc):
        await browser.look()
    await visitor.say("/start")
    await visitor.tap("tự chấm điểm")
    await pc.say("95")

    assert not [entry for entry in stage.rows(Audit) if entry.verb == "answered"]
    assert pc.field == "95"


async def test_the_way_home_is_on_every_page(stage, visitor):
    await visitor.joins("Kho bạc")
    home = visitor.buttons
    await visitor.tap(home[0])
    fields = {
        field.get("name"): field.get("value") for field in visitor.tree.xpath("//header//input")
    }
    await visitor.wire.post("/bam", data=fields | {"to": "home.show"})
    await visitor.look()

    assert visitor.buttons == home


async def test_a_whole_sheet_is_one_table_and_a_wrong_line_stays_in_its_field(stage, visitor):
    await visitor.joins("Kho bạc")
    stage.open_period()
    await stage.settle()
    await visitor.say("/start")
    await visitor.look("/s/section.scoring")
    await visitor.tap("Bảng tự chấm")
    fields = visitor.tree.xpath("//*[starts-with(@name, 'line.')]")
    numbers = [field.get("name").removeprefix("line.") for field in fields]
    good = {
        f"n{number}": "1" if field.tag == "select" else "95"
        for number, field in zip(numbers, fields, strict=True)
        if number != "2.target"
    }
    await visitor.fill(**good | {"n1": "không rõ"})
    await visitor.tap("Đúng")  # 95 violations are read back
    back = visitor.tree.xpath("//*[@name='line.1']")[0]
    saved = [entry.new for entry in stage.rows(Audit) if entry.verb == "answered"]

    assert len(numbers) > 30
    assert "I.1.1=không rõ" in visitor.card
    assert back.get("value") == "không rõ"
    assert back.get("aria-invalid") == "true"
    reason = visitor.tree.get_element_by_id(back.get("aria-describedby").split()[0])
    assert "nhập số" in reason.text_content()
    assert len(saved) > 25
    assert {"actual": "95.0", "target": "95.0"} in [change["answer"] for change in saved]

    await visitor.fill(n1="92,5")

    assert "Đã lưu 1 mục" in visitor.card
    assert not visitor.tree.xpath("//*[@name='line.1']")[0].get("value")
    assert visitor.tree.xpath("//*[@name='line.2']")[0].get("value") == "95"  # not taken yet


async def test_a_form_is_saved_together_and_each_wrong_line_is_named(stage, visitor):
    head = await visitor.joins("Cục Thuế")
    await head.tap("Thêm")
    await head.tap("Thông báo, hoạt động")
    await head.tap("Phong trào")
    await head.tap("Phát động")
    kinds = {
        field.name.removeprefix("line."): field.get("type", field.tag) for field in head.asked()
    }

    assert kinds == {"name": "text", "goal": "textarea", "starts": "text", "ends": "text"}
    assert head.asked()[-1].get("placeholder") == "Ngày/tháng, ví dụ 15/11"

    goal = "100% hồ sơ đúng hạn\nKhông để tồn đọng"
    await head.fill_in(
        name="Cải cách hành chính", goal=goal, starts="2026-11-16", ends="2026-11-10"
    )

    assert "Ngày kết thúc: Phong trào bắt đầu ngày 16/11/2026" in head.card
    assert [field.name for field in head.asked() if field.get("aria-invalid")] == ["line.ends"]
    assert [field.value.strip() for field in head.asked()][1:] == [goal, "16/11/2026", "2026-11-10"]

    await head.fill_in(ends="2027-06-30")

    assert goal in head.card
    assert "Chưa gửi" in head.card
    assert "đến hết ngày 30/06/2027" in head.card

    await head.tap("Ngày báo cáo")
    shown = {field.name: field.value for field in head.asked()}

    assert shown["line.reports"] == "31/12/2026, 31/03/2027, 30/06/2027"

    await head.fill_in(starts="2026-11-23")  # what was proposed with it follows

    assert "23/11/2026" in head.card


# -- files ----------------------------------------------------------------------------------------


async def test_files_go_both_ways(stage, url, visitor):
    await visitor.joins("Kho bạc")
    stage.open_period()
    await stage.settle()
    await visitor.say("/start")
    await visitor.look("/s/section.scoring")
    await visitor.tap("Bảng tự chấm")
    await visitor.tap("Tải về")
    label = next(label for label in visitor.buttons if "Excel" in label)
    await visitor.tap(label)
    (address,) = visitor.files
    async with plain_client() as nobody:  # a download leaves the browser without its cookie
        got = await nobody.get(url + address)
        unknown = await nobody.get(f"{url}/f/{'x' * 22}/a.xlsx")

    assert got.content.startswith(b"PK")
    assert "attachment" in got.headers["Content-Disposition"]
    assert unknown.status_code == 404

    await visitor.say(file=("bang.xlsx", got.content))

    assert "không có nội dung nào khác" in visitor.card  # it has been read

    stage.clock.advance(timedelta(hours=2))
    async with plain_client() as nobody:
        assert (await nobody.get(url + address)).status_code == 404


async def test_a_file_that_is_too_large_is_refused_with_a_sentence(visitor):
    await visitor.joins("Kho bạc")
    await visitor.say(file=("a.pdf", sample.pdf() + bytes(21 * 2**20)))

    assert "20 MB" in visitor.tree.text_content()


# -- the way in -----------------------------------------------------------------------------------


async def test_opening_a_link_uses_nothing_up_and_a_pressed_button_does(stage, url):
    code = stage.code_for("Kho bạc")
    for _preview in range(3):
        async with plain_client() as scanner:
            assert (await scanner.get(f"{url}/vao#{code}")).status_code == 200
    first, late = Visitor(stage, url), Visitor(stage, url)
    await first.enter(code)

    assert not stage.rows(Account)
    assert stage.rows(Invitation)[-1].used_at is None

    await first.tap("Đúng")

    assert [account.user_id >= PAGE_NUMBERS for account in stage.rows(Account)] == [True]

    await late.enter(code)

    assert late.answer.status_code == 422


async def test_a_stranger_learns_nothing(stage, url):
    used, known = stage.code_for("Kho bạc"), Visitor(stage, url)
    await known.enter(used)
    await known.tap("Đúng")
    pages = []
    for code in (used, "K7M2P-9QXRT", "", "x" * 40, "'; DROP TABLE person"):
        stranger = Visitor(stage, url)
        await stranger.enter(code)
        pages.append(stranger.answer.text.replace(code, ""))
        assert not stranger.wire.cookies
    shown = [await Visitor(stage, url).look(path) for path in ("/", "/may", "/moi", "/vao")]

    assert len({re.sub(r'value="[^"]*"', "", page) for page in pages}) == 1
    assert not any("Kho bạc" in response.text or "Cụm 10" in response.text for response in shown)


async def test_wrong_codes_are_slowed_and_the_right_one_is_not(stage, url):
    visitor = Visitor(stage, url)
    for _ in range(8):
        await visitor.enter("K7M2P-9QXRT")
    waited = list(stage.waited)
    await visitor.enter(stage.code_for("Kho bạc"))

    assert waited == sorted(waited)
    assert waited[-1] >= 3
    assert stage.waited == waited
    assert "Đúng" in " ".join(visitor.buttons)


async def test_of_a_token_only_the_hash_rests_and_the_cookie_is_closed(stage, url, visitor):
    await visitor.joins("Kho bạc")
    (token,) = visitor.wire.cookies.values()

    assert token not in str([vars(device) for device in stage.rows(Device)])

    async with plain_client() as other:
        sent = {"Host": "thidua.example.vn", "Origin": "https://thidua.example.vn"}
        code = stage.code_for("Kho bạc", role=Role.OFFICER)
        answer = await other.post(f"{url}/vao", data={"code": code}, headers=sent)
    cookie = answer.headers["Set-Cookie"]

    assert cookie.startswith("__Host-thidua=")
    assert {"HttpOnly", "Secure", "SameSite=lax", "Path=/"} <= set(cookie.split("; "))
    assert "Domain" not in cookie


async def test_a_form_of_another_site_does_nothing(stage, url, visitor):
    await visitor.joins("Kho bạc")
    before = len(stage.rows(Inbox))
    for origin in ("https://evil.example", "null", ""):
        answer = await visitor.wire.post(
            "/gui", data={"text": "/start"}, files={"file": ("", b"")}, headers={"Origin": origin}
        )
        assert answer.status_code == 403

    assert len(stage.rows(Inbox)) == before


async def test_each_answer_keeps_nothing_and_loads_nothing_foreign(url, visitor):
    await visitor.joins("Kho bạc")
    for path in ("/", "/may", "/vao", "/moi?seen=x", "/nowhere"):
        headers = (await visitor.wire.get(path)).headers

        assert headers["Cache-Control"] == "no-store"
        assert "default-src 'none'" in headers["Content-Security-Policy"]
        assert headers["X-Content-Type-Options"] == "nosniff"


async def test_a_name_stays_text(stage, url, visitor):
    evil = "<img src=x onerror=alert(1)>\"'"
    head = await visitor.joins("Cục Thuế")
    await head.tap("Mời đại diện")
    await head.tap("Tất cả đơn vị")
    await head.tap("Kho bạc")
    await head.tap("Thêm Cán bộ")
    await head.say(evil)

    assert "<img src=x" not in head.answer.text
    assert "&lt;img src=x" in head.answer.text
    assert evil in head.card


async def test_signed_out_elsewhere_and_here(stage, url, visitor):
    await visitor.joins("Kho bạc")
    answer = await visitor.wire.post("/may", data={"do": "code"})
    pc = Visitor(stage, url)
    await pc.enter(re.search(r'class="code" role="status">([^<]+)', answer.text)[1])
    await visitor.wire.post("/may", data={"do": "others"})
    await pc.look()
    await visitor.look()

    assert not pc.card
    assert visitor.card

    await visitor.wire.post("/may", data={"do": "last"})
    await visitor.look()

    assert not visitor.card


async def test_the_head_passes_on_a_link_to_the_page(stage):
    stage.app.dispatcher.page = "https://thidua.example.vn"
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        await head.tap("Mời đại diện")
        await head.tap("Tất cả đơn vị")
        await head.tap("Kho bạc")
        await head.tap("Phạm Anh Toàn")
        await head.tap("Tạo mã tham gia")
        (code,) = re.findall(r"thidua\.example\.vn/vao#([A-Z0-9]{5}-[A-Z0-9]{5})", head.secret)
        await head.look()
        assert code in head.secret  # until something else is done
        guest = Visitor(stage, url)
        await guest.enter(head.secret)  # the whole message, as people copy it

    assert "Kho bạc" in guest.card
    assert not stage.do(lambda s: [row for row in s.exec(select(Inbox)) if code in row.body])
    assert CLUSTER


async def test_a_file_stands_only_on_the_card_that_brought_it(visitor):
    await visitor.joins("Cục Thuế")
    await visitor.wire.post("/bam", data={"to": "criteria.show:1"})
    await visitor.look()
    await visitor.tap("Excel")
    (link,) = visitor.files

    await visitor.wire.post("/bam", data=visitor.sent)  # a double press
    await visitor.look()
    assert visitor.files == [link]

    await visitor.tap("Trang chính")
    assert visitor.files == []


async def test_the_home_link_leads_home_right_after_a_period_is_opened(stage):
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        await head.look("/s/period.new:1")
        await head.tap("Tổng kết")
        await head.tap("23/11")
        await head.tap("Mở đợt")
        assert "Đã mở đợt" in head.card

        await head.look("/s/home.show")

        assert "Đã mở đợt" not in head.card
        assert "Thêm" in head.buttons
