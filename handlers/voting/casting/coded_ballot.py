"""A named vote in a chat without buttons, where each choice has a code such as `P2`."""

from collections.abc import Sequence
from dataclasses import dataclass

from markupsafe import Markup

from handlers.screen import join_lines
from handlers.turn import Turn
from handlers.voting.casting.choice import map_choice_labels
from handlers.voting.casting.choice_view import NONE
from handlers.voting.casting.vote_list_and_receipt_view import describe_motion, format_ballot_choice
from models.people.refusals import NoSuchChoice
from models.voting.actions.casting import cast_vote, flag_doubted_vote
from models.voting.queries.ballot import BallotState, RollLine
from models.voting.rules.motion import Method, is_valid
from models.voting.rules.typed_choice import is_acknowledgement, is_retraction, states_condition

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

    def read_numbers(self, numbers: Sequence[int]) -> list[str]:
        """Return the choices that have these numbers. Raises NoSuchChoice."""
        keys = [*self.labels]
        if not all(0 < number <= len(keys) for number in numbers):
            raise NoSuchChoice
        return [keys[number - 1] for number in dict.fromkeys(numbers)]

    def is_standing(self, choices: Choices) -> bool:
        """Say whether these choices are the vote that is recorded."""
        return self.line.marks == _to_marks(choices)

    def find_objection(self, choices: Choices, *, is_change: bool) -> Markup:
        """Say why codes cannot be cast as they are; empty if they can.

        Codes that come one at a time may be meant to add up, but would replace each other.
        """
        state, marks, standing = self.state, _to_marks(choices), self.line.marks or ()
        if not is_valid(state.method, state.keys, state.seats, marks):
            return self.advise(())
        may_add = 0 < len(standing) < state.seats and 0 < len(marks) < state.seats
        if may_add and not is_change and not {*standing} <= {*marks}:
            both = [*dict.fromkeys((*standing, *marks))][-state.seats :]
            replacing = self.turn.t(
                "For that one alone, send: change to %(codes)s", codes=self._write_codes(marks)
            )
            return join_lines(self.advise(both), replacing)
        return Markup()

    def cast(self, choices: Choices) -> Markup:
        """Cast the vote, and return its receipt, which begins with the choice."""
        turn, state, marks, t = self.turn, self.state, _to_marks(choices), self.turn.t
        cast_vote(
            turn.session, turn.me, state.motion_id, self.line.unit_id, marks, turn.now, turn.rng
        )
        recorded = t(
            "✅ %(choice)s: the vote of %(unit)s is recorded.",
            choice=self._name_marks(marks),
            unit=self.line.name,
        )
        hint = t("To change it, send another code.")
        if state.method is Method.CHOOSE and 0 < len(marks) < state.seats:
            hint = t(
                "That is %(count)s of %(most)s. To choose more, send all codes in one message.",
                count=len(marks),
                most=state.seats,
            )
        return join_lines(recorded, describe_motion(state, t).title, hint)

    def advise(self, guess: Choices) -> Markup:
        """Say what stands, and which code casts the `guess`. The head learns of any doubt."""
        turn, line, t = self.turn, self.line, self.turn.t
        has_condition = states_condition(turn.text)
        is_doubt = bool(guess) or not is_acknowledgement(turn.text)
        if guess and self.is_standing(guess):
            guess, is_doubt = (), has_condition or is_retraction(turn.text)
        if is_doubt and line.has_own_vote:
            flag_doubted_vote(turn.session, turn.me, self.state.motion_id, line.unit_id, turn.now)
        sentences = [t("Not counted yet.")]
        if line.voted:
            sentences = [
                t("The vote is still %(choice)s.", choice=self._name_marks(line.marks or ()))
            ]
        if has_condition:
            sentences.append(t("A vote cannot carry a condition."))
        if guess and self.letter:
            codes, names = self._write_codes(guess), self._name_marks(_to_marks(guess))
            sentences.append(
                t("Send <b>%(codes)s</b> to choose %(names)s.", codes=codes, names=names)
            )
        elif line.voted:
            sentences.append(t("To change it, send another code."))
        is_elsewhere = self.letter and not self.is_shown
        return join_lines(
            Markup(" ").join(sentences), is_elsewhere and describe_motion(self.state, t).title
        )

    def point_to_codes(self) -> Markup:
        """Say that the vote is still to be cast, above the reply to another request."""
        t = self.turn.t
        hint = t("Please send a code, such as %(code)s.", code=f"{self.letter}1")
        return Markup("{} {}").format(t("Not counted yet."), hint)

    def _write_codes(self, choices: Choices) -> str:
        return " ".join(f"{self.letter}{[*self.labels].index(key) + 1}" for key in choices)

    def _name_marks(self, marks: Sequence[str]) -> Markup:
        return Markup(", ").join(format_ballot_choice(self.state, marks, self.turn.t).split("\n"))


def _to_marks(choices: Choices) -> tuple[str, ...]:
    return () if [*choices] == [NONE] else tuple(choices)
