"""The page over HTTP: who comes in, what they press, type and send, and what they then see."""

import asyncio
import hashlib
import re
import secrets
from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Any
from urllib.parse import quote, urlsplit

from sqlmodel import Session, col, select
from starlette.applications import Starlette
from starlette.datastructures import UploadFile
from starlette.requests import Request
from starlette.responses import PlainTextResponse, RedirectResponse, Response
from starlette.routing import Route
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bot.channel import LARGEST_FILE
from bot.clock import Clock
from bot.database import Database
from bot.page import drawing
from bot.page.assets import serve_asset
from bot.page.channel import CARD, Page, now_shown, version_of
from bot.page.door import Door
from bot.page.richtext import sanitize
from bot.page.view import Download, Letter, View
from bot.page.visits import Visits, html
from bot.sending.stored import unveiled
from handlers.i18n import Translator, translator
from models.people import access
from models.people.actions import devices
from models.shared.days import local_date
from models.shared.post import Card, Inbox, PageLetter
from models.shared.refusals import FileTooLarge, TextTooLong
from models.voting.keys import Keys

SERVED_WITHIN = 8.0
LOOK_AGAIN = 0.1
WRITTEN_AFTER = 0.02
"""Seconds from the showing of a card until that is written down."""
NEWS_SECONDS = 50.0
"""Proxies give up after a minute."""
LETTERS_SHOWN = 30
MAX_TEXT = 200_000
"""Characters of one message, or of all fields of one form. More is refused, never cut."""
MAX_FIELDS = 5_000
LARGEST_FORM = LARGEST_FILE + 2**16
_FORM = re.compile(r"([0-9]{13})-([0-9a-f]{16})")
POLICY = (
    "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; "
    "manifest-src 'self'; worker-src 'self'; form-action 'self'; frame-ancestors 'none'; "
    "base-uri 'none'"
)
HEADERS = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": POLICY,
    # Not `no-referrer`: a form's own Origin would become `null`.
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "X-Robots-Tag": "noindex",
}

Accept = Callable[[list[Mapping[str, Any]]], Awaitable[None]]


class Guarded:
    """Every answer with its headers; every form only from this very page.

    `frame`: the address of a page that may show this one inside itself; the demo's has one.
    """

    def __init__(self, app: ASGIApp, address: str, frame: str = "") -> None:
        self._app, self._address = app, urlsplit(address).netloc
        self._headers = dict(HEADERS)
        if frame:
            del self._headers["X-Frame-Options"]
            policy = POLICY.replace("frame-ancestors 'none'", f"frame-ancestors {frame}")
            self._headers["Content-Security-Policy"] = policy

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuse what another site's page has sent."""

        async def answer(message: Message) -> None:
            if message["type"] == "http.response.start":
                known = {name.lower() for name, _ in message["headers"]}
                message["headers"] += [
                    (name.lower().encode(), value.encode())
                    for name, value in self._headers.items()
                    if name.lower().encode() not in known
                ]
            await send(message)

        if scope["type"] == "http" and scope["method"] == "POST" and not self._is_ours(scope):
            await PlainTextResponse("from another page", 403)(scope, receive, answer)
            return
        await self._app(scope, receive, answer)

    def _is_ours(self, scope: Scope) -> bool:
        headers = {name: value.decode("latin-1") for name, value in scope["headers"]}
        origin = urlsplit(headers.get(b"origin", "")).netloc
        return bool(origin) and origin in {headers.get(b"host", ""), self._address}


