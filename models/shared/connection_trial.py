"""The connection trial: a conversation in which the operator tries what a real channel carries.

An administrator's code begins it, since it may pause polling. While it runs, nothing from that chat
reaches the handlers, so that none of its digits is taken for a score or a vote.
"""

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from sqlmodel import Session

from models.shared.messaging_tables import ChannelTrial
from models.shared.tables import put_row
from models.shared.text import fold_text

LIFETIME = timedelta(minutes=30)
PAUSE_SECONDS = 10
DIGITS = ("1", "2", "3", "4", "5")
NEXT = "xong"
STOP = "dừng"
BUTTON = "connection-trial"
OVERLAP = "overlapping polls"
"""The name of a result that is observed during the burst, and is a `PollOverlap`."""
PASSED = "ok"
SKIPPED = "skipped"
TOO_LATE = "not written during the pause"
TOO_SHORT = "too short to be split"
REMEMBERED_MESSAGES = 100
ALBUM_SIZE = 3
PASTE_LENGTH = 5000
"""Characters; more than one message holds in either chat."""
MOST_PIECES = 60
"""So many pieces of an album or a paste are described."""
_EVENT_NAME = re.compile(r"[a-z_. ]{1,80}")
_COUNT = re.compile(r"[1-9][0-9]?")
_START = re.compile(r"kiem tra ket noi (\d{6})\.?")
_LONG_TEXT_RESULTS = {"a": PASSED, "b": "whole, but not bold", "c": "cut or missing"}


class TrialStep(StrEnum):
    """What a trial waits for, in the order in which it asks."""

    CODE = "code"
    LONG_TEXT = "long text"
    BURST = "burst"
    PHOTO = "photo"
    ALBUM = "album"
    PASTE = "paste"
    LINK = "link"
    BUTTON = "button"
    GROUP = "group"
    BEFORE_PAUSE = "before pause"
    PAUSE = "pause"
    ENDED = "ended"


class PollOverlap(StrEnum):
    """What Zalo does when a bot has several polls open."""

    UNTRIED = "no message has met several polls"
    SPLIT = "each message goes to one poll"
    COPIED = "each message goes to all polls"
    NEWEST_ONLY = "only the newest poll gets messages"
    CUT = "the older poll is cut off"
    REFUSED = "a second poll is refused"
    REPEATED = "the last event is repeated"


@dataclass(frozen=True, slots=True, repr=False, kw_only=True)
class TrialMessage:
    """An incoming message or press. Ids are the channel's."""

    writer: str
    number: str
    text: str
    photo: str = ""
    group: str = ""
    sent_at: int = 0
    """Milliseconds by the channel's clock; 0 if it does not say."""
    has_paused_polling: bool = False
    event_name: str
    """The channel's own words for the kind of message."""


@dataclass(frozen=True, slots=True)
class TrialPiece:
    """How one message of an album or a paste has arrived, without any of its content."""

    event: str
    file: bool
    characters: int
    tabs: int
    double_spaces: int
    line_breaks: int

    @classmethod
    def measure(cls, message: TrialMessage) -> TrialPiece:
        """Count a message's characters, and the separators that a table's cells may have."""
        text = message.text
        return cls(
            event=message.event_name if _EVENT_NAME.fullmatch(message.event_name) else "unknown",
            file=bool(message.photo),
            characters=len(text),
            tabs=text.count("\t"),
            double_spaces=text.count("  "),
            line_breaks=max(len(text.splitlines()) - 1, 0),
        )


@dataclass(frozen=True, slots=True)
class TrialState:
    """A channel's last trial. Its results, by step, hold no name or text."""

    code: str
    step: TrialStep
    ends_at: datetime
    results: Mapping[str, str]

    def is_current(self, now: datetime) -> bool:
        """Say whether its time is still running; not if the clock has stepped far back."""
        return timedelta() < self.ends_at - now < 2 * LIFETIME


