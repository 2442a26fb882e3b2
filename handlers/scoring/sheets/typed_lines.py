"""Save several answers at once: lines such as `3=8`, or the page's form of all items."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.sheets import (
    sheet_fields,
)
from handlers.scoring.sheets import sheet_view as view
from handlers.scoring.sheets.answer_confirmation import ask_for_rest, find_doubts
from handlers.scoring.sheets.answer_confirmation_view import OR, confirm_answer
from handlers.scoring.sheets.loading import find_meant_item, find_state, load_sheet
from handlers.scoring.sheets.next_step import (
    find_first_step,
    find_page,
    find_step_after_page,
    has_items_to_confirm_together,
    is_extra,
    list_missing,
)
from handlers.scoring.sheets.part import confirm_rest, render_step
from handlers.scoring.sheets.proposed_answers import ProposedAnswers, propose_answers
from handlers.scoring.sheets.saving import confirm_and_advance, save_answer
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.submitting.shortfall_view import names_all_shortfalls
from handlers.scoring.sheets.typed_lines_view import ask_meaning
from handlers.scoring.sheets.unsaved_answers import describe_lines
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Screen, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.refusals import TargetNeeded
from models.criteria.rules import partial_answers
from models.criteria.rules.answers import IN_POINTS
from models.criteria.rules.readings import Meaning, list_readings
from models.scoring.actions.sheets import sheet as act
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.refusals import AnswerIncomplete, TargetFieldEmpty, UnknownItem
from models.shared.refusals import Refusal

COUNTS_SHOWN = 8
"""How many saved lines are named with their points."""
ERRORS_SHOWN = 5
"""How many unreadable lines are named; a text with more is probably not a list of answers."""
MAX_TYPED_LENGTH = 250_000
"""Characters of lines such as `3=8`: room for an answer to every item of the largest table."""


@on.form("sheet.filled")
def save_form(turn: Turn, sheet_id: int) -> Screen:
    """Save the page's form of all items, and show it again with the refused values in place."""
    lines = sheet_fields.write_lines(load_sheet(turn, sheet_id), turn.filled, turn.t)
    return _read_and_save(turn, sheet_id, lines, is_form=True)


def save_typed_lines(
    turn: Turn, sheet_id: int, pairs: list[tuple[str, str]], beside: int
) -> Screen:
    """Save lines such as `3=8`; ask first if they are ambiguous, implausible or cost points.

    They were typed in the part of the item with the running number `beside`.
    """
    if len(pairs) == 1:  # the usual one needs no view of the sheet before it is saved
        with suppress(Refusal):  # raised before anything is written, and explained below
            if saved := act.answer_if_clear(
                turn.session, turn.me, sheet_id, *pairs[0], None, turn.now, beside
            ):
                return confirm_and_advance(turn, sheet_id, saved)
    table = load_sheet(turn, sheet_id).loaded
    lines = []
    for key, text in pairs:
        item = find_meant_item(table, key, beside)
        if item is None and table.find_item(
            key
        ):  # from here on, it would pass for a running number
            raise UnknownItem(key)
        lines.append(f"{table.number_of[item.code] if item else key}={text}")
    return _read_and_save(turn, sheet_id, "\n".join(lines))


def _read_lines(
    turn: Turn, sheet: SheetDetails, lines: str, *, is_form: bool
) -> dict[str, list[str]]:
    """Return the readings of each line by its key. A form's choices are no typed numbers."""
    readings = {}
    for key, text in replace(turn, text=lines).parse_pairs(MAX_TYPED_LENGTH):
        item = sheet.loaded.find_item(key)
        if item is None or (is_form and item.tiers):
            readings[key] = [text]
        else:
            readings[key] = list_readings(
                item, text, sheet.items[item.code].target, is_asked=is_form
            )
    return readings


def ask_what_numbers_mean(
    turn: Turn, sheet: SheetDetails, lines: str, *, is_form: bool = False
) -> Screen | None:
    """Ask once whether the lines' numbers are results or points; None if that changes nothing."""
    ambiguous = [
        (find_state(sheet, key), readings)
        for key, readings in _read_lines(turn, sheet, lines, is_form=is_form).items()
        if len(readings) > 1
    ]
    if not (ambiguous and sheet.status.editable):
        return None
    return replace(ask_meaning(sheet, ambiguous, turn.t), kept={"numbers": lines, "whole": is_form})


