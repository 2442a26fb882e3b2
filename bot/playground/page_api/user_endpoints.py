"""The people's side over HTTP: what a person with the app would do and see."""

import base64
from typing import Any

from starlette.datastructures import UploadFile
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from bot.playground.bot_api.params import Json, Upload
from bot.playground.errors import ApiError, PlaygroundError
from bot.playground.page_api.json_responses import respond_with_json
from bot.playground.page_api.other_channels import (
    Window,
    describe_arrival,
    describe_window,
    set_sign_in_cookies,
)
from bot.playground.telegram import chat_views, user_actions
from bot.playground.telegram.chats import Chat, SimulatedUser
from bot.playground.telegram.state import World

LONGEST_WAIT = 60


async def read_json(request: Request) -> Json:
    """Read the body as a JSON object; an empty body is an empty object.

    Raises:
        PlaygroundError: 400 for anything else.
    """
    if not await request.body():
        return {}
    try:
        body = await request.json()
    except ValueError as error:
        raise PlaygroundError(400, "The body is not JSON.") from error
    if not isinstance(body, dict):
        raise PlaygroundError(400, "The body must be a JSON object.")
    return body


def parse_integer(value: Any, name: str) -> int:
    """Convert a value to an integer. Raises PlaygroundError (400)."""
    try:
        return int(value)
    except TypeError, ValueError:
        raise PlaygroundError(400, f"{name} must be a whole number.") from None


