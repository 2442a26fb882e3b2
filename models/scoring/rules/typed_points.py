"""A ruling is points for another unit with their reason; typed sentences build and correct it.

The appraisal, cross-scores and the answers to explanations and objections all show a ruling before
it counts. `replies.py` reads the words, and this module says what they do to the ruling.
"""

import re
import zlib
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from decimal import Decimal

from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.readings import compute_reading
from models.criteria.rules.sentence_answers.answers import list_choices, read_worded_answer
from models.criteria.rules.sentence_answers.sentences import write_figure
from models.criteria.rules.table import CriteriaTable, Item
from models.scoring.refusals import DeductionNeeded, PointsNeeded
from models.scoring.rules.appraiser_replies import (
    Choice,
    Stance,
    TypedReply,
    ends_by_keeping,
    is_only_keeping,
    names_points,
    parse_lowering,
    parse_points_and_reason,
    parse_points_or_difference,
    read_spoken_verdict,
    restores_points,
    split_off_denial,
    split_off_second_thought,
)
from models.scoring.rules.clauses import Clause, list_unused
from models.scoring.rules.stages import read_verdict
from models.shared.grammar.amounts import PointsDelta, may_give_points, split_off_difference
from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.leftovers import FIGURE, list_second_thoughts, refuse_leftovers
from models.shared.grammar.point_words import is_only_hesitation
from models.shared.grammar.reasons import BECAUSE, drop_same_reason, split_off_reason, strip_because
from models.shared.points import parse_points
from models.shared.refusals import Refusal
from models.shared.text import REASON_AT_LEAST

JUST_SAVED = timedelta(minutes=15)
"""For so long “à nhầm” is about the item that was saved last."""
_SOURCE = re.compile(r"(?<=[0-9])(\D*?),? theo .*", re.IGNORECASE)
"""Where a result comes from, which may have figures of its own: “5 hồ sơ theo báo cáo một cửa”."""
_OTHER_POINTS = re.compile(rf"(?:{FIGURE} ?)?[đd]i[ểe]m(?=[,;]|$)")
"""Points that end a part of a reason are rather another item's: “cho 5, dược 3 điểm”."""


@dataclass(frozen=True, slots=True)
class Ruling:
    """Points (or a computed item's result) and a reason, as text; either may still be missing."""

    value: str = ""
    reason: str = ""
    lacks_points: bool = False
    """Its points are to be asked for."""
    choices: tuple[Choice, ...] = ()
    """The points that it may mean, if it lacks them because a difference has several readings."""

    @property
    def may_change(self) -> bool:
        """Whether it has points, or waits for them. As an answer, any other ruling declines."""
        return bool(self.value) or self.lacks_points

    @property
    def points(self) -> Decimal | None:
        """The value as points; None if it is missing or something else."""
        return _parse_or_none(self.value)

    @property
    def stamp(self) -> str:
        """A short hash, by which a button confirms this very ruling."""
        return f"{zlib.crc32(f'{self.value}|{self.reason}'.encode()):08x}"


@dataclass(frozen=True, slots=True)
class JudgedItem:
    """The item that a ruling is about, and its points at present."""

    table: CriteriaTable
    item: Item
    points: Decimal | None
    declared: Decimal | None = None
    """The points that the unit gave itself."""
    earlier: tuple[Decimal, ...] = ()
    """The points that it has had since then, oldest first."""
    retracted: Decimal | None = None
    """Saved points that are being taken back; `points` are then those before them."""

    @property
    def former(self) -> list[Decimal]:
        """The figures from which it was changed, oldest first."""
        figures = (self.declared, *self.earlier)
        return [figure for figure in figures if figure is not None and figure != self.points]

    def retract_last_change(self) -> JudgedItem:
        """Return the item as it was before its last change."""
        if not self.former:
            return self
        *earlier, before = self.former
        return replace(self, points=before, earlier=tuple(earlier), retracted=self.points)

    @property
    def is_computed(self) -> bool:
        """Whether it takes a result, from which its points are computed."""
        return isinstance(self.item.rule, Compared)

    @property
    def is_as_declared(self) -> bool:
        """Whether it has the points that the unit gave itself."""
        return self.declared is not None and self.points == self.declared

    @property
    def is_deduction(self) -> bool:
        """Whether the figure that is typed for it is taken off the total."""
        deductions = self.table.deductions.items if self.table.deductions else ()
        return self.item in deductions and not self.is_computed

    @property
    def takes_difference(self) -> bool:
        """Whether “trừ 2 điểm” has one meaning: of a deduction it might be more or less."""
        return not (self.is_computed or self.is_deduction)


