"""Talks about people who change: another takes over, one moves, one has left for good."""

from contextlib import nullcontext
from functools import partial

import pytest

from models.people.actions.person_moves import move_person
from models.people.refusals import NotYourCluster, SameUnit, StillSpeaks
from models.people.tables import Account, Mandate, Person, Role, Unit
from models.personal_data import erase_person
from models.pledges.tables import Registration
from models.shared.dates import get_local_date
from tests.people.consents import confirm_latest, do_with_consent
from tests.people.people_helpers import code_in, to_unit
from tests.voting.sessions import SessionDriver


async def test_the_administrators_code_is_not_said_to_need_consent(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    stage.code_for("Kho bạc")
    await to_unit(head)
    await head.tap("Phạm Anh Toàn")

    assert "Đã có mã chưa dùng" in head.card
    assert "xác nhận" not in head.card


@pytest.mark.by_page_too
async def test_somebody_else_takes_over_a_seat(either_stage):
    stage, head = either_stage, await either_stage.head()
    former = await stage.joins("Kho bạc")
    await to_unit(head)
    await head.tap("Phạm Anh Toàn")
    await head.tap("Người khác thay")
    await head.send("Lê Thị Lan")

    assert "Thay Phạm Anh Toàn bằng Lê Thị Lan?" in head.card
    assert "Lê Thị Lan" not in {row.name for row in stage.rows(Person)}, "only said so far"

    await head.tap("Thay người")
    code = code_in(head.from_bot[-1].data["text"])

    assert "Lê Thị Lan\nThủ trưởng đơn vị\n⏳ chưa tham gia" in head.card
    assert "vẫn giữ nguyên" in head.card

    phone = stage.stranger()
    await phone.send(code)
    await phone.tap("Đúng")
    await confirm_latest(stage)

    assert any("đ/c Lê Thị Lan" in text for text in phone.texts)
    assert any("nhập mã tham gia" in text for text in former.texts)


async def test_a_person_who_moves_to_another_unit_goes_on_there_without_a_code(stage):
    head, phone = await stage.head(), await stage.joins("Kho bạc")
    await to_unit(head)
    await head.tap("Phạm Anh Toàn")
    await head.tap("Sang đơn vị khác")

    assert not any("Kho bạc" in label for label in head.buttons)

    await head.tap("Hải quan")

    assert "không cần mã mới" in head.card.casefold()

    move = head.data("Chuyển")
    await head.tap("Chuyển")
    await confirm_latest(stage)
    mandates = len(stage.rows(Mandate))

    assert any("đại diện cho Cục Hải quan" in text for text in phone.texts)

    await phone.send("/start")

    assert "Cục Hải quan" in phone.card
    assert "Kho bạc" not in phone.card

    await head.tap_data(move)

    assert len(stage.rows(Mandate)) == mandates, "pressed again it is over"


@pytest.mark.parametrize("signed", [False, True], ids=["named nowhere", "on a paper"])
@pytest.mark.telegram  # the page has a way in of its own
async def test_a_person_who_has_left_is_forgotten_but_for_papers_that_name_them(
    either_stage, signed
):
    stage, head = either_stage, await either_stage.head()
    phone = await stage.joins("Kho bạc")
    (mandate,) = [row for row in stage.rows(Mandate) if row.named == "Phạm Anh Toàn"]
    person, now = mandate.person_id, stage.clock()
    if signed:
        fields = {"cluster_id": mandate.cluster_id, "year": 2026, "unit_id": mandate.unit_id}
        paper = Registration(
            **fields, draft="x", titles=[], targets=[], by=person, at=now, confirmed_by=person
        )
        stage.do(lambda session: session.add(paper))
    forgets = partial(erase_person, person_id=person, called="Người đại diện trước đây", now=now)
    with pytest.raises(StillSpeaks):
        stage.do(forgets)
    await to_unit(head)
    await head.tap("Phạm Anh Toàn")
    await head.tap("Kết thúc đại diện")
    await head.tap("Kết thúc")
    await confirm_latest(stage)
    before = stage.do(forgets)

    assert before.name == "Phạm Anh Toàn"
    assert before.papers == (("registration",) if signed else ())
    assert not stage.rows(Account, person_id=person)
    (row,) = stage.rows(Person, id=person)
    assert row.name == ("Phạm Anh Toàn" if signed else "Người đại diện trước đây")

    await stage.restart()  # the running process still knows the chat's old card
    await phone.send("/start")

    assert "nhập mã tham gia" in phone.text
    assert stage.do(forgets).name == row.name, "a second time changes nothing"


@pytest.mark.parametrize(
    ("role", "goal", "refusal"),
    [
        (Role.LEADER, "Hải quan", None),
        (Role.LEADER, "Kho bạc", SameUnit),
        (Role.LEADER, "another cluster's", NotYourCluster),
        (Role.OBSERVER, "Hải quan", NotYourCluster),
    ],
)
def test_only_a_members_person_moves_and_only_to_another_member(flat, role, goal, refusal):
    sitting, now = SessionDriver(flat), flat.clock()
    place = {"unit_id": sitting.unit("Kho bạc")} if role is Role.LEADER else {}
    mandate = flat.rows(Mandate, cluster_id=sitting.cluster_id, role=role, **place)[0]
    members = dict(sitting.units())
    foreign = next(unit.id for unit in flat.rows(Unit) if unit.id not in members)
    unit_id = next((key for key, name in members.items() if goal in name), foreign)

    def work(session):
        me = sitting.actor(session, sitting.head)
        move_person(session, me, mandate.id, unit_id, now, get_local_date(now))

    with pytest.raises(refusal) if refusal else nullcontext():
        do_with_consent(flat, work)

    assert (flat.rows(Mandate, id=mandate.id)[0].to_on is None) == bool(refusal)
