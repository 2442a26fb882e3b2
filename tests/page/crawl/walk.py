"""Presses every button and answers every question of the demo, and undoes what that changes."""

import re
from collections import Counter
from dataclasses import dataclass
from datetime import timedelta
from random import Random

from sqlmodel import select

from bot.database import Database
from bot.demo.free_exploration import BEGINS, prepare_demo
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.page.read_only_requests import roll_back_afterwards
from bot.playground.telegram.state import World
from bot.sending.outbox import claim_due_letters
from bot.sending.screen_json import serialize_screen
from bot.timing.clock import MovableClock
from bot.turns.events import Event
from bot.turns.routing import handle_event
from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import get_route_name
from handlers.toolkit.turn import Installation, Turn
from models.people import access
from models.people.tables import PAGE_NUMBERS
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, Letter, LetterState
from models.shared.refusals import Refusal
from tests.page.crawl import zalo
from tests.page.look_helpers import lengthen_names

ADDRESS = "https://thidua.example"
ANSWERS = ("Đơn vị đã gửi bổ sung công văn số 112 ngày 05/11", "1", "14:00 27/11")
"""A question gets the first of these that it accepts."""
AFTER_DEADLINES = BEGINS + timedelta(days=10)
"""The demo's clock can be moved, and appraisal begins only then."""
PATIENCE = 3
"""So many rows of one list may lead to nothing new before its other rows are passed over."""
DEEPEST = 30
"""Changes in a row: enough to lead a conference to its end."""
STAGES = ("timer.end:", "agreeing.closed:")
"""These change so much that the walk begins anew from home."""
LANGUAGE = "settings.language"


@dataclass(frozen=True)
class Sighting:
    """A screen or a letter in its stored form, and the first person who saw one of its shape."""

    route: str
    stored: dict
    cluster: str
    unit: str
    asks: str = ""
    is_secret: bool = False

    @property
    def is_structured(self):
        """A reply that is one sentence is a chat bubble, and needs no layout."""
        return "layout" in self.stored or self.stored["text"] == self.stored.get("notice")


def name_step(payload):
    """Return a payload without its ids and dates."""
    return ":".join(part for part in payload.split(":") if not re.search(r"\d", part))


def list_buttons(stored):
    """Return the buttons that lead on; where the others lead, the walk has been."""
    buttons = (button for row in stored["rows"] for button in row if "to" in button)
    return [
        button
        for button in buttons
        if button.get("style") == "primary"
        or not (button.get("role") == "back" or button["to"] == "home.show")
    ]


def find_shape(route, stored):
    """Return what tells one screen from another: its route, and where its buttons lead."""
    targets = {(get_route_name(b["to"]), b.get("style")) for b in list_buttons(stored)}
    # Nearly every screen of a chair gets this way back to her conference.
    return name_step(route), frozenset(targets - {("chair.show", None)})


