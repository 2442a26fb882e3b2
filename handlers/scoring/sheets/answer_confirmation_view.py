"""The screens that read an item's answer back, before or after it is saved."""

from collections.abc import Mapping
from dataclasses import replace

from markupsafe import Markup

from handlers.criteria.kinds import get_kind_view
from handlers.scoring.buttons import make_secondary_button, set_button_role
from handlers.scoring.sheets.question_view import describe_present_answer, offer_way_back
from handlers.scoring.wording.item_view import (
    explain_points,
    format_answer,
    format_resulting_points,
    format_scored_answer,
    is_in_points,
    lay_out_item,
    name_file_target,
)
from handlers.toolkit.formatting import format_standard_points, period_of
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.answers import Answer, keep_counts
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import write_answer
from models.criteria.rules.plausibility import Doubt
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, explain_item_points
from models.scoring.tables import PeriodCode
from models.shared.topic_names import make_sheet_topic

TO_EDIT = (0, 1)
"""The last arguments of a `sheet.item` button with which somebody chooses to change the answer."""
LONGEST_PROPOSAL = 32
"""The most characters of an answer that fit into a button."""
OR = "|"
"""Separates the figures in the route of a choice among several."""


def confirm_answer(view: SheetDetails, code: str, t: Translator) -> Markup:
    """Confirm the answer as it was read, with its points and, if they may surprise, why."""
    item = view.items[code].item
    answer = view.items[code].answer
    working = explain_item_points(view, code)
    if working is None or answer is None:
        result = t("Stored")
    elif working.not_assigned:
        result = t("left out of the total")
    elif working.pending or working.points is None:
        result = (
            format_answer(item, answer, t)
            + ", "
            + t("points are calculated once all units are compared")
        )
    else:
        result = t(
            "<b>%(points)s</b>/%(max)s points",
            points=t.points(working.points),
            max=format_standard_points(item, t),
        )
        if item.kind is RuleKind.DEDUCTION:
            result = t("<b>%(points)s</b> points deducted", points=t.points(working.points))
        elif item.highest == UNCAPPED:
            result = t("<b>%(points)s</b> points", points=t.points(working.points))
        if working.unproven or working.below_floor or any(times for _, times, _ in working.taken):
            result += explain_points(item, working, t)
        if not is_in_points(item, answer):
            result = format_answer(item, answer, t) + " → " + result
    return Markup("✓ {}: {}").format(item.label, result)


def offer_follow_ups(view: SheetDetails, code: str, t: Translator, *, by_page: bool) -> Rows:
    """Offer to change or prove the item just answered.

    A chat shows these buttons far from the confirmation, so there they name the item.
    """
    item_args = (view.status.sheet_id, view.items[code].number)
    suffix = "" if by_page else f" {view.items[code].item.label}"
    change = button(t("Change answer") + suffix, "sheet.item", *item_args, *TO_EDIT)
    prove = button(t("Add evidence") + suffix, "evidence.show", *item_args)
    return set_button_role("notice", [(change, prove)])


def propose_answer(
    screen: Screen,
    view: SheetDetails,
    state: ItemState,
    answer: Answer,
    t: Translator,
    *,
    is_doubtful: bool,
    remark: str,
) -> Screen:
    """Ask in place of an item's `screen` whether to save an answer, naming the one it replaces.

    A doubtful answer replaces none by the main button. A `remark` can be saved as the note.
    """
    item = state.item
    new = describe_typed_answer(view, state, answer, t)
    written = write_answer(item, answer)
    if len(written) > LONGEST_PROPOSAL:
        sentence = t("Did you mean <b>%(answer)s</b>? If so, type it again.", answer=new)
        asks = pack("sheet.typed", view.status.sheet_id, state.number, state.version)
        return replace(screen, asks=asks).with_notice(sentence)
    item_args = (view.status.sheet_id, state.number)
    saved = keep_counts(state.answer, answer)
    points = format_resulting_points(item, saved, state.target, t, view.status.late_days)
    new = format_answer(item, saved, t) if points else new
    label = t("Yes, save: %(answer)s", answer=new)
    save_args = (*item_args, written, state.version)
    is_risky = is_doubtful and state.answer is not None and state.complete
    save = button(label, "sheet.set", *save_args, style="" if is_risky else "primary")
    rows: Rows = ((save, button(t("No"), "sheet.item", *item_args)),)
    question = t(
        "Save <b>%(answer)s</b> as the result for %(period)s?",
        answer=new if new[:1].isdigit() else Markup("“{}”").format(new),
        period=_name_period(view, t),
    )
    if state.answer and state.complete and answer != state.answer:
        question = t(
            "Replace the saved answer %(old)s with <b>%(new)s</b>? Nothing has changed yet.",
            old=format_answer(item, state.answer, t),
            new=new,
        )
    lacks_evidence = item.evidence_required and not state.proof.handed_in
    question = join_lines(
        question,
        points and t("That gives %(points)s.", points=points),
        lacks_evidence and t("The item gets points only once its evidence is attached."),
    )
    if remark:
        unsaved = t(
            "“%(text)s” is kept only if you save it as the note.", text=to_plain_text(remark)
        )
        question = join_lines(question, unsaved)
        rows += ((button(t("Save with the note"), "sheet.set", *save_args, 0, 1),),)
    route = pack("sheet.propose", *item_args, written, *([1] if is_risky else []))
    proposal = _cover_item(screen, view, state, question, rows, t)
    return replace(
        proposal, route=route, kept={make_remark_key(state.number): remark} if remark else {}
    )


