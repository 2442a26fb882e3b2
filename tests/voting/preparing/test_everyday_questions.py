"""A quick vote is as easy as a chat's poll. The messages are model-written."""

from dataclasses import replace
from datetime import datetime
from random import Random

import pytest

from handlers.intents.classifier.models import FreeTextKind
from handlers.intents.commands.free_text import Wording
from handlers.intents.commands.vote_question import quote_question, widen_question
from handlers.intents.parsing.splitting import read_vote_order
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.dates import ZONE
from models.voting.refusals import ShareNeeded
from models.voting.rules.corrections import can_be_foreseen
from models.voting.rules.further_options import add_options, read_further_options
from models.voting.rules.motion import USUAL_BALLOT, VotingForm, check_motion
from models.voting.rules.quick_vote import convert_to_plurality, parse_question
from models.voting.rules.stated_terms import find_trailing_words
from models.voting.tables import Motion
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.intents.turns import with_turn
from tests.record.record_helpers import checked
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page

OUTING = "Đi tham quan ở đâu?\nHạ Long\nSầm Sơn\nCửa Lò"
SECRETARY = "Ai làm thư ký?\nLê Văn Bình\nTrần Thị Cúc"


def parse(text):
    return parse_question(text, VotingForm.OPEN, USUAL_BALLOT, at_meeting=False)


def test_a_question_stays_whole_wherever_the_tagger_cuts_it():
    rng = Random(9)  # noqa: S311 - seeded
    question = "mức đóng quỹ 2 triệu mỗi trường, chi vào hội thao, cần hai phần ba tán thành"
    length = len(Sentence.read(question).tokens)
    for _ in range(100):
        order = rng.choice(["lấy ý kiến", "cho cả cụm biểu quyết việc", "mở bỏ phiếu kín:"])
        ending = rng.choice(["", " nhé", ". Xin cảm ơn"])
        first = len(Sentence.read(order).tokens)
        tagged = range(*sorted(rng.sample(range(first, first + length), 2)))
        sentence = Sentence.read(f"{order} {question}{ending}")
        wording = widen_question(Wording(sentence, {FreeTextKind.TEXT: [tagged]}))

        assert quote_question(wording) == question, (order, tagged)


async def test_any_order_gives_its_whole_question(stage):
    head = await stage.head()
    questions = {
        "mở biểu quyết": "",
        "biểu quyết tặng cờ cho Kho bạc": "Tặng cờ cho Kho bạc",
        "Biểu quyết cho Kho bạc 95 điểm": "Cho Kho bạc 95 điểm",
        "bầu Kho bạc làm cụm trưởng": "Bầu Kho bạc làm cụm trưởng",
        "biểu quyết góp quỹ trong 2 ngày, cần 2/3 đồng ý": "Góp quỹ, cần 2/3 đồng ý",
        "tạo bình chọn quà tặng hội nghị:\nẤm chén\nSổ tay": "Quà tặng hội nghị\nẤm chén\nSổ tay",
        "biểu quyết thu quỹ, công khai chi tiêu": "Thu quỹ, công khai chi tiêu",
        "lấy ý kiến năm sau họp trực tuyến": "Năm sau họp trực tuyến",
        "start a poll: which venue?\nHall\nLibrary": "Which venue?\nHall\nLibrary",
        "start a vote on buying a new projector": "Buying a new projector",
    }

    def read_orders(turn):
        return {order: read_vote_order(turn, order).text for order in questions}

    assert with_turn(stage, head, read_orders) == questions


async def test_an_order_keeps_the_alternatives_before_its_deadline(stage):
    head = await stage.head()
    question = "giải thể thao năm tới thi cầu lông, bóng chuyền hơi hay kéo co?"
    await head.send(f"Xin ý kiến khối: {question} Trả lời trước 15h ngày mai")

    assert head.card.startswith(
        f"{question.capitalize()}\n\n1. Thi cầu lông\n2. Bóng chuyền hơi\n3. Kéo co\n"
        "Hạn 15:00 thứ Ba 10/11."
    )


@pytest.mark.parametrize(
    ("text", "options"),
    [
        ("Sport: football, chess or table tennis?", ["Football", "Chess", "Table tennis"]),
        ("Venue: Hue or Vinh?", ["Hue", "Vinh"]),
        ("Venue: shall we meet in Hue or Vinh?", []),
        ("Fund: raise it or not?", []),
    ],
)
def test_bare_alternatives_after_a_topic_are_its_options(text, options):
    assert [option.label for option in parse(text).options] == options


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Thế nào?\nTốt\nKhá. Giữ bí mật", "Giữ bí mật"),
        ("Thế nào: tốt, khá. Giữ bí mật\nTốt\nKhá", "Giữ bí mật"),
        ("Ở đâu?\nVinh\nTP. Huế", ""),
        ("Ở đâu?\nVinh. Đi tàu\nHuế. Đi xe", ""),
    ],
)
def test_a_sentence_after_the_options_is_asked_about(text, words):
    assert find_trailing_words(parse(text)) == words


