"""The hall screen over HTTP: who can open it, and that it shows only what every member may see."""

import asyncio
import logging
import re
from datetime import timedelta
from functools import partial

import pytest
from lxml import html

from models.meetings.actions import rollcall
from models.meetings.actions.meeting import cancel_meeting
from models.meetings.refusals import MeetingCancelled
from models.meetings.tables import HallCode, Meeting, Presence
from models.people.actions.signing_in.invitation_codes import hash_code
from models.voting.actions.conferences import hall_codes
from models.voting.rules.motion import MotionKind, VotingForm
from tests.meetings.rollcall_helpers import CalledMeeting
from tests.page.visitor import Visitor, served
from tests.voting.assembly import NAMES, Assembly
from tests.voting.sessions import SessionDriver


class Projector(Visitor):
    async def open(self, code):
        return self._read(await self.wire.post("/chieu", data={"code": code}))

    async def read(self):
        await self.look("/chieu")
        return " ".join(self._one("//div[@id='hall']/main").split())

    async def wait_for_news(self):
        (seen,) = self.tree.xpath("//div[@id='hall']/@data-seen")
        return await self.wire.get("/chieu/moi", params={"seen": seen})


@pytest.fixture
def room(stage):
    return Assembly(stage, 6)


@pytest.fixture
async def projector(stage, room):
    async with served(stage) as url:
        new_projector = Projector(stage, url)
        await new_projector.open(room.make_hall_code())
        yield new_projector


async def test_the_chairs_code_shows_the_meeting_and_signs_nobody_in(stage, room, caplog):
    caplog.set_level(logging.DEBUG, "thidua")
    async with served(stage) as url:
        head, projector = Visitor(stage, url), Projector(stage, url)
        head.wire.cookies.set(f"thidua-{url.rpartition(':')[2]}", room.tokens[room.head])
        await head.look(f"/s/chair.show:{room.meeting_id}")
        await head.tap("Màn chiếu")
        await head.tap("Mở màn chiếu")
        (code,) = re.findall(r"\w{4}-\w{4}-\w{4}", head.secret)

        await projector.open(code.lower().replace("-", " "))
        assert "Có mặt 6/6" in projector.answer.text
        assert code[:4] not in str(projector.answer.url) + projector.answer.text + caplog.text
        assert [hall_code.code_hash for hall_code in stage.rows(HallCode)] == [hash_code(code)]
        assert (await projector.wire.get("/moi")).status_code == 401
        assert (await projector.enter(code)).status_code == 422

        await projector.read()
        waiting = asyncio.create_task(projector.wait_for_news())
        await head.tap("Thu hồi")
        assert (await waiting).status_code == 401
        assert await projector.read() == ""
        assert "thu hồi" in projector.words


@pytest.mark.parametrize("code", ["", "AAAA-BBBB-CCCC", "mã\r\n;=", "x" * 5000])
async def test_a_wrong_code_is_refused_and_a_running_screen_keeps_its_own(projector, code):
    assert (await projector.open(code)).status_code == 422
    assert await projector.read()


async def test_a_code_ends_after_a_day(stage, projector):
    stage.clock.advance(timedelta(hours=hall_codes.CODE_HOURS, seconds=-1))
    assert await projector.read()
    stage.clock.advance(timedelta(seconds=1))
    assert await projector.read() == ""


async def test_a_cancelled_meeting_is_not_shown(stage, room, projector):
    def cancel(session):
        session.get_one(Meeting, room.meeting_id).cancelled_at = stage.clock()

    stage.do(cancel)
    assert await projector.read() == ""


@pytest.mark.parametrize("form", [VotingForm.OPEN, VotingForm.SECRET])
async def test_before_the_end_the_screen_is_the_same_whatever_was_chosen(room, projector, form):
    motion_id = room.add(form=form, title="Chi <b>quỹ</b> chung")
    room.open()
    room.cast_all(motion_id, *["yes"] * 6)
    before = await projector.read()
    room.cast_all(motion_id, "no", "no", "abstain")
    assert await projector.read() == before
    assert "Chi <b>quỹ</b> chung 6/6" in before

    room.close_early(motion_id)
    assert "Đồng ý 3 · 50% Không đồng ý 2 · 33,3%" in await projector.read()
    assert "Tỷ lệ tính trên 6 đơn vị có quyền biểu quyết" in await projector.read()


