"""Talks about handing in: check list, receipt, withdrawing, lateness, being returned."""

import json

import pytest
from sqlmodel import select

from bot.files.import_export import SAMPLES, import_criteria, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.tables import CriteriaSet, SetState
from models.people.tables import Role
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.tables import Sheet, SheetState, Submission
from models.shared.messaging_tables import Letter
from tests.databases import CLUSTER
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to, sheet_of
from tests.scoring.sheets.submission_helpers import (
    SUBMIT,
    presses,
    state_of,
    submissions,
    submits,
    to_check,
)


async def test_the_check_list_names_what_is_missing_and_says_that_it_counts_0(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await to_check(phone)

    assert "1/32 mục" in phone.card
    assert "31 mục chưa chấm, sẽ tính 0 điểm" in phone.card
    assert "I.1.2, I.1.3, I.1.4, I.2.1, …" in phone.card
    assert "Chưa đủ điểm · I.1.1 (95/100)" in phone.card
    assert "Điểm thưởng, điểm trừ · chưa khai" in phone.card

    await phone.tap("Điểm thưởng")

    assert "B.1" in " ".join(phone.buttons)

    await to_check(phone)

    await phone.tap("Bổ sung I.1.2")

    assert "I.1.2 · tối đa" in phone.card


async def test_the_check_names_a_deduction_and_leads_to_it(stage):
    phone = await at_item(stage, 1)
    await phone.send("I.1.1=100%\nT.3=1 lần")
    await to_check(phone)
    assert "Điểm trừ · T.3 (−10)" in phone.card

    await phone.tap("Điểm trừ")
    assert "T.3" in " ".join(phone.buttons)


async def test_the_check_calls_an_item_that_was_not_assigned_neither_short_nor_full(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await go_to(phone, 6)
    await phone.tap("Không giao")
    await to_check(phone)

    assert "Chưa đủ điểm · I.1.1 (95/100)" in phone.card


async def test_an_item_of_a_submitted_sheet_offers_the_withdrawal(stage):
    phone = await submits(stage)
    await phone.tap_data(f"sheet.item:{sheet_of(phone)}:1")
    await phone.tap("Rút lại để chỉnh sửa")
    await phone.tap("Rút lại")

    assert state_of(stage, phone) is SheetState.DRAFT


@pytest.mark.by_page_too
async def test_everyone_of_the_unit_gets_the_receipt_once(stage):
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    phone = await submits(stage)
    receipt = submissions(stage, phone)[0].receipt

    for member in (phone, colleague):
        (text,) = [text for text in member.texts if f"Mã tiếp nhận: {receipt}" in text]
        assert "08:30 ngày 09/11/2026" in text
        assert "95 điểm tự chấm" in text
        assert "31 mục tính 0 điểm" in text


@pytest.mark.telegram
async def test_the_receipt_has_six_lines_however_much_is_amiss(stage):
    phone = await at_item(stage, 1)
    await phone.send("I.1.1=95\nB.4=2 lần")
    await stage.later(days=17)
    await to_check(phone)
    await phone.tap(SUBMIT)
    (row,) = submissions(stage, phone)
    title, state, total, number, zeros, owed = filter(None, phone.card.splitlines())

    assert title == "Tổng kết năm 2026 · Cục Hải quan Thanh Hóa"
    assert state == "⏳ Đã nộp, chậm 3 ngày, trừ 4,5 điểm · 08:30 ngày 26/11/2026"
    assert total == "95 điểm tự chấm"
    assert number.startswith(f"Mã tiếp nhận: {row.receipt} · ")
    assert zeros == "⚠️ 32 mục tính 0 điểm · 31 chưa chấm, 1 thiếu minh chứng"
    assert owed == "⚠️ Còn thiếu: Báo cáo tổng kết năm 2026; Bản đã ký"


@pytest.mark.parametrize(("meant", "is_named"), [("950%", True), ("95%", False)])
async def test_the_check_names_an_answer_that_is_still_implausible(stage, meant, is_named):
    phone = await at_item(stage, 1)
    await phone.send("950")
    await phone.tap(meant)
    await to_check(phone)

    assert ("Số liệu bất thường: I.1.1 (950%)" in phone.card) is is_named
    assert ("⚠️ Xem lại I.1.1" in phone.buttons) is is_named


async def test_a_stranger_to_the_unit_gets_no_receipt_and_may_not_submit(stage):
    other = await stage.joins("Kho bạc")
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await presses(other, f"sheet.submit:{sheet_of(phone)}")

    assert "của đơn vị khác" in other.card

    await to_check(phone)
    await phone.tap(SUBMIT)

    assert not any("Mã tiếp nhận" in text for text in other.texts)


async def test_submitting_twice_gives_the_same_receipt(either_stage):
    phone = await at_item(either_stage, 1)
    await phone.tap("95%")
    await to_check(phone)
    data = phone.data(SUBMIT)
    await phone.tap(SUBMIT)
    await presses(phone, data)

    assert phone.card.startswith("Tổng kết năm 2026")
    assert len(submissions(either_stage, phone)) == 1
    assert not either_stage.rows(Letter, kind="receipt")


@pytest.mark.race
async def test_two_of_a_unit_who_submit_at_once_make_one_submission(either_stage):
    phone = await at_item(either_stage, 1)
    colleague = await either_stage.joins("Cục Hải quan", Role.OFFICER)
    await phone.tap("95%")
    for member in (phone, colleague):
        await to_check(member)
    for member in (phone, colleague):
        await member.tap(SUBMIT, settle=False)
    await either_stage.settle()

    assert len(submissions(either_stage, phone)) == 1


async def test_an_empty_sheet_is_refused(stage):
    phone = await at_item(stage, 1)
    await to_check(phone)
    assert SUBMIT not in phone.buttons

    sheet_id = phone.data("Xem lại cả bảng").split(":")[1]
    await phone.tap_data(f"sheet.submit:{sheet_id}:0")  # an older message still has the button

    assert "Chưa chấm điểm nội dung nào" in phone.card
    assert not submissions(stage, phone)
    assert state_of(stage, phone) == SheetState.DRAFT


async def test_a_full_sheet_that_is_not_handed_in_is_not_finished(stage):
    head = await stage.head()
    phone = await at_item(stage, 1)
    await phone.tap("95%")

    def fill(session):
        sheet = session.get_one(Sheet, sheet_of(phone))
        sheet.answered = sheet.countable

    stage.do(fill)
    await phone.send("/start")

    assert "Đã chấm đủ, CHƯA NỘP." in phone.card
    assert phone.buttons[0] == "Kiểm tra và nộp"

    await head.send("/start")
    await head.seeks("Bảng theo dõi tiến độ")

    assert "chưa nộp · 32/32 mục" in head.card


async def test_a_sheet_can_be_withdrawn_until_the_deadline_and_not_after(stage):
    phone = await submits(stage)
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    await phone.send("/start")
    await phone.tap("Xem bảng đã nộp")
    await phone.tap("Rút lại để chỉnh sửa")

    assert "tính là chưa nộp" in phone.card

    data = phone.data("↩️ Rút lại")
    await phone.tap("↩️ Rút lại")

    assert state_of(stage, phone) == SheetState.DRAFT
    assert submissions(stage, phone)[0].withdrawn_at is not None
    assert any("đã rút lại bảng tự chấm điểm" in text for text in colleague.texts)

    await presses(phone, data)

    assert "hiện chưa nộp" in phone.card

    await to_check(phone)
    await phone.tap(SUBMIT)
    await stage.later(days=15)
    await presses(phone, data)

    assert "quá hạn nộp 23:59 ngày 23/11/2026" in phone.card
    assert state_of(stage, phone) == SheetState.SUBMITTED
    assert [row.number for row in submissions(stage, phone)] == [1, 2]

    await go_to_submitted(phone)

    assert "Rút lại để chỉnh sửa" not in phone.buttons


async def test_a_submitted_sheet_is_not_edited(stage):
    phone = await at_item(stage, 1)
    data = phone.data("80%")
    await phone.tap("95%")
    await to_check(phone)
    await phone.tap(SUBMIT)
    await presses(phone, data)

    assert "Đồng chí rút lại trước khi chỉnh sửa" in phone.card
    assert entries(stage, phone)["I.1.1"].answer["actual"].startswith("95")

    await go_to_submitted(phone)
    await phone.send("I.1.1=80")

    assert entries(stage, phone)["I.1.1"].version == 1


async def go_to_submitted(phone):
    await phone.send("/start")
    await phone.tap("Xem bảng đã nộp")


async def test_a_late_sheet_is_marked_with_days_and_points(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await stage.later(days=17)
    await go_to(phone, 39)
    await to_check(phone)

    assert "Chậm 3 ngày so với hạn nộp, bị trừ 4,5 điểm" in phone.card
    assert phone.data("⚠️ Xin gia hạn") == f"extension.ask:{sheet_of(phone)}"

    await phone.tap(SUBMIT)
    row = submissions(stage, phone)[0]

    assert (row.late_days, str(row.late_points)) == (3, "4.50")
    assert "Rút lại để chỉnh sửa" not in phone.buttons


def get_lateness_item(stage):
    period = stage.period()
    return [*stage.do(lambda session: load_period_criteria(session, period)).items].index(
        "III.3.2"
    ) + 1


async def test_an_extension_clears_the_unit_that_handed_in_before_it(either_stage):
    stage = either_stage
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await stage.later(days=17)
    await go_to(phone, get_lateness_item(stage))
    await phone.tap(phone.buttons[0])
    await to_check(phone)
    await phone.tap(SUBMIT)
    (late,) = submissions(stage, phone)
    assert (late.late_days, late.points) == (3, 110.5)

    head = await stage.head()
    await head.send("gia hạn nộp đến 30/11")
    await head.tap("Tất cả đơn vị")
    await head.tap(head.buttons[0])
    await go_to_submitted(phone)

    (timely,) = submissions(stage, phone)
    (sheet,) = stage.rows(Sheet, id=sheet_of(phone))
    assert (timely.receipt, timely.late_days, timely.late_points) == (late.receipt, 0, 0)
    assert (sheet.late_days, sheet.points, timely.points) == (0, 115, 115)
    assert "chậm" not in phone.card.lower()


async def test_a_table_without_a_lateness_rule_takes_no_points(stage):
    table = read_criteria(SAMPLES / "criteria" / "co-quan-trung-uong.yaml", translator("vi"))
    bare = json.loads(json.dumps(table, default=str).replace(', "auto_from": "submission_log"', ""))
    stage.do(lambda session: import_criteria(session, CLUSTER, bare, stage.clock(), adopted=True))
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await stage.later(days=17)
    await to_check(phone)

    assert "Chậm 3 ngày so với hạn nộp." in phone.card
    assert "bị trừ" not in phone.card

    await phone.tap(SUBMIT)
    row = submissions(stage, phone)[0]

    assert (row.late_days, row.late_points, row.points) == (3, 0, 95)


async def test_after_the_grace_nothing_is_accepted(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await to_check(phone)
    data, sheet_id = phone.data(SUBMIT), sheet_of(phone)
    await stage.later(days=25)
    await presses(phone, data)

    assert "Đã ngừng tiếp nhận" in phone.card
    assert "23:59 ngày 03/12/2026" in phone.card
    assert not stage.rows(Submission, sheet_id=sheet_id)

    await phone.send("/tucham")

    assert "Đã hết thời gian nộp" in phone.card
    assert "📤" not in " ".join(phone.buttons)


async def test_the_first_submission_freezes_the_criteria_table(stage):
    def sets(session):
        return session.exec(select(CriteriaSet).where(CriteriaSet.cluster_id == 1)).all()

    await at_item(stage, 1)

    assert [row.state for row in stage.do(sets)] == [SetState.ADOPTED]

    await submits(stage, "Kho bạc")

    assert [row.state for row in stage.do(sets)] == [SetState.FROZEN]


async def test_a_submission_keeps_a_copy_of_the_entries(stage):
    phone = await submits(stage)
    await go_to_submitted(phone)
    await phone.tap("Rút lại để chỉnh sửa")
    await phone.tap("↩️ Rút lại")
    await go_to(phone, 1)
    await phone.send("50")
    kept = json.loads(submissions(stage, phone)[0].entries)

    assert kept["I.1.1"]["answer"]["actual"].startswith("95")
    assert kept["I.1.1"]["points"].startswith("95")


async def test_the_total_says_which_points_are_still_to_be_computed(stage):
    phone = await at_item(stage, 1)
    await phone.send("I.1.1=95\nI.1.2=120/100\nI.1.4=110/100")
    await phone.tap("Kiểm tra và nộp")

    assert phone.points == "95"
    assert "Chưa gồm 2 mục so với toàn cụm (tối đa 90 điểm)" in phone.card
