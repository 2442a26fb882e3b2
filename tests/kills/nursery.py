"""The product's programs, each in a process that is forked from one which has loaded them all.

What is killed and started again and again is not read again and again: a start takes a twentieth.
"""

import multiprocessing
import os
import signal
import subprocess
import sys
from pathlib import Path

from tests.bench.programs import Program

_NURSERY = multiprocessing.get_context("forkserver")
_NURSERY.set_forkserver_preload(["bot.__main__", "bot.demo.free_exploration", "bot.serving.serve"])


class Forked(Program):
    """As a `Program` that was started by `python -m bot …`."""

    def __init__(self, folder, name, *arguments, **environment):
        self.log = (Path(folder) / f"{name}.log").open("ab")
        self.process = _Process(folder, self.log.name, arguments, environment)
        self.pid = self.process.pid


class _Process:
    """What `Program` asks of `subprocess.Popen`."""

    def __init__(self, folder, log, arguments, environment):
        self.args = arguments
        self._child = _NURSERY.Process(
            target=_live, args=(str(folder), log, arguments, environment), daemon=True
        )
        self._child.start()
        self.pid = self._child.pid

    @property
    def returncode(self):
        return self._child.exitcode

    def poll(self):
        return self._child.exitcode

    def send_signal(self, number):
        os.kill(self.pid, number)

    def kill(self):
        self.send_signal(signal.SIGKILL)

    def wait(self, timeout=None):
        self._child.join(timeout)
        if self.returncode is None:
            raise subprocess.TimeoutExpired(self.args, timeout)


def _live(folder, log, arguments, environment):
    os.chdir(folder)  # no .env of the project is read
    os.environ["XDG_STATE_HOME"] = str(Path(folder, "state"))  # nothing stays in the real one
    os.environ.update({"MONITOR_LISTEN": ""} | environment)  # several run side by side
    with Path(log).open("ab") as file:
        os.dup2(file.fileno(), 1)
        os.dup2(file.fileno(), 2)
    sys.argv = list(arguments[1:])  # after `-m`
    from bot.__main__ import main

    main()
