"""A unit's leader and her successor."""

from models.people import access
from models.people.actions import mandates, person_moves
from models.people.tables import Mandate, Role
from models.shared.dates import get_local_date
from tests.databases import CLUSTER

UNIT, HER, HIM = "Kho bạc", "Phạm Anh Toàn", "Võ Văn Dũng"


def find_seat(stage, unit=UNIT, role=Role.LEADER, cluster=CLUSTER):
    return stage.do(lambda s: s.get(Mandate, stage._mandate(s, unit, role, cluster)))


def hand_on(stage, by, seat):
    """Return the code of a successor whom the person `by` names."""

    def work(session):
        now = stage.clock()
        me = access.load_actor(session, by, get_local_date(now))
        new = person_moves.name_successor(session, me, seat, HIM, now, get_local_date(now))
        return mandates.create_invitation(session, me, new, now, stage.rng)

    return stage.do(work)
