"""A meeting by Zalo alone. `-s` prints the transcripts."""

import re
from dataclasses import replace

import pytest

from bot.zalo.keywords import PlainAnswer, read_answer, split_letters
from models.meetings.actions import rollcall
from models.meetings.tables import Presence
from models.people.tables import AddressKind
from models.shared.messaging_tables import Inbox
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from models.voting.actions.witnessing import ask_to_confirm_results
from models.voting.queries.results import load_group_results
from models.voting.rules.motion import MotionKind, Option, VotingForm
from models.voting.tables import Motion, MotionState, OpenVote
from tests.meetings.meetings import TITLE, Gathering
from tests.notifications.mail_helpers import PAGE
from tests.voting.room import Room, SparseSitting
from tests.voting.sessions import USUAL, SessionDriver
from tests.zalo.zalo_chat_helpers import at_first_item, notified, start

CROSSED, LATE, NOT_YET = "Chưa ghi nhận", "câu hỏi trước", "Chưa xác nhận"
PLAN, REPORT = "Thông qua kế hoạch năm 2027", "Thông qua báo cáo tổng kết"


async def seat_voter(stage, kind=AddressKind.ZALO_BOT, **options):
    voter = await (await start(stage, kind)).join("Kho bạc", **options)
    await stage.head()
    return voter, SparseSitting(stage)


async def call_vote(sitting, title=PLAN, form=VotingForm.OPEN, **fields):
    motion = sitting.add(form=form, title=title, **fields)
    sitting.open()
    await notified(sitting.stage)
    return motion


def list_votes(stage):
    return {vote.motion_id: vote.marks for vote in stage.rows(OpenVote) if not vote.hand}


def read_code(chat):
    return re.search(r"^(X\d\d)\. ", chat.last, re.MULTILINE)[1]


# -- roll call ------------------------------------------------------------------------------------


@pytest.mark.parametrize("answer", ["A", "Dạ, có mặt ạ"])
async def test_roll_call_takes_one_message(stage, answer):
    chat = await (await start(stage)).join("Kho bạc")
    meeting = Gathering(stage)
    await notified(stage)

    assert TITLE in chat.last

    await chat.send("A")
    stage.clock.advance(meeting.row.starts_at - stage.clock())
    await notified(stage)
    meeting.by(rollcall.open_roll, meeting.id, None)
    await notified(stage)

    assert re.search(rf"{TITLE}.*\d\d:\d\d.*\nA\. ✅ Có mặt", chat.last, re.DOTALL)
    assert "có mặt" in await chat.send(answer)
    assert [stay.unit_id for stay in stage.rows(Presence)] == [meeting.unit("Kho bạc")]

    await chat.send("A")
    print(chat.transcript())

    assert [stay.left_at for stay in stage.rows(Presence)] == [None]


# -- a named vote ---------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("first", "second", "marks"),
    [
        ("A", "A", ["yes"]),
        ("b", "đúng rồi", ["no"]),
        ("Dạ, nhất trí ạ", "đồng ý", ["yes"]),
        ("không", "xác nhận", ["no"]),
    ],
)
async def test_a_letter_or_another_word_is_read_back(stage, first, second, marks):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)

    assert re.search(rf"{PLAN}.*đến 09:30.*\nA\. Đồng ý\nB\. Không đồng ý", voter.last, re.DOTALL)
    assert PLAN in await voter.send(first)
    assert list_votes(stage) == {}

    await voter.send(second)
    print(voter.transcript())

    assert list_votes(stage) == {motion: marks}


async def test_the_choices_own_words_cast_it_and_can_change_it(stage):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)

    assert re.search(f"{PLAN}.*Đã ghi.*Đồng ý", await voter.send("Dạ, đồng ý ạ"), re.DOTALL)
    assert list_votes(stage) == {motion: ["yes"]}

    await voter.send("đổi")
    await voter.send("khong dong y")

    assert list_votes(stage) == {motion: ["no"]}


