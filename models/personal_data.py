"""A person's stored data: exported on request, and erased where that is allowed.

Source: Luật Bảo vệ dữ liệu cá nhân 91/2025/QH15, Điều 4 (rights) and Điều 14 (what is deleted; the
requester is told what cannot be).
"""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from sqlalchemy import String, Table, case, cast, delete, func, or_, update
from sqlmodel import Session, SQLModel, col, select

from models.dossier.rules.dossier import FactKind
from models.dossier.tables import DossierFact
from models.elections.tables import Handover
from models.meetings.tables import Presence
from models.people.actions.name_erasure import replace_in_screens
from models.people.queries.logins import map_unused_code_expiries
from models.people.queries.members import map_unit_names
from models.people.queries.paper_mails import list_paper_mails
from models.people.refusals import StillSpeaks
from models.people.rules.consent import ConsentState
from models.people.tables import (
    Account,
    Cluster,
    ConsentRequest,
    Device,
    Inquiry,
    Mandate,
    NotificationAddress,
    PaperMail,
    Person,
    Pin,
    PushSubscription,
    Role,
    WrongCode,
)
from models.pledges.tables import AgreementWord, Registration
from models.schema import METADATA
from models.shared.audit import Audit, write_audit_entry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import (
    Card,
    Inbox,
    Letter,
    LetterState,
    PageLetter,
    PageReply,
    PendingNotification,
)
from models.shared.tables import select_columns
from models.shared.text import fold_text
from models.voting.tables import Motion, OpenVote, PaperCount

_ENTERED_HAND = case((col(OpenVote.hand).is_not(None), OpenVote.person_id))
NAMED_IN: dict[str, tuple[Any, ...]] = {
    "agreement": (AgreementWord.person_id,),
    "registration": (Registration.confirmed_by,),
    "roll": (Presence.person_id,),
    "tellers": (PaperCount.person_id, _ENTERED_HAND),
    "handover": (Handover.outgoing_by, Handover.incoming_by),
}
"""The cluster's papers that name a person, and the columns that refer to that person."""
OWN = frozenset(
    {"account", "bell", "papermail", "pin", "ring", "card", "letter", "mandate", "invitation"}
)
"""Tables about the person. Rows in other tables are work done for a unit."""
_COUNTED_UNDER = {
    "autopilot": "year",
    "practices": "year",
    "movements": "year",
    "announcements": "year",
    "consultation": "year",
    "pledges": "year",
    "reports": "year",
    "meetings": "year",
    "honours": "voting",
    "elections": "voting",
    "dossier": "year",
}
"""The subject under which a person's export counts the rows of a feature."""


@dataclass(frozen=True, slots=True)
class SeatHeld:
    """A person's present or past seat for a unit."""

    mandate_id: int
    cluster: str
    unit: str
    role: Role
    title: str
    from_on: date
    to_on: date | None
    code_until: datetime | None
    """When the last unused invitation code for this seat expires."""


@dataclass(frozen=True, slots=True)
class WayIn:
    """An account; since `unreachable_at` it cannot be written to."""

    channel: str
    number: int
    made_at: datetime | None
    unreachable_at: datetime | None


@dataclass(frozen=True, slots=True)
class MessageSummary:
    """A letter without its text: kind, times and delivery state."""

    kind: str
    made_at: datetime
    not_before: datetime
    state: LetterState
    sent_at: datetime | None
    error: str | None


@dataclass(frozen=True, slots=True)
class Work:
    """How many rows of one subject record a person's work for units."""

    subject: str
    count: int


@dataclass(frozen=True, slots=True)
class PersonalData:
    """All stored data of a person, except ballot choices and the text of messages."""

    person_id: int
    name: str
    locale: str
    zone: str
    quiet: tuple[int, int]
    seats: tuple[SeatHeld, ...]
    ways: tuple[WayIn, ...]
    devices: tuple[tuple[str, datetime, datetime], ...]
    """Each browser's kind, first sign-in and last use."""
    addresses: tuple[tuple[str, str], ...]
    """The kind and value of each notification address."""
    has_pin: bool
    messages: tuple[MessageSummary, ...]
    """The newest first."""
    work: tuple[Work, ...]
    papers: tuple[str, ...]
    """The keys of `NAMED_IN` whose papers name the person."""
    reminders: tuple[tuple[datetime, str], ...]
    """The time and words of each reminder that the person has written."""
    paper_addresses: tuple[str, ...]
    """Where the person has had papers mailed."""


