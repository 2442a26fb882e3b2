"""The guard before what the units have decided: it takes a new vote or a second office to change.

A count overturns a result only if its motion names that vote in `replaces_id`, and
`guard_decisions` opens no other motion about a decided matter. A change of points is the exception:
it has a reason of its own and amends what stands, so it only has to be as strict.
"""

from collections.abc import Collection, Sequence
from datetime import date, datetime
from typing import Any

from sqlmodel import Session, select

from models.criteria.queries import (
    find_current,
    find_previous_adopted_table,
    get_cached_table,
    newest_version,
    read_table_document,
    require_version,
)
from models.criteria.rules.comparison import compare_tables
from models.criteria.tables import CriteriaSet, SetState
from models.elections.queries.election import list_conflicting_terms, load_election
from models.elections.rules.terms_of_office import check_term, is_curtailed
from models.honours.queries.honours import proposal_for
from models.honours.tables import HonourState
from models.people.access import (
    Actor,
    Right,
    list_own_unit_ids,
    unit_for,
)
from models.people.queries.consent import find_seconding_unit, has_other_people
from models.people.queries.members import member_units
from models.people.refusals import ConsentNeeded
from models.people.rules.consent import WAITS_FOR, ConsentKind, ConsentState, SeatChange
from models.people.tables import Cluster, ConsentRequest, OfficeTerm
from models.scoring.access import lock_period_with_right
from models.scoring.actions.period_helpers import lock_sheets, require_running
from models.scoring.tables import Entry, Sheet
from models.shared.audit import write_audit_entry
from models.shared.dates import local_date
from models.shared.refusals import WhyNeeded
from models.shared.text import checked_reason
from models.voting.queries.decisions import (
    find_vote_to_replace,
    list_challenged_votes,
    list_matters,
)
from models.voting.queries.motion import list_session_motions, motion_for, session_for
from models.voting.queries.opening import load_voting_rules
from models.voting.queries.provisional_results import require_final_vote
from models.voting.queries.rule_consents import SECONDED
from models.voting.queries.score_table_votes import quotes_old_points
from models.voting.queries.voted_criteria import differs_from_voted_criteria, is_rejected
from models.voting.refusals import (
    AlreadyBeingVoted,
    AlreadyDecided,
    RevoteWeaker,
    ScoreMotionOutdated,
)
from models.voting.rules.motion import MotionKind, MotionTerms, VotingForm, read_terms, usual_terms
from models.voting.rules.score_motion import CHANGE
from models.voting.rules.strictness import is_weaker
from models.voting.tables import Motion, MotionState, ReviewSession, is_set_aside


def guard_decisions(
    session: Session, drafts: Sequence[Motion], entitled: int, now: datetime
) -> None:
    """Refuse to open drafts that would decide a matter twice, or again by a weaker vote.

    Who: `open_motions`. Refuses: AlreadyBeingVoted, AlreadyDecided, RevoteWeaker,
    ScoreMotionOutdated.
    """
    guarded = [draft for draft in drafts if draft.replaces_id or list_matters(session, draft)]
    if not guarded:
        return
    _refuse_parallel_votes(session, guarded)
    for draft in guarded:
        if quotes_old_points(session, draft):
            raise ScoreMotionOutdated
        challenged = list_challenged_votes(session, draft, local_date(now))
        if (
            challenged
            and CHANGE not in draft.subject
            and find_vote_to_replace(session, draft) is None
        ):
            raise AlreadyDecided(draft.id)
        for earlier in challenged:
            loses_secrecy = draft.form is VotingForm.OPEN and earlier.form is not VotingForm.OPEN
            if loses_secrecy or is_weaker(
                read_terms(draft.terms), read_terms(earlier.terms), entitled
            ):
                raise RevoteWeaker


def _refuse_parallel_votes(session: Session, drafts: Sequence[Motion]) -> None:
    cluster_id = drafts[0].cluster_id
    # Of two sessions that open the same matter at once, the second must see the first.
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    running = session.exec(
        select(Motion).filter_by(cluster_id=cluster_id, state=MotionState.OPEN)
    ).all()
    taken = {matter for motion in running for matter in list_matters(session, motion)}
    for draft in drafts:
        matters = list_matters(session, draft)
        if matters & taken:
            raise AlreadyBeingVoted(draft.title)
        taken |= matters


