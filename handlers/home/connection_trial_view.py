"""What the bot says during the operator's connection trial, as plain text."""

from handlers.toolkit.i18n import N_, Translator
from models.shared.connection_trial import NEXT, STOP, TrialMove, TrialStep

LONG_TEXT_LENGTH = 1900
"""Just below Zalo's limit of 2,000."""
_QUESTIONS = {
    TrialStep.LONG_TEXT: N_(
        "Does the long message end with “END OF TEXT” in bold?\nA. Yes\n"
        "B. The words are there, but not bold\nC. It is cut off, or has not come"
    ),
    TrialStep.BURST: N_(
        "Send 1, 2, 3, 4 and 5 as five messages, as fast as you can. Then send “%(next)s”."
    ),
    TrialStep.PHOTO: N_("Send any photo. It is not kept."),
    TrialStep.ALBUM: N_("Send three photos together. Once all have gone, send “%(next)s”."),
    TrialStep.PASTE: N_(
        "Copy a table of at least three pages from Word or Excel, and paste it here as text. It is "
        "not kept. Then count the messages that it has become, and send that number."
    ),
    TrialStep.LINK: N_("Paste this link, wait for its preview, and send it: https://zalo.me/pc"),
    TrialStep.BUTTON: N_("Press the button below."),
    TrialStep.GROUP: N_("In a group to which the bot has been added, write: %(mention)s %(code)s"),
    TrialStep.BEFORE_PAUSE: N_(
        "Last step: send 1 and wait. Within a minute the bot stops listening for ten seconds, and "
        "asks you to write."
    ),
    TrialStep.PAUSE: N_("Send 2 now, once. If no answer comes in half a minute, send “%(next)s”."),
    TrialStep.ENDED: N_("The trial has ended. Its results are on the page, under Connections."),
}


def write_long_text(t: Translator) -> tuple[str, str]:
    """Return a text of nearly the greatest length, and its last words, which are to be bold."""
    line = t("🔔 This long message is a trial. Please look at its last line.").unescape() + "\n"
    return line * (LONG_TEXT_LENGTH // len(line)), t("END OF TEXT").unescape()


def ask_trial_step(move: TrialMove, mention: str, t: Translator) -> str:
    """Ask for the trial's present step. `mention` is how one addresses the bot in a group."""
    trial = move.trial
    lines = [t(_QUESTIONS[trial.step], next=NEXT, mention=mention, code=trial.code)]
    if move.is_misfit:
        lines.insert(0, t("A connection trial is running, so your message was not acted on."))
    if trial.step not in (TrialStep.PAUSE, TrialStep.ENDED):
        lines.append(
            t(
                "“%(next)s”: next step · “%(stop)s”: end the trial, which otherwise ends at "
                "%(time)s",
                next=NEXT,
                stop=STOP,
                time=t.time(trial.ends_at),
            )
        )
    return "\n\n".join(line.unescape() for line in lines)
