"""Tell people what an absence of the bot means for them."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from markupsafe import Markup

from handlers.toolkit import on
from handlers.toolkit.formatting import describe_absence, quote, warn_of_lost_input
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import home_button
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot import write_opening_letter
from models.reminders.queries import load_own_duties
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import compute_day_end
from models.voting.queries.motion import list_session_motions
from models.voting.tables import Motion, MotionState


@on.letter("absence", calls=True)
def write_absence_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell of an extended vote, of a sheets' deadline, or else of lost answers."""
    since = datetime.fromisoformat(params["since"])
    absence = describe_absence(turn.t, since, datetime.fromisoformat(params["until"]))
    if "motion" in params:
        return _tell_of_extension(turn, params["motion"], absence)
    if "period" in params:
        missed = datetime.fromisoformat(params["due"])
        return _offer_later_deadline(turn, params["period"], missed, absence)
    if params.get("awaits_reply") or load_own_duties(turn.session, turn.me, turn.now):
        return compose(Layout(absence, body=warn_of_lost_input(turn.t)), ((home_button(turn.t),),))
    return None


def _tell_of_extension(turn: Turn, motion_id: int, absence: Markup) -> Screen | None:
    t = turn.t
    motion = turn.session.get_one(Motion, motion_id)
    if motion.state is not MotionState.OPEN or motion.void_why or motion.closes_at is None:
        return None

    title = t("Voting has been extended until %(when)s", when=t.moment(motion.closes_at))
    votes = list_session_motions(turn.session, motion.session_id)
    questions = [quote(vote.title) for vote in votes if vote.closes_at == motion.closes_at]
    return compose(Layout(title, body=join_lines(absence, *questions)), ((home_button(t),),))


def _offer_later_deadline(
    turn: Turn, period_id: int, missed: datetime, absence: Markup
) -> Screen | None:
    t = turn.t
    period = turn.session.get(Period, period_id)
    if period is None or period.stage is not Stage.SCORING:
        return None

    title = t("Sheets could not be submitted at the deadline, %(when)s", when=t.moment(missed))
    body = absence
    main = button(t("⏳ Give more time"), "board.show", period.id, style="primary")
    if missed == period.due_at:  # moving it for a later end would forgive those who were late
        due_at = compute_day_end(turn.today + timedelta(1))
        body = join_lines(absence, t("You can extend it until %(when)s.", when=t.moment(due_at)))
        main = button(main.label, "period.extend", period.id, due_at, style="primary")
    return compose(Layout(title, body=body), ((main,),))


@on.letter("ballot-again", calls=True)
def write_repeated_ballot(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Give a voter her ballot again after an outage, unless her vote has arrived meanwhile."""
    ballot = write_opening_letter(turn, params)
    if ballot is None:
        return None

    since = datetime.fromisoformat(params["since"])
    absence = describe_absence(turn.t, since, datetime.fromisoformat(params["until"]))
    request = turn.t("If you voted during that time, please vote again.")
    return ballot.with_letter(tells=()).with_notice(Markup("{} {}").format(absence, request))
