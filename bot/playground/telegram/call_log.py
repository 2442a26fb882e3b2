"""The log of Bot API calls, without tokens."""

from collections import deque
from contextlib import suppress
from itertools import islice
from typing import Any

from bot.playground.bot_api.params import Json, Params, Upload

SECRETS = {"secret_token", "certificate"}


class Calls:
    """The latest calls, in the order in which they were answered."""

    def __init__(self, keep: int = 20_000) -> None:
        self.rows: deque[Json] = deque(maxlen=keep)
        self.count = 0

    def note(self, method: str, params: Params, at: str, ms: float, error_code: int | None) -> None:
        """Log a call."""
        self.count += 1
        self.rows.append(
            {
                "n": self.count,
                "at": at,
                "method": method,
                "params": {
                    name: _to_plain_value(params, name, value)
                    for name, value in params.values.items()
                },
                "ok": error_code is None,
                "error_code": error_code,
                "ms": round(ms, 3),
            }
        )

    def list_after(self, n: int) -> list[Json]:
        """Return the retained calls whose number is greater than `n`."""
        first = self.count - len(self.rows) + 1
        return list(islice(self.rows, max(n + 1 - first, 0), None))


def _to_plain_value(params: Params, name: str, value: Any) -> Any:
    if name in SECRETS:
        return "…"
    if isinstance(value, Upload):
        return {"file": value.name, "size": len(value.content)}
    if isinstance(value, str) and value[:1] in {"{", "["} and name not in {"text", "caption"}:
        with suppress(Exception):  # what is not JSON is shown as it came
            return params.read_structure(name)
    return value
