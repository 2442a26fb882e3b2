"""What the head is told from the count to the sent dossier, and after a reopening."""

from datetime import timedelta

from models.scoring.actions import stage_changes as steps
from models.voting.rules.motion import MotionKind, VotingForm
from tests.documents.sample_files import docx
from tests.documents.stored_papers_helpers import decided_year
from tests.documents.years import forget_editions, unpack
from tests.voting.sessions import SessionDriver

WHY = "Cộng nhầm điểm thưởng"


def pass_vote(sitting, kind):
    motion = sitting.add(kind, VotingForm.OPEN, title="Thông qua dự thảo")
    sitting.open(motion)
    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)


async def count_enclosed_minutes(year):
    return sum(name.startswith("05") for name in unpack(await year.download()))


async def test_a_paper_sent_unfinished_keeps_its_warning_until_it_is_corrected(stage):
    year = await decided_year(stage)
    await year.act(f"honours.sending:{year.key}")
    assert "Đã gửi hồ sơ" not in year.phone.card
    await year.phone.tap("Hôm nay")
    await year.act(f"dossier.paper:{year.key}:minutes")
    await year.phone.send_file("Biên bản.docx", docx())

    await year.act(f"dossier.show:{year.key}")
    assert "Biên bản họp bình xét · ⚠️ Chưa xong lúc gửi" in year.phone.card
    await year.act(f"dossier.corrected:{year.key}:2")
    assert "Biên bản họp bình xét · ✅" in year.phone.card


async def test_an_unrelated_poll_is_neither_asked_for_nor_enclosed(stage):
    year = await decided_year(stage)
    poll = SessionDriver(stage)
    pass_vote(poll, MotionKind.DOCUMENT)
    await year.act(f"results.number:{year.id}")
    await year.phone.tap("Hồ sơ đề nghị")
    assert "Biên bản kiểm phiếu · ✅" in year.phone.card

    await year.act(f"results.number:{poll.id}")
    await year.send()
    assert await count_enclosed_minutes(year) == 1
    forget_editions(stage)
    assert await count_enclosed_minutes(year) == 2, "as an earlier version sent it"


async def test_a_reopening_warns_of_the_vote_the_dossier_and_the_old_ranks(stage):
    deputy = await stage.joins("Quản lý thị trường")
    year = await decided_year(stage)
    head = year.phone
    await year.act(f"agreeing.reopen:{year.period_id}")
    assert "⚠️" not in head.card
    pass_vote(year, MotionKind.SCORE_TABLE)
    await year.send()
    assert "mở lại" not in head.card

    await year.act(f"agreeing.reopen:{year.period_id}")
    await head.send(WHY)
    asked = head.card
    year.by(steps.ask_reopening, year.period_id, WHY)
    await year.act(f"agreeing.second:{year.period_id}", deputy)
    for card in (asked, deputy.card):
        assert "phải biểu quyết lại" in card
        assert "Hồ sơ đã gửi ngày 11/11/2026" in card

    until = stage.clock() + timedelta(days=1)
    year.by(steps.confirm_reopening, year.period_id, until, who="Quản lý thị trường")
    await stage.later(minutes=1)
    assert any("đã được mở lại hoặc sửa" in text for text in head.texts)
    await year.act(f"honours.show:{year.key}")
    assert "hạng hiện nay có thể đã khác" in head.card
