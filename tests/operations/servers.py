"""nginx, Caddy and PgBouncer on loopback ports. The proxies run the files in docs/."""

import os
import shutil
import socket
import ssl
import subprocess
import time
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import pytest
from sqlalchemy import make_url

from tests.bench.programs import ROOT, free_port

NGINX_AROUND = """
daemon off;
master_process off;
pid nginx.pid;
events {}
http {
    access_log off;
    gzip on;  # as Debian has it
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    uwsgi_temp_path uwsgi;
    scgi_temp_path scgi;
    include thidua.conf;
}
"""
CADDY_AROUND = """{
    admin off
    default_bind 127.0.0.1
    auto_https disable_redirects
    local_certs
    skip_install_trust
}
"""
"""Keeps Caddy on this machine: it asks no authority for a certificate, and installs none."""


@dataclass
class Proxy:
    url: str
    root_certificate: Path

    @property
    def trust(self):
        return ssl.create_default_context(cafile=self.root_certificate)


def need(program):
    """Return a program's path; without it the test is skipped, but on CI it fails."""
    path = shutil.which(program, path=f"{os.environ['PATH']}{os.pathsep}/usr/sbin")
    if path is None:
        (pytest.fail if os.environ.get("CI") == "true" else pytest.skip)(f"no {program} here")
    return path


def adapt(name, changes):
    """Return a documented file with what its reader would replace, too."""
    text = (ROOT / "docs" / name).read_text("utf-8")
    for old, new in changes.items():
        assert old in text
        text = text.replace(old, new)
    return text


@contextmanager
def run_server(folder, command, probe, **options):
    """Run a server for the length of a block, which begins once `probe` raises no OSError."""
    log = folder / f"{Path(command[0]).name}.log"
    with (
        log.open("wb") as out,
        subprocess.Popen(command, cwd=folder, stdout=out, stderr=out, **options) as process,
    ):
        try:
            until = time.monotonic() + 120
            while not _succeeds(probe):
                assert process.poll() is None, log.read_text()
                assert time.monotonic() < until, log.read_text()
                time.sleep(0.05)
            yield
        finally:
            process.kill()


def _succeeds(probe):
    with suppress(OSError):
        probe()
        return True
    return False


def _shake_hands(proxy):
    host, _, port = proxy.url.removeprefix("https://").partition(":")
    with socket.create_connection(("127.0.0.1", int(port))) as plain:
        proxy.trust.wrap_socket(plain, server_hostname=host).close()


@contextmanager
def nginx(folder, *ports, changes=None, webhook_ports=()):
    program, port = need("nginx"), free_port()
    folder = folder / f"nginx-{port}"
    folder.mkdir()
    make = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=thidua"
    where = "-addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out fullchain.pem"
    command = [need("openssl"), *make.split(), *where.split()]
    subprocess.run(command, cwd=folder, check=True, capture_output=True)
    own = {
        "server 127.0.0.1:8080;": " ".join(f"server 127.0.0.1:{port};" for port in ports),
        "server 127.0.0.1:8443;": " ".join(
            f"server 127.0.0.1:{port};" for port in webhook_ports or [free_port()]
        ),
        "listen 80;": f"listen 127.0.0.1:{free_port()};",
        "listen 443": f"listen 127.0.0.1:{port}",
        "/etc/ssl/thidua": str(folder),
    }
    (folder / "thidua.conf").write_text(adapt("nginx.conf", own | (changes or {})), "utf-8")
    (folder / "nginx.conf").write_text(NGINX_AROUND, "utf-8")
    proxy = Proxy(f"https://127.0.0.1:{port}", folder / "fullchain.pem")
    command = [program, "-p", folder, "-c", "nginx.conf", "-e", "stderr"]
    with run_server(folder, command, lambda: _shake_hands(proxy)):
        yield proxy


@contextmanager
def caddy(folder, upstream, name="Caddyfile", site="thidua.example.vn", host="localhost"):
    program, url = need("caddy"), f"https://{host}:{free_port()}"
    text = adapt(name, {site: url, "127.0.0.1:8080": f"127.0.0.1:{upstream}"})
    (folder / "Caddyfile").write_text(CADDY_AROUND + text, "utf-8")
    proxy = Proxy(url, folder / "caddy/pki/authorities/local/root.crt")
    env = dict.fromkeys(("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(folder))
    with run_server(folder, [program, "run"], lambda: _shake_hands(proxy), env=env):
        yield proxy


def office_caddy(folder, upstream):
    return caddy(folder, upstream, "office.Caddyfile", "https://192.168.1.10", "127.0.0.1")


@contextmanager
def pgbouncer(folder, database_url, settings):
    """Yield the DATABASE_URL that leads through it."""
    program, url, port = need("pgbouncer"), make_url(database_url), free_port()
    password = f" password={url.password}" if url.password else ""
    (folder / "pgbouncer.ini").write_text(
        f"[databases]\n* = host={url.host} port={url.port} user={url.username}{password}\n"
        f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n"
        f"auth_type = any\n{settings}\n"
    )
    as_nobody = ["-u", "nobody"] if os.geteuid() == 0 else []  # it refuses to run as root
    command = [program, *as_nobody, "pgbouncer.ini"]
    with run_server(folder, command, lambda: socket.create_connection(("127.0.0.1", port)).close()):
        yield url.set(host="127.0.0.1", port=port).render_as_string(hide_password=False)
