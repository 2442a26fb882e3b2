"""`thidua` of the checkout on PYTHONPATH, adding a byte to STATEMENTS_FILE for each SQL statement.

Transaction control is left out, as in the tests that count statements.
"""

import os
import runpy

from sqlalchemy import Engine, event

CONTROL = ("BEGIN", "SAVEPOINT", "RELEASE", "ROLLBACK")


def count_statements(path):
    tally = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND)

    @event.listens_for(Engine, "before_cursor_execute")
    def count(_connection, _cursor, sql, *_):
        if not sql.startswith(CONTROL):
            os.write(tally, b".")


if __name__ == "__main__":
    count_statements(os.environ["STATEMENTS_FILE"])
    runpy.run_module("bot", run_name="__main__", alter_sys=True)
