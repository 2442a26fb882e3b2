"""Reading requests for reminders. The phrases are model-written."""

from contextlib import suppress
from datetime import datetime, timedelta
from random import Random

import pytest

from handlers.intents.parsing.reminders import Matter, read_reminder_request
from handlers.toolkit.grammar.dates_and_times import REPEATED, read_reminder_time
from models.people.queries.members import MemberUnit
from models.shared.dates import ZONE, convert_to_local
from models.shared.refusals import DateInPast, Refusal
from models.shared.text import fold_text

NOW = datetime(2026, 11, 9, 8, 30, tzinfo=ZONE)  # a Monday
UNITS = [MemberUnit(4, "Kho bạc Nhà nước", "Kho bạc", frozenset())]
OWN = [
    ("24/11 nhắc tôi mua hoa cho tiệc tối", "24/11 09:00", "mua hoa cho tiệc tối"),
    ("mai nhắc tôi gọi anh Sáng", "10/11 09:00", "gọi anh Sáng"),
    ("mai nhắc tôi đặt cơm trưa lúc 9h", "10/11 09:00", "đặt cơm trưa"),
    ("9h mai nhắc tôi đặt cơm trưa", "10/11 09:00", "đặt cơm trưa"),
    ("đặt cơm trưa, 9h mai nhắc tôi", "10/11 09:00", "đặt cơm trưa"),
    ("mai nhắc tôi chuẩn bị họp buổi chiều", "10/11 09:00", "chuẩn bị họp buổi chiều"),
    ("remind me tomorrow to plan the evening", "10/11 09:00", "plan the evening"),
    ("mai nhắc tôi mua hoa vào buổi tối", "10/11 19:00", "mua hoa"),
    ("nhắc tôi mua hoa chiều mai", "10/11 14:00", "mua hoa"),
    ("mai nhắc tôi mua hoa đầu giờ chiều", "10/11 13:30", "mua hoa"),
    ("nhắc tôi sáng mai", "10/11 09:00", ""),
    ("đang họp, chiều nhắc lại nhé", "09/11 14:00", ""),
    ("3h chiều thứ sáu nhắc tôi xin chữ ký", "13/11 15:00", "xin chữ ký"),
    ("toi mai nhac toi goi anh Ba", "10/11 19:00", "goi anh Ba"),
    ("nhac toi 8h toi nay in bang", "09/11 20:00", "in bang"),
    ("tối nay nhắc em xem lại mục I.3 ạ", "09/11 19:00", "xem lại mục I.3"),
    ("8h mai nhắc tôi họp lúc 14h ở phòng A", "10/11 08:00", "họp lúc 14h ở phòng A"),
    ("mai nhắc chị gọi Kho bạc lúc 10 giờ nhé", "10/11 10:00", "gọi Kho bạc"),
    ("nhắc tôi in báo cáo vào 9h ngày 20/11 để trình ký", "20/11 09:00", "in báo cáo để trình ký"),
    ("nhắc lại sau 2 giờ", "09/11 10:30", ""),
    ("1 tiếng rưỡi nữa nhắc mình", "09/11 10:00", ""),
    ("30p nữa nhắc tôi đóng dấu", "09/11 09:00", "đóng dấu"),
    ("3 ngày nữa nhắc tôi", "12/11 09:00", ""),
    ("đầu giờ chiều mốt nhắc tui nha", "11/11 13:30", ""),
    ("8h kém 15 sáng mai nhắc tôi", "10/11 07:45", ""),
    ("8h thứ hai nhắc tôi", "16/11 08:00", ""),
    ("14h mai họp, nhắc tôi trước 30 phút", "10/11 13:30", "14h mai họp"),
    ("mai nhắc tôi hỏi xem sếp ký chưa", "10/11 09:00", "hỏi xem sếp ký chưa"),
    ("remind me tomorrow at 3pm to sign", "10/11 15:00", "sign"),
    ("nhắc tôi nộp trước 17h", None, "nộp trước 17h"),
    ("tuần sau nhắc tôi đóng dấu", None, "đóng dấu"),
    ("để chiều thứ 4 làm, 2 rưỡi gọi chú nhé", "11/11 14:30", ""),
    ("giờ này ngày mai nhắc tôi", "10/11 08:30", ""),
    ("khi nào rảnh nhắc bác", None, ""),
    ("4h nhắc tôi sáng mai họp", "09/11 16:00", "sáng mai họp"),
    ("nhắc tôi 9h30p ngày 20.11", "20/11 09:30", ""),
    ("tám giờ mười lăm ngày mốt nhắc tôi", "11/11 08:15", ""),
    ("mai 2h họp, 1h30 nhắc tôi", "10/11 13:30", "mai 2h họp"),
    ("hạn là 20/11, ngày 18 nhắc tôi", "18/11 09:00", "hạn là 20/11"),
    ("nhắc giúp tôi đóng dấu lúc 3 chiều mai", "10/11 15:00", "đóng dấu"),
    ("nhắc tôi 25h mai", None, ""),
    ("lát nữa nhắc tôi", None, ""),
    ("nhắc tôi sau", None, ""),
    ("de thu 6 toi lam, nho nhac", "13/11 09:00", ""),
    ("tôi hay quên lắm, nhớ nhắc nhé", None, ""),
    ("hen 4h kem 15 chieu mai don chau", "10/11 15:45", "don chau"),
    ("đặt báo thức 5h sáng mai ra bến xe", "10/11 05:00", "ra bến xe"),
    ("mai đừng để tôi quên đóng dấu", "10/11 09:00", "đóng dấu"),
    ("hôm nay đừng nhắc nữa, sáng mai nhắc tôi", "10/11 09:00", ""),
    ("Kính đề nghị nhắc tôi vào hồi 14 giờ 00 ngày 12/11 dự họp", "12/11 14:00", "dự họp"),
    ("15' nữa nhắc tôi", "09/11 08:45", ""),
    ("mai nhac toi ban giao ho so", "10/11 09:00", "ban giao ho so"),
    ("nhắc tôi 9h và 14h mai uống thuốc", "10/11 09:00", "uống thuốc"),
    ("nhắc tôi thứ ba và thứ năm gửi báo cáo", "10/11 09:00", "gửi báo cáo"),
    ("nhắc tôi ngày 15/12 âm lịch đi chúc tết", None, "đi chúc tết"),
    ("nhắc tôi ngày 23 tháng chạp âm lịch gửi báo cáo", None, "gửi báo cáo"),
    ("nhắc tôi ngày 20 tháng giêng âm lịch đi lễ", None, "đi lễ"),
    ("nhac toi 9h ngay 23 thang chap di le", None, "di le"),
    ("nhắc tôi 9h rằm tháng giêng đi lễ", None, "đi lễ"),
    ("nhắc tôi âm lịch ngày 15/12 đi lễ", None, "đi lễ"),
    ("nhắc tôi 15/12 AL đi lễ", None, "đi lễ"),
    ("nhắc tôi 9h 28 tết đi chợ", None, "đi chợ"),
    ("8h 30/11 nhắc tôi mua hoa cúng rằm", "30/11 08:00", "mua hoa cúng rằm"),
    ("nhắc tôi mùng 1 tết gửi lời chúc", None, "gửi lời chúc"),
    ("nhắc tôi 5 ngày làm việc nữa gửi báo cáo", None, "gửi báo cáo"),
    ("nhắc tôi thứ sáu tuần sau nữa gửi báo cáo", None, "gửi báo cáo"),
    ("nhăc toi ngày 30/11 nộp quỹ", "30/11 09:00", "nộp quỹ"),
    ("Tôi đi vắng hết tuần, đầu tuần sau hãy nhắc in", "16/11 09:00", "Tôi đi vắng hết tuần, in"),
    ("Bữa nay kẹt quá, sáng mốt nhắc tui làm bảng điểm nghen", "11/11 09:00", "làm bảng điểm"),
]
FOR_UNITS = [
    ("Đơn vị nào chưa nộp thì 8h 16/11 nhắc họ hộ anh", (), Matter.ANY, ""),
    ("8h thứ hai nhắc ai chưa nộp", (), Matter.ANY, ""),
    ("8h sáng thứ hai nhắc các đơn vị gửi báo cáo bản giấy", (), None, "gửi báo cáo bản giấy"),
    ("nhắc các đơn vị chưa bỏ phiếu vào 8h ngày 16/11", (), Matter.BALLOT, ""),
    ("8h 16/11 trường nào chưa nộp thì nhắc hộ tôi", (), Matter.ANY, ""),
    ("8h 16/11 nhắc các phường mang dấu", (), None, "mang dấu"),
    ("8h 16/11 nhắc Kho bạc nộp bảng", (4,), Matter.SHEET, ""),
    ("8h 16/11 nhắc ai chưa nộp bảng thì gọi cho tôi", (), Matter.SHEET, "gọi cho tôi"),
    ("8h 16/11 nhắc các đơn vị chưa nộp mang theo con dấu", (), Matter.ANY, "mang theo con dấu"),
    ("8h 16/11 nhắc ai chưa bỏ phiếu mang báo cáo", (), Matter.BALLOT, "mang báo cáo"),
    ("8h 16/11 nhắc ai chưa nộp báo cáo quý 3", (), Matter.REPORT, "chưa nộp báo cáo quý 3"),
    ("nhắc các đơn vị 8h ngày 16/11 gửi bản ký", (), None, "gửi bản ký"),
    ("thông báo cho cả cụm lúc 8h ngày 16/11: họp 14h ngày 20/11", (), None, "họp 14h ngày 20/11"),
]
OTHERS = [
    "đừng nhắc tôi buổi tối",
    "sao hôm qua không nhắc tôi",
    "khi nào hệ thống nhắc các đơn vị",
    "mai hết hạn rồi, nhắc các đơn vị đi",
    "nhắc giúp tôi các đơn vị chưa nộp",
    "nhắc tôi hạn nộp là ngày nào",
    "bị nhắc nhở 2 lần ngày 5/10",
    "để mai tôi nhắc anh ấy",
    "tạm ngưng nhắc tôi 1 tuần",
    "dời hạn sang 25/11 rồi nhắc ai chưa nộp",
    "nhắc mọi người một tiếng",
    "đôn đốc ngay các đơn vị chưa nộp giúp tôi",
    "hẹn 8h mai họp cụm",
    "còn hai hôm thôi, giục cả khối",
    "mai họp rồi mà nhiều nơi chưa hồi âm, nhắc giúp chị",
]


