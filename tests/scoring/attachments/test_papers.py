"""The papers that go with a sheet: one line and state each, one report, a fresh signature."""

import pytest

from models.people.actions.features import set_features
from models.people.rules.features import Feature
from models.people.tables import Role
from models.reports.tables import UnitReport
from models.scoring.rules.sheet_papers import names_report, names_sheet
from models.scoring.tables import SheetFile
from tests.documents.sample_files import pdf, picture
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item, sheet_of
from tests.scoring.sheets.submission_helpers import SUBMIT, presses, submits, to_check
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year
from tests.zalo.zalo_chat_helpers import at_first_item

REPORT, SIGNED, AGREEMENT = "Báo cáo tổng kết năm 2026", "Bản đã ký", "Giao ước thi đua"
MAY_FOLLOW = "chưa có, gửi sau cũng được"


@remembered_conversation
async def at_check(stage):
    phone = await at_item(stage, 1)
    await phone.send("I.1.1=95")
    await presses(phone, f"sheet.check:{sheet_of(phone)}")
    return phone


def list_paper_lines(phone):
    return phone.card.partition("Nộp kèm\n")[2].partition("\n\n")[0].splitlines()


async def resubmit(phone, sheet_id, answer):
    await presses(phone, f"sheet.withdraw:{sheet_id}")
    await phone.tap_data(f"sheet.show:{sheet_id}")
    await phone.send(answer)
    await presses(phone, f"sheet.check:{sheet_id}")
    lines = list_paper_lines(phone)
    await phone.tap(SUBMIT)
    return lines


async def test_each_paper_has_one_line_and_a_file_counts_only_for_its_own(either_stage):
    phone = await at_check(either_stage)

    assert list_paper_lines(phone) == [
        f"{REPORT} · {MAY_FOLLOW}",
        f"{SIGNED} · {MAY_FOLLOW}",
        f"{AGREEMENT} và bảng đối chiếu kết quả · nếu có",
    ]

    await phone.tap(AGREEMENT)
    await phone.send_file("giao-uoc.pdf", pdf())
    await phone.tap("Xong")

    assert ["Đã có" in line for line in list_paper_lines(phone)] == [False, False, True]

    await phone.tap(SIGNED)

    assert "giao-uoc.pdf" not in " ".join([phone.card, *phone.buttons])

    await phone.send_photo(picture())
    await phone.tap("Xong")

    assert ["Đã có" in line for line in list_paper_lines(phone)] == [False, True, True]

    await phone.tap(SUBMIT)

    assert phone.card.endswith(f"Còn thiếu: {REPORT}")

    await phone.tap("Bản gốc")
    await phone.tap(AGREEMENT)

    assert "Gỡ giao-uoc.pdf" in phone.buttons


@pytest.mark.by_page_too
async def test_the_report_that_is_sent_from_the_receipt_is_the_one_that_home_asks_for(stage):
    Year(stage, 2026).in_force()
    phone = await submits(stage)
    sheet_id = sheet_of(phone)
    await phone.send("việc cần làm")

    assert REPORT in " ".join([phone.card, *phone.buttons])

    await presses(phone, f"sheet.show:{sheet_id}")
    await phone.tap("Gửi báo cáo")
    await phone.send_file("bao-cao.pdf", pdf())
    await phone.tap("Xem bảng đã nộp")

    assert f"Còn thiếu: {SIGNED}" in phone.card
    assert "Gửi báo cáo" not in phone.buttons

    await phone.send("việc cần làm")

    assert REPORT not in " ".join([phone.card, *phone.buttons])


async def test_a_written_report_goes_with_the_sheet_by_the_same_press(stage):
    phone = await at_check(stage)
    await phone.tap(REPORT)
    await phone.enter("Hoàn thành các chỉ tiêu được giao")
    await phone.tap("Về bảng tự chấm điểm")

    assert list_paper_lines(phone)[0] == f"{REPORT} · ✅ Đã soạn · nộp cùng bảng điểm"
    assert stage.rows(UnitReport)[0].handed_in_at is None

    await phone.tap(SUBMIT)

    assert stage.rows(UnitReport)[0].handed_in_at is not None
    assert REPORT not in phone.card


async def test_a_repeated_press_hands_in_no_report_that_was_begun_since(stage):
    phone = await at_check(stage)
    press = phone.data(SUBMIT)
    await phone.tap(SUBMIT)
    await phone.tap("Gửi báo cáo")
    await phone.enter("Bản nháp đang viết dở")
    await presses(phone, press)

    assert stage.rows(UnitReport)[0].handed_in_at is None


async def test_a_colleagues_check_follows_the_report_and_a_second_file_replaces_it(stage):
    phone = await at_check(stage)
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    await presses(colleague, phone.data(REPORT))
    for pages in (1, 2):
        await colleague.send_file("bao-cao.pdf", pdf(pages))

        assert ("thay cho tệp" in colleague.card) is (pages == 2)

    assert list_paper_lines(phone)[0] == f"{REPORT} · ✅ Đã có"


async def test_a_cluster_without_reports_keeps_the_tables_report_with_the_sheet(stage):
    stage.do(lambda session: set_features(session, 1, Feature.REPORTS, on=False))
    phone = await at_check(stage)
    await phone.tap("Báo cáo kết quả công tác")
    await phone.send_file("bao-cao.pdf", pdf())

    assert [file.paper for file in stage.rows(SheetFile)] == ["M01"]
    assert not stage.rows(UnitReport)


