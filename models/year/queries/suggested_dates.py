"""Find the dates of a calendar that nobody chose. They remind, but are never overdue."""

from models.meetings.tables import MeetingKind
from models.year.queries.calendar_rows import YearRecords
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import (
    DateSource,
    YearStep,
    build_usual_plan,
    find_unordered,
    is_usual,
    place_dossier,
)


def list_suggested_steps(records: YearRecords, cluster_id: int, year: int) -> frozenset[YearStep]:
    """Return the steps whose date nobody chose for this year; none in an accepted calendar.

    The steps that follow the conference bind nobody either, if it is called for after their dates.
    """
    key = (cluster_id, year)
    year_kind = records.get_year_kind(cluster_id)
    rows = [row for row in records.dates if (row.cluster_id, row.year) == key]
    stored = {row.code: row.at for row in rows}
    plan = {
        step: stored.get(step.value, at) for step, at in build_usual_plan(year, year_kind).items()
    }
    overtaken = frozenset(
        step
        for row in records.meetings
        if (row.cluster_id, row.year, row.kind) == (*key, MeetingKind.YEAR_END)
        for step in (YearStep.HANDOVER, *find_unordered(plan))
        if plan[step] < row.starts_at
    )
    if any((row.cluster_id, row.year) == key and not row.is_tentative for row in records.planned):
        return overtaken
    suggested = {step for step, at in plan.items() if is_usual(step, year, at, year_kind)}
    # These follow the conference and its deadlines by themselves.
    if plan[YearStep.DOSSIER] == place_dossier(
        plan, year, has_preparatory=False, year_kind=year_kind
    ):
        suggested.add(YearStep.DOSSIER)
    if plan[YearStep.HANDOVER] == plan[YearStep.DOSSIER]:
        suggested.add(YearStep.HANDOVER)
    if plan[YearStep.GUIDANCE] == plan[YearStep.YEAR_REPORT]:
        suggested.add(YearStep.GUIDANCE)
    suggested |= {YearStep(row.code) for row in rows if row.source is not DateSource.CALENDAR}
    suggested -= {YearStep(row.code) for row in rows if row.is_chosen}
    for review in REVIEW_OF.values():
        if review.get_code(Milestone.OBJECTIONS) in stored:  # the head has adopted its deadlines
            suggested -= {review.conference, *review.steps.values()}
    return overtaken | suggested
