"""The event loop of a program that serves.

On Windows, asyncio closes a listening socket for good when one connection breaks before it is
accepted (https://github.com/python/cpython/issues/93821), so a phone that lost its signal could
take the page down. The selector loop has no such fault, but is limited to 512 sockets there.
"""

import asyncio
import socket
import sys
from collections.abc import Awaitable, Callable, Coroutine
from functools import partial
from typing import Any

_BROKEN_CONNECTION = {
    59,  # ERROR_UNEXP_NET_ERR
    64,  # ERROR_NETNAME_DELETED
    121,  # ERROR_SEM_TIMEOUT
    10057,  # WSAENOTCONN
}
"""Windows' codes for a lost peer that Python does not raise as a ConnectionError."""


def run_server(main: Coroutine[Any, Any, None]) -> None:
    """Run `main` like `asyncio.run`, in a loop whose listeners survive broken connections."""
    if sys.platform == "win32":
        with asyncio.Runner(loop_factory=_create_loop) as runner:
            runner.run(main)
    else:
        asyncio.run(main)


async def accept_intact[T](accept: Callable[[], Awaitable[T]]) -> T:
    """Call `accept` until it returns a connection that has not broken while it waited."""
    while True:
        try:
            return await accept()
        except OSError as error:
            if not _is_broken_connection(error):
                raise


def _is_broken_connection(error: object) -> bool:
    is_reset = isinstance(error, ConnectionResetError | ConnectionAbortedError)
    return is_reset or getattr(error, "winerror", None) in _BROKEN_CONNECTION


if sys.platform == "win32":

    class _Proactor(asyncio.IocpProactor):
        def accept(self, listener: socket.socket) -> asyncio.Future[Any]:
            return asyncio.ensure_future(accept_intact(partial(super().accept, listener)))

    def _report_error(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        """Spare the log the traceback that asyncio writes for each broken connection."""
        if not _is_broken_connection(context.get("exception")):
            loop.default_exception_handler(context)

    def _create_loop() -> asyncio.AbstractEventLoop:
        loop = asyncio.ProactorEventLoop(_Proactor())
        loop.set_exception_handler(_report_error)
        return loop
