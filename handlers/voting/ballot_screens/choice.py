"""A choice that is not cast yet. Only the key store can read it, not even our database.

The buttons of a secret ballot carry opaque tokens ("words"). The choice so far, and the screen that
shows it, are stored with the card as ciphertext. Named votes take the same steps without
encryption.

Secret honours that were opened together share one paper: each choice leads to the next honour, and
one confirmation casts them all, each into its own envelope.
"""

import base64
import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from hashlib import sha256
from hmac import compare_digest
from typing import Any

from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens import choice_view as view
from handlers.voting.ballot_screens.vote_list_and_receipt_view import (
    get_ballot_topic,
    render_public_ballot,
)
from models.voting.ballot_sealing import KeyLost, StoreAway
from models.voting.queries.running.ballot import (
    BallotState,
    RollLine,
    Vote,
    list_ballots_beside,
    list_joint_votes,
    list_votes_to_cast,
)
from models.voting.refusals import BallotUnavailable, StaleBallot
from models.voting.rules.motion import Method, is_single_choice

TOKEN_LENGTH = 16
"""Characters of a button's token, as many as the key store's 96 bits have in base64."""
NONCE_BITS = 64
Choices = Mapping[int, Sequence[str]]
"""Complete marks by motion id."""


@dataclass(frozen=True, slots=True)
class Uncast:
    """The choice so far and the page on screen; `nonce` identifies one request to confirm it."""

    marks: tuple[str, ...] = field(default=(), repr=False)
    said: str = field(default="", repr=False)
    nonce: str = ""
    page: int = 0


NOTHING = Uncast()


@contextmanager
def _require_keys() -> Iterator[None]:
    try:
        yield
    except KeyLost, StoreAway:
        raise BallotUnavailable from None


