"""Judge by a story's own plan whether home's main button is something that is still to be done."""

from datetime import timedelta

from sqlmodel import select

from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import unpack
from handlers.toolkit.turn import Installation, Turn
from models.scoring.tables import Period, Sheet
from models.voting.tables import Motion, MotionState
from tests.home.walking import list_buttons

LONGEST_REVIEW = timedelta(days=110)
TIME_FOR_PAPERS = timedelta(days=130)
TIME_TO_ANSWER = timedelta(days=21)
AT_REST = ("calendar.show", "ranking.show", "ranking.own")
"""With nothing to do, home shows the calendar or the last result."""
DURING_VOTE = ("voting.show", "voting.count", "ranking.unit")
ON_PERIOD = ("board", "agreeing", "appraisal", "proxy")
ON_SHEET = ("sheet", "extension")
BEFORE_CONFERENCE = ("period", "schedule", "meeting", "invited", "chair", "criteria")
AFTER_CONFERENCE = ("dossier", "handover", "report", "decide")


def find_stale_task(life, session, actor):
    """Return the main button and the text of somebody's home if it is outdated, else None."""
    stage = life.stage
    turn = Turn(
        session,
        stage.clock(),
        translator("vi"),
        stage.rng,
        0,
        person=actor,
        installation=Installation(bot_name="bot"),
    )
    screen = on.ROUTES["home.show"](turn)
    [main] = [button.to for button in list_buttons(screen) if button.style == "primary"]

    is_falsely_late = "quá hạn" in screen.text.lower() and not is_before_conference(life)
    return (main, screen.text) if is_falsely_late or not is_to_do(life, session, main) else None


def is_before_conference(life):
    return any(life.today <= x.day <= life.today + LONGEST_REVIEW for x in life.conferences)


def is_to_do(life, session, route):
    name, args = unpack(route)
    subject = name.partition(".")[0]
    if subject in (*ON_PERIOD, *ON_SHEET):
        ref = int(args[0])
        period_id = session.get_one(Sheet, ref).period_id if subject in ON_SHEET else ref
        return is_under_way(life, session.get_one(Period, period_id))
    if name == "writeup.show":  # only an idle head leaves that question unanswered
        is_recent = any(x.day < life.today <= x.day + TIME_TO_ANSWER for x in life.conferences)
        return is_recent and life.story.way == "idle"
    if name in DURING_VOTE:
        return bool(session.exec(select(Motion).filter_by(state=MotionState.OPEN)).all())
    if subject == "agreement" or "signing" in args:
        year = life.story.find_year(life.today)
        return life.today <= life.story.year_kind.compute_month_end(year, life.months_to_launch)
    if subject in AFTER_CONFERENCE:
        return any(abs(life.today - x.day) <= TIME_FOR_PAPERS for x in life.conferences)
    missing = {"schedule.day": lacks_first_date(life), "criteria.show": not life.story.has_table}
    is_due = is_before_conference(life) or missing.get(name, False)
    return is_due if subject in BEFORE_CONFERENCE else name in AT_REST


def lacks_first_date(life):
    """Say whether the head has yet to date a conference of this year, with no day to inherit."""
    planned = (step for steps in life.diary.values() for step in steps)
    years = {args[0].year for step, args in planned if step == life.choose_day}
    return life.first_year in years and life.story.find_year(life.today) == life.first_year


def is_under_way(life, period):
    """Say whether a period's conference is ahead, or has only just closed its scoring."""
    [day] = [x.day for x in life.conferences if (x.year, x.code) == (period.year, period.code)]
    time_to_appraise = timedelta(days=21 if period.closed_at else 0)
    return life.today <= day + time_to_appraise
