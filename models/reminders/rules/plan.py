"""Who is reminded of what, and when; and the reminders still to come."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cached_property
from zlib import crc32

from models.people.rules.quiet_hours import skip_quiet_hours
from models.reminders.refusals import ReminderGone
from models.reminders.rules.duty_times import list_duty_times
from models.reminders.rules.schedule import (
    UNIT,
    Audience,
    ReminderSchedule,
    ReminderTime,
    Tone,
    find_last_due_reminder,
    find_next_time,
)
from models.shared.dates import ZONE, count_days_between
from models.shared.duties import Duty, DutyKind

LATE = timedelta(hours=1)
"""A reminder that is sent this long after its time says that it is late."""
AT_LEAST = timedelta(days=7)
"""The longest interval between two checks of a cluster, even if nothing is due."""


@dataclass(frozen=True, slots=True)
class Recipient:
    """A person of a unit who can be written to."""

    person_id: int
    unit_id: int
    is_leader: bool
    zone: str
    quiet_from: int
    quiet_to: int
    has_notifications: bool
    """Whether the person is notified when a message arrives."""

    def skip_quiet_hours(self, moment: datetime) -> datetime:
        """Return the first moment from `moment` on at which the person may be written to."""
        return skip_quiet_hours(moment, self.zone, self.quiet_from, self.quiet_to)


@dataclass(frozen=True, slots=True)
class ReminderItem:
    """A duty at its current reminder step, as one person is reminded of it."""

    duty: Duty
    slot: ReminderTime
    own: bool
    """Whether it is a duty of the person's unit; otherwise they see it as head or secretary."""


@dataclass(frozen=True)
class ReminderSnapshot:
    """A snapshot of one cluster's duties, people and reminder settings."""

    cluster_id: int
    duties: tuple[Duty, ...]
    people: tuple[Recipient, ...]
    desk: frozenset[int]
    """Units whose people see who is behind: the head's and the secretary's."""
    schedules: Mapping[DutyKind, ReminderSchedule]
    held: frozenset[tuple[str, datetime]]
    more_at: datetime | None
    """When a new duty will next arise merely because time passes."""
    stand_ins: frozenset[int]
    """The deputy's unit while nothing reaches the head; otherwise empty."""
    stranded: frozenset[int]
    """Units that nobody should chase, as their newcomer waits for a consent that they lack."""

    @cached_property
    def of_unit(self) -> Mapping[int, list[Recipient]]:
        """The people of each unit."""
        people: dict[int, list[Recipient]] = defaultdict(list)
        for person in self.people:
            people[person.unit_id].append(person)
        return people

    @cached_property
    def zones(self) -> frozenset[str]:
        """The zones of all its people; Vietnam's, if there is nobody."""
        return frozenset(person.zone for person in self.people) or frozenset({ZONE.key})

    def list_steps(self, duty: Duty, zone: str) -> tuple[ReminderTime, ...]:
        """Return a duty's reminder slots, except held ones."""
        duty_slots = list_duty_times(duty, self.schedules, zone)
        if not self.held:
            return duty_slots
        return tuple(slot for slot in duty_slots if (duty.thing, slot.at) not in self.held)

    def find_current_slot(self, duty: Duty, zone: str, now: datetime) -> ReminderTime | None:
        """Return the duty's current slot; None before the first, or if the head holds it."""
        slot = _find_present(duty, list_duty_times(duty, self.schedules, zone), now)
        return None if slot and (duty.thing, slot.at) in self.held else slot

    def list_later_today(self, duty: Duty, zone: str, now: datetime) -> list[ReminderTime]:
        """List the duty's slots that are still to come on the day of `now`."""
        later = (slot for slot in self.list_steps(duty, zone) if slot.at > now)
        return [slot for slot in later if not count_days_between(now, slot.at)]

    def is_at_desk(self, person_id: int) -> bool:
        """Say whether a person belongs to the head's or the secretary's unit."""
        people = (person for unit_id in self.desk for person in self.of_unit.get(unit_id, []))
        return any(person.person_id == person_id for person in people)

    def list_reachable_people(self, duty: Duty) -> list[Recipient]:
        """Return the reachable people of the unit who can carry out the duty."""
        unit = self.of_unit.get(duty.unit_id, [])
        return [person for person in unit if duty.person_id in (None, person.person_id)]

    def iterate_addressed(self, duty: Duty, slot: ReminderTime) -> Iterator[tuple[Recipient, bool]]:
        """Yield each person reminded at that slot, and whether the duty is their unit's."""
        unit = self.list_reachable_people(duty)
        has_officer = any(not person.is_leader for person in unit)
        for person in unit:
            wanted = Audience.LEADER if person.is_leader and has_officer else Audience.OFFICER
            if wanted in slot.audience or (person.is_leader and Audience.LEADER in slot.audience):
                yield person, True
            elif duty.person_id is not None and slot.audience & UNIT:
                yield person, True  # nobody else of the unit could do it
        if Audience.HEAD in slot.audience and duty.unit_id not in self.stranded:
            for desk in self.desk - {duty.unit_id}:
                for person in self.of_unit.get(desk, []):
                    yield person, False


