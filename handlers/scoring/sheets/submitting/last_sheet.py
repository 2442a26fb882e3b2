"""Tell the head that all sheets are in: by a letter, or in her own receipt."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.scoring.appraising_first import offer_appraisal
from handlers.toolkit import on
from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Rows, Screen, button, compose
from handlers.toolkit.turn import Turn
from models.people.access import Right, holds_right
from models.scoring.queries.last_sheet import find_last_submission
from models.scoring.queries.progress_board import list_sheets
from models.scoring.tables import REVIEWS, Period
from models.voting.queries.deciding.due_decisions import Decision


@on.letter("sheets-complete", daytime=True, calls=True)
def write_last_sheet_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell of the last sheet, unless one is missing again or the head has gone on."""
    period = turn.session.get_one(Period, params["period"])
    last = find_last_submission(turn.session, period)
    if last is None or last.receipt != params["receipt"] or not _runs_period(turn, period):
        return None
    return compose(Layout(_say_all_submitted(turn, period)), _offer_next_steps(period, turn.t))


def add_last_sheet_news(turn: Turn, receipt: Screen, period: Period, sheet_id: int) -> Screen:
    """Add to the head's receipt for a sheet that it was the last one, and what she can do now."""
    if receipt.layout is None or not _runs_period(turn, period):
        return receipt
    last = find_last_submission(turn.session, period)
    if last is None or (last.sheet_id, last.by) != (sheet_id, turn.me.person_id):
        return receipt
    layout = replace(receipt.layout, footnote=_say_all_submitted(turn, period))
    rows = (*_offer_next_steps(period, turn.t), *receipt.rows)
    return replace(receipt, layout=layout, text=layout.to_text(), rows=rows)


def say_entry_was_last(turn: Turn, period_id: int) -> Markup:
    """Tell whoever has just entered a sheet for a unit that none is missing now; else nothing."""
    period = turn.session.get_one(Period, period_id)
    last = find_last_submission(turn.session, period)
    is_hers = last is not None and last.by == turn.me.person_id
    return _say_all_submitted(turn, period) if is_hers else Markup()


def _runs_period(turn: Turn, period: Period) -> bool:
    me = turn.me.grant_review_chair_rights(period.year, period.code)
    return holds_right(me, period.cluster_id, Right.RUN, period.year)


def _say_all_submitted(turn: Turn, period: Period) -> Markup:
    return turn.t(
        "All %(count)s units have submitted for %(period)s.",
        count=len(list_sheets(turn.session, period)),
        period=period_name(period.code, period.year, turn.t),
    )


def _offer_next_steps(period: Period, t: Translator) -> Rows:
    """Offer the vote and the appraisal. Neither is the main button, since clusters differ."""
    if period.code not in REVIEWS:
        return ((button(t("➡️ Close self-scoring"), "agreeing.close", period.id),),)
    review = (period.cluster_id, period.year, period.code)
    vote = button(t("Vote on the scores"), "decide.show", *review, Decision.TABLE)
    return ((vote, offer_appraisal(period.id, period.stage, t)),)
