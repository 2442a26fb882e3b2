"""The list of sheets shows what is doubtful, and one act accepts exactly what it has shown."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import event

from bot.files.import_export import SAMPLES, import_cluster, import_criteria, read_cluster
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.scoring.actions import appraisal, explanations
from models.scoring.actions.period import return_sheet
from models.scoring.actions.sheets import submission
from models.scoring.tables import Appraisal, Exchange, Sheet
from models.shared.audit import Audit
from models.shared.dates import compute_working_day_end
from models.shared.messaging_tables import Letter
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER, SEEDED_AT
from tests.scoring.appraising.appraisal_helpers import DECLARED, PLACE, UNIT, closed, line, rows
from tests.scoring.appraising.outsiders import comes
from tests.scoring.period_changes.steps import (
    as_deputy,
    as_head,
    as_unit,
    november,
    read_sheet,
)
from tests.scoring.short_table_helpers import PLAIN, start_appraisal, start_scoring
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

WHY = "chưa có số liệu"
ACCEPT_SEVEN = "Công nhận 7 bảng đang chờ"
CHANGED = "Có bảng vừa thay đổi nên chưa công nhận bảng nào"


def list_told(stage):
    return sorted(sheet.id for sheet in stage.rows(Sheet) if sheet.appraised_at)


async def open_list(phone, way):
    await way.stage.later(seconds=5)
    await phone.tap_data(f"appraisal.show:{way.period_id}")


def adopt_plain_table(stage, size, **own):
    table = document_of(*((f"I.{number}", "points", 10, own) for number in range(1, size + 1)))
    stage.do(lambda s: import_criteria(s, CLUSTER, table, stage.clock(), adopted=True))


def add_units(stage, total):
    roster = read_cluster(SAMPLES / "clusters" / f"{CLUSTER}.yaml", translator("vi"))
    for number in range(len(roster["units"]), total):
        name = f"Xã số {number}"
        names = {"code": f"xa-{number}", "name": name, "short_name": name}
        roster["units"].append(roster["units"][0] | names)
        roster["people"].append({"unit": f"xa-{number}", "name": f"Lê {name}", "role": "leader"})
    stage.do(lambda session: import_cluster(session, roster, SEEDED_AT))


def close_scoring(stage, answers=None):
    way = PeriodDriver(stage)
    way.submit_all(answers)
    way.close()
    return way


async def close_in_zalo(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    way = close_scoring(stage, DECLARED)
    await notified(stage)
    return head, way


@pytest.mark.by_page_too
async def test_one_act_keeps_her_change_and_leaves_each_unit_its_days(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage, {PLACE: {**DECLARED[PLACE], "B.5": Answer(count=1)}})
    await open_list(head, way)
    assert "I.1.1" not in line(head, UNIT), "the unit has taken those points off itself"

    await head.tap(UNIT)
    await head.enter(f"I.1.1=85 vì {WHY}")
    await head.tap("Các bảng còn lại")
    assert "1.000 → 990" in line(head, UNIT)
    assert "đã sửa I.1.1 · thưởng B.5 +5" in line(head, UNIT)

    await head.tap(ACCEPT_SEVEN)
    until = compute_working_day_end(stage.clock(), 3)
    assert "Đã công nhận 7 bảng" in head.card
    assert "Bot không nhắn được cho" in head.card
    assert line(head, UNIT).endswith("đã gửi kết quả")
    assert head.card.count("đã thẩm định, cần tự báo đơn vị") == 6
    assert [sheet.explain_until for sheet in stage.rows(Sheet)].count(until) == 7
    assert read_sheet(way, "Cục Thuế").appraised_at is None
    assert rows(stage, way, "Cục Thuế") == {}
    assert (rows(stage, way)["I.1.1"].points, rows(stage, way)["I.1.1"].reason) == (85, WHY)
    assert len(rows(stage, way)) == 42

    await stage.later(seconds=5)
    assert sum("Đã thẩm định bảng" in text and WHY in text for text in unit.texts) == 1


async def test_the_act_stores_and_logs_what_agreeing_with_an_item_does(either_stage):
    stage = either_stage
    head = await stage.head()
    adopt_plain_table(stage, 2)
    way = close_scoring(stage)
    sheet_id = way.sheet_of(UNIT)
    as_head(way, appraisal.accept_item, sheet_id, "I.1", None)
    await open_list(head, way)
    await head.tap(ACCEPT_SEVEN)

    stored = stage.rows(Appraisal, sheet_id=sheet_id)
    logged = stage.rows(Audit, thing=f"sheet:{sheet_id}", verb="appraised")
    singly, together = (row.model_dump(exclude={"code", "at"}) for row in stored)
    assert singly == together
    singly, together = (row.model_dump(exclude={"id", "part", "at"}) for row in logged)
    assert singly == together


async def test_the_deputy_accepts_only_the_heads_sheet(stage):
    way = start_appraisal(stage)
    deputy = await stage.joins("Quản lý thị trường")
    await open_list(deputy, way)
    await deputy.tap("Công nhận 1 bảng đang chờ")

    assert list_told(stage) == [way.sheet_of("Cục Thuế")]


async def test_an_outside_body_is_awaited(stage):
    head = await stage.head()
    way = start_appraisal(stage)
    guest = await comes(stage, PLAIN)
    await open_list(guest, way)
    assert not [label for label in guest.buttons if "Công nhận" in label]

    await guest.tap_data(f"appraisal.whole:{way.sheet_id}")
    await guest.tap("Công nhận")
    await open_list(head, way)
    assert "Sở Tài chính" in line(head, UNIT)

    await head.tap(ACCEPT_SEVEN)
    assert "Còn 6 bảng chờ cơ quan ngoài cụm" in head.card
    assert list_told(stage) == [way.sheet_id]
    assert [row.sheet_id for row in stage.rows(Appraisal, code=PLAIN)] == [way.sheet_id]


async def test_cross_scores_are_neither_listed_nor_accepted(stage):
    head, way = await closed(stage)
    raters = [place for place in range(8) if place != PLACE]
    way.cross_score(given={(rater, PLACE): {"B.4": ("5", WHY)} for rater in raters})
    await open_list(head, way)
    assert line(head, UNIT).endswith(": 995")

    await head.tap(ACCEPT_SEVEN)
    assert rows(stage, way)["B.4"].points == 0


async def test_a_sheet_that_is_only_a_total_says_so(stage):
    head = await stage.head()
    way = start_scoring(stage)
    way.submit_all(but=(way.place,))
    way.enter(Tổng=77)
    way.close()
    await open_list(head, way)
    assert "77 · chỉ có điểm tổng" in head.card

    await head.tap(ACCEPT_SEVEN)
    assert [row.points for row in stage.rows(Appraisal, sheet_id=way.sheet_id)] == [77]
    assert len(list_told(stage)) == 7


async def test_missing_evidence_is_counted(stage):
    head = await stage.head()
    adopt_plain_table(stage, 2, evidence_required=True, evidence=["pdf"])
    await open_list(head, close_scoring(stage))

    assert "2 mục thiếu minh chứng" in line(head, UNIT)


def resubmit(way):
    as_head(way, return_sheet, way.sheet_of(UNIT), WHY, november(30, 17))
    as_unit(way, submission.submit_sheet, way.sheet_of(UNIT))


def change_as_colleague(way):
    deputy_id = way.stage.do(lambda session: way.deputy(session).seat.unit_id)
    as_head(way, appraisal.appoint_appraiser, way.period_id, deputy_id)
    as_deputy(way, appraisal.change_item, way.sheet_of(UNIT), "I.1.1", "80", WHY, None)


@pytest.mark.parametrize("change", [resubmit, change_as_colleague])
async def test_a_sheet_that_has_changed_since_the_list_is_shown_first(stage, change):
    head, way = await close_in_zalo(stage)
    await head.send("thẩm định")
    stage.clock.advance(timedelta(minutes=1))
    change(way)

    reply = await head.send("DUYỆT HẾT")
    assert CHANGED in reply
    assert list_told(stage) == []

    await head.choose(ACCEPT_SEVEN)
    assert len(list_told(stage)) == 7


async def test_only_the_whole_verb_accepts_and_only_once(stage):
    head, _ = await close_in_zalo(stage)
    await head.send("thẩm định")
    for text in ("DUYỆT", "duyệt 2", "chốt", "ok", "duyệt hết?"):
        await head.send(text)
        await head.send("thẩm định")
    assert stage.rows(Appraisal) == []

    await head.send("duyệt hết ạ")
    letters = len(stage.rows(Letter, kind="appraised"))
    assert "Bot đã báo như trên" in await head.send("DUYỆT HẾT")
    assert len(list_told(stage)) == 7
    assert len(stage.rows(Letter, kind="appraised")) == letters


async def test_a_second_press_changes_nothing(stage):
    head, way = await closed(stage)
    await open_list(head, way)
    act = head.data(ACCEPT_SEVEN)
    await head.tap_data(act)
    told = [sheet.appraised_at for sheet in stage.rows(Sheet)]
    await stage.later(days=1)
    await head.tap_data(act)

    assert [sheet.appraised_at for sheet in stage.rows(Sheet)] == told
    assert len(stage.rows(Audit, verb="told")) == 7


async def test_unsaved_points_are_not_passed_over(stage):
    head, way = await close_in_zalo(stage)
    await head.send(f"Hải quan I.1.1=85 vì {WHY}")
    await head.send("menu")
    await head.choose("Thẩm định")
    assert "Chưa lưu điểm mục I.1.1" in await head.send("DUYỆT HẾT")
    assert list_told(stage) == []

    await head.choose("lưu")
    await head.choose("Các bảng còn lại")
    await head.choose(ACCEPT_SEVEN)
    assert rows(stage, way)["I.1.1"].points == 85
    assert len(list_told(stage)) == 7


@pytest.mark.by_page_too
async def test_of_thirty_units_only_the_page_on_screen_is_accepted(stage):
    head = await stage.head()
    add_units(stage, 30)
    adopt_plain_table(stage, 1)
    way = close_scoring(stage)
    sheets = [sheet.id for sheet in stage.do(way.sheets)]
    await open_list(head, way)
    await head.tap("▶")
    await head.tap("Công nhận 12 bảng ở trang này")
    assert list_told(stage) == sheets[12:24]

    await head.tap("Công nhận 11 bảng ở trang này")
    await head.tap("Công nhận 6 bảng đang chờ")
    assert {*sheets} - {*list_told(stage)} == {way.sheet_of("Cục Thuế")}


async def test_in_zalo_a_repeated_verb_does_not_accept_the_next_page(stage):
    add_units(stage, 30)
    adopt_plain_table(stage, 1)
    (head,) = await join_without_page(stage, "Cục Thuế")
    close_scoring(stage)
    await notified(stage)
    await head.send("thẩm định")
    await head.send("DUYỆT HẾT")
    await head.send("DUYỆT HẾT")
    assert len(list_told(stage)) == 11

    await head.send("DUYỆT HẾT 2")
    assert len(list_told(stage)) == 23

    example = re.search("nhắn như: (.+)…", head.last)[1]
    reply = await head.send(example + WHY)
    assert "Xã số 24" in reply
    assert f"Sẽ công nhận: 9 · {WHY}" in reply


async def test_a_figure_opens_its_sheet_where_the_verb_only_leads_to_the_list(stage):
    head, _ = await close_in_zalo(stage)
    assert (await head.send("thẩm định")).count(UNIT) == 1
    assert (await head.send("4")).startswith(UNIT)

    await head.send(f"I.1.1=85 vì {WHY}")
    await head.send("LƯU")
    reply = await head.send("DUYỆT HẾT")
    print(reply)
    assert f"4. {UNIT}: 995 → 985" in reply
    assert list_told(stage) == []


async def test_the_list_and_the_act_need_no_statement_per_item(stage):
    head = await stage.head()
    adopt_plain_table(stage, 120)
    way = close_scoring(stage)
    await stage.later(seconds=30)
    statements = []
    event.listen(stage.database.engine, "before_cursor_execute", lambda *x: statements.append(x[2]))
    await head.tap_data(f"appraisal.show:{way.period_id}")
    await head.tap(ACCEPT_SEVEN)

    assert len(stage.rows(Appraisal)) == 7 * 120
    assert len(statements) < 7 * 120


async def test_seven_sheets_a_change_and_an_explanation_take_eight_messages(stage):
    head, way = await close_in_zalo(stage)
    start = len(head.messages)
    await head.send("MENU")
    await head.choose("Thẩm định")
    await head.send(f"{UNIT} mục I.1.1 còn 85 điểm vì {WHY}")
    await head.send("LƯU")
    await head.choose("Các bảng còn lại")
    assert f"4. {UNIT}: 995 → 985 · đã sửa I.1.1" in head.last

    await head.send("DUYỆT HẾT")
    await stage.later(days=1)
    as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "I.1.1", "Đã gửi số liệu")
    await notified(stage)
    assert "Đã gửi số liệu" in head.last

    await head.send("90 vì đã bổ sung số liệu")
    await head.send("GỬI")
    assert sum(message.mine for message in head.messages[start:]) == 8
    assert [exchange.accepted for exchange in stage.rows(Exchange)] == [True]
    assert rows(stage, way)["I.1.1"].points == 90
    assert len(list_told(stage)) == 7
