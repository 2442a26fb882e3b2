"""The head at her screens, served by the handlers alone, in a database that can be rewound."""

import re
import sqlite3
from contextlib import closing, suppress
from copy import deepcopy
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from functools import partial
from hashlib import sha256

from bot.database import Database
from bot.files.import_export import read_sample_criteria
from bot.sending.screen_json import serialize_screen
from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event, FileRef
from bot.turns.routing import handle_event
from handlers.toolkit import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Installation, Turn, Upload
from models.elections.actions.election import record_due_term
from models.people.access import find_actor
from models.people.queries.members import list_member_units
from models.people.tables import Office
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.refusals import Refusal
from models.voting.actions.counting import close_due
from models.voting.queries.conferences.conference import list_due_elections
from models.voting.queries.running.open_votes import list_due_motions
from models.voting.refusals import ResultProvisional
from tests.databases import share_statements
from tests.documents.sample_files import pdf

TEXTS = ("Ghi nhầm", "1%", "9999999999", "0 vì cộng nhầm", "31/12/9999", "<b>&" * 60)
PAUSES = (timedelta(minutes=6), timedelta(hours=10), timedelta(days=8))
READING_TIME = timedelta(seconds=2)
NEW_YEARS_EVE = datetime(2026, 12, 31, 3, tzinfo=UTC)
MID_TERM = date(2027, 6, 1)
PAGE_BYTES = 4096
TABLES = (on.ROUTES, on.ACTS, on.IDEMPOTENT_ACTS, on.ANSWERS, on.FORMS, on.FILES)
WORD = re.compile(r"(?![a-f]+$)[a-z_]{2,15}")
"""An argument that says what a button does, unlike an id, a hash or a secret ballot's token."""


@dataclass(frozen=True)
class Move:
    """One thing that she can do. Moves of one `kind` differ only in ids, such as the unit."""

    kind: str
    label: str
    event: Event | None = None
    pause: timedelta = READING_TIME
    is_main: bool = False

    @property
    def route(self):
        return re.split("[: ]", self.kind)[0]

    def belongs_to(self, packages):
        """Say whether one of these packages of `handlers` serves the move. Time passes in all."""
        handler = next((table[self.route] for table in TABLES if self.route in table), None)
        module = handler.__module__.removeprefix("handlers.") if handler else ""
        return self.event is None or module.startswith(packages)


@dataclass(frozen=True, repr=False, eq=False)
class Position:
    """The database, the time and her screen after `moves`."""

    pages: tuple[bytes, ...]
    now: datetime
    screen: Screen
    drafts: list
    moves: tuple[Move, ...] = ()


def name_kind(payload):
    route, args = unpack(payload)
    return ":".join((route, *filter(WORD.fullmatch, args)))