def find_people_by_name(session: Session, words: str) -> list[int]:
    """Find the ids of people by words of their name, ignoring case and accents, or by `#12`."""
    if words.startswith("#") and words[1:].isdecimal():
        return [int(words[1:])] if session.get(Person, int(words[1:])) else []
    rows = session.execute(select_columns(Person.id, Person.name).order_by(col(Person.id))).all()
    sought = fold_text(words).split()
    names = {row.id: fold_text(row.name).split() for row in rows}
    person_ids = [
        person_id for person_id, name in names.items() if all(word in name for word in sought)
    ]
    # People are called by the last word of their name: who is called so comes first.
    return sorted(person_ids, key=lambda person_id: names[person_id][-len(sought) :] != sought)


def load_personal_data(
    session: Session, person_id: int, now: datetime, *, brief: bool = False
) -> PersonalData:
    """Load all stored data of a person; `brief` leaves out their work and papers."""
    person = session.get_one(Person, person_id)
    accounts = session.exec(
        select(Account).where(Account.person_id == person_id).order_by(col(Account.id))
    ).all()
    numbers = [account.user_id for account in accounts]
    devices = session.exec(
        select(Device)
        .where(col(Device.user_id).in_(numbers), col(Device.until).is_(None))
        .order_by(col(Device.seen_at).desc())
    ).all()
    address_rows = session.exec(
        select(NotificationAddress).where(NotificationAddress.person_id == person_id)
    ).all()
    endpoints = (
        select(PushSubscription.endpoint).join(Device).where(col(Device.user_id).in_(numbers))
    )
    pushed = [("push", endpoint) for endpoint in session.exec(endpoints)]
    letters = session.exec(
        select(Letter).where(Letter.person_id == person_id).order_by(col(Letter.id).desc())
    ).all()
    return PersonalData(
        person_id=person_id,
        name=person.name,
        locale=person.locale,
        zone=person.zone,
        quiet=(person.quiet_from, person.quiet_to),
        seats=_list_seats(session, person_id, now),
        ways=tuple(WayIn(a.channel, a.user_id, a.made_at, a.unreachable_at) for a in accounts),
        devices=tuple((device.kind, device.made_at, device.seen_at) for device in devices),
        addresses=(*((row.kind.value, row.address or row.asked) for row in address_rows), *pushed),
        has_pin=session.get(Pin, person_id) is not None,
        messages=tuple(
            MessageSummary(
                kind=letter.kind,
                made_at=letter.made_at,
                not_before=letter.not_before,
                state=letter.state,
                sent_at=letter.sent_at,
                error=letter.error,
            )
            for letter in letters
        ),
        work=() if brief else _count_work(session, person_id),
        papers=() if brief else _list_naming_papers(session, person_id),
        reminders=tuple(
            (letter.not_before, letter.params["text"])
            for letter in letters
            if "promised" in letter.params and letter.params.get("text")
        ),
        paper_addresses=tuple(
            dict.fromkeys(mail.address for mail in list_paper_mails(session, person_id))
        ),
    )


def _list_seats(session: Session, person_id: int, now: datetime) -> tuple[SeatHeld, ...]:
    rows = session.exec(
        select(Mandate, Cluster.name)
        .join(Cluster, col(Cluster.id) == Mandate.cluster_id)
        .where(Mandate.person_id == person_id)
        .order_by(col(Mandate.from_on).desc(), col(Mandate.id).desc())
    ).all()
    units = [mandate.unit_id for mandate, _ in rows if mandate.unit_id]
    names = map_unit_names(session, units, get_local_date(now))
    codes: dict[int, datetime] = {}
    for cluster_id in {mandate.cluster_id for mandate, _ in rows}:
        codes |= map_unused_code_expiries(session, cluster_id, now)
    return tuple(
        SeatHeld(
            mandate_id=mandate.id,
            cluster=cluster,
            unit=names.get(mandate.unit_id or 0, ("", ""))[0],
            role=mandate.role,
            title=mandate.title,
            from_on=mandate.from_on,
            to_on=mandate.to_on,
            code_until=codes.get(mandate.id),
        )
        for mandate, cluster in rows
    )


def _map_table_subjects() -> dict[str, str]:
    """Map each table's name to its subject, such as `voting`."""
    registry: Any = SQLModel
    packages = {
        mapper.local_table.name: mapper.class_.__module__.split(".")[1]
        for mapper in registry._sa_registry.mappers  # noqa: SLF001 - there is no public way
    }
    return {table: _COUNTED_UNDER.get(package, package) for table, package in packages.items()}


def _list_person_columns(table: Table) -> list[Any]:
    """List the columns of a table that refer to a person."""
    return [column for column in table.columns if column.references(METADATA.tables["person"].c.id)]


