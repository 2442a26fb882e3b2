"""The head adds her secretary from the home screen."""

import pytest

from models.people.tables import Invitation, Mandate, Person, Role

NAME = "Đặng Thu Hà"


@pytest.mark.by_page_too
async def test_three_taps_and_a_name_give_the_secretarys_invitation(stage):
    head = await stage.head()
    await head.tap_data("home.show")
    for label in ("Thêm", "Đơn vị, đại diện", "Thêm thư ký"):
        await head.tap(label)
    await head.send(NAME)

    [person] = stage.rows(Person, name=NAME)
    [mandate] = stage.rows(Mandate, person_id=person.id)
    assert (mandate.unit_id, mandate.role) == (1, Role.OFFICER)
    assert len(stage.rows(Invitation, mandate_id=mandate.id)) == 1
    assert f"Mã tham gia của đ/c {NAME}" in head.text


async def test_the_same_name_again_adds_nobody(stage):
    head = await stage.head()
    for _ in range(2):
        await head.tap_data("secretary.ask:1")
        await head.send(NAME)

    assert len(stage.rows(Person, name=NAME)) == 1


async def test_a_member_is_not_asked_for_a_secretary(stage):
    unit = await stage.joins("Kho bạc")
    await unit.tap_data("secretary.ask:1")
    await unit.send(NAME)

    assert not stage.rows(Person, name=NAME)
