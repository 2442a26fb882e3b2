"""The minutes of a handover exist once both heads have confirmed it."""

from io import BytesIO

from docx import Document
from sqlalchemy import update

from models.elections.actions import handover as act
from models.elections.tables import Handover
from tests.documents.years import read_text
from tests.elections.handover_helpers import Handing
from tests.scoring.sheets.submission_helpers import presses


async def test_a_confirmed_handover_has_minutes_that_only_need_signing(either_stage):
    stage = either_stage
    outgoing, incoming = await stage.head(), await stage.joins("Kho bạc")
    handing = Handing(stage).new_year()
    key = f"{handing.sitting.cluster_id}:2026"
    handing.by(act.confirm_given, handing.row.version)
    await presses(outgoing, f"handover.minutes:{key}")

    assert "khi hai đơn vị đã xác nhận" in outgoing.card + outgoing.toast
    assert not outgoing.files

    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")
    await presses(incoming, f"handover.show:{key}")
    await incoming.tap("Biên bản bàn giao")

    assert [name.rpartition(".")[2] for name, _ in incoming.files] == ["docx", "pdf"]
    for _, content in incoming.files:
        text = read_text(content)
        assert "Thanh Hóa, ngày 10 tháng 01 năm 2027" in text
        assert "Bên giao: đồng chí Phạm Thanh Sơn, Cục trưởng, Cục Thuế Thanh Hóa." in text
        assert "Kho bạc Nhà nước tỉnh." in text.partition("Bên nhận:")[2]
        assert text.count("Đã bàn giao") == 2, "the criteria and the contacts"
        assert "…" not in text


async def test_a_person_who_recorded_the_other_units_confirmation_does_not_sign_for_it(stage):
    head = await stage.head()
    handing = Handing(stage).new_year()
    handing.by(act.confirm_given, handing.row.version)
    recorded = {"incoming_by": handing.row.outgoing_by, "incoming_at": stage.clock()}
    stage.do(lambda session: session.execute(update(Handover).values(**recorded)).rowcount)
    await presses(head, f"handover.minutes:{handing.sitting.cluster_id}:2026")

    assert "Bên nhận: đại diện Kho bạc Nhà nước tỉnh." in read_text(head.files[0][1])


async def test_a_signature_on_paper_is_not_dated_by_the_day_on_which_it_was_noted(stage):
    head = await stage.head()
    handing = Handing(stage).new_year()
    handing.by(act.confirm_given, handing.row.version)
    noted = {"incoming_by": None, "incoming_at": stage.clock()}
    stage.do(lambda session: session.execute(update(Handover).values(**noted)).rowcount)
    await presses(head, f"handover.minutes:{handing.sitting.cluster_id}:2026")

    text = read_text(head.files[0][1])
    assert "Thanh Hóa, ngày …… tháng …… năm ……" in text
    assert "Ngày ……/……/……, hai bên xác nhận" in text


async def test_a_half_filled_checklist_of_0_10_0_still_prints(either_stage):
    stage = either_stage
    head = await stage.head()
    handing = Handing(stage).store_checklist(
        ticked=("regulation", "pennant", "own:0"),
        notes={"dossier": "gửi sau", "pennant": "đã cũ"},
        added=("Con dấu <cụm>", "Tủ hồ sơ"),
    )
    await presses(head, "handover.show:1:2026")
    assert "Báo cáo, tờ trình · Chưa giao · gửi sau" in head.card
    assert "Tủ hồ sơ · Ghi tay vào biên bản" in head.card

    await head.tap("Xác nhận đã bàn giao")
    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")
    await presses(head, "handover.minutes:1:2026")

    (table,) = (x for x in Document(BytesIO(head.files[0][1])).tables if len(x.columns) == 3)
    rows = [[cell.text for cell in row.cells] for row in table.rows[1:]]
    assert [(name.partition(",")[0], state) for _, name, state in rows] == [
        ("Quy chế", "Đã bàn giao"),
        ("Báo cáo", "Chưa bàn giao (gửi sau)"),
        ("Danh sách liên hệ của các đơn vị", "Đã bàn giao"),
        ("Cờ luân lưu của đơn vị trưởng", "Đã bàn giao (đã cũ)"),
        ("Con dấu <cụm>", "Đã bàn giao"),
        ("Tủ hồ sơ", ""),
        ("", ""),
        ("", ""),
    ]
