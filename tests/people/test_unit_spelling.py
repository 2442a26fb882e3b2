"""A unit's spelling is corrected for all dates, and never into another unit's name."""

from datetime import date
from itertools import permutations

import pytest

from models.admin.queries.results import list_results
from models.people.queries.members import map_unit_names
from models.people.refusals import NotASpelling, NotForYou, NotYourCluster, UnitIsShared
from models.people.rules.unit_spelling import find_lookalike, replace_name, respell_short_name
from models.people.tables import Membership, UnitChange
from models.record.tables import RecordEntry
from models.voting.actions.units.unit_spelling import respell_unit
from models.voting.rules.motion import MotionKind
from tests.databases import OTHER_CLUSTER
from tests.people.repairs_helpers import Typed, count_taps
from tests.people.units_helpers import ADD, END, RENAME, Units
from tests.voting.corrections.table_votes_helpers import Review
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year


def respell(units, unit_id, typed, by=None):
    who, stage = by or units.head, units.stage
    stage.do(lambda s: respell_unit(s, who(s), units.cluster_id, unit_id, typed, stage.clock()))


def read_names(units, unit_id, day=date(2020, 1, 1)):
    return units.stage.do(lambda session: map_unit_names(session, [unit_id], day))[unit_id]


@pytest.mark.parametrize(
    ("short", "old", "new", "expected"),
    [
        ("Xây dưng", "Sở Xây dưng", "Sở Xây dựng", "Xây dựng"),
        ("Sở Xây dưng", "Sở Xây dưng", "Sở Xây dựng", "Sở Xây dựng"),
        ("Sở XD", "Sở Xây dưng", "Sở Xây dựng", "Sở XD"),
        ("Xay dung", "So Xay dung", "Sở Xây dựng", "Xây dựng"),
        ("Xâydựng", "Sở Xâydựng", "Sở Xây dựng", "Xây dựng"),
    ],
)
def test_the_short_name_gets_the_same_correction(short, old, new, expected):
    assert respell_short_name(short, old, new) == expected


def test_a_name_is_replaced_only_as_whole_words_and_not_inside_the_right_one():
    text = "Sở Xây, Sở Xây dựng, Sở Xâyz"

    assert replace_name(text, ["Sở Xây"], "Sở Xây dựng") == "Sở Xây dựng, Sở Xây dựng, Sở Xâyz"


def test_a_correction_reaches_all_dates_and_ballots_and_is_recorded_once(either_stage):
    units = Units(either_stage)
    unit_id = units.change(ADD, name="Sở Xây dưng").unit_id
    sitting = SessionDriver(either_stage)
    motion_id = sitting.add(MotionKind.HEAD, options=sitting.unit_options("Sở Xây dưng", "Kho bạc"))
    for _ in range(2):
        respell(units, unit_id, "Sở Xây dựng")

    assert read_names(units, unit_id) == ("Sở Xây dựng", "Sở Xây dựng")
    assert sitting.motion(motion_id).options[0]["label"] == "Sở Xây dựng"
    assert either_stage.rows(UnitChange)[0].request["name"] == "Sở Xây dựng"
    assert len(either_stage.rows(RecordEntry, kind="unit-respelled")) == 1


def test_a_real_former_name_stays_but_a_misspelling_that_was_renamed_away_goes(flat):
    units = Units(flat)
    customs, reserve = units.find("Hải quan"), units.find("Dự trữ")
    former = read_names(units, customs)
    units.change(RENAME, "Hải quan", name="Chi cục Khu vưc X")
    respell(units, customs, "Chi cục Khu vực X")
    capitals = read_names(units, reserve)[0].upper()
    units.change(RENAME, "Dự trữ", name=capitals)
    respell(units, reserve, capitals)

    assert read_names(units, customs) == former
    assert read_names(units, customs, units.today)[0] == "Chi cục Khu vực X"
    assert read_names(units, reserve)[0] == capitals


