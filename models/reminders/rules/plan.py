"""Who is reminded of what, and when; and the reminders still to come."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import cached_property
from zlib import crc32

from models.criteria.rules.settings import WEEKS
from models.reminders.rules.ladder import (
    HEAD_FOREWARNED,
    UNIT,
    UNITS_FOREWARNED,
    USUAL,
    Audience,
    Ladder,
    Slot,
    Tone,
    next_after,
    rung_at,
    slots,
)
from models.shared.days import ZONE, days_between, local, working_day_from
from models.shared.duties import Duty, DutyKind

# -- reminding ------------------------------------------------------------------------------------
# Who is reminded of what, and when: duties, ladders and people as plain values.


LATE = timedelta(hours=1)
"""A reminder that leaves so long after its time says that it is late."""
JUST_TOLD = timedelta(hours=12)
"""So long after a duty came to be (everybody was told) no step of it rings."""
DIGEST_HOUR = 8
DIGEST_OVER = timedelta(days=2)
"""A week's digest that could not leave for so long is not sent any more."""
FOREWARNED_FOR = timedelta(days=2)
"""After that a forewarning is left out of the reminders of real duties."""
AT_LEAST = timedelta(days=7)
"""Each cluster is looked at so often, even if nothing is due."""


@dataclass(frozen=True, slots=True)
class Recipient:
    """A person of a unit who can be written to."""

    person_id: int
    unit_id: int
    is_leader: bool
    zone: str
    quiet_from: int
    quiet_to: int
    has_bell: bool = True
    """Something sounds when a message comes."""


@dataclass(frozen=True, slots=True)
class Item:
    """A duty at its present step, as one person is reminded of it."""

    duty: Duty
    slot: Slot
    own: bool
    """The person's own unit owes it; else they see it as the cluster's head."""


@dataclass(frozen=True)
class Book:
    """One cluster's duties and people at a moment."""

    cluster_id: int
    duties: tuple[Duty, ...]
    people: tuple[Recipient, ...]
    desk: frozenset[int]
    """Units whose people see who is behind: the head's and the secretary's."""
    ladders: Mapping[DutyKind, Ladder] = field(default_factory=dict)
    held: frozenset[tuple[str, datetime]] = frozenset()
    more_at: datetime | None = None
    """When something will be owed though nobody does anything: its day comes near."""

    @cached_property
    def of_unit(self) -> Mapping[int, list[Recipient]]:
        """The people of each unit."""
        found: dict[int, list[Recipient]] = defaultdict(list)
        for person in self.people:
            found[person.unit_id].append(person)
        return found

    @cached_property
    def zones(self) -> frozenset[str]:
        """The zones of all its people; Vietnam's, if there is nobody."""
        return frozenset(person.zone for person in self.people) or frozenset({ZONE.key})

    def steps(self, duty: Duty, zone: str) -> tuple[Slot, ...]:
        """When it rings for this duty: not just after it came to be, nor what the head holds."""
        found = self._steps(duty, zone)
        if not self.held:
            return found
        return tuple(slot for slot in found if (duty.thing, slot.at) not in self.held)

    def _steps(self, duty: Duty, zone: str) -> tuple[Slot, ...]:
        ladder = self.ladders.get(duty.kind, USUAL[duty.kind])
        if duty.is_expected:
            ladder = UNITS_FOREWARNED if duty.is_members else HEAD_FOREWARNED
        found = slots(ladder, duty.due_at, zone)
        if duty.since is not None and found and found[0].at < duty.since + JUST_TOLD:
            found = tuple(slot for slot in found if slot.at >= duty.since + JUST_TOLD)
        if duty.about.get("code") in WEEKS:  # the next one comes in seven days: once is enough
            return tuple(slot for slot in found if slot.days >= 0)[-1:]
        return found

    def present(self, duty: Duty, zone: str, now: datetime) -> Slot | None:
        """The step at which it stands; none before the first, and while the head holds it."""
        slot = _find_present(duty, self._steps(duty, zone), now)
        return None if slot and (duty.thing, slot.at) in self.held else slot

    def reached(self, duty: Duty) -> list[Recipient]:
        """The people of the unit who can do it and can be written to."""
        unit = self.of_unit.get(duty.unit_id, [])
        return [each for each in unit if duty.person_id in (None, each.person_id)]

    def addressed(self, duty: Duty, slot: Slot) -> Iterator[tuple[Recipient, bool]]:
        """Who is reminded at that step, and whether their own unit owes it."""
        unit = self.reached(duty)
        has_officer = any(not person.is_leader for person in unit)
        for person in unit:
            wanted = Audience.LEADER if person.is_leader and has_officer else Audience.OFFICER
            if wanted in slot.audience or (person.is_leader and Audience.LEADER in slot.audience):
                yield person, True
            elif duty.person_id is not None and slot.audience & UNIT:
                yield person, True  # nobody else of the unit could do it
        if Audience.HEAD in slot.audience:
            for desk in self.desk - {duty.unit_id}:
                for person in self.of_unit.get(desk, []):
                    yield person, False


