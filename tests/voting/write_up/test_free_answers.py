"""What the head types in her own words at a write-up is read, or refused at its question."""

import pytest

from models.voting.tables import Motion
from tests.voting.write_up.telling_helpers import SLIPS, UNANIMOUS
from tests.voting.write_up.test_dialogue import TO_READ_BACK, begin, begin_in_zalo

pytestmark = pytest.mark.telegram
TO_RANKING = ("họp xong rồi", "Bảo hiểm", "[UBND tỉnh]")


async def test_a_text_on_votes_answers_the_question_and_begins_no_vote(stage):
    head, _, _ = await begin_in_zalo(stage)

    await head.tell(*TO_RANKING, "Bảng điểm giơ tay, Dự trữ không đồng ý, còn lại nhất trí")
    assert "chỉ nhắn cách biểu quyết" in head.text
    await head.tell(f"[{UNANIMOUS}]")
    await head.tell(
        "Bầu cụm trưởng 2027 bằng phiếu kín: Kho bạc 4... à 5 phiếu, Hải quan 2. Cụm phó: "
        "Ngân hàng, giơ tay nhất trí."
    )
    assert "chưa cần cách bầu" in head.text
    await head.tell("trưởng Kho bạc 5, Hải quan 2; phó Ngân hàng", "biểu quyết bằng phiếu kín")
    await head.tell("nhất trí")
    assert "Bot chưa ghi tin này" in head.text
    await head.tell("giơ tay nhất trí", "chưa")
    assert "Ngân hàng Nhà nước trúng cử. Giơ tay: đồng ý 7/7" in head.text
    await head.tell("biểu quyết bầu cụm phó Hải quan")

    assert "Chưa sửa gì" in head.text
    assert stage.rows(Motion) == []


async def test_a_typed_label_about_votes_still_chooses_its_answer(stage):
    head, _ = await begin(stage, *TO_READ_BACK[:4])

    await head.tell("Phiếu giấy, hoặc mỗi việc một cách")

    assert head.is_offered(SLIPS)
    assert "Khen thưởng" not in head.text
