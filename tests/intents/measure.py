"""Measure a set of labelled phrases through the chat.

    python -m tests.intents.measure FILE.jsonl [--all]

A line holds `kind`, `who` (head or member), `text`, the labels in `want`, and `slots`. The labels
are those of `verdicts.py`. It may also hold the message `before`, the `item` on screen, one of the
`SCENES`, and a `cluster`: NAME.yaml and its table NAME.tsv beside the file, in place of the sample.

On Tuesday 10 November 2026 the cluster's mid-year results are published, its year-end sheets are
due on the 16th, and a meeting is called. Each phrase meets the same data. Whatever the bot
proposes is confirmed, so that the verdict rests on what is then stored.
"""

import asyncio
import json
import re
import sqlite3
import sys
import tempfile
from collections import Counter, defaultdict
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from statistics import median
from time import thread_time

import yaml
from sqlalchemy import update

from bot.database import Database
from bot.files.import_export import (
    SAMPLES,
    import_cluster,
    import_criteria,
    read_cluster,
    read_criteria,
)
from bot.sending.screen_json import restore_buttons
from bot.turns import reading
from handlers.intents import conversation, general_readers
from handlers.intents.fields import open_field
from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import get_route_name
from models.criteria.rules.kinds import RuleKind
from models.people.tables import Account, UnitName
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.sheets.sheet import load_own_sheet_details
from models.scoring.tables import Entry, PeriodCode, Sheet
from models.shared.messaging_tables import Card
from models.voting.rules.motion import VotingForm
from tests.databases import CLUSTER, SEEDED_AT, switch_everything_on
from tests.intents.outcomes import compare_data, read_data
from tests.intents.verdicts import VERDICTS, Reply, judge
from tests.meetings.meetings import Gathering
from tests.scoring.way import PeriodDriver
from tests.stage import Stage
from tests.voting.sessions import SessionDriver

SCENES = ("scoring", "voting", "counted", "submitted", "appraising", "objecting")
LATER_SCENES = {
    "vote": "voting",
    "vote_result": "counted",
    "return": "submitted",
    "withdraw": "submitted",
    "appraise": "appraising",
    "object": "objecting",
}
"""The scenes of the labels that cannot be served while the sheets are being filled in."""
QUESTIONS = ("sheet.item", "sheet.part", "appraisal.item", "appraisal.show")
"""Their main button offers the usual answer, and proposes nothing from a message."""
ASKS_WHY = "nhập lý do|type the reason"
STOCK_ANSWERS = {"ask.slot:text": "Theo đề nghị bằng văn bản", "ask.slot:place": "Hội trường A"}
"""For the reason or the place, which a command needs and a phrase need not give."""


@dataclass(frozen=True)
class Setting:
    """A cluster's files, and the full names of the two units that write."""

    code: str = CLUSTER
    units: Path = SAMPLES / "clusters" / f"{CLUSTER}.yaml"
    table: Path = SAMPLES / "criteria" / "cum-cac-tinh.yaml"
    head: str = "Cục Thuế"
    member: str = "Ngân hàng"
    language: str = "vi"

    @classmethod
    def load(cls, path):
        """Read a cluster whose first unit is the head, and whose third is the member."""
        data = yaml.safe_load(path.read_text("utf-8"))
        names = [unit["name"] for unit in data["units"]]
        code, language = data["cluster"]["code"], data["cluster"]["settings"]["language"]
        return cls(code, path, path.with_suffix(".tsv"), names[0], names[2], language)


def make_database(path, setting):
    t = translator("vi")
    table = read_criteria(setting.table, t, SEEDED_AT.date(), ask=lambda _question, _answers: 0)
    database = Database(f"sqlite:///{path}")
    database.upgrade()

    def fill(session):
        import_cluster(session, read_cluster(setting.units, t), SEEDED_AT)
        import_criteria(session, setting.code, table, SEEDED_AT, adopted=True)
        switch_everything_on(session)

    database.do(fill)
    database.close()
    return f"sqlite:///{path}"


