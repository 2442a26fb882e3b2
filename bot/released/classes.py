"""Let today's classes offer the arguments and methods that they had in released versions.

Each function is given its class while the class's module is still being imported.
"""

from functools import wraps
from typing import Any

_FOLDED_BUBBLES = 12
"""Where 0.4.0 had this argument of `View`; 0.3.0 and today's class have `files` there."""


def extend_dispatcher(cls: Any) -> None:
    """Give `Dispatcher` the methods that have moved to its `redrawer`."""

    def redraw_card(
        self: Any,
        session: object,
        chat_id: int,
        now: object,
        notice: object = None,
        *,
        below: bool = False,
    ) -> Any:
        return self.redrawer.redraw_card(session, chat_id, now, notice, below=below)

    def renew_delivery(self: Any, session: object, delivery: object, now: object) -> Any:
        return self.redrawer.renew_delivery(session, delivery, now)

    cls.redraw_card = redraw_card
    cls.renew_delivery = renew_delivery


def extend_quota(cls: Any) -> None:
    """Give `Quota` the method that said whether more than a fifth of the month was left."""

    def allows_reply(self: Any, session: object, kind: object, now: object) -> bool:
        return not self.is_nearly_spent(session, kind, now)

    cls.allows_reply = allows_reply


def extend_view(cls: Any) -> None:
    """Let `View` also take its arguments in the order of 0.4.0."""
    initialize = cls.__init__

    @wraps(initialize)
    def call(self: object, *args: Any, **kwargs: Any) -> None:
        if (rest := args[_FOLDED_BUBBLES:]) and _begins_with_folded_bubbles(rest, kwargs):
            args = args[:_FOLDED_BUBBLES] + rest[1:]
            kwargs["folded_bubbles"] = rest[0]
        initialize(self, *args, **kwargs)

    cls.__init__ = call


def _begins_with_folded_bubbles(args: tuple[Any, ...], kwargs: dict[str, Any]) -> bool:
    """Tell (folded_bubbles, files, secrets) from (files, secrets, toast) by their contents."""
    from bot.page.rendering.tab_view import Bubble, Download  # the page's module is complete by now

    first, second, third = (*args, "", "")[:3]
    return (
        any(isinstance(item, Bubble) for item in first)
        or any(isinstance(item, Download) for item in second)
        or isinstance(third, list | tuple)
        or ("files", "secrets")[len(args) > 1] in kwargs
    )
