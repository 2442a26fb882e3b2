"""The question that stands before a draft about something that the units have decided."""

from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.wording.results_words import describe_outcome
from models.people.access import Right
from models.voting.queries.deciding.decisions import list_challenged_votes
from models.voting.queries.motion import load_motion
from models.voting.queries.outcome.results import load_motion_results
from models.voting.refusals import NotRepeatable


def render_reason_question(turn: Turn, motion_id: int) -> Screen:
    """Show the result that a draft would put to the vote again, and ask why."""
    draft = load_motion(turn.session, turn.me, motion_id, Right.RUN)
    t = turn.t
    challenged = list_challenged_votes(turn.session, draft, turn.today)
    if not challenged:
        raise NotRepeatable
    (result,) = load_motion_results(turn.session, challenged[-1:])
    layout = Layout(
        t("The units have already decided this"),
        context=result.title,
        body=describe_outcome(result, t),
        question=t("Why is it being put to the vote again? Type the reason."),
        footnote=join_lines(
            t(
                "A new vote needs at least the quorum and the majority of the first, and is secret "
                "if that one was."
            ),
            t("The earlier result stands until the new vote is counted."),
        ),
        placeholder=t("Type the reason"),
    )
    rows = (
        (button(t("🗑 Delete"), "agenda.delete", motion_id, role="link"),),
        make_back_row(t, "agenda.show", draft.session_id),
    )
    route = pack("revote.reason", motion_id)
    return compose(layout, rows, route=route, asks=route)
