"""A meeting has one chair, who is on its attendance list and signs all its papers."""

from datetime import timedelta

import pytest

from models.meetings.actions import rollcall
from models.meetings.actions.chair import name_chair
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.refusals import MeetingEnded, NotInvited
from models.meetings.tables import Presence, Reply
from models.people.tables import Role
from models.voting.queries.outcome.signers import list_possible_chairs
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.conference.chair_paper_helpers import find_chair_line, read_papers
from tests.voting.conference.chairing import Hall

HEAD = "Cục Thuế"


async def hold_vote(hall):
    await hall.arrive()
    await hall.follow("đơn vị")
    motion = hall.votes.add()
    hall.votes.open(motion)
    hall.votes.cast_all(motion, None, *["yes"] * 7)
    await hall.votes.run_out(motion)
    await hall.show()
    await hall.tap("Bỏ qua bước này", "Bỏ qua bước này")


async def run_by_officer(stage):
    """The head's officer calls the roll, and so is the only one listed for her unit."""
    hall = Hall(stage, await stage.joins(HEAD, Role.OFFICER))
    await hold_vote(hall)
    return hall


@pytest.mark.in_ci
async def test_the_heads_substitute_is_the_chair_of_both_papers(stage):
    hall = Hall(stage, await stage.joins(HEAD, Role.OFFICER))
    hall.meeting.answer(HEAD, InvitationAnswer(Reply.SUBSTITUTE, "Lê Thị Cúc", "Phó Cục trưởng"))
    await hold_vote(hall)

    await hall.follow("Bế mạc")

    for paper in read_papers(hall.phone):
        assert "Lê Thị Cúc, Phó Cục trưởng" in find_chair_line(paper)
        assert hall.meeting.person(HEAD) not in paper


@pytest.mark.parametrize("role", [Role.LEADER, Role.OFFICER])
async def test_an_unlisted_head_is_not_taken_for_the_chair_without_asking(either_stage, role):
    hall = await run_by_officer(either_stage)
    chair = hall.meeting.person(HEAD, role)

    assert "Ai chủ trì cuộc họp?" in hall.text

    await hall.tap(chair)
    await hall.follow("Bế mạc")
    minutes, count = read_papers(hall.phone)

    assert chair in find_chair_line(minutes)
    assert chair in find_chair_line(count)
    assert chair in minutes.partition("Thành phần")[2].partition("có mặt")[0]
    assert (hall.meeting.person(HEAD) in minutes + count) is (role is Role.LEADER)


async def test_papers_leave_an_unknown_chair_blank_until_she_is_named(stage):
    hall = await run_by_officer(stage)
    hall.meeting.by(rollcall.end_meeting, hall.meeting.id, role=Role.OFFICER)
    await hall.show()
    await hall.tap("Tải biên bản")

    assert [find_chair_line(paper) for paper in read_papers(hall.phone)] == ["…" * 8 + "."] * 2

    for route in (f"rollcall.minutes:{hall.meeting.id}", "dossier.paper:1:2026:minutes"):
        await hall.phone.tap_data(route, hall.card.message_id)
        assert hall.card.screen["rows"][0][0]["label"] == "Ghi người chủ trì"
        assert "rollcall.minutes" not in str(hall.card.screen["rows"])

    await hall.show()
    await hall.follow("Ghi người chủ trì")
    await hall.tap(hall.meeting.person(HEAD), "Tải biên bản")

    for paper in read_papers(hall.phone):
        assert hall.meeting.person(HEAD) in find_chair_line(paper)


async def test_a_chair_whose_unit_was_not_ticked_in_is_listed_from_the_start(stage):
    hall = Hall(stage, await stage.head())
    meeting = hall.meeting
    await hall.arrive()
    meeting.by(rollcall.open_roll, meeting.id, None)
    meeting.by(rollcall.mark_unit_present, meeting.id, meeting.unit("Kho bạc"), 0)
    stage.clock.advance(timedelta(hours=1))

    for _ in range(2):
        meeting.by(name_chair, meeting.id, meeting.unit(HEAD), meeting.person(HEAD))

    first, chairs = stage.rows(Presence)
    assert (chairs.name, chairs.is_chair) == (meeting.person(HEAD), True)
    assert chairs.came_at == first.came_at

    with pytest.raises(NotInvited):
        meeting.by(name_chair, meeting.id, 999, "Lê Thị Cúc")
    meeting.by(rollcall.end_meeting, meeting.id)
    with pytest.raises(MeetingEnded):
        meeting.by(name_chair, meeting.id, meeting.unit("Hải quan"), "Lê Thị Cúc")


