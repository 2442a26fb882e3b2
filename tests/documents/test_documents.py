from dataclasses import replace
from decimal import Decimal
from io import BytesIO
from types import SimpleNamespace
from unicodedata import normalize

import pytest
from pypdf import PdfReader

from handlers.documents.paper.letterhead import Letterhead, format_roman
from handlers.scoring.papers.score_paper import build_score_paper_data
from handlers.scoring.papers.score_picture import (
    build_score_picture_data,
    count_score_pictures,
    render_score_picture,
)
from handlers.scoring.papers.score_table_words import format_maximum_points
from handlers.scoring.papers.sheet_paper import build_sheet_pdf
from handlers.scoring.papers.sheet_picture import render_sheet_picture
from handlers.scoring.score_table import ranking_view, unit_result_view
from handlers.scoring.score_workbook.book import build_score_workbook
from models.criteria.rules.points import HeldBack
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group
from models.criteria.rules.terms import UNCAPPED
from models.criteria.rules.transcript.scoring import shorten_text
from models.scoring.queries.score_table.scores import TableItem
from models.scoring.rules.stages import Stage
from models.shared.points import ZERO
from tests.documents.papers import (
    EN,
    HOSTILE,
    SECRETS,
    VI,
    assert_telegram_takes_it,
    secretive,
    size_of,
    text_of,
)
from tests.documents.rendering_helpers import build_score_pdf
from tests.scoring.score_tables import NOW, sample_table, score_table, sheet_view

HEAD = Letterhead(
    "Cụm thi đua số 10",
    "Hội đồng Thi đua - Khen thưởng tỉnh Thanh Hóa",
    place="Thanh Hóa",
    sign="CTĐ10",
    dated=NOW.date(),
    head="Lê Văn Bình",
    secretary="Trần Thị Hoa",
)


@pytest.mark.parametrize("units", [0, 1, 8, 30])
def test_every_picture_of_the_table_is_a_photo_for_telegram(units):
    table = score_table(units)

    for leaf in range(count_score_pictures(table)):
        assert_telegram_takes_it(render_score_picture(table, VI, NOW, leaf))


def test_a_picture_keeps_to_what_a_phone_shows_without_shrinking_it():
    table = score_table(30)
    heights = [size_of(render_score_picture(table, VI, NOW, leaf))[1] for leaf in range(3)]

    assert count_score_pictures(table) == 3
    assert max(heights) < 1500


@pytest.mark.parametrize("units", [1, 10, 11, 23, 30])
def test_every_unit_stands_on_exactly_one_picture_in_order(units):
    table = score_table(units)
    leaves = [
        build_score_picture_data(table, VI, NOW, leaf)
        for leaf in range(count_score_pictures(table))
    ]

    assert [row["name"] for leaf in leaves for row in leaf["rows"]] == [
        row.short_name for row in table.rows
    ]


def test_there_is_no_picture_behind_the_last():
    with pytest.raises(IndexError):
        build_score_picture_data(score_table(10), VI, NOW, 1)


def test_a_difference_is_told_by_its_sign_not_by_colour_alone():
    table = score_table(1)
    row = replace(
        table.rows[0], layers={Layer.SELF: Decimal("950.00"), Layer.STANDING: Decimal("937.50")}
    )
    cells = build_score_picture_data(replace(table, rows=(row,)), VI, NOW)["rows"][0]["cells"]

    assert [(cell["points"], cell["difference"]) for cell in cells] == [
        ("950", ""),
        ("–", ""),
        ("937,5", "−12,5"),
        ("–", ""),
    ]


def test_a_deduction_is_shown_once_however_many_layers_repeat_it():
    table = score_table(1)
    layers = dict.fromkeys((Layer.STANDING, Layer.AGREED), Decimal("948.50"))
    row = replace(table.rows[0], layers={Layer.SELF: Decimal(950), **layers})
    summary = text_of(build_score_pdf(replace(table, rows=(row,)), VI, NOW)).partition(
        "CỤM TRƯỞNG"
    )[0]

    assert summary.count("−1,5") == 1
    assert "Dưới điểm số là chênh lệch: thẩm định so với tự chấm." in summary


