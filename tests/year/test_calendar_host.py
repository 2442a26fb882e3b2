"""Calendar events of different installations have different identifiers."""

from datetime import timedelta

from models.shared.audit import Audit
from models.year.queries.calendar_host import find_calendar_host


async def test_the_host_stays_the_same_and_differs_from_that_of_a_later_installation(either_stage):
    def find(bot_name=""):
        return either_stage.do(lambda session: find_calendar_host(session, bot_name))

    def install_later(session):
        session.get_one(Audit, first.id).at += timedelta(seconds=1)

    host, first = find(), either_stage.rows(Audit)[0]
    either_stage.open_period()

    assert find() == host
    assert find("thidua_bot") == "thidua_bot"

    either_stage.do(install_later)

    assert find() != host
