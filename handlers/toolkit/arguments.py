"""Pass a button's positional arguments to a handler as named, typed parameters."""

from collections.abc import Callable
from datetime import datetime
from enum import StrEnum
from functools import partial, wraps
from inspect import Parameter, signature
from types import NoneType
from typing import Annotated, Any, Concatenate, get_args

from handlers.toolkit.subject_cluster import follow_subject
from handlers.toolkit.turn import Turn
from models.shared.refusals import UnknownButton

PageNumber = Annotated[int, "never negative"]
"""The page of a list, counted from 0; a negative one is read as the first."""

_Reader = Callable[[Turn, int], object]
_READERS: dict[object, _Reader] = {
    int: Turn.read_number,
    str: Turn.read_word,
    datetime: Turn.read_moment,
    bool: lambda turn, position: turn.read_number(position) == 1,
    PageNumber: Turn.read_page_number,
}


def with_args[Result](
    handler: Callable[Concatenate[Turn, ...], Result],
) -> Callable[[Turn], Result]:
    """Fill the handler's parameters after `turn` from the payload, in order.

    A parameter is an `int`, `str`, `datetime`, `bool` (sent as 0 or 1), `PageNumber` or `StrEnum`,
    and may default to None. `*rest` takes what remains; keyword-only parameters are left alone.
    The first may also be a named tuple of such values, which takes an argument for each field.
    A malformed argument, or a missing one without a default, raises UnknownButton.
    """
    own = signature(handler, eval_str=True)
    turn_parameter, *parameters = own.parameters.values()
    record = parameters[0].annotation if parameters else None
    if fields := _list_fields(record):
        parameters[:1] = fields
    named = [x for x in parameters if x.kind is x.POSITIONAL_OR_KEYWORD]
    names = [x.name for x in named]
    readers = [_choose_reader(x.annotation) for x in named]
    rest = [_choose_reader(x.annotation) for x in parameters if x.kind is x.VAR_POSITIONAL]
    required = sum(x.default is x.empty for x in named)

    @wraps(handler)
    def call(turn: Turn) -> Result:
        count = max(required, len(turn.args))
        given = (readers + rest * count)[:count]
        values = [read(turn, position) for position, read in enumerate(given)]
        by_name = dict(zip(names, values, strict=False))
        turn = follow_subject(turn, by_name.items())
        if record and fields:
            values[: len(fields)] = [record(*values[: len(fields)])]
        return handler(turn, *values)

    if fields:  # whoever inspects a route asks about its payload
        vars(call)["__signature__"] = own.replace(parameters=[turn_parameter, *parameters])
    return call


def _list_fields(annotation: Any) -> list[Parameter]:
    """List the fields of a named tuple as parameters; none for any other type."""
    if not hasattr(annotation, "_fields"):
        return []
    return list(signature(annotation, eval_str=True).parameters.values())


def _choose_reader(annotation: Any) -> _Reader:
    if NoneType in get_args(annotation):
        (annotation,) = set(get_args(annotation)) - {NoneType}
    if isinstance(annotation, type) and issubclass(annotation, StrEnum):
        return partial(_read_member, annotation)
    return _READERS[annotation]


def _read_member(choices: type[StrEnum], turn: Turn, position: int) -> StrEnum:
    try:
        return choices(turn.read_word(position))
    except ValueError:
        raise UnknownButton from None
