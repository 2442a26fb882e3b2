"""The figures as Markdown tables."""

import platform
import sqlite3
import subprocess
import textwrap
from importlib.metadata import version
from statistics import median

import psycopg

from bot.timing.clock import read_system_clock
from tests.databases import POSTGRES

BEGIN, END = "<!-- figures: written by python -m tests.bench --write -->", "<!-- end of figures -->"
NAMES = {
    "echo": "baseline",
    "sqlite": "Thi Đua Bot, SQLite",
    "postgresql": "Thi Đua Bot, PostgreSQL",
}
OTHERS = ("echo",)
KINDS = {"text": "typed", "press": "pressed"}


def table(head, rows):
    """A Markdown table."""
    lines = [head, ["---"] * len(head), *rows]
    return "\n".join("| " + " | ".join(map(str, line)) + " |" for line in lines)


def format_columns(corner, columns):
    """Return a table with a column for each mapping, and a row for each of their keys."""
    names = dict.fromkeys(name for column in columns.values() for name in column)
    rows = [[name, *(column.get(name, "–") for column in columns.values())] for name in names]
    return table([corner, *columns], rows)


def format_spread(values, digits=2):
    """Return the median and the range."""
    middle, least, most = (f"{pick(values):,.{digits}f}" for pick in (median, min, max))
    return f"{middle} ({least}–{most})"


def _text(words):
    """Lines as the rest of the page has them."""
    return textwrap.fill(words, 118, break_on_hyphens=False)


def tables(found):
    """Every table for which something was measured."""
    ours = {name: measurements for name, measurements in found.items() if name not in OTHERS}
    parts = [machine(ours)]
    if any(measurements.talks for measurements in found.values()):
        parts += [talks(found), ratios(found), memory(found), bursts(ours)]
    if any(measurements.turns for measurements in ours.values()):
        parts.append(turns(ours))
    if any(measurements.letters for measurements in ours.values()):
        parts.append(letters(ours))
    return "\n\n".join(parts)


def machine(ours):
    """When and on what."""
    cores = subprocess.run(["nproc"], capture_output=True, text=True, check=True).stdout.strip()
    libraries = ", ".join(
        f"{name} {version(name)}"
        for name in ("python-telegram-bot", "aiohttp", "sqlalchemy", "sqlmodel", "psycopg")
    )
    databases = f"SQLite {sqlite3.sqlite_version}"
    if "postgresql" in ours:
        with psycopg.connect(POSTGRES) as connection:
            shown = connection.execute("SHOW server_version").fetchone()[0]
        databases += f", PostgreSQL {shown.split()[0]}"
    return _text(
        f"Taken on {read_system_clock().date().isoformat()}: a virtual machine "
        f"with {cores} cores that "
        "playground, load, bot and database share; "
        f"Python {platform.python_version()}, {libraries}; {databases}."
    )


def talks(found):
    """Closed loops."""
    rows = [
        [
            NAMES[name],
            KINDS[kind],
            crowd,
            f"{figures.rate:.0f}",
            f"{figures.p50:.0f} / {figures.p95:.0f} / {figures.p99:.0f}",
            f"{figures.cpu:.0f}",
            f"{figures.server_cpu:.0f}" if figures.server_cpu else "–",
            f"{figures.foreign:.2f}",
        ]
        for name, bot in found.items()
        for (kind, crowd), figures in bot.talks.items()
    ]
    head = [
        "bot",
        "input",
        "people",
        "updates/s",
        "p50 / p95 / p99 ms",
        "CPU µs per update",
        "database CPU µs",
        "other load, cores",
    ]
    return "### Throughput and latency\n\n" + table(head, rows)


def ratios(found):
    """Ours against the other bots of the same run."""
    rows = [
        [KINDS[kind], crowd, *_beside(found, (kind, crowd), its)]
        for other in OTHERS
        if other in found
        for (kind, crowd), its in found[other].talks.items()
    ]
    parts = ("updates/s", "p95", "CPU")
    databases = [f"{name}: {part}" for name in ("SQLite", "PostgreSQL") for part in parts]
    head = ["input", "people", *databases]
    return "### Ours divided by the baseline\n\n" + table(head, rows)


