"""Seeds the tour's cluster in one language: two sheets of the year-end review are missing."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

from sqlalchemy import delete
from sqlmodel import Session

from bot.demo.personas import Cast, Persona, list_seats, take_seat
from bot.demo.scoring_period import Month, hand_in, open_month
from bot.files.import_export import import_cluster, import_criteria, read_criteria
from bot.files.store import Store
from bot.playground.telegram.state import World
from handlers.toolkit.i18n import translator
from models.people.tables import PAGE_NUMBERS
from models.reminders.actions.due_reminders import queue_due_reminders
from models.reminders.queries import find_next_reminder_time
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Letter

CODE = "tour"
CRITERIA = Path(__file__).with_name("criteria.yaml")
JOINED_DAYS_AGO = 35
OPENED_DAYS_AGO = 6
HANDED_IN_DAYS_AGO = 1
DUE_IN_DAYS = 4
MEETING_IN_DAYS = 7
LATE_ANSWERS = ("2", "1", "4", "5")
"""What the four units that have handed in declare at I.3, so that their scores differ."""


@dataclass(frozen=True, slots=True)
class Names:
    """What the cluster and its members are called in one language."""

    cluster: str
    short: str
    council: str
    meeting: str
    title: str
    units: tuple[tuple[str, str], ...]
    """Each unit with its leader: the head's, the one in Zalo, the one in Telegram, the others."""


NAMES = {
    "vi": Names(
        cluster="Cụm thi đua số 1",
        short="CTĐ1",
        council="Hội đồng Thi đua - Khen thưởng tỉnh",
        meeting="Hội nghị tổng kết năm 2026",
        title="Thủ trưởng đơn vị",
        units=(
            ("Cục Thuế", "Phạm Thị Lan"),
            ("Hải quan", "Trần Văn Minh"),
            ("Kho bạc", "Lê Thu Hoa"),
            ("Ngân hàng", "Vũ Đức Nam"),
            ("Thống kê", "Đỗ Ngọc Mai"),
            ("Bảo hiểm", "Hoàng Văn Sơn"),
        ),
    ),
    "en": Names(
        cluster="Emulation Cluster 1",
        short="EC1",
        council="Provincial Emulation Council",
        meeting="Year-end meeting 2026",
        title="Director",
        units=(
            ("Tax Office", "Lan Pham"),
            ("Customs", "Minh Tran"),
            ("Treasury", "Hoa Le"),
            ("State Bank", "Nam Vu"),
            ("Statistics", "Mai Do"),
            ("Insurance", "Son Hoang"),
        ),
    ),
}


@dataclass(frozen=True, slots=True)
class TourCluster:
    """The seeded cluster: who is who, and the rows that the steps are about."""

    head: Persona
    in_zalo: Persona
    in_telegram: Persona
    others: tuple[Persona, ...]
    """The leaders whose phones are not shown."""
    period_id: int
    reminder_at: datetime
    """When the cluster's schedule next reminds the units that are late."""
    meeting_at: datetime

    @property
    def leaders(self) -> tuple[Persona, ...]:
        """The leaders of all units."""
        return (self.head, self.in_zalo, self.in_telegram, *self.others)


def seed_cluster(
    session: Session, store: Store, world: World, language: str, now: datetime
) -> TourCluster:
    """Create the cluster, let its leaders join, and hand in four sheets."""
    rng = Random(2026)  # noqa: S311 - the same story each time
    joined = now - timedelta(days=JOINED_DAYS_AGO)
    import_cluster(session, _write_roster(language, get_local_date(now).year), joined)
    table = read_criteria(CRITERIA, translator(language))
    import_criteria(session, CODE, table, joined, adopted=True)

    seats = list(list_seats(session, CODE, get_local_date(now)))
    user_ids = [PAGE_NUMBERS + 8, PAGE_NUMBERS + 16]
    user_ids += [world.add_person(seat.speaker.name, language_code=language) for seat in seats[2:]]
    head, in_zalo, in_telegram, *others = (
        take_seat(session, user_id, seat, joined, rng)
        for user_id, seat in zip(user_ids, seats, strict=True)
    )

    punctual = Cast((head, *others))
    month = Month(
        cast=punctual,
        store=store,
        now=now,
        rng=rng,
        cluster=CODE,
        head_unit=head.seat.key[1],
        deputy_unit=others[0].seat.key[1],
    )
    month = open_month(session, month, OPENED_DAYS_AGO, -DUE_IN_DAYS)
    session.flush()  # the sheets are looked for by plain queries
    declared = {
        unit: {"I.3": count}
        for (unit, _), count in zip(month.list_leaders(), LATE_ANSWERS, strict=True)
    }
    hand_in(session, month, HANDED_IN_DAYS_AGO, declared, {})

    queue_due_reminders(session, now)
    session.execute(delete(Letter))  # the chats begin empty, without the past's reminders
    reminder_at = find_next_reminder_time(session, compute_day_end(get_local_date(now)))
    if reminder_at is None:
        raise LookupError("no reminder is scheduled")
    meeting_at = now + timedelta(days=MEETING_IN_DAYS)
    return TourCluster(
        head=head,
        in_zalo=in_zalo,
        in_telegram=in_telegram,
        others=tuple(others),
        period_id=month.period_id,
        reminder_at=reminder_at,
        meeting_at=meeting_at,
    )


def _write_roster(language: str, year: int) -> dict[str, Any]:
    """Return the cluster in the format of an import."""
    names = NAMES[language]
    term = {"from": date(year, 1, 1), "to": date(year, 12, 31)}
    units = {f"{CODE}-{number}": unit for number, unit in enumerate(names.units)}
    head, _, _, deputy, *_ = units
    return {
        "cluster": {
            "code": CODE,
            "kind": "cum",
            "name": names.cluster,
            "short_name": names.short,
            "council": names.council,
            "year": year,
            "settings": {"language": language},
        },
        "units": [
            {"code": code, "name": name, "short_name": name, "from": term["from"]}
            for code, (name, _) in units.items()
        ],
        "offices": [
            {"unit": head, "office": "head", **term},
            {"unit": deputy, "office": "deputy", **term},
        ],
        "people": [
            {"name": leader, "unit": code, "role": "leader", "title": names.title}
            for code, (_, leader) in units.items()
        ],
    }
