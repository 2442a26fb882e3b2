"""A word for the bot is not taken for a name or a title, and a read-back names its question."""

import pytest

from handlers.toolkit.steering import require_name
from models.shared.refusals import NotAName
from tests.voting.conference.test_who_chairs import hold_vote
from tests.voting.conference.test_who_signs import QUESTION, open_unasked_hall, read_signer
from tests.voting.write_up.write_up_helpers import ZaloConference

VERBS = ("công bố", "Công Bố", "bế mạc", "Bế mạc", "xong", "Xong", "ok", "tải biên bản")
NAMES = ("Công", "công", "Bế Văn Mạc", "Tiếp", "Lưu", "Dung", "Minh Chung", "lê văn an", "Nhâm")
TITLES = ("giám đốc", "Phó giám đốc", "thư ký", "văn thư", "kế toán", "trưởng phòng", "chủ tịch")
NOT_SAVED = "Chưa lưu “{}” làm họ tên"


@pytest.mark.parametrize("text", [*VERBS, "Vâng ạ", "không", "CHỐT 2"])
def test_a_word_for_the_bot_is_no_name(text):
    with pytest.raises(NotAName):
        require_name(text)


@pytest.mark.parametrize("text", [*NAMES, *TITLES])
def test_a_name_or_title_is_taken(text):
    assert require_name(text) == text


@pytest.mark.by_page_too
async def test_no_verb_is_proposed_as_the_signer(stage):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    for verb in VERBS:
        await hall.show()
        await hall.phone.send(verb)
        assert "Đúng, lưu lại" not in hall.phone.buttons
        assert read_signer(stage) is None

    await hall.show()
    await hall.phone.send("Bế Văn Mạc, Giám đốc")
    assert read_signer(stage).name == "Bế Văn Mạc"


@pytest.mark.by_page_too
@pytest.mark.parametrize("name", ["Công", "lê văn tiếp", "Bế Mạc"])
async def test_a_doubtful_name_is_read_back_with_its_question(stage, name):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    await hall.phone.send(name)
    assert f"Để trả lời câu: “{QUESTION}”" in hall.phone.text
    await hall.phone.tap("Đúng, lưu lại")

    assert read_signer(stage).name == name


async def test_no_verb_chairs_a_meeting_that_is_written_up_in_zalo(stage):
    past = await ZaloConference.prepare(stage, knows_signer=False)
    head = past.chats[0]
    for text in ("đã họp rồi", "Hội trường tầng 2"):
        await head.send(text)

    for verb in ("công bố", "Công Bố", "xong", "ok"):
        await head.send(verb)
        assert NOT_SAVED.format(verb) in head.last

    for request in ("bế mạc", "tải biên bản"):
        await head.send(request)
        assert QUESTION in head.last

    await head.send("Bế Văn Mạc")
    assert "Đơn vị nào vắng?" in head.last
