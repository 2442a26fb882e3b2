"""A pytest plugin that writes down every turn and every letter of the conversation tests.

A copy of this file is loaded into the other checkout, which may be older than the replay. So it
imports nothing from `tests.replay`, and hooks only into names that both checkouts have.
"""

import dataclasses
import functools
import json
import os
from pathlib import Path

import pytest

STAGE_FIXTURES = {"by_page", "sqlite_url", "empty_url"}
"""A test that uses none of these holds no conversation."""
WRITTEN = "tables written by the recorded turn"
"""A key of `Session.info`."""

records = []
"""What the running test has recorded so far."""


def pytest_addoption(parser):
    parser.addoption("--record", type=Path, help="the folder for the recording")


def pytest_collection_modifyitems(items):
    items[:] = [item for item in items if holds_conversation(item)]


def holds_conversation(item):
    """Say whether a test talks to the bot on SQLite; the database changes nothing that is said."""
    fixtures = set(item.fixturenames)
    is_on_postgresql = "postgresql" in item.name or "postgresql_template" in fixtures
    return bool(fixtures & STAGE_FIXTURES) and "flat" not in fixtures and not is_on_postgresql


@pytest.fixture(scope="session", autouse=True)
def _install_hooks():
    with pytest.MonkeyPatch.context() as patch:
        record_turns(patch)
        record_group_votes(patch)
        record_letters(patch)
        record_zalo_messages(patch)
        repeat_remembered_records(patch)
        yield


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """Add one line for the test to the file of this process."""
    records.clear()
    try:
        return (yield)
    finally:
        test = {"test": item.nodeid, "failed": hasattr(item, "has_failed")}
        line = json.dumps(test)[:-1] + f', "records": [{", ".join(records)}]}}\n'
        path = item.config.getoption("record") / f"{os.getpid()}.jsonl"
        with path.open("a", encoding="utf-8") as file:
            file.write(line)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.failed:
        item.has_failed = True
    return report


def add_record(kind, chat, route, content):
    """Serialize at once, because the program goes on changing its rows."""
    record = {"kind": kind, "chat": chat, "route": route, "content": content}
    records.append(json.dumps(record, default=str, sort_keys=True))


def record_turns(patch):
    """Record each turn's event, every column of its card, its effects and the tables written."""
    from sqlalchemy import event as orm_events
    from sqlmodel import Session

    from bot.turns.dispatch import Dispatcher

    orm_events.listen(Session, "before_flush", note_changed_rows)
    orm_events.listen(Session, "do_orm_execute", note_statement)
    loaded = {}
    load = Dispatcher._load_turn_and_card

    def remember_card(self, session, event, now):
        turn, card = load(self, session, event, now)
        loaded[id(session)] = event, card, card.route
        return turn, card

    def record_calls(method):
        @functools.wraps(method)
        def run(self, session, *args, **options):
            session.info[WRITTEN] = set()
            effects = None
            try:
                effects = method(self, session, *args, **options)
                return effects
            finally:
                note_changed_rows(session)
                tables = session.info.pop(WRITTEN)
                event_and_card = loaded.pop(id(session), None)
                if event_and_card and effects:  # a turn that is rolled back leaves nothing
                    add_turn(*event_and_card, effects, tables, self.keys)

        return run

    patch.setattr(Dispatcher, "_load_turn_and_card", remember_card)
    for name in ("_run_handler", "show_refusal", "show_error"):
        patch.setattr(Dispatcher, name, record_calls(getattr(Dispatcher, name)))


def record_group_votes(patch):
    """Record each press on a vote's card in a group, which has no turn at a card.

    It is filed under the presser, since the order of several people's presses is left to chance.
    """
    from bot.turns import group_events

    def record_calls(function):
        def run(turn, event, *args):
            effects = function(turn, event, *args)
            content = {
                "event": {"kind": event.kind, "command": event.command, "text": event.text},
                "effects": {"toast": effects.toast, "alert": effects.alert},
                "votes": list_stored_votes(turn),
            }
            add_record("press", event.user_id, effects.route, content)
            return effects

        return run

    for name in ("handle_vote_press", "refuse_vote_press"):
        patch.setattr(group_events, name, record_calls(getattr(group_events, name)))


