"""Recognise a question about the rules, and find the item, heading or article that it is about."""

from collections.abc import Iterator, Sequence
from enum import StrEnum
from itertools import pairwise

from handlers.intents import grammar
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import FILLERS, Exchange
from handlers.intents.intents import ITEM, UNIT
from handlers.intents.names import has_initials
from handlers.intents.periods import read_period_key
from handlers.intents.sentence import Sentence
from handlers.intents.spelling import split_words
from handlers.route import pack
from models.criteria.rules.number_words import find_numbers, split_sentence
from models.criteria.rules.table import Group, Item
from models.criteria.rules.worded_answers import read_worded_answer
from models.shared.refusals import Refusal
from models.year.queries.agreement import load_current_contents
from models.year.queries.consultation import consulted_text
from models.year.rules.consultation import DraftKind


class Topic(StrEnum):
    """What is asked about. The subject is an item's number, or a heading's with a minus sign."""

    SCORING = "item"
    EVIDENCE = "evidence"
    SUPPOSED = "if"
    CHANGED = "changed"
    GRADES = "grades"
    HONOURS = "honours"
    VOTERS = "voters"
    SECRECY = "secrecy"
    REGULATION = "regulation"
    AGREEMENT = "agreement"


_VOTE = (
    r"(?:bỏ|chọn) (?:không )?(?:đồng ý|tán thành)|bỏ phiếu|biểu quyết|bầu|bình (?:chọn|bầu|xét)"
    r"|phiếu(?! (?:tự )?chấm)"
)
_PAPERS = (
    r"biên bản|báo cáo|minh chứng|(?:bằng|kiểm) chứng|chứng (?:minh|từ)|giấy(?: tờ)?|tài liệu"
    r"|văn bản|hồ sơ|file"
    r"|ảnh|quyết định"
)
_HONOUR = (
    r"cờ (?:thi đua|chính phủ|của)|(?:tặng|nhận|xét|lấy|suất) cờ|(?:bằng|giấy) khen|khen thưởng"
    r"|được khen|danh hiệu"
)
_TOPICS = (
    (
        Topic.SECRECY,
        _VOTE,
        (
            r"(?:ai|bạn|trưởng|khác|ký|đạo|trị|người ta|xthem)(?: \S+){0,3} (?:biết|xem|thấy"
            r"|đọc|coi)"
            r"|lộ|bí mật|ẩn danh|nặc danh|giấu tên|kín (?:không|thật|hay|là|nghĩa)|có kín"
            r"|(?:hiện|ghi) tên|công khai (?:không|hay|tên)"
        ),
    ),
    (
        Topic.VOTERS,
        _VOTE,
        (
            r"quyền|(?:ai|nào|có|thì|mới) (?:\S+ )?được (?:\S+ ){0,3}(?:bỏ|bầu|biểu|bình)"
            r"|(?:mấy|bao nhiêu) (?:lá )?phiếu(?! (?:rồi|tán|đồng))"
            r"|(?:tự |bầu |phiếu )cho (?:chính |đơn vị )*mình|thay (?:\S+ ){0,3}(?:được )?không"
            r"|(?:cần|phải) (?:\S+ ){0,2}(?:bao nhiêu|mấy)|hợp lệ|quá bán|có (?:tham gia|phiếu)"
        ),
    ),
    (
        Topic.CHANGED,
        (
            r"sao|lý do|ai (?:trừ|sửa|hạ)|(?:ở|những) (?:đâu|mục nào|chỗ nào)"
            r"|căn cứ (?:nào|vào đâu|gì)"
        ),
        (
            r"bị (?:trừ|hạ|giảm|cắt|sửa|tụt|điều chỉnh|mất|đổi|bớt|gạt)|thấp hơn|mất (?:\S+ )?điểm"
            r"|lại (?:trừ|giảm|thấp|hạ|khác)|chỉ (?:còn|được)|ai (?:trừ|sửa|hạ)|tụt|lệch"
            r"|điểm.* (?:giảm|khác|thay đổi)|không được (?:tính|cộng)"
        ),
    ),
    (
        Topic.HONOURS,
        (
            r"(?:bằng|đồng|ngang|cùng) (?:điểm|hạng)|điểm (?:bằng|ngang) nhau"
            rf"|(?:{_HONOUR}).* (?:điều kiện|tiêu chuẩn|cần|phải|mấy|bao nhiêu)"
            rf"|(?:điều kiện|tiêu chuẩn|thế nào|làm sao|mấy|bao nhiêu).* (?:{_HONOUR}|được cờ)"
        ),
        "",
    ),
    (
        Topic.GRADES,
        r"xếp loại|loại (?:gì|nào|tốt)|xuất sắc|hoàn thành tốt",
        (
            r"(?:bao nhiêu|mấy|nhiêu|[0-9]\S*|trăm|mươi) điểm|điều kiện|tiêu chuẩn"
            r"|(?:thì|mới|để) (?:được|đạt|xếp)|mấy (?:mức|loại)|ngưỡng|cần"
        ),
    ),
)
"""A topic fits if both of its patterns are found."""
_NEEDS_PAPERS = (
    rf"(?:cần|phải|đòi|yêu cầu|kèm|nộp|gửi|lấy|dùng)(?: \S+){{0,4}} (?:{_PAPERS})"
    rf"(?: \S+){{0,2}} (?:gì|nào|không)"
    rf"|(?:{_PAPERS})(?: \S+){{0,6}} (?:là gì|gồm|(?:cần|những|loại|cái) gì|chấp nhận|hợp lệ"
    r"|bắt buộc|định dạng|có (?:cần|phải|được)|được không)"
    r"|(?:kèm|chứng minh bằng)(?: theo)?(?: cái| những)? gì"
    rf"|(?:không có|thiếu) (?:{_PAPERS}).* (?:sao|không)|(?:{_PAPERS}) gì"
)
_HOW_SCORED = (
    r"(?:dựa|căn cứ) (?:vào|trên) (?:đâu|gì|cái gì)|"
    r"mất (?:trắng|hết)|(?:0|không) điểm|điểm (?:\S+ )?tuyệt đối|"
    r"(?:tính|chấm|cho điểm|trừ|cộng|hiểu|quy định|thưởng)(?: \S+){0,4} (?:sao|thế nào|kiểu gì"
    r"|cách nào|gì)|tối đa|điểm (?:sàn|chuẩn|trần|liệt)"
    r"|(?:mấy|bao nhiêu|nhiêu) điểm|(?:trừ|cộng|thưởng|được|mất) (?:mấy|bao nhiêu|nhiêu)"
    r"|là (?:cái )?gì|nghĩa là|cách (?:tính|chấm)|công thức"
    r"|giải thích|gồm (?:những )?(?:gì|mục)|có (?:bị trừ|được (?:cộng|tính|thưởng))|thang điểm"
    r"|(?:mấy|những) mức|nói (?:về )?gì|how is|explain"
)
_FELL = (
    r"(?:còn|xuống)(?: có)? [0-9]\S*.* (?:sao|do đâu|vì đâu)"
    r"|sao.* (?:còn|xuống)(?: có)? [0-9]\S*(?! ngày)|sao (?:\S+ ){0,2}(?:thấp|ít) (?:thế|vậy"
    r"|quá)"
)
_GENERIC = frozenset(
    split_words(
        "điểm mục tiêu chí được bao nhiêu thì tối đa tính chấm của có không là gì bị "
        "trừ mỗi và các cho đơn vị cụm thế nào phải nộp cần"
    )
)
_FIGURES_AT_MOST, _SEQUEL_WORDS_AT_MOST = 24, 6


