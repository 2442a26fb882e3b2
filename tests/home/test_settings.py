"""Talks about a person's own settings: language, notices that stay, the seat at hand."""

import pytest

from models.people.tables import Person
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.people.consents import accept
from tests.scoring.sheets.sheet_helpers import at_item, go_to, open_overview
from tests.scoring.sheets.submission_helpers import presses


async def to_settings(phone):
    await phone.send("/start")
    await phone.seeks("Cài đặt")


async def test_the_language_changes_cards_and_letters_and_back(stage):
    phone = await stage.joins("Cục Hải quan")
    await to_settings(phone)
    await phone.tap("English")

    assert phone.card.startswith("Settings")
    assert "● English" in phone.buttons

    stage.open_period()
    await stage.settle()

    assert "Self-scoring is open\nYear-end review 2026" in phone.text

    await phone.send("/start")

    assert "Not submitted" in phone.card

    await phone.tap("More")
    await phone.tap("Settings")
    await phone.tap("Tiếng Việt")

    assert phone.card.startswith("Cài đặt")


async def test_the_same_language_twice_changes_nothing(stage):
    phone = await stage.joins("Cục Hải quan")
    await to_settings(phone)
    data = phone.data("English")
    await phone.tap("English")
    await phone.tap_data(data)

    assert phone.card.startswith("Settings")

    await phone.tap_data("settings.language:xx")

    assert phone.card.startswith("Cài đặt"), "whatever is not English is Vietnamese"


@pytest.mark.telegram
async def test_notices_stay_for_who_wants_them_to(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")

    assert "✓ I.1.1" in phone.toast
    assert not phone.person.toasts[-1].show_alert

    await to_settings(phone)
    await phone.tap("Thông báo giữ lại")

    assert "● Thông báo giữ lại" in phone.buttons

    await go_to(phone, 1)
    await phone.tap("90%")

    assert "✓ I.1.1" in phone.toast
    assert phone.person.toasts[-1].show_alert

    await to_settings(phone)
    await phone.tap("Thông báo tự ẩn")

    assert not any(row.loud for row in stage.rows(Person))


@pytest.mark.telegram
async def test_a_refusal_always_stays(stage):
    phone = await stage.joins("Cục Hải quan")
    await phone.tap_data("people.show:1")

    assert "do Cụm trưởng" in phone.toast
    assert phone.person.toasts[-1].show_alert


async def test_the_seat_at_hand_decides_what_home_shows(stage):
    phone = await stage.joins("Cục Hải quan")
    await phone.send(f"/start {stage.code_for('Liên minh', cluster=OTHER_CLUSTER)}")
    await accept(phone)

    assert "Biểu quyết nhanh" not in phone.buttons
    await phone.seeks("Biểu quyết nhanh")
    assert "Gõ câu hỏi" in phone.card, "head there"

    await phone.seeks("Cài đặt")
    await phone.tap("Cụm (khối) đang chọn")
    data = phone.data("⬜ Cụm thi đua số 10")
    await phone.tap("⬜ Cụm thi đua số 10")
    await phone.tap_data("settings.seats")

    assert any(label.startswith("☑️ Cụm thi đua số 10") for label in phone.buttons)

    await phone.tap_data(data)
    await phone.send("/start")

    assert "Cục Hải quan" in phone.card
    assert "Cụm (khối)" not in " ".join(phone.buttons)


@pytest.mark.telegram  # the page names the cluster in its header
async def test_a_person_in_two_clusters_gets_distinct_buttons_and_can_switch(stage):
    phone = await stage.joins("Kho bạc")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(phone)
    for cluster in (CLUSTER, OTHER_CLUSTER):
        stage.open_period(cluster=cluster)
    await stage.settle()
    await phone.send("/start")
    await phone.seeks("Việc cần làm")

    assert len(set(phone.buttons)) == len(phone.buttons)
    assert {"Cụm thi đua số 10", "KTĐSNTH"} <= {label.split(" · ")[-1] for label in phone.buttons}

    await phone.tap("Trang chính")
    await phone.tap("Sang Cụm thi đua số 10")

    assert phone.card.splitlines()[1].startswith("Cụm thi đua số 10 · ")
    assert "Sang Khối thi đua các sở, ngành tổng hợp" in phone.buttons


async def test_a_letters_button_works_whatever_seat_is_at_hand(stage):
    phone = await stage.joins("Cục Hải quan")
    await phone.send(f"/start {stage.code_for('Liên minh', cluster=OTHER_CLUSTER)}")
    await accept(phone)
    await stage.head()
    stage.open_period()
    await stage.settle()
    await open_overview(phone)

    assert "Cục Hải quan Thanh Hóa" in phone.card


async def test_somebody_elses_seat_is_refused(stage):
    phone = await stage.joins("Cục Hải quan")
    await stage.head()
    for mandate in (1, 999999999):
        await presses(phone, f"home.seat:{mandate}")

        assert "⚠️" in phone.card
        assert "Cục Hải quan" in phone.card


@pytest.mark.telegram
async def test_a_stranger_has_no_settings(stage):
    phone = stage.stranger()
    await phone.send("/settings")

    assert "nhập mã tham gia" in phone.card

    await phone.send("/help")

    assert "Hướng dẫn" in phone.card

    await phone.tap("Trang chính")

    assert "nhập mã tham gia" in phone.card


@pytest.mark.telegram
async def test_the_help_names_what_a_head_may_only_to_a_head(stage):
    for unit, shown in (("Cục Thuế", True), ("Cục Hải quan", False)):
        phone = await stage.joins(unit)
        await phone.seeks("Hướng dẫn")

        assert ("/modot" in phone.card) == shown


async def test_own_quiet_hours_are_shown_beside_the_presets_while_they_hold(stage):
    phone = await stage.joins("Cục Hải quan")
    await presses(phone, "settings.rest:21:6")
    [own] = [label for label in phone.buttons if label.startswith("●")]

    assert "21:00" in own
    assert "6:00" in own

    await phone.tap("22:00")

    assert not any(own.removeprefix("● ") in label for label in phone.buttons)


async def test_a_name_is_saved_without_the_courtesies_around_it(stage):
    phone = await stage.joins("Cục Hải quan")
    await phone.tap_data("settings.name")
    await phone.send("Dạ tôi tên là Trần Thị Lan ạ")
    if "Dùng làm câu trả lời" in phone.buttons:  # a sentence may be taken for a request first
        await phone.tap("Dùng làm câu trả lời")

    assert "Trần Thị Lan" in [person.name for person in stage.rows(Person)]
