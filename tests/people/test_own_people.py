"""A unit manages its own people, without the head and without anybody's consent."""

import pytest

from models.admin.actions.clusters import ADMINISTRATOR
from models.people.actions import mandates, person_moves
from models.people.actions.signing_in.invitation_codes import extract_invitation_code
from models.people.queries.consent import find_admin_arrivals
from models.people.refusals import NotForYou
from models.people.rules.consent import BY_HALL
from models.people.tables import ConsentRequest, Mandate, Person, Role
from models.voting.actions.casting import cast_vote
from models.voting.refusals import VoterLeft
from models.voting.rules.motion import VotingForm
from models.voting.tables import Envelope, OpenVote
from tests.people.consents import actor, answer, invite, mandate_of, seat, sees, use
from tests.people.seats_helpers import gather, list_readers, press, voter_changes
from tests.voting.sessions import SessionDriver

SUCCESSOR_WAITS = "Người thay đang chờ đồng chí bỏ phiếu"


def read_code(phone):
    return next(filter(None, map(extract_invitation_code, reversed(phone.texts))))


async def name_successor(phone, name="Lê Thị Lan"):
    await phone.send("tôi chuyển công tác")
    await phone.tap("Tôi chuyển công tác")
    await phone.send(name)


async def hand_on(phone, name="Lê Thị Lan"):
    await name_successor(phone, name)
    await phone.tap("Thay người")
    return read_code(phone)


@pytest.mark.by_page_too
async def test_a_leader_invites_her_clerk(stage):
    people = await gather(stage)
    await people.leader.send("thêm cán bộ của đơn vị tôi")
    await people.leader.tap("Thêm cán bộ của đơn vị")
    await people.leader.send("Lê Thị Lan")
    await people.leader.tap("Tạo mã tham gia")
    clerk = await use(stage.stranger(), read_code(people.leader))

    assert (seat(clerk).unit_id, seat(clerk).role) == (seat(people.leader).unit_id, Role.OFFICER)
    assert list_readers(people, "Tham gia: đ/c Lê Thị Lan") == ["head", "officer"]
    assert not stage.rows(ConsentRequest)
    assert not voter_changes(stage)


async def test_a_leader_removes_her_clerk(stage):
    people = await gather(stage)
    held = seat(people.officer).mandate_id
    await press(people.leader, f"people.person:{held}")
    await people.leader.tap_data(f"people.ending:{held}")
    await people.leader.tap_data(f"people.end:{held}")

    assert seat(people.officer) is None
    assert list_readers(people, "đồng chí thôi đại diện") == ["officer"]
    assert list_readers(people, "Thôi đại diện: đ/c Đặng Xuân Phong") == ["head"]


@pytest.mark.parametrize(
    ("who", "colleague", "recorded"),
    [("leader", "officer", [("kho-bac", "replaced", "none")]), ("officer", "leader", [])],
)
async def test_anybody_hands_on_her_seat_and_holds_it_until_then(stage, who, colleague, recorded):
    people = await gather(stage)
    leaver = getattr(people, who)
    held = seat(leaver)
    code = await hand_on(leaver)

    assert seat(leaver) == held

    successor = await use(stage.stranger(), code)

    assert seat(leaver) is None
    assert (seat(successor).unit_id, seat(successor).role) == (held.unit_id, held.role)
    assert list_readers(people, "Tham gia: đ/c Lê Thị Lan") == ["head", colleague]
    assert voter_changes(stage) == recorded


def list_roles(phone):
    return [held.role for held in actor(phone).everywhere]


async def test_a_clerk_who_succeeds_her_leader_has_one_seat_to_hand_on(either_stage):
    people = await gather(either_stage)
    await use(people.officer, await hand_on(people.leader, actor(people.officer).name))

    assert (list_roles(people.leader), list_roles(people.officer)) == ([], [Role.LEADER])
    assert list_readers(people, "đồng chí thôi đại diện") == ["leader"]

    successor = await use(either_stage.stranger(), await hand_on(people.officer))

    assert (list_roles(people.officer), list_roles(successor)) == ([], [Role.LEADER])


