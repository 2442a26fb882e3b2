"""Compare a roster's people with the cluster's mandates: who joins, moves and leaves.

A file applies from its first day on, and people who were removed from it lose their seats on that
day. People whom the head named in chat, and whom no file has listed, are left alone.

If a roster's importer cannot tell whether two similar names are one person, it takes them for two.
Leaving a seat with the wrong person is worse than sending another invitation.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from difflib import SequenceMatcher
from unicodedata import combining, normalize

from models.people.rules.roster import PersonEntry
from models.people.rules.unit_spelling import is_corrected_spelling
from models.shared.text import fold_text, is_placeholder_name
from models.shared.years import YearKind

DAY = timedelta(days=1)
ALIKE = 0.85
"""The similarity from which two names may be the same one, mistyped."""


@dataclass(frozen=True, slots=True)
class StoredMandate:
    """A stored mandate. `unit` is the unit's code, or None for an observer."""

    mandate_id: int
    name: str
    unit: str | None
    role: str
    start: date
    to: date | None
    listed: bool
    """A roster has listed it; False if only the head has named it in chat."""
    called: str = ""
    """The person's present name, which may have been corrected in chat."""
    left_out: bool = False
    """It ended because a roster did not name it any more, so a roster can bring it back."""


@dataclass(frozen=True, slots=True)
class PeopleChanges:
    """How importing a roster changes people's seats, from the day `since`."""

    since: date
    stays: tuple[tuple[PersonEntry, StoredMandate], ...]
    returns: tuple[tuple[PersonEntry, StoredMandate], ...]
    """Those of `stays` whose mandate would have ended, and whom the file lists again."""
    comes: tuple[PersonEntry, ...]
    corrected: tuple[tuple[PersonEntry, StoredMandate], ...]
    """Those of `stays` whose name the file spells differently."""
    alike: tuple[tuple[PersonEntry, StoredMandate], ...]
    """Pairs from `comes` and `ends` with almost the same name.

    Somebody has to decide whether that is a corrected name or a successor.
    """
    moves: tuple[tuple[PersonEntry, StoredMandate], ...]
    """Changes of role or unit. Only a move to another unit needs a new invitation."""
    ends: tuple[StoredMandate, ...]
    unlisted: tuple[StoredMandate, ...]
    """Mandates that continue unlisted: the head named them, or the file is of a past year."""


