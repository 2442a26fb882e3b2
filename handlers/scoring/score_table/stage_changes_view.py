"""The confirmations and letters of the steps from self-scores to a published result."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.appraising_first import offer_appraisal
from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import add_entries, lay_out_news, lay_out_period, list_warnings
from handlers.scoring.schedule import format_deadline_day
from handlers.scoring.score_table.pending_vote import (
    PendingVote,
)
from handlers.scoring.score_table.time_limits_view import list_time_left, offer_timer
from handlers.scoring.wording.method_words import offer_cross_scoring, say_unappraised
from handlers.scoring.wording.missing_sheets import describe_returned_sheets, warn_of_unranked
from handlers.scoring.wording.objection_time import announce_objection_time
from handlers.toolkit.i18n import Translator
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
)
from models.criteria.rules.settings import Layer
from models.people.access import Actor, Right, may_in_review
from models.scoring.queries.period import PeriodState
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.queries.time_limits import Timer, UnitLimit
from models.scoring.rules.stages import Stage, TableApproval
from models.shared.duties import Duty
from models.shared.topic_names import make_board_topic, make_cluster_topic

Obstacle = tuple[Markup, Button]
"""Why the table cannot be opened yet, and the way to change that."""


def list_next_steps(
    state: ScoreTable,
    me: Actor,
    t: Translator,
    *,
    is_early: bool,
    pending: PendingVote | None,
) -> Rows:
    """Offer the head's next step with the table, and the objections once it is open.

    `is_early`: the next step is possible but would cut something short, so it is not the main one.
    `pending` is the vote that the table waits for, if the reader is its head.
    """
    period_id = state.period.period_id
    rows: list[tuple[Button, ...]] = []
    finishes = may_in_review(me, state.period, Right.RUN)
    is_held = state.awaits_new_vote
    needs_vote = is_held or state.approval is TableApproval.REJECTED
    if needs_vote and may_in_review(me, state.period, Right.PREPARE):
        rows.append((button(t("🗳 Vote again"), "agreeing.revote", period_id, style="primary"),))
    elif pending:
        rows.append((replace(pending.step, style="primary"),))
    awaits_vote = pending is not None and pending.is_under_way
    # A deputy in the chair presents the table; its vote locks it, and the closing publishes it.
    right = Right.MANAGE if state.stage.is_open else Right.RUN
    may_advance = may_in_review(me, state.period, right)
    if may_advance and not (is_held or awaits_vote) and state.stage is not Stage.PUBLISHED:
        label = {
            Stage.APPRAISAL: t("➡️ Open the table to all units"),
            Stage.REVIEW: t("➡️ Agree and lock"),
            Stage.LOCKED: t("➡️ Publish the result"),
        }[state.stage]
        unfinished = state.stage is Stage.APPRAISAL and _has_unappraised_sheet(state)
        crossing = offer_cross_scoring(state, t)
        if crossing:
            rows.append((replace(crossing, style="primary"),))
        if unfinished:
            style = "" if crossing else "primary"
            rows.append((button(t("⚖️ Appraisal"), "appraisal.show", period_id, style=style),))
        style = "" if crossing or unfinished or is_early or needs_vote or pending else "primary"
        rows.append((button(label, "agreeing.next", period_id, style=style),))
    objections = button(t("💬 Objections"), "objections.objections", period_id)
    if state.stage.is_open and all(step.to != objections.to for (step,) in rows):
        rows.append((objections,))
    if state.stage.is_fixed and finishes:
        rows.append((button(t("🔓 Ask to reopen"), "agreeing.reopen", period_id),))
    return tuple(rows)


def _has_unappraised_sheet(state: ScoreTable) -> bool:
    """Return whether a submitted sheet has no appraisal that this reader may see."""
    if state.period.of_periods:  # its parts have been appraised
        return False
    return any(row.submitted and Layer.STANDING not in row.layers for row in state.rows)


def confirm_closing(
    period: PeriodState,
    missing: Sequence[str],
    t: Translator,
    *,
    can_skip: bool,
    usually_appraises: bool,
    returned: Sequence[str],
    is_for_table: bool,
) -> Screen:
    """Ask before self-scoring is closed; with `can_skip`, also whether an appraisal follows."""
    layout = lay_out_period(
        t("Close self-scoring"),
        period,
        t,
        body=t("After this, sheets cannot be withdrawn, and appraisal begins."),
        entries=list_warnings(warn_of_unranked(missing, t), describe_returned_sheets(returned, t)),
    )
    args = [period.period_id]
    if is_for_table:
        args.append(1)
        layout = replace(layout, body=t("Self-scoring must be closed before the table is opened."))
    ways = [button(t("✅ Close self-scoring"), "agreeing.closed", *args)]
    if can_skip:
        publish = button(
            t("Close and publish the self-scores"), "agreeing.summed", period.period_id
        )
        route = "agreeing.closed" if period.stage is Stage.SCORING else "appraisal.show"
        appraise = button(t("Close, then appraise and vote"), route, period.period_id)
        ways = [appraise, publish] if usually_appraises else [publish, appraise]
        body = t(
            "At mid-year, the self-scores can serve as the result, without appraisal or a vote."
        )
        layout = replace(layout, body=body)
    rows = (
        (replace(ways[0], style="primary"),),
        *((replace(way, role="link"),) for way in ways[1:]),
        make_back_row(t, "board.show", period.period_id, 0, label=t("◀️ Not yet")),
    )
    return compose(layout, rows, route=pack("agreeing.close", *args), is_dialog=True)


def render_awaited_sheets(
    period: PeriodState, awaited: Sequence[UnitLimit], t: Translator
) -> Screen:
    """Name the units whose time for a sheet holds the table up, and offer to end it."""
    reason = t("To open the table, wait for these sheets or stop accepting them.")
    remedy = offer_timer(period.period_id, Timer.SHEETS, t, "primary")
    screen = render_obstacles(period, [(reason, remedy)], t)
    return add_entries(screen, list_time_left(Timer.SHEETS, awaited, t))


def render_obstacles(period: PeriodState, obstacles: Sequence[Obstacle], t: Translator) -> Screen:
    """Say what has to be done before the table can be opened, and lead to the first of it."""
    period_id = period.period_id
    reasons, remedies = zip(*obstacles, strict=True)
    layout = lay_out_period(t("Open the table to all units"), period, t, body=join_lines(*reasons))
    rows = (
        (replace(remedies[0], style="primary"),),
        make_back_row(t, "ranking.show", period_id, 0),
    )
    return compose(
        layout, rows, route=pack("agreeing.next", period_id), topic=make_board_topic(period_id)
    )


def confirm_opening(
    state: ScoreTable,
    unappraised: tuple[str, ...],
    explaining: Sequence[UnitLimit],
    dates: list[datetime],
    t: Translator,
    usual: datetime | None = None,
) -> Screen:
    """Ask until when units may object; each date opens the table, the `usual` one first."""
    period_id = state.period.period_id
    unchecked = unappraised and say_unappraised(state, t.joined(unappraised), t)
    layout = lay_out_period(
        t("Open the table to all units"),
        state.period,
        t,
        body=join_lines(
            t("Every unit will see all the scores, and can object to any item."),
            explaining and t("Opening the table closes explanations."),
        ),
        entries=(*list_warnings(unchecked), *list_time_left(Timer.EXPLANATIONS, explaining, t)),
        question=t("When should objections close? Choosing a date opens the table."),
        footnote=t("Or type another time, such as 07/01 14:30."),
    )
    rows = []
    for due_at in sorted(dates, key=lambda due_at: due_at != usual):
        label = t("📂 Open, objections until %(day)s", day=format_deadline_day(due_at, t))
        style = "primary" if due_at == usual else ""
        rows.append((button(label, "agreeing.opened", period_id, due_at, style=style),))
    return compose(
        layout,
        (*rows, make_back_row(t, "ranking.show", period_id, 0)),
        route=pack("agreeing.next", period_id),
        asks=pack("agreeing.until", period_id),
        page=PageParts(expects="moment"),
    )


def confirm_locking(state: ScoreTable, waiting: int, now: datetime, t: Translator) -> Screen:
    """Ask before the table is locked; while units may object, offer to end their time."""
    period = state.period
    period_id = state.period.period_id
    until = period.review_due_at if period.review_due_at and now <= period.review_due_at else None
    unanswered = waiting and t.n(
        "%(count)s objection has not been answered.",
        "%(count)s objections have not been answered.",
        waiting,
    )
    layout = lay_out_period(
        t("Agree and lock the table"),
        period,
        t,
        due=t("Objections close at %(when)s.", when=t.moment(until)) if until else "",
        body=t("To agree sooner, close objections first.") if until else "",
        entries=list_warnings(unanswered),
        footnote=t(
            "After this, no score can change. Only the head and another office holder together "
            "can reopen the table."
        ),
    )
    style = "" if waiting else "primary"
    lock = button(t("🔒 Agree and lock"), "agreeing.agreed", period_id, style=style)
    if until:
        lock = offer_timer(period_id, Timer.OBJECTIONS, t, style)
    answer = button(t("💬 Objections"), "objections.objections", period_id, style="primary")
    rows = (
        *(((answer,),) if waiting else ()),
        (lock,),
        make_back_row(t, "ranking.show", period_id, 0),
    )
    return compose(layout, rows, route=pack("agreeing.next", period_id), is_dialog=True)


def confirm_publishing(
    state: ScoreTable, t: Translator, *, records_terms: bool, undecided: str
) -> Screen:
    """Ask before the result is published; `undecided` names the matters that have no winner."""
    period = state.period
    body = join_lines(
        t("All units will be notified that the result is final."),
        undecided,
        records_terms and t("The terms of the elected units are recorded with it."),
    )
    rows = (
        (button(t("📣 Publish"), "agreeing.published", period.period_id, style="primary"),),
        make_back_row(t, "ranking.show", period.period_id, 0),
    )
    layout = lay_out_period(t("Publish the result"), period, t, body=body)
    return compose(layout, rows, route=pack("agreeing.next", period.period_id), is_dialog=True)


def put_vote_first(
    question: Screen, pending: PendingVote, t: Translator, *, needs_consent: bool
) -> Screen:
    """Lead from the question about locking or publishing to a new vote, and say why."""
    warning = join_lines(
        pending.reason,
        needs_consent and t("To go on without a new vote, another office holder must confirm."),
    )
    return _put_step_first(question, pending.step, warning)


def put_appraisal_first(
    question: Screen, period: PeriodState, names: Sequence[str], t: Translator
) -> Screen:
    """Lead from the question about opening the table to these units' required appraisals."""
    warning = t(
        "By the cluster's rules, these units have no total until they are appraised: %(units)s.",
        units=t.joined(names),
    )
    return _put_step_first(question, offer_appraisal(period.period_id, period.stage, t), warning)


