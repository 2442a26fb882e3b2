"""A secret vote waits for a key that is out of reach, and its voters get that time back."""

from datetime import timedelta

import pytest

from handlers.toolkit.route import pack
from models.people.tables import ConsentRequest
from models.voting.actions.counting import close_due
from models.voting.refusals import KeysUnavailable, VotePaused
from models.voting.rules.motion import VotingForm
from models.voting.tables import NO_QUORUM, Envelope, MotionState
from tests.kills.absence_helpers import HOUR, MINUTE, ZaloLine, open_vote, run_for, switch_off
from tests.record.record_helpers import checked
from tests.record.record_votes_helpers import kinds
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import notified

PAUSED = "Bỏ phiếu kín đang tạm dừng"
DAY = timedelta(days=1)


class SecretVote:
    """A vote of eight units whose key can be taken away. Two ballots are no quorum."""

    def __init__(self, stage, voters=2, minutes=15):
        self.stage = stage
        self.sitting = SessionDriver(stage)
        self.id = open_vote(self.sitting, voters, minutes, VotingForm.SECRET)
        self.away = stage.keys.root.with_name("away")

    @property
    def row(self):
        return self.sitting.motion(self.id)

    async def lose_key(self, time):
        await run_for(self.stage, MINUTE)
        self.stage.keys.root.rename(self.away)
        await run_for(self.stage, MINUTE)
        await run_for(self.stage, time)

    async def return_key(self):
        self.away.rename(self.stage.keys.root)
        await run_for(self.stage, MINUTE)


def count(texts, words):
    return sum(words in text for text in texts)


async def test_it_waits_however_long_and_then_gets_its_time_again(either_stage):
    stage = either_stage
    head = await stage.head()
    vote = SecretVote(stage)
    await vote.lose_key(HOUR)
    await switch_off(stage, DAY)
    await run_for(stage, 6 * DAY)

    assert (vote.row.state, len(stage.rows(Envelope))) == (MotionState.OPEN, 2)
    assert count(head.texts, PAUSED) == 1

    await vote.return_key()
    assert vote.row.closes_at > stage.clock() + 14 * MINUTE
    vote.sitting.cast_all(vote.id, None, None, *["no"] * 6)
    await run_for(stage, HOUR)

    assert (vote.row.result["votes"]["yes"], vote.row.result["votes"]["no"]) == (2, 6)
    assert kinds(stage).count("extended") == 1
    assert "mục" in checked(stage)


async def test_a_key_that_is_missed_only_at_the_count_is_a_gap_too(stage):
    vote = SecretVote(stage)
    stage.keys.root.rename(vote.away)
    await run_for(stage, HOUR)
    await vote.return_key()

    assert vote.row.state is MotionState.OPEN
    assert vote.row.closes_at > stage.clock()


async def test_after_a_short_loss_voters_are_called_again_and_the_deadline_stands(stage):
    member = await stage.joins("Kho bạc")
    vote = SecretVote(stage, voters=0, minutes=120)
    end = vote.row.closes_at
    await vote.lose_key(10 * MINUTE)
    await vote.return_key()
    assert count(member.texts, "xin bỏ phiếu lại") == 1

    await run_for(stage, 2 * HOUR)
    assert (vote.row.void_why, vote.row.closes_at) == (NO_QUORUM, end)


async def test_a_held_vote_does_not_run_out_without_its_key(stage):
    head = await stage.head()
    vote = SecretVote(stage)
    for _ in range(2):
        await vote.lose_key(HOUR)
        await vote.return_key()
    assert count(head.texts, "Gia hạn hay kiểm phiếu?") == 1

    await vote.lose_key(7 * DAY)
    await vote.return_key()

    assert vote.row.state is MotionState.OPEN
    assert vote.row.held_until > stage.clock()
    assert "mục" in checked(stage)


async def test_nobody_can_count_it_before_the_lost_time_is_made_up_for(stage):
    vote = SecretVote(stage)
    await vote.lose_key(HOUR)

    def count_now(session):
        close_due(session, stage.keys, vote.id, stage.clock())

    with pytest.raises(KeysUnavailable):
        stage.do(count_now)
    vote.away.rename(stage.keys.root)
    with pytest.raises(KeysUnavailable):
        stage.do(count_now)


async def test_a_destroyed_key_makes_it_void_without_more_time(stage):
    vote = SecretVote(stage)
    await vote.lose_key(HOUR)
    (vote.away / f"{vote.row.seal}.key").unlink()
    await vote.return_key()

    assert (vote.row.state, vote.row.void_why) == (MotionState.VOID, "key_lost")
    assert kinds(stage).count("extended") == 0


@pytest.mark.parametrize(
    ("voters", "state", "requests"), [(1, MotionState.VOID, 0), (7, MotionState.OPEN, 1)]
)
async def test_cancelling_needs_a_second_office_as_usual(stage, voters, state, requests):
    head = await stage.head()
    vote = SecretVote(stage, voters)
    await vote.lose_key(HOUR)
    await head.tap("Hủy biểu quyết")
    await head.send("Mất khóa")
    await head.tap_data(pack("voting.void", vote.id))

    assert (vote.row.state, len(stage.rows(ConsentRequest))) == (state, requests)


async def test_in_zalo_the_head_is_told_once_of_all_votes_that_wait(stage):
    head = await ZaloLine(stage).connect("Cục Thuế")
    sitting = SessionDriver(stage)
    for title in ("Kế hoạch quý I", "Quy chế mới"):
        sitting.add(title=title)
    sitting.open()
    await notified(stage)
    stage.keys.root.rename(stage.keys.root.with_name("away"))
    for time in (MINUTE, 2 * HOUR):
        await run_for(stage, time)
        await notified(stage)

    [told] = [text for text in head.texts if PAUSED.casefold() in text.casefold()]
    assert ("Kế hoạch quý I" in told, "Quy chế mới" in told) == (True, True)


async def test_a_voter_reads_that_the_vote_is_paused_rather_than_closed(stage):
    member = await stage.joins("Kho bạc")
    vote = SecretVote(stage, voters=0)
    await vote.lose_key(HOUR)
    await member.tap_data(pack("ballot.show", vote.id, vote.sitting.unit("Kho bạc")))

    assert "tạm dừng" in member.card


async def test_a_late_ballot_or_reminder_is_told_of_the_pause_rather_than_of_a_result(stage):
    head = await stage.head()
    vote = SecretVote(stage)
    await vote.lose_key(HOUR)
    await head.send("nhắc các đơn vị chưa bỏ phiếu")
    await head.tap("Gửi lời nhắc")

    assert "tạm dừng" in head.card
    with pytest.raises(VotePaused):
        vote.sitting.cast_all(vote.id, None, None, "no")
