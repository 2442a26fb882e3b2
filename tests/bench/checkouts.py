"""The versions that one run compares: this checkout, and perhaps another."""

import os
import pickle
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

from tests.bench import programs
from tests.bench.clients.tabs import Scripts
from tests.bench.clusters import Template, require_durable
from tests.bench.memory import read_peak_mib

HERE = Path(__file__).parent


class Server(programs.Program):
    """`thidua run` with its page. Its processor time and peak memory outlast a kill."""

    def __init__(self, folder, root, database_url, *, counted):
        self.port = programs.free_port()
        self._tally = Path(folder, f"statements-{self.port}")
        super().__init__(
            folder,
            f"bot-{self.port}",
            *(("-P", HERE / "counted.py") if counted else ("-m", "bot")),
            "run",
            PYTHONPATH=root,
            DATABASE_URL=database_url,
            WEB_LISTEN=f"127.0.0.1:{self.port}",
            READING_SECONDS="0",  # robots read at once
            STATEMENTS_FILE=str(self._tally),
        )

    def count_statements(self):
        """Return how many SQL statements it has run, if it was started as `counted`."""
        return self._tally.stat().st_size

    def cpu(self):
        return super().cpu() if self.process.returncode is None else self._last_cpu

    def kill(self):
        if self.process.poll() is None:
            self._last_cpu, self.peak_mib = self.cpu(), read_peak_mib(self.pid)
        super().kill()


class Checkout:
    """One version. Its own code fills its databases, in a worker process."""

    def __init__(self, name, root, folder):
        self.name, self.root, self._folder = name, str(root), folder
        self.scripts = Scripts.read(root)
        self._worker = subprocess.Popen(
            [sys.executable, "-P", Path(root) / "tests/bench/checkout_worker.py"],
            cwd=folder,
            env=os.environ | {"PYTHONPATH": self.root, "PYTHONDONTWRITEBYTECODE": ""},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )

    def call(self, function, *arguments):
        """Return the result of a function of `checkout_worker`."""
        pickle.dump((function, arguments), self._worker.stdin)
        self._worker.stdin.flush()
        if not self._worker.stdout.peek():
            raise SystemExit(f"{function} has failed in {self.name}")
        return pickle.load(self._worker.stdout)  # noqa: S301 - from our own child

    @contextmanager
    def migrate_database(self, kind):
        """Yield a `Template` with this version's schema and durable commits."""
        with closing(Template(kind, self._folder)) as databases:
            require_durable(databases.template)
            self.call("migrate", databases.template)
            yield databases

    @contextmanager
    def serve(self, database_url, count=1, *, counted=False):
        """Yield so many servers of one installation, once they answer."""
        folder, servers = tempfile.mkdtemp(dir=self._folder), []
        with ExitStack() as stack:
            for _ in range(count):
                servers.append(Server(folder, self.root, database_url, counted=counted))
                stack.callback(servers[-1].kill)
                programs.wait_for(servers[-1].port, "/live", servers[-1])
            yield servers

    def close(self):
        self._worker.communicate()


def prepare_each(checkouts, prepare):
    """Return `prepare(checkout)` by the checkouts' names. They work at once, to save time."""
    with ThreadPoolExecutor() as threads:
        names = [checkout.name for checkout in checkouts]
        return dict(zip(names, threads.map(prepare, checkouts), strict=True))


def take_turns(checkouts, rounds):
    """Yield each round's number with each checkout. Every second round reverses their order."""
    for number in range(1, rounds + 1):
        for checkout in checkouts if number % 2 else reversed(checkouts):
            yield number, checkout


@contextmanager
def open_checkouts(other, folder):
    """Yield this checkout, followed by the one at the path `other` unless that is None."""
    roots = {"this checkout": programs.ROOT} | ({other.name: other} if other else {})
    with ExitStack() as stack:
        yield [
            stack.enter_context(closing(Checkout(*name_and_root, folder)))
            for name_and_root in roots.items()
        ]
