"""Somebody turns up in the hall in a leader's place, and the chair gets her in and voting."""

import re
from datetime import date, timedelta
from functools import partial
from random import SystemRandom

import pytest

from handlers.people.second_office import give_consent
from models.meetings.actions import rollcall
from models.meetings.tables import Presence
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS
from models.people.queries.consent import find_approvers, find_hall_request
from models.people.refusals import NotForYou, NotYoursToConfirm
from models.people.tables import ConsentRequest, Mandate, Person, Role
from models.personal_data import erase_person
from models.shared.dates import get_local_date
from models.voting.actions.stand_ins import invite_stand_in
from models.voting.rules.motion import VotingForm
from models.voting.tables import Elector, Motion, OpenVote
from tests.documents.minutes.minutes_helpers import words
from tests.elections.outgoing_head_helpers import hand_over
from tests.meetings.meetings import living
from tests.people import consents
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.voting.conference.chairing import Hall

UNIT, LEADER, GUEST = "Kho bạc", "Phạm Anh Toàn", "Lê Thị Hạnh"
OTHER, QUESTION = "Thống kê", "Góp quỹ 2 triệu?"
NAMED, SECRET = "Mở biểu quyết công khai", "Mở bỏ phiếu kín"
CODE = re.compile(rf"\b[{CODE_LETTERS}]{{5}}-[{CODE_LETTERS}]{{5}}\b")


@remembered_conversation
async def begin(stage):
    """Begin a meeting with all units ticked in; return it, the leader's phone and a member's."""
    leader, member = await stage.joins(UNIT), await stage.joins(OTHER)
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    return hall, leader, member


async def press(hall, payload):
    await hall.phone.tap_data(payload, hall.card.message_id)


def read_code(hall):
    return CODE.findall(" ".join(hall.phone.texts))[-1]


async def invite(hall, name=GUEST):
    await press(hall, f"chair.show:{hall.meeting.id}:roll")
    await hall.tap("Có người dự thay", UNIT)
    await hall.phone.send(name)
    return read_code(hall)


async def admit(hall, member):
    guest = await consents.use(hall.stage.stranger(), await invite(hall))
    await consents.answer(member)
    await hall.stage.later(seconds=2)
    return guest


async def type_question(hall):
    await hall.show()
    await hall.tap("Biểu quyết nhanh")
    await hall.phone.send(QUESTION)


async def open_quick_vote(hall, label):
    await type_question(hall)
    await hall.tap(label)
    if not hall.open_motions:  # most units have not joined
        await hall.tap("Vẫn mở")


def list_approvers(stage):
    request_id, today = stage.rows(ConsentRequest)[-1].id, get_local_date(stage.clock())
    return stage.do(lambda s: {*find_approvers(s, s.get_one(ConsentRequest, request_id), today)})


def get_id(phone):
    return consents.actor(phone).person_id


def get_stay(hall, unit):
    return hall.stage.rows(Presence, unit_id=hall.meeting.unit(unit))[-1]


async def test_a_stranger_is_invited_from_the_roll_call_confirmed_and_votes(either_stage):
    stage = either_stage
    hall, leader, member = await begin(stage)
    guest = await consents.use(stage.stranger(), await invite(hall))
    await stage.later(seconds=2)
    assert (get_stay(hall, UNIT).name, consents.seat(guest)) == (GUEST, None)
    assert OTHER in hall.text
    assert consents.sees(member, "đang có mặt và đúng là vừa dùng mã")

    await member.send("/start")
    assert GUEST in living(member)
    await member.tap("Xem và trả lời", message_id=member.card_id)
    await member.tap("Tôi xác nhận", message_id=member.card_id)
    await stage.later(seconds=2)
    await hall.follow(f"Giao quyền cho {GUEST}")
    await open_quick_vote(hall, NAMED)

    assert stage.rows(Elector, unit_id=hall.meeting.unit(UNIT))[0].person_id == get_id(guest)
    assert any(GUEST in text and consents.actor(member).name in text for text in leader.texts)
    assert "CHÚ Ý" not in checked(stage)


