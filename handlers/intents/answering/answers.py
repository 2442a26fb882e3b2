"""Answer the usual questions in a sentence, with one button to the screen that says more."""

from collections.abc import Callable, Sequence

from markupsafe import Markup, escape

from handlers.home.overview import describe_next_calendar_step
from handlers.home.reader_facts import Situation
from handlers.intents.answering.appraisal_answers import (
    tell_appraised_points,
    tell_explanation_deadline,
    tell_left_to_appraise,
    tell_own_objections,
    tell_replies,
)
from handlers.intents.answering.cluster_answers import (
    MAX_NAMED,
    Answer,
    join_first_names,
    tell_contacts,
    tell_meeting,
    tell_of_stand_in,
    tell_offices,
    tell_turnout,
)
from handlers.intents.answering.stage_answers import (
    name_missing_units,
    tell_when_appraisal_begins,
    tell_when_sheet_can_change,
)
from handlers.intents.commands.command import Verb, format_when, name_units
from handlers.intents.facts import Facts
from handlers.intents.parsing.periods import split_period_key
from handlers.intents.reply_view import render_reply
from handlers.reminders.duty_view import (
    format_duty_deadline,
    make_duty_button,
    name_duty,
)
from handlers.scoring.score_table.ranking import read_table
from handlers.toolkit import on
from handlers.toolkit.formatting import describe_time_left, period_name, period_of, small
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, join_lines
from handlers.toolkit.turn import Turn
from models.scoring.access import load_period
from models.scoring.queries.progress_board import BoardStatus, UnitRow
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.queries.sheet_deadlines import compute_late_limit
from models.scoring.queries.sheets.sheet import SheetStatus, load_own_sheet_details
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode, SheetState
from models.shared.refusals import UnknownButton
from models.voting.queries.conferences.scoring_session import takes_objections_until_count
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import STEP_OF
from models.year.rules.review_deadlines import Milestone


def _tell_deadline(facts: Facts) -> Answer:
    t = facts.turn.t
    now = facts.turn.now
    status = facts.status
    period = facts.latest
    if period is None or not (period.stage is Stage.SCORING or (status and status.editable)):
        return _tell_next_due(facts)
    if facts.named_units:
        return _tell_extensions(facts)
    due_at = status.due_at if status else period.due_at
    sentence = t(
        "The sheet is due at <b>%(time)s %(day)s</b> (%(left)s).",
        time=t.time(due_at),
        day=t.day(due_at, now),
        left=describe_time_left(due_at, now, t),
    )
    if status is None:
        return sentence, button(t("Progress board"), "board.show", period.id)
    return join_lines(sentence, _describe_sheet(status, t)), _make_sheet_button(status, t)


def _tell_extensions(facts: Facts) -> Answer:
    """Name the units that have a later deadline, or wait for one."""
    t = facts.turn.t
    if facts.board is None:
        return _say_no_scoring(facts)
    rows = [row for row in facts.rows if row.unit_id in (facts.named_units or (row.unit_id,))]
    lines = [
        t("%(unit)s has asked for more time, and is waiting for a reply.", unit=row.short_name)
        if row.asks_time
        else t(
            "%(unit)s: due at <b>%(when)s</b>.",
            unit=row.short_name,
            when=format_when(facts, due_at),
        )
        for row in rows
        if (due_at := row.own_due_at or facts.board.period.due_at)
        and (row.asks_time or row.own_due_at or facts.named_units)
    ]
    link = button(t("Progress board"), "board.show", facts.period)
    sentence = join_lines(*lines) or t("No unit has a later deadline, or has asked for one.")
    if facts.subordinate and facts.running and facts.unsent and facts.may_ask_time:
        link = button(t("Ask for more time"), "ask.command", Verb.ASK_TIME)
        return join_lines(sentence, t("Your unit may ask for more time.")), link
    return sentence, link


