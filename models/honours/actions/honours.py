"""Propose units for honours (*đề nghị tặng*), forward the proposals, and record decisions.

A unit is never said to have received an honour before the decision's number is recorded.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Honour
from models.dossier.actions import dossier
from models.dossier.tables import Dossier
from models.honours.queries.honour_list import identify_honour, is_about_honour, list_honours
from models.honours.queries.honours import (
    ProposalBasis,
    list_proposals,
    load_proposal,
    load_proposal_basis,
    map_years_votes,
    read_votes,
    require_honour_planner,
)
from models.honours.queries.undoable_awards import may_undo_award
from models.honours.queries.unvoted_honours import list_bypassing, select_recordable
from models.honours.refusals import (
    BallotNeeded,
    DecisionNeeded,
    HonourSettled,
    ProposalNotSent,
    UnitIneligible,
)
from models.honours.rules.honour_plan import INSTEAD_OF
from models.honours.rules.honours import QUOTA_AT_MOST, strip_honour_prefix
from models.honours.tables import HonourChoice, HonourProposal, HonourQuota, HonourState
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import list_other_people, list_review_people, map_unit_codes
from models.people.refusals import ChairNeedsVote
from models.people.tables import Cluster
from models.record.actions import append_entry
from models.scoring.queries.period import find_agreed_version, find_period, read_agreed_table
from models.scoring.rules.evidence import Decision
from models.scoring.tables import PeriodCode
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.refusals import DateInFuture, OutOfRange, UnknownButton, WhyNeeded
from models.shared.text import require_reason
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.corrections.correction_notes import note_correction
from models.voting.actions.score_table_votes import refuse_outdated
from models.voting.actions.write_up.letters import announce_lapsing
from models.voting.queries.hall.provisional_results import is_provisional, require_final_year
from models.voting.rules.corrections import CorrectionKind, VoteCorrection
from models.voting.tables import Motion, ReviewSession, get_ballot_id, is_set_aside

LIVE = frozenset({HonourState.PROPOSED, HonourState.FORWARDED})
Pick = tuple[int, str]
"""Unit id and honour code."""


# -- places -----------------------------------------------------------------------------------


def set_quota(
    session: Session, me: Actor, cluster_id: int, year: int, code: str, count: int, now: datetime
) -> None:
    """Set the year's quota of an honour, and clear the source of a stored one.

    A quota only warns. Who: the head. When: the year's table is agreed. Refuses: NotForYou,
    NotYourCluster, NoAgreedTable, UnknownButton, OutOfRange.
    """
    ground, honour = _lock_basis(session, me, cluster_id, year, code)
    if not 0 <= count <= QUOTA_AT_MOST:
        raise OutOfRange(Decimal(QUOTA_AT_MOST))
    old = ground.compute_quota(honour)
    row = session.get(HonourQuota, (cluster_id, year, code))
    if row is not None and (row.count, row.source) == (count, ""):
        return
    facts: dict[str, Any] = {"count": count, "source": "", "by": me.person_id, "at": now}
    if row is None:
        row = HonourQuota(cluster_id=cluster_id, year=year, code=code, **facts)
    row.sqlmodel_update(facts)
    session.add(row)
    new = {"count": count, "source": ""}
    note_honours(session, me, (cluster_id, year), "honour-quota", now, part=code, old=old, new=new)


def _lock_basis(
    session: Session, me: Actor, cluster_id: int, year: int, code: str
) -> tuple[ProposalBasis, Honour]:
    """Check the right, lock the cluster, and return the year's basis and the named honour."""
    # One at a time for a cluster: two presses must not both find the last place free.
    dossier.lock_dossier(session, me, cluster_id, year)
    ground = load_proposal_basis(session, cluster_id, year)
    for honour in ground.table.honours:
        if honour.code == code:
            return ground, honour
    raise UnknownButton


# -- proposing --------------------------------------------------------------------------------