def _find_present(duty: Duty, steps: Sequence[ReminderTime], now: datetime) -> ReminderTime | None:
    if duty.is_suggested and now > duty.due_at and not duty.is_done_by_vote:
        return None
    return find_last_due_reminder(steps, now)


def _find_due_step(
    duty: Duty, steps: Sequence[ReminderTime], since: datetime, now: datetime
) -> ReminderTime | None:
    slot = _find_present(duty, steps, now)
    if slot is None or slot.at <= since:
        return None
    is_outdated = now > duty.due_at and slot.days >= 0 and not duty.is_done_by_vote
    return None if is_outdated else slot


def list_reminder_items(
    books: Iterable[ReminderSnapshot],
    person_id: int,
    now: datetime,
    asked: Collection[tuple[int, str]] = frozenset(),
) -> list[ReminderItem]:
    """List what a person is to be reminded of at `now`: own duties first, each by deadline.

    `asked` holds the (cluster id, `Duty.thing`) pairs for which the head sent a reminder by hand;
    these are included regardless of their schedule. The desk gets the whole day's steps at once.
    """
    items: dict[str, ReminderItem] = {}
    for book in books:
        zones = {person.zone for person in book.people if person.person_id == person_id}
        is_at_desk = book.is_at_desk(person_id)
        things = {thing for cluster_id, thing in asked if cluster_id == book.cluster_id}
        for duty in book.duties if zones else ():
            slot = book.find_current_slot(duty, min(zones), now)
            if duty.is_among(things):
                slot = _make_manual_slot(slot, now)
            later = book.list_later_today(duty, min(zones), now) if is_at_desk else []
            for step in filter(None, (slot, *later)):
                for person, own in book.iterate_addressed(duty, step):
                    if person.person_id == person_id and (own or duty.key not in items):
                        items[duty.key] = ReminderItem(duty, step, own)
    return sorted(items.values(), key=lambda item: (not item.own, item.duty.due_at, item.duty.key))


def _make_manual_slot(slot: ReminderTime | None, now: datetime) -> ReminderTime:
    """Return the slot of a manual reminder: to the whole unit, audible, and no less urgent."""
    if slot is None:
        return ReminderTime(now, 0, Tone.PLAIN, UNIT)
    tone = Tone.PLAIN if slot.tone is Tone.CALM else slot.tone
    return replace(slot, tone=tone, audience=slot.audience | UNIT)


def find_latest_reminders(
    book: ReminderSnapshot, since: datetime, now: datetime
) -> dict[Recipient, datetime]:
    """Map each person to the time of their latest reminder slot that has come after `since`.

    Of several slots of one duty, only the last counts. A slot before a deadline is skipped once the
    deadline has passed, except the advice to hold a vote, which no later slot repeats.
    """
    moments: dict[Recipient, datetime] = {}
    for duty in book.duties:
        for zone in book.zones:
            slot = _find_due_step(duty, book.list_steps(duty, zone), since, now)
            if slot is None:
                continue
            for person, _own in book.iterate_addressed(duty, slot):
                if person.zone == zone:
                    moments[person] = max(slot.at, moments.get(person, slot.at))
    return moments


def find_just_reminded(
    books: Iterable[ReminderSnapshot], items: Iterable[ReminderItem], now: datetime
) -> frozenset[str]:
    """Return the keys of the items whose step has come within `LATE`, and notifies their unit."""
    by_cluster = {book.cluster_id: book for book in books}
    return frozenset(
        item.duty.key
        for item in items
        if now - LATE <= item.slot.at <= now
        and _notifies_unit(by_cluster[item.duty.cluster_id], item.duty, item.slot)
    )


def _notifies_unit(book: ReminderSnapshot, duty: Duty, slot: ReminderTime) -> bool:
    return any(
        own and person.has_notifications for person, own in book.iterate_addressed(duty, slot)
    )


def is_unreached(book: ReminderSnapshot, duty: Duty, slot: ReminderTime) -> bool:
    """Return whether that slot of a member's duty notifies nobody of the unit."""
    is_notified = _notifies_unit(book, duty, slot)
    return duty.is_members and not is_notified and duty.unit_id not in book.stranded


