"""Cancel an open vote, such as one that was opened by mistake."""

from dataclasses import replace

from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from handlers.voting.next_screen import follow_vote
from handlers.voting.open_votes.opening import preview_drafts
from handlers.voting.progress import extend_or_end_view
from handlers.voting.wording.motion_words import as_links, format_title
from models.people.access import Right
from models.people.queries.consent import needs_second_office
from models.shared.refusals import ReasonNeeded, UnknownButton
from models.shared.text import require_reason
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.actions.open_votes import WHY_AT_MOST
from models.voting.actions.opening import repeat_motion
from models.voting.queries.mending.corrections import is_outcome_foreseeable
from models.voting.queries.motion import list_session_motions, load_motion
from models.voting.queries.rolls.latecomers import list_latecomers
from models.voting.queries.running.open_votes import load_vote_board
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion, MotionState


def _find_open_vote(turn: Turn, motion_id: int) -> Motion | None:
    """Return the vote, or None unless it is open. Refuse anybody but the head."""
    motion = load_motion(turn.session, turn.me, motion_id, Right.RUN)
    return motion if motion.state is MotionState.OPEN else None


def _list_opened_with(turn: Turn, motion: Motion) -> list[Motion]:
    """List the votes that were opened together with this one and still run, itself included."""
    motions = list_session_motions(turn.session, motion.session_id)
    return [x for x in motions if x.opening == motion.opening and x.state is MotionState.OPEN]


def _read_reason(turn: Turn, motion_id: int) -> str:
    """Return the reason that the card keeps, if it is about this vote."""
    return turn.get_kept_text("why") if turn.kept.get("void") == motion_id else ""


def _ask_reason(turn: Turn, motion_id: int) -> Screen:
    return extend_or_end_view.ask_void_reason(
        load_vote_board(turn.session, turn.me, motion_id, turn.now), turn.t
    )


@on.show("voting.voiding", holds=describe_kept_text("why"))
def ask_void_reason(
    turn: Turn, motion_id: int, was_mistake: bool = False, late_unit_id: int = 0
) -> Screen:
    """Ask why a vote is to be cancelled; once that is known, show what follows.

    `late_unit_id` names a unit whose person in the room has no ballot, which is the reason.
    """
    motion = _find_open_vote(turn, motion_id)
    if motion is None:
        return follow_vote(turn, motion_id)
    reason = _read_reason(turn, motion_id)
    t = in_cluster_language(turn, motion.cluster_id).t
    if was_mistake and not reason:
        reason = t("The vote was opened by mistake").unescape()
    if late_unit_id and not reason:
        latecomers = list_latecomers(turn.session, turn.me, motion.cluster_id, turn.now)
        if unit := next((x.unit_name for x in latecomers if x.unit_id == late_unit_id), ""):
            reason = t("To be opened again, so that %(unit)s can vote", unit=unit).unescape()
            turn = replace(turn, kept={"reopens": motion_id})
    return _preview_cancelling(turn, motion, reason) if reason else _ask_reason(turn, motion_id)


@on.text("voting.why", kind=ForOthers(draft="why"))
def take_void_reason(turn: Turn, motion_id: int) -> Screen:
    """Show what cancelling the vote with the typed reason would do."""
    motion = _find_open_vote(turn, motion_id)
    if motion is None:
        return follow_vote(turn, motion_id)
    try:
        reason = require_reason(" ".join(turn.text.split()), WHY_AT_MOST)
    except ReasonNeeded:
        notice = turn.t("⚠️ Please give the reason in words: all units will see it.")
        return _ask_reason(turn, motion_id).with_notice(notice)
    return _preview_cancelling(turn, motion, reason)


def _preview_cancelling(turn: Turn, motion: Motion, reason: str) -> Screen:
    t = turn.t
    together = len(_list_opened_with(turn, motion))
    needs_consent = is_outcome_foreseeable(turn.session, motion) and needs_second_office(
        turn.session, turn.me, motion.cluster_id
    )
    consent_note = (
        t("So many units have voted that another unit must confirm this") if needs_consent else None
    )
    outcome_note = (
        t("Voting continues until this is confirmed.")
        if needs_consent
        else t("This cannot be undone: you would have to open a new vote.")
    )
    correction = Correction(
        section=t("Cancel the vote"),
        change=format_title(motion.title, motion.round, t),
        reason=reason,
        consequences=[
            consent_note,
            t("Votes already cast are not counted, and sealed ballots stay unopened"),
            t("All units are notified, and the minutes give the reason"),
        ],
        stays=outcome_note,
    )
    label = t("Cancel and ask for confirmation") if needs_consent else t("Cancel the vote")
    cancel_all = button(
        t("Cancel all %(count)s votes", count=together), "voting.void", motion.id, 1
    )
    return preview_correction(
        correction,
        button(label, "voting.void", motion.id),
        pack("voting.follow", motion.id),
        t,
        other_rows=as_links(cancel_all if together > 1 else None),
        route=pack("voting.voiding", motion.id),
        asks=pack("voting.why", motion.id),
        kept={"void": motion.id, "why": reason, "reopens": turn.kept.get("reopens", 0)},
    )


@on.act("voting.void")
def void_vote(turn: Turn, motion_id: int, with_others: bool = False) -> Screen:
    """Cancel the vote with the reason on screen, or ask for the consent that this needs."""
    motion = _find_open_vote(turn, motion_id)
    if motion is None:  # a second press
        return follow_vote(turn, motion_id)
    reason = _read_reason(turn, motion_id)
    if not reason:
        raise UnknownButton
    motions = _list_opened_with(turn, motion) if with_others else [motion]
    cancel_votes(turn.session, turn.me, [vote.id for vote in motions], reason, turn.now)
    if turn.kept.get("reopens") == motion_id and motion.kind is MotionKind.QUICK:
        # The chair's screen offers the programme's votes again, but goes on after a quick one.
        draft_id = repeat_motion(turn.session, turn.me, motion_id, turn.now)
        return preview_drafts(turn, motion.session_id, draft_id)
    return follow_vote(turn, motion_id)