def find_rule_route(facts: Facts, sentence: Sentence, last: Exchange) -> str:
    """Return the route that answers a question about the rules; empty for any other sentence."""
    is_question = bool(
        grammar.asks_for_facts(sentence)
        or grammar.is_yes_no_question(sentence)
        or sentence.find(rf"{_HOW_SCORED}|điều kiện|tiêu chuẩn|mấy|lý do|sao|ai|nào|gì")
    )
    if not facts.cluster:
        return ""
    topics = (
        topic
        for topic, *patterns in _TOPICS
        if all(sentence.find(part) for part in patterns if part)
    )
    topic = next(topics, None) if is_question else None
    if not topic and sentence.find(_FELL):
        topic, is_question = Topic.CHANGED, True
    if topic in (Topic.SECRECY, Topic.VOTERS):
        return pack("ask.rule", topic)
    route = facts.criteria and _find_table_route(
        facts, sentence, last, topic, is_question=is_question
    )
    return (
        route
        or _follow_up(sentence, last)
        or (is_question and _find_article_route(facts, sentence))
        or ""
    )


def _find_table_route(
    facts: Facts, sentence: Sentence, last: Exchange, topic: Topic | None, *, is_question: bool
) -> str:
    codes = sentence.list_values(ITEM)
    is_sequel = (
        last.question.startswith("rule") and not sentence.drop(rf"{ITEM}|{FILLERS}|mục|phần").tokens
    )
    subject = find_by_code(facts, codes[0]) if codes else _find_part(facts, sentence)
    is_elliptic = (
        last.question.startswith("rule")
        and sentence.find("^(?:thế|vậy|còn)")
        and not sentence.find(_HOW_SCORED)
        and not sentence.find(_NEEDS_PAPERS)
    )
    if not subject and is_elliptic and (subject := _find_by_subject(facts, sentence)):
        is_sequel = not _find_total(sentence)
    if (
        last.item
        and not subject
        and sentence.find("(?:mục|tiêu chí|cái) (?:kế|tiếp|sau|liền)")
        and last.question
    ):
        subject, is_sequel = last.item + 1 if facts.get_item(last.item + 1) else 0, True
    if (
        last.question == "rule-evidence"
        and sentence.find("word|pdf|excel|ảnh|scan|photo|docx")
        and grammar.is_question_or_command(sentence.typed, split_words(sentence.line))
    ):
        return last.route
    if subject and (is_sequel or (subject < 0 and not sentence.drop(rf"{ITEM}|{FILLERS}").tokens)):
        is_kept = last.question in (f"rule-{Topic.EVIDENCE}", f"rule-{Topic.CHANGED}")
        return pack(
            "ask.rule", last.question.removeprefix("rule-") if is_kept else Topic.SCORING, subject
        )
    if not is_question or (codes and not subject) or (sentence.find(UNIT) and not codes):
        return ""
    is_late = sentence.find(
        r"(?:nộp|gửi)(?: bảng| bài)? (?:muộn|trễ|chậm)(?! \S* ?báo cáo)|(?:trễ|quá) (?:hạn|xspan)"
    )
    subject = subject or (0 if is_late else _find_by_subject(facts, sentence))
    if (
        topic in (Topic.GRADES, Topic.HONOURS)
        and not codes
        and not (subject and _names_title(facts, subject, sentence))
    ):
        return pack("ask.rule", topic, 0, _find_total(sentence) if topic is Topic.GRADES else "")
    points_back = sentence.find(
        "(?:mục|tiêu chí|cái|chỗ|câu) (?:này|đó|đấy|ấy)"
    ) or not sentence.find(r"tôi|mình|em|tổng|xperiod|họp")
    subject = subject or (last.item if points_back and not is_late else 0)
    return _choose_topic(facts, sentence, subject, topic, last)


