"""A named vote with one choice is cast by a tap or by its own words, and by nothing less."""

import asyncio
from datetime import timedelta
from random import Random

import pytest
from sqlalchemy import update

from bot.playground.telegram.user_actions import send_user_text
from models.shared.messaging_tables import Letter, LetterState
from models.shared.text import fold_text
from models.voting.actions.conferences.voting_method import remember_manner
from models.voting.rules.motion import MotionKind, Option, VotingForm
from models.voting.rules.typed_choice import (
    find_mentioned_opinion,
    find_mentioned_option,
    find_named_choice,
    read_opinion,
)
from models.voting.rules.voting_method import Manner
from models.voting.tables import Envelope, MotionState, OpenVote, ReviewSession
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item
from tests.voting.casting.ballot_helpers import VOTER, opened, ready
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

LABELS = {"yes": "Đồng ý", "no": "Không đồng ý", "o1": "Hà Nam", "o2": "Hạ Nam", "o3": "12"}


@remembered_conversation
async def call_voter(stage, form=VotingForm.OPEN, **fields):
    await stage.head()  # or else the voter, who is her deputy, may hear of that below the call
    phone, sitting = await ready(stage)
    motion = sitting.add(form=form, **fields)
    await opened(stage, phone, sitting)
    await wait_for_call(stage)
    return phone, sitting, motion


async def wait_for_call(stage):
    """Tick until the call has left, which on PostgreSQL can take more than one round."""
    for _ in range(50):
        if not stage.rows(Letter, kind="ballot-open", state=LetterState.WAITING):
            return
        await asyncio.sleep(0.05)
        await stage.later(seconds=0)
    pytest.fail("The call was not sent")


def list_marks(stage):
    return [vote.marks for vote in stage.rows(OpenVote)]


def test_only_a_choices_whole_words_name_it():
    rng = Random(65)  # noqa: S311 - seeded
    for _ in range(200):
        key = rng.choice(["yes", "no", "o1", "o2"])
        words = rng.choice([str, str.upper, str.lower])(LABELS[key])
        polite = rng.choice(["", "Dạ, ", "tôi "]) + words + rng.choice(["", " ạ", ".", " nhé!"])
        other = rng.choice(["chưa {}", "{}?", "{} à", "{} không", "nếu {}"]).format(words)

        assert find_named_choice(polite, LABELS) == key, polite
        assert (find_named_choice(other, LABELS), read_opinion(other)) == (None, None), other


@pytest.mark.parametrize(
    ("text", "key"), [("khong dong y", "no"), ("ha nam", None), ("đông y", None), ("12", None)]
)
def test_accents_may_be_left_out_where_no_doubt_remains(text, key):
    assert find_named_choice(text, LABELS) == key


def test_a_statement_mentions_a_choice_unless_it_asks_denies_or_names_two():
    rng = Random(65)  # noqa: S311 - seeded
    statements = ["à không, tôi {} cơ", "nghĩ lại rồi, {} anh ạ", "cho tôi đổi thành {}"]
    others = ["tôi chưa {}", "không thể {}", "ai {}", "có {} không", "{}?", "đồng ý hay không {}"]
    for _ in range(100):
        key = rng.choice(["yes", "no"])
        statement, other = (rng.choice(x).format(LABELS[key]) for x in (statements, others))

        assert find_mentioned_opinion(statement) == find_mentioned_option(statement, LABELS) == key
        assert find_mentioned_opinion(other) is find_mentioned_option(other, LABELS) is None, other
    assert find_mentioned_option("tôi thích ha nam hơn", LABELS) is None


@pytest.mark.parametrize("spell", [str, fold_text])
def test_an_option_is_not_chosen_by_speaking_against_it(spell):
    days = {"first": "Ngày 1/2", "second": "Ngày 2/2"}
    objections = (
        "{} thì tôi bận|trừ {} ra|bỏ {} đi|tôi phản đối {}|{} tôi đi vắng"
        "|{} thì muộn|{}, tôi bận|{} à, không được|tôi bận rồi, {}|{} tôi nghỉ|tôi vắng {}"
    )
    preferences = (
        "tôi thích {} hơn|{} là hợp lý|đơn vị tôi bỏ phiếu cho {}|thôi, {} đi|vâng, tôi muốn {}"
        "|tôi chọn {}, hôm sau tôi bận|☑️ {} nhé, cảm ơn"
    )
    for forms, key in ((objections, None), (preferences, "first")):
        for form in forms.split("|"):
            assert find_mentioned_option(spell(form.format("ngày 1/2")), days) == key, form
    assert find_mentioned_option("ngày 1/2 tối", days) is None


