"""The endpoints for signing in to the page: codes, PINs, and the list of devices."""

import asyncio
import re
import secrets
from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from http import HTTPStatus
from random import SystemRandom
from typing import Any, NoReturn

from markupsafe import Markup
from sqlmodel import Session
from starlette.background import BackgroundTask
from starlette.datastructures import URL
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from bot.database import Database
from bot.page.chat_history import count_new_letters
from bot.page.forms import open_form
from bot.page.signing_in import sign_in_view as drawing
from bot.page.signing_in.destination import Arrival, restrict_to_local_path
from bot.page.signing_in.language_choice import read_chosen_language, remember_language
from bot.page.signing_in.rate_limit import WrongTries
from bot.page.signing_in.visitor_cookies import (
    Visits,
    describe_browser,
    get_client_address,
    is_in_zalo,
    respond_with_html,
)
from bot.timing.clock import Clock
from handlers.home.home import JOINED
from handlers.routing_tables import on
from handlers.toolkit.i18n import Translator, choose_translator
from handlers.toolkit.route import get_route_name, unpack, url_of
from models.people import access
from models.people.actions import preferences
from models.people.actions.channels import notification_addresses, zalo_consent
from models.people.actions.signing_in import devices, invitation_codes, logins, pins
from models.people.queries.login_owners import list_stranded_seats
from models.people.queries.logins import (
    SHOWN,
    find_invitation_state,
    find_link_offer,
    is_own_invitation,
    list_browsers,
    list_telegram_accounts,
)
from models.people.queries.zalo_consent import ZALO_KINDS, list_links
from models.people.refusals import WrongPin
from models.people.rules.pin import hash_pin, parse_new_pin, read_pin, verify_pin
from models.people.tables import AddressKind
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.refusals import Refusal, UnknownButton
from models.voting.queries.motion import find_secret_opening

Say = Callable[[int, str, str], Awaitable[None]]
"""Submits a text to a page's chat, as if typed by a visitor who has chosen a language or none."""
Press = Callable[[Request, int, Mapping[str, str]], Awaitable[Response]]
PAPERS = re.compile(r"ballot\.(?:show|vote|pick|toggle|rank|page|sure|cast)")
"""The routes that lead to a ballot paper or act on it. Their first argument is the motion."""
PASTED = 2000
"""The characters read of a field: many people paste the whole message that held their code."""
_ID = re.compile(r"[0-9]{1,9}")
CARRIED = ("to", "message", "seen", "form", "asks", "state", "drawn")
"""The fields of a press, which are carried along while the PIN is asked for."""


