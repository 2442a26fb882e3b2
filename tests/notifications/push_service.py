"""A push service on loopback, with the browsers behind it. It verifies and decrypts by the RFCs."""

import base64
import contextlib
import json
import secrets
import time

import httpx
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import encode_dss_signature
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from starlette.applications import Starlette
from starlette.responses import Response
from starlette.routing import Route

from bot.network.web_server import bind_socket, serve_on_socket

ORIGIN = "https://fcm.googleapis.com"


def decode(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def encode(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def read_point(data):
    return ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), data)


def write_point(key):
    return key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)


def decrypt(body, key, auth):
    """Open a message of one record, as in RFC 8291."""

    def derive(secret, salt, info, length):
        return HKDF(hashes.SHA256(), length, salt, info).derive(secret)

    salt, sender, record = body[:16], body[21:86], body[86:]
    shared = key.exchange(ec.ECDH(), read_point(sender))
    secret = derive(shared, auth, b"WebPush: info\0" + write_point(key) + sender, 32)
    cipher = AESGCM(derive(secret, salt, b"Content-Encoding: aes128gcm\0", 16))
    padded = cipher.decrypt(derive(secret, salt, b"Content-Encoding: nonce\0", 12), record, None)
    assert padded.rstrip(b"\0").endswith(b"\2")
    return padded.rstrip(b"\0")[:-1]


def verify(authorization, server_key):
    """Check a header as in RFC 8292 against the key with which the browser subscribed."""
    token, _, named = authorization.removeprefix("vapid t=").partition(", k=")
    signed, _, signature = token.rpartition(".")
    r, s = (int.from_bytes(half) for half in (decode(signature)[:32], decode(signature)[32:]))
    read_point(decode(server_key)).verify(
        encode_dss_signature(r, s), signed.encode(), ec.ECDSA(hashes.SHA256())
    )
    claims = json.loads(decode(signed.partition(".")[2]))
    assert named == server_key
    assert claims["aud"] == ORIGIN
    assert claims["sub"] == "mailto:postmaster@thidua.tinh.gov.vn"
    assert time.time() < claims["exp"] <= time.time() + 24 * 3600


class Subscription:
    """One browser's keys, and the messages that it could read."""

    def __init__(self, server_key):
        self.server_key, self.name = server_key, secrets.token_urlsafe()
        self.key, self.auth = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)
        self.messages = []
        self.form = {
            "endpoint": f"{ORIGIN}/fcm/send/{self.name}",
            "p256dh": encode(write_point(self.key)),
            "auth": encode(self.auth),
        }


class ToLoopback(httpx.AsyncHTTPTransport):
    """Sends every request to the local port, whatever host it names."""

    def __init__(self, port):
        super().__init__(verify=False)
        self.port = port

    async def handle_async_request(self, request):
        url = request.url.copy_with(scheme="http", host="127.0.0.1", port=self.port)
        local = httpx.Request(request.method, url, headers=request.headers, stream=request.stream)
        return await super().handle_async_request(local)


class PushService:
    """`answers` are given first, one for each request, in place of taking the message."""

    def __init__(self):
        self.subscriptions, self.answers, self.requests = {}, [], 0
        self.tokens = set()

    def subscribe(self, server_key):
        subscription = Subscription(server_key)
        self.subscriptions[subscription.name] = subscription
        return subscription

    async def _take(self, request):
        self.requests += 1
        self.tokens.add(request.headers["authorization"])
        if self.answers:
            return self.answers.pop(0)
        subscription = self.subscriptions.get(request.path_params["name"])
        if subscription is None:
            return Response(status_code=410)
        body = await request.body()
        verify(request.headers["authorization"], subscription.server_key)
        assert request.headers["content-encoding"] == "aes128gcm"
        assert int(request.headers["ttl"]) > 0
        assert len(body) <= 4096
        subscription.messages.append(json.loads(decrypt(body, subscription.key, subscription.auth)))
        return Response(status_code=201)

    @contextlib.asynccontextmanager
    async def listening(self):
        """Yield the transport that leads here."""
        app = Starlette(routes=[Route("/fcm/send/{name}", self._take, methods=["POST"])])
        listener = bind_socket("127.0.0.1:0")
        async with (
            serve_on_socket(app, listener),
            ToLoopback(listener.getsockname()[1]) as transport,
        ):
            yield transport
