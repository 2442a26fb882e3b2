"""Typed orders for a vote while a review has something to decide. Model-written."""

from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.tables import Motion
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote

LIST = "Biểu quyết việc gì?"
ORDERS = (
    "biểu quyết",
    "mở biểu quyết",
    "mở bỏ phiếu kín",
    "biểu quyết tặng cờ thi đua cho Kho bạc",
    "Bầu Hải quan làm cụm trưởng năm 2027",
    "Biểu quyết cho Kho bạc 95 điểm",
    "Biểu quyết trừ Kho bạc 1 điểm mục I.1.1 vì báo cáo chậm",
    "cho các đơn vị bỏ phiếu thông qua bảng điểm",
    "lấy ý kiến các đơn vị về kết quả xếp hạng",
    "biểu quyết xếp loại xuất sắc cho Hải quan",
    "bình xét bằng khen năm nay",
    "bau cum pho nam sau",
    "Biểu quyết: có nhất trí với bảng điểm không?",
    "open the vote on the scores",
    "elect next year's head",
    "let's vote on the honours",
    "put the score table to the vote",
    "lấy ý kiến việc góp quỹ cụm 2 triệu",
    "lấy ý kiến năm sau họp trực tuyến mỗi quý một lần",
    "biểu quyết thu quỹ 2 triệu, công khai chi tiêu hằng tháng",
    "start a poll: which venue?\nHall\nLibrary",
    "open a vote on moving the meeting to March",
    "Cô muốn bỏ phiếu kín chọn 2 trong 3 nơi: Huế, Vinh, Hà Tĩnh",
)
OTHER_REQUESTS = (
    "ai được bỏ phiếu?",
    "kết quả biểu quyết",
    "kiểm phiếu",
    "thông báo các đơn vị mai biểu quyết bảng điểm",
    "trừ Kho bạc 1 điểm mục I.1.1 vì không bỏ phiếu",
    "xem phiếu tự chấm của Kho bạc",
    "khen thưởng",
    "đừng mở biểu quyết",
)


async def test_every_order_for_a_vote_gets_the_list_and_no_other_request_does(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    await order_vote(head)
    wrong = {}
    for text in (*ORDERS, *OTHER_REQUESTS):
        await head.tap_data("help.show")
        await head.send(text)
        if (LIST in head.card) != (text in ORDERS):
            wrong[text] = head.card

    assert not wrong, "\n".join(f"{text}: {reply!r}" for text, reply in wrong.items())
    assert stage.rows(Motion) == []


async def test_several_nominees_take_one_message(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Bầu")
    await head.send("Kho bạc và Hải quan")
    await head.tap("Mở biểu quyết")

    [motion] = review.running
    assert list_unit_ids_on_ballot(motion) == {review.unit("Kho bạc"), review.unit("Hải quan")}


async def test_a_typed_change_of_points_stays_the_vote_that_she_asked_for(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "một đơn vị", "Trình bảng")
    await head.send("Kho bạc mục I.1.1 còn 20 điểm vì thiếu minh chứng")
    await head.tap("Mở biểu quyết")

    assert [motion.subject["change"]["typed"] for motion in review.running] == ["20"]


async def test_with_nothing_due_an_order_is_read_back_at_once(stage):
    head = await stage.head()
    titles = []
    for text in ORDERS[-5:]:
        await head.tap_data("help.show")
        await head.send(text)
        titles.append(head.card.partition("\n")[0])

    assert titles == [
        "Năm sau họp trực tuyến mỗi quý một lần",
        "Thu quỹ 2 triệu, công khai chi tiêu hằng tháng",
        "Which venue?",
        "Moving the meeting to March",
        "Chọn 2 trong 3 nơi",
    ]


async def test_a_long_text_that_is_not_understood_can_be_put_to_the_vote(stage):
    head = await stage.head()
    RemoteReview(stage)
    await order_vote(head, "Trang chính")
    await head.send(
        "Đề nghị các đ/c chọn chuyên đề SHCM học kỳ 2. PA1 ứng dụng AI trong dạy học; "
        "PA2 đổi mới kiểm tra, đánh giá; PA3 tư vấn tâm lý học đường"
    )
    await head.tap("Đưa ra biểu quyết")
    assert LIST in head.card

    await head.tap("Việc khác")
    assert "Đề nghị các đ/c chọn chuyên đề" in head.card
