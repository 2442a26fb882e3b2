"""`python -m bot`, the same as `thidua`."""

import io
import sys

OLDEST = (3, 14)
if sys.version_info < OLDEST:
    sys.exit(
        f"Thi Dua Bot needs Python {'.'.join(map(str, OLDEST))} or newer, and this is "
        f"{sys.version.split()[0]}. Install 3.14, and name it: make run PYTHON=python3.14"
    )

import gc  # noqa: E402 - see above

gc.disable()  # imports leave no garbage, and searching for it took a quarter of each start

from bot.commands.cli import app  # noqa: E402 - see above


def main() -> None:
    """Run the command line."""
    gc.freeze()
    gc.set_threshold(10_000)  # a burst of requests holds many young objects, and none is garbage
    gc.enable()
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):  # Windows' code pages lack Vietnamese letters
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    app()


if __name__ == "__main__":
    main()