def test_an_option_is_named_by_any_part_that_is_only_its_own():
    labels = {"tue": "Thứ ba 12/1", "fri": "Thứ sáu, ngày 15/1/2027", "none": "Không họp mặt"}
    for text in ("thứ sáu", "thu 6 nhe", "15/1", "không, tôi chọn thứ sáu cơ mà"):
        assert find_mentioned_option(text, labels) == "fri", text
    assert find_mentioned_option("thứ 3 ngày 12/1", labels) == "tue"
    for text in ("thứ", "5/1", "thứ ba 15/1", "thứ ba thì thôi", "thứ ba 19/1", "họp mặt"):
        assert find_mentioned_option(text, labels) is None, text


@pytest.mark.by_page_too
async def test_an_unread_text_at_an_ended_vote_shows_the_one_that_is_open(stage):
    phone, sitting, ended = await call_voter(stage)
    await sitting.run_out(ended)
    sitting.add(form=VotingForm.OPEN, title="Góp quỹ hai triệu")
    sitting.open()
    await stage.later(seconds=2)
    await phone.tap_data(f"ballot.show:{ended}")

    await phone.send("chưa nhất trí, cao quá")

    assert "không được tính là phiếu" in phone.card
    assert "Góp quỹ hai triệu" in phone.card
    assert "Không đồng ý" in phone.buttons


@pytest.mark.by_page_too
@pytest.mark.parametrize("text", ["15/1 chị đi công tác em ạ", "ngày nào cũng được trừ thứ năm"])
async def test_an_answer_to_a_call_is_not_taken_for_small_talk(stage, text):
    phone, sitting = await ready(stage)
    days = [Option("thursday", "Thứ năm 14/1"), Option("friday", "Thứ sáu 15/1")]
    sitting.add(MotionKind.CHOICE, VotingForm.OPEN, options=days)
    sitting.open()
    await stage.later(seconds=2)

    await phone.send(text)
    assert "không được tính là phiếu" in phone.card

    await phone.send("/start")
    await phone.send("thứ năm em nhé")
    assert "Xác nhận: Thứ năm 14/1" in phone.buttons
    assert list_marks(stage) == []


async def test_a_typed_confirmation_names_the_button_that_casts(stage):
    phone, _, motion = await call_voter(stage)
    await phone.tap_data(f"ballot.show:{motion}")
    await phone.send("nhất trí")

    for text in ("xác nhận", "đúng rồi"):
        await phone.send(text)

        assert phone.card.count("bấm “Xác nhận: Đồng ý”") == 1, text
    assert list_marks(stage) == []


@pytest.mark.by_page_too
async def test_a_text_at_the_receipt_is_read_back_or_said_to_change_nothing(stage):
    phone, _, _ = await call_voter(stage)
    await phone.send("đồng ý")
    for text in ("khoan, cho tôi rút lại phiếu", "vâng"):
        await phone.send(text)
        assert "chưa làm đổi phiếu" in phone.card

    await phone.send("xin lỗi anh, cho tôi đổi thành không đồng ý")

    assert "Xác nhận: Không đồng ý" in phone.buttons
    assert "vẫn tính phiếu cũ: Đồng ý" in phone.card
    assert list_marks(stage) == [["yes"]]


@pytest.mark.parametrize("is_marked", [False, True])
async def test_an_order_to_send_on_a_ballot_is_not_about_the_sheet(stage, is_marked):
    stage.open_period()
    phone, _, motion = await call_voter(stage)
    await phone.tap_data(f"ballot.show:{motion}")
    if is_marked:
        await phone.send("nhất trí")
    buttons = phone.buttons

    for text in ("gửi đi", "nộp luôn nhé", "gui di em", "xong rồi, gửi giúp tôi", "nộp phiếu"):
        await phone.send(text)

        assert phone.buttons == buttons, text
        assert ("bấm “Xác nhận: Đồng ý”" in phone.card) == is_marked, text
    assert list_marks(stage) == []

    await phone.send("nộp bảng tự chấm")

    assert "Kiểm tra" in phone.card


