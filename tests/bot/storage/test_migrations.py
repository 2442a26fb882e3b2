"""Migrations bring both databases to exactly the tables of the code, and back."""

import shutil
import sqlite3
from contextlib import closing
from datetime import UTC, date, datetime, timedelta

import pytest
from alembic import command
from sqlalchemy import Engine, event, inspect, text
from sqlmodel import col, select

from bot.database import Database, make_alembic_config
from bot.system.refusals import NewerDatabase
from handlers.toolkit.i18n import translator
from models.dossier.tables import Dossier, DossierDraft
from models.elections.tables import Handover
from models.people.actions.outside_bodies import insert_unit
from models.people.tables import (
    AddressKind,
    Mandate,
    NotificationAddress,
    Person,
    Role,
    Unit,
    UnitName,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.audit import write_audit_entry
from models.shared.issued_papers import Edition, add_edition
from models.shared.points import ZERO
from models.year.tables import StepDone


@pytest.fixture
def database(either_url):
    new_database = Database(either_url)
    yield new_database
    new_database.close()


def test_the_newest_schema_equals_the_tables(database):
    command.check(make_alembic_config(database.url))


def test_the_schema_knows_that_it_is_the_newest(database):
    assert database.is_current()


def test_going_back_leaves_nothing_and_forward_again_works(database):
    command.downgrade(make_alembic_config(database.url), "base")

    assert set(inspect(database.engine).get_table_names()) == {"alembic_version"}
    assert not database.is_current()

    database.upgrade()

    assert database.is_current()


def test_upgrading_twice_changes_nothing(database):
    database.upgrade()
    database.upgrade()

    assert database.is_current()


def test_a_killed_migration_leaves_the_database_unchanged(tmp_path):
    """Before each statement, what lies on the disk is what a kill would leave there."""
    path, left = tmp_path / "new.db", tmp_path / "left.db"
    snapshots = []

    def look(_connection, _cursor, statement, *_others):
        for end in ("", "-wal"):
            if (part := path.with_name(path.name + end)).exists():
                shutil.copy(part, left.with_name(left.name + end))
        with closing(sqlite3.connect(left)) as after:
            snapshots.append(
                (after.execute("SELECT count(*) FROM sqlite_master").fetchone(), statement)
            )

    database = Database(f"sqlite:///{path}")
    event.listen(Engine, "before_cursor_execute", look)
    try:
        database.upgrade()
    finally:
        event.remove(Engine, "before_cursor_execute", look)
        Engine._has_events = False  # SQLAlchemy leaves it set, which slows every later test
        database.close()

    assert len(snapshots) > 300
    assert {count for count, _ in snapshots} == {(0,)}
    again = Database(f"sqlite:///{left}")
    again.upgrade()
    assert again.is_current()
    again.close()


def test_a_schema_that_an_earlier_version_left_half_made_is_made_anew(tmp_path):
    path = tmp_path / "half.db"
    with closing(sqlite3.connect(path)) as left:
        left.execute("CREATE TABLE alembic_version (version_num VARCHAR(32) NOT NULL)")
        left.execute("CREATE TABLE cluster (id INTEGER NOT NULL)")
    database = Database(f"sqlite:///{path}")
    database.upgrade()

    assert database.is_current()
    database.close()


def test_an_older_program_leaves_a_newer_database_alone(database):
    with database.engine.begin() as connection:
        connection.execute(text("UPDATE alembic_version SET version_num = '9999'"))

    with pytest.raises(NewerDatabase) as told:
        database.upgrade()

    assert "9999" in told.value.describe(translator("vi"))
    assert not database.is_current()


def test_nobody_else_reads_a_database_file(tmp_path):
    path = tmp_path / "open.db"
    path.touch(0o644)
    database = Database(f"sqlite:///{path}")
    database.upgrade()
    modes = {path.name: path.stat().st_mode & 0o777 for path in tmp_path.iterdir()}
    database.close()

    assert modes == {"open.db": 0o600, "open.db-wal": 0o600, "open.db-shm": 0o600}


def test_an_address_that_signed_in_before_it_was_a_choice_still_does(database):
    confirmed = NotificationAddress(person_id=1, kind=AddressKind.MAIL, address="an@tinh.gov.vn")
    asked = NotificationAddress(person_id=2, kind=AddressKind.MAIL, asked="binh@tinh.gov.vn")
    database.do(lambda session: session.add_all([confirmed, asked]))
    command.downgrade(make_alembic_config(database.url), "0036")
    database.upgrade()
    allowed = select(NotificationAddress.person_id).where(col(NotificationAddress.signs_in))

    assert database.do(lambda session: session.exec(allowed).all()) == [1]


def test_short_names_that_were_cut_become_whole(database):
    names = {
        "Kho bạc Nhà nước Thái B…": ("Kho bạc Nhà nước Thái Bình",) * 2,
        "…Y tế khu vực Hoằng Hóa": ("Trung tâm Y tế khu vực Hoằng Hóa",) * 2,
        "UBND phường Trần Hưng Đ…": (
            "Ủy ban nhân dân phường Trần Hưng Đạo",
            "UBND phường Trần Hưng Đạo",
        ),
        "Sở Nông…": ("Sở Nông nghiệp và Môi trường", "Sở Nông…"),  # typed so by somebody
    }

    def store(session):
        for number, (cut, (name, _)) in enumerate(names.items()):
            unit_id = insert_unit(session, f"cut-{number}", name, cut)
            person = Person(name=f"Đại diện {cut}", locale="vi")
            session.add(person)
            session.flush()
            place = {"cluster_id": 1, "unit_id": unit_id, "from_on": date(2026, 1, 1)}
            session.add(Mandate(person_id=person.id, role=Role.LEADER, **place))

    database.do(store)
    command.downgrade(make_alembic_config(database.url), "0051")
    database.upgrade()
    query = (
        select(UnitName.short_name, Person.name)
        .join(Unit, col(Unit.id) == UnitName.unit_id)
        .join(Mandate, col(Mandate.unit_id) == Unit.id)
        .join(Person, col(Person.id) == Mandate.person_id)
        .where(col(Unit.code).startswith("cut-"))
        .order_by(Unit.code)
    )

    assert database.do(lambda session: list(map(tuple, session.exec(query)))) == [
        (whole, f"Đại diện {whole}") for _, whole in names.values()
    ]


def test_a_tick_no_longer_hides_an_unconfirmed_handover(database):
    now = datetime(2027, 1, 8, tzinfo=UTC)

    def store(session):
        for year, confirmed_at in ((2025, now), (2026, None)):
            key = {"cluster_id": 1, "year": year}
            sides = {"outgoing_id": 1, "incoming_id": 2, "incoming_at": confirmed_at}
            session.add(Handover(**key, **sides, made_at=now))
            for code in ("guidance", "handover"):
                session.add(StepDone(**key, code=code, unit_id=1, by=1, at=now))

    database.do(store)
    command.downgrade(make_alembic_config(database.url), "0051")
    database.upgrade()
    ticks = database.do(lambda session: session.exec(select(StepDone.year, StepDone.code)).all())

    assert sorted(ticks) == [(2025, "guidance"), (2025, "handover"), (2026, "guidance")]


def test_a_sent_dossier_keeps_the_numbers_that_its_correction_cites(database):
    now = datetime(2027, 1, 8, tzinfo=UTC)

    def store(session):
        for year in (2025, 2026):
            session.add(DossierDraft(cluster_id=1, year=year, submission_no="01", report_no="07"))
        session.add(Dossier(cluster_id=1, year=2025, sent_on=now.date(), by=1, at=now))
        add_edition(session, Edition("dossier:1:2025", 1, now.date()), [], now)
        write_audit_entry(
            session, now + timedelta(days=1), "detail set", "dossier:1:2025", part="report_no"
        )

    database.do(store)
    command.downgrade(make_alembic_config(database.url), "0066")
    database.upgrade()
    query = select(DossierDraft.sent_numbers).order_by(DossierDraft.year)

    assert database.do(lambda session: session.exec(query).all()) == [{"submission_no": "01"}, {}]


def test_only_a_table_that_the_units_have_seen_keeps_its_self_scores(database):
    now = datetime(2027, 1, 8, tzinfo=UTC)
    terms = {"opened_at": now, "due_at": now, "late_per_day": ZERO, "late_cap": ZERO}
    periods = [
        Period(cluster_id=1, year=year, code=PeriodCode.Q1, criteria_set_id=1, stage=stage, **terms)
        for year, stage in enumerate(Stage, start=2020)
    ]

    database.do(lambda session: session.add_all(periods))
    command.downgrade(make_alembic_config(database.url), "0099")
    database.upgrade()
    query = select(Period.stage).filter_by(keeps_self_scores=True)
    stages = database.do(lambda session: set(session.exec(query)))

    assert stages == {Stage.REVIEW, Stage.LOCKED, Stage.PUBLISHED}
