"""Helpers and values that `test_agreement.py` shares with other tests."""

from models.people.tables import Cluster
from tests.databases import CLUSTER
from tests.remembered import remembered_conversation

NINE = """1. Chấp hành tốt chủ trương, đường lối của Đảng, pháp luật của Nhà nước
2. Hưởng ứng các phong trào thi đua
3. Đổi mới công tác thi đua, khen thưởng
Thu ngân sách nhà nước | % dự toán | 105"""


def cluster_in(stage):
    return stage.rows(Cluster, code=CLUSTER)[0].id


@remembered_conversation
async def put_up(stage, text=NINE):
    """The head has had a text put up; their phone."""
    head = await stage.head()
    await head.tap_data(f"agreement.year:{cluster_in(stage)}:2026")
    await head.tap("Soạn giao ước")
    await head.send(text)
    if "Đúng, lưu lại" in head.buttons:  # a long text waits for its further pieces
        await head.tap("Đúng, lưu lại")
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    return head
