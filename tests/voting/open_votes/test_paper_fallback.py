"""Votes in a cluster where some units have not joined."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.files.import_export import export_roster_data, import_cluster
from models.people.tables import Role
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.queries.preparing.opening import load_opening
from models.voting.refusals import UnitIsVoting, UnitLeavesFirst
from models.voting.rules.motion import Absent, Method, MotionKind, OwnUnitRule, QuorumOn, VotingForm
from models.voting.rules.turnout import count_voters_needed
from models.voting.tables import Motion, MotionState, PaperCount
from tests.databases import CLUSTER
from tests.meetings.meetings import living
from tests.people import consents
from tests.record.record_helpers import checked
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.open_votes.paper_fallback_helpers import read_pdf
from tests.voting.open_votes.voting_helpers import buttons
from tests.voting.room import Room, SparseSitting
from tests.voting.sessions import USUAL, SessionDriver


@pytest.mark.parametrize(
    ("method", "terms", "needed"),
    [
        (Method.APPROVE, USUAL, 21),
        (Method.RANK, USUAL, 20),
        (Method.APPROVE, replace(USUAL, min_yes=25), 25),
        (Method.COMMENT, replace(USUAL, quorum_on=QuorumOn.PRESENCE), 1),
    ],
)
def test_the_stricter_of_quorum_and_majority_is_needed(method, terms, needed):
    assert count_voters_needed(method, terms, 30, 30) == needed


@pytest.mark.parametrize(("joined", "offered"), [(5, True), (6, False)])
async def test_paper_is_offered_only_while_too_few_units_have_joined(stage, joined, offered):
    head, sitting = await stage.head(), SparseSitting(stage)
    for name in [name for _, name in sitting.units() if "Cục Thuế" not in name][: joined - 1]:
        await stage.joins(name)
    sitting.add()

    await head.tap_data(f"voting.open:{sitting.id}")

    assert ("sẽ không đủ phiếu" in head.card) is offered
    assert ("Chuyển sang phiếu giấy" in head.buttons[0]) is offered


@pytest.mark.in_ci
async def test_only_the_head_moves_motions_to_paper_and_a_ranking_stays(stage):
    head, member, sitting = await stage.head(), await stage.joins("Kho bạc"), SparseSitting(stage)
    sitting.add()
    sitting.add(MotionKind.RANKING, options=sitting.unit_options("Kho bạc", "Hải quan"))
    await head.tap_data(f"voting.open:{sitting.id}")
    press = head.data("phiếu giấy")

    await member.tap_data(press)
    assert [motion.form for motion in stage.rows(Motion)] == [VotingForm.SECRET, VotingForm.SECRET]

    await head.tap_data(press)
    await head.tap_data(press)
    assert [motion.form for motion in stage.rows(Motion)] == [VotingForm.PAPER, VotingForm.SECRET]


async def test_candidates_count_when_no_two_other_units_have_joined(stage):
    await stage.head()
    member, sitting = await stage.joins("Kho bạc"), SparseSitting(stage)
    sitting.add(
        MotionKind.HEAD, VotingForm.PAPER, options=sitting.unit_options("Kho bạc", "Hải quan")
    )
    sitting.open()
    await stage.later(seconds=2)

    await member.tap("Kiểm phiếu giấy")
    await member.tap("Nhập số liệu")
    assert "không hợp lệ, Kho bạc, Hải quan" in member.card
    await member.send("8 8 0 6 2")
    await member.tap("Xác nhận")

    assert [count.unit_id for count in stage.rows(PaperCount)] == [sitting.unit("Kho bạc")]


@pytest.mark.parametrize(
    ("form", "absent", "able"),
    [
        (VotingForm.OPEN, Absent.NONE, 6),
        (VotingForm.OPEN, Absent.CAST, 7),
        (VotingForm.OPEN, Absent.WRITTEN, 7),
        (VotingForm.SECRET, Absent.NONE, 1),
        (VotingForm.SECRET, Absent.CAST, 2),
        (VotingForm.PAPER, Absent.CAST, 6),
    ],
)
async def test_the_right_to_vote_follows_the_form_the_roll_call_and_the_rules(
    stage, form, absent, able
):
    for name in ("Cục Thuế", "Kho bạc", "Hải quan"):
        await stage.joins(name)
    room, terms = (
        Room(stage, "Kho bạc"),
        replace(USUAL, absent=absent, own_unit=OwnUnitRule.EXCLUDED),
    )
    room.add(MotionKind.HONOUR, form, terms=terms, subject={"unit": room.unit("Hải quan")})

    state = room.by(load_opening, room.id)

    assert state.count_able(state.drafts[0]) == able


async def test_a_button_drawn_before_the_shortage_shows_the_warning(stage):
    head, sitting = await stage.head(), SparseSitting(stage)
    motion = sitting.add()
    await head.tap_data(f"voting.open:{sitting.id}")

    await head.tap_data(head.data("Vẫn mở").removesuffix(":1"))
    assert sitting.motion(motion).state is MotionState.DRAFT

    await head.tap("Vẫn mở")
    assert sitting.motion(motion).state is MotionState.OPEN


@pytest.mark.parametrize("ending", ["", ":0"])
async def test_a_button_that_only_promised_paper_opens_nothing(stage, ending):
    head, room = await stage.head(), Room(stage)
    motion = room.add(MotionKind.HONOUR, title="Tặng cờ", subject={"unit": room.unit("Kho bạc")})
    await presses(head, f"voting.open:{room.id}")
    await head.tap_data(f"voting.paper:{room.id}{ending}")

    assert "Lựa chọn này không còn hiệu lực" in head.card
    assert room.motion(motion).state is MotionState.DRAFT

    await head.tap("phiếu giấy")

    assert room.motion(motion).state is MotionState.OPEN


async def test_one_press_prints_the_ballots_and_calls_two_tellers(either_stage):
    stage, names = either_stage, ("Hải quan", "Thống kê")
    head, _ = await stage.head(), await stage.joins("Kho bạc")
    tellers, room = [await stage.joins(name) for name in names], Room(stage)
    room.add(MotionKind.HONOUR, title="Tặng cờ #1 <b>", subject={"unit": room.unit("Kho bạc")})
    room.add(MotionKind.HEAD, title="Bầu", options=room.unit_options("Cục Thuế", "Kho bạc"))
    later = room.add()
    await head.tap_data(f"voting.pick:{room.id}:{later}:0:0")
    await head.tap("Tiếp")
    await head.tap("phiếu giấy")
    await stage.later(seconds=2)

    assert (room.motion(later).form, room.motion(later).state) == (
        VotingForm.PAPER,
        MotionState.DRAFT,
    )
    assert read_pdf(head, "phieu-bieu-quyet.pdf").count("Tặng cờ #1 <b>") == 8
    called = {letter.person_id for letter in stage.rows(Letter, kind="tellers-called")}
    assert called == {room.voter(name)[0].id for name in names}

    for teller in tellers:
        assert not stage.rows(Motion, state=MotionState.CLOSED)
        await teller.tap("Kiểm phiếu giấy")
        await teller.tap("Cả 8 phiếu đều đồng ý")
        await stage.later(seconds=5)
        await teller.send("8 8 0 1 7")
        await teller.tap("Xác nhận")
        await head.tap_data(f"tellers.close_all:{room.id}")

    assert len(stage.rows(Motion, state=MotionState.CLOSED)) == 2
    assert "ĐẠT" in checked(stage)


@pytest.mark.parametrize("has_colleague", [False, True])
async def test_a_slip_puts_a_leader_on_the_roll_unless_the_unit_must_consent(stage, has_colleague):
    head, room = await stage.head(), Room(stage)
    for name in (name for _, name in room.units() if not re.search("Kho bạc|Cục Thuế", name)):
        await stage.joins(name)
    if has_colleague:
        await stage.joins("Kho bạc", Role.OFFICER)
    motion = room.add()
    await head.tap_data(f"voting.open:{room.id}")
    assert "chưa bỏ phiếu được" in head.card

    await head.tap("mã QR")
    await head.tap("Kho bạc")
    assert head.files[-1][1].startswith(b"\x89PNG")
    await head.tap("In tất cả")
    [code] = re.findall(
        r"[A-Z0-9]{5}-[A-Z0-9]{5}", read_pdf(head, "phieu-moi.pdf").replace(" ", "")
    )
    newcomer = stage.stranger("Lan")
    await newcomer.send(f"/start {code}")
    await newcomer.tap("Đúng")
    await stage.later(seconds=2)

    assert ("mã QR" in living(head)) is has_colleague
    room.open()
    assert sum(elector.person_id is None for elector in room.roll(motion)) == has_colleague


async def test_a_units_qr_code_leaves_the_page_once_its_leader_has_joined(stage):
    stage.by_page = "Cục Thuế"
    head, room = await stage.head(), Room(stage)
    room.add()
    await head.tap_data(f"voting.missing:{room.id}")
    await head.tap("Kho bạc")
    await stage.joins("Thống kê")
    await head.look()
    assert len(head.tree.find_class("scannable")) == 1

    code = consents.invite(head, consents.mandate_of(stage, "Phạm Anh Toàn"))
    await consents.use(stage.stranger(), code)
    await stage.later(seconds=2)
    await head.look()

    assert head.tree.find_class("scannable") == []
    assert re.search("Kho bạc.* đã tham gia", living(head))


@pytest.mark.in_ci
async def test_a_roster_ends_a_unit_only_after_its_open_vote(either_stage):
    stage, sitting = either_stage, SessionDriver(either_stage)
    sitting.open(sitting.add(), minutes=2 * 24 * 60)
    roster = stage.do(lambda session: export_roster_data(session, CLUSTER, 2026))

    def end_unit(days):
        roster["units"][-1]["to"] = get_local_date(stage.clock()) + timedelta(days)
        stage.do(lambda session: import_cluster(session, roster, stage.clock()))

    for days in (1, -1):
        with pytest.raises(UnitIsVoting):
            end_unit(days)
    assert len(sitting.units()) == 8

    end_unit(2)
    with pytest.raises(UnitLeavesFirst):
        sitting.open(sitting.add(), minutes=3 * 24 * 60)


@pytest.mark.in_ci
async def test_too_few_paper_ballots_get_no_tick_before_or_after_the_end(stage):
    head, member, room = await stage.head(), await stage.joins("Kho bạc"), Room(stage)
    motion = room.add(form=VotingForm.PAPER)
    room.open()
    for teller in (head, member):
        await stage.later(seconds=2)
        await teller.tap_data(f"tellers.show:{motion}")
        await teller.tap_data(f"tellers.unanimous:{motion}:5")
    assert "Không đủ phiếu" in living(member)

    room.close_early(motion)

    for route in ("agenda.show", "results.list", "ballot.list"):
        for reader in (head, member):
            await reader.tap_data(f"{route}:{room.id}")
            assert "✅" not in living(reader) + "".join(buttons(reader))
