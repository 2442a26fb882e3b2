"""Helpers and values that `test_score_table_votes.py` shares with other tests."""

from datetime import timedelta
from decimal import Decimal
from unittest.mock import DEFAULT, patch

from models.criteria.rules.answers import Answer
from models.scoring.actions import stage_changes as steps
from models.scoring.actions.score_table import review
from models.scoring.actions.sheets import proxy
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.time_limits import Timer
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import Exchange, Period
from models.voting.actions import counting
from models.voting.actions.conferences.scoring_session import draft_score_motion
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.score_motion import ScoreMotion
from tests.honours.honours_helpers import Honours
from tests.meetings.rollcall_helpers import EIGHT, CalledMeeting
from tests.scoring.sheets.proxy_helpers import Absent
from tests.voting.sessions import SessionDriver

WHY = "Hội nghị thống nhất theo biên bản"
FIVE_AGAINST = (None, None, None, *["no"] * 5)
"""The head and two others keep silent, which leaves a remote vote without its quorum."""


class Review(SessionDriver):
    """A conference with an open table, in which one unit has no sheet."""

    votes, voted = Honours.votes, Honours.voted

    def __init__(self, stage):
        self.way = way = Absent(stage)
        self.period_id, self.sheet_id = way.period_id, way.sheet_of("Kho bạc")
        self.meeting = CalledMeeting(stage)
        way.submit_all({n: {"I.1.1": Answer(Decimal(99))} for n in range(8)}, but=(way.place,))
        stage.clock.advance(EIGHT - stage.clock())
        super().__init__(stage, meeting_id=self.meeting.opened().id)
        for _, name in self.units():
            self.meeting.comes(name, 0)
        self.by(end_timer, self.period_id, Timer.SHEETS)
        way.open()

    def read(self, query):
        return self.stage.do(lambda s: query(s, s.get_one(Period, self.period_id)))

    def open_vote(self, *, is_revote=False):
        motion = self.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
        if is_revote:
            self.declare_revote(motion)
        self.open(motion)
        self.stage.clock.advance(timedelta(seconds=1))
        return motion

    def decide(self, motion, mark="yes"):
        """Count a vote and leave the table unlocked, as the clock did up to version 0.8.0."""
        self.cast_all(motion, *[mark] * 8)
        with patch.multiple(counting, apply_table_vote=DEFAULT, publish_corrected_table=DEFAULT):
            self.count_by_clock(motion)

    def count_by_clock(self, motion):
        clock = self.stage.clock
        clock.set(self.motion(motion).closes_at)
        self.stage.do(lambda session: counting.close_due(session, self.stage.keys, motion, clock()))

    def lock(self):
        self.by(end_timer, self.period_id, Timer.OBJECTIONS)
        self.by(steps.lock_agreed_table, self.period_id)

    def change_points(self, points="29"):
        self.by(review.record_agreed_points, self.sheet_id, "I.1.1", points, WHY)

    def accept_objection(self):
        self.by(review.object_to, self.sheet_id, "I.1.1", WHY, who="Hải quan")
        self.by(review.answer_objection, self.stage.rows(Exchange)[-1].id, "29", WHY)

    def enter_sheet(self):
        self.by(proxy.enter_sheet, self.way.sheet_id, self.way.paper(), 0)

    def vote_on_paper_total(self, points):
        change = ScoreMotion(self.way.sheet_id, WHOLE, points, WHY)
        motion = self.by(
            lambda s, me, now: (
                draft_score_motion(s, me, change, "Sửa điểm", now, session_title="").id
            )
        )
        self.open(motion)
        self.cast_all(motion, *["yes"] * 8)
        self.close_early(motion)

    def record_ground(self):
        ground = self.read(load_period_criteria).table.ineligibility[0].code
        self.by(review.record_ineligibility, self.period_id, self.unit("Kho bạc"), ground, WHY)

    def reopen(self):
        self.lock()
        self.by(steps.ask_reopening, self.period_id, WHY)
        until = self.stage.clock() + timedelta(days=1)
        self.by(steps.confirm_reopening, self.period_id, until, who="Quản lý thị trường")
