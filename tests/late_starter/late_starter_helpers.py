"""Helpers and values that `test_late_starter.py` shares with other tests."""

from io import BytesIO

from docx import Document

from models.shared.messaging_tables import Card
from tests.criteria.own_tables import word_file
from tests.scoring.sheets.filled_tables import fill
from tests.voting.witnesses import witness_hands
from tests.year.schedule_talk_helpers import move_clock

JOINING = ("Người cao tuổi", "Khuyến học", "Luật gia", "Nhà báo")
HOME = "Trang chính"


class User:
    """A phone that counts its taps: buttons of the present card, and going home."""

    def __init__(self, phone):
        self.phone, self.taps = phone, 0

    async def tap(self, *labels):
        for label in labels:
            self.taps += 1
            if label == HOME:
                await self.phone.send("/start")
            else:
                (card,) = self.phone.stage.rows(Card, chat_id=self.phone.user_id)
                await self.phone.tap(label, message_id=card.message_id)


def read_word(content):
    return " ".join(Document(BytesIO(content)).element.xpath("//w:t/text()"))


async def wait_until(stage, moment):
    move_clock(stage, moment)
    await stage.later(seconds=1)


async def open_with_the_wrong_table_then_swap(head):
    await head.tap("Chọn ngày hội nghị")
    await head.phone.send("07/01")
    await head.tap("Dùng các thời hạn", "Mời đại diện", "Tạo 7 mã")
    await head.tap(HOME, "Mở đợt", "✅ Mở đợt", HOME, "Bảng tiêu chí")
    await head.phone.send_file("bang-diem.docx", word_file())
    await head.tap("Đúng, tiếp tục")
    assert "Tổng điểm khớp với tệp: 100" in head.phone.card
    await head.tap("Thông qua bản này", "Đồng ý, thông qua", "Đổi bảng cho", "Đổi sang bảng mới")
    await head.tap(HOME, "Mời họp", "Theo lịch năm", "Kiểm tra và triệu tập", "Triệu tập và gửi")


async def hand_in(user, last_item):
    await user.tap(HOME, "Bắt đầu tự chấm")
    changes = {15: str(last_item), 11: str(18 + last_item), 16: str(76 + last_item)}
    await user.phone.send_file("tu-cham.docx", word_file(fill(changes)))
    await user.tap("Ghi nhận 8", "Nộp, tổng")


async def enter_for_absent_units_and_appraise(head):
    await head.tap(HOME, "Nhập thay", "Văn học")
    await head.phone.send_file("van-hoc.docx", word_file(fill()))
    await head.tap("Lưu", "Đông y")
    await head.phone.send("95")
    await head.tap("Lưu", "Người mù")
    await head.phone.send("I=45; II=18; III=27")
    await head.tap("Lưu", "Chốt tự chấm", "Duyệt lần lượt", *["Công nhận"] * 7)


async def count_paper(user, motion, *on_the_same_slip):
    """Enter 7 votes to 1."""
    if on_the_same_slip:
        await user.phone.send("8 8; 7 1" + "; 7 1" * len(on_the_same_slip))
    else:
        answers = len(motion.options) if len(motion.options) > 1 else 3
        await user.phone.send("8 8 0 7 1" + " 0" * (answers - 2))
    await user.tap("Xác nhận")


async def approve_the_table(head):
    await head.tap("Mở biểu quyết thông qua", "giơ tay đồng ý", "Kiểm phiếu")
    await witness_hands(head.phone.stage)
