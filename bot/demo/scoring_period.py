"""Plays a whole cluster through a scoring period, by the same actions that the buttons call."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from random import Random

from sqlmodel import Session

from bot.demo.answers import parse_scripted_answer
from bot.demo.cluster import attach_sample_evidence
from bot.demo.personas import Cast, Persona, load_persona_actor
from bot.files.store import Store
from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from models.people.access import Actor
from models.scoring import access
from models.scoring.actions import appraisal
from models.scoring.actions import period as period_act
from models.scoring.actions.sheets import sheet, submission
from models.scoring.actions.sheets.sheet import WantedEntry
from models.scoring.queries.progress_board import find_sheet_id
from models.scoring.queries.sheets.sheet import load_sheet_details
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date

Typed = Mapping[str, Mapping[str, str]]
"""Unit -> item -> the typed answer. Items left out get the best answer."""
Proven = Mapping[str, Sequence[tuple[str, str, str]]]
"""Unit -> (item, file name, cited decision)."""
Changed = Mapping[str, Mapping[str, tuple[str, str]]]
"""Unit -> item -> the appraiser's points and reason."""


@dataclass(frozen=True, slots=True)
class Month:
    """A cluster whose scoring period is being played. `now` is when the demo begins."""

    cast: Cast
    store: Store
    now: datetime
    rng: Random
    cluster: str
    head_unit: str
    deputy_unit: str
    period_id: int = 0
    """The period's id; 0 until it is opened."""

    def count_back(self, days: int, minutes: int = 0) -> datetime:
        """Return the time `days` before the demo begins, plus `minutes`."""
        return self.now - timedelta(days=days) + timedelta(minutes=minutes)

    @property
    def cluster_id(self) -> int:
        """The id of the cluster."""
        return self.cast.get_leader(self.cluster, self.head_unit).seat.cluster.id

    def list_leaders(self) -> Iterator[tuple[str, Persona]]:
        """Yield each unit's short name and leader, in the order of the cast."""
        for persona in self.cast.list_in_cluster(self.cluster):
            if persona.seat.unit is not None:
                yield persona.seat.unit.short_name, persona

    def load_leader(self, session: Session, unit: str, now: datetime) -> Actor:
        """Return the Actor of a unit's leader on that day."""
        return load_persona_actor(session, self.cast.get_leader(self.cluster, unit), now)

    def get_unit_id(self, name: str) -> int:
        """Return the id of the unit with this short name."""
        return self.cast.get_leader(self.cluster, name).unit_id

    def load_head(self, session: Session, now: datetime) -> Actor:
        """Return the head's Actor on that day."""
        return self.load_leader(session, self.head_unit, now)

    def load_appraiser(self, session: Session, unit: str, now: datetime) -> Actor:
        """Return who appraises a unit: the head, or the deputy for the head's own unit."""
        who = self.deputy_unit if unit == self.head_unit else self.head_unit
        return self.load_leader(session, who, now)

    def load_sheet_id(self, session: Session, unit: str) -> int:
        """Return the id of a unit's sheet."""
        sheet_id = find_sheet_id(session, self.period_id, self.get_unit_id(unit))
        if sheet_id is None:
            raise LookupError(unit)
        return sheet_id


def open_month(session: Session, month: Month, opened: int, due: int) -> Month:
    """Open the year-end period `opened` days ago, with its deadline `due` days ago."""
    now = month.count_back(opened)
    period_id = period_act.open_period(
        session,
        month.load_head(session, now),
        month.cluster_id,
        get_local_date(now).year,
        PeriodCode.YEAR_END,
        compute_day_end(get_local_date(month.count_back(due))),
        period_act.DEFAULT_GRACE_DAYS,
        now,
    )
    return replace(month, period_id=period_id)


def hand_in(session: Session, month: Month, days: int, declared: Typed, proven: Proven) -> None:
    """Fill in every unit's sheet, attach its evidence and submit it, `days` days ago."""
    for number, (unit, leader) in enumerate(month.list_leaders()):
        now = month.count_back(days, 25 * number)
        me = load_persona_actor(session, leader, now)
        sheet_id = month.load_sheet_id(session, unit)
        open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now))
        view = load_sheet_details(session, open_sheet, now)
        answers = declared[unit]
        wanted = {
            code: WantedEntry(parse_scripted_answer(state, answers.get(code)), "")
            for code, state in view.items.items()
        }
        sheet.apply_workbook(session, me, sheet_id, wanted, compute_sheet_stamp(view), now)
        attach_sample_evidence(session, month.store, me, sheet_id, proven.get(unit, ()), now)
        submission.submit_sheet(session, me, sheet_id, now + timedelta(minutes=20))


def appraise_sheets(session: Session, month: Month, days: int, changed: Changed) -> None:
    """Appraise every sheet and send its unit the result, `days` days ago."""
    for number, (unit, _) in enumerate(month.list_leaders()):
        now = month.count_back(days, 20 * number)
        me = month.load_appraiser(session, unit, now)
        sheet_id = month.load_sheet_id(session, unit)
        for code, (points, why) in changed.get(unit, {}).items():
            appraisal.change_item(session, me, sheet_id, code, points, why, None, now)
        appraisal.agree_rest(session, me, sheet_id, "", now)
        appraisal.send_appraisal(session, me, sheet_id, now)