class Site:
    """The routes of the page."""

    def __init__(
        self,
        database: Database,
        page: Page,
        accept: Accept,
        keys: Keys,
        clock: Clock,
        address: str = "",
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
        frame: str = "",
        *,
        mails: bool = False,
    ) -> None:
        self._database, self._page, self._accept, self._frame = database, page, accept, frame
        self._keys, self._clock, self._address = keys, clock, address
        self._visits = Visits(database, clock)
        self._door = Door(database, clock, sleep, self._said, self._pressed, mails=mails)

    def app(self) -> ASGIApp:
        """The whole, with its guard."""
        routes = [
            Route("/", self.show),
            *self._door.routes(),
            Route("/bam", self.press, methods=["POST"]),
            Route("/gui", self.say, methods=["POST"]),
            Route("/moi", self.news),
            Route("/f/{key}/{name}", self.file),
            Route("/look/{name}", serve_asset),
            Route("/look/{hash}/{name}", serve_asset),
            Route("/live", self.live),
        ]
        app = Starlette(routes=routes, exception_handlers={400: self._refuse_form})
        return Guarded(app, self._address, self._frame)

    async def _refuse_form(self, request: Request, _error: Exception) -> Response:
        """Answer a form that is malformed or beyond the parser's limits."""
        t = self._visits.words(request)
        words = t("Nothing was saved: this is too much to send at once. Send it in parts.")
        return html(drawing.plain_notice(words, t), 400)

    # -- what is shown ------------------------------------------------------------------------

    async def show(self, request: Request) -> Response:
        """The card, and the letters above it."""
        token, device = self._visits.token(request), self._visits.device(request)
        found = await self._database.run(partial(self._of, token=token, device=device))
        if found is None:
            return await self._door.entry(request)
        who, view, t = found
        aside = self._page.asides[who]
        said = " ".join(aside.toast.removesuffix("…").split())
        view = replace(
            view,
            files=[
                Download(
                    f"/f/{each.key}/{quote(each.name or 'anh.jpg', safe='')}",
                    each.name,
                    each.size,
                    each.photo,
                    each.caption,
                )
                for each in aside.files
            ],
            secrets=aside.secrets,
            toast="" if said in sanitize(view.screen["text"]).striptags() else aside.toast,
            loud=aside.loud,
            typed=aside.typed,
            filled=aside.filled,
            offers_pin=aside.offers_pin,
            warns_of_zalo=await self._door.warns(request, view.route),
        )
        page = drawing.talk(view, t)
        return html(page + " " * (-len(page.encode()) % 2**16 if view.veiled else 0))

    def _of(self, session: Session, token: str, device: str) -> tuple[int, View, Translator] | None:
        """Whose page it is, and what it shows: in one look."""
        who = devices.who_has(session, token, self._clock()) if token else None
        return None if who is None else (who, *self._view(session, who, device))

    def _view(self, session: Session, chat: int, device: str = "") -> tuple[View, Translator]:
        card = session.get(Card, chat) or Card(chat_id=chat, screen={"text": "…", "rows": []})
        found = session.exec(
            select(PageLetter)
            .where(PageLetter.chat_id == chat)
            .order_by(col(PageLetter.id).desc())
            .limit(LETTERS_SHOWN)
        ).all()
        person = access.actor(session, chat, local_date(self._clock()))
        chosen_here = card.kept.get("device", device) == device
        shown = unveiled(card.screen, self._keys) if chosen_here else card.screen
        letters = [
            Letter(each.id or 0, each.screen, each.made_at, each is found[0])
            for each in reversed(found)
        ]
        view = View(
            shown,
            card.route,
            {"form": self._new_form(), "message": "0", "seen": card.route},
            asks=card.asks or "",
            takes=bool(card.takes),
            veiled="veiled" in card.screen,
            letters=letters,
            version=version_of(card.wanted, letters[-1].id if letters else 0),
        )
        return view, translator(person.locale if person else "vi")

    async def news(self, request: Request) -> Response:
        """Answers when something is new, or after a while that nothing is."""
        token, seen = self._visits.token(request), request.query_params.get("seen", "")
        rung = self._page.rung
        who, shown = await self._database.run(partial(self._news, token=token))
        if who is None:
            return PlainTextResponse("", 401)
        if shown == seen and not await self._rings(who, seen, rung):
            return Response(status_code=204)
        return PlainTextResponse("new")

    def _news(self, session: Session, token: str) -> tuple[int | None, str]:
        who = devices.who_has(session, token, self._clock()) if token else None
        return who, now_shown(session, [who])[who] if who else ""

    async def _rings(self, who: int, seen: str, rung: int) -> bool:
        """Whether something new comes before one has to ask again."""
        with self._page.listening(who, seen) as bell:
            # Once more if a bell rang before we listened: nothing may slip by.
            missed = self._page.rung != rung
            if missed and (await self._database.run(partial(now_shown, chats=[who])))[who] != seen:
                return True
            try:
                async with asyncio.timeout(NEWS_SECONDS):
                    return await bell.wait()
            except TimeoutError:
                return False

    async def file(self, request: Request) -> Response:
        """A file by its key: downloads often leave the browser without its cookie."""
        content = await asyncio.to_thread(
            self._page.out.get, request.path_params["key"], self._clock()
        )
        if content is None:
            return PlainTextResponse("", 404)
        kinds = {b"\x89PNG": "image/png", b"\xff\xd8\xff\xe0": "image/jpeg"}
        kind = kinds.get(content[:4], "application/octet-stream")
        name = quote(request.path_params["name"], safe="")
        headers = {"Content-Disposition": f"attachment; filename*=UTF-8''{name}"}
        return Response(content, media_type=kind, headers=headers)

    async def live(self, _request: Request) -> Response:
        """For a supervisor."""
        return PlainTextResponse("live")

    # -- what is done -------------------------------------------------------------------------

    def _new_form(self) -> str:
        """A form's own number: sent twice, it is done once."""
        return f"{int(self._clock().timestamp() * 1000):013d}-{secrets.token_hex(8)}"

    async def press(self, request: Request) -> Response:
        """A button."""
        who = await self._visits.who(request)
        if who is None:
            return RedirectResponse("/", 303)
        async with request.form(max_files=0, max_fields=10) as form:
            sent = {name: str(value)[:200] for name, value in form.items()}
        if asked := await self._door.asks_pin(request, sent):
            return asked
        await self._pressed(who, sent | {"device": self._visits.device(request)})
        if sent.get("to", "").startswith("join.accept:") and await self._door.offers_pin(request):
            self._page.asides[who].offers_pin = True
            return RedirectResponse("/#offer", 303)
        return RedirectResponse("/#card", 303)

    async def _pressed(self, who: int, sent: Mapping[str, str]) -> None:
        number = sent.get("message", "0")
        query = {
            "id": secrets.token_hex(8),
            "data": sent.get("to", ""),
            "message": {"message_id": int(number) if number.isdecimal() else CARD},
            "seen": sent.get("seen", ""),
            "device": sent.get("device", ""),
        }
        self._page.asides[who].reset(sent.get("form", ""))
        raw, pressed = {"callback_query": query}, (number, sent.get("to", ""))
        await self._take(who, raw, sent.get("form", ""), *pressed)

    async def _said(self, who: int, text: str) -> None:
        """What somebody who comes in has to say first."""
        words = {"text": text, "message_id": 1}
        await self._take(who, {"message": words}, self._new_form(), text)

    async def say(self, request: Request) -> Response:
        """A text, a file, or a file with words to it."""
        who = await self._visits.who(request)
        if who is None:
            return RedirectResponse("/", 303)
        if int(request.headers.get("content-length") or LARGEST_FORM + 1) > LARGEST_FORM:
            t = self._visits.words(request)
            too_large = FileTooLarge(LARGEST_FILE >> 20).said(t)
            return html(drawing.plain_notice(too_large, t), 413)
        async with request.form(
            max_files=1, max_fields=MAX_FIELDS, max_part_size=10 * MAX_TEXT
        ) as form:
            filled = _filled(form.multi_items())
            text = _typed(form.get("text", ""))
            number, seen = str(form.get("form", "")), str(form.get("seen", ""))[:200]
            sent = form.get("file")
            content = await sent.read() if isinstance(sent, UploadFile) else b""
            name = (sent.filename or "") if isinstance(sent, UploadFile) else ""
        aside = self._page.asides[who]
        aside.reset(number, text, filled)
        if len(text) + sum(map(len, filled.values())) > MAX_TEXT:
            _, t = await self._database.run(partial(self._view, chat=who))
            aside.toast, aside.loud = TextTooLong(MAX_TEXT).said(t).striptags(), True
            return RedirectResponse("/#card", 303)
        said: dict[str, Any] = {"message_id": 1, "seen": seen}
        digest = hashlib.sha256(content).hexdigest()
        if content:
            key = await asyncio.to_thread(self._page.came.put, content, self._clock())
            size = len(content)
            said["document"] = {
                "file_id": key,
                "file_unique_id": digest,
                "file_name": name,
                "file_size": size,
            }
            said["caption"] = text
        elif filled:
            said["filled"] = filled
        elif text:
            said["text"] = text
        if content or text or filled:
            await self._take(
                who, {"message": said}, number, text, digest, *map(str, filled.items())
            )
            view, _ = await self._database.run(partial(self._view, chat=who))
            if view.veiled or not view.screen["text"].startswith("⚠️"):
                aside.typed, aside.filled = "", {}  # it may name a choice, or it was understood
        return RedirectResponse("/#card", 303)

    async def _take(self, who: int, raw: dict[str, Any], form: str, *content: str) -> None:
        """Write it down as any update, and see it served."""
        person = {"id": who, "first_name": "", "is_bot": False, "language_code": "vi"}
        body = next(iter(raw.values()))
        body["from"] = person
        body.get("message", body)["chat"] = {"id": who, "type": "private"}
        update_id = _number_of(form or self._new_form(), self._clock(), who, *content)
        update_id = await self._database.run(partial(_free, number=update_id, lane=who))
        with self._page.listening(who) as bell:
            await self._accept([{"update_id": update_id, **raw}])
            await self._served(update_id, who, bell)

    async def _served(self, update_id: int, who: int, bell: asyncio.Event) -> None:
        """Wait until the person can see what came of it; not for ever."""
        loop = asyncio.get_running_loop()
        until = loop.time() + SERVED_WITHIN
        while loop.time() < until:
            with suppress(TimeoutError):  # nothing rings for what was done already
                async with asyncio.timeout(LOOK_AGAIN):
                    await bell.wait()
            bell.clear()
            await asyncio.sleep(WRITTEN_AFTER)
            if await self._database.run(partial(_is_served, update_id=update_id, chat=who)):
                return


