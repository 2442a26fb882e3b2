"""Read which step of an open vote the head's words order: cancel, extend, count or remind.

An order is about a vote if it has a word for one, or if it names nothing at all. Its other words
must then be those of that vote's question.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto

from handlers.intents.commands.free_text import COUNTED_UNITS, EVERYBODY
from handlers.intents.disambiguation import STATES_CHOICE, list_concepts
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.names import STRANGER
from handlers.intents.parsing.unknown_names import mark_unknown_name
from handlers.intents.request import extract_meaningful_words
from handlers.toolkit.grammar.dates_and_times import DAY, HOUR, MINUTES, SPAN, TIMES, VAGUE
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.grammar.vocabulary import POLITE
from models.voting.queries.running.open_votes import VoteProgress


class VoteStep(Enum):
    """What the head wants done with an open vote."""

    CANCEL = auto()
    EXTEND = auto()
    COUNT = auto()
    REMIND = auto()
    SHOW = auto()
    """The order could mean several of the others."""


@dataclass(frozen=True, slots=True)
class StepOrder:
    """A step, and what else its order says."""

    step: VoteStep
    words: Sentence
    """The order's own clause and those after it, without a reason."""
    names_vote: bool
    is_mistake: bool = False
    """It says that the vote was opened by mistake."""
    subject: tuple[str, ...] = ()
    """The words by which it says which vote is meant."""


