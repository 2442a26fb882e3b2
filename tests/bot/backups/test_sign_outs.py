"""A restore does not undo a sign-out, and its notice shows who has access."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import asyncio
import re
import shutil
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from tempfile import mkdtemp

import pytest
from sqlmodel import select

from bot.backups import schedule
from bot.backups.create import back_up
from bot.backups.restore import restore_backup
from bot.backups.sign_outs import SignOutWatch
from bot.database import Database
from handlers.toolkit.i18n import translator
from models.admin.actions.restored_logins import list_logins
from models.admin.actions.sign_in import make_spare_link, use_link, withdraw_key
from models.admin.tables import AdminKey
from models.people import access
from models.people.actions.channels import notification_addresses, zalo_consent
from models.people.actions.mandates import close_mandate
from models.people.actions.seat_notices import Cause
from models.people.actions.signing_in import devices, logins
from models.people.tables import (
    Account,
    AddressKind,
    Device,
    Mandate,
    Membership,
    NotificationAddress,
    Role,
)
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from tests.bot.backups.backup_helpers import config_of, flat, unheard  # noqa: F401 - a fixture
from tests.bot.cli_helpers import run
from tests.kills.absence_helpers import make_backup, restore
from tests.stage import EVERYBODY, Stage
from tests.zalo.platforms import Zalo

TELEGRAM, COLLEAGUE = 7001, 7002
ZALO = AddressKind.ZALO_BOT
PHONE, DESKTOP = "the phone's token", "the desktop's token"


class Office:
    """An installation with a colleague, an administrator, and a member who has every way in."""

    def __init__(self, stage, folder):
        self.stage, self.folder = stage, folder
        self.config = config_of(stage).model_copy(update={"backup_dir": folder / "backups"})
        self.do(self._seat_everybody)

    def _seat_everybody(self, session, now):
        seats = session.exec(select(Mandate).filter_by(role=Role.LEADER).order_by(Mandate.id))
        hers, other, *_ = seats.all()
        self.person, self.seat, self.colleague = hers.person_id, hers.id, other.person_id
        session.add(Account(person_id=self.person, user_id=TELEGRAM, made_at=now))
        session.add(Account(person_id=self.colleague, user_id=COLLEAGUE))
        self.page = logins.ensure_page_account(session, self.person, now, self.stage.rng)
        for token in (PHONE, DESKTOP):
            devices.sign_in(session, self.page, token, now)
        notification_addresses.set_zalo_address(session, self.person, ZALO, "her-zalo", now)
        zalo_consent.allow_chat(session, self.person, ZALO, now)
        mail = {"kind": AddressKind.MAIL, "address": "lan@tinh.example", "signs_in": True}
        session.add(NotificationAddress(person_id=self.person, **mail))
        self.admin = use_link(session, make_spare_link(session, now), "form", "", now)
        make_spare_link(session, now)

    def do(self, work):
        self.stage.clock.advance(timedelta(minutes=1))
        return self.stage.do(lambda session: work(session, self.stage.clock()))

    def note(self):
        """Note sign-outs as a process that has just started does."""
        self.stage.clock.advance(timedelta(minutes=1))
        SignOutWatch(self.config, self.stage.database).check(self.stage.clock())

    def back_up(self):
        path = Path(mkdtemp(dir=self.folder), "backup.tar")
        back_up(self.config, self.stage.database, path, unheard)
        return path

    def list_names(self):
        return {(login.kind, login.name) for login in self.do(list_logins)}

    def restore(self, path, **settings):
        """Restore into a new folder; return its settings."""
        settings = {"backup_dir": self.config.backup_dir} | settings
        there = config_of(self.stage, Path(mkdtemp(dir=self.folder)), **settings)
        restore_backup(there, path, self.stage.clock(), unheard)
        return there

    def list_restored_names(self, path, **settings):
        with closing(Database(self.restore(path, **settings).database_url)) as database:
            restored = database.do(lambda session: list_logins(session, self.stage.clock()))
        return {(login.kind, login.name) for login in restored}

    def load_her(self, session, now):
        return access.find_actor(session, self.page, get_local_date(now))


@pytest.fixture
def office(flat, tmp_path):
    return Office(flat, tmp_path)


def lose_phone(office, session, _now):
    devices.sign_out(session, office.page, DESKTOP, others=True)


def end_telegram(office, session, now):
    logins.end_chat(session, office.page, access.find_account(session, TELEGRAM).id, now)


def end_zalo(office, session, now):
    zalo_consent.end_chat(session, office.person, ZALO, now)


def remove_zalo_address(office, session, now):
    notification_addresses.remove_address(session, office.load_her(session, now), ZALO, now)


def stop_mail_codes(office, session, now):
    notification_addresses.allow_sign_in(session, office.load_her(session, now), now, allowed=False)


def end_seat(office, session, now):
    close_mandate(session, session.get(Mandate, office.seat), Cause(now), get_local_date(now))


def withdraw_administrator(office, session, _now):
    withdraw_key(session, devices.hash_token(office.admin))


def hand_on_telegram(office, session, now):
    account = access.find_account(session, TELEGRAM)
    account.person_id = office.colleague
    account.made_at = now


ENDS = (
    lose_phone,
    end_telegram,
    end_zalo,
    remove_zalo_address,
    stop_mail_codes,
    end_seat,
    withdraw_administrator,
)


@pytest.mark.parametrize("end", ENDS)
def test_what_has_ended_stays_ended_and_all_else_returns(office, end):
    office.note()
    backup, before = office.back_up(), office.list_names()
    office.do(lambda session, now: end(office, session, now))
    office.note()

    assert office.list_restored_names(backup) == office.list_names() < before


def test_a_restore_says_up_to_when_it_knows_the_sign_outs(office, tmp_path, monkeypatch):
    office.note()
    backup = office.back_up()
    stale = shutil.copytree(office.config.backup_dir, tmp_path / "stick")
    office.stage.clock.advance(timedelta(days=2))
    office.do(lambda session, now: lose_phone(office, session, now))
    office.note()
    noted_at = office.stage.clock()
    office.stage.clock.advance(timedelta(days=2))
    monkeypatch.setattr("bot.timing.service_clock.read_system_clock", office.stage.clock)

    def restore_with(notes):
        monkeypatch.setenv("THIDUA_HOME", mkdtemp(dir=tmp_path))
        monkeypatch.setenv("BACKUP_DIR", str(notes))
        return run("restore", str(backup)).stdout

    known = translator("en").keep_dates_numeric().moment(noted_at)

    assert f"repeated up to {known}" in restore_with(office.config.backup_dir)
    for notes in (stale, tmp_path / "none"):
        assert re.search("repeated up to [0-9:]+ on 09/11/2026", restore_with(notes))


def test_an_account_that_was_handed_on_does_not_return_to_her(office):
    office.note()
    earlier = office.back_up()
    office.do(lambda session, now: hand_on_telegram(office, session, now))
    later = office.back_up()
    office.note()  # only after the later backup, as when the process was killed

    assert ("account", (TELEGRAM,)) not in office.list_restored_names(earlier)
    assert office.list_restored_names(later) == office.list_names()


def test_an_account_that_she_has_taken_up_again_returns(office):
    office.note()
    backup, before = office.back_up(), office.list_names()
    office.do(lambda session, now: end_zalo(office, session, now))
    office.note()
    office.do(lambda session, now: zalo_consent.allow_chat(session, office.person, ZALO, now))
    office.note()

    assert office.list_restored_names(backup) == before


def test_a_backup_from_before_the_first_notes_gets_them_from_beside_it(office, tmp_path):
    backup = office.back_up()
    office.note()
    office.do(lambda session, now: lose_phone(office, session, now))
    office.note()
    carried = shutil.copytree(office.config.backup_dir, tmp_path / "stick")
    shutil.copy(backup, carried)
    names = office.list_restored_names(carried / backup.name, backup_dir=tmp_path / "new")

    assert names == office.list_names()


def test_another_installations_notes_end_nothing(office, sqlite_template, tmp_path):
    unmarked = office.back_up()
    office.note()
    marked, before = office.back_up(), office.list_names()
    (tmp_path / "other").mkdir()
    stage = Stage(sqlite_template.copy(tmp_path / "other"))
    with closing(stage.database):
        stage.do(lambda session: setattr(session.get(Audit, 1), "at", stage.clock()))
        stage.clock.advance(timedelta(hours=1))
        other = Office(stage, tmp_path)
        other.note()
        other.do(lambda session, now: end_telegram(other, session, now))
        other.note()

    assert len(list(office.config.backup_dir.glob("sign-outs-*"))) == 2
    assert [office.list_restored_names(path) for path in (unmarked, marked)] == [before] * 2


def test_whom_a_restore_has_lost_a_newer_backup_brings_back(office):
    office.note()
    older = office.back_up()
    office.do(lambda s, now: logins.ensure_page_account(s, office.colleague, now, office.stage.rng))
    office.note()
    newer, before = office.back_up(), office.list_names()

    there = office.restore(older, files_dir=office.config.files_dir)
    with closing(Database(there.database_url)) as database:
        SignOutWatch(there, database).check(office.stage.clock())

    assert office.list_restored_names(newer) == before


def test_the_notes_hold_no_secret_and_a_damaged_file_stops_nothing(office):
    office.note()
    backup, before = office.back_up(), office.list_names()
    hashes = [
        row.token_hash[:16] for table in (Device, AdminKey) for row in office.stage.rows(table)
    ]
    (notes,) = office.config.backup_dir.glob("sign-outs-*")
    private = [*hashes, PHONE, "her-zalo", "lan@", str(office.page)]

    assert [word for word in private if word in notes.read_text()] == []
    notes.write_text("{")
    assert office.list_restored_names(backup) == before


async def test_a_sign_out_is_noted_once_the_folder_is_back(office, tmp_path, monkeypatch, caplog):
    monkeypatch.setattr(schedule, "SIGN_OUTS_EVERY", timedelta(seconds=0.05))
    office.note()
    backup, folder = office.back_up(), office.config.backup_dir
    away = folder.rename(tmp_path / "away")
    folder.touch()

    async with schedule.watch_sign_outs(office.config, office.stage.database, office.stage.clock):
        office.do(lambda session, now: lose_phone(office, session, now))
        async with asyncio.timeout(60):
            while "trouble where=sign-outs" not in caplog.text:  # noqa: ASYNC110 - only the log tells
                await asyncio.sleep(0.05)
        folder.unlink()
        away.rename(folder)

    assert len(office.stage.rows(Device)) == 1
    assert office.list_restored_names(backup) == office.list_names()


async def test_a_sign_out_in_the_programs_first_moment_is_noted(office):
    backup = office.back_up()

    async with schedule.watch_sign_outs(office.config, office.stage.database, office.stage.clock):
        office.do(lambda session, now: lose_phone(office, session, now))

    assert office.list_restored_names(backup) == office.list_names()


def test_the_seats_of_a_unit_that_has_left_return_with_the_unit(office):
    def leave(session, now):
        seat = session.get(Mandate, office.seat)
        place = {"cluster_id": seat.cluster_id, "unit_id": seat.unit_id}
        membership = session.exec(select(Membership).filter_by(**place)).one()
        membership.to_on = seat.to_on = get_local_date(now) - timedelta(days=1)

    office.note()
    backup, before = office.back_up(), office.list_names()
    office.do(leave)
    office.note()

    assert office.list_restored_names(backup) == before


def test_a_command_notes_whom_it_has_erased(office, tmp_path, monkeypatch):
    monkeypatch.setattr("bot.timing.service_clock.read_system_clock", office.stage.clock)
    monkeypatch.setenv("THIDUA_HOME", str(tmp_path))
    for name in ("database_url", "files_dir"):
        monkeypatch.setenv(name.upper(), str(getattr(office.config, name)))
    office.note()
    backup = office.back_up()
    office.do(lambda session, now: end_seat(office, session, now))

    assert run("person", f"#{office.person}", "--forget", "--yes").exit_code == 0
    empty_page = ("account", (office.page,))
    assert office.list_restored_names(backup) == office.list_names() | {empty_page}


async def test_the_notice_lists_her_devices_and_asks_only_leaders_to_check(stage, tmp_path):
    head = await stage.head()
    leader = await stage.joins("Kho bạc")
    officer = await stage.joins("Kho bạc", Role.OFFICER)

    def add_phone(session):
        person_id = access.find_account(session, leader.user_id).person_id
        page = logins.ensure_page_account(session, person_id, stage.clock(), stage.rng)
        devices.sign_in(session, page, PHONE, stage.clock(), "Chrome, Android")

    stage.do(add_phone)
    make_backup(stage, tmp_path)
    await restore(stage, tmp_path)
    notices = [
        next(text for text in phone.texts if "khôi phục từ bản sao lưu" in text)
        for phone in (head, leader, officer)
    ]

    assert ["xem lại danh sách đại diện" in text for text in notices] == [True, True, False]
    assert ["Chrome, Android" in text for text in notices] == [False, True, False]
    assert all("Telegram" in text for text in notices)
    await leader.tap("Đăng xuất: Chrome, Android")
    assert stage.rows(Device) == []


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_the_notice_is_shown_in_a_browser_that_it_lists(stage, tmp_path):
    member = await stage.joins("Kho bạc")
    make_backup(stage, tmp_path)
    await restore(stage, tmp_path)

    assert ["khôi phục từ bản sao lưu" in text for text in member.texts].count(True) == 1


async def test_in_zalo_a_plain_yes_to_the_notice_signs_nobody_out(stage, tmp_path):
    zalo = Zalo(stage, ZALO)
    await zalo.restart()
    chat = await zalo.join("Kho bạc")
    before = stage.rows(Device)
    make_backup(stage, tmp_path)
    await restore(stage, tmp_path)

    assert "Đang đăng nhập" in chat.last
    await chat.send("ok")
    assert stage.rows(Device) == before
    await chat.choose("Đăng xuất")
    assert sorted(device.until is None for device in before) == [False, True], "a code, a browser"
    assert stage.rows(Device) == []


def test_no_sign_out_waits_while_the_logins_are_read(office):
    def read_around_sign_out(session):
        before = list_logins(session, office.stage.clock())
        office.do(lambda writing, now: lose_phone(office, writing, now))
        return before

    before = office.stage.database.read(read_around_sign_out)

    assert len(before) == len(office.list_names()) + 1
