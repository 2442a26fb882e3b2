from datetime import date

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from bot.files.yaml_file import LARGEST, load_yaml
from tests.criteria.fault_codes import YAML_FAULT_CODES

SHOWN = """\
# a comment
a: 1
b:
  - x: 010
  - y: 2026-02-31
    z: 2026-11-15

    t: 17:00
"""


def faults(text):
    return [(fault.path, fault.code, fault.params.get("line")) for fault in load_yaml(text).faults]


def test_values_are_read_without_surprises():
    document = load_yaml(
        "a: [010, 17:00, yes, 1_000, 0x1F, 2026-02-31, 1e3, null, ~, true, 7, -2.50]"
    )

    assert document.data == {
        "a": [
            *("010", "17:00", "yes", "1_000", "0x1F", "2026-02-31", "1e3"),
            *(None, None, True, 7, -2.5),
        ]
    }


def test_days_are_dates_and_moments_stay_text():
    assert load_yaml("[2026-11-15, 2026-11-15 17:00]").data == [
        date(2026, 11, 15),
        "2026-11-15 17:00",
    ]


def test_quoted_days_and_whole_numbers_are_what_their_keys_ask_for():
    text = 'from: "2020-01-01"\nto: 31/12/2026\nyear: "2026"\ncode: "2026"\nuntil: "hôm qua"'

    assert load_yaml(text).data == {
        "from": date(2020, 1, 1),
        "to": date(2026, 12, 31),
        "year": 2026,
        "code": "2026",
        "until": "hôm qua",
    }
    assert load_yaml("from: 2026/3/1").data == {"from": date(2026, 3, 1)}


@pytest.mark.parametrize(
    ("path", "line"),
    [
        ((), 1),
        (("a",), 2),
        (("b",), 3),
        (("b", 0), 4),
        (("b", 1), 5),
        (("b", 1, "z"), 6),
        (("b", 1, "t"), 8),
        (("b", 1, "missing"), 5),
        (("b", 7), 3),
        (("b", -1), 3),
        (("b", "x"), 3),
        (("a", "x"), 2),
        (("missing", 3), 1),
    ],
)
def test_a_path_leads_to_its_line_or_to_the_nearest_around_it(path, line):
    assert load_yaml(SHOWN).find_line(path) == line


def test_a_file_is_read_like_its_text(tmp_path):
    file = tmp_path / "roster.yaml"
    file.write_bytes("\ufefftên: Cụm 1\r\nsố: 1\r\n".encode())

    assert load_yaml(file).data == load_yaml(file.read_bytes()).data == {"tên": "Cụm 1", "số": 1}
    assert load_yaml(file).find_line(("số",)) == 2


def test_a_missing_file_is_not_a_fault_of_the_document(tmp_path):
    with pytest.raises(FileNotFoundError):
        load_yaml(tmp_path / "none.yaml")


def test_an_empty_document_has_no_data_and_no_fault():
    assert (load_yaml("").data, load_yaml("# nothing\n").data, faults("")) == (None, None, [])


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("a: 1\nb: [", "3"),
        ("a: 1\nb: c: d", "2"),
        ("- a\nb: 1", "2"),
        ("a: 'x", "1"),
        ("a: 1\nb: \x01", "2"),
        ("--- a\n--- b", "2"),
        ("a: 1\n? [b]\n: 2", "2"),
        ("a:\n  !!python/object/apply:os.system [x]", "2"),
        ("%YAML 9\n---\na", "1"),
    ],
)
def test_a_syntax_error_is_one_fault_with_its_line(text, line):
    document = load_yaml(text)

    assert faults(text) == [((), "yaml_syntax", line)]
    assert document.data is None
    assert document.find_line(()) == int(line)


