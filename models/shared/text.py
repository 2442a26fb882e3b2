"""Typed text: cleaning, comparing, and sorting in Vietnamese dictionary order."""

import re
import unicodedata
from functools import lru_cache

from models.shared.refusals import HiddenCharacters, NothingTyped, ReasonNeeded, TextTooLong

# -- what is typed --------------------------------------------------------------------------------
# All typed text is read here: names and titles by `clean_line`, longer text by `clean_lines`, and
# reasons by `require_reason`.


WORDS_AT_MOST = 1000
"""The most characters in a question, an answer or an explanation."""
REASON_AT_LEAST = 5
FULL_MESSAGE = 1_900
"""A message of so many characters may have been cut by the chat, which sends the rest at once."""

_HIDDEN = frozenset({"Cc", "Cf", "Cs", "Co", "Cn", "Zl", "Zp"})
_BLANK = frozenset("\u115f\u1160\u2800\u3164\uffa0")
"""Characters that render as blank: the Hangul fillers and the empty Braille cell."""
_JOINER = "\u200d"
"""The zero-width joiner, which combines emoji, as in a family."""
_PICTURES = range(0x1F000, 0x1FC00)
"""Emoji. Some are newer than Python's Unicode tables, which call them unassigned."""


def clean_line(text: str, limit: int) -> str:
    """Return `text` trimmed and in NFC; it must be one line of 1 to `limit` characters.

    Raises TextTooLong, HiddenCharacters, NothingTyped.
    """
    if len(text) > 4 * limit:  # before any work is done on it
        raise TextTooLong(limit)
    line = unicodedata.normalize("NFC", text.strip())
    if len(line) > limit:  # some letters become more in NFC
        raise TextTooLong(limit)
    if has_hidden(line):
        raise HiddenCharacters
    if not says_something(line):
        raise NothingTyped
    return line


def clean_lines(text: str, limit: int = WORDS_AT_MOST) -> str:
    """Return `text` in NFC without hidden characters; it must have 1 to `limit` characters.

    Pasted text is full of hidden characters, so they are dropped rather than refused. Raises
    TextTooLong, NothingTyped.
    """
    if len(text) > 4 * limit:  # before any work is done on it
        raise TextTooLong(limit)
    plain = unicodedata.normalize("NFC", text.replace("\t", " "))
    rows = (
        "".join(
            character for character in row if character == _JOINER or not _is_hidden(character)
        ).rstrip()
        for row in plain.splitlines()
    )
    joined = re.sub(r"\n{3,}", "\n\n", "\n".join(rows)).strip()
    if len(joined) > limit:
        raise TextTooLong(limit)
    if not says_something(joined):
        raise NothingTyped
    return joined


def require_reason(
    text: str, limit: int = WORDS_AT_MOST, missing: type[ReasonNeeded] = ReasonNeeded
) -> str:
    """Return a cleaned reason. Raises `missing` if it is too short, and TextTooLong."""
    try:
        reason = clean_lines(text, limit)
    except NothingTyped:
        raise missing from None
    if len(reason) < REASON_AT_LEAST:
        raise missing
    return reason


def says_something(text: str) -> bool:
    """Return whether `text` has a visible character."""
    return any(
        ord(character) in _PICTURES
        or (unicodedata.category(character)[0] in "LNPS" and character not in _BLANK)
        for character in text
    )


def has_hidden(text: str) -> bool:
    """Return whether `text` has line breaks, direction marks or other invisible characters."""
    return any(map(_is_hidden, text))


def _is_hidden(character: str) -> bool:
    return unicodedata.category(character) in _HIDDEN and ord(character) not in _PICTURES


# -- comparing ------------------------------------------------------------------------------------


def make_spelling_key(name: str) -> str:
    """Return a key that is equal for one name in any case, and for “Hòa” and “Hoà”, not “Hóa”."""
    words = unicodedata.normalize("NFD", name.casefold()).split()
    return " ".join("".join(sorted(word, key=unicodedata.combining)) for word in words)


_VIETNAMESE_MARKS = re.compile("[\u0300-\u0323]")
"""The combining marks up to the dot below. A pattern removes them faster than a loop does."""


