"""Two ordinary years bring no more unasked messages than they need."""

from datetime import timedelta

import pytest

from models.meetings.actions.invitation_reply import InvitationAnswer, answer_invitation
from models.meetings.tables import Meeting, Reply
from models.shared.years import YearKind
from tests.autopilot.story_helpers import Life, Story
from tests.journeys.installation_helpers import install


class Accepting(Life):
    """The head invites ten days ahead, and each unit accepts on the same day."""

    invitation_lead = timedelta(days=10)

    async def invite(self, conference):
        await super().invite(conference)
        await self.mornings.deliver()
        meeting = self.stage.rows(Meeting)[-1]
        self.stage.do(lambda session: self.accept(session, meeting))

    def accept(self, session, meeting):
        answer = InvitationAnswer(Reply.COMES)
        for actor in self.actors(session).values():
            now = self.stage.clock()
            answer_invitation(session, actor, meeting.id, answer, meeting.time_version, now)


@pytest.mark.before_release
async def test_the_unasked_messages_of_two_ordinary_years(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        life = Accepting(installation, Story(YearKind.CALENDAR, "bot", month=3))
        await life.play()

    assert len(life.conferences) == 4
    assert [len(messages) for messages in life.unasked] == [36, 39, 34, 35]
    last_sheets = [sum("đơn vị đã nộp bảng" in str(x) for x in got) for got in life.unasked]
    assert last_sheets == [2, 0, 2, 0]  # each year's head hears of both reviews' last sheets