def _choose_topic(
    facts: Facts, sentence: Sentence, subject: int, topic: Topic | None, last: Exchange
) -> str:
    if topic is Topic.CHANGED and not sentence.find("thì sao|có sao"):
        return pack(
            "ask.rule", topic, max(subject, 0), "", read_period_key(sentence) or last.period
        )
    if sentence.find(_NEEDS_PAPERS) and (
        subject or sentence.find("(?<!thiếu )minh chứng|bằng chứng|tính điểm|kèm theo")
    ):
        return pack("ask.rule", Topic.EVIDENCE, max(subject, 0))
    item = facts.get_item(subject)
    is_supposed = (
        sentence.find("nếu|giả sử|lỡ|ví dụ|thì|(?:mấy|bao nhiêu|nhiêu) điểm|trừ (?:mấy|bao nhiêu)")
        or last.question == "rule-if"
    )
    if item and is_supposed:
        said = sentence.typed
        for code in sentence.list_typed(ITEM):
            said = said.replace(code, " ")
        reading = read_worded_answer(item, said, is_supposed=True)
        has_value = reading and (item.tiers or _find_total(sentence.drop(ITEM), said))
        if reading and has_value and len(reading.figures) <= _FIGURES_AT_MOST:
            return pack("ask.rule", Topic.SUPPOSED, subject, reading.figures.replace("/", "~"))
    is_asked = sentence.find(_HOW_SCORED) or (
        subject != last.item
        and sentence.find("sao|thế nào|bao nhiêu|(?:tỷ lệ|mức|loại) nào|điểm.* không")
        and not sentence.find("sửa|nhập|gửi|ở đâu")
    )
    return pack("ask.rule", Topic.SCORING, subject) if subject and is_asked else ""


def _follow_up(sentence: Sentence, last: Exchange) -> str:
    """Answer “kể cả cụm trưởng à” with the same rule, which names everybody."""
    is_about_people = sentence.find(
        "người|cụm (?:trưởng|phó)|thư ký|quản trị|cấp phó|chuyên viên|lãnh đạo|phó|chắc|thật"
    )
    is_sequel = last.question in (f"rule-{Topic.SECRECY}", f"rule-{Topic.VOTERS}")
    is_short = len(sentence.drop(FILLERS).tokens) <= _SEQUEL_WORDS_AT_MOST and not sentence.find(
        "là ai|ai là|nộp|hỏi"
    )
    return last.route if is_sequel and is_about_people and is_short else ""


