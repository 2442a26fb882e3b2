from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.admin.unit_grid import UnitForm
from handlers.toolkit.i18n import translator
from models.admin.rules.unit_list import describe_cluster, make_slug, read_list, split_pasted
from models.people.rules.unit_change import read_unit_names, restore_cut_name
from models.shared.text import has_hidden

T = translator("vi")
NAMES = ["Sở Nội vụ", "Phòng Giao dịch số 2", "Trường Cao đẳng Y tế"]


def read_units(rows):
    return [row.unit for row in read_list(rows) if row.is_unit]


@pytest.mark.parametrize(
    "text",
    [
        "{}\n{}\n\n{}",
        "{}; {}; {}.",
        "DANH SÁCH\n1. {};\n2) {};\n3/ {}.\nNơi nhận",
        "- {}\n- {}\n• {}",
        "1 {}\n2 {}\n3 {}",
        "STT  Đơn vị\n1  {}\n2  {}\n3 {}",
        "STT  Đơn vị\n1  {}\n2. {}\n3  {}",
        "1\t{}\n2\t{}\t\n3\t{}\t0912345678",
        "CỤM 5\nSTT\tGhi chú\tTên cơ quan, đơn vị\n1\tmới\t{}\n2\t\t{}\n3\t\t{}\n\t\tTổng cộng",
        "| TT | Đơn vị |\n|---|---|\n| 1 | {} |\n| 2 | {} |\n| 3 | {} |",
        "\ufeff{} (Cụm trưởng)\n{} – Cụm phó\n\u200b {}",
    ],
)
def test_a_list_is_read_in_its_own_shape(text):
    assert [unit.name for unit in read_units(split_pasted(text.format(*NAMES)))] == NAMES


@pytest.mark.parametrize("tab", ["\t", "  "])
@pytest.mark.parametrize(
    "row", ["2\tSở Y tế\t", "2.\t\tSở Y tế\t", "2\t-\tSở Y tế\t", "2\tSở Y tế\n\t", "2\tSở  Y tế\t"]
)
def test_a_table_keeps_its_columns_through_word_and_a_chat(tab, row):
    text = f"TT\tĐơn vị\tĐại diện\n1\tSở Nội vụ\t\n{row}Lê Văn An\n3\tThanh tra tỉnh\tVũ Thị Hoa"
    units = read_units(split_pasted(text.replace("\t", tab)))

    assert [(unit.name, unit.person) for unit in units] == [
        ("Sở Nội vụ", ""),
        ("Sở Y tế", "Lê Văn An"),
        ("Thanh tra tỉnh", "Vũ Thị Hoa"),
    ]


def test_two_spaces_in_the_names_of_a_plain_list_separate_nothing():
    units = read_units(split_pasted("Sở  Y tế\nTrường  Lê Văn Tám\nThanh tra  tỉnh"))

    assert [unit.name for unit in units] == ["Sở Y tế", "Trường Lê Văn Tám", "Thanh tra tỉnh"]


@pytest.mark.parametrize("headings", ["", "Đơn vị\tHọ và tên\tVai trò\n"])
def test_people_and_offices_are_found_with_or_without_headings(headings):
    text = f"{headings}Sở Y tế\tLê Văn An\tPhó Trưởng khối\nSở Tư pháp\t\tTrưởng Khối"

    people = [(unit.person, unit.office) for unit in read_units(split_pasted(text))]

    assert people == [("Lê Văn An", "deputy"), ("", "head")]


