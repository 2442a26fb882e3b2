"""Units are chased for a report only once its date is known."""

from datetime import date

from models.people.tables import Cluster
from models.reminders.queries import load_snapshot
from models.shared.dates import ZONE
from tests.autopilot.calendar_helpers import change_cluster
from tests.autopilot.years_helpers import create_cluster, enter_conference, set_clock
from tests.journeys.installation_helpers import install


def count_reminders_per_unit(stage):
    snapshot = stage.do(lambda session: load_snapshot(session, 1, stage.clock()))
    return [len(snapshot.list_steps(duty, ZONE.key)) for duty in snapshot.duties if duty.is_report]


async def test_a_report_with_a_guessed_date_waits_for_the_scoring(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        set_clock(stage, date(2027, 3, 1), 9)
        pc = await create_cluster(stage, beginning="calendar-2027-start")
        await enter_conference(pc, date(2027, 7, 9), "Hội nghị sơ kết")
        change_cluster(stage, features="reports")
        set_clock(stage, date(2027, 11, 1), 9)
        assert count_reminders_per_unit(stage) == [0, 0, 0, 0]

        stage.open_period(days=17, cluster=stage.rows(Cluster)[0].code)
        assert count_reminders_per_unit(stage) == [5, 5, 5, 5]
