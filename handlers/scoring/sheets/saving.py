"""Save or undo the answer that a button carries, and show the next step.

A sheet is a unit's self-assessment, with one answer for each item of the criteria. A button also
carries the version of the answer that was on screen, so that a late press overwrites nothing.
"""

from dataclasses import replace

from handlers.scoring.sheets import answer_confirmation_view, follow_up_question_view
from handlers.scoring.sheets.attachments.unassigned_files_view import pack_file_route
from handlers.scoring.sheets.item import find_goal_offer, render_item
from handlers.scoring.sheets.loading import find_state, get_item_code, load_sheet
from handlers.scoring.sheets.next_step import (
    Step,
    find_page,
    find_step_after_item,
    list_missing,
)
from handlers.scoring.sheets.part import add_follow_ups, omit_known_list, render_step
from handlers.toolkit import on
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.rules import partial_answers
from models.criteria.rules.plausibility import is_implausible
from models.pledges.actions import goal_items
from models.scoring.actions.sheets import midyear
from models.scoring.actions.sheets import sheet as act
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, load_own_sheet_details
from models.shared.refusals import StaleCard


@on.act("sheet.set", light=True, typable=True)
def save_choice(
    turn: Turn,
    sheet_id: int,
    key: str,
    answer: str,
    expected_version: int,
    fault: int = 0,
    with_note: bool = False,
    listed: int = 0,
) -> Screen:
    """Save the answer that a button carries, and go on. `key` is the item's number or code.

    With `fault`, the answer says how often the item's deduction of that number applies.
    `with_note` adds the remark that was typed beside the answer to the item's note.
    """
    if fault:
        return save_count(turn, sheet_id, key, answer, expected_version, fault)

    saved = save_answer(turn, sheet_id, key, answer, expected_version)
    remark = turn.get_kept_text(answer_confirmation_view.make_remark_key(key)) if with_note else ""
    if not remark:
        return omit_known_list(turn, confirm_and_advance(turn, sheet_id, saved), listed)

    earlier_note = load_sheet(turn, sheet_id).items[saved.code].note
    note = f"{earlier_note} {remark}".strip()
    act.set_note(turn.session, turn.me, sheet_id, saved.code, note, turn.now)

    notice = turn.t("✅ The note has been saved.")
    return confirm_and_advance(turn, sheet_id, saved).with_notice(notice)


@on.act("sheet.step", light=True, typable=True)
def save_plus_minus_count(
    turn: Turn, sheet_id: int, number: int, answer: str, expected_version: int
) -> Screen:
    """Save a count that a plus or minus button carries, and stay on the item."""
    saved = save_answer(turn, sheet_id, str(number), answer, expected_version)
    sheet = load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now, saved.rows)
    return render_item(turn, sheet, get_item_code(sheet, number))


@on.act("sheet.goal", light=True, typable=True)
def copy_goal_result(
    turn: Turn, sheet_id: int, number: int, result: str, expected_version: int
) -> Screen:
    """Answer an item with the result that the unit has reported for a goal of its year.

    Its comment and files are copied too, if the result is still the one that was shown.
    """
    sheet = load_sheet(turn, sheet_id)
    code = get_item_code(sheet, number)
    offer = find_goal_offer(turn, sheet, code)
    if offer is None or offer.typed != result:
        raise StaleCard

    saved = goal_items.copy_result_to_item(
        turn.session, turn.me, sheet_id, code, offer, expected_version, turn.now
    )
    return confirm_and_advance(turn, sheet_id, saved)


@on.act("sheet.midyear", light=True)
def copy_midyear_answer(turn: Turn, sheet_id: int, number: int, expected_version: int) -> Screen:
    """Answer an item as at mid-year, with its note and evidence, and go on."""
    code = get_item_code(load_sheet(turn, sheet_id), number)
    saved = midyear.copy_answer(turn.session, turn.me, sheet_id, code, expected_version, turn.now)
    return confirm_and_advance(turn, sheet_id, saved)