@pytest.mark.in_ci
async def test_the_request_is_found_for_a_members_screen_and_not_for_the_chairs(stage):
    hall, _, member = await begin(stage)
    await consents.use(stage.stranger(), await invite(hall))
    request = stage.rows(ConsentRequest)[-1]

    def find(phone):
        me = consents.actor(phone)
        return stage.do(lambda s: (x := find_hall_request(s, me, stage.clock())) and x.id)

    assert (find(member), find(hall.phone)) == (request.id, None)


async def test_a_guest_on_the_roll_call_is_invited_from_the_warning_of_a_quick_vote(stage):
    hall, _, member = await begin(stage)
    await type_question(hall)
    assert "chưa có mặt" not in hall.text

    hall.meeting.by(rollcall.name_guest, hall.meeting.id, get_stay(hall, UNIT).id, f"{GUEST}, Phó")
    await hall.tap("Đổi hạn", "5 phút")
    assert f"{LEADER} chưa có mặt" in hall.text
    await hall.tap("Cách xử lý")
    await hall.follow(f"Đưa mã cho {GUEST}")
    await consents.use(stage.stranger(), read_code(hall))
    await consents.answer(member)
    await stage.later(seconds=2)
    await hall.follow(f"Giao quyền cho {GUEST}")

    assert QUESTION in hall.text
    assert "chưa có mặt" not in hall.text
    await hall.follow(NAMED)
    (vote,) = hall.open_motions
    assert vote.closes_at - vote.opened_at < timedelta(minutes=7)


async def test_only_who_was_known_and_is_in_the_room_confirms(stage):
    colleague = await stage.joins("Cục Thuế", Role.OFFICER)
    hall, leader, member = await begin(stage)
    meeting = hall.meeting
    await stage.joins("Bảo hiểm")  # after the roll call
    meeting.by(rollcall.mark_unit_departed, meeting.id, get_stay(hall, OTHER).id)
    await consents.use(stage.stranger(), await invite(hall))
    assert list_approvers(stage) == {get_id(leader)}
    request_id = stage.rows(ConsentRequest)[-1].id
    for me in map(consents.actor, (hall.phone, colleague, member)):
        with pytest.raises(NotYoursToConfirm):
            stage.do(lambda session, me=me: give_consent(session, me, request_id, stage.clock()))

    meeting.by(rollcall.mark_unit_present, meeting.id, meeting.unit(OTHER), 1)
    assert list_approvers(stage) == {get_id(leader), get_id(member)}
    stage.clock.advance(timedelta(days=1))
    assert list_approvers(stage) == {get_id(leader)}


async def test_the_room_confirms_no_second_seat_and_no_leaders_seat(stage):
    hall, leader, _ = await begin(stage)
    await consents.use(hall.phone, await invite(hall))
    assert list_approvers(stage) == {get_id(leader)}

    code = consents.invite(hall.phone, consents.mandate_of(stage, LEADER))
    await consents.use(stage.stranger(), code)
    assert list_approvers(stage) == {get_id(leader)}


async def test_a_stand_in_admitted_by_the_room_cannot_help_to_unseat_the_leader(stage):
    hall, leader, member = await begin(stage)
    await admit(hall, member)
    await hall.show()  # the code's card has moved on, and a page takes only its buttons from it
    await press(hall, f"people.end:{consents.mandate_of(stage, LEADER)}")

    assert consents.seat(leader).role is Role.LEADER
    assert len(stage.rows(ConsentRequest)) == 2
    assert list_approvers(stage) == {get_id(leader)}


