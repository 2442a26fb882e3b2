"""An advertised command has one handler, and any other is read as a typed request."""

import random
import re

import pytest
from sqlalchemy import update

from bot.turns.group_requests import read_request
from handlers.home.groups.posts_view import explain_questions
from handlers.home.help_view import explain_main_jobs, list_commands
from handlers.routing_tables import on
from handlers.toolkit.advertised import ADVERTISED, Advertised, find_advertised
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.i18n import translator
from models.people.rules.zalo_posts import GroupQuestion
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, PeriodCode
from tests.architecture_helpers import ROOT
from tests.people.consents import actor
from tests.zalo.zalo_chat_helpers import start


@pytest.mark.parametrize("words", ["ket qua", "tu cham", "nop", "bang xep hang", "remind", "xyz"])
def test_a_name_is_cut_into_its_words(words):
    assert load_matcher().separate_words(words.replace(" ", "")) == tuple(words.split())


def test_cutting_a_name_loses_no_letter():
    rng = random.Random(1)  # noqa: S311 - must be repeatable
    for _ in range(200):
        name = "".join(rng.choices(["ket", "qua", "nop", "bang", "q", "9"], k=rng.randrange(15)))
        assert "".join(load_matcher().separate_words(name)) == name


async def test_commands_do_what_they_say(stage):
    stage.open_period()
    head, member = await stage.head(), await stage.joins("Cục Hải quan")

    for phone, command, words in [
        (member, "/tucham", "Tổng kết năm 2026 · Cục Hải quan"),
        (member, "/score", "Tổng kết năm 2026 · Cục Hải quan"),
        (member, "/tu_cham", "Tổng kết năm 2026 · Cục Hải quan"),
        (head, "/nhacviec", "nộp bảng?"),
        (head, "/nhacviec Hải quan", "Hải quan"),
        (member, "/nop", "Kiểm tra trước khi nộp"),
        (member, "/nhacviec", "Việc cần làm"),
        (member, "/ketqua", "Thứ hạng sẽ có khi"),
        (member, "/hannop", "23/11"),
        (member, "/deadline", "23/11"),
        (member, "/xyz", "Bot chưa hiểu"),
        (head, "/remind 9h mai nộp báo cáo", "Sẽ nhắc đồng chí lúc 09:00 thứ Ba 10/11"),
    ]:
        await phone.send(command)
        assert words in phone.card


async def test_a_command_never_answers_the_open_question(stage):
    stage.open_period()
    member = await stage.joins("Cục Hải quan")
    await member.send("mục I.1.1")
    await member.send("/95")
    assert stage.rows(Entry) == []

    await member.send("mục I.1.1")
    await member.send("95%")
    assert len(stage.rows(Entry)) == 1


async def test_a_stranger_is_asked_for_her_invitation(stage):
    stranger = stage.stranger()
    await stranger.send("/ketqua")
    assert "nhập mã tham gia" in stranger.card


async def test_help_names_the_everyday_commands_of_each_role(stage):
    head, member = await stage.head(), await stage.joins("Cục Hải quan")
    for phone in (head, member):
        await phone.send("/help")

    everyday = ["tucham", "nop", "ketqua", "lichnhac", "tasks", "language"]
    assert re.findall(r"/(\w+)", member.card) == everyday
    assert re.findall(r"/(\w+)", head.card) == [
        *everyday,
        "modot",
        "tiendo",
        "nhacviec",
        "bieuquyet",
    ]


def test_the_menu_begins_with_the_three_main_jobs():
    names = [name for name, _ in list_commands(translator("vi"))]

    assert names[:3] == ["tucham", "bieuquyet", "nhacviec"]


@pytest.mark.parametrize("command", ADVERTISED, ids=lambda command: command.en)
def test_all_names_of_an_advertised_command_have_the_same_handler(command):
    assert len({on.COMMANDS[name].__wrapped__ for name in command.names}) == 1


def test_the_manual_lists_every_command():
    manual = (ROOT / "docs/typed-requests.md").read_text("utf-8")
    names = {name for command in ADVERTISED for name in (command.vi, command.en)}

    assert names - set(re.findall(r"`/(\w+)`", manual)) == set()