@dataclass(frozen=True, slots=True)
class TrialMove:
    """What a message has done to a trial."""

    before: TrialStep
    trial: TrialState
    is_misfit: bool = False
    """It does not answer the step, which is to be asked again."""


def start_trial(session: Session, channel: str, code: str, now: datetime) -> None:
    """Replace a channel's trial by one that waits for its code, unless it is still running."""
    last = load_trial(session, channel)
    if last is None or last.step is TrialStep.ENDED or not last.is_current(now):
        row = ChannelTrial(channel=channel, code=code, step=TrialStep.CODE, ends_at=now + LIFETIME)
        put_row(session, ChannelTrial, **row.model_dump())


def load_trial(session: Session, channel: str) -> TrialState | None:
    """Load a channel's last trial, if it has had one."""
    row = session.get(ChannelTrial, channel)
    return None if row is None else _build_state(row)


def read_trial_code(text: str) -> str:
    """Return the code in the words that begin a trial; empty for any other text."""
    match = _START.fullmatch(fold_text(text[:100]))
    return match[1] if match else ""


def advance_trial(
    session: Session, channel: str, message: TrialMessage, steps: Sequence[TrialStep], now: datetime
) -> TrialMove | None:
    """Give a message to the trial, which has these `steps`; None if it is not the trial's."""
    row = session.get(ChannelTrial, channel, with_for_update=True)
    if row is None or not _build_state(row).is_current(now):
        return None
    step = TrialStep(row.step)
    key = _hash_id(f"{message.writer}/{message.number}")
    if message.number and key in row.seen:
        return TrialMove(step, _build_state(row))
    if not _belongs_to_trial(row, message):
        return None
    row.seen = [*row.seen, key][-REMEMBERED_MESSAGES:]
    fits = _apply_message(row, message, steps, now)
    if row.step == TrialStep.ENDED:
        row.writer = ""
    return TrialMove(step, _build_state(row), is_misfit=not fits)


def _apply_message(
    row: ChannelTrial, message: TrialMessage, steps: Sequence[TrialStep], now: datetime
) -> bool:
    """Change the trial as a message asks, and say whether it fits the present step."""
    step = TrialStep(row.step)
    if step is TrialStep.CODE:
        row.writer = _hash_id(message.writer)
        row.ends_at = now + LIFETIME
        row.step = steps[0]
    elif fold_text(message.text) == fold_text(STOP):
        row.step = TrialStep.ENDED
    elif step is TrialStep.BURST and message.text in DIGITS:
        row.digits = (row.digits + message.text)[: 2 * len(DIGITS)]
    elif _is_piece(step, message):
        _note_piece(row, message)
    elif step is TrialStep.BEFORE_PAUSE and message.has_paused_polling:
        row.step = TrialStep.PAUSE
        row.paused_at = message.sent_at
    elif step is TrialStep.BEFORE_PAUSE and step not in steps:
        _finish_step(row, SKIPPED, steps)
    elif result := _judge_answer(row, message):
        _finish_step(row, result, steps)
    else:
        return False
    return True


def record_trial_result(session: Session, channel: str, name: str, result: str) -> None:
    """Record a result that only the channel's client can tell."""
    if row := session.get(ChannelTrial, channel, with_for_update=True):
        row.results = {**row.results, name: result}


def _belongs_to_trial(row: ChannelTrial, message: TrialMessage) -> bool:
    if message.group:
        return row.step == TrialStep.GROUP and row.code in message.text
    if row.step == TrialStep.CODE:
        return read_trial_code(message.text) == row.code
    return row.writer == _hash_id(message.writer)


