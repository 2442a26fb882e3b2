"""One proposal for an honour, what came of it, and a unit's history."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.honours import honours_view as view
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from handlers.voting.result_screens.revote_buttons import offer_revote
from models.honours.actions import honours as act
from models.honours.queries.doubtful_honours import find_present_rank
from models.honours.queries.honours import (
    ProposedHonour,
    build_proposal_state,
    list_unit_history,
    load_proposal,
    load_unit_name,
)
from models.honours.queries.undoable_awards import may_undo_award
from models.honours.tables import HonourProposal
from models.people import access
from models.people.access import Actor, Right, holds_right
from models.people.queries.consent import needs_second_office
from models.scoring.queries.period import find_period
from models.scoring.rules.evidence import parse_decision
from models.scoring.tables import PeriodCode
from models.shared.refusals import WhyNeeded
from models.shared.text import require_reason
from models.voting.actions.corrections.cancelling import withdraw_honour
from models.voting.tables import Motion

# -- one proposal -----------------------------------------------------------------------------


def _load_proposal(turn: Turn, proposal_id: int, right: Right | None = None) -> ProposedHonour:
    row = load_proposal(turn.session, turn.me, proposal_id, right)
    return _read_proposal(turn, row)


def _read_proposal(turn: Turn, row: HonourProposal) -> ProposedHonour:
    """Return a proposal with the rank that its unit has today."""
    proposal = build_proposal_state(turn.session, row, turn.today)
    return replace(proposal, rank=find_present_rank(turn.session, row))


@on.show("honours.proposal")
def show_proposal(turn: Turn, proposal_id: int) -> Screen:
    """Show a proposal and its outcome."""
    row = load_proposal(turn.session, turn.me, proposal_id)
    proposal = _read_proposal(turn, row)
    may_run = holds_right(turn.me, proposal.cluster_id, Right.RUN, proposal.year)
    motion = turn.session.get(Motion, proposal.vote.motion_id) if proposal.vote else None
    return view.render_proposal(
        proposal,
        turn.t,
        may_run=may_run,
        revote=offer_revote(turn, motion),
        may_undo=may_run and may_undo_award(turn.session, turn.me, row),
    )


@on.show("honours.decision")
def ask_award_decision_reference(turn: Turn, proposal_id: int) -> Screen:
    """Ask by which decision the honour was awarded."""
    return view.ask_award_decision_reference(_load_proposal(turn, proposal_id, Right.RUN), turn.t)


def _read_back_decision(turn: Turn, proposal_id: int, text: str) -> Screen:
    decision = parse_decision(text, turn.today)
    proposal = _load_proposal(turn, proposal_id, Right.RUN)
    day = turn.t.date(decision.on)
    return view.confirm_decision(proposal, decision.number, day, decision.issuer, turn.t)


@on.text("honours.decided", kind=ForOthers())
def take_typed_decision(turn: Turn, proposal_id: int) -> Screen:
    """Read the typed decision back; the next press records it."""
    return _read_back_decision(turn, proposal_id, turn.text)


@on.show("honours.deciding", holds=describe_kept_text("decision"))
def confirm_decision(turn: Turn, proposal_id: int) -> Screen:
    """Read back the decision that the screen keeps, or ask for one."""
    text = turn.get_kept_text("decision")
    return (
        _read_back_decision(turn, proposal_id, text)
        if text
        else ask_award_decision_reference(turn, proposal_id)
    )


@on.act("honours.award")
def record_award(turn: Turn, proposal_id: int) -> Screen:
    """Record that the honour was awarded by the decision on screen."""
    text = turn.get_kept_text("decision")
    if not text:  # a second press: the first one has recorded it
        return show_proposal(turn, proposal_id)
    act.record_award(turn.session, turn.me, proposal_id, parse_decision(text, turn.today), turn.now)
    notice = turn.t("✅ The decision has been recorded.")
    return show_proposal(turn, proposal_id).with_notice(notice)


@on.show("honours.undoing")
def preview_award_undoing(turn: Turn, proposal_id: int) -> Screen:
    """Show what taking back a recorded award would do."""
    row = load_proposal(turn.session, turn.me, proposal_id, Right.MANAGE)
    if not may_undo_award(turn.session, turn.me, row):
        return show_proposal(turn, proposal_id)
    return view.preview_award_undoing(_read_proposal(turn, row), turn.t)


@on.act("honours.undo")
def undo_award(turn: Turn, proposal_id: int) -> Screen:
    """Take back an award that was recorded by mistake."""
    act.undo_award(turn.session, turn.me, proposal_id, turn.now)
    notice = turn.t("✅ Recorded. The unit is being told.")
    return show_proposal(turn, proposal_id).with_notice(notice)


@on.show("honours.refused")
def ask_rejection_reason(turn: Turn, proposal_id: int) -> Screen:
    """Ask why the honour was not awarded."""
    return view.ask_rejection_reason(_load_proposal(turn, proposal_id, Right.RUN), turn.t)


@on.show("honours.back", holds=describe_kept_text("why"))
def ask_withdrawal_reason(turn: Turn, proposal_id: int) -> Screen:
    """Ask why the proposal is withdrawn, or show the reason that the screen keeps."""
    reason = turn.get_kept_text("why") if turn.kept.get("withdraw") == proposal_id else ""
    if reason:
        return _preview_withdrawal(turn, proposal_id, reason)
    return view.ask_withdrawal_reason(_load_proposal(turn, proposal_id, Right.RUN), turn.t)


def _preview_withdrawal(turn: Turn, proposal_id: int, reason: str) -> Screen:
    row = load_proposal(turn.session, turn.me, proposal_id, Right.RUN)
    if row.state not in act.LIVE:
        return show_proposal(turn, proposal_id)
    needs_consent = bool(row.motion_id) and needs_second_office(
        turn.session, turn.me, row.cluster_id
    )
    proposal = _read_proposal(turn, row)
    return view.preview_withdrawal(proposal, reason, turn.t, needs_consent=needs_consent)


@on.text("honours.not_awarded", kind=ForOthers())
def record_rejection(turn: Turn, proposal_id: int) -> Screen:
    """Record that the honour was not awarded, with the typed reason."""
    act.record_award_refusal(turn.session, turn.me, proposal_id, turn.text, turn.now)
    notice = turn.t("✅ Recorded. The unit is being told.")
    return show_proposal(turn, proposal_id).with_notice(notice)


@on.text("honours.withdrawn", kind=ForOthers(draft="why"))
def take_withdrawal_reason(turn: Turn, proposal_id: int) -> Screen:
    """Show what withdrawing the proposal with the typed reason would do."""
    load_proposal(turn.session, turn.me, proposal_id, Right.RUN)
    return _preview_withdrawal(turn, proposal_id, require_reason(turn.text, missing=WhyNeeded))


@on.act("honours.withdraw")
def withdraw_proposal(turn: Turn, proposal_id: int) -> Screen:
    """Withdraw the proposal with the reason on screen, or ask for the consent that this needs."""
    if turn.kept.get("withdraw") != proposal_id:  # a second press
        return show_proposal(turn, proposal_id)
    withdraw_honour(turn.session, turn.me, proposal_id, turn.get_kept_text("why"), turn.now)
    notice = turn.t("✅ Recorded. The unit is being told.")
    return show_proposal(turn, proposal_id).with_notice(notice)


# -- history and letters ----------------------------------------------------------------------


@on.show("honours.unit")
def show_unit_history(turn: Turn, unit_id: int, page: PageNumber = 0) -> Screen:
    """List the honours that a unit was proposed for over the years."""
    name = load_unit_name(turn.session, turn.me, unit_id, turn.today)
    rows = list_unit_history(turn.session, turn.me, unit_id, turn.today)
    return view.render_history(name, unit_id, rows, page, turn.t)


@on.letter("honour", daytime=True)
def write_honour_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit the state of its proposal, unless that has changed since."""
    me = _add_former_seat(turn, params["proposal"])
    row = load_proposal(turn.session, me, params["proposal"])
    if row.state != params["state"]:
        return None
    state = _read_proposal(turn, row)
    cluster_name = access.get_seat(me, row.cluster_id).cluster_name
    has_left = all(seat.cluster_id != row.cluster_id for seat in turn.me.seats)
    return view.render_honour_letter(
        state, cluster_name, turn.t, has_left=has_left, corrects=params.get("corrects", "")
    )


def _add_former_seat(turn: Turn, proposal_id: int) -> Actor:
    """Return the reader with the seat that her unit has kept in the review of a proposal's year."""
    row = turn.session.get(HonourProposal, proposal_id)
    period = row and find_period(turn.session, row.cluster_id, row.year, PeriodCode.YEAR_END)
    return turn.me.add_period_seats(period.id) if period else turn.me


@on.letter("honours-added", daytime=True)
def write_added_honours_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit of the others' proposals that no vote has passed; its own has its own letter."""
    rows = [
        load_proposal(turn.session, turn.me, proposal_id) for proposal_id in params["proposals"]
    ]
    own = access.list_own_unit_ids(turn.me, rows[0].cluster_id)
    proposals = [
        _read_proposal(turn, row)
        for row in rows
        if row.state in act.LIVE and row.unit_id not in own
    ]
    return view.render_added_honours_letter(proposals, turn.t) if proposals else None
