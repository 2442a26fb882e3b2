"""Buttons that answer the question for an item's points, on whichever screen it is asked.

A press gives its points to the screen's field, as if they had been typed.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.wording.item_points import sign_figure
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import unpack
from handlers.toolkit.screen import Button, Screen, button
from handlers.toolkit.turn import Turn
from models.criteria.rules.table import Item
from models.scoring.rules.appraiser_replies import Choice
from models.shared.refusals import StaleCard

_CHOOSE = "points.choose"
_FIELD = "points_field"
"""The key under which a screen keeps the field that its buttons answer."""
_KEEP = "keep"
"""The text that declines a request, also for an item that takes a result instead of points."""


def list_choice_buttons(choices: Iterable[Choice], t: Translator) -> list[Button]:
    """Return a button for each result that a difference may mean."""
    return [button(_name_choice(choice, t), _CHOOSE, choice.value) for choice in choices]


def _name_choice(choice: Choice, t: Translator) -> Markup:
    points = t("%(points)s points", points=choice.value)
    return points + f" ({choice.working})" if choice.working else points


def list_answer_buttons(
    item: Item, choices: Sequence[Choice], requested: str, t: Translator
) -> list[Button]:
    """Return the buttons that decide a request: the choices or the `requested` points, and no."""
    offers = list_choice_buttons(choices, t)
    if requested and not offers:
        label = t("%(points)s points", points=sign_figure(item, requested))
        offers = [button(label, _CHOOSE, requested)]
    return [*offers, button(t("Keep the points"), _CHOOSE, _KEEP)]


def offer_points(screen: Screen, buttons: Sequence[Button]) -> Screen:
    """Put these buttons above the others of a screen that asks for points."""
    if not buttons:
        return screen
    rows = (*((offer,) for offer in buttons), *screen.rows)
    return replace(screen, rows=rows, kept={**screen.kept, _FIELD: screen.asks})


@on.act(_CHOOSE, light=True)
def choose_points(turn: Turn, typed: str) -> Screen:
    """Give the pressed points to the field, which reads them back. Raises StaleCard without one."""
    if _FIELD not in turn.kept:
        raise StaleCard
    name, args = unpack(turn.get_kept_text(_FIELD))
    return on.ANSWERS[name](replace(turn, text=typed, args=args))
