"""Cut a message at the codes and names of items: “giải ngân 5, I.7 cho 4 vì thiếu hồ sơ”.

The sheet, the appraisal and the scoring session all read messages with this. What a clause's words
are worth is left to the field of its item.
"""

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, pairwise
from typing import NamedTuple
from unicodedata import normalize

from models.criteria.rules.item_names import (
    ItemName,
    find_short_name,
    guess_item,
    has_negation,
)
from models.criteria.rules.sentence_answers.answers import USUAL_WORDS
from models.criteria.rules.table import Item
from models.scoring.rules.appraiser_replies import (
    Order,
    is_only_agreement,
    is_only_keeping,
    names_points,
    parse_appraisal_command,
    restores_points,
    split_off_denial,
)
from models.scoring.rules.item_references import (
    ITEM_LABEL,
    JOINT,
    ItemIndex,
    find_references,
    join_parts_to_codes,
)
from models.shared.grammar.amounts import DIFFERENCE, split_off_difference
from models.shared.grammar.leftovers import FIGURE, NAME, TIME, list_ignored
from models.shared.grammar.reasons import BECAUSE, strip_because
from models.shared.grammar.vocabulary import ENDING, strip_courtesies
from models.shared.text import WORDS_AT_MOST, allow_bare_letters, fold_text

_AFTER_FIGURE = re.compile(r"[0-9](?:%| ?[đd](?:i[ểe]m)?)? (?=[^\W\d]+ (?:được |duoc )?[0-9])")
_ENDS_IN_FIGURE = re.compile(r"[0-9]%?(?: ?[^\W\d]+)?\s+$")
_LEADS_TO_NAME = re.compile(
    allow_bare_letters(
        r"(?P<figure>[0-9]%?(?: ?(?:điểm|đ|points?|marks?))?|full (?:marks|points))"
        r"(?: (?:for|on|in|under|cho|về|ở))?(?: (?:the|our|phần|nội dung))?(?<![0-9%]) $"
    ),
    re.IGNORECASE,
)
"""Between a figure and the name after it: “48 for the …”, “25 điểm ở phần …”."""
_GETTING = "got|get|scored?|ourselves|put|is|được|đạt|chấm|ghi|cho|là|thành"
_OWN_FIGURE = re.compile(
    rf"(?:\D*\b(?:{allow_bare_letters(_GETTING)}) )?(?:{FIGURE}|full (?:marks|points))\D*",
    re.IGNORECASE,
)
"""One figure, which begins its clause or is said to be got."""
_LIKEWISE = re.compile(r"^(?:[đd][ềe]u|c[ũu]ng|m[ỗo]i m[ụu]c)\b(?: v[ậa]y| th[ếe])?\s*")
_REJECTION = re.compile(
    r"(?:(?:[àaơ]|[ấa]y),? )?(?:(?:kh[ôo]ng|ko)(?: ph[ảa]i| [đd][úu]ng)?|ch[ưu]a [đd][úu]ng|sai"
    r"|sao l[ạa]i(?: \S+){1,3}?)(?: r[ồo]i| [đd][âa]u)?(?: ch[áa]u| em)?(?: [ơo]i| [ạa])?[,;.!?] +",
    re.IGNORECASE,
)
_DASH = re.compile(r"[-–] ([0-9]{1,6})")
_VALUES = re.compile(rf"{FIGURE}(?:(?: ?đ\w*)?(?:, | v[àa] ){FIGURE})+")
GROUNDS = re.compile(rf"{BECAUSE.pattern}| theo (?!nh[ưu] )", re.IGNORECASE)
"""What follows these words is a reason or a witness: “98% theo Kho bạc”."""
_CITATION = re.compile(r"^theo |\bcan cu |\bso [0-9]+(?:[/-]\w| ngay )")
"""A source, or a document's number, in folded text."""
_ASIDE = (
    rf"(?:\w+ )?{FIGURE} so với.*|(?:không|ko) phải(?: là)? {FIGURE}|, (?:[^\W\d]+ ){{3,}}{NAME}"
    r"|[^,]*trừ [0-9][^,]*(?=,? (?:vậy |nên )?còn [0-9])"
    r"|\b(?:from|out of|instead of|not"
    r"|từ|thay vì|tự chấm|đang|tối đa|trên|năm (?:ngoái|trước)|số|tháng|quý|đến|tới|hết"
    rf"|(?<!điểm )(?<!% )ngày)(?: là| được| đạt| có)? {FIGURE}"
)
_EXPLAINED = re.compile(f"(?:{GROUNDS.pattern}).*|{allow_bare_letters(_ASIDE)}", re.IGNORECASE)
"""A reason, a worked sum, and a figure that is replaced, compared with or a date."""
_ENDING = f"{ENDING}|điểm|đ|và|với|thôi|vì|do|được|đạt|cho|còn|trừ|cộng|for|on|in"
_DESCRIBED = re.compile(
    allow_bare_letters(rf"(?>{FIGURE}|{NAME}|{TIME})(?= (?!(?:{_ENDING})\b)[^\W\d])"), re.IGNORECASE
)
"""Where her words go on about a figure or a name, it belongs to a remark: “có 2 giải nhất”."""
_EDGE = " \n,;.:=!"
_LEAD_WORDS = 2
"""So many words of their own may stand before a clause's topic: “còn cái …”."""