def has_step_for_head(book: ReminderSnapshot, since: datetime, now: datetime) -> bool:
    """Return whether a step has come after `since` that the head should act on or know of."""
    for duty in book.duties:
        slot = _find_due_step(duty, book.list_steps(duty, min(book.zones)), since, now)
        if slot and (duty.unit_id in book.desk or Audience.HEAD in slot.audience):
            return True
    return False


def find_step_to_pass_on(book: ReminderSnapshot, since: datetime, now: datetime) -> datetime | None:
    """Return the latest step after `since` of which a member unit has to be told by hand.

    For a unit with nobody to write to, only the first step that is meant to be heard counts: the
    head would otherwise get the same list with every step.
    """
    moments = []
    for duty in book.duties:
        steps = book.list_steps(duty, min(book.zones))
        slot = _find_due_step(duty, steps, since, now)
        if slot is None:
            continue
        first = next((step for step in steps if step.tone is not Tone.CALM), None)
        if is_unreached(book, duty, slot) and (book.list_reachable_people(duty) or slot == first):
            moments.append(slot.at)
    return max(moments, default=None)


def list_unreached(
    book: ReminderSnapshot, now: datetime, people: Collection[int] = ()
) -> list[Duty]:
    """List the members' duties of which nothing audibly reminds their unit or these `people`."""
    duties = []
    for duty in book.duties:
        later = book.list_later_today(duty, min(book.zones), now)
        slot = book.find_current_slot(duty, min(book.zones), now) or next(iter(later), None)
        if slot is None or not duty.is_members:
            continue
        named = any(
            own and person.person_id in people for person, own in book.iterate_addressed(duty, slot)
        )
        if named or is_unreached(book, duty, slot):
            duties.append(duty)
    return sorted(duties, key=lambda duty: duty.due_at)


def find_next_check_time(book: ReminderSnapshot, now: datetime) -> datetime:
    """Return when to check the cluster again: at its next slot or duty, or in a week."""
    steps = [
        find_next_time(book.list_steps(duty, zone), now)
        for duty in book.duties
        for zone in book.zones
    ]
    ahead = (at for at in (book.more_at, *steps) if at is not None and at > now)
    return min([now + AT_LEAST, *ahead])


def find_most_urgent_tone(items: Iterable[ReminderItem]) -> Tone:
    """Return the most urgent tone of these items, for a message about all of them."""
    order = list(Tone)
    return max((item.slot.tone for item in items), key=order.index, default=Tone.CALM)


def sort_by_urgency(items: Iterable[ReminderItem], now: datetime) -> list[ReminderItem]:
    """Sort a reminder's items: sheets due today, other things due today, then today's steps.

    An optional thing comes last, unless it ends on an earlier day than everything required.
    """
    items = list(items)
    deadlines = [item.duty.due_at for item in items if not item.duty.is_optional]

    def rank(item: ReminderItem) -> tuple[tuple[bool, ...], datetime]:
        duty = item.duty
        is_today = count_days_between(now, duty.due_at) == 0 and not duty.is_suggested
        is_sheet_today = is_today and duty.kind is DutyKind.SHEET
        is_repeated = count_days_between(item.slot.at, now) > 0
        gives_way = duty.is_optional and any(
            count_days_between(at, duty.due_at) >= 0 for at in deadlines
        )
        flags = gives_way, not is_sheet_today, not is_today, is_repeated, not item.own
        return flags, duty.due_at

    return sorted(items, key=rank)


# -- reminder plan --------------------------------------------------------------------------------
# The plan assumes that nobody finishes anything meanwhile; whoever does is not reminded.


@dataclass(frozen=True, slots=True)
class Planned:
    """A planned reminder about one `Duty.thing` at one moment."""

    slot: ReminderTime
    duties: tuple[Duty, ...]
    """The duties that the units or the head are reminded of; never empty."""
    own: frozenset[int]
    """The ids of the people who are reminded of their own unit's duty."""
    told: tuple[int, ...]
    """The units of those people; other units with the duty are only reported to the head."""
    desk: frozenset[int]
    """People of the head's and the secretary's units, who are told who is behind."""
    held: bool = False

    @property
    def at(self) -> datetime:
        """When the reminder is sent."""
        return self.slot.at

    @property
    def thing(self) -> str:
        """The `Duty.thing` that the reminder is about."""
        return self.duties[0].thing

    @property
    def days(self) -> int:
        """The actual days before the deadline (negative after it), allowing for days off."""
        return count_days_between(self.at, self.duties[0].due_at)

    @property
    def people(self) -> int:
        """The number of people who get the reminder."""
        return len(self.own | self.desk)

    @property
    def units(self) -> tuple[int, ...]:
        """The ids of the units that are reminded or reported; others may have the duty too."""
        return _list_unit_ids(self.duties)


