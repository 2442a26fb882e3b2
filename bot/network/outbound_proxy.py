"""How the program reaches other servers: through which proxy, trusting which authorities."""

import os
import ssl
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import cast
from urllib.parse import urlsplit
from urllib.request import getproxies, getproxies_environment, proxy_bypass

import httpx

from bot.config import ConfigError, find_proxy_host, read_config
from bot.settings.installation_folder import find_installation_folder
from bot.system.logs import LOG

HERE = {"127.0.0.1", "localhost", "::1"}


@dataclass(frozen=True, slots=True)
class ProxySettings:
    """The proxies that the environment, `.env` or the operating system names."""

    by_scheme: Mapping[str, str] = field(repr=False)
    no_proxy: str

    def get_address(self, scheme: str) -> str:
        """Return the address of the proxy for a scheme, else `ALL_PROXY`; empty for none."""
        proxy = (self.by_scheme.get(scheme) or self.by_scheme.get("all", "")).strip()
        return f"http://{proxy}" if proxy and "://" not in proxy else proxy

    def find_proxy(self, url: str) -> str | None:
        """Return the proxy for a URL, or None.

        This machine and the hosts in `NO_PROXY` get none. A SOCKS or malformed proxy is not used.
        """
        parts = urlsplit(url)
        host = parts.hostname or ""
        proxy = self.get_address(parts.scheme)
        if not proxy or host in HERE or self._is_exempt(host):
            return None
        if is_socks(proxy):
            LOG.error("A SOCKS proxy is not used: HTTPS_PROXY may name one that speaks HTTP.")
            return None
        if not find_proxy_host(proxy):  # only `HTTPS_PROXY` is refused at the start
            LOG.error("A malformed proxy address is not used: HTTPS_PROXY may name another.")
            return None
        return proxy

    def _is_exempt(self, host: str) -> bool:
        domains = (name.strip().lstrip("*.").lower() for name in self.no_proxy.split(","))
        is_listed = any(f".{host}".endswith(f".{domain}") for domain in domains if domain)
        return is_listed or self.no_proxy == "*" or bool(proxy_bypass(host))


def is_socks(proxy: str) -> bool:
    """Say whether a proxy's address is that of a SOCKS server."""
    return proxy.lower().startswith("socks")


def load_proxy_settings() -> ProxySettings:
    """Read the proxies. The environment overrides `.env`, which overrides the system's settings."""
    by_scheme = getproxies()
    try:
        config = read_config(find_installation_folder(), needed={"https_proxy", "no_proxy"})
    except ConfigError, OSError:  # reported by whoever loads the settings
        return ProxySettings(by_scheme, no_proxy="")
    if config.https_proxy and "https" not in getproxies_environment():
        by_scheme["https"] = config.https_proxy.get_secret_value()
    return ProxySettings(by_scheme, config.no_proxy)


def find_proxy(url: str) -> str | None:
    """Return the proxy that the settings name for a URL, or None."""
    return load_proxy_settings().find_proxy(url)


def make_ssl_context() -> ssl.SSLContext:
    """Return a context that trusts the public authorities, the system's and the operator's.

    Left to themselves, httpx and OpenSSL would trust `SSL_CERT_FILE` instead of the others.
    """
    context = httpx.create_ssl_context(trust_env=False)
    # Python's default has these checks of form, which many inspecting proxies' certificates fail.
    # The chain, its dates and the host name are verified without them.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT

    context.load_default_certs()
    if "SSL_CERT_FILE" in os.environ:
        with suppress(OSError):  # not every system has this file
            context.load_verify_locations(ssl.get_default_verify_paths().openssl_cafile)
    if folder := os.environ.get("SSL_CERT_DIR"):
        context.load_verify_locations(capath=folder)
    if file := os.environ.get("SSL_CERT_FILE") or _read_authority_from_env_file():
        try:
            _trust_authority(context, Path(file))
        except OSError, ValueError:  # the second: an empty file
            LOG.error("SSL_CERT_FILE cannot be read: only public authorities are trusted.")
    return context


def _trust_authority(context: ssl.SSLContext, file: Path) -> None:
    """Load certificates as PEM, or else as DER, in which Windows exports them by default."""
    try:
        context.load_verify_locations(file)
    except ssl.SSLError:
        context.load_verify_locations(cadata=file.read_bytes())


def _read_authority_from_env_file() -> str:
    folder = find_installation_folder()
    try:
        file = read_config(folder, needed={"ssl_cert_file"}).ssl_cert_file
    except ConfigError, OSError:  # reported by whoever loads the settings
        return ""
    return file and str(folder / file)


@contextmanager
def _wrap_tls_errors() -> Iterator[None]:
    """Raise a TLS error as one of httpx's own. It does that itself only during the handshake."""
    try:
        yield
    except ssl.SSLError as error:
        raise httpx.ReadError(type(error).__name__) from error


class _ResponseBody(httpx.AsyncByteStream):
    """A response's body, whose TLS errors are raised as httpx's own."""

    def __init__(self, stream: httpx.AsyncByteStream) -> None:
        self._stream = stream

    async def __aiter__(self) -> AsyncIterator[bytes]:
        with _wrap_tls_errors():
            async for chunk in self._stream:
                yield chunk

    async def aclose(self) -> None:
        await self._stream.aclose()


class _Network(httpx.AsyncBaseTransport):
    """Sends each request through the proxy that the settings name for its host."""

    def __init__(self) -> None:
        self._context = make_ssl_context()
        self._proxies = load_proxy_settings()
        self._pools = dict[str | None, httpx.AsyncHTTPTransport]()

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        proxy = self._proxies.find_proxy(f"{request.url.scheme}://{request.url.netloc.decode()}")
        if proxy not in self._pools:
            self._pools[proxy] = httpx.AsyncHTTPTransport(verify=self._context, proxy=proxy)
        with _wrap_tls_errors():
            response = await self._pools[proxy].handle_async_request(request)
        response.stream = _ResponseBody(cast("httpx.AsyncByteStream", response.stream))
        return response

    async def aclose(self) -> None:
        for pool in self._pools.values():
            await pool.aclose()


def make_client(
    timeout: float, transport: httpx.AsyncBaseTransport | None = None, base_url: str = ""
) -> httpx.AsyncClient:
    """Create an HTTP client that follows no redirects; a `transport` replaces the network."""
    return httpx.AsyncClient(
        base_url=base_url, timeout=timeout, transport=transport or _Network(), trust_env=False
    )


def is_web_page(headers: Mapping[str, str]) -> bool:
    """Say whether an answer is declared as a page for people, such as a firewall's notice."""
    return headers.get("Content-Type", "").lower().startswith("text/html")
