"""What the product counts, checked from the export by the verifier that shares no code with it."""

from dataclasses import replace

import pytest

from models.record.tables import RecordEntry
from models.voting.actions import casting, open_votes, tie_break_lots
from models.voting.rules.motion import (
    Base,
    MotionKind,
    Op,
    OwnUnitRule,
    Threshold,
    TieStep,
    VotingForm,
)
from models.voting.rules.paper_count_and_lots import COLLECTED, INVALID, ISSUED, OPTION, WRITTEN
from models.voting.tables import PaperCount
from tests.record.record_votes_helpers import HALF, PLAIN, facts, good, kinds
from tests.voting.sessions import USUAL, SessionDriver


@pytest.mark.parametrize("cast", [8, 6])
async def test_secret_votes_of_every_method(stage, cast):
    sitting = SessionDriver(stage)
    yes = sitting.add()
    choice = sitting.add(MotionKind.CHOICE, options=PLAIN, terms=replace(HALF, seats=2))
    order = sitting.add(MotionKind.RANKING, options=PLAIN, terms=replace(HALF, thresholds=()))
    sitting.open()
    sitting.cast_all(yes, *(["yes"] * 5 + ["no", "abstain", "yes"])[:cast])
    sitting.cast_all(choice, *([("a", "b")] * 3 + [("a",), ("c",), (), ("b", "c"), ("a",)])[:cast])
    sitting.cast_all(order, *([("a", "b", "c")] * 4 + [("c", "b", "a")] * 4)[:cast])
    await sitting.run_out(yes)
    await sitting.run_out(order)

    good(stage, 6)
    for place in (3, 4, 5):
        assert ("ballots" in facts(stage, place)) == (cast == 8)


async def test_few_secret_ballots_do_not_tell_who_had_more(stage):
    sitting = SessionDriver(stage)
    rules = replace(HALF, quorum=(1, 3), seats=2)
    choice = sitting.add(MotionKind.CHOICE, options=PLAIN, terms=rules)
    sitting.open()
    sitting.cast_all(choice, ("a", "b"), ("b",), ("a", "b"))
    await sitting.run_out(choice)

    assert sitting.motion(choice).result["elected"] == ["b", "a"]
    assert facts(stage, 1)["result"]["elected"] == ["a", "b"]
    good(stage, 2)


async def test_named_votes_comments_and_a_unit_left_out(stage):
    sitting = SessionDriver(stage)
    document = sitting.add(form=VotingForm.OPEN)
    question = sitting.add(MotionKind.QUESTION, VotingForm.OPEN)
    rules = replace(USUAL, own_unit=OwnUnitRule.EXCLUDED)
    honour = sitting.add(
        MotionKind.HONOUR, terms=rules, subject={"unit": sitting.unit("Kho bạc"), "honour": "BK"}
    )
    sitting.open()
    names = [name for _, name in sitting.units()]
    sitting.cast_all(document, *["yes"] * 6, "no")
    for name in names[:7]:
        unit = sitting.unit(name)
        sitting.by(casting.store_named_answer, question, unit, "Đề nghị làm rõ", who=name)
    for name in names:
        if "Kho bạc" not in name:
            sitting.cast(honour, name, "yes")
    await sitting.run_out(document)
    await sitting.run_out(honour)

    good(stage, 7)  # the passed honour is proposed
    assert "Đề nghị làm rõ" not in "".join(row.body for row in stage.rows(RecordEntry))


async def test_a_run_off_is_the_one_that_was_asked_for(stage):
    sitting = SessionDriver(stage)
    options = sitting.unit_options("Cục Hải quan", "Kho bạc", "Cục Thống kê")
    first = sitting.add(MotionKind.HEAD, options=options, terms=HALF)
    sitting.open()
    keys = [option.key for option in options]
    sitting.cast_all(first, *([keys[0]] * 3 + [keys[1]] * 3 + [keys[2]] * 2))
    await sitting.run_out(first)
    second = stage.do(
        lambda session: open_votes.draft_next_round(
            session, sitting.actor(session, "Cục Thuế"), first
        )
    )
    sitting.open(second)
    sitting.cast_all(second, *([keys[0]] * 5 + [keys[1]] * 3))
    await sitting.run_out(second)

    assert kinds(stage) == ["opened", "closed", "opened", "closed"]
    good(stage, 4)


async def test_a_lot_a_void_vote_and_more_time(either_stage):
    sitting = SessionDriver(either_stage)
    quarter = Threshold(Op.AT_LEAST, 1, 4, Base.VALID)
    terms = replace(HALF, thresholds=(quarter,), ties=(TieStep.LOT,))
    tied = sitting.add(MotionKind.CHOICE, options=PLAIN, terms=terms)
    wrong = sitting.add()
    silent = sitting.add()
    sitting.open()
    later = sitting.motion(tied).closes_at.replace(minute=59)
    sitting.by(open_votes.extend_vote, tied, later)
    sitting.by(open_votes.void_vote, wrong, "Nhầm nội dung biểu quyết")
    sitting.cast_all(tied, *(["a"] * 4 + ["b"] * 4))
    await sitting.run_out(silent)
    await sitting.run_out(tied)
    sitting.by(tie_break_lots.announce_lot, tied, "Giải đặc biệt xổ số miền Bắc ngày 01/12/2026")
    sitting.by(tie_break_lots.enter_drawn_number, tied, "012 345")
    sitting.by(
        tie_break_lots.confirm_lot,
        tied,
        tie_break_lots.hash_drawn_text("012 345"),
        who="Cục Quản lý thị trường",
    )

    assert kinds(either_stage) == [
        *["opened"] * 3, "extended", "void", "void", "closed", "lot-committed", "lot-drawn",
    ]  # fmt: skip
    good(either_stage, 9)


@pytest.mark.parametrize(
    ("kind", "votes"),
    [(MotionKind.DOCUMENT, {"yes": 5, "no": 1, "abstain": 1}),
     (MotionKind.CHOICE, {"a": 4, "b": 2, "c": 0})],
)  # fmt: skip
async def test_paper_ballots(either_stage, kind, votes):
    sitting = SessionDriver(either_stage)
    options = PLAIN if kind is MotionKind.CHOICE else ()
    motion = sitting.add(kind, VotingForm.PAPER, options=options, terms=HALF)
    sitting.open()
    numbers = {ISSUED: 8, COLLECTED: 8, INVALID: 1, WRITTEN: 0}
    numbers |= {f"{OPTION}{key}": count for key, count in votes.items()}

    def tellers(session):
        for name in ("Cục Hải quan", "Kho bạc"):
            me = sitting.actor(session, name)
            session.add(
                PaperCount(
                    motion_id=motion, person_id=me.person_id, unit_id=me.seats[0].unit_id,
                    numbers=numbers, at=either_stage.clock(),
                )
            )  # fmt: skip

    either_stage.do(tellers)
    sitting.close_early(motion)

    good(either_stage, 2)
