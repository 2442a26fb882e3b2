"""The plain roster: one English sheet with a cluster's name, its units, offices and people."""

from typing import Any

from handlers.documents.list_workbook.layout import ListColumn, Listing, make_choice_kind
from handlers.documents.list_workbook.reading import WorkbookDocument, WorkbookReader

_OFFICE_WORDS = {"head": "Head", "deputy": "Deputy", "secretary": "Secretary"}
_KIND_WORDS = {"calendar": "Calendar", "school": "School"}
_NEXT_WORDS = {"start": "Start", "review": "Review"}
PLAIN_ROSTER = Listing(
    "Roster",
    "One unit on each row. Name the cluster once, and mark one unit as Head. The rest is optional. "
    "Kind of year: Calendar or School. Next: the Start of a year, or its year-end Review.",
    (
        ListColumn("Cluster", "cluster", width=28),
        ListColumn("Unit", "name", width=36),
        ListColumn("Office", "office", make_choice_kind(_OFFICE_WORDS), later=True),
        ListColumn("Representative", "person", width=28, later=True),
        ListColumn("Kind of year", "year_kind", make_choice_kind(_KIND_WORDS), later=True),
        ListColumn("Next", "next", make_choice_kind(_NEXT_WORDS), later=True),
    ),
)


def read_plain_roster(reader: WorkbookReader) -> WorkbookDocument:
    """Read the sheet into a roster that `complete_roster` can complete."""
    data: dict[str, Any] = {"cluster": {}, "units": [], "offices": [], "people": []}
    for row in reader.read_rows(PLAIN_ROSTER, ("units",)):
        values = row.values
        if "cluster" in values:
            name = data["cluster"].setdefault("name", values["cluster"])
            if name != values["cluster"]:
                reader.note_stray_row(PLAIN_ROSTER, row, "cluster", "xlsx_line_twice", "Cluster")
        data["cluster"] |= {key: values[key] for key in ("year_kind", "next") if key in values}
        if values and values.keys() <= {"cluster", "year_kind", "next"}:
            continue

        unit = values.get("name")
        reader.note_row(PLAIN_ROSTER, row, ("units", len(data["units"])))
        data["units"].append({"name": unit})
        if "office" in values:
            reader.note_row(PLAIN_ROSTER, row, ("offices", len(data["offices"])))
            data["offices"].append({"unit": unit, "office": values["office"]})
        if "person" in values:
            data["people"].append({"unit": unit, "name": values["person"]})
    return reader.to_document(data, _OFFICE_WORDS)
