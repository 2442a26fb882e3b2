"""The terms by which a further round is compared with other votes."""

from dataclasses import replace

from sqlmodel import Session

from models.voting.rules.motion import MotionTerms, read_terms
from models.voting.tables import Motion


def load_declared_terms(session: Session, motion: Motion) -> MotionTerms:
    """Return a vote's terms, with the majority and the tie steps of its first round.

    A round that the most votes win follows from those rules, and does not lower them.
    """
    terms = read_terms(motion.terms)
    if motion.follows_id is None or not terms.is_plurality:
        return terms

    first = load_declared_terms(session, session.get_one(Motion, motion.follows_id))
    return replace(terms, thresholds=first.thresholds, preset=first.preset, ties=first.ties)