def fold_text(text: str) -> str:
    """Normalise case, accents and spaces for comparing: "  Không  ĐẠT " -> "khong dat"."""
    if text.isascii():  # most words come again, already folded
        return " ".join(text.lower().split())

    apart = unicodedata.normalize("NFD", unicodedata.normalize("NFC", text).lower())
    bare = _VIETNAMESE_MARKS.sub("", apart).replace("đ", "d")
    if not bare.isascii():
        bare = "".join(character for character in bare if unicodedata.category(character) != "Mn")
    return unicodedata.normalize("NFC", " ".join(bare.split()))


def allow_bare_letters(pattern: str) -> str:
    """Return a pattern in which a letter with diacritics also matches the bare, small letter."""
    return re.sub(r"[^\W\x00-\x7f]", lambda x: f"(?-i:[{x[0]}{fold_text(x[0])}])", pattern)


def match_any(words: str) -> str:
    """Return a pattern for these whole words, typed with their diacritics or with none."""
    return rf"(?<!\w)(?:{'|'.join(dict.fromkeys(f'{words}|{fold_text(words)}'.split('|')))})(?!\w)"


# -- alphabet -------------------------------------------------------------------------------------


_SYLLABLE = re.compile(
    r"(ngh|ng|nh|ch|gh|kh|ph|th|tr|[bcdghklmnpqrstvx])?[aeiouy]{1,3}(ng|nh|ch|[cmnpt])?"
)
_LETTERS = "aăâbcdđeêfghijklmnoôơpqrstuưvwxyz"
_RANKS = {letter: rank for rank, letter in enumerate(unicodedata.normalize("NFC", _LETTERS))}
_TONES = {"\u0300": 1, "\u0309": 2, "\u0303": 3, "\u0301": 4, "\u0323": 5}
"""Huyền, hỏi, ngã, sắc, nặng; a letter without a mark (ngang) is 0."""

_WORD = re.compile(r"[0-9]+|[^\W_0-9]+")

Letter = tuple[int, str]
Word = tuple[int, tuple[Letter, ...], tuple[int, ...]]


def make_sort_key(text: str) -> tuple[Word, ...]:
    """Return the key that sorts `text` in Vietnamese dictionary order.

    Syllable by syllable, in each first the letters (a ă â … d đ … y), then the tones (ngang,
    huyền, hỏi, ngã, sắc, nặng): "ba" is before "ba ba", and that before "bà". Numbers stand before
    letters and go by value: "Cụm 2" is before "Cụm 10". Case, punctuation and the form of the marks
    (NFC, NFD) make no difference.
    """
    return tuple(map(_make_word_key, _WORD.findall(unicodedata.normalize("NFC", text.lower()))))


@lru_cache(maxsize=2000)
def _make_word_key(word: str) -> Word:
    """Return one word's sort key. Cached, since names share a few hundred syllables."""
    if word[0] in "0123456789":
        value = word.lstrip("0")
        return 0, ((len(value), value),), ()
    letters, tones = zip(*map(_rank_letter, word), strict=True)
    return 1, letters, tones


def _rank_letter(character: str) -> tuple[Letter, int]:
    """Return a letter with its rank, and its tone; letters of other languages come last."""
    marks = unicodedata.normalize("NFD", character)
    tone = next((_TONES[mark] for mark in marks if mark in _TONES), 0)
    bare = unicodedata.normalize("NFC", "".join(mark for mark in marks if mark not in _TONES))
    return (_RANKS.get(bare, len(_RANKS)), bare), tone


def is_placeholder_name(name: str) -> bool:
    """Return whether a name is the placeholder for a unit's unnamed representative."""
    return name.startswith(("Đại diện ", "Representative of "))


def is_syllable(word: str) -> bool:
    """Say whether a word without marks has the shape of a Vietnamese syllable."""
    return bool(_SYLLABLE.fullmatch(word))


def lower_article(name: str) -> str:
    """Fit an English name into a sentence: “The provincial Flag” becomes “the provincial Flag”."""
    return name[0].lower() + name[1:] if name.startswith(("The ", "A ", "An ")) else name