def list_stored_votes(turn):
    """List the named votes that the turn's person has cast, as motion, unit and marks."""
    from sqlmodel import select

    from models.voting.tables import OpenVote

    if turn.person is None:
        return []
    votes = select(OpenVote.motion_id, OpenVote.unit_id, OpenVote.marks)
    own = votes.where(OpenVote.person_id == turn.person.person_id)
    return sorted(map(list, turn.session.exec(own)))


def note_changed_rows(session, *_):
    if WRITTEN in session.info:
        changed = [row for row in session.dirty if session.is_modified(row)]
        rows = [*session.new, *changed, *session.deleted]
        session.info[WRITTEN].update(row.__tablename__ for row in rows)


def note_statement(execution):
    if WRITTEN in execution.session.info and execution.statement.is_dml:
        execution.session.info[WRITTEN].add(execution.statement.table.name)


def add_turn(event, card, route_before, effects, tables, keys):
    from bot.sending.screen_json import decrypt_screen

    columns = {name: getattr(card, name) for name in type(card).model_fields}
    columns["screen"] = {**card.screen, **decrypt_screen(card.screen, keys)}
    sent = event.file.caption if event.file else event.text
    content = {
        "event": {"kind": event.kind, "command": event.command, "text": sent, "on": route_before},
        "card": columns,
        "effects": {
            "toast": effects.toast,
            "alert": effects.alert,
            "deletes_input": bool(effects.remove),
            "secrets": len(effects.secrets),
            "files": [file.name for file in effects.files],
            "sends_card": effects.delivery is not None,
        },
        "tables": sorted(tables - {"card"}),
    }
    add_record("turn", event.chat_id, card.route.partition(":")[0], content)


def record_letters(patch):
    """Record each letter and each later edit of it, as it is handed to its channel."""
    from bot.sending import outbox

    def record_calls(function, kind):
        def run(turn, letter, *args):
            outgoing = function(turn, letter, *args)
            if outgoing:
                content = {
                    "screen": outgoing.stored,
                    "silent": outgoing.silent,
                    "is_edit": bool(outgoing.message_id),
                    "replaces": bool(outgoing.replaces),
                }
                add_record(kind, outgoing.chat_id, letter.kind, content)
            return outgoing

        return run

    patch.setattr(outbox, "_hold_letter", record_calls(outbox._hold_letter, "letter"))
    patch.setattr(outbox, "_prepare_edit", record_calls(outbox._prepare_edit, "edit"))


def record_zalo_messages(patch):
    """Record the news that a Zalo chat gets, which is worded anew from its reader's letters."""
    from bot.zalo.channel import ZaloChats

    prepare = ZaloChats._prepare

    def run(self, session, chat, notification, letters):
        message = prepare(self, session, chat, notification, letters)
        content = dataclasses.asdict(message)
        add_record("news", chat, "zalo", content)
        return message

    patch.setattr(ZaloChats, "_prepare", run)


class RememberedOutcomes:
    """Keeps a remembered step's records beside its outcome, and repeats them if it is skipped.

    Otherwise a recording would depend on which test happened to play the step first.
    """

    def __init__(self, outcomes):
        self._outcomes = outcomes
        self._starts = {}

    def get(self, key):
        if stored := self._outcomes.get(key):
            outcome, step_records = stored
            records.extend(step_records)
            return outcome
        self._starts[key] = len(records)
        return None

    def __setitem__(self, key, outcome):
        self._outcomes[key] = outcome, records[self._starts.pop(key) :]


def repeat_remembered_records(patch):
    from tests import remembered

    patch.setattr(remembered, "_OUTCOMES", RememberedOutcomes(remembered._OUTCOMES))
