"""Helpers and values that `test_handover.py` shares with other tests."""

from datetime import UTC, datetime

from models.elections.tables import Handover, HandoverItem
from models.reminders.duties.calendar import list_duties
from models.voting.rules.motion import MotionKind
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep
from tests.elections.election_helpers import Elections
from tests.year.calendar_helpers import store_issued_calendar

JANUARY = datetime(2027, 1, 10, 2, tzinfo=UTC)
CHECKLIST = (
    *("regulation", "agreement", "sheets", "summary", "minutes"),
    *("dossier", "contacts", "questions", "pennant", "money"),
)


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

    def store_checklist(self, ticked=(), notes=None, added=()):
        """Store the ten lines and the added ones, as version 0.10.0 left them."""
        titles = dict.fromkeys(CHECKLIST, "") | {f"own:{n}": x for n, x in enumerate(added)}

        def store(session):
            session.get_one(Handover, self.id).version += 1
            for code, title in titles.items():
                state = {"given": code in ticked, "note": (notes or {}).get(code, "")}
                session.add(HandoverItem(handover_id=self.id, code=code, title=title, **state))

        self.stage.do(store)
        return self

    def list_given(self):
        return {line.code for line in self.stage.rows(HandoverItem) if line.given}

    def owes(self):
        """Who owes the handover now: units' ids."""
        number = self.sitting.cluster_id
        duties = self.stage.do(lambda s: list_duties(s, [number], self.stage.clock()))
        return {duty.unit_id for duty in duties if duty.about["code"] == "handover"}

    def is_done(self):
        number = self.sitting.cluster_id
        calendar = self.stage.do(lambda s: load_year_calendar(s, number, 2026, self.stage.clock()))
        return calendar.get_state(YearStep.HANDOVER).done