@dataclass(frozen=True)
class BallotPaper:
    """One unit's ballot paper, as its voter fills it in. `state` is the motion on screen."""

    turn: Turn
    state: BallotState
    line: RollLine

    @cached_property
    def _votes(self) -> list[Vote]:
        turn = self.turn
        state = self.state
        if not state.is_secret_honour:
            return [(state, self.line)]
        states = list_ballots_beside(turn.session, turn.me, state.motion_id, turn.now)
        return list_joint_votes(list_votes_to_cast(states, turn.now), state, self.line)

    @property
    def _seal(self) -> str:
        """The seals of all its votes, so that no choice can be read once its own vote has ended."""
        return "+".join(state.seal for state, _ in self._votes)

    # -- what buttons mean --------------------------------------------------------------------

    def map_tokens(self, step: str, choices: Collection[str]) -> Mapping[str, str]:
        """Map each choice to the token that its button carries. Raises BallotUnavailable."""
        me = self.turn.me
        state = self.state
        context = f"{me.person_id}:{state.motion_id}:{self.line.unit_id}:{step}"
        if not state.secret:
            return {
                choice: sha256(f"{context}\n{choice}".encode()).hexdigest()[:TOKEN_LENGTH]
                for choice in choices
            }
        with _require_keys():
            return self.turn.installation.keys.make_tokens(state.seal, context, choices)

    def read_token(self, step: str, choices: Collection[str], word: str) -> str:
        """Return the choice that a button's token stands for. Raises StaleBallot if none does."""
        for choice, token in self.map_tokens(step, choices).items():
            if compare_digest(token.encode(), word.encode()):
                return choice
        raise StaleBallot

    # -- what is chosen so far ----------------------------------------------------------------

    @property
    def _owner_key(self) -> list[int]:
        return [self.turn.me.person_id, self.state.motion_id, self.line.unit_id]

    def find_uncast_choice(self) -> Uncast | None:
        """Return the uncast choice that the card keeps for this ballot, if there is one."""
        stored = self._stored
        if stored.get("of") != self._owner_key:
            return None
        return Uncast(tuple(stored["marks"]), stored["said"], stored["nonce"], stored["page"])

    def map_choices(self, uncast: Uncast) -> Choices:
        """Map the paper's motions to their complete choices, with `uncast` as this motion's."""
        return {**self._earlier_choices, self.state.motion_id: uncast.marks}

    @property
    def _earlier_choices(self) -> Choices:
        person_id, _, unit_id = self._stored.get("of", (0, 0, 0))
        is_own = (person_id, unit_id) == (self.turn.me.person_id, self.line.unit_id)
        return dict(self._stored.get("chosen", ()) if is_own and len(self._votes) > 1 else ())

    @property
    def _present_vote(self) -> str:
        """What identifies the unit's present vote: its fingerprint, or a named vote's content."""
        line = self.line
        return line.fingerprint or (f"{line.marks}{line.said}" if line.voted else "")

    @property
    def is_overtaken(self) -> bool:
        """Whether the vote was cast elsewhere since this paper was drawn."""
        stored = self._stored
        vote_when_drawn = stored.get("before") if stored.get("of") == self._owner_key else None
        return self.line.has_own_vote and vote_when_drawn not in (None, self._present_vote)

    @property
    def _device(self) -> str:
        """The only browser that may see the choice: the last one that pressed on this ballot."""
        return self.turn.device or self.turn.get_kept_text("device")

    @cached_property
    def _stored(self) -> dict[str, Any]:
        kept = self.turn.kept
        if not self.state.secret:
            return dict(kept.get("uncast") or {})
        if "veiled" in kept and kept.get("device", self._device) == self._device:
            encrypted = base64.b64decode(kept["veiled"])
            # Up to 0.6.0, each honour was a paper of its own, under its own seal.
            for seal in dict.fromkeys((self._seal, self.state.seal)):
                with _require_keys(), suppress(ValueError):  # another paper's
                    return dict(
                        json.loads(self.turn.installation.keys.decrypt_choice(seal, encrypted))
                    )
        return {}

    def _encode_uncast(self, uncast: Uncast, chosen: Choices) -> dict[str, Any]:
        plain = {
            "of": self._owner_key,
            "marks": list(uncast.marks),
            "said": uncast.said,
            "nonce": uncast.nonce,
            "page": uncast.page,
            "before": self._present_vote,
        }
        if not self.state.secret:
            return {"uncast": plain}
        plain["chosen"] = [*chosen.items()]
        with _require_keys():
            encrypted = self.turn.installation.keys.encrypt_choice(
                self._seal, json.dumps(plain).encode()
            )
        stored = {"veiled": base64.b64encode(encrypted).decode()}
        return stored | {"device": self._device} if self._device else stored

    def _finish_screen(self, shown: Screen, uncast: Uncast, name: str, chosen: Choices) -> Screen:
        """Add the route and the choice; a secret ballot is stored in clear only without it."""
        turn = self.turn
        state = self.state
        args = (self.state.motion_id, self.line.unit_id)
        screen = shown if turn.by_page or turn.by_zalo else view.list_cut_names(shown)
        if state.secret:
            public = render_public_ballot(state, self.line, turn.t)
            screen = replace(public, secret_version=(self._seal, screen))
        asks = pack("ballot.said", *args) if state.method is Method.COMMENT else ""
        topic = get_ballot_topic(state)
        kept = self._encode_uncast(uncast, chosen)
        return replace(screen, route=pack(name, *args), asks=asks, topic=topic, kept=kept)

    # -- screens ------------------------------------------------------------------------------

    def render_choosing(self, uncast: Uncast = NOTHING, chosen: Choices | None = None) -> Screen:
        """Render the ballot with the choice so far; `chosen` replaces the kept complete ones."""
        screen = self._render_options(uncast.marks, uncast.page)
        if len(self._votes) > 1:
            number = [x.motion_id for x, _ in self._votes].index(self.state.motion_id) + 1
            t = self.turn.t
            notice = t(
                "Motion %(number)s of %(all)s. You will confirm them all at the end.",
                number=number,
                all=len(self._votes),
            )
            screen = screen.with_notice(notice)
        return self._finish_screen(screen, uncast, "ballot.vote", chosen or self._earlier_choices)

    def _render_options(self, marks: Sequence[str], page: int) -> Screen:
        state = self.state
        line = self.line
        t = self.turn.t
        if state.method is Method.COMMENT:
            return view.ask_opinion(state, line, t)
        pages = {} if self.turn.by_zalo else self.map_tokens("page", view.list_page_choices(state))
        if state.method is Method.RANK:
            words = {**self.map_tokens("rank", list_rank_choices(state, marks)), **pages}
            return view.render_ranking(state, line, words, marks, page, t)
        if is_single(state):
            words = {**self.map_tokens("pick", list_pick_choices(state)), **pages}
            return view.render_single_choice(state, line, words, page, t)
        words = {**self.map_tokens("toggle", list_toggle_choices(state)), **pages}
        words |= self.map_tokens("pick", [view.NONE])
        return view.render_multiple_choice(state, line, words, marks, page, t)

    def render_confirmation(self, uncast: Uncast) -> Screen:
        """Go on to a motion without a choice, or read all back with a button that casts once."""
        state = self.state
        line = self.line
        t = self.turn.t
        chosen = self.map_choices(uncast)
        for other, own in self._votes:
            if other.motion_id not in chosen:
                return BallotPaper(self.turn, other, own).render_choosing(NOTHING, chosen)
        if not uncast.nonce:
            uncast = replace(uncast, nonce=f"{self.turn.rng.getrandbits(NONCE_BITS):016x}")
        (word,) = self.map_tokens(*_describe_cast_step(uncast)).values()
        if len(self._votes) > 1:
            choices = [(other, chosen[other.motion_id]) for other, _ in self._votes]
            screen = view.confirm_choices(state, line, choices, word, t)
        elif is_single(state) and view.fits_one_screen(state):
            words = self.map_tokens("pick", list_pick_choices(state))
            screen = view.mark_choice(state, line, words, uncast.marks, word, t)
        else:
            screen = view.confirm_choice(state, line, uncast.marks, uncast.said, word, t)
        return self._finish_screen(screen, uncast, "ballot.sure", chosen)

    def read_confirmed_choice(self, word: str) -> Uncast:
        """Return the choice that a press on “Confirm” casts. Raises StaleBallot."""
        uncast = self.find_uncast_choice()
        if uncast is None or not uncast.nonce:
            raise StaleBallot
        self.read_token(*_describe_cast_step(uncast), word)
        return uncast