async def test_a_draft_is_not_shown(room, projector):
    room.add(title="Dự thảo riêng")
    await projector.read()
    assert "Dự thảo riêng" not in projector.answer.text


@pytest.mark.parametrize("together", [1, 2])
async def test_of_a_small_secret_vote_only_the_outcome_is_shown(room, projector, together):
    motion_ids = [room.add(title="Quy chế") for _ in range(together)]
    room.open()
    for motion_id in motion_ids:
        room.cast_all(motion_id, *["yes"] * 4)
    await room.run_out(motion_ids[0])
    assert not re.search(r"\b[0-6]\b", shown := await projector.read())
    assert "Quy chế" in shown
    assert not projector.tree.xpath("//progress")


async def test_a_cast_in_another_process_wakes_the_screen(room, projector):
    motion_id = room.add()
    room.open()
    assert "0/6" in await projector.read()
    waiting = asyncio.create_task(projector.wait_for_news())
    room.cast(motion_id, NAMES[4], "yes")  # a bare transaction, of which the server knows nothing
    news = html.fromstring((await waiting).text)
    assert [x.text_content().strip() for x in news.xpath("//li[@class='good']")] == ["✓ Sở Tư pháp"]


async def test_the_ranking_is_shown_once_the_table_is_open_to_all(stage):
    room = Assembly(stage, 5, scored=True)
    async with served(stage) as url:
        projector = Projector(stage, url)
        await projector.open(room.make_hall_code())
        assert await projector.read() == "Bảng điểm"
        room.way.appraise_all()
        assert await projector.read() == "Bảng điểm"
        room.way.open()
        assert re.search(rf"1\. {NAMES[0]} \d.* 5\. {NAMES[4]} \d", await projector.read())

        motion_id = room.add(form=VotingForm.OPEN, title="Nghỉ giải lao")
        room.open()
        room.cast_all(motion_id, *["yes"] * 5)
        room.close_early(motion_id)
        assert "Nghỉ giải lao" in await projector.read()
        stage.clock.advance(timedelta(minutes=2))
        assert NAMES[0] in await projector.read()


async def test_the_programme_follows_a_result_until_the_meeting_is_closed(stage, room, projector):
    def read_steps(state):
        return " ".join(projector.tree.xpath(f"//footer/span[@class='step-{state}']/text()"))

    options = room.unit_options(*room.names)
    head, question = room.add(MotionKind.HEAD, options=options), room.add()
    room.open()
    room.cast_all(head, *[options[n].key for n in (4, 4, 4, 4, 4, 0)])
    room.cast_all(question, *["yes"] * 6)
    for motion_id in (head, question):
        stage.clock.advance(timedelta(seconds=5))
        room.close_early(motion_id)
    assert "Sở Tư pháp, 5/6 phiếu" in await projector.read()
    assert "Biểu quyết khác" in read_steps("current")

    room.by(rollcall.end_meeting, room.meeting_id)
    assert await projector.read() == "Đã bế mạc"
    assert read_steps("partial") == "✓ Bầu Cụm trưởng, Cụm phó (xong một phần)"
    assert "Ký giao ước" in read_steps("skipped")


def test_a_cancelled_meeting_gets_no_code(flat):
    called = CalledMeeting(flat)
    make_code = partial(hall_codes.make_code, rng=flat.rng)
    called.doing(make_code, "Cục Thuế")
    SessionDriver(flat).by(cancel_meeting, called.id, "Hoãn do bão")

    with pytest.raises(MeetingCancelled):
        called.doing(make_code, "Cục Thuế")

    assert len(flat.rows(HallCode)) == 1


async def test_a_result_names_its_defeated_candidate_and_counts_the_absent(stage, room, projector):
    room.by(rollcall.mark_unit_departed, room.meeting_id, stage.rows(Presence)[-1].id)
    stage.clock.advance(timedelta(minutes=1))
    motion_id = room.add(MotionKind.HEAD, VotingForm.OPEN, options=room.unit_options(NAMES[4]))
    room.open()
    for unit in stage.rows(Presence, left_at=None):
        room.cast(motion_id, dict(room.units())[unit.unit_id], "no")
    await room.run_out(motion_id)

    slide = await projector.read()

    assert f"{NAMES[4]} không đạt tỷ lệ quy định nên không trúng cử" in slide
    assert "Vắng mặt khi biểu quyết: 1 đơn vị" in slide
