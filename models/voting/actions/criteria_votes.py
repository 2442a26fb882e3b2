"""Bind a vote on criteria to one version, and adopt that version when the vote has passed."""

from datetime import datetime

from sqlmodel import Session

from models.criteria.actions import adopt_voted_version, fix_version_for_vote
from models.voting.queries.deciding.voted_criteria import find_base_version
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.queries.preparing.criteria_changes import BASE_SET, VOTED_SET
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, is_set_aside


def bind_criteria(session: Session, draft: Motion, now: datetime) -> None:
    """Make a motion on a year's criteria name their newest version. Who: `open_motions`."""
    year = draft.subject.get("criteria")
    if year and (version := fix_version_for_vote(session, draft.cluster_id, year, now)):
        base = find_base_version(session, version)
        draft.subject = {**draft.subject, VOTED_SET: version.id, BASE_SET: base.id}


def adopt_passed_criteria(session: Session, motion: Motion, now: datetime) -> None:
    """Adopt the version that a counted vote has passed, as soon as its result is final.

    Who: the count, and the confirmation of hands. So annulled hands leave nothing to take back.
    """
    set_id = motion.subject.get(VOTED_SET)
    if set_id is None or is_set_aside(motion) or is_provisional(session, motion.id):
        return
    if read_count(motion.result).passed:
        adopt_voted_version(session, set_id, now)
