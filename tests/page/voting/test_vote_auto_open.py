"""A vote comes up in a hall: in the poll's answer, and by letter where that does not show it."""

import asyncio
import contextlib
import re

from bot.page import endpoints, vote_auto_open
from bot.sending.outbox_sender import RateLimiter
from models.people.actions.signing_in import devices
from models.people.tables import Account, Device, Pin
from models.record.actions import append_entry
from models.shared.messaging_tables import Letter, LetterState
from models.voting.rules.motion import VotingForm
from tests.page.delegates import Delegate
from tests.page.tab import Tab
from tests.page.visitor import served
from tests.statements import record_statements
from tests.voting.assembly import Assembly


class Hall:
    """A running conference, and a tab at home for each leader, the head first."""

    def __init__(self, stage, room, url):
        self.stage, self.room, self.url = stage, room, url

    async def open_tab(self, token):
        browser = Delegate(self.url, token)
        self.stage.wires.append(browser.wire)
        return await Tab(browser).open("home.show")

    def open_vote(self, form=VotingForm.SECRET):
        motion_id = self.room.add(form=form)
        self.room.open()
        return motion_id

    async def start_polls(self, tabs):
        """Return a future of the tabs' next answers, once the server holds all their polls."""
        polls = asyncio.gather(*(tab.wait_for_news(follow="screen") for tab in tabs))
        while len(self.stage.page.changes._waiters) < len(tabs):  # noqa: ASYNC110
            await asyncio.sleep(0.01)
        return polls

    def get_letter_state(self, place):
        person_id = self.room.voter(self.room.names[place])[0].id
        return self.stage.rows(Letter, kind="ballot-open", person_id=person_id)[0].state


@contextlib.asynccontextmanager
async def meeting_in(stage, size=3):
    room = Assembly(stage, size)
    async with served(stage) as url:
        hall = Hall(stage, room, url)
        hall.tabs = [await hall.open_tab(token) for token in room.tokens.values()]
        yield hall


async def test_thirty_phones_get_their_own_ballots_within_800_statements(either_stage, monkeypatch):
    stage = either_stage
    async with meeting_in(stage, 30) as hall:
        head, *members = hall.tabs
        await head.say("/bieuquyet Nội dung")
        await head.tap("Việc khác")
        await stage.settle()
        for tab in members:
            await tab.press("home.show")  # unlike a link, this leaves a card to keep current
        polls = await hall.start_polls(members)
        with record_statements(stage.database.engine) as statements:
            await head.tap("Mở bỏ phiếu kín")
            await polls
            answers = [tab.answer for tab in members]
            monkeypatch.setattr(endpoints, "WAIT_SECONDS", 0.05)
            await asyncio.gather(*(tab.wait_for_news(follow="screen") for tab in members))
            await stage.later(seconds=6)

        assert len(statements) <= 800
        units = dict(map(reversed, hall.room.units()))
        motion_id = int(members[0].route.split(":")[1])
        for tab, answer, name in zip(members, answers, hall.room.names[1:], strict=True):
            assert answer.headers["X-Follow"] == f"/s/ballot.show:{motion_id}"
            assert answer.headers["Cache-Control"] == "no-store, no-transform"
            assert len(answer.content) % endpoints.BALLOT_BLOCK == 0
            assert tab.route == f"ballot.vote:{motion_id}:{units[name]}"
        assert len({tab.data("person") for tab in members}) == len(members)
        states = [letter.state for letter in stage.rows(Letter, kind="ballot-open")]
        assert (states.count(LetterState.DROPPED), states.count(LetterState.SENT)) == (29, 1)
        await members[-1].tap("Đồng ý")
        await members[-1].tap("Xác nhận")
        assert [x.unit_id for x in hall.room.envelopes(motion_id)] == [units[hall.room.names[-1]]]


async def test_a_browser_that_is_signed_out_while_it_waits_gets_no_ballot(either_stage):
    async with meeting_in(either_stage) as hall:
        _, gone, staying = hall.tabs
        polls = await hall.start_polls([gone, staying])
        token = hall.room.tokens[hall.room.names[1]]
        chat = either_stage.do(
            lambda s: devices.find_signed_in_account(s, token, either_stage.clock())
        )
        either_stage.do(lambda s: devices.sign_out(s, chat, token, others=False))
        hall.open_vote(VotingForm.OPEN)
        await polls

        assert (gone.answer.status_code, gone.answer.headers.get("X-Follow")) == (401, None)
        assert staying.route.startswith("ballot.vote:")


