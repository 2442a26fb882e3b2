"""Publishing tells the groups the ranking, and each unit its rank."""

import re
from datetime import timedelta

import pytest

from models.record.queries import find_chain_head
from models.shared.messaging_tables import ZaloGroup
from models.voting.rules.motion import MotionKind, VotingForm
from tests.bot.group_helpers import linked, list_buttons
from tests.databases import OTHER_CLUSTER
from tests.scoring.way import PeriodDriver
from tests.voting.conference.sitting_helpers import Sitting

pytestmark = pytest.mark.telegram


async def lock_table(stage):
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    period.appraise_all()
    period.open(days=1)
    stage.clock.advance(timedelta(days=2))
    period.agree()
    await stage.settle()
    return period


async def publish(stage, period, group):
    """Return what the group is sent at once."""
    before = len(group.posts)
    period.publish()
    await stage.settle()
    return [post.data["text"] for post in group.posts[before:]]


def find_checkpoint(stage):
    return stage.do(lambda session: find_chain_head(session, 1)).mark


@pytest.mark.parametrize("hours", [0, 14], ids=["by day", "at night"])
async def test_the_group_gets_the_ranking_at_once_and_only_once(either_stage, hours):
    stage = either_stage
    member = await stage.joins("Cục Hải quan")
    _, group = await linked(stage)
    stage.clock.advance(timedelta(hours=hours))
    (post,) = await publish(stage, await lock_table(stage), group)

    assert post.startswith("🏆 ")
    assert post.endswith(find_checkpoint(stage))
    rank, total = re.search(r"(\d)\. Cục Hải quan: (.+)", post).groups()

    await stage.later(hours=10)
    assert sum(post.data["text"].startswith("🏆") for post in group.posts) == 1
    assert f"Đơn vị mình đạt {total} điểm, xếp hạng {rank}." in "".join(member.texts)


async def test_the_published_table_has_its_ranking_in_the_text(stage):
    member = await stage.joins("Cục Hải quan")
    period = await lock_table(stage)
    period.publish()
    await stage.settle()

    await member.tap_data(f"ranking.show:{stage.period().id}:0")

    ranked = re.findall(r"^\W*\d\. (.+)", member.card, re.MULTILINE)
    assert len(ranked) == 8, member.card
    assert sum("Hải quan" in line for line in ranked) == 1


async def test_a_group_without_results_still_gets_the_checkpoint(stage):
    _, group = await linked(stage)
    stage.do(lambda session: session.merge(ZaloGroup(cluster_id=1, muted="results")))
    (post,) = await publish(stage, await lock_table(stage), group)

    assert post.endswith(find_checkpoint(stage))
    assert "Hải quan" not in post


async def test_the_groups_ballot_leads_only_members_to_the_scores(stage):
    member = await stage.joins("Cục Hải quan")
    _, group = await linked(stage)
    room = Sitting(stage)
    room.open(room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN))
    await stage.settle()
    start = list_buttons(group.posts[-1])[-1]["url"].rpartition("=")[2]

    assert not re.search(r"\b998\b", group.last)
    readers = member, stage.stranger(), await stage.joins("", cluster=OTHER_CLUSTER)
    for phone in readers:
        await phone.send(f"/start {start}")
    assert ["998" in phone.text for phone in readers] == [True, False, False]
