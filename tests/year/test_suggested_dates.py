"""Dates that the head never chose remind, but are never overdue; hers is the one shown."""

from contextlib import closing
from datetime import date

import pytest
from alembic import command

from bot.admin.links import ROOT
from bot.database import Database, make_alembic_config
from handlers.reminders.duty_view import format_duty_deadline
from handlers.toolkit.i18n import translator
from models.people.tables import EmulationYear
from models.reminders.duties.head_duties import StageToBegin
from models.shared.audit import write_audit_entry
from models.shared.duties import Duty, DutyKind
from tests.newcomer.cluster import open_cluster
from tests.newcomer.plan import UNITS, Plan
from tests.stage import MONDAY

PLAN = Plan(
    UNITS[:3],
    joined=2,
    start=date(2026, 2, 2),
    lost_points=(0, 1, 2),
    has_all_features=True,
    conference="22/12/2026",
)
SCREENS = (
    "home.show",
    "reminders.mine",
    "calendar.show:1:2026",
    "calendar.step:1:2026:signing",
    "registration.year:1:2026",
    "report.year:1:2026:SK6",
)


async def wait_until(cluster, day):
    await cluster.stage.later(days=(day - cluster.today).days)


async def read_everything(cluster):
    texts = []
    for user in cluster.users:
        for route in SCREENS:
            await user.browser.open(f"/s/{route}")
            assert not user.browser.refusal, route
            texts.append(user.browser.text)
        texts += user.browser.messages
    return "\n".join(texts)


async def test_ignored_defaults_are_neither_overdue_nor_done(empty_url, tmp_path):
    async with open_cluster(PLAN, empty_url, tmp_path) as cluster:
        await wait_until(cluster, date(2026, 3, 9))
        assert "Kính nhắc: Ký kết giao ước" in await read_everything(cluster)

        for day in (date(2026, 4, 30), date(2026, 6, 10), date(2026, 7, 6), date(2026, 10, 26)):
            await wait_until(cluster, day)
            text = await read_everything(cluster)
            assert "quá hạn" not in text.lower()
            assert "Đã xong: Ký kết" not in text
        assert "Không nhắc nữa: Hội nghị sơ kết" in text
        assert "Không nhắc nữa: Báo cáo sơ kết" not in text, "a guessed date brings no reminder"


@pytest.mark.parametrize(("step", "binds"), [("registration", True), ("signing", False)])
async def test_a_default_binds_once_the_head_has_moved_it(empty_url, tmp_path, step, binds):
    """The day of the launch is no deadline: it lapses."""
    async with open_cluster(PLAN, empty_url, tmp_path) as cluster:
        head = cluster.users[0]
        await head.browser.open(f"/s/calendar.step:1:2026:{step}")
        await head.tap("Đổi ngày")
        await head.send("17/03")
        await head.press(head.browser.main_button)
        await wait_until(cluster, date(2026, 3, 19))
        await head.browser.open(f"/s/calendar.step:1:2026:{step}")

        assert ("quá hạn 2 ngày" in head.browser.text) is binds
        assert ("Đã qua" in head.browser.text) is not binds


async def test_the_entered_conference_is_shown_by_name_and_can_be_changed(empty_url, tmp_path):
    async with open_cluster(PLAN, empty_url, tmp_path) as cluster:
        head, desk = cluster.users[0], cluster.admin.browser
        await desk.open(ROOT)
        assert "Hội nghị tổng kết: 22/12/2026 Sửa" in desk.text
        await cluster.admin.press(desk.card.xpath(f".//a[. = '{PLAN.name}']")[0])
        assert "Hội nghị tổng kết: 08:00 ngày 22/12/2026 · Sửa" in desk.text

        await head.go_home()
        await head.tap("Sửa ngày hội nghị")
        await head.send("23/12")
        await head.press(head.browser.main_button)
        await desk.open(ROOT)
        assert "Hội nghị tổng kết: 23/12/2026" in desk.text


@pytest.mark.parametrize(("cluster_id", "is_tentative"), [(1, False), (2, True)])
def test_an_upgrade_leaves_an_issued_calendar_binding(either_url, cluster_id, is_tentative):
    def store(session):
        session.merge(EmulationYear(cluster_id=cluster_id, year=2026, planned_at=MONDAY))
        for verb, thing in (("planned", 1), ("scheduled", 1), ("scheduled", 2)):
            write_audit_entry(session, MONDAY, verb, f"year:{thing}:2026")

    with closing(Database(either_url)) as database:
        database.do(store)
        command.downgrade(make_alembic_config(database.url), "0068")
        database.upgrade()
        year = database.do(lambda session: session.get_one(EmulationYear, (cluster_id, 2026)))

    assert year.is_tentative is is_tentative


@pytest.mark.parametrize(
    ("begin", "words"),
    [(StageToBegin.MEETING, "Nên gửi giấy mời: "), (StageToBegin.PERIOD, "Dự kiến: ")],
)
def test_the_day_to_invite_does_not_read_as_the_day_of_the_meeting(begin, words):
    duty = Duty(DutyKind.DOCUMENT, "", "", 1, 1, MONDAY, about={"begin": begin}, is_suggested=True)

    assert format_duty_deadline(duty, MONDAY, translator("vi")).startswith(words)
