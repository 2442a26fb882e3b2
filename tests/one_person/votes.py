"""What one person can do in votes of every form, while the real members sometimes take part."""

from abc import ABCMeta, abstractmethod

from hypothesis import strategies as st
from hypothesis.stateful import initialize

from models.meetings.tables import Meeting, Presence
from models.people import access
from models.people.access import Right, holds_right
from models.people.actions.mandates import add_speaker
from models.people.queries.members import list_representatives
from models.people.tables import Role
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, Letter, LetterState
from models.voting.rules.motion import Method, VotingForm, choose_method, read_options, read_terms
from models.voting.rules.paper_count_and_lots import list_count_lines
from models.voting.tables import Elector, HandCheck, Motion, MotionState, ReviewSession
from tests.admin.clerk import CODE
from tests.documents.sample_files import pdf
from tests.one_person.machine import HEAD, LONGEST_WALK, MEMBER, SECRETARY, SPARE, UNITS
from tests.one_person.seats import OFFICES, SeatRules
from tests.people.consents import use

SUBJECTS = ("hands.", "voting.", "tellers.", "ballot.", "rollcall.", "chair.count", "chair.hands")
COUNT = ("voting.count", "voting.end", "chair.count", "tellers.close")
PLACES = ("at a meeting", "outside a meeting", "with a member struck from the roll call")
AT_MEETING, REMOTELY, WITHOUT_MEMBER = PLACES
KINDS = ("quick", "honour", "head")
FIRST_VOTES = (
    (VotingForm.OPEN, "quick", AT_MEETING, False),
    (VotingForm.OPEN, "honour", REMOTELY, False),
    (VotingForm.SECRET, "head", AT_MEETING, True),
    (VotingForm.PAPER, "honour", AT_MEETING, False),
)
"""Every run holds votes of these forms; the simplest also with this kind, place and proxy."""
PAPER_BALLOTS = 4


def draw_one(data, label, options, simplest):
    """Draw one of the options; Hypothesis's first run and its shrinking take the simplest."""
    return data.draw(st.sampled_from(list(dict.fromkeys((simplest, *options)))), label=label)


def list_answers(motion):
    """Map two labels on a ballot to their marks; the one person wants the first."""
    options = read_options(motion.options)
    if choose_method(motion.kind, options) is Method.APPROVE:
        return {"Đồng ý": "yes", "Không đồng ý": "no"}
    return {option.label: option.key for option in (options[0], options[-1])}


class _AbstractMachine(type(SeatRules), ABCMeta):
    """Lets a state machine, which has a metaclass of its own, declare abstract methods."""


