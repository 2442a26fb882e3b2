"""Write a correction under its vote, into the record and into the audit log."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.people.actions.audit_log import log_action
from models.people.outbox import invalidate_screens
from models.people.queries.members import map_unit_codes
from models.record.actions import append_entry
from models.shared.topic_names import make_ballot_topic, make_cluster_topic
from models.voting.rules.corrections import CorrectionKind, VoteCorrection
from models.voting.tables import Motion, ReviewSession, get_ballot_id


def note_correction(
    session: Session, me: Actor | None, motion: Motion, correction: VoteCorrection, now: datetime
) -> None:
    """Note a correction of a vote. The caller has checked the right and any consent."""
    session.flush()  # the refresh would drop the caller's changes to the motion
    session.refresh(motion, with_for_update=True)  # two corrections at once must both be kept
    motion.corrections = [*motion.corrections, correction.serialize()]
    codes = map_unit_codes(session, [correction.unit_id, correction.confirmed_by])
    new_id = correction.new_motion_id
    facts = {
        "ballot": get_ballot_id(motion),
        "how": correction.kind.value,
        "why": correction.why,
        "unit": codes.get(correction.unit_id, ""),
        "new_ballot": get_ballot_id(session.get_one(Motion, new_id)) if new_id else "",
        "confirmed_by": codes.get(correction.confirmed_by, ""),
        "by_operator": correction.by_operator,
    }
    cluster_id = motion.cluster_id
    year = session.get_one(ReviewSession, motion.session_id).year
    # The entry `void` says everything about a cancellation that needed no consent.
    is_confirmed = correction.confirmed_by or correction.by_operator
    if correction.kind is not CorrectionKind.CANCELLED or is_confirmed:
        append_entry(session, cluster_id, year, "vote-corrected", facts, now, me)
    log_action(session, me, cluster_id, f"motion:{motion.id}", "vote-corrected", now, new=facts)
    invalidate_screens(session, make_ballot_topic(motion.id), make_cluster_topic(cluster_id))
