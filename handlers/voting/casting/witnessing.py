"""A unit's side of a show of hands: see what was entered, witness the list, dispute its hand."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting import witnessing_view as view
from handlers.voting.chair_screen.back_to_chair import get_meeting_to_return_to
from handlers.voting.chair_screen.chair_view import show_step
from handlers.voting.next_screen import find_chair_screen
from handlers.voting.outcome import results
from handlers.voting.outcome.results_letters import write_results_letter
from handlers.voting.wording.hands_words import NO_OPTION, list_reservations
from handlers.voting.wording.motion_words import format_title
from models.people.access import Right, list_own_unit_ids
from models.people.queries.members import list_member_units
from models.voting.actions import witnessing as act
from models.voting.actions.corrections.denied_hands import may_deny
from models.voting.actions.show_of_hands import TELL_AFTER
from models.voting.queries.hall.provisional_results import list_dependents
from models.voting.queries.hall.show_of_hands import OwnHand, list_own_hands
from models.voting.queries.hall.witnessing import (
    NOTICE,
    HandList,
    choose_to_ask,
    choose_to_witness,
    hash_hand_lists,
    list_hand_lists,
)
from models.voting.queries.motion import (
    list_session_motions,
    load_motion,
    load_session,
    may_in_session,
)
from models.voting.queries.outcome.results import load_result
from models.voting.queries.running.open_votes import (
    list_open_vote_progress,
    list_reachable_pending_voters,
)
from models.voting.refusals import HandsChanged, MinutesIssued, NoHandCounted
from models.voting.tables import Motion, MotionState


def _load_reader(turn: Turn, session_id: int) -> view.WitnessReader:
    cluster_id = load_session(turn.session, turn.me, session_id).cluster_id
    units = list_member_units(turn.session, cluster_id, turn.today)
    names = {unit.unit_id: unit.short_name for unit in units}
    own = list_own_unit_ids(turn.me, cluster_id)
    return view.WitnessReader(session_id, cluster_id, own, names)


def _list_own_hands(turn: Turn, reader: view.WitnessReader, state: MotionState) -> list[OwnHand]:
    return list_own_hands(turn.session, turn.me, reader.cluster_id, state, reader.session_id)


def _list_to_witness(turn: Turn, session_id: int) -> list[HandList]:
    return choose_to_witness(list_hand_lists(turn.session, session_id, turn.now), turn.me)


# -- the witness ----------------------------------------------------------------------------------


@on.show("hands.check")
def show_hands_to_witness(turn: Turn, session_id: int) -> Screen:
    """Show the hands that wait for a witness; if none do, how the reader's unit was entered."""
    reader = _load_reader(turn, session_id)
    lists = list_hand_lists(turn.session, session_id, turn.now)
    if own := choose_to_witness(lists, turn.me):
        return _render_request(turn, own, reader)
    waiting = [hand_list for hand_list in lists if hand_list.awaits_witness]
    counted = [hand_list for hand_list in lists if hand_list.is_counted]
    if counted and all(x.is_counted for x in waiting) and _is_head(turn, session_id):
        return view.render_provisional_lists(counted, reader, turn.now, turn.t)
    if waiting:
        return view.render_unwitnessed_hands(waiting, reader, turn.t)
    return show_own_hands(turn, session_id)


def _is_head(turn: Turn, session_id: int) -> bool:
    review = load_session(turn.session, turn.me, session_id)
    return may_in_session(turn.me, review, Right.RUN)


def _list_contestable(turn: Turn, lists: Sequence[HandList]) -> list[HandList]:
    return [x for x in lists if not x.is_counted or may_deny(turn.me, x)]


def _render_request(turn: Turn, lists: Sequence[HandList], reader: view.WitnessReader) -> Screen:
    contestable = _list_contestable(turn, lists)
    request = view.render_witness_request(lists, reader, turn.t, may_object=bool(contestable))
    if turn.by_zalo and len(lists) > 1:  # where asking which one is wrong would cost a message
        objections = view.list_objections(contestable, hash_hand_lists(lists), reader, turn.t)
        return replace(request, rows=(*request.rows, *objections))
    return request