async def test_a_person_who_is_admitted_during_a_named_vote_raises_her_hand(either_stage):
    hall, _, member = await begin(either_stage)
    await open_quick_vote(hall, NAMED)
    assert "không có phiếu" not in hall.text
    guest = await admit(hall, member)
    assert f"{GUEST} không có phiếu" in hall.text
    await guest.send("/start")
    assert "hãy giơ tay" in living(guest)
    await guest.tap_data(f"ballot.show:{hall.open_motions[0].id}")
    assert "hãy giơ tay" in living(guest)

    await hall.show()
    await hall.tap(f"Ghi giơ tay: {UNIT}", UNIT)
    await hall.show()
    assert len(either_stage.rows(OpenVote, unit_id=hall.meeting.unit(UNIT))) == 1
    assert "không có phiếu" not in hall.text
    await guest.tap_data(f"ballot.show:{hall.open_motions[0].id}")
    assert "Đã ghi đơn vị mình giơ tay: Không đồng ý." in living(guest)


@pytest.mark.in_ci
async def test_a_mistyped_name_is_corrected_below_its_code(stage):
    hall, *_ = await begin(stage)
    await invite(hall, "Lê Thị Hnah")
    seats = len(stage.rows(Mandate))
    assert hall.action == "Tiếp tục"
    await hall.tap("Sửa họ tên")
    await hall.phone.send(GUEST)

    assert GUEST in hall.text
    assert (get_stay(hall, UNIT).name, len(stage.rows(Mandate))) == (GUEST, seats)


async def test_the_chairs_screen_offers_the_vote_to_a_confirmed_substitute(stage):
    hall, _, member = await begin(stage)
    await admit(hall, member)
    await hall.show()
    await hall.tap(f"Giao quyền: {UNIT}", f"Giao quyền cho {GUEST}")

    assert "chưa có mặt" not in hall.text


async def test_the_minutes_of_an_early_meeting_with_a_late_substitute_are_true(stage):
    hall = Hall(stage, await stage.head())
    meeting = hall.meeting
    stage.clock.advance(meeting.row.starts_at - timedelta(minutes=50) - stage.clock())
    meeting.by(rollcall.open_roll, meeting.id, None)
    for unit_id, name in hall.votes.units():
        if UNIT not in name:
            meeting.by(rollcall.mark_unit_present, meeting.id, unit_id, 0)
    motion_id = hall.votes.add(form=VotingForm.OPEN)
    hall.votes.open()
    for _, name in hall.votes.units():
        if UNIT not in name:
            hall.votes.cast(motion_id, name, "yes")
    await hall.votes.run_out(motion_id)
    stage.clock.advance(timedelta(minutes=1))
    await hall.show()
    await invite(hall)
    meeting.by(rollcall.end_meeting, meeting.id)
    await press(hall, f"rollcall.minutes:{meeting.id}")
    minutes = words(hall.phone.files[-2][1])

    assert "Thời gian bắt đầu: 07:10" in minutes
    assert "dự thay" in minutes
    came = f"{get_stay(hall, UNIT).came_at + timedelta(hours=7):%H:%M}"
    assert f"Đến sau khi đã bắt đầu biểu quyết: Kho bạc Nhà nước tỉnh ({came})." in minutes
    assert "Vắng mặt khi biểu quyết: 1 đơn vị." in minutes
    assert "Không biểu quyết" not in minutes


async def test_a_secret_vote_is_opened_again_for_who_was_admitted_during_it(stage):
    hall, _, member = await begin(stage)
    await open_quick_vote(hall, SECRET)
    guest = await admit(hall, member)
    await guest.send("/start")
    assert "hủy để mở lại" in living(guest)

    await hall.tap("Hủy để mở lại")
    assert "cùng bỏ phiếu" in hall.text
    await hall.tap("Hủy biểu quyết")
    await hall.follow(f"Giao quyền cho {GUEST}")
    await hall.tap("Vẫn mở")

    (vote,) = hall.open_motions
    (elector,) = stage.rows(Elector, motion_id=vote.id, unit_id=hall.meeting.unit(UNIT))
    assert elector.person_id == get_id(guest)


async def test_the_list_of_voters_stays_in_reach_while_a_voter_is_absent(stage):
    hall, *_ = await begin(stage)
    await invite(hall)
    await type_question(hall)
    await hall.tap(SECRET, "Người bỏ phiếu")

    assert LEADER in hall.text


