"""Bot API methods for receiving updates, by polling or by webhook."""

import re
from typing import Any
from urllib.parse import urlsplit

from bot.playground.bot_api.params import Json, Params
from bot.playground.errors import make_bad_request, make_flood_error
from bot.playground.telegram.state import World
from bot.playground.telegram.update_queue import MAX_POLL, WebhookSettings, check_kinds, clamp_batch

_SECRET = re.compile(r"[A-Za-z0-9_-]{1,256}")
MAX_CONNECTIONS = 100
PORTS = {80, 88, 443, 8443}
HERE = {"127.0.0.1", "localhost"}


async def get_updates(world: World, params: Params) -> list[Json]:
    """Long-poll for updates. An offset confirms all updates below it."""
    updates = world.updates
    updates.allow(check_kinds(params.read_structure("allowed_updates")))
    timeout = min(max(params.read_integer("timeout"), 0), MAX_POLL)
    limit = clamp_batch(params.read_integer("limit", 100))
    return await updates.fetch(params.read_integer("offset"), limit, timeout)


def set_webhook(world: World, params: Params) -> bool:
    """Set the webhook, or delete it if the URL is empty. On loopback any port or HTTP works."""
    url = params.read_text("url")
    if not url:
        return delete_webhook(world, params)
    if not world.updates.may_move():
        raise make_flood_error(1)
    _check_address(url)
    secret = params.read_text("secret_token")
    if secret and not _SECRET.fullmatch(secret):
        raise make_bad_request("secret token contains unallowed characters")
    connections = min(max(params.read_integer("max_connections", 40), 1), MAX_CONNECTIONS)
    world.updates.allow(check_kinds(params.read_structure("allowed_updates")))
    if params.read_flag("drop_pending_updates"):
        world.updates.drop_pending()
    world.updates.set_webhook(WebhookSettings(url, secret, connections))
    return True


def _check_address(url: str) -> None:
    if not re.match(r"https?://[^\s/]+", url):
        raise make_bad_request("invalid webhook URL specified")
    parts = urlsplit(url)
    if parts.hostname in HERE:
        return
    if parts.scheme != "https":
        raise make_bad_request("bad webhook: An HTTPS URL must be provided for webhook")
    if (parts.port or 443) not in PORTS:
        raise make_bad_request(
            "bad webhook: Webhook can be set up only on ports 80, 88, 443 or 8443"
        )


def delete_webhook(world: World, params: Params) -> bool:
    """Delete the webhook, so that the bot can poll again."""
    if params.read_flag("drop_pending_updates"):
        world.updates.drop_pending()
    if world.updates.delivery.webhook is not None:
        world.updates.set_webhook(None)
    return True


def get_webhook_info(world: World, _: Params) -> Json:
    """Return the webhook's state and the number of pending updates."""
    webhook = world.updates.delivery.webhook
    info: dict[str, Any] = {
        "url": webhook.url if webhook else "",
        "has_custom_certificate": False,
        "pending_update_count": len(world.updates.pending),
    }
    if webhook is not None:
        info["max_connections"] = webhook.max_connections
    if webhook is not None and webhook.last_error_date is not None:
        info["last_error_date"] = webhook.last_error_date
        info["last_error_message"] = webhook.last_error_message
    if world.updates.allowed is not None:
        info["allowed_updates"] = sorted(world.updates.allowed)
    return info


METHODS = {
    "getUpdates": get_updates,
    "setWebhook": set_webhook,
    "deleteWebhook": delete_webhook,
    "getWebhookInfo": get_webhook_info,
}
