"""The running program allows itself enough open files for a province's pages, and no core dump."""

import resource

import pytest

from bot.system.os_limits import OPEN_FILES, forbid_core_dumps, raise_open_file_limit


@pytest.mark.parametrize(
    ("soft", "hard", "raised_to"),
    [
        (1024, 524_288, OPEN_FILES),
        (1024, 4096, 4096),
        (256, resource.RLIM_INFINITY, OPEN_FILES),
        (1024, 1024, None),
        (100_000, 524_288, None),
    ],
)
def test_the_soft_limit_is_raised_within_the_hard_one(monkeypatch, soft, hard, raised_to):
    calls = []
    monkeypatch.setattr(resource, "getrlimit", lambda _kind: (soft, hard))
    monkeypatch.setattr(resource, "setrlimit", lambda _kind, limits: calls.append(limits))

    raise_open_file_limit()

    assert calls == ([(raised_to, hard)] if raised_to else [])


def test_a_crash_may_write_no_core_dump(monkeypatch):
    limits = {}
    monkeypatch.setattr(resource, "setrlimit", limits.__setitem__)

    forbid_core_dumps()

    assert limits == {resource.RLIMIT_CORE: (0, 0)}
