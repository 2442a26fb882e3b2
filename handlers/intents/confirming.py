"""Serve a typed “yes” or “no” on a screen that asks for a press."""

from typing import NamedTuple

from handlers.intents.guesses import READ_BACK
from handlers.intents.place import Place
from handlers.intents.sentence import Sentence
from handlers.route import get_route_name
from handlers.screen import Button, Screen
from handlers.turn import Turn

_POLITE = r",|;|ạ|nhé|em|cháu|anh|chị|bot|thế|vậy|đấy|đó|cứ|đi|luôn|giúp|cho|tôi|mình"
_MILD = r"vâng|dạ|ừ|ừm|uh|ờ|ok|oke|okay|được|rồi|yes"
_EXPLICIT = r"đồng ý|xác nhận|nhất trí|đúng|chuẩn|chính xác|phải|confirm"
_GO_AHEAD = r"(?:gửi|lưu|ghi|mở|làm|chốt|duyệt|thực hiện)(?= đi| luôn| nhé|$)"
_DENIAL = r"^(?:không phải|sai|không đúng|chưa đúng)$"
_ANSWER_PROPOSALS = ("sheet.set", "ask.keep")
_LONGEST = 40


class Press(NamedTuple):
    """A button that a typed word stands for."""

    route: str


def serve_yes_or_no(turn: Turn, place: Place) -> Press | Screen | None:
    """Press what was just read back, or point to the button; None for any other text.

    A mere “ừ” may only acknowledge a command, and nothing typed hands in a sheet or opens a vote.
    """
    proposal = _find_proposal(turn, place)
    primary = (action for action in place.actions if action.style == "primary")
    may_be_answer = place.is_ballot or place.is_at_item or (place.asks and not place.holds_input)
    main = proposal or (None if may_be_answer else next(primary, None))
    if main is None or len(turn.text) > _LONGEST or "?" in turn.text:
        return None
    t, said = turn.t, Sentence.read(turn.text)
    rest = said.drop(f"{_MILD}|{_POLITE}")
    if proposal and rest.find(_DENIAL):
        return place.redraw().with_notice(t("All right, nothing has been done."))
    is_label = said.line.lower() == Sentence.read(main.label).line.lower()
    has_other_words = said.drop(_GO_AHEAD).drop(f"{_EXPLICIT}|{_MILD}|{_POLITE}").tokens
    if (has_other_words and not is_label) or not (rest.tokens or said.find(_MILD)):
        return None
    is_direct = get_route_name(main.to) in _ANSWER_PROPOSALS
    if proposal and (is_direct or (rest.tokens and not turn.by_zalo)):
        return Press(main.to)
    # Zalo has its own word, which knows whether another message has come in between.
    sentence = (
        t("Nothing is done yet. To go ahead, reply as written below.")
        if turn.by_zalo
        else t("Nothing is done yet. To go ahead, press “%(label)s”.", label=main.label)
    )
    return place.redraw().with_notice(sentence)


def _find_proposal(turn: Turn, place: Place) -> Button | None:
    """Return the button that confirms an answer or a command which the screen has read back."""
    proposals = [
        action
        for action in place.actions
        if (name := get_route_name(action.to)) in ("ask.run", "sheet.meant")
        or (name == "sheet.set" and action.role == "notice")
        or (name == "ask.keep" and READ_BACK in turn.kept)
    ]
    return proposals[0] if len(proposals) == 1 else None
