"""List what is still open about a file's reading, each at its row and with its remedies."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import Enum, auto
from itertools import accumulate, takewhile
from typing import Any, NamedTuple

from models.criteria.rules.editing.rows import RowEdit
from models.criteria.rules.import_report import Unused, UnusedKind, write_unused
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Group, Item
from models.criteria.rules.transcript.corrections import ACCEPT, WAIVE, ColumnRole, list_kind_keys
from models.criteria.rules.transcript.draft import NumberDoubt, Open, Say
from models.criteria.rules.transcript.item_rules import write_worded_levels
from models.criteria.rules.transcript.leftovers import Leftover
from models.criteria.rules.transcript.mentions import speaks_of_share
from models.criteria.rules.transcript.model import (
    ASIDE,
    FULL_SCALE,
    SIGNS,
    BonusPlace,
    Direction,
    Line,
    RowKind,
    Times,
)
from models.criteria.rules.transcript.occasions import list_unstated_losses
from models.criteria.rules.transcript.own_bonuses import list_own_bonuses
from models.criteria.rules.transcript.possible_sums import list_possible_sums
from models.criteria.rules.transcript.price_placement import states_ceiling
from models.criteria.rules.transcript.review import Review, RowReview
from models.criteria.rules.transcript.scoring import find_loss, is_all_or_nothing, split_rules
from models.criteria.rules.transcript.shortfalls import find_shortfall
from models.criteria.rules.transcript.tree import ZERO, Node
from models.criteria.rules.transcript.vocabulary import BONUS, DEDUCTION
from models.criteria.rules.transcript.wording import (
    find_total_limit,
    is_bonus_or_deduction,
    is_each,
    list_point_mentions,
    parse_price_each,
    states_times,
)

NO_ROW = -1
_OFFERED_ROLES = (
    ColumnRole.RULE,
    ColumnRole.POINTS,
    ColumnRole.PLUS,
    ColumnRole.MINUS,
    ColumnRole.LIMIT,
    ColumnRole.IGNORE,
)
_ASIDE_WORD = re.compile(rf"\b(?<!khen )(?:{BONUS.pattern}|{DEDUCTION.pattern})\b", re.IGNORECASE)
_ENGLISH_ASIDE_WORD = re.compile(rf"\b(?:{BONUS.en}|{DEDUCTION.en})\b", re.IGNORECASE)
_RULE_START = re.compile(r"[,;:.]|\s[-–]\s|\b(?:không|nếu)\b", re.IGNORECASE)
_FULL_SCALES = (FULL_SCALE, 10 * FULL_SCALE)
_EACH_OCCASION = re.compile(r"(?:mỗi|từng|/) ?(?!tiêu|nội dung|mục|phần|đơn vị)\w", re.IGNORECASE)


class IssueCause(Enum):
    """Why something is open. The first five concern the whole file."""

    LIMIT = auto()
    PAGE = auto()
    COLUMN = auto()
    NAMELESS = auto()
    START = auto()
    SUM = auto()
    TOTAL = auto()
    EXCESS = auto()
    NO_POINTS = auto()
    LOST = auto()
    PRICE = auto()
    DEDUCTION = auto()
    FIGURE = auto()
    PROVISO = auto()
    BONUS = auto()
    WORDS = auto()
    OVERSIZED = auto()
    TIMES = auto()
    TERMS = auto()
    PERCENT = auto()
    POSSIBLE_SUM = auto()


class Remedy(NamedTuple):
    """A correction. Without a value it is for the owner to type one."""

    key: str
    value: str = ""
    rows: int = 1


@dataclass(frozen=True, slots=True)
class Issue:
    """Something open. `given` is the file's number, `found` the computed one."""

    cause: IssueCause
    row: int = NO_ROW
    remedies: tuple[Remedy, ...] = ()
    words: str = ""
    given: Decimal = ZERO
    found: Decimal = ZERO
    related: tuple[int, ...] = ()
    """The rows that are needed to judge it."""

    @property
    def is_about_item(self) -> bool:
        """Whether units can follow its words by typing an item's points."""
        return any(remedy.value == Direction.FREE for remedy in self.remedies)


def find_issues(review: Review) -> list[Issue]:
    """List the issues of the whole file, then the first one of each row, from the top.

    Those that another answer may settle are deferred until it is given.
    """
    return sort_issues(review)[0]


