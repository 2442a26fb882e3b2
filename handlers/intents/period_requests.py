"""Read a request to open a period, such as “mở tự chấm sơ kết, hạn 15/6”."""

from contextlib import suppress

from handlers.intents.facts import Facts
from handlers.intents.parsing.periods import PERIOD, read_period_key, split_period_key
from handlers.toolkit.grammar.dates_and_times import (
    DEADLINE_HOURS,
    TIMES,
    read_deadline_time,
    read_moment,
)
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Button, button
from models.autopilot.queries.criteria import find_standing_table
from models.scoring.queries.progress_board import load_opened_codes
from models.scoring.tables import PeriodCode
from models.shared.refusals import Refusal
from models.year.queries.current_review import find_closing_year

_UNTIL = "hạn|đến|trước|due|deadline|until|by"
_DEADLINE = f"(?:{_UNTIL})(?: [^,; ]+)* (?:{'|'.join(TIMES)})"
_YEAR_END = "year ?end|end of (?:the )?year|annual"
_NAME = f"(?:{PERIOD}|{_YEAR_END})"
_SCORING = "(?:self )?(?:scoring|assessments?)(?: period| round)?"
_OPENING = (
    "^(?:(?:please|now|lets|let us|(?:can|could) (?:i|we|you)"
    "|(?:(?:i|we) (?:want|need|would like)|(?:id|wed) like|(?:its )?time) to) )*"
    "(?:open|start|begin|launch|kick off) (?:(?:the|a|our|new) )*"
    f"(?:(?:{_NAME} )*review|(?:{_NAME} )*{_NAME}(?: period| round)?"
    f"|(?P<scoring>(?:{_NAME} )+{_SCORING}|{_SCORING} for(?: the)?(?: {_NAME})+(?: review)?))"
    rf"(?: (?:for |of )?{PERIOD})?(?=$| (?:[,;?]|now|please|with|{_UNTIL}))"
    f"|^(?:mở|bắt đầu) (?:đợt|kỳ)(?: {PERIOD})+(?=$| (?:[,;]|đi|nhé|{_UNTIL}))"
)


def asks_to_open_review(facts: Facts, sentence: Sentence) -> bool:
    """Say whether a sentence plainly asks that a review be opened.

    A member who starts a review's self-scoring means her own sheet.
    """
    request = sentence.find(_OPENING)
    if request is None or not facts.cluster:
        return False
    return not request["scoring"] or bool(facts.look_up("open_scoring"))


def link_opened_period(facts: Facts, sentence: Sentence) -> Button | None:
    """Return the button that says how far the review has come; None if it is yet to be opened."""
    if not facts.cluster:
        return None
    label = facts.turn.t("Open a self-scoring period")
    if named := _read_named_period(facts, sentence):
        year, code = named
        is_opened = code in load_opened_codes(facts.session, facts.cluster, year)
        return button(label, "ask.opened", f"{year}-{code}") if is_opened else None
    means_latest = sentence.find("review") and not sentence.find("a|another|new|next")
    return button(label, "ask.opened") if means_latest and facts.running else None


def _read_named_period(facts: Facts, sentence: Sentence) -> tuple[int, str] | None:
    """Return the year and the code of the period that a request names."""
    year, code = split_period_key(read_period_key(sentence))
    if not code and sentence.find(f"tổng kết|cuối năm|{_YEAR_END}"):
        code = PeriodCode.YEAR_END
    if not code:
        return None
    turn = facts.turn
    if code == PeriodCode.YEAR_END:
        year = year or find_closing_year(turn.session, facts.cluster, turn.today)
    return year or turn.get_current_year(facts.cluster), code


def link_named_period(
    facts: Facts, sentence: Sentence, label: str
) -> tuple[Button, list[str]] | None:
    """Return the button to the first step that a request leaves open, and the words not used.

    None is for a request that names no period.
    """
    named = _read_named_period(facts, sentence)
    if named is None:
        return None
    year, code = named
    turn = facts.turn

    due_at = None
    if deadline := sentence.find(_DEADLINE):
        with suppress(Refusal):  # then the deadline is asked for
            when = sentence.extract(deadline)
            due_at = read_moment(when, turn.written, DEADLINE_HOURS)
            if due_at is None and (when.find("in") or sentence.find("nữa")):
                due_at = read_deadline_time(when, turn.written)
    if due_at is None or find_standing_table(turn.session, facts.cluster, year) is None:
        question = button(label, "period.due", facts.cluster, year, code)
        return question, sentence.list_typed(UNIT, *TIMES)

    preview = button(label, "period.preview", facts.cluster, year, code, due_at)
    return preview, sentence.drop(_DEADLINE).list_typed(UNIT, *TIMES)