class Cluster:
    """The cluster with its two phones, moved from scene to scene."""

    async def set_up(self, folder, setting):
        self.path = Path(folder) / "phrases.db"
        self.setting = setting
        self.stage = stage = Stage(make_database(self.path, setting))
        stage.moment -= timedelta(days=20)
        await stage.begin()
        self.units = {"head": setting.head, "member": setting.member}
        self.phones = {
            who: await stage.joins(unit, cluster=setting.code) for who, unit in self.units.items()
        }
        self.sitting = SessionDriver(stage, cluster=setting.code, head=setting.head)
        await self.hand_out_phones()

        self.way = PeriodDriver(stage, setting.code, days=3, code=PeriodCode.MID_YEAR)
        self.way.submit_all()
        self.way.close()
        self.appraise()
        stage.moment += timedelta(days=21)
        self.way.agree()
        self.way.publish()

        self.way = PeriodDriver(stage, setting.code, days=6)
        self.numbers = self.load_table().number_of
        units = stage.rows(UnitName)
        self.names = {name: x.short_name for x in units for name in (x.name, x.short_name)}
        Gathering(stage, cluster=setting.code, head=setting.head)

    async def hand_out_phones(self):
        """Give the other leaders' accounts a chat, without which they count as unreachable."""
        writers = [phone.user_id for phone in self.phones.values()]
        for account in self.stage.rows(Account):
            if account.user_id not in writers:
                phone = self.stage.stranger()
                move = (
                    update(Account).filter_by(user_id=account.user_id).values(user_id=phone.user_id)
                )
                self.stage.do(lambda session, move=move: session.execute(move).close())
                await phone.send("/start")

    def load_table(self):
        period = self.stage.period(self.setting.code)
        return self.stage.do(lambda session: load_period_criteria(session, period))

    def appraise(self):
        """Give each unit other points for the first freely scored item, and open the table."""
        item = next(x for x in self.load_table().items.values() if x.kind == RuleKind.POINTS)
        cuts = {place: {item.code: (str(place + 1), "Thiếu minh chứng")} for place in range(8)}
        self.way.appraise_all(cuts)
        self.way.open()

    async def move_on(self, scene):
        if scene == "voting":
            self.sitting.open(self.sitting.add(form=VotingForm.OPEN, title="Thông qua quy chế"))
        elif scene == "counted":
            self.stage.moment += timedelta(hours=2)
        elif scene == "submitted":
            self.way.submit_all()
        elif scene == "appraising":
            self.way.close()
        elif scene == "objecting":
            self.appraise()
        await self.stage.later(seconds=1)

    @contextmanager
    def restore_afterwards(self):
        with closing(sqlite3.connect(self.path)) as live, closing(sqlite3.connect("")) as copy:
            live.backup(copy)
            yield
            copy.backup(live)

    def read_card(self, phone):
        return self.stage.rows(Card, chat_id=phone.user_id)[0]

    def load_points(self, sheet_id, code):
        def work(session):
            me = self.way.actors(session)[session.get_one(Sheet, sheet_id).unit_id]
            return (
                load_own_sheet_details(session, me, sheet_id, self.stage.clock()).items[code].points
            )

        points = self.stage.do(work)
        return points and float(points)

    def compare_with(self, data):
        return compare_data(data, self.stage.do(read_data), self.load_points)

    async def ask(self, phrase):
        phone = self.phones[phrase["who"]]
        sheet_id = self.way.sheet_of(self.units[phrase["who"]])
        await phone.send("/help")
        if code := phrase.get("item"):
            await phone.tap_data(f"sheet.item:{sheet_id}:{self.numbers[code]}")

        data = self.stage.do(read_data)
        if "before" in phrase:
            await phone.send(phrase["before"])
        await phone.send(phrase["text"])
        reply = Reply(self.read_card(phone), self.compare_with(data))

        if not reply.stored and await self.confirm(phone):
            reply.proposed = self.compare_with(data)
        reply.answers = {x.code: x.answer for x in self.stage.rows(Entry, sheet_id=sheet_id)}
        return reply

    async def confirm(self, phone):
        """Press the button that carries out what the screen proposes; False without one."""
        card = self.read_card(phone)
        if answer := STOCK_ANSWERS.get(card.asks):
            await phone.send(answer)
        elif card.route.startswith("appraisal.why") and re.search(ASKS_WHY, card.screen["text"]):
            await phone.send(STOCK_ANSWERS["ask.slot:text"])
        elif card.route.startswith("decide.list"):  # her own question is the last line
            await phone.tap("Another question" if self.setting.language == "en" else "Việc khác")

        card = self.read_card(phone)
        for button in restore_buttons(card.screen):
            is_urged = button.style == "primary" and not card.route.startswith(QUESTIONS)
            is_act = get_route_name(button.to) not in on.ROUTES
            if is_act and (is_urged or button.label.startswith(("Đúng, lưu", "Yes, save"))):
                await phone.tap_data(button.to, card.message_id)
                return True
        return False