def sort_issues(review: Review, *, with_deferred: bool = False) -> tuple[list[Issue], list[Issue]]:
    """Return what `find_issues` asks, and the remarks: what no answer would make a rule of."""
    finder = _Finder(review)
    select = finder.select_questions
    issues = select(
        [
            *finder.check_file(),
            *finder.check_oversized_rows(),
            *finder.check_possible_sums(),
            *finder.check_part_after_full_scale(),
            *finder.check_lost_rows(),
        ]
    )
    provisos = select([*finder.check_terms(), *finder.check_provisos()])
    prices = select(finder.check_prices())
    sums = select(finder.check_sums(is_explained=bool(issues or prices)))
    issues += [*provisos, *prices, *sums]
    issues += select([*finder.check_bonuses(), *finder.check_unpriced_rows()])
    # A column's role settles most of what its cells leave over.
    if with_deferred or not review.open_columns:
        asked = {issue.row for issue in issues}
        issues += select(finder.check_leftovers(asked, with_deferred=with_deferred))
    issues += [*select(finder.check_figures()), *finder.check_times()]
    by_row = {issue.row: issue for issue in reversed(issues) if issue.row != NO_ROW}
    of_file = [issue for issue in issues if issue.row == NO_ROW]
    remarks = [issue for issue in finder.remarks.values() if issue.row not in by_row]
    return _share_remedies([*of_file, *(by_row[row] for row in sorted(by_row))]), remarks


def list_undecided_items(review: Review) -> set[str]:
    """Return the codes of the standard items whose rule would guess how often a price counts."""
    owners = {row for issue in _Finder(review).check_times() for row in issue.related}
    items = (row.item for row in review.rows if row.row.at in owners)
    return {item.code for item in items if item and item.violations}


def note_open_rows(data: dict[str, Any], review: Review) -> dict[str, Any]:
    """Return a document that lists the rows whose questions its report would not show."""
    silent = [
        IssueCause.FIGURE,
        IssueCause.PROVISO,
        IssueCause.BONUS,
        IssueCause.NO_POINTS,
        IssueCause.WORDS,
        IssueCause.OVERSIZED,
        IssueCause.TIMES,
        IssueCause.TERMS,
        IssueCause.PERCENT,
    ]
    if review.draft.stated is None:  # a stated total that differs is reported by itself
        silent.append(IssueCause.EXCESS)
    questions, remarks = sort_issues(review, with_deferred=True)
    issues = (
        issue
        for issue in sorted([*questions, *remarks], key=lambda x: x.row)
        if issue.cause in silent
    )
    texts = (x.words if x.row == NO_ROW else review.table.rows[x.row].text for x in issues)
    entries = [write_unused(Unused(UnusedKind.OPEN, text)) for text in texts if text]
    entries += [
        write_unused(Unused(UnusedKind.POSSIBLE_SUM, review.table.rows[issue.row].text))
        for issue in questions
        if issue.cause is IssueCause.POSSIBLE_SUM
    ]
    return {**data, "source": {**data["source"], "unused": [*entries, *data["source"]["unused"]]}}


def _is_named_like_aside(name: str, *, is_part: bool) -> bool:
    """Tell whether a row is named like bonuses or deductions, and does not just state its rule.

    A part's brackets count as its name. An item has its rule in them; a Vietnamese one may also
    have it in a later clause, or deny a loss: “Báo cáo; thiếu thì trừ điểm”, “Không bị trừ điểm”.
    """
    words = name.partition("(")[0]
    if is_part:
        return bool(_ASIDE_WORD.search(words) or _ASIDE_WORD.search(name))
    subject = _RULE_START.split(words)[0]
    return bool(_ASIDE_WORD.search(subject) or _ENGLISH_ASIDE_WORD.search(words))


