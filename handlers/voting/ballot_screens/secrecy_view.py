"""The screen that explains what a secret ballot promises, and its limits."""

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
)
from handlers.voting.ballot_screens.vote_list_and_receipt_view import (
    get_ballot_topic,
    list_secondary_ballot_buttons,
)
from models.voting.queries.running.ballot import BallotState


def explain_secrecy(
    state: BallotState, unit_id: int, t: Translator, *, by_page: bool = False
) -> Screen:
    """Explain what a secret ballot promises, and what it does not."""
    promise = t(
        "🔒 No screen shows how a unit voted, not even to the head or the secretary. But whoever "
        "runs the bot's computer could find out during the vote, and on an office PC that is "
        "usually the head. If this matters, ask for paper ballots, or have the standing body or "
        "another unit run the bot."
    )
    entries = (*_list_promises(t), *_list_limits(t, by_page=by_page))
    back = button(t("Back to the ballot"), "ballot.show", state.motion_id, unit_id, style="primary")
    return compose(
        Layout(t("Secret ballot"), body=promise, entries=entries),
        ((back,), *list_secondary_ballot_buttons(state, t)),
        route=pack("ballot.about", state.motion_id, unit_id),
        topic=get_ballot_topic(state),
    )


def _list_promises(t: Translator) -> tuple[Entry, ...]:
    sealed = t(
        "Each ballot is sealed (encrypted) straight away, and nobody sees any results until "
        "voting ends. Until then you can vote again; only your last ballot counts."
    )
    mixed = t(
        "When voting ends, all ballots are opened together, shuffled and counted, and the key is "
        "destroyed. After that, nothing stored links a ballot to a unit."
    )
    return Entry(sealed), Entry(mixed)


def _list_limits(t: Translator, *, by_page: bool) -> tuple[Entry, ...]:
    server = (
        t(
            "When you press a button, the server knows whose browser it is. If you opened this "
            "page inside Zalo, Zalo could read it too, so please open it in a browser."
        )
        if by_page
        else t(
            "When you press a button, the bot's server and Telegram know which account pressed it."
        )
    )
    few = t(
        "If there are only a few units, or all vote the same way, the result may reveal their "
        "choices."
    )
    turnout = t(
        "The whole cluster can see which units have voted. Please do not take screenshots of your "
        "ballot."
    )
    return Entry(server, heading=t("Limits you should know about")), Entry(few), Entry(turnout)