class Door:
    """The endpoints that sign people in, check their PIN, and manage their devices."""

    def __init__(
        self,
        database: Database,
        clock: Clock,
        sleep: Callable[[float], Awaitable[None]],
        say: Say,
        press: Press,
        *,
        mails: bool,
        has_zalo: bool,
    ) -> None:
        self._database = database
        self._clock = clock
        self._say = say
        self._press = press
        self._visits = Visits(database, clock)
        self._mails = mails
        self._has_zalo = has_zalo
        self._rng = SystemRandom()
        self._tries = WrongTries(database, clock, sleep)

    def list_routes(self) -> list[Route]:
        """Return the routes; that for lost access only if codes can be sent by mail."""
        return [
            Route("/vao", self.show_code_form),
            Route("/vao", self.enter, methods=["POST"]),
            Route("/vao/xong", self.check_cookie),
            *([Route("/mat", self.mail_sign_in_code, methods=["POST"])] if self._mails else []),
            Route("/may", self.show_devices),
            Route("/may", self.change_devices, methods=["POST"]),
            Route("/pin", self.pin),
            Route("/pin", self.change_pin, methods=["POST"]),
        ]

    # -- a code -------------------------------------------------------------------------------

    async def show_code_form(
        self, request: Request, typed: str = "", status: int = 200
    ) -> Response:
        """Show the form that asks for a code. It changes nothing, whoever opens it."""
        signed_in = await self._visits.find_chat(request) is not None
        page = drawing.render_code_form(
            self._visits.choose_translator(request),
            Arrival.read(request),
            mails=self._mails,
            signed_in=signed_in,
            wrong=status != HTTPStatus.OK,
            typed=typed,
            in_zalo=is_in_zalo(request),
            was_signed_out=not signed_in and bool(self._visits.read_token(request)),
            has_zalo=self._has_zalo,
        )
        response = respond_with_html(page, status)
        remember_language(request, response)
        return response

    def _admit(self, request: Request, token: str, arrival: Arrival) -> Response:
        """Set the sign-in cookie, and redirect to the step that checks whether it was kept."""
        url = URL(arrival.link("/vao/xong"))
        if self._visits.is_insecure(request):
            url = url.include_query_params(http=1)
        response = RedirectResponse(url, 303)
        self._visits.hand(request, response, token)
        remember_language(request, response)
        return response

    async def _store_language(self, request: Request, chat: int) -> None:
        """Give a returning person the language that they have chosen while signing in.

        A choice that is only in the cookie is older, and may be somebody else's.
        """
        language = Arrival.read(request).language

        def store(session: Session) -> None:
            if me := access.find_actor(session, chat, get_local_date(self._clock())):
                preferences.choose_language(session, me, language)

        if language:
            await self._database.run(store)

    async def check_cookie(self, request: Request) -> Response:
        """Redirect to the destination after signing in, or explain why the cookie is missing."""
        arrival = Arrival.read(request)
        if self._visits.read_token(request):
            return RedirectResponse(arrival.destination, 303)
        insecure = "http" in request.query_params
        return respond_with_html(
            drawing.render_missing_cookie_page(
                self._visits.choose_translator(request), arrival, insecure=insecure
            )
        )

    async def enter(self, request: Request) -> Response:
        """Sign in with a posted code: an invitation, or a code for another device."""
        async with open_form(request, max_fields=5) as form:
            sent = {name: str(value)[:PASTED] for name, value in form.items()}
        typed = sent.get("code", "")
        t = self._visits.choose_translator(request)
        known = await self._visits.find_chat(request)
        code = invitation_codes.extract_invitation_code(typed)
        if code and known is None and "new" not in sent:
            asked = await self._ask_for_former_pin(request, code, sent.get("pin", ""), t)
            if asked is not None:
                return asked
        token = secrets.token_urlsafe(32)
        kind = describe_browser(request)
        work = partial(self._open, typed=typed, token=token, known=known, kind=kind)
        admission = await self._database.run(work)
        if admission is None:
            waited = await self._tries.count_wrong_try(get_client_address(request))
            return await self.show_code_form(request, typed, 422 if waited else 429)
        number, opens, fresh = admission
        if not code and (fresh or not opens):
            await self._store_language(request, number)
        if opens:
            await self._say(number, opens, read_chosen_language(request))
        arrival = Arrival.read(request)
        if not fresh:
            onward = url_of("home.show") if code else arrival.destination
            return RedirectResponse("/s/" if opens else onward, 303)
        if not code:
            return self._admit(request, token, arrival)
        response = self._admit(request, token, Arrival(language=arrival.language))
        self._visits.postpone(request, response, arrival.destination)
        return response

    def _open(
        self, session: Session, typed: str, token: str, known: int | None, kind: str
    ) -> tuple[int, str, bool] | None:
        """Resolve a code, and sign the browser in if needed; None if the code is wrong.

        Returns the chat, the text to submit there first, and whether `token` is now in use. An
        invitation is not used up here, nor is a sign-in code in another person's browser: both are
        confirmed on the next card.
        """
        now = self._clock()
        code = invitation_codes.extract_invitation_code(typed)
        if not code:
            return self._open_by_sign_in_code(session, typed, token, known, kind)

        state = find_invitation_state(
            session, invitation_codes.hash_code(code), now, get_local_date(now)
        )
        if state is None or not state[1]:
            if known and is_own_invitation(session, invitation_codes.hash_code(code), known):
                return known, "", False
            return None
        if known is not None:
            return known, f"/start {code}", False
        number = devices.draw_account_number(self._rng)
        devices.sign_in(session, number, token, now, kind)
        return number, f"/start {code}", True

    def _open_by_sign_in_code(
        self, session: Session, typed: str, token: str, known: int | None, kind: str
    ) -> tuple[int, str, bool] | None:
        """Do what `_open` does, for a code from another device."""
        now = self._clock()
        offer = find_link_offer(session, invitation_codes.hash_code(typed), now)
        account = access.find_account(session, known) if known else None
        if offer and account and offer.person_id != account.person_id:
            return account.user_id, "/start " + "".join(filter(str.isalnum, typed)), False

        same = logins.redeem_sign_in_code(session, typed, now, self._rng)
        if same is None:
            return None
        if account:  # a second token would leave the first one listed, and notified
            return account.user_id, "", False
        devices.sign_in(session, same, token, now, kind)
        logins.notify_of_new_browser(session, same, token, now)
        return same, "" if session.get(Card, same) else "/start", True

    async def _ask_for_former_pin(
        self, request: Request, code: str, pin: str, t: Translator
    ) -> Response | None:
        """Ask for the PIN of a seat's former holder, or check it; None if nobody has had one."""
        now = self._clock()
        former = await self._database.run(
            partial(pins.list_former_holders_with_pin, code=code, now=now)
        )
        if not former:
            return None
        if not pin:
            return respond_with_html(
                drawing.render_returning_member_form(code, Arrival.read(request), t)
            )
        return await self._come_back(request, code, pin, t)

    async def _come_back(self, request: Request, code: str, pin: str, t: Translator) -> Response:
        """Sign in a returning person, who has a new invitation and their old PIN."""
        now = self._clock()
        try:
            digits = read_pin(pin)
            tried = await self._database.run(partial(pins.try_by_invitation, code=code, now=now))
            if not tried:  # the code has had all its tries, so no PIN was compared
                return await self.show_code_form(request, code, 422)
            person_id = await asyncio.to_thread(_find_pin_owner, digits, tried)
            if person_id is None:
                await self._refuse_pin(request, [person_id for person_id, _ in tried])
        except Refusal as refusal:
            return respond_with_html(
                drawing.render_returning_member_form(
                    code, Arrival.read(request), t, refusal.describe(t)
                ),
                422,
            )
        token = secrets.token_urlsafe(32)
        kind = describe_browser(request)

        def work(session: Session) -> int:
            number = pins.restore_seat_by_pin(session, code, person_id, now, self._rng)
            devices.sign_in(session, number, token, now, kind)
            pins.record_pin_entry(session, token, now)
            logins.notify_of_new_browser(session, number, token, now)
            return number

        try:
            number = await self._database.run(work)
        except Refusal:  # used meanwhile
            return await self.show_code_form(request, code, 422)
        await self._store_language(request, number)
        is_unused = await self._database.run(partial(_is_valid_invitation, code=code, now=now))
        opens = f"/start {code if is_unused else JOINED}"
        await self._say(number, opens, read_chosen_language(request))
        arrival = Arrival.read(request)
        if is_unused:  # the question about it is her latest screen
            arrival = Arrival("/s/", arrival.language)
        return self._admit(request, token, arrival)

    async def _refuse_pin(self, request: Request, people: Sequence[int]) -> NoReturn:
        await self._database.run(partial(pins.report_wrong_pin, people=people, now=self._clock()))
        await self._tries.count_wrong_try(get_client_address(request))
        raise WrongPin

    async def mail_sign_in_code(self, request: Request) -> Response:
        """Mail a sign-in code to a known address. The answer does not reveal if it is known."""
        async with open_form(request, max_fields=2) as form:
            typed = str(form.get("address", ""))[:254]
        await self._tries.count_wrong_try(f"mail {get_client_address(request)}")
        work = partial(notification_addresses.ask_way_back, typed=typed, now=self._clock())
        response = respond_with_html(
            drawing.render_code_sent(self._visits.choose_translator(request), Arrival.read(request))
        )
        # Done after the response, so that its timing does not reveal a known address.
        response.background = BackgroundTask(self._database.run, work)
        return response

    # -- a PIN --------------------------------------------------------------------------------

    async def asks_pin(self, request: Request, sent: Mapping[str, str]) -> Response | None:
        """Return the PIN prompt if this browser must pass it before the press; else None."""
        pressed = get_route_name(sent.get("to", ""))
        if not on.get_traits(pressed).signs_in and not PAPERS.fullmatch(pressed):
            return None
        token = self._visits.read_token(request)
        work = partial(must_enter_pin, token=token, to=sent.get("to", ""), now=self._clock())
        if not await self._database.run(work):
            return None
        return respond_with_html(
            drawing.render_pin_prompt(
                {name: sent[name] for name in CARRIED if name in sent},
                await self._choose_translator(request),
            )
        )

    async def warns(self, request: Request, route: str) -> bool:
        """Say whether a secret ballot is shown inside Zalo's app, which could read it."""
        if not is_in_zalo(request):
            return False
        return await self._database.run(partial(_find_secret_vote_start, to=route)) is not None

    async def offers_pin(self, request: Request) -> bool:
        """Say whether to offer a PIN: the person has a seat, and no PIN yet."""
        now = self._clock()
        token = self._visits.read_token(request)

        def work(session: Session) -> bool:
            who = devices.find_signed_in_account(session, token, now)
            me = access.find_actor(session, who, get_local_date(now)) if who else None
            return bool(me and me.everywhere) and pins.load_stored_pin(session, token) is None

        return await self._database.run(work)

    async def _choose_translator(self, request: Request) -> Translator:
        """Return the translator of the signed-in person, or else of a visitor."""
        who = await self._visits.find_chat(request)
        if who is None:
            return self._visits.choose_translator(request)
        work = partial(access.find_actor, user_id=who, today=get_local_date(self._clock()))
        person = await self._database.run(work)
        return (
            choose_translator(person=person) if person else self._visits.choose_translator(request)
        )

    async def pin(self, request: Request) -> Response:
        """Show the form to set, change or remove the PIN."""
        if await self._visits.find_chat(request) is None:
            return RedirectResponse("/", 303)
        return await self._show_pin_form(request)

    async def _show_pin_form(
        self, request: Request, error: Any = "", status: int = 200
    ) -> Response:
        token = self._visits.read_token(request)
        t = await self._choose_translator(request)
        if await self._database.run(partial(pins.needs_pin, token=token, now=self._clock())):
            return respond_with_html(drawing.render_pin_prompt({"next": "/pin"}, t, error), status)
        pin = await self._database.run(partial(pins.load_stored_pin, token=token))
        return respond_with_html(drawing.render_pin_form(t, error, has_one=pin is not None), status)

    async def change_pin(self, request: Request) -> Response:
        """Set or remove the PIN, or check one that was entered in a new browser."""
        async with open_form(request, max_fields=10) as form:
            sent = {name: str(value)[:200] for name, value in form.items()}
        token = self._visits.read_token(request)
        now = self._clock()
        if await self._visits.find_chat(request) is None:
            return RedirectResponse("/", 303)
        if sent.get("do") == "prove":
            return await self._prove(request, sent)
        if await self._database.run(partial(pins.needs_pin, token=token, now=self._clock())):
            return await self._show_pin_form(request)
        if sent.get("do") == "forget":
            await self._database.run(partial(pins.delete_pin, token=token, now=now))
            return RedirectResponse("/pin", 303)
        try:
            digits = parse_new_pin(sent.get("pin", ""))
        except Refusal as refusal:
            return await self._show_pin_form(
                request, refusal.describe(await self._choose_translator(request)), 422
            )
        rests = await asyncio.to_thread(hash_pin, digits, secrets.token_bytes(16))
        await self._database.run(partial(pins.store_pin, token=token, hashed=rests, now=now))
        return respond_with_html(drawing.render_pin_saved(await self._choose_translator(request)))

    async def _prove(self, request: Request, sent: Mapping[str, str]) -> Response:
        """Check the PIN entered in a new browser; if it is right, resume what was interrupted."""
        token = self._visits.read_token(request)
        t = await self._choose_translator(request)
        now = self._clock()
        onward = {name: sent[name] for name in (*CARRIED, "next") if name in sent}
        try:
            digits = read_pin(sent.get("pin", ""))
            rests = await self._database.run(partial(pins.try_in_browser, token=token, now=now))
            if rests is None:  # signed out after too many tries, or there is no PIN any more
                return RedirectResponse("/", 303)
            if not await asyncio.to_thread(verify_pin, digits, rests):
                pin = await self._database.run(partial(pins.load_stored_pin, token=token))
                await self._refuse_pin(request, [pin.person_id] if pin else [])
        except Refusal as refusal:
            return respond_with_html(drawing.render_pin_prompt(onward, t, refusal.describe(t)), 422)
        await self._database.run(partial(pins.record_pin_entry, token=token, now=now))
        who = await self._visits.find_chat(request)
        if onward.get("to") and who is not None:
            return await self._press(request, who, onward)
        following = onward.get("next", "")
        return RedirectResponse(restrict_to_local_path(following), 303)

    # -- devices ------------------------------------------------------------------------------

    async def show_devices(
        self, request: Request, code: str = "", error: Markup | str = ""
    ) -> Response:
        """Show the browsers and chats in which the person is signed in, and any new `code`."""
        who = await self._visits.find_chat(request)
        if who is None:
            return RedirectResponse("/", 303)
        browsers = await self._database.run(partial(list_browsers, user_id=who))
        chats = await self._database.run(partial(list_telegram_accounts, user_id=who))
        here = devices.hash_token(self._visits.read_token(request))[:SHOWN]
        # A code is made by a form, whose origin is the address as the browser knows it.
        place = request.headers.get("origin", "")
        links = await self._database.run(partial(list_links, number=who))
        shown = drawing.Devices(
            browsers=browsers,
            chats=chats,
            here=here,
            code=code,
            place=place,
            in_zalo=is_in_zalo(request),
            zalo=links,
            error=error,
        )
        new_letters = await self._database.run(partial(count_new_letters, chat_id=who, device=here))
        page = drawing.render_devices(shown, await self._choose_translator(request), new_letters)
        return respond_with_html(page, 422 if error else 200)

    async def change_devices(self, request: Request) -> Response:
        """Issue a code for another device, sign a browser or chat out, or set Zalo consent."""
        who = await self._visits.find_chat(request)
        token = self._visits.read_token(request)
        if who is None:
            return RedirectResponse("/", 303)
        async with open_form(request, max_fields=5) as form:
            what = str(form.get("do", ""))
        kind, _, which = what.partition(":")
        is_to_prove = partial(pins.needs_pin, token=token, now=self._clock())
        if kind in ("code", "talk") and await self._database.run(is_to_prove):
            return respond_with_html(
                drawing.render_pin_prompt({"next": "/may"}, await self._choose_translator(request))
            )
        if kind in ("talk", "quiet") and which in ZALO_KINDS:
            return await self._choose_zalo(request, who, AddressKind(which), agrees=kind == "talk")
        if what == "code":
            now = self._clock()
            work = partial(devices.create_sign_in_code, user_id=who, now=now, rng=self._rng)
            return await self.show_devices(request, await self._database.run(work))
        is_last = partial(_is_last_login, who=who, now=self._clock())
        if what == "this" and await self._database.run(is_last):
            return await self._confirm_last_sign_out(request)
        if what in ("others", "this", "last"):
            end = partial(devices.sign_out, user_id=who, token=token, others=what == "others")
            await self._database.run(end)
        if kind == "browser":
            await self._database.run(partial(devices.sign_out_browser, user_id=who, browser=which))
        if kind == "chat" and _ID.fullmatch(which):
            over = partial(logins.end_chat, user_id=who, account_id=int(which), now=self._clock())
            await self._database.run(over)
        return RedirectResponse("/" if what in ("this", "last") else "/may", 303)

    async def _confirm_last_sign_out(self, request: Request) -> Response:
        token = self._visits.read_token(request)
        pin = await self._database.run(partial(pins.load_stored_pin, token=token))
        t = await self._choose_translator(request)
        return respond_with_html(drawing.confirm_last_sign_out(t, has_pin=pin is not None))

    async def _choose_zalo(
        self, request: Request, who: int, kind: AddressKind, *, agrees: bool
    ) -> Response:
        """Give or withdraw the consent to work in Zalo."""

        def choose(session: Session) -> None:
            if account := access.find_account(session, who):
                change = zalo_consent.allow_chat if agrees else zalo_consent.end_chat
                change(session, account.person_id, kind, self._clock())

        try:
            await self._database.run(choose)
        except Refusal as refusal:
            return await self.show_devices(
                request, "", refusal.describe(await self._choose_translator(request))
            )
        return RedirectResponse("/may", 303)


