"""Points for several items of another unit, which are proposed and saved as one list.

The screen stores the ruling that a further sentence would correct as a single one is stored, and
the others beside it.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from handlers.scoring.layouts import list_warnings, name_item
from handlers.scoring.rulings.offered_points import list_choice_buttons, offer_points
from handlers.scoring.rulings.typed_points import Subject, check_reason, load_ruling, restore_ruling
from handlers.scoring.rulings.typed_points_view import lay_out_proposal, store_ruling
from handlers.scoring.wording.item_points import format_item_points, sign_figure
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, Work
from models.scoring.rules.appraiser_replies import is_only_agreement, is_only_keeping, names_points
from models.scoring.rules.clauses import split_off_rejection
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points
from models.shared.grammar.leftovers import refuse_leftovers
from models.shared.refusals import StaleCard

_REASONS_LENGTH, _NAMES_LENGTH, _NAME_LENGTH = 1200, 1500, 60
"""Characters that the reasons and the items' names share on screen, and those of one name."""


class ProposedRuling(NamedTuple):
    """A ruling, and the version of its item when it was typed."""

    ruling: Ruling
    version: int


@dataclass(frozen=True, slots=True)
class RulingList:
    """Rulings by item number, the latest last."""

    rows: Mapping[int, ProposedRuling]
    accepts_rest: bool = False

    @property
    def is_single(self) -> bool:
        """Whether an item's own screen can show it all."""
        return len(self.rows) <= 1 and not self.accepts_rest

    @property
    def stamp(self) -> str:
        """A short hash, by which a button confirms this very list."""
        if self.is_single:
            return next((row.ruling for row in self.rows.values()), Ruling()).stamp
        stamps = sorted((number, row.ruling.stamp) for number, row in self.rows.items())
        return Ruling(str(stamps), str(self.accepts_rest)).stamp


class ScoredSheet(NamedTuple):
    """The sheet that is appraised or cross-scored. Its functions take an item's number."""

    routes: str
    """The first half of its routes' names."""
    key: int
    """The first argument of its routes."""
    unit_name: str
    judge: Callable[[int], JudgedItem]
    get_version: Callable[[int], int]
    needs_reason: Callable[[int, str], bool]
    """Also takes the typed points, and refuses those that the item cannot have."""
    read_back: Callable[[int, str], str] = lambda _number, typed: typed
    """Also takes the typed value, and words it for the screen."""
    warn: Callable[[Sequence[int]], str] = lambda _numbers: ""
    """Takes the numbers of all proposed items, and words what to know before saving them."""


def load_rulings(turn: Turn, shown: int | None, version: int | None) -> RulingList:
    """Return all rulings that the screen proposes."""
    rows = {
        number: ProposedRuling(restore_ruling(value, reason, choices), seen)
        for number, value, reason, seen, *choices in turn.kept.get("others", ())
    }
    if shown and version is not None and (ruling := load_ruling(turn)).may_change:
        rows[shown] = ProposedRuling(ruling, version)
    return RulingList(rows, bool(turn.kept.get("accepts_rest")))


def load_confirmed_rulings(turn: Turn, shown: int, version: int, stamp: str) -> RulingList:
    """Return the rulings whose button was pressed. Raises StaleCard if they have changed since."""
    rulings = load_rulings(turn, shown, version)
    if rulings.stamp != stamp or not rulings.rows:
        raise StaleCard
    return rulings


def describe_rulings(
    turn: Turn, sheet: ScoredSheet, shown: int, version: int | None, work: Work
) -> UnsavedInput:
    """Describe the points that the screen proposes, or the reason that waits for its points."""
    numbers = sorted({*load_rulings(turn, shown, version).rows, shown})
    codes = to_plain_text(", ".join(sheet.judge(number).item.label for number in numbers))
    return UnsavedInput(
        name=turn.t("the points for %(codes)s of %(unit)s", codes=codes, unit=sheet.unit_name),
        parts={f"{work}:{sheet.key}:{number}": sheet.get_version(number) for number in numbers},
        work=work,
        work_ids=(sheet.key,),
    )


