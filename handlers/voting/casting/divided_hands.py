"""Enter all hands of a yes-or-no vote at once, after the chair has named the exceptions."""

from collections.abc import Mapping

from markupsafe import Markup

from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput
from handlers.voting.casting.show_of_hands_view import summarise_hands
from handlers.voting.next_screen import follow_vote
from handlers.voting.wording.hands_words import map_answers_to_labels
from handlers.voting.wording.motion_words import format_title, join_unit_names
from handlers.voting.wording.unit_numbers import decode_numbers, encode_numbers, number_voting_units
from models.shared.refusals import UnknownButton
from models.shared.topic_names import make_turnout_topic
from models.voting.actions.show_of_hands import enter_hand
from models.voting.queries.hall.show_of_hands import ShowOfHands, load_show_of_hands
from models.voting.queries.running.open_votes import OnRoll, VoteProgress, load_opening_progress
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, VotingForm

Hands = Mapping[int, str]
"""The answer of each unit, by its number."""


def encode_hands(hands: Hands) -> tuple[str, str]:
    """Encode hands for a button, as the units in favour and those against.

    An abstention stands on both sides, since three sets of sixty units would not fit a button.
    """
    in_favour = [number for number, answer in hands.items() if answer != NO]
    against = [number for number, answer in hands.items() if answer != YES]
    return encode_numbers(in_favour), encode_numbers(against)


def decode_hands(in_favour: str, against: str) -> dict[int, str]:
    """Return the hands that `encode_hands` has encoded."""
    hands = dict.fromkeys(decode_numbers(in_favour), YES)
    for number in decode_numbers(against):
        hands[number] = ABSTAIN if number in hands else NO
    return hands


def complete_hands(state: ShowOfHands, named: Hands) -> dict[int, str]:
    """Add agreement for the units in the room that are not named and are not voting themselves."""
    board = state.board
    agreeing = [
        number
        for number, unit in number_voting_units(board.progress).items()
        if unit in board.hands_missing and unit.unit_id not in board.marking
    ]
    return {**dict.fromkeys(agreeing, YES), **named}


def list_item_ids(turn: Turn, vote: VoteProgress) -> list[int]:
    """List the running votes that were opened with this one, as the chair's screen numbers them."""
    votes = load_opening_progress(turn.session, vote.session_id, vote.opening, turn.now)
    return [item.motion_id for item in votes if item.is_open and item.form is not VotingForm.PAPER]


def word_hands_receipt(turn: Turn, state: ShowOfHands) -> Markup:
    """Say how the entered hands stand, and in which item if several are open."""
    t = turn.t
    if not state.hands:
        return t("✅ Recorded: no hands so far.")

    hands = summarise_hands(state, t)
    motion_id = state.board.progress.motion_id
    items = list_item_ids(turn, state.board.progress)
    if len(items) > 1 and motion_id in items:
        return t(
            "✅ Motion %(number)s has been recorded. %(hands)s",
            number=items.index(motion_id) + 1,
            hands=hands,
        )
    return t("✅ Recorded. %(hands)s", hands=hands)


def describe_typed_hands(turn: Turn, motion_id: int) -> UnsavedInput:
    """Describe hands that are read back. They are not kept, since the room may have changed."""
    return UnsavedInput(
        name=turn.t("the hands that you typed"),
        parts={f"hands:{motion_id}": 0},
        ends_at_field=True,
        is_kept=False,
    )


@on.show("hands.divided", holds=describe_typed_hands)
def read_divided_hands_back(turn: Turn, motion_id: int, in_favour: str, against: str) -> Screen:
    """Say how the hands would stand, and which of the named units can have none."""
    t = turn.t
    state = load_show_of_hands(turn.session, turn.me, motion_id, turn.now)
    vote = state.board.progress
    if vote.method is not Method.APPROVE or not vote.is_by_hands:
        raise UnknownButton
    if not vote.takes_votes(turn.now):
        return follow_vote(turn, motion_id)

    named = decode_hands(in_favour, against)
    hands = _keep_possible_hands(state, named)
    warning = _warn_of_left_out(state, named.keys() - hands.keys(), t)
    if not hands:
        nothing_left = t("There are no more units present to record.")
        return follow_vote(turn, motion_id).with_notice(warning or nothing_left)

    record = button(
        t("Record as above"),
        "hands.record",
        motion_id,
        *encode_hands(hands),
        style="primary",
        number=list_item_ids(turn, vote).index(motion_id) + 1,
    )
    layout = Layout(
        format_title(vote.title, vote.round, t),
        body=join_lines(warning, _describe_hands(state, hands, t)),
        section=t("Show of hands"),
    )
    rows = (
        (record,),
        _offer_abstention(vote, hands, t),
        make_back_row(t, "voting.follow", motion_id),
    )
    return compose(
        layout,
        tuple(filter(None, rows)),
        route=pack("hands.divided", motion_id, in_favour, against),
        topic=make_turnout_topic(motion_id),
        is_dialog=True,
    )


