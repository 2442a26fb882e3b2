"""Talks about bodies from outside the cluster: they score their part, and see nothing else."""

import re
from copy import deepcopy
from decimal import Decimal

import pytest

from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.turn import Turn
from models.criteria.actions import add_version, adopt_version
from models.criteria.queries import load_current_criteria, read_table_document
from models.criteria.rules.answers import Answer
from models.people import access
from models.people.actions import mandates
from models.people.actions.outside_bodies import name_body
from models.people.refusals import NotYourCluster
from models.people.tables import Charge, Mandate, Role
from models.reminders.queries import list_all_duties
from models.scoring.actions.outside_bodies import assign_items
from models.scoring.queries.outside_bodies import map_appraised_codes
from models.scoring.tables import Appraisal, Sheet
from models.shared.dates import get_local_date
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Letter
from models.shared.refusals import Refusal
from tests.people.consents import use
from tests.scoring.appraising.outsiders import comes
from tests.scoring.period_changes.steps import as_head
from tests.scoring.way import PeriodDriver

UNIT, PLACE = "Cục Hải quan", 4
WHY = "quyết toán nộp chậm"


def owing(stage):
    """Unit id -> for how many sheets it owes an appraisal."""
    open_duties = stage.do(lambda session: list_all_duties(session, [1], stage.clock()))
    return {
        duty.unit_id: duty.about["count"] for duty in open_duties if duty.kind is DutyKind.APPRAISAL
    }


@pytest.mark.by_page_too
async def test_the_head_names_a_body_whose_person_scores_its_part_of_all_sheets(stage):
    head, unit = await stage.head(), await stage.joins(UNIT)
    way = PeriodDriver(stage)
    way.submit_all({PLACE: {"I.1.1": Answer(Decimal(95))}})
    await head.seeks("Đơn vị, đại diện")
    await head.tap("Cơ quan chuyên môn")
    await head.enter("Sở Tài chính")
    await head.tap("Phần II")

    assert "8 mục của mỗi đơn vị" in head.card

    await head.tap("Tạo mã")
    code = re.search(r"\b[A-Z0-9]{5}-[A-Z0-9]{5}\b", "\n".join(head.texts[-3:]))[0]
    guest = stage.stranger("Trần Thị Lan")
    await guest.send(code)
    await guest.tap("Đúng")
    await guest.send("Trần Thị Lan")

    assert "Khi đến lượt, đồng chí sẽ nhận được tin" in guest.card, "the units are not done yet"

    way.close()
    await stage.later(seconds=5)

    assert "8 đơn vị đã nộp" in "\n".join(guest.texts)

    await guest.send("/start")
    await guest.tap("lần lượt 8 bảng")

    assert "II.1.1" in guest.card
    assert "I.1.1:" not in guest.card.replace("II.1.1:", ""), "other parts are none of theirs"

    for _ in range(PLACE):
        await guest.tap("✅ Công nhận")
    await guest.send(f"I.1.1=20 vì {WHY}")

    assert "⚠️" in guest.card
    assert "I.1.1" in guest.card.splitlines()[0]

    await guest.enter(f"II.1.1=20 vì {WHY}")

    assert WHY in guest.card

    for _ in range(4):
        await guest.tap("✅ Công nhận")

    assert "8/8 đơn vị đã chấm" in guest.card

    await head.seeks("⚖️ Thẩm định")

    assert "Sở Tài chính: đã chấm 8/8 đơn vị" in head.card

    way.appraise_all()
    await stage.later(seconds=5)

    assert WHY in "\n".join(unit.texts), "the unit reads what is recognised otherwise, and why"

    way.open()
    await stage.later(seconds=5)
    await head.tap_data(f"ranking.unit:{way.sheet_of(UNIT)}:0")

    assert "20" in next(row for row in head.card.splitlines() if row.startswith("II.1.1"))


