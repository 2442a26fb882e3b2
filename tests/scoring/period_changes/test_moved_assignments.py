"""When a criteria table is replaced, targets, outside bodies and links follow their items."""

from decimal import Decimal
from functools import partial

import pytest

from bot.files.import_export import import_criteria
from models.criteria.queries import find_current, map_links
from models.criteria.rules.answers import Answer
from models.criteria.rules.item_matching import match_items, move_codes
from models.criteria.rules.table import read_table
from models.criteria.tables import GoalItem
from models.people.actions.outside_bodies import name_body
from models.people.actions.roster import assign_target
from models.people.tables import Charge, Target
from models.scoring.actions.criteria_swap import swap_table
from models.scoring.actions.outside_bodies import assign_items
from models.scoring.actions.score_table.versions import freeze_targets
from models.scoring.queries.criteria_swap import plan_swap
from models.scoring.queries.outside_bodies import list_outside_bodies, map_scoring_bodies
from models.scoring.queries.progress_board import load_period_criteria, load_period_sheets
from models.scoring.tables import Period, PeriodCode, SheetState
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER
from tests.scoring.period_changes.steps import WHY, as_head, find_place, november, read_sheet
from tests.scoring.way import PeriodDriver

YEAR = 2026
BODY = "Sở Tài chính"
TAXES, JOBS, REPORTS, SPORTS = "Thu ngân sách", "Tạo việc làm", "Nộp báo cáo", "Hội thao"
FIRST = {"Kinh tế": [TAXES, JOBS], "Hành chính": [REPORTS]}
ROTATED = {"Hành chính": [REPORTS], "Kinh tế": [JOBS, TAXES]}


def write_table(parts, **own):
    """A table whose items have 10 points each, and these further keys by their names."""
    sections = []
    for part, (title, names) in zip(("I", "II"), parts.items(), strict=True):
        items = [
            {"code": f"{part}.{number}", "name_vi": name, "max": 10}
            | {"kind": "proportional" if name in (TAXES, JOBS) else "points"}
            | own.get(name, {})
            for number, name in enumerate(names, 1)
        ]
        sections.append({"code": part, "name_vi": title, "max": 10 * len(items), "children": items})
    return document_of(("I.1", "points", sum(x["max"] for x in sections), {})) | {
        "sections": sections,
        "periods": [
            {"code": code.value, "name_vi": code.value}
            for code in (PeriodCode.MID_YEAR, PeriodCode.YEAR_END)
        ],
    }


def adopt(stage, parts, **own):
    document = write_table(parts, **own)
    stage.do(lambda s: import_criteria(s, CLUSTER, document, stage.clock(), adopted=True))


def open_with_assignments(stage):
    """The unit has targets for taxes and jobs, and an outside body scores the taxes."""
    adopt(stage, FIRST)
    way = PeriodDriver(stage)
    where = stage.period().cluster_id, YEAR
    unit_id = read_sheet(way).unit_id
    stage.do(lambda session: assign_target(session, *where, unit_id, "I.1", Decimal(200)))
    stage.do(lambda session: assign_target(session, *where, unit_id, "I.2", Decimal(50)))
    as_head(way, assign_items, *where, as_head(way, name_body, *where, BODY), ["I.1"])
    return way


def swap(way, same=()):
    fingerprint = way.stage.do(
        lambda s: plan_swap(s, s.get(Period, way.period_id), same=same).fingerprint
    )
    as_head(way, partial(swap_table, same=same), way.period_id, fingerprint, WHY, november(30, 17))


def read_assignments(stage):
    (charge,) = stage.rows(Charge)
    targets = stage.rows(Target, unit_id=stage.rows(Target, value=Decimal(50))[0].unit_id)
    return {row.code: row.value for row in targets}, charge.codes


def read_period_targets(way):
    unit_id = read_sheet(way).unit_id
    return way.stage.do(
        lambda s: load_period_sheets(s, s.get(Period, way.period_id)).targets[unit_id]
    )


@pytest.mark.in_ci
def test_they_follow_their_items_and_a_submitted_sheet_keeps_its_points(either_stage):
    stage = either_stage
    way = open_with_assignments(stage)
    way.submit_all({find_place(way): {"I.1": Answer(Decimal(100)), "I.2": Answer(Decimal(50))}})
    adopt(stage, ROTATED)

    swap(way)

    assert read_assignments(stage) == ({"II.2": 200, "II.1": 50}, ["II.2"])
    assert (read_sheet(way).state, read_sheet(way).points) == (SheetState.SUBMITTED, 25)