def record_vote(session: Session, motion: Motion, now: datetime, me: Actor | None) -> None:
    """Propose every unit that a counted vote on an honour has passed, whatever the quota.

    A proposal that is voted on again and fails is withdrawn, unless it has been sent. Call it in
    the transaction that decides the vote, after its entry in the record.
    """
    if not is_about_honour(motion):
        return
    key = (motion.cluster_id, session.get_one(ReviewSession, motion.session_id).year)
    honour = identify_honour(motion, list_honours(session, *key).honours)
    made = []
    for unit_id, vote in read_votes(motion).items():
        row = _find_or_make(session, *key, (unit_id, honour.code))
        _spend_choice(session, row)
        may_end = motion.replaces_id is not None or row.motion_id is None
        if vote.passed and row.state in (None, HonourState.WITHDRAWN):
            made.append(
                _fill_proposal(
                    session, row, honour, motion.id, me.person_id if me else motion.made_by, now
                )
            )
        elif vote.passed and row.state is HonourState.PROPOSED:
            renew_proposal(session, row, motion)
        elif row.state is HonourState.PROPOSED and not vote.waits and may_end:
            outvoted = VoteCorrection(CorrectionKind.REPLACED, now, new_motion_id=motion.id)
            _note_under_vote(session, me, row, outvoted, now)
            _decide_proposal(session, me, row, HonourState.WITHDRAWN, now)
    if made and motion.subject.get(INSTEAD_OF):
        replaced = _find_or_make(session, *key, (motion.subject[INSTEAD_OF], honour.code))
        _end_for_successor(session, me, replaced, motion, now)
    _announce_proposals(session, me, made, now)
    invalidate_screens(session, make_cluster_topic(key[0]))


def _end_for_successor(
    session: Session, me: Actor | None, row: HonourProposal, motion: Motion, now: datetime
) -> None:
    """End a proposal whose place another unit has won, unless replacing its vote has ended it."""
    if row.state not in LIVE:
        return
    why = motion.replaces_why or motion.title
    replaced = VoteCorrection(CorrectionKind.REPLACED, now, why, new_motion_id=motion.id)
    _note_under_vote(session, me, row, replaced, now)
    end_replaced_proposal(session, me, row, why, now)


def propose_units(
    session: Session, me: Actor, cluster_id: int, year: int, picks: Sequence[Pick], now: datetime
) -> int:
    """Propose units without a new vote, all or none; return how many proposals are new.

    Who: the head. When: the year's table is agreed. Does: tells all units, if they had been asked
    about the year's honours. Refuses: NotForYou, NotYourCluster, NoAgreedTable, UnknownButton,
    UnitIneligible, ApprovalOutdated, ChairNeedsVote, and BallotNeeded where the last vote failed,
    or the criteria table asks for one that was not held.
    """
    require_honour_planner(me, cluster_id, year)
    refuse_outdated(session, find_period(session, cluster_id, year, PeriodCode.YEAR_END))
    if select_recordable(session, me, cluster_id, year, picks) != list(picks):
        raise ChairNeedsVote
    made = [
        row for pick in picks if (row := _add_proposal(session, me, cluster_id, year, pick, now))
    ]
    _announce_proposals(session, me, made, now)
    unvoted = {(row.unit_id, row.code): row.id for row in made if row.motion_id is None}
    if added := list_bypassing(session, cluster_id, year, unvoted):
        _tell_all_units(session, me, cluster_id, sorted(unvoted[pair] for pair in added), now)
    return len(made)


def _tell_all_units(
    session: Session, me: Actor, cluster_id: int, proposal_ids: list[int], now: datetime
) -> None:
    """Queue the letter about proposals that were added after the units had been asked."""
    people = list_other_people(session, me, cluster_id, get_local_date(now))
    key = f"{proposal_ids[0]}:{now.isoformat()}"
    enqueue_letters(session, now, "honours-added", key, people, proposals=proposal_ids)


