"""Word what is open about an imported table, and its remedies."""

import re
from collections.abc import Mapping
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.faults_view import describe_fault
from handlers.criteria.outline_view import MENUS, QUESTIONS
from handlers.toolkit.file_grid import GLIMPSE, Fix, GridQuestion, shorten_cell
from handlers.toolkit.i18n import N_, Translator
from models.criteria.rules.editing.rows import ITEM_RULES, RowEdit
from models.criteria.rules.transcript.corrections import ACCEPT, WAIVE, ColumnRole
from models.criteria.rules.transcript.issues import Issue, IssueCause, Remedy
from models.criteria.rules.transcript.model import BonusPlace, Direction, RowKind, Times
from models.criteria.rules.transcript.review import Review

DIRECTIONS: Mapping[str, str] = {
    Direction.MINUS: N_("Deduct"),
    Direction.PLUS: N_("Add them"),
    **{rule: MENUS["rule"][rule] for rule in ITEM_RULES},
    Direction.READ: N_("Leave it as it is"),
}
TIMES: Mapping[str, str] = {Times.ONCE: N_("Only once"), Times.EACH: N_("Each time")}
BONUS_PLACES: Mapping[str, str] = {
    BonusPlace.INSIDE: N_("Count the bonuses in it"),
    BonusPlace.OUTSIDE: N_("Add the bonuses on top"),
}
_STEP = re.compile(r"(?:\b(?:mỗi|cứ)\b[^0-9;.]{0,30}|/)([0-9][0-9,]{0,4} ?%)", re.IGNORECASE)
_KINDS: Mapping[str, str] = {
    RowKind.CEILING: N_("Count at most %(given)s"),
    RowKind.SUM: N_("Take the sum, %(found)s"),
    RowKind.LEVELS: N_("Choose one level"),
    RowKind.WHOLE: N_("The rows only explain it"),
    RowKind.PART: N_("Standard points"),
    RowKind.ITEM: N_("Score it as an item"),
    RowKind.BONUS: N_("Bonus points"),
    RowKind.DEDUCTION: N_("Deducted points"),
    RowKind.TOTAL: N_("Total row"),
    RowKind.SKIP: N_("Leave it out"),
}
_SHARED: Mapping[str, str] = {
    RowKind.CEILING: N_("Count up to the cap"),
    RowKind.SUM: N_("Take the sum"),
}
_ROLES: Mapping[str, str] = {
    ColumnRole.RULE: N_("How it is scored"),
    ColumnRole.POINTS: N_("Maximum points"),
    ColumnRole.PLUS: N_("Bonus points"),
    ColumnRole.MINUS: N_("Deducted points"),
    ColumnRole.LIMIT: N_("Limit for this rule"),
    ColumnRole.IGNORE: N_("Ignore"),
}
_QUESTIONS: Mapping[IssueCause, str] = {
    IssueCause.PAGE: N_(
        "%(words)s. If it has criteria, please send the Word or Excel file instead."
    ),
    IssueCause.COLUMN: N_("The column “%(words)s” has numbers or rules. What is it?"),
    IssueCause.NAMELESS: N_(
        "Please choose the columns that hold the items' names and their points."
    ),
    IssueCause.START: N_(
        "The file only lists deductions. How many points does each unit start with?"
    ),
    IssueCause.SUM: N_("It says %(given)s; its rows add up to %(found)s."),
    IssueCause.TOTAL: N_("It says %(given)s; the parts add up to %(found)s."),
    IssueCause.EXCESS: N_("The rows above already make %(given)s points. What is this one?"),
    IssueCause.OVERSIZED: N_("This row is worth as much as the whole table. What is it?"),
    IssueCause.POSSIBLE_SUM: N_(
        "The rows above it also add up to %(given)s. Is it only their sum?"
    ),
    IssueCause.NO_POINTS: N_("This row has no points."),
    IssueCause.LOST: N_("These points are not counted anywhere."),
    IssueCause.PRICE: N_("Are these points deducted or added?"),
    IssueCause.DEDUCTION: N_("This deduction is not calculated."),
    IssueCause.FIGURE: N_("The %(given)s points in this row are not calculated."),
    IssueCause.PROVISO: N_("“%(words)s” cannot be worked out automatically."),
    IssueCause.WORDS: N_("“%(words)s” is not part of the scoring rule as it was read."),
    IssueCause.BONUS: N_("Do its bonuses count within its %(given)s points, or on top?"),
    IssueCause.TIMES: N_("“%(words)s”: does it count only once, or each time?"),
    IssueCause.PERCENT: N_("Is it scored by the percentage that the unit has reached?"),
}
_TERMS: Mapping[str, str] = {
    **{rule: QUESTIONS[rule] for rule in (RowEdit.EACH, RowEdit.SHORTFALL)},
    RowEdit.LEVELS: N_("Enter the levels, from the row's full points down: Good = 10; Fair = 7"),
    RowEdit.LESS: N_("Enter the violations and their points: Late report = 1; No report = 2"),
}
_LABELS: Mapping[str, Mapping[str, str]] = {
    "kind": _KINDS,
    "price": DIRECTIONS,
    "times": TIMES,
    "role": _ROLES,
    "bonus": BONUS_PLACES,
    "proviso": {WAIVE: N_("Count without it")},
    "keep": {ACCEPT: N_("Leave it as it is")},
    "total": {ACCEPT: N_("Bonuses cannot exceed the total")},
}
_LIMITS: Mapping[tuple[str, bool], str] = {
    ("takes", True): N_("%(name)s: deduct at most %(points)s"),
    ("gives", True): N_("%(name)s: bonuses of at most %(points)s"),
    ("takes", False): N_("The table's deductions: at most %(points)s"),
    ("gives", False): N_("The table's bonuses: at most %(points)s"),
}


