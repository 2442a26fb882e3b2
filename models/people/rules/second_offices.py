"""Choose the units that confirm what an office holder may not decide alone."""

from collections.abc import Collection, Iterable
from collections.abc import Set as AbstractSet
from dataclasses import dataclass

UnitIds = AbstractSet[int]


@dataclass(frozen=True, slots=True)
class Candidates:
    """The units other than the asker's, and the people who have joined for them."""

    units: UnitIds
    offices: UnitIds
    seats: Collection[UnitIds]
    """For each person, the units that she speaks for."""
    reachable_seats: Collection[UnitIds]
    """The same, without the people whom nothing reaches."""


@dataclass(frozen=True, slots=True)
class Confirmers:
    """The units whose people can confirm a request now."""

    units: UnitIds
    barred: UnitIds = frozenset()
    """Whoever also speaks for one of these units cannot."""
    needs_seconding: bool = False
    """Their yes is only the first of two."""


def choose_confirmers(
    candidates: Candidates, gaining: UnitIds, *, is_overdue: bool = False, is_endorsed: bool = False
) -> Confirmers:
    """Choose the offices; all units if nobody of those has joined, or their answer `is_overdue`.

    The `gaining` units give way if any other can be reached. Where further units gain too, an
    office that would give way to ordinary members answers first, until the request `is_endorsed`.
    """
    offices = frozenset[int]() if is_overdue else candidates.offices
    usual = _prefer_offices(candidates.units, offices, candidates.seats)
    represented = {unit_id for seat in candidates.seats if seat & usual for unit_id in seat}
    if represented.isdisjoint(gaining):
        return Confirmers(usual)

    impartial = candidates.units - gaining
    impartial_seats = [seat for seat in candidates.reachable_seats if seat.isdisjoint(gaining)]
    if not _has_anybody_joined(impartial, impartial_seats):
        return Confirmers(usual)

    stand_ins = _prefer_offices(impartial, offices, impartial_seats)
    # Otherwise a small favour to the deputy would let the head pass her by, and confirm any other
    # change as a unit whose first invitation she has used.
    is_office_passed_by = not stand_ins <= usual
    if is_office_passed_by and gaining - represented and not is_endorsed:
        return Confirmers(usual, needs_seconding=True)
    return Confirmers(stand_ins, barred=gaining)


def _prefer_offices(units: UnitIds, offices: UnitIds, seats: Iterable[UnitIds]) -> UnitIds:
    preferred = units & offices
    return preferred if _has_anybody_joined(preferred, seats) else units


def _has_anybody_joined(units: UnitIds, seats: Iterable[UnitIds]) -> bool:
    return any(seat & units for seat in seats)
