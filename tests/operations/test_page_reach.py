"""Whether other people can open the page, and where invitations lead."""

import pytest

from bot.config import Config

BOT = {"zalo_bot_token": "1:token"}
MAIL = {"smtp_host": "mail.example", "smtp_sender": "thidua@mail.example"}
PUBLIC = "https://thidua.example.vn"


@pytest.mark.parametrize("channel", [BOT, MAIL, {"telegram_token": "1:token"}])
@pytest.mark.parametrize(
    ("settings", "link"),
    [
        ({}, ""),
        ({"web_listen": ""}, ""),
        ({"web_listen": "0.0.0.0:8080", "plain_http": True}, ""),
        ({"web_listen": "192.168.1.10:8080"}, ""),
        ({"public_url": "http://127.0.0.2:8080"}, ""),
        ({"public_url": "http://[::1]:8080"}, ""),
        ({"public_url": "https://LocalHost"}, ""),
        ({"web_listen": "192.168.1.10:8080", "plain_http": True}, "http://192.168.1.10:8080"),
        ({"public_url": PUBLIC}, PUBLIC),
        ({"public_url": PUBLIC, "web_listen": ""}, PUBLIC),
    ],
)
def test_messages_link_only_to_a_page_that_others_can_open(channel, settings, link):
    config = Config(_env_file=None, **channel, **settings)
    assert (config.link_url, config.is_page_reachable) == (link, bool(link))


def test_a_trial_on_one_machine_keeps_its_links():
    config = Config(_env_file=None, web_listen="0.0.0.0:8080")
    assert (config.link_url, config.is_page_reachable) == ("http://127.0.0.1:8080", False)
