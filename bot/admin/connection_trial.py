"""The page of the connection trial, and the report on all channels that an operator may pass on."""

import platform
import secrets
from collections.abc import Iterator
from datetime import datetime
from functools import partial

from sqlmodel import Session
from starlette.responses import Response

from bot import __version__
from bot.admin.admin_request import Visit, redirect_to, respond_with_file
from bot.admin.settings import TITLES
from bot.config import Config
from bot.zalo.service import explain_polling
from handlers.home.zalo_view import TRIAL_WORDS
from handlers.toolkit.i18n import N_, Translator
from models.shared.channel_status import Receiving, TrafficProof, list_errors, load_proof
from models.shared.connection_trial import (
    OVERLAP,
    PASSED,
    SKIPPED,
    TOO_LATE,
    TOO_SHORT,
    PollOverlap,
    TrialState,
    TrialStep,
    load_trial,
    start_trial,
)

PATH = "/cai-dat/thu"
CHATS = ("zalo-bot", "zalo-oa", "telegram")
_STEP_NAMES = {
    TrialStep.LONG_TEXT: N_("A long message with bold type"),
    TrialStep.BURST: N_("Five quick messages"),
    OVERLAP: N_("Zalo shares messages among several connections"),
    TrialStep.PHOTO: N_("Receiving a photo"),
    TrialStep.ALBUM: N_("Receiving three photos at once"),
    TrialStep.PASTE: N_("Receiving a long pasted table"),
    TrialStep.LINK: N_("Receiving a message with a link"),
    TrialStep.BUTTON: N_("Pressing a button"),
    TrialStep.GROUP: N_("A message in a group"),
    TrialStep.PAUSE: N_("Zalo keeps messages while the bot is not listening"),
}
_VERDICTS = {
    PASSED: (N_("Works"), "good"),
    PollOverlap.SPLIT: (N_("Works"), "good"),
    SKIPPED: (N_("Not tried"), ""),
    PollOverlap.UNTRIED: (N_("Not tried"), ""),
    TOO_SHORT: (N_("Unclear: try again"), "waiting"),
    TOO_LATE: (N_("Unclear: try again"), "waiting"),
}
_FAILED = (N_("Does not work"), "bad")


async def show_trials(visit: Visit) -> Response:
    """Show each chat channel's trial: how to begin it, and its results so far."""
    trials = []
    for channel in _list_chats(visit.load_config()):
        trial = await visit.run(partial(load_trial, channel=channel))
        step = trial.step if trial and trial.is_current(visit.now) else TrialStep.ENDED
        trials.append(
            {
                "channel": channel,
                "heading": visit.t(TITLES[channel]),
                "words": f"{TRIAL_WORDS} {trial.code}" if trial and step is TrialStep.CODE else "",
                "is_running": step is not TrialStep.ENDED,
                "results": list(_describe_results(trial, visit.t)) if trial else [],
            }
        )
    return visit.render_page("connection_trial", trials=trials)


async def begin_trial(visit: Visit) -> Response:
    """Make the code of a new trial, unless one is running."""
    channel = visit.get("channel")
    code = f"{secrets.randbelow(10**6):06}"
    if channel in _list_chats(visit.load_config()):
        await visit.run(partial(start_trial, channel=channel, code=code, now=visit.now))
    return redirect_to(PATH)


async def download_report(visit: Visit) -> Response:
    """Hand out the report on all channels."""
    report = await visit.run(partial(write_report, config=visit.load_config(), now=visit.now))
    return respond_with_file("bao-cao-ket-noi.txt", report.encode())


def _list_chats(config: Config) -> list[str]:
    return [channel for channel in CHATS if channel in config.list_channels()]


def _describe_results(trial: TrialState, t: Translator) -> Iterator[tuple[str, str, str]]:
    for step, name in _STEP_NAMES.items():
        if step in trial.results:
            verdict, tone = _VERDICTS.get(trial.results[step], _FAILED)
            yield t(name), t(verdict), tone


def write_report(session: Session, config: Config, now: datetime) -> str:
    """Describe the channels in English for a developer, without any secret, name or text."""
    system = f"{platform.system()}, {session.get_bind().dialect.name}"
    lines = [
        f"thidua {__version__}, Python {platform.python_version()}, {system}",
        f"made: {_format_time(now)}",
    ]
    for channel in config.list_channels():
        lines += ["", f"[{channel}]", *_report_on_channel(session, config, channel)]
    return "\n".join(lines) + "\n"


def _report_on_channel(session: Session, config: Config, channel: str) -> Iterator[str]:
    proof = load_proof(session, channel)
    yield f"last sent: {_format_time(proof.sent_at)}"
    yield f"last heard: {_format_time(proof.heard_at)}"
    if proof.receiving == Receiving.POLLING:
        yield f"receiving: polling ({_explain_polling(config, channel, proof)})"
    elif proof.receiving:
        yield f"receiving: {proof.receiving}"
    yield from (f"failing now: {failure}" for failure in proof.failures)
    if trial := load_trial(session, channel):
        yield from (f"trial, {step}: {result}" for step, result in trial.results.items())
    for error, times, last_at in list_errors(session, channel):
        yield f"error {error} ({times}x, last {_format_time(last_at)}) {error.outline}".strip()
    if proof.report:
        yield f"last error: {proof.report}"


def _explain_polling(config: Config, channel: str, proof: TrafficProof) -> str:
    if channel == "telegram":  # its words for a webhook's fault may name the address
        return "the webhook fails" if proof.webhook_fault else "no webhook is set up"
    return proof.webhook_fault or explain_polling(config) or "the page is not served"


def _format_time(moment: datetime | None) -> str:
    return f"{moment:%Y-%m-%d %H:%M} UTC" if moment else "never"
