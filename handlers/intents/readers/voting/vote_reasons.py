"""Turn the reason for a named vote into an objection, or into a message to the head."""

from dataclasses import replace

from handlers.home.concerned_seat import select_seat
from handlers.intents.commands.confirmation import render_command
from handlers.intents.commands.slot_filling import draft_objection
from handlers.intents.conversation_keys import hash_typed_text
from handlers.intents.facts import Facts
from handlers.intents.question_to_head import say_if_deputy_reads
from handlers.scoring.score_table.ranking import show_own_result
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.formatting import quote
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, describe_text
from handlers.voting.ballot_screens.vote_list_and_receipt_view import format_ballot_choice
from handlers.voting.casting.ballot import show_ballot
from handlers.voting.casting.dissent import (
    UnsentReason,
    find_period_to_object_to,
    keep_reason,
    load_reason,
    name_sending_reason,
)
from models.people.actions.questions_to_head import ask_head
from models.people.refusals import NotForYou
from models.shared.refusals import StaleCard
from models.shared.text import clean_lines
from models.voting.queries.running.ballot import BallotState, RollLine, Vote, load_ballot

_CITED_LENGTH = 120


def _load_named_vote(turn: Turn, motion_id: int, unit_id: int) -> Vote:
    """Load a named vote that the reader has cast. Raises NotForYou for any other."""
    state = load_ballot(turn.session, turn.me, motion_id, turn.now)
    line = state.get_line(unit_id)
    if state.secret or not (line.mine and line.voted):
        raise NotForYou
    return state, line


@on.show("ask.objection")
def begin_objection(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Read back an objection to the voted table, and ask for the item or reason that it lacks."""
    state, _ = _load_named_vote(turn, motion_id, unit_id)
    period = find_period_to_object_to(turn, state)
    if period is None:
        notice = turn.t("Objections to this table are no longer taken.")
        return show_reason(turn, motion_id, unit_id).with_notice(notice)

    # A typed objection is about the latest period of the selected seat.
    facts = Facts(select_seat(turn, state.cluster_id, unit_id))
    if facts.latest is None or facts.latest.id != period.id:
        return show_own_result(turn, period.id)

    reason = load_reason(turn, motion_id, unit_id)
    return render_command(facts, draft_objection(facts, reason.text))


def _describe_reason(turn: Turn, motion_id: int, unit_id: int) -> UnsavedInput | None:
    return describe_text(load_reason(turn, motion_id, unit_id).text, turn.t)


@on.show("ask.reason", holds=_describe_reason)
def show_reason(turn: Turn, motion_id: int, unit_id: int, _state: str = "") -> Screen:
    """Ask for the reason for a vote, or read back the one that came with it."""
    return _render_reason(turn, load_reason(turn, motion_id, unit_id))


def _read_draft(turn: Turn, motion_id: int, unit_id: int) -> str:
    return load_reason(turn, motion_id, unit_id).text


@on.text("ask.reason_typed", kind=OwnDraft(_read_draft, takes_questions=True))
def preview_reason(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Read the typed reason back; the next button sends it."""
    return _render_reason(turn, UnsentReason(motion_id, unit_id, clean_lines(turn.text)))


def _render_reason(turn: Turn, reason: UnsentReason) -> Screen:
    t = turn.t
    vote = (reason.motion_id, reason.unit_id)
    state, line = _load_named_vote(turn, *vote)
    layout = Layout(
        name_sending_reason(turn, state), context=state.title, question=t("What is the reason?")
    )
    rows = [make_back_row(t, "ballot.show", *vote)]
    if reason.text:
        message = _write_message(turn, state, line, reason.text)
        body = join_lines(quote(message), say_if_deputy_reads(turn, state.cluster_id))
        layout = Layout(layout.title, body=body, question=t("Send this, or type it anew."))
        digest = hash_typed_text(message)
        send = button(t("Send the reason"), "ask.send_reason", *vote, digest, style="primary")
        rows.insert(0, (send,))

    asks = pack("ask.reason_typed", *vote)
    # With a route of its own, a waiting reason does not answer the button below a changed vote.
    route = pack("ask.reason", *vote, "draft") if reason.text else pack("ask.reason", *vote)
    screen = compose(layout, tuple(rows), route=route, asks=asks)
    return keep_reason(screen, reason)


def _write_message(turn: Turn, state: BallotState, line: RollLine, reason: str) -> str:
    """Put the vote before its reason, so that the head knows what it is about."""
    choices = format_ballot_choice(state, line.marks or (), turn.t).replace("\n", ", ")
    message = turn.t(
        "We voted “%(choice)s” on “%(title)s”. Reason: %(reason)s",
        choice=to_plain_text(choices, _CITED_LENGTH),
        title=to_plain_text(state.title, _CITED_LENGTH),
        reason=reason,
    )
    return message.unescape()


@on.act("ask.send_reason")
def send_reason(turn: Turn, motion_id: int, unit_id: int, digest: str) -> Screen:
    """Send the reason that was read back, and return to the vote's receipt."""
    state, line = _load_named_vote(turn, motion_id, unit_id)
    reason = load_reason(turn, motion_id, unit_id)
    message = _write_message(turn, state, line, reason.text)
    if not reason.text or hash_typed_text(message) != digest:
        raise StaleCard

    turn = select_seat(turn, state.cluster_id, unit_id)
    ask_head(turn.session, turn.me, state.cluster_id, message, turn.now, is_remark=True)

    receipt = show_ballot(replace(turn, kept={}), motion_id, unit_id)
    done = pack("ask.reason", motion_id, unit_id)
    rows = tuple(row for row in receipt.rows if row[0].to != done)
    return replace(receipt, rows=rows).with_notice(turn.t("✅ Your reason has been sent."))
