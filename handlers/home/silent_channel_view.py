"""The warnings that a channel is down, that nothing comes back, or that its plan is at a limit."""

from datetime import datetime

from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import home_button
from handlers.toolkit.screen import Screen, compose
from models.shared.channel_status import (
    NEARLY_FULL,
    NEARLY_SPENT,
    PLAN_PEOPLE,
    REPLY_REFUSED,
    TrafficProof,
)

CHANNEL_NAMES = {
    "telegram": N_("Telegram bot"),
    "zalo-bot": N_("Bot in Zalo"),
    "zalo-oa": N_("Zalo Official Account"),
    "push": N_("Browser notifications"),
}
_LIMITS = {
    REPLY_REFUSED: N_("Zalo has refused the bot's reply to somebody who had just written."),
    NEARLY_FULL: N_("The Zalo bot has nearly as many people as its plan allows."),
}


def describe_unheard_channel(
    channel: str, since: datetime, proof: TrafficProof, t: Translator
) -> str:
    """Say since when people cannot reach the bot through a channel, and what helps."""
    name = t(CHANNEL_NAMES[channel])
    if proof.is_token_refused:
        return t(
            "%(channel)s: no connection since %(when)s, because its token is no longer valid. "
            "Votes may wait for it; enter a new token.",
            channel=name,
            when=t.moment(since),
        ).unescape()
    return t(
        "%(channel)s: no connection since %(when)s. Votes may wait for it; check the network.",
        channel=name,
        when=t.moment(since),
    ).unescape()


def describe_failures(proof: TrafficProof, t: Translator) -> str:
    """Name the errors of a channel's last attempts to send and to receive."""
    return t("The last attempt failed (%(why)s).", why="; ".join(proof.failures)).unescape()


def describe_silence(channel: str, proof: TrafficProof, t: Translator) -> str:
    """Say since when a silent channel's messages have gone unanswered."""
    return t(
        "%(channel)s: messages have gone out since %(day)s, and none has come back.",
        channel=t(CHANNEL_NAMES[channel]),
        day=t.date(proof.unanswered_since) if proof.unanswered_since else "",
    ).unescape()


def describe_limit(limit: str, t: Translator) -> str:
    """Say which limit of its plan the Zalo bot is at, and what helps."""
    if limit == NEARLY_SPENT:
        return t(
            "The Zalo bot has used four fifths of the month's messages. If they run out, it still "
            "records votes, but can send no ballots or replies until the next month. The "
            "administrator can connect Telegram or the web app."
        ).unescape()

    remedy = t(
        "Zalo's free plan serves %(most)s people, counting strangers who write to the bot. Further "
        "people can use Telegram or the page; please ask the administrator.",
        most=PLAN_PEOPLE,
    )
    return f"{t(_LIMITS[limit]).unescape()} {remedy.unescape()}"


def describe_usage(sent: int, monthly: int, t: Translator) -> str:
    """Say how many of the month's messages the Zalo bot has sent."""
    return t(
        "Zalo messages sent this month: %(sent)s of %(monthly)s.", sent=sent, monthly=monthly
    ).unescape()


def render_limit_warning(limit: str, t: Translator) -> Screen:
    """Tell the head that people may get no answer from the Zalo bot."""
    layout = Layout(t("Some people may get no answer in Zalo"), body=describe_limit(limit, t))
    return compose(layout, ((home_button(t),),))


def write_operator_mail(warning: str, t: Translator) -> tuple[str, str]:
    """Return the subject and text of the operator's warning."""
    subject = t("Thi Đua Bot: please check a connection")
    step = t("To test and fix it, see the Connections page or run `thidua doctor`.")
    return subject.unescape(), f"{warning} {step.unescape()}"
