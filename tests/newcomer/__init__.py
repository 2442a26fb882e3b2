import pytest

pytest.register_assert_rewrite("tests.newcomer.checks", "tests.newcomer.user")