@dataclass(frozen=True, slots=True)
class Clause:
    """What a message says of one item."""

    items: tuple[Item, ...]
    """The item, or the few that its name fits equally; none if the table has no such item."""
    words: str
    """The clause without the item's name: “cho 4 vì thiếu hồ sơ”."""
    text: str
    """The clause as it was typed."""
    code: str = ""
    """The item's code as it was typed, if it was."""
    name: str = ""
    """The item's name as it was typed, if it was."""
    lead: str = ""
    """What stands before the item and is not among its `words`."""

    @property
    def item(self) -> Item | None:
        """The one item that the clause is about."""
        return self.items[0] if len(self.items) == 1 else None

    @property
    def counts_name(self) -> bool:
        """Whether a figure counts what the item is named after: “3 đề tài” are no points."""
        return bool(self.name and re.search(rf"[0-9] {re.escape(self.name)}", self.text))

    @property
    def value(self) -> str:
        """The words before “vì”."""
        return BECAUSE.split(self.words, maxsplit=1)[0].strip(_EDGE)

    @property
    def reason(self) -> str:
        """The words after “vì”."""
        because = BECAUSE.search(self.words)
        return strip_because(self.words[because.start() :]) if because else ""


class _Mention(NamedTuple):
    """A code or a name in a message, and the place at which its clause would begin."""

    cut: int
    name: ItemName
    code: str
    is_short: bool = False
    """It is a single word of a name, which counts only with a value."""


def decides_points(clause: Clause) -> bool:
    """Say whether a clause gives points, changes them or leaves them as they are."""
    words = clause.words
    if restores_points(words) or split_off_denial(words) is not None:
        return True
    return bool(words) and (
        names_points(words) or is_only_keeping(words) or is_only_agreement(words)
    )


def split_off_rejection(message: str) -> str:
    """Return what follows “sai rồi,” or “sao lại 13,”; empty if a message does not begin so."""
    text = normalize("NFC", message).strip()
    match = _REJECTION.match(text)
    return text[match.end() :] if match else ""