def put_cross_scoring_first(question: Screen, step: Button, t: Translator) -> Screen:
    """Lead from the question about opening the table to the cross-scoring that it would end."""
    return _put_step_first(question, step, t("Once the table is open, nobody can cross-score."))


def _put_step_first(question: Screen, step: Button, warning: Markup) -> Screen:
    kept = (row for row in question.rows if row[0].to != step.to)
    others = (tuple(replace(link, style="") for link in row) for row in kept)
    rows = ((replace(step, style="primary"),), *others)
    return add_entries(replace(question, rows=rows), list_warnings(warning))


def render_awaited_vote(period: PeriodState, pending: PendingVote, t: Translator) -> Screen:
    """Say that the table's next step is its vote's to take, and lead to what that waits for."""
    layout = lay_out_period(t("Approval of the scores"), period, t, body=pending.reason)
    rows = (
        (replace(pending.step, style="primary"),),
        make_back_row(t, "ranking.show", period.period_id, 0),
    )
    route = pack("agreeing.next", period.period_id)
    return compose(layout, rows, route=route, topic=make_cluster_topic(period.cluster_id))


def render_letter_with_table_link(
    text: Markup, period: PeriodState, t: Translator, body: str = ""
) -> Screen:
    """Return a letter with the title `text`, and a button to the period's score table."""
    to_table = button(
        t("🏆 See the score table"), "ranking.show", period.period_id, 0, style="primary"
    )
    return compose(lay_out_news(text, period, t, body=body), ((to_table,),))