def test_options_give_the_same_vote_however_they_are_sent():
    rng = Random(4)  # noqa: S311 - seeded
    labels = ["Huế", "18/12", "2,5 triệu", "Phương án 1", "không tổ chức", "Sở Văn hóa, Thể thao"]
    for _ in range(100):
        options = rng.sample(labels, rng.randint(2, 5))
        draft = question = rng.choice(["Chọn gì?", "Nơi họp", "Which one?"])
        for option in options:
            text = rng.choice(["", "- ", "1. "]) + option
            for _ in range(rng.choice([1, 2])):
                draft = add_options(draft, read_further_options(draft, text))

        assert parse(draft) == parse("\n".join([question, *options]))


@pytest.mark.parametrize(
    ("draft", "text"),
    [
        (OUTING, "cảm ơn em"),
        (OUTING, "ừ mở đi"),
        (OUTING, "Có đi Huế không"),
        (OUTING, "lấy ý kiến việc góp quỹ"),
        (OUTING, "Nơi tham quan\nHạ Long\nHuế"),
        (OUTING, "Quà tặng\n1. Sổ\n2. Bút"),
        ("Góp bao nhiêu?\n2 triệu", "à nhầm, 3 triệu"),
        ("Nơi họp", "Nơi họp tổng kết"),
        ("Góp quỹ?", "các trường nhớ nộp sớm"),
    ],
)
def test_other_messages_are_no_options(draft, text):
    assert read_further_options(draft, text) == []


@pytest.mark.parametrize(
    ("question", "options"),
    [
        ("Đơn vị nào đăng cai?", ["Kho bạc", "Hải quan", "Thống kê"]),
        ("Họp ngày nào?", ["18/12", "Thứ Hai", "Sáng 22/12"]),
        ("Góp bao nhiêu?", ["1 triệu", "2 triệu", "Không góp"]),
        ("Tham quan năm tới", ["Hạ Long", "Huế", "Cửa Lò"]),
    ],
)
async def test_in_zalo_options_follow_one_message_at_a_time(stage, question, options):
    (head,) = await join_without_page(stage, "Cục Thuế")
    SessionDriver(stage)
    for text in ("/bieuquyet", question, *options, options[-1], "hạn 17h thứ sáu", "mở"):
        await head.send(text)
    [motion] = stage.rows(Motion)

    assert motion.title == question
    assert [option["label"] for option in motion.options] == options
    assert motion.closes_at == datetime(2026, 11, 13, 17, tzinfo=ZONE)


async def test_in_zalo_options_need_not_wait_for_each_reply(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    await head.send("/bieuquyet Họp ở đâu?")
    for message in [head.write("Huế"), head.write("Vinh")]:
        await stage.later(seconds=2)
        await head.deliver(message)

    assert head.last.startswith("Họp ở đâu?\n\n1. Huế\n2. Vinh\n")


@pytest.mark.parametrize(
    ("draft", "label"),
    [
        ("Họp ở đâu?\nLê Lợi\nNhà hàng Sen", "Thay, bỏ câu hỏi và phương án cũ"),
        ("Họp ở nhà hàng Sen?", "Thay, bỏ câu hỏi cũ"),
    ],
)
async def test_the_choice_to_replace_a_draft_says_what_is_lost(stage, draft, label):
    head = await stage.head()
    await head.send(f"/bieuquyet {draft}")
    await head.send("à thôi bỏ nhà hàng, thay bằng Kim Đồng")

    assert head.buttons[:3] == ["Thêm vào", label, "Không"]

    await head.tap(label)

    assert "Sen" not in head.card


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "order",
    [
        "không phải, đấy là hai nơi",
        "rút lại cuộc biểu quyết này",
        "kiểm phiếu",
        "chase the rest",
        "hủy biểu quyết bảng điểm vì còn sai",
        "nhắc mấy đơn vị còn lại giúp chị",
        "hủy giấy mời",
        "xóa biểu quyết",
    ],
)
async def test_an_order_or_a_correction_becomes_an_option_only_if_she_says_so(stage, order):
    head = await stage.head()
    await head.send(f"/bieuquyet {OUTING}")
    await head.send(order)
    await head.tap("Không")

    assert "3. Cửa Lò\nHạn" in head.card

    await head.send("Huế")
    await head.send(order)
    await head.tap("Thêm vào")

    assert f"4. Huế\n5. {order}\nHạn" in head.card


