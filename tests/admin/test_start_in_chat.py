"""The first cluster is started in a chat, by whoever holds the printed code and by nobody else."""

import re
import time
from asyncio import to_thread
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from functools import partial
from threading import Event

import pytest
from sqlalchemy import select, text

from bot.database import Database
from bot.files.import_export import import_cluster, make_roster_defaults, read_cluster
from bot.playground.zalo.bot_platform import BOT_NAME
from handlers.home.first_cluster_form import (
    ClusterDraft,
    describe_new_cluster,
)
from handlers.toolkit.i18n import translator
from models.admin.actions.clusters import create_cluster, remove_cluster
from models.admin.actions.first_cluster import start_first_cluster
from models.admin.refusals import ClusterExists
from models.admin.tables import AdminKey
from models.people.access import find_actor
from models.people.actions.channels.zalo_guests import delete_old_guests
from models.people.actions.signing_in.invitation_codes import hash_code
from models.people.actions.signing_in.start_codes import make_start_code, use_start_code
from models.people.queries.members import list_member_units
from models.people.refusals import WrongStartCode
from models.people.tables import PAGE_NUMBERS, Account, Cluster, Device, Office, StartCode
from models.schema import METADATA
from models.shared.dates import ZONE, get_local_date
from tests.admin.clerk import Clerk, served
from tests.bot.cli_helpers import run
from tests.bot.group_helpers import Group
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import READING, TelegramUser, ZaloUser
from tests.page.visitor import Visitor
from tests.zalo.platforms import TOKEN
from tests.zalo.zalo_bot_helpers import sees

UNITS = ("Sở Tài chính", "Sở Tư pháp", "Sở Y tế", "Sở Nội vụ")
ANSWERS = ("Cụm 1", "\n".join(UNITS), "[Sở Tư pháp]", "[Sở Y tế]", "[sơ kết]", "Thanh Trang")
"""In Zalo both offices are line 2, and her name has the letters of a code."""
DRAFT = ClusterDraft("Cụm 1", ANSWERS[1], UNITS[1], UNITS[2], "calendar-2027-start", "Thanh Trang")
CREATE = "[Tạo cụm]"
FIRST_QUESTION = "tên là gì?"
HINT = "Bot chưa có cụm nào"
REFUSED = "Mã này sai, đã dùng hoặc đã hết hạn"
ROSTER = "cluster: Cụm 1\nhead: Sở Y tế\nunits: [Sở Y tế, Sở Nội vụ]\n"
IS_WAITED_FOR = text("SELECT 1 FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))")
on_both_databases = pytest.mark.parametrize("url", ["sqlite", "postgresql"], indirect=True)


@pytest.fixture
def url(request, empty_url):
    """An empty database: on SQLite, unless the test asks for PostgreSQL."""
    if getattr(request, "param", "sqlite") == "sqlite":
        yield empty_url
        return
    template = request.getfixturevalue("postgresql_template")
    copy = template.copy(None)
    database = Database(copy)
    tables = ", ".join(f'"{name}"' for name in METADATA.tables)
    database.do(lambda session: session.execute(text(f"TRUNCATE {tables}")))
    database.close()
    yield copy
    template.drop(copy)


