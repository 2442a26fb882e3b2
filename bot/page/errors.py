"""Turns every error of a request into a response with one sentence for the person."""

from markupsafe import Markup
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import PlainTextResponse, Response

from bot.database import TRANSIENT
from bot.page.rendering import chat_html
from bot.page.signing_in.language_choice import read_chosen_language
from bot.page.signing_in.visitor_cookies import respond_with_html
from bot.system.logs import generate_reference, log_error
from handlers.toolkit.i18n import Translator, choose_translator
from models.shared.refusals import FileTooLarge, Refusal, UnknownButton

FRAGMENT = "X-Fragment"
OUTCOME = "X-Outcome"
UNAVAILABLE = 503


class SignedOutError(Exception):
    """The request has no valid cookie, or was made for somebody else."""


class SlowTurnError(Exception):
    """The request is in the inbox, but its turn has not ended yet."""


class ExpiredFileError(Exception):
    """A download is unknown, or no longer kept."""


def answer_error(request: Request, error: Exception) -> Response:
    """Return the error's page, or its bare sentence for the page's script."""
    t = choose_translator(visitor=read_chosen_language(request))
    status, sentence = _describe(error, t)
    response: Response = PlainTextResponse(sentence.striptags(), status)
    if FRAGMENT not in request.headers:
        response = respond_with_html(chat_html.render_error_page(sentence, t), status)
    response.headers[OUTCOME] = "retry" if status == UNAVAILABLE else "refused"
    return response


def _describe(error: Exception, t: Translator) -> tuple[int, Markup]:
    match error:
        case HTTPException(status_code=403):
            description = 403, t("This request came from another site, so nothing was saved.")
        case HTTPException(status_code=404 | 405) | UnknownButton():
            description = getattr(error, "status_code", 404), t("Page not found.")
        case HTTPException() | ClientDisconnect():
            words = t("Nothing was saved: this is too much to send at once. Send it in parts.")
            description = getattr(error, "status_code", 400), words
        case ExpiredFileError():
            description = 404, t("This link has expired. Please press the download button again.")
        case SlowTurnError():
            description = (
                UNAVAILABLE,
                t("Your request is still being processed. Please reload in a moment."),
            )
        case Refusal():
            description = 413 if isinstance(error, FileTooLarge) else 403, error.describe(t)
        case _:
            description = _report(error, t)
    return description


def _report(error: Exception, t: Translator) -> tuple[int, Markup]:
    if isinstance(error, TRANSIENT):
        log_error("page", error)  # without a reference, so that the log can fold its repeats
        return UNAVAILABLE, t(
            "The server is temporarily unavailable. Please reload in a few minutes."
        )
    reference = generate_reference()
    log_error("page", error, reference)
    return 500, t(
        "Something went wrong. Please give the administrator this code: %(code)s.", code=reference
    )
