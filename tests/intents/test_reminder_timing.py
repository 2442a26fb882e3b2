"""Reading rhythms and distances from a review. The phrases are model-written."""

from contextlib import suppress
from datetime import date, datetime, time
from random import Random

import pytest

from handlers.intents.parsing.reminders import read_reminder_request
from handlers.toolkit.grammar.dates_and_times import REVIEW, read_reminder_time
from handlers.toolkit.grammar.review_distances import ReviewDistance
from handlers.toolkit.grammar.rhythms import read_rhythm
from models.reminders.refusals import OtherRhythm
from models.reminders.rules.timing import Frequency, Rhythm
from models.shared.dates import ZONE, get_local_date
from models.shared.refusals import DateInPast, NoSuchDay, Refusal
from models.shared.text import fold_text
from models.year.rules.steps import YearStep

NOW = datetime(2027, 1, 20, 8, 30, tzinfo=ZONE)  # a Wednesday
WEEKLY, MONTHLY, QUARTERLY = Frequency
NINE = time(9)
RHYTHMS = {
    "ngày 25 hằng tháng": Rhythm(MONTHLY, 25, NINE),
    "25 hàng tháng": Rhythm(MONTHLY, 25, NINE),
    "cứ đến ngày 20 mỗi tháng": Rhythm(MONTHLY, 20, NINE),
    "định kỳ hằng tháng, 14h30 ngày 5": Rhythm(MONTHLY, 5, time(14, 30)),
    "mùng 1 hàng tháng": Rhythm(MONTHLY, 1, NINE),
    "cuối mỗi tháng": Rhythm(MONTHLY, 31, NINE),
    "ngày 31 hằng tháng": Rhythm(MONTHLY, 31, NINE),
    "8h sáng thứ 2 hằng tuần": Rhythm(WEEKLY, 1, time(8)),
    "thứ sáu hằng tuần lúc 15h": Rhythm(WEEKLY, 5, time(15)),
    "mỗi chiều thứ sáu": Rhythm(WEEKLY, 5, time(14)),
    "chủ nhật hàng tuần": Rhythm(WEEKLY, 7, NINE),
    "thứ năm mỗi tuần": Rhythm(WEEKLY, 4, NINE),
    "các ngày thứ ba": Rhythm(WEEKLY, 2, NINE),
    "ngày 20 hằng quý": Rhythm(QUARTERLY, 20, NINE),
    "ngày 5 tháng đầu mỗi quý": Rhythm(QUARTERLY, 5, NINE, 1),
    "đầu mỗi quý": Rhythm(QUARTERLY, 1, NINE, 1),
    "3 tháng một lần vào ngày 10": Rhythm(QUARTERLY, 10, NINE),
    "every Monday at 8am": Rhythm(WEEKLY, 1, time(8)),
    "the 25th of every month": Rhythm(MONTHLY, 25, NINE),
}
DISTANCES = {
    "10 ngày trước tổng kết": ReviewDistance(YearStep.YEAR_REVIEW, 10),
    "trước tổng kết 10 ngày": ReviewDistance(YearStep.YEAR_REVIEW, 10),
    "trước hội nghị tổng kết năm ngày": ReviewDistance(YearStep.YEAR_REVIEW, 5),
    "trước hội nghị sơ kết 6 tháng đầu năm một tuần": ReviewDistance(YearStep.MID_REVIEW, 7),
    "8h, 2 tuần trước ngày họp sơ kết": ReviewDistance(YearStep.MID_REVIEW, 14),
    "nửa tháng trước tổng kết năm 2027": ReviewDistance(YearStep.YEAR_REVIEW, 15, year=2027),
    "3 ngày trước hạn nộp bảng tổng kết": ReviewDistance(YearStep.YEAR_REPORT, 3),
    "sau sơ kết 5 ngày": ReviewDistance(YearStep.MID_REVIEW, -5),
    "hôm trước tổng kết": ReviewDistance(YearStep.YEAR_REVIEW, 1),
    "7h ngày tổng kết": ReviewDistance(YearStep.YEAR_REVIEW),
    "2 tiếng trước hội nghị tổng kết": ReviewDistance(YearStep.YEAR_REVIEW, minutes=120),
    "10 days before the year-end review": ReviewDistance(YearStep.YEAR_REVIEW, 10),
}
FORMS = (
    "{} nhắc tôi in 3 bản",
    "{} nhắc các đơn vị in 3 bản",
    "nhắc tôi {} in 3 bản nhé",
    "nhắc tôi in 3 bản vào {}",
)


def read(text):
    return read_reminder_request(text, list)


def read_in_every_form(when):
    """Return the time of each form of a request, whose other words must all be its text."""
    texts = [spell(form.format(when)) for form in FORMS for spell in (str, fold_text)]
    requests = [read(text) for text in texts]
    assert [x and (fold_text(x.text), x.leftovers) for x in requests] == [("in 3 ban", ())] * 8
    return [request.when for request in requests]


@pytest.mark.parametrize("words", RHYTHMS)
def test_a_rhythm_is_read_wherever_it_stands(words):
    assert {read_rhythm(when, NOW) for when in read_in_every_form(words)} == {RHYTHMS[words]}


