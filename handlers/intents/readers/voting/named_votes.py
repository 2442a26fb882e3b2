"""Lead “who voted against?” to the units' choices in the latest vote, if that was named."""

from datetime import timedelta

from handlers.intents.current_screen import TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.request import LONGEST
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.turn import Turn
from models.shared.grammar.vocabulary import APPROVING
from models.voting.queries.motion import load_motion
from models.voting.queries.running.group_votes import find_last_ended_motion
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState

_LEAD_IN = "(?:(?:cho|tôi|mình|em|xem|hỏi|biết|thế|vậy|có|những|show|tell|me|so|and|,) )*"
_WHO = "(?:ai|(?:đơn vị|bên|xã|trường) nào|who|which (?:units?|ones?))(?: đã| has| have)?"
_OPINION = f"(?:không )?(?:{APPROVING})|phản đối|không có ý kiến"
# “ai bỏ phiếu không đồng ý” (who voted no); not “can anybody see who voted against”
_WHO_VOTED_HOW = (
    f"^{_LEAD_IN}{_WHO} (?:(?:bỏ phiếu|biểu quyết|bầu) (?:{_OPINION}|chống|thuận|trắng)"
    "|(?:voted|did not vote) (?:against|for|no|yes|in favou?r)|abstained)"
)
# “ai không đồng ý vậy” (who disagreed?); not “who disagreed with the appraisal?”
_WHO_THOUGHT_WHAT = (
    rf"^{_LEAD_IN}{_WHO} (?:{_OPINION}|(?:dis)?agreed|(?:was|were) against(?: it)?)"
    r"(?: (?:vậy|thế|nhỉ|ạ|em|\?))*$"
)
_IN_MIND = timedelta(days=7)
"""For so long after its count, a question that names no vote is still about it."""
_SCREENS_OF_RESULT = ("results.show:", "results.votes:")


def find_named_votes(turn: Turn, place: TypingPlace) -> str | None:
    """Return the route that says who voted how; None for any other text, or a secret vote."""
    if place.asks or place.holds_input:
        return None
    sentence = Sentence.read(turn.text[:LONGEST])
    names_vote = sentence.find(_WHO_VOTED_HOW)
    if not (names_vote or sentence.find(_WHO_THOUGHT_WHAT)):
        return None

    facts = Facts(turn)
    if place.route.startswith(_SCREENS_OF_RESULT):
        shown_id = int(unpack(place.route)[1][0])
        return _link_choices(load_motion(turn.session, turn.me, shown_id))
    if facts.votes:  # until the count, only the turnout is known
        is_named = all(vote.form is VotingForm.OPEN for vote in facts.votes)
        return pack("ask.answer", "turnout") if is_named else None

    latest = find_last_ended_motion(turn.session, facts.cluster)
    if latest is None or latest.closed_at is None:
        return None
    return _link_choices(latest) if names_vote or turn.now - latest.closed_at < _IN_MIND else None


def _link_choices(motion: Motion) -> str | None:
    if motion.form is not VotingForm.OPEN:
        return None
    is_counted = motion.state is MotionState.CLOSED
    return pack("results.votes" if is_counted else "results.show", motion.id)
