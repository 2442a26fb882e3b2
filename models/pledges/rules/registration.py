"""What a unit registers for a year (*đăng ký thi đua*): the titles it aims at, and its targets."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from models.pledges.refusals import TitleUnread, TooManyContents, TooManyTargets, TooManyTitles
from models.pledges.rules.agreement import AgreementItem, read_points
from models.shared.refusals import TextTooLong
from models.shared.text import clean_line, fold_text

TITLES_AT_MOST = 8
TITLE_AT_MOST = 100
TARGETS_AT_MOST = 30
TARGET_TEXT_AT_MOST = 200
WHY_AT_MOST = 300
_WORD = re.compile(r"[^\W\d_]{2}")


def read_targets(typed: str, before: int = 0) -> tuple[AgreementItem, ...]:
    """Parse targets like an agreement's contents; `before` is how many the unit already has.

    Raises NothingTyped, TextTooLong, HiddenCharacters, TooManyTargets.
    """
    try:
        targets = read_points(typed)
    except TooManyContents as error:
        raise TooManyTargets(TARGETS_AT_MOST) from error
    if any(len(target.text) > TARGET_TEXT_AT_MOST for target in targets):
        raise TextTooLong(TARGET_TEXT_AT_MOST)
    if before + len(targets) > TARGETS_AT_MOST:
        raise TooManyTargets(TARGETS_AT_MOST)
    return targets


def read_titles(typed: str, offered: Sequence[str]) -> tuple[str, ...]:
    """Parse one title per line; one that is offered takes its offered spelling.

    Raises TitleUnread for a line without a word, and what `append_titles` raises.
    """
    titles = append_titles((), typed)
    if not titles or not all(map(_WORD.search, titles)):
        raise TitleUnread
    spellings = {fold_text(title): title for title in offered}
    return tuple(spellings.get(fold_text(title), title) for title in titles)


def append_titles(titles: Sequence[str], typed: str) -> tuple[str, ...]:
    """Return `titles` with the typed ones appended, one per line, skipping duplicates.

    Raises NothingTyped, TextTooLong, HiddenCharacters, TooManyTitles.
    """
    all_titles = list(titles)
    for line in typed.strip().splitlines() or [typed]:
        title = clean_line(line.strip(" .;-–•*+"), TITLE_AT_MOST) if line.strip() else ""
        if title and fold_text(title) not in map(fold_text, all_titles):
            all_titles.append(title[:1].upper() + title[1:])
    if len(all_titles) > TITLES_AT_MOST:
        raise TooManyTitles(TITLES_AT_MOST)
    return tuple(all_titles)


@dataclass(frozen=True, slots=True)
class RegistrationDifference:
    """The titles and targets added and removed between two versions of a registration."""

    titles_new: tuple[str, ...] = ()
    titles_gone: tuple[str, ...] = ()
    targets_new: tuple[AgreementItem, ...] = ()
    targets_gone: tuple[AgreementItem, ...] = ()


def compare_registrations(
    before: tuple[Sequence[str], Sequence[AgreementItem]],
    after: tuple[Sequence[str], Sequence[AgreementItem]],
) -> RegistrationDifference:
    """Compare two versions of a registration, each given as (titles, targets)."""
    titles, targets = before
    return RegistrationDifference(
        tuple(title for title in after[0] if title not in titles),
        tuple(title for title in titles if title not in after[0]),
        tuple(target for target in after[1] if target not in targets),
        tuple(target for target in targets if target not in after[1]),
    )