@pytest.mark.parametrize("words", DISTANCES)
def test_a_distance_from_a_review_is_read_wherever_it_stands(words):
    found = [when.list_values(REVIEW) for when in read_in_every_form(words)]

    assert found == [[DISTANCES[words]]] * 8


@pytest.mark.parametrize(
    "words",
    [
        "cứ 2 tuần",
        "2 tuần một lần",
        "8h mỗi ngày",
        "sáng nào cũng",
        "mỗi 3 ngày",
        "mỗi 2 giờ",
        "ngày 20/11 hằng năm",
        "6 tháng 1 lần",
        "mỗi tuần 2 lần",
        "thứ hai và thứ năm hằng tuần",
        "thứ 2, 4, 6 hàng tuần",
        "ngày 10 và 25 hằng tháng",
        "thứ sáu cuối cùng mỗi tháng",
        "thứ sáu hằng tháng",
        "ngày 15 âm lịch hằng tháng",
        "thứ hai cách tuần",
        "every other week",
    ],
)
def test_any_other_rhythm_is_declined(words):
    with pytest.raises(OtherRhythm):
        read_rhythm(read(f"{words} nhắc tôi in").when, NOW)


@pytest.mark.parametrize("text", ["thứ hai nhắc tôi hằng tuần in", "hằng tuần nhắc tôi thứ hai in"])
def test_the_verb_may_stand_between_a_rhythm_and_its_day(text):
    request = read(text)

    assert (read_rhythm(request.when, NOW), request.text) == (Rhythm(WEEKLY, 1, NINE), "in")


def test_a_day_that_no_month_has_is_refused():
    with pytest.raises(NoSuchDay):
        read_rhythm(read("ngày 32 hằng tháng nhắc tôi in").when, NOW)


@pytest.mark.parametrize(
    ("text", "day", "words"),
    [
        ("mai nhắc tôi gửi báo cáo hằng tháng", "21/01", "gửi báo cáo hằng tháng"),
        ("nhắc tôi ra ngân hàng thứ sáu", "22/01", "ra ngân hàng"),
        ("nhac toi gui thu moi thu 6", "22/01", "gui thu moi"),
        ("mai nhắc tôi gửi giấy trước sơ kết 5 ngày", "21/01", "gửi giấy trước sơ kết 5 ngày"),
        ("3 ngày nữa nhắc tôi viết bài tổng kết", "23/01", "viết bài tổng kết"),
        ("3 ngày trước ngày 20/3 nhắc tôi in", "17/03", "in"),
        ("nhắc tôi xem sổ tháng cuối quý vào ngày 25", "25/01", "xem sổ tháng cuối quý"),
        ("ngày 1/11 nhắc tôi in", "01/11", "in"),
    ],
)
def test_similar_words_leave_a_single_reminder(text, day, words):
    request = read(text)

    assert read_rhythm(request.when, NOW) is None
    assert f"{get_local_date(read_reminder_time(request.when, NOW)):%d/%m/%Y}" == f"{day}/2027"
    assert request.text == words


def test_a_day_of_last_december_has_still_passed_in_january():
    with pytest.raises(DateInPast) as refusal:
        read_reminder_time(read("ngày 30/12 nhắc tôi in").when, NOW)

    assert get_local_date(refusal.value.moment) == date(2026, 12, 30)


@pytest.mark.parametrize(
    "words",
    [
        "trước Tết 10 ngày",
        "10 ngày trước đại hội",
        "sau Tết 1 tuần",
        "trước sơ kết quý 1 hai ngày",
        "14h trước tổng kết",
    ],
)
def test_a_distance_from_an_unknown_event_is_not_counted_from_today(words):
    when = read(f"{words} nhắc tôi in").when

    assert (when.list_values(REVIEW), read_reminder_time(when, NOW)) == ([], None)


def test_the_end_of_a_series_is_not_buried_in_its_words():
    assert read("thứ hai hằng tuần nhắc tôi in, đến hết 30/6").leftovers == ("đến hết 30/6",)


def test_shuffled_words_are_refused_or_give_a_time_ahead():
    rng = Random(3)  # noqa: S311 - the same texts each time
    words = " ".join((*RHYTHMS, *DISTANCES)).split()
    moments = []
    for _ in range(800):
        parts = [*rng.choices(words, k=rng.randrange(5)), rng.choice([*RHYTHMS]), "nhắc tôi"]
        request = read(" ".join(rng.sample(parts, len(parts))))
        with suppress(Refusal):
            if request and (rhythm := read_rhythm(request.when, NOW)) and rhythm.day:
                moments.append(rhythm.find_next(NOW))

    assert min(moments) > NOW


@pytest.mark.parametrize(("second", "minute"), [(0, 50), (29, 50), (30, 51), (59, 51)])
def test_a_delay_ends_at_the_nearest_minute(second, minute):
    now = NOW.replace(minute=49, second=second)

    at = read_reminder_time(read("1 phút nữa nhắc tôi in").when, now)

    assert at == now.replace(minute=minute, second=0)