async def test_until_a_body_has_scored_the_head_does_the_rest_and_can_do_without_it(stage):
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    guest = await comes(stage, "II.1", "III.2.1")
    way.close()
    body = stage.rows(Charge)[0].unit_id
    heads = {1: 7, 6: 1}

    assert owing(stage) == {**heads, body: 8}

    await stage.later(seconds=5)
    await head.seeks("⚖️ Thẩm định")
    await head.tap("lần lượt 7 bảng")
    await head.tap("✅ Công nhận")

    assert "Gửi được kết quả khi Sở Tài chính chấm xong" in head.card
    assert owing(stage) == {**heads, 1: 6, body: 8}, "nobody waits for the head on this sheet"

    await guest.send("/start")
    await guest.tap("Tất cả đơn vị")
    await guest.tap("Cục Thống kê")
    await guest.tap("✅ Công nhận")

    assert owing(stage) == {**heads, body: 7}, "now its result can be sent"

    await head.tap_data(f"appraisal.sheet:{way.sheet_of('Kho bạc')}")
    await head.tap("✅ Công nhận")
    await head.tap_data(f"appraisal.sheet:{way.sheet_of('Kho bạc')}")

    assert "Chờ Sở Tài chính chấm: II.1.1, II.1.2, II.1.3, III.2.1" in head.card

    await head.tap("Phần II")

    assert "Chờ Sở Tài chính chấm" in head.card
    assert "✅ Đồng ý 3 mục còn lại" in head.buttons, "it can be done in its place"

    await head.tap_data(f"outside.body:1:2026:{body}")
    await head.tap("Thôi giao")
    await head.tap("✖️ Thôi giao")
    await stage.later(seconds=5)

    assert owing(stage) == heads, "all is the head's again"
    assert not stage.rows(Charge)

    await guest.send("/start")

    assert "nhập mã tham gia" in guest.text, "who scored is a stranger"

    way.appraise_all()
    way.open()
    done = stage.do(lambda session: map_appraised_codes(session, [way.period_id]))
    assert {len(codes) for codes in done.values()} == {42}
    assert {row.unit_id for row in stage.rows(Appraisal, sheet_id=2)} == {1, body}


async def test_a_unit_explains_to_the_body_that_has_scored_the_item(stage):
    unit = await stage.joins(UNIT)
    way = PeriodDriver(stage)
    way.submit_all()
    guest = await comes(stage, "II")
    way.close()
    sheet_id = way.sheet_of(UNIT)
    await guest.tap_data(f"appraisal.sheet:{sheet_id}")
    await guest.enter(f"II.1.1=20 vì {WHY}")
    for sheet in stage.rows(Sheet):
        await guest.tap_data(f"appraisal.sheet:{sheet.id}")
        await guest.tap("✅ Công nhận")
    way.appraise_all()
    await stage.later(seconds=5)
    await unit.tap_data(f"explaining.show:{sheet_id}")
    await unit.tap("II.1.1")
    await unit.send("Đã quyết toán ngày 15/01, có biên nhận")
    await unit.tap("Gửi giải trình")
    await stage.later(seconds=5)

    assert any("giải trình 1 mục" in text for text in guest.texts)

    await guest.send("/start")
    await guest.tap("💬 Trả lời 1 giải trình")
    await guest.tap("II.1.1")
    await guest.enter("30 vì đã có biên nhận")
    await stage.later(seconds=5)

    assert "đã có biên nhận" in "\n".join(unit.texts)
    assert stage.rows(Appraisal, sheet_id=sheet_id, code="II.1.1")[0].points == 30


async def test_a_person_who_represents_a_member_scores_nobody_from_outside(stage):
    await comes(stage, "II")
    unit = await stage.joins(UNIT)

    def invite(session):
        seat = session.get_one(Mandate, stage.rows(Mandate, role=Role.APPRAISER)[0].id)
        return mandates.create_invitation(session, None, seat.id, stage.clock(), stage.rng)

    await use(unit, stage.do(invite))

    assert "chuyển mã này cho đồng nghiệp" in unit.card