def _count_work(session: Session, person_id: int) -> tuple[Work, ...]:
    subjects = _map_table_subjects()
    done = dict[str, int]()
    for name, table in METADATA.tables.items():
        person_columns = _list_person_columns(table)
        if not person_columns or name in OWN:
            continue
        mine = or_(*(column == person_id for column in person_columns))
        count = session.execute(
            select_columns(func.count()).select_from(table).where(mine)
        ).scalar_one()
        subject = subjects.get(name, "shared")
        done[subject] = done.get(subject, 0) + count
    return tuple(Work(subject, count) for subject, count in done.items() if count)


def _list_naming_papers(session: Session, person_id: int) -> tuple[str, ...]:
    def names_person(column: Any) -> bool:
        rows = session.execute(select_columns(column).where(column == person_id).limit(1))
        return rows.first() is not None

    return tuple(name for name, where in NAMED_IN.items() if any(map(names_person, where)))


def erase_person(session: Session, person_id: int, called: str, now: datetime) -> PersonalData:
    """Erase a person's data at their request, and return what was stored before.

    Only the operator does this. It deletes accounts, browsers, addresses, PIN, messages and
    settings. The name becomes `called` unless a paper of the cluster names the person. Work done
    for units stays attributed to them. Raises StillSpeaks while they represent a unit.
    """
    today = get_local_date(now)
    before = load_personal_data(session, person_id, now)
    if any(seat.to_on is None or seat.to_on >= today for seat in before.seats):
        raise StillSpeaks(before.name)
    numbers = [way.number for way in before.ways]
    session.execute(
        update(Inbox)
        .where(col(Inbox.lane).in_(numbers))
        .values(lane=0, body="", done_at=func.coalesce(col(Inbox.done_at), now))
    )
    for table, column in (
        (Device, Device.user_id),
        (WrongCode, WrongCode.user_id),
        (PageLetter, PageLetter.chat_id),
        (PageReply, PageReply.chat_id),
        (Card, Card.chat_id),
    ):
        session.execute(delete(table).where(col(column).in_(numbers)))
    session.execute(delete(DossierFact).filter_by(kind=FactKind.PERSON, ref=person_id))
    session.execute(
        update(ConsentRequest)
        .where(col(ConsentRequest.user_id).in_(numbers))
        .values(user_id=None, state=ConsentState.WITHDRAWN)
    )
    for owned in (
        Card,
        Account,
        NotificationAddress,
        PaperMail,
        Pin,
        PendingNotification,
        Letter,
        Inquiry,
    ):
        session.execute(delete(owned).where(col(owned.person_id) == person_id))
    person = session.get_one(Person, person_id)
    plain = Person(name=called if not before.papers else person.name, locale=person.locale)
    for name in (
        "name",
        "zone",
        "quiet_from",
        "quiet_to",
        "loud",
        "seat_id",
        "former_seat_id",
        "item_by_item",
    ):
        setattr(person, name, getattr(plain, name))
    if not before.papers:
        _remove_name(session, person_id)
        replace_in_screens(session, person_id, before.name, called)
        _rename_in_voter_notes(session, before, called)
    write_audit_entry(session, now, "forgotten", f"person:{person_id}")
    return before


def _remove_name(session: Session, person_id: int) -> None:
    """Remove a person's name from their mandates and from the audit log."""
    things = [f"person:{person_id}"]
    for mandate in session.exec(select(Mandate).where(Mandate.person_id == person_id)).all():
        mandate.named = ""
        mandate.title = ""
        things.append(f"mandate:{mandate.id}")
    session.execute(
        update(Audit)
        .where(col(Audit.thing).in_(things), cast(Audit.new, String).like('%"name"%'))
        .values(old=None, new=None)
    )


def _rename_in_voter_notes(session: Session, person: PersonalData, called: str) -> None:
    """Replace a person's name where a vote notes them as a proxy, or as who gave the vote."""

    def rename(voter: dict[str, Any]) -> dict[str, Any]:
        return voter | {
            name_key: called
            for name_key, id_key in (("proxy_name", "proxy_id"), ("given_by", "giver_id"))
            if voter.get(id_key) == person.person_id
            or (id_key not in voter and voter.get(name_key) == person.name)
        }

    clusters = select(Mandate.cluster_id).where(Mandate.person_id == person.person_id)
    for motion in session.exec(select(Motion).where(col(Motion.cluster_id).in_(clusters))).all():
        motion.voter_notes = [rename(voter) for voter in motion.voter_notes]
