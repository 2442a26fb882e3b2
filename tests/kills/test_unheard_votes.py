"""A vote is counted only when its voters could be heard."""

import os
import re
from datetime import UTC, datetime, timedelta
from functools import partial
from random import Random

import httpx
import pytest

from bot.commands.doctor import _examine_channel
from bot.config import Config
from bot.jobs.presence import ABSENT_AFTER
from bot.serving.monitor import monitor_app
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import pack
from handlers.voting.papers.resolution import list_vote_notes
from models.shared.dates import compute_working_day_end, convert_to_local
from models.shared.hearing import PROGRAM, Gap, choose_interval
from models.voting.actions.counting import number_count_minutes
from models.voting.actions.interruptions import choose_new_end
from models.voting.actions.open_votes import extend_vote
from models.voting.queries.outcome.minutes import count_minutes
from models.voting.refusals import VoteRestored
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState, OpenVote
from tests.admin.clerk import Clerk, served
from tests.kills.absence_helpers import (
    FAULTS,
    HOUR,
    MINUTE,
    SECOND,
    TelegramLine,
    ZaloLine,
    make_backup,
    restore,
    run_for,
    switch_off,
    watch_for,
)
from tests.record import verify_helpers
from tests.record.record_helpers import checked
from tests.record.record_samples import Chain, closing
from tests.record.record_votes_helpers import kinds
from tests.voting.sessions import SessionDriver
from tests.zalo.quota_helpers import set_count
from tests.zalo.zalo_chat_helpers import notified

MEMBER = "Kho bạc"
EXTENDED = "Đã gia hạn bỏ phiếu đến"
UNHEARD = "chưa nhận được phiếu của: "
AGAIN = "xin bỏ phiếu lại"
CHOICE = "Gia hạn hay kiểm phiếu?"


class Vote:
    """A vote in which all units but one have agreed."""

    def __init__(self, stage, missing=MEMBER, form=VotingForm.OPEN, minutes=15):
        self.stage = stage
        self.sitting = SessionDriver(stage)
        self.id = self.sitting.add(form=form, title=f"Kế hoạch số {len(stage.rows(Motion)) + 1}")
        self.sitting.open(self.id, minutes=minutes)
        choices = [None if missing in name else "yes" for _, name in self.sitting.units()]
        self.sitting.cast_all(self.id, *choices)

    @property
    def row(self):
        return self.sitting.motion(self.id)

    @property
    def is_open(self):
        return self.row.state is MotionState.OPEN

    @property
    def ballots(self):
        return len(self.stage.rows(OpenVote, motion_id=self.id))

    async def run_until(self, before_end):
        await notified(self.stage)
        await run_for(self.stage, self.row.closes_at - before_end - self.stage.clock())

    async def miss_end(self):
        await self.run_until(MINUTE)
        await switch_off(self.stage, 2 * MINUTE)
        await notified(self.stage)


def count(texts, words):
    return sum(words in text for text in texts)


@pytest.fixture(params=[TelegramLine, ZaloLine])
async def line(request, stage):
    await stage.head()
    return await request.param(stage).connect(MEMBER)


async def hold_vote(stage):
    vote = Vote(stage)
    await vote.miss_end()
    await vote.miss_end()
    return vote


async def test_on_a_working_line_the_count_comes_within_two_seconds(stage, line):
    vote = Vote(stage)
    end = vote.row.closes_at
    await vote.run_until(40 * SECOND)
    await watch_for(stage, 42)

    assert (vote.row.state, vote.row.closes_at) == (MotionState.CLOSED, end)
    assert count(line.texts, "gián đoạn") == 0


@pytest.mark.parametrize("channel", [PROGRAM, "telegram"])
def test_no_gap_of_a_working_channel_reaches_a_deadline(channel):
    end = datetime(2026, 11, 9, tzinfo=UTC)
    starts = [end - seconds * SECOND for seconds in range(1000)]
    gaps = [Gap(channel, at, at + choose_interval(channel, end - at) + 2 * SECOND) for at in starts]

    assert [gap for gap in gaps if gap.length > ABSENT_AFTER and gap.reach >= end] == []
    assert [gap for gap in gaps if gap.is_outage] == []