async def test_neither_a_number_nor_an_objection_marks_an_option(stage):
    voter, sitting = await seat_voter(stage)
    days = [Option(f"day{day}", f"Ngày {day}/2") for day in (2, 3, 1)]
    await call_vote(sitting, kind=MotionKind.CHOICE, options=days)

    for text in ("2", "ngày 1/2 thì tôi bận"):
        assert "Xác nhận" not in await voter.send(text), text
    assert "Xác nhận: Ngày 2/2" in await voter.send("tôi thích ngày 2/2 hơn")
    assert "Muốn chọn khác, nhắn sửa trước" in voter.last
    assert "Muốn chọn khác" not in await voter.send("sửa")
    assert list_votes(stage) == {}


@pytest.mark.parametrize(
    ("correction", "votes"),
    [("ấy nhầm, thứ sáu nhé", [["friday"]]), ("nhầm, hôm cuối tuần", []), ("phương án B", [])],
)
async def test_a_yes_after_a_correction_never_casts_the_rejected_option(stage, correction, votes):
    voter, sitting = await seat_voter(stage)
    days = [Option("tuesday", "Thứ ba 12/1"), Option("friday", "Thứ sáu 15/1")]
    await call_vote(sitting, kind=MotionKind.CHOICE, options=days)

    for text in ("A", correction, "vâng"):
        await voter.send(text)

    assert list(list_votes(stage).values()) == votes


@pytest.mark.parametrize("is_read_back", [False, True])
async def test_a_change_that_crosses_the_count_is_told_that_voting_has_ended(stage, is_read_back):
    voter, _ = await seat_voter(stage)
    sitting = SessionDriver(stage)
    motion = await call_vote(sitting)
    await voter.send("đồng ý")
    if is_read_back:
        await voter.send("không đồng ý")
    for _, name in sitting.units():
        if "Kho bạc" not in name:
            sitting.cast(motion, name, "yes")
    sitting.close_early(motion)

    assert "không thêm hay đổi phiếu nào" in await voter.send("không có ý kiến")
    assert "Bỏ phiếu lại" not in voter.last
    assert "đã bỏ phiếu “Đồng ý”" in voter.last
    assert {tuple(vote.marks) for vote in stage.rows(OpenVote)} == {("yes",)}


async def test_own_words_that_are_not_timed_after_the_call_cast_nothing(stage):
    voter, sitting = await seat_voter(stage)
    early = voter.write("đồng ý")
    await call_vote(sitting)

    assert LATE in await voter.deliver(early)

    await stage.later(seconds=5)
    untimed = voter.write("đồng ý")
    del untimed["message"]["date"]

    assert "Xác nhận: Đồng ý" in await voter.deliver(untimed)
    assert list_votes(stage) == {}


@pytest.mark.parametrize(
    ("minutes", "marks"), [(0, None), (61, None), (75, ["no"])], ids=["open", "just-ended", "past"]
)
async def test_own_words_are_read_back_beside_another_vote(stage, minutes, marks):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting, REPORT)
    await voter.send("đồng ý")
    await stage.later(minutes=min(minutes, 61))
    await stage.later(minutes=max(minutes - 61, 0))
    second = await call_vote(sitting)

    assert PLAN in await voter.send("không đồng ý")
    assert list_votes(stage).get(second) == marks


async def test_agreeing_neither_confirms_nor_changes_a_vote_against(stage):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)
    await voter.send("B")
    for unclear in ("đồng ý", "có", "đồng ý"):
        assert NOT_YET in await voter.send(unclear)

    assert "A. Đồng ý" in await voter.send("không")
    assert list_votes(stage) == {}

    await voter.send("C")
    await voter.send("A")

    assert list_votes(stage) == {motion: ["abstain"]}


