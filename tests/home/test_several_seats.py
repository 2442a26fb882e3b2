"""Somebody with several seats reads on each screen for which of them she acts."""

from models.people.tables import Cluster
from models.scoring.tables import Submission
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def test_from_home_to_the_receipt_the_unit_is_named_whose_sheet_is_handed_in(stage):
    (chat,) = await join_without_page(stage, "Hải quan")
    await chat.send(stage.code_for("Kho bạc"))
    await chat.choose("Đúng")
    period = open_own_table(stage)
    await notified(stage)
    screens = []
    for text in ("menu", "B", "đạt hết", "ĐẠT HẾT", "ĐẠT HẾT 2", "ĐẠT HẾT 3", "NỘP"):
        await chat.send(text)
        screens.append(chat.last)

    (submission,) = stage.rows(Submission)
    assert submission.sheet_id == period.sheet_of("Hải quan")
    assert [screen for screen in screens if "Hải quan" not in screen] == []


async def test_an_item_names_its_own_cluster_whichever_is_selected(stage):
    phone = await stage.joins("Kho bạc")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await phone.tap("Đúng")
    named = []
    for code in (CLUSTER, OTHER_CLUSTER):
        sheet_id = PeriodDriver(stage, code).sheet_of("Kho bạc")
        await phone.tap_data(f"sheet.item:{sheet_id}:1")
        named.append([row.code for row in stage.rows(Cluster) if row.name in phone.card])

    assert named == [[CLUSTER], [OTHER_CLUSTER]]


async def test_a_typed_order_means_the_sheet_on_screen(stage):
    period = open_own_table(stage)
    phone = await stage.joins("Hải quan")
    await phone.send(f"/start {stage.code_for('Kho bạc')}")
    await phone.tap("Đúng")
    units = ("Hải quan", "Kho bạc")
    named = []
    for unit in units:
        await phone.tap_data(f"sheet.next:{period.sheet_of(unit)}")
        await phone.send("nộp")
        named += [name for name in units if name in phone.card]

    assert "Kiểm tra trước khi nộp" in phone.card
    assert named == [*units]
