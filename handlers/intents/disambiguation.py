"""Choose between intents that are worded alike, by the situation of the person who writes.

The classifier sees only the words. What waits for the writer, an open vote and her office say which
of two neighbouring things she means.
"""

from handlers.intents.answering.small_talk import Remark
from handlers.intents.commands.free_text import EVERYBODY, find_meeting_kind, find_review_name
from handlers.intents.commands.vote_question import VOTE_VERB, cut_off_order
from handlers.intents.definitions import load_intents
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import FILLERS, speaks_of_self
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.periods import PERIOD
from handlers.intents.parsing.unknown_names import mark_unknown_name
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.toolkit.grammar.dates_and_times import DAY, HOUR
from handlers.toolkit.grammar.examples import ITEM, UNIT, load_matcher
from handlers.toolkit.grammar.sentence import Sentence
from handlers.voting.due_decisions.next_step import has_own_decisions
from models.meetings.tables import MeetingKind
from models.people.queries.logins import list_unrepresented_units
from models.people.queries.questions_to_head import list_inquiries
from models.scoring.rules.appraiser_replies import restores_points, returns_points
from models.shared.grammar.reasons import BECAUSE
from models.shared.grammar.vocabulary import APPROVING, POLITE
from models.voting.rules.motion import VotingForm

_OF_SCORES = frozenset({"points", "sheet", "table", "rank", "self_score", "period", "appraise"})
STATES_CHOICE = (
    rf"(?:bầu|chọn|phiếu|ủng hộ)(?: cho)? {UNIT}|{APPROVING}|phản đối"
    r"|(?:tôi|mình|em|anh|chị) (?:chọn|bầu)"
    r"|(?:my|our)(?: own)? (?:vote|choice) (?:goes?|went)|i (?:voted? (?:for|against)|choose|chose)"
)
_MATTERS_OF_VOTES = frozenset(
    {
        *("sessions", "honours", "rule_honours", "dossier", "handover", "offices", "leaders"),
        *("ranking", "rule_grades", "next_stage", "points", "unit", "item", "score", "correct"),
        *("appraise", "object", "objections"),
    }
)
"""Intents for which an order for a vote is taken because of what the vote is on."""
_OF_REMINDING = frozenset({"remind", "submit", "send", "late", "not_yet"})
_CHANGES_SCHEDULE = (
    r"^(?:\S+ ){0,4}?(?:(?:đổi|sửa|chỉnh|dời|lùi)(?: lại)? (?:giờ|ngày|lịch|mốc) nhắc(?! tôi)"
    r"|(?:change|move|shift|set)(?: the)? (?:reminders|reminder (?:time|hour|day|schedule)s?))"
    rf"|^(?:please )?send(?: the)? reminders at (?:{HOUR}|[0-9]+)$"
)
"""The classifier takes these for quiet hours, a meeting's time or an order to remind now."""
_OWN_BALLOT = f"(?:cho (?:tôi|mình)|let me) (?:bầu|{VOTE_VERB})"
_INVITE = "mời|invite"
_SHORTEST_MATTER = 4
_TAKING_BACK = frozenset({"undo", "remove"})
_OF_ENTRY = r"sao .+ (?:được|có|ra|còn) [0-9]\S*|(?:ghi|lưu)(?: lại| vào)? chưa"
"""A question about what an item holds: “sao … chỉ được 4 điểm”, “… đã ghi chưa”."""
_OF_DECLARATION = r"(?:khai|tự chấm)(?: \w+){0,5} (?:bao nhiêu|mấy|gì|thế nào)"
_OF_OUTCOME = r"(?:trả lời|được chấp nhận)(?: \w+){0,6} (?:chưa|không)"
_CHANGING_SHEET = "rút|thu hồi|lấy lại|hủy|sửa|chỉnh|bổ sung|nộp lại"
_ALL_TOTALS = "^(?!.*(?:hạng|rank)).*(?:tổng hợp|điểm|totals?|scores?|points)"
"""“Bảng tổng hợp” (the summary table), “all the scores”; not “bảng xếp hạng” (the ranking)."""
_MOVES_TO = (
    "(?:chuyển|dời|đổi|lùi|hoãn|moved?|shift(?:ed)?)"
    "(?: (?:lại|lịch|giờ|ngày|cuộc|buổi|họp|hội nghị|the|meeting|it)){0,3} (?:qua|sang|đến|tới|to)"
)
"""Takes “dời cuộc họp sang”, and leaves “chuyển đổi số 14h đến 16h” (on digital government)."""
_FURTHER_MEETING = (
    "(?:họp|mời) thêm|thêm (?:một )?(?:cuộc|buổi)|lần (?:2|hai)|chuẩn bị|another|second|prepare"
    r"|(?:họp|hội nghị) (?!cụm|khối|hội nghị|sơ kết|tổng kết)(?:\S+ )+(?:sơ|tổng) kết"
    "|(?:sơ|tổng) kết phong trào(?! thi đua)"
)
"""“Họp rút kinh nghiệm sau tổng kết” (meet to learn from the conference) calls another meeting."""
_RESULTS = (
    "kết quả|(?:bảng )?(?:điểm|xếp hạng|tổng hợp)|thứ hạng"
    "|results?|scores?|points|rankings?|standings|(?:score )?table"
)
_WHOSE_RESULTS = f"{PERIOD}|{VOTE_VERB}|thi đua|sơ kết|tổng kết|của|về|the|our|final|review|of"
_ANNOUNCING = (
    f"(?:thông )?báo|gửi|đến|tới|biết|announce|send|tell|to|units|now|{EVERYBODY}|{POLITE}"
)
_WHY = r"^(?:\S+ ){0,2}(?<!làm )(?<!thì )sao \w+ \w+"


