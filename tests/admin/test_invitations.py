"""What the desk can and cannot do with invitations once the head has joined."""

import pytest

from models.admin.tables import AdminRole
from models.people.actions.mandates import add_speaker
from models.people.rules.consent import ESTABLISHED_AFTER, ConsentState
from models.people.tables import Account, ConsentRequest, Invitation, Mandate, Office, Role
from tests.admin.clerk import CODE
from tests.databases import CLUSTER
from tests.people.consents import actor, answer, confirm_latest, invite, seat, sees, use

AGAIN = "Mời lại Cụm trưởng"
HEADLESS = "không có người điều hành"
NOTICE = "Đã tham gia bằng lời mời của quản trị viên"


async def seat_all(desk):
    """Create a cluster; its head, deputy and member join by the desk's codes."""
    await desk.create()
    return [await use(desk.stage.stranger(), code) for code in await desk.invite()]


async def claim_heads_seat(desk, cluster=CODE):
    [code] = await desk.invite(cluster, AGAIN)
    return await use(desk.stage.stranger(), code)


@pytest.mark.parametrize("role", list(AdminRole))
async def test_once_the_head_has_joined_the_desk_can_only_ask_her(admin, role):
    stage, head = admin.stage, await admin.stage.head()
    await admin.sign_in(role)
    codes = stage.rows(Invitation)
    await admin.post(f"/cum/{CLUSTER}/moi", whom="all")

    assert "từ nay Cụm trưởng mời" in admin.words
    assert "Mời các đại diện" not in admin.words
    assert stage.rows(Invitation) == codes

    await admin.press("Nhắc Cụm trưởng mời")
    await admin.send_again()
    await stage.settle()

    assert "Đã nhắn Cụm trưởng" in admin.words
    assert sum("nhờ đồng chí mời" in text for text in head.texts) == 1

    await head.tap("Mời các đại diện")

    assert any("7 mã" in label for label in head.buttons)


async def test_a_head_who_has_not_joined_or_has_nobody_to_invite_is_not_asked(admin):
    await admin.post(f"/cum/{CLUSTER}/nhac-moi")
    assert "mời lại Cụm trưởng trước" in admin.words

    await seat_all(admin)
    assert (await admin.post(f"/cum/{CODE}/nhac-moi")).status_code == 422


async def test_inviting_the_head_again_adds_no_colleague(admin):
    assert len(await admin.invite(CLUSTER, "Chỉ mời Cụm trưởng")) > 1

    await admin.stage.head()

    assert len(await admin.invite(CLUSTER, AGAIN)) == 1


async def end_heads_seat(head):
    """Return what she was told before she ended her own seat."""
    await head.tap_data(f"people.ending:{seat(head).mandate_id}")
    question = head.card
    await head.tap_data(f"people.end:{seat(head).mandate_id}")
    return question


@pytest.mark.parametrize("returns", [False, True])
async def test_a_cluster_whose_head_has_no_seat_gets_one_by_consent(either_admin, returns):
    stage = either_admin.stage
    await either_admin.create()
    head_code, deputy_code, _ = await either_admin.invite()
    head, deputy = [await use(stage.stranger(), code) for code in (head_code, deputy_code)]

    assert HEADLESS in await end_heads_seat(head)

    seats = stage.rows(Mandate)
    await either_admin.post(f"/cum/{CODE}/moi", whom="all")

    assert "từ nay Cụm trưởng mời" in either_admin.words

    await either_admin.invite(CODE, AGAIN)
    [code] = await either_admin.invite(CODE, AGAIN)
    claimant = await use(head if returns else stage.stranger(), code)

    assert len(stage.rows(Mandate)) == len(seats) + 1
    assert seat(claimant) is None

    await answer(deputy)

    assert seat(claimant) is None, "the deputy has just come by the desk's code too"

    await confirm_latest(stage)

    assert Office.HEAD in seat(claimant).offices


async def test_a_head_gets_back_although_an_officer_who_never_joined_has_a_seat(admin):
    head = await admin.stage.head()
    await end_heads_seat(head)
    for_leader, _for_officer = await admin.invite(CLUSTER, AGAIN)
    await use(head, for_leader)
    await confirm_latest(admin.stage)

    assert (seat(head).role, Office.HEAD in seat(head).offices) == (Role.LEADER, True)


