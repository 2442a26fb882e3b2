"""Play a scenario on the handlers, trying each step as every role before it is committed."""

from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field
from datetime import timedelta
from fnmatch import fnmatchcase
from functools import partial
from hashlib import sha256
from random import Random

from sqlmodel import SQLModel

from bot.files.import_export import read_sample_criteria
from bot.storage.database_session import WorkSession
from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import unpack
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Installation, LoginMoved, Turn, Upload
from models.people import access
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from tests.authorization.actions import STRICTER_THAN_ACTION, call_as, record_actions
from tests.authorization.cast import ACCOUNTS, ROLES
from tests.authorization.matrix import RULES, list_tables
from tests.documents.sample_files import picture
from tests.stage import MONDAY

WORDS = "Theo biên bản cuộc họp của cụm"
"""Good as a name, a reason or a comment."""
PHOTO = picture()
NOTIFIER_CONTACTS = {
    "mail": "",
    "zalo-bot": "https://zalo.example/bot",
    "zalo-group": "https://zalo.example/g",
}


@dataclass
class Outcome:
    screen: Screen | None = None
    refusal: Refusal | None = None
    changes: dict[str, set] = field(default_factory=dict)
    """Table -> the rows that came or went."""

    @property
    def effects(self):
        return {*self.changes, *(["file"] if self.screen and self.screen.files else [])}

    def __str__(self):
        if self.screen is None:
            return repr(self.refusal)
        return f"{sorted(self.effects)} and {self.screen.text.striptags()[:80]!r}"


class Player:
    """A role with its card. A payload with `*` is looked up on that card.

    Options of a step: `case` chooses the row `route/case`; `keep=False` rolls the step back.
    """

    def __init__(self, play, role):
        self.play, self.role, self.card = play, role, Screen(NO_WORDS)

    def press(self, *payloads, **options):
        for payload in payloads:
            route = payload.partition(":")[0]
            table = next(
                (t for t in ("ACTS", "IDEMPOTENT_ACTS") if route in getattr(on, t)),
                "ROUTES",
            )
            self.play.step(self, table, self.find(payload), {}, **options)

    def type(self, payload, text=WORDS, **options):
        self.play.step(self, "ANSWERS", self.find(payload), {"text": text}, **options)

    def fill(self, payload, fields, **options):
        filled = {form_field.key: form_field.value for form_field in self.card.page.fields} | fields
        self.play.step(self, "FORMS", self.find(payload), {"filled": filled}, **options)

    def upload(self, payload, content=PHOTO, kind="image", caption="", **options):
        name = "anh.jpg" if kind == "image" else f"tep.{kind}"
        digest = sha256(content).hexdigest()
        upload = Upload(name, kind, len(content), digest, content, caption)
        self.play.step(self, "FILES", self.find(payload), {"upload": upload}, **options)

    def start(self, code):
        with self.play.preparing():
            self.command("start", code)

    def command(self, name, text="", **options):
        self.play.step(self, "COMMANDS", name, {"text": text}, **options)

    def list_buttons(self):
        shown = self.card.secret_version[1] if self.card.secret_version else self.card
        return [button.to for row in shown.rows for button in row if button.to]

    def find(self, pattern):
        if "*" not in pattern:
            return pattern
        offered = [self.card.asks, self.card.takes, self.card.page.fills, *self.list_buttons()]
        matches = [payload for payload in offered if fnmatchcase(payload, pattern)]
        assert matches, f"no {pattern} in {offered} on {self.card.text.striptags()[:300]!r}"
        return matches[0]


