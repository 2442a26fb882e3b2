"""Lots: announced before anybody can know the number, drawn by two, worked out by anybody."""

import hashlib
import json
from dataclasses import replace
from datetime import timedelta

import pytest

from bot import verify
from handlers.toolkit.i18n import translator
from handlers.voting.papers.resolution import describe_votes
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Cluster, Role
from models.record.tables import RecordEntry
from models.shared.refusals import NothingTyped, StaleCard, TextTooLong
from models.voting.actions import tie_break_lots
from models.voting.actions.counting import number_count_minutes
from models.voting.actions.open_votes import draft_next_round
from models.voting.queries.outcome.record import export_record
from models.voting.queries.outcome.results import load_result
from models.voting.refusals import (
    LotCommitted,
    LotNotCommitted,
    LotSourceNeeded,
    NoFurtherRound,
    NoLot,
    StillOpen,
)
from models.voting.rules.motion import MotionKind
from models.voting.rules.paper_count_and_lots import hash_commitment
from models.voting.rules.tally import read_count
from models.voting.tables import LotDraw
from tests.bot.group_helpers import linked
from tests.databases import OTHER_CLUSTER
from tests.meetings.meetings import living
from tests.scoring.one_moment_helpers import together
from tests.voting.outcome.lots_helpers import (
    DEPUTY,
    SECRETARY,
    SOURCE,
    TERMS,
    THREE,
    confirm,
    keys_of,
    tied,
    with_offices,
)
from tests.voting.refusing import read_database
from tests.voting.sessions import SessionDriver

VI = translator("vi")


def entries(sitting, kind):
    rows = sitting.stage.rows(RecordEntry, cluster_id=sitting.cluster_id, kind=kind)
    return [json.loads(row.body)["facts"] for row in rows]


# -- the talk -------------------------------------------------------------------------------------


async def test_a_lot_is_announced_drawn_confirmed_and_told(either_stage):
    stage = either_stage
    head, deputy = await stage.joins("Cục Thuế"), await stage.joins(DEPUTY)
    member = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY)
    motion = await tied(sitting)
    await stage.later(seconds=5)
    await head.tap("Xem kết quả")
    await head.tap("Bốc thăm")
    assert "Con số sẽ lấy từ đâu?" in living(head)
    await head.send("xổ số")
    assert "Con số sẽ lấy từ đâu?" in living(head)
    await head.send(SOURCE)
    assert SOURCE in living(head)
    assert not stage.rows(LotDraw)
    data = head.data("Công bố bốc thăm")
    await head.tap("Công bố bốc thăm")
    await head.tap_data(data)

    a, b, c = keys_of(sitting)
    mark = hash_commitment(sitting.motion(motion).seal, [b, c], SOURCE)
    assert mark in living(head)
    facts = {"ballot": sitting.motion(motion).seal, "source": SOURCE, "keys": [b, c]}
    assert entries(sitting, "lot-committed") == [{**facts, "keys": sorted([b, c]),
                                                  "commitment": mark}]  # fmt: skip

    await head.enter("12 345")
    assert "Số rút được: 12 345" in living(head)
    with pytest.raises(LookupError):
        head.data("Xác nhận đúng")
    await stage.later(seconds=5)
    assert "12 345" not in member.text
    assert "Đồng chí xác nhận số bốc thăm" in deputy.text
    letter = deputy.card_id
    confirmation = deputy.data("Xác nhận đúng")
    await deputy.tap_data(confirmation, letter)
    await deputy.tap_data(confirmation, letter)

    order = sorted([b, c], key=lambda key: hashlib.sha256(f"{mark}\n12345\n{key}".encode())
                   .hexdigest())  # fmt: skip
    count = read_count(sitting.motion(motion).result)
    assert (count.elected, count.decided_by, count.further) == ((a, order[0]), "lot", "")
    assert (count.tied, count.seats_left) == ((), 0)
    assert entries(sitting, "lot-drawn") == [
        {"ballot": sitting.motion(motion).seal, "drawn": "12 345", "order": order}
    ]
    await stage.later(seconds=5)
    assert "Kết quả bốc thăm" in member.text
    assert "Số rút được: 12 345" in member.text
    winner = dict(zip(keys_of(sitting), THREE, strict=True))[order[0]]
    assert winner in member.text
    await member.tap("Xem kết quả")
    assert "được phân định bằng bốc thăm công khai" in living(member)
    await member.tap("Bốc thăm")
    assert "ai cũng có thể tính lại" in living(member)

    result = stage.do(lambda s: load_result(s, sitting.actor(s, "Cục Thuế"), motion))
    stood = "Kho bạc Nhà nước tỉnh; Ngân hàng Nhà nước Chi nhánh Thanh Hóa; Cục Hải quan Thanh Hóa"
    for withholds_figures in (False, True):
        minutes = describe_votes(replace(result, few=withholds_figures), (), VI)
        outcome, _, nominees = minutes.partition(" Danh sách: ")
        assert outcome.endswith("được phân định bằng bốc thăm công khai.")
        assert nominees == (f"{stood}." if withholds_figures else "")


