"""Every table that these tests import is also filled in and sent back."""

from tests.criteria.rules.round_trip import _send_imported_tables_back  # noqa: F401 - a fixture