@pytest.mark.parametrize(
    ("text", "offices"),
    [
        ("{0}\tKhối trưởng\n{1}\tThành viên\n{2}\tThành viên", ["head", "", ""]),
        ("2. Khối 2:\n- {0}\n- {1}\n- {2}\n+ Khối trưởng: {1}", ["", "head", ""]),
        ("Cụm trưởng: {0}\nCụm phó: {1}\nThành viên:\n1. {2}", ["head", "deputy", ""]),
        ("1. {0}\n2. {1}\n3. {2}\nCụm phó: {2}\nNơi nhận", ["", "", "deputy"]),
        ("Cụm trưởng: {0}\nCác thành viên: {1}; {2}.", ["head", "", ""]),
        (
            "1. {0}\n2. {1}\n3. {2}\nGiao {2} làm Cụm trưởng, {0} làm Cụm phó.\nNơi nhận:\n- Lưu",
            ["deputy", "", "head"],
        ),
        ("{0}, {1} và {2}", ["", "", ""]),
        ("Cụm thi đua số 3 gồm: {0}, {1}, {2}.", ["", "", ""]),
        ("1. {0}\n{1}\n3. {2}", ["", "", ""]),
    ],
)
def test_offices_sentences_and_missing_numbers_are_understood(text, offices):
    units = read_units(split_pasted(text.format(*NAMES)))

    assert [(unit.name, unit.office) for unit in units] == list(zip(NAMES, offices, strict=True))


def test_long_names_that_begin_alike_get_short_names_that_differ():
    names = [f"Trung tâm Y tế khu vực {district}" for district in ("Hoằng Hóa", "Quảng Xương")]
    names += ["Ủy ban nhân dân xã Thọ Xuân", "Kho bạc Nhà nước tỉnh Thanh Hóa"]
    names += ["Sở Nông nghiệp và Môi trường"]

    assert [unit.short_name for unit in read_units([[name] for name in names])] == [
        "Trung tâm Y tế khu vực Hoằng Hóa",
        "Trung tâm Y tế khu vực Quảng Xương",
        "UBND xã Thọ Xuân",
        "Kho bạc Nhà nước",
        "Sở NN&MT",
    ]


@pytest.mark.parametrize(
    ("name", "short_name"),
    [
        ("Ngân hàng Nhà nước Chi nhánh tỉnh Thái Bình", "Ngân hàng Nhà nước"),
        ("Kho bạc Nhà nước Thái Bình", "Kho bạc Nhà nước Thái Bình"),
        ("Ban Tổ chức tỉnh ủy Thái Bình", "Ban Tổ chức tỉnh ủy Thái Bình"),
    ],
)
def test_a_short_name_is_never_cut(name, short_name):
    assert read_units([[name]])[0].short_name == short_name
    assert read_unit_names(name) == (name, name)
    assert restore_cut_name(name, f"{name[:23]}…") == name
    assert restore_cut_name(name, "Khác…") == "Khác…"


UNITS = [
    "Sở Tài chính",
    "Sở Văn hóa, Thể thao và Du lịch",
    "Ban Thi đua - Khen thưởng",
    "Cục Thuế Bà Rịa - Vũng Tàu",
    "Kho bạc Nhà nước - Hà Nam",
    "Agribank (Thái Bình)",
    "Bưu điện - Hồ Chí Minh",
    "Trường THPT Lê Hồng Phong",
    "Trường THPT - Trần Hưng Đạo",
    "Trường Tiểu học (Võ Thị Sáu)",
    "UBND phường - Lê Đại Hành",
    "Trường Mầm non 19-5",
    "Trường Chính Trị",
    "SỞ TƯ PHÁP",
]
PEOPLE = ["Vũ Thị Lan", "Nguyễn Văn An", "Hà Minh Đức", "Trương Thị Mỹ Hạnh", "LÊ VĂN BÌNH"]
ROLES = {
    "Trưởng khối": "head",
    "cụm trưởng": "head",
    "Đơn vị Khối trưởng năm 2026": "head",
    "Phó Trưởng khối": "deputy",
    "Phó cụm trưởng": "deputy",
    "Cụm phó": "deputy",
    "thành viên": "",
}
SHAPES = [
    "{unit} ({role}) - {person}",
    "{unit} - {person} ({role})",
    "{unit} – {role} – {person}",
    "{unit}-{person}-{role}",
    "{unit}, {role}: đ/c {person}",
    "{unit} ({role}, ông {person})",
    "{unit} [{role}]: Bà {person}, Giám đốc, ĐT: 0912.345.678",
    "{unit} ({role}) - Đại diện: {person} - lan@example.vn",
    "{unit} ({role}) - Phó Giám đốc {person};",
    "{role}: {unit} ({person})",
    "{person} - {unit} - {role}.",
    "{unit} ({role})\tĐồng chí {person}\t0912345678",
    "{person}\t{role}\t{unit}",
    "{unit}; {role}; {person}",
]


