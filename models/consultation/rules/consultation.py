"""Split a draft for comments (*dự thảo lấy ý kiến*) into articles, edit and compare them.

An article keeps its key from draft to draft, even if its number or text changes, so that its
comments stay attached to it.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import astuple, dataclass, replace
from difflib import SequenceMatcher
from enum import StrEnum
from typing import NamedTuple

from markupsafe import Markup

from models.consultation.refusals import TooManyArticles
from models.shared.language import Language
from models.shared.refusals import TextTooLong
from models.shared.text import clean_lines, fold_text

ARTICLES_AT_MOST = 150
ARTICLE_AT_MOST = 12_000
TYPED_AT_MOST = 200_000
WHOLE = 0
"""The article key of comments on the draft as a whole."""


class ConsultedKind(StrEnum):
    """The kinds of document that units can be consulted on."""

    REGULATION = "regulation"
    PLAN = "plan"
    CRITERIA = "criteria"
    AGREEMENT = "agreement"

    def describe(self, t: Language) -> Markup:
        """Return the translated name of this kind of document."""
        return {
            ConsultedKind.REGULATION: t("Working regulation"),
            ConsultedKind.PLAN: t("Plan of activities"),
            ConsultedKind.CRITERIA: t("Emulation criteria"),
            ConsultedKind.AGREEMENT: t("Emulation agreement"),
        }[self]


class CommentVerdict(StrEnum):
    """The head's decision on a comment."""

    ACCEPTED = "accepted"
    PARTLY = "partly"
    DECLINED = "declined"
    VOTE = "vote"
    """The units vote on it."""


@dataclass(frozen=True, slots=True)
class Article:
    """A part of a draft that can be commented on separately.

    `label` is its citation (“Điều 5”, “II.3”), and is empty for text before the first article.
    `above` holds the headings between the previous article and this one.
    """

    key: int
    label: str
    text: str
    above: str = ""
    row_hash: str = ""
    """The hash of the criteria table's row that it shows; empty for free text."""


def serialize_articles(articles: Iterable[Article]) -> list[list[int | str]]:
    """Serialize articles as lists, for a JSON column."""
    return [list(astuple(article)[: None if article.row_hash else -1]) for article in articles]


def deserialize_articles(rows: Iterable[Sequence[int | str]]) -> tuple[Article, ...]:
    """Rebuild the articles that `serialize_articles` serialized."""
    return tuple(Article(int(key), *map(str, words)) for key, *words in rows)


# -- reading ----------------------------------------------------------------------------------
# The text's highest level of numbering splits it into articles; lower levels stay inside them.

PARAGRAPH = "Đoạn"
"""The word in the labels of an unnumbered text's paragraphs: “Đoạn 3”."""
_CELLS = re.compile(r" *\t[ \t]*")
_WORDED = re.compile(
    r"(Điều|Tiêu chí)\s+((?:[A-Z]{1,5}\.)?\d{1,3}(?:\.\d{1,3})*[a-zđ]?)\s*(?:[.:)–-]\s*|\s|$)",
    re.IGNORECASE,
)
"""Matches “Điều 5.”, and “Tiêu chí I.2.1.” of a criteria table."""
_NUMBERED = re.compile(r"(\d{1,3})\s*(?:[.)/](?!\d)|\|)\s*")
_LETTERED = re.compile(r"([a-zđ])\s*\)\s*")
_PARTED = re.compile(r"([IVX]{1,5}|[A-H])\s*[.)]\s+(?=\S)")
_MARKS = (_WORDED, _NUMBERED, _LETTERED, _PARTED)
_CHAPTER = re.compile(r"(?:Phần|Chương|Mục)\s+(?:thứ\s+\w+|[IVX]+|[A-Z]|\d+)\b[.:]?", re.IGNORECASE)
_COLUMNS = re.compile(r"(?:S?TT|Số TT)\s*\|", re.IGNORECASE)
_LAST_NUMBER = re.compile(r"(.*?)(\d+)")
HEADING_AT_MOST = 200