async def test_ninety_seconds_without_a_line_lose_no_ballot(stage, line):
    voted = await stage.joins("Hải quan")
    vote = Vote(stage)
    await vote.run_until(MINUTE)
    line.fault = "refuses"
    await line.agree()
    await run_for(stage, 90 * SECOND)
    assert (vote.is_open, vote.ballots) == (True, 7)

    await line.mend()
    await vote.run_until(-SECOND)

    assert (vote.row.state, vote.ballots, vote.row.unheard_units) == (MotionState.CLOSED, 8, [])
    readers = (line, await stage.head(), voted)
    assert [count(reader.texts, EXTENDED) for reader in readers] == [1, 1, 0]


async def test_a_channel_that_no_missing_unit_uses_holds_up_nothing(stage):
    line = await ZaloLine(stage).connect(MEMBER)
    vote = Vote(stage, missing="Hải quan")
    line.fault = "refuses"
    await vote.run_until(-SECOND)

    assert (vote.row.state, vote.row.unheard_units) == (MotionState.CLOSED, [])


@pytest.mark.parametrize("is_by_hands", [True, False])
async def test_hands_depend_on_the_channel_of_the_chair_who_enters_them(stage, is_by_hands):
    line = await ZaloLine(stage).connect("Cục Thuế")
    vote = Vote(stage)
    stage.do(lambda s: s.get_one(Motion, vote.id).sqlmodel_update({"is_by_hands": is_by_hands}))
    line.fault = "refuses"
    await vote.run_until(-SECOND)

    assert vote.is_open is is_by_hands


async def test_a_webhook_that_zalo_cannot_reach_holds_up_the_count(stage):
    line = await ZaloLine(stage).connect(MEMBER)
    vote = Vote(stage)
    await vote.run_until(2 * SECOND)
    line.member.platform.webhook_outcome = "webhook.err.unreachable"
    await watch_for(stage, 6)

    assert (vote.is_open, line.member.platform.webhook_tests) == (True, 9)


async def test_a_line_that_stays_dead_is_named_in_result_record_and_minutes(either_stage):
    stage = either_stage
    head = await stage.head()
    line = await ZaloLine(stage).connect(MEMBER)
    vote = Vote(stage)
    line.fault = "gateway"
    await vote.run_until(-2 * MINUTE)
    await run_for(stage, compute_working_day_end(stage.clock(), 1) - stage.clock() - MINUTE)
    assert (vote.is_open, count(head.texts, CHOICE)) == (True, 1)

    await run_for(stage, 10 * HOUR)
    paper = vote.sitting.by(number_count_minutes, vote.sitting.id)
    minutes = stage.do(lambda s: count_minutes(s, vote.sitting.actor(s, "Cục Thuế"), paper))

    assert count([text for text in head.texts if "Thông qua: 7/8" in text], UNHEARD + MEMBER) == 1
    assert count(list_vote_notes(minutes.results, translator("vi")), UNHEARD + MEMBER) == 1
    assert kinds(stage)[-4:] == ["held", "unheard", "closed", "paper"]
    assert "thiếu phiếu của đơn vị bị mất kết nối" in checked(stage)


async def test_a_ballot_that_waited_in_a_second_gap_is_counted(stage, line):
    vote = Vote(stage)
    await vote.miss_end()
    await vote.run_until(10 * SECOND)
    line.fault = "hangs"
    await line.agree()
    await run_for(stage, 30 * SECOND)
    await line.mend()
    await run_for(stage, MINUTE)

    assert (vote.row.state, vote.ballots, vote.row.unheard_units) == (MotionState.CLOSED, 8, [])
    assert kinds(stage).count("extended") == 1