_VOTE = (
    "(?:(?:cuộc|lượt|đợt) )?(?:biểu quyết|bỏ phiếu|bình chọn|bình bầu|bầu|lấy ý kiến|thăm dò)"
    "|(?<=kiểm )phiếu|(?<=đếm )phiếu|(?<=chốt )phiếu|vote[sd]?|voting|voters|poll|ballots"
)
_NOT_VOTED = f"voted|(?<=chưa )(?:{_VOTE})"
_BEFORE_VOTE = f"(?=(?: (?:luôn|ngay|sớm|lại|cái|the|this|that))* (?:{_VOTE})(?!\\S))"
_DURATION = f"(?:{SPAN}|{MINUTES}|{HOUR}|{VAGUE})"
_VERBS = {
    # “hủy giúp tôi” (cancel it for me), “call it off”; not “bỏ phiếu” (cast a vote)
    VoteStep.CANCEL: (
        "hủy(?: bỏ)?|cancel|call(?: \\S+){0,2} off|scrap|abort|annul"
        f"|(?:bỏ|xóa|gỡ|thu hồi|delete|drop|void|withdraw|undo|revoke){_BEFORE_VOTE}"
        "|rút(?: lại)?(?= cuộc| lượt)"
    ),
    # “cho thêm 2 ngày” (give 2 more days), “keep it open”; not “thêm đơn vị” (add a unit)
    VoteStep.EXTEND: (
        f"gia hạn|kéo dài|(?:lùi|dời|nới) (?:thời )?hạn|thêm(?= (?:giờ|thời gian|{_DURATION}))"
        f"|extend|prolong|(?:more|extra) time|(?:give|add|allow)(?=(?: \\S+){{0,4}} {_DURATION})"
        "|(?:keep|leave)(?=(?: \\S+){1,2} open)"
    ),
    # “kiểm phiếu” (count the votes), “close the voting”; not “tổ kiểm phiếu” (the tellers)
    VoteStep.COUNT: (
        "(?<!tổ )(?<!ban )(?<!quả )(?:kiểm|đếm|chốt)(?= phiếu)|count|tally"
        f"|(?:chốt|đóng|khóa|kết thúc|close|end|finish){_BEFORE_VOTE}"
    ),
    # “nhắc 2 xã” (remind the 2 communes), “chase them”; not “nhắc tôi” (remind me)
    VoteStep.REMIND: (
        "(?:nhắc(?! nhở)|nhắc nhở)(?!(?: lại)? (?:tôi|mình|em|chị|anh(?! em))(?!\\S))|giục|đôn đốc"
        "|remind(?! me)|(?<=a )reminder|nudge|chase"
    ),
    # “dừng biểu quyết” (stop the vote) may ask for a count as well as for cancelling
    VoteStep.SHOW: f"(?:dừng|ngừng|ngưng|hoãn|stop|halt|pause|postpone){_BEFORE_VOTE}",
}
_ANY_VERB = "|".join(_VERBS.values())
_OPENED_BY_MISTAKE = (
    f"(?:mở|tạo)(?: (?:{_VOTE}))?(?: bị)? (?:nhầm|sai|lộn)|lỡ (?:tay )?mở"
    "|opened(?: \\S+){0,2} (?:by (?:mistake|accident)|in error)"
)
MISTAKE = "nhầm|sai|lộn|(?:by )?mistake|wrong"
MAY_ORDER = (
    f"{_ANY_VERB}|{MISTAKE}|lỡ|opened|thêm|give|add|allow"  # durations are not marked at first
)
"""A text without any of these words orders no step, and needs no further reading."""
_DENIED = (
    "(?:đừng|không|chưa|khỏi|khoan|dont|not|never)"
    f"(?: (?:cần|nên|được|vội|muốn|phải|thể|(?:want |need )?to))? (?:{_ANY_VERB})"
)
# “cancel my vote”, “bỏ phiếu nhầm” (voted wrongly); not “mở biểu quyết nhầm” (opened it wrongly)
_OWN_BALLOT = (
    "(?:hủy(?: bỏ)?|rút(?: lại)?) (?:lá )?phiếu|(?:phiếu|biểu quyết) của"
    "|(?<!mở )(?<!cuộc )(?<!lượt )(?:bỏ phiếu|biểu quyết|bầu|bấm|chọn|nhắn) (?:nhầm|sai|lộn)"
    "|(?:my|our)(?: own| last| units?)? (?:vote|ballot|choice)|(?:i|we) (?:voted|pressed|tapped)"
)
_CODE = "[a-z][0-9]{1,2}"
_POLITE_QUESTION = r"^(?:please )?(?:can|could) (?:we|you)|được không(?=(?: ạ| em| \?)*$)"
_CANCELS_VOTE = (
    f"(?:{_VERBS[VoteStep.CANCEL]})(?: (?:được|luôn|ngay|cái|the|this|that|a|last))* (?:{_VOTE})"
)
_ASKS_FOR_WAY = (
    "^(?:how (?:do|can) (?:i|we)|how to|(?:can|could|may) i)|làm (?:sao|thế nào|cách nào)(?: để)?"
    r"|^cách|(?:(?:như )?thế nào|kiểu gì|ở đâu)(?= \?|$)|có(?: thể)?(?= hủy)"
    r"|(?<=hủy )được|(?:được |hay )?không(?= \?|$)"
)
"""Whoever asks how a vote is cancelled, or whether she can do so, is best shown that step."""
_CLAUSE_BREAK = "[,;]|nên|thì|so"
_REASON = "(?:bởi vì|tại vì|(?<!đơn )vì|do(?! not| i | we )|because|since) .*"
FILLERS = (
    f"{POLITE}|dạ|à|ơ|ôi|ơi|xin|muốn|cần|hãy|nhờ|đề nghị|hộ|giùm|dùm|với|nào|thôi|rồi|mất|này|cái"
    "|nó|ngay|bây giờ|tiến hành|vừa(?: mở)?|đang mở|ok|i|we|want|need|would|like|to|lets|just|now"
    "|the|this|that|it"
)
_OF_TIME = (
    f"{'|'.join(TIMES)}|(?:thời )?hạn|thời gian|giờ|đến|tới|sang|hết|lúc|vào|thêm|nữa|lại|lần|chút"
    "|sáng|trưa|chiều|deadline|time|until|till|by|for|at|on|a|an|another|more|extra|again|open"
)
_OF_VOTERS = (
    f"{EVERYBODY}|{COUNTED_UNITS}|họ|ai|các|những|mấy|đơn vị|xã|trường|bên|kia|còn(?: thiếu)?|chưa"
    "|gửi|them|those|units?|rest|others|remaining|missing|who|ha(?:ve|s)(?:nt)?|not|yet|send|up"
)
_PLAIN = f"{_OPENED_BY_MISTAKE}|{_ANY_VERB}|{_VOTE}|{_OF_VOTERS}|{_OF_TIME}|{FILLERS}"
_LINKS = "về|việc|vụ|chuyện|nội dung|và|là|đã|bị|about|of|in|and|is|was|off|whether|my|last"
_OF_SCORES = frozenset({"points", "sheet", "table", "rank"})
_OTHER_MATTERS = _OF_SCORES | {
    *("submit", "self_score", "item", "named_item", "criteria", "evidence", "period", "appraise"),
    *("dispute", "download", "excel", "join", "settings", "automatic", "calendar", "notice"),
    *("meeting", "invitation", "substitute", "minutes", "agreement", "register", "movement"),
    *("report", "draft", "practice", "honour", "dossier", "handover"),
}


