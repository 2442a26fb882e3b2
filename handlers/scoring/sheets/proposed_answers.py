"""The list of answers that were read from sentences, which one press saves."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from markupsafe import Markup

from handlers.scoring.layouts import join_with_dots
from handlers.scoring.sheets.answer_confirmation_view import OR, describe_typed_answer
from handlers.scoring.sheets.next_step import PartPage, find_page, has_one_part, list_page_items
from handlers.scoring.wording.item_view import format_answer, is_in_points
from handlers.toolkit.formatting import format_standard_points, name_with_number
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Screen, button, compose, shorten_names
from handlers.toolkit.turn import Turn
from models.criteria.rules.answers import Answer, keep_counts
from models.criteria.rules.items import compute_item_points, parse_answer
from models.criteria.rules.partial_answers import is_answer
from models.criteria.rules.readings import Meaning
from models.scoring.queries.sheets.claims import identify_batch, list_claims
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, compute_automatic_values

_NAMES_LENGTH = 600
"""Characters that the rows' names share, so that the list fits a message in Zalo."""


class ProposedAnswers(NamedTuple):
    """Readings by item number, and the list whose other items are to get full marks."""

    figures: Mapping[int, str]
    rest: PartPage | None = None

    @classmethod
    def load(cls, turn: Turn) -> ProposedAnswers:
        """Return what the screen has stored."""
        lines = (line.partition("=") for line in turn.get_kept_text("typed").splitlines())
        figures = {int(key): text for key, _, text in lines if key.isdecimal()}
        return cls(figures, PartPage(*turn.kept["rest"]) if "rest" in turn.kept else None)

    def store(self) -> dict[str, Any]:
        """Return what a screen stores."""
        lines = "\n".join(f"{number}={text}" for number, text in self.figures.items())
        return {"typed": lines, "rest": [*self.rest]} if self.rest else {"typed": lines}


def is_proposed_list(route: str) -> bool:
    """Say whether a route is that of the screen which `propose_answers` returns."""
    return route.startswith("sheet.again:") and unpack(route)[1][1:2] == ("1",)


def propose_answers(view: SheetDetails, proposed: ProposedAnswers, t: Translator) -> Screen | None:
    """Read the answers back with their points; None if the sheet can take none of them."""
    sheet_id = view.status.sheet_id
    answers = dict[str, list[Answer]]()
    for code, state in view.items.items():
        for text in proposed.figures.get(state.number, "").split(OR):
            if text and is_answer(state.item, text, state.target):
                given = parse_answer(state.item, text, state.target)
                answers.setdefault(code, []).append(keep_counts(state.answer, given))
    if not answers:
        return None
    leave = button(t("No"), "sheet.part", sheet_id, *find_page(view, next(iter(answers))))
    others = list_page_items(view, proposed.rest) if proposed.rest else []
    claims = list_claims(view, (state for state in others if state.item.code not in answers))
    answers |= {claim.code: [claim.answer] for claim in claims}
    met = {claim.code for claim in claims if claim.points == view.items[claim.code].item.max}
    states = [state for code, state in view.items.items() if code in answers and code not in met]
    names = shorten_names([t.pick(x.item.name_vi, x.item.name_en) for x in states], _NAMES_LENGTH)
    args = (sheet_id, identify_batch(claims) if claims else 0)
    saves = [button(t("Yes, save it"), "sheet.sure", *args, style="primary")]
    if any(len(readings) > 1 for readings in answers.values()):
        saves = [
            button(t("Save them as points"), "sheet.sure", *args, Meaning.POINTS.value),
            button(t("Save them as results"), "sheet.sure", *args, Meaning.RESULTS.value),
        ]
    entries = [
        _make_row(view, state, name, answers[state.item.code], t)
        for state, name in zip(states, names, strict=True)
    ]
    if met:
        entries.append(Entry(_count_met_items(len(met), t)))
    layout = Layout(
        (len(saves) <= 1 and _sum_up_part(view, answers, t)) or t("Please check these answers"),
        status=Status(t("Not saved yet"), "waiting"),
        entries=tuple(entries),
        section=t("Self-assessment"),
        confirms_list=True,
    )
    rows = tuple((link,) for link in (*saves, leave))
    return compose(layout, rows, route=pack("sheet.again", sheet_id, 1), kept=proposed.store())


def _count_met_items(count: int, t: Translator) -> Markup:
    return t.n("%(count)s other item: full marks", "%(count)s other items: full marks", count)


def _compute_points(view: SheetDetails, state: ItemState, answer: Answer) -> Decimal | None:
    """Return an answer's points; None if they are not known yet, or wait for evidence."""
    if answer.not_assigned or (state.item.evidence_required and not state.proof.handed_in):
        return None
    automatic = compute_automatic_values(view.status.late_days)
    return compute_item_points(
        state.item, answer, assigned_target=state.target, automatic=automatic
    ).points


def _sum_up_part(view: SheetDetails, answers: Mapping[str, list[Answer]], t: Translator) -> str:
    """Name the part with its total, if the answers are the whole of it and simply add up."""
    points = [_compute_points(view, view.items[code], x[0]) for code, x in answers.items()]
    for part in view.loaded.table.sections:
        adds_up = part.taken_max is None and part.max == sum(item.max for item in part.items)
        if adds_up and None not in points and answers.keys() == {x.code for x in part.items}:
            total = t.points(sum(filter(None, points), Decimal(0)))
            if has_one_part(view):
                return t("%(points)s of %(max)s points", points=total, max=t.points(part.max))
            return t("Part %(code)s", code=part.label) + f": {total}/{t.points(part.max)}"
    return ""


def _make_row(
    view: SheetDetails, state: ItemState, name: str, readings: Sequence[Answer], t: Translator
) -> Entry:
    item = state.item
    answer = readings[0]
    label = name_with_number(item, name)
    points = _compute_points(view, state, answer)
    saved = state.answer and t(
        "Saved: <b>%(answer)s</b>", answer=format_answer(item, state.answer, t)
    )
    if len(readings) > 1 or points is None or item.code not in view.loaded.table.standard_codes:
        scored = (describe_typed_answer(view, state, reading, t) for reading in readings)
        lack = item.evidence_required and not state.proof.handed_in and t("no evidence yet")
        either = Markup(" {} ").format(t("or")).join(scored)
        return Entry(label, note=join_with_dots(either, lack, saved))
    result = not is_in_points(item, answer) and format_answer(item, answer, t)
    value = f"{t.points(points)}/{format_standard_points(item, t)}"
    return Entry(label, value, note=join_with_dots(result, saved), falls_short=points < item.max)
