"""Who confirms each step of a write-up: the units that have answered, or stand-ins for them.

Each step asks for the word that it needs. A rehearsal thereby learns all that will be needed.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from sqlmodel import Session

from models.people.access import Actor, list_own_unit_ids, load_actor
from models.people.queries.consent import load_candidates, needs_second_office
from models.people.queries.members import list_member_units, list_representatives
from models.people.rules.consent import ConsentKind, ConsentState
from models.people.rules.second_offices import choose_confirmers
from models.people.tables import ConsentRequest
from models.shared.dates import get_local_date
from models.voting.refusals import NobodyToConfirm
from models.voting.rules.write_up_outcome import Need, NeedRole, prefer_joined


@dataclass(slots=True, kw_only=True)
class Confirmers:
    """The units that have confirmed a write-up, and what its steps have needed so far."""

    session: Session
    writer: Actor
    cluster_id: int
    now: datetime
    people: Mapping[int, int]
    """Who has confirmed, by unit."""
    asked_at: datetime
    is_overdue: bool
    needs: list[Need] = field(default_factory=list)

    @property
    def today(self) -> date:
        """The day on which the write-up is applied."""
        return get_local_date(self.now)

    @property
    def own_ids(self) -> frozenset[int]:
        """The writer's units."""
        return list_own_unit_ids(self.writer, self.cluster_id)

    def ask(self, need: Need) -> dict[int, Actor]:
        """Return the people who meet a need, by unit. Raises NobodyToConfirm."""
        if need not in self.needs:
            self.needs.append(need)
        if not need.is_met(self.people, is_overdue=self.is_overdue):
            raise NobodyToConfirm
        able = need.list_units(is_overdue=self.is_overdue)
        unit_ids = [unit_id for unit_id in self.people if unit_id in able][: need.count]
        return {key: load_actor(self.session, self.people[key], self.today) for key in unit_ids}

    def choose_units(self, *choices: Collection[int], count: int = 1) -> tuple[int, ...]:
        """Return the first of these groups of other units in which enough have joined."""
        joined = map_other_people(self.session, self.writer, self.cluster_id, self.today)
        others = [set(unit_ids) - self.own_ids for unit_ids in choices]
        return prefer_joined(others, set(joined), count)

    def list_members(self) -> list[int]:
        """List the ids of today's members."""
        units = list_member_units(self.session, self.cluster_id, self.today)
        return [unit.unit_id for unit in units]

    def has_anybody_to_ask(self) -> bool:
        """Say whether somebody of another unit has joined, ever."""
        return needs_second_office(self.session, self.writer, self.cluster_id)

    def ask_witness(self, present: Collection[int], *, may_lapse: bool) -> dict[int, Actor]:
        """Return the unit that confirms what the hall did; none if it is not waited for.

        Absent units are asked if no other has joined, or the head could list them all as absent.
        """
        if not self.has_anybody_to_ask():
            return {}
        unit_ids = self.choose_units(present, self.list_members())
        return self.ask(Need(NeedRole.WITNESS, unit_ids, may_lapse=may_lapse))

    def ask_second_office(self, gaining: Collection[int], *, is_own_points: bool = False) -> Actor:
        """Return who confirms what the head may not do alone; herself if she has nobody to ask."""
        if not self.has_anybody_to_ask():
            return self.writer
        key = (self.session, self.cluster_id, self.own_ids, self.today)
        gainers = set(gaining)
        later = choose_confirmers(load_candidates(*key), gainers, is_overdue=True)
        candidates = load_candidates(*key, without_secretary=is_own_points)
        rounds = [choose_confirmers(candidates, gainers)]
        if rounds[0].needs_seconding:
            rounds.append(choose_confirmers(candidates, gainers, is_endorsed=True))

        later_ids = tuple(sorted(later.units))
        needs = (Need(NeedRole.SECOND_OFFICE, tuple(sorted(x.units)), 1, later_ids) for x in rounds)
        people = [person for need in needs for person in self.ask(need).values()]
        return people[0]

    def store_consent(self, giver: Actor, kind: ConsentKind, details: dict[str, Any]) -> None:
        """Store a confirmation as the consent that the guards of the live actions look for."""
        consent = ConsentRequest(
            cluster_id=self.cluster_id,
            kind=kind,
            asked_by=self.writer.person_id,
            at=self.now,
            units=sorted(self.own_ids),
            awaited=[],
            details=details,
            state=ConsentState.GIVEN,
            decided_by=giver.person_id,
            given_as="office",
        )
        self.session.add(consent)


def map_other_people(session: Session, me: Actor, cluster_id: int, today: date) -> dict[int, int]:
    """Map each other unit to somebody who has joined for it, and not for the actor's too."""
    own = list_own_unit_ids(me, cluster_id)
    speakers = list_representatives(session, cluster_id, today)
    colleagues = {speaker.person_id for speaker in speakers if speaker.unit_id in own}
    people: dict[int, int] = {}
    for speaker in speakers:
        if speaker.joined and speaker.unit_id and speaker.person_id not in colleagues:
            people.setdefault(speaker.unit_id, speaker.person_id)
    return people