@on.act("hands.record", word=Word.RECORD)
def record_divided_hands(turn: Turn, motion_id: int, in_favour: str, against: str) -> Screen:
    """Enter the hands that were read back, except for units that have since voted or left."""
    state = load_show_of_hands(turn.session, turn.me, motion_id, turn.now)
    units = number_voting_units(state.board.progress)
    named = decode_hands(in_favour, against)
    hands = _keep_possible_hands(state, named)
    for number, answer in hands.items():
        enter_hand(turn.session, turn.me, motion_id, units[number].unit_id, [answer], turn.now)

    state = load_show_of_hands(turn.session, turn.me, motion_id, turn.now)
    receipt = join_lines(
        hands and word_hands_receipt(turn, state),
        _warn_of_left_out(state, named.keys() - hands.keys(), turn.t),
    )
    return follow_vote(turn, motion_id).with_notice(receipt)


def _keep_possible_hands(state: ShowOfHands, hands: Hands) -> dict[int, str]:
    possible = {unit for unit in state.units if unit.unit_id in state.there}
    units = number_voting_units(state.board.progress)
    return {number: hands[number] for number in sorted(hands) if units.get(number) in possible}


def _warn_of_left_out(state: ShowOfHands, numbers: set[int], t: Translator) -> Markup:
    units = number_voting_units(state.board.progress)
    left_out = [unit for number, unit in units.items() if number in numbers]
    voted = [unit for unit in left_out if unit.voted and unit.unit_id not in state.hands]
    others = [unit for unit in left_out if unit not in voted]
    return join_lines(
        voted
        and t("⚠️ %(units)s voted by phone, and that vote stands.", units=join_unit_names(voted, t)),
        others
        and t(
            "⚠️ No hand recorded for %(units)s: absent, or not voting on this motion.",
            units=join_unit_names(others, t),
        ),
    )


def _describe_hands(state: ShowOfHands, hands: Hands, t: Translator) -> Markup:
    """List the units by answer, with the hands entered earlier; a room that agrees is counted."""
    vote = state.board.progress
    labels = map_answers_to_labels(vote.method, state.options, t)
    sides: dict[str, list[OnRoll]] = {answer: [] for answer in labels}
    for number, unit in number_voting_units(vote).items():
        if number in hands:
            sides[hands[number]].append(unit)
        elif earlier := state.hands.get(unit.unit_id):
            sides[earlier.marks[0]].append(unit)

    names = {answer: join_unit_names(units, t) for answer, units in sides.items() if units}
    if sides[YES]:
        names[YES] = t.n("%(count)s unit", "%(count)s units", len(sides[YES]))
    lines = [Markup("{}: <b>{}</b>.").format(labels[answer], names[answer]) for answer in names]
    own_votes = vote.voted - len(state.hands)
    return join_lines(*lines, own_votes and t("Votes cast by phone: %(count)s.", count=own_votes))


def _offer_abstention(vote: VoteProgress, hands: Hands, t: Translator) -> tuple[Button, ...]:
    """Offer the other meaning of a hand that stayed down."""
    against = [number for number, answer in hands.items() if answer == NO]
    if not against or ABSTAIN in hands.values():
        return ()

    name = number_voting_units(vote)[against[0]].short_name
    label = t("%(unit)s has no opinion", unit=name)
    if len(against) > 1:
        label = t("These %(count)s units have no opinion", count=len(against))
    abstaining = {**hands, **dict.fromkeys(against, ABSTAIN)}
    return (button(label, "hands.divided", vote.motion_id, *encode_hands(abstaining)),)