@pytest.mark.parametrize(
    ("points", "differences", "note"),
    [
        ((20, 18, 19), ["−2", "+1"], "thẩm định 18 (PAR giảm); thống nhất 19 (đính chính)"),
        ((20, 18, 20), ["−2", "+2"], "thẩm định 18 (PAR giảm); thống nhất 20 (đính chính)"),
        ((20, 18, 18), ["−2", ""], "thẩm định 18 (PAR giảm)"),
        ((20, 20, 19), ["", "−1"], "thống nhất 19 (đính chính)"),
        ((20, 20, 20), ["", ""], ""),
    ],
)
def test_each_step_of_scoring_has_its_own_difference_and_reason(points, differences, note):
    table = score_table(1)
    steps = (Layer.SELF, Layer.STANDING, Layer.AGREED)
    layers = dict(zip(steps, map(Decimal, points), strict=True))
    reasons = {Layer.STANDING: "PAR giảm.", Layer.AGREED: "đính chính"}
    item = TableItem(
        layers, layers[Layer.AGREED], reasons=reasons, not_assigned=False, why="", gap=None
    )
    row = replace(table.rows[0], layers=layers, items={"I.1.1": item})
    data = build_score_paper_data(replace(table, rows=(row,), layers=steps), VI, NOW)

    assert [cell["difference"] for cell in data["summary"]["rows"][0]["cells"]][1:] == differences
    assert [line for line in data["annexes"][0]["notes"] if line.startswith("I.1.1")] == (
        [f"I.1.1 ({row.listed_name}): tự chấm 20; {note}."] if note else []
    )


def test_a_final_table_cuts_no_name_and_gives_its_state_only_in_the_annex():
    names = ("Ngân hàng Nhà nước Chi nhánh Thanh Hóa", "Ngân hàng Nhà nước Chi…")
    text = text_of(build_score_pdf(score_table(2, names=lambda _: names), VI, NOW, HEAD))

    assert "Chi…" not in text
    assert text.count("lập lúc") == text.partition("ĐỂ ĐỐI CHIẾU")[2].count("lập lúc") == 1


@pytest.mark.parametrize(
    ("stage", "words"),
    [
        (Stage.REVIEW, "Dự kiến"),
        (Stage.LOCKED, "Đã thống nhất"),
        (Stage.PUBLISHED, "Đã công bố"),
    ],
)
def test_the_table_says_how_final_it_is(stage, words):
    table = score_table(3, stage=stage)

    assert build_score_picture_data(table, VI, NOW)["state"].startswith(words)
    assert words in text_of(build_score_pdf(table, VI, NOW))


def test_the_paper_names_motto_units_ranks_and_who_signs():
    table = score_table(8)
    text = text_of(build_score_pdf(table, VI, NOW, HEAD))

    for words in (
        "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM",
        "Độc lập - Tự do - Hạnh phúc",
        "HỘI ĐỒNG THI ĐUA - KHEN THƯỞNG TỈNH THANH HÓA",
        "CỤM THI ĐUA SỐ 10",
        "BẢNG TỔNG HỢP ĐIỂM",
        "Thanh Hóa, ngày 28 tháng 11 năm 2026",
        "TM. CỤM THI ĐUA SỐ 10",
        "THƯ KÝ",
        "Lê Văn Bình",
        "Trần Thị Hoa",
        "đồng hạng",
    ):
        assert words in text
    for row in table.rows:
        assert row.name in text
        assert f"{row.rank}" in text
        assert VI.points(row.final) in text


