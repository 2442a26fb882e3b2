"""What the list of decisions holds, and what it makes of a text. The texts are model-written."""

import pytest

from models.consultation.actions.consulted_table import ensure_table
from models.meetings.tables import Meeting, MeetingKind
from models.scoring.tables import PeriodCode
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Motion, MotionState
from models.year.tables import StepDone
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

OPEN = "Mở biểu quyết"
QUESTIONS = (
    "Góp quỹ mỗi đơn vị 1 triệu",
    "nhất trí với bảng điểm",
    "tặng cờ cho Kho bạc",
    "Họp tổng kết vào 8h ngày 20/12",
    "Có đồng ý lùi hạn nộp báo cáo đến 30/11 không?",
    "Tổ chức giao lưu bóng chuyền vào tháng 3",
    "Năm sau đi thực tế ở đâu?\nHuế\nVinh",
    "Họp ở đâu?\nHuế\nVinh",
    "Hội nghị tổng kết tổ chức tại Kho bạc",
    "Ủng hộ đồng bào bão lụt một ngày lương",
    "Bổ sung tiêu chí chuyển đổi số",
    "Shall we meet online every quarter?",
    "approve the score table",
)
REQUESTS = (
    "thông qua bảng điểm",
    "ai chưa nộp?",
    "xem bảng điểm",
    "nhắc các đơn vị chưa nộp",
    "thông báo các đơn vị mai nghỉ họp",
    "hạn nộp khi nào",
    "kết quả biểu quyết",
    "tiến độ",
    "lịch năm",
    "tôi muốn tự chấm điểm",
    "gia hạn cho Kho bạc thêm 2 ngày",
    "cảm ơn",
    "ok",
    "để sau",
    "nhầm",
    "who has not submitted?",
)


async def test_the_list_takes_a_question_and_serves_a_clear_request(stage):
    head = await stage.head()
    RemoteReview(stage)
    await order_vote(head)
    taken = []
    for text in (*QUESTIONS, *REQUESTS):
        await head.send("/vote")
        await head.send(text)
        if "chỉ lấy ý kiến" in " ".join([head.card, *head.buttons]):
            taken.append(text)

    assert taken == list(QUESTIONS)


async def test_in_zalo_the_typed_question_is_opened_by_its_number(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    review = RemoteReview(stage)
    await notified(stage)
    for text in ("/bieuquyet", "Góp quỹ mỗi đơn vị 2 triệu", QUESTIONS[0], "5", "mở"):
        await head.send(text)

    assert [motion.title for motion in review.running] == [QUESTIONS[0]]


@pytest.mark.parametrize("lead_in", ["Biểu quyết ", "/vote ", ""])
async def test_an_order_gives_the_unit_the_item_the_points_and_the_reason(stage, lead_in):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head)
    await head.send(f"{lead_in}trừ Cục Thống kê 1 điểm mục I.1.1 vì báo cáo chậm")
    for label in ("một đơn vị", "Trình bảng", OPEN):
        await head.tap(label)

    [motion] = review.running
    assert "I.1.1 của Cục Thống kê Thanh Hóa từ 90 thành 89" in motion.title
    assert "báo cáo chậm" in motion.subject["change"].values()


@pytest.mark.parametrize(
    ("order", "choice", "route"),
    [
        ("Kho bạc mục I.1.1 lên 900 điểm vì tốt", "I.1.1", "agreeing.correct:"),
        ("trừ Kho bạc và Hải quan", "Kho bạc", "decide.unit"),
    ],
)
async def test_an_order_for_points_that_cannot_be_followed_is_asked_about(
    stage, order, choice, route
):
    head = await stage.head()
    RemoteReview(stage)
    await order_vote(head)
    await head.send(f"/vote {order}")
    await head.tap("một đơn vị")
    await head.tap("Trình bảng")

    assert head.data(choice).startswith(route)
    assert stage.period().stage.is_open