def _tell_objection_deadline(facts: Facts) -> Answer:
    t = facts.turn.t
    period = facts.latest
    if facts.told and facts.sheet:
        return tell_explanation_deadline(facts, facts.sheet)
    if period is None or not period.stage.is_open or period.review_due_at is None:
        calendar = load_year_calendar(facts.session, facts.cluster, facts.year, facts.turn.now)
        coming = (
            x.deadlines
            for x in calendar.reviews.values()
            if x.get_planned(Milestone.OBJECTIONS, facts.turn.now)
        )
        lines = [
            Markup("{}: <b>{}</b>").format(stage.describe(t), t.moment(at))
            for stage, at in next(coming, {}).items()
            if stage in (Milestone.EXPLANATIONS, Milestone.OBJECTIONS)
        ]
        sentence = join_lines(*lines) or t(
            "The time for objections is set when the score table is opened; it is not yet."
        )
        return sentence, button(t("Calendar"), "calendar.show", facts.cluster)
    when = format_when(facts, period.review_due_at)
    sentence = t("Objections are taken until <b>%(when)s</b>.", when=when)
    if takes_objections_until_count(facts.session, period, facts.turn.now):
        sentence = t("Units can object until the votes are counted.")
    elif period.stage.is_fixed or period.review_due_at < facts.turn.now:
        sentence = t("The time for objections is over.")
    return sentence, button(t("Open the score table"), "ranking.show", period.id, 0)


def _tell_report_deadline(facts: Facts) -> Answer:
    turn = facts.turn
    t = facts.turn.t
    code = PeriodCode(facts.half)
    calendar = load_year_calendar(turn.session, facts.cluster, facts.year, turn.now)
    report = t(
        "The written report for %(period)s is due at <b>%(when)s</b>.",
        period=period_name(code, facts.year, t),
        when=format_when(facts, calendar.get_state(STEP_OF[code]).at),
    )
    # People also call the sheet a report.
    sheet = facts.look_up("scoring") and _tell_deadline(facts)[0]
    link = button(t("Open the report"), "report.year", facts.cluster, facts.year, code)
    return join_lines(report, sheet), link


def _tell_lateness(facts: Facts) -> Answer:
    """Add to the deadline until when a late sheet is accepted, and what it costs."""
    t = facts.turn.t
    status = facts.status
    period = facts.latest
    if period is None or period.stage.is_fixed:
        sentence = t("How late a sheet may be is set when self-scoring is opened.")
        return sentence, button(t("Calendar"), "calendar.show", facts.cluster)
    deadline, link = _tell_deadline(facts)
    if period.stage is not Stage.SCORING:
        return deadline, link
    due_at = status.due_at if status else period.due_at
    closes_at = compute_late_limit(due_at, period.grace_days, period.late_until)
    if closes_at <= due_at:
        return join_lines(deadline, t("A late sheet is accepted only if more time is given.")), link
    cost = t("No points are deducted for lateness.")
    if period.late_per_day and period.late_cap:
        cost = t(
            "Each day late costs %(points)s points, at most %(most)s.",
            points=t.points(period.late_per_day),
            most=t.points(period.late_cap),
        )
    accepted = t("A late sheet is accepted until %(when)s.", when=t.moment(closes_at))
    return join_lines(deadline, accepted, cost), link


def _tell_next_due(facts: Facts) -> Answer:
    """Say what else is due while no sheet is."""
    t = facts.turn.t
    closed = _say_no_scoring(facts)
    situation = Situation(facts.turn)
    if not situation.duties:
        return join_lines(closed[0], describe_next_calendar_step(situation)), closed[1]
    duty = min(situation.duties, key=lambda candidate: candidate.due_at)
    due = Markup("{}: {}").format(
        name_duty(duty, situation.names, t), format_duty_deadline(duty, situation.now, t)
    )
    return join_lines(closed[0], due), make_duty_button(duty, situation.names, t, first=True)


def _say_no_scoring(facts: Facts) -> Answer:
    t = facts.turn.t
    return t("Self-scoring is not open at the moment."), button(
        t("Calendar"), "calendar.show", facts.cluster
    )


