"""What a message leaves unexplained is asked about. The phrases are model-written."""

import pytest

from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.item_names import list_rival_items
from models.criteria.rules.sentence_answers.answers import read_worded_answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.scoring.rules.clauses import split_off_rejection
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.intents.commands_helpers import route_of
from tests.scoring.appraising.appraisal_helpers import closed, rows, to_item
from tests.scoring.sheets.sheet_helpers import at_item, entries, sheet_of

TABLE = """
TT | Nội dung tiêu chí | Điểm chuẩn | Cách chấm điểm
I | Chuyên môn | 32 |
1 | Công suất giường bệnh | 10 | Đạt 100% kế hoạch được 10 điểm; cứ thiếu 1% trừ 0.2 điểm
2 | Tiêm chủng đầy đủ cho trẻ | 10 | Đạt 100% kế hoạch được 10 điểm; cứ thiếu 1% trừ 1 điểm
3 | An toàn thực phẩm | 6 | Mỗi vụ ngộ độc thực phẩm trừ 2 điểm
4 | Chất lượng bệnh viện | 6 | Tốt: 6 điểm; Khá: 4 điểm; Trung bình: 2 điểm
II | Quản lý | 21 |
1 | Triển khai bệnh án điện tử | 5 | Có: 5 điểm; Không: 0 điểm
2 | Quản lý tài chính | 5 |
3 | Chế độ báo cáo | 6 | Mỗi báo cáo chậm trừ 0.5 điểm
4 | Quản lý dân số | 5 |
"""


@pytest.fixture(scope="module")
def document():
    return write_document(*find_criteria_tables(make_rows(TABLE)))[0] | {"year": 2026}


@pytest.fixture
def clinic(stage, document):
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, document, now), now))
    return stage


@pytest.mark.parametrize(
    ("text", "rivals"),
    [
        ("tiêm được 1470 cháu", ["I.2"]),
        ("bao cao cham 4 lan", ["II.3"]),
        ("báo cáo đồng chí, được 95%", []),
        ("tiêm nhiều nên giường đạt 95%", []),
        ("kế hoạch 100 làm được 95", []),
        ("được giao 200, đã tiêm chủng 170", ["I.2"]),
        ("95% theo tài chính", []),
    ],
)
def test_the_words_of_another_item_are_noticed(document, text, rivals):
    items = read_table(document).items

    assert [item.code for item in list_rival_items(text, items[0], items)] == rivals


@pytest.mark.parametrize(
    ("text", "rest"),
    [
        ("sai roi, chua co ma", "chua co ma"),
        ("Sao lại 2,5 điểm? 4,5 chứ", "4,5 chứ"),
        ("không có vụ nào, cháu ạ", ""),
        ("sai 2 lần, chậm 1", ""),
    ],
)
def test_a_rejection_is_told_from_an_answer(text, rest):
    assert split_off_rejection(text) == rest


@pytest.mark.parametrize(
    ("code", "text", "figures"),
    [
        ("II.2", "có 3 buổi tuyên truyền", None),
        ("II.2", "được 3 cháu ạ", "3"),
        ("II.2", "4, văn nghệ 3 điểm", None),
        ("II.2", "có 4 buổi, xin 3 điểm", "3"),
        ("II.2", "không bị trừ điểm", None),
        ("II.2", "không có sai phạm", None),
        ("II.2", "không được điểm nào", "0"),
        ("I.3", "ấy, không có ngộ độc", "0"),
        ("I.3", "không mở được tệp", None),
        ("I.1", "thiếu 5%", "95%"),
        ("I.1", "trừ nửa điểm", "9,5pts"),
        ("I.3", "2 tram", "2"),
        ("I.3", "có 1 vụ, QĐ 1520 ngày 15/8", "1"),
        ("II.1", "chưa có bệnh án nào", "2"),
    ],
)
def test_only_what_is_said_of_the_result_is_read(document, code, text, figures):
    reading = read_worded_answer(read_table(document).get_item(code), text)

    assert (reading and reading.figures) == figures