@on.act("hands.ask")
def ask_for_confirmation(turn: Turn, session_id: int, step: str = "") -> Screen:
    """Ask the hall for one witness of all provisional results."""
    act.ask_to_confirm_results(turn.session, turn.me, session_id, turn.now)
    screen = _show_step(turn, session_id, step) or show_hands_to_witness(turn, session_id)
    receipt = turn.t("✅ A witness has been asked to confirm the show of hands.")
    return screen if turn.by_page else screen.with_notice(receipt)


@on.act("hands.final")
def finalize_without_witness(turn: Turn, session_id: int, step: str = "") -> Screen:
    """Make the provisional results final after nobody has confirmed them in time."""
    act.finalize_without_witness(turn.session, turn.me, session_id, turn.now)
    screen = _show_step(turn, session_id, step) or results.list_results(turn, session_id)
    return screen.with_notice(turn.t("The results are final, without a witness."))


def _show_step(turn: Turn, session_id: int, step: str) -> Screen | None:
    """Return the step of the chair's screen that a button stood on, if it stood on one."""
    meeting_id = get_meeting_to_return_to(turn)
    meeting_id = meeting_id or load_session(turn.session, turn.me, session_id).meeting_id
    if not (step and meeting_id):
        return None
    return show_step(turn, meeting_id, step).with_chat(unasked=True)


@on.act("hands.confirm", idempotent=True, coded=True)
def attest_hand_lists(turn: Turn, session_id: int, checksum: str) -> Screen:
    """Confirm the lists on screen, which makes their results final."""
    try:
        final = act.confirm_hands(
            turn.session, turn.installation.keys, turn.me, session_id, checksum, turn.now
        )
    except HandsChanged:
        return _show_changed(turn, session_id)
    screen = find_chair_screen(turn, session_id)
    if screen is None and len(final) > 1:
        return view.render_confirmed_results(len(final), _load_reader(turn, session_id), turn.t)
    screen = screen or results.show_result(turn, final[0])
    return screen.with_notice(turn.t("✅ Confirmed. The result is final."))


def _show_changed(turn: Turn, session_id: int) -> Screen:
    """Answer a press on lists that have changed, or that another witness was quicker to confirm."""
    notice = HandsChanged().describe(turn.t)
    if not list_hand_lists(turn.session, session_id, turn.now):
        notice = turn.t("There is nothing left for you to confirm.")
    return show_hands_to_witness(turn, session_id).with_chat(unasked=True).with_notice(notice)


@on.act("hands.object", idempotent=True)
def object_to_lists(turn: Turn, session_id: int, checksum: str, motion_id: int = 0) -> Screen:
    """Tell the chair that a list is wrong; of several, first ask which.

    If the list has a provisional result, ask before that is annulled.
    """
    reader = _load_reader(turn, session_id)
    lists = _list_to_witness(turn, session_id)
    meant = [
        x for x in lists if motion_id in (0, x.motion_id) and checksum == hash_hand_lists(lists)
    ]
    if len(meant) > 1:
        return view.ask_which_list(lists, reader, turn.t)
    if meant and meant[0].is_counted:
        titles = _list_dependent_titles(turn, meant[0].motion_id)
        return view.confirm_denial(meant[0], checksum, titles, reader, turn.t)
    try:
        act.object_to_hands(turn.session, turn.me, session_id, checksum, turn.now, motion_id)
    except HandsChanged:
        return _show_changed(turn, session_id)
    notice = turn.t("The chair has been notified. Please tell the meeting what is wrong.")
    return show_own_hands(turn, session_id).with_notice(notice)


def _list_dependent_titles(turn: Turn, motion_id: int) -> list[str]:
    dependents = list_dependents(turn.session, turn.session.get_one(Motion, motion_id))
    return [format_title(x.title, x.round, turn.t).unescape() for x in dependents]


