"""What becomes of a request, made on Monday 09/11, that the unit concerned does not answer."""

from datetime import date

import pytest

from bot.playground.telegram.user_actions import set_blocked
from handlers.reminders.duty_view import NO_NAMES, name_duty
from handlers.reminders.public_wording import PublicTranslator
from handlers.toolkit.i18n import translator
from models.people.rules.consent import ConsentState
from models.people.tables import ConsentRequest, Mandate, Role
from models.shared.duties import Duty, DutyKind
from tests.people.consents import answer, invite, seat, sees, use
from tests.people.seats_helpers import DEPUTY, gather, list_readers, press, voter_changes
from tests.record.record_helpers import checked
from tests.stage import MONDAY

REMINDER = "Trả lời yêu cầu xác nhận số 1"
LAPSED = "yêu cầu đã hết hạn xác nhận"


async def replace_leader(stage, people):
    return await use(stage.stranger(), invite(people.head, seat(people.leader).mandate_id))


async def test_after_three_working_days_two_other_units_confirm(either_stage):
    stage = either_stage
    people = await gather(stage)
    colleague = await stage.joins("Hải quan", Role.OFFICER)
    aide = await stage.joins("Cục Thuế", Role.OFFICER)
    second = await stage.joins("Bảo hiểm")
    held = seat(people.leader)
    newcomer = await replace_leader(stage, people)
    await stage.later(days=3)
    await answer(people.other)
    await answer(second)

    assert seat(newcomer) is None
    assert "Sau ngày 12/11/2026, hai đơn vị khác" in newcomer.card

    await stage.later(days=1)

    assert list_readers(people, "hai đơn vị khác có thể xác nhận thay") == ["other"]

    for phone in (people.other, people.other, colleague, aide, people.head):
        await answer(phone)

    assert seat(newcomer) is None
    assert sees(people.other, "Cần thêm một đơn vị nữa")

    await second.tap("Tôi xác nhận")

    assert (seat(newcomer), seat(people.leader)) == (held, None)
    assert voter_changes(stage) == [("kho-bac", "replaced", "units")]
    assert "đã đổi người bỏ phiếu: thanh-hoa-kho-bac" in checked(stage)


@pytest.mark.in_ci
@pytest.mark.telegram
async def test_if_nobody_is_left_to_confirm_other_units_are_asked_at_once(either_stage):
    stage = either_stage
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    first, second = await stage.joins("Hải quan"), await stage.joins("Bảo hiểm")
    [officer] = stage.rows(Mandate, unit_id=seat(deputy).unit_id, role=Role.OFFICER)
    held = seat(deputy).mandate_id
    stage.do(lambda session: setattr(session.get_one(Mandate, held), "to_on", date(2026, 11, 8)))
    newcomer = await use(stage.stranger(), invite(head, officer.id))

    assert "Cần hai đơn vị khác cùng xác nhận" in newcomer.card
    assert sees(first, "không còn ai ở đây để trả lời")

    await first.tap("Tôi xác nhận")
    assert seat(newcomer) is None
    await second.tap("Tôi xác nhận")
    assert seat(newcomer).mandate_id == officer.id


@pytest.mark.in_ci
@pytest.mark.telegram
@pytest.mark.parametrize("role", [Role.LEADER, Role.OFFICER])
async def test_who_is_added_beside_an_unreachable_leader_waits_the_three_days(stage, role):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    first, second = await stage.joins("Hải quan"), await stage.joins("Bảo hiểm")
    [added] = stage.rows(Mandate, unit_id=seat(deputy).unit_id, role=Role.OFFICER)
    stage.do(lambda session: setattr(session.get_one(Mandate, added.id), "role", role))
    set_blocked(stage.world, deputy.person, blocked=True)
    await stage.settle()
    newcomer = await use(stage.stranger(), invite(head, added.id))
    await answer(first)
    await answer(second)
    assert seat(newcomer) is None

    await stage.later(days=4)
    await first.tap("Tôi xác nhận")
    await answer(second)
    assert seat(newcomer).mandate_id == added.id


