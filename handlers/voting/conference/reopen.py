"""Reopen a meeting that was closed too early."""

from dataclasses import replace

from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import load_meeting_step, show_chair_screen
from handlers.voting.chair_screen.unfinished_steps import describe_unfinished_step
from models.meetings.actions.rollcall import get_right_to_reopen, resume_meeting
from models.meetings.refusals import ReopeningTooLate
from models.meetings.tables import can_reopen, is_after_last_day
from models.people.access import reload_rights, require_right
from models.voting.rules.conference import StepProgress
from models.year.queries.half_years import find_dossier_sent_day


@on.show("chair.reopening")
def preview_reopening(turn: Turn, meeting_id: int) -> Screen:
    """Show what reopening a closed meeting would do."""
    conference = load_meeting_step(turn, meeting_id).conference
    t = turn.t
    meeting = conference.meeting
    require_right(
        turn.me, meeting.cluster_id, get_right_to_reopen(turn.me, meeting_id), meeting.year
    )
    if meeting.closed_at is None:
        return show_chair_screen(turn, meeting_id)
    if not can_reopen(meeting, turn.now):
        raise ReopeningTooLate
    unfinished = (step for step in conference.steps if step.state is not StepProgress.DONE)
    is_sent = find_dossier_sent_day(turn.session, meeting.cluster_id, meeting.year)
    minutes_note = t(
        "The minutes note the closing at %(time)s and the reopening", time=t.time(meeting.closed_at)
    )
    correction = Correction(
        section=t("Reopen the meeting"),
        change=meeting.title,
        consequences=[
            t("The roll is called again before the meeting continues"),
            *(describe_unfinished_step(turn.session, conference, x.kind, t) for x in unfinished),
            None if is_after_last_day(meeting, meeting.closed_at) else minutes_note,
            t("The dossier that was sent will need a correction") if is_sent else None,
        ],
        stays=t("Results, the published score table and recorded terms stay as they are."),
    )
    confirm = button(t("Reopen the meeting"), "chair.reopen", meeting_id)
    back_to = pack("chair.show", meeting_id)
    route = pack("chair.reopening", meeting_id)
    return preview_correction(correction, confirm, back_to, t, route=route)


@on.act("chair.reopen")
def reopen_meeting(turn: Turn, meeting_id: int) -> Screen:
    """Let a closed meeting go on."""
    resume_meeting(turn.session, turn.me, meeting_id, turn.now)
    turn = replace(turn, person=reload_rights(turn.session, turn.me, turn.today))
    return show_chair_screen(turn, meeting_id).with_notice(turn.t("The meeting is open again."))