def _beside(measurements, talk, its):
    for name in ("sqlite", "postgresql"):
        ours = measurements[name].talks.get(talk) if name in measurements else None
        for part in ("rate", "p95", "cpu"):
            yield f"{getattr(ours, part) / getattr(its, part):.2f}" if ours else "–"


def memory(found):
    """Memory and start."""
    rows = [
        [
            NAMES[name],
            f"{measurements.idle:.0f}",
            f"{max(one.rss for one in measurements.talks.values()):.0f}",
            f"{measurements.start:.2f}",
        ]
        for name, measurements in found.items()
    ]
    head = ["bot", "resident MiB, idle", "under load", "start to first answer, s"]
    return "### Memory and start\n\n" + table(head, rows)


def bursts(ours):
    """Presses at once."""
    rows = [
        [
            NAMES[name],
            crowd,
            "{:.0f} / {:.0f}".format(*answered),
            "{:.0f} / {:.0f}".format(*edited),
            missing,
        ]
        for name, bot in ours.items()
        for crowd, (answered, edited, missing) in bot.bursts.items()
    ]
    head = [
        "bot",
        "presses at once",
        "press answered, p50 / p95 ms",
        "screen edited, p50 / p95 ms",
        "without an answer",
    ]
    wrong = [
        f"{NAMES[name]}: {measurements.wrong[0]} of {measurements.wrong[1]}"
        for name, measurements in ours.items()
        if measurements.wrong
    ]
    return (
        "### Presses at once, each call of the Bot API taking 50 ms\n\n"
        + table(head, rows)
        + "\n\n"
        + _text(
            "People who pressed A and at once B and ended with another value than B: "
            + "; ".join(wrong)
            + "."
        )
    )


def turns(ours):
    """Turns by themselves."""
    rows = [
        [NAMES[name], what, f"{middle:.1f}", f"{late:.1f}"]
        for name, measurements in ours.items()
        for what, (middle, late) in zip(
            ("stores an answer", "only shows"), measurements.turns, strict=False
        )
    ]
    return "### A turn by itself, without HTTP\n\n" + table(
        ["bot", "turn", "median ms", "p99 ms"], rows
    )


def letters(ours):
    """Letters at the permitted pace."""
    rows = [
        [
            NAMES[name],
            measurements.letters[0],
            f"{measurements.letters[1]:.1f}",
            f"{measurements.letters[1] / 25:.2f}",
        ]
        for name, measurements in ours.items()
        if measurements.letters
    ]
    return "### The outbox\n\n" + table(["bot", "messages", "a second", "of the limit"], rows)


STANDINGS = {
    "table": "the score table of 30 units × 60 items for one reader, from SQLite",
    "ranking": "3,000 clusters of 8 units × 42 items ranked, one run",
}


def standings(found):
    """The score table computed, and rankings in bulk."""
    rows = [
        [STANDINGS[kind], f"{ms:,.0f}", f"{peak - bare:.0f}"]
        for kind, (ms, peak, bare) in found.items()
    ]
    return "### The score table\n\n" + table(["what", "ms", "extra peak MiB"], rows)


def papers(found):
    """Pictures, papers and workbooks of a large cluster, and of one sheet."""
    rows = [
        [kind, f"{first:.0f}", f"{middle:.0f}", f"{size:.0f}", f"{peak - bare:.0f}"]
        for kind, (first, middle, size, peak, bare) in found.items()
    ]
    return (
        "### Pictures and papers\n\n"
        + table(["what", "first, ms", "later, median ms", "KiB", "extra peak MiB"], rows)
        + "\n\nThe table is one of 30 units and 60 items (three pictures); “first” includes "
        "imports and fonts."
    )


def write(page, figures):
    """Put the tables between the marks of the page."""
    before, _, rest = page.read_text().partition(BEGIN)
    after = rest.partition(END)[2]
    page.write_text(f"{before}{BEGIN}\n\n{figures}\n\n{END}{after}")