def test_keys_given_twice_are_reported_where_they_come_again():
    document = load_yaml("a: 1\nb:\n  - c: 1\n    d: 2\n    c: 3\na: 4\n")

    assert [(fault.path, fault.code, fault.params) for fault in document.faults] == [
        (("b", 0, "c"), "yaml_duplicate_key", {"key": "c"}),
        (("a",), "yaml_duplicate_key", {"key": "a"}),
    ]
    assert [document.find_line(fault.path) for fault in document.faults] == [5, 6]


def test_aliases_are_refused_before_they_can_grow():
    bomb = "a: &a [x, x]\n" + "".join(
        f"{chr(98 + n)}: &{chr(98 + n)} [*{chr(97 + n)}, *{chr(97 + n)}]\n" for n in range(20)
    )

    assert faults(bomb) == [((), "yaml_alias", "2")]
    assert faults("a: &a [*a]") == [((), "yaml_alias", "1")]
    assert load_yaml("a: &unused 1").data == {"a": 1}


def test_depth_without_end_is_refused():
    assert faults("[\n" * 200_000) == [((), "yaml_too_deep", "41")]
    assert faults("[" * 500_000) == [((), "yaml_syntax", "1")]  # the parser's own limit
    assert faults("[" * 41 + "]" * 41) == [((), "yaml_too_deep", "1")]
    assert faults("[" * 40 + "]" * 40) == []


def test_files_beyond_the_cap_are_not_read(tmp_path):
    file = tmp_path / "large.yaml"
    file.write_bytes(b"#" * (LARGEST + 1))

    assert [fault.code for fault in load_yaml(file).faults] == ["yaml_too_large"]
    assert load_yaml(b"#" * LARGEST).faults == ()


@pytest.mark.parametrize(
    "text", ["a: Tê\nb: 1".encode("utf-16"), "a: Tê\nb: 1".encode("cp1258"), "a: Tê\nb:\u00a01"]
)
def test_text_as_windows_and_web_pages_have_it_is_read(text):
    assert load_yaml(text).data == {"a": "Tê", "b": 1}


def test_text_between_the_marks_of_a_chat_keeps_its_lines():
    document = load_yaml("Đây là tệp:\n```yaml\na: 1\nb: 2\n```\nXong.")

    assert (document.data, document.find_line(("b",))) == ({"a": 1, "b": 2}, 4)


def test_words_of_a_choice_are_read_however_they_are_written():
    assert load_yaml("kind: Khối\nrole: Leader.").data == {"kind": "khoi", "role": "leader"}


@pytest.mark.parametrize(
    "text", [b"\xff\xfe\x00", "a: Hà Nội".encode("cp1258", "replace"), "\ud800"]
)
def test_text_that_has_lost_letters_is_refused(text):
    assert faults(text) == [((), "yaml_not_utf8", None)]


@pytest.mark.parametrize("kind", ["int", "float", "bool", "timestamp", "null"])
@pytest.mark.parametrize("value", ["x", "''", "'@'", "9" * 5000])
def test_a_value_that_its_tag_cannot_hold_does_not_stop_the_reading(kind, value):
    document = load_yaml(f"a: !!{kind} {value}")

    assert document.faults == ()
    assert list(document.data) == ["a"]


@given(st.one_of(st.text(), st.text("abé:-[]{}&*!?|>'\"#%@,~<1. \n\t"), st.binary()))
def test_loading_any_text_raises_no_error(text):
    document = load_yaml(text)

    assert {fault.code for fault in document.faults} <= YAML_FAULT_CODES
    assert all(document.find_line(fault.path) >= 1 for fault in document.faults)


TEXTS = st.text(st.characters(exclude_categories=("Cc", "Cf", "Cs", "Cn", "Co", "Zl", "Zp")))
PLAIN = st.recursive(
    st.one_of(st.none(), st.booleans(), st.integers(), TEXTS, st.dates(date(1000, 1, 1))),
    lambda inner: st.one_of(st.lists(inner), st.dictionaries(TEXTS, inner)),
    max_leaves=10,
)


@given(PLAIN)
def test_dumped_yaml_is_read_back(value):
    assert load_yaml(yaml.safe_dump(value, allow_unicode=True)).data == value
