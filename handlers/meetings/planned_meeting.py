"""Confirm a date of the calendar. A conference that was given its venue is called at once."""

from collections.abc import Iterable
from datetime import datetime

from markupsafe import Markup

from handlers.documents.stored_editions import in_cluster_language
from handlers.meetings.meeting import call_and_attend
from handlers.meetings.meeting_letters_view import propose_title
from handlers.toolkit import on
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Turn
from handlers.year.calendar import load_editable_calendar, show_calendar
from handlers.year.planned_venue import get_typed_venue
from models.meetings.actions.meeting import change_meeting, create_draft
from models.meetings.actions.review_deadlines import move_called_meeting
from models.meetings.rules import MeetingField
from models.year.actions.calendar import lock_year, move_step
from models.year.queries.calendar import load_year_calendar
from models.year.queries.conferences import CONFERENCE_OF
from models.year.queries.open_conferences import YearConference
from models.year.rules.steps import StepMove, YearStep, compute_meeting_start


def call_planned_meeting(
    turn: Turn, cluster_id: int, conference: YearConference, starts_at: datetime
) -> Markup:
    """Invite the units if the screen keeps a venue, and say so. Nobody is invited twice."""
    session = turn.session
    venue = get_typed_venue(turn)
    if not venue:
        return NO_WORDS
    lock_year(session, cluster_id, conference.year)
    calendar = load_year_calendar(session, cluster_id, conference.year, turn.now)
    if calendar.get_conference(conference.step).link:
        return NO_WORDS

    kind = CONFERENCE_OF[conference.step]
    title = propose_title(kind, conference.year, in_cluster_language(turn, cluster_id).t)
    meeting_id = create_draft(
        session, turn.me, cluster_id, kind, title, starts_at, turn.now, conference.year
    )
    change_meeting(session, turn.me, meeting_id, {MeetingField.PLACE: venue}, 0, turn.now)
    call_and_attend(turn, meeting_id)
    return turn.t("📨 The meeting has been called. Each unit is being sent its invitation.")


@on.act("calendar.moved")
def reschedule_calendar_step(
    turn: Turn, cluster_id: int, year: int, step: YearStep, at: datetime, way: str
) -> Screen:
    """Make exactly the changes that the preview showed for this way of moving the step."""
    calendar = load_editable_calendar(turn, cluster_id, year)
    previewed = _read_changes(turn.kept.get(way, ()))
    changes = move_step(turn.session, turn.me, cluster_id, year, step, at, previewed, turn.now)
    notice = NO_WORDS
    if changes:
        notice = turn.t.n(
            "✅ %(count)s date has been moved.", "✅ %(count)s dates have been moved.", len(changes)
        )

    starts_at = compute_meeting_start(at)
    if step is YearStep.SIGNING and (link := calendar.get_conference(step).link):
        venue = get_typed_venue(turn)
        move_called_meeting(turn.session, turn.me, link.ref, starts_at, venue, turn.now)
        notice = turn.t("✅ The meeting has been changed. The units are being notified.")
    elif step is YearStep.SIGNING:
        notice = (
            call_planned_meeting(turn, cluster_id, YearConference(year, step), starts_at) or notice
        )
    screen = show_calendar(turn, cluster_id, year)
    return screen.with_notice(notice) if notice else screen


def _read_changes(stored: Iterable[Iterable[str]]) -> tuple[StepMove, ...]:
    """Read the changes that the preview has kept."""
    return tuple(
        StepMove(YearStep(code), datetime.fromisoformat(old), datetime.fromisoformat(new))
        for code, old, new in stored
    )