class Walk:
    """Collects one sighting of each shape of screen, and its message in Zalo."""

    def __init__(self, session, keys):
        self.session, self.keys = session, keys
        self.user_id, self.now = 0, BEGINS
        self.sightings, self.in_zalo = {}, []
        self.rng = Random(0)  # noqa: S311 - the same walk each time
        self.drawn = 0
        self.changes_tried = set()
        self.letter_kinds = set()

    def visit(self, user_id, now):
        """Walk from a person's home."""
        self.user_id, self.now = user_id, now
        self.explore(self.respond(Card(chat_id=PAGE_NUMBERS), "tap", "home.show"), 0)

    def explore(self, start, depth):
        """Open all that only shows, then try each change from there."""
        cards = self.browse(start, only_new=depth > 0)
        for card in cards if depth < DEEPEST else ():
            for payload in list_payloads(card):
                if get_route_name(payload) not in (*on.ROUTES, LANGUAGE):
                    self.change(card, "tap", (payload,), depth)
            if card.asks:
                self.change(card, "text", ANSWERS, depth)

    def browse(self, start, *, only_new):
        """Return the screens that can be opened without a change.

        With `only_new`, a screen of a known shape is a dead end, unless the main action led to it.
        """
        cards, opened, misses = [start], set(), Counter()
        for card in cards:
            for payload in list_payloads(card):
                step = name_step(payload)
                is_spent = payload in opened or misses[step] >= PATIENCE
                if is_spent or get_route_name(payload) not in on.ROUTES:
                    continue
                opened.add(payload)
                known = len(self.sightings)
                shown = self.respond(card, "tap", payload)
                is_new = len(self.sightings) > known
                misses[step] = 0 if is_new else misses[step] + 1
                is_main = payload == find_main_action(card)
                if shown and (is_new or is_main or not only_new):
                    cards.append(shown)
        return cards

    def change(self, card, kind, inputs, depth):
        """Make a change, explore what follows, and undo it.

        A main action is tried once for each shape of screen, any other once for each route.
        """
        is_main = inputs[0] == find_main_action(card)
        begins_stage = inputs[0].startswith(STAGES)
        step = inputs[0] if begins_stage else name_step(inputs[0])
        source = find_shape(card.route, card.screen) if is_main else name_step(card.route)
        attempt = (source, card.asks.partition(":")[0], step)
        if attempt in self.changes_tried:
            return
        self.changes_tried.add(attempt)
        with roll_back_afterwards(self.session):
            known = len(self.sightings)
            results = (self.respond(card, kind, text) for text in inputs)
            if shown := next(filter(None, results), None):
                self.follow_letters(depth)
                if begins_stage:
                    self.visit(self.user_id, self.now)
                elif len(self.sightings) > known or is_main:
                    self.explore(shown, depth + 1)
        self.session.expunge_all()  # the ids of undone rows will be given again

    def make_turn(self, kept):
        self.session.info.clear()  # what one request has cached
        return Turn(
            self.session,
            self.now,
            translator("vi"),
            self.rng,
            PAGE_NUMBERS,
            self.user_id,
            person=access.find_actor(self.session, self.user_id, get_local_date(self.now)),
            kept=kept,
            installation=Installation(
                bot_name="thidua_bot",
                keys=self.keys,
                page=ADDRESS,
                notifier_contacts={
                    "mail": "",
                    "push": "key",
                    "zalo_bot": "https://zalo.example/bot",
                },
            ),
        )

    def respond(self, card, kind, text):
        """Return the card after an input; None if the input is refused."""
        turn = self.make_turn(card.kept)
        savepoint = self.session.begin_nested()
        try:
            screen = handle_event(
                turn, Event(kind, PAGE_NUMBERS, private=True, text=text), card
            ).screen
        except Refusal:
            savepoint.rollback()
            return None
        savepoint.commit()
        self.drawn += 1
        seat = turn.person.seat if turn.person else None
        shown = screen.secret_version[1] if screen.secret_version else screen
        stored = serialize_screen(shown)
        names = (seat.cluster_name, seat.unit_name) if seat else ("", "")
        sighting = Sighting(screen.route, stored, *names, screen.asks, shown is not screen)
        if self.sightings.setdefault(find_shape(screen.route, stored), sighting) is sighting:
            self.in_zalo.append(zalo.render_screen(self.make_turn({}), screen))
        return Card(
            chat_id=PAGE_NUMBERS,
            route=screen.route,
            topic=screen.topic,
            asks=screen.asks,
            kept=dict(screen.kept),
            screen=stored,
        )

    def follow_letters(self, depth):
        """Render one waiting letter of each new kind, and go on from it as its reader."""
        query = select(Letter.id, Letter.kind, Letter.person_id, Letter.params)
        waiting = self.session.exec(query.where(Letter.state == LetterState.WAITING)).all()
        fresh = {
            letter.kind: letter.id
            for letter in waiting
            if letter.person_id and letter.kind not in self.letter_kinds
            if not letter.params.get("is_last")  # a second request for a witness, due later
        }
        if not fresh:
            return
        self.session.info.clear()
        kinds = {number: kind for kind, number in fresh.items()}
        others = [letter.id for letter in waiting if letter.id not in kinds]
        self.letter_kinds.update(fresh)
        due = claim_due_letters(
            self.session, self.now, self.rng, "", page=ADDRESS, but=others, most=100
        )
        sender = self.user_id
        for letter in due:
            route, stored = f"letter.{kinds[letter.letter_id]}", dict(letter.stored)
            self.sightings[route] = Sighting(route, stored, "", "")
            self.user_id = letter.chat_id
            row = self.session.get_one(Letter, letter.letter_id)
            self.in_zalo += zalo.render_letter(self.make_turn({}), row)
            self.explore(Card(chat_id=PAGE_NUMBERS, route=route, screen=stored), depth + 1)
        self.user_id = sender


def list_payloads(card):
    """Return where a card's buttons lead, the main action first."""
    payloads = [button["to"] for button in list_buttons(card.screen)]
    return sorted(payloads, key=find_main_action(card).__ne__)


def find_main_action(card):
    return next((b["to"] for b in list_buttons(card.screen) if b.get("style") == "primary"), "")


def walk_demo(folder):
    """Set the demo up with long names, and return the walk of all its people."""
    database = Database(f"sqlite:///{folder / 'demo.db'}", durable=False)
    keys = KeyStore(folder / "keys")
    database.upgrade()
    cast = prepare_demo(database, Store(folder / "files"), keys, World(MovableClock()), BEGINS)
    database.do(lengthen_names)

    def visit_all(session):
        walk = Walk(session, keys)
        for persona in cast.personas:
            walk.visit(persona.user_id, BEGINS)
        for persona in cast.list_leading():
            walk.visit(persona.user_id, AFTER_DEADLINES)
        return walk

    try:
        return database.do(visit_all)
    finally:
        database.close()