async def test_votes_that_are_opened_together_follow_each_other(either_stage):
    voter, sitting = await seat_voter(either_stage, AddressKind.ZALO_OA)
    first = sitting.add(form=VotingForm.OPEN, title=REPORT)
    second = await call_vote(sitting)
    await voter.send("A")

    assert re.search(f"{REPORT}.*Đồng ý.*{PLAN}", await voter.send("A"), re.DOTALL)

    await voter.send("B")
    await voter.send("A")
    print(voter.transcript())

    assert list_votes(either_stage) == {first: ["yes"], second: ["no"]}


@pytest.mark.parametrize("kind", [MotionKind.CHOICE, MotionKind.RANKING])
async def test_several_marks_come_in_one_message(stage, kind):
    voter, sitting = await seat_voter(stage)
    options = [Option(f"o{n}", f"Địa điểm {n}") for n in range(10)]
    is_choice = kind is MotionKind.CHOICE
    fields = (
        {"options": options, "terms": replace(USUAL, seats=2)}
        if is_choice
        else {"options": options[:3]}
    )
    motion = await call_vote(sitting, kind=kind, **fields)

    assert "trong một tin" in voter.last

    if is_choice:
        assert "tối đa 2" in (await voter.send("A B C")).lower()

    await voter.send("b, n" if is_choice else "C A B")
    await voter.send("A")
    print(voter.transcript())

    expected = ["o1", "o9"] if is_choice else ["o2", "o0", "o1"]
    assert list_votes(stage) == {motion: expected}


async def test_a_result_names_its_outcome_and_leaves_the_open_question_standing(stage):
    voter, sitting = await (await start(stage)).join("Kho bạc"), SessionDriver(stage)
    first = await call_vote(sitting, REPORT)
    await voter.send("A")
    await voter.send("A")
    second = await call_vote(sitting)
    early = voter.write("B")
    for _, unit in sitting.units():
        sitting.cast(first, unit, "yes")
    sitting.close_early(first)
    await notified(stage)

    assert re.search(f"{REPORT}.*Thông qua: 8/8 đồng ý.*{PLAN}", voter.last, re.DOTALL)

    await voter.deliver(early)
    await voter.send("A")
    print(voter.transcript())

    assert list_votes(stage)[second] == ["no"]


# -- messages that cross --------------------------------------------------------------------------


async def test_an_answer_written_before_the_next_call_is_not_used(stage):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting, REPORT)
    answer = voter.write("A")
    await call_vote(sitting)

    assert LATE in await voter.deliver(answer)
    assert "Xác nhận" not in voter.last


@pytest.mark.parametrize("answer", ["A", "đồng ý"])
async def test_an_answer_that_fits_two_calls_is_cast_only_by_its_code(stage, answer):
    voter, sitting = await seat_voter(stage)
    first = await call_vote(sitting, REPORT)
    second = await call_vote(sitting)

    assert re.search(f"{CROSSED}.*{PLAN}", await voter.send(answer), re.DOTALL)

    for blind in (answer, "A", "ok", "xác nhận"):
        assert NOT_YET in await voter.send(blind)

    assert list_votes(stage) == {}
    assert REPORT in await voter.send(read_code(voter))

    await voter.send("B")
    await voter.send("A")
    print(voter.transcript())

    assert list_votes(stage) == {first: ["no"], second: ["yes"]}


async def test_a_choice_that_was_read_back_is_finished_before_the_next_call(stage):
    voter, sitting = await seat_voter(stage)
    first = await call_vote(sitting, REPORT)
    await voter.send("B")
    confirmation = voter.write("A")
    await call_vote(sitting)

    assert re.search(f"{PLAN}.*{REPORT}.*\nA\\. Xác nhận", voter.last, re.DOTALL)
    assert re.search(f"{PLAN}.*\nA\\. Đồng ý", await voter.deliver(confirmation), re.DOTALL)
    assert list_votes(stage) == {first: ["no"]}


async def test_a_call_that_has_not_arrived_takes_no_answer(stage):
    voter, sitting = await seat_voter(stage)
    await voter.send("menu")
    voter.platform.timeouts = 2  # the call, and its first repetition
    await call_vote(sitting)

    assert PLAN not in voter.last
    assert LATE in await voter.send("A")
    assert "Xác nhận" not in voter.last


