"""Tell the question of a vote from the words that order it.

The tagger only says roughly where the question is. Whatever it leaves out after the order's verb
belongs to the question too, unless it speaks of the vote itself.
"""

import re
from dataclasses import replace

from handlers.intents.classifier.models import FreeTextKind
from handlers.intents.commands.free_text import ABOUT_DEADLINE, EVERYBODY, MARKS_DEADLINE, Wording
from handlers.intents.follow_ups import FILLERS
from handlers.toolkit.formatting import capitalise
from handlers.toolkit.grammar.dates_and_times import MINUTES, SPAN, TIMES
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.grammar.vocabulary import AGREEING, ENDING, PERSON, THANKS
from models.voting.rules.stated_terms import mentions_majority_or_seats

VOTE_VERB = (
    "biểu quyết|(?:bỏ|lấy) phiếu|bình chọn|(?:lấy|xin|hỏi) ý kiến|thăm dò|khảo sát|trưng cầu"
    "|vote|voting|poll|ballot"
)
_TIME = "|".join(TIMES)
_USUAL_MANNER = (
    f"{_TIME}|{EVERYBODY}|{PERSON}|{FILLERS}|{ABOUT_DEADLINE}|kín|ẩn danh|công khai|nhanh|mới|gấp"
    "|ngay|luôn|giúp|về|việc|nội dung|câu hỏi|vấn đề|này|sau|như|một|online|trực tuyến|xong"
)
_SECRET = "kín|ẩn danh|secret(?:ly)?|anonymous(?:ly)?"  # noqa: S105 - no password
_NOT = "không|đừng|khỏi|not|dont|doesnt|(?<!yes )(?<!or )no"
_DENIED_MANNER = r"(?:không|đừng|khỏi)(?: \w+){0,3} (?:kín|ẩn danh|công khai)"
_HIDDEN_NAMES = r"(?:ẩn|giấu|(?:không|đừng) \w+) tên"
_BEFORE_MANNER = f"(?:{VOTE_VERB}|bầu|phiếu|cần|phải|để|a|need|for|to be|make it)"
_SECRECY = f"{_DENIED_MANNER}|{_HIDDEN_NAMES}|{_SECRET}"
_BY_NAME = "named|by name|(?:with )?names (?:shown|recorded|visible)"
_ANY_MANNER = f"{_SECRECY}|{_BY_NAME}|giơ tay|công khai(?: tên)?"
_ANSWERS = f"(?:{AGREEING}|có) (?:hay|hoặc) không(?: (?:{AGREEING}))?|yes(?: or)? no"
_COURTESY = (
    rf"(?:xin )?(?:{THANKS}|đa tạ)|trân trọng|{ENDING}|hí|đi|luôn|thôi|với|giúp|xem sao|please"
    rf"|{PERSON}|[,;]"
)
_ORDER_WORDS = (
    f"{VOTE_VERB}|{_ANY_MANNER}|{_ANSWERS}|{_COURTESY}|{_USUAL_MANNER}"
    "|các (?:xã|trường|viện|thành viên)|cụm|khối|tập thể|ý kiến|phiếu|trả lời|hình thức|bằng"
    "|thời lượng|lần|nay|mở|tạo|lập|để|hỏi|coi|câu|chuyện|:"
    "|about|whether|to|for|asking|question|among|units|cluster|open|(?:make |keep )?it"
    f"|in(?= {MINUTES}| {SPAN})"
)
_LINK = (
    "(?:(?:về|đối với)(?: việc| chuyện)?|vụ|rằng|(?:câu )?hỏi|nội dung|tên là"
    f"|(?:{SPAN}|{MINUTES})(?: [,:])?)$"
)
"""Where the tagger begins a question right after one of these, it is believed."""
_PUT_TO_VOTE = r"put (?!a question)(?P<matter>\S+ [^:]+?) to (?:a|the)(?: \S+)? vote(?! :)"
_OPTIONS = r" (?P<options>[^:?\n]+)\??"
_ANNOUNCED_OPTIONS = re.compile(
    r"(?i)(?P<question>.+?)[,.;]? (?:with )?(?:the )?(?:options|choices|candidates)(?: are:?|:)"
    + _OPTIONS
)
_ALTERNATIVES = re.compile(
    r"(?i)(?P<question>.+?)(?:(?<=\?)|:|(?<=\w{4})\.| [-–])"
    r"(?=[^:?]+ or (?!not?\b|more\b|less\b))" + _OPTIONS
)
_CANDIDATES = re.compile(
    r"(?i)(?!shall |should )(?P<question>.*\b(?:elect|choose|pick(?! up))\b.*?)"
    r"(?:,? (?:from|out of|among|between)|,(?=.+,.+ or ))" + _OPTIONS
)
_LONGEST_OPTION = 4
"""In words. A longer one may be a clause of the question."""


def widen_question(wording: Wording) -> Wording:
    """Return the wording of an order for a vote, with all the words of its question."""
    sentence = wording.sentence
    runs = wording.parts.get(FreeTextKind.TEXT) or _find_untagged_question(sentence)
    if matter := sentence.find(_PUT_TO_VOTE):
        runs = [range(*sentence.locate(matter, "matter"))]
    if not runs:
        return wording

    start = _find_start(sentence, runs[0].start)
    clauses = _list_clauses(sentence)
    last = runs[-1].stop
    end = next((clause.stop for clause in clauses if last - 1 in clause), last)
    is_ordered_first = bool(sentence.cut(0, start).find(VOTE_VERB))
    stop = last
    while is_ordered_first and not _ends_order(sentence.cut(stop, end)):
        stop += 1

    question = [range(start, stop)]
    for clause in clauses:
        words = sentence.cut(clause.start, clause.stop)
        is_apart = clause.stop <= start or clause.start >= end
        is_term = is_apart and mentions_majority_or_seats(words.typed)
        is_deadline = sentence.is_english and _gives_deadline(words)
        is_order = is_deadline or _ends_order(words) or words.find(_SECRECY)
        continues = (is_ordered_first or matter) and clause.start >= end and not is_order
        if is_term or continues:
            question.append(clause)
    return replace(wording, parts={FreeTextKind.TEXT: question})


