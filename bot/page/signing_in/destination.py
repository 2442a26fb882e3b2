"""Carries a visitor's destination and language through signing in, in the query string."""

import re
from dataclasses import dataclass
from typing import Self
from urllib.parse import urlencode

from starlette.requests import Request

from bot.page.signing_in.language_choice import read_switch

HOME = "/"
DOOR = ("/vao", "/vao/xong", "/mat")
# Browsers read `//host` and `/\host` as another site, and drop tabs and line breaks first.
_LOCAL_PATH = re.compile(r"/(?!/)[\w.~:/?&=%+,@!*-]{0,500}", re.ASCII)


def restrict_to_local_path(path: str) -> str:
    """Return the path if it stays on this site, and the home page otherwise."""
    return path if _LOCAL_PATH.fullmatch(path) else HOME


@dataclass(frozen=True, slots=True)
class Arrival:
    """The page that a visitor asked for, and the language that they chose, if any."""

    destination: str = HOME
    language: str = ""

    @classmethod
    def read(cls, request: Request) -> Self:
        """Read them from a sign-in step's query, or from any request made while signed out."""
        url = request.url
        query = request.query_params
        wanted = f"{url.path}?{url.query}".removesuffix("?")
        if url.path in DOOR:
            wanted = query.get("next", HOME)
        return cls(restrict_to_local_path(wanted), read_switch(request))

    def link(self, path: str, language: str = "") -> str:
        """Build the URL of a sign-in step that passes on the destination and language."""
        carried = {"next": self.destination, "lang": language or self.language}
        query = urlencode({key: value for key, value in carried.items() if value not in ("", HOME)})
        return f"{path}?{query}" if query else path

    def link_in_language(self, language: str) -> str:
        """Build the URL of the first sign-in step in another language."""
        return self.link("/vao", language)