@pytest.mark.parametrize("is_scoring", [False, True])
async def test_a_sentence_of_assent_below_the_call_is_read_back(stage, is_scoring):
    if is_scoring:
        await at_item(stage, 1)
    phone, _, _ = await call_voter(stage)

    await phone.send("bên tôi nhất trí 100%")

    assert "Xác nhận: Đồng ý" in phone.buttons
    assert list_marks(stage) == []


async def test_a_statement_that_casts_nothing_is_told_so_and_a_question_is_not(stage):
    stage.open_period()
    phone, _, motion = await call_voter(stage)
    texts = ("tôi không phản đối", "sao cũng được, theo đa số", "xác nhận", "bao giờ hết hạn nộp?")
    warned = []
    for text in texts:
        await phone.tap_data(f"ballot.show:{motion}")
        await phone.send(text)
        warned.append(phone.card.count("không được tính là phiếu"))

    assert warned == [1, 1, 1, 0]
    assert list_marks(stage) == []


async def test_a_held_button_that_led_to_a_confirmation_still_does(stage):
    phone, _, motion = await call_voter(stage)
    await phone.tap_data(f"ballot.show:{motion}")
    await phone.tap_data(phone.data("Đồng ý").replace("ballot.tap", "ballot.pick"))
    await phone.tap("Không đồng ý")

    assert list_marks(stage) == []

    await phone.tap("Xác nhận")

    assert list_marks(stage) == [["no"]]


async def test_no_tap_casts_a_secret_ballot(stage):
    phone, _, _ = await call_voter(stage, VotingForm.SECRET)
    await phone.send("đồng ý")
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap_data(phone.data("Đồng ý").replace("ballot.pick", "ballot.tap"))

    assert stage.rows(Envelope) == []


async def test_a_tap_after_the_end_counts_nothing(stage):
    phone, _, _ = await call_voter(stage)
    stage.clock.advance(timedelta(hours=1))
    await phone.tap("Đồng ý")

    assert list_marks(stage) == []
    assert "09:30" in phone.toast


@pytest.mark.by_page_too
async def test_the_choices_own_words_answer_the_call_and_a_change_is_read_back(either_stage):
    phone, _, _ = await call_voter(either_stage)
    await phone.send("đồng ý")

    assert "Lựa chọn hiện tại:\nĐồng ý" in phone.card

    await phone.send("không đồng ý")

    assert "Xác nhận: Không đồng ý" in phone.buttons
    assert list_marks(either_stage) == [["yes"]]


async def hold_back(phone, *texts):
    """Write texts that Telegram delivers only later, and return their updates."""
    for text in texts:
        send_user_text(phone.stage.world, phone.person, phone.chat, text)
    return await phone.stage.pull()


@pytest.mark.in_ci
@pytest.mark.telegram
@pytest.mark.parametrize("texts", [["không đồng ý"], ["/vote", "không đồng ý"]])
async def test_words_that_were_written_before_the_call_are_only_read_back(either_stage, texts):
    stage = either_stage
    phone, sitting = await ready(stage)
    delayed = await hold_back(phone, *texts)
    sitting.add(form=VotingForm.OPEN)
    await opened(stage, phone, sitting)
    await wait_for_call(stage)

    await stage.app.accept(delayed)
    await stage.settle()

    assert list_marks(stage) == []
    assert "Xác nhận: Không đồng ý" in phone.buttons


@pytest.mark.telegram
async def test_a_late_answer_to_one_call_casts_nothing_in_the_next_vote(stage):
    phone, sitting, first = await call_voter(stage)
    delayed = await hold_back(phone, "đồng ý")
    await sitting.run_out(first)
    await stage.later(hours=1)
    sitting.add(form=VotingForm.OPEN)
    await opened(stage, phone, sitting)

    await stage.app.accept(delayed)
    await stage.settle()

    assert list_marks(stage) == []


@pytest.mark.telegram
async def test_words_below_the_call_are_cast_whatever_the_clocks_say(stage):
    phone, _, _ = await call_voter(stage)
    later = stage.clock() + timedelta(seconds=5)
    stage.do(lambda session: session.execute(update(Letter).values(sent_at=later)).rowcount)

    await phone.send("đồng ý")

    assert list_marks(stage) == [["yes"]]


