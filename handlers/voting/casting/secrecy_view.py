"""The screen that explains what a secret ballot promises, and its limits."""

from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.route import pack
from handlers.screen import (
    Screen,
    button,
    compose,
)
from handlers.voting.casting.vote_list_and_receipt_view import (
    list_secondary_ballot_buttons,
    make_ballot_topic,
)
from models.voting.queries.ballot import BallotState


def explain_secrecy(
    state: BallotState, unit_id: int, t: Translator, *, by_page: bool = False
) -> Screen:
    """Explain what a secret ballot promises, and what it does not."""
    promise = t(
        "🔒 No screen shows what a unit has chosen, not even to the head or the secretary. But "
        "whoever runs the program's computer could find out during the vote, and on an office PC "
        "that is usually the head. Where this matters, ask for paper ballots, or let the standing "
        "body or another unit run the program."
    )
    entries = (*_list_promises(t), *_list_limits(t, by_page=by_page))
    back = button(t("Back to the ballot"), "ballot.show", state.motion_id, unit_id, style="primary")
    return compose(
        Layout(t("Secret ballot"), body=promise, entries=entries),
        ((back,), *list_secondary_ballot_buttons(state, t)),
        route=pack("ballot.about", state.motion_id, unit_id),
        topic=make_ballot_topic(state),
    )


def _list_promises(t: Translator) -> tuple[Entry, ...]:
    sealed = t(
        "Each ballot is sealed (encrypted) at once. Nobody sees any result before the vote "
        "ends. Until then a unit may vote again; the last ballot counts."
    )
    mixed = t(
        "When the vote ends, all ballots are opened together, mixed and counted, and the key "
        "is destroyed. After that, nothing that is stored connects a ballot with a unit."
    )
    return Entry(sealed), Entry(mixed)


def _list_limits(t: Translator, *, by_page: bool) -> tuple[Entry, ...]:
    server = (
        t(
            "At the moment of a press, the server knows whose browser it is. If this page was "
            "opened inside Zalo, Zalo could read it, too: please open it in a browser."
        )
        if by_page
        else t(
            "At the moment of a press, the bot's server and the messaging platform (Telegram) "
            "know which account presses."
        )
    )
    few = t("With few units, or where all vote alike, the choices may be inferred from the result.")
    turnout = t(
        "Which units have voted and which have not is known to the whole cluster. Please "
        "take no pictures of the ballot on the screen."
    )
    return Entry(server, heading=t("Limits that should be known")), Entry(few), Entry(turnout)
