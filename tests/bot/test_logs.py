import re

import pytest
from sqlalchemy.exc import IntegrityError

from bot.system.logs import LOG, RepeatFilter, log_error, log_turn
from models.people.outbox import enqueue_letters


def test_an_error_inside_a_library_is_logged_with_our_frames_and_no_values(flat, caplog):
    unknown_person = 987_654
    with pytest.raises(IntegrityError) as raised:
        flat.do(
            lambda session: enqueue_letters(
                session, flat.clock(), "opened", "private", [unknown_person]
            )
        )

    log_error("turn", raised.value)

    (line,) = caplog.messages
    assert re.search(r"models/people/outbox.py:\d+ enqueue_letters < .*bot/database.py:\d+ ", line)
    assert "sqlalchemy" not in line
    assert "private" not in line


def test_a_repeated_error_is_written_once_a_minute_with_its_count(caplog):
    now = 0.0
    repeats = RepeatFilter(lambda: now)
    caplog.set_level("INFO", LOG.name)
    LOG.addFilter(repeats)
    try:
        for step in range(1201):
            now = step / 10
            log_error("lane", OSError())
        for reference in ("A1", "B2"):
            log_error("turn", KeyError(), reference)
            log_turn("press", "home.show", 1)
    finally:
        LOG.removeFilter(repeats)

    line = "trouble where=lane reference=- error=OSError at=-"
    assert caplog.messages[:3] == [line, f"{line} repeated=599", f"{line} repeated=599"]
    assert len(caplog.messages) == 7, "each reference and each turn is written"
