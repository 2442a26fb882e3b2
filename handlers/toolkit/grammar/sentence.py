"""A typed sentence as normalised words that remember where they stand in the text.

Patterns are written in Vietnamese with diacritics. A letter in a pattern also matches the bare
letter, so “ảnh” finds `ảnh`, and `anh` unless the rest of the text has its diacritics.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cache, cached_property
from itertools import pairwise
from typing import Any, NamedTuple, Self
from unicodedata import normalize

from handlers.toolkit.grammar import language
from handlers.toolkit.grammar.english_times import FULL_DAYS
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.regional_words import find_standard_words
from models.shared.text import allow_bare_letters, fold_text

BREAKS = frozenset(",;:?")
"""Punctuation that is kept as words; a full stop or a line break becomes a semicolon."""

_TOKEN = re.compile(
    r"(?P<literal>(?:https?://|www\.|\b[\w.-]{1,64}[@_])\S*[\w/=]|\b[A-Za-z]{1,4}(?:\.[0-9]{1,3})+"
    r"|[0-9]+(?:[/:.,-][0-9]+)*(?:[hg][0-9]{0,2}(?=(?:ph?)?\b))?)(?:(?<=[hg][0-9]{2})ph?)?"
    r"|(?P<word>[đĐdD]/[cC]\b|[^\W_]+(?:['’][a-z]+)?)|(?P<sign>[,;:?.!\n]|(?<= )[-–](?= ))"
)
_TONE_PLACES = {"oà": "òa", "oá": "óa", "oả": "ỏa", "oạ": "ọa", "uỷ": "ủy", "uỳ": "ùy"}


class Token(NamedTuple):
    """A word, the part of the text that it stands for, and what a slot has read there."""

    word: str
    start: int
    end: int
    value: Any = None


@cache
def compile_pattern(pattern: str) -> re.Pattern[str]:
    """Compile a pattern that matches whole words, with or without their diacritics."""
    return re.compile(rf"(?<!\S)(?:{allow_bare_letters(pattern)})(?!\S)", re.IGNORECASE)


def _has_diacritics(text: str) -> bool:
    """Say whether most words have diacritics, so that a bare one is meant as it stands."""
    words = [word for word in text.split() if word[0].isalpha()]
    return 2 * sum(not word.isascii() for word in words) > len(words)


@dataclass(frozen=True)
class Sentence:
    """Some or all of the words of a text."""

    text: str
    tokens: tuple[Token, ...]
    is_english: bool = False
    """The language of the whole text, which decides the models that read it."""

    @classmethod
    def read(cls, text: str) -> Self:
        """Split a text, spelling out short forms and replacing regional words."""
        text = normalize("NFC", text)
        is_english = language.is_english(text)
        tokens = (
            Token(word, *match.span())
            for match in _TOKEN.finditer(text)
            for word in _normalise_token(match, is_english=is_english)
        )
        return cls(text, tuple(tokens), is_english)

    @cached_property
    def line(self) -> str:
        """The words, separated by spaces; in capitals those that are meant without diacritics."""
        is_exact = _has_diacritics(self.text)
        return " ".join(
            word.upper()
            if is_exact and word.isascii() and self.text[start:end].lower() == word
            else word
            for word, start, end, _ in self.tokens
        )

    @property
    def typed(self) -> str:
        """These words as they were typed."""
        if not self.tokens:
            return ""
        start, end = self.tokens[0].start, self.tokens[-1].end
        # These signs are no tokens, but "96" is not what was said with "96%".
        end += len("".join(re.findall("^ ?%", self.text[end:])))
        for left, right in ("“”", '""', "()", "[]", "“”", '""'):  # either may hold the other
            opened, closed = (self.text.count(sign, start, end) for sign in (left, right))
            if opened != closed or (left == right and opened % 2):
                is_closed_here = self.text.startswith(right, end)
                start -= not is_closed_here and self.text.endswith(left, 0, start)
                end += is_closed_here
        return self.text[start:end]

    @property
    def typed_with_rest(self) -> str:
        """These words and all that was typed after them, less a closing quotation mark."""
        before = self.text[: self.tokens[0].start]
        rest = self.text[self.tokens[0].start :].strip(" ,;\n")
        return rest.rstrip('”"') if before.rstrip().endswith(("“", '"')) else rest

    def find(self, pattern: str) -> re.Match[str] | None:
        """Find a pattern in the line."""
        return compile_pattern(pattern).search(self.line)

    def cut(self, start: int, stop: int | None = None) -> Self:
        """Return the words from one index up to another."""
        return replace(self, tokens=self.tokens[start:stop])

    def locate(self, match: re.Match[str], group: int | str = 0) -> tuple[int, int]:
        """Return the indexes of the first word of a match and of the word after it."""
        start, end = match.span(group)
        return len(self.line[:start].split()), len(self.line[:end].split())

    def extract(self, match: re.Match[str], group: int | str = 0) -> Self:
        """Return the words of a match's group; none if it took no part."""
        return self.cut(*self.locate(match, group)) if match[group] else self.cut(0, 0)

    def drop(self, pattern: str) -> Self:
        """Return the sentence without the words that match."""
        spans = [self.locate(match) for match in compile_pattern(pattern).finditer(self.line)]
        dropped = {index for start, stop in spans for index in range(start, stop)}
        kept = (token for index, token in enumerate(self.tokens) if index not in dropped)
        return replace(self, tokens=tuple(kept)) if dropped else self

    def merge(self, start: int, stop: int, word: str, value: Any) -> Self:
        """Return the sentence with one slot in place of a run of words."""
        slot = Token(word, self.tokens[start].start, self.tokens[stop - 1].end, value)
        return replace(self, tokens=(*self.tokens[:start], slot, *self.tokens[stop:]))

    def mark(self, pattern: str, word: str, read: Callable[[re.Match[str]], Any]) -> Self:
        """Put a slot in place of every match for which `read` returns a value."""
        return self._mark_as_in(self, pattern, word, read)

    def mark_typed(self, pattern: str, word: str, read: Callable[[re.Match[str]], Any]) -> Self:
        """Do what `mark` does, by the words as typed: “noon” and “six” look like Telex keys."""
        return self._mark_as_in(self._unconverted, pattern, word, read)

    @cached_property
    def _unconverted(self) -> Self:
        tokens = []
        for token in self.tokens:
            typed = self.text[token.start : token.end].strip().lower()
            if self.is_english:
                typed = FULL_DAYS.get(typed, typed)
            tokens.append(token._replace(word=typed) if typed and token.value is None else token)
        return replace(self, tokens=tuple(tokens))

    def _mark_as_in(
        self, spelling: Self, pattern: str, word: str, read: Callable[[re.Match[str]], Any]
    ) -> Self:
        marked = self
        for match in reversed(list(compile_pattern(pattern).finditer(spelling.line))):
            if (value := read(match)) is not None:
                marked = marked.merge(*spelling.locate(match), word, value)
        return marked

    def list_values(self, word: str) -> list[Any]:
        """Return what the slots of one kind have read."""
        slots = (token for token in self.tokens if token.value is not None)
        return [token.value for token in slots if token.word == word]

    def list_typed(self, *words: str) -> list[str]:
        """Return the slots of these kinds as they were typed."""
        return [self.text[token.start : token.end] for token in self.tokens if token.word in words]

    def list_runs(self) -> list[str]:
        """Return the words as they were typed, in pieces wherever others were taken out."""
        gaps = [self.text[left.end : right.start] for left, right in pairwise(self.tokens)]
        cuts = [index for index, gap in enumerate(gaps, 1) if any(map(str.isalnum, gap))]
        return [self.cut(*run).typed for run in pairwise([0, *cuts, len(self.tokens)])]

    def split(self, pattern: str) -> Iterator[Self]:
        """Yield the parts between the matches of a pattern, except empty ones."""
        start = 0
        for match in compile_pattern(pattern).finditer(self.line):
            stop, following = self.locate(match)
            if stop > start:
                yield self.cut(start, stop)
            start = following
        if start < len(self.tokens):
            yield self.cut(start)


def _normalise_token(match: re.Match[str], *, is_english: bool) -> tuple[str, ...]:
    typed = match[0].lower()
    if match["sign"]:
        substitute = "," if typed in "-–" else ";"
        return (typed if typed in BREAKS else substitute,)
    if match["literal"]:
        return (match["literal"].lower(),)
    if is_english and (word := language.drop_apostrophes(typed)) in language.load_english_words():
        return (word,)  # “own” and “choose” hold no Telex keys
    if standard := find_standard_words(match):
        return standard
    spelt = load_matcher().split(typed)
    if typed.isascii() or spelt != (fold_text(typed),):
        return spelt
    return (typed[:-2] + _TONE_PLACES.get(typed[-2:], typed[-2:]),)
