"""A ranking carries a checkpoint only if none covers its table, and a posted one stays."""

import re

import pytest
from sqlmodel import select

from models.meetings.actions import rollcall
from models.record.tables import RecordEntry
from models.scoring.actions import stage_changes
from models.shared.messaging_tables import Letter
from models.voting.actions.score_table_votes import lock_table, publish_table
from models.voting.rules.motion import VotingForm
from models.voting.rules.write_up import Way
from tests.record.record_helpers import add, checked
from tests.voting.deciding.vote_chats_helpers import InTelegram, InZalo
from tests.voting.room import call_roll
from tests.voting.write_up.write_up_helpers import ZaloConference

pytestmark = pytest.mark.telegram  # they count a chat's messages
in_both_chats = pytest.mark.parametrize("chats", [InTelegram, InZalo])


def list_codes(texts):
    return re.findall(r"không bị sửa: (\d+:[0-9a-f]+)", "\n".join(texts))


def assert_codes(chats, *codes):
    """Check that the member and the group have got these checkpoints, and no others."""
    assert list_codes(chats.member_reads.texts) == list(codes)
    assert list_codes(chats.group_reads.texts) == list(codes)


async def lock(chats):
    chats.review.by(lock_table, chats.period_id)
    await chats.wait(minutes=1)


async def publish(chats):
    chats.review.by(publish_table, chats.period_id)
    await chats.wait(minutes=1)
    await chats.wait(minutes=31)


async def hold_meeting(chats, *, has_entry=True):
    meeting = call_roll(chats.stage)
    if has_entry:
        add(chats.stage)
    meeting.by(rollcall.end_meeting, meeting.id)
    await chats.wait(minutes=1)


async def open_table(chats):
    """Show the table, and let the time for objections pass."""
    await chats.begin()
    await chats.open_table()
    await chats.wait(days=2)
    return chats


@in_both_chats
async def test_a_ranking_after_the_closing_is_covered_by_the_meetings_code(either_stage, chats):
    table = await open_table(chats(either_stage))
    await lock(table)
    await hold_meeting(table)

    await publish(table)

    assert_codes(table, table.read_code("handover"))
    assert "980" in table.group_reads.texts[-1]


@in_both_chats
async def test_a_table_that_is_locked_after_the_closing_has_its_own_code(stage, chats):
    table = await open_table(chats(stage))
    await hold_meeting(table)
    await lock(table)

    await publish(table)

    assert_codes(table, table.read_code("handover"), table.read_code("table-published"))


async def test_a_meeting_that_has_sent_no_code_covers_no_ranking(stage):
    table = await open_table(InTelegram(stage))
    await lock(table)
    await hold_meeting(table, has_entry=False)

    await publish(table)

    assert_codes(table, table.read_code("table-published"))


async def test_another_periods_later_lock_leaves_a_ranking_covered(stage):
    table = await open_table(InTelegram(stage))
    await lock(table)
    await hold_meeting(table)
    add(stage, "table-agreed", {"period": table.period_id + 1, "version": 1})

    await publish(table)

    assert_codes(table, table.read_code("handover"))


async def test_a_table_that_is_agreed_anew_is_published_with_a_new_code(stage):
    table = await open_table(InTelegram(stage))
    await lock(table)
    await publish(table)
    first = table.read_code("table-published")

    def reopen(session):
        period = stage_changes.access.load_period(
            session, table.review.actor(session, "Cục Thuế"), table.period_id
        )
        stage_changes.unlock_table(session, None, period, "Sai", stage.clock(), stage.clock())

    stage.do(reopen)
    await table.wait(minutes=1)
    await lock(table)
    await publish(table)

    assert list_codes(table.group_reads.texts) == [first, table.read_code("table-published")]


async def test_a_ranking_that_a_write_up_publishes_comes_with_its_one_code(stage):
    past = await ZaloConference.prepare(stage)
    _, member, _, group = past.chats
    past.send(past.draft(Way.AGREED))
    await past.wait()
    await member.choose("Đúng")
    await past.wait()

    assert past.row.closed_at == stage.rows(RecordEntry, kind="table-published")[0].at
    assert "🏆" in group.posts[-1]
    assert [len(list_codes(texts)) for texts in (member.received, group.posts)] == [1, 1]


async def test_a_call_that_was_posted_with_a_code_keeps_it_through_every_edit(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_other_vote(VotingForm.OPEN)
    call = vote.group.posts[-1]
    code = vote.read_code("opened", digits=32)

    def store_code(session):
        letter = session.exec(select(Letter).filter_by(kind="ballot-opened")).one()
        letter.params = {**letter.params, "year": 2026, "seq": 1, "checkpoint": code}

    stage.do(store_code)
    vote.let_others_vote()
    await vote.wait(minutes=1)
    running = vote.group.chat.posts[call.id].data["text"]
    await vote.wait_for_deadline()
    ended = vote.group.chat.posts[call.id].data["text"]

    assert "Chưa bỏ phiếu (2)" in running
    assert "Đã kết thúc" in ended
    assert list_codes([running, ended]) == [code, code]
    assert checked(stage, code).startswith("ĐẠT")
