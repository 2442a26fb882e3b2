"""An installation seen from outside: a command, a folder, a port and what the program prints."""

import contextlib
import os
import socket
import struct
import subprocess
import sys
import time

PATIENCE = 600
"""Seconds to wait for anything. A first start compiles the program, perhaps on a busy machine."""
_SYSTEM_VARIABLES = ("PATH", "LD_LIBRARY_PATH", "SYSTEMROOT", "TEMP", "HOME", "USERPROFILE")
"""All that the program inherits: a real installation's DATABASE_URL must not reach it."""
_SETTINGS = {
    "LANGUAGE": "vi",
    "MONITOR_LISTEN": "",
    "READING_SECONDS": "0",
    "PYTHONIOENCODING": "cp1258",  # as on a Vietnamese Windows; it cannot encode "ụ" or "ố"
}


def find_free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def wait_until(condition, what):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, f"gave up waiting until {what}"
        time.sleep(0.1)


class Installation:
    """Runs the `thidua` command in a new, empty folder."""

    def __init__(self, program, folder, port):
        folder.mkdir()
        self.folder, self._port = folder, port
        self._command = [program, "--home", str(folder)]
        self._log = folder.with_name(f"{folder.name}.log")
        inherited = {name: os.environ[name] for name in _SYSTEM_VARIABLES if name in os.environ}
        self.state = folder.with_name("state")
        state_variable = "LOCALAPPDATA" if sys.platform == "win32" else "XDG_STATE_HOME"
        own = {"WEB_LISTEN": f"127.0.0.1:{port}", state_variable: str(self.state)}
        self._environment = inherited | _SETTINGS | own

    def run(self, *arguments, status=0):
        """Run a command to its end, and return its output, which must be UTF-8."""
        result = subprocess.run(
            [*self._command, *map(str, arguments)],
            cwd=self.folder, env=self._environment, timeout=PATIENCE, check=False,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )  # fmt: skip
        output = result.stdout.decode("utf-8")
        assert result.returncode == status, f"{arguments} ended with {result.returncode}: {output}"
        return output

    def read_log(self):
        return self._log.read_text("utf-8", errors="replace")

    @contextlib.contextmanager
    def serve(self):
        """Keep `thidua run` going for a block, then kill it, as Stop-Process does."""
        with self._log.open("wb") as log:
            process = subprocess.Popen(
                [*self._command, "run"],
                cwd=self.folder, env=self._environment,
                stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT,
            )  # fmt: skip
        try:
            wait_until(
                lambda: "page at" in self.read_log() or process.poll() is not None, "it serves"
            )
            assert process.poll() is None, "the program has ended"
            yield
            assert not any(word in self.read_log() for word in (" ERROR ", "Traceback"))
        except BaseException:
            print(self.read_log(), file=sys.stderr)
            raise
        finally:
            process.kill()
            process.wait()
        # On Windows that was only a launcher, which must take Python with it.
        wait_until(lambda: not self._is_listening(), "its port is free")

    def drop_connections(self):
        """Connect and break off at once, like phones that lose their signal."""
        reset_on_close = struct.pack("HH" if sys.platform == "win32" else "ii", 1, 0)
        for _ in range(20):
            with socket.create_connection(("127.0.0.1", self._port)) as connection:
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, reset_on_close)

    def _is_listening(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self._port)) == 0
