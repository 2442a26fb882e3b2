"""The duties that a unit keeps after it has left its cluster."""

from collections.abc import Iterable

from models.people.visibility import KeptPlace
from models.scoring.tables import ExchangeKind
from models.shared.duties import Duty, DutyKind


def is_duty_of_scored_unit(duty: Duty) -> bool:
    """Say whether a unit has this because it is scored: a sheet, cross-scores, a reply, a right."""
    if duty.kind is DutyKind.ANSWER:
        return duty.about["what"] == ExchangeKind.QUESTION or duty.is_optional
    return duty.kind in (DutyKind.SHEET, DutyKind.CROSS)


def is_duty_kept(duty: Duty, places: Iterable[KeptPlace]) -> bool:
    """Say whether a former member owes this in a period in which it keeps its place."""
    if not is_duty_of_scored_unit(duty):
        return False
    subject = (duty.cluster_id, duty.unit_id, duty.about.get("year"), duty.about.get("code"))
    return any(
        subject == (place.cluster_id, place.unit_id, place.year, place.code) for place in places
    )