def _find_present(duty: Duty, steps: Sequence[Slot], now: datetime) -> Slot | None:
    slot = rung_at(steps, now)
    return None if slot and duty.is_expected and now > slot.at + FOREWARNED_FOR else slot


def _find_ringing(duty: Duty, steps: Sequence[Slot], since: datetime, now: datetime) -> Slot | None:
    slot = _find_present(duty, steps, now)
    if slot is None or slot.at <= since or (now > duty.due_at and slot.days >= 0):
        return None
    return slot


def items_of(
    books: Iterable[Book],
    person_id: int,
    now: datetime,
    asked: Collection[tuple[int, str]] = frozenset(),
) -> list[Item]:
    """All that one person is to be reminded of at `now`, their own first, the nearest first.

    `asked`: clusters and things of which the head reminds by hand, wherever the ladder stands.
    """
    found: dict[str, Item] = {}
    for book in books:
        zones = {each.zone for each in book.people if each.person_id == person_id}
        for duty in book.duties if zones else ():
            slot = book.present(duty, min(zones), now)
            if (book.cluster_id, duty.thing) in asked:
                slot = _by_hand(slot, now)
            if slot is None:
                continue
            for person, own in book.addressed(duty, slot):
                if person.person_id == person_id and (own or duty.key not in found):
                    found[duty.key] = Item(duty, slot, own)
    return sorted(found.values(), key=lambda each: (not each.own, each.duty.due_at, each.duty.key))


def _by_hand(slot: Slot | None, now: datetime) -> Slot:
    """To all people of the units that owe it, and heard; as urgent as the ladder is by then."""
    if slot is None:
        return Slot(now, 0, Tone.PLAIN, UNIT)
    tone = Tone.PLAIN if slot.tone is Tone.CALM else slot.tone
    return replace(slot, tone=tone, audience=slot.audience | UNIT)


def rings(book: Book, since: datetime, now: datetime) -> dict[Recipient, datetime]:
    """Person -> the step that rings for them: the latest that has come after `since`.

    Of several steps of one duty that have come meanwhile only the last is meant. A step before a
    deadline that is over by now rings no more.
    """
    found: dict[Recipient, datetime] = {}
    for duty in book.duties:
        for zone in book.zones:
            slot = _find_ringing(duty, book.steps(duty, zone), since, now)
            if slot is None:
                continue
            for person, _own in book.addressed(duty, slot):
                if person.zone == zone:
                    found[person] = max(slot.at, found.get(person, slot.at))
    return found


def is_unreached(book: Book, duty: Duty, slot: Slot) -> bool:
    """Say whether that step of a member's duty makes no sound for anybody of the unit."""
    told = (person for person, own in book.addressed(duty, slot) if own)
    return duty.is_members and not any(person.has_bell for person in told)


def find_step_to_pass_on(book: Book, since: datetime, now: datetime) -> datetime | None:
    """Return the latest step after `since` of which a member unit has to be told by hand.

    For a unit with nobody to write to, only the first step that is meant to be heard counts: the
    head would otherwise get the same list with every step.
    """
    found = []
    for duty in book.duties:
        steps = book.steps(duty, min(book.zones))
        slot = _find_ringing(duty, steps, since, now)
        if slot is None:
            continue
        first = next((each for each in steps if each.tone is not Tone.CALM), None)
        if is_unreached(book, duty, slot) and (book.reached(duty) or slot == first):
            found.append(slot.at)
    return max(found, default=None)


def list_unreached(book: Book, now: datetime, people: Collection[int] = ()) -> list[Duty]:
    """List the members' duties of which nothing audibly reminds their unit or these `people`."""
    found = []
    for duty in book.duties:
        slot = book.present(duty, min(book.zones), now)
        if slot is None or not duty.is_members:
            continue
        named = any(own and each.person_id in people for each, own in book.addressed(duty, slot))
        if named or is_unreached(book, duty, slot):
            found.append(duty)
    return sorted(found, key=lambda duty: duty.due_at)


def next_ring(book: Book, now: datetime) -> datetime:
    """When the cluster is to be looked at again: at its next step, duty, digest, or in a week."""
    steps = [next_after(book.steps(duty, zone), now) for duty in book.duties for zone in book.zones]
    ahead = (at for at in (book.more_at, *steps) if at is not None and at > now)
    return min([now + AT_LEAST, digest_after(now), *ahead])


def loudest(items: Iterable[Item]) -> Tone:
    """The tone of a message about all of these."""
    order = list(Tone)
    return max((item.slot.tone for item in items), key=order.index, default=Tone.CALM)


# -- the head's week --------------------------------------------------------------------------


def digest_of_week(moment: datetime) -> datetime:
    """When the week of `moment` is summed up: 8:00 of its first working day, Vietnam's time."""
    today = local(moment).date()
    monday = today - timedelta(days=today.weekday())
    first = working_day_from(monday)
    day = local(moment).replace(hour=DIGEST_HOUR, minute=0, second=0, microsecond=0)
    return (day + (first - today)).astimezone(moment.tzinfo)


