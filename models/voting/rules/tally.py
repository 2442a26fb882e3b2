"""Count ballots (*kiểm phiếu*) by a motion's terms, and decide how much of it is published.

A motion's terms are the rules that it was opened with: the quorum, the majorities (thresholds), the
number of winners (seats) and how ties are broken. Marks are the keys of the options that one ballot
has chosen. Merits are figures that may break a tie, such as the units' scores.

Libraries of voting methods are not used, because they have floating-point shares and break ties by
hidden random draws.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from models.shared.ranks import Keys, find_rank, parse_merits, sort_best_first, split_at_last_seat
from models.voting.rules.motion import (
    ABSTAIN,
    SHOWN_FROM,
    YES,
    Base,
    Method,
    MotionTerms,
    Option,
    TieStep,
    VotingForm,
    is_valid,
    list_choices,
)

# -- tally ----------------------------------------------------------------------------------------
# All arithmetic is on integers; merits are exact decimals and only compared. Nothing depends on the
# order of ballots or options: where keys are sorted alphabetically, that decides nothing.
#
# `motion.is_valid` decides which ballots are valid. A winner must reach every threshold and
# `min_yes`, and needs at least one vote, so that two thirds of no ballots pass nothing. The base
# YES_NO is the valid ballots minus abstentions, for both CHOOSE and APPROVE.
#
# APPROVE elects "yes" or nothing. CHOOSE elects the options with enough votes, the most votes
# first; `terms.ties` breaks a tie for the last seat, and empty seats call for a second round. RANK
# is a Borda count (n-1 … 0) without thresholds or a run-off. COMMENT and a poll elect nothing.


Marks = tuple[str, ...]

SECOND_ROUND = "second_round"


@dataclass(frozen=True, slots=True)
class Sizes:
    """The numbers of units on the roll, of units present or taking part, and of ballots."""

    entitled: int
    present: int
    cast: int


@dataclass(frozen=True, slots=True)
class Need:
    """The votes that one threshold requires in a base of `size`; always at least one."""

    base: Base
    size: int
    votes: int


@dataclass(frozen=True, slots=True)
class Count:
    """The result of a count.

    `votes` maps every key that can be marked (for APPROVE also "abstain") to its votes, or for RANK
    to its Borda points. `abstain` counts explicit abstentions; for CHOOSE, empty ballots. `needs`
    has one entry per threshold, in order, and none for RANK and COMMENT.

    `elected` lists the winners, best first and by key among equals. For APPROVE it is ("yes",) if
    the motion passed; for RANK, all keys if any ballot was valid. `places` maps keys to their
    competition ranks, for RANK only.

    `tied` lists the keys that are still tied for `seats_left`, which also counts the seats left to
    a second round. `decided_by` is the tie step that decided: "criteria" (even if it only narrowed
    the tie), "share", "lot" once one is drawn, or empty. `further` is what must follow among
    `candidates`: "run_off", "second_round", "lot", or empty. `tied` and `candidates` are sorted by
    key.
    """

    sizes: Sizes
    invalid: int
    valid: int
    abstain: int
    votes: Mapping[str, int] = field(hash=False)
    needs: tuple[Need, ...] = ()
    elected: Keys = ()
    places: Mapping[str, int] = field(default_factory=dict, hash=False)
    tied: Keys = ()
    seats_left: int = 0
    decided_by: str = ""
    further: str = ""
    candidates: Keys = ()

    @property
    def passed(self) -> bool:
        """Whether anything was adopted or anybody elected."""
        return bool(self.elected)

    @property
    def named_base(self) -> Base:
        """What a share is said to be of. It names units if not all of them cast a ballot."""
        has_silent_units = self.needs and self.needs[0].size > self.sizes.cast
        return self.needs[0].base if has_silent_units else Base.VALID

    def serialize(self) -> dict[str, Any]:
        """Return the count as JSON data for the database and the record."""
        return {
            "sizes": asdict(self.sizes),
            "invalid": self.invalid,
            "valid": self.valid,
            "abstain": self.abstain,
            "votes": dict(self.votes),
            "needs": [{**asdict(need), "base": need.base.value} for need in self.needs],
            "elected": list(self.elected),
            "places": dict(self.places),
            "tied": list(self.tied),
            "seats_left": self.seats_left,
            "decided_by": self.decided_by,
            "further": self.further,
            "candidates": list(self.candidates),
        }


def read_count(stored: Mapping[str, Any]) -> Count:
    """Rebuild a count from the output of `Count.stored`."""
    return Count(
        sizes=Sizes(**stored["sizes"]),
        invalid=stored["invalid"],
        valid=stored["valid"],
        abstain=stored["abstain"],
        votes=dict(stored["votes"]),
        needs=tuple(
            Need(Base(need["base"]), need["size"], need["votes"]) for need in stored["needs"]
        ),
        elected=tuple(stored["elected"]),
        places=dict(stored["places"]),
        tied=tuple(stored["tied"]),
        seats_left=stored["seats_left"],
        decided_by=stored["decided_by"],
        further=stored["further"],
        candidates=tuple(stored["candidates"]),
    )


def is_quorum_met(quorum: tuple[int, int], entitled: int, counted: int) -> bool:
    """Return whether `counted` units make a quorum; never if no unit is entitled."""
    numerator, denominator = quorum
    return entitled > 0 and counted * denominator >= numerator * entitled


def compute_quorum(quorum: tuple[int, int], entitled: int) -> int:
    """Return the fewest units that make a quorum."""
    numerator, denominator = quorum
    return -(-numerator * entitled // denominator)  # rounds up, without floating point


def count_ballots(
    method: Method,
    options: Sequence[Option],
    terms: MotionTerms,
    ballots: Sequence[Marks],
    entitled: int,
    present: int,
) -> Count:
    """Count opened ballots."""
    keys = list_choices(method, options)
    valid = [marks for marks in ballots if is_valid(method, keys, terms.seats, marks)]
    count = Count(
        Sizes(entitled, present, len(ballots)),
        invalid=len(ballots) - len(valid),
        valid=len(valid),
        abstain=_count_abstentions(method, valid),
        votes=_add_up_votes(method, keys, valid),
    )
    return _decide_outcome(method, terms, count)


def _count_abstentions(method: Method, valid: Sequence[Marks]) -> int:
    if method is Method.APPROVE:
        return sum(marks[0] == ABSTAIN for marks in valid)
    if method is Method.CHOOSE:
        return sum(not marks for marks in valid)
    return 0


def _add_up_votes(method: Method, keys: Keys, valid: Sequence[Marks]) -> dict[str, int]:
    """Add up each key's votes; a ranking gives a key one point per option ranked below it."""
    votes: Counter[str] = Counter()
    for marks in valid:
        for ranked_below, key in enumerate(reversed(marks)):
            votes[key] += ranked_below if method is Method.RANK else 1
    return {key: votes[key] for key in sorted(keys)}


