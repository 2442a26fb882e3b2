"""Reads the settings from the environment and `.env`, and reports all invalid ones at once."""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from email.utils import parseaddr
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Any, Literal
from urllib.parse import urlsplit

from pydantic import (
    Field,
    PrivateAttr,
    SecretStr,
    ValidationError,
    ValidationInfo,
    field_validator,
    model_validator,
)
from pydantic_settings import BaseSettings, SettingsConfigDict

from bot.settings.installation_folder import (
    decode_env_file,
    find_installation_folder,
    has_system_language,
    read_language_setting,
)
from bot.settings.stored_settings import GROUPS, SERVER_ONLY, read_groups
from handlers.documents.text_files import UTF_8
from models.shared.dates import enter_days, read_days

SQLITE = "sqlite:///"
TELEGRAM = "https://api.telegram.org"
STORAGE = frozenset({"database_url", "files_dir", "keys_dir", "backup_dir"})
"""The settings that say where the data is."""
_EVERY_INTERFACE = frozenset({"0.0.0.0", "[::]", "::"})  # noqa: S104 - recognised, not bound
_PORTS = range(1, 65536)
_MAY_BE_EMPTY = frozenset({"web_listen", "monitor_listen"})


def split_sender(sender: str) -> tuple[str, str]:
    """Return the name and the address in `Name <address>`. The name may hold a comma."""
    named = re.fullmatch(r'\s*"?([^<>@"]*?)"?\s*<([^<>]+)>\s*', sender)
    return (named[1], named[2]) if named else parseaddr(sender)