def compare_people(
    people: Sequence[PersonEntry],
    held: Sequence[StoredMandate],
    year: int,
    today: date,
    *,
    past: bool,
    same_people: bool = False,
    year_kind: YearKind,
) -> PeopleChanges:
    """Match the roster's people with the stored mandates, and return the changes.

    `past` says that a later year's roster has been imported. With `same_people`, a similar name in
    the same seat counts as the same person.
    """
    since = max(today, year_kind.get_first_day(year))  # next year's roster waits for new year
    eve = max(today, since - DAY)
    left = list(held)
    waiting = list(people)

    def pair_off_entries(
        fits: Callable[[PersonEntry, StoredMandate], bool],
    ) -> list[tuple[PersonEntry, StoredMandate]]:
        """Pair off the unmatched entries and mandates that fit each other."""
        matches = []
        for entry in tuple(waiting):
            other = next((mandate for mandate in left if fits(entry, mandate)), None)
            if other is not None:
                matches.append((entry, other))
                waiting.remove(entry)
                left.remove(other)
        return matches

    def is_lasting(mandate: StoredMandate) -> bool:
        return mandate.to is None or mandate.to >= eve or mandate.left_out

    def overlaps_mandate(entry: PersonEntry, mandate: StoredMandate) -> bool:
        over = mandate.to is not None and mandate.to < entry.start
        return not over and (entry.to is None or entry.to >= mandate.start)

    def has_moved(entry: PersonEntry, mandate: StoredMandate) -> bool:
        return _has_same_name(entry, mandate) and (entry.to is None or entry.to >= since)

    def was_renamed(
        entry: PersonEntry, mandate: StoredMandate, fits: Callable[[str, str], bool]
    ) -> bool:
        here = (entry.unit, entry.role) == (mandate.unit, mandate.role)
        named = fits(entry.name, mandate.name) or fits(entry.name, mandate.called or mandate.name)
        return here and named and (is_lasting(mandate) or overlaps_mandate(entry, mandate))

    stays = pair_off_entries(
        lambda entry, mandate: _has_same_seat(entry, mandate) and entry.start == mandate.start
    )
    stays += pair_off_entries(
        lambda entry, mandate: _has_same_seat(entry, mandate) and is_lasting(mandate)
    )
    stays += pair_off_entries(
        lambda entry, mandate: _has_same_seat(entry, mandate) and overlaps_mandate(entry, mandate)
    )
    respelt = pair_off_entries(
        lambda entry, mandate: was_renamed(entry, mandate, _is_same_placeholder)
    )
    corrected = pair_off_entries(
        lambda entry, mandate: was_renamed(entry, mandate, _is_spelling_variant)
    )
    if same_people:
        corrected += pair_off_entries(
            lambda entry, mandate: was_renamed(entry, mandate, _is_possible_typo)
        )
    stays += corrected + respelt
    # A placeholder never replaces the name that somebody has given since.
    corrected += [
        (entry, mandate) for entry, mandate in respelt if is_placeholder_name(mandate.called)
    ]
    returns = [
        (entry, mandate)
        for entry, mandate in stays
        if entry.to is None
        and mandate.to is not None
        and mandate.to < since
        and is_lasting(mandate)
    ]
    open_still = [
        mandate
        for mandate in left
        if mandate.start <= year_kind.get_last_day(year)
        and (mandate.to is None or mandate.to >= since)
    ]
    unlisted = [mandate for mandate in open_still if past or not mandate.listed]
    left = [mandate for mandate in open_still if mandate not in unlisted]
    moves = pair_off_entries(
        lambda entry, mandate: has_moved(entry, mandate) and entry.unit == mandate.unit
    )
    moves += pair_off_entries(has_moved)
    comes = tuple(waiting)
    ends = tuple(left)
    alike = pair_off_entries(lambda entry, mandate: was_renamed(entry, mandate, _is_possible_typo))
    return PeopleChanges(
        since,
        stays=tuple(stays),
        returns=tuple(returns),
        corrected=tuple(corrected),
        alike=tuple(alike),
        comes=comes,
        moves=tuple(moves),
        ends=ends,
        unlisted=tuple(unlisted),
    )


def _has_same_name(entry: PersonEntry, held: StoredMandate) -> bool:
    return _normalize_name(entry.name) in {_normalize_name(held.name), _normalize_name(held.called)}


def _normalize_name(name: str) -> str:
    return " ".join(name.casefold().split())


def _is_same_placeholder(one: str, other: str) -> bool:
    return is_placeholder_name(one) and is_corrected_spelling(other, one)


def _is_spelling_variant(one: str, other: str) -> bool:
    """Return whether two names differ only in where accents stand, or one has no accents.

    “Hoà” matches “Hòa” and “Hung” matches “Hùng”, but “Hưng” does not match “Hùng”.
    """
    unmarked = one.isascii() or other.isascii()
    return _split_accents(one) == _split_accents(other) or (
        unmarked and fold_text(one) == fold_text(other)
    )


def _split_accents(name: str) -> list[tuple[str, list[str]]]:
    """Split each word into its base letters and its accents, wherever these stand."""
    words = [normalize("NFD", word) for word in _normalize_name(name).split()]
    return [
        (
            "".join(character for character in word if not combining(character)),
            sorted(filter(combining, word)),
        )
        for word in words
    ]


def _is_possible_typo(one: str, other: str) -> bool:
    """Return whether two names differ so little that one may be a typo of the other."""
    return SequenceMatcher(None, fold_text(one), fold_text(other)).ratio() >= ALIKE


def _has_same_seat(entry: PersonEntry, held: StoredMandate) -> bool:
    return _has_same_name(entry, held) and (entry.unit, entry.role) == (held.unit, held.role)