def _describe_cast_step(uncast: Uncast) -> tuple[str, list[str]]:
    return f"cast:{uncast.nonce}", [json.dumps([*uncast.marks, uncast.said])]


# -- what a press may mean ------------------------------------------------------------------------


def is_single(state: BallotState) -> bool:
    """Return whether one press makes the complete choice."""
    return is_single_choice(state.method, state.seats)


def list_pick_choices(state: BallotState) -> list[str]:
    """List what a single press can choose: any option or, in a choice among options, nobody."""
    return [*state.keys, *([view.NONE] if state.method is Method.CHOOSE else [])]


def map_choice_labels(state: BallotState, t: Translator) -> dict[str, str]:
    """Map what a single press can choose to its words."""
    return {key: view.label_choice(state, key, t) for key in list_pick_choices(state)}


def list_toggle_choices(state: BallotState) -> list[str]:
    """List what a toggle can mean: each option, marked or unmarked."""
    return [view.encode_toggle(key, on=on) for key in state.keys for on in (True, False)]


def list_rank_choices(state: BallotState, marks: Sequence[str]) -> list[str]:
    """List what a press can mean in a ranking: the next place, undo, or the last press again."""
    unranked = (key for key in state.keys if key not in marks)
    last = (
        [view.encode_undo(len(marks) - 1), view.encode_rank(len(marks), marks[-1])] if marks else []
    )
    following = (view.encode_rank(len(marks) + 1, key) for key in unranked)
    return [*following, *last, view.encode_undo(len(marks))]


def apply_toggle(marks: Sequence[str], choice: str) -> tuple[str, ...]:
    """Return the marks with one option marked or unmarked."""
    key, _, wanted = choice.rpartition("=")
    others = tuple(mark for mark in marks if mark != key)
    return (*others, key) if wanted == "1" else others


def apply_rank(marks: Sequence[str], choice: str) -> tuple[str, ...]:
    """Return the ranking with an option at its place, or shortened by an undo."""
    step, _, value = choice.partition("=")
    if step == "undo":
        return tuple(marks[: int(value)])
    return (*marks[: int(step) - 1], value)
