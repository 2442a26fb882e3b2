"""Helpers and values that `test_rollcall.py` shares with other tests."""

from datetime import UTC, datetime, timedelta

from sqlmodel import select

from models.meetings.actions import invitation_reply, rollcall
from models.meetings.actions import meeting as meeting_act
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting, MeetingKind, Presence
from models.people import access
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Cluster, Role
from models.shared.dates import get_local_date
from tests.databases import CLUSTER

EIGHT = datetime(2026, 11, 11, 1, tzinfo=UTC)
"""8:00 in Vietnam, two days after the stage's beginning."""
TITLE = "Hội nghị tổng kết năm 2026"
PROGRAMME = "08:00 Khai mạc\n- Báo cáo tổng kết\n2. Thống nhất điểm, suy tôn <A & B>\n\nBế mạc"


def at(minutes):
    return EIGHT + timedelta(minutes=minutes)


class CalledMeeting:
    """A meeting at eight that the head has called, and its people without their phones."""

    def __init__(self, stage, *, called=True):
        self.stage = stage
        self.id = stage.do(lambda session: self._prepare(session, called=called))

    def _prepare(self, session, *, called):
        now, head = self.stage.clock(), self.actor(session, "Cục Thuế")
        meeting_id = meeting_act.create_draft(
            session, head, self.cluster(session), MeetingKind.YEAR_END, TITLE, EIGHT, now
        )
        parts = {MeetingField.PLACE: "Hội trường A", MeetingField.PROGRAMME: PROGRAMME}
        meeting_act.change_meeting(session, head, meeting_id, parts, 1, now)
        if called:
            meeting_act.call_meeting(session, head, meeting_id, now)
        return meeting_id

    @staticmethod
    def cluster(session, code=CLUSTER):
        return session.exec(select(Cluster.id).where(Cluster.code == code)).one()

    def unit(self, session, name):
        today = get_local_date(self.stage.clock())
        units = list_member_units(session, self.cluster(session), today)
        return next(unit.unit_id for unit in units if name in unit.name)

    def actor(self, session, unit, role=Role.LEADER, code=CLUSTER):
        today = get_local_date(self.stage.clock())
        cluster = self.cluster(session, code)
        units = {unit.unit_id: unit.name for unit in list_member_units(session, cluster, today)}
        for speaker in list_representatives(session, cluster, today):
            if speaker.role == role and unit in units.get(speaker.unit_id, ""):
                return access.load_person_as_actor(session, speaker.person_id, today)
        raise LookupError(unit)

    def doing(self, act, who, *args, role=Role.LEADER, code=CLUSTER, now=None):
        """An action of somebody, in a transaction of its own."""

        def work(session):
            me = self.actor(session, who, role, code)
            given = [self.unit(session, arg) if isinstance(arg, str) else arg for arg in args]
            return act(session, me, self.id, *given, now or self.stage.clock())

        return self.stage.do(work)

    def opened(self, minutes=-20, until=60):
        """At 7:40 the head opens the roll call until 9:00."""
        self.doing(rollcall.open_roll, "Cục Thuế", at(until), now=at(minutes))
        return self

    def comes(self, unit, minutes, before=0, role=Role.LEADER):
        def work(session):
            me, unit_id = self.actor(session, unit, role), self.unit(session, unit)
            return rollcall.check_in(session, me, self.id, unit_id, before, at(minutes))

        return self.stage.do(work)

    def leaves(self, unit, presence_id, minutes):
        return self.doing(rollcall.check_out, unit, unit, presence_id, now=at(minutes))

    def answers(self, unit, given):
        self.doing(
            lambda session, me, meeting, now: invitation_reply.answer_invitation(
                session, me, meeting, given, 9, now
            ),
            unit,
        )

    def stays(self):
        return sorted(self.stage.rows(Presence, meeting_id=self.id), key=lambda row: row.id)

    def row(self):
        return self.stage.rows(Meeting, id=self.id)[0]
