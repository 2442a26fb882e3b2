"""The head answers whether a conference was held."""

from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.year.calendar import show_calendar_step
from handlers.year.review_deadlines import parse_review_code
from models.meetings.actions.paper_conference import mark_conference_held
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF


@on.act("autopilot.held", idempotent=True, light=True)
def note_conference_held(
    turn: Turn, cluster_id: int, year: int, code: str, is_held: bool
) -> Screen:
    """Note that a conference was held, for a head who encloses her own minutes."""
    review = HalfYear(cluster_id, year, parse_review_code(code))
    mark_conference_held(turn.session, turn.me, review, turn.now, is_held=is_held)
    screen = show_calendar_step(turn, cluster_id, year, REVIEW_OF[review.code].conference)
    return screen.with_notice(turn.t("✅ Recorded.") if is_held else turn.t("↩️ Taken back."))