def digest_before(now: datetime) -> datetime:
    """The last such moment that has come."""
    this = digest_of_week(now)
    return this if this <= now else digest_of_week(now - timedelta(days=7))


def digest_after(now: datetime) -> datetime:
    """The next such moment."""
    this = digest_of_week(now)
    return this if this > now else digest_of_week(now + timedelta(days=7))


# -- reminder plan --------------------------------------------------------------------------------
# The reminders still to come: each moment, each thing that is owed, and who will be told.
#
# Reckoned as if nobody finished anything meanwhile; whoever does is not reminded when it comes.


@dataclass(frozen=True, slots=True)
class Planned:
    """What the ladder will send about one thing at one moment."""

    slot: Slot
    duties: tuple[Duty, ...]
    """Of the units that are reminded, or of which the head is told; never none."""
    own: frozenset[int]
    """People of the units that owe it."""
    told: tuple[int, ...]
    """These units; the others that owe it are only told of."""
    desk: frozenset[int]
    """People of the head's and the secretary's units, who are told who is behind."""
    held: bool = False

    @property
    def at(self) -> datetime:
        """When."""
        return self.slot.at

    @property
    def thing(self) -> str:
        """What is owed."""
        return self.duties[0].thing

    @property
    def days(self) -> int:
        """Days before the deadline, negative after it; a step may have made way for a day off."""
        return days_between(self.at, self.duties[0].due_at)

    @property
    def people(self) -> int:
        """How many are written to."""
        return len(self.own | self.desk)

    @property
    def units(self) -> tuple[int, ...]:
        """The units that owe it."""
        return _units(self.duties)


@dataclass(frozen=True, slots=True)
class Sent:
    """How many people of how many units are reminded; `later` of them once their rest is over."""

    people: int
    units: int
    later: int


def mark_of(thing: str) -> str:
    """A thing in the few characters that a button has for it."""
    return f"{crc32(thing.encode()):08x}"


def unheld(book: Book) -> Book:
    """The same book without what the head holds back."""
    return replace(book, held=frozenset())


def plan(book: Book, now: datetime) -> tuple[Planned, ...]:
    """Every reminder after `now` about what is owed at `now`, in order of time."""
    found: dict[tuple[datetime, str], list[_Ring]] = defaultdict(list)
    for ring in _rings(unheld(book), now):
        found[ring.slot.at, ring.duty.thing].append(ring)
    return tuple(
        _planned(rings, held=(thing, at) in book.held)
        for (at, thing), rings in sorted(found.items(), key=lambda each: each[0])
    )


def find(planned: Iterable[Planned], at: datetime, mark: str) -> Planned | None:
    """The reminder at that moment about the thing of that mark."""
    return next((each for each in planned if each.at == at and mark_of(each.thing) == mark), None)


@dataclass(frozen=True, slots=True)
class _Ring:
    """One person told of one unit's duty at one step."""

    slot: Slot
    duty: Duty
    person_id: int
    own: bool


def _rings(book: Book, now: datetime) -> Iterator[_Ring]:
    for duty in book.duties:
        for zone in book.zones:
            for slot in book.steps(duty, zone):
                if slot.at <= now or _is_over(duty, slot.at):
                    continue
                for person, own in book.addressed(duty, slot):
                    if person.zone == zone:
                        yield _Ring(slot, duty, person.person_id, own)


def _is_over(duty: Duty, at: datetime) -> bool:
    return duty.until is not None and at > duty.until


def _planned(rings: list[_Ring], *, held: bool) -> Planned:
    duties = {ring.duty.key: ring.duty for ring in rings}
    own = frozenset(ring.person_id for ring in rings if ring.own)
    told = _units(ring.duty for ring in rings if ring.own)
    desk = frozenset(ring.person_id for ring in rings if not ring.own)
    return Planned(rings[0].slot, tuple(duties.values()), own, told, desk, held)


def _units(duties: Iterable[Duty]) -> tuple[int, ...]:
    return tuple(dict.fromkeys(duty.unit_id for duty in duties))


def unheard(book: Book, thing: str) -> tuple[int, ...]:
    """Units that owe it and have nobody who can be written to."""
    owing = (duty for duty in book.duties if duty.thing == thing)
    return _units(duty for duty in owing if not book.reached(duty))


def example(book: Book, planned: Planned) -> tuple[Recipient, list[Item]]:
    """Somebody who will be written to, and all that the message will tell them of this cluster."""
    told = planned.own or planned.desk
    reader = next(person for person in book.people if person.person_id in told)
    still = tuple(duty for duty in book.duties if not _is_over(duty, planned.at))
    then = replace(book, duties=still, held=book.held - {(planned.thing, planned.at)})
    return reader, items_of([then], reader.person_id, planned.at)