def choose_neighbour(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Return the intent that this person more likely means; mostly the one that was guessed."""
    if not facts.cluster:
        return intent
    if _orders_vote(facts, sentence, intent):
        return "quick_vote"
    if intent in load_intents() and sentence.find(_CHANGES_SCHEDULE) and facts.look_up("remind"):
        return "reminder_plan"
    if intent == "announce" and _names_only_results(sentence):
        intent = "next_stage" if facts.look_up("run") else "ranking"
    if intent == Remark.CHAT and _dates_review(facts, sentence):
        intent = "change_meeting"
    intent = _choose_by_subject(facts, sentence, intent)
    choose = (
        _choose_among_questions if sentence_types.is_question(sentence) else _choose_among_orders
    )
    return _choose_by_state(facts, sentence, choose(facts, sentence, intent))


def _dates_review(facts: Facts, sentence: Sentence) -> bool:
    """Say whether the head names a review's meeting and a day."""
    return bool(sentence.find(DAY) and facts.look_up("run") and find_review_name(sentence))


def _choose_by_subject(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Tell the sheet from the report, a vote from its result, and calling from moving."""
    match intent:
        case "report_deadline" if sentence.find("gửi|nộp") and facts.unsent:
            return intent if "report" in list_concepts(sentence) else "deadline"
        case "turnout" | "run_vote" if sentence.find("kiểm phiếu xong|kết quả"):
            return "vote_results" if facts.voted and not facts.votes else intent
        case "ranking" if sentence.find("^results?$") and facts.voted:
            return "vote_results"  # as `/results` does
        case "ranking" if sentence.find(_ALL_TOTALS) and facts.look_up("scoring"):
            return "download_table"  # which leads to the totals so far, and not to earlier ranks
        case "call_meeting" if _moves_called_meeting(facts, sentence):
            return "change_meeting"
    return intent


def _names_only_results(sentence: Sentence) -> bool:
    """Say whether all that an order announces is the name of the scores, or of a vote's result."""
    rest = sentence.drop(f"{_ANNOUNCING}|{_RESULTS}|{_WHOSE_RESULTS}|{FILLERS}|[,;]")
    return bool(sentence.find(_RESULTS)) and not rest.tokens


def _choose_by_state(facts: Facts, sentence: Sentence, intent: str) -> str:
    match intent:
        case "inquiries" | "objections" | "object" | "rule_change_vote" | "withdraw":
            return _choose_among_disputes(facts, sentence, intent)
        case "appraise" if _disputes_points(facts, sentence):
            intent = "object"
        case "score" | "hand_in" if "close" in list_concepts(sentence):
            may_close = facts.look_up("run") and facts.look_up("scoring")
            return "next_stage" if may_close and not speaks_of_self(sentence) else intent
        case "score" if facts.look_up("run") and not facts.latest:
            intent = "open_period"
        case "hand_in" if facts.look_up("run") and not facts.criteria:
            intent = "edit_criteria"  # the only table that she can have finished
        case "deadline" if sentence.find("giải trình") and facts.told:
            return "objection_deadline"
        case "unit" | "status" | "points" if sentence.find(f"(?:xem|mở)(?: bảng)?(?: của)? {UNIT}"):
            is_mine = any(map(facts.waiting.find_sheet, sentence.list_values(UNIT)))
            intent = "appraise" if is_mine and not sentence_types.is_question(sentence) else intent
        case "leaders" | "ranking" if sentence.find("lại(?: cả| toàn bộ)? bảng") and facts.unsent:
            intent = intent if list_concepts(sentence) & {"rank", "table"} else "score"
        case "next_stage":
            return _choose_vote_or_scores(facts, sentence)
    return intent


def _disputes_points(facts: Facts, sentence: Sentence) -> bool:
    """Say whether a member who cannot change the open table says what an item should get."""
    if not facts.look_up("review") or facts.look_up("run") or facts.appraises:
        return False
    names_item = sentence.find(ITEM) or find_item_subject(facts, sentence)
    return bool(names_item or "dispute" in list_concepts(sentence))


def _moves_called_meeting(facts: Facts, sentence: Sentence) -> bool:
    """Say whether a sentence gives a new time to a meeting that is called already.

    A review has one conference, so naming it is enough. Another meeting needs a word for moving.
    """
    if not sentence.find(f"{DAY}|{HOUR}") or sentence.find(_FURTHER_MEETING):
        return False
    kind = find_meeting_kind(sentence)
    if kind == MeetingKind.THEMATIC and not sentence.find(_MOVES_TO):
        return False
    return facts.find_coming(kind) is not None


def may_invite_to_join(facts: Facts, sentence: Sentence) -> bool:
    """Say whether “mời các đơn vị” names no occasion, while some unit has yet to join."""
    if not sentence.find(_INVITE) or sentence.drop(f"{_INVITE}|{EVERYBODY}|{POLITE}|muốn").tokens:
        return False
    turn = facts.turn
    return bool(
        facts.look_up("invite")
        and list_unrepresented_units(turn.session, facts.cluster, turn.now, turn.today)
    )


def speaks_of_voting(sentence: Sentence) -> bool:
    """Say whether a sentence has a word for a vote, other than in a reason that it gives."""
    request = Sentence.read(BECAUSE.split(sentence.typed, maxsplit=1)[0])
    return bool(request.find(VOTE_VERB)) or "vote" in list_concepts(request)


def _orders_vote(facts: Facts, sentence: Sentence, intent: str) -> bool:
    """Say whether the head wants a new vote. Which one is for the review's state to offer."""
    if intent not in ("vote", *_MATTERS_OF_VOTES) or not facts.look_up("run"):
        return False
    if sentence_types.is_question(sentence) or not speaks_of_voting(sentence):
        return False
    if _is_about_running_vote(facts, sentence, intent):
        return False
    if intent == "vote" and not facts.votes and _brings_question(sentence):
        return True
    return has_own_decisions(facts.turn, facts.cluster)


def _brings_question(sentence: Sentence) -> bool:
    """Say whether a matter follows the word for a vote, other than the writer's own choice."""
    if not sentence.find(VOTE_VERB) or sentence.find(STATES_CHOICE):
        return False
    return len(cut_off_order(sentence).tokens) >= _SHORTEST_MATTER


def _is_about_running_vote(facts: Facts, sentence: Sentence, intent: str) -> bool:
    """Say whether a sentence may ask for her waiting ballot, state her choice, or end a vote."""
    if intent == "next_stage":
        return _choose_vote_or_scores(facts, sentence) != intent
    if intent == "vote" and sentence.find(_OWN_BALLOT):
        return True
    if intent != "vote" or not facts.votes:
        return False

    waiting = {unit.person_id for vote in facts.votes for unit in vote.waiting}
    is_secret = any(vote.form is VotingForm.SECRET for vote in facts.votes)
    return is_secret or facts.turn.me.person_id in waiting or bool(sentence.find(STATES_CHOICE))


def _choose_among_questions(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Choose what a question is about, by how far the own sheet and the appraisal have come."""
    if intent in ("late", "status", "board") and sentence.find("chưa thẩm định|thẩm định xong"):
        return "missing" if facts.appraises else intent
    if intent == "late" and mark_unknown_name(sentence) != sentence:
        return "status"  # the classifier cannot tell “has Oakwood …” from “has anybody …”
    if sentence.find("giải trình") and not sentence.find("hạn"):
        if facts.answers_explanations:
            return "explain" if intent in ("status", "unit", "missing", "objections") else intent
        return "inquiries" if facts.told and sentence.find(_OF_OUTCOME) else intent
    is_own_cut = sentence.find(_WHY) and facts.told and not facts.appraises
    if is_own_cut and find_item_subject(facts, sentence):
        return "why_changed"
    is_of_entry = intent == "why_changed" or sentence.find(_OF_ENTRY)
    is_unappraised = is_of_entry and facts.look_up("scoring") and not sentence.find(PERIOD)
    is_of_item = is_unappraised or (sentence.find(_OF_DECLARATION) and facts.appraises)
    return "rule_item" if is_of_item and find_item_subject(facts, sentence) else intent


def _choose_among_orders(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Tell looking or handing in from withdrawing, and appraising from returning or reminding."""
    if intent == "remind" and facts.appraises and not sentence.find(UNIT):
        return intent if list_concepts(sentence) & _OF_REMINDING else "appraise"
    if intent == "return_sheet" and facts.appraises:
        is_of_points = restores_points(sentence.typed) or returns_points(sentence.typed)
        return "appraise" if is_of_points else intent
    if intent == "withdraw" and sentence.find("xem|coi") and not sentence.find(_CHANGING_SHEET):
        return "score"
    if intent == "withdraw" and sentence.find("nộp lại") and not sentence.find("rút|sửa|không"):
        return "hand_in" if facts.unsent else intent
    is_withdrawn = intent in ("item", "correct") and sentence.find("rút (?:lại|về|bảng)")
    return "withdraw" if is_withdrawn and facts.sent else intent


def takes_objection_back(sentence: Sentence) -> bool:
    """Say whether a sentence takes something back that is neither a ballot nor a sheet."""
    concepts = list_concepts(sentence)
    is_of_objection = "dispute" in concepts or sentence.find("ý kiến")
    return bool(concepts & _TAKING_BACK and is_of_objection) and "vote" not in concepts


def list_concepts(sentence: Sentence) -> set[str]:
    """Return the names of the terms of `concepts.toml` that a sentence has."""
    matcher = load_matcher()
    return set(matcher.list_concepts(matcher.split(sentence.typed)))


def _choose_vote_or_scores(facts: Facts, sentence: Sentence) -> str:
    """Say whether “chốt” and “công bố” are about a vote or about the period's scores."""
    concepts = list_concepts(sentence)
    if concepts & _OF_SCORES:
        return "next_stage"
    if facts.votes:
        return "run_vote"
    return "vote_results" if "vote" in concepts and facts.voted else "next_stage"


def _choose_among_disputes(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Choose between a question to the head, an explanation, an objection and a ballot."""
    if takes_objection_back(sentence) and facts.waiting.list_objections_by(facts.unit):
        # During a vote, “ý kiến” is also what a unit has cast.
        return intent if facts.votes and intent == "rule_change_vote" else "objections"
    if intent == "object" and facts.look_up("appraisal"):
        if any(map(facts.waiting.find_sheet, sentence.list_values(UNIT))):
            return "explain" if sentence.find("giải trình") else "appraise"
        return "explain" if facts.told or facts.waiting.explanations else intent
    if intent == "inquiries" and not sentence.find("hỏi đáp|câu hỏi") and facts.look_up("run"):
        return _choose_what_waits(facts)
    return "explain" if intent == "objections" and facts.waiting.explanations else intent


def _choose_what_waits(facts: Facts) -> str:
    turn = facts.turn
    inquiries = list_inquiries(turn.session, turn.me, facts.cluster, turn.today)
    if any(not inquiry.reply for inquiry in inquiries):
        return "inquiries"
    if facts.waiting.objections:
        return "objections"
    return "explain" if facts.waiting.explanations else "inquiries"
