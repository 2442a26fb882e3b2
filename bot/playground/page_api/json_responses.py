"""JSON answers of the people's side."""

import json
from typing import Any

from starlette.responses import Response

HEADERS = {"Cache-Control": "no-store"}


def to_json(value: Any) -> bytes:
    """Serialize a value as compact UTF-8 JSON."""
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode()


def respond_with_json(value: Any, status: int = 200) -> Response:
    """Build a JSON response that must not be cached."""
    return Response(to_json(value), status, HEADERS, "application/json")