def _describe_sheet(status: SheetStatus, t: Translator) -> Markup:
    if status.state == SheetState.SUBMITTED:
        return t("The unit has submitted its sheet.")
    if status.state == SheetState.RETURNED:
        return join_lines(
            t("The sheet was returned for correction, and has not been resubmitted yet."),
            status.returned_why and t("Reason: %(reason)s", reason=status.returned_why),
        )
    return t(
        "The unit has scored %(done)s of %(all)s items and has not submitted.",
        done=status.answered,
        all=status.countable,
    )


def _make_sheet_button(status: SheetStatus, t: Translator) -> Button:
    if not status.editable:
        return button(t("Open the sheet"), "sheet.show", status.sheet_id)
    if status.answered >= status.countable:
        return button(t("Check and submit"), "sheet.check", status.sheet_id)
    return button(t("Continue scoring"), "sheet.next", status.sheet_id)


def _tell_status(facts: Facts) -> Answer:
    if facts.named_units:
        return _tell_progress_of_units(facts)
    if facts.status is None:
        return _tell_late(facts)
    return _describe_sheet(facts.status, facts.turn.t), _make_sheet_button(
        facts.status, facts.turn.t
    )


def _tell_missing(facts: Facts) -> Answer:
    turn = facts.turn
    t = facts.turn.t
    status = facts.status
    if facts.named_units not in ((), (facts.unit,)):
        return _tell_progress_of_units(facts)
    if status is None or not status.editable:
        return _tell_status(facts) if status else _tell_next_due(facts)
    sheet = load_own_sheet_details(turn.session, turn.me, status.sheet_id, turn.now)
    missing = [sheet.items[code] for code in sheet.totals.missing]
    unproven = [entry.item.label for entry in sheet.items.values() if entry.unproven]
    codes = join_first_names([entry.item.label for entry in missing], t)
    progress = (
        t("Not scored yet (<b>%(count)s</b>): %(codes)s.", count=len(missing), codes=codes)
        if missing
        else _describe_sheet(status, t)
    )
    sentence = join_lines(
        progress,
        unproven and t("Evidence is missing for %(codes)s.", codes=join_first_names(unproven, t)),
    )
    if not missing:
        return sentence, _make_sheet_button(status, t)
    return sentence, button(t("Continue scoring"), "sheet.item", status.sheet_id, missing[0].number)


def _tell_of_evidence(facts: Facts) -> Answer:
    t = facts.turn.t
    status = facts.status
    first = facts.get_item(1)
    if status is None or first is None:
        return _say_no_scoring(facts)
    sentence = t(
        "Evidence belongs to an item. Type, for example, “evidence for item %(code)s”.",
        code=first.label,
    )
    if status.editable:
        sentence = join_lines(
            t("Send the photo or file here; I will ask for which item."), sentence
        )
    return sentence, button(t("Open the sheet"), "sheet.show", status.sheet_id)


def _tell_evidence_sent(facts: Facts) -> Answer:
    turn = facts.turn
    t = facts.turn.t
    status = facts.status
    if status is None:
        return _say_no_scoring(facts)
    items = load_own_sheet_details(turn.session, turn.me, status.sheet_id, turn.now).items.values()
    proven = [entry.item.label for entry in items if entry.proof.pieces]
    unproven = [entry.item.label for entry in items if entry.unproven]
    sent = (
        t("Evidence has been sent for %(codes)s.", codes=", ".join(proven))
        if proven
        else t("No evidence has been sent yet.")
    )
    sentence = join_lines(
        sent,
        unproven and t("Evidence is missing for %(codes)s.", codes=join_first_names(unproven, t)),
    )
    return sentence, button(t("Open the sheet"), "sheet.show", status.sheet_id)


def _tell_points(facts: Facts) -> Answer:
    t = facts.turn.t
    status = facts.status
    if facts.named_units not in ((), (facts.unit,)):
        return _tell_unit(facts)
    ranked = _describe_rank(facts, (facts.unit or 0,))
    if ranked and (facts.table == facts.period or status is None):
        return ranked
    if status is None:
        return _tell_late(facts)
    if facts.told:
        return tell_appraised_points(facts, status.sheet_id)
    sentence = t(
        "The unit has given itself <b>%(points)s</b> points (%(done)s/%(all)s items).",
        points=t.points(status.points),
        done=status.answered,
        all=status.countable,
    )
    later = ranked[0] if ranked else t("Ranks are known once the score table is open.")
    return join_lines(sentence, later), _make_sheet_button(status, t)


