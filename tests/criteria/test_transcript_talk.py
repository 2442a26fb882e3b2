"""The head sends the cluster's own table, checks how it is read, and adopts it."""

import json

import pytest

from bot.files.import_export import import_criteria
from models.criteria.queries import read_table_document
from models.criteria.rules.table import read_table
from models.criteria.tables import CriteriaSet, SetState, Transcription
from tests.criteria.criteria_talk_helpers import sends
from tests.criteria.own_tables import DOCX, ROWS, excel_file, word_file
from tests.criteria.rules.own_rows import UNSIGNED
from tests.databases import CLUSTER, SEEDED_AT
from tests.file_grid_helpers import correct, read_grid
from tests.scoring.sheets.filled_tables import own_document
from tests.scoring.way import PeriodDriver
from tests.stage import EVERYBODY

CONFIRM, ANYWAY = "Đúng, tiếp tục", "Dùng tạm như vậy"


@pytest.fixture
async def head(stage):
    """The head, with the criteria table on screen."""
    phone = await stage.head()
    await phone.seeks("Bảng tiêu chí")
    return phone


def draft(stage):
    """The newest draft's content."""
    drafts = [row for row in stage.rows(CriteriaSet) if row.state is SetState.DRAFT]
    return read_table_document(drafts[-1])


async def paste(head, text):
    await head.send(text.strip().replace(" | ", "\t").replace(" |", "\t"))


def list_kinds(stage):
    return [item.kind for item in read_table(draft(stage)).items if item.kind != "points"]


@pytest.mark.parametrize(
    ("label", "kinds"), [(CONFIRM, ["tiered", "subtract"]), ("Không dùng cách tính nào", [])]
)
@pytest.mark.telegram  # the page shows a grid instead
async def test_a_chat_shows_the_rules_with_the_reading(stage, head, label, kinds):
    await head.send_file("thang-diem.docx", word_file(), mime=DOCX)

    assert "0 lần → 12 điểm" in head.card
    assert "2 lần → 11 điểm" in head.card

    await head.tap(label)

    assert list_kinds(stage) == kinds


async def test_a_csv_file_is_read_as_criteria_also_beside_an_open_sheet(stage, head):
    content = "TT,Nội dung,Điểm\n1,Thu thuế,60\n2,Quyết toán,40\n,Tổng,100".encode("utf-8-sig")
    await head.send_file("bang.csv", content, mime="text/csv")
    await head.tap(CONFIRM)

    assert [item.max for item in read_table(draft(stage)).items] == [60, 40]

    PeriodDriver(stage)
    await head.send("/start")
    await head.send_file("bang.csv", content, mime="application/vnd.oasis.opendocument.spreadsheet")

    assert "2 mục · 100 điểm" in head.card


@pytest.mark.telegram  # the page shows a grid instead
async def test_a_chat_asks_about_each_open_row(stage, head):
    await paste(head, UNSIGNED.replace("Thu thuế | 40", "Thu thuế | 45"))

    assert CONFIRM not in " ".join(head.buttons)

    await head.tap("Đến dòng cần chọn")
    assert "Xây không phép: 4 điểm/vụ" in head.card
    first = head.data("Trừ: cả 3 dòng")
    await head.tap_data(first.rpartition(":")[0])  # as 0.5.0 sent it, for another answer
    assert "không còn hiệu lực" in head.card
    await head.tap_data(first)
    await head.tap_data(first)
    assert "Ghi 100, các phần cộng lại 105" in head.card
    await head.send("105")
    await head.tap(CONFIRM)

    assert (list_kinds(stage), draft(stage)["scale"]["base_max"]) == (["subtract"] * 3, 105)


@pytest.mark.telegram  # the page shows a grid instead
async def test_open_prices_that_are_passed_over_stay_free_and_get_no_tick(stage, head):
    await paste(head, UNSIGNED)
    await head.tap(ANYWAY)

    assert list_kinds(stage) == []
    assert "3 mức điểm chưa rõ cộng hay trừ" in head.card
    assert "✅" not in head.card


async def test_the_head_is_told_of_an_adopted_rule_that_contradicts_its_words(stage, head):
    assert "không đúng như lời" not in head.card
    data = own_document()
    words = {"name_vi": "Dự họp (mỗi lần vắng bị giảm 2 điểm)", "kind": "count"}
    data["sections"][1]["children"][0] |= {**words, "params": {"per_unit": 2}}
    row = stage.do(lambda s: import_criteria(s, CLUSTER, data, SEEDED_AT, adopted=True).content)
    member = await stage.joins("Kho bạc")
    assert "có thể đang tính sai" not in " ".join((member.card, *member.buttons))

    await head.send("/start")
    await head.tap("1 mục có thể đang tính sai")

    assert "không đúng như lời" in head.card
    assert "0 lần → 0 điểm; 1 lần → 2 điểm" in head.card
    assert stage.rows(CriteriaSet, state=SetState.ADOPTED, cluster_id=1)[0].content == row


