"""Tell the words that give a command from those that it passes on: a reason, a message, a name."""

from dataclasses import dataclass, replace
from typing import NamedTuple, Self

from handlers.intents.classifier.models import FreeTextKind, find_parts
from handlers.intents.follow_ups import FILLERS
from handlers.intents.parsing.names import STRANGER
from handlers.toolkit.formatting import capitalise
from handlers.toolkit.grammar.dates_and_times import TIMES
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from models.meetings.tables import MeetingKind
from models.shared.grammar.vocabulary import ENDING, PERSON

EVERYBODY = (
    r"(?:(?:tất cả|toàn bộ|toàn thể) )?(?:các|mọi) (?:đơn vị|bên|đồng chí)(?: thành viên"
    r"| trong (?:cụm|khối))?"
    r"|mọi người|(?:cả|toàn) (?:cụm|khối|bộ)|tất cả|anh em|chung|everyone|everybody"
    r"|(?:all|every|each)(?: the)? (?:unit|member)s?|whole cluster|(?<=for )all"
)
COUNTED_UNITS = (
    "(?:[0-9]+|hai|ba|bốn|two|three|four) (?:remaining |missing |other )?"
    "(?:đơn vị|cơ quan|bên|xã|phường|trường|viện|sở|phòng|(?:unit|member|commune|school|office)s?)"
)
"""Units that an order counts instead of naming them: “2 xã” (2 communes), “3 units”."""
_UNTIL = "deadline|until|till|before|by|within|closes?|closing|ends?|ending"
MARKS_DEADLINE = f"trong|hạn|đến|tới|trước|hết|chốt|đóng|kết thúc|{_UNTIL}"
ABOUT_DEADLINE = (
    "(?:thời |gia )?hạn(?: chót| cuối)?|thời gian|là|đổi|sửa|lùi|sang|thành|kết thúc|đóng|chốt"
    "|kéo dài|trong|vòng|đến|tới|hết|trước|lúc|vào|buổi|sáng|trưa|chiều|tối"
    f"|{_UNTIL}|at|on|morning|afternoon"
)
_COURTESY = (
    rf"(?:(?:{ENDING}|nhỉ|với|đi|luôn|giúp(?: (?:{PERSON}))?|(?:có )?được không|(?:xin "
    rf"|{PERSON} )?cảm ơn(?: \S+){{0,3}}"
    rf"|(?:{ENDING}) (?:{PERSON})|,|;|:|\?)(?: |$))+$"
)
_BECAUSE = (
    r"(?:lý do(?: là| vì)?|(?:bởi |tại )?vì(?<!đơn vi)|because)(?: :)? (?!sao)(?P<reason>\S+ .+)"
)
_BEFORE_REASON = rf"{UNIT}|{'|'.join(TIMES)}|[,;:]|để|vì|do|là|yêu cầu|đề nghị|nhé|đi|giúp \S+"
_HONORIFIC = "đồng chí|anh|chị|ông|bà|cô|chú|em|duoc"
_POSITION = (
    r"(?:phó |quyền )?(?:tổng )?(?:giám đốc|(?:chi )?cục (?:trưởng|phó)|chánh \S+ \S+"
    r"|trưởng (?:phòng|ban)|chủ tịch)"
    r"|phó (?:phòng|ban|văn phòng)|chuyên viên|kế toán trưởng|pgd|pct|cvp"
)
_NOBODY = (
    r"người(?: khác)?|cấp phó|cán bộ|đại diện|ai(?: đó)?|một|phó|của|tôi|mình|sẽ|là|cho|bên"
    r"|đơn vị|,|:"
)
_SIGNS = "^(?:(?:,|;|:) ?)+|(?:(?:,|;|:)(?: |$))+$"
_THANKS = rf"(?:(?:nhé|giúp (?:{PERSON}))(?: (?:{PERSON}))?(?: ;)?(?: |$))+$"
"""Words for the bot at the end of a message for others."""
_AFTER_MEETING = (
    r"ở|tại|vào|lúc|từ|trong|để|về|bàn|vì|sáng|chiều|tối|ngày|tuần|đầu|cuối|một|lại|là|không|được"
    r"|có|đi|luôn|thôi|chứ|giúp|này|đó|tôi|mình|:"
)
"""Words at which a meeting's name ends."""
_KINDS = {
    MeetingKind.PREPARATORY: "trù bị|preparatory",
    MeetingKind.MID_YEAR: "sơ kết|mid ?year",
    MeetingKind.YEAR_END: "tổng kết|year end(?= meeting| conference| review)",
    MeetingKind.SIGNING: "ký(?: kết)? giao ước",
}
_MEETING = "họp|hội nghị|meet(?:ing)?|conference|review"
_OF_REVIEW = {
    MeetingKind.MID_YEAR: (
        "sơ kết|giữa năm|(?:6|sáu) tháng(?: đầu năm)?(?! cuối)|mid ?(?:year|term)|half year(?:ly)?"
        "|(?:6|six) months?(?= review)|first half of the year"
    ),
    MeetingKind.YEAR_END: (
        "tổng kết(?: năm)?|cuối năm|year end|end of(?: the)? year|annual(?= review)"
    ),
    MeetingKind.SIGNING: "ký(?: kết)? giao ước(?: thi đua)?",
}
_BEFORE_REVIEW = (
    "(?:họp|hội nghị)(?: (?:hội nghị|cụm|khối|thi đua|bình xét|đánh giá))*"
    r"|họp(?: \S+){0,8} để(?= \S+ kết(?: năm| thi đua| 6 tháng| [,;]|$))"
    "|(?:meet(?:ing)?|conference) for(?: the| our)?"
)
_UNNAMED_REVIEW = (
    "(?:the|our|next) review (?:meeting|conference)|(?:họp|hội nghị) (?:bình )?xét thi đua"
)


