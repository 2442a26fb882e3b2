"""A clerk who has pasted her points sends photos, and says in her own words what they show."""

from datetime import timedelta

import pytest

from models.scoring.tables import SheetFile, Submission
from tests.documents.sample_files import picture
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import READING, PageUser, TelegramUser, ZaloUser
from tests.journeys.remark_helpers import COMMUNE_TABLE
from tests.journeys.sheet_talk_helpers import (
    in_both_chats,
    list_evidence,
    list_proved,
    open_scoring,
    read_points,
    send,
)

WHICH_ITEM = "minh chứng cho nội dung nào?"
COLUMN = "10\n5\n5\n2\n5\n4\n5\n20\n20\n19"


@pytest.fixture
async def installation(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        yield installation


async def fill_sheet(installation, user):
    """Return a clerk who has pasted and saved her column, and so has no item on screen."""
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await send(clerk, "/tucham", COLUMN)
    await (clerk.send("lưu") if user is ZaloUser else clerk.choose("Lưu"))
    return clerk


async def send_together(clerk, *captions, pause=READING):
    """Send one new picture for each caption, all at once, after a pause."""
    installation = clerk.installation
    installation.stage.clock.advance(pause)
    clerk.pictures = getattr(clerk, "pictures", 0) + len(captions)
    for position, caption in enumerate(captions):
        content = picture(size=(100 + clerk.pictures - position, 50))
        if isinstance(clerk, ZaloUser):
            await installation.write_in_zalo(clerk.name, caption, content)
        else:
            album = str(clerk.pictures) if len(captions) > 1 else ""
            await clerk.phone.send_photo(content, caption, album)
    await installation.stage.later(seconds=4)


@in_both_chats
async def test_ten_photos_for_six_items_cost_two_further_messages(installation, user):
    clerk = await fill_sheet(installation, user)
    points = read_points(installation)

    await send_together(clerk, "Giấy chứng nhận OCOP 3 sao mật ong", "")
    assert clerk.screen.startswith("✅ Đã nhận minh chứng cho I.4. Sản phẩm OCOP được công nhận.")
    await send_together(clerk, "xe thu gom rác của thôn 3")
    await send_together(clerk, "", "Lớp tập huấn chuyển đổi số cho bà con")
    await send_together(clerk, "Trao bò giống cho hộ khó khăn", "")
    await clerk.send("giảm nghèo")
    await send_together(clerk, "phat the BHYT cho nguoi cao tuoi")
    await send_together(clerk, "Đường hoa thôn Đông", "Đường hoa thôn Đông")
    await clerk.send("nông thôn mới")

    assert list_proved(installation) == [
        *("I.4", "I.4", "I.7", "I.6", "I.6"),
        *("II.1", "II.1", "II.2", "I.3", "I.3"),
    ]
    assert read_points(installation) == points
    await (send(clerk, "nộp", "nộp") if user is ZaloUser else clerk.choose("Nộp, tổng"))
    assert len(installation.stage.rows(Submission)) == 1


@in_both_chats
async def test_a_caption_that_shares_one_term_with_an_item_only_offers_it(installation, user):
    clerk = await fill_sheet(installation, user)

    await send_together(clerk, "Thẻ bảo hiểm xe máy của anh")
    assert list_proved(installation) == []
    assert WHICH_ITEM in clerk.screen

    await clerk.choose("II.2")
    assert list_proved(installation) == ["II.2"]


@pytest.mark.parametrize(
    ("answer", "notice", "signed"),
    [
        ("Không phải minh chứng", "Không lưu “hóa đơn xăng xe”.", 0),
        ("Đây là bảng điểm đã ký", "Đã kèm vào bảng điểm.", 1),
    ],
)
@in_both_chats
async def test_an_answer_on_one_caption_leaves_the_other_photos_waiting(
    installation, user, answer, notice, signed
):
    clerk = await fill_sheet(installation, user)
    for caption in ("hóa đơn xăng xe", "trao bò giống", "đường hoa"):
        await send_together(clerk, caption)

    await clerk.choose(answer)
    assert notice in clerk.screen
    assert "“trao bò giống”" in clerk.screen

    await send(clerk, "giảm nghèo", "nông thôn mới")
    assert list_proved(installation) == ["II.1", "I.3"]
    assert len(installation.stage.rows(SheetFile)) == signed
    assert "chưa lưu" not in clerk.screen.lower()


@in_both_chats
async def test_typing_that_a_photo_is_no_evidence_drops_it_but_a_yes_or_no_does_not(
    installation, user
):
    clerk = await fill_sheet(installation, user)
    for caption in ("hóa đơn xăng xe", "đường hoa"):
        await send_together(clerk, caption)

    for reply in ("ok", "có", "đồng ý", "không"):
        await clerk.send(reply)
        assert "“hóa đơn xăng xe” thuộc mục nào?" in clerk.screen

    await clerk.send("không phải minh chứng")
    assert "“đường hoa” thuộc mục nào?" in clerk.screen

    await clerk.send("không phải minh chứng")
    assert WHICH_ITEM not in clerk.screen
    assert list_proved(installation) == []


@in_both_chats
async def test_the_question_on_one_photo_does_not_offer_to_remove_another(installation, user):
    clerk = await fill_sheet(installation, user)
    for caption in ("trao bò giống", "hóa đơn xăng xe"):
        await send_together(clerk, caption)

    await clerk.send("giảm nghèo")
    assert "“hóa đơn xăng xe” thuộc mục nào?" in clerk.screen
    assert not clerk.is_offered("Xóa")

    await send_together(clerk, "rác thải")
    assert "“hóa đơn xăng xe” thuộc mục nào?" in clerk.screen
    assert not clerk.is_offered("Xóa")
    assert clerk.is_offered("Chuyển ảnh")

    await clerk.send("I.3")
    await clerk.choose("Xóa tệp vừa gửi")
    assert list_proved(installation) == ["II.1", "I.7"]


@in_both_chats
async def test_photos_that_are_all_sent_at_once_find_their_items(installation, user):
    clerk = await fill_sheet(installation, user)

    await send_together(clerk, "OCOP", "", "trao bò giống", "", "rác thải", "", "đường hoa")
    assert list_proved(installation) == ["I.4", "I.4", "I.7", "I.7"]
    assert "cho I.4. Sản phẩm OCOP" in clerk.screen
    assert "cho I.7. Thu gom rác thải" in clerk.screen
    assert "“trao bò giống”" in clerk.screen

    await clerk.send("giảm nghèo")
    assert "“đường hoa”" in clerk.screen
    await clerk.send("nông thôn mới")
    assert list_proved(installation)[4:] == ["II.1", "II.1", "I.3"]
    assert "chưa lưu" not in clerk.screen.lower()


@in_both_chats
async def test_a_caption_takes_its_album_but_no_photo_that_was_sent_before(installation, user):
    clerk = await fill_sheet(installation, user)

    restore = installation.take_snapshot()
    for captions, codes in (
        (("", "", "rác thải"), ["I.7"] * 3),
        (("", "I.7"), ["I.7"] * 2),
        (("I.4", "", "rác thải"), ["I.4", "I.4", "I.7"]),
    ):
        await send_together(clerk, *captions)
        assert list_proved(installation) == codes
        assert "chưa lưu" not in clerk.screen.lower()
        restore()

    await send_together(clerk, "")
    await send_together(clerk, "rác thải", "")
    assert list_proved(installation) == ["I.7", "I.7"]
    assert WHICH_ITEM in clerk.screen


@in_both_chats
async def test_only_a_photo_without_words_of_its_own_follows_the_one_before(installation, user):
    clerk = await fill_sheet(installation, user)
    await send_together(clerk, "I.4")

    restore = installation.take_snapshot()
    for caption in ("", "trang 2", "2/3", "ảnh nữa ạ"):
        await send_together(clerk, caption)
        assert list_proved(installation) == ["I.4", "I.4"]
        restore()
    for caption in ("lễ ra quân", "rác thải và giảm nghèo", "Báo cáo số 45/BC về rác thải"):
        await send_together(clerk, caption)
        assert list_proved(installation) == ["I.4"]
        assert WHICH_ITEM in clerk.screen
        restore()


@pytest.mark.parametrize("user", [ZaloUser, TelegramUser, PageUser])
async def test_words_outrank_the_item_of_a_photo_that_was_moved_or_removed(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await clerk.go_home()
    await send_together(clerk, "OCOP")

    await clerk.choose("Chuyển ảnh")
    await clerk.send("mục 2 phần II")
    await send_together(clerk, "rác thải")
    assert list_proved(installation) == ["II.2", "I.7"]

    await clerk.choose("Xóa")
    await send_together(clerk, "giảm nghèo")
    assert list_proved(installation) == ["II.2", "II.1"]


@in_both_chats
async def test_moving_and_removing_take_only_the_photos_of_their_receipt(installation, user):
    clerk = await fill_sheet(installation, user)
    await send_together(clerk, "OCOP")
    await send_together(clerk, "", "")

    restore = installation.take_snapshot()
    await clerk.choose("Xóa 2 tệp")
    assert list_proved(installation) == ["I.4"]
    assert "Đã xóa 2 tệp." in clerk.screen
    restore()

    await clerk.choose("Chuyển ảnh sang mục khác (cả 2)")
    assert "I.4 · 2 tệp vừa gửi" in clerk.screen
    await clerk.send("rác thải")
    assert list_proved(installation) == ["I.4", "I.7", "I.7"]
    assert "Đã chuyển 2 tệp sang I.7. Thu gom rác thải sinh hoạt." in clerk.screen

    await clerk.choose("Chuyển ảnh sang I.4 (cả 2)")
    assert list_proved(installation) == ["I.4"] * 3


@pytest.mark.in_ci
@in_both_chats
async def test_a_photo_that_follows_a_receipt_at_once_is_moved_alone(installation, user):
    clerk = await fill_sheet(installation, user)
    await send_together(clerk, "OCOP")
    await send_together(clerk, "", pause=timedelta())

    await clerk.choose("Chuyển ảnh")
    await clerk.send("rác thải")

    assert list_proved(installation) == ["I.4", "I.7"]
    assert "Đã chuyển minh chứng sang I.7." in clerk.screen


async def test_in_telegram_a_slow_album_stays_together(installation):
    clerk = await fill_sheet(installation, TelegramUser)
    for width, caption in ((60, ""), (61, "OCOP"), (62, "")):
        await clerk.phone.send_photo(picture(size=(width, 50)), caption, "album")
        await installation.stage.later(seconds=20)
    assert list_proved(installation) == ["I.4"] * 3

    await clerk.choose("Xóa 3 tệp")
    assert list_proved(installation) == []


@in_both_chats
async def test_a_sentence_about_a_wrong_item_is_told_where_the_photo_still_is(installation, user):
    clerk = await fill_sheet(installation, user)
    await send_together(clerk, "OCOP")

    await clerk.send("nhầm rồi, ảnh vừa rồi là của mục rác thải")
    assert clerk.screen.startswith(
        "Bot chưa lưu thêm hay chuyển gì. Minh chứng vừa gửi vẫn ở mục I.4."
    )

    await clerk.choose("Chuyển ảnh sang I.7")
    assert list_proved(installation) == ["I.7"]


@in_both_chats
async def test_a_documents_title_stays_at_the_open_item_and_is_moved_alone(installation, user):
    clerk = await fill_sheet(installation, user)
    await clerk.send("gửi minh chứng cho mục I.6")
    await send_together(clerk, "")
    await send_together(clerk, "Báo cáo 6 tháng gửi khối trưởng", pause=timedelta())
    assert list_proved(installation) == ["I.6", "I.6"]

    await clerk.choose("Chuyển ảnh sang mục khác")
    await clerk.send("I.7")
    assert list_proved(installation) == ["I.6", "I.7"]


@pytest.mark.in_ci
@in_both_chats
async def test_her_column_is_previewed_while_its_picture_waits(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await clerk.go_home()
    await send_together(clerk, "Em gửi bảng điểm tự chấm ạ")

    await clerk.send("đây là bảng điểm tự chấm, không phải minh chứng")
    assert clerk.screen.startswith("Câu này chưa rõ là mục nào")

    await clerk.send(f"Điểm tự chấm\n{COLUMN}")
    assert "Đã đọc 10/10 mục" in clerk.screen
    assert "Chưa lưu 1 tệp" in clerk.screen
    assert read_points(installation) == {}

    await (clerk.send("lưu") if user is ZaloUser else clerk.choose("Lưu 10"))
    assert len(read_points(installation)) == 10
    assert list_proved(installation) == []
    assert WHICH_ITEM in clerk.screen

    restore = installation.take_snapshot()
    await clerk.send("I.7")
    assert list_proved(installation) == ["I.7"]
    restore()

    await clerk.choose("Không phải minh chứng")
    assert list_proved(installation) == []
    assert "1 tệp" not in clerk.screen


@in_both_chats
async def test_no_caption_costs_her_the_photo(installation, user):
    clerk = await fill_sheet(installation, user)

    restore = installation.take_snapshot()
    for caption in ("mục 9.9", "II.8 biên bản", "mục 2", "ảnh mục 77", "dài " * 255):
        await send_together(clerk, caption)
        assert WHICH_ITEM in clerk.screen
        await clerk.send("I.7")
        assert list_proved(installation) == ["I.7"]
        restore()
    for caption in ("mục 2 phần II", "phần 2 mục 2: thẻ", "ảnh mục II.2 nhé", "II.2 250"):
        await send_together(clerk, caption)
        assert list_proved(installation) == ["II.2"]
        restore()


@pytest.mark.in_ci
@in_both_chats
async def test_an_item_that_was_found_by_its_words_is_never_scored(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await clerk.go_home()

    for caption in ("giảm nghèo 15 điểm", "15", "đạt 15 điểm", "mục 2 phần II 18"):
        await send_together(clerk, caption)
    assert list_proved(installation) == ["II.1", "II.1", "II.1", "II.2"]
    assert list_evidence(installation)[1].caption == "15"
    assert read_points(installation) == {}

    for caption in ("II.3 17", "I.6", "4"):
        await send_together(clerk, caption)
    assert read_points(installation) == {"II.3": 17, "I.6": 4}


@in_both_chats
async def test_an_item_that_she_has_opened_keeps_its_photos(installation, user):
    clerk = await fill_sheet(installation, user)

    restore = installation.take_snapshot()
    for way in ("I.6", "gửi minh chứng cho mục I.6"):
        await clerk.send(way)
        await send_together(clerk, "lớp tập huấn")
        await send_together(clerk, "", "rác thải")
        assert list_proved(installation) == ["I.6"] * 3
        await clerk.choose("Chuyển ảnh sang I.7")
        assert list_proved(installation) == ["I.6", "I.7", "I.7"]
        restore()


async def test_the_open_question_keeps_a_photo_also_after_one_with_its_code(installation):
    _, clerk = await open_scoring(installation, ZaloUser, COMMUNE_TABLE)
    await send(clerk, "/tucham", "6")

    for caption in ("I.6", "lớp tập huấn"):
        await send_together(clerk, caption)

    assert list_proved(installation) == ["I.6", "I.6"]


@in_both_chats
async def test_a_photo_does_not_keep_an_old_answer_fresh_against_a_caption(installation, user):
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await send(clerk, "/tucham", "6", "4")
    await installation.stage.later(minutes=100)
    await send_together(clerk, "")
    await installation.stage.later(minutes=30)

    await send_together(clerk, "rác thải")

    assert list_proved(installation) == ["I.6", "I.7"]


@pytest.mark.in_ci
@in_both_chats
async def test_an_answer_outranks_only_the_caption_of_its_first_photos(installation, user):
    clerk = await fill_sheet(installation, user)
    await clerk.send("I.4=3")

    await send_together(clerk, "", "xe thu gom rác của thôn 3", pause=timedelta(minutes=90))
    await send_together(clerk, "")
    await send_together(clerk, "Lớp tập huấn chuyển đổi số cho bà con", "")
    await send_together(clerk, "phat the BHYT cho nguoi cao tuoi")

    assert list_proved(installation) == ["I.4", "I.4", "I.4", "I.6", "I.6", "II.2"]
