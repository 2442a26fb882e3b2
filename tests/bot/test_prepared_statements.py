"""Prepared statements give what `Connection.execute` gives, on both databases."""

import tomllib
from pathlib import Path

import pytest
import sqlalchemy
from sqlalchemy import Insert

from models.people.tables import Role
from models.shared import prepared_statements, tables
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState
from tests.bot.frequent_requests_helpers import answer_item, cast_vote
from tests.databases import AtOnce


def describe(rows):
    """Pair each value with its type, since 1 == True and an enum equals its string."""
    return [[(type(cell), cell) for cell in row] for row in rows]


class Comparison:
    """Runs each prepared statement the stock way too, and notes where the two differ."""

    def __init__(self):
        self.differences, self.with_rows, self.changes = [], set(), set()

    def fetch_rows(self, connection, statement, values):
        stock = connection.execute(statement, values).all()
        rows = prepared_statements.fetch_rows(connection, statement, values)
        self.compare(statement, describe(rows), describe(stock))
        if rows:
            self.with_rows.add(statement)
            names = [name for name in rows[0]._fields if not name.startswith("_")]
            shared = [name for name in names if name in stock[0]._fields]
            ours, theirs = ([getattr(row[0], name) for name in shared] for row in (rows, stock))
            self.compare(statement, ours, theirs)
        return rows

    def execute_change(self, connection, statement, values):
        options = {"preserve_rowcount": True}
        savepoint = connection.begin_nested()
        stock = connection.execute(statement, values, execution_options=options).rowcount
        stock_table = self.read_table(connection, statement)
        savepoint.rollback()
        count = prepared_statements.execute_change(connection, statement, values)
        self.compare(
            statement, (count, self.read_table(connection, statement)), (stock, stock_table)
        )
        self.changes.add(statement.table.name)
        return count

    @staticmethod
    def read_table(connection, statement):
        """The whole table, without generated ids: a rollback does not return them to a sequence."""
        table = statement.table
        skip = table.c.get("id") if isinstance(statement, Insert) else None
        query = sqlalchemy.select(*(column for column in table.c if column is not skip))
        return describe(connection.execute(query.order_by(*table.primary_key)))

    def compare(self, statement, ours, stock):
        if ours != stock:  # raising here would only make the bot apologise
            self.differences.append((str(statement), ours, stock))


@pytest.fixture
def comparison(monkeypatch):
    new_comparison = Comparison()
    monkeypatch.setattr(tables, "fetch_rows", new_comparison.fetch_rows)
    monkeypatch.setattr(tables, "execute_change", new_comparison.execute_change)
    return new_comparison


async def test_conversations_get_the_same_rows_types_and_counts(either_stage, comparison):
    stage = either_stage
    stage.database._threads = AtOnce()  # or another transaction could write between the two runs
    phones = [await stage.head(), await stage.joins("Kho bạc", Role.OFFICER)]
    await answer_item(stage)
    for form in (VotingForm.OPEN, VotingForm.SECRET):
        await cast_vote(stage, form)
    for days in (0, 1, 13):  # while voting, after the count, and near the sheets' deadline
        await stage.later(days=days, seconds=5)
        for phone in phones:
            await phone.send("/start")
            for payload in [phone.data(label) for label in phone.buttons]:
                await phone.tap_data(payload)

    assert comparison.differences == []
    assert MotionState.OPEN not in {motion.state for motion in stage.rows(Motion)}
    assert len(comparison.with_rows) >= 30
    assert comparison.changes >= {"alarm", "audit", "card", "envelope", "inbox", "mark", "openvote"}


def test_the_tested_version_of_sqlalchemy_is_pinned():
    project = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text())["project"]

    assert f"sqlalchemy=={sqlalchemy.__version__}" in project["dependencies"]
