"""Read a new deadline that is typed at the preview of a period or a vote, such as “hạn 25/11”."""

from handlers.intents.current_screen import TypingPlace
from handlers.intents.request import LONGEST
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.grammar.dates_and_times import TIMES, mark_times
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.turn import Turn
from models.shared.grammar.vocabulary import POLITE
from models.shared.refusals import NotADate

_BESIDE_DEADLINE = (
    "hạn|đến|ngày|đổi|sửa|lùi|sang|thành|là|cơ|mà|due|deadline|until|by|change|move|set|the|to|is"
)


def change_previewed_deadline(turn: Turn, place: TypingPlace) -> str | None:
    """Return the preview with the typed deadline; None for any other text or screen.

    Raises NoSuchDay, DateInPast, DateTooFar.
    """
    route = get_route_name(place.route)
    is_vote = route == "decide.show" and any(x.to.startswith("decide.when:") for x in place.buttons)
    if not (is_vote or route == "period.preview") or len(turn.text) > LONGEST:
        return None
    sentence = mark_times(Sentence.read(turn.text))
    subject = "biểu quyết|bỏ phiếu" if is_vote else "nộp"
    if sentence.drop("|".join([*TIMES, subject, _BESIDE_DEADLINE, POLITE])).typed:
        return None

    try:
        due_at = parse_deadline(" ".join(sentence.list_typed(*TIMES)), turn.written)
    except NotADate:
        return None

    _, args = unpack(place.route)
    if is_vote:
        return pack("decide.until", *args, due_at)
    cluster_id, year, code, _, *grace_days = args
    return pack(route, cluster_id, year, code, due_at, *grace_days)
