"""Runs the parsing of uploaded files in worker processes, which start on demand and are reused.

`ProcessPoolExecutor` cannot end one job, and its workers outlive a parent that is killed.
"""

import atexit
import os
import pickle
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import IO, Any, cast

from bot.files.worker_process import IDLE_SECONDS, Crashed, Job, Raised
from bot.system.logs import LOG
from models.shared.refusals import ReadingStopped, ReadingTooSlow

TIME_LIMIT = 60
"""Seconds for one job."""
_START = (
    "import sys; sys.path[:] = sys.argv[2:]; "
    "from bot.files.worker_process import serve_jobs; serve_jobs(sys.argv[1])"
)
_INHERITED = ("PATH", "HOME", "LANG", "LC_", "LD_", "PYTHON", "SYSTEMROOT", "PROGRAMFILES")
"""Prefixes of the environment variables that a worker gets: no token, no password."""


class WorkerError(Exception):
    """A job raised an unexpected exception; the log says where."""


class _Worker:
    """A worker process in a process group of its own, and its folder for temporary files."""

    def __init__(self) -> None:
        self._scratch = tempfile.mkdtemp(prefix="thidua-worker-")
        env = {name: value for name, value in os.environ.items() if name.startswith(_INHERITED)}
        self._process = subprocess.Popen(  # noqa: S603 - this Python, with our own code
            [sys.executable, "-c", _START, self._scratch, *map(os.path.abspath, sys.path)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,  # parsers quote the file in their warnings
            env={**env, "TMPDIR": self._scratch},
            start_new_session=True,
        )
        self._jobs = cast("IO[bytes]", self._process.stdin)
        self._results = cast("IO[bytes]", self._process.stdout)
        self._used_at = time.monotonic()

    def is_usable(self) -> bool:
        """Tell whether the worker is alive, and not about to exit for lack of work."""
        return self._process.poll() is None and time.monotonic() - self._used_at < IDLE_SECONDS / 2

    def run(self, job: Job) -> Any:
        """Return the worker's answer. Raises ReadingTooSlow, ReadingStopped."""
        pickled = pickle.dumps(job)
        self._used_at = time.monotonic()
        timer = threading.Timer(TIME_LIMIT, self.kill)
        timer.start()
        try:
            pickle.dump((TIME_LIMIT, pickled), self._jobs)
            self._jobs.flush()
            answer = pickle.load(self._results)  # noqa: S301 - from our child
        except EOFError, OSError, pickle.UnpicklingError:
            late = time.monotonic() - self._used_at >= TIME_LIMIT
            LOG.warning("worker ended cause=%s", "time" if late else "died")
            raise (ReadingTooSlow(TIME_LIMIT) if late else ReadingStopped()) from None
        finally:
            timer.cancel()
        if isinstance(answer, Raised) and answer.kind is MemoryError:
            LOG.warning("worker ended cause=memory")
            raise ReadingStopped
        return answer

    def kill(self) -> None:
        """Kill the process and whatever it has started."""
        if sys.platform == "win32":
            self._process.kill()
        elif self._process.returncode is None:  # afterwards its id may be another process's
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(self._process.pid, signal.SIGKILL)

    def close(self) -> None:
        """Kill the process and release what it held."""
        self.kill()
        with suppress(OSError):  # half a job may be left in the buffer
            self._jobs.close()
        self._results.close()
        self._process.wait()
        shutil.rmtree(self._scratch, ignore_errors=True)


_idle: list[_Worker] = []
"""Shared by all pools of the process. `append` and `pop` are atomic, so it needs no lock."""


class Workers:
    """Runs jobs, each in a worker of its own. The caller limits how many run at once."""

    def __init__(self) -> None:
        self._busy: set[_Worker] = set()

    def run[Result, *Args](self, function: Callable[[*Args], Result], *args: *Args) -> Result:
        """Call a module-level function in a worker and wait for its result.

        Our own exceptions are raised here as they were there; any other becomes a WorkerError.
        Raises ReadingTooSlow past the time limit, and ReadingStopped if the worker dies or runs
        out of memory.
        """
        worker = _take_worker()
        self._busy.add(worker)
        try:
            answer = worker.run(Job(function, args))
        except BaseException:
            worker.close()
            raise
        finally:
            self._busy.discard(worker)
        _idle.append(worker)
        if isinstance(answer, Raised):
            raise answer.rebuild()
        if isinstance(answer, Crashed):
            LOG.error("trouble where=worker error=%s at=%s", answer.kind, answer.places)
            raise WorkerError(f"{answer.kind} at {answer.places}")
        return cast("Result", answer)

    def abort(self) -> None:
        """End the running jobs, so that a shutdown does not wait for them."""
        for worker in self._busy.copy():
            worker.kill()


def _take_worker() -> _Worker:
    while True:
        try:
            worker = _idle.pop()
        except IndexError:
            return _Worker()
        if worker.is_usable():
            return worker
        worker.close()


@atexit.register
def close_idle_workers() -> None:
    """End the workers that wait for a job."""
    while _idle:
        _idle.pop().close()


if sys.platform != "win32":
    os.register_at_fork(before=close_idle_workers)  # two processes must not share a worker's pipes