class PeopleSide:
    """The HTTP endpoints for acting as one person and seeing what they see."""

    def __init__(self, world: World) -> None:
        self.world = world
        person = "/playground/people/{id:int}"
        self.routes = [
            Route("/playground/people", self.list_people),
            Route("/playground/people", self.create_person, methods=["POST"]),
            Route(f"{person}/chats", self.list_chats),
            Route(f"{person}/messages", self.show_chat),
            Route(f"{person}/messages", self.say, methods=["POST"]),
            Route(f"{person}/presses", self.press, methods=["POST"]),
            Route(f"{person}/commands", self.list_commands),
            Route(f"{person}/page/{{path:path}}", self.open_page),
            Route(f"{person}/block", self.block, methods=["POST"]),
            Route(f"{person}/unblock", self.unblock, methods=["POST"]),
            Route(f"{person}/deactivate", self.deactivate, methods=["POST"]),
            Route("/playground/windows/{id:int}/arrivals", self.list_arrivals),
            Route("/playground/windows/{id:int}/arrivals", self.write, methods=["POST"]),
        ]

    async def list_people(self, _: Request) -> Response:
        """List all people, with or without Telegram."""
        page = {"page": self.world.page_address} if self.world.open_page else {}
        return respond_with_json(
            [
                *map(describe_window, self.world.windows.values()),
                *(
                    {
                        "id": person.id,
                        "first_name": person.first_name,
                        "username": person.username,
                        "language_code": person.language_code,
                        "note": person.note,
                        "blocked": person.blocked,
                        "deactivated": person.deactivated,
                        **page,
                    }
                    for person in self.world.people.values()
                ),
            ]
        )

    async def create_person(self, request: Request) -> Response:
        """Create a person."""
        body = await read_json(request)
        if not str(body.get("first_name") or "").strip():
            raise PlaygroundError(400, "A person needs a first_name.")
        person_id = self.world.add_person(
            str(body["first_name"]),
            body.get("username"),
            str(body.get("language_code") or "vi"),
            str(body.get("note") or ""),
        )
        return respond_with_json({"id": person_id}, 201)

    async def list_chats(self, request: Request) -> Response:
        """List the person's chats."""
        return respond_with_json(chat_views.list_chats(self.world, self._get_person(request)))

    async def show_chat(self, request: Request) -> Response:
        """Return a chat's changes since version `after`, waiting up to `wait` seconds."""
        query = request.query_params
        person = self._get_person(request)
        chat = self._get_chat(person, query.get("chat_id"))
        after = parse_integer(query.get("after") or 0, "after")
        wait = min(parse_integer(query.get("wait") or 0, "wait"), LONGEST_WAIT)
        if chat.version <= after and wait > 0:
            await chat.changed.wait(wait)
        chat.unread[person.id] = 0
        return respond_with_json(chat_views.describe_chat(self.world, person, chat, after))

    async def say(self, request: Request) -> Response:
        """Send a text, or a file from a multipart form."""
        person = self._get_person(request)
        if request.headers.get("content-type", "").startswith("multipart/"):
            return await self._send_file(request, person)
        body = await read_json(request)
        chat = self._get_chat(person, body.get("chat_id"))
        reply_to = body.get("reply_to")
        answered = None if reply_to is None else parse_integer(reply_to, "reply_to")
        post = user_actions.send_user_text(
            self.world, person, chat, str(body.get("text") or ""), answered
        )
        return respond_with_json({"message_id": post.id})

    async def _send_file(self, request: Request, person: SimulatedUser) -> Response:
        async with request.form() as form:
            file = form.get("file")
            kind = form.get("kind", "document")
            if not isinstance(file, UploadFile) or kind not in {"photo", "document"}:
                raise PlaygroundError(400, "A form needs a file and a kind, photo or document.")
            mime = file.content_type or "application/octet-stream"
            upload = Upload(file.filename or "", mime, await file.read())
            chat = self._get_chat(person, form.get("chat_id"))
            try:
                stored = self.world.files.keep(upload, str(kind))
            except ApiError as error:
                raise PlaygroundError(400, error.description) from error
            caption = str(form.get("caption") or "")
        post = user_actions.send_file(self.world, person, chat, stored, caption)
        return respond_with_json({"message_id": post.id})

    async def press(self, request: Request) -> Response:
        """Press a button."""
        person = self._get_person(request)
        body = await read_json(request)
        chat = self._get_chat(person, body.get("chat_id"))
        wanted = body["button"] if "button" in body else {"data": body.get("data")}
        message_id = parse_integer(body.get("message_id"), "message_id")
        return respond_with_json(
            user_actions.press_button(self.world, person, chat, message_id, wanted)
        )

    async def list_commands(self, request: Request) -> Response:
        """List the commands that the app offers after "/" in a chat."""
        person = self._get_person(request)
        chat = self._get_chat(person, request.query_params.get("chat_id"))
        private = chat.type == "private"
        profile = self.world.profile
        return respond_with_json(profile.list_commands(chat.id, private, person.language_code))

    async def open_page(self, request: Request) -> Response:
        """Follow a link in a person's chat: sign the browser in to their page, and go there."""
        person = self._get_person(request)
        query = request.url.query
        if self.world.open_page is None:
            raise PlaygroundError(404, "This bot's page is not known here.")
        window = await self.world.open_page(person.id)
        # A cookie is sent only to the host that set it, which may be called localhost.
        site = f"http://{request.url.hostname}:{window.port}" if window else self.world.page_address
        address = f"{site}/{request.path_params['path']}{'?' if query else ''}{query}"
        response = RedirectResponse(address, 303)
        set_sign_in_cookies(response, {person.id: window} if window else {})
        return response

    async def block(self, request: Request) -> Response:
        """Block the bot."""
        user_actions.set_blocked(self.world, self._get_person(request), blocked=True)
        return respond_with_json({"ok": True})

    async def unblock(self, request: Request) -> Response:
        """Unblock the bot."""
        user_actions.set_blocked(self.world, self._get_person(request), blocked=False)
        return respond_with_json({"ok": True})

    async def deactivate(self, request: Request) -> Response:
        """Delete the account."""
        user_actions.deactivate_account(self.world, self._get_person(request))
        return respond_with_json({"ok": True})

    async def list_arrivals(self, request: Request) -> Response:
        """List the mail or Zalo messages of a person without Telegram, oldest first."""
        return respond_with_json(
            [describe_arrival(arrival) for arrival in self._get_window(request).arrived()]
        )

    async def write(self, request: Request) -> Response:
        """Send a Zalo message as a person without Telegram. A `photo` comes in base64."""
        body = await read_json(request)
        write = self._get_window(request).write
        text = str(body.get("text") or "").strip()
        try:
            photo = base64.b64decode(str(body.get("photo") or ""), validate=True)
        except ValueError:
            raise PlaygroundError(400, "The photo cannot be read.") from None
        if write is None or not (text or photo):
            raise PlaygroundError(400, "Nothing can be written here.")
        write(text, photo)
        return respond_with_json({"ok": True})

    def _get_window(self, request: Request) -> Window:
        window = self.world.windows.get(request.path_params["id"])
        if window and request.query_params.get("chat") == "group":
            window = window.group
        if window is None:
            raise PlaygroundError(404, "There is nobody of this number.")
        return window

    def _get_person(self, request: Request) -> SimulatedUser:
        return self.world.get_person(request.path_params["id"])

    def _get_chat(self, person: SimulatedUser, chat_id: Any) -> Chat:
        wanted = None if chat_id in {None, ""} else parse_integer(chat_id, "chat_id")
        return self.world.get_chat(person, wanted)
