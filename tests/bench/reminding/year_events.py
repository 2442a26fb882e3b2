"""What happens in a country in a year: rows as the actions write them, and what is owed by it."""

import heapq
import itertools
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import insert, update

from models.dossier.tables import Dossier
from models.people.outbox import recheck_reminders
from models.people.tables import EmulationYear
from models.reports.rules import PARTS
from models.reports.tables import UnitReport
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    CrossRound,
    CrossTask,
    Period,
    PeriodCode,
    Sheet,
    SheetState,
    Submission,
)
from models.year.tables import CalendarStep, StepDone
from tests.bench.reminding.year_gatherings import YEAR, Gatherings
from tests.bench.reminding.year_truth import closed, working_days_after
from tests.bench.reminding.year_world import FIRST, day_end, local

GRACE = 10
USUAL_APPRAISAL = day_end(date(YEAR, 11, 25))
NOTHING = Decimal(0)
BEGUN = {
    "mid_report": (date(YEAR, 6, 15), 14),
    "mid_review": (date(YEAR, 7, 10), 7),
    "year_report": (date(YEAR, 11, 15), 14),
    "year_review": (date(YEAR + 1, 1, 15), 7),
}
"""What the head begins: the step's day, and how many days before it."""
HEADS_STEPS = {"signing": (3, 15), "dossier": (12, 20)}
"""The plan is done with the calendar, as every cluster has its table."""


