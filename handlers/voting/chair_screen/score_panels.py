"""The panels of the score table: from missing sheets to the approved, locked table."""

from collections.abc import Sequence
from dataclasses import replace

from handlers.scoring.layouts import join_with_dots
from handlers.scoring.score_table.correcting import weigh_proposal
from handlers.scoring.score_table.correcting_view import (
    format_points,
    list_moves,
    name_approval,
    name_change,
    offer_retraction,
)
from handlers.scoring.score_table.objections_view import list_decisions
from handlers.scoring.score_table.session_view import (
    describe_unit_state,
    list_change_lines,
    name_ranked_unit,
    tabulate_parts,
)
from handlers.scoring.score_table.stage_changes import load_scores
from handlers.scoring.wording.missing_sheets import describe_missing_sheets
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.layout import Details, Entry, Figure, Layout, ProgressBar, Status, warn
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, button, join_lines, shorten_names, to_plain_text
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.chair_screen.vote_panels import offer_rules
from handlers.voting.chair_screen.voting_method import offer_voting_methods
from handlers.voting.chair_screen.waiting_panel import render_waiting_panel
from handlers.voting.due_decisions.table_view import explain_presenting
from models.people.access import Right, list_own_unit_ids
from models.scoring.queries.progress_board import load_board
from models.scoring.queries.score_table.changes import ListedChange, map_earlier_points
from models.scoring.queries.score_table.ranking import Objection, load_objections
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.refusals import UnknownButton
from models.voting.queries.conferences.hall_screen import read_open_table
from models.voting.queries.conferences.scoring_session import (
    list_meeting_changes,
)
from models.voting.queries.deciding.decision_obstacles import Obstacle
from models.voting.queries.deciding.score_table_votes import find_unsettled_vote
from models.voting.tables import MotionState

_UNITS_IN_CHAT = 10
_OBJECTION_SHOWN = 200


def get_period(context: StepContext) -> Period:
    """Return the period that the meeting reviews; UnknownButton if it has none."""
    if context.conference.period is None:
        raise UnknownButton
    return context.conference.period


def render_scores_panel(context: StepContext) -> Panel:
    """Draw the table's step, whichever stage the period is at."""
    turn = context.turn
    t = context.turn.t
    period = get_period(context)
    if not period.stage.is_open:
        return _render_unfinished(context, period)
    table_link = button(t("The whole table"), "ranking.show", period.id)
    table = load_scores(context.turn, period)
    changes = list_meeting_changes(turn.session, context.conference.meeting)
    count = t.n(
        "%(count)s change will be minuted",
        "%(count)s changes will be minuted",
        len(changes),
    )
    layout = Layout(
        context.title,
        footnote=_explain_changing(context, table),
        body=_name_unscored(context, period),
        entries=_list_units(context, table, changes),
        details=Details(count, list_change_lines(changes, t)) if changes else None,
    )
    if context.obstacle is Obstacle.REQUEST:
        layout = replace(layout, body=t("The request is awaiting confirmation."))
        look = button(t("See the request"), "agreeing.second", period.id)
        panel = Panel(layout, look, (table_link,))
    elif context.obstacle is Obstacle.OBJECTIONS:
        objections = load_objections(turn.session, period.id, turn.today)
        waiting = [objection for objection in objections if objection.waits]
        panel = _render_objections(context, waiting, layout, table_link)
    else:
        panel = _render_decision(context, period, layout, table_link)
    panel = replace(panel, links=(_offer_last_retraction(context, table, changes), *panel.links))
    if not turn.by_page:
        return panel
    own = list_own_unit_ids(turn.me, period.cluster_id)
    points = map_earlier_points(changes)
    before = read_open_table(turn.session, context.conference, turn.now, points) if points else None
    return replace(panel, table=tabulate_parts(table, changes, t, own, before))


def _offer_last_retraction(
    context: StepContext, table: ScoreTable, changes: Sequence[ListedChange]
) -> Button | None:
    """Offer the chair to take back the meeting's last change, if she could have made it alone."""
    may_change = context.may(Right.RUN) and not context.conference.meeting.closed_at
    if not (changes and changes[-1].is_retractable and may_change and table.stage is Stage.REVIEW):
        return None
    last = changes[-1]
    codes = [code for row in table.rows if row.sheet_id == last.sheet_id for code in row.items]
    if last.code not in codes:  # a sheet of totals has replaced its items
        return None
    return offer_retraction(last, codes.index(last.code) + 1, context.turn.t)


def _explain_changing(context: StepContext, table: ScoreTable) -> str:
    if not (context.may(Right.RUN) and table.stage is Stage.REVIEW):
        return ""

    t = context.turn.t
    examples = (
        t(
            "To change points, write something like: %(unit)s item %(code)s to %(points)s because "
            "…",
            unit=row.listed_name,
            code=table.table.get_label(code),
            points=t.points(item.final - 1),
        )
        for row in reversed(table.rows)
        for code, item in row.items.items()
        if item.final is not None and item.final >= 1
    )
    return next(examples, "")


def _list_units(
    context: StepContext, table: ScoreTable, changes: Sequence[ListedChange]
) -> tuple[Entry, ...]:
    """List the scored units, each leading to its items; in a chat, the first and the reader's."""
    turn = context.turn
    t = context.turn.t
    own = list_own_unit_ids(turn.me, table.period.cluster_id)
    rows = list(enumerate((row for row in table.rows if row.submitted), 1))
    # In Zalo a line is chosen by a number of its own, so shared ranks are spelt out beside it.
    has_ties = table.ranked and any(row.rank != place for place, row in rows)
    numbers_lines = has_ties and turn.by_zalo
    entries = tuple(
        Entry(
            f"{place}. {row.listed_name}" if numbers_lines else name_ranked_unit(table, row),
            format_points(row.final, t),
            note=join_with_dots(
                numbers_lines and bool(row.rank) and t("rank %(rank)s", rank=row.rank),
                describe_unit_state(row, changes, t),
            ),
            to=pack("ranking.unit", row.sheet_id, 0),
            mine=row.unit_id in own,
        )
        for place, row in rows
    )
    shown = tuple(
        entry for place, entry in enumerate(entries) if place < _UNITS_IN_CHAT or entry.mine
    )
    if turn.by_page or shown == entries:
        return entries
    return *shown, Entry(t("… and %(count)s more units", count=len(entries) - len(shown)))


