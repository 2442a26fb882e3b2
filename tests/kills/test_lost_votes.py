"""Nothing that people hold from a time which a restore has lost acts on what gets its id."""

import re
from datetime import timedelta

import pytest

from models.voting.tables import Motion, MotionState
from tests.kills.absence_helpers import MINUTE, make_backup, restore, run_for
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver
from tests.zalo.vote_helpers import PLAN, REPORT, call_vote, list_votes, seat_voter
from tests.zalo.witness_helpers import ask_witness, list_provisional

REFUSED = "trước khi khôi phục dữ liệu"
STOPPED = "Biểu quyết đã dừng"


async def restore_later(stage, folder, time=5 * MINUTE):
    await run_for(stage, time)
    await restore(stage, folder)


def read_first_code(text):
    return re.findall(r"^([A-Z]+1)\. ", text, re.MULTILINE)[-1]


async def test_a_held_button_casts_nothing_after_two_restores(stage, tmp_path):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    sitting = SparseSitting(stage)
    make_backup(stage, tmp_path)
    held = []
    for _ in range(2):
        lost = await call_vote(sitting)
        held.append(voter.prepare_press("Đồng ý"))
        await restore_later(stage, tmp_path)
    assert await call_vote(sitting, REPORT) == lost
    fresh = voter.prepare_press("Không đồng ý")

    for press in held:
        await voter.send_press(press)
        assert REFUSED in voter.card
    assert list_votes(stage) == {}

    await stage.restart()
    await voter.send_press(fresh)
    assert list_votes(stage) == {lost: ["no"]}


async def test_a_button_that_showed_a_lost_vote_says_why_it_shows_none(stage, tmp_path):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    make_backup(stage, tmp_path)
    await call_vote(SparseSitting(stage))
    await voter.tap("Đồng ý")
    to_vote = voter.prepare_press("Bỏ phiếu lại")
    to_home = voter.prepare_press("Trang chính")
    await restore_later(stage, tmp_path)

    await voter.send_press(to_vote)
    assert REFUSED in voter.card

    await voter.send_press(to_home)
    assert REFUSED not in voter.card


async def test_the_heads_held_button_counts_no_other_vote(stage, tmp_path):
    head = await stage.head()
    sitting = SessionDriver(stage)

    async def prepare_count(title):
        motion = await call_vote(sitting, title)
        sitting.cast_all(motion, *["yes"] * len(sitting.units()))
        await head.tap_data(f"voting.show:{motion}")
        return head.prepare_press("Kiểm phiếu")

    make_backup(stage, tmp_path)
    held = await prepare_count(PLAN)
    await restore_later(stage, tmp_path)
    fresh = await prepare_count(REPORT)
    assert held["data"] == fresh["data"]

    await head.send_press(held)
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.OPEN]

    await head.send_press(fresh)
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.CLOSED]


async def test_a_held_button_of_an_earlier_restore_stays_refused(stage, tmp_path):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    sitting = SparseSitting(stage)
    make_backup(stage, tmp_path)
    lost = await call_vote(sitting)
    held = voter.prepare_press("Đồng ý")
    await restore_later(stage, tmp_path)
    await run_for(stage, MINUTE)
    (tmp_path / "newer").mkdir()
    make_backup(stage, tmp_path / "newer")
    await restore_later(stage, tmp_path / "newer")
    assert await call_vote(sitting, REPORT) == lost

    await voter.send_press(held)

    assert list_votes(stage) == {}


async def test_a_tab_that_stayed_open_casts_nothing(stage, tmp_path):
    stage.by_page = "Kho bạc"
    voter = await stage.joins("Kho bạc")
    await stage.head()
    sitting = SparseSitting(stage)

    async def prepare_form(title):
        motion = await call_vote(sitting, title)
        await voter.tap_data(f"ballot.show:{motion}")
        place, button = voter._button("Đồng ý", None)
        return voter.at(place).form | {"to": button["callback_data"]}

    make_backup(stage, tmp_path)
    held = await prepare_form(PLAN)
    await restore_later(stage, tmp_path)
    fresh = await prepare_form(REPORT)

    assert REFUSED in (await voter.wire.post("/bam", data=held)).text
    assert list_votes(stage) == {}

    await voter.wire.post("/bam", data=fresh)
    assert [*list_votes(stage).values()] == [["yes"]]


@pytest.mark.parametrize("apart", [5 * MINUTE, MINUTE / 4], ids=["minutes", "seconds"])
async def test_no_restore_gives_a_held_code_out_again(stage, tmp_path, apart):
    voter, sitting = await seat_voter(stage)
    make_backup(stage, tmp_path)
    held = []
    for _ in range(3):
        lost = await call_vote(sitting)
        held.append(read_first_code(voter.last))
        await restore_later(stage, tmp_path, apart)
    assert await call_vote(sitting, REPORT) == lost
    fresh = read_first_code(voter.last)

    for code in held:
        assert fresh in await voter.send(code)
    assert list_votes(stage) == {}

    await voter.send(fresh.lower())
    assert list_votes(stage) == {lost: ["yes"]}


async def test_a_held_code_witnesses_no_other_list(stage, tmp_path):
    make_backup(stage, tmp_path)
    await restore_later(stage, tmp_path)
    witness, motions = await ask_witness(stage, PLAN, after_menu=True)
    fresh = read_first_code(witness.last)

    await witness.send("N1")
    assert list_provisional(stage) == motions

    await witness.send(fresh)
    assert list_provisional(stage) == []


@pytest.mark.parametrize(("days", "is_kept"), [(1, True), (8, False)])
async def test_a_backups_code_works_unless_it_may_have_been_given_out_again(
    stage, tmp_path, days, is_kept
):
    witness, motions = await ask_witness(stage, PLAN, after_menu=True)
    make_backup(stage, tmp_path)
    stage.clock.advance(timedelta(days=days))
    await restore(stage, tmp_path)

    await witness.send("N1")

    assert list_provisional(stage) == ([] if is_kept else motions)


async def test_a_message_that_waited_through_a_restore_does_nothing(stage, tmp_path):
    witness, motions = await ask_witness(stage, PLAN, after_menu=True)
    make_backup(stage, tmp_path)
    await run_for(stage, MINUTE)
    waiting = witness.write("N1")
    await restore_later(stage, tmp_path)

    assert REFUSED in await witness.deliver(waiting)
    assert list_provisional(stage) == motions


async def test_a_week_after_a_restore_the_codes_are_the_usual_ones(stage, tmp_path):
    voter, sitting = await seat_voter(stage)
    make_backup(stage, tmp_path)
    await restore_later(stage, tmp_path)
    await run_for(stage, timedelta(days=7))

    await call_vote(sitting)

    assert read_first_code(voter.last) == "P1"


async def test_the_code_of_a_stopped_vote_leads_to_that_vote(stage, tmp_path):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting)
    await voter.send("menu")
    make_backup(stage, tmp_path)
    await restore_later(stage, tmp_path)

    reply = await voter.send("P1")

    assert PLAN in reply
    assert STOPPED in reply
    assert list_votes(stage) == {}


async def test_the_button_of_a_stopped_vote_leads_to_that_vote(stage, tmp_path):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    await call_vote(SparseSitting(stage))
    held = voter.prepare_press("Đồng ý")
    await voter.send("menu")
    await run_for(stage, MINUTE)
    make_backup(stage, tmp_path)
    await restore_later(stage, tmp_path)

    await voter.send_press(held)

    assert PLAN in voter.card
    assert STOPPED in voter.card
    assert list_votes(stage) == {}
