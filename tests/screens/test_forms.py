"""Forms: one description for whatever draws them."""

import re
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from handlers.meetings.meeting_form import MEETING
from handlers.movements.movement_draft_view import read_draft, serialize_draft
from handlers.movements.movement_form import MOVEMENT, MovementDraft
from handlers.toolkit.forms import Field, Form, Offer, make_line_reader
from handlers.toolkit.forms_view import list_field_buttons, list_suggested_answers
from handlers.toolkit.i18n import translator
from models.meetings.rules import MeetingField
from models.shared.dates import get_local_date, parse_moment
from models.shared.refusals import NothingTyped, UnknownButton

ROOT = Path(__file__).parents[2]
NOW = datetime(2026, 11, 9, 1, tzinfo=UTC)
TODAY = date(2026, 11, 9)


@dataclass(frozen=True)
class Outing:
    """The draft of a form that is only for these tests."""

    where: str = ""
    day: date | None = None
    back: date | None = None
    note: str = ""


def read_day(text, _draft, now):
    return get_local_date(parse_moment(text, now))


OUTING = Form(
    Field(
        "where",
        "Where to?",
        make_line_reader(20),
        "Where",
        offers=lambda *_: [Offer("The sea", "Sầm Sơn")],
    ),
    Field(
        "day",
        "When?",
        read_day,
        "Day",
        offers=lambda _draft, today: [today, today + timedelta(days=1)],
        follows=lambda draft, _today: replace(draft, back=draft.day + timedelta(days=1)),
    ),
    Field("back", "Back when?", read_day, "Back"),
    Field("note", "Anything else?", make_line_reader(20), "Note", needed=False),
)


def test_only_required_fields_are_asked_and_in_order():
    draft, asked = Outing(), []
    while field := OUTING.find_missing_field(draft):
        asked.append(field.name)
        draft = OUTING.apply_answer(draft, field.name, "10/11", NOW)

    assert asked == ["where", "day"], "the day back follows from the day"
    assert draft == Outing("10/11", date(2026, 11, 10), date(2026, 11, 11))


def test_an_offer_says_its_name_and_gives_back_what_would_be_typed():
    t = translator("en")

    assert list_suggested_answers(OUTING.get_field("where"), Outing(), TODAY, t) == [
        ("The sea", "Sầm Sơn")
    ]
    assert list_suggested_answers(OUTING.get_field("day"), Outing(), TODAY, t) == [
        ("Mon 9 Nov", "2026-11-09"),
        ("Tue 10 Nov", "2026-11-10"),
    ]


def test_an_unreadable_answer_leaves_the_draft_unchanged():
    draft = Outing("Sầm Sơn")
    with pytest.raises(NothingTyped):
        OUTING.apply_answer(draft, "where", " ", NOW)

    assert draft == Outing("Sầm Sơn")


def test_a_field_that_is_not_of_the_form_is_refused():
    with pytest.raises(UnknownButton):
        OUTING.apply_answer(Outing(), "__class__", "x", NOW)


def test_each_field_has_a_button_that_asks_for_it_again():
    rows = list_field_buttons(OUTING, translator("en"), "outing.ask", 7)

    assert [[(button.label, button.to) for button in row] for row in rows] == [
        [("Where", "outing.ask:7:where"), ("Day", "outing.ask:7:day")],
        [("Back", "outing.ask:7:back"), ("Note", "outing.ask:7:note")],
    ]


@settings(deadline=None)  # the first look at the holidays loads them
@given(st.dates(date(2026, 1, 1), date(2028, 12, 31)))
def test_every_suggested_answer_of_a_movement_is_accepted(today):
    now = datetime(today.year, today.month, today.day, 3, tzinfo=UTC)
    draft = MovementDraft(1, "s", "", "Name", "Goal")
    for name in ("starts", "ends", "register", "reports", "ends", "starts"):
        offers = list_suggested_answers(MOVEMENT.get_field(name), draft, today, translator("vi"))
        assert offers, name
        for offer in offers:
            draft = MOVEMENT.apply_answer(draft, name, offer.text, now)

            assert offer.text in (str(getattr(draft, name)), ", ".join(map(str, draft.reports)))


def test_a_date_pickers_value_is_parsed():
    assert (
        MOVEMENT.apply_answer(MovementDraft(1, "s"), "starts", "2026-11-15", NOW).starts.day == 15
    )

    meeting = SimpleNamespace(starts_at=datetime(2026, 12, 15, 1, tzinfo=UTC))
    ends_at = MEETING.get_field("ends_at").read("2026-12-15T11:30", meeting, NOW)

    assert ends_at == datetime(2026, 12, 15, 4, 30, tzinfo=UTC)


def test_a_description_knows_nothing_of_chats():
    described = [ROOT / "handlers/toolkit/forms.py", *(ROOT / "handlers").rglob("*_form.py")]
    chat = re.compile(r"from handlers\.(toolkit\.(screen|route|turn)|.*_view) import")

    assert len(described) > 3
    assert not [path.name for path in described if chat.search(path.read_text("utf-8"))]


def test_every_part_of_a_meeting_is_asked_for():
    assert list(MEETING.fields) == list(MeetingField)


def test_a_card_keeps_a_movement_as_it_always_did():
    on_card = {
        "movement-in": 1,
        "stamp": "20261109",
        "words": ["Đoàn kết", "Tên", "Mục tiêu"],
        "days": ["2026-11-09", "2027-06-30", ""],
        "report_on": ["2026-12-31", "2027-06-30"],
    }

    assert serialize_draft(read_draft(on_card, 1)) == on_card
    assert read_draft(on_card, 2) is None
