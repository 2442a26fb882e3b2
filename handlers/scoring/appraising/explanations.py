"""A unit reads its appraisal, explains changed items, answers questions or agrees."""

from collections.abc import Mapping
from typing import Any

from markupsafe import Markup

from handlers.scoring.appraising import explanations_view as view
from handlers.scoring.sheets.attachments.evidence import convert_upload
from handlers.scoring.sheets.attachments.evidence_words import confirm_received
from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers, OwnDraft
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.scoring.actions import explanations as act
from models.scoring.queries.appraisal import (
    AppraisalDetails,
    AppraisedItem,
    ItemExchange,
    load_exchange_with_item,
    load_own_appraisal,
)
from models.scoring.rules.captions import shorten_caption
from models.scoring.rules.stages import Stage
from models.shared.text import clean_lines, says_something


def _load_appraisal(turn: Turn, sheet_id: int) -> AppraisalDetails:
    """Return the appraisal of a sheet of the reader's own unit."""
    return load_own_appraisal(turn.session, turn.me, sheet_id, turn.now)


@on.show("explaining.show")
def show_result(turn: Turn, sheet_id: int, page: PageNumber = 0) -> Screen:
    """Show the unit which items the appraisal has changed or asked about."""
    return view.render_result(_load_appraisal(turn, sheet_id), turn.now, turn.t, page)


@on.show("explaining.item", about={"item"})
def show_item(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the appraisal of one item, and ask for an explanation if one can be given."""
    appraisal = _load_appraisal(turn, sheet_id)
    return view.render_item(appraisal, appraisal.get_by_number(number), turn.now, turn.t)


@on.text("explaining.typed", kind=OwnDraft("said"))
def read_explanation(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Read the typed explanation back; the next button sends it."""
    return _preview_explanation(turn, sheet_id, number, clean_lines(turn.text))


@on.show("explaining.sure", holds=describe_kept_text("said"))
def confirm_explanation(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the unsent explanation again, or the item once it is sent."""
    return _preview_explanation(turn, sheet_id, number, turn.get_kept_text("said"))


def _preview_explanation(turn: Turn, sheet_id: int, number: int, text: str) -> Screen:
    appraisal = _load_appraisal(turn, sheet_id)
    item = appraisal.get_by_number(number)
    if not text or not view.is_item_open_for_explanation(appraisal, item, turn.now):
        return view.render_item(appraisal, item, turn.now, turn.t)
    return view.confirm_explanation(appraisal, item, text, turn.t)


@on.act("explaining.send")
def send_explanation(turn: Turn, sheet_id: int, key: str) -> Screen:
    """Send the explanation on screen for the item with this number or code."""
    act.explain_item(turn.session, turn.me, sheet_id, key, turn.get_kept_text("said"), turn.now)
    return show_result(turn, sheet_id).with_notice(turn.t("✅ The explanation has been sent."))


@on.file("explaining.take", accepts={"evidence"})
def attach_to_explanation(
    turn: Turn, sheet_id: int, number: int, shown: int | None = None
) -> Screen:
    """Attach a file to the explanation. Its caption is offered as one if none was typed yet.

    If the file was sent from another screen, `shown` is the number of the item that is explained
    there, or 0. That item's unsent explanation stays in view.
    """
    upload = turn.require_upload()
    evidence = convert_upload(upload)
    caption = shorten_caption(upload.caption)
    code = act.attach_explanation_evidence(
        turn.session, turn.me, sheet_id, str(number), evidence, caption, turn.now
    )
    draft = "" if shown == 0 else turn.get_kept_text("said")
    if shown and draft:
        notice = confirm_received(load_sheet(turn, sheet_id).loaded.items[code], turn.t)
        return _preview_explanation(turn, sheet_id, shown, draft).with_notice(notice)

    text = draft or (clean_lines(caption) if says_something(caption) else "")
    screen = _preview_explanation(turn, sheet_id, number, text)
    return screen.with_notice(_say_added(turn, evidence.name))


@on.file("explaining.enclose", accepts={"evidence"})
def attach_to_answer(turn: Turn, exchange_id: int) -> Screen:
    """Attach a file to the item that the appraiser's question is about."""
    upload = turn.require_upload()
    evidence = convert_upload(upload)
    caption = upload.caption
    appraisal, item, _ = _load_exchange(turn, exchange_id)
    sheet_id = appraisal.sheet.status.sheet_id
    act.attach_explanation_evidence(
        turn.session, turn.me, sheet_id, item.code, evidence, caption, turn.now
    )
    return show_question(turn, exchange_id).with_notice(_say_added(turn, evidence.name))


def show_added_evidence(turn: Turn, sheet_id: int, code: str, name: str) -> Screen:
    """Show an item of a submitted sheet, with the notice that the file `name` was added."""
    appraisal = _load_appraisal(turn, sheet_id)
    screen = view.render_item(appraisal, appraisal.items[code], turn.now, turn.t)
    return screen.with_notice(_say_added(turn, name))


def _say_added(turn: Turn, name: str) -> Markup:
    return turn.t("📎 Added: %(name)s", name=name)


@on.act("explaining.accept")
def accept_result(turn: Turn, sheet_id: int) -> Screen:
    """Record that the unit agrees with its appraisal."""
    act.accept_appraisal(turn.session, turn.me, sheet_id, turn.now)
    notice = turn.t("✅ The unit's agreement has been recorded.")
    return show_result(turn, sheet_id).with_notice(notice)


def _load_exchange(
    turn: Turn, exchange_id: int
) -> tuple[AppraisalDetails, AppraisedItem, ItemExchange]:
    return load_exchange_with_item(turn.session, load_own_appraisal, turn.me, exchange_id, turn.now)


@on.show("explaining.question", takes_reply="text")
def show_question(turn: Turn, exchange_id: int) -> Screen:
    """Show the unit a question of the appraiser."""
    return view.render_question(*_load_exchange(turn, exchange_id), turn.t)


@on.text("explaining.replied", kind=ForOthers())
def send_reply(turn: Turn, exchange_id: int) -> Screen:
    """Send the typed answer to the appraiser's question."""
    act.answer_question(turn.session, turn.me, exchange_id, turn.text, turn.now)
    notice = turn.t("✅ The answer has been sent to the appraiser.")
    return show_question(turn, exchange_id).with_notice(notice)


@on.letter("appraised", calls=True)
def write_result_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Bring the result, unless it was sent again, the sheet is returned or appraisal is over."""
    appraisal = _load_appraisal(turn, params["sheet"])
    sent_at = appraisal.told_at.isoformat() if appraisal.told_at else ""
    if sent_at != params["told"] or not appraisal.submitted:
        return None
    if appraisal.sheet.status.period.stage is not Stage.APPRAISAL:
        return None
    return view.render_result_letter(appraisal, turn.now, turn.t)


@on.letter("asked", calls=True)
def write_question_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Bring the appraiser's question, while it has no answer and can be given one."""
    appraisal, item, question = _load_exchange(turn, params["exchange"])
    if not question.waits or appraisal.sheet.status.period.stage is not Stage.APPRAISAL:
        return None
    return view.render_question_letter(appraisal, item, question, turn.t)


@on.letter("explanation-answered")
def write_answer_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the unit how its explanation was answered."""
    return view.render_answer_letter(*_load_exchange(turn, params["exchange"]), turn.t)
