"""Turn a sentence about points in the open table into the head's change or a member's proposal."""

from handlers.intents.current_screen import TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import is_supposed
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.splitting import read_message
from handlers.intents.request import LONGEST
from handlers.intents.score_sentence import ScoreSentence, read_score_sentence
from handlers.scoring.score_table.correcting import preview_ruling
from handlers.scoring.score_table.objections import propose_objection
from handlers.scoring.score_table.ranking import leads_period, show_unit
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.conference.hall_scores import follow_chair
from handlers.voting.deciding.unit_points import ask_item
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.rules.appraiser_replies import names_points
from models.scoring.tables import Period
from models.shared.grammar.reasons import BECAUSE
from models.voting.queries.conferences.scoring_session import find_scoring_meeting, may_object
from models.voting.queries.deciding.due_decisions import Decision

_EDITOR = "agreeing.correcting"
_SHEET_ROUTES = frozenset({_EDITOR, "ranking.unit", "ranking.item", "decide.unit"})
_CHANGING = (
    "sửa|chỉnh|trừ|cộng|nâng|hạ|giảm|tăng|bớt|còn|lên|xuống|đề nghị|bỏ điểm"
    "|(?<!hoàn )thành(?= [0-9])"
)
_OTHER_REQUEST = "nhắc|nhắn|thông báo|gia hạn|hỏi(?! nghị)|biểu quyết|hoãn|dời|sửa tên|xem(?! lại)"


def serve_score_change(turn: Turn, place: TypingPlace) -> Screen | None:
    """Show the change or proposal that a sentence describes, unsaved; None for other texts."""
    route = get_route_name(place.route)
    is_busy = place.is_ballot or ((place.asks or place.holds_input) and route != _EDITOR)
    if is_busy or len(turn.text) > LONGEST:
        return None
    sentence = Sentence.read(BECAUSE.split(turn.text, maxsplit=1)[0])
    is_explicit = bool(sentence.find(_CHANGING))
    if sentence_types.is_question(sentence) or is_supposed(sentence):
        return None
    facts = Facts(turn)
    shown = None
    if route in _SHEET_ROUTES:
        shown = access.load_any_sheet(
            turn.session, turn.me, int(unpack(place.route)[1][0]), turn.today
        )
    period = shown.period if shown else facts.latest
    if period is None or not period.stage.is_open or period.cluster_id != facts.cluster:
        return None
    is_explicit = is_explicit or _orders_appraising(turn, period, place)
    for_vote = _is_moving_points(place)
    is_at_scores = shown or for_vote or route == "ranking.show"
    if not (is_explicit or is_at_scores or find_scoring_meeting(turn.session, period, turn.now)):
        return None
    screen = _read_sentence(
        facts,
        period,
        shown,
        is_editing=route == _EDITOR,
        is_explicit=is_explicit,
        for_vote=for_vote,
    )
    if screen is not None:
        follow_chair(turn, screen)
    return screen


def _orders_appraising(turn: Turn, period: Period, place: TypingPlace) -> bool:
    """Say whether the head gives points as she did in the appraisal: “Customs item 3 to 18”."""
    if not (any(map(str.isdigit, turn.text)) and leads_period(turn, period)):
        return False
    request = read_message(turn, turn.text, place.exchange)[0]
    return request.intents == ("appraise",)


def _is_moving_points(place: TypingPlace) -> bool:
    """Say whether the screen prepares a vote, so that typed points become a motion for it."""
    if not place.route:  # a new chat has no screen yet
        return False

    route, args = unpack(place.route)
    if route == _EDITOR:
        return args[2:] == ("1",)
    if route == "decide.show":
        return args[-1] == Decision.POINTS
    return route in ("decide.list", "decide.unit")


def _read_sentence(
    facts: Facts,
    period: Period,
    shown: OpenSheet | None,
    *,
    is_editing: bool,
    is_explicit: bool,
    for_vote: bool,
) -> Screen | None:
    turn = facts.turn
    is_head = leads_period(facts.turn, period)
    if not is_head and (is_editing or not may_object(turn.session, turn.me, period, turn.now)):
        return None
    implied: int | None = None
    if shown:
        implied = shown.sheet.unit_id
    elif not is_head:
        implied = facts.unit
    sentence = read_score_sentence(facts, turn.text, period.id, implied)
    if sentence is None:
        return None

    units = sentence.units
    clause = sentence.clause
    sheet_id = sentence.opened.sheet.id
    # Names are left out, since without diacritics “xã hội” (social) ends like “hỏi” (ask).
    words = Sentence.read(
        ", ".join(f"{x.lead} {x.value}" for x in (clause, *sentence.further_clauses))
    )
    amends_shown = is_editing and not (units or clause.code)
    if amends_shown or words.find(_OTHER_REQUEST):
        return None
    if clause.item is None:
        is_other_unit = units and not (is_editing and sentence.opened is shown)
        if not (is_head and is_other_unit and is_explicit and names_points(clause.words)):
            return None
        items = ask_item(turn, sheet_id) if for_vote else show_unit(turn, sheet_id, 0)
        return items.with_notice(turn.t("Please choose the item to change."))
    screen = _preview(
        turn,
        sentence,
        is_head=is_head,
        may_ask=is_explicit and not is_editing,
        for_vote=for_vote,
    )
    if screen:
        sentence.refuse_further_changes()
    return screen


def _preview(
    turn: Turn, sentence: ScoreSentence, *, is_head: bool, may_ask: bool, for_vote: bool
) -> Screen | None:
    """Read a sentence's points back as the head's change, or as a member's objection.

    With `may_ask`, the head is asked for the points if the sentence names none.
    """
    change = sentence.read_possible_change()
    if change is None:
        return None

    number, judged, ruling = change
    opened = sentence.opened
    if is_head and (ruling.may_change or may_ask):
        return preview_ruling(turn, opened.sheet.id, number, ruling, for_vote=for_vote)
    if not ruling.may_change or (ruling.value and ruling.points == judged.points):
        return None  # it may be an objection in words alone
    return propose_objection(turn, opened, number, turn.text, ruling)
