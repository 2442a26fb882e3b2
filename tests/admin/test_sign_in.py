"""Nobody administers without a link, and administering opens no seat."""

import re
from datetime import timedelta

import pytest
from typer.testing import CliRunner

from bot.admin.links import ROOT, offer_first_link
from bot.admin.routes import PAGES
from bot.commands.cli import app
from models.admin.tables import AdminKey, AdminRole
from models.people.tables import Cluster
from tests.admin.clerk import Clerk, new_secret, served
from tests.databases import CLUSTER
from tests.page.visitor import Visitor


def list_requests(pages):
    for page in pages:
        path = page.path.format(code=CLUSTER, group="mail", year=2026)
        yield from ((method, ROOT + path) for method in ["GET"] + ["POST"] * bool(page.act))


async def test_every_page_turns_away_strangers_and_the_head_of_a_cluster(admin):
    stranger = Visitor(admin.stage, admin.url)
    head = await Visitor(admin.stage, admin.url).joins("Cục Thuế")
    [(name, token)] = head.wire.cookies.items()
    head.wire.cookies.set(f"{name}-admin", token)
    stranger.wire.cookies.set(f"{name}-admin", new_secret(admin.stage))

    assert [page.path for page in PAGES if page.needs is None] == ["/vao"]
    for method, path in list_requests(page for page in PAGES if page.needs):
        for visitor in (stranger, head):
            answer = await visitor.wire.request(method, path, follow_redirects=False)
            assert answer.headers["location"] == f"{ROOT}/vao", (method, path)


async def test_the_desk_has_no_settings_no_sign_ins_and_cannot_archive(admin):
    desk = await Clerk(admin.stage, admin.url).sign_in(AdminRole.DESK)
    closed = [page for page in PAGES if page.path.startswith(("/cai-dat", "/truy-cap"))]

    for method, path in list_requests(closed):
        assert (await desk.wire.request(method, path)).status_code == 403
        assert (await admin.wire.request(method, path)).status_code == 200
    await desk.post(f"/cum/{CLUSTER}/xoa", do="archive")
    assert "Chỉ quản trị viên" in desk.words
    assert admin.stage.rows(Cluster, code=CLUSTER)[0].archived_at is None


async def test_an_administrator_has_no_seat_and_other_sites_cannot_post(admin):
    assert 'id="code"' in (await admin.wire.get("/")).text

    sent = {"data": {"line.role": "admin"}, "headers": {"Origin": "https://other.example"}}
    assert (await admin.wire.post(f"{ROOT}/truy-cap", **sent)).status_code == 403
    assert len(admin.stage.rows(AdminKey)) == 1


async def test_a_link_works_once_though_its_form_may_come_twice(either_stage, tmp_path):
    async with served(either_stage, tmp_path) as url:
        first, second = Clerk(either_stage, url), Clerk(either_stage, url)
        secret = new_secret(either_stage)
        await first.enter(f"{url}{ROOT}/vao#{secret}")
        first.wire.cookies.clear()  # a double tap drops the first answer
        await first.send_again()
        await second.enter(secret)

    assert first.path == ""
    assert "Liên kết đã dùng" in second.words
    assert secret not in str(either_stage.rows(AdminKey))


@pytest.mark.parametrize(("minutes", "path"), [(29, ""), (30, "/vao")])
async def test_a_link_lasts_half_an_hour(admin, minutes, path):
    secret, late = new_secret(admin.stage), Clerk(admin.stage, admin.url)
    admin.stage.clock.advance(timedelta(minutes=minutes))
    await late.enter(secret)

    assert late.path == path


async def test_access_is_given_withdrawn_left_and_lapses(admin):
    desk = Clerk(admin.stage, admin.url)
    await admin.open("/truy-cap")
    await admin.press("cho cơ quan thường trực")
    await desk.enter(re.search(r"http\S+#\w+", admin.words)[0])
    assert desk.path == ""

    await admin.open("/truy-cap")
    assert "#" not in admin.words
    await admin.press("Thu hồi")
    await desk.open()
    assert desk.path == "/vao"

    await desk.sign_in()
    await desk.press("Đăng xuất")
    await desk.open()
    assert desk.path == "/vao"

    for days, path in ((300, ""), (300, ""), (398, "/vao")):
        admin.stage.clock.advance(timedelta(days=days))
        await admin.open()
        assert admin.path == path


async def test_a_start_prints_no_link_into_the_log_of_an_installation_in_use(stage, tmp_path):
    def offer(watched):
        return stage.do(lambda s: offer_first_link(s, stage.config, stage.clock(), watched=watched))

    async with served(stage, tmp_path) as url:
        assert offer(watched=False) == ""
        await Clerk(stage, url).enter(offer(watched=True))
        assert offer(watched=True) == ""


@pytest.mark.parametrize(("options", "status"), [([], 200), (["--desk"], 403)])
async def test_the_command_prints_a_link(admin, tmp_path, monkeypatch, options, status):
    monkeypatch.setattr("bot.commands.admin.read_time", admin.stage.clock)
    monkeypatch.setattr("bot.system.logs.set_up", lambda _level: None)
    settings = {"THIDUA_HOME": str(tmp_path), "DATABASE_URL": admin.stage.url}
    printed = CliRunner().invoke(app, ["admin", *options], env=settings).stdout
    newcomer = Clerk(admin.stage, admin.url)

    await newcomer.enter(printed.strip())

    assert (await newcomer.open("/cai-dat")).status_code == status
