"""Around a vote, no typed word is dropped unsaid or taken for something else."""

import pytest

from models.voting.rules.motion import VotingForm
from models.voting.rules.quick_vote import add_alternatives
from models.voting.tables import Motion, OpenVote
from tests.voting.deciding.deciding_helpers import (
    RemoteReview,
    open_table_vote,
    open_table_vote_in_zalo,
)
from tests.voting.room import SparseSitting

NO_VOTE = "không được tính là phiếu"
OBJECTING = "tôi đồng ý nhưng đề nghị xem lại điểm mục I.1.1 của Hải quan"
ORDER = "cho cả cụm biểu quyết thông qua bảng điểm, hạn 17h thứ sáu"
OTHER_VOTE = "Hủy biểu quyết về đi tham quan Đà Lạt"


async def test_an_opinion_that_leads_to_the_ballot_is_told_that_it_has_cast_nothing(stage):
    voter = await stage.joins("Kho bạc")
    await open_table_vote(stage)
    await voter.send("/start")

    await voter.send("xin lỗi giờ mới đọc, Kho bạc đồng ý nhé")
    assert NO_VOTE in voter.card
    assert "Đồng ý" in voter.buttons
    assert stage.rows(OpenVote) == []

    await voter.send("/start")
    await voter.send("tôi muốn bỏ phiếu")
    assert NO_VOTE not in voter.card


async def test_an_agreement_beside_an_objection_is_not_lost_in_it(stage):
    voter = await stage.joins("Kho bạc")
    await open_table_vote(stage)

    await voter.send(OBJECTING)
    assert NO_VOTE in voter.card
    assert "Ý kiến của đồng chí là gì?" in voter.card

    await voter.send("đồng ý")
    assert "Xác nhận: Đồng ý" in voter.buttons
    assert stage.rows(OpenVote) == []


async def test_in_zalo_an_agreement_beside_an_objection_gets_the_codes(stage):
    _, member, _ = await open_table_vote_in_zalo(stage)

    reply = await member.send(OBJECTING)

    assert "Chưa tính là phiếu" in reply
    assert "P1. Đồng ý" in reply
    assert stage.rows(OpenVote) == []


async def test_the_ordered_deadline_outlasts_texts_at_the_list(stage):
    head = await stage.head()
    RemoteReview(stage)
    await head.send(ORDER)

    await head.send("cái đầu tiên")
    assert "Chưa chọn việc nào" in head.card

    await head.send("thông qua bảng điểm thi đua")
    assert "Hạn 17:00 thứ Sáu 13/11" in head.card

    await head.send("hạn 15h thứ năm cơ mà")
    assert "Hạn 15:00 thứ Năm 12/11" in head.card
    assert stage.rows(Motion) == []


async def open_votes(stage, *titles):
    head = await stage.head()
    sitting = SparseSitting(stage)
    for title in titles:
        sitting.add(form=VotingForm.OPEN, title=title)
    sitting.open()
    await stage.later(minutes=2)
    await head.send("/start")
    return head


async def test_a_yes_takes_the_only_vote_that_was_offered(stage):
    head = await open_votes(stage, "Tổ chức hội thao cụm")
    await head.send(OTHER_VOTE)
    await head.tap("Tổ chức hội thao cụm")
    pressed = head.card
    await head.send("/start")
    await head.send(OTHER_VOTE)

    await head.send("đúng rồi")

    assert head.card == pressed


async def test_a_yes_to_several_votes_asks_which(stage):
    head = await open_votes(stage, "Tổ chức hội thao cụm", "Góp quỹ")
    await head.send(OTHER_VOTE)

    await head.send("đúng rồi")

    assert head.buttons[:2] == ["Tổ chức hội thao cụm", "Góp quỹ"]


@pytest.mark.by_page_too
async def test_the_question_which_vote_outlasts_another_units_ballot(stage):
    voter = await stage.joins("Kho bạc")
    head = await open_votes(stage, "Tổ chức hội thao cụm", "Góp quỹ")
    await head.send("hủy biểu quyết")

    await voter.tap_data("ballot.show:1")
    await voter.tap("Đồng ý")
    await stage.later(minutes=2)

    assert len(stage.rows(OpenVote)) == 1
    assert "cuộc biểu quyết nào?" in head.card
    assert head.buttons[:2] == ["Tổ chức hội thao cụm", "Góp quỹ"]


async def test_in_zalo_a_yes_takes_the_only_vote_that_was_offered(stage):
    head, _, _ = await open_table_vote_in_zalo(stage)
    await head.send("gia hạn biểu quyết tham quan thêm 10 phút")

    assert "Giờ kết thúc mới" in await head.send("đúng rồi")


@pytest.mark.parametrize("text", ["remind the ones that havnt voted", "nhắc mấy ông chưa bỏ phiếu"])
async def test_the_words_for_missing_voters_name_no_vote(stage, text):
    head = await open_votes(stage, "Tổ chức hội thao cụm")

    await head.send(text)

    assert head.buttons[0].startswith("Gửi lời nhắc")


def test_the_word_that_asks_is_no_option():
    question = "Liên hoan ở đâu, nhà khách tỉnh, quán Sen hay không liên hoan?"

    assert add_alternatives(question).splitlines()[1:] == [
        "Nhà khách tỉnh",
        "Quán Sen",
        "Không liên hoan",
    ]


async def test_no_remark_becomes_an_option(stage):
    head = await stage.head()
    await head.send(
        "hỏi nhanh mọi người: họp xong liên hoan ở đâu, nhà khách tỉnh, quán Sen hay không liên "
        "hoan? trả lời trước trưa mai"
    )
    assert "1. Nhà khách tỉnh\n2. Quán Sen\n3. Không liên hoan\nHạn" in head.card
    assert "Câu hỏi có ghi “trả lời trước trưa mai”" in head.card

    await head.send("bỏ phương án 1 đi")
    assert "3. Không liên hoan\nHạn" in head.card
    assert "Thêm vào" in head.buttons


async def test_an_order_to_publish_is_no_announcement(stage):
    head = await stage.head()
    review = await open_table_vote(stage)
    await review.let_clock_count()

    await head.send("báo kết quả cho mọi người biết đi")
    assert head.buttons[0].endswith("Công bố")

    await head.tap_data("announce.new:1")
    await head.send("công bố kết quả")
    assert "📤 Gửi thông báo" not in head.buttons


@pytest.mark.parametrize("text", ["thôi không gửi", "hủy"])
async def test_giving_up_leaves_an_announcement(stage, text):
    head = await stage.head()
    await head.tap_data("announce.new:1")
    await head.send("Mai cả cụm nghỉ họp")
    assert "📤 Gửi thông báo" in head.buttons

    await head.send(text)

    assert "📤 Gửi thông báo" not in head.buttons