def _find_pin_owner(pin: str, known: list[pins.Known]) -> int | None:
    return next((person_id for person_id, rests in known if verify_pin(pin, rests)), None)


def _is_valid_invitation(session: Session, code: str, now: datetime) -> bool:
    code_hash = invitation_codes.hash_code(code)
    state_and_validity = find_invitation_state(session, code_hash, now, get_local_date(now))
    return state_and_validity is not None and state_and_validity[1]


def _is_last_login(session: Session, who: int, now: datetime) -> bool:
    """Say whether the signed-in person has a seat, and no other way in."""
    me = access.find_actor(session, who, get_local_date(now))
    return me is not None and bool(list_stranded_seats(session, me, now))


def _find_secret_vote_start(session: Session, to: str) -> datetime | None:
    """Return when the secret vote whose ballot a route shows was opened; None for other routes."""
    try:
        name, args = unpack(to)
    except UnknownButton:
        return None
    if not PAPERS.fullmatch(name) or not args or not _ID.fullmatch(args[0]):
        return None
    return find_secret_opening(session, int(args[0]))


def must_enter_pin(session: Session, token: str, to: str, now: datetime) -> bool:
    """Say whether the PIN must be entered first: for a secret ballot, or a new sign-in code."""
    if on.get_traits(to).signs_in:
        return pins.needs_pin(session, token, now)
    since = _find_secret_vote_start(session, to)
    return since is not None and pins.needs_pin(session, token, now, since)