def _add_proposal(
    session: Session, me: Actor, cluster_id: int, year: int, pick: Pick, now: datetime
) -> HonourProposal | None:
    unit_id, code = pick
    ground, honour = _lock_basis(session, me, cluster_id, year, code)
    contender = next(
        (contender for contender in ground.contenders if contender.unit_id == unit_id), None
    )
    vote = ground.votes.get(pick)
    row = _find_or_make(session, cluster_id, year, pick)
    if row.state not in (None, HonourState.WITHDRAWN):
        return None
    if not (vote and vote.passed):
        if contender is None:
            raise UnknownButton
        if ground.bars_unit(honour, contender):
            raise UnitIneligible
        if vote or ground.demands_vote(honour):
            raise BallotNeeded
    _spend_choice(session, row)
    if vote and vote.correction:
        restored = VoteCorrection(CorrectionKind.RESTORED, now, unit_id=unit_id)
        note_correction(session, me, session.get_one(Motion, vote.motion_id), restored, now)
    return _fill_proposal(session, row, honour, vote.motion_id if vote else None, me.person_id, now)


def name_proposal(
    session: Session, me: Actor, proposal_id: int, honour: Honour, now: datetime
) -> None:
    """Assign an honour to a proposal whose vote named none.

    Who: the head. When: it has not been sent. Refuses: NotForYou, NotYourCluster, HonourSettled,
    and BallotNeeded if the units have refused the unit that honour.
    """
    row = load_proposal(session, me, proposal_id, Right.RUN, lock=True)
    other = _find_or_make(session, row.cluster_id, row.year, (row.unit_id, honour.code))
    if row.state is not HonourState.PROPOSED or other.state is not None:
        raise HonourSettled
    vote = map_years_votes(session, row.cluster_id, row.year).get((row.unit_id, honour.code))
    if vote and not vote.passed:
        raise BallotNeeded
    _announce_proposals(
        session, me, [_fill_proposal(session, row, honour, row.motion_id, me.person_id, now)], now
    )


def _find_or_make(session: Session, cluster_id: int, year: int, pick: Pick) -> HonourProposal:
    """Return the stored proposal, or a new one that has no state and is not in the session yet."""
    where: dict[str, Any] = {"cluster_id": cluster_id, "year": year}
    where |= {"unit_id": pick[0], "code": pick[1]}
    row = session.exec(select(HonourProposal).filter_by(**where)).first()
    fields: dict[str, Any] = where | {"state": None}
    return row or HonourProposal(**fields)


def _spend_choice(session: Session, row: HonourProposal) -> None:
    """Empty the head's choice of this honour, so that it is not put to the vote again."""
    choice = session.get(HonourChoice, (row.cluster_id, row.year, row.unit_id))
    if choice is not None and choice.code == row.code:
        choice.code = ""


def _fill_proposal(
    session: Session,
    row: HonourProposal,
    honour: Honour,
    motion_id: int | None,
    person_id: int,
    now: datetime,
) -> HonourProposal:
    row.period_id, row.rank = _find_place(session, row)
    row.code = honour.code
    row.vi = strip_honour_prefix(honour.vi)[:300]
    row.en = strip_honour_prefix(honour.en)[:300]
    row.state = HonourState.PROPOSED
    row.motion_id = motion_id
    row.by = person_id
    row.at = now
    row.decision_no = ""
    row.decided_on = None
    row.decided_by = ""
    row.why = ""
    session.add(row)
    return row


def _find_place(session: Session, row: HonourProposal) -> tuple[int | None, int | None]:
    """Return the period of the year's agreed table, and the proposed unit's rank in it."""
    agreed = find_agreed_version(session, row.cluster_id, row.year)
    if agreed is None:
        return None, None
    units = read_agreed_table(session, agreed[1])["units"]
    return agreed[0].id, next((unit["rank"] for unit in units if unit["unit"] == row.unit_id), None)


def renew_proposal(session: Session, row: HonourProposal, motion: Motion) -> None:
    """Rest a proposal on a later vote that has passed it again, at the unit's rank of today."""
    row.motion_id, row.rank = motion.id, _find_place(session, row)[1] or row.rank