def read_articles(typed: str, known: Sequence[Article] = ()) -> tuple[Article, ...]:
    """Split a typed or pasted text into articles.

    They are divided by “Điều 1.”, else by “1.”, else by “a)”, else by “I.”; in a text without
    numbers each paragraph is one. Those found in `known` (the newest first) keep their keys. Raises
    NothingTyped, TextTooLong, TooManyArticles.
    """
    rows = _split_rows(typed)
    mark = next((pattern for pattern in _MARKS if _divides_rows(pattern, rows)), None)
    return assign_keys(_check_articles(_make_labels_unique(list(_divide_rows(rows, mark)))), known)


def _split_rows(typed: str) -> list[str]:
    text = clean_lines(_CELLS.sub(" | ", typed), TYPED_AT_MOST)
    return [row for line in text.splitlines() if (row := line.strip(" |"))]


def _check_articles(articles: tuple[Article, ...]) -> tuple[Article, ...]:
    if len(articles) > ARTICLES_AT_MOST:
        raise TooManyArticles(ARTICLES_AT_MOST)
    if any(len(article.text) > ARTICLE_AT_MOST for article in articles):
        raise TextTooLong(ARTICLE_AT_MOST)
    return articles


def _divides_rows(mark: re.Pattern[str], rows: Sequence[str]) -> bool:
    """Return whether this numbering splits the rows; a lone “1.” does only in the first row."""
    marked_rows = [row for row in rows if mark.match(row)]
    return bool(marked_rows) and (
        mark is _WORDED or len(marked_rows) > 1 or marked_rows[0] == rows[0]
    )


def _divide_rows(rows: Sequence[str], mark: re.Pattern[str] | None) -> Iterator[Article]:
    if mark is None:
        for number, row in enumerate(rows, start=1):
            yield Article(0, f"{PARAGRAPH} {number}", row)
        return
    label = ""
    part = ""
    above: list[str] = []
    text: list[str] = []
    for row in rows:
        begins = mark.match(row)
        if begins is None and not _is_heading(row, mark, [] if text or label else above):
            text.append(row)
            continue
        if text or label:
            yield Article(0, label or part, "\n".join(text), "\n".join(above))
            label = ""
            above = []
            text = []
        if begins is None:
            heading, *text = _split_heading(row)
            above.append(heading)
            part = match[1] if mark is not _WORDED and (match := _PARTED.match(row)) else part
            continue
        if mark is _WORDED:
            label = f"{begins[1].capitalize()} {begins[2]}"
        else:
            label = ".".join(filter(None, (part, begins[1])))
        text = [rest] if (rest := row[begins.end() :]) else []
    if text or label or above:
        yield Article(0, label or part, "\n".join(text), "\n".join(above))


def _split_heading(row: str) -> list[str]:
    """Return the heading, followed by the words for which a heading has no room."""
    if len(row) <= HEADING_AT_MOST:
        return [row]
    heading = row[:HEADING_AT_MOST].rsplit(" ", 1)[0]
    return [heading, row[len(heading) :].strip()]


def _is_heading(row: str, mark: re.Pattern[str], above: Sequence[str]) -> bool:
    """Return whether a row is a heading: “Chương I”, its title, or “II. …” above bare numbers."""
    if above and (row.isupper() or _CHAPTER.fullmatch(above[-1])):
        return True
    parted = mark is not _WORDED and _PARTED.match(row)
    chapter = _CHAPTER.match(row) and len(row) <= HEADING_AT_MOST
    return bool(parted or chapter or _COLUMNS.match(row))


def _make_labels_unique(articles: Sequence[Article]) -> tuple[Article, ...]:
    """Make repeated labels unique by appending “(2)”, “(3)” and so on."""
    seen: Counter[str] = Counter()
    apart = []
    for article in articles:
        seen[article.label] += 1
        again = f" ({seen[article.label]})" if seen[article.label] > 1 else ""
        apart.append(replace(article, label=article.label + again))
    return tuple(apart)