@pytest.mark.parametrize("is_blocked", [False, True])
@pytest.mark.telegram
async def test_the_days_stay_for_who_is_replaced_and_the_head_chases_nobody(stage, is_blocked):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    first, second = await stage.joins("Hải quan"), await stage.joins("Bảo hiểm")
    stage.open_period(days=3)
    set_blocked(stage.world, deputy.person, is_blocked)
    await stage.settle()
    newcomer = await use(stage.stranger(), invite(head, seat(deputy).mandate_id))
    await answer(first)
    await answer(second)

    assert seat(newcomer) is None
    assert sees(head, "nhờ quản trị viên hoặc người quản lý máy chủ")

    known = len(head.texts)
    for _ in range(3):
        await stage.later(days=1, hours=1)
    reminders = "\n".join(head.texts[known:])
    assert "Hải quan" in reminders
    assert DEPUTY not in reminders

    await stage.later(days=1)
    await answer(first)
    await answer(second)
    assert seat(newcomer).role == Role.LEADER


async def test_the_unit_can_refuse_until_the_second_confirmation(stage):
    people = await gather(stage)
    second = await stage.joins("Bảo hiểm")
    newcomer = await replace_leader(stage, people)
    await stage.later(days=4)
    await answer(people.other)
    await answer(people.leader, "decline")
    await answer(second)
    await stage.later(days=7)

    assert seat(newcomer) is None
    assert stage.rows(ConsentRequest)[0].state is ConsentState.DECLINED
    assert list_readers(people, LAPSED) == []


@pytest.mark.parametrize(("days", "counts"), [(6, False), (7, True)])
async def test_a_unit_that_the_head_invited_counts_after_a_week(stage, days, counts):
    people = await gather(stage)
    joined = {seat(phone).unit_id for phone in vars(people).values()}
    leaders = stage.rows(Mandate, cluster_id=1, role=Role.LEADER)
    *_, free = (row for row in leaders if row.unit_id not in joined)
    second = await use(stage.stranger(), invite(people.head, free.id))
    await stage.later(days=days)
    newcomer = await replace_leader(stage, people)
    await stage.later(days=4)
    await answer(people.other)
    await answer(second)

    assert (seat(newcomer) is not None) == counts


async def test_the_head_is_told_of_a_replacement_that_has_lapsed(stage):
    people = await gather(stage)
    await replace_leader(stage, people)
    await stage.later(days=10)

    assert list_readers(people, LAPSED) == []

    await stage.later(days=1)

    assert list_readers(people, "chưa được tham gia và cần mã mới") == ["head"]
    assert seat(people.leader)


async def test_other_units_cannot_end_a_seat_and_that_request_lapses_in_a_week(stage):
    people = await gather(stage)
    second = await stage.joins("Bảo hiểm")
    await press(people.head, f"people.end:{seat(people.leader).mandate_id}")
    await stage.later(days=4)
    await answer(people.other)
    await answer(second)
    await stage.later(days=3)

    assert seat(people.leader)
    assert list_readers(people, "Mọi thứ vẫn như cũ") == ["head"]


@pytest.mark.parametrize(
    ("is_answered", "reminded"), [(False, ["deputy", "leader", "officer"]), (True, [])]
)
async def test_those_who_were_asked_are_reminded_until_one_answers(stage, is_answered, reminded):
    people = await gather(stage)
    await replace_leader(stage, people)
    if is_answered:
        await answer(people.deputy)
    await stage.later(seconds=5)
    await stage.later(days=2, hours=1)

    assert list_readers(people, REMINDER) == reminded


async def test_a_reminder_can_be_put_off_and_leads_to_its_request(stage):
    people = await gather(stage)
    newcomer = await replace_leader(stage, people)
    await stage.later(seconds=5)
    await stage.later(days=2, hours=1)
    await people.officer.tap_data("reminders.snooze:hours")
    earlier = len(people.officer.texts)
    await stage.later(hours=3, minutes=1)

    assert [REMINDER in text for text in people.officer.texts[earlier:]] == [True]

    await people.officer.tap(REMINDER)
    await people.officer.tap("Tôi xác nhận", message_id=people.officer.card_id)

    assert seat(newcomer).role == Role.LEADER


@pytest.mark.parametrize(
    ("change", "name"),
    [("take", REMINDER), ("units", "Trả lời đề nghị số 1 về thay đổi đơn vị thành viên")],
)
def test_a_reminder_names_its_request_in_words_that_zalo_and_mail_may_carry(change, name):
    about = {"what": "consent", "request": 1, "change": change}
    duty = Duty(DutyKind.ANSWER, "consent:1", "1:1", 1, 1, MONDAY, about=about)
    t = PublicTranslator.wrap(translator("vi"), {})

    assert name_duty(duty, NO_NAMES, t) == name
    assert t.is_public(name)
