"""Helpers and values that `test_calendar.py` shares with other tests."""

from sqlmodel import select

from models.people import access
from models.people.outbox import recheck_reminders
from models.people.queries.members import list_representatives
from models.people.tables import Cluster
from models.reminders.duties.calendar import list_duties
from models.reminders.queries import load_snapshots
from models.shared.dates import get_local_date
from models.year.actions import calendar as act
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import DateSource, MoveMode, YearStep
from tests.databases import CLUSTER


def store_issued_calendar(session, me, cluster_id, year, now):
    """Store a calendar as earlier releases issued it: every date binds, chosen or not."""
    act.start_calendar(session, cluster_id, year, now)
    for state in load_year_calendar(session, cluster_id, year, now).steps:
        if state.source is DateSource.DERIVED:
            act.set_date(session, me, (cluster_id, year), state.step, state.at, now)
    act.lock_year(session, cluster_id, year).is_tentative = False
    act.invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


class Year:
    """A cluster's year behind the screens."""

    def __init__(self, stage, year=2027, cluster=CLUSTER):
        self.stage, self.year = stage, year
        self.cluster_id = stage.do(
            lambda s: s.exec(select(Cluster.id).where(Cluster.code == cluster)).one()
        )

    def at(self, *args):
        return ":".join(map(str, (self.cluster_id, self.year, *args)))

    def _actors(self, session):
        today = get_local_date(self.stage.clock())
        for speaker in list_representatives(session, self.cluster_id, today):
            yield access.load_person_as_actor(session, speaker.person_id, today)

    def head(self, session):
        """Somebody of the head."""
        return next(
            actor
            for actor in self._actors(session)
            if any(access.has_right(seat, access.Right.RUN) for seat in actor.seats)
        )

    def member(self, session, place=0):
        """Somebody of a unit without an office."""
        members = [
            actor
            for actor in self._actors(session)
            if actor.seats[0].unit_id and not actor.seats[0].offices
        ]
        return members[place]

    def does(self, work):
        return self.stage.do(lambda s: work(s, self.head(s)))

    def in_force(self):
        self.does(
            lambda s, head: store_issued_calendar(
                s, head, self.cluster_id, self.year, self.stage.clock()
            )
        )

    def in_force_with_preparatory(self):
        """Put in force a year whose dossier goes in December, after a preparatory meeting."""
        key, step, now = (self.cluster_id, self.year), YearStep.PREPARATORY, self.stage.clock()
        at = self.state(step).at
        self.does(lambda s, head: act.set_date(s, head, key, step, at, now))
        self.in_force()

    def state(self, step):
        return self.stage.do(lambda s: self._calendar(s).get_state(step))

    def _calendar(self, session):
        return load_year_calendar(session, self.cluster_id, self.year, self.stage.clock())

    def moves(self, step, at, *, along=True):
        """The head confirms what the screen would show."""

        def work(session, head):
            now = self.stage.clock()
            ways = act.list_move_modes(self._calendar(session), step, at, now)
            shown = ways.get(MoveMode.ALONG if along else MoveMode.ALONE) or ways[MoveMode.ALONE]
            key = (self.cluster_id, self.year)
            return act.move_step(session, head, *key, step, at, shown, now)

        return self.does(work)

    def owed(self):
        """Unit id -> the steps that it owes."""
        duties = self.stage.do(lambda s: list_duties(s, [self.cluster_id], self.stage.clock()))
        codes_by_unit = {}
        for duty in duties:
            codes_by_unit.setdefault(duty.unit_id, set()).add(duty.about["code"])
        return codes_by_unit

    def rung_for(self, code):
        """The duties of a step of which people are still reminded."""
        book = self.stage.do(lambda s: load_snapshots(s, [self.cluster_id], self.stage.clock()))
        return [duty for duty in book[self.cluster_id].duties if duty.thing.endswith(f":{code}")]


async def opens(phone, year, name="show", *args):
    await phone.send("/start")
    await phone.tap_data(f"calendar.{name}:{year.at(*args)}")
