"""Describe the answers and files that the screens of the own sheet hold unsaved."""

from collections.abc import Collection, Iterable
from dataclasses import replace
from typing import Any

from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit.screen import to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import FILE_PART, UnsavedInput, Work
from models.scoring.queries.sheets.sheet import SheetDetails


def describe_answer(turn: Turn, sheet_id: int, number: int) -> UnsavedInput | None:
    """Describe the answer that is read back for one item."""
    return _describe_items(turn, load_sheet(turn, sheet_id), [str(number)])


def describe_lines(turn: Turn, sheet_id: int) -> UnsavedInput | None:
    """Describe the lines such as `3=8` that the screen keeps."""
    kept_key = "typed" if turn.get_kept_text("typed") else "numbers"
    lines = turn.get_kept_text(kept_key).splitlines()
    keys = [line.partition("=")[0].strip() for line in lines]
    sheet = load_sheet(turn, sheet_id)

    def drop_parts(parts: Collection[str]) -> dict[str, Any]:
        left = (
            line
            for line, item in zip(lines, map(sheet.loaded.find_item, keys), strict=True)
            if item is None or _name_answer_part(sheet_id, item.code) not in parts
        )
        return {**turn.kept, kept_key: "\n".join(left)}

    unsaved = _describe_items(turn, sheet, keys)
    return unsaved and replace(unsaved, drop_parts=drop_parts)


def _describe_items(turn: Turn, sheet: SheetDetails, keys: Iterable[str]) -> UnsavedInput | None:
    sheet_id = sheet.status.sheet_id
    states = {
        item.code: sheet.items[item.code] for item in map(sheet.loaded.find_item, keys) if item
    }
    if not (states and sheet.status.editable):
        return None
    labels = to_plain_text(", ".join(state.item.label for state in states.values()))
    return UnsavedInput(
        name=turn.t("what you entered for %(codes)s", codes=labels),
        parts={_name_answer_part(sheet_id, code): state.version for code, state in states.items()},
        work=Work.SHEET,
        work_ids=(sheet_id,),
    )


def _name_answer_part(sheet_id: int, code: str) -> str:
    return f"answer:{sheet_id}:{code}"


def name_table_part(sheet_id: int) -> str:
    """Return the part of an `UnsavedInput` that stands for a sheet's filled table."""
    return f"table:{sheet_id}"


def name_file_part(sha256: str) -> str:
    """Return the part of an `UnsavedInput` that stands for a file without a place yet."""
    return FILE_PART + sha256
