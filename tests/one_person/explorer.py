"""A seeded search through everything that the head's screens offer. It knows no route by name.

A way round a vote takes a dozen moves among a thousand routes, which a random walk does not find.
So the search keeps the moves that were offered in each situation, and returns to the situations
that it has seen least. It prefers moves that are untried, or that have led to new situations.
A short run would still miss deep screens, so a sweep first tries every move of the decided subject.
"""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple

from models.shared.dates import get_local_date
from tests.one_person.decisions import list_forbidden_changes, read_facts
from tests.one_person.lone_head import MID_TERM, Move, Position

TRAITS = """
    SELECT json_array(
        'vote', kind, state, form, replaces_id IS NULL,
        (SELECT meeting_id IS NULL FROM reviewsession WHERE id = session_id),
        json_extract(terms, '$.quorum[0]') * 2 < json_extract(terms, '$.quorum[1]'),
        json_extract(terms, '$.thresholds[0].num') * 2 < json_extract(terms, '$.thresholds[0].den'),
        opened_at <= :start,
        (
            SELECT iif(opened_at <= :start, count(*), (count(*) > 0) + (count(*) > 5))
            FROM openvote WHERE motion_id = motion.id AND state = 'open'
        ),
        (SELECT count(*) FROM envelope WHERE motion_id = motion.id AND state = 'open'),
        (SELECT count(*) FROM handcheck WHERE motion_id = motion.id)
    ) FROM motion
    WHERE state != 'void' AND kind IN (SELECT kind FROM motion WHERE opened_at <= :start)
    UNION SELECT json_array('agenda', meeting_id IS NULL) FROM reviewsession WHERE made_at > :start
    UNION SELECT json_array(
        'meeting', roll_opened_at IS NULL, closed_at IS NULL,
        (SELECT count(*) > 5 FROM presence WHERE meeting_id = meeting.id AND left_at IS NULL)
    ) FROM meeting WHERE made_at <= :start
    UNION SELECT json_array('period', stage) FROM period WHERE opened_at <= :start
    UNION SELECT json_array('criteria', year, state, id IN (
        SELECT criteria_set_id FROM draftrevision
    )) FROM criteriaset WHERE year IN (
        SELECT json_extract(subject, '$.criteria') FROM motion WHERE opened_at <= :start
    )
    UNION SELECT json_array('honour', state, motion_id IS NULL) FROM honourproposal
    UNION SELECT 'agreed points' FROM agreed
    UNION SELECT 'ineligible unit' FROM ineligible
    UNION SELECT 'request' FROM consentrequest
    UNION SELECT json_array('reopening', sheet_id IS NULL) FROM reopening
    UNION SELECT json_array('units', to_on IS NULL) FROM membership
"""
"""The coarse traits that tell situations apart. They concern only what the start had."""
ELECTED = "SELECT id FROM motion WHERE kind = 'head' AND json_array_length(result, '$.elected') = 1"
STEPS_A_VISIT = 10
SHARE_OF_START = 0.15
"""These visits go to the start, where most routes begin."""


class Offer(NamedTuple):
    """A move and where it is offered. `trail` has the moves since the situation began."""

    move: Move
    position: Position
    traits: set[str]
    trail: tuple[Move, ...]


@dataclass(eq=False)
class Situation:
    """What was offered since a trait appeared, by kind and label, and which traits came of it."""

    offers: dict = field(default_factory=lambda: defaultdict(dict))
    tries: Counter = field(default_factory=Counter)
    exits: set = field(default_factory=set)


