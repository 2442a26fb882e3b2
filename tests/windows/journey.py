"""From an empty folder to a counted secret vote, and from its backup to a second installation.

It drives only the command and the page. It needs neither pytest nor anything that Windows lacks.
"""

import json
import re
from contextlib import AsyncExitStack

from pypdfium2 import PdfDocument

from bot.timing.clock import read_system_clock
from models.shared.dates import get_local_date
from tests.criteria.own_tables import word_file
from tests.windows.installation import Installation, find_free_port, wait_until
from tests.windows.user import User

CLUSTER, CODE = "Cụm thi đua số 7", "cum-thi-dua-so-7"
QUESTION = "Họp tổng kết ở đâu?"
RECORD = "Nhật ký.json"
VOTERS = (
    ("Sở Nội vụ", "Nguyễn Văn An", "Bỉm Sơn"),
    ("Sở Tư pháp", "Trần Thị Bình", "Sầm Sơn"),
    ("Sở Tài chính", "Lê Quang Chính", "Sầm Sơn"),
    ("Sở Y tế", "Phạm Thu Dung", "Sầm Sơn"),
    ("Sở Xây dựng", "Hoàng Minh Đức", "Sầm Sơn"),
)
"""Unit, representative and choice; the first is the head. Fewer ballots would show no tally."""


async def run_journey(program, folder):
    """Take the `thidua` at the path `program` through all steps, in subfolders of `folder`."""
    port = find_free_port()
    first = Installation(program, folder / CLUSTER, port)
    second = Installation(program, folder / "Máy chủ mới", port)
    backup = folder / "Bản sao lưu.tar"
    year = get_local_date(read_system_clock()).year
    async with AsyncExitStack() as stack:
        admin, *members = [User(port) for _ in range(1 + len(VOTERS))]
        for user in (admin, *members):
            stack.push_async_callback(user.client.aclose)
        head = members[0]

        with first.serve():
            assert str(first.folder / "data" / "thidua.db") in first.read_log()
            first.drop_connections()
            assert str(port) in first.run("run", status=1), "a second start must be refused"
            codes = await set_up_cluster(admin, first.read_log())
            for member, code, (_, name, _) in zip(members, codes, VOTERS, strict=True):
                await join(member, code, name)
            await hold_secret_vote(members, first)
            await check_result(head)
            minutes = await read_minutes(head, "Lập biên bản")
            assert f"{CLUSTER} quyết định chọn: Sầm Sơn" in minutes, minutes
            record = export_record(first, year)
            assert QUESTION in str(record)
            first.run("backup", backup)

        assert backup.name in first.run("backup", backup, "--verify")
        second.run("restore", backup)
        with second.serve():
            await check_result(head)
            assert await read_minutes(head, "PDF") == minutes
            assert export_record(second, year) == record
        assert second.run("record", "verify", RECORD).startswith("ĐẠT")


async def set_up_cluster(admin, log):
    """Follow the printed link to the invitations; return their codes."""
    link = re.search(r"http\S+#\w+", log)[0]
    await admin.open(link)
    await admin.tap("Đăng nhập", link=link)
    choices = admin.tree.xpath("//input[@name='line.next']/@value")
    start = next(choice for choice in choices if choice.endswith("-start"))
    units = "\n".join(unit for unit, _, _ in VOTERS)
    await admin.tap("Tiếp tục", name=CLUSTER, units=units, next=start)
    await admin.tap("Tạo cụm", head="0")
    year = admin.tree.find_class("figure")[0].text_content().split()[-1]
    await admin.tap("Tiếp theo")
    await admin.tap("Đọc tệp", file=("Bảng điểm.docx", word_file(year=year)))
    assert "Hồ sơ đúng hạn" in admin.text, admin.text
    await admin.tap("Đúng, tiếp tục")
    await admin.tap("Dùng bảng này")
    await admin.tap("Mời các đại diện")
    return admin.tree.xpath("string(//input[@name='line.codes']/@value)").split()


async def join(member, code, name):
    await member.open("/")
    await member.press(member.main_button, {"code": code})
    await member.tap("Đúng")
    await member.say(name)


async def hold_secret_vote(members, installation):
    head = members[0]
    await head.go_home()
    await head.tap("Hội nghị, bình xét")
    await head.tap("Biểu quyết nhanh")
    await head.say(f"{QUESTION}\nSầm Sơn\nBỉm Sơn")
    await head.tap("phiếu kín")
    assert list(installation.state.rglob("*.key"))
    assert not list(installation.folder.rglob("*.key"))
    for member, (unit, _, choice) in zip(members, VOTERS, strict=True):
        await member.wait_at_home_for("Bỏ phiếu")
        await member.press(member.main_button)
        for label in (choice, f"Xác nhận: {choice}"):
            await member.tap(label)
        assert f"Đã ghi nhận phiếu của {unit}" in member.text, member.text
    await head.go_home()
    await head.tap("Kiểm phiếu")
    wait_until(lambda: not list(installation.state.rglob("*.key")), "the key is destroyed")


async def open_results(head, label):
    await head.go_home()
    for button_label in (
        "Hội nghị, bình xét",
        "Biểu quyết, kết quả",
        "Biểu quyết nhanh",
        "Kết quả",
        label,
    ):
        await head.tap(button_label)


async def check_result(head):
    await open_results(head, QUESTION)
    assert "Sầm Sơn 4 · 80% Bỉm Sơn 1 · 20%" in head.text, head.text


async def read_minutes(head, label):
    """Fetch the count minutes as a PDF by this button, and return their words."""
    await open_results(head, "Biên bản kiểm phiếu")
    await head.tap(label)
    [link] = [link for link in head.files if link.get("href").endswith(".pdf")]
    with PdfDocument(await head.download(link)) as pages:
        return " ".join(" ".join(page.get_textpage().get_text_bounded() for page in pages).split())


def export_record(installation, year):
    """Write the year's record into the installation's folder, and return its entries."""
    installation.run("record", "export", CODE, year, "--output", RECORD)
    return json.loads((installation.folder / RECORD).read_bytes())["entries"]
