"""A clerk scores an imported table in a chat, sends photos, chats, asks and corrects herself."""

from decimal import Decimal

import pytest

from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, SheetFile
from models.voting.tables import OpenVote
from tests.criteria.own_tables import word_file
from tests.documents.sample_files import picture
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import TelegramUser, ZaloUser
from tests.journeys.school_year_helpers import TABLE
from tests.journeys.sheet_talk_helpers import (
    answer_item,
    in_both_chats,
    list_evidence,
    list_proved,
    open_scoring,
    read_points,
    send,
)
from tests.journeys.year_helpers import let_days_pass, wait_for_news
from tests.zalo.reading_helpers import find_key
from tests.zalo.vote_helpers import list_doubted, list_votes

QUESTION = "khi nào hết hạn nộp?"
ASKED_AGAIN = "Bot chưa làm gì. Đồng chí xem lại"


@pytest.fixture
async def installation(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        yield installation


@in_both_chats
async def test_she_goes_on_below_a_photos_receipt(installation, user):
    clerk = await answer_item(installation, user)
    await clerk.send_photo(1)
    assert clerk.screen.startswith("✅ Đã nhận minh chứng cho I.7.")
    assert "Thực hiện nhiệm vụ năm học" in clerk.screen

    for text in ("ok", "xong", "👍", "cảm ơn", QUESTION):
        await clerk.send(text)
        assert "⚠️" not in clerk.screen
    await clerk.send_photo(2)
    await send(clerk, "8", "4")
    await clerk.send_photo(3)

    assert read_points(installation) == {"I.7": 5, "I.8": 4}
    assert list_proved(installation) == ["I.7", "I.7", "I.8"]


@in_both_chats
async def test_moving_and_deleting_a_photo_lead_back_to_her_question(installation, user):
    clerk = await answer_item(installation, user)
    await clerk.send_photo(1)
    await clerk.choose("Chuyển ảnh")
    await clerk.send("I.6")
    assert list_proved(installation) == ["I.6"]

    await clerk.choose("Xóa")
    await send(clerk, "8", "4")
    assert list_proved(installation) == []
    assert read_points(installation) == {"I.7": 5, "I.8": 4}


@in_both_chats
async def test_a_number_and_a_link_can_follow_a_photo(installation, user):
    installation.zalo.previews_links = False
    clerk = await answer_item(installation, user)
    await clerk.send_photo()
    await clerk.send("Báo cáo số 45/BC-UBND của UBND xã")
    assert "Còn thiếu: ngày" in clerk.screen
    assert list_evidence(installation)[0].doc_number == ""
    await send(clerk, "Số 12/QĐ-UBND ngày 12/03/2026 của UBND tỉnh", "ok", "https://example.org/a")
    await send(clerk, "8", "4")

    photo, link = list_evidence(installation)
    assert (photo.doc_number, link.code, link.url) == ("12/QĐ-UBND", "I.7", "https://example.org/a")
    assert read_points(installation) == {"I.7": 5, "I.8": 4}


@in_both_chats
async def test_a_documents_number_below_a_photo_is_no_answer(installation, user):
    clerk = await answer_item(installation, user)
    await clerk.send("I.8")
    await clerk.send_photo()

    restore = installation.take_snapshot()
    for text, number in (
        ("Số 3, ngày 12/03/2026, UBND tỉnh", "3"),
        ("Quyết định công nhận số 3/QĐ-UBND ngày 12/03/2026 của UBND tỉnh", "3/QĐ-UBND"),
    ):
        await send(clerk, text, "ok")
        assert [piece.doc_number for piece in list_evidence(installation)] == [number]
        assert read_points(installation) == {"I.7": 5}
        await clerk.send("4")
        assert read_points(installation) == {"I.7": 5, "I.8": 4}
        restore()


@in_both_chats
async def test_ok_and_done_end_the_list_of_evidence_that_she_opened(installation, user):
    clerk = await answer_item(installation, user)
    await (clerk.send("minh chứng") if user is ZaloUser else clerk.choose("Thêm minh chứng"))
    await clerk.send_photo()
    assert clerk.is_offered("Xong")

    restore = installation.take_snapshot()
    for word in ("ok", "xong rồi ạ", "👍🏻"):
        await send(clerk, word, "8", "4")
        assert read_points(installation) == {"I.7": 5, "I.8": 4}
        restore()


@in_both_chats
async def test_a_photo_hours_after_the_answer_is_asked_about(installation, user):
    clerk = await answer_item(installation, user)
    await installation.stage.later(hours=3)
    await clerk.send("cảm ơn")
    await clerk.send_photo()
    assert list_proved(installation) == []

    await send(clerk, "I.2", "8", "4")
    assert list_proved(installation) == ["I.2"]
    assert read_points(installation) == {"I.7": 5, "I.8": 4}


@in_both_chats
async def test_a_sentence_below_a_receipt_may_move_the_photo_or_answer_an_item(installation, user):
    clerk = await answer_item(installation, user)
    await clerk.send_photo()
    await clerk.send("ảnh đó là của mục bồi dưỡng giáo viên cháu ạ, cô gửi nhầm")
    await clerk.choose("Chuyển ảnh sang I.8")
    await send(clerk, "8", "4 điểm, theo kế hoạch số 12/KH-UBND ngày 10/1/2026", "ok")

    assert [(x.code, x.doc_number) for x in list_evidence(installation)] == [("I.8", "")]
    assert read_points(installation) == {"I.7": 5, "I.8": 4}


@in_both_chats
async def test_the_move_is_offered_beside_the_way_to_its_item(installation, user):
    clerk = await answer_item(installation, user)
    await clerk.send_photo()
    await clerk.send("ảnh đó là của mục xếp loại chi bộ cháu ạ, cô gửi nhầm")

    assert clerk.is_offered("Mở I.3 Xếp loại chi bộ")
    if user is ZaloUser:
        assert "Chuyển ảnh sang I.3" in clerk.screen
    await clerk.choose("Chuyển ảnh sang I.3")
    assert list_proved(installation) == ["I.3"]


@in_both_chats
async def test_a_sentence_at_the_list_of_evidence_may_move_the_photo(installation, user):
    clerk = await answer_item(installation, user)
    await (clerk.send("minh chứng") if user is ZaloUser else clerk.choose("Thêm minh chứng"))
    await clerk.send_photo()
    await clerk.send("Ấy chết, ảnh vừa rồi tôi gửi nhầm, chuyển sang mục xếp loại chi bộ giúp tôi")

    await clerk.choose("Chuyển ảnh sang I.3")
    assert list_proved(installation) == ["I.3"]


async def test_a_document_needs_no_issuer_where_no_decision_is_asked_for(installation):
    clerk = await answer_item(installation, TelegramUser)
    caption = "Báo cáo số 45/BC-UBND ngày 15/10/2026"
    await clerk.phone.send_photo(picture(), caption=caption)
    assert "Số 45/BC-UBND ngày 15/10/2026" in clerk.screen
    [photo] = list_evidence(installation)
    assert (photo.doc_number, photo.issuer, photo.caption) == ("45/BC-UBND", "", caption)

    await send(clerk, f"{caption} của UBND xã", "ok")
    await clerk.send_photo(1)
    await clerk.send_photo(2)
    await send(clerk, "Báo cáo số 46/BC ngày 16/10/2026", "ok")
    await send(clerk, "Kế hoạch số 7/KH ngày 02/01/2026", "ok")
    documents = {(piece.doc_number, piece.issuer) for piece in list_evidence(installation)}
    assert documents == {("45/BC-UBND", "UBND xã"), ("46/BC", ""), ("7/KH", "")}


@in_both_chats
async def test_the_report_that_an_answer_cites_can_be_its_note(installation, user):
    clerk = await answer_item(installation, user)
    grounds = "theo báo cáo số 12/BC-UBND ngày 10/1/2026"

    restore = installation.take_snapshot()
    for texts in (
        ("I.8", f"4 điểm, {grounds}"),
        ("I.8", f"4 điểm {grounds}"),
        ("I.8", f"I.8=4 {grounds}"),
        (f"mục I.8 được 4 điểm, {grounds}",),
        (f"bồi dưỡng giáo viên 4 điểm {grounds}",),
        (f"Mục 8 trường tôi được 4 điểm thôi, {grounds}",),
        ("I.8", f"trường tôi được 4 điểm thôi, {grounds}"),
        ("I.8=4", "I.8", f"4 điểm, {grounds}"),
    ):
        await send(clerk, *texts)
        await clerk.choose("Lưu kèm ghi chú")
        assert read_points(installation) == {"I.7": 5, "I.8": 4}
        assert installation.stage.rows(Entry, code="I.8")[0].note == grounds
        restore()


@in_both_chats
async def test_a_sentence_that_cites_a_report_elsewhere_can_be_the_note(installation, user):
    clerk = await answer_item(installation, user)

    restore = installation.take_snapshot()
    for text in (
        "Theo báo cáo số 15/BC ngày 5/10/2026 trường có 2 em bỏ học nên tôi chấm 5,5 điểm",
        "Trường tôi được 4 điểm, căn cứ báo cáo số 45/BC-THPT ngày 15/10/2026",
        "Theo báo cáo tổng kết năm học, mục này đạt 6 điểm",
        "đạt tối đa, có báo cáo số 21 ngày 1/10",
    ):
        await send(clerk, "I.8", text)
        await clerk.choose("Lưu kèm ghi chú")
        assert installation.stage.rows(Entry, code="I.8")[0].note == text
        restore()

    await send(clerk, "I.8", "năm nay trường tôi được 4 điểm thôi")
    assert not clerk.is_offered("Lưu kèm ghi chú")


@in_both_chats
async def test_a_question_or_reminder_about_a_document_describes_no_photo(installation, user):
    clerk = await answer_item(installation, user)
    document = "báo cáo số 12/BC-UBND ngày 12/03/2026 của UBND xã"
    await clerk.send_photo()
    await send(clerk, f"{document} có dùng được không?", f"chiều mai nhắc tôi gửi {document}")

    assert [piece.doc_number for piece in list_evidence(installation)] == [""]
    assert clerk.is_offered("Hủy")


async def test_done_does_not_drop_a_document_number_that_is_read_back(installation):
    clerk = await answer_item(installation, ZaloUser)
    await clerk.send("minh chứng")
    await clerk.send_photo()
    await clerk.send("may quá, cảm ơn cháu")
    assert "⚠️" not in clerk.screen

    await send(clerk, "Báo cáo số 45/BC-UBND ngày 15/10/2026 của UBND xã", "xong rồi")
    assert "LƯU" in clerk.screen
    await send(clerk, "LƯU", "LƯU")
    assert [piece.doc_number for piece in list_evidence(installation)] == ["45/BC-UBND"]


async def test_the_code_of_another_item_is_no_figure(installation):
    clerk = await answer_item(installation, ZaloUser)
    await send(clerk, "I.7", "cho cô xem minh chứng mục I.2")

    assert "I.2" in clerk.screen
    assert not clerk.is_offered("Đúng, lưu")


@in_both_chats
async def test_a_level_may_mention_another_item(installation, user):
    clerk = await answer_item(installation, user)
    await send(clerk, "I.3", "Hoàn thành tốt nhiệm vụ, minh chứng ở mục I.2")

    assert "Ghi “Hoàn thành tốt nhiệm vụ” là kết quả năm 2026?" in clerk.screen


async def test_answers_away_from_the_sheet_are_read_back_under_its_name(installation):
    head, _ = await open_scoring(installation, TelegramUser)
    await send(head, "/tucham", "I.2=3", "/start")

    await send(head, "sửa điểm mục I.2 của Nguyễn Trãi", "I.2=5")
    assert "Tổng kết năm 2026 · Trường THPT Lê Lợi" in head.screen
    assert read_points(installation) == {"I.2": 3}

    await head.send("ok")
    assert read_points(installation) == {"I.2": 5}


async def test_further_answers_at_home_join_those_that_are_read_back(installation):
    _, clerk = await open_scoring(installation, TelegramUser)
    await send(clerk, "/start", "I.6=1", "I.5=2", "i.6=3")
    assert read_points(installation) == {}

    await clerk.send("ok")
    assert read_points(installation) == {"I.5": 2, "I.6": 3}


async def test_an_answer_in_between_ends_with_her_question_in_one_line(installation):
    clerk = await answer_item(installation, ZaloUser)
    await send(clerk, "3", QUESTION)

    *answer, question = clerk.screen.splitlines()
    assert "16/11" in "".join(answer)
    assert question.startswith("I.3 Xếp loại chi bộ")
    assert "B. Hoàn thành tốt" in question
    await clerk.send("B")
    assert clerk.screen.startswith("✓ I.3: Hoàn thành tốt nhiệm vụ → 4/6")


async def test_a_yes_to_an_answer_brings_the_read_back_again(installation):
    clerk = await answer_item(installation, ZaloUser)
    await send(clerk, "sửa mục I.7 thành 2", QUESTION)

    restore = installation.take_snapshot()
    for word in ("ok", "ừ được", "vâng", "/-strong"):
        await clerk.send(word)
        assert clerk.screen.startswith(ASKED_AGAIN)
        assert read_points(installation) == {"I.7": 5}
        await clerk.send(word)
        assert read_points(installation) == {"I.7": 2}
        restore()


@in_both_chats
async def test_a_yes_to_a_reminder_saves_nothing_and_loses_nothing(installation, user):
    clerk = await answer_item(installation, user)
    await clerk.send("sửa mục I.7 thành 2")
    await let_days_pass(installation.stage, 4)
    assert clerk.screen.startswith("Kính nhắc")
    assert clerk.screen.endswith("Nhắn CHẤM để bắt đầu.") == (user is ZaloUser)

    await clerk.send("vâng")
    assert read_points(installation) == {"I.7": 5}
    if user is ZaloUser:
        await clerk.choose("Xem lại phần chưa lưu")
    await clerk.send("👍")
    assert read_points(installation) == {"I.7": 2}


async def test_a_reminder_beside_her_question_takes_an_unused_letter(installation):
    head, clerk = await open_scoring(installation, ZaloUser)
    await installation.stage.later(days=1)
    await send(clerk, "CHẤM", "3")
    await head.send("nhắc các đơn vị chưa nộp")
    await head.choose("Gửi")
    await wait_for_news(installation.stage)
    assert clerk.screen.splitlines()[-1].startswith("Nhắn G ")

    restore = installation.take_snapshot()
    await clerk.send("G")
    assert clerk.screen.startswith("Phần I.")
    restore()
    await clerk.send("B")
    assert clerk.screen.startswith("✓ I.3")


async def test_thanks_for_a_reminder_open_no_form(installation):
    _, clerk = await open_scoring(installation, ZaloUser)
    for text in ("cảm ơn", "Y", "thêm", "7"):
        await clerk.send(text)
        assert clerk.screen.endswith("Nhắn CHẤM để bắt đầu.")

    await clerk.send("A")
    assert clerk.screen.startswith("Phần I.")


@in_both_chats
async def test_the_check_and_the_commands_read_answers(installation, user):
    _, clerk = await open_scoring(installation, user)
    await send(clerk, "/submit", "I.1=5\nI.2=4", "/submit", "mục I.4 được 3 điểm", "ok")
    await send(clerk, "/score I.5=2", "/start", "I.6=1", "ok")
    for command in ("/submit 45 28 20", "/score 88", "40, 25, 15"):
        await clerk.send(command)
        assert clerk.screen.startswith("Chưa lưu. Đồng chí nhắn mỗi mục một dòng, ví dụ I.1=")

    assert read_points(installation) == {"I.1": 5, "I.2": 4, "I.4": 3, "I.5": 2, "I.6": 1}


async def test_corrections_below_a_file_are_saved_with_it(installation):
    _, clerk = await open_scoring(installation, TelegramUser, TABLE)
    filled = [(*row, "2,5") if row[0].isdecimal() else row for row in TABLE]
    await clerk.send("/tucham")
    await clerk.phone.send_file("tu-cham.docx", word_file(filled))
    await send(clerk, "sửa mục I.6 thành 3 điểm", "I.7=1", "/score I.7=4")
    await send(clerk, "I.8 được 5, I.9 được 6", "I.1=99")
    assert clerk.screen.startswith("⚠️")
    assert "58 điểm" in clerk.screen
    assert read_points(installation) == {}

    await clerk.choose("Ghi nhận 20 thay đổi")
    points = read_points(installation)
    assert [points.pop(f"I.{row}") for row in range(6, 10)] == [3, 4, 5, 6]
    assert [*points.values()] == [Decimal("2.5")] * 16


@pytest.mark.in_ci
async def test_an_order_comes_before_a_remark_on_her_vote(installation):
    head, _ = await open_scoring(installation, ZaloUser)
    await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu")
    await head.choose("Việc khác", "Mở biểu quyết")
    await send(head, "menu", "/bieuquyet")
    await head.choose("Đồng ý")

    restore = installation.take_snapshot()
    for order, reply in (
        ("hủy cuộc biểu quyết này đi vì ghi sai số tiền", "Vì sao hủy biểu quyết này?"),
        ("thôi không biểu quyết nữa, hủy đi", "Vì sao hủy biểu quyết này?"),
        ("cho tôi xin biên bản kiểm phiếu", "Kết quả bỏ phiếu"),
    ):
        await head.send(order)
        assert reply in head.screen
        assert list_doubted(installation.stage) == []
        restore()
    for remark in ("tôi bấm nhầm", "à mà 1 triệu thì đồng ý", "thôi tôi không đồng ý nữa"):
        await head.send(remark)
        assert head.screen.startswith("Phiếu vẫn là Đồng ý.")
        assert len(list_doubted(installation.stage)) == 1
        restore()


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "says", "offer"),
    [
        ("no, I don't agree with these scores", "Phiếu chưa được gửi", "Xác nhận: Không đồng ý"),
        ("I vote no", "⚠️", "Không đồng ý"),
    ],
)
async def test_dissent_below_a_call_is_told_that_it_is_no_vote(installation, text, says, offer):
    head, clerk = await open_scoring(installation, TelegramUser, TABLE)
    for person in (head, clerk):
        await person.send("/submit")
        await person.choose("đạt tối đa", "Nộp, tổng")
    await head.send("/vote")
    await head.choose("bảng điểm", "Mở biểu quyết")
    await wait_for_news(installation.stage)

    await clerk.send(text)

    assert says in clerk.screen
    assert clerk.is_offered(offer), clerk.phone.buttons
    assert list_votes(installation.stage) == {}


