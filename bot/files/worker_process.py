"""The worker process: runs one parsing job after another, within limits of time and memory.

Jobs and results are pickles on standard input and output; `worker_pool.py` is the other end. The
process contains a parser that runs away or crashes. It is not a security sandbox.
"""

import math
import os
import pickle
import shutil
import signal
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from queue import Empty, SimpleQueue
from typing import Any, BinaryIO, NoReturn

from bot.system.logs import describe_frames
from bot.system.os_limits import forbid_core_dumps

MEMORY_LIMIT = 2**30
IDLE_SECONDS = 600
"""A worker without work exits after this time, which frees its memory."""
ALARM_MARGIN = 5
"""Seconds past a job's limit after which the kernel ends a worker that the bot has not ended."""
_OUR_PACKAGES = ("bot.", "handlers.", "models.")


@dataclass(frozen=True, slots=True)
class Job:
    """A call of a module-level function."""

    function: Callable[..., Any]
    args: tuple[Any, ...]


@dataclass(frozen=True, slots=True)
class Raised:
    """An expected exception in parts: pickle cannot rebuild one that has its own `__init__`."""

    kind: type[Exception]
    args: tuple[Any, ...]
    fields: dict[str, Any]

    def rebuild(self) -> Exception:
        """Return the exception as it was raised."""
        error = self.kind.__new__(self.kind, *self.args)
        vars(error).update(self.fields)
        return error


@dataclass(frozen=True, slots=True)
class Crashed:
    """An unexpected exception, by type and place only: its message may quote the file."""

    kind: str
    places: str


def serve_jobs(scratch: str) -> None:
    """Answer jobs until the bot is gone or sends no more; then delete the folder `scratch`."""
    results = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)  # a library that prints must not corrupt the results
    # On Windows a DLL that inspects standard input as it loads would wait for our pending read.
    requests = os.fdopen(os.dup(0), "rb")
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    _limit_memory()
    jobs: SimpleQueue[tuple[float, bytes]] = SimpleQueue()
    threading.Thread(target=_receive_jobs, args=(requests, jobs, scratch), daemon=True).start()
    with suppress(Empty, OSError):
        while True:
            results.write(_run_job(*jobs.get(timeout=IDLE_SECONDS)))
            results.flush()
    _exit(scratch)


def _receive_jobs(requests: BinaryIO, jobs: SimpleQueue[tuple[float, bytes]], scratch: str) -> None:
    """Keep reading while a job runs: the pipe closes when the bot dies, even by SIGKILL."""
    try:
        while True:
            jobs.put(pickle.load(requests))  # noqa: S301 - from our parent
    finally:
        _exit(scratch)


def _run_job(seconds: float, pickled: bytes) -> bytes:
    _set_alarm(math.ceil(seconds) + ALARM_MARGIN)
    try:
        job: Job = pickle.loads(pickled)  # noqa: S301 - from our parent
        return pickle.dumps(job.function(*job.args))
    except Exception as error:  # noqa: BLE001 - the bot decides what it means
        return pickle.dumps(_describe_error(error))
    finally:
        _set_alarm(0)


def _describe_error(error: Exception) -> Raised | Crashed:
    kind = type(error)
    if kind is MemoryError or kind.__module__.startswith(_OUR_PACKAGES):
        return Raised(kind, error.args, vars(error))
    return Crashed(kind.__name__, describe_frames(error))


def _limit_memory() -> None:
    forbid_core_dumps()  # one would hold the file
    if sys.platform != "win32":
        import resource  # not on Windows

        with suppress(ValueError):  # the operator's own limit is lower
            resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_LIMIT, MEMORY_LIMIT))


def _set_alarm(seconds: int) -> None:
    """Set SIGALRM, which ends even a C extension that never lets the receiving thread run."""
    if sys.platform != "win32":
        signal.alarm(seconds)


def _exit(scratch: str) -> NoReturn:
    shutil.rmtree(scratch, ignore_errors=True)
    if sys.platform != "win32":
        os.killpg(os.getpid(), signal.SIGKILL)  # with LibreOffice, if a job has started it
    os._exit(0)
