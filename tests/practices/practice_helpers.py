"""Helpers and values that `test_practice.py` shares with other tests."""

from models.people.tables import Cluster
from tests.databases import CLUSTER
from tests.documents.sample_files import picture
from tests.remembered import remembered_conversation


@remembered_conversation
async def tells(stage, name="Thu thuế tại nhà văn hóa thôn"):
    """A unit tells of one, with a picture; its phone."""
    unit = await stage.joins("Kho bạc")
    await unit.tap_data(f"practice.list:{stage.rows(Cluster, code=CLUSTER)[0].id}")
    await unit.tap("Chia sẻ cách làm hay")
    await unit.send(name)
    await unit.send_photo(picture("PNG"))
    await unit.send("Mỗi tuần hai buổi cán bộ đến tận thôn")
    await unit.send("120 hồ sơ một ngày, trước đây 80")
    return unit
