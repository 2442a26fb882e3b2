"""Each way of taking a unit's seat, and what every person then sees."""

from datetime import timedelta

import pytest
import yaml

from bot.commands import seat_consent
from bot.files.import_export import SAMPLES, import_cluster
from handlers.people.second_office import give_consent
from handlers.toolkit.i18n import translator
from models.people.actions.consent import ask_consent
from models.people.actions.signing_in import pins
from models.people.refusals import ChangeBuiltOn, ConsentNeeded, InvitationOver, RequestOver
from models.people.rules.consent import ConsentState
from models.people.rules.invitation_expiry import VALID_FOR
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import Account, AddressKind, ConsentRequest, Mandate, Role, UnitChange
from models.voting.actions.units.membership import change_units, undo_change
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.notifications.notifications_helpers import GATHERED_BY, with_bells
from tests.people.consents import actor, answer, invite, mandate_of, seat, sees, use
from tests.people.seats_helpers import DEPUTY, gather, press, voter_changes
from tests.record.record_helpers import checked
from tests.voting.sessions import SessionDriver


@pytest.mark.by_page_too
async def test_a_second_invitation_takes_the_seat_only_with_consent(either_stage):
    stage, people = either_stage, await gather(either_stage)
    held = seat(people.leader)
    second = await use(stage.stranger(), invite(people.head, held.mandate_id))

    assert (seat(second), seat(people.leader)) == (None, held)
    assert "Đang chờ xác nhận" in second.card
    assert "Đặng Xuân Phong" in second.card
    for phone in (people.leader, people.officer, people.deputy):
        assert sees(phone, "Cần đồng chí xác nhận")
        assert sees(phone, "Tài khoản đ/c Phạm Anh Toàn đang dùng sẽ mất quyền")
    assert not sees(people.other, "Cần đồng chí xác nhận")

    await people.officer.tap("Tôi xác nhận")

    assert (seat(second), seat(people.leader)) == (held, None)
    assert sees(second, "Đã xác nhận: đồng chí đại diện cho Kho bạc")
    assert not sees(second, "Đang chờ xác nhận")
    assert sees(people.leader, "người khác là đại diện của Kho bạc")
    assert sees(people.officer, "Tài khoản cũ cùng tên")
    assert voter_changes(stage) == [("kho-bac", "replaced", "unit")]
    assert "đã đổi người bỏ phiếu: thanh-hoa-kho-bac" in checked(stage)


@pytest.mark.parametrize("verb", ["give", "decline"])
async def test_only_the_unit_or_a_second_office_answers(either_stage, verb):
    stage, people = either_stage, await gather(either_stage)
    gains = await stage.joins(DEPUTY, Role.OFFICER)
    wrong = [
        gains,
        people.other,
        await stage.joins("Cục Thuế", Role.OFFICER),
        await stage.joins("", cluster=OTHER_CLUSTER),
        stage.stranger(),
        *([people.head] if verb == "give" else []),
    ]
    await use(gains, invite(people.head, seat(people.leader).mandate_id))
    for phone in wrong:
        await phone.send("/start")
        await answer(phone, verb)

        assert stage.rows(ConsentRequest)[0].state is ConsentState.WAITING

    await answer(people.deputy, verb)
    await answer(people.officer)  # too late either way

    assert (seat(people.leader) is None) == (verb == "give")
    assert voter_changes(stage) == [("kho-bac", "replaced", "office")] * (verb == "give")


async def test_a_colleague_of_the_head_inside_the_unit_does_not_answer_for_it(stage):
    head, aide = await stage.head(), await stage.joins("Cục Thuế", Role.OFFICER)
    await use(aide, invite(head, mandate_of(stage, "Đặng Xuân Phong")))
    leader = await stage.joins("Kho bạc")
    await press(head, f"people.end:{seat(leader).mandate_id}")
    await answer(aide)

    assert len(actor(aide).seats) == 2
    assert seat(leader)


