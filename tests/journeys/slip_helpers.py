"""Tries a message of a journey with one slip at a time, each from a snapshot of the program."""

from collections import Counter
from contextlib import closing
from datetime import timedelta
from functools import cache, partial
from random import Random

from sqlalchemy import delete, func, literal_column, select
from sqlalchemy.dialects import sqlite
from sqlmodel import SQLModel, col

from bot.demo.tour.background import notify_at_once
from models.announcements.actions import NewAnnouncement, send_announcement
from models.people.actions.questions_to_head import ask_head
from models.people.tables import Account, Cluster, Person
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter
from models.voting.rules.motion import VotingForm
from tests.journeys.people_helpers import READING, Text
from tests.voting.room import SparseSitting

CARRYING_MESSAGES = {
    *("inbox", "card", "mark", "topic", "letter", "pageletter", "pagereply", "ring", "lease"),
    *("alarm", "zaloguest", "zalousage", "channelproof", "channelerrorcount", "sharedfolder"),
}
"""Every other table holds facts, also one that is added later."""
NOTING_LAST_USE = ("bell", "openvote")
"""When an address was last written to, or the same vote last cast, is not compared."""
NOT_ASKED_AGAIN = "the question was not put again"
JUST_BEFORE = timedelta(seconds=2)


def drop_album(column):
    """Zalo's album is named after its first message, whose number any earlier message shifts."""
    return func.json_remove(column, literal_column("'$.album'"))


@cache
def list_fact_queries():
    queries = {}
    for name, table in SQLModel.metadata.tables.items():
        columns = [
            drop_album(column) if column is Audit.__table__.c.new else column
            for column in table.columns
            if not (name in NOTING_LAST_USE and column.name.split("_")[-1] == "at")
        ]
        if name not in CARRYING_MESSAGES:
            queries[name] = str(select(*columns).compile(dialect=sqlite.dialect()))
    return queries


def read_facts(stage):
    """Return every stored fact as its table's name and its row."""
    with closing(stage.database.engine.raw_connection()) as connection:
        execute = connection.driver_connection.execute
        return {
            (name, row) for name, query in list_fact_queries().items() for row in execute(query)
        }


def count_changes(before, after):
    """Count the new or changed rows of each table; unlike the rows, this is the same later on."""
    return Counter(table for table, _ in after - before)


def count_entries(facts):
    return sum(table == "entry" for table, _ in facts)