@pytest.mark.parametrize("units", [1, 9, 14, 16, 17, 30])
def test_nobody_signs_the_table_on_a_page_without_a_word_of_it(units):
    """Without notes too, which a table has none of before it is ranked."""
    table = score_table(units, names=lambda number: (f"Đơn vị {number}", f"ĐV {number}"))
    bare = [replace(row, grade="", decided_by="", grounds=(), honour="", tied=False,
                    final=sum(row.by_part.values())) for row in table.rows]  # fmt: skip
    pages = PdfReader(BytesIO(build_score_pdf(replace(table, rows=tuple(bare)), VI, NOW, HEAD)))
    (signed,) = [text for text in (page.extract_text() for page in pages.pages) if "THƯ KÝ" in text]

    assert f"Bảng tổng hợp gồm {units} đơn vị./." in signed


@pytest.mark.parametrize("more", range(8))
def test_nobody_signs_a_sheet_on_a_page_without_its_total(more):
    view = sheet_view()
    table = view.loaded.table
    first, *others = table.sections
    shorter = replace(first.children[0], children=first.children[0].children * (1 + more))
    longer = replace(first, children=(shorter, *first.children[1:]))
    loaded = replace(view.loaded, table=replace(table, sections=(longer, *others)))
    pages = PdfReader(BytesIO(build_sheet_pdf(replace(view, loaded=loaded), VI, NOW))).pages
    (signed,) = [text for text in (page.extract_text() for page in pages) if "NGƯỜI LẬP" in text]

    assert "TỔNG ĐIỂM" in signed


def test_the_paper_prints_what_decided_a_tie_and_which_grounds_stand():
    table = score_table(8)
    text = text_of(build_score_pdf(table, VI, NOW))

    assert f"{table.rows[1].name}: xét khi bằng điểm theo tiêu chí điểm phần I cao hơn." in text
    assert f"{table.rows[-1].name}: không xét; K.1. Cơ quan hoặc người đứng đầu bị kỷ luật" in text
    assert "Đề nghị tặng Cờ thi đua của Chính phủ" in text


def test_each_part_has_an_annex_across_the_page_whose_pages_count_from_one():
    table = score_table(30, 60)
    pages = PdfReader(BytesIO(build_score_pdf(table, VI, NOW))).pages
    across = [page for page in pages if page.mediabox.width > page.mediabox.height]
    upright = [page for page in pages if page.mediabox.width < page.mediabox.height]
    begun = [page for page in across if "(Kèm theo" in page.extract_text()]

    assert len(upright) <= 4
    assert [page.extract_text().splitlines()[1] for page in begun] == [
        f"Phụ lục {format_roman(number)}" for number in range(1, 6)
    ]
    assert {page.extract_text().splitlines()[0] for page in begun} == {"1"}
    assert all("Tiêu chí" in page.extract_text() for page in begun)


def test_the_parts_of_a_short_table_share_one_annex():
    sample = sample_table()
    sections = tuple(
        Group(part.code, part.name_vi, part.name_en, part.max, part.items[:3], label=part.code)
        for part in sample.sections
    )
    table = score_table(10, table=replace(sample, sections=sections))
    pages = PdfReader(BytesIO(build_score_pdf(table, VI, NOW))).pages
    data = build_score_paper_data(table, VI, NOW)
    (annex,) = data["annexes"]
    (sheet,) = annex["sheets"]

    assert [row["code"] for row in sheet["rows"] if row["kind"] == "group"] == [
        part.code for part in table.table.parts
    ]
    assert sum("(Kèm theo" in page.extract_text() for page in pages) == 1
    assert data["audit"]["number"] == "Phụ lục II"


def test_the_annex_for_checking_follows_the_last_table_on_its_page():
    *_, page = PdfReader(BytesIO(build_score_pdf(score_table(10), VI, NOW))).pages
    before, _, after = page.extract_text().partition("THÔNG TIN ĐỂ ĐỐI CHIẾU")

    assert "Cộng phần" in before
    assert "lập lúc" in after


