"""What waits in the latest period: sheets to appraise, explanations and objections to answer."""

from functools import cached_property

from handlers.toolkit.turn import Turn
from models.scoring.queries.appraisal_overview import (
    AppraisalOverview,
    UnitAppraisal,
    WaitingExplanation,
    load_appraisal_overview,
)
from models.scoring.queries.score_table.ranking import Objection, load_objections
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.scoring.visibility import build_reader


class Waiting:
    """A period's open work as one person may see it. Each part is read at most once."""

    def __init__(self, turn: Turn, period: Period | None) -> None:
        self._turn = turn
        self._period = period

    @cached_property
    def _appraisal(self) -> AppraisalOverview | None:
        turn = self._turn
        period = self._period
        if period is None or period.stage is not Stage.APPRAISAL:
            return None
        reader = build_reader(turn.session, turn.me, period, turn.today)
        return load_appraisal_overview(turn.session, period, reader, turn.now, turn.today)

    @property
    def sheets(self) -> list[UnitAppraisal]:
        """The submitted sheets that this person appraises."""
        rows = self._appraisal.rows if self._appraisal else ()
        return [row for row in rows if row.mine and row.submitted]

    @property
    def explanations(self) -> tuple[WaitingExplanation, ...]:
        """The explanations that this person has yet to answer."""
        return self._appraisal.waiting if self._appraisal else ()

    @cached_property
    def objections(self) -> list[Objection]:
        """The objections without an answer, which every member may read."""
        turn = self._turn
        period = self._period
        if period is None or period.stage is not Stage.REVIEW:
            return []
        objections = load_objections(turn.session, period.id, turn.today)
        return [objection for objection in objections if objection.waits]

    def find_sheet(self, unit_id: int) -> UnitAppraisal | None:
        """Return a unit's sheet, if this person appraises it."""
        return next((row for row in self.sheets if row.unit_id == unit_id), None)

    def list_objections_by(self, unit_id: int | None) -> list[Objection]:
        """Return a unit's objections that have no answer."""
        return [objection for objection in self.objections if objection.by_unit_id == unit_id]