async def test_an_answer_to_an_item_is_no_vote(stage):
    voter = await at_first_item(stage)
    await call_vote(SparseSitting(stage))

    assert CROSSED in await voter.send("có")
    assert NOT_YET in await voter.send("có")
    assert list_votes(stage) == {}


# -- secret ballots, and people who have not consented ---------------------------------------------


async def test_a_secret_ballot_beside_a_named_vote_stays_on_the_page(stage):
    voter, sitting = await seat_voter(stage)
    options = [Option(name, name) for name in ("Sầm Sơn", "Bỉm Sơn")]
    secret = sitting.add(MotionKind.CHOICE, VotingForm.SECRET, title="Họp ở đâu?", options=options)
    named = await call_vote(sitting)
    link = f"{PAGE}/s/ballot.show:{secret}"

    assert re.search(f"Họp ở đâu.*{link}.*{PLAN}", voter.last, re.DOTALL)

    await stage.app.lanes.stop()  # so that the inbox can be looked at before its turn
    await voter.platform.post(voter.write("Bỉm Sơn"))

    assert [row.body for row in stage.rows(Inbox) if row.body]
    assert "Bỉm" not in "".join(row.body for row in stage.rows(Inbox))

    await voter.zalo.restart()

    assert "không tính là phiếu" in voter.last

    await voter.send("A")

    assert link in await voter.send("A")
    assert list_votes(stage) == {named: ["yes"]}
    assert "Sơn" not in "".join(voter.received)


async def test_without_consent_a_call_and_a_result_have_no_title(stage):
    voter, sitting = await seat_voter(stage, agrees=False)
    await call_vote(sitting)

    assert "Nhận phiếu đến 09:30" in voter.last

    await stage.later(minutes=61)
    await notified(stage)

    assert "Cuộc biểu quyết không có hiệu lực" in voter.last
    assert PLAN not in "".join(voter.received)


# -- the witness ----------------------------------------------------------------------------------


async def ask_witness(stage, *titles, after_menu=False):
    witness = await (await start(stage)).join("Kho bạc")
    await stage.head()
    room, motions = Room(stage), []
    for title in titles:
        motions.append(room.add(form=VotingForm.OPEN, title=title))
        room.open()
        room.by(enter_hand, motions[-1], room.unit("Hải quan"), ["no"])
        room.by(enter_remaining_hands, motions[-1], ["yes"])
        room.count_or_ask(motions[-1])
    await notified(stage)

    assert re.search(f"giơ tay: Đồng ý.*{titles[-1]}.*tạm", witness.last, re.DOTALL | re.IGNORECASE)

    await witness.send("menu" if after_menu else "hướng dẫn")
    room.by(ask_to_confirm_results, room.id)
    await notified(stage)
    return witness, motions


def list_provisional(stage):
    def load(session):
        return [x.motion_id for x in load_group_results(session, 1).results if x.is_provisional]

    return stage.do(load)


@pytest.mark.parametrize("answer", ["A", "đúng"])
async def test_a_witness_confirms_all_lists_in_one_message(stage, answer):
    witness, motions = await ask_witness(stage, REPORT, PLAN)

    assert re.search(rf"{PLAN}.*\(1\): Cục Hải quan.*\nA\. Đúng", witness.last, re.DOTALL)
    assert list_provisional(stage) == motions

    await witness.send(answer)
    print(witness.transcript())

    assert list_provisional(stage) == []
    assert {motion.state for motion in stage.rows(Motion)} == {MotionState.CLOSED}


