"""A year of a diligent unit, a late one and a head who is late with several steps.

The real scheduler, outbox and notification queue run; only the wires are left out.
"""

from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from random import Random

from markupsafe import Markup
from sqlmodel import select

from bot.notifications.queue import NotificationQueue, load_letters, record_delivery
from bot.sending.outbox import LetterResult, claim_due_letters, record_letter_results
from models.people.access import load_actor
from models.people.tables import (
    AddressKind,
    Cluster,
    Mandate,
    NotificationAddress,
    Office,
    OfficeTerm,
    OpeningMode,
)
from models.reminders.actions.due_reminders import queue_due_reminders, set_alarms
from models.reminders.queries import list_all_duties
from models.shared.dates import ZONE
from models.shared.messaging_tables import Alarm, Letter, LetterState
from tests.authorization.cast import make_criteria
from tests.authorization.scenarios.scoring import CHANGE, adopt
from tests.notifications.letters_helpers import QuickPlay, write_for_zalo
from tests.year.calendar_helpers import store_issued_calendar

READERS = {1: "head", 3: "diligent", 4: "late"}
"""By the id of their person and unit."""
PAGE = "https://thidua.example"


@dataclass(frozen=True)
class Message:
    at: datetime
    reader: str
    channel: str
    kinds: tuple[str, ...]
    text: str
    buttons: tuple[str, ...] = ()
    calendars: tuple = ()


class Year(QuickPlay):
    def __init__(self, template, folder):
        super().__init__(template, folder)
        self.now = datetime(2026, 1, 12, 3, tzinfo=UTC)
        self.messages, self.heads_duties = [], {}
        self.rng = Random(1)  # noqa: S311 - the same chances each time
        self.database.do(self._prepare)

    def _prepare(self, session):
        heads = select(OfficeTerm).filter_by(cluster_id=1, office=Office.HEAD)
        former, present = session.exec(heads.order_by(OfficeTerm.from_on))
        present.from_on, present.to_on = former.from_on, date(2027, 1, 31)
        session.delete(former)
        session.delete(session.exec(select(Mandate).filter_by(person_id=8, unit_id=1)).one())
        session.get_one(Cluster, 1).features = ""
        session.get_one(Cluster, 1).opening_mode = OpeningMode.MANUAL
        session.add_all(
            NotificationAddress(person_id=number, kind=AddressKind.MAIL, address=reader)
            for number, reader in READERS.items()
        )
        set_alarms(session, self.now)

    def go_to(self, day, month, year=2026):
        """Deliver what was just done, and all reminders up to 14:00 of that day."""
        end = datetime(year, month, day, 14, tzinfo=ZONE).astimezone(UTC)
        self.wait(minutes=10)
        while self.now < end:
            self.database.do(self._send_letters)
            self.wait(minutes=1)
            self.database.do(self._notify)
            alarm = self.database.do(lambda session: session.get_one(Alarm, 1).at)
            self.now = min(max(alarm, self.now), end)

    def _send_letters(self, session):
        queue_due_reminders(session, self.now, only=1)
        for duty in list_all_duties(session, [1], self.now):
            if duty.unit_id == 1:
                first_seen, _ = self.heads_duties.get(duty, (self.now, None))
                self.heads_duties[duty] = first_seen, self.now
        for letter in session.exec(select(Letter).filter_by(state=LetterState.WAITING)):
            if letter.person_id not in READERS:
                letter.state = LetterState.DROPPED
        session.flush()
        results = []
        for sent in claim_due_letters(session, self.now, self.rng, "", page=PAGE, most=100, but=()):
            letter = session.get_one(Letter, sent.letter_id)
            lines = Markup(sent.stored["text"]).splitlines()  # noqa: S704 - a stored screen
            text = "\n".join(line.striptags() for line in lines)
            buttons = tuple(button["label"] for row in sent.stored["rows"] for button in row)
            self._keep("telegram", [letter], text, buttons=buttons)
            outcome = {"message_id": letter.id, "silent": sent.silent, "on_page": True}
            results.append(LetterResult(letter.id, sent.chat_id, LetterState.SENT, **outcome))
        record_letter_results(session, results, self.now)

    def _notify(self, session):
        queue = NotificationQueue(self.rng, PAGE, [AddressKind.MAIL], (), get_bot_name=str)
        for mail in queue.claim_due(session, self.now, len(READERS)):
            letters = load_letters(session, mail.letters)
            self._keep("mail", letters, mail.content.text, calendars=mail.content.calendars)
            turn = self.make_reader_turn(session, mail.person_id)
            self._keep("zalo", letters, write_for_zalo(turn, letters))
            record_delivery(session, mail, self.now)

    def _keep(self, channel, letters, text, **more):
        reader, kinds = READERS[letters[0].person_id], tuple(letter.kind for letter in letters)
        self.messages.append(
            Message(self.now.astimezone(ZONE), reader, channel, kinds, text, **more)
        )

    def read(self, reader, channel):
        return [one for one in self.messages if (one.reader, one.channel) == (reader, channel)]

    def submit(self, period, *units):
        for unit in units:
            leader, sheet = self.leaders[unit], 6 * (period - 1) + unit
            for code, answer in (("I.1", 101 - unit), ("I.2", 30), ("I.3", 20)):
                leader.type(f"sheet.typed:{sheet}:{code}:0", str(answer))
            leader.press(f"sheet.check:{sheet}", "sheet.submit:*")

    def appraise(self, period):
        """Accept all sheets but the late unit's, which loses five points."""
        for unit in self.leaders:
            sheet, appraiser = 6 * (period - 1) + unit, self.deputy if unit == 1 else self.head
            self.outside_body.press(f"appraisal.agree:{sheet}:3:0")
            if unit == 4:
                appraiser.press(f"appraisal.agree:{sheet}:1:0")
                appraiser.type(f"appraisal.typed:{sheet}:2:0", CHANGE)
                appraiser.press("appraisal.save:*", f"appraisal.tell:{sheet}")
            else:
                appraiser.press(f"appraisal.whole:{sheet}", "appraisal.accept:*")

    def call(self, meeting, kind, starts):
        self.head.press(f"meeting.make:1:{kind}:{starts}")
        self.head.type(f"meeting.typed:{meeting}:place", "Hội trường tầng 3")
        self.head.type(f"meeting.typed:{meeting}:programme", "Báo cáo, thảo luận")
        self.head.press(f"meeting.call:{meeting}")
        tomorrow = self.now + timedelta(days=1)
        self.go_to(tomorrow.day, tomorrow.month, tomorrow.year)
        for unit in (1, 2, 3, 5, 6):
            leader = self.leaders[unit]
            leader.press(f"invited.show:{meeting}")
            leader.press(*(to for to in leader.list_buttons() if to.startswith("invited.comes")))


