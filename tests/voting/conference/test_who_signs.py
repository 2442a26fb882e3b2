"""The head says once a year who chairs and signs, since a clerk may hold the leader's code."""

from datetime import date, timedelta

import pytest
from sqlalchemy import delete

from models.dossier.tables import DossierDraft
from models.meetings.actions import rollcall
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Presence, Reply
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.voting.actions.conferences.acting_chair import take_chair
from models.voting.actions.conferences.signer import name_signer
from models.voting.queries.outcome.signers import Signatory, find_signer, map_signers
from tests.meetings.meetings import HEAD, STARTS, Gathering
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.conference.chair_paper_helpers import find_chair_line, read_papers
from tests.voting.conference.chairing import Hall
from tests.voting.conference.test_who_chairs import hold_vote

QUESTION = "Ai chủ trì và ký văn bản?"
DIRECTOR = "Nguyễn Văn An, Giám đốc"
DAY = date(2026, 12, 15)


async def open_unasked_hall(stage):
    hall = Hall(stage, await stage.head())
    stage.do(lambda session: session.execute(delete(DossierDraft)))
    return hall


def read_signer(stage, year=2026):
    return stage.do(lambda session: find_signer(session, 1, year, DAY))


@pytest.mark.in_ci
async def test_the_typed_director_chairs_and_signs(either_stage):
    stage = either_stage
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)
    assert QUESTION in hall.text
    assert read_signer(stage) is None

    await hall.phone.send(DIRECTOR)
    await hall.follow("Bế mạc")

    papers = read_papers(hall.phone)
    assert [DIRECTOR in find_chair_line(paper) for paper in papers] == [True, True]
    signer = read_signer(stage)
    assert (signer.name, signer.title) == ("Nguyễn Văn An", "Giám đốc")
    assert stage.do(lambda session: map_signers(session, 1, DAY, None))[Office.HEAD] == signer


async def test_a_title_is_not_stored_as_part_of_the_name(stage):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    await hall.phone.send("Giám Đốc Nguyễn Văn An")

    assert "họ tên trước" in hall.phone.text
    assert read_signer(stage) is None


@pytest.mark.parametrize("unit", ["Sở Tư Pháp", "cục thuế", "UBND xã Hoằng Lộc"])
async def test_a_unit_is_no_signer_but_a_person_with_a_like_name_is(stage, unit):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    await hall.phone.send(unit)
    assert "không ghi tên đơn vị" in hall.phone.text
    assert read_signer(stage) is None

    await hall.phone.send("Ban Văn An, Giám đốc")
    assert read_signer(stage).name == "Ban Văn An"


async def test_more_than_a_usual_title_is_stored_only_when_confirmed(stage):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    await hall.phone.send(f"{DIRECTOR}, để tôi xem lại đã")
    assert read_signer(stage) is None
    await hall.phone.send(f"{DIRECTOR} phụ trách")
    assert read_signer(stage) is None
    await hall.phone.tap("Đúng, lưu lại")

    assert read_signer(stage).title == "Giám đốc phụ trách"


@pytest.mark.parametrize("text", ["Không Biết", "Nguyễn Văn An"])
async def test_words_without_a_title_are_stored_only_when_confirmed(stage, text):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    await hall.phone.send(text)
    assert read_signer(stage) is None
    await hall.phone.tap("Đúng, lưu lại")

    assert read_signer(stage).name == text


async def test_a_leader_who_signs_herself_says_so_by_her_button(stage):
    hall = await open_unasked_hall(stage)
    await hold_vote(hall)

    await hall.tap(hall.meeting.person(HEAD))
    await hall.follow("Bế mạc")

    assert read_signer(stage).name == hall.meeting.person(HEAD)
    assert [*stage.rows(DossierDraft)[0].signer.values()] == [""]


async def test_a_later_meeting_asks_no_more_and_keeps_its_chair(stage):
    hall = await open_unasked_hall(stage)
    unit_id = hall.meeting.unit(HEAD)
    draft = DossierDraft(cluster_id=1, year=2026, signer={str(unit_id): DIRECTOR})
    stage.do(lambda session: session.add(draft))
    await hold_vote(hall)
    assert "Chủ trì cuộc họp: Nguyễn Văn An" in hall.text

    await hall.follow("Bế mạc")

    (stay,) = stage.rows(Presence, is_chair=True)
    assert stay.name == f"{DIRECTOR}; {hall.meeting.person(HEAD)}"


async def test_a_substitute_chairs_one_meeting_and_does_not_become_the_signer(stage):
    hall = await open_unasked_hall(stage)
    hall.meeting.answer(HEAD, InvitationAnswer(Reply.SUBSTITUTE, "Lê Thị Cúc", "Phó Cục trưởng"))
    await hold_vote(hall)

    await hall.follow("Bế mạc")

    assert read_signer(stage) is None


async def test_a_corrected_signer_replaces_the_first_on_the_attendance_list(stage):
    meeting = Gathering(stage)
    stage.clock.set(STARTS)
    meeting.by(rollcall.open_roll, meeting.id, None)

    for name, title in (("Nguyễn Văn Ân", ""), *[("Nguyễn Văn An", "Giám đốc")] * 2):
        meeting.by(name_signer, meeting.id, name, title)

    assert [stay.name for stay in stage.rows(Presence)] == [DIRECTOR]
    assert read_signer(stage) == Signatory("Nguyễn Văn An", "Giám đốc", "Cục Thuế Thanh Hóa")


async def test_the_deputy_in_the_chair_cannot_name_the_signer(stage):
    meeting = Gathering(stage)
    stage.clock.set(STARTS + timedelta(minutes=30))
    meeting.by(take_chair, meeting.id, who=DEPUTY)

    with pytest.raises(NotForYou):
        meeting.by(name_signer, meeting.id, "Nguyễn Văn An", "", who=DEPUTY)