def _announce_proposals(
    session: Session, me: Actor | None, made: Sequence[HonourProposal], now: datetime
) -> None:
    """Write new proposals of one year into the record, and tell their units."""
    if not made:
        return
    codes = map_unit_codes(session, [x.unit_id for x in made])
    key = (made[0].cluster_id, made[0].year)
    proposals = [
        {
            "unit": codes[x.unit_id],
            "code": x.code,
            "rank": x.rank,
            "ballot": _find_vote_seal(session, x),
        }
        for x in made
    ]
    append_entry(session, *key, "honours", {"proposals": proposals}, now, me)
    for row in made:
        if not (row.motion_id and is_provisional(session, row.motion_id)):
            # Whoever has counted the vote has its result before her.
            _tell_unit(session, row, now, but=me.person_id if me and row.motion_id else 0)
    note_honours(session, me, key, "proposed", now, new=proposals)


def notify_proposed_units(session: Session, motion: Motion, now: datetime) -> None:
    """Tell the units that a vote has proposed, now that its provisional result is final."""
    for row in _list_made_by(session, motion):
        if row.state is HonourState.PROPOSED:
            _tell_unit(session, row, now)


def drop_proposals(session: Session, me: Actor, motion: Motion, now: datetime) -> None:
    """Delete what an annulled vote had proposed; the record notes each proposal as withdrawn."""
    for row in _list_made_by(session, motion):
        drop_proposal(session, me, row, now)


def drop_proposal(session: Session, me: Actor, row: HonourProposal, now: datetime) -> None:
    """Delete a proposal that never stood. The caller has checked the right."""
    if row.state is HonourState.PROPOSED:
        _record_state(session, me, row, HonourState.WITHDRAWN, now)
    session.delete(row)


def _list_made_by(session: Session, motion: Motion) -> Sequence[HonourProposal]:
    query = select(HonourProposal).filter_by(cluster_id=motion.cluster_id, motion_id=motion.id)
    return session.exec(query).all()


def _find_vote_seal(session: Session, row: HonourProposal) -> str:
    """Return the record's id of the proposal's vote; empty if there was no vote."""
    return get_ballot_id(session.get_one(Motion, row.motion_id)) if row.motion_id else ""


# -- what comes of it -------------------------------------------------------------------------