async def test_the_preview_names_what_has_no_match(stage):
    head = await stage.head()
    way = open_with_assignments(stage)
    adopt(stage, {"Kinh tế": [SPORTS, JOBS], "Hành chính": [REPORTS]})
    await stage.settle()
    await head.tap_data(f"swap.show:{way.period_id}")
    await head.tap("Tiêu chí mới")

    assert f"chỉ tiêu đã giao: I.1 {TAXES}" in head.card
    assert f"không chấm nữa: I.1 {TAXES}" in head.card

    await head.tap("Đổi sang bảng mới")

    assert read_assignments(stage) == ({"I.2": 50}, [])


async def test_a_reworded_item_keeps_them(stage):
    head = await stage.head()
    way = open_with_assignments(stage)
    adopt(stage, ROTATED, **{TAXES: {"name_vi": f"{TAXES} nhà nước"}})
    await stage.settle()
    await head.tap_data(f"swap.show:{way.period_id}")
    await head.tap("Vẫn tiêu chí cũ, chỉ sửa chữ")
    await head.tap("Đổi sang bảng mới")

    assert read_assignments(stage) == ({"II.2": 200, "II.1": 50}, ["II.2"])


@pytest.mark.in_ci
def test_two_periods_move_them_once_and_each_has_those_of_its_own_table(stage):
    way = open_with_assignments(stage)
    other = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    adopt(stage, {"Kinh tế": [JOBS, TAXES], "Hành chính": [REPORTS]})

    swap(way)
    stage.do(lambda session: freeze_targets(session, session.get(Period, other.period_id)))

    assert read_period_targets(way) == {"I.2": 200, "I.1": 50}
    assert read_period_targets(other) == {"I.1": 200, "I.2": 50}

    swap(other)

    assert read_period_targets(other) == {"I.2": 200, "I.1": 50}
    assert read_assignments(stage) == ({"I.2": 200, "I.1": 50}, ["I.2"])


def link_taxes(way):
    by = as_head(way, lambda _session, me, _now: me.person_id)
    cluster_id = way.stage.period().cluster_id
    link = GoalItem(
        cluster_id=cluster_id, year=YEAR, code="I.1", goal="contents", by=by, at=november(1, 8)
    )
    way.stage.do(lambda session: session.add(link))


def read_period_items(way):
    """Return the codes that outside bodies score in a period, and those with a link."""

    def read(session):
        period = session.get(Period, way.period_id)
        loaded = load_period_criteria(session, period)
        bodies = list_outside_bodies(session, period, loaded, november(1, 8).date())
        return list(map_scoring_bodies(bodies)), list(map_links(session, period.criteria_set_id))

    return way.stage.do(read)


@pytest.mark.in_ci
def test_a_later_period_has_them_by_its_codes_and_an_earlier_one_by_its_own(either_stage):
    way = open_with_assignments(either_stage)
    link_taxes(way)
    adopt(either_stage, ROTATED)
    later = PeriodDriver(either_stage, code=PeriodCode.MID_YEAR)

    assert read_period_targets(later) == {"II.2": 200, "II.1": 50}
    assert read_period_items(later) == (["II.2"], ["II.2"])
    assert read_period_targets(way) == {"I.1": 200, "I.2": 50}
    assert read_period_items(way) == (["I.1"], ["I.1"])


@pytest.mark.in_ci
def test_a_target_that_is_imported_before_the_swap_is_not_moved_again(stage):
    way = open_with_assignments(stage)
    adopt(stage, {"Kinh tế": [JOBS, TAXES], "Hành chính": [REPORTS]})
    where = stage.period().cluster_id, YEAR, read_sheet(way).unit_id
    stage.do(lambda session: assign_target(session, *where, "I.2", Decimal(300)))

    assert read_period_targets(way) == {"I.1": 200, "I.2": 50}

    swap(way)

    assert read_period_targets(way) == {"I.1": 50, "I.2": 300}


def test_the_swap_recovers_what_a_mistaken_table_lacked(stage):
    way = open_with_assignments(stage)
    link_taxes(way)
    adopt(stage, {"Kinh tế": [SPORTS, JOBS], "Hành chính": [REPORTS]})
    adopt(stage, ROTATED)

    swap(way)

    assert read_period_targets(way) == {"II.2": 200, "II.1": 50}
    assert read_period_items(way) == (["II.2"], ["II.2"])