@pytest.mark.parametrize("text", ["Nhắc nhở", "Nhắc nhở\nPhê bình", "- Nhắc nhở"])
async def test_a_warning_or_a_list_of_options_is_no_order_about_the_vote(stage, text):
    head = await stage.head()
    await head.send("/bieuquyet Xử lý nộp muộn thế nào?\nTrừ điểm\nKhông nhận")
    await head.send(text)

    assert "2. Không nhận\n3. Nhắc nhở\n" in head.card


@pytest.mark.by_page_too
@pytest.mark.parametrize("name", ["Anh Huy", "Chị Dung", "Đ/c Được", "Chị Mai", "Quang Huy"])
async def test_a_person_is_an_option_though_the_name_is_spelt_like_an_order(stage, name):
    head = await stage.head()
    await head.send(f"/bieuquyet {SECRETARY}")
    await head.send(name)

    assert f"2. Trần Thị Cúc\n3. {name}\nHạn 16:00" in head.card


@pytest.mark.by_page_too
@pytest.mark.parametrize("name", ["Huy", "Mai", "Anh huy", "Chị mai"])
async def test_a_doubtful_name_neither_drops_the_draft_nor_moves_its_deadline(stage, name):
    head = await stage.head()
    await head.send(f"/bieuquyet {SECRETARY}")
    await head.send(name)
    await head.tap("Thêm vào")

    assert f"2. Trần Thị Cúc\n3. {name}\nHạn 16:00" in head.card


@pytest.mark.parametrize("name", ["Anh Huy", "Chị Dung", "Lan"])
async def test_a_name_is_an_option_while_another_text_is_asked_about(stage, name):
    head = await stage.head()
    for text in (f"/bieuquyet {SECRETARY}", "kiểm phiếu", name):
        await head.send(text)

    assert f"2. Trần Thị Cúc\n3. {name}\nHạn 16:00" in head.card
    assert "Chưa lưu “kiểm phiếu”" in head.card


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "texts",
    [
        ["gia hạn thêm 1 ngày"],
        ["cho thêm một ngày nữa"],
        ["xin gia hạn 1 ngày"],
        ["give them 2 more days"],
        ["đổi hạn", "thêm 1 ngày"],
    ],
)
async def test_she_who_asks_for_more_time_is_asked_until_when(stage, texts):
    head = await stage.head()
    for text in (f"/bieuquyet {SECRETARY}", *texts):
        await head.send(text)

    assert "Bot chưa đổi gì. Biểu quyết mở đến khi nào?" in head.card

    await head.send("16h thứ tư")

    assert "2. Trần Thị Cúc\nHạn 16:00 thứ Tư" in head.card


async def test_more_time_may_be_an_option_of_a_vote_on_more_time(stage):
    head = await stage.head()
    await head.send("/bieuquyet Gia hạn nộp bao lâu?")
    await head.send("Thêm 2 ngày")
    await head.tap("Thêm vào")

    assert "1. Thêm 2 ngày" in head.card


@pytest.mark.parametrize(
    ("text", "reply"), [("Hủy", "đã bỏ bản nháp"), ("huy", "đã bỏ bản nháp"), ("mai", "Hạn 23:59")]
)
async def test_an_order_that_is_not_spelt_as_a_name_is_obeyed(stage, text, reply):
    head = await stage.head()
    await head.send(f"/bieuquyet {SECRETARY}")
    await head.send(text)

    assert reply in head.card


