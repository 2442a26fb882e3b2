"""Sheets entered on a unit's behalf: rights, lateness, the unit's own data, totals, papers."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook

from models.criteria.rules.answers import Answer
from models.people.refusals import NotForYou
from models.people.tables import Office, OfficeTerm
from models.scoring.actions import appraisal, explanations
from models.scoring.actions.score_table import review
from models.scoring.actions.sheets import proxy, submission
from models.scoring.actions.sheets import sheet as sheet_act
from models.scoring.queries.sheets.sheet import load_own_sheet_details
from models.scoring.refusals import (
    EnteredByProxy,
    ExplanationsWaiting,
    NotYourUnit,
    ObjectionsWaiting,
    ProxyChanged,
    ProxyForOwnUnit,
    ReceivedDayNeeded,
    UnitSubmittedItself,
    WrongStage,
)
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import (
    Appraisal,
    Entry,
    Evidence,
    Exchange,
    ProxySheet,
    Sheet,
    SheetFile,
    Submission,
)
from tests.documents import sample_files
from tests.documents.papers import text_of
from tests.scoring.appraising.outsiders import comes
from tests.scoring.one_moment_helpers import together
from tests.scoring.period_changes.steps import as_head
from tests.scoring.sheets.proxy_helpers import UNIT, Absent
from tests.scoring.sheets.workbooks import WorkbookEditor

WHY = "theo biên bản kiểm tra của khối"


@pytest.mark.in_ci
async def test_only_an_office_enters_and_only_the_unit_confirms(either_stage):
    way = Absent(either_stage)
    with pytest.raises(NotForYou):
        way.do(way.deputy, proxy.enter_sheet, way.paper(), 0)
    way.enter()
    with pytest.raises(ProxyChanged):
        way.enter()
    with pytest.raises(NotForYou):
        way.do(way.unit, proxy.remove_entry, 1)
    for action in ((proxy.confirm_entry, 1), (proxy.begin_replacing,), (proxy.keep_entry,)):
        with pytest.raises(NotYourUnit):
            way.do(way.head, *action)
    with pytest.raises(EnteredByProxy):
        way.do(way.unit, submission.withdraw_sheet)
    way.do(way.unit, proxy.confirm_entry, 1)
    assert either_stage.rows(ProxySheet)[0].confirmed_by

    way.enter(1, I=500)
    with pytest.raises(ProxyChanged):
        way.do(way.unit, proxy.confirm_entry, 1)
    way.sheet_id = way.sheet_of("Cục Thuế")
    with pytest.raises(ProxyForOwnUnit):
        way.enter()

    assert [
        (proxy_sheet.number, proxy_sheet.confirmed_by)
        for proxy_sheet in either_stage.rows(ProxySheet)
    ] == [(2, None)]


async def test_a_sheet_that_the_unit_submits_first_is_not_overwritten(stage):
    way = Absent(stage)
    head = await way.type_in("950")
    way.do(way.unit, sheet_act.record_answer, "I.1.1", "77", None)
    way.do(way.unit, submission.submit_sheet)
    await head.tap("Lưu")

    assert (way.sheet.points, stage.rows(ProxySheet)) == (77, [])


@pytest.mark.parametrize("unit_first", [True, False])
async def test_unit_and_head_at_one_moment(postgresql_stage, unit_first):
    way = Absent(postgresql_stage)
    way.do(way.unit, sheet_act.record_answer, "I.1.1", "77", None)
    both = [
        way.work(way.unit, submission.submit_sheet),
        way.work(way.head, proxy.enter_sheet, way.paper(), 0),
    ]

    second = together(way.stage, *(both if unit_first else both[::-1]))

    assert isinstance(second, UnitSubmittedItself if unit_first else EnteredByProxy)
    assert [row.points for row in way.stage.rows(Submission)] == [77 if unit_first else 950]
    assert [entry.answer for entry in way.stage.rows(Entry)] == [{"actual": "77.0"}]


async def test_the_units_draft_is_not_shown_and_comes_back_when_the_entry_is_removed(stage):
    way, unit = Absent(stage), await stage.joins(UNIT)
    way.do(way.unit, sheet_act.record_answer, "I.1.1", "77", None)
    await unit.tap_data(f"sheet.item:{way.sheet_id}:1")
    await unit.send_file("nhap.pdf", sample_files.pdf())
    head = await way.type_in("I.1.3=60")
    await head.tap("Lưu 60")

    assert "nhập thay" in unit.text

    await head.tap_data(f"evidence.send:{stage.rows(Evidence)[0].id}")
    await head.tap_data(f"evidence.all:{way.sheet_id}:1")
    await head.tap_data(f"board.sheet:{way.sheet_id}:0")

    assert "77" not in head.card
    assert not head.files

    await head.tap_data(f"proxy.drop:{way.sheet_id}")
    await head.tap("Xóa bản nhập thay")

    assert (way.sheet.state, way.sheet.points) == ("draft", 77)
    assert "Đã xóa bản nhập thay" in unit.text


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_the_entry_counts_until_the_unit_submits_its_replacement(stage):
    way = Absent(stage)
    head = await way.type_in("I.1.1=90\nI.1.3=60")
    await head.tap("Lưu")
    await stage.later(days=30)
    way.close()
    way.do(way.head, appraisal.agree_rest, "")
    unit = await stage.joins(UNIT)
    await unit.tap_data(f"sheet.show:{way.sheet_id}")
    await unit.tap("Tự chấm và nộp lại")
    await unit.send("I.1.1=95")

    assert way.sheet.points == way.standing.final == 150

    await unit.tap_data(f"sheet.check:{way.sheet_id}")
    await unit.tap("📤")

    assert (way.standing.final, way.sheet.late_days, stage.rows(ProxySheet)) == (155, 0, [])
    assert any("thay cho bản nhập thay" in text for text in head.texts)


@pytest.mark.parametrize("typed", ["20", "III.3.2=20"])
@pytest.mark.parametrize(("day", "late"), [("23/11", 0), ("25/11/2026", 2)])
async def test_the_day_received_decides_lateness(stage, typed, day, late):
    way = Absent(stage)
    await stage.later(days=56)
    head = await way.type_in(typed)
    await head.tap("ngày nhận")
    for wrong, reply in (
        ("20/01", "Ngày 20/01/2027 chưa đến"),
        ("31/11", "Không có ngày “31/11”"),
        ("20/11/2025", "đến hôm nay"),
    ):
        await head.send(wrong)
        assert reply in head.card
    await head.send(day)
    await head.tap("Lưu")

    assert way.sheet.late_days == late
    assert way.sheet.points == way.standing.final == 20 - late * stage.period().late_per_day


@pytest.mark.parametrize("typed", ["20", "III.3.2=20"])
async def test_an_extension_clears_a_sheet_that_was_received_late(stage, typed):
    way = Absent(stage)
    await stage.later(days=16)
    head = await way.type_in(typed)
    await head.tap("Lưu")
    assert (way.sheet.late_days, way.sheet.points) == (2, 17)

    await head.send("gia hạn nộp đến 30/11")
    await head.tap("Tất cả đơn vị")
    await head.tap(head.buttons[0])

    (receipt,) = stage.rows(Submission, sheet_id=way.sheet.id)
    assert way.sheet.late_days == 0
    assert way.sheet.points == way.standing.final == receipt.points == 20


async def test_our_workbook_gives_results_and_needs_no_uploaded_evidence(stage):
    way, head = Absent(stage), await stage.head()
    way.do(way.unit, sheet_act.record_answer, "I.1.3", "77", None)
    await head.tap_data(f"proxy.show:{way.sheet_id}")
    await head.tap("mẫu Excel")
    book = WorkbookEditor(head.files[-1][1], way.do(way.unit, load_own_sheet_details))
    book.write("I.1.1", 90)
    book.write("B.1", 1)
    await head.send_file("bang.xlsx", book.save())
    await head.tap("Lưu")

    assert stage.rows(ProxySheet)[0].answers == {"I.1.1": {"actual": "90"}, "B.1": {"count": 1}}
    assert way.standing.points["B.1"] > 0


@pytest.mark.parametrize(
    ("typed", "code", "final"),
    [
        ("1020", WHOLE, 50),
        ("I=570; II=190; III=180; B=10; T=-5", "I", 425),
        ("I.1.1=90; I.1.2=55; II=190", "I.1.1", 295),
    ],
)
async def test_an_entry_is_appraised_agreed_and_named_on_every_paper(stage, typed, code, final):
    way, body = Absent(stage), await comes(stage, "II.1")
    way.submit_all(but=[way.place])
    head = await way.type_in(typed)
    await head.tap("Lưu")
    name, sheet, period = stage.do(way.head).name, way.sheet_id, way.period_id
    way.close()
    way.cross_score()
    for route in (f"appraisal.sheet:{sheet}", f"appraisal.whole:{sheet}"):
        await body.tap_data(route)
        assert "190" not in body.card
        assert "tự chấm 0 điểm" not in body.card
        await head.tap_data(route)
        assert f"{name} nhập thay" in head.card
    way.appraise_all({way.place: {code: ("60", WHY)}}, parts=("", "II"))
    way.open()
    way.do(way.head, review.record_agreed_points, code, "50", WHY)
    await stage.later(days=7)
    way.agree()

    assert way.standing.final == final
    assert "II.1.1" not in way.standing.points
    with pytest.raises(WrongStage):
        way.enter(1)
    for route in (
        f"board.show:{period}",
        f"board.sheet:{sheet}:0",
        f"ranking.show:{period}:9",
        f"ranking.unit:{sheet}:0",
        f"ranking.item:{sheet}:1",
    ):
        await head.tap_data(route)
        assert f"{name} nhập thay" in head.card
    unit = await stage.joins(UNIT)
    for route in (f"ranking.pdf:{period}", f"sheet.paper:{sheet}"):
        await unit.tap_data(route)
        assert f"{name} nhập thay" in " ".join(text_of(unit.files[-1][1]).split())
    for route in (f"ranking.excel:{period}", f"workbook.get:{sheet}"):
        await unit.tap_data(route)
        page = load_workbook(BytesIO(unit.files[-1][1])).worksheets[0]
        assert f"{name} nhập thay" in str(list(page.values))
    assert len(unit.files) == 4


@pytest.mark.parametrize(
    ("typed", "note"),
    [
        ("1020", "Nhập điểm tổng thay cho điểm từng mục."),
        ("I=570; II=190; III=180; B=10; T=-5", "Nhập điểm tổng thay cho điểm từng mục."),
        ("I.1.1=90; I.1.2=55; II=190", "Riêng phần II chỉ nhập điểm tổng."),
    ],
)
async def test_only_the_parts_entered_as_totals_are_said_to_be(stage, typed, note):
    way = Absent(stage)
    head = await way.type_in(typed)
    await head.tap("Lưu")
    await head.tap_data(f"board.sheet:{way.sheet_id}:0")

    assert note in head.card
    assert head.card.lower().count("nhập điểm tổng") == 1


@pytest.mark.in_ci
async def test_an_entry_into_the_open_table_is_a_new_version_and_keeps_objections(stage):
    way = Absent(stage)
    await stage.later(days=30)
    way.close()
    way.open()
    way.enter(I=500, II=150, III=150)
    way.do(way.head, review.record_agreed_points, "I", "400", WHY)
    way.do(way.head, review.record_agreed_points, "II", "100", WHY)
    way.do(way.unit, review.object_to, "III", WHY)
    way.enter(1, I=550, II=150, III=150)

    assert [way.standing.points[code] for code in ("I", "II")] == [550, 100]
    assert (stage.rows(Appraisal, code="I")[0].points, stage.period().version) == (550, 5)
    with pytest.raises(ObjectionsWaiting):
        way.do(way.head, proxy.remove_entry, 2)
    with pytest.raises(WrongStage):
        way.do(way.unit, proxy.begin_replacing)


def appoint_secretary(way, unit_name):
    """Make a unit the secretary, and return its id."""
    stage = way.stage
    unit_id = stage.rows(Sheet, id=way.sheet_of(unit_name))[0].unit_id
    term = stage.rows(OfficeTerm, cluster_id=stage.period().cluster_id)[0].model_dump(
        exclude={"id"}
    )
    stage.do(lambda s: s.add(OfficeTerm(**term | {"unit_id": unit_id, "office": Office.SECRETARY})))
    return unit_id


async def test_the_secretary_enters_and_the_head_is_told(stage):
    way, head = Absent(stage), await stage.head()
    appoint_secretary(way, "Kho bạc")
    secretary = await stage.joins("Kho bạc")
    await secretary.tap_data(f"board.show:{way.period_id}")
    await secretary.tap("Nhập thay")
    await secretary.tap(UNIT)
    await secretary.send("950")
    await secretary.send_photo(sample_files.picture())
    save = secretary.data("Lưu")
    for _ in range(2):
        await secretary.tap_data(save)

    assert [row.points for row in stage.rows(Submission)] == [950]
    assert len(stage.rows(SheetFile)) == 1
    assert "nhập thay" in head.text


@pytest.mark.in_ci
async def test_a_bare_total_decides_no_tie(stage):
    way = Absent(stage)
    way.submit_all(but=[way.place])
    way.enter()
    way.close()
    way.enter(1, **{WHOLE: stage.do(way.sheets)[0].points})

    assert (way.standing.rank, way.standing.tied, way.standing.decided_by) == (1, True, "")


@pytest.mark.parametrize("route", ["timer.show:{}:sheets", "agreeing.close:{}"])
async def test_entering_is_offered_before_units_are_left_out(stage, route):
    way, head = Absent(stage), await stage.head()
    way.submit_all(but=[way.place])
    await stage.settle()
    await head.tap_data(route.format(way.period_id))

    assert head.buttons[0] == "✍️ Nhập thay đơn vị (1 chưa nộp)"

    way.enter()
    await head.tap_data(route.format(way.period_id))

    assert "Nhập thay" not in str(head.buttons)


@pytest.mark.in_ci
def test_a_replacement_keeps_the_late_days_of_the_entry(flat):
    way = Absent(flat)
    flat.clock.advance(timedelta(days=16))
    way.enter()
    flat.clock.advance(timedelta(days=5))
    way.do(way.unit, proxy.begin_replacing)
    way.do(way.unit, sheet_act.record_answer, "III.3.2", "20 điểm", None)
    way.do(way.unit, submission.submit_sheet)

    assert [row.late_days for row in flat.rows(Submission)] == [2, 2]
    assert (way.sheet.late_days, way.sheet.points, way.standing.final) == (2, 17, 17)


@pytest.mark.in_ci
def test_lateness_counts_to_a_day_received_between_new_year_and_today(flat):
    way = Absent(flat)
    flat.clock.advance(timedelta(days=20))
    paper = way.paper()
    for day in (date(2025, 12, 31), paper.on + timedelta(days=1)):
        with pytest.raises(ReceivedDayNeeded):
            way.do(way.head, proxy.enter_sheet, replace(paper, on=day), 0)

    way.do(way.head, proxy.enter_sheet, replace(paper, on=date(2026, 11, 25)), 0)

    assert (way.sheet.late_days, way.sheet.points) == (2, 947)


@pytest.mark.in_ci
def test_replacing_does_not_overwrite_the_units_draft(flat):
    way = Absent(flat)
    way.do(way.unit, sheet_act.record_answer, "I.1.1", "77", None)
    way.enter(**{"I.1.1": 90, "I.1.3": 60})
    way.do(way.unit, proxy.begin_replacing)
    way.do(way.unit, submission.submit_sheet)

    assert way.sheet.points == 77


@pytest.mark.in_ci
def test_an_empty_draft_takes_over_neither_totals_nor_points_of_compared_items(flat):
    way = Absent(flat)
    paper = way.paper(**{"I.1.1": 90, "II": 190})
    answers = {**paper.answers, "I.1.2": Answer(points=Decimal(30))}
    way.do(way.head, proxy.enter_sheet, replace(paper, answers=answers), 0)
    way.do(way.unit, proxy.begin_replacing)

    assert [entry.code for entry in flat.rows(Entry)] == ["I.1.1"]


@pytest.mark.in_ci
def test_only_an_appraisers_entry_into_the_open_table_counts_as_appraised(flat):
    way = Absent(flat)
    unit_id = appoint_secretary(way, "Kho bạc")
    flat.clock.advance(timedelta(days=30))
    way.close()
    way.open()
    way.do(lambda session: way.actors(session)[unit_id], proxy.enter_sheet, way.paper(), 0)
    assert flat.rows(Appraisal) == []

    way.enter(1)

    assert [row.points for row in flat.rows(Appraisal, code=WHOLE)] == [950]


@pytest.mark.in_ci
def test_an_entry_is_removed_only_after_its_explanation_is_answered(flat):
    way = Absent(flat)
    way.enter()
    flat.clock.advance(timedelta(days=30))
    way.close()
    way.appraise_all({way.place: {WHOLE: ("900", WHY)}})
    way.do(way.unit, explanations.explain_item, WHOLE, WHY)
    with pytest.raises(ExplanationsWaiting):
        way.do(way.head, proxy.remove_entry, 1)

    as_head(way, explanations.answer_explanation, flat.rows(Exchange)[0].id, "", WHY)
    way.do(way.head, proxy.remove_entry, 1)

    assert (way.sheet.state, flat.rows(Exchange)) == ("draft", [])
