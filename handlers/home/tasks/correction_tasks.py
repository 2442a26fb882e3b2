"""What a correction leaves to do: confirm, lock, vote again, publish, and correct the dossier."""

from dataclasses import dataclass, field, replace

from handlers.dossier.dossier_differences_view import warn_of_differences
from handlers.home.reader_facts import Situation
from handlers.home.tasks.task import Task, make_task_from_button
from handlers.scoring.score_table.doubtful_honours import warn_of_doubtful_honours
from handlers.scoring.score_table.pending_vote import (
    find_pending_vote,
)
from handlers.scoring.wording.approval_words import summarize_approval
from handlers.toolkit.formatting import period_name
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.screen import Button, button
from models.dossier.queries.dossier_facts import list_differences
from models.scoring.queries.score_table.reopening import (
    find_waiting_reopening,
    list_awaited_confirmers,
    list_periods_in_correction,
    may_confirm,
    was_published,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode, Reopening
from models.voting.queries.deciding.score_table_votes import find_approval

DIFFERENCES_SHOWN = 2


@dataclass(slots=True)
class CorrectionTasks:
    """The steps that the reader can take now, and those that wait for somebody else."""

    own: list[Task] = field(default_factory=list)
    awaited: list[Task] = field(default_factory=list)


def list_correction_tasks(here: Situation) -> CorrectionTasks:
    """Find the next step of each correction; without one under way, nothing is read."""
    tasks = CorrectionTasks()
    years = here.survey.years
    if not (here.seat.unit_id or here.seat.finishes):
        return tasks
    if here.survey.has.correction:
        for period in list_periods_in_correction(here.turn.session, here.cluster_id, years):
            is_final = _add_table_task(here, period, tasks)
            if not is_final and period.code is PeriodCode.YEAR_END:
                # A corrected dossier cannot be sent before its points are final.
                years = [year for year in years if year != period.year]
    if here.survey.has.outdated_dossier:
        dossiers = (_find_dossier_task(here, year) for year in years if here.leads(year))
        tasks.own.extend(filter(None, dossiers))
    return tasks


def warn_of_overtaken_honours(here: Situation) -> tuple[Entry, ...]:
    """Warn the head of honours that a corrected score has put in doubt, until she sends them."""
    if not here.survey.has.corrected_honour:
        return ()
    warnings = list[Entry]()
    for year in (year for year in here.survey.years if here.leads(year)):
        is_sent = bool(here.get_records(year).dossiers) and not here.survey.has.outdated_dossier
        if not is_sent and (period := here.find_period(year, PeriodCode.YEAR_END)):
            warnings += warn_of_doubtful_honours(here.turn, period)
    return tuple(warnings[:DIFFERENCES_SHOWN])


def _add_table_task(here: Situation, period: Period, tasks: CorrectionTasks) -> bool:
    """Add the reader's step for a table, and return whether its points are final again."""
    session = here.turn.session
    t = here.t
    if request := find_waiting_reopening(session, period.id):
        _add_request_task(here, period, request, tasks)
        return False
    if not here.leads(period.year):
        return False
    if pending := find_pending_vote(here.turn, period):
        if not pending.is_running:  # an open vote has its own task
            tasks.own.append(_make_task(here, period, pending.step, pending.reason))
        return False
    if period.stage is Stage.REVIEW:
        lock = button(t("🔒 Lock the score table again"), "agreeing.next", period.id)
        tasks.own.append(_make_task(here, period, lock, t("The score table has been reopened.")))
        return False
    if (approval := find_approval(session, period)).needs_vote:
        vote = button(t("🗳 Vote on the table again"), "agreeing.revote", period.id)
        tasks.own.append(_make_task(here, period, vote, summarize_approval(approval, t)))
        return False
    if was_published(session, period.id):
        publish = button(t("📣 Publish the result again"), "agreeing.next", period.id)
        body = t("The published result has been corrected.")
        tasks.own.append(_make_task(here, period, publish, body))
    return True


def _add_request_task(
    here: Situation, period: Period, request: Reopening, tasks: CorrectionTasks
) -> None:
    turn = here.turn
    t = here.t
    if may_confirm(turn.session, turn.me, period, request, turn.today):
        label = t("Decide on the correction") if request.sheet_id else t("🔓 Decide on reopening")
        decide = button(label, "agreeing.second", period.id)
        tasks.own.append(make_task_from_button(decide, status=Status(t("New"), "waiting")))
    elif here.leads(period.year):
        look = button(t("See the request"), "agreeing.second", period.id)
        body = t("The request is awaiting confirmation.")
        if units := list_awaited_confirmers(turn.session, period, request, turn.today):
            body = t(
                "The request is waiting for %(units)s to confirm it.", units=t(" or ").join(units)
            )
        task = _make_task(here, period, look, body)
        title = t("Waiting for confirmation")
        tasks.awaited.append(replace(task, layout=replace(task.layout, title=title)))


def _make_task(here: Situation, period: Period, action: Button, body: str) -> Task:
    return make_task_from_button(
        action,
        context=period_name(period.code, period.year, here.t),
        status=Status(here.t("Correction under way"), "waiting"),
        body=body,
    )


def _find_dossier_task(here: Situation, year: int) -> Task | None:
    t = here.t
    differences = list_differences(here.turn.session, here.cluster_id, year)
    if not differences:
        return None
    layout = Layout(
        t("The dossier of %(year)s needs a correction", year=year),
        entries=warn_of_differences(differences, t)[:DIFFERENCES_SHOWN],
    )
    correct = button(t("✏️ Correct the dossier"), "dossier.correct", here.cluster_id, year)
    return Task(layout, correct)
