"""Each event of a vote on the scores is one message in each chat, and nobody misses one."""

from datetime import timedelta

import pytest
from sqlalchemy import update

from bot.playground.telegram.user_actions import migrate_to_supergroup
from bot.sending.group_letters import hold_back_news, requeue_vote_cards
from models.people.rules.zalo_posts import PostTopic
from models.people.tables import Role
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.dates import convert_to_local
from models.shared.messaging_tables import Letter, LetterState, ZaloGroup
from models.shared.topic_names import make_turnout_topic
from models.voting.actions.open_votes import extend_vote
from models.voting.actions.score_table_votes import lock_table, publish_table
from models.voting.actions.tellers import enter_written_opinion
from models.voting.rules.motion import VotingForm
from tests.bot.group_helpers import list_buttons
from tests.voting.deciding.vote_chats_helpers import HEAD, InTelegram, InZalo

pytestmark = pytest.mark.telegram  # they count a chat's messages
in_both_chats = pytest.mark.parametrize("chats", [InTelegram, InZalo])

SCORE = "Kho bạc Nhà nước: 980"
PASSED = "Thông qua: 8/8"
RECORDED = "không bị sửa: "
OBJECTIONS = "Nhận ý kiến đến khi kiểm phiếu."


def select_texts(reader, words):
    return [text for text in reader.texts if words in text]


@in_both_chats
async def test_a_member_and_the_group_get_three_messages_each(either_stage, chats):
    vote = await chats(either_stage).begin()
    await vote.open_vote()
    assert OBJECTIONS in vote.group_reads.texts[0]

    await vote.let_all_vote()
    await vote.count()
    await vote.publish()
    await vote.wait(hours=5)  # a checkpoint of its own would have come by now

    texts = vote.member_reads.texts
    if chats is InZalo:
        assert texts.pop(1).startswith("✅ Đồng ý")  # the reply to her code
    ballot, result, rank = texts
    call, group_result, ranking = vote.group_reads.texts
    [heads_result] = select_texts(vote.head_reads, PASSED)
    assert SCORE in ballot
    assert "Đơn vị mình đạt 980 điểm" in rank
    assert "Thông qua khi có 6/8" in call
    assert RECORDED not in call + rank
    assert (SCORE in call, PASSED in call) == (False, False)
    for text in (result, group_result, heads_result):
        assert PASSED in text
        assert RECORDED + vote.read_code("table-agreed") in text
    assert SCORE in ranking
    assert RECORDED not in ranking


