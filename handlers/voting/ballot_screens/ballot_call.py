"""A ballot inside another message: the call to a vote of one question, and the head's card."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.layouts import join_with_dots
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
)
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens import choice_view
from handlers.voting.ballot_screens import vote_list_and_receipt_view as view
from handlers.voting.ballot_screens.choice import BallotPaper, list_pick_choices
from handlers.voting.wording.motion_words import extend_letter
from models.shared.messaging_tables import Card
from models.voting.queries.running.ballot import BallotState, RollLine


def render_call(turn: Turn, state: BallotState, heading: str) -> Screen:
    """Ask a voter one question, with its choices if a tap casts them."""
    t = turn.t
    if all(line.voted for line in state.mine):
        return _render_answered_call(turn, state)
    layout = replace(
        view.describe_ballot(state, state.mine[0], t),
        kind="card",
        context=t(
            "Voting on behalf of %(unit)s", unit=t.joined([line.name for line in state.mine])
        ),
        status=Status(heading),
        ends_at=None,
    )
    # Zalo follows the main button by itself, and asks the ballot behind it.
    if turn.by_zalo or not fits_other_message(state):
        return compose(
            layout, ((_make_vote_button(turn, state),),), letter=LetterParts(matter=heading)
        )
    rows = (*list_choice_buttons(turn, state), *view.list_subject_links(state, t, state.mine[0]))
    question = join_lines(choice_view.ask_for_one(state, t), choice_view.list_long_names(rows))
    return compose(
        replace(layout, question=question),
        rows,
        letter=LetterParts(matter=heading, link=_make_vote_button(turn, state)),
    )


def _render_answered_call(turn: Turn, state: BallotState) -> Screen:
    """Render a call that confirms the vote, or only leads to the receipt if the chat shows that.

    It is not rewritten again, so it names neither the choice nor the deadline.
    """
    t = turn.t
    subject = view.describe_subject(state, state.mine[0].unit_id, t)
    layout = replace(view.describe_motion(state, t), body=subject)
    card = turn.session.get(Card, turn.chat_id)
    shows_ballot = card is not None and card.topic == view.get_ballot_topic(state)
    if shows_ballot and all(line.has_own_vote for line in state.mine):
        return compose(layout, ((button(t("See your vote"), "ballot.show", state.motion_id),),))

    receipt = button(t("See the vote"), "ballot.show", state.motion_id)
    recorded = join_lines(*(view.describe_recording(state, line, t) for line in state.mine))
    return compose(replace(layout, body=join_paragraphs(subject, recorded)), ((receipt,),))


def render_ended_call(state: BallotState, t: Translator) -> Screen:
    """Render a call once its vote is over. The result has a letter of its own."""
    layout = replace(
        view.describe_motion(state, t),
        status=Status(t("Voting has ended")),
        body=view.describe_subject(state, state.mine[0].unit_id if state.mine else 0, t),
    )
    return compose(layout, ((button(t("See the vote"), "ballot.show", state.motion_id),),))


def keep_subject(turn: Turn, screen: Screen, state: BallotState, unit_id: int) -> Screen:
    """Let a screen that takes a named ballot's place go on showing what is voted on.

    In Telegram that stands first, so that her vote is next to the buttons. Zalo edits nothing.
    """
    subject = view.describe_subject(state, unit_id, turn.t)
    if turn.by_zalo or not subject or screen.layout is None:
        return screen
    if turn.by_page:
        return extend_letter(screen, footnote=subject)
    layout = replace(screen.layout, body=join_paragraphs(subject, screen.layout.body))
    return replace(screen, text=layout.to_text(), layout=layout).with_chat(stays=True)


def add_own_ballot(turn: Turn, board: Screen, state: BallotState) -> Screen:
    """Add the reader's ballot to a vote's turnout, or her choice once she has voted."""
    t = turn.t
    layout = board.layout or Layout("")
    rows = board.rows
    has_voted = all(line.voted for line in state.mine)
    if not has_voted:
        rows = tuple(map(_demote_reminder, rows))
    if not has_voted and fits_other_message(state):
        layout = replace(layout, question=ask_for_own_choice(turn, state))
        rows = (*list_choice_buttons(turn, state), *rows)
    elif not has_voted and turn.by_zalo and state.is_poll and len(state.mine) == 1:
        # Codes cast several answers at once, so they need no screen of their own.
        paper = BallotPaper(turn, state, state.mine[0]).render_choosing()
        layout = replace(
            layout, question=t("Voting on behalf of %(unit)s", unit=state.mine[0].name)
        )
        rows = (*((option,) for option in paper.buttons if option.role == "option"), *rows)
    elif not has_voted:
        rows = ((_make_vote_button(turn, state),), *rows)
    elif state.is_one_tap and len(state.mine) == 1:
        receipt, change = acknowledge_choice(state, state.mine[0], t)
        layout = replace(layout, body=join_lines(receipt, layout.body))
        rows = (*rows[:-1], (change,), rows[-1])
    return replace(board, text=layout.to_text(), layout=layout, rows=rows)


def ask_for_own_choice(turn: Turn, state: BallotState) -> Markup:
    """Say whose ballot the choices on the head's screen are."""
    cuts_labels = not (turn.by_page or turn.by_zalo)
    whose = turn.t("Voting on behalf of %(unit)s", unit=state.mine[0].name)
    return join_lines(
        join_with_dots(whose, choice_view.ask_for_one(state, turn.t)),
        cuts_labels and choice_view.list_long_names(list_choice_buttons(turn, state)),
    )


def acknowledge_choice(state: BallotState, line: RollLine, t: Translator) -> tuple[Markup, Button]:
    """Return a named vote's receipt as one line, and the button that changes the vote."""
    choice = view.format_ballot_choice(state, line.marks or (), t)
    change = button(t("↩️ Vote again"), "ballot.vote", state.motion_id, line.unit_id, role="link")
    return t("Recorded for %(unit)s: %(choice)s.", unit=line.name, choice=choice), change


def fits_other_message(state: BallotState) -> bool:
    """Say whether one list of buttons is the reader's whole ballot."""
    return state.is_one_tap and len(state.mine) == 1 and len(state.keys) <= view.PER_PAGE


def list_choice_buttons(turn: Turn, state: BallotState) -> Rows:
    """List the buttons that cast the reader's vote."""
    line = state.mine[0]
    tokens = BallotPaper(turn, state, line).map_tokens("pick", list_pick_choices(state))
    return choice_view.list_picks(state, line, tokens, state.keys, turn.t)


def _make_vote_button(turn: Turn, state: BallotState) -> Button:
    return button(turn.t("🗳 Vote"), "ballot.show", state.motion_id, style="primary")


def _demote_reminder(row: Sequence[Button]) -> tuple[Button, ...]:
    return tuple(
        replace(action, style="", role="link") if action.to.startswith("voting.remind:") else action
        for action in row
    )