class Explorer:
    """`tries` counts the kinds of move played, `gains` how often each helped to find an exit."""

    def __init__(self, head, rng):
        self._head, self._rng = head, rng
        self._decided, traits = read_facts(head), self._read_traits()
        self._has_elected = bool(head.query(ELECTED))
        self.next_head = head.find_next_head(head.start)
        self.tries, self.gains = Counter(), Counter()
        self.writing_routes = set()
        self.situations = defaultdict(Situation)
        self._add_offers(self.situations["start"], head.start, traits, ())

    def explore(self, steps):
        """Play so many moves. A forbidden change or a crash fails, and lists its moves."""
        for _ in range(steps // STEPS_A_VISIT):
            situation = self._choose_situation()
            for _ in range(STEPS_A_VISIT):
                self._follow(situation, self._choose_offer(situation))

    def sweep(self, entrance, packages):
        """From one screen, play the moves that these packages handle: untried ones, depth first.

        It pauses after each move, so that the caller says when it has seen enough.
        """
        start, kinds, routes = self._head.start, Counter(), Counter()
        offers = [(start, self._head.make_press(entrance))]
        while offers:
            offers.sort(key=lambda x: (-kinds[x[1].kind], -routes[x[1].route], x[1].is_main))
            position, move = offers.pop()
            kinds[move.kind] += 1
            if reached := self._play_and_judge(position, move):
                # A text that was only read back or not understood leaves its route untried.
                routes[move.route] += reached.screen.rows != position.screen.rows
                moves = [x for x in self._head.list_moves(reached.screen) if x.belongs_to(packages)]
                self._rng.shuffle(moves)
                offers += [(reached, onward) for onward in moves]
            yield move

    def _choose_situation(self):
        if self._rng.random() < SHARE_OF_START:
            return self.situations["start"]
        situations = list(self.situations.values())
        weights = [(STEPS_A_VISIT + situation.tries.total()) ** -3 for situation in situations]
        return self._rng.choices(situations, weights)[0]

    def _choose_offer(self, situation):
        kinds = list(situation.offers)
        (kind,) = self._rng.choices(kinds, [self._weigh(situation, x) for x in kinds])
        situation.tries[kind] += 1
        self.tries[kind] += 1
        return self._rng.choice(list(situation.offers[kind].values()))

    def _weigh(self, situation, kind):
        """Favour what is untried or has paid off, is near, and was not on offer at the start."""
        offers = situation.offers[kind]
        first = next(iter(offers.values()))
        hope = 1 if first.move.is_main else 0.5
        promise = (hope + self.gains[kind]) / (1 + self.tries[kind])
        repeats = situation.tries[kind] / len(offers) ** 0.5
        detours = sum(not (move.is_main or self.gains[move.kind]) for move in first.trail)
        is_usual = first.move.event is not None and kind in self.situations["start"].offers
        return promise**2 / 3**detours / (20 if is_usual else 1) / (1 + 2 * repeats) ** 6

    def _follow(self, situation, offer):
        """Play an offer, and file the next screen's offers under the situation that it leads to."""
        reached = self._play_and_judge(offer.position, offer.move)
        if reached is None:
            return
        traits = offer.traits if reached.pages is offer.position.pages else self._read_traits()
        trail = (*offer.trail, offer.move)
        if traits != offer.traits:
            trait = max(traits - offer.traits, default="something is gone")
            if traits - offer.traits and trait not in situation.exits:
                situation.exits.add(trait)
                gain = 0.3 if trait in self.situations else 1
                self.gains.update({move.kind: gain for move in trail})
            situation, trail = self.situations[trait], ()
        self._add_offers(situation, reached, traits, trail)

    def _play_and_judge(self, position, move):
        try:
            reached = self._head.play(position, move)
            if reached and reached.pages is not position.pages:
                self.writing_routes.add(move.route)
                changes = list_forbidden_changes(self._decided, read_facts(self._head))
                assert not changes, f"the head alone has changed {changes[:5]}"
                # No job records the term while she waits, and it cannot begin in the past.
                if self._has_elected and get_local_date(reached.now) < MID_TERM:
                    assert self._head.find_next_head(reached) == self.next_head, "no term arrives"
        except Exception as error:
            error.add_note("\n".join(f"{x.kind}  {x.label}" for x in (*position.moves, move)))
            raise
        return reached

    def _add_offers(self, situation, position, traits, trail):
        for move in self._head.list_moves(position.screen):
            offer = Offer(move, position, traits, trail)
            known = situation.offers[move.kind].setdefault(move.label, offer)
            # Sometimes the later position takes over, so that changes without a trait add up.
            if known.position.pages is not position.pages and self._rng.random() < 0.2:
                situation.offers[move.kind][move.label] = offer._replace(trail=known.trail)

    def _read_traits(self):
        return {trait for (trait,) in self._head.query(TRAITS)}
