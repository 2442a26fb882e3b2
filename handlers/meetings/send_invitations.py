"""The short way from a meeting's day to its invitations: the place, then one confirmation."""

from markupsafe import Markup

from handlers.meetings.meeting import preview_invitation
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.grammar.venues import resembles_venue
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Turn
from models.meetings.actions import meeting as act
from models.meetings.queries.meeting import lock_editable_meeting
from models.meetings.refusals import MeetingChanged
from models.meetings.rules import MeetingField, read_part


def doubt_venue(turn: Turn) -> Markup:
    """Ask whether a text is the venue, unless it looks like one: it may be an order."""
    return NO_WORDS if resembles_venue(turn.text) else turn.t("Is this the venue of the meeting?")


@on.text("meeting.place", kind=OwnDraft(is_stored=True, doubt=doubt_venue))
def save_meeting_venue(turn: Turn, meeting_id: int) -> Screen:
    """Put the typed place into the draft, and show the invitation that would go out."""
    meeting = lock_editable_meeting(turn.session, turn.me, meeting_id, turn.now)
    if meeting.called_at is not None:
        raise MeetingChanged
    place = read_part(MeetingField.PLACE, turn.text, turn.now, meeting.starts_at)
    act.change_meeting(
        turn.session, turn.me, meeting_id, {MeetingField.PLACE: place}, meeting.version, turn.now
    )
    return preview_invitation(turn, meeting_id)
