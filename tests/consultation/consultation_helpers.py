"""Helpers and values that `test_consultation.py` shares with other tests."""

from datetime import date, timedelta

from models.consultation.actions import consultation as act
from models.consultation.rules.consultation import ConsultedKind
from models.people import access
from models.people.tables import Cluster
from models.shared.dates import compute_day_end, get_local_date
from tests.databases import CLUSTER
from tests.remembered import remembered_conversation

REGULATION = """Điều 1. Nguyên tắc hoạt động
Các tỉnh trong Cụm hoạt động tự nguyện, bình đẳng.
Điều 2. Chấm điểm, bình xét
Các tỉnh tự chấm điểm, gửi về Cụm trưởng trước ngày 15/11.
Điều 3. Bầu Cụm trưởng, Cụm phó
Bầu tại hội nghị tổng kết."""


def cluster_in(stage, code=CLUSTER):
    return stage.rows(Cluster, code=code)[0].id


@remembered_conversation
async def put_up(stage):
    """The head has asked for comments on the regulation; their phone."""
    head = await stage.head()
    cluster_id = cluster_in(stage)

    def work(session):
        now = stage.clock()
        me = access.find_actor(session, head.user_id, get_local_date(now))
        number = act.start_consultation(
            session, me, cluster_id, 2027, ConsultedKind.REGULATION, now
        )
        act.append_draft_text(session, me, number, REGULATION)
        act.publish_draft(session, me, number, 1, 2, compute_day_end(date(2026, 11, 19)), now)

    stage.do(work)
    await stage.later(minutes=1)
    return head


async def puts_up(head, cluster, kind, text):
    """The same on their phone."""
    stage = head.stage
    await head.tap_data(f"consult.list:{cluster_in(stage, cluster)}")
    await head.tap("Soạn dự thảo mới")
    await head.tap(kind)
    await head.send(text)
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị góp ý")
    await stage.later(minutes=1)


async def says(phone, article, words, press="💬 Gửi ý kiến"):
    """Comment on an article of the draft that is on screen."""
    await phone.tap(article)
    phone.stage.clock.advance(timedelta(minutes=1))
    await phone.send(words)
    await phone.tap(press)