@pytest.mark.parametrize(("name", "added"), [(GUEST, 0), ("le thi hanh", 0), ("Lê Thị Hành", 1)])
async def test_a_name_that_the_unit_has_makes_no_second_seat(stage, name, added):
    hall, *_ = await begin(stage)
    code = await invite(hall)
    seats, unit_id = len(stage.rows(Mandate)), hall.meeting.unit(UNIT)
    await press(hall, f"chair.show:{hall.meeting.id}:roll")
    await hall.tap("Có người dự thay", UNIT, GUEST)

    assert read_code(hall) != code

    await press(hall, f"people.add:{hall.votes.cluster_id}:{unit_id}:substitute")
    await hall.phone.send(name)

    assert len(stage.rows(Mandate)) == seats + added
    assert ("đã có người này" in hall.text) is not bool(added)


@pytest.mark.parametrize(
    "question",
    [
        "người đi họp thay có được biểu quyết không?",
        "cử chị Hạnh đi thay",
        "làm sao để người dự thay bỏ phiếu được",
        "kho bạc có người đi họp thay thì làm thế nào",
    ],
)
async def test_a_question_about_a_substitute_is_answered_during_the_meeting(stage, question):
    hall, _, member = await begin(stage)
    await hall.phone.send(question)
    await member.send(question)

    assert hall.phone.data("Có người dự thay") == f"standin.units:{hall.meeting.id}"
    assert "báo chủ trì" in living(member)


@pytest.mark.parametrize("has_ids", [True, False])
async def test_erasing_a_proxy_takes_her_name_from_the_votes(stage, has_ids):
    hall, _, member = await begin(stage)
    person_id = get_id(await admit(hall, member))
    await hall.follow("Giao quyền cho")
    await open_quick_vote(hall, NAMED)

    def erase(session):
        motion = session.get_one(Motion, motion_id)
        if has_ids:
            session.get_one(Person, person_id).name = "Lê Hạnh"
        else:
            notes = motion.voter_notes
            motion.voter_notes = [{k: v for k, v in x.items() if "_id" not in k} for x in notes]
        seat = session.get_one(Mandate, seat_id)
        seat.from_on = seat.to_on = date(2026, 1, 1)
        erase_person(session, person_id, "?", stage.clock())

    motion_id, seat_id = hall.open_motions[0].id, stage.rows(Mandate, person_id=person_id)[0].id
    stage.do(erase)

    (note,) = stage.rows(Motion)[0].voter_notes
    assert (note["proxy_name"], note["given_by"]) == ("?", consents.actor(hall.phone).name)


async def test_the_minutes_take_a_question_that_was_typed_again_for_a_second_try(stage):
    hall, *_ = await begin(stage)
    await open_quick_vote(hall, NAMED)
    await press(hall, f"voting.voiding:{hall.open_motions[0].id}:1")
    await hall.tap("Hủy biểu quyết")
    stage.clock.advance(timedelta(minutes=20))
    await open_quick_vote(hall, NAMED)
    (vote,) = hall.open_motions
    await press(hall, f"hands.all:{vote.id}")
    await stage.later(minutes=20)
    await press(hall, f"rollcall.minutes:{hall.meeting.id}:1")
    minutes = words(hall.phone.files[-2][1])

    opened = f"{vote.opened_at + timedelta(hours=7):%H:%M}"
    assert re.findall(rf"(\d\d:\d\d): [^:]*{re.escape(QUESTION)}", minutes) == [opened]
    assert "Lần thứ 2" in minutes
    assert re.findall(r"\?[:.]", minutes) == []


def count_codes_and_pictures(phone):
    return len(phone.tree.xpath("//div[@class='secret'] | //img[@class='scannable']"))


