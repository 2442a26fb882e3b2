"""`/results` leads to the published ranking, and a corrected ranking says what it replaces."""

from models.scoring.tables import Reopening
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.rules.motion import VotingForm
from tests.bot.group_helpers import linked, list_buttons
from tests.scoring.score_table.correcting_helpers import DEPUTY, REASON, ask_own_correction
from tests.voting.corrections.table_votes_helpers import Review
from tests.zalo.reading_helpers import find_key
from tests.zalo.zalo_chat_helpers import join_without_page

TABLE = "🏆 Bảng điểm: Tổng kết năm 2026"
REPLACES = "Bảng điểm này thay cho bảng đã công bố trước đó."


def lock_table_and_count_another_vote(stage):
    review = Review(stage)
    review.lock()
    motion = review.add(form=VotingForm.OPEN, title="Góp quỹ cụm")
    review.open(motion)
    review.decide(motion)
    return review


async def test_the_latest_vote_leads_to_the_ranking_once_that_is_published(either_stage):
    member = await either_stage.joins("Hải quan")
    _, group = await linked(either_stage, member)
    review = lock_table_and_count_another_vote(either_stage)
    await member.send("/results")
    assert TABLE not in member.buttons

    review.way.publish()
    await either_stage.later(minutes=1)
    await member.send("/results")
    assert "Góp quỹ cụm" in member.buttons[0]
    await member.tap(TABLE)
    assert "Đã công bố" in member.card
    await group.says(member, "/results")
    [link] = list_buttons(group.posts[-1])
    assert link["url"].endswith(f"start=table_{review.period_id}")


async def test_in_zalo_the_ranking_has_the_first_letter(stage):
    [member] = await join_without_page(stage, "Hải quan")
    lock_table_and_count_another_vote(stage).way.publish()
    await stage.later(minutes=1)

    await member.send("/ketqua")
    assert find_key(member.last, TABLE) == "A"


async def test_only_a_corrected_ranking_says_that_it_replaces_another(either_stage):
    stage = either_stage
    member = await stage.joins("Hải quan")
    _, group = await linked(stage, member)
    review = Review(stage)
    review.lock()
    review.way.publish()
    await stage.later(minutes=1)
    assert "🏆" in group.last
    assert REPLACES not in group.last + member.text

    review.by(ask_own_correction, review.sheet_id, "I.1.1", "98", REASON)
    review.by(confirm_correction, review.period_id, stage.rows(Reopening)[0].id, who=DEPUTY)
    await stage.later(minutes=1)
    assert group.last.splitlines()[1] == REPLACES
    assert REPLACES in member.text
