"""The desk corrects what it has sent, and sends to clusters with different kinds of year."""

import pytest

from bot.files.import_export import import_criteria
from models.admin.actions.broadcasts import OfferOutcome, offer_criteria
from models.admin.actions.clusters import NewCluster, create_cluster
from models.admin.rules.unit_list import ListedUnit
from models.criteria.actions import adopt_version, store_draft
from models.criteria.queries import find_current, find_newest_version
from models.criteria.tables import CriteriaSet
from models.people.rules.beginning import FirstStep
from models.people.tables import Cluster
from models.shared.messaging_tables import Letter
from models.shared.years import YearKind
from models.year.tables import CalendarStep
from tests.criteria.own_tables import word_file
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER
from tests.scoring.way import PeriodDriver


def add_cluster(stage, name, year_kind=YearKind.CALENDAR):
    units = [ListedUnit("Xã An", "An", "Lan", "head"), ListedUnit("Xã Bình", "Bình", "Huệ")]
    new = NewCluster(
        name, "Hội đồng", 2026, units, year_kind=year_kind, locale="vi", first_step=FirstStep.START
    )
    stage.do(lambda session: create_cluster(session, new, stage.clock()))
    return stage.rows(Cluster, name=name)[0]


def write_table(title):
    return document_of(("I.1", "points", 100, {})) | {"title_vi": title}


def offer_table(stage, cluster_id, title):
    return stage.do(lambda s: offer_criteria(s, cluster_id, write_table(title), stage.clock()))


@pytest.mark.in_ci
async def test_a_table_that_is_sent_again_after_another_counts(either_stage):
    stage = either_stage
    await stage.head()
    unjoined = add_cluster(stage, "Cụm xã").id
    outcomes = [offer_table(stage, unjoined, title) for title in "XYXX"]
    for title in "XYXX":
        offer_table(stage, 1, title)
    letters = stage.rows(Letter, kind="criteria-offered")
    offered = [stage.rows(CriteriaSet, id=letter.params["set"])[0].title for letter in letters]

    assert outcomes == [OfferOutcome.APPLIED] * 3 + [OfferOutcome.KNOWN]
    assert stage.do(lambda session: find_current(session, unjoined, 2026)).title == "X"
    assert offered == ["X", "Y", "X"]


async def test_a_repeated_table_leaves_the_heads_later_draft_on_top(stage):
    await stage.head()
    way = PeriodDriver(stage)
    offer_table(stage, 1, "X")
    stage.do(lambda s: adopt_version(s, find_newest_version(s, 1, 2026), stage.clock()))
    stage.do(lambda s: store_draft(s, way.head(s), 1, write_table("Z"), stage.clock()))

    assert offer_table(stage, 1, "X") is OfferOutcome.KNOWN
    assert stage.do(lambda session: find_newest_version(session, 1, 2026)).title == "Z"


@pytest.mark.in_ci
def test_imports_that_are_run_again_leave_the_clusters_own_table_in_force(flat):
    way = PeriodDriver(flat)

    def run_imports(session):
        for title in "XY":
            import_criteria(session, CLUSTER, write_table(title), flat.clock(), adopted=True)

    flat.do(run_imports)
    flat.do(lambda s: store_draft(s, way.head(s), 1, write_table("Z"), flat.clock()))
    flat.do(lambda s: adopt_version(s, find_newest_version(s, 1, 2026), flat.clock()))
    flat.do(run_imports)

    assert flat.do(lambda session: find_current(session, 1, 2026)).title == "Z"


async def test_a_date_that_is_sent_again_after_another_reaches_the_head(either_admin):
    admin = either_admin
    await admin.sign_in()
    head = await admin.stage.head()
    for day in ("08/01", "12/01", "08/01"):
        await admin.open(f"/hoi-nghi?cum={CLUSTER}")
        await admin.press("Tiếp tục", day=day)
        await admin.press("Chọn ngày này")
        await admin.send_again()
        await admin.stage.later(seconds=5)

    assert len(admin.stage.rows(Letter, kind="conference-offered")) == 3
    assert "08/01" in head.text


async def send_date(admin, query):
    await admin.open(f"/hoi-nghi?{query}")
    await admin.press("Tiếp tục", day="20/01")
    if "Chọn ngày này" not in admin.words:
        await admin.press("Hội nghị")
    preview = admin.words
    await admin.press("Chọn ngày này")
    return preview


async def send_table(admin, query):
    await admin.open(f"/tieu-chi?{query}")
    await admin.press("Đọc tệp", ("bang.docx", word_file()))
    await admin.press("Đúng, tiếp tục")
    preview = admin.words
    await admin.press("Dùng bảng này")
    return preview


@pytest.mark.parametrize(("send", "stored"), [(send_date, CalendarStep), (send_table, CriteriaSet)])
async def test_schools_are_skipped_and_named_unless_they_are_chosen_alone(admin, send, stored):
    stage = admin.stage
    schools = add_cluster(stage, "Cụm trường", YearKind.SCHOOL)
    communes = add_cluster(stage, "Cụm xã")

    preview = await send(admin, f"cum={schools.code}&cum={communes.code}")

    assert "theo năm học: Cụm trường." in preview
    assert "Cụm trườngCụm này thi đua theo năm học" in admin.words
    assert stage.rows(stored, cluster_id=communes.id)
    assert not stage.rows(stored, cluster_id=schools.id)

    preview = await send(admin, f"cum={schools.code}")

    assert "Không gửi" not in preview
    assert stage.rows(stored, cluster_id=schools.id)
