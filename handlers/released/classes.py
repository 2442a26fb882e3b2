"""Let today's classes and handlers have the arguments and members that they had in 0.3.0.

Each function is given its class while the class's module is still being imported. So this module
imports the program only inside the calls that scripts make.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import wraps
from gettext import NullTranslations
from inspect import signature
from typing import Any


class _MessageTable(NullTranslations):
    """Translations from a dictionary: each message's plural forms by its singular id."""

    def __init__(self, messages: Mapping[str, Sequence[str]], locale: str) -> None:
        super().__init__()
        self._messages = messages
        self._locale = locale

    def gettext(self, message: str) -> str:
        return self._messages.get(message, ("",))[0] or message

    def ngettext(self, msgid1: str, msgid2: str, n: int) -> str:
        forms = self._messages.get(msgid1, ())
        if not any(forms):
            return super().ngettext(msgid1, msgid2, n)
        return forms[0 if n == 1 and self._locale == "en" else -1]


def extend_translator(cls: Any) -> None:
    """Let `Translator` take a dictionary of messages in place of a compiled catalogue."""
    initialize = cls.__init__

    @wraps(initialize)
    def call(self: object, locale: str, _translations: Any = None, *, _messages: Any = ()) -> None:
        catalogue = _messages or {} if _translations is None else _translations
        is_compiled = isinstance(catalogue, NullTranslations)
        initialize(self, locale, catalogue if is_compiled else _MessageTable(catalogue, locale))

    cls.__init__ = call


def extend_draft_kind(cls: Any) -> None:
    """Give `DraftKind` its first field `show` back: the handler that opens the draft."""
    initialize = cls.__init__

    @wraps(initialize)
    def call(self: object, *args: Any, show: Any = None, **kwargs: Any) -> None:
        if args and callable(args[0]):
            show = args[0]
            args = args[1:]
        initialize(self, *args, **kwargs)
        vars(self)["show"] = show

    def find_handler(kind: object) -> Any:
        from handlers.home.draft_kinds import KINDS
        from handlers.routing_tables import ROUTES

        routes = (ROUTES[route] for route, known in KINDS.items() if known is kind)
        return vars(kind).get("show") or next(routes, None)

    cls.__init__ = call
    cls.show = property(find_handler)


def extend_snapshot(cls: Any) -> None:
    """Let a dossier's `Snapshot` be made without details; its papers then have no numbers."""
    initialize = cls.__init__
    parameters = signature(initialize)

    @wraps(initialize)
    def call(*args: Any, **kwargs: Any) -> None:
        from models.dossier.queries.paper_details import PaperDetails
        from models.dossier.rules.paper_details import PaperDetail

        given = parameters.bind_partial(*args, **kwargs).arguments
        if "report" in given and "details" not in given:
            unknown = dict.fromkeys(PaperDetail, "")
            kwargs["details"] = PaperDetails(given["report"].half, unknown, frozenset(), None, "")
        initialize(*args, **kwargs)

    cls.__init__ = call


def extend_registration(register: Any) -> Callable[..., Any]:
    """Make the decorators of `handlers.on` return handlers that also take the turn alone."""
    return lambda *route: lambda handler: allow_turn_alone(register(*route)(handler))


def allow_turn_alone(handler: Callable[..., Any]) -> Callable[..., Any]:
    """Let scripts call a handler with only the turn, as they did before it had parameters."""
    from handlers.arguments import with_args

    second = list(signature(handler).parameters.values())[1:2]
    needs_more = any(x.kind is x.POSITIONAL_OR_KEYWORD and x.default is x.empty for x in second)

    @wraps(handler)
    def call(turn: Any, *args: Any, **kwargs: Any) -> Any:
        return handler(turn, *args, **kwargs) if args or kwargs else with_args(handler)(turn)

    return call if needs_more else handler