def ask_about(issue: Issue, review: Review, t: Translator) -> GridQuestion:
    """Return an issue as a question with a button for each remedy."""
    fixes = tuple(
        Fix(
            _label_remedy(issue, remedy, review, t).unescape(),
            remedy.key,
            remedy.value,
            remedy.rows > 1,
        )
        for remedy in issue.remedies
    )
    if issue.cause is IssueCause.LIMIT:
        return GridQuestion(describe_fault(review.faults[0], t).striptags())
    question = _word_question(issue, t)
    lines = review.table.transcript.lines if issue.cause is IssueCause.TERMS else ()
    if typed := next((line.terms for line in lines if line.row == issue.row and line.terms), ""):
        question = t("“%(words)s” does not fit this row.", words=typed) + " " + question
    return GridQuestion(question.unescape(), fixes)


def _word_question(issue: Issue, t: Translator) -> Markup:
    if issue.cause is IssueCause.TERMS:
        return t(_TERMS.get(issue.words, QUESTIONS[RowEdit.POINTS]))
    offered = {remedy.value for remedy in issue.remedies if remedy.rows == 1}
    if issue.cause is IssueCause.PRICE and Direction.MINUS not in offered:
        return t("Does it start at 0, with points added each time?")
    if issue.cause is IssueCause.DEDUCTION and Times.ONCE in offered:
        return t("Is it deducted only once, or each time?")
    step = issue.cause is not IssueCause.PERCENT and _STEP.search(issue.words)
    if step and Times.EACH in offered and Times.ONCE not in offered:
        return t("Does each %(step)s count as one occasion?", step=step[1])
    words = shorten_cell(issue.words, GLIMPSE if issue.cause is IssueCause.COLUMN else 2 * GLIMPSE)
    return t(_QUESTIONS[issue.cause], words=words, **_write_sums(issue, t))


def _write_sums(issue: Issue, t: Translator) -> dict[str, str]:
    return {"given": t.points(issue.given), "found": t.points(issue.found)}


def _label_remedy(issue: Issue, remedy: Remedy, review: Review, t: Translator) -> Markup:
    name, _, place = remedy.key.partition(".")
    if words := _LIMITS.get((name, bool(place))):
        lines = (x for x in review.table.transcript.lines if str(x.row) == place)
        heading = next((x.number or shorten_cell(x.name, GLIMPSE // 2) for x in lines), "")
        return t(words, name=heading, points=t.points(Decimal(remedy.value)))
    if issue.cause is IssueCause.PAGE or not remedy.value:
        return t("Continue without this page") if remedy.value else t("Correct the points")
    if name == "points" and issue.cause in (IssueCause.TOTAL, IssueCause.EXCESS):
        return t(_KINDS[RowKind.SUM], **_write_sums(issue, t))
    if name in ("points", "start"):
        return t("%(points)s points", points=t.points(Decimal(remedy.value)))
    words = _LABELS[name][remedy.value]
    if issue.cause is IssueCause.PERCENT and remedy.value == Times.EACH:
        words = N_("No, the unit counts whole steps")
    if issue.cause is IssueCause.PERCENT and remedy.value == RowEdit.SHORTFALL:
        words = N_("Yes, pro rata, not by whole steps")
    if remedy.rows == 1:
        return t(words, **_write_sums(issue, t))
    remedy_name = t(_SHARED.get(remedy.value, words))
    return t("%(remedy)s: all %(count)s rows", remedy=remedy_name, count=remedy.rows)
