"""Text about one item, for every screen that shows it: answer, points, rules and evidence."""

import re
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.kinds import get_kind_view
from handlers.criteria.kinds.view import format_count, format_unit_suffix
from handlers.criteria.scoring_words import describe_violation
from handlers.scoring.wording.item_points import format_item_points
from handlers.scoring.wording.proxy_words import format_who_entered_sheet
from handlers.toolkit.formatting import cite_item, describe_highest_points, format_with_code
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import NO_WORDS, InputField, join_lines, to_plain_text
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.rule import Compared, Working
from models.criteria.rules.table import Item
from models.scoring.queries.sheet_deadlines import find_item_deadline
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, compute_automatic_values
from models.scoring.rules.evidence import list_asked_types
from models.shared.points import ZERO, round_points

# -- answer ---------------------------------------------------------------------------------------


WHOLE_TARGET = 100
"""Against this target, a result in percent is itself the share that was reached."""


def format_answer(item: Item, answer: Answer, t: Translator) -> Markup:
    """Format an answer for reading back: a level, yes or no, a count, a result or points."""
    if answer.not_assigned:
        return t("target not assigned")
    if answer.tier is not None and 0 < answer.tier <= len(item.tiers):
        tier = item.tiers[answer.tier - 1]
        return Markup("{}").format(t.pick(tier.vi, tier.en))
    if answer.met is not None:
        return t("met") if answer.met else t("not met")
    if answer.count is not None:
        return _format_events(item, answer.count, t)
    if answer.actual is not None or answer.points is not None:
        return _format_result(item, answer, t)
    return _format_counts(item, answer, t)


def is_in_points(item: Item, answer: Answer) -> bool:
    """Say whether an answer is its points, which a screen therefore must not repeat."""
    return (item.is_given and not answer.not_assigned) or answer.points is not None


def format_resulting_points(
    item: Item, answer: Answer, target: Decimal | None, t: Translator, late_days: int = 0
) -> Markup:
    """Format the points of an unsaved answer; empty if it has none, or says them itself."""
    automatic = compute_automatic_values(late_days)
    working = compute_item_points(item, answer, automatic=automatic, assigned_target=target)
    is_said = is_in_points(item, answer) and working.points == working.raw
    if is_said or working.points is None or working.not_assigned or not working.answered:
        return NO_WORDS
    return _sign_points(item, t("%(points)s points", points=t.points(working.points)), t)


def format_scored_answer(
    item: Item, answer: Answer, target: Decimal | None, t: Translator, late_days: int = 0
) -> Markup:
    """Format an unsaved answer with the points that it gives: “6 sáng kiến → 10 điểm”."""
    if points := format_resulting_points(item, answer, target, t, late_days):
        return format_answer(item, answer, t) + " → " + points
    return format_signed_answer(item, answer, t)


def format_signed_answer(item: Item, answer: Answer, t: Translator) -> Markup:
    """Format an answer; one that states a deduction's points says that they are taken off."""
    text = format_answer(item, answer, t)
    return _sign_points(item, text, t) if is_in_points(item, answer) else text


def _sign_points(item: Item, points: Markup, t: Translator) -> Markup:
    return t("minus %(points)s", points=points) if item.kind is RuleKind.DEDUCTION else points


def format_stated_answer(state: ItemState, t: Translator) -> Markup:
    """Format what the unit has said about an item: its answer, "none", or nothing yet."""
    if state.answer:
        return format_signed_answer(state.item, state.answer, t)
    return t("none") if state.declared_none else t("no answer")


def _format_events(item: Item, count: int, t: Translator) -> Markup:
    if item.counts_once and count <= 1:
        return t("Yes") if count else t("No")
    return format_count(item, count, t)


def _format_result(item: Item, answer: Answer, t: Translator) -> Markup:
    suffix = format_unit_suffix(item)
    actual = t.points(answer.actual or answer.points or ZERO)
    if item.is_given or answer.points is not None:
        return t("%(points)s points", points=actual)
    if answer.target is None:
        result = Markup("{}{}").format(actual, suffix)
    elif suffix == "%" and answer.target == WHOLE_TARGET:
        result = t("%(rate)s%% of the target", rate=actual)
    elif suffix == "%":  # the two may be shares, or what was counted
        target = t.points(answer.target)
        result = t("%(result)s against a target of %(target)s", result=actual, target=target)
    else:
        result = Markup("{}/{}{}").format(actual, t.points(answer.target), suffix)
    if answer.counts and any(answer.counts.values()):
        result += Markup("; ") + _format_counts(item, answer, t)
    return result