async def test_a_leader_who_takes_over_from_her_clerk_keeps_only_her_own_seat(stage):
    people = await gather(stage)
    held = seat(people.leader)
    await use(people.leader, await hand_on(people.officer, actor(people.leader).name))

    assert (list(actor(people.leader).everywhere), seat(people.officer)) == ([held], None)
    assert not voter_changes(stage)


def add_clerks_seat(phone):
    me = actor(phone)
    mandate = Mandate(
        person_id=me.person_id,
        cluster_id=me.seat.cluster_id,
        unit_id=me.seat.unit_id,
        role=Role.OFFICER,
        from_on=phone.stage.clock().date(),
    )
    phone.stage.do(lambda session: session.add(mandate))


async def test_handing_on_also_ends_a_second_seat_that_is_stored(stage):
    leader = await stage.joins("Kho bạc")
    code = await hand_on(leader)
    add_clerks_seat(leader)
    await use(stage.stranger(), code)

    assert list_roles(leader) == []


async def test_a_move_to_a_unit_in_which_she_sits_leaves_her_one_seat(stage):
    head = actor(await stage.head())
    now = stage.clock()
    mandate_id = mandate_of(stage, "Đặng Xuân Phong")
    unit_id = head.seat.unit_id
    [old] = stage.rows(Mandate, id=mandate_id)
    other = Mandate(**old.model_dump(exclude={"id"}) | {"unit_id": unit_id, "role": Role.LEADER})
    stage.do(lambda session: session.add(other))
    moved = stage.do(
        lambda s: person_moves.move_person(s, head, mandate_id, unit_id, now, now.date())
    )

    held = stage.rows(Mandate, person_id=old.person_id, to_on=None)
    assert [(row.id, row.role) for row in held] == [(moved, Role.LEADER)]


async def test_a_voter_who_hands_on_is_warned_of_an_open_vote(stage):
    people = await gather(stage)
    sitting = SessionDriver(stage)
    sitting.add()
    sitting.open()
    await name_successor(people.leader)
    await name_successor(people.officer)

    assert list_readers(people, "còn phiếu chưa bỏ") == ["leader"]


def cast(phone, motion, mark):
    stage = phone.stage
    me = actor(phone)
    now = stage.clock()
    stage.do(
        lambda s: cast_vote(s, me, motion, me.seat.unit_id, [mark], now, stage.rng, informed=True)
    )


async def open_vote(sitting, form=VotingForm.SECRET):
    motion = sitting.add(form=form)
    sitting.open()
    await sitting.stage.settle()
    return motion


@pytest.mark.parametrize("form", [VotingForm.SECRET, VotingForm.OPEN])
async def test_a_handover_waits_for_the_ballot_which_then_stands(either_stage, form):
    stage = either_stage
    leader = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    code = await hand_on(leader)
    motion = await open_vote(sitting, form)
    successor = await use(stage.stranger(), code)

    assert sees(successor, "cần bỏ phiếu trước")
    assert seat(successor) is None

    cast(leader, motion, "no")
    await use(successor, code)
    await press(successor, f"ballot.show:{motion}")

    assert seat(leader) is None
    assert "Đơn vị đã có phiếu" in successor.card
    with pytest.raises(VoterLeft):
        cast(successor, motion, "yes")
    assert len(stage.rows(Envelope) + stage.rows(OpenVote)) == 1


async def test_a_handover_waits_no_longer_than_the_vote(stage):
    leader = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    code = await hand_on(leader)
    await open_vote(sitting)
    await stage.later(minutes=61)

    assert seat(await use(stage.stranger(), code))


@pytest.mark.in_ci
async def test_a_voter_is_told_once_that_her_successor_waits(stage):
    people = await gather(stage)
    code = await hand_on(people.leader)
    motion = await open_vote(SessionDriver(stage))

    assert list_readers(people, SUCCESSOR_WAITS) == []

    successor = await use(stage.stranger(), code)
    await use(successor, code)

    assert list_readers(people, SUCCESSOR_WAITS) == ["leader"]
    (letter,) = [text for text in people.leader.texts if SUCCESSOR_WAITS in text]
    assert "Lê Thị Lan" in letter
    assert people.leader.data("Mở phiếu") == f"ballot.show:{motion}"


