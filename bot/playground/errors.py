"""The playground's errors: those of the Bot API, and those of the people's side."""

from typing import Any


class ApiError(Exception):
    """A Bot API error, worded as Telegram does. `parameters` are its ResponseParameters."""

    def __init__(self, code: int, description: str, **parameters: int) -> None:
        super().__init__(description)
        self.code = code
        self.description = description
        self.parameters = parameters

    def to_body(self) -> dict[str, Any]:
        """Return the JSON body of the error response."""
        body: dict[str, Any] = {
            "ok": False,
            "error_code": self.code,
            "description": self.description,
        }
        if self.parameters:
            body["parameters"] = self.parameters
        return body


class ConnectionCutError(Exception):
    """The connection breaks and the bot never learns the answer: an injected fault."""


class PlaygroundError(Exception):
    """A refusal on the people's side: an HTTP status and one sentence."""

    def __init__(self, status: int, sentence: str) -> None:
        super().__init__(sentence)
        self.status = status


def make_bad_request(reason: str) -> ApiError:
    """Build Telegram's error 400."""
    return ApiError(400, f"Bad Request: {reason}")


def make_forbidden_error(reason: str) -> ApiError:
    """Build Telegram's error 403."""
    return ApiError(403, f"Forbidden: {reason}")


def make_conflict_error(reason: str) -> ApiError:
    """Build Telegram's error 409, which says that somebody else is fetching the updates."""
    return ApiError(409, f"Conflict: {reason}")


def make_flood_error(seconds: int) -> ApiError:
    """Build Telegram's error 429, which asks the bot to wait `seconds`."""
    return ApiError(429, f"Too Many Requests: retry after {seconds}", retry_after=seconds)