def _lead_to_result(title: Markup, period: PeriodState, t: Translator, body: str = "") -> Screen:
    """Return a letter that leads to the reader's own result, and then to the whole table."""
    own = button(t("See the results"), "ranking.own", period.period_id, style="primary")
    table = make_secondary_button(t("🏆 See the score table"), "ranking.show", period.period_id, 0)
    return compose(lay_out_news(title, period, t, body=body), ((own,), (table,)))


def render_closed_letter(
    period: PeriodState, t: Translator, *, announces_appraisal: bool = True
) -> Screen:
    """Announce that self-scoring is closed."""
    body = join_lines(
        t(
            "If your unit has submitted, there is nothing more to do. No more sheets will be "
            "accepted."
        ),
        announces_appraisal
        and t(
            "The sheets are being appraised. Each unit will get its result, and can then give an "
            "explanation."
        ),
    )
    layout = lay_out_news(t("Self-scoring is closed"), period, t, body=body)
    return compose(layout, ((button(t("📊 Progress board"), "board.show", period.period_id),),))


def render_appraisal_call(period: PeriodState, duty: Duty, t: Translator) -> Screen:
    """Tell somebody who has sheets to appraise that self-scoring is closed."""
    body = t.n(
        "Please appraise %(count)s sheet.", "Please appraise %(count)s sheets.", duty.about["count"]
    )
    layout = lay_out_news(t("Self-scoring is closed"), period, t, body=body)
    appraise = button(t("⚖️ Appraisal"), "appraisal.show", period.period_id, style="primary")
    return compose(layout, ((appraise,),), letter=LetterParts(duty=duty.thing))


