"""The criteria table as an official paper, which the members agree to and sign."""

import re
from datetime import datetime

from markupsafe import Markup

from handlers.criteria.criteria_view import list_table_differences
from handlers.criteria.final_score_words import describe_final_score
from handlers.criteria.scoring_words import describe_scoring
from handlers.documents.paper.letterhead import Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Column, Official, render_pdf, to_paper_text
from handlers.scoring.papers.score_paper import walk_nodes
from handlers.scoring.papers.score_table_words import format_maximum_points
from handlers.toolkit.formatting import format_standard_points
from handlers.toolkit.i18n import Translator
from models.criteria.rules.comparison import Comparison
from models.criteria.rules.settings import read_final_score
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.criteria.rules.terms import UNCAPPED
from models.shared.points import ZERO

Changes = tuple[int, Comparison] | None
"""The year of the previous table, and the differences from it."""


def build_criteria_pdf(
    table: CriteriaTable,
    head: Letterhead,
    changes: Changes,
    t: Translator,
    now: datetime,
    *,
    lacks_vote: bool,
    passed_at: datetime | None,
) -> bytes:
    """Build the criteria table's paper as a PDF."""
    paper = build_criteria_paper(
        table, head, changes, t, lacks_vote=lacks_vote, passed_at=passed_at
    )
    return render_pdf(paper, t, now)


def build_criteria_paper(
    table: CriteriaTable,
    head: Letterhead,
    changes: Changes,
    t: Translator,
    *,
    lacks_vote: bool,
    passed_at: datetime | None,
) -> Official:
    """Build the paper: each part's items and scoring, the changes since last time, the signers."""
    paper = Official(t.pick(table.title_vi, table.title_en), head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    kind = to_paper_text(t("CRITERIA TABLE"))
    paper.add_title(kind, re.sub(rf"^{re.escape(kind)}\W*", "", paper.name, flags=re.IGNORECASE))
    columns = [
        Column(to_paper_text(t("Code")), 1.6, centred=True),
        Column(to_paper_text(t("Criterion")), 6),
        Column(to_paper_text(t("Most")), 1.6, centred=True),
        Column(to_paper_text(t("How it is scored")), 6.8),
    ]
    for part in table.parts:
        capped = t("%(points)s points", points=format_standard_points(part, t))
        points = to_paper_text(t("No limit").lower() if part.highest == UNCAPPED else capped)
        paper.add_heading(f"{part.label}. {t.pick(part.name_vi, part.name_en)} ({points})")
        shown = (row for row in walk_nodes(part) if isinstance(row, Item) or row.is_limited)
        if part.max and part.taken_max:
            paper.say(to_paper_text(_describe_loss_limit(part, t)))
        paper.add_table(columns, [_build_row(row, part, t) for row in shown])
    method = describe_final_score(table.final_score, t)
    if method != describe_final_score(read_final_score({}), t):  # the cluster has chosen one
        paper.say(to_paper_text(method))
    if changes is not None:
        year, comparison = changes
        paper.add_heading(to_paper_text(t("What changes since %(year)s", year=year)))
        for line in list_table_differences(comparison, t):
            if isinstance(line, str):
                paper.say(to_paper_text(line))
    closing = t("This is the criteria table for %(year)s.", year=table.year)
    if passed_at:
        closing = t(
            "The units passed this table for %(year)s by a vote on %(day)s.",
            year=table.year,
            day=t.date(passed_at),
        )
    elif lacks_vote:
        closing = t("The units have not voted to adopt this version.")
    paper.say(to_paper_text(closing), before_signing=True)
    paper.add_signatures(list_signers(head, t))
    return paper


def _build_row(row: Group | Item, part: Group, t: Translator) -> list[str]:
    if isinstance(row, Item):
        rule = describe_scoring(row, part.code, t).replace("\n• ", "; ").removeprefix("• ")
    else:
        rule = t(
            "Items %(first)s to %(last)s together count at most %(points)s points.",
            first=row.items[0].label,
            last=row.items[-1].label,
            points=format_standard_points(row, t),
        )
        if row.max and row.taken_max:
            limit = _describe_loss_limit(row, t)
            rule = rule + " " + limit if row.has_ceiling else limit
    name = t.pick(row.name_vi, row.name_en)
    return [row.label, name, format_maximum_points(row, t), to_paper_text(rule)]


def _describe_loss_limit(group: Group, t: Translator) -> Markup:
    return t(
        "The deductions of items %(first)s to %(last)s together count at most %(points)s points.",
        first=group.items[0].label,
        last=group.items[-1].label,
        points=t.points(group.taken_max or ZERO),
    )