def test_no_unit_takes_another_ones_name_or_one_close_to_it(flat):
    units = Units(flat)
    for unit, other in permutations(units.list_members()[:4], 2):
        for typed in (other.name, f"{other.name}.", f"{unit.name}; {other.short_name}"):
            with pytest.raises(NotASpelling):
                respell(units, unit.unit_id, typed)


def test_two_units_do_not_trade_names_by_way_of_a_third(flat):
    units = Units(flat)
    first, second = (units.change(ADD, name=f"Trường số {n}").unit_id for n in (11, 22))
    respell(units, first, "Trường số 113")

    with pytest.raises(NotASpelling):
        respell(units, second, "Trường số 11")


def test_only_the_head_corrects_and_only_her_own_clusters_units(flat):
    units, other = Units(flat), Year(flat, cluster=OTHER_CLUSTER).cluster_id
    customs = units.find("Hải quan")
    with pytest.raises(NotForYou):
        respell(units, customs, "Cục Hãi quan", by=units.member)
    with pytest.raises(NotYourCluster):
        respell(units, flat.rows(Membership, cluster_id=other)[0].unit_id, "Cục Hãi quan")
    flat.do(lambda s: s.add(Membership(cluster_id=other, unit_id=customs, from_on=units.today)))
    with pytest.raises(UnitIsShared):
        respell(units, customs, "Cục Hãi quan")


async def test_a_unit_that_has_left_can_still_be_corrected(stage):
    units, head = Units(stage), await stage.head()
    units.change(END, "Hải quan")
    await head.tap_data(f"people.unit:{units.cluster_id}:{units.find('Hải quan')}")
    await count_taps(head, "Sửa tên đơn vị", Typed("Cục Hải Quan tỉnh"), "Sửa lỗi viết sai")

    assert "Cục Hải Quan tỉnh" in head.card
    assert "rời cụm từ 09/11/2026" in head.card


def test_a_wrong_number_is_a_spelling_unless_another_unit_has_the_right_one():
    own, others = ["Phường 1"], ["Phường 2", "Phường 3"]

    assert find_lookalike("Phường 7", own, others) is None
    assert find_lookalike("phường 2", own, others) == "Phường 2"


async def test_a_name_near_another_units_is_offered_only_as_a_renaming(stage):
    units, head = Units(stage), await stage.head()
    await head.tap_data(f"people.unit:{units.cluster_id}:{units.find('Hải quan')}")
    await count_taps(head, "Sửa tên đơn vị", Typed("Cục Thống kê số 2"))

    assert "gần với tên của đơn vị khác" in head.card
    assert "Từ ngày 09/11/2026" in head.card
    assert "Sửa lỗi viết sai" not in head.buttons


def test_a_title_is_corrected_in_any_vote_but_not_inside_another_units_name(either_stage):
    units = Units(either_stage)
    unit_id = units.change(ADD, name="Trường Tân An").unit_id
    units.change(ADD, name="Trường Tân An Đông Bắc")
    sitting = SessionDriver(either_stage)
    title = "Trường Tân An Đông Bắc (thay cho Trường Tân An)"
    motion_id = sitting.add(MotionKind.HEAD, title=title, options=sitting.unit_options("Kho bạc"))

    respell(units, unit_id, "Trường Tân Ân")

    assert sitting.motion(motion_id).title == "Trường Tân An Đông Bắc (thay cho Trường Tân Ân)"


def test_a_correction_after_the_lock_reaches_the_desks_ranking(stage):
    Review(stage).lock()
    units = Units(stage)
    respell(units, units.find("Hải quan"), "Cục Hải quan Thanh Hoá")

    results = stage.do(lambda session: list_results(session, 2026, stage.clock().date()))
    names = [unit.name for result in results for unit in result.ranking if "Hải quan" in unit.name]
    assert names == ["Cục Hải quan Thanh Hoá"]