def guard_voting_rule(
    session: Session, me: Actor, session_id: int, motion_ids: Collection[int], now: datetime
) -> dict[int, ConsentRequest]:
    """Demand a second office before a matter is put to a vote below the cluster's own rule.

    Who: the head, before `open_motions`. A consent holds for its session, for a week. Returns the
    consent for each draft that needs one. Refuses: NotForYou, NotYourCluster, ConsentNeeded.
    """
    agenda = session_for(session, me, session_id, Right.RUN, lock=True)
    drafts = [
        motion
        for motion in list_session_motions(session, session_id)
        if motion.id in motion_ids
        and motion.state is MotionState.DRAFT
        and list_matters(session, motion)
    ]
    consents: dict[int, ConsentRequest] = {}
    if not drafts:
        return consents
    rule = usual_terms(
        MotionKind.DOCUMENT, load_voting_rules(session, agenda.cluster_id, agenda.year)
    )
    entitled = len(member_units(session, agenda.cluster_id, local_date(now)))
    for draft in drafts:
        if year := draft.subject.get("criteria"):
            _guard_proposed_rule(session, me, agenda, year, entitled, now)
        terms = read_terms(draft.terms)
        if not is_weaker(terms, rule, entitled):
            continue
        for consent in _list_rule_consents(session, agenda, now):
            if not is_weaker(terms, read_terms(consent.details["terms"]), entitled):
                consents[draft.id] = consent
        if draft.id not in consents:
            guard_decisions(session, drafts, entitled, now)  # so that nobody is asked in vain
            details = {"session": session_id, **_describe_lowering(terms, rule, entitled)}
            require_second_office(session, me, agenda.cluster_id, ConsentKind.LOWER_RULE, details)
    return consents


def _guard_proposed_rule(
    session: Session, me: Actor, agenda: ReviewSession, year: int, entitled: int, now: datetime
) -> None:
    """Demand a second office before a vote on criteria that would lower the voting rule."""
    key = session, agenda.cluster_id, year
    proposed, current = (
        newest_version(*key),
        find_current(*key) or find_previous_adopted_table(*key),
    )
    if proposed is None or current is None:
        return
    session.refresh(proposed, with_for_update=True)  # so that it is not edited before the opening
    terms, rule = _read_rule(session, proposed), _read_rule(session, current)
    consents = _list_rule_consents(session, agenda, now, year)
    allowed = (rule, *(read_terms(consent.details["terms"]) for consent in consents))
    if all(is_weaker(terms, other, entitled) for other in allowed):
        details = {
            "session": agenda.id,
            "criteria": year,
            **_describe_lowering(terms, rule, entitled),
        }
        require_second_office(session, me, agenda.cluster_id, ConsentKind.LOWER_RULE, details)


def _list_rule_consents(
    session: Session, agenda: ReviewSession, now: datetime, criteria_year: int | None = None
) -> list[ConsentRequest]:
    """List the consents to lower rules: for a session's own votes, or in a year's criteria."""
    given = select(ConsentRequest).filter_by(
        cluster_id=agenda.cluster_id, kind=ConsentKind.LOWER_RULE, state=ConsentState.GIVEN
    )
    return [
        request
        for request in session.exec(given.where(ConsentRequest.at > now - WAITS_FOR))
        if request.details["session"] == agenda.id
        and request.details.get("criteria") == criteria_year
    ]


def guard_criteria(session: Session, me: Actor, criteria_set_id: int, now: datetime) -> None:
    """Demand a second office for a draft that goes against a vote or lowers the voting rule.

    Who: the head, before `adopt_draft`. Refuses: NotForYou, NotYourCluster, ConsentNeeded.
    """
    draft = require_version(session, me, criteria_set_id, lock=True)
    if draft.state != SetState.DRAFT:
        return
    cluster_id, details = draft.cluster_id, dict[str, Any]()
    current = find_current(session, cluster_id, draft.year) or find_previous_adopted_table(
        session, cluster_id, draft.year
    )
    if current is not None:
        terms, rule = _read_rule(session, draft), _read_rule(session, current)
        entitled = len(member_units(session, cluster_id, local_date(now)))
        if is_weaker(terms, rule, entitled):
            details = _describe_lowering(terms, rule, entitled)
    is_voted = differs_from_voted_criteria(session, draft)
    if is_rejected(session, draft):
        details["is_rejected"] = True
    if details or is_voted:
        details |= {"set": draft.id, "stamp": draft.stamp, "is_voted": is_voted}
        details["changed"] = _list_changed_items(current, draft) if current else []
        require_second_office(session, me, cluster_id, ConsentKind.CRITERIA, details)


def _list_changed_items(current: CriteriaSet, draft: CriteriaSet) -> list[str]:
    changes = compare_tables(read_table_document(current), read_table_document(draft))
    revalued = (new for _, new in changes.revalued)
    return [item.code for item in (*changes.added, *changes.removed, *revalued, *changes.reworded)]