def _drop_price(name: str) -> str:
    """Shorten “Mỗi báo cáo chậm trừ 2 điểm” to what is counted."""
    match = re.fullmatch(r"[Mm]ỗi (\w)(\w* .+?)[,:]? (?:bị )?trừ [0-9.,]+ điểm\.?", name)
    return match[1].upper() + match[2] if match else name


def _format_counts(item: Item, answer: Answer, t: Translator) -> Markup:
    counts = [
        t(
            "%(what)s × %(times)s",
            what=_drop_price(t.pick(event.vi, event.en)),
            times=answer.counts[event.code],
        )
        for event in item.counted
        if answer.counts.get(event.code)
    ]
    return Markup("; ").join(counts) if counts else t("no incidents")


def format_calculation(
    item: Item, working: Working, t: Translator, answer: Answer | None
) -> Markup:
    """Format an item's points with their calculation; empty if the `answer` is these points."""
    if answer and is_in_points(item, answer) and working.points == working.raw:
        return NO_WORDS
    if working.not_assigned:
        return t("→ left out of the total")
    if working.pending or working.points is None:
        return t("→ calculated across the cluster after the deadline")
    points = t("→ <b>%(points)s points</b>", points=format_item_points(item, working.points, t))
    return points + explain_points(item, working, t)


def explain_points(item: Item, working: Working, t: Translator) -> Markup:
    """Return the calculation in brackets, to follow the points; empty if there is none."""
    steps = _explain_rate(item, working, t)
    for violation, times, taken in working.taken:
        if times and violation.auto_from:
            steps.append(
                t(
                    "%(what)s × %(times)s: −%(taken)s",
                    what=t.pick(violation.vi, violation.en),
                    times=times,
                    taken=t.points(taken),
                )
            )
        elif times and working.rate is not None:  # the answer beside it names the violation
            steps.append(Markup("−{}").format(t.points(taken)))
    together = sum((taken for _, _, taken in working.taken), ZERO)
    if item.taken_max is not None and together > item.taken_max:
        steps.append(t("−%(taken)s at most in total", taken=t.points(item.taken_max)))
    if working.unproven and working.raw != ZERO:
        steps.append(t("no evidence yet"))
    if working.capped and not working.unproven:
        steps.append(t("capped at the limit"))
    if working.floored:
        least = t.points(item.lowest)
        steps.append(t("not below %(points)s", points=least) if item.lowest else t("not below 0"))
    return Markup(" ({})").format(Markup("; ").join(steps)) if steps else NO_WORDS


def _explain_rate(item: Item, working: Working, t: Translator) -> list[Markup]:
    """Explain what the result has earned; show a product only if the points are that product."""
    rate = None if working.rate is None else t.points(working.rate * 100)
    if working.below_floor and item.floor_rate:
        return [t("below %(rate)s%% of the target", rate=t.points(item.floor_rate * 100))]
    if isinstance(item.rule, Compared) and working.raw is None:
        comparison = t("compared with the whole cluster; at most %(max)s", max=t.points(item.max))
        return [t("%(rate)s%% of the target", rate=rate), comparison] if rate else [comparison]
    if working.rate is None:
        return []
    if item.per_percent and working.rate < 1:
        return [t("%(points)s points off for each 1%% short", points=t.points(item.per_percent))]
    reached = min(working.rate, item.highest / item.max if item.max else Decimal(1))
    rate = t.points(round_points(reached * 100))
    return [t("%(max)s × %(rate)s%%", max=t.points(item.max), rate=rate)]


# -- item -----------------------------------------------------------------------------------------


FILE_TARGET_LIMIT = 30
"""Characters of an item's name beside a file that waits to be sent."""
ITEMS_PER_PAGE = 15
DOCUMENT_TYPES_SHOWN = 3
"""How many types of documents an item's screen names."""


CHOICE_KINDS = ("tiered", "binary")
"""The kinds of rules whose answer is chosen from a list."""


def list_form_fields(view: SheetDetails, t: Translator) -> tuple[InputField, ...]:
    """Return a form field for every item, with its question, stored answer and choices."""
    form_fields = []
    for state in sorted(view.items.values(), key=lambda item_state: item_state.number):
        item = state.item
        kind = get_kind_view(state.item)
        offers = kind.list_offers(state, t) if item.kind in CHOICE_KINDS or item.tiers else ()
        is_count = item.kind is RuleKind.SUBTRACT and item.counted
        question = kind.word_question(state, t)
        if is_count:  # the other violations have fields of their own
            first = item.violations.index(item.counted[0])
            question = join_lines(describe_violation(item, first, t), t("How many times?"))
        form_fields.append(
            InputField(
                str(state.number),
                to_plain_text(format_with_code(item, t), 300),
                "\n".join(to_plain_text(line, 300) for line in question.splitlines()),
                to_plain_text(format_answer(item, state.answer, t), 300) if state.answer else "",
                choices=tuple(
                    (offer.typed, to_plain_text(offer.label, 200))
                    for row in offers
                    for offer in row
                ),
            )
        )
    return tuple(form_fields)