@on.show("sheet.numbers", holds=describe_lines)
def show_ambiguous_lines(turn: Turn, sheet_id: int) -> Screen:
    """Ask again whether the typed numbers are results or points."""
    lines = turn.get_kept_text("numbers")
    is_form = bool(turn.kept.get("whole"))
    question = ask_what_numbers_mean(turn, load_sheet(turn, sheet_id), lines, is_form=is_form)
    return question or show_sheet(turn, sheet_id)


@on.act("sheet.mean", light=True)
def save_lines_as(turn: Turn, sheet_id: int, meaning: Meaning) -> Screen:
    """Save the typed lines, with their ambiguous numbers as results or as points."""
    if not (lines := turn.get_kept_text("numbers")):
        return show_sheet(turn, sheet_id)
    return _read_and_save(turn, sheet_id, lines, meaning, is_form=bool(turn.kept.get("whole")))


def _read_and_save(
    turn: Turn, sheet_id: int, lines: str, meaning: Meaning | None = None, *, is_form: bool = False
) -> Screen:
    sheet = load_sheet(turn, sheet_id)
    if not meaning and (question := ask_what_numbers_mean(turn, sheet, lines, is_form=is_form)):
        return question
    pairs = [
        (key, meaning.choose(readings) if meaning else readings[0])
        for key, readings in _read_lines(turn, sheet, lines, is_form=is_form).items()
    ]
    turn = replace(turn, text="\n".join(map("=".join, pairs)))
    if question := confirm_risky_lines(turn, sheet_id):
        return replace(question, kept={**question.kept, "whole": is_form})
    return save_lines(turn, sheet_id, pairs, is_form=is_form)


def confirm_risky_lines(turn: Turn, sheet_id: int) -> Screen | None:
    """Ask before storing lines that are implausible or take points from answered items."""
    pairs = turn.parse_pairs(MAX_TYPED_LENGTH)
    lost = act.list_losses(turn.session, turn.me, sheet_id, pairs, turn.now)
    sheet = load_sheet(turn, sheet_id)
    doubts = find_doubts(sheet, pairs)
    if not (lost or doubts):
        return None
    return view.confirm_doubtful_answers(sheet, lost, doubts, turn.text, turn.t)


@on.show("sheet.again", holds=describe_lines, about={"proposal"})
def show_unconfirmed_lines(turn: Turn, sheet_id: int, is_proposal: bool = False) -> Screen:
    """Ask again whether the typed lines, or those read from a sentence, are to be saved."""
    lines = turn.get_kept_text("typed")
    question = (
        propose_answers(load_sheet(turn, sheet_id), ProposedAnswers.load(turn), turn.t)
        if is_proposal
        else confirm_risky_lines(replace(turn, text=lines), sheet_id)
    )
    return replace(question, kept=turn.kept) if question else show_sheet(turn, sheet_id)


@on.act("sheet.sure", light=True, typable=True)
def save_confirmed_lines(
    turn: Turn, sheet_id: int, batch: int = 0, meaning: Meaning | None = None
) -> Screen:
    """Save the confirmed lines, and the `batch` of full marks that was shown with them.

    `meaning` chooses between the two readings that a proposed line may have.
    """
    pairs = replace(turn, text=turn.get_kept_text("typed")).parse_pairs(MAX_TYPED_LENGTH)
    if not pairs:
        return show_sheet(turn, sheet_id)
    if meaning:
        pairs = [(key, meaning.choose(text.split(OR))) for key, text in pairs]
    screen = save_lines(turn, sheet_id, pairs, is_form=bool(turn.kept.get("whole")))
    if batch and (rest := ProposedAnswers.load(turn).rest):
        return confirm_rest(turn, sheet_id, *rest, batch).with_notice(screen.notice)
    return screen