def _read_score_table(facts: Facts) -> ScoreTable | None:
    turn = facts.turn
    return (
        read_table(turn, load_period(turn.session, turn.me, facts.table)) if facts.table else None
    )


def _describe_rank(facts: Facts, unit_ids: Sequence[int]) -> Answer | None:
    """Say the points and ranks of units, from the table as this person may read it."""
    t = facts.turn.t
    table = _read_score_table(facts)
    if table is None:
        return None
    lines = [
        join_lines(
            t(
                "%(unit)s, %(period)s: <b>%(points)s</b> points.",
                unit=row.short_name,
                period=period_of(table.period, t),
                points=t.points(row.final),
            ),
            row.rank and t("Rank <b>%(rank)s</b> of %(all)s.", rank=row.rank, all=len(table.rows)),
        )
        if row.final is not None
        else t("%(unit)s has no points in the table yet.", unit=row.short_name)
        for row in table.rows
        if row.unit_id in unit_ids
    ]
    if all(row.final is None for row in table.rows if row.unit_id in unit_ids):
        return None
    provisional = not table.is_agreed and t("This is provisional: the table is not agreed yet.")
    link = button(t("Open the score table"), "ranking.show", facts.table, 0)
    return join_lines(*lines, provisional), link


def _tell_leaders(facts: Facts) -> Answer:
    """Name the first three units and the last."""
    t = facts.turn.t
    table = _read_score_table(facts)
    rows = [row for row in table.rows if row.final is not None] if table else []
    if table is None or not rows:
        sentence = t("Ranks are known once the score table is open.")
        return sentence, button(t("Calendar"), "calendar.show", facts.cluster)
    lines = [
        Markup("{}{}: <b>{}</b>").format(
            f"{row.rank}. " if row.rank else "", row.short_name, t.points(row.final)
        )
        for row in rows
        if row.final is not None
    ]
    sentence = join_lines(
        facts.table != facts.period and period_of(table.period, t),
        *(lines if len(lines) <= MAX_NAMED else (*lines[:3], "…", lines[-1])),
        not table.is_agreed and t("This is provisional: the table is not agreed yet."),
    )
    return sentence, button(t("Open the score table"), "ranking.show", facts.table, 0)


def _tell_late(facts: Facts) -> Answer:
    t = facts.turn.t
    progress = facts.board
    if progress is None:
        return _say_no_scoring(facts)
    if facts.named_units:
        return _tell_progress_of_units(facts)
    done = [row.short_name for row in progress.rows if progress.owing and row not in progress.owing]
    others = done and t("These units have submitted: %(names)s.", names=join_first_names(done, t))
    link = button(t("Progress board"), "board.show", facts.period)
    return join_lines(name_missing_units(facts), others), link


def _tell_unit(facts: Facts) -> Answer:
    ranked = _describe_rank(facts, facts.named_units)
    if ranked and facts.table == facts.period:
        return join_lines(ranked[0], _describe_self_score(facts)), ranked[1]
    sentence, link = _tell_progress_of_units(facts)
    return join_lines(sentence, ranked and ranked[0]), link


def _describe_self_score(facts: Facts) -> Markup | None:
    """Say what the one named unit has given itself, if the reader may see that."""
    t = facts.turn.t
    rows = [row for row in facts.rows if (row.unit_id,) == facts.named_units]
    if not rows or rows[0].points is None:
        return None
    return t("Self-scored: %(points)s points.", points=t.points(rows[0].points))


def _tell_progress_of_units(facts: Facts) -> Answer:
    t = facts.turn.t
    progress = facts.board
    if progress is None:
        return _say_no_scoring(facts)
    rows = [row for row in progress.rows if row.unit_id in facts.named_units]
    absent = tuple(set(facts.named_units) - {row.unit_id for row in rows})
    sentence = join_lines(
        *(_describe_progress(row, t) for row in rows),
        (absent or not rows)
        and t.n(
            "%(unit)s has no sheet in this period.",
            "%(unit)s have no sheets in this period.",
            len(absent),
            unit=name_units(facts, absent),
        ),
    )
    if len(rows) == 1 and progress.may_read and rows[0].points is not None:
        return sentence, button(rows[0].short_name, "board.unit", rows[0].sheet_id)
    return sentence, button(t("Progress board"), "board.show", facts.period)


