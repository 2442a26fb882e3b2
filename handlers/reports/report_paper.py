"""A unit's report on the year as a Word file, to be finished, signed and stamped."""

from dataclasses import replace

from handlers.documents.paper.letterhead import BLANK, Letterhead, format_letterhead, format_roman
from handlers.documents.paper_content import Official, render_docx, to_paper_text
from handlers.reports.report_form import REPORT
from handlers.reports.report_view import list_known_facts
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from handlers.year.report_names import CODE, format_report_subject
from models.reports.queries.report import ReportState
from models.shared.dates import get_local_date


def render_unit_report(report: ReportState, t: Translator) -> bytes:
    """Render the unit's recorded facts and its written parts; dots stand for an empty part."""
    day = get_local_date(report.at) if report.at else None
    head = Letterhead(report.unit_name, sign=CODE, dated=day)
    subject_line = format_report_subject(report.half, t)
    paper = Official(subject_line, report.unit_name)
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(to_paper_text(t("REPORT")), subject_line)
    paper.add_centred_line(to_paper_text(t("To: %(unit)s", unit=report.cluster_name)))
    known = report.known  # a report leaves out what is still to be done
    state = known.state if known.points is not None else None
    for line in list_known_facts(replace(known, state=state, signed=known.signed or None), t):
        paper.say(f"- {to_paper_text(line)}.")
    for number, field in enumerate(REPORT.fields.values(), start=1):
        label = to_plain_text(t(field.label))
        paper.add_heading(f"{format_roman(number)}. {label.upper()}")
        if text := getattr(report.words, field.name):
            for row in text.splitlines():
                paper.say(row)
        else:
            paper.add_blank_lines(3)
    paper.say(to_paper_text(t("This is the report of %(cluster)s./.", cluster=report.unit_name)),
              before_signing=True)  # fmt: skip
    signer = {"for": "", "as": to_paper_text(t("HEAD OF THE UNIT")), "name": BLANK * 3}
    recipients = [to_paper_text(t("- %(council)s (for reporting);", council=report.cluster_name)),
            to_paper_text(t("- Kept: registry."))]  # fmt: skip
    paper.add_closing(to_paper_text(t("Recipients:")), recipients, signer)
    return render_docx(paper, t)