@on.act("hands.deny")
def deny_list(turn: Turn, session_id: int, checksum: str, motion_id: int) -> Screen:
    """Annul a provisional result; then ask about the lists that remain."""
    try:
        act.deny_hands(turn.session, turn.me, session_id, checksum, motion_id, turn.now)
    except HandsChanged:
        return _show_changed(turn, session_id)
    return _show_after_denial(turn, session_id, motion_id)


def _show_after_denial(turn: Turn, session_id: int, motion_id: int) -> Screen:
    notice = turn.t("That result has been annulled. Please tell the meeting what was wrong.")
    if lists := _list_to_witness(turn, session_id):
        screen = _render_request(turn, lists, _load_reader(turn, session_id))
    else:
        screen = results.show_result(turn, motion_id)
    return screen.with_chat(unasked=True).with_notice(notice)


# -- the unit's own hands -------------------------------------------------------------------------


@on.show("hands.mine")
def show_own_hands(turn: Turn, session_id: int) -> Screen:
    """Show how the reader's unit stands in the open votes, or else how it was counted."""
    reader = _load_reader(turn, session_id)
    if hands := _list_own_hands(turn, reader, MotionState.OPEN):
        return view.render_entered_hands(hands, reader, turn.t)
    return show_counted_hands(turn, session_id)


@on.show("hands.counted")
def show_counted_hands(turn: Turn, session_id: int) -> Screen:
    """Show the hands that were counted for the reader's unit, each leading to its dispute."""
    reader = _load_reader(turn, session_id)
    hands = _list_own_hands(turn, reader, MotionState.CLOSED)
    disputable = {hand.motion.id for hand in hands if act.can_dispute(turn.session, hand.motion)}
    votes = [
        vote
        for vote in list_open_vote_progress(turn.session, reader.cluster_id, turn.now)
        if vote.session_id == session_id
    ]
    if not (hands or votes) and (latest := _show_latest_results(turn, session_id)):
        return latest
    voters = {
        unit.person_id
        for vote in votes
        for unit in list_reachable_pending_voters(turn.session, vote, turn.now)
    }
    return view.render_counted_hands(
        hands, disputable, reader, turn.t, can_vote=turn.me.person_id in voters
    )


def _show_latest_results(turn: Turn, session_id: int) -> Screen | None:
    ended = [
        motion for motion in list_session_motions(turn.session, session_id) if motion.closed_at
    ]
    last_opening = max((motion.opening for motion in ended), default=0)
    latest = [motion for motion in ended if motion.opening == last_opening]
    if len(latest) == 1:
        return results.show_result(turn, latest[0].id)
    return results.list_results(turn, session_id) if latest else None


@on.show("hands.disputing")
def confirm_dispute(
    turn: Turn, motion_id: int, unit_id: int, answer: str = NO_OPTION, page: PageNumber = 0
) -> Screen:
    """Ask before a dispute goes into the record."""
    motion = load_motion(turn.session, turn.me, motion_id)
    reader = _load_reader(turn, motion.session_id)
    hands = _list_own_hands(turn, reader, MotionState.CLOSED)
    hand = next(
        (own for own in hands if (own.motion.id, own.unit_id) == (motion_id, unit_id)), None
    )
    if hand is None:
        raise NoHandCounted
    if hand.is_disputed:
        return show_counted_hands(turn, motion.session_id)
    if not act.can_dispute(turn.session, motion):
        raise MinutesIssued
    if act.find_list_to_deny(turn.session, turn.me, motion, unit_id, turn.now):
        titles = _list_dependent_titles(turn, motion_id)
        return view.confirm_denying_own_hand(hand, titles, reader, turn.t)
    return view.confirm_dispute(hand, reader, turn.t, answer, page)


@on.act("hands.dispute")
def dispute_counted_hand(
    turn: Turn, motion_id: int, unit_id: int, answer: str = NO_OPTION
) -> Screen:
    """Record that the unit did not vote as its hand was counted, and how it says it voted."""
    real_answer = "" if answer == NO_OPTION else answer
    act.dispute_hand(turn.session, turn.me, motion_id, unit_id, turn.now, real_answer)
    motion = load_motion(turn.session, turn.me, motion_id)
    if motion.state is MotionState.VOID:
        return _show_after_denial(turn, motion.session_id, motion_id)
    notice = turn.t("✅ Your objection is in the record, and will be in the minutes.")
    return show_counted_hands(turn, motion.session_id).with_notice(notice)