def _describe_progress(row: UnitRow, t: Translator) -> Markup:
    submission = (
        t("%(unit)s <b>has submitted</b>.", unit=row.short_name)
        if row.standing is BoardStatus.SUBMITTED
        else t("%(unit)s <b>has not submitted</b>.", unit=row.short_name)
    )
    return join_lines(
        submission,
        row.standing is BoardStatus.UNDER_WAY
        and t("It has scored %(done)s/%(all)s items.", done=row.answered, all=row.countable),
        row.points is not None
        and t("Self-scored: %(points)s points.", points=t.points(row.points)),
    )


_QUESTIONS: dict[str, Callable[[Facts], Answer]] = {
    "deadline": _tell_deadline,
    "extensions": _tell_extensions,
    "objecting": _tell_objection_deadline,
    "reporting": _tell_report_deadline,
    "proven": _tell_evidence_sent,
    "leaders": _tell_leaders,
    "lateness": _tell_lateness,
    "status": _tell_status,
    "missing": _tell_missing,
    "evidence": _tell_of_evidence,
    "points": _tell_points,
    "late": _tell_late,
    "unit": _tell_unit,
    "appraising": tell_left_to_appraise,
    "unclosed": tell_when_appraisal_begins,
    "changeable": tell_when_sheet_can_change,
    "objected": tell_own_objections,
    "replied": tell_replies,
    "turnout": tell_turnout,
    "meeting": tell_meeting,
    "stand_in": tell_of_stand_in,
    "offices": tell_offices,
    "contacts": tell_contacts,
}


_TIMELESS = ("turnout", "meeting", "stand_in", "offices", "contacts", "reporting", "evidence")
"""The questions that are not about a scoring period."""
_OF_OWN_UNIT = ("deadline", "status", "missing", "points", "proven")


@on.show("ask.answer")
def answer_question(
    turn: Turn, question: str, unit_id: int = 0, period_key: str = "", *other_units: int
) -> Screen:
    """Answer a question about the cluster at hand or some of its units, in a period."""
    facts = Facts(turn)
    t = turn.t
    if question not in _QUESTIONS or not facts.cluster:
        raise UnknownButton
    facts.focus((unit_id, *other_units) if unit_id else (), period_key)
    if period_key and facts.latest is None and question not in _TIMELESS:
        sentence, link = _say_no_such_period(facts)
    else:
        sentence, link = _QUESTIONS[question](facts)
        sentence = join_lines(_name_scope(facts, question, sentence), sentence)
    scope = (unit_id, period_key, *other_units) if period_key or other_units else (unit_id,)
    route = pack("ask.answer", question, *(scope if any(scope) else ()))
    return render_reply(sentence, [link], t, route=route)


def _name_scope(facts: Facts, question: str, answer: Markup) -> Markup | None:
    """Name the unit and the period that an answer is about, unless its first line does."""
    if question in _TIMELESS or facts.latest is None:
        return None
    is_own = question in _OF_OWN_UNIT and facts.named_units in ((), (facts.unit,))
    unit = name_units(facts, (facts.unit or 0,)) if is_own else ""
    period = period_name(facts.latest.code, facts.latest.year, facts.turn.t)
    names = [escape(name) for name in (unit, period) if name]
    first_line = answer.partition("\n")[0]
    if all(name in first_line for name in names):
        return None
    return small(Markup(" · ").join(names))


def _say_no_such_period(facts: Facts) -> Answer:
    t = facts.turn.t
    (year, code) = split_period_key(facts.named_period)
    sentence = t("There is no earlier scoring period.")
    if year or code:
        name = period_name(code, year or facts.year, t) if code else t.year(year)
        sentence = t("The cluster has no scoring period for %(period)s here.", period=name)
    return sentence, button(t("All periods"), "period.all", facts.cluster)
