"""Make a checkout's recording, or find the one that was kept for its present source."""

import hashlib
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

RECORDER = Path(__file__).with_name("recorder.py")
PLUGIN = "replay_recorder"
PACKAGES = ("bot", "handlers", "models", "tests")
COMPLETE = "complete"
"""This file is written last, so that an interrupted recording is never used."""
RAN_TO_THE_END = (0, 1)
"""Pytest's exit codes for passed and for failed tests. A failed test is recorded as such."""


class RecordingError(Exception):
    """Pytest could not run the tests."""


def digest_source(checkout, selection):
    """Name a recording by all that decides it: the source, the recorder and the chosen tests."""
    digest = hashlib.sha256(RECORDER.read_bytes())
    digest.update(repr(selection).encode())
    for package in PACKAGES:
        for path in sorted((checkout / package).rglob("*")):
            if path.is_file() and not {"__pycache__", "node_modules"} & set(path.parts):
                digest.update(path.relative_to(checkout).as_posix().encode())
                digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


def record(checkout, selection, folder, workers):
    """Run the selected conversation tests of a checkout, and write their recording to `folder`."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    shutil.copy(RECORDER, folder / f"{PLUGIN}.py")
    paths = [str(folder), *filter(None, [os.environ.get("PYTHONPATH")])]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(paths), "PYTHONHASHSEED": "0"}
    command = [
        *(sys.executable, "-m", "pytest", "-q", "--tb=short", "--hypothesis-seed=0"),
        *("-n", workers, "--dist", "loadfile", "--no-loadscope-reorder"),
        *("-p", PLUGIN, f"--record={folder}", *selection),
    ]
    result = subprocess.run(command, cwd=checkout, env=environment, stdout=sys.stderr, check=False)
    if result.returncode not in RAN_TO_THE_END:
        raise RecordingError(f"The tests of {checkout} did not run to their end.")
    (folder / COMPLETE).touch()


def find_or_record(checkout, selection, store, workers):
    """Return the folder of a checkout's recording, which is made only if none is kept."""
    folder = store / digest_source(checkout, selection)
    if not (folder / COMPLETE).exists():
        record(checkout, selection, folder, workers)
    return folder


class Recording:
    """The tests of a recording by their names. Each is read on demand, since all are large."""

    def __init__(self, folder):
        self._places = {}
        for path in folder.glob("*.jsonl"):
            with path.open("rb") as file:
                offset = 0
                for line in file:
                    self._places[json.loads(line)["test"]] = path, offset
                    offset += len(line)

    @property
    def names(self):
        return self._places.keys()

    def read_test(self, name):
        path, offset = self._places[name]
        with path.open("rb") as file:
            file.seek(offset)
            return json.loads(file.readline())