class SlipTrials:
    """Stands before each message of a journey, and leaves the program as it found it."""

    def __init__(self, installation, people, units, share, seed):
        self.installation = installation
        self.stage = installation.stage
        self.people = people
        self.units = units
        self.share = share
        self.rng = Random(seed)  # noqa: S311 - the same sample each time
        self.tried = Counter()
        self.moved_on = 0
        self.faults = []
        self.slips = {
            "twice in 1 s": partial(self._send_twice, seconds=1),
            "twice in 5 s": partial(self._send_twice, seconds=5),
            "twice in 60 s": partial(self._send_twice, seconds=60),
            "notice": partial(self._send_after_news, cause=self._cause_notice),
            "ballot": partial(self._send_after_news, cause=self._open_vote),
            "greeting": partial(self._send_after_texts, texts=["chào em"]),
            "question": partial(self._send_after_texts, texts=["khi nào hết hạn nộp?"]),
            "draft": self._send_after_draft,
            "restart": self._send_after_restart,
        }

    async def try_slips(self, message):
        """Try the sampled slips at a message that is about to be sent."""
        names = [name for name in self.slips if self.rng.random() < self.share]
        if len(self.stage.rows(Account)) < len(self.people):  # news need somebody to cause them
            names = [name for name in names if name not in ("notice", "ballot")]
        if not names:
            return

        restore = self.installation.take_snapshot()
        before = read_facts(self.stage)
        after = await self._send(message)
        restore_after = self.installation.take_snapshot()
        for name in names:
            if name.startswith("twice"):
                restore_after()
            else:
                restore()
            self.tried[name] += 1
            if fault := await self.slips[name](message, before, after):
                self.faults.append(f"{name}, {message}: {fault}")
                print(f"FAULT {self.faults[-1]}", message.person.screen, sep="\n", flush=True)
        restore()

    async def _send(self, message, wait=READING):
        self.stage.clock.advance(wait)
        await message.deliver()
        return read_facts(self.stage)

    async def _judge(self, message, before, after, wait=READING):
        """Send a message, and say what is wrong unless it acts as it should or is asked again."""
        facts = await self._send(message, wait)
        if facts == after:
            return ""
        if facts != before:
            return f"stored {sorted(facts ^ after, key=str)[:4]}"

        if answer := message.find_again():
            facts = await self._send(answer)
        is_done = count_changes(before, facts) == count_changes(before, after)
        return "" if is_done else NOT_ASKED_AGAIN

    async def _send_twice(self, message, before, once, seconds):
        """Only a typed answer that follows the next item's question may be that item's too."""
        wait = timedelta(seconds=seconds)
        twice = await self._send(message, wait)
        is_answer = isinstance(message, Text) and count_changes(before, once)["entry"] == 1
        if is_answer and wait >= READING and count_entries(twice) == count_entries(once) + 1:
            return ""
        return "" if twice == once else f"stored {sorted(twice ^ once, key=str)[:4]}"

    async def _send_after_news(self, message, _before, _after, cause):
        """News change facts themselves, so the clean run is one in which nobody hears of them."""
        stage = self.stage
        stage.clock.advance(READING)
        last = stage.do(lambda session: session.scalar(select(func.max(Letter.id))))
        is_new = col(Letter.id) > (last or 0)
        cause(message.person)
        readers = [person.id for person in stage.rows(Person, name=message.person.name)]
        if readers:  # telling the others too would take most of the time
            to_others = is_new & col(Letter.person_id).not_in(readers)
            stage.do(lambda session: session.execute(delete(Letter).where(to_others)))

        restore = self.installation.take_snapshot()
        stage.do(lambda session: session.execute(delete(Letter).where(is_new)))
        after = await self._send(message, JUST_BEFORE)
        restore()

        heard = len(message.person.texts)
        await stage.settle()
        await notify_at_once(stage.app)
        self.tried["news that arrived"] += len(message.person.texts) > heard
        return await self._judge(message, read_facts(stage), after, JUST_BEFORE)

    def _start_session(self):
        [cluster] = self.stage.rows(Cluster)
        return SparseSitting(self.stage, cluster=cluster.code, head=self.units[0])

    def _cause_notice(self, person):
        """Have the head asked a question, or a member sent an announcement."""
        sitting = self._start_session()
        now = self.stage.clock()

        def write(session):
            cluster_id = sitting.cluster_id_in(session)
            head, deputy = (sitting.actor(session, unit) for unit in self.units[:2])
            if person is self.people[0]:
                ask_head(session, deputy, cluster_id, "Có cần mang con dấu không?", now)
            else:
                send_announcement(
                    session, head, cluster_id, NewAnnouncement("slip", "Nhớ mang dấu."), now
                )

        self.stage.do(write)

    def _open_vote(self, _person):
        sitting = self._start_session()
        sitting.open(sitting.add(form=VotingForm.OPEN, title="Tổ chức hội thao"))

    async def _send_after_texts(self, message, before, after, texts):
        chance = self.stage.rng.getstate()
        for text in texts:
            await message.person.write(text).deliver()
        self.stage.rng.setstate(chance)
        return await self._judge(message, before, after)

    async def _send_after_draft(self, message, before, after):
        """By an order she leaves her screen for another, from which only a verb must lead back."""
        is_head = message.person is self.people[0]
        draft = "báo các đơn vị là hội nghị hoãn" if is_head else "xin vắng họp vì bận công tác"
        fault = await self._send_after_texts(message, before, after, [draft, "thôi để sau"])
        if fault == NOT_ASKED_AGAIN and read_facts(self.stage) == before and not message.is_verb:
            self.moved_on += 1
            return ""
        return fault

    async def _send_after_restart(self, message, before, after):
        await self.installation.load_settings()
        return await self._judge(message, before, after)
