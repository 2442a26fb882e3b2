"""The conference at which the agreement is signed: guests, observers, and the way to the text."""

from models.meetings.tables import Meeting
from models.people.tables import Role
from tests.meetings.meeting_helpers import CALL, to_meetings
from tests.meetings.meetings import Gathering
from tests.year.basis_helpers import words_of


async def test_observers_and_guests_are_invited_and_the_agreement_is_at_hand(stage):
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    observer = await stage.joins("", Role.OBSERVER)
    await to_meetings(head)
    await head.tap("Chuẩn bị cuộc họp")
    await head.tap("Ký kết giao ước thi đua")
    await head.send("15/12/2026 8:00")

    assert "Hội nghị phát động và ký kết giao ước thi đua năm 2027" in head.card

    await head.tap("Địa điểm")
    await head.enter("Hội trường A")
    await head.tap("Kiểm tra và triệu tập")
    await head.tap(CALL)

    assert "trân trọng kính mời quan sát viên" in observer.texts[-1]
    assert "Hội trường A" in observer.texts[-1]

    await head.tap("Tài liệu")
    await head.tap("Giấy mời")
    words = words_of(head.files[-1][1])

    assert "Kính gửi: Hội đồng Thi đua - Khen thưởng tỉnh Thanh Hóa" in words
    assert "Địa điểm: Hội trường A" in words

    await unit.tap_data(f"meeting.show:{stage.rows(Meeting)[0].id}")
    await unit.tap("Giao ước thi đua")

    assert "năm 2027" in unit.card

    await head.tap("Quay lại")
    await head.tap("Hủy cuộc họp")
    await head.send("trùng lịch họp của tỉnh")
    await head.tap("Hủy cuộc họp")
    await stage.later(days=1)

    assert "trùng lịch họp của tỉnh" in observer.texts[-1]


async def test_the_next_agreement_is_signed_at_the_year_end_conference(stage):
    """As three of the news items tell it; its text is then among everybody's papers."""
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    meeting = Gathering(stage).id
    await head.seeks("Giao ước thi đua")
    await head.tap("Soạn giao ước")
    await head.send("Hưởng ứng các phong trào thi đua")
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    await unit.tap_data(f"meeting.show:{meeting}")
    await unit.tap("Giao ước thi đua năm 2027")
    await unit.tap("Ký giao ước")
    await unit.tap("✅ Ký")
    await unit.seeks("Giao ước thi đua")

    assert "Kho bạc Nhà nước · ✅ Đã ký" in unit.card
