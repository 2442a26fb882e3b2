"""Draw a filled table with further columns, and copy it as office programs and chats do."""

import re
from decimal import Decimal
from random import Random
from typing import NamedTuple

from models.criteria.rules.table import CriteriaTable
from tests.scoring.sheets.pasting_helpers import make_filled_table, write_figure

HEADINGS = {
    "number": "TT",
    "name": "Nội dung",
    "most": "Điểm chuẩn",
    "method": "Cách chấm",
    "deduction": "Điểm trừ",
    "own": "Điểm tự chấm",
    "appraisal": "Điểm thẩm định",
    "note": "Ghi chú",
}
OTHER_HEADINGS = {
    "deduction": ("Điểm trừ", "Số điểm bị mất", "Bị trừ"),
    "appraisal": ("Điểm thẩm định", "Cụm chấm", "Điểm thống nhất"),
    "earlier": ("Điểm năm trước", "Tự chấm năm ngoái", "Điểm năm 2019"),
}
LAYOUTS = (
    "most method deduction own appraisal note",
    "method most deduction own appraisal note",
    "most own deduction note appraisal",
    "most appraisal own note",
)
METHODS = ("", "Theo kết quả kiểm tra", "Theo Kế hoạch số 12", "Căn cứ báo cáo năm")
NOTES = ("", "", "-", "Đã hoàn thành", "Kế hoạch số 12", "chậm 2 báo cáo")
LIST = "\n-\tCó kế hoạch quý\n-\tCó báo cáo năm"
PROGRAMS = ("Word", "Excel", "LibreOffice")
TABS = {"tabs kept": "\t", "Telegram's client": "  ", "Telegram's server": " "}


class Drawn(NamedTuple):
    table: CriteriaTable
    points: dict[str, Decimal]
    columns: list[str]
    rows: list[list[str]]


def draw_table(rng: Random) -> Drawn:
    """Draw the columns, and fill them with figures, words, dashes and nothing."""
    _, table, plain, points = make_filled_table(rng.choice((8, 12, 16)), rng.randrange(3))
    layout = rng.choice(LAYOUTS).split()
    columns = ["number", "name", *(x for x in layout if x in ("most", "own") or rng.random() < 0.5)]
    no_deduction = rng.choice(("", "-", "0"))
    is_appraised = rng.random() < 0.5

    rows = [[HEADINGS[column] for column in columns]]
    for number, name, most, own, _ in plain[1:]:
        highest, scored = (Decimal(figure.replace(",", ".")) for figure in (most, own))
        is_item = number.isdecimal()
        cells = {
            "number": number,
            "name": name,
            "most": most,
            "method": rng.choice(METHODS) if is_item else "",
            "deduction": write_figure(highest - scored) if scored < highest else no_deduction,
            "own": own,
            "appraisal": write_figure(abs(scored - 1)) if is_appraised else "",
            "note": rng.choice(NOTES) if is_item else "",
        }
        rows.append([cells[column] for column in columns])

    share = rng.choice((0, 0.05, 0.15))
    rows = [[double_a_space(x, rng) if rng.random() < share else x for x in row] for row in rows]
    return Drawn(table, points, columns, rows)


def double_a_space(cell: str, rng: Random) -> str:
    spaces = [match.start() for match in re.finditer(" ", cell)]
    at = rng.choice(spaces) if spaces else None
    return cell if at is None else f"{cell[:at]} {cell[at:]}"


def add_stray_spaces(drawn: Drawn, rng: Random) -> Drawn:
    """Put two spaces before or behind a few cells, often in the last item, which may end it."""
    rows = [[*row] for row in drawn.rows[: rng.choice((None, -1, -1))]]
    items = [row for row in rows if row[0].isdecimal()]
    for row in rng.choice(([items[-1]], [items[-1]], rng.sample(items, 2))):
        at = rng.choice([1, 1, *(at for at, cell in enumerate(row) if cell)])
        row[at] = rng.choice((f"{row[at]}  ", f"{row[at]}  ", f"  {row[at]}"))
    return drawn._replace(rows=rows)


def draw_table_of_others(rng: Random) -> Drawn:
    """Draw a table whose only points are not hers. Only deductions may lack their headings."""
    _, table, plain, _ = make_filled_table(rng.choice((8, 12, 16)), rng.randrange(3))
    kind = rng.choice(list(OTHER_HEADINGS))
    rows = [["TT", "Nội dung", "Điểm chuẩn", rng.choice(OTHER_HEADINGS[kind]), "Ghi chú"]]
    for number, name, most, own, _ in plain[1:]:
        highest, scored = (Decimal(figure.replace(",", ".")) for figure in (most, own))
        figure = write_figure(highest - scored) if kind == "deduction" else own
        rows.append([number, name, most, figure, ""])
    if kind == "deduction" and rng.random() < 0.5:
        rows[:1] = rng.choice(([], [["BẢNG TỰ CHẤM ĐIỂM", "", "", "", ""]]))
    return Drawn(table, {}, ["number", "name", "most", "own", "note"], rows)


def drop_headings(drawn: Drawn) -> Drawn:
    return drawn._replace(rows=drawn.rows[1:])


DRAWINGS = {
    "plain": draw_table,
    "stray spaces": lambda rng: add_stray_spaces(draw_table(rng), rng),
    "no headings": lambda rng: drop_headings(draw_table(rng)),
    "other headings": draw_table_of_others,
}


def copy_table(drawn: Drawn, program: str, rng: Random) -> str:
    """Return the text that a program puts on the clipboard."""
    rows = [[*row] for row in drawn.rows]
    items = [row for row in rows if row[0].isdecimal()]
    if program == "LibreOffice":
        return "\n".join(cell for row in rows for cell in row)

    for row in rng.sample(items, rng.randrange(3)):
        if program == "Excel":
            row[1] = f'"{row[1]}\n(Có văn bản kèm theo)"'
        else:
            format_in_word(row, drawn.columns, rng)
    if program == "Word":
        for row in rng.choice(([], [], items, items[:2])):
            row[0] += ".\t"  # an automatic number
    return "\n".join(map("\t".join, rows))


def format_in_word(row: list[str], columns: list[str], rng: Random) -> None:
    """Give one of a row's cells a further paragraph, an empty one, or automatic bullets."""
    at = rng.choice([columns.index("most"), columns.index("own")])
    match rng.randrange(4):
        case 0:
            row[1] += "\n"
        case 1:
            row[1] += LIST
        case 2:
            row[1] += "\n(Có văn bản kèm theo)"
        case _:
            row[at] = f"\n{row[at]}"


def copy_own_column(drawn: Drawn) -> str:
    return "\n".join(row[drawn.columns.index("own")] for row in drawn.rows)


def send_through(text: str, chat: str) -> str:
    return text.replace("\t", TABS[chat]).strip()
