"""Requests PUBLIC_URL as a browser would, and diagnoses the reverse proxy in front of the page."""

from contextlib import suppress
from http import HTTPStatus

import httpx
from markupsafe import Markup

from bot.network.outbound_proxy import make_ssl_context
from bot.page.security_headers import SEEN_SCHEME
from bot.sending.channel import LARGEST_FILE, CertificateUntrusted, convert_network_error
from handlers.toolkit.i18n import Translator

TIMEOUT_SECONDS = 10


async def find_proxy_fault(url: str, t: Translator) -> tuple[Markup, Markup] | None:
    """Return what is wrong at a running page's address and how to fix it, or None."""
    # Not through HTTPS_PROXY: that is this server's way out, not people's way in.
    async with httpx.AsyncClient(
        verify=make_ssl_context(), trust_env=False, timeout=TIMEOUT_SECONDS
    ) as client:
        try:
            answer = await client.get(f"{url}/live")
        except (httpx.HTTPError, httpx.InvalidURL) as error:
            return _describe_failure(error, t)
        if answer.text != "live":
            return (
                t("something else answers (HTTP %(status)s)", status=answer.status_code),
                t("have the proxy pass every request on to WEB_LISTEN"),
            )
        if answer.headers.get(SEEN_SCHEME) != answer.url.scheme:
            return (
                t("the proxy is not trusted, so all visitors count as one"),
                t(
                    "have it send X-Forwarded-For and X-Forwarded-Proto, and put its address into "
                    "TRUSTED_PROXIES"
                ),
            )
        # The page itself turns this away unread, so a broken connection means nothing.
        with suppress(httpx.TransportError):
            answer = await client.post(
                f"{url}/live", content=bytes(LARGEST_FILE + 2**16), headers={"Origin": url}
            )
    if answer.status_code == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
        return t("the proxy refuses large files"), t("in nginx, set client_max_body_size 61m")
    return None


def describe_untrusted_certificate(t: Translator) -> tuple[Markup, Markup]:
    """Say that a server's certificate is not trusted, and how to fix that."""
    return (
        t("its certificate is not trusted here"),
        t(
            "check its dates and this machine's clock; if your office issued it or inspects HTTPS, "
            "name the office's root certificate in SSL_CERT_FILE"
        ),
    )


def _describe_failure(error: Exception, t: Translator) -> tuple[Markup, Markup]:
    if isinstance(convert_network_error(error), CertificateUntrusted):
        return describe_untrusted_certificate(t)
    return (
        t("no answer (%(kind)s)", kind=type(error).__name__),
        t("check the name in PUBLIC_URL, the firewall, and that the proxy runs"),
    )
