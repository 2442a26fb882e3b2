"""Draft the next migration from the tables of the code: `make migration NAME="Add a caption"`."""

import sys
import tempfile
from pathlib import Path

from alembic import command

from bot.database import NEWEST, alembic_config


def draft_migration(name, folder=None):
    """Compare the tables with a newly migrated database, and write the difference as a revision.

    Returns the new file, or None if they do not differ. `folder` replaces the usual one.
    """

    def skip_if_empty(_context, _revision, scripts):
        if scripts[0].upgrade_ops.is_empty():
            scripts.clear()

    with tempfile.TemporaryDirectory() as temporary:
        config = alembic_config(f"sqlite:///{temporary}/empty.db")
        if folder:
            config.set_main_option("script_location", str(folder))
        command.upgrade(config, "head")
        script = command.revision(
            config,
            name,
            autogenerate=True,
            rev_id=f"{int(NEWEST) + 1:04}",
            process_revision_directives=skip_if_empty,
        )
    return Path(script.path) if script else None


if __name__ == "__main__":
    if not "".join(sys.argv[1:]).strip():
        sys.exit('Say what it changes: make migration NAME="Add a caption to evidence"')
    if not draft_migration(" ".join(sys.argv[1:])):
        sys.exit("The tables equal the schema: change a `tables.py` first.")
