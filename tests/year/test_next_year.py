"""From the handover into the next year, with heads who press the main button."""

import re
from datetime import date

import pytest
from sqlalchemy import delete

from models.dossier.tables import Dossier
from models.elections.actions.succession import name_successor
from models.elections.refusals import ElectionFirst
from models.elections.tables import Handover
from models.people import access
from models.people.refusals import NotForYou
from models.people.tables import Office, OfficeTerm
from models.shared.dates import compute_day_end, get_local_date, is_working
from models.year.queries.calendar import load_year_calendar
from models.year.queries.current_review import find_closing_year
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import run_on
from tests.home.walking import draw
from tests.pledges.agreement_helpers import NINE
from tests.year.calendar_helpers import Year
from tests.year.following import find_main, follow_main, jump_to, press_main
from tests.year.next_year_helpers import MEMBER, NEW, OLD, finish_year, pass_office_to


def load_calendar(stage):
    return stage.do(lambda session: load_year_calendar(session, 1, 2027, stage.clock()))


# -- the handover -------------------------------------------------------------------------------


async def test_the_main_button_leads_both_heads_into_the_next_year(either_stage):
    stage = either_stage
    old, new, member = await stage.head(), await stage.joins(NEW), await stage.joins(MEMBER)
    finish_year(stage)
    jump_to(stage, 2027, 1, 8)

    assert await follow_main(stage, old, 2) == ["handover.show", "handover.give"]
    assert await follow_main(stage, new, 3) == ["handover.show", "handover.take", "calendar.show"]
    assert "dự kiến thứ Ba 23/11" in new.card

    await run_on(stage, 2027, 1, 18)
    calendar = load_calendar(stage)

    assert calendar.plan[YearStep.YEAR_REPORT] == compute_day_end(date(2027, 11, 23))
    assert all(is_working(get_local_date(at)) for at in calendar.plan.values())
    for phone in (old, new, member):
        assert "ranking." not in str(draw(stage, phone, "home.show").rows)
    assert find_main(stage, new, "period.new:1") == "period.due:1:2027:SK6"
    assert "2026" not in str(draw(stage, new, "period.new:1").rows)


async def test_before_his_term_the_next_head_reads_when_it_begins_and_has_no_right(stage):
    old, new, member = await stage.head(), await stage.joins(NEW), await stage.joins(MEMBER)
    finish_year(stage)
    jump_to(stage, 2026, 12, 26)
    await follow_main(stage, old, 2)
    await follow_main(stage, new, 2)

    for route in ("home.show", "handover.show:1:2026"):
        screen = draw(stage, new, route)
        assert "01/01/2027" in screen.text, route
        assert "dùng tiếp bảng tiêu chí" in screen.text
        assert "dùng tiếp bảng tiêu chí" not in draw(stage, member, route).text
    with pytest.raises(NotForYou):
        draw(stage, new, "calendar.theme:1:2027")


async def test_a_unit_that_stays_head_goes_straight_to_the_next_year(stage):
    head = await stage.head()
    finish_year(stage, OLD)

    assert find_main(stage, head, "handover.show:1:2026") == "calendar.show:1:2027"
    assert not stage.rows(Handover)


async def test_the_outgoing_head_invites_a_successor_that_has_not_joined(stage):
    old = await stage.head()
    pass_office_to(stage, NEW)
    jump_to(stage, 2027, 1, 8)

    assert (await follow_main(stage, old, 3))[-1] == "handover.invite"
    assert "handover" not in find_main(stage, old)

    new = stage.stranger()
    await new.send(re.search(r"\b\w{5}-\w{5}\b", old.text)[0])
    await press_main(new)

    assert await follow_main(stage, new, 3) == ["handover.show", "handover.take", "calendar.show"]


async def test_the_new_head_notes_the_signature_of_a_unit_that_has_not_joined(stage):
    new = await stage.joins(NEW)
    pass_office_to(stage, NEW)
    jump_to(stage, 2027, 1, 8)

    assert (await follow_main(stage, new, 3))[1:] == ["handover.give", "handover.take"]
    assert "ký trên giấy" in new.card
    [row] = stage.rows(Handover)
    assert row.outgoing_by is None
    assert row.incoming_by is not None

    await new.tap("Biên bản bàn giao")
    assert len(new.files) == 2


@pytest.mark.parametrize(("unit", "then"), [(OLD, "calendar.show"), (NEW, "handover.give")])
async def test_without_an_election_the_head_records_who_follows(stage, unit, then):
    head, member = await stage.head(), await stage.joins(MEMBER)
    finish_year(stage, elected=None)
    await follow_main(stage, head, 1)
    await head.tap(unit)

    assert [await press_main(head), await press_main(head)] == ["handover.name", then]
    await stage.later(seconds=5)
    terms = stage.rows(OfficeTerm, cluster_id=1, from_on=date(2027, 1, 1))
    assert {Office.HEAD} < {term.office for term in terms}
    assert any("không qua biểu quyết" in text for text in member.texts)


def test_nobody_is_named_before_the_conference_or_over_an_election(flat):
    year = Year(flat, 2026)

    def name(session, me):
        name_successor(
            session, me, 1, 2026, year.member(session).seats[0].unit_id, None, flat.clock()
        )

    with pytest.raises(ElectionFirst):
        year.does(name)
    finish_year(flat, OLD)
    with pytest.raises(ElectionFirst):
        year.does(name)


async def test_a_successor_from_the_roster_gets_a_list_too(stage):
    old, new = await stage.head(), await stage.joins(NEW)
    finish_year(stage, elected=None)
    unit_id = stage.do(
        lambda s: access.find_actor(s, new.user_id, date(2026, 12, 1)).seats[0].unit_id
    )
    days = {"from_on": date(2027, 1, 1), "to_on": date(2027, 12, 31)}
    stage.do(lambda s: s.add(OfficeTerm(cluster_id=1, unit_id=unit_id, office=Office.HEAD, **days)))

    assert await follow_main(stage, old, 3) == ["handover.show", "handover.begin", "handover.give"]


# -- the agreement and the dossier at the turn of the year ----------------------------------------


async def test_the_outgoing_head_writes_the_agreement_and_her_successor_signs_first(stage):
    old, new = await stage.head(), await stage.joins(NEW)
    finish_year(stage)
    stage.do(lambda session: session.execute(delete(Dossier)).rowcount)
    jump_to(stage, 2027, 1, 8)
    await old.send("soạn giao ước thi đua năm 2027")
    await old.tap("Soạn giao ước")
    await old.send(NINE)
    await old.tap("Tiếp tục")
    await old.tap("Gửi các đơn vị ký")

    assert find_main(stage, new).startswith("agreement.")


def test_in_spring_the_papers_are_last_years_only_if_the_cluster_has_had_that_year(flat):
    def find(day):
        return flat.do(lambda session: find_closing_year(session, 1, day))

    assert (find(date(2026, 3, 1)), find(date(2027, 3, 1))) == (2026, 2026)
