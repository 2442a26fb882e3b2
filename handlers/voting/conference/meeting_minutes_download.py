"""A meeting's minutes as files, or their decisions as text."""

from dataclasses import replace
from datetime import date
from functools import partial

from handlers.documents.file_names import build_file_name
from handlers.documents.paper_content import SUFFIXES, make_deferred_paper_file
from handlers.documents.stored_editions import in_cluster_language
from handlers.meetings import rollcall_view as view
from handlers.meetings.rollcall import load_roll_as_keeper
from handlers.scoring.score_table.ranking import find_agreed_table
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_question import offer_naming_chair
from handlers.voting.papers.later_corrections import find_closing_table
from handlers.voting.papers.meeting_decisions_view import render_decisions
from handlers.voting.papers.meeting_minutes_paper import build_minutes_paper as minutes_paper
from models.dossier.queries.dossier import (
    DossierState,
    list_sent_dossiers,
    load_dossier_state,
    read_details,
)
from models.dossier.queries.dossier_facts import list_differences
from models.dossier.rules.dossier import PaperKind
from models.meetings.queries.rollcall import Roll, load_roll_call
from models.meetings.tables import REVIEWED, MeetingKind
from models.scoring.queries.score_table.scores import ScoreTable
from models.voting.queries.outcome.minutes import Minutes, load_minutes
from models.voting.rules.conference import StepKind
from models.year.queries.half_years import HalfYear


@on.show("rollcall.minutes", needs="file")
def send_minutes(turn: Turn, meeting_id: int, with_annex: bool = False) -> Screen:
    """Send the minutes; in Zalo, which takes no files, their decisions as text."""
    if turn.by_zalo:
        return show_decisions(turn, meeting_id)

    state = load_readable_roll(turn, meeting_id)
    screen = offer_naming_chair(
        turn, view.render_attendance(state, 0, turn.now, turn.t), meeting_id
    )
    return screen.with_files(*_make_handouts(turn, state, with_annex=with_annex))


@on.show("rollcall.decisions")
def show_decisions(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """Show what a meeting has decided to whoever may read its minutes."""
    minutes = load_minutes(turn.session, load_readable_roll(turn, meeting_id), turn.now)
    return render_decisions(minutes, page, turn.t)


def load_readable_roll(turn: Turn, meeting_id: int) -> Roll:
    """Load a meeting for a reader of its minutes: their keepers, and all once it is closed."""
    state = load_roll_call(turn.session, turn.me, meeting_id, turn.today)
    return state if state.has_minutes else load_roll_as_keeper(turn, meeting_id)


def make_minutes_pdf(turn: Turn, state: Roll) -> File:
    """Return the minutes as they are handed out, as a PDF."""
    return next(file for file in _make_handouts(turn, state) if file.name.endswith(".pdf"))


def _make_handouts(turn: Turn, state: Roll, *, with_annex: bool = False) -> list[File]:
    table = _find_reviewed_table(turn, state)
    corrected_on, sent_on = _find_correction_dates(turn, state)
    return make_minutes_files(turn, state, table, corrected_on, sent_on, with_annex=with_annex)


def make_minutes_files(
    turn: Turn,
    state: Roll,
    table: ScoreTable | None,
    corrected_on: date | None,
    sent_on: date | None,
    *,
    with_annex: bool = False,
) -> list[File]:
    """Return the minutes with these agreed points as Word and PDF.

    With both dates they say that they correct the minutes that were sent.
    """
    turn = in_cluster_language(turn, state.cluster_id)
    minutes = load_minutes(turn.session, state, turn.now)
    if sent_on and view.get_meeting_day(state) <= sent_on:  # else these were never sent
        minutes = replace(minutes, corrected_on=corrected_on, sent_on=sent_on)
    if table and state.kind is MeetingKind.PREPARATORY:
        minutes, table = _drop_conference_decisions(turn, minutes, table)
    closing_table = find_closing_table(turn.session, minutes, table) if table else None
    paper = minutes_paper(
        minutes, turn.t, table, with_annex=with_annex, closing_table=closing_table
    )
    name = partial(
        build_file_name, "bien-ban", state.cluster_name, f"{view.get_meeting_day(state):%Y-%m-%d}"
    )
    return [make_deferred_paper_file(name(suffix), paper, turn.t, turn.now) for suffix in SUFFIXES]


def _drop_conference_decisions(
    turn: Turn, minutes: Minutes, table: ScoreTable
) -> tuple[Minutes, ScoreTable | None]:
    """Leave out the points or honours that a preparatory meeting has left to the conference."""
    roll = minutes.roll
    review = HalfYear(roll.cluster_id, roll.year, table.period.code)
    held = {step.kind for step in minutes.proceedings.steps}
    if StepKind.HONOURS in held or not read_details(turn.session, review, turn.now).preparatory_id:
        return minutes, table
    if StepKind.TABLE not in held:
        return minutes, None
    rows = tuple(replace(row, honour="", further_honours=()) for row in table.rows)
    return replace(minutes, proposal_changes=()), replace(table, rows=rows, run_offs=frozenset())


def find_minutes_sent_on(dossier: DossierState) -> date | None:
    """Return the date of the dossier that was sent last, if it enclosed a meeting's minutes."""
    has_minutes = any("_bien-ban_" in name for name in dossier.sent_files)
    return dossier.sent_editions[-1].dated if dossier.sent_editions and has_minutes else None


def _find_correction_dates(turn: Turn, state: Roll) -> tuple[date | None, date | None]:
    """Return when these minutes were corrected, and when the ones that they correct were sent."""
    if not list_sent_dossiers(turn.session, state.cluster_id, [state.year]):
        return None, None
    dossier = load_dossier_state(turn.session, turn.me, state.cluster_id, state.year, turn.now)
    sent_on = find_minutes_sent_on(dossier)
    editions = dossier.sent_editions
    if sent_on is None or state.meeting_id not in dossier.get_paper(PaperKind.MINUTES).refs:
        return None, None
    if list_differences(turn.session, state.cluster_id, state.year):
        return turn.today, sent_on
    return (sent_on, editions[-2].dated) if len(editions) > 1 else (None, None)


def _find_reviewed_table(turn: Turn, state: Roll) -> ScoreTable | None:
    """Return the score table that the meeting reviews, if it is agreed."""
    code = REVIEWED.get(state.kind)
    then = replace(turn, now=state.ended_by or turn.now)  # units keep the names of that day
    return find_agreed_table(then, state.cluster_id, state.year, code) if code else None