async def test_ending_a_seat_waits_and_the_emptied_unit_stays_guarded(either_stage):
    stage, people = either_stage, await gather(either_stage)
    held = seat(people.other)
    for _ in range(2):
        await press(people.head, f"people.end:{held.mandate_id}")

    assert seat(people.other) == held
    assert len(stage.rows(ConsentRequest)) == 1
    assert "Đang chờ xác nhận" in people.head.card

    await people.deputy.tap("Tôi xác nhận")

    assert seat(people.other) is None
    assert sees(people.other, "đồng chí thôi đại diện cho Cục Hải quan")
    assert sees(people.head, "Đã thực hiện")

    await press(people.head, f"people.add:{held.cluster_id}:{held.unit_id}:leader")
    await people.head.send("Lê Thị Lan")
    second = await use(stage.stranger(), invite(people.head, stage.rows(Mandate)[-1].id))

    assert seat(second) is None

    await answer(people.deputy)

    assert voter_changes(stage) == [("hai-quan", how, "office") for how in ("ended", "seated")]


@pytest.mark.by_page_too
async def test_an_officer_with_an_earlier_code_is_turned_away_by_the_unit(stage):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    code = invite(head, mandate_of(stage, "Đặng Xuân Phong"))
    leader = await stage.joins("Kho bạc")
    second = await use(stage.stranger(), code)
    await leader.tap("Tôi không đồng ý")
    await second.send("/start")

    assert seat(second) is None
    assert "không được xác nhận" in second.card
    assert sees(head, "đ/c Phạm Anh Toàn không đồng ý")
    assert not sees(deputy, "Cần đồng chí xác nhận")


async def test_a_unit_sees_who_speaks_for_it_since_when_and_by_whose_invitation(either_stage):
    stage, head = either_stage, await either_stage.head()
    leader = await use(stage.stranger(), invite(head, mandate_of(stage, "Phạm Anh Toàn")))
    await stage.later(days=1)
    await use(stage.stranger(), stage.code_for("Kho bạc", Role.OFFICER))

    assert sees(leader, "Tham gia: đ/c Đặng Xuân Phong")
    assert not stage.rows(ConsentRequest)
    assert not voter_changes(stage)

    await leader.tap("Đại diện các đơn vị")
    await press(head, f"seats.show:{seat(leader).cluster_id}:{seat(leader).unit_id}")

    assert "từ 09/11/2026, do đ/c Phạm Thanh Sơn mời" in leader.card
    assert "từ 10/11/2026, do quản trị viên mời" in leader.card
    assert not sees(head, "quản trị viên mời")


async def test_a_retiring_leader_hands_over_with_one_press(stage):
    people = await gather(stage)
    for name in ("Lê Thị Lam", "Lê Thị Lan", "Lê Thị Lan"):
        await press(people.head, f"moving.other:{seat(people.leader).mandate_id}")
        await people.head.send(name)
        await people.head.tap("Thay người")
    (named,) = [row for row in stage.rows(Mandate) if row.replaces_id and not row.to_on]
    successor = await use(stage.stranger(), invite(people.head, named.id))
    await people.leader.tap("Tôi xác nhận")

    assert (seat(people.leader), seat(successor).role) == (None, Role.LEADER)
    assert sees(people.leader, "đồng chí thôi đại diện")
    assert sees(people.officer, "Thôi đại diện: đ/c Phạm Anh Toàn")
    assert voter_changes(stage) == [("kho-bac", "replaced", "unit")]


async def test_a_move_needs_both_units(either_stage):
    people = await gather(either_stage)
    held, goal = seat(people.officer), seat(people.other).unit_id
    await press(people.head, f"moving.move:{held.mandate_id}:{goal}")
    await answer(people.leader)
    await answer(people.leader)

    assert seat(people.officer) == held

    await answer(people.other)

    assert seat(people.officer).unit_id == goal
    assert sees(people.leader, "Thôi đại diện: đ/c Đặng Xuân Phong")
    assert sees(people.other, "Tham gia: đ/c Đặng Xuân Phong")


