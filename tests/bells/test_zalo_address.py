"""Zalo is given a webhook only at an address that it can reach."""

import socket

import pytest

from bot.page.public_address import is_on_internet


@pytest.mark.parametrize(
    ("address", "expected"),
    [("14.160.0.1", True), ("10.1.2.3", False), ("127.0.0.1", False), (None, False)],
)
async def test_only_a_name_with_a_public_address_gets_a_webhook(monkeypatch, address, expected):
    def resolve(host, *_):
        assert host == "thidua.example.vn"
        if address is None:
            raise socket.gaierror
        return [(socket.AF_INET, socket.SOCK_STREAM, 0, "", (address, 0))]

    monkeypatch.setattr(socket, "getaddrinfo", resolve)

    assert await is_on_internet("https://thidua.example.vn:8443") is expected
