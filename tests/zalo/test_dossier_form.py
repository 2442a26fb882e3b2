"""For what the dossier lacks, Zalo leads to the form on the page, and else asks for each detail."""

import re

import pytest

from models.dossier.tables import Dossier
from tests.documents.years import close_conference
from tests.page.visitor import Visitor, served
from tests.zalo.platforms import PAGE
from tests.zalo.zalo_chat_helpers import join_without_page, notified, start

LOCAL = "http://127.0.0.1:8080"
FORM = "Còn thiếu 10 thông tin. Đồng chí điền một lần trên máy tính"


async def open_dossier(stage, head):
    await notified(stage)
    await head.send("MENU")
    return await head.send("A")


async def test_the_dossier_takes_three_messages_and_one_form(stage):
    await close_conference(stage)
    (head,) = await join_without_page(stage, "Cục Thuế")
    stage.app.dispatcher.local_page = LOCAL

    dossier = await open_dossier(stage, head)
    assert FORM in dossier
    assert dossier.index(LOCAL) < dossier.index("Trả lời từng câu tại đây")
    code = re.search(r"\b\w{4,5}-\w{4,5}\b", await head.send("đăng nhập"))[0]

    async with served(stage) as url:
        computer = Visitor(stage, url)
        await computer.enter(code)
        await computer.tap("Hồ sơ đề nghị khen thưởng năm 2026")
        await computer.tap("Điền 10 thông tin")
        await computer.fill_in(causes="Kiêm nhiệm", tasks="Đôn đốc")
        await computer.tap("Tải hồ sơ để trình ký")
        await stage.later(seconds=5)
        await computer.tap("Ghi nhận đã gửi hôm nay")

    assert len(stage.rows(Dossier)) == 1


async def test_a_page_that_others_reach_is_linked(stage):
    year = await close_conference(stage)
    head = await (await start(stage)).accept_invitation(stage.code_for("Cục Thuế"), "head")

    dossier = await open_dossier(stage, head)

    assert FORM in dossier
    assert f"{PAGE}/s/dossier.show:{year.key}" in dossier


@pytest.mark.parametrize(
    ("page", "label"), [(LOCAL, "Trả lời từng câu"), ("", "Điền 10 thông tin")]
)
async def test_the_questions_stay_and_come_first_without_any_page(stage, page, label):
    await close_conference(stage)
    (head,) = await join_without_page(stage, "Cục Thuế")
    stage.app.dispatcher.local_page = page

    assert (FORM in await open_dossier(stage, head)) == bool(page)
    assert "Địa danh" in await head.choose(label)
    await head.send("Sầm Sơn")

    assert "Số tờ trình" in head.last
