"""Talks about the people of the units: naming, inviting, releasing, and who cannot be reached."""

import pytest
from sqlalchemy import inspect, text

from bot.playground.telegram.user_actions import set_blocked
from handlers.people.representatives_view import render_joined_letter
from handlers.toolkit.i18n import translator
from models.people import access
from models.people.actions import mandates as act
from models.people.outbox import enqueue_letters
from models.people.tables import Account, Mandate, Person, Role
from models.shared.messaging_tables import Card, Letter, LetterState
from tests.databases import OTHER_CLUSTER
from tests.people.consents import accept, confirm_latest
from tests.people.people_helpers import code_in, to_unit
from tests.scoring.sheets.sheet_helpers import at_item
from tests.scoring.sheets.submission_helpers import presses


async def names(head, name, unit="Kho bạc"):
    """The head names a new substitute."""
    await to_unit(head, unit)
    await head.tap("Thêm Người thay thế")
    await head.enter(name)


async def test_the_list_says_how_many_of_each_unit_have_joined(stage):
    head = await stage.head()
    await head.seeks("Đơn vị, đại diện")

    assert "Cục Thuế · ✅ 1/2 người" in head.buttons
    assert "Cục Hải quan · Chưa có mã" in head.buttons

    await stage.joins("Cục Hải quan")

    assert "Cục Hải quan · ✅ 1/3 người" in head.buttons

    await head.tap("Cục Hải quan")

    assert "Trịnh Tiến Khánh · ✅ đã tham gia · Thủ trưởng đơn vị" in head.card
    assert "Nguyễn Hồng Oanh · ⏳ chưa tham gia · Cán bộ làm công tác TĐKT" in head.card


async def test_only_the_head_of_this_cluster_sees_people_and_invites(stage):
    head = await stage.head()
    member = await stage.joins("Cục Hải quan")
    deputy = await stage.joins("Cục Quản lý")
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    before = len(stage.rows(Mandate))
    for data in ("people.show:1", "people.unit:1:3", "people.person:1", "people.ending:1",
                 "people.add:1:3:officer", "people.invite:1", "people.end:1"):  # fmt: skip
        for phone, message in ((member, "do Cụm trưởng"), (deputy, "do Cụm trưởng"),
                            (other, "đồng chí không tham gia")):  # fmt: skip
            await presses(phone, data)

            assert message in phone.card, data
    assert len(stage.rows(Mandate)) == before
    assert "Cục Thuế" in head.card


async def test_a_code_is_shown_once_and_rests_nowhere(either_stage):
    head = await either_stage.head()
    await to_unit(head)
    await head.tap("Phạm Anh Toàn")
    await head.tap("Tạo mã tham gia")
    secret = head.from_bot[-1]
    code = code_in(secret.data["text"])

    assert "reply_markup" not in secret.data
    assert "Mã tham gia ở tin nhắn bên dưới" in head.card
    assert code not in head.card

    def everything(session):
        tables = inspect(session.get_bind()).get_table_names()
        return str([session.execute(text(f'SELECT * FROM "{name}"')).all() for name in tables])  # noqa: S608 - names of our own

    kept = either_stage.do(everything)

    assert "Phạm Anh Toàn" in kept
    assert code not in kept
    assert code.replace("-", "") not in kept

    phone = either_stage.stranger()
    await phone.send(code.lower().replace("-", " "))
    await phone.tap("Đúng")

    assert "Kho bạc Nhà nước tỉnh" in phone.card


@pytest.mark.telegram  # a chat keeps earlier codes in sight
async def test_inviting_again_leaves_earlier_codes_good_until_they_are_ended(stage):
    head = await stage.head()
    await to_unit(head)
    await head.tap("Phạm Anh Toàn")
    await head.tap("Tạo mã tham gia")

    assert "đến hết ngày 22/11/2026" in head.card

    await head.tap("Tạo thêm mã")
    first, second = [code_in(message) for message in head.texts if "Mã tham gia của" in message]
    phone, late = stage.stranger(), stage.stranger()
    await phone.send(first)
    await late.send(second)

    assert "Phạm Anh Toàn" in phone.card
    assert "Phạm Anh Toàn" in late.card

    await phone.tap("Đúng")
    await late.tap("Đúng")

    assert "hết hạn" in late.card, "the first that is used ends the others"

    await head.tap("Mời lại")
    third = code_in(head.from_bot[-1].data["text"])
    await head.tap("Hủy các mã đã phát")
    await late.send(third)

    assert "hết hạn" in late.card
    assert "chưa dùng" not in head.card


async def test_a_new_representative_is_named_and_invited(stage):
    head = await stage.head()
    await names(head, "  Nguyễn   Văn <Tèo> ")

    assert "Nguyễn Văn <Tèo>\nNgười thay thế\n⏳ chưa tham gia" in head.card

    await head.tap("Tạo mã tham gia")
    phone = stage.stranger()
    await phone.send(code_in(head.from_bot[-1].data["text"]))
    await phone.tap("Đúng")

    assert "đ/c Nguyễn Văn <Tèo> · Người thay thế" in phone.card
    assert any("Đã tham gia: đ/c Nguyễn Văn <Tèo>" in message for message in head.texts)