def play_first_half(year):
    """The head is late with the signing and with opening the review; one unit with its sheet."""
    head = year.head
    periods = [{"code": code, "name_vi": code, "ranked": True} for code in ("SK6", "TK")]
    adopt(year, make_criteria(periods=periods))
    year.database.do(
        lambda s: store_issued_calendar(s, load_actor(s, 1, year.now.date()), 1, 2026, year.now)
    )
    year.go_to(17, 3)
    head.type("agreement.typed:1:2026", "Hưởng ứng các phong trào thi đua")
    head.press("agreement.sending:1:2026", "agreement.put:*")
    for unit, leader in year.leaders.items():
        leader.press(f"agreement.signing:1:{unit}", "agreement.sign:*")
        year.go_to(18, 3)
    year.go_to(2, 6)
    head.press("period.open:1:2026:SK6:20260617T1000Z:5")
    year.go_to(8, 6)
    year.submit(1, 1, 2, 3, 5, 6)
    year.go_to(22, 6)
    year.submit(1, 4)
    year.go_to(23, 6)
    head.press("agreeing.closed:1")
    year.go_to(24, 6)
    year.appraise(1)
    year.go_to(30, 6)
    head.press("agreeing.opened:1:20260703T1000Z")
    year.call(1, "mid_year", "20260710T0100Z")
    year.go_to(6, 7)
    head.press("agreeing.agreed:1", "agreeing.published:1")


def play_second_half(year):
    """She is late with the guidance and the appraisal, and postpones the sheets once."""
    head = year.head
    year.go_to(22, 10)
    head.press("period.open:1:2026:TK:20261116T1000Z:3")
    year.go_to(5, 11)
    year.submit(2, 1, 3, 5)
    head.type("period.move:2", "17:00 20/11/2026")
    head.press("period.moved:*")
    year.go_to(20, 11)
    year.submit(2, 2, 6)
    year.go_to(23, 11)
    year.submit(2, 4)
    head.press("agreeing.closed:2")
    year.go_to(7, 12)
    year.appraise(2)
    year.go_to(11, 12)
    head.press("agreeing.opened:2:20261216T1000Z")
    year.go_to(17, 12)
    head.press("agreeing.agreed:2", "agreeing.published:2")
    year.go_to(4, 1, 2027)
    year.call(2, "year_end", "20270115T0100Z")
    year.go_to(15, 1, 2027)