@pytest.mark.telegram  # the page shows a grid instead
async def test_a_table_is_summarised_and_becomes_a_draft_when_it_is_confirmed(stage, head):
    await head.send_file("thang-diem.docx", word_file(), mime=DOCX)

    assert "Tổng 100 khớp với tệp" in head.card
    assert "3 phần · 8 mục · 100 điểm" in head.card
    assert len(stage.rows(CriteriaSet, cluster_id=1)) == 1

    await head.tap(CONFIRM)

    assert "Đã đọc xong “thang-diem.docx”" in head.card
    assert draft(stage)["source"]["total"] == 100
    assert "II. XÂY DỰNG ĐẢNG, ĐOÀN THỂ: 20 điểm" in head.card
    assert "Tất cả các mục đều mới" in head.card

    await head.send("/start")
    await sends(head, excel_file(), "khoi-cac-so.xlsx")
    await head.tap(CONFIRM)

    assert draft(stage)["title_vi"] == "BẢNG CHẤM ĐIỂM THI ĐUA KHỐI CÁC SỞ NĂM 2026"

    await head.tap("Thông qua bản này")
    await head.tap("Đồng ý, thông qua")

    assert "Đã thông qua bản 3" in head.card


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_the_grid_is_corrected_and_its_sums_follow(stage, head):
    rows = [(*row[:2], "") if row[1].startswith("Nộp báo cáo") else row for row in ROWS]
    rows.insert(11, ("3", "Việc của năm trước", "7"))
    await head.send_file("thang-diem.docx", word_file(rows), mime=DOCX)
    old = head.data(ANYWAY)

    assert "Cộng được 97, tệp ghi 100" in read_grid(head)

    await correct(head, "Nộp báo cáo", points="mười")
    assert "Cộng được 97" in read_grid(head)

    await correct(head, "Nộp báo cáo", points="10")
    await correct(head, "Việc của năm trước", kind="bonus")
    assert "có điểm thưởng" in read_grid(head)

    await head.tap("Bỏ thay đổi vừa rồi")
    assert "Cộng được 107" in read_grid(head)

    await correct(head, "Việc của năm trước", kind="skip")
    await head.tap_data(old)
    assert len(stage.rows(CriteriaSet, cluster_id=1)) == 1, "that button showed another table"

    await head.tap_data("criteria.show:1:2026")
    await head.tap("Xem tiếp tệp đã đọc")
    assert "Tổng 100 khớp với tệp" in read_grid(head)

    await head.tap(CONFIRM)
    assert [part["max"] for part in draft(stage)["sections"]] == [50, 20, 30]


@pytest.mark.telegram  # the page shows a grid instead
async def test_a_chat_names_what_differs_and_offers_it_in_excel(head):
    rows = [row for row in ROWS if not row[1].startswith("Công đoàn")]
    await head.send_file("thang-diem.docx", word_file(rows), mime=DOCX)

    assert "Ghi 20, các dòng dưới cộng lại 10" in head.card
    assert "✅" not in head.card

    await head.tap("Sửa trong Excel")
    await sends(head, head.files[-1][1])

    assert "(II): Các mục bên trong cộng lại được 10 điểm" in head.card


async def test_an_import_that_an_earlier_version_began_is_finished_by_its_buttons(stage, head):
    await head.send_file("lech.docx", word_file(MISCOUNTED[:6]), mime=DOCX)

    def forget_rows(session):
        row = session.get(Transcription, 1)
        row.content = json.dumps(json.loads(row.content)["tables"])

    stage.do(forget_rows)
    await head.tap_data("transcript.say:1:1:1")
    await head.tap_data("transcript.skip:1:2")

    assert [part["max"] for part in draft(stage)["sections"]] == [10, 9]


@pytest.mark.telegram  # the page shows a grid instead
async def test_the_head_types_the_points_that_a_list_of_faults_starts_from(stage, head):
    faults = (("1", "Nộp chậm", "-2"), ("2", "Vắng họp", "-1"), ("3", "Sai mẫu", "-1"))
    await head.send_file("loi.docx", word_file(faults), mime=DOCX)

    assert "Điểm ban đầu, trước khi trừ" in head.card

    await head.send("0")
    await head.send("50")
    await head.tap("Đến dòng cần chọn")
    await head.tap("Một lần: cả 3 dòng")
    await head.tap(CONFIRM)

    assert draft(stage)["scale"]["base_max"] == 50
    assert len(draft(stage)["deductions"]["items"]) == 3


async def test_a_file_without_a_table_is_told_so(head):
    await head.send_file("cong-van.docx", word_file((("", "Kính gửi", ""),)), mime=DOCX)

    assert "Không tìm thấy bảng tiêu chí trong tệp" in head.card