def read_clauses(
    message: str,
    table: ItemIndex,
    *,
    shown: Item | None = None,
    nearby: Collection[str] = (),
    has_value: Callable[[Clause], bool] = decides_points,
    beside: int = 0,
) -> list[Clause]:
    """Return a message's clauses in their order; at least one.

    Words that name no item are about the `shown` one. A name that fits several items means the one
    whose code is `nearby`. A further item begins a clause only if that `has_value`, so a reason may
    speak of any item. Numbers are those of the part of the item with the running number `beside`.
    """
    text = join_parts_to_codes(normalize("NFC", message).strip(), table)
    is_too_long = len(text) > WORDS_AT_MOST
    mentions = [] if is_too_long else _list_mentions(text, table, shown, nearby, beside)
    first = next((mention for mention in mentions if not mention.is_short), None)
    clauses = list[Clause]()
    stop = len(text)
    may_share = False
    for mention in reversed(mentions):
        clause = _cut_clause(text, mention, stop)
        before = text[: mention.cut]
        is_first = mention is first and not any(map(str.isdigit, before))
        is_in_reason = BECAUSE.search(text, 0, mention.name.start)
        is_listed = mention.code or (clauses and not clause.words)
        if ((is_first or is_listed) and not is_in_reason) or has_value(clause):
            # In “A và B đều 5”, A shares the words of B; in “A, có 3 B” the figure counts only B.
            is_shared = may_share and not (clause.words or has_value(clause))
            clauses.insert(0, replace(clause, words=clauses[0].words) if is_shared else clause)
            stop = mention.cut
            may_share = not any(map(str.isdigit, text[stop : mention.name.start]))
    opening = text[:stop].strip(_EDGE) if clauses else text
    unnamed = Clause((shown,) if shown else (), opening, opening)
    is_scattered = not (clauses or shown or is_too_long) and any(map(str.isdigit, text))
    if is_scattered and (item := guess_item(unnamed.value, [*table.items.values()])):
        guessed = replace(unnamed, items=(item,), name=text)
        return [guessed if has_value(guessed) else unnamed]
    if not clauses or (any(map(str.isdigit, opening)) and (not shown or has_value(unnamed))):
        clauses.insert(0, unnamed)
    else:
        lead = (
            split_off_rejection(f"{opening}, {clauses[0].lead}.") or f"{opening} {clauses[0].lead}"
        )
        clauses[0] = replace(clauses[0], lead=lead.strip(_EDGE))
    return _join_repeated(_pair_values(clauses))


def _cut_clause(text: str, mention: _Mention, stop: int) -> Clause:
    start, end, items, _ = mention.name
    lead = JOINT.sub(" ", text[mention.cut : start]).lstrip()
    typed = (lead + text[start:stop]).strip(_EDGE)
    lead = _LEADS_TO_NAME.sub(r"\g<figure>", ITEM_LABEL.sub(" ", lead).rstrip() + " ").strip()
    words = _LIKEWISE.sub("", text[end:stop].strip(_EDGE))
    # “sửa giúp tôi” says nothing of the value, unlike “trừ”, “không có” or “có 2”.
    is_full = lead.lower().endswith(("full marks", "full points"))
    is_difference = split_off_difference(f"{lead} 1 điểm")[0] and words[:1].isdigit()
    if is_difference or any(map(str.isdigit, lead)) or has_negation(lead) or is_full:
        words = f"{lead} {words}" if is_difference else lead + text[end:stop].rstrip(_EDGE)
        lead = ""
    # In “I.1 - 28” the dash only parts them; before a small figure it may be a minus.
    if (dash := _DASH.match(words)) and items and 2 * int(dash[1]) > items[0].max:
        words = words[dash.start(1) :]
    return Clause(
        items=items,
        words=words,
        text=typed,
        code=mention.code,
        name="" if mention.code else text[start:end],
        lead=lead,
    )


def _pair_values(clauses: list[Clause]) -> list[Clause]:
    """Give each item its own figure in “A và B lần lượt 18 và 17”."""
    paired = list[Clause]()
    for words, sharing in groupby(clauses, key=lambda clause: clause.words):
        listed = [*sharing]
        match = _VALUES.search(BECAUSE.split(words)[0])
        values = re.findall(FIGURE, match[0]) if match else []
        if match and len(values) == len(listed):
            lead = words[: match.start()].replace("lần lượt ", "")
            rest = words[match.end() :]
            listed = [
                replace(x, words=lead + y + rest) for x, y in zip(listed, values, strict=True)
            ]
        paired += listed
    return paired


def read_grounds(text: str) -> str:
    """Return the reason or source that ends a text; the whole text if it cites one elsewhere."""
    if match := GROUNDS.search(text):
        return text[match.start() :].strip(" ,;")
    return text.strip() if _CITATION.search(fold_text(text)) else ""