OPEN = {
    *("home.show", "help.show", "join.decline", "group.status", "personal.show", "personal.file"),
    "settings.languages",
    *("settings.show", "settings.name", "settings.quiet", "settings.zone", "ways.show"),
    *(
        "join.done",
        "join.again",
        "join.status",
        "reminders.pending",
        "reminders.plan",
        "reminders.list",
    ),
    *("bells.show", "bells.device", "join.next", "ask.offer", "ask.guide", "reminders.mine"),
    *("section.scoring", "section.more", "settings.seats"),
    *("section.meeting", "section.results"),  # all show home
    *("appraisal.show", "appraisal.sheet", "appraisal.whole", "appraisal.item"),
    *("appraisal.answers", "appraisal.question", "appraisal.history", "appraisal.why"),
    *("evidence.of", "evidence.all", "ways.end"),
}
"""All that somebody from outside can be shown; every other way in is refused."""


async def test_an_outside_scorer_can_open_only_their_own_screens(stage):
    await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    await comes(stage, "II")
    way.close()
    person_id = stage.rows(Mandate, role=Role.APPRAISER)[0].person_id
    several = [
        arguments.split() for arguments in ("", "1", "1 1", "1 15", "1 2026", "1 2026 1", "1 0 0")
    ]

    def opened(session):
        now = stage.clock()
        me, turn_words = (
            access.load_person_as_actor(session, person_id, get_local_date(now)),
            translator("vi"),
        )
        for name, handler in {**on.ROUTES, **on.IDEMPOTENT_ACTS}.items():
            for args in several:
                turn = Turn(session, now, turn_words, stage.rng, 5, 5, person=me, args=tuple(args))
                try:
                    handler(turn)
                except Refusal:
                    continue
                yield name

    assert stage.do(lambda session: set(opened(session))) == OPEN


async def test_the_criteria_table_may_name_the_bodies_with_their_parts(stage):
    def adopt_anew(session):
        now = stage.clock()
        content = deepcopy(dict(read_table_document(load_current_criteria(session, 1, 2026))))
        content["sections"][0]["scored_by"] = "Cục Thuế"
        content["sections"][1]["scored_by"] = "Sở Tài chính"
        adopt_version(session, add_version(session, 1, content, now), now)
        adopt_version(session, add_version(session, 1, content, now), now)

    stage.do(adopt_anew)

    assert [row.codes for row in stage.rows(Charge)] == [["II"]], "a member is none"

    head = await stage.head()
    await head.seeks("Đơn vị, đại diện")
    await head.tap("Cơ quan chuyên môn")

    assert "Sở Tài chính · ⏳ chưa tham gia · II" in head.buttons


@pytest.mark.in_ci
async def test_a_body_is_called_to_score_once_and_only_when_it_has_items(stage):
    await comes(stage)
    (body,) = stage.rows(Charge)
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    assert stage.rows(Letter, kind="charged") == []

    for _ in range(2):
        as_head(way, assign_items, body.cluster_id, body.year, body.unit_id, ["II"])
        assert len(stage.rows(Letter, kind="charged")) == 1


@pytest.mark.in_ci
async def test_a_body_that_loses_its_items_is_not_called_to_score(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    await comes(stage, "II")
    (body,) = stage.rows(Charge)
    as_head(way, assign_items, body.cluster_id, body.year, body.unit_id, [])

    assert [row.codes for row in stage.rows(Charge)] == [[]]
    assert stage.rows(Letter, kind="charged") == []


@pytest.mark.in_ci
def test_only_a_named_body_is_given_items(flat):
    way = PeriodDriver(flat)
    with pytest.raises(NotYourCluster):
        as_head(way, assign_items, 1, 2026, flat.rows(Sheet)[PLACE].unit_id, ["II"])

    body_id = as_head(way, name_body, 1, 2026, "Sở Tài chính")
    as_head(way, assign_items, 1, 2026, body_id, ["II"])

    assert [(row.unit_id, row.codes) for row in flat.rows(Charge)] == [(body_id, ["II"])]
