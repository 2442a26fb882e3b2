"""A letter that calls for something keeps its text and loses its buttons when its matter ends."""

from datetime import timedelta

import pytest

from bot.sending import outbox
from models.meetings.actions import rollcall
from models.scoring.actions.deadline_extension import grant_time
from models.shared.messaging_tables import Letter
from models.voting.actions.open_votes import extend_vote
from models.voting.rules.motion import VotingForm
from tests.scoring.way import PeriodDriver
from tests.voting.room import call_roll
from tests.voting.sessions import SessionDriver

pytestmark = pytest.mark.telegram

RETIRED = "Tin này không cần trả lời nữa."


def read_letter(stage, phone, kind):
    """Return the text and the labels that a sent letter has now."""
    [letter] = stage.rows(Letter, kind=kind, chat_id=phone.chat.id)
    data = phone.chat.posts[letter.message_id].data
    rows = data["reply_markup"]["inline_keyboard"]
    return data["text"], [key["text"] for row in rows for key in row]


async def test_an_extension_is_retired_by_the_count(either_stage):
    stage = either_stage
    member, sitting = await stage.joins("Hải quan"), SessionDriver(stage)
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open(minutes=30)
    sitting.by(extend_vote, motion, stage.clock() + timedelta(hours=1))
    await stage.later(seconds=2)
    text, labels = read_letter(stage, member, "ballot-remind")
    assert "Đồng ý" in labels

    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)
    await stage.later(seconds=2)
    await stage.later(seconds=30)

    retired = read_letter(stage, member, "ballot-remind")
    assert retired == (f"{RETIRED}\n\n{text}", ["🏠 Trang chính"])
    [letter] = stage.rows(Letter, kind="ballot-remind", chat_id=member.chat.id)
    assert (letter.open, "shown_text" in letter.params) == (False, False)


async def test_the_opening_stays_for_a_unit_whose_own_deadline_is_later(stage):
    member, other = await stage.joins("Hải quan"), await stage.joins("Kho bạc")
    period = PeriodDriver(stage, days=2, grace=0)
    await stage.later(seconds=2)
    sheet_id = period.sheet_of("Hải quan")
    now = stage.clock()
    due_at = now + timedelta(days=9)
    stage.do(lambda s: grant_time(s, period.head(s), sheet_id, due_at, "Đi công tác", now))

    await stage.later(days=4)
    await stage.later(minutes=1)

    assert RETIRED in read_letter(stage, other, "opened")[0]
    assert RETIRED not in read_letter(stage, member, "opened")[0]


async def test_the_opening_is_retired_when_self_scoring_is_closed_early(stage):
    member = await stage.joins("Hải quan")
    period = PeriodDriver(stage)
    await stage.later(seconds=2)
    period.submit_all()
    await stage.later(seconds=31)
    assert RETIRED not in read_letter(stage, member, "opened")[0]

    period.close()
    await stage.later(seconds=2)
    await stage.later(seconds=30)

    text, labels = read_letter(stage, member, "opened")
    assert (text.startswith(RETIRED), labels) == (True, ["🏠 Trang chính"])


@pytest.mark.parametrize("is_closed", [True, False], ids=["closed", "left open"])
async def test_a_roll_call_stays_until_it_ends(stage, is_closed):
    await stage.head()
    member = await stage.joins("Hải quan")
    meeting = call_roll(stage)
    await stage.later(seconds=2)
    meeting.by(rollcall.mark_unit_present, meeting.id, meeting.unit("Kho bạc"), 0)
    await stage.later(seconds=2)
    assert RETIRED not in read_letter(stage, member, "roll-open")[0]

    if is_closed:
        meeting.by(rollcall.end_meeting, meeting.id)
    await stage.later(days=0 if is_closed else 1, seconds=2)
    await stage.later(seconds=30)

    text, labels = read_letter(stage, member, "roll-open")
    assert (text.startswith(RETIRED), labels) == (True, ["🏠 Trang chính"])


async def test_a_run_of_changes_checks_a_call_at_its_start_and_once_afterwards(
    either_stage, monkeypatch
):
    stage = either_stage
    await stage.head()
    member = await stage.joins("Hải quan")
    meeting = call_roll(stage)
    for _ in range(3):
        await stage.later(seconds=31)
    checks = []
    render = outbox.render_retired_call

    def note_check(turn, letter):
        checks.append(letter.chat_id)
        return render(turn, letter)

    monkeypatch.setattr(outbox, "render_retired_call", note_check)

    for unit in ("Kho bạc", "Thống kê", "Ngân hàng", "Hải quan"):
        meeting.by(rollcall.mark_unit_present, meeting.id, meeting.unit(unit), 0)
        await stage.later(seconds=2)
        await stage.later(seconds=2)
    assert checks.count(member.chat.id) == 1

    await stage.later(seconds=30)

    assert checks.count(member.chat.id) == 2
    assert read_letter(stage, member, "roll-open")[0].startswith(RETIRED)
