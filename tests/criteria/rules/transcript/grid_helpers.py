"""An owner who answers the import grid's questions, and what her table then scores."""

from handlers.criteria.transcript_grid import build_grid
from handlers.toolkit.file_grid import Fix
from handlers.toolkit.i18n import translator
from models.criteria.rules.items import parse_answer
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.corrections import TIMES_PREFIX, check_correction
from models.criteria.rules.transcript.issues import find_issues, sort_issues
from models.criteria.rules.transcript.review import review_file
from tests.criteria.rules.own_rows import (
    HEADINGS,
    TOTAL,
    make_rows,
)

T = translator("vi")


class Owner:
    """Looks at the grid of a file, and presses its remedies by their labels."""

    def __init__(self, *texts, rows=None):
        self.rows, self.corrections = rows or make_rows(*texts), []
        self.correct()

    def correct(self, *corrections):
        self.corrections += [check_correction(*pair) for pair in corrections]
        self.review = review_file(self.rows, self.corrections, 2026)
        self.grid, self.data = build_grid(self.review, T), self.review.written.data
        return self

    @property
    def fixes(self):
        cells = (x for section in self.grid.sections for row in section.rows for x in row.cells)
        questions = [*self.grid.questions, *filter(None, (cell.question for cell in cells))]
        return [fix for question in questions for fix in question.fixes]

    @property
    def others(self):
        cells = [x for section in self.grid.sections for row in section.rows for x in row.cells]
        menus = [cell.control for cell in cells if cell.role == "rule" and cell.control]
        times = [
            Fix(label, menu.key, value)
            for menu in menus
            for value, label in menu.options
            if value.startswith(TIMES_PREFIX)
        ]
        return [*(fix for cell in cells for fix in cell.fixes), *times]

    @property
    def remarks(self):
        return [issue.cause for issue in sort_issues(self.review)[1]]

    @property
    def causes(self):
        return [issue.cause for issue in find_issues(self.review)]

    @property
    def is_ticked(self):
        return self.grid.status.tone == "good" and not self.grid.is_open

    @property
    def is_all_counted(self):
        """Whether the grid is ticked, and no words are left for units to apply by typed points."""
        return self.is_ticked and not self.remarks

    def leave_typed(self):
        return self.press("Tự nhập điểm") if self.causes else self

    def press(self, label):
        fix = next(fix for fix in (*self.fixes, *self.others) if fix.label == label)
        return self.correct((fix.key, fix.value))

    def list_kinds(self):
        return [item.kind for item in read_table(self.data).items]


def score(owner, words, answer):
    """What an answer to the item with these words adds to a sheet that is otherwise perfect."""
    table = read_table(owner.data)
    best = {item.code: item.rule.make_best_answer(item, None) for item in table.items}
    item = next(item for item in table.items if words in item.name_vi)
    return sum_sheet(table, best | {item.code: parse_answer(item, answer)}).final - 100


def read_rule(words, label="Cách chấm"):
    return Owner(f"{HEADINGS} | {label}", f"1 | Trực ban | 20 | {words}\n2 | Khác | 80 |", TOTAL)


def list_rules(owner):
    return [row.cells[-1].text for row in owner.grid.sections[0].rows]
