"""A meeting at its open score table, in which a rival leads the head by two points."""

from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.scoring.queries.score_table.ranking import serialize_score_table
from models.scoring.tables import Period
from models.voting.actions.conferences.scoring_session import draft_score_motion
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.rules.score_motion import ScoreMotion
from tests.scoring.way import PeriodDriver
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

WHY = "giải ngân chậm"


def score_units(stage):
    """Let Kho bạc lead with 100 points for I.1.1, the head follow with 98, and the rest have 90."""
    way = PeriodDriver(stage)
    points = {way.sheet_of("Kho bạc"): 100, way.sheet_of("Cục Thuế"): 98}
    sheets = stage.do(lambda session: [sheet.id for sheet in way.sheets(session)])
    way.submit_all(
        {
            place: {"I.1.1": Answer(Decimal(points.get(sheet, 90)))}
            for place, sheet in enumerate(sheets)
        }
    )
    way.close()
    return way


class Sitting(Room):
    """A meeting at its open score table."""

    def __init__(self, stage, *absent):
        self.way = score_units(stage)
        self.way.open()
        super().__init__(stage, *absent)
        SessionDriver.everybody_joins(self)
        self.sheet_id = self.way.sheet_of("Kho bạc")

    def draft(self, typed, exchange_id=None, code="I.1.1"):
        change = ScoreMotion(self.sheet_id, code, typed, WHY, exchange_id, "", "Không thông qua")
        return self.by(
            lambda session, me, now: (
                draft_score_motion(session, me, change, "Sửa điểm", now, session_title="").id
            )
        )

    def decide(self, motion, mark):
        self.open(motion)
        self.cast_all(motion, *[mark] * 8)
        self.close_early(motion)

    def raise_hands(self, motion):
        self.open(motion)
        self.by(enter_remaining_hands, motion, ["yes"])
        self.count_or_ask(motion)

    def read_units(self):
        def read(session, _me, now):
            return serialize_score_table(session, session.get_one(Period, self.way.period_id), now)

        return self.by(read)["units"]
