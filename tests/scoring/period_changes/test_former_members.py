"""A unit that leaves after a period has ended takes part in that period, and in nothing else."""

from datetime import date

import pytest

from handlers.intents.definitions import load_intents
from models.honours.actions.honours import propose_units
from models.people.access import load_actor
from models.people.actions.mandates import end_mandate, set_last_day
from models.people.queries.members import list_representatives
from models.people.refusals import NotYourCluster
from models.people.tables import Mandate, Person
from models.record.tables import RecordEntry
from models.reminders.queries import load_snapshot
from models.reports.actions.report import hand_in, set_report_part
from models.scoring import access
from models.scoring.actions import cross_round
from models.scoring.refusals import OwnUnit
from models.scoring.tables import CrossTask, Exchange, PeriodCode, SheetState
from models.shared.messaging_tables import Inbox
from models.voting.tables import Elector
from models.year.queries.half_years import HalfYear
from tests.people.units_helpers import ADD, END, MERGE
from tests.scoring.period_changes.january_helpers import (
    LEAVER,
    NEW_YEAR,
    NEWCOMER,
    ChangingCluster,
    move_clock,
)
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.scoring.short_table_helpers import adopt_short_table, lock_table
from tests.voting.sessions import SessionDriver


def find_person(cluster, name):
    unit_id = cluster.find(name)
    people = cluster.stage.do(
        lambda s: list_representatives(s, cluster.cluster_id, cluster.today, unit_id=unit_id)
    )
    return people[0].person_id


def list_periods(cluster, person_id):
    me = cluster.stage.do(lambda session: load_actor(session, person_id, cluster.today))
    return [place.period_id for seat in me.former for place in seat.places]


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("left_on", "today", "keeps_place"),
    [
        (NEW_YEAR, date(2027, 1, 6), True),
        (NEW_YEAR, date(2027, 6, 30), True),
        (NEW_YEAR, date(2027, 7, 1), False),
        (date(2026, 12, 31), date(2027, 1, 6), False),
    ],
)
def test_a_leaver_keeps_its_place_for_six_months(flat, left_on, today, keeps_place):
    cluster = ChangingCluster(flat)
    person_id = find_person(cluster, LEAVER)
    way = cluster.open_scoring(date(2026, 12, 20))
    way.submit_all()
    cluster.change_from(left_on, END, LEAVER)
    move_clock(flat, today)

    assert list_periods(cluster, person_id) == ([way.period_id] if keeps_place else [])


@pytest.mark.in_ci
def test_a_leaver_has_no_place_in_a_period_that_was_finished_before(flat):
    cluster = ChangingCluster(flat)
    person_id = find_person(cluster, LEAVER)
    finished = cluster.open_scoring(date(2026, 11, 10), PeriodCode.MID_YEAR)
    finished.submit_all()
    finished.close()
    finished.open()
    lock_table(finished)
    cluster.change_from(date(2026, 12, 1), END, LEAVER)
    move_clock(flat, date(2026, 12, 1))

    assert list_periods(cluster, person_id) == []


@pytest.mark.in_ci
def test_a_leaver_opens_only_its_own_period(flat):
    cluster = ChangingCluster(flat)
    person_id = find_person(cluster, LEAVER)
    cluster.change_from(date(2026, 11, 10), END, LEAVER)
    mid_year = cluster.open_scoring(date(2026, 11, 11), PeriodCode.MID_YEAR)
    year_end = cluster.open_scoring(date(2026, 11, 11))

    def open_as_leaver(way):
        return flat.do(
            lambda s: access.load_period(s, load_actor(s, person_id, cluster.today), way.period_id)
        )

    assert open_as_leaver(mid_year).code is PeriodCode.MID_YEAR
    with pytest.raises(NotYourCluster):
        open_as_leaver(year_end)


