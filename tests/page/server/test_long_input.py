"""The page takes long input whole or refuses it with a sentence; it never cuts."""

import pytest

from bot.page.forms import MAX_FIELDS, MAX_TEXT
from tests.page.visitor import Visitor, served


@pytest.fixture
async def head(stage):
    """The head, asked to paste the text of a new draft."""
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Cục Thuế")
        for label in (
            "Thêm",
            "Thông báo, hoạt động",
            "Góp ý dự thảo",
            "Soạn dự thảo mới",
            "Quy chế hoạt động",
        ):
            await visitor.tap(label)
        yield visitor


async def test_a_pasted_regulation_of_many_pages_keeps_all_its_articles(head):
    body = "Các đơn vị thành viên gửi báo cáo đúng hạn. " * 55
    assert not head.tree.xpath("//*[@maxlength]")

    await head.say("\n".join(f"Điều {number}. Báo cáo\n{body}" for number in range(1, 31)))

    assert "Điều 30. Báo cáo" in head.card


async def test_a_text_beyond_the_limit_is_refused_and_stays_in_the_field(head):
    question, text = head.card, "ữ" * (MAX_TEXT + 1)

    await head.say(text)

    assert str(MAX_TEXT) in head.toast
    assert (head.card, head.field) == (question, text)


@pytest.mark.parametrize(("count", "status"), [(1_200, 200), (MAX_FIELDS + 1, 400)])
async def test_only_a_form_beyond_any_table_is_refused_for_its_fields(head, count, status):
    fields = {f"line.{number}": "1" for number in range(count)}

    answer = await head.wire.post("/gui", data=fields, files={"file": ("", b"")})

    assert answer.status_code == status
    assert ("Chưa lưu được" in answer.text) is (status == 400)