def _find_total(sentence: Sentence, text: str = "") -> str:
    try:
        numbers = find_numbers(split_sentence(text or sentence.typed))
    except Refusal:
        return ""
    return f"{numbers[0].value:f}"[:_FIGURES_AT_MOST] if numbers else ""


def list_headings(facts: Facts) -> list[Group]:
    """Return all headings of the table, in its order."""

    def walk(nodes: Sequence[Group | Item]) -> Iterator[Group]:
        for node in nodes:
            if isinstance(node, Group):
                yield node
                yield from walk(node.children)

    return list(walk(facts.criteria.table.parts)) if facts.criteria else []


def find_by_code(facts: Facts, code: str) -> int:
    """Return the subject with this code; 0 if there is none."""
    codes = [heading.code.lower() for heading in list_headings(facts)]
    is_heading = code.lower() in codes and not code.isdecimal()
    return -1 - codes.index(code.lower()) if is_heading else facts.find_item(code)


def _find_part(facts: Facts, sentence: Sentence) -> int:
    match = sentence.find("(?:phần|mục|nhóm) ([ivx]{1,4}|[b-d])")
    return find_by_code(facts, match[1]) if match else 0


def _count_shared(sentence: Sentence, texts: Sequence[str]) -> list[float]:
    """Score texts by the pairs of words, and a little by the words, that only few of them have."""
    asked = split_words(sentence.typed)
    words = set(asked) - _GENERIC
    pairs = {pair for pair in pairwise(asked) if not _GENERIC.issuperset(pair)}
    split = [split_words(text) for text in texts]
    held = [(pairs.intersection(pairwise(text)), words.intersection(text)) for text in split]
    return [
        sum(
            (1 if _GENERIC.isdisjoint(pair) else 0.4) / sum(pair in other for other, _ in held)
            for pair in own_pairs
        )
        + sum(0.3 / sum(word in other for _, other in held) for word in own_words)
        + has_initials(asked, text)
        for text, (own_pairs, own_words) in zip(texts, held, strict=True)
    ]


def _pick_best(scores: list[float], least: float) -> int | None:
    best = max(scores, default=0)
    return scores.index(best) if best >= least and scores.count(best) == 1 else None


def _find_by_subject(facts: Facts, sentence: Sentence) -> int:
    items = list(facts.criteria.items.values()) if facts.criteria else []
    headings = list_headings(facts)
    texts = [" ; ".join((item.name_vi, *(fault.vi for fault in item.violations))) for item in items]
    scores = _count_shared(sentence, [*texts, *(heading.name_vi for heading in headings)])
    table = facts.criteria.table if facts.criteria else None
    index = _pick_best(scores, 0.55 if sentence.find("trừ") and not sentence.find("sao") else 0.85)
    if index is not None:
        return index + 1 if index < len(items) else len(items) - index - 1
    for words, part in (
        ("điểm (?:thưởng|cộng)", table and table.bonus),
        ("điểm (?:trừ|phạt)", table and table.deductions),
    ):
        if part and sentence.find(words):
            return -1 - headings.index(part)
    return 0


def _names_title(facts: Facts, subject: int, sentence: Sentence) -> bool:
    """Say whether a sentence has more of an item's title than words such as “xếp loại”."""
    rest = sentence.drop(rf"xếp loại|{_HONOUR}|hoàn thành|thi đua|xuất sắc|nhiệm vụ")
    item = facts.get_item(subject)
    return bool(
        item
        and rest.tokens
        and set(pairwise(split_words(rest.line))) & set(pairwise(split_words(item.name_vi)))
    )


def list_articles(facts: Facts, topic: Topic) -> list[str]:
    """Return the year's regulation or agreement, article by article."""
    if topic is Topic.AGREEMENT:
        contents = load_current_contents(facts.session, facts.cluster, facts.year)
        return [f"{content.text} {content.planned}".strip() for content in contents]
    articles = consulted_text(facts.session, facts.cluster, facts.year, DraftKind.REGULATION)
    return [article.text for article in articles]


def _find_article_route(facts: Facts, sentence: Sentence) -> str:
    """Find the article that a question about the regulation or the agreement speaks of."""
    if not sentence.find("quy chế|giao ước|quy định|cam kết") or sentence.find("ký|góp ý|dự thảo"):
        return ""
    topic = Topic.AGREEMENT if sentence.find("giao ước|cam kết") else Topic.REGULATION
    index = _pick_best(_count_shared(sentence, list_articles(facts, topic)), 1.2)
    return "" if index is None else pack("ask.rule", topic, index)
