"""Letters to the units that cross-score. None names points, or another rater's tasks."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.layouts import lay_out_news
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.navigation import home_button
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
)
from models.scoring.queries.cross_scores import TaskDetails
from models.scoring.queries.period import PeriodState


def _lead_to_tasks(
    title: Markup, tasks: Sequence[TaskDetails], due: Markup, t: Translator, footnote: str = ""
) -> Screen:
    """Return a letter that lists the units to score, and offers the only task or the list."""
    first = tasks[0]
    label = t("🔎 Begin cross-scoring")
    if len(tasks) == 1:
        start = button(label, "cross.task", first.task_id, style="primary")
    else:
        start = button(label, "cross.mine", first.period.period_id, style="primary")
    entries = tuple(Entry(task.unit_name) for task in tasks)
    layout = lay_out_news(title, first.period, t, due=due, entries=entries, footnote=footnote)
    return compose(layout, ((start,),))


def render_opened_letter(tasks: Sequence[TaskDetails], t: Translator) -> Screen:
    """Tell a unit whom it is to score, and until when."""
    due = format_deadline(tasks[0].due_at, tasks[0].now, t)
    footnote = t("Scores are not shown to other units until the score table is opened.")
    return _lead_to_tasks(t("The unit is assigned to cross-score"), tasks, due, t, footnote)


def render_reminder(tasks: Sequence[TaskDetails], now: datetime, t: Translator) -> Screen:
    """Remind a unit of the cross-scores that it has not submitted."""
    title = t("Reminder: the unit has not submitted its cross-scores")
    return _lead_to_tasks(title, tasks, format_deadline(tasks[0].due_at, now, t), t)


def render_moved_letter(tasks: Sequence[TaskDetails], t: Translator) -> Screen:
    """Tell a unit the round's new deadline."""
    due = format_deadline(tasks[0].due_at, tasks[0].now, t)
    return _lead_to_tasks(t("The deadline of cross-scoring has changed"), tasks, due, t)


def render_closed_letter(period: PeriodState, t: Translator) -> Screen:
    """Tell a unit that the round is closed."""
    layout = lay_out_news(
        t("Cross-scoring is closed"), period, t, body=t("Thank you for taking part.")
    )
    return compose(layout, ((home_button(t),),))


def render_ended_letter(period: PeriodState, unit: str, t: Translator) -> Screen:
    """Tell a unit that a conflict of interest has ended one of its tasks."""
    title = t("The unit no longer cross-scores %(unit)s", unit=unit)
    layout = lay_out_news(title, period, t, body=t("The reason is a conflict of interest."))
    return compose(layout, ((home_button(t),),))
