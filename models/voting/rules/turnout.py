"""Who can cast a ballot, and how many units must take part before a motion can succeed."""

from models.voting.rules.motion import Absent, Base, Method, MotionTerms, QuorumOn
from models.voting.rules.tally import compute_quorum


def is_admitted(terms: MotionTerms, *, is_present: bool) -> bool:
    """Say whether a unit's voter may cast its ballot, wherever she herself is."""
    return is_present or terms.absent is Absent.CAST


def count_voters_needed(method: Method, terms: MotionTerms, entitled: int, present: int) -> int:
    """Count the fewest voters who, all voting alike, reach both the quorum and the majority."""
    needed = [compute_quorum(terms.quorum, entitled) if terms.quorum_on is QuorumOn.CAST else 1]
    if method in (Method.APPROVE, Method.CHOOSE):
        bases = {Base.ENTITLED: entitled, Base.PRESENT: present}
        needed += [
            threshold.count_needed(bases[threshold.base])
            for threshold in terms.thresholds
            if threshold.base in bases
        ]
        needed.append(terms.min_yes)
    return max(needed)
