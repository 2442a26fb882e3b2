"""The rule about a vote on a matter: it is as strict as the first one, and as the cluster's rule.

A count overturns a result only if its motion names that vote in `replaces_id`. A vote that amends
what stands, such as one on a change of points or on a changed table, only has to be as strict.
"""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlmodel import Session, select

from models.criteria.queries import (
    find_current,
    find_newest_version,
    find_previous_adopted_table,
)
from models.people.access import (
    Actor,
)
from models.people.actions.consent import call_for_second_office, drop_overtaken_requests
from models.people.queries.consent import find_seconding_unit, needs_second_office
from models.people.queries.members import list_member_units
from models.people.rules.consent import WAITS_FOR, ConsentKind, ConsentState
from models.people.tables import Cluster, ConsentRequest
from models.shared.audit import write_audit_entry
from models.shared.audit_verbs import SECONDED
from models.shared.dates import get_local_date
from models.voting.queries.deciding.decisions import (
    find_unnamed_vote,
    is_weaker_vote,
    list_matters,
)
from models.voting.queries.deciding.score_table_votes import quotes_old_points
from models.voting.queries.deciding.voted_criteria import (
    describe_lowering,
    read_voting_rule,
)
from models.voting.queries.mending.corrections import is_award_decided
from models.voting.queries.motion import list_session_motions
from models.voting.queries.outcome.further_round import load_declared_terms
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.refusals import (
    AlreadyBeingVoted,
    AlreadyDecided,
    RevoteWeaker,
    ScoreMotionOutdated,
)
from models.voting.rules.motion import MotionKind, build_usual_terms, read_terms
from models.voting.rules.score_motion import CHANGE
from models.voting.rules.strictness import is_weaker
from models.voting.tables import Motion, MotionState, ReviewSession

DEFAULT_REASONS = {"vi": "Các đơn vị biểu quyết lại", "en": "The units have voted again"}


def guard_decisions(
    session: Session, drafts: Sequence[Motion], entitled: int, now: datetime
) -> None:
    """Refuse to open drafts that would decide a matter twice at once, or again by a weaker vote.

    Who: `open_motions`. Refuses: AlreadyBeingVoted, RevoteWeaker, ScoreMotionOutdated.
    """
    guarded = [draft for draft in drafts if draft.replaces_id or list_matters(session, draft)]
    if not guarded:
        return
    _refuse_parallel_votes(session, guarded)
    for draft in guarded:
        if quotes_old_points(session, draft):
            raise ScoreMotionOutdated
        if is_weaker_vote(session, draft, entitled, get_local_date(now)):
            raise RevoteWeaker
        name_replaced_vote(session, draft, entitled, now)
        if draft.kind is MotionKind.SCORE_TABLE:  # the units answer in place of a second office
            drop_overtaken_requests(session, draft.cluster_id, {"table"}, now)


def name_replaced_vote(session: Session, motion: Motion, entitled: int, now: datetime) -> None:
    """Make a plain second vote replace the first, with a default reason, unless it is weaker.

    Who: the opening; the count, for a vote that was open before an upgrade.
    """
    earlier = find_unnamed_vote(session, motion, get_local_date(now))
    if earlier is None or is_award_decided(session, earlier):
        return
    if not is_weaker_vote(session, motion, entitled, get_local_date(now)):
        locale = session.get_one(Cluster, motion.cluster_id).locale
        motion.replaces_id = earlier.id
        motion.replaces_why = DEFAULT_REASONS[locale]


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
    session: Session, me: Actor, agenda: ReviewSession, motion_ids: Collection[int], now: datetime
) -> dict[int, ConsentRequest]:
    """Demand a reason for a second vote, and a second office for one below the cluster's own rule.

    Who: `open_motions`. A consent holds for its session, for a week. Returns the consent for each
    draft that needs one. Refuses: AlreadyDecided, ConsentNeeded.
    """
    drafts = [
        motion
        for motion in list_session_motions(session, agenda.id)
        if motion.id in motion_ids
        and motion.state is MotionState.DRAFT
        and list_matters(session, motion)
    ]
    consents: dict[int, ConsentRequest] = {}
    if not drafts:
        return consents
    rule = build_usual_terms(
        MotionKind.DOCUMENT, load_voting_rules(session, agenda.cluster_id, agenda.year)
    )
    entitled = len(list_member_units(session, agenda.cluster_id, get_local_date(now)))
    for draft in drafts:
        # Giving the reason also makes a draft as strict as the first vote.
        is_lax = not draft.replaces_id and is_weaker_vote(
            session, draft, entitled, get_local_date(now)
        )
        if find_unnamed_vote(session, draft, get_local_date(now)) or (
            is_lax and CHANGE not in draft.subject
        ):
            raise AlreadyDecided(draft.id)
        if year := draft.subject.get("criteria"):
            _guard_proposed_rule(session, me, agenda, year, entitled, now)
        terms = load_declared_terms(session, draft)
        if not is_weaker(terms, rule, entitled):
            continue
        for consent in _list_rule_consents(session, agenda, now):
            if not is_weaker(terms, read_terms(consent.details["terms"]), entitled):
                consents[draft.id] = consent
        if draft.id not in consents:
            guard_decisions(session, drafts, entitled, now)  # so that nobody is asked in vain
            details = {"session": agenda.id, **describe_lowering(terms, rule, entitled)}
            require_second_office(session, me, agenda.cluster_id, ConsentKind.LOWER_RULE, details)
    return consents


def _guard_proposed_rule(
    session: Session, me: Actor, agenda: ReviewSession, year: int, entitled: int, now: datetime
) -> None:
    """Demand a second office before a vote on criteria that would lower the voting rule."""
    key = session, agenda.cluster_id, year
    proposed = find_newest_version(*key)
    current = find_current(*key) or find_previous_adopted_table(*key)
    if proposed is None or current is None:
        return
    session.refresh(proposed, with_for_update=True)  # so that it is not edited before the opening
    terms = read_voting_rule(session, proposed)
    rule = read_voting_rule(session, current)
    consents = _list_rule_consents(session, agenda, now, year)
    allowed = (rule, *(read_terms(consent.details["terms"]) for consent in consents))
    if all(is_weaker(terms, other, entitled) for other in allowed):
        details = {
            "session": agenda.id,
            "criteria": year,
            **describe_lowering(terms, rule, entitled),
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


def log_second_office(session: Session, consent: ConsentRequest, thing: str, now: datetime) -> None:
    """Write into the audit log of a changed thing who has confirmed that change."""
    write_audit_entry(
        session,
        now,
        SECONDED,
        thing,
        person_id=consent.decided_by,
        unit_id=find_seconding_unit(session, consent, get_local_date(now)) or None,
        cluster_id=consent.cluster_id,
        new={"request": consent.id, "kind": consent.kind.value},
    )


def require_second_office(
    session: Session, me: Actor, cluster_id: int, kind: ConsentKind, details: dict[str, Any]
) -> None:
    """Stop the head until a second office agrees, unless no other unit has ever joined.

    The caller checks the right. Refuses: ConsentNeeded.
    """
    if needs_second_office(session, me, cluster_id):
        raise call_for_second_office(me, cluster_id, kind, details)
