"""What the actions on a sheet refuse: its answers, evidence, files and entries on its behalf."""

from contextlib import contextmanager
from datetime import timedelta
from decimal import Decimal

import pytest

from bot.files.import_export import import_criteria
from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from models.criteria.refusals import ResultNeeded
from models.criteria.rules.answers import Answer, deserialize_answer
from models.people import access
from models.people.tables import Role
from models.scoring.actions import cross_round, derived_periods
from models.scoring.actions.score_table import review
from models.scoring.actions.sheets import approval, evidence, proxy, sheet, sheet_files
from models.scoring.actions.sheets.sheet import WantedEntry
from models.scoring.actions.sheets.submission import submit_sheet
from models.scoring.queries.sheets.sheet import load_own_sheet_details
from models.scoring.refusals import (
    ComesOfPeriods,
    EvidenceGone,
    NoRound,
    ProxyChanged,
    SheetEmpty,
    SheetFilesFull,
    SheetHandedIn,
    UnknownItem,
    WrongStage,
)
from models.scoring.rules.sheet_papers import SIGNED
from models.scoring.tables import (
    CrossRound,
    Entry,
    Evidence,
    Exchange,
    PeriodCode,
    ProxySheet,
    Sheet,
    SheetFile,
)
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER, SEEDED_AT
from tests.scoring.cross_scoring.rounds import CIRCLE, Round
from tests.scoring.way import PeriodDriver
from tests.secrecy.looking import dump

UNIT = "Cục Hải quan"
ITEM, COMPARED_ITEM, LATE_EVIDENCE_ITEM, MISSING_ITEM = "I.1.1", "I.1.2", "I.2.1", "IX.9"
RESULT = Answer(actual=Decimal(95))
LINK = "https://example.org/quyet-dinh"


def attach_signed_copy(*args):
    return sheet_files.attach_files(*args, paper=SIGNED)


class UnitSheet(PeriodDriver):
    """One unit's sheet in an open period, with the unit's leader and the cluster's head."""

    def __init__(self, stage, code=PeriodCode.YEAR_END):
        self.stage, self.cluster = stage, CLUSTER
        self.period_id = stage.open_period(code=code)
        self.id = self.sheet_of(UNIT)
        self.cluster_id = stage.period().cluster_id
        self.leader = stage.do(self.actors)[self.read_row().unit_id]
        self.cluster_head = stage.do(self.head)

    def read_row(self):
        return self.stage.rows(Sheet, id=self.id)[0]

    def read_answers(self):
        entries = self.stage.rows(Entry, sheet_id=self.id)
        return {entry.code: deserialize_answer(entry.answer) for entry in entries}

    def list_file_names(self):
        return [file.name for file in self.stage.rows(SheetFile, removed_at=None)]

    def run(self, action, actor, *args, **options):
        now = self.stage.clock()
        return self.stage.do(lambda session: action(session, actor, *args, now, **options))

    def run_as_unit(self, action, *args):
        return self.run(action, self.leader, self.id, *args)

    def apply_workbook(self, answers):
        stamp = compute_sheet_stamp(self.run_as_unit(load_own_sheet_details))
        changes = {code: WantedEntry(answer, "") for code, answer in answers.items()}
        return self.run_as_unit(sheet.apply_workbook, changes, stamp)

    def enter_by_proxy(self, answers):
        received = proxy.Received(answers, get_local_date(self.stage.clock()))
        self.run(proxy.enter_sheet, self.cluster_head, self.id, received, 0)

    def open_table(self):
        self.stage.clock.advance(timedelta(days=25))  # past the deadline and the days of grace
        self.close()
        self.appraise_all()
        self.open()

    def agree_table(self):
        self.stage.clock.advance(timedelta(days=7))  # past the time for objections
        self.agree()

    @contextmanager
    def expect_refusal(self, refusal):
        """Expect the refusal, and every row of the database to stay as it is."""
        before = dump(self.stage.database, masked=False)
        with pytest.raises(refusal):
            yield
        assert dump(self.stage.database, masked=False) == before


@pytest.fixture
def unit(flat):
    return UnitSheet(flat)


@pytest.mark.parametrize(
    ("action", "value"),
    [(sheet.record_answer, ("95", None)), (sheet.record_parsed_answer, (RESULT,))],
)
def test_only_an_item_of_the_table_takes_an_answer(unit, action, value):
    with unit.expect_refusal(UnknownItem):
        unit.run_as_unit(action, MISSING_ITEM, *value)

    unit.run_as_unit(action, ITEM, *value)

    assert unit.read_answers() == {ITEM: RESULT}


@pytest.mark.in_ci
def test_only_an_item_of_the_table_takes_a_note(unit, flat):
    with unit.expect_refusal(UnknownItem):
        unit.run_as_unit(sheet.set_note, MISSING_ITEM, "Số liệu tháng 10")

    unit.run_as_unit(sheet.set_note, ITEM, "Số liệu tháng 10")

    assert [(row.code, row.note) for row in flat.rows(Entry)] == [(ITEM, "Số liệu tháng 10")]


