"""Typed work survives leaving its screen, until it is sent or discarded."""

from datetime import timedelta

import pytest

from bot.turns.drafts import KEPT_FOR
from models.consultation.tables import Comment
from models.pledges.tables import Agreement
from models.schema import list_known_files
from models.shared.messaging_tables import Card
from tests.consultation.consultation_helpers import put_up, says
from tests.pledges.agreement_helpers import cluster_in
from tests.practices.practice_helpers import tells
from tests.scoring.sheets.proxy_helpers import Absent
from tests.year.unsent_drafts_helpers import NINE, WORDS, leave_draft


def shown(phone):
    """Return all words of the screen; a short list stands only on its buttons."""
    return " ".join([phone.card, *phone.buttons])


@pytest.mark.by_page_too
async def test_nine_contents_come_back_and_are_sent_once(either_stage):
    head, route = await leave_draft(either_stage, text=NINE)
    await head.tap_data(route.replace("2026", "2027"))
    assert "thứ 1" not in shown(head)
    await head.tap_data(route)
    assert "đang soạn dở" in head.card
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")

    assert len(either_stage.rows(Agreement)[0].contents) == 9
    await head.tap_data(route)
    await head.tap("Trang chính")
    assert not any(card.drafts for card in either_stage.rows(Card))


@pytest.mark.parametrize(
    "route", ["agreement.new:{}:2026", "announce.new:{}", "movement.new:{}", "practice.new:{}"]
)
@pytest.mark.telegram  # on the page a draft comes back in its form
async def test_a_draft_comes_back_until_it_is_discarded(stage, route):
    head, route = await leave_draft(stage, route)
    await head.tap_data(route)
    assert WORDS in shown(head)
    await head.tap("Bỏ bản này")
    assert WORDS not in shown(head)
    await head.send("/start")
    await head.tap_data(route)
    assert WORDS not in shown(head)


async def test_a_registration_and_a_sheet_for_another_unit_come_back(stage):
    way, head = Absent(stage), await stage.head()
    unit_id = stage.do(way.head).seat.unit_id
    typed = {
        f"proxy.show:{way.sheet_id}": "873",
        f"registration.titles:{cluster_in(stage)}:2026:{unit_id}": WORDS,
    }
    for route, text in typed.items():
        await head.tap_data(route)
        await head.send(text)
    for route, text in typed.items():
        await head.tap_data(route)
        assert "đang soạn dở" in head.card
        assert text in " ".join([head.card, *head.buttons])


@pytest.mark.by_page_too
async def test_a_comment_is_offered_again_on_its_consultation(stage):
    unit = await stage.joins("Kho bạc")
    await put_up(stage)
    await unit.tap_data("consult.show:1")
    await says(unit, "Điều 2", WORDS, press="◀️")
    await unit.tap("Mở bản đang soạn dở")
    await unit.tap("💬 Gửi ý kiến")

    assert [comment.said for comment in stage.rows(Comment)] == [WORDS]
    assert not any("soạn dở" in label for label in unit.buttons)


async def test_the_file_of_a_draft_is_not_swept_away(stage):
    unit = await tells(stage)
    await unit.send("/start")
    assert len(stage.do(list_known_files)) == 1


async def test_an_old_draft_is_forgotten(stage):
    head, route = await leave_draft(stage)
    stage.clock.advance(KEPT_FOR + timedelta(days=1))
    await head.tap_data(route)
    assert not any(card.drafts for card in stage.rows(Card))


async def test_a_chat_does_not_show_the_draft_of_its_former_owner(stage):
    head, route = await leave_draft(stage, "practice.new:{}")
    other, drafts = await stage.joins("Kho bạc"), stage.rows(Card, chat_id=head.user_id)[0].drafts
    stage.do(lambda s: setattr(s.get_one(Card, other.user_id), "drafts", drafts))
    await other.tap_data(route)
    assert WORDS not in other.card


async def test_the_button_to_an_unsent_draft_says_so(stage):
    head, route = await leave_draft(stage, text=NINE)
    overview = route.replace("agreement.new", "agreement.year")

    await head.tap_data(overview)
    assert head.data("(đang soạn dở)") == route

    await head.tap_data(overview.replace("2026", "2027"))
    assert not any("đang soạn dở" in label for label in head.buttons)
