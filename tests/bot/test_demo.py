"""The demo, as a newcomer meets it: one command, a browser, three clusters."""

from types import SimpleNamespace

import httpx
import pytest
from playwright.async_api import expect

from bot.backups.create import back_up
from bot.demo.clock_controls import find_next_reminder
from bot.demo.cluster import mark_personas_reachable
from bot.demo.conference_data import WAITED_FOR
from bot.demo.free_exploration import prepare_demo
from bot.demo.personas import CLUSTER, PROVINCES
from models.shared.dates import convert_to_local
from models.voting.rules.tally import read_count
from models.voting.tables import Envelope, Motion
from tests.bot.backups.backup_helpers import config_of, unheard
from tests.bot.demo_helpers import PICTURE, card, clicks, phone, press, program
from tests.browser import open_browser, script_errors
from tests.documents.sample_files import picture
from tests.playground.judge import judge_calls
from tests.stage import Phone, Stage

D_3 = "Kính nhắc: %s chưa nộp bảng tự chấm điểm Tổng kết năm 2026"
BY_HAND = "📣 3 đơn vị cần được nhắc trực tiếp"
"""One unit has not joined. Two officers have a page alone, and here no mailbox or Zalo rings."""
WORKBOOK = "a[download$='.xlsx']"


@pytest.fixture
async def played(tmp_path):
    """What the demo begins with, without a page: the app, the people, and what they were sent."""
    stage = Stage(f"sqlite:///{tmp_path}/demo.db")
    stage.database.upgrade()
    stage.cast = prepare_demo(stage.database, stage.store, stage.keys, stage.world, stage.clock())
    mark_personas_reachable(stage.world, stage.cast)
    await stage.begin()
    await stage.settle()
    yield stage
    await stage.end()


async def test_a_backup_of_the_demo_lacks_no_file(played, tmp_path):
    files, missing = back_up(config_of(played), played.database, tmp_path / "a.tar", unheard)

    assert files > 0
    assert missing == 0


def written_to(stage):
    """Each message that has come since the last look: (who got it, its first line)."""
    seen = stage.__dict__.setdefault("seen", set())
    names = {persona.user_id: persona.seat.note for persona in stage.cast.personas}
    messages = [
        (names[chat.id], post.data["text"].partition("\n")[0], (chat.id, post.id))
        for chat in stage.world.chats.values()
        for post in chat.posts.values()
        if chat.id in names and (chat.id, post.id) not in seen
    ]
    seen.update(key for _, _, key in messages)
    return sorted((who, line) for who, line, _ in messages)


async def to_next_reminder(stage):
    """As the button on top of the page."""
    at = stage.do(lambda session: find_next_reminder(session, stage.clock()))
    await stage.later(seconds=(at - stage.clock()).total_seconds())
    return convert_to_local(at).strftime("%d/%m %H:%M")


async def the_provinces_wait_for_three_votes(played):
    """Four votes are decided, two are open on which three have yet to vote, one is a draft."""
    motions = played.rows(Motion)
    assert [motion.state.value for motion in motions] == [*["closed"] * 4, "open", "open", "draft"]
    assert [read_count(motion.result).elected for motion in motions[:4]] == [("yes",)] * 4
    for motion in motions[4:6]:
        assert len(played.rows(Envelope, motion_id=motion.id)) == 6
    for unit in WAITED_FOR:
        phone = Phone(played, played.cast.get_leader(PROVINCES, unit).user_id)
        await phone.send("/start")
        assert phone.buttons[0] == "Bỏ phiếu", "what comes next is the first button"
    assert len(played.keys.list_seals()) == 2, "nothing is left of the keys of what is decided"