async def test_a_wish_to_object_is_no_answer_to_a_call_about_something_else(installation):
    head, clerk = await open_scoring(installation, TelegramUser, TABLE)
    await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu")
    await head.choose("Việc khác", "Mở biểu quyết")
    await wait_for_news(installation.stage)
    assert "quỹ cụm" in clerk.screen

    await clerk.send("tôi muốn khiếu nại điểm")

    assert "quỹ cụm" not in clerk.screen
    assert list_votes(installation.stage) == {}


@pytest.mark.in_ci
async def test_the_code_of_an_ended_vote_brings_the_one_that_is_open(installation):
    head, clerk = await open_scoring(installation, ZaloUser)

    async def open_vote(matter):
        await head.send(f"lấy ý kiến việc {matter}")
        await head.choose("Việc khác", "Mở biểu quyết")
        await wait_for_news(installation.stage)

    await open_vote("góp quỹ cụm 2 triệu")
    old_code = find_key(clerk.screen, "Đồng ý")
    for person in (clerk, head):
        await person.choose("Đồng ý")
    await wait_for_news(installation.stage)
    await head.choose("kiểm phiếu")
    await clerk.send(old_code)
    assert "đã kết thúc" in clerk.screen

    await open_vote("góp quỹ cụm 1 triệu")
    await clerk.send(old_code)
    assert clerk.screen.startswith("⚠️ Mã này của cuộc biểu quyết đã kết thúc.")
    assert len(installation.stage.rows(OpenVote)) == 2

    await clerk.choose("Đồng ý")
    assert len(installation.stage.rows(OpenVote)) == 3