def quote_question(wording: Wording) -> str:
    """Return the question of a widened wording as it was typed; empty if it has none."""
    runs: list[range] = []
    for run in wording.parts.get(FreeTextKind.TEXT, ()):
        is_next = bool(runs) and run.start - runs[-1].stop in (0, 1)
        runs.append(range(runs.pop().start, run.stop) if is_next else run)

    parts = (wording.sentence.cut(run.start, run.stop) for run in runs)
    return ", ".join(words.drop(f"(?:(?:{ENDING}|,|;|:)(?: |$))+$").typed for words in parts)


def put_options_on_lines(question: str, *, asks_whether: bool = False) -> str:
    """Give each option of “the venue: Hue, Vinh or Da Lat” its line; leave other texts whole."""
    match = _ANNOUNCED_OPTIONS.fullmatch(question) or _ALTERNATIVES.fullmatch(question)
    if match is None and not asks_whether:
        match = _CANDIDATES.fullmatch(question)
    if match is None or re.search(r"[.;] | or .*,", match["options"]):
        return question

    listed = match["options"]
    if listed.count(" and ") == 1 and not re.search(" or | / ", listed):
        listed = re.sub(",? and (?!.*,)", ", ", listed)
    options = re.split(",? or |, | / ", listed)
    are_short = all(len(option.split()) <= _LONGEST_OPTION for option in options)
    if not (len(options) > 1 and are_short) or " and " in options[-1]:
        return question
    return "\n".join([match["question"], *map(capitalise, options)])


def cut_off_order(sentence: Sentence) -> Sentence:
    """Return what follows the words that order a vote; the whole sentence if it has none."""
    if not sentence.find(VOTE_VERB):
        return sentence
    return sentence.cut(_find_start(sentence, len(sentence.tokens)))


def list_unused_terms(frame: Sentence) -> list[str]:
    """List what an order says about its vote that is neither in the question nor obeyed."""
    if denied := frame.find(_DENIED_MANNER):
        return [frame.extract(denied).typed]

    hands = frame.find(f"(?:{VOTE_VERB}) [^:]*(?P<how>giơ tay) [^:]*:")
    return [frame.extract(hands, "how").typed] if hands else []


def quote_secrecy(sentence: Sentence) -> str:
    """Return the words by which an order asks for a secret ballot; empty if it does not."""
    wanted = sentence.drop(rf"(?:{_NOT})(?: {_BEFORE_MANNER}){{0,4}} (?:{_SECRET})")
    match = wanted.find(f"(?:phiếu )?(?:{_SECRET})|{_HIDDEN_NAMES}|(?:không|đừng) công khai")
    return wanted.extract(match).typed if match else ""


def _find_untagged_question(sentence: Sentence) -> list[range]:
    """Return the place of a question's first word, if a colon shows that there is a question."""
    start = _find_start(sentence, len(sentence.tokens))
    return [range(start, start + 1)] if sentence.find(":") and sentence.cut(start).tokens else []


def _find_start(sentence: Sentence, latest: int) -> int:
    """Return the index of the first word after the order's verb that is no part of the order."""
    lead = sentence.cut(0, latest)
    verb = lead.find(VOTE_VERB)
    if verb is None:
        return latest

    rest = lead.cut(lead.locate(verb)[1])
    colon = rest.find(":")
    manner = rest.cut(0, rest.locate(colon)[1]) if colon else rest
    own = manner.drop(_ORDER_WORDS).tokens
    if not own:
        return lead.locate(verb)[1] + len(manner.tokens)

    start = sentence.tokens.index(own[0])
    skipped = lead.cut(start)
    is_order = skipped.find(f"{_LINK}|{_ANY_MANNER}") or _gives_deadline(skipped)
    is_tagged = latest < len(sentence.tokens)
    return (
        latest
        if is_tagged and is_order and not mentions_majority_or_seats(skipped.typed)
        else start
    )


def _list_clauses(sentence: Sentence) -> list[range]:
    """List the places of a sentence's clauses. A question mark stays with its clause."""
    clauses = []
    start = 0
    for index, token in enumerate(sentence.tokens):
        if token.word in (",", ";", "?"):
            clauses.append(range(start, index + 1 if token.word == "?" else index))
            start = index + 1
    clauses.append(range(start, len(sentence.tokens)))
    return [clause for clause in clauses if clause]


def _ends_order(words: Sentence) -> bool:
    """Say whether words after a question only give its deadline or manner, or are polite."""
    if words.drop(_ORDER_WORDS).tokens:
        return False

    is_polite = not words.drop(_COURTESY).tokens
    says_how = words.find(f"{VOTE_VERB}|{_ANY_MANNER}|{_ANSWERS}|tạo|lập")
    return bool(is_polite or says_how or _gives_deadline(words))


def _gives_deadline(words: Sentence) -> bool:
    return bool(words.find(_TIME) and words.find(f"{MARKS_DEADLINE}|thời gian|{SPAN}|{MINUTES}"))