def lay_out_item(view: SheetDetails, state: ItemState, t: Translator, *body: object) -> Layout:
    """Return an item's heading for a structured screen, above the lines of `body`."""
    item = state.item
    return Layout(
        t.pick(item.name_vi, item.name_en),
        context=f"{cite_item(item.label, t)} · " + describe_highest_points(item, t),
        body=join_lines(_qualify_item(view, state, t), *body),
        section=t("Self-assessment"),
    )


def name_file_target(state: ItemState, t: Translator) -> Markup:
    """Say that a chosen file will be evidence for this item."""
    name = to_plain_text(t.pick(state.item.name_vi, state.item.name_en), FILE_TARGET_LIMIT)
    return t("Evidence for %(code)s: %(name)s", code=cite_item(state.item.label, t), name=name)


def _qualify_item(view: SheetDetails, state: ItemState, t: Translator) -> Markup:
    opened_at = view.status.period.opened_at
    due = find_item_deadline(state.item, opened_at) if opened_at else None
    return join_lines(
        format_who_entered_sheet(view.status.proxy, t),
        due and t("⏰ This item's own deadline: %(when)s", when=t.moment(due)),
    )


def list_note_lines(state: ItemState, t: Translator) -> list[Markup]:
    """Return the item's note as a list of one line; empty if it has none."""
    return [t("Note: %(note)s", note=state.note)] if state.note else []


def describe_declaration(
    state: ItemState, working: Working, asked: Markup, t: Translator
) -> Markup:
    """Describe the unit's answer for a reviewer; `asked` names the evidence that is required."""
    answer = format_stated_answer(state, t)
    return join_lines(
        t("Self-assessed: <b>%(answer)s</b>", answer=answer),
        working.answered and format_calculation(state.item, working, t, state.answer),
        mark_stated_points(state, t),
        mark_confirmed_together(state, t).capitalize(),
        *list_note_lines(state, t),
        t("📎 Evidence: %(count)s", count=state.proof.pieces),
        asked,
        warn_no_evidence(state, t),
    )


def mark_stated_points(state: ItemState, t: Translator) -> Markup:
    """Say that the item's rule has not computed its points; empty if it has."""
    is_stated = state.answer is not None and state.answer.points is not None
    return t("Points entered by the unit, not calculated.") if is_stated else NO_WORDS


def explain_stating_points(item: Item, t: Translator) -> Markup:
    """Say how to state the points of an item whose rule does not fit; empty where nobody can."""
    if item.is_given or isinstance(item.rule, Compared) or not item.max:
        return NO_WORDS
    return t(
        "If the rule does not fit, type the points: “%(points)s points”.", points=t.points(item.max)
    )


def mark_confirmed_together(state: ItemState, t: Translator) -> Markup:
    """Say that the unit has confirmed the answer with its part; empty for a single answer."""
    return t("confirmed with its part") if state.batch else NO_WORDS


def name_required_evidence(view: SheetDetails, state: ItemState, t: Translator) -> Markup:
    """Name the documents that the criteria table requires for the item; empty if there are none."""
    required = list_asked_types(view.loaded.table, state.item)
    if not required:
        return Markup("")
    kinds = [
        to_plain_text(t.pick(document.vi, document.en))
        for document in required[:DOCUMENT_TYPES_SHOWN]
    ]
    more = "; …" if len(required) > DOCUMENT_TYPES_SHOWN else ""
    return t("Evidence required: %(kinds)s", kinds="; ".join(kinds) + more)


def warn_no_evidence(state: ItemState, t: Translator) -> Markup:
    """Warn that the item brings no points without evidence; empty if it lacks none."""
    if not state.unproven:
        return Markup("")
    return t("This item scores no points until you add evidence.")


def explain_late_evidence(view: SheetDetails, code: str, t: Translator) -> Markup:
    """Say that the item still accepts evidence although the sheet is closed; otherwise empty."""
    if view.status.editable or not view.takes_evidence(code):
        return NO_WORDS
    return t(
        "📎 You can still add evidence for this item. The appraiser will see it, but your "
        "self-score stays as submitted."
    )