def test_going_back_after_a_mistaken_table_restores_them_without_a_swap(either_stage):
    stage = either_stage
    link_taxes(open_with_assignments(stage))
    adopt(stage, {"Kinh tế": [SPORTS, JOBS], "Hành chính": [REPORTS]})
    adopt(stage, ROTATED)
    later = PeriodDriver(stage, code=PeriodCode.MID_YEAR)

    assert read_period_targets(later) == {"II.2": 200, "II.1": 50}
    assert read_period_items(later) == (["II.2"], ["II.2"])


def test_a_former_wording_does_not_bring_back_a_target_that_was_corrected_since(stage):
    way = open_with_assignments(stage)
    adopt(stage, FIRST, **{TAXES: {"name_vi": f"{TAXES} nhà nước"}})
    swap(way, same=[0])
    where = stage.period().cluster_id, YEAR, read_sheet(way).unit_id
    stage.do(lambda session: assign_target(session, *where, "I.1", Decimal(300)))
    adopt(stage, ROTATED)

    swap(way, same=[0])

    assert read_period_targets(way) == {"II.2": 300, "II.1": 50}


def test_an_older_draft_that_the_command_adopts_replaces_a_table_in_use(stage):
    document = write_table(ROTATED)
    stage.do(lambda s: import_criteria(s, CLUSTER, document, stage.clock(), adopted=False))
    way = open_with_assignments(stage)
    way.submit_all({find_place(way): {"I.1": Answer(Decimal(100)), "I.2": Answer(Decimal(50))}})
    for _ in range(2):
        adopt(stage, ROTATED)

    assert stage.do(lambda session: find_current(session, 1, YEAR).version) == 4
    assert read_assignments(stage) == ({"II.2": 200, "II.1": 50}, ["II.2"])


@pytest.mark.parametrize("is_voted", [False, True])
async def test_the_question_before_an_adoption_names_what_has_no_match(stage, is_voted):
    head = await stage.head()
    link_taxes(open_with_assignments(stage))
    document = write_table({"Kinh tế": [JOBS, SPORTS], "Hành chính": [REPORTS]})
    draft = stage.do(
        lambda s: import_criteria(s, CLUSTER, document, stage.clock(), adopted=False).id
    )
    await stage.settle()
    await head.tap_data(f"criteria.{'preview' if is_voted else 'adopting'}:{draft}")
    if is_voted:
        await head.tap("Đưa ra biểu quyết")

    assert f"chỉ tiêu đã giao: I.1 {TAXES}." in head.card
    assert f"không chấm nữa: I.1 {TAXES}." in head.card
    assert f"kết quả đã báo cáo: I.1 {TAXES}." in head.card


def test_a_body_that_got_its_items_by_the_new_table_keeps_them(stage):
    way = open_with_assignments(stage)
    adopt(stage, ROTATED)
    (charge,) = stage.rows(Charge)
    as_head(way, assign_items, charge.cluster_id, YEAR, charge.unit_id, ["II.1"])

    assert read_period_items(way) == (["I.2"], [])

    swap(way)

    assert read_assignments(stage)[1] == ["II.1"]


def test_a_body_that_the_new_table_names_scores_what_it_says(stage):
    way = open_with_assignments(stage)
    adopt(stage, {"Kinh tế": [JOBS, TAXES], "Hành chính": [REPORTS]}, **{JOBS: {"scored_by": BODY}})

    swap(way)

    assert read_assignments(stage)[1] == ["I.1"]


@pytest.mark.parametrize(
    ("parts", "codes"),
    [
        (ROTATED, ["II"]),
        ({"Hành chính": [REPORTS], "Kinh tế": [SPORTS, JOBS, TAXES]}, ["II"]),
        ({"Kinh tế": [TAXES], "Hành chính": [REPORTS, SPORTS]}, ["I"]),
        ({"Văn hóa": [SPORTS], "Hành chính": [REPORTS]}, []),
    ],
)
def test_a_whole_part_stays_whole(parts, codes):
    old, new = read_table(write_table(FIRST)), read_table(write_table(parts))

    assert move_codes(["I"], old, new, match_items(old, new)) == codes


def test_a_part_that_has_gained_anothers_item_is_given_item_by_item():
    old = read_table(write_table(FIRST))
    new = read_table(write_table({"Kinh tế": [TAXES, JOBS, REPORTS], "Hành chính": [SPORTS]}))
    matches = {"I.1": "I.1", "I.2": "I.2", "II.1": "I.3"}

    assert move_codes(["I"], old, new, matches) == ["I.1", "I.2"]
