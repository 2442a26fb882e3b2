"""What the head types in her own words at a write-up is read, or refused at its question."""

import re

import pytest

from models.voting.tables import Motion, OpenVote
from tests.voting.write_up.invented.checks import read_minutes
from tests.voting.write_up.telling_helpers import (
    READ_BACK,
    RECORD,
    SLIPS,
    UNANIMOUS,
    find_sent_draft,
)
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
    assert "Ngân hàng Nhà nước trúng cử. Giơ tay: đồng ý 7/8" in head.text
    await head.tell("biểu quyết bầu cụm phó Hải quan")

    assert "Chưa sửa gì" in head.text
    assert stage.rows(Motion) == []


async def test_a_bracketed_reason_and_the_slips_of_one_office_are_taken(stage):
    head, _, past = await begin_in_zalo(stage)

    await head.tell("họp xong rồi", "Vắng Bảo hiểm (đi công tác)", "[UBND tỉnh]", f"[{UNANIMOUS}]")
    await head.tell("Cụm trưởng bỏ phiếu kín: Kho bạc 5, Hải quan 2; Cụm phó: Ngân hàng, 7 phiếu")
    assert ("Bầu thế nào?" in head.text, "Kho bạc" in head.text) == (True, False)
    await head.tell(f"[{SLIPS}]", "chưa", "GHI")

    draft = find_sent_draft(past)
    assert draft.excused == {past.units[7]: "đi công tác"}
    rivals = {f"u{past.units[2]}": 5, f"u{past.units[4]}": 2}
    assert draft.slips == {"head": rivals, "deputy": {"yes": 7}}


async def test_a_typed_label_about_votes_still_chooses_its_answer(stage):
    head, _ = await begin(stage, *TO_READ_BACK[:4])

    await head.tell("Phiếu giấy, hoặc mỗi việc một cách")

    assert head.is_offered(SLIPS)
    assert "Khen thưởng" not in head.text


async def test_a_change_of_points_shows_the_old_ones_and_its_refusal_what_is_missing(stage):
    head, _ = await begin(stage, *TO_READ_BACK[:4])

    await head.tell("Dự trữ mục I.1.3 sửa 1 2 vì nộp chậm")
    old = re.search(r"mục I.1.3 được (\S+) điểm. .* mục I.1.3 còn …", head.device.text)[1]
    await head.tell("Dự trữ trừ 1 điểm")
    assert "số hoặc tên một mục" in head.device.text
    await head.tell("trừ 1 điểm mục I.1.3")
    assert "nhắn tên đơn vị, mục" in head.device.text
    await head.tell("Dự trữ mục I.1.3 còn 2 vì nộp chậm")

    assert f"I.1.3: {old} → 2 điểm (nộp chậm)" in head.text


async def test_a_told_cut_is_taken_and_only_a_missing_item_is_asked(stage):
    head, _ = await begin(stage, *TO_READ_BACK[:4], "Dự trữ bị trừ 1 điểm mục I.1.1 vì nộp chậm")
    assert "I.1.1: 94 → 93 điểm (nộp chậm)" in head.text

    await head.tell("Hải quan bị trừ 2 điểm vì nộp chậm")
    assert "Ở mục nào?" in head.text
    await head.tell("mục 999")
    assert "Ở mục nào?" in head.text
    await head.tell("I.1.1")
    assert "I.1.1: 97 → 95 điểm (nộp chậm)" in head.text
    await head.tell("Kho bạc bị trừ 1 điểm vì nộp chậm", "[Không sửa điểm này]")

    assert head.text.count("nộp chậm") == 2


async def test_her_words_for_an_absence_are_read_back_and_printed(stage):
    absence = "Bảo hiểm vắng do đi công tác"
    head, past = await begin(stage, *TO_READ_BACK[:2], absence, *TO_READ_BACK[3:])
    assert "(có lý do: đi công tác)" in head.text

    await head.tell(f"[{RECORD}]")
    past.confirm()

    assert "(có lý do: đi công tác)" in read_minutes(past)[0]


async def test_an_hour_or_a_chair_is_not_stored_as_part_of_the_venue(stage):
    head, _ = await begin(stage, "họp xong rồi")

    for text in ("Họp lúc 8h30 tại hội trường. Kho bạc vắng.", "Hội trường A, đ/c Hải chủ trì"):
        await head.tell(text)
        assert "chỉ nhắn địa điểm" in head.device.text
    await head.tell("Hội trường tầng 3, 8h30")
    assert "có phải địa điểm họp không" in head.text
    await head.tell("Phòng họp 2, Sở Tài chính")

    assert "Đơn vị nào vắng" in head.text


async def test_a_correction_in_a_sentence_says_that_nothing_is_changed_and_how_to(stage):
    head, _ = await begin(stage, *TO_READ_BACK, f"[{RECORD}]")

    await head.tell("Tôi ghi nhầm cuộc họp hôm qua: cụm phó là Hải quan chứ không phải Ngân hàng")
    assert "bot chưa sửa gì" in head.text
    assert READ_BACK in head.text
    await head.tell("giờ bắt đầu là 7h00")
    assert "Muốn sửa “Giờ bắt đầu”, đồng chí nhắn số 1" in head.device.text
    await head.tell("1 7h00")

    assert "07:00" in head.text
    assert "bot chưa sửa gì" not in head.text


async def test_a_sentence_opens_the_write_up_and_words_around_an_answer_are_not_stored(stage):
    head, past = await begin(stage)
    past.forget_signer()

    await head.tell("Sáng nay cụm đã họp tổng kết rồi, tôi muốn nhập lại kết quả cuộc họp")
    await head.tell("tại phòng họp số 2", "đ/c Lê Quang Hải, Giám đốc, chủ trì")
    await head.tell(*TO_READ_BACK[2:5], "trưởng Kho bạc 3, Hải quan 3; phó Ngân hàng", f"[{SLIPS}]")
    await head.tell("[Phiếu trắng]", "vòng 2 Kho bạc 5, Hải quan 2")
    assert "Bot chưa ghi tin này" in head.device.text  # she has not said that it was held
    await head.tell("[vòng 2]", "vòng 2 Kho bạc 5, Hải quan 2")
    await head.tell(f"[{UNANIMOUS}]", "chưa", f"[{RECORD}]")

    draft = find_sent_draft(past)
    assert (draft.place, draft.chair) == ("phòng họp số 2", "Lê Quang Hải, Giám đốc")
    assert [sorted(slips.values()) for slips in draft.slips.values()] == [[1, 3, 3], [2, 5]]


async def test_an_answer_changes_no_vote_of_hers_that_is_still_open(stage):
    head, _, past = await begin_in_zalo(stage)
    await head.tell("/bieuquyet Góp quỹ cụm 2 triệu?", "[Việc khác]", "MỞ")
    await past.wait()
    await head.tell("[Đồng ý]")
    cast = [vote.model_dump() for vote in stage.rows(OpenVote)]
    assert len(cast) == 1

    await head.tell("menu", *TO_RANKING, "nhầm, không đồng ý")

    assert "Bot chưa ghi tin này" in head.text
    assert [vote.model_dump() for vote in stage.rows(OpenVote)] == cast