def read(text):
    return read_reminder_request(text, lambda: UNITS)


def read_time(request):
    at = read_reminder_time(request.when, NOW)
    return at and f"{convert_to_local(at):%d/%m %H:%M}"


@pytest.mark.parametrize(("text", "at", "words"), OWN)
def test_own_request_is_split_into_time_and_words(text, at, words):
    request = read(text)

    assert (read_time(request), request.text, request.is_for_units) == (at, words, False)
    assert request.leftovers == ()


@pytest.mark.parametrize(
    "words",
    [
        "điền biểu mẫu tại https://forms.example.org/d/e/1FAIpQ_Lx/viewform",
        "xem https://example.org/lich/?ngay=20/11&gio=14h",
        "xem https://example.org/20-11/",
        "gửi mail cho van_thu.so@example.org",
        "gửi tệp Bao_cao_tong_ket.docx",
        'in "Báo cáo tổng kết"',
        "“Báo cáo” in 2 bản (khổ A4)",
        "kiểm tra văn bản đến, văn bản đi",
        "dự họp từ 14h30p",
    ],
)
@pytest.mark.parametrize("form", ["9h mai nhắc tôi {}", "9h mai nhắc các đơn vị {} nhé"])
def test_her_words_stay_as_they_were_typed(form, words):
    request = read(form.format(words))

    assert (read_time(request), request.text, request.leftovers) == ("10/11 09:00", words, ())