def tally_sums(
    method: Method,
    options: Sequence[Option],
    terms: MotionTerms,
    votes: Mapping[str, int],
    collected: int,
    invalid: int,
    entitled: int,
    present: int,
    blank: int = 0,
) -> Count:
    """Compute the result from tellers' sums: votes by key, or points for RANK.

    For CHOOSE, `blank` ballots are abstentions. Their number is taken to be at least the valid
    ballots minus the votes.
    """
    listed = {key: votes.get(key, 0) for key in sorted(list_choices(method, options))}
    valid = collected - invalid
    if method is Method.APPROVE:
        abstain = listed[ABSTAIN]
    elif method is Method.CHOOSE:
        abstain = max(blank, valid - sum(listed.values()))
    else:
        abstain = 0

    sizes = Sizes(entitled, present, collected)
    return _decide_outcome(method, terms, Count(sizes, invalid, valid, abstain, listed))


def _decide_outcome(method: Method, terms: MotionTerms, count: Count) -> Count:
    if method is Method.RANK:
        return _rank_options(terms, count)
    if method is Method.COMMENT or terms.is_poll:
        return count

    count = replace(count, needs=_list_needs(terms, count))
    needed = count_votes_needed(terms, count)
    if method is Method.APPROVE:
        return replace(count, elected=(YES,) if count.votes[YES] >= needed else ())

    qualified = [key for key, votes in count.votes.items() if votes >= needed]
    return _fill_seats(terms, count, qualified)


def count_votes_needed(terms: MotionTerms, count: Count) -> int:
    """Count the votes with which a motion or an option meets all thresholds."""
    return max(1, terms.min_yes, *(need.votes for need in count.needs))


def _list_needs(terms: MotionTerms, count: Count) -> tuple[Need, ...]:
    sizes = {
        Base.ENTITLED: count.sizes.entitled,
        Base.PRESENT: count.sizes.present,
        Base.CAST: count.sizes.cast,
        Base.VALID: count.valid,
        Base.YES_NO: count.valid - count.abstain,
    }
    needs = []
    for threshold in terms.thresholds:
        size = sizes[threshold.base]
        needs.append(Need(threshold.base, size, votes=max(1, threshold.count_needed(size))))
    return tuple(needs)


