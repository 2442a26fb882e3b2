"""Papers leave out what nobody has recorded."""

from datetime import timedelta

from sqlalchemy import update

from models.meetings.tables import Meeting, MeetingKind
from models.pledges.actions.agreement import publish_agreement
from models.pledges.rules.agreement import read_contents
from models.pledges.tables import Agreement
from models.shared.dates import get_local_date
from tests.documents.years import read_text
from tests.meetings.meetings import HEAD, STARTS, Gathering
from tests.scoring.sheets.proxy_helpers import UNIT, Absent


async def download(phone, route):
    await phone.tap_data(route)
    return read_text(phone.files[-1][1])


async def test_a_meeting_that_was_only_called_is_not_reported_as_held(stage):
    head = await stage.head()
    Gathering(stage)
    stage.do(lambda session: session.execute(update(Meeting).values(kind=MeetingKind.SIGNING)))
    stage.clock.advance(STARTS + timedelta(days=1) - stage.clock())

    assert "Các đơn vị được mời dự" in await download(head, "report.draft:1:2026:TK")

    stage.do(lambda session: session.execute(update(Meeting).values(closed_at=STARTS)))

    assert "được tổ chức ngày" in await download(head, "report.draft:1:2026:TK")


async def test_criteria_without_a_vote_claim_no_agreement(stage):
    paper = await download(await stage.head(), "criteria.paper:1")

    assert "Trên đây là bảng tiêu chí năm 2026./." in paper


async def test_a_sheet_entered_for_a_unit_is_not_dated_by_its_entry(stage):
    way = Absent(stage)
    way.enter()
    paper = await download(await stage.joins(UNIT), f"sheet.paper:{way.sheet_id}")

    assert "ngày …… tháng …… năm ……" in paper


async def test_a_replaced_agreement_is_cited_by_the_day_of_its_signing(stage):
    head = await stage.head()
    meeting = Gathering(stage)

    def publish(text):
        sign_by = STARTS + timedelta(days=9)
        meeting.by(publish_agreement, 1, 2027, text, read_contents(text), sign_by)
        return stage.rows(Agreement)[-1].id

    first = publish("Thu đủ ngân sách")
    stage.clock.advance(STARTS - stage.clock())
    await head.tap_data(f"agreement.signing:{first}:{meeting.unit(HEAD)}")
    await head.tap(head.buttons[0])
    stage.clock.advance(timedelta(days=2))
    second = publish("Thu vượt ngân sách")

    paper = await download(head, f"agreement.paper:{second}:docx")
    assert f"thay thế giao ước ngày {get_local_date(STARTS):%d/%m/%Y}." in paper