@pytest.mark.in_ci
def test_the_sheet_of_a_head_whose_unit_has_merged_is_appraised_by_the_deputy(flat):
    cluster = ChangingCluster(flat)
    way = cluster.open_scoring(date(2026, 12, 28))
    way.submit_all()
    cluster.change_from(NEW_YEAR, MERGE, "Cục Thuế", LEAVER, name=NEWCOMER)
    move_clock(flat, date(2027, 1, 5))
    way.close()
    sheet_id = cluster.find_sheet(way, "Cục Thuế").id

    def appraise_as(person):
        return flat.do(lambda s: access.load_appraised_sheet(s, person(s), sheet_id, cluster.today))

    with pytest.raises(OwnUnit):
        appraise_as(way.head)
    assert appraise_as(way.deputy).sheet.id == sheet_id
    deputy_unit = flat.do(way.deputy).seat.unit_id
    duties = [*cluster.list_duties(deputy_unit), *cluster.list_duties(cluster.find(NEWCOMER))]
    assert [duty.about["count"] for duty in duties if duty.kind == "appraisal"] == [2, 6]


@pytest.mark.by_page_too
async def test_a_leaver_submits_sees_its_result_and_objects_but_does_not_vote(either_stage):
    stage = either_stage
    head, leaver = await stage.head(), await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.change_from(NEW_YEAR, ADD, name=NEWCOMER)
    way = cluster.open_scoring()
    await stage.later(minutes=1)
    await leaver.send("/start")
    assert "rời cụm từ 01/01/2027" in leaver.card

    await leaver.tap("Bắt đầu")
    await leaver.send("I.1=30; I.2=60/50")
    await leaver.send("/nop")
    await leaver.tap("Nộp")
    sheet = cluster.find_sheet(way, LEAVER)
    assert sheet.state == SheetState.SUBMITTED

    way.submit_all(but=(list(cluster.ids.values()).index(sheet.unit_id),))
    way.close()
    way.open()
    await stage.later(minutes=1)
    await leaver.send("/start")
    await leaver.tap("Điểm của đơn vị")
    result = leaver.card
    assert "Hạng 1/8" in result  # 30 and 60 points, against 40 and 30

    await leaver.send("/start")
    await leaver.send("điểm của tôi")
    assert leaver.card == result

    await leaver.tap_data(f"objections.object:{sheet.id}:1")
    await leaver.send("Đề nghị xem lại minh chứng")
    await leaver.tap("Gửi")
    [objection] = stage.rows(Exchange)
    assert objection.unit_id == sheet.unit_id

    await head.tap_data(f"objections.objection:{objection.id}")
    await head.send("Minh chứng chưa đủ")
    await head.tap("Giữ nguyên điểm")
    await head.tap("Gửi")
    await stage.later(minutes=1)
    assert "Minh chứng chưa đủ" in leaver.texts[-1]

    sitting = SessionDriver(stage)
    sitting.open(sitting.add())
    voters = {elector.unit_id for elector in stage.rows(Elector)}
    assert voters == set(cluster.ids.values()) - {sheet.unit_id}


async def test_a_leaver_reads_its_deadline_and_criteria_but_nothing_of_the_cluster(stage):
    await stage.head()
    leaver = await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.open_scoring()
    await stage.later(minutes=1)

    await leaver.send("hạn nộp khi nào")
    assert "Hạn: 23:59 ngày 15/01/2027" in leaver.card

    await leaver.tap_data(f"criteria.table:{cluster.cluster_id}")
    assert "I.2" in leaver.card

    await leaver.tap_data(f"meeting.list:{cluster.cluster_id}")
    assert "không tham gia" in leaver.card

    await leaver.send("/start")
    await leaver.send("/bieuquyet")
    assert "nhưng không biểu quyết" in leaver.card
    assert "mã tham gia" not in leaver.card


async def test_the_head_names_a_leaver_to_remind_it(stage):
    head, leaver = await stage.head(), await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.open_scoring()
    await stage.later(minutes=1)

    await head.send(f"nhắc {LEAVER} nộp bảng")
    assert LEAVER in head.card
    await head.tap("Gửi lời nhắc")
    await stage.later(minutes=1)

    assert "chưa nộp bảng" in leaver.texts[-1]