class Year(Gatherings):
    """Events in order of time; each writes in the session, changes the truth, wakes clusters."""

    def __init__(self, country, start, end, early=0.6, never=0.05):
        self.country, self.start, self.end = country, start, end
        self.early, self.never = early, never
        self.rng = country.rng
        self.by = country.people[0].id
        self._queue, self.count, self._ids = [], 0, FIRST
        self._submission_numbers = itertools.count(1)
        for cluster in country.clusters:
            self._plan(cluster)

    # -- the queue ----------------------------------------------------------------------------

    def at(self, moment, act, cluster, *args):
        """Have it happen then, unless the year is over by then."""
        if self.start <= moment < self.end:
            self.count += 1
            heapq.heappush(self._queue, (moment, self.count, act, cluster, args))

    def wait(self, until):
        """What would happen before that happens then: the bot is off, and presses wait."""
        self._queue = [(max(moment, until), *rest) for moment, *rest in self._queue]
        heapq.heapify(self._queue)

    @property
    def next(self):
        """When something happens next."""
        return self._queue[0][0] if self._queue else self.end

    def happen(self, session, now):
        """Everything whose time has come, in one transaction; the moment that it counts for."""
        woken = set()
        while self._queue and self._queue[0][0] <= now:
            _, _, act, cluster, args = heapq.heappop(self._queue)
            act(session, now, cluster, *args)
            woken.add(cluster.id)
        for cluster_id in sorted(woken):
            recheck_reminders(session, cluster_id, now)

    def _id(self):
        self._ids += 1
        return self._ids

    def _day(self, month, day, spread, year=YEAR):
        return date(year, month, day) + timedelta(days=self.rng.randint(-spread, spread))

    def _hour(self, day):
        """Some moment of an office's day; few of them, so that many clusters share one."""
        return local(day, self.rng.choice((8, 10, 14, 16)), 17, 30)

    def _habit(self, opened, due):
        """When somebody does what is asked of them: in good time, at last, or never."""
        luck = self.rng.random()
        if luck < self.never:
            return None
        first, last = opened.date(), due.date()
        calm = last - timedelta(days=15)
        if luck < self.never + self.early:
            day = first + timedelta(days=self.rng.randint(1, max(1, (calm - first).days)))
        else:
            day = max(first + timedelta(days=1), last + timedelta(days=self.rng.randint(-14, 6)))
        return self._hour(day)

    def _later(self, act, cluster, opened, due, *args):
        moment = self._habit(opened, due)
        if moment:
            self.at(moment, act, cluster, *args)

    # -- a cluster's year -----------------------------------------------------------------------

    def _plan(self, cluster):
        planned = max(local(self._day(1, 12, 4), 9, 17), self.start + timedelta(hours=1))
        self.at(planned, self._calendar, cluster)
        for code, (month, day) in ((PeriodCode.MID_YEAR, (6, 15)), (PeriodCode.YEAR_END, (11, 15))):
            due = self._day(month, day, 5)
            self.at(self._hour(due - timedelta(days=28)), self._open, cluster, code, day_end(due))
        # A conference soon after the sheets are due brings the head's later deadlines forward,
        # which the oracle does not model.
        for month, day in ((5, 28), (12, 10)):
            starts = self._day(month, day, 4)
            self.at(self._hour(starts - timedelta(days=20)), self._call, cluster, starts)
        if self.rng.random() < 0.5:
            launch = max(date(YEAR, 4, 1), self.start.date() + timedelta(days=2))
            self.at(self._hour(launch), self._launch, cluster, launch)

    def _calendar(self, session, now, cluster):
        session.execute(
            update(EmulationYear)
            .where(EmulationYear.cluster_id == cluster.id)
            .values(planned_at=now)
        )
        # Reports on the year are handed in early here: they are owed as the steps are.
        words = dict.fromkeys((*PARTS, "sha256", "file_name"), "")
        key = {"cluster_id": cluster.id, "year": YEAR, "by": self.by, "at": now}
        rows = [
            {**words, **key, "code": code, "unit_id": unit.id, "handed_in_at": now}
            for code in (PeriodCode.MID_YEAR, PeriodCode.YEAR_END)
            for unit in cluster.units
        ]
        session.execute(insert(UnitReport), rows)
        for code, (month, day) in HEADS_STEPS.items():
            self._ask(now, cluster, code, day_end(date(YEAR, month, day)), cluster.units[:1])
        due = day_end(date(YEAR, 3, 31))
        self._ask(now, cluster, "registration", due, cluster.units)
        self._to_begin(now, cluster)
        self._ask(now, cluster, "handover", day_end(date(YEAR + 1, 1, 31)), cluster.units[:1])
        if now < due and self.rng.random() < 0.25:
            moment = self._hour(date(YEAR, 3, 15) + timedelta(days=self.rng.randint(0, 10)))
            self.at(moment, self._move_step, cluster, due)

    def _to_begin(self, now, cluster):
        """From the calendar on the head owes what is not there yet."""
        for code, (day, before) in BEGUN.items():
            if now < day_end(day) and code not in cluster.begun:
                due_on = day - timedelta(days=before)
                while closed(due_on):
                    due_on -= timedelta(days=1)
                due = day_end(due_on)
                self._begin(code, cluster).owe(now, due, day_end(day) + timedelta(days=30))

    def _begin(self, code, cluster, ref=""):
        thing, ref = (
            (f"begin:{ref}:{code}", ref) if ref else (f"begin:{YEAR}:{code}", f"{YEAR}:{code}")
        )
        return self.country.debt("document", thing, ref, cluster.units[0])

    def _begun(self, now, cluster, code):
        cluster.begun.add(code)
        self._begin(code, cluster).done(now)

    def _closable(self, now, cluster, period):
        """Self-scoring can be closed once all is in, or nobody can hand in any more."""
        if not period["open"]:
            return
        waiting = [u for u in cluster.units if period["state"].get(u) != SheetState.SUBMITTED]
        closing = self._begin("close", cluster, period["id"])
        closing.done(now)
        since = now
        last = max(period["due"], now)
        if waiting:
            own = [period["own"].get(u, period["due"]) for u in waiting]
            last = grace_over(max(period["due"], *own))
            since = last + timedelta(seconds=1)
        due = day_end(working_days_after(last, 1))
        appraise_by = day_end(working_days_after(due, 8))
        if period["code"] == PeriodCode.YEAR_END and due < USUAL_APPRAISAL:
            appraise_by = USUAL_APPRAISAL
        closing.owe(since, due, appraise_by + timedelta(days=30))

    def _showable(self, now, cluster, period):
        """The table can be shown once all that was handed in is appraised."""
        if period["judged"] >= set(period["state_at_close"]):
            due = day_end(working_days_after(period["closed"], 8))
            self._begin("open", cluster, period["id"]).owe(now, due, due + timedelta(days=30))

    def _step(self, code, unit):
        return self.country.debt("document", f"step:{YEAR}:{code}", f"{YEAR}:{code}", unit)

    def _ask(self, now, cluster, code, due, units, *, do=True):
        if now >= due:
            return
        for unit in units:
            self._step(code, unit).owe(now, due, due + timedelta(days=30))
            if do:
                opened = max(now, due - timedelta(days=60))
                self._later(self._do_step, cluster, opened, due, code, unit)

    def _do_step(self, session, now, cluster, code, unit):
        row = {"cluster_id": cluster.id, "year": YEAR, "code": code, "unit_id": unit.id}
        session.execute(insert(StepDone), [row | {"by": self.by, "at": now}])
        if code == "dossier":
            sent = {"cluster_id": cluster.id, "year": YEAR, "sent_on": now.date()}
            session.execute(insert(Dossier), [sent | {"by": self.by, "at": now}])
        self._step(code, unit).done(now)

    def _move_step(self, session, now, cluster, due):
        due += timedelta(days=self.rng.randint(5, 15))
        row = {"cluster_id": cluster.id, "year": YEAR, "code": "registration", "at": due}
        session.execute(insert(CalendarStep), [row | {"by": self.by, "set_at": now}])
        for unit in cluster.units:
            debt = self._step("registration", unit)
            if debt.spans[-1][1] is not None:
                debt.owe(now, due, due + timedelta(days=30))

    # -- sheets -------------------------------------------------------------------------------

    def _open(self, session, now, cluster, code, due):
        period = self._id()
        row = {"id": period, "cluster_id": cluster.id, "year": YEAR, "code": code, "due_at": due}
        row |= {"criteria_set_id": self.country.criteria, "opened_at": now, "opened_by": self.by}
        row |= {
            "grace_days": GRACE,
            "late_per_day": NOTHING,
            "late_cap": NOTHING,
            "stage": Stage.SCORING,
        }
        session.execute(insert(Period), [row])
        sheets = {unit: self._id() for unit in cluster.units}
        rows = [
            {"id": sheet, "period_id": period, "unit_id": unit.id, "state": SheetState.DRAFT}
            for unit, sheet in sheets.items()
        ]
        session.execute(insert(Sheet), rows)
        period_state = {
            "id": period,
            "code": code,
            "due": due,
            "sheets": sheets,
            "state": {},
            "own": {},
            "open": True,
        }
        for unit in cluster.units:
            self._sheet(period_state, unit).born(now, due, grace_over(due))
            self._later(self._submit, cluster, now, due, period_state, unit)
        self._begun(now, cluster, "year_report" if code == PeriodCode.YEAR_END else "mid_report")
        self._closable(now, cluster, period_state)
        if self.rng.random() < 0.15:
            self.at(due - timedelta(days=2, hours=13), self._move, cluster, period_state)
        self.at(grace_over(due) + timedelta(days=9), self._close, cluster, period_state)

    def _sheet(self, period, unit):
        return self.country.debt(
            "sheet", f"sheet:{period['id']}", str(period["sheets"][unit]), unit
        )

    def _set_sheet(self, session, period, unit, **values):
        session.execute(update(Sheet).where(Sheet.id == period["sheets"][unit]).values(**values))
        period["state"][unit] = values["state"]

    def _store_submission(self, session, now, sheet_id):
        number = next(self._submission_numbers)
        row = {"sheet_id": sheet_id, "number": number, "receipt": str(number), "entries": "{}"}
        session.execute(insert(Submission).values(**row, by=self.by, at=now, points=NOTHING))

    def _submit(self, session, now, cluster, period, unit):
        debt = self._sheet(period, unit)
        if not period["open"] or not debt.at(now):
            return
        self._set_sheet(session, period, unit, state=SheetState.SUBMITTED)
        self._store_submission(session, now, period["sheets"][unit])
        debt.done(now)
        self._closable(now, cluster, period)
        if self.rng.random() < 0.1:
            day = now.date() + timedelta(days=self.rng.randint(1, 4))
            self.at(self._hour(day), self._return, cluster, period, unit)

    def _return(self, session, now, cluster, period, unit):
        if not period["open"] or period["state"][unit] != SheetState.SUBMITTED:
            return
        due = max(day_end(now.date() + timedelta(days=5)), period["due"])
        self._set_sheet(session, period, unit, state=SheetState.RETURNED, due_at=due)
        period["own"][unit] = due
        self._sheet(period, unit).owe(now, due, grace_over(due))
        self._closable(now, cluster, period)
        day = now.date() + timedelta(days=self.rng.randint(1, 8))
        self.at(self._hour(day), self._submit, cluster, period, unit)

    def _move(self, session, now, cluster, period):
        due = period["due"] = period["due"] + timedelta(days=self.rng.choice((3, 7)))
        session.execute(update(Period).where(Period.id == period["id"]).values(due_at=due))
        for unit in cluster.units:
            if period["state"].get(unit) != SheetState.SUBMITTED:
                own = max(due, period["own"].get(unit, due))
                self._sheet(period, unit).owe(now, own, grace_over(own))
        self._closable(now, cluster, period)

    def _close(self, session, now, cluster, period):
        period["open"] = False
        self._begin("close", cluster, period["id"]).done(now)
        values = {"stage": Stage.APPRAISAL, "closed_at": now}
        session.execute(update(Period).where(Period.id == period["id"]).values(**values))
        handed = [u for u, state in period["state"].items() if state == SheetState.SUBMITTED]
        for unit in cluster.units:
            if unit not in period["state"]:
                self._sheet(period, unit).done(now)
        period |= {"closed": now, "state_at_close": handed, "judged": set()}
        self._showable(now, cluster, period)
        head, deputy = cluster.units[:2]
        for judge, units in ((head, [u for u in handed if u is not head]), (deputy, [head])):
            if set(units) & set(handed):
                self._appraise_by(now, cluster, period, judge, units)
        if len(handed) > 3 and cluster.id % 2:
            self.at(now + timedelta(days=1), self._cross, cluster, period, handed)

    def _appraise_by(self, now, cluster, period, judge, units):
        due = day_end(working_days_after(now, 8))
        debt = self.country.debt("appraisal", f"appraisal:{period['id']}", str(period["id"]), judge)
        debt.owe(now, due, due + timedelta(days=60))
        self._later(self._appraise, cluster, now, due, period, debt, units)

    def _appraise(self, session, now, cluster, period, debt, units):
        sheets = [period["sheets"][unit] for unit in units]
        session.execute(update(Sheet).where(Sheet.id.in_(sheets)).values(appraised_at=now))
        debt.done(now)
        period["judged"] |= set(units)
        self._showable(now, cluster, period)

    def _cross(self, session, now, cluster, period, handed):
        due = day_end(now.date() + timedelta(days=9))
        row = {"period_id": period["id"], "per_unit": 2, "due_at": due, "opened_at": now}
        session.execute(insert(CrossRound), [row | {"opened_by": self.by}])
        debts = []
        for place, rater in enumerate(handed):
            for step in (1, 2):
                rated, task = handed[(place + step) % len(handed)], self._id()
                row = {"id": task, "period_id": period["id"], "rater_unit_id": rater.id}
                session.execute(insert(CrossTask), [row | {"sheet_id": period["sheets"][rated]}])
                debt = self.country.debt("cross", f"cross:{period['id']}", str(task), rater)
                debt.born(now, due)
                debts.append(debt)
                self._later(self._score, cluster, now, due, task, debt)
        self.at(due + timedelta(days=4), self._end_cross, cluster, period, debts)

    def _score(self, session, now, _cluster, task, debt):
        if debt.at(now):
            session.execute(update(CrossTask).where(CrossTask.id == task).values(submitted_at=now))
            debt.done(now)

    def _end_cross(self, session, now, _cluster, period, debts):
        done = update(CrossRound).where(CrossRound.period_id == period["id"])
        session.execute(done.values(closed_at=now))
        for debt in debts:
            debt.done(now)


def grace_over(due):
    """The end of the last day on which a late sheet is accepted; dues are ends of days."""
    return due + timedelta(days=GRACE)
