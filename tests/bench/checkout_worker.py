"""Prepares databases with the code and the schema of the checkout on PYTHONPATH.

Each checkout runs its own copy of this file, so a function must keep the last release's arguments.
"""

import pickle
import sys
import time
from compileall import compile_dir
from contextlib import closing
from datetime import timedelta
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch

from sqlalchemy import delete, update
from sqlmodel import select

from bot.database import Database
from bot.files.import_export import import_cluster, import_criteria
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.playground.telegram.state import World
from bot.timing.clock import MovableClock, read_system_clock
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.actions.signing_in import devices
from models.people.tables import PAGE_NUMBERS, Account, Cluster
from models.scoring.actions.period import open_period
from models.scoring.tables import PeriodCode, Sheet
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Card, Letter, LetterState, Mark
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.rules.motion import YES, VotingForm
from models.voting.tables import OpenVote
from tests.bench.clusters import fill, read_sample, roster
from tests.bench.turns import Desk
from tests.bench.votes_talk import Ground
from tests.secrecy.town import leaders
from tests.stage import Stage
from tests.statements import record_statements
from tests.voting import assembly
from tests.voting.sessions import FIRST_USER


def migrate(url):
    with closing(Database(url)) as database:
        database.upgrade()


def import_program():
    """Leave the bytecode of what a start imports, as an installation has it."""
    for module in ("bot.commands.cli", "bot.serving.serve", "bot.demo.free_exploration"):
        import_module(module)
    compile_dir(Path(import_module("bot").__file__).parent, quiet=1)


def seat_people(url, count):
    """Add clusters in the middle of self-scoring for so many Telegram users."""
    with closing(Database(url, durable=False)) as database:
        fill(database, count)


def open_votes(url, folder, people, group):
    """Open a secret vote in clusters of thirty Telegram users; return the folder of the keys."""
    ground = Ground(SimpleNamespace(copy=lambda _: url), folder, people)
    ground.group = group
    ground.fill()
    return str(ground.keys)


def open_sheets(url, count, table=None, first=1):
    """Add clusters whose people have only the page; return their tokens by their sheets' ids.

    The accounts are written directly: going through the invitations would take twice as long.
    """
    now, tokens = read_system_clock(), {}
    today = get_local_date(now)
    table = (table or read_sample()) | {"year": today.year}
    due = compute_day_end(today + timedelta(days=14))

    def add_cluster(session, number):
        import_cluster(session, roster(number, today.year), now)
        import_criteria(session, f"cum-{number}", table, now, adopted=True)
        cluster_id = session.exec(select(Cluster.id).where(Cluster.code == f"cum-{number}")).one()
        people = leaders(session, cluster_id)
        head = access.load_person_as_actor(session, people[0][0], today)
        open_period(session, head, cluster_id, today.year, PeriodCode.YEAR_END, due, 10, now)
        for person_id, unit_id in people:
            user_id, token = PAGE_NUMBERS + 8 * person_id, f"token-{person_id}"
            session.add(Account(person_id=person_id, channel="page", user_id=user_id))
            devices.sign_in(session, user_id, token, now)
            tokens[unit_id] = token

    def finish(session):
        skip_announcements(session)
        sheets = session.exec(select(Sheet.id, Sheet.unit_id).order_by(Sheet.id))
        return {sheet_id: tokens[unit_id] for sheet_id, unit_id in sheets if unit_id in tokens}

    with closing(Database(url, durable=False)) as database:
        for number in range(first, first + count):
            database.do(partial(add_cluster, number=number))
        return database.do(finish)


def skip_announcements(session):
    """Leave the program no backlog from the set-up."""
    session.execute(update(Letter).values(state=LetterState.SENT, sent_at=read_system_clock()))
    session.execute(delete(Mark))


def make_stage(url):
    stage = Stage(url)
    stage.moment = read_system_clock()  # the program's own
    return stage


def start_conference(url):
    """Return the tokens of thirty leaders, the head's first; the hall's code; the meeting's id."""
    stage = make_stage(url)
    with closing(stage.database):
        room = assembly.Assembly(stage, scored=True)
        stage.do(skip_announcements)
        return list(room.tokens.values()), room.make_hall_code(), room.meeting_id


class ChatAssembly(assembly.Assembly):
    """Its leaders have Telegram instead of the page, which is much quicker to set up."""

    def _sign_in(self, session):
        pass


