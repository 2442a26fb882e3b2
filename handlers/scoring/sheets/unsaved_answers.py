"""Describe the answers and files that the screens of the own sheet hold unsaved."""

from collections.abc import Iterable

from handlers.scoring.sheets.loading import load_sheet
from handlers.screen import to_plain_text
from handlers.turn import Turn
from handlers.unsaved_input import UnsavedInput, Work


def describe_answer(turn: Turn, sheet_id: int, number: int) -> UnsavedInput | None:
    """Describe the answer that is read back for one item."""
    return _describe_items(turn, sheet_id, [str(number)])


def describe_lines(turn: Turn, sheet_id: int) -> UnsavedInput | None:
    """Describe the lines such as `3=8` that the screen keeps."""
    lines = turn.kept_text("typed") or turn.kept_text("numbers")
    keys = (line.partition("=")[0].strip() for line in lines.splitlines())
    return _describe_items(turn, sheet_id, keys)


def _describe_items(turn: Turn, sheet_id: int, keys: Iterable[str]) -> UnsavedInput | None:
    sheet = load_sheet(turn, sheet_id)
    states = {item.code: sheet.items[item.code] for item in map(sheet.loaded.find, keys) if item}
    if not (states and sheet.status.editable):
        return None
    return UnsavedInput(
        name=turn.t("what you entered for %(codes)s", codes=to_plain_text(", ".join(states))),
        parts={f"answer:{sheet_id}:{code}": state.version for code, state in states.items()},
        work=Work.SHEET,
        work_ids=(sheet_id,),
    )


def name_table_part(sheet_id: int) -> str:
    """Return the part of an `UnsavedInput` that stands for a sheet's filled table."""
    return f"table:{sheet_id}"


def name_file_part(sha256: str) -> str:
    """Return the part of an `UnsavedInput` that stands for a file without a place yet."""
    return f"file:{sha256}"