async def test_a_proposal_accounts_for_the_whole_message(clinic):
    phone = await at_item(clinic, 1)
    sheet_id = sheet_of(phone)
    for *texts, expected in (
        ("benh an dien tu chua trien khai duoc", "Tính ra: 0 điểm"),
        ("II.1 có", "sai roi, chua co ma", "Tính ra: 0 điểm"),
        ("II.1 có", "II.1 khong", "Tính ra: 0 điểm"),
        ("II.1 có", "sai rồi, xem lại đi", "tài chính trừ nửa điểm", "Ghi 4,5 điểm"),
        ("nam nay ko co vu ngo doc nao", "Tính ra: 6 điểm"),
        ("tháng 6 có 1 vụ ngộ độc ở đám cưới, 12 người mắc", "nêu mấy con số"),
        ("I.3 có 3 vụ", "sao lại 3, có một vụ thôi", "Tính ra: 4 điểm"),
        ("I.1 92%", "tiêm chủng tính điểm thế nào nhỉ", "I.2 Tiêm chủng"),
        ("I.1 92%", "tiêm được 1470 cháu trên kế hoạch 1500 cháu", "của mục nào"),
        ("I.1 98%", "không phải, 98% là của tiêm chủng, còn giường bệnh 92%", "8/10 · 98%"),
        ("phần II đạt hết, riêng báo cáo chậm 2 lần và dân số được 4", "Phần II: 19/21"),
        ("giường bệnh 92%, tiêm 98%", "8/10 · 98%"),
        ("giường bệnh 92%, căng tin 3 điểm", "“căng tin 3 điểm”"),
        ("tai chinh 5, duoc 3", "“duoc 3”"),
        ("giường bệnh 92%, dân số tốt", "“dân số tốt”"),
        ("có 1 vụ ngộ độc, tiêm 98%", "8/10 · 98%"),
        ("giường bệnh đủ điểm", "Ghi 10 điểm"),
        ("benh an dien tu chua trien khai duoc em a", "Tính ra: 0 điểm"),
        ("II.2 đạt", "Ghi 5 điểm"),
        ("phần II đạt tối đa hết", "Chưa ghi gì"),
        ("I.3 có 2 vụ, I.1 92%", "sai rồi em, chỉ có 1 vụ ngộ độc thôi", "8,4/10 · 92%"),
        ("báo cáo chậm thì tính điểm thế nào", "thế thì bên chị có 3 cái", "Tính ra: 4,5 điểm"),
        ("tiêm chủng 98% thì được mấy điểm?", "vậy ghi mục đó cho chị", "Ghi 98%"),
        ("sang phần hai", "số 3 trừ 1 điểm", "Ghi 5 điểm"),
        ("bệnh án có rồi, dân số thì không có giải", "“dân số thì không có giải”"),
    ):
        await phone.tap_data(f"sheet.part:{sheet_id}:0")
        for text in texts:
            await phone.send(text)

        assert expected in phone.card, texts
    assert not entries(clinic, phone)

    await phone.send("II.2=4,5 II.4=3, I.1=95%")

    assert sorted(entries(clinic, phone)) == ["I.1", "II.2", "II.4"]


async def test_a_cut_goes_to_its_own_item_and_unit_and_a_rejected_one_is_gone(clinic):
    head, way = await closed(clinic, {})
    await to_item(head, "I.3")
    await head.send("báo cáo chậm 4 lần chứ không phải 2, theo sổ văn thư của cụm")
    assert head.buttons[0] == "✅ Lưu mục II.3: 4"

    await head.send("không, tôi nói mục tài chính cơ mà")
    await head.send("II.4 còn 4 vì thiếu sổ")
    await head.send("không phải, II.2 còn 4 vì thiếu sổ")
    await head.tap("✅ Lưu mục")
    await head.send("mục quản lý cho 3 vì thiếu sổ")
    assert "II.2, II.4" in head.card
    assert [*rows(clinic, way)] == ["II.2"]

    await head.send("Kho bạc chất lượng bệnh viện hạ xuống loại khá theo kết quả phúc tra của Sở")
    assert head.data("Lưu mục I.4: 4").startswith(f"appraisal.save:{way.sheet_of('Kho bạc')}:")

    await head.tap("✅ Lưu mục")
    await head.send("các mục còn lại của Hải quan tôi nhất trí")
    assert route_of(clinic, head) == f"appraisal.whole:{way.sheet_of('Hải quan')}"


@pytest.mark.parametrize(
    ("text", "level"),
    [
        ("đã bảo là bằng năm trước mà", "2"),
        ("vẫn như năm ngoái, không tăng", "2"),
        ("không bằng năm trước", None),
    ],
)
def test_a_level_may_compare_with_last_year(text, level):
    row = "5 | Thu nhập | 5 | Tăng so với năm trước: 5 điểm; bằng năm trước: 3 điểm; giảm: 0 điểm"
    tables = find_criteria_tables(make_rows(TABLE.replace("| 21 |", "| 26 |") + row))
    item = read_table(write_document(*tables)[0] | {"year": 2026}).get_item("II.5")
    reading = read_worded_answer(item, text)

    assert (reading and reading.figures) == level


async def test_neither_an_address_nor_an_order_becomes_a_reason(stage):
    head, way = await closed(stage)
    await head.send("ben hai quan tru 1 diem muc I.1.1 do thieu chung tu")
    await head.send("lưu lại, các mục khác giữ nguyên")
    await head.tap("Đúng, lưu lại")

    assert rows(stage, way)["I.1.1"].reason == "thieu chung tu"
    assert "I.1.2" in rows(stage, way)


async def test_faults_that_are_counted_at_a_level_go_to_their_own_item(clinic):
    head, _ = await closed(clinic, {})
    await to_item(head, "I.4")
    await head.send("sở này nộp chậm 2 báo cáo mà không tự trừ")

    assert "✅ Lưu mục II.3: 5" in head.buttons