def render_table_opened_letter(
    period: PeriodState, t: Translator, *, until_count: bool = False
) -> Screen:
    """Announce that the score table is open to objections."""
    until = period.review_due_at
    body = join_lines(
        until and announce_objection_time(until, t, until_count=until_count),
        not period.of_periods
        and t("If your unit disagrees with its points, it can now send an objection."),
    )
    return _lead_to_result(t("The score table is open"), period, t, body)


def render_table_agreed_letter(
    period: PeriodState, t: Translator, *, is_agreed: bool = True
) -> Screen:
    """Announce that the score table is locked; its publication will be the alert."""
    title = (
        t("The score table is agreed and locked") if is_agreed else t("The score table is locked")
    )
    letter = _lead_to_result(title, period, t)
    return letter.with_letter(silent=True)


def render_published_letter(
    period: PeriodState,
    t: Translator,
    total: Decimal | None = None,
    rank: int | None = None,
    *,
    replaces_earlier: bool = False,
) -> Screen:
    """Announce that the result is published, with the total and rank of the reader's unit."""
    if total is None:
        body = Markup()
    elif rank is None:
        body = t("Your unit has %(published)s points.", published=t.points(total))
    else:
        body = t(
            "Your unit has %(published)s points, and ranks No. %(published_rank)s.",
            published=t.points(total),
            published_rank=rank,
        )
    if replaces_earlier:
        body = join_lines(t("This score table replaces the one published earlier."), body)
    return _lead_to_result(t("The results have been published"), period, t, body)
