"""The appraiser answers a unit's explanation: she types, reads the answer back, and sends it."""

from handlers.scoring.appraising import appraised_item_view as view
from handlers.scoring.appraising.answer_drafts import read_answer_back, weigh_answer
from handlers.scoring.appraising.appraisal import describe_judged_item, load_exchange
from handlers.scoring.appraising.appraisal_overview import read_overview
from handlers.scoring.appraising.appraisal_view import can_appraise
from handlers.scoring.rulings.typed_points import (
    ANSWER_FIELD,
    load_confirmed_ruling,
    load_ruling,
    read_answer,
)
from handlers.toolkit import on
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.scoring.actions import explanations as act
from models.scoring.queries.appraisal import (
    AppraisalDetails,
    AppraisedItem,
    ItemExchange,
)
from models.scoring.refusals import AnsweredAlready, PointsNeeded
from models.scoring.rules.typed_points import Ruling


@on.show("appraisal.exchange", about={"dispute"}, takes_reply="text")
def show_explanation(turn: Turn, exchange_id: int) -> Screen:
    """Show a unit's explanation to the appraiser who is to answer it."""
    return view.render_explanation(*load_exchange(turn, exchange_id), turn.t)


@on.show("appraisal.keep", about={"dispute"})
def ask_reason_to_keep(turn: Turn, exchange_id: int) -> Screen:
    """Ask why the recognised points stay despite the explanation."""
    return view.ask_reason_to_keep(*load_exchange(turn, exchange_id), turn.t)


@on.text("appraisal.conceded", "appraisal.granted", "appraisal.kept", kind=ANSWER_FIELD)
def read_back_answer(turn: Turn, exchange_id: int) -> Screen:
    """Read the typed answer back, and ask for the points or the reason that it lacks."""
    exchange = appraisal, item, explanation = load_exchange(turn, exchange_id)
    if not explanation.waits:
        raise AnsweredAlready
    usual_reason = turn.t("Accept the explanation").unescape()
    ruling = read_answer(turn, describe_judged_item(turn, appraisal, item), usual_reason)
    return _render_answer(turn, exchange, ruling)


@on.show("appraisal.granting", holds=describe_kept_text("typed", "why"), about={"dispute"})
def confirm_answer(turn: Turn, exchange_id: int) -> Screen:
    """Show the unsent answer again; the explanation if there is none."""
    return _render_answer(turn, load_exchange(turn, exchange_id), load_ruling(turn))


def _render_answer(
    turn: Turn, exchange: tuple[AppraisalDetails, AppraisedItem, ItemExchange], ruling: Ruling
) -> Screen:
    appraisal, _, explanation = exchange
    if not explanation.waits or not can_appraise(appraisal):
        return view.render_explanation(*exchange, turn.t)
    if ruling == Ruling():
        return view.ask_reason_to_keep(*exchange, turn.t)
    return read_answer_back(turn, *exchange, ruling)


@on.act("appraisal.reply")
def send_answer(turn: Turn, exchange_id: int, checksum: str) -> Screen:
    """Answer the explanation with the answer on screen, and go on to the next."""
    # A stranger learns nothing from a stamp.
    appraisal, item, explanation = load_exchange(turn, exchange_id)
    ruling = load_confirmed_ruling(turn, checksum)
    if not explanation.waits:
        raise AnsweredAlready
    if ruling.lacks_points:
        raise PointsNeeded
    ruling, _ = weigh_answer(turn, appraisal, item, ruling)  # a colleague may have moved the points
    act.answer_explanation(
        turn.session, turn.me, exchange_id, ruling.value, ruling.reason, turn.now
    )
    notice = turn.t("✅ The answer is being sent to the unit.")
    waiting = read_overview(turn, appraisal.sheet.status.period.period_id).waiting
    if not waiting:
        return show_explanation(turn, exchange_id).with_notice(notice)
    notice = join_lines(notice, turn.t("The next explanation:"))
    return (
        show_explanation(turn, waiting[0].exchange_id).with_notice(notice).with_chat(unasked=True)
    )
