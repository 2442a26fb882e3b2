"""What the head reads before an opening agrees with who can then vote."""

from models.meetings.actions import rollcall
from models.meetings.tables import Presence
from models.voting.queries.preparing.opening import load_opening
from models.voting.queries.running.open_votes import load_vote_board
from models.voting.rules.motion import VotingForm
from tests.voting.corrections.repair_helpers import begin_election
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

FEW = "nên có thể suy ra"


async def test_a_unit_whose_absent_leader_can_still_vote_is_counted(either_stage):
    stage = either_stage
    await stage.head()
    room = Room(stage, "Kho bạc")
    SessionDriver.everybody_joins(room)
    meeting = room.meeting
    stay = meeting.by(rollcall.mark_unit_present, meeting.id, room.unit("Kho bạc"), 0)
    meeting.by(rollcall.name_guest, meeting.id, stay.presence_id, "Lê Thị Hạnh")
    motion = room.add(form=VotingForm.SECRET)

    opening = room.by(load_opening, room.id)

    [draft] = opening.drafts
    assert opening.count_able(draft) == 8
    assert opening.is_short(draft), "the chair is still asked to hand the vote over"
    room.open()
    room.cast(motion, "Kho bạc", "yes")
    assert room.by(load_vote_board, motion).progress.voted == 1


async def test_the_chair_is_warned_of_a_secret_vote_among_few(either_stage):
    hall = await begin_election(either_stage)
    await hall.tap("Kho bạc", "Điện thoại")
    await hall.phone.tap_data(f"chair.show:{hall.meeting.id}")
    assert FEW not in hall.text

    for stay in either_stage.rows(Presence)[-2:]:
        hall.meeting.by(rollcall.delete_stay, hall.meeting.id, stay.id)
    await hall.phone.tap_data(f"chair.show:{hall.meeting.id}")

    assert f"Chỉ có 6 đơn vị {FEW}" in hall.text
