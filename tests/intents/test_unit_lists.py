"""Lists of units as the chair types them at roll call and in a show of hands."""

from random import Random

import pytest

from handlers.intents.parsing.unit_lists import (
    ATTENDANCE,
    HANDS,
    parse_unit_list,
    resembles_unit_list,
)
from models.people.queries.members import MemberUnit
from models.shared.text import fold_text

NAMES = ("Lê Lợi", "Nguyễn Trãi", "Quang Trung", "Hàm Rồng", "Đông Sơn", "Ba Đình")
UNITS = {
    number: MemberUnit(number + 10, f"Trường THPT {name}", f"Trường THPT {name}", frozenset())
    for number, name in enumerate(NAMES, 1)
}


def read(text, vocabulary):
    report = parse_unit_list(text, vocabulary, list(UNITS.values()), UNITS)
    return report and report.states


@pytest.mark.parametrize(
    ("text", "states"),
    [
        ("vắng Ba Đình", {6: "absent"}),
        ("Ba Đình xin vắng họp", {6: "absent"}),
        ("vang ba dinh", {6: "absent"}),
        ("có mặt đủ, vắng Ba Đình", {6: "absent"}),
        ("đủ, trừ trường Hàm Rồng ạ", {4: "absent"}),
        ("Dạ Ba Đình với số 2 chưa đến", {2: "absent", 6: "absent"}),
        ("Ba Đình không có mặt, Lê Lợi vừa đến", {1: "present", 6: "absent"}),
        ("2 3 4 5", {2: "", 3: "", 4: "", 5: ""}),
        ("2,3", {2: "", 3: ""}),
        ("KHÔNG AI", {}),
        ("không có đơn vị nào vắng", {}),
        ("đủ rồi", {}),
        ("vâng", None),
        ("chưa đủ", None),
        ("không ai có mặt", None),
        ("Ba Đình không vắng", None),
        ("Ba Đình vắng à?", None),
        ("vắng 2 đơn vị", None),
        ("vắng Ba Đình và Tây Hồ", None),
        ("vắng Ba Đình, Lê Lợi có mặt", None),
        ("có Ba Đình rồi", None),
        ("2-4", None),
        ("7", None),
    ],
)
def test_attendance_is_read_whole_or_not_at_all(text, states):
    assert read(text, ATTENDANCE) == states


@pytest.mark.parametrize(
    ("text", "states"),
    [
        ("Hàm Rồng không đồng ý", {4: "no"}),
        ("ham rong ko dong y", {4: "no"}),
        ("tất cả đồng ý trừ 4", {4: "no"}),
        ("4 không giơ tay, các đơn vị còn lại nhất trí", {4: "no"}),
        ("không đồng ý: 2, 3; không có ý kiến: Ba Đình", {2: "no", 3: "no", 6: "abstain"}),
        ("à Hàm Rồng đồng ý", {4: "yes"}),
        ("không ai phản đối", {}),
        ("không ai đồng ý", None),
        ("không ai giơ tay", None),
        ("không đồng ý hết", None),
        ("tất cả", None),
        ("chỉ Hàm Rồng đồng ý", None),
        ("tôi không đồng ý", None),
        ("Hàm Rồng chưa đồng ý", None),
        ("4 đồng ý, 4 không đồng ý", None),
        ("5 đơn vị đồng ý", None),
    ],
)
def test_hands_are_read_whole_or_not_at_all(text, states):
    assert read(text, HANDS) == states


def test_any_mix_of_names_and_numbers_is_read_unless_it_has_a_strange_word():
    random = Random(1)  # noqa: S311
    for _ in range(200):
        numbers = random.sample(sorted(UNITS), random.randint(1, 5))
        words = [random.choice((str(number), NAMES[number - 1])) for number in numbers]
        separator = random.choice((" ", ", ", " và ", "\n"))
        frame = random.choice(("vắng {}", "{} vắng mặt", "thiếu {} nhé"))
        spell = random.choice((str, str.lower, fold_text))
        text = spell(frame.format(separator.join(words)))

        assert read(text, ATTENDANCE) == dict.fromkeys(numbers, "absent"), text

        words.insert(random.randint(0, len(words)), "Tây Hồ")
        text = spell(frame.format(separator.join(words)))

        assert read(text, ATTENDANCE) is None, text
        assert resembles_unit_list(text, ATTENDANCE), text


@pytest.mark.parametrize(
    "text", ["đồng ý", "ai không đồng ý", "lấy ý kiến việc góp quỹ", "nhắc các đơn vị chưa giơ tay"]
)
def test_other_requests_are_not_taken_for_a_mistyped_list(text):
    assert not resembles_unit_list(text, HANDS)
