"""The routes and letters of a write-up that has been sent: its state, and the units' answers."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.meetings.outcome_view import offer_write_up
from handlers.record.record_view import describe_checkpoint
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose
from handlers.toolkit.steering import states_objection, strip_objection_opening
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from handlers.voting.result_screens import write_up_view as view
from handlers.voting.wording.write_up_recorder import make_recorder
from models.meetings.queries.meeting import load_meeting, may_in_meeting
from models.meetings.queries.past_meeting import (
    Occasion,
    find_occasion_meeting,
    identify_occasion,
    may_write_up,
)
from models.meetings.tables import Meeting
from models.people.access import Right, get_seat, load_row
from models.record.queries import ChainHead, find_chain_head, read_checkpoint
from models.shared.refusals import UnknownButton
from models.shared.text import require_reason
from models.voting.actions.write_up.answering import confirm_write_up, object_to_write_up
from models.voting.actions.write_up.half_finished import confirm_half_finished
from models.voting.actions.write_up.letters import NEWS, SENT
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.queries.write_up import (
    OUTCOME_JSON,
    SentWriteUp,
    find_write_up,
    has_lapsed,
    is_awaited,
    list_answering_units,
    list_own_losses,
    read_version,
)
from models.voting.refusals import CorrectionTooLate, NothingToConfirm, WriteUpReplaced
from models.voting.rules.motion import VotingForm
from models.voting.rules.write_up_outcome import Outcome
from models.voting.tables import MotionState, WriteUpState, WriteUpVersion

Params = Mapping[str, Any]


def _load_version(turn: Turn, version_id: int) -> SentWriteUp:
    return read_version(turn.session, load_row(turn.session, turn.me, WriteUpVersion, version_id))


def _find_checkpoint(turn: Turn, sent: SentWriteUp) -> ChainHead | None:
    if sent.state is not WriteUpState.APPLIED:
        return None
    return find_chain_head(turn.session, sent.occasion.cluster_id, sent.occasion.year)


def _is_writer(turn: Turn, sent: SentWriteUp) -> bool:
    """Say whether the reader has sent a version, or leads its year for the same unit."""
    is_of_other_unit = bool(list_answering_units(turn.session, turn.me, sent))
    is_leading = may_write_up(turn.me, sent.occasion) and not is_of_other_unit
    return is_leading or sent.by == turn.me.person_id


def _finish_screen(turn: Turn, screen: Screen, occasion: Occasion) -> Screen:
    rows = (*screen.rows, make_home_row(turn.t))
    return replace(screen, rows=rows, route=pack("writeup.sent", *occasion))


@on.show("writeup.sent")
def show_write_up(turn: Turn, occasion: Occasion) -> Screen:
    """Show the head how her write-up stands, and anybody else what it says."""
    get_seat(turn.me, occasion.cluster_id)
    if sent := find_write_up(turn.session, occasion):
        render = view.render_state if _is_writer(turn, sent) else view.render_notice
        screen = render(turn, sent, _find_checkpoint(turn, sent))
    elif meeting := find_occasion_meeting(turn.session, occasion):
        screen = _render_meeting(turn, load_meeting(turn.session, turn.me, meeting.id), None)
    else:
        raise UnknownButton
    return _finish_screen(turn, screen, occasion)


# -- a unit's answer ------------------------------------------------------------------------------


@on.act("writeup.right", idempotent=True, coded=True)
def confirm_version(turn: Turn, version_id: int) -> Screen:
    """Confirm the version that the message has shown."""
    occasion = _load_version(turn, version_id).occasion
    try:
        confirm_write_up(make_recorder(turn, occasion), version_id)
    except (WriteUpReplaced, NothingToConfirm, CorrectionTooLate) as refusal:  # nothing is written
        screen = show_write_up(turn, occasion).with_chat(unasked=True)
        return screen.with_notice(refusal.describe(turn.t))

    sent = _load_version(turn, version_id)
    receipt = view.render_receipt(turn, sent, _find_checkpoint(turn, sent))
    screen = replace(_finish_screen(turn, receipt, sent.occasion), is_dialog=True)
    return screen.with_notice(turn.t("✅ Confirmed. Thank you."))


@on.show("writeup.wrong", takes_reply="objection")
def ask_objection(turn: Turn, version_id: int) -> Screen:
    """Ask what is wrong in a version; show its successor if it has been replaced."""
    sent = _load_version(turn, version_id)
    if sent.state is WriteUpState.REPLACED:
        return show_write_up(turn, sent.occasion).with_notice(WriteUpReplaced().describe(turn.t))
    return view.ask_objection(sent, turn.t)


@on.text("writeup.why", kind=ForOthers(claims=states_objection))
def preview_objection(turn: Turn, version_id: int) -> Screen:
    """Show the typed objection for confirmation."""
    why = require_reason(strip_objection_opening(turn.text))
    return view.confirm_objection(_load_version(turn, version_id), why, turn.t)


@on.show("writeup.objection", holds=describe_kept_text(view.OBJECTION))
def redraw_objection(turn: Turn, version_id: int) -> Screen:
    """Show the unsent objection again, or ask for one."""
    why = turn.get_kept_text(view.OBJECTION)
    if not why:
        return ask_objection(turn, version_id)
    return view.confirm_objection(_load_version(turn, version_id), why, turn.t)


@on.act("writeup.object")
def send_objection(turn: Turn, version_id: int) -> Screen:
    """Send the previewed objection to the head."""
    occasion = _load_version(turn, version_id).occasion
    why = turn.get_kept_text(view.OBJECTION)
    if not why:  # a second press
        return show_write_up(turn, occasion)
    object_to_write_up(turn.session, turn.me, version_id, why, turn.now)
    receipt = view.render_receipt(turn, _load_version(turn, version_id), None)
    screen = replace(_finish_screen(turn, receipt, occasion), is_dialog=True)
    return screen.with_notice(turn.t("✅ Your objection has been sent to the head."))


# -- letters --------------------------------------------------------------------------------------


def find_earlier_outcome(turn: Turn, params: Params) -> Outcome | None:
    """Return the outcome of the version with which a message compares its own, if there is one."""
    if "since" not in params:
        return None
    earlier = turn.session.get_one(WriteUpVersion, params["since"])
    return OUTCOME_JSON.validate_python(earlier.outcome)


@on.letter(SENT, daytime=True)
def write_notice(turn: Turn, params: Params) -> Screen | None:
    """Tell a unit what the head has told of a meeting, and ask whether that is right."""
    sent = _load_version(turn, params["version"])
    if sent.state is WriteUpState.REPLACED or has_lapsed(turn.session, sent):
        return None
    if params.get("is_reminder") and not is_awaited(turn.session, turn.me, sent, turn.now):
        return None
    return update_notice(turn, params, None)


@on.follow_up(SENT)
def update_notice(turn: Turn, params: Params, _told: object) -> Screen:
    """Rewrite a unit's message, so that it asks only for what is still to be confirmed."""
    sent = _load_version(turn, params["version"])
    before = find_earlier_outcome(turn, params)
    return view.render_notice(turn, sent, read_checkpoint(params), before)


