"""Zalo's short rendering, its fixed words and its files. `-s -k receipt` prints a transcript."""

import re

import pytest

from bot.zalo.keywords import PlainAnswer, parse_control_word
from bot.zalo.text_menu import Prompt, compose_prompt
from handlers.home.zalo_view import Word
from handlers.home.zalo_wording import REWORDED
from handlers.i18n import translator
from handlers.layout import Entry, Layout
from handlers.screen import Button, compose
from models.people.tables import AddressKind
from models.reports.tables import UnitReport
from models.scoring.tables import SheetFile, Submission
from tests.documents.sample_files import pdf, picture
from tests.meetings.meetings import Gathering
from tests.notifications.mail_helpers import PAGE, opens_a_period
from tests.year.calendar_helpers import Year
from tests.zalo.platforms import Group
from tests.zalo.zalo_chat_helpers import answered, at_first_item, start

NOT_YET = "Chưa xác nhận"


async def answer_all(chat, send=None, until="Kiểm tra trước khi nộp"):
    """Take the first choice of each question, until the sheet is checked."""
    for _ in range(80):
        if until in chat.last:
            return
        choice = re.search(r"^([A-Z])\. (?!Không giao)", chat.last, re.MULTILINE)
        answer = choice[1] if choice else "110"
        await (send or chat.send)(answer if "chi tiết" in chat.last else "nộp")
    pytest.fail(chat.last)


async def ready_to_submit(stage):
    chat = await at_first_item(stage)
    await answer_all(chat)
    return chat


