"""Tables as long as real ones: every list has its pages, and what is too long is refused."""

from dataclasses import fields, replace
from io import BytesIO

from openpyxl import load_workbook

from bot.files.import_export import import_criteria
from handlers.criteria.criteria_layout import ITEMS
from handlers.criteria.criteria_workbook import read_criteria_workbook, write_criteria_workbook
from handlers.documents.list_workbook.writing import FIRST, HEADINGS
from handlers.home.groups.telegram_group_view import render_scoring_status, render_voting_status
from handlers.toolkit.i18n import translator
from models.criteria.rules.table import read_table
from models.criteria.rules.validation import MOST_PARTS, MOST_ROWS, check_table
from models.scoring.queries.progress_board import load_board
from models.scoring.tables import Period, PeriodCode
from models.voting.queries.running.open_votes import OnRoll, VoteProgress
from models.voting.rules.motion import VotingForm
from tests.criteria.long_tables_helpers import NAME, long_table
from tests.criteria.rules.criteria_tables import small_document
from tests.databases import CLUSTER, SEEDED_AT
from tests.office import need_soffice, recalculated
from tests.scoring.sheets.sheet_helpers import open_overview


async def test_a_part_with_99_items_opens_and_every_item_is_on_one_of_its_pages(stage):
    stage.do(lambda s: import_criteria(s, CLUSTER, long_table(99, 3), SEEDED_AT, adopted=True))
    phone = await stage.joins("Cục Hải quan")
    stage.open_period()
    await phone.send("/start")
    await open_overview(phone)
    await phone.tap("Phần P1")
    seen = []
    while True:
        seen += [code for n in range(1, 100) if (code := f"P1.{n}") in words(phone)]
        assert "…\n" not in phone.card
        if "▶️" not in phone.buttons:
            break
        await phone.tap("▶️")

    assert seen == [f"P1.{n}" for n in range(1, 100)]

    await phone.tap("P1.99")
    await phone.tap("Phần P1")

    assert "P1.99" in words(phone)


def words(phone):
    """The words on the card's buttons that open items."""
    return {label.split()[-1] for label in phone.buttons}


async def test_only_the_periods_of_the_table_are_offered(stage):
    stage.do(lambda s: import_criteria(s, CLUSTER, long_table(3), SEEDED_AT, adopted=True))
    head = await stage.head()
    await head.tap_data("period.new:1")

    assert "Tổng kết năm 2026" in head.buttons
    assert not any("Sơ kết" in label for label in head.buttons)

    await head.tap_data("period.due:1:2026:SK6")

    assert "không có đợt này" in head.card


async def test_a_table_of_quarters_is_scored_by_quarters(stage):
    quarters = [{"code": f"Q{n}", "name_vi": f"Quý {n}"} for n in range(1, 5)]
    table = {**long_table(3), "periods": quarters}
    stage.do(lambda s: import_criteria(s, CLUSTER, table, SEEDED_AT, adopted=True))
    member, head = await stage.joins("Cục Hải quan"), await stage.head()
    await head.tap_data("period.new:1")

    names = [*(f"Quý {quarter}/2026" for quarter in ("I", "II", "III", "IV")), "Tổng kết năm 2026"]
    assert [label for label in head.buttons if "2026" in label] == names

    await head.tap("Quý IV/2026")
    await head.tap("Thường lệ: thứ Hai 11/01")
    await head.tap("✅ Mở đợt tự chấm điểm")

    assert any("Đã mở đợt" in text and "Quý IV/2026" in text for text in member.texts)

    stage.open_period(code=PeriodCode.Q3)
    await member.send("/start")
    await member.seeks("Các đợt chấm điểm")

    assert [label for label in member.buttons if label.startswith("Quý")] == [
        "Quý III/2026",
        "Quý IV/2026",
    ]


async def test_the_group_reads_every_unit_however_long_their_names_are(stage):
    stage.open_period()
    now = stage.clock()

    def look(session):
        period_board = load_board(session, session.get(Period, 1), None, now, now.date())
        row = period_board.rows[0]
        many = tuple(replace(row, name=f"{NAME}{n}", short_name=f"ĐV{n}") for n in range(60))
        return render_scoring_status(replace(period_board, rows=many), "bot", now, translator("vi"))

    text = stage.do(look).text

    assert len(text) < 4096
    assert all(f"⬜ ĐV{n}" in text for n in range(60))


def test_the_group_reads_every_open_vote_and_who_is_missing():
    now, t = SEEDED_AT, translator("vi")
    units = [OnRoll(n, "", f"ĐV{n}", 1, "Lan", False, True, False) for n in range(60)]
    known = {"form": VotingForm.OPEN, "round": 1, "roll": tuple(units), "closes_at": now}
    rest = {field.name: None for field in fields(VoteProgress) if field.name not in known}
    open_votes = [VoteProgress(**known, **{**rest, "title": f"{NAME}{n}"}) for n in range(40)]
    text = render_voting_status(1, "Cụm", open_votes, "bot", now, t).text

    assert len(text) < 4096
    assert text.count(": <b>0/60</b>") == 40
    assert "ĐV59" in text


def test_sums_are_checked_in_a_whole_table_that_is_pasted_into_the_template(tmp_path):
    need_soffice()
    book = load_workbook(BytesIO(write_criteria_workbook(small_document())))
    sheet = book[ITEMS.title]
    places = {cell.value: cell.column for cell in sheet[HEADINGS + 1]}
    for number in range(300):
        heads, row = number % 3 == 0, FIRST + 1 + number
        for heading, value in {
            "Mã": f"N{number}",
            "Thuộc mã": None if heads else f"N{number - number % 3}",
            "Cách tính": "Nhóm" if heads else "Đạt hoặc không đạt",
            "Điểm tối đa": 5 if number == 297 else 2 if heads else 1,
        }.items():
            sheet.cell(row, places[heading]).value = value
    pasted = BytesIO()
    book.save(pasted)
    recalculated_sheet = recalculated(pasted.getvalue(), tmp_path)[ITEMS.title]
    checks = [
        recalculated_sheet.cell(FIRST + 1 + n, places["Kiểm tra"]).value for n in range(0, 300, 3)
    ]

    assert checks == ["✓"] * 99 + ["Lệch -3"]


def test_a_workbook_may_number_its_rows_anew_in_each_part():
    book = load_workbook(BytesIO(write_criteria_workbook(long_table(2, 2))))
    sheet = book[ITEMS.title]
    for row, (code, parent) in enumerate(
        [("I.", None), ("1.", "I."), ("2.", "I."), ("II.", None), ("1.", "II."), ("2.", "II.")],
        FIRST + 1,
    ):
        sheet.cell(row, 1).value, sheet.cell(row, 2).value = code, parent
    official = BytesIO()
    book.save(official)
    document = read_criteria_workbook(official.getvalue())

    assert document.list_faults(check_table) == []
    assert [item.code for item in read_table(document.data).items] == ["I.1", "I.2", "II.1", "II.2"]


def test_the_longest_tables_are_refused_with_their_number_of_rows():
    assert check_table(long_table(*[40] * 29)) == []
    assert [fault.code for fault in check_table(long_table(MOST_ROWS))] == ["too_many_rows"]
    faults = check_table(long_table(*[1] * (MOST_PARTS + 1)))
    assert [(fault.code, fault.params["count"]) for fault in faults] == [("too_many_parts", "31")]