def _share_remedies(issues: Sequence[Issue]) -> list[Issue]:
    """Give the first of several like issues the remedies that answer them together."""
    places: dict[tuple[IssueCause, str, str], list[str]] = defaultdict(list)
    for issue in issues:
        for key, value, rows in issue.remedies:
            name, _, place = key.partition(".")
            if name in ("kind", "price", "times", "proviso", "bonus", "keep") and rows == 1:
                places[issue.cause, name, value].append(place)
    shared: dict[IssueCause, list[Remedy]] = defaultdict(list)
    for (cause, name, value), like in places.items():
        if len(like := list(dict.fromkeys(like))) > 1:
            shared[cause].append(Remedy(f"{name}.{','.join(like)}", value, len(like)))
    return [replace(x, remedies=(*x.remedies, *shared.pop(x.cause, ()))) for x in issues]


class _Finder:
    def __init__(self, review: Review) -> None:
        self.review = review
        self.marks = review.table.marks
        self.lines = review.table.transcript.lines
        self.keys = list_kind_keys(self.lines)
        parts = [review.draft.frame] if review.draft.frame else review.draft.base
        self.nodes = {node.at: node for part in parts for node in part.walk() if not node.gives}
        self.explained = {row.row.at: row.explains for row in review.rows}
        self.row_lines: dict[int, list[int]] = defaultdict(list)
        for at, line in enumerate(self.lines):
            self.row_lines[line.row].append(at)
        self.rows = {row.row.at: row for row in review.rows}
        self.remarks: dict[tuple[int, str], Issue] = {}
        self.seen_items: set[int] = set()

    def select_questions(self, issues: Iterable[Issue]) -> list[Issue]:
        """Keep the issues that leave a choice, one for each item; note the others as remarks."""
        questions = []
        for issue in (x if x.row == NO_ROW else self.add_remedies(x) for x in issues):
            typed = [x for x in issue.remedies if x.value == Direction.FREE]
            row = self.rows.get(int(typed[0].key.split(".")[1])) if typed else None
            if row and row.row.at in self.seen_items:
                continue
            self.seen_items.update([row.row.at] if row else ())
            question = self._offer_percentage(issue, row) if row else issue
            question = self._offer_choice(issue, row) if row and question is issue else question
            # These answers would leave the table as it is read.
            idle = [
                x for x in issue.remedies if x.key.startswith("keep.") or x.value == Direction.READ
            ]
            idle += typed if row and not row.rules else []
            if question.remedies and set(question.remedies) <= set(idle):
                self.remarks.setdefault((issue.row, issue.words * (issue.row == NO_ROW)), issue)
            else:
                questions.append(question)
        return questions

    def _offer_percentage(self, issue: Issue, row: RowReview) -> Issue:
        """Ask whether an item without a rule is scored by a percentage, if its words suggest so."""
        at = next((x for x in reversed(self.row_lines[row.row.at]) if x in self.nodes), NO_ROW)
        is_typed = row.item and row.item.kind is RuleKind.POINTS
        if at == NO_ROW or not is_typed or issue.cause is IssueCause.TERMS:
            return issue
        if find_shortfall(self.nodes[at]):
            rule = RowEdit.SHORTFALL
        elif any(speaks_of_share(node.line.text) for node in self.nodes[at].walk()):
            rule = RowEdit.TARGET
        else:
            return issue
        remedies = (Remedy(self.keys[at].replace("kind", "price"), rule), *issue.remedies)
        return replace(issue, cause=IssueCause.PERCENT, remedies=remedies)

    def _offer_choice(self, issue: Issue, row: RowReview) -> Issue:
        """Offer levels, or all or nothing, to an item without a rule whose words suggest them."""
        bonuses = {node.at: node for block in self.review.draft.bonus for node in block.walk()}
        at = self.row_lines[row.row.at][-1] if self.row_lines[row.row.at] else NO_ROW
        node = self.nodes.get(at) or bonuses.get(at)
        if node is None or row.rules or node.children or issue.cause is not IssueCause.WORDS:
            return issue
        if write_worded_levels(node):
            rule = RowEdit.LEVELS
        elif at in self.nodes and is_all_or_nothing(issue.words, node.worth):
            rule = RowEdit.BINARY
        else:
            return issue
        remedy = Remedy(self.keys[at].replace("kind", "price"), rule)
        return replace(issue, remedies=(remedy, *issue.remedies))

    def check_terms(self) -> Iterator[Issue]:
        """Yield the rows whose chosen rule still lacks its numbers."""
        for at, is_complete in self.review.written.ruled.items() if self.review.written else ():
            line = self.lines[at]
            if not is_complete and line.rule:
                remedies = Remedy(f"terms.{line.row}"), Remedy(f"price.{line.row}", Direction.FREE)
                yield Issue(IssueCause.TERMS, line.row, remedies, line.rule)

    def check_times(self) -> Iterator[Issue]:
        """Yield the rows with a price of which nobody has said how often it counts."""
        written = self.review.written
        if written is None:
            return
        for at in (at for at, times in written.times.items() if times == Times.ONCE):
            line = self.lines[at]
            owner = self.lines[written.owners.get(at, at)]
            row = self.rows.get(owner.row)
            rules = row.rules if row and not (line.times or owner.times) else ()
            if any(self._may_repeat(rule.item, line) for rule in rules):
                key = self.keys[at].replace("kind", "times")
                words = "; ".join(list_unstated_losses(line)) or line.name
                remedies = tuple(Remedy(key, times) for times in Times)
                yield Issue(IssueCause.TIMES, line.row, remedies, words, related=(owner.row,))

    def _may_repeat(self, item: Item, line: Line) -> bool:
        """Tell whether the file leaves room for a line's price to count a second time."""
        if item.violations and item.max:
            is_once = any(x.cap == x.points and x.points < item.max for x in item.violations)
            return is_once and bool(list_unstated_losses(line))
        if states_times(line.text) or find_total_limit(line.text):
            return False
        if item.violations or item.kind is RuleKind.DEDUCTION:
            return item.max != self.review.draft.minus_cap
        # A bonus's cell of points is its maximum.
        return not (line.written or line.plus) and item.max != self.review.draft.bonus_cap

    def add_remedies(self, issue: Issue) -> Issue:
        """Let an open item give the bonus that it names on top, and a paragraph be left out."""
        skip = Remedy(f"kind.{issue.row}", RowKind.SKIP)
        row = self.review.table.rows[issue.row]
        own_lines = self.row_lines.get(issue.row, [])
        if row.loose and own_lines and issue.cause in (IssueCause.PROVISO, IssueCause.WORDS):
            return replace(issue, remedies=(*issue.remedies, skip))
        if self._may_head_block(issue) or self._may_count_aside(issue):
            kinds = (Remedy(f"kind.{issue.row}", kind) for kind in ASIDE)
            return replace(issue, remedies=(*kinds, *issue.remedies))
        for at in (self.explained.get(issue.row, NO_ROW), *own_lines):
            if at in self.nodes and list_own_bonuses(self.nodes[at]):
                split = Remedy(self.keys[at].replace("kind", "bonus"), BonusPlace.OUTSIDE)
                return replace(issue, remedies=(split, *issue.remedies))
        return issue

    def _may_count_aside(self, issue: Issue) -> bool:
        """Tell whether standard points that no total confirms are named like “Late penalty”."""
        draft = self.review.draft
        if issue.cause is not IssueCause.WORDS or draft.stated == draft.total:
            return False
        places = (at for at in self.row_lines.get(issue.row, ()) if at in self.nodes)
        return any(
            _is_named_like_aside(self.lines[at].name, is_part=bool(self.nodes[at].children))
            for at in places
            if self.nodes[at].worth and not self.lines[at].marked
        )

    def _may_head_block(self, issue: Issue) -> bool:
        """Tell whether an open row has no standard points, but rows with prices below it."""
        at = next(iter(self.row_lines.get(issue.row, ())), NO_ROW)
        if at == NO_ROW or issue.cause is IssueCause.LOST or f"kind.{issue.row}" in self.marks:
            return False
        line = self.lines[at]
        below = (self.lines[place] for place in range(at + 1, len(self.lines)))
        inside = list(takewhile(lambda row: row.level > line.level, below))
        is_priced = any(row.each or row.plus or list_point_mentions(row.text) for row in inside)
        is_standard = line.written or (line.is_scored and not line.up_to)
        is_standard = is_standard or any(row.is_scored for row in inside)
        return is_priced and not (is_standard or is_bonus_or_deduction(line.name))

    def check_file(self) -> Iterator[Issue]:
        review = self.review
        if review.faults:
            yield Issue(IssueCause.LIMIT)
        for row in review.table.rows:
            if row.is_unread_page and f"kind.{row.at}" not in self.marks:
                skip = Remedy(f"kind.{row.at}", RowKind.SKIP)
                yield Issue(IssueCause.PAGE, remedies=(skip,), words=row.text)
        for key, name in review.open_columns.items():
            remedies = tuple(Remedy(key, role) for role in _OFFERED_ROLES)
            yield Issue(IssueCause.COLUMN, remedies=remedies, words=name)
        if review.nameless or not review.draft.base:
            yield Issue(IssueCause.NAMELESS)

    def check_oversized_rows(self) -> Iterator[Issue]:
        """Yield the bonuses that are worth the whole table, as a misread row of sums would be."""
        draft = self.review.draft
        for line in (node.line for block in draft.bonus for node in block.walk()):
            if line.written and not line.marked and (line.points or ZERO) >= draft.total > 0:
                kinds = (RowKind.TOTAL, RowKind.BONUS)
                remedies = tuple(Remedy(f"kind.{line.row}", kind) for kind in kinds)
                yield Issue(IssueCause.OVERSIZED, line.row, remedies)

    def check_possible_sums(self) -> Iterator[Issue]:
        """Yield the items that may only add up the rows above them."""
        draft = self.review.draft
        nodes = list_possible_sums(draft, self.lines)
        for node in nodes:
            is_standard = node.at in self.nodes
            is_total = is_standard and len(nodes) == 1 and node.worth == draft.total / 2
            kinds = (
                RowKind.TOTAL if is_total else RowKind.SKIP,
                RowKind.ITEM if is_standard else RowKind.BONUS,
            )
            remedies = tuple(Remedy(f"kind.{node.line.row}", kind) for kind in kinds)
            yield Issue(IssueCause.POSSIBLE_SUM, node.line.row, remedies, given=node.worth or ZERO)

    def check_part_after_full_scale(self) -> Iterator[Issue]:
        """Yield the part that follows a full scale, unless the whole is one or a stated total."""
        draft = self.review.draft
        if draft.stated is not None or draft.total in _FULL_SCALES:
            return
        sums = accumulate(part.worth or ZERO for part in draft.base)
        following = [
            (above, part)
            for above, part in zip(sums, draft.base[1:], strict=False)
            if above in _FULL_SCALES and part.worth
        ]
        # On a scale of 1,000, a first part of 100 points means nothing.
        for above, part in following[-1:]:
            line = self.lines[part.at]
            if not line.marked and line.row != NO_ROW:
                kinds = (*ASIDE, RowKind.PART if part.children else RowKind.ITEM)
                remedies = tuple(Remedy(self.keys[part.at], kind) for kind in kinds)
                yield Issue(IssueCause.EXCESS, line.row, remedies, given=above, found=draft.total)

    def check_lost_rows(self) -> Iterator[Issue]:
        """Yield the rows with points that count nowhere; those below an item, as that item."""
        owners = set()
        for row in self.review.rows:
            key = f"kind.{row.row.at}"
            owner = self.nodes.get(row.explains)
            is_left = row.kind in (RowKind.SKIP, RowKind.UNUSED) and not row.row.hidden
            if is_left and key not in self.marks and find_loss(row.row.text):
                kinds = (RowKind.DEDUCTION, RowKind.SKIP)
                yield Issue(IssueCause.DEDUCTION, row.row.at, tuple(Remedy(key, x) for x in kinds))
            elif is_left and key not in self.marks and self._names_price(row.row.text):
                yield Issue(IssueCause.LOST, row.row.at, _offer_kinds(row))
            elif row.kind is not RowKind.UNUSED:
                continue
            elif owner and not owner.children and any(inner.stated for inner in owner.details):
                if owner.at not in owners and self.lines[owner.at].row != NO_ROW:
                    yield self._compare(owner, owner.details)
                owners.add(owner.at)
            else:
                yield Issue(IssueCause.LOST, row.row.at, _offer_kinds(row))

    def _names_price(self, text: str) -> bool:
        """Tell whether a text prices an occasion; “mỗi đơn vị có 100 điểm” does not."""
        prices = filter(None, map(parse_price_each, split_rules(text)))
        return any(2 * price.points < self.review.draft.total for price in prices)

    def check_provisos(self) -> Iterator[Issue]:
        """Yield the rows with words that no rule can count."""
        for at, proviso in self.review.written.provisos.items() if self.review.written else ():
            place = self.keys[at].removeprefix("kind")
            node = self.nodes.get(at)
            remedies = [Remedy(f"times{place}", times) for times in Times if proviso.is_step]
            remedies += [Remedy(f"price{place}", Direction.FREE)] * proviso.is_item
            remedies += [Remedy(f"proviso{place}", WAIVE)] * proviso.may_waive
            if not proviso.is_item and is_bonus_or_deduction(self.lines[at].name):
                remedies.append(Remedy(f"points.{self.lines[at].row}"))
            related = self._list_rows(node.details if node else ())
            if (row := self.lines[at].row) != NO_ROW:
                yield Issue(
                    IssueCause.PROVISO, row, tuple(remedies), proviso.words, related=related
                )

    def check_prices(self) -> Iterator[Issue]:
        written = self.review.written
        if written is None:
            return
        ruled = {row.row.at for row in self.review.rows if row.rules}
        for at in sorted(written.unsettled):
            price = written.prices[at]
            node = self.nodes.get(at)
            row = self.lines[at].row
            is_item = row not in ruled and not (node and node.children)
            choices = (*price.directions, Direction.FREE if is_item else Direction.READ)
            key = self.keys[at].replace("kind", "price")
            counts = (Remedy(key.replace("price", "times"), times) for times in price.times)
            remedies = [*counts, *(Remedy(key, choice) for choice in choices)]
            details = (self.lines[x.at] for x in (node.details if node else ()))
            unsigned = [x.row for x in details if x.each and x.points == price.points]
            if Direction.PLUS not in choices and len(unsigned) == 1 and not price.is_deduction:
                remedies.insert(-1, Remedy(f"kind.{unsigned[0]}", RowKind.BONUS))
            yield Issue(
                IssueCause.DEDUCTION if price.is_deduction else IssueCause.PRICE,
                row,
                tuple(remedies),
                price.words,
                related=self._list_rows(node.details if node else ()),
            )

    def check_bonuses(self) -> Iterator[Issue]:
        """Yield the parts that are said to be a maximum, and have bonuses that would pass it."""
        draft = self.review.draft
        for at, place in draft.bonus_places.items():
            node = self.nodes.get(at)
            line = self.lines[at]
            # Bonuses that only follow the last part are those of the whole table.
            is_own = node not in (draft.base[-1], draft.frame) or len(draft.bonus_places) > 1
            is_open = place is BonusPlace.OUTSIDE and not line.bonus_place and line.row != NO_ROW
            if node and is_own and is_open and states_ceiling(node):
                key = self.keys[at].replace("kind", "bonus")
                remedies = tuple(Remedy(key, choice) for choice in BonusPlace)
                yield Issue(IssueCause.BONUS, line.row, remedies, given=node.worth or ZERO)

    def check_unpriced_rows(self) -> Iterator[Issue]:
        """Yield the numbered rows in a list of bonuses or deductions that name no points."""
        draft = self.review.draft
        written = self.review.written
        counted = {at for at, _ in written.codes} if written else set()
        for block in (*draft.bonus, *draft.minus):
            is_list = is_bonus_or_deduction(block.line.name) and any(
                x.at in counted for x in block.children
            )
            for row in block.children if is_list else ():
                line = row.line
                if line.number and not (row.is_rule or row.children or row.at in counted):
                    remedies = (
                        Remedy(f"price.{line.row}", Direction.FREE),
                        Remedy(f"points.{line.row}"),
                        Remedy(f"kind.{line.row}", RowKind.SKIP),
                    )
                    yield Issue(IssueCause.NO_POINTS, line.row, remedies)

    def check_leftovers(self, asked: Collection[int], *, with_deferred: bool) -> Iterator[Issue]:
        """Yield the rows with a number or a sentence on scoring that the table does not carry.

        The explanations of a row that is `asked` about wait for its answer.
        """
        written = self.review.written
        rows = {row.row.at: row for row in self.review.rows}
        if written is None:
            return
        coded = {at for at, _ in written.codes}
        lines = {line.row: at for at, line in enumerate(self.lines)}
        plain = [self.lines[at].row for at, times in written.times.items() if times != Times.EACH]
        for row, leftover in self.review.leftovers.items():
            at = written.owners.get(lines.get(row, NO_ROW), lines.get(row, NO_ROW))
            owner = rows.get(self.lines[at].row) if at in coded else None
            node = self.nodes.get(at)
            if owner and owner.row.at in asked:
                continue
            below = (x for child in node.children for x in child.walk()) if node else ()
            inside = set(self._list_rows(list(below))) - {row} if leftover.limits else ()
            if not with_deferred and any(x in asked for x in inside):
                continue  # whether a heading's limit applies depends on the answers below it
            remedies = list(self._offer_limits(leftover))
            keep = Remedy(f"keep.{row}", ACCEPT)
            is_block = owner and owner.is_block and not (owner.rules or owner.free)
            if owner and not is_block and not (node and node.children and not node.levels):
                remedies += [Remedy(f"times.{row}", Times.EACH)] * (row in plain)
                remedies.append(Remedy(self.keys[at].replace("kind", "price"), Direction.FREE))
                remedies += [keep] * bool(owner.rules or leftover.limits)
            else:
                if plain and _EACH_OCCASION.search(leftover.words):
                    places = ",".join(map(str, plain))
                    remedies.append(Remedy(f"times.{places}", Times.EACH, len(plain)))
                remedies += [Remedy(f"points.{row}")] * bool(is_block) + [keep]
            place = NO_ROW if rows[row].kind is RowKind.HEADING else row
            yield Issue(IssueCause.WORDS, place, tuple(remedies), leftover.words)

    def _offer_limits(self, leftover: Leftover) -> Iterator[Remedy]:
        """Offer each limit that a sentence names to its heading, or else to the whole table."""
        draft = self.review.draft
        written = self.review.written
        lines = {code: at for at, code in written.codes} if written else {}
        heading = next(iter(leftover.headings), None)
        at = lines.get(heading.code, NO_ROW) if heading else NO_ROW
        is_heading = heading and at in self.nodes and heading.max
        remedies = []
        if leftover.outside:
            places = ",".join(self.keys[x].removeprefix("kind.") for x in leftover.outside)
            remedies.append(Remedy(f"bonus.{places}", BonusPlace.INSIDE))
        for limit in () if leftover.outside else leftover.limits:
            if limit.points in (draft.total, draft.stated) and draft.bonus:
                remedies.append(Remedy("total", ACCEPT))
                continue
            for direction in (limit.direction,) if limit.direction else SIGNS:
                takes = direction == Direction.MINUS
                name, blocks = ("takes", draft.minus) if takes else ("gives", draft.bonus)
                if heading and is_heading and (_can_lose(heading) if takes else blocks):
                    remedies.append(Remedy(f"{name}.{self.lines[at].row}", str(limit.points)))
                elif blocks and (limit.direction or not heading):
                    remedies.append(Remedy(name, str(limit.points)))
        return (remedy for remedy in remedies if remedy.key not in self.marks)

    def check_figures(self) -> Iterator[Issue]:
        """Yield the rows that name points which their rule, or the lack of one, leaves unused."""
        ruled = {row.row.at for row in self.review.rows if row.rules}
        owners = self.review.written.owners if self.review.written else {}
        left = [at for at, line in enumerate(self.lines) if line.row in self.review.leftovers]
        worded = {owners.get(at, at) for at in left}
        for at, points in self.review.open_figures.items():
            if at in worded and at in self.nodes and self.nodes[at].children:
                continue  # the sentence itself is asked about, and its limit is offered there
            key = self.keys[at]
            node = self.nodes.get(at)
            row = self.lines[at].row
            is_item = row not in ruled and not (node and node.children)
            keep = Remedy(
                key.replace("kind", "price"), Direction.FREE if is_item else Direction.READ
            )
            may_count = self.review.written and self.review.written.times.get(at) == ""
            count = [Remedy(key.replace("kind", "times"), Times.EACH)] if may_count else []
            line = self.lines[at]
            is_heading = node and node.children and not node.levels
            cells = {"gives": line.plus, "takes": line.minus} if is_heading else {}
            limits = [Remedy(f"{name}.{row}", str(x)) for name, x in cells.items() if x == points]
            yield Issue(IssueCause.FIGURE, row, (*limits, *count, keep), given=points)

    def check_sums(self, *, is_explained: bool) -> Iterator[Issue]:
        """Yield the innermost sums that differ; the total only if nothing else may explain it."""
        for node in self.nodes.values():
            if node.is_guess and node.ceiling:
                yield self._compare(node, node.children)
        for doubt in self.review.draft.unsettled:
            if doubt.kind is Open.SUM:
                node = self.nodes[doubt.line]
                issue = self._compare(node, node.children, doubt.given)
                yield replace(issue, found=doubt.found or issue.found)
            elif doubt.kind is Open.NO_POINTS:
                yield from self._ask_points(doubt)
            elif not is_explained:
                yield self._compare_total(doubt.given or ZERO, doubt.found or ZERO)

    def _compare(self, node: Node, rows: Sequence[Node], given: Decimal | None = None) -> Issue:
        """Offer the ways in which a heading's points and those of its rows can both be right."""
        given = given or node.worth or ZERO
        points = [row.worth for row in rows if row.worth]
        key = self.keys[node.at]
        actual_sum = sum(points, ZERO)
        at = self.lines[node.at].row
        kinds = [RowKind.CEILING] if actual_sum > given else []
        if len(points) > 1 and max(points) == given and key == f"kind.{at}":
            kinds.append(RowKind.LEVELS)
        kinds += [RowKind.SUM] if node.children else [RowKind.SUM, RowKind.WHOLE]
        remedies = (*(Remedy(key, kind) for kind in kinds), Remedy(f"points.{at}"))
        if actual_sum < given and self.review.draft.bonus_places.get(node.at) is BonusPlace.OUTSIDE:
            remedies = (Remedy(key.replace("kind", "bonus"), BonusPlace.INSIDE), *remedies)
        related = self._list_rows(rows)
        return Issue(
            cause=IssueCause.SUM,
            row=at,
            remedies=remedies if at >= 0 else (),
            words="",
            given=given,
            found=actual_sum,
            related=related,
        )

    def _ask_points(self, doubt: NumberDoubt) -> Iterator[Issue]:
        line = self.lines[doubt.line]
        rest = next((offer.value for offer in doubt.offers if offer.what is Say.POINTS), None)
        key = "start" if line.assumed else f"points.{line.row}"
        remedies = (*([Remedy(key, str(rest))] if rest else []), Remedy(key))
        if not line.assumed:
            skip = Remedy(self.keys[doubt.line], RowKind.SKIP)
            is_own_row = skip.key == f"kind.{line.row}"
            yield Issue(IssueCause.NO_POINTS, line.row, (*remedies, *[skip] * is_own_row))
        elif key not in self.marks:
            yield Issue(IssueCause.START, remedies=remedies)

    def _compare_total(self, given: Decimal, computed: Decimal) -> Issue:
        table = self.review.table
        total = table.transcript.total or given
        row = max((at for at, points in table.sums.items() if points == total), default=NO_ROW)
        key = f"points.{row}"
        remedies = (Remedy(key, str(total + computed - given)), Remedy(key)) if row >= 0 else ()
        related = self._list_rows(self.review.draft.base)
        last = self.review.draft.base[-1]
        if last.worth == computed - given and (at := self.lines[last.at].row) != NO_ROW:
            kinds = tuple(Remedy(self.keys[last.at], kind) for kind in ASIDE)
            return Issue(
                cause=IssueCause.EXCESS,
                row=at,
                remedies=(*kinds, *remedies[:1]),
                words="",
                given=given,
                found=computed,
                related=related,
            )
        return Issue(
            cause=IssueCause.TOTAL,
            row=row,
            remedies=remedies,
            words="",
            given=given,
            found=computed,
            related=related,
        )

    def _list_rows(self, nodes: Sequence[Node]) -> tuple[int, ...]:
        return tuple(self.lines[node.at].row for node in nodes)


def _can_lose(entry: Group | Item) -> bool:
    return bool(entry.deducting if isinstance(entry, Group) else entry.violations)


def _offer_kinds(row: RowReview) -> tuple[Remedy, ...]:
    kinds = (RowKind.DEDUCTION, RowKind.BONUS, RowKind.SKIP)
    offered = kinds if is_each(row.row.text) else (RowKind.ITEM, *kinds)
    return tuple(Remedy(f"kind.{row.row.at}", kind) for kind in offered)