async def test_a_pin_brings_the_holder_back_at_once_and_a_former_holder_only_by_consent(stage):
    head, leader = await stage.head(), await stage.joins("Kho bạc")
    person, mandate = actor(leader).person_id, seat(leader).mandate_id

    def come_back():
        code = invite(head, mandate)
        stage.do(lambda s: pins.restore_seat_by_pin(s, code, person, stage.clock(), stage.rng))
        return code

    come_back()

    assert not stage.rows(ConsentRequest)

    successor = await use(stage.stranger(), stage.code_for("Kho bạc"))
    code = come_back()

    assert not stage.rows(ConsentRequest)

    await use(leader, code)

    assert seat(leader) is None

    await answer(successor)

    assert seat(leader).mandate_id == mandate


async def test_a_former_holders_pin_opens_her_page_only_until_the_code_expires(stage):
    head, leader = await stage.head(), await stage.joins("Kho bạc")
    person, mandate = actor(leader).person_id, seat(leader).mandate_id
    await use(stage.stranger(), stage.code_for("Kho bạc"))
    code = invite(head, mandate)

    def enter_pin(session):
        return pins.restore_seat_by_pin(session, code, person, stage.clock(), stage.rng)

    number = stage.do(enter_pin)

    assert number in [account.user_id for account in stage.rows(Account, person_id=person)]

    stage.clock.advance(VALID_FOR)
    with pytest.raises(InvitationOver):
        stage.do(enter_pin)


async def test_without_a_deputy_the_operator_confirms_a_lost_phone(stage, monkeypatch):
    head, lost = await stage.head(), await stage.joins("Kho bạc")
    new_phone = await use(stage.stranger(), invite(head, seat(lost).mandate_id))
    monkeypatch.setattr(seat_consent, "read_time", stage.clock)

    def run(number):
        return stage.do(lambda s: seat_consent.confirm_or_list(s, number, translator("vi")))

    assert "người quản lý máy chủ xác nhận yêu cầu số 1" in new_phone.card
    assert "thidua consent 1" in new_phone.card
    assert "Phạm Anh Toàn" in run(None)[0]
    assert seat(new_phone) is None

    run(1)

    assert seat(new_phone)
    assert voter_changes(stage) == [("kho-bac", "replaced", "operator")]
    for number in (1, 2):
        with pytest.raises(RequestOver):
            run(number)


@pytest.mark.parametrize("how", ["lapsed", "withdrawn", "taken by another"])
async def test_a_request_that_is_over_gives_no_seat(stage, how):
    people = await gather(stage)
    second = await use(stage.stranger(), invite(people.head, mandate_of(stage, "Phạm Anh Toàn")))
    if how == "lapsed":
        stage.clock.advance(timedelta(days=11))
    elif how == "withdrawn":
        await people.head.tap("Rút yêu cầu")
    else:
        await use(stage.stranger(), stage.code_for("Kho bạc"))
    await answer(people.deputy)

    assert seat(second) is None


@pytest.mark.parametrize("way", ["end", "absorb", "enter"])
async def test_ending_or_merging_a_unit_needs_its_consent(stage, way):
    people = await gather(stage)
    me, unit, now = actor(people.head), seat(people.leader).unit_id, stage.clock()
    units = {"end": [unit], "absorb": [unit, me.seat.unit_id], "enter": [me.seat.unit_id, unit]}[
        way
    ]
    request = UnitRequest(ChangeKind.END if way == "end" else ChangeKind.MERGE, now.date(), *units)
    with pytest.raises(ConsentNeeded) as needed:
        stage.do(lambda s: change_units(s, me, me.seat.cluster_id, request, now))
    stage.do(lambda s: ask_consent(s, needed.value.change, now))
    await stage.settle()

    assert not stage.rows(UnitChange)

    await people.leader.tap("Tôi xác nhận")

    assert len(stage.rows(UnitChange)) == 1
    assert (seat(people.officer) is not None) == (way == "enter")
    assert sees(people.officer, "Tham gia: đ/c Phạm Thanh Sơn") == (way == "enter")


