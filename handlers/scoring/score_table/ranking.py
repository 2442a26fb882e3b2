"""The score table: reading it by unit and item, exporting it, and trying other points."""

from dataclasses import replace
from datetime import date
from functools import partial

from markupsafe import Markup

from handlers.documents.file_names import build_file_name, name_period_in_file
from handlers.documents.paper.letterhead import Letterhead, load_letterhead
from handlers.documents.paper_content import make_deferred_template_pdf
from handlers.documents.stored_editions import in_cluster_language
from handlers.people.representatives_view import offer_unit_correction
from handlers.scoring.buttons import set_button_role
from handlers.scoring.papers.score_paper import TEMPLATE, build_score_paper_data
from handlers.scoring.papers.score_picture import count_score_pictures, render_score_picture
from handlers.scoring.period_state import find_own_unit
from handlers.scoring.score_table import ranking_view as view
from handlers.scoring.score_table import unit_result_view
from handlers.scoring.score_table.doubtful_honours import warn_of_doubtful_honours
from handlers.scoring.score_table.pending_vote import (
    find_pending_vote,
)
from handlers.scoring.score_table.session_view import render_items
from handlers.scoring.score_table.stage_changes_view import list_next_steps
from handlers.scoring.score_table.tie_breaks import apply_run_offs
from handlers.scoring.score_workbook.book import build_score_workbook
from handlers.scoring.sheets.history_view import render_points_history
from handlers.scoring.wording.item_view import format_stated_answer
from handlers.scoring.wording.method_words import list_method_warnings
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.layout import Entry
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.screen import Button, File, Rows, Screen, button, split_into_rows
from handlers.toolkit.turn import Turn
from models.criteria.rules.items import parse_given_points
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.honours.queries.proposed import VotedHonours, load_voted_honours
from models.honours.rules.honour_plan import merge_honours
from models.people.access import Right, has_right, holds_right, may_in_review
from models.people.refusals import NotForYou
from models.scoring import access
from models.scoring.queries.period import find_period
from models.scoring.queries.score_table.agreed_day import find_table_day
from models.scoring.queries.score_table.ranking import (
    NOTHING_CHANGED,
    Changed,
    count_waiting_objections,
    load_score_table,
)
from models.scoring.queries.score_table.reopening import (
    find_waiting_reopening,
    list_awaited_confirmers,
    list_corrections,
)
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.queries.sheets.evidence import count_evidence
from models.scoring.queries.sheets.sheet import list_item_history, load_sheet_details
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.scoring.visibility import Reader, build_reader
from models.shared.refusals import UnknownButton
from models.voting.queries.conferences.scoring_session import (
    find_scoring_meeting,
    is_in_scoring_session,
    may_object,
    takes_objections_until_count,
)
from models.voting.queries.deciding.due_decisions import (
    Decision,
    is_decision_due,
    load_period_review,
)
from models.voting.queries.deciding.score_table_votes import find_approval, find_supporters
from models.year.queries.review_deadlines import load_schedule


def _build_table(
    turn: Turn,
    period: Period,
    changed: Changed = NOTHING_CHANGED,
    voted: VotedHonours | None = None,
    named_on: date | None = None,
) -> ScoreTable:
    """Build the table for offices and observers from the appraisal on, for members once open."""
    reader = build_reader(turn.session, turn.me, period, turn.today)
    sees_points = any(has_right(seat, Right.SEE_POINTS) for seat in reader.seats)
    if period.stage is Stage.SCORING or not (sees_points or period.stage.is_open):
        raise NotForYou
    day = named_on or find_table_day(turn.session, period, turn.today)
    state = load_score_table(turn.session, period, reader, turn.now, day, changed)
    if period.stage.is_open and not changed:
        state = replace(
            state,
            approval=find_approval(turn.session, period),
            takes_objections_until_count=takes_objections_until_count(
                turn.session, period, turn.now
            ),
        )
        if any(row.proxy for row in state.rows):
            state = replace(state, supporters=find_supporters(turn.session, period))
    if not state.ranked:
        rows = (replace(row, rank=None, tied=False, grade="", held_back=None) for row in state.rows)
        return replace(state, rows=tuple(rows))
    if not period.stage.is_fixed or period.code is not PeriodCode.YEAR_END:
        return state
    voted = voted or load_voted_honours(turn.session, period.cluster_id, period.year)
    return apply_run_offs(turn.session, _apply_votes(state, voted))


