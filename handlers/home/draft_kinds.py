"""The kinds of typed work that outlive their screen; `bot/turns/drafts.py` saves them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Button, Screen, button, to_plain_text
from handlers.toolkit.turn import Turn
from models.shared.refusals import UnknownButton

DISCARD = "draft.discard"


@dataclass(frozen=True)
class DraftKind:
    """How a draft is recognised on a card, and finished."""

    marks: set[str]
    """The keys of `Screen.kept` that hold it."""
    arguments: int
    """How many leading arguments of its screens' routes tell such drafts apart."""
    ended_by: tuple[str, ...]
    offered_on: tuple[str, ...] = ()
    """Screens that get a button to it, where it is begun by typing and no other leads there."""


KINDS = {
    "agreement.new": DraftKind({"agreement"}, 2, ("agreement.put",)),
    "announce.new": DraftKind({"stamp", "said"}, 1, ("announce.send",)),
    "consult.typing": DraftKind(
        {"comment"}, 2, ("consult.send",), ("consult.show", "consult.read")
    ),
    "movement.new": DraftKind({"movement-in"}, 1, ("movement.launch", "movement.propose")),
    "practice.new": DraftKind({"practice"}, 1, ("practice.tell",)),
    "proxy.show": DraftKind({"proxy"}, 1, ("proxy.save", "proxy.remove", "proxy.move")),
    "registration.titles": DraftKind({"registration"}, 3, ("registration.put",)),
    "writeup.show": DraftKind({"write_up"}, 4, ("writeup.record",)),
}
"""By the route that opens the draft. That route with its arguments is the draft's key."""


def identify_draft(route: str, kept: Mapping[str, Any]) -> str:
    """Return the key of the draft that a screen holds; empty if it holds none."""
    for name, kind in KINDS.items():
        if route and kind.marks <= kept.keys():
            return pack(name, *unpack(route)[1][: kind.arguments])
    return ""


def find_draft_opened_by_button(pressed: str) -> str:
    """Return the key of the draft that a button opens; empty for any other button."""
    name, *args = pressed.split(":")
    return ":".join([name, *args[: KINDS[name].arguments]]) if name in KINDS else ""


def is_draft_ended_by_button(key: str, pressed: str) -> bool:
    """Say whether a button sends or discards this draft."""
    ending = KINDS[unpack(key)[0]].ended_by
    return pressed == f"{DISCARD}:{key}" or get_route_name(pressed) in ending


def offer_discard(screen: Screen, key: str, t: Translator, *, is_intact: bool) -> Screen:
    """Offer to begin anew; say that this is earlier work, unless its handler found it outdated."""
    name, args = unpack(key)
    discard = button(t("🗑 Discard and start again"), DISCARD, name, *args, style="danger")
    screen = replace(screen, rows=(*screen.rows, (discard,)))
    return screen.with_notice(t("📝 This is the unsent draft.")) if is_intact else screen


def offer_to_resume_draft(screen: Screen, keys: Sequence[str], t: Translator) -> Screen:
    """Mark the buttons that lead to these drafts, and add one where the screen has none."""
    if not keys or identify_draft(screen.route, screen.kept):
        return screen
    rows = tuple(tuple(_mark_unsent(choice, keys, t) for choice in row) for row in screen.rows)
    screen = replace(screen, rows=rows)
    route, *route_args = screen.route.split(":")
    for key in reversed(keys):
        name, args = unpack(key)
        if route in KINDS[name].offered_on and route_args[0] == args[0]:
            resume = Button(to_plain_text(t("📝 Continue the unsent draft")), key)
            return replace(screen, rows=(*screen.rows[:-1], (resume,), *screen.rows[-1:]))
    return screen


def _mark_unsent(choice: Button, keys: Sequence[str], t: Translator) -> Button:
    if find_draft_opened_by_button(choice.to) not in keys:
        return choice
    mark = to_plain_text(t("(unsent draft)"))
    full_label = choice.full_label and f"{choice.full_label} {mark}"
    return replace(choice, label=f"{choice.label} {mark}", full_label=full_label)


@on.act(DISCARD)
def discard_draft(turn: Turn, route: str, *route_args: str) -> Screen:
    """Discard a draft and open its screen empty. The route and its arguments are its key."""
    if route not in KINDS:
        raise UnknownButton
    fresh = on.ROUTES[route](replace(turn, args=route_args, kept={}))
    return fresh.with_notice(turn.t("🗑 The unsent draft has been discarded."))
