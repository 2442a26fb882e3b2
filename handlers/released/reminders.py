"""What `handlers.reminders` offered to scripts, and no longer uses itself."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.reminders.duty_view import Names, find_duty_route, lay_out_duty
from handlers.reminders.letters import find_letter_subject
from handlers.reminders.notification_text import Alert, Letters, make_blank_alert, sum_up_letters
from handlers.route import pack, url_of
from handlers.routing_tables import LETTERS
from handlers.turn import Turn
from models.shared.duties import Duty, DutyKind

ABOUT = {kind: find_letter_subject(kind) for kind in LETTERS}
URGENT = {
    "seat-taken": "Somebody else has taken your place as the unit's representative",
    "seat-ended": "Your place as the unit's representative ends",
    "consent-asked": "A request waits for confirmation",
    "seat-changed": "Your unit's representatives have changed",
}
EVENTS = {
    "roll-open": "Roll call is open: please check in",
    "tellers-called": "Ballots wait for the tellers to count them",
    "approval": "The unit's self-score sheet waits for approval",
    "time-asked": "A unit asks for more time",
    "meeting-cancelled": "A meeting has been cancelled",
    "meeting-cancelled-soon": "A meeting has been cancelled",
    "meeting-changed": "A meeting has been changed",
    "meeting-changed-soon": "A meeting has been changed",
    "period-cancelled": "The self-scoring period has been cancelled",
    "ballot-results": "The results of the vote are out",
    "announcement": "An announcement waits to be read",
    "announcement-again": "An announcement waits to be read",
    "pass-on": "Some people get no reminders and must be told by hand",
    "week": "The cluster has deadlines this week",
}
ASKED = {
    "Self-assessment sheet": (DutyKind.SHEET,),
    "Score appraisal": (DutyKind.APPRAISAL, DutyKind.ANSWER),
    "Cross-scoring": (DutyKind.CROSS,),
    "Meeting": (DutyKind.INVITATION, DutyKind.MEETING),
    "Emulation movement": (DutyKind.MOVEMENT,),
    "Voting": (DutyKind.BALLOT,),
    "Things to do": tuple(DutyKind),
}


def format_duty(duty: Duty, names: Names, now: datetime, t: Translator) -> Markup:
    """Format a duty's card as text."""
    return lay_out_duty(duty, names, now, t).to_text()


def link_to_duty(duty: Duty, page: str) -> str:
    """Return the address that opens a duty on the page; empty where there is no page."""
    return page and page.rstrip("/") + url_of(pack(*find_duty_route(duty)))


def format_alert(turn: Turn, letters: Letters) -> tuple[str, str]:
    """Return the subject and text that announce these letters."""
    return make_alert(turn, letters).to_text(turn.t)


def make_alert(turn: Turn, letters: Letters, told: Collection[str] = ()) -> Alert:
    """Sum up letters; where they are outdated or lack parameters, only point to the page."""
    try:
        alert = sum_up_letters(turn, letters, told)
    except KeyError:
        alert = None
    blank = make_blank_alert(turn)
    what = turn.t(find_letter_subject(letters[0][0])).striptags() if letters else blank.what
    return alert or replace(blank, what=what)
