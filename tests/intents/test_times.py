"""A field and a sentence read the same words as the same moment."""

from datetime import UTC, datetime, time, timedelta
from random import Random

import pytest

from handlers.toolkit.grammar.dates_and_times import mark_times, read_moment
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.dates import convert_to_local, parse_moment
from models.shared.refusals import Refusal
from models.shared.text import fold_text

FRIDAY_MORNING = datetime(2026, 11, 6, 3, tzinfo=UTC)
HOURS = ("một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín", "mười", "mười một")
DAYS = (
    *("ngày 20/11", "ngày 20 tháng 11", "ngày 20", "mùng năm", "ngày hai mươi lăm", "ngày mai"),
    *("ngày 3 tháng sau", "ngày mười tháng sáu năm 2027", "thứ sáu tuần sau", "tuần sau thứ ba"),
    *("cuối tuần sau", "đầu tuần", "cuối tháng", "ngày kia", "ngày một", "ngày mốt"),
)


def read_in_sentence(text, now):
    return read_moment(mark_times(Sentence.read(f"deadline {text} ok")), now, {})


def read_or_refuse(read, text, now):
    try:
        return read(text, now)
    except Refusal as refusal:
        return type(refusal)


@pytest.mark.parametrize("read", [parse_moment, read_in_sentence])
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        *[(text, time(14)) for text in ("2h", "2:00", "hai giờ", "2h chiều", "02h chiều", "14h")],
        *[(text, time(2)) for text in ("2h sáng", "02:00", "02h", "2h đêm")],
        *[("5h", time(17)), ("năm giờ rưỡi", time(17, 30)), ("6h", time(6)), ("12h", time(12))],
    ],
)
def test_an_hour_from_one_to_five_is_in_the_afternoon_unless_it_says_otherwise(
    read, text, expected
):
    assert convert_to_local(read(f"{text} ngày 20/11", FRIDAY_MORNING)).time() == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        *[("ngày 20", "20/11"), ("ngày 5", "05/12"), ("mùng năm", "05/12"), ("ngày một", "01/12")],
        *[("ngày mốt", "08/11"), ("8 tháng sau", "08/12"), ("8 tháng sáu", "08/06")],
        *[("cuối tuần sau", "13/11"), ("đầu tuần", "09/11"), ("tuần sau thứ ba", "10/11")],
    ],
)
def test_a_field_reads_the_days_that_people_say_in_sentences(text, expected):
    assert f"{convert_to_local(parse_moment(text, FRIDAY_MORNING)):%d/%m}" == expected


def test_any_hour_and_day_are_the_same_in_a_field_and_in_a_sentence():
    rng, moments = Random(39), 0  # noqa: S311 - seeded
    for _ in range(400):
        number = rng.randrange(1, 12)
        forms = (f"{number}h", f"{number}h30", f"{number}:15", f"{number:02}:00", f"{number} giờ")
        hour = rng.choice((*forms, f"{HOURS[number - 1]} giờ", f"{HOURS[number - 1]} giờ rưỡi"))
        part = rng.choice(("", "", " sáng", " chiều", " tối", " đêm"))
        day = rng.choice(DAYS)
        text = f"{hour}{part} {day}"
        # Without diacritics, these two are other days.
        if rng.random() < 0.3 and day not in ("ngày một", "ngày mốt") and "sáu năm" not in day:
            text = fold_text(text)
        now = FRIDAY_MORNING - timedelta(days=rng.randrange(60))

        in_field = read_or_refuse(parse_moment, text, now)

        assert read_or_refuse(read_in_sentence, text, now) == in_field, text
        moments += isinstance(in_field, datetime)
    assert moments > 380
