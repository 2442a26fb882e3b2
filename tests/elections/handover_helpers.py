"""Helpers and values that `test_handover.py` shares with other tests."""

from datetime import UTC, datetime

from models.elections.actions import handover as act
from models.elections.rules.handover import find_line_position
from models.elections.tables import Handover, HandoverItem
from models.reminders.duties.calendar import list_duties
from models.voting.rules.motion import MotionKind
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep
from tests.elections.election_helpers import Elections
from tests.year.calendar_helpers import store_issued_calendar

JANUARY = datetime(2027, 1, 10, 2, tzinfo=UTC)


class Handing:
    """Kho bạc follows Cục Thuế; the calendar of 2026 is in force."""

    def __init__(self, stage):
        self.stage, self.sitting = stage, Elections(stage)
        motion = self.sitting.elected(MotionKind.HEAD, "Kho bạc")
        stage.do(
            lambda s: store_issued_calendar(
                s, self.sitting.actor(s, "Cục Thuế"), self.sitting.cluster_id_in(s), 2026,
                stage.clock(),
            )
        )  # fmt: skip
        self.sitting.records(motion)
        self.id = self.row.id

    @property
    def row(self):
        return self.stage.rows(Handover)[0]

    def new_year(self):
        self.stage.clock.advance(JANUARY - self.stage.clock())
        return self

    def by(self, verb, *args, who="Cục Thuế", **how):
        return self.stage.do(self.doing(verb, *args, who=who, **how))

    def doing(self, verb, *args, who="Cục Thuế", **how):
        me = self.stage.do(lambda session: self.sitting.actor(session, who))
        return lambda session: verb(session, me, self.id, *args, self.stage.clock(), **how)

    def gives_all(self, but=()):
        self.by(
            act.mark_handed_over, [place for place in range(10) if place not in but], given=True
        )
        return self

    def lines(self):
        return sorted(self.stage.rows(HandoverItem), key=lambda line: find_line_position(line.code))

    def owes(self):
        """Who owes the handover now: units' ids."""
        number = self.sitting.cluster_id
        duties = self.stage.do(lambda s: list_duties(s, [number], self.stage.clock()))
        return {duty.unit_id for duty in duties if duty.about["code"] == "handover"}

    def is_done(self):
        number = self.sitting.cluster_id
        calendar = self.stage.do(lambda s: load_year_calendar(s, number, 2026, self.stage.clock()))
        return calendar.get_state(YearStep.HANDOVER).done
