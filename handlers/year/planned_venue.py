"""The venue at a read-back of dates. Confirming the dates with one sends the invitation."""

from dataclasses import dataclass

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import NO_WORDS
from handlers.toolkit.turn import Turn
from models.meetings.queries.meeting import load_meeting
from models.year.queries.calendar_state import YearCalendar
from models.year.rules.steps import YearStep

VENUE = "typed_venue"
"""The key under which a screen keeps the venue until the dates are confirmed."""


@dataclass(frozen=True, slots=True)
class PlannedVenue:
    """The venue that the head has just typed, and the one in the invitation."""

    typed: str
    called: str | None
    """None until the units are invited."""

    @property
    def invites(self) -> bool:
        """Whether confirming sends the invitation."""
        return bool(self.typed) and self.called is None

    @property
    def kept(self) -> dict[str, str]:
        """What the screen passes on."""
        return {VENUE: self.typed} if self.typed else {}

    def list_entries(self, t: Translator) -> tuple[Entry, ...]:
        """Return the line that names the venue, if there is one."""
        venue = self.typed or self.called
        return (Entry(t("Venue"), venue),) if venue else ()

    def describe_invitation(self, step: YearStep, t: Translator) -> Markup:
        """Say what confirming does about the invitation, whose meeting cannot be changed later."""
        if self.invites:
            return t(
                "Confirming invites every unit to “%(conference)s”.", conference=step.describe(t)
            )
        if self.called is None:
            return t("To send the invitation now, type the venue too.")
        is_new = self.typed and self.typed != self.called
        return t("The invited units will be told of the new venue.") if is_new else NO_WORDS


def load_planned_venue(turn: Turn, calendar: YearCalendar, step: YearStep) -> PlannedVenue:
    """Load the venue of a conference whose dates are read back."""
    link = calendar.get_conference(step).link
    called = load_meeting(turn.session, turn.me, link.ref).place if link else None
    return PlannedVenue(turn.get_kept_text(VENUE), called)
