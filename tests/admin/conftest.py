import pytest

from tests.admin.clerk import Clerk, served


@pytest.fixture
async def admin(stage, tmp_path):
    async with served(stage, tmp_path) as url:
        yield await Clerk(stage, url).sign_in()


@pytest.fixture
async def either_admin(either_stage, tmp_path):
    async with served(either_stage, tmp_path) as url:
        yield await Clerk(either_stage, url).sign_in()
