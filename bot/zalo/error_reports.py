"""Describes an unexpected reply from Zalo by its structure, for the connection report."""

import json
import re

from bot.zalo.incoming_messages import get_json_path
from models.shared.channel_status import CallError

_FIELD = re.compile(r"[a-zA-Z_]{1,24}")
_TERM = re.compile(r"[a-z]+(?:[._][a-z]+){1,4}|[A-Z]{1,12}")
_TERM_FIELDS = ("event_name", "chat_type")
"""Their values are words of Zalo's own, such as `message.text.received`."""
_CODE_FIELDS = ("error", "error_code", "errorCode")
_CODE = re.compile(r"-?[0-9]{1,5}")
DEEPEST = 4
WIDEST = 20


def describe_reply(call: str, reply: object, status: int = 0) -> CallError:
    """Name a call and its reply's fields, types and error codes; never a text or an id."""
    outline = _outline_value(reply)
    codes = (get_json_path(outline, field) for field in (*_CODE_FIELDS, "event_name"))
    code = next((code for code in codes if code), f"HTTP {status}" if status else "unexpected")
    return CallError(call, str(code), json.dumps(outline))


def _outline_value(value: object, field: str = "", depth: int = 0) -> object:
    if isinstance(value, dict) and depth < DEEPEST:
        fields = [name for name in value if _FIELD.fullmatch(name)][:WIDEST]
        return {name: _outline_value(value[name], name, depth + 1) for name in fields}
    if isinstance(value, list) and depth < DEEPEST:
        return [_outline_value(item, "", depth + 1) for item in value[:1]]
    is_code = field in _CODE_FIELDS and _CODE.fullmatch(str(value))
    is_term = field in _TERM_FIELDS and isinstance(value, str) and _TERM.fullmatch(value)
    if is_code or is_term or value is None or isinstance(value, bool):
        return value
    return f"<{type(value).__name__}>"
