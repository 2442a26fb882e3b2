"""Text versions of the year's layouts. Released scripts may import them; no screen uses them."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.screen import join_lines
from handlers.words import bold
from handlers.year.announcement_view import lay_out_announcement
from handlers.year.consultation.commenting_view import add_progress, list_verdicts
from handlers.year.consultation.words import name_article
from handlers.year.meetings.meeting_letters_view import (
    fold_programme,
    lay_out_invitation,
    list_answer_entries,
    list_time_and_place,
)
from handlers.year.movement_view import lay_out_launch, lay_out_movement
from handlers.year.pledges.registration_view import list_honours, list_targets
from models.year.queries.announcement import Announced, Reached
from models.year.queries.consultation import ConsultationState
from models.year.queries.meeting import Invited, MeetingState
from models.year.queries.movement import MovementState
from models.year.rules.agreement import Content
from models.year.rules.consultation import Article
from models.year.rules.movement import Plan
from models.year.tables import Reply


def format_intended_honours(titles: tuple[str, ...], t: Translator) -> Markup:
    """List the titles that a unit aims at; empty if there are none."""
    return Layout("", entries=list_honours(titles, t)).to_text()


def format_targets(targets: Sequence[Content], first: int, t: Translator) -> Markup:
    """List some of a unit's targets, numbered from `first`."""
    return Layout("", entries=list_targets(targets, first, t)).to_text()


def format_time_and_place(state: MeetingState, t: Translator) -> Markup:
    """Format the lines with the meeting's time and place."""
    return join_lines(*(entry.to_text() for entry in list_time_and_place(state, t)))


def format_programme_excerpt(state: MeetingState, t: Translator) -> Markup:
    """Format the start of the programme under a heading; empty if there is no programme."""
    details = fold_programme(state, t)
    return join_lines(bold(details.label), details.text) if details else Markup()


def choose_reply_icon(one: Invited) -> str:
    """Return the icon that precedes a unit in a list of answers."""
    if one.reply is None:
        return "⬜"
    if not one.to_this_time:
        return "⚠️"
    return {Reply.COMES: "✅", Reply.SUBSTITUTE: "👤", Reply.EXCUSED: "➖"}[one.reply]


def format_full_answer(one: Invited, t: Translator) -> Markup:
    """Format a unit's answer with its reason, authorisation, author and time."""
    return join_lines(*(entry.to_text() for entry in list_answer_entries(one, t)))


def format_invitation(state: MeetingState, unit_name: str | Markup, t: Translator) -> Markup:
    """Format the text of the invitation to one unit."""
    return lay_out_invitation(state, unit_name, t).to_text()


def format_movement_details(
    found: MovementState | Plan, cluster_name: str, t: Translator
) -> Markup:
    """Format a movement's name, theme, goal and dates."""
    return lay_out_movement(found, cluster_name, t).to_text()


def format_launch_text(found: MovementState | Plan, cluster_name: str, t: Translator) -> Markup:
    """Format the message that everybody gets when a movement is launched."""
    return lay_out_launch(found, cluster_name, t).to_text()


def abbreviate_article_label(each: Article, t: Translator) -> Markup:
    """Return a label that fits one of three buttons in a row: “Tiêu chí I.2.1” is “I.2.1”."""
    number = each.label.removeprefix("Tiêu chí ")
    return Markup("{}").format(number) if number else name_article(each, t)


def describe_status(found: ConsultationState, now: datetime, t: Translator) -> Markup:
    """Say how many units have responded and until when they can, or when it ended."""
    return add_progress(Layout(""), found, now, t).to_text()


def summarize_verdicts(found: ConsultationState, t: Translator) -> Markup:
    """Say how many comments there are, and how many got each answer."""
    return Layout("", entries=list_verdicts(found, t)).to_text()


def format_announcement(found: Announced, t: Translator) -> Markup:
    """Format an announcement as every reader gets it: cluster, sender, text and file."""
    return format_with_text(found, found.said, t)


def format_with_text(found: Announced, said: str, t: Translator) -> Markup:
    """Format an announcement with `said` as its text; a withdrawn one shows only the reason."""
    return lay_out_announcement(
        replace(found, said=said) if found.withdrawn_at is None else found, t
    ).to_text()


MARKS = {
    Reached.CONFIRMED: "✅",
    Reached.DELIVERED: "📨",
    Reached.WAITING: "⏳",
    Reached.FAILED: "🔴",
    Reached.NOT_JOINED: "⚪",
    Reached.JOINED_SINCE: "⚪",
}