def read_table(turn: Turn, period: Period) -> ScoreTable:
    """Return a period's table as this person may read it. Raises NotForYou."""
    return _build_table(turn, period)


def find_agreed_table(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, voted: VotedHonours | None = None
) -> ScoreTable | None:
    """Return the table for papers that quote it, with the honours `voted`; None until agreed."""
    period = find_period(turn.session, cluster_id, year, code)
    if period is None or not period.stage.is_fixed:
        return None
    # A paper states what was proposed, never what the ranks would only suggest.
    voted = voted or replace(load_voted_honours(turn.session, cluster_id, year), complete=True)
    # Units bear today's names, as in the paper around the table.
    table = _build_table(turn, period, voted=voted, named_on=turn.today)
    if period.version == 1:
        return table
    return replace(table, corrections=list_corrections(turn.session, period.id))


def _apply_votes(state: ScoreTable, voted: VotedHonours) -> ScoreTable:
    """Let the votes, not the ranks, say who is proposed for each honour that was voted on."""
    honours = merge_honours(state.table.honours, voted.honours)
    if honours != state.table.honours:
        state = replace(state, table=replace(state.table, honours=honours))
    codes = [honour.code for honour in state.table.honours]
    settled = {code for code in codes if voted.complete or code in voted.proposed}

    def set_honours(row: TableRow) -> TableRow:
        won = [code for code in codes if row.unit_id in voted.proposed.get(code, ())]
        if won:
            tie_break = row.decided_by if won[0] == row.honour else ""
            return replace(row, honour=won[0], decided_by=tie_break, further_honours=tuple(won[1:]))
        return replace(row, honour="", decided_by="") if row.honour in settled else row

    rows = tuple(set_honours(row) for row in state.rows)
    return replace(
        state,
        rows=rows,
        are_honours_decided=all(row.honour in settled for row in rows if row.honour),
        undecided=tuple(
            code
            for code in codes
            if code in voted.tied or (code in state.undecided and code not in settled)
        ),
    )