def test_every_item_and_every_units_final_points_are_in_the_annexes():
    table = score_table(12)
    text = text_of(build_score_pdf(table, VI, NOW))

    assert len(table.rows) == 12
    for item in table.table.items:
        assert item.name_vi in text
    for row in table.rows:
        scored = [item for item in row.items.values() if item.final is not None]
        assert scored
        assert all(VI.points(item.final) in text for item in scored)


def test_annexes_leave_out_units_without_items_and_bonuses_that_nobody_has():
    table = score_table(3)
    bonus, deductions = table.table.bonus, table.table.deductions
    given, *unused = (item.code for item in (*bonus.items, *deductions.items))
    zero = replace(table.rows[0].items[given], final=Decimal(0), layers={})
    points = dict.fromkeys(unused, zero) | {given: replace(zero, final=Decimal(1))}
    rows = [replace(row, items={**row.items, **points}) for row in table.rows[:2]]
    data = build_score_paper_data(
        replace(table, rows=(*rows, replace(table.rows[2], items={}))), VI, NOW
    )
    sheets = [sheet for annex in data["annexes"] for sheet in annex["sheets"]]

    assert [len(sheet["units"]) for sheet in sheets] == [2] * (len(table.table.sections) + 1)
    assert [row["code"] for row in sheets[-1]["rows"] if row["kind"] == "item"] == [given]
    assert data["audit"]["number"] == f"Phụ lục {format_roman(len(sheets) + 1)}"


def test_a_row_without_a_cap_says_so_in_words():
    assert format_maximum_points(SimpleNamespace(max=0, highest=UNCAPPED), VI) == "Không giới hạn"


def test_a_long_criterion_is_cut_after_a_whole_word():
    assert shorten_text("đạt từ 70% đến dưới 80%", 9) == "đạt từ…"
    assert shorten_text("đạt từ 70% đến dưới 80%", 11) == "đạt từ 70%…"
    assert shorten_text("x" * 20, 5) == "xxxx…"


def test_fonts_are_the_ones_shipped_and_are_embedded():
    reader = PdfReader(BytesIO(build_score_pdf(score_table(8), VI, NOW, HEAD)))
    fonts = {}
    for page in reader.pages:
        for font in page["/Resources"]["/Font"].values():
            below = font.get_object()["/DescendantFonts"][0].get_object()
            fonts[below["/BaseFont"]] = below["/FontDescriptor"].get_object()

    assert len(fonts) >= 3
    for name, descriptor in fonts.items():
        assert "LiberationSerif" in name
        assert "/FontFile2" in descriptor


@pytest.mark.parametrize("t", [VI, EN], ids=lambda t: t.locale)
def test_the_same_input_at_the_same_moment_is_the_same_bytes(t):
    table, view = score_table(8), sheet_view()
    drawn = [
        lambda: render_score_picture(table, t, NOW),
        lambda: build_score_pdf(table, t, NOW, HEAD),
        lambda: build_score_workbook(table, t, NOW),
        lambda: build_sheet_pdf(view, t, NOW),
        lambda: render_sheet_picture(view, t, NOW),
    ]

    for render in drawn:
        assert render() == render()


@pytest.mark.parametrize("name", HOSTILE)
def test_no_name_is_taken_for_markup(name):
    table = score_table(4, names=lambda number: (f"{name} {number}", f"{name} {number}"))
    wanted = normalize("NFC", f"{name} 0")
    text = text_of(build_score_pdf(table, VI, NOW, Letterhead(name, head=name)))

    assert wanted.replace(" ", "") in text.replace(" ", "")
    assert_telegram_takes_it(render_score_picture(table, VI, NOW))