class ReviewName(NamedTuple):
    """A review's kind of meeting, and the characters of a text that name it."""

    kind: MeetingKind
    span: range


@dataclass(frozen=True, slots=True)
class Wording:
    """A command's sentence, with the places of its free texts."""

    sentence: Sentence
    parts: dict[FreeTextKind, list[range]]

    @classmethod
    def read(cls, sentence: Sentence, intent: str) -> Self:
        """Find the free texts; what follows “vì” is a reason even if the model misses it."""
        # The tagger has seen few unknown addressees, and would take one for a reason.
        addressed = sentence.mark(f"(?<=cho |for ){STRANGER}", UNIT, str)
        parts = find_parts(addressed, intent)
        if not parts and (because := sentence.find(_BECAUSE)):
            parts = {FreeTextKind.TEXT: [range(*sentence.locate(because, "reason"))]}
        if intent == "return_sheet" and (texts := parts.get(FreeTextKind.TEXT)):
            # The order ends with its unit, and the model may begin the reason in mid-phrase.
            before = sentence.cut(0, texts[0].start)
            if before.find(f"trả .*{UNIT}") and not before.find(f"(?:{_BEFORE_REASON})$"):
                *_, lead = before.split(_BEFORE_REASON)
                texts[0] = range(texts[0].start - len(lead.tokens), texts[0].stop)
        if runs := parts.get(FreeTextKind.PLACE):
            # The unit in “tại hội trường Lê Lợi” is where they meet, not who is invited.
            host = sentence.cut(runs[-1].stop).find(f"^(?:của )?{UNIT}")
            stop = runs[-1].stop + (len(host[0].split()) if host else 0)
            parts = {**parts, FreeTextKind.PLACE: [*runs[:-1], range(runs[-1].start, stop)]}
        return cls(sentence, parts)

    @property
    def frame(self) -> Sentence:
        """The words that give the command."""
        free = {index for runs in self.parts.values() for run in runs for index in run}
        tokens = (token for index, token in enumerate(self.sentence.tokens) if index not in free)
        return replace(self.sentence, tokens=tuple(tokens))

    def get_words(self, part: FreeTextKind) -> Sentence:
        """Return the words from the first to the last of a free text; none if it was not said."""
        runs = self.parts.get(part, [range(0)])
        return self.sentence.cut(runs[0].start, runs[-1].stop)

    def quote(self, part: FreeTextKind) -> str:
        """Return a free text as it was typed; a reason may come before and after the order."""
        runs = (self.sentence.cut(run.start, run.stop) for run in self.parts.get(part, ()))
        return ", ".join(filter(None, (words.drop(_SIGNS).typed for words in runs)))

    def read_substitute(self) -> tuple[str, str]:
        """Return the name and the position of who goes instead; each is empty if not said."""
        name, title = read_person(self.get_words(FreeTextKind.NAME))
        return name, capitalise(self.quote(FreeTextKind.TITLE)) or title

    def quote_message(self) -> str:
        """Return a dictated message: all that follows its colon or its first word, as typed."""
        sentence = self.sentence
        colon = self.sentence.find(":")
        starts = [run.start for run in self.parts.get(FreeTextKind.TEXT, ())[:1]]
        if colon and sentence.cut(sentence.locate(colon)[1]).tokens:
            starts.append(sentence.locate(colon)[1])
        if not starts:
            return ""
        words = sentence.cut(min(starts))
        rest = self.frame.cut(min(starts))
        if not colon and rest.find(
            f"{UNIT}|{EVERYBODY}|thông báo|^,(?: \\S+){{0,4}} (?:nhắn|báo|gửi)"
        ):
            words = self.get_words(FreeTextKind.TEXT)  # the order comes after its message
        elif not words.find(_THANKS):
            return capitalise(words.typed_with_rest)
        return capitalise(words.drop(_THANKS).drop(_SIGNS).typed)


