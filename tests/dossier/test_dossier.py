"""The year's dossier: checked, taken as one ZIP, finished by hand, sent and received."""

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest

from models.dossier.refusals import ReceiptUnread
from models.dossier.rules.dossier import parse_receipt
from models.dossier.tables import Dossier
from models.honours.tables import HonourState
from models.people.tables import EmulationYear
from models.shared.refusals import DateInFuture, NoSuchDay
from models.year.tables import StepDone
from tests.documents.sample_files import docx
from tests.honours.honours_helpers import TWO, Honours
from tests.year.basis_helpers import words_of

TODAY = date(2026, 12, 23)


@pytest.mark.parametrize(
    "typed",
    ["125/BN-SNV, 22/12/2026", "Số 125/BN-SNV ngày 22/12", "ngày 22 tháng 12 năm 2026, 125/BN-SNV"],
)
def test_a_receipt_is_read_as_officials_write_it(typed):
    assert parse_receipt(typed, TODAY) == ("125/BN-SNV", date(2026, 12, 22))


@pytest.mark.parametrize(
    ("typed", "refusal"),
    [("125/BN-SNV", ReceiptUnread), ("22/12/2026", ReceiptUnread), ("12 ngày 31/2", NoSuchDay),
     ("12, 24/12/2026", DateInFuture)],
)  # fmt: skip
def test_a_malformed_receipt_is_refused(typed, refusal):
    with pytest.raises(refusal):
        parse_receipt(typed, TODAY)


async def test_the_head_sees_what_is_missing_and_takes_all_as_one_file(either_stage):
    stage = either_stage
    honours = Honours(stage, TWO).all_voted()
    head = await stage.head()
    await head.tap_data(f"dossier.show:{honours.cluster_id}:2026")

    assert "Biên bản họp bình xét · ⏳ Chưa họp" in head.card
    assert "Biên bản kiểm phiếu · ⏳ Chưa cấp số" in head.card
    assert "Điều hành hội nghị tổng kết" in head.buttons[0]

    await head.tap("Biên bản kiểm phiếu")
    await head.tap("Cấp số biên bản")
    honours.proposes("Cục Thuế")
    await head.tap("Tờ trình")
    assert head.data("Thêm, sửa đề nghị") == f"honours.show:{honours.cluster_id}:2026"
    finished = docx()
    await head.send_file("Tờ trình đã ký.docx", finished)
    assert "Tờ trình · ✅ Tệp tự soạn · Tờ trình đã ký.docx" in head.card

    await head.tap("ZIP")
    name, content = head.files[-1]
    assert name == "ho-so-khen-thuong_cum-thi-dua-so-10_2026.zip"
    with ZipFile(BytesIO(content)) as archive:
        names = archive.namelist()
        assert archive.read("01_to-trinh_cum-thi-dua-so-10_2026.docx") == finished
    assert [name[:2] for name in names] == ["00", "01", "02", "03", "05", "06"]


async def test_a_dossier_is_sent_and_received_and_its_step_is_done(stage):
    honours = Honours(stage, TWO).all_voted()
    honours.proposes("Cục Thuế")
    key = {"cluster_id": honours.cluster_id, "year": 2026}
    stage.do(lambda s: s.merge(EmulationYear(**key, planned_at=stage.clock())) and None)
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    await head.seeks("Hội nghị, bình xét")
    await head.tap("Hồ sơ đề nghị khen thưởng năm 2026")
    await head.tap("Đã gửi hồ sơ")
    assert "Báo cáo tổng kết · ⏳ Thiếu " in head.card
    assert "Biên bản họp bình xét · ⏳ Chưa họp" in head.card
    assert "đơn vị chưa nộp báo cáo; sau khi ghi nhận, các đơn vị không nộp được nữa" in head.card
    await head.tap("Hôm nay")
    await head.tap("Ghi tiếp nhận")
    await head.tap("Hồ sơ chưa gửi")

    assert not stage.rows(Dossier)
    assert not stage.rows(StepDone)
    assert honours.proposal("Cục Thuế").state is HonourState.PROPOSED

    await head.tap("Đã gửi hồ sơ")
    await head.tap("Hôm nay")
    await head.tap("Ghi tiếp nhận")
    await head.send("125/BN-SNV, 9/11")

    assert "Tiếp nhận ngày 09/11/2026, số 125/BN-SNV" in head.card
    assert "còn 8 đơn vị chưa nộp báo cáo" in head.card
    assert "4. Biên bản họp bình xét" in head.card
    assert stage.rows(Dossier)[0].sent_on == date(2026, 11, 9)
    assert [step.code for step in stage.rows(StepDone)] == ["dossier"]
    assert head.buttons[0] == "🏅 Ghi quyết định khen thưởng", "what comes next"

    await stage.later(days=3)
    await head.tap_data(f"dossier.zip:{honours.cluster_id}:2026")
    with ZipFile(BytesIO(head.files[-1][1])) as archive:
        submission = words_of(archive.read(archive.namelist()[1]))
    assert "ngày 09 tháng 11 năm 2026" in submission, "the day on which it went"

    await unit.seeks("Lịch năm")
    await unit.tap("Hồ sơ gửi cơ quan thường trực")
    await unit.tap("Hồ sơ")
    assert "Đã gửi ngày 09/11/2026" in unit.card
    assert unit.buttons == ["🏅 Các đề nghị", "🏠 Trang chính"]
