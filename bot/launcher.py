"""Where `thidua` starts: the command line, in a process that holds no script and no old names."""

from models.released import remove_import_hook

remove_import_hook()

from bot.__main__ import main  # noqa: E402 - the hook would adapt what is imported before

__all__ = ["main"]
