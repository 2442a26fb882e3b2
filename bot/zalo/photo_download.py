"""Downloads a file that was sent in Zalo. Its address comes from outside, so it is checked."""

import re

import httpx

from bot.network.outbound_proxy import is_web_page
from bot.notifications.channel_traffic import CallLog
from bot.sending.channel import (
    LARGEST_FILE,
    ChannelUnavailable,
    GatewayAnswered,
    MessageRejected,
    convert_network_error,
)
from models.shared.channel_status import CallError
from models.shared.refusals import FileTooLarge

PICTURE_HOSTS = (".zdn.vn", ".zadn.vn", ".dlfl.vn", ".flchat.vn", ".dlmd.me")
"""Zalo's hosts of photos and documents."""
MOST_REDIRECTS = 3
_DOMAIN = re.compile(r"(https?)://(?:[\w-]+\.)*([a-z0-9-]{1,30}\.[a-z]{2,10})(?:[:/]|$)")


def is_picture_url(address: str) -> bool:
    """Say whether an address is plain HTTPS at one of Zalo's picture hosts."""
    try:
        url = httpx.URL(address)
        host = url.host
    except httpx.InvalidURL, UnicodeError:
        return False
    is_plain = url.scheme == "https" and url.port is None and not url.userinfo
    return is_plain and host.endswith(PICTURE_HOSTS)


async def fetch_photo(wire: httpx.AsyncClient, address: str, calls: CallLog) -> bytes:
    """Download a photo or a document from Zalo's hosts, which no redirect may leave.

    Raises ChannelUnavailable, MessageRejected, FileTooLarge.
    """
    try:
        return await _follow_redirects(wire, address)
    except (ChannelUnavailable, MessageRejected) as error:
        calls.note_error(CallError("download", error.code))
        raise


async def _follow_redirects(wire: httpx.AsyncClient, address: str) -> bytes:
    uncompressed = {"Accept-Encoding": "identity"}
    for _ in range(MOST_REDIRECTS + 1):
        if not is_picture_url(address):
            raise MessageRejected(code=f"unlisted host {_name_domain(address)}")
        try:
            async with wire.stream(
                "GET", address, headers=uncompressed, follow_redirects=False
            ) as response:
                if response.next_request is None:
                    return await _read_file(response)
                address = str(response.next_request.url)
        except httpx.HTTPError as error:
            raise convert_network_error(error) from None
    raise MessageRejected(code="too many redirects")


async def _read_file(response: httpx.Response) -> bytes:
    if is_web_page(response.headers):
        raise GatewayAnswered(response.status_code)
    if response.status_code != httpx.codes.OK:
        failure = ChannelUnavailable if response.is_server_error else MessageRejected
        raise failure(code=f"HTTP {response.status_code}")

    content = bytearray()
    async for chunk in response.aiter_raw():
        content += chunk
        if len(content) > LARGEST_FILE:
            raise FileTooLarge(LARGEST_FILE >> 20)
    return bytes(content)


def _name_domain(address: str) -> str:
    """Return only the scheme and domain of an address: the rest would lead to the photo."""
    match = _DOMAIN.match(address)
    return f"{match[1]}://*.{match[2]}" if match else "(no domain)"
