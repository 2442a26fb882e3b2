"""Runs the command line as `thidua` does, with a clock that is ahead by CLOCK_FILE's seconds.

If ZALO_API_URL is set, a Zalo bot talks to the imitation at that address.
"""

import os
from datetime import timedelta
from functools import partial
from pathlib import Path

import bot.timing.clock

# Imported first, the scheduler keeps the machine's clock, and so does not pause after each step.
import bot.timing.scheduler

read_machine_clock = bot.timing.clock.read_system_clock


def read_moved_clock():
    seconds = float(Path(os.environ["CLOCK_FILE"]).read_text())
    return read_machine_clock() + timedelta(seconds=seconds)


if __name__ == "__main__":
    bot.timing.clock.read_system_clock = read_moved_clock
    from bot.jobs import presence
    from bot.timing.service_clock import ServiceClock

    presence.ABSENT_AFTER = timedelta(minutes=2)  # skipping a short wait is no outage
    # The imitations' server dates its answers by the machine's clock, which would undo the move.
    ServiceClock.note_answer = lambda *_: None
    if api := os.environ.get("ZALO_API_URL"):
        from bot.zalo import zalo_bot

        zalo_bot.ZaloBot = partial(zalo_bot.ZaloBot, api=api)
    from bot.__main__ import main

    main()
