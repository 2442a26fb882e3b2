"""When a sheet is due and its reminder may leave, without any conversation."""

from datetime import date, datetime

from models.reminders.actions.due_reminders import queue_due_reminders, set_alarms
from models.reminders.duties.scoring import list_duties
from models.scoring.actions.deadline_extension import grant_time
from models.shared.dates import ZONE, compute_day_end
from models.shared.messaging_tables import Letter
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver


def test_only_the_unit_with_an_extension_owes_its_sheet_later(flat):
    period = PeriodDriver(flat)
    sheet_id = period.sheet_of("Kho bạc")
    extended = compute_day_end(date(2026, 11, 27))
    flat.do(
        lambda s: grant_time(s, period.head(s), sheet_id, extended, "Chờ số liệu", flat.clock())
    )

    duties = flat.do(lambda session: list_duties(session, [1], flat.clock()))

    deadlines = {int(duty.ref): duty.due_at for duty in duties}
    assert deadlines.pop(sheet_id) == extended
    assert list(deadlines.values()) == [compute_day_end(date(2026, 11, 23))] * 7


def test_a_reminder_that_is_queued_at_night_waits_for_the_morning(flat):
    SessionDriver(flat)  # every leader joins
    flat.do(lambda session: set_alarms(session, flat.clock()))
    flat.open_period()
    flat.clock.advance(datetime(2026, 11, 19, 23, tzinfo=ZONE) - flat.clock())

    flat.do(lambda session: queue_due_reminders(session, flat.clock()))

    times = {letter.not_before for letter in flat.rows(Letter, kind="remind")}
    assert times == {datetime(2026, 11, 20, 7, tzinfo=ZONE)}
