"""What is asked again and again reads through no table that grows from year to year."""

import re
from contextlib import contextmanager

from sqlalchemy import event

from tests.voting.sessions import SessionDriver

SMALL = {"mark", "lease", "alarm", "ring", "bell", "device"}
"""Emptied as they are worked off, or a row for each cluster, process or device."""
LARGEST = {"audit", "entry", "appraisal", "submission", "crossscore", "letter"}
"""Those that have millions of rows in the tenth year: not even a rare screen reads them through."""
WAITS = "ix_inbox_waiting|ix_letter_(?:waiting|stale|open)|ix_card_behind|ix_card_held"
"""Indexes that hold only what waits: those may be read from end to end."""
SCAN = re.compile(rf"SCAN (\w+)\b(?! (?:EXISTS )?USING (?:COVERING )?INDEX (?:{WAITS}))")
SUBQUERY = re.compile(r"(?:MATERIALIZE|CO-ROUTINE) (\w+)")
"""Reading a subquery's result is free; how it reads its tables stands in steps of its own."""


@contextmanager
def plans(engine):
    """How SQLite goes about each statement of this block: (table it reads through, statement)."""
    scans, statements = set(), []
    listen = (engine, "before_cursor_execute", lambda *call: statements.append(call[2:4]))
    event.listen(*listen)
    try:
        yield scans
    finally:
        event.remove(*listen)
    with engine.connect() as connection:
        raw = connection.connection.driver_connection
        for words, values in dict(statements).items():
            if words.startswith(("SELECT", "UPDATE", "DELETE", "WITH")):
                one = values[0] if isinstance(values, list) else values
                steps = [step for *_, step in raw.execute(f"EXPLAIN QUERY PLAN {words}", one)]
                subqueries = {made[1] for step in steps if (made := SUBQUERY.match(step))}
                for step in steps:
                    if (read := SCAN.match(step)) and read[1] not in subqueries:
                        scans.add((read[1].lower(), words))


def grown(found):
    """Without what stays small, and what SQLite makes up for a statement."""
    return {scan for scan in found if scan[0] not in SMALL | {"constant", "subquery"}}


async def test_a_second_without_work_reads_through_nothing_that_grows(stage):
    await stage.joins("Kho bạc")
    await stage.later(seconds=1)  # what runs once after a start may read every chat's card
    with plans(stage.database.engine) as scans:
        await stage.later(seconds=1)

    assert scans, "marks are looked through"
    assert grown(scans) == set()


async def test_reminders_votes_and_presses_read_through_nothing_that_grows(stage):
    head, leader = await stage.head(), await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    await stage.later(seconds=1)
    with plans(stage.database.engine) as scans:
        await stage.later(days=3)
        motion = sitting.add()
        sitting.open(motion)
        await stage.settle()
        for phone in (head, leader):
            await phone.send("/start")
        await leader.tap("Bỏ phiếu")
        await stage.later(days=3)

    assert grown(scans) == set()


async def test_personal_data_is_loaded_without_scanning_large_tables(stage):
    leader = await stage.joins("Kho bạc")
    with plans(stage.database.engine) as scans:
        await leader.tap_data("personal.show")

    assert scans, "small tables are looked through"
    assert not {table for table, _ in scans} & LARGEST
