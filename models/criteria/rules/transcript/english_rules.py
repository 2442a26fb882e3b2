"""Tell an English rule from the points that a row merely states. Such a rule is never computed."""

import re

from models.criteria.rules.transcript.vocabulary import AT_MOST, EACH, POINTS_UNIT

_NUMBER = r"(?<![0-9])[0-9]{1,6}(?:[.,][0-9]{1,3})?"
_UNIT = POINTS_UNIT.en
_STATED = re.compile(
    rf"(?:(?P<bracket> ?[(\[])|: ?| [-–—] |, (?={AT_MOST.en}))"
    rf"(?:(?P<limit>{AT_MOST.en})(?: {_UNIT})?:? |(?:total|worth|out of):? |0 ?(?:-|–|to) ?)?"
    rf"(?P<points>{_NUMBER})(?(limit)(?: ?{_UNIT})?| ?{_UNIT})\.?"
    rf"(?: (?P<late_limit>{AT_MOST.en})| total| possible)?(?(bracket)[)\]]|:?$)",
    re.IGNORECASE | re.MULTILINE,
)
"""Points in brackets, or set off at the end: “Reports (max 20)”, “Reports: 20 points”."""
AMOUNT = re.compile(rf"({_NUMBER}) ?{_UNIT}", re.IGNORECASE)
_RULE = re.compile(
    rf"{AMOUNT.pattern}|\b(?:no|zero|one|two|three|four|five|ten|half(?: an?| the)?) {_UNIT}"
    r"|\b(?:deduct|subtract|disqualified|pro rata)\b|\b(?:minus|loses?) [0-9]"
    rf"|(?<!\w)[-−–+]{_NUMBER} (?:for|if|{EACH.en})\b",
    re.IGNORECASE,
)
_RATE = re.compile(rf"^\W*(?:for )?{EACH.en}|\b(?:per|for each)\b|[)\]] each\b", re.IGNORECASE)
_SENTENCES = re.compile(r"[;\n]|(?<=[a-z]{4})\. ")


def find_english_rule(text: str) -> str:
    """Return the first English sentence that gives or takes points, or nothing."""
    for sentence in _SENTENCES.split(text):
        rest, is_stated = _STATED.subn("", sentence, count=1)
        if _RULE.search(rest) or (is_stated and _RATE.search(sentence)):
            return sentence.strip()
    return ""


def split_stated_points(text: str) -> tuple[str, str]:
    """Split “Reports (20 points)” into its name and its number; a rule has no such number."""
    match = _find_stated_points(text)
    if match is None:
        return text, ""
    name = text[: match.start()] + text[match.end() :]
    return name.strip(" :"), match["points"]


def find_stated_limit(text: str) -> str:
    """Return the number of “Bonus (max 5 points)”, or nothing."""
    match = _find_stated_points(text)
    return match["points"] if match and (match["limit"] or match["late_limit"]) else ""


def _find_stated_points(text: str) -> re.Match[str] | None:
    matches = list(_STATED.finditer(text))
    return matches[0] if len(matches) == 1 and not find_english_rule(text) else None