def test_a_unit_whose_representative_has_no_name_is_named_once():
    t = translator("en")
    unnamed = ("Representative of City Library", "City Library")
    one = render_joined_letter(*unnamed, 1, t)
    two = render_joined_letter(*unnamed, 1, t, [unnamed, ("Chloe Tan", "Water Board")])

    assert one.text.striptags() == "City Library has joined."
    assert two.text.splitlines()[-2:] == ["City Library", "Water Board · Chloe Tan"]


@pytest.mark.parametrize(
    ("name", "said"),
    [("N" * 121, "tối đa 120 ký tự"), ("\u200b", "ký tự ẩn"), ("Nguyễn \u202eVăn", "ký tự ẩn")],
    ids=["long", "nothing to see", "right to left"],
)
async def test_a_name_that_is_none_is_refused_and_asked_again(stage, name, said):
    head = await stage.head()
    before = len(stage.rows(Person))
    await to_unit(head, "Kho bạc")
    await head.tap("Thêm Người thay thế")
    await head.send(name)

    assert said in head.card
    assert "nhập đầy đủ họ và tên" in head.card
    assert len(stage.rows(Person)) == before

    await head.send("Nguyễn Văn A")

    assert len(stage.rows(Person)) == before + 1


async def test_a_former_representative_loses_access_at_once_and_sees_it(either_stage):
    head = await either_stage.head()
    phone = await at_item(either_stage, 1)
    answer, card = phone.data("95%"), phone.card_id
    await to_unit(head, "Cục Hải quan")
    await head.tap("Trịnh Tiến Khánh")
    await head.tap("Kết thúc đại diện")

    assert "không còn xem và sửa được" in head.card

    end = head.data("Kết thúc")
    await head.tap("Kết thúc")
    await confirm_latest(either_stage)

    assert "Đã thực hiện" in head.card
    assert "nhập mã tham gia" in phone.at(card).data["text"]

    await phone.tap_data(answer, card)

    assert "nhập mã tham gia" in phone.at(card).data["text"]
    assert "Hải quan" not in phone.at(card).data["text"]

    await presses(head, end)

    assert "không còn đại diện cho đơn vị" in head.card


async def test_a_person_who_loses_one_seat_keeps_the_other(stage):
    head = await stage.head()
    phone = await stage.joins("Cục Hải quan")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(phone)
    await to_unit(head, "Cục Hải quan")
    await head.tap("Trịnh Tiến Khánh")
    await head.tap("Kết thúc đại diện")
    await head.tap("Kết thúc")
    await phone.send("/start")

    assert "Khối thi đua" in phone.card
    assert "Cục Hải quan" not in phone.card


@pytest.mark.telegram  # nobody can block a page
async def test_a_person_who_blocks_the_bot_is_shown_to_the_head_and_is_back_after_start(
    either_stage,
):
    head = await either_stage.head()
    phone = await either_stage.joins("Kho bạc")
    await to_unit(head)
    set_blocked(either_stage.world, phone.person, True)
    await either_stage.settle()

    assert sum("Không gửi được tin cho đ/c Phạm Anh Toàn" in message for message in head.texts) == 1
    assert either_stage.rows(Account, user_id=phone.user_id)[0].unreachable_at

    await to_unit(head)

    assert "Phạm Anh Toàn · ⚠️ đã chặn bot · Thủ trưởng đơn vị" in head.card

    either_stage.open_period()
    await either_stage.settle()
    set_blocked(either_stage.world, phone.person, False)
    await phone.send("/start")
    await to_unit(head)

    assert "Phạm Anh Toàn · ✅ đã tham gia" in head.card
    assert "Bắt đầu tự chấm điểm" in " ".join(phone.buttons)
    assert not either_stage.rows(Card, chat_id=phone.user_id)[0].dead


@pytest.mark.telegram  # nobody can block a page
async def test_a_head_who_blocks_the_bot_is_not_written_to_about_it(stage):
    head = await stage.head()
    set_blocked(stage.world, head.person, True)
    await stage.settle()

    assert not any("Không gửi được tin" in message for message in head.texts)


async def test_a_letter_about_what_is_not_theirs_any_more_is_dropped_and_stops_no_other(stage):
    head = await stage.head()
    await head.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(head)
    person = stage.rows(Card, chat_id=head.user_id)[0].person_id
    mandate = stage.rows(Mandate, person_id=person)[0].id

    def work(session):
        now, today = stage.clock(), stage.clock().date()
        me = access.load_person_as_actor(session, person, today)
        act.end_mandate(session, me, mandate, now, today)
        enqueue_letters(session, now, "joined", "x", [person], mandate=mandate)

    stage.do(work)
    await stage.settle()

    assert [row.state for row in stage.rows(Letter, kind="joined")] == [LetterState.DROPPED]


