"""What a preparatory meeting has decided, as the conference announces and minutes it."""

from handlers.documents.paper_content import Official, to_paper_text
from handlers.scoring.papers.score_table_words import format_plain_points
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.corrections import add_corrections
from handlers.voting.papers.resolution import (
    add_criteria_changes,
    describe_votes,
    drop_table_versions,
)
from handlers.voting.papers.score_changes import add_score_changes
from models.voting.queries.outcome.minutes import Preparation


def list_decisions(preparation: Preparation, t: Translator) -> list[str]:
    """Word each decision with its votes, and then each change of points."""
    changes = (
        f"- {change.short_name}, {cite_item(change.label, t)}: "
        f"{format_plain_points(change.old_points, t)} → {format_plain_points(change.new_points, t)}"
        for change in preparation.score_changes
    )
    results = drop_table_versions(preparation.results, 0, t)
    return [*(f"- {describe_votes(result, (), t)}" for result in results), *changes]


def add_decisions(paper: Official, preparation: Preparation, part: str, t: Translator) -> None:
    """Add the part of a conference's minutes that takes up the preparatory meeting."""
    paper.add_heading(f"{part}. {to_paper_text(t('RESULTS OF THE PREPARATORY MEETING'))}")
    day = t.date(preparation.held_at)
    lead = t("The preparatory meeting was held on %(day)s.", day=day)
    if preparation.number:
        lead = t(
            "The preparatory meeting was held on %(day)s (minutes No. %(number)s).",
            day=day,
            number=preparation.number,
        )
    paper.say(lead)
    if preparation.results:
        paper.add_point(t("Decided before this meeting:"), bold=False)
    for result, line in zip(preparation.results, list_decisions(preparation, t), strict=False):
        paper.say(line)
        add_criteria_changes(paper, result, t, "+")
        add_corrections(paper, t, result)
    if preparation.score_changes or preparation.table_events:
        heading = to_paper_text(t("POINTS CHANGED AT THE MEETING")).capitalize()
        paper.add_point(f"{heading} ({day}):", bold=False, sticky=True)
        add_score_changes(paper, preparation, preparation.change_votes, t)