def forward_proposals(
    session: Session, me: Actor, cluster_id: int, year: int, on: date, now: datetime
) -> int:
    """Record that the dossier went to the standing body; return how many proposals went.

    Who: the cluster's head. When: it was not sent before, or something was proposed since. Does:
    marks the proposals as sent on that day, and tells the units. Refuses: NotForYou,
    NotYourCluster, DateInFuture, ApprovalOutdated, ResultProvisional.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    if on > get_local_date(now):
        raise DateInFuture(on)
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    refuse_outdated(session, find_period(session, cluster_id, year, PeriodCode.YEAR_END))
    require_final_year(session, cluster_id, year)
    announce_lapsing(session, me, (cluster_id, year), now)
    dossier.record_sent(session, me, cluster_id, year, on, now)
    rows = [
        proposal
        for proposal in list_proposals(session, cluster_id, year)
        if proposal.state is HonourState.PROPOSED
    ]
    for row in rows:
        row.decided_on = on
        _decide_proposal(session, me, row, HonourState.FORWARDED, now)
    return len(rows)


def undo_forwarding(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> None:
    """Undo the recorded sending of the dossier.

    Who: the cluster's head. When: no receipt is recorded. Does: returns its proposals to the
    proposed state and writes that into the record; a second time changes nothing. Refuses:
    NotForYou, NotYourCluster, DossierReceived.
    """
    if not dossier.undo_sent(session, me, cluster_id, year, now):
        return
    for row in list_proposals(session, cluster_id, year):
        if row.state is HonourState.FORWARDED:
            row.decided_on = None
            _record_state(session, me, row, HonourState.PROPOSED, now)
        elif row.state is HonourState.NOT_AWARDED:  # what was never sent was not refused either
            row.why = ""
            _decide_proposal(session, me, row, HonourState.PROPOSED, now)


def record_award(
    session: Session, me: Actor, proposal_id: int, decision: Decision, now: datetime
) -> None:
    """Record the number, day and issuer of the decision that awards the honour.

    Who: the cluster's head. When: the proposal is proposed, forwarded or awarded. Only from now on
    is the unit said to have received the honour. The same again changes nothing; another decision
    corrects the first, and the record keeps both. Refuses: NotForYou, NotYourCluster,
    HonourSettled, DecisionNeeded, DateInFuture, ResultProvisional.
    """
    row = load_proposal(session, me, proposal_id, Right.MANAGE, lock=True)
    recorded = (row.decision_no, row.decided_on, row.decided_by)
    if row.state is not HonourState.AWARDED:
        _require_live(row)
    elif recorded == (decision.number, decision.on, decision.issuer):
        return
    require_final_year(session, row.cluster_id, row.year)
    if not (decision.number.strip() and decision.issuer.strip()):
        raise DecisionNeeded
    if decision.on > get_local_date(now):
        raise DateInFuture(decision.on)
    announce_lapsing(session, me, (row.cluster_id, row.year), now)
    mistaken_no = row.decision_no
    row.decision_no = decision.number
    row.decided_on = decision.on
    row.decided_by = decision.issuer
    _record_state(session, me, row, HonourState.AWARDED, now)
    _tell_unit(session, row, now, corrects=mistaken_no)


def undo_award(session: Session, me: Actor, proposal_id: int, now: datetime) -> None:
    """Take back an award that was recorded by mistake; its proposal stands as it did before.

    Who: the cluster's head. When: her unit has recorded it, and no honour was voted on since. Does:
    tells the unit; the record keeps both entries. A proposal that is not awarded stays as it is.
    Refuses: NotForYou, NotYourCluster, HonourSettled.
    """
    row = load_proposal(session, me, proposal_id, Right.MANAGE, lock=True)
    if row.state is not HonourState.AWARDED:
        return
    if not may_undo_award(session, me, row):
        raise HonourSettled

    mistaken_no = row.decision_no
    row.decision_no = ""
    row.decided_by = ""
    row.decided_on = _find_forwarding_day(session, row)
    state = HonourState.FORWARDED if row.decided_on else HonourState.PROPOSED
    _record_state(session, me, row, state, now)
    _tell_unit(session, row, now, corrects=mistaken_no)


def _find_forwarding_day(session: Session, row: HonourProposal) -> date | None:
    """Find the day on which a proposal went out with the dossier; None if it is not in one."""
    sent = session.get(Dossier, (row.cluster_id, row.year))
    if sent is None:
        return None
    if row.at < sent.at:
        return sent.sent_on

    unit_code = map_unit_codes(session, [row.unit_id])[row.unit_id]
    query = select(Audit).filter_by(
        thing=f"honours:{row.cluster_id}:{row.year}", verb=f"honour-{HonourState.FORWARDED}"
    )
    for entry in session.exec(query.where(Audit.at >= row.at).order_by(col(Audit.id).desc())).all():
        if (entry.new["unit"], entry.new["code"]) == (unit_code, row.code):
            return date.fromisoformat(entry.new["on"])
    return None


def record_award_refusal(
    session: Session, me: Actor, proposal_id: int, why: str, now: datetime
) -> None:
    """Record that the unit is not given the honour.

    Who: the cluster's head. When: it has been sent. Does: keeps the reason, tells the unit. A
    second time changes nothing. Refuses: NotForYou, NotYourCluster, HonourSettled, ReasonNeeded,
    TextTooLong, ProposalNotSent.
    """
    row = load_proposal(session, me, proposal_id, Right.MANAGE, lock=True)
    if row.state is HonourState.PROPOSED:
        raise ProposalNotSent
    _end_proposal(session, me, proposal_id, why, HonourState.NOT_AWARDED, now)


def withdraw_proposal(
    session: Session,
    me: Actor,
    proposal_id: int,
    why: str,
    now: datetime,
    correction: VoteCorrection | None = None,
) -> None:
    """Withdraw a proposal, which frees its place in the quota.

    Screens call `taking_back.withdraw_honour`, whose `correction` says who has consented.

    Who: the cluster's head. When: it is proposed or sent, and nothing was decided. Does: keeps the
    reason, tells the unit. A second time changes nothing. Refuses: NotForYou, NotYourCluster,
    HonourSettled, ReasonNeeded, TextTooLong.
    """
    if row := _end_proposal(session, me, proposal_id, why, HonourState.WITHDRAWN, now):
        correction = correction or VoteCorrection(CorrectionKind.WITHDRAWN, now)
        _note_under_vote(session, me, row, replace(correction, why=row.why), now)


def end_replaced_proposal(
    session: Session, me: Actor | None, row: HonourProposal, why: str, now: datetime
) -> None:
    """Withdraw a proposal, sent or not, because a later vote has replaced its vote."""
    row.why = why
    row.decided_on = None
    _decide_proposal(session, me, row, HonourState.WITHDRAWN, now)


def _note_under_vote(
    session: Session,
    me: Actor | None,
    row: HonourProposal,
    correction: VoteCorrection,
    now: datetime,
) -> None:
    """Note the end of a proposal under its vote, if it had one that still stands."""
    motion = session.get(Motion, row.motion_id) if row.motion_id else None
    if motion is not None and not is_set_aside(motion):
        note_correction(session, me, motion, replace(correction, unit_id=row.unit_id), now)


def _end_proposal(
    session: Session, me: Actor, proposal_id: int, why: str, state: HonourState, now: datetime
) -> HonourProposal | None:
    """End a proposal and return it; None if it had ended in this way already."""
    row = load_proposal(session, me, proposal_id, Right.RUN, lock=True)
    if row.state is state:
        return None
    _require_live(row)
    row.why = require_reason(why, missing=WhyNeeded)
    row.decided_on = None
    _decide_proposal(session, me, row, state, now)
    return row


def _require_live(row: HonourProposal) -> None:
    if row.state not in LIVE:
        raise HonourSettled


def _decide_proposal(
    session: Session, me: Actor | None, row: HonourProposal, state: HonourState, now: datetime
) -> None:
    """Change the proposal's state, record that, and tell its unit."""
    _record_state(session, me, row, state, now)
    _tell_unit(session, row, now)