async def test_after_a_second_gap_the_head_counts(stage):
    head = await stage.head()
    vote = await hold_vote(stage)
    await head.tap("Kiểm phiếu")

    assert vote.row.state is MotionState.CLOSED
    assert vote.row.unheard_units == [vote.sitting.unit(MEMBER)]


async def test_after_a_second_gap_the_head_extends_and_her_old_buttons_do_nothing(stage):
    head = await stage.head()
    vote = await hold_vote(stage)
    old = [
        pack(route, vote.id, vote.row.closes_at) for route in ("voting.resume", "voting.count_held")
    ]
    await head.tap("Mở tiếp")
    assert (vote.row.held_until, vote.row.unheard_units) == (None, [])

    await vote.miss_end()
    for payload in old:
        await head.tap_data(payload)

    assert CHOICE in head.card
    assert kinds(stage)[-4:] == ["extended", "held", "extended", "held"]
    assert "mục" in checked(stage)


async def test_in_zalo_the_read_back_of_a_count_names_the_held_vote(stage):
    head = (await ZaloLine(stage).connect("Cục Thuế")).member
    vote = await hold_vote(stage)
    read_back = await head.send("A")

    assert vote.row.title in read_back
    assert read_back.endswith("Nhắn CHỐT để xác nhận.")


async def test_a_head_in_zalo_extends_with_one_word(stage):
    head = (await ZaloLine(stage).connect("Cục Thuế")).member
    vote = await hold_vote(stage)
    assert CHOICE in head.last

    await head.choose("mở tiếp")

    assert (vote.row.held_until, kinds(stage).count("extended")) == (None, 2)


async def test_a_missing_voter_gets_her_ballot_after_each_outage_until_she_votes(stage, line):
    vote = Vote(stage, minutes=5 * 24 * 60)
    await notified(stage)
    for outages, hours in enumerate((2, 22), 1):
        await switch_off(stage, hours * HOUR)
        await notified(stage)

        assert count(line.texts, AGAIN) == count(line.texts, "gián đoạn") == outages
        assert vote.row.title in line.texts[-1]

    await line.agree()
    await switch_off(stage, HOUR)
    await notified(stage)

    assert vote.ballots == 8
    # In Telegram, the ballot that she has pressed is now her receipt.
    assert count(line.texts, "gián đoạn") == (2 if isinstance(line, ZaloLine) else 1)
    assert count((await stage.head()).texts, "gián đoạn") == 0


async def test_a_ballot_comes_again_only_if_its_channel_can_have_lost_the_vote(stage, line):
    Vote(stage, minutes=120)
    await notified(stage)
    repeats = []
    for seconds in (15, 100, 200):
        await switch_off(stage, seconds * SECOND)
        await notified(stage)
        repeats.append(count(line.texts, AGAIN))

    assert repeats == ([0, 1, 2] if isinstance(line, ZaloLine) else [0, 0, 1])


async def test_the_outages_of_one_night_bring_one_ballot_in_the_morning(stage, line):
    Vote(stage, form=VotingForm.SECRET, minutes=5 * 24 * 60)
    await notified(stage)
    for hours in (14, 2):
        await switch_off(stage, hours * HOUR)
        await notified(stage)
    assert count(line.texts, AGAIN) == 0

    await run_for(stage, 7 * HOUR)
    await notified(stage)

    assert count(line.texts, AGAIN) == 1


async def test_the_unit_that_a_vote_is_held_for_gets_its_ballot_again(stage, line):
    vote = Vote(stage)
    for _ in range(2):
        await vote.run_until(MINUTE)
        await switch_off(stage, HOUR)
        await notified(stage)

    assert (count(line.texts, EXTENDED), count(line.texts, AGAIN)) == (1, 1)

    await line.agree()
    await run_for(stage, MINUTE)

    assert (vote.is_open, vote.ballots) == (False, 8)


