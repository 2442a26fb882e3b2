"""`make migration` drafts what the schema lacks, and nothing otherwise."""

import shutil
import subprocess
import sys

import pytest
from sqlalchemy import Column, Integer

from bot.database import MIGRATIONS, NEWEST
from tests.new_migration import add_server_default, draft_migration

FORGET_A_COLUMN = """
from alembic import op
revision, down_revision = "forget", "{}"
def upgrade():
    op.drop_column("evidence", "caption")
    op.drop_column("meeting", "quorum")
"""


def test_a_missing_column_is_drafted_and_then_nothing_is_left(tmp_path):
    folder = shutil.copytree(MIGRATIONS, tmp_path / "migrations")
    assert draft_migration("Nothing", folder) is None

    (folder / "versions" / "forget.py").write_text(FORGET_A_COLUMN.format(NEWEST))
    drafted = draft_migration("Add a caption", folder)

    assert drafted.name == f"{int(NEWEST) + 1:04}_add_a_caption.py"
    source = "".join(drafted.read_text("utf-8").split())
    assert 'add_column(sa.Column("caption"' in source
    assert 'server_default="2/3",nullable=False' in source
    check = [sys.executable, "-m", "ruff", "format", "--check", drafted]
    assert subprocess.run(check, check=False).returncode == 0


def test_a_required_column_without_a_default_is_not_drafted():
    with pytest.raises(SystemExit, match="seats is required"):
        add_server_default(Column("seats", Integer, nullable=False))
