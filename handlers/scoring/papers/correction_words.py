"""What papers say of the corrections of an agreed score table."""

from handlers.documents.paper_content import to_paper_text
from handlers.toolkit.i18n import Translator
from models.scoring.queries.score_table.scores import ScoreTable


def describe_corrections(table: ScoreTable, t: Translator) -> list[str]:
    """Return a sentence for each correction or reopening, with its day and its reason."""
    names = {row.sheet_id: row.name for row in table.rows}
    sentences = []
    for correction in table.corrections:
        facts = {"day": t.date(correction.day), "why": correction.reason.rstrip(". ")}
        if correction.sheet_id not in names:
            sentence = t(
                "On %(day)s the agreed score table was reopened. Reason: %(why)s.", **facts
            )
        elif correction.old_points is None or correction.new_points is None:
            sentence = t(
                "On %(day)s the result of %(unit)s for item %(code)s was corrected. "
                "Reason: %(why)s.",
                unit=names[correction.sheet_id],
                code=correction.label,
                **facts,
            )
        else:
            sentence = t(
                "On %(day)s the points of %(unit)s for item %(code)s were corrected from %(old)s "
                "to %(new)s. Reason: %(why)s.",
                unit=names[correction.sheet_id],
                code=correction.label,
                old=t.points(correction.old_points),
                new=t.points(correction.new_points),
                **facts,
            )
        sentences.append(to_paper_text(sentence))
    return sentences