@on.show("ranking.show")
def show_table(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """Show a period's score table, with the reader's next steps."""
    period = access.load_period(turn.session, turn.me, period_id)
    state = read_table(turn, period)
    t = turn.t
    is_head = leads_period(turn, period)
    pending = find_pending_vote(turn, period) if is_head else None
    steps = list_next_steps(state, turn.me, t, is_early=_is_early(turn, period), pending=pending)
    unit_id = find_own_unit(turn, period.cluster_id, period_id)
    own = _find_own_row(turn, state)
    if is_head and not pending and (vote := _offer_due_vote(turn, period, state)):
        steps = (*steps[:1], (vote,), *steps[1:])
    if own and not is_head:
        steps = (*steps, (button(t("Our result"), "ranking.own", period_id, style="primary"),))
    may_differ = period.code is PeriodCode.YEAR_END and period.stage.is_fixed and period.version > 1
    doubts = warn_of_doubtful_honours(turn, period) if may_differ else ()
    deviations = list_method_warnings(state, t) if is_head else ()
    warnings = (*_warn_of_own_request(turn, period), *doubts, *deviations)
    screen = view.render_table(state, page, steps, t, unit_id, warnings, is_head=is_head)
    return (
        screen.with_page(table=view.tabulate_scores(state, t, unit_id)) if turn.by_page else screen
    )


def _offer_due_vote(turn: Turn, period: Period, state: ScoreTable) -> Button | None:
    """Lead to the vote on the table or on its honours. A second vote has its own button."""
    review = load_period_review(turn.session, period, turn.now)
    labels = {
        Decision.TABLE: turn.t("Vote on the scores"),
        Decision.HONOURS: turn.t("Vote on the honours"),
    }
    for decision, label in labels.items():
        if not state.approval.needs_vote and is_decision_due(turn.session, review, decision):
            return button(label, "decide.show", *review.key, decision)
    return None


def _warn_of_own_request(turn: Turn, period: Period) -> tuple[Entry, ...]:
    """Say for whom the reader's request to change the table waits, as long as it does."""
    request = find_waiting_reopening(turn.session, period.id)
    t = turn.t
    if request is None or not request.sheet_id or request.by != turn.me.person_id:
        return ()
    words = t("The request is awaiting confirmation.")
    if units := list_awaited_confirmers(turn.session, period, request, turn.today):
        words = t(
            "The request is waiting for %(units)s to confirm it.", units=t(" or ").join(units)
        )
    return (Entry(words, warns=True),)


def _find_own_row(turn: Turn, state: ScoreTable) -> TableRow | None:
    """Return the row of the reader's unit, if it has points to show."""
    unit_id = find_own_unit(turn, state.period.cluster_id, state.period.period_id)
    rows = (row for row in state.rows if row.unit_id == unit_id and view.has_details(row, state))
    return next(rows, None)


@on.show("ranking.own")
def show_own_result(turn: Turn, period_id: int) -> Screen:
    """Show the result of the reader's unit; the whole table to a reader without one."""
    state = read_table(turn, access.load_period(turn.session, turn.me, period_id))
    row = _find_own_row(turn, state)
    return _render_unit(turn, state, row, 0) if row else show_table(turn, period_id)


def _is_early(turn: Turn, period: Period) -> bool:
    """Return whether units may still object, or a meeting has yet to agree or vote."""
    if period.stage not in (Stage.REVIEW, Stage.LOCKED):
        return False
    schedule = load_schedule(turn.session, period.cluster_id, period.year, period.code)
    if period.stage is Stage.REVIEW:
        is_open = period.review_due_at is not None and turn.now <= period.review_due_at
        return is_open or schedule.awaits_preparatory(turn.now)
    return schedule.conference_at is not None and turn.now < schedule.conference_at


def _load_unit(turn: Turn, sheet_id: int) -> tuple[ScoreTable, TableRow, Reader]:
    """Return the table of a sheet's period, that sheet's row, and the reader's rights."""
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    state = read_table(turn, opened.period)
    row = next(row for row in state.rows if row.sheet_id == opened.sheet.id)
    return state, row, reader


@on.show("ranking.unit")
def show_unit(turn: Turn, sheet_id: int, page: PageNumber) -> Screen:
    """Show one unit's result; to the head and in a scoring session, with all of its items."""
    state, row, _ = _load_unit(turn, sheet_id)
    period = turn.session.get_one(Period, state.period.period_id)
    t = turn.t
    is_head = leads_period(turn, period)
    may_correct = state.stage.is_open and is_head
    may_enter = may_correct or (is_head and state.period.of_periods)
    if not (
        row.submitted
        and (may_enter or is_in_scoring_session(turn.session, turn.me, period, turn.now))
    ):
        return _render_unit(turn, state, row, page)
    back = make_back_row(t, "ranking.show", period.id, 0)
    if may_correct and (meeting := find_scoring_meeting(turn.session, period, turn.now)):
        back = make_back_row(t, "chair.show", meeting.id)
    ways = (*set_button_role("menu", _list_unit_actions(turn, state, row)), back)
    evidence = {
        code: counts.pieces for code, counts in count_evidence(turn.session, sheet_id).items()
    }
    shown = None if turn.by_page else page
    return render_items(
        state, row, {} if row.proxy else evidence, shown, ways, t, may_correct=may_correct
    )


def _list_unit_actions(turn: Turn, state: ScoreTable, row: TableRow) -> Rows:
    cluster_id = state.period.cluster_id
    if not may_in_review(turn.me, state.period, Right.RUN):
        return ()
    actions = []
    if not state.stage.is_fixed:
        actions.append(button(turn.t("⛔ Eligibility"), "agreeing.grounds", row.sheet_id))
    if holds_right(turn.me, cluster_id, Right.RESPELL):
        actions.append(offer_unit_correction(cluster_id, row.unit_id, turn.t))
    return split_into_rows(actions, 1)


def _render_unit(turn: Turn, state: ScoreTable, row: TableRow, page: int) -> Screen:
    is_own = row.unit_id == find_own_unit(turn, state.period.cluster_id, state.period.period_id)
    return unit_result_view.render_unit(
        state,
        row,
        page,
        _list_unit_actions(turn, state, row),
        turn.t,
        is_own=is_own,
        may_object=is_own and _may_object(turn, state),
        earlier=_read_earlier_tables(turn, state) if is_own else (),
    )


def leads_period(turn: Turn, period: Period) -> bool:
    """Tell whether the reader is the head of a period's year."""
    return may_in_review(turn.me, period, Right.RUN)


def _may_object(turn: Turn, state: ScoreTable) -> bool:
    period = turn.session.get_one(Period, state.period.period_id)
    return may_object(turn.session, turn.me, period, turn.now)


def _read_earlier_tables(turn: Turn, state: ScoreTable) -> list[ScoreTable]:
    """Return, for a year-end review, the agreed tables of its mid-year and of the year before."""
    if state.period.code != PeriodCode.YEAR_END:
        return []
    cluster_id = state.period.cluster_id
    year = state.period.year
    periods = (
        find_period(turn.session, cluster_id, year, PeriodCode.MID_YEAR),
        find_period(turn.session, cluster_id, year - 1, PeriodCode.YEAR_END),
    )
    return [read_table(turn, period) for period in periods if period and period.stage.is_fixed]


@on.show("ranking.items")
def list_other_items(turn: Turn, sheet_id: int, page: PageNumber = 0) -> Screen:
    """List a unit's items that count as it scored them."""
    state, row, _ = _load_unit(turn, sheet_id)
    return unit_result_view.render_other_items(state, row, page, turn.t)


def get_numbered_item(state: ScoreTable, row: TableRow, number: int) -> Item:
    """Return a unit's item, counted from 1. Raises UnknownButton."""
    items = state.get_table(row).items
    if not 0 < number <= len(items):
        raise UnknownButton
    return items[number - 1]


@on.show("ranking.item")
def show_item(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show one item of a unit: its answer, its layers of points and what can be done."""
    state, row, reader = _load_unit(turn, sheet_id)
    item = get_numbered_item(state, row, number)
    actions = _list_item_actions(turn, state, sheet_id, number, reader)
    declared = _format_answer(turn, sheet_id, item, reader)
    waiting = count_waiting_objections(turn.session, sheet_id, item.code) if actions else 0
    return unit_result_view.render_item(
        state, row, item, number, declared, waiting, actions, turn.t
    )


def _format_answer(turn: Turn, sheet_id: int, item: Item, reader: Reader) -> Markup:
    """Format the unit's own answer; empty if the reader may not see it."""
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    if not reader.sees(opened.sheet, Layer.SELF):
        return Markup("")
    return format_stated_answer(
        load_sheet_details(turn.session, opened, turn.now).items[item.code], turn.t
    )


def _list_item_actions(
    turn: Turn, state: ScoreTable, sheet_id: int, number: int, reader: Reader
) -> Rows:
    """Offer what the reader may do: object, record points, try points, see evidence and history."""
    t = turn.t
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    rows: list[tuple[Button, ...]] = []
    if _may_object(turn, state):
        rows.append(
            (button(t("💬 Object"), "objections.object", sheet_id, number, style="primary"),)
        )
    may_review = state.stage is Stage.REVIEW and reader.may_appraise(opened.sheet)
    if may_review or (state.stage.is_open and leads_period(turn, opened.period)):
        rows.append((button(t("✏️ Correct the points"), "agreeing.correct", sheet_id, number),))
    if state.stage is Stage.APPRAISAL and reader.may_appraise(opened.sheet):
        label = t("Appraise this item")
        rows.append((button(label, "appraisal.item", sheet_id, number, style="primary"),))
    if any(has_right(seat, Right.RUN) for seat in reader.seats) and state.ranked:
        rows.append((button(t("🔮 What if?"), "ranking.imagine", sheet_id, number),))
    to_evidence = button(t("📎 Evidence"), "evidence.of", sheet_id, number)
    to_history = button(t("🕘 History"), "ranking.history", sheet_id, number)
    rows.append((to_evidence, to_history) if reader.sees_evidence(opened.sheet) else (to_history,))
    return tuple(rows)


@on.show("ranking.history")
def show_history(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show every change of an item's numbers, in the layers that the reader may see."""
    state, row, reader = _load_unit(turn, sheet_id)
    item = get_numbered_item(state, row, number)
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    layers = frozenset(layer for layer in Layer if reader.sees(opened.sheet, layer))
    if opened.entry:  # the unit's own changes are those of a draft that it never handed in
        layers -= {Layer.SELF}
    sees_raters = reader.may_appraise(opened.sheet)  # nobody else ever learns who scored whom
    changes = list_item_history(turn.session, sheet_id, item.code, layers, raters=sees_raters)
    return render_points_history(row.name, sheet_id, number, item, changes, turn.t)


# -- pictures and files ---------------------------------------------------------------------------


def _name_file(turn: Turn, state: ScoreTable, suffix: str, page_mark: str = "") -> str:
    """Return the name of a file of the table; `page_mark` tells several pictures apart."""
    period = name_period_in_file(state.period, turn.t.year_kind) + page_mark
    return build_file_name("bang-tong-hop-diem", state.period.cluster_name, period, suffix)


@on.show("ranking.picture", needs="file")
def export_pictures(turn: Turn, period_id: int) -> Screen:
    """Send the table as a picture for phones; a long one as several."""
    state = read_table(turn, access.load_period(turn.session, turn.me, period_id))
    files = [
        File(
            _name_file(turn, state, "png", f"-{page + 1}"),
            make=partial(render_score_picture, state, turn.t, turn.now, page),
            kind="photo",
        )
        for page in range(count_score_pictures(state))
    ]
    return show_table(turn, period_id).with_files(*files)


@on.show("ranking.pdf", needs="file")
def export_pdf(turn: Turn, period_id: int) -> Screen:
    """Send the table for printing: a summary, and an annex for each part."""
    period = access.load_period(turn.session, turn.me, period_id)
    state = read_table(turn, period)
    day = find_table_day(turn.session, period, turn.today)
    head = load_letterhead(turn.session, period.cluster_id, day, year=period.year)
    return show_table(turn, period_id).with_files(make_table_file(turn, state, head))


def make_table_file(turn: Turn, state: ScoreTable, head: Letterhead) -> File:
    """Return the table as a PDF under that letterhead."""
    turn = in_cluster_language(turn, state.period.cluster_id)
    data = build_score_paper_data(state, turn.t, turn.now, head)
    return make_deferred_template_pdf(_name_file(turn, state, "pdf"), TEMPLATE, data, turn.now)


@on.show("ranking.excel", needs="file")
def export_workbook(turn: Turn, period_id: int) -> Screen:
    """Send the table as an Excel workbook with its formulas."""
    state = read_table(turn, access.load_period(turn.session, turn.me, period_id))
    make = partial(build_score_workbook, state, turn.t, turn.now)
    return show_table(turn, period_id).with_files(File(_name_file(turn, state, "xlsx"), make=make))


# -- what if --------------------------------------------------------------------------------------


def _load_trial_item(turn: Turn, sheet_id: int, number: int) -> tuple[ScoreTable, TableRow, Item]:
    """Return the table, row and item; only to the head, and only once units are ranked."""
    state, row, reader = _load_unit(turn, sheet_id)
    if not any(has_right(seat, Right.RUN) for seat in reader.seats) or not state.ranked:
        raise NotForYou
    return state, row, get_numbered_item(state, row, number)


@on.show("ranking.imagine")
def ask_what_if(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask the head for trial points for an item."""
    _, row, item = _load_trial_item(turn, sheet_id, number)
    return unit_result_view.ask_what_if(row, item, number, turn.t)


@on.text("ranking.imagined", kind=OwnValue())
def show_what_if(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show what the typed points would change in the table; nothing is saved."""
    state, row, item = _load_trial_item(turn, sheet_id, number)
    points = parse_given_points(item, turn.text)
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    trial = _build_table(turn, opened.period, {(sheet_id, item.code): points})
    premise = turn.t(
        "%(unit)s has %(points)s points for %(code)s",
        unit=row.short_name,
        points=turn.t.points(points),
        code=item.label,
    )
    return unit_result_view.render_what_if(state, trial, row, number, premise, turn.t)