async def test_a_browser_that_owes_its_pin_gets_only_the_address(stage):
    async with meeting_in(stage) as hall:
        known, name = hall.tabs[1], hall.room.names[1]
        person_id, now = hall.room.voter(name)[0].id, stage.clock()
        chat = stage.rows(Device, token_hash=devices.hash_token(hall.room.tokens[name]))[0].user_id
        stage.do(lambda s: s.add(Pin(person_id=person_id, hashed="-", made_at=now)))
        stage.do(lambda s: devices.sign_in(s, chat, "new", now))
        new = await hall.open_tab("new")
        polls = await hall.start_polls([known, new])
        motion_id = hall.open_vote()
        await polls

        assert known.route.startswith("ballot.vote:")
        assert new.answer.status_code == 204
        assert new.answer.headers["X-Follow"] == f"/s/ballot.show:{motion_id}"
        assert "PIN" in (await new.open(f"ballot.show:{motion_id}")).answer.text


async def test_a_ballot_that_is_being_marked_stays_and_the_letter_comes(stage):
    async with meeting_in(stage) as hall:
        tab, first = hall.tabs[1], hall.open_vote()
        await tab.open(f"ballot.show:{first}")
        await tab.tap("Không đồng ý")
        await stage.later(seconds=6)
        await tab.wait_for_news(follow="screen")
        marked, polls = tab.card, await hall.start_polls([tab])
        hall.open_vote()
        await stage.later(seconds=6)
        await polls

        assert "X-Follow" not in tab.answer.headers
        assert (tab.card, tab.data("follow")) == (marked, "")
        assert "Nội dung 2" in tab.texts("letter")[-1]


async def test_after_a_bug_in_the_shared_reading_each_tab_is_led_by_itself(stage, monkeypatch):
    monkeypatch.setattr(vote_auto_open, "must_enter_pin", lambda *_: 1 / 0)
    monkeypatch.setattr(vote_auto_open, "log_error", lambda *_: None)
    async with meeting_in(stage) as hall:
        motion_id = hall.open_vote()
        tab = await hall.tabs[1].wait_for_news(follow="screen")

        assert tab.data("follow") == f"/s/ballot.show:{motion_id}"


async def test_only_a_report_of_the_ballot_spares_the_letter_also_across_a_restart(
    stage, monkeypatch
):
    async with meeting_in(stage, 4) as hall:
        _closed, shown, lost, linked = hall.tabs
        hall.open_vote()
        await asyncio.gather(*(x.wait_for_news(follow="screen") for x in (shown, lost, linked)))
        monkeypatch.setattr(endpoints, "WAIT_SECONDS", 0.05)
        await shown.wait_for_news(follow="screen")
        del linked.wire.headers["X-Fragment"]  # as a link on another site would ask
        await linked.wire.get("/moi", params={"seen": linked.data("seen")})
    await stage.restart()
    await stage.later(seconds=6)

    sent, dropped = LetterState.SENT, LetterState.DROPPED
    assert [hall.get_letter_state(place) for place in range(4)] == [sent, dropped, sent, sent]


async def test_a_letter_to_telegram_does_not_wait_for_the_page(stage):
    async with meeting_in(stage) as hall:
        person_id = hall.room.voter(hall.room.names[1])[0].id
        user_id = stage.world.add_person("Lê Văn")
        stage.do(lambda s: s.add(Account(channel="telegram", user_id=user_id, person_id=person_id)))
        hall.open_vote()

    due = [x.person_id for x in stage.rows(Letter, kind="ballot-open", not_before=stage.clock())]
    assert due == [person_id]


async def test_a_letter_that_names_a_changed_voter_is_not_spared(stage, monkeypatch):
    async with meeting_in(stage) as hall:
        change = {"unit": "c77-u2", "from": "2026-11-01", "how": "invitation"}
        cluster_id = hall.room.cluster_id
        hall.room.by(
            lambda s, me, now: append_entry(s, cluster_id, 2026, "voter-changed", change, now, me)
        )
        hall.open_vote()
        await hall.tabs[1].wait_for_news(follow="screen")
        monkeypatch.setattr(endpoints, "WAIT_SECONDS", 0.05)
        await hall.tabs[1].wait_for_news(follow="screen")
        await stage.settle()

        assert hall.get_letter_state(1) is LetterState.SENT


async def test_letters_to_pages_come_in_order_and_use_none_of_telegrams_limits(either_stage):
    stage, limiter = either_stage, RateLimiter(per_second=1, chat_seconds=3600)
    stage.app.letter_sender._limiter = limiter
    async with meeting_in(stage) as hall:
        for _ in range(3):
            hall.open_vote()
        await stage.later(seconds=6)
        letters = (await hall.tabs[1].open("home.show")).texts("letter")

    assert re.findall(r"Nội dung (\d)", " ".join(letters)) == ["1", "2", "3"]
    assert limiter.get_overall_ready_time(0.0) == 0.0


async def test_a_home_screen_that_is_read_just_after_the_opening_shows_the_vote(stage):
    async with meeting_in(stage) as hall:
        await stage.settle()
        tab = await hall.tabs[1].press("home.show")
        assert "ballot." not in tab.answer.text
        hall.open_vote()

        assert "ballot." in (await tab.open("home.show")).answer.text