def _judge_answer(row: ChannelTrial, message: TrialMessage) -> str:
    """Return the result that a message gives the present step; empty if it is no answer."""
    word = fold_text(message.text).rstrip(".")
    if row.step in (TrialStep.ALBUM, TrialStep.PASTE):
        return _judge_pieces(row, word)
    match row.step:
        case TrialStep.LONG_TEXT if word in _LONG_TEXT_RESULTS:
            result = _LONG_TEXT_RESULTS[word]
        case TrialStep.BURST if word == NEXT and row.digits:
            result = PASSED if tuple(row.digits) == DIGITS else f"received {' '.join(row.digits)}"
        case TrialStep.PHOTO if message.photo or not word:
            result = "not downloaded" if message.photo else "came without a file"
        case TrialStep.LINK if "zalo.me" in word or not word:
            result = PASSED if word else "came empty"
        case TrialStep.BUTTON if word == BUTTON:
            result = PASSED
        case TrialStep.GROUP if message.group:
            result = PASSED if row.writer == _hash_id(message.writer) else "writer has another id"
        case TrialStep.PAUSE if word == DIGITS[1]:
            is_in_time = 0 < message.sent_at - row.paused_at < PAUSE_SECONDS * 1000
            result = PASSED if is_in_time else TOO_LATE
        case TrialStep.PAUSE if word == NEXT:
            result = "lost"
        case _:
            result = SKIPPED if word == NEXT else ""
    return result


def _judge_pieces(row: ChannelTrial, word: str) -> str:
    """Return the result of an album or a paste that a word ends; empty for any other word."""
    pieces = _list_pieces(row)
    if row.step == TrialStep.PASTE and _COUNT.fullmatch(word):
        return _judge_paste(pieces, int(word))
    if word != NEXT:
        return ""
    if not pieces:
        return SKIPPED
    if row.step == TrialStep.PASTE:
        return _judge_paste(pieces, len(pieces))
    photos = sum(piece.file for piece in pieces)
    return PASSED if photos >= ALBUM_SIZE else f"received {photos} of {ALBUM_SIZE}"


def _judge_paste(pieces: Sequence[TrialPiece], sent: int) -> str:
    """Return the result of a paste that was `sent` as so many messages."""
    if len(pieces) < sent:
        return f"received {len(pieces)} of {sent}"
    if any(piece.file for piece in pieces):
        return "came as a picture or a file"
    if not all(piece.characters for piece in pieces):
        return "a piece came empty"
    is_short = len(pieces) == 1 and pieces[0].characters < PASTE_LENGTH
    return TOO_SHORT if is_short else PASSED


def _is_piece(step: TrialStep, message: TrialMessage) -> bool:
    """Say whether a message is part of the album or the paste that a step has asked for."""
    if step is TrialStep.ALBUM:
        return bool(message.photo) or not message.text
    word = fold_text(message.text).rstrip(".")
    return step is TrialStep.PASTE and word != NEXT and not _COUNT.fullmatch(word)


def _note_piece(row: ChannelTrial, message: TrialMessage) -> None:
    """Add a piece's measures to the results, from which the report prints them."""
    number = len(_list_pieces(row)) + 1
    if number <= MOST_PIECES:
        piece = TrialPiece.measure(message)
        row.results = {**row.results, f"{row.step} piece {number}": json.dumps(asdict(piece))}


def _list_pieces(row: ChannelTrial) -> list[TrialPiece]:
    prefix = f"{row.step} piece "
    stored = (result for name, result in row.results.items() if name.startswith(prefix))
    return [TrialPiece(**json.loads(result)) for result in stored]


def _finish_step(row: ChannelTrial, result: str, steps: Sequence[TrialStep]) -> None:
    step = TrialStep.PAUSE if row.step == TrialStep.BEFORE_PAUSE else TrialStep(row.step)
    row.results = {**row.results, step.value: result}
    order = list(TrialStep)
    later = (other for other in steps if order.index(other) > order.index(step))
    row.step = next(later, TrialStep.ENDED)


def _hash_id(value: str) -> str:
    return hashlib.sha256(value.encode()).hexdigest()[:16]


def _build_state(row: ChannelTrial) -> TrialState:
    return TrialState(row.code, TrialStep(row.step), row.ends_at, row.results)
