"""A test that asserts the absence of words cannot fail once the product has reworded them."""

import ast
import re

import pytest

from tests import words
from tests.architecture_helpers import ROOT

TEXT_FILES = {".py", ".html", ".js", ".typ", ".yaml"}
PHRASE = re.compile(r"[^\W\d_]+(?: [^\W\d_]+)*")
"""Figures and punctuation end a phrase, because a message has placeholders there."""
TAG = re.compile(r"</?[a-z]+>")


def list_strings(node):
    constants = (part for part in ast.walk(node) if isinstance(part, ast.Constant))
    return [constant for constant in constants if isinstance(constant.value, str)]


def find_absent_strings(node, *, is_negated=False):
    """Yield the string literals of which an asserted expression says that they are absent."""
    match node:
        case ast.UnaryOp(op=ast.Not()):
            yield from find_absent_strings(node.operand, is_negated=not is_negated)
        case ast.Compare(left=ast.Constant() | ast.JoinedStr(), ops=[ast.In() | ast.NotIn() as op]):
            if isinstance(op, ast.In) == is_negated:
                yield from list_strings(node.left)
        case _:
            for child in ast.iter_child_nodes(node):
                yield from find_absent_strings(child, is_negated=is_negated)


def read_test(source):
    """Return a test file's absent strings, and the text of all its other strings."""
    tree = ast.parse(source)
    asserted = [node.test for node in ast.walk(tree) if isinstance(node, ast.Assert)]
    absent = [string for test in asserted for string in find_absent_strings(test)]
    return absent, "\n".join(x.value for x in list_strings(tree) if x not in absent)


def list_unknown_phrases(text, *sources):
    """List the Vietnamese phrases of a text that none of the sources contains."""
    phrases = [phrase for phrase in PHRASE.findall(TAG.sub("", text)) if not phrase.isascii()]
    return [phrase for phrase in phrases if not any(phrase.lower() in x for x in sources)]


def read_product():
    paths = (path for place in ("bot", "handlers", "models") for path in (ROOT / place).rglob("*"))
    texts = [path.read_text("utf-8") for path in paths if path.suffix in TEXT_FILES]
    texts += [str(message.string) for message in words.catalogue("vi")]
    lines = (line for text in texts for line in text.splitlines() if not line.isascii())
    return TAG.sub("", "\n".join(lines)).lower()


def test_words_that_a_test_finds_absent_are_the_products_or_its_own_input():
    sources = {path: path.read_text("utf-8") for path in sorted((ROOT / "tests").rglob("*.py"))}
    helpers = "\n".join(text for path, text in sources.items() if not path.match("test_*")).lower()
    product, unknown, checked = read_product(), [], 0
    for path, source in sources.items():
        absent, own = read_test(source) if " not " in source else ([], "")
        known = (own.lower(), product, helpers if path.match("test_*") else "")
        checked += len(absent)
        unknown += [
            f"{path.relative_to(ROOT)}:{string.lineno}: {phrase}"
            for string in absent
            for phrase in list_unknown_phrases(string.value, *known)
        ]

    assert checked > 400
    assert not unknown, "\n".join(unknown)


@pytest.mark.parametrize(
    ("assertion", "unknown"),
    [
        ('"Chốt điểm" not in card', ["Chốt điểm"]),
        ('not any("Chốt điểm" in label for label in buttons)', ["Chốt điểm"]),
        ('ready and f"Còn {count} tuần" not in card', ["tuần"]),
        ('"Còn 3 ngày" not in card', []),
        ('"Chốt điểm" in card', []),
    ],
)
def test_reworded_phrases_are_found(assertion, unknown):
    absent, _ = read_test(f"assert {assertion}")

    text = "\n".join(string.value for string in absent)
    assert list_unknown_phrases(text, "còn %(count)s ngày") == unknown