def time_calls(modules, name):
    """Return the list to which the processor time of each call of a function is added."""
    seconds, function = [], getattr(modules[0], name)

    def timed(*args):
        began = thread_time()
        try:
            return function(*args)
        finally:
            seconds.append(thread_time() - began)

    for module in modules:
        setattr(module, name, timed)
    return seconds


def find_scene(phrase):
    needed = (LATER_SCENES.get(label, "scoring") for label in phrase["want"])
    return phrase.get("scene") or max(needed, key=SCENES.index)


async def judge_phrases(phrases, setting):
    """Yield each phrase about one cluster with its reply and verdict."""
    cluster = Cluster()
    with tempfile.TemporaryDirectory() as folder:
        await cluster.set_up(folder, setting)
        last = max(SCENES.index(find_scene(phrase)) for phrase in phrases)
        for scene in SCENES[: last + 1]:
            await cluster.move_on(scene)
            for phrase in (phrase for phrase in phrases if find_scene(phrase) == scene):
                with cluster.restore_afterwards():
                    reply = await cluster.ask(phrase)
                yield phrase, reply, judge(phrase, reply, cluster)
        await cluster.stage.end()


def read_phrases(files):
    """Group the files' phrases by the setting that they are about."""
    groups = defaultdict(list)
    for file in files:
        for phrase in map(json.loads, file.read_text("utf-8").splitlines()):
            name = phrase.get("cluster")
            groups[Setting.load(file.with_name(f"{name}.yaml")) if name else Setting()].append(
                phrase
            )
    return groups


async def measure(groups, *, show_all):
    counts = defaultdict(Counter)
    timings = {
        "reading": time_calls([conversation, general_readers, open_field], "read_message"),
        "with the reply": time_calls([reading], "interpret_text"),
    }
    for setting, phrases in groups.items():
        async for phrase, reply, verdict in judge_phrases(phrases, setting):
            counts[phrase["kind"]][verdict] += 1
            if verdict != "right" or show_all:
                wording = " >> ".join(filter(None, map(phrase.get, ("item", "before", "text"))))
                print(f"{verdict} {phrase['who']} {phrase['want']} {wording}\n    {reply}")

    print(f"\n{'':14}", *(f"{verdict:>8}" for verdict in VERDICTS))
    for kind, count in [*counts.items(), ("all", sum(counts.values(), Counter()))]:
        print(f"{kind:14}", *(f"{count[verdict]:8}" for verdict in VERDICTS))
    for name, seconds in timings.items():
        usual, slow = median(seconds) * 1000, sorted(seconds)[len(seconds) * 95 // 100] * 1000
        print(f"{name}: median {usual:.1f} ms of processor time, 95 % within {slow:.1f} ms")


if __name__ == "__main__":
    files = [Path(name) for name in sys.argv[1:] if name != "--all"]
    asyncio.run(measure(read_phrases(files), show_all="--all" in sys.argv))