class Config(BaseSettings):
    """The operator's settings. `.env.example` lists the same names with the same defaults."""

    model_config = SettingsConfigDict(env_file=".env", extra="ignore", frozen=True)

    telegram_token: SecretStr | None = Field(
        default=None,
        description="The Telegram bot's token from @BotFather. Empty: people use the web app or "
        "Zalo.",
    )
    telegram_api_url: str = Field(
        default=TELEGRAM, description="Another Bot API server, if you run one."
    )
    database_url: str = Field(
        default="sqlite:///data/thidua.db",
        description="SQLite file, or postgresql+psycopg://user:password@host/database.",
    )
    files_dir: Path = Field(
        default=Path("data/files"), description="Where the files that people send are kept."
    )
    files_most_gb: float = Field(
        default=0,
        ge=0,
        description="How many GB those files may take together; more are refused. 0: as much as "
        "the disk has.",
    )
    keys_dir: Path = Field(
        default=Path("keys"),
        description="Where connections entered in the browser are kept, and the keys of open "
        "secret ballots; with SQLite and a folder inside the installation's, those go to the "
        "user's state folder instead.",
    )
    backup_dir: Path = Field(
        default=Path("backups"), description="Where nightly backups go; best on another disk."
    )
    backup_keep: int = Field(
        default=7, ge=0, description="How many nightly backups are kept. 0: none are made."
    )
    language: Literal["vi", "en"] = Field(
        default="vi",
        description="The language of the command line, and of sign-in, set-up and new clusters "
        "until a visitor chooses another.",
    )
    log_level: Literal["DEBUG", "INFO", "WARNING", "ERROR"] = Field(
        default="INFO", description="How much is logged; no texts, names or tokens at any level."
    )
    webhook_listen: str = Field(
        default="127.0.0.1:8443",
        description="Where `run --webhook` listens, behind your HTTPS proxy: host:port.",
    )
    web_listen: str = Field(
        default="127.0.0.1:8080",
        description="Where the web app listens: host:port. Empty switches the web app off.",
    )
    public_url: str = Field(
        default="",
        description="The address at which people reach the web app: https://thidua.example.vn",
    )
    plain_http: bool = Field(
        default=False,
        description="Let people sign in at an http:// PUBLIC_URL. Others on the network can then "
        "read secret ballots.",
    )
    trusted_proxies: str = Field(
        default="",
        description="Addresses or networks of the proxies in front of the web app: 10.0.0.5, "
        "172.16.0.0/12. Empty: this machine.",
    )
    monitor_listen: str = Field(
        default="127.0.0.1:9464",
        description="Where /live, /ready and /metrics (Prometheus) are answered: host:port. Empty "
        "switches this listener off.",
    )
    days_off: str = Field(
        default="",
        description="Public holidays decreed since this version: "
        "31/12/2027 Nghỉ Tết Dương lịch; ...",
    )
    days_at_work: str = Field(
        default="",
        description="Saturdays and Sundays on which offices are open instead of another day: "
        "10/01/2026; ...",
    )
    reading_seconds: float = Field(
        default=1.0,
        ge=0,
        le=10,
        description="A button is ignored for this many seconds after it appears, so that a double "
        "tap does not answer the next question too. 0 also lets a repeated text "
        "count.",
    )

    web_push: bool = Field(
        default=True,
        description="Whether browsers may show reminders as notifications. Needs an https "
        "PUBLIC_URL and access to the Internet.",
    )

    push_contact: str = Field(
        default="",
        pattern=r"^$|^[!-?A-~]+@[!-?A-~]+$",
        description="The operator's email address, which is warned of a silent channel and given "
        "to push services. Empty: they are given postmaster at PUBLIC_URL's host, or "
        "SMTP_SENDER if that host is local.",
    )

    smtp_host: str = Field(
        default="",
        description="A mail server, to email reminders and other notifications. Empty: no email "
        "is sent.",
    )
    smtp_port: int = Field(
        default=587,
        ge=1,
        le=65535,
        description="The mail server's port: 587 goes with starttls, 465 with tls.",
    )
    smtp_security: Literal["starttls", "tls", "none"] = Field(
        default="starttls", description="How the connection to the mail server is encrypted."
    )
    smtp_user: str = Field(
        default="", description="The user name for the mail server, if it asks for one."
    )
    smtp_password: SecretStr | None = Field(
        default=None, description="The password for the mail server."
    )
    smtp_sender: str = Field(
        default="",
        validate_default=True,
        description="The sender of the emails: Thi đua <thidua@tinh.gov.vn>",
    )

    zalo_bot_token: SecretStr | None = Field(
        default=None,
        description="The token of a Zalo bot (Zalo Bot Manager) in which members take part.",
    )
    zalo_bot_monthly: int = Field(
        default=3000,
        ge=1,
        description="How many messages the Zalo bot's plan allows in a month; a warning comes at "
        "four fifths.",
    )
    zalo_bot_polling: bool = Field(
        default=False,
        description="Set to true if Zalo cannot reach your HTTPS PUBLIC_URL; the bot then polls "
        "for messages.",
    )

    zalo_oa_app_id: str = Field(
        default="",
        description="The app id of your Zalo Official Account, if you use one.",
    )
    zalo_oa_secret: SecretStr | None = Field(
        default=None, validate_default=True, description="That app's secret."
    )
    zalo_oa_secret_key: SecretStr | None = Field(
        default=None,
        validate_default=True,
        description="The OA Secret Key on the app's Webhook page; the webhook is PUBLIC_URL/zalo.",
    )
    zalo_oa_refresh_token: SecretStr | None = Field(
        default=None,
        validate_default=True,
        description="The refresh token that came when the account's admin allowed the app.",
    )

    ssl_cert_file: str = Field(
        default="",
        description="A file with your office's root certificate, trusted beside the usual ones.",
    )
    https_proxy: SecretStr | None = Field(
        default=None,
        description="An HTTP proxy through which Telegram, Zalo and push services are reached: "
        "http://user:password@host:port. SOCKS is not supported.",
    )
    no_proxy: str = Field(
        default="",
        description="Domains that are reached without that proxy, separated by commas.",
    )

    _environment: Config | None = PrivateAttr(default=None)

    @property
    def offers_push(self) -> bool:
        """Whether Web Push can work: browsers allow it only on a page served over HTTPS."""
        return self.web_push and bool(self.web_listen) and self.public_url.startswith("https://")

    @model_validator(mode="before")
    @classmethod
    def _drop_empty_values(cls, values: dict[str, Any]) -> dict[str, Any]:
        """Drop empty values so that defaults apply, except where empty turns a listener off."""
        return {
            name: value for name, value in values.items() if value != "" or name in _MAY_BE_EMPTY
        }

    @field_validator("language", mode="before")
    @classmethod
    def _read_system_language(cls, value: Any) -> Any:
        """Accept LANGUAGE as operating systems set it, such as `vi_VN:vi` or `en_US.UTF-8`."""
        match = re.fullmatch(r"(vi|en)([_.:-].*)?", str(value).lower())
        return match[1] if match else value

    @field_validator("database_url")
    @classmethod
    def _check_database(cls, value: str) -> str:
        return normalize_database_url(value)

    @field_validator("telegram_api_url", "public_url")
    @classmethod
    def _check_address(cls, value: str) -> str:
        if value and not value.startswith(("http://", "https://")):
            raise ValueError("must begin with http:// or https://")
        return value.rstrip("/")

    @field_validator("public_url")
    @classmethod
    def _check_host(cls, value: str) -> str:
        host = r"(\[[\da-fA-F:]+\]|[\w.-]+)(:\d{1,5})?"
        if value and not re.fullmatch(rf"https?://{host}(/.*)?", value):
            raise ValueError("must name a host: https://thidua.example.vn")
        return value

    @field_validator("https_proxy")
    @classmethod
    def _check_proxy(cls, value: SecretStr | None) -> SecretStr | None:
        if value and not find_proxy_host(value.get_secret_value()):
            raise ValueError(
                "must be http://host:port or http://user:password@host:port; "
                "in a password, write # as %23, / as %2F and ? as %3F"
            )
        return value

    @field_validator("trusted_proxies")
    @classmethod
    def _read_networks(cls, value: str) -> str:
        return ",".join(str(ip_network(network)) for network in value.replace(",", " ").split())

    @field_validator("days_off", "days_at_work")
    @classmethod
    def _check_days(cls, value: str) -> str:
        read_days(value)
        return value

    @field_validator("webhook_listen", "web_listen", "monitor_listen")
    @classmethod
    def _check_host_and_port(cls, value: str) -> str:
        if not value:
            return value
        host, _, port = value.rpartition(":")
        if not host or not port.isdigit() or int(port) not in _PORTS:
            raise ValueError("must be host:port, for example 127.0.0.1:8443")
        return value

    @field_validator("zalo_oa_secret", "zalo_oa_secret_key", "zalo_oa_refresh_token")
    @classmethod
    def _goes_with_the_app(cls, value: Any, info: ValidationInfo) -> Any:
        app = info.data.get("zalo_oa_app_id")
        if app and value is None:
            raise ValueError("is needed with ZALO_OA_APP_ID")
        if value is not None and not app:
            raise ValueError("needs ZALO_OA_APP_ID beside it")
        return value

    @field_validator("smtp_user", "smtp_password")
    @classmethod
    def _check_mail_login(cls, value: Any) -> Any:
        if not str(value.get_secret_value() if isinstance(value, SecretStr) else value).isascii():
            raise ValueError("may hold no letters with accents")
        return value

    @field_validator("smtp_sender")
    @classmethod
    def _check_sender(cls, value: str, info: ValidationInfo) -> str:
        """Require one ASCII mail address, with or without a name, if mail is configured."""
        if not value and info.data.get("smtp_host"):
            raise ValueError("is needed with SMTP_HOST")
        _, address = split_sender(value)
        good = (
            value.isprintable() and address.isascii() and re.fullmatch(r"[^@\s]+@[^@\s]+", address)
        )
        if value and not good:
            raise ValueError("must be an address: Thi đua <thidua@tinh.gov.vn>")
        return value

    def choose_push_contact(self) -> str:
        """Return the contact that is configured for push services, or one that Apple accepts."""
        is_local = is_local_host(urlsplit(self.public_url).hostname or "")
        return self.push_contact or (split_sender(self.smtp_sender)[1] if is_local else "")

    def lacks_push_contact(self) -> bool:
        """Say whether push would be signed with an address at a local name, which Apple refuses."""
        host = self.choose_push_contact().rpartition("@")[2] or urlsplit(self.public_url).hostname
        return self.offers_push and is_local_host(host or "")

    def list_channels(self) -> list[str]:
        """Return the channels that are set up, by the names of their proofs."""
        channels = {
            "telegram": self.telegram_token,
            "mail": self.smtp_host,
            "zalo-bot": self.zalo_bot_token,
            "zalo-oa": self.zalo_oa_app_id,
            "push": self.offers_push,
        }
        return [channel for channel, is_set in channels.items() if is_set]

    def list_chats(self) -> list[str]:
        """Return the names of the chats that have a bot."""
        chats = {"Telegram": self.telegram_token, "Zalo": self.has_zalo}
        return [chat for chat, is_set in chats.items() if is_set]

    @property
    def has_bot(self) -> bool:
        """Whether members can come through Zalo or Telegram."""
        return bool(self.telegram_token) or self.has_zalo

    @property
    def has_zalo(self) -> bool:
        """Whether a Zalo bot or an Official Account is set up."""
        return bool(self.zalo_bot_token or self.zalo_oa_app_id)

    @property
    def has_way_in(self) -> bool:
        """Whether people at other machines can take part."""
        return self.has_bot or self.is_page_reachable

    @property
    def page_url(self) -> str:
        """The address at which the operator opens the page; empty if there is no page."""
        if self.public_url or not self.web_listen:
            return self.public_url
        host, _, port = self.web_listen.rpartition(":")
        return f"http://{'127.0.0.1' if host in _EVERY_INTERFACE else host}:{port}"

    @property
    def is_page_reachable(self) -> bool:
        """Whether people at other machines can open the page."""
        is_published = bool(self.public_url or (self.web_listen and self.plain_http))
        return is_published and not is_loopback_url(self.page_url)

    @property
    def link_url(self) -> str:
        """The page's address in messages and invitations; empty if their readers cannot open it.

        Without a bot or mail no message leaves this machine, so a trial on it keeps its links.
        """
        sends_messages = self.has_bot or bool(self.smtp_host)
        return self.page_url if self.is_page_reachable or not sends_messages else ""

    @property
    def public_url_has_path(self) -> bool:
        """Whether PUBLIC_URL has a path after its host. The page's own links ignore it."""
        return "/" in self.public_url.partition("://")[2]

    @property
    def allows_plain_http(self) -> bool:
        """Whether people sign in without HTTPS; never once the page has an HTTPS address."""
        return self.plain_http and not self.public_url.startswith("https://")

    @property
    def sqlite_path(self) -> Path | None:
        """The path of the SQLite file; None for PostgreSQL."""
        place = self.database_url.removeprefix(SQLITE)
        return None if place == self.database_url else Path(place)

    @property
    def environment(self) -> Config:
        """These settings without those that were entered in the administrator's browser."""
        return self._environment or self

    def is_fixed(self, group: str) -> bool:
        """Say whether a group of settings comes from the environment or `.env` alone."""
        return group in SERVER_ONLY or bool(getattr(self.environment, GROUPS[group][0]))

    def with_values(self, values: Mapping[str, str]) -> Config:
        """Return a copy with these values replaced. Raises ValidationError."""
        changed = Config(_env_file=None, **{**self.model_dump(), **values})
        changed._environment = self.environment
        return changed

    def with_stored(self) -> Config:
        """Return the environment's settings, plus the stored groups that it does not set."""
        config = self.environment
        for group, values in read_groups(self.keys_dir).items():
            if not self.is_fixed(group):
                with suppress(ValidationError):  # shown as not set up, and entered again
                    config = config.with_values(values)
        return config

    def resolve_paths(self, folder: Path) -> Config:
        """Return a copy whose relative paths are resolved against a folder."""
        return self.model_copy(
            update={
                "files_dir": folder / self.files_dir,
                "keys_dir": folder / self.keys_dir,
                "backup_dir": folder / self.backup_dir,
                "database_url": resolve_sqlite_path(self.database_url, folder),
            }
        )


