"""The form with a meeting's fields. The stored meeting itself serves as the draft."""

from datetime import datetime
from typing import Any

from handlers.toolkit.deadlines import rewrite_deadline, rewrite_end, rewrite_start
from handlers.toolkit.forms import Field, Form
from handlers.toolkit.i18n import N_
from models.meetings.queries.meeting import MeetingState
from models.meetings.rules import MAY_BE_EMPTY, PROGRAMME_LIMIT, SHARES, MeetingField, read_part


def _rewrite_time(part: MeetingField, text: str, meeting: MeetingState, now: datetime) -> str:
    """Write a time that was typed in words in figures. The end is counted from the start."""
    match part:
        case MeetingField.STARTS:
            return rewrite_start(text, now)
        case MeetingField.ENDS:
            return rewrite_end(text, meeting.starts_at, now)
        case MeetingField.ANSWER_BY:
            return rewrite_deadline(text, now)
    return text


def _make_field(
    part: MeetingField, label: str, mention: str, question: str, **options: Any
) -> Field[MeetingState]:
    def read(text: str, meeting: MeetingState, now: datetime) -> str | datetime:
        return read_part(part, _rewrite_time(part, text, meeting, now), now, meeting.starts_at)

    needed = part not in MAY_BE_EMPTY
    return Field(part, question, read, label, mention=mention, needed=needed, **options)


MEETING = Form[MeetingState](
    _make_field(
        MeetingField.STARTS,
        N_("Begins"),
        N_("time"),
        N_("When does it begin? Please type for example 15/12 14:00."),
    ),
    _make_field(
        MeetingField.ENDS,
        N_("Ends"),
        N_("time of closing"),
        N_("When does it end? Please type an hour, for example 11:30."),
    ),
    _make_field(
        MeetingField.PLACE, N_("Venue"), N_("place"), N_("Where is it held? Please type the place.")
    ),
    _make_field(
        MeetingField.MAP,
        N_("Map"),
        N_("map"),
        N_(
            "Please send the link to the map, for example https://maps.app.goo.gl/… The units get "
            "it as a button."
        ),
    ),
    _make_field(
        MeetingField.PROGRAMME,
        N_("Programme"),
        N_("programme"),
        N_("Please type the programme, a line for each item; at most %(limit)s characters."),
        limit=PROGRAMME_LIMIT,
        long=True,
    ),
    _make_field(
        MeetingField.TITLE,
        N_("Title of the meeting"),
        N_("title"),
        N_("What is the meeting called? Please type its title."),
    ),
    _make_field(
        MeetingField.ANSWER_BY,
        N_("Answers by"),
        N_("deadline for answers"),
        N_("Until when are units to answer? Please type for example 12/12 17:00."),
    ),
    _make_field(
        MeetingField.QUORUM,
        N_("Least attendance"),
        N_("quorum"),
        N_("Which share of the invited units must be present?"),
        offers=lambda meeting, _today: list(dict.fromkeys((*SHARES, meeting.quorum))),
    ),
)
