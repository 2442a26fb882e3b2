"""What `handlers.voting` offered to scripts, and no longer uses itself."""

from datetime import datetime
from importlib import import_module

from markupsafe import Markup
from sqlmodel import Session

from handlers.documents.paper.letterhead import BLANK, Letterhead
from handlers.documents.paper_content import render_docx
from handlers.dossier.cluster_report import build_cluster_report_paper
from handlers.formatting import bold, small
from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.navigation import make_back_row
from handlers.people import second_office
from handlers.route import pack
from handlers.screen import Button, Screen, button, compose, join_lines
from handlers.turn import Turn
from handlers.voting.majority_words import (
    _count_needed_votes,
    _is_fixed_majority,
    format_share,
    say_no_quorum_needed,
)
from handlers.voting.outcome.results_letters_view import _announce_lot_result
from handlers.voting.outcome.results_view import describe_result
from handlers.voting.words import format_title, name_form_in_sentence
from models.dossier.queries.cluster_report import ClusterReport
from models.honours.queries.honours import votes_of_year, year_honours
from models.people.access import Actor, Right, may
from models.released.calls import list_proposable
from models.scoring.queries.score_table.scores import ScoreTable
from models.voting.queries.open_votes import VoteBoard
from models.voting.queries.results import Result
from models.voting.rules.motion import MotionTerms, QuorumOn
from models.voting.rules.tally import quorum_needed

PER_ROW = 5
LABEL = 36
DOTS = " ".join([BLANK] * 4)
FEW = 3


def format_result_line(result: Result, t: Translator) -> Markup:
    """Format a result as one line of a list."""
    return describe_result(result, t).to_text()


def describe_lot_result(result: Result, t: Translator) -> Markup:
    """Say which number was drawn and what the lot has decided."""
    return _announce_lot_result(result, t).to_text()


def render_cluster_report_docx(
    found: ClusterReport,
    head: Letterhead,
    table: ScoreTable | None,
    before: ScoreTable | None,
    t: Translator,
) -> bytes:
    """Return the report as a Word file."""
    return render_docx(build_cluster_report_paper(found, head, table, before, t), t)


def format_heading(state: VoteBoard, t: Translator) -> Markup:
    """Format the motion's title, its form of voting and its session."""
    progress = state.progress
    form = name_form_in_sentence(progress.form, t)
    return join_lines(
        bold(Markup("🗳 {}").format(format_title(progress.title, progress.round, t))),
        small(Markup("{} · {}").format(form, state.session_title)),
    )


def make_honour_proposals_button(turn: Turn, cluster_id: int, year: int) -> Button | None:
    """Return the button to the proposals if an honour has passed its vote and is not proposed."""
    if not may(turn.me, cluster_id, Right.RUN, year):
        return None
    key = (turn.session, cluster_id, year)
    passed = {subject for subject, vote in votes_of_year(*key).items() if vote.passed}
    if not any((unit_id, honour.code) in passed for unit_id, honour in list_proposable(*key)):
        return None
    honours = year_honours(turn.session, turn.me, cluster_id, year, turn.today)
    label = turn.t("🏅 Make the proposals (%(count)s)", count=len(honours.open))
    return button(label, "honours.making", cluster_id, year, style="primary")


def confirm_void(state: VoteBoard, why: str, t: Translator) -> Screen:
    """Read the reason back before the vote is cancelled."""
    motion_id = state.progress.motion_id
    layout = Layout(
        format_title(state.progress.title, state.progress.round, t),
        body=t("Reason: %(reason)s", reason=why),
        footnote=t("This cannot be undone: you would have to open a new vote."),
    )
    rows = (
        (button(t("Cancel the vote"), "voting.void", motion_id, style="danger"),),
        make_back_row(t, "voting.follow", motion_id),
    )
    route = pack("voting.voiding", motion_id)
    asks = pack("voting.why", motion_id)
    return compose(layout, rows, route=route, asks=asks, kept={"void": motion_id, "why": why})


def give_consent(session: Session, me: Actor | None, request_id: int, now: datetime) -> None:
    """Agree to a request, and make its change if nobody else has to."""
    import_module("handlers.routing_tables")  # a screen's request runs its handler again
    second_office.give_consent(session, me, request_id, now)


def describe_needed_votes(terms: MotionTerms, units: int, t: Translator) -> Markup:
    """Say how many votes the majority comes to, as far as that is known beforehand."""
    if not terms.thresholds or not units:
        return Markup("")
    votes = _count_needed_votes(terms, units)
    if _is_fixed_majority(terms):
        return t("at least %(votes)s of %(units)s votes are needed", votes=votes, units=units)
    return t(
        "at least %(votes)s of %(units)s votes are needed if all units vote",
        votes=votes,
        units=units,
    )


def describe_quorum(terms: MotionTerms, units: int, t: Translator) -> Markup:
    """Say how many units must be present, or must vote."""
    if terms.is_poll:
        return say_no_quorum_needed(t)
    params = {
        "share": format_share(*terms.quorum),
        "count": quorum_needed(terms.quorum, units),
        "units": units,
    }
    if terms.quorum_on is QuorumOn.PRESENCE:
        return t("Valid if %(share)s are present: %(count)s of %(units)s units", **params)
    return t("Valid if %(share)s vote: %(count)s of %(units)s units", **params)
