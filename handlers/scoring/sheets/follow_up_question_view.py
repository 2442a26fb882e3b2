"""The question that completes an answer: the target, the deductions, or the kind of fault."""

from dataclasses import replace
from decimal import Decimal

from handlers.criteria.kinds.view import format_unit_of_measure, format_unit_suffix
from handlers.criteria.kinds.wording import name_fault
from handlers.criteria.scoring_words import describe_violation
from handlers.scoring.buttons import make_secondary_button, set_button_role
from handlers.scoring.sheets.answer_confirmation_view import TO_EDIT
from handlers.scoring.sheets.item_hints_view import KnownTarget
from handlers.scoring.wording.item_view import lay_out_item, name_file_target
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, ProgressBar
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose
from models.criteria.rules.answers import PERCENT, Answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import write_amount, write_with_counts
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.topic_names import make_sheet_topic

QUICK_COUNTS = (1, 2, 3)


def _lay_out_question(
    view: SheetDetails, state: ItemState, body: str, question: str, t: Translator
) -> Layout:
    return replace(
        lay_out_item(view, state, t, body),
        kind="question",
        progress=ProgressBar(view.status.answered, view.status.countable),
        question=question,
        file_hint=name_file_target(state, t),
    )


def ask_target(
    view: SheetDetails, state: ItemState, result: str, t: Translator, known: KnownTarget | None
) -> Screen:
    """Ask against which target `result` was reached; nothing is saved before the reply."""
    item = state.item
    args = (view.status.sheet_id, state.number)
    suffix = format_unit_suffix(item)
    usual = Decimal(100) if item.unit == PERCENT else Decimal(result)
    likely = {usual, known.value if known else None}
    offers = [(t.points(target) + suffix, target) for target in sorted(filter(None, likely))]
    if item.kind is RuleKind.TARGET_LEADER:
        offers.append((t("No target was set"), Decimal(0)))
    choices = [
        button(label, "sheet.set", *args, f"{result}/{write_amount(target)}", state.version)
        for label, target in offers
    ]
    layout = _lay_out_question(
        view,
        state,
        t("Result: <b>%(result)s</b>", result=t.points(Decimal(result)) + suffix),
        t("What was the target%(unit)s?", unit=format_unit_of_measure(item)),
        t,
    )
    return compose(
        replace(layout, placeholder=t("Type the target")),
        (*set_button_role("choice", [choices]), make_back_row(t, "sheet.item", *args)),
        route=pack("sheet.target", *args, result),
        topic=make_sheet_topic(view.status.sheet_id),
        asks=pack("sheet.typed", *args, state.version, 0, result),
        takes=pack("evidence.take", *args, 0, 0, result),
    )


def ask_count(view: SheetDetails, state: ItemState, position: int, t: Translator) -> Screen:
    """Ask how often the deduction at `position`, counted from 1, applies to the stored result."""
    item = state.item
    args = (view.status.sheet_id, state.number)
    violation = item.counted[position - 1]
    stored = state.answer.counts.get(violation.code) if state.answer else None

    def offer(label: str, times: int) -> Button:
        return button(
            label, "sheet.set", *args, times, state.version, position, selected=times == stored
        )

    counts = [offer(t.n("%(count)s time", "%(count)s times", n), n) for n in QUICK_COUNTS]
    price = describe_violation(item, item.violations.index(violation), t)
    layout = _lay_out_question(view, state, price, t("How many times did it happen?"), t)
    return compose(
        replace(layout, placeholder=t("Or type another number")),
        (
            *set_button_role("choice", ([offer(t("✅ Nothing happened"), 0)], counts)),
            (make_secondary_button(t("Change the result"), "sheet.item", *args, *TO_EDIT),),
            make_back_row(t, "sheet.show", view.status.sheet_id, label=t("📋 Sheet")),
        ),
        route=pack("sheet.faults", *args, position),
        topic=make_sheet_topic(view.status.sheet_id),
        asks=pack("sheet.typed", *args, state.version, position),
        takes=pack("evidence.take", *args),
    )


def ask_which_fault(view: SheetDetails, state: ItemState, times: int, t: Translator) -> Screen:
    """Ask which of the item's violations a typed count is for."""
    item = state.item
    args = (view.status.sheet_id, state.number)
    choices = []
    for violation in item.counted:
        label = name_fault(t.pick(violation.vi, violation.en))
        answer = write_with_counts(item, state.answer or Answer(), {violation.code: times})
        choices.append([button(label, "sheet.step", *args, answer, state.version)])
    question = t.n("What happened %(count)s time?", "What happened %(count)s times?", times)
    return compose(
        _lay_out_question(view, state, "", question, t),
        (*set_button_role("choice", choices), make_back_row(t, "sheet.item", *args)),
        route=pack("sheet.which", *args, times),
        topic=make_sheet_topic(view.status.sheet_id),
        asks=pack("sheet.typed", *args, state.version),
        takes=pack("evidence.take", *args),
    )
