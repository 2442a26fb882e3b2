"""The requests of a signed-in tab: open a screen, send a form, wait for news."""

import asyncio
import re
from collections import Counter
from collections.abc import Awaitable, Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from sqlmodel import Session
from starlette.requests import Request
from starlette.responses import PlainTextResponse, RedirectResponse, Response

from bot.database import Database
from bot.network.browser_key import BrowserKey
from bot.page.channel import PageChannel
from bot.page.chat_history import LETTERS_SHOWN, Replies
from bot.page.errors import FRAGMENT, OUTCOME, SignedOutError, SlowTurnError
from bot.page.forms import Posted, open_form, read_form, to_updates
from bot.page.long_polling import WAIT_SECONDS
from bot.page.polling_tickets import Watch
from bot.page.read_only_requests import PageReader
from bot.page.rendering import chat_html
from bot.page.screens import Screens, TabDelivery, TabVersion, name_person
from bot.page.signing_in.language_choice import read_chosen_language
from bot.page.signing_in.sign_in import Door
from bot.page.signing_in.visitor_cookies import Visits, respond_with_html
from bot.page.vote_auto_open import TabFollower
from bot.sending.page_letters import mark_letters_seen
from bot.timing.clock import Clock
from bot.turns.browser_replies import find_reply, is_complete, is_served, list_replies
from handlers.routing_tables import on
from handlers.toolkit.route import is_ballot_route, url_of
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot_routes import is_ballot_paper
from models.shared.dates import get_local_date
from models.voting.queries.conferences.vote_auto_open import is_opening_topic

SERVED_WITHIN = 8.0
LOOK_AGAIN = 0.1
"""Seconds between checks for a turn that another process handles, or that has already ended."""
TICKET_SECONDS = 24 * 3600
"""A screen of an earlier day is drawn anew anyway."""
_LETTER_ID = re.compile(r"[0-9]{1,18}")
FOLLOW = "X-Follow"
BALLOT_BLOCK = 32 * 1024
"""A ballot paper is padded to a multiple of these bytes: encryption hides words, not lengths."""

Accept = Callable[[list[Mapping[str, Any]]], Awaitable[None]]


