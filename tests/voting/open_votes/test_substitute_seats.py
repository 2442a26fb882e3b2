"""The seat that is made for a unit's substitute follows the unit's answer."""

from random import SystemRandom

import pytest

from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Reply
from models.people.actions.mandates import create_invitation
from models.people.refusals import NotForYou
from models.people.rules.consent import ConsentState
from models.people.tables import ConsentRequest, Mandate, Person, Role
from models.voting.actions.agenda import appoint_proxy
from models.voting.actions.voters import substitutes
from models.voting.rules.motion import VotingForm
from tests.meetings.meetings import COMES, Gathering, living
from tests.people import consents
from tests.record.record_helpers import checked
from tests.voting.sessions import SessionDriver

UNIT, OFFICER, FIRST, SECOND = "Kho bạc", "Đặng Xuân Phong", "Lê Văn An", "Đỗ Thị Hoa"
WAITS = "đã dùng mã, đang chờ xác nhận"


def sends(name):
    return InvitationAnswer(Reply.SUBSTITUTE, name)


def answer(meeting, given):
    meeting.by(substitutes.answer_invitation, meeting.id, given, meeting.row.version, who=UNIT)


def invite(meeting, name, who=UNIT):
    """Name a substitute, and return the seat's id and its code."""
    answer(meeting, sends(name))
    args = (meeting.id, meeting.unit(UNIT))
    return meeting.by(
        lambda s, me, now: substitutes.invite_delegate(s, me, *args, now, SystemRandom()), who=who
    )


async def join(meeting, name, who=UNIT):
    return await consents.use(meeting.stage.stranger(), invite(meeting, name, who)[1])


async def open_invitation(leader, meeting):
    await leader.send("/start")
    await leader.tap_data(f"invited.show:{meeting.id}", leader.card_id)


@pytest.mark.parametrize(
    "given", [sends(SECOND), COMES, InvitationAnswer(Reply.EXCUSED, why="Đi công tác xa")]
)
async def test_the_code_of_a_dropped_substitute_no_longer_works(stage, given):
    await stage.joins(UNIT)
    meeting, guest = Gathering(stage), stage.stranger()
    mandate_id, code = invite(meeting, FIRST)
    answer(meeting, given)
    await guest.send(code)

    assert not any("Đúng" in label for label in guest.buttons)
    assert stage.rows(Mandate, id=mandate_id)[0].to_on < stage.clock().date()
    assert meeting.invitee(UNIT).proxy_id is None


@pytest.mark.parametrize("is_by_head", [False, True])
async def test_a_dropped_substitute_is_told_and_has_no_say_in_the_next(either_stage, is_by_head):
    stage = either_stage
    leader, _ = await stage.joins(UNIT), await stage.head()
    meeting = Gathering(stage)
    first = await join(meeting, FIRST, None if is_by_head else UNIT)
    if is_by_head:
        await consents.answer(leader)
    assert consents.seat(first).role == Role.SUBSTITUTE
    second = await join(meeting, SECOND)
    await stage.later(seconds=5)

    assert consents.seat(first) is None
    assert consents.sees(first, "thôi đại diện")
    assert consents.seat(second).role == Role.SUBSTITUTE
    assert meeting.invitee(UNIT).proxy_id == consents.actor(second).person_id
    assert "CHÚ Ý" not in checked(stage)


@pytest.mark.parametrize("use", ["roll", "proxy", "meeting"])
async def test_a_seat_with_another_use_stays_but_has_no_say_in_the_next(stage, use):
    await stage.joins(UNIT)
    meeting = Gathering(stage)
    first = await join(meeting, FIRST)
    if use == "roll":
        sitting = SessionDriver(stage, meeting_id=meeting.id)
        sitting.add(form=VotingForm.OPEN)
        sitting.open()
    elif use == "proxy":
        person_id = consents.actor(first).person_id
        meeting.by(appoint_proxy, SessionDriver(stage).id, meeting.unit(UNIT), person_id)
    else:
        answer(Gathering(stage), sends(FIRST))
    second = await join(meeting, SECOND)

    assert [consents.seat(phone).role for phone in (first, second)] == [Role.SUBSTITUTE] * 2