async def test_a_unit_that_the_head_adds_gets_its_voter_from_a_second_office(stage):
    people = await gather(stage)
    me, now = actor(people.head), stage.clock()
    request = UnitRequest(ChangeKind.ADD, now.date(), name="Sở Mới", short_name="Sở Mới")
    change = stage.do(lambda s: change_units(s, me, me.seat.cluster_id, request, now))
    await press(people.head, f"people.add:{me.seat.cluster_id}:{change.unit_id}:leader")
    await people.head.send("Lê Thị Lan")
    second = await use(stage.stranger(), invite(people.head, stage.rows(Mandate)[-1].id))

    await second.send("tôi vào được chưa?")

    assert seat(second) is None
    assert "⚠️" not in second.text

    await people.deputy.tap("Tôi xác nhận")

    assert seat(second).unit_id == change.unit_id
    with pytest.raises(ChangeBuiltOn):
        stage.do(lambda s: undo_change(s, me, change.id, now))


async def test_a_unit_that_she_adds_while_she_is_alone_joins_like_the_others(stage):
    head = await stage.head()
    me, now = actor(head), stage.clock()
    request = UnitRequest(ChangeKind.ADD, now.date(), name="Sở Mới", short_name="Sở Mới")
    change = stage.do(lambda s: change_units(s, me, me.seat.cluster_id, request, now))
    await stage.later(minutes=5)
    await stage.joins("Hải quan")
    await press(head, f"people.add:{me.seat.cluster_id}:{change.unit_id}:leader")
    await head.send("Lê Thị Lan")

    newcomer = await use(stage.stranger(), invite(head, stage.rows(Mandate)[-1].id))

    assert seat(newcomer).unit_id == change.unit_id


async def test_the_head_changes_her_own_unit_without_asking(stage):
    head = await stage.head()
    officer = await use(stage.stranger(), invite(head, mandate_of(stage, "Bùi Phương Huyền")))
    await press(head, f"people.end:{seat(officer).mandate_id}")

    assert seat(officer) is None
    assert sees(officer, "đồng chí thôi đại diện cho Cục Thuế")


@pytest.mark.parametrize("kind", [AddressKind.MAIL, AddressKind.ZALO_BOT])
@pytest.mark.parametrize("taken", [True, False])
async def test_a_person_who_loses_a_seat_is_told_by_mail_or_zalo(stage, kind, taken):
    head, mandate = await stage.head(), mandate_of(stage, "Đặng Xuân Phong")
    await with_bells(stage, kind)
    if taken:
        await use(stage.stranger(), invite(head, mandate))
    else:
        await press(head, f"people.end:{mandate}")
    await stage.later(**GATHERED_BY)
    stage.do(lambda s: give_consent(s, None, 1, stage.clock()))
    await stage.settle()
    await stage.later(**GATHERED_BY)
    asked, lost = (notification.text for notification in stage.notifiers[kind].arrived)

    assert "Cần đồng chí xác nhận. Hạn: " in asked
    assert ("người khác thay đồng chí" if taken else "đồng chí thôi đại diện") in lost


async def test_a_person_who_confirms_is_warned_that_an_open_vote_stays_with_its_voter(stage):
    people, sitting = await gather(stage), SessionDriver(stage)
    sitting.add()
    sitting.open()
    for phone, warned in ((people.officer, False), (people.leader, True)):
        await use(stage.stranger(), invite(people.head, seat(phone).mandate_id))

        assert sees(people.deputy, "Đang có cuộc bỏ phiếu") == warned


async def test_a_seat_that_the_operators_roster_ends_is_told_once(stage):
    people = await gather(stage)
    roster = yaml.safe_load(next(SAMPLES.rglob(f"{CLUSTER}*.yaml")).read_text("utf-8"))
    roster["people"] = [person for person in roster["people"] if person["name"] != "Phạm Anh Toàn"]
    for _ in range(2):
        stage.do(lambda session: import_cluster(session, roster, stage.clock()))
        await stage.later(seconds=5)

    assert sees(people.leader, "Do quản trị viên thực hiện")
    assert sees(people.officer, "Thôi đại diện: đ/c Phạm Anh Toàn")
    assert voter_changes(stage) == [("kho-bac", "ended", "operator")]