async def test_the_group_is_told_before_and_after(stage):
    _, group = await linked(stage)
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY)
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    await stage.later(seconds=10)
    before = [post.data["text"] for post in group.posts if "Mã cam kết" in post.data["text"]]
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")
    await stage.later(seconds=10)
    assert not any("12345" in post.data["text"] for post in group.posts)
    confirm(sitting, motion)
    await stage.later(seconds=10)

    (lot,) = stage.rows(LotDraw)
    assert len(before) == 1
    assert SOURCE in before[0]
    assert lot.commitment in before[0]
    after = [post.data["text"] for post in group.posts if "Số rút được" in post.data["text"]]
    assert len(after) == 1
    assert "Số rút được: 12345" in after[0]


# -- what is refused ------------------------------------------------------------------------------


@pytest.mark.in_ci
async def test_a_lot_is_not_drawn_before_it_is_announced(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY)
    motion = await tied(sitting)

    with pytest.raises(LotNotCommitted):
        sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")
    with pytest.raises(LotNotCommitted):
        confirm(sitting, motion)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    with pytest.raises(LotNotCommitted):
        confirm(sitting, motion)
    with pytest.raises(NoFurtherRound):
        stage.do(lambda s: draft_next_round(s, sitting.actor(s, "Cục Thuế"), motion))


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("source", "refusal"),
    [("", LotSourceNeeded), ("   \n ", LotSourceNeeded), ("xổ số", LotSourceNeeded),
     ("a" * 301, TextTooLong)],
)  # fmt: skip
async def test_a_lot_needs_a_source_that_says_something(stage, source, refusal):
    sitting = SessionDriver(stage)
    motion = await tied(sitting)

    with pytest.raises(refusal):
        sitting.by(tie_break_lots.announce_lot, motion, source)
    assert not stage.rows(LotDraw)


@pytest.mark.in_ci
async def test_an_announced_source_cannot_be_changed(stage):
    sitting = SessionDriver(stage)
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.announce_lot, motion, f"  {SOURCE}\n")

    with pytest.raises(LotCommitted):
        sitting.by(tie_break_lots.announce_lot, motion, f"{SOURCE} (kỳ sau)")
    assert [row.source for row in stage.rows(LotDraw)] == [SOURCE]
    assert len(entries(sitting, "lot-committed")) == 1


@pytest.mark.in_ci
async def test_a_result_without_a_tie_has_no_lot(stage):
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open(motion)
    sitting.cast_all(motion, *["yes"] * 8)
    with pytest.raises(StillOpen):
        sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    await sitting.run_out(motion)

    for act, given in (
        (tie_break_lots.announce_lot, SOURCE),
        (tie_break_lots.enter_drawn_number, "1"),
        (tie_break_lots.confirm_lot, "x"),
    ):
        with pytest.raises(NoLot):
            sitting.by(act, motion, given)


async def test_only_the_head_announces_and_says_what_was_drawn(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY, secretary=SECRETARY)
    motion = await tied(sitting)
    for who in (DEPUTY, SECRETARY, "Kho bạc"):
        with pytest.raises(NotForYou):
            sitting.by(tie_break_lots.announce_lot, motion, SOURCE, who=who)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    with pytest.raises(NotForYou):
        sitting.by(tie_break_lots.enter_drawn_number, motion, "1", who=SECRETARY)
    other = SessionDriver(stage, cluster=OTHER_CLUSTER, head="Liên minh")
    for act, given in (
        (tie_break_lots.announce_lot, SOURCE),
        (tie_break_lots.enter_drawn_number, "1"),
        (tie_break_lots.confirm_lot, "1"),
    ):
        with pytest.raises(NotYourCluster):
            stage.do(lambda s, act=act, given=given: act(
                s, other.actor(s, "Liên minh"), motion, given, stage.clock()))  # fmt: skip