class Play:
    """Has a Player for each role as an attribute, and collects what contradicts the matrix."""

    def __init__(self, database, keys):
        self.database, self.keys, self.now = database, keys, MONDAY
        self.roles, self.tried, self.faults = list(ROLES), set(), []
        self._checking, self._rows = True, None
        players = {role: Player(self, role) for role in ROLES}
        vars(self).update(players)
        self.leaders = dict(enumerate(list(players.values())[:6], start=1))

    @contextmanager
    def preparing(self):
        """Take steps without trying the other roles."""
        before, self._checking = self._checking, False
        yield
        self._checking = before

    def attempt(self, *payloads, case=""):
        """Try buttons as every role, and keep nothing."""
        self.head.press(*payloads, case=case, keep=False)

    def compare(self, row, handler):
        """Try something that is no route as every role, by the rule of a row."""
        self._rows = None
        self._try_roles(row, handler, {})

    def list_served(self, handler):
        """Return the roles that a handler does not refuse."""
        return {role for role in self.roles if self._send(role, handler, {}).screen}

    def edit(self, table, key, **values):
        """Change a row as the operator's import would."""
        self.database.do(lambda session: session.get_one(table, key).sqlmodel_update(values))

    def wait(self, **time):
        self.now += timedelta(**time)

    def step(self, player, table, payload, sent, *, case="", keep=True):
        self.wait(seconds=1)
        self._rows = None
        route, args = (payload, ()) if table == "COMMANDS" else unpack(payload)
        handler, row = getattr(on, table)[route], route + (case and f"/{case}")
        # Everybody gets the player's draft too, as if their right had ended with the card open.
        request = {**sent, "args": args, "kept": player.card.kept}
        has_row = row in RULES and table in list_tables(row)
        if case:
            assert has_row, f"{row} has no row"
        if self._checking and has_row:
            self.tried.add((table, row))
            self._try_roles(row, handler, request)
        if keep:
            own = self._send(player.role, handler, request, commit=True)
            assert own.screen, f"{payload} by {player.role}: {own}"
            if not has_row:
                assert not own.effects, f"{row} has no row, but got {own}"
            player.card = own.screen

    def _try_roles(self, row, handler, request):
        rule, actions = RULES[row], []
        allowed = [role for role in self.roles if role in rule.allowed]
        writes_shared_rows = rule.effects - {"card", "file"} and "own" not in rule.effects
        writer = allowed[0] if allowed and writes_shared_rows else None
        for role in sorted(self.roles, key=lambda role: role != writer):
            with record_actions() if role == writer else nullcontext([]) as calls:
                outcome = self._send(role, handler, request)
            actions += calls
            if fault := _find_fault(rule, role, outcome):
                self.faults.append(f"{row}: {role} {fault}, but got {outcome}")
            if role in allowed or row in STRICTER_THAN_ACTION:
                continue
            for action, arguments in actions:
                if self._send(role, partial(call_as, action, arguments), {}).changes:
                    self.faults.append(f"{row}: {role} may not, but {action.__name__} wrote")

    def _send(self, role, handler, request, *, commit=False):
        with WorkSession(self.database.engine, expire_on_commit=False) as session:
            driver = session.connection().connection.driver_connection
            before = self._rows = self._rows or _read_rows(driver)
            written = driver.total_changes
            turn = self._make_turn(session, ACCOUNTS[role], **request)
            try:
                screen = handler(turn)
            except LoginMoved as moved:
                screen = moved.screen
            except Refusal as refusal:  # rolled back here, as the dispatcher does
                return Outcome(refusal=refusal)
            session.flush()
            after = before if driver.total_changes == written else _read_rows(driver)
            if commit:
                session.commit()
        changes = {
            name: rows ^ before[name] for name, rows in after.items() if rows != before[name]
        }
        return Outcome(screen, changes=changes)

    def _make_turn(self, session, account, chat_id=0, **request):
        return Turn(
            session,
            self.now,
            translator("vi"),
            Random(self.now.timestamp()),  # noqa: S311 - the same chance for every role
            chat_id=chat_id or account,
            user_id=account,
            person=access.find_actor(session, account, get_local_date(self.now)),
            installation=Installation(
                bot_name="thidua_bot",
                keys=self.keys,
                page="https://thidua.example",
                notifier_contacts=NOTIFIER_CONTACTS,
                read_sample_table=read_sample_criteria,
            ),
            **request,
        )


def _read_rows(driver):
    query = 'SELECT * FROM "{}"'.format
    return {name: set(driver.execute(query(name))) for name in SQLModel.metadata.tables}


def _find_fault(rule, role, outcome):
    """Say what should have happened instead; None if the outcome follows the rule."""
    card_only = rule.effects == {"card"}
    if role not in rule.allowed:
        return "may not" if outcome.effects or (card_only and outcome.screen) else None
    if card_only:
        return None if outcome.screen and not outcome.effects else "should change the card only"
    if missing := rule.effects - {"own"} - outcome.effects:
        return f"should get {sorted(missing)}"
    if "own" in rule.effects:
        # The tables of personal settings all begin with the person's id.
        owners = {row[0] for name in rule.effects - {"own"} for row in outcome.changes[name]}
        return None if owners == {ACCOUNTS[role]} else "should change their own row only"
    return None
