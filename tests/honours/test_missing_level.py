"""Where neither table nor head names the honours, the screens ask for their level."""

from models.people.tables import Cluster
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion
from tests.honours.honour_years import reach_honours
from tests.scoring.sheets.submission_helpers import presses


def count_honour_votes(stage, words=""):
    return sum(words in motion.title for motion in stage.rows(Motion, kind=MotionKind.HONOUR))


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
