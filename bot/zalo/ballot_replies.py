"""Replies to a named vote.

A code casts it at any time. A choice's own words cast a first vote if they can mean nothing else,
and “đổi sang …” changes one. Any other text is told what stands, and which code to send.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from markupsafe import Markup

from bot.turns.events import Event
from bot.turns.routing import render_card_route
from bot.zalo.keywords import PlainAnswer, read_answer
from bot.zalo.meeting_questions import ask_next_question
from bot.zalo.question_codes import find_codes, is_code
from bot.zalo.stored_prompt import Prompt
from handlers.route import pack, unpack
from handlers.screen import Screen, join_paragraphs
from handlers.turn import Turn
from handlers.voting.casting import code_replies_view as view
from handlers.voting.casting.ballot import resume_ballot, show_ballot
from handlers.voting.casting.choice import map_choice_labels
from models.people.refusals import LateReply, NoSuchChoice
from models.shared.messaging_tables import Card
from models.voting.actions.casting import cast_vote, flag_doubted_vote
from models.voting.queries.asked_votes import list_asked_votes
from models.voting.queries.ballot import BallotState, RollLine, ballot_state
from models.voting.rules import typed_choice
from models.voting.rules.motion import NO, YES, Method, VotingForm, is_valid

_LONGEST_ASIDE = 120
"""Away from its ballot, a longer text is not about a vote, even if it has a code in it."""
_PLACE = re.compile(r"(?:(?:số|so|chọn|chon|phương án|phuong an) )*([0-9]{1,2})\W*", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Ballot:
    """One unit's named vote, as its chat knows it."""

    state: BallotState
    line: RollLine
    labels: dict[str, str]
    """The words of each choice by its key, in the order of the codes."""
    letter: str
    """The letter of its codes; empty if the chat has not been sent them."""
    is_shown: bool

    @property
    def route(self) -> str:
        """The screen of the ballot, or of its receipt."""
        return pack("ballot.show", self.state.motion_id, self.line.unit_id)

    def read_places(self, places: Sequence[int]) -> list[str]:
        """Return the choices that have these numbers. Raises NoSuchChoice."""
        if not all(0 < place <= len(self.labels) for place in places):
            raise NoSuchChoice
        return [[*self.labels][place - 1] for place in dict.fromkeys(places)]

    def write_codes(self, choices: Sequence[str]) -> str:
        """Return the message that casts these choices."""
        return " ".join(f"{self.letter}{[*self.labels].index(key) + 1}" for key in choices)


