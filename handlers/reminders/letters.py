"""Writes a letter of any kind, for every channel."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from markupsafe import Markup, escape

from handlers.people.seat_names import name_seat
from handlers.reminders.duty_view import format_duty_deadline, name_shared_duty
from handlers.scoring.layouts import join_with_dots
from handlers.toolkit.i18n import N_
from handlers.toolkit.layout import Layout
from handlers.toolkit.on import LETTERS, ROUTES
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Button, Screen, join_lines
from handlers.toolkit.subject_cluster import follow_subject
from handlers.toolkit.turn import Turn
from models.reminders.queries import load_own_duties
from models.shared.dates import count_days_between
from models.shared.duties import DutyKind
from models.shared.refusals import Refusal

_SUBJECTS = {
    "handlers.announcements.": N_("Announcement"),
    "handlers.autopilot.": N_("The year's calendar"),
    "handlers.consultation.": N_("Comments on drafts"),
    "handlers.elections.": N_("Handover of the head's office"),
    "handlers.home.account": N_("Devices"),
    "handlers.honours.": N_("Honours"),
    "handlers.meetings.": N_("Meeting"),
    "handlers.movements.": N_("Emulation movement"),
    "handlers.people.": N_("Representatives of the units"),
    "handlers.pledges.agreement": N_("Emulation agreement"),
    "handlers.pledges.": N_("Registration for the year"),
    "handlers.practices.": N_("Good practices"),
    "handlers.reminders.": N_("Things to do"),
    "handlers.scoring.appraising": N_("Score appraisal"),
    "handlers.scoring.cross_scoring": N_("Cross-scoring"),
    "handlers.scoring.score_table": N_("Score table"),
    "handlers.scoring.": N_("Self-assessment sheet"),
    "handlers.voting.": N_("Voting"),
    "handlers.year.": N_("The year's calendar"),
}


def find_letter_subject(kind: str) -> str:
    """Return the message id that names the feature to which a kind of letter belongs."""
    writer = LETTERS.get(kind)
    module = getattr(getattr(writer, "func", writer), "__module__", "")
    subjects = (subject for package, subject in _SUBJECTS.items() if module.startswith(package))
    return next(subjects, N_("Announcement"))


def write_letter(turn: Turn, kind: str, params: Mapping[str, Any]) -> Screen | None:
    """Write a letter with the deadline of the duty that it calls to; None if it is outdated."""
    turn = follow_subject(turn, params.items())
    try:
        letter = LETTERS[kind](turn, params)
    except Refusal:
        return None
    if letter and turn.person and params.get("author") == turn.person.person_id:
        letter = letter.with_letter(silent=True)  # she has just done it herself
    if letter is None or letter.layout is None:
        return letter
    layout = (
        _add_deadline(turn, letter.layout, letter.letter.duty)
        if letter.letter.duty
        else letter.layout
    )
    if cluster := find_implied_cluster(turn):
        parts = (part for part in escape(layout.context).split(" · ") if part != escape(cluster))
        layout = replace(layout, context=Markup(" · ").join(parts))
    layout = _add_cluster(turn, layout, params.get("cluster"))
    if layout == letter.layout:
        return letter
    text = letter.text.replace(letter.layout.to_text(), layout.to_text())
    return replace(letter, layout=layout, text=text)


def find_implied_cluster(turn: Turn) -> str:
    """Return the name of a Zalo reader's only cluster, which a message need not say."""
    seats = turn.person.everywhere if turn.person and turn.by_zalo else ()
    names = {seat.cluster_name for seat in seats}
    return names.pop() if len(names) == 1 else ""


def _add_cluster(turn: Turn, layout: Layout, cluster_id: int | None) -> Layout:
    """Name a letter's cluster to a reader who has several, unless it does so already."""
    seats = turn.person.everywhere if turn.person else ()
    names = name_seat(seats, cluster_id, None)
    if all(escape(name) in layout.to_text() for name in names):
        return layout
    return replace(layout, context=join_with_dots(*names, layout.context))


def _add_deadline(turn: Turn, layout: Layout, thing: str) -> Layout:
    """Add the reader's deadline for a duty, and the papers that are due on the same day."""
    t = turn.t
    duties = load_own_duties(turn.session, turn.me, turn.now)
    called = (duty for duty in duties if thing in (duty.thing, f"{duty.cluster_id}/{duty.thing}"))
    if (duty := next(called, None)) is None:
        return layout
    if t.moment(duty.due_at) not in layout.to_text():
        layout = replace(layout, due=format_duty_deadline(duty, turn.now, t))
    papers = Markup("; ").join(
        name_shared_duty(other, t)
        for other in duties
        if other.kind is DutyKind.DOCUMENT and other.thing != duty.thing
        if other.cluster_id == duty.cluster_id
        and count_days_between(duty.due_at, other.due_at) == 0
    )
    same_day = papers and t("Due on the same day: %(tasks)s.", tasks=papers)
    return replace(layout, body=join_lines(layout.body, same_day))


def rewrite_sent_letter(turn: Turn, kind: str, params: Mapping[str, Any]) -> Screen | None:
    """Write a letter that has reached the page again, for its notification."""
    return write_letter(turn, kind, {**params, "is_sent": True})


def find_letter_link(letter: Screen) -> Button | None:
    """Return the button to the screen on which a letter is answered; it changes nothing."""
    buttons = [button for row in letter.rows for button in row]
    shown = [button for button in buttons if get_route_name(button.to) in ROUTES]
    return letter.letter.link or min(
        shown, key=lambda button: button.style != "primary", default=None
    )
