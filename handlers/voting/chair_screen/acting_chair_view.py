"""The buttons by which the deputy takes a meeting's chair, and the head takes it back."""

from dataclasses import replace

from handlers.meetings.meeting_view import offer_postponing
from handlers.toolkit.formatting import office_name
from handlers.toolkit.screen import Button, button, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.panel import Panel, StepContext
from models.meetings.queries.begun_meeting import can_undo_start
from models.meetings.queries.chair import is_chair_vacant
from models.meetings.tables import Meeting, is_after_last_day
from models.people.access import Right, get_seat, holds_right
from models.people.tables import Office


def name_offices(turn: Turn, cluster_id: int) -> dict[str, str]:
    """Return what a cluster calls its head and its deputy, as the parameters of a sentence."""
    kind = get_seat(turn.me, cluster_id).cluster_kind
    return {
        "head": office_name(Office.HEAD, kind, turn.t),
        "deputy": office_name(Office.DEPUTY, kind, turn.t),
    }


def offer_takeover(turn: Turn, meeting: Meeting) -> Button | None:
    """Return the head's button that takes the chair back, while the deputy has it."""
    is_acting = meeting.acting_unit_id is not None and meeting.closed_at is None
    if not is_acting or is_after_last_day(meeting, turn.now):
        return None
    if not holds_right(turn.me, meeting.cluster_id, Right.MANAGE, meeting.year):
        return None
    return button(turn.t("I am here, take over the chair"), "chair.resume", meeting.id)


def offer_change_of_chair(context: StepContext, panel: Panel) -> Panel:
    """Lead the deputy to a vacant chair, and the head to the one that the deputy has taken."""
    turn = context.turn
    t = turn.t
    meeting = context.conference.meeting
    if takeover := offer_takeover(turn, meeting):
        notice = t("The %(deputy)s is chairing.", **name_offices(turn, meeting.cluster_id))
        layout = replace(panel.layout, body=join_lines(notice, panel.layout.body), question="")
        is_movable = can_undo_start(turn.session, meeting)
        postpone = offer_postponing(meeting.id, t) if is_movable else None
        return Panel(layout, takeover, (postpone, *panel.links))

    is_deputy = context.may(Right.TAKE_CHAIR) and not context.may(Right.RUN)
    if not (is_deputy and is_chair_vacant(meeting, turn.now)):
        return panel
    offices = name_offices(turn, meeting.cluster_id)
    body = t(
        "The %(head)s has not begun the meeting. You can chair it; the %(head)s is told, and can "
        "take over.",
        **offices,
    )
    take = button(t("Begin the meeting and chair it"), "chair.stand_in", meeting.id)
    return Panel(
        replace(
            panel.layout, title=meeting.title, body=body, status=None, figure=None, progress=None
        ),
        take,
    )