@pytest.mark.parametrize(
    ("text", "leftover"),
    [
        ("8h mai nhắc tôi in bảng, 14h nhắc tôi xin chữ ký", "14h nhắc tôi xin chữ ký"),
        ("8h mai nhắc tôi gửi báo cáo, lặp lại mỗi ngày", "lặp lại mỗi ngày"),
        ("15h nhắc tôi in giấy mời ngày 20/11", "ngày 20/11"),
        ("18h nhắc các đơn vị mai mang con dấu", "mai"),
        ("7h tối mai nhắc tôi in bảng, à nhầm 8h", "8h"),
        ("8h thứ ba à quên thứ tư nhắc tôi in bảng", "8h thứ ba"),
        ("8h mai nhắc các đơn vị trừ Kho bạc", "trừ Kho bạc"),
    ],
)
def test_what_may_change_the_time_or_the_addressees_is_left_over(text, leftover):
    assert read(text).leftovers == (leftover,)


@pytest.mark.parametrize("words", ["nộp bảng trước thứ sáu", "mai họp lúc 8h", "ngày 22/11 họp"])
def test_a_time_that_the_units_are_told_goes_out_now_with_her_words(words):
    request = read(f"nhắc các đơn vị {words}")

    assert (request.is_immediate, request.text) == (True, words)


