"""The three main jobs, each as one short conversation in Zalo."""

from datetime import timedelta

from models.scoring.tables import Submission
from models.voting.tables import Motion, MotionState, OpenVote
from tests.voting.sessions import SessionDriver
from tests.zalo.reading_helpers import find_more
from tests.zalo.sheet_call_helpers import be_called_to_sheet
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def test_a_representative_submits_her_sheet(stage):
    chat = await be_called_to_sheet(stage)
    for text in ("chấm", "2", "7", "đạt hết", "đạt hết 2", "không có", "ok"):
        await chat.send(text)

    assert not stage.rows(Submission)

    receipt = await chat.send("nộp")

    assert [submission.receipt in receipt for submission in stage.rows(Submission)] == [True]


async def test_the_head_opens_a_vote_and_a_member_casts_it(stage):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    await head.send("/bieuquyet Góp quỹ cụm 2 triệu?")
    await head.send("mở")
    await head.send(find_more(head.last))
    await head.send(head.key("Vẫn mở"))  # although six units have not joined

    assert not stage.rows(Motion, state=MotionState.OPEN), "a letter only reads the act back"

    await head.send("mở")
    await notified(stage)

    assert "Góp quỹ cụm 2 triệu?" in member.last
    assert (await member.send("P2")).startswith("✅ Không đồng ý")
    assert [vote.marks for vote in stage.rows(OpenVote)] == [["no"]]


async def test_a_verb_opens_no_vote_before_its_question_could_be_read(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    SessionDriver(stage)  # the other leaders join
    await head.send("/bieuquyet Góp quỹ cụm 2 triệu?")
    stage.app.dispatcher.reading = timedelta(seconds=5)

    assert (await head.send("mở")).startswith("Bot chưa làm gì.")
    assert not stage.rows(Motion)

    await stage.later(minutes=1)
    await head.send("mở")

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.OPEN]


async def test_a_unit_that_owes_its_sheet_is_reminded_before_the_deadline(stage):
    chat = await be_called_to_sheet(stage)
    called = len(chat.received)
    await stage.later(days=11, hours=1)
    await notified(stage)

    assert len(chat.received) > called
    assert "chưa nộp" in chat.last.lower()
    assert chat.last.endswith("Nhắn CHẤM để bắt đầu.")