@pytest.mark.parametrize("shown", [(Layer.SELF,), (Layer.SELF, Layer.STANDING), ()])
def test_a_layer_that_the_reader_may_not_see_is_nowhere(shown):
    table = secretive(shown)
    text = str(build_score_picture_data(table, VI, NOW)) + str(
        build_score_paper_data(table, VI, NOW)
    )
    text += text_of(build_score_pdf(table, VI, NOW))

    for layer, words in (
        (Layer.CROSS, "Chấm chéo"),
        (Layer.STANDING, "Thẩm định"),
        (Layer.AGREED, "Thống nhất"),
    ):
        assert (words in text) == (layer in shown)
    for layer, points in SECRETS.items():
        assert (VI.points(points) in text) == (layer in shown)
    assert ("lý do kín" in text) == (Layer.STANDING in shown)
    assert "613,13" not in text  # the difference between a hidden layer and a shown one


def test_a_withheld_score_is_a_dash_not_a_zero():
    table = secretive((Layer.SELF,))
    rows = [replace(row, rank=None, tied=False, honour="", grade="") for row in table.rows]
    first = build_score_picture_data(replace(table, rows=tuple(rows)), VI, NOW)["rows"][0]

    assert (first["rank"], first["final"]) == ("–", "–")


def test_equals_that_await_a_ballot_and_leads_that_depend_on_the_method_are_said():
    table = replace(score_table(8), undecided=("CTD_CP",), sensitive=True)
    text = text_of(build_score_pdf(table, VI, NOW))

    for words in (
        "«Đề nghị tặng Cờ thi đua của Chính phủ»: các đơn vị đồng hạng, chờ bỏ phiếu.",
        "Thứ tự dẫn đầu thay đổi theo cách tổng hợp điểm chấm chéo.",
    ):
        assert words in text
        assert words in build_score_picture_data(table, VI, NOW)["remarks"]


def test_an_honour_is_never_said_as_if_it_had_been_awarded():
    whole = sample_table()
    plain = replace(whole.honours[0], vi="Cờ thi đua của Chính phủ", en="")
    table = score_table(4, table=replace(whole, honours=(plain, *whole.honours[1:])))

    assert "Đề nghị: Cờ thi đua của Chính phủ" in text_of(build_score_pdf(table, VI, NOW))


def test_the_lateness_column_appears_only_if_a_unit_was_late():
    table = score_table(3)
    late = replace(table.rows[0], late_points=Decimal("4.50"))

    assert "Nộp chậm" not in text_of(build_score_pdf(table, VI, NOW))
    text = text_of(build_score_pdf(replace(table, rows=(late, *table.rows[1:])), VI, NOW))
    assert "Nộp chậm" in text
    assert "−4,5" in text


def test_both_languages_are_complete_and_keep_their_own_figures():
    table = score_table(3)
    first = VI.points(table.rows[0].final), EN.points(table.rows[0].final)

    assert first[0] in text_of(build_score_pdf(table, VI, NOW))
    assert first[1] in text_of(build_score_pdf(table, EN, NOW))
    assert "SOCIALIST REPUBLIC OF VIET NAM" in text_of(build_score_pdf(table, EN, NOW))


def test_a_difference_of_nothing_has_no_sign():
    table = score_table(1)
    row = replace(table.rows[0], layers=dict.fromkeys(Layer, ZERO))
    cells = build_score_picture_data(replace(table, rows=(row,)), VI, NOW)["rows"][0]["cells"]

    assert {cell["difference"] for cell in cells} == {""}


def test_a_grade_lower_than_the_total_says_why_on_the_screen_and_on_paper():
    table = score_table(3)
    held = HeldBack("HTXSNV", "III", Decimal("68.4"), Decimal(85))
    table = replace(table, rows=(replace(table.rows[0], held_back=held), *table.rows[1:]))
    why = "vì Phần III đạt 68,4%, cần 85% mỗi phần để được HTXSNV"

    assert (
        why
        in ranking_view.render_table(
            table, 0, (), VI, own_unit_id=None, warnings=(), is_head=False
        ).text
    )
    assert why in unit_result_view.render_unit(table, table.rows[0], 0, (), VI).text
    assert any(why in note for note in build_score_paper_data(table, VI, NOW)["notes"])