def join_articles(articles: Iterable[Article]) -> str:
    """Join articles into a text that `read_articles` splits into the same articles."""
    return "\n".join(
        row for article in articles for row in (article.above, format_article(article)) if row
    )


def format_article(article: Article) -> str:
    """Return an article's text with its number in front, as the document shows it."""
    label = re.sub(r" \(\d+\)$", "", article.label)
    number = label if " " in label else label.rpartition(".")[2]
    if not number or number.startswith(PARAGRAPH) or _names_part(number, article.above):
        return article.text
    return f"{number}{')' if _LETTERED.match(f'{number})') else '.'} {article.text}".strip()


def _names_part(number: str, above: str) -> bool:
    """Return whether `number` (“II”) only repeats the number of the heading above the article."""
    match = _PARTED.match(above.rpartition("\n")[2])
    return match is not None and match[1] == number


# -- changing ---------------------------------------------------------------------------------


def append_text(
    articles: Sequence[Article], typed: str, known: Sequence[Article] = ()
) -> tuple[Article, ...]:
    """Return the articles with `typed` appended; it may continue the last article.

    A long text arrives in several messages. Raises what `read_articles` raises.
    """
    _split_rows(typed)  # validate the new text alone, so that a refusal is about it
    return read_articles(f"{join_articles(articles)}\n{typed}", (*articles, *known))


def replace_article_text(
    articles: Sequence[Article], key: int, typed: str, known: Sequence[Article] = ()
) -> tuple[Article, ...]:
    """Return the articles with the text of article `key` replaced by `typed`.

    If `typed` holds several articles, the extra ones are inserted after it. An empty `typed`
    removes the article. Raises what `read_articles` raises.
    """
    place = next(place for place, article in enumerate(articles) if article.key == key)
    old = articles[place]
    parts = list[Article]()
    if typed:
        parts = list(_divide_rows(_split_rows(typed), _find_numbering(old)))
        parts[0] = replace(parts[0], key=key, label=old.label, above=old.above)
        after = max(article.key for article in (*articles, *known)) + 1
        parts[1:] = [replace(part, key=after + n) for n, part in enumerate(parts[1:])]
    elif old.above and place + 1 < len(articles) and not articles[place + 1].above:
        articles = [*articles]  # a chapter's heading stays with what is left of it
        articles[place + 1] = replace(articles[place + 1], above=old.above)
    new_articles = (*articles[:place], *parts, *articles[place + 1 :])
    return _check_articles(
        new_articles if len(parts) == 1 else renumber_articles(new_articles, articles)
    )


def _find_numbering(article: Article) -> re.Pattern[str] | None:
    """Return the numbering pattern of this article's draft; None for an unnumbered paragraph."""
    if article.label.startswith(PARAGRAPH):
        return None
    number = format_article(replace(article, text="x"))
    return next((mark for mark in _MARKS if mark.match(number)), _WORDED)


# -- reading comments ------------------------------------------------------------------------------


def find_cited_article(articles: Iterable[Article], text: str) -> int:
    """Return the key of the article that a comment begins with (“Điều 5: …”), else `WHOLE`."""
    words = fold_text(text)
    for article in articles:
        label = fold_text(article.label)
        if " " in label and words.startswith(label) and not words[len(label) :][:1].isalnum():
            return article.key
    return WHOLE


# -- from draft to draft ----------------------------------------------------------------------

ALIKE = 0.5
"""The least share of common words at which two texts count as versions of one article."""


