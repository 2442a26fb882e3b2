"""Fault injection: errors, latency, lost responses and outages."""

import asyncio
from dataclasses import dataclass
from typing import Literal

from bot.playground.bot_api.params import Json
from bot.playground.errors import ApiError, ConnectionCutError, PlaygroundError, make_flood_error

WORDS = {
    400: "Bad Request: injected by the playground",
    401: "Unauthorized",
    403: "Forbidden: bot was blocked by the user",
    404: "Not Found",
    500: "Internal Server Error",
    502: "Bad Gateway",
    504: "Gateway Timeout",
}


@dataclass(slots=True)
class InjectedFault:
    """An injected fault. `times` is how many more calls it hits; None means until cleared."""

    method: str | None = None
    times: int | None = None
    error_code: int | None = None
    retry_after: int | None = None
    description: str | None = None
    latency_ms: float = 0
    drop: Literal["before", "after"] | None = None

    def make_error(self) -> ApiError | None:
        """Return the error that the bot gets, or None if the fault causes none."""
        if self.retry_after is not None and self.error_code in {None, 429}:
            return make_flood_error(self.retry_after)
        if self.error_code is None:
            return None
        words = self.description or WORDS.get(self.error_code, "Injected by the playground")
        return ApiError(self.error_code, words)


class Faults:
    """The active faults. Each call is hit by the oldest one that matches it."""

    def __init__(self) -> None:
        self.orders: list[InjectedFault] = []
        self._outage_until = 0.0

    def order(self, body: Json) -> None:
        """Add a fault or start an outage, from the body of POST /playground/faults."""
        body = dict(body)
        outage = body.pop("outage_s", None)
        if outage is not None:
            self._outage_until = asyncio.get_running_loop().time() + float(outage)
        if not any(body.get(name) for name in ("error_code", "retry_after", "latency_ms", "drop")):
            if outage is None:
                raise PlaygroundError(400, "A fault needs something that goes wrong.")
            return
        try:
            self.orders.append(InjectedFault(**body))
        except TypeError as error:
            raise PlaygroundError(400, f"A fault knows no such field: {error}.") from error

    def mend(self) -> None:
        """Clear all faults and end the outage."""
        self.orders.clear()
        self._outage_until = 0.0

    @property
    def outage(self) -> bool:
        """Whether an outage is under way. It runs in real time, not by the world's clock."""
        return bool(self._outage_until) and (asyncio.get_running_loop().time() < self._outage_until)

    def check_outage(self) -> None:
        """Cut the connection during an outage."""
        if self.outage:
            raise ConnectionCutError

    def strike(self, method: str) -> InjectedFault | None:
        """Return and count the fault that hits this call. Untargeted ones spare getUpdates."""
        for fault in self.orders:
            if self._is_meant(fault, method.lower()):
                if fault.times is not None:
                    fault.times -= 1
                    if fault.times <= 0:
                        self.orders.remove(fault)
                return fault
        return None

    @staticmethod
    def _is_meant(fault: InjectedFault, method: str) -> bool:
        if fault.method:
            return fault.method.lower() == method
        return method != "getupdates"


async def apply_fault(fault: InjectedFault) -> None:
    """Apply a fault before the call: wait, then cut the connection or raise its error."""
    if fault.latency_ms:
        await asyncio.sleep(fault.latency_ms / 1000)
    if fault.drop == "before":
        raise ConnectionCutError
    error = fault.make_error()
    if error is not None:
        raise error
