"""A file's grid in a real browser: each change is sent at once, on a phone and on a PC."""

from io import BytesIO

import pytest
from docx import Document
from playwright.async_api import expect
from pypdf import PdfWriter

from tests.browser import script_errors
from tests.criteria.own_tables import DOCX, ROWS, word_file
from tests.criteria.rules.own_rows import BLOCKS, CAPPED_GROUP, SILENT_GROUP, UNSIGNED
from tests.documents.office_files import make_pdf
from tests.meetings.meetings import HEAD
from tests.page.tour import PC, PHONE, open_tour
from tests.stage import EVERYBODY


@pytest.mark.parametrize("by_page", [EVERYBODY])
@pytest.mark.parametrize("viewport", [PHONE, PC], ids=["phone", "pc"])
async def test_the_sums_follow_each_change(stage, viewport):
    rows = [(*row[:2], "") if row[1].startswith("Nộp báo cáo") else row for row in ROWS]
    rows.insert(11, ("3", "Việc của năm trước", "7"))
    async with open_tour(stage, viewport=viewport, is_mobile=viewport is PHONE) as tour:
        page, errors = tour.page, script_errors(tour.page)
        await tour.open("criteria.show:1:2026", HEAD)
        file = {"name": "bang.docx", "mimeType": DOCX, "buffer": word_file(rows)}
        await page.set_input_files(".attach input", file)
        verdict = page.locator(".verdict")
        await expect(verdict).to_contain_text("Cộng được 97")

        if viewport is PHONE:
            await page.get_by_text("Xem cả bảng").click()
        await page.locator("tr", has_text="năm trước").locator(".kind select").select_option("skip")
        await expect(verdict).to_contain_text("Cộng được 90")
        points = page.locator("tr", has_text="Nộp báo cáo").locator("input")
        await points.fill("10")
        await points.press("Enter")

        await expect(verdict).to_contain_text("Tổng 100 khớp với tệp")
        await expect(points).to_be_in_viewport()
        await expect(verdict).to_be_in_viewport()
        assert await page.evaluate(
            "(x => x.scrollWidth <= x.clientWidth)(document.querySelector('.sections'))"
        )
        rule = page.locator("tr", has_text="trễ hạn").locator(".holds-rule")
        await expect(rule).to_contain_text("0 lần → 12; 2 lần → 11")
        await rule.locator("select").select_option("free")
        await expect(rule).not_to_contain_text("0 lần")
        await rule.locator("select").select_option("levels")
        await rule.locator("input").fill("Tốt = 12; Khá = 7")
        await rule.locator("input").press("Enter")
        await expect(rule).to_contain_text("12 / 7 / 0")
        confirm = page.get_by_role("button", name="Đúng, tiếp tục")
        await page.locator("th select").first.scroll_into_view_if_needed()
        if viewport is PHONE:
            await expect(confirm).not_to_be_in_viewport()
        await confirm.click()
        await expect(page.locator("#card")).to_contain_text("Đã đọc xong")
        assert errors == []


COUNT_ROWS_IN_SIGHT = """() => {
  const top = document.querySelector(".verdict").getBoundingClientRect().bottom;
  const action = document.querySelector(".main-action").getBoundingClientRect().top;
  const bottom = Math.min(action, innerHeight);
  const rows = [...document.querySelectorAll(".file-grid tbody tr")];
  const boxes = rows.map((row) => row.getBoundingClientRect());
  return boxes.filter((box) => box.height && box.top >= top && box.bottom <= bottom).length;
}"""
MEASURE_SPARE_WIDTH = """(select, label) => {
  const copy = select.cloneNode();
  copy.add(new Option(label));
  copy.style.width = "auto";
  select.after(copy);
  const spare = select.offsetWidth - copy.offsetWidth;
  copy.remove();
  return spare;
}"""


def split_table(text):
    return [tuple(map(str.strip, line.split("|"))) for line in text.strip().splitlines()]


def write_word(text):
    rows, document, out = split_table(text), Document(), BytesIO()
    table = document.add_table(0, len(rows[0]))
    for row in rows:
        for cell, words in zip(table.add_row().cells, row, strict=True):
            cell.text = words
    document.save(out)
    return {"name": "bang.docx", "mimeType": DOCX, "buffer": out.getvalue()}


def write_turned_pdf(text):
    rows = split_table(text)
    out, writer = BytesIO(), PdfWriter(clone_from=BytesIO(make_pdf(rows)))
    writer.pages[0].rotate(90)
    writer.write(out)
    return {"name": "bang.pdf", "mimeType": "application/pdf", "buffer": out.getvalue()}