async def test_a_unit_whose_ballot_zalo_refuses_is_not_heard(either_stage):
    stage = either_stage
    head = await stage.head()
    line = await ZaloLine(stage).connect(MEMBER)
    set_count(stage, line.member.platform, 3000)
    for _ in range(2):  # the second ballot is not even tried
        vote = Vote(stage)
        await vote.run_until(-SECOND)
        assert vote.is_open

        await head.tap("Kiểm phiếu")
        assert (vote.is_open, vote.row.unheard_units) == (False, [vote.sitting.unit(MEMBER)])

    assert checked(stage).count("thiếu phiếu của đơn vị bị mất kết nối") == 2


@pytest.mark.parametrize(("refusals", "is_held"), [(1, False), (100, True)])
async def test_a_delayed_ballot_holds_the_vote_only_if_it_never_left(stage, refusals, is_held):
    line = await ZaloLine(stage).connect(MEMBER)
    line.member.platform.busy = refusals
    vote = Vote(stage)
    await vote.run_until(-SECOND)

    assert vote.is_open is is_held


async def test_a_refused_reminder_holds_no_vote_whose_ballot_has_left(stage):
    line = await ZaloLine(stage).connect(MEMBER)
    vote = Vote(stage)
    await notified(stage)
    set_count(stage, line.member.platform, 3000)
    vote.sitting.by(extend_vote, vote.id, vote.row.closes_at + MINUTE)
    await vote.run_until(-SECOND)

    assert (vote.is_open, vote.row.unheard_units) == (False, [])


def test_the_verifier_refuses_an_unheard_unit_that_has_voted():
    chain = Chain()
    opened = chain.open(method="approve", form="secret")
    chain.add("unheard", {"ballot": opened["ballot"], "units": ["don-vi-01"]})
    chain.add("closed", closing(chain.rng, opened, verify_helpers.YES_NO))

    assert "don-vi-01 đã bỏ phiếu mà bị ghi là thiếu phiếu" in verify_helpers.fault(chain)


async def test_a_sheets_deadline_on_a_dead_line_is_put_to_the_head(stage, line):
    stage.open_period(days=0)
    line.fault = "refuses"
    await run_for(stage, 23 * HOUR)
    await line.mend()

    assert count((await stage.head()).texts, "không nộp được") == 1


async def test_the_operator_sees_a_channel_that_is_not_heard(stage, tmp_path):
    line = await TelegramLine(stage).connect(MEMBER)
    config = Config(
        _env_file=None,
        database_url=stage.url,
        files_dir=stage.store.root,
        telegram_token=stage.bot.token,
    )

    async def look():
        transport = httpx.ASGITransport(monitor_app(stage.app, config))
        async with httpx.AsyncClient(transport=transport) as client:
            metrics = await client.get("http://monitor/metrics")
        finding = stage.do(partial(_examine_channel, "telegram", "Telegram"))[0]
        return (
            "thidua_channels_unheard 1" in metrics.text,
            not finding.good,
            "08:30" in finding.mend,
        )

    line.fault = "hangs"
    await run_for(stage, 2 * MINUTE)
    assert await look() == (True, True, True)
    async with served(stage, tmp_path, telegram_token=stage.bot.token) as url:
        admin = await Clerk(stage, url).sign_in()
        assert "Telegram: mất kết nối từ 08:30" in admin.words

    await line.mend()
    assert await look() == (False, False, False)


@pytest.mark.parametrize("form", [VotingForm.OPEN, VotingForm.SECRET])
async def test_a_restored_vote_takes_no_ballot_and_the_head_repeats_it(stage, tmp_path, form):
    head = (await ZaloLine(stage).connect("Cục Thuế")).member
    vote = Vote(stage, form=form)
    make_backup(stage, tmp_path)
    await run_for(stage, 5 * MINUTE)
    await restore(stage, tmp_path)
    assert count(head.received, "sau 08:30 ngày 09/11") == 1
    with pytest.raises(VoteRestored):
        vote.sitting.cast(vote.id, MEMBER, "yes")
    with pytest.raises(VoteRestored):
        vote.sitting.close_early(vote.id)

    await head.choose("biểu quyết lại")
    await notified(stage)
    await head.send("mở")

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID, MotionState.OPEN]
    assert "mục" in checked(stage)


