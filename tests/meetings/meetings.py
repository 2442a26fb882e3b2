"""A meeting that is prepared and answered by the actions themselves: where tests begin."""

from datetime import UTC, datetime

from sqlmodel import select

from models.meetings.actions import invitation_reply
from models.meetings.actions import meeting as meeting_act
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Invitee, Meeting, MeetingKind, Reply
from models.people import access
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Cluster, Mandate, Membership, Person, Role
from models.reminders.duties.meetings import list_duties
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from tests.databases import CLUSTER
from tests.meetings.signer_helpers import let_leaders_sign

TITLE = "Hội nghị tổng kết năm 2026"
STARTS = datetime(2026, 12, 15, 1, tzinfo=UTC)
"""8:00 in Vietnam on a Tuesday, five weeks after the stage's beginning."""
HEAD = "Cục Thuế"
OTHER_HEAD = "Liên minh"
"""The head of the other cluster."""
COMES = InvitationAnswer(Reply.COMES)


def living(phone):
    """The text of the living card, whatever letters stand below it."""
    card = phone.stage.rows(Card, chat_id=phone.user_id)[0]
    return phone.chat.posts[card.message_id].data["text"]


class Gathering:
    """A meeting of a cluster and those who speak for its units, without their phones."""

    def __init__(self, stage, *, called=True, cluster=CLUSTER, head=HEAD, starts_at=STARTS):
        self.stage, self.cluster, self.head = stage, cluster, head
        self.id = self.by(meeting_act.create_draft, self.cluster_id, MeetingKind.YEAR_END, TITLE,
                          starts_at)  # fmt: skip
        stage.do(let_leaders_sign)
        if called:
            self.by(meeting_act.call_meeting, self.id)

    @property
    def cluster_id(self):
        return self.stage.do(
            lambda session: session.exec(
                select(Cluster.id).where(Cluster.code == self.cluster)
            ).one()
        )

    def actor(self, session, unit, role=Role.LEADER, cluster_id=None):
        today = get_local_date(self.stage.clock())
        cluster_id = (
            cluster_id or session.exec(select(Cluster.id).where(Cluster.code == self.cluster)).one()
        )
        units = {unit.unit_id: unit.name for unit in list_member_units(session, cluster_id, today)}
        for speaker in list_representatives(session, cluster_id, today):
            if speaker.role == role and unit in units.get(speaker.unit_id, ""):
                return access.load_person_as_actor(session, speaker.person_id, today)
        raise LookupError(unit)

    def person(self, unit, role=Role.LEADER):
        """The name of who speaks for a unit."""
        return self.stage.do(
            lambda session: session.get_one(Person, self.actor(session, unit, role).person_id).name
        )

    def by(self, act, *args, who=None, role=Role.LEADER):
        """An action of somebody (of the head, if nobody is named) at the present moment."""
        return self.stage.do(
            lambda session: act(
                session, self.actor(session, who or self.head, role), *args, self.stage.clock()
            )
        )

    def unit(self, name):
        today = get_local_date(self.stage.clock())
        units = self.stage.do(lambda s: list_member_units(s, self.cluster_id, today))
        return next(unit.unit_id for unit in units if name in unit.name)

    def change(self, changes, version=None):
        return self.by(meeting_act.change_meeting, self.id, changes, version or self.row.version)

    def answer(self, who, given=COMES, version=None, role=Role.LEADER):
        version = version or self.row.version
        return self.by(
            invitation_reply.answer_invitation, self.id, given, version, who=who, role=role
        )

    def leaves(self, name, on):
        """A unit belongs to the cluster until that day; its id."""
        unit_id = self.unit(name)
        terms = {"cluster_id": self.cluster_id, "unit_id": unit_id}
        self.stage.do(
            lambda session: setattr(
                session.exec(select(Membership).filter_by(**terms)).one(), "to_on", on
            )
        )
        return unit_id

    def also_speaks(self, who, name):
        """Who speaks for a unit speaks for another one, too; the mandate's id."""
        cluster_id, unit_id = self.cluster_id, self.unit(name)

        def work(session):
            terms = {"role": Role.OFFICER, "from_on": get_local_date(self.stage.clock())}
            person_id = self.actor(session, who).person_id
            mandate = Mandate(person_id=person_id, cluster_id=cluster_id, unit_id=unit_id, **terms)
            session.add(mandate)
            session.flush()
            return mandate.id

        return self.stage.do(work)

    @property
    def row(self):
        return self.stage.rows(Meeting, id=self.id)[0]

    def invitee(self, name):
        return self.stage.rows(Invitee, meeting_id=self.id, unit_id=self.unit(name))[0]

    def owed(self):
        """What the cluster's units owe now: (kind, unit id)."""
        duties = self.stage.do(lambda s: list_duties(s, [self.cluster_id], self.stage.clock()))
        return {(duty.kind.value, duty.unit_id) for duty in duties}
