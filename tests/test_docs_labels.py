"""The English pages name each label as the screens do: *Connections* (*Kết nối*)."""

import re
from pathlib import Path

import pytest
from babel.messages.pofile import read_po

ROOT = Path(__file__).parent.parent
PAGES = sorted({*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")} - {ROOT / "README.vi.md"})
LABEL_PAIR = re.compile(r"\*([A-Z][^*]*)\* \(\*([^*]+)\*\)")
VERB_PAIR = re.compile(r"`([A-Z ]+)(?: \d+)?` \(`([^`\d]+?)(?: \d+)?`\)")
Pair = tuple[str, str]


def strip_symbols(label: str) -> str:
    """Return a label without the emoji before it."""
    return re.sub(r"^\W+", "", label)


def read_catalogue_pairs() -> set[Pair]:
    with (ROOT / "handlers/locales/vi/messages.po").open("rb") as file:
        messages = [message for message in read_po(file) if not message.pluralizable]
    return {(strip_symbols(str(x.id)), strip_symbols(str(x.string))) for x in messages}


def read_tour_pairs() -> set[Pair]:
    """Return the tour's own labels, whose script lists each key in Vietnamese, then in English."""
    script = (ROOT / "bot/demo/tour/page/texts.js").read_text("utf-8")
    labels: dict[str, list[str]] = {}
    for key, label in re.findall(r'^  (\w+): "(.*)",$', script, re.MULTILINE):
        labels.setdefault(key, []).append(label)
    return {(both[-1], both[0]) for both in labels.values()}


def list_pairs(text: str) -> list[Pair]:
    """List the labels and Zalo verbs that a text gives in both languages, each step of a path."""
    pairs = VERB_PAIR.findall(text)
    for english, vietnamese in LABEL_PAIR.findall(text):
        pairs += zip(english.split(" → "), vietnamese.split(" → "), strict=True)
    return pairs


def list_lone_labels(text: str) -> list[str]:
    """List what a text sets in italics outside a pair, each step of a path."""
    italics = re.findall(r"\*([^*]+)\*", LABEL_PAIR.sub("", text))
    return [label for path in italics for label in path.split(" → ") if label[0].isupper()]


@pytest.fixture(scope="module")
def known() -> set[Pair]:
    return read_catalogue_pairs() | read_tour_pairs()


@pytest.fixture(scope="module")
def texts() -> dict[str, str]:
    """Each page's prose on one line, without blocks of code and bold type."""
    prose = {}
    for page in PAGES:
        text = re.sub(r"```.*?```|\*\*", "", page.read_text("utf-8"), flags=re.DOTALL)
        prose[str(page.relative_to(ROOT))] = " ".join(text.split())
    return prose


def test_paths_verbs_and_lone_labels_are_told_apart() -> None:
    text = "Send `ALL MET 2` (`ĐẠT HẾT 2`), or *Settings → My data* (*Cài đặt → Dữ liệu*), *Thêm*."

    assert list_pairs(text) == [
        ("ALL MET", "ĐẠT HẾT"),
        ("Settings", "Cài đặt"),
        ("My data", "Dữ liệu"),
    ]
    assert list_lone_labels(text) == ["Thêm"]


def test_each_pair_of_labels_is_on_a_screen(texts: dict[str, str], known: set[Pair]) -> None:
    named = {(page, pair) for page, text in texts.items() for pair in list_pairs(text)}

    assert ("docs/setup.md", ("Connections", "Kết nối")) in named
    assert sorted((page, pair) for page, pair in named if pair not in known) == []


def test_no_label_is_named_only_in_vietnamese(texts: dict[str, str], known: set[Pair]) -> None:
    translated = {vietnamese for english, vietnamese in known if vietnamese != english}
    lone = {(page, label) for page, text in texts.items() for label in list_lone_labels(text)}

    assert sorted((page, label) for page, label in lone if label in translated) == []
