"""Calendar events of different installations have different identifiers."""

from datetime import UTC, datetime, timedelta

import pytest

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


@pytest.mark.parametrize(("day", "keeps_identifier"), [(30, True), (31, False)])
def test_a_meeting_that_was_called_before_0_6_0_keeps_its_identifier(flat, day, keeps_identifier):
    called_at = datetime(2026, 12, day, 9, tzinfo=UTC)
    hashed = flat.do(lambda session: find_calendar_host(session, ""))

    host = flat.do(lambda session: find_calendar_host(session, "", called_at))

    assert host == ("" if keeps_identifier else hashed)