def _drop_rejected(pending: RulingList, text: str, subjects: Sequence[Subject]) -> RulingList:
    """Forget a single ruling if a text says no to it and goes on to other items."""
    is_left = pending.is_single and pending.rows.keys().isdisjoint(x.number for x in subjects)
    return RulingList({}) if is_left and split_off_rejection(text) else pending


def join_rulings(
    turn: Turn, sheet: ScoredSheet, pending: RulingList, subjects: Sequence[Subject]
) -> Screen | None:
    """Propose a message's points together with the pending ones; None if that makes no list."""
    pending = _drop_rejected(pending, turn.text, subjects)
    if pending.is_single and len({*pending.rows, *(x.number for x in subjects)}) <= 1:
        return None
    rows = dict(pending.rows)
    unused = []
    unexplained = list[int]()
    for number, text, *_ in subjects:
        judged = sheet.judge(number)
        if number not in rows and not names_points(text):
            if not (text and (is_only_keeping(text) or is_only_agreement(text))):
                unused.append(to_plain_text(f"{judged.item.label} {text}"))
            continue
        row = rows.pop(number, ProposedRuling(Ruling(), sheet.get_version(number)))
        if (ruling := amend_points(row.ruling, text, judged)) is None:
            continue
        is_taken_back = ruling.reason == row.ruling.reason and ruling.points == judged.declared
        ruling = Ruling(ruling.value) if is_taken_back and not judged.is_computed else ruling
        rows[number] = row._replace(ruling=check_reason(ruling))
        # In “I.4 cho 5, I.7 cho 4 vì …” the reason is that of both.
        while ruling.reason and unexplained:
            if earlier := rows.get(other := unexplained.pop()):
                shared = replace(earlier.ruling, reason=rows[number].ruling.reason)
                rows[other] = earlier._replace(ruling=shared)
        if not ruling.reason and (ruling.choices or sheet.needs_reason(number, ruling.value)):
            unexplained.append(number)
    if not rows:
        return None
    refuse_leftovers((), unused)
    return propose_rulings(sheet, RulingList(rows, pending.accepts_rest), turn.t)


def propose_rulings(sheet: ScoredSheet, rulings: RulingList, t: Translator) -> Screen:
    """Show the list above the button that saves it, or ask for the first thing that it lacks."""
    rows = rulings.rows
    entries = []
    lacking = []
    for number, (ruling, _) in sorted(rows.items()):
        judged = sheet.judge(number)
        item = judged.item
        before = None if judged.is_computed else judged.points
        name = name_item(item, t, min(_NAME_LENGTH, _NAMES_LENGTH // len(rows)))
        value = "?" if ruling.choices else sign_figure(item, sheet.read_back(number, ruling.value))
        change = value if before is None else f"{format_item_points(item, before, t)} → {value}"
        reason = to_plain_text(ruling.reason, _REASONS_LENGTH // len(rows))
        entries.append(Entry(name, change, note=reason))
        if ruling.choices or (sheet.needs_reason(number, ruling.value) and not ruling.reason):
            lacking.append(number)
    if rulings.accepts_rest:
        entries.append(Entry(t("Agree with the rest")))
    entries += list_warnings(sheet.warn(sorted(rows)))
    current = lacking[0] if lacking else [*rows][-1]
    args = (sheet.key, current, rows[current].version)
    code = sheet.judge(current).item.label
    question = t("What is the reason for %(code)s?", code=code) if lacking else ""
    if choices := rows[current].ruling.choices:
        question = t("How many points should %(code)s get in total?", code=code)
    save = button(t("Yes, save it"), f"{sheet.routes}.save", *args, rulings.stamp, style="primary")
    back = make_back_row(t, f"{sheet.routes}.item", *args[:2], label=t("◀️ Back"))
    others = [
        [number, ruling.value, ruling.reason, seen, *map(list, ruling.choices)]
        for number, (ruling, seen) in rows.items()
        if number != current
    ]
    screen = compose(
        lay_out_proposal(Layout(sheet.unit_name), tuple(entries), question, t),
        (back,) if lacking else ((save,), back),
        route=pack(f"{sheet.routes}.why", *args),
        asks=pack(f"{sheet.routes}.because", *args),
        kept=store_ruling(rows[current].ruling)
        | {"others": others, "accepts_rest": rulings.accepts_rest},
    )
    return offer_points(screen, list_choice_buttons(choices, t))
