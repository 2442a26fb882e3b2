"""What a unit's own sheet would be worth after changes that are not saved yet."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlmodel import Session

from models.criteria.rules.answers import Answer
from models.people.access import Actor
from models.scoring.access import load_own_sheet
from models.scoring.queries.sheets.evidence import find_items_lacking_evidence
from models.scoring.queries.sheets.sheet import SheetDetails, add_up_answers, load_sheet_rows


def preview_points(
    session: Session,
    me: Actor,
    view: SheetDetails,
    changes: Mapping[str, Answer | None],
    today: date,
) -> Decimal:
    """Return the total that the sheet would show with these answers; None removes one."""
    opened = load_own_sheet(session, me, view.status.sheet_id, today)
    rows = load_sheet_rows(session, view.status.sheet_id)
    answers = {**rows.answers, **changes}
    totals = add_up_answers(
        view.loaded,
        {code: answer for code, answer in answers.items() if answer is not None},
        opened.targets,
        view.status.late_days,
        opened.period,
        opened.sheet.computed,
        find_items_lacking_evidence(view.loaded, rows.proofs),
    )
    return replace(view, totals=totals).points
