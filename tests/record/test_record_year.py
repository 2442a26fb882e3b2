"""A whole year in the record: votes, lot, run-off, honours, election, handover, papers."""

from dataclasses import replace
from datetime import timedelta

from models.elections.actions import handover
from models.elections.tables import Handover
from models.honours.actions import honours as act
from models.honours.tables import HonourState
from models.people.tables import Person
from models.record.tables import RecordEntry
from models.voting.actions import counting, open_votes, tie_break_lots
from models.voting.rules.motion import MotionKind, OwnUnitRule, TieStep
from tests.elections.election_helpers import Elections
from tests.honours.honours_helpers import DECISION, TWO, Honours
from tests.record.record_votes_helpers import HALF, PLAIN, good, kinds
from tests.voting.sessions import USUAL

HEIR = "Kho bạc"


class Year(Honours, Elections):
    """A cluster's year by the actions themselves."""


def year_of_honours(year):
    """Votes on what each unit is proposed for, one of them without the unit; then proposals."""
    for name, (_, code) in year.ranks.items():
        own = OwnUnitRule.EXCLUDED if name == HEIR else OwnUnitRule.ALLOWED
        about = {"unit": year.unit(name), "honour": code, "period": year.period_id}
        motion = year.add(MotionKind.HONOUR, title=f"Đề nghị tặng: {name}", subject=about,
                          terms=replace(USUAL, own_unit=own))  # fmt: skip
        year.open(motion)
        for _, unit_name in year.units():
            if own is OwnUnitRule.ALLOWED or name not in unit_name:
                year.cast(motion, unit_name, "yes")
        year.close_early(motion)
    assert all(year.proposal(name) for name in year.ranks)
    year.by(act.record_award, year.proposal("Cục Thuế").id, DECISION)
    assert year.proposal("Cục Thuế").state is HonourState.AWARDED


async def year_of_votes(year):
    """A tie that a lot ends, a run-off, a void vote, the minutes of all that."""
    low = (replace(HALF.thresholds[0], den=4),)
    run_off, lot = (
        year.add(MotionKind.CHOICE, options=PLAIN[:2], title=f"Chọn phương án: {step.value}",
                 terms=replace(HALF, thresholds=low, ties=(step,)))
        for step in (TieStep.RUN_OFF, TieStep.LOT)
    )  # fmt: skip
    few = year.add(title="Ít phiếu", terms=replace(HALF, quorum=(1, 3)))
    silent = year.add()
    year.open()
    for motion in (run_off, lot):
        year.cast_all(motion, *["a", "b"] * 4)
    year.cast_all(few, *["yes"] * 3)
    for motion in (run_off, lot, few, silent):
        await year.run_out(motion)
    year.by(tie_break_lots.announce_lot, lot, "Giải đặc biệt xổ số miền Bắc ngày 01/12/2026")
    year.by(tie_break_lots.enter_drawn_number, lot, "012 345")
    year.by(
        tie_break_lots.confirm_lot,
        lot,
        tie_break_lots.hash_drawn_text("012 345"),
        who="Cục Quản lý thị trường",
    )
    second = year.by(lambda session, me, _: open_votes.draft_next_round(session, me, run_off))
    year.open(second)
    year.by(open_votes.extend_vote, second, year.stage.clock() + timedelta(hours=3))
    year.cast_all(second, *["a"] * 8)
    year.close_early(second)
    year.stage.clock.advance(timedelta(minutes=5))
    year.by(counting.number_count_minutes, year.id)


def hand_over(year):
    motion = year.elected(MotionKind.HEAD, HEIR, "Cục Hải quan")
    assert year.records(motion)
    (row,) = year.stage.rows(Handover)
    year.by(handover.confirm_given, row.id, row.version)
    year.by(handover.confirm_taken, row.id, row.version, who=HEIR)


async def test_a_whole_year_is_good_and_names_nobody(either_stage):
    year = Year(either_stage, TWO)
    year_of_honours(year)
    await year_of_votes(year)
    hand_over(year)

    there = kinds(either_stage)
    assert {"opened", "extended", "void", "closed", "lot-committed", "lot-drawn", "honours",
            "honour-decided", "paper", "elected", "handover"} == set(there)  # fmt: skip
    words = good(either_stage, len(there))
    assert "CHÚ Ý" not in words
    assert "không dựa trên phiếu nào" not in words
    assert "Phiếu bị hủy, không có kết quả: 1." in words
    assert "dưới 5 lá, không tính lại được số phiếu: 1." in words
    whole = "".join(row.body for row in either_stage.rows(RecordEntry))
    assert not [row.name for row in either_stage.rows(Person) if row.name in whole]
