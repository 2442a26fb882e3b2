"""A voter hands on her seat in Zalo while she holds the codes of a ballot."""

from models.people.actions.signing_in.invitation_codes import extract_invitation_code
from models.shared.messaging_tables import Inbox
from tests.voting.room import SparseSitting
from tests.zalo.vote_helpers import call_vote, list_votes
from tests.zalo.zalo_chat_helpers import notified, start


async def test_she_votes_before_she_leaves_and_is_answered_afterwards(stage):
    zalo = await start(stage)
    voter = await zalo.join("Kho bạc")
    await stage.head()
    for text in ("tôi chuyển công tác", "b", "là anh Võ Văn Dũng", "chốt"):
        await voter.send(text)
    code = extract_invitation_code(voter.last)
    motion = await call_vote(SparseSitting(stage))
    successor = await zalo.accept_invitation(code, "Dũng")

    assert "cần bỏ phiếu trước" in successor.last

    await notified(stage)

    assert "Người thay đang chờ đồng chí bỏ phiếu" in voter.last

    await voter.send("p2")
    await successor.send(code)

    assert "Đã xác nhận" in await successor.send("đúng")

    await notified(stage)

    assert "thôi đại diện" in voter.last

    for text in ("p1", "menu", "chốt", "alo", "a", "đồng ý", "3=95", "hướng dẫn", "p1"):
        assert "nhập mã tham gia" in await voter.send(text)

    assert all(row.done_at and not row.error for row in stage.rows(Inbox))
    assert list_votes(stage) == {motion: ["no"]}