@pytest.mark.parametrize(("text", "units", "matter", "words"), FOR_UNITS)
def test_request_for_units_names_whom_and_what(text, units, matter, words):
    request = read(text)

    assert (read_time(request), request.is_for_units) == ("16/11 08:00", True)
    assert (request.units, request.matter, request.text) == (units, matter, words)


def test_a_reminder_for_several_days_is_read_as_repeated():
    assert read("nhắc tôi 8h sáng các ngày từ nay đến hạn nộp").when.find(REPEATED)
    assert not read("8h mai nhắc tôi rà các ngày nghỉ").when.find(REPEATED)


def test_a_date_behind_the_units_is_the_time_or_else_part_of_the_words():
    request = read("Đề nghị nhắc toàn cụm ngày 16/11: gửi kèm minh chứng")

    assert (read_time(request), request.text) == ("16/11 09:00", "gửi kèm minh chứng")
    assert request.text_if_now == "ngày 16/11: gửi kèm minh chứng"


@pytest.mark.parametrize("text", OTHERS)
def test_other_talk_of_reminding_is_no_request(text):
    assert read(text) is None


@pytest.mark.parametrize("when", ["7h sáng nay", "8h", "ngày 5/11", "hôm qua"])
def test_past_time_is_not_moved_to_another_day(when):
    with pytest.raises(DateInPast):
        read_time(read(f"nhắc tôi {when}"))


def test_any_spelling_of_a_time_is_read_with_the_words_intact():
    rng, expected, results = Random(1), [], []  # noqa: S311 - the same texts each time
    for _ in range(300):
        at = NOW + timedelta(days=rng.randint(1, 200), minutes=5 * rng.randrange(150))
        part = "sáng" if at.hour < 12 else "chiều" if at.hour < 18 else "tối"
        hour = rng.choice(
            [f"{at:%H:%M}", f"{at:%Hh%M}", f"{at.hour % 12 or 12} giờ {at:%M} {part}"]
        )
        day = rng.choice([f"{at:%d/%m}", f"ngày {at.day} tháng {at.month}", f"ngày {at:%d/%m/%Y}"])
        when = rng.choice([f"{hour} {day}", f"{day} lúc {hour}"])
        words = rng.choice(["xin chữ ký", "in 3 bản báo cáo", "gọi chị Mai", "nộp sáng kiến"])
        form = rng.choice(["{0} nhắc tôi {1}", "nhắc tôi {0} {1} nhé", "nhắc tôi {1} vào {0}"])
        spell = str if "Mai" in words else rng.choice([str, fold_text])
        text = spell(form.format(when, words))
        expected.append((text, f"{at:%d/%m %H:%M}", spell(words)))
        results.append((text, read_time(read(text)), read(text).text))

    assert results == expected


def test_shuffled_words_are_refused_or_read_but_never_crash():
    rng, moments = Random(2), []  # noqa: S311 - the same texts each time
    words = " ".join(case[0] for case in (*OWN, *FOR_UNITS)).split()
    for _ in range(1500):
        parts = [*rng.choices(words, k=rng.randrange(6)), "nhắc tôi"]
        if request := read(" ".join(rng.sample(parts, len(parts)))):
            with suppress(Refusal):
                moments.append(read_reminder_time(request.when, NOW))

    assert min(filter(None, moments)) >= NOW


def test_the_day_of_the_deadline_means_its_morning():
    when, deadline = read("đến ngày hết hạn nhắc tôi").when, NOW.replace(day=23, hour=23)

    assert read_reminder_time(when, NOW, event=deadline) == deadline.replace(hour=9, minute=0)