async def test_the_count_that_publishes_a_corrected_table_says_so(installation):
    head, deputy = await open_scoring(installation, ZaloUser, TABLE)
    for person in (head, deputy):
        await send(person, "CHẤM", "ĐẠT HẾT", "ĐẠT HẾT 2", "NỘP")

    async def pass_table():
        await wait_for_news(installation.stage)
        for person in (deputy, head):
            await person.choose("Đồng ý")
        await wait_for_news(installation.stage)
        await head.choose("kiểm phiếu")
        return head.screen

    await head.send("/bieuquyet")
    await head.choose("bảng điểm", "Mở biểu quyết")
    assert "Đã công bố" not in await pass_table()
    await send(head, "công bố kết quả", "CHỐT")
    await send(head, "sửa mục I.4 của Nguyễn Trãi xuống 4 điểm vì chỉ có 4 giải", "CHỐT")
    await wait_for_news(installation.stage)
    await deputy.choose("Xem đề nghị", "Xác nhận sửa")
    await send(head, "menu", "CHỐT", "MỞ")

    assert "Đã công bố kết quả" in await pass_table()
    assert installation.stage.rows(Period)[0].stage is Stage.PUBLISHED


@pytest.mark.in_ci
async def test_a_ballot_takes_no_signed_copy_and_a_greeting_doubts_no_vote(installation):
    head, clerk = await open_scoring(installation, ZaloUser, TABLE)
    await send(clerk, "CHẤM", "ĐẠT HẾT", "ĐẠT HẾT 2", "NỘP")
    await clerk.choose("Gửi bản đã ký")
    await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu")
    await head.choose("Việc khác", "Mở biểu quyết")
    await wait_for_news(installation.stage)
    code = find_key(clerk.screen, "Đồng ý")

    await clerk.send_photo()
    assert len(installation.stage.rows(SheetFile)) == 1

    await send(clerk, code, "/bieuquyet", "chào em")
    assert list_votes(installation.stage) == {1: ["yes"]}
    assert list_doubted(installation.stage) == []


def make_long_table():
    rows = []
    for part in ("I", "II", "III", "IV"):
        rows.append((part, f"Nhóm nhiệm vụ {part}", "25"))
        rows += [(str(row), f"Nhiệm vụ thứ {row} của nhóm {part}", "3") for row in range(1, 9)]
        rows.append(("9", f"Báo cáo của nhóm {part}", "1"))
    return (*rows, ("", "Tổng cộng", "100"))


@pytest.mark.in_ci
@pytest.mark.parametrize(("has_photos", "messages"), [(False, 16), (True, 21)])
async def test_the_messages_of_a_sheet_of_36_items(installation, has_photos, messages):
    _, clerk = await open_scoring(installation, ZaloUser, make_long_table())
    before = len(clerk.texts)
    await clerk.follow_reminder()
    for short_items in ((3, 4), (5,), (6,), (7,)):
        for item in short_items:
            await send(clerk, str(item), "2")
            if has_photos:
                await clerk.send_photo(item)
        await clerk.confirm_part()
    await clerk.choose("Nộp, tổng 95")

    assert len(clerk.texts) - before == messages
    assert len(list_proved(installation)) == 5 * has_photos
