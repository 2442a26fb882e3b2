"""A transaction reads once what it does not change, and never sees what it has changed as old."""

from functools import partial

import pytest
from sqlalchemy import update
from sqlmodel import select

from models.people.tables import Cluster, Unit
from models.shared.kept_reads import read_until_written, watch_statements
from models.shared.memo import Memo
from tests.statements import record_statements

pytestmark = pytest.mark.in_ci


def load_name(session):
    return session.exec(select(Cluster.name).filter_by(id=1)).one()


def read_name(session, table=Cluster):
    return read_until_written(session, "name", partial(load_name, session), table)


def rename(session, name):
    session.get_one(Cluster, 1).name = name


def count_loads(stage, work):
    with record_statements(stage.database.engine) as statements:
        stage.do(work)
    return sum(sql.startswith("SELECT cluster.name") for sql in statements)


async def test_a_read_is_kept_within_its_transaction_only(either_stage):
    def read_twice(session):
        assert read_name(session) == read_name(session)

    assert [count_loads(either_stage, read_twice) for _ in range(2)] == [1, 1]


@pytest.mark.parametrize("table", [Cluster, None])
async def test_every_kind_of_write_is_seen(either_stage, table):
    def work(session):
        read_name(session, table)
        rename(session, "by the row")
        first = read_name(session, table)
        session.execute(update(Cluster).values(name="by a statement"))
        return first, read_name(session, table)

    assert either_stage.do(work) == ("by the row", "by a statement")


@pytest.mark.parametrize("is_watched", [True, False])
async def test_what_a_savepoint_has_undone_is_forgotten(either_stage, is_watched):
    def work(session):
        if is_watched:
            watch_statements(session)
        savepoint = session.begin_nested()
        rename(session, "tried")
        session.flush()
        tried = read_name(session)
        savepoint.rollback()
        return tried, read_name(session)

    assert either_stage.do(work) == ("tried", either_stage.do(load_name))


@pytest.mark.parametrize("table", [Cluster, None])
async def test_an_undone_write_keeps_what_was_read_before_it(stage, table):
    def work(session):
        name = read_name(session, table)
        savepoint = session.begin_nested()
        rename(session, "tried")
        session.flush()
        savepoint.rollback()
        assert read_name(session, table) == name

    assert count_loads(stage, work) == 1


@pytest.mark.parametrize(
    "waiting",
    [select(Unit.id).with_for_update(), update(Unit).values(id=Unit.id)],
    ids=["lock", "write"],
)
async def test_only_postgresql_reads_again_after_it_may_have_waited(either_stage, waiting):
    def work(session):
        read_name(session)
        session.execute(waiting)
        read_name(session)

    assert count_loads(either_stage, work) == (1 if either_stage.database.is_sqlite else 2)


def test_a_memo_computes_again_only_for_other_arguments():
    summed = []

    def add_up(points):
        summed.append(points)
        return sum(points)

    memo = Memo()
    calls = [("a", [1, 2]), ("b", [5]), ("a", [1, 2]), ("a", [1, 3]), ("b", [5])]

    assert [memo.compute(unit, add_up, points) for unit, points in calls] == [3, 5, 3, 4, 5]
    assert summed == [[1, 2], [5], [1, 3]]