@pytest.mark.parametrize("titles", [[PLAN], [REPORT, PLAN]], ids=["one", "several"])
async def test_a_witness_denies_a_list_in_two_messages(stage, titles):
    witness, motions = await ask_witness(stage, *titles)
    await witness.send(witness.key(f": {PLAN}") if titles[1:] else "không đúng")

    assert list_provisional(stage) == motions
    assert not re.search(r"^A\. ", witness.last, re.MULTILINE)

    await witness.send(read_code(witness))
    print(witness.transcript())

    assert [motion.title for motion in stage.rows(Motion, state=MotionState.VOID)] == [PLAN]


async def test_votes_whose_titles_begin_alike_have_different_choices(stage):
    honour = "Đề nghị tặng Bằng khen của Chủ tịch UBND tỉnh cho Trường Tiểu học"
    schools = ("Kim Đồng", "Tân Lập")
    witness, _ = await ask_witness(stage, *(f"{honour} {school}" for school in schools))

    for school in schools:
        assert re.search(f"Đơn vị tôi bị ghi sai: Đề nghị.*{school}", witness.transcript())
        assert re.search(f"Chưa đúng: Đề nghị.*{school}", witness.last)


async def test_a_letter_that_may_be_for_the_menu_witnesses_nothing(stage):
    witness, motions = await ask_witness(stage, PLAN, after_menu=True)

    assert CROSSED in await witness.send("A")
    assert NOT_YET in await witness.send("A")
    assert list_provisional(stage) == motions

    await witness.send(read_code(witness))
    print(witness.transcript())

    assert list_provisional(stage) == []


async def test_a_confirmation_that_is_sent_twice_does_not_witness_what_follows(stage):
    witness = await (await start(stage)).join("Kho bạc")
    await stage.head()
    room = Room(stage)
    by_hand, own = (
        room.add(form=VotingForm.OPEN, title=REPORT),
        room.add(form=VotingForm.OPEN, title=PLAN),
    )
    room.open(by_hand)
    room.by(enter_remaining_hands, by_hand, ["yes"])
    room.count_or_ask(by_hand)
    room.open(own)
    await notified(stage)
    await stage.later(minutes=3)
    await stage.later(seconds=25)
    await witness.send("B")
    room.by(ask_to_confirm_results, room.id)
    await notified(stage)

    assert "\nA. Đúng" in await witness.choose("Xác nhận")
    assert CROSSED in await witness.send("A")
    assert list_votes(stage) == {own: ["no"]}
    assert list_provisional(stage) == [by_hand]


# -- plain words ----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "answer"),
    [
        ("Vâng ạ", PlainAnswer.YES),
        ("dạ, đúng rồi", PlainAnswer.YES),
        ("tôi nhất trí", PlainAnswer.ASSENT),
        ("Không có.", PlainAnswer.NO),
        ("chua dung", PlainAnswer.NO),
        *((text, None) for text in ("vắng", "vang", "đừng", "dung", "đúng không", "có?", "ạ", "")),
    ],
)
def test_only_a_whole_message_is_a_plain_answer(text, answer):
    assert read_answer(text) is answer


def test_several_letters_are_read_only_from_a_message_of_letters():
    texts = ("a, c và d", "C>A>B", "A A", "A là tôi", "AC", "")

    assert [*map(split_letters, texts)] == [[*"ACD"], [*"CAB"], ["A"], [], [], []]


async def test_a_ballot_comes_at_once_and_takes_gathered_news_along(stage):
    voter, sitting = await seat_voter(stage)
    stage.open_period()
    await stage.later(seconds=1)
    await stage.later(seconds=10)
    assert "Hạn nộp" not in voter.last

    sitting.add(form=VotingForm.OPEN, title=PLAN)
    sitting.open()
    await stage.settle()
    await stage.later(seconds=1)

    assert re.search(rf"Hạn nộp.*Nộp muộn.*{PLAN}.*\nA\. Đồng ý", voter.last, re.DOTALL)


async def test_a_remark_on_a_ballot_is_said_to_be_no_vote(stage):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting)

    assert "không được tính là phiếu" in await voter.send("khoan, để tôi xem lại đã")
    assert list_votes(stage) == {}
