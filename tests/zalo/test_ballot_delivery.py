"""A ballot reaches its voter in Zalo with its codes, whatever else she has before her."""

from models.people.tables import Account
from models.voting.actions.opening_letters import drop_opening_letter
from models.voting.rules.motion import VotingForm
from tests.meetings.meetings import Gathering
from tests.voting.room import Room
from tests.zalo.vote_helpers import REPORT, call_vote, list_votes, seat_voter
from tests.zalo.zalo_chat_helpers import notified, start


async def test_a_forgotten_tab_does_not_keep_the_ballot_from_zalo(stage):
    voter = await (await start(stage)).join("Kho bạc")
    [page] = stage.rows(Account, channel="page")
    room = Room(stage)
    await notified(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open()

    stage.do(lambda session: drop_opening_letter(session, page.user_id, motion, stage.clock()))
    await stage.settle()
    await stage.later(seconds=2)

    assert "P1. Đồng ý" in voter.last
    await voter.send("P1")
    assert list_votes(stage) == {motion: ["yes"]}


async def test_an_invitation_that_comes_with_a_ballot_says_where_it_is_answered(stage):
    voter, sitting = await seat_voter(stage)
    Gathering(stage)
    await call_vote(sitting)

    invitation, ballot = voter.received[-2:]
    assert "GIẤY MỜI" in invitation
    assert invitation.endswith("nhắn MENU để xem việc này.")
    assert "P1. Đồng ý" in ballot


async def test_a_repeated_code_is_followed_by_the_whole_next_ballot(stage):
    voter, sitting = await seat_voter(stage)
    first = sitting.add(form=VotingForm.OPEN)
    await call_vote(sitting, REPORT)
    receipt = await voter.send("P1")

    assert "Q1. Đồng ý" in receipt
    assert await voter.send("P1") == receipt
    assert list_votes(stage) == {first: ["yes"]}