async def test_a_preparatory_meeting_lists_its_vote_on_the_criteria(stage):
    head = await stage.head()
    room = Room(stage)
    SessionDriver.everybody_joins(room)
    kind = {"kind": MeetingKind.PREPARATORY}
    stage.do(lambda session: session.get_one(Meeting, room.meeting.id).sqlmodel_update(kind))
    await order_vote(head)
    await head.send("biểu quyết thông qua bảng tiêu chí năm 2027")
    for label in ("Tiêu chí", "bước này", OPEN):
        await head.tap(label)

    [motion] = stage.rows(Motion, state=MotionState.OPEN)
    assert motion.subject["criteria"] == 2027


async def test_a_meeting_lists_a_prepared_motion(stage):
    head = await stage.head()
    room = Room(stage)
    room.add(MotionKind.DOCUMENT, VotingForm.OPEN)
    await order_vote(head)

    assert f"chair.show:{room.meeting.id}:other" in map(head.data, head.buttons)


async def test_drafted_criteria_are_listed_and_close_at_the_usual_time(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    review.by(ensure_table, 1, 2027)
    await order_vote(head, "tiêu chí")
    assert stage.rows(Motion) == []

    await head.tap("ra biểu quyết")
    await head.tap("Mở")
    assert [motion.closes_at for motion in review.running] == [choose_closing_time(stage.clock())]


async def test_the_results_are_those_of_the_latest_count(either_stage):
    stage = either_stage
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", OPEN)
    [table] = review.running
    await head.send("/vote Góp quỹ 1 triệu")
    await head.tap("Việc khác")
    await head.tap(OPEN)
    review.cast_all(table.id, *["yes"] * 8)
    review.close_early(table.id)
    await stage.settle()
    await head.send("/results")

    assert f"results.show:{table.id}" in map(head.data, head.buttons)


@pytest.mark.parametrize(
    ("missing", "text", "is_listed"),
    [(8, QUESTIONS[0], False), (8, "bầu cụm trưởng", True), (0, "nhất trí với bảng điểm", True)],
)
async def test_after_a_review_on_paper_a_question_skips_the_list(stage, missing, text, is_listed):
    head = await stage.head()
    RemoteReview(stage, but=tuple(range(missing)))
    held = StepDone(cluster_id=1, year=2026, code="year_review", unit_id=1, by=1, at=stage.clock())
    stage.do(lambda session: session.add(held))
    await order_vote(head)
    await head.send(text)

    assert ("Biểu quyết việc gì?" in head.card) == is_listed
    assert ("không làm đổi điểm" in head.card) != is_listed


async def test_thanks_and_a_wish_to_see_something_are_no_question_for_the_units(stage):
    head = await stage.head()
    RemoteReview(stage)

    for text, is_question in {
        "xem bảng điểm": False,
        "cảm ơn em nhiều nhé chị xem rồi": False,
        "xem xét góp quỹ": True,
    }.items():
        await order_vote(head)
        await head.send(text)
        assert ("chỉ lấy ý kiến" in head.card) is is_question, text


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("code", "missing", "question", "is_listed"),
    [
        (PeriodCode.MID_YEAR, (7,), "Đổi địa điểm họp sang Sầm Sơn?", False),
        (PeriodCode.MID_YEAR, (7,), "Thông qua bảng điểm", True),
        (PeriodCode.MID_YEAR, (7,), "Approve the scores", True),
        (PeriodCode.MID_YEAR, (7,), "", True),
        (PeriodCode.MID_YEAR, (), "Đổi địa điểm họp sang Sầm Sơn?", True),
        (PeriodCode.YEAR_END, (7,), "Đổi địa điểm họp sang Sầm Sơn?", True),  # for the election
    ],
)
async def test_a_question_skips_a_list_on_which_everything_has_to_wait(
    stage, code, missing, question, is_listed
):
    head = await stage.head()
    RemoteReview(stage, code, but=missing)
    await stage.settle()

    await head.send(f"/vote {question}".strip())

    assert ("Biểu quyết việc gì?" in head.card) is is_listed
    assert any("Mở biểu quyết" in label for label in head.buttons) is not is_listed