@pytest.mark.in_ci
async def test_an_older_seat_stays_and_so_does_one_that_is_named_again(stage):
    await stage.joins(UNIT)
    meeting = Gathering(stage)
    older, _ = invite(meeting, OFFICER)
    made, _ = invite(meeting, FIRST)
    answer(meeting, sends("Le Van An"))

    assert [stage.rows(Mandate, id=seat)[0].to_on for seat in (older, made)] == [None, None]


async def test_the_heads_code_needs_consent_and_the_leaders_do_not(stage):
    leader, _ = await stage.joins(UNIT), await stage.head()
    meeting, leader_id = Gathering(stage), consents.actor(leader).person_id
    held, code = invite(meeting, FIRST)
    await consents.use(stage.stranger(), code)

    for mandate_id in (held, consents.mandate_of(stage, OFFICER)):
        with_leaders_code = stage.do(
            lambda s, seat=mandate_id: create_invitation(
                s, None, seat, stage.clock(), stage.rng, made_by=leader_id
            )
        )
        await consents.use(stage.stranger(), with_leaders_code)
    assert not stage.rows(ConsentRequest)

    await join(meeting, SECOND, who=None)

    assert len(stage.rows(ConsentRequest)) == 1


@pytest.mark.parametrize("is_dropped", [False, True])
async def test_the_invitation_says_that_a_used_code_waits(stage, is_dropped):
    leader, officer = await stage.joins(UNIT), await stage.joins(UNIT, Role.OFFICER)
    meeting = Gathering(stage)
    _, code = invite(meeting, FIRST, who=None)
    await open_invitation(leader, meeting)
    guest = await consents.use(stage.stranger(), code)
    await stage.later(seconds=5)
    assert WAITS in living(leader)

    if is_dropped:
        answer(meeting, COMES)
    else:
        await consents.answer(officer)
    await stage.later(seconds=5)

    (request,) = stage.rows(ConsentRequest)
    assert request.state is (ConsentState.WITHDRAWN if is_dropped else ConsentState.GIVEN)
    assert (consents.seat(guest) is None) is is_dropped
    assert WAITS not in living(leader)


async def test_the_leader_corrects_the_name_and_the_code_stays_good(stage):
    leader, meeting = await stage.joins(UNIT), Gathering(stage)
    _, code = invite(meeting, FIRST)
    await open_invitation(leader, meeting)
    await leader.tap("Sửa họ tên", message_id=leader.card_id)
    await leader.send("Lê Văn Anh")
    person_id = consents.actor(await consents.use(stage.stranger(), code)).person_id

    invitee = meeting.invitee(UNIT)
    assert (invitee.delegate, invitee.proxy_id) == ("Lê Văn Anh", person_id)
    assert stage.rows(Person, id=person_id)[0].name == "Lê Văn Anh"


@pytest.mark.in_ci
async def test_only_the_leader_renames_and_only_an_unclaimed_seat(stage):
    await stage.joins(UNIT)
    officer, meeting = await stage.joins(UNIT, Role.OFFICER), Gathering(stage)
    _, code = invite(meeting, FIRST, who=None)
    rename = (substitutes.correct_delegate_name, meeting.id, meeting.unit(UNIT))

    with pytest.raises(NotForYou):
        meeting.by(*rename, SECOND, who=UNIT, role=Role.OFFICER)
    assert not meeting.by(*rename, OFFICER, who=UNIT)
    await consents.use(stage.stranger(), code)
    assert not meeting.by(*rename, SECOND, who=UNIT)
    await consents.answer(officer)
    assert not meeting.by(*rename, SECOND, who=UNIT)
    assert meeting.invitee(UNIT).delegate == FIRST


@pytest.mark.by_page_too
async def test_a_name_that_is_typed_below_the_form_is_read(stage):
    leader, meeting = await stage.joins(UNIT), Gathering(stage)
    await leader.send("/start")
    await leader.tap_data(f"invited.substitute:{meeting.id}")
    await leader.send(f"{FIRST}, Phó Giám đốc")

    assert leader.data("Gửi").startswith("invited.send:")
