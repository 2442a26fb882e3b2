"""Shared words and helpers that were offered to scripts, and that no screen uses any more."""

from collections.abc import Sequence
from datetime import datetime
from typing import BinaryIO

from babel.messages.pofile import read_po
from markupsafe import Markup

from handlers.formatting import bold, describe_absence, period_of, warn_of_lost_input
from handlers.home.silent_channel_view import describe_limit
from handlers.home.zalo_view import ask_for_key
from handlers.i18n import Translator
from handlers.screen import join_lines
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheets.sheet import SheetStatus
from models.shared.channel_status import NEARLY_SPENT

BAR = 10


def read_translations(file: BinaryIO) -> dict[str, list[str]]:
    """Return the plural forms of each finished message of a `.po` file, by its singular id."""
    return {
        _as_list(message.id)[0]: _as_list(message.string or "")
        for message in read_po(file)
        if message.id and not message.fuzzy and message.context is None
    }


def _as_list(forms: str | Sequence[str]) -> list[str]:
    return [forms] if isinstance(forms, str) else list(forms)


def name_cluster_period(period: PeriodState, t: Translator) -> dict[str, str]:
    """Return the message parameters that name a period and its cluster."""
    return {"cluster": period.cluster_name, "period": period_of(period, t)}


def draw_progress_bar(part: int, whole: int) -> str:
    """Draw progress as ten blocks; numbers always stand beside it."""
    filled = BAR * part // whole if whole else 0
    return "▰" * filled + "▱" * (BAR - filled)


def format_progress(part: int, whole: int, t: Translator) -> Markup:
    """Format progress as blocks and numbers."""
    return t(
        "%(bar)s %(part)s/%(whole)s items",
        bar=draw_progress_bar(part, whole),
        part=part,
        whole=whole,
    )


def sheet_title(status: SheetStatus, t: Translator) -> Markup:
    """Format a sheet's heading: its period and unit."""
    return join_lines(
        bold(t("📋 Self-assessment · %(period)s", period=period_of(status.period, t))),
        Markup("{}").format(status.unit_name),
    )


def format_reply_hint(t: Translator, *, has_letters: bool, has_code: bool) -> Markup:
    """Return the end of a Zalo message, which says how to reply."""
    return ask_for_key(t, has_letters=has_letters or has_code, has_numbers=False)


def write_truncation_notice(url: str, t: Translator) -> Markup:
    """Point to the page for what a Zalo message leaves out."""
    return t("More on the page: %(page)s", page=url)


def describe_outage(t: Translator, since: datetime, until: datetime) -> Markup:
    """Tell people on their screens that the service was interrupted for a long time."""
    return Markup("⚠️ {} {}").format(describe_absence(t, since, until), warn_of_lost_input(t))


def say_quota_spent(page: str, t: Translator) -> str:
    """Say that the month's Zalo messages are nearly used up, above the page's address."""
    return join_lines(describe_limit(NEARLY_SPENT, t), page).unescape()
