"""Tell people what an absence of the bot means for them."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from handlers import on
from handlers.formatting import describe_absence, quote, warn_of_lost_input
from handlers.layout import Layout
from handlers.navigation import home_button
from handlers.screen import Screen, button, compose, join_lines
from handlers.turn import Turn
from models.reminders.queries import own_duties
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import end_of_day
from models.voting.queries.motion import list_session_motions
from models.voting.tables import Motion, MotionState


@on.letter("absence")
def write_absence_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell of an extended vote, of a sheets' deadline, or else of lost answers."""
    t, main = turn.t, home_button(turn.t)
    body = describe_absence(t, *(datetime.fromisoformat(params[x]) for x in ("since", "until")))
    if "motion" in params:
        motion = turn.session.get_one(Motion, params["motion"])
        if motion.state is not MotionState.OPEN or motion.closes_at is None:
            return None
        title = t("Voting has been extended until %(when)s", when=t.moment(motion.closes_at))
        votes = list_session_motions(turn.session, motion.session_id)
        body = join_lines(body, *(quote(x.title) for x in votes if x.closes_at == motion.closes_at))
    elif "period" in params:
        period = turn.session.get(Period, params["period"])
        if period is None or period.stage is not Stage.SCORING:
            return None
        missed = datetime.fromisoformat(params["due"])
        due_at = end_of_day(turn.today + timedelta(1))
        title = t(
            "Sheets could not be submitted at their deadline, %(when)s", when=t.moment(missed)
        )
        main = button(t("⏳ Give more time"), "board.show", period.id, style="primary")
        if missed == period.due_at:  # moving it for a later end would forgive those who were late
            body = join_lines(body, f"{t('New deadline')}: {t.moment(due_at)}")
            main = button(main.label, "period.extend", period.id, due_at, style="primary")
    elif params.get("awaits_reply") or own_duties(turn.session, turn.me, turn.now):
        title, body = body, warn_of_lost_input(t)
    else:
        return None
    return compose(Layout(title, body=body), ((main,),))
