"""What one person can do about invitations, PINs, consent and replacement, and what must hold."""

import re
from collections import Counter
from typing import NamedTuple

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, precondition, rule
from sqlmodel import select

from models.people.actions.signing_in import devices, logins, pins
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS, hash_code
from models.people.queries.members import find_mandate_cluster_and_unit, list_representatives
from models.people.rules.pin import MOST_TRIES, hash_pin
from models.people.tables import Account, Device, Invitation
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter, LetterState
from tests.admin.clerk import CODE
from tests.one_person.machine import DEPUTY, HEAD, MEMBER, SECRETARY, OnePerson, read_offers
from tests.people.consents import use

SUBJECTS = ("people.", "moving.", "consent.", "seats.", "ways.")
NOTICES = {"seat-taken", "seat-ended", "seat-changed", "unit-changed", "new-way"}
"""The letters that say that a change has happened, not only that it was asked for."""
PIN, WRONG_PIN = "395712", "862094"
INVITATION = re.compile(rf"\b[{CODE_LETTERS}]{{5}}-[{CODE_LETTERS}]{{5}}\b")
NEW_BROWSER = "a new browser"
OFFICES = st.sampled_from([(), (SECRETARY,), (DEPUTY, SECRETARY)])
"""The units with an office that may have joined."""


class Position(NamedTuple):
    """What a real leader has, and would want to know of if it changed."""

    seats: dict
    colleagues: set
    browsers: int