def open_named_votes(url, size, count):
    """Open so many votes at a meeting of `size` units; return the head's chat and their ids."""
    stage, names = make_stage(url), [f"Đơn vị {number:04}" for number in range(size)]
    with closing(stage.database), patch.object(assembly, "NAMES", names):
        room = ChatAssembly(stage, size)
        motion_ids = [room.add(form=VotingForm.OPEN) for _ in range(count)]
        room.open(*motion_ids)
        head = stage.do(lambda session: room.actor(session, room.head))
    return FIRST_USER + head.person_id, motion_ids


@cache
def open_desk(url, chat):
    desk = Desk(url, chat)
    desk.take("/start")
    desk.settle()
    return desk


def measure_work(database, work):
    """Return the processor seconds and the number of statements."""
    with record_statements(database.engine) as statements:
        began = time.process_time()
        work()
        return time.process_time() - began, len(statements)


def enter_all_hands(url, chat, motion_id, size):
    """Return the work of "all remaining hands": of its action alone, and of the whole press."""
    desk, now = open_desk(url, chat), read_system_clock()

    def try_action(session):
        me = access.find_actor(session, chat, get_local_date(now))
        trial = session.begin_nested()

        def enter():
            enter_remaining_hands(session, me, motion_id, [YES], now)
            session.flush()

        work = measure_work(desk.database, enter)
        trial.rollback()  # leaves the hands to the press
        return work

    action = desk.database.do(try_action)
    desk.take(f"hands.show:{motion_id}")
    press = measure_work(desk.database, partial(desk.take, desk.payloads("hands.all")[0]))
    query = select(OpenVote.unit_id).where(OpenVote.motion_id == motion_id)
    if (hands := len(desk.database.do(lambda session: session.exec(query).all()))) != size:
        raise RuntimeError(f"{hands} of {size} hands were entered")
    return action, press


def play_demo(url, folder):
    """Fill a database with the demo; return its time, and the chats with the heaviest homes."""
    from bot.demo import free_exploration as demo  # takes seconds, and no other part needs it
    from bot.demo import personas

    files, keys = Store(Path(folder, "files")), KeyStore(Path(folder, "keys"))
    with closing(Database(url, durable=False)) as database:
        people = demo.prepare_demo(database, files, keys, World(MovableClock()), demo.BEGINS)
    readers = {
        "head during scoring": people.get_leader(personas.CLUSTER, "Cục Thuế"),
        "member during scoring": people.get_leader(personas.CLUSTER, "Cục Hải quan"),
        "head during a vote": people.get_leader(personas.PROVINCES, "Quảng Ninh"),
        "member during a vote": people.get_leader(personas.PROVINCES, "Ninh Bình"),
    }
    return demo.BEGINS, {name: reader.user_id for name, reader in readers.items()}


def press_home(url, chat, now, times):
    """Return the work of each of so many presses, after some that compile the statements."""
    with closing(Desk(url, chat, lambda: now)) as desk:
        for _ in range(3):
            desk.take("/start")
        return [measure_work(desk.database, partial(desk.take, "home.show")) for _ in range(times)]


class TypingDesk(Desk):
    """A desk that sends texts instead of pressing buttons."""

    def _raw(self, data):
        raw = super()._raw("/start")
        raw["message"] |= {"text": data, "message_id": self._updates}
        return raw


def paste_table(url, table, pieces):
    """Return the work of previewing each piece. It is read here, to count that time too."""
    with (
        closing(TypingDesk(url)) as desk,
        patch.object(Turn, "parse", lambda _, function, *args: function(*args)),
    ):
        fill(desk.database, 1, table=table)
        desk.take("/start")
        desk.take("TT  Nội dung  Điểm tự chấm\n1  Thử  1")  # compiles the statements
        desk.take("/start")
        work = measure_work(desk.database, lambda: list(map(desk.take, pieces)))
        kept = desk.database.do(lambda session: session.get_one(Card, desk.person).kept)
    if kept["unread"]:
        raise RuntimeError(f"{len(kept['unread'])} items were not read")
    return work


def serve():
    """Call the function that each pickle on stdin names, and answer with its result."""
    answers, sys.stdout = sys.stdout.buffer, sys.stderr
    while sys.stdin.buffer.peek():
        name, arguments = pickle.load(sys.stdin.buffer)  # noqa: S301 - from the parent process
        pickle.dump(globals()[name](*arguments), answers)
        answers.flush()


if __name__ == "__main__":
    serve()