@dataclass(frozen=True, slots=True)
class Sent:
    """The numbers of people and units reminded; `later` people get it after their quiet hours."""

    people: int
    units: int
    later: int


def hash_duty_subject(thing: str) -> str:
    """Return a short hash of a `Duty.thing` that fits into a button's payload."""
    return f"{crc32(thing.encode()):08x}"


def ignore_holds(book: ReminderSnapshot) -> ReminderSnapshot:
    """Return a copy of the book in which no reminder is held back."""
    return replace(book, held=frozenset())


def plan_reminders(book: ReminderSnapshot, now: datetime) -> tuple[Planned, ...]:
    """List every future reminder of the duties that are open at `now`, in order of time."""
    groups: dict[tuple[datetime, str], list[_PlannedReminder]] = defaultdict(list)
    for reminder in _list_planned_reminders(ignore_holds(book), now):
        groups[reminder.slot.at, reminder.duty.thing].append(reminder)
    return tuple(
        _build_planned(reminders, held=(thing, at) in book.held)
        for (at, thing), reminders in sorted(groups.items(), key=lambda group: group[0])
    )


def find_planned_reminder(planned: Iterable[Planned], at: datetime, mark: str) -> Planned | None:
    """Return the planned reminder at that moment whose `thing` has this mark, if any."""
    return next(
        (
            reminder
            for reminder in planned
            if reminder.at == at and hash_duty_subject(reminder.thing) == mark
        ),
        None,
    )


def require_planned_reminder(
    book: ReminderSnapshot, at: datetime, mark: str, now: datetime
) -> Planned:
    """Return the future reminder at that moment with this mark. Raises ReminderGone."""
    reminder = find_planned_reminder(plan_reminders(book, now), at, mark)
    if reminder is None:
        raise ReminderGone
    return reminder


@dataclass(frozen=True, slots=True)
class _PlannedReminder:
    """One person told of one unit's duty at one step."""

    slot: ReminderTime
    duty: Duty
    person_id: int
    own: bool


def _list_planned_reminders(book: ReminderSnapshot, now: datetime) -> Iterator[_PlannedReminder]:
    for duty in book.duties:
        for zone in book.zones:
            for slot in book.list_steps(duty, zone):
                if slot.at <= now or _is_over(duty, slot.at):
                    continue
                for person, own in book.iterate_addressed(duty, slot):
                    if person.zone == zone:
                        yield _PlannedReminder(slot, duty, person.person_id, own)


def _is_over(duty: Duty, at: datetime) -> bool:
    return any(at > end for end in (duty.until, duty.quiet_after) if end)


def _build_planned(reminders: list[_PlannedReminder], *, held: bool) -> Planned:
    duties = {reminder.duty.key: reminder.duty for reminder in reminders}
    own = frozenset(reminder.person_id for reminder in reminders if reminder.own)
    told = _list_unit_ids(reminder.duty for reminder in reminders if reminder.own)
    desk = frozenset(reminder.person_id for reminder in reminders if not reminder.own)
    return Planned(
        slot=reminders[0].slot,
        duties=tuple(duties.values()),
        own=own,
        told=told,
        desk=desk,
        held=held,
    )


def _list_unit_ids(duties: Iterable[Duty]) -> tuple[int, ...]:
    return tuple(dict.fromkeys(duty.unit_id for duty in duties))


def list_unreachable_units(book: ReminderSnapshot, thing: str) -> tuple[int, ...]:
    """Return the units that have this duty but nobody who can be reached."""
    owing = (duty for duty in book.duties if duty.thing == thing)
    return _list_unit_ids(duty for duty in owing if not book.list_reachable_people(duty))


def pick_example_recipient(
    book: ReminderSnapshot, planned: Planned
) -> tuple[Recipient, list[ReminderItem]]:
    """Pick one reader of a planned reminder, and return them with their items in this cluster."""
    told = planned.own or planned.desk
    reader = next(person for person in book.people if person.person_id in told)
    still = tuple(
        duty
        for duty in book.duties
        if not (_is_over(duty, planned.at) or duty.is_late_advice(planned.at))
    )
    then = replace(book, duties=still, held=book.held - {(planned.thing, planned.at)})
    return reader, list_reminder_items([then], reader.person_id, planned.at)
