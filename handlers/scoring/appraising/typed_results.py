"""Read back a typed result of an item whose points come from comparing all units."""

from handlers.scoring.wording.item_points import sign_figure
from handlers.scoring.wording.item_view import format_answer
from handlers.toolkit.screen import to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.rules.answers import Answer, deserialize_answer
from models.scoring.actions.appraisal import parse_recognition
from models.scoring.queries.appraisal import AppraisalDetails, AppraisedItem
from models.scoring.queries.appraised_total import preview_result_points

_RESULT_LENGTH = 120


def read_back_value(
    turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem, typed: str
) -> str:
    """Return typed points with their sign, and a typed result with its unit and its points."""
    if not (typed and item.computed):
        return sign_figure(item.state.item, typed)

    given = parse_recognition(item, typed).answer
    result = item.state.answer if given is None else deserialize_answer(given)
    return typed if result is None else describe_result(turn, appraisal, item, result)


def describe_result(
    turn: Turn, appraisal: AppraisalDetails, item: AppraisedItem, result: Answer
) -> str:
    """Word a result with its unit and the points that it would give, as plain text."""
    t = turn.t
    points = preview_result_points(turn.session, appraisal, item.code, result)
    words = t(
        "%(result)s, giving %(points)s points",
        result=format_answer(item.state.item, result, t),
        points=t.points(points),
    )
    return to_plain_text(words, _RESULT_LENGTH)
