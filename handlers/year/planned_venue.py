"""The venue at a read-back of dates. Confirming the dates with one sends the invitation."""

from dataclasses import dataclass
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import NO_WORDS
from handlers.toolkit.turn import Turn
from models.meetings.queries.meeting import find_own_invitation, list_invited_units, load_meeting
from models.meetings.tables import Meeting
from models.year.queries.calendar_state import LinkKind, YearCalendar
from models.year.rules.steps import YearStep

VENUE = "typed_venue"
"""The key under which a screen keeps the venue until the dates are confirmed."""


@dataclass(frozen=True, slots=True)
class PlannedVenue:
    """The venue that the head has just typed, and the one in the invitation."""

    typed: str | None
    """Empty if she has withdrawn it, and None if she has not spoken of it."""
    called: str | None
    """None until the units are invited."""

    @property
    def invites(self) -> bool:
        """Whether confirming sends the invitation."""
        return bool(self.typed) and self.called is None

    @property
    def kept(self) -> dict[str, str]:
        """What the screen passes on."""
        return {} if self.typed is None else {VENUE: self.typed}

    def list_entries(self, t: Translator) -> tuple[Entry, ...]:
        """Return the line that names the venue, if there is one."""
        venue = self.called if self.typed is None else self.typed
        return (Entry(t("Venue"), venue),) if venue else ()

    def describe_invitation(self, step: YearStep, t: Translator) -> Markup:
        """Say what confirming does about the invitation, whose meeting cannot be changed later."""
        if self.invites:
            return t(
                "Confirming invites every unit to “%(conference)s”.", conference=step.describe(t)
            )
        if self.called is None:
            return t("To send the invitation now, type the venue too.")
        if self.typed in (None, self.called):
            return NO_WORDS
        if not self.typed:
            return t("The venue will be taken out of the invitation.")
        return t("The invited units will be told of the new venue.")


def get_typed_venue(turn: Turn) -> str | None:
    """Return the venue that the screen keeps, as in `PlannedVenue.typed`."""
    return turn.get_kept_text(VENUE) if VENUE in turn.kept else None


def load_planned_venue(turn: Turn, calendar: YearCalendar, step: YearStep) -> PlannedVenue:
    """Load the venue of a conference whose dates are read back."""
    link = calendar.get_conference(step).link
    called = load_meeting(turn.session, turn.me, link.ref).place if link else None
    return PlannedVenue(get_typed_venue(turn), called)


def find_invitation_time(turn: Turn, calendar: YearCalendar, step: YearStep) -> datetime | None:
    """Return when a step's meeting was called, if the reader's unit is invited to it."""
    link = calendar.get_conference(step).link
    if link is None or link.kind is not LinkKind.MEETING:
        return None
    meeting = turn.session.get_one(Meeting, link.ref)
    invited = list_invited_units(turn.session, meeting, turn.today)
    return meeting.called_at if find_own_invitation(turn.me, meeting.cluster_id, invited) else None