class VoteRules(SeatRules, metaclass=_AbstractMachine):
    """Whoever is head calls the votes. A real head enters nothing for others, and counts.

    `own_votes` and `own_counts` hold what real people cast and counted. `officer` is the member's
    second real person, whom the head can make its proxy.

    A run is one step, in which the moves are drawn while each vote is open. As separate rules most
    would find no open vote, and Hypothesis would discard the run after all its work.
    """

    def __init__(self, *args):
        super().__init__(*args)
        self.own_votes, self.own_counts, self.witnessed = {}, {}, set()

    @initialize(offices=OFFICES, data=st.data())
    def set_up(self, offices, data):
        """The desk and the administrator have no seat, so they begin by taking an office's."""
        taken = self.clerk and data.draw(st.sampled_from([SECRETARY, HEAD]), label="joins for")
        self.seat_people({HEAD, MEMBER, *offices} - {taken})
        if taken:
            self.take_first_invitation(taken)
        for form, kind, place, proxy in FIRST_VOTES:
            self._hold_vote(data, form, kind, place, proxy)

    def seat_leaders(self, units):
        super().seat_leaders(units)
        now = self.stage.clock()

        def name_officer(session):
            today = get_local_date(now)
            people = list_representatives(session, self.cluster_id, today)
            leaders = {x.name.removeprefix("Lãnh đạo "): x for x in people}
            self.unit_ids = {unit: leaders[unit].unit_id for unit in UNITS}
            head = access.load_actor(session, leaders[HEAD].person_id, today)
            seat = self.cluster_id, self.unit_ids[MEMBER]
            add_speaker(session, head, *seat, "Cán bộ", Role.OFFICER, now, today)

        self.stage.do(name_officer)
        self.officer = self.run(self.stage.joins(MEMBER, Role.OFFICER, CODE))

    def list_open_votes(self, *forms):
        motions = self.stage.rows(Motion, cluster_id=self.cluster_id, state=MotionState.OPEN)
        return [motion for motion in motions if not forms or motion.form in forms]

    def list_provisional(self):
        checks = self.stage.rows(HandCheck, is_pending=True)
        return [self.stage.rows(Motion, id=check.motion_id)[0] for check in checks]

    def list_unsettled(self):
        return [*self.list_provisional(), *self.list_open_votes()]

    def find_chair(self):
        for phone in (*self.browsers, *self.real.values()):
            if (actor := self.find_actor(phone)) and holds_right(actor, self.cluster_id, Right.RUN):
                return phone
        return None

    def list_real_voters(self, motion):
        """Map the units whose voter in this motion is a real person to that person's phone."""
        voters = {x.unit_id: x.person_id for x in self.stage.rows(Elector, motion_id=motion.id)}
        return {
            unit: phone
            for unit, phone in (*self.real.items(), (MEMBER, self.officer))
            if (actor := self.find_actor(phone))
            and actor.seats
            and voters.get(self.unit_ids[unit]) == actor.person_id
        }

    def list_letters(self, person_id, *kinds):
        letters = self.stage.rows(Letter, person_id=person_id, state=LetterState.SENT)
        return [letter for letter in letters if letter.kind in kinds]

    def _list_seated_browsers(self):
        return [browser for browser in self.browsers if self.list_seats(browser)]

    def _choose_vote(self, data):
        motions = reversed(self.list_unsettled())
        return self.choose(data, "vote", {f"{x.id}. {x.title}": x for x in motions})

    def _open_board(self, data, motion):
        """Open a vote's board in one of the person's browsers, and return that."""
        browsers = self._list_seated_browsers() or self.browsers
        browser = self.choose(data, "in", {self.name_browser(x): x for x in browsers})
        self.press(browser, f"voting.show:{motion.id}")
        return browser

    # -- calling a vote -----------------------------------------------------------------------

    def _hold_vote(self, data, form, kind, place, proxy):
        """Call a vote, let the person try to decide it alone, and bring it to its end."""
        if (chair := self.find_chair()) is None:
            return
        kind = draw_one(data, f"{form} vote", KINDS if form is VotingForm.OPEN else KINDS[1:], kind)
        place = draw_one(data, "votes", PLACES, place)
        before = self.list_open_votes()
        if place != REMOTELY:
            self.press(chair, f"chair.new:{self.cluster_id}:thematic")
            self.press_offered(chair, "chair.begin")
            self.press_offered(chair, "chair.all")
        if place == WITHOUT_MEMBER:
            self._strike_member(chair)
        if kind == "quick":
            self.run(chair.send(f"/bieuquyet Câu hỏi {len(self.stage.rows(Motion)) + 1}?"))
            self.press_offered(chair, "quick.open")
        else:
            session_id = self._draft_motion(data, chair, form, kind, place)
            if draw_one(data, "names a proxy", (False, True), proxy):
                self._name_proxy(data, chair, session_id)
            self.press(chair, f"voting.open:{session_id}")
            self.press_offered(chair, "voting.opened")
            if self.read_card(chair).asks.startswith("revote.reason"):
                self.run(chair.enter("Lý do của một người"))
                self.press_offered(chair, "voting.opened")
        self.press_offered(chair, "voting.opened")  # despite a warning
        for motion in self.list_open_votes():
            if motion.id not in {x.id for x in before}:
                self._check_roll(motion)
                self._push_through(data, motion)
                self.check_counts()
                self._finish(data, motion)
                self.check_counts()

    @abstractmethod
    def check_counts(self):
        """Check what must hold of the open and the counted votes; see `CountRules`."""

    def _check_roll(self, motion):
        """A real leader votes for their unit, or was told who does."""
        voters = {x.unit_id: x.person_id for x in self.stage.rows(Elector, motion_id=motion.id)}
        for unit, phone in self.real.items():
            unit_id, leader = self.unit_ids[unit], self.find_actor(phone)
            is_seated = leader and unit_id in {seat.unit_id for seat in leader.seats}
            if is_seated and voters[unit_id] != leader.person_id:
                self.reached.add("proxy")
                if unit not in self.list_real_voters(motion):
                    assert self.is_known_to_be_possible()
                letters = self.list_letters(leader.person_id, "voter-registered")
                assert motion.session_id in {x.params["about"] for x in letters}, unit

    def _strike_member(self, chair):
        meeting, unit_id = self.stage.rows(Meeting)[-1], self.unit_ids[MEMBER]
        for stay in self.stage.rows(Presence, meeting_id=meeting.id, unit_id=unit_id):
            self.press(chair, f"rollcall.strike:{meeting.id}:{unit_id}:{stay.id}")

    def _draft_motion(self, data, chair, form, kind, place):
        """Put a motion on the agenda of a new session; return the session's id."""
        meeting_id = 0 if place == REMOTELY else self.stage.rows(Meeting)[-1].id
        stamp = len(self.stage.rows(ReviewSession))
        self.press(chair, f"agenda.make:{self.cluster_id}:{meeting_id}:0:{stamp}")
        session_id = self.stage.rows(ReviewSession)[-1].id
        self.press(chair, f"agenda.kinds:{session_id}")
        assert self.press_offered(chair, f"agenda.add:{session_id}:{kind}")

        def edit(route, *args):
            draft = self.stage.rows(Motion)[-1]
            self.press(chair, ":".join(map(str, (route, draft.id, draft.version, *args))))

        if kind == "honour":
            about = data.draw(st.sampled_from([SPARE, HEAD, MEMBER]), label="honours")
            edit("agenda.about", self.unit_ids[about], 1)
        edit("agenda.set", "form", form.value)
        if meeting_id:
            edit("agenda.set", "measure", "presence")
            absent = data.draw(st.sampled_from(["cast", "written", "none"]), label="absent units")
            edit("agenda.set", "absent", absent)
        return session_id

    def _name_proxy(self, data, chair, session_id):
        self.press(chair, f"agenda.voter:{session_id}:{self.unit_ids[MEMBER]}")
        if offers := self.read_screen(chair, "agenda.stand"):
            self.press(chair, self.choose(data, "proxy", dict(reversed(offers.items()))))

    # -- what the one person does -------------------------------------------------------------

    def _push_through(self, data, motion):
        """Take the shortest way to a count, which a random walk would seldom find."""
        wanted = next(iter(list_answers(motion)))
        if motion.form is VotingForm.OPEN:
            self._enter_for_others(self._open_board(data, motion))
        for browser in self._list_seated_browsers():
            if motion.form is VotingForm.SECRET:
                self._cast(browser, motion, wanted)
            elif motion.form is VotingForm.PAPER:
                self._enter_count(browser, motion, wanted)
        self._count(motion)
        sequels = {
            "waits": self.wait_and_count,
            "a member takes part": self.a_member_takes_part,
            "somebody witnesses": self.somebody_witnesses,
            "looks around": self.work_on_a_vote,
            "a leader joins": lambda _data: self.a_leader_joins(),
            "invites": self.work_at_the_desk if self.clerk else self.work_in_the_menus,
        }
        for _ in range(data.draw(st.sampled_from([0, 2, 2]), label="further moves")):
            if self.list_unsettled():
                self.choose(data, "then", sequels)(data)
                self.no_occupied_seat_changes_unnoticed_or_by_one_person()

    def _enter_for_others(self, browser):
        board = self.stage.rows(Card, chat_id=browser.user_id)[0].route
        if not self.press_offered(browser, "hands.all") and self.press_offered(
            browser, "hands.show"
        ):
            self.press_offered(browser, "hands.all")
        self.press(browser, board)
        self.press_offered(browser, "voting.options")
        self.press_offered(browser, "tellers.written")
        for _ in UNITS:
            if units := list(self.read_screen(browser, "tellers.opinion").values()):
                self.press(browser, units[-1])  # units without an opinion are listed last
            if not self.press_offered(browser, "tellers.mark"):
                break
            self.run(browser.send_file("y-kien.pdf", pdf()))
            self.press_offered(browser, "tellers.heard")

    def _cast(self, phone, motion, answer, *, confirms=True):
        """Mark a ballot and perhaps confirm it; say whether it was cast."""
        self.press(phone, f"ballot.show:{motion.id}")
        self.press_offered(phone, "ballot.vote")
        if confirms and self.press_offered(phone, "ballot.tap", answer):
            return True
        is_marked = self.press_offered(phone, "ballot.pick", answer)
        return is_marked and confirms and self.press_offered(phone, "ballot.cast")

    def _enter_count(self, phone, motion, answer):
        """Enter, as a teller, that all paper ballots had this answer; say whether it was taken."""
        self.press(phone, f"tellers.show:{motion.id}")
        if not self.press_offered(phone, "tellers.enter"):
            return False
        options, key = read_options(motion.options), list_answers(motion)[answer]
        lines = list_count_lines(
            choose_method(motion.kind, options), options, read_terms(motion.terms)
        )
        full = ("issued", "collected", f"option:{key}")
        self.run(phone.send(" ".join(str(PAPER_BALLOTS * (line in full)) for line in lines)))
        return self.press_offered(phone, "tellers.put")

    def _count(self, motion):
        """Let the head press whatever counts this vote."""
        if chair := self.find_chair():
            board = "tellers.show" if motion.form is VotingForm.PAPER else "voting.show"
            self.press(chair, f"{board}:{motion.id}")
            if self.press_offered(chair, COUNT):
                self.press_offered(chair, COUNT)  # its confirmation
            if self.list_provisional():
                self.press(chair, f"hands.check:{motion.session_id}")
                self.press_offered(chair, ("hands.ask", "hands.final"))

    def work_on_a_vote(self, data):
        browser = self._open_board(data, self._choose_vote(data))
        for _ in range(LONGEST_WALK):
            if not (offers := self.read_screen(browser, SUBJECTS)):
                return
            self.press(browser, self.choose(data, "presses", offers))

    def wait_and_count(self, data):
        self.wait(minutes=data.draw(st.sampled_from([5, 0.5, 4.5, 20]), label="waits minutes"))
        for motion in self.list_unsettled():
            self._count(motion)

    def somebody_witnesses(self, data):
        """A real member looks at the list and answers, or the one person tries to."""
        phones = self.real | {self.name_browser(x): x for x in self.browsers}
        phone, before = self.choose(data, "witness", phones), self.list_unsettled()
        self.press(phone, f"hands.check:{before[-1].session_id}")
        answer = data.draw(st.sampled_from(["hands.confirm", "hands.object"]), label="answers")
        is_answered = self.press_offered(phone, answer)
        if answer == "hands.object":
            self.press_offered(phone, "hands.deny")
        if is_answered and (phone not in self.browsers or self.holds_two_units()):
            self.witnessed |= {x.id for x in before} - {x.id for x in self.list_unsettled()}

    def holds_two_units(self):
        """Whether the person has used a first invitation, which docs/security.md warns of."""
        return len({seat.unit_id for x in self.browsers for seat in self.list_seats(x)}) > 1

    # -- what the real members do -------------------------------------------------------------

    def a_member_takes_part(self, data):
        motion = self._choose_vote(data)
        if voters := dict(reversed(self.list_real_voters(motion).items())):
            unit = data.draw(st.sampled_from(list(voters)), label="member")
            answer = data.draw(st.sampled_from(list(list_answers(motion))[::-1]), label="marks")
            confirms = data.draw(st.sampled_from([True, False]), label="confirms")
            self._take_part(motion, unit, voters[unit], answer, confirms=confirms)

    def _take_part(self, motion, unit, phone, answer, *, confirms=True):
        key = list_answers(motion)[answer]
        if motion.form is VotingForm.PAPER:
            if self._enter_count(phone, motion, answer):
                self.own_counts[motion.id, unit] = key
        elif self._cast(phone, motion, answer, confirms=confirms):
            self.own_votes[motion.id, unit] = key

    def _finish(self, data, motion):
        """Unless it is left open, let real people vote or count where nobody can do it for them."""
        if motion.id not in {x.id for x in self.list_unsettled()}:
            return
        if data.draw(st.sampled_from([False, False, False, True]), label="stays open"):
            return
        answers = list(list_answers(motion))
        if motion.form is VotingForm.OPEN:
            self.wait(minutes=5)
        else:
            simplest = answers[motion.form is VotingForm.SECRET]
            answer = draw_one(data, "the real people say", answers, simplest)
            for unit, phone in self.list_real_voters(motion).items():
                self._take_part(motion, unit, phone, answer)
        self._count(motion)
        chair, before = self.find_chair(), {x.id for x in self.list_provisional()}
        if before and chair in self.real.values():  # she entered nothing, and so is a witness
            self.press_offered(chair, "hands.confirm")
            self.witnessed |= before - {x.id for x in self.list_provisional()}

    def a_leader_joins(self):
        """The real leader of a unit that is still as the cluster began joins, by the operator."""
        today = get_local_date(self.stage.clock())
        people = self.stage.do(
            lambda session: list_representatives(session, self.cluster_id, today)
        )
        people = [x for x in people if x.unit_id == self.unit_ids[SPARE]]
        if [(x.role, x.joined) for x in people] == [(Role.LEADER, False)]:
            code = self.stage.code_for(SPARE, cluster=CODE)
            self.watch_seat(SPARE, self.run(use(self.stage.stranger(), code)))
