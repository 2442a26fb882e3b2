"""A clerk who has pasted her points sends photos, and says in her own words what they show."""

import pytest

from models.scoring.tables import Submission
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


@pytest.fixture
async def installation(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        yield installation


async def fill_sheet(installation, user):
    """Return a clerk who has pasted and saved her column, and so has no item on screen."""
    _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
    await send(clerk, "/tucham", "10\n5\n5\n2\n5\n4\n5\n20\n20\n19")
    await (clerk.send("lưu") if user is ZaloUser else clerk.choose("Lưu"))
    return clerk


async def send_together(clerk, *captions):
    """Send one new picture for each caption, all at once."""
    installation = clerk.installation
    installation.stage.clock.advance(READING)
    clerk.pictures = getattr(clerk, "pictures", 0) + len(captions)
    for position, caption in enumerate(captions):
        content = picture(size=(100 + clerk.pictures - position, 50))
        if isinstance(clerk, ZaloUser):
            await installation.write_in_zalo(clerk.name, caption, content)
        else:
            album = str(clerk.pictures) if len(captions) > 1 else ""
            await clerk.phone.send_photo(content, caption, album)
    await installation.stage.later(seconds=4)


@pytest.mark.in_ci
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
    restore()

    await clerk.choose("Chuyển ảnh")
    await clerk.send("rác thải")
    assert list_proved(installation) == ["I.4", "I.7", "I.7"]
    assert "sang I.7. Thu gom rác thải sinh hoạt." in clerk.screen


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
