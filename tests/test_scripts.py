"""The script that the manual shows works in a checkout."""

import os
import subprocess
import sys

from tests.architecture_helpers import ROOT


def test_the_script_of_the_manual_lists_each_units_sheet(flat, tmp_path):
    page = (ROOT / "docs/design/libraries.md").read_text("utf-8")
    script = page.split("```python\n")[1].split("```")[0]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "DATABASE_URL": flat.database.url}
    flat.open_period()

    result = subprocess.run(
        [sys.executable, "-c", script],
        cwd=tmp_path,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )

    assert result.returncode == 0, result.stderr
    lines = result.stdout.splitlines()
    assert len(set(lines)) == 8
    assert [line.split("\t")[2:] for line in lines] == [["draft", "0"]] * 8