def _fill_seats(terms: MotionTerms, count: Count, qualified: Sequence[str]) -> Count:
    """Fill the seats from the options that reached the required majority."""
    if len(qualified) < terms.seats:
        elected = sort_best_first(qualified, count.votes)
        return _call_second_round(terms, replace(count, elected=elected))

    winners, tied = split_at_last_seat(qualified, terms.seats, count.votes)
    seats_left = terms.seats - len(winners)
    return _break_tie(terms, replace(count, elected=winners, tied=tied, seats_left=seats_left))


def _break_tie(terms: MotionTerms, count: Count) -> Count:
    """Apply the declared tie steps in order, until the tie is broken or needs a vote or lot."""
    for step in terms.ties:
        if not count.tied:
            break
        if step is TieStep.SHARE:
            everybody = count.elected + count.tied
            return replace(count, elected=everybody, tied=(), seats_left=0, decided_by=step.value)
        if step is not TieStep.CRITERIA:
            return replace(count, further=step.value, candidates=count.tied)
        count = _narrow_tie_by_merits(terms, count)
    return count


def _narrow_tie_by_merits(terms: MotionTerms, count: Count) -> Count:
    """Narrow a tie by merits: seat those above the cut, drop those below, keep the rest."""
    merits = parse_merits(terms.merits, count.tied)
    winners, tied = split_at_last_seat(count.tied, count.seats_left, merits)
    if tied == count.tied:
        return count
    return replace(
        count,
        elected=count.elected + winners,
        tied=tied,
        seats_left=count.seats_left - len(winners),
        decided_by=TieStep.CRITERIA.value,
    )


def _call_second_round(terms: MotionTerms, count: Count) -> Count:
    """Choose the candidates of a second round: the best two for each seat that is left.

    All that are tied at the cut are included. In a vote for one seat, options without votes are
    left out, unless none has any.
    """
    votes = count.votes
    seats_left = terms.seats - len(count.elected)
    others = [key for key in votes if key not in count.elected]
    if terms.seats == 1:
        others = [key for key in others if votes[key]] or others

    best_votes = sorted((votes[key] for key in others), reverse=True)[: 2 * seats_left]
    candidates = tuple(sorted(key for key in others if votes[key] >= best_votes[-1]))
    further = SECOND_ROUND if candidates else ""
    return replace(count, seats_left=seats_left, further=further, candidates=candidates)


def _rank_options(terms: MotionTerms, count: Count) -> Count:
    """Rank the options by points (1, 2, 2, 4); merits break ties if the terms say so."""
    if not count.valid:
        return count

    by_points = {key: find_rank(key, count.votes) for key in count.votes}
    places = by_points
    if TieStep.CRITERIA in terms.ties:
        places = {
            key: place + _count_better_equals(terms, key, by_points)
            for key, place in by_points.items()
        }

    return replace(
        count,
        elected=tuple(sorted(places, key=lambda key: (places[key], key))),
        places=places,
        decided_by=TieStep.CRITERIA.value if places != by_points else "",
    )


def _count_better_equals(terms: MotionTerms, key: str, by_points: Mapping[str, int]) -> int:
    """Count the options that are tied with this key and have better merits."""
    equals = [other for other, place in by_points.items() if place == by_points[key]]
    return find_rank(key, parse_merits(terms.merits, equals)) - 1


# -- recorded -------------------------------------------------------------------------------------


_WITHHELD: dict[str, Any] = {"votes": {}, "places": {}, "needs": [], "decided_by": ""}


def serialize_result(form: VotingForm, count: Count) -> dict[str, Any]:
    """Return the result for the record; of very few secret ballots, only the decision.

    The sums of so few ballots would tell the voters who chose what. `docs/record.md` names the
    fields.
    """
    result = count.serialize()
    # Not the valid ballots, as on screens: a verifier can count only envelopes, so a forger could
    # hide any totals by calling some invalid. The two differ only if an envelope was tampered with.
    if form is not VotingForm.SECRET or count.sizes.cast >= SHOWN_FROM:
        return result

    # The winners' order would reveal who got more votes; only a ranking keeps it, as its decision.
    elected = sorted(count.elected, key=lambda key: (count.places.get(key, 0), key))
    unknown = {"invalid": None, "valid": None, "abstain": None}
    return {**result, **unknown, **_WITHHELD, "elected": elected}