def _name_period(view: SheetDetails, t: Translator) -> Markup:
    """Name the time that a sheet's results are of, as it stands inside a sentence."""
    period = view.status.period
    if period.code is PeriodCode.YEAR_END:
        return t("the year %(year)s", year=period.year)
    name = period_of(period, t)
    return name[:1].lower() + name[1:]


def make_remark_key(number: int | str) -> str:
    """Return the key under which a card keeps what was typed beside an item's answer."""
    return f"remark:{number}"


def describe_typed_answer(
    view: SheetDetails, state: ItemState, answer: Answer, t: Translator
) -> Markup:
    """Format an unsaved answer with the points that the item would have once it is saved."""
    saved = keep_counts(state.answer, answer)
    return format_scored_answer(state.item, saved, state.target, t, view.status.late_days)


def offer_figures(
    screen: Screen,
    view: SheetDetails,
    state: ItemState,
    answers: Mapping[str, Answer],
    t: Translator,
) -> Screen:
    """Ask in place of an item's `screen` which of a sentence's figures is its answer."""
    item = state.item
    item_args = (view.status.sheet_id, state.number)
    choices = []
    for answer in answers.values():
        label = describe_typed_answer(view, state, answer, t)
        written = write_answer(item, answer)
        choices.append([button(label, "sheet.set", *item_args, written, state.version)])
    which_figure = (
        t("Which of these do you mean?")
        if item.tiers or any(answer.points is not None for answer in answers.values())
        else t(
            "You gave several figures. Which one is the result for %(period)s?",
            period=_name_period(view, t),
        )
    )
    question = join_lines(describe_present_answer(view, state, t), which_figure)
    rows = (
        *set_button_role("choice", choices),
        (button(t("No"), "sheet.item", *item_args),),
    )
    route = pack("sheet.propose", *item_args, OR.join(answers))
    return replace(_cover_item(screen, view, state, question, rows, t), route=route)


def _lay_out_unsaved(
    view: SheetDetails, state: ItemState, question: Markup, t: Translator
) -> Layout:
    return replace(
        lay_out_item(view, state, t),
        kind="question",
        status=Status(t("Not saved yet"), "waiting"),
        question=question,
        placeholder=get_kind_view(state.item).word_hint(state, t),
        file_hint=name_file_target(state, t),
    )


def _cover_item(
    screen: Screen,
    view: SheetDetails,
    state: ItemState,
    question: Markup,
    rows: Rows,
    t: Translator,
) -> Screen:
    layout = _lay_out_unsaved(view, state, question, t)
    rows = (*rows, offer_way_back(view, state, t))
    return compose(layout, rows, topic=screen.topic, asks=screen.asks, takes=screen.takes)


def confirm_doubtful_answer(
    view: SheetDetails, code: str, typed: str, doubt: Doubt, expected_version: int, t: Translator
) -> Screen:
    """Ask whether an implausible answer was meant; it was typed on `expected_version`."""
    state = view.items[code]
    item_args = (view.status.sheet_id, state.number)
    reading = explain_how_answer_was_read(state, doubt, t)
    question = t("I read this as <b>%(answer)s</b>. Is that right?", answer=reading)
    choices = [button(t("Yes, save it"), "sheet.meant", *item_args, expected_version, 0)]
    if doubt.likely is not None:
        likely = describe_typed_answer(view, state, replace(doubt.answer, actual=doubt.likely), t)
        question = t(
            "Did you mean <b>%(likely)s</b> or <b>%(answer)s</b>?", likely=likely, answer=reading
        )
        choices = [
            button(likely, "sheet.meant", *item_args, expected_version, 1),
            button(reading, "sheet.meant", *item_args, expected_version, 0),
        ]
    layout = _lay_out_unsaved(view, state, question, t)
    return compose(
        layout,
        (
            *set_button_role("choice", [choices]),
            (make_secondary_button(t("Answer again"), "sheet.item", *item_args, *TO_EDIT),),
        ),
        route=pack("sheet.doubt", *item_args, expected_version),
        topic=make_sheet_topic(view.status.sheet_id),
        asks=pack("sheet.typed", *item_args, expected_version),
        takes=pack("evidence.take", *item_args, state.number, expected_version),
        kept={make_doubt_key(*item_args): typed},
    )


def make_doubt_key(sheet_id: int, number: int) -> str:
    """Return the key under which a card keeps an item's unconfirmed text."""
    return f"doubt:{sheet_id}:{number}"


def explain_how_answer_was_read(state: ItemState, doubt: Doubt, t: Translator) -> Markup:
    """Spell out how a doubtful text was read."""
    answer = keep_counts(state.answer, doubt.answer)
    if doubt.likely is None and answer.actual and answer.target:
        return t(
            "result %(result)s, target %(target)s",
            result=t.points(answer.actual),
            target=t.points(answer.target),
        )
    return format_scored_answer(state.item, answer, state.target, t)
