"""The people of the demo: created in the playground, then joined to their clusters."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime
from random import Random

from sqlalchemy import delete
from sqlmodel import Session, col, select

from bot.playground.telegram.state import World
from models.people import access
from models.people.access import Actor
from models.people.actions import joining, mandates
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_member_units,
    list_representatives,
)
from models.people.tables import (
    PAGE_NUMBERS,
    AddressKind,
    Cluster,
    ClusterKind,
    Office,
    Role,
)
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter

CLUSTER = "cum-10-thanh-hoa"
BLOC = "khoi-so-nganh-tong-hop"
PROVINCES = "cum-9-tinh-bac-bo"
OTHER = "cum-11"
"""A cluster whose head has yet to use an invitation code and open a period."""
NEVER_JOINED = "Bảo hiểm xã hội"
"""The unit whose people have not used their invitations yet."""

TRY_FIRST = {
    (CLUSTER, "Cục Hải quan", Role.OFFICER): "đang tự chấm điểm",
    (CLUSTER, "Ngân hàng Nhà nước", Role.OFFICER): "không dùng Telegram, nhận tin qua thư điện tử",
    (CLUSTER, "Cục Dự trữ Nhà nước", Role.OFFICER): "không dùng Telegram, nhận tin qua Zalo",
    (CLUSTER, "Cục Thống kê", Role.OFFICER): "không dùng Telegram, nhận tin qua Zalo của cơ quan",
    (PROVINCES, "Quảng Ninh", Role.LEADER): "điều hành phiên bỏ phiếu",
    (PROVINCES, "Ninh Bình", Role.LEADER): "bỏ phiếu kín",
    (PROVINCES, "Hải Phòng", Role.LEADER): "bỏ phiếu kín, nhận bàn giao",
    (BLOC, "Liên minh Hợp tác xã", Role.LEADER): "bảng điểm đang lấy ý kiến",
    (CLUSTER, "Cục Thuế", Role.LEADER): "theo dõi tiến độ, nhắc nộp",
    (BLOC, "Cục Thuế", Role.LEADER): "xem bảng điểm, nêu ý kiến",
    (BLOC, "Cục Thống kê", Role.LEADER): "một ý kiến chờ trả lời",
    (BLOC, "", Role.OBSERVER): "chỉ xem",
    (CLUSTER, "Kho bạc Nhà nước", Role.LEADER): "chưa bắt đầu tự chấm",
}
"""(Cluster, unit, role) -> what to try first; the picker begins with them, in this order."""
BY_PAGE = {
    (CLUSTER, "Ngân hàng Nhà nước", Role.OFFICER): AddressKind.MAIL,
    (CLUSTER, "Cục Dự trữ Nhà nước", Role.OFFICER): AddressKind.ZALO_BOT,
    (CLUSTER, "Cục Thống kê", Role.OFFICER): AddressKind.ZALO_OA,
}
"""The people who use only a browser, and the channel that notifies each of them."""
AT_CONFERENCE = {
    "Quảng Ninh": "Cụm trưởng · điều hành hội nghị · Quảng Ninh (Cụm Bắc Bộ)",
    "Ninh Bình": "Lãnh đạo · dự hội nghị, chưa bỏ phiếu · Ninh Bình (Cụm Bắc Bộ)",
}
"""The leaders who use the page in the hall as well as Telegram. The first is the chair."""
_SAID = {CLUSTER: "Cụm 10", OTHER: "Cụm 11", PROVINCES: "Cụm Bắc Bộ"}
_ROLES = {Role.LEADER: "Lãnh đạo", Role.OFFICER: "Cán bộ thi đua", Role.OBSERVER: "Quan sát viên"}


@dataclass(frozen=True, slots=True)
class DemoSeat:
    """A person from a roster who takes part in the demo. An observer has no unit."""

    cluster: Cluster
    unit: MemberUnit | None
    speaker: Speaker

    @property
    def key(self) -> tuple[str, str, Role]:
        """The seat's key in `TRY_FIRST` and `BY_PAGE`."""
        return self.cluster.code, self.unit.short_name if self.unit else "", self.speaker.role

    @property
    def note(self) -> str:
        """The caption in the picker and on the phone: role, what to try first, and unit."""
        where = self.unit.short_name if self.unit else self.cluster.standing_body
        role = self._get_role()
        cluster = _SAID.get(self.cluster.code, "Khối")
        if not role.endswith("khối"):  # it says so already
            where = f"{where} ({cluster})"
        return " · ".join(filter(None, (role, TRY_FIRST.get(self.key), where)))

    def _get_role(self) -> str:
        bloc = self.cluster.kind is ClusterKind.KHOI
        offices = self.unit.offices if self.unit else frozenset()
        if self.speaker.role is Role.LEADER and Office.HEAD in offices:
            return "Trưởng khối" if bloc else "Cụm trưởng"
        if self.speaker.role is Role.LEADER and Office.DEPUTY in offices:
            return "Phó trưởng khối" if bloc else "Cụm phó"
        return _ROLES[self.speaker.role]


@dataclass(frozen=True, slots=True)
class Persona:
    """A person of the demo who has joined."""

    user_id: int
    seat: DemoSeat

    @property
    def unit_id(self) -> int:
        """The id of the person's unit; 0 for an observer."""
        return self.seat.speaker.unit_id or 0