def list_unused(clause: Clause, read: Callable[[Clause], Sequence[object]]) -> list[str]:
    """Return the words of a clause on which a reading does not depend, apart from its grounds."""
    item = clause.item
    words = clause.words
    own = re.findall(FIGURE, item.name_vi.partition(" (")[0]) if item else []  # “lớp 10”
    matches = [*_EXPLAINED.finditer(words), *(x for x in re.finditer(FIGURE, words) if x[0] in own)]
    # The first thing that is counted is what a counting item asks for.
    start = len(re.split("(?<=[0-9]) ", words)[0]) if item and item.counted else 0
    matches += _DESCRIBED.finditer(words, start)
    matches += re.finditer(f"{FIGURE}(?<=%)", words) if item and item.is_given else ()

    def read_variant(variant: str) -> Sequence[object]:
        text = clause.text.replace(words, variant) if words in clause.text else variant
        return read(replace(clause, words=variant, text=text))

    return [clause.lead, *list_ignored(words, read_variant, [range(*x.span()) for x in matches])]


def _join_repeated(clauses: list[Clause]) -> list[Clause]:
    """Join a clause to the one before it if it only names the same item again."""
    joined = clauses[:1]
    for clause in clauses[1:]:
        last = joined[-1]
        if clause.name and last.item in clause.items:
            words, text = (f"{part}, {clause.text}" for part in (last.words, last.text))
            joined[-1] = replace(last, words=words, text=text)
        else:
            joined.append(clause)
    return joined


def _list_mentions(
    text: str, table: ItemIndex, shown: Item | None, nearby: Collection[str], beside: int
) -> list[_Mention]:
    """Return all codes, and the names that stand where a clause has its topic."""
    mentions = list[_Mention]()
    in_view = [beside] if beside else []
    for name, code in find_references(text, table, in_view, shown=shown, nearby=nearby):
        last = mentions[-1] if mentions else None
        begin = last.name.stop if last else 0
        between = text[begin : name.start]
        if last and not between.strip(" (:-") and bool(code) != bool(last.code):
            # “I.3 giải ngân” names one item twice.
            items = name.items if code else last.name.items
            if code or any(item in name.items for item in items):
                both = last.name._replace(stop=name.stop, items=items)
                mentions[-1] = _Mention(last.cut, both, code or last.code)
            continue
        joints = [joint.start() for joint in JOINT.finditer(text, begin, name.start)]
        cut_without_joint = name.start if last else 0
        cut = joints[-1] if joints else cut_without_joint
        if last and not (code or last.code or joints) and _narrows_item(text, last.name, name):
            mentions[-1] = last._replace(name=last.name._replace(items=name.items))
            continue
        is_closed = _ENDS_IN_FIGURE.search(ITEM_LABEL.sub("", between)) and not GROUNDS.search(
            between
        )
        has_words = JOINT.split(text[name.stop :])[0].strip(_EDGE)
        runs_on = last and not joints and not (is_closed and has_words)
        current = None if last and shown not in last.name.items else shown
        is_doubtful = runs_on or _may_continue_difference(text, cut, name)
        if code or (not is_doubtful and _is_topic(text, cut, name, current)):
            close = tuple(item for item in name.items if item.code in nearby)
            items = (shown,) if shown and shown in name.items else close or name.items
            mentions.append(_Mention(cut, name._replace(items=items), code))
    return _add_short_names(text, mentions, table, shown, nearby)


def _narrows_item(text: str, earlier: ItemName, name: ItemName) -> bool:
    """Say whether a name only tells which item was meant: “triển khai 3 kỹ thuật mới”."""
    has_figure = any(map(str.isdigit, JOINT.split(text[name.stop :])[0]))
    is_among = all(item in earlier.items for item in name.items)
    return is_among and len(name.items) < len(earlier.items) and not has_figure


def _add_short_names(
    text: str,
    mentions: list[_Mention],
    table: ItemIndex,
    shown: Item | None,
    nearby: Collection[str],
) -> list[_Mention]:
    """Add the clauses that begin with one word of a name: “tài chính 5,5 dược 4”.

    A message begins so only below a list of items, or with “mục”.
    """
    items = [item for item in table.items.values() if item.code in nearby or not nearby]
    end = because.start() if (because := BECAUSE.search(text)) else len(text)
    starts = [(joint.start(), joint.end()) for joint in JOINT.finditer(text, 0, end)]
    starts += [(figure.end(), figure.end()) for figure in _AFTER_FIGURE.finditer(text, 0, end)]
    for cut, start in sorted([(0, 0), *starts]):
        earlier = [mention for mention in mentions if mention.cut <= cut]
        if earlier and not text[earlier[-1].name.stop : start].strip():
            continue
        name = find_short_name(text, start, items, earlier[-1].name.items if earlier else ())
        if name is None or names_points(f"{text[name.start : name.stop]} 1 điểm"):
            continue  # “giảm 2” and “còn 8” give points, whichever name has these words
        later = mentions[len(earlier) :]
        is_taken = later and later[0].cut < name.stop
        if not is_taken and (
            earlier or ((nearby or ITEM_LABEL.search(text[: name.start])) and not shown)
        ):
            mentions = [*earlier, _Mention(cut, name, "", is_short=True), *later]
    return mentions