async def test_a_used_code_gives_way_to_the_name_of_who_has_joined(stage):
    stage.by_page = "Cục Thuế"
    hall, _, member = await begin(stage)
    await hall.phone.tap_data(f"standin.ask:{hall.meeting.id}:{hall.meeting.unit(UNIT)}")
    await hall.phone.send(GUEST)
    code = read_code(hall)
    await stage.joins("Bảo hiểm")
    await hall.phone.look()
    assert count_codes_and_pictures(hall.phone) == 2

    await consents.use(stage.stranger(), code)
    await stage.later(seconds=2)
    await hall.phone.look()
    assert count_codes_and_pictures(hall.phone) == 0
    assert f"Mã của đồng chí {GUEST} đã được dùng." in hall.text

    await consents.answer(member)
    await stage.later(seconds=2)
    await hall.phone.look()
    assert count_codes_and_pictures(hall.phone) == 0
    assert re.search(f"Đã tham gia\\W+{GUEST}", hall.text)


async def test_a_leader_who_has_checked_in_stays_on_the_roll_call_beside_a_guest(stage):
    hall, leader, member = await begin(stage)
    args = (consents.actor(leader), hall.meeting.id, hall.meeting.unit(UNIT), 1, stage.clock())
    stage.do(lambda session: rollcall.check_in(session, *args))
    await press(hall, f"standin.ask:{hall.meeting.id}:{hall.meeting.unit(UNIT)}")
    assert f"Đã điểm danh: {LEADER}. Người dự thay sẽ được ghi thêm." in hall.text
    await hall.tap("Sửa điểm danh")
    assert hall.card.route == f"rollcall.unit:{hall.meeting.id}:{hall.meeting.unit(UNIT)}"

    await admit(hall, member)
    await open_quick_vote(hall, NAMED)

    assert get_stay(hall, UNIT).name == f"{LEADER}; {GUEST}"
    assert stage.rows(Elector, unit_id=hall.meeting.unit(UNIT))[0].person_id == get_id(leader)


async def test_the_question_for_a_name_says_what_becomes_of_the_roll_call(stage):
    hall, *_ = await begin(stage)
    meeting = hall.meeting
    await press(hall, f"standin.ask:{meeting.id}:{meeting.unit(UNIT)}")
    assert "Danh sách sẽ ghi người dự thay, không ghi thủ trưởng." in hall.text

    meeting.by(rollcall.mark_unit_departed, meeting.id, get_stay(hall, OTHER).id)
    await press(hall, f"standin.ask:{meeting.id}:{meeting.unit(OTHER)}")
    assert "Đơn vị sẽ được ghi có mặt" in hall.text


async def test_the_leader_of_a_unit_ticked_in_without_a_name_is_not_called_absent(stage):
    hall, _, member = await begin(stage)
    await admit(hall, member)

    def forget_name(session):
        session.get_one(Presence, stay_id).name = ""

    stay_id = get_stay(hall, UNIT).id
    stage.do(forget_name)
    await press(hall, f"absent.show:{hall.meeting.id}:{hall.meeting.unit(UNIT)}")

    assert "chưa có mặt" not in hall.text
    assert f"sẽ ghi người dự thay, không ghi đồng chí {LEADER}." in hall.text
    await hall.follow(f"Giao quyền cho {GUEST}")
    assert get_stay(hall, UNIT).name == GUEST


@pytest.mark.in_ci
async def test_the_outgoing_head_brings_in_a_substitute_but_no_leader(stage):
    hall, leader, _ = await begin(stage)
    hand_over(hall.votes, get_local_date(stage.clock()))

    await consents.use(stage.stranger(), await invite(hall))
    await consents.answer(leader)

    assert [row.state.value for row in stage.rows(ConsentRequest)] == ["given"]
    await stage.later(seconds=2)
    await hall.show()
    await hall.tap(f"Giao quyền: {UNIT}", f"Giao quyền cho {GUEST}")
    await open_quick_vote(hall, NAMED)
    (voter,) = stage.rows(Elector, unit_id=hall.votes.unit(UNIT))
    assert stage.rows(Person, id=voter.person_id)[0].name == GUEST
    absent = hall.votes.unit("Hải quan"), hall.meeting.person("Hải quan")
    with pytest.raises(NotForYou):
        hall.votes.by(partial(invite_stand_in, rng=SystemRandom()), hall.meeting.id, *absent)