def read_step_order(sentence: Sentence, votes: Sequence[VoteProgress]) -> StepOrder | None:
    """Return the step that a sentence with marked slots orders; None if it orders none."""
    sentence = sentence.drop(_REASON)
    if _asks_for_cancelling(sentence):
        sentence = sentence.drop(rf"{_ASKS_FOR_WAY}|\?")
    is_question = sentence_types.is_question(sentence) and not sentence.find(_POLITE_QUESTION)
    is_choice_or_dictation = sentence.find(f"{STATES_CHOICE}|{_CODE}|:")
    if is_question or is_choice_or_dictation:
        return None

    sentence = sentence.drop(rf"{_POLITE_QUESTION}|{_DENIED}|\?")
    is_mistake = bool(sentence.find(_OPENED_BY_MISTAKE))
    steps = [step for step, verbs in _VERBS.items() if sentence.find(verbs)]
    names_vote = bool(sentence.find(_VOTE))
    if not steps:
        is_regret = is_mistake and names_vote and _is_plain(sentence)
        return StepOrder(VoteStep.CANCEL, sentence, names_vote, is_mistake) if is_regret else None

    step = _choose_step(steps)
    if step is None or (VoteStep.CANCEL in steps and sentence.find(_OWN_BALLOT)):
        return None

    clauses = list(sentence.split(_CLAUSE_BREAK))
    order = next((clause for clause in clauses if clause.find(_ANY_VERB)), None)
    if order is None or not _is_about_vote(step, order, votes):
        return None
    others = [clause for clause in clauses if clause is not order]
    if any(_leads_elsewhere(clause, is_vote_named=names_vote) for clause in others):
        return None

    if step is VoteStep.COUNT and order.find(f"{DAY}|{HOUR}"):  # it may ask for an extension
        step = VoteStep.SHOW
    words = sentence.cut(sentence.tokens.index(order.tokens[0]))
    return StepOrder(step, words, names_vote, is_mistake, _list_subject_words(step, clauses))


def orders_cancelling(sentence: Sentence) -> bool:
    """Say whether a sentence begins by asking to cancel a vote, and so is no other order's text."""
    sentence = sentence.drop(_REASON)
    clause = next((x for x in sentence.split(_CLAUSE_BREAK) if x.find(_CANCELS_VOTE)), None)
    order = clause and clause.find(_CANCELS_VOTE)
    if not (clause and order and _asks_for_cancelling(sentence)) or sentence.find(":"):
        return False
    lead_in = clause.cut(0, clause.locate(order)[0])
    return _is_plain(lead_in.drop(f"{_ASKS_FOR_WAY}|{_POLITE_QUESTION}|có(?: thể)?"))


def _asks_for_cancelling(sentence: Sentence) -> bool:
    """Say whether a sentence asks to cancel a whole vote, or asks how that is done."""
    if not sentence.drop(_DENIED).find(_CANCELS_VOTE) or sentence.find(_OWN_BALLOT):
        return False
    if sentence.find(_ASKS_FOR_WAY):
        sentence = sentence.drop(rf"{_ASKS_FOR_WAY}|\?")
    return not sentence_types.is_question(sentence) or bool(sentence.find(_POLITE_QUESTION))


