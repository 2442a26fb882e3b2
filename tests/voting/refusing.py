"""Assert that an action is refused and leaves the database as it was."""

from contextlib import contextmanager

import pytest
from sqlalchemy import select

from models.voting.tables import Motion


def read_database(stage):
    """Return the rows of every table, by its name."""

    def read(session):
        return {
            name: session.execute(select(table).order_by(*table.primary_key)).all()
            for name, table in Motion.metadata.tables.items()
        }

    return stage.do(read)


@contextmanager
def refused(stage, refusal):
    """Expect this refusal from the block, and the same rows after it as before."""
    before = read_database(stage)
    with pytest.raises(refusal):
        yield
    assert read_database(stage) == before
