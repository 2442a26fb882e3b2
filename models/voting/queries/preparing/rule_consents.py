"""A vote's exceptions: who allowed a lower rule than the cluster's, and what extended it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.queries.members import map_unit_names
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest
from models.shared.audit import Audit
from models.shared.audit_verbs import ABSENCE, SECONDED
from models.shared.dates import get_local_date
from models.voting.queries.outcome.results import Result
from models.voting.rules.further_round import count_by_those_present, has_default_majority
from models.voting.rules.motion import read_terms


def add_rule_consents(session: Session, results: Sequence[Result]) -> tuple[Result, ...]:
    """Fill in `rule_confirmed_by` and `absences` for the papers that give these results."""
    things = {f"motion:{result.motion_id}": result for result in results}
    entries = select(Audit).where(
        col(Audit.thing).in_(things), col(Audit.verb).in_((SECONDED, ABSENCE))
    )
    for entry in session.exec(entries.order_by(col(Audit.id))).all():
        if entry.verb == ABSENCE:
            absences = (
                *things[entry.thing].absences,
                (entry.at, datetime.fromisoformat(entry.new)),
            )
            things[entry.thing] = replace(things[entry.thing], absences=absences)
            continue
        name = ""
        if unit_id := entry.unit_id:
            name = map_unit_names(session, [unit_id], get_local_date(entry.at))[unit_id][0]
        result = things[entry.thing]
        is_by_those_present = _is_for_those_present(
            session.get_one(ConsentRequest, entry.new["request"])
        )
        things[entry.thing] = replace(
            result, rule_confirmed_by=name, is_by_those_present=is_by_those_present
        )
    return tuple(things.values())


def _is_for_those_present(consent: ConsentRequest) -> bool:
    """Say whether a consent is only to a majority of those present, in place of the default."""
    if consent.kind is not ConsentKind.LOWER_RULE:
        return False
    terms, rule = (read_terms(consent.details[key]) for key in ("terms", "rule"))
    is_same_share = terms.thresholds == count_by_those_present(rule).thresholds
    return has_default_majority(rule) and is_same_share and terms.quorum == rule.quorum
