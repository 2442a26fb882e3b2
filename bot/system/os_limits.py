"""Set the operating system's limits for the running program."""

import sys
from contextlib import suppress

OPEN_FILES = 16_384
"""Each open page holds one or two connections, and a process usually starts with 1,024 files."""


def raise_open_file_limit() -> None:
    """Allow `OPEN_FILES` files, or as many as the operator's hard limit does."""
    if sys.platform != "win32":
        import resource  # not on Windows

        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        wanted = OPEN_FILES if hard == resource.RLIM_INFINITY else min(OPEN_FILES, hard)
        if soft != resource.RLIM_INFINITY and soft < wanted:
            with suppress(ValueError, OSError):  # macOS has a lower ceiling of its own
                resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))


def forbid_core_dumps() -> None:
    """Keep a crash from writing the process's memory to disk, with its ballots and their keys."""
    if sys.platform != "win32":
        import resource  # not on Windows

        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
