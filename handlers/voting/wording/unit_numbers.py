"""The numbers by which the chair names units. A unit keeps its number for the whole meeting."""

from collections.abc import Iterable, Mapping

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, shorten_names
from handlers.toolkit.turn import Turn
from models.meetings.queries.rollcall import RollUnit
from models.people.queries.members import list_member_units
from models.shared.refusals import UnknownButton
from models.voting.queries.conferences.conference import Conference
from models.voting.queries.running.open_votes import OnRoll, VoteProgress


def number_voting_units(vote: VoteProgress) -> dict[int, OnRoll]:
    """Number a vote's roll, which holds all units of the cluster in the order of their ids."""
    return dict(enumerate(vote.roll, 1))


def number_invited_units(turn: Turn, conference: Conference) -> dict[int, RollUnit]:
    """Give a meeting's units the numbers that they will have in its votes."""
    invited = {unit.unit_id: unit for unit in conference.units}
    members = list_member_units(turn.session, conference.cluster.id, turn.today)
    unit_ids = sorted({unit.unit_id for unit in members} | invited.keys())
    return {
        number: invited[unit_id] for number, unit_id in enumerate(unit_ids, 1) if unit_id in invited
    }


def ask_for_exceptions(question: Markup, names: Mapping[int, str], t: Translator) -> Markup:
    """Put a question above the numbered units, and say how it is answered."""
    shortened = zip(names, shorten_names(list(names.values())), strict=True)
    lines = [f"{number}. {name}" for number, name in shortened]
    return join_lines(question, *lines, t("Send names, numbers, or NOBODY."))


def encode_numbers(numbers: Iterable[int]) -> str:
    """Encode units' numbers as bits, so that a button carries exactly what was read back."""
    return f"{sum(1 << number for number in numbers):x}"


def decode_numbers(encoded: str) -> set[int]:
    """Return the numbers that `encode_numbers` has encoded. Raises UnknownButton."""
    try:
        bits = int(encoded, 16)
    except ValueError:
        raise UnknownButton from None
    return {number for number in range(bits.bit_length()) if bits >> number & 1}