async def test_only_the_heads_last_seat_is_said_to_leave_the_cluster_without_one(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    mine, other = seat(head).mandate_id, seat(member)
    routes = (
        f"people.ending:{mine}",
        f"moving.to:{mine}:{other.unit_id}",
        f"people.ending:{other.mandate_id}",
    )

    async def list_warnings():
        warnings = []
        for route in routes:
            await head.tap_data(route)
            warnings.append(HEADLESS in head.card)
        return warnings

    assert await list_warnings() == [True, True, False]

    await stage.joins("Cục Thuế", Role.OFFICER)

    assert await list_warnings() == [False, False, False]


async def test_the_head_hears_of_codes_used_before_and_after_her_own(either_admin):
    stage = either_admin.stage
    await either_admin.create()
    head_code, deputy_code, member_code = await either_admin.invite()
    deputy = await use(stage.stranger(), deputy_code)
    head = await use(stage.stranger(), head_code)
    await use(stage.stranger(), member_code)

    before, after = (text for text in head.texts if NOTICE in text)
    assert "Tư pháp" in before
    assert "Tài chính" in after
    assert not sees(deputy, NOTICE)


async def test_the_head_reads_who_has_invited_a_colleague_before_she_joined(admin):
    stage = admin.stage
    await admin.create()
    head_code, deputy_code, _ = await admin.invite()
    deputy = await use(stage.stranger(), deputy_code)
    me = actor(deputy)
    place = me.seat.cluster_id, me.seat.unit_id
    now = stage.clock()
    officer = stage.do(
        lambda s: add_speaker(s, me, *place, "Võ Văn Dũng", Role.OFFICER, now, now.date())
    )
    await use(stage.stranger(), invite(deputy, officer))
    head = await use(stage.stranger(), head_code)

    assert not sees(head, NOTICE)
    assert sees(head, f"Võ Văn Dũng, do {me.name} mời")
    assert sees(head, "do quản trị viên mời")


async def test_a_desk_with_every_other_code_does_not_become_head(either_admin):
    head, *puppets = await seat_all(either_admin)
    claimant = await claim_heads_seat(either_admin)
    for puppet in puppets * 2:
        await answer(puppet)

    assert seat(head)
    assert seat(claimant) is None
    assert sees(head, "cần thêm một người")
    assert sees(head, "Mã do quản trị viên cấp")

    await answer(head, "decline")

    assert either_admin.stage.rows(ConsentRequest)[0].state is ConsentState.DECLINED


@pytest.mark.by_page_too
@pytest.mark.parametrize("second", ["member", "head", "operator"])
async def test_a_head_who_lost_her_phone_returns_with_a_second_yes(admin, second):
    head, deputy, member = await seat_all(admin)
    if second == "member":
        admin.stage.clock.advance(ESTABLISHED_AFTER)
    claimant = await claim_heads_seat(admin)
    await deputy.tap("Tôi xác nhận")

    assert seat(claimant) is None
    assert sees(member, "Cần đồng chí xác nhận") == (second == "member")

    if second == "operator":
        await confirm_latest(admin.stage)
    else:
        await {"member": member, "head": head}[second].tap("Tôi xác nhận")

    assert seat(claimant).offices
    assert seat(head) is None


async def test_a_deputy_can_take_the_first_yes_back(admin):
    _, deputy, _ = await seat_all(admin)
    await claim_heads_seat(admin)
    await answer(deputy)
    await deputy.tap("Tôi không đồng ý")

    assert admin.stage.rows(ConsentRequest)[0].state is ConsentState.DECLINED


async def test_a_deputy_whom_the_desk_did_not_seat_confirms_alone(admin):
    stage = admin.stage
    await stage.head()
    deputy = await stage.joins("Quản lý thị trường")
    claimant = await claim_heads_seat(admin, CLUSTER)
    await deputy.tap("Tôi xác nhận")

    assert seat(claimant).offices
    assert len(stage.rows(Account)) == 3