def save_lines(
    turn: Turn, sheet_id: int, pairs: list[tuple[str, str]], *, is_form: bool = False
) -> Screen:
    """Save every line that can be read, and name the others with their reasons."""
    if len(pairs) == 1 and not is_form:
        if question := ask_for_rest(turn, sheet_id, *pairs[0]):
            return question
        return confirm_and_advance(turn, sheet_id, save_answer(turn, sheet_id, *pairs[0], None))
    refused = act.answer_many(turn.session, turn.me, sheet_id, pairs, turn.now)
    refused = _point_to_questions(turn, sheet_id, refused, is_form=is_form)
    saved = len(pairs) - len(refused)
    if refused and not saved and not is_form:
        raise refused[0][2]
    confirmation = saved and turn.t.n(
        "✅ Saved: %(count)s answer.", "✅ Saved: %(count)s answers.", saved
    )
    sheet = load_sheet(turn, sheet_id)
    labels = {str(state.number): state.item.label for state in sheet.items.values()}
    errors = (
        turn.t(
            "⚠️ Not saved: “%(line)s”. %(why)s",
            line=to_plain_text(f"{labels.get(key, key)}={text.removesuffix(IN_POINTS)}"),
            why=refusal.describe(turn.t),
        )
        for key, text, refusal in refused[:ERRORS_SHOWN]
    )
    saved_keys = {key for key, _ in pairs} - {key for key, _, _ in refused}
    states = [find_state(sheet, key) for key in saved_keys]
    step = None if is_form else _show_step_after(turn, sheet, states, is_whole=not refused)
    screen = step or show_sheet(turn, sheet_id)
    if screen.route.startswith("sheet.check") and names_all_shortfalls(sheet):
        states = [state for state in states if not _is_plain_points(sheet, state)]
    screen = screen.with_notice(
        join_lines(confirmation, *_list_receipts(sheet, states, turn.t), *errors)
    )
    return screen.with_page(
        fields=sheet_fields.mark_refused_fields(screen.page.fields, refused, turn.t)
    )


def _show_step_after(
    turn: Turn, sheet: SheetDetails, saved: Sequence[ItemState], *, is_whole: bool
) -> Screen | None:
    """Show what follows the saved items; None for the overview. `is_whole`: none was refused.

    That is their list while it has items to confirm, the step after that list once it is complete,
    or the check once nothing is left.
    """
    pages = {find_page(sheet, state.item.code) for state in saved}
    page = pages.pop() if len(pages) == 1 else None
    if page and has_items_to_confirm_together(sheet, page):
        return render_step(turn, sheet, page)
    if not is_whole:
        return None
    if find_first_step(sheet) is None:
        return render_step(turn, sheet, None).with_chat(unasked=True)
    if page and not (is_extra(sheet, page.part_index) or list_missing(sheet, page)):
        return render_step(turn, sheet, find_step_after_page(sheet, page)).with_chat(unasked=True)
    return None


def _is_plain_points(sheet: SheetDetails, state: ItemState) -> bool:
    """Say whether an item has just the points that were typed, so that it needs no receipt."""
    is_standard = state.item.code in sheet.loaded.table.standard_codes
    return is_standard and state.item.is_given and not state.unproven


def _point_to_questions(
    turn: Turn, sheet_id: int, refused: list[tuple[str, str, Refusal]], *, is_form: bool
) -> list[tuple[str, str, Refusal]]:
    """Reword each refusal that would teach a notation: the sheet asks for every number."""
    if not refused:
        return refused
    sheet = load_sheet(turn, sheet_id)
    reworded = []
    for key, text, refusal in refused:
        item = sheet.loaded.find_item(key)
        reason = refusal
        if isinstance(refusal, TargetNeeded):
            reason = TargetFieldEmpty() if is_form else AnswerIncomplete(refusal.code)
        elif item and not is_form and partial_answers.read_lone_count(item, text):
            reason = AnswerIncomplete(item.label)
        reworded.append((key, text, reason))
    return reworded


def _list_receipts(sheet: SheetDetails, saved: Sequence[ItemState], t: Translator) -> list[Markup]:
    """Give the points of the saved answers; of a long list, first those that fall short."""
    states = sorted(saved, key=lambda state: state.number)
    more = len(states) - COUNTS_SHOWN
    if more > 0:
        states.sort(key=lambda state: state.points == state.item.max)
    receipts = [confirm_answer(sheet, state.item.code, t) for state in states[:COUNTS_SHOWN]]
    return [*receipts, t("… and %(more)s more", more=more)] if more > 0 else receipts