@on.letter(NEWS, daytime=True)
def write_news(turn: Turn, params: Params) -> Screen | None:
    """Tell the head, and who has confirmed, what has become of a version, while that holds."""
    sent = _load_version(turn, params["version"])
    tells_loss = sent.by != turn.me.person_id and list_own_losses(turn.session, turn.me, sent)
    if sent.state != params["state"] and not tells_loss:
        return None
    return update_news(turn, params, None)


@on.follow_up(NEWS)
def update_news(turn: Turn, params: Params, _told: object) -> Screen:
    """Rewrite such a message, so that it says how its version stands now."""
    sent = _load_version(turn, params["version"])
    render = view.render_state if sent.by == turn.me.person_id else view.render_receipt
    return render(turn, sent, read_checkpoint(params))


# -- a meeting without a stored version: held live, or written up by release 0.10.0 ---------------


@on.show("writeup.news")
def show_meeting(turn: Turn, meeting_id: int) -> Screen:
    """Answer a button of release 0.10.0 with the meeting as it stands."""
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    return show_write_up(turn, identify_occasion(meeting))


@on.act("writeup.confirm", idempotent=True, coded=True)
def confirm_entered_hands(turn: Turn, meeting_id: int, stamp: str) -> Screen:
    """Witness the hands of a letter of release 0.10.0, or lead to the ordinary screens."""
    is_done = confirm_half_finished(
        turn.session, turn.installation.keys, turn.me, meeting_id, stamp, turn.now
    )
    screen = show_meeting(turn, meeting_id)
    return screen.with_notice(turn.t("✅ Confirmed. Thank you.")) if is_done else screen


@on.letter("written-up", "write-up-closed", "write-up-waits", daytime=True)
def write_meeting_letter(turn: Turn, params: Params) -> Screen:
    """Write a letter that release 0.10.0 has queued."""
    meeting = load_meeting(turn.session, turn.me, params["meeting"])
    return _render_meeting(turn, meeting, read_checkpoint(params))


def _render_meeting(turn: Turn, meeting: Meeting, checkpoint: ChainHead | None) -> Screen:
    """Lead to the ordinary screens of a meeting's votes, and the head to what is left."""
    t = turn.t
    buttons = _list_vote_buttons(turn, meeting)
    if may_in_meeting(turn.me, meeting, Right.MANAGE):
        papers = button(t("Get the minutes"), "chair.papers", meeting.id, style="primary")
        rest = offer_write_up(identify_occasion(meeting), t)
        buttons.insert(0, papers if meeting.closed_at else rest)
    status = Status(t("Not everything is finished"), "waiting")
    layout = Layout(
        meeting.title,
        status=Status(t("Meeting closed"), "good") if meeting.closed_at else status,
        footnote=describe_checkpoint(checkpoint, turn.today, t),
    )
    return compose(layout, make_rows(*buttons))


def _list_vote_buttons(turn: Turn, meeting: Meeting) -> list[Button]:
    t = turn.t
    buttons: dict[str, Button] = {}
    for motion in list_motions(turn.session, meeting_id=meeting.id):
        is_open = motion.state is MotionState.OPEN
        if is_open and motion.form is VotingForm.PAPER:
            offered = button(t("Paper ballot count"), "tellers.show", motion.id)
        elif is_open or is_provisional(turn.session, motion.id):
            offered = button(t("See the hands to be witnessed"), "hands.check", motion.session_id)
        elif motion.closed_at:
            offered = button(t("See the results"), "results.list", motion.session_id)
        else:
            continue
        buttons.setdefault(offered.label, offered)
    return [*buttons.values()]