@pytest.mark.parametrize("is_faulty", [False, True], ids=["smooth", "faulty"])
async def test_from_the_groups_reminder_to_the_receipt(stage, is_faulty):
    zalo = await start(stage)
    chat, group = await zalo.join("Kho bạc"), Group(zalo)
    await group.link(await stage.head())
    await opens_a_period(stage)
    await group.wait(minutes=11)
    begin = len(chat.messages)

    async def send(text):
        count = len(chat.received)
        if is_faulty and count % 11 == 0:
            chat.write(text)  # Zalo loses it, and she sends it again
        zalo.platform.busy = int(is_faulty and count == 9)
        event = chat.write(text)
        await chat.deliver(*[event] * (1 + is_faulty))
        if is_faulty and count == 9:
            await zalo.restart()
            await stage.later(minutes=2)

    assert "Bảng tự chấm điểm" in group.posts[-1]

    await group.ask("tự chấm điểm", chat.address)
    await chat.choose("Bắt đầu")
    await answer_all(chat, send)
    await send("Dạ, đồng ý ạ")
    sent = sum(message.mine for message in chat.messages[begin:])
    replies = [message.text for message in chat.messages[begin:] if not message.mine]
    items = sorted(len(text) for text in replies if "chi tiết" in text)
    print(chat.transcript(begin), f"\n{sent} sent, {len(replies)} received; lengths: {items}")

    (submission,) = stage.rows(Submission)
    assert submission.receipt in "".join(replies[-2:])
    assert len(answered(stage)) == 32
    assert len(replies) <= len(items) + 4
    assert items[len(items) * 3 // 4] <= 300


async def test_the_same_words_change_skip_and_explain_at_every_item(stage):
    chat = await at_first_item(stage)
    await chat.send("95")

    assert chat.last.endswith("sửa · bỏ qua · chi tiết · MENU")
    assert {"B.", "sửa", "bỏ qua"} <= set(chat.messages[-1].list_bold_parts())
    assert "I.1.1 " in await chat.send("Sửa")
    assert "I.1.1: 80% → 80/100" in await chat.send("80")

    brief = await chat.send("bo qua")
    full = await chat.send("chi tiết")

    assert "I.1.3 " in brief
    assert "I.1.3 " in full
    assert len(brief) < len(full)
    assert "ghi chú" in full
    assert "Vẫn nộp" in await chat.send("nộp")
    assert NOT_YET in await chat.send("đồng ý"), "an incomplete sheet needs its code"
    assert not stage.rows(Submission)
    assert list(answered(stage)) == ["I.1.1"]


async def test_agreeing_confirms_only_the_newest_message(stage):
    chat = await ready_to_submit(stage)
    early = chat.write("đồng ý")
    await chat.send("X99")

    assert "câu hỏi trước" in await chat.deliver(early)

    Gathering(stage)
    await stage.settle()
    await stage.later(minutes=1)

    assert "invited.show" in chat.last
    assert NOT_YET in await chat.send("đồng ý")
    assert not stage.rows(Submission)

    await chat.send("đồng ý")

    assert len(stage.rows(Submission)) == 1


async def test_a_plain_no_passes_the_bonuses_and_the_penalties(stage):
    chat = await at_first_item(stage)
    await answer_all(chat, until="khoản nào")
    bonuses = chat.last

    assert "nhắn số của khoản đó" in bonuses
    assert "\nA. Không có, tiếp tục" in bonuses
    assert "nhắn số" in (await chat.send("có")).splitlines()[0]
    assert "T.1. Không gửi báo cáo" in bonuses
    assert "Kiểm tra trước khi nộp" in await chat.send("không có")


async def test_a_buttons_own_words_work_at_an_item(stage):
    chat = await at_first_item(stage)
    await chat.send("95")
    await chat.send("sửa")
    await chat.send("hoàn tác")

    assert not answered(stage)


async def test_the_signed_sheet_comes_as_photos(stage):
    chat = await at_first_item(stage)
    pages = [chat.write("" if n else "Bản ký", picture(size=(40, 40 + n))) for n in range(2)]
    await chat.deliver(*pages)

    assert len(stage.rows(SheetFile)) == 2
    assert "Việc này làm trên trang" not in chat.last


async def test_a_document_comes_through_the_official_account(stage):
    chat = await at_first_item(stage, AddressKind.ZALO_OA)
    await chat.send("nộp")
    await chat.choose("đã ký")
    await chat.deliver(chat.platform.compose(chat.address, "", pdf(), "Bảng điểm.pdf"))

    assert [file.name for file in stage.rows(SheetFile)] == ["Bảng điểm.pdf"]


async def test_a_reminder_names_the_report_of_the_same_day_which_is_sent_in_zalo(stage):
    chat = await (await start(stage, AddressKind.ZALO_OA)).join("Kho bạc")
    Year(stage, 2026).in_force()
    await opens_a_period(stage)

    assert re.search("tự chấm điểm.*\nCùng hạn: Báo cáo", chat.last)

    await chat.send("việc cần làm")
    await chat.choose("Báo cáo")
    await chat.deliver(chat.platform.compose(chat.address, "", pdf(), "Báo cáo.pdf"))

    assert [report.handed_in_at is not None for report in stage.rows(UnitReport)] == [True]


def test_each_entry_is_printed_once_and_has_a_letter_if_it_opens_in_zalo():
    rows = [Entry(f"Mục {n}", "95", to=f"sheet.item:1:{n}") for n in range(4)]
    screen = compose(Layout("Phần I", entries=(*rows, Entry("Tệp", "3", to="workbook.show:1"))))
    prompt = compose_prompt(screen, Prompt(), PAGE, translator("vi"), "")

    assert "A. Mục 0: 95\nB. Mục 1: 95\nC. Mục 2: 95\nD. Mục 3: 95\nTệp: 3" in prompt.text
    assert prompt.text.count("Mục 0") == 1
    assert list(prompt.options) == [*"ABCD"]


@pytest.mark.parametrize(
    ("text", "word"),
    [
        ("Đồng ý.", Word.AGREE),
        ("vâng, tôi đồng ý ạ", Word.AGREE),
        ("không đồng ý", None),
        ("đồng ý?", None),
        ("đồng ý à", None),
        ("đã nộp", None),
        ("sửa mục 1", None),
        ("BO QUA", Word.SKIP),
    ],
)
def test_only_a_whole_message_is_a_word(text, word):
    assert parse_control_word(text) is word


def test_a_proposed_answer_is_the_way_on_and_its_refusal_a_plain_no():
    proposal = Button("Đúng, lưu: đạt", "sheet.set:1:2:1:0", style="primary")
    refusal = Button("Không", "sheet.item:1:2")
    screen = compose(Layout("Kê khai", kind="question"), ((proposal, refusal),))

    proposing = compose_prompt(screen, Prompt(), PAGE, translator("vi"), "")

    assert [proposing.options[key][0] for key in ("A", Word.AGREE)] == [proposal.to] * 2
    assert [proposing.options[key][0] for key in ("B", PlainAnswer.NO)] == [refusal.to] * 2


def test_a_text_that_is_lettered_itself_is_quoted_and_a_part_is_named():
    layout = Layout("B. Điểm thưởng", body="a) Mục đích\n✅ T.1 Nộp muộn\nI.1.1 Thu")
    texts = [
        compose_prompt(compose(layout, route=route), Prompt(), PAGE, translator("vi"), "").text
        for route in ("sheet.part:1:1", "ask.reply:1")
    ]

    assert texts[0].startswith("Phần B. Điểm thưởng\n\n“a) Mục đích”\n✅ Mục T.1 Nộp muộn\nI.1.1")
    assert texts[1].startswith("“B. Điểm thưởng”")


def test_an_arrow_that_turns_a_page_is_named():
    screen = compose(Layout("Phần I"), ((Button("▶️", "sheet.part:1:0:1", role="link"),),))

    assert "\nB. Trang sau" in compose_prompt(screen, Prompt(), PAGE, translator("vi"), "").text


def test_every_reworded_sentence_is_still_in_use():
    translate = translator("vi")._translations.gettext

    assert [message for message in REWORDED if translate(message) == message] == []
