"""What is true after a storm: the database, the chats, and what people remember having done."""

import html
import re
from collections import Counter

from sqlmodel import Session, col, func, select

from bot.timing.clock import read_system_clock
from bot.turns.dispatch import MIN_READING_TIME, Dispatcher
from handlers.toolkit.i18n import translator
from models.people.tables import Account
from models.shared.audit import Audit
from models.shared.messaging_tables import Card, Inbox, Letter, LetterState, Mark
from models.shared.refusals import Unread
from models.voting.ballot_sealing import NoKeys
from tests.bench.turns import offline_bot

UNREAD = str(Unread().describe(translator("vi")))
"""A press right after the bot's start, which brings the card anew, may be too early."""


def is_settled(database):
    """Whether nothing waits: updates, cards, marks, letters."""

    def work(session):
        waiting = (
            select(func.count()).select_from(Inbox).where(col(Inbox.done_at).is_(None)),
            select(func.count()).select_from(Card).where(col(Card.shown) < col(Card.wanted)),
            select(func.count()).select_from(Mark),
            select(func.count()).select_from(Letter).where(Letter.state == LetterState.WAITING),
        )
        return not any(session.exec(query).one() for query in waiting)

    return database.do(work)


def examine(storm):
    """Add to the outcome what is wrong."""
    database, outcome = storm.database, storm.outcome
    database.do(lambda session: check_inbox(session, storm.deliverer.acknowledged, outcome))
    for robot in storm.robots:
        database.do(lambda session, this_robot=robot: check_answers(session, this_robot, outcome))
        check_card(database, robot.person, outcome)
    check_refusals(storm.log(), outcome)
    database.do(lambda session: check_letters(session, storm.people, outcome))


def check_inbox(session, acknowledged, outcome):
    """Everything that was acknowledged is there, done, without a bug."""
    rows = {row.update_id: row for row in session.exec(select(Inbox)).all()}
    for update_id in acknowledged - rows.keys():
        outcome.problems.append(f"update {update_id} was acknowledged and is lost")
    for row in rows.values():
        if row.done_at is None or row.error:
            outcome.problems.append(f"update {row.update_id}: {row.error or 'not done'}")


def check_answers(session, robot, outcome):
    """Each typed value is recorded once, in order; each press once, or it was refused."""
    person_id = session.exec(
        select(Account.person_id).where(Account.user_id == robot.person.id)
    ).one()
    lines = session.exec(
        select(Audit)
        .where(Audit.person_id == person_id, Audit.verb == "answered")
        .order_by(col(Audit.id))
    ).all()
    first = [line.new["answer"]["actual"] for line in lines if line.part == "I.1.1"]
    outcome.typed += len(robot.typed)
    if [f"{float(figure):.2f}" for figure in first] != robot.typed:
        outcome.problems.append(f"{robot.person.id} typed {robot.typed} and {first} was recorded")
    versions = Counter((line.part, line.new["version"]) for line in lines)
    for (part, version), times in versions.items():
        if times > 1 or (version > 1 and (part, version - 1) not in versions):
            outcome.problems.append(f"{robot.person.id}: version {version} of {part} × {times}")
    check_presses(robot, lines, outcome)


def check_presses(robot, lines, outcome):
    """How often each press was recorded; what was refused aloud was not."""
    others = len([line for line in lines if line.part != "I.1.1"])
    alerts = {
        toast["callback_query_id"]
        for toast in robot.person.toasts
        if toast["show_alert"] or toast["text"] == UNREAD  # which is said in passing
        if not toast["text"].startswith("Chưa lưu được")  # the platform delivers it again
    }
    told = sum(press.query in alerts for press in robot.presses)
    outcome.pressed += len(robot.presses)
    outcome.refused += len(robot.presses) - others
    if len(robot.presses) - others < told:
        outcome.problems.append(
            f"{robot.person.id}: {len(robot.presses)} presses, {others} recorded, {told} refused"
        )


def check_refusals(log, outcome):
    """A press without a record was refused, and the log says so.

    Its person may not have heard: the bot can die before it says so, and the next screen may come
    before they look.
    """
    logged_refusals = log.count("turn kind=tap route=- ")
    if outcome.refused > logged_refusals:
        outcome.problems.append(
            f"{outcome.refused} presses have no record, {logged_refusals} were refused"
        )


def check_card(database, person, outcome):
    """The living message shows what the database says, and that is what is true now."""
    with Session(database.engine) as session:
        card = session.get_one(Card, person.id)
        text, rows = card.screen["text"], card.screen["rows"]
        seen = person.messages.get(card.message_id)
        if seen is None:
            outcome.problems.append(f"{person.id}: the card is not in the chat")
            return
        if plain(text) != seen["text"] or keyboard(rows) != keyboard(seen["buttons"]):
            outcome.problems.append(f"{person.id}: the card shows {seen['text']!r}, not {text!r}")
        now = read_system_clock()
        dispatcher = Dispatcher(
            offline_bot(),
            None,
            "examiner",
            keys=NoKeys(),
            reading=MIN_READING_TIME,
            page="",
            notifier_contacts={},
        )
        card.held_by = None
        dispatcher.redrawer.redraw_card(session, person.id, now)
        fresh = card.screen
        lasting = [row for row in rows if row[0].get("role") != "notice"]  # the rest go with it
        if not text.endswith(fresh["text"]) or keyboard(lasting) != keyboard(fresh["rows"]):
            outcome.problems.append(f"{person.id}: drawn {text!r}, true is {fresh['text']!r}")
        session.rollback()


def plain(text):
    """A screen's text without its marks."""
    return html.unescape(re.sub(r"<[^>]+>", "", text)).strip()


def keyboard(rows):
    """The labels and payloads of a keyboard, stored or seen."""
    return [
        [(button["label"], button.get("to") or button.get("data")) for button in row]
        for row in rows
    ]


def check_letters(session, people, outcome):
    """Each letter is in its chat, and no other letter is the same message."""
    accounts = dict(session.exec(select(Account.person_id, Account.user_id)).all())
    letters = [
        letter
        for letter in session.exec(select(Letter)).all()
        if letter.key.startswith("opened:storm")
    ]
    chats = {person.id: person for person in people}
    places = Counter((letter.person_id, letter.message_id) for letter in letters)
    for letter in letters:
        outcome.letters += 1
        if letter.state != LetterState.SENT:
            outcome.problems.append(f"letter {letter.key} is {letter.state}: {letter.error}")
        elif letter.message_id not in chats[accounts[letter.person_id]].messages:
            outcome.problems.append(f"letter {letter.key} is not in its chat")
    outcome.problems += [f"two letters are message {place}" for place, n in places.items() if n > 1]
    texts = {
        chats[accounts[letter.person_id]].messages[letter.message_id]["text"]
        for letter in letters
        if letter.message_id in chats[accounts[letter.person_id]].messages
    }
    sent = sum(
        message["text"] in texts for person in people for message in person.messages.values()
    )
    outcome.letters_twice = sent - len(letters)
