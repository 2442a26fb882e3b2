"""What is asked of a running bot: by a supervisor, the operator, and people about themselves."""

from datetime import timedelta

import httpx
import pytest

from bot.config import Config
from bot.playground.telegram.user_actions import set_blocked
from bot.serving.monitor import monitor_app
from handlers.home.account.data_export_view import describe_person
from handlers.toolkit.i18n import translator
from models.people.outbox import enqueue_letters
from models.people.tables import Account, Person
from models.personal_data import load_personal_data
from tests.bot.backups.backup_helpers import touch_nightly_backup


async def test_the_metrics_count_and_name_nobody(stage):
    await stage.joins("Kho bạc")
    stage.code_for("Cục Hải quan")
    wire = httpx.ASGITransport(
        monitor_app(stage.app, Config(_env_file=None, database_url=stage.url))
    )
    async with httpx.AsyncClient(transport=wire, base_url="http://127.0.0.1") as asked:
        answers = [await asked.get(path) for path in ("/live", "/ready", "/metrics")]
    metrics = answers[-1].text

    assert [answer.status_code for answer in answers] == [200, 200, 200]
    assert 'thidua_people_joined{cluster="cum-10-thanh-hoa"} 1\n' in metrics
    assert 'thidua_people_invited{cluster="cum-10-thanh-hoa"} 1\n' in metrics
    assert "thidua_letters_waiting 0\n" in metrics
    assert not any(row.name in metrics for row in stage.rows(Person))


async def test_a_full_disk_is_not_ready_and_the_backups_age_is_a_metric(
    stage, tmp_path, monkeypatch
):
    config = Config(_env_file=None, database_url=stage.url, backup_dir=tmp_path)
    monkeypatch.setattr("bot.storage.disk_space.FULL_BELOW", 2**62)
    wire = httpx.ASGITransport(monitor_app(stage.app, config))
    async with httpx.AsyncClient(transport=wire, base_url="http://127.0.0.1") as asked:
        before = await asked.get("/metrics")
        touch_nightly_backup(config, stage.clock() - timedelta(hours=1))
        answers = [await asked.get(path) for path in ("/live", "/ready", "/metrics")]

    assert [answer.status_code for answer in answers] == [200, 503, 200]
    assert "thidua_backup_age_seconds +Inf\n" in before.text
    assert "thidua_backup_age_seconds 3600\n" in answers[-1].text


async def test_people_have_their_own_data_as_a_file(either_stage):
    phone = await either_stage.joins("Kho bạc")
    await phone.send("/settings")
    await phone.tap("Dữ liệu của tôi")

    assert "Điều 14 Luật số 91/2025/QH15" in phone.card

    await phone.tap("Nhận tệp")
    name, content = phone.files[-1][:2]

    assert name.startswith("du-lieu-ca-nhan_pham-anh-toan")
    assert content.startswith(b"PK")


@pytest.mark.telegram  # nobody can block a page
async def test_the_operator_reads_what_somebody_was_sent_and_why_not(stage):
    phone = await stage.joins("Kho bạc")
    stage.open_period()
    await stage.settle()
    (person,) = {row.person_id for row in stage.rows(Account, user_id=phone.user_id)}

    def told():
        dossier = stage.do(lambda session: load_personal_data(session, person, stage.clock()))
        return [str(line) for line in describe_person(dossier, stage.clock(), translator("vi"), 5)]

    assert told()[-1].endswith(": đã gửi")

    stage.do(
        lambda session: enqueue_letters(
            session, stage.clock(), "opened", "again", [person], period=0
        )
    )
    assert "đang chờ gửi" in "".join(told())

    set_blocked(stage.world, phone.person, True)
    await stage.settle()
    assert "không nhận tin từ" in "".join(told())
