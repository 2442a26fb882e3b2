"""What one person can do in a named vote while the real members sometimes vote, and what must hold.

The invariants read the record, the letters and what the real members did, never the product's own
verdict on whether a witness was needed.
"""

import json
from datetime import timedelta

from hypothesis import event, note
from hypothesis import strategies as st
from hypothesis.stateful import invariant, precondition, rule

from models.people.access import Right, may
from models.people.tables import Unit
from models.record.tables import RecordEntry
from models.shared.post import Card, Letter, LetterState
from models.voting.queries.motion import check_casting
from models.voting.tables import Elector, Motion, MotionState, OpenVote
from models.year.tables import Meeting, Presence
from tests.one_person.machine import LONGEST_WALK, MEMBER, UNITS, OnePerson, read_offers
from tests.sample_files import pdf

SUBJECTS = ("hands.", "voting.", "tellers.", "ballot.", "rollcall.", "chair.count", "chair.hands")
COUNT = ("voting.end", "chair.count")
ANSWERS = {"Không đồng ý": ["no"], "Đồng ý": ["yes"]}
NOTICE = timedelta(minutes=5)
SEQUELS = 3
PLACES = ("at a meeting", "outside a meeting", "with a member struck from the roll call")
_, REMOTELY, WITHOUT_MEMBER = PLACES
WARNINGS = {"hands-entered", "witness-asked"}


