"""A broadcast signal that wakes long polls."""

import asyncio


class Signal:
    """A signal that wakes every task that is waiting for it."""

    def __init__(self) -> None:
        self._waiting: set[asyncio.Future[None]] = set()
        self._closed = False

    def close(self) -> None:
        """Wake all waiters, and make later waits return at once."""
        self._closed = True
        self.wake_all()

    def wake_all(self) -> None:
        """Wake all waiters."""
        waiting = self._waiting
        self._waiting = set()
        for future in waiting:
            if not future.done():
                future.set_result(None)

    async def wait(self, seconds: float) -> bool:
        """Wait up to `seconds` for the signal; return whether it came."""
        if self._closed:
            return False
        future = asyncio.get_running_loop().create_future()
        self._waiting.add(future)
        try:
            await asyncio.wait_for(future, seconds)
        except TimeoutError:
            return False
        finally:
            self._waiting.discard(future)
        return True
