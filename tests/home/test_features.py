"""Optional features appear when the head switches them on, and lose nothing when off."""

import pytest
from alembic import command

from bot.database import Database, make_alembic_config
from models.people.actions.features import set_features
from models.people.queries.features import load_features
from models.people.rules.features import Feature
from models.people.tables import Cluster
from models.reminders.queries import list_all_duties
from models.shared.messaging_tables import Letter
from tests.consultation.consultation_helpers import puts_up
from tests.databases import CLUSTER
from tests.home.home_helpers import JANUARY
from tests.home.walking import draw, list_buttons, walk
from tests.late_starter.late_cluster import CODE, import_late_cluster
from tests.movements.movement_helpers import NAME, launched
from tests.scoring.cross_scoring.rounds import Round
from tests.year.calendar_helpers import Year

OPTIONAL = {"consult", "registration", "goal", "movement", "practice", "report", "cross"}


def switch_all_off(stage):
    stage.do(lambda session: set_features(session, 1, *Feature, on=False))


def read_switches(stage):
    return stage.do(lambda session: load_features(session, 1))


async def switch(head, feature, label):
    await head.tap_data(f"features.show:1:{feature}")
    await head.tap(f"{label} tính năng này")


def test_a_new_cluster_has_none(flat, tmp_path):
    flat.do(lambda session: import_late_cluster(session, tmp_path, flat.clock()))

    assert [cluster.features for cluster in flat.rows(Cluster, code=CODE)] == [""]


def test_a_cluster_from_before_the_switches_has_all(either_url):
    command.downgrade(make_alembic_config(either_url), "0039")
    database = Database(either_url)
    database.upgrade()
    features = database.do(lambda session: load_features(session, 1))
    database.close()

    assert features == set(Feature)


async def test_no_screen_leads_to_a_feature_that_is_off(stage):
    phones = await stage.head(), await stage.joins("Cục Hải quan")
    Year(stage, 2026).in_force()
    Round(stage, pairs=())

    def find_offered():
        screens = (screen for phone in phones for screen in walk(stage, phone).values())
        return OPTIONAL & {
            way.to.partition(".")[0] for screen in screens for way in list_buttons(screen)
        }

    assert find_offered() >= OPTIONAL - {"goal"}
    assert "8 đơn vị chưa" in draw(stage, phones[0], "dossier.show:1:2026").text

    switch_all_off(stage)

    assert find_offered() == set()
    assert "8 đơn vị chưa" not in draw(stage, phones[0], "dossier.show:1:2026").text


@pytest.mark.parametrize(
    ("feature", "thing"),
    [("registration", "step:2026:registration"), ("reports", "unit-report:2026:SK6")],
)
async def test_duties_come_with_their_feature(stage, feature, thing):
    stage.clock.advance(JANUARY - stage.clock())
    head = await stage.head()
    switch_all_off(stage)
    Year(stage, 2026).in_force()

    def list_owed():
        return {
            duty.thing
            for duty in stage.do(lambda s: list_all_duties(s, [1], JANUARY.replace(month=6)))
        }

    before = list_owed()
    await switch(head, feature, "Bật")

    assert list_owed() - before == {thing}


async def test_the_calendar_has_only_the_steps_of_features_that_are_on(stage):
    head = await stage.head()
    switch_all_off(stage)
    await switch(head, "cross", "Bật")
    await head.seeks("Lịch năm")

    assert "Chấm chéo" in head.card
    assert "Đăng ký" not in head.card


async def test_switching_off_stops_reminders_and_loses_nothing(either_stage):
    stage = either_stage
    head, unit = await stage.head(), await stage.joins("Cục Hải quan")
    launched(stage)
    await stage.later(seconds=5)
    await head.seeks("Bật, tắt tính năng")
    await head.tap("Phong trào")

    assert "Còn 8 đơn vị chưa làm xong" in head.card

    await head.tap("Tắt tính năng này")
    await stage.later(days=13)

    assert not stage.rows(Letter, kind="remind")
    assert NAME not in draw(stage, unit, "home.show").text
    assert NAME in draw(stage, unit, "movement.show:1").text, "a button that she still holds"

    await switch(head, "movements", "Bật")
    await stage.later(days=1, hours=7)

    assert stage.rows(Letter, kind="remind")
    assert NAME in draw(stage, unit, "home.show").text


async def test_work_that_is_begun_by_an_old_button_switches_its_feature_on(stage):
    await stage.head()
    switch_all_off(stage)
    launched(stage)
    Round(stage)

    assert read_switches(stage) == {Feature.MOVEMENTS, Feature.CROSS}


@pytest.mark.in_ci
async def test_cross_scoring_is_closed_before_it_is_switched_off(stage):
    head, crossing = await stage.head(), Round(stage)
    await switch(head, "cross", "Tắt")

    assert "Đang chấm chéo" in head.toast
    assert Feature.CROSS in read_switches(stage)

    crossing.score_all()
    crossing.close()
    await switch(head, "cross", "Tắt")

    assert Feature.CROSS not in read_switches(stage)


@pytest.mark.in_ci
async def test_a_draft_that_is_out_for_comments_keeps_consultation_on(stage):
    head = await stage.head()
    await switch(head, "consultation", "Tắt")

    assert Feature.CONSULTATION not in read_switches(stage)

    await puts_up(head, CLUSTER, "Quy chế", "Điều 1. Phạm vi\nÁp dụng cho cả cụm.")
    await switch(head, "consultation", "Tắt")

    assert "Có dự thảo đang lấy ý kiến" in head.toast
    assert Feature.CONSULTATION in read_switches(stage)
