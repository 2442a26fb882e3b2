"""Compare voting rules by the number of units that they take to decide something."""

from dataclasses import replace

from models.voting.rules.motion import Base, MotionTerms, QuorumOn
from models.voting.rules.tally import compute_quorum


def is_weaker(terms: MotionTerms, rule: MotionTerms, entitled: int) -> bool:
    """Tell whether fewer of the `entitled` units could decide under `terms` than under `rule`."""
    return _has_lower_quorum(terms, rule, entitled) or _has_lower_majority(terms, rule, entitled)


def tighten_terms(terms: MotionTerms, rule: MotionTerms, entitled: int) -> MotionTerms:
    """Return the terms of a vote that is held again, raised to those of the earlier vote."""
    # Measured by presence, a vote in which nobody took part would overturn the earlier one.
    terms = replace(terms, quorum_on=QuorumOn.CAST)
    if _has_lower_quorum(terms, rule, entitled):
        terms = replace(terms, quorum=rule.quorum)
    if not _has_lower_majority(terms, rule, entitled):
        return terms
    return replace(
        terms,
        thresholds=rule.thresholds,
        min_yes=rule.min_yes,
        preset=rule.preset,
        source=rule.source,
    )


def count_fewest_in_favour(terms: MotionTerms, entitled: int) -> int:
    """Count the votes in favour that pass a motion at the lowest turnout that is valid."""
    return _count_needed(terms, entitled, cast=1, deciding=1)


def _has_lower_quorum(terms: MotionTerms, rule: MotionTerms, entitled: int) -> bool:
    return compute_quorum(terms.quorum, entitled) < compute_quorum(rule.quorum, entitled)


def _has_lower_majority(terms: MotionTerms, rule: MotionTerms, entitled: int) -> bool:
    return any(
        _count_needed(terms, entitled, cast, deciding)
        < _count_needed(rule, entitled, cast, deciding)
        for cast in range(1, entitled + 1)
        for deciding in (1, cast)
    )


def _count_needed(terms: MotionTerms, entitled: int, cast: int, deciding: int) -> int:
    """Count the votes that pass if at least `cast` units vote, and `deciding` do not abstain."""
    present = max(cast, compute_quorum(terms.quorum, entitled))
    ballots = present if terms.quorum_on is QuorumOn.CAST else cast
    sizes = {
        Base.ENTITLED: entitled,
        Base.PRESENT: present,
        Base.CAST: ballots,
        Base.VALID: ballots,
        Base.YES_NO: deciding,
    }
    needs = (threshold.count_needed(sizes[threshold.base]) for threshold in terms.thresholds)
    return max(1, terms.min_yes, *needs)
