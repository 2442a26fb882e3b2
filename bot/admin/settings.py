"""The public address, mail, Zalo and Telegram: entered, tried, and only then saved."""

import asyncio
import json
import re
from collections.abc import Mapping
from functools import partial
from urllib.parse import quote

from pydantic import SecretStr, ValidationError
from starlette.exceptions import HTTPException
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from bot.admin.channel_status import confirm_trial_mail, describe_proof
from bot.admin.connection_checks import SettingsTrial, try_group, try_mail_delivery
from bot.config import Config
from bot.files.store import write_durably
from bot.page.templating import draw_qr_code
from bot.settings.stored_settings import GROUPS, locate_group
from handlers.toolkit.i18n import N_
from models.people.rules.email_addresses import read_address
from models.shared.channel_status import forget_proof, load_proof
from models.shared.text import has_hidden

LONGEST = 2000
_BOT_TOKEN = re.compile(r"\b\d{5,}:[\w-]{20,}", re.ASCII)
TITLES = {
    "address": N_("Public address"),
    "mail": N_("Email"),
    "zalo-bot": N_("Bot in Zalo"),
    "zalo-oa": N_("Zalo Official Account"),
    "telegram": N_("Telegram bot"),
    "contact": N_("Operator's email address"),
}
HINTS = {
    "address": N_(
        "Where people open this page, such as https://thidua.example.vn. Invitations and reminders "
        "link to it."
    ),
    "mail": N_("Reminders can be sent through your office's mail server."),
    "zalo-bot": N_(
        "For up to 50 people. Secret ballots are not cast in Zalo, but in the web app or on paper."
    ),
    "zalo-oa": N_("For a whole province. Its four ZALO_OA_ settings come from developers.zalo.me."),
    "telegram": N_("Vietnam has blocked Telegram since May 2025. Check that the units can use it."),
    "contact": N_(
        "A warning is sent here if a connection goes silent. Apple, Google and Mozilla also "
        "receive this address with each notification, as a contact."
    ),
}
LABELS = {
    "public_url": N_("Public address"),
    "smtp_host": N_("Mail server"),
    "smtp_port": N_("Port"),
    "smtp_security": N_("Encryption"),
    "smtp_user": N_("User name"),
    "smtp_password": N_("Password"),
    "smtp_sender": N_("Sender's address"),
    "zalo_bot_token": N_("Bot token"),
    "zalo_oa_app_id": N_("App ID"),
    "zalo_oa_secret": N_("App secret"),
    "zalo_oa_secret_key": N_("OA Secret Key"),
    "zalo_oa_refresh_token": N_("Refresh token"),
    "telegram_token": N_("Bot token"),
    "push_contact": N_("Operator's email address"),
}
WITHOUT_PROOF = ("address", "contact")
SECRETS = frozenset(
    name for name in LABELS if Config.model_fields[name].annotation == SecretStr | None
)


def _is_set(config: Config, group: str) -> bool:
    return bool(getattr(config, GROUPS[group][0]))


def _get_group(visit: Visit) -> str:
    group: str = visit.request.path_params["group"]
    if group not in GROUPS:
        raise HTTPException(404)
    return group


def _get_cluster_code(visit: Visit) -> str:
    """Return the code of the cluster whose set-up has led here, quoted for a URL."""
    return quote(visit.request.query_params.get("cum", ""), safe="")


async def show_groups(visit: Visit) -> Response:
    """List the groups, which are set up, and which have carried messages both ways."""
    config = visit.load_config()
    proofs = await visit.run(
        lambda session: {channel: load_proof(session, channel) for channel in (*GROUPS, "push")}
    )
    groups = {
        group: (
            visit.t(TITLES[group]),
            _is_set(config, group),
            None if group in WITHOUT_PROOF else describe_proof(group, proofs[group], visit.t),
        )
        for group in GROUPS
    }
    push = describe_proof("push", proofs["push"], visit.t) if config.offers_push else None
    lacks_contact = config.lacks_push_contact()
    return visit.render_page(
        "settings",
        groups=groups,
        push=push,
        lacks_contact=lacks_contact,
        has_way_in=config.has_way_in,
        cluster_code=_get_cluster_code(visit),
    )


