"""What the pages say of the tree is so: files, links, commands, tables, the order of the rooms."""

import re
import subprocess
import sys
from configparser import ConfigParser
from importlib.util import find_spec
from itertools import pairwise
from pathlib import Path

import pytest
from typer.main import get_command

from bot import __version__
from bot.commands.cli import app
from bot.page.guides import MANUAL
from models.schema import METADATA

ROOT = Path(__file__).parent.parent
PAGES = sorted([*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md"), *MANUAL.glob("*.md")])
ROOMS = "bot|handlers|models|tests|docs"
NAMED = re.compile(rf"(?<![\w./-])(?:{ROOMS})/[\w./-]*\w")
SOURCES = [path for room in ROOMS.split("|") for path in (ROOT / room).rglob("*.py")]
EXAMPLES = {"handlers/a.py", "handlers/b.py"}
"""Files that a test makes up."""
BASES = {ROOT / "tests/tiers.py": ROOT / "tests"}
"""File -> the folder in which its paths begin, if that is not the root."""


def anchors(page):
    """The headings of a page as links name them."""
    titles = re.findall(r"^#+ (.+)$", page.read_text("utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}


def test_files_that_are_named_exist():
    missing = {
        f"{path.relative_to(ROOT)}: {name}"
        for path in (*PAGES, *SOURCES)
        for name in NAMED.findall(path.read_text("utf-8"))
        if name not in EXAMPLES and not (BASES.get(path, ROOT) / name).exists()
    }

    assert not missing


def test_modules_that_are_named_exist():
    missing = {
        f"{path.relative_to(ROOT)}: {name}"
        for path in (*PAGES, *SOURCES)
        for name in re.findall(rf"`((?:{ROOMS})(?:\.\w+)+)`", path.read_text("utf-8"))
        if not is_there(name)
    }

    assert not missing


def is_there(name):
    """A module, or something in one; by its file, as old names can be imported, too."""
    path = ROOT / name.replace(".", "/")
    module, holder = path.with_suffix(".py"), path.parent.with_suffix(".py")
    held = holder.read_text("utf-8") if holder.exists() else ""
    return path.is_dir() or module.exists() or path.name in held


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_lead_somewhere(page):
    broken = []
    for target in re.findall(r"\]\((?!https?:)([^)\s]+)\)", page.read_text("utf-8")):
        name, _, anchor = target.partition("#")
        there = (page.parent / name).resolve() if name else page
        if not there.exists() or (anchor and anchor not in anchors(there)):
            broken.append(target)

    assert not broken


def test_every_page_and_picture_is_linked():
    linked = set()
    for page in PAGES:
        links = re.findall(r"\]\((?!https?:)([^)#\s]+)", page.read_text("utf-8"))
        linked |= {(page.parent / link).resolve() for link in links}

    files = [*(ROOT / "docs").rglob("*"), *MANUAL.iterdir()]
    assert {path.resolve() for path in files if path.is_file()} <= linked


def test_commands_that_are_named_exist():
    known = get_command(app).commands
    unknown = []
    for page in PAGES:
        text = page.read_text("utf-8")
        for first, second in re.findall(r"\bthidua ([a-z]+)(?: ([a-z]+))?", text):
            group = getattr(known.get(first), "commands", None)
            if first not in known or (group and second not in group):
                unknown.append(f"{page.name}: thidua {first} {second}")

    assert not unknown


def test_commands_work_as_they_are_written():
    """In a block to copy from, the command has the place where make puts it."""
    parts = (ROOT / "README.md").read_text("utf-8").split("```")
    lines = [line for block in parts[1::2] if block.startswith("sh") for line in block.splitlines()]
    targets = set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text("utf-8"), re.MULTILINE))

    assert [line for line in lines if line.startswith("thidua")] == []
    assert {line.split()[1] for line in lines if line.startswith("make ")} <= targets


def test_make_puts_the_command_beside_its_python(tmp_path):
    (tmp_path / "bin").mkdir()
    python = tmp_path / "bin" / "python"
    python.write_text(f'#!/bin/sh\nexec "{sys.executable}" "$@"\n')
    python.chmod(0o755)
    thidua, prepared = tmp_path / "bin" / "thidua", tmp_path / ".run"
    prepared.touch()
    made = ["make", "-s", f"VENV={tmp_path}", "-o", str(prepared), str(thidua)]
    subprocess.run(made, cwd=ROOT, check=True)
    process = subprocess.run(
        [thidua, "--version"], cwd="/", capture_output=True, text=True, check=True
    )

    assert process.stdout == f"thidua {__version__}\n"


def test_modules_that_are_to_be_run_exist():
    named = {
        name
        for page in PAGES
        for name in re.findall(r"python -m ([a-z_]+(?:\.[a-z_]+)*)", page.read_text("utf-8"))
    }

    assert not {name for name in named if find_spec(name) is None}


def test_every_table_has_its_name_in_the_glossary():
    glossary = (ROOT / "docs/glossary.md").read_text("utf-8")
    last_column = re.findall(r"\| ([^|]*) \|$", glossary, re.MULTILINE)
    named = set(re.findall(r"`(\w+)`", " ".join(last_column)))

    assert set(METADATA.tables) - named == set()


def read_design_section(title):
    design = (ROOT / "docs/design.md").read_text("utf-8")
    return design.split(f"## {title}\n")[1].split("\n## ")[0]


def test_the_map_names_every_package_that_has_tables_and_handlers():
    cells = re.findall(r"^\| (`.+?`) \|", read_design_section("The features"), re.MULTILINE)
    mapped = re.findall(r"\w+", " ".join(cells))
    packages = {path.parent.name for path in ROOT.glob("models/*/tables.py")}

    assert set(mapped) == {name for name in packages if (ROOT / "handlers" / name).is_dir()}
    assert [name for name in mapped if not (ROOT / "tests" / name).is_dir()] == []


def test_the_excerpts_of_one_vote_stand_in_their_files():
    def strip_lines(code):
        return "\n".join(line.strip() for line in code.strip().splitlines())

    section = read_design_section("One vote")
    excerpts = re.findall(r"`(\S+\.py)`:\n```python\n(.*?)```", section, re.DOTALL)

    assert len(excerpts) == section.count("```python") == 4
    for name, excerpt in excerpts:
        pieces = [re.escape(strip_lines(piece)) for piece in excerpt.split("...")]
        source = strip_lines((ROOT / name).read_text("utf-8"))
        assert re.search(".*".join(pieces), source, re.DOTALL), name


def test_the_reading_path_is_as_short_as_it_says():
    section = read_design_section("A reading path")
    claimed = int(re.search(r"about ([\d,]+) lines", section)[1].replace(",", ""))
    lines = sum((ROOT / name).read_text("utf-8").count("\n") for name in NAMED.findall(section))

    assert lines == pytest.approx(claimed, rel=0.05)


def test_the_rooms_are_drawn_in_the_order_of_the_contracts():
    drawing = (ROOT / "docs/design.md").read_text("utf-8").split("```text")[1].split("```")[0]
    contracts = ConfigParser()
    contracts.read(ROOT / ".importlinter", "utf-8")
    for line in drawing.strip().splitlines():
        floor, rooms = line.split(maxsplit=1)
        layers = contracts[f"importlinter:contract:{floor}"]["layers"].splitlines()
        places = {name: n for n, layer in enumerate(layers) for name in re.findall(r"\w+", layer)}
        drawn = [[places[name] for name in part.split(" · ")] for part in rooms.split(" → ")]

        assert all(max(upper) < min(lower) for upper, lower in pairwise(drawn)), line