def _typed(value: object) -> str:
    return str(value).replace("\r\n", "\n").strip()


def _filled(sent: Iterable[tuple[str, object]]) -> dict[str, str]:
    """A form's fields by their keys; an offer that was pressed comes after what stands there."""
    found: dict[str, str] = {}
    for name, value in sent:
        key = name.removeprefix("line.")
        if key != name:
            found[key] = _typed(value) or found.get(key, "")
    return found


def _number_of(form: str, now: datetime, *content: object) -> int:
    """An update's number: in the order of the forms' drawing, and the same for the same content."""
    found = _FORM.fullmatch(form)
    drawn = min(int(found[1]), int(now.timestamp() * 1000)) if found else 0
    if not drawn:
        drawn = int(now.astimezone(UTC).timestamp() * 1000)
    digest = hashlib.sha256("\n".join([form, *map(str, content)]).encode()).digest()
    return drawn << 20 | int.from_bytes(digest[:4]) >> 12


def _free(session: Session, number: int, lane: int) -> int:
    """The number, or the next that no other person's update has."""
    while (row := session.get(Inbox, number)) is not None and row.lane != lane:
        number += 1
    return number


def _is_served(session: Session, update_id: int, chat: int) -> bool:
    """Whether the turn is done and its card is out, files before it included."""
    row = session.get(Inbox, update_id)
    card = session.get(Card, chat)
    done = row is None or row.done_at is not None
    return done and (card is None or card.dead or card.shown >= card.wanted)
