"""Helpers and values that `test_unsent_drafts.py` shares with other tests."""

from tests.pledges.agreement_helpers import cluster_in
from tests.remembered import remembered_conversation

NINE = "\n".join(f"Nội dung thi đua thứ {n}" for n in range(1, 10))
WORDS = "Trồng cây gây rừng"


@remembered_conversation
async def leave_draft(stage, route="agreement.new:{}:2026", text=WORDS):
    head, route = await stage.head(), route.format(cluster_in(stage))
    await head.tap_data(route)
    await head.send(text)
    await head.send("/start")
    return head, route
