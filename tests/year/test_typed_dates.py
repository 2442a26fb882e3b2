"""One reader finds a review's deadline, its meeting's start and its venue in a sentence."""

import random
import unicodedata
from datetime import date

import pytest

from handlers.year.typed_dates import answers_for_dates, names_both_dates, read_dates
from models.shared.dates import parse_day
from models.shared.text import fold_text
from models.year.refusals import UnclearDates
from models.year.rules.steps import YearStep

TODAY = date(2027, 1, 1)


def write(moment):
    if moment is None:
        return ""
    day = parse_day(moment.day, TODAY, 0) if moment.day else None
    hour = "" if moment.hour is None else f"{moment.hour:%H:%M}"
    return f"{hour} {f'{day.day}/{day.month}' if day else ''}".strip()


def read(text):
    typed = read_dates(text)
    return f"{write(typed.due)}|{write(typed.meeting)}|{typed.venue or ''}"


READINGS = {
    "9/7": "|9/7|",
    "+7": "|8/1|",
    "họp 9/7 14:00": "|14:00 9/7|",
    "hạn nộp 30/6": "30/6||",
    "han nop 17h 30/6": "17:00 30/6||",
    "30/6, 9/7": "30/6|9/7|",
    "30/6 nộp, 9/7 họp": "30/6|9/7|",
    "hạn nộp 30/6, 9/7": "30/6|9/7|",
    "9/7, hạn nộp 30/6": "30/6|9/7|",
    "deadline 30/6, meeting 9/7": "30/6|9/7|",
    "sheets are due June 10 and we meet on June 25": "10/6|25/6|",
    "the deadline is June 10 and the meeting will be on June 25": "10/6|25/6|",
    "hạn nộp phiếu 10/6, họp ngày 25/6": "10/6|25/6|",
    "hạn nộp 10/6, dự kiến họp 25/6": "10/6|25/6|",
    "họp ký giao ước 22/1": "|22/1|",
    "15h": "|15:00|",
    "họp 15h": "|15:00|",
    "nộp 10/12, họp 8h 28/12 tại hội trường tầng 3": "10/12|08:00 28/12|hội trường tầng 3",
    "nộp 10/12, họp 8h 28/12, hội trường tầng 3": "10/12|08:00 28/12|hội trường tầng 3",
    "nộp 10.12, họp 28.12": "10/12|28/12|",
    "nộp 10/ 12, họp 28 / 12 / 2027 tại nhà khách 2 / 9": "10/12|28/12|nhà khách 2/9",
    "hạn nộp cuối năm": "31/12||",
    "họp từ 8h đến 11h ngày 28/12": "|08:00 28/12|",
    "họp 8h - 11h 28/12": "|08:00 28/12|",
    "lùi họp từ 28/12 sang 30/12": "|30/12|",
    "nộp 28/12, họp 10/12": "28/12|10/12|",
    "họp 28/12 tại số 5 đường 30/4": "|28/12|số 5 đường 30/4",
    "họp tại Sở Nội vụ 28/12": "|28/12|Sở Nội vụ",
    "Hội trường A": "||Hội trường A",
    "họp 28/12 ở phòng 3.12 nhé": "|28/12|phòng 3.12",
    "họp 28/12 ở Sở Văn hóa, Thể thao và Du lịch": "|28/12|Sở Văn hóa, Thể thao và Du lịch",
    "họp 28/12 tại hội trường A ạ": "|28/12|hội trường A",
    "đổi giờ họp thành 9h, vẫn ở chỗ cũ": "|09:00|",
    "họp 28/12, địa điểm báo sau": "|28/12|",
    "họp 28/12, Sở Nội vụ chủ trì": "|28/12|",
    "họp 28/12 ở trụ sở UBND huyện cũ": "|28/12|trụ sở UBND huyện cũ",
    "chuyển sang hội trường B": "||hội trường B",
    "họp 28/12. Trân Trọng": "|28/12|",
    "họp 28/12 Đồng Ý": "|28/12|",
    "họp 28/12 tại hội trường\nNguyễn Thị Lan": "|28/12|hội trường",
    "lùi họp sang 30/12 tại vì sếp bận": "|30/12|",
    "hiện tại dự kiến họp 28/12": "|28/12|",
    "hop 28/12 nha": "|28/12|",
    "han nop lui sang 15/12": "15/12||",
}
FURTHER_READINGS = {
    "Các đơn vị nộp bảng trước 17h ngày 10/12, hội nghị tổng kết 14h ngày 28/12": (
        "17:00 10/12|14:00 28/12|"
    ),
    "chiều 28/12 họp, 10/12 hết hạn nộp": "10/12|14:00 28/12|",
    "Hạn nộp: 10/12\nThời gian họp: 7h30 ngày 28/12\nĐịa điểm: Hội trường UBND tỉnh": (
        "10/12|07:30 28/12|Hội trường UBND tỉnh"
    ),
    "họp sáng thứ ba 28/12 ở phòng họp số 2, nộp chậm nhất 15/12": (
        "15/12|08:00 28/12|phòng họp số 2"
    ),
    "nop bao cao 10-12 hop 28-12 tai nha khach tinh": "10/12|28/12|nha khach tinh",
    "ngày 10 tháng 12 nộp, ngày 28 tháng 12 họp": "10/12|28/12|",
    "dạ nộp 10/12 còn họp thì 28/12 ạ": "10/12|28/12|",
    "tổ chức tại Trung tâm hội nghị tỉnh vào lúc 8 giờ ngày 28/12": (
        "|08:00 28/12|Trung tâm hội nghị tỉnh"
    ),
    "họp 28/12 (thứ Ba) lúc 2h chiều": "|14:00 28/12|",
    "sơ kết 6 tháng đầu năm 2027 vào 9/7, hạn gửi báo cáo 25/6": "25/6|9/7|",
    "họp 8h30, ngày 28/12, tại Sở Tài chính, 12 Lê Lợi, TP. Huế": (
        "|08:30 28/12|Sở Tài chính, 12 Lê Lợi, TP. Huế"
    ),
    "10/12 và 28/12": "10/12|28/12|",
    "hạn 10/12/2027; hội nghị 28/12/2027 lúc 13h30": "10/12|13:30 28/12|",
    "họp trực tuyến 9h 28/12": "|09:00 28/12|trực tuyến",
    "em cho nộp đến hết 12/12 nhé, họp vẫn 28/12": "12/12|28/12|",
    "họp buổi chiều": "|14:00|",
    "HẠN NỘP 10/12 HỌP 28/12 TẠI HỘI TRƯỜNG B": "10/12|28/12|HỘI TRƯỜNG B",
    "đổi địa điểm sang hội trường Công an tỉnh": "||hội trường Công an tỉnh",
    "họp 28/12 tại hội trường, đề nghị các đơn vị đi đủ": "|28/12|hội trường",
    "nộp từ 1/12 đến 10/12, họp 28/12": "10/12|28/12|",
    "submit by 10 Dec, meeting 28 Dec at 2pm in room 301": "10/12|14:00 28/12|room 301",
    "we meet on July 9 at the city hall, reports due June 30": "30/6|9/7|the city hall",
    "8h sáng 28/12 tại Nhà văn hóa 2/9": "|08:00 28/12|Nhà văn hóa 2/9",
    "tổng kết 28/12 ở Sầm Sơn. Nộp điểm 10/12.": "10/12|28/12|Sầm Sơn",
}