async def test_a_changed_total_asks_for_a_new_signature(stage):
    head, phone = await stage.head(), await submits(stage)
    sheet_id = sheet_of(phone)
    await phone.tap("Gửi bản đã ký")
    await phone.send_file("ky-95.pdf", pdf())

    assert (await resubmit(phone, sheet_id, "I.1.1=95"))[1] == f"{SIGNED} · ✅ Đã có"
    assert (await resubmit(phone, sheet_id, "I.1.1=98"))[1] == (
        f"⚠️ {SIGNED} · tổng điểm đã đổi, cần ký lại"
    )
    assert "bản ký mới" in phone.card

    await phone.tap("Gửi bản đã ký")

    assert "từ 95 thành 98" in phone.card

    await phone.send_file("ky-98.pdf", pdf(2))
    await phone.tap("Xong")
    await presses(head, f"sheetfiles.show:{sheet_id}")

    assert phone.card.endswith(f"Còn thiếu: {REPORT}")
    assert "⚠️ ky-95.pdf · ký khi tổng điểm là 95" in head.card
    assert f"\nky-98.pdf · {SIGNED}" in head.card


async def test_comparing_all_units_after_the_deadline_outdates_no_signature(stage):
    phone = await stage.joins("Cục Hải quan")
    way = PeriodDriver(stage)
    way.submit_all()
    route = f"sheetfiles.show:{way.sheet_of('Hải quan')}"
    await stage.settle()
    await presses(phone, route)
    await phone.send_file("da-ky.pdf", pdf())
    way.close()
    await stage.settle()
    await presses(phone, route)

    assert "✅ Đã có" in phone.card


async def test_files_sent_at_the_receipt_settle_what_is_owed(stage):
    phone = await stage.joins("Cục Hải quan")
    way = PeriodDriver(stage)
    way.submit_all()
    await stage.settle()
    await presses(phone, f"sheet.show:{way.sheet_of('Hải quan')}")
    await phone.send_file("bao-cao.pdf", pdf())

    assert phone.buttons[:2] == [REPORT, SIGNED]

    await phone.tap(REPORT)
    for side in (40, 41):
        await phone.send_photo(picture(size=(side, 40)))

    assert REPORT not in phone.buttons

    await phone.tap(SIGNED)
    await phone.tap("Xong")

    assert stage.rows(UnitReport)[0].file_name == "bao-cao.pdf"
    assert len(stage.rows(SheetFile, paper="")) == 2
    assert "Còn thiếu" not in phone.card


async def test_several_files_are_not_taken_as_the_report(stage):
    phone = await at_check(stage)
    sheet_id = sheet_of(phone)
    for side in (40, 41):
        await phone.send_photo(picture(size=(side, 40)))

    assert REPORT not in phone.buttons

    await phone.tap_data(f"filing.report:{sheet_id}")
    await to_check(phone)

    assert not stage.rows(UnitReport)


@pytest.mark.parametrize(
    ("name", "is_sheet", "is_report"),
    [
        ("Bảng tự chấm điểm đã ký", True, False),
        ("PHIẾU CHẤM ĐIỂM", True, False),
        ("Báo cáo kết quả tự chấm điểm", True, False),
        ("Báo cáo kết quả công tác kỳ chấm điểm", False, True),
        ("Báo cáo tổng kết năm", False, True),
        ("Báo cáo công tác thi đua, khen thưởng", False, True),
        ("Báo cáo tài chính", False, False),
        ("Báo cáo kết quả công tác phòng, chống tham nhũng", False, False),
        ("Giao ước thi đua và bảng đối chiếu kết quả", False, False),
    ],
)
def test_the_sheet_and_the_report_are_known_by_their_names(name, is_sheet, is_report):
    assert (names_sheet(name), names_report(name)) == (is_sheet, is_report)


async def test_in_zalo_the_check_and_the_receipt_name_each_paper_once(stage):
    chat = await at_first_item(stage)
    await chat.send("I.1.1=95")
    check = await chat.send("nộp")
    count = len(chat.received)
    receipt = await chat.choose("Vẫn nộp")
    await stage.later(minutes=5)

    assert [text.count(name) for text in (check, receipt) for name in (REPORT, SIGNED)] == [1] * 4
    assert "31 mục tính 0 điểm" in receipt
    assert len(chat.received) == count + 2  # the letter is read back first

    await chat.send("", picture())
    await chat.choose(SIGNED)

    assert len(stage.rows(SheetFile)) == 1


async def test_the_head_sees_what_the_receipt_says_is_owed(stage):
    phone, head = await at_check(stage), await stage.head()
    sheet_id = sheet_of(phone)
    await phone.tap(SIGNED)
    await phone.send_photo(picture())
    await phone.tap("Xong")
    await phone.tap(SUBMIT)
    await resubmit(phone, sheet_id, "I.1.1=100")
    owed = f"Còn thiếu: {REPORT}; bản ký mới (tổng điểm đã đổi)"

    assert owed in phone.card
    for route in (f"board.unit:{sheet_id}", f"board.sheet:{sheet_id}:0"):
        await head.tap_data(route)

        assert owed in head.card