async def the_right_four_of_eight_are_reminded(played):
    written_to(played)
    assert await to_next_reminder(played) == "09/11 09:58", "the provinces' open votes"
    assert [line for _, line in written_to(played)] == ["Kính nhắc: Bỏ phiếu: còn 2/2 nội dung"] * 3

    assert await to_next_reminder(played) == "11/11 09:00"
    assert all("(Cụm 10)" not in who for who, _ in written_to(played))

    assert await to_next_reminder(played) == "12/11 09:00"
    told = written_to(played)
    assert [line for who, line in told if who.startswith("Cụm trưởng")] == [BY_HAND]
    assert [message for message in told if "(Cụm 10)" in message[0] and message[1] != BY_HAND] == [
        ("Cán bộ thi đua · Kho bạc Nhà nước (Cụm 10)", D_3 % "Kho bạc Nhà nước"),
        ("Cán bộ thi đua · đang tự chấm điểm · Cục Hải quan (Cụm 10)", D_3 % "Cục Hải quan"),
    ]

    assert await to_next_reminder(played) == "13/11 09:00"
    told = written_to(played)
    assert sum(who.startswith("Lãnh đạo") for who, _ in told if "(Cụm 10)" in who) == 4
    assert [line for who, line in told if who.startswith("Cụm trưởng")] == [
        "Cần đôn đốc các đơn vị: Bảng tự chấm điểm Tổng kết năm 2026"
    ]

    assert await to_next_reminder(played) == "16/11 09:00"


async def the_heads_home_card_leads_to_the_whole_year(played):
    head = Phone(played, played.cast.get_leader(CLUSTER, "Cục Thuế").user_id)
    await head.send("/start")
    assert head.buttons[0] == "Nhắc 4 đơn vị", "what comes next is the first button"
    for label, text in (
        ("Lịch năm", "Hội nghị sơ kết · ✅ Xong · 08:00 thứ Năm 09/07"),
        ("Lịch năm", "Đã qua · dự kiến 17:00 thứ Tư 17/06"),  # July's review was held without it
        ("Cuộc họp", "Họp trù bị bình xét thi đua năm 2026 · ⏳ 3/8 đơn vị đã trả lời"),
        ("Thông báo", "4/8 đơn vị đã xác nhận"),
        ("Phong trào", "Thi đua cao điểm quý IV"),
        ("Lịch nhắc", "Hạn nộp bảng 15/11 · Nhắc ngày 12"),
    ):
        await head.seeks(label)
        assert text in head.card


async def test_forwarded_to_three_days_before_the_deadline_the_right_four_are_reminded(played):
    """One start for both: the time is moved on last."""
    assert written_to(played) == [], "nothing of the past rings"

    await the_heads_home_card_leads_to_the_whole_year(played)
    await the_provinces_wait_for_three_votes(played)
    await the_right_four_of_eight_are_reminded(played)


@pytest.fixture
async def stage():
    """The demo's page as it opens; `phone` opens another of its people."""
    async with program() as (address, url), open_browser() as browser:
        page = await browser.new_page(viewport={"width": 1500, "height": 900})
        errors = script_errors(page)
        await page.goto(address)
        await expect(page.get_by_test_id("column")).to_have_count(3)
        async with httpx.AsyncClient() as client:
            people = (await client.get(f"{url}/playground/people")).json()
        stage = SimpleNamespace(page=page, url=url, errors=errors, people=people)
        yield stage
        await page.close()


async def types(column, text):
    await column.get_by_test_id("composer").fill(text)
    await column.get_by_test_id("composer").press("Enter")


async def a_cluster_is_played_to_the_deadline(stage, tmp_path):
    head = await phone(stage, "Cụm trưởng", "theo dõi")
    officer = await phone(stage, "chưa bắt đầu tự chấm")
    await press(head, "Chấm điểm")
    await press(head, "Bảng theo dõi tiến độ")
    await expect(card(head)).to_contain_text("3/8 đơn vị đã nộp")
    await expect(card(head)).to_contain_text("Kho bạc Nhà nước · ⏳ chưa bắt đầu")

    await press(officer, "Bắt đầu tự chấm điểm")
    await press(officer, "Chấm từng mục")
    await press(officer, "95%")
    await expect(card(officer)).to_contain_text("✓ I.1.1")
    await types(officer, "80/100")
    await expect(card(officer)).to_contain_text("✓ I.1.2")
    await expect(card(head)).to_contain_text("Kho bạc Nhà nước · ⏳ chưa nộp · 2/32 mục")

    await press(officer, "Phần I")
    await press(officer, "Toàn bảng")
    await press(officer, "Kiểm tra và nộp")
    await press(officer, "Vẫn nộp")
    await expect(officer).to_contain_text("Mã tiếp nhận")
    await expect(card(head)).to_contain_text("4/8 đơn vị đã nộp")

    await head.get_by_test_id("chat-tab").nth(1).click()
    await expect(head.get_by_test_id("pinned")).to_be_visible()
    await expect(head).to_contain_text("4/8 đơn vị đã nộp")  # a reminder stands below that card
    await head.get_by_test_id("chat-tab").nth(0).click()

    deadline = stage.page.get_by_test_id("next-deadline")
    await deadline.click()  # the bloc's time for objections
    await expect(deadline).to_contain_text("15/11")
    await deadline.click()
    await expect(card(head)).to_contain_text("quá hạn")  # midnight is a second away
    await stage.page.screenshot(path=tmp_path / "demo.png")
    async with httpx.AsyncClient() as client:
        calls = (await client.get(f"{stage.url}/playground/calls")).json()

    assert stage.errors == []
    assert judge_calls(calls["calls"] if isinstance(calls, dict) else calls) > 40
    assert (tmp_path / "demo.png").stat().st_size > 20_000