def _read_rule(session: Session, criteria: CriteriaSet) -> MotionTerms:
    table = get_cached_table(session, criteria.id, criteria.content_hash).table
    return usual_terms(MotionKind.DOCUMENT, table.ballot)


def _describe_lowering(terms: MotionTerms, rule: MotionTerms, entitled: int) -> dict[str, Any]:
    return {"terms": terms.stored(), "rule": rule.stored(), "entitled": entitled}


def guard_award_refusal(session: Session, me: Actor, proposal_id: int, why: str) -> None:
    """Demand a second office before a voted honour is recorded as refused by the higher level.

    Who: the head of its year, before `record_award_refusal`. Refuses: NotForYou, NotYourCluster,
    ReasonNeeded, TextTooLong, ConsentNeeded.
    """
    proposal = proposal_for(session, me, proposal_id, Right.RUN, lock=True)
    if proposal.motion_id and proposal.state is HonourState.FORWARDED:
        details = {"proposal": proposal_id, "why": checked_reason(why, missing=WhyNeeded)}
        require_second_office(session, me, proposal.cluster_id, ConsentKind.NOT_AWARDED, details)


def guard_term(
    session: Session, me: Actor, motion_id: int, days: tuple[date, date], now: datetime
) -> None:
    """Demand a second office for days that curtail an elected term, or cut another unit's.

    Who: the head, before `record_elected_term`. Refuses: NotForYou, NotYourCluster, TermDays,
    ResultProvisional, ConsentNeeded, and what `find_elected_unit` refuses.
    """
    motion = motion_for(session, me, motion_id, Right.RUN, lock=True)
    election, today = load_election(session, me, motion_id, now), local_date(now)
    if election.recorded:
        return
    require_final_vote(session, motion)
    check_term(*days, today)
    usual = (election.from_on, election.to_on)
    rivals = list_conflicting_terms(
        session, motion.cluster_id, election.office, election.unit_id, days
    )
    cuts_another = any(term.motion_id and today < term.from_on < days[0] for term in rivals)
    if days[0] < usual[0]:  # the head may give up her own term, and the winner may move up
        willing = {election.unit_id, *list_own_unit_ids(me, motion.cluster_id)}
        cuts_another |= any(
            term.from_on <= today and term.unit_id not in willing and _rests_on_vote(session, term)
            for term in rivals
        )
    if cuts_another or is_curtailed(days, usual):
        details = {
            "motion": motion_id,
            "unit": election.unit_id,
            "office": election.office.value,
            "days": [day.isoformat() for day in days],
            "usual": [day.isoformat() for day in usual],
            "cuts_another": cuts_another,
        }
        require_second_office(session, me, motion.cluster_id, ConsentKind.TERM, details)


def _rests_on_vote(session: Session, term: OfficeTerm) -> bool:
    """Tell whether a term was given by an election that still stands."""
    return term.motion_id is not None and not is_set_aside(session.get_one(Motion, term.motion_id))


def guard_answers(session: Session, me: Actor, period_id: int) -> None:
    """Demand a second office before a period is cancelled in which another unit has answered.

    Drafts count too, or the head could return the submitted sheets first. Refuses: NotForYou,
    NotYourCluster, PeriodCancelled, WrongStage, ConsentNeeded.
    """
    period = lock_period_with_right(session, me, period_id, Right.RUN)
    require_running(period)
    lock_sheets(session, period)
    has_answer = select(Entry.sheet_id).where(Entry.sheet_id == Sheet.id).exists()
    answered = session.exec(select(Sheet.unit_id).where(Sheet.period_id == period_id, has_answer))
    if {*answered} - list_own_unit_ids(me, period.cluster_id):
        details = {"period": period_id}
        require_second_office(session, me, period.cluster_id, ConsentKind.PERIOD, details)


def log_second_office(session: Session, consent: ConsentRequest, thing: str, now: datetime) -> None:
    """Write into the audit log of a changed thing who has confirmed that change."""
    write_audit_entry(
        session,
        now,
        SECONDED,
        thing,
        person_id=consent.decided_by,
        unit_id=find_seconding_unit(session, consent, local_date(now)) or None,
        cluster_id=consent.cluster_id,
        new={"request": consent.id, "kind": consent.kind.value},
    )


def require_second_office(
    session: Session, me: Actor, cluster_id: int, kind: ConsentKind, details: dict[str, Any]
) -> None:
    """Stop the head until a second office agrees, unless no other unit has ever joined.

    The caller checks the right. Refuses: ConsentNeeded.
    """
    own_unit = unit_for(me, cluster_id) or 0
    if has_other_people(session, cluster_id, me.person_id, list_own_unit_ids(me, cluster_id)):
        raise ConsentNeeded(SeatChange(kind, cluster_id, me.person_id, [own_unit], details=details))
