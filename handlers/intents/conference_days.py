"""Read an order to move a meeting or a deadline as one for the calendar, if only planned."""

from datetime import timedelta

from handlers.intents.commands.command import Command, Verb
from handlers.intents.commands.free_text import find_meeting_kind
from handlers.intents.facts import Facts
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Button, button
from handlers.year.review_dates import find_review_after
from handlers.year.review_deadlines_view import make_dating_button
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.tables import MeetingKind
from models.shared.dates import get_local_date
from models.year.queries.named_reviews import (
    find_coming_review,
    find_dated_conference,
    find_meeting_step,
    find_review_to_move,
)
from models.year.queries.open_conferences import YearConference, list_open_conferences
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import YearStep


def link_conference_day(facts: Facts, command: Command) -> Button | None:
    """Return the button that proposes a head's “hoãn hội nghị sang 28/12” for the planned day.

    Until self-scoring is open, so is her “hạn nộp 30/6” for the planned deadline.
    """
    if command.verb is Verb.MOVE_DEADLINE:
        return _link_planned_deadline(facts, command)
    return _link_planned_meeting(facts, command) if command.verb is Verb.MOVE_MEETING else None


def _link_planned_deadline(facts: Facts, command: Command) -> Button | None:
    if command.units or not command.at or not facts.look_up("run") or facts.look_up("running"):
        return None
    review = find_review_after(facts.turn, facts.cluster, command.moment)
    if facts.latest and review == (facts.latest.year, facts.latest.code):
        return None  # its sheets are in, so the calendar would refuse the day

    label = facts.turn.t("Change the deadline")
    return button(label, "schedule.due", facts.cluster, command.moment)


def _link_planned_meeting(facts: Facts, command: Command) -> Button | None:
    if not facts.look_up("run") or facts.find_meeting_to_move(command.title):
        return None
    if step := find_meeting_step(command.title):
        return _link_named_day(facts, command, step)

    label = facts.turn.t("Change the meeting date")
    if command.at:
        return button(label, "schedule.which", facts.cluster, command.moment)
    planned = find_dated_conference(facts.session, facts.cluster, facts.turn.now)
    if planned and command.days:
        at = planned.at + timedelta(days=command.days)
        return button(label, "schedule.which", facts.cluster, at)
    return button(label, "schedule.day", facts.cluster)


def link_review_question(facts: Facts, sentence: Sentence, label: str) -> Button | None:
    """Return the button that asks for the day of the review that “chọn ngày tổng kết” names."""
    kind = find_meeting_kind(sentence)
    code = next((code for code, review in REVIEW_OF.items() if review.kind == kind), None)
    return button(label, "schedule.day", facts.cluster, code.value) if code else None


def _link_named_day(facts: Facts, command: Command, step: YearStep) -> Button | None:
    """Lead to the calendar's new day for the meeting that she has named, whatever its month."""
    label = facts.turn.t("Change the meeting date")
    planned = find_review_to_move(facts.session, facts.cluster, step, facts.turn.now)
    if not (command.at or command.days):
        question = button(label, "calendar.move", facts.cluster, planned.year, step)
        return None if command.place else question

    at = command.moment if command.at else planned.at + timedelta(days=command.days)
    conferences = list_open_conferences(
        facts.session, facts.cluster, get_local_date(at), facts.turn.now
    )
    if fitting := [other.year for other in conferences if other.step is step]:
        coming = find_coming_review(facts.session, facts.cluster, step, facts.turn.now)
        year = min(coming.year, *fitting)
    else:  # the conference that she means then says why not, and no later one takes the day
        kind = MeetingKind(command.title)
        year = min(planned.year, choose_meeting_year(facts.session, facts.cluster, kind, at))
    return make_dating_button(label, facts.cluster, YearConference(year, step), at)