async def test_in_zalo_people_whose_names_are_spelt_like_orders_reach_the_ballot(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    SessionDriver(stage)
    names = ["Anh Huy", "Chị Mai", "Chị Dung"]
    for text in ("/bieuquyet Ai làm thư ký?", *names, "Mai", "thêm vào", "16h thứ tư", "mở"):
        await head.send(text)
    [motion] = stage.rows(Motion)

    assert [option["label"] for option in motion.options] == [*names, "Mai"]


async def test_in_zalo_an_order_about_the_vote_stays_off_the_ballot(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    SessionDriver(stage)
    for text in ("/bieuquyet Họp ở đâu?", "Huế", "Vinh", "kiểm phiếu", "không", "mở"):
        await head.send(text)
    [motion] = stage.rows(Motion)

    assert [option["label"] for option in motion.options] == ["Huế", "Vinh"]


async def test_an_option_is_added_and_removed_and_outlives_a_new_wording(stage):
    head = await stage.head()
    await head.send("/bieuquyet Quà tặng")
    await head.send("ấm chén")
    await head.tap("Thêm vào")
    for option in ("sổ tay", "bút"):
        await head.send(option)
    await head.tap("Sửa câu hỏi")
    removal = head.data("Bỏ phương án cuối")
    await head.tap_data(removal)
    await head.tap_data(removal)
    await head.tap("Sửa câu hỏi")
    await head.send("Tặng quà gì?")

    assert head.card.startswith("Tặng quà gì?\n\n1. ấm chén\n2. sổ tay\nHạn")


async def test_english_words_bind_or_are_asked_about(stage):
    head = await stage.head()
    SessionDriver(stage)  # so that no warning names units without a voter
    for question, shown, first_button in (
        ("Which is best? Water Board, Library or Parks Office", "3. Parks Office", "công khai"),
        ("Approve the budget? Deadline 17:00 13/11", "17:00 thứ Sáu 13/11", "công khai"),
        ("Approve the budget? Deadline Friday 5pm", "17:00 thứ Sáu 13/11", "công khai"),
        ("Approve the budget? Deadline as usual", "⚠️", "công khai"),
        ("Approve the budget? (anonymous)", "Approve the budget?\n", "bỏ phiếu kín"),
        ("Which days? (multiple choice)\nMonday\nFriday", "được chọn nhiều", "công khai"),
        ('"Where shall we meet?" "Town hall" "Library"', "⚠️ “Town hall", "công khai"),
        ("Approve the budget? Two thirds needed", "khi có 6/8 đơn vị đồng ý", "công khai"),
        ("Góp 2 triệu? Ai im lặng coi như đồng ý", "⚠️ “Ai im lặng", "công khai"),
        ("Góp 2 triệu? Trân trọng!", "Góp 2 triệu?", "công khai"),
        ("Shall we meet on Monday or Tuesday?", "mỗi phương án một dòng", "đồng ý hay không"),
    ):
        await head.send(f"/vote {question}")

        assert shown in head.card
        assert ("⚠️" in head.card) == ("⚠️" in shown)
        assert first_button in head.buttons[0]

    await head.tap("đồng ý hay không")

    assert head.card.startswith("Shall we meet on Monday or Tuesday?\n\nĐồng ý")


async def test_the_most_votes_win_by_the_next_working_afternoon(either_stage):
    stage = either_stage
    head = await stage.head()
    sitting = SessionDriver(stage)
    await stage.later(days=4)  # a Friday
    await head.send(f"/bieuquyet {OUTING}")
    await head.tap("công khai")
    [motion] = stage.rows(Motion)
    sitting.id = motion.session_id
    sitting.cast_all(motion.id, *["o2"] * 4, *["o1"] * 3, "o3")
    sitting.close_early(motion.id)

    assert motion.closes_at == datetime(2026, 11, 16, 16, tzinfo=ZONE)
    assert sitting.motion(motion.id).result["elected"] == ["o2"]
    assert "số phiếu cao nhất" in said_in(sitting, numbered(sitting))
    assert "ĐẠT" in checked(stage)


async def test_a_majority_is_asked_for_and_given_up_and_a_tie_is_voted_on_again(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    await head.send(f"/bieuquyet {OUTING}")
    await head.send("cần quá bán")

    assert "cần 5/8 phiếu" in head.card

    for label in ("Tỷ lệ thông qua", "Số phiếu cao nhất", "Đổi hạn", "12/11", "công khai"):
        await head.tap(label)
    [motion] = stage.rows(Motion)
    sitting.cast_all(motion.id, *["o1", "o2"] * 3, "o3", "o3")
    sitting.close_early(motion.id)

    assert motion.closes_at == datetime(2026, 11, 12, 16, tzinfo=ZONE)
    assert sitting.motion(motion.id).result["further"] == "run_off"
    assert sitting.motion(motion.id).result["candidates"] == ["o1", "o2"]


def test_only_a_choice_that_says_so_goes_without_a_majority():
    usual = parse(OUTING)
    plurality = convert_to_plurality(usual).terms

    assert usual.terms.thresholds[0].count_needed(8) == 5
    assert [can_be_foreseen(plurality, 8, cast) for cast in (3, 4)] == [False, True]

    for options, terms in (((), plurality), (usual.options, replace(plurality, preset=""))):
        with pytest.raises(ShareNeeded):
            check_motion(usual.kind, usual.form, usual.title, options, terms)
