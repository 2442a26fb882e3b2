"""Appraising one sheet: change items, ask the unit, accept the rest and send the result."""

from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any

from markupsafe import Markup

from handlers.scoring.appraising import appraisal_view as view
from handlers.scoring.appraising import appraised_item_view as item_view
from handlers.scoring.appraising import explanations_view
from handlers.scoring.appraising.answer_drafts import read_answer_back, weigh_answer
from handlers.scoring.appraising.appraisal_overview import (
    choose_time_to_explain,
    read_overview,
    show_overview,
)
from handlers.scoring.appraising.appraisal_overview_view import find_waiting_page
from handlers.scoring.appraising.typed_results import read_back_value
from handlers.scoring.appraising.uncounted_words import warn_of_uncounted
from handlers.scoring.layouts import keep_to_notice
from handlers.scoring.rule_repair import add_rule_repair
from handlers.scoring.rulings.proposed_rulings import (
    ScoredSheet,
    describe_rulings,
    join_rulings,
    load_confirmed_rulings,
    load_rulings,
    propose_rulings,
)
from handlers.scoring.rulings.typed_points import (
    SCORING_FIELD,
    Subject,
    check_reason,
    list_subjects,
    load_ruling,
    rewind_if_retracted,
)
from handlers.scoring.rulings.typed_points_view import (
    point_to_main_button,
    say_saved,
    say_unchanged,
)
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.i18n import Translator
from handlers.toolkit.reply_words import Word, parse_control_word
from handlers.toolkit.route import get_route_name, pack
from handlers.toolkit.screen import Screen, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, Work
from models.criteria.rules.settings import Layer
from models.people.access import Right, may_in_review
from models.scoring.access import require_sheet_to_judge
from models.scoring.actions import appraisal as act
from models.scoring.actions import explanations
from models.scoring.queries.appraisal import (
    AppraisalDetails,
    AppraisalMark,
    AppraisedItem,
    ItemExchange,
    load_appraisal,
    load_exchange_with_item,
)
from models.scoring.queries.appraisal_overview import AppraisalOverview
from models.scoring.queries.appraised_total import map_computed_points, sum_appraised
from models.scoring.queries.earlier_points import list_earlier_points
from models.scoring.queries.sheets.evidence import find_cross_duplicates, list_evidence_pieces
from models.scoring.queries.sheets.sheet import list_item_history
from models.scoring.rules.answer_outcomes import Outcome
from models.scoring.rules.appraiser_replies import (
    ends_by_keeping,
    is_only_agreement,
    names_points,
    parse_appraisal_command,
)
from models.scoring.rules.clauses import drop_agreement_with_rest
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points, find_just_saved
from models.scoring.tables import ExchangeKind
from models.shared.grammar.amounts import find_lone_figure
from models.shared.points import convert_to_hundredths
from models.shared.refusals import Refusal, UnknownButton

RETURN_ROUTE = "return_route"
"""Kept with points that were typed at a sheet, which is shown again after saving."""


def _load_appraisal(turn: Turn, sheet_id: int) -> AppraisalDetails:
    """Return a sheet with its appraisal, only to those who appraise it."""
    return load_appraisal(turn.session, turn.me, sheet_id, turn.now)


@on.show("appraisal.sheet", about={"appraisal"})
def show_sheet(turn: Turn, sheet_id: int, part: int | None = None, page: PageNumber = 0) -> Screen:
    """Show a sheet's list, or one of its parts counted from 0."""
    appraisal = _load_appraisal(turn, sheet_id)
    if part is None:
        return _render_sheet(turn, appraisal)
    if not 0 <= part < len(appraisal.sheet.loaded.table.parts):
        raise UnknownButton
    return view.render_appraisal_part(appraisal, part, page, turn.t)