def _record_state(
    session: Session, me: Actor | None, row: HonourProposal, state: HonourState, now: datetime
) -> None:
    row.state = state
    facts = {
        "unit": map_unit_codes(session, [row.unit_id])[row.unit_id],
        "code": row.code,
        "state": state.value,
        "number": row.decision_no,
        "on": row.decided_on.isoformat() if row.decided_on else "",
        "issuer": row.decided_by,
        "why": row.why,
    }
    append_entry(session, row.cluster_id, row.year, "honour-decided", facts, now, me)
    note_honours(session, me, (row.cluster_id, row.year), f"honour-{state.value}", now, new=facts)


def _tell_unit(
    session: Session, row: HonourProposal, now: datetime, but: int = 0, corrects: str = ""
) -> None:
    """Queue a letter to the proposal's unit; it is worded from the state at sending time.

    `corrects` is the number of an awarding decision that was recorded wrongly.
    """
    joined = list_review_people(session, row.cluster_id, get_local_date(now), unit_id=row.unit_id)
    people = [person for person in joined if person != but]
    key = f"{row.id}:{row.state.value}:{now.isoformat()}"
    enqueue_letters(
        session,
        now,
        "honour",
        key,
        people,
        proposal=row.id,
        state=row.state.value,
        corrects=corrects,
    )


def note_honours(
    session: Session, me: Actor | None, key: tuple[int, int], verb: str, now: datetime, **facts: Any
) -> None:
    """Log a change to the honours of a (cluster id, year), and have their screens redrawn."""
    cluster_id, year = key
    log_action(session, me, cluster_id, f"honours:{cluster_id}:{year}", verb, now, **facts)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat if me else None)