def _is_topic(text: str, cut: int, name: ItemName, shown: Item | None) -> bool:
    """Say whether a name begins its clause, follows “mục” or is counted.

    Elsewhere it is likelier a part of a remark: “95% theo phòng tài chính”.
    """
    lead = JOINT.sub(" ", text[cut : name.start])
    if ITEM_LABEL.search(lead) or _follows_own_figure(lead, text[name.stop :]):
        return True
    words = fold_text(lead).split()
    named = fold_text(text[name.start : name.stop]).split()
    is_usual = USUAL_WORDS.issuperset(named)
    has_figure = any(map(str.isdigit, JOINT.split(text[name.stop :])[0]))
    is_measure = text[: name.start].endswith("% ") and not has_figure  # “95% kế hoạch”
    if BECAUSE.search(lead) or (is_usual and (shown or is_measure)):
        return False
    if shown and shown not in name.items:
        clause = JOINT.split(text[name.start :])[0]
        pairs = set(pairwise(re.findall(r"\w+", fold_text(clause))))
        own = pairs.intersection(pairwise(re.findall(r"\w+", fold_text(shown.name_vi))))
        if any(not USUAL_WORDS.issuperset(pair) for pair in own - {*pairwise(named)}):
            return False
    if any(map(str.isdigit, lead)):
        # A sentence that begins with a figure answers the item on screen, whatever it counts later.
        is_counted = words[-1].isdecimal() and not (cut and text[0].isdigit())
        return is_counted if shown else bool(_ENDS_IN_FIGURE.search(lead))
    if shown:
        return name.is_clear and len(words) <= _LEAD_WORDS
    # Words that any answer may have are a weak name: “thu phí vượt kế hoạch”.
    return len({*words} - USUAL_WORDS) <= (1 if is_usual else _LEAD_WORDS)


def _may_continue_difference(text: str, cut: int, name: ItemName) -> bool:
    """Say whether a name's figure may be its points or a deduction: “trừ 2 ở A, 3 ở B”."""
    lead = JOINT.sub(" ", text[cut : name.start])
    is_bare = lead.lstrip()[:1].isdigit() and _LEADS_TO_NAME.search(lead)
    return bool(is_bare and DIFFERENCE.search(text, 0, cut))


def _follows_own_figure(lead: str, rest: str) -> bool:
    """Say whether a name ends a clause that gives it a figure: “we got 48 for the plan”.

    After any other figure it is likelier a reason: “trừ 2 điểm về …”, “Chỉ thị 05 về …”.
    """
    is_last = not strip_courtesies(GROUNDS.split(JOINT.split(rest)[0])[0]).strip(_EDGE)
    is_own = _OWN_FIGURE.fullmatch(strip_courtesies(lead.strip())) and not GROUNDS.search(lead)
    return bool(is_last and is_own and _LEADS_TO_NAME.search(lead))


def drop_agreement_with_rest(text: str) -> str:
    """Return an appraiser's text without “còn lại đồng ý hết”, which is nobody's reason."""
    cuts = [0, *(joint.start() for joint in JOINT.finditer(text[:WORDS_AT_MOST])), len(text)]
    for index, start in enumerate(cuts):
        # “còn” is a joint itself, so “, còn các mục còn lại …” has three.
        for stop in cuts[index + 1 : index + 4]:
            if parse_appraisal_command(text[start:stop]) is Order.AGREE_WITH_REST:
                return (text[:start] + text[stop:]).strip(_EDGE)
    return text
