"""Which of the head's steps are done, judged by the tasks behind them, and who heads next year."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from models.people.rules.year_head import find_year_head
from models.scoring.tables import PeriodCode
from models.shared.years import YearKind
from models.year.queries.calendar_rows import YearRecords
from models.year.rules.steps import YearStep


@dataclass(frozen=True, slots=True)
class Succession:
    """The unit that heads a year at its end, and the one that heads the next, if known."""

    outgoing_id: int
    incoming_id: int | None

    @property
    def stays(self) -> bool:
        """Whether the same unit goes on, so that nothing is handed over."""
        return self.outgoing_id == self.incoming_id


def find_succession(records: YearRecords, year: int) -> Succession | None:
    """Find the year's outgoing and incoming head in one cluster's terms; None without a head."""
    year_kind = records.clusters[0].year_kind if records.clusters else YearKind.CALENDAR
    terms = sorted(records.heads, key=lambda term: term.from_on)
    outgoing = find_year_head(terms, year, year_kind)
    if outgoing is None:
        return None

    # A term that ends in the first quarter only runs on until the year-end conference.
    following = (x.unit_id for x in terms if x.to_on > year_kind.get_closing_season(year)[1])
    return Succession(outgoing.unit_id, next(following, None))


def find_coming_term(records: YearRecords, unit_ids: Collection[int], today: date) -> date | None:
    """Return the day from which one of these units heads the cluster, unless one heads it now."""
    terms = [term for term in records.heads if term.unit_id in unit_ids and term.to_on >= today]
    first_day = min((term.from_on for term in terms), default=None)
    return first_day if first_day and first_day > today else None


def list_done_steps(records: YearRecords, year: int) -> frozenset[YearStep]:
    """Return the head's asked steps that are done, from the records of one cluster and year.

    Earlier versions let the head tick any of them. Such a tick still counts where the work was done
    outside the product, and never where the product holds the unfinished task.
    """
    ticked = {row.code for row in records.done}
    scored = any(row.period is PeriodCode.YEAR_END for row in records.periods)
    unsigned = any(row.unsigned for row in records.agreements)
    succession = find_succession(records, year)
    done = {
        YearStep.PLAN: records.criteria and records.planned,
        YearStep.SIGNING: YearStep.SIGNING in ticked and not unsigned,
        YearStep.GUIDANCE: YearStep.GUIDANCE in ticked or scored,
        YearStep.DOSSIER: records.dossiers or (YearStep.DOSSIER in ticked and not scored),
        YearStep.HANDOVER: YearStep.HANDOVER in ticked or (succession and succession.stays),
    }
    return frozenset(step for step, is_done in done.items() if is_done)