async def test_a_name_means_the_leaver_only_in_requests_about_scores(stage):
    old, new = "Xã Tân Lộc", "Phường Tân Lộc"
    head = await stage.head()
    cluster = ChangingCluster(stage)
    cluster.change_from(cluster.today, ADD, name=old)
    cluster.change_from(NEW_YEAR, ADD, name=new)
    move_clock(stage, NEW_YEAR)
    cluster.change_from(NEW_YEAR, MERGE, old, new)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.open_scoring()
    await stage.later(minutes=1)

    for texts, expected in (
        (["thông báo cho Tân Lộc: gửi danh sách cán bộ"], f"Gửi đến: {new}"),
        ([f"thông báo cho {old}: gửi danh sách cán bộ"], f"Gửi đến: {new}"),
        (["thông báo cho Kho bạc: gửi danh sách cán bộ", "thêm Tân Lộc"], new),
        ([f"thông báo cho {LEAVER}: gửi danh sách cán bộ"], f"tìm thấy đơn vị “{LEAVER}”"),
        ([f"thông báo cho {LEAVER}: gửi danh sách cán bộ", "Tân Lộc"], f"Gửi đến: {new}"),
        (["ai là đại diện của Tân Lộc?"], new),
        (["9h sáng mai nhắc Tân Lộc gửi danh sách cán bộ"], new),
    ):
        for text in ("/start", *texts):
            await head.send(text)
        assert expected in head.card, texts
        assert old not in head.card, texts

    for text in (f"nhắc {old} nộp bảng", f"gia hạn cho {old} 3 ngày", f"{old} nộp chưa?"):
        await head.send("/start")
        await head.send(text)
        assert old in head.card, text
        assert new not in head.card, text


@pytest.mark.in_ci
def test_a_leaver_that_is_not_scored_is_not_reminded_to_object(flat):
    cluster = ChangingCluster(flat)
    way = cluster.open_scoring(date(2026, 12, 30))
    way.submit_all()
    cluster.change_from(date(2026, 12, 31), END, "Dự trữ")
    cluster.change_from(NEW_YEAR, END, LEAVER)
    move_clock(flat, date(2027, 1, 5))
    way.close()
    way.open()

    duties = flat.do(lambda s: load_snapshot(s, cluster.cluster_id, flat.clock())).duties
    reminded = {duty.unit_id for duty in duties if duty.thing == f"object:{way.period_id}"}

    assert (cluster.find(LEAVER) in reminded, cluster.find("Dự trữ") in reminded) == (True, False)


async def test_a_leaver_cross_scores_and_its_result_shows_no_other_period(stage):
    await stage.head()
    leaver = await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    mid_year = cluster.open_scoring(date(2026, 11, 10), PeriodCode.MID_YEAR)
    mid_year.submit_all()
    mid_year.close()
    mid_year.open()
    lock_table(mid_year)
    way = cluster.open_scoring(date(2026, 12, 28))
    way.submit_all()
    cluster.change_from(NEW_YEAR, END, LEAVER)
    move_clock(stage, date(2027, 1, 5))
    way.close()
    stage.do(lambda session: way._open_round(session, 1))
    await stage.later(minutes=1)

    await leaver.send("/start")
    await leaver.tap("Việc cần làm")
    await leaver.tap("Chấm")
    await leaver.tap("1 mục còn lại")
    await leaver.tap("Như đơn vị tự chấm")
    await leaver.tap("📤 Nộp")
    [task] = stage.rows(CrossTask, rater_unit_id=cluster.find(LEAVER))
    assert task.submitted_at is not None
    assert cluster.list_duties(cluster.find(LEAVER)) == []

    move_clock(stage, date(2027, 1, 11))
    stage.do(lambda s: cross_round.close_round(s, way.head(s), way.period_id, stage.clock()))
    way.open()
    await stage.later(minutes=1)
    await leaver.send("/start")
    await leaver.tap("Điểm của đơn vị")
    assert "Đồng hạng 1/8" in leaver.card
    assert "Sơ kết" not in leaver.card