class Talk:
    """The endpoints of a tab. They keep nothing between requests."""

    def __init__(
        self, database: Database, page: PageChannel, accept: Accept, clock: Clock, door: Door
    ) -> None:
        self._database = database
        self._page = page
        self._accept = accept
        self._clock = clock
        self._visits = Visits(database, clock)
        self._reader = PageReader(database, page, clock)
        self._door = door
        self._follower = TabFollower(database, page, clock)

    async def show(self, request: Request) -> Response:
        """Answer with the screen at this address; `/s/` is that of the latest screen."""
        route = request.path_params.get("route", "")
        is_bare = "route" not in request.path_params
        work = Screens.open_start if is_bare else partial(Screens.open, route=route)

        def open_screen(session: Session) -> TabDelivery:
            self._visits.replace_inherited_token(session, request)
            turn = self._reader.make_turn(session, request)
            return work(self._make_screens(turn, BrowserKey(self._visits.read_token(request))))

        shown = await self._database.run(open_screen)
        asked = await self._door.asks_pin(request, {"to": route})
        response = asked or await self._respond(request, shown)
        self._visits.renew(request, response)
        return response

    async def post(self, request: Request) -> Response:
        """Take a button, a text, fields or files, and answer with what came of them."""
        chat = await self._database.run(partial(self._reader.identify, request=request))
        posted = await read_form(request)
        if posted.marks.get("person", "") not in ("", name_person(chat)):
            raise SignedOutError
        if asked := await self._door.asks_pin(request, posted.marks):
            return asked
        # Without a script, only her next act tells that she saw the letters; a ballot hides them.
        if FRAGMENT not in request.headers and not is_ballot_paper(posted.seen):
            await self._database.run(partial(mark_letters_seen, chat=chat, now=self._clock()))
        if "to" in posted.marks:
            return await self.submit(request, chat, Posted(posted.marks))
        return await self._refuse_input(request, posted) or await self.submit(request, chat, posted)

    async def note_seen_letters(self, request: Request) -> Response:
        """Take a script's report of the letters that have been on screen."""
        async with open_form(request, max_fields=LETTERS_SHOWN) as form:
            sent = [str(value) for value in form.getlist("letter")]
        message_ids = [int(value) for value in sent if _LETTER_ID.fullmatch(value)]

        def mark(session: Session) -> None:
            chat = self._reader.identify(session, request)
            mark_letters_seen(session, chat, self._clock(), message_ids)

        await self._database.run(mark)
        return Response(status_code=204)

    async def _refuse_input(self, request: Request, posted: Posted) -> Response | None:
        """Answer input that must not reach the inbox: none, too much, or any on a secret ballot."""
        seen = posted.seen
        excess = posted.find_excess()
        may_be_ballot = not posted.text.startswith("/") and (not seen or is_ballot_route(seen))
        secret = may_be_ballot and await self._read(request, lambda x: x.is_secret_ballot(seen))
        if not secret and not excess and (posted.text or posted.filled or posted.files):
            return None
        shown = await self._read(request, lambda screens: screens.resume(seen))
        view = replace(shown.view, loud=True)
        t = shown.t
        if secret:
            view = replace(view, toast=t("On a secret ballot, use the buttons.").striptags())
        elif excess:
            toast = excess.describe(t).striptags()
            view = replace(view, toast=toast, typed=posted.text, filled=posted.filled)
        response = await self._respond(request, replace(shown, view=view))
        response.headers[OUTCOME] = "refused"
        return response

    async def submit(self, request: Request, chat: int, posted: Posted) -> Response:
        """Pass a form through the inbox, and answer with the screen that it leads to."""
        key = BrowserKey(self._visits.read_token(request))
        ids = await self._pass_to_inbox(request, chat, posted)

        def read(turn: Turn) -> tuple[Replies, TabDelivery | str]:
            replies = _list_replies_from(turn, ids)
            screens = self._make_screens(turn, key)
            route = replies[0].route if replies else screens.latest_route
            joins = on.accepts_invitation(posted.marks.get("to", ""))
            if joins and turn.person and (wanted := self._visits.get_postponed(request)):
                route = screens.resume(wanted).view.route
            return replies, screens.resume(route, replies) if FRAGMENT in request.headers else route

        # The browser is identified again, since the turn may have given it to another person.
        replies, result = await self._reader.run(request, read)
        if isinstance(result, TabDelivery):
            response = await self._respond(request, result)
        else:
            response = RedirectResponse(f"{url_of(result)}#card", 303)
        refused = any(reply.refused for reply in replies if reply.update_id in ids)
        response.headers[OUTCOME] = "refused" if refused else "saved"
        return response

    async def send_text(self, request: Request, route: str, text: str) -> str:
        """Send a text as from the message box of a screen, and return the reply's address."""
        chat = await self._database.run(partial(self._reader.identify, request=request))
        shown = await self._read(request, partial(Screens.open, route=route))
        ids = await self._pass_to_inbox(request, chat, Posted(shown.view.hidden, text.strip()))
        replies = await self._reader.run(request, partial(_list_replies_from, ids=ids), chat)
        return url_of(replies[0].route if replies else route)

    async def _pass_to_inbox(self, request: Request, chat: int, posted: Posted) -> list[int]:
        """Have a form's updates handled, and return their ids."""
        key = BrowserKey(self._visits.read_token(request))
        browser = {"device": self._visits.identify_device(request), "reply_key": key.public}
        put = partial(self._page.came.put, now=self._clock())
        file_keys = [await asyncio.to_thread(put, content) for _, content in posted.files]
        updates = to_updates(posted, chat, browser, file_keys, read_chosen_language(request))
        await self.take(updates)
        return [update["update_id"] for update in updates]

    async def take(self, updates: list[Mapping[str, Any]]) -> None:
        """Write updates to the inbox, and wait a while for the last one's turn and files."""
        last = updates[-1]["update_id"]
        finished = self._page.expect(last)
        await self._accept(updates)
        for _ in range(round(SERVED_WITHIN / LOOK_AGAIN)):
            with suppress(TimeoutError):
                async with asyncio.timeout(LOOK_AGAIN):
                    await finished.wait()
                return
            if await self._database.run(partial(is_complete, update_id=last)):
                return

    async def serve_news(self, request: Request) -> Response:
        """Answer as soon as the tab would show something else, or after a while with nothing."""
        ticket, seen = _read_seen(request)
        now = asyncio.get_running_loop().time
        until = now() + WAIT_SECONDS
        shown: TabDelivery | str | None
        if seen is None:
            shown = await self._read(request, lambda screens: screens.resume(""))
        elif seen.day != get_local_date(self._clock()).toordinal():
            shown = await self._read(request, partial(Screens.refresh, seen=seen))
        else:
            shown = await self._wait_for_change(request, seen, ticket, lambda: until - now())
        if shown is None:
            displaced = now() < until - 1
            return Response(status_code=204, headers={"Retry-After": "3"} if displaced else {})
        if isinstance(shown, str):
            return Response(status_code=204, headers={FOLLOW: shown})
        if FRAGMENT not in request.headers:
            return PlainTextResponse("new")
        return await self._respond(request, shown)

    async def _wait_for_change(
        self, request: Request, seen: TabVersion, ticket: str, seconds_left: Callable[[], float]
    ) -> TabDelivery | str | None:
        """Return the changed screen; or a new vote or its address, if the tab will go there."""
        topics = await self._find_topics(request, seen, ticket)
        while (counts := await self._wait(request, topics, seen, seconds_left())) is not None:
            openings = sum(counts[topic] for topic in topics if is_opening_topic(topic))
            follows = request.query_params.get("follow") == "screen" and openings != seen.openings
            # A whole hall waits at once: drawing the screens that they leave would delay them all.
            if follows and (vote := await self._follower.find_new_vote(request, seen)):
                return vote
            shown = await self._read(request, partial(Screens.refresh, seen=seen))
            if shown.view.follow or not shown.version.looks_like(seen):
                return shown
            seen = shown.version
            topics = shown.topics
        return None

    async def _wait(
        self, request: Request, topics: Collection[str], seen: TabVersion, seconds: float
    ) -> Counter[str] | None:
        changes = self._page.changes
        token = self._visits.read_token(request)
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                return await changes.wait_for_counts(topics, seen.changes, request, token)
        return None

    async def _find_topics(
        self, request: Request, seen: TabVersion, ticket: str
    ) -> Collection[str]:
        """Return what a tab follows. Mostly its ticket says so, and nothing is read."""
        watch = self._page.tickets.redeem(ticket, self._name_subject(request, seen))
        if watch and not is_ballot_route(seen.route):
            return watch.topics

        def read(session: Session) -> Collection[str]:
            chat = self._reader.identify(session, request)
            self._follower.note_shown_ballot(session, request, chat, seen.route)
            if watch:
                return watch.topics
            turn = self._reader.make_turn(session, request, chat)
            key = BrowserKey(self._visits.read_token(request))
            return self._make_screens(turn, key).list_topics(seen.route)

        return await self._database.run(read)

    def _name_subject(self, request: Request, version: TabVersion) -> tuple[str, ...]:
        return self._visits.read_token(request), str(version)

    async def _read[T](self, request: Request, work: Callable[[Screens], T]) -> T:
        key = BrowserKey(self._visits.read_token(request))
        return await self._reader.run(request, lambda turn: work(self._make_screens(turn, key)))

    def _make_screens(self, turn: Turn, key: BrowserKey) -> Screens:
        return Screens(turn, key, self._page.dispatcher.reading)

    async def _respond(self, request: Request, shown: TabDelivery) -> Response:
        watch = Watch(shown.topics, shown.version.changes, TICKET_SECONDS)
        ticket = self._page.tickets.issue(watch, self._name_subject(request, shown.version))
        view = replace(
            shown.view,
            version=f"{ticket}~{shown.version}",
            offers_pin=shown.view.offers_pin and await self._door.offers_pin(request),
            warns_of_zalo=await self._door.warns(request, shown.view.route),
            unencrypted=self._visits.is_unencrypted(request),
        )
        in_place = FRAGMENT in request.headers
        render = partial(chat_html.render_tab, t=shown.t, fragment=in_place)
        page = render(view)
        if view.has_encrypted_choice:
            # A ballot that has just come up holds no choice, so its length need not match another.
            is_unmarked = shown.followed and not view.hidden["state"]
            page = _pad(page, "" if is_unmarked else render(replace(view, screen=shown.public)))
        response = respond_with_html(page)
        if view.has_encrypted_choice or view.secrets:
            # nginx ignores `no-transform`, but leaves alone whatever names an encoding.
            response.headers["Content-Encoding"] = "identity"
            response.headers["Cache-Control"] = "no-store, no-transform"
        if shown.followed:
            response.headers[FOLLOW] = shown.followed
        if in_place:
            response.headers[FRAGMENT] = "1"
        return response


def _read_seen(request: Request) -> tuple[str, TabVersion | None]:
    """Return the ticket and the version of what the tab shows."""
    ticket, _, version = request.query_params.get("seen", "").partition("~")
    return ticket, TabVersion.parse(version)


def _pad(page: str, blank: str) -> str:
    """Pad what a ballot paper adds to the blank page, so that no letter moves a block's edge."""
    paper = len(page.encode()) - len(blank.encode())
    return page + " " * ((max(paper, 0) // BALLOT_BLOCK + 1) * BALLOT_BLOCK - paper)


def _list_replies_from(turn: Turn, ids: list[int]) -> Replies:
    """Return the replies to these updates and those before, newest first. Raises SlowTurnError."""
    recent = list_replies(turn.session, turn.chat_id, turn.device)
    if recent and recent[0].update_id == ids[-1]:
        return recent
    if not is_served(turn.session, ids[-1]):
        raise SlowTurnError
    return [reply for update_id in reversed(ids) if (reply := find_reply(turn.session, update_id))]
