"""Runs the command line as `thidua` does, with a clock that is ahead by CLOCK_FILE's seconds."""

import os
from datetime import timedelta
from pathlib import Path

import bot.clock

# Imported first, the scheduler keeps the machine's clock, and so does not pause after each step.
import bot.scheduler

read_machine_clock = bot.clock.system_clock


def read_moved_clock():
    seconds = float(Path(os.environ["CLOCK_FILE"]).read_text())
    return read_machine_clock() + timedelta(seconds=seconds)


if __name__ == "__main__":
    bot.clock.system_clock = read_moved_clock
    from bot.__main__ import main

    main()
