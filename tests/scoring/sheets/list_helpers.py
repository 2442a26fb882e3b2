"""Small tables as a cluster imports them, and a unit that has opened its sheet."""

from decimal import Decimal

from bot.files.import_export import import_criteria, read_criteria
from handlers.toolkit.i18n import translator
from models.scoring.tables import Entry
from models.shared.dates import get_local_date
from tests.databases import CLUSTER
from tests.scoring.sheets.parts_helpers import UNIT
from tests.scoring.sheets.sheet_helpers import by_parts
from tests.zalo.zalo_chat_helpers import join_without_page

HEADINGS = "TT,Nội dung,Điểm chuẩn"
THREE_ITEMS = "1,Kế hoạch,50\n2,Dự toán,30\n3,Báo cáo,20\n"
TWO_PARTS = (
    "I,Nhiệm vụ,75\n1,Kế hoạch,15\n2,Dự toán,15\n3,Tiếp dân,15\n4,Cải cách,15\n5,Đào tạo,15\n"
    "II,Thi đua,25\n1,Phát động,20\n2,Báo cáo,5\n"
)


def adopt_table(stage, folder, rows, headings=HEADINGS):
    path = folder / "bang.csv"
    path.write_text(f"{headings}\n{rows}", "utf-8")
    table = read_criteria(path, translator("vi"), get_local_date(stage.clock()))
    stage.do(lambda session: import_criteria(session, CLUSTER, table, stage.clock(), adopted=True))
    by_parts(stage)


def open_scoring(stage, folder, rows, headings=HEADINGS):
    adopt_table(stage, folder, rows, headings)
    stage.open_period()


async def at_list(stage, folder, rows=THREE_ITEMS, headings=HEADINGS):
    await stage.head()
    phone = await stage.joins(UNIT)
    open_scoring(stage, folder, rows, headings)
    await stage.settle()
    await phone.send("/score")
    return phone


def read_points(stage):
    """Return the saved figures by item code."""
    rows = (row for row in stage.rows(Entry) if row.answer)
    return {row.code: Decimal(row.answer["actual"]) for row in rows}


async def at_list_in_zalo(stage, folder, rows=THREE_ITEMS):
    (chat,) = await join_without_page(stage, UNIT)
    open_scoring(stage, folder, rows)
    await stage.settle()
    await chat.send("/tucham")
    return chat