async def test_words_that_fit_two_votes_are_read_back(stage):
    phone, sitting, first = await call_voter(stage)
    await phone.tap_data(f"ballot.show:{first}")
    sitting.add(form=VotingForm.OPEN)
    await opened(stage, phone, sitting)
    await phone.send("đồng ý")

    assert phone.card.startswith("Nội dung 2")
    assert "Xác nhận: Đồng ý" in phone.buttons
    assert list_marks(stage) == []


async def test_an_options_name_casts_it_only_at_its_ballot(stage):
    options = [Option("a", "Kho bạc"), Option("b", "Thống kê")]
    phone, _, _ = await call_voter(stage, kind=MotionKind.QUICK, options=options)
    stage.clock.advance(timedelta(seconds=1))
    await phone.send("/start")
    for text, label in (("Kho bạc", "Kho bạc"), ("2", "Thống kê"), ("tôi chọn kho bạc", "Kho bạc")):
        await phone.send(text)
        assert f"Xác nhận: {label}" in phone.buttons

    assert list_marks(stage) == []

    await phone.send("/vote")
    await phone.send("Kho bạc")

    assert list_marks(stage) == [["a"]]


async def test_a_double_tap_on_opening_does_not_cast_the_heads_vote(stage):
    head, _ = await stage.head(), SessionDriver(stage)
    await head.send("/poll Họp sáng?")
    stage.mind_reading()
    await head.tap("công khai")
    await head.tap("Đồng ý")

    assert list_marks(stage) == []

    stage.clock.advance(timedelta(seconds=1))
    await head.tap("Đồng ý")

    assert list_marks(stage) == [["yes"]]


async def test_the_head_is_told_once_when_the_last_unit_has_voted(either_stage):
    stage = either_stage
    head, sitting = await stage.head(), SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    sitting.cast_all(motion, *["yes"] * 7)
    await stage.later(seconds=2)

    assert stage.rows(Letter, kind="ballot-complete") == []

    sitting.cast_all(motion, *["yes"] * 8)
    await stage.later(seconds=2)
    await stage.restart()
    await stage.later(seconds=2)

    assert sum("Cả 8 đơn vị đã bỏ phiếu:" in text for text in head.texts) == 1

    await head.tap("Kiểm phiếu", settle=False)  # both presses come before the button is gone
    await head.tap("Kiểm phiếu")

    assert sitting.motion(motion).state is MotionState.CLOSED
    assert any("Thông qua: 8/8 đồng ý." in text for text in head.texts)


@pytest.mark.by_page_too
async def test_the_chair_votes_on_her_own_screen(stage):
    await stage.joins("Kho bạc")  # if only the chair has a phone, the room votes by hands
    head, room = await stage.head(), Room(stage)
    room.by(remember_manner, room.cluster_id, Manner.PHONES)
    await stage.settle()
    await head.send("/bieuquyet Nghỉ giải lao?")
    await head.tap("Việc khác")
    await head.tap("công khai")
    await head.tap_data(f"chair.show:{stage.rows(ReviewSession, id=room.id)[0].meeting_id}")
    await head.tap("Không đồng ý", message_id=head.card_id)

    assert head.card.startswith("Đã ghi phiếu của Cục Thuế Thanh Hóa: Không đồng ý.")
    assert "1/8 đã bỏ phiếu" in head.card
    assert list_marks(stage) == [["no"]]


async def test_words_of_the_next_step_point_to_its_button(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    sitting.cast_all(motion, *["yes"] * 8)
    for _ in range(2):
        await head.send("kiểm phiếu")

    assert "bấm “Kiểm phiếu”" in head.card
    assert sitting.motion(motion).state is MotionState.OPEN


async def test_home_holds_the_choices_of_a_quick_vote_on_the_page(stage):
    stage.by_page = VOTER
    phone, _, _ = await call_voter(stage, kind=MotionKind.QUICK)
    await phone.send("/start")

    assert phone.card.startswith("Biểu quyết: Nội dung 1")

    await phone.tap("Không đồng ý", message_id=phone.card_id)

    assert list_marks(stage) == [["no"]]


async def test_the_list_of_results_leads_only_the_head_to_an_open_vote(stage):
    voter, sitting, motion = await call_voter(stage)
    head = await stage.head()
    for phone in (head, voter):
        await phone.tap_data(f"results.list:{sitting.motion(motion).session_id}")

    assert not any(label.startswith("1") for label in voter.buttons)
    await head.tap("1.")
    assert "Kho bạc" in head.card