def _render_sheet(turn: Turn, appraisal: AppraisalDetails) -> Screen:
    status = appraisal.sheet.status
    period = appraisal.sheet.status.period
    # An outside body sees only its own items, which add up to no total.
    is_changed = appraisal.differing and not appraisal.from_outside
    state = read_overview(turn, period.period_id)
    return view.render_sheet(
        appraisal,
        may_run=may_in_review(turn.me, period, Right.RUN),
        t=turn.t,
        others=_list_other_sheets(state, status.sheet_id),
        list_page=find_waiting_page(state, status.sheet_id),
        total=sum_appraised(turn.session, appraisal).total if is_changed else None,
        number=_number_sheet(state, status.sheet_id) if turn.by_zalo else 0,
    )


def _number_sheet(state: AppraisalOverview, sheet_id: int) -> int:
    """Return a sheet's place among those that the reader appraises; 0 if it is not among them."""
    sheets = [row.sheet_id for row in state.rows if row.mine and row.submitted]
    return sheets.index(sheet_id) + 1 if sheet_id in sheets else 0


def _list_other_sheets(state: AppraisalOverview, sheet_id: int) -> list[int]:
    """Return the ids of the other sheets that wait for the reader, beginning after this one."""
    waiting = {row.sheet_id for row in state.to_accept} - {sheet_id}
    return sorted(waiting, key=lambda other: (other < sheet_id, other))


@on.show("appraisal.whole", about={"appraisal"})
def check_sheet(turn: Turn, sheet_id: int) -> Screen:
    """Show a sheet's list also on a PC, where it is the check before accepting."""
    screen = show_sheet(turn, sheet_id)
    return replace(screen, route=pack("appraisal.whole", sheet_id)).with_page(grid_is_optional=True)