@dataclass(frozen=True, slots=True)
class BallotReply:
    """A text that may be meant for a vote."""

    turn: Turn
    event: Event
    card: Card
    prompt: Prompt

    def serve(self, *, was_read: bool) -> Screen | None:
        """Cast a vote or say how; None if the text is about none.

        `was_read`: it is known to have been written in view of the chat's last message.
        """
        return self._serve_codes() or self._serve_held_letters() or self._serve_words(was_read)

    def explain_no_vote(self, reply: Screen | None) -> Screen | None:
        """Say what stands at a ballot, after the reply that a text got, if it was understood."""
        ballot = next((x for x in self._list_running() if x.is_shown), None)
        if ballot is None or reply is None:
            return self._advise(ballot, ()) if ballot else None
        if ballot.line.voted or reply.route != self.card.route:
            return reply
        return replace(reply, is_redrawn=True) if reply.notice else self._advise(ballot, ())

    # -- what the text says -------------------------------------------------------------------

    def _serve_codes(self) -> Screen | None:
        text, questions = self.event.text, self.prompt.questions
        codes = [x for x in find_codes(text, questions) if questions[x[1].upper()].vote]
        places: dict[str, list[int]] = {}
        for code in codes:
            places.setdefault(code[1].upper(), []).append(int(code[2]))
        if not codes or len(text) > _LONGEST_ASIDE or ":" in text[: codes[0].start()]:
            return None
        votes = (questions[letter].vote or (0, 0) for letter in places)
        ballots = [self._load_ballot(*vote) for vote in votes]
        chosen = [(ballot, ballot.read_places(places[ballot.letter])) for ballot in ballots]
        before, after = text[: codes[0].start()], text[codes[-1].end() :]
        between = [text[a.end() : b.start()] for a, b in pairwise(codes)]
        is_clear = (
            typed_choice.only_introduces_choice(" ".join([before, *between]), "")
            and self._agrees_with(before, *chosen[0])
            and (
                typed_choice.only_introduces_choice("", after)
                or [typed_choice.read_whole_choice(after.strip(" .,:-"), ballots[-1].labels)]
                == chosen[-1][1]
            )
        )
        if not is_clear:
            return None if self.card.asks else self._advise(ballots[0], (), is_doubt=True)
        for ballot, choices in chosen:
            if self._drops_earlier_marks(ballot, choices):
                both = [*(ballot.line.marks or ()), *choices][-ballot.state.seats :]
                return self._advise(ballot, both, is_doubt=True, only=choices)
            if not is_valid(
                ballot.state.method, ballot.state.keys, ballot.state.seats, _mark(choices)
            ):
                return self._advise(ballot, (), is_doubt=True)
        return self._cast(chosen)

    @staticmethod
    def _agrees_with(words: str, ballot: Ballot, choices: Sequence[str]) -> bool:
        """Say whether the words before a code leave it uncontradicted, unlike “đồng ý P2”."""
        opinion = typed_choice.find_mentioned_opinion(words)
        return ballot.state.method is not Method.APPROVE or opinion in (None, *choices)

    def _drops_earlier_marks(self, ballot: Ballot, choices: Sequence[str]) -> bool:
        """Say whether a code may be meant to add to a vote, which it would replace."""
        marks, seats = ballot.line.marks or (), ballot.state.seats
        is_short = 0 < len(marks) < seats and 0 < len(_mark(choices)) < seats
        is_change = typed_choice.announces_change(self.event.text)
        return is_short and not is_change and not {*marks} <= {*choices}

    def _serve_held_letters(self) -> Screen | None:
        """Cast `A C D` on a ballot of 0.6.0 or older, which gave its options letters."""
        letters = re.findall(r"\w+", re.sub(r"\bVÀ\b", "", self.event.text.upper()))
        options = [self.prompt.options.get(letter, ["", ""]) for letter in letters]
        routes = ("ballot.tap", "ballot.pick", "ballot.toggle", "ballot.rank")
        if self.prompt.version or not letters or not all(x[0].startswith(routes) for x in options):
            return None
        if self.event.sent_at < (self.card.message_id or 0):
            raise LateReply
        ballot = self._load_ballot(*map(int, unpack(options[0][0])[1][:2]))
        names = (label.removeprefix("☑️ ").rstrip("…") for _, label in options)
        choices = [typed_choice.read_whole_choice(name, ballot.labels) for name in names]
        if None in choices:
            return self._advise(ballot, ())
        return self._cast([(ballot, [key for key in dict.fromkeys(choices) if key is not None])])

    def _serve_words(self, was_read: bool) -> Screen | None:
        text, ballots = self.event.text, self._list_running()
        named = [
            (ballot, [key])
            for ballot in ballots
            if (key := typed_choice.read_whole_choice(text, ballot.labels)) is not None
        ]
        is_change = typed_choice.announces_change(text)
        if named and self.card.asks and not (is_change or typed_choice.read_opinion(text)):
            return None
        if len(named) == 1 and self._is_certain(*named[0], was_read=was_read):
            return self._cast(named)
        if is_change:  # rather about a vote that is cast than about the next one on screen
            named.sort(key=lambda pair: not pair[0].line.voted)
        else:
            named = [
                (ballot, choices)
                for ballot, choices in sorted(named, key=lambda pair: not pair[0].is_shown)
                if ballot.is_shown or not (ballot.line.voted and read_answer(text))
            ]
        if named:
            return self._advise(*named[0])
        shown = next((ballot for ballot in ballots if ballot.is_shown), None)
        return self._serve_hint(shown) if shown and not self.card.asks else None

    def _is_certain(self, ballot: Ballot, choices: Sequence[str], *, was_read: bool) -> bool:
        """Say whether words that name a choice of only this vote can mean nothing else."""
        if not (ballot.state.is_one_tap and was_read) or self._has_rival(ballot):
            return False
        if ballot.line.has_own_vote:
            is_other = [*(ballot.line.marks or ())] != _mark(choices)
            return is_other and typed_choice.announces_change(self.event.text)
        return ballot.is_shown and not typed_choice.announces_change(self.event.text)

    def _has_rival(self, ballot: Ballot) -> bool:
        """Say whether another vote, perhaps secret or just ended, still lacks her answer."""
        others = (x for x in self._list_asked() if x.motion_id != ballot.state.motion_id)
        is_change = ballot.line.has_own_vote
        return any(
            (state.takes(self.turn.now) and state.secret)
            or not (is_change or all(line.voted for line in state.mine))
            for state in others
        )

    def _serve_hint(self, ballot: Ballot) -> Screen | None:
        """Answer a text at a ballot that hints at a choice; None if it may be a request."""
        text, answer = self.event.text, read_answer(self.event.text)
        if (place := _PLACE.fullmatch(text.strip())) and 0 < int(place[1]) <= len(ballot.labels):
            return self._advise(ballot, ballot.read_places([int(place[1])]))
        if ballot.state.method is Method.APPROVE:
            guess = typed_choice.find_mentioned_opinion(text)
            guess = (
                {PlainAnswer.ASSENT: YES, PlainAnswer.NO: NO}[answer]
                if (answer in (PlainAnswer.ASSENT, PlainAnswer.NO))
                else guess
            )
        else:
            guess = typed_choice.find_mentioned_option(text, ballot.labels)
        if guess is not None:
            return self._advise(ballot, [guess])
        if answer or (typed_choice.is_retraction(text) and not self.prompt.find_key(text)):
            return self._advise(ballot, (), is_doubt=answer is not PlainAnswer.YES)
        return None

    # -- the chat's votes ---------------------------------------------------------------------

    def _list_asked(self) -> list[BallotState]:
        turn = self.turn
        asked = list_asked_votes(turn.session, turn.me, turn.now)
        return [ballot_state(turn.session, turn.me, number, turn.now) for number in asked]

    def _list_running(self) -> list[Ballot]:
        return [
            self._describe_ballot(state, line)
            for state in self._list_asked()
            if state.takes(self.turn.now)
            and state.form is VotingForm.OPEN
            and state.method is not Method.COMMENT
            for line in state.mine
        ]

    def _load_ballot(self, motion_id: int, unit_id: int) -> Ballot:
        state = ballot_state(self.turn.session, self.turn.me, motion_id, self.turn.now)
        return self._describe_ballot(state, state.line(unit_id))

    def _describe_ballot(self, state: BallotState, line: RollLine) -> Ballot:
        vote = (state.motion_id, line.unit_id)
        letter = next((key for key, x in self.prompt.questions.items() if x.vote == vote), "")
        routes = [
            self.card.route,
            *(x[0] for key, x in self.prompt.options.items() if is_code(key)),
        ]
        is_shown = any(
            name.startswith("ballot.") and args[:2] == tuple(map(str, vote))
            for name, args in map(unpack, filter(None, routes))
        )
        return Ballot(state, line, map_choice_labels(state, self.turn.t), letter, is_shown)

    # -- the reply ----------------------------------------------------------------------------

    def _cast(self, chosen: Sequence[tuple[Ballot, list[str]]]) -> Screen:
        """Cast these choices, and return their receipts above the next question, if any."""
        turn, questions, receipts = self.turn, dict(self.prompt.questions), list[Markup]()
        for ballot, choices in chosen:
            if question := questions.get(ballot.letter):
                if self.event.sent_at < question.answered_at:  # overtaken by its own correction
                    raise LateReply
                questions[ballot.letter] = replace(question, answered_at=self.event.sent_at)
            state, line, marks = ballot.state, ballot.line, _mark(choices)
            cast_vote(
                turn.session, turn.me, state.motion_id, line.unit_id, marks, turn.now, turn.rng
            )
            receipts.append(view.write_receipt(state, line, marks, turn.t))
        self.card.screen = replace(self.prompt, questions=questions).store_in(self.card.screen)
        if ballot.is_shown and self.card.route.startswith("ballot."):
            place = show_ballot(replace(turn, kept={}), state.motion_id, line.unit_id)
        else:
            place = render_card_route(turn, self.card)
        receipt = replace(place.with_notice(join_paragraphs(*receipts)), is_redrawn=True)
        return ask_next_question(turn, ballot.route, receipt, self.prompt.waiting)

    def _advise(
        self,
        ballot: Ballot,
        guess: Sequence[str],
        *,
        is_doubt: bool | None = None,
        only: Sequence[str] = (),
    ) -> Screen:
        """Say what stands and which code to send; let the head know if the vote is in doubt."""
        turn, text, state, line = self.turn, self.event.text, ballot.state, ballot.line
        has_condition = typed_choice.states_condition(text)
        is_same = line.voted and bool(guess) and [*(line.marks or ())] == _mark(guess)
        if is_doubt is None:
            is_doubt = not is_same or has_condition or typed_choice.is_retraction(text)
        if is_doubt and line.has_own_vote:
            flag_doubted_vote(turn.session, turn.me, state.motion_id, line.unit_id, turn.now)
        is_beside_secret = any(x.secret and x.takes(turn.now) for x in self._list_asked())
        if is_beside_secret or is_same or not ballot.letter:  # a secret choice is never echoed
            guess = ()
        advice = view.advise_voter(
            state,
            line,
            ballot.write_codes(guess),
            [ballot.labels[key] for key in guess],
            turn.t,
            has_condition=has_condition,
            names_vote=not ballot.is_shown,
        )
        if only:
            advice += " " + view.explain_replacing(ballot.write_codes(only), turn.t)
        if not ballot.letter:
            paper = resume_ballot(replace(turn, kept={}), state.motion_id, line.unit_id)
            return paper.with_notice(advice)
        return replace(render_card_route(turn, self.card).with_notice(advice), is_redrawn=True)


def _mark(choices: Sequence[str]) -> list[str]:
    """Return the marks for choices; the choice of nobody, by itself, leaves none."""
    return [] if [*choices] == [""] else [*choices]