@pytest.mark.parametrize(("text", "refusal"), [(" \n\t", NothingTyped), ("1" * 101, TextTooLong)])
async def test_an_empty_or_overlong_drawn_number_is_refused(stage, text, refusal):
    sitting = SessionDriver(stage)
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)

    with pytest.raises(refusal):
        sitting.by(tie_break_lots.enter_drawn_number, motion, text)


@pytest.mark.in_ci
async def test_a_second_person_of_another_unit_confirms_what_was_on_screen(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY, secretary="Cục Thuế")
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12346")
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")

    for who, role in (("Cục Thuế", Role.LEADER), ("Cục Thuế", Role.OFFICER),
                      ("Kho bạc", Role.LEADER)):  # fmt: skip
        with pytest.raises(NotForYou):
            confirm(sitting, motion, who=who, role=role)
    with pytest.raises(StaleCard):
        confirm(sitting, motion, drawn="12346")
    confirm(sitting, motion)
    before = sitting.motion(motion).result
    confirm(sitting, motion)
    confirm(sitting, motion, drawn="anything")
    with pytest.raises(NoLot):
        sitting.by(tie_break_lots.enter_drawn_number, motion, "99999")
    assert sitting.motion(motion).result == before
    assert len(entries(sitting, "lot-drawn")) == 1


async def test_where_nobody_else_holds_an_office_any_other_unit_confirms(stage):
    sitting = SessionDriver(stage)
    with_offices(sitting)
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.enter_drawn_number, motion, "7")
    with pytest.raises(NotForYou):
        confirm(sitting, motion, "7", who="Cục Thuế")
    confirm(sitting, motion, "7", who="Kho bạc")

    result = stage.do(lambda s: load_result(s, sitting.actor(s, "Kho bạc"), motion))
    assert len(result.elected) == 2
    assert result.passed


def test_two_who_confirm_at_one_moment_are_one_confirmation(pg_flat):
    sitting = SessionDriver(pg_flat)
    with_offices(sitting, deputy=DEPUTY, secretary=SECRETARY)
    a, b, c = keys_of(sitting)
    options = sitting.unit_options(*THREE)
    motion = sitting.add(MotionKind.CHOICE, title="Chọn hai", options=options, terms=TERMS)
    sitting.open(motion)
    sitting.cast_all(motion, *[(a, b)] * 3, *[(a, c)] * 3, *[(b, c)] * 2)
    sitting.close_early(motion)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")

    def work(who):
        mark = tie_break_lots.hash_drawn_text("12345")
        return lambda session: tie_break_lots.confirm_lot(
            session, sitting.actor(session, who), motion, mark, pg_flat.clock()
        )

    together(pg_flat, work(DEPUTY), work(SECRETARY))
    assert len(entries(sitting, "lot-drawn")) == 1
    assert len(sitting.motion(motion).result["elected"]) == 2


async def test_the_record_of_a_lot_passes_the_verifier(stage, tmp_path, capsys):
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy=DEPUTY)
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.enter_drawn_number, motion, " 12 345")
    confirm(sitting, motion)
    sitting.by(number_count_minutes, sitting.id)
    path = tmp_path / "record.json"
    whole = stage.do(
        lambda s: export_record(
            s, s.get_one(Cluster, sitting.cluster_id_in(s)), 2026, stage.clock()
        )
    )
    path.write_text(json.dumps(whole, ensure_ascii=False), "utf-8")

    assert verify.main(["verify", str(path)]) == 0, capsys.readouterr()
    assert len(whole["entries"]) == 5


@pytest.mark.in_ci
async def test_the_same_drawn_number_again_changes_nothing(flat):
    sitting = SessionDriver(flat)
    motion = await tied(sitting)
    sitting.by(tie_break_lots.announce_lot, motion, SOURCE)
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")
    entered = read_database(flat)

    flat.clock.advance(timedelta(minutes=1))
    sitting.by(tie_break_lots.enter_drawn_number, motion, "12345")

    assert [lot.drawn for lot in flat.rows(LotDraw)] == ["12345"]
    assert read_database(flat) == entered
