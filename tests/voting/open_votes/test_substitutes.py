"""A substitute votes at the meeting, and the chair sees whose voter is not in the room."""

import re
from datetime import timedelta
from functools import partial
from random import SystemRandom

import pytest

from models.meetings.actions import rollcall
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.queries.rollcall import load_roll_call
from models.meetings.refusals import DelegateNeeded
from models.meetings.tables import Meeting, Presence, Reply
from models.people.refusals import NotForYou
from models.people.tables import Mandate, Role
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.actions import open_votes
from models.voting.actions.agenda import appoint_proxy
from models.voting.actions.stand_ins import invite_stand_in
from models.voting.actions.voters.substitutes import (
    answer_invitation,
    invite_delegate,
    keep_or_give_vote,
)
from models.voting.queries.conferences.attendees import find_attendees
from models.voting.queries.motion import map_meeting_voters
from models.voting.rules.motion import VotingForm
from models.voting.tables import Elector
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.documents.minutes.minutes_helpers import words
from tests.meetings.meetings import COMES, Gathering, living
from tests.page.phone import PagePhone
from tests.people import consents
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.voting.conference.chairing import Hall
from tests.voting.room import Room, SparseSitting
from tests.voting.sessions import SessionDriver

UNIT, LEADER, OFFICER = "Kho bạc", "Phạm Anh Toàn", "Đặng Xuân Phong"
SENDS = InvitationAnswer(Reply.SUBSTITUTE, OFFICER)


@remembered_conversation
async def invite(stage):
    phones = await stage.joins(UNIT), await stage.joins(UNIT, Role.OFFICER)
    return Gathering(stage), *phones


def answer(meeting, given=SENDS, role=Role.LEADER):
    meeting.by(answer_invitation, meeting.id, given, meeting.row.version, who=UNIT, role=role)


def find_voter(meeting):
    def work(session):
        row = session.get_one(Meeting, meeting.id)
        people = {meeting.actor(session, UNIT, x).person_id: x for x in (Role.LEADER, Role.OFFICER)}
        return people[map_meeting_voters(session, row, meeting.stage.clock())[unit_id]]

    unit_id = meeting.unit(UNIT)
    return meeting.stage.do(work)


async def test_the_vote_follows_the_answer_and_ends_with_the_meeting(either_stage):
    meeting, *_ = await invite(either_stage)
    for given, voter in (
        (SENDS, Role.OFFICER),
        (InvitationAnswer(Reply.SUBSTITUTE, "Lê Văn An"), Role.LEADER),
        (SENDS, Role.OFFICER),
        (COMES, Role.LEADER),
        (SENDS, Role.OFFICER),
    ):
        answer(meeting, given)
        assert find_voter(meeting) is voter

    either_stage.clock.advance(meeting.row.starts_at - either_stage.clock())
    meeting.by(rollcall.end_meeting, meeting.id)
    assert find_voter(meeting) is Role.LEADER


async def test_a_leader_is_told_of_her_officers_answer_and_may_keep_the_vote(stage):
    meeting, leader, officer = await invite(stage)
    answer(meeting, role=Role.OFFICER)
    await stage.settle()
    await leader.tap("Tôi giữ quyền")
    await stage.settle()
    assert "Người biểu quyết: thủ trưởng" in officer.text

    answer(meeting, COMES, Role.OFFICER)
    answer(meeting, role=Role.OFFICER)
    assert find_voter(meeting) is Role.LEADER

    await leader.tap("Giao quyền", message_id=leader.card_id)
    assert find_voter(meeting) is Role.OFFICER


@pytest.mark.in_ci
async def test_only_the_leader_of_a_unit_that_sends_somebody_keeps_the_vote(stage):
    meeting, *_ = await invite(stage)

    def keep(session, me, now):
        keep_or_give_vote(session, me, meeting.id, unit_id, now, keeps=True)

    unit_id = meeting.unit(UNIT)
    with pytest.raises(DelegateNeeded):
        meeting.by(keep, who=UNIT)
    answer(meeting)
    with pytest.raises(NotForYou):
        meeting.by(keep, who=UNIT, role=Role.OFFICER)


async def test_nobody_takes_a_second_units_vote_by_naming_himself(stage):
    meeting, *_ = await invite(stage)
    await stage.head()
    meeting.also_speaks("Cục Thuế", UNIT)
    given, unit_id = (
        InvitationAnswer(Reply.SUBSTITUTE, meeting.person("Cục Thuế")),
        meeting.unit(UNIT),
    )
    meeting.by(
        lambda s, me, now: answer_invitation(s, me, meeting.id, given, 9, now, unit_id=unit_id)
    )

    assert meeting.invitee(UNIT).delegate == given.delegate
    assert find_voter(meeting) is Role.LEADER


