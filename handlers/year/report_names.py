"""The code and the subject that the reports of units and of the cluster share."""

from handlers.documents.paper_content import to_paper_text
from handlers.toolkit.i18n import Translator
from models.scoring.tables import PeriodCode
from models.year.queries.half_years import HalfYear

CODE = "BC"
"""The type of the paper in its number: *báo cáo*."""


def format_report_subject(half: HalfYear, t: Translator) -> str:
    """Return the subject line of a mid-year or year-end report."""
    if half.code is PeriodCode.MID_YEAR:
        return to_paper_text(t("Review of emulation in the first half of %(year)s", year=half.year))
    return to_paper_text(t("Review of emulation in %(year)s", year=half.year))
