"""The terms by which a further round is compared with other votes."""

from dataclasses import replace

from sqlmodel import Session

from models.voting.rules.motion import MotionTerms, read_terms
from models.voting.tables import Motion


def load_declared_terms(session: Session, motion: Motion) -> MotionTerms:
    """Return a vote's terms, with the tie steps of its first round.

    A round that the most votes win also gets that round's majority, which it does not lower.
    """
    terms = read_terms(motion.terms)
    if motion.follows_id is None:
        return terms

    first = load_declared_terms(session, session.get_one(Motion, motion.follows_id))
    terms = replace(terms, ties=first.ties)
    if not terms.is_plurality:
        return terms
    return replace(terms, thresholds=first.thresholds, preset=first.preset)
