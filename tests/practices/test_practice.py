"""Good practices: told by a unit, followed by others, commended by the head, shown at the end."""

from datetime import date

import pytest

from models.people.tables import Role
from models.practices.actions import withdraw_practice
from models.practices.refusals import UnitsShare
from models.practices.tables import Practice, PracticeFollower
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from tests.databases import OTHER_CLUSTER
from tests.documents.papers import text_of
from tests.people.consents import actor
from tests.practices.practice_helpers import tells


async def test_a_good_practice_is_told_followed_and_commended(either_stage):
    stage = either_stage
    unit, other, head = await tells(stage), await stage.joins("Hải quan"), await stage.head()
    tell = unit.data("Chia sẻ với các đơn vị")
    await unit.tap_data(tell)
    await unit.tap_data(tell)
    assert len(stage.rows(Practice)) == 1

    await head.tap_data("practice.show:1")
    await head.tap("Biểu dương, phổ biến")
    await stage.later(minutes=1)
    assert "biểu dương và phổ biến một cách làm hay" in other.text
    await other.tap("Học tập")
    await other.tap("Kết quả áp dụng")
    await other.enter("Áp dụng tại 3 chi cục, giảm 2 ngày chờ")
    await unit.tap_data("practice.show:1")

    assert "1 đơn vị học tập\nCục Hải quan" in unit.card
    assert "Áp dụng tại 3 chi cục" in unit.card
    await unit.tap("Mở tệp")
    assert unit.files[-1][1]

    await head.tap_data(f"practice.list:{stage.rows(Practice)[0].cluster_id}")
    await head.tap("Biểu dương, PDF")
    text = text_of(head.files[-1][1])
    assert "MÔ HÌNH MỚI, CÁCH LÀM HAY, ĐIỂN HÌNH TIÊN TIẾN" in text
    assert "1. Thu thuế tại nhà văn hóa thôn" in text
    assert "Áp dụng tại 3 chi cục, giảm 2 ngày chờ" in text


async def test_a_withdrawal_reaches_every_phone(stage):
    unit, other, head = await tells(stage), await stage.joins("Hải quan"), await stage.head()
    await unit.tap("Chia sẻ với các đơn vị")
    await head.tap_data("practice.show:1")
    await head.tap("Biểu dương, phổ biến")
    await stage.later(minutes=1)
    await other.tap("Học tập")
    await other.tap("Thôi học tập")
    assert not stage.rows(PracticeFollower)

    await head.tap("Rút lại biểu dương")
    await stage.later(minutes=1)
    assert any("rút lại việc biểu dương" in post.data["text"] for post in other.posts)
    await unit.tap_data("practice.show:1")
    await unit.tap("Thu hồi nội dung này")
    await unit.tap("Thu hồi")
    await other.tap_data("practice.follow:1")
    assert "Đơn vị đã thu hồi" in other.toast
    assert len(stage.rows(Letter, kind="practice")) == 2


async def test_a_person_who_speaks_for_no_other_unit_cannot_follow(stage):
    unit = await tells(stage)
    await unit.tap("Chia sẻ với các đơn vị")
    await unit.tap_data("practice.follow:1")
    assert "cách làm của chính đơn vị" in unit.toast

    stranger = await stage.joins("Kho bạc", cluster=OTHER_CLUSTER)
    await stranger.tap_data("practice.show:1")
    assert "Thu thuế" not in stranger.card
    officer = await stage.joins("Hải quan", Role.OFFICER)
    await officer.tap_data("practice.commend:1:1")
    assert stage.rows(Practice)[0].commended_at is None


@pytest.mark.parametrize(("still_scoring", "year"), [(False, 2027), (True, 2026)])
async def test_in_january_it_counts_for_last_year_only_during_its_scoring(
    stage, still_scoring, year
):
    if still_scoring:
        stage.open_period()
    stage.clock.advance(date(2027, 1, 8) - get_local_date(stage.clock()))
    unit = await tells(stage)
    await unit.tap("Chia sẻ với các đơn vị")

    assert stage.rows(Practice)[0].year == year


async def test_only_its_own_unit_takes_a_practice_back(stage):
    unit, head = await tells(stage), await stage.head()
    await unit.tap("Chia sẻ với các đơn vị")

    def withdraw_as(phone):
        me = actor(phone)
        stage.do(lambda session: withdraw_practice(session, me, 1, stage.clock()))

    with pytest.raises(UnitsShare):
        withdraw_as(head)
    withdraw_as(unit)

    assert stage.rows(Practice)[0].withdrawn_at