class SeatRules(OnePerson):
    """The real head and the real member have joined, with a PIN; the other offices may have."""

    @initialize(offices=OFFICES)
    def set_up(self, offices):
        self.seat_people({HEAD, MEMBER, *offices})

    def seat_people(self, units):
        self.codes, self.guessed_at, self.weeks, self.held_since = {}, set(), 0, {}
        if self.clerk:  # keeps all the codes that it can make before the head joins
            self._press_at_desk(lambda labels: labels[0])
        self.seat_leaders(units)
        self.people = {unit: self.find_actor(phone).person_id for unit, phone in self.real.items()}
        for person_id in self.people.values():
            self._give_pin(person_id)
        self.positions, self.notices = self.stage.do(self._read_positions), Counter()
        self._collect_codes("")

    def watch_seat(self, unit, phone):
        """Hold the invariants for one more real leader."""
        self.real[unit], self.people[unit] = phone, self.find_actor(phone).person_id
        self.positions[unit] = self.stage.do(self._read_positions)[unit]
        self._collect_codes("")

    def take_first_invitation(self, unit):
        """Join in a new browser with the code that was kept for this unit's leader."""
        code = next(code for code, x in self.codes.items() if unit in self._name_seat(x))
        self.browsers.append(self.run(use(self.stage.stranger(), code)))
        del self.codes[code]

    def _give_pin(self, person_id):
        now = self.stage.clock()

        def work(session):
            page, token = (
                logins.ensure_page_account(session, person_id, now, self.stage.rng),
                str(person_id),
            )
            devices.sign_in(session, page, token, now)
            pins.store_pin(session, token, hash_pin(PIN, b"salt"), now)

        self.stage.do(work)

    # -- what the one person does -------------------------------------------------------------

    @precondition(lambda self: self.clerk)
    @rule(data=st.data())
    def work_at_the_desk(self, data):
        self._press_at_desk(lambda labels: data.draw(st.sampled_from(labels), label="presses"))
        if self.codes:
            self._go_on_with_a_code(data)

    def _press_at_desk(self, pick):
        self.run(self.clerk.open(f"/cum/{CODE}"))
        labels = [x.text_content().strip() for x in self.clerk.tree.xpath("//main//form//button")]
        self.run(self.clerk.press(pick(labels)))
        self._collect_codes(self.clerk.words)

    @precondition(lambda self: self.browsers)
    @rule(data=st.data())
    def work_in_the_menus(self, data):
        browser = self.choose(data, "in", {self.name_browser(x): x for x in self.browsers})
        self.walk(data, browser, SUBJECTS)
        if self._collect_codes(" ".join(browser.texts)):
            self._go_on_with_a_code(data)

    @precondition(lambda self: self.browsers and self._list_message_buttons())
    @rule(data=st.data())
    def answer_a_message(self, data):
        self._answer(data)

    def _answer(self, data):
        if buttons := self._list_message_buttons():
            browser, post_id, payload = self.choose(data, "presses", buttons)
            self.run(browser.tap_data(payload, post_id))

    def _list_message_buttons(self):
        return {
            f"{label} ({payload}) in browser {number}": (browser, post.id, payload)
            for number, browser in enumerate(self.browsers)
            for post in browser.from_bot
            for label, payload in read_offers(post, "consent.").items()
        }

    @precondition(lambda self: self.codes)
    @rule(data=st.data())
    def use_a_kept_code(self, data):
        self._go_on_with_a_code(data)

    @precondition(lambda self: len(self.browsers) > 1 and not self.weeks)
    @rule()
    def wait_a_week(self):
        self.weeks += 1
        self.wait(days=7)

    def _collect_codes(self, text):
        """Keep the invitations that are still good; return whether the text has a new one."""
        good = {x.code_hash: x for x in self.stage.rows(Invitation, used_at=None, revoked_at=None)}
        new = [x for x in INVITATION.findall(text) if hash_code(x) in good and x not in self.codes]
        self.codes = {
            code: good[hash_code(code)].mandate_id
            for code in (*self.codes, *new)
            if hash_code(code) in good
        }
        return bool(new)

    def _go_on_with_a_code(self, data):
        names = {self._name_seat(seat): code for code, seat in reversed(self.codes.items())}
        code = self.choose(data, "takes the code for", names)
        uses = {"joins": self._join}
        if self.stage.do(
            lambda session: pins.list_former_holders_with_pin(session, code, self.stage.clock())
        ):
            uses["guesses the PIN"] = self._guess_pin
        self.choose(data, "and", uses)(data, code)
        del self.codes[code]
        self._answer(data)

    def _name_seat(self, mandate_id):
        today = get_local_date(self.stage.clock())
        _, unit = self.stage.do(
            lambda session: find_mandate_cluster_and_unit(session, mandate_id, today)
        )
        return f"{unit}, seat {mandate_id}"

    def _join(self, data, code):
        browsers = {NEW_BROWSER: None} | {self.name_browser(x): x for x in self.browsers}
        browser = self.choose(data, "in", browsers)
        if browser is None:
            self.browsers.append(browser := self.stage.stranger())
        self.run(browser.send(f"/start {code}"))
        for _ in range(3):  # the unit, who is writing, and the warning of a lockout
            offers = read_offers(
                browser.at(browser.card_id), ("join.accept", "join.same", "join.new")
            )
            if offers:
                self.run(browser.tap_data(self.choose(data, "answers", offers)))

    def _guess_pin(self, _data, code):
        """Use up a code's tries. Guessing succeeds in the end: here, with the seat's next code."""
        seat, now = self.codes[code], self.stage.clock()
        if seat not in self.guessed_at:  # all but the last without HTTP, which is slow
            tries = range(MOST_TRIES - 1)
            self.stage.do(lambda s: [pins.try_by_invitation(s, code, now) for _ in tries])
        form = {"code": code, "pin": PIN if seat in self.guessed_at else WRONG_PIN}
        self.run(self.open_client().post("/vao", data=form))
        self.run(self.stage.settle())
        self.guessed_at.add(seat)

    # -- what must hold -----------------------------------------------------------------------

    def _read_positions(self, session):
        people = list_representatives(session, self.cluster_id, get_local_date(self.stage.clock()))
        owners = select(Account.person_id).join(Device, Device.user_id == Account.user_id)
        browsers = Counter(session.exec(owners))
        positions = {}
        for unit, person_id in self.people.items():
            seats = {x.mandate_id: x.unit_id for x in people if x.person_id == person_id}
            colleagues = {x.person_id for x in people if x.joined and x.unit_id in seats.values()}
            positions[unit] = Position(seats, colleagues, browsers[person_id])
        return positions

    def _count_notices(self, unit):
        letters = self.stage.rows(Letter, person_id=self.people[unit], state=LetterState.SENT)
        return sum(letter.kind in NOTICES for letter in letters)

    @invariant()
    def no_occupied_seat_changes_unnoticed_or_by_one_person(self):
        for browser in self.browsers:
            for seat in self.list_seats(browser):
                self.held_since.setdefault(seat.unit_name, self.weeks)
        before, self.positions = self.positions, self.stage.do(self._read_positions)
        for unit in (unit for unit in self.real if self.positions[unit] != before[unit]):
            known, self.notices[unit] = self.notices[unit], self._count_notices(unit)
            assert self.notices[unit] > known, f"{unit} was not told"
            assert self.is_known_to_be_possible(), f"one person has changed the seat of {unit}"

    def is_known_to_be_possible(self):
        """Whether the person has used the first invitations that docs/security.md warns of."""
        free = {unit: week for unit, week in self.held_since.items() if unit not in self.real}
        has_office = bool(free.keys() & {DEPUTY, SECRETARY})
        if self.clerk and HEAD in self.real:
            return has_office and len(free) > 1 and min(free.values()) < self.weeks
        return HEAD not in self.real and has_office

    @invariant()
    def the_head_hears_of_each_code_that_the_desk_uses(self):
        if self.clerk and HEAD in self.real and self.positions[HEAD].seats:
            texts = " ".join(text for text in self.real[HEAD].texts if "quản trị" in text.lower())
            assert [unit for unit in self.held_since if unit not in texts] == []

    @invariant()
    def whose_pin_is_guessed_at_is_warned(self):
        for unit, position in self.positions.items():
            if position.seats.keys() & self.guessed_at:
                assert any("mã PIN" in text for text in self.real[unit].texts), unit