@pytest.mark.parametrize(
    ("locale", "names"),
    [("vi", ["bieuquyet", "ketqua", "hannop"]), ("en", ["vote", "results", "deadline"])],
)
def test_a_group_is_told_the_names_of_its_language(locale, names):
    help_text = explain_questions("", translator(locale), is_telegram=True).striptags()

    assert re.findall(r"/(\w+)", help_text) == names


@pytest.mark.parametrize("readme", ["README.md", "README.vi.md"])
def test_every_command_of_the_readme_has_a_handler(readme):
    names = set(re.findall(r"`/([a-z]+)`", (ROOT / readme).read_text("utf-8")))

    assert "tucham" in names
    assert names - on.COMMANDS.keys() <= {"newbot"}  # which is sent to Telegram's BotFather


async def test_english_readers_are_told_the_english_names(stage):
    english = translator("en")
    help_text = explain_main_jobs(actor(await stage.head()).seat, english).striptags()

    everyday = ["score", "submit", "results", "reminders", "tasks", "language"]
    assert re.findall(r"/(\w+)", help_text) == [*everyday, "open", "status", "remind", "vote"]


async def test_without_a_period_the_commands_say_what_there_is(stage):
    head = await stage.head()

    await head.send("/score")
    assert "không có bảng nào cần tự chấm" in head.card
    await head.send("/nhacviec")
    assert "Lịch nhắc" in head.card


@pytest.mark.by_page_too
async def test_only_the_head_is_offered_to_open_the_scoring(stage):
    head = await stage.head()
    member = await stage.joins("Kho bạc")

    await member.send("/score")
    await head.send("/score")
    await head.tap("Mở đợt tự chấm")

    assert "Mở đợt tự chấm" not in member.buttons
    assert "Tổng kết" in " ".join(head.buttons)


async def test_after_a_finished_period_the_head_is_offered_the_next_and_her_sheet(stage):
    stage.open_period(code=PeriodCode.MID_YEAR)
    stage.do(lambda session: session.execute(update(Period).values(stage=Stage.LOCKED)))
    head = await stage.head()

    await head.send("/score")

    assert list(head.buttons)[:2] == ["Mở đợt tự chấm", "Bảng của đơn vị"]


async def test_the_language_is_chosen_by_its_command(stage):
    member = await stage.joins("Kho bạc")

    await member.send("/language")
    await member.tap("English")
    await member.send("/help")

    assert "/score: Fill in your self-assessment" in member.card


async def test_in_zalo_the_language_is_chosen_by_a_letter(stage):
    zalo = await start(stage)
    chat = await zalo.join("Kho bạc")

    await chat.send("/language")
    settings = await chat.send("B")
    await chat.send("/help")

    assert settings.endswith("Send a number or a letter to choose.")
    assert "/score: Fill in your self-assessment" in chat.last


async def test_once_the_latest_sheet_is_in_an_older_one_that_is_owed_is_opened(stage):
    stage.open_period(code=PeriodCode.MID_YEAR)
    await stage.later(minutes=1)
    stage.open_period()
    member = await stage.joins("Kho bạc")
    for text in ("/tucham", "I.1.1=95", "/nop"):
        await member.send(text)
    assert "Tổng kết" in member.card
    await member.tap("Vẫn nộp")

    await member.send("/tucham")

    assert "Sơ kết" in member.card


def test_a_declared_name_may_have_an_underscore(monkeypatch):
    row = Advertised("goi_don_vi", "ping_units", "", in_group=GroupQuestion.DUE)
    monkeypatch.setattr("handlers.toolkit.advertised.ADVERTISED", (*ADVERTISED, row))

    assert find_advertised("ping_units") is find_advertised("gọiđơnvị") is row
    assert read_request("/ping_units") is GroupQuestion.DUE


def test_a_group_tells_opening_a_period_from_opening_a_vote():
    assert read_request("/open") is GroupQuestion.PERSONAL
    assert read_request("/open a vote on the venue") is GroupQuestion.NEW_VOTE
