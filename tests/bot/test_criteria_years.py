"""Which year the `criteria` commands mean in January, while last year may still be closing."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from tests.bot.cli_helpers import place, run  # noqa: F401 - a fixture

ROSTER = "cluster: Sông\nunits: [Sở A, Sở B]\nhead: Sở A\n"
TABLE = "STT,Nội dung,Điểm\n1,Hoàn thành kế hoạch,60\n2,Tham gia hoạt động,40\n,Tổng cộng,100\n"


def run_criteria(*words):
    result = run("criteria", *words, "--cluster", "song")
    assert result.exit_code == 0, result.output
    return result.stdout


@pytest.fixture(autouse=True)
def _january(place, monkeypatch):  # noqa: F811
    """Set a cluster up in March 2026 with a table, and go on to the next January."""
    (place / "roster.yaml").write_text(ROSTER, "utf-8")
    (place / "table.csv").write_text(TABLE, "utf-8")
    clock = "bot.commands.import_export.read_time"
    monkeypatch.setattr(clock, lambda: datetime(2026, 3, 2, tzinfo=UTC))
    assert run("cluster", "import", "roster.yaml").exit_code == 0
    run_criteria("import", "table.csv", "--adopt")

    (place / "table.csv").write_text(TABLE.replace("kế hoạch", "nhiệm vụ"), "utf-8")
    monkeypatch.setattr(clock, lambda: datetime(2027, 1, 4, tzinfo=UTC))


def test_the_commands_share_the_year_that_the_cluster_works_on():
    assert "2026: version 2, draft" in run_criteria("import", "table.csv")
    assert "2026: version 2, adopted" in run_criteria("adopt")
    assert "year: 2026" in run_criteria("export")


def test_a_roster_for_the_new_year_moves_the_cluster_on():
    assert run("cluster", "import", "roster.yaml").exit_code == 0

    assert "2027: version 1, adopted" in run_criteria("import", "table.csv", "--adopt")
    assert "Hoàn thành kế hoạch" in run_criteria("export", "--year", 2026)


def test_a_named_year_overrides_the_files_and_its_table_is_adopted_next():
    run_criteria("export", "-o", "last.yaml")

    assert "2027: version 1, draft" in run_criteria("import", "last.yaml", "--year", 2027)
    assert "2027: version 1, adopted" in run_criteria("adopt")


@pytest.mark.parametrize(("heading", "year"), [("NĂM 2026", 2026), ("NĂM 2027", 2027), ("", 2027)])
def test_a_file_goes_to_the_year_that_it_names_although_the_new_one_has_a_table(heading, year):
    run_criteria("import", "table.csv", "--year", 2027)
    Path("named.csv").write_text(f"BẢNG TIÊU CHÍ THI ĐUA {heading}\n{TABLE}", "utf-8")

    assert f"{year}: version 2, adopted" in run_criteria("import", "named.csv", "--adopt")
    assert f"THI ĐUA {heading}".strip() in run_criteria("export", "--year", year)