def find_meeting_kind(sentence: Sentence) -> str:
    """Return the kind of meeting that a sentence names; a thematic one if it names none."""
    kinds = (kind for kind, words in _KINDS.items() if sentence.find(words))
    if kind := next(kinds, None):
        return kind.value
    review = find_review_name(sentence)
    return (review.kind if review else MeetingKind.THEMATIC).value


def find_review_name(sentence: Sentence) -> ReviewName | None:
    """Find the words that call a sentence's first meeting a review or the signing: “họp giữa năm”.

    A later meeting is only its subject: “họp chuẩn bị hội nghị tổng kết”.
    """
    if not sentence.tokens:
        return None

    # A slot for a period or a time may stand in the place of these words.
    span = range(sentence.tokens[0].start, sentence.tokens[-1].end)
    unmarked = Sentence.read(sentence.text)
    words = replace(unmarked, tokens=tuple(x for x in unmarked.tokens if x.start in span))
    first = words.find(_MEETING)
    for kind, name in _OF_REVIEW.items():
        match = words.find(f"(?:{_BEFORE_REVIEW}) (?:{name})|(?:{name})(?: (?:{_MEETING}))+")
        if first and match and match.start() <= first.start():
            tokens = words.extract(match).tokens
            return ReviewName(kind, range(tokens[0].start, tokens[-1].end))
    return None


def is_called_review(sentence: Sentence) -> bool:
    """Say whether a sentence's first meeting is “the review meeting”, without saying which."""
    first = sentence.find(_MEETING)
    review = sentence.find(_UNNAMED_REVIEW)
    return bool(first and review and review.start() <= first.start())


def find_meeting_name(sentence: Sentence) -> str:
    """Return “Họp giao ban” and the like; empty for a kind that has its usual title."""
    end = rf"{FILLERS}|{EVERYBODY}|{_AFTER_MEETING}|x[a-z]{{3,}}(?<!xuat)(?<!xuan)|[0-9]\S*"
    match = sentence.find(rf"(?:họp|hội nghị)(?: (?!(?:{end})(?!\S))\S+){{2,6}}")
    if match is None or find_meeting_kind(sentence) != MeetingKind.THEMATIC:
        return ""
    words = sentence.extract(match)
    is_unbroken = len(words.typed.split()) <= len(words.tokens)
    return capitalise(words.typed) if is_unbroken else ""


def read_person(words: Sentence) -> tuple[str, str]:
    """Split “anh Lê An, Phó Giám đốc” or “phó giám đốc Lê An” into the name and the position."""
    words = words.drop(_COURTESY).drop(
        rf"^(?:(?:{_NOBODY}|{'|'.join(TIMES)}) )*(?:{_HONORIFIC})(?= \S)"
    )
    name = words
    position = words.cut(0, 0)
    if match := words.find(_POSITION):
        start, stop = words.locate(match)
        following = words.cut(stop).find(rf",|là|{_HONORIFIC}")
        if words.cut(0, start).drop(_NOBODY).tokens:
            name = words.cut(0, start)
            position = words.cut(start)
        else:
            stop += words.cut(stop).locate(following)[0] if following else 0
            name = words.cut(stop)
            position = words.cut(start, stop)
    elif comma := words.find(","):
        start, stop = words.locate(comma)
        name = words.cut(0, start)
        position = words.cut(stop)
    name = name.drop(rf"^(?:(?:,|là|{_HONORIFIC}) )+|(?:(?:,|là)(?: |$))+$")
    typed = name.typed if name.drop(_NOBODY).tokens else ""
    return typed.title() if typed.islower() else typed, capitalise(
        position.drop(_COURTESY).drop("^,").typed
    )
