"""The last head acts on until a successor is elected, or named by her or the administrator."""

import pytest

from bot.jobs.unattended_votes import settle_unattended_votes
from models.elections.actions.succession import appoint_head
from models.elections.refusals import OfficeNotVacant, WinnerLeft
from models.people.actions.channels.reachability import set_reachable
from models.people.queries.members import list_member_units
from models.people.tables import Cluster, Office, OfficeTerm
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.rules.motion import MotionKind
from tests.admin.clerk import CODE, Clerk, served
from tests.autopilot.calendar_helpers import call_off, count_texts, run_on, set_conference
from tests.elections.election_helpers import Elections
from tests.people.consents import use
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to

ACTS_ON = "tiếp tục điều hành"


def find_head(stage):
    units = stage.do(lambda session: list_member_units(session, 1, get_local_date(stage.clock())))
    [head] = [unit for unit in units if Office.HEAD in unit.offices]
    return head


def appoint(stage, unit_id):
    stage.do(lambda session: appoint_head(session, 1, unit_id, 1, stage.clock()))


@pytest.mark.telegram  # a browser is signed out when nobody uses it for so long
async def test_she_acts_on_and_all_are_told_once_after_the_conference(either_stage):
    stage = either_stage
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    await run_on(stage, 2027, 1, 22)  # she has had five working days to name a successor
    assert count_texts(member, ACTS_ON) == 0

    await run_on(stage, 2027, 1, 25)
    await head.tap("năm 2027")
    assert any("Bảo hiểm" in label for label in head.buttons)

    await run_on(stage, 2028, 8, 1)
    assert count_texts(member, ACTS_ON) == 1
    assert "Cục Thuế" in find_head(stage).name
    await head.tap_data("schedule.day:1")
    assert "Hạn nộp và ngày họp" in head.card


async def test_an_election_takes_effect_however_long_the_bot_was_away(stage):
    Elections(stage).elected(MotionKind.HEAD, "Kho bạc")
    await run_on(stage, 2027, 3, 1)

    assert stage.rows(Letter, kind="head-acts-on") == []
    with pytest.raises(OfficeNotVacant):
        appoint(stage, 5)

    await settle_unattended_votes(stage.database, stage.clock)
    jump_to(stage, 2027, 3, 2)
    assert "Kho bạc" in find_head(stage).name


async def test_only_a_member_is_named_and_only_once_the_term_has_ended(stage):
    member = await stage.joins("Bảo hiểm")
    with pytest.raises(OfficeNotVacant):
        appoint(stage, 5)
    jump_to(stage, 2027, 8, 2)
    with pytest.raises(WinnerLeft):
        appoint(stage, 999)

    appoint(stage, 5)
    appoint(stage, 5)
    await stage.later(seconds=5)

    assert find_head(stage).unit_id == 5
    assert count_texts(member, "Quản trị viên đã chỉ định") == 1


async def test_the_administrator_names_a_head_on_the_clusters_page(stage, tmp_path):
    await stage.head()
    jump_to(stage, 2027, 8, 2)
    page = f"/cum/{stage.rows(Cluster)[0].code}"
    async with served(stage, tmp_path) as url:
        admin = await Clerk(stage, url).sign_in()
        await admin.open(page)
        await admin.press("Tiếp tục", unit="")
        await admin.open(page)
        await admin.press("Tiếp tục", unit="5")
        assert "Cục Thuế Thanh Hóa đang điều hành" in admin.words
        assert "Cục Thuế" in find_head(stage).name

        await admin.press("Chỉ định đơn vị này")

    assert find_head(stage).unit_id == 5
    assert "Chưa có Cụm trưởng mới" not in admin.words


async def test_a_cluster_that_begins_with_last_years_review_has_its_head(stage, tmp_path):
    jump_to(stage, 2027, 1, 20)
    async with served(stage, tmp_path) as url:
        admin = await Clerk(stage, url).sign_in()
        await admin.create()
        head_code, *_ = await admin.invite()
        await use(stage.stranger(), head_code)
        await admin.open(f"/cum/{CODE}")

    cluster_id = stage.rows(Cluster, code=CODE)[0].id
    assert {term.to_on.year for term in stage.rows(OfficeTerm, cluster_id=cluster_id)} == {2026}
    assert "Chưa có Cụm trưởng mới" not in admin.words


@pytest.mark.telegram  # she blocks the bot
async def test_nobody_is_appointed_while_the_head_closes_her_year(stage, tmp_path):
    head = await stage.head()
    stage.open_period()
    jump_to(stage, 2027, 1, 5)
    page = f"/cum/{stage.rows(Cluster)[0].code}"
    async with served(stage, tmp_path) as url:
        admin = await Clerk(stage, url).sign_in()
        await admin.open(page)
        assert "Chưa có Cụm trưởng mới" not in admin.words
        with pytest.raises(OfficeNotVacant):
            appoint(stage, 5)

        stage.do(lambda s: set_reachable(s, head.user_id, stage.clock(), reachable=False))
        await admin.open(page)

    assert "Chưa có Cụm trưởng mới" in admin.words


@pytest.mark.telegram
async def test_nobody_is_told_while_a_postponed_conference_may_still_elect(stage):
    member = await stage.joins("Bảo hiểm")
    set_conference(stage)
    await run_on(stage, 2027, 1, 8)
    call_off(Year(stage, 2026))

    await run_on(stage, 2027, 2, 1)
    assert count_texts(member, ACTS_ON) == 0

    await run_on(stage, 2027, 4, 1)
    assert count_texts(member, ACTS_ON) == 1
