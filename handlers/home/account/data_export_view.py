"""Describe the data about a person: who they are, their messages, and what is retained."""

from collections.abc import Iterator
from datetime import datetime

from markupsafe import Markup

from handlers.reminders.letters import find_letter_subject
from handlers.toolkit.formatting import role_name
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Details, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
    join_lines,
)
from models.people.rules.invitation_expiry import get_last_valid_day
from models.personal_data import MessageSummary, PersonalData, SeatHeld, WayIn
from models.shared.messaging_tables import LetterState

SUBJECTS = {
    "scoring": N_("Scores, evidence, appraisals"),
    "year": N_("Meetings, announcements, agreement, reports"),
    "voting": N_("Votes, honours, handover"),
    "criteria": N_("Criteria table"),
    "reminders": N_("Reminders"),
    "record": N_("Numbered papers"),
    "people": N_("People invited or named"),
    "shared": N_("Lines in the log of changes"),
}
PAPERS = {
    "agreement": N_("the emulation agreement that was signed"),
    "registration": N_("the registration for the year"),
    "roll": N_("the attendance in minutes of meetings"),
    "tellers": N_("voting minutes"),
    "handover": N_("the handover of the head's office"),
}
FAILURE_REASONS = {
    "unreachable": N_("the person takes no messages"),
    "forbidden": N_("the person takes no messages"),
    "no answer": N_("the messenger gave no answer"),
    "bad request": N_("the messenger refused it"),
}
"""Why a letter was not sent, by the error that was stored with it."""


def describe_seat(seat: SeatHeld, t: Translator) -> Markup:
    """Describe a seat in one line: role, unit, cluster and dates."""
    until = Markup(" – {}").format(t.date(seat.to_on)) if seat.to_on else ""
    code = (
        t(
            "; a code is out until the end of %(day)s",
            day=t.date(get_last_valid_day(seat.code_until)),
        )
        if seat.code_until
        else ""
    )
    place = ", ".join(filter(None, (seat.unit, seat.cluster)))
    return Markup("{}, {}: {}{}{}").format(
        role_name(seat.role, t), place, t.date(seat.from_on), until, code
    )


def describe_login(login: WayIn, t: Translator) -> Markup:
    """Describe a login in one line, with whether messages reach it."""
    name = t("the page in a browser") if login.channel == "page" else login.channel.title()
    if login.unreachable_at:
        return t(
            "%(way)s: takes no messages since %(at)s", way=name, at=t.moment(login.unreachable_at)
        )
    if login.channel == "page":
        return t("%(way)s: connected", way=name)
    return t("%(way)s: messages arrive", way=name)


def describe_message(message: MessageSummary, now: datetime, t: Translator) -> Markup:
    """Describe a letter's subject, time and delivery in one line, but never its text."""
    about = t(find_letter_subject(message.kind))
    return t(
        "%(at)s  %(about)s: %(fate)s",
        at=t.moment(message.made_at),
        about=about,
        fate=describe_delivery(message, now, t),
    )


def describe_delivery(message: MessageSummary, now: datetime, t: Translator) -> Markup:
    """Say whether a letter was sent, is waiting, or why it was not sent."""
    if message.state is LetterState.SENT:
        return t("sent")
    if message.state is LetterState.DROPPED:
        return t("not sent: it was no longer true")
    if message.state is LetterState.DEAD:
        reason = (
            t(FAILURE_REASONS[message.error])
            if message.error in FAILURE_REASONS
            else t("an error in the program")
        )
        return t("not sent: %(why)s", why=reason)
    if message.not_before > now:
        return t("waits until %(at)s", at=t.moment(message.not_before))
    return t("waits to be sent")


def describe_person(
    personal_data: PersonalData, now: datetime, t: Translator, messages: int
) -> Iterator[Markup]:
    """Yield lines for the operator about a person and the letters that they were sent."""
    yield Markup("{}  #{}").format(personal_data.name, personal_data.person_id)
    yield from (Markup("  {}").format(describe_seat(seat, t)) for seat in personal_data.seats)
    yield from (Markup("  {}").format(describe_login(login, t)) for login in personal_data.ways)
    if not personal_data.ways:
        yield Markup("  {}").format(t("has not joined"))
    if personal_data.addresses:
        kinds = ", ".join(kind for kind, _ in personal_data.addresses)
        yield Markup("  {}").format(t("is told of news by %(kinds)s", kinds=kinds))
    yield from (describe_message(letter, now, t) for letter in personal_data.messages[:messages])
    if messages and not personal_data.messages:
        yield t("Nothing has been sent to this person yet.")


def describe_retained_data(personal_data: PersonalData, t: Translator) -> Markup:
    """Say what is not deleted on request, and why."""
    papers = [t(PAPERS[paper]) for paper in personal_data.papers]
    return join_lines(
        t(
            "What was done for units stays with them: scores, evidence, votes, the log of changes. "
            "They prove how the cluster decided."
        ),
        papers
        and t(
            "The name stays, as it stands on papers that must be kept: %(papers)s.",
            papers=t.joined(map(str, papers)),
        ),
        t("Stored documents, such as minutes and sent dossiers, keep the names in them."),
        t(
            "Copies of papers that others have received, and backups, are not changed "
            "(Law 91/2025/QH15, Article 14: whoever asks is told what cannot be deleted)."
        ),
    )


def render_personal_data(personal_data: PersonalData, t: Translator) -> Screen:
    """Render the settings screen that offers people their own data."""
    layout = Layout(
        t("My data"),
        body=t("You can have everything that is kept of you as an Excel file."),
        footnote=t(
            "To have it deleted, please write to who runs this bot once you no longer represent a "
            "unit."
        ),
        details=Details(t("What cannot be deleted"), describe_retained_data(personal_data, t)),
        section=t("Settings"),
    )
    rows = (
        (button(t("Send me the file"), "personal.file", style="primary"),),
        make_back_row(t, "settings.show"),
    )
    return compose(layout, rows, route="personal.show")