async def show_group(visit: Visit, trial: SettingsTrial | None = None) -> Response:
    """Show a group's form. A secret is never in it, not even one that was just typed."""
    group = _get_group(visit)
    config = visit.load_config()
    t = visit.t
    fields = [
        (name, t(LABELS[name]), None if name in SECRETS else str(getattr(config, name)))
        for name in GROUPS[group]
    ]
    proof = await visit.run(partial(load_proof, channel=group))
    has_proof = group not in WITHOUT_PROOF and _is_set(config, group)
    return visit.render_page(
        "setting",
        proof=describe_proof(group, proof, t) if has_proof else None,
        awaits_code=proof.awaits_code,
        group=group,
        heading=t(TITLES[group]),
        hint=t(HINTS[group]),
        fields=fields,
        is_set=_is_set(config, group),
        is_fixed=config.is_fixed(group),
        trial=trial,
        cluster_code=_get_cluster_code(visit),
        port=config.web_listen.rpartition(":")[2],
        qr=draw_qr_code(config.page_url) if group == "address" and config.is_page_reachable else "",
    )


async def change_settings(visit: Visit) -> Response:
    """Try the present settings, switch them off, or try and save typed ones."""
    group = _get_group(visit)
    config = visit.load_config()
    action = visit.get("do")
    if action == "try" and _is_set(config, group):
        return await show_group(visit, await try_group(visit.services, config, group, visit.t))
    if action in ("send", "confirm") and group == "mail" and _is_set(config, group):
        return await _prove_mail(visit, config)
    if action not in ("save", "force", "off") or config.is_fixed(group):
        return redirect_to(f"/cai-dat/{group}")
    if action == "off":
        locate_group(config.keys_dir, group).unlink(missing_ok=True)
        await visit.run(partial(forget_proof, channel=group))
        return redirect_to("/cai-dat")
    return await _try_and_save(visit, config, group)


async def _try_and_save(visit: Visit, config: Config, group: str) -> Response:
    # An empty field clears the secret, so a stored password never goes to a newly typed server.
    values = {name: _read_setting(name, visit.get(name)) for name in GROUPS[group]}
    if wrong := _find_wrong(config, group, values):
        visit.error = visit.t("Please check “%(field)s”.", field=visit.t(LABELS[wrong]))
        return await show_group(visit)
    trial = None
    if (group, visit.get("do")) != ("address", "force"):  # some cannot reach their own address
        trial = await try_group(visit.services, config.with_values(values), group, visit.t)
        if not trial.good:
            visit.error = visit.t("Nothing was saved. %(why)s", why=trial.said)
            return await show_group(visit, trial)
    await asyncio.to_thread(_save, config, group, values)
    await visit.run(partial(forget_proof, channel=group))
    return await show_group(visit, trial)


def _read_setting(name: str, typed: str) -> str:
    """Return a field's value. A bot's token may be pasted with the message that brought it."""
    is_message = name in ("zalo_bot_token", "telegram_token") and " " in typed
    match = _BOT_TOKEN.search(typed) if is_message else None
    return match[0] if match else typed


async def _prove_mail(visit: Visit, config: Config) -> Response:
    """Send a trial mail to the typed address, or take its code."""
    if visit.get("do") == "send":
        address = read_address(visit.get("address"))
        return await show_group(
            visit, await try_mail_delivery(visit.services, config, address, visit.t)
        )
    if not await confirm_trial_mail(visit.services, visit.get("code")):
        visit.error = visit.t("That is not the code in the latest test email.")
    return await show_group(visit)


def _find_wrong(config: Config, group: str, values: Mapping[str, str]) -> str:
    """Return the first setting that is missing or ill-formed."""
    first = GROUPS[group][0]
    if not values[first] or " " in values[first]:
        return first
    for name, value in values.items():
        if len(value) > LONGEST or has_hidden(value) or (name in SECRETS and not value.isascii()):
            return name
    try:
        changed = config.with_values(values)
    except ValidationError as error:
        return next((name for x in error.errors() for name in values if name in x["loc"]), first)
    return first if group == "address" and changed.public_url_has_path else ""


def _save(config: Config, group: str, values: Mapping[str, str]) -> None:
    path = locate_group(config.keys_dir, group)
    for folder in (config.keys_dir, path.parent):
        folder.mkdir(0o700, parents=True, exist_ok=True)
    write_durably(path, json.dumps(values).encode())