def amend_points(ruling: Ruling, text: str, judged: JudgedItem) -> Ruling | None:
    """Return the ruling with the points or the reason of a text; None if the text withdraws it.

    A first text without points becomes the value, so that the parser of points quotes it. Raises
    PointsNeeded or DeductionNeeded for a text that speaks of other points without naming them.
    """
    typed = text
    text = drop_same_reason(text) if ruling.reason else text
    if ruling.may_change and (not text or is_confirmation(text)):
        return ruling
    reply = _read_reply(ruling, text, judged)
    is_undone = ruling.value and restores_points(text) and judged.declared == judged.points
    if (is_undone or is_only_keeping(text) or ends_by_keeping(text)) and not reply.value:
        return None
    if reply.value or reply.choices:
        # Too short a reason is asked for again, and must not cost the points.
        is_reason = len(reply.reason) >= REASON_AT_LEAST
        is_reason = is_reason and not (ruling.value and ruling.reason and is_only_hesitation(text))
        is_stale = typed == text and _is_reason_stale(ruling, reply, judged)
        earlier = "" if is_stale else ruling.reason
        reason = reply.reason if is_reason else earlier
        return Ruling(reply.value, reason, lacks_points=not reply.value, choices=reply.choices)
    if reply.stance is Stance.UNCLEAR:
        raise DeductionNeeded(judged.item.label) if judged.is_deduction else PointsNeeded
    if ruling.may_change:
        return replace(ruling, reason=_choose_reason(ruling, reply))
    verdict = read_spoken_verdict(text, computed=judged.is_computed)
    return Ruling(verdict.value, verdict.reason)


def _is_reason_stale(ruling: Ruling, reply: TypedReply, judged: JudgedItem) -> bool:
    """Say whether a reason tells the result behind points that a reply replaces: “chỉ loại khá”."""
    clause = Clause((judged.item,), ruling.reason, ruling.reason)
    told = infer_ruling(clause, replace(judged, points=None)) if ruling.reason else None
    if told is None or reply.gives_points(told.points):
        return False
    return not ruling.value or told.points == ruling.points


def infer_ruling(clause: Clause, judged: JudgedItem) -> Ruling | None:
    """Return the points that follow from a clause without any: “chỉ loại khá”, “không tính”."""
    item = judged.item
    points = None
    reason = clause.reason or (clause.words if clause.code else clause.text)
    is_result = "%" in clause.value or _states_count(clause)
    if judged.is_computed or (names_points(clause.words) and not is_result):
        return None
    if restores_points(clause.text):
        points = judged.declared
        reason = ""
    elif (why := split_off_denial(clause.words)) is not None:
        points = Decimal(0)
        reason = why
    elif "%" in clause.value or not item.is_given:
        text = BECAUSE.split(clause.text)[0] if clause.name and item.counted else clause.value
        text = _SOURCE.sub(r"\1", text)
        is_stated = any(map(str.isdigit, text)) or item.tiers
        is_clear = is_stated and not list_choices(item, text)
        reading = read_worded_answer(item, text) if is_clear else None
        working = compute_reading(item, reading.figures) if reading else None
        points = working.points if working and not working.not_assigned else None
    return (
        None if points is None or points == judged.points else Ruling(write_figure(points), reason)
    )


def _states_count(clause: Clause) -> bool:
    """Say whether the figure that reads like points counts cases: “công nhận 3 đề tài”."""
    if clause.item is None or clause.item.is_given or not clause.counts_name:
        return False
    return names_points(clause.text.partition(clause.name)[0].strip())


def read_points(clause: Clause, judged: JudgedItem) -> Ruling:
    """Return the points and the reason that a clause states; no points if the field refuses it.

    Raises WordsLeftOver for a count whose points are unclear.
    """
    if _states_count(clause) and names_points(clause.words) and not judged.is_computed:
        if ruling := infer_ruling(clause, replace(judged, points=None)):
            return ruling
        refuse_leftovers((), [clause.text])

    with suppress(Refusal):
        if names_points(clause.words) and (ruling := amend_points(Ruling(), clause.words, judged)):
            return ruling
    return Ruling(reason=clause.reason)


def read_whole_clause(clause: Clause, read: Callable[[Clause], Ruling]) -> Ruling:
    """Return the ruling that `read` finds in a clause. Raises WordsLeftOver if that is not all."""

    def read_shown(variant: Clause) -> tuple[str, str]:
        # A reason that only repeats the whole clause does not show what became of its words.
        ruling = read(variant)
        is_whole = ruling.reason in (variant.words, variant.text)
        return _get_figure(ruling), "" if is_whole else _OTHER_POINTS.sub("", ruling.reason)

    ruling = read(clause)
    if figure := _get_figure(ruling):
        unread = f"{figure} {ruling.reason}" if names_points(clause.words) else clause.words
        refuse_leftovers(list_unused(clause, read_shown), list_second_thoughts(unread))
    return ruling