def _render_objections(
    context: StepContext, waiting: Sequence[Objection], layout: Layout, table_link: Button
) -> Panel:
    """Put the oldest objection above the units; one that proposes points is decided right here."""
    turn = context.turn
    t = context.turn.t
    first = waiting[0]
    label = t.n("Answer %(count)s objection", "Answer %(count)s objections", len(waiting))
    to_all = button(label, "objections.objections", first.period_id)
    change = weigh_proposal(turn, first) if context.may(Right.RUN) else None
    title = join_with_dots(
        t("Objection from %(unit)s", unit=first.by_unit),
        not first.is_about_own_points and t("About the points of %(unit)s", unit=first.unit),
        name_change(first.label, change.item, *change.points, t)
        if change
        else cite_item(first.label, t),
    )
    effects = [*list_moves(change, t, others=1), name_approval(change, t)] if change else []
    note = join_lines(
        f"“{to_plain_text(first.said, _OBJECTION_SHOWN)}”",
        join_with_dots(*(replace(effect, warns=False).to_text() for effect in effects if effect)),
    )
    row = warn(title, "", pack("objections.objection", first.exchange_id), note)
    layout = replace(layout, footnote="", entries=(row, *layout.entries))
    if change is None:
        return Panel(layout, to_all, (table_link,))
    is_own = change.pair_rows()[0][0].unit_id in list_own_unit_ids(
        turn.me, context.conference.cluster.id
    )
    main, *others = list_decisions(first, change, t, may_decline=not is_own)
    # The page pins the main button's row, so all three stay in sight above a long list.
    rows = ((main, *others),) if turn.by_page else ((main,), tuple(others))
    return Panel(layout, links=(to_all if len(waiting) > 1 else None, table_link), rows=rows)


def _render_decision(
    context: StepContext, period: Period, layout: Layout, table_link: Button
) -> Panel:
    t = context.turn.t
    is_open = not period.stage.is_fixed
    is_unasked = is_open and find_unsettled_vote(context.turn.session, period) is None
    may_lock = is_unasked and context.may(Right.MANAGE)
    needs_vote = context.next_votes.can_open and not context.conference.waives_approval
    if (may_lock and not needs_vote) or context.obstacle is Obstacle.LOCK:
        effect = t("Locking closes objections. No score can change after that.")
        layout = replace(layout, footnote=join_lines(layout.footnote, effect))
        return Panel(layout, context.offer_act(t("Lock the scores"), "chair.lock"), (table_link,))
    if not context.next_votes.can_open:
        return Panel(layout, None, (table_link,))
    label = t("Open the vote on the scores")
    links = [table_link, offer_rules(context)]
    if any(
        motion.state is MotionState.CLOSED and motion.subject.get("version") == period.version
        for motion in context.step.motions
    ):
        label = t("Open the vote again")
        layout = replace(layout, status=Status(t("Not approved yet"), "bad"))
    elif may_lock:
        links.append(context.offer_act(t("Lock without a vote"), "chair.lock"))
    if is_open:
        effect = t("Once approved, the scores are locked.")
        layout = replace(layout, footnote=join_lines(layout.footnote, effect))
    return Panel(
        layout, context.offer_act(label, "chair.open"), tuple(links), offer_voting_methods(context)
    )


def _render_unfinished(context: StepContext, period: Period) -> Panel:
    turn = context.turn
    t = context.turn.t
    sheets = load_board(turn.session, period, turn.me, turn.now, turn.today)
    total = len(sheets.rows)
    done = len(sheets.rows) - len(sheets.owing)
    layout = Layout(
        context.title,
        figure=Figure(str(done), t("/%(all)s units have scores", all=total)),
        progress=ProgressBar(done, total),
        body=describe_missing_sheets(sheets, t),
    )
    if context.obstacle:
        panel = render_waiting_panel(context, layout)
    else:
        panel = _render_presenting(context, period, layout)
    if not any(row.may_enter for row in sheets.owing):
        return panel

    # In the hall, the missing sheets are usually at hand on paper.
    enter = button(t("Enter the missing scores"), "proxy.units", period.id)
    others = (link for link in (panel.action, *panel.links) if link and link.to != enter.to)
    return replace(panel, action=enter, links=tuple(others))


def _render_presenting(context: StepContext, period: Period, layout: Layout) -> Panel:
    turn = context.turn
    t = turn.t
    if period.stage is Stage.SCORING:
        return Panel(layout, context.offer(t("End self-scoring"), "agreeing.close", period.id))

    effects = explain_presenting(turn, period, load_scores(turn, period))
    return Panel(
        replace(layout, body="", footnote=effects),
        context.offer_act(t("Present the scores"), "chair.present"),
        (button(t("Appraisal"), "appraisal.show", period.id),),
    )


def _name_unscored(context: StepContext, period: Period) -> str:
    turn = context.turn
    t = context.turn.t
    owing = load_board(turn.session, period, turn.me, turn.now, turn.today).owing
    names = t.joined(shorten_names([row.short_name for row in owing]))
    return t("No scores, so no rank: %(units)s", units=names) if owing else ""
