"""Clusters of ten units with a person each, all joined, self-scoring open: made by the actions."""

import shutil
import uuid
from datetime import date, timedelta
from pathlib import Path
from random import Random

import psycopg
from sqlalchemy import NullPool, create_engine, update
from sqlmodel import select

from bot.database import Database
from bot.files.import_export import SAMPLES, import_cluster, import_criteria, read_criteria
from bot.timing.clock import read_system_clock
from handlers.toolkit.i18n import translator
from models.people import access
from models.people.actions import joining as invitation_act
from models.people.actions import mandates
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Cluster
from models.scoring.actions import period as period_act
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Letter, LetterState
from tests.databases import POSTGRES

UNITS = 10
FIRST_PERSON = 1_000_001
"""The playground counts its people from here."""


def roster(number, year):
    """A cluster's document."""
    codes = [f"c{number}-u{unit}" for unit in range(UNITS)]
    return {
        "cluster": {
            "code": f"cum-{number}",
            "kind": "cum",
            "number": number,
            "name": f"Cụm thi đua số {number}",
            "short_name": f"CTĐ{number}",
            "council": "Hội đồng Thi đua - Khen thưởng tỉnh",
            "standing_body": "Ban Thi đua - Khen thưởng tỉnh",
            "province": "Thanh Hóa",
            "year": year,
            "theme": None,
            "settings": {"points_visible": "published", "language": "vi"},
        },
        "units": [
            {
                "code": code,
                "name": f"Sở số {unit} cụm {number}",
                "short_name": f"Sở {unit}",
                "from": date(year - 5, 1, 1),
            }
            for unit, code in enumerate(codes)
        ],
        "offices": [
            {"unit": codes[0], "office": "head", "from": date(year, 1, 1), "to": date(year, 12, 31)}
        ],
        "people": [
            {
                "name": f"Nguyễn Văn {unit} {number}",
                "unit": code,
                "role": "leader",
                "title": "Giám đốc",
            }
            for unit, code in enumerate(codes)
        ],
    }


def read_sample():
    """Return the criteria table that the clusters use unless they are given another."""
    return read_criteria(SAMPLES / "criteria" / "co-quan-trung-uong.yaml", translator("vi"))


def fill(database, people, *, letters=False, table=None):
    """Clusters for so many people; the invitations to self-scoring wait, if asked."""
    now = read_system_clock()
    year = get_local_date(now).year
    table = (table or read_sample()) | {"year": year}
    rng = Random(10)  # noqa: S311 - codes of nobody
    codes = (PeriodCode.MID_YEAR, PeriodCode.YEAR_END) if letters else (PeriodCode.YEAR_END,)
    for number in range(1, -(-people // UNITS) + 1):
        database.do(lambda session, n=number: _cluster(session, n, table, codes, now, rng))
    if not letters:
        database.do(
            lambda session: session.execute(
                update(Letter).values(state=LetterState.SENT, sent_at=now)
            )
        )


def _cluster(session, number, table, codes, now, rng):
    today = get_local_date(now)
    import_cluster(session, roster(number, today.year), now)
    import_criteria(session, f"cum-{number}", table, now, adopted=True)
    cluster = session.exec(select(Cluster).where(Cluster.code == f"cum-{number}")).one()
    user_id = FIRST_PERSON + (number - 1) * UNITS
    for unit in list_member_units(session, cluster.id, today):
        (speaker,) = list_representatives(session, cluster.id, today, unit_id=unit.unit_id)
        code = mandates.create_invitation(session, None, speaker.mandate_id, now, rng)
        state = invitation_act.load_invitation_for_code(session, user_id, code, now, today)
        invitation_act.accept_invitation(session, user_id, state.invitation_id, now)
        session.flush()
        user_id += 1
    head = access.find_actor(session, FIRST_PERSON + (number - 1) * UNITS, today)
    due = compute_day_end(today + timedelta(days=14))
    for code in codes:
        period_act.open_period(session, head, cluster.id, today.year, code, due, 10, now)
        session.flush()


class Template:
    """An empty database, `sqlite` or `postgresql`, and copies of it once it has been filled."""

    def __init__(self, kind, folder):
        self.kind, self.folder = kind, Path(folder)
        self.template, self._copies = self._new_url(), []

    def _new_url(self):
        name = f"thidua_bench_{uuid.uuid4().hex[:8]}"
        if self.kind == "sqlite":
            return f"sqlite:///{self.folder / name}.db"
        self._admin(f"CREATE DATABASE {name}")
        return (
            POSTGRES.replace("postgresql:", "postgresql+psycopg:").rpartition("/")[0] + f"/{name}"
        )

    @staticmethod
    def _admin(statement):
        with psycopg.connect(POSTGRES, autocommit=True) as connection:
            connection.execute(statement)

    def fresh(self):
        """The address of a new copy."""
        if self.kind == "sqlite":
            copy = self._new_url()
            shutil.copy(self.template.removeprefix("sqlite:///"), copy.removeprefix("sqlite:///"))
            return copy
        name = f"thidua_bench_{uuid.uuid4().hex[:8]}"
        self._admin(f"CREATE DATABASE {name} TEMPLATE {name_of(self.template)}")
        self._copies.append(self.template.rpartition("/")[0] + f"/{name}")
        return self._copies[-1]

    def drop(self, url):
        """Remove a copy, whoever is still connected."""
        if self.kind == "postgresql":
            self._admin(f"DROP DATABASE IF EXISTS {name_of(url)} WITH (FORCE)")

    def close(self):
        """Remove the template, and the copies that are left."""
        for url in (*self._copies, self.template):
            self.drop(url)


class Source(Template):
    """A template that holds clusters for so many people."""

    def __init__(self, kind, folder, people, *, letters=False):
        super().__init__(kind, folder)
        database = Database(self.template)
        try:
            database.upgrade()
            fill(database, people, letters=letters)
        finally:
            database.close()


def read_rows(url, sql):
    """Run a query without the models, which may belong to another version than the schema."""
    engine = create_engine(url, poolclass=NullPool)
    with engine.connect() as connection:
        return connection.exec_driver_sql(sql).all()


def require_durable(url):
    """Fail unless PostgreSQL waits for the disk at each commit, as our SQLite always does."""
    if url.startswith("postgresql"):
        for setting in ("fsync", "synchronous_commit"):
            if read_rows(url, f"SHOW {setting}") == [("off",)]:
                raise SystemExit(f"PostgreSQL runs with {setting} off: its commits are not durable")


def name_of(url):
    """A PostgreSQL database's name."""
    return url.rpartition("/")[2]


def server_pids(url):
    """The server processes at work for a PostgreSQL database; none for SQLite."""
    if not url.startswith("postgresql"):
        return []
    with psycopg.connect(POSTGRES) as connection:
        rows = connection.execute(
            "SELECT pid FROM pg_stat_activity WHERE datname = %s", (name_of(url),)
        ).fetchall()
    return [pid for (pid,) in rows]
