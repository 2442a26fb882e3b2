"""The head names her successor only in the open, and never over an election."""

from datetime import date

import pytest

from handlers.elections.handover_view import ask_successor
from handlers.toolkit.i18n import translator
from models.elections.actions.succession import name_successor, withdraw_naming
from models.elections.queries.handover import Outlook
from models.elections.refusals import ElectionOpen, NamingStands
from models.elections.tables import Handover
from models.people.tables import Office, OfficeTerm
from models.voting.actions.open_votes import void_vote
from models.voting.rules.motion import MotionKind, VotingForm
from tests.elections.election_helpers import Elections
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.year.following import jump_to
from tests.year.next_year_helpers import MEMBER, NEW, OLD, finish_year, pass_office_to


def list_next_terms(stage):
    terms = stage.rows(OfficeTerm, cluster_id=1, from_on=date(2027, 1, 1))
    return {term.office: term.unit_id for term in terms}


async def test_after_a_failed_election_members_are_told_and_the_record_says_so(stage):
    head, member = await stage.head(), await stage.joins(MEMBER)
    finish_year(stage, elected=None)
    votes = Elections(stage)
    motion = votes.add(MotionKind.HEAD, VotingForm.OPEN, options=votes.unit_options(MEMBER))
    votes.open()
    await head.tap_data("handover.show:1:2026")
    assert "vẫn đang mở" in living(head)
    with pytest.raises(ElectionOpen):
        votes.by(name_successor, 1, 2026, votes.unit(NEW), None)

    votes.by(void_vote, motion, "Mở nhầm nội dung biểu quyết")
    votes.by(name_successor, 1, 2026, votes.unit(NEW), None)
    await stage.later(seconds=5)

    assert any("Cuộc bầu chưa chọn được" in text for text in member.texts)
    await member.tap_data("record.show:1:2026")
    assert "không qua bầu cử: Kho bạc" in living(member)
    assert "không dựa trên phiếu nào: 1." in checked(stage)


@pytest.mark.parametrize("wrong", [OLD, NEW])
async def test_a_wrong_pick_is_withdrawn_and_another_unit_named(either_stage, wrong):
    stage = either_stage
    head, member = await stage.head(), await stage.joins(MEMBER)
    before = stage.rows(OfficeTerm)
    pass_office_to(stage, wrong)
    await head.tap_data("handover.show:1:2026")
    await head.tap("Chọn nhầm đơn vị")
    await head.tap("Hủy và chọn lại")
    await stage.later(seconds=5)

    assert (stage.rows(OfficeTerm), stage.rows(Handover)) == (before, [])
    assert "Đã hủy việc ghi nhận" in member.text
    await head.tap(MEMBER)
    await head.tap("Ghi nhận nhiệm kỳ")
    await stage.later(seconds=5)
    assert "năm 2027: Bảo hiểm" in member.text
    assert "ĐẠT" in checked(stage)


@pytest.mark.parametrize("kind", [MotionKind.HEAD, MotionKind.DEPUTY])
def test_a_later_election_replaces_what_was_named(flat, kind):
    pass_office_to(flat, NEW)
    votes = Elections(flat)
    votes.records(votes.elected(kind, "Thống kê"))

    terms = list_next_terms(flat)
    assert terms[Office(kind.value)] == votes.unit("Thống kê")
    assert [row.incoming_id for row in flat.rows(Handover)] == [terms[Office.HEAD]]


def test_an_elected_head_is_not_withdrawn(flat):
    finish_year(flat)
    with pytest.raises(NamingStands):
        Elections(flat).by(withdraw_naming, 1, 2026)


def test_a_term_that_has_begun_is_not_withdrawn(flat):
    pass_office_to(flat, OLD)
    jump_to(flat, 2027, 1, 8)
    with pytest.raises(NamingStands):
        Elections(flat).by(withdraw_naming, 1, 2026)


def test_thirty_units_to_choose_from_are_paged():
    units = {number: f"Sở {number}" for number in range(1, 31)}
    outlook, t = Outlook(None, is_over=True, units=units), translator("vi")
    pages = [ask_successor(1, 2026, outlook, t, page=page) for page in range(5)]

    assert [entry.label for page in pages for entry in page.layout.entries] == [*units.values()]
    assert pages[0].rows[-2][0].to == pages[1].route == "handover.show:1:2026:1"
