"""Counts of paper ballots (*kiểm phiếu giấy*), and lots that anyone can verify."""

import hashlib
import unicodedata
from collections.abc import Iterable, Mapping, Sequence

from models.record.rules import hash_value
from models.voting.refusals import CountsDoNotAddUp
from models.voting.rules.motion import Absent, Method, MotionTerms, Option, VotingForm, list_choices

# -- paper ----------------------------------------------------------------------------------------


ISSUED = "issued"
COLLECTED = "collected"
INVALID = "invalid"
WRITTEN = "written"
BLANK = "blank"
"""Valid ballots that name nobody. With several seats the sums of votes do not tell their number."""
OPTION = "option:"
MOST = 100_000
"""The upper limit of any number in a count."""


def is_counted_by_hand(form: VotingForm, method: Method) -> bool:
    """Return whether the vote is on paper and tellers can add up its ballots."""
    return form is VotingForm.PAPER and method in (Method.APPROVE, Method.CHOOSE)


def list_eligible_tellers(
    roll: Iterable[int], on_ballot: Iterable[int], not_joined: Iterable[int] = ()
) -> frozenset[int]:
    """Return the units that may count: those not on the ballot, if two of them have joined."""
    everybody = frozenset(roll)
    others = everybody.difference(on_ballot)
    return others if len(others.difference(not_joined)) > 1 else everybody


def list_count_lines(
    method: Method, options: Sequence[Option], terms: MotionTerms
) -> tuple[str, ...]:
    """List the names of the numbers that a teller enters, in order."""
    written = (WRITTEN,) if terms.absent is Absent.WRITTEN else ()
    keys = list_choices(method, options)
    blank = (BLANK,) if method is Method.CHOOSE and terms.seats > 1 else ()
    return (ISSUED, COLLECTED, INVALID, *written, *(OPTION + key for key in keys), *blank)


def normalize_numbers(
    method: Method, options: Sequence[Option], numbers: Mapping[str, int]
) -> dict[str, int]:
    """Normalise a teller's numbers: fill in missing ones with 0 and drop unknown ones."""
    keys = (ISSUED, COLLECTED, INVALID, WRITTEN)
    names = (*keys, *(OPTION + key for key in list_choices(method, options)))
    # Left out when 0, so that the count equals one stored before blank ballots were asked for.
    blank = {BLANK: numbers[BLANK]} if method is Method.CHOOSE and numbers.get(BLANK) else {}
    return {name: numbers.get(name, 0) for name in names} | blank


def check_numbers(method: Method, seats: int, entitled: int, numbers: Mapping[str, int]) -> None:
    """Raise CountsDoNotAddUp, naming the line at fault, if a teller's numbers are impossible.

    For APPROVE, the answers and the invalid ballots must add up to the ballots collected. For
    CHOOSE, no option has more votes than there are valid ballots, and the sum is at most the valid
    ballots times the seats.
    """
    collected = numbers[COLLECTED]
    invalid = numbers[INVALID]
    if any(not 0 <= number <= MOST for number in numbers.values()) or numbers[ISSUED] > entitled:
        raise CountsDoNotAddUp(ISSUED)
    if collected > numbers[ISSUED]:
        raise CountsDoNotAddUp(COLLECTED)
    if invalid > collected:
        raise CountsDoNotAddUp(INVALID)
    if numbers[WRITTEN] > collected:
        raise CountsDoNotAddUp(WRITTEN)
    votes = [number for name, number in numbers.items() if name.startswith(OPTION)]
    valid = collected - invalid
    if method is Method.CHOOSE and any(count > valid for count in votes):
        raise CountsDoNotAddUp("option")
    together = sum(votes)
    fits = together == valid if method is Method.APPROVE else together <= valid * seats
    if not fits:
        raise CountsDoNotAddUp("options")
    naming = valid - numbers.get(BLANK, 0)
    if BLANK in numbers and not max(votes) <= naming <= together <= naming * seats:
        raise CountsDoNotAddUp(BLANK)


def count_ballots_in_room(absent: Absent, numbers: Mapping[str, int]) -> int:
    """Count the ballots of a teller's numbers that went to units in the room."""
    if absent is Absent.WRITTEN:  # ballots may have been sent to absent units
        return numbers.get(COLLECTED, 0) - numbers.get(WRITTEN, 0)
    return numbers.get(ISSUED, 0)


def drop_implied_blanks(numbers: Mapping[str, int]) -> dict[str, int]:
    """Leave out blank ballots that follow from the sums: earlier verifiers know no such line."""
    votes = sum(number for name, number in numbers.items() if name.startswith(OPTION))
    implied = (BLANK, numbers[COLLECTED] - numbers[INVALID] - votes)
    return dict(line for line in numbers.items() if line != implied)


# -- lot ------------------------------------------------------------------------------------------
# Anyone can verify a drawing of lots (*bốc thăm*):
#
# 1. The vote's id, the tied keys and a public source ("giải đặc biệt xổ số miền Bắc ngày …") are
#    hashed, and that commitment is posted before the source gives its number.
# 2. The number is typed in. The keys are sorted by the hash of commitment, drawn text and key, so
#    nobody can know the order beforehand and everybody can compute it afterwards.


def hash_commitment(seal: str, keys: Sequence[str], source: str) -> str:
    """Return the hash that is posted before a lot. The order of the keys does not matter."""
    return hash_value({"ballot": seal, "keys": sorted(keys), "source": source})


def normalize_drawn_text(drawn: str) -> str:
    """Normalise a drawn text to NFC without white space: "12 345 " becomes "12345".

    Nothing else is taken away: "012345" is not "12345", and letters keep their case.
    """
    return "".join(unicodedata.normalize("NFC", drawn).split())


def draw_lot(keys: Sequence[str], commitment: str, drawn: str) -> tuple[str, ...]:
    """Sort the keys into the order of the lot, the winner first.

    The order is ascending by the hexadecimal SHA-256 of commitment, normalised drawn text and key,
    in UTF-8, joined by line feeds. Raises ValueError if nothing was drawn.
    """
    text = normalize_drawn_text(drawn)
    if not text:
        raise ValueError("nothing was drawn")
    return tuple(sorted(keys, key=lambda key: _make_ticket(commitment, text, key)))


def _make_ticket(commitment: str, text: str, key: str) -> str:
    return hashlib.sha256(f"{commitment}\n{text}\n{key}".encode()).hexdigest()
