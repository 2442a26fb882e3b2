"""Lead from the list of decisions to the item whose points are to be put to the vote."""

from handlers.scoring.rulings.typed_points import restore_ruling
from handlers.scoring.score_table.correcting import preview_ruling
from handlers.scoring.score_table.session_view import render_items
from handlers.scoring.score_table.stage_changes import (
    list_review_deadlines,
    load_scores,
    load_unit_scores,
)
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.screen import ChatParts, Screen, button, compose
from handlers.toolkit.turn import Turn
from handlers.voting.deciding.planned_vote import hash_table_state
from handlers.voting.due_decisions.table_view import explain_presenting, offer_appraising_first
from handlers.voting.due_decisions.words import say_changed_meanwhile
from handlers.voting.opening_preview.ordered_terms import OrderedChange, get_ordered_terms
from models.scoring import access
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.tables import Period
from models.shared.dates import compute_day_end
from models.shared.refusals import Refusal, UnknownButton
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    load_period_review,
)


def ask_unit(turn: Turn, review: ReviewState, period: Period) -> Screen:
    """Ask whose points are to change, unless her order says; first have the table presented.

    Presenting cannot wait for the opening of the vote: it settles and reveals the very points and
    ranks that the vote's read-back states.
    """
    t = turn.t
    ordered = get_ordered_terms(turn)
    table = load_scores(turn, period)
    back = make_back_row(t, "decide.list", period.cluster_id)
    route = pack("decide.show", *review.key, Decision.POINTS)
    if not period.stage.is_open:
        layout = Layout(
            t("The units must see the table before they vote on points"),
            body=explain_presenting(turn, period, table),
            section=t("Open a vote"),
        )
        stamp = hash_table_state(turn.session, period)
        present = button(
            t("Present the scores"), "decide.present", period.id, stamp, style="primary"
        )
        rows = make_rows(present, offer_appraising_first(table, t), back)
        return compose(layout, rows, route=route, kept=ordered.kept, chat=ChatParts(unasked=True))

    change = OrderedChange(*ordered.change) if ordered.change else None
    if change and any(row.submitted and row.sheet_id == change.sheet_id for row in table.rows):
        return _read_change_back(turn, change)

    entries = tuple(
        Entry(
            row.listed_name,
            "" if row.final is None else t.points(row.final),
            to=pack("decide.unit", row.sheet_id, 0),
        )
        for row in table.rows
        if row.submitted
    )
    layout = Layout(t("Whose points is the vote on?"), entries=entries, section=t("Open a vote"))
    return compose(layout, (back,), route=route)


def _read_change_back(turn: Turn, change: OrderedChange) -> Screen:
    """Read back the vote on an ordered change, or ask for what the order lacks."""
    if not change.number:
        return ask_item(turn, change.sheet_id)

    ruling = restore_ruling(change.value, change.reason, change.choices)
    try:
        screen = preview_ruling(turn, change.sheet_id, change.number, ruling, for_vote=True)
    except Refusal as refusal:  # which must not undo the presenting of the table
        return ask_item(turn, change.sheet_id).with_notice(refusal.describe(turn.t))
    return screen.with_chat(unasked=True)


@on.act("decide.present", word=Word.PRESENT)
def present_scores(turn: Turn, period_id: int, stamp: str) -> Screen:
    """Open the table that was read back, and ask for the unit. A second press only asks."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id, lock=True)
    review = load_period_review(turn.session, period, turn.now)
    if not period.stage.is_open and hash_table_state(turn.session, period) != stamp:
        return ask_unit(turn, review, period).with_notice(say_changed_meanwhile(turn.t))

    until = (
        compute_day_end(turn.today) if review.meeting else list_review_deadlines(turn, period)[0]
    )
    close_and_open_table(turn.session, turn.me, period_id, until, turn.now)
    return ask_unit(turn, review, period).with_notice(turn.t("✅ The scores have been presented."))


@on.show("decide.unit")
def ask_item(turn: Turn, sheet_id: int, page: PageNumber = 0) -> Screen:
    """List a unit's items; each leads to the question which points are put to the vote."""
    opened = access.load_sheet_for_head(turn.session, turn.me, sheet_id, turn.today)
    period = opened.period
    table, row = load_unit_scores(turn, opened)
    if not (period.stage.is_open and row.submitted):
        raise UnknownButton

    back = make_back_row(
        turn.t, "decide.show", period.cluster_id, period.year, period.code, Decision.POINTS
    )
    shown = None if turn.by_page else page
    return render_items(table, row, {}, shown, (back,), turn.t, may_correct=True, for_vote=True)