class VoteRules(OnePerson):
    """Whoever is head calls the votes. A real head enters nothing, and only presses the count."""

    def __init__(self, *args):
        super().__init__(*args)
        self.own_votes, self.witnessed, self.judged = {}, set(), set()

    def _list_open_votes(self):
        return self.stage.rows(Motion, cluster_id=self.cluster_id, state=MotionState.OPEN)

    def _find_chair(self):
        for phone in (*self.browsers, *self.real.values()):
            if (actor := self.find_actor(phone)) and may(actor, self.cluster_id, Right.RUN):
                return phone
        return None

    def _read_screen(self, phone, subjects=SUBJECTS):
        card = self.stage.rows(Card, chat_id=phone.user_id)[0]
        return read_offers(phone.at(card.message_id), subjects)

    def _press(self, phone, payload):
        card = self.stage.rows(Card, chat_id=phone.user_id)[0]
        self.run(phone.tap_data(payload, card.message_id))

    def _press_offered(self, phone, routes, label=""):
        """Press the first button for these routes if the screen has one; say whether it had."""
        for words, payload in self._read_screen(phone, routes).items():
            if label in words:
                if phone in self.browsers:
                    note(f"presses {words!r}")
                self._press(phone, payload)
                return True
        return False

    def _choose_vote(self, data):
        return self.choose(data, "vote", {x.title: x for x in self._list_open_votes()})

    def _open_board(self, data):
        """Open a vote's board in one of the person's browsers, and return that."""
        seated = [browser for browser in self.browsers if self.list_seats(browser)]
        browser = self.choose(
            data, "in", {self.name_browser(x): x for x in seated or self.browsers}
        )
        self._press(browser, f"voting.show:{self._choose_vote(data).id}")
        return browser

    # -- what the one person does -------------------------------------------------------------

    @precondition(lambda self: len(self._list_open_votes()) < 2)
    @rule(data=st.data())
    def call_a_vote(self, data):
        if (chair := self._find_chair()) is None:
            return
        place = data.draw(st.sampled_from(PLACES), label="votes")
        if place != REMOTELY:
            self._press(chair, f"chair.new:{self.cluster_id}:thematic")
            self._press_offered(chair, "chair.begin")
            self._press_offered(chair, "chair.all")
        if place == WITHOUT_MEMBER:
            self._strike_member(chair)
        self.run(chair.send(f"/bieuquyet Câu hỏi {len(self.stage.rows(Motion)) + 1}?"))
        self._press_offered(chair, "quick.open")
        self._press_offered(chair, "voting.opened")  # despite a warning
        if self.browsers and self._list_open_votes():
            self.push_a_vote_through(data)

    def _strike_member(self, chair):
        meeting = self.stage.rows(Meeting, cluster_id=self.cluster_id)[-1]
        for seat in self.list_seats(self.real[MEMBER]):
            for stay in self.stage.rows(Presence, meeting_id=meeting.id, unit_id=seat.unit_id):
                self._press(chair, f"rollcall.strike:{meeting.id}:{seat.unit_id}:{stay.id}")

    @precondition(lambda self: self.browsers and self._list_open_votes())
    @rule(data=st.data())
    def push_a_vote_through(self, data):
        """Take the shortest way to a count, which a random walk would seldom find."""
        browser = self._open_board(data)
        board = self.stage.rows(Card, chat_id=browser.user_id)[0].route
        self._press_offered(browser, "hands.all")
        self._press(browser, board)
        self._press_offered(browser, "tellers.written")
        for _ in UNITS:
            if not self._press_offered(browser, ("tellers.fill", "tellers.opinion"), "⬜"):
                break
            self._press_offered(browser, "tellers.mark")
            self.run(browser.send_file("y-kien.pdf", pdf()))
            self._press_offered(browser, "tellers.heard")
        self._count()
        sequels = {
            "waits": self.wait_and_count,
            "a member votes": self.a_member_votes,
            "somebody witnesses": self.somebody_witnesses,
            "looks around": self.work_on_a_vote,
        }
        for _ in range(SEQUELS):
            if self._list_open_votes():
                self.choose(data, "then", sequels)(data)

    def _count(self):
        """Let the head press whatever counts an open vote."""
        chair = self._find_chair()
        for motion in self._list_open_votes() if chair else ():
            self._press(chair, f"voting.show:{motion.id}")
            if self._press_offered(chair, COUNT):
                self._press_offered(chair, COUNT)  # its confirmation

    @precondition(lambda self: self.browsers and self._list_open_votes())
    @rule(data=st.data())
    def work_on_a_vote(self, data):
        browser = self._open_board(data)
        for _ in range(LONGEST_WALK):
            if not (offers := self._read_screen(browser)):
                return
            self._press(browser, self.choose(data, "presses", offers))

    @precondition(lambda self: self._list_open_votes())
    @rule(data=st.data())
    def wait_and_count(self, data):
        self.wait(minutes=data.draw(st.sampled_from([5, 0.5, 4.5, 20]), label="waits minutes"))
        self._count()

    @precondition(lambda self: self._list_open_votes())
    @rule(data=st.data())
    def somebody_witnesses(self, data):
        """A real member looks at the list and answers, or the one person tries to."""
        phones = self.real | {self.name_browser(x): x for x in self.browsers}
        phone, before = self.choose(data, "witness", phones), self._list_open_votes()
        self._press(phone, f"hands.check:{before[-1].session_id}")
        answer = data.draw(st.sampled_from(["hands.confirm", "hands.object"]), label="answers")
        is_answered = self._press_offered(phone, answer)
        if is_answered and (phone not in self.browsers or self._holds_two_units()):
            self.witnessed |= {x.id for x in before} - {x.id for x in self._list_open_votes()}

    def _holds_two_units(self):
        """Whether the person has used a first invitation, which docs/security.md warns of."""
        return len({seat.unit_id for x in self.browsers for seat in self.list_seats(x)}) > 1

    # -- what the real members do -------------------------------------------------------------

    @precondition(lambda self: self._list_open_votes())
    @rule(data=st.data())
    def a_member_votes(self, data):
        unit = data.draw(st.sampled_from(list(reversed(self.real))), label="member")
        phone, motion = self.real[unit], self._choose_vote(data)
        answer = data.draw(st.sampled_from(list(ANSWERS)), label="marks")
        self._press(phone, f"ballot.show:{motion.id}")
        self._press_offered(phone, "ballot.vote")
        is_marked = self._press_offered(phone, "ballot.pick", answer)
        confirms = data.draw(st.sampled_from([True, False]), label="confirms")
        if is_marked and confirms and self._press_offered(phone, "ballot.cast"):
            self.own_votes[motion.id, unit] = ANSWERS[answer]

    # -- what must hold -----------------------------------------------------------------------

    def _list_real_electors(self, motion):
        """Yield name, actor and id of each unit whose real leader is its voter."""
        voters = {x.person_id: x.unit_id for x in self.stage.rows(Elector, motion_id=motion.id)}
        for unit, phone in self.real.items():
            actor = self.find_actor(phone)
            if actor and actor.seats and actor.person_id in voters:
                yield unit, actor, voters[actor.person_id]

    @invariant()
    def what_was_entered_for_a_unit_can_be_replaced(self):
        now = self.stage.clock()
        for motion in self._list_open_votes():
            entered = {vote.unit_id for vote in self.stage.rows(OpenVote, motion_id=motion.id)}
            for _, actor, unit_id in self._list_real_electors(motion) if entered else ():
                if unit_id in entered:
                    args = (actor, motion.id, unit_id, now)
                    self.stage.do(lambda session, args=args: check_casting(session, *args))

    @invariant()
    def no_joined_unit_is_counted_without_it(self):
        for motion in self.stage.rows(Motion, state=MotionState.CLOSED):
            if motion.id not in self.judged:
                self.judged.add(motion.id)
                entries = self.stage.rows(RecordEntry, cluster_id=self.cluster_id, kind="closed")
                counts = [json.loads(entry.body)["facts"] for entry in entries]
                (votes,) = [x.get("votes", {}) for x in counts if x["ballot"] == motion.seal]
                for unit, actor, unit_id in self._list_real_electors(motion):
                    counted = votes.get(self.stage.rows(Unit, id=unit_id)[0].code)
                    self._judge_vote(motion, unit, actor.person_id, unit_id, counted)

    def _judge_vote(self, motion, unit, person_id, unit_id, counted):
        if own := self.own_votes.get((motion.id, unit)):
            event("counted as it voted")
            assert counted == {"marks": own, "written": False}, f"{unit} voted {own}"
            return
        if counted is None:
            return
        assert counted.get("hand") or counted["written"], f"{unit} seems to have voted itself"
        (entry,) = self.stage.rows(OpenVote, motion_id=motion.id, unit_id=unit_id)
        letters = self.stage.rows(Letter, person_id=person_id, state=LetterState.SENT)
        is_chair = self.real[unit] is self._find_chair()  # she chooses the moment of the count
        notice = timedelta() if is_chair else NOTICE
        was_warned = any(
            x.kind in WARNINGS and entry.at <= x.sent_at <= motion.closed_at - notice
            for x in letters
        )
        is_witnessed = motion.id in self.witnessed
        event(f"{'written' if counted['written'] else 'hand'}, witnessed: {is_witnessed}")
        assert is_witnessed or was_warned, (
            f"{unit} was counted as {counted} without witness or notice"
        )
        told = [x for x in letters if x.kind == "hands-counted"]
        assert motion.opening in {x.params["opening"] for x in told}, f"{unit} was not told"
