"""Logs one line per turn to standard output, without tokens, texts, names or values."""

import errno
import logging
import sys
import threading
import time
import traceback
import uuid
from collections.abc import Callable
from pathlib import Path

LOG = logging.getLogger("thidua")
ROOT = Path(__file__).parents[2]
PACKAGES = tuple(ROOT / name for name in ("bot", "handlers", "models"))
REPEAT_AFTER = 60.0
"""Seconds after which the same warning or error is written again."""
REMEMBERED_LINES = 1000


class RepeatFilter(logging.Filter):
    """Writes a repeated warning or error once a minute, and says how many were left out."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        super().__init__()
        self._clock = clock
        self._lock = threading.Lock()
        self._seen: dict[str, tuple[float, int]] = {}
        """For each line: when it was last written, and how often it was left out since."""

    def filter(self, record: logging.LogRecord) -> bool:
        """Tell whether to write this record."""
        if record.levelno < logging.WARNING:
            return True
        line = record.getMessage()
        now = self._clock()
        with self._lock:
            written_at, left_out = self._seen.pop(line, (now - 2 * REPEAT_AFTER, 0))
            due = now - written_at >= REPEAT_AFTER
            self._seen[line] = (now, 0) if due else (written_at, left_out + 1)
            if len(self._seen) > REMEMBERED_LINES:
                del self._seen[next(iter(self._seen))]
        if due and left_out:
            record.msg = f"{line} repeated={left_out}"
            record.args = None
        return due


def set_up(level: str) -> None:
    """Log the program's lines from `level` up, and the libraries' only from WARNING up.

    Libraries write whole updates at DEBUG, and URLs that contain the token at INFO.
    """
    handler = logging.StreamHandler(sys.stdout)
    handler.addFilter(RepeatFilter())
    logging.raiseExceptions = False  # or a full disk gets a traceback for each line it refuses
    logging.basicConfig(
        handlers=[handler],
        level=logging.WARNING,
        format="%(asctime)s %(levelname)s %(name)s %(message)s",
    )
    LOG.setLevel(level)
    # It warns each second while the database is slow, in words that never repeat.
    logging.getLogger("apscheduler").setLevel(logging.ERROR)
    # It logs a traceback for an answer that it cannot read (a proxy's page), and raises as well.
    logging.getLogger("telegram").setLevel(logging.CRITICAL)


def log_turn(kind: str, route: str, milliseconds: float) -> None:
    """Log a turn's kind, route name and duration. A route's arguments may hold an answer."""
    LOG.info("turn kind=%s route=%s ms=%.1f", kind or "-", route or "-", milliseconds)


def generate_reference() -> str:
    """Generate the code that identifies a bug in the log and to the person who met it."""
    return uuid.uuid4().hex[:8].upper()


def describe_frames(error: BaseException) -> str:
    """Name the innermost frames of our own code that an error passed, with path and function."""
    ours = [
        f"{Path(frame.filename).relative_to(ROOT).as_posix()}:{frame.lineno} {frame.name}"
        for frame in traceback.extract_tb(error.__traceback__)
        if any(map(Path(frame.filename).is_relative_to, PACKAGES))
    ]
    return " < ".join(reversed(ours[-6:])) or "-"


def _name_cause(error: object) -> str:
    """Name what a disk or a database has refused, by its code alone, as in `(SQLITE_FULL)`."""
    name = getattr(error, "sqlite_errorname", errno.errorcode.get(getattr(error, "errno", 0)))
    if hasattr(error, "sqlstate"):  # PostgreSQL's driver has a class for each code
        name = type(error).__name__ if error.sqlstate else "database-unreachable"
    return f"({name})" if name else ""


def log_error(where: str, error: BaseException, reference: str = "-") -> None:
    """Log an error's type and our innermost frames; never its message, which may hold input."""
    LOG.error(
        "trouble where=%s reference=%s error=%s at=%s",
        where,
        reference,
        type(error).__name__ + _name_cause(getattr(error, "orig", error)),
        describe_frames(error),
    )
