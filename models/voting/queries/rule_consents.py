"""Who has allowed a vote to be held below the cluster's own rule."""

from collections.abc import Sequence
from dataclasses import replace

from sqlmodel import Session, col, select

from models.people.queries.members import unit_names
from models.shared.audit import Audit
from models.shared.dates import local_date
from models.voting.queries.results import Result

SECONDED = "second-office"
"""The audit log's verb for a change that a second office has confirmed."""


def add_rule_consents(session: Session, results: Sequence[Result]) -> tuple[Result, ...]:
    """Fill in `rule_confirmed_by` for the papers that give these results."""
    things = {f"motion:{result.motion_id}": result for result in results}
    entries = select(Audit).where(col(Audit.thing).in_(things), Audit.verb == SECONDED)
    for entry in session.exec(entries).all():
        name = ""
        if unit_id := entry.unit_id:
            name = unit_names(session, [unit_id], local_date(entry.at))[unit_id][0]
        things[entry.thing] = replace(things[entry.thing], rule_confirmed_by=name)
    return tuple(things.values())
