"""Honours on paper share one slip, which one pair of tellers counts in one go."""

from dataclasses import replace
from random import Random

import pytest

from models.criteria.refusals import CountsNeeded
from models.honours.tables import HonourProposal
from models.shared.messaging_tables import Letter
from models.shared.refusals import NothingTyped, Refusal
from models.voting.rules.motion import Absent, MotionKind, OwnUnitRule, VotingForm
from models.voting.rules.slip_count import name_numbers, parse_lines
from models.voting.tables import Motion, PaperCount
from tests.meetings.meetings import living
from tests.voting.open_votes.paper_fallback_helpers import read_pdf
from tests.voting.room import Room
from tests.voting.sessions import USUAL

HONOURED = ("Kho bạc", "Ngân hàng", "Bảo hiểm")
TERMS = replace(USUAL, absent=Absent.NONE)


async def open_slip(stage, terms=TERMS, *, with_choice=False):
    """Open three honours on paper. Return the room, the head and the two tellers."""
    head = await stage.head()
    phones = [await stage.joins(name) for name in ("Hải quan", "Thống kê", *HONOURED)]
    room = Room(stage)
    for name in HONOURED:
        about = {"unit": room.unit(name), "honour": "BK_CTUBND"}
        room.add(
            MotionKind.HONOUR, VotingForm.PAPER, title=f"Khen #{name}", subject=about, terms=terms
        )
    if with_choice:
        options, about = room.unit_options("Kho bạc", "Bảo hiểm"), {"honour": "CTD_CP"}
        room.add(MotionKind.CHOICE, VotingForm.PAPER, options=options, subject=about, terms=terms)
    room.open()
    await stage.later(seconds=2)
    return room, head, phones[:2]


@pytest.mark.parametrize(
    ("own_unit", "slips"), [(OwnUnitRule.ALLOWED, 8), (OwnUnitRule.EXCLUDED, 24)]
)
async def test_honours_share_a_slip_unless_a_unit_may_not_vote_on_its_own(stage, own_unit, slips):
    room, head, _ = await open_slip(stage, replace(TERMS, own_unit=own_unit))
    await head.tap_data(f"voting.ballots:{room.id}")
    text = read_pdf(head, "phieu-bieu-quyet.pdf")

    assert text.count("Cụm thi đua số 10") == slips
    assert [text.count(f"Khen #{name}") for name in HONOURED] == [8] * 3
    called = {letter.person_id for letter in stage.rows(Letter, kind="tellers-called")}
    assert called == {room.voter(name)[0].id for name in ("Hải quan", "Thống kê")}


async def test_one_teller_types_the_slip_and_the_other_taps_through_it(stage):
    room, _, (first, second) = await open_slip(stage, with_choice=True)
    await first.tap("Kiểm phiếu giấy")
    for wrong in ("9 9", "7 8", "8", "tám", "8 8; 7", "8 8; 8 0 0 0 0", "8 8;8;8;8;8 0;8"):
        await first.send(wrong)
        assert "Phát ra bao nhiêu phiếu" in living(first), wrong
    await first.send("8 8; 8\n2 5 0 1; 8; 7 1")
    assert "Đồng ý: 2" in living(first)
    assert not stage.rows(PaperCount), "it is read back first"
    confirm = first.data("Xác nhận")
    await first.tap("Xác nhận")
    await first.tap_data(confirm)

    await second.tap("Kiểm phiếu giấy")
    for label in ("Phát 8 phiếu", "Cả 8 phiếu", "Cả 8 phiếu", "Dòng trước"):
        await second.tap(label)
    await second.send("2, 5, 0, 1")
    await second.tap("Cả 8 phiếu")
    await second.send("7 1")
    await second.tap("Xác nhận")
    for motion in stage.rows(Motion):
        room.close_early(motion.id)

    assert len(stage.rows(PaperCount)) == 8
    assert {(proposal.unit_id, proposal.code) for proposal in stage.rows(HonourProposal)} == {
        (room.unit("Kho bạc"), "BK_CTUBND"),
        (room.unit("Bảo hiểm"), "BK_CTUBND"),
        (room.unit("Kho bạc"), "CTD_CP"),
    }


async def test_a_unanimous_slip_takes_one_tap_and_a_difference_is_shown(stage):
    _, _, (first, second) = await open_slip(stage)
    for teller in (first, second):
        await teller.tap("Kiểm phiếu giấy")
    await first.tap("Cả 8 phiếu đồng ý tất cả")
    await second.send("8 8; 8; 7 1; 8")
    await second.tap("Xác nhận")

    assert len(stage.rows(PaperCount)) == 6
    assert "Khen #Ngân hàng" in living(second)
    assert "⚠️ lệch" in living(second)


@pytest.mark.parametrize("seed", range(20))
def test_typed_lines_are_read_as_written_or_refused(seed):
    rng = Random(seed)  # noqa: S311 - seeded
    lines = [rng.choices(range(31), k=rng.randint(1, 4)) for _ in range(rng.randint(1, 6))]
    space, end = rng.choice([" ", "  ", ", "]), rng.choice([";", "; ", "\n", "\n\n"])
    text = end.join(space.join(map(str, line)) for line in lines)

    assert parse_lines(text) == lines
    with pytest.raises(Refusal):
        parse_lines(f"{text} {rng.choice(['-1', '2,5', 'x', '²'])}")


@pytest.mark.in_ci
def test_only_the_last_numbers_of_a_line_may_be_left_out():
    assert name_numbers("abc", [7], 1) == {"a": 7, "b": 0, "c": 0}
    for numbers in ([7], [7, 1, 0, 0]):
        with pytest.raises(CountsNeeded):
            name_numbers("abc", numbers, 2)


@pytest.mark.in_ci
def test_empty_lines_are_no_count():
    assert parse_lines("8 8;\n7 1") == [[8, 8], [7, 1]]
    with pytest.raises(NothingTyped):
        parse_lines(" ;\n")
