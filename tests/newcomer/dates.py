"""Each duty has one date: on the calendar, at home, in reminders and answers, and in actions."""

import re
from collections import Counter
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import col, select

from models.people.access import load_person_as_actor
from models.people.tables import Person
from models.reminders.duties.rights import list_running_rights
from models.reminders.queries import list_all_duties
from models.scoring.actions.explanations import explain_item
from models.scoring.actions.score_table.review import object_to
from models.scoring.actions.sheets.sheet import lock_sheet_for_editing
from models.scoring.refusals import ExplanationLate, ObjectionLate, PeriodOver
from models.scoring.tables import REVIEWS, Period, PeriodCode, Sheet
from models.shared.dates import ZONE
from models.shared.messaging_tables import Letter
from models.shared.refusals import Refusal
from models.year.tables import CalendarStep
from tests.newcomer.checks import read_table
from tests.newcomer.mind import read_as_meant

LATE, EXPLAIN, OBJECT = "Nhận nộp muộn", "Đơn vị giải trình", "Ý kiến về bảng điểm"
TABLE = "Mở bảng điểm"
SHEETS = {
    PeriodCode.MID_YEAR: "Tự chấm điểm 6 tháng đầu năm",
    PeriodCode.YEAR_END: "Tự chấm điểm cuối năm",
}
APPRAISALS = {PeriodCode.MID_YEAR: "Thẩm định", PeriodCode.YEAR_END: "Thẩm định bảng tự chấm điểm"}
ANNOUNCEMENTS = ("schedule", "timer-set", "moved", "plan-moved")
"""The letters that tell of a changed date."""
_DATE = r"(?:(\d\d):(\d\d) )?(?:thứ \w+|Chủ nhật|ngày) (\d\d)/(\d\d)(?:/(\d{4}))?"


def read_date(match, year):
    hour, minute, day, month, given = match.groups()
    clock = (int(hour), int(minute)) if hour else (23, 59)
    return datetime(int(given or year), int(month), int(day), *clock, tzinfo=ZONE)


class DateWatch:
    """Compares the places that name a review's dates, whenever one of those has changed."""

    def __init__(self, cluster):
        self.cluster, self.stage = cluster, cluster.stage
        self.compared = Counter()
        """How often each place was compared with the calendar."""
        self._stored, self._promised = None, {}

    async def check(self):
        periods = [row for row in self.stage.rows(Period) if row.code in REVIEWS]
        sheets = self.stage.rows(Sheet)
        stored = (
            [(row.stage, row.due_at, row.late_until, row.review_due_at) for row in periods],
            [(row.due_at, row.explain_until) for row in sheets],
            [row.at for row in self.stage.rows(CalendarStep)],
        )
        if stored == self._stored:
            return
        self._stored = stored
        for period in (row for row in periods if not row.stage.is_fixed):
            for user in self.cluster.users:
                await self._check_user(user, period, sheets)

    async def _check_user(self, user, period, sheets):
        me = self.stage.do(partial(self._load_actor, user))
        sheet = next(x for x in sheets if (x.period_id, x.unit_id) == (period.id, me.seat.unit_id))
        shown = await self._read_calendar(user, period)
        named = [
            *self.stage.do(partial(self._list_reminded, period, sheet)),
            *await self._read_sentences(user, "home", "home.show", period),
            *await self._read_sentences(user, "answer", "ask.answer:deadline", period),
            *await self._read_sentences(user, "answer", "ask.answer:objecting", period),
        ]
        for place, duty, at in named:
            assert at.replace(second=0) == shown.get(duty), (str(user), place, duty, at, shown)
            self.compared[place] += 1
        self._check_promises(user, period, shown)
        self._check_actions(me, sheet, period, shown)

    def _load_actor(self, user, session):
        people = session.exec(select(Person)).all()
        (person,) = (row for row in people if read_as_meant(row.name) == user.mind.name)
        return load_person_as_actor(session, person.id, self.cluster.today)

    async def _read_calendar(self, user, period):
        """Return each row's date. Of two reviews' rows with one name, take the period's own."""
        await user.browser.open(f"/s/calendar.show:{period.cluster_id}:{period.year}")
        rows = [tuple(row.values())[:2] for row in read_table(user.browser)]
        return {
            re.sub(r"^\d+\. ", "", name): read_date(match, period.year)
            for name, day in (rows if period.code is PeriodCode.YEAR_END else reversed(rows))
            if (match := re.search(_DATE, day))
        }

    def _list_reminded(self, period, sheet, session):
        where = (session, [period.cluster_id], self.stage.clock())
        names = {
            f"sheet:{period.id}": SHEETS[period.code],
            f"unit-report:{period.year}:{period.code.value}": SHEETS[period.code],
            f"appraisal:{period.id}": APPRAISALS[period.code],
            f"explain:{period.id}": EXPLAIN,
            f"begin:{period.id}:open": TABLE,
            f"object:{period.id}": OBJECT,
        }
        return [
            ("reminder", names[duty.thing], duty.due_at)
            for duty in (*list_all_duties(*where), *list_running_rights(*where))
            if duty.unit_id == sheet.unit_id and duty.thing in names
        ]

    async def _read_sentences(self, user, place, route, period):
        sentences = {
            SHEETS[period.code]: r"Hạn nộp là|Tự chấm điểm \S+ kết .*/\d+ mục .*?Hạn:",
            APPRAISALS[period.code]: "bảng chờ thẩm định [^:]*Hạn:",
            TABLE: "Mở bảng điểm cho các đơn vị, [^:]*Hạn:",
            EXPLAIN: f"Hạn giải trình là|{EXPLAIN}:",
            OBJECT: f"Nhận ý kiến (?:về điểm )?đến|{OBJECT}:",
        }
        await user.browser.open(f"/s/{route}")
        return [
            (place, duty, read_date(match, self.cluster.today.year))
            for duty, words in sentences.items()
            for match in re.finditer(f"(?:{words}) {_DATE}", user.browser.text)
        ]

    def _check_promises(self, user, period, shown):
        """A unit's date comes forward only with a letter that says so."""
        letters = select(Letter.id).where(col(Letter.kind).in_(ANNOUNCEMENTS))
        told = self.stage.do(lambda session: max(session.exec(letters).all(), default=0))
        for duty in shown.keys() & {SHEETS[period.code], LATE, EXPLAIN, OBJECT}:
            key = (user.mind.unit, period.id, duty)
            before, told_before = self._promised.get(key, (shown[duty], told))
            if told == told_before:
                assert shown[duty] >= before, f"{user}: {duty} was silently cut from {before}"
            self._promised[key] = shown[duty], told

    def _check_actions(self, me, sheet, period, shown):
        """In the last minute that the calendar shows, no action says that it is too late."""
        actions = {
            LATE if LATE in shown else SHEETS[period.code]: lock_sheet_for_editing,
            EXPLAIN: lambda *who, now: explain_item(*who, "", "", now),
            OBJECT: lambda *who, now: object_to(*who, "", "", now),
        }
        for duty in actions.keys() & shown.keys():
            act = partial(_is_too_late, actions[duty], me, sheet.id)
            assert not self.stage.do(partial(act, shown[duty])), (duty, shown[duty])
            later = shown[duty] + timedelta(minutes=1)
            self.compared["action"] += self.stage.do(partial(act, later))


def _is_too_late(action, me, sheet_id, now, session):
    """Try an action that changes nothing: it only locks, or lacks its item."""
    try:
        action(session, me, sheet_id, now=now)
    except Refusal as refusal:
        return isinstance(refusal, PeriodOver | ExplanationLate | ObjectionLate)
    return False
