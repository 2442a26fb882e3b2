"""What a meeting has decided, as text for a chat that cannot carry the minutes."""

from markupsafe import Markup

from handlers.meetings.rollcall_view import get_meeting_day
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, join_paragraphs
from handlers.voting.papers.attendance import describe_write_up
from handlers.voting.papers.resolution import introduce_prior_vote
from handlers.voting.wording.result_sentence import state_result
from handlers.voting.wording.results_words import format_result_title
from models.voting.queries.outcome.minutes import Minutes

_PAGE_LENGTH = 1600
"""Characters, so that a page fits one message in Zalo."""


def offer_decisions(meeting_id: int, t: Translator) -> Button:
    """Return the button to a meeting's decisions."""
    return button(t("Read the meeting's decisions"), "rollcall.decisions", meeting_id)


def render_decisions(minutes: Minutes, page: int, t: Translator) -> Screen:
    """Give the attendance, each vote's result as it stands, and the written conclusion."""
    roll = minutes.roll
    decisions = [
        join_lines(format_result_title(result, t), state_result(result, t))
        for result in (*minutes.earlier_votes, *minutes.results)
    ]
    if not decisions:
        decisions.append(t("Nothing was put to the vote."))
    decisions += [
        join_lines(introduce_prior_vote(result, t), state_result(result, t))
        for result in minutes.prior_votes
    ]
    if minutes.tasks:
        decisions.append(t("Agreed tasks: %(text)s", text=minutes.tasks))
    if minutes.conclusion:
        decisions.append(t("The chair's conclusion: %(text)s", text=minutes.conclusion))
    listed = select_page(_fill_pages(decisions), page, 1, "rollcall.decisions", roll.meeting_id)

    attendance = t(
        "%(day)s; %(present)s/%(all)s units attended.",
        day=t.date(get_meeting_day(roll)),
        present=len(roll.attended),
        all=len(roll.units),
    )
    body = join_paragraphs(
        join_lines(attendance, minutes.write_up and describe_write_up(minutes.write_up, t)),
        not roll.closed_at and t("The meeting is not closed yet."),
        *listed.rows,
    )
    layout = Layout(t("Decisions: %(title)s", title=roll.title), body=body)
    download = button(t("Get the minutes"), "rollcall.minutes", roll.meeting_id)
    return compose(layout, (*listed.turning, (download,), make_home_row(t)), route=listed.route)


def _fill_pages(paragraphs: list[Markup]) -> list[Markup]:
    pages: list[Markup] = []
    for paragraph in paragraphs:
        if pages and len(pages[-1]) + len(paragraph) <= _PAGE_LENGTH:
            pages[-1] = join_paragraphs(pages[-1], paragraph)
        else:
            pages.append(paragraph)
    return pages