@dataclass(frozen=True, slots=True)
class Cast:
    """Everybody who takes part, in the order of the picker."""

    personas: tuple[Persona, ...]

    def list_first_pages(self) -> list[int]:
        """Return the ids of the pages open at the start: the conference's and an officer's."""
        return [persona.user_id for persona in (*self.list_at_conference(), self.list_on_page()[0])]

    def list_at_conference(self) -> list[Persona]:
        """Return the page accounts of `AT_CONFERENCE`."""
        return [
            Persona(PAGE_NUMBERS + 8 * number, self.get_leader(PROVINCES, unit).seat)
            for number, unit in enumerate(AT_CONFERENCE, len(BY_PAGE) + 1)
        ]

    def list_on_page(self) -> list[Persona]:
        """List the personas who use only a browser."""
        return [persona for persona in self.personas if persona.seat.key in BY_PAGE]

    def list_in_telegram(self) -> list[Persona]:
        """List the personas who use the playground's Telegram."""
        return [persona for persona in self.personas if persona.seat.key not in BY_PAGE]

    def list_leading(self) -> list[Persona]:
        """List the Telegram personas who are in `TRY_FIRST`."""
        return [persona for persona in self.list_in_telegram() if persona.seat.key in TRY_FIRST]

    def list_in_cluster(self, cluster: str) -> list[Persona]:
        """List the personas of a cluster."""
        return [persona for persona in self.personas if persona.seat.cluster.code == cluster]

    def get_leader(self, cluster: str, unit: str) -> Persona:
        """Return a unit's leader. Raises LookupError if there is none."""
        for persona in self.list_in_cluster(cluster):
            if persona.seat.key == (cluster, unit, Role.LEADER):
                return persona
        raise LookupError(unit)


def invite_and_join_everybody(
    session: Session, world: World, begun: datetime, now: datetime, rng: Random
) -> Cast:
    """Invite everybody and join them at `begun`, except those who keep a code to try."""
    personas = []
    for seat in _list_seats(session, get_local_date(now)):
        if seat.key in BY_PAGE:
            user_id = PAGE_NUMBERS + 8 * (1 + list(BY_PAGE).index(seat.key))
        else:
            user_id = world.add_person(seat.speaker.name, note=seat.note)
        if seat.cluster.code == OTHER or seat.key[1] == NEVER_JOINED:
            code = mandates.create_invitation(session, None, seat.speaker.mandate_id, now, rng)
            world.get_person(user_id).note += f" · mã tham gia {code}"
        else:
            personas.append(take_seat(session, user_id, seat, begun, rng))
    # They joined long before the story begins, so nobody is told of it now.
    session.execute(delete(Letter).where(col(Letter.kind) == "seat-changed"))
    world.add_person("Người lạ", note="chưa có mã tham gia")
    return Cast(tuple(personas))


def take_seat(
    session: Session, user_id: int, seat: DemoSeat, now: datetime, rng: Random
) -> Persona:
    """Invite a seat's person, and have them accept with this account."""
    code = mandates.create_invitation(session, None, seat.speaker.mandate_id, now, rng)
    invitation = joining.load_invitation_for_code(session, user_id, code, now, get_local_date(now))
    joining.accept_invitation(session, user_id, invitation.invitation_id, now)
    return Persona(user_id, seat)


def _list_seats(session: Session, today: date) -> list[DemoSeat]:
    """List the demo's seats in the picker's order.

    They are everybody in Cụm 10, the bloc's leaders and observer, the provinces' leaders, and the
    head of `OTHER`.
    """
    order = list(TRY_FIRST)
    seats = [
        *_filter_by_roles(list_seats(session, CLUSTER, today), Role.LEADER, Role.OFFICER),
        *_filter_by_roles(list_seats(session, BLOC, today), Role.LEADER, Role.OBSERVER),
        *_filter_by_roles(list_seats(session, PROVINCES, today), Role.LEADER),
        *_heads(list_seats(session, OTHER, today)),
    ]
    return sorted(seats, key=lambda s: order.index(s.key) if s.key in TRY_FIRST else len(order))


def _filter_by_roles(seats: Iterator[DemoSeat], *roles: Role) -> list[DemoSeat]:
    return [seat for seat in seats if seat.speaker.role in roles]


def _heads(seats: Iterator[DemoSeat]) -> list[DemoSeat]:
    """Select the leader of the head unit."""
    leaders = _filter_by_roles(seats, Role.LEADER)
    return [seat for seat in leaders if seat.unit is not None and Office.HEAD in seat.unit.offices]


def list_seats(session: Session, code: str, today: date) -> Iterator[DemoSeat]:
    """Yield the seats of a cluster, unit by unit; observers come last."""
    cluster = session.exec(select(Cluster).where(Cluster.code == code)).one()
    units = list_member_units(session, cluster.id, today)
    representatives = list_representatives(session, cluster.id, today)
    for unit in (*units, None):
        for speaker in representatives:
            if speaker.unit_id == (unit.unit_id if unit else None):
                yield DemoSeat(cluster, unit, speaker)


def load_persona_actor(session: Session, persona: Persona, now: datetime) -> Actor:
    """Return the persona's Actor on that day. Raises LookupError if they have not joined."""
    me = access.find_actor(session, persona.user_id, get_local_date(now))
    if me is None:
        raise LookupError("the persona has not joined")
    return me