def test_only_an_opened_vote_is_given_a_new_end(flat):
    sitting = SessionDriver(flat)
    motion_id = sitting.add()

    def choose_end(session):
        return choose_new_end(session, [session.get_one(Motion, motion_id)], flat.clock())

    with pytest.raises(ValueError, match="never opened"):
        flat.do(choose_end)

    sitting.open(minutes=15)
    assert flat.do(choose_end) == flat.clock() + 16 * MINUTE


# -- all of it, by chance -------------------------------------------------------------------------


async def lose_line(vote, line, rng, fault):
    """Kill the line across one or two ends; say whether the member was shut out of the last."""
    ends = rng.randint(1, 2)
    for _ in range(ends):
        before_end = rng.randint(5, 100) * SECOND
        await vote.run_until(before_end)
        line.fault = fault
        await run_for(vote.stage, before_end + rng.choice([10, 150, 2000]) * SECOND)
        await line.mend()
    return ends == 2


async def keep_office_hours(vote):
    """Sleep through the end, and then run 07:30 to 11:30 and 13:30 to 17:00 for some days."""
    stage = vote.stage
    await switch_off(stage, find_time_until_morning(stage))
    for _ in range(5):
        if not vote.is_open:
            return
        for runs, sleeps in ((4, 2), (3.5, 14.5)):
            until = stage.clock() + runs * HOUR
            await notified(stage)
            await run_for(stage, until - stage.clock())
            await switch_off(stage, sleeps * HOUR)


def find_time_until_morning(stage):
    tomorrow = convert_to_local(stage.clock()) + timedelta(days=1)
    return tomorrow.replace(hour=7, minute=30, second=0) - stage.clock()


async def restore_after_count(vote, line, folder):
    make_backup(vote.stage, folder)
    await line.agree()
    await vote.run_until(-SECOND)
    await notified(vote.stage)
    await restore(vote.stage, folder)
    await run_for(vote.stage, 24 * HOUR)
    assert vote.is_open
    await (await vote.stage.head()).tap("Hủy biểu quyết")


@pytest.mark.parametrize("seed", range(int(os.environ.get("GAP_SEEDS", "1"))))
async def test_every_vote_ends_once_and_names_who_was_shut_out(stage, line, tmp_path, seed):
    rng = Random(seed)  # noqa: S311 - seeded
    troubles = rng.sample([*FAULTS, "lunch", "restore"], 5)
    for trouble in troubles:
        extensions = kinds(stage).count("extended")
        vote = Vote(stage, minutes=11 * 60 if trouble == "lunch" else rng.randint(5, 30))
        await notified(stage)
        is_shut_out = trouble == "lunch"
        if trouble == "lunch":
            await keep_office_hours(vote)
        elif trouble == "restore":
            await restore_after_count(vote, line, tmp_path)
        else:
            is_shut_out = await lose_line(vote, line, rng, trouble)
        await notified(stage)
        await run_for(stage, find_time_until_morning(stage) + timedelta(days=4))
        await notified(stage)

        told = [text for text in line.texts if vote.row.title in text]
        verdicts = {verdict for text in told for verdict in re.findall(r"hông qua: (\d)/8", text)}
        assert not vote.is_open, trouble
        assert verdicts == {"8" if trouble == "restore" else "7"}, trouble
        assert bool(count(told, UNHEARD + MEMBER)) is is_shut_out, trouble
        assert (
            kinds(stage).count("extended") - extensions
            == count(told, EXTENDED)
            == (trouble != "restore")
        )

    assert len(stage.rows(Motion)) == 5
    assert "mục" in checked(stage)
