"""Lead the head to the screen that cancels an open vote, if she types that she wants it undone.

This works on her own ballot too: “hủy biểu quyết” (cancel the vote).
"""

from handlers.intents.facts import Facts
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.request import LONGEST
from handlers.intents.typed_confirmations import POLITE
from handlers.route import get_route_name, pack, unpack
from handlers.turn import Turn
from models.scoring.rules.appraiser_replies import BECAUSE
from models.voting.queries.open_votes import VoteProgress

_FILLERS = f"{POLITE}|tôi|mình|muốn|xin|à|ơ|ôi|thôi|rồi|mất|này|đi|,|i|want to|please|the|this|it"
_VOTE = "(?:(?:cuộc|lượt) )?(?:biểu quyết|bỏ phiếu|bình chọn|vote|voting|poll)"
_CANCEL = f"^(?:hủy(?: bỏ)?|cancel) {_VOTE}(?: vừa(?: mở)?)?$"
_OPENED_BY_MISTAKE = f"^(?:(?:mở nhầm|lỡ mở) {_VOTE}|opened {_VOTE} by mistake)$"
_MISTAKE = "^(?:(?:mở )?nhầm|(?:opened by )?mistake)$"
_SCREENS_OF_ONE_VOTE = ("ballot.show", "ballot.vote", "voting.show")
_SCREENS_OF_VOTES = (*_SCREENS_OF_ONE_VOTE, "ballot.list", "voting.run")


def find_cancelling_route(turn: Turn, shown_route: str) -> str | None:
    """Return the route that asks before a vote is cancelled; None for any other text or writer."""
    text = turn.text[:LONGEST]
    sentence = Sentence.read(text).drop(_FILLERS)
    order = BECAUSE.split(text)[0]  # the screen asks for the reason
    is_order = bool(Sentence.read(order).drop(_FILLERS).find(_CANCEL))
    is_bare_mistake = get_route_name(shown_route) in _SCREENS_OF_VOTES and sentence.find(_MISTAKE)
    if not (is_order or is_bare_mistake or sentence.find(_OPENED_BY_MISTAKE)):
        return None

    facts = Facts(turn)
    if not (facts.look_up("run") and facts.votes):
        return None
    vote = _choose_vote(facts, shown_route)
    if is_bare_mistake and _has_voted(facts, vote):  # the mistake may be her own choice
        return None
    return pack("voting.voiding", vote.motion_id, int(not is_order))


def _choose_vote(facts: Facts, shown_route: str) -> VoteProgress:
    """Choose the open vote that is on screen, or else the one that was opened last."""
    shown_id = None
    if get_route_name(shown_route) in _SCREENS_OF_ONE_VOTE:
        shown_id = int(unpack(shown_route)[1][0])
    return max(facts.votes, key=lambda vote: (vote.motion_id == shown_id, vote.opened_at))


def _has_voted(facts: Facts, vote: VoteProgress) -> bool:
    """Say whether the writer's unit has voted on this motion, or on one opened with it."""
    together = (other for other in facts.votes if other.opened_at == vote.opened_at)
    return any(
        unit.voted for other in together for unit in other.roll if unit.unit_id == facts.unit
    )
