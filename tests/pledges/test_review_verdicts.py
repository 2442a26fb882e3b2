"""The cluster's report counts only the verdicts on targets that were given for its review."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import update

from handlers.documents.paper.letterhead import Letterhead
from handlers.documents.paper_content import render_docx
from handlers.dossier.cluster_report import build_cluster_report_paper
from handlers.reports.report_view import format_goal_results
from models.criteria.tables import CriteriaSet, GoalItem
from models.dossier.queries.cluster_report import load_cluster_report
from models.pledges.actions.agreement import publish_agreement
from models.pledges.actions.goal import attach_progress_file, report_progress, set_target_reached
from models.pledges.queries.goal import count_unreported_targets, load_goals
from models.pledges.queries.goal_items import find_item_offer
from models.pledges.rules.agreement import read_contents
from models.pledges.rules.goal import make_target_key
from models.pledges.tables import GoalReport
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind, PeriodCode
from models.year.queries.half_years import HalfYear
from tests.autopilot.calendar_helpers import set_conference
from tests.documents.dossier.cluster_report_helpers import read
from tests.documents.papers import VI
from tests.meetings.meetings import HEAD, Gathering
from tests.pledges.test_goal_items import item as make_item
from tests.scoring.way import PeriodDriver

WORDED = "Chấp hành tốt pháp luật"
COUNTED = "Góp quỹ: 50 triệu"
LIMITED = "Nợ thuế: không quá 5 %"
JUNE = datetime(2026, 6, 25, tzinfo=UTC)


class Target:
    """An agreement's only target, on which the head's unit reports."""

    def __init__(self, stage, text):
        self.stage = stage
        self.people = Gathering(stage, called=False)
        contents = read_contents(text)
        self.key = make_target_key(contents[0])
        self.people.by(publish_agreement, 1, 2026, "x", contents, stage.clock() + timedelta(days=9))

    def report(self, answer, at=None):
        """Type a text, or choose whether the target is reached."""

        def work(session):
            me = self.people.actor(session, HEAD)
            args = (session, me, (1, 2026, me.seat.unit_id), self.key)
            if isinstance(answer, bool):
                set_target_reached(*args, at or self.stage.clock(), done=answer)
            else:
                report_progress(*args, answer, at or self.stage.clock())

        self.stage.do(work)

    def read_counts(self, code=PeriodCode.YEAR_END):
        report = self.people.by(load_cluster_report, HalfYear(1, 2026, code))
        paper = build_cluster_report_paper(
            report, Letterhead("Cụm 10"), None, None, VI, mid_year=None, own=None
        )
        _, tables = read(render_docx(paper, VI))
        return [row[-1] for table in tables for row in table if row[0] == "1"]


@pytest.mark.parametrize(
    ("text", "answers", "counts"),
    [
        (WORDED, [True], ["1/1"]),
        (WORDED, [False, "còn một đợt"], ["0/1"]),
        (WORDED, ["còn một đợt", False], ["0/1"]),
        (WORDED, ["đã quán triệt đầy đủ"], []),
        (WORDED, ["Đã hoàn thành."], ["1/1"]),
        (WORDED, [True, "dạ chưa ạ"], ["0/1"]),
        (WORDED, ["chưa có số liệu"], []),
        (WORDED, ["xong 2 đợt"], []),
        (WORDED, ["đã chữa xong"], []),
        (WORDED, ["xong rồi?"], []),
        (COUNTED, ["50"], ["1/1"]),
        (COUNTED, ["28"], ["0/1"]),
        (LIMITED, ["3"], []),
        (LIMITED, ["3", True], ["1/1"]),
    ],
)
def test_only_a_chosen_answer_or_a_compared_figure_is_counted(flat, text, answers, counts):
    target = Target(flat, text)
    for answer in answers:
        target.report(answer)

    assert target.read_counts() == counts


@pytest.mark.parametrize(
    ("answers", "remark"),
    [
        (["chưa", "còn hai phòng chưa học tập", "xong rồi ạ"], ""),
        (["còn hai phòng", False, True], ""),
        ([True, "đã quán triệt đầy đủ", "chưa"], ""),
        (["còn hai phòng chưa học tập", "xong rồi ạ"], ""),
        (["còn hai phòng chưa học tập", "chưa"], "còn hai phòng chưa học tập"),
        (["đã quán triệt đầy đủ", True], "đã quán triệt đầy đủ"),
        ([True, "đã quán triệt đầy đủ", "xong rồi ạ"], "đã quán triệt đầy đủ"),
        ([False, "còn hai phòng", False], "còn hai phòng"),
    ],
)
def test_a_remark_ends_with_the_answer_that_it_explained(flat, answers, remark):
    target = Target(flat, WORDED)
    for answer in answers:
        target.report(answer)

    assert max(flat.rows(GoalReport), key=lambda row: row.id).said == remark


@pytest.mark.parametrize(("text", "typed"), [(WORDED, "còn hai phòng"), (LIMITED, "8")])
@pytest.mark.parametrize("days", [1, 150])
def test_a_target_that_is_reached_later_loses_its_earlier_report(flat, text, typed, days):
    target = Target(flat, text)
    target.report(typed, flat.clock() - timedelta(days=days))
    target.report(True)

    assert [(row.done, row.amount, row.said) for row in flat.rows(GoalReport)][1:] == [
        (True, "", "")
    ]


def test_junes_remark_does_not_explain_the_years_answer(flat):
    target = Target(flat, WORDED)
    target.report("còn hai phòng chưa học tập", JUNE)
    target.report("xong rồi ạ")

    assert [(row.done, row.said) for row in flat.rows(GoalReport)] == [
        (False, "còn hai phòng chưa học tập"),
        (True, ""),
    ]


def test_an_answer_that_an_earlier_version_stored_still_counts(flat):
    target = Target(flat, WORDED)
    target.report(False)
    flat.do(lambda session: session.execute(update(GoalReport).values(is_under_way=False)))

    assert target.read_counts() == ["0/1"]


@pytest.mark.in_ci
async def test_each_review_counts_its_own_figure(either_stage):
    target = Target(either_stage, COUNTED)
    target.report("28", JUNE)

    assert target.read_counts() == []

    target.report("50")

    assert target.read_counts() == ["1/1"]
    assert target.read_counts(PeriodCode.MID_YEAR) == ["0/1"]


def test_a_later_proof_does_not_make_junes_figure_the_years(flat):
    target = Target(flat, COUNTED)
    target.report("28", JUNE)
    proof = NewEvidence(EvidenceKind.PDF, "a" * 64, "bien-lai.pdf", 10)

    for _ in range(2):
        target.people.by(
            attach_progress_file, (1, 2026, target.people.unit(HEAD)), target.key, proof
        )

    assert [row.file_name for row in flat.rows(GoalReport)] == ["", "bien-lai.pdf"]
    assert target.read_counts() == []


def test_a_verdict_counts_from_the_opening_of_a_long_self_scoring(flat):
    PeriodDriver(flat, days=30)
    target = Target(flat, WORDED)
    target.report(True)
    flat.clock.advance(timedelta(days=31))

    assert target.read_counts() == ["1/1"]


def test_a_units_report_dates_a_result_from_an_earlier_review(flat):
    target = Target(flat, COUNTED)
    target.report("28", JUNE)
    goals = target.people.by(load_goals, 1, 2026).common

    assert format_goal_results(goals, VI) == (
        "- Góp quỹ: 28; 56% kế hoạch; theo kết quả báo ngày 25/06/2026"
    )


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("figures", "counts", "awaited"),
    [(["50"], ["1/1"], 0), (["30", "55"], ["1/1"], 0), (["30"], [], 1), (["55", "30"], [], 1)],
)
async def test_a_later_conference_lets_only_shortfalls_expire(stage, figures, counts, awaited):
    target = Target(stage, COUNTED)
    for figure in figures:
        target.report(figure)

    stage.clock.advance(timedelta(days=35))
    set_conference(stage)

    assert target.read_counts() == counts
    assert target.people.by(count_unreported_targets, 1, 2026) == awaited


@pytest.mark.parametrize(("figure", "typed"), [("50", "100"), ("30", None)])
async def test_the_sheet_asks_again_only_for_a_shortfall(stage, figure, typed):
    target = Target(stage, COUNTED)
    target.report(figure)
    item = make_item("%", "100")
    head = target.people.by(lambda _session, me, _now: me.person_id)
    link = GoalItem(cluster_id=1, year=2026, code=item.code, goal=target.key, by=head, at=JUNE)
    stage.do(lambda session: session.add(link))

    stage.clock.advance(timedelta(days=35))
    set_conference(stage)

    place = (1, 2026, target.people.unit(HEAD))
    set_id = stage.rows(CriteriaSet, cluster_id=1, year=2026)[-1].id
    offer = target.people.by(find_item_offer, place, set_id, item, None)
    assert offer.typed == typed


def test_a_target_that_was_reached_before_the_mid_year_review_counts_only_there(flat):
    target = Target(flat, COUNTED)
    target.report("50", datetime(2026, 4, 1, tzinfo=UTC))

    assert target.read_counts(PeriodCode.MID_YEAR) == ["1/1"]
    assert target.read_counts() == []