@settings(derandomize=True, max_examples=3 * settings.default.max_examples)
@given(
    st.lists(
        st.tuples(*map(st.sampled_from, (UNITS, PEOPLE, list(ROLES), SHAPES))),
        min_size=2,
        max_size=4,
    ),
    st.sampled_from(["", "{}. ", "- ", "{}\t"]),
)
def test_unit_role_and_person_are_told_apart_however_a_line_is_written(entries, numbering):
    text = "\n".join(
        numbering.format(number) + shape.format(unit=unit, person=person, role=role)
        for number, (unit, person, role, shape) in enumerate(entries, start=1)
    )

    units = read_units(split_pasted(text))

    assert [(unit.name, unit.person, unit.office) for unit in units] == [
        (unit, person, ROLES[role]) for unit, person, role, _ in entries
    ]


@pytest.mark.parametrize("name", [*UNITS, "Trần Hưng Đạo"])
def test_a_name_alone_stays_whole(name):
    assert [(unit.name, unit.person) for unit in read_units([[name]])] == [(name, "")]


def test_a_unit_may_be_named_only_in_its_leaders_post():
    [unit] = read_units([["Đ/c Lê Lan, Giám đốc Sở Tài chính"]])

    assert (unit.name, unit.person) == ("Sở Tài chính", "Lê Lan")


def test_a_name_gives_code_kind_and_number():
    assert make_slug("Cụm thi đua số 10") == "cum-thi-dua-so-10"
    assert describe_cluster("Cụm số 10") == {"kind": "cum", "number": 10, "short_name": "CTĐ10"}
    assert describe_cluster("Khối Nội chính 2026")["short_name"] == "KTĐ"


def test_a_part_of_a_sentence_without_letters_is_no_unit():
    units = read_units(split_pasted("Water Board, 2, City Library,, 3"))

    assert [unit.name for unit in units] == ["Water Board", "City Library"]


@settings(derandomize=True, max_examples=2 * settings.default.max_examples)
@given(st.text(st.sampled_from("\n\t|;.-( 1aĐố\0\u200b") | st.characters(), max_size=200))
def test_any_text_gives_clean_names(text):
    for unit in read_units(split_pasted(text)):
        assert any(map(str.isalpha, unit.name))
        assert not has_hidden(unit.name)
        assert 0 < len(unit.short_name) <= len(unit.name)
        assert unit.short_name.count("…") <= unit.name.count("…")


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            "Cụm gồm 4 đơn vị: Chi cục Thuế, Hạt Kiểm lâm, Đồn Biên phòng và Sở Y tế.",
            ["Chi cục Thuế", "Hạt Kiểm lâm", "Đồn Biên phòng", "Sở Y tế"],
        ),
        (
            "Khối có 04 đơn vị, gồm: các sở Nội vụ, Tư pháp; Thành đoàn, Ban Dân vận.",
            ["Sở Nội vụ", "Sở Tư pháp", "Thành đoàn", "Ban Dân vận"],
        ),
        (
            "Cụm có 3 thành viên là Sở Văn hóa, Thể thao và Du lịch, Thành đoàn, Sở Y tế",
            ["Sở Văn hóa, Thể thao và Du lịch", "Thành đoàn", "Sở Y tế"],
        ),
        (
            "Cụm gồm 9 đơn vị: Sở Y tế, Thành đoàn, Sở Nội vụ. Giao Sở Nội vụ làm Cụm trưởng.",
            ["Sở Y tế, Thành đoàn", "Sở Nội vụ"],
        ),
    ],
)
def test_every_comma_of_a_sentence_divides_if_that_gives_its_own_count(text, names):
    assert [unit.name for unit in read_units(split_pasted(text))] == names