def assign_keys(articles: Sequence[Article], known: Sequence[Article]) -> tuple[Article, ...]:
    """Give each article the key of its match in `known`, or a new key if it has none.

    Articles are matched first by identical text, then by the most similar text, then by label.
    """
    free: dict[int, Article] = {}
    for article in known:
        free.setdefault(article.key, article)
    kept: dict[int, int] = {}

    def take(place: int, key: int) -> None:
        kept[place] = key
        del free[key]

    for place, article in enumerate(articles):
        same = [key for key, old in free.items() if old.text == article.text]
        if same:
            take(place, next((key for key in same if free[key].label == article.label), same[0]))
    for likeness, place, key in sorted(_measure_likenesses(articles, kept, free), reverse=True):
        if likeness >= ALIKE and place not in kept and key in free:
            take(place, key)
    for place, article in enumerate(articles):
        same = [key for key, old in free.items() if old.label == article.label]
        if place not in kept and same:
            take(place, same[0])
    after = max([WHOLE, *(article.key for article in known)]) + 1
    new = iter(range(after, after + len(articles)))
    return tuple(
        replace(article, key=kept[place] if place in kept else next(new))
        for place, article in enumerate(articles)
    )


def _measure_likenesses(
    articles: Sequence[Article], kept: Iterable[int], free: dict[int, Article]
) -> Iterator[tuple[float, int, int]]:
    olds = {key: frozenset(fold_text(article.text).split()) for key, article in free.items()}
    for place in set(range(len(articles))) - set(kept):
        words = frozenset(fold_text(articles[place].text).split())
        for key, old in olds.items():
            whole = len(words) + len(old)
            yield (2 * len(words & old) / whole if whole else 0.0), place, key


def renumber_articles(
    articles: Sequence[Article], before: Sequence[Article]
) -> tuple[Article, ...]:
    """Renumber articles consecutively after an insertion or removal, starting as `before` did."""
    last: dict[str, int] = {}
    for article in before:
        if parts := _LAST_NUMBER.fullmatch(article.label):
            last.setdefault(parts[1], int(parts[2]) - 1)
    new_articles = []
    for article in articles:
        parts = _LAST_NUMBER.fullmatch(article.label)
        if parts is None:
            new_articles.append(article)
            continue
        word = parts[1]
        number = int(parts[2])
        last[word] = last.get(word, number - 1) + 1
        new_articles.append(replace(article, label=f"{word}{last[word]}"))
    return tuple(new_articles)


_STOPS = (".", ";", ":", ",")


def apply_proposed_text(old: str, proposed: str) -> str:
    """Return the proposed text of an article, keeping the old title if the proposal has none.

    An article's title is its first line, if that does not end in punctuation and more lines follow.
    """
    name, _, rest = old.partition("\n")
    first = proposed.partition("\n")[0]
    named = bool(rest) and name[-1:] not in _STOPS
    unnamed = first == proposed or first[-1:] in _STOPS
    return f"{name}\n{proposed}" if named and unnamed else proposed


class DiffPiece(NamedTuple):
    """A run of words in a diff: in both texts (""), only the old ("-"), or only the new ("+")."""

    sign: str
    words: str


def diff_words(old: str, new: str) -> tuple[DiffPiece, ...]:
    """Return the word-by-word diff of two texts."""
    before, after = (re.findall(r"\S+\s*", text) for text in (old, new))
    first = _count_common_words(before, after)
    last = _count_common_words(before[first:][::-1], after[first:][::-1])
    all_pieces = [DiffPiece("", "".join(after[:first]))]
    end = after[len(after) - last :]
    before, after = before[first : len(before) - last], after[first : len(after) - last]
    # In long texts autojunk skips very frequent words, as comparing them would take seconds.
    for what, start, stop, begin, until in SequenceMatcher(None, before, after).get_opcodes():
        if what == "equal":
            all_pieces.append(DiffPiece("", "".join(after[begin:until])))
            continue
        all_pieces += [
            DiffPiece("-", "".join(before[start:stop])),
            DiffPiece("+", "".join(after[begin:until])),
        ]
    return tuple(piece for piece in (*all_pieces, DiffPiece("", "".join(end))) if piece.words)


def _count_common_words(one: Sequence[str], other: Sequence[str]) -> int:
    """Count the leading words that both sequences have in common."""
    pairs = zip(one, other, strict=False)
    return next(
        (at for at, pair in enumerate(pairs) if pair[0] != pair[1]), min(len(one), len(other))
    )