async def test_the_chair_returns_the_vote_to_a_leader_who_came_after_all(stage):
    meeting, *_ = await invite(stage)
    answer(meeting)
    meeting.by(
        appoint_proxy, SparseSitting(stage, meeting_id=meeting.id).id, meeting.unit(UNIT), None
    )

    assert find_voter(meeting) is Role.LEADER


async def test_the_invitation_names_whom_the_chair_gave_the_vote(stage):
    meeting, leader, officer = await invite(stage)
    answer(meeting, InvitationAnswer(Reply.SUBSTITUTE, "Lê Văn An"))
    session_id = SparseSitting(stage, meeting_id=meeting.id).id
    meeting.by(appoint_proxy, session_id, meeting.unit(UNIT), consents.actor(officer).person_id)
    await leader.tap_data(f"invited.show:{meeting.id}")

    assert f"Người biểu quyết: đ/c {OFFICER}\n" in living(leader)


@pytest.mark.parametrize("is_by_head", [False, True])
async def test_a_substitute_without_an_account_gets_a_code_and_the_vote(stage, is_by_head):
    leader, head = await stage.joins(UNIT), await stage.head()
    meeting = Gathering(stage)
    answer(meeting, InvitationAnswer(Reply.SUBSTITUTE, "Lê Văn An"))
    unit_id, phone = meeting.unit(UNIT), head if is_by_head else leader
    await phone.send("/start")
    route = f"meeting.reply:{meeting.id}:{unit_id}" if is_by_head else f"invited.show:{meeting.id}"
    await phone.tap_data(route, phone.card_id)
    await phone.tap("Lấy mã", message_id=phone.card_id)
    code = re.findall(r"\b[A-Z0-9]{5}-[A-Z0-9]{5}\b", " ".join(phone.texts))[-1]
    guest = await consents.use(stage.stranger(), code)
    if is_by_head:
        assert consents.seat(guest) is None
        await consents.answer(leader)

    voters = stage.do(
        lambda s: map_meeting_voters(s, s.get_one(Meeting, meeting.id), stage.clock())
    )
    assert voters[unit_id] == consents.actor(guest).person_id
    assert "CHÚ Ý" not in checked(stage)


@pytest.mark.in_ci
async def test_a_code_is_only_for_a_named_substitute_who_has_not_joined(stage):
    meeting, *_ = await invite(stage)

    def ask(session, me, now):
        return invite_delegate(session, me, meeting.id, unit_id, now, SystemRandom())

    unit_id = meeting.unit(UNIT)
    with pytest.raises(DelegateNeeded):
        meeting.by(ask, who=UNIT)
    answer(meeting)
    with pytest.raises(NotForYou):
        meeting.by(ask, who=UNIT, role=Role.OFFICER)
    assert meeting.by(ask, who=UNIT) is None


async def test_correcting_from_the_confirmation_keeps_the_substitutes_name(stage):
    meeting, leader, _ = await invite(stage)
    await leader.send("/start")
    await leader.tap_data(f"invited.substitute:{meeting.id}", leader.card_id)
    await leader.send("Lê Văn An, Phó Giám đốc")
    await leader.tap("Sửa họ tên", message_id=leader.card_id)

    if isinstance(leader, PagePhone):
        (form,) = leader.tree.xpath("//form[@class='asked']")
        asked = form.text_content()
        kept = ", ".join(form.get_element_by_id(x).value for x in form.xpath(".//label/@for"))
    else:
        asked = kept = living(leader)
    assert "Ai dự họp thay thủ trưởng đơn vị?" in asked
    assert "Lê Văn An, Phó Giám đốc" in kept


async def seat_officer(stage):
    """Begin a meeting to which an officer has come unannounced, with a secret vote ahead."""
    await stage.joins(UNIT)
    await stage.joins(UNIT, Role.OFFICER)
    hall = Hall(stage, await stage.head())
    motion, meeting = hall.votes.add(form=VotingForm.SECRET), hall.meeting
    await hall.arrive()
    meeting.by(rollcall.open_roll, meeting.id, None)
    meeting.by(rollcall.check_in, meeting.id, meeting.unit(UNIT), 0, who=UNIT, role=Role.OFFICER)
    for unit_id, _ in hall.votes.units():
        meeting.by(rollcall.mark_unit_present, meeting.id, unit_id, 0)
    await hall.phone.tap_data(f"voting.open:{hall.votes.id}", hall.card.message_id)
    return hall, motion