def press(form, label):
    """Submit the grid of units as it is shown, by one of its remedies."""
    cells = [cell for row in form.build_grid(T).sections[0].rows for cell in row.cells]
    fix = next(
        x for cell in cells if cell.question for x in cell.question.fixes if x.label == label
    )
    typed = {cell.control.key: cell.control.present for cell in cells if cell.control}
    typed |= form.write_hidden() | {"fix": f"{fix.key}={fix.value}"}
    changed = UnitForm.restore(typed)
    changed.apply_changes(typed)
    return changed


def test_another_count_is_pointed_out_and_one_press_divides_a_name():
    text = "Cụm gồm 4 đơn vị: Sở Y tế, Thành đoàn, Sở Văn hóa, Thể thao, Sở Nội vụ."
    form = UnitForm.read(split_pasted(text))

    assert form.build_grid(T).status.label == "Đọc được 3 đơn vị, danh sách ghi 4"

    form = press(form, "Tách riêng “Thành đoàn”")

    assert form.build_grid(T).status.label == "1 tên có thể gồm nhiều đơn vị"

    form = press(form, "Là một đơn vị")

    assert form.build_grid(T).status.label == "4 đơn vị"
    assert [unit.name for unit in form.units.values()] == [
        "Sở Y tế",
        "Thành đoàn",
        "Sở Văn hóa, Thể thao",
        "Sở Nội vụ",
    ]


@pytest.mark.parametrize(
    "sentence",
    [
        "Cụm gồm 5 đơn vị: {}, {}, {}, {} và {}",
        "Cụm có năm đơn vị là {}, {}, {}, {} và {}.",
        "Khối có 05 thành viên, gồm {}, {}, {}, {}, và {}.",
        "Cụm gồm 5 đơn vị:\n{}, {}, {}, {} và {}.",
        "Các đơn vị trong cụm là {}, {}, {}, {} và {}.",
        "{}, {}, {}, {}, {}.",
    ],
)
@pytest.mark.parametrize(
    "kinds",
    [
        ["Trường Tiểu học "] * 5,
        ["THCS "] * 5,
        ["xã "] * 5,
        [""] * 5,
        ["Công ty ", "Xí nghiệp ", "Nhà máy ", "Tổng công ty ", "Hợp tác xã "],
    ],
)
def test_five_units_of_any_kind_are_read_from_one_sentence(sentence, kinds):
    places = ("Tân Phú", "Hòa Bình", "An Lạc", "Long Hải", "Lê Lợi")
    names = [kind + place for kind, place in zip(kinds, places, strict=True)]

    units = read_units(split_pasted(sentence.format(*names)))

    assert [unit.name.lower() for unit in units] == [name.lower() for name in names]


def test_a_count_in_words_is_held_against_the_list():
    form = UnitForm.read(split_pasted("Cụm có năm xã: Tân Phú, An Lạc, Long Hải và Phú Mỹ."))

    assert form.build_grid(T).status.label == "Đọc được 4 đơn vị, danh sách ghi 5"


def test_repeated_headings_are_no_unit():
    text = "TT\tĐơn vị\n1\tSở Y tế\n2\tSở Nội vụ\nTT\tĐơn vị\n1\tThanh tra tỉnh"
    units = UnitForm.read(split_pasted(text)).units.values()

    assert [unit.name for unit in units] == ["Sở Y tế", "Sở Nội vụ", "Thanh tra tỉnh"]


def test_any_row_offers_to_divide_its_name():
    text = "VKSND, Tòa án, Sở Tư pháp và Trại giam An Bình, Trại giam Hòa Sơn"
    form = UnitForm.read(split_pasted(text))
    kind = form.build_grid(T).sections[0].rows[3].kind
    values = {label: value for value, label in kind.options}
    form.apply_changes({kind.key: values["Tách riêng “Trại giam An Bình”"]})

    assert [unit.short_name for unit in form.units.values()] == [
        "VKSND",
        "Tòa án",
        "Sở Tư pháp",
        "Trại giam An Bình",
        "Trại giam Hòa Sơn",
    ]


COMMUNES = ["Xã An Lạc", "Xã Bình Minh", "Xã Cẩm Giang", "Xã Đức Hòa"]


