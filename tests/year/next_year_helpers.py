"""Helpers and values that `test_next_year.py` shares with other tests."""

from datetime import timedelta

from models.dossier.tables import Dossier
from models.elections.actions.succession import name_successor
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date
from models.voting.rules.motion import MotionKind
from tests.elections.election_helpers import Elections
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year

OLD, NEW, MEMBER = "Cục Thuế", "Kho bạc", "Bảo hiểm"


def finish_year(stage, elected=NEW):
    """Score 2026 (sheets until 23/11), send its dossier, and elect the next head, if any."""
    way = PeriodDriver(stage)
    for advance in (way.submit_all, way.close, way.appraise_all, way.open):
        advance()
    stage.clock.advance(timedelta(days=4))
    way.agree()
    if elected:
        sitting = Elections(stage)
        sitting.records(sitting.elected(MotionKind.HEAD, elected))
    now = stage.clock()
    sent = {"cluster_id": 1, "year": 2026, "sent_on": get_local_date(now), "at": now}
    Year(stage, 2026).does(lambda s, head: s.add(Dossier(**sent, by=head.person_id)))


def pass_office_to(stage, name):
    """Finish the year without an election, for which every unit would have to join."""
    finish_year(stage, elected=None)

    def record(session, head):
        now = stage.clock()
        [unit] = [
            unit for unit in list_member_units(session, 1, get_local_date(now)) if name in unit.name
        ]
        name_successor(session, head, 1, 2026, unit.unit_id, None, now)

    Year(stage, 2026).does(record)