def _get_figure(ruling: Ruling) -> str:
    return ruling.choices[0].value if ruling.choices else ruling.value


def amend_answer(ruling: Ruling, text: str, judged: JudgedItem, usual_reason: str) -> Ruling:
    """Return the answer to a unit's explanation or objection as a further text makes it.

    An answer begins as one that lacks points. Only points or a clear no decide it; a reason alone
    is kept for either. Once it is decided, a text corrects its points or its reason. An acceptance
    in so many words needs no reason, and gets the `usual_reason`.
    """
    if is_confirmation(text):
        return ruling
    if restores_points(text) and judged.declared is not None and not judged.is_computed:
        return Ruling(write_figure(judged.declared), text)
    reply = _convert_percentage(_read_reply(ruling, text, judged), judged)
    if reply.keeps_points(judged.points) or (is_only_keeping(text) and not reply.value):
        return Ruling(reason=text if reply.reason else _get_reason_to_decline(ruling))
    is_unclear = reply.stance is Stance.UNCLEAR and not reply.value
    is_about_points = bool(reply.value or reply.choices or is_unclear)
    if reply.stance is Stance.NONE and not (is_about_points or ruling.may_change):
        return Ruling(reason=text)

    if is_unclear:  # only the words after “vì” are surely a reason
        reply = replace(reply, reason=strip_because(split_off_reason(text)[1]))
    reason = ruling.reason if ruling.may_change or reply.choices else ""
    # Too short a reason is asked for again, and must not cost the points.
    if len(reply.reason) >= REASON_AT_LEAST or not is_about_points:
        reason = _choose_reason(ruling, reply)
    if not reason and reply.stance is Stance.ACCEPTS:
        reason = usual_reason
    if not is_about_points:
        return replace(ruling, reason=reason, lacks_points=not ruling.value)
    return Ruling(reply.value, reason, lacks_points=not reply.value, choices=reply.choices)


def _get_reason_to_decline(ruling: Ruling) -> str:
    """Return an answer's reason, unless it was given for points or for an acceptance."""
    accepts = ruling.value or parse_points_and_reason(ruling.reason).stance is Stance.ACCEPTS
    return "" if accepts else ruling.reason


def _convert_percentage(reply: TypedReply, judged: JudgedItem) -> TypedReply:
    """Replace a result such as “90%” with the points that the item's rule gives for it."""
    clause = Clause((judged.item,), reply.value, reply.value)
    ruling = infer_ruling(clause, replace(judged, points=None)) if "%" in reply.value else None
    return replace(reply, value=ruling.value) if ruling else reply


def _choose_reason(ruling: Ruling, reply: TypedReply) -> str:
    """Return the reply's reason; a further one stays as typed, since it may continue the first."""
    if not reply.reason:
        return ruling.reason
    return reply.reason if ruling.reason else strip_because(reply.reason)


def _read_reply(ruling: Ruling, text: str, judged: JudgedItem) -> TypedReply:
    """Parse points and reason; of a text that corrects itself, the last points count."""
    earlier, later = split_off_second_thought(text)
    if not later:
        return _read_statement(ruling, text, judged)
    last = _read_statement(ruling, later, judged)
    return replace(last, reason=last.reason or _read_reply(ruling, earlier, judged).reason)


def _read_statement(ruling: Ruling, text: str, judged: JudgedItem) -> TypedReply:
    """Parse points and reason, with a difference turned into the points that it leaves."""
    if judged.takes_difference:
        text = re.sub(r"^-(?=[0-9])", "trừ ", re.sub(r"^\+ ?(?=[0-9])", "cộng ", text))
    difference, rest = split_off_difference(text)
    reply = parse_points_and_reason(rest, computed=judged.is_computed)
    if ruling.value and "/" in reply.value and not judged.is_computed:
        return TypedReply("", text)  # a reason that begins with a date
    if difference is None and (
        question := _read_rise(ruling, text, judged) or _read_fall(ruling, text, judged)
    ):
        return question
    if difference is None and not reply.value and (total := _read_total(text, judged)):
        return total
    is_unread = difference is None and not reply.value and reply.stance is Stance.NONE
    if is_unread and (ruling.value or ruling.reason) and may_give_points(text):
        return replace(reply, stance=Stance.UNCLEAR)
    if difference is None or reply.value:
        return replace(reply, reason="") if is_only_keeping(text, allows_reason=False) else reply
    reason = strip_because(reply.reason) or read_verdict(text).reason
    said = parse_points_and_reason(text).stance
    if said is Stance.DECLINES and reason and not BECAUSE.search(text):
        reason = text  # without the cut that it upholds, the sentence would break off
    stance = Stance.ACCEPTS if said is Stance.ACCEPTS else Stance.NONE
    return _apply_difference(ruling, difference, judged, TypedReply("", reason, stance))


