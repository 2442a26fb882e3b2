"""Helpers and values that `test_election.py` shares with other tests."""

from datetime import date

from models.elections.actions import election as electing
from models.people import access
from models.people.access import Right
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date
from models.voting.rules.motion import VotingForm
from tests.voting.sessions import SessionDriver

USUAL = (date(2027, 1, 1), date(2027, 12, 31))


class Elections(SessionDriver):
    """A session whose votes for head and deputy are counted; eight units, all but one for it."""

    def elected(self, kind, *names, votes=None):
        """A counted vote on these units, won by the first; the motion's id."""
        options = self.unit_options(*names)
        motion = self.add(kind, VotingForm.OPEN, title=f"Bầu {kind.value}", options=options)
        self.open(motion)
        yes = "yes" if len(options) == 1 else options[0].key
        self.cast_all(motion, *(votes or [yes] * 8))
        self.close_early(motion)
        return motion

    def recording(self, motion, days=USUAL, *, who=None, shorten=False):
        """What records it, within a transaction."""
        me = self.stage.do(lambda session: self.actor(session, who or self.head))
        return lambda session: electing.record_elected_term(
            session, me, motion, days, self.stage.clock(), shorten=shorten
        )

    def records(self, motion, days=USUAL, **how):
        return self.stage.do(self.recording(motion, days, **how))

    def offices(self, day=None):
        """Office -> short words of the unit's name, as of that day (else today)."""
        day = day or get_local_date(self.stage.clock())
        units = self.stage.do(lambda s: list_member_units(s, self.cluster_id_in(s), day))
        return {office.value: unit.name for unit in units for office in unit.offices}

    def runs(self, unit):
        """Whether the unit's leader may run the cluster now."""

        def work(session):
            me = self.actor(session, unit)
            return any(access.has_right(seat, Right.RUN) for seat in me.seats)

        return self.stage.do(work)
