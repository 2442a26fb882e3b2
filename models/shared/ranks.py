"""Ranking keys by their worth: votes, or merits declared beforehand.

Ties are listed by key, so that the order is stable; no rank ever depends on that order.
"""

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal, InvalidOperation

Keys = tuple[str, ...]
Merits = tuple[Decimal, ...]


def sort_best_first[Worth: (int, Merits)](keys: Iterable[str], worth: Mapping[str, Worth]) -> Keys:
    """Sort keys by descending worth, and ties by key."""
    return tuple(sorted(sorted(keys), key=worth.__getitem__, reverse=True))


def split_at_last_seat[Worth: (int, Merits)](
    keys: Iterable[str], seats: int, worth: Mapping[str, Worth]
) -> tuple[Keys, Keys]:
    """Return the certain winners of the seats, best first, and those tied across the last seat.

    There are at least as many keys as seats, and at least one seat.
    """
    ordered = sort_best_first(keys, worth)
    last = worth[ordered[seats - 1]]
    clear = tuple(key for key in ordered if worth[key] > last)
    equal = tuple(key for key in ordered if worth[key] == last)
    return (clear + equal, ()) if len(clear + equal) == seats else (clear, equal)


def find_rank[Worth: (int, Merits)](key: str, worth: Mapping[str, Worth]) -> int:
    """Return a key's rank, which ties share: 1, 2, 2, 4."""
    return 1 + len([other for other in worth if worth[other] > worth[key]])


def parse_merits(merits: Mapping[str, Sequence[str]], keys: Iterable[str]) -> dict[str, Merits]:
    """Map each key to its merits as decimals, which are compared in order; higher is better.

    Unless all keys have equally many merits and all are decimals, all keys are worth the same.
    """
    worth = {key: _parse_decimals(merits.get(key, ())) for key in keys}
    if len({len(numbers) for numbers in worth.values()}) > 1:
        return dict.fromkeys(worth, ())
    return worth


def _parse_decimals(texts: Sequence[str]) -> Merits:
    """Parse texts as exact decimals; return an empty tuple if any is not a finite number."""
    try:
        numbers = tuple(map(Decimal, texts))
    except InvalidOperation:
        return ()
    return numbers if all(number.is_finite() for number in numbers) else ()