class LoneHead:
    """Plays any move from any earlier position, on a copy of the stage's database.

    No message is sent, and nobody else acts. Of the background jobs only the count runs,
    and the recording of terms when it is asked for.
    """

    def __init__(self, stage, user_id):
        self._keys, self._rng, self._user_id = stage.keys, stage.rng, user_id
        self._make_event = partial(Event, chat_id=user_id, private=True, user_id=user_id)
        content = pdf()
        self._upload = Upload("a.pdf", "pdf", len(content), sha256(content).hexdigest(), content)
        self._database = Database("sqlite://")
        share_statements(self._database.engine)
        with closing(self._database.engine.raw_connection()) as pooled:
            self._connection = pooled.driver_connection
        with closing(stage.database.engine.raw_connection()) as source:
            source.driver_connection.backup(self._connection)
        self._known_pages = {}
        self._pages = self._read_pages()
        self.start = Position(self._pages, stage.clock(), Screen(NO_WORDS), [])
        (seat,) = stage.do(partial(self._find_actor, now=self.start.now)).seats
        self._parameters = {"own_unit": seat.unit_id, "start": f"{self.start.now:%F %T.%f}"}

    def query(self, sql):
        """Read the position reached last. The SQL may name `:own_unit` and the time `:start`."""
        return self._connection.execute(sql, self._parameters).fetchall()

    def close(self):
        self._database.close()

    def make_press(self, payload, label="", *, is_main=False):
        return Move(
            name_kind(payload), label, self._make_event("tap", text=payload), is_main=is_main
        )

    def list_moves(self, screen):
        """List a screen's buttons and inputs, the way home, and pauses."""
        moves = [Move("/start", "/start", self._make_event("command", command="start"))]
        moves += [Move(f"wait {pause}", "", pause=pause) for pause in PAUSES]
        for button in (button for row in screen.rows for button in row if button.to):
            is_main = button.style == "primary" or button.role == "option"
            moves.append(self.make_press(button.to, button.label, is_main=is_main))
        # Reading criteria from a PDF takes as long as a hundred moves.
        if screen.takes and get_route_name(screen.takes) != "criteria.take":
            event = self._make_event("file", file=FileRef("", "", "document"), upload=self._upload)
            moves.append(Move(name_kind(screen.takes), self._upload.name, event))
        for text in TEXTS:
            if screen.asks:
                event = self._make_event("text", text=text)
                moves.append(
                    Move(f"{name_kind(screen.asks)} “{text:.20}”", "", event, is_main=True)
                )
            for field in screen.page.fields if screen.page.fills else ():
                filled = {other.key: other.value for other in screen.page.fields} | {
                    field.key: text
                }
                event = self._make_event("filled", filled=filled)
                moves.append(Move(name_kind(screen.page.fills), f"{field.key} = {text:.20}", event))
        return moves

    def play(self, position, move):
        """Return the position after a move, which `query` then reads; None if refused."""
        self._rewind(position.pages)
        changes = self._connection.total_changes
        position = replace(position, now=position.now + move.pause, moves=(*position.moves, move))
        try:
            position = self._database.do(partial(self._serve, position=position, event=move.event))
        except Refusal as refusal:
            refusal.describe(translator("vi"))  # wording it may crash too
            return None
        if self._connection.total_changes != changes:
            self._pages = self._read_pages()
        return replace(position, pages=self._pages)

    def find_next_head(self, position):
        """Let the clock record what is due at the turn of the year; return who then heads 2027."""
        self._rewind(position.pages)
        now = max(position.now, NEW_YEARS_EVE)

        def record(session):
            for motion_id in list_due_elections(session, get_local_date(now)):
                with suppress(ResultProvisional):  # the job, too, goes on to the next election
                    record_due_term(session, motion_id, now)
            units = list_member_units(session, 1, MID_TERM)
            return [unit.unit_id for unit in units if Office.HEAD in unit.offices]

        heads = self._database.do(record)
        self._pages = None  # the database has left the position
        self._rewind(position.pages)
        return heads

    def _serve(self, session, position, event):
        now, shown = position.now, position.screen
        if event is None:
            for motion_id in list_due_motions(session, now, now):
                close_due(session, self._keys, motion_id, now)
        person = self._find_actor(session, now)
        card = Card(
            chat_id=self._user_id,
            person_id=person and person.person_id,
            route=shown.route,
            asks=shown.asks,
            takes=shown.takes,
            kept=deepcopy(dict(shown.kept)),
            screen=serialize_screen(shown, with_layout=False),
            drafts=deepcopy(position.drafts),
        )
        turn = Turn(
            session,
            now,
            translator("vi"),
            self._rng,
            chat_id=self._user_id,
            user_id=self._user_id,
            person=person,
            kept=card.kept,
            installation=Installation(
                bot_name="thidua_bot", keys=self._keys, read_sample_table=read_sample_criteria
            ),
        )
        screen = handle_event(turn, event, card).screen if event else render_card_route(turn, card)
        if screen.secret_version:
            screen = replace(screen, rows=screen.secret_version[1].rows)
        return replace(position, screen=screen, drafts=card.drafts)

    def _find_actor(self, session, now):
        return find_actor(session, self._user_id, get_local_date(now))

    def _read_pages(self):
        """Copy the database. Positions share equal pages, so that thousands fit into memory."""
        content = self._connection.serialize()
        pages = (content[at : at + PAGE_BYTES] for at in range(0, len(content), PAGE_BYTES))
        return tuple(self._known_pages.setdefault(page, page) for page in pages)

    def _rewind(self, pages):
        if pages is self._pages:
            return
        content = bytearray().join(pages)
        content[18:20] = b"\x01\x01"  # a database in memory has no write-ahead log
        with closing(sqlite3.connect(":memory:")) as source:
            source.deserialize(content)
            source.backup(self._connection)
        self._pages = pages
