"""The Web Push endpoints: fetch the server's key, subscribe, and confirm a shown message."""

import base64
import re

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from bot.page.forms import open_form
from bot.page.read_only_requests import PageReader
from handlers.toolkit.turn import Turn
from models.people.actions.channels import push
from models.people.queries.push import PUSH, find_application_server_key
from models.people.refusals import UnknownPushService

LARGEST_BODY = 8192
_P256DH = re.compile(r"[\w-]{87}=?", re.ASCII)
_AUTH = re.compile(r"[\w-]{22}(==)?", re.ASCII)


class PushRoutes:
    """Each request acts on the browser that sends it, known by its cookie."""

    def __init__(self, reader: PageReader) -> None:
        self._reader = reader

    def list_routes(self) -> list[Route]:
        """Return the routes."""
        return [
            Route("/bao", self._tell_key),
            Route("/bao", self._subscribe, methods=["POST"]),
            Route("/bao/{device}", self._confirm, methods=["POST"]),
        ]

    async def _tell_key(self, request: Request) -> Response:
        def read(turn: Turn) -> str:
            _require_push(turn)
            return find_application_server_key(turn.session)

        return PlainTextResponse(await self._reader.run(request, read))

    async def _subscribe(self, request: Request) -> Response:
        length = request.headers.get("content-length", "")
        if not re.fullmatch(r"[0-9]{1,9}", length) or int(length) > LARGEST_BODY:
            raise HTTPException(413)
        async with open_form(request, max_fields=10, max_bytes=LARGEST_BODY) as form:
            endpoint, p256dh, auth = (str(form.get(n, "")) for n in ("endpoint", "p256dh", "auth"))

        def subscribe(turn: Turn) -> None:
            _require_push(turn)
            if not _are_usable(p256dh, auth):
                raise UnknownPushService
            push.store_subscription(
                turn.session, turn.me, turn.device, endpoint, (p256dh, auth), turn.now
            )

        await self._reader.run(request, subscribe)
        return Response(status_code=204)

    async def _confirm(self, request: Request) -> Response:
        def confirm(turn: Turn) -> None:
            # Another person may have signed in to this browser since it subscribed.
            if request.path_params["device"] == turn.device:
                push.confirm_shown(turn.session, turn.me, turn.device, turn.now)

        await self._reader.run(request, confirm)
        return Response(status_code=204)


def _require_push(turn: Turn) -> None:
    if PUSH not in turn.installation.notifier_contacts:
        raise HTTPException(404)


def _are_usable(p256dh: str, auth: str) -> bool:
    """Tell whether a message can be encrypted for these keys: a P-256 point and 16 bytes."""
    # The library takes 6 MiB, and perhaps nobody subscribes.
    from cryptography.hazmat.primitives.asymmetric import ec

    if not (_P256DH.fullmatch(p256dh) and _AUTH.fullmatch(auth)):
        return False
    try:
        point = base64.urlsafe_b64decode(p256dh.rstrip("=") + "=")
        ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)
    except ValueError:
        return False
    return True
