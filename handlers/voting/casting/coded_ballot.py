"""A named vote in a chat without buttons, where each choice has a code such as `P2`."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from markupsafe import Markup

from handlers.toolkit.screen import Rows, join_lines, shorten_names
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens.choice import map_choice_labels
from handlers.voting.ballot_screens.choice_view import NONE
from handlers.voting.ballot_screens.vote_list_and_receipt_view import (
    describe_motion,
    format_ballot_choice,
)
from handlers.voting.casting.dissent import UnsentReason, list_dissent_offers, say_reason_is_unsent
from models.people.queries.members import map_unit_names
from models.people.refusals import NoSuchChoice
from models.shared.grammar.vocabulary import is_acknowledgement
from models.voting.actions.casting import cast_vote, flag_doubted_vote
from models.voting.queries.motion import check_casting
from models.voting.queries.running.ballot import BallotState, RollLine
from models.voting.rules.coded_choice import adds_to_vote, replaces_vote, split_off_reason
from models.voting.rules.motion import Method, is_valid
from models.voting.rules.typed_choice import is_retraction, states_condition

Choices = Sequence[str]
"""Keys of a ballot's answers or options, or the one choice of nobody."""


@dataclass(frozen=True, slots=True)
class CodedBallot:
    """One unit's named vote, as its voter's chat knows it."""

    turn: Turn
    state: BallotState
    line: RollLine
    letter: str
    """The letter of its codes; empty if the chat has not been sent them."""
    is_shown: bool
    """The ballot or its receipt is the chat's last screen."""

    @property
    def labels(self) -> dict[str, str]:
        """The words of each choice by its key, in the order of the codes."""
        return map_choice_labels(self.state, self.turn.t)

    def load_unit_names(self) -> tuple[str, str]:
        """Load the name and the short name of the voter's unit."""
        unit_id = self.line.unit_id
        return map_unit_names(self.turn.session, [unit_id], self.turn.today)[unit_id]

    def read_numbers(self, numbers: Sequence[int]) -> list[str]:
        """Return the choices that have these numbers. Raises NoSuchChoice."""
        keys = [*self.labels]
        if not all(0 < number <= len(keys) for number in numbers):
            raise NoSuchChoice
        return [keys[number - 1] for number in dict.fromkeys(numbers)]

    def is_standing(self, choices: Choices) -> bool:
        """Say whether these choices are the vote that is recorded."""
        return self.line.marks == _to_marks(choices)

    def add_to_standing(self, choices: Choices) -> Choices:
        """Return the vote that a message's choices make: they add to it while there is room.

        They replace it if the message says so, or if they are a full ballot by themselves.
        """
        state = self.state
        standing = self.line.marks if self.line.has_own_vote else None
        if not standing:
            return choices

        text = self.turn.text
        names = [*self.labels.values(), *self.load_unit_names()]
        is_whole = state.method is not Method.CHOOSE or len(choices) == state.seats
        replaces = is_whole or not _to_marks(choices) or replaces_vote(text, names)
        if replaces and not adds_to_vote(text, names):
            return choices
        return list(dict.fromkeys([*standing, *choices]))

    def find_objection(self, choices: Choices) -> Markup:
        """Say why these choices cannot be cast; empty if they can."""
        state = self.state
        if is_valid(state.method, state.keys, state.seats, _to_marks(choices)):
            return Markup()

        is_over = state.method is Method.CHOOSE and 1 < state.seats < len(choices)
        limit = self.turn.t("At most %(most)s can be chosen.", most=state.seats)
        return join_lines(is_over and limit, self.ask_again())

    def read_reason(self) -> UnsentReason:
        """Return the reason that the voter's message gives for her choices."""
        _, text = split_off_reason(self.turn.text, [*self.labels.values(), self.line.name])
        return UnsentReason(self.state.motion_id, self.line.unit_id, text)

    def list_offers(self, choices: Choices, reason: str) -> Rows:
        """List the ways in which a voter who has cast these choices can be heard."""
        line = replace(self.line, marks=_to_marks(choices))
        return list_dissent_offers(self.turn, self.state, line, reason)

    def cast(self, choices: Choices) -> Markup:
        """Cast the vote, and return its receipt, which begins with the choice."""
        turn = self.turn
        state = self.state
        marks = _to_marks(choices)
        t = self.turn.t
        cast_vote(
            turn.session, turn.me, state.motion_id, self.line.unit_id, marks, turn.now, turn.rng
        )
        recorded = t(
            "✅ Vote recorded: %(choice)s, on behalf of %(unit)s.",
            choice=self._name_marks(marks),
            unit=self.line.name,
        )
        if self.read_reason().text:
            recorded += " " + say_reason_is_unsent(t)
        hint = self._say_how_to_change()
        if state.method is Method.CHOOSE and 0 < len(marks) < state.seats:
            hint = self._say_how_to_add(len(marks)) + " " + hint
        return join_lines(recorded, describe_motion(state, t).title, hint)

    def ask_again(self, mentioned: Choices = ()) -> Markup:
        """Say what stands, and repeat the question if the voter's message leaves any doubt.

        No code is advised: the message may have `mentioned` a choice in order to reject it. The
        head learns of a doubt about a vote that is cast.
        """
        turn = self.turn
        t = turn.t
        check_casting(turn.session, turn.me, self.state.motion_id, self.line.unit_id, turn.now)

        is_doubt = self._leaves_doubt(mentioned)
        if is_doubt and self.line.has_own_vote:
            flag_doubted_vote(
                turn.session, turn.me, self.state.motion_id, self.line.unit_id, turn.now
            )

        standing = self.describe_standing()
        if states_condition(turn.text):
            standing += " " + t("A vote cannot have conditions attached.")
        if self.line.voted and self.is_shown and not is_doubt:
            return standing + " " + self._say_how_to_change()
        return join_lines(standing, self.repeat_question())

    def describe_standing(self) -> Markup:
        """Say which vote is recorded, or that none is."""
        t = self.turn.t
        if not self.line.voted:
            return t("That has not been counted as a vote.")
        return t("Your vote is still %(choice)s.", choice=self._name_marks(self.line.marks or ()))

    def repeat_question(self) -> Markup:
        """Give the question with all its codes; nothing if the chat has not been sent any."""
        if not self.letter:
            return Markup()

        codes = [
            Markup("<b>{}{}.</b> {}").format(self.letter, number, name)
            for number, name in enumerate(shorten_names([*self.labels.values()]), start=1)
        ]
        hint = self._say_how_to_change() if self.line.voted else self._say_how_to_vote()
        return join_lines(describe_motion(self.state, self.turn.t).title, *codes, hint)

    def point_to_codes(self) -> Markup:
        """Say that the vote is still to be cast, above the reply to another request."""
        return self.describe_standing() + " " + self._say_how_to_vote()

    def _leaves_doubt(self, mentioned: Choices) -> bool:
        text = self.turn.text
        if mentioned and self.is_standing(mentioned):
            return states_condition(text) or is_retraction(text)
        return bool(mentioned) or not is_acknowledgement(text)

    def _say_how_to_vote(self) -> Markup:
        t = self.turn.t
        if self.state.method is Method.RANK:
            return t("Send all the codes in one message, best first.")
        if self.state.is_one_tap:
            return t("To vote, send just the code of your choice.")
        if self.state.is_poll:
            return t("To answer, send just the codes of your choices in one message.")
        return t(
            "To vote, send just the codes in one message (up to %(most)s).", most=self.state.seats
        )

    def _say_how_to_add(self, count: int) -> Markup:
        t = self.turn.t
        if self.state.is_poll:
            return t("To add an answer, send its code.")
        return t(
            "You have chosen %(count)s of %(most)s. To choose more, send another code.",
            count=count,
            most=self.state.seats,
        )

    def _say_how_to_change(self) -> Markup:
        t = self.turn.t
        if self.state.is_one_tap:
            return t("To change it, send another code.")
        return t("To change it, send “change to” and all the codes that you want, in one message.")

    def _name_marks(self, marks: Sequence[str]) -> Markup:
        return Markup(", ").join(format_ballot_choice(self.state, marks, self.turn.t).split("\n"))


def _to_marks(choices: Choices) -> tuple[str, ...]:
    return () if [*choices] == [NONE] else tuple(choices)
