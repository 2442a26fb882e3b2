"""A conference that agrees on everything takes few taps, and its screens name what it decided."""

from handlers.toolkit.i18n import translator
from handlers.voting.conference.hall_slides import render_hall_slide
from models.meetings.tables import Meeting
from models.people.tables import OfficeTerm
from models.scoring.rules.stages import Stage
from models.voting.queries.conferences.conference import load_conference
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState, PaperCount, ReviewSession
from tests.late_starter.late_starter_helpers import read_word
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import BACK, Hall

BY_HANDS = ("giơ tay đồng ý", "Kiểm phiếu")


@remembered_conversation
async def begin(stage, *, scored=False, **meeting):
    """Call the roll of a conference at which only the head's unit has joined."""
    if scored:
        way = PeriodDriver(stage)
        way.submit_all()
        way.close()
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    stage.do(lambda session: session.get_one(Meeting, hall.meeting.id).sqlmodel_update(meeting))
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    return hall


def read_hall_screen(hall):
    def read(session):
        now = hall.stage.clock()
        conference = load_conference(session, session.get_one(Meeting, hall.meeting.id), now)
        return render_hall_slide(session, conference, now, translator("vi")).layout.to_text()

    return hall.stage.do(read)


async def test_one_nominee_is_elected_by_hands_in_four_taps_and_named(stage):
    hall = await begin(stage)
    assert "Giới thiệu đơn vị nào làm Cụm trưởng năm 2027?" in hall.text
    assert not [label for label in hall.phone.buttons if "✅" in label or "Mở bầu" in label]

    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu Cụm trưởng")
    assert "Giới thiệu: Kho bạc Nhà nước tỉnh" in hall.text
    await hall.follow(*BY_HANDS)
    subject = "Vừa rồi" if stage.by_page else "Bầu Cụm trưởng năm 2027"
    assert f"{subject}: Kho bạc Nhà nước trúng cử, 8/8 phiếu" in hall.text
    assert "bầu Kho bạc Nhà nước tỉnh làm Cụm trưởng năm 2027" in read_hall_screen(hall)
    assert "Kho bạc" not in "".join(hall.phone.buttons)

    await hall.tap("Cục Thuế")
    await hall.follow("Mở bầu Cụm phó", *BY_HANDS)
    await hall.tap("Bỏ qua bước")
    await hall.follow("Bế mạc")
    terms = {term.office: term.unit_id for term in stage.rows(OfficeTerm) if term.motion_id}
    assert terms == {"head": hall.votes.unit("Kho bạc"), "deputy": hall.votes.unit("Cục Thuế")}
    assert hall.phone.data(hall.action) == "dossier.show:1:2026"


async def test_several_units_stand_and_one_is_taken_off_again(stage):
    hall = await begin(stage)
    await hall.tap("Kho bạc", "Thêm, đổi", "Hải quan", "Thống kê", "✅ Kho bạc")
    await hall.follow("Mở bầu")
    (motion,) = hall.open_motions
    standing = [option["unit_id"] for option in motion.options]
    assert standing == [hall.votes.unit("Hải quan"), hall.votes.unit("Thống kê")]


async def test_a_late_nomination_changes_no_ballot(stage):
    hall = await begin(stage)
    late = hall.phone.data("Hải quan")
    await hall.tap("Kho bạc")
    for labels in (["Mở bầu"], BY_HANDS):
        await hall.follow(*labels)
        await hall.phone.tap_data(late, hall.card.message_id)
        assert [len(motion.options) for motion in stage.rows(Motion)] == [1]


async def test_after_a_rejection_the_chair_is_asked_again(stage):
    hall = await begin(stage)
    await hall.tap("Kho bạc", "Mở bầu")
    await hall.phone.tap_data(f"hands.all:{hall.open_motions[0].id}:no", hall.card.message_id)
    await hall.follow("Kiểm phiếu")
    assert "Kho bạc Nhà nước không trúng cử" in hall.text
    assert "Giới thiệu đơn vị nào làm Cụm trưởng" in hall.text


