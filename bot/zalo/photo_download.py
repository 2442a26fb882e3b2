"""Downloads a file that was sent in Zalo. Its address comes from outside, so it is checked."""

import re

import httpx

from bot.channel import LARGEST_FILE, ChannelUnavailable, MessageRejected, convert_network_error
from bot.notifications.channel_traffic import CallLog
from models.shared.channel_status import CallError
from models.shared.refusals import FileTooLarge

PICTURE_HOSTS = (".zdn.vn", ".zadn.vn", ".dlfl.vn")
"""Zalo's hosts of photos and documents."""
_DOMAIN = re.compile(r"(https?)://(?:[\w-]+\.)*([a-z0-9-]{1,30}\.[a-z]{2,10})(?:[:/]|$)")


def is_picture_url(address: str) -> bool:
    """Say whether an address is plain HTTPS at one of Zalo's picture hosts."""
    try:
        url = httpx.URL(address)
        host = url.host
    except (httpx.InvalidURL, UnicodeError):
        return False
    is_plain = url.scheme == "https" and url.port is None and not url.userinfo
    return is_plain and host.endswith(PICTURE_HOSTS)


async def fetch_photo(wire: httpx.AsyncClient, address: str, calls: CallLog | None = None) -> bytes:
    """Download a photo from one of Zalo's picture hosts, following no redirect.

    Raises ChannelUnavailable, MessageRejected, FileTooLarge.
    """
    calls = calls or CallLog()
    if not is_picture_url(address):
        calls.note_error(CallError("download", f"unlisted host {_name_domain(address)}"))
        raise MessageRejected
    content, uncompressed = bytearray(), {"Accept-Encoding": "identity"}
    try:
        async with wire.stream(
            "GET", address, headers=uncompressed, follow_redirects=False
        ) as response:
            if response.status_code != httpx.codes.OK:
                code = f"HTTP {response.status_code}"
                if response.has_redirect_location:
                    code += f" to {_name_domain(response.headers['location'])}"
                calls.note_error(CallError("download", code))
                raise ChannelUnavailable if response.is_server_error else MessageRejected
            async for chunk in response.aiter_raw():
                content += chunk
                if len(content) > LARGEST_FILE:
                    raise FileTooLarge(LARGEST_FILE >> 20)
    except httpx.HTTPError as error:
        failure = convert_network_error(error)
        calls.note_error(CallError("download", failure.code))
        raise failure from None
    return bytes(content)


def _name_domain(address: str) -> str:
    """Return only the scheme and domain of an address: the rest would lead to the photo."""
    match = _DOMAIN.match(address)
    return f"{match[1]}://*.{match[2]}" if match else "(no domain)"