def _list_subject_words(step: VoteStep, clauses: Sequence[Sentence]) -> tuple[str, ...]:
    """List what the clauses that name a vote say of it, beside its step, voters and time."""
    words: list[str] = []
    for clause in clauses:
        vote = clause.find(_VOTE)
        if vote and (first := clause.find(f"{_ANY_VERB}|{_VOTE}")):
            missing = clause.find(_NOT_VOTED)
            if step is VoteStep.REMIND and missing and missing.start() == vote.start():
                first = missing  # the words before it say whom to remind
            named = clause.cut(clause.locate(first)[0]).drop(f"{_PLAIN}|{MISTAKE}|{_LINKS}")
            if step is VoteStep.REMIND:  # its names, known or not, are of those to remind
                named = mark_unknown_name(named).drop(f"{UNIT}|{STRANGER}")
            words += (named.text[token.start : token.end] for token in named.tokens)
    return tuple(words)


def list_fitting_votes(order: StepOrder, votes: Sequence[VoteProgress]) -> list[VoteProgress]:
    """List the votes whose question or options account for all words of an order's subject."""
    return [vote for vote in votes if _has_words(vote, order.subject)]


def _has_words(vote: VoteProgress, subject: Sequence[str]) -> bool:
    wording = " ".join([vote.title, *(option.label for option in vote.options)])
    own = set(extract_meaningful_words(wording))
    matters = _list_voted_matters([vote])
    return all(
        own.issuperset(extract_meaningful_words(word))
        or _list_matters(Sentence.read(word)) & matters
        for word in subject
    )


def _choose_step(steps: Sequence[VoteStep]) -> VoteStep | None:
    """Return the one step that these verbs order; None if a reminder comes with another request."""
    if len(steps) == 1:
        return steps[0]
    if VoteStep.REMIND in steps:
        return None
    definite = [step for step in steps if step is not VoteStep.SHOW]  # “stop the vote, cancel it”
    return definite[0] if len(definite) == 1 else VoteStep.SHOW


def _is_plain(words: Sentence) -> bool:
    """Say whether words name nothing but a step, the vote, its voters and its time."""
    return not words.drop(_PLAIN).tokens


def _is_about_vote(step: VoteStep, order: Sentence, votes: Sequence[VoteProgress]) -> bool:
    """Say whether the clause that holds an order's verb names the vote, or nothing else."""
    verb = order.find(_ANY_VERB)
    start = order.locate(verb)[0] if verb else 0
    lead_in = order.cut(0, start)
    if step is VoteStep.REMIND and not _is_plain(lead_in):  # “turn off a reminder to vote”
        return False
    if order.cut(start).find(_VOTE):
        return not _list_matters(order) - _list_voted_matters(votes)

    # Before the verb, a word for a vote may begin a new question: “vote to cancel the trip”.
    if _is_option(order, votes):
        return False
    if step is VoteStep.REMIND and _names_only_missing_voters(order, votes):
        order = order.drop(f"{UNIT}|và|and")
    return _is_plain(order)


def _is_option(order: Sentence, votes: Sequence[VoteProgress]) -> bool:
    """Say whether the words may be the head's own choice, such as “Cancel” or “Extend”."""
    typed = set(extract_meaningful_words(order.drop(FILLERS).typed))
    labels = (option.label for vote in votes for option in vote.options)
    options = (set(extract_meaningful_words(label)) for label in labels)
    return any(option and (typed <= option or option <= typed) for option in options)


def _names_only_missing_voters(order: Sentence, votes: Sequence[VoteProgress]) -> bool:
    missing = {unit.unit_id for vote in votes for unit in vote.waiting}
    return missing.issuperset(order.list_values(UNIT))


def _leads_elsewhere(clause: Sentence, *, is_vote_named: bool) -> bool:
    """Say whether a further clause is another request, or names what the order is really about."""
    if not _list_matters(clause):
        return False
    return not is_vote_named or sentence_types.is_imperative(extract_meaningful_words(clause.typed))


def _list_matters(words: Sentence) -> set[str]:
    # Unsplit, “thời gian biểu quyết” (voting time) would hold “thời gian biểu” (timetable).
    parts = words.split(_VOTE)
    return {concept for part in parts for concept in list_concepts(part)} & _OTHER_MATTERS


def _list_voted_matters(votes: Sequence[VoteProgress]) -> set[str]:
    """List the matters in the votes' questions, by which an order may name one of them."""
    matters = {matter for vote in votes for matter in _list_matters(Sentence.read(vote.title))}
    return matters | _OF_SCORES if matters & _OF_SCORES else matters
