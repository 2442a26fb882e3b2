"""Repeat a pure computation only when its arguments have changed."""

from collections.abc import Callable, Hashable
from typing import Any


class Memo:
    """The last result of each function for each subject, such as a unit."""

    def __init__(self) -> None:
        self._last: dict[Hashable, tuple[tuple[Any, ...], Any]] = {}

    def compute[*Args, T](
        self, subject: Hashable, function: Callable[[*Args], T], *args: *Args
    ) -> T:
        """Return `function(*args)`. Nobody may alter the arguments or the result afterwards."""
        key = (function, subject)
        if key not in self._last or self._last[key][0] != args:
            self._last[key] = (args, function(*args))
        result: T = self._last[key][1]
        return result
