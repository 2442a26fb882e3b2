"""Words a channel's proof for the set-up page and `thidua doctor`, and sends the trial mail."""

import secrets
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import TYPE_CHECKING

from bot.config import Config
from bot.sending.channel import Notification
from bot.wiring.notifiers import create_notifiers
from handlers.home.silent_channel_view import (
    describe_failures,
    describe_silence,
    describe_unheard_channel,
)
from handlers.home.zalo_view import TRIAL_WORDS
from handlers.toolkit.i18n import N_, Translator
from models.people.actions.signing_in.invitation_codes import hash_code
from models.people.tables import AddressKind
from models.shared.channel_status import Receiving, TrafficProof, confirm_trial, record_trial

if TYPE_CHECKING:
    from bot.admin.admin_request import Services

_STEPS = {
    "mail": N_("Under Connections → Email, send a test email and enter its code."),
    "zalo-bot": N_("In Zalo, send “%(words)s” to the bot. It should answer within a minute."),
    "zalo-oa": N_("In Zalo, send “%(words)s” to the account. It should answer within a minute."),
    "telegram": N_("In Telegram, send /start to the bot. It should answer at once."),
    "push": N_("Join a cluster on a phone, and turn on notifications under Settings."),
}
_REMEDIES = {
    "mail": N_("If no email arrives, look in the spam folder, and check SPF and DKIM."),
    "zalo-bot": N_("If it does not, check that no other program uses the token."),
    "zalo-oa": N_("If it does not, check the app's webhook, its events and ZALO_OA_SECRET_KEY."),
    "telegram": N_("If it does not, check that no other program uses the token."),
    "push": N_("If none appears, check the server's internet access and PUSH_CONTACT."),
}


@dataclass(frozen=True, slots=True)
class ProofText:
    """A proof in words. `advice` is empty once the channel is connected."""

    traffic: str
    advice: str
    state: str
    tone: str
    """The style of `state` on the page."""
    receiving: str
    """Whether a bot uses its webhook or polls; empty for other channels."""
    has_fallen_back: bool
    warning: str
    """What polling may cost; empty where it loses nothing."""


def describe_proof(channel: str, proof: TrafficProof, t: Translator) -> ProofText:
    """Say when a channel last worked in each direction, and what is left to do."""

    def name_time(moment: datetime | None) -> str:
        return t.moment(moment) if moment else t("not yet")

    traffic = t(
        "Last message sent: %(sent)s. Last message received: %(heard)s.",
        sent=name_time(proof.sent_at),
        heard=name_time(proof.heard_at),
    )
    step = t(_STEPS[channel], words=TRIAL_WORDS)
    remedy = t(_REMEDIES[channel])
    if proof.receiving == Receiving.POLLING:
        remedy = t("If it does not, check the network, and that no other program uses the token.")
    if proof.is_token_refused:
        remedy = t("If it does not, enter a new token: the present one is no longer valid.")
    advice = "" if proof.is_connected else f"{step.unescape()} {remedy.unescape()}"
    state, tone = (t("Not tested yet"), "waiting") if advice else (t("Connected both ways"), "good")
    if proof.is_silent:
        state = t("No replies received")
        tone = "bad"
        advice = f"{describe_silence(channel, proof, t)} {advice}"
    if proof.failures:
        state = t("Failing")
        tone = "bad"
        advice = " ".join((describe_failures(proof, t), step.unescape(), remedy.unescape()))
    if proof.unheard_since:
        state = t("Failing")
        tone = "bad"
        outage = describe_unheard_channel(channel, proof.unheard_since, proof, t)
        advice = f"{outage} {advice}".strip()
    warning = ""
    if channel == AddressKind.ZALO_BOT and proof.receiving == Receiving.POLLING:
        warning = t(
            "If several people write at once, a message may be lost, so anyone who gets no reply "
            "should send theirs again. To avoid this, set PUBLIC_URL on the server to a public "
            "HTTPS address."
        ).unescape()
    return ProofText(
        traffic=traffic.unescape(),
        advice=advice,
        state=state.unescape(),
        tone=tone,
        receiving=_describe_receiving(proof, t),
        has_fallen_back=bool(proof.webhook_fault),
        warning=warning,
    )


def _describe_receiving(proof: TrafficProof, t: Translator) -> str:
    if proof.receiving_since is None:
        return ""
    since = t.moment(proof.receiving_since)
    if proof.receiving == Receiving.WEBHOOK:
        return t("Receiving by webhook since %(when)s.", when=since).unescape()
    if not proof.webhook_fault:
        return t("Receiving by polling.").unescape()
    return t(
        "Receiving by polling since %(when)s, because the webhook is failing (%(why)s). It will "
        "be retried automatically.",
        when=since,
        why=proof.webhook_fault,
    ).unescape()


async def send_trial_mail(services: Services, config: Config, address: str, t: Translator) -> None:
    """Mail a code to an address, to be typed back. May raise ChannelError."""
    code = f"{secrets.randbelow(10**6):06}"
    now = services.clock()
    subject = t("Code: %(code)s", code=code).unescape()
    text = t("This is a test of your email settings. The code is %(code)s.", code=code).unescape()
    notifiers = create_notifiers(config, services.database, services.clock)
    try:
        mail = Notification(address, subject, text, f"trial-{secrets.token_hex(8)}", now)
        await notifiers[AddressKind.MAIL].notify(mail)
    finally:
        for notifier in notifiers.values():
            await notifier.stop()
    record = partial(record_trial, channel="mail", code_hash=hash_code(code), now=now)
    await services.database.run(record)


async def confirm_trial_mail(services: Services, typed: str) -> bool:
    """Say whether this is the trial mail's code, which proves that mail arrives."""
    confirm = partial(
        confirm_trial, channel="mail", code_hash=hash_code(typed), now=services.clock()
    )
    return await services.database.run(confirm)