async def the_bloc_answers_an_objection(stage):
    head = await phone(stage, "Trưởng khối · bảng điểm")
    member = await phone(stage, "xem bảng điểm, nêu ý kiến")
    await press(head, "Bảng tổng hợp điểm")
    await expect(card(head)).to_contain_text("1. Liên minh Hợp tác xã: 1.008,75")
    await expect(card(head)).to_contain_text("2. Cục Thống kê: 996,17")
    await expect(card(head)).to_contain_text("3. Cục Thuế: 992 · đồng hạng")
    await expect(card(head)).to_contain_text("3. Kho bạc Nhà nước: 992 · đồng hạng")

    for kind, file in (("Ảnh", PICTURE), ("PDF", "a[download$='.pdf']"), ("Excel", WORKBOOK)):
        await press(head, kind)
        await expect(head.locator(file)).to_have_count(1)
        await expect(head.get_by_test_id("message").last).to_contain_text(kind)  # the card is below

    await press(head, "Ý kiến của các đơn vị")
    await press(head, "1. Sở Tư pháp")
    await expect(card(head)).to_contain_text("phiếu thu nộp ngày 30/10/2026")
    await types(head, "18 vì phiếu thu ngày 30/10 còn trong thời hạn")
    await press(head, "Gửi trả lời")
    await expect(card(head)).to_contain_text("tiếp thu")
    await press(member, "Điểm của đơn vị")
    await press(member, "Bảng tổng hợp điểm")
    await expect(card(member)).to_contain_text("9. Sở Tư pháp: 953,67")

    assert stage.errors == []


async def a_bonus_is_proved_and_evidence_looked_at(stage):
    officer = await phone(stage, "đang tự chấm điểm")
    observer = await phone(stage, "Quan sát viên")
    await press(officer, "Tiếp tục")
    await press(officer, "Toàn bảng")
    await expect(card(officer)).to_contain_text("chưa có minh chứng")
    await press(officer, "Minh chứng B.4")
    await officer.get_by_test_id("file-input").set_input_files(
        [{"name": "anh.png", "mimeType": "image/png", "buffer": picture("PNG")}]
    )
    await officer.get_by_test_id("send").click()
    await expect(card(officer)).to_contain_text("Đã nhận minh chứng")

    await press(observer, "Bảng tổng hợp điểm")
    await press(observer, "Cục Thuế")
    await press(observer, "mục giữ nguyên")
    await press(observer, "I.1.4")
    await press(observer, "Minh chứng")
    await press(observer, "so-thu-ngan-sach")
    await expect(observer.locator(PICTURE)).to_have_count(1)

    assert stage.errors == []


