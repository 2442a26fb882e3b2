"""Where neither table nor head names the honours, screens ask and scripts get the province's."""

import pytest

from handlers.voting.words import make_motion_wording
from models.honours.actions.honour_plan import prepare_votes
from models.honours.queries.honour_plan import load_plan
from models.people.tables import Cluster
from models.voting.actions.agenda import add_usual_motions
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion
from tests.honours.honour_years import reach_honours
from tests.scoring.sheets.submission_helpers import presses


def count_honour_votes(stage, words=""):
    return sum(words in motion.title for motion in stage.rows(Motion, kind=MotionKind.HONOUR))


@pytest.mark.parametrize("call", [prepare_votes, add_usual_motions])
async def test_a_released_call_drafts_the_provinces_honours(stage, call):
    hall = await reach_honours(stage, level="")
    words, source = make_motion_wording("vi", stage.rows(Cluster, id=1)[0].kind, 2026)

    if call is prepare_votes:
        plan = stage.do(lambda session: load_plan(session, 1, 2026))
        hall.votes.by(prepare_votes, plan, "Bình xét", source, words)
    else:
        hall.votes.by(add_usual_motions, stage.rows(Motion)[0].session_id, source, words)

    assert count_honour_votes(stage, "UBND tỉnh") == 4
    assert stage.rows(Cluster, id=1)[0].honour_level == ""


async def test_filling_an_agenda_asks_for_the_level(stage):
    head = (await reach_honours(stage, level="")).phone
    await presses(head, "agenda.make:1:0:1:7")
    assert "Chọn cấp khen thưởng" in head.card
    assert count_honour_votes(stage) == 0

    await head.tap("Cờ thi đua của Bộ")

    assert count_honour_votes(stage, "của Bộ") == 4
    assert "Đã đưa 7 nội dung" in head.card


async def test_an_agenda_that_is_filled_without_a_level_says_what_it_lacks(stage):
    head = (await reach_honours(stage, level="")).phone
    await presses(head, "agenda.make:1:0:1:7")

    await head.tap("Để phần khen thưởng lại sau")

    assert count_honour_votes(stage) == 0
    assert "Đã đưa 3 nội dung" in head.card
    assert "chưa chọn cấp khen thưởng" in head.card


async def test_the_vote_asks_for_the_level_and_lets_her_change_it(stage):
    head = (await reach_honours(stage, level="")).phone
    await presses(head, "decide.list:1")
    await head.tap("Khen thưởng")
    assert stage.rows(Cluster, id=1)[0].honour_level == ""

    for label in ("của Chính phủ", "Chọn cấp", "của Bộ", "Sửa danh sách", "Hải quan"):
        await head.tap(label)
    await head.tap("Cờ thi đua của Bộ")

    assert "Cờ thi đua của Bộ: 2 đơn vị, thường chỉ có 1." in head.card
    assert "Chính phủ" not in head.card
