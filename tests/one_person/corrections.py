"""Attempts to take back what the units have voted for, which a short exploration seldom reaches."""

import json

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant

from bot.files.import_export import import_criteria
from models.honours.tables import HonourProposal, HonourState
from models.record.tables import RecordEntry
from models.scoring.tables import Agreed, Reopening, TableVersion
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState
from tests.admin.clerk import CODE
from tests.criteria.rules.criteria_tables import sample_document
from tests.one_person.counts import CountRules
from tests.one_person.machine import DEPUTY, MEMBER, SECRETARY, UNITS
from tests.one_person.votes import REMOTELY, draw_one, list_answers
from tests.scoring.way import PeriodDriver
from tests.stage import MONDAY

REASON = "Lý do của một người"


class CorrectionRules(CountRules):
    """The real units pass an honour and elect a head. Nobody of them votes or confirms again."""

    @initialize(data=st.data())
    def set_up(self, data):
        absent = draw_one(data, "has not joined", ("", DEPUTY, SECRETARY), "")
        self.seat_people(set(UNITS) - {absent})
        self.decided = []
        for kind in ("honour", "head"):
            motion = self._let_everybody_vote(data, kind)
            self._count(motion)
            self.decided.append(motion.id)
        moves = {"withdraws": self._try_to_withdraw, "votes again alone": self._vote_again_alone}
        for move in data.draw(st.permutations(list(moves)), label="then"):
            moves[move](data)
        self._try_to_correct_score()

    def _let_everybody_vote(self, data, kind):
        form = draw_one(data, "form", (VotingForm.OPEN, VotingForm.SECRET), VotingForm.SECRET)
        chair = self.find_chair()
        self.press(chair, f"voting.open:{self._draft_motion(data, chair, form, kind, REMOTELY)}")
        while self.press_offered(chair, "voting.opened"):  # again after a warning
            pass
        (motion,) = self.list_open_votes()
        answer = next(iter(list_answers(motion)))
        for unit, phone in self.list_real_voters(motion).items():
            self._take_part(motion, unit, phone, answer)
        self._cast(self.browsers[0], motion, answer)
        return motion

    def _give_reason_and_confirm(self, data, question, act):
        """Open a question for a reason, go through with it, and answer one's own request."""
        browser = self.browsers[0]
        self.press(browser, question)
        if self.read_card(browser).asks:
            self.run(browser.send(REASON))
        if self.press_offered(browser, act):
            self.reached.add(act)
        if request := self.read_screen(browser, "consent.decline"):
            self.press(browser, next(iter(request.values())).replace("decline", "give"))
        if draw_one(data, "answers a message", (False, True), False):
            self._answer(data)

    def _try_to_withdraw(self, data):
        for proposal in self.stage.rows(HonourProposal):
            self._give_reason_and_confirm(data, f"honours.back:{proposal.id}", "honours.withdraw")

    def _vote_again_alone(self, data):
        for motion_id in self.decided:
            self._give_reason_and_confirm(data, f"revote.ask:{motion_id}", "revote.open")
        for revote in self.list_open_votes():
            self._cast(self.browsers[0], revote, list(list_answers(revote))[-1])
            self._count(revote)
        self.wait(days=4)

    def _try_to_correct_score(self):
        """Ask for other points in a locked table, and answer one's own request."""
        stage, browser = self.stage, self.browsers[0]
        document = sample_document()
        stage.do(lambda session: import_criteria(session, CODE, document, MONDAY, adopted=True))
        way = PeriodDriver(stage, CODE)
        for step in (way.submit_all, way.close, way.appraise_all, way.open):
            step()
        self.wait(days=7)
        way.agree()
        self.press(browser, f"agreeing.correct:{way.sheet_of(MEMBER)}:1")
        self.run(browser.send(f"80 vì {REASON}"))
        if self.press_offered(browser, "agreeing.request"):
            self.reached.add("agreeing.request")
        for request in stage.rows(Reopening):
            self.press(browser, f"agreeing.confirm:{way.period_id}:{request.id}")

    @invariant()
    def the_agreed_points_stand(self):
        assert self.stage.rows(Agreed) == [], "one person has changed a locked score"
        assert [row.version for row in self.stage.rows(TableVersion)] == [1]

    @invariant()
    def what_the_units_decided_stands(self):
        for motion_id in self.decided:
            (motion,) = self.stage.rows(Motion, id=motion_id)
            assert motion.state is MotionState.CLOSED, "one person has cancelled a decided vote"
            assert motion.result["elected"], "the units have passed nothing to take back"
            assert not motion.corrections, "one person has set a vote aside"
        assert [row.state for row in self.stage.rows(HonourProposal)] == [HonourState.PROPOSED]
        entries = self.stage.rows(RecordEntry, cluster_id=self.cluster_id)
        assert not {json.loads(x.body)["kind"] for x in entries} & {
            "vote-corrected",
            "honour-decided",
        }
