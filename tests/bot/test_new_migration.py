"""`make migration` drafts what the schema lacks, and nothing otherwise."""

import shutil

from bot.database import MIGRATIONS, NEWEST
from tests.new_migration import draft_migration

FORGET_A_COLUMN = """
from alembic import op
revision, down_revision = "forget", "{}"
def upgrade():
    op.drop_column("evidence", "caption")
"""


def test_a_missing_column_is_drafted_and_then_nothing_is_left(tmp_path):
    folder = shutil.copytree(MIGRATIONS, tmp_path / "migrations")
    assert draft_migration("Nothing", folder) is None

    (folder / "versions" / "forget.py").write_text(FORGET_A_COLUMN.format(NEWEST))
    drafted = draft_migration("Add a caption", folder)

    assert drafted.name == f"{int(NEWEST) + 1:04}_add_a_caption.py"
    assert "add_column(sa.Column('caption'" in drafted.read_text("utf-8")
