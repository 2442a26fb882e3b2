"""Who has only the page hears nothing: the head gets their names, and a text to pass on."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest

from models.people.outbox import enqueue_letter_at
from models.people.queries.members import list_member_units
from models.people.tables import Role
from models.reminders import queries
from models.reminders.actions.due_reminders import STAMP
from models.shared.dates import compute_day_end, get_local_date
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Letter
from models.year.rules.steps import YearStep
from tests.people.consents import actor
from tests.reminders.passing_on_helpers import moves_to_the_page, passed_on
from tests.reminders.reminding_helpers import DUE_IN, until
from tests.reminders.rules.reminding_helpers import at, sheet
from tests.year.calendar_helpers import Year

PASTE = "🔔 "


@pytest.mark.telegram  # names who has only a page
async def test_the_head_learns_whom_to_tell_and_what_to_paste(stage):
    head, silent = await stage.head(), await stage.joins("Kho bạc", Role.OFFICER)
    moves_to_the_page(stage, silent)
    await stage.joins("Cục Hải quan", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    [text] = [text for text in head.texts if "được nhắc trực tiếp" in text]
    names, pasted = text.split(PASTE)

    assert "📣 6 đơn vị cần" in names
    assert re.search(r"\nKho bạc.* · (?!chưa tham gia)\w", names)
    assert names.count("chưa tham gia") == 5
    assert "Hải quan" not in names, "its officer's phone sounds"
    assert "Cục Thuế" not in names.partition("📣")[2]
    assert pasted.startswith("Bảng tự chấm điểm Tổng kết năm 2026\nHạn")
    assert len(pasted.strip()) <= 300

    before = len(passed_on(stage))
    await stage.later(minutes=5)

    assert len(passed_on(stage)) == before, "once a step"


async def test_where_nobody_has_an_address_the_head_reads_it_on_the_page(stage):
    head, silent = await stage.head(), await stage.joins("Kho bạc", Role.OFFICER)
    for number, phone in enumerate((head, silent)):
        moves_to_the_page(stage, phone, number)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)

    assert passed_on(stage)


@pytest.mark.telegram  # names who has only a page
async def test_where_everybody_has_an_address_nobody_is_named(stage):
    for unit in stage.do(
        lambda session: list_member_units(session, 1, get_local_date(stage.clock()))
    ):
        await stage.joins(unit.name)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)

    assert passed_on(stage) == []


async def test_the_head_sees_who_has_no_notification_address(stage):
    head, silent = await stage.head(), await stage.joins("Kho bạc", Role.OFFICER)
    moves_to_the_page(stage, silent)
    await head.seeks("Đơn vị, đại diện")
    await head.tap("Kho bạc")

    assert "không có chuông báo" in head.card


@pytest.mark.telegram
async def test_units_that_never_joined_are_passed_on_once_for_each_duty(stage):
    head = await stage.head()
    stage.open_period(DUE_IN)
    for day in (16, 20, 23, 24):
        await until(stage, day, 9)
    [text] = [text for text in head.texts if "được nhắc trực tiếp" in text]

    assert "📣 7 đơn vị cần" in text
    assert "Bảng tự chấm điểm" in text.split(PASTE)[1]


async def test_the_heads_own_duty_is_never_passed_on(stage):
    moves_to_the_page(stage, await stage.head())
    stage.open_period(days=60)
    Year(stage, 2026).moves(YearStep.PREPARATORY, compute_day_end(date(2026, 12, 11)))
    for _ in range(20):  # past her reminder to call that meeting
        await stage.later(days=1)

    assert stage.rows(Letter, kind="remind")
    assert passed_on(stage) == []


@pytest.mark.parametrize(("hour", "days"), [(8, 0), (15, 0), (8, 3), (15, 3)])
async def test_different_hours_give_the_head_one_message_at_the_earliest(
    stage, monkeypatch, hour, days
):
    """The unit is behind today, or has three days left and must be told by hand."""
    head, due = await stage.head(), at(13, 23)
    own = replace(
        sheet(actor(head).seat.unit_id, due), kind=DutyKind.APPRAISAL, thing="appraisal:1"
    )
    own = replace(own, about={"code": "TK", "year": 2026, "count": 2})
    other = sheet(own.unit_id + 1, due + timedelta(days=days))
    monkeypatch.setattr(queries, "collect_duties", lambda *_: (own, other))
    await head.tap_data(f"ladders.hour:1:sheet:{hour}")
    await until(stage, 12, 20)
    count, counts = len(head.texts), []
    for moment in sorted((9, hour)):
        await until(stage, 13, moment)
        counts.append(len(head.texts) - count)

    assert counts == [1, 1]
    assert "còn 2 bảng" in head.texts[-1]
    assert ("được nhắc trực tiếp" if days else "Cần đôn đốc") in head.texts[-1]


@pytest.mark.telegram
@pytest.mark.parametrize("hour", [8, 9])
async def test_the_list_comes_although_a_snooze_has_told_the_heads_duties(stage, hour):
    head = await stage.head()
    stage.open_period(DUE_IN)
    await until(stage, 19, 12)
    await head.send(f"{hour}h sáng mai nhắc tôi")
    for moment in (8, 9, 12):
        await until(stage, 20, moment)

    assert sum("📣 7 đơn vị cần" in text for text in head.texts) == 1


@pytest.mark.telegram
async def test_the_list_comes_although_another_cluster_has_queued_that_reminder(stage):
    head = await stage.head()
    stage.open_period(DUE_IN)
    await until(stage, 19, 12)
    slot, reader = at(20, 9), actor(head).person_id
    params = dict.fromkeys(("slot", "meant"), slot.isoformat())
    letter = ("remind", slot.strftime(STAMP), reader, params)
    stage.do(lambda session: enqueue_letter_at(session, stage.clock(), slot, *letter))
    await until(stage, 20, 9)

    assert sum("📣 7 đơn vị cần" in text for text in head.texts) == 1