async def test_the_table_takes_four_taps_and_closing_publishes_it(stage):
    hall = await begin(stage, scored=True)
    await hall.follow("Trình bảng điểm", "Mở biểu quyết thông qua", *BY_HANDS)
    assert stage.period().stage is Stage.LOCKED
    await hall.tap("Cả chương trình", "Bế mạc", "Bế mạc ")
    assert stage.period().stage is Stage.PUBLISHED


async def test_a_table_without_a_vote_is_published_by_closing(stage):
    hall = await begin(stage, scored=True)
    await hall.tap("Trình bảng điểm", "không biểu quyết", "Cả chương trình", "Bế mạc")
    await hall.tap("Bế mạc ")
    assert stage.period().stage is Stage.PUBLISHED


async def test_an_order_stored_with_the_approval_as_a_step_still_holds(stage):
    order = ["roll", "table", "approval", "agreement", "honours", "election", "close"]
    hall = await begin(stage, scored=True, step_order=order, skipped_steps=["approval"])
    await hall.follow("Trình bảng điểm", "Khóa bảng điểm")
    assert "Ký giao ước năm 2027 (bước 5/" in hall.text
    await hall.phone.tap_data(f"chair.show:{hall.meeting.id}:approval", hall.card.message_id)
    assert hall.text.startswith("Bảng điểm (bước 2/")


async def test_screens_number_a_vote_by_its_step_and_minutes_count_from_one(stage):
    hall = await begin(stage, scored=True)
    await hall.tap("Cả chương trình", "4. Bầu", "Làm bước này", "Kho bạc")
    await hall.follow("Mở bầu", *BY_HANDS)
    await hall.tap("Bỏ qua bước")
    await hall.follow("Trình bảng điểm", "Mở biểu quyết thông qua", *BY_HANDS)
    numbered = ("4.1. Bầu Cụm trưởng", "2.1. Thông qua bảng điểm")

    await hall.tap("Cả chương trình")
    assert all(title in str(hall.card.screen["rows"]) for title in numbered)
    (agenda,) = stage.rows(ReviewSession)
    await hall.phone.tap_data(f"results.list:{agenda.id}", hall.card.message_id)
    assert all(title in hall.text for title in numbered)
    await hall.tap(BACK, "Cả chương trình", "Bế mạc", "Bế mạc ")
    minutes, count = (read_word(x) for name, x in hall.phone.files if name.endswith(".docx"))
    assert count.index("1. Bầu Cụm trưởng") < count.index("2. Thông qua bảng điểm")
    assert "1. Hội nghị bầu" in " ".join(minutes.split())
    assert "4.1." not in minutes + count


async def test_the_head_alone_enters_the_paper_count_and_can_retype_it(stage):
    hall = await begin(stage)
    await hall.tap("Kho bạc", "Phiếu giấy")
    await hall.follow("Mở bầu", "Số liệu kiểm phiếu")
    assert hall.open_motions[0].form is VotingForm.PAPER
    await hall.phone.send("8 8 0 1 7 0")
    await hall.follow("Xác nhận")
    await hall.tap("Số liệu kiểm phiếu", "Sửa số liệu")
    await hall.phone.send("8 8 0")
    assert "6" in hall.phone.card
    await hall.phone.send("8 8 0 7 1 0")
    await hall.follow("Xác nhận", "Công bố kết quả")
    assert [count.numbers["option:yes"] for count in stage.rows(PaperCount)] == [7]
    assert "Kho bạc Nhà nước trúng cử, 7/8 phiếu" in hall.text
    assert "ĐẠT" in checked(stage)


async def test_one_count_is_not_enough_once_a_second_unit_has_joined(stage):
    await stage.joins("Hải quan")
    hall = await begin(stage)
    await hall.tap("Kho bạc", "Phiếu giấy", "Mở bầu", "Số liệu kiểm phiếu", "Cả 8 phiếu")
    await hall.phone.tap_data(f"tellers.close:{hall.open_motions[0].id}", hall.card.message_id)
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.OPEN]
