"""What the head tells, what is read back, what is stored and what the minutes print are the same.

Each seed invents a conference of 5 to 30 units (`invented/facts.py`), and notes of it with one
slip. A simulated head tells the notes through the dialogue, in the channel that the seed names,
and corrects the slip before or after the units have confirmed it.

CI plays a few seeds. `--seeds=0-299` plays others.
"""

from datetime import timedelta
from random import Random

import pytest

from bot.jobs.unattended_votes import settle_unattended_votes
from tests.voting.write_up.invented import checks
from tests.voting.write_up.invented.cluster import CHANNELS, join_units, prepare_conference
from tests.voting.write_up.invented.facts import invent_story
from tests.voting.write_up.invented.head import Head
from tests.voting.write_up.telling_helpers import CORRECT, RECORD, find_sent_write_up

SEEDS = (0, 1, 2)
OTHERS_JOINED = 3
"""The attending units that use the bot, beside the head and the deputy."""

pytestmark = [pytest.mark.in_ci, pytest.mark.telegram]


def pytest_generate_tests(metafunc):
    metafunc.parametrize("seed", metafunc.config.getoption("seeds") or SEEDS)


@pytest.fixture
def sqlite_url(empty_url):
    return empty_url


class Play:
    """A story, its cluster, and the units' leaders by their names."""

    def __init__(self, meeting, people, rng):
        self.meeting, self.stage, self.rng = meeting, meeting.stage, rng
        self.head, *self.others = people.values()

    @property
    def is_applied(self):
        return find_sent_write_up(self.meeting).state == "applied"

    async def wait(self):
        """Let the letters and their notifications go out."""
        for seconds in (10, 35):
            await self.stage.later(seconds=seconds)

    async def let_days_pass(self, days):
        self.stage.clock.advance(timedelta(days=days))
        await settle_unattended_votes(self.stage.database, self.stage.clock)
        await self.wait()

    async def send(self, label):
        """The head sends what was read back, which applies nothing."""
        before = checks.dump_rows(self.stage)
        await self.head.tell(f"[{label}]")
        await self.wait()
        assert checks.dump_rows(self.stage) == before

    async def confirm(self):
        """The units that are asked say one by one that it is right, until it is applied."""
        before = checks.dump_rows(self.stage)
        for unit in self.rng.sample(self.others, len(self.others)):
            if not self.is_applied and unit.is_offered("Đúng"):
                assert checks.dump_rows(self.stage) == before
                await unit.tell("[Đúng]")
        assert self.is_applied, "\n\n".join(unit.text for unit in self.others)

    async def keep_silent(self):
        """Nobody answers the write-up that was sent on a Friday."""
        await self.let_days_pass(5)
        assert not self.is_applied
        await self.let_days_pass(1)
        assert self.is_applied, find_sent_write_up(self.meeting).outcome.needs

    async def object(self):
        await self.rng.choice(self.others).tell("[Chưa đúng]", "Có chỗ ghi nhầm", "[Gửi]")
        await self.let_days_pass(6)
        assert not self.is_applied


async def test_an_invented_meeting_is_stored_and_printed_as_it_was_held(stage, seed, tmp_path):
    story = invent_story(seed)
    facts, notes = story.facts, story.notes
    rng = Random(seed)  # noqa: S311 - the same wordings each time
    attending = [unit for unit in facts.present if unit in notes.present]
    others = sorted(set(attending) - {*facts.units[:2]}, key=lambda x: (story.concerns(x), x))
    meeting = prepare_conference(stage, notes, tmp_path)
    people = await join_units(
        stage, (*facts.units[:2], *others[:OTHERS_JOINED]), CHANNELS[seed % 3]
    )
    play = Play(meeting, people, rng)
    head = Head(play.head, notes, rng)
    await play.wait()
    untouched = checks.dump_rows(stage)

    await play.head.tell("họp xong rồi")
    await head.reach_read_back()
    checks.check_read_back(play.head.text, notes)
    assert checks.dump_rows(stage) == untouched

    if story.noticed != "read-back":
        await play.send(RECORD)
        if story.noticed == "objection":
            await play.object()
        if story.noticed == "applied":
            is_silent = story.is_silent and notes.is_settled_by_silence
            await (play.keep_silent() if is_silent else play.confirm())
            checks.check_rows(meeting, notes)
            await play.let_days_pass(7)
        await play.head.tell("nhầm")
    await head.correct(story.line, story.correction, facts)
    checks.check_read_back(play.head.text, facts)
    await play.send(RECORD if story.noticed == "read-back" else CORRECT)

    may_lapse = story.noticed in ("read-back", "sent") and facts.is_settled_by_silence
    await (play.keep_silent() if story.is_silent and may_lapse else play.confirm())
    checks.check_rows(meeting, facts)
    checks.check_minutes(meeting, facts, is_corrected=story.noticed == "applied")