def _apply_difference(
    ruling: Ruling, difference: PointsDelta, judged: JudgedItem, reply: TypedReply
) -> TypedReply:
    """Give a reply the points that a difference leaves, or the choices if it has several bases."""
    is_first = judged.points == 0 and not (judged.former or ruling.value)
    if judged.is_deduction and is_first and difference.points < 0:
        return replace(reply, value=write_figure(-difference.points))

    bases = _list_bases(ruling, difference, judged)
    if not bases or not judged.takes_difference:
        return TypedReply("", "", Stance.UNCLEAR)
    possible = [base for base in bases if 0 <= base + difference.points <= judged.item.highest]
    if len(bases) > 1 and possible:
        choices = tuple(_make_choice(base, difference.points) for base in possible)
        return replace(reply, choices=choices)
    return replace(reply, value=write_figure(bases[-1] + difference.points))


def _list_bases(ruling: Ruling, difference: PointsDelta, judged: JudgedItem) -> list[Decimal]:
    """List the figures from which a difference could count, oldest first.

    After a cut from 30 to 26, “trừ 1” may be a further cut or take the place of the first. The same
    holds for an addition after a rise.
    """
    present = judged.points
    proposed = ruling.points if ruling.value else judged.retracted
    if difference.is_further and proposed is not None:
        # Of a changed item, it may as well correct the further change that is proposed.
        bases = [present, proposed] if judged.former and present is not None else [proposed]
        return [*dict.fromkeys(bases)]
    if present is None or (difference.is_further and ruling.value):
        return []
    if difference.is_further and not difference.is_restated:
        return [present]

    rivals = [figure for figure in judged.former if (present - figure) * difference.points > 0]
    if difference.is_further and difference.points < 0:  # nobody calls a first cut a further one
        rivals = [figure for figure in rivals if figure != judged.declared]
    return [*dict.fromkeys([*rivals, present])]


def _make_choice(base: Decimal, difference: Decimal) -> Choice:
    sign = "−" if difference < 0 else "+"
    working = f"{write_figure(base)} {sign} {write_figure(abs(difference))}"
    return Choice(write_figure(base + difference), working)


def _read_rise(ruling: Ruling, text: str, judged: JudgedItem) -> TypedReply | None:
    """Offer “cho lại 2 điểm” as a rise too, if as the total it would lower the item."""
    reply = parse_points_or_difference(text) if judged.takes_difference else None
    points = _parse_or_none(reply.value) if reply else None
    present = ruling.points if ruling.value else judged.points
    if reply is None or not points or present is None or points == judged.declared:
        return None
    if points >= present or present + points > judged.item.highest:
        return None
    rise = _make_choice(present, points)
    accepts = parse_points_and_reason(text).stance is Stance.ACCEPTS  # and so means no further cut
    return replace(reply, value="", choices=(rise,) if accepts else (rise, Choice(reply.value)))


def _read_fall(ruling: Ruling, text: str, judged: JudgedItem) -> TypedReply | None:
    """Offer “giảm xuống 2 điểm” as a cut too, if as the total it would take most of the points."""
    reply = parse_lowering(text) if judged.takes_difference else None
    points = _parse_or_none(reply.value) if reply else None
    if reply is None or not points or judged.points is None or 2 * points >= judged.points:
        return None
    cut = PointsDelta(-points, is_further=False, is_restated=False)
    cuts = [_make_choice(base, cut.points) for base in _list_bases(ruling, cut, judged)]
    return replace(reply, value="", choices=(*cuts, Choice(reply.value)))


def _read_total(text: str, judged: JudgedItem) -> TypedReply | None:
    """Read “trả lại 12 điểm” as the item's points, if so many more would exceed its maximum."""
    reply = parse_points_or_difference(text)
    points = _parse_or_none(reply.value) if reply else None
    if points is None or judged.points is None or not judged.takes_difference:
        return None
    if judged.points == 0 or points == judged.declared:  # no other reading comes to more
        return reply
    return reply if judged.points < points <= judged.item.max < judged.points + points else None


def _parse_or_none(typed: str) -> Decimal | None:
    try:
        return parse_points(typed)
    except Refusal:
        return None


def find_just_saved(
    saved_at: Mapping[int, datetime], shown: int | None, now: datetime
) -> int | None:
    """Return the number of the item that was saved a moment ago, if that is clear.

    `saved_at` holds the writer's own items. Of several that were saved at once, only the one before
    the `shown` item counts.
    """
    latest = max(saved_at.values(), default=None)
    if latest is None or now - latest > JUST_SAVED:
        return None
    numbers = [number for number, moment in saved_at.items() if moment == latest]
    if len(numbers) == 1:
        return numbers[0]
    return shown - 1 if shown and shown - 1 in numbers else None