async def test_roles_beyond_the_three_cannot_be_forged(stage):
    head = await stage.head()
    for role in (Role.OBSERVER.value, "boss", ""):
        await presses(head, f"people.add:1:3:{role}")

        assert "không còn hiệu lực" in head.card


# -- everybody at once ----------------------------------------------------------------------------


@pytest.mark.telegram  # a chat keeps earlier codes in sight
async def test_all_units_without_a_representative_are_invited_by_two_taps(stage):
    head = await stage.head()
    await to_unit(head, "Kho bạc")
    await head.tap("Phạm Anh Toàn")
    await head.tap("Tạo mã")
    theirs = code_in(head.text)
    await head.send("/start")
    await head.seeks("Đơn vị, đại diện")
    await head.tap("Mời 6 đơn vị chưa có đại diện")

    assert "Kho bạc" in head.card.partition("đã có mã")[2], "the code that it has stays good"

    await head.tap("Tạo 6 mã")
    codes = {code_in(text) for text in head.texts if "?start=" in text}

    assert len(codes) == 7
    assert "6 tin" in head.card
    assert head.buttons, "the card stands below the messages"
    assert not any("chưa có đại diện" in label for label in head.buttons), "all are invited"
    assert sum("⏳ Đã có mã" in label for label in head.buttons) == 7

    stranger = stage.stranger()
    text = next(
        message for message in head.texts if "Cục Hải quan" in message and "?start=" in message
    )
    await stranger.send(text)

    assert "Cục Hải quan" in stranger.card

    other = stage.stranger()
    await other.send(theirs)

    assert "Kho bạc" in other.card


async def test_a_unit_without_any_name_gets_a_code_all_the_same(stage):
    head = await stage.head()
    unit = next(
        row.unit_id for row in stage.rows(Mandate) if row.role == Role.LEADER and row.unit_id != 1
    )
    stage.do(
        lambda session: session.execute(
            text("DELETE FROM mandate WHERE unit_id = :unit").bindparams(unit=unit)
        )
    )
    await head.seeks("Đơn vị, đại diện")
    await head.tap("chưa có đại diện")

    assert "người đại diện" in head.card

    await head.tap("Tạo 7 mã")

    assert len(stage.rows(Mandate, unit_id=unit)) == 1


# -- names ----------------------------------------------------------------------------------------


async def test_a_person_who_was_invited_without_a_name_is_asked_for_it(stage):
    head = await stage.head()
    stage.do(lambda session: session.execute(text("DELETE FROM mandate WHERE unit_id <> 1")))
    await head.seeks("Đơn vị, đại diện")
    await head.tap("chưa có đại diện")
    await head.tap("Tạo 7 mã")
    person = stage.stranger()
    await person.send(next(t for t in head.texts if "Cục Hải quan" in t and "?start=" in t))
    await person.tap("Đúng")

    assert "Mời nhập họ và tên" in person.card
    assert "Đại diện" not in person.card

    await person.send("  Trần   Thị Bích ")

    assert "Đã lưu họ tên" in person.card
    assert "Trần Thị Bích" in {row.name for row in stage.rows(Person)}

    await to_unit(head, "Hải quan")
    assert any("Trần Thị Bích" in label for label in head.buttons)


async def test_the_head_corrects_a_name(stage):
    head = await stage.head()
    await to_unit(head, "Kho bạc")
    await head.tap("Phạm Anh Toàn")
    await head.tap("Sửa họ tên")
    await head.send("Phạm Anh Toán")

    assert "Phạm Anh Toàn → Phạm Anh Toán" in head.card
    assert "Phạm Anh Toán" not in {row.name for row in stage.rows(Person)}

    await head.tap("Đúng, sửa họ tên")

    assert head.card.startswith("✅ Đã lưu họ tên")
    assert "Phạm Anh Toán" in head.card

    other = await stage.joins("Cục Hải quan")
    await other.tap_data(f"people.rename:{stage.rows(Mandate)[0].id}")

    assert "Mời nhập họ và tên" not in other.card


@pytest.mark.telegram  # asks by the number that people have there
async def test_the_name_of_somebody_in_another_cluster_too_is_theirs_alone(stage):
    phone = await stage.joins("Kho bạc")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(phone)
    head = await stage.head()
    await to_unit(head, "Kho bạc")
    name = stage.rows(Person, id=stage.rows(Account, user_id=phone.person.id)[0].person_id)[0].name
    await head.tap(name)
    await head.tap("Sửa họ tên")
    await head.send("Lê Văn Khác")
    await head.tap("Đúng, sửa họ tên")

    assert "Lê Văn Khác" not in {row.name for row in stage.rows(Person)}
