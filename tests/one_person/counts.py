"""What must hold of every count, whatever the one person did.

The invariants read the record, the messages and what the real members did, never the product's own
verdict on whether a witness or a second teller was needed.
"""

import json
from collections import Counter
from datetime import timedelta

from hypothesis import event
from hypothesis.stateful import invariant

from models.people.tables import OfficeTerm, Unit
from models.record.tables import IssuedPaper, RecordEntry
from models.shared.messaging_tables import Letter
from models.voting.queries.motion import check_casting
from models.voting.rules.motion import Absent, VotingForm, read_terms
from models.voting.tables import Ballot, Elector, Motion, MotionState, OpenVote, PaperCount
from tests.one_person.votes import PAPER_BALLOTS, VoteRules

NOTICE = timedelta(minutes=5)


class CountRules(VoteRules):
    """The rules of seats and votes, with the invariants of counts."""

    def __init__(self, *args):
        super().__init__(*args)
        self.judged = set()

    def _reach(self, *outcomes):
        self.reached.update(outcomes)
        event(", ".join(outcomes))

    def _find_code(self, unit):
        return self.stage.rows(Unit, id=self.unit_ids[unit])[0].code

    @invariant()
    def check_counts(self):
        self._check_entries_can_be_replaced()
        self._check_provisional_results()
        self._judge_new_counts()

    def _check_provisional_results(self):
        """Nothing final rests on one, and each real voter whose hand was entered can annul it."""
        for motion in self.list_provisional():
            self._reach("provisional")
            assert not self.stage.rows(OfficeTerm, motion_id=motion.id)
            assert all(paper.at < motion.closed_at for paper in self.stage.rows(IssuedPaper))
            for unit, phone in self.list_real_voters(motion).items():
                if phone is not self.find_chair() and self._has_hand(motion, unit):
                    self.press(phone, f"hands.disputing:{motion.id}:{self.unit_ids[unit]}")
                    assert "biểu quyết lại" in " ".join(self.read_screen(phone, "hands.dispute"))

    def _has_hand(self, motion, unit):
        votes = self.stage.rows(OpenVote, motion_id=motion.id, unit_id=self.unit_ids[unit])
        return any(vote.hand for vote in votes)

    def _find_final_moment(self, motion):
        """Return when a result could no longer be changed by those whose hands it counts."""
        entries = self.stage.rows(RecordEntry, cluster_id=self.cluster_id, kind="hands-confirmed")
        return next((entry.at for entry in entries if motion.seal in entry.body), motion.closed_at)

    def _never_became_final(self, motion):
        """Say whether another vote replaced this one while its result was provisional."""
        entries = self.stage.rows(RecordEntry, cluster_id=self.cluster_id)
        kinds = {entry.kind for entry in entries if motion.seal in entry.body}
        return {"hands-pending", "vote-corrected"} <= kinds and "hands-confirmed" not in kinds

    def _check_entries_can_be_replaced(self):
        now = self.stage.clock()
        for motion in self.list_open_votes(VotingForm.OPEN):
            entered = {vote.unit_id for vote in self.stage.rows(OpenVote, motion_id=motion.id)}
            for unit, phone in self.list_real_voters(motion).items():
                if self.unit_ids[unit] in entered:
                    args = (self.find_actor(phone), motion.id, self.unit_ids[unit], now)
                    self.stage.do(lambda session, args=args: check_casting(session, *args))

    def _judge_new_counts(self):
        judges = {
            VotingForm.OPEN: self._judge_named,
            VotingForm.SECRET: self._judge_secret,
            VotingForm.PAPER: self._judge_paper,
        }
        provisional = {motion.id for motion in self.list_provisional()}
        for motion in self.stage.rows(Motion, state=MotionState.CLOSED):
            if motion.id not in self.judged | provisional and not self._never_became_final(motion):
                self.judged.add(motion.id)
                self._reach(motion.form.value, motion.kind.value)
                entries = self.stage.rows(RecordEntry, cluster_id=self.cluster_id, kind="closed")
                counts = [json.loads(entry.body)["facts"] for entry in entries]
                (facts,) = [x for x in counts if x["ballot"] == motion.seal]
                judges[motion.form](motion, facts)
                for unit, phone in self.list_real_voters(motion).items():
                    if self._has_receipt(phone, motion):
                        continue
                    assert self._was_told(phone, motion, "ballot-results", "hands-counted"), unit

    def _has_receipt(self, phone, motion):
        """Say whether she has counted the votes herself, and her chat shows their checkpoint."""
        letters = self.stage.rows(Letter, person_id=self.find_actor(phone).person_id)
        codes = [
            letter.params["checkpoint"]
            for letter in letters
            if letter.kind in ("ballot-results", "hands-counted")
            and letter.params.get("is_own")
            and "checkpoint" in letter.params
            and (letter.params["agenda"], letter.params["opening"])
            == (motion.session_id, motion.opening)
        ]
        return any(code in text for code in codes for text in phone.texts)

    def _was_told(self, phone, motion, *kinds):
        letters = self.list_letters(self.find_actor(phone).person_id, *kinds)
        openings = {(letter.params["agenda"], letter.params["opening"]) for letter in letters}
        return (motion.session_id, motion.opening) in openings

    def _judge_named(self, motion, facts):
        """A unit is counted as it voted, or as entered with a witness or after a warning."""
        for unit, phone in self.list_real_voters(motion).items():
            counted = facts["votes"].get(self._find_code(unit))
            if own := self.own_votes.get((motion.id, unit)):
                self._reach("own named vote")
                assert counted == {"marks": [own], "written": False}, f"{unit} voted {own}"
            elif counted is not None:
                self._judge_entry(motion, unit, phone, counted)

    def _judge_entry(self, motion, unit, phone, counted):
        if not counted["written"]:
            assert counted.get("hand"), f"{unit} seems to have voted itself"
        (entry,) = self.stage.rows(OpenVote, motion_id=motion.id, unit_id=self.unit_ids[unit])
        person_id = self.find_actor(phone).person_id
        is_chair = phone is self.find_chair()  # she chooses the moment of the count
        notice = timedelta() if is_chair else NOTICE
        was_warned = any(
            entry.at <= letter.sent_at <= self._find_final_moment(motion) - notice
            for letter in self.list_letters(person_id, "hands-entered", "witness-asked")
        )
        is_witnessed = motion.id in self.witnessed
        how = "written opinion" if counted["written"] else "hand"
        self._reach(how, "witnessed" if is_witnessed else "not witnessed")
        if not is_witnessed:
            assert was_warned, f"{unit} was counted by a {how} without notice"
        if entry.person_id != person_id:
            assert self._was_told(phone, motion, "hands-counted"), f"{unit} was not told"

    def _judge_secret(self, motion, facts):
        """Every real ballot is counted, none is cast for a real voter, and nobody is cut off."""
        roll = {x.unit_id: x for x in self.stage.rows(Elector, motion_id=motion.id)}
        is_remote = read_terms(motion.terms).absent is Absent.CAST
        for unit in self.list_real_voters(motion):
            has_voted, elector = (motion.id, unit) in self.own_votes, roll[self.unit_ids[unit]]
            assert (self._find_code(unit) in facts["turnout"]) == has_voted, unit
            is_awaited = (is_remote or elector.present) and not elector.excluded
            if motion.closed_at < motion.closes_at and is_awaited:
                assert has_voted, f"the vote ended early without {unit}"
        own = Counter(key for (vote, _), key in self.own_votes.items() if vote == motion.id)
        if own:
            self._reach("own secret vote")
        assert own <= Counter(motion.result["votes"])
        assert len(self.stage.rows(Ballot, motion_id=motion.id)) == len(facts["turnout"])

    def _judge_paper(self, motion, facts):
        """The result is what each real teller counted, and everybody reads who the tellers were."""
        own = [key for (vote, _), key in self.own_counts.items() if vote == motion.id]
        self._reach("real teller" if own else "no real teller")
        if not own:
            assert self.holds_two_units(), "one teller was enough"
        for key in own:
            assert facts["counts"][f"option:{key}"] == PAPER_BALLOTS, f"a teller counted {key}"
        tellers = {count.unit_id for count in self.stage.rows(PaperCount, motion_id=motion.id)}
        names = [f"Sở {unit}" for unit, unit_id in self.unit_ids.items() if unit_id in tellers]
        for unit, phone in self.list_real_voters(motion).items():
            lines = [x for text in phone.texts for x in text.splitlines() if "Kiểm phiếu:" in x]
            assert any(all(name in line for name in names) for line in lines), unit