@pytest.mark.in_ci
@pytest.mark.parametrize("is_removed", [False, True])
def test_a_backdated_departure_gives_no_seat_to_somebody_who_was_removed(flat, is_removed):
    cluster = ChangingCluster(flat)
    person_id = find_person(cluster, LEAVER)
    way = cluster.open_scoring()
    [mandate] = flat.rows(Mandate, person_id=person_id)
    if is_removed:
        flat.do(lambda s: set_last_day(s, s.get(Mandate, mandate.id), date(2027, 1, 3)))

    change = cluster.change_from(NEW_YEAR, END, LEAVER)

    assert list_periods(cluster, person_id) == ([] if is_removed else [way.period_id])

    cluster.undo(change)

    assert flat.rows(Mandate, id=mandate.id)[0].to_on == (date(2027, 1, 3) if is_removed else None)


async def test_a_leaver_owes_no_report_and_its_draft_does_not_hold_up_its_sheet(stage):
    head, leaver = await stage.head(), await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    cluster.in_force()
    person_id = find_person(cluster, LEAVER)
    report = (HalfYear(cluster.cluster_id, 2026, PeriodCode.YEAR_END), cluster.find(LEAVER))

    def begin_report(session):
        me = load_actor(session, person_id, cluster.today)
        set_report_part(session, me, *report, "results", "Đạt kế hoạch", stage.clock())

    stage.do(begin_report)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    way = cluster.open_scoring()
    await stage.later(minutes=1)
    await leaver.send("/start")
    await leaver.tap("Bắt đầu")
    await leaver.send("I.1=30; I.2=60/50")
    await leaver.send("/nop")
    await leaver.tap("Nộp")

    assert cluster.find_sheet(way, LEAVER).state == SheetState.SUBMITTED
    assert "Báo cáo" not in leaver.card

    await head.tap_data(f"report.list:{cluster.cluster_id}:2026:TK")

    assert "0/7 đơn vị đã nộp" in head.card


async def test_a_leaver_is_told_of_its_own_honour(stage):
    await stage.head()
    leaver = await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    flag = {"rank": 1, "code": "CO", "vi": "Cờ thi đua", "count": 1, "needs_ballot": False}
    adopt_short_table(stage, honours=[flag])
    way = cluster.open_scoring(date(2026, 12, 28))
    way.submit_all()
    way.close()
    way.open()
    cluster.change_from(NEW_YEAR, END, LEAVER)
    move_clock(stage, date(2027, 1, 5))
    lock_table(way)
    pick = (cluster.find(LEAVER), "CO")
    await stage.later(minutes=1)

    stage.do(
        lambda s: propose_units(s, way.head(s), cluster.cluster_id, 2026, [pick], stage.clock())
    )
    await stage.later(minutes=1)

    assert "Cờ thi đua" in leaver.texts[-1]


@pytest.mark.in_ci
@pytest.mark.parametrize("is_removed", [False, True])
def test_somebody_who_is_removed_on_the_day_of_her_units_departure_keeps_no_seat(flat, is_removed):
    cluster = ChangingCluster(flat)
    person_id = find_person(cluster, LEAVER)
    way = cluster.open_scoring(NEW_YEAR)
    [mandate] = flat.rows(Mandate, person_id=person_id)
    if is_removed:
        flat.do(lambda s: end_mandate(s, way.head(s), mandate.id, flat.clock(), NEW_YEAR))
    else:  # a roster has ended it with the year
        flat.do(lambda s: set_last_day(s, s.get(Mandate, mandate.id), date(2026, 12, 31)))

    cluster.change_from(NEW_YEAR, END, LEAVER)

    assert list_periods(cluster, person_id) == ([] if is_removed else [way.period_id])


