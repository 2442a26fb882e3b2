"""The good practices that a cluster commends, as a paper for its conference."""

from collections.abc import Sequence

from handlers.documents.paper.letterhead import Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Official, to_paper_text
from handlers.toolkit.i18n import Translator
from models.practices.queries import PracticeState


def build_practice_paper(
    practices: Sequence[PracticeState], year: int, head: Letterhead, t: Translator
) -> Official:
    """Build the paper: each practice's unit, method and results, and its followers' results."""
    subject = to_paper_text(t("Commended in %(year)s to all units", year=year))
    paper = Official(to_paper_text(t("Good practices of %(year)s", year=year)), head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(to_paper_text(t("NEW MODELS, GOOD PRACTICES, ADVANCED EXAMPLES")), subject)
    if not practices:
        paper.say(to_paper_text(t("None has been commended yet.")))
    for number, practice in enumerate(reversed(practices), start=1):
        paper.add_heading(f"{number}. {practice.name}")
        paper.add_point(to_paper_text(t("Unit:")), practice.unit_name)
        for row in filter(None, practice.said.split("\n")):
            paper.say(row)
        if practice.file_kind == "image":
            paper.add_picture(practice.sha256)
        paper.add_point(to_paper_text(t("What came of it:")), practice.results)
        if practice.followers:
            units = t.joined(follower.name for follower in practice.followers)
            paper.add_point(to_paper_text(t("Followed by:")), units)
        for follower in practice.followers:
            if follower.said:
                paper.say(f"- {follower.name}: {follower.said}")
    paper.add_signatures(list_signers(head, t))
    return paper
