"""Checks that a benchmark has timed work that was stored, and not a refusal or a question."""

from contextlib import contextmanager

from tests.bench.clusters import read_rows


def require_stored(what, stored, expected):
    """Fail unless something was expected, and exactly that much is stored."""
    if not expected or stored != expected:
        raise RuntimeError(f"{stored} of {expected} {what} were stored")


def count_answers(url):
    """Return how often an item's answer has been written."""
    return read_rows(url, "SELECT count(*) FROM audit WHERE verb = 'answered'")[0][0]


def count_envelopes(url):
    """Return the number of secret votes that wait to be counted."""
    return read_rows(url, "SELECT count(*) FROM envelope")[0][0]


@contextmanager
def _expect(what, count, expected):
    before = count()
    yield
    require_stored(what, count() - before, expected)


def expect_answers(url, expected):
    """Fail unless the block writes so many answers."""
    return _expect("answers", lambda: count_answers(url), expected)


def expect_envelopes(url, expected):
    """Fail unless so many further units vote in the block."""
    return _expect("votes", lambda: count_envelopes(url), expected)


@contextmanager
def expect_script_stored(url, script):
    """Fail unless the block stores every answer that the script gives; the echo bot has no url."""
    before = count_answers(url) - script.answers if url else 0
    yield
    if url:
        require_stored("answers", count_answers(url) - before, script.answers)
