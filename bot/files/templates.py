"""The files from which somebody starts a cluster or a criteria table, in either language."""

from collections.abc import Sequence
from io import BytesIO

import yaml
from xlsxwriter import Workbook

from bot.files.import_export import CLUSTER_SAMPLE, CRITERIA_SAMPLE, SAMPLES
from handlers.criteria.criteria_workbook import write_criteria_workbook
from handlers.people.plain_roster import PLAIN_ROSTER
from handlers.people.roster_workbook import build_roster_workbook

_ENGLISH = SAMPLES / "en"
_UNITS = (
    ("River Cluster", "Water Board", "Head", "Ann Lee"),
    ("", "Port Authority", "Deputy", ""),
    ("", "Fisheries Office", "", ""),
)


def make_cluster_template(language: str, *, as_workbook: bool) -> bytes:
    """Return a roster to edit: in Vietnamese with every field, in English with the few needed."""
    if language == "en" and as_workbook:
        headings = [column.heading for column in PLAIN_ROSTER.columns]
        return _write_sheet(PLAIN_ROSTER.title, PLAIN_ROSTER.guide, headings, _UNITS)
    if language == "en":
        return (_ENGLISH / "cluster.yaml").read_bytes()

    sample = CLUSTER_SAMPLE.read_bytes()
    return build_roster_workbook(yaml.safe_load(sample)) if as_workbook else sample


def make_criteria_template(language: str, year: int, *, as_workbook: bool) -> bytes:
    """Return a criteria table to edit: in Vietnamese with every rule, in English a short one."""
    if language != "en":
        sample = CRITERIA_SAMPLE.read_bytes()
        return write_criteria_workbook(yaml.safe_load(sample)) if as_workbook else sample

    text = (_ENGLISH / "criteria.yaml").read_text("utf-8").replace("YEAR", str(year))
    if not as_workbook:
        return text.encode()

    table = yaml.safe_load(text)
    rows = []
    for part in table["sections"]:
        rows += [(row["code"], row["name_vi"], row["max"]) for row in (part, *part["children"])]
    rows.append(("", "Total", table["scale"]["base_max"]))
    return _write_sheet("Criteria", table["title_vi"], ("No.", "Criterion", "Points"), rows)


def _write_sheet(
    name: str, title: str, headings: Sequence[str], rows: Sequence[Sequence[object]]
) -> bytes:
    content = BytesIO()
    with Workbook(content, {"in_memory": True}) as book:
        sheet = book.add_worksheet(name)
        sheet.set_column(0, len(headings) - 1, 30)
        sheet.write_string(0, 0, title)
        sheet.write_row(1, 0, headings, book.add_format({"bold": True}))
        for index, row in enumerate(rows, start=2):
            sheet.write_row(index, 0, row)
    return content.getvalue()
