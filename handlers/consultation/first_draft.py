"""The opening text of a first draft without a predecessor, made from the year's own data."""

from handlers.criteria.scoring_words import describe_scoring
from handlers.documents.paper_content import to_paper_text
from handlers.toolkit.formatting import format_standard_points
from handlers.toolkit.i18n import Translator
from handlers.year.calendar_words import (
    describe_step_task,
    format_step_date,
    name_calendar_step,
    name_step_owner,
)
from models.consultation.rules.consultation import Article
from models.consultation.rules.consulted_table import CRITERION
from models.criteria.rules.table import CriteriaTable
from models.year.queries.calendar_state import YearCalendar


def write_plan_text(calendar: YearCalendar, t: Translator) -> str:
    """List the year's steps, each with what is done, when and by whom."""
    return "\n".join(
        f"{number}. {to_paper_text(name_calendar_step(state.step, t))}\n"
        f"{to_paper_text(describe_step_task(state.step, t))}\n"
        + to_paper_text(
            t(
                "When: %(when)s. Who: %(who)s.",
                when=t("No date chosen") if state.is_called_off else format_step_date(state.at, t),
                who=name_step_owner(state.step, calendar.kind, t),
            )
        )
        for number, state in enumerate(calendar.steps, start=1)
    )


def list_criteria_articles(table: CriteriaTable, t: Translator) -> list[Article]:
    """Return an article without a key for each criterion: its wording, points and rule."""
    articles = []
    for part in table.parts:
        heading = f"Phần {part.label}. {t.pick(part.name_vi, part.name_en)}"
        for item in part.items:
            points = to_paper_text(
                t("Up to %(points)s points", points=format_standard_points(item, t))
            )
            rule = to_paper_text(
                describe_scoring(item, part.code, t).replace("\n• ", "; ").removeprefix("• ")
            )
            text = "\n".join(filter(None, (t.pick(item.name_vi, item.name_en), points, rule)))
            above = heading if item is part.items[0] else ""
            articles.append(Article(0, f"{CRITERION} {item.label}", text, above))
    return articles
