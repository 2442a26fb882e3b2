"""Files that people send: fetched before the turn, taken once, refused in words."""

import asyncio
import json
from dataclasses import dataclass, field
from datetime import timedelta

import pytest
from markupsafe import Markup
from sqlmodel import select
from telegram.error import TimedOut

from bot.files.store import Store
from bot.playground.bot_api.params import Upload
from bot.playground.telegram.user_actions import create_group, send_file, send_user_text
from bot.sending.channel import LARGEST_FILE
from bot.telegram.channel import Telegram
from bot.turns import inbox, uploads
from bot.turns.events import parse_event
from handlers.routing_tables import on
from handlers.scoring.sheets.importing import workbook
from handlers.toolkit.i18n import translator
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from models.people.tables import Mandate, Role
from models.scoring.refusals import FileBeforeScoring
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Inbox
from models.shared.refusals import FileEmpty
from tests.documents import sample_files as sample


@dataclass
class UploadScreen:
    """A screen that takes files, and what came to it."""

    taken: list = field(default_factory=list)

    def show(self, _turn):
        rows = ((button("Khác", "test.other"),),)
        return Screen(Markup("Đề nghị gửi tệp"), rows, "test.show", takes="test.take:12")

    def take(self, turn):
        self.taken.append((turn.args, turn.upload))
        return self.show(turn).with_notice(Markup("Đã nhận {}").format(turn.upload.name))

    @property
    def names(self):
        return [upload.name for _, upload in self.taken]


@pytest.fixture
def desk(monkeypatch):
    made = UploadScreen()
    monkeypatch.setitem(on.ROUTES, "test.show", made.show)
    monkeypatch.setitem(on.FILES, "test.take", made.take)
    return made


async def instantly(_seconds):
    """For waits between tries."""


async def at_desk(stage, unit="Kho bạc"):
    phone = await stage.joins(unit)
    await phone.tap_data("test.show")
    assert "Đề nghị gửi tệp" in phone.card
    return phone


async def fetched(stage, phone, change=None):
    """The raw update of what was just sent, perhaps with a lie in it."""
    raws = await stage.pull()
    if change:
        change(raws[0]["message"])
    await stage.app.accept(raws)
    await stage.settle()
    return phone.text


def calls(stage, name):
    return [row for row in stage.world.calls.list_after(0) if row["method"] == name]


# -- taken ------------------------------------------------------------------------------------