@pytest.mark.in_ci
def test_a_workbook_with_an_unknown_item_is_refused_whole(unit):
    with unit.expect_refusal(UnknownItem):
        unit.apply_workbook({ITEM: RESULT, MISSING_ITEM: RESULT})

    assert unit.apply_workbook({ITEM: RESULT}) == 1
    assert unit.read_answers() == {ITEM: RESULT}


@pytest.mark.in_ci
def test_a_workbook_must_give_a_compared_item_a_result_and_not_points(unit):
    with unit.expect_refusal(ResultNeeded):
        unit.apply_workbook({ITEM: RESULT, COMPARED_ITEM: Answer(points=Decimal(30))})

    result = Answer(actual=Decimal(110), target=Decimal(100))
    unit.apply_workbook({ITEM: RESULT, COMPARED_ITEM: result})

    assert unit.read_answers() == {ITEM: RESULT, COMPARED_ITEM: result}


@pytest.mark.in_ci
async def test_a_sheet_is_sent_to_the_leader_once_and_never_empty(stage):
    await stage.joins(UNIT)  # only a leader who can be reached approves
    phone = await stage.joins(UNIT, Role.OFFICER)
    officer = stage.do(lambda s: access.find_actor(s, phone.user_id, get_local_date(stage.clock())))
    unit = UnitSheet(stage)
    unit.run(approval.set_approval_required, unit.cluster_head, unit.cluster_id, wanted=True)

    with unit.expect_refusal(SheetEmpty):
        unit.run(approval.request_leader_approval, officer, unit.id)

    unit.run(sheet.record_parsed_answer, officer, unit.id, ITEM, RESULT)

    assert unit.run(approval.request_leader_approval, officer, unit.id) == unit.leader.name
    assert len(stage.rows(Letter, kind="approval")) == 1

    stage.clock.advance(timedelta(minutes=1))
    unit.run(approval.request_leader_approval, officer, unit.id)

    assert len(stage.rows(Letter, kind="approval")) == 1


@pytest.mark.in_ci
def test_only_an_item_of_the_table_takes_evidence(unit, flat):
    with unit.expect_refusal(UnknownItem):
        unit.run_as_unit(evidence.attach_link, MISSING_ITEM, LINK)

    unit.run_as_unit(evidence.attach_link, ITEM, LINK)

    assert [(row.code, row.url) for row in flat.rows(Evidence)] == [(ITEM, LINK)]


@pytest.mark.in_ci
def test_evidence_that_is_unknown_or_removed_cannot_be_removed(unit, flat):
    evidence_id = unit.run_as_unit(evidence.attach_link, ITEM, LINK).evidence_id

    with unit.expect_refusal(EvidenceGone):
        unit.run(evidence.remove_evidence, unit.leader, evidence_id + 1)

    unit.run(evidence.remove_evidence, unit.leader, evidence_id)

    assert [row.removed_by for row in flat.rows(Evidence)] == [unit.leader.person_id]

    with unit.expect_refusal(EvidenceGone):
        unit.run(evidence.remove_evidence, unit.leader, evidence_id)


@pytest.mark.in_ci
def test_after_handing_in_only_late_evidence_can_be_removed(unit, flat):
    unit.run_as_unit(sheet.record_parsed_answer, ITEM, RESULT)
    handed_in = unit.run_as_unit(evidence.attach_link, LATE_EVIDENCE_ITEM, LINK)
    unit.run_as_unit(submit_sheet)
    late = unit.run_as_unit(evidence.attach_link, LATE_EVIDENCE_ITEM, f"{LINK}-bo-sung")

    with unit.expect_refusal(SheetHandedIn):
        unit.run(evidence.remove_evidence, unit.leader, handed_in.evidence_id)

    unit.run(evidence.remove_evidence, unit.leader, late.evidence_id)

    assert [row.id for row in flat.rows(Evidence, removed_at=None)] == [handed_in.evidence_id]


@pytest.mark.in_ci
def test_a_sheet_takes_files_up_to_the_limit(unit):
    files = {f"{page:064x}": f"trang-{page}.pdf" for page in range(sheet_files.FILES_AT_MOST)}
    unit.run_as_unit(attach_signed_copy, files)

    assert unit.list_file_names() == list(files.values())

    with unit.expect_refusal(SheetFilesFull):
        unit.run_as_unit(attach_signed_copy, {"f" * 64: "phu-luc.pdf"})


