"""Set an earlier vote aside once a later one has decided its question anew."""

from contextlib import suppress
from datetime import datetime

from sqlmodel import Session, select

from models.criteria.tables import CriteriaSet
from models.elections.actions.election import record_elected_term
from models.elections.actions.handover import drop_handover
from models.elections.queries.election import OFFICE_OF, find_term_of_vote, list_conflicting_terms
from models.elections.queries.handover import find_handover
from models.elections.refusals import TermDays, WinnerLeft
from models.elections.rules.terms_of_office import compute_usual_term
from models.honours.actions.honours import LIVE, end_replaced_proposal, renew_proposal
from models.honours.queries.honour_list import is_about_honour
from models.honours.queries.honours import list_proposals, read_votes
from models.honours.rules.honour_plan import INSTEAD_OF
from models.people.access import Actor, Right, get_chaired_year, holds_right, load_actor
from models.people.outbox import enqueue_letters
from models.people.queries.members import list_reachable_people
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Office, OfficeTerm
from models.shared.dates import get_local_date
from models.voting.actions.corrections.correction_notes import note_correction
from models.voting.actions.vote_messages import outdate_witness_requests
from models.voting.queries.deciding.decisions import find_vote_to_replace
from models.voting.queries.deciding.score_table_votes import find_voted_version
from models.voting.queries.deciding.voted_criteria import is_vote_about
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.queries.mending.corrections import (
    find_year,
    list_proposals_by,
    list_winners,
)
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.queries.preparing.criteria_changes import VOTED_SET
from models.voting.refusals import ResultProvisional
from models.voting.rules.corrections import CorrectionKind, VoteCorrection
from models.voting.rules.motion import MotionKind
from models.voting.rules.tally import read_count
from models.voting.tables import HandCheck, Motion


def replace_earlier_vote(session: Session, motion: Motion, now: datetime, me: Actor | None) -> None:
    """Note under an earlier vote that this one replaces it, and undo what it had brought about.

    Call it in the transaction that decides the vote, after its entry in the record and before
    `record_vote`. A replacement that does not pass leaves the earlier vote standing.
    """
    earlier = find_vote_to_replace(session, motion)
    if earlier is None or not _overrules_vote(session, motion, earlier):
        return
    correction = VoteCorrection(
        CorrectionKind.REPLACED,
        now,
        motion.replaces_why,
        new_motion_id=motion.id,
        new_winners=tuple(list_winners(motion)),
        new_honour=motion.subject.get("honour", ""),
    )
    note_correction(session, me, earlier, correction, now)
    if is_provisional(session, earlier.id):  # nothing is left to confirm
        session.get_one(HandCheck, earlier.id).is_pending = False
        outdate_witness_requests(session, earlier)
    if motion.kind in OFFICE_OF:
        _replace_term(session, earlier, motion, now)
        return
    votes = read_votes(motion) if _get_honour(motion) == _get_honour(earlier) else {}
    for proposal in list_proposals_by(session, earlier):
        vote = votes.get(proposal.unit_id)
        if vote and vote.passed:
            renew_proposal(session, proposal, motion)
        elif proposal.state in LIVE and not (vote and vote.waits):
            end_replaced_proposal(session, me, proposal, motion.replaces_why, now)


def could_overrule(session: Session, motion: Motion) -> bool:
    """Tell whether counting a vote could change an earlier result or an existing proposal."""
    if find_vote_to_replace(session, motion) is not None or motion.subject.get(INSTEAD_OF):
        return True
    if not is_about_honour(motion):
        return False
    code = _get_honour(motion)
    units = list_unit_ids_on_ballot(motion)
    proposals = list_proposals(session, motion.cluster_id, find_year(session, motion))
    return any(row.unit_id in units and code in ("", row.code) for row in proposals)


def _get_honour(motion: Motion) -> str:
    return str(motion.subject.get("honour", ""))


def _overrules_vote(session: Session, motion: Motion, earlier: Motion) -> bool:
    """Tell whether a vote has chosen somebody, or has answered the very same question."""
    if motion.kind in OFFICE_OF:
        is_on_winner_alone = list_unit_ids_on_ballot(motion) == set(list_winners(earlier))
        return bool(list_winners(motion)) or is_on_winner_alone
    if not (
        is_about_honour(earlier)
        or read_count(motion.result).passed
        or _is_about_same_table(session, motion, earlier)
    ):
        return False
    is_same = (list_unit_ids_on_ballot(motion), _get_honour(motion)) == (
        list_unit_ids_on_ballot(earlier),
        _get_honour(earlier),
    )
    if is_about_honour(earlier) and earlier.kind is MotionKind.CHOICE:
        return is_same  # a vote on one of its units leaves the others their result
    return is_same or motion.round > 1 or bool(list_winners(motion))


def _is_about_same_table(session: Session, motion: Motion, earlier: Motion) -> bool:
    """Tell whether two votes were on the same criteria, or the same version of the scores."""
    if set_id := motion.subject.get(VOTED_SET):
        return is_vote_about(session, earlier, session.get_one(CriteriaSet, set_id))
    return find_voted_version(session, motion) == find_voted_version(session, earlier)


def _replace_term(session: Session, earlier: Motion, motion: Motion, now: datetime) -> None:
    """Tell the unit that was elected before, and give its recorded term to the new winner."""
    today = get_local_date(now)
    cluster_id = motion.cluster_id
    losers = frozenset(list_winners(earlier)).difference(list_winners(motion))
    people = list_reachable_people(session, cluster_id, losers, today) if losers else []
    enqueue_letters(session, now, "election-replaced", str(earlier.id), people, motion=earlier.id)
    term = find_term_of_vote(session, earlier.id)
    if term is None:
        return
    year = find_year(session, earlier)
    chair = load_actor(session, motion.made_by, today)
    has_begun = term.from_on <= today
    earliest, _ = compute_usual_term(year, today, load_year_kind(session, cluster_id))
    days = (earliest if has_begun else term.from_on, term.to_on)
    if not has_begun:  # a running term ends on the day before the new one
        for row in session.exec(select(OfficeTerm).filter_by(motion_id=earlier.id)).all():
            session.delete(row)
    if term.office is Office.HEAD and losers:
        handover = find_handover(session, cluster_id, year)
        if not (has_begun and handover and handover.incoming_at):
            drop_handover(session, chair, cluster_id, year)
    may_record = holds_right(
        chair.grant_chair_rights(), cluster_id, Right.RUN, get_chaired_year(chair, cluster_id)
    )
    for winner in list_winners(motion) if may_record else ():
        rivals = list_conflicting_terms(session, cluster_id, term.office, winner, days)
        if all(rival.from_on < days[0] for rival in rivals):
            with suppress(TermDays, WinnerLeft, ResultProvisional):  # the head records it later
                record_elected_term(session, chair, motion.id, days, now, shorten=True)