@on.act("sheet.reuse", light=True)
def copy_midyear_attachments(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Give an item its mid-year note and evidence, and leave its answer alone."""
    code = get_item_code(load_sheet(turn, sheet_id), number)
    midyear.copy_attachments(turn.session, turn.me, sheet_id, code, turn.now)

    # The button is gone now, so in Zalo its letter may stand for an answer.
    screen = render_item(turn, load_sheet(turn, sheet_id), code).with_chat(unasked=turn.by_zalo)
    return screen.with_notice(turn.t("✅ The mid-year note and evidence have been copied."))


def save_count(
    turn: Turn, sheet_id: int, key: str, text: str, expected_version: int, fault: int
) -> Screen:
    """Save how often one deduction applies, then ask about the next one or go on."""
    state = find_state(load_sheet(turn, sheet_id), key)
    item = state.item
    if not 0 < fault <= len(item.counted):
        raise StaleCard
    if state.answer is None or state.answer.actual is None:
        raise StaleCard

    is_whole_answer = ";" in text
    if not is_whole_answer:
        violation = item.counted[fault - 1]
        counts = {violation.code: partial_answers.read_count(item, violation, text)}
        text = partial_answers.write_with_counts(item, state.answer, counts)
    saved = save_answer(turn, sheet_id, key, text, expected_version)

    # A count completes the answer, so it does not lead back as a correction would.
    saved = replace(saved, had_one=False)
    return confirm_and_advance(turn, sheet_id, saved, next_fault=fault + 1)


def save_answer(
    turn: Turn, sheet_id: int, key: str, text: str, expected_version: int | None
) -> act.SavedAnswer:
    """Save an answer to the item with this number or code; `expected_version` is on screen."""
    return act.record_answer(turn.session, turn.me, sheet_id, key, text, expected_version, turn.now)


def confirm_and_advance(
    turn: Turn, sheet_id: int, saved: act.SavedAnswer, next_fault: int = 0
) -> Screen:
    """Confirm the answer and go on; after a correction, go back to where it was begun."""
    sheet = load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now, saved.rows)
    state = sheet.items[saved.code]
    confirmation = answer_confirmation_view.confirm_answer(sheet, saved.code, turn.t)

    fault = 1 if partial_answers.lacks_counts(state.item, state.answer) else next_fault
    if 0 < fault <= len(state.item.counted):
        question = follow_up_question_view.ask_count(sheet, state, fault, turn.t)
        return question.with_chat(unasked=True, follows_answer=True).with_notice(confirmation)

    step = _find_step_after(sheet, saved)
    screen = render_step(turn, sheet, step, state.number).with_chat(follows_answer=True)
    if not isinstance(step, ItemState):
        part_index = step.part_index if step else None
        screen = replace(screen, takes=pack_file_route(sheet, part_index, state))
    follow_ups = answer_confirmation_view.offer_follow_ups(
        sheet, saved.code, turn.t, by_page=turn.by_page
    )
    if step is None and not (turn.by_page or turn.by_zalo):
        # The check has its own button for an item that falls short.
        shown = {link.to for link in screen.buttons}
        follow_ups = tuple(tuple(x for x in row if x.to not in shown) for row in follow_ups)
    return add_follow_ups(screen, follow_ups).with_notice(confirmation)


def _find_step_after(sheet: SheetDetails, saved: act.SavedAnswer) -> Step:
    """Return the next open step, or the screen from which a correction must have been opened.

    The latest answer is corrected from the step that followed it, an implausible one from the
    warning before submitting, and any other answer of a finished part from that part's list.
    """
    state = sheet.items[saved.code]
    page = find_page(sheet, saved.code)
    if not saved.had_one or saved.corrects_last or list_missing(sheet, page):
        return find_step_after_item(sheet, saved.code)

    was_slip = saved.replaced and is_implausible(state.item, saved.replaced, state.target)
    if was_slip and not sheet.list_missing_items():
        return None  # the check before submitting
    return page


@on.act("sheet.undo", light=True, typable=True, amends=True)
def undo_answer(turn: Turn, sheet_id: int, audit_id: int) -> Screen:
    """Undo the person's last change, and show its item."""
    code = act.undo_answer(turn.session, turn.me, sheet_id, audit_id, turn.now)

    sheet = load_sheet(turn, sheet_id)
    screen = render_item(turn, sheet, code).with_chat(unasked=True)
    item = cite_item(sheet.items[code].item.label, turn.t)
    return screen.with_notice(turn.t("↩️ The last change to %(code)s has been undone.", code=item))
