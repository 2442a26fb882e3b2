"""The playground's HTTP controls: groups, the clock, injected faults, the call log and files."""

import re
from datetime import datetime, timedelta
from typing import Any

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.playground.errors import ConnectionCutError, PlaygroundError
from bot.playground.page_api.json_responses import respond_with_json
from bot.playground.page_api.user_endpoints import parse_integer, read_json
from bot.playground.telegram import user_actions
from bot.playground.telegram.chats import Chat
from bot.playground.telegram.files import detect_picture_type
from bot.playground.telegram.state import World
from bot.timing.clock import MovableClock

_DURATION = re.compile(
    r"(?P<sign>[+-]?)P(?=.)(?:(?P<weeks>\d+)W)?(?:(?P<days>\d+)D)?"
    r"(?:T(?=.)(?:(?P<hours>\d+)H)?(?:(?P<minutes>\d+)M)?(?:(?P<seconds>\d+(?:\.\d+)?)S)?)?"
)


def parse_duration(text: str) -> timedelta:
    """Parse an ISO 8601 duration of weeks down to seconds, with an optional sign before P.

    Raises:
        PlaygroundError: 400 for anything else, months and years included.
    """
    match = _DURATION.fullmatch(text)
    if match is None:
        raise PlaygroundError(400, f"{text!r} is not a duration like P7D or PT2H.")
    parts = match.groupdict()
    sign = -1 if parts.pop("sign") == "-" else 1
    return sign * timedelta(**{unit: float(value) for unit, value in parts.items() if value})


class StageEndpoints:
    """The HTTP endpoints of the people's side that do not act as one person."""

    def __init__(self, world: World) -> None:
        self.world = world
        group = "/playground/groups/{id:negative}"
        self.routes = [
            Route("/playground/groups", self.create_group, methods=["POST"]),
            Route(f"{group}/migrate", self.migrate, methods=["POST"]),
            Route(f"{group}/members/{{user}}", self.set_member, methods=["PUT"]),
            Route("/playground/clock", self.show_clock),
            Route("/playground/clock", self.set_clock, methods=["PUT"]),
            Route("/playground/faults", self.inject_fault, methods=["POST"]),
            Route("/playground/faults", self.mend, methods=["DELETE"]),
            Route("/playground/calls", self.calls),
            Route("/playground/files/{id}", self.serve_file),
        ]

    async def create_group(self, request: Request) -> Response:
        """Create a group with the bot in it."""
        body = await read_json(request)
        members = [parse_integer(member, "members") for member in body.get("members") or []]
        title = str(body.get("title") or "")
        admin = bool(body.get("bot_admin"))
        chat_id = user_actions.create_group(self.world, title, members, bot_admin=admin)
        return respond_with_json({"chat_id": chat_id}, 201)

    async def migrate(self, request: Request) -> Response:
        """Turn a group into a supergroup."""
        return respond_with_json(
            {"chat_id": user_actions.migrate_to_supergroup(self.world, self._group(request))}
        )

    async def set_member(self, request: Request) -> Response:
        """Set the group membership of a person, or of "bot", to the body's `status`."""
        user = request.path_params["user"]
        user_id = self.world.bot_id if user == "bot" else parse_integer(user, "user")
        status = str((await read_json(request)).get("status"))
        user_actions.set_member(self.world, self._group(request), user_id, status)
        return respond_with_json({"ok": True})

    def _group(self, request: Request) -> Chat:
        chat = self.world.chats.get(request.path_params["id"])
        if chat is None or chat.type == "private":
            raise PlaygroundError(404, "There is no such group.")
        return chat

    async def show_clock(self, _: Request) -> Response:
        """Return the world's time, whether a bot follows it, and its next deadline and reminder."""
        deadline = self.world.next_deadline()
        reminder = self.world.next_reminder()
        return respond_with_json(
            {
                "now": self.world.clock().isoformat(),
                "moves_bot": bool(self.world.clock_moved),
                "next_deadline": deadline.isoformat() if deadline else None,
                "next_reminder": reminder.isoformat() if reminder else None,
            }
        )

    async def set_clock(self, request: Request) -> Response:
        """Set the clock, or move it by a duration."""
        clock = self.world.clock
        body = await read_json(request)
        if not isinstance(clock, MovableClock):
            raise PlaygroundError(409, "This clock cannot be moved.")
        if "now" in body:
            clock.set(_parse_moment(body["now"]))
        elif "advance" in body:
            clock.advance(parse_duration(str(body["advance"])))
        else:
            raise PlaygroundError(400, "Give now or advance.")
        for moved in self.world.clock_moved:
            moved()
        return await self.show_clock(request)

    async def inject_fault(self, request: Request) -> Response:
        """Inject a fault. An outage also cuts the poll that is under way."""
        self.world.faults.order(await read_json(request))
        if self.world.faults.outage:
            self.world.updates.interrupt(ConnectionCutError())
        return respond_with_json({"ok": True}, 201)

    async def mend(self, _: Request) -> Response:
        """Clear all injected faults."""
        self.world.faults.mend()
        return respond_with_json({"ok": True})

    async def calls(self, request: Request) -> Response:
        """Return the log of Bot API calls."""
        after = parse_integer(request.query_params.get("after") or 0, "after")
        return respond_with_json(self.world.calls.list_after(after))

    async def serve_file(self, request: Request) -> Response:
        """Serve a file to a person: a photo inline, a document as a download."""
        stored = self.world.files.by_id.get(request.path_params["id"])
        if stored is None:
            raise PlaygroundError(404, "There is no such file.")
        # A document is never shown by the browser: it could be a page with scripts in it.
        shown = "inline" if stored.kind == "photo" else "attachment"
        headers = {"Content-Disposition": shown, "X-Content-Type-Options": "nosniff"}
        return Response(
            stored.content, headers=headers, media_type=detect_picture_type(stored.content)
        )


def _parse_moment(value: Any) -> datetime:
    try:
        moment = datetime.fromisoformat(str(value))
    except ValueError:
        raise PlaygroundError(400, f"{value!r} is not an ISO 8601 moment.") from None
    if moment.tzinfo is None:
        raise PlaygroundError(400, f"{value!r} needs its time zone.")
    return moment
