"""Record the actions that a handler calls, so that they can be called again as somebody else.

Many handlers check a right before their action does. Through the handler alone, a missing check in
the action would go unnoticed until it gained a second caller.
"""

import inspect
import sys
from contextlib import contextmanager

STRICTER_THAN_ACTION = {
    "agenda.level",
    "voting.paper",
    "chair.nominate",
    "chair.open",
    "chair.close",
    "absent.give",
    "absent.here",
    "ask.send_reason",
}
"""The head's buttons that also do what the secretary may: draft motions, keep the roll call,
number count minutes. And a voter's reason, which goes to the head as any member's question does."""


@contextmanager
def record_actions():
    """Yield a list that collects (action, its arguments by name)."""
    calls = []

    def watch(frame, event, _value):
        code = frame.f_code
        if event != "call" or "actions" not in code.co_filename:
            return
        if code.co_name == "keep_decisions":  # it runs the handler, and is no action of its own
            return
        by_handler = frame.f_back.f_globals["__name__"].startswith("handlers.")
        if by_handler and {"session", "me"} <= set(frame.f_locals):
            calls.append((frame.f_globals[code.co_name], dict(frame.f_locals)))

    before = sys.getprofile()
    sys.setprofile(watch)
    try:
        yield calls
    finally:
        sys.setprofile(before)


def call_as(action, arguments, turn):
    """Call a recorded action with the turn's person and session."""
    arguments = {**arguments, "session": turn.session, "me": turn.me}
    bound = inspect.BoundArguments(inspect.signature(action), arguments)
    action(*bound.args, **bound.kwargs)