_LOCAL_ENDINGS = frozenset(
    {"arpa", "corp", "home", "internal", "intranet", "lan", "local", "localdomain", "localhost"}
)


def is_local_host(host: str) -> bool:
    """Say whether a host is an IP address, or a name that only its own network knows."""
    ending = re.search(r"\.([a-z]{2,})\.?$", host.lower())
    return ending is None or ending[1] in _LOCAL_ENDINGS


def is_loopback_url(url: str) -> bool:
    """Say whether a URL leads whoever opens it to their own machine."""
    host = ""
    with suppress(ValueError):  # a name, not an IP address
        host = urlsplit(url).hostname or ""
        address = ip_address(host)
        return address.is_loopback or address.is_unspecified
    return host.rpartition(".")[2] == "localhost"


_PROXY = re.compile(
    r"((https?|socks\w*)://)?([^/?#]*@)?"
    r"(?P<host>(\[[\da-f:.]+\]|[\w.-]+)(:(?P<port>[0-9]{1,5}))?)(/[^@]*)?",
    re.IGNORECASE,
)


def find_proxy_host(address: str) -> str:
    """Return a proxy's host and port, without its login; empty if the address is malformed."""
    match = _PROXY.fullmatch(address.strip())
    if match is None or (match["port"] and int(match["port"]) not in _PORTS):
        return ""
    return match["host"]


