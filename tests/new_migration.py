"""Draft the next migration from the tables of the code: `make migration NAME="Add a caption"`."""

import subprocess
import sys
import tempfile
from pathlib import Path

from alembic import command
from alembic.operations.ops import AddColumnOp
from sqlalchemy import Column, false, true

from bot.database import NEWEST, make_alembic_config


def add_server_default(column):
    """Give a required column its field's default, without which it cannot join existing rows."""
    if column.nullable or column.server_default is not None:
        return column
    if column.default is None or not column.default.is_scalar:
        sys.exit(f"{column} is required, so its field needs a plain default or a server_default.")
    default = column.default.arg
    stored = (true() if default else false()) if isinstance(default, bool) else str(default)
    return Column(column.name, column.type, nullable=False, server_default=stored)


def draft_migration(name, folder=None):
    """Compare the tables with a newly migrated database, and write the difference as a revision.

    Returns the new file, or None if they do not differ. `folder` replaces the usual one.
    """

    def complete_draft(_context, _revision, scripts):
        for table_change in scripts[0].upgrade_ops.ops:
            for change in getattr(table_change, "ops", ()):
                if isinstance(change, AddColumnOp):
                    change.column = add_server_default(change.column)
        if scripts[0].upgrade_ops.is_empty():
            scripts.clear()

    with tempfile.TemporaryDirectory() as temporary:
        config = make_alembic_config(f"sqlite:///{temporary}/empty.db")
        if folder:
            config.set_main_option("script_location", str(folder))
        command.upgrade(config, "head")
        script = command.revision(
            config,
            name,
            autogenerate=True,
            rev_id=f"{int(NEWEST) + 1:04}",
            process_revision_directives=complete_draft,
        )
    if not script:
        return None
    # The formatter's settings leave the folder out, so the file is named.
    subprocess.run([sys.executable, "-m", "ruff", "format", "--quiet", script.path], check=True)
    return Path(script.path)


if __name__ == "__main__":
    if not "".join(sys.argv[1:]).strip():
        sys.exit('Say what it changes: make migration NAME="Add a caption to evidence"')
    if not draft_migration(" ".join(sys.argv[1:])):
        sys.exit("The tables equal the schema: change a `tables.py` first.")