async def test_a_document_comes_whole_with_its_name_and_caption(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("Báo cáo.pdf", sample.pdf(), caption="QĐ 12")
    ((args, upload),) = desk.taken

    assert args == ("12",)
    assert (upload.name, upload.kind, upload.caption) == ("Báo cáo.pdf", "pdf", "QĐ 12")
    assert upload.content == sample.pdf()
    assert stage.store.get(upload.sha256) == sample.pdf()
    assert "Đã nhận Báo cáo.pdf" in phone.card


async def test_a_server_of_ones_own_has_files_on_its_disk_or_says_what_it_lacks(
    stage, desk, tmp_path, caplog
):
    phone = await at_desk(stage)
    stage.world.file_address = False
    await phone.send_file("a.pdf", sample.pdf())

    assert not desk.taken
    assert "chưa tiếp nhận được tệp" in phone.card
    assert "start it on this machine with --local" in caplog.text

    stage.world.local = tmp_path
    await phone.send_file("a.pdf", sample.pdf())

    assert desk.taken[0][1].content == sample.pdf()


async def test_a_name_that_leads_elsewhere_leads_nowhere(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("x", sample.pdf(), settle=False)
    await fetched(
        stage, phone, lambda message: message["document"].update(file_name="../../etc/x.exe")
    )

    assert desk.names == ["x.pdf"]
    assert [path.name for path in stage.store.root.rglob("*") if path.is_file()] == [
        desk.taken[0][1].sha256
    ]


async def test_a_photo_is_kept_without_the_place_where_it_was_taken(stage, desk):
    phone = await at_desk(stage)
    await phone.send_photo(sample.photo_from_a_phone())
    ((_, upload),) = desk.taken

    assert (upload.kind, upload.name) == ("image", "anh.jpg")
    assert b"TelephoneMaker" not in stage.store.get(upload.sha256)


async def test_accepted_uploads_are_deleted_from_the_chat(stage, desk):
    phone = await at_desk(stage)
    album, before = stage.world.take_next_album(), len(phone.posts)
    for number in range(10):
        await phone.send_file(f"{number}.pdf", sample.pdf(number + 1), album=album, settle=False)
    await stage.settle()

    assert desk.names == [f"{number}.pdf" for number in range(10)]
    assert len(phone.posts) == before
    assert "Đã nhận 9.pdf" in phone.card


async def test_the_largest_size_of_a_photo_is_taken():
    sizes = [
        {"file_id": name, "file_unique_id": name, "width": side, "height": side, "file_size": side}
        for name, side in (("s", 90), ("l", 1280), ("m", 320))
    ]
    event = parse_event(message_with(photo=sizes, media_group_id="7", caption="x"))

    assert (event.file.id, event.file.kind, event.file.size) == ("l", "photo", 1280)
    assert (event.file.album, event.file.caption) == ("7", "x")


@pytest.mark.parametrize(
    "content",
    [
        {"video": {"file_id": "v"}},
        {"animation": {}, "document": {"file_id": "g", "file_unique_id": "g"}},
        {"sticker": {}},
        {"voice": {}},
    ],
)
async def test_other_attachments_are_no_file_that_could_be_taken(content):
    event = parse_event(message_with(**content))

    assert event.kind == "file"
    assert event.file is None


def message_with(**content):
    return {
        "update_id": 1,
        "message": {
            "message_id": 5,
            "date": 0,
            "chat": {"id": 7, "type": "private"},
            "from": {"id": 7, "is_bot": False, "first_name": "An"},
            **content,
        },
    }


async def test_reprs_hide_file_names_and_captions(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("Đơn tố cáo.pdf", sample.pdf(), caption="mật")
    ((_, upload),) = desk.taken
    event = parse_event(
        message_with(document={"file_id": "d", "file_unique_id": "d", "file_name": "mật"})
    )

    assert "tố cáo" not in repr(upload)
    assert "mật" not in repr(upload) + repr(event)


# -- refused ----------------------------------------------------------------------------------


async def test_a_file_that_no_screen_expects_is_refused_unfetched(stage):
    phone = await stage.joins("Kho bạc")
    await phone.send_file("a.pdf", sample.pdf())

    assert "không cần gửi tệp và chưa mở đợt tự chấm điểm" in phone.text
    assert not calls(stage, "getFile")


@pytest.mark.parametrize(("name", "make"), [("a.pdf", sample.pdf), ("a.xlsx", sample.xlsx)])
async def test_only_home_says_that_a_file_has_come_before_self_scoring(stage, name, make):
    advice = FileBeforeScoring().describe(translator("vi"))
    phone = await stage.joins("Kho bạc")
    await phone.send_file(name, make())
    assert advice in phone.card

    await phone.tap_data("calendar.show:1:2026")
    await phone.send_file(name, make())

    assert "Ở đây không cần gửi tệp hoặc ảnh" in phone.card
    assert advice not in phone.card


async def test_a_video_is_refused_where_a_file_is_expected(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("a.mp4", b"x", settle=False)

    def as_video(message):
        message["video"] = message.pop("document")

    await fetched(stage, phone, as_video)

    assert not desk.taken
    assert not calls(stage, "getFile")
    assert "Đề nghị gửi tệp" in phone.card


async def test_a_strangers_file_is_not_fetched(stage, desk):
    phone = stage.stranger()
    await phone.send("/start")
    await phone.send_file("a.pdf", sample.pdf())

    assert "mã tham gia" in phone.text
    assert not calls(stage, "getFile")


async def test_a_person_who_has_lost_the_seat_is_not_served_on_an_old_card(stage, desk):
    phone = await at_desk(stage)

    def end_mandates(session):
        for row in session.exec(select(Mandate)):
            row.to_on = get_local_date(stage.clock()) - timedelta(days=1)

    stage.do(end_mandates)
    await phone.send_file("a.pdf", sample.pdf())

    assert not desk.taken
    assert not calls(stage, "getFile")


async def test_files_in_a_group_are_nobodys_business(stage, desk):
    phone = await stage.joins("Kho bạc")
    group = stage.world.chats[create_group(stage.world, "Cụm 10", [phone.user_id])]
    await stage.settle()
    before = len(group.posts)
    stored = stage.world.files.keep(Upload("a.pdf", "application/pdf", sample.pdf()), "document")
    send_file(stage.world, phone.person, group, stored, "/start")
    await stage.settle()

    assert len(group.posts) == before + 1
    assert not calls(stage, "getFile")


async def test_a_file_declared_too_large_is_not_fetched(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("a.pdf", sample.pdf(), settle=False)
    words = await fetched(
        stage, phone, lambda message: message["document"].update(file_size=25 * 2**20)
    )

    assert "lớn hơn 20 MB" in words
    assert not calls(stage, "getFile")


async def test_a_large_file_with_a_false_size_is_refused(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("a.pdf", sample.pdf() + bytes(25 * 2**20), settle=False)
    words = await fetched(stage, phone, lambda message: message["document"].update(file_size=10))

    assert "lớn hơn 20 MB" in words
    assert not desk.taken


async def test_an_oversized_download_is_refused(stage, desk, monkeypatch):
    phone = await at_desk(stage)
    monkeypatch.setattr(
        "tests.inprocess.InProcess._download", lambda _self, _path: (200, bytes(LARGEST_FILE + 1))
    )
    await phone.send_file("a.pdf", sample.pdf())

    assert "lớn hơn 20 MB" in phone.text
    assert not desk.taken


@pytest.mark.parametrize(
    ("name", "content", "words"),
    [
        ("bao-cao.pdf", sample.EXE, "thuộc loại .exe"),
        ("bao-cao.docx", sample.bomb(), "quá lớn sau khi giải nén"),
        ("anh.png", sample.png_header(40_000, 40_000), "lớn hơn 36 triệu điểm ảnh"),
        ("a.pdf", sample.pdf(pages=0), "không có trang nào"),
        ("a.docm", sample.package(sample.MACROS), "macro"),
        ("a.jpg", sample.picture()[:300], "có thể tệp đã hỏng"),
    ],
)
async def test_an_unacceptable_file_is_refused_with_its_reason(stage, desk, name, content, words):
    phone = await at_desk(stage)
    await phone.send_file(name, content)

    assert words in phone.text
    assert "Đề nghị gửi tệp" in phone.card
    assert not desk.taken
    assert not list(stage.store.root.rglob("*"))


async def test_after_a_refusal_the_next_file_is_taken(stage, desk):
    phone = await at_desk(stage)
    await phone.send_file("a.pdf", sample.EXE, settle=False)
    await phone.send_file("b.pdf", sample.pdf(), settle=False)
    await stage.settle()

    assert desk.names == ["b.pdf"]


# -- workbooks that nobody asked for ----------------------------------------------------------


async def test_a_workbook_finds_its_reader_where_no_file_is_expected(stage, desk, monkeypatch):
    monkeypatch.setattr(workbook, "import_unexpected_workbook", lambda turn, *_: desk.take(turn))
    phone = await stage.joins("Kho bạc")
    await phone.send_file("Bảng điểm.xlsx", sample.xlsx())

    assert desk.names == ["Bảng điểm.xlsx"]
    assert desk.taken[0][0] == ()


async def test_only_a_real_workbook_reaches_its_reader(stage, monkeypatch):
    parsed = []
    monkeypatch.setattr(Turn, "parse", lambda _turn, _reader, content: parsed.append(content))
    phone = await stage.joins("Kho bạc")
    await phone.send_file("a.xlsx", sample.docx())
    assert FileBeforeScoring().describe(translator("vi")) in phone.text
    await phone.send_file("a.docx", sample.xlsx())

    assert parsed == []
    assert len(calls(stage, "getFile")) == 1

    real = sample.xlsx()
    await phone.send_file("a.xlsx", real)
    assert set(parsed) == {real}


async def test_a_screen_that_takes_files_gets_the_workbook_itself(stage, desk, monkeypatch):
    monkeypatch.setattr(workbook, "import_unexpected_workbook", lambda *_: pytest.fail("not this"))
    phone = await at_desk(stage)
    await phone.send_file("a.xlsx", sample.xlsx())

    assert desk.names == ["a.xlsx"]


# -- trouble ----------------------------------------------------------------------------------


async def test_a_fetch_that_fails_is_tried_again(stage, desk):
    phone = await at_desk(stage)
    stage.app.uploads.sleep = instantly
    stage.world.faults.order({"method": "getFile", "times": 2, "drop": "before"})
    await phone.send_file("a.pdf", sample.pdf())

    assert desk.names == ["a.pdf"]
    assert len(calls(stage, "getFile")) == 3


@pytest.mark.parametrize("fault", [{"error_code": 502}, {"retry_after": 3}, {"drop": "before"}])
async def test_a_fetch_that_keeps_failing_asks_for_the_file_again(stage, desk, fault):
    phone = await at_desk(stage)
    stage.app.uploads.sleep = instantly
    stage.world.faults.order({"method": "getFile", **fault})
    await phone.send_file("a.pdf", sample.pdf())

    assert "Hiện chưa tiếp nhận được tệp" in phone.text
    assert len(calls(stage, "getFile")) == len(uploads.PAUSES) + 1

    stage.world.faults.mend()
    await phone.send_file("a.pdf", sample.pdf())

    assert desk.names == ["a.pdf"]


@pytest.mark.parametrize("fault", [{"error_code": 400}, {"retry_after": 3600}])
async def test_a_permanent_download_error_is_not_retried(stage, desk, fault):
    phone = await at_desk(stage)
    stage.world.faults.order({"method": "getFile", **fault})
    await phone.send_file("a.pdf", sample.pdf())

    assert "Hiện chưa tiếp nhận được tệp" in phone.text
    assert len(calls(stage, "getFile")) == 1


async def test_a_break_in_the_middle_of_the_bytes_is_tried_again(stage, desk, monkeypatch):
    phone = await at_desk(stage)
    stage.app.uploads.sleep = instantly
    answers = [TimedOut(), (200, sample.pdf())]

    def download(_self, _path):
        answer = answers.pop(0)
        if isinstance(answer, Exception):
            raise answer
        return answer

    monkeypatch.setattr("tests.inprocess.InProcess._download", download)
    await phone.send_file("a.pdf", sample.pdf())

    assert desk.names == ["a.pdf"]


@pytest.mark.parametrize(("empty_tries", "is_taken"), [(3, True), (4, False)])
async def test_an_empty_download_is_tried_again_before_the_sender_is_blamed(
    stage, desk, monkeypatch, empty_tries, is_taken
):
    phone = await at_desk(stage)
    stage.app.uploads.sleep = instantly
    answers = iter([*[(200, b"")] * empty_tries, (200, sample.pdf())])
    monkeypatch.setattr("tests.inprocess.InProcess._download", lambda *_: next(answers))

    await phone.send_file("a.pdf", sample.pdf())

    assert bool(desk.taken) is is_taken
    assert (FileEmpty().describe(translator("vi")) in phone.text) is not is_taken


async def test_a_file_that_is_temporarily_unavailable_is_tried_again(stage, desk):
    phone = await at_desk(stage)
    stage.app.uploads.sleep = instantly
    description = "Bad Request: wrong file_id or the file is temporarily unavailable"
    fault = {"method": "getFile", "error_code": 400, "description": description, "times": 2}
    stage.world.faults.order(fault)

    await phone.send_file("a.pdf", sample.pdf())

    assert desk.names == ["a.pdf"]
    assert len(calls(stage, "getFile")) == 3


async def test_a_full_disk_is_said_and_nothing_is_taken(stage, desk, monkeypatch):
    phone = await at_desk(stage)

    def full(_self, _content):
        raise OSError

    with monkeypatch.context() as patch:
        patch.setattr(Store, "put", full)
        await phone.send_file("a.pdf", sample.pdf())

    assert "Hiện chưa tiếp nhận được tệp" in phone.text
    assert not desk.taken


async def test_a_restart_between_fetching_and_turn_loses_nothing(either_stage, desk):
    phone = await at_desk(either_stage)
    await phone.send_file("a.pdf", sample.pdf(), settle=False)
    raws = await either_stage.pull()
    either_stage.do(lambda session: inbox.store_updates(session, raws, either_stage.clock()))
    event = parse_event(
        json.loads(either_stage.rows(Inbox, update_id=raws[0]["update_id"])[0].body)
    )
    await either_stage.app.uploads.fetch_file(event.chat_id, event.file)

    assert not desk.taken

    await either_stage.restart()

    assert desk.names == ["a.pdf"]
    assert "Đã nhận a.pdf" in phone.card
    assert len([path for path in either_stage.store.root.rglob("*") if path.is_file()]) == 1


async def test_stopping_breaks_a_fetch_off_and_the_next_life_takes_it_up(stage, desk, monkeypatch):
    phone = await at_desk(stage)
    begun, never = asyncio.Event(), asyncio.Event()

    async def slow(_self, _chat, _file):
        begun.set()
        await never.wait()

    await phone.send_file("a.pdf", sample.pdf(), settle=False)
    with monkeypatch.context() as patch:
        patch.setattr(Telegram, "download_file", slow)
        await stage.app.accept(await stage.pull())
        await begun.wait()
        await stage.app.stop()

    assert not desk.taken

    stage.app = stage.new_app()
    await stage.begin()
    await stage.settle()

    assert desk.names == ["a.pdf"]


async def test_a_slow_fetch_holds_up_nobody_else(stage, desk, monkeypatch):
    slow_one, other = await at_desk(stage), await stage.joins("Cục Thuế", Role.OFFICER)
    begun, go_on = asyncio.Event(), asyncio.Event()
    fetch = Telegram.download_file

    async def slow(self, chat, file):
        begun.set()
        await go_on.wait()
        return await fetch(self, chat, file)

    monkeypatch.setattr(Telegram, "download_file", slow)
    stage.app.lanes._slots = asyncio.Semaphore(1)
    await slow_one.send_file("a.pdf", sample.pdf(), settle=False)
    await stage.app.accept(await stage.pull())
    await begun.wait()
    others = len(other.texts)
    send_user_text(stage.world, other.person, other.chat, "/start")
    await stage.app.accept(await stage.pull())
    async with asyncio.timeout(60):
        while len(other.texts) == others:
            await other.chat.changed.wait(1)

    assert not desk.taken

    go_on.set()
    await stage.settle()

    assert desk.names == ["a.pdf"]


async def test_of_a_turn_that_the_database_refused_the_file_is_not_fetched_again(
    stage, desk, monkeypatch
):
    phone = await at_desk(stage)
    take, failures = desk.take, [OSError()]

    def fails_once(turn):
        if failures:
            raise failures.pop()
        return take(turn)

    monkeypatch.setitem(on.FILES, "test.take", fails_once)
    await phone.send_file("a.pdf", sample.pdf())

    assert desk.names == ["a.pdf"]
    assert len(calls(stage, "getFile")) == 1