@pytest.mark.parametrize(("text", "meant"), (READINGS | FURTHER_READINGS).items())
def test_a_sentence_gives_its_dates_and_its_venue(text, meant):
    assert read(text) == meant


@pytest.mark.parametrize(
    "text",
    [
        "nộp 10/12, họp 28/12, 30/12",
        "họp 24/12, nộp trước 10 ngày",
        "trước 10 ngày",
        "họp trù bị 20/12",
        "nộp 10/12, thẩm định 15/12",
        "nộp 10, họp 28/12",
        "họp 28/12 hoặc 29/12",
        "họp 25h 28/12",
        "họp 23 tháng chạp",
        "nộp tại Sở Nội vụ 10/12, họp 28/12",
        "10/12 - nộp, 28/12 - họp",
        "sơ kết 9/7, tổng kết 28/12",
        "Nhà văn hóa 2/9",
        "không họp 28/12 nữa",
        "bỏ địa điểm hội trường A",
    ],
)
def test_a_sentence_that_could_mean_something_else_is_refused(text):
    with pytest.raises(UnclearDates):
        read_dates(text)


@pytest.mark.parametrize(
    ("text", "venue"),
    [
        ("địa điểm thông báo sau", ""),
        ("họp 28/12, nơi họp chưa chốt", ""),
        ("chưa có địa điểm, họp 28/12", ""),
        ("bỏ địa điểm", ""),
        ("họp 28/12", None),
        ("họp 9h, vẫn ở chỗ cũ", None),
        ("họp 28/12, Sở Nội vụ chủ trì", None),
    ],
)
def test_a_withdrawn_venue_differs_from_one_that_is_left_out(text, venue):
    assert read_dates(text).venue == venue