@on.show("appraisal.item", about={"item", "appraisal"})
def show_item(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show one item to its appraiser."""
    appraisal = _load_appraisal(turn, sheet_id)
    return _render_item(turn, appraisal, appraisal.get_by_number(number))


def _render_item(turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem) -> Screen:
    sheet_id = appraisal.sheet.status.sheet_id
    opened = require_sheet_to_judge(turn.session, turn.me, sheet_id, turn.today)
    evidence = (
        list_evidence_pieces(turn.session, sheet_id, item.code) if item.state.proof.pieces else ()
    )
    # An outside body must not learn of items other than its own.
    shows_uses = evidence and not appraisal.from_outside
    uses = find_cross_duplicates(turn.session, turn.me, opened, turn.today) if shows_uses else {}
    shared = [piece for piece in evidence if piece.evidence_id in uses]
    computed = (
        map_computed_points(turn.session, appraisal).get(item.code) if item.computed else None
    )
    screen = item_view.render_item(appraisal, item, shared, uses, computed, turn.t)
    return add_rule_repair(screen, turn, appraisal.sheet, item.state)


@on.act("appraisal.agree")
def agree_with_item(turn: Turn, sheet_id: int, key: str, version: int) -> Screen:
    """Recognise the item with this number or code as declared, and go on to the next."""
    code = act.accept_item(turn.session, turn.me, sheet_id, key, version, turn.now)
    return _show_next_item(turn, sheet_id, code)


@on.text("appraisal.typed", "appraisal.because", kind=SCORING_FIELD)
def read_typed_points(
    turn: Turn,
    sheet_id: int,
    number: int | None = None,
    version: int | None = None,
    listed: int = 0,
) -> Screen:
    """Propose the points of a sentence, or of lines such as `3=90 vì …` for any items.

    The sentence is about the item that it names or corrects, or else about the one on screen.
    """
    appraisal = _load_appraisal(turn, sheet_id)
    if not number:
        turn = replace(turn, kept={**turn.kept, RETURN_ROUTE: "appraisal.sheet"})
    has_proposal = load_ruling(turn).may_change
    if not has_proposal and parse_control_word(turn.text) is Word.ACCEPT_ALL:
        sheets = show_overview(turn, appraisal.sheet.status.period.period_id)
        return point_to_main_button(sheets, turn.t)
    if not has_proposal and parse_appraisal_command(turn.text):
        return point_to_main_button(check_sheet(turn, sheet_id), turn.t)
    pending = load_rulings(turn, number, version)
    text = drop_agreement_with_rest(turn.text)
    pending = replace(pending, accepts_rest=pending.accepts_rest or text != turn.text)
    sheet = _describe_sheet(turn, appraisal)
    just_saved = _find_just_saved(turn, appraisal, number)
    subjects = list_subjects(
        replace(turn, text=text), appraisal.sheet.loaded, number, just_saved, sheet.judge, listed
    )
    if view.can_appraise(appraisal) and (screen := join_rulings(turn, sheet, pending, subjects)):
        return _keep_origin(turn, screen)
    subject = subjects[-1]
    typing = turn
    if subject.number != number or version is None:
        typing = replace(turn, kept={})
        version = appraisal.get_by_number(subject.number).version
    screen = _propose_points(typing, appraisal, subject, version)
    figure = find_lone_figure(turn.text)
    if figure and not figure.is_count and subject.number == number and not pending.rows:
        screen = _offer_for_saved_item(turn, appraisal, just_saved, screen)
    return _keep_origin(turn, screen)


def _offer_for_saved_item(
    turn: Turn, appraisal: AppraisalDetails, just_saved: int | None, proposal: Screen
) -> Screen:
    """Offer proposed points that have no reason for the item just saved, if it can have them."""
    ruling = load_ruling(replace(turn, kept=proposal.kept))
    if not (just_saved and ruling.value) or ruling.reason:
        return proposal

    saved = appraisal.get_by_number(just_saved)
    try:
        act.parse_recognition(saved, ruling.value)
    except Refusal:
        return proposal
    return item_view.offer_as_correction(proposal, appraisal, saved, turn.t)


def _keep_origin(turn: Turn, screen: Screen) -> Screen:
    """Let proposed points remember that they were typed at the sheet."""
    if RETURN_ROUTE not in turn.kept or get_route_name(screen.route) != "appraisal.why":
        return screen
    return replace(screen, kept={**screen.kept, RETURN_ROUTE: turn.kept[RETURN_ROUTE]})


def _describe_sheet(turn: Turn, appraisal: AppraisalDetails) -> ScoredSheet:
    status = appraisal.sheet.status
    find = appraisal.get_by_number
    return ScoredSheet(
        "appraisal",
        status.sheet_id,
        status.unit_name,
        judge=lambda number: describe_judged_item(turn, appraisal, find(number)),
        get_version=lambda number: find(number).version,
        needs_reason=lambda number, typed: act.parse_recognition(find(number), typed).differs,
        read_back=lambda number, typed: read_back_value(turn, appraisal, find(number), typed),
        warn=lambda numbers: warn_of_uncounted(appraisal, map(find, numbers), turn.t),
    )


def _find_just_saved(turn: Turn, appraisal: AppraisalDetails, shown: int | None) -> int | None:
    if shown and appraisal.get_by_number(shown).mark is not AppraisalMark.WAITING:
        return None  # she has opened it again, so a correction is about this one
    saved_at = {
        item.state.number: item.judgement.at
        for item in appraisal.items.values()
        if item.judgement and item.judgement.by == turn.me.name
    }
    return find_just_saved(saved_at, shown, turn.now)


def describe_judged_item(
    turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem
) -> JudgedItem:
    """Return an item with the points that count at present, and those that it had before."""
    sheet = appraisal.sheet
    earlier: tuple[Decimal, ...] = ()
    if item.version > 1:
        earlier = list_earlier_points(
            turn.session, sheet.status.sheet_id, item.code, Layer.STANDING
        )
    return JudgedItem(sheet.loaded.table, item.state.item, item.points, item.declared, earlier)


def _propose_points(
    turn: Turn, appraisal: AppraisalDetails, subject: Subject, version: int
) -> Screen:
    item = appraisal.get_by_number(subject.number)
    ruling = load_ruling(turn)
    if not subject.text or (not ruling.may_change and is_only_agreement(subject.text)):
        screen = _render_item(turn, appraisal, item)
        return point_to_main_button(screen, turn.t) if subject.text else screen
    if subject.is_worded and not names_points(subject.text) and not ends_by_keeping(subject.text):
        screen = _render_item(turn, appraisal, item)
        return item_view.offer_as_reason(screen, turn.text, turn.t) if screen.asks else screen
    judged = describe_judged_item(turn, appraisal, item)
    if subject.corrects_saved and item.judgement:
        # “à nhầm, trừ 3” takes the place of the last cut, and its reason still holds.
        judged = rewind_if_retracted(turn, judged)
        ruling = replace(ruling, reason=ruling.reason or item.judgement.reason)
    amended = amend_points(ruling, subject.text, judged)
    if amended is None:
        screen = _render_item(turn, appraisal, item)
        if not ruling.value and item.mark is AppraisalMark.WAITING:  # to keep them is to agree
            return point_to_main_button(screen, turn.t)
        return screen.with_notice(_say_kept(item, turn.t))
    answer = _propose_as_answer(turn, appraisal, item, amended)
    screen = answer or _render_proposal(turn, appraisal, item, amended, version)
    # The unit's own points take no reason, so further words would vanish without a sign.
    if amended.value == ruling.value and amended.reason and not screen.kept.get("why"):
        words = to_plain_text(turn.text)
        return screen.with_notice(turn.t("I could not use “%(words)s” here.", words=words))
    return screen


def _say_kept(item: AppraisedItem, t: Translator) -> Markup:
    """Say which points stay, since “giữ nguyên” at a changed item may mean the unit's own."""
    if item.mark is not AppraisalMark.CHANGED:
        return say_unchanged(t)
    points = view.format_recognised_points(item, t)
    return t(
        "Nothing has changed: %(code)s still has %(points)s.",
        code=cite_item(item.label, t),
        points=points,
    )


def _propose_as_answer(
    turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem, ruling: Ruling
) -> Screen | None:
    """Make higher points the answer to the item's explanation, if one waits."""
    waiting = item.waiting_explanation
    if not (waiting and ruling.value and view.can_appraise(appraisal)):
        return None
    if weigh_answer(turn, appraisal, item, ruling)[1] is not Outcome.ACCEPTED:
        return None
    reason = ruling.reason or turn.t("Accept the explanation").unescape()
    ruling = check_reason(replace(ruling, reason=reason))
    return read_answer_back(turn, appraisal, item, waiting, ruling)


def _render_proposal(
    turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem, ruling: Ruling, version: int
) -> Screen:
    if not view.can_appraise(appraisal):
        return _render_item(turn, appraisal, item)
    differs = ruling.lacks_points or act.parse_recognition(item, ruling.value).differs
    ruling = check_reason(ruling) if differs else Ruling(ruling.value)
    read_back = read_back_value(turn, appraisal, item, ruling.value)
    return item_view.propose_points(
        appraisal, item, ruling, version, turn.t, needs_reason=differs, read_back=read_back
    )


def _describe_points(
    turn: Turn, sheet_id: int, number: int, version: int | None = None
) -> UnsavedInput | None:
    appraisal = _load_appraisal(turn, sheet_id)
    if not view.can_appraise(appraisal):
        return None
    sheet = _describe_sheet(turn, appraisal)
    return describe_rulings(turn, sheet, number, version, Work.APPRAISAL)


@on.show("appraisal.why", holds=_describe_points, about={"item", "appraisal"})
def show_proposed_points(
    turn: Turn, sheet_id: int, number: int, version: int | None = None, keeps_reason: bool = False
) -> Screen:
    """Show the proposed points again; the item if neither they nor a reason were typed.

    With `keeps_reason` they correct the item's saved points, whose reason stays.
    """
    appraisal = _load_appraisal(turn, sheet_id)
    item = appraisal.get_by_number(number)
    ruling = load_ruling(turn)
    if keeps_reason and ruling.value and item.judgement:
        ruling = replace(ruling, reason=item.judgement.reason)
    reason = ruling.reason or turn.get_kept_text(item_view.REMARK)
    if reason and not ruling.may_change and version is not None and view.can_appraise(appraisal):
        ruling = check_reason(Ruling(reason=reason))
        return item_view.propose_points(appraisal, item, ruling, version, turn.t, needs_reason=True)
    if not ruling.may_change or version is None:
        return _render_item(turn, appraisal, item)
    if (
        view.can_appraise(appraisal)
        and not (rulings := load_rulings(turn, number, version)).is_single
    ):
        sheet = _describe_sheet(turn, appraisal)
        return _keep_origin(turn, propose_rulings(sheet, rulings, turn.t))

    screen = _render_proposal(turn, appraisal, item, ruling, version)
    if (just_saved := turn.kept.get(item_view.JUST_SAVED)) != number:
        screen = _offer_for_saved_item(turn, appraisal, just_saved, screen)
    return _keep_origin(turn, screen)


@on.act("appraisal.save")
def save_proposed_points(
    turn: Turn, sheet_id: int, number: int, version: int, checksum: str
) -> Screen:
    """Save the points and the reason on screen, and go on to the next item."""
    _load_appraisal(turn, sheet_id).get_by_number(number)
    rulings = load_confirmed_rulings(turn, number, version, checksum)
    codes = [
        act.change_item(
            turn.session, turn.me, sheet_id, str(key), ruling.value, ruling.reason, seen, turn.now
        )
        for key, (ruling, seen) in sorted(rulings.rows.items())
    ]
    if rulings.accepts_rest:
        act.agree_rest(turn.session, turn.me, sheet_id, "", turn.now)
    return _show_next_item(turn, sheet_id, *codes)


def _show_next_item(turn: Turn, sheet_id: int, *saved_codes: str) -> Screen:
    """Say what was saved, and show the next waiting item, or else the sheet."""
    appraisal = _load_appraisal(turn, sheet_id)
    saved = [appraisal.items[code] for code in saved_codes]
    notice = say_saved({x.label: view.format_points(x, turn.t) for x in saved}, turn.t)
    exchanges = (exchange for x in saved for exchange in x.exchanges)
    if any(exchange.accepted and exchange.answered_at == turn.now for exchange in exchanges):
        notice = join_lines(
            notice, turn.t("The unit is being told that its explanation is accepted.")
        )
    item = None if len(saved_codes) > 1 else appraisal.find_next_item(saved_codes[0])
    if RETURN_ROUTE in turn.kept or item is None:
        screen = _render_sheet(turn, appraisal).with_notice(notice)
    else:
        screen = _render_item(turn, appraisal, item).with_notice(notice)
    return screen.with_chat(unasked=True)


@on.act("appraisal.rest", concludes=Work.APPRAISAL)
def agree_with_rest(turn: Turn, sheet_id: int, part: int, item_count: int) -> Screen:
    """Agree with the waiting items of a part (from 1) or, with 0, of the sheet.

    Nothing is done if their number is not the one that was on screen.
    """
    appraisal = _load_appraisal(turn, sheet_id)
    codes = ["", *(group.code for group in appraisal.sheet.loaded.table.parts)]
    if not 0 <= part < len(codes):
        raise UnknownButton
    waiting = appraisal.list_agreeable(codes[part])
    if len(waiting) != item_count:
        return _say_sheet_changed(turn, appraisal)
    agreed = appraisal.count_items(waiting)
    act.agree_rest(turn.session, turn.me, sheet_id, codes[part], turn.now)
    notice = turn.t.n("✅ Agreed: %(count)s item.", "✅ Agreed: %(count)s items.", agreed)
    return show_sheet(turn, sheet_id).with_notice(notice)


def _say_sheet_changed(turn: Turn, appraisal: AppraisalDetails) -> Screen:
    notice = turn.t("⚠️ The sheet has just changed. Please check it again.")
    return _render_sheet(turn, appraisal).with_notice(notice)


@on.act("appraisal.accept", word=Word.ACCEPT, concludes=Work.APPRAISAL)
def accept_sheet(turn: Turn, sheet_id: int, item_count: int, hundredths: int) -> Screen:
    """Recognise the waiting items as declared, tell the unit, and show the next sheet that waits.

    The number of waiting items and the total in `hundredths` are those that were on screen. If the
    sheet has changed since, it is shown again instead.
    """
    appraisal = _load_appraisal(turn, sheet_id)
    if not appraisal.is_sent or appraisal.list_agreeable():
        desk = act.open_appraisal(turn.session, turn.me, sheet_id, turn.now)
        current = len(desk.view.list_agreeable()), convert_to_hundredths(desk.view.sheet.points)
        if current != (item_count, hundredths):
            return _say_sheet_changed(turn, appraisal)
        act.accept_sheet(desk, choose_time_to_explain(turn, desk.found.period))
    period_id = appraisal.sheet.status.period.period_id
    notice = view.describe_acceptance(appraisal, turn.t)
    if others := _list_other_sheets(read_overview(turn, period_id), sheet_id):
        return show_sheet(turn, others[0]).with_notice(notice).with_chat(unasked=True)
    return show_overview(turn, period_id).with_notice(notice)


@on.act("appraisal.tell", concludes=Work.APPRAISAL)
def notify_unit(turn: Turn, sheet_id: int) -> Screen:
    """Send the result of the appraisal to the unit, and say whether it goes out."""
    period = require_sheet_to_judge(turn.session, turn.me, sheet_id, turn.today).period
    until = choose_time_to_explain(turn, period)
    is_new = act.send_appraisal(turn.session, turn.me, sheet_id, turn.now, until)
    appraisal = _load_appraisal(turn, sheet_id)
    screen = _render_sheet(turn, appraisal)
    if appraisal.unreachable:
        return screen.with_notice(turn.t("✅ The result has been recorded."))
    if not is_new:
        return screen.with_notice(turn.t("The unit has already received this result."))
    screen = screen.with_notice(turn.t("📨 The result is being sent to the unit."))
    return keep_to_notice(screen) if turn.by_zalo else screen


@on.show("appraisal.history")
def show_history(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the changes of an item's recognised points."""
    appraisal = _load_appraisal(turn, sheet_id)
    item = appraisal.get_by_number(number)
    changes = list_item_history(turn.session, sheet_id, item.code, frozenset({Layer.STANDING}))
    return item_view.render_history(appraisal, item, changes, turn.t)


# -- questions and explanations -------------------------------------------------------------------


@on.show("appraisal.question")
def ask_for_question(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask the appraiser to type a question to the unit about an item."""
    appraisal = _load_appraisal(turn, sheet_id)
    return item_view.ask_question(appraisal, appraisal.get_by_number(number), turn.t)


@on.text("appraisal.asked", kind=ForOthers(takes_questions=True))
def send_question(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Send the typed question to the unit, and go back to the item."""
    explanations.ask_question(turn.session, turn.me, sheet_id, str(number), turn.text, turn.now)
    t = turn.t
    notice = (
        t(
            "✅ The question has been recorded, but the unit cannot receive messages. Please "
            "contact it yourself."
        )
        if _load_appraisal(turn, sheet_id).unreachable
        else t("✅ The question is being sent to the unit.")
    )
    return show_item(turn, sheet_id, number).with_notice(notice).with_chat(unasked=True)


def load_exchange(
    turn: Turn, exchange_id: int
) -> tuple[AppraisalDetails, AppraisedItem, ItemExchange]:
    """Return an exchange with its item and sheet, only to those who appraise it."""
    return load_exchange_with_item(turn.session, load_appraisal, turn.me, exchange_id, turn.now)


@on.letter("replied")
def write_reply_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Bring the unit's answer to the appraiser who asked."""
    return explanations_view.render_reply_letter(*load_exchange(turn, params["exchange"]), turn.t)


@on.letter("explained", calls=True)
def write_explained_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the appraiser of a unit's explanations, while any of them waits."""
    appraisal = _load_appraisal(turn, params["sheet"])
    waiting = appraisal.list_waiting(ExchangeKind.EXPLANATION)
    return (
        explanations_view.render_explained_letter(appraisal, waiting, turn.t) if waiting else None
    )