@pytest.mark.parametrize(
    ("taps", "role"),
    [(["Giao quyền cho"], Role.OFFICER), (["Giao quyền:", "cũng có mặt"], Role.LEADER)],
)
async def test_a_secret_vote_warns_of_an_absent_voter_and_offers_the_remedy(stage, taps, role):
    hall, motion = await seat_officer(stage)
    assert f"{LEADER} chưa có mặt" in hall.text
    assert "có đại diện để bỏ phiếu" not in hall.text

    await hall.tap(*taps)
    await hall.follow("Mở bỏ phiếu")

    (elector,) = stage.rows(Elector, motion_id=motion, unit_id=hall.meeting.unit(UNIT))
    assert elector.person_id == stage.do(lambda s: hall.meeting.actor(s, UNIT, role).person_id)


async def tick_everybody(stage):
    """Begin a meeting whose chair has ticked all units, with a secret vote ahead."""
    leader, officer = await stage.joins(UNIT), await stage.joins(UNIT, Role.OFFICER)
    hall = Hall(stage, await stage.head())
    hall.votes.add(form=VotingForm.SECRET)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    return hall, leader, officer


async def preview_opening(hall):
    await hall.phone.tap_data(f"voting.open:{hall.votes.id}", hall.card.message_id)


def list_guests(hall):
    return [stay.name for stay in hall.stage.rows(Presence, unit_id=hall.meeting.unit(UNIT))]


async def test_an_officer_of_a_ticked_unit_checks_in_by_name_and_is_offered_the_vote(stage):
    hall, leader, officer = await tick_everybody(stage)
    for phone in (leader, officer):
        await phone.send("/start")
    assert "Có mặt" not in leader.buttons
    press = officer.data("Có mặt")
    for _ in range(2):
        await officer.tap_data(press)
    assert list_guests(hall) == [OFFICER]
    await officer.send("/start")
    assert "Có mặt" not in officer.buttons

    await preview_opening(hall)
    assert f"{LEADER} chưa có mặt" in hall.text
    await leader.tap_data(f"rollcall.show:{hall.meeting.id}")
    await leader.tap("Có mặt")
    await preview_opening(hall)
    assert "chưa có mặt" not in hall.text


async def test_a_substitute_who_is_added_during_the_meeting_is_offered_the_vote(either_stage):
    stage = either_stage
    hall, *_ = await tick_everybody(stage)
    await preview_opening(hall)
    assert "chưa có mặt" not in hall.text

    def make_substitute(session):
        seat = session.get_one(Mandate, mandate_id)
        seat.role, seat.from_on = Role.SUBSTITUTE, get_local_date(stage.clock())
        return seat.person_id

    mandate_id = consents.mandate_of(stage, OFFICER)
    person_id = stage.do(make_substitute)
    await preview_opening(hall)
    await hall.tap(f"Giao quyền cho {OFFICER}")
    await hall.follow("Mở bỏ phiếu")

    assert [x.person_id for x in stage.rows(Elector, unit_id=hall.meeting.unit(UNIT))] == [
        person_id
    ]
    assert list_guests(hall) == [OFFICER]


async def test_the_list_of_voters_hands_a_vote_over_until_the_meeting_ends(either_stage):
    stage = either_stage
    hall, *_ = await tick_everybody(stage)
    meeting, unit_id = hall.meeting, hall.meeting.unit(UNIT)
    await preview_opening(hall)
    await hall.tap("Người bỏ phiếu", f"Giao quyền: {UNIT}", OFFICER)
    assert find_voter(meeting) is Role.OFFICER

    hall.votes.open()
    motion = hall.open_motions[0].id
    (attendee,) = meeting.by(
        lambda s, me, now: find_attendees(
            s, load_roll_call(s, me, meeting.id, get_local_date(now)), [motion]
        )
    )[unit_id]
    assert attendee.name == OFFICER
    hall.votes.by(open_votes.void_vote, motion, "Mở nhầm")

    meeting.by(rollcall.end_meeting, meeting.id)
    assert find_voter(meeting) is Role.LEADER
    stage.clock.advance(timedelta(minutes=1))
    meeting.by(appoint_proxy, hall.votes.id, unit_id, attendee.person_id)
    assert find_voter(meeting) is Role.OFFICER


