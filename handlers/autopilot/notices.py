"""The letters that the calendar sends by itself. Each is dropped once it is no longer true."""

from collections.abc import Mapping
from typing import Any

from handlers.autopilot import notices_view as view
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.autopilot.queries.reviews import Question, Review, find_unused_period
from models.elections.queries.vacancy import find_acting_term
from models.people import access
from models.people.access import Right
from models.people.queries.members import map_unit_names
from models.scoring.tables import PeriodCode
from models.year.queries.calendar import load_year_calendar


def _load_review(turn: Turn, params: Mapping[str, Any]) -> Review:
    access.require_right(turn.me, params["cluster"], Right.OPEN_SCORING, params["year"])
    calendar = load_year_calendar(turn.session, params["cluster"], params["year"], turn.now)
    return Review(turn.session, calendar, PeriodCode(params["code"]), turn.now)


@on.letter("opening-planned", daytime=True, calls=True)
def write_opening_notice(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Say when self-scoring will open by itself."""
    review = _load_review(turn, params)
    if review.opening is None or review.opening.notice_key != params["notice"]:
        return None
    is_head = access.holds_right(turn.me, params["cluster"], Right.RUN)
    return view.render_opening_notice(review, review.opening, turn.t, is_head=is_head)


@on.letter("calendar-question", daytime=True, calls=True)
def write_question(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask for what a coming review lacks, or how a past one went."""
    review = _load_review(turn, params)
    question = Question(params["question"])
    return _ask_question(turn, review, question) if question in review.list_questions() else None


def _ask_question(turn: Turn, review: Review, question: Question) -> Screen:
    cluster_id = review.calendar.cluster_id
    is_head = access.holds_right(turn.me, cluster_id, Right.RUN)
    match question:
        case Question.OUTCOME:
            return view.ask_whether_held(review, turn.t)
        case Question.NEW_DATE:
            return view.ask_for_new_date(review, turn.t)
        case Question.TABLE:
            return view.ask_for_table(review, turn.t)
        case Question.CONFERENCE:
            return view.ask_for_conference(review, turn.t, is_head=is_head)
        case Question.DEADLINE:
            return view.ask_for_deadline(review, turn.t, is_head=is_head)
        case Question.CONSENT:
            was_unused = find_unused_period(turn.session, cluster_id) is not None
            return view.ask_for_consent(review, turn.t, is_head=is_head, was_unused=was_unused)


@on.letter("head-acts-on", daytime=True)
def write_acting_head_notice(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Say that the last head acts on until she has a successor."""
    seat = access.get_seat(turn.me, params["cluster"])
    term = find_acting_term(turn.session, seat.cluster_id, turn.today)
    if term is None:
        return None
    unit, _ = map_unit_names(turn.session, [term.unit_id], turn.today)[term.unit_id]
    is_head = access.holds_right(turn.me, seat.cluster_id, Right.RUN)
    return view.render_acting_head(
        seat, unit, turn.get_current_year(seat.cluster_id), turn.t, is_head=is_head
    )


@on.letter("head-appointed", daytime=True)
def write_appointment_notice(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Say which unit the administrator has named as the head."""
    seat = access.get_seat(turn.me, params["cluster"])
    unit, _ = map_unit_names(turn.session, [params["unit"]], turn.today)[params["unit"]]
    return view.render_appointment(seat, unit, params["year"], turn.t)