async def send_table(tour, file):
    await tour.open("criteria.show:1:2026", HEAD)
    await tour.attach(file)
    await expect(tour.page.locator(".verdict")).to_be_visible()


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_a_phone_shows_the_open_rows_and_few_taps_put_each_table_right(stage):
    tables = (
        (write_word(UNSIGNED), ["Trừ: cả 3 dòng"]),
        (write_word(SILENT_GROUP), ["Tính tối đa 20"]),
        (write_word(BLOCKS), []),
        (write_turned_pdf(CAPPED_GROUP), []),
    )
    async with open_tour(stage, viewport=PHONE, is_mobile=True) as tour:
        page, errors = tour.page, script_errors(tour.page)
        for file, taps in tables:
            await send_table(tour, file)
            for label in taps:
                await expect(page.locator(".verdict .good")).to_have_count(0)
                await page.get_by_role("button", name="Đến dòng cần chọn").click()
                await expect(page.locator("tr", has_text="Thu thuế")).to_be_hidden()
                remedy = page.get_by_role("button", name=label)
                await expect(remedy).to_be_in_viewport(ratio=1)
                await remedy.click()
            await expect(page.locator(".verdict")).to_contain_text("Tổng 100 khớp với tệp")
            await expect(page.locator(".main-action .primary")).to_have_text("Đúng, tiếp tục")
        assert errors == []


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_a_pc_shows_twelve_rows_and_gives_the_wording_half_the_width(stage):
    async with open_tour(stage, viewport=PC, is_mobile=False) as tour:
        page = tour.page
        await send_table(tour, {"name": "bang.docx", "mimeType": DOCX, "buffer": word_file()})
        name = await page.locator(".holds-name").first.bounding_box()
        table = await page.locator(".sections").bounding_box()

        assert await page.evaluate(COUNT_ROWS_IN_SIGHT) >= 12
        assert 2 * name["width"] >= table["width"]
        await page.click("#grid-menus summary")
        kind = page.locator(".kind select").first
        assert await kind.evaluate(MEASURE_SPARE_WIDTH, "Điểm thưởng") >= 0


@pytest.mark.parametrize("by_page", [EVERYBODY])
@pytest.mark.parametrize("viewport", [PHONE, PC], ids=["phone", "pc"])
async def test_a_table_whose_total_matches_has_menus_only_on_request(stage, viewport, tmp_path):
    async with open_tour(stage, viewport=viewport, is_mobile=viewport is PHONE) as tour:
        page = tour.page
        await send_table(tour, {"name": "bang.docx", "mimeType": DOCX, "buffer": word_file()})
        await page.screenshot(path=tmp_path / "plain.png")
        await expect(page.locator(".sections select:visible")).to_have_count(0)

        await page.get_by_text("Sửa cách đọc dòng, cột").click()

        await page.screenshot(path=tmp_path / "menus.png")
        await expect(page.locator("th select").first).to_be_visible()
        await expect(page.locator(".kind select").first).to_be_visible()


REMEDIES = """
TT | Nội dung | Điểm chuẩn | Cách chấm
I | Nghiệp vụ | tối đa 40 |
1 | Thu thuế | 20 | Trừ 2 điểm/vụ, tái phạm gấp đôi
2 | Quyết toán | 20 | Sai sót: 1 điểm/lần
3 | Điểm thưởng | |
- | Sáng kiến | 1 điểm/sáng kiến |
II | Kỷ cương | 30 |
1 | Báo cáo | 15 | Thấp hơn 5% trừ 2 điểm
2 | Giao ban | 15 | Mỗi lần vắng trừ 1 điểm
III | Đoàn thể | 30 |
1 | Thi hát | 20 | Không dự thì không được điểm
2 | Thi kéo co | 20 |
IV | Điểm trừ | |
1 | Bị phê bình | 2 điểm/lần |
 | Tổng cộng | 100 |
 | Tổng điểm trừ của mục II không quá 5 điểm | |
 | Tổng điểm thưởng không quá 4 điểm | |
 | Tổng điểm kể cả thưởng không vượt quá 100 điểm | |
 | Đơn vị có khiếu kiện bị hạ một bậc | |
"""
PRESSES = (
    "Cộng điểm thưởng riêng",
    "Bỏ qua ý này",
    "Trừ",
    "Có, trừ theo tỷ lệ, tính cả phần lẻ",
    "Tính tối đa 30",
    "Mục II: trừ tối đa 5",
    "Phần điểm thưởng: tối đa 4",
    "Kể cả thưởng, không vượt tổng điểm",
)


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_each_kind_of_remedy_settles_its_row(stage):
    async with open_tour(stage, viewport=PC, is_mobile=False) as tour:
        page, errors = tour.page, script_errors(tour.page)
        await send_table(tour, write_word(REMEDIES))
        questions = page.locator(".question")
        for done, label in enumerate(PRESSES):
            await expect(questions).to_have_count(len(PRESSES) - done)
            await questions.first.get_by_role("button", name=label, exact=True).click()

        await expect(page.locator(".verdict")).to_contain_text("Có 1 ghi chú")
        assert errors == []