def list_attendance(stage):
    return [(stay.name, stay.is_chair) for stay in stage.rows(Presence)]


@pytest.mark.in_ci
@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_corrected_chair_leaves_the_list_on_which_only_the_mistake_had_put_her(
    stage, is_closed
):
    hall = await run_by_officer(stage)
    head, officer = hall.meeting.person(HEAD), hall.meeting.person(HEAD, Role.OFFICER)
    await hall.tap(head)
    if is_closed:
        await hall.follow("Bế mạc")
        await hall.show()

    await hall.tap("Ghi người chủ trì", officer)
    await (hall.tap("Tải biên bản") if is_closed else hall.follow("Bế mạc"))

    for paper in read_papers(hall.phone):
        assert officer in find_chair_line(paper)
        assert head not in paper


@pytest.mark.in_ci
async def test_a_corrected_chair_stays_listed_only_if_she_was_listed_before(stage):
    hall = Hall(stage, await stage.head())
    meeting = hall.meeting
    await hall.arrive()
    meeting.by(rollcall.open_roll, meeting.id, None)
    meeting.by(rollcall.check_in, meeting.id, meeting.unit(DEPUTY), 0, who=DEPUTY)
    head, deputy = meeting.person(HEAD), meeting.person(DEPUTY)

    meeting.by(name_chair, meeting.id, meeting.unit(DEPUTY), deputy)
    meeting.by(name_chair, meeting.id, meeting.unit(HEAD), head)
    assert list_attendance(stage) == [(deputy, False), (head, True)]

    meeting.by(name_chair, meeting.id, meeting.unit(HEAD), "Lê Thị Cúc")
    assert list_attendance(stage) == [(deputy, False), ("Lê Thị Cúc", True)]

    meeting.by(rollcall.end_meeting, meeting.id)
    meeting.by(name_chair, meeting.id, meeting.unit(DEPUTY), deputy)
    assert list_attendance(stage) == [(deputy, True)]

    await hall.phone.tap_data(f"chair.who:{meeting.id}", hall.card.message_id)
    await hall.tap(head)
    assert list_attendance(stage) == [(deputy, False), (head, True)]


async def test_ending_at_the_attendance_list_asks_for_a_chair_who_is_not_on_it(stage):
    hall = Hall(stage, await stage.head())
    meeting = hall.meeting
    await hall.arrive()
    meeting.by(rollcall.open_roll, meeting.id, None)
    meeting.by(rollcall.mark_unit_present, meeting.id, meeting.unit("Kho bạc"), 0)

    await hall.phone.tap_data(f"rollcall.ending:{meeting.id}", hall.card.message_id)
    await hall.tap("Bế mạc")
    assert "Ai chủ trì cuộc họp?" in hall.text

    await hall.tap(meeting.person(HEAD), "Bế mạc")

    assert meeting.row.closed_at is not None
    assert list_attendance(stage) == [("", False), (meeting.person(HEAD), True)]


@pytest.mark.in_ci
async def test_the_deputy_is_offered_as_chair_only_if_her_unit_has_come(stage):
    meeting = Gathering(stage)
    stage.clock.set(STARTS)
    meeting.by(rollcall.open_roll, meeting.id, None)
    row = meeting.row

    def list_names(session):
        return [attendee.name for attendee in list_possible_chairs(session, row)]

    assert stage.do(list_names) == [meeting.person(HEAD)]
    meeting.by(rollcall.mark_unit_present, meeting.id, meeting.unit(DEPUTY), 0)

    assert stage.do(list_names) == [meeting.person(HEAD), meeting.person(DEPUTY)]
