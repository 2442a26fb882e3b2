"""E-mail addresses as people type them."""

import re

from models.people.refusals import NotAnAddress

LONGEST = 254
"""Characters; no mail server takes a longer one."""
_ADDRESS = re.compile(
    r"[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+(?:\.[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+)*"
    r"@(?:[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?\.)+[A-Za-z]{2,}"
)
_AROUND = " \t\r\n<>()[],;\"'"
_LOCAL = 64
_NAMED = re.compile(r"[^<>@\r\n]*<([^<>]*)>[\s,;]*")
"""`Lan <lan@tinh.gov.vn>`, as mail programs copy it."""


def read_address(text: str) -> str:
    """One plain address, its domain in small letters: nothing that could be a second line.

    Raises:
        NotAnAddress: it is none, or there is more than one.
    """
    named = _NAMED.fullmatch(text)
    typed = (named[1] if named else text).strip(_AROUND).removeprefix("mailto:").rstrip(".")
    name, _, domain = typed.rpartition("@")
    if len(typed) > LONGEST or len(name) > _LOCAL or not _ADDRESS.fullmatch(typed):
        raise NotAnAddress(text)
    return f"{name}@{domain.lower()}"
