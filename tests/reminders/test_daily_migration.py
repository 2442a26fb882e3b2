"""A cluster's own schedule keeps the meaning that it had in the version in which it was set."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from alembic import command
from sqlalchemy import update
from sqlmodel import select

from bot.database import Database, make_alembic_config
from models.people.rules.features import Feature, write_features
from models.people.tables import Cluster
from models.reminders.rules.schedule import USUAL, change_days, change_hour, change_overdue_days
from models.reminders.tables import ScheduleSetting
from models.shared.audit import write_audit_entry
from models.shared.duties import DutyKind
from models.shared.issued_papers import PaperEdition
from models.shared.messaging_tables import Alarm

SHEET = USUAL[DutyKind.SHEET]
LONGER, LATER = change_overdue_days(SHEET, 15), change_hour(SHEET, 10)
APPRAISAL = USUAL[DutyKind.APPRAISAL]
OLD_APPRAISAL = change_days(APPRAISAL, (7, 3, 1, 0))


def day(number):
    return datetime(2027, 1, number, tzinfo=UTC)


class History:
    """Writes what the released versions wrote, into a database whose clusters 0.2.0 founded."""

    def __init__(self, database):
        self.database = database
        everything = update(Cluster).values(features=write_features(Feature))
        database.do(lambda session: session.execute(everything))

    def set_features(self, *features):
        change = update(Cluster).filter_by(id=1).values(features=write_features(features))
        self.database.do(lambda session: session.execute(change))

    def note(self, on, verb, **facts):
        self.database.do(
            lambda session: write_audit_entry(session, day(on), verb, "", cluster_id=1, **facts)
        )

    def change(self, on, old, new, kind="sheet"):
        before, after = ({"rungs": x.serialize(), "after": x.after_days} for x in (old, new))
        self.note(on, "ladder changed", part=kind, old=before, new=after)
        values = {"rungs": new.serialize(), "after_days": new.after_days, "by": 1, "at": day(on)}
        self.store(ScheduleSetting(cluster_id=1, kind=kind, **values))

    def store(self, row):
        self.database.do(lambda session: session.merge(row))

    def upgrade(self):
        """Return the kinds whose schedule is daily afterwards."""
        command.downgrade(make_alembic_config(self.database.url), "0061")
        self.database.upgrade()
        return {row.kind for row in self.load(ScheduleSetting) if row.daily}

    def load(self, table):
        return self.database.do(lambda session: session.exec(select(table)).all())


@pytest.fixture
def history(either_url):
    database = Database(either_url)
    yield History(database)
    database.close()


def test_without_a_trace_of_a_later_version_schedules_are_daily_and_remind_next_day(history):
    history.change(1, SHEET, LONGER)
    history.change(2, OLD_APPRAISAL, APPRAISAL, "appraisal")
    history.change(3, APPRAISAL, change_hour(APPRAISAL, 8), "appraisal")
    history.store(Alarm(cluster_id=1, ran_until=day(4), at=day(4) + timedelta(days=6)))

    assert history.upgrade() == {"sheet", "appraisal"}
    assert [alarm.at for alarm in history.load(Alarm) if alarm.cluster_id == 1] == [day(4)]


def test_the_last_choice_of_the_days_after_the_deadline_decides(history):
    answer, meeting = USUAL[DutyKind.ANSWER], USUAL[DutyKind.MEETING]
    history.change(1, SHEET, LONGER)
    history.change(1, answer, change_overdue_days(answer, 10), "answer")
    history.change(1, meeting, change_hour(meeting, 8), "meeting")
    history.change(2, change_hour(meeting, 8), meeting, "meeting")
    history.note(3, "signed in")
    history.change(4, LONGER, change_hour(LONGER, 10))
    history.change(4, change_overdue_days(answer, 10), change_overdue_days(answer, 20), "answer")
    history.change(4, meeting, change_hour(meeting, 10), "meeting")

    assert history.upgrade() == {"sheet"}


def test_a_stored_paper_shows_that_the_weekly_version_ran(history):
    history.change(1, OLD_APPRAISAL, replace(OLD_APPRAISAL, after_days=20), "appraisal")
    paper = {"subject": "count:1", "number": 1, "dated": day(2).date(), "fingerprint": ""}
    history.store(PaperEdition(**paper, redrawn=True, at=day(2)))
    history.change(3, SHEET, LONGER)

    assert history.upgrade() == {"appraisal"}


def test_a_change_from_a_newer_default_shows_it_too(history):
    history.change(1, SHEET, LATER)
    history.change(2, APPRAISAL, change_overdue_days(APPRAISAL, 15), "appraisal")

    assert history.upgrade() == {"sheet"}


@pytest.mark.parametrize(("switched_on", "daily"), [(True, set()), (False, {"sheet"})])
def test_a_cluster_that_began_without_a_feature_never_had_daily_ones(history, switched_on, daily):
    history.change(1, SHEET, LONGER)
    history.note(2, "switched", new={"cross": switched_on})
    history.set_features(
        *(feature for feature in Feature if switched_on or feature is not Feature.CROSS)
    )

    assert history.upgrade() == daily