@pytest.fixture
async def office(url, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("DATABASE_URL", url)
    monkeypatch.setenv("ZALO_BOT_TOKEN", TOKEN)
    monkeypatch.setenv("TELEGRAM_TOKEN", "123456:token")
    async with install(url, tmp_path, monkeypatch) as installation:
        installation.stage.clock.set(datetime(2027, 2, 15, 9, tzinfo=ZONE))
        yield installation


@pytest.fixture(params=[TelegramUser, ZaloUser], ids=["telegram", "zalo"])
def people(request, office):
    """The operator, and somebody else in the same messenger."""
    return request.param(office, "Trang"), request.param(office, "Người lạ")


def print_code(stage):
    return stage.do(lambda session: make_start_code(session, stage.clock(), stage.rng))


async def act(person, *steps):
    """Send each text, and choose each `[label]`."""
    for step in steps:
        await (person.choose(step[1:-1]) if step.startswith("[") else person.send(step))


def list_offices(stage):
    [cluster] = stage.rows(Cluster)
    units = stage.do(
        lambda session: list_member_units(session, cluster.id, get_local_date(stage.clock()))
    )
    return {unit.name: unit.offices for unit in units if unit.offices}


@pytest.mark.parametrize(
    ("beginning", "month"), [("[sơ kết]", 2), ("[sơ kết]", 6), ("[Tổng kết năm 2027]", 11)]
)
async def test_fourteen_messages_lead_to_the_invitations(office, people, beginning, month):
    head, _ = people
    sent = []

    async def count(message):
        sent.append(message)

    head.before_message = count
    office.stage.clock.set(datetime(2027, month, 15, 9, tzinfo=ZONE))
    await act(head, print_code(office.stage), *ANSWERS[:4], beginning, ANSWERS[5], CREATE)
    await act(head, "[Bảng tiêu chí]", "Kế hoạch 60\nBáo cáo 40", "[tiếp tục]", "[thông qua]")
    await act(head, "[Mời đại diện]", "[Tạo 3 mã]")

    assert len(sent) == 14
    assert len(re.findall(r"\b\w{5}-\w{5}\b", "\n".join(head.texts))) == 3


async def test_her_home_offers_the_group_between_the_invitations_and_the_dates(office, people):
    head, _ = people
    await act(head, print_code(office.stage), *ANSWERS, CREATE)
    assert not head.is_offered("Nối nhóm của cụm")

    await act(head, "[Bảng tiêu chí]", "Kế hoạch 60\nBáo cáo 40", "[tiếp tục]", "[thông qua]")
    await act(head, "[Mời đại diện]", "[Tạo 3 mã]", "/start")
    assert head.is_offered("Chọn ngày hội nghị")
    await head.choose("Nối nhóm của cụm")
    assert re.search("Gắn nhóm này với cụm|để nối nhóm Zalo", head.screen)


@on_both_databases
async def test_she_becomes_the_head_and_no_administrator(office, people):
    head, _ = people
    stage = office.stage
    await head.send(print_code(stage))
    assert ("đi qua Zalo" in head.screen) is isinstance(head, ZaloUser)
    await act(head, *ANSWERS)
    assert "• Sở Tư pháp · Cụm trưởng · Thanh Trang\n• Sở Y tế · Cụm phó" in head.screen
    assert stage.rows(Cluster) == []

    await act(head, CREATE)
    account = stage.rows(Account)[-1]
    me = stage.do(
        lambda session: find_actor(session, account.user_id, get_local_date(stage.clock()))
    )
    assert (me.name, me.seat.offices) == ("Thanh Trang", {Office.HEAD})
    assert list_offices(stage) == {"Sở Tư pháp": {Office.HEAD}, "Sở Y tế": {Office.DEPUTY}}
    assert stage.rows(AdminKey) == stage.rows(StartCode) == []
    assert print_code(stage) == ""


@pytest.mark.parametrize(("minutes", "reply"), [(29, FIRST_QUESTION), (30, REFUSED)])
async def test_a_code_lasts_thirty_minutes(office, people, minutes, reply):
    code = print_code(office.stage)
    office.stage.clock.advance(timedelta(minutes=minutes) - READING)
    await people[0].send(code)

    assert reply in people[0].screen


async def test_a_used_code_and_its_draft_belong_to_one_account(office, people):
    head, stranger = people
    code = print_code(office.stage)
    await act(head, code, code, "đồng ý", print_code(office.stage))
    assert FIRST_QUESTION in head.screen

    await stranger.send(code)
    assert REFUSED in stranger.screen
    await stranger.send("Cụm 2")
    assert HINT in stranger.screen
    await act(head, *ANSWERS, CREATE)
    assert [cluster.name for cluster in office.stage.rows(Cluster)] == ["Cụm 1"]


async def test_a_stranger_creates_nothing_by_pressing_the_heads_buttons(office):
    head, stranger = TelegramUser(office, "Trang"), TelegramUser(office, "Người lạ")
    await act(head, print_code(office.stage), *ANSWERS)
    await stranger.send("/start")
    for payload in ("start.change:name", "start.choose:head:0", "start.create"):
        office.stage.clock.advance(READING)
        await stranger.phone.tap_data(payload)
        assert HINT in stranger.screen

    assert office.stage.rows(Cluster) == []
    await act(head, CREATE)
    assert list_offices(office.stage)["Sở Tư pháp"] == {Office.HEAD}


async def test_only_the_hash_of_a_code_is_stored(office, people):
    stage = office.stage
    code = print_code(stage)
    await people[0].send(code)

    tables = METADATA.tables.values()
    stored = stage.do(lambda session: str([session.execute(select(x)).all() for x in tables]))
    assert hash_code(code) in stored
    assert code not in stored
    assert code.replace("-", "") not in stored


async def test_a_code_signs_no_browser_in(office, tmp_path):
    stage = office.stage
    code = print_code(stage)
    async with served(stage, tmp_path) as address:
        await Visitor(stage, address).enter(code)
        await Clerk(stage, address).enter(code)
    with pytest.raises(WrongStartCode):
        stage.do(lambda session: use_start_code(session, PAGE_NUMBERS + 1, code, stage.clock()))
    assert stage.rows(AdminKey) == stage.rows(Device) == stage.rows(Account) == []

    head = TelegramUser(office, "Trang")
    await head.send(f"/start {code.replace('-', '')}")
    assert FIRST_QUESTION in head.screen


@pytest.mark.parametrize(("tries", "is_taken"), [(4, True), (5, False)])
async def test_five_wrong_tries_bar_the_right_code(office, people, tries, is_taken):
    code = print_code(office.stage)
    await act(people[0], *(f"ABCDE-2345{digit}" for digit in "23456"[:tries]), code)

    assert (FIRST_QUESTION in people[0].screen) is is_taken
    await people[1].send(code)
    assert (FIRST_QUESTION in people[1].screen) is not is_taken


@on_both_databases
async def test_a_code_that_is_posted_in_a_group_is_revoked(office, people):
    head, _ = people
    stage = office.stage
    posted, kept = print_code(stage), print_code(stage)
    if isinstance(head, ZaloUser):
        office.zalo.groups.add("group")
        await sees(lambda: office.zalo.open_polls)
        office.zalo.write_in_group("group", head.name, f"@{BOT_NAME} {posted}")
        await office.door.received.get()
    else:
        link = f"https://t.me/bot?start={posted.replace('-', '')}"
        await Group(stage, head.phone).says(head.phone, link)

    await head.send(posted)
    assert REFUSED in head.screen
    await head.send(kept)
    assert FIRST_QUESTION in head.screen


@on_both_databases
async def test_she_goes_on_after_weeks_and_a_restart_at_every_question(office, people):
    head, _ = people
    stage = office.stage
    await head.send(print_code(stage))
    for answer in (*ANSWERS, CREATE):
        question = head.screen
        stage.clock.advance(timedelta(days=20))
        stage.do(lambda session: delete_old_guests(session, stage.clock()))
        print_code(stage)
        await office.load_settings()
        await head.go_home()
        assert head.screen == question
        await act(head, answer)

    assert list_offices(stage) == {"Sở Tư pháp": {Office.HEAD}, "Sở Y tế": {Office.DEPUTY}}


async def test_a_wrong_answer_is_refused_and_any_can_be_changed(office, people):
    head, _ = people
    await act(head, print_code(office.stage), "Cụm 1", "Sở Y tế")
    assert "từ 2 đến 60" in head.screen
    await head.send("Sở Y tế; Sở Y tế")
    assert "“Sở Y tế”" in head.screen
    await act(head, "Cụm gồm 3 đơn vị:\nSở Y tế\nSở Nội vụ", "Sở Xây dựng")
    assert "“Sở Xây dựng” không có trong danh sách" in head.screen
    assert re.search("⚠️ .*2 đơn vị.*3", head.screen)

    await act(head, "sở y tế", "không có", *ANSWERS[4:], "được")
    assert office.stage.rows(Cluster) == []
    await act(head, "[Sửa: Các đơn vị]", ANSWERS[1], "[Sở Nội vụ]", "[Không có]", CREATE)
    assert list_offices(office.stage) == {"Sở Nội vụ": {Office.HEAD}}


async def test_she_greets_sends_more_units_and_answers_in_her_own_words(office, people):
    head, _ = people
    await act(head, print_code(office.stage), "xin chào")
    assert FIRST_QUESTION in head.screen

    await act(head, "Cụm 1", "Sở Tài chính; Sở Tư pháp", "1. Sở Tư pháp\n2. Sở Y tế\n3. Sở Nội vụ")
    assert "Danh sách hiện có 4 đơn vị" in head.screen
    await act(head, "Sở Tư phpá", "Sở Xây dựng", "[Thêm vào danh sách]", "sở")
    assert "“sở” khớp với nhiều mục" in head.screen
    await act(head, "tư pháp", "không", "tháng sau")
    assert "chọn một trong các mục" in head.screen
    await act(head, *ANSWERS[4:])

    assert re.findall("• (Sở [^·\n]*[^ ·\n])", head.screen) == [*UNITS, "Sở Xây dựng"]
    await act(head, CREATE)
    assert list_offices(office.stage) == {"Sở Tư pháp": {Office.HEAD}}


async def test_neither_a_greeting_nor_a_remark_is_stored_unasked(office, people):
    head, _ = people
    await act(head, print_code(office.stage), "Xin chào các đồng chí", "Hi, I'm Chloe")
    assert FIRST_QUESTION in head.screen

    await act(head, "Cụm 1", "\n".join(f"Xã số {number}" for number in range(300)))
    assert "tối đa 60 đơn vị" in head.screen
    assert "Đọc được" not in head.screen

    await act(head, ANSWERS[1], "xin lỗi, tôi gõ nhầm, cho sửa lại", "Water Board\nCity Library")
    assert "“Water Board”, “City Library” không có trong danh sách" in head.screen
    await act(head, "[Thêm vào danh sách]")
    assert "Danh sách hiện có 6 đơn vị" in head.screen

    await act(head, "tư pháp", "tư pháp")
    assert "chọn một trong các mục" in head.screen
    assert not head.is_offered("Thêm vào danh sách")

    await act(head, "không", "chưa biết, để hỏi lại, mai báo")
    assert "chọn một trong các mục" in head.screen


async def test_a_repeated_confirmation_creates_one_cluster(office, people):
    head, _ = people
    await act(head, print_code(office.stage), *ANSWERS)
    is_zalo = isinstance(head, ZaloUser)
    confirmation = head.write("CHỐT") if is_zalo else head.list_keys()[0]
    await head.post(confirmation)
    accounts = len(office.stage.rows(Account))
    await head.post(confirmation)

    assert "⚠️" not in head.screen
    assert (len(office.stage.rows(Cluster)), len(office.stage.rows(Account))) == (1, accounts)


@pytest.mark.parametrize("way", ["browser", "roster", "chat"])
async def test_a_cluster_that_is_created_meanwhile_ends_codes_and_drafts(
    office, people, way, tmp_path
):
    late, other = people
    stage = office.stage
    unused = print_code(stage)
    await act(late, print_code(stage), *ANSWERS)
    if way == "browser":  # from the very same answers
        stage.do(lambda session: create_cluster(session, describe_draft(stage), stage.clock()))
    elif way == "roster":
        (tmp_path / "cum.yaml").write_text(ROSTER, "utf-8")
        assert (await to_thread(run, "cluster", "import", "cum.yaml")).exit_code == 0
    else:
        await act(other, print_code(stage), *ANSWERS, CREATE)
    accounts = stage.rows(Account)

    await act(late, CREATE)
    assert "Đã có người lập cụm trước" in late.screen
    assert (len(stage.rows(Cluster)), stage.rows(Account)) == (1, accounts)
    if way != "chat":
        stage.do(lambda session: remove_cluster(session, 1, stage.clock()))
        await other.send(unused)
        assert REFUSED in other.screen
    assert stage.rows(StartCode) == []


def describe_draft(stage):
    return describe_new_cluster(DRAFT, get_local_date(stage.clock()))


@pytest.mark.race
@pytest.mark.parametrize("url", ["postgresql"], indirect=True)
@pytest.mark.parametrize("way", ["browser", "roster", "chat"])
async def test_a_confirmation_waits_for_a_cluster_that_is_being_created(office, url, way, tmp_path):
    stage = office.stage
    now, new = stage.clock(), describe_draft(stage)
    for user_id in (1, 2):
        code = print_code(stage)
        stage.do(partial(use_start_code, user_id=user_id, code=code, now=now))
    (tmp_path / "cum.yaml").write_text(ROSTER, "utf-8")
    t = translator("vi")
    roster = read_cluster(tmp_path / "cum.yaml", t, make_roster_defaults(t, get_local_date(now)))
    start = partial(start_first_cluster, new=new, now=now, rng=stage.rng)
    create = {
        "browser": partial(create_cluster, new=new, now=now),
        "roster": partial(import_cluster, data=roster, now=now),
        "chat": partial(start, user_id=1),
    }[way]
    is_uncommitted = Event()

    def create_slowly(session):
        create(session)
        is_uncommitted.set()
        until = time.monotonic() + 30
        while not session.scalar(IS_WAITED_FOR):
            assert time.monotonic() < until
            time.sleep(0.01)

    other = Database(url)
    with ThreadPoolExecutor() as pool:
        first = pool.submit(other.do, create_slowly)
        assert is_uncommitted.wait(30)
        with pytest.raises(ClusterExists):
            stage.do(partial(start, user_id=2))
        first.result()
    other.close()

    assert len(stage.rows(Cluster)) == 1
    assert [account.user_id for account in stage.rows(Account)] == [1] * (way == "chat")


async def test_thidua_admin_prints_new_codes_until_a_cluster_exists(office):
    stage = office.stage
    printed = await to_thread(run, "admin")
    codes = re.findall(r"\b\w{5}-\w{5}\b", printed.stderr)
    assert re.fullmatch(r"http://\S+#\w+\n", printed.stdout)
    assert {row.code_hash for row in stage.rows(StartCode)} == set(map(hash_code, codes))
    await to_thread(run, "admin", "--desk")
    assert len(stage.rows(StartCode)) == len(codes) == 2

    stage.do(lambda session: create_cluster(session, describe_draft(stage), stage.clock()))
    assert "Zalo" not in (await to_thread(run, "admin")).stderr
    assert stage.rows(StartCode) == []