@pytest.mark.in_ci
def test_the_files_of_a_sheet_are_fixed_once_the_table_is_agreed(unit, flat):
    unit.enter_by_proxy({ITEM: RESULT})
    unit.open_table()
    unit.run_as_unit(attach_signed_copy, {"a" * 64: "ban-ky.pdf"})
    unit.agree_table()

    with unit.expect_refusal(WrongStage):
        unit.run_as_unit(attach_signed_copy, {"b" * 64: "phu-luc.pdf"})
    with unit.expect_refusal(WrongStage):
        unit.run_as_unit(sheet_files.remove_file, flat.rows(SheetFile)[0].id)

    assert unit.list_file_names() == ["ban-ky.pdf"]


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("answers", "refusal"), [({}, SheetEmpty), ({ITEM: RESULT, MISSING_ITEM: RESULT}, UnknownItem)]
)
def test_an_entry_by_proxy_needs_answers_to_items_of_the_table(unit, flat, answers, refusal):
    with unit.expect_refusal(refusal):
        unit.enter_by_proxy(answers)

    unit.enter_by_proxy({ITEM: RESULT})

    assert [list(row.answers) for row in flat.rows(ProxySheet)] == [[ITEM]]


@pytest.mark.in_ci
def test_only_an_entry_that_exists_can_be_removed(unit, flat):
    with unit.expect_refusal(ProxyChanged):
        unit.run(proxy.remove_entry, unit.cluster_head, unit.id, 0)

    unit.enter_by_proxy({ITEM: RESULT})
    unit.run(proxy.remove_entry, unit.cluster_head, unit.id, 1)

    assert flat.rows(ProxySheet) == []


@pytest.mark.in_ci
def test_only_an_entry_that_exists_can_be_confirmed(unit, flat):
    with unit.expect_refusal(ProxyChanged):
        unit.run_as_unit(proxy.confirm_entry, 1)

    unit.enter_by_proxy({ITEM: RESULT})
    unit.run_as_unit(proxy.confirm_entry, 1)

    assert [row.confirmed_by for row in flat.rows(ProxySheet)] == [unit.leader.person_id]


@pytest.mark.in_ci
def test_an_entry_cannot_be_confirmed_once_the_table_is_agreed(unit):
    unit.enter_by_proxy({ITEM: RESULT})
    unit.open_table()
    unit.agree_table()

    with unit.expect_refusal(WrongStage):
        unit.run_as_unit(proxy.confirm_entry, 1)


@pytest.mark.in_ci
def test_no_sheet_is_entered_or_cross_scored_in_a_year_that_is_computed_from_its_quarters(flat):
    periods = [
        {"code": PeriodCode.Q4.value, "name_vi": "Quý IV"},
        {"code": PeriodCode.YEAR_END.value, "name_vi": "Tổng kết", "from_periods": "average"},
    ]
    table = {**document_of(("a", "points", 100, {})), "periods": periods}
    flat.do(lambda session: import_criteria(session, CLUSTER, table, SEEDED_AT, adopted=True))
    unit = UnitSheet(flat, PeriodCode.Q4)
    unit.submit_all(but=[[row.id for row in flat.do(unit.sheets)].index(unit.id)])
    unit.open_table()
    unit.agree_table()
    unit.period_id = unit.run(
        derived_periods.add_up, unit.cluster_head, unit.cluster_id, 2026, PeriodCode.YEAR_END
    )
    unit.id = unit.sheet_of(UNIT)

    with unit.expect_refusal(ComesOfPeriods):
        unit.enter_by_proxy({"a": Answer(points=Decimal(90))})
    with unit.expect_refusal(ComesOfPeriods):
        unit.cross_score()


@pytest.mark.in_ci
def test_an_objection_names_an_item_of_the_table(unit, flat):
    unit.enter_by_proxy({ITEM: RESULT})
    unit.open_table()

    with unit.expect_refusal(UnknownItem):
        unit.run_as_unit(review.object_to, MISSING_ITEM, "Số liệu chưa đúng")

    unit.run_as_unit(review.object_to, ITEM, "Số liệu chưa đúng")

    assert [row.code for row in flat.rows(Exchange)] == [ITEM]


@pytest.mark.in_ci
def test_only_an_opened_round_of_cross_scoring_gets_another_deadline(flat):
    cross = Round(flat, pairs=())
    head, due_at = flat.do(cross.way.head), flat.clock() + timedelta(days=12)

    def move_deadline(session):
        cross_round.move_round(session, head, cross.period_id, due_at, flat.clock())

    with pytest.raises(NoRound):
        flat.do(move_deadline)

    cross.open(CIRCLE)
    flat.do(move_deadline)

    assert [row.due_at for row in flat.rows(CrossRound)] == [due_at]


@pytest.mark.in_ci
def test_an_entry_on_a_units_behalf_takes_no_more_files_than_its_own(unit):
    def set_pages(session, me, sheet_id, count, now):
        open_sheet = sheet_files.access.load_own_sheet(
            session, me, sheet_id, get_local_date(now), lock=True
        )
        pages = {f"{page:064x}": f"trang-{page}.pdf" for page in range(count)}
        sheet_files.set_files(session, me, open_sheet, pages, now, by_proxy=True)

    unit.run_as_unit(set_pages, sheet_files.FILES_AT_MOST)

    with unit.expect_refusal(SheetFilesFull):
        unit.run_as_unit(set_pages, sheet_files.FILES_AT_MOST + 1)
