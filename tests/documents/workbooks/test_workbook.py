"""The sheet as a workbook: written, filled in as a person would, read back."""

import zipfile
from dataclasses import replace
from datetime import UTC, datetime
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import Workbook, load_workbook

from handlers.criteria.sheetbook.file import ROWS, UNPACKED, open_workbook
from handlers.criteria.sheetbook.layout import (
    MARK,
    MARKS,
    NOTE,
    TARGET,
    compute_sheet_stamp,
    lay_out_sheet,
)
from handlers.scoring.sheet_workbook.book import build_sheet_workbook, name_sheet_workbook
from handlers.scoring.sheet_workbook.reading import Filled, compare_workbook
from handlers.toolkit.i18n import translator
from models.criteria.refusals import (
    LevelOrPoints,
    NotAssignable,
    TargetNotPositive,
    UnknownLevel,
    WrongUnit,
    YesOrNoNeeded,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds import RuleKind
from models.scoring.refusals import (
    CellEmpty,
    FormulaInCell,
    MarkedAndAnswered,
    MarkNeeded,
    NotOurWorkbook,
    OldWorkbook,
    OtherSheetsWorkbook,
    PointsTyped,
    WorkbookTooLarge,
)
from models.scoring.tables import PeriodCode, SheetState
from models.shared.refusals import (
    AmbiguousNumber,
    NegativeNumber,
    NotANumber,
    NumberTooLarge,
    OutOfRange,
    TextTooLong,
    TooManyDecimals,
    WholeNumberNeeded,
)
from models.shared.years import YearKind
from tests.criteria.rules.criteria_tables import PROVINCES, small_document
from tests.scoring.sheets.workbooks import NOW, WorkbookEditor, any_answers, view_of

VI, EN = translator("vi"), translator("en")


def read_workbook(content, view):
    return compare_workbook(open_workbook(content), view)


def desk(view, t=VI):
    return WorkbookEditor(build_sheet_workbook(view, t, NOW), view)


def new_answers(filled):
    return {change.code: change.new for change in filled.changes}


def one_fault(content, view):
    (fault,) = read_workbook(content, view).faults
    return fault


# -- there and back ------------------------------------------------------------------------------


@pytest.mark.parametrize("t", [VI, EN], ids=["vi", "en"])
@pytest.mark.parametrize("seed", range(5))
def test_answers_are_read_back_for_every_kind_of_item(t, seed):
    kinds = {RuleKind.GROUP}
    for blank in (view_of(targets={"I.1.2": Decimal(80)}), view_of(PROVINCES)):
        answers = any_answers(blank, seed)
        kinds |= {blank.items[code].item.kind for code in answers}

        at = desk(blank, t)
        for code, answer in answers.items():
            at.answer(code, answer, t)
        filled = read_workbook(at.save(), blank)

        assert not filled.faults
        assert new_answers(filled) == answers
    assert kinds == set(RuleKind)


@pytest.mark.parametrize("t", [VI, EN], ids=["vi", "en"])
@pytest.mark.parametrize("seed", range(5))
def test_a_file_that_nobody_touched_changes_nothing(t, seed):
    view = view_of(notes={"I.1.1": "Kèm báo cáo số 12"}, targets={"I.2.2": Decimal("12.5")})
    view = view_of(
        answers=any_answers(view, seed, 0.6),
        notes={"I.1.1": "Kèm báo cáo số 12"},
        targets={"I.2.2": Decimal("12.5")},
    )

    untouched = build_sheet_workbook(view, t, NOW)

    assert read_workbook(untouched, view) == read_workbook(
        WorkbookEditor(untouched, view).save(), view
    )
    assert read_workbook(untouched, view).changes == ()
    assert read_workbook(untouched, view).faults == ()


def test_only_the_cells_that_were_changed_are_changes():
    view = view_of(answers={"I.1.1": Answer(actual=Decimal(90)), "I.3.4": Answer(met=True)})
    at = desk(view)
    at.write("I.1.1", 95.5)
    at.note("I.3.4", "  Quyết định  số 5 ")
    first, second = read_workbook(at.save(), view).changes

    assert (first.code, first.old, first.new) == (
        "I.1.1",
        Answer(actual=Decimal(90)),
        Answer(actual=Decimal("95.5")),
    )
    assert (second.old, second.new) == (Answer(met=True), Answer(met=True))
    assert (second.note_old, second.note_new) == ("", "Quyết định số 5")


def test_an_emptied_cell_takes_the_answer_away():
    view = view_of(
        answers={
            "I.1.1": Answer(actual=Decimal(90)),
            "I.2.2": Answer(actual=Decimal(7), target=Decimal(8)),
            "I.2.3": Answer(counts={"late_reply": 1, "no_reply": 0}),
        },
        notes={"I.1.1": "cũ"},
    )
    at = desk(view)
    at.write("I.1.1", None)
    at.write("I.1.1", None, NOTE)
    at.write("I.2.2", None)
    at.write("I.2.3", None, violation="late_reply")
    at.write("I.2.3", None, violation="no_reply")
    filled = read_workbook(at.save(), view)

    assert new_answers(filled) == {"I.1.1": None, "I.2.2": None, "I.2.3": None}
    assert filled.changes[0].note_new == ""


@pytest.mark.parametrize(
    ("typed", "meant"),
    [("92,5", "92.5"), (" 92.50 ", "92.5"), ("92,5%", "92.5"), (92.5, "92.5"), (92, "92")],
)
def test_a_number_may_be_typed_as_text_with_a_comma(typed, meant):
    view = view_of()
    at = desk(view)
    at.write("I.1.1", typed)

    assert new_answers(read_workbook(at.save(), view)) == {
        "I.1.1": Answer(actual=Decimal(meant)),
    }


def test_a_number_that_the_program_took_for_a_percentage_is_read_as_it_is_shown():
    view = view_of()
    at = desk(view)
    at.write("I.1.1", 0.925)
    at.page[at.place("I.1.1")].number_format = "0.0%"
    at.write("I.2.2", 0.5)
    at.page[at.place("I.2.2")].number_format = "0%"
    at.write("I.2.2", 3, TARGET)
    filled = read_workbook(at.save(), view)

    assert new_answers(filled) == {"I.1.1": Answer(actual=Decimal("92.5"))}
    assert isinstance(filled.faults[0].refusal, WrongUnit)


@pytest.mark.parametrize("shape", ['0"%"', "0\\%", "General"])
def test_a_percent_sign_that_is_a_mere_word_of_the_format_multiplies_nothing(shape):
    view = view_of()
    at = desk(view)
    at.write("I.1.1", 92)
    at.page[at.place("I.1.1")].number_format = shape

    assert new_answers(read_workbook(at.save(), view)) == {"I.1.1": Answer(actual=Decimal(92))}


@pytest.mark.parametrize(
    ("made", "shape", "meant"),
    [
        (datetime(2026, 3, 12), "dd/mm/yyyy", "12/03/2026"),  # noqa: DTZ001 - a cell knows no zone
        (datetime(2026, 3, 12, 14, 30), "dd/mm/yyyy hh:mm", "12/03/2026 14:30"),  # noqa: DTZ001 - the same
        (0.5, "0%", "50%"),
        (0.125, "0.0%", "12.5%"),
        (2026, "General", "2026"),
    ],
)
def test_a_note_that_the_program_took_for_a_day_or_a_share_is_kept_as_it_was_typed(
    made, shape, meant
):
    view = view_of()
    at = desk(view)
    at.note("I.1.1", made)
    at.page[at.place("I.1.1", NOTE)].number_format = shape

    assert [change.note_new for change in read_workbook(at.save(), view).changes] == [meant]


def test_a_result_that_the_program_took_for_a_day_is_refused_as_it_was_typed():
    view = view_of()
    at = desk(view)
    at.write("I.1.1", datetime(2026, 12, 15))  # noqa: DTZ001 - "15/12", or "12/15", became a day

    assert isinstance(one_fault(at.save(), view).refusal, NotANumber)


@pytest.mark.parametrize("words", ["60", "xuất sắc", "Hoàn thành xuất sắc nhiệm vụ", 60])
def test_a_level_may_be_typed_as_it_would_be_in_the_chat(words):
    view = view_of()
    at = desk(view)
    at.write("I.2.1", words)

    assert new_answers(read_workbook(at.save(), view)) == {"I.2.1": Answer(tier=1)}


@pytest.mark.parametrize(
    ("code", "typed", "meant"),
    [
        ("I.2.2", "7/8", Answer(actual=Decimal(7), target=Decimal(8))),
        ("I.1.1", "95/120", Answer(actual=Decimal(95), target=Decimal(120))),
        ("I.1.2", "không giao", Answer(not_assigned=True)),
    ],
)
def test_a_result_may_be_typed_with_its_target_as_in_the_chat(code, typed, meant):
    view = view_of()
    at = desk(view)
    at.write(code, typed)

    assert new_answers(read_workbook(at.save(), view)) == {code: meant}


def test_a_number_is_the_position_of_a_level_only_in_a_released_workbook():
    view = view_of()
    at = desk(view)
    at.write("I.2.1", 1)

    assert isinstance(one_fault(at.save(), view).refusal, LevelOrPoints)

    (mark,) = (cell for cell in at.book[MARKS]["A"] if cell.value == "numbers")
    mark.value = None

    assert new_answers(read_workbook(at.save(), view)) == {"I.2.1": Answer(tier=1)}


def test_the_levels_of_both_languages_are_understood_in_either():
    view = view_of()
    at = desk(view, VI)
    at.write("I.2.1", "Excellent")
    at.write("I.3.4", "Not met")

    assert new_answers(read_workbook(at.save(), view)) == {
        "I.2.1": Answer(tier=1),
        "I.3.4": Answer(met=False),
    }


def test_the_heads_target_is_not_the_units_to_fill_in():
    view = view_of(targets={"I.2.2": Decimal(20)})
    at = desk(view)
    at.write("I.2.2", 15)
    at.write("I.2.2", 99, TARGET)

    assert new_answers(read_workbook(at.save(), view)) == {"I.2.2": Answer(actual=Decimal(15))}


def test_a_plan_of_ones_own_that_was_stated_in_the_chat_stays():
    own = Answer(actual=Decimal(95), target=Decimal(120))
    view = view_of(answers={"I.1.1": own})
    at = desk(view)
    at.write("I.1.1", 96)

    assert new_answers(read_workbook(at.save(), view)) == {
        "I.1.1": replace(own, actual=Decimal(96))
    }


@pytest.mark.parametrize("mark", ["x", "X", " x ", True])
def test_an_item_may_be_marked_as_not_assigned(mark):
    view = view_of()
    at = desk(view)
    at.write("I.2.2", mark, MARK)

    assert new_answers(read_workbook(at.save(), view)) == {"I.2.2": Answer(not_assigned=True)}


# -- wrong cells ---------------------------------------------------------------------------------

WRONG = [
    ("I.1.1", {}, "nhiều", NotANumber),
    ("I.1.1", {}, "1.000", AmbiguousNumber),
    ("I.1.1", {}, -5, NegativeNumber),
    ("I.1.1", {}, "-5", NegativeNumber),
    ("I.1.1", {}, 92.125, TooManyDecimals),
    ("I.1.1", {}, 1001, OutOfRange),
    ("I.1.1", {}, 10**30, NumberTooLarge),
    ("I.1.1", {}, 1e300, NumberTooLarge),
    ("I.1.1", {}, datetime(2026, 12, 15, tzinfo=UTC).replace(tzinfo=None), NotANumber),
    ("I.1.1", {}, "=1+1", FormulaInCell),
    ("I.1.1", {}, "#N/A", NotANumber),
    ("I.1.1", {}, True, NotANumber),
    ("I.1.1", {"column": MARK}, "x", NotAssignable),
    ("I.1.3", {"violation": "overdue"}, 1, CellEmpty),
    ("I.2.1", {}, "tuyệt vời", UnknownLevel),
    ("I.2.1", {}, 999, UnknownLevel),
    ("I.2.2", {"column": MARK}, "không biết", MarkNeeded),
    ("I.2.2", {"column": TARGET}, 12, CellEmpty),
    ("I.3.4", {}, "gần đạt", YesOrNoNeeded),
    ("III.1.2", {}, 2.5, WholeNumberNeeded),
    ("III.1.2", {}, 1001, OutOfRange),
    ("III.1.2", {}, "2,5", WholeNumberNeeded),
    ("I.1.1", {"column": NOTE}, "=HYPERLINK(1)", FormulaInCell),
    ("I.1.1", {"column": NOTE}, "x" * 1001, TextTooLong),
]


@pytest.mark.parametrize(("code", "where", "value", "refusal"), WRONG)
def test_a_wrong_cell_is_named_with_the_refusal_of_the_chat(code, where, value, refusal):
    view = view_of()
    at = desk(view)
    at.write(code, value, **where)
    at.write("III.1.3", 2)
    filled = read_workbook(at.save(), view)

    (fault,) = filled.faults
    expected = at.place(code) if "violation" in where or TARGET in where.values() else None
    assert (fault.code, type(fault.refusal)) == (code, refusal)
    assert fault.cell == (expected or at.place(code, **where))
    assert new_answers(filled) == {"III.1.3": Answer(count=2)}


def test_a_missing_count_is_asked_for_in_its_own_cell():
    view = view_of()
    at = desk(view)
    at.write("I.2.3", 2, violation="late_reply")
    fault = one_fault(at.save(), view)

    assert fault.cell == at.place("I.2.3", violation="no_reply")
    assert isinstance(fault.refusal, CellEmpty)


def test_a_target_is_asked_for_where_nobody_has_given_one():
    view = view_of()
    at = desk(view)
    at.write("I.2.2", 7)
    fault = one_fault(at.save(), view)

    assert fault.cell == at.place("I.2.2", TARGET)
    assert isinstance(fault.refusal, CellEmpty)


def test_a_target_of_zero_is_refused_in_its_cell_but_competes_in_a_leader_item():
    view = view_of()
    at = desk(view)
    at.write("I.2.2", 7)
    at.write("I.2.2", 0, TARGET)
    at.write("I.1.2", 9)
    at.write("I.1.2", 0, TARGET)
    filled = read_workbook(at.save(), view)

    assert [(fault.cell, type(fault.refusal)) for fault in filled.faults] == [
        (at.place("I.2.2", TARGET), TargetNotPositive)
    ]
    assert new_answers(filled) == {"I.1.2": Answer(actual=Decimal(9), target=Decimal(0))}


@pytest.mark.parametrize(
    "stored", [None, Answer(not_assigned=True), Answer(actual=Decimal(7), target=Decimal(8))]
)
def test_a_result_beside_the_mark_is_not_lost_in_silence(stored):
    view = view_of(answers={"I.2.2": stored} if stored else {})
    at = desk(view)
    at.write("I.2.2", 6)
    at.write("I.2.2", "x", MARK)

    assert isinstance(one_fault(at.save(), view).refusal, MarkedAndAnswered)


def test_a_wrong_note_does_not_stop_the_answer_beside_it():
    view = view_of()
    at = desk(view)
    at.write("I.1.1", 90)
    at.write("I.1.1", "=1", NOTE)
    filled = read_workbook(at.save(), view)

    assert len(filled.faults) == 1
    assert new_answers(filled) == {"I.1.1": Answer(actual=Decimal(90))}


def test_points_typed_over_their_formula_are_named_and_never_read():
    view = view_of()
    at = desk(view)
    for block in lay_out_sheet(view).blocks:
        at.page[f"I{block.row}"] = 1000
        at.page[f"E{block.row}"] = "=999"

    filled = read_workbook(at.save(), view)

    assert filled.changes == ()
    assert {type(fault.refusal) for fault in filled.faults} == {PointsTyped}
    assert [fault.code for fault in filled.faults] == list(view.items)


# -- whose file it is ----------------------------------------------------------------------------


def test_another_units_file_is_refused_with_ids_only():
    theirs = view_of(sheet_id=8, unit_id=4, unit_name="Kho bạc Nhà nước")
    with pytest.raises(OtherSheetsWorkbook) as refusal:
        read_workbook(build_sheet_workbook(theirs, VI, NOW), view_of())

    assert vars(refusal.value) == {"sheet_id": 8, "unit_id": 4, "same_unit": False}


def test_the_units_own_file_of_another_period_is_refused():
    before = view_of(sheet_id=6)
    with pytest.raises(OtherSheetsWorkbook) as refusal:
        read_workbook(build_sheet_workbook(before, VI, NOW), view_of())

    assert refusal.value.same_unit


@pytest.mark.parametrize(
    "changed",
    [
        {"versions": {"I.1.1": 2}, "answers": {"I.1.1": Answer(actual=Decimal(90))}},
        {"notes": {"I.1.1": "mới"}},
        {"targets": {"I.2.2": Decimal(3)}},
        {"targets": {"I.2.2": None}},
    ],
    ids=["answer", "note", "target", "not assigned"],
)
def test_changes_made_after_the_download_are_kept(changed):
    at = desk(view_of())
    now = view_of(**changed)

    assert read_workbook(at.save(), now) == Filled((), ())

    at.write("I.3.4", "Đạt")
    filled = read_workbook(at.save(), now)

    assert new_answers(filled) == {"I.3.4": Answer(met=True)}
    assert (filled.faults, filled.both) == ((), ())


def test_a_file_of_another_table_is_refused():
    with pytest.raises(OldWorkbook):
        read_workbook(desk(view_of()).save(), view_of(document={**small_document(), "year": 2027}))


def test_a_file_of_0_1_0_adds_what_is_new_and_asks_of_what_the_sheet_says_otherwise():
    at = desk(view_of(answers={"I.1.1": Answer(actual=Decimal(90))}))
    facts = at.book["_thidua"]
    facts.delete_cols(5, 4)
    for row in facts.iter_rows(max_row=20, max_col=2):
        if row[0].value == "criteria":
            row[0].value = row[1].value = None
    at.write("I.3.4", "Đạt")
    now = {"I.1.1": Answer(actual=Decimal(70)), "I.1.3": Answer(actual=Decimal(80))}
    filled = read_workbook(at.save(), view_of(answers=now))

    assert new_answers(filled) == {"I.3.4": Answer(met=True)}
    assert [(change.code, change.new) for change in filled.both] == [
        ("I.1.1", Answer(actual=Decimal(90)))
    ]


def test_the_stamp_follows_from_the_sheet_alone():
    answers = {"I.1.1": Answer(actual=Decimal(90))}

    assert compute_sheet_stamp(view_of(answers=answers)) == compute_sheet_stamp(
        view_of(answers=answers, days=4)
    )
    assert compute_sheet_stamp(view_of(answers=answers)) != compute_sheet_stamp(view_of())


def broken(content, name, new):
    """The workbook with one of its parts replaced."""
    parts = BytesIO()
    with zipfile.ZipFile(BytesIO(content)) as old, zipfile.ZipFile(parts, "w") as made:
        for part in old.infolist():
            body = old.read(part) if part.filename != name else new
            made.writestr(part.filename, body, zipfile.ZIP_DEFLATED)
        if name not in old.namelist():
            made.writestr(name, new, zipfile.ZIP_DEFLATED)
    return parts.getvalue()


def empty_book():
    content = BytesIO()
    Workbook().save(content)
    return content.getvalue()


OURS = build_sheet_workbook(view_of(), VI, NOW)
BOMB = (
    b'<?xml version="1.0"?><!DOCTYPE b [<!ENTITY a "'
    + b"a" * 2000
    + b'">'
    + b"".join(b'<!ENTITY %c "%s">' % (98 + n, b"&%c;" % (97 + n) * 50) for n in range(6))
    + b"]><worksheet>&g;</worksheet>"
)


@pytest.mark.parametrize(
    ("content", "refusal"),
    [
        (b"", NotOurWorkbook),
        (b"PK\x03\x04 and no more", NotOurWorkbook),
        (OURS[: len(OURS) // 2], NotOurWorkbook),
        (empty_book(), NotOurWorkbook),
        (broken(OURS, "xl/worksheets/sheet1.xml", b"<broken"), NotOurWorkbook),
        (broken(OURS, "xl/worksheets/sheet1.xml", BOMB), NotOurWorkbook),
        (broken(OURS, "xl/vbaProject.bin", b"code"), NotOurWorkbook),
        (broken(OURS, "xl/media/image1.png", bytes(21 * 2**20)), WorkbookTooLarge),
        (broken(OURS, "xl/sharedStrings.xml", bytes(UNPACKED)), WorkbookTooLarge),
    ],
    ids=["empty", "cut", "half", "another", "xml", "entities", "macros", "bomb", "texts"],
)
def test_a_foreign_or_damaged_workbook_is_refused(content, refusal):
    with pytest.raises(refusal):
        open_workbook(content)


def edited(change):
    book = load_workbook(BytesIO(OURS))
    change(book)
    content = BytesIO()
    book.save(content)
    return content.getvalue()


def rows_on_many_pages(book):
    """Each page is bearable; all of them together would keep everybody waiting."""
    for number in range(6):
        book.create_sheet(f"Số liệu {number}", 0).cell(ROWS // 5, 1, "x")


@pytest.mark.parametrize(
    ("change", "refusal"),
    [
        (lambda book: book.worksheets[0].cell(1_000_000, 1, "x"), WorkbookTooLarge),
        (lambda book: book.worksheets[0].cell(ROWS + 1, 1, "x"), WorkbookTooLarge),
        (lambda book: book.worksheets[0].cell(9, 61, "x"), WorkbookTooLarge),
        (rows_on_many_pages, WorkbookTooLarge),
        (lambda book: book.remove(book[MARKS]), NotOurWorkbook),
        (lambda book: book.worksheets[0].delete_cols(11, 1), NotOurWorkbook),
        (lambda book: book[MARKS].cell(2, 2, "không số"), NotOurWorkbook),
        (lambda book: book[MARKS].cell(1, 2, "thidua-sheet-9"), NotOurWorkbook),
        (lambda book: book.worksheets[0].cell(200, 11, "I.1.1"), NotOurWorkbook),
    ],
    ids=[
        "million",
        "rows",
        "wide",
        "pages",
        "unmarked",
        "shifted",
        "sheet",
        "format",
        "twice",
    ],
)
def test_a_file_that_was_taken_apart_is_refused(change, refusal):
    with pytest.raises(refusal):
        read_workbook(edited(change), view_of())


def test_a_renamed_page_and_rows_put_in_between_do_no_harm():
    view = view_of()
    at = desk(view)
    at.write("III.1.2", 3)
    at.page.title = "Bảng của tôi"
    at.page.insert_rows(8, 2)

    assert new_answers(read_workbook(at.save(), view)) == {"III.1.2": Answer(count=3)}


# -- how it is written ---------------------------------------------------------------------------


@pytest.mark.parametrize("text", ["=HYPERLINK(1)", "+1", "@SUM(1)", "-1", "{=1}", "A & <B>"])
def test_words_that_look_like_formulas_stay_words(text):
    view = view_of(unit_name=text, notes={"I.1.1": text})
    page = load_workbook(BytesIO(build_sheet_workbook(view, VI, NOW))).worksheets[0]
    note = page[f"{NOTE}{lay_out_sheet(view).blocks[0].row}"]

    assert (page["A2"].value, page["A2"].data_type) == (text, "s")
    assert (note.value, note.data_type) == (text, "s")


def test_only_input_cells_are_unlocked():
    view = view_of()
    page = load_workbook(BytesIO(OURS)).worksheets[0]
    free = {cell.coordinate for row in page for cell in row if not cell.protection.locked}
    blocks = lay_out_sheet(view).blocks
    expected = {f"{NOTE}{block.row}" for block in blocks}
    expected |= {f"G{block.row}" for block in blocks if block.takes_result}
    expected |= {f"G{row}" for block in blocks for _, row in block.counted}
    expected |= {f"{TARGET}{block.row}" for block in blocks if block.takes_target}
    expected |= {f"{MARK}{block.row}" for block in blocks if block.item.na_allowed}

    assert page.protection.sheet
    assert free == expected


def test_a_sheet_that_was_handed_in_leaves_as_a_copy_with_nothing_to_fill_in():
    view = view_of(state=SheetState.SUBMITTED)
    page = load_workbook(BytesIO(build_sheet_workbook(view, VI, NOW))).worksheets[0]

    assert {cell.protection.locked for row in page for cell in row} == {True}


def test_the_page_is_set_up_for_a4_and_repeats_its_headings():
    page = load_workbook(BytesIO(OURS)).worksheets[0]

    assert (page.page_setup.orientation, page.page_setup.paperSize) == ("landscape", 9)
    assert (page.page_setup.fitToWidth or 1, page.page_setup.fitToHeight) == (1, 0)
    assert page.print_title_rows == "$5:$5"
    assert page.freeze_panes == "A6"
    assert load_workbook(BytesIO(OURS))[MARKS].sheet_state == "veryHidden"


def test_the_same_sheet_at_the_same_moment_is_the_same_file():
    assert build_sheet_workbook(view_of(), VI, NOW) == OURS


@pytest.mark.parametrize(
    ("unit", "name"),
    [
        ("Cục Hải quan", "bang-tu-cham-diem_cuc-hai-quan_2026.xlsx"),
        ("../../etc/Đội \u202e=1", "bang-tu-cham-diem_etc-doi-1_2026.xlsx"),
        (
            "Ủy ban nhân dân phường Tây Hoa Lư, tỉnh Ninh Bình",
            "bang-tu-cham-diem_uy-ban-nhan-dan-phuong-tay-hoa-lu-tinh_2026.xlsx",
        ),
        ("Đ" * 200, f"bang-tu-cham-diem_{'d' * 40}_2026.xlsx"),
        ("***", "bang-tu-cham-diem_2026.xlsx"),
    ],
)
def test_the_files_name_is_safe_everywhere(unit, name):
    assert name_sheet_workbook(view_of(unit_name=unit), year_kind=YearKind.CALENDAR) == name


def test_the_two_sheets_of_a_year_have_two_names():
    view = view_of(unit_name="Cục Thuế")
    period = replace(view.status.period, code=PeriodCode.MID_YEAR)
    half = replace(view, status=replace(view.status, period=period))

    assert (
        name_sheet_workbook(half, year_kind=YearKind.CALENDAR)
        == "bang-tu-cham-diem_cuc-thue_6-thang-2026.xlsx"
    )