async def test_an_ended_call_loses_its_buttons(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_vote()
    await vote.let_all_vote()
    call = vote.group.posts[-1]
    assert list_buttons(call)

    await vote.count()

    call = vote.group.chat.posts[call.id]
    assert "Đã kết thúc" in call.data["text"]
    assert list_buttons(call) == []


async def test_a_named_ballot_takes_her_choice_and_outlasts_her_next_press(either_stage):
    vote = await InTelegram(either_stage).begin()
    await vote.open_vote()

    await vote.choose(vote.member, "Đồng ý")
    await vote.choose(vote.member, "Bỏ phiếu lại")
    await vote.choose(vote.member, "Không đồng ý")
    await vote.choose(vote.member, "Trang chính")
    await vote.wait(minutes=1)

    ballot, _home = vote.member_reads.texts
    assert SCORE in ballot
    assert "Lựa chọn hiện tại:\nKhông đồng ý" in ballot


async def test_a_ballot_keeps_its_scores_if_she_votes_in_the_group_or_not_at_all(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_vote()
    await vote.group.press(vote.member, "Đồng ý")
    await vote.wait(minutes=1)
    [ballot] = vote.member_reads.texts
    assert SCORE in ballot
    assert "Đã ghi nhận biểu quyết" in ballot

    await vote.wait_for_deadline()

    [unanswered] = select_texts(vote.head_reads, SCORE)
    assert "Đã kết thúc" in unanswered


@in_both_chats
async def test_the_reminder_is_the_ballot_and_the_clock_tells_an_absent_head(stage, chats):
    vote = await chats(stage).begin()
    await vote.open_vote()
    vote.let_others_vote()
    await vote.wait_for_reminder()
    [reminder] = vote.member_reads.texts
    assert SCORE in reminder
    assert reminder.startswith("🔔 Mời biểu quyết trước 16:00 hôm nay")
    for text in (reminder, *vote.group_reads.texts):
        assert "ý kiến" not in text.replace("Không có ý kiến", "")

    await vote.choose(vote.member, "Đồng ý")
    assert "nhắc" not in vote.member_reads.texts[-1].lower()

    await vote.wait_for_deadline()

    for reader in (vote.head_reads, vote.member_reads, vote.group_reads):
        [result] = select_texts(reader, RECORDED + vote.read_code("table-agreed"))
        assert "Thông qua: 7/8" in result


@pytest.mark.parametrize("form", [VotingForm.OPEN, VotingForm.SECRET])
async def test_the_groups_reminder_follows_the_vote_to_its_end(either_stage, form):
    vote = await InTelegram(either_stage).begin()
    await vote.open_other_vote(form)
    await vote.wait_for_reminder()
    reminder = vote.group.posts[-1]
    assert "Góp quỹ" in reminder.data["text"]
    assert list_buttons(reminder)

    vote.let_others_vote()
    await vote.wait(minutes=1)
    [text] = vote.group_reads.texts
    assert "Chưa bỏ phiếu (2)" in text

    await vote.wait_for_deadline()

    ended, _result = vote.group_reads.texts
    assert "Góp quỹ" in ended
    assert "Đã kết thúc" in ended
    assert "Chưa bỏ phiếu" not in ended
    assert list_buttons(vote.group.chat.posts[reminder.id]) == []


async def test_the_groups_reminder_of_a_cancelled_vote_loses_its_buttons(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_vote()
    await vote.wait_for_reminder()
    reminder = vote.group.posts[-1]
    assert list_buttons(reminder)

    await vote.cancel("Thiếu điểm thưởng")

    reminder = vote.group.chat.posts[reminder.id]
    assert "Đã kết thúc" in reminder.data["text"]
    assert list_buttons(reminder) == []


async def test_the_groups_reminder_follows_an_extension(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_vote()
    await vote.wait_for_reminder()
    reminder = vote.group.posts[-1]
    later = vote.motion.closes_at + timedelta(days=1)

    vote.review.by(extend_vote, vote.motion.id, later)
    await vote.wait(minutes=1)

    text = vote.group.chat.posts[reminder.id].data["text"]
    assert f"{convert_to_local(later):%H:%M ngày %d/%m/%Y}" in text


async def test_a_reminder_is_not_posted_again_once_it_is_deleted(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_other_vote(VotingForm.OPEN)
    await vote.wait_for_reminder()
    del vote.group.chat.posts[vote.group.posts[-1].id]

    vote.let_others_vote()
    await vote.wait(minutes=1)

    assert vote.group_reads.texts == []


async def test_a_supergroup_gets_the_call_but_no_waiting_edit_of_the_reminder(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_other_vote(VotingForm.OPEN)
    await vote.wait_for_reminder()
    vote.let_others_vote()
    await stage.settle()
    [reminder] = [letter for letter in stage.rows(Letter) if letter.params.get("is_edit")]
    assert reminder.state is LetterState.WAITING

    vote.group.chat = stage.world.chats[migrate_to_supergroup(stage.world, vote.group.chat)]
    await vote.wait(minutes=1)

    [call] = [post for post in vote.group.posts if "một phiếu" in post.data["text"]]
    assert list_buttons(call)[0]["text"] == "Đồng ý"


async def test_a_reminder_that_a_crash_defers_to_the_morning_holds_up_no_edit(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_other_vote(VotingForm.OPEN)
    await vote.wait_for_reminder()
    [reminder] = [letter for letter in stage.rows(Letter) if ":due:ballot:" in letter.key]
    night = convert_to_local(stage.clock()).replace(hour=23)
    topic = make_turnout_topic(vote.motion.id)

    def defer_and_requeue(session):
        letter = session.get_one(Letter, reminder.id)
        letter.state = LetterState.WAITING
        letter.made_at = letter.held_until = night - timedelta(minutes=1)
        assert requeue_vote_cards(session, [topic], night) == {topic}

        assert hold_back_news(session, letter, night)

        assert letter.state is LetterState.WAITING
        assert requeue_vote_cards(session, [topic], night) == set()

    stage.do(defer_and_requeue)


@in_both_chats
async def test_a_reminder_of_a_vote_and_of_objections_keeps_them_apart(stage, chats):
    vote = await chats(stage).begin()
    await vote.open_table()
    await vote.open_other_vote(VotingForm.OPEN)

    await vote.wait_for_reminder()

    text = "\n".join(vote.member_reads.texts)
    objections, _, ballot = text.partition("Mời")
    assert "Chỉ cần nêu ý kiến nếu thấy điểm chưa đúng." in objections
    assert "Góp quỹ" in ballot
    assert "nêu ý kiến" not in ballot

    await vote.choose(vote.member, "Đồng ý")
    assert [cast.marks for cast in vote.review.open_votes(vote.motion.id)] == [["yes"]]
    assert "nhắc" not in vote.member_reads.texts[-1].lower()


@in_both_chats
async def test_a_secret_vote_is_reminded_by_its_deadline_and_its_result_has_a_code(stage, chats):
    vote = await chats(stage).begin()
    await vote.open_other_vote(VotingForm.SECRET)
    vote.let_others_vote()
    await vote.wait_for_reminder()
    [reminder] = vote.member_reads.texts
    assert "16:00" in reminder
    if chats is InTelegram:
        assert vote.member.buttons[0] == "Bỏ phiếu"

    await vote.wait_for_deadline()

    for reader in (vote.head_reads, vote.member_reads, vote.group_reads):
        assert len(select_texts(reader, RECORDED + vote.read_code("closed"))) == 1


@in_both_chats
async def test_everybody_hears_once_of_a_vote_without_a_quorum(stage, chats):
    vote = await chats(stage).begin()
    await vote.open_vote()

    await vote.wait_for_deadline()
    await vote.wait(hours=4)

    for reader in (vote.head_reads, vote.member_reads, vote.group_reads):
        [result] = select_texts(reader, vote.read_code("void"))
        assert "0/8" in result
        assert RECORDED + vote.read_code("void") in result


async def test_the_head_s_board_does_not_call_a_vote_without_a_quorum_cancelled(stage):
    vote = await InTelegram(stage).begin()
    await vote.open_vote()
    await vote.wait_for_deadline()

    await vote.head.tap_data(f"voting.show:{vote.motion.id}")

    assert "không có kết quả" in vote.head.card
    assert "hủy" not in vote.head.card


@in_both_chats
async def test_everybody_hears_once_why_a_vote_is_cancelled(stage, chats):
    vote = await chats(stage).begin()
    await vote.open_vote()

    await vote.cancel("Thiếu điểm thưởng")

    for reader in (vote.head_reads, vote.member_reads, vote.group_reads):
        [result] = select_texts(reader, "đã hủy cuộc biểu quyết. Lý do: Thiếu điểm thưởng")
        assert RECORDED not in result


@in_both_chats
async def test_without_a_group_head_and_member_hold_the_code(stage, chats):
    vote = await chats(stage).begin(has_group=False)
    await vote.open_vote()
    await vote.let_all_vote()

    await vote.count()

    for reader in (vote.head_reads, vote.member_reads):
        assert len(select_texts(reader, vote.read_code("table-agreed"))) == 1
    if chats is InTelegram:
        assert "📋 Tin để gửi vào nhóm" in vote.head.buttons


@in_both_chats
async def test_a_table_without_a_vote_keeps_its_post_and_its_checkpoint(stage, chats):
    vote = await chats(stage).begin()

    await vote.open_table()
    [post] = vote.group_reads.texts
    assert "Mời các đơn vị xem lại bảng điểm" in post

    vote.review.by(lock_table, vote.period_id)
    vote.review.by(publish_table, vote.period_id)
    await vote.wait(minutes=1)

    code = RECORDED + vote.read_code("table-published")
    assert vote.group_reads.texts[-1].endswith(code)
    assert code in vote.member_reads.texts[-1]


async def test_a_zalo_group_that_gets_no_calls_is_told_of_the_table(stage):
    vote = await InZalo(stage).begin()
    stage.do(lambda session: session.execute(update(ZaloGroup).values(muted=PostTopic.VOTES)))

    await vote.open_vote()

    assert len(select_texts(vote.group_reads, "Mời các đơn vị xem lại bảng điểm")) == 1


@in_both_chats
async def test_an_extension_brings_no_code(stage, chats):
    vote = await chats(stage).begin()
    await vote.open_vote()

    vote.review.by(extend_vote, vote.motion.id, vote.motion.closes_at + timedelta(hours=1))
    await vote.wait(hours=4)

    assert select_texts(vote.group_reads, RECORDED) == []


async def test_the_head_who_counts_is_told_what_another_entered_for_her_unit(stage):
    vote = await InTelegram(stage).begin()
    await stage.joins(HEAD, Role.OFFICER)
    await vote.open_vote()
    await vote.choose(vote.member, "Đồng ý")
    vote.let_others_vote()
    paper = NewEvidence(EvidenceKind.PDF, "a" * 64, "y-kien.pdf", 10)
    opinion = vote.motion.id, vote.review.unit(HEAD), ("yes",), "", paper
    vote.review.by(enter_written_opinion, *opinion, role=Role.OFFICER)
    await vote.wait(minutes=10)

    for _ in range(2):  # the first time, the bot waits five minutes for a witness
        await vote.head.send("kiểm phiếu")
        await vote.choose(vote.head, vote.head.buttons[0])
        await vote.wait(minutes=6)

    receipt, letter = select_texts(vote.head_reads, RECORDED)
    assert "Đơn vị mình được tính theo" in receipt + letter
