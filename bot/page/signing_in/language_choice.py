"""Keeps the language that a visitor has chosen with the switch, in a cookie of that browser."""

from starlette.requests import Request
from starlette.responses import Response

from handlers.toolkit.i18n import LOCALES
from models.people.queries.logins import LASTS

COOKIE = "thidua-language"


def read_switch(request: Request) -> str:
    """Return the language that this request's address names; empty if it names none."""
    language = request.query_params.get("lang", "")
    return language if language in LOCALES else ""


def read_chosen_language(request: Request) -> str:
    """Return the language that the visitor chooses now or has chosen before; empty if none."""
    remembered = request.cookies.get(COOKIE, "")
    return read_switch(request) or (remembered if remembered in LOCALES else "")


def remember_language(request: Request, response: Response) -> None:
    """Have the browser keep the language that this request's address names, if any."""
    if language := read_switch(request):
        lasts = int(LASTS.total_seconds())
        response.set_cookie(COOKIE, language, lasts, httponly=True, samesite="lax")
