"""What a clerk says beside her sheet, or below a photo, becomes no score and moves her nowhere."""

import pytest

from models.scoring.tables import Entry, SheetFile, Submission
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import TelegramUser, ZaloUser
from tests.journeys.remark_helpers import COMMUNE_TABLE
from tests.journeys.sheet_talk_helpers import (
    in_both_chats,
    list_evidence,
    list_proved,
    open_scoring,
    read_points,
    send,
)
from tests.journeys.year_helpers import let_days_pass, wait_for_news
from tests.zalo.reading_helpers import find_key

SAVED = {"I.4": 2, "I.6": 4}
NOTHING_SAVED = "Bot chưa lưu thêm hay chuyển gì. Minh chứng vừa gửi vẫn ở mục I.6."


@pytest.fixture
async def installation(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        yield installation


async def prove_item(installation, user):
    """Return a clerk who has answered two items from their list, and sent a photo for I.6."""
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await send(clerk, "/tucham", "4", "2", "6", "4")
    await clerk.send_photo()
    return clerk


async def answer_next_item(installation, user):
    """Return a clerk who has sent a photo for I.4, and has then answered I.6."""
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await send(clerk, "/tucham", "4", "2")
    await clerk.send_photo()
    await send(clerk, "/tucham", "6", "4")
    return clerk


async def fill_sheet(clerk):
    await send(clerk, "/tucham", "I.1=100%\nI.2=100%\nI.4=2")
    await clerk.confirm_part()
    await clerk.confirm_part()


@pytest.mark.in_ci
@in_both_chats
async def test_a_remark_only_offers_its_item(installation, user):
    clerk = await prove_item(installation, user)

    restore = installation.take_snapshot()
    for remark in (
        "giấy OCOP mai chị gửi sau",
        "đấy là ảnh OCOP nhé",
        "I.4 khoảng hai ba cái gì đó",
    ):
        await clerk.send(remark)
        assert clerk.screen.startswith(NOTHING_SAVED)
        assert clerk.is_offered("Mở I.4 Sản phẩm OCOP")
        await send(clerk, "không", "7", "3")
        assert read_points(installation) == SAVED | {"I.7": 3}
        restore()

    await clerk.send("giấy OCOP mai chị gửi sau")
    await clerk.choose("Mở I.4")
    await clerk.send("3")
    assert read_points(installation) == SAVED | {"I.4": 3}


@in_both_chats
async def test_a_name_or_an_order_opens_its_item(installation, user):
    clerk = await prove_item(installation, user)

    restore = installation.take_snapshot()
    for text in ("rác thải", "I.7", "mục rác thải nhé", "cho chị sửa lại mục rác thải vì nhầm"):
        await send(clerk, text, "3")
        assert read_points(installation) == SAVED | {"I.7": 3}
        restore()


@in_both_chats
async def test_a_remark_on_evidence_leaves_her_at_the_list(installation, user):
    clerk = await prove_item(installation, user)

    restore = installation.take_snapshot()
    for remark in ("minh chứng rác thải chị gửi sau nhé", "2 ảnh nhé"):
        await send(clerk, remark, "3", "1")
        assert read_points(installation) == SAVED | {"I.3": 1}
        restore()

    await clerk.send("gửi minh chứng cho mục rác thải")
    await clerk.send_photo(1)
    await clerk.send("minh chứng mục II.1")
    await clerk.send_photo(2)
    assert list_proved(installation) == ["I.6", "I.7", "II.1"]


@in_both_chats
async def test_a_number_of_photos_is_no_answer(installation, user):
    clerk = await prove_item(installation, user)
    await send(clerk, "7", "2 ảnh nhé", "2 anh nhe")
    assert read_points(installation) == SAVED

    await clerk.send("2 anh nhé")
    assert read_points(installation) == SAVED | {"I.7": 2}


@pytest.mark.in_ci
@in_both_chats
async def test_a_caption_answers_only_the_item_of_its_photo(installation, user):
    clerk = await prove_item(installation, user)
    await clerk.send("1")

    await clerk.send_album("đạt 101%")
    assert clerk.screen.count("✓ I.1: 101% → 10/10 điểm") == 1
    await clerk.confirm_part()
    await clerk.send_photo(1, caption="đạt 97%")
    assert clerk.screen.count("✓ I.2: 97%") == 1

    assert read_points(installation).items() >= {"I.1": 101, "I.2": 97}.items()
    assert list_proved(installation) == ["I.6", "I.1", "I.1", "I.2"]


@pytest.mark.in_ci
@in_both_chats
async def test_a_caption_does_not_answer_the_next_item(installation, user):
    clerk = await prove_item(installation, user)
    await clerk.confirm_part()
    await clerk.send("101%")

    await clerk.send_album("đạt 101%")

    assert installation.stage.rows(Entry, code="I.2") == []
    assert [(x.code, x.caption) for x in list_evidence(installation)[1:]] == [
        ("I.1", "đạt 101%")
    ] * 2


@in_both_chats
async def test_the_last_answer_stays_above_the_rest_of_its_album(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await send(clerk, "/tucham", "I.1=100%\nI.2=100%\nI.4=2")
    await clerk.confirm_part()
    await send(clerk, "II.1=20\nII.2=20", "II.3")

    await clerk.send_album("18")

    assert "✓ II.3: 18/20 điểm" in clerk.screen
    assert list_proved(installation) == ["II.3", "II.3"]


@in_both_chats
async def test_a_photo_is_moved_by_its_items_name(installation, user):
    clerk = await prove_item(installation, user)
    await clerk.choose("Chuyển ảnh")

    restore = installation.take_snapshot()
    for text in ("rác thải", "7", "7 ạ", "mục I.7", "ảnh này là của mục rác thải cháu ạ"):
        await clerk.send(text)
        assert list_proved(installation) == ["I.7"]
        restore()
    for text in ("không phải rác thải", "giấy OCOP mai chị gửi sau", "rác thải hay OCOP"):
        await clerk.send(text)
        assert list_proved(installation) == ["I.6"]
        restore()


@in_both_chats
async def test_a_caption_that_names_another_item_offers_to_move_its_photo(installation, user):
    clerk = await answer_next_item(installation, user)

    await clerk.send_photo(1, caption="thu gom rác thải")
    assert list_proved(installation) == ["I.4", "I.6"]

    await clerk.choose("Chuyển ảnh sang I.7")
    assert list_proved(installation) == ["I.4", "I.7"]


@in_both_chats
async def test_a_later_photo_follows_its_caption(installation, user):
    clerk = await prove_item(installation, user)

    await clerk.send_photo(1, caption="thu gom rác thải")

    assert list_proved(installation) == ["I.6", "I.7"]


@in_both_chats
async def test_a_caption_that_names_its_own_item_or_several_suggests_none(installation, user):
    clerk = await answer_next_item(installation, user)

    restore = installation.take_snapshot()
    for caption in ("chuyển đổi số", "thu gom rác thải và giảm nghèo bền vững"):
        await clerk.send_photo(1, caption=caption)
        assert list_proved(installation) == ["I.4", "I.6"]
        assert clerk.is_offered("Chuyển ảnh sang mục khác")
        assert clerk.is_offered("Xóa tệp vừa gửi")  # and not the photo of the earlier receipt
        restore()


@in_both_chats
async def test_a_caption_that_names_a_document_suggests_no_item(installation, user):
    clerk = await answer_next_item(installation, user)

    restore = installation.take_snapshot()
    for caption in ("Báo cáo số 45/BC-UBND ngày 15/10/2026", "Báo cáo số 45/BC"):
        await clerk.send_photo(1, caption=caption)
        assert clerk.is_offered("Chuyển ảnh sang mục khác")
        restore()


@in_both_chats
async def test_below_the_check_a_sentence_offers_to_move_what_was_just_sent(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await fill_sheet(clerk)
    await clerk.send_photo(1, caption="I.6")
    await clerk.send("Ấy không phải, ảnh này của mục rác thải cơ em ạ")
    await clerk.choose("Chuyển ảnh sang I.7")

    restore = installation.take_snapshot()
    await clerk.send("Tiếp theo là ảnh giảm nghèo nhé")
    await clerk.send_photo(2)
    assert list_proved(installation) == ["I.7"]
    assert "minh chứng cho nội dung nào?" in clerk.screen
    restore()

    await clerk.send_photo(2)
    await clerk.send("Nhầm rồi, chuyển ảnh vừa gửi sang mục II.1 giúp chị")
    assert list_proved(installation) == ["I.7", "I.7"]

    await clerk.choose("Chuyển ảnh sang II.1")
    assert list_proved(installation) == ["I.7", "II.1"]


@in_both_chats
async def test_which_item_begins_with_the_captions_and_takes_a_name(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await clerk.go_home()

    await clerk.send_photo(caption="ảnh bảo hiểm y tế và giảm nghèo")
    assert clerk.screen.index("II.2. Bảo hiểm") < clerk.screen.index("I.1. Thu ngân sách")
    assert list_proved(installation) == []

    await clerk.send("bảo hiểm y tế")
    assert list_proved(installation) == ["II.2"]


@pytest.mark.in_ci
@in_both_chats
async def test_lines_below_another_units_screen_are_read_back(installation, user):
    head, _ = await open_scoring(installation, user, COMMUNE_TABLE)

    restore = installation.take_snapshot()
    for way in (("/tiendo",), ("menu", "Nguyễn Trãi nộp chưa")):
        await send(head, *way, "I.7=2", "I.6=3")
        assert "Tổng kết năm 2026 · Trường THPT Lê Lợi" in head.screen
        assert read_points(installation) == {}
        await head.send("lưu")
        assert read_points(installation) == {"I.6": 3, "I.7": 2}
        restore()


async def test_zalo_saves_lines_at_once_at_her_sheet_at_home_and_below_a_reminder(installation):
    head, clerk = await open_scoring(installation, ZaloUser, COMMUNE_TABLE)
    await send(head, "/tucham", "I.3=1", "menu", "I.6=2")
    await send(clerk, "menu", "hạn nộp khi nào", "I.7=3")
    await let_days_pass(installation.stage, 4)
    assert clerk.screen.startswith("Kính nhắc")
    await clerk.send("II.1=4")

    assert read_points(installation) == {"I.3": 1, "I.6": 2, "I.7": 3, "II.1": 4}


@in_both_chats
async def test_a_file_for_a_submitted_sheet_is_offered_as_its_signed_copy(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await fill_sheet(clerk)
    await clerk.choose("Nộp, tổng")
    await installation.stage.later(days=1)

    restore = installation.take_snapshot()
    for way in ((), ("menu",), ("xem mục I.7",), ("hỏi cụm trưởng",)):
        await send(clerk, *way)
        await clerk.send_photo(caption="bảng chấm điểm đã đóng dấu")
        assert "bản đã ký của bảng tự chấm" in clerk.screen
        assert installation.stage.rows(SheetFile) == []
        await (clerk.send("đúng rồi") if user is ZaloUser else clerk.choose("Đúng, kèm"))
        assert len(installation.stage.rows(SheetFile)) == 1
        restore()

    await clerk.send_photo()
    await clerk.send("không")
    assert installation.stage.rows(SheetFile) == []


async def test_a_typed_vote_in_telegram_attaches_no_photo(installation):
    head, clerk = await open_scoring(installation, TelegramUser, COMMUNE_TABLE)
    await fill_sheet(clerk)
    await clerk.choose("Nộp, tổng")
    await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu")
    await head.choose("Việc khác", "Mở biểu quyết")
    await wait_for_news(installation.stage)

    await clerk.send_photo()
    await clerk.send("đồng ý")

    assert clerk.screen.startswith("⚠️")
    assert installation.stage.rows(SheetFile) == []


@in_both_chats
async def test_a_signed_copy_that_was_taken_for_evidence_is_moved(installation, user):
    clerk = await prove_item(installation, user)

    await clerk.choose("Chuyển ảnh", "đã ký")

    assert list_proved(installation) == []
    assert len(installation.stage.rows(SheetFile)) == 1


@pytest.mark.parametrize("words", ["mai", "2026 mai", "2h chiều"])
async def test_a_number_of_photos_corrects_no_pasted_figure(installation, words):
    clerk = await prove_item(installation, ZaloUser)
    await clerk.send("10\n5\n5\n2\n5\n4\n5\n20\n20\n19")

    await send(clerk, f"giấy OCOP {words} chị gửi 3 ảnh")
    assert "mã sự cố" not in clerk.screen

    await send(clerk, "lưu", "lưu")

    assert read_points(installation).items() >= {"I.4": 2, "II.3": 19}.items()


async def test_an_item_that_counts_photos_takes_their_number(installation):
    photos = ("3", "Ảnh đăng trên trang thông tin (mỗi ảnh được 1 điểm)", "5")
    table = (*COMMUNE_TABLE[:3], photos, *COMMUNE_TABLE[4:])
    _, clerk = await open_scoring(installation, ZaloUser, table)

    await send(clerk, "/tucham", "I.3 3 ảnh, I.4 2 sản phẩm", "lưu")

    assert read_points(installation) == {"I.3": 3, "I.4": 2}


async def test_a_verb_after_the_further_options_brings_its_read_back_again(installation):
    _, clerk = await open_scoring(installation, ZaloUser, COMMUNE_TABLE)
    await fill_sheet(clerk)

    await send(clerk, "thêm", "NỘP")
    assert installation.stage.rows(Submission) == []
    assert "xem lại rồi trả lời" in clerk.screen

    await clerk.send("NỘP")
    assert len(installation.stage.rows(Submission)) == 1


async def test_polite_replies_lead_through_a_sheet(installation):
    clerk = await prove_item(installation, ZaloUser)
    move = find_key(clerk.screen, "Chuyển ảnh")
    await send(clerk, f"dạ {move} nha", "rác thải", "3 ạ", "5 nghen", "I.1=100%\nI.2=100%")
    await send(clerk, "đạt hết nha", "ĐẠT HẾT 2 nhá", "nộp nha")

    assert list_proved(installation) == ["I.7"]
    assert read_points(installation)["I.3"] == 5
    assert len(installation.stage.rows(Submission)) == 1


async def test_a_polite_number_that_is_sent_again_does_not_become_its_items_points(installation):
    clerk = await prove_item(installation, ZaloUser)
    await clerk.send("3 nha")
    await installation.stage.later(minutes=2)

    await clerk.send("3 nha")

    assert read_points(installation) == SAVED


@in_both_chats
async def test_a_note_keeps_its_polite_words(installation, user):
    clerk = await prove_item(installation, user)
    await clerk.send("I.6")
    await (clerk.send("ghi chú nha") if user is ZaloUser else clerk.choose("Ghi chú"))

    await send(clerk, "2 em", "lưu nha")

    assert installation.stage.rows(Entry, code="I.6")[0].note == "2 em"