async def test_the_head_votes_for_her_unit_until_her_successor_has_joined(stage):
    head = await stage.head()
    held = seat(head)
    await press(head, f"moving.other:{held.mandate_id}")
    await head.send("Lê Thị Lan")
    await head.tap("Thay người")
    code = read_code(head)
    motion = await open_vote(SessionDriver(stage))
    successor = await use(stage.stranger(), code)

    assert seat(head) == held
    assert seat(successor) is None

    cast(head, motion, "yes")
    await use(successor, code)

    assert seat(head) is None
    assert seat(successor).offices == held.offices

    for text in ("/start", "đơn vị nào chưa nộp"):
        await head.send(text)
        assert "không đại diện cho đơn vị nào" in head.texts[-1]
        assert "Cụm trưởng" not in head.texts[-1]
    assert len(stage.rows(Envelope)) == 1
    assert not stage.rows(ConsentRequest)


async def test_a_replacement_by_the_head_waits_for_no_ballot(stage):
    people = await gather(stage)
    motion = await open_vote(SessionDriver(stage))
    await press(people.head, f"moving.other:{seat(people.leader).mandate_id}")
    await people.head.send("Lê Thị Lan")

    assert "người thay không bỏ phiếu được" in people.head.card

    await people.head.tap("Thay người")
    successor = await use(stage.stranger(), read_code(people.head))
    await answer(people.deputy)
    await press(successor, f"ballot.show:{motion}")

    assert seat(people.leader) is None
    assert "thôi đại diện khi chưa bỏ phiếu" in successor.card


@pytest.mark.parametrize(("who", "whose"), [("officer", "leader"), ("other", "officer")])
async def test_nobody_changes_her_leaders_seat_or_another_units(stage, who, whose):
    people = await gather(stage)
    me = actor(getattr(people, who))
    held = seat(getattr(people, whose)).mandate_id
    now = stage.clock()

    with pytest.raises(NotForYou):
        invite(getattr(people, who), held)
    with pytest.raises(NotForYou):
        stage.do(lambda s: mandates.end_mandate(s, me, held, now, now.date()))
    with pytest.raises(NotForYou):
        stage.do(lambda s: person_moves.name_successor(s, me, held, "Lê Lan", now, now.date()))


async def test_a_leader_adds_no_second_leader(stage):
    me = actor((await gather(stage)).leader)
    now = stage.clock()

    with pytest.raises(NotForYou):
        stage.do(
            lambda s: mandates.add_speaker(
                s, me, 1, me.seat.unit_id, "Lê Lan", Role.LEADER, now, now.date()
            )
        )


async def test_the_code_of_a_leader_who_was_removed_needs_consent(stage):
    people = await gather(stage)
    code = await hand_on(people.other)
    await press(people.head, f"people.end:{seat(people.other).mandate_id}")
    await answer(people.deputy)
    successor = await use(stage.stranger(), code)

    assert seat(successor) is None
    assert sees(successor, "Đang chờ xác nhận")


async def test_whom_only_the_room_let_in_hands_on_with_consent(stage):
    people = await gather(stage)
    attendee = await use(stage.stranger(), invite(people.head, seat(people.officer).mandate_id))
    await answer(people.deputy)
    stage.do(lambda session: setattr(session.get(ConsentRequest, 1), "given_as", BY_HALL))
    successor = await use(stage.stranger(), await hand_on(attendee))

    assert seat(successor) is None
    assert sees(successor, "Đang chờ xác nhận")


async def test_an_administrator_gains_no_independent_voice_by_inviting_a_clerk(either_stage):
    stage = either_stage
    held = mandate_of(stage, "Phạm Anh Toàn")

    def invite_as_administrator(session):
        administrator = Person(name=ADMINISTRATOR)
        session.add(administrator)
        session.flush()
        return mandates.create_invitation(
            session, None, held, stage.clock(), stage.rng, made_by=administrator.id
        )

    leader = await use(stage.stranger(), stage.do(invite_as_administrator))
    clerk = await use(stage.stranger(), invite(leader, mandate_of(stage, "Đặng Xuân Phong")))
    await stage.head()

    arrivals = stage.do(lambda session: find_admin_arrivals(session, 1))
    assert list(arrivals) == [actor(leader).person_id, actor(clerk).person_id]