def normalize_database_url(url: str) -> str:
    """Return a database URL in SQLAlchemy's form. Raises ValueError for an unsupported kind."""
    if not url.startswith((SQLITE, "postgresql+psycopg://", "postgresql://")):
        raise ValueError("must begin with sqlite:/// or postgresql+psycopg://")
    return url.replace("postgresql://", "postgresql+psycopg://", 1)


def resolve_sqlite_path(url: str, folder: Path) -> str:
    """Return a database URL with a relative SQLite path resolved against a folder."""
    return f"{SQLITE}{folder / url.removeprefix(SQLITE)}" if url.startswith(SQLITE) else url


class ConfigError(Exception):
    """The configuration is invalid; the message names every invalid setting."""


def load_config(needed: Collection[str] | None = None) -> Config:
    """Load the installation's settings, and register its holidays and extra working days.

    If only some settings are `needed`, invalid others get their defaults. Raises ConfigError, which
    names all invalid settings at once.
    """
    config = read_config(find_installation_folder(), needed).resolve_paths(
        find_installation_folder()
    )
    enter_days(read_days(config.days_off), read_days(config.days_at_work))
    return config.with_stored()


def read_config(folder: Path, needed: Collection[str] | None = None) -> Config:
    """Read the environment and a folder's `.env`, leaving relative paths as they are written.

    If only some settings are `needed`, faulty others get their defaults. Raises ConfigError.
    """
    file = folder / ".env"
    if decoded := decode_env_file(folder):
        # The file is read again as it is: composing its accents would name another folder.
        encoding = "utf_8_sig" if decoded.encoding == UTF_8 else decoded.encoding
        return _validate(file, encoding, needed)
    if needed is not None:  # ASCII reads the same in every code page
        config = _validate(file, "latin-1", needed)
        if all(str(getattr(config, name)).isascii() for name in needed):
            return config
    raise ConfigError(".env: save it with the encoding UTF-8")


def _validate(file: Path, encoding: str, needed: Collection[str] | None) -> Config:
    given: dict[str, Any] = {}
    if has_system_language():
        given["language"] = read_language_setting(file.parent)
    try:
        return Config(_env_file=file, _env_file_encoding=encoding, **given)
    except ValidationError as error:
        faults = {
            str(problem["loc"][0]): problem["msg"].removeprefix("Value error, ")
            for problem in error.errors()
        }
    if needed is None or faults.keys() & needed:
        raise ConfigError("\n".join(f"{name.upper()}: {why}" for name, why in faults.items()))
    # The settings of a group require each other, so one faulty setting takes the others with it.
    unusable = set(faults).union(*(names for names in GROUPS.values() if faults.keys() & names))
    defaults = {name: Config.model_fields[name].default for name in unusable}
    return Config(_env_file=file, _env_file_encoding=encoding, **(given | defaults))
