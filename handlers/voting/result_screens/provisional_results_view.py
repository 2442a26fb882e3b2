"""What the head reads and presses until a meeting's provisional results are final."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button, join_lines
from models.shared.dates import round_up_to_minute
from models.voting.queries.hall.witnessing import HandList, find_asked_last


def offer_confirmation(
    lists: Sequence[HandList], now: datetime, t: Translator, step: str = ""
) -> Button | None:
    """Return the head's next action; None while she waits. It leads back to the meeting's step."""
    args = (lists[0].session_id, *filter(None, [step]))
    if not all(hand_list.asked_at for hand_list in lists):
        return button(t("Ask for a witness"), "hands.ask", *args, style="primary")
    if all(hand_list.is_notice_over(now) for hand_list in lists):
        return button(t("Finalise without a witness"), "hands.final", *args, style="primary")
    return None


def explain_confirmation(lists: Sequence[HandList], now: datetime, t: Translator) -> Markup:
    """Say what the provisional results wait for."""
    ends = [hand_list.notice_ends_at for hand_list in lists if hand_list.notice_ends_at]
    if len(ends) < len(lists):
        return t.n(
            "%(count)s show of hands is provisional until a delegate from another unit confirms "
            "it.",
            "%(count)s shows of hands are provisional until a delegate from another unit confirms "
            "them, all at once.",
            len(lists),
        )
    if max(ends) <= now:
        return t(
            "Nobody has confirmed the show of hands. If you continue, the minutes will say so."
        )
    witness_note = (
        t("Ask a delegate from another unit to press <b>That is right</b> on their phone.")
        if any(hand_list.witnesses for hand_list in lists)
        else t("No other unit is here to confirm the list. The units on it have been notified.")
    )
    return join_lines(
        witness_note,
        bool(find_asked_last(lists)) and t("Units that the vote is about are asked last."),
        t(
            "From %(time)s, you can continue without a witness.",
            time=t.time(round_up_to_minute(max(ends))),
        ),
    )