# -- messages -------------------------------------------------------------------------------------


@on.letter("witness-asked")
def write_witness_request(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask for a witness; tell the unit's other people what is about to be counted for it."""
    reader = _load_reader(turn, params["agenda"])
    lists = list_hand_lists(turn.session, reader.session_id, turn.now)
    if own := choose_to_ask(lists, turn.me, turn.now):
        return view.convert_to_message(_render_request(turn, own, reader))
    if params.get("is_last"):  # the first message has told this reader the rest
        return None
    if hands := _list_own_hands(turn, reader, MotionState.OPEN):
        return view.convert_to_message(view.render_entered_hands(hands, reader, turn.t))
    waiting = {hand_list.motion_id for hand_list in lists if hand_list.awaits_witness}
    hands = [x for x in _list_own_hands(turn, reader, MotionState.CLOSED) if x.motion.id in waiting]
    return view.render_last_call(hands, reader, turn.t) if hands else None


@on.follow_up("witness-asked")
def update_witness_request(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite a sent request for a witness after its lists were withdrawn or counted."""
    reader = _load_reader(turn, params["agenda"])
    message = write_witness_request(turn, params) or view.render_settled_request(reader, turn.t)
    return view.add_void_hands(message, _list_own_hands(turn, reader, MotionState.VOID), turn.t)


@on.letter("hands-entered")
def write_entry_notice(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit of all its hands in open votes, unless a later message does."""
    reader = _load_reader(turn, params["agenda"])
    hands = _list_own_hands(turn, reader, MotionState.OPEN)
    at = datetime.fromisoformat(params["at"])
    soon = turn.now + TELL_AFTER + NOTICE
    # Else ever new entries in another vote could put this message off until a deadline has passed.
    is_urgent = any(
        hand.entered_at <= at and (hand.motion.closes_at or soon) < soon for hand in hands
    )
    if not hands or (max(hand.entered_at for hand in hands) > at and not is_urgent):
        return None
    lists = list_hand_lists(turn.session, reader.session_id, turn.now)
    # The request for a witness has told everybody but the head who made it.
    announced = {
        hand_list.motion_id
        for hand_list in lists
        if hand_list.awaits_witness and hand_list.asked_by != turn.me.person_id
    }
    if {hand.motion.id for hand in hands} <= announced:
        return None
    return view.convert_to_message(view.render_entered_hands(hands, reader, turn.t))


@on.letter("hands-counted", urgency="result")
def write_counted_hands(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce results to a unit that was counted by hand, beginning with how."""
    reader = _load_reader(turn, params["agenda"])
    hands = _list_own_hands(turn, reader, MotionState.CLOSED)
    hands = [hand for hand in hands if hand.motion.opening == params["opening"]]
    if any(hand.entered_by != turn.me.person_id for hand in hands):
        # The receipt for her own count does not say what somebody else has entered for her.
        params = {**params, "is_own": False}
    message = write_results_letter(turn, params)
    if not (message and hands):
        return message
    return view.add_own_hands(message, hands, reader, turn.t, by_zalo=turn.by_zalo)


@on.follow_up("hands-counted")
def update_counted_hands(turn: Turn, params: Mapping[str, Any], _told: object) -> Screen | None:
    """Rewrite sent results that are no longer provisional; an annulled one still names the hand."""
    hands = _list_own_hands(turn, _load_reader(turn, params["agenda"]), MotionState.VOID)
    hands = [hand for hand in hands if hand.motion.opening == params["opening"]]
    message = write_counted_hands(turn, params)
    return view.add_void_hands(message, hands, turn.t) if message else None


@on.letter("hand-disputed")
def write_hand_dispute_notice(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell those who ran a vote that a unit disputes its hand."""
    result = load_result(turn.session, turn.me, params["motion"])
    return view.render_dispute_notice(result, list_reservations(result, turn.t), turn.t)
