"""Helpers and values that `test_movement.py` shares with other tests."""

from datetime import date

from models.movements import actions as act
from models.people.access import find_actor
from models.shared.dates import get_local_date

NAME = "Thi đua cải cách hành chính"
GOAL = "100% hồ sơ đúng hạn"
TODAY = date(2026, 11, 9)
ENDS = date(2027, 6, 30)
REPORTS = (date(2026, 12, 31), date(2027, 3, 31), ENDS)
PLAN = act.MovementPlan("s", NAME, GOAL, "", TODAY, ENDS, date(2026, 11, 23), REPORTS)


def launched(stage, plan=PLAN, cluster_id=1):
    """A movement, by the action itself, of the head who has joined."""
    user = stage._joined[("Cục Thuế", "leader", "cum-10-thanh-hoa")].user_id

    def work(session):
        now = stage.clock()
        me = find_actor(session, user, get_local_date(now))
        return act.launch_movement(session, me, cluster_id, plan, now)

    return stage.do(work)