async def test_last_years_file_becomes_the_table_of_the_year_on_screen(stage, head):
    await head.tap("2027")
    await head.send_file("nam-ngoai.docx", word_file(), mime=DOCX)
    await head.tap(CONFIRM)

    assert "Tệp ghi năm 2026; dự thảo này dùng cho năm 2027" in head.card
    assert [(row.year, row.version) for row in stage.rows(CriteriaSet, cluster_id=1)] == [
        (2026, 1),
        (2027, 1),
    ]


async def test_the_year_is_asked_where_neither_file_nor_screen_gives_one(stage, head):
    await head.send("/start")
    await sends(head, excel_file("2020"))

    assert "áp dụng cho năm nào" in head.card
    assert " mục · " in head.card

    await head.tap_data(head.data("Năm 2027").replace("say", "file").rsplit(":", 2)[0])

    assert head.files[-1][0].endswith(".xlsx")

    await head.tap("Năm 2027")
    await head.tap(CONFIRM)

    assert draft(stage)["title_vi"].endswith("NĂM 2027")


@pytest.mark.by_page_too
async def test_a_pasted_table_becomes_a_draft(either_stage):
    head = await either_stage.head()
    await head.seeks("Bảng tiêu chí")
    await head.send("\n".join(map("\t".join, ROWS)))
    await head.tap(CONFIRM)

    assert [section["max"] for section in draft(either_stage)["sections"]] == [50, 20, 30]
    assert "✅" in head.card


MISCOUNTED = [
    row
    for part in "ABCDEFG"
    for row in ((part, "Lĩnh vực", "10"), ("1", "Kế hoạch", "5"), ("2", "Báo cáo", "4"))
]


async def test_the_draft_shows_what_still_differs(stage, head):
    await head.send_file("lech.docx", word_file(MISCOUNTED), mime=DOCX)
    await head.tap(ANYWAY)

    assert [section["max"] for section in draft(stage)["sections"]] == [9] * 7
    assert "⚠️" in head.card
    assert "✅" not in head.card


async def test_only_the_head_confirms_the_reading(stage, head):
    member = await stage.joins("Kho bạc")
    await head.send_file("lech.docx", word_file(MISCOUNTED), mime=DOCX)
    confirm = head.data(ANYWAY)
    await member.tap_data(confirm)

    assert [row.answers for row in stage.rows(Transcription)] == ["[]"]

    await head.tap_data(confirm)
    await head.tap_data(confirm)

    assert (len(stage.rows(CriteriaSet, cluster_id=1)), draft(stage)["scale"]["base_max"]) == (
        2,
        63,
    )


async def test_a_text_without_a_table_is_told_so(stage, head):
    await head.send("Cộng hòa xã hội chủ nghĩa Việt Nam\nĐộc lập - Tự do - Hạnh phúc")

    assert "Không thấy bảng tiêu chí trong nội dung" in head.card
    assert not stage.rows(Transcription)


async def test_the_preview_says_that_a_bonus_counts_on_top(head):
    await head.send_file("thang-diem.docx", word_file(), mime=DOCX)
    await head.tap(CONFIRM)
    assert "cộng ngoài điểm chuẩn" not in head.card

    bonus = [("IV", "ĐIỂM THƯỞNG", "5"), ("1", "Có sáng kiến cấp tỉnh", "5")]
    await head.seeks("Bảng tiêu chí")
    await head.send_file("thuong.docx", word_file([*ROWS, *bonus]), mime=DOCX)
    await head.tap(CONFIRM)

    assert "cộng ngoài điểm chuẩn" in head.card


@pytest.mark.telegram  # the page shows a grid instead
async def test_a_zero_for_a_whole_criterion_is_asked_about_and_stored_as_not_computed(stage, head):
    levels = "Có gửi: 4 điểm; không gửi: 0 điểm cho toàn bộ tiêu chí"
    await paste(
        head,
        f"""
TT | Nội dung | Điểm chuẩn | Cách chấm
I | Chế độ họp, báo cáo | 20 |
1 | Báo cáo sơ kết | 10 |
1.1 | Gửi báo cáo | 4 | {levels}
1.2 | Chất lượng số liệu | 6 |
2 | Dự họp cụm | 10 |
""",
    )

    assert "cho toàn bộ tiêu chí" in head.card
    assert CONFIRM not in " ".join(head.buttons)
    assert stage.rows(CriteriaSet, state=SetState.DRAFT) == []

    await head.tap(ANYWAY)
    item = read_table(draft(stage)).get_item("I.1.1")

    assert [tier.vi for tier in item.tiers] == ["Có gửi", "không gửi: 0 điểm cho toàn bộ tiêu chí"]
    assert "Có 1 dòng ghi cách chấm chưa tự tính được" in head.card