@pytest.mark.parametrize("label", ["{}. ", "- ", ""])
@pytest.mark.parametrize(
    "sentence",
    [
        "Năm 2027, {} là Cụm trưởng, {} là Cụm phó.",
        "{} làm Cụm trưởng; {} làm Cụm phó.",
        "{} làm Cụm trưởng và {} làm Cụm phó năm 2027",
        "Cụm trưởng: {}. Cụm phó: {}.",
        "Cụm trưởng: {}, Cụm phó: {}",
        "Cụm trưởng là {}; Cụm phó là {}.",
        "(Trưởng khối: {} - Phó Trưởng khối: {})",
        "Năm 2027: Cụm trưởng: {}; Cụm phó: {}",
        "Trong đó: {} (Cụm trưởng), {} (Cụm phó)",
        "{} (Cụm trưởng), {} (Cụm phó)",
        "- {} giữ vai trò Cụm trưởng.\n- Chỉ định {} làm Cụm phó.",
    ],
)
def test_a_line_that_gives_listed_units_their_offices_is_no_unit(label, sentence):
    lines = [label.format(number) + name for number, name in enumerate(COMMUNES, start=1)]

    units = read_units(split_pasted("\n".join([*lines, sentence.format(*COMMUNES)])))

    assert [unit.name for unit in units] == COMMUNES
    assert [unit.office for unit in units] == ["head", "deputy", "", ""]


@pytest.mark.parametrize(
    "line",
    [
        "Xã An Lạc Tây (Cụm trưởng)",
        "Xã An Lạc 2 là Cụm trưởng",
        "Công an xã An Lạc là Cụm trưởng",
        "Cụm trưởng: Trạm Y tế xã An Lạc",
        "Trường Kim Đồng\tXã An Lạc\tCụm trưởng",
    ],
)
def test_a_head_that_is_called_after_another_unit_stays_a_unit(line):
    units = read_units(split_pasted("\n".join([*COMMUNES, line])))

    assert [unit.office for unit in units] == ["", "", "", "", "head"]


@pytest.mark.parametrize("seed", range(20))
def test_offices_go_to_the_right_ones_of_units_with_like_names(seed):
    rng = Random(seed)  # noqa: S311
    names = ["Xã An Lạc", "Xã An Lạc Tây", "Công an xã An Lạc", "Phường 1", "Phường 12"]
    rng.shuffle(names)
    head, deputy = rng.sample(names, 2)
    marks = {head: " (Cụm trưởng)", deputy: " - Cụm phó"}
    sentence = rng.choice(["{} là Cụm trưởng, {} là Cụm phó.", "Cụm trưởng: {}. Cụm phó: {}."])
    offices = dict.fromkeys(names, "") | {head: "head", deputy: "deputy"}

    beside = read_units([[name + marks.get(name, "")] for name in names])
    below = read_units([[line] for line in (*names, sentence.format(head, deputy))])

    assert [(unit.name, unit.office) for unit in beside] == list(offices.items())
    assert below == beside


@pytest.mark.parametrize("branch", ["số 2", "cơ sở II", "phân hiệu Bản Mới", "B"])
def test_a_name_that_goes_on_is_another_unit(branch):
    school = "Trường Tiểu học Sơn Hà"
    units = read_units(split_pasted(f"{school} {branch} là Cụm trưởng\n{school}\nSở Y tế"))

    assert [(unit.name, unit.office) for unit in units] == [
        (f"{school} {branch}", "head"),
        (school, ""),
        ("Sở Y tế", ""),
    ]


def test_a_sentence_that_counts_party_committees_is_divided_by_its_count():
    names = ["Công an tỉnh", "Đại học Sông Lam", "Bệnh viện Sông Lam", "Công ty Than Sông Lam"]
    units = read_units(split_pasted("Cụm gồm 4 đảng ủy: {}, {}, {} và {}.".format(*names)))

    assert [unit.name for unit in units] == names


def test_an_empty_paste_has_no_rows():
    assert split_pasted(" \n") == []
