"""An unsent answer to an explanation: what it comes to, and how it is read back."""

from dataclasses import replace

from handlers.scoring.appraising import appraised_item_view as view
from handlers.scoring.appraising.typed_results import read_back_value
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.scoring.actions.appraisal import parse_recognition, weigh_recognition
from models.scoring.queries.appraisal import AppraisalDetails, AppraisedItem, ItemExchange
from models.scoring.rules.answer_outcomes import Outcome, fit_to_outcome
from models.scoring.rules.typed_points import Ruling


def weigh_answer(
    turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem, ruling: Ruling
) -> tuple[Ruling, Outcome]:
    """Return an answer, fitted to its outcome, and that. Raises what `parse_recognition` does."""
    t = turn.t
    given = parse_recognition(item, ruling.value) if ruling.value else None
    outcome = weigh_recognition(turn.session, appraisal, item, given)

    usual = [t("Accept the explanation").unescape(), t("Accept the explanation in part").unescape()]
    ruling = fit_to_outcome(ruling, outcome, usual)
    if ruling.reason in usual:
        ruling = replace(ruling, reason=view.name_verdict(item, ruling, outcome, t).unescape())
    return ruling, outcome


def read_answer_back(
    turn: Turn,
    appraisal: AppraisalDetails,
    item: AppraisedItem,
    explanation: ItemExchange,
    ruling: Ruling,
) -> Screen:
    """Show an answer above the button that sends it, or ask for what it lacks."""
    if ruling.lacks_points:
        return view.ask_answered_points(appraisal, item, explanation, ruling, turn.t)
    ruling, outcome = weigh_answer(turn, appraisal, item, ruling)
    value = read_back_value(turn, appraisal, item, ruling.value)
    return view.confirm_answer(appraisal, item, explanation, ruling, outcome, turn.t, value)