@pytest.mark.in_ci
async def test_the_head_and_a_second_office_end_a_leavers_remaining_seat(either_stage):
    stage = either_stage
    head, leaver = await stage.head(), await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    person_id = find_person(cluster, LEAVER)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    way = cluster.open_scoring()
    deputy = await stage.joins(DEPUTY)
    entries = len(stage.rows(RecordEntry))
    await head.send("/start")
    await head.tap_data(f"people.show:{cluster.cluster_id}")

    await head.tap(LEAVER)
    await head.tap(stage.rows(Person, id=person_id)[0].name)
    await head.tap("Kết thúc khi được xác nhận")
    assert list_periods(cluster, person_id) == [way.period_id]

    await stage.later(minutes=1)
    await deputy.tap("Tôi xác nhận")
    await stage.later(minutes=1)

    assert list_periods(cluster, person_id) == []
    assert "Từ 05/01/2027, đồng chí thôi đại diện" in leaver.texts[-1]
    assert len(stage.rows(RecordEntry)) == entries


async def test_a_leaver_reads_the_report_that_it_has_handed_in_and_no_other(stage):
    await stage.head()
    leaver = await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    person_id = find_person(cluster, LEAVER)
    report = (HalfYear(cluster.cluster_id, 2026, PeriodCode.YEAR_END), cluster.find(LEAVER))

    def write_report(session):
        me = load_actor(session, person_id, cluster.today)
        set_report_part(session, me, *report, "results", "Đạt kế hoạch", stage.clock())
        hand_in(session, me, *report, stage.clock())

    stage.do(write_report)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.open_scoring()
    await leaver.send("/start")

    await leaver.tap_data(f"report.show:{cluster.cluster_id}:2026:TK:{cluster.find(LEAVER)}")
    assert "Đã nộp" in leaver.card
    await leaver.tap("Tải bản Word")
    assert leaver.files[-1][0].endswith(".docx")

    with pytest.raises(NotYourCluster):
        stage.do(write_report)
    for other in (f"TK:{cluster.find(DEPUTY)}", f"SK6:{cluster.find(LEAVER)}"):
        await leaver.tap_data(f"report.show:{cluster.cluster_id}:2026:{other}")
        assert "⚠️" in leaver.card


async def merge_heads_unit(stage):
    head = await stage.head()
    cluster = ChangingCluster(stage)
    way = cluster.open_scoring(date(2026, 12, 28))
    cluster.change_from(NEW_YEAR, MERGE, "Cục Thuế", LEAVER, name=NEWCOMER)
    move_clock(stage, date(2027, 1, 4))
    await stage.later(seconds=5)
    await head.send("/start")
    return head, cluster.find_sheet(way, "Cục Thuế")


async def test_a_head_whose_unit_has_merged_goes_on_in_her_new_seat(either_stage):
    head, _ = await merge_heads_unit(either_stage)
    assert "đã rời cụm" not in head.card
    await head.send("mời họp tổng kết")
    assert "dành cho" not in head.card

    await head.send("/start")
    await head.tap("Sang")
    await head.send("/start")
    assert "đã rời cụm" in head.card


async def test_she_still_submits_her_former_units_sheet_by_typing(stage):
    head, sheet = await merge_heads_unit(stage)
    await head.send("tự chấm điểm")
    for text in ("I.1 = 30", "I.2 = 60/50", "nộp"):
        await head.send(text)

    assert head.data("Nộp").startswith(f"sheet.submit:{sheet.id}")


async def test_no_request_of_a_leaver_ends_in_an_error(stage):
    member = await stage.joins(LEAVER)
    cluster = ChangingCluster(stage)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.open_scoring()
    labels = {target.vi for intent in load_intents().values() for target in intent.targets}

    for text in ("cho tôi xin biên bản", "tôi xin vắng", "tài liệu", *sorted(labels)):
        await member.send("/start")
        await member.send(text)

    assert [row.error for row in stage.rows(Inbox) if row.error] == []