@pytest.mark.parametrize(
    ("text", "conference"),
    [
        ("họp ký giao ước 22/1", YearStep.SIGNING),
        ("họp tổng kết và ký giao ước 15/1", YearStep.YEAR_REVIEW),
        ("so ket 9/7", YearStep.MID_REVIEW),
        ("họp 9/7", None),
    ],
)
def test_a_meeting_is_known_by_its_name(text, conference):
    assert read_dates(text).conference is conference


@pytest.mark.parametrize(
    ("text", "is_answer"),
    [
        ("họp 15h", True),
        ("tại hội trường B", True),
        ("ở Sầm Sơn", True),
        ("Đồng Ý", False),
        ("Cảm Ơn", False),
        ("in giấy mời", False),
        ("xem kết quả ở cụm", False),
        ("nhắc tôi nộp báo cáo 10/12", False),
    ],
)
def test_a_request_is_not_taken_for_the_answer(text, is_answer):
    assert answers_for_dates(text) is is_answer


def test_away_from_the_question_both_dates_need_their_names():
    assert names_both_dates("nộp 10/12, họp 28/12")
    assert not names_both_dates("xin lùi hạn nộp đến 30/11, cả cụm trả lời trong hôm nay")


def invent_sentence(rng):
    """Return a sentence in some order and spelling, with its reading."""
    days = [(rng.randint(1, 28), rng.randint(1, 12)) for _ in range(2)]
    shapes = ["{}/{}", "{:02}/{:02}", "{}.{}", "{}-{}", "ngày {}/{}", "ngày {} tháng {}"]
    due, start = (rng.choice(shapes).format(*day) for day in days)
    hour = rng.choice([0, 8, 14])
    if hour:
        clock = rng.choice(["{}h", "{}:00", "lúc {} giờ"]).format(hour)
        start = rng.choice([f"{clock} {start}", f"{start} {clock}"])
    venue = rng.choice(["", "hội trường tầng 3", "phòng họp số 2", "số 5 đường 30/4", "Sầm Sơn"])

    order = rng.choice(["{0} {1}", "{1} {0}"])
    parts = [
        order.format(rng.choice(["nộp", "hạn nộp phiếu", "các đơn vị nộp bảng"]), due),
        order.format(rng.choice(["họp", "dự kiến họp", "hội nghị sơ kết"]), start),
        *([f"{rng.choice(['tại', 'ở', 'địa điểm:'])} {venue}"] if venue else []),
    ]
    rng.shuffle(parts)
    text = rng.choice([", ", "; ", " và ", "\n", " "]).join(parts)
    spell = rng.choice([str, str.upper, fold_text, lambda x: unicodedata.normalize("NFD", x)])
    clock = f"{hour:02}:00 " if hour else ""
    return spell(text), "{}/{}|{}{}/{}|{}".format(*days[0], clock, *days[1], venue)


def test_any_order_and_spelling_gives_what_was_meant_or_a_refusal():
    rng = random.Random(3)  # noqa: S311 - the same cases each time
    wrong = {}
    refused = 0
    for _ in range(400):
        text, meant = invent_sentence(rng)
        try:
            if fold_text(read(text)) != fold_text(meant):
                wrong[text] = read(text)
        except UnclearDates:
            refused += 1

    assert wrong == {}
    assert refused < 60