@pytest.mark.parametrize(
    ("is_sent", "origin"),
    [(True, "do đơn vị cử dự thay"), (False, "do đồng chí Phạm Thanh Sơn giao quyền")],
)
async def test_the_minutes_name_a_proxy_and_who_gave_the_vote(stage, is_sent, origin):
    meeting, _, officer = await invite(stage)
    sitting = SessionDriver(stage, meeting_id=meeting.id)
    if is_sent:
        answer(meeting)
    else:
        sitting.by(appoint_proxy, sitting.id, sitting.unit(UNIT), consents.actor(officer).person_id)
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    for _, name in sitting.units():
        sitting.cast(motion, name, "yes", role=Role.OFFICER if UNIT in name else Role.LEADER)
    sitting.close_early(motion)

    sentence = f"Đồng chí {OFFICER} thay mặt Kho bạc Nhà nước biểu quyết, {origin}."
    assert sentence in said_in(sitting, numbered(sitting))


@pytest.mark.parametrize(("minutes", "is_noted"), [(0, False), (5, True)])
async def test_the_minutes_note_only_an_absence_of_some_length(stage, minutes, is_noted):
    head, room = await stage.head(), Room(stage)
    meeting_id, unit_id = room.meeting.id, room.unit(UNIT)
    room.by(rollcall.mark_unit_departed, meeting_id, stage.rows(Presence, unit_id=unit_id)[0].id)
    stage.clock.advance(timedelta(minutes=minutes, seconds=1))
    room.by(rollcall.mark_unit_present, meeting_id, unit_id, 1)
    await head.tap_data(f"rollcall.minutes:{meeting_id}")

    assert ("vắng từ" in words(head.files[-2][1])) is is_noted


async def test_the_chair_sees_that_a_new_representative_waits_for_consent(stage):
    leader, head = await stage.joins(UNIT), await stage.head()
    hall = Hall(stage, head, everybody_joins=False)
    await hall.arrive()
    await consents.use(stage.stranger(), consents.invite(head, consents.mandate_of(stage, OFFICER)))
    await hall.show()
    assert "người đại diện mới đang chờ xác nhận" in hall.text

    await consents.answer(leader)
    await hall.show()
    assert "chờ xác nhận" not in hall.text


async def test_units_that_have_not_voted_are_told_once_of_an_extension(stage):
    waiting, done = await stage.joins(UNIT), await stage.joins("Hải quan")
    sitting = SessionDriver(stage)
    motions = [sitting.add(form=VotingForm.OPEN) for _ in range(2)]
    sitting.open()
    for motion in motions:
        sitting.cast(motion, "Hải quan", "yes")
    await stage.settle()
    closes_at = sitting.motion(motions[0]).closes_at + timedelta(hours=1)
    for motion in motions:
        sitting.by(open_votes.extend_vote, motion, closes_at)
    await stage.later(seconds=5)

    assert sum("gia hạn bỏ phiếu đến 10:30" in text for text in waiting.texts) == 1
    assert "Nhận phiếu đến 10:30" in next(text for text in waiting.texts if "Đã mở" in text)
    assert not any("gia hạn" in text for text in done.texts)


async def test_a_member_is_told_who_has_not_voted_and_goes_from_home_to_her_ballot(stage):
    member, sitting = await stage.joins(UNIT), SessionDriver(stage)
    first, second = (sitting.add(form=VotingForm.OPEN) for _ in range(2))
    sitting.open()
    sitting.cast(first, UNIT, "yes")
    await member.send("ai chưa bỏ phiếu")
    assert "Hải quan" in living(member)
    assert "Đơn vị mình" in living(member)

    await member.send("/start")
    assert member.data("Bỏ phiếu") == f"ballot.show:{second}"


@pytest.mark.in_ci
async def test_a_repeated_answer_leaves_the_vote_with_the_substitute_and_tells_nobody(stage):
    meeting, *_ = await invite(stage)
    answer(meeting)
    letters = len(stage.rows(Letter))

    answer(meeting)
    meeting.by(partial(keep_or_give_vote, keeps=False), meeting.id, meeting.unit(UNIT), who=UNIT)

    assert find_voter(meeting) is Role.OFFICER
    assert len(stage.rows(Letter)) == letters


@pytest.mark.in_ci
def test_the_chair_gets_no_code_for_the_seat_of_somebody_who_has_joined(flat):
    room = Room(flat)
    SessionDriver.everybody_joins(room)
    _, seat = room.voter(UNIT)
    bring_in = partial(invite_stand_in, rng=flat.rng)

    assert room.by(bring_in, room.meeting.id, seat.unit_id, LEADER) == (seat.id, "")