async def the_provinces_end_a_vote(stage):
    member = await phone(stage, "Lãnh đạo · bỏ phiếu kín")
    head = await phone(stage, "điều hành phiên bỏ phiếu")
    await press(head, "Hội nghị, bình xét")
    await press(head, "Biểu quyết, kết quả")
    await press(head, "Họp trù bị")
    await press(head, "4.1. Bầu")
    await expect(card(head)).to_contain_text("6/9 đơn vị đã bỏ phiếu")

    await press(member, "Bỏ phiếu")
    for label in (
        "Không đồng ý",
        "Xác nhận",
        "Nội dung tiếp theo",
        "Thành phố Hải Phòng",
        "Xác nhận",
    ):
        await press(member, label)
    await expect(card(member)).to_contain_text("Đã bỏ phiếu 2/2 nội dung")
    await expect(card(head)).to_contain_text("7/9 đơn vị đã bỏ phiếu")

    deadline = stage.page.get_by_test_id("next-deadline")
    await expect(deadline).to_contain_text("10:30")
    await deadline.click()
    await expect(deadline).to_contain_text("12/11")
    for column in (member, head):
        await expect(column).to_contain_text("Chọn Hải Phòng: 7/9 đơn vị")
        await expect(column).to_contain_text("Không thông qua: 6/9 đồng ý")
    await press(head, "Xem kết quả")
    await expect(card(head)).to_contain_text("4.1. Bầu Cụm trưởng năm 2027 · Hải Phòng")
    assert stage.errors == []


async def the_conference_is_on_the_first_page(stage):
    chair, member, _ = (stage.page.frame_locator("iframe").nth(n) for n in range(3))
    await expect(chair.locator("#card")).to_contain_text("6/9 đã bỏ phiếu")
    await expect(member.locator("#card .primary")).to_contain_text("Bỏ phiếu")
    async with stage.page.context.expect_page() as opened:
        await stage.page.get_by_test_id("hall").click()
    hall = await opened.value
    await expect(hall.locator("#hall li.good")).to_have_count(6)
    await hall.close()


async def others_need_no_telegram(stage):
    """One fills in the sheet in a browser, which the head's board shows; Zalo tells the other."""
    by_mail = await phone(stage, "không dùng Telegram", "thư điện tử")
    page = by_mail.frame_locator("iframe")
    for name in ("Bắt đầu tự chấm điểm", "Chấm từng mục", "95%"):
        await clicks(page.get_by_role("button", name=name, exact=name == "95%"))
    await expect(page.locator("#card")).to_contain_text("✓ I.1.1")

    by_office = await phone(stage, "không dùng Telegram", "Zalo của cơ quan")
    by_zalo = await phone(stage, "không dùng Telegram", "tin qua Zalo ·")
    for column in (by_office, by_zalo):
        await column.get_by_test_id("arrivals-tab").click()
        await expect(column.get_by_test_id("arrivals")).to_contain_text("/tucham: Tự chấm điểm")
        await column.get_by_role("textbox").fill("Xin hỏi\nhạn nộp?")
        await column.get_by_role("textbox").press("Enter")
        arrivals = column.get_by_test_id("arrivals")
        await expect(arrivals).to_contain_text("Hạn nộp là")
        assert await arrivals.locator(".own .words").last.text_content() == "Xin hỏi\nhạn nộp?"
    photo = {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": picture()}
    await by_zalo.get_by_role("textbox").fill("mục I.1.1")
    await by_zalo.get_by_test_id("zalo-photo").set_input_files(photo)
    await expect(
        by_zalo.get_by_test_id("arrivals").locator(".bubble:not(.own)").last
    ).to_contain_text("I.1.1")
    await by_zalo.get_by_test_id("group-tab").click()
    await expect(by_zalo.get_by_test_id("group")).to_contain_text("Bảng tự chấm điểm")
    await by_zalo.get_by_role("textbox").fill("kết quả")
    await by_zalo.get_by_role("textbox").press("Enter")
    await expect(by_zalo.get_by_test_id("group")).to_contain_text("@Bot Thi đua kết quả")
    await by_zalo.get_by_test_id("arrivals-tab").click()
    await by_zalo.get_by_test_id("ring-link").first.click()
    await expect(by_zalo.frame_locator("iframe").locator("#card")).to_contain_text("Chưa nộp")


async def test_a_newcomer_plays_all_three_clusters(stage, tmp_path):
    """One start for all of it: the time is moved on last."""
    await the_conference_is_on_the_first_page(stage)
    await others_need_no_telegram(stage)
    await the_bloc_answers_an_objection(stage)
    await a_bonus_is_proved_and_evidence_looked_at(stage)
    await the_provinces_end_a_vote(stage)
    await a_cluster_is_played_to_the_deadline(stage, tmp_path)
